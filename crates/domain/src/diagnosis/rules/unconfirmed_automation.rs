//! The spec enables automatic failover, but was submitted before that setting had any effect.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::FailoverMode;

#[derive(Debug, Default)]
pub struct UnconfirmedAutomation;

impl Diagnosis for UnconfirmedAutomation {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let wants_to = evidence.wanted.spec.failover().mode == FailoverMode::Auto;
        let name = &evidence.wanted.name;
        let finding = || {
            Finding {
            severity: Severity::Info,
            title: "Reeve does not replace dead primaries yet".to_owned(),
            detail: "`failover.mode` is `auto` since before Reeve could do that, so that it counts as `shadow`: Reeve decides and records, and promotes nobody"
                .to_owned(),
            evidence: json!({ "mode": "auto", "counts_as": "shadow" }),
            subject: Subject::default(),
            remedy: Remedy::by_hand(format!(
                "If Reeve is to do it, send the spec again as it is (PUT /v1/topologies/{name}); if not, set `failover.mode` to `shadow`."
            )),
        }
        };
        Some((wants_to && !evidence.is_auto_confirmed).then(finding).into_iter().collect())
    }
}
