//! Waits until every Sentinel knows all replicas and all other Sentinels, so that they could agree on a
//! failover. It sends nothing: they find each other by themselves.
//!
//! It also waits until no Sentinel would promote a replica that is about to be emptied.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait};
use crate::model::{Address, WaitingFor};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::{Observation, Role, WatchedPrimary, WatchedReplica, WatchedSentinel};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitWatch {
    pub watchers: SentinelGroup,
    /// Whether this wait comes before nodes leave or take over, and not at the end of the plan. A plan may
    /// have both.
    #[serde(default)]
    pub early: bool,
    /// Whether Sentinels may still list removed nodes. They never forget those on their own, so a
    /// wait that does not follow a reset must allow it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub allows_ghosts: bool,
    /// Whether too many Sentinels are dead for a quorum, so that only the rest is waited for.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub without_quorum: bool,
    /// If not empty, the only thing to wait for is that all Sentinels have seen priority 0 on these
    /// replicas.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub barred: BTreeSet<Address>,
}

impl AwaitWatch {
    /// The wait at the end of a plan: all Sentinels know everybody, and nobody else.
    #[must_use]
    pub fn of(watchers: SentinelGroup) -> Self {
        let barred = BTreeSet::new();
        Self { watchers, early: false, allows_ghosts: false, without_quorum: false, barred }
    }

    /// What a Sentinel has yet to learn; continues a sentence that begins with its address.
    fn lacking(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        if !self.barred.is_empty() {
            let node = self.barred.iter().find(|n| self.watchers.may_choose(sentinel, n, seen))?;
            return Some(format!("could still promote {node}; it asks replicas every ten seconds"));
        }
        let ghost = || self.watchers.why_not_clean(sentinel, seen).filter(|_| !self.allows_ghosts);
        let watch = seen.watch(sentinel, &self.watchers.name).filter(|_| self.without_quorum);
        let expected = watch.and_then(|watch| watch.no_quorum.as_ref());
        self.watchers
            .why_not_ready(sentinel, seen)
            .filter(|why| Some(why) != expected)
            .or_else(ghost)
    }

    /// Has each Sentinel show priority 0 for the barred replicas.
    fn bar(&self, world: &mut Observation) {
        let run_ids =
            self.barred.iter().filter_map(|node| Some(world.report(node)?.run_id.clone()));
        let run_ids: BTreeSet<String> = run_ids.collect();
        for sentinel in &self.watchers.sentinels {
            let Some(watch) = world.watch_mut(sentinel, &self.watchers.name) else { continue };
            for replica in &mut watch.replicas {
                if self.barred.contains(&replica.address) || run_ids.contains(&replica.run_id) {
                    replica.priority = 0;
                }
            }
        }
    }
}

/// A healthy replica as a Sentinel reports it.
pub(crate) fn watched_replica(address: &Address, run_id: String) -> WatchedReplica {
    WatchedReplica {
        address: address.clone(),
        run_id,
        flags: ["slave".to_owned()].into(),
        link_up: true,
        priority: 100,
        offset: 0,
        age_ms: 0,
        reported_primary: false,
        refused_ms: 0,
    }
}

impl Action for AwaitWatch {
    fn key(&self) -> StepKey {
        match (self.barred.is_empty(), self.early) {
            (false, _) => "await_watch:leavers",
            (true, true) => "await_watch:early",
            (true, false) => "await_watch",
        }
        .to_owned()
    }

    fn title(&self) -> String {
        if !self.barred.is_empty() {
            let nodes: Vec<String> = self.barred.iter().map(Address::to_string).collect();
            return format!("Wait until no Sentinel would promote {}", nodes.join(" or "));
        }
        if self.without_quorum {
            return "Wait until the remaining Sentinels know the deployment".to_owned();
        }
        let count = self.watchers.sentinels.len();
        format!(
            "Wait until all {count} Sentinels know the deployment and could agree on a failover"
        )
    }

    fn nodes(&self) -> Vec<Address> {
        self.watchers.sentinels.clone()
    }

    fn check(&self, seen: &Observation) -> Check {
        let all = &self.watchers.sentinels;
        let lack = |s: &Address| Some((s.clone(), self.lacking(s, seen)?));
        let lacking: Vec<(Address, String)> = all.iter().filter_map(lack).collect();
        let Some((first, why)) = lacking.first() else { return Ok(Readiness::Done) };
        let more = match lacking.len() {
            1 => String::new(),
            n => format!(", and {} more Sentinels lack something", n - 1),
        };
        let silent = lacking.iter().any(|(s, _)| seen.report(s).is_none());
        Err(Obstacle::Waiting(Wait {
            reason: if silent { WaitingFor::Node } else { WaitingFor::Convergence },
            why: format!("{first} {why}{more}"),
            done: all.len() - lacking.len(),
            total: all.len(),
            nodes: lacking.iter().map(|(s, _)| s.clone()).collect(),
        }))
    }

    fn only_waits(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if !self.barred.is_empty() {
            return self.bar(world);
        }
        let w = &self.watchers;
        let primary = |a: &&Address| world.report(a).is_some_and(|r| r.role == Role::Primary);
        let believed = w.believed(world).map(|(a, epoch)| (a.clone(), epoch));
        let any = || w.members.iter().find(primary).map(|a| (a.clone(), 0));
        let Some((primary, epoch)) = believed.or_else(any) else { return };
        let ids: Vec<(Address, String)> = w
            .sentinels
            .iter()
            .filter_map(|s| Some((s.clone(), world.report(s)?.sentinel.as_ref()?.my_id.clone())))
            .collect();
        let run_id = |a: &Address| world.report(a).map(|r| r.run_id.clone()).unwrap_or_default();
        let replica = |a: &Address| watched_replica(a, run_id(a));
        let replicas: Vec<_> = w.members.iter().filter(|a| **a != primary).map(replica).collect();
        let run_id = run_id(&primary);
        for sentinel in &w.sentinels {
            let others = ids.iter().filter(|(a, _)| a != sentinel);
            let others = others.map(|(a, id)| {
                (
                    id.clone(),
                    WatchedSentinel { address: Some(a.clone()), down: false, quiet: false },
                )
            });
            let others = others.collect();
            let Some(report) = world.report_mut(sentinel) else { continue };
            let Some(view) = &mut report.sentinel else { continue };
            let Some(watch) = view.watches.get_mut(&w.name) else { continue };
            // A Sentinel goes on listing a replica that is about to leave.
            let leaves = |r: &&WatchedReplica| self.early && w.apart.contains(&r.address);
            let leaving = watch.replicas.iter().filter(leaves);
            *watch = WatchedPrimary {
                primary: Some(primary.clone()),
                run_id: run_id.clone(),
                flags: ["master".to_owned()].into(),
                epoch,
                failover: None,
                replicas: replicas.iter().chain(leaving).cloned().collect(),
                sentinels: others,
                no_quorum: None,
                ..watch.clone()
            };
            view.tilt = false;
        }
    }
}
