//! Tables without lines between their cells, as wide as the terminal.

use comfy_table::{CellAlignment, ColumnConstraint, ContentArrangement, presets};

use super::terminal;

/// Numeric columns, which are right-aligned.
const AMOUNTS: [&str; 7] =
    ["keys", "nodes", "shards", "no expiry", "elements", "writes/s", "commands/s"];

/// Columns that people copy from, which stay on one line.
const WHOLE: [&str; 4] = ["id", "node", "plan", "primary"];

/// A table with a header. What does not fit wraps within its column.
#[must_use]
pub fn table(header: &[&str], rows: &[Vec<String>]) -> String {
    of_width(header, rows, terminal::width())
}

fn of_width(header: &[&str], rows: &[Vec<String>], width: Option<u16>) -> String {
    let mut table = comfy_table::Table::new();
    table.load_style(presets::NOTHING).set_header(header.to_vec()).add_rows(rows.to_vec());
    match width {
        Some(width) => {
            table.set_content_arrangement(ContentArrangement::Dynamic).set_width(width);
        }
        None => {
            table.set_content_arrangement(ContentArrangement::Disabled);
        }
    }
    for (index, column) in table.column_iter_mut().enumerate() {
        column.set_padding((0, 2));
        if WHOLE.contains(&header[index]) {
            column.set_constraint(ColumnConstraint::ContentWidth);
        }
        if AMOUNTS.contains(&header[index]) {
            column.set_cell_alignment(CellAlignment::Right);
        }
    }
    table.lines().map(|line| line.trim_end().to_owned()).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_aligned_and_wrap() {
        let row = |cells: [&str; 3]| cells.map(str::to_owned).to_vec();
        let rows = [row(["a", "7", "one two three"]), row(["bb", "1,000", ""])];
        let header = ["name", "keys", "text"];
        assert_eq!(
            of_width(&header, &rows, None),
            "name   keys  text\na         7  one two three\nbb    1,000"
        );
        let narrow = of_width(&header, &rows, Some(24));
        assert!(narrow.lines().all(|line| line.len() <= 24), "{narrow}");
        assert!(narrow.lines().count() > 3, "{narrow}");
    }
}
