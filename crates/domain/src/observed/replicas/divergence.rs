//! Signs that a replica holds other data than its primary. Each text continues a sentence that begins with the
//! replica's address.
use crate::model::text::count;
use crate::observed::ledger::data_copy::DataCopy;
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;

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

/// Whether a successor lacks many of the keys that its primary had, and what was
/// replicated since, such as deletions of expired keys, does not explain that.
#[must_use]
pub fn has_lost_many(successor: &Report, had: &DataCopy) -> bool {
    let DataCopy { keys, offset, .. } = *had;
    let missing = keys.saturating_sub(successor.keys);
    // Evictions are replicated too, but are a loss where an append-only file shows that keys are to be kept.
    let keeps_keys = successor.serves() && successor.persistence.aof_enabled;
    if keeps_keys && successor.statistics.evicted_keys >= missing {
        return are_many_missing(keys, successor.keys);
    }
    let bytes = successor.replication.offset.saturating_sub(offset);
    are_many_missing(keys, successor.keys)
        && is_unexplained_loss(missing, bytes, successor.skipped_writes())
}

/// Detects a replica that has lost keys by itself, as by eviction or a `FLUSHALL` that was sent to it. Replication
/// does not bring them back.
#[must_use]
pub fn lacks_keys(replica: &Report, primary: &Report) -> Option<String> {
    (replica.replication.link_up && has_fewer_keys(replica, primary)).then(|| {
        let doubt = match primary.skipped_writes() {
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

/// Whether so many bytes of replication can be more than pings, which are all that an idle primary without Sentinels sends.
#[must_use]
pub fn may_be_writes(bytes: u64) -> bool {
    bytes > BYTES_WITHOUT_WRITES || !bytes.is_multiple_of(BYTES_PER_PING)
}

/// Whether a replica's data is also on a primary that it follows. A link shows as up for a while after its other end has
/// died, and replicas that follow each other keep nothing safe. A source outside the topology cannot be asked.
#[must_use]
pub fn has_living_source(replica: &Report, seen: &Observation) -> bool {
    let link = &replica.replication;
    let is_outside = link.primary.as_ref().is_some_and(|source| !seen.nodes.contains_key(source));
    let has_its_data =
        |other: &Report| other.role == Role::Primary && other.replication.replid == link.replid;
    link.link_up && (is_outside || seen.reports().any(|(_, other)| has_its_data(other)))
}

/// How many bytes of a former primary's writes a replica has that the new primary never got, if a person or the Sentinels
/// promoted that one. A failover by Reeve has accepted this loss.
#[must_use]
pub fn bytes_ahead_of_promoted(
    replica: &Report,
    primary: &Report,
    seen: &Observation,
) -> Option<u64> {
    let (ahead, _) = bytes_since_fork(replica, primary)?;
    let mut failovers = seen.marks.iter().filter_map(|mark| mark.what.deposed());
    let is_decided = failovers.any(|mark| mark.replid == replica.replication.replid);
    (may_be_writes(ahead) && !is_decided && !has_living_source(replica, seen)).then_some(ahead)
}

/// How many bytes a primary has written since it was a replica, if it has no replicas to send pings to.
#[must_use]
pub fn bytes_since_promotion(primary: &Report) -> u64 {
    let link = &primary.replication;
    link.before
        .as_ref()
        .map_or(0, |before| link.offset.saturating_add(1).saturating_sub(before.offset))
}

/// Detects a replica that failed to apply replicated commands, for example because they are renamed
/// there or their module is missing. It skips them and looks healthy.
#[must_use]
pub fn skipped_writes(replica: &Report) -> Option<String> {
    let count = replica.skipped_writes();
    (replica.role == Role::Replica && count > 0).then(|| {
        format!(
            "has skipped writes that it could not carry out ({count} since its start): unless it has taken a full sync since, a failover to it loses those"
        )
    })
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
