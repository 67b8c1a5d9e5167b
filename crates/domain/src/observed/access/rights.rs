//! What Reeve's login may do on a node, as far as the node reports it: commands may be renamed, or
//! forbidden to the user.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Why a command cannot be sent to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Lack {
    /// The server does not know it by this name (`rename-command`).
    Unknown,
    /// The ACL user may not use it.
    Forbidden,
}

/// The ACL rule that grants access to all keys. It is listed with the commands that plans need.
pub const ALL_KEYS: &str = "~*";

/// What of the commands that plans may need cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Rights {
    /// The ACL user that Reeve is there.
    pub user: String,
    /// By name, such as `flushall` or `config|set`.
    pub lacks: BTreeMap<String, Lack>,
}

/// What the user as which Sentinels log in to a node lacks there: to promote it, or to get a Sentinel's vote.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SentinelsLack {
    pub user: String,
    /// By name, such as `slaveof` or `config|rewrite`.
    pub commands: Vec<String>,
}

impl SentinelsLack {
    /// `None` if these rules allow every command of a promotion. Sentinels send them in one
    /// transaction, so one forbidden command aborts them all.
    #[must_use]
    pub fn of(user: &str, rules: &str) -> Option<Self> {
        let may = |command: &str, categories: &str| may_send(rules, command, categories);
        let all = [
            ("slaveof", "@admin @slow @dangerous"),
            ("config|rewrite", "@admin @slow @dangerous"),
            ("client|kill", "@admin @slow @dangerous @connection"),
            ("exec", "@slow @transaction"),
        ];
        let needed = if may("multi", "@fast @transaction") { &all[..] } else { &all[..1] };
        let lacking = needed.iter().filter(|(command, categories)| !may(command, categories));
        let commands: Vec<String> = lacking.map(|(command, _)| (*command).to_owned()).collect();
        (!commands.is_empty()).then(|| Self { user: user.to_owned(), commands })
    }

    /// Like [`Self::of`], for the user with which other Sentinels ask a Sentinel for its vote.
    #[must_use]
    pub fn of_peers(user: &str, rules: &str) -> Option<Self> {
        const VOTE: &str = "sentinel|is-master-down-by-addr";
        (!may_send(rules, VOTE, "@admin @slow @dangerous"))
            .then(|| Self { user: user.to_owned(), commands: vec![VOTE.to_owned()] })
    }
}

/// Whether a subscriber without a name is probably a Sentinel: it cannot set a name, but may change the node's role or
/// config file, which applications may not.
#[must_use]
pub fn fits_unnamed_sentinel(rules: &str) -> bool {
    let may = |command: &&str| may_send(rules, command, "@admin @slow @dangerous");
    !may_send(rules, "client|setname", "@slow @connection")
        && ["slaveof", "config|rewrite"].iter().any(may)
}

/// Like [`allows`], with the categories separated by spaces.
#[must_use]
pub fn may_send(rules: &str, command: &str, categories: &str) -> bool {
    allows(rules, command, &categories.split(' ').map(str::to_owned).collect())
}

/// Whether the rules from `ACL GETUSER` (`-@all +@read +config|get`) allow a command. The last
/// matching rule wins; `categories` are those of the command.
#[must_use]
pub fn allows(rules: &str, command: &str, categories: &BTreeSet<String>) -> bool {
    let parent = command.split('|').next().unwrap_or_default();
    rules.split_whitespace().fold(false, |allowed, rule| {
        let (allows, what) = match rule.strip_prefix('+') {
            Some(what) => (true, what),
            None => (false, rule.strip_prefix('-').unwrap_or_default()),
        };
        let fits = match what.strip_prefix('@') {
            Some("all") => true,
            Some(_) => categories.contains(what),
            None => what == command || what == parent,
        };
        if fits { allows } else { allowed }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentinels_need_all_of_their_transaction() {
        let lack = |rules| SentinelsLack::of("watch", rules).map(|lack| lack.commands.join(" "));
        assert_eq!(lack("+@all"), None);
        assert_eq!(lack("-@all +multi +exec +slaveof +config|rewrite +client"), None);
        assert_eq!(lack("-@all +slaveof"), None, "without MULTI each command stands alone");
        assert_eq!(lack("+@all -config").unwrap(), "config|rewrite");
        assert_eq!(lack("+@all -@dangerous").unwrap(), "slaveof config|rewrite client|kill");
    }

    #[test]
    fn the_last_rule_that_fits_decides() {
        let admin = BTreeSet::from(["@admin".to_owned(), "@dangerous".to_owned()]);
        for (rules, allowed) in [
            ("+@all", true),
            ("-@all", false),
            ("", false),
            ("-@all +config|set", true),
            ("-@all +config", true),
            ("-@all +config|get", false),
            ("+@all -@dangerous", false),
            ("+@all -@dangerous +config|set", true),
            ("-@all +@admin -config|set", false),
        ] {
            assert_eq!(allows(rules, "config|set", &admin), allowed, "{rules}");
        }
    }
}
