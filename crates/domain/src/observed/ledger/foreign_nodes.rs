//! Detects foreign nodes: servers of another deployment that answer at a member's address, as when a container's address is
//! reused. Such a member counts as unreachable. So nothing names the server as primary, reads its data or sends it a
//! command, and the member is replaced like any dead one.

use std::collections::BTreeMap;

use super::data_copy::{DataCopy, Identity};
use super::key_counts::{are_alike, has_outgrown};
use crate::Timestamp;
use crate::model::fault::{Fault, UNREACHABLE};
use crate::model::node::Address;
use crate::model::spec::Mode;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::{FOREIGN_NODE, Sighting, Silence};

/// Replaces the reports of foreign nodes in a new poll, and records them in its ledger.
pub fn mask(mode: Mode, before: &Observation, seen: &mut Observation, now: Timestamp) {
    let is_foreign = |&(node, report): &(&Address, &Report)| {
        Probe { mode, node, report, before, seen }.is_foreign()
    };
    let found = seen.reports().filter(is_foreign);
    let found: BTreeMap<Address, String> =
        found.map(|(node, report)| (node.clone(), report.run_id.clone())).collect();
    let mut known = before.ledger.foreign_nodes.clone();
    known.retain(|node, _| seen.sighting(node).silence().is_some());
    for node in found.keys() {
        seen.nodes.insert(node.clone(), Sighting::Silent(silence(node, before, now)));
    }
    known.extend(found);
    seen.ledger.foreign_nodes = known;
}

fn silence(node: &Address, before: &Observation, now: Timestamp) -> Silence {
    let fault = Fault::new(UNREACHABLE, FOREIGN_NODE, node);
    let mut silence = Silence::after(before.sighting(node), fault, false, now);
    // The previous poll may have met the foreign node while it loaded its data.
    if before.report(node).is_some_and(|report| report.loading)
        && let Some(had) = before.ledger.copies.get(node)
    {
        let led = Some(had).filter(|had| !had.replica && had.keys > 0);
        silence.led_as = led.and_then(|had| had.replid.clone());
        silence.led_with = led.cloned().map(Box::new);
        (silence.run_id, silence.reported_at) = (Some(had.run_id.clone()), had.seen_at);
    }
    silence
}

/// What a member held when it last answered. A stored ledger leaves out what the reports beside it say.
fn last_copy(node: &Address, before: &Observation) -> Option<DataCopy> {
    before.copy_at(node).or_else(|| before.ledger.copies.get(node).cloned())
}

/// One report, with what it is compared to.
struct Probe<'a> {
    mode: Mode,
    node: &'a Address,
    report: &'a Report,
    before: &'a Observation,
    seen: &'a Observation,
}

impl Probe<'_> {
    fn is_foreign(&self) -> bool {
        let Self { node, report, before, .. } = *self;
        if before.ledger.foreign_nodes.get(node) == Some(&report.run_id) {
            return !self.has_joined() && !self.has_replaced_the_data();
        }
        let is_known = |known: &Report| known.run_id == report.run_id && !known.loading;
        if report.loading || before.report(node).is_some_and(is_known) {
            return false;
        }
        let Some(had) = last_copy(node, before).filter(|had| !had.from_backup) else {
            return false;
        };
        let identity = had.identity_of(report);
        identity != Identity::Same
            && !self.has_joined()
            && !self.has_known_history()
            && (self.is_of_another_kind() || self.has_other_data(&had, identity))
    }

    fn others(&self) -> impl Iterator<Item = &Report> {
        let others = self.seen.reports().filter(|(other, _)| *other != self.node);
        others.map(|(_, report)| report).filter(|report| report.role != Role::Sentinel)
    }

    /// Whether it belongs to the deployment or has nothing to lose. A person can bring either about, to say that it is a member.
    fn has_joined(&self) -> bool {
        let Self { mode, node, report, before, seen } = *self;
        if let Some(view) = report.cluster.as_ref().filter(|view| view.peers.len() > 1) {
            let had_id = before.view(node).map(|view| &view.my_id);
            let had_id = had_id.or_else(|| before.sighting(node).silence()?.identity.as_ref());
            let mut others = self.others().filter_map(|other| other.cluster.as_ref());
            return mode == Mode::Cluster
                && (had_id.is_none_or(|id| *id == view.my_id)
                    || others.any(|other| other.knows(&view.my_id) || view.knows(&other.my_id)));
        }
        let source = report.replication.primary.as_ref().filter(|source| *source != node);
        report.role != Role::Sentinel
            && (report.keys == 0 || source.is_some_and(|source| seen.nodes.contains_key(source)))
    }

    fn is_related_to(&self, other: &Report) -> bool {
        let own = &self.report.replication;
        self.report.shares(&other.replication.replid)
            || other.shares(&own.replid)
            || own.before.as_ref().is_some_and(|before| other.shares(&before.replid))
    }

    /// Whether the members have synced from it, and none has the former data any more. Then its data is all that the shard has,
    /// as after a restore from a file.
    fn has_replaced_the_data(&self) -> bool {
        !self.is_of_another_kind()
            && self.mode != Mode::Cluster
            && self.others().any(|other| self.is_related_to(other))
            && self.others().all(|other| other.keys == 0 || self.is_related_to(other))
    }

    /// Whether a member has or had the replication history of its data. A node of another cluster is foreign even so.
    fn has_known_history(&self) -> bool {
        let Self { report, before, .. } = *self;
        let mut lineage = before.ledger.last_primary.iter().flat_map(|last| &last.lineage);
        let mut copies = before.nodes.keys().filter_map(|node| last_copy(node, before));
        !self.is_of_another_kind()
            && (lineage.any(|replid| report.shares(replid))
                || copies.any(|copy| copy.is_related_to(report))
                || self.others().any(|other| self.is_related_to(other)))
    }

    /// Whether it is a Sentinel where a data node was, or part of a cluster. [`Self::has_joined`] tells whose that is.
    fn is_of_another_kind(&self) -> bool {
        let was_sentinel =
            self.before.report(self.node).is_some_and(|it| it.role == Role::Sentinel);
        let is_data_node = self.before.ledger.copies.contains_key(self.node)
            || (self.before.report(self.node).is_some() && !was_sentinel);
        (self.report.role == Role::Sentinel && is_data_node)
            || self.report.cluster.as_ref().is_some_and(|view| view.peers.len() > 1)
    }

    /// Whether its keys cannot be those that the member has left.
    fn has_other_data(&self, had: &DataCopy, identity: Identity) -> bool {
        let own = self.report;
        if own.keys == 0 {
            return false;
        }
        if identity == Identity::Replaced {
            return true;
        }
        // Without replication, a member's own snapshot names no history either, and no other member shows how many keys
        // it has gained. A cluster node that has lost its `nodes.conf` is told of by its own findings.
        let has_replicated = had.replica || !had.replicas.is_empty();
        if !has_replicated
            || own.started_empty()
            || own.cluster_enabled
            || (had.cache && own.is_cache())
        {
            return false;
        }
        if !own.persistence.aof_enabled && own.capabilities().snapshot_names_history {
            return true;
        }
        // Of other files, only the number of keys tells anything.
        let most = self.others().map(|other| other.keys).fold(had.keys, u64::max);
        let has_other_config = (own.role == Role::Replica && !own.replication.follows_itself)
            || (own.persistence.aof_enabled && had.aof_bytes.is_none() && !had.appended);
        let mut counts = self.others().map(|other| other.keys).chain([had.keys]);
        has_outgrown(most, own.keys)
            || (has_other_config && !counts.any(|keys| are_alike(keys, own.keys)))
    }
}
