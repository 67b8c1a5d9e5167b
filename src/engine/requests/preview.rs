//! Previews an amendment, adding what only the nodes and earlier plans can supply: the contents of
//! the moving slots, and the expected duration.

use std::time::Duration;

use super::draft::PlanOptions;
use super::error::RequestError;
use crate::domain::execution::key_survey::Depth;
use crate::domain::execution::move_fitness::{may_copy, must_copy_directly, unfit_ends};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::slot::SlotSet;
use crate::domain::model::slot_moves::LISTED_PER_MS;
use crate::domain::model::topology::Topology;
use crate::domain::observed::observation::Observation;
use crate::domain::operations::Intent;
use crate::domain::operations::operation::Amendment;
use crate::domain::planner::duration::predict;
use crate::domain::preview::overflows::Contents;
use crate::domain::preview::{Preview, old_keys};
use crate::domain::steps::move_slots::{MoveMethod, MoveSlots};
use crate::engine::shared::Engine;

/// How long each node is asked about its keys for a preview.
pub const THOROUGHLY: Duration = Duration::from_secs(2);
/// The survey time when submitting a plan. A big key that is found only during the move waits for
/// consent then.
const BRIEFLY: Duration = Duration::from_millis(150);
/// The survey time for atomic slot migration. No key is too big for that, so only the total size
/// matters, and a few keys suffice to estimate it.
const AT_A_GLANCE: Duration = Duration::from_millis(50);

impl Engine {
    /// Previews an amendment, including the contents of the slots it moves.
    pub(super) async fn forecast_with_moves(
        &self,
        wanted: &Topology,
        seen: &Observation,
        intent: &Intent,
        from_version: i32,
        mut amendment: Amendment,
        options: &PlanOptions,
    ) -> Result<Preview, RequestError> {
        let forecast = |amendment| {
            let (intent, accepted) = (intent.clone(), options.accepted());
            Preview::of(wanted, seen, intent, from_version, amendment, &accepted, &self.policy)
        };
        amendment.terms.moving.may_copy = self.data.is_some() && may_copy(seen);
        amendment.terms.moving.copies_directly = must_copy_directly(seen);
        let first = forecast(amendment.clone())?;
        if !first.terms.kind.is_forming() {
            self.refuse_stranding_keys(&wanted.spec, &first, seen).await?;
            Box::pin(self.refuse_losing_hidden_keys(&wanted.spec, &first, seen)).await?;
        }
        let moves: Vec<&MoveSlots> = first.steps.iter().filter_map(|s| s.step.moves()).collect();
        if moves.is_empty() {
            return self.completed(wanted, first, seen, options).await;
        }
        let slots = moves.iter().fold(SlotSet::empty(), |all, step| all.union(&step.slots));
        let logins = self.logins(&wanted.spec).await?;
        let latency = amendment.terms.moving.max_latency_ms;
        let whole = moves.iter().all(|step| step.how != MoveMethod::Keys);
        let within = match (options.thorough, whole) {
            (true, _) => THOROUGHLY,
            (false, true) => AT_A_GLANCE,
            (false, false) => BRIEFLY,
        };
        let figures = self.survey_slots(&slots, Depth::Sizes, latency, &logins, seen, within).await;
        let steps: Vec<_> = first.steps.iter().map(|forecast| &forecast.step).collect();
        // An urgent plan is never refused for its half-moved slots. It names the harm instead.
        let mut unfit = Vec::new();
        if !intent.is_urgent() {
            unfit = unfit_ends(&figures, &steps, seen);
            unfit.extend(self.keys_at_targets(&first, &logins, seen).await);
        }
        // A copy would delete the keys that a target has of its slots already.
        else if amendment.terms.moving.may_copy {
            amendment.terms.moving.may_copy =
                self.keys_at_targets(&first, &logins, seen).await.is_empty();
        }
        if !unfit.is_empty() {
            let errors = unfit.into_iter().map(|why| FieldError::new("/intent", why)).collect();
            return Err(Refusal::NodesUnfit { errors, redis: None }.into());
        }
        // Without `SCAN`, a slot is listed in one command, which must not block its node for long.
        let listable = self.policy.free_pause_ms.saturating_mul(LISTED_PER_MS);
        if amendment.terms.moving.copies_directly
            && figures.keys.values().any(|keys| *keys > listable)
        {
            amendment.terms.moving.may_copy = false;
        }
        let estimate = figures.estimate(&moves);
        amendment.warnings.extend(figures.warnings(&moves));
        amendment.terms.moving.big = figures.stalling_keys(&moves, wanted, seen);
        let mut preview = Preview { estimate, ..forecast(amendment)? };
        if intent.is_urgent() {
            let arrived = self.arrived_keys(&moves, &logins, seen).await;
            let contents = Contents { at_owners: &figures, arrived };
            let holders = old_keys::holders(&first.steps, seen);
            let holders_without_migration =
                self.holders_without_migration(holders, &logins, seen).await;
            preview.add_harm_of_keys(
                &contents,
                &holders_without_migration,
                seen,
                &options.accepted(),
                &self.policy,
            );
        }
        self.completed(wanted, preview, seen, options).await
    }

    /// The preview with what is copied first, and how long its plan is expected to take.
    pub(super) async fn completed(
        &self,
        wanted: &Topology,
        mut preview: Preview,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<Preview, RequestError> {
        Box::pin(self.promise_copies(&mut preview, wanted, seen, options)).await?;
        let past = self.store.past_plans(wanted.id, preview.intent.kind()).await?;
        let moving = preview.estimate.seconds;
        let duration = predict(&preview.steps, moving, seen, &past);
        preview.estimate.duration = Some(duration);
        Ok(preview)
    }
}
