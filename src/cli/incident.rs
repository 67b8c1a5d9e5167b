//! `reeve incident`: the timelines of failovers and outages.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use clap_complete::engine::ArgValueCandidates;
use serde_json::Value;

use super::answers::{list, path, text, with_query};
use super::completion;
use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::terminal::{bold, coloured};
use super::words::{counted, milliseconds, time};
use crate::domain::model::size::size;

/// Show the last failover or outage: for how long, and what is lost
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve incident orders
  reeve incident --last 5        # of all topologies")]
pub struct IncidentArgs {
    /// Only incidents of this topology
    #[arg(value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topology: Option<String>,
    /// How many, the newest first
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=200))]
    last: u8,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl IncidentArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let all = match &self.topology {
            Some(name) => path(&["topologies", name, "incidents"]),
            None => path(&["incidents"]),
        };
        let limit = self.last.to_string();
        let incidents = client.get(&with_query(&all, &[("limit", Some(&limit))])).await?;
        let incidents = &incidents["items"];
        let past = || match list(incidents) {
            [] => "No incident is on record. `reeve status` says what is wrong now.".to_owned(),
            [only] if only["cause"] == "split_brain" => format!(
                "{}\n\nA failover may have led to this: add `--last 2` to see what came before.",
                told(only)
            ),
            incidents => incidents.iter().map(told).collect::<Vec<_>>().join("\n\n"),
        };
        let are_over = list(incidents).iter().all(|incident| incident["ended_at"].is_string());
        let now = match self.topology.as_ref().filter(|_| are_over) {
            Some(name) => present_trouble(&client.get(&path(&["topologies", name])).await?),
            None => None,
        };
        let told = || [past()].into_iter().chain(now.clone()).collect::<Vec<_>>().join("\n\n");
        self.output.output.show(incidents, told)
    }
}

/// A warning if clients cannot write although no incident is open, as when a primary is full or Sentinels name another node.
fn present_trouble(topology: &Value) -> Option<String> {
    let is_limited = |shard: &&Value| matches!(text(&shard["writes"]), "some" | "none");
    let shard = list(&topology["status"]["shards"]).iter().find(is_limited)?;
    let (name, reason) = (text(&topology["name"]), text(&shard["reason"]));
    let warning = coloured("Writes fail now", "critical");
    Some(format!("{warning}: {reason}. `reeve status {name}` says what to do."))
}

fn told(incident: &Value) -> String {
    let what = match text(&incident["cause"]) {
        _ if incident["automatic"] == true => "automatic failover after a failure",
        "election" => "failover after a failure",
        "planned" if incident["ended_at"].is_string() && incident["new_primary"].is_null() => {
            "failover by a plan, given up"
        }
        "planned" => "failover by a plan",
        "external" => "failover by somebody else",
        "outage" => "outage",
        "split_brain" => "split brain",
        "deletion" => "most keys deleted at once",
        _ => "a primary does not answer",
    };
    let begun = time(&incident["began_at"]);
    let until = match incident["ended_at"].as_str() {
        Some(_) if incident["unwatched"] == true => {
            format!("not watched: at some time from {begun} to {}", time(&incident["ended_at"]))
        }
        Some(_) if incident["cause"] == "deletion" => begun,
        Some(_) => format!("{begun} to {}", time(&incident["ended_at"])),
        None => format!("since {begun}, {}", coloured("NOT OVER", "critical")),
    };
    let mut lines = vec![format!("{}  {what}, {until}", bold(text(&incident["topology"])))];
    lines.extend(pause(&incident["unavailable_ms"]));
    let lost = &incident["lost"];
    lines.extend(match text(&incident["cause"]) {
        "split_brain" if lost["bytes"].is_null() => Some(
            "  may be lost: what the node that gives way took meanwhile, and all else that it had alone".to_owned(),
        ),
        cause
            if (cause == "election" || incident["automatic"] == true)
                && lost.is_null()
                && incident["ended_at"].is_string() =>
        {
            Some("  whether writes were lost is not known".to_owned())
        }
        _ => loss(lost),
    });
    lines.extend(
        list(&incident["what_happened"])
            .iter()
            .map(|event| format!("  {}  {}", time(&event["at"]), text(&event["text"]))),
    );
    lines.join("\n")
}

/// Describes the write downtime.
fn pause(bounds: &Value) -> Option<String> {
    let shown = |field: &str| bounds[field].as_u64().map(milliseconds);
    let (least, most) = (shown("at_least")?, shown("at_most")?);
    Some(match bounds["at_least"].as_u64() {
        Some(0) => format!("  nobody took writes for at most {most}"),
        _ if least == most => format!("  nobody took writes for {most}"),
        _ => format!("  nobody took writes for {least} to {most}"),
    })
}

fn loss(lost: &Value) -> Option<String> {
    let seen = |field: &str| lost[field].as_u64().filter(|amount| *amount > 0);
    let parts = [
        seen("keys").map(|keys| counted(keys, "key")),
        seen("bytes").map(|bytes| format!("{} of writes", size(bytes))),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    let unseen = seen("seconds");
    // Without a figure of bytes the offsets could not be compared, and the loss may reach further back.
    let is_bounded = lost["bytes"].is_u64();
    if !parts.is_empty() {
        let since = unseen.filter(|_| is_bounded && lost["keys"].is_null());
        let since = since.map(|s| format!(", of the old primary's last {s} s"));
        let text =
            format!("  may be lost: {} or more{}", parts.join(", "), since.unwrap_or_default());
        return Some(coloured(&text, "critical"));
    }
    // No look covered these seconds, so it is unknown whether they had writes.
    let text = format!("  may be lost: what the old primary took in its last {} s", unseen?);
    Some(match is_bounded {
        true => format!("{text}; before that, nothing"),
        false => format!("{text}, and whatever else the new one lacked"),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn failing_writes_are_named_although_they_are_no_incident() {
        let topology = |writes: &str| {
            let shard = json!({ "writes": writes, "reason": "h:1 is full" });
            json!({ "name": "orders", "status": { "shards": [{ "writes": "all" }, shard] } })
        };
        assert_eq!(present_trouble(&topology("all")), None);
        assert!(present_trouble(&topology("none")).unwrap().contains("h:1 is full"));
    }

    #[test]
    fn an_incident_has_a_beginning_and_an_end() {
        let at = "2020-01-31T12:00:00Z";
        let mut incident = json!({ "topology": "orders", "cause": "election", "began_at": at, "ended_at": at,
            "unavailable_ms": { "at_least": 1200, "at_most": 2300 }, "lost": { "bytes": 2048, "keys": null },
            "what_happened": [{ "at": at, "text": "h:2 took over from h:1" }] });
        let shown = told(&incident);
        for part in ["after a failure", "for 1.2 s to 2.3 s", "2.0 KB of writes", "h:2 took over"] {
            assert!(shown.contains(part), "{part} in {shown}");
        }
        incident["lost"] = json!({ "bytes": 0, "seconds": 1, "keys": null });
        assert!(told(&incident).contains("took in its last 1 s; before that, nothing"));
        incident["lost"] = json!({ "bytes": null, "seconds": 1, "keys": null });
        assert!(told(&incident).contains("whatever else the new one lacked"));
        incident["ended_at"] = Value::Null;
        assert!(told(&incident).contains("NOT OVER"));
    }
}
