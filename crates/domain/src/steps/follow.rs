//! Makes one node outside of clusters the replica of another.
//!
//! The node loses its own data, so it must have none, or the loss must have been accepted by hazard
//! id. For a deposed primary it was accepted with the failover; the journal then records how much
//! was written to the node since, before that is discarded.

use serde::{Deserialize, Serialize};
use serde_json::json;

use super::action::{Action, Check, Readiness, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use crate::losses::{Discard, Loss};
use crate::model::{Address, EventType, NewEvent};
use crate::observed::ledger::key_counts::{are_any_missing, are_equal};
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::replicas::divergence::may_be_writes;
use crate::observed::single_shard::deposition;
use crate::observed::{Attached, Mark, MarkKind, Observation, Report, Role, Sighting};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Follow {
    pub node: Address,
    pub primary: Address,
}

impl Follow {
    /// Whether the node is a primary with data of its own.
    #[must_use]
    pub fn ends_rival(&self, seen: &Observation) -> bool {
        let overwrite = Discard::Overwrite { node: &self.node, primary: &self.primary };
        matches!(overwrite.losses(seen).as_slice(), [Loss::OwnKeys { .. }])
    }

    /// How much a node wrote that its successor does not have, as far as that can be told.
    fn lost_bytes(&self, report: &Report, seen: &Observation) -> Option<u64> {
        let mark = deposition(&self.node, seen)?;
        let successor = seen.report(&mark.successor)?;
        let left = successor.replication.before.as_ref().filter(|b| b.replid == mark.replid);
        // The offset there is that of the first byte that is no longer shared.
        let shared = left.map_or(mark.offset, |b| b.offset.saturating_sub(1).max(mark.offset));
        let same = report.replication.replid == mark.replid;
        same.then(|| report.replication.offset.saturating_sub(shared))
    }
}

impl Action for Follow {
    fn title(&self) -> String {
        format!("Make {} a replica of {}", self.node, self.primary)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        vec![Discard::Overwrite { node: &self.node, primary: &self.primary }]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let primary = seen_or_wait(&self.primary, seen)?;
        if seen.is_followed(&self.primary, report) {
            return Ok(Readiness::Done);
        }
        if primary.role != Role::Primary {
            return blocked(
                &self.node,
                "wrong_role",
                format!("{} is no primary, and a replica of a replica is never made", self.primary),
                "A failover happened in the middle of the plan. Look at the topology; then ask for repair.",
            );
        }
        // A primary that has stepped down for a newer one goes on from their shared offset, and loads no snapshot.
        let goes_on = report.replication.follows_itself && primary.continues(report);
        if !goes_on && !report.capabilities().can_replicate_from(primary.capabilities()) {
            return blocked(
                &self.node,
                "incompatible_version",
                format!(
                    "{} runs {:?} {}, which cannot load what {} ({:?} {}) writes",
                    self.node,
                    report.flavor,
                    report.version,
                    self.primary,
                    primary.flavor,
                    primary.version
                ),
                "Bring the node to the version of its primary, or to a newer one; then retry the plan.",
            );
        }
        Ok(Readiness::Ready)
    }

    fn change(&self, world: &mut Observation) {
        let Some(primary) = world.report(&self.primary) else { return };
        let (functions, libraries) = (primary.functions, primary.libraries.clone());
        let (keys, link) = (primary.keys, primary.replication.clone());
        for (address, sighting) in &mut world.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            report.replication.replicas.retain(|attached| attached.address != self.node);
            if *address == self.primary {
                report.replication.replicas.push(Attached {
                    listed_as: None,
                    address: self.node.clone(),
                    state: "online".to_owned(),
                    offset: link.offset,
                    lag_seconds: 0,
                });
                let listed = report.replication.replicas.len().try_into().unwrap_or(u32::MAX);
                report.replication.connected_replicas =
                    report.replication.connected_replicas.max(listed);
            }
        }
        let Some(report) = world.report_mut(&self.node) else { return };
        (report.role, report.keys) = (Role::Replica, keys);
        (report.functions, report.libraries) = (functions, libraries);
        report.replication.primary = Some(self.primary.clone());
        report.replication.follows_itself = false;
        (report.replication.link_up, report.replication.sync_in_progress) = (true, false);
        (report.replication.offset, report.replication.replid) = (link.offset, link.replid);
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let identity = seen.report(&self.node).map(Report::identity);
        confirmed(&self.node, identity.as_ref(), [Verb::ReplicaOf(self.primary.clone())])
    }

    /// Clients that wrote to this node still treat it as the primary. The finding `writes_to_replica` reports those
    /// that stay.
    fn optional_commands(&self, seen: &Observation) -> Vec<Command> {
        // The rewrite, which otherwise disconnects the clients of a former primary, may be left out.
        let may_stay_unwritten =
            || seen.has_deposed_mark(&self.node) && rewrite_risk(&self.node, seen).is_some();
        let has_writers = self.ends_rival(seen) || may_stay_unwritten();
        has_writers.then(|| Command::new(&self.node, Verb::DropClients)).into_iter().collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }

    /// Reports the writes about to be lost, if the node is a deposed primary and shows any. What no look could have seen is
    /// in `failover.completed`.
    fn start_events(&self, seen: &Observation) -> Vec<NewEvent> {
        let (Some(mark), Some(report)) = (deposition(&self.node, seen), seen.report(&self.node))
        else {
            return vec![];
        };
        if report.role != Role::Primary {
            return vec![];
        }
        let bytes = self.lost_bytes(report, seen);
        // Of a node that was silent when it was deposed, only the replication id is known.
        let restarted = match mark.run_id.as_str() {
            "" => report.replication.replid != mark.replid,
            run_id => report.run_id != run_id,
        };
        let has_gained_keys =
            mark.successor_keys.is_none_or(|had| are_any_missing(report.keys, had));
        let has_written = !restarted || report.statistics.counted_writes() != Some(0);
        // A few small writes may be just as long as some pings.
        let has_other_keys =
            mark.last_keys.or(mark.successor_keys).is_none_or(|had| !are_equal(had, report.keys));
        let are_writes = |bytes: u64| may_be_writes(bytes) || (bytes > 0 && has_other_keys);
        if report.keys == 0 || !bytes.map_or(has_gained_keys || has_written, are_writes) {
            return vec![];
        }
        let data = json!({
            "shard": mark.shard, "node": self.node, "successor": mark.successor,
            "replid": report.replication.replid, "offset": report.replication.offset,
            "promoted_replid": mark.replid, "promoted_offset": mark.offset,
            "keys": report.keys, "restarted": restarted,
            // The amount is unknown if the replication id differs.
            "possibly_lost": { "bytes": bytes, "seconds": null },
        });
        vec![NewEvent::new(EventType::FailoverWritesLost, data)]
    }
}
