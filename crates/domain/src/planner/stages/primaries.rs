//! Changes of primary, and what a change that was left half-way needs.
//!
//! A cluster votes for the next primary; outside of clusters Reeve hands the role over itself, or has a
//! Sentinel do it ([`sentinels`](super::sentinels)).

use std::collections::BTreeMap;

use super::restarts;
use crate::model::PlanKind;
use crate::model::{Address, FailoverMethod, PrimaryChange};
use crate::observed::cluster::{has_lost_its_place, slots_forgotten_in_failover, unaware_voters};
use crate::observed::ledger::key_counts::{are_any_missing, are_many_missing};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::nodes::condition::Condition;
use crate::observed::replicas::candidates::{expected, graceful_change, is_behind};
use crate::observed::replicas::new_links::followable;
use crate::observed::single_shard::{is_emptied, is_hand_over_stuck};
use crate::observed::successors::choice::best;
use crate::observed::{ClusterView, Mark, MarkKind, PausedMark};
use crate::planner::situation::{PlannedShard, Situation, Steps, stop_at};
use crate::steps::Step;
use crate::steps::action::{Blocker, Readiness};
use crate::steps::await_sync::AwaitSync;
use crate::steps::bump_epoch::BumpEpoch;
use crate::steps::fail_over::{FailOver, is_slow_to_yield, is_under_way};
use crate::steps::hand_over::HandOver;
use crate::steps::hold_writes::HoldWrites;
use crate::steps::meet::Meet;
use crate::steps::release_writes::ReleaseWrites;

/// The change of primary that a shard still needs. If another node took over meanwhile, the plan
/// accepts it, unless it is a leaver or next to restart.
#[must_use]
pub fn pending_change(q: &Situation, shard: &PlannedShard) -> Option<PrimaryChange> {
    let leads = shard.state.agreed_primary();
    match q.terms.primary_changes.get(&shard.wanted.id) {
        Some(change) if leads.is_none_or(|p| *p == change.from || *p == change.to) => {
            Some(change.clone())
        }
        Some(_) | None => {
            successor_of_leaver(q, shard, leads?).or_else(|| restarts::successor(q, shard, leads?))
        }
    }
}

/// The failover away from a leaver that became primary during the plan.
fn successor_of_leaver(
    q: &Situation,
    shard: &PlannedShard,
    from: &Address,
) -> Option<PrimaryChange> {
    // A plan that only changes primaries lists leavers, but removes none.
    let report = q.seen.report(from).filter(|_| !q.terms.kind.only_changes_primaries())?;
    let identity = report.identity();
    // A non-cluster node's identity changes with every restart.
    let leaves = q.terms.leavers.get(from).is_some_and(|leaver| {
        if q.is_cluster() {
            leaver.identity == identity
        } else {
            !shard.wanted.members.contains(from)
        }
    });
    let (method, spec) = (FailoverMethod::Graceful, &q.want.spec);
    let members = &shard.wanted.members;
    let best_of = |nodes: &[Address]| best(nodes, spec, from, &identity, method, q.seen).ok();
    let followable = leaves.then(|| followable(members, shard.wanted, &q.want.spec, q.seen))?;
    let fit = best_of(&followable).or_else(|| best_of(members));
    // If no member is fit yet, wait for the first.
    let to = fit.or_else(|| members.first().cloned())?;
    graceful_change(from, to, q.seen)
}

/// Stops a forced failover whose successor has restarted without its keys or from older files. The
/// other members would copy it.
pub fn refuse_emptied_successor(q: &Situation) -> Steps {
    let blocker = |shard: &PlannedShard| {
        let PrimaryChange { from, to, to_run_id, .. } = pending_change(q, shard)?;
        let report = q.seen.report(&to).filter(|report| !report.loading)?;
        if report.run_id == to_run_id? {
            return None;
        }
        let has_more = |node: &&Address| {
            q.seen.report(node).is_some_and(|other| {
                // An append-only file stores no offset, so only the keys show what it lacks.
                let is_older = !report.replication.link_up
                    && is_behind(report, other)
                    && (report.replication.offset > 1 || are_any_missing(other.keys, report.keys));
                let is_rival = **node != from && !q.seen.follows(node, &to);
                other.keys > 0 && (report.keys == 0 || (is_rival && is_older))
            })
        };
        let holder = shard.members_and_leavers().iter().find(has_more)?;
        let how = if report.keys == 0 { "without keys" } else { "from older files" };
        Some(Blocker {
            code: "would_be_emptied",
            why: format!(
                "{to} has restarted {how} since it was chosen, and {holder} would replicate it"
            ),
            node: Some(to),
            recovery: "Ask for a failover to a node that has the keys, or for a repair if the primary answers.",
        })
    };
    stop_at(q.shards.iter().find_map(blocker))
}

/// Stops an automatic failover if the primary serves again before its successor was told to take over. Clients are back
/// there, and would lose what they write. If it came back with less than the successor has, the failover saves more.
pub fn refuse_returned_primary(q: &Situation) -> Steps {
    let blocker = |shard: &PlannedShard| {
        let PrimaryChange { from, to, .. } = pending_change(q, shard)?;
        let successor = q.seen.report(&to).filter(|_| q.seen.follows(&to, &from))?;
        let is_back = match Condition::of(&from, q.seen) {
            Condition::Well(old) => {
                let has_lost_data = is_emptied(&from, q.seen)
                    || is_only_copy(&to, q.seen)
                    || are_many_missing(successor.lasting_keys(), old.keys);
                old.serves() && old.keys > 0 && !has_lost_data
            }
            condition => condition.may_serve_unseen(),
        };
        (is_back && !is_under_way(shard.wanted.id, &to, q.seen)).then(|| Blocker {
            code: "old_primary_answers",
            why: format!("{from} is back, so {to} does not take over"),
            node: Some(from),
            recovery: "Do not retry this plan. Follow the topology's findings, if it has any, and see in that node's log why it was gone.",
        })
    };
    stop_at(
        q.shards.iter().filter(|_| q.terms.kind == PlanKind::ReplaceGonePrimary).find_map(blocker),
    )
}

/// Stops a graceful failover that has not begun if somebody else has opened a slot of its primary.
/// Reeve's own open slots belong to a plan that closes them before this one begins.
pub fn refuse_open_slots(q: &Situation) -> Steps {
    let ours = q.seen.slots_opened_by_reeve();
    let blocker = |shard: &PlannedShard| {
        let PrimaryChange { from, to, method, .. } = pending_change(q, shard)?;
        if method.is_forced() || q.is_primary(&to) || is_under_way(shard.wanted.id, &to, q.seen) {
            return None;
        }
        let open = slots_forgotten_in_failover(&from, q.seen);
        let slot = open.into_iter().find(|slot| !ours.contains(*slot))?;
        Some(Blocker {
            code: "open_slot",
            why: format!(
                "slot {slot} is half-way at {from}, and after a failover clients would not find all its keys"
            ),
            node: Some(from),
            recovery: "Let that move end, or have a repair finish it. Then retry the plan.",
        })
    };
    stop_at(q.shards.iter().find_map(blocker))
}

/// Bumps a primary's epoch if other nodes still assign its slots to a failed node with an equal or
/// greater epoch. A node that only Reeve cannot reach is not failed: it may serve the slots.
pub fn raise_epochs(q: &Situation) -> Steps {
    let mut steps = Vec::new();
    let concerned = |s: &&PlannedShard| {
        q.is_cluster()
            && (!q.terms.kind.only_changes_primaries()
                || q.terms.primary_changes.contains_key(&s.wanted.id))
    };
    let failed: Vec<_> = q.seen.gossip().filter(|(_, peer)| peer.failed).collect();
    for shard in q.shards.iter().filter(concerned) {
        let claims = |m: &&Address| {
            let serves = |v: &ClusterView| !v.my_slots().intersection(&shard.slots).is_empty();
            q.is_primary(m) && q.seen.view(m).is_some_and(serves) && !has_lost_its_place(m, q.seen)
        };
        let claimants: Vec<&Address> = shard.members_and_leavers().iter().filter(claims).collect();
        let ([node], Some(view)) =
            (claimants.as_slice(), claimants.first().and_then(|n| q.seen.view(n)))
        else {
            continue;
        };
        let stale_epoch = failed
            .iter()
            .copied()
            .filter(|(id, p)| **id != view.my_id && p.epoch >= view.my_epoch)
            .filter(|(id, _)| q.seen.by_cluster_id(id).is_none())
            .filter(|(_, p)| !p.slots.intersection(&view.my_slots()).is_empty())
            .map(|(_, p)| p.epoch)
            .max();
        if let Some(above) = stale_epoch {
            steps.push(Step::BumpEpoch(BumpEpoch { node: (*node).clone(), above }));
        }
    }
    Ok(steps)
}

/// A primary must know a replica before it can vote for it or hand over to it.
pub fn introduce_successors(q: &Situation) -> Steps {
    let mut steps = Vec::new();
    for PrimaryChange { from, to, method, .. } in
        q.shards.iter().filter_map(|shard| pending_change(q, shard))
    {
        let meet = |node: &Address| Step::Meet(Meet::new(node, vec![to.clone()]));
        steps.extend(unaware_voters(&to, q.seen).into_iter().map(meet));
        let has_forgotten = |(old, new): (&ClusterView, &ClusterView)| {
            new.knows(&old.my_id) && !old.knows(&new.my_id)
        };
        if !method.is_forced()
            && q.seen.view(&from).zip(q.seen.view(&to)).is_some_and(has_forgotten)
            && q.seen.follows(&to, &from)
        {
            steps.push(meet(&from));
        }
        // One shard at a time, since a node can have only one `Meet` step.
        if !steps.is_empty() {
            break;
        }
    }
    Ok(steps)
}

/// The failovers of a cluster that are still to be made, one at a time. Each primary has one vote in an epoch, so
/// elections at the same time compete for votes, and one that fails has paused writes for nothing.
pub fn fail_over(q: &Situation) -> Steps {
    let mut steps = Vec::new();
    for step in q.shards.iter().filter_map(|shard| fail_over_step(q, shard)) {
        let done = step.action().is_done(q.seen);
        steps.push(step);
        if !done {
            break;
        }
    }
    Ok(steps)
}

fn fail_over_step(q: &Situation, shard: &PlannedShard) -> Option<Step> {
    let change = pending_change(q, shard)?;
    Some(Step::FailOver(FailOver {
        shortfalls: restarts::shortfalls(q, shard, &change.from, &change.to),
        shard: shard.wanted.id,
        index: shard.wanted.index,
        slots: change.slots,
        from: change.from,
        from_id: change.from_id,
        to: change.to,
        method: change.method,
        expected_ms: change.expected_ms,
    }))
}

/// Waits for cluster failovers already started. The nodes continue them for some seconds regardless
/// of the plan, and the next plan should find them finished.
pub fn await_begun_fail_over(q: &Situation) -> Steps {
    let yielding = slow_to_yield(q);
    let is_begun = |shard: &&PlannedShard| {
        let change = q.terms.primary_changes.get(&shard.wanted.id);
        change.is_some_and(|change| is_under_way(shard.wanted.id, &change.to, q.seen))
            || shard.members_and_leavers().iter().any(|node| yielding.contains(&node))
    };
    let steps = q.shards.iter().filter(is_begun).filter_map(|shard| fail_over_step(q, shard));
    Ok(steps.filter(|step| step.action().check(q.seen) != Ok(Readiness::Ready)).collect())
}

/// After a cluster failover, waits until the reachable members replicate from the new primary. A
/// node that came back without its files has a new id, and a repair has to add it first.
pub fn await_followers(q: &Situation) -> Steps {
    let mut steps = Vec::new();
    for shard in q.shards.iter().filter(|s| q.terms.primary_changes.contains_key(&s.wanted.id)) {
        let members = &shard.wanted.members;
        let leads = shard.state.agreed_primary().filter(|node| members.contains(node));
        let Some(primary) = leads else { continue };
        let is_new = |node: &Address| q.seen.marks_on(node).any(|m| m.what.identity().is_some());
        // A member is blank if the plan that was to add it broke off.
        let has_joined = |node: &Address| q.seen.report(node).is_some_and(|r| !r.is_blank());
        let others = members.iter().filter(|m| *m != primary && has_joined(m));
        // The cluster may have given a replica to another shard.
        let foreign = q.shards.iter().filter(|other| other.wanted.id != shard.wanted.id);
        let foreign: Vec<&Address> = foreign.filter_map(|other| other.primary.as_ref()).collect();
        let is_lent = |node: &Address| foreign.iter().any(|other| q.seen.follows(node, other));
        let others = others.filter(|m| !is_new(m) && !is_lent(m) && !q.terms.cut_off.contains(*m));
        steps.extend(others.map(|node| {
            Step::AwaitSync(AwaitSync { node: node.clone(), primary: primary.clone() })
        }));
    }
    Ok(steps)
}

/// The change of primary that Reeve makes itself, outside of clusters and without Sentinels.
pub fn hand_over(q: &Situation) -> Steps {
    let Some(shard) = q.single_shard() else { return Ok(vec![]) };
    let done = |step: &HandOver| {
        shard.state.agreed_primary() == Some(&step.to) && !step.is_still_on_trial(q.seen)
    };
    let step = |change: PrimaryChange| {
        let forced = change.method.is_forced();
        let step = hand_over_step(q, shard, &change.from, &change.to, forced);
        HandOver { expected_ms: change.expected_ms, ..step }
    };
    let step = pending_change(q, shard).map(step).filter(|step| !done(step));
    Ok(step.map(Step::HandOver).into_iter().collect())
}

/// Resumes a hand-over interrupted between demoting the old primary and promoting the new one, when
/// no node accepts writes.
pub fn resume_hand_over(q: &Situation) -> Steps {
    let Some(shard) = q.single_shard() else { return Ok(vec![]) };
    let step = |mark: &Mark| {
        let (from, deposed) = (&mark.node, mark.what.deposed()?);
        let step = || hand_over_step(q, shard, from, &deposed.successor, deposed.forced);
        let is_next =
            is_hand_over_stuck(from, q.seen) && q.seen.has_yielded(from, &deposed.successor);
        is_next.then(|| Step::HandOver(step()))
    };
    Ok(q.seen.marks.iter().find_map(step).into_iter().collect())
}

fn hand_over_step(
    q: &Situation,
    shard: &PlannedShard,
    from: &Address,
    to: &Address,
    forced: bool,
) -> HandOver {
    let method = if forced { FailoverMethod::Force } else { FailoverMethod::Graceful };
    let follows = |node: &&Address| *node != from && *node != to && q.seen.follows(node, from);
    HandOver {
        shard: shard.wanted.id,
        index: shard.wanted.index,
        from: from.clone(),
        to: to.clone(),
        method,
        others: shard.members_and_leavers().iter().filter(follows).cloned().collect(),
        expected_ms: expected(method, from, to, q.seen),
        restarts: restarts::is_due(q, from),
        leaves: q.terms.leavers.contains_key(from) && !q.terms.kind.only_changes_primaries(),
        shortfalls: restarts::shortfalls(q, shard, from, to),
    }
}

/// Pauses writes on a primary that is being replaced, until it is a replica.
pub fn hold_writes(q: &Situation) -> Steps {
    let step = |node: &Address| {
        Step::HoldWrites(HoldWrites {
            node: node.clone(),
            during_election: q.is_cluster(),
            deposes: None,
        })
    };
    Ok(match q.single_shard() {
        Some(shard) => {
            let deposed = shard.wanted.members.iter().filter(|node| q.is_deposed_primary(node));
            deposed.map(step).collect()
        }
        None => slow_to_yield(q).into_iter().map(step).collect(),
    })
}

/// The primaries of a cluster whose failover by this plan takes long.
fn slow_to_yield<'a>(q: &'a Situation) -> Vec<&'a Address> {
    if q.seen.marks.iter().all(|mark| mark.what.hold().is_none()) {
        return vec![];
    }
    let mut slow = Vec::new();
    for shard in &q.shards {
        let change = q.terms.primary_changes.get(&shard.wanted.id);
        let is_to_yield = |node: &Address| {
            change.is_some_and(|change| change.from == *node)
                || q.terms.leavers.contains_key(node)
                || restarts::is_due(q, node)
        };
        slow.extend(
            shard.members_and_leavers().iter().filter(|node| {
                is_to_yield(node) && is_slow_to_yield(shard.wanted.id, node, q.seen)
            }),
        );
    }
    slow
}

/// Ends pauses of writes that nothing needs any more.
pub fn release_writes(q: &Situation) -> Steps {
    let mut pauses: BTreeMap<&Address, Vec<PausedMark>> = BTreeMap::new();
    let yielding = slow_to_yield(q);
    for mark in q.reachable_marks() {
        if let MarkKind::Paused(pause) = &mark.what
            && q.seen.report(&mark.node).is_some()
            && !q.is_deposed_primary(&mark.node)
            && !yielding.contains(&&mark.node)
        {
            pauses.entry(&mark.node).or_default().push(pause.clone());
        }
    }
    let step = |(node, pauses): (&Address, _)| {
        Step::ReleaseWrites(ReleaseWrites { node: node.clone(), pauses })
    };
    Ok(pauses.into_iter().map(step).collect())
}
