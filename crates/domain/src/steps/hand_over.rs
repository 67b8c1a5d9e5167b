//! Hands a single shard over from its primary to a replica: without loss while the primary answers, by
//! force when it does not.
//!
//! The old primary is demoted before the new one is promoted, so two nodes never accept writes at
//! once. If Reeve dies in between, neither does until the step resumes after the next look. The
//! deposed mark is committed first: if the old primary restarts meanwhile, its config file makes it
//! a primary again.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, new_mark, not_yet, seen_or_wait};
use super::command::{Command, Verb};
use super::hold_writes::pause_mark;
use super::primary_changes::{
    Shortfalls, await_fit_successor, deposed_mark, discards, hazards, is_deposed_by,
    refuse_empty_copy,
};
use crate::losses::Discard;
use crate::model::{Address, FailoverMethod, Hazard, ShardId};
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::single_shard::{missed_primary, never_stepped_down};
use crate::observed::{Attached, History, Mark, MarkKind, Observation, Report, Role};

/// The maximum write pause.
pub const PAUSE_MS: u32 = 5_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandOver {
    pub shard: ShardId,
    /// The shard's index, for display.
    pub index: u16,
    pub from: Address,
    pub to: Address,
    pub method: FailoverMethod,
    /// The other replicas, which are to follow the new primary.
    pub others: Vec<Address>,
    /// How long writes are expected to wait.
    pub expected_ms: Option<u64>,
    /// Whether the old primary restarts next. Until then it replicates from the shared offset, and
    /// needs no full sync.
    #[serde(default)]
    pub restarts: bool,
    /// Whether the old primary leaves afterwards, so that it need not be able to load its successor's data either.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub leaves: bool,
    #[serde(default, skip_serializing_if = "Shortfalls::is_empty")]
    pub shortfalls: Shortfalls,
}

impl HandOver {
    /// Whether the successor hands back if no replica connects to it, since it would refuse all writes.
    /// Its writes are paused until that is decided, so that handing back loses none.
    #[must_use]
    pub fn needs_a_replica(&self, seen: &Observation) -> bool {
        let least = seen.report(&self.to).and_then(Report::least_replicas);
        !self.method.is_forced() && least.is_some_and(|least| least > 0)
    }

    /// The nodes that write their new roles to their config files within this step. The later steps that do so need the
    /// database, and a successor that restarts with its old `replicaof` meanwhile would give up its writes.
    #[must_use]
    pub fn saves_roles_on(&self, seen: &Observation) -> Vec<Address> {
        // `appendonly yes` must not get into a config file before the append-only file is complete.
        let may_save = |node: &Address| {
            !seen.has_temporary_setting(node)
                && rewrite_risk(node, seen).is_none()
                && seen.report(node).is_some_and(|report| {
                    report.has_config_file != Some(false) && report.statistics.first_aof.is_none()
                })
        };
        self.nodes().into_iter().filter(may_save).collect()
    }

    /// Whether the hand-over has started, so the nodes may be in any intermediate state.
    fn is_begun(&self, seen: &Observation) -> bool {
        is_deposed_by(&self.from, &self.to, seen)
    }

    /// Whether the step broke off while the new primary waited for its first replica, and the old one
    /// still has all of its data.
    #[must_use]
    pub fn is_still_on_trial(&self, seen: &Observation) -> bool {
        let Some((old, new)) = seen.report(&self.from).zip(seen.report(&self.to)) else {
            return false;
        };
        self.needs_a_replica(seen)
            && self.is_begun(seen)
            && seen.follows(&self.from, &self.to)
            && new.replication.replicas.is_empty()
            && new.continues(old)
            && old.replication.offset >= new.replication.offset
    }

    /// Whether the replica can take over now, while its primary answers.
    fn check_replica(&self, to: &Report, from: &Report, seen: &Observation) -> Check {
        await_fit_successor((&self.to, to), (&self.from, from), seen)?;
        if let Some(state) = &from.replication.failover {
            not_yet(
                &self.to,
                format!("{} is in a failover that somebody else asked for ({state})", self.from),
            )
        } else if !self.restarts
            && !self.leaves
            && !from.capabilities().can_replicate_from(to.capabilities())
        {
            blocked(
                &self.to,
                "incompatible_version",
                format!(
                    "{} ({:?} {}) could not load what {} ({:?} {}) writes, so that it could not follow it",
                    self.from, from.flavor, from.version, self.to, to.flavor, to.version
                ),
                "Ask for an upgrade (`reeve upgrade`), which hands over without loss and then has the old primary restarted with the new version. Or ask for method force, which can lose writes, and replace the old primary.",
            )
        } else {
            Ok(Readiness::Ready)
        }
    }

    /// The check for when the successor is already a primary.
    fn check_taken_over(&self, seen: &Observation) -> Check {
        let old = seen.report(&self.from).filter(|r| r.role == Role::Primary);
        let mut marks = seen.deposed_marks(&self.from);
        let broke_off = marks.any(|mark| never_stepped_down(&self.from, mark, seen));
        match old {
            // Not started: `to` is a primary only because it has yet to become a replica.
            Some(_) if (broke_off || !self.is_begun(seen)) && !self.method.is_forced() => {
                not_yet(&self.to, format!("{} does not follow {} yet", self.to, self.from))
            }
            Some(_) if !self.is_begun(seen) => Ok(Readiness::Ready),
            // A deposed or outdated node does not count as the primary until a mark records this takeover.
            None if self.method.is_forced()
                && !self.is_begun(seen)
                && (is_deposed_by(&self.to, &self.from, seen)
                    || missed_primary(&self.to, seen) == Some(&self.from)) =>
            {
                Ok(Readiness::Ready)
            }
            None if self.is_still_on_trial(seen) => Ok(Readiness::Ready),
            Some(_) | None => Ok(Readiness::Done),
        }
    }
}

impl Action for HandOver {
    fn title(&self) -> String {
        let how = if self.method.is_forced() { ", without asking it" } else { "" };
        format!("Make {} primary in place of {}{how}", self.to, self.from)
    }

    fn nodes(&self) -> Vec<Address> {
        [&self.to, &self.from].into_iter().chain(&self.others).cloned().collect()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why = match self.method.is_forced() {
            true => {
                format!(
                    "writes that {} took and {} does not have are lost; so are those that it takes until it is demoted, if it only hangs or is cut off",
                    self.from, self.to
                )
            }
            false => format!("writes wait until {} has what {} has", self.to, self.from),
        };
        let mut all = hazards(self, &self.from, self.method, why, self.expected_ms);
        all.extend(self.shortfalls.hazards(self, &self.to));
        all
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        discards(&self.from, &self.to, self.method)
    }

    fn check(&self, seen: &Observation) -> Check {
        let to = seen_or_wait(&self.to, seen)?;
        if to.role == Role::Primary {
            return self.check_taken_over(seen);
        }
        let may_be_forced = self.method.is_forced() && seen.may_have_data_of(to, &self.from);
        if to.replication.primary.as_ref() != Some(&self.from) && !may_be_forced {
            return not_yet(&self.to, format!("{} does not follow {} yet", self.to, self.from));
        }
        if self.method.is_forced() {
            return match to.replication.sync_in_progress {
                true => blocked(
                    &self.to,
                    "full_sync",
                    format!(
                        "{} has only a part of its primary's data: it was taking a full sync",
                        self.to
                    ),
                    "Have another replica take over, or bring the primary back.",
                ),
                false => refuse_empty_copy(&self.from, &self.to, seen),
            };
        }
        let from = seen_or_wait(&self.from, seen)?;
        match from.role {
            // Already demoted: no node accepts writes until the successor is promoted.
            Role::Replica if self.is_begun(seen) => Ok(Readiness::Ready),
            Role::Replica | Role::Sentinel => {
                not_yet(&self.to, format!("{} is no primary now", self.from))
            }
            Role::Primary => self.check_replica(to, from, seen),
        }
    }

    fn change(&self, world: &mut Observation) {
        let Some(new) = world.report_mut(&self.to) else { return };
        let (replid, offset) = (new.replication.replid.clone(), new.replication.offset);
        new.role = Role::Primary;
        (new.replication.primary, new.replication.follows_itself) = (None, false);
        new.replication.link_up = false;
        new.replication.before = Some(History { replid, offset: offset + 1 });
        new.replication.replid = format!("(new history of {})", self.to);
        let (replid, before) = (new.replication.replid.clone(), new.replication.before.clone());
        let followers: Vec<&Address> = self.others.iter().chain([&self.from]).collect();
        let attached = |node: &&Address| Attached {
            listed_as: None,
            address: (*node).clone(),
            state: "online".to_owned(),
            offset,
            lag_seconds: 0,
        };
        new.replication.replicas = followers.iter().map(attached).collect();
        for node in followers {
            let Some(report) = world.report_mut(node) else { continue };
            report.role = Role::Replica;
            report.replication.replicas.clear();
            report.replication.primary = Some(self.to.clone());
            report.replication.follows_itself = false;
            report.replication.link_up = true;
            (report.replication.replid, report.replication.before) =
                (replid.clone(), before.clone());
        }
    }

    /// Only the main commands: the executor sends others in between, depending on the replies.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let pause = Command::new(&self.from, Verb::PauseWrites { ms: u64::from(PAUSE_MS) });
        let demote = Command::new(&self.from, Verb::ReplicaOf(self.to.clone()));
        let promote = Command::new(&self.to, Verb::ReplicaOfNone);
        let repoint =
            self.others.iter().map(|node| Command::new(node, Verb::ReplicaOf(self.to.clone())));
        let unpause = Command::new(&self.from, Verb::Unpause);
        let lives = seen.report(&self.from).is_some();
        let graceful = !self.method.is_forced();
        graceful
            .then_some(pause)
            .into_iter()
            .chain(lives.then_some(demote))
            .chain([promote])
            .chain(repoint.collect::<Vec<_>>())
            .chain(graceful.then_some(unpause))
            .collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let from = seen.report(&self.from);
        let deposed = deposed_mark(self.shard, &self.from, &self.to, self.method, seen);
        let pause = from.filter(|r| r.role == Role::Primary && !self.method.is_forced());
        let pause = pause.map(|r| pause_mark(&self.from, r, PAUSE_MS));
        let on_trial = seen.report(&self.to).filter(|_| self.needs_a_replica(seen));
        let on_trial = on_trial.map(|r| pause_mark(&self.to, r, PAUSE_MS));
        let seen_ones = self.nodes().into_iter().filter(|node| seen.report(node).is_some());
        let files = seen_ones.flat_map(|node| new_mark(&node, MarkKind::Unwritten, seen));
        deposed.into_iter().chain(pause).chain(on_trial).chain(files).collect()
    }
}
