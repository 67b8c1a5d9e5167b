//! Permits for work that is no step of a plan. Each rests on a consent that was given and stored earlier.

use super::permit::Permit;
use crate::model::source::{CopyStatus, SourceShard};
use crate::model::{Address, Layout, Terms, Topology};
use crate::observed::cut_over_fence::cut_over_to;
use crate::observed::marks::copy_of;
use crate::observed::{Observation, Report};

/// The permit to keep a standby equal to its source. The mark that it rests on is set by the step `begin_copy`, whose
/// hazard gave up the keys that were there.
#[must_use]
pub fn for_standby(seen: &Observation) -> Option<Permit> {
    copy_of(&seen.marks).map(|_| Permit::for_polled_nodes(seen))
}

/// The permit to fence the members of a source again. It rests on the marks of the cut-over, whose hazard was accepted.
#[must_use]
pub fn for_recorded_fence(seen: &Observation) -> Option<Permit> {
    cut_over_to(&seen.marks).map(|_| Permit::for_polled_nodes(seen))
}

/// The permit to lift the fence of a cut-over that broke off. The standby is still one, so the source is the only writer.
#[must_use]
pub fn for_abandoned_fence(standby: &CopyStatus, source: &[SourceShard]) -> Option<Permit> {
    let members = source.iter().flat_map(SourceShard::members);
    standby.source_fence.as_ref().map(|_| Permit::for_addresses(members))
}

/// The permit of the client that writes and deletes its own keys during a drill.
#[must_use]
pub fn for_drill(terms: &Terms, topology: &Topology) -> Option<Permit> {
    terms.kind.drill().map(|_| Permit::for_addresses(topology.layout.members()))
}

/// The permit to erase what a flush has left on a node that this plan has emptied, with consent, and let go.
#[must_use]
pub fn for_departed_node(
    node: &Address,
    report: &Report,
    layout: &Layout,
    terms: &Terms,
) -> Option<Permit> {
    let was_emptied = terms.resets.contains_key(node) || terms.leavers.contains_key(node);
    let has_departed = was_emptied && report.is_blank() && !layout.members().contains(node);
    has_departed.then(|| Permit::for_addresses([node]))
}

/// The same for a node that this plan has emptied in order to make it a member, and that has no role yet.
#[must_use]
pub fn for_reset_member(
    node: &Address,
    report: &Report,
    layout: &Layout,
    terms: &Terms,
) -> Option<Permit> {
    let is_emptied = terms.resets.contains_key(node) && report.is_blank_primary();
    (is_emptied && layout.members().contains(node)).then(|| Permit::for_addresses([node]))
}

/// The permit to prepare a node of a pool for a tenant. A blank node has nothing to lose.
#[must_use]
pub fn for_free_node(node: &Address, report: &Report) -> Option<Permit> {
    report.is_blank_primary().then(|| Permit::for_addresses([node]))
}

/// The permit to clean a node that has come back to its pool.
///
/// The plan that gave it back has detached and emptied it, with consent, and has removed its users. Clients may have
/// written in between. Anything more means that no plan did so, as after a restore of Reeve's database: then an admin
/// has to clear the node.
#[must_use]
pub fn for_returned_node(
    node: &Address,
    report: &Report,
    has_tenant_users: bool,
    is_cleared_by_admin: bool,
) -> Option<Permit> {
    let is_detached = Report { keys: 0, functions: false, ..report.clone() }.is_blank_primary();
    let is_given_up = is_detached && !has_tenant_users;
    (is_given_up || is_cleared_by_admin).then(|| Permit::for_addresses([node]))
}
