//! Keys that a repair gives back to the owner of their slot, although no migration is under way. A move that broke off
//! leaves such keys. So does a start from a snapshot that is older than the last move, and then they include all that
//! clients have deleted since.

use std::collections::BTreeSet;

use crate::execution::stranded_keys::KeyCounts;
use crate::losses::PlannedLoss;
use crate::model::hazard::Hazard;
use crate::model::{Address, SlotSet, Warning};
use crate::observed::Observation;
use crate::planner::ForecastStep;
use crate::steps::action::Action;
use crate::steps::move_slots::MoveSlots;

/// The moves that give such keys back, each with the slots that its source imports from nobody.
fn returns<'a>(steps: &'a [ForecastStep], seen: &Observation) -> Vec<(&'a MoveSlots, SlotSet)> {
    let open = seen.views().flat_map(|view| &view.open);
    let given: SlotSet = open.filter(|open| open.giving).map(|open| open.slot).collect();
    let with_slots = |step: &'a MoveSlots| {
        let imported = seen.view(&step.from.address)?.imported_slots();
        let slots = imported.intersection(&step.slots).difference(&given);
        (!slots.is_empty()).then_some((step, slots))
    };
    steps.iter().filter_map(|forecast| forecast.step.moves()).filter_map(with_slots).collect()
}

/// The nodes that give such keys back.
#[must_use]
pub fn holders<'a>(steps: &'a [ForecastStep], seen: &Observation) -> BTreeSet<&'a Address> {
    returns(steps, seen).into_iter().map(|(step, _)| &step.from.address).collect()
}

pub(super) fn warning(steps: &[ForecastStep], seen: &Observation) -> Option<Warning> {
    let (step, _) = returns(steps, seen).into_iter().next()?;
    let (holder, owner) = (&step.from.address, &step.to.address);
    let why = format!(
        "{holder} gives keys back to {owner}, although no migration between them is under way. If they come from an old snapshot, keys that clients have deleted since come back; those that {owner} has keep their values"
    );
    Some(Warning::new("stale_keys", why))
}

/// A hazard for each holder that no migration has reached since its start. Slots that
/// Reeve itself left half-way do not count, since their keys are current.
pub(super) fn hazards(
    holders_without_migration: &BTreeSet<Address>,
    held: &KeyCounts<'_>,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Vec<Hazard> {
    let ours = seen.slots_opened_by_reeve();
    let returns = returns(steps, seen);
    let hazard = |holder: &Address| {
        let own = || returns.iter().filter(|(step, _)| step.from.address == *holder);
        let slots =
            own().fold(SlotSet::empty(), |all, (_, slots)| all.union(slots)).difference(&ours);
        // An append-only file has the keys that the node held last, so they come from a move.
        seen.report(holder).filter(|report| !report.persistence.aof_enabled)?;
        let counts = held.get(holder)?;
        let keys =
            slots.iter().filter_map(|slot| counts.get(&slot).copied()).fold(0, u64::saturating_add);
        let (step, _) = own().next().filter(|_| keys > 0)?;
        Some(PlannedLoss::OldKeys { holder, keys }.hazard(step.key()))
    };
    holders_without_migration.iter().filter_map(hazard).collect()
}
