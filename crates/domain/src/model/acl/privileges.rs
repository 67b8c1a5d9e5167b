//! ACL rules that only an admin may grant. These commands let a user read the nodes' passwords,
//! take over nodes, or read and move all data regardless of its key patterns.

use std::collections::BTreeSet;

use super::rules::{AclRule, Commands};

/// The privileged commands, each with what makes it dangerous.
const PRIVILEGED: [(&str, &str); 14] = [
    ("config", "reads the passwords of the nodes"),
    ("acl", "changes users"),
    ("replicaof", "makes a node follow another one"),
    ("slaveof", "makes a node follow another one"),
    ("module", "loads code"),
    ("debug", "stops nodes"),
    ("failover", "changes the primary"),
    ("cluster", "changes the cluster"),
    ("shutdown", "ends nodes"),
    ("migrate", "sends keys to other servers"),
    ("sync", "copies all data"),
    ("psync", "copies all data"),
    ("replconf", "copies all data"),
    ("monitor", "reads what all others send"),
];

/// Read-only subcommands of the privileged commands, which clients need.
const HARMLESS: &str = "acl|cat acl|genpass acl|help acl|whoami cluster|countkeysinslot cluster|getkeysinslot
    cluster|help cluster|info cluster|keyslot cluster|links cluster|myid cluster|myshardid cluster|nodes
    cluster|replicas cluster|shards cluster|slaves cluster|slot-stats cluster|slots config|help module|help";

/// Categories with no privileged command in any version. An unknown category is assumed to contain
/// them all.
const HARMLESS_CATEGORIES: &str =
    "bitmap blocking bloom cms connection cuckoo fast geo hash hyperloglog json list
    pubsub read scripting search set sortedset stream string tdigest timeseries topk transaction";

/// Whether `category` may contain the privileged `command`.
fn has(category: &str, command: &str) -> bool {
    match category {
        "keyspace" | "write" => command == "migrate",
        other => !is_one_of(other, HARMLESS_CATEGORIES),
    }
}

fn is_one_of(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// Why only an admin may grant these rules; `None` if any operator may.
#[must_use]
pub fn needs_admin(rules: &[AclRule]) -> Option<String> {
    let mut allowed: BTreeSet<&str> = BTreeSet::new();
    for rule in rules {
        let AclRule::Commands { allowed: allows, which } = rule else { continue };
        match (allows, which) {
            (true, Commands::All) => return Some(wide("@all")),
            (true, Commands::Category(name)) if ["admin", "dangerous"].contains(&name.as_str()) => {
                return Some(wide(&format!("@{name}")));
            }
            (true, Commands::Category(name)) => {
                allowed.extend(names().filter(|command| has(name, command)));
            }
            (true, Commands::Named(name)) if is_one_of(name, HARMLESS) => {}
            (true, Commands::Named(name)) => {
                allowed.extend(names().filter(|command| is_part_of(name, command)));
            }
            (false, Commands::All) => allowed.clear(),
            // All privileged commands are in `@dangerous`, in every version.
            (false, Commands::Category(name)) if name == "dangerous" => allowed.clear(),
            (false, Commands::Category(_)) => {}
            // Denying a subcommand leaves the rest of the command allowed.
            (false, Commands::Named(name)) => allowed.retain(|command| command != name),
        }
    }
    let (command, what) = PRIVILEGED.iter().find(|(command, _)| allowed.contains(command))?;
    Some(format!(
        "the rules allow {}, which {what}: only an admin may give that. End them with -@dangerous, and add single commands after it",
        command.to_uppercase()
    ))
}

/// The channel on which Sentinels announce the primary to each other.
const CHANNEL_OF_SENTINELS: &str = "__sentinel__:hello";

/// Like [`needs_admin`], for Sentinel topologies. A user that can publish on the hello channel can
/// announce a false primary, to which Sentinels and replicas would then send their passwords.
#[must_use]
pub fn may_mislead_sentinels(rules: &[AclRule]) -> Option<String> {
    let reaches = |rule: &&AclRule| {
        let AclRule::Channels(pattern) = rule else { return false };
        let plain = pattern.split(['*', '?', '[', '\\']).next().unwrap_or_default();
        match plain.len() == pattern.len() {
            true => pattern == CHANNEL_OF_SENTINELS,
            false => CHANNEL_OF_SENTINELS.starts_with(plain),
        }
    };
    rules.iter().find(reaches).map(|_| {
        format!(
            "the rules allow the channel {CHANNEL_OF_SENTINELS}, on which Sentinels agree on the primary: only an admin may give that. Name the channels of the application, such as &orders:*"
        )
    })
}

fn wide(what: &str) -> String {
    format!(
        "only an admin may give +{what}: name what the user needs, such as +@read +@write -@dangerous"
    )
}

fn names() -> impl Iterator<Item = &'static str> {
    PRIVILEGED.iter().map(|(command, _)| *command)
}

fn is_part_of(name: &str, command: &str) -> bool {
    name.split('|').next() == Some(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_for_admins(rules: &str) -> bool {
        needs_admin(&AclRule::parse_all(rules).unwrap()).is_some()
    }

    #[test]
    fn whoever_writes_specs_gets_no_hold_of_nodes() {
        for rules in [
            "+config",
            "+config|get",
            "+CONFIG|GET",
            "+acl|setuser",
            "+acl",
            "+replicaof",
            "+slaveof",
            "+module|load",
            "+debug",
            "+failover",
            "+cluster",
            "+cluster|failover",
            "+cluster|setslot",
            "+shutdown",
            "+migrate",
            "+psync",
            "+@all",
            "allcommands",
            "+@all -@dangerous",
            "+@admin",
            "+@dangerous",
            "+@slow",
            "+@write",
            "+@keyspace",
            "+@write -@admin",
            "+@of-a-later-version",
            "-@dangerous +config|get",
            "+@slow -config -acl",
            "+config -config|set",
        ] {
            assert!(is_for_admins(rules), "{rules}");
        }
    }

    #[test]
    fn nobody_speaks_for_sentinels() {
        let misleads = |rules| may_mislead_sentinels(&AclRule::parse_all(rules).unwrap()).is_some();
        assert!(
            ["&*", "allchannels", "&__*", "&?_sentinel*", "&__sentinel__:hello"]
                .into_iter()
                .all(misleads)
        );
        assert!(
            !["~* +publish", "&orders:*", "&__sentinel__:hell", "&_x*"].into_iter().any(misleads)
        );
    }

    #[test]
    fn applications_need_no_admin() {
        for rules in [
            "~* &* +@read +@write +@connection -@dangerous +cluster|slots +cluster|shards +info",
            "+@slow -@dangerous",
            "+config -config +get",
            "+@write -migrate",
            "+acl|whoami +client +command",
            "+migrate nocommands +get",
            "~config:*",
            "",
        ] {
            assert!(!is_for_admins(rules), "{rules}");
        }
    }
}
