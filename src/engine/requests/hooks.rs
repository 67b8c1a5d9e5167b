//! Checks that a webhook subscribes to the event that triggers a plan's external job.

use super::error::RequestError;
use crate::domain::diagnosis::finding::Severity;
use crate::domain::model::event::{EventType, is_of_type};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::webhooks::formats::Format;
use crate::engine::shared::Engine;
use crate::store::webhooks::Webhook;

/// How many webhooks are read at once.
const PAGE: i64 = 200;

impl Engine {
    /// Refuses a plan that would wait for a job that no webhook notifies.
    pub(super) async fn require_webhook_for(
        &self,
        event: Option<EventType>,
        topology: &str,
    ) -> Result<(), RequestError> {
        let Some(event) = event else { return Ok(()) };
        let mut before = None;
        loop {
            let page = self.store.webhooks(before, PAGE).await?;
            if page.iter().any(|webhook| gets(webhook, event, topology)) {
                return Ok(());
            }
            let Some(last) = page.last() else { break };
            before = Some(last.id);
        }
        let event = event.as_str();
        let why = format!(
            "no webhook gets {event}, by which your job would hear whose turn it is: subscribe one (`reeve webhooks add URL --event {event}`, or POST /v1/webhooks {{\"url\": …, \"events\": [\"{event}\"]}})"
        );
        Err(Refusal::Invalid(vec![FieldError::new("/intent/how", why)]).into())
    }
}

fn gets(webhook: &Webhook, event: EventType, topology: &str) -> bool {
    let wants = |wanted: &String| is_of_type(event.as_str(), wanted);
    let is_meant =
        webhook.topologies.as_ref().is_none_or(|names| names.iter().any(|name| name == topology));
    // Messages for people start no job, and a call to one has the lowest severity.
    let is_for_jobs =
        webhook.format == Format::CloudEvents && webhook.min_severity == Severity::Info;
    webhook.enabled && is_for_jobs && is_meant && webhook.events.iter().any(wants)
}
