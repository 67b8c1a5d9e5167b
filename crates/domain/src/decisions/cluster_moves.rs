//! Changes that a cluster makes by itself become the wanted state: a replica that migrated to a
//! shard without one, and nodes whose address changed. If they were undone, the cluster would only
//! repeat them.

use std::collections::BTreeSet;

use crate::model::policy::Policy;
use crate::model::spec::Mode;
use crate::model::{Terms, Topology};
use crate::observed::Observation;
use crate::observed::cluster::lent;
use crate::observed::cluster::moved_nodes::{awaits_dns, has_displaced, moved};
use crate::observed::shard_state::ShardState;
use crate::observed::topology_state::dead_nodes;
use crate::planner::{self, DifferenceKind};

/// Describes what the cluster changed, if that is the only drift. Users and settings do not count: the spec keeps them.
#[must_use]
pub fn done_by_cluster(wanted: &Topology, seen: &Observation, policy: &Policy) -> Option<String> {
    if wanted.spec.mode() != Mode::Cluster {
        return None;
    }
    let moved = moved(&wanted.layout, seen);
    // Accepting anything would record all moves. After a displacement, a person has to check the zones.
    if moved.iter().any(|(old, new)| awaits_dns(old, new)) || has_displaced(&moved, seen) {
        return None;
    }
    let shards = ShardState::all(&wanted.layout, seen);
    let led: Vec<_> =
        shards.iter().filter_map(|state| Some((&state.shard, state.agreed_primary()?))).collect();
    let at_other_address = moved.iter().map(|(old, new)| format!("{old} is {new} now"));
    let in_other_shard = lent(&led, seen).into_iter();
    let in_other_shard = in_other_shard.map(|node| format!("{node} helps out in another shard"));
    let what: Vec<String> = at_other_address.chain(in_other_shard).collect();
    if what.is_empty() {
        return None;
    }
    let dead = dead_nodes(&wanted.spec, &wanted.layout, seen);
    let (now, none) = (wanted.renamed(&moved), BTreeSet::new());
    let terms = Terms { apart: dead, ..Terms::default() };
    let differences = planner::differences(&now, &none, &terms, seen, policy);
    let mut drift = differences.iter().filter(|d| d.kind == DifferenceKind::Drift);
    let others = drift.any(|d| !d.is_about_users() && !d.is_about_settings());
    (!others).then(|| what.join("; "))
}
