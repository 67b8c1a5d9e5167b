//! Restarts one node.
//!
//! Reeve starts no process. It either shuts the node down for a supervisor to restart, or asks an
//! operator or job to restart it. The node's role must be persisted first, or it could come back in
//! its old role and two nodes would accept writes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;

use super::action::{Action, Check, Obstacle, Readiness, Wait, blocked, not_yet, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use super::configure::has_all;
use super::primary_changes::deposed_mark;
use super::rewrite_config::await_first_aof;
use crate::model::hazard;
use crate::model::hazard::{Accepted, lost_writes};
use crate::model::{
    Address, ClusterNodeId, EventType, FailoverMethod, Hazard, HazardKind, NewEvent, NodeKind,
    Release, RestartMethod, Restarts, ShardId, WaitingFor,
};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::{Mark, MarkKind, Observation, Report, RestartDueMark};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestartNode {
    pub node: Address,
    /// The run id before the restart.
    pub run_id: String,
    pub how: RestartMethod,
    /// The node's location, for the operator or job that restarts it.
    pub host: String,
    pub zone: String,
    /// Whether it serves clients, and nobody else of its shard is there to take over.
    #[serde(default)]
    pub alone: bool,
    /// Whether the spec has `appendonly yes`. Reeve may then have set that, and the config file lack it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub spec_enables_aof: bool,
    /// The release it must come back with, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<Release>,
    /// Settings that it is to be started with.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, String>,
    /// Its shard, if only Reeve would demote the node should it come back as a primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub demoted_in: Option<ShardId>,
}

/// Whether a restart would lose the node's keys: it reports neither snapshots nor an AOF.
#[must_use]
pub fn would_be_emptied(report: &Report) -> bool {
    let snapshots = report.saves_snapshots() == Some(true);
    report.keys > 0 && !snapshots && !report.persistence.aof_enabled
}

/// Whether a node keeps its keys only if it is started with `appendonly yes`.
#[must_use]
pub fn has_only_aof(report: &Report) -> bool {
    report.keys > 0 && report.persistence.aof_enabled && report.saves_snapshots() != Some(true)
}

/// Whether a node has the version and the settings that the restarts are for.
#[must_use]
pub fn is_as_wanted(report: &Report, restarts: &Restarts) -> bool {
    restarts.to.is_none_or(|to| report.runs(to)) && has_all(report, &restarts.settings)
}

impl RestartNode {
    /// The new release and settings as a " with ..." suffix for messages.
    fn with(&self) -> String {
        let settings = self.settings.iter().map(|(name, value)| format!("`{name} {value}`"));
        let all: Vec<_> = self.to.iter().map(ToString::to_string).chain(settings).collect();
        if all.is_empty() { String::new() } else { format!(" with {}", all.join(", ")) }
    }

    /// The command that persists the node's role and runtime settings. Optional for a cluster node,
    /// which persists its role itself.
    #[must_use]
    pub fn writes_config(report: &Report) -> Option<Verb> {
        match report.kind {
            NodeKind::Sentinel => Some(Verb::FlushSentinelConfig),
            NodeKind::Data => {
                let may_write = report.serves() || report.settings_error.is_none();
                let keeps = may_write && report.has_config_file != Some(false);
                (!report.cluster_enabled || keeps).then_some(Verb::ConfigRewrite)
            }
        }
    }

    /// Verifies the run id on the same connection: the node may have restarted since the look.
    #[must_use]
    pub fn confirm(&self) -> Verb {
        Verb::Confirm(ClusterNodeId(self.run_id.clone()))
    }

    /// The mark that records that the restart was requested.
    #[must_use]
    pub fn due_mark(&self) -> Mark {
        let due = RestartDueMark { run_id: self.run_id.clone() };
        Mark { node: self.node.clone(), what: MarkKind::RestartDue(due) }
    }

    /// The mark for a replica that could not persist its role. If it comes back as a primary, it
    /// then counts as deposed rather than as a rival, so the loss of its writes must have been accepted.
    #[must_use]
    pub fn stays_replica_mark(&self, accepted: &Accepted, seen: &Observation) -> Option<Mark> {
        accepted.ids.get(&lost_writes(&self.node))?;
        let primary = seen.report(&self.node)?.replication.primary.as_ref()?;
        deposed_mark(self.demoted_in?, &self.node, primary, FailoverMethod::Graceful, seen)
    }

    /// The event that asks a job to restart this node. There is none if a person is to do that, since a job that is
    /// subscribed for other plans would go ahead of them.
    #[must_use]
    pub fn due_event(&self, report: &Report) -> Option<NewEvent> {
        let mut data = json!({
            "node": self.node, "host": self.host, "zone": self.zone, "how": self.how,
            "flavor": report.flavor, "version": report.version, "run_id": self.run_id,
        });
        if let Some(to) = self.to {
            data["to"] = json!(to);
        }
        if !self.settings.is_empty() {
            data["settings"] = json!(self.settings);
        }
        (self.how == RestartMethod::Hook).then(|| NewEvent::new(EventType::NodeRestartDue, data))
    }
}

/// The reason not to restart a replica, if it is cut off from a primary with less data.
#[must_use]
pub fn would_lose_only_copy(node: &Address, seen: &Observation) -> Option<String> {
    is_only_copy(node, seen).then(|| {
        format!("{node} may have the only copy of data, which a restart drops: follow its finding `cut_off_replica` or `emptied_primary` first")
    })
}

impl Action for RestartNode {
    fn title(&self) -> String {
        let with = self.with();
        let node = &self.node;
        match self.how {
            RestartMethod::Shutdown => format!("Shut {node} down, to be started again{with}"),
            RestartMethod::Hook => format!("Have {node} started again by your job{with}"),
            RestartMethod::WaitForOperator => format!("Have somebody restart {node}{with}"),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        if !self.alone {
            return vec![];
        }
        let why = format!(
            "nobody serves the clients of {} until it is there again, since no replica can take over",
            self.node
        );
        vec![self.hazard(hazard::outage(&self.node), HazardKind::Outage, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        if report.run_id != self.run_id {
            return Ok(Readiness::Done);
        }
        if report.serves() && !self.alone {
            return not_yet(&self.node, format!("{} is primary now", self.node));
        }
        if let Some(why) = would_lose_only_copy(&self.node, seen) {
            return not_yet(&self.node, why);
        }
        if report.serves() && would_be_emptied(report) {
            return blocked(
                &self.node,
                "would_be_emptied",
                format!(
                    "{} keeps nothing on disk, and would come back without its keys",
                    self.node
                ),
                "Add a replica that can take over, or have the node keep its data (appendonly yes); then ask for the restart again.",
            );
        }
        if self.how == RestartMethod::Shutdown || !seen.marks.contains(&self.due_mark()) {
            // Until its first AOF is written, a server refuses to shut down, and comes back empty
            // if killed.
            return await_first_aof(&self.node, report, false);
        }
        let with = self.with();
        let why = match self.how {
            RestartMethod::Hook => format!("your job was told to restart {}{with}", self.node),
            RestartMethod::Shutdown | RestartMethod::WaitForOperator => format!(
                "it is the turn of {}: restart it{with}, and the plan goes on when it is back",
                self.node
            ),
        };
        Err(Obstacle::Waiting(Wait::for_node(&self.node, WaitingFor::Operator, why)))
    }

    fn change(&self, world: &mut Observation) {
        let due = self.due_mark();
        world.marks.retain(|mark| *mark != due);
        if let Some(report) = world.report_mut(&self.node) {
            report.run_id = format!("(new process of {})", self.node);
            report.settings.extend(self.settings.clone());
            if let Some(to) = self.to {
                (report.flavor, report.version) = (to.flavor, to.version.first());
            }
        }
    }

    /// Only the main commands: the executor also saves the ACL file, and waits for the result of
    /// the config rewrite before shutting down.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let writes = seen.report(&self.node).and_then(Self::writes_config);
        let ends = (self.how == RestartMethod::Shutdown).then_some(Verb::Shutdown);
        let verbs: Vec<Verb> = writes.into_iter().chain(ends).collect();
        if verbs.is_empty() {
            return vec![];
        }
        confirmed(&self.node, Some(&ClusterNodeId(self.run_id.clone())), verbs)
    }
}
