//! Writes the settings of one node to its config file. The planner does this only while no temporary
//! setting is in force, since that would outlive a restart.
//!
//! For a former non-cluster primary this is the last step, so it also disconnects clients:
//! discovery returns the new primary by now, and many clients only ask when they connect.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, blocked, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::spec::settings::enables_aof;
use crate::model::{Address, Hazard, HazardKind, NodeKind, Spec, WaitingFor, hazard};
use crate::observed::nodes::config_rewrites::{new_clearance, rewrite_risk};
use crate::observed::statistics::FirstAof;
use crate::observed::{Mark, MarkKind, Observation, Report, RewriteClearance};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RewriteConfig {
    pub node: Address,
    /// Whether its append-only file may have just been switched on. A server that is started with that setting ignores
    /// its snapshot, and is empty if the file is not complete.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub after_aof: bool,
    /// Whether AOF was off before the plan, so any older file is stale.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub aof_was_off: bool,
    /// Whether the node is a former primary whose clients may still treat it as the primary.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub drops_clients: bool,
}

impl RewriteConfig {
    /// Whether it has to wait for the node's first append-only file.
    #[must_use]
    pub fn is_too_early(&self, seen: &Observation) -> bool {
        let is_writing = |report| await_first_aof(&self.node, report, self.aof_was_off).is_err();
        self.after_aof && seen.report(&self.node).is_some_and(is_writing)
    }
}

#[must_use]
pub fn wants_aof(spec: &Spec) -> bool {
    enables_aof(spec.settings())
}

/// The nodes with keys whose append-only file a plan for this spec switches on.
#[must_use]
pub fn beginning_aof(spec: &Spec, seen: &Observation) -> BTreeSet<Address> {
    let lacks_it = |report: &Report| report.keys > 0 && !report.persistence.aof_enabled;
    let lacking = seen.reports().filter(|(_, report)| wants_aof(spec) && lacks_it(report));
    lacking.map(|(node, _)| node.clone()).collect()
}

/// Waits while a node with keys writes its first append-only file.
pub(super) fn await_first_aof(node: &Address, report: &Report, was_off: bool) -> Check {
    match report.statistics.first_aof.filter(|_| report.keys > 0) {
        None => Ok(Readiness::Ready),
        Some(FirstAof::Rewritten { .. }) if !was_off => Ok(Readiness::Ready),
        Some(FirstAof::BeingWritten | FirstAof::Rewritten { is_retried: false }) => {
            let why = format!("{node} writes its append-only file");
            Err(Obstacle::Waiting(Wait::for_node(node, WaitingFor::Sync, why)))
        }
        Some(FirstAof::Failed | FirstAof::Rewritten { is_retried: true }) => blocked(
            node,
            "would_be_emptied",
            format!(
                "{node} fails to write its first append-only file, and would lose keys in a start with `appendonly yes`"
            ),
            "To do without that file, ask for apply_settings with `appendonly` no. Otherwise see its log, and make room on its disk; then retry the plan.",
        ),
    }
}

/// The commands that have a data node write its settings and users to its files; none for a Sentinel.
pub(super) fn write_files(node: &Address, seen: &Observation) -> Vec<Command> {
    let verbs = match seen.report(node) {
        Some(report) if report.kind == NodeKind::Sentinel => vec![],
        Some(report) if report.uses_acl_file() => vec![Verb::SaveUsers, Verb::ConfigRewrite],
        Some(_) | None => vec![Verb::ConfigRewrite],
    };
    verbs.into_iter().map(|verb| Command::new(node, verb)).collect()
}

/// The nodes whose config files a step of any kind has rewritten.
fn rewritten_by(action: &dyn Action, seen: &Observation) -> BTreeSet<Address> {
    let commands = action.first_commands(seen).into_iter().chain(action.commands(seen));
    let sent = commands.filter(|it| it.verb == Verb::ConfigRewrite).map(|it| it.node);
    sent.chain(action.rewritten_by_sentinels(seen)).collect()
}

/// The hazards of the rewrites that a step sends.
#[must_use]
pub fn hazards_of_rewrites(action: &dyn Action, seen: &Observation) -> Vec<Hazard> {
    let hazard = |node: &Address| {
        let why = format!("{}: check that before you accept this", rewrite_risk(node, seen)?);
        Some(action.hazard(hazard::rewrite(node), HazardKind::Outage, why))
    };
    rewritten_by(action, seen).iter().filter_map(hazard).collect()
}

/// What to remember of the nodes that a step rewrites, once it has passed the gate.
#[must_use]
pub fn clearances(action: &dyn Action, seen: &Observation) -> BTreeMap<Address, RewriteClearance> {
    rewritten_by(action, seen).iter().filter_map(|node| new_clearance(node, seen)).collect()
}

impl Action for RewriteConfig {
    fn title(&self) -> String {
        let then = if self.drops_clients { ", and disconnect its clients" } else { "" };
        format!("Write the settings of {} to its config file{then}", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    /// Nodes do not report whether their config file is current, so this relies on the mark.
    fn check(&self, seen: &Observation) -> Check {
        if !self.clears().iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        let report = seen_or_wait(&self.node, seen)?;
        if self.after_aof {
            await_first_aof(&self.node, report, self.aof_was_off)
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if seen.report(&self.node).is_some_and(|report| report.kind == NodeKind::Sentinel) {
            // A Sentinel does not report whether it has an ACL file, and refuses `ACL SAVE` if not.
            let verbs = [Verb::FlushSentinelConfig, Verb::SaveUsers];
            return verbs.map(|verb| Command::new(&self.node, verb)).into();
        }
        write_files(&self.node, seen)
    }

    fn optional_commands(&self, _seen: &Observation) -> Vec<Command> {
        self.drops_clients
            .then(|| Command::new(&self.node, Verb::DropClients))
            .into_iter()
            .collect()
    }

    fn clears(&self) -> Vec<Mark> {
        vec![Mark { node: self.node.clone(), what: MarkKind::Unwritten }]
    }
}
