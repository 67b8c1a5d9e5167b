//! Signs that a replica holds other data than its primary. Each text continues a sentence that begins with the
//! replica's address.

use crate::model::Address;
use crate::model::text::count;
use crate::observed::key_counts::are_many_missing;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::single_shard::is_emptied;

/// The fewest bytes of replication stream that can create a key.
pub const BYTES_PER_KEY: u64 = 10;

const BYTES_PER_PING: u64 = 14;

/// Pings and Sentinel hello messages advance the offset by up to this much even without writes.
pub const BYTES_WITHOUT_WRITES: u64 = 512;

/// Whether a successor that got its primary's whole replication stream may lack keys all the same,
/// because it skipped writes or dropped keys as a replica. `bytes` were replicated since the primary
/// was seen with `missing` more keys.
#[must_use]
pub fn is_unexplained_loss(missing: u64, bytes: u64, skipped_writes: u64) -> bool {
    skipped_writes > 0 || missing > bytes / BYTES_PER_KEY
}

/// Whether a successor lacks many of the `keys` that its primary had at `offset`, and what was
/// replicated since, such as deletions of expired keys, does not explain that.
#[must_use]
pub fn has_lost_many(successor: &Report, keys: u64, offset: u64) -> bool {
    let missing = keys.saturating_sub(successor.keys);
    // Evictions are replicated too, but are a loss where an append-only file shows that keys are to be kept.
    let keeps_keys = successor.serves() && successor.persistence.aof_enabled;
    if keeps_keys && successor.statistics.evicted_keys >= missing {
        return are_many_missing(keys, successor.keys);
    }
    let bytes = successor.replication.offset.saturating_sub(offset);
    are_many_missing(keys, successor.keys)
        && is_unexplained_loss(missing, bytes, skipped_count(successor))
}

/// Detects a replica that has lost keys by itself, as by eviction or a `FLUSHALL` that was sent to it. Replication
/// does not bring them back.
#[must_use]
pub fn lacks_keys(replica: &Report, primary: &Report) -> Option<String> {
    (replica.replication.link_up && has_fewer_keys(replica, primary)).then(|| {
        let doubt = match skipped_count(primary) {
            0 => "",
            _ => ". But its primary skipped writes while it was a replica, and may hold keys that were deleted: compare the two first",
        };
        let held_in = |database| replica.statistics.keys_by_database.get(&database).copied();
        let shortest = shortest_database(replica, primary)
            .filter(|(database, has, _)| held_in(*database).unwrap_or(0) == *has);
        let (held, wanted) = match shortest {
            Some((database, has, needs)) if needs - has > primary.keys.saturating_sub(replica.keys) => {
                (format!("{} in database {database}", count(has, "key")), needs)
            }
            Some(_) | None => (count(replica.keys, "key"), primary.keys),
        };
        format!(
            "holds {held} where its primary has {wanted}, although it keeps up: a failover to it loses the others{doubt}"
        )
    })
}

/// How many lasting keys a connected replica has that its primary lacks, beyond those that
/// replication in flight can explain.
#[must_use]
pub fn surplus_keys(replica: &Report, primary: &Report) -> u64 {
    let (own, theirs) = (&replica.replication, &primary.replication);
    let in_flight = own.offset.abs_diff(theirs.offset).div_ceil(BYTES_PER_KEY);
    let surplus = replica.lasting_keys().saturating_sub(primary.lasting_keys());
    if own.link_up && own.replid == theirs.replid { surplus.saturating_sub(in_flight) } else { 0 }
}

/// Detects a disconnected replica with data that its primary lacks, for example because that one started empty.
#[must_use]
pub fn holds_only_copy(replica: &Report, primary: &Report) -> Option<String> {
    let link = &replica.replication;
    let is_apart = !link.link_up && is_forked(replica, primary);
    let has_more = match primary.shares(&link.replid) {
        true => {
            has_more_lasting_keys(replica, primary)
                || (replica.keys > primary.keys && link.offset > primary.replication.offset)
        }
        false => replica.keys / 2 > primary.keys,
    };
    let keys =
        format!("holds {} where its primary has {}", count(replica.keys, "key"), primary.keys);
    if is_apart && has_more {
        Some(format!(
            "{keys}, and drops them as soon as it is connected: they may be the only copy"
        ))
    } else {
        is_ahead_of_restarted(replica, primary).then(|| {
            format!("{keys}, and may have the only copy of writes that the primary lost in a restart: it drops them as soon as it is connected")
        })
    }
}

/// Whether a replica of another replication history has more than twice as many lasting keys as its primary has keys.
#[must_use]
pub fn has_outlasted(replica: &Report, primary: &Report) -> bool {
    !primary.shares(&replica.replication.replid)
        && !primary.loading
        && !primary.is_cache()
        && replica.lasting_keys() / 2 > primary.keys
}

/// Describes a replica that was seen to have outlasted its primary, however many keys that has taken since.
#[must_use]
pub fn held_only_copy(node: &Address, primary: &Report, seen: &Observation) -> Option<String> {
    let replica = seen.report(node).filter(|_| seen.only_copies.contains_key(node))?;
    (!replica.replication.link_up && !primary.shares(&replica.replication.replid)).then(|| {
        format!(
            "holds {} that it did not copy from its present primary, which was seen with less than half as many. It drops them as soon as it is connected: they may be the only copy",
            count(replica.keys, "key")
        )
    })
}

/// Compares only keys without a TTL, since a disconnected replica keeps expired keys.
fn has_more_lasting_keys(replica: &Report, primary: &Report) -> bool {
    replica.lasting_keys() > primary.lasting_keys()
}

/// Whether a replica has data outside its primary's replication history, and so needs a full sync.
#[must_use]
pub fn is_forked(replica: &Report, primary: &Report) -> bool {
    let went_on = bytes_since_fork(replica, primary).is_some_and(|(own, _)| own > 0);
    went_on || !primary.shares(&replica.replication.replid)
}

/// The replication bytes that only the replica has, and that only the primary has, if the point
/// where they diverged is known.
#[must_use]
pub fn bytes_since_fork(replica: &Report, primary: &Report) -> Option<(u64, u64)> {
    let (own, theirs) = (&replica.replication, &primary.replication);
    let before = theirs.before.as_ref().filter(|before| before.replid == own.replid)?;
    // `second_repl_offset` is the first byte that is no longer shared.
    let shared = before.offset.saturating_sub(1);
    Some((own.offset.saturating_sub(shared), theirs.offset.saturating_sub(shared)))
}

/// How many bytes of a dead primary's writes a replica has that the new primary never got, if
/// somebody promoted that one by hand. A failover by Reeve has accepted this loss, and Sentinels
/// cause it whatever Reeve does.
#[must_use]
pub fn bytes_ahead_of_promoted(
    replica: &Report,
    primary: &Report,
    seen: &Observation,
) -> Option<u64> {
    let link = &replica.replication;
    let (ahead, _) = bytes_since_fork(replica, primary)?;
    let mut failovers = seen.marks.iter().filter_map(|mark| mark.what.deposed());
    let is_decided = failovers.any(|mark| mark.replid == link.replid) || seen.is_watched();
    // Without Sentinels, an idle primary sends nothing but pings.
    let has_writes = ahead > BYTES_WITHOUT_WRITES || !ahead.is_multiple_of(BYTES_PER_PING);
    (!link.link_up && has_writes && !is_decided).then_some(ahead)
}

/// Whether this node is a replica that may have data which the primary that it follows lacks.
#[must_use]
pub fn is_only_copy(node: &Address, seen: &Observation) -> bool {
    seen.report(node).filter(|report| !report.replication.link_up).is_some_and(|replica| {
        seen.reports().any(|(other, primary)| {
            // New writes do not bring back the keys that a primary has lost, however many they are.
            let has_lost_them = is_emptied(other, seen)
                && has_never_copied(replica, primary)
                && !primary.memory.evicts_any_key()
                && replica.lasting_keys() > 0;
            primary.serves()
                && seen.is_followed(other, replica)
                && (has_lost_them
                    || holds_only_copy(replica, primary).is_some()
                    || held_only_copy(node, primary, seen).is_some())
        })
    })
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
        && primary.version.major >= 7
        && !primary.is_cache()
        && replica.lasting_keys() > 0;
    let is_newer = primary.shares(&link.replid)
        || began_empty
        || has_more_lasting_keys(replica, primary)
        || (may_be_newer && replica.keys > primary.keys);
    has_restarted_since(primary, replica)
        && !primary.persistence.aof_enabled
        && replica.keys > 0
        && is_forked(replica, primary)
        && is_newer
}

/// Detects a replica that failed to apply replicated commands, for example because they are renamed
/// there or their module is missing. It skips them and looks healthy.
#[must_use]
pub fn skipped_writes(replica: &Report) -> Option<String> {
    let count = skipped_count(replica);
    (replica.role == Role::Replica && count > 0).then(|| {
        format!(
            "has skipped writes that it could not carry out ({count} since its start): unless it has taken a full copy since, a failover to it loses those"
        )
    })
}

/// How many replicated commands failed at a node. Since Valkey 8 a cluster replicates `CLUSTER SETSLOT`, which fails
/// harmlessly at a replica whose view lags.
#[must_use]
pub fn skipped_count(report: &Report) -> u64 {
    let fails_harmlessly = report.cluster_enabled && report.capabilities().tracks_open_slots;
    if fails_harmlessly { 0 } else { report.statistics.rejected_writes }
}

/// Whether `one` has fewer keys than `other`, by more than the distance between their replication offsets explains.
#[must_use]
pub fn has_fewer_keys(one: &Report, other: &Report) -> bool {
    /// Servers differ in how they count the keys of migrating slots.
    const TOLERATED_PERCENT: u64 = 1;
    let (own, theirs) = (&one.replication, &other.replication);
    let on_their_way = own.offset.abs_diff(theirs.offset) / BYTES_PER_KEY;
    let tolerated = on_their_way.saturating_add(other.keys / 100 * TOLERATED_PERCENT);
    let in_one_database = shortest_database(one, other).map_or(0, |(_, has, needs)| needs - has);
    let missing = other.keys.saturating_sub(one.keys).max(in_one_database);
    !one.loading && own.replid == theirs.replid && missing > tolerated
}

/// The database in which `one` lacks most keys of `other`, and how many each has there. Writes that land in a wrong
/// database leave the totals equal.
fn shortest_database(one: &Report, other: &Report) -> Option<(u32, u64, u64)> {
    // A stored or predicted report has no such figures.
    let is_counted = |r: &Report| {
        r.statistics.keys_by_database.values().fold(0, |all: u64, keys| all.saturating_add(*keys))
            == r.keys
    };
    let by_size = |report: &Report| {
        let mut all: Vec<(u32, u64)> =
            report.statistics.keys_by_database.clone().into_iter().collect();
        all.sort_by_key(|(_, keys)| std::cmp::Reverse(*keys));
        all
    };
    let (own, theirs) = (by_size(one), by_size(other));
    // A `SWAPDB` may be on its way while the offsets differ, so databases are paired by their sizes then.
    let has = |rank: usize, database: u32| match one.replication.offset == other.replication.offset
    {
        true => one.statistics.keys_by_database.get(&database).copied(),
        false => own.get(rank).map(|(_, keys)| *keys),
    };
    let short = theirs.into_iter().enumerate();
    let short =
        short.map(|(rank, (database, needs))| (database, has(rank, database).unwrap_or(0), needs));
    let short = short.filter(|(_, has, needs)| has < needs);
    short.max_by_key(|(_, has, needs)| needs - has).filter(|_| is_counted(one) && is_counted(other))
}
