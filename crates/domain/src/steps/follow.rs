//! Makes one node outside of clusters the replica of another.
//!
//! The node loses its own data, so it must have none, or the loss must have been accepted by hazard
//! id. For a deposed primary it was accepted with the failover; the journal then records how much
//! was written to the node since, before that is discarded.

use serde::{Deserialize, Serialize};
use serde_json::json;

use super::action::{Action, Check, Readiness, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use crate::model::hazard;
use crate::model::text::count;
use crate::model::{Address, EventType, Hazard, HazardKind, NewEvent};
use crate::observed::replicas::divergence::bytes_ahead_of_promoted;
use crate::observed::single_shard::{deposition, is_emptied, is_given_up};
use crate::observed::{Attached, Mark, MarkKind, Observation, Report, Role, Sighting};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Follow {
    pub node: Address,
    pub primary: Address,
    /// The data of its own whose loss was accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gives_up: Option<GivesUp>,
}

/// What a node gives up when it follows another one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GivesUp {
    pub keys: u64,
    /// Set if it loses only its latest writes, of this many bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bytes_ahead: Option<u64>,
}

impl GivesUp {
    /// What a node would lose by replicating from `primary`: its own keys, the only copy of keys
    /// from another replication history, or writes that `primary` missed before it was promoted.
    #[must_use]
    pub fn of(node: &Address, primary: &Address, seen: &Observation) -> Option<Self> {
        let (report, theirs) = (seen.report(node)?, seen.report(primary)?);
        let empty = || theirs.keys == 0 || is_emptied(primary, seen);
        let own = match report.role {
            Role::Primary => true,
            Role::Replica => empty() && !report.shares(&theirs.replication.replid),
            Role::Sentinel => false,
        };
        let bytes_ahead = bytes_ahead_of_promoted(report, theirs, seen).filter(|_| !own);
        ((own || bytes_ahead.is_some()) && report.keys > 0)
            .then_some(Self { keys: report.keys, bytes_ahead })
    }
}

impl Follow {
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

    fn hazards(&self) -> Vec<Hazard> {
        let Some(given) = &self.gives_up else { return vec![] };
        let (node, primary) = (&self.node, &self.primary);
        let why = match given.bytes_ahead {
            Some(bytes) => format!(
                "{node} has {bytes} bytes of writes that {primary} had not got when it was promoted; they are lost unless you save them first (redis-cli --rdb)"
            ),
            None => format!(
                "{node} holds {} keys that {primary} does not take over from it; they are lost, and so is what is written to it until then",
                given.keys
            ),
        };
        vec![self.hazard(hazard::discard(&self.node), HazardKind::DataLoss, why)]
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
        if !report.capabilities().can_replicate_from(primary.capabilities()) {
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
        let given = GivesUp::of(&self.node, &self.primary, seen);
        let now = given.filter(|_| !is_given_up(&self.node, seen));
        match (now, &self.gives_up) {
            (None, _) | (Some(_), Some(_)) => Ok(Readiness::Ready),
            (Some(now), None) => blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} holds {} of its own, which becoming a replica of {} would destroy",
                    self.node,
                    count(now.keys, "key"),
                    self.primary
                ),
                "Where they are needed, make the node the primary (failover with method force); else ask for repair and accept the hazard that it names.",
            ),
        }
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
        let is_primary = seen.report(&self.node).is_some_and(|r| r.role == Role::Primary);
        let has_writers = self.gives_up.is_some() && is_primary;
        has_writers.then(|| Command::new(&self.node, Verb::DropClients)).into_iter().collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }

    /// Reports the writes about to be lost, if the node is a deposed primary.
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
