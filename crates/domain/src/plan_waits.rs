//! Which waits of a running plan have another deadline than the usual one, and whether a plan with
//! nothing left to do still waits for a node.

use std::time::Duration;

use super::model::plan::WaitingFor;
use super::model::spec::{FailoverMode, Mode};
use super::model::terms::{FailoverMethod, PrimaryChange, Terms};
use super::model::topology::Topology;
use super::observed::marks::Mark;
use super::observed::nodes::condition::Condition;
use super::observed::nodes::health::HealthTracker;
use super::observed::observation::Observation;
use super::observed::replicas::new_links::locked_out_of_own_primary;
use super::operations::Intent;
use super::plan_record::Plan;
use super::steps::Step;
use super::steps::action::Wait;
use crate::observed::marks::is_lasting_among;

/// How long to wait for an old primary that went silent after a hand-over.
const OLD_PRIMARY_WITHIN: Duration = Duration::from_secs(10);
/// How long a shard without a primary waits for a node that refuses connections.
const GONE_WITHIN: Duration = Duration::from_secs(3);
/// How long to wait for a replica whose login its primary refuses. It tries again every second.
const LOGIN_WITHIN: Duration = Duration::from_secs(10);

/// Whether a wait has no deadline: a shard's hold, a full sync, or an operator's action may take
/// any amount of time.
#[must_use]
pub fn has_no_deadline(wait: &Wait) -> bool {
    matches!(wait.reason, WaitingFor::Hold | WaitingFor::Sync | WaitingFor::Operator)
}

/// A shorter deadline for a failover that has lost a node which it needs, so that the shard has no
/// primary. No automatic failover begins until that plan has ended. Clusters and Sentinels
/// elect by themselves.
#[must_use]
pub fn deadline_without_primary(
    target: &Topology,
    plan: &Plan,
    seen: &Observation,
) -> Option<Duration> {
    if target.spec.mode() != Mode::Replication || !matches!(plan.intent, Intent::Failover(_)) {
        return None;
    }
    let change = plan.terms.primary_changes.values().next()?;
    let failover = target.spec.failover();
    let deadline = |node| match Condition::of(node, seen) {
        Condition::Gone(_) => Some(GONE_WITHIN),
        Condition::Hangs(_) if failover.mode == FailoverMode::Auto => {
            Some(Duration::from_secs(failover.silence_seconds().into()))
        }
        _ => None,
    };
    let from = (!change.method.is_forced()).then_some(&change.from);
    from.into_iter().chain([&change.to]).filter_map(deadline).min().filter(|_| !has_primary(seen))
}

/// A shorter deadline if a replica is awaited that cannot log in to its primary. That does not pass by itself, and
/// the plan keeps others from running.
#[must_use]
pub fn deadline_for_login(waits: &[(Step, Wait)], seen: &Observation) -> Option<Duration> {
    let is_in_vain = |(step, wait): &(Step, Wait)| {
        matches!(step, Step::AwaitSync(_) | Step::AwaitAgreement(_))
            && wait.reason == WaitingFor::Convergence
            && wait.nodes.iter().all(|node| locked_out_of_own_primary(node, seen).is_some())
    };
    waits.iter().all(is_in_vain).then_some(LOGIN_WITHIN)
}

fn has_primary(seen: &Observation) -> bool {
    seen.reports().any(|(_, report)| report.serves())
}

/// Whether a node with temporary marks is silent but not yet given up on. The plan waits for it so
/// that the marks can be cleared.
#[must_use]
pub fn awaits_marked_node(health: &HealthTracker, seen: &Observation) -> bool {
    let is_ours = |node| seen.nodes.contains_key(node);
    let is_missing = |node| seen.report(node).is_none() && !health.is_long_silent(node);
    let mut marks = seen.marks.iter().filter(|mark| !is_lasting_among(&seen.marks, mark));
    marks.any(|mark| is_ours(&mark.node) && is_missing(&mark.node))
}

/// Whether an old primary handed its shard over and went silent a moment later. Its config file
/// still says that it is a primary, so the plan does not end at once.
#[must_use]
pub fn awaits_old_primary(
    target: &Topology,
    terms: &Terms,
    seen: &Observation,
    unchanged_for: Duration,
) -> bool {
    let is_graceful = |change: &PrimaryChange| change.method == FailoverMethod::Graceful;
    let is_missing = |mark: &Mark| {
        let is_awaited = mark.what.hold().is_none() && !is_lasting_among(&seen.marks, mark);
        is_awaited && seen.report(&mark.node).is_none()
    };
    target.layout.single_shard().is_some()
        && !terms.primary_changes.is_empty()
        && terms.primary_changes.values().all(is_graceful)
        && seen.marks.iter().any(is_missing)
        && has_primary(seen)
        && unchanged_for < OLD_PRIMARY_WITHIN
}
