//! A command with which Sentinels promote a replica is renamed on data nodes that they watch, so
//! no failover works unless each knows the new names.

use crate::diagnosis::prelude::*;
use crate::model::spec::{SentinelSpec, Spec};
use crate::observed::sentinels::renamed_commands::RenamedCommands;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Spec::Sentinel(spec) = &evidence.wanted.spec else { return Some(vec![]) };
    let renamed = RenamedCommands::on(evidence.members());
    Some(renamed.map(|renamed| finding(spec, &renamed)).into_iter().collect())
}

fn finding(spec: &SentinelSpec, renamed: &RenamedCommands) -> Finding {
    let RenamedCommands { nodes, commands } = renamed;
    let rename = |to: Option<&str>| {
        let names =
            commands.iter().map(|name| format!(" rename-command {name} {}", to.unwrap_or(name)));
        let words = format!("SENTINEL SET {}{}", spec.master_name, names.collect::<String>());
        send_each(spec.sentinels.iter().map(|sentinel| &sentinel.address), words)
    };
    let lines =
        list(&Vec::from_iter(commands.iter().map(|name| format!("`rename-command {name}`"))));
    let is = if commands.len() == 1 { "is" } else { "are" };
    Finding {
        severity: Severity::Warning,
        title: format!("Sentinels may not be able to fail over: {} {is} renamed", list(commands)),
        detail: renamed.to_string(),
        evidence: json!({ "nodes": nodes, "commands": commands }),
        subject: Subject::default(),
        remedy: remedy![
            "Take {lines} out of redis.conf and restart the nodes, replicas first.",
            "Then have Sentinels that were told the other names forget them, or no failover works. Take those names out of the credentials' `commands` and of generated config files too." => rename(None),
            "If they stay renamed, tell each Sentinel the names instead, and mute this." => rename(Some("NAME")),
        ],
    }
}
