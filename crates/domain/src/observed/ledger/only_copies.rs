//! Whether a disconnected replica has data that its primary lacks. Losses, plans, rules and adoption all ask here.

use super::key_counts::{are_any_missing, are_most_missing};
use crate::model::text::count;
use crate::model::{Address, Shard};
use crate::observed::observation::Observation;
use crate::observed::replicas::divergence::{has_living_source, is_forked};
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::single_shard::is_emptied;

/// What shows that a replica may have the only copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OnlyCopy {
    /// It has more than its primary, and needs a full sync.
    HasMore,
    /// Its primary has restarted since the link broke, empty or from an older snapshot.
    AheadOfRestarted,
    /// An earlier look showed it with far more. New writes do not bring back what a primary has lost, however many they are.
    Outlasted,
    /// Reeve saw the primary lose its keys, and the replica has not copied it since.
    PrimaryEmptied,
}

impl OnlyCopy {
    /// The evidence, if `node` may have data that `primary` lacks.
    #[must_use]
    pub fn of(node: &Address, primary: &Address, seen: &Observation) -> Option<Self> {
        let replica = seen.report(node).filter(|report| !has_living_source(report, seen))?;
        let (theirs, link) = (seen.report(primary)?, &replica.replication);
        // A disconnected replica keeps expired keys.
        let has_more = match theirs.shares(&link.replid) {
            true => {
                are_any_missing(replica.lasting_keys(), theirs.lasting_keys())
                    || (are_any_missing(replica.keys, theirs.keys)
                        && link.offset > theirs.replication.offset)
            }
            false => are_most_missing(replica.keys, theirs.keys),
        };
        if has_more && is_forked(replica, theirs) {
            Some(Self::HasMore)
        } else if is_ahead_of_restarted(replica, theirs) {
            Some(Self::AheadOfRestarted)
        } else if seen.ledger.only_copies.contains_key(node) && !theirs.shares(&link.replid) {
            Some(Self::Outlasted)
        } else {
            let had_to_keep = !theirs.memory.evicts_any_key() && replica.lasting_keys() > 0;
            (is_emptied(primary, seen) && has_never_copied(replica, theirs) && had_to_keep)
                .then_some(Self::PrimaryEmptied)
        }
    }

    /// Continues a sentence that begins with the replica's address.
    #[must_use]
    pub fn words(self, replica: &Report, primary: &Report) -> String {
        let (own, theirs) = (count(replica.keys, "key"), primary.keys);
        match self {
            Self::HasMore | Self::PrimaryEmptied => format!(
                "holds {own} where its primary has {theirs}, and drops them as soon as it is connected: they may be the only copy"
            ),
            Self::AheadOfRestarted => format!(
                "holds {own} where its primary has {theirs}, and may have the only copy of writes that the primary lost in a restart: it drops them as soon as it is connected"
            ),
            Self::Outlasted => format!(
                "holds {own} that it did not get from its present primary, which was seen with less than half as many. It drops them as soon as it is connected: they may be the only copy"
            ),
        }
    }
}

/// Whether this node is a replica that may have data which the primary that it follows lacks.
#[must_use]
pub fn is_only_copy(node: &Address, seen: &Observation) -> bool {
    seen.report(node).filter(|report| !has_living_source(report, seen)).is_some_and(|replica| {
        seen.reports().any(|(other, primary)| {
            primary.serves()
                && seen.is_followed(other, replica)
                && OnlyCopy::of(node, other, seen).is_some()
        })
    })
}

/// Sets `only_copies`. A replica stays in it until it connects or its data changes.
pub fn note(shard: &Shard, before: &Observation, seen: &mut Observation) {
    let kept_keys = |node: &Address| {
        let earlier = before.ledger.only_copies.get(node).copied();
        let Some(replica) = seen.report(node).filter(|report| !report.loading) else {
            return earlier;
        };
        let keys = replica.lasting_keys();
        let is_cut_off = replica.role == Role::Replica && !replica.replication.link_up;
        let is_one = seen.reports().any(|(other, primary)| {
            primary.serves() && seen.is_followed(other, replica) && has_outlasted(replica, primary)
        });
        (is_cut_off && (is_one || earlier == Some(keys))).then_some(keys)
    };
    let members = shard.members.iter();
    seen.ledger.only_copies =
        members.filter_map(|node| Some((node.clone(), kept_keys(node)?))).collect();
}

/// Whether a replica of another replication history has more than twice as many lasting keys as its primary has keys.
fn has_outlasted(replica: &Report, primary: &Report) -> bool {
    !primary.shares(&replica.replication.replid)
        && !primary.loading
        && !primary.is_cache()
        && are_most_missing(replica.lasting_keys(), primary.keys)
}

/// Whether a replica cannot have copied the present process of its primary. Another replication id alone does not show
/// that: a replica forgets the id when it restarts from its append-only file.
#[must_use]
pub fn has_never_copied(replica: &Report, primary: &Report) -> bool {
    let link = &replica.replication;
    // Each connected replica has used up one of the full syncs.
    let are_syncs_of_others =
        primary.statistics.full_syncs <= u64::from(primary.replication.connected_replicas);
    !primary.shares(&link.replid) && (are_syncs_of_others || has_restarted_since(primary, replica))
}

/// Whether a primary has started since its replica lost the link.
fn has_restarted_since(primary: &Report, replica: &Report) -> bool {
    /// Both nodes count whole seconds, and are not asked at the same moment.
    const ROUNDING_SECONDS: u64 = 3;
    let link = &replica.replication;
    let down = link.link_down_seconds.filter(|_| !link.link_up);
    down.is_some_and(|down| primary.uptime_seconds <= down.saturating_add(ROUNDING_SECONDS))
}

/// Whether a primary has restarted since its replica lost the link, empty or from a snapshot that is older than the replica's data.
fn is_ahead_of_restarted(replica: &Report, primary: &Report) -> bool {
    let link = &replica.replication;
    // Before Redis 7 a primary forgets where its snapshot ended, and after a second restart it knows only the offset.
    let may_be_newer =
        primary.replication.before.as_ref().is_none_or(|before| before.offset <= link.offset);
    let began_empty = primary.replication.before.is_none()
        && primary.capabilities().snapshot_names_history
        && !primary.is_cache()
        && replica.lasting_keys() > 0;
    let is_newer = primary.shares(&link.replid)
        || began_empty
        || are_any_missing(replica.lasting_keys(), primary.lasting_keys())
        || (may_be_newer && are_any_missing(replica.keys, primary.keys));
    has_restarted_since(primary, replica)
        && !primary.persistence.aof_enabled
        && replica.keys > 0
        && is_forked(replica, primary)
        && is_newer
}
