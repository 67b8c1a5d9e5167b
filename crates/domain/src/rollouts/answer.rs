//! The result of an action on a plan, and its effect on the rollout member.

use super::rollout::{Member, MemberState, Rollout};
use crate::model::id::PlanId;

#[derive(Debug)]
pub enum Answer {
    /// The plan could not be created. `awaits_other_plan` means that it may be possible once another plan
    /// has ended.
    Refused { plan: PlanId, why: String, awaits_other_plan: bool },
    /// The plan was asked to resume; `why` is set if it could not.
    Resumed { plan: PlanId, why: Option<String> },
}

/// Records the result on the plan's member.
pub fn note(rollout: &mut Rollout, answer: Answer) {
    let (Answer::Refused { plan, .. } | Answer::Resumed { plan, .. }) = &answer;
    let is_it = |member: &&mut Member| member.plan == Some(*plan);
    let Some(member) = rollout.members.iter_mut().find(is_it) else { return };
    match answer {
        Answer::Refused { why, awaits_other_plan, .. } => {
            member.why = Some(why);
            if !awaits_other_plan && member.state == MemberState::Running {
                (member.state, member.plan) = (MemberState::Failed, None);
            }
        }
        // If the plan pauses again, it needs an operator.
        Answer::Resumed { why, .. } => {
            member.is_held = false;
            member.why = why.or(member.why.take());
        }
    }
}
