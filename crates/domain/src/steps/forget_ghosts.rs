//! Has one Sentinel forget ghosts: replicas and other Sentinels that are gone. By itself it never does.
//!
//! `SENTINEL RESET` has it forget the others too. It finds the other Sentinels again within two seconds,
//! and the replicas within ten. So the Sentinels are reset one after the other, while no failover is
//! needed and all others could agree on one.
//!
//! A Sentinel that still lists a replica which left the topology makes it a replica again, ten to twenty
//! seconds after it saw it as a primary. To have all of them forget it in time, the next Sentinel does not
//! wait until those before it know all replicas again, as long as one of them could lead a failover.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, not_yet, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::Observation;
use crate::observed::sentinels::{Ghosts, SentinelGroup};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForgetGhosts {
    pub sentinel: Address,
    pub watchers: SentinelGroup,
    pub ghosts: Ghosts,
}

impl ForgetGhosts {
    /// Whether the Sentinel still lists any of the ghosts.
    fn lists_ghosts(&self, seen: &Observation) -> bool {
        let Some(watch) = seen.watch(&self.sentinel, &self.watchers.name) else { return false };
        let known = |r: &Address| watch.replicas.iter().any(|w| w.address_in(seen) == r);
        self.ghosts.sentinels.iter().any(|id| watch.sentinels.contains_key(id))
            || self.ghosts.replicas.iter().any(known)
            || self.ghosts.doubles.iter().any(|node| watch.lists_twice(node, seen))
    }

    /// Another Sentinel that could not do its part in a failover meanwhile, and why.
    fn unready(&self, seen: &Observation) -> Option<(&Address, String)> {
        let others = || self.watchers.sentinels.iter().filter(|s| **s != self.sentinel);
        let lacking = |s| self.watchers.why_not_ready(s, seen);
        let hurry = !self.ghosts.replicas.is_empty() && others().any(|s| lacking(s).is_none());
        // If ghosts have cost the Sentinels their majority, none regains it before its own reset. If they are fewer than
        // their quorum, waiting for it would stop the very plans that bring it back. A minority that is as large as the
        // quorum has to wait: it would forget the others, and could then fail over alone.
        let watch = seen.watch(&self.sentinel, &self.watchers.name);
        let outvoted = watch.is_some_and(|watch| {
            let are_too_few = self.watchers.sentinels.len() < usize::from(watch.quorum);
            watch.no_quorum.is_some() && (are_too_few || !self.ghosts.sentinels.is_empty())
        });
        let lacks = |s| {
            if hurry || outvoted { self.watchers.why_cannot_agree(s, seen) } else { lacking(s) }
        };
        others().find_map(|s| Some((s, lacks(s)?)))
    }

    fn names(&self, seen: &Observation) -> Vec<String> {
        let watch = seen.watch(&self.sentinel, &self.watchers.name);
        let sentinel = |id: &String| {
            let address = watch.and_then(|w| w.sentinels.get(id)?.address.as_ref());
            address.map_or(format!("the Sentinel {id}"), |a| format!("the Sentinel {a}"))
        };
        let sentinels = self.ghosts.sentinels.iter().map(sentinel);
        let doubles = self.ghosts.doubles.iter().map(|node| format!("a second address of {node}"));
        sentinels
            .chain(self.ghosts.replicas.iter().map(Address::to_string))
            .chain(doubles)
            .collect()
    }
}

impl Action for ForgetGhosts {
    fn title(&self) -> String {
        let count = self.ghosts.sentinels.len() + self.ghosts.replicas.len();
        match self.ghosts.doubles.first().filter(|_| count == 0) {
            Some(node) => format!("Have {} list {node} once, and not twice", self.sentinel),
            None if count == 1 => format!("Have {} forget a node that is gone", self.sentinel),
            None => format!("Have {} forget {count} nodes that are gone", self.sentinel),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.sentinel, seen)?;
        if !self.lists_ghosts(seen) {
            return Ok(Readiness::Done);
        }
        let watch = seen.watch(&self.sentinel, &self.watchers.name);
        if watch.is_some_and(|w| w.is_down() || w.fails_over()) {
            let why = format!("{} sees the primary as down, or leads a failover", self.sentinel);
            return not_yet(&self.sentinel, why);
        }
        if let Some(announced) = watch.and_then(|watch| watch.unreachable_announcement(seen)) {
            let why = format!(
                "after a reset {} would look for replicas at {announced}, and find none: correct their `replica-announce-ip` and `replica-announce-port`, and have them connect again (CLIENT KILL TYPE master)",
                self.sentinel
            );
            return not_yet(&self.sentinel, why);
        }
        match self.unready(seen) {
            Some((other, why)) => {
                let names = self.names(seen).join(", ");
                let why = format!("{} is to forget {names}, but {other} {why}", self.sentinel);
                not_yet(other, why)
            }
            None => Ok(Readiness::Ready),
        }
    }

    fn change(&self, world: &mut Observation) {
        let replicas = &self.ghosts.replicas;
        let watch = world.watch(&self.sentinel, &self.watchers.name);
        let entries = watch.into_iter().flat_map(|watch| &watch.replicas);
        let nodes: Vec<Address> = entries.map(|r| r.address_in(world).clone()).collect();
        let Some(watch) = world.watch_mut(&self.sentinel, &self.watchers.name) else { return };
        watch.sentinels.retain(|id, _| !self.ghosts.sentinels.contains(id));
        // Keep only the first entry of each node.
        let (mut nodes, mut listed) = (nodes.into_iter(), BTreeSet::new());
        watch.replicas.retain(|r| listed.insert(nodes.next()) && !replicas.contains(&r.address));
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.sentinel, Verb::ResetWatch(self.watchers.name.clone()))]
    }
}
