//! `reeve log`: what happened, a line for each event.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use clap_complete::engine::ArgValueCandidates;
use futures::StreamExt;
use serde_json::{Value, json};

use super::answers::{all, text, with_query};
use super::completion;
use super::failure::Failure;
use super::output::{Format, OutputArgs};
use super::server::ServerArgs;
use super::terminal::{coloured, print, tell};
use super::topology::exists;
use super::words::time;
use crate::domain::event_text;
use crate::domain::model::time_span::read_span;

/// Show what happened, the oldest event first
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve log orders --last 10m --follow
  reeve log --last 1d --types 'failover.*,plan.failed'
  reeve log orders --since 2026-12-22T04:00:00Z -o json")]
pub struct LogArgs {
    /// Only events of this topology
    #[arg(value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topology: Option<String>,
    /// How far back to begin, for example 30s, 10m, 4h or 2d
    #[arg(long, value_name = "TIME", default_value = "1h", value_parser = span)]
    last: String,
    /// Begin at this time instead, for example 2026-12-22T04:00:00Z
    #[arg(long, value_name = "TIME", conflicts_with = "last")]
    since: Option<String>,
    /// Only these types, with commas between them; `*` at the end stands for all that begin so
    #[arg(long)]
    types: Option<String>,
    /// Show each step of plans, too
    #[arg(long)]
    steps: bool,
    /// Go on with what happens next, until Ctrl-C
    #[arg(short, long)]
    follow: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

/// Checks a span here, since the server would refuse it as a value of `since`.
fn span(text: &str) -> Result<String, &'static str> {
    let why = "write a number with s, m, h or d, such as 10m or 1d; --since takes a date";
    read_span(text).map(|_| text.trim().to_owned()).ok_or(why)
}

impl LogArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let since = self.since.clone().unwrap_or_else(|| format!("-{}", self.last));
        let filter = [("topology", self.topology.as_deref()), ("types", self.types.as_deref())];
        let from = [("since", Some(since.as_str()))];
        if self.follow {
            let path = with_query("/v1/events/stream", &[&filter[..], &from].concat());
            let mut events = client.events(&path, None);
            while let Some(event) = events.next().await {
                self.show(&event?.json())?;
            }
            return Ok(());
        }
        let oldest_first = [("order", Some("asc"))];
        let parameters = [&filter[..], &from, &oldest_first].concat();
        let events = all(&client, "/v1/events", &parameters).await?;
        if let Some(data) = self.output.output.data(&json!(events))? {
            return print(&data);
        }
        if events.is_empty() {
            exists(&client, self.topology.as_deref()).await?;
            return tell("Nothing happened in that time; --last 1d looks further back.");
        }
        events.iter().try_for_each(|event| self.show(event))
    }

    /// Prints one event, as a line of text or as a standalone data document.
    fn show(&self, event: &Value) -> Result<(), Failure> {
        match &self.output.output {
            Format::Json => print(&event.to_string()),
            Format::Yaml | Format::JsonPath(_) => {
                print(&self.output.output.data(event)?.unwrap_or_default())
            }
            Format::Table | Format::Wide if self.leaves_out(event) => Ok(()),
            Format::Table | Format::Wide => tell(&self.line(event)),
        }
    }

    /// Hides routine step events by default: there are many, and `reeve watch` shows them.
    fn leaves_out(&self, event: &Value) -> bool {
        let is_step = matches!(text(&event["type"]), "plan.step_started" | "plan.step_done");
        is_step && !self.steps && self.types.is_none()
    }

    fn line(&self, event: &Value) -> String {
        let kind = text(&event["type"]);
        let topology = match (&self.topology, event["topology"].as_str()) {
            (None, Some(name)) => format!("{name}: "),
            _ => String::new(),
        };
        let actor = match (&self.output.output, event["actor"].as_str()) {
            (Format::Wide, Some(actor)) => format!("  ({actor})"),
            _ => String::new(),
        };
        let kind_word = coloured(&format!("{kind:<18}"), event_text::severity(kind));
        format!("{}  {kind_word}  {topology}{}{actor}", time(&event["at"]), event_text::of(event))
    }
}
