//! Moves misplaced slots and closes open ones.
//!
//! An open slot is always closed by finishing its migration, never by reverting it: its keys are
//! split between both nodes, and only the target can serve all of them. If it belongs elsewhere, it
//! then moves again.

use std::collections::{BTreeMap, BTreeSet};

use crate::backups::sources::may_be_tapped;
use crate::model::{Address, ClusterNodeId, Leaver, MovedBy, SlotSet};
use crate::observed::cluster::misplaced_keys;
use crate::observed::cluster::{address_of, has_failed, served};
use crate::observed::{
    ClusterView, Mark, Observation, OpenSlot, OpenSlotsMark, Report, Role, SlotJobView,
};
use crate::planner::question::Goal;
use crate::planner::situation::{PlannedShard, Situation, Steps, stop_at};
use crate::steps::Step;
use crate::steps::action::Blocker;
use crate::steps::await_other_mover::AwaitOtherMover;
use crate::steps::await_trim::AwaitTrim;
use crate::steps::cancel_slot_jobs::CancelSlotJobs;
use crate::steps::move_slots::{End, FINISH_BY_HAND, MoveMethod, MoveSlots, unconfirmed_arrivals};
use crate::steps::name_owner::NameOwner;
use crate::steps::settle_copies::SettleCopies;
use crate::steps::target_pressure::{is_linked, replicas_to_await, room};

/// Moves misplaced slots, largest moves first. Moves with no node in common run concurrently.
pub fn move_slots(q: &Situation) -> Steps {
    let only_readdresses = !q.terms.moved.is_empty()
        && q.terms.leavers.is_empty()
        && q.terms.first_primaries.is_empty();
    match foreign(q) {
        // The repair that these slots need can only follow once the new addresses are recorded.
        Err(_) if only_readdresses => return Ok(vec![]),
        checked => checked?,
    }
    let mut moves = moves(q).to_vec();
    moves.sort_by_key(|step| std::cmp::Reverse(step.slots.count()));
    Ok(moves.into_iter().map(|step| Step::MoveSlots(first_part(step, q.seen))).collect())
}

/// What can be copied goes first. Slots with a key that cannot go in pieces, or that may be half-moved, follow key by key.
fn first_part(step: MoveSlots, seen: &Observation) -> MoveSlots {
    if step.how != MoveMethod::Copy {
        return step;
    }
    let half_moved = seen.slots_opened_by_reeve().difference(&seen.slots_copied_by_reeve());
    match step
        .slots
        .difference(&half_moved)
        .difference(&step.big.iter().map(|key| key.slot).collect())
    {
        slots if slots.is_empty() => MoveSlots { how: MoveMethod::Keys, ..step },
        slots => MoveSlots { slots, big: vec![], ..step },
    }
}

/// Gives an owner to each slot of a move by copy that has broken off. Nothing else can be judged before.
pub fn close_copied(q: &Situation) -> Steps {
    settle_copies(q, false)
}

/// Deletes its copies. That takes writes, and so follows the stages that make the cluster whole.
pub fn delete_copies(q: &Situation) -> Steps {
    settle_copies(q, true)
}

fn settle_copies(q: &Situation, deletes: bool) -> Steps {
    let mut by_ends: BTreeMap<(&ClusterNodeId, &ClusterNodeId), (SlotSet, Vec<Mark>)> =
        BTreeMap::new();
    for mark in &q.seen.marks {
        if let Some(open) = mark.what.open_slots().filter(|open| open.copied) {
            let (slots, marks) = by_ends.entry((&open.from, &open.to)).or_default();
            *slots = slots.union(&open.slots);
            marks.push(mark.clone());
        }
    }
    let goes_on = |from: &ClusterNodeId, to: &ClusterNodeId| {
        let is_next = |step: &MoveSlots| {
            (&step.from.id, &step.to.id) == (from, to)
                && first_part(step.clone(), q.seen).how == MoveMethod::Copy
        };
        q.goal == Goal::Converge
            && q.terms.moving.copying.contains_key(&(from.clone(), to.clone()))
            && moves(q).iter().any(is_next)
    };
    let mut steps = Vec::new();
    for ((from_id, to_id), (slots, marks)) in
        by_ends.into_iter().filter(|((from, to), _)| !goes_on(from, to))
    {
        let primary =
            |id: &ClusterNodeId| resolve(q, id).or_else(|| successor_among_leavers(q, id));
        let [from, to] = [from_id, to_id].map(|id| SlotOwner::seen(&primary(id)?, q.seen));
        // The new primary of a lost shard counts once it has met the other end.
        let known = |own: &Option<SlotOwner>, id: &ClusterNodeId, other: &Option<SlotOwner>| {
            let has_met = |own: &&SlotOwner| {
                own.end.id == *id
                    || other.as_ref().is_none_or(|other| {
                        other.view.knows(&own.end.id) && own.view.knows(&other.end.id)
                    })
            };
            own.as_ref().filter(has_met).map(|own| own.end.clone())
        };
        let (from, to) = (known(&from, from_id, &to), known(&to, to_id, &from));
        let is_expected = |node: &&Address| {
            q.want.layout.members().contains(node) || q.terms.leavers.contains_key(*node)
        };
        let missing = [(&from, from_id), (&to, to_id)].into_iter().filter(|(end, _)| end.is_none());
        let awaited = missing.filter_map(|(_, id)| address_of(id, q.seen)).filter(is_expected);
        // A plan that gives a shard up, or winds down, does without it.
        let awaited = awaited
            .filter(|_| q.goal == Goal::Converge && q.terms.primaries.is_empty())
            .cloned()
            .collect();
        // Somebody else has begun to migrate a slot that a primary gives away, and the target may have the only copies.
        let given: SlotSet = slot_owners(q)
            .flat_map(|owner| &owner.view.open)
            .filter(|open| open.giving)
            .map(|open| open.slot)
            .collect();
        let slots = slots.intersection(&q.seen.slots_copied_by_reeve()).difference(&given);
        let has_new_target = to.as_ref().is_some_and(|to| to.id != *to_id);
        steps.push(Step::SettleCopies(SettleCopies {
            from,
            to,
            awaited,
            slots,
            has_new_target,
            deletes,
            copies_directly: q.terms.moving.copies_directly,
            marks,
        }));
    }
    Ok(steps)
}

/// Waits for slot migrations started outside Reeve.
pub fn await_other_movers(q: &Situation) -> Steps {
    // A plan that leaves foreign open slots alone need not wait while the other tool is between two
    // slots. During an outage a repair does not wait either, since the tool may have exited.
    let may_go_on = q.terms.moving.closes_foreign
        && slot_owners(q).all(|owner| owner.view.state_ok)
        && !q.shards.iter().any(|shard| shard.state.service.has_stuck_slot());
    let goes_on = |view: &ClusterView| may_go_on && view.moved_by_others_at.is_some();
    let busy = |owner: &SlotOwner| !owner.view.movers.is_empty() || goes_on(owner.view);
    let busy = slot_owners(q).filter(busy);
    let step =
        |owner: SlotOwner| Step::AwaitOtherMover(AwaitOtherMover { node: owner.end.address });
    Ok(busy.map(step).collect())
}

/// Ends atomic migrations by waiting until the target's replicas have the keys. A plan that winds down leaves that to a
/// repair if a replica is missing, and a repair does not wait for a replica that it has yet to bring back.
pub fn confirm_arrivals(q: &Situation) -> Steps {
    let confirmation = |(mark, open): (&Mark, &OpenSlotsMark)| {
        let to = SlotOwner::seen(&mark.node, q.seen)?;
        let from = End { address: address_of(&open.from, q.seen)?.clone(), id: open.from.clone() };
        let mut replicas = awaited_replicas(q, &to);
        replicas.retain(|replica| !q.terms.moving.closes_foreign || is_linked(replica, q.seen));
        let are_linked = replicas.iter().all(|replica| is_linked(replica, q.seen));
        let how = match to.report.capabilities().atomic_slots {
            Some(MovedBy::Target) => MoveMethod::Import,
            Some(MovedBy::Source) | None => MoveMethod::Atomic,
        };
        (q.goal == Goal::Converge || are_linked).then(|| MoveSlots {
            from,
            to: to.end,
            slots: open.slots.clone(),
            how,
            max_latency_ms: q.terms.moving.max_latency_ms,
            big: vec![],
            other_databases: false,
            target_has_databases: false,
            copies_directly: false,
            replicas,
            confirms: vec![mark.clone()],
        })
    };
    Ok(unconfirmed_arrivals(q.seen).filter_map(confirmation).map(Step::MoveSlots).collect())
}

/// Waits for servers to delete the keys of migrated slots, which inflate their key counts until
/// then.
pub fn trim(q: &Situation) -> Steps {
    let trims = slot_owners(q).filter(|owner| owner.view.trims);
    Ok(trims.map(|owner| Step::AwaitTrim(AwaitTrim { node: owner.end.address })).collect())
}

/// Finishes the open slots that Reeve opened or may close. While a plan winds down, those on
/// unreachable nodes, or whose target misses a replica, are left for a repair.
pub fn close(q: &Situation) -> Steps {
    let cancels = cancels(q);
    if !cancels.is_empty() {
        return Ok(cancels);
    }
    let open = open_slots(q).intersection(&ours(q));
    if open.is_empty() {
        return Ok(end_redirect_loops(q));
    }
    let mut steps = closings(q, &open);
    let seen = |end: &End| q.seen.report(&end.address).is_some();
    let linked = |replica: &Address| is_linked(replica, q.seen);
    // A repair brings replicas back only in later stages, or not at all.
    for step in steps.iter_mut().filter(|_| q.terms.moving.closes_foreign) {
        step.replicas.retain(linked);
    }
    let can_finish = |s: &MoveSlots| seen(&s.from) && seen(&s.to) && s.replicas.iter().all(linked);
    steps.retain(|step| q.goal == Goal::Converge || can_finish(step));
    Ok(steps.into_iter().map(Step::MoveSlots).collect())
}

/// Whether an end of a move has yet to meet the other end or a primary with slots, as after a change of addresses.
#[must_use]
pub fn needs_introductions(q: &Situation, step: &MoveSlots) -> bool {
    let is_end = |owner: &SlotOwner| owner.end == step.from || owner.end == step.to;
    let finds =
        |one: &SlotOwner, other: &SlotOwner| one.view.finds(&other.end.id, &other.end.address);
    let is_needed = |owner: &SlotOwner| is_end(owner) || !owner.view.my_slots().is_empty();
    slot_owners(q).filter(is_end).any(|end| {
        let mut others = slot_owners(q).filter(|other| other.end != end.end).filter(is_needed);
        others.any(|other| !finds(&end, &other) || !finds(&other, &end))
    })
}

/// After a failover of a migration's source, tells each importing node the new owner of those slots.
pub fn name_successors(q: &Situation) -> Steps {
    let changes = q.terms.primary_changes.values();
    let successors = changes.filter_map(|change| SlotOwner::seen(&change.to, q.seen));
    let steps = successors.flat_map(|owner| {
        slot_owners(q).map(move |node| NameOwner { node: node.end, owner: owner.end.clone() })
    });
    Ok(steps.filter(|step| !step.slots(q.seen).is_empty()).map(Step::NameOwner).collect())
}

/// The moves that close these open slots, wherever they are wanted afterwards.
fn closings(q: &Situation, open: &SlotSet) -> Vec<MoveSlots> {
    let mut steps: Vec<MoveSlots> =
        moves(q).iter().filter_map(|step| part_of(step.clone(), open)).collect();
    let covered = steps.iter().fold(SlotSet::empty(), |all, s| all.union(&s.slots));
    let rest = open.difference(&covered);
    steps.extend(half_way(q).into_iter().filter_map(|step| part_of(step, &rest)));
    steps
}

/// Blocks on a slot that stays open toward a dead node which the plan goes on without: its source
/// sends clients there for every key that it lacks.
pub fn refuse_dead_targets(q: &Situation) -> Steps {
    let ours = ours(q);
    let is_given_up = |id: &ClusterNodeId| {
        let is_left =
            |node: &Address| q.terms.apart.contains(node) || q.terms.leavers.contains_key(node);
        resolve(q, id).is_none()
            && has_failed(id, q.seen)
            && address_of(id, q.seen).is_some_and(is_left)
    };
    let blocker = |owner: SlotOwner| {
        let mut given =
            owner.view.open.iter().filter(|open| open.giving && ours.contains(open.slot));
        let slot = given.find(|open| is_given_up(&open.other))?.slot;
        let node = owner.end.address;
        Some(Blocker {
            code: "open_slot",
            why: format!(
                "{node} was moving slot {slot} to a node that is dead, and still sends clients there"
            ),
            node: Some(node),
            recovery: "Start that node, or have a repair finish the move with its successor. If it is gone for good and has none, send CLUSTER SETSLOT SLOT STABLE to this node: the keys that had moved are lost.",
        })
    };
    stop_at(slot_owners(q).find_map(blocker))
}

/// Fixes slots for which two primaries redirect clients to each other, the result of sending
/// `SETSLOT NODE` only to the owner. A repair moves them to their wanted owner.
fn end_redirect_loops(q: &Situation) -> Vec<Step> {
    let is_moving = |owner: SlotOwner| !owner.view.jobs.is_empty();
    if !q.terms.moving.closes_foreign || q.goal != Goal::Converge || slot_owners(q).any(is_moving) {
        return vec![];
    }
    let unserved = SlotSet::all().difference(&served(q.seen));
    let mut steps = Vec::new();
    for shard in q.shards.iter().filter(|shard| !shard.slots.intersection(&unserved).is_empty()) {
        let to = shard.primary.as_ref().and_then(|to| SlotOwner::seen(to, q.seen));
        let Some(to) = to else { continue };
        for from in slot_owners(q).filter(|from| from.end != to.end) {
            let looped = from.slots_ascribed_to(&to).intersection(&to.slots_ascribed_to(&from));
            let slots = looped.intersection(&shard.slots).intersection(&unserved);
            steps.extend(part_of(step(q, &from, &to, slots.clone()), &slots).map(Step::MoveSlots));
        }
    }
    steps
}

/// Cancels atomic migrations that Reeve started and no longer wants.
fn cancels(q: &Situation) -> Vec<Step> {
    let (ours, moves) = (ours(q), moves(q));
    let wanted = |job: &SlotJobView| {
        let fits = |m: &MoveSlots| {
            matches!(m.how, MoveMethod::Atomic | MoveMethod::Import)
                && job.from.as_ref().is_none_or(|from| *from == m.from.id)
                && job.to.as_ref().is_none_or(|to| *to == m.to.id)
                && job.slots.difference(&m.slots).is_empty()
        };
        q.goal == Goal::Converge && moves.iter().any(fits)
    };
    let stray = |p: &SlotOwner| {
        let began = |job: &&SlotJobView| !job.slots.intersection(&ours).is_empty();
        p.view.jobs.iter().filter(began).any(|job| !wanted(job))
    };
    let step = |p: SlotOwner| Step::CancelSlotJobs(CancelSlotJobs { node: p.end });
    slot_owners(q).filter(stray).map(step).collect()
}

/// The nodes of shards that give away their last slot, until all of them know it is gone. Neither
/// the primary nor its replicas may migrate to another shard as a result.
pub fn draining(q: &Situation) -> BTreeSet<Address> {
    q.cached.draining.get_or_init(|| find_draining(q)).clone()
}

fn find_draining(q: &Situation) -> BTreeSet<Address> {
    if q.goal == Goal::WindDown {
        return BTreeSet::new();
    }
    // Finishing an open migration can also take a shard's last slot, even if that slot moves back later.
    let open = open_slots(q).intersection(&ours(q));
    let closings = if open.is_empty() { vec![] } else { closings(q, &open) };
    let shard_of = |owner: &SlotOwner| {
        let of_shard =
            |shard: &&PlannedShard| shard.members_and_leavers().contains(&owner.end.address);
        let members =
            q.shards.iter().find(of_shard).map(|shard| shard.members_and_leavers().to_vec());
        let leaver = q.terms.leavers.get(&owner.end.address);
        let leave = |l: &&Leaver| leaver.is_some_and(|p| p.shard == l.shard);
        let leavers = q.terms.leavers.iter().filter(|(_, l)| leave(l)).map(|(node, _)| node);
        members.unwrap_or_default().into_iter().chain(leavers.cloned()).collect::<Vec<_>>()
    };
    let mut draining = BTreeSet::new();
    for owner in slot_owners(q) {
        let gives = moves(q).iter().chain(&closings).filter(|step| step.from == owner.end);
        let given = gives.fold(SlotSet::empty(), |all, step| all.union(&step.slots));
        if !owner.view.my_slots().difference(&given).is_empty() {
            continue;
        }
        let nodes = shard_of(&owner);
        let shows =
            |v: &ClusterView| v.peers.get(&owner.end.id).is_some_and(|peer| !peer.slots.is_empty());
        let unaware = nodes.iter().filter_map(|node| q.seen.view(node)).any(shows);
        if !given.is_empty() || unaware {
            draining.extend(nodes);
        }
    }
    draining
}

/// Every move that is left, between nodes that serve.
#[must_use]
pub fn moves<'q>(q: &'q Situation) -> &'q [MoveSlots] {
    q.cached.moves.get_or_init(|| find_moves(q))
}

fn find_moves(q: &Situation) -> Vec<MoveSlots> {
    let mut moves = Vec::new();
    let owners: Vec<_> = slot_owners(q).map(|owner| (owner.view.my_slots(), owner)).collect();
    for shard in q.shards.iter().filter(|_| q.is_cluster()) {
        let (slots, to) = (&shard.slots, shard.primary.as_ref());
        let Some(to) = to.and_then(|to| SlotOwner::seen(to, q.seen)) else { continue };
        for (owned, from) in owners.iter().filter(|(_, from)| from.end != to.end) {
            let is_begun = !from.view.open.is_empty() || !to.view.open.is_empty();
            if !is_begun && owned.intersection(slots).is_empty() {
                continue;
            }
            let gives = |o: &&OpenSlot| o.giving && o.other == to.end.id;
            let takes = |o: &&OpenSlot| !o.giving && o.other == from.end.id;
            let gives = from.view.open.iter().filter(gives);
            let open = gives.chain(to.view.open.iter().filter(takes)).map(|o| o.slot);
            // Moved, but not closed at both ends.
            let open: SlotSet = open.collect();
            let moved = open.intersection(&to.view.my_slots());
            // A returned old primary and its elected successor both claim the shard's slots. The
            // greater epoch resolves that, not a move.
            let is_same_shard = shard.members_and_leavers().contains(&from.end.address);
            let both = owned.intersection(&to.view.my_slots()).difference(&open);
            let contested = if is_same_shard { both } else { SlotSet::empty() };
            let slots = owned.union(&moved).intersection(slots);
            let slots = slots.difference(&bound_elsewhere(q, from, &to)).difference(&contested);
            if !slots.is_empty() {
                moves.push(step(q, from, &to, slots));
            }
        }
    }
    moves
}

/// Slots that `from` is migrating to a third node, which already has some of their keys.
fn bound_elsewhere(q: &Situation, from: &SlotOwner, to: &SlotOwner) -> SlotSet {
    let is_of_third_shard = |node: &Address| {
        let mut shards = q.shards.iter().map(PlannedShard::members_and_leavers);
        shards.any(|nodes| nodes.contains(node) && !nodes.contains(&to.end.address))
    };
    let other = |o: &&OpenSlot| {
        o.giving
            && match resolve(q, &o.other) {
                Some(node) => node != to.end.address,
                // That shard has no primary right now, but still holds the keys.
                None => address_of(&o.other, q.seen).is_some_and(is_of_third_shard),
            }
    };
    from.view.open.iter().filter(other).map(|o| o.slot).collect()
}

/// Moves already started, regardless of the wanted layout.
fn half_way(q: &Situation) -> Vec<MoveSlots> {
    let mut pairs: BTreeMap<(Address, Address), BTreeSet<u16>> = BTreeMap::new();
    for node in slot_owners(q) {
        for open in &node.view.open {
            let other = || resolve(q, &open.other);
            let owner = || {
                let owns = |p: &SlotOwner| p.view.my_slots().contains(open.slot);
                slot_owners(q).find(owns).map(|p| p.end.address)
            };
            let here = node.end.address.clone();
            let gone = || owner().filter(|_| !node.view.my_slots().contains(open.slot));
            let pair = if open.giving {
                // A slot that has moved is closed together with its present owner: after a failover that
                // may be another node than the one that got the slot.
                gone().or_else(other).map(|to| (here, to))
            } else {
                owner().filter(|owner| *owner != here).or_else(other).map(|from| (from, here))
            };
            if let Some((from, to)) = pair.filter(|(from, to)| from != to) {
                pairs.entry((from, to)).or_default().insert(open.slot);
            }
        }
    }
    let step = |((from, to), slots): ((Address, Address), BTreeSet<u16>)| {
        let (from, to) = (SlotOwner::seen(&from, q.seen)?, SlotOwner::seen(&to, q.seen)?);
        Some(step(q, &from, &to, slots.into_iter().collect()))
    };
    pairs.into_iter().filter_map(step).collect()
}

/// Blocks on migrations started outside Reeve: the final owner of those slots is unknown.
fn foreign(q: &Situation) -> Result<(), Vec<Blocker>> {
    let ours = ours(q);
    let blocker = |owner: SlotOwner| {
        let open: SlotSet = owner.view.open.iter().map(|o| o.slot).collect();
        let open = owner.view.jobs.iter().fold(open, |all, job| all.union(&job.slots));
        let foreign = open.difference(&ours);
        if foreign.is_empty() {
            return None;
        }
        // Keys migrated to a dead member are on its successor, where a repair finds them.
        // A forecast may have had the nodes forget a leaver by now.
        let is_dead_member = |id| {
            address_of(id, q.seen).is_some_and(|node| q.terms.apart.contains(node))
                || q.terms.leavers.values().any(|leaver| leaver.identity == *id)
        };
        let mut targets = owner.view.open.iter().filter(|open| open.giving).map(|open| &open.other);
        let mut sources =
            slot_owners(q).filter(|p| !p.view.my_slots().intersection(&foreign).is_empty());
        let recovery = match targets.any(|id| resolve(q, id).is_none() && !is_dead_member(id)) {
            true => {
                "They are on their way to a node that leads no shard of this topology, so a repair does not move them on. If that node runs, `redis-cli --cluster fix` finishes the move; then ask for accept_drift. If it is gone for good, send CLUSTER SETSLOT SLOT STABLE to this node: the keys that had moved are lost."
            }
            false if sources.any(|source| source.report.statistics.uses_other_databases()) => {
                FINISH_BY_HAND
            }
            false if misplaced_keys::may_import_old_keys(owner.report, q.seen) => {
                "No node gives them to it: a move broke off, or it was started with old keys of those slots. Follow `misplaced_keys`, which ends with a repair or with deleting those keys."
            }
            false => {
                "Somebody else moves slots, or broke off. Let them finish; where nobody is at it, ask for a repair, which moves on what is half-way."
            }
        };
        Some(Blocker {
            code: "open_slot",
            node: Some(owner.end.address.clone()),
            why: format!(
                "{} shows slots {foreign} as half-way, and not because of Reeve",
                owner.end.address
            ),
            recovery,
        })
    };
    let blockers: Vec<Blocker> = slot_owners(q).filter_map(blocker).collect();
    if blockers.is_empty() { Ok(()) } else { Err(blockers) }
}

/// The open slots that this plan may close: those that Reeve opened, or all of them in a repair.
fn ours(q: &Situation) -> SlotSet {
    if q.terms.moving.closes_foreign {
        return SlotSet::all();
    }
    outdated_migrations(q).union(&q.seen.slots_opened_by_reeve())
}

/// The slots that only a primary without slots and keys still shows as migrating. A source that was replaced during a
/// move comes back so if its slots have gone to several nodes, and its mark is settled by then.
fn outdated_migrations(q: &Situation) -> SlotSet {
    let (mut outdated, mut current) = (BTreeSet::new(), BTreeSet::new());
    for owner in slot_owners(q).filter(|owner| !owner.view.open.is_empty()) {
        let is_empty = owner.report.keys == 0 && owner.view.my_slots().is_empty();
        for open in &owner.view.open {
            let slots = if is_empty && open.giving { &mut outdated } else { &mut current };
            slots.insert(open.slot);
        }
    }
    let outdated: SlotSet = outdated.difference(&current).copied().collect();
    // While its owner is silent, closing a slot could give it to the outdated target.
    if outdated.is_empty() { outdated } else { outdated.intersection(&served(q.seen)) }
}

/// The slots that are half-way, with keys at both ends.
pub(super) fn open_slots(q: &Situation) -> SlotSet {
    let open: SlotSet = slot_owners(q).flat_map(|p| &p.view.open).map(|o| o.slot).collect();
    open.difference(&q.seen.slots_copied_by_reeve())
}

/// A primary that may give or take slots.
struct SlotOwner<'a> {
    end: End,
    report: &'a Report,
    view: &'a ClusterView,
}

impl<'a> SlotOwner<'a> {
    fn seen(node: &Address, seen: &'a Observation) -> Option<Self> {
        let report = seen.report(node).filter(|r| r.role == Role::Primary)?;
        let view = report.cluster.as_ref()?;
        let end = End { address: node.clone(), id: view.my_id.clone() };
        Some(Self { end, report, view })
    }

    /// Whether it has come back with open slots and none of its own, after the cluster has forgotten it. It cannot take part
    /// in a move, and its reset closes them.
    fn is_left_over(&self, seen: &Observation) -> bool {
        let serving = || seen.views().filter(|view| !view.my_slots().is_empty());
        !self.view.open.is_empty()
            && self.view.my_slots().is_empty()
            && serving().next().is_some()
            && !serving().any(|view| view.knows(&self.end.id))
    }

    /// The slots that this node believes `other` owns.
    fn slots_ascribed_to(&self, other: &Self) -> SlotSet {
        self.view.peers.get(&other.end.id).map(|peer| peer.slots.clone()).unwrap_or_default()
    }
}

/// The reachable primaries of the cluster, including leavers.
fn slot_owners<'a>(q: &Situation<'a>) -> impl Iterator<Item = SlotOwner<'a>> {
    let (nodes, seen) = (q.cached.slot_owners.get_or_init(|| find_slot_owners(q)), q.seen);
    nodes.iter().filter_map(move |node| SlotOwner::seen(node, seen))
}

fn find_slot_owners(q: &Situation) -> Vec<Address> {
    // Leavers may have swapped addresses, or lost one to another cluster's node.
    let is_leaver = |view: &ClusterView| q.terms.leavers.values().any(|l| l.identity == view.my_id);
    let leavers = q.terms.leavers.keys().filter(|node| q.seen.view(node).is_some_and(is_leaver));
    let nodes: BTreeSet<&Address> = q.want.layout.members().into_iter().chain(leavers).collect();
    let owners = nodes.into_iter().filter_map(|node| SlotOwner::seen(node, q.seen));
    owners.filter(|owner| !owner.is_left_over(q.seen)).map(|owner| owner.end.address).collect()
}

/// The address of the primary that has or had this id, or of its successor.
fn resolve(q: &Situation, id: &ClusterNodeId) -> Option<Address> {
    if let Some(owner) = slot_owners(q).find(|p| p.end.id == *id) {
        return Some(owner.end.address);
    }
    let marked = q.seen.marks.iter().find_map(|m| {
        let ours = m.what.open_slots().is_some_and(|o| o.from == *id || o.to == *id);
        // Source and target each have their own mark.
        (ours && q.seen.view(&m.node).is_none_or(|v| v.my_id == *id)).then_some(&m.node)
    });
    let node = address_of(id, q.seen).or(marked)?;
    let of_node = |shard: &&PlannedShard| {
        shard.members_and_leavers().contains(node)
            || q.terms.lost.get(node) == Some(&shard.wanted.id)
    };
    q.shards.iter().find(of_node)?.primary.clone()
}

/// The node that was elected in place of this one in a shard that is being removed, which no wanted shard knows of.
fn successor_among_leavers(q: &Situation, id: &ClusterNodeId) -> Option<Address> {
    let former = q.terms.leavers.values().find(|leaver| leaver.identity == *id)?;
    let shard = former.removed_shard.map(|_| former.shard)?;
    let mut primaries = slot_owners(q).map(|owner| owner.end.address);
    primaries.find(|node| q.terms.leavers.get(node).is_some_and(|leaver| leaver.shard == shard))
}

/// Whether a primary's replicas know the commands of its atomic slot migrations. An older one skips
/// them, and so misses keys that arrive or keeps those that leave.
fn replicas_move_alike(owner: &SlotOwner, q: &Situation) -> bool {
    let follows = |report: &&Report| {
        let me = report.cluster.as_ref().and_then(ClusterView::me);
        me.is_some_and(|me| me.primary.as_ref() == Some(&owner.end.id))
    };
    let own = owner.report.capabilities().atomic_slots;
    let runs_another = |report: &&Report| {
        (report.flavor, report.version) != (owner.report.flavor, owner.report.version)
    };
    let mut replicas =
        q.seen.reports().map(|(_, report)| report).filter(runs_another).filter(follows);
    replicas.all(|replica| replica.capabilities().atomic_slots == own)
}

/// Valkey 8 does not survive the order of a switch, Redis 8.4 hides the keys of slots that are not its own, and no test
/// has shown what Redis 8.0 and 8.2 do.
fn can_copy(from: &SlotOwner, to: &SlotOwner, seen: &Observation) -> bool {
    let switches = |end: &SlotOwner| end.report.version.major < 8;
    switches(from)
        && switches(to)
        && (may_be_tapped(from.report) || !from.end.linked_replicas(seen).is_empty())
}

fn step(q: &Situation, from: &SlotOwner, to: &SlotOwner, slots: SlotSet) -> MoveSlots {
    let begun = from.view.open.iter().chain(&to.view.open).map(|o| o.slot);
    let begun =
        begun.collect::<SlotSet>().intersection(&slots).difference(&q.seen.slots_copied_by_reeve());
    let has_job = !from.view.jobs.is_empty() || !to.view.jobs.is_empty();
    let can = [from, to].map(|owner| {
        let own = owner.report.capabilities().atomic_slots;
        own.filter(|_| has_job || replicas_move_alike(owner, q))
    });
    let other_databases = from.report.statistics.uses_other_databases();
    // Valkey 9.1.2 passes an import on to the target's replicas in whichever database was written last. Moving key by key
    // avoids that, but only reaches database 0 of the source.
    let protects_replicas = can == [Some(MovedBy::Source); 2]
        && to.report.statistics.uses_other_databases()
        && !other_databases
        && !has_job
        && begun.is_empty();
    // A Redis target that answers NOREPLICAS to the keys of an import takes their slots all the same. It can lose a replica
    // at any moment, and `MIGRATE` deletes only the keys that have arrived.
    let may_demand_replicas = to.report.settings_error.is_some()
        || to.report.least_replicas().is_some_and(|least| least > 0);
    let may_drop_keys = can == [Some(MovedBy::Target); 2] && may_demand_replicas;
    // Such a copy is deleted by a command that a full node refuses.
    let copies_directly = q.terms.moving.copies_directly;
    let is_copying = q.terms.moving.copying.contains_key(&(from.end.id.clone(), to.end.id.clone()));
    let may_copy =
        q.terms.moving.may_copy && (!copies_directly || is_copying || room(from.report) != Some(0));
    let how = match can {
        _ if protects_replicas || may_drop_keys => MoveMethod::Keys,
        [Some(MovedBy::Source), Some(MovedBy::Source)] => MoveMethod::Atomic,
        [Some(MovedBy::Target), Some(MovedBy::Target)] => MoveMethod::Import,
        _ if may_copy && !other_databases && can_copy(from, to, q.seen) => MoveMethod::Copy,
        [Some(MovedBy::Source | MovedBy::Target) | None, _] => MoveMethod::Keys,
    };
    // A migration started key by key is finished key by key.
    let (how, slots) = match how {
        MoveMethod::Atomic | MoveMethod::Import if !begun.is_empty() => (MoveMethod::Keys, begun),
        MoveMethod::Copy if !begun.is_empty() => (MoveMethod::Keys, slots),
        how => (how, slots),
    };
    let big = q.terms.moving.big.iter().filter(|b| slots.contains(b.slot)).cloned().collect();
    let max_latency_ms = q.terms.moving.max_latency_ms;
    MoveSlots {
        from: from.end.clone(),
        to: to.end.clone(),
        slots,
        how,
        max_latency_ms,
        big,
        other_databases: other_databases
            && ![from.report, to.report].iter().all(|end| end.capabilities().moves_keep_databases),
        target_has_databases: protects_replicas,
        copies_directly,
        replicas: awaited_replicas(q, to),
        confirms: vec![],
    }
}

fn awaited_replicas(q: &Situation, target: &SlotOwner) -> BTreeSet<Address> {
    // A member that was dead before the plan is no longer in its layout; one that died since is `lost`.
    let is_expected =
        |node: &Address| q.terms.lost.contains_key(node) || q.want.layout.members().contains(node);
    replicas_to_await(target.view, is_expected, q.seen)
}

/// Restricts a move to `slots`, key by key; `None` if no slot remains.
fn part_of(step: MoveSlots, slots: &SlotSet) -> Option<MoveSlots> {
    let slots = step.slots.intersection(slots);
    (!slots.is_empty()).then_some(MoveSlots { slots, how: MoveMethod::Keys, ..step })
}
