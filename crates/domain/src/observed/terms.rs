//! Compares a plan's terms with an observation.

use std::collections::BTreeSet;

use super::observation::Observation;
use super::report::Report;
use super::role::Role;
use crate::model::hazard::{self, Hazard};
use crate::model::node::Address;
use crate::model::terms::ShownLoss;
use crate::model::terms::{ResetTerm, Terms};
use crate::observed::ledger::key_counts::{are_any_missing, are_many_missing, magnitude};

impl Terms {
    /// The nodes that a plan involves besides those of the spec.
    pub fn others(&self) -> impl Iterator<Item = &Address> {
        self.leavers.keys().chain(self.resets.keys()).chain(&self.unwatch)
    }

    /// Computes [`Terms::cut_off`] from the look taken for the request.
    #[must_use]
    pub fn cut_off_replicas(&self, seen: &Observation) -> BTreeSet<Address> {
        let changes = self.primary_changes.values();
        let graceful = changes
            .filter(|change| self.kind.only_changes_primaries() && !change.method.is_forced());
        let mut cut_off = BTreeSet::new();
        for from in graceful.map(|change| &change.from) {
            let lacks_link = |(_, replica): &(&Address, &Report)| {
                !replica.replication.link_up
                    && seen.is_followed(from, replica)
                    && !seen.takes_full_copy(replica, Some(from))
            };
            cut_off.extend(seen.reports().filter(lacks_link).map(|(node, _)| node.clone()));
        }
        cut_off
    }

    /// Records in [`Terms::discards`] which processes these hazards are about.
    pub fn note_discards(&mut self, hazards: &[Hazard], seen: &Observation) {
        let ids: BTreeSet<&String> = hazards.iter().map(|hazard| &hazard.id).collect();
        let meant = seen.reports().filter(|(node, _)| ids.contains(&hazard::discard(node)));
        self.discards.extend(meant.map(|(node, report)| (node.clone(), ShownLoss::of(report))));
    }

    /// The nodes of [`Terms::discards`] whose consent does not cover them any more.
    pub fn lapsed_discards<'a>(
        &'a self,
        seen: &'a Observation,
    ) -> impl Iterator<Item = &'a Address> {
        let has_lapsed = |(node, shown): &(&Address, &ShownLoss)| {
            seen.report(node).is_some_and(|report| !shown.covers(&ShownLoss::of(report)))
        };
        self.discards.iter().filter(has_lapsed).map(|(node, _)| node)
    }

    /// The fingerprint of the nodes, and of how much data the plan would discard. So a consent that comes with a preview's
    /// fingerprint is for about as much as that preview showed.
    #[must_use]
    pub fn fingerprint(&self, seen: &Observation) -> String {
        let nodes = self.resets.keys().chain(self.discards.keys());
        let amount = |node: &Address| Some((node.clone(), magnitude(seen.report(node)?.keys)));
        seen.fingerprint_with(nodes.filter_map(amount).filter(|(_, amount)| *amount > 0))
    }

    /// Leavers that are unreachable, so that their removal cannot be verified.
    pub fn unreached<'a>(&'a self, seen: &'a Observation) -> impl Iterator<Item = &'a Address> {
        let marked = |node: &&Address| seen.marks_on(node).any(|m| m.what.identity().is_some());
        // A failover counts leavers as members, and takes none of them out.
        let leavers = self.leavers.keys().filter(|_| !self.kind.only_changes_primaries());
        leavers.filter(|node| seen.report(node).is_none()).filter(marked)
    }
}

impl ShownLoss {
    fn of(report: &Report) -> Self {
        let keys = (!report.replication.link_up).then_some(report.keys);
        Self { run_id: report.run_id.clone(), keys }
    }

    /// Whether a consent to this loss holds for the loss `now`.
    #[must_use]
    pub fn covers(&self, now: &Self) -> bool {
        let has_grown =
            self.keys.zip(now.keys).is_some_and(|(then, now)| are_many_missing(now, then));
        self.run_id == now.run_id && !has_grown
    }
}

impl ResetTerm {
    /// Captures a node's current state; `None` for a cluster node without a cluster view.
    #[must_use]
    pub fn of(report: &Report) -> Option<Self> {
        let serves = match &report.cluster {
            Some(view) => !view.my_slots().is_empty(),
            None if report.cluster_enabled => return None,
            None => !report.replication.replicas.is_empty(),
        };
        Some(Self {
            identity: report.identity(),
            run_id: report.run_id.clone(),
            keys: report.keys,
            expired_keys: Some(report.statistics.expired_keys),
            flushes: report.statistics.flushes,
            functions: report.functions,
            serves: report.role == Role::Primary && serves,
        })
    }

    /// Whether a consent to this reset holds for the reset `now`.
    #[must_use]
    pub fn covers(&self, now: &Self) -> bool {
        (&self.identity, &self.run_id) == (&now.identity, &now.run_id)
            && !are_any_missing(now.keys, self.keys)
            && (self.functions || !now.functions)
    }

    /// Consent was given for one process and its keys, not for what came later.
    #[must_use]
    pub fn is_exceeded_by(&self, report: &Report) -> bool {
        let restarted = report.run_id != self.run_id;
        let functions = report.functions && !self.functions && self.keys == 0;
        let keys = match &report.cluster {
            Some(_) => restarted || are_any_missing(report.keys, self.keys),
            // An empty node has no keys to lose.
            None => report.keys > 0 && (restarted || !self.has_same_keys(report)),
        };
        keys || functions
    }

    /// Whether a node outside of clusters has the keys that were accepted, less those that have expired. If it has even
    /// fewer or was flushed, it may have been emptied already and written to since. A connected replica has nothing of its own.
    fn has_same_keys(&self, report: &Report) -> bool {
        let expired =
            self.expired_keys.map_or(0, |then| report.statistics.expired_keys.saturating_sub(then));
        let missing = self.keys.checked_sub(report.keys);
        let flushes = self.flushes.zip(report.statistics.flushes);
        let was_flushed = flushes.is_some_and(|(then, now)| then != now);
        missing.is_some_and(|missing| {
            (missing <= expired && !was_flushed) || report.replication.link_up
        })
    }

    /// Whether it is a non-cluster node, whose only identity is its run id.
    #[must_use]
    pub fn is_lone(&self) -> bool {
        self.identity.0 == self.run_id
    }
}
