//! How severe an event is, and which alert it raises or ends.

use serde_json::Value;

use crate::diagnosis::finding::Severity;
use crate::event_text;
use crate::model::json_fields::text;

/// The types that raise and end an alert, and the field that tells alerts of one topology apart.
const ALERTS: [(&[&str], &str, &str); 5] = [
    (&["finding.opened"], "finding.closed", "finding"),
    (&["node.down"], "node.recovered", "node"),
    (&["failover.detected", "failover.started", "failover.failed"], "failover.completed", "shard"),
    (&["split_brain.detected"], "split_brain.resolved", "shard"),
    (&["slots.uncovered"], "slots.covered", ""),
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Urgency {
    /// Of an event that ends an alert, that of the alert: who was told of one is told of the other.
    pub severity: Severity,
    /// The same for all events of one alert in a topology. `None` if no event ends it.
    pub alert: Option<String>,
    pub ends_alert: bool,
}

fn severity_of_type(kind: &str) -> Severity {
    match event_text::severity(kind) {
        "critical" => Severity::Critical,
        "warning" => Severity::Warning,
        _ => Severity::Info,
    }
}

impl Urgency {
    #[must_use]
    pub fn of(kind: &str, data: &Value) -> Self {
        let Some((raising, ending, field)) =
            ALERTS.iter().find(|(raising, ending, _)| raising.contains(&kind) || *ending == kind)
        else {
            return Self { severity: severity_of_type(kind), alert: None, ends_alert: false };
        };
        let ends_alert = kind == *ending || data["reason"] == "primary_returned";
        let of_type = match ends_alert {
            true => raising.iter().copied().map(severity_of_type).min().unwrap_or(Severity::Info),
            false => severity_of_type(kind),
        };
        let family = kind.split('.').next().unwrap_or(kind);
        Self {
            severity: serde_json::from_value(data["severity"].clone()).unwrap_or(of_type),
            alert: Some(format!("{family}/{}", text(&data[*field]))),
            ends_alert,
        }
    }
}
