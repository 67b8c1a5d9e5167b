//! Server-side time of a plan's steps, excluding slot moves: syncs, gossip and timers.

use std::collections::BTreeMap;

use super::forecast::ForecastStep;
use crate::model::Address;
use crate::observed::cluster::foreign_moves::quiet_time;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::{Observation, Report};
use crate::steps::Step;
use crate::steps::await_choice::AwaitChoice;

/// The server cron runs ten times a second, and most things take a few ticks.
const CRON_TICKS_SECONDS: f64 = 0.25;
/// Cluster nodes ping each other within half the node timeout; most changes have spread after this
/// fraction of the timeout.
const GOSSIP_PART: f64 = 0.33;
/// How long a cluster primary refuses to serve after startup.
const STARTS_SECONDS: f64 = 2.0;
/// A primary that joins a cluster refuses to serve for the node timeout, capped at this.
const JOINS_SECONDS: f64 = 5.0;
/// Sentinels exchange hellos every two seconds, and poll data nodes every ten.
const SENTINELS_SECONDS: f64 = 2.0;
const SENTINELS_ASK_SECONDS: f64 = 10.0;
/// Time until the last of several Sentinels has polled.
const REPLICAS_KNOWN_SECONDS: f64 = 8.0;
/// Time for a node to shut down and become reachable again.
const RESTART_SECONDS: f64 = 2.0;
/// Bytes per second of a full sync, and of a lagging replica catching up.
const COPIED_PER_SECOND: f64 = 60e6;
const REPLAYED_PER_SECOND: f64 = 20e6;

/// The seconds each round takes. Its steps run concurrently, so the longest counts.
pub(super) fn of_rounds(steps: &[ForecastStep], seen: &Observation) -> BTreeMap<usize, f64> {
    let mut rounds: BTreeMap<usize, f64> = BTreeMap::new();
    // A primary that joins waits once, however many nodes give it slots.
    let joins = steps.iter().find(|step| takes_first_slots(&step.step, seen).is_some());
    for step in steps {
        let is_first = joins.is_some_and(|first| first.round == step.round);
        let joining = takes_first_slots(&step.step, seen).filter(|_| is_first);
        let joining = joining.map_or(0.0, |node| node_timeout_seconds(node).min(JOINS_SECONDS));
        let longest = rounds.entry(step.round).or_default();
        *longest = longest.max(of_step(&step.step, seen)).max(joining);
    }
    rounds
}

fn of_step(step: &Step, seen: &Observation) -> f64 {
    let is_watched = |group: &SentinelGroup| {
        group.sentinels.iter().any(|sentinel| seen.watch(sentinel, &group.name).is_some())
    };
    match step {
        Step::Follow(step) => copy(&step.node, &step.primary, seen),
        Step::Replicate(step) => copy(&step.node, &step.primary, seen),
        Step::AwaitSync(step) => catching_up(&step.node, &step.primary, seen),
        Step::Meet(_) => CRON_TICKS_SECONDS,
        Step::AwaitAgreement(_) => agreement(seen),
        Step::FailOver(step) => {
            let gossip = seen.report(&step.to).map(|node| node_timeout_seconds(node) * GOSSIP_PART);
            step.seconds_of_rest(seen).unwrap_or(0.0) + gossip.unwrap_or(0.0)
        }
        Step::AwaitChoice(step) => choice(step, seen),
        Step::AwaitWatch(step) if is_watched(&step.watchers) => REPLICAS_KNOWN_SECONDS,
        Step::ForgetGhosts(_) => REPLICAS_KNOWN_SECONDS - SENTINELS_SECONDS,
        Step::AwaitWatch(_) | Step::SwitchOver(_) => SENTINELS_SECONDS,
        Step::AwaitOtherMover(step) => until_quiet(&step.node, seen).unwrap_or(0.0),
        Step::RestartNode(_) => RESTART_SECONDS,
        Step::WatchLogins(step) => f64::from(step.seconds),
        _ => 0.0,
    }
}

/// The node that gets slots by this step, if it is not in the cluster yet.
fn takes_first_slots<'a>(step: &Step, seen: &'a Observation) -> Option<&'a Report> {
    let target = seen.report(&step.moves()?.to.address)?;
    target.cluster.as_ref().is_some_and(|view| !view.state_ok).then_some(target)
}

fn copy(node: &Address, primary: &Address, seen: &Observation) -> f64 {
    let is_blank = seen.report(node).is_some_and(|report| report.keys == 0);
    let primary = seen.report(primary).filter(|_| is_blank);
    primary.map_or(0.0, |report| float(report.memory.used_bytes) / COPIED_PER_SECOND)
}

fn catching_up(node: &Address, primary: &Address, seen: &Observation) -> f64 {
    let replica = seen.report(node).filter(|report| seen.is_followed(primary, report));
    let offsets = replica.zip(seen.report(primary));
    let lag = offsets.map(|(r, p)| r.bytes_behind(p));
    float(lag.unwrap_or(0)) / REPLAYED_PER_SECOND
}

/// Agreement is quick, since members are notified directly or gossip is sped up. Only freshly
/// started nodes take longer.
fn agreement(seen: &Observation) -> f64 {
    let reports = || seen.reports().map(|(_, report)| report);
    let serves = reports().any(|report| report.cluster.as_ref().is_some_and(|view| view.state_ok));
    let uptime = reports().map(|report| report.uptime_seconds).min().filter(|_| !serves);
    uptime.map_or(0.0, |uptime| STARTS_SECONDS - float(uptime)).max(CRON_TICKS_SECONDS)
}

/// Until the Sentinel next asks the replica for its priority.
fn choice(step: &AwaitChoice, seen: &Observation) -> f64 {
    let watch = seen.watch(&step.sentinel, &step.watchers.name);
    let replica = watch.and_then(|w| w.replicas.iter().find(|r| *r.address_in(seen) == step.to));
    let asked_ago = replica.map_or(0.0, |replica| float(replica.age_ms) / 1000.0);
    (SENTINELS_ASK_SECONDS - asked_ago).max(CRON_TICKS_SECONDS)
}

/// Until slots that somebody else has moved have been left alone for long enough.
fn until_quiet(node: &Address, seen: &Observation) -> Option<f64> {
    let report = seen.report(node)?;
    let quiet_at = report.cluster.as_ref()?.moved_by_others_at? + quiet_time(seen);
    Some((quiet_at - report.observed_at).to_std().ok()?.as_secs_f64())
}

fn node_timeout_seconds(node: &Report) -> f64 {
    float(node.node_timeout_ms().unsigned_abs()) / 1000.0
}

#[expect(clippy::cast_precision_loss, reason = "an estimate")]
fn float(count: u64) -> f64 {
    count as f64
}
