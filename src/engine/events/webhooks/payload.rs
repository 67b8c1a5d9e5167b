//! What an endpoint gets, in the format of its webhook.

use chrono::{DateTime, Utc};

use super::cloud_event::{self, Source};
use crate::domain::webhooks::formats::{Format, Message};
use crate::store::deliveries::{ClaimedDelivery, TEST_TYPE};

pub struct Payload {
    /// Stable across attempts, so that receivers can deduplicate.
    pub id: String,
    pub content_type: &'static str,
    pub body: String,
}

/// `None` if the event is gone.
pub fn write(
    claim: &ClaimedDelivery,
    now: DateTime<Utc>,
    source: Source<'_>,
    console: &str,
    routing_key: &str,
) -> Option<Payload> {
    let (id, message) = match &claim.event {
        Some(event) => (event.id.to_string(), Message::of(event, console)),
        None if claim.is_test() => {
            (format!("test-{}", claim.id), Message::test(TEST_TYPE, now, console))
        }
        None => return None,
    };
    let (content_type, body) = match claim.format {
        Format::CloudEvents => {
            (cloud_event::CONTENT_TYPE, cloud_event::write(claim, &id, now, source))
        }
        Format::Slack => ("application/json", message.for_slack()),
        Format::PagerDuty => {
            ("application/json", message.for_pagerduty(routing_key, source.installation))
        }
    };
    Some(Payload { id, content_type, body: body.to_string() })
}
