//! What a forced failover loses beyond the last writes of the old primary: data that another replica has long had, and
//! drops when it follows the successor.

use super::loss::Loss;
use crate::model::Address;
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::replicas::candidates::takes_own_writes;
use crate::observed::replicas::divergence::may_be_writes;
use crate::observed::single_shard::is_emptied;
use crate::observed::{Observation, Report, Role};

/// Replicas notice the end of their primary within this many seconds of each other.
const TOGETHER_SECONDS: u64 = 3;

/// The loss of promoting `successor` in place of `from`, if another replica has more than it.
pub(super) fn of_promoting(successor: &Report, from: &Address, seen: &Observation) -> Option<Loss> {
    if successor.role != Role::Replica {
        return None;
    }
    let emptied = seen.report(from).filter(|_| is_emptied(from, seen));
    let has_data_of_shard = |other: &Report| {
        other.role == Role::Replica
            && (seen.is_followed(from, other) || seen.may_have_data_of(other, from))
            && other.replication.foreign_source.is_none()
            && emptied.is_none_or(|emptied| emptied.replication.replid != other.replication.replid)
            && other.keys > 0
            && !other.is_cache()
    };
    let fuller = seen.reports().filter(|(_, other)| {
        has_data_of_shard(other) && has_long_had_more(other, successor, from, seen)
    });
    let (replica, fullest) = fuller.max_by_key(|(_, it)| (it.replication.offset, it.keys))?;
    Some(Loss::FullerReplica { replica: replica.clone(), keys: fullest.keys })
}

/// Replicas of a busy primary always differ by its last writes. Those do not count.
fn has_long_had_more(
    other: &Report,
    successor: &Report,
    from: &Address,
    seen: &Observation,
) -> bool {
    let (theirs, own) = (&other.replication, &successor.replication);
    let has_more_keys = are_many_missing(other.lasting_keys(), successor.lasting_keys())
        && !takes_own_writes(other);
    if theirs.replid != own.replid {
        // Offsets of different histories say nothing, as after a restart from an append-only file.
        let has_no_copy = successor.never_synced_since_start() || successor.keys == 0;
        let has_kept_up = !other.never_synced_since_start();
        return (has_no_copy && (has_more_keys || has_kept_up))
            || (other.continues(successor) && has_more_keys);
    }
    let Some(bytes_ahead) = theirs.offset.checked_sub(own.offset) else { return false };
    let seconds_down = |replica: &Report| match replica.replication.link_up {
        true => 0,
        false => replica.replication.link_down_seconds.unwrap_or(u64::MAX),
    };
    let was_cut_off =
        seconds_down(successor) > seconds_down(other).saturating_add(TOGETHER_SECONDS);
    // The newest sample may be of the last poll. The one before it is at least five seconds older.
    let samples = seen.report(from).map(|primary| &primary.replication.past_offsets);
    let samples = samples.or_else(|| Some(&seen.led_with(from)?.past_offsets));
    let earlier = samples.and_then(|samples| samples.iter().rev().nth(1));
    let has_lagged = earlier
        .is_some_and(|earlier| own.offset < earlier.offset && earlier.offset <= theirs.offset);
    has_more_keys || (may_be_writes(bytes_ahead) && (was_cut_off || has_lagged))
}
