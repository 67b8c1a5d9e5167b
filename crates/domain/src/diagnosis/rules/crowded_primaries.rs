//! Failovers have put so many primaries in one zone or host that losing it leaves no majority for
//! elections, although the layout could survive that loss.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnosis::prelude::*;
use crate::model::{Layout, NodeSpec, Shard, UNKNOWN_ZONE};
use crate::observed::replicas::shortcomings::could_not_serve;

/// One finding for the whole cluster, suggesting a failover that starts to spread the
/// primaries. `None` while a shard has no reachable primary, which `no_primary` reports.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Evidence { wanted, seen, shards, .. } = *evidence;
    let Layout::Cluster { .. } = wanted.layout else { return Some(vec![]) };
    let served = shards.iter().filter(|state| !state.slots.is_empty());
    let led = served.map(|state| {
        let primary = state.primary.settled()?;
        seen.report(primary).is_some().then_some((&state.shard, primary))
    });
    let led: Option<Vec<(&Shard, &Address)>> = led.collect();
    let crowd = Crowd { places: wanted.places(), led: led?, drained: wanted.spec.drained(), seen };
    // Nodes whose zones nobody has named may be anywhere.
    let are_known = crowd.places.values().all(|place| place.zone != UNKNOWN_ZONE);
    let finding = crowd.finding("zone", |place| &place.zone).filter(|_| are_known);
    Some(finding.or_else(|| crowd.finding("host", NodeSpec::machine)).into_iter().collect())
}

/// The primaries of a cluster, and where they are.
struct Crowd<'a> {
    places: BTreeMap<&'a Address, &'a NodeSpec>,
    /// Each shard, with its primary.
    led: Vec<(&'a Shard, &'a Address)>,
    drained: &'a BTreeSet<Address>,
    seen: &'a Observation,
}

impl Crowd<'_> {
    /// The finding for zones or for hosts; `of` returns a node's zone or host.
    fn finding(&self, kind: &str, of: impl Fn(&NodeSpec) -> &str) -> Option<Finding> {
        let place_of = |node: &Address| self.places.get(node).map(|place| of(place).to_owned());
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for (_, primary) in &self.led {
            *counts.entry(place_of(primary)?).or_default() += 1;
        }
        let (all, needed) = (self.led.len(), self.led.len() / 2 + 1);
        let is_crowded = |primaries: usize| primaries + needed > all;
        // Replicas whose promotion would move a primary out of a crowded place without crowding
        // another.
        let handovers = self.led.iter().flat_map(|&(shard, primary)| {
            let here = place_of(primary).filter(|p| counts.get(p).is_some_and(|n| is_crowded(*n)));
            let better = |node: &&Address| {
                let there =
                    place_of(node).filter(|there| here.as_ref().is_some_and(|h| h != there));
                there.is_some_and(|there| !is_crowded(counts.get(&there).map_or(1, |n| n + 1)))
            };
            let to: Vec<&Address> = shard.members.iter().filter(better).collect();
            to.into_iter().map(move |to| (shard, primary, to))
        });
        let handovers: Vec<(&Shard, &Address, &Address)> = handovers.collect();
        let ready = handovers.iter().find(|(_, primary, to)| {
            self.can_take_over(to, primary) && !self.drained.contains(*to)
        });
        let (shard, primary, to) = *ready.or_else(|| handovers.first())?;
        let place = place_of(primary)?;
        let there = counts.get(&place).copied().unwrap_or(0);
        let left = all - there;
        let hand_over = format!("Hand shard {} over to {to}, which is elsewhere", shard.index);
        let intent = json!({ "kind": "failover", "method": "graceful", "node": primary, "to": to });
        let remedy = if ready.is_some() {
            remedy!["{hand_over}; a plan does it without losing a write." => Means::Plan(intent)]
        } else if self.drained.contains(to) {
            remedy!["{hand_over}, but only after its maintenance is over and you have undrained it." => Means::Ask(json!({ "kind": "undrain", "node": to }))]
        } else {
            remedy!["{hand_over}, when it follows again and is fit to lead."]
        };
        Some(Finding {
            severity: Severity::Warning,
            title: format!("The loss of {kind} {place} would leave no majority of primaries"),
            detail: format!(
                "{there} of {all} primaries are in {kind} {place}: without it {left} are left, and it takes {needed} to elect any replica, so the whole cluster would be down"
            ),
            evidence: json!({ "kind": kind, "place": place, "primaries": counts, "needed": needed }),
            subject: Subject::default(),
            remedy,
        })
    }

    fn can_take_over(&self, node: &Address, primary: &Address) -> bool {
        self.seen.report(node).is_some_and(|r| {
            let follows = r.role == Role::Replica && r.replication.link_up;
            let is_fit = self.seen.report(primary).and_then(|p| could_not_serve(r, p)).is_none();
            follows && is_fit && r.replication.primary.as_ref() == Some(primary)
        })
    }
}
