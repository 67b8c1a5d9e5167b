//! What a request would do, worked out but not stored yet.

use std::collections::BTreeSet;

use super::credential_check::Misdirected;
use super::error::RequestError;
use crate::domain::decisions::case_file::CaseFile;
use crate::domain::model::access::Covered;
use crate::domain::model::hazard::{Accepted, Ceiling};
use crate::domain::model::id::{PlanId, TokenId};
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::plan::Displaces;
use crate::domain::model::refusal::Refusal;
use crate::domain::model::terms::UsersTerm;
use crate::domain::model::topology::Topology;
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::engine::shared::Engine;
use crate::store::plan_creation::NewPlan;

/// The number of attempts to read back a stored plan.
const READ_ATTEMPTS: usize = 3;

/// What goes with every request that makes a plan.
#[derive(Debug, Clone, PartialEq)]
pub struct PlanOptions {
    /// A preassigned plan id; otherwise a new one is generated.
    pub id: Option<PlanId>,
    pub start: bool,
    pub accept_hazard: Ceiling,
    pub accept: BTreeSet<String>,
    pub expect_fingerprint: Option<String>,
    pub expect_version: Option<i32>,
    /// Whether it takes the place of the active plan, which ends at its next safe point.
    pub supersede: bool,
    /// Whether to survey the moving slots thoroughly. A preview has time for that.
    pub thorough: bool,
    pub reason: Option<String>,
    /// Whether ACL users and rights are only added, since nobody approved a removal.
    pub only_adds_users: bool,
    /// Whether data is given up without a safety copy.
    pub declines_copies: bool,
    /// The token that asks for it.
    pub proposed_by: Option<TokenId>,
    /// Whether the caller is no admin, so that naming a node does not entitle it to credentials.
    pub is_below_admin: bool,
    /// What the caller is limited to.
    pub limits: Option<Covered>,
    /// The automatic decision that the plan carries out, if any.
    pub decision: Option<CaseFile>,
    /// The lease of the keeper that submits the plan. The plan is stored only while it holds.
    pub lease: Option<LeaseToken>,
}

/// A preview, with all that is needed to store it as a plan.
pub struct Draft {
    /// The topology as it is to be.
    pub wanted: Topology,
    /// Whether `wanted` differs from the current topology, and so creates a new version.
    pub reshapes: bool,
    pub preview: Preview,
    pub displaces: Option<Displaces>,
    /// Nodes that were looked at without the login that they should have.
    pub misdirected: Misdirected,
}

impl PlanOptions {
    /// Options for a plan that a keeper submits automatically.
    #[must_use]
    pub fn by_keeper(lease: LeaseToken, reason: String) -> Self {
        let nothing = Accepted::default();
        Self {
            lease: Some(lease),
            only_adds_users: true,
            ..Self::accepting(&nothing, Some(reason))
        }
    }

    /// Options that carry over the consent of an earlier request.
    #[must_use]
    pub fn accepting(accepted: &Accepted, reason: Option<String>) -> Self {
        Self {
            id: None,
            start: true,
            accept_hazard: accepted.ceiling,
            accept: accepted.ids.clone(),
            expect_fingerprint: None,
            expect_version: None,
            supersede: false,
            thorough: false,
            reason,
            only_adds_users: false,
            declines_copies: false,
            proposed_by: None,
            is_below_admin: false,
            limits: None,
            decision: None,
            lease: None,
        }
    }

    /// The options for drafting a stored plan again.
    #[must_use]
    pub fn of_stored(plan: &Plan) -> Self {
        let only_adds_users = plan.terms.users == UsersTerm::Add;
        Self {
            only_adds_users,
            declines_copies: plan.terms.declines_copies,
            ..Self::accepting(&plan.accepted, plan.reason.clone())
        }
    }

    #[must_use]
    pub fn accepted(&self) -> Accepted {
        Accepted { ceiling: self.accept_hazard, ids: self.accept.clone() }
    }

    /// Whether a preview may be stored as it is.
    pub fn refuse_if_stale_or_unaccepted(&self, preview: &Preview) -> Result<(), Refusal> {
        let now = preview.from_version;
        if let Some(expected) = self.expect_version.filter(|expected| *expected != now) {
            return Err(Refusal::StaleVersion { expected, now });
        }
        let seen = &preview.fingerprint;
        if let Some(expected) = self.expect_fingerprint.as_ref().filter(|e| *e != seen) {
            let (expected, seen) = (expected.clone(), seen.clone());
            return Err(Refusal::StaleFingerprint { expected, seen });
        }
        if self.start && !preview.lacking.is_empty() {
            return Err(Refusal::ConsentRequired(preview.lacking.clone()));
        }
        Ok(())
    }
}

impl Draft {
    /// The draft, unless it would send a credential where that does not belong.
    pub fn permitted(mut self) -> Result<Self, Refusal> {
        std::mem::take(&mut self.misdirected).refuse()?;
        Ok(self)
    }

    #[must_use]
    pub fn into_preview(self) -> Preview {
        let mut preview = self.preview;
        preview.warnings.extend(self.misdirected.into_warnings());
        preview
    }

    #[must_use]
    pub fn as_new_plan<'a>(
        &'a self,
        id: PlanId,
        accepted: &'a Accepted,
        options: &'a PlanOptions,
        actor: &'a str,
    ) -> NewPlan<'a> {
        let Self { wanted, reshapes, preview, displaces, .. } = self;
        NewPlan {
            id,
            topology_id: wanted.id,
            topology: &wanted.name,
            intent: &preview.intent,
            terms: &preview.terms,
            start: options.start,
            from_version: preview.from_version,
            to_version: preview.to_version,
            fingerprint: &preview.fingerprint,
            prints: &preview.prints,
            accepted,
            hazards: &preview.hazards,
            warnings: &preview.warnings,
            estimate: &preview.estimate,
            becomes: reshapes.then_some((&wanted.spec, &wanted.layout)),
            retry_of: None,
            displaces: *displaces,
            decision: options.decision.as_ref(),
            lease: options.lease,
            requested_by: actor,
            proposed_by: options.proposed_by,
            reason: options.reason.as_deref(),
            steps: &preview.steps,
        }
    }
}

impl Engine {
    /// Reads back a plan that was just stored or changed. The write is already committed, so the
    /// read is retried if the database is busy or unavailable.
    pub(super) async fn stored_plan(&self, plan: PlanId) -> Result<Plan, RequestError> {
        let mut read = self.store.plan(plan).await;
        for _ in 1..READ_ATTEMPTS {
            match read {
                Err(error) if error.is_outage() || error.is_busy() => {}
                done => return Ok(done?),
            }
            read = self.store.plan(plan).await;
        }
        read.map_err(|source| RequestError::Unread { plan, source })
    }
}
