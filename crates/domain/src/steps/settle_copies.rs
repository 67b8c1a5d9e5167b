//! Ends a copy of slots that broke off: each slot gets one owner, and the other end's keys of it are deleted.
//!
//! Whoever serves a slot has all of its keys, since the source is whole until the switch and the target from then on.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait, not_yet, seen_or_wait};
use super::command::ShownCommand;
use super::move_slots::{End, braces};
use crate::model::{Address, SlotSet};
use crate::observed::cluster::served;
use crate::observed::{ClusterView, Mark, Observation, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettleCopies {
    /// The present primary of the source's shard, if it has one.
    pub from: Option<End>,
    /// The same of the target's.
    pub to: Option<End>,
    /// The ends that have no successor yet, and are waited for.
    pub awaited: Vec<Address>,
    pub slots: SlotSet,
    /// Whether the target was replaced since. It may have served the slots before, unknown to its successor.
    pub has_new_target: bool,
    /// Whether the copies are deleted too, which takes a cluster that accepts writes.
    pub deletes: bool,
    /// Whether Reeve's login has only the rights for a move in which the source sends the copies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub copies_directly: bool,
    pub marks: Vec<Mark>,
}

/// What is to be done at one end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Settlement {
    pub node: End,
    /// The other end. Without it, no key is deleted.
    pub owner: Option<End>,
    /// The slots whose keys go, since `owner` serves them.
    pub erased: SlotSet,
    /// The slots that nobody serves, and that `owner` gets.
    pub given: SlotSet,
    /// Those, and others of `owner` that the node ascribes to somebody else.
    pub unaware: SlotSet,
    /// The slots that it shows as importing.
    pub open: SlotSet,
    /// The replicas that get what it deletes.
    pub replicas: Vec<Address>,
    /// Whether Reeve's login may use `UNLINK` and `WAIT`.
    pub may_unlink: bool,
}

fn view_of<'a>(end: &End, seen: &'a Observation) -> Option<&'a ClusterView> {
    seen.view(&end.address)
        .filter(|view| view.my_id == end.id && view.me().is_some_and(|me| me.role == Role::Primary))
}

impl SettleCopies {
    fn ends(&self) -> impl Iterator<Item = &End> {
        self.from.iter().chain(&self.to)
    }

    fn served_at(&self, end: &End, seen: &Observation) -> SlotSet {
        view_of(end, seen).map(|view| view.my_slots().intersection(&self.slots)).unwrap_or_default()
    }

    /// A slot that nobody serves was given up by the source. A target that has not taken it may lack its last writes, so it
    /// goes back. The successor of a target has all keys, while the source may have begun to delete them.
    #[must_use]
    pub fn settlements(&self, seen: &Observation) -> Vec<Settlement> {
        let unserved = self.slots.difference(&served(seen));
        let at = |node: &End, owner: Option<&End>, inherits: bool| {
            let view = view_of(node, seen)?;
            let given =
                if inherits && owner.is_some() { unserved.clone() } else { SlotSet::empty() };
            let slots = owner
                .map(|owner| self.served_at(owner, seen))
                .unwrap_or_default()
                .union(&given)
                .difference(&view.my_slots());
            let known =
                owner.and_then(|owner| view.peers.get(&owner.id)).map(|peer| peer.slots.clone());
            let (unaware, open) = (
                slots.difference(&known.unwrap_or_default()),
                view.imported_slots().intersection(&self.slots),
            );
            let (unaware, erased) =
                (unaware.union(&given), if self.deletes { slots } else { SlotSet::empty() });
            let replicas = node.linked_replicas(seen);
            Some(Settlement {
                node: node.clone(),
                owner: owner.cloned(),
                erased,
                given,
                unaware,
                open,
                replicas,
                may_unlink: !self.copies_directly,
            })
        };
        let (from, to) = (self.from.as_ref(), self.to.as_ref());
        let at_target = to.and_then(|to| at(to, from, !self.has_new_target));
        let mut all: Vec<Settlement> = at_target
            .into_iter()
            .chain(from.and_then(|from| at(from, to, self.has_new_target)))
            .collect();
        // Slots that nobody serves come first.
        all.sort_by_key(|settlement| settlement.given.is_empty());
        all
    }
}

impl Action for SettleCopies {
    fn key(&self) -> StepKey {
        let nodes: Vec<String> =
            self.marks.iter().map(|mark| mark.node.to_string()).take(2).collect();
        format!("settle_copies:{}{}", nodes.join(":"), if self.deletes { ":keys" } else { "" })
    }

    fn title(&self) -> String {
        let nodes: Vec<String> = self.nodes().iter().map(Address::to_string).collect();
        let what = if self.deletes { "Delete the copies" } else { "Close the slots" };
        format!("{what} that an interrupted move has left on {}", nodes.join(" and "))
    }

    fn nodes(&self) -> Vec<Address> {
        self.ends().map(|end| &end.address).chain(&self.awaited).cloned().collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        if self.marks.iter().all(|mark| !seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        if !self.awaited.is_empty() {
            return Err(Obstacle::Waiting(Wait::for_nodes(self.awaited.clone(), seen)));
        }
        for end in self.ends() {
            seen_or_wait(&end.address, seen)?;
            if view_of(end, seen).is_none() {
                return not_yet(
                    &end.address,
                    format!("{} is not the primary any more that it was", end.address),
                );
            }
        }
        if let (Some(from), Some(to)) = (&self.from, &self.to)
            && !self.served_at(from, seen).intersection(&self.served_at(to, seen)).is_empty()
        {
            return not_yet(
                &to.address,
                format!("{} and {} both claim slots", from.address, to.address),
            );
        }
        let is_closed =
            || self.settlements(seen).iter().all(|it| it.open.is_empty() && it.given.is_empty());
        Ok(if self.clears().is_empty() && is_closed() { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        for Settlement { node, owner, unaware, .. } in self.settlements(world) {
            if let Some(view) = world.view_mut(&node.address) {
                view.open.retain(|open| open.giving || !self.slots.contains(open.slot));
            }
            if let Some(owner) = owner {
                world.reassign_slots(|_| true, &unaware, &owner.id);
            }
        }
    }

    fn shown(&self, seen: &Observation) -> Vec<ShownCommand> {
        let mut shown = Vec::new();
        for Settlement { node, owner, erased, given, open, .. } in self.settlements(seen) {
            let mut show = |end: &End, command: String| {
                shown.push(ShownCommand { node: end.address.clone(), command })
            };
            if let Some(owner) = owner.filter(|_| !given.is_empty()) {
                show(&owner, format!("CLUSTER SETSLOT {} NODE {}", braces(&given), owner.id));
            }
            if !erased.is_empty() {
                let command = if self.copies_directly { "RESTORE-ASKING" } else { "UNLINK" };
                show(&node, format!("{command} <its keys of {}>", braces(&erased)));
            }
            if !open.is_empty() {
                show(&node, format!("CLUSTER SETSLOT {} STABLE", braces(&open)));
            }
        }
        shown
    }

    /// With one end alone, keys may be left for when the other is back.
    fn clears(&self) -> Vec<Mark> {
        if self.deletes && self.from.is_some() && self.to.is_some() {
            self.marks.clone()
        } else {
            vec![]
        }
    }
}
