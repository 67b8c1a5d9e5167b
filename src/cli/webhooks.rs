//! `reeve webhooks`: where events are sent.

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use super::answers::{all, list, path, text, texts};
use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::table::table;
use super::terminal::{coloured, note};
use super::words::time;

/// Manage webhooks, which send events to you: list, add and steer them
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve webhooks
  reeve webhooks add https://alerts.example/reeve --event 'failover.*'
  reeve webhooks add https://hooks.slack.com/services/T0/B0/KEY --format slack
  reeve webhooks add https://events.pagerduty.com/v2/enqueue --format pagerduty --min-severity critical
  reeve webhooks deliveries ID")]
pub struct WebhooksArgs {
    #[command(subcommand)]
    verb: Option<Verb>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Subcommand)]
enum Verb {
    /// Add a webhook and print the secret that its requests are signed with, this once
    Add {
        #[arg(id = "receiver", value_name = "URL")]
        url: String,
        /// A type of events; `*` at the end stands for all that begin so. May be repeated [default for Slack and
        /// PagerDuty: finding.*]
        #[arg(
            long,
            required_unless_present = "format",
            required_if_eq("format", "cloudevents"),
            value_name = "TYPE"
        )]
        event: Vec<String>,
        /// What the endpoint gets [default: cloudevents]
        #[arg(long, value_parser = ["cloudevents", "slack", "pagerduty"])]
        format: Option<String>,
        /// The integration key of a PagerDuty service. Others can see arguments, so prefer the variable
        #[arg(long, env = "REEVE_ROUTING_KEY", hide_env_values = true, value_name = "KEY")]
        routing_key: Option<String>,
        /// Send no events that are less severe
        #[arg(long, value_parser = ["info", "warning", "critical"])]
        min_severity: Option<String>,
        /// Only events of this topology; may be repeated
        #[arg(long)]
        topology: Vec<String>,
        #[arg(long)]
        description: Option<String>,
    },
    /// Send a test event
    Test {
        id: String,
    },
    /// Send events again, also those that wait
    Enable {
        id: String,
    },
    /// Send no events for now
    Disable {
        id: String,
    },
    /// Make another secret and print it this once
    RotateSecret {
        id: String,
    },
    /// List what was sent, the newest first
    Deliveries {
        id: String,
    },
    Remove {
        id: String,
    },
}

impl WebhooksArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        matches!(self.verb, None | Some(Verb::Deliveries { .. }))
    }

    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let format = &self.output.output;
        let of = |id: &str| path(&["webhooks", id]);
        let (answer, told) = match self.verb {
            None => {
                let webhooks = all(&client, "/v1/webhooks", &[]).await?;
                let told = listed(&webhooks);
                (json!(webhooks), told)
            }
            Some(Verb::Add {
                url,
                mut event,
                format,
                routing_key,
                min_severity,
                topology,
                description,
            }) => {
                let topologies = (!topology.is_empty()).then_some(topology);
                event.extend(event.is_empty().then(|| "finding.*".to_owned()));
                // The variable may be set for another webhook.
                let routing_key = routing_key.filter(|_| format.as_deref() == Some("pagerduty"));
                let body = json!({
                    "url": url, "events": event, "topologies": topologies, "description": description,
                    "format": format, "routing_key": routing_key, "min_severity": min_severity,
                });
                let added = client.post("/v1/webhooks", &body).await?;
                let told =
                    format!("It is added. Try it: reeve webhooks test {}", text(&added["id"]));
                if added["format"] == "cloudevents" { secret(added) } else { (added, told) }
            }
            Some(Verb::RotateSecret { id }) => {
                secret(client.post(&format!("{}/rotate-secret", of(&id)), &json!({})).await?)
            }
            Some(Verb::Test { id }) => {
                let sent = client.post(&format!("{}/test", of(&id)), &json!({})).await?;
                (sent, format!("It is sent. See how it went: reeve webhooks deliveries {id}"))
            }
            Some(Verb::Enable { id }) => {
                let changed = client.patch(&of(&id), &json!({ "enabled": true }), None).await?;
                (changed, "It gets events again.".to_owned())
            }
            Some(Verb::Disable { id }) => {
                let changed = client.patch(&of(&id), &json!({ "enabled": false }), None).await?;
                (changed, format!("It gets no events until: reeve webhooks enable {id}"))
            }
            Some(Verb::Deliveries { id }) => {
                let sent = client.get(&format!("{}/deliveries", of(&id))).await?["items"].clone();
                let told = deliveries(list(&sent));
                (sent, told)
            }
            Some(Verb::Remove { id }) => {
                (client.delete(&of(&id), None).await?, "It is removed.".to_owned())
            }
        };
        format.show(&answer, || told)
    }
}

/// Warns that the secret is shown only once, and returns the response along with the secret.
fn secret(answer: Value) -> (Value, String) {
    note(&format!(
        "Webhook {}. Keep its secret now: it is never shown again.",
        text(&answer["id"])
    ));
    let secret = text(&answer["secret"]).to_owned();
    (answer, secret)
}

fn listed(webhooks: &[Value]) -> String {
    if webhooks.is_empty() {
        return "No webhook is there yet. Add one: reeve webhooks add URL --event TYPE".to_owned();
    }
    let row = |webhook: &Value| {
        let state = match webhook["enabled"] == true {
            true if webhook["failing_since"].is_string() => {
                coloured(&format!("failing since {}", time(&webhook["failing_since"])), "warning")
            }
            true => coloured("enabled", "good"),
            false => {
                coloured(&format!("disabled: {}", text(&webhook["disabled_because"])), "warning")
            }
        };
        vec![
            text(&webhook["url"]).to_owned(),
            match text(&webhook["min_severity"]) {
                "" | "info" => texts(&webhook["events"]).join(", "),
                least => format!("{} (at least {least})", texts(&webhook["events"]).join(", ")),
            },
            state,
            text(&webhook["id"]).to_owned(),
        ]
    };
    table(&["url", "events", "state", "id"], &webhooks.iter().map(row).collect::<Vec<_>>())
}

fn deliveries(deliveries: &[Value]) -> String {
    if deliveries.is_empty() {
        return "Nothing was sent yet.".to_owned();
    }
    let row = |delivery: &Value| {
        let last = list(&delivery["attempts"]).last().unwrap_or(&Value::Null);
        let answer = match last["status"].as_u64() {
            Some(status) => status.to_string(),
            None => text(&last["error"]).to_owned(),
        };
        vec![
            time(&delivery["created_at"]),
            text(&delivery["type"]).to_owned(),
            text(&delivery["state"]).to_owned(),
            answer,
            text(&delivery["id"]).to_owned(),
        ]
    };
    table(
        &["time", "event", "state", "answer", "id"],
        &deliveries.iter().map(row).collect::<Vec<_>>(),
    )
}
