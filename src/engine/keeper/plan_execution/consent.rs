//! Hazards that appear only during execution. Consent covers the hazards that were foreseen; a new
//! one pauses the plan until it is accepted.

use std::collections::BTreeSet;

use crate::domain::model::hazard::Hazard;
use crate::domain::model::slot_moves::BigKey;
use crate::domain::observed::Observation;

use crate::domain::steps::action::Action;
use crate::domain::steps::move_slots::MoveSlots;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::store::StoreError;

/// Adds the hazards to the plan, so that the operator sees what to accept, and then pauses it.
pub async fn ask_for(
    active: ActivePlan<'_>,
    hazards: &[Hazard],
    seen: &Observation,
) -> Result<(), StoreError> {
    let ActivePlan { engine, lease, plan } = active;
    let mut terms = plan.terms.clone();
    terms.note_discards(hazards, seen);
    engine.store.record_terms(lease.token, plan, &terms, hazards).await?;
    active.pause_for_consent().await
}

/// Makes the newly found big keys of these moves hazards of the plan. It takes all moves of a round
/// at once, since it overwrites the plan's terms.
pub async fn add_big_keys(active: ActivePlan<'_>, moves: &[MoveSlots]) -> Result<(), StoreError> {
    if moves.is_empty() {
        return Ok(());
    }
    let ActivePlan { engine, lease, plan } = active;
    let keys: Vec<BigKey> = moves.iter().flat_map(|step| step.big.clone()).collect();
    let name = |key: &BigKey| (key.slot, key.key.clone());
    let found: BTreeSet<_> = keys.iter().map(name).collect();
    let mut terms = plan.terms.clone();
    terms.moving.big.retain(|key| !found.contains(&name(key)));
    terms.moving.big.extend(keys);
    let hazards: Vec<Hazard> = moves.iter().flat_map(Action::hazards).collect();
    engine.store.record_terms(lease.token, plan, &terms, &hazards).await
}
