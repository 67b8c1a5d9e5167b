//! A restore: applications are kept out, the data is written, and they are let in again.

use super::sources::keeps_clients_out;
use crate::model::{Address, Layout};
use crate::observed::MarkKind;
use crate::observed::marks::is_half_restored;
use crate::planner::question::Goal;
use crate::planner::situation::{Situation, Steps};
use crate::steps::{KeepClientsOut, LetClientsIn, LoadData, Step};

fn load_step(q: &Situation) -> Option<Step> {
    let term = q.terms.kind.restore()?.clone();
    let primaries: Vec<_> = q
        .shards
        .iter()
        .filter_map(|shard| Some((shard.primary.clone()?, shard.state.served.clone())))
        .collect();
    let held = primaries
        .iter()
        .filter_map(|(node, _)| q.seen.report(node))
        .map(|report| report.keys)
        .fold(0, u64::saturating_add);
    let marked =
        q.seen.marks.iter().filter(|mark| mark.what == MarkKind::Restoring).map(|mark| &mark.node);
    let mut members: Vec<Address> = q.members().into_iter().cloned().collect();
    members.extend(marked.filter(|node| !members.contains(node)).cloned().collect::<Vec<_>>());
    let held = (!is_half_restored(&q.seen.marks)).then_some(held);
    Some(Step::LoadData(LoadData {
        topology: q.want.name.clone(),
        term,
        primaries,
        shards: q.shards.len(),
        members,
        held,
    }))
}

/// Replicas that die meanwhile must not hold the restore up, and get their turn when they are back.
pub fn keep_clients_out(q: &Situation) -> Steps {
    let is_due =
        q.terms.kind.restore().is_some_and(|term| term.is_whole() && term.keeps_clients_out);
    if !is_due || load_step(q).is_some_and(|step| step.action().is_done(q.seen)) {
        return Ok(vec![]);
    }
    let answering = q
        .members()
        .into_iter()
        .filter(|node| q.seen.report(node).is_some_and(|report| !report.loading));
    Ok(answering.map(|node| Step::KeepClientsOut(KeepClientsOut { node: node.clone() })).collect())
}

pub fn load(q: &Situation) -> Steps {
    Ok(load_step(q).into_iter().collect())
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
