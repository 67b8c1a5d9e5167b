//! The beginning and the end of a copy. In between it needs no plan.

use crate::model::source::{BeginTerm, CopyTerm, EndTerm, Ending};
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::{Address, Layout, SourceSpec};
use crate::observed::marks::{CopyMark, copy_of};
use crate::observed::{Mark, MarkKind};
use crate::planner::question::Goal;
use crate::planner::situation::{Situation, Steps};
use crate::steps::{BeginCopy, EndCopy, KeepClientsOut, LiftFence, ReleaseExpiries, Step};

fn beginning<'a>(q: &'a Situation) -> Option<(&'a BeginTerm, &'a SourceSpec)> {
    let Some(CopyTerm::Begin(term)) = q.terms.copy.as_deref() else { return None };
    Some((term, q.want.spec.source()?)).filter(|_| q.goal == Goal::Converge)
}

/// Whether the topology is a copy, or is about to become one.
pub fn keeps_clients_out(q: &Situation) -> bool {
    beginning(q).is_some() || copy_of(&q.seen.marks).is_some()
}

fn marks_where(q: &Situation, is_meant: impl Fn(&MarkKind) -> bool) -> Vec<Mark> {
    q.seen.marks.iter().filter(|mark| is_meant(&mark.what)).cloned().collect()
}

/// Also from members that join a copy.
pub fn keep_clients_out(q: &Situation) -> Steps {
    if !keeps_clients_out(q) {
        return Ok(vec![]);
    }
    let answering = q
        .members()
        .into_iter()
        .filter(|node| q.seen.report(node).is_some_and(|report| !report.loading));
    Ok(answering.map(|node| Step::KeepClientsOut(KeepClientsOut { node: node.clone() })).collect())
}

pub fn begin(q: &Situation) -> Steps {
    let present = copy_of(&q.seen.marks);
    let asked = beginning(q).map(|(term, source)| CopyMark {
        asked_at: term.asked_at,
        source: Box::new(source.clone()),
        copies_functions: term.has_foreign_functions || source.topology.is_some(),
    });
    let Some(copy) = asked.or_else(|| present.cloned()) else { return Ok(vec![]) };
    let is_new = present != Some(&copy);
    let keys = |node: &Address| q.seen.report(node).map(|report| report.keys);
    let primaries: Vec<Address> =
        q.shards.iter().filter_map(|shard| shard.primary.clone()).collect();
    // What cannot be seen may be there.
    let has_keys =
        primaries.len() < q.shards.len() || primaries.iter().any(|node| keys(node) != Some(0));
    let has_functions = |node: &Address| q.seen.report(node).is_some_and(|report| report.functions);
    let holds_functions = copy.copies_functions && primaries.iter().any(has_functions);
    let is_outdated = |what: &MarkKind| {
        what.copy().is_some_and(|other| *other != copy)
            || matches!(
                what,
                MarkKind::Restoring(_) | MarkKind::ExpiriesHeld | MarkKind::TookOver(_)
            )
    };
    Ok(vec![Step::BeginCopy(BeginCopy {
        topology: q.want.name.clone(),
        members: q.members().into_iter().cloned().collect(),
        held: primaries.iter().filter_map(keys).fold(0, u64::saturating_add),
        overwritten: if is_new && (has_keys || holds_functions) { primaries } else { vec![] },
        holds_functions,
        has_foreign_functions: is_new && copy.copies_functions && copy.source.topology.is_none(),
        outdated: marks_where(q, is_outdated),
        copy,
    })])
}

pub fn end(q: &Situation) -> Steps {
    let Some(copy) = copy_of(&q.seen.marks) else { return Ok(vec![]) };
    let term = match q.terms.copy.as_deref() {
        _ if q.want.layout == Layout::Gone => EndTerm {
            ending: Ending::Dissolved,
            source: copy.source.described(),
            reversed: None,
            cross_slot: Default::default(),
        },
        Some(CopyTerm::End(term)) => term.clone(),
        Some(CopyTerm::Begin(_)) | None => return Ok(vec![]),
    };
    Ok(vec![Step::EndCopy(EndCopy {
        topology: q.want.name.clone(),
        term,
        marks: marks_where(q, |what| what.copy().is_some()),
    })])
}

/// Lifts the fence of a former source where a request names the setting, or where no application can write anyway: in a
/// topology that is dissolved or has become a copy, and on nodes that have left.
pub fn lift_fence(q: &Situation) -> Steps {
    let mut marks = marks_where(q, |what| what.cut_over_fence().is_some());
    let is_closed = q.want.layout == Layout::Gone || copy_of(&q.seen.marks).is_some();
    let is_asked = q.terms.former_settings.values().any(|named| named.contains_key(MIN_REPLICAS));
    let has_left = |node: &Address| {
        !q.want.layout.members().contains(node)
            && !q.terms.apart.contains(node)
            && q.seen.report(node).is_none_or(|report| report.keys == 0 || !report.serves())
    };
    marks.retain(|mark| is_closed || is_asked || has_left(&mark.node));
    if marks.is_empty() {
        return Ok(vec![]);
    }
    let (topology, lets_writers_in) = (q.want.name.clone(), is_asked && !is_closed);
    Ok(vec![Step::LiftFence(LiftFence { topology, marks, lets_writers_in })])
}

pub fn release(q: &Situation) -> Steps {
    let marks = marks_where(q, |what| *what == MarkKind::ExpiriesHeld);
    if marks.is_empty() || keeps_clients_out(q) || q.want.layout == Layout::Gone {
        return Ok(vec![]);
    }
    let reversed = match q.terms.copy.as_deref() {
        Some(CopyTerm::End(term)) => term.reversed.clone(),
        Some(CopyTerm::Begin(_)) | None => None,
    };
    let primaries = q
        .shards
        .iter()
        .filter_map(|shard| shard.primary.as_ref().or(shard.wanted.members.first()))
        .cloned()
        .collect();
    Ok(vec![Step::ReleaseExpiries(ReleaseExpiries { primaries, marks, reversed })])
}
