//! Detects slot migrations by other tools from changes between looks. A script that opens a new
//! connection for each command rarely shows up in `CLIENT LIST`.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::Timestamp;
use crate::model::node::Address;
use crate::model::slot::SlotSet;
use crate::observed::cluster::view::OpenSlot;
use crate::observed::observation::Observation;
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;

/// An external migration counts as over after this long without a change. The limit is longer while
/// a slot is open, since a slot with many keys takes a while.
const WITHIN_A_SLOT: TimeDelta = TimeDelta::seconds(60);
const BETWEEN_SLOTS: TimeDelta = TimeDelta::seconds(10);

/// The slots of all primaries from look to look.
#[derive(Debug, Default)]
pub struct ForeignMoves {
    before: BTreeMap<Address, Slots>,
    /// Whether Reeve itself was moving slots at the previous look.
    ours: bool,
    /// When somebody else last moved slots of a node.
    moved_at: BTreeMap<Address, Timestamp>,
}

#[derive(Debug)]
struct Slots {
    own: SlotSet,
    open: Vec<OpenSlot>,
}

impl ForeignMoves {
    /// Records one look, and sets `moved_by_others_at` on each node whose external migration may
    /// still be running.
    pub fn note(&mut self, seen: &mut Observation) {
        let now: BTreeMap<Address, Slots> = primaries(seen).collect();
        let ours_now = seen.marks.iter().any(|mark| mark.what.open_slots().is_some());
        let ours = std::mem::replace(&mut self.ours, ours_now) || ours_now;
        let moved = if ours { vec![] } else { moved(&self.before, &now) };
        // Keep only current primaries: a node's old slots are meaningless once it has stopped being
        // one.
        self.before = now;
        let lasts = quiet_time(seen);
        for (node, sighting) in &mut seen.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            let at = report.observed_at;
            if moved.contains(node) {
                self.moved_at.insert(node.clone(), at);
            }
            let moved_at = self.moved_at.get(node).copied().filter(|moved| at - *moved < lasts);
            if let Some(view) = &mut report.cluster {
                view.moved_by_others_at = moved_at;
            }
        }
    }
}

/// How long nothing must have moved before an external migration counts as over.
#[must_use]
pub fn quiet_time(seen: &Observation) -> TimeDelta {
    let any_open = primaries(seen).any(|(_, slots)| !slots.open.is_empty());
    if any_open { WITHIN_A_SLOT } else { BETWEEN_SLOTS }
}

fn primaries(seen: &Observation) -> impl Iterator<Item = (Address, Slots)> {
    seen.nodes.keys().filter_map(|node| {
        let report = seen.report(node).filter(|report| report.role == Role::Primary)?;
        let view = report.cluster.as_ref()?;
        Some((node.clone(), Slots { own: view.my_slots(), open: view.open.clone() }))
    })
}

/// The nodes that gave or received slots, or whose open slots changed. Slots that changed owner in
/// a failover do not count.
fn moved(before: &BTreeMap<Address, Slots>, now: &BTreeMap<Address, Slots>) -> Vec<Address> {
    let both = || now.iter().filter_map(|(node, now)| Some((node, before.get(node)?, now)));
    let union = |all: SlotSet, some: SlotSet| all.union(&some);
    let given = both().map(|(_, before, now)| before.own.difference(&now.own));
    let taken = both().map(|(_, before, now)| now.own.difference(&before.own));
    let passed =
        given.fold(SlotSet::empty(), union).intersection(&taken.fold(SlotSet::empty(), union));
    let is_part = |(_, before, now): &(&Address, &Slots, &Slots)| {
        let gave_or_took = before.own.intersection(&passed) != now.own.intersection(&passed);
        gave_or_took || before.open != now.open
    };
    both().filter(is_part).map(|(node, ..)| node.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::node::ClusterNodeId;

    fn view(own: &str, open: &[u16]) -> Slots {
        let open = open.iter().map(|slot| OpenSlot {
            slot: *slot,
            giving: true,
            other: ClusterNodeId("b".repeat(40)),
        });
        Slots { own: own.parse().unwrap(), open: open.collect() }
    }

    fn moved_between(before: [(&str, &[u16]); 2], now: [(&str, &[u16]); 2]) -> Vec<String> {
        let all = |views: [(&str, &[u16]); 2]| -> BTreeMap<Address, Slots> {
            let view = |(i, (own, open)): (usize, (&str, &[u16]))| {
                (format!("a:{}", i + 1).parse().unwrap(), view(own, open))
            };
            views.into_iter().enumerate().map(view).collect()
        };
        moved(&all(before), &all(now)).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn slots_that_pass_or_open_are_moved_and_those_that_are_assigned_are_not() {
        let at_rest = [("0-9", &[][..]), ("10-19", &[])];
        assert_eq!(moved_between(at_rest, at_rest), Vec::<String>::new());
        assert_eq!(moved_between(at_rest, [("0-8", &[]), ("9-19", &[])]), ["a:1", "a:2"]);
        assert_eq!(moved_between(at_rest, [("0-9", &[9]), ("10-19", &[])]), ["a:1"]);
        assert_eq!(moved_between(at_rest, [("0-9", &[]), ("10-29", &[])]), Vec::<String>::new());
    }
}
