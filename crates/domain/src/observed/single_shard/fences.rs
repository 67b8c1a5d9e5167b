//! A former primary with writes of its own keeps them until a person has decided, and must take no more meanwhile. It is
//! fenced by a temporary setting: it demands more replicas than it can have.

use std::collections::BTreeMap;

use super::former_primaries::{another_server, has_served_alone};
use super::leader;
use super::replaced_by_sentinels::elected_successor;
use crate::model::spec::settings::{DEFAULT_MAX_LAG_SECONDS, MAX_LAG, MIN_REPLICAS};
use crate::model::{Address, Shard};
use crate::observed::observation::Observation;

/// The `min-replicas-to-write` of a fenced node.
pub const FENCE: &str = "1000000";

/// The temporary settings that make a primary refuse writes.
#[must_use]
pub fn fence_settings() -> BTreeMap<String, String> {
    // A lag of 0 would switch the demand off.
    let lag = DEFAULT_MAX_LAG_SECONDS.to_string();
    [(MIN_REPLICAS.to_owned(), FENCE.to_owned()), (MAX_LAG.to_owned(), lag)].into()
}

/// Whether a node is to refuse writes. A server that may be another deployment's is left alone.
#[must_use]
pub fn needs_fence(node: &Address, seen: &Observation) -> bool {
    has_served_alone(node, seen) && (is_fenced(node, seen) || another_server(node, seen).is_none())
}

/// Whether a member under Sentinels is to refuse writes, because they have replaced it. A fence outlasts polls in which they
/// do not answer: it ends when the node is a replica, or the shard's primary again.
#[must_use]
pub fn needs_fence_under_sentinels(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let Some(own) = seen.report(node).filter(|own| own.serves()) else { return false };
    let stays = || is_fenced(node, seen) && leader(shard, seen).0.settled() != Some(node);
    own.settings.contains_key(MIN_REPLICAS) && (elected_successor(node, seen).is_some() || stays())
}

#[must_use]
pub fn is_fenced(node: &Address, seen: &Observation) -> bool {
    let least = seen.report(node).and_then(|report| report.settings.get(MIN_REPLICAS));
    least.is_some_and(|least| least == FENCE)
}
