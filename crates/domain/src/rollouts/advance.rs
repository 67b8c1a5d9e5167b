//! Decides a rollout's next actions from the state of its plans.

use std::collections::BTreeMap;

use chrono::{DateTime, SecondsFormat, TimeDelta, Utc};

use super::rollout::{Member, MemberState, Rollout, RolloutState};
use super::window::{Window, any_is_open};
use crate::model::id::{PlanId, TopologyId};
use crate::model::plan::{PlanState, Requested, WaitingFor};
use crate::model::plan_kind::RestartMethod;
use crate::model::text::list;
use crate::operations::Intent;

/// The default time limit for an external job to restart a node.
const HOOK_SECONDS: u32 = 15 * 60;
/// How many topologies a pause explains at most, and how many troubles of each.
const REASONS_SHOWN: usize = 10;
/// How long it takes at most until keepers are at work again after a break, and have opened their findings.
const TROUBLE_SHOWS_WITHIN: TimeDelta = TimeDelta::seconds(30);

/// The observed state on which a rollout's decisions are based.
#[derive(Debug, Clone, Default)]
pub struct Seen {
    pub now: DateTime<Utc>,
    /// Since when rollouts are looked after without a break, such as a restart of Reeve or an outage of its database.
    pub attended_since: DateTime<Utc>,
    /// The rollout's plans that have been stored.
    pub plans: BTreeMap<PlanId, SeenPlan>,
    /// Stop conditions that topologies have hit since they were changed.
    pub trouble: BTreeMap<TopologyId, Vec<String>>,
    /// The topologies that other rollouts are changing, which may share hosts with this rollout's.
    pub in_other_rollouts: Vec<Member>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct SeenPlan {
    pub state: PlanState,
    pub requested: Option<Requested>,
    pub waiting_for: Option<WaitingFor>,
    /// Why it waits or has failed.
    pub why: Option<String>,
    /// The members that it does not change, since they are down.
    pub left_out: Vec<String>,
}

/// An idempotent action on a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Act {
    Submit { topology: TopologyId, plan: PlanId },
    Pause(PlanId),
    Resume(PlanId),
    Cancel(PlanId),
}

/// Returns the updated rollout and the actions to apply to its plans. `new_plan` supplies ids for
/// new plans.
#[must_use]
pub fn advance(
    before: &Rollout,
    seen: &Seen,
    mut new_plan: impl FnMut() -> PlanId,
) -> (Rollout, Vec<Act>) {
    let mut rollout = before.clone();
    if !matches!(rollout.state, RolloutState::Running | RolloutState::Paused) {
        return (rollout, vec![]);
    }
    for member in &mut rollout.members {
        notice(member, seen);
    }
    if rollout.state == RolloutState::Running && !rollout.is_cancelled {
        stop_on_trouble(&mut rollout, seen);
    }
    let may_work = rollout.state == RolloutState::Running
        && !rollout.is_cancelled
        && any_is_open(&rollout.rules.windows, seen.now);
    let mut acts = Vec::new();
    for member in rollout.members.iter_mut().filter(|m| m.state == MemberState::Running) {
        acts.extend(steer(member, seen, may_work, rollout.is_cancelled));
    }
    if may_work {
        rollout.why = begin(&mut rollout, seen, &mut new_plan, &mut acts);
    } else if rollout.state == RolloutState::Running && !rollout.is_cancelled {
        rollout.why = Some(closed(&rollout.rules.windows, seen.now));
    }
    let at_work = rollout.at_work().next().is_some();
    let is_done = rollout.members.iter().all(|m| m.state.is_over());
    // Trouble during the last change must be seen too, before the rollout counts as a success.
    let awaits_person = rollout.state == RolloutState::Paused
        && (!seen.trouble.is_empty() || rollout.members.iter().any(|m| m.reported_at.is_some()));
    if !at_work && ((is_done && !awaits_person) || rollout.is_cancelled) {
        rollout.state = if is_done { RolloutState::Succeeded } else { RolloutState::Cancelled };
        (rollout.why, rollout.finished_at) = (None, Some(seen.now));
    }
    (rollout, acts)
}

/// Updates a member from the state of its plan.
fn notice(member: &mut Member, seen: &Seen) {
    if member.state == MemberState::Skipped {
        // A plan that was never stored has changed nothing that a revert could take back.
        member.plan.take_if(|plan| !seen.plans.contains_key(plan));
    }
    if member.state != MemberState::Running {
        return;
    }
    let Some(plan) = member.plan.and_then(|plan| seen.plans.get(&plan)) else { return };
    let awaits_start =
        plan.state == PlanState::Running && plan.waiting_for == Some(WaitingFor::Operator);
    if !awaits_start {
        member.waits_since = None;
    } else if member.waits_since.is_none() || member.why != plan.why {
        member.waits_since = Some(seen.now);
    }
    member.why.clone_from(&plan.why);
    let ended = match plan.state {
        PlanState::Succeeded if plan.left_out.is_empty() => MemberState::Succeeded,
        PlanState::Succeeded => {
            member.why = Some(format!(
                "not on {}, which did not answer: ask for repair when it is back",
                list(&plan.left_out)
            ));
            MemberState::Succeeded
        }
        PlanState::Failed => MemberState::Failed,
        PlanState::Cancelled | PlanState::Superseded => {
            member.why = Some(format!("its plan was {}", plan.state));
            MemberState::Failed
        }
        PlanState::Proposed | PlanState::Queued | PlanState::Running | PlanState::Paused => return,
    };
    (member.state, member.ended_at, member.is_held) = (ended, Some(seen.now), false);
}

/// Pauses the rollout if any topology gives a reason, and notes which do.
fn stop_on_trouble(rollout: &mut Rollout, seen: &Seen) {
    let reasons: Vec<_> =
        rollout.members.iter().map(|m| reason_to_stop(m, rollout, seen)).collect();
    for (member, reason) in rollout.members.iter_mut().zip(&reasons) {
        if reason.is_some() {
            member.reported_at = Some(seen.now);
        }
    }
    let mut reasons: Vec<String> = reasons.into_iter().flatten().collect();
    if reasons.len() > REASONS_SHOWN {
        let more = reasons.split_off(REASONS_SHOWN).len();
        reasons.push(format!("and trouble in {more} more"));
    }
    if !reasons.is_empty() {
        rollout.stop(reasons.join("; "));
    }
}

/// Why this topology needs an operator, if it does.
fn reason_to_stop(member: &Member, rollout: &Rollout, seen: &Seen) -> Option<String> {
    let seconds = rollout.rules.stop_on.hook_seconds.unwrap_or(HOOK_SECONDS);
    let job_within = TimeDelta::seconds(seconds.into());
    let why = member.why.as_deref().unwrap_or("no reason is known");
    let plan = member.plan.and_then(|plan| seen.plans.get(&plan));
    let is_late = member.waits_since.is_some_and(|since| seen.now - since > job_within);
    let of_plan = match member.state {
        MemberState::Failed => Some(format!("{} failed: {why}", member.name)),
        MemberState::Running if plan.is_some_and(|plan| waits(plan) && !member.is_held) => {
            Some(format!(
                "the plan on {} waits for somebody: {}",
                member.name,
                member.why.as_deref().unwrap_or("it was paused")
            ))
        }
        MemberState::Running if is_late && is_by_hook(&rollout.intent) => {
            Some(format!("{} waits for your job for more than {seconds} s: {why}", member.name))
        }
        MemberState::Running | MemberState::Succeeded => None,
        MemberState::Waiting | MemberState::Skipped => return None,
    };
    let trouble = seen.trouble.get(&member.topology).into_iter().flatten();
    let trouble = trouble.take(REASONS_SHOWN).map(|trouble| format!("{}: {trouble}", member.name));
    of_plan.into_iter().chain(trouble).reduce(|all, more| format!("{all}; {more}"))
}

/// Whether nodes are restarted by an external job, which may have died.
fn is_by_hook(intent: &Intent) -> bool {
    match intent {
        Intent::RollingRestart(restart) => restart.how == RestartMethod::Hook,
        Intent::Upgrade(upgrade) => upgrade.how == RestartMethod::Hook,
        Intent::ApplySettings(change) => change.how == Some(RestartMethod::Hook),
        _ => false,
    }
}

/// Whether a plan is paused until somebody does something.
fn waits(plan: &SeenPlan) -> bool {
    plan.state == PlanState::Paused && plan.waiting_for != Some(WaitingFor::Preempted)
}

/// Submits, pauses, resumes or cancels a member's plan to match the rollout's state.
fn steer(member: &mut Member, seen: &Seen, may_work: bool, is_cancelled: bool) -> Option<Act> {
    let plan = member.plan?;
    let Some(now) = seen.plans.get(&plan) else {
        if may_work {
            return Some(Act::Submit { topology: member.topology, plan });
        }
        // The plan was never stored, so nothing has started.
        (member.state, member.plan, member.why) = (MemberState::Waiting, None, None);
        return None;
    };
    let is_asked = now.requested.is_some();
    if is_cancelled {
        return (now.requested != Some(Requested::Cancel)).then_some(Act::Cancel(plan));
    }
    if may_work {
        let is_paused = now.state == PlanState::Paused;
        if member.is_held && !is_paused && !is_asked {
            member.is_held = false;
        }
        return (member.is_held && is_paused && !is_asked).then_some(Act::Resume(plan));
    }
    // A preempted plan would go on by itself.
    let is_preempted = now.state == PlanState::Paused && !waits(now);
    if (now.state == PlanState::Running || is_preempted) && !is_asked {
        member.is_held = true;
        return Some(Act::Pause(plan));
    }
    None
}

/// Starts as many members as the concurrency limits allow. Returns the reason if the rollout is
/// idle.
fn begin(
    rollout: &mut Rollout,
    seen: &Seen,
    new_plan: &mut impl FnMut() -> PlanId,
    acts: &mut Vec<Act>,
) -> Option<String> {
    let wave = rollout.members.iter().filter(|m| !m.state.is_over()).map(|m| m.wave).min()?;
    let is_begun = rollout.members.iter().any(|m| m.wave == wave && m.began_at.is_some());
    let before = rollout.members.iter().filter(|m| m.wave < wave).filter_map(|m| m.ended_at).max();
    let rest = TimeDelta::seconds(rollout.rules.pause_seconds.into());
    // The rest is there to notice trouble, so it does not end just after a break in which nobody looked.
    let earliest = seen.attended_since + rest.min(TROUBLE_SHOWS_WITHIN);
    let rests_until = before.map(|end| earliest.max(end + rest));
    if let Some(until) = rests_until.filter(|until| !is_begun && *until > seen.now) {
        return Some(format!("wave {wave} begins at {}", time(until)));
    }
    for number in 0..rollout.members.len() {
        let member = &rollout.members[number];
        let is_due = member.wave == wave && member.state == MemberState::Waiting;
        if !is_due || !has_room(rollout, &seen.in_other_rollouts, member) {
            continue;
        }
        let (topology, plan) = (member.topology, new_plan());
        let member = &mut rollout.members[number];
        (member.state, member.plan, member.ended_at) = (MemberState::Running, Some(plan), None);
        member.began_at = member.began_at.or(Some(seen.now));
        acts.push(Act::Submit { topology, plan });
    }
    let is_idle = rollout.at_work().next().is_none();
    is_idle
        .then(|| "it waits for another rollout on the same hosts or in the same zones, even a paused one: end that, or ask anew with higher limits per host and zone".to_owned())
}

/// Whether starting `new` stays within the concurrency limits. Host and zone limits also count
/// other rollouts.
fn has_room(rollout: &Rollout, others: &[Member], new: &Member) -> bool {
    let rules = &rollout.rules;
    let all = || rollout.at_work().chain(others);
    let on = |host: &String| all().filter(|m| m.hosts.contains(host)).count();
    let within = |zone: &String| all().filter(|m| m.zones.contains(zone)).count();
    let below = |count: usize, limit: u32| u32::try_from(count).is_ok_and(|count| count < limit);
    below(rollout.at_work().count(), rules.at_once)
        && new.hosts.iter().all(|host| below(on(host), rules.per_host))
        && rules
            .per_zone
            .is_none_or(|limit| new.zones.iter().all(|zone| below(within(zone), limit)))
}

fn closed(windows: &[Window], now: DateTime<Utc>) -> String {
    match windows.iter().filter_map(|window| window.opens_at(now)).min() {
        Some(opens) => format!("it goes on at {}, when its window opens", time(opens)),
        None => "its window is closed".to_owned(),
    }
}

fn time(time: DateTime<Utc>) -> String {
    time.to_rfc3339_opts(SecondsFormat::Secs, true)
}
