//! `reeve decisions` and `reeve automation`: automatic failover decisions, and the switch that
//! allows them.

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, ValueEnum};
use clap_complete::engine::ArgValueCandidates;
use serde_json::{Value, json};

use super::answers::{list, path, text, with_query};
use super::completion;
use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::terminal::{bold, coloured};
use super::words::time;

/// Show why Reeve replaced a primary by itself, or did not
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve decisions orders
  reeve decisions orders --last 5")]
pub struct DecisionsArgs {
    #[arg(value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topology: String,
    /// How many, the newest first
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=200))]
    last: u8,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

/// Show whether Reeve may replace primaries by itself, or switch that off and on for all topologies
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve automation
  reeve automation off --reason 'the network is being rebuilt'
  reeve automation on --per-minute 100")]
pub struct AutomationArgs {
    switch: Option<Switch>,
    /// Why; shown by `reeve automation`
    #[arg(long, requires = "switch")]
    reason: Option<String>,
    /// How many failovers may begin within a minute, in all topologies together
    #[arg(long, value_name = "N", requires = "switch")]
    per_minute: Option<u32>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Switch {
    On,
    Off,
}

const NO_DECISIONS: &str = "Reeve had nothing to decide. Where a cluster or Sentinels elect a primary by themselves, `reeve incident` shows it.";

impl DecisionsArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let all = path(&["topologies", &self.topology, "decisions"]);
        let limit = self.last.to_string();
        let decisions = client.get(&with_query(&all, &[("limit", Some(&limit))])).await?;
        let decisions = &decisions["items"];
        let shown = || match list(decisions) {
            [] => NO_DECISIONS.to_owned(),
            decisions => decisions.iter().map(told).collect::<Vec<_>>().join("\n\n"),
        };
        self.output.output.show(decisions, shown)
    }
}

impl AutomationArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.switch.is_none()
    }

    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let automation = match self.switch {
            None => client.get("/v1/automation").await?,
            Some(switch) => {
                let (enabled, now) = (switch == Switch::On, client.get("/v1/automation").await?);
                // The reason stands for as long as the switch does.
                let standing = now["reason"].as_str().filter(|_| now["enabled"] == enabled);
                let body = json!({ "enabled": enabled, "reason": self.reason.as_deref().or(standing),
                                   "failovers_per_minute": self.per_minute });
                client.put("/v1/automation", &body, None).await?
            }
        };
        self.output.output.show(&automation, || state(&automation))
    }
}

fn state(automation: &Value) -> String {
    let budget = &automation["failovers_per_minute"];
    let mut state = match automation["enabled"].as_bool() {
        Some(false) => coloured("off: Reeve replaces no primary by itself", "warning"),
        _ => format!(
            "on: Reeve replaces primaries where `failover.mode` is auto, at most {budget} a minute"
        ),
    };
    if let Some(who) = automation["changed_by"].as_str() {
        state += &format!("\nset by {who}, {}", time(&automation["changed_at"]));
    }
    if let Some(reason) = automation["reason"].as_str() {
        state += &format!(": {reason}");
    }
    state
}

fn told(decision: &Value) -> String {
    let suspect = text(&decision["suspect"]);
    let verdict = match text(&decision["verdict"]) {
        "acted" => coloured("replaced", "good"),
        "would_act" => coloured("would have been replaced with `failover.mode: auto`", "warning"),
        _ => coloured("not replaced", "warning"),
    };
    let mut lines = vec![
        format!("{}  {} {verdict}", time(&decision["at"]), bold(suspect)),
        format!("  {}", text(&decision["why"])),
    ];
    for statement in list(&decision["evidence"]) {
        lines.push(format!("  {} {}", text(&statement["by"]), text(&statement["saw"])));
    }
    for candidate in list(&decision["candidates"]) {
        let why = candidate["why"].as_str().unwrap_or("could take over as well");
        lines.push(format!("  candidate {} {why}", text(&candidate["node"])));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decision_has_its_reasons() {
        let decision = json!({
            "at": "2020-01-31T12:00:00Z", "suspect": "h:1", "verdict": "refused", "why": "h:1 lives",
            "evidence": [{ "by": "h:2", "saw": "hears from it" }],
            "candidates": [{ "node": "h:2", "why": null }, { "node": "h:3", "why": "does not answer" }],
        });
        let shown = told(&decision);
        for part in ["not replaced", "h:1 lives", "h:2 hears from it", "h:3 does not answer"] {
            assert!(shown.contains(part), "{part} in {shown}");
        }
    }
}
