//! What one Sentinel's entries about a primary and its replicas mean, given what Reeve sees of those nodes.

use super::sentinel_report::{WatchedPrimary, WatchedReplica};
use crate::model::Address;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::role::Role;

impl WatchedPrimary {
    /// Whether the Sentinel lists a replica under two addresses, such as IP and host name. It would
    /// promote the node under one, and tell it under the other to replicate from itself.
    #[must_use]
    pub fn lists_twice(&self, node: &Address, seen: &Observation) -> bool {
        self.replicas.iter().filter(|r| !r.is_down() && r.address_in(seen) == node).count() > 1
    }

    /// Whether the Sentinel considers the primary down, subjectively or objectively.
    #[must_use]
    pub fn is_down(&self) -> bool {
        self.has("s_down") || self.has("o_down")
    }

    /// Whether the Sentinel leads a failover.
    #[must_use]
    pub fn fails_over(&self) -> bool {
        self.failover.is_some() || self.has("failover_in_progress")
    }

    #[must_use]
    pub fn has(&self, flag: &str) -> bool {
        self.flags.contains(flag)
    }

    /// The member that the Sentinel names, if it [is misled](Self::is_misled).
    pub(super) fn misled_to<'a>(
        &'a self,
        members: &[Address],
        primary: &Address,
        seen: &'a Observation,
    ) -> Option<&'a Address> {
        self.primary_in(seen)
            .filter(|named| members.contains(named) && self.is_misled(primary, seen))
    }

    /// Whether the Sentinel names a replica or a dead node instead of `primary`, and does not know
    /// `primary` at all, so that it will never correct itself. A stale config file causes this;
    /// during a failover it knows both nodes.
    #[must_use]
    pub fn is_misled(&self, primary: &Address, seen: &Observation) -> bool {
        self.names_non_primary(seen)
            && seen.report(primary).is_some_and(|report| report.role == Role::Primary)
            && self.replicas.iter().all(|replica| replica.address_in(seen) != primary)
    }

    /// Why the Sentinel is of no use, if it holds a primary to be down that answers Reeve. Continues a sentence.
    #[must_use]
    pub fn why_cut_off(&self, seen: &Observation) -> Option<String> {
        let primary = self.primary_in(seen).filter(|_| self.is_down())?;
        // A node that cannot save answers their pings with an error.
        seen.report(primary)
            .filter(|r| r.role == Role::Primary && !r.loading && cannot_save(r).is_none())?;
        Some(format!(
            "holds {primary} to be down, although it answers: check the Sentinel's `auth-pass`, and its way there"
        ))
    }

    /// Whether the Sentinel sends clients to a replica or a dead node.
    pub(super) fn names_non_primary(&self, seen: &Observation) -> bool {
        let Some(named) = self.primary_in(seen) else { return false };
        seen.report(named).map_or(self.is_down(), |report| report.role != Role::Primary)
    }

    /// The addresses by which the primary lists its replicas. A Sentinel that is reset learns only these.
    pub(super) fn announced<'a>(
        &'a self,
        seen: &'a Observation,
    ) -> impl Iterator<Item = &'a Address> {
        let primary = self.primary_in(seen).and_then(|node| seen.report(node));
        primary
            .into_iter()
            .flat_map(|report| &report.replication.replicas)
            .map(|replica| replica.listed_as.as_ref().unwrap_or(&replica.address))
    }

    /// An unreachable address that a replica announces, if `SENTINEL RESET` would make the Sentinel
    /// lose the replicas that it reaches now.
    #[must_use]
    pub fn unreachable_announcement<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        let is_down =
            |node: &Address| self.replicas.iter().any(|r| r.address == *node && r.is_down());
        let copies = |node: &Address| seen.report(node).is_some_and(|r| r.replication.link_up);
        let reaches_one = self.replicas.iter().any(|r| !r.is_down() && copies(r.address_in(seen)));
        self.announced(seen).next().filter(|_| reaches_one && self.announced(seen).all(is_down))
    }

    /// The primary, by the address that Reeve knows. A Sentinel lists IP addresses, while a spec may have host names.
    #[must_use]
    pub fn primary_in<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        known_address(self.primary.as_ref(), &self.run_id, seen)
    }

    /// The replica that this Sentinel has promoted, once it gives clients that address or if Reeve
    /// requested the promotion. It keeps listing the old primary until the other replicas are
    /// reconfigured.
    #[must_use]
    pub fn promoted_in<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        let chosen = self.replicas.iter().find(|r| r.flags.contains("promoted"))?.address_in(seen);
        let mut marks = seen.deposed_marks(self.primary_in(seen)?);
        let is_named = self.failover.as_deref() == Some("reconf_slaves");
        (is_named || marks.any(|mark| mark.successor == *chosen)).then_some(chosen)
    }
}

impl WatchedReplica {
    /// Whether it answers the Sentinel's pings. One that answers with errors is flagged as down only later.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        !self.is_down() && self.refused_ms == 0
    }

    /// Whether the Sentinel gets no answers from it: it polls every ten seconds.
    #[must_use]
    pub fn is_overdue(&self) -> bool {
        const OVERDUE_MS: u64 = 15_000;
        self.age_ms >= OVERDUE_MS
    }

    #[must_use]
    pub fn is_down(&self) -> bool {
        ["s_down", "o_down", "disconnected"].iter().any(|flag| self.flags.contains(*flag))
    }

    /// The replica, by the address that Reeve knows; see [`WatchedPrimary::primary_in`].
    #[must_use]
    pub fn address_in<'a>(&'a self, seen: &'a Observation) -> &'a Address {
        known_address(Some(&self.address), &self.run_id, seen).unwrap_or(&self.address)
    }
}

/// The address by which Reeve knows a node that a Sentinel lists as `told`. Where they differ, the run id identifies it.
fn known_address<'a>(
    told: Option<&'a Address>,
    run_id: &str,
    seen: &'a Observation,
) -> Option<&'a Address> {
    let same = |a: &&Address| seen.report(a).is_some_and(|r| r.run_id == run_id);
    let known = told.filter(|a| seen.nodes.contains_key(*a));
    known.or_else(|| seen.nodes.keys().find(same)).or(told)
}
