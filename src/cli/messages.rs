//! Words the API's refusals and warnings for the command line: the intents and routes that they name become commands.

use serde_json::Value;

use super::remedies::of_intent;

/// Replaces the intents and routes in an API message with CLI commands.
#[must_use]
pub fn typed(topology: &str, message: &str) -> String {
    let mut typed = String::new();
    let message = with_plan_commands(&with_commands_for(topology, &with_commands(message)));
    let mut rest = message.as_str();
    while let Some(start) = rest.find('{') {
        let (before, from) = rest.split_at(start);
        let mut values = serde_json::Deserializer::from_str(from).into_iter::<Value>();
        let found = values.next().and_then(Result::ok).and_then(|value| {
            let intent = if value["intent"].is_object() { &value["intent"] } else { &value };
            of_intent(topology, intent)
        });
        let Some(command) = found else {
            typed.push_str(before);
            typed.push('{');
            rest = &from[1..];
            continue;
        };
        let words = [("a plan with ", ""), ("ask for ", "run "), ("Ask for ", "Run ")];
        let phrase = words.iter().find_map(|(asks, says)| Some((before.strip_suffix(asks)?, says)));
        let (before, says) = phrase.unwrap_or((before, &""));
        typed.push_str(&format!("{before}{says}`{command}`"));
        rest = &from[values.byte_offset()..];
    }
    with_commands_of_kinds(&(typed + rest))
}

/// Replaces the kinds of intents that stand as words of their own, such as `add_replica`, with their commands. Kinds that
/// are ordinary words, such as `repair`, stay, and so do quoted ones.
fn with_commands_of_kinds(text: &str) -> String {
    const NAMED_ALIKE: [&str; 12] = [
        "accept_drift",
        "add_replica",
        "add_sentinel",
        "add_shard",
        "move_primaries",
        "remove_replica",
        "remove_sentinel",
        "remove_shard",
        "replace_shard",
        "rolling_restart",
        "rotate_certificates",
        "rotate_credential",
    ];
    let replace = |word: &str| {
        let bare = word.trim_matches(|c| " (),.:;".contains(c));
        let command = match bare {
            "apply_settings" => "set".to_owned(),
            "replace_node" => "replace".to_owned(),
            kind if NAMED_ALIKE.contains(&kind) => kind.replace('_', "-"),
            _ => return word.to_owned(),
        };
        word.replace(bare, &format!("`reeve {command}`"))
    };
    let text: String = text.split_inclusive(' ').map(replace).collect();
    text.replace("the intent `reeve ", "`reeve ").replace("ask for `reeve ", "run `reeve ")
}

/// Replaces known phrases that mention routes or intents with CLI commands.
fn with_commands(text: &str) -> String {
    // If two phrases overlap, the longer must come first.
    const COMMANDS: &[(&str, &str)] = &[
        ("ask for method force", "use `reeve failover` with --force"),
        ("ask for method takeover", "use `reeve failover` with --takeover"),
        ("Ask for a failover with method force", "Use `reeve failover` with --force"),
        ("ask for a failover with method force", "use `reeve failover` with --force"),
        ("ask for a failover with method takeover", "use `reeve failover` with --takeover"),
        ("failover with method force", "failover with --force"),
        (" in `to`", " with --to"),
        ("say with `how`", "say with --how"),
        ("`hook` or `wait_for_operator`", "`hook` or `wait-for-operator`"),
        (
            "by its id or index (`shard`), or by one of its nodes (`node` or `to`)",
            "add --shard N, or one of its nodes",
        ),
        ("with an apply_settings", "with `reeve set`"),
        ("POST /v1/credentials", "`reeve credentials add`"),
        ("(PUT)", "(`reeve get`, then `reeve apply`)"),
        ("GET …/decisions", "`reeve decisions`"),
    ];
    COMMANDS.iter().fold(text.to_owned(), |text, (words, command)| text.replace(words, command))
}

/// Like [`with_commands`], for commands that include the topology's name.
fn with_commands_for(topology: &str, text: &str) -> String {
    let versions = format!("GET /v1/topologies/{topology}/versions");
    let run_repair = format!("run `reeve repair {topology}`");
    text.replace(&versions, &format!("`reeve versions {topology}`"))
        .replace(
            "the intent `replace_shard`",
            &format!("`reeve replace-shard {topology} SHARD HOST:PORT=ZONE…`"),
        )
        .replace("ask for a repair", &run_repair)
        .replace("ask for repair", &run_repair)
}

/// Replaces `POST /v1/plans/ID/retry` with `reeve retry ID`, and likewise for the other plan
/// actions.
fn with_plan_commands(text: &str) -> String {
    let mut parts = text.split("POST /v1/plans/");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |before, part| {
        let command = part.split_once('/').and_then(|(id, rest)| {
            let verbs = ["start", "pause", "resume", "cancel", "retry"];
            let verb = verbs.into_iter().find(|verb| rest.starts_with(verb))?;
            (!id.contains(' ')).then(|| format!("`reeve {verb} {id}`{}", &rest[verb.len()..]))
        });
        before + &command.unwrap_or_else(|| format!("POST /v1/plans/{part}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_name_commands() {
        let force = r#"{"kind": "failover", "shard": "2", "method": "force", "to": "h:2"}"#;
        assert_eq!(
            typed("orders", &format!("Start it {{again}}, or ask for {force}: it has the data.")),
            "Start it {again}, or run `reeve failover orders --shard 2 --to h:2 --force`: it has the data."
        );
        assert_eq!(
            typed("orders", r#"a plan with {"intent": {"kind": "repair"}} mends it"#),
            "`reeve repair orders` mends it"
        );
        assert_eq!(
            typed("orders", "POST /v1/plans/0a-1/retry goes on; see POST /v1/plans/0a-1/other"),
            "`reeve retry 0a-1` goes on; see POST /v1/plans/0a-1/other"
        );
        assert_eq!(typed("orders", "put one in (replace_node)"), "put one in (`reeve replace`)");
        assert_eq!(typed("orders", "as {\"kind\": \"unknown\"}"), "as {\"kind\": \"unknown\"}");
    }

    #[test]
    fn terms_of_the_api_become_what_can_be_typed() {
        for (said, told) in [
            ("ask for method force", "use `reeve failover` with --force"),
            ("GET /v1/topologies/orders/versions lists", "`reeve versions orders` lists"),
            (
                "ask for add_sentinel, or apply_settings.",
                "run `reeve add-sentinel`, or `reeve set`.",
            ),
            ("it takes `add_shard` and `drain`", "it takes `add_shard` and `drain`"),
            (
                r#"{"kind": "add_shard"} /docs/add_shard"#,
                r#"{"kind": "add_shard"} /docs/add_shard"#,
            ),
            (r#"({"kind": "failover", "node": "h:1"})"#, "(`reeve failover orders h:1`)"),
        ] {
            assert_eq!(typed("orders", said), told);
            assert_eq!(typed("TOPOLOGY", told), told);
        }
    }
}
