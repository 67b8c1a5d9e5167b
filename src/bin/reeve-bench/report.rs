//! What was measured, as a page of the manual: `--write` puts it into `docs/performance.md`.

use std::fmt::Write as _;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

static LINES: Mutex<Vec<String>> = Mutex::new(Vec::new());

static RATIOS: Mutex<Vec<(String, String, f64)>> = Mutex::new(Vec::new());

const HEAD: &str = "\
Reeve beside `redis-cli --cluster`, doing the same work on the same nodes in one run. `make bench ARGS=--write` measures all
of it and writes this page; it ends with an error where a goal is missed.

A program is done when all nodes agree on the result, and not when it says so. Meanwhile a client reads and writes the keys
that move, 500 times a second, and counts the time from when a command was due. Figures are medians of all rounds; `max` is
the longest wait of all. The client met no error unless a section says so. Only ratios within one run mean something:
machines differ.

Slots move from one of three primaries to another, with the programs taking turns. Nodes, client, PostgreSQL and the programs share the
processors.
";

/// Begins a table.
pub fn section(title: &str, columns: &[&str]) {
    let rule = columns.iter().map(|_| "---").collect::<Vec<_>>().join("|");
    add(format!("\n## {title}\n\n| {} |\n|{rule}|", columns.join(" | ")));
}

pub fn row(cells: &[String]) {
    add(format!("| {} |", cells.join(" | ")));
}

/// Begins a table, also on the terminal.
pub fn shown_section(title: &str, columns: &[&str]) {
    println!("\n{title}\n\n  {}", columns.join(" | "));
    section(title, columns);
}

pub fn shown_row(cells: &[String]) {
    println!("  {}", cells.join(" | "));
    row(cells);
}

/// Notes how many times as fast as a peer Reeve is, for the table and the chart at the top.
pub fn ratio(work: &str, peer: &str, ratio: f64) {
    RATIOS.lock().unwrap_or_else(PoisonError::into_inner).push((
        work.to_owned(),
        peer.to_owned(),
        ratio,
    ));
}

/// A bar is as long as the ratio's logarithm, since ratios range from one to fifty.
fn summary() -> String {
    let mut table = "\n| work | beside | times as fast | |\n|---|---|---|---|\n".to_owned();
    for (work, peer, ratio) in RATIOS.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        let bar = "█".repeat((0..24).take_while(|step| 1.19_f64.powi(*step) < *ratio).count());
        let _ = writeln!(table, "| {work} | {peer} | {ratio:.1} | {bar} |");
    }
    table
}

/// Notes a goal and whether it was reached.
pub fn goal(met: bool, what: &str) {
    add(format!("\n{}: {what}", if met { "Reached" } else { "**Missed**" }));
}

fn add(line: String) {
    LINES.lock().unwrap_or_else(PoisonError::into_inner).push(line);
}

/// Writes the page.
pub fn write(path: &Path, versions: &str, rounds: usize) -> std::io::Result<()> {
    let cpu = std::fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = cpu.lines().find_map(|line| line.strip_prefix("model name")?.split_once(": "));
    let model = model.map_or("an unknown processor", |(_, model)| model);
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let mut page = format!("# Performance\n{}\n{HEAD}", summary());
    let _ = writeln!(
        page,
        "\nMeasured in {rounds} rounds on {cores} cores of {model}, with {versions}."
    );
    for line in LINES.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        let _ = writeln!(page, "{line}");
    }
    std::fs::write(path, page)
}
