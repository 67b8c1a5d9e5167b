//! Urgent plans that move more keys to a node than fit. Other plans are refused then, but a half-moved slot has to be
//! finished some time.

use std::collections::BTreeMap;

use crate::execution::key_survey::Figures;
use crate::execution::move_fitness::lacks_room;
use crate::execution::stranded_keys::KeyCounts;
use crate::losses::PlannedLoss;
use crate::model::hazard::{Hazard, HazardKind, outage};
use crate::model::{Address, Warning};
use crate::observed::Observation;
use crate::steps::Step;
use crate::steps::action::Action;
use crate::steps::move_slots::MoveSlots;

/// What the slots that move hold now.
#[derive(Debug)]
pub struct Contents<'a> {
    /// As surveyed on the owners.
    pub at_owners: &'a Figures,
    /// The keys of half-moved slots that have reached their targets.
    pub arrived: KeyCounts<'a>,
}

impl Contents<'_> {
    /// Only an owner tells the sizes of keys, so those that have arrived are taken to be of average size.
    fn bytes_arrived(&self, slot: u16, target: &Address, seen: &Observation) -> u64 {
        let Figures { bytes, keys, .. } = self.at_owners;
        let in_slot = || bytes.get(&slot)?.checked_div(*keys.get(&slot)?);
        let on_target =
            || seen.report(target).and_then(|r| r.memory.used_bytes.checked_div(r.keys));
        let arrived = self.arrived.get(target).and_then(|keys| keys.get(&slot));
        arrived
            .zip(in_slot().or_else(on_target))
            .map_or(0, |(keys, size)| keys.saturating_mul(size))
    }
}

/// A hazard for each node that the moves overfill. It is only a warning for a cache, or if nothing is lost and the plan
/// cannot wait for consent.
pub(super) fn of_moves(
    contents: &Contents<'_>,
    may_wait: bool,
    steps: &[&Step],
    seen: &Observation,
) -> (Vec<Hazard>, Vec<Warning>) {
    let (mut hazards, mut warnings) = (vec![], vec![]);
    for (node, (bytes, step)) in peaks(contents, steps, seen) {
        let Some((report, lack)) = seen.report(node).zip(lacks_room(node, bytes, steps, seen))
        else {
            continue;
        };
        let hazard = match report.can_evict() {
            true => PlannedLoss::FullTarget { node, lack: &lack }.hazard(step.key()),
            false => {
                let why = format!(
                    "{lack}: raise its maxmemory first, or it refuses writes, and the move waits"
                );
                step.hazard(outage(node), HazardKind::Outage, why)
            }
        };
        // An append-only file shows that keys are to be kept.
        let is_cache = report.is_cache() && !report.persistence.aof_enabled;
        match (may_wait || report.can_evict()) && !is_cache {
            true => hazards.push(hazard),
            false => warnings.push(Warning::new("target_full", hazard.why)),
        }
    }
    (hazards, warnings)
}

/// The most bytes that each node holds beyond its present ones, and the move that brings it there. A slot that goes away
/// and comes back needs room at home only for the keys that had left already.
fn peaks<'a>(
    contents: &Contents<'_>,
    steps: &[&'a Step],
    seen: &Observation,
) -> BTreeMap<&'a Address, (u64, &'a MoveSlots)> {
    let (mut gained, mut given) = (BTreeMap::new(), BTreeMap::new());
    let (mut peaks, mut whole) = (BTreeMap::new(), BTreeMap::<u16, u64>::new());
    for step in steps.iter().filter_map(|step| step.moves()) {
        let (from, to) = (&step.from.address, &step.to.address);
        let bytes_of = |slot| {
            whole.get(&slot).copied().unwrap_or_else(|| {
                let left = contents.at_owners.bytes_at(slot, from, seen);
                whole.insert(slot, left.saturating_add(contents.bytes_arrived(slot, to, seen)));
                left
            })
        };
        let bytes = step.slots.iter().map(bytes_of).fold(0, u64::saturating_add);
        for (sums, node) in [(&mut given, from), (&mut gained, to)] {
            let sum: &mut u64 = sums.entry(node).or_default();
            *sum = sum.saturating_add(bytes);
        }
        let held = gained[to].saturating_sub(given.get(to).copied().unwrap_or(0));
        if peaks.get(to).is_none_or(|(peak, _)| held > *peak) {
            peaks.insert(to, (held, step));
        }
    }
    peaks
}
