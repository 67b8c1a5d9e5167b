//! How the plan that a request makes is to be treated: the field `plan` of many bodies.

use std::collections::BTreeSet;

use serde::Deserialize;
use utoipa::ToSchema;

use super::access::Caller;
use super::error::ApiError;
use super::extract::{invalid, long_reason};
use crate::domain::model::hazard::Ceiling;
use crate::domain::model::refusal::FieldError;
use crate::engine::requests::draft::PlanOptions;

/// How the plan that a request makes is to be treated.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = PlanOptions)]
pub struct PlanOptionsBody {
    /// Whether to start it; otherwise it stays `proposed`.
    start: bool,
    /// Hazards up to this kind are accepted as a whole. A pause of writes of less than 250 ms needs no consent.
    accept_hazard: Ceiling,
    /// Ids of hazards that are accepted; `data_loss` only so.
    #[schema(value_type = Vec<String>)]
    accept: BTreeSet<String>,
    /// Refuse if the nodes are no longer as they were in the preview with this fingerprint.
    expect_fingerprint: Option<String>,
    /// Refuse if the topology is no longer at this version, the `from_version` of the preview.
    expect_version: Option<i32>,
    /// Whether to take the place of the active plan, which ends at its next safe point. Only with
    /// `start`.
    supersede: bool,
    /// Whether data that the plan gives up is first saved for seven days.
    safety_copy: bool,
    /// For the record.
    #[schema(max_length = 1000)]
    reason: Option<String>,
}

impl Default for PlanOptionsBody {
    fn default() -> Self {
        Self {
            start: true,
            accept_hazard: Ceiling::None,
            accept: BTreeSet::new(),
            expect_fingerprint: None,
            expect_version: None,
            supersede: false,
            safety_copy: true,
            reason: None,
        }
    }
}

impl PlanOptionsBody {
    pub fn read(self, caller: &Caller) -> Result<PlanOptions, ApiError> {
        if self.supersede && !self.start {
            return Err(invalid(FieldError::new(
                "/plan/supersede",
                "a plan that is only proposed supersedes nothing; leave start out, or cancel the active plan first",
            )));
        }
        if let Some(error) = self.reason.as_deref().and_then(|r| long_reason("/plan/reason", r)) {
            return Err(invalid(error));
        }
        Ok(PlanOptions {
            id: None,
            supersede: self.supersede,
            start: self.start,
            accept_hazard: self.accept_hazard,
            accept: self.accept,
            expect_fingerprint: self.expect_fingerprint,
            expect_version: self.expect_version,
            thorough: false,
            reason: self.reason,
            only_adds_users: false,
            declines_copies: !self.safety_copy,
            proposed_by: Some(caller.token.id),
            is_below_admin: caller.is_below_admin(),
            limits: caller.covered.clone(),
            decision: None,
            lease: None,
        })
    }
}
