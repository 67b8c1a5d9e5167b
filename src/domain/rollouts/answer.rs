//! What came of asking a plan for something, and what that means for its topology in the rollout.

use super::rollout::{Member, MemberState, Rollout};
use crate::domain::model::id::PlanId;

#[derive(Debug)]
pub enum Answer {
    /// It could not be made. `is_early` says that it may be possible when another plan has ended.
    Refused { plan: PlanId, why: String, is_early: bool },
    /// It was asked to go on, and does so or says why not.
    Resumed { plan: PlanId, why: Option<String> },
}

/// Notes what came of it on the topology.
pub fn note(rollout: &mut Rollout, answer: Answer) {
    let (Answer::Refused { plan, .. } | Answer::Resumed { plan, .. }) = &answer;
    let is_it = |member: &&mut Member| member.plan == Some(*plan);
    let Some(member) = rollout.members.iter_mut().find(is_it) else { return };
    match answer {
        Answer::Refused { why, is_early, .. } => {
            member.why = Some(why);
            if !is_early && member.state == MemberState::Running {
                (member.state, member.plan) = (MemberState::Failed, None);
            }
        }
        // Where it waits again, a person has to look.
        Answer::Resumed { why, .. } => {
            member.is_held = false;
            member.why = why.or(member.why.take());
        }
    }
}
