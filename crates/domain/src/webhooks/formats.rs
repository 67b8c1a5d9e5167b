//! The payloads of Slack's incoming webhooks, and of PagerDuty's Events API v2.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use strum::IntoStaticStr;
use uuid::Uuid;

use super::urgency::Urgency;
use crate::diagnosis::finding::Severity;
use crate::event_text;
use crate::model::Event;
use crate::model::json_fields::text;
use crate::model::text::shortened;
use crate::model::words::words;

const SLACK_TEXT: usize = 3000;
const PAGERDUTY_SUMMARY: usize = 1024;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
#[serde(rename_all = "lowercase")]
pub enum Format {
    #[default]
    CloudEvents,
    Slack,
    PagerDuty,
}

words!(Format);

/// An event as it is told to a person.
pub struct Message {
    sentence: String,
    /// What is wrong and what to do, for a finding.
    details: Vec<(&'static str, String)>,
    link: String,
    urgency: Urgency,
    kind: String,
    topology: Option<String>,
    at: DateTime<Utc>,
    /// Tells its alert from all others of the installation.
    alert: String,
}

impl Message {
    /// `console` is the console's address, with no slash at its end.
    #[must_use]
    pub fn of(event: &Event, console: &str) -> Self {
        let (urgency, data) = (Urgency::of(&event.kind, &event.data), &event.data);
        let happened = event_text::of(&json!(event));
        let happened = match event.kind.as_str() {
            "finding.opened" => happened,
            "finding.closed" => format!("no longer so: {happened}"),
            kind if urgency.alert.is_some() && kind != "slots.covered" => happened,
            kind => format!("{}: {happened}", kind.replace(['.', '_'], " ")),
        };
        let details = [("detail", &data["detail"]), ("remedy", &data["remedy"]["text"])];
        let details = details.into_iter().filter(|(_, value)| !text(value).is_empty());
        let topology = event.topology.as_deref();
        Self {
            sentence: format!("{}: {happened}", topology.unwrap_or("Reeve"))
                .replace(char::is_control, " "),
            details: details.map(|(name, value)| (name, text(value).to_owned())).collect(),
            link: match (topology, event.plan) {
                (Some(name), Some(plan)) => format!("{console}/#/t/{name}/plan/{plan}"),
                (Some(name), None) => format!("{console}/#/t/{name}"),
                (None, _) => format!("{console}/"),
            },
            alert: match &urgency.alert {
                Some(alert) => format!("{}/{alert}", topology.unwrap_or_default()),
                None => event.id.to_string(),
            },
            urgency,
            kind: event.kind.clone(),
            topology: event.topology.clone(),
            at: event.at,
        }
    }

    #[must_use]
    pub fn test(kind: &str, at: DateTime<Utc>, console: &str) -> Self {
        Self {
            sentence: "Reeve: this is a test, and nothing is wrong".to_owned(),
            details: vec![],
            link: format!("{console}/"),
            urgency: Urgency { severity: Severity::Info, alert: None, ends_alert: false },
            kind: kind.to_owned(),
            topology: None,
            at,
            alert: "test".to_owned(),
        }
    }

    /// Reasons and nodes' errors are other people's text. They go as plain text, so that they mention and link nothing.
    #[must_use]
    pub fn for_slack(&self) -> Value {
        let sign = match self.urgency.severity {
            _ if self.urgency.ends_alert => "✅ ",
            Severity::Critical => "🔴 ",
            Severity::Warning => "🟠 ",
            Severity::Info => "",
        };
        let headline = format!("{sign}{}", self.sentence);
        let section = |words: &String| json!({ "type": "section", "text": { "type": "plain_text", "text": for_slack(words), "emoji": false } });
        let texts = [&headline].into_iter().chain(self.details.iter().map(|(_, words)| words));
        let link = json!({ "type": "mrkdwn", "text": format!("<{}|Open in Reeve>", for_slack(&self.link)), "verbatim": true });
        let blocks: Vec<Value> =
            texts.map(section).chain([json!({ "type": "context", "elements": [link] })]).collect();
        json!({ "text": for_slack(&headline), "mrkdwn": false, "unfurl_links": false, "blocks": blocks })
    }

    #[must_use]
    pub fn for_pagerduty(&self, routing_key: &str, installation: Uuid) -> Value {
        // It may have 255 characters, which a host name alone can take.
        let dedup_key = format!("reeve-{}", Uuid::new_v5(&installation, self.alert.as_bytes()));
        if self.urgency.ends_alert {
            return json!({ "routing_key": routing_key, "event_action": "resolve", "dedup_key": dedup_key });
        }
        let details =
            self.details.iter().map(|(name, words)| (*name, shortened(words, SLACK_TEXT)));
        json!({
            "routing_key": routing_key, "event_action": "trigger", "dedup_key": dedup_key,
            "payload": {
                "summary": within_bytes(self.sentence.chars().map(String::from), PAGERDUTY_SUMMARY),
                "source": self.topology.as_deref().unwrap_or("reeve"),
                "severity": self.urgency.severity, "timestamp": self.at, "class": self.kind,
                "custom_details": details.collect::<Value>(),
            },
            "client": "Reeve", "client_url": self.link,
            "links": [{ "href": self.link, "text": "Open in Reeve" }],
        })
    }
}

fn for_slack(words: &str) -> String {
    let escaped = words.chars().map(|character| match character {
        '&' => "&amp;".to_owned(),
        '<' => "&lt;".to_owned(),
        '>' => "&gt;".to_owned(),
        other => other.to_string(),
    });
    within_bytes(escaped, SLACK_TEXT)
}

/// Joins whole pieces. Counting bytes keeps a limit however the receiver counts characters.
fn within_bytes(pieces: impl Iterator<Item = String>, most: usize) -> String {
    let mut joined = String::new();
    for piece in pieces {
        if joined.len() + piece.len() + '…'.len_utf8() > most {
            return joined + "…";
        }
        joined.push_str(&piece);
    }
    joined
}
