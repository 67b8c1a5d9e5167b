//! Makes a replica the primary of its shard.
//!
//! `OK` only means that the attempt has started, so the step is done when every reachable node
//! reports the new owner.
//!
//! Before the command goes out, a mark begins a hold of the shard, in which there is no other attempt
//! and no other failover: voters refuse a second vote for the same shard within twice the node timeout,
//! and a node that was elected a moment ago may take its old votes for new ones (redis#8752).
//! Some forced failovers wait for less, or not at all (`FailOver::hold_ends`).

use std::collections::BTreeMap;

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};

use super::action::{
    Action, Check, Obstacle, Readiness, Wait, blocked, not_yet, seen_in_cluster, seen_or_wait,
};
use super::command::{Command, Verb, confirmed};
use super::primary_changes::{
    Shortfalls, await_fit_successor, discards, hazards, refuse_empty_copy,
};
use crate::Timestamp;
use crate::losses::Discard;
use crate::model::{Address, ClusterNodeId, FailoverMethod, Hazard, ShardId, SlotSet, WaitingFor};
use crate::observed::cluster::bus_links;
use crate::observed::cluster::elections::{unaware_of_role, votes};
use crate::observed::{
    ClusterView, HoldMark, Mark, MarkKind, NodeTable, Observation, Peer, Report, Role, Sighting,
};

/// The maximum duration of an attempt.
const ATTEMPT_MS: i64 = 5_000;
/// An attempt that is not over after this time is a slow one.
const SLOW_MS: i64 = 1_000;
const HOLD_AT_MOST_MS: i64 = 600_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailOver {
    pub shard: ShardId,
    /// The shard's index, for display.
    pub index: u16,
    pub slots: SlotSet,
    pub from: Address,
    pub from_id: ClusterNodeId,
    pub to: Address,
    pub method: FailoverMethod,
    /// How long writes are expected to wait.
    pub expected_ms: Option<u64>,
    #[serde(default, skip_serializing_if = "Shortfalls::is_empty")]
    pub shortfalls: Shortfalls,
}

/// Whether an old primary may still take writes. A new node at its address takes none without slots.
#[must_use]
pub fn still_answers(from: &Address, id: &ClusterNodeId, seen: &Observation) -> bool {
    let has_no_slots = seen.view(from).is_some_and(|view| view.my_slots().is_empty());
    seen.by_cluster_id(id).is_some() || (seen.report(from).is_some() && !has_no_slots)
}

/// The mark that starts a shard's hold, when this node was elected or is told to fail over.
#[must_use]
pub fn hold_mark(shard: ShardId, node: &Address, report: &Report, elected: bool) -> Mark {
    let until = report.observed_at + lasts(report);
    Mark { node: node.clone(), what: MarkKind::Hold(HoldMark { shard, until, elected }) }
}

/// How long a hold lasts.
fn lasts(report: &Report) -> TimeDelta {
    let hold = report.node_timeout_ms().saturating_mul(4).saturating_add(1000);
    TimeDelta::milliseconds(hold.clamp(ATTEMPT_MS, HOLD_AT_MOST_MS))
}

/// Whether a failover requested of `to` may still be running. It started when the hold did.
#[must_use]
pub fn is_under_way(shard: ShardId, to: &Address, seen: &Observation) -> bool {
    let Some(report) = seen.report(to) else { return false };
    let hold_end_of_expired_attempt =
        report.observed_at + lasts(report) - TimeDelta::milliseconds(ATTEMPT_MS);
    let mut holds = seen.marks_on(to).filter_map(|mark| mark.what.hold());
    holds.any(|hold| {
        hold.shard == shard && !hold.elected && hold.until > hold_end_of_expired_attempt
    })
}

/// Whether a primary may soon accept writes that will be lost. It pauses writes for the length of
/// an attempt and then resumes them, even if it has not heard of its replica's election.
#[must_use]
pub fn is_slow_to_yield(shard: ShardId, from: &Address, seen: &Observation) -> bool {
    let (Some(report), Some(view)) = (seen.report(from), seen.view(from)) else { return false };
    let slots = view.my_slots();
    let is_slow = |mark: &Mark| {
        let hold = mark.what.hold().filter(|hold| hold.shard == shard && !hold.elected);
        let Some(hold) = hold.filter(|_| mark.node != *from) else { return false };
        let begun = hold.until - lasts(seen.report(&mark.node).unwrap_or(report));
        let ms = (report.observed_at - begun).num_milliseconds();
        let has_won = |(_, peer): (_, &Peer)| {
            peer.epoch > view.my_epoch && !peer.slots.intersection(&slots).is_empty()
        };
        // The command went out a moment after the mark was made.
        ms >= SLOW_MS && (ms < ATTEMPT_MS + SLOW_MS || seen.gossip().any(has_won))
    };
    report.role == Role::Primary && !slots.is_empty() && seen.marks.iter().any(is_slow)
}

/// The shard's active hold, as of the successor's report.
#[must_use]
pub fn hold(shard: ShardId, report: &Report, seen: &Observation) -> Option<HoldMark> {
    let holds = seen.marks.iter().filter_map(|m| m.what.hold());
    let now = report.observed_at;
    // A hold longer than the maximum was written with a wrong clock.
    let latest = now + TimeDelta::milliseconds(HOLD_AT_MOST_MS);
    holds
        .filter(|c| c.shard == shard && c.until > now && c.until <= latest)
        .max_by_key(|c| c.until)
        .cloned()
}

impl FailOver {
    /// The reachable nodes that have not seen the failover yet: they list another owner of the
    /// slots, or still list a reachable old primary as a primary. Imported slots do not count, since a node
    /// learns their owner only from [`super::name_owner`].
    fn not_convinced<'a>(&'a self, id: &ClusterNodeId, seen: &'a Observation) -> Vec<&'a Address> {
        // A primary without slots, such as a node that has only just joined, loses none and so stays a primary.
        let follows = !self.slots.is_empty()
            && seen.view(&self.from).is_some_and(|v| v.my_id == self.from_id);
        let demoted = |v: &ClusterView| {
            let from = v.peers.get(&self.from_id);
            // The cluster may have given it to another shard since, as a spare replica.
            !follows || from.is_none_or(|p| p.role == Role::Replica && p.primary.is_some())
        };
        let shows = |v: &ClusterView| {
            let others = v.peers.iter().filter(|(other, _)| *other != id);
            let slots = self.slots.difference(&v.imported_slots());
            let mine = v.peers.get(id).is_some_and(|p| slots.difference(&p.slots).is_empty());
            mine && demoted(v)
                && others
                    .fold(SlotSet::empty(), |all, (_, p)| all.union(&p.slots))
                    .intersection(&slots)
                    .is_empty()
        };
        let member = |a: &&Address| seen.view(a).is_some_and(|v| v.peers.contains_key(id));
        let mut shown = BTreeMap::new();
        let mut shows = |v: &ClusterView| match v.open.is_empty() {
            true => *shown.entry(v.peers.id()).or_insert_with(|| shows(v)),
            false => shows(v),
        };
        seen.nodes.keys().filter(member).filter(|a| !seen.view(a).is_some_and(&mut shows)).collect()
    }

    /// Until when this failover waits for a hold. A forced one waits only after Reeve's own attempt, not after an
    /// automatic election. If it needs no votes or gets them at any time, it waits only until that attempt is over.
    fn hold_ends(&self, report: &Report, seen: &Observation) -> Option<Timestamp> {
        let HoldMark { until, elected, .. } = hold(self.shard, report, seen)?;
        let attempt_ends = until - lasts(report) + TimeDelta::milliseconds(ATTEMPT_MS);
        let all_vote_again = || seen.reports().all(|(_, r)| r.capabilities().votes_again_at_once);
        let until = match self.method {
            FailoverMethod::Force | FailoverMethod::Takeover if elected => return None,
            FailoverMethod::Takeover => attempt_ends,
            FailoverMethod::Force if all_vote_again() => attempt_ends,
            FailoverMethod::Graceful | FailoverMethod::Force => until,
        };
        (until > report.observed_at).then_some(until)
    }

    /// Waits out a hold. A forced failover whose voters are missing fails instead, so that the outage can be ended in
    /// another way.
    fn rest(&self, until: Timestamp, view: &ClusterView, seen: &Observation) -> Check {
        if self.method == FailoverMethod::Force && !is_under_way(self.shard, &self.to, seen) {
            let (reached, needed) = votes(view, seen);
            self.check_majority(reached, needed, seen)?;
        }
        let why = format!(
            "shard {} rests until {} after its last change of primary, or attempt at one",
            self.index,
            until.format("%H:%M:%S UTC")
        );
        Err(Obstacle::Waiting(Wait::for_node(&self.to, WaitingFor::Hold, why)))
    }

    /// The seconds that the shard still has to rest before this failover.
    #[must_use]
    pub fn seconds_of_rest(&self, seen: &Observation) -> Option<f64> {
        let report = seen.report(&self.to)?;
        Some((self.hold_ends(report, seen)? - report.observed_at).to_std().ok()?.as_secs_f64())
    }

    /// Whether the replica can be told to take over now.
    fn check_replica(&self, report: &Report, view: &ClusterView, seen: &Observation) -> Check {
        let (reached, needed) = votes(view, seen);
        if self.method.is_forced() {
            refuse_empty_copy(&self.from, &self.to, seen)?;
        }
        match self.method {
            FailoverMethod::Graceful => {
                let from = seen_or_wait(&self.from, seen)?;
                await_fit_successor((&self.to, report), (&self.from, from), seen)?;
                if let Some(why) = bus_links::why_not_promoted(&self.to, seen) {
                    return not_yet(&self.to, format!("{} {why}", self.to));
                }
                if from.cluster.as_ref().is_some_and(|v| votes(v, seen).1 > needed) {
                    // A node that has just joined has not heard yet who serves what.
                    return not_yet(
                        &self.to,
                        format!("{} does not know all primaries yet", self.to),
                    );
                }
                if let Some(node) = unaware_of_role(view, seen) {
                    let why = format!(
                        "{node} has not heard yet that {} is a replica of {}",
                        self.to, self.from
                    );
                    return not_yet(node, why);
                }
                self.check_majority(reached, needed, seen)
            }
            FailoverMethod::Force => self.check_majority(reached, needed, seen),
            FailoverMethod::Takeover if reached >= needed => blocked(
                &self.to,
                "majority_alive",
                format!("{} reaches {reached} primaries, a majority: they can vote", self.to),
                "Ask for a failover with method force; takeover is for a cluster that has lost the majority of its primaries.",
            ),
            FailoverMethod::Takeover if still_answers(&self.from, &self.from_id, seen) => blocked(
                &self.to,
                "old_primary_answers",
                format!("{} answers, so that two nodes would take writes", self.from),
                "Stop it first, or bring back so many primaries that a majority can vote; then ask for the failover again.",
            ),
            FailoverMethod::Takeover => Ok(Readiness::Ready),
        }
    }

    /// Whether enough primaries can vote for the replica.
    fn check_majority(&self, reached: usize, needed: usize, seen: &Observation) -> Check {
        if reached >= needed {
            return Ok(Readiness::Ready);
        }
        let majority = |(reached, needed)| needed > 1 && reached >= needed;
        if seen.views().map(|view| votes(view, seen)).any(majority) {
            let why = format!("{} does not reach a majority of the primaries yet", self.to);
            return not_yet(&self.to, why);
        }
        blocked(
            &self.to,
            "no_majority",
            format!(
                "{} reaches {reached} of the {needed} primaries that have to vote for it",
                self.to
            ),
            "Bring primaries back; of one without an append-only file first save its replica (SAVE) and keep that snapshot, since replicas replicate what it comes back with. Where they are lost for good, ask for a failover with method takeover, which asks nobody.",
        )
    }
}

impl Action for FailOver {
    fn title(&self) -> String {
        let how = match self.method {
            FailoverMethod::Graceful => "",
            FailoverMethod::Force => ", without asking its primary",
            FailoverMethod::Takeover => ", without asking anybody",
        };
        format!("Make {} primary of shard {} in place of {}{how}", self.to, self.index, self.from)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.to.clone(), self.from.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why = match self.method {
            FailoverMethod::Graceful => format!(
                "writes to shard {} wait until {} has what {} has",
                self.index, self.to, self.from
            ),
            FailoverMethod::Force => {
                format!("writes that {} took and {} does not have are lost", self.from, self.to)
            }
            FailoverMethod::Takeover => format!(
                "writes that {} took and {} does not have are lost; and nobody has confirmed that it is down: while clients still reach it and the primaries on its side, two nodes take writes for shard {}, and those of {} are lost when it returns",
                self.from, self.to, self.index, self.from
            ),
        };
        let mut all = hazards(self, &self.from, self.method, why, self.expected_ms);
        all.extend(self.shortfalls.hazards(self, &self.to));
        all
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        discards(&self.from, &self.to, self.method)
    }

    fn check(&self, seen: &Observation) -> Check {
        let (report, view) = seen_in_cluster(&self.to, seen)?;
        if report.role == Role::Primary && !self.slots.difference(&view.my_slots()).is_empty() {
            blocked(
                &self.to,
                "wrong_role",
                format!("{} is a primary that does not serve shard {}", self.to, self.index),
                "Somebody else is at work on the cluster. Look at it, then ask for the failover again.",
            )
        } else if report.role == Role::Primary {
            match self.not_convinced(&view.my_id, seen).first() {
                None => Ok(Readiness::Done),
                Some(first) => not_yet(
                    first,
                    format!(
                        "{first} does not show {} as primary in place of {} yet",
                        self.to, self.from
                    ),
                ),
            }
        } else if view.me().and_then(|me| me.primary.as_ref()) != Some(&self.from_id) {
            // An election may be under way. When it is over, its result stands.
            let why = format!("{} is no replica of {} now", self.to, self.from);
            not_yet(&self.to, why)
        } else if let Some(until) = self.hold_ends(report, seen) {
            self.rest(until, view, seen)
        } else {
            self.check_replica(report, view, seen)
        }
    }

    fn change(&self, world: &mut Observation) {
        let Some(to_id) = world.view(&self.to).map(|v| v.my_id.clone()) else { return };
        let views = world.views();
        let epoch = views.map(|v| v.current_epoch.max(v.my_epoch)).max();
        let epoch = epoch.unwrap_or(0).saturating_add(1);
        let follows = world.report(&self.from).is_some();
        let taken_over = |peers: &mut NodeTable<Peer>| {
            let Some(from) = peers.get_mut(&self.from_id) else { return };
            let taken = std::mem::take(&mut from.slots);
            for (id, peer) in peers.iter_mut() {
                if *id == to_id {
                    (peer.role, peer.primary, peer.epoch) = (Role::Primary, None, epoch);
                    peer.slots = peer.slots.union(&taken);
                } else if peer.primary.as_ref() == Some(&self.from_id)
                    || (*id == self.from_id && follows)
                {
                    (peer.role, peer.primary) = (Role::Replica, Some(to_id.clone()));
                }
            }
        };
        world.change_tables(|_| true, taken_over);
        for (address, sighting) in &mut world.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            let view = report.cluster.as_mut().filter(|v| v.peers.contains_key(&self.from_id));
            let Some(view) = view else { continue };
            view.current_epoch = epoch;
            let me = view.me().map(|me| (me.role, me.primary.as_ref() == Some(&to_id)));
            if view.my_id == to_id {
                view.my_epoch = epoch;
                report.role = Role::Primary;
                report.replication.primary = None;
            } else if me == Some((Role::Replica, true)) || *address == self.from {
                report.role = Role::Replica;
                report.replication.primary = Some(self.to.clone());
                report.replication.link_up = true;
            }
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let identity = seen.view(&self.to).map(|v| &v.my_id);
        confirmed(&self.to, identity, [Verb::Failover(self.method)])
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let report = seen.report(&self.to);
        report.map(|r| hold_mark(self.shard, &self.to, r, false)).into_iter().collect()
    }
}
