//! The steps of a preview: a few are listed, many are summed up, and `-o wide` has all with their commands.

use serde_json::Value;

use super::answers::{list, number, text, texts};
use super::output::Format;
use super::table::table;

/// With more steps than this, a preview sums them up.
const MOST_LISTED: usize = 8;

#[must_use]
pub fn lines(preview: &Value, format: &Format) -> Vec<String> {
    let steps = list(&preview["steps"]);
    let is_wide = *format == Format::Wide;
    if is_wide || steps.len() <= MOST_LISTED {
        return listed(steps, is_wide);
    }
    let mut lines = match text(&preview["intent"]["kind"]) {
        "create" => shards(&preview["layout"]),
        _ => by_kind(steps),
    };
    lines.push("  (-o wide lists each step with its commands)".to_owned());
    lines
}

fn listed(steps: &[Value], with_commands: bool) -> Vec<String> {
    let mut lines = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        lines.push(format!("{:>4}. {}", index + 1, text(&step["title"])));
        if with_commands {
            lines.extend(list(&step["commands"]).iter().map(|command| {
                format!("        {}  {}", text(&command["node"]), text(&command["command"]))
            }));
        }
    }
    lines
}

/// What a new topology will look like, which says more than the steps that form it.
fn shards(layout: &Value) -> Vec<String> {
    let row = |shard: &Value| {
        let index = number(&shard["index"]).to_string();
        vec![index, text(&shard["slots"]).to_owned(), texts(&shard["members"]).join(", ")]
    };
    let rows: Vec<_> = list(&layout["shards"]).iter().map(row).collect();
    table(&["shard", "slots", "members"], &rows).lines().map(|line| format!("  {line}")).collect()
}

/// The first step of each kind, and how many others there are.
fn by_kind(steps: &[Value]) -> Vec<String> {
    let mut kinds: Vec<(&Value, usize)> = Vec::new();
    for step in steps {
        match kinds.iter_mut().find(|(first, _)| first["kind"] == step["kind"]) {
            Some((_, others)) => *others += 1,
            None => kinds.push((step, 0)),
        }
    }
    let line = |(first, others): (&Value, usize)| match others {
        0 => format!("  - {}", text(&first["title"])),
        _ => format!("  - {} (and {others} more like it)", text(&first["title"])),
    };
    kinds.into_iter().map(line).collect()
}
