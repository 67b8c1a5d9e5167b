//! What endpoints get: a CloudEvents 1.0 event in structured mode, with the journal's event in
//! `data`.

use chrono::{DateTime, Utc};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::store::deliveries::{ClaimedDelivery, TEST_TYPE};

/// The media type of what is sent.
pub const CONTENT_TYPE: &str = "application/cloudevents+json; charset=utf-8";
/// The origin of events. Together with an `id`, it identifies an event uniquely.
#[derive(Debug, Clone, Copy)]
pub struct Source<'a> {
    pub uri: &'a str,
    /// Tells installations with the same URI apart.
    pub installation: Uuid,
}

/// Always the same for a given event. A delivery without an event is a test.
pub fn write(claim: &ClaimedDelivery, id: &str, now: DateTime<Utc>, source: Source<'_>) -> Value {
    let (kind, time, subject, data) = match &claim.event {
        Some(event) => (event.kind.as_str(), event.at, event.topology.as_deref(), json!(event)),
        None => (TEST_TYPE, now, None, json!({ "webhook": claim.webhook, "at": now })),
    };
    let mut body = json!({
        "specversion": "1.0", "id": id, "source": source.uri, "type": kind, "time": time,
        "datacontenttype": "application/json", "data": data,
        "installation": source.installation,
    });
    if let Some(subject) = subject {
        body["subject"] = subject.into();
    }
    body
}
