//! Checks before the first step that the nodes know and permit every command of a plan.

use std::collections::BTreeSet;

use crate::model::{Address, FieldError, NodeKind};
use crate::observed::Observation;
use crate::observed::access::rights::{ALL_KEYS, Lack, Rights};
use crate::steps::command::ShownCommand;

/// Commands with subcommands, each of which has its own ACL permission.
const CONTAINERS: &str =
    "acl client cluster command config function memory pubsub script sentinel slowlog";

/// What Sentinels send to data nodes.
pub const OF_SENTINELS: [&str; 7] =
    ["exec", "multi", "publish", "role", "script|kill", "slaveof", "subscribe"];

/// What to change on the nodes before these commands can be sent; empty if all can be.
#[must_use]
pub fn lacking<'a>(
    commands: impl IntoIterator<Item = &'a ShownCommand>,
    seen: &Observation,
) -> Vec<FieldError> {
    let mut needed: BTreeSet<(&Address, String)> = BTreeSet::new();
    for ShownCommand { node, command } in commands {
        needed.extend(names(command).map(|name| (node, name)));
        // Sentinels log in to data nodes as Reeve does.
        if command.starts_with("SENTINEL MONITOR") || command.ends_with("auth-pass ***") {
            let data = seen.nodes.keys().filter(|node| {
                seen.report(node).is_some_and(|report| report.kind == NodeKind::Data)
            });
            let all = data.flat_map(|node| OF_SENTINELS.map(|name| (node, name.to_owned())));
            needed.extend(all);
        }
    }
    let mut errors: Vec<FieldError> = Vec::new();
    // Outside of clusters a node's identity comes from INFO.
    let clustered = |node: &Address| seen.report(node).is_none_or(|report| report.cluster_enabled);
    needed.retain(|(node, name)| name != "cluster|myid" || clustered(node));
    for (node, command) in needed {
        let rights = seen.report(node).and_then(|report| report.rights.as_ref());
        if let Some(why) = rights.and_then(|rights| lack(rights, &command)) {
            errors.push(FieldError::new("", format!("{node} {why}")));
        }
    }
    errors
}

fn lack(rights: &Rights, command: &str) -> Option<String> {
    let lack = rights.lacks.get(command)?;
    // Without FLUSHALL, the databases are flushed one by one.
    if (command, lack) == ("flushall", &Lack::Unknown) && !rights.lacks.contains_key("flushdb") {
        return None;
    }
    let (shown, user) = (command.replace('|', " ").to_uppercase(), &rights.user);
    Some(match lack {
        _ if command == ALL_KEYS => format!(
            "does not let the user `{user}` reach all keys, which moving them needs: ACL SETUSER {user} ~*"
        ),
        Lack::Unknown => format!(
            "does not know {shown}, which this needs: name it as it is called there in the credential's `commands`, or take `rename-command` for it out of the node's configuration and restart it"
        ),
        Lack::Forbidden => {
            format!(
                "does not let the user `{user}` use {shown}, which this needs: ACL SETUSER {user} +{command}"
            )
        }
    })
}

/// The permissions needed for a command line as a preview shows it.
fn names(shown: &str) -> impl Iterator<Item = String> {
    let mut words = shown.split_whitespace().map(str::to_ascii_lowercase);
    let first = words.next().unwrap_or_default();
    let is_container = CONTAINERS.split(' ').any(|container| container == first);
    let name = match words.next() {
        Some(second) if is_container => format!("{first}|{second}"),
        Some(_) | None => first,
    };
    // The source node restores the keys on the target as the same user.
    let receives = name == "cluster|setslot" && shown.contains(" IMPORTING ");
    let more = match name.as_str() {
        _ if receives => &["restore-asking", "select", ALL_KEYS][..],
        // Key sizes determine the batch size.
        "migrate" => &["memory|usage", "type", ALL_KEYS][..],
        _ => &[],
    };
    std::iter::once(name).chain(more.iter().map(|name| (*name).to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rule_to_add_is_named() {
        let rights = Rights {
            user: "reeve".to_owned(),
            lacks: [
                ("cluster|failover".to_owned(), Lack::Forbidden),
                ("flushall".to_owned(), Lack::Unknown),
                ("config|set".to_owned(), Lack::Unknown),
            ]
            .into(),
        };
        let of = |shown: &str| names(shown).find_map(|name| lack(&rights, &name));
        assert!(
            of("CLUSTER FAILOVER FORCE").unwrap().ends_with("ACL SETUSER reeve +cluster|failover")
        );
        assert!(of("CONFIG SET save \"\"").unwrap().contains("rename-command"));
        assert_eq!(of("FLUSHALL ASYNC"), None, "FLUSHDB does the same");
        assert_eq!(of("CLUSTER MEET a 1"), None);
    }
}
