//! Has a Sentinel make a replica the primary, and tell the other Sentinels.
//!
//! In a graceful switchover the old primary steps down first: while writes are paused, it becomes a replica
//! of nobody once the node that is to take over has all of its data. So two nodes never take writes at the same
//! time, and it copies no successor that restarts empty before the Sentinels name it.
//! If Reeve dies in between, the Sentinels go on by themselves: a primary that says it is a
//! replica is down for them.
//!
//! By force, the old primary is not asked. It takes writes until the Sentinels make it a replica, after some
//! ten seconds at the latest.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey, blocked, new_mark, not_yet, seen_or_wait};
use super::await_watch::watched_replica;
use super::command::{Command, Verb};
use super::hold_writes::pause_mark;
use super::primary_changes::{
    Shortfalls, await_fit_successor, deposed_mark, discards, hazards, refuse_empty_copy,
};
use crate::losses::Discard;
use crate::losses::PlannedLoss;
use crate::model::{Address, FailoverMethod, Hazard, ShardId};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::{Mark, MarkKind, Observation, Report, Role};

/// How long it takes until Sentinels name the new primary.
pub const EXPECTED_MS: u64 = 1_000;
/// How long writes are paused at most until the old primary has stepped down.
const PAUSE_AT_MOST_MS: u32 = 5_000;
/// What to do while most Sentinels may have elected a primary that Reeve cannot see.
pub const REACH_MAJORITY_FIRST: &str = "Mend the network or start those Sentinels first. If they are gone for good, swap them for new ones in a new spec (PUT).";

/// The maximum write pause. It also blocks the Sentinels' messages on the primary, so it must be
/// shorter than `down-after-milliseconds`; half of that is safe.
#[must_use]
pub fn pause_ms(down_after_ms: Option<u64>) -> u32 {
    let half = down_after_ms.map(|ms| ms / 2).and_then(|ms| u32::try_from(ms).ok());
    half.unwrap_or(PAUSE_AT_MOST_MS).min(PAUSE_AT_MOST_MS)
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SwitchOver {
    pub shard: ShardId,
    /// The Sentinel that runs the failover.
    pub sentinel: Address,
    pub watchers: SentinelGroup,
    pub from: Address,
    pub to: Address,
    pub method: FailoverMethod,
    /// How long writes are paused at most until the old primary has stepped down.
    pub pause_ms: u32,
    /// The Sentinels that are likely another deployment's, and would follow the failover with its nodes.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub foreign: BTreeSet<Address>,
    /// Replicas beyond what may be a partition, where the majority of the Sentinels could have promoted them.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub rivals: BTreeSet<Address>,
    #[serde(default, skip_serializing_if = "Shortfalls::is_empty")]
    pub shortfalls: Shortfalls,
}

impl SwitchOver {
    /// The data nodes, including an old primary that is a leaver.
    fn data_nodes(&self) -> BTreeSet<Address> {
        self.watchers.members.iter().chain([&self.from, &self.to]).cloned().collect()
    }

    fn is_under_way(&self, seen: &Observation) -> bool {
        let mut watches =
            self.watchers.sentinels.iter().filter_map(|s| seen.watch(s, &self.watchers.name));
        watches.any(|w| w.fails_over())
    }

    /// Whether a Sentinel has chosen the successor and waits for it in vain, since that node refuses what Sentinels
    /// send: their user lacks a right, or a command is renamed. Reeve then promotes the node, and the Sentinel goes on.
    #[must_use]
    pub fn is_left_to_reeve(&self, seen: &Observation) -> bool {
        let has_refused = seen.report(&self.to).is_some_and(|to| {
            let errors = &to.statistics.errors;
            errors.contains_key("EXECABORT") || errors.contains_key("NOPERM")
        });
        let mut watches =
            self.watchers.sentinels.iter().filter_map(|s| seen.watch(s, &self.watchers.name));
        // Sentinels may also have begun by themselves, while the old primary still takes writes.
        let is_accepted = match self.method.is_forced() {
            true => refuse_empty_copy(&self.from, &self.to, seen).is_ok(),
            false => seen.has_yielded(&self.from, &self.to),
        };
        has_refused
            && is_accepted
            && watches.any(|watch| {
                let mut chosen = watch.replicas.iter().filter(|r| r.flags.contains("promoted"));
                watch.failover.as_deref() == Some("wait_promotion")
                    && chosen.any(|replica| *replica.address_in(seen) == self.to)
            })
    }

    /// Sentinels that also monitor these nodes under another name would see the old primary
    /// demoted, and fail over again.
    fn refuse_other_names(&self, seen: &Observation) -> Check {
        let Some(&(sentinel, name)) = self.watchers.other_names(seen).first() else {
            return Ok(Readiness::Ready);
        };
        blocked(
            sentinel,
            "watched_twice",
            format!(
                "{sentinel} watches these nodes as `{name}`, too, and would depose {} again",
                self.to
            ),
            "Have all clients ask for the master_name of the spec, and send SENTINEL REMOVE with the other name to each Sentinel. Then ask for the same again.",
        )
    }

    /// Waits until the old primary can step down. Once it has, only a possible rival holds the switchover up.
    fn check_graceful(&self, to: &Report, from: &Report, seen: &Observation) -> Check {
        let wait = |why| not_yet(&self.to, why);
        if seen.has_yielded(&self.from, &self.to) {
            return match self.rivals.first() {
                Some(rival) => wait(format!(
                    "{rival} does not answer, nor do most Sentinels, which may have made it primary since {} stepped down",
                    self.from
                )),
                None => Ok(Readiness::Ready),
            };
        }
        if from.role != Role::Primary {
            return wait(format!("{} is no primary now", self.from));
        }
        self.refuse_other_names(seen)?;
        if let Some(why) = self.watchers.may_have_elected_unseen(&self.from, seen) {
            return blocked(&self.from, "no_majority", why, REACH_MAJORITY_FIRST);
        }
        if !seen.is_followed(&self.from, to) {
            return wait(format!("{} does not replicate from {}", self.to, self.from));
        }
        await_fit_successor((&self.to, to), (&self.from, from), seen)?;
        if !self.watchers.is_time_to_fail_over(&self.sentinel, &self.to, seen) {
            return wait(format!("{} begins the failover in a moment", self.sentinel));
        }
        Ok(Readiness::Ready)
    }
}

impl Action for SwitchOver {
    fn key(&self) -> StepKey {
        format!("switch_over:{}", self.to)
    }

    fn title(&self) -> String {
        let how = if self.method.is_forced() { ", without asking anybody" } else { "" };
        format!("Have {} make {} primary in place of {}{how}", self.sentinel, self.to, self.from)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone(), self.to.clone(), self.from.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why = if self.method.is_forced() {
            format!(
                "writes that {} does not have are lost, as are those that {} takes for up to about ten more seconds",
                self.to, self.from
            )
        } else {
            format!(
                "writes are refused from when {} lets go until Sentinels name {} to clients",
                self.from, self.to
            )
        };
        let mut all = hazards(self, &self.from, self.method, why, Some(EXPECTED_MS));
        all.extend(self.shortfalls.hazards(self, &self.to));
        // A graceful switchover does not begin beside them, and one that has begun has to end.
        if self.method.is_forced() && !self.foreign.is_empty() {
            let loss = PlannedLoss::OtherDeployment {
                master_name: &self.watchers.name,
                evidence: self.watchers.describe_foreign(&self.foreign),
            };
            all.push(loss.hazard(self.key()));
        }
        for rival in self.rivals.iter().filter(|_| self.method.is_forced()) {
            all.push(PlannedLoss::UnreachableRival { rival }.hazard(self.key()));
        }
        all
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        discards(&self.from, &self.to, self.method)
    }

    fn check(&self, seen: &Observation) -> Check {
        let to = seen_or_wait(&self.to, seen)?;
        let wait = |why| not_yet(&self.to, why);
        if to.role == Role::Primary {
            return Ok(Readiness::Done);
        }
        if self.is_left_to_reeve(seen) {
            return Ok(Readiness::Ready);
        }
        if self.is_under_way(seen) {
            return wait(format!("a Sentinel leads a failover, and {} is no primary yet", self.to));
        }
        if to.replication.sync_in_progress {
            return blocked(
                &self.to,
                "full_sync",
                format!("{} has only a part of its primary's data", self.to),
                "Have another replica take over, or bring the primary back.",
            );
        }
        if self.method.is_forced() {
            refuse_empty_copy(&self.from, &self.to, seen)?;
            if let Some(why) = self.watchers.why_passed_over(&self.to, seen) {
                return wait(format!("{} {why}", self.to));
            }
        } else {
            self.check_graceful(to, seen_or_wait(&self.from, seen)?, seen)?;
        }
        if self.watchers.would_choose(&self.sentinel, &self.to, seen) {
            Ok(Readiness::Ready)
        } else {
            wait(format!("{} would not choose {} now", self.sentinel, self.to))
        }
    }

    fn change(&self, world: &mut Observation) {
        let run_id = |a: &Address, world: &Observation| {
            world.report(a).map(|r| r.run_id.clone()).unwrap_or_default()
        };
        let (new, old) = (run_id(&self.to, world), run_id(&self.from, world));
        for node in self.data_nodes() {
            let Some(report) = world.report_mut(&node) else { continue };
            let leads = node == self.to;
            report.role = if leads { Role::Primary } else { Role::Replica };
            report.replication.primary = (!leads).then(|| self.to.clone());
            (report.replication.link_up, report.replication.follows_itself) = (!leads, false);
        }
        let epoch = self.watchers.newest_epoch(world) + 1;
        for sentinel in &self.watchers.sentinels {
            let Some(watch) = world.watch_mut(sentinel, &self.watchers.name) else { continue };
            (watch.primary, watch.run_id, watch.epoch) =
                (Some(self.to.clone()), new.clone(), epoch);
            watch.replicas.retain(|r| r.address != self.to);
            watch.replicas.push(watched_replica(&self.from, old.clone()));
        }
    }

    /// Only the main commands: `engine/keeper/executors/hand_over.rs` sends others in between,
    /// depending on the replies.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if self.is_left_to_reeve(seen) {
            return vec![Command::new(&self.to, Verb::ReplicaOfNone)];
        }
        let leads = seen.report(&self.from).is_some_and(|r| r.role == Role::Primary);
        let say = |verb| Command::new(&self.from, verb);
        let pause = say(Verb::PauseWrites { ms: self.pause_ms.into() });
        let let_go = [pause, say(Verb::ReplicaOfNobody)];
        let fail_over = Verb::FailOverWatch(self.watchers.name.clone());
        let_go
            .into_iter()
            .chain([say(Verb::Unpause)])
            .filter(|_| leads && !self.method.is_forced())
            .chain([Command::new(&self.sentinel, fail_over)])
            .collect()
    }

    /// Sentinels have the data nodes write their config files, with temporary settings in them. Those files
    /// have to be written again.
    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let from = seen.report(&self.from).filter(|r| r.role == Role::Primary);
        let pause = from.filter(|_| !self.method.is_forced());
        let pause = pause.map(|r| pause_mark(&self.from, r, self.pause_ms));
        let differs = |node: &Address| {
            let changes = [&self.from, &self.to].contains(&node);
            changes || seen.marks_on(node).any(|m| m.what.setting().is_some())
        };
        let data = self.data_nodes().into_iter().filter(|node| seen.report(node).is_some());
        let data = data.filter(|node| differs(node));
        let files = data.flat_map(|node| new_mark(&node, MarkKind::Unwritten, seen));
        let deposed = deposed_mark(self.shard, &self.from, &self.to, self.method, seen);
        deposed.into_iter().chain(pause).chain(files).collect()
    }
}
