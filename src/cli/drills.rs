//! `reeve drill` and `reeve drills`: failovers that are rehearsed, and what was measured.

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, ValueEnum};
use clap_complete::engine::ArgValueCandidates;
use serde_json::{Value, json};

use super::answers::{list, number, path, with_query};
use super::change::{Change, ChangeArgs};
use super::completion;
use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::terminal::{bold, tell};
use super::topology::TopologyArg;
use super::words::{milliseconds, time};
use crate::client::{Client, ClientError};
use crate::domain::event_text::drill_sentence;
use crate::domain::model::text::grouped;

/// Rehearse a failover, and measure for how long writes fail
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve drill orders                       # a planned failover, which loses nothing
  reeve drill orders --kind freeze --shard 1
  reeve drill orders --kind kill --dry-run # by your own job, which a webhook tells")]
pub struct DrillArgs {
    #[command(flatten)]
    name: TopologyArg,
    /// What happens to the primary
    #[arg(long, value_enum, default_value = "hand-over")]
    kind: Kind,
    /// The shard, by its index or id; the first one without it
    #[arg(long)]
    shard: Option<String>,
    /// For how many seconds the primary is frozen; without it, as long as it takes to be replaced
    #[arg(long, value_name = "N")]
    seconds: Option<u32>,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Kind {
    /// It hands over to a replica, as in a planned failover
    HandOver,
    /// Your own job kills its process
    Kill,
    /// It does not answer for a while
    Freeze,
}

/// Show what drills measured, beside what was predicted
#[derive(Debug, Args)]
#[command(after_help = "Example:\n  reeve drills orders --last 5")]
pub struct DrillsArgs {
    #[arg(value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topology: String,
    /// How many, the newest first
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u8).range(1..=200))]
    last: u8,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl DrillArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let (client, topology) = (self.change.server.connect()?, &self.name.topology);
        let how = match self.kind {
            Kind::HandOver => "hand_over",
            Kind::Kill => "kill",
            Kind::Freeze => "freeze",
        };
        let mut intent = json!({ "kind": "drill", "how": how });
        if let Some(shard) = &self.shard {
            intent["shard"] = json!(shard);
        }
        if let Some(seconds) = self.seconds {
            intent["seconds"] = json!(seconds);
        }
        let before = newest(&client, topology, 1).await?;
        let ended = Change::intent(topology, intent).carry_out(&client, &self.change).await;
        // Show the measurements even if no replica was promoted.
        if self.change.output.output.is_table() && !self.change.no_wait {
            let now = newest(&client, topology, 1).await?;
            if let Some(drill) = list(&now).first().filter(|_| now[0]["plan"] != before[0]["plan"])
            {
                tell(&result(drill))?;
            }
        }
        // Drop the `reeve retry` hint: a drill is repeated by requesting a new one.
        ended.map_err(|failure| match failure {
            Failure::Failed(why) => {
                Failure::Failed(why.lines().next().unwrap_or_default().to_owned())
            }
            other => other,
        })
    }
}

impl DrillsArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let drills = newest(&client, &self.topology, self.last).await?;
        let told =
            |drill: &Value| format!("{}  {}", bold(&time(&drill["began_at"])), result(drill));
        self.output.output.show(&drills, || match list(&drills) {
            [] => format!("No failover was rehearsed yet.\n  reeve drill {}", self.topology),
            drills => drills.iter().map(told).collect::<Vec<_>>().join("\n"),
        })
    }
}

async fn newest(client: &Client, topology: &str, count: u8) -> Result<Value, ClientError> {
    let all = path(&["topologies", topology, "drills"]);
    let page = client.get(&with_query(&all, &[("limit", Some(&count.to_string()))])).await?;
    Ok(page["items"].clone())
}

/// The [`drill_sentence`] followed by the measurements.
fn result(drill: &Value) -> String {
    let mut lines = vec![drill_sentence(drill)];
    let measured = &drill["measured"];
    if measured.is_object() {
        let foretold = &drill["foretold_ms"];
        let bound = |name: &str| milliseconds(number(&foretold[name]));
        lines.push(format!(
            "  no write for {} (foretold: {} to {})",
            milliseconds(number(&measured["unavailable_ms"])),
            bound("at_least"),
            bound("at_most")
        ));
        let errors = measured["errors"].as_object().into_iter().flatten();
        let errors: Vec<String> =
            errors.map(|(kind, count)| format!("{} {kind}", grouped(number(count)))).collect();
        let errors = if errors.is_empty() { "none".to_owned() } else { errors.join(", ") };
        lines.push(format!("  errors: {errors}"));
        let writes = grouped(number(&measured["writes"]));
        lines.push(match measured["lost_writes"].as_u64() {
            Some(0) => format!("  lost: none of {writes} acknowledged writes"),
            Some(lost) => format!("  lost: {} of {writes} acknowledged writes", grouped(lost)),
            None => "  lost: nobody can tell, since the keys could not be read".to_owned(),
        });
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drill_is_told_in_a_few_lines() {
        let measured = json!({ "unavailable_ms": 62, "writes": 1200, "errors": { "READONLY": 2 }, "lost_writes": 0 });
        let mut drill = json!({ "kind": "hand_over", "old_primary": "h:1", "new_primary": "h:2", "outcome": "taken_over",
            "foretold_ms": { "at_least": 25, "at_most": 100 }, "measured": measured });
        assert_eq!(
            result(&drill),
            "h:1 handed over: h:2 took over\n  no write for 62 ms (foretold: 25 ms to 100 ms)\n  errors: 2 READONLY\n  lost: none of 1,200 acknowledged writes"
        );
        drill["outcome"] = json!("interrupted");
        drill["measured"] = Value::Null;
        assert!(result(&drill).ends_with("nothing was measured"));
    }
}
