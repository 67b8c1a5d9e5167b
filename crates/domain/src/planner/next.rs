//! The next steps: what is ready now, what has to be waited for, or what keeps the plan from going on.

use std::collections::BTreeSet;

use super::question::Question;
use super::situation::Situation;
use super::stages;
use super::stages::marks::is_of_leaver;
use crate::gate;
use crate::model::{Address, WaitingFor, Warning, hazard};
use crate::observed::cluster::functions::warning_of;
use crate::observed::{Mark, Observation};
use crate::steps::Step;
use crate::steps::action::{Blocker, Obstacle, Readiness, StepKey, Wait};
use crate::steps::move_slots::MoveSlots;

/// What to do now.
#[derive(Debug, Clone, PartialEq)]
pub enum Next {
    /// Nothing is left.
    Converged,
    /// These steps are ready and touch no node in common.
    Act(Vec<Step>),
    /// Nothing is ready until these waits end.
    Wait(Vec<(Step, Wait)>),
    Stuck(Vec<Blocker>),
}

#[must_use]
pub fn next(question: &Question) -> Next {
    next_in(&Situation::new(question), &BTreeSet::new())
}

/// Like `next`, but skips abandoned steps so that they do not hold up later stages.
#[must_use]
pub fn next_without(question: &Question, abandoned: &BTreeSet<StepKey>) -> Next {
    next_in(&Situation::new(question), abandoned)
}

pub(super) fn next_in(situation: &Situation, abandoned: &BTreeSet<StepKey>) -> Next {
    for stage in stages::stages(situation) {
        let mut steps = match stage(situation) {
            Ok(steps) => steps,
            Err(blockers) => return Next::Stuck(blockers),
        };
        if !abandoned.is_empty() {
            steps.retain(|step| !abandoned.contains(&step.action().key()));
        }
        let (mut ready, mut waits, mut blockers) = (Vec::new(), Vec::new(), Vec::new());
        let mut busy: BTreeSet<Address> = BTreeSet::new();
        for step in steps {
            // A shard being emptied has a move to every other shard, and only the first can run
            // now.
            let is_busy =
                |m: &MoveSlots| [&m.from, &m.to].iter().any(|e| busy.contains(&e.address));
            if step.moves().is_some_and(is_busy) {
                continue;
            }
            match step.action().check(situation.seen) {
                Ok(Readiness::Done) => {}
                Err(Obstacle::Waiting(wait)) => waits.push((step, wait)),
                Err(Obstacle::Blocked(blocker)) => blockers.push(blocker),
                Ok(Readiness::Ready) => {
                    let nodes = step.action().nodes();
                    if nodes.iter().all(|n| !busy.contains(n)) {
                        busy.extend(nodes);
                        ready.push(step);
                    }
                }
            }
        }
        blockers.extend(lapsed_consent(&ready, situation));
        if !blockers.is_empty() {
            return Next::Stuck(blockers);
        }
        if !ready.is_empty() {
            return Next::Act(ready);
        }
        let is_dispensable = |(step, wait): &(Step, Wait)| {
            let is_full_copy =
                matches!(step, Step::AwaitSync(_)) && wait.reason == WaitingFor::Sync;
            is_full_copy && !situation.policy.awaits_full_copies
        };
        if !waits.iter().all(is_dispensable) {
            return Next::Wait(waits);
        }
    }
    Next::Converged
}

/// Stops steps that would discard other or much more data than was shown when its loss was accepted.
fn lapsed_consent(steps: &[Step], q: &Situation) -> Option<Blocker> {
    let hazards = || steps.iter().flat_map(|step| gate::hazards(step, q.seen));
    let is_discarded = |node: &&Address| hazards().any(|it| it.id == hazard::discard(node));
    let node = q.terms.lapsed_discards(q.seen).find(is_discarded)?;
    Some(Blocker {
        code: "node_has_keys",
        node: Some(node.clone()),
        why: format!(
            "{node} was restarted or has gained many keys since the loss of its data was accepted, or another server has its address"
        ),
        recovery: "Look at what it holds now. If that may be lost too, retry the plan and accept the loss again.",
    })
}

/// Marks that can be deleted: what they record is gone from the nodes, and nothing needs them.
#[must_use]
pub fn settled_marks(question: &Question) -> Vec<Mark> {
    if question.seen.marks.is_empty() {
        return vec![];
    }
    settled_marks_in(&Situation::new(question))
}

pub(super) fn settled_marks_in(situation: &Situation) -> Vec<Mark> {
    let mut settled = stages::settled_marks(situation);
    settled.retain(|mark| !is_of_leaver(situation, mark));
    settled
}

/// The marks on removed nodes, which are deleted only when nothing else is left to do. Without its
/// mark, a single write from a stale client would make such a node a second primary.
#[must_use]
pub fn last_marks(question: &Question) -> Vec<Mark> {
    if question.terms.leavers.is_empty() || question.seen.marks.is_empty() {
        return vec![];
    }
    let situation = Situation::new(question);
    let mut settled = stages::settled_marks(&situation);
    settled.retain(|mark| is_of_leaver(&situation, mark));
    settled
}

/// Whether all nodes agree on the wanted state. Agreement alone is not enough: nodes that have not
/// been given their roles yet agree too.
#[must_use]
pub fn has_formed(question: &Question) -> bool {
    stages::has_formed(&Situation::new(question))
}

/// Whether a look has to read the function libraries, which is its slowest part.
#[must_use]
pub fn compares_functions(question: &Question) -> bool {
    stages::functions::needs_libraries(&Situation::new(question))
}

/// Whether ACL users are about to change, so a look has to re-read them and their connections.
#[must_use]
pub fn changes_users(question: &Question) -> bool {
    stages::users::are_due(&Situation::new(question))
}

/// The rights that each ACL user gains or loses, if the plan is about users.
#[must_use]
pub fn user_changes(question: &Question) -> Vec<Warning> {
    stages::users::changes(&Situation::new(question))
}

/// Warns if a node that gets its first slots will lack a function library, because only some of the
/// other primaries have it.
#[must_use]
pub fn differing_functions(question: &Question) -> Option<Warning> {
    warning_of(&stages::functions::disputed(&Situation::new(question)))
}

/// The steps that are done although the database has them as not started, and that only Reeve's
/// commands can complete. They prove that the nodes are ahead of the database, as after a restore
/// from backup.
#[must_use]
pub fn ahead_of_record(pending: &[Step], seen: &Observation) -> Vec<StepKey> {
    let actions = pending.iter().map(Step::action).filter(|action| action.needs_our_command());
    actions.filter(|action| action.is_done(seen)).map(|action| action.key()).collect()
}
