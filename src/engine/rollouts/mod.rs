//! Advances rollouts: submits the plans that are due, and stops if something goes wrong. Only the
//! eldest instance does this. If two both believe they are, only one can store the next state.

mod latency;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::{StreamExt, stream};
use tokio_util::sync::CancellationToken;

use self::latency::slow_topologies;
use super::requests::draft::PlanOptions;
use super::requests::error::RequestError;
use super::shared::Engine;
use crate::clock;
use crate::domain::Timestamp;
use crate::domain::model::id::{PlanId, RolloutId, TopologyId};
use crate::domain::model::refusal::Refusal;
use crate::domain::rollouts::advance::{Act, Seen, advance};
use crate::domain::rollouts::answer::{Answer, note};
use crate::domain::rollouts::latency::to_measure;
use crate::domain::rollouts::rollout::{Member, Rollout};
use crate::domain::rollouts::way_back;
use crate::store::rollouts::StoredRollout;
use crate::store::{STALLED_AFTER, StoreError, within};

const EVERY: Duration = Duration::from_secs(1);
/// A longer time between two successful rounds is a break, in which trouble may have gone unnoticed.
const BREAK_AFTER: Duration = Duration::from_secs(10);
/// How many plans are asked for at the same time.
const AT_ONCE: usize = 8;
/// The time limit for one round of a rollout, in which it may look at a whole wave of topologies.
const ROUND_WITHIN: Duration = Duration::from_mins(10);
/// The time limit for a request about one topology, which looks at its nodes.
const REQUEST_WITHIN: Duration = Duration::from_mins(1);

/// Looks after all rollouts for as long as the process lives.
pub async fn run(engine: Arc<Engine>, stop: CancellationToken) {
    let (mut attended_since, mut last_round) = (engine.clock.now(), engine.clock.instant());
    while stop.run_until_cancelled(engine.next_turn_as_eldest(EVERY)).await.is_some() {
        if engine.clock.since(last_round) > BREAK_AFTER {
            attended_since = engine.clock.now();
        }
        match stop.run_until_cancelled(Box::pin(advance_all(&engine, attended_since))).await {
            Some(Err(error)) => {
                let error = &error as &dyn std::error::Error;
                tracing::warn!(error, "rollouts cannot go on");
            }
            Some(Ok(())) | None => last_round = engine.clock.instant(),
        }
    }
}

async fn advance_all(engine: &Engine, attended_since: Timestamp) -> Result<(), StoreError> {
    let open = within(STALLED_AFTER, engine.store.open_rollouts()).await?;
    // The rollouts of a restored database may have been cancelled since. They pause instead.
    if !open.is_empty() && within(STALLED_AFTER, engine.was_restored()).await? {
        return Ok(());
    }
    let mut at_work: BTreeMap<RolloutId, Vec<Member>> = BTreeMap::new();
    for StoredRollout { rollout, .. } in &open {
        at_work.insert(rollout.id, rollout.at_work().cloned().collect());
    }
    for stored in &open {
        let id = stored.rollout.id;
        let advancing = async {
            let others = at_work.iter().filter(|(other, _)| **other != id);
            let others = others.flat_map(|(_, members)| members.clone()).collect();
            let (next, acts) = decide(engine, &stored.rollout, others, attended_since).await?;
            at_work.insert(id, next.at_work().cloned().collect());
            store_and_act(engine, stored, next, acts).await
        };
        match within(ROUND_WITHIN, advancing).await {
            // `Changed` means that a request modified the rollout meanwhile.
            Ok(()) | Err(StoreError::Changed(_)) => {}
            Err(error) if error.is_outage() => return Err(error),
            // The other rollouts must still advance, pause and end.
            Err(error) => {
                let error = &error as &dyn std::error::Error;
                tracing::warn!(error, rollout = %id, "a rollout cannot go on");
            }
        }
    }
    Ok(())
}

/// Stores a rollout's next state, then performs the due actions on its plans.
async fn store_and_act(
    engine: &Engine,
    stored: &StoredRollout,
    mut next: Rollout,
    mut acts: Vec<Act>,
) -> Result<(), StoreError> {
    within(STALLED_AFTER, keep_changes_of_others(engine, &mut next, &mut acts)).await?;
    for number in 0..next.members.len() {
        let member = &next.members[number];
        let submit = member.plan.map(|plan| Act::Submit { topology: member.topology, plan });
        if member.retries.is_none() && submit.is_some_and(|submit| acts.contains(&submit)) {
            // Record the undo first: the old state is unknown afterwards. A refused plan changed
            // nothing.
            let way_back = in_time(engine.way_back(member, &next.intent, &next.accepted)).await;
            match way_back.map_err(permanent_reason) {
                Ok(way_back) => next.members[number].way_back = way_back,
                // After a transient error the plan waits for the next round, or it would have no undo.
                Err(None) => acts.retain(|act| Some(*act) != submit),
                Err(Some(_)) => {}
            }
        }
    }
    if next != stored.rollout {
        within(STALLED_AFTER, engine.store.change_rollout(stored, &next, "reeve")).await?;
    }
    let mut asked = Vec::new();
    for act in acts {
        asked.push(carry_out(engine, &next, act));
    }
    let results: Vec<_> = stream::iter(asked).buffer_unordered(AT_ONCE).collect().await;
    let answers: Vec<_> = results.into_iter().flatten().collect();
    if answers.is_empty() {
        return Ok(());
    }
    within(STALLED_AFTER, store_answers(engine, next.id, answers)).await
}

async fn store_answers(
    engine: &Engine,
    id: RolloutId,
    answers: Vec<Answer>,
) -> Result<(), StoreError> {
    let before = engine.store.rollout(id).await?;
    let mut after = before.rollout.clone();
    for answer in answers {
        note(&mut after, answer);
    }
    if after != before.rollout {
        engine.store.change_rollout(&before, &after, "reeve").await?;
    }
    Ok(())
}

/// An undo may have waited for days, so what others have changed since is looked up again at each topology's turn.
async fn keep_changes_of_others(
    engine: &Engine,
    undo: &mut Rollout,
    acts: &mut Vec<Act>,
) -> Result<(), StoreError> {
    let Some(undone) = undo.reverts.filter(|_| !acts.is_empty()) else { return Ok(()) };
    let undone = match engine.store.rollout(undone).await {
        // Retention has deleted the original rollout.
        Err(StoreError::Refused(_)) => vec![],
        undone => undone?.rollout.members,
    };
    for member in &mut undo.members {
        let topology = member.topology;
        let submit = member.plan.map(|plan| Act::Submit { topology, plan });
        let Some(due) = acts.iter().position(|act| Some(*act) == submit) else { continue };
        let Some(now) = engine.store.topology_by_id(topology).await? else { continue };
        let own = undone.iter().find(|m| m.topology == topology).and_then(|m| m.intent.as_ref());
        let seen = engine.last_seen_of(topology).await?;
        way_back::narrow(member, own.unwrap_or(&undo.intent), &now.wanted.spec, &seen);
        if member.state.is_over() {
            acts.remove(due);
        }
    }
    Ok(())
}

/// Computes the next state and actions. Latency is measured only if another topology would start.
async fn decide(
    engine: &Engine,
    rollout: &Rollout,
    in_other_rollouts: Vec<Member>,
    attended_since: Timestamp,
) -> Result<(Rollout, Vec<Act>), StoreError> {
    let new_plan = || PlanId(clock::new_id());
    let mut seen = Seen {
        in_other_rollouts,
        attended_since,
        ..within(STALLED_AFTER, look(engine, rollout)).await?
    };
    if let Some(limit) = rollout.rules.stop_on.latency_ms.map(Duration::from_millis) {
        let (next, _) = advance(rollout, &seen, new_plan);
        let ids: Vec<_> = to_measure(rollout, &next).iter().map(|m| m.topology).collect();
        for (id, why) in slow_topologies(engine, &ids, limit).await? {
            seen.trouble.entry(id).or_default().push(why);
        }
    }
    Ok(advance(rollout, &seen, new_plan))
}

async fn look(engine: &Engine, rollout: &Rollout) -> Result<Seen, StoreError> {
    let plans = engine.store.look_at_plans(&rollout.plans()).await?;
    // Taken before the trouble is read, since a pause counts all up to this time as reported.
    let now = engine.clock.now();
    let mut trouble: BTreeMap<_, Vec<String>> = BTreeMap::new();
    if let Some(since) = rollout.started_at {
        let touched = rollout.members.iter().filter(|member| member.plan.is_some());
        let touched: BTreeMap<TopologyId, _> = touched.map(|m| (m.topology, m)).collect();
        let ids: Vec<TopologyId> = touched.keys().copied().collect();
        let found = engine.store.trouble_since(&ids, since, &rollout.rules.stop_on).await?;
        for new in found.into_iter().filter(|found| touched[&found.topology].is_stopped_by(found)) {
            trouble.entry(new.topology).or_default().push(new.why);
        }
    }
    Ok(Seen { now, plans, trouble, ..Seen::default() })
}

/// Performs one action. After a transient database error, the next round repeats it.
async fn carry_out(engine: &Engine, rollout: &Rollout, act: Act) -> Option<Answer> {
    let by = &rollout.requested_by;
    match act {
        Act::Submit { topology, plan } => {
            let error = in_time(submit(engine, rollout, topology, plan)).await.err()?;
            let awaits_other_plan = matches!(error.refusal(), Some(Refusal::PlanActive(_)));
            Some(Answer::Refused { plan, why: permanent_reason(error)?, awaits_other_plan })
        }
        Act::Resume(plan) => {
            match in_time(engine.resume_plan(plan, &rollout.accepted.ids, by)).await {
                Ok(_) => Some(Answer::Resumed { plan, why: None }),
                Err(error) => Some(Answer::Resumed { plan, why: Some(permanent_reason(error)?) }),
            }
        }
        Act::Pause(plan) => leave_to_next_round(in_time(engine.pause_plan(plan, by)).await),
        Act::Cancel(plan) => leave_to_next_round(in_time(engine.cancel_plan(plan, by)).await),
    }
}

/// Logs a request that failed. If the plan's state changed meanwhile, the next round sees that.
fn leave_to_next_round<T>(outcome: Result<T, RequestError>) -> Option<Answer> {
    if let Some(why) = outcome.err().and_then(permanent_reason) {
        tracing::info!(why, "a rollout could not stop a plan");
    }
    None
}

/// Gives up a request whose connection to the database was dropped silently. It would hold up all rollouts.
fn in_time<T>(
    request: impl Future<Output = Result<T, RequestError>>,
) -> impl Future<Output = Result<T, RequestError>> {
    let request = Box::pin(request);
    async move { within(REQUEST_WITHIN, async { Ok(request.await) }).await? }
}

/// The message of a permanent error; `None` for a transient one.
fn permanent_reason(error: RequestError) -> Option<String> {
    if let Some(Refusal::ConsentRequired(hazards)) = error.refusal() {
        let ids: Vec<&str> = hazards.iter().map(|hazard| hazard.id.as_str()).collect();
        return Some(format!("what it may harm has to be accepted: {}", ids.join(", ")));
    }
    let is_transient = match &error {
        RequestError::Store(error) => {
            error.is_outage() || error.is_busy() || matches!(error, StoreError::Changed(_))
        }
        RequestError::Unread { .. } => true,
        RequestError::Refused(_) | RequestError::NoSecretKey => false,
    };
    if is_transient {
        tracing::info!(error = &error as &dyn std::error::Error, "a rollout asks again");
    }
    (!is_transient).then(|| error.to_string())
}

async fn submit(
    engine: &Engine,
    rollout: &Rollout,
    topology: TopologyId,
    id: PlanId,
) -> Result<(), RequestError> {
    let Some(member) = rollout.members.iter().find(|member| member.topology == topology) else {
        return Ok(());
    };
    let accepted = &rollout.accepted;
    if let Some(failed) = member.retries {
        // Resume the failed plan. If there is nothing to resume, submit a new one.
        let retried =
            engine.retry_plan(Some(id), failed, &accepted.ids, &rollout.requested_by).await;
        match retried {
            Err(error) if error.leaves_nothing_to_retry() => {}
            done => return done.map(drop),
        }
    }
    let reason = rollout.reason.clone().unwrap_or_else(|| format!("rollout {}", rollout.id));
    let options = PlanOptions { id: Some(id), ..PlanOptions::accepting(accepted, Some(reason)) };
    let intent = member.intent.as_ref().unwrap_or(&rollout.intent);
    let stored = engine.topology_of_member(member).await?;
    engine.submit(&stored, intent, &options, &rollout.requested_by).await.map(drop)
}
