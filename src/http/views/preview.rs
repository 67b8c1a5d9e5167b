//! What a request would do.

use std::collections::BTreeMap;

use serde::Serialize;
use utoipa::ToSchema;

use super::topology::LayoutView;
use crate::domain::model::hazard::Hazard;
use crate::domain::model::node::Address;
use crate::domain::model::slot_moves::Estimate;
use crate::domain::model::warning::Warning;
use crate::domain::operations::Intent;
use crate::domain::preview::Preview;
use crate::domain::steps::command::ShownCommand;

/// What a request would do.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Preview)]
pub struct PreviewView {
    topology: String,
    intent: Intent,
    from_version: i32,
    to_version: i32,
    /// Pass it as `plan.expect_fingerprint` to be refused if the nodes change until then.
    fingerprint: String,
    layout: LayoutView,
    /// The node that a failover would promote. Pass it as `intent.to`, or Reeve chooses anew.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    successor: Option<Address>,
    hazards: Vec<Hazard>,
    /// The ids of those that the request would still have to accept.
    consent_needed: Vec<String>,
    warnings: Vec<Warning>,
    /// What each node had before of the settings that the intent names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, BTreeMap<String, String>>, required = false)]
    former_settings: BTreeMap<Address, BTreeMap<String, String>>,
    estimate: Estimate,
    steps: Vec<ForecastStepView>,
}

/// A step that would be taken, with exactly what would be sent.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ForecastStep)]
pub struct ForecastStepView {
    key: String,
    kind: String,
    title: String,
    nodes: Vec<Address>,
    hazards: Vec<String>,
    commands: Vec<ShownCommand>,
}

impl PreviewView {
    #[must_use]
    pub fn new(topology: &str, preview: Preview) -> Self {
        let steps = preview.steps.into_iter().map(|s| {
            let action = s.step.action();
            ForecastStepView {
                kind: s.step.kind().to_owned(),
                title: action.title(),
                nodes: action.nodes(),
                hazards: s.hazards.into_iter().map(|h| h.id).collect(),
                key: s.key,
                commands: s.commands,
            }
        });
        let is_failover = matches!(preview.intent, Intent::Failover(_));
        let change = preview.terms.primary_changes.values().next().filter(|_| is_failover);
        Self {
            successor: change.map(|change| change.to.clone()),
            topology: topology.to_owned(),
            intent: preview.intent.shown(),
            from_version: preview.from_version,
            to_version: preview.to_version,
            fingerprint: preview.fingerprint,
            layout: LayoutView::from(&preview.layout),
            consent_needed: preview.lacking.into_iter().map(|h| h.id).collect(),
            hazards: preview.hazards,
            warnings: preview.warnings,
            former_settings: preview.terms.former_settings,
            estimate: preview.estimate,
            steps: steps.collect(),
        }
    }
}
