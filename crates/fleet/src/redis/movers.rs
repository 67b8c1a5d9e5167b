//! Finds other clients that migrate a node's slots, by their last command in `CLIENT LIST`.

use super::client_list::client_field;

/// A client idle for longer than this no longer counts as migrating.
const SECONDS: u64 = 60;
/// The last commands that indicate a migration. Before 7.0 the subcommand is not reported, and a
/// bare `cluster` could just be a monitoring tool.
const MOVING: [&str; 2] = ["migrate", "cluster|setslot"];

pub(super) fn read(clients: &str) -> Vec<String> {
    let mover = |line: &str| {
        let field = |name: &str| client_field(line, name);
        let is_ours = field("name=").is_some_and(|name| name.starts_with("reeve:"));
        let idle: u64 = field("idle=")?.parse().ok()?;
        let moves = MOVING.contains(&field("cmd=")?.to_lowercase().as_str());
        let from = field("addr=")?;
        (moves && !is_ours && idle <= SECONDS).then(|| format!("the client at {from}"))
    };
    clients.lines().filter_map(mover).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_others_who_are_at_it_count() {
        let client = |name: &str, idle: u64, command: &str| {
            format!(
                "id=5 addr=10.0.0.{idle}:5 laddr=x fd=8 name={name} age=99 idle={idle} cmd={command} user=default"
            )
        };
        let clients = [
            client("", 1, "cluster|setslot"),
            client("reeve:7:1", 2, "migrate"),
            client("", 3, "get"),
            client("", 61, "migrate"),
            client("", 5, "cluster|countkeysinslot"),
            client("", 4, "cluster"),
            "nonsense".to_owned(),
        ];
        let found = read(&clients.join("\n"));
        assert_eq!(found, ["the client at 10.0.0.1:5"]);
    }
}
