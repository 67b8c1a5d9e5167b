//! Shows the actions of a remedy, with a command for each intent.

use serde_json::Value;

use super::answers::{list, text};
use crate::domain::model::text::shell_word;

/// The lines of a finding's remedy: each action with its command below it, and then the rule's page on `server`.
#[must_use]
pub fn lines(topology: &str, finding: &Value, server: &str) -> Vec<String> {
    let actions = list(&finding["remedy"]["actions"]);
    let mut lines = Vec::new();
    for (action, letter) in actions.iter().zip(('a'..='z').cycle()) {
        let mark = if actions.len() > 1 { format!("{letter}) ") } else { String::new() };
        lines.push(format!("{mark}{}", text(&action["text"])));
        let command = action["command"].as_str().map(str::to_owned);
        let command = command
            .or_else(|| of_intent(topology, &action["intent"]))
            .or_else(|| of_template(topology, &action["template"]));
        lines.extend(command.map(|command| format!("     {command}")));
    }
    let page = finding["remedy"]["doc"].as_str();
    lines.extend(page.map(|page| format!("more: {}{page}", server.trim_end_matches('/'))));
    lines
}

/// The command that replaces `node`.
#[must_use]
pub fn replacing(topology: &str, node: &str) -> String {
    format!("reeve replace {topology} {} --with HOST:PORT --zone ZONE", shell_word(node))
}

/// The command of an intent that lacks fields, with capitals in their place.
fn of_template(topology: &str, template: &Value) -> Option<String> {
    let field = |name: &str, gap: &'static str| template[name].as_str().unwrap_or(gap).to_owned();
    let kind = template["kind"].as_str()?;
    let rest = match kind {
        "replace_node" => return Some(replacing(topology, &field("node", "NODE"))),
        "apply_settings" => return Some(format!("reeve set {topology} NAME=VALUE")),
        "failover" => format!(" --to NODE --{}", field("method", "force")),
        "add_replica" | "add_sentinel" => {
            format!(" {}=ZONE", shell_word(&field("node", "HOST:PORT")))
        }
        "remove_sentinel" => " NODE".to_owned(),
        "remove_shard" => format!(" {}", field("shard", "SHARD")),
        "replace_shard" => format!(" {} HOST:PORT=ZONE…", field("shard", "SHARD")),
        "revert" => " VERSION".to_owned(),
        "rolling_restart" => " NODE --how HOW".to_owned(),
        _ => String::new(),
    };
    Some(format!("reeve {} {topology}{rest}", kind.replace('_', "-")))
}

/// The command of an intent.
#[must_use]
pub fn of_intent(topology: &str, intent: &Value) -> Option<String> {
    let word = |name: &str| intent[name].as_str().map(shell_word);
    let option = |name: &str| word(name).map(|value| format!(" --{name} {value}"));
    let or_nothing = Option::unwrap_or_default;
    let rest = match text(&intent["kind"]) {
        kind @ ("repair" | "accept_drift" | "move_primaries" | "dissolve") => {
            return Some(format!("reeve {} {topology}", kind.replace('_', "-")));
        }
        "failover" => {
            let method = match text(&intent["method"]) {
                method @ ("force" | "takeover") => format!(" --{method}"),
                _ => String::new(),
            };
            let node = word("node").map(|node| format!(" {node}"));
            let (shard, to) = (option("shard"), option("to"));
            let parts = [or_nothing(node), or_nothing(shard), or_nothing(to), method];
            return Some(format!("reeve failover {topology}{}", parts.concat()));
        }
        "revert" => format!("revert {topology} {}", intent["version"]),
        "remove_replica" => format!("remove-replica {topology} {}", word("node")?),
        "remove_sentinel" => format!("remove-sentinel {topology} {}", word("node")?),
        "replace_node" => format!("replace {topology} {} --with {}", word("node")?, word("with")?),
        kind @ ("drain" | "undrain") => {
            format!("{kind} {topology}{}{}", or_nothing(option("zone")), or_nothing(option("node")))
        }
        "apply_settings" => {
            let settings = intent["settings"].as_object()?.iter();
            let pairs =
                settings.map(|(name, value)| shell_word(&format!("{name}={}", text(value))));
            format!("set {topology} {}", pairs.collect::<Vec<_>>().join(" "))
        }
        _ => return None,
    };
    Some(format!("reeve {rest}"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn intents_become_commands() {
        for (intent, command) in [
            (json!({ "kind": "accept_drift" }), "reeve accept-drift orders"),
            (
                json!({ "kind": "failover", "shard": "1", "to": "h:2", "method": "force" }),
                "reeve failover orders --shard 1 --to h:2 --force",
            ),
            (
                json!({ "kind": "replace_node", "node": "h:1", "with": "h:2" }),
                "reeve replace orders h:1 --with h:2",
            ),
            (
                json!({ "kind": "apply_settings", "settings": { "maxmemory": "2gb", "save": "" } }),
                "reeve set orders maxmemory=2gb save=",
            ),
            (json!({ "kind": "drain", "zone": "a" }), "reeve drain orders --zone a"),
        ] {
            assert_eq!(of_intent("orders", &intent).as_deref(), Some(command));
        }
        assert_eq!(of_intent("orders", &json!({ "kind": "reshard" })), None);
        assert_eq!(of_intent("orders", &json!(null)), None);
    }

    #[test]
    fn each_action_has_its_command_and_its_words_stay_as_they_are() {
        let actions = json!([
            { "text": "Do not ask for repair yet." },
            { "text": "Save it.", "command": "redis-cli -h h -p 1 SAVE" },
            { "text": "Replace it.", "template": { "kind": "replace_node", "node": "h:1" } },
            { "text": "Or take it out.", "intent": { "kind": "remove_replica", "node": "h:1" } },
        ]);
        let finding = json!({ "remedy": { "actions": actions, "doc": "/docs/findings/drift" } });
        assert_eq!(
            lines("orders", &finding, "http://reeve/"),
            [
                "a) Do not ask for repair yet.",
                "b) Save it.",
                "     redis-cli -h h -p 1 SAVE",
                "c) Replace it.",
                "     reeve replace orders h:1 --with HOST:PORT --zone ZONE",
                "d) Or take it out.",
                "     reeve remove-replica orders h:1",
                "more: http://reeve/docs/findings/drift",
            ]
        );
    }
}
