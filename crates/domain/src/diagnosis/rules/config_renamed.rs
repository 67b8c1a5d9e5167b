//! A command with which Sentinels promote a replica is renamed on data nodes that they watch, so
//! no failover works unless each knows the new names.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::spec::{SentinelSpec, Spec};
use crate::model::text::list;
use crate::observed::sentinels::renamed_commands::RenamedCommands;

#[derive(Debug, Default)]
pub struct ConfigRenamed;

impl Diagnosis for ConfigRenamed {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let Spec::Sentinel(spec) = &evidence.wanted.spec else { return Some(vec![]) };
        let renamed = RenamedCommands::on(evidence.members());
        Some(renamed.map(|renamed| finding(spec, &renamed)).into_iter().collect())
    }
}

fn finding(spec: &SentinelSpec, renamed: &RenamedCommands) -> Finding {
    let RenamedCommands { nodes, commands } = renamed;
    let tell = spec.sentinels.iter().map(|sentinel| {
        let names = commands.iter().map(|name| format!(" rename-command {name} NAME"));
        let words = format!("SENTINEL SET {}{}", spec.master_name, names.collect::<String>());
        command(&sentinel.address, &words)
    });
    // A Sentinel forgets a command's other name when it is renamed to itself.
    let undo = commands.iter().map(|name| format!(" rename-command {name} {name}"));
    let undo = format!("SENTINEL SET {}{}", spec.master_name, undo.collect::<String>());
    let lines: Vec<String> =
        commands.iter().map(|name| format!("`rename-command {name}`")).collect();
    let is = if commands.len() == 1 { "is" } else { "are" };
    Finding {
        severity: Severity::Warning,
        title: format!("Sentinels may not be able to fail over: {} {is} renamed", list(commands)),
        detail: renamed.to_string(),
        evidence: json!({ "nodes": nodes, "commands": commands }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(format!(
            "Take {} out of redis.conf and restart the nodes, replicas first; ACLs keep applications from commands as well (`-@admin`). Sentinels that were told the other names must forget them then, or no failover works: send each `{undo}`, and take those names out of the credentials' `commands` and of generated config files. If they stay renamed, tell each Sentinel ({}), and mute this.",
            list(&lines),
            tell.collect::<Vec<_>>().join(", ")
        )),
    }
}
