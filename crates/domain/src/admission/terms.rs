//! The terms and the consent with which a plan is let in, also when it is tried or drafted again.

use crate::model::PlanKind;
use crate::model::hazard;
use crate::model::hazard::Accepted;
use crate::model::node::Address;
use crate::model::terms::ShownLoss;
use crate::model::terms::Terms;
use crate::model::topology::{Layout, Topology};
use crate::observed::cluster::served_by;
use crate::observed::leavers::with_all_leavers;
use crate::observed::observation::Observation;
use crate::observed::single_shard::deposition;
use crate::observed::topology_state::{self, lost_members};
use crate::operations::members::{dead_that_stay, left_apart};
use crate::operations::operation::Amendment;
use crate::plan_record::Plan;
use crate::planner::eased_limits::unchanged_limits;
use crate::steps::restart_node::is_as_wanted;
use crate::steps::rewrite_config::beginning_aof;
use std::collections::BTreeSet;

/// Dead members that a plan has nothing to do with are left as they are.
pub fn leave_dead_apart(amendment: &mut Amendment, now: &Topology, seen: &Observation) {
    let spec = amendment.spec.as_ref().unwrap_or(&now.spec);
    let mut dead = dead_that_stay(spec, &amendment.layout, now, seen);
    dead.retain(|node| !amendment.terms.apart.contains(node));
    amendment.warnings.extend(dead.iter().map(|node| left_apart(node, &amendment.layout)));
    amendment.terms.apart.extend(dead);
}

/// Adds the terms that every plan has, whatever its operation.
pub fn complete_terms(amendment: &mut Amendment, now: &Topology, seen: &Observation) {
    let Amendment { spec, terms, .. } = amendment;
    let (old, new) = (&now.spec, spec.as_ref().unwrap_or(&now.spec));
    terms.beginning_aof = beginning_aof(new, seen);
    terms.cut_off = terms.cut_off_replicas(seen);
    terms.new_replication_login = new.credentials().replication != old.credentials().replication;
    terms.unchanged_limits = unchanged_limits(old, new);
}

/// The part of the plan's consent that also covers the new terms. Accepting the loss of what a node
/// held then is not consent to lose what it has gained since.
#[must_use]
pub fn consent_still_valid(plan: &Plan, terms: &Terms) -> Accepted {
    let grown = |node, now| plan.terms.resets.get(node).is_none_or(|then| !then.covers(now));
    let other = terms.resets.iter().filter(|(node, now)| grown(node, now));
    let mut lapsed: BTreeSet<String> = other.map(|(node, _)| hazard::flush(node)).collect();
    let is_replaced = |(node, then): &(&Address, &ShownLoss)| {
        terms.discards.get(*node).is_none_or(|now| !then.covers(now))
    };
    let replaced = plan.terms.discards.iter().filter(is_replaced);
    lapsed.extend(replaced.map(|(node, _)| hazard::discard(node)));
    let ids = plan.accepted.ids.difference(&lapsed).cloned().collect();
    Accepted { ceiling: plan.accepted.ceiling, ids }
}

/// The terms of a plan that is tried again, adjusted to what has happened to its nodes since.
#[must_use]
pub fn terms_of_retry(old: &Terms, layout: &Layout, seen: &Observation) -> Terms {
    let mut terms = old.clone();
    if let (PlanKind::Restart(restarts), Some(wanted)) = (&mut terms.kind, old.kind.restarts()) {
        // A node that came back with the wrong version or settings is restarted again.
        for (node, run_id) in &mut restarts.nodes {
            if let Some(report) = seen.report(node).filter(|r| !is_as_wanted(r, wanted)) {
                run_id.clone_from(&report.run_id);
            }
        }
    }
    // Outside of clusters, a leaver that has died cannot be emptied, and no peer has to forget it.
    if layout.single_shard().is_some() && !old.kind.only_changes_primaries() {
        // A new node that never synced also reports itself as primary, but has not taken over.
        let mut members = layout.members().into_iter().filter_map(|member| seen.report(member));
        let one_took_over =
            members.any(|r| r.serves() && r.replication.before.is_some() && r.keys > 0);
        for node in
            topology_state::dead_members(&with_all_leavers(layout, &old.leavers, seen), seen)
        {
            let led = old.primary_changes.values().any(|change| change.from == node);
            let is_needed = led && !one_took_over && deposition(&node, seen).is_none();
            if !is_needed && terms.leavers.remove(&node).is_some() {
                terms.primary_changes.retain(|_, change| change.from != node);
                terms.absent_leavers.insert(node);
            }
        }
    }
    // Slots go on moving without members that have died since, as they do while a plan runs.
    if matches!(old.kind, PlanKind::Converge | PlanKind::Form) && has_slots_to_move(layout, seen) {
        let mut lost = lost_members(layout, seen);
        lost.retain(|node, _| !old.joining.contains(node) && !old.apart.contains(node));
        terms.apart.extend(lost.keys().cloned());
        terms.lost.extend(lost);
    }
    terms
}

/// Whether another node serves slots that the layout gives to a shard.
fn has_slots_to_move(layout: &Layout, seen: &Observation) -> bool {
    layout.shards().iter().any(|(shard, slots)| {
        !served_by(seen, |node| !shard.members.contains(node)).intersection(slots).is_empty()
    })
}
