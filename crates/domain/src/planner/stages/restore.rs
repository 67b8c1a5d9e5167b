//! A restore: applications are kept out, the data is written, and they are let in again. One that is given up is rolled
//! back first.

use std::collections::BTreeMap;

use super::sources::keeps_clients_out;
use crate::backups::memory_limits::{MEMORY_LIMIT, raised, staging_ceiling, true_limit};
use crate::model::restore::RestoreTerm;
use crate::model::{Address, Layout, SlotSet};
use crate::observed::kept_out::{WayBack, hold_only_restored_data, way_back_from_whole_restore};
use crate::observed::marks::is_half_restored;
use crate::observed::{Mark, MarkKind};
use crate::planner::question::Goal;
use crate::planner::situation::{Situation, Steps};
use crate::steps::load_data::{Destination, is_restored};
use crate::steps::{KeepClientsOut, LetClientsIn, LoadData, RollBack, SetTemporary, Step};

fn primaries<'a>(q: &'a Situation) -> Vec<&'a Address> {
    q.shards.iter().filter_map(|shard| shard.primary.as_ref()).collect()
}

fn restoring_marks<'a>(q: &'a Situation) -> impl Iterator<Item = &'a Mark> {
    q.seen.marks.iter().filter(|mark| mark.what.restoring().is_some())
}

fn destination(q: &Situation) -> Destination {
    let primaries: Vec<(Address, SlotSet)> = q
        .shards
        .iter()
        .filter_map(|shard| Some((shard.primary.clone()?, shard.state.served.clone())))
        .collect();
    let mut members: Vec<Address> = q.members().into_iter().cloned().collect();
    for Mark { node, .. } in restoring_marks(q) {
        if !members.contains(node) {
            members.push(node.clone());
        }
    }
    Destination { primaries, shards: q.shards.len(), members }
}

/// The restore that is still to be written.
fn pending<'a>(q: &'a Situation) -> Option<&'a RestoreTerm> {
    q.terms.kind.restore().filter(|term| q.goal == Goal::Converge && !is_restored(term, q.seen))
}

/// The `maxmemory` of a primary that would evict live keys for staged ones, although nobody has accepted that.
fn guarded_limit(q: &Situation, term: &RestoreTerm, node: &Address) -> Option<u64> {
    let is_at_risk = !term.is_whole() && !term.may_evict && q.seen.report(node)?.memory.evicts;
    true_limit(node, q.seen).filter(|_| is_at_risk)
}

fn way_back(q: &Situation) -> Option<WayBack> {
    restoring_marks(q).next()?;
    if pending(q).is_some() || q.want.layout == Layout::Gone {
        return None;
    }
    let is_given_up = q.terms.kind.restore().is_some_and(|term| term.is_given_up);
    let of_whole = || way_back_from_whole_restore(&primaries(q), q.seen).filter(|_| is_given_up);
    let is_staged = restoring_marks(q).filter_map(|mark| mark.what.restoring()).any(|it| it.staged);
    of_whole().or(is_staged.then_some(WayBack::RemoveStagedKeys))
}

/// The temporary `maxmemory` of a node. A rollback needs room too: the former keys may have filled the node to its limit.
#[must_use]
pub fn raised_memory_limit(q: &Situation, node: &Address) -> Option<(String, String)> {
    let term = q.terms.kind.restore()?;
    let limit = match (pending(q), way_back(q)) {
        (Some(_), _) | (_, Some(WayBack::RemoveStagedKeys)) => guarded_limit(q, term, node),
        (_, Some(WayBack::LoadSafetyCopy(_))) => true_limit(node, q.seen),
        (_, Some(WayBack::Empty) | None) => None,
    };
    let limit = limit.filter(|_| term.may_raise_memory_limit && primaries(q).contains(&node))?;
    Some((MEMORY_LIMIT.to_owned(), raised(limit).to_string()))
}

pub fn raise_memory_limits(q: &Situation) -> Steps {
    if q.terms.kind.restore().is_none() {
        return Ok(vec![]);
    }
    let step = |node: &Address| {
        let settings = [raised_memory_limit(q, node)?].into();
        Some(Step::SetTemporary(SetTemporary { node: node.clone(), settings }))
    };
    Ok(primaries(q).into_iter().filter_map(step).collect())
}

/// Replicas that die meanwhile must not hold the restore up, and get their turn when they are back.
pub fn keep_clients_out(q: &Situation) -> Steps {
    if !pending(q).is_some_and(|term| term.is_whole() && term.keeps_clients_out) {
        return Ok(vec![]);
    }
    let answering = q
        .members()
        .into_iter()
        .filter(|node| q.seen.report(node).is_some_and(|report| !report.loading));
    Ok(answering.map(|node| Step::KeepClientsOut(KeepClientsOut { node: node.clone() })).collect())
}

pub fn load(q: &Situation) -> Steps {
    let Some(term) = q.terms.kind.restore() else { return Ok(vec![]) };
    let primaries = primaries(q);
    let reports = || primaries.iter().filter_map(|node| q.seen.report(node));
    let keys = reports().map(|report| report.keys).fold(0, u64::saturating_add);
    let has_nothing_to_lose =
        is_half_restored(&q.seen.marks) && hold_only_restored_data(&primaries, q.seen);
    let ceiling = |node: &&Address| {
        let limit = guarded_limit(q, term, node)?;
        Some(((*node).clone(), staging_ceiling(limit, term.may_raise_memory_limit)))
    };
    let memory_ceilings: BTreeMap<Address, u64> = primaries.iter().filter_map(ceiling).collect();
    Ok(vec![Step::LoadData(LoadData {
        topology: q.want.name.clone(),
        term: term.clone(),
        destination: destination(q),
        held: (!has_nothing_to_lose).then_some(keys),
        holds_functions: reports().any(|report| report.functions),
        memory_ceilings,
    })])
}

pub fn roll_back(q: &Situation) -> Steps {
    let Some(way_back) = way_back(q) else { return Ok(vec![]) };
    let is_undone = |mark: &&Mark| {
        way_back != WayBack::RemoveStagedKeys || mark.what.restoring().is_some_and(|it| it.staged)
    };
    let marks = restoring_marks(q).filter(is_undone).cloned().collect();
    Ok(vec![Step::RollBack(RollBack { way_back, destination: destination(q), marks })])
}

/// Removes the keys that a restore has staged and could not remove itself. Other work does not wait for that.
pub fn remove_staged_keys(q: &Situation) -> Steps {
    let mut steps = roll_back(q)?;
    steps.retain(|step| step.action().check(q.seen).is_ok());
    Ok(steps)
}

/// After half a restore only a person lets them in, by a repair or a dissolve, which ask for consent.
pub fn let_clients_in(q: &Situation) -> Steps {
    let is_half = is_half_restored(&q.seen.marks);
    let is_given_up =
        (q.terms.gives_restore_up && !q.terms.unattended) || q.want.layout == Layout::Gone;
    if keeps_clients_out(q) || (is_half && (q.goal == Goal::WindDown || !is_given_up)) {
        return Ok(vec![]);
    }
    let step = |node: &Address| {
        let marks: Vec<MarkKind> = q
            .seen
            .marks_on(node)
            .map(|mark| mark.what.clone())
            .filter(MarkKind::is_of_running_restore)
            .collect();
        let half_restored = is_half.then(|| q.want.name.clone());
        (!marks.is_empty())
            .then(|| Step::LetClientsIn(LetClientsIn { node: node.clone(), marks, half_restored }))
    };
    Ok(q.seen.reports().filter_map(|(node, _)| step(node)).collect())
}
