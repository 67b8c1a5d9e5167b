//! Checks a stored plan again before it begins: the nodes may have changed while it was queued or proposed.

use super::draft::PlanOptions;
use super::error::RequestError;
use super::past::Past;
use crate::domain::admission::why_proposal_is_outdated;
use crate::domain::admission::{consent_still_valid, forgotten_leavers};
use crate::domain::model::access::Covered;
use crate::domain::model::hazard::Accepted;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::Mode;
use crate::domain::observed::observation::Observation;
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

impl Engine {
    /// Recomputes a stored plan whose inputs went stale while it waited for another to end. If it
    /// now has unaccepted hazards, it pauses on reaching them, or is refused if no step would.
    ///
    /// Returns whether the plan was replaced. If `patient`, a refusal that may be due to a silent
    /// node yields `false` instead of an error, and the caller should retry.
    pub(crate) async fn redraft(
        &self,
        lease: LeaseToken,
        stored: &StoredTopology,
        plan: &Plan,
        patient: bool,
    ) -> Result<bool, RequestError> {
        let mut past = self.past(stored, Some(&plan.intent)).await?;
        let now = &stored.wanted;
        keep_new_addresses(&mut past, stored, plan);
        let by = plan.intent.spec_for_look(&now.spec);
        let seen = self.look_for(&plan.intent, now, &by, &past, None).await?.permitted()?;
        let options = PlanOptions { supersede: true, ..PlanOptions::of_stored(plan) };
        if let Some(why) = stored.candidate(&plan.intent).why_slots_forbid_failover(&seen) {
            return Err(Refusal::unsettled(vec![why]).into());
        }
        let overlooked = Box::pin(self.overlooked_leavers(stored, &plan.intent)).await?;
        let silent = seen.nodes.keys().any(|node| seen.report(node).is_none());
        let mut draft = match self.amended(stored, &plan.intent, &past, &seen, &options).await {
            Err(RequestError::Refused(_)) if silent && patient => return Ok(false),
            draft => draft?,
        };
        let forgotten = forgotten_leavers(&overlooked, &draft.wanted, &draft.preview.terms);
        draft.preview.warnings.extend(forgotten);
        let accepted = consent_still_valid(plan, &draft.preview.terms);
        self.refuse_hazards_beside_steps(&draft.preview, &accepted)?;
        let new = draft.as_new_plan(plan.id, &accepted, &options, &plan.requested_by);
        self.store.replace_queued_plan(lease, &new).await?;
        Ok(true)
    }

    /// Refuses to start a proposed plan that would be refused if it were requested now. Its
    /// fingerprint does not cover all that can have become unsafe since, such as a new replica of a
    /// node that is to be emptied. New hazards of its steps are no reason: the plan pauses for them.
    pub(super) async fn refuse_if_unsafe_now(
        &self,
        stored: &StoredTopology,
        plan: &Plan,
        accepted: &Accepted,
        mut past: Past,
        seen: &Observation,
        limits: Option<Covered>,
    ) -> Result<(), RequestError> {
        keep_new_addresses(&mut past, stored, plan);
        // A look by another spec reads other settings and logins, so it cannot show drift.
        let spec = &stored.wanted.spec;
        if *plan.intent.spec_for_look(spec) == *spec {
            self.drift_warnings(stored, &plan.intent, &past, seen).await?;
        }
        let options = PlanOptions { limits, ..PlanOptions::of_stored(plan) };
        let draft = self.amended(stored, &plan.intent, &past, seen, &options).await?;
        if let Some(why) = why_proposal_is_outdated(plan, &draft.preview, seen) {
            return Err(Refusal::unsettled(vec![FieldError::new("", why)]).into());
        }
        Ok(self.refuse_hazards_beside_steps(&draft.preview, accepted)?)
    }

    /// Refuses unaccepted hazards that a running plan would not pause for.
    fn refuse_hazards_beside_steps(
        &self,
        preview: &Preview,
        accepted: &Accepted,
    ) -> Result<(), Refusal> {
        let lacking = accepted.lacking(&preview.hazards_beside_steps(), self.policy.free_pause_ms);
        if lacking.is_empty() { Ok(()) } else { Err(Refusal::ConsentRequired(lacking)) }
    }
}

/// Outside of clusters, new addresses were matched with the members when the plan was submitted.
fn keep_new_addresses(past: &mut Past, stored: &StoredTopology, plan: &Plan) {
    if stored.wanted.spec.mode() != Mode::Cluster {
        past.renamed.clone_from(&plan.terms.moved);
    }
}
