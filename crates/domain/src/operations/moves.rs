//! Shared by operations that move slots: the latency limit, reasons to refuse, and distributing the
//! slots of a removed shard.

use std::collections::BTreeMap;

use super::layouts::{Row, rows};
use super::operation::{Context, nodes_unfit, refuse, shard_named, shard_with, unfit};
use crate::execution::move_fitness::room_to_plan;
use crate::model::spec::LEAST_SHARDS;
use crate::model::{Address, FieldError, Layout, Mode, Moving, Refusal, Shard, SlotSet, Warning};
use crate::observed::cluster;
use crate::observed::replicas::data_formats::cannot_take_keys;
use crate::observed::replicas::shortcomings::lacks_hostname;
use crate::observed::{Observation, ReplicaState, ShardState};
use crate::placement::slot_shares::{NoRoom, Taker, distribute};

/// The terms for moving slots, if `max_latency_ms` is in range.
pub fn moving(max_latency_ms: Option<u64>) -> Result<Moving, FieldError> {
    match max_latency_ms {
        None => Ok(Moving::default()),
        Some(ms @ 1..=1000) => Ok(Moving { max_latency_ms: ms, ..Moving::default() }),
        Some(ms) => Err(FieldError::new(
            "/intent/max_latency_ms",
            format!("{ms} is not from 1 to 1000 milliseconds; leave it out for 5"),
        )),
    }
}

/// The position of the shard that a request names by its id, its index, or the address of a member.
pub fn shard_meant(name: &str, field: &str, layout: &Layout) -> Result<usize, FieldError> {
    match name.parse::<Address>() {
        Ok(node) => shard_with(&node, field, layout),
        Err(_) => shard_named(name, field, layout),
    }
}

/// Checks the slot assignment in `after`. Returns warnings, or refuses with all reasons at `field`.
pub fn check_slot_moves(
    context: &Context,
    after: &[Row],
    field: &str,
) -> Result<Vec<Warning>, Refusal> {
    let (before, seen) = (&context.shards, context.seen);
    let (mut errors, mut warnings) = (Vec::new(), Vec::new());
    for (shard, slots) in after {
        let Some(state) = before.iter().find(|s| s.shard.id == shard.id) else { continue };
        if let Some(why) = unmovable(shard, slots, state, seen) {
            errors.push(why);
        } else if slots.is_empty() && !state.slots.is_empty() {
            errors.extend(unemptied(shard, seen));
        }
        errors.extend(unfit_target(state, slots, context));
        let copied = state.replicas.iter().any(|r| r.state == ReplicaState::Online);
        if !slots.difference(&state.slots).is_empty() && !copied {
            let message = format!(
                "no replica of shard {} has its data: keys that move there are on one node alone",
                shard.index
            );
            warnings.push(Warning::new("target_without_replica", message));
        }
    }
    let serving = after.iter().filter(|(_, slots)| !slots.is_empty()).count();
    let emptied = |state: &ShardState| {
        let left = after.iter().find(|(shard, _)| shard.id == state.shard.id);
        !state.slots.is_empty() && left.is_none_or(|(_, slots)| slots.is_empty())
    };
    if serving < LEAST_SHARDS && before.iter().any(emptied) {
        errors.push(format!(
            "{serving} of the shards would serve slots, and only a majority of at least {LEAST_SHARDS} primaries that serve can elect a new one: leave slots to {LEAST_SHARDS} shards"
        ));
    }
    let errors = errors.into_iter().map(|why| FieldError::new(field, why));
    refuse(errors.collect(), nodes_unfit)?;
    Ok(warnings)
}

/// Why a shard cannot come to have these slots, if so.
fn unmovable(
    shard: &Shard,
    slots: &SlotSet,
    state: &ShardState,
    seen: &Observation,
) -> Option<String> {
    let held = &state.slots;
    // For a shard without slots, agreement on its primary is judged by the slots that it will get.
    let counts = if held.is_empty() { slots } else { held };
    let lacks_primary =
        || ShardState::of(Mode::Cluster, shard, counts, seen).agreed_primary().is_none();
    let is_all_new =
        !held.is_empty() && shard.members.iter().all(|node| !state.shard.members.contains(node));
    (slots != held && lacks_primary()).then(|| {
        if is_all_new {
            return format!("shard {} would get only new nodes while its slots move: replace its nodes first, and change the number of shards afterwards", shard.index);
        }
        format!(
            "shard {} has no primary that the nodes agree on, to or from which slots could move: wait until they agree, or ask for a failover",
            shard.index
        )
    })
}

/// Why a shard cannot be left without slots: before Redis 7.0 its nodes would automatically become
/// replicas of the node that got the last slot.
fn unemptied(shard: &Shard, seen: &Observation) -> Option<String> {
    let fixed = |m: &&Address| {
        seen.report(m).is_some_and(|r| !r.settings.contains_key(cluster::REPLICA_MIGRATION))
    };
    let node = shard.members.iter().find(fixed)?;
    Some(format!(
        "shard {} would be left without slots, and {node} (before Redis 7.0) would make itself a replica of another shard then: leave it some, or ask for remove_shard",
        shard.index
    ))
}

/// Why a shard cannot load or serve the keys that the source shards would send. Its replicas get
/// them in the source's format too, and silently skip what they cannot read.
fn unfit_target(to: &ShardState, slots: &SlotSet, context: &Context) -> Option<String> {
    let target = to.agreed_primary()?;
    let gives = |from: &&ShardState| {
        from.shard.id != to.shard.id && !slots.intersection(&from.slots).is_empty()
    };
    let mut givers = context.shards.iter().filter(gives).filter_map(ShardState::agreed_primary);
    let receivers = || [target].into_iter().chain(&to.shard.members);
    let unreadable = |from| receivers().find_map(|node| cannot_take_keys(node, from, context.seen));
    givers.find_map(|from| match unreadable(from) {
        Some(why) => {
            Some(format!("{why}: move slots the other way, or bring it to that version first"))
        }
        None => {
            let why = lacks_hostname(context.seen.report(target)?, context.seen.report(from)?)?;
            Some(format!("{target} {why}"))
        }
    })
}

/// The remaining shards, after the slots of the removed shards are distributed among them.
pub fn rows_after_removal(
    context: &Context,
    stays: impl Fn(&Shard) -> bool,
    field: &str,
) -> Result<Vec<Row>, Refusal> {
    let seen = context.seen;
    let (stay, go): (Vec<&ShardState>, Vec<&ShardState>) =
        context.shards.iter().partition(|state| stays(&state.shard));
    let mut bytes: BTreeMap<u16, u64> = BTreeMap::new();
    for state in &go {
        let node = state.agreed_primary();
        let of = |slot| node.map_or(0, |node| context.figures.bytes_at(slot, node, seen));
        bytes.extend(state.slots.iter().map(|slot| (slot, of(slot))));
    }
    let taker = |state: &&ShardState| Taker {
        slots: state.slots.clone(),
        room: state.agreed_primary().and_then(|node| room_to_plan(node, seen)),
    };
    let takers: Vec<Taker> = stay.iter().map(taker).collect();
    let going: SlotSet = bytes.keys().copied().collect();
    let slots = distribute(&going, &takers, |slot| bytes.get(&slot).copied().unwrap_or(0));
    let slots = slots.map_err(|NoRoom { needed, room }| {
        let why = format!(
            "{needed} bytes would move to the other shards, which have room for {room} bytes (five sixths of what maxmemory leaves free): raise their maxmemory, or delete keys first"
        );
        unfit(field, why)
    })?;
    let rows = rows(&context.now.layout).into_iter().filter(|(shard, _)| stays(shard));
    Ok(rows.zip(slots).map(|((shard, _), slots)| (shard, slots)).collect())
}
