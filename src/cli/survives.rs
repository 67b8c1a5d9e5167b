//! `reeve survives`: what a topology survives, in general or without certain nodes, hosts and zones.

use clap::Args;
use serde_json::{Map, Value, json};

use super::answers::{list, path, text, texts, with_query};
use super::failure::Failure;
use super::output::OutputArgs;
use super::pairs::pair;
use super::server::ServerArgs;
use super::table::table;
use super::terminal::{bold, coloured};
use super::topology::{TopologyArg, node};
use super::words::short_address;
use crate::client::Client;
use crate::domain::model::text::list as listed;

/// Show what a topology survives; no node is touched
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve survives orders
  reeve survives orders --without zone=a
  reeve survives orders --without node=10.0.0.1 --without node=10.0.0.2")]
pub struct SurvivesArgs {
    #[command(flatten)]
    name: TopologyArg,
    /// What is lost: zone=NAME, host=NAME or node=ADDRESS; may be repeated
    #[arg(long, value_name = "WHAT=NAME", value_parser = pair)]
    without: Vec<(String, String)>,
    /// Judge the spec as if all was well, instead of what is seen
    #[arg(long)]
    wanted: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl SurvivesArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let name = &self.name.topology;
        let basis = if self.wanted { "wanted" } else { "observed" };
        let (answer, told): (Value, fn(&str, &Value) -> String) = if self.without.is_empty() {
            let path = path(&["topologies", name, "survivability"]);
            (client.get(&with_query(&path, &[("basis", Some(basis))])).await?, in_general)
        } else {
            let lost = lost(&client, name, &self.without).await?;
            let body = json!({ "fail": lost, "basis": basis });
            (client.post(&path(&["topologies", name, "what-if"]), &body).await?, without)
        };
        self.output.output.show(&answer, || told(name, &answer))
    }
}

/// Converts the `--without` options to the API's `fail` object.
async fn lost(
    client: &Client,
    topology: &str,
    pairs: &[(String, String)],
) -> Result<Value, Failure> {
    let mut lost = Map::new();
    for (kind, name) in pairs {
        let (field, name) = match kind.as_str() {
            "zone" => ("zones", name.clone()),
            "host" => ("hosts", name.clone()),
            "node" => ("nodes", node(client, topology, name).await?),
            other => {
                let why = format!("`{other}` cannot be lost; use zone=, host= or node=");
                return Err(Failure::Usage(why));
            }
        };
        if let Some(names) = lost.entry(field).or_insert_with(|| json!([])).as_array_mut() {
            names.push(json!(name));
        }
    }
    Ok(Value::Object(lost))
}

fn in_general(name: &str, answer: &Value) -> String {
    let survives = &answer["survives"];
    let word = |field: &str| match survives[field] == true {
        true => coloured("yes", "good"),
        false => coloured("NO", "critical"),
    };
    let pairs = &answer["node_pairs"];
    let rows = [
        vec!["any node".to_owned(), word("any_node")],
        vec!["any host".to_owned(), word("any_host")],
        vec!["any zone".to_owned(), word("any_zone")],
        vec![
            "two nodes at once".to_owned(),
            format!("{} of {} pairs", pairs["survived"], pairs["total"]),
        ],
    ];
    let mut lines = vec![table(&["without", &format!("{name} serves on")], &rows)];
    let fatal = list(&answer["losses"])
        .iter()
        .filter(|loss| !matches!(text(&loss["outcome"]), "intact" | "failover"));
    let mut reasons: Vec<String> = fatal.map(|loss| format!("  {}", text(&loss["why"]))).collect();
    if !reasons.is_empty() {
        let more = reasons.len().saturating_sub(5);
        reasons.truncate(5);
        lines.push("The nodes alone do not get over these:".to_owned());
        lines.extend(reasons);
        if more > 0 {
            lines.push(format!("  and {more} more losses; -o json has all"));
        }
    }
    lines.join("\n")
}

fn without(name: &str, answer: &Value) -> String {
    let outcome = match text(&answer["outcome"]) {
        "intact" => coloured("serves on; no primary is lost", "good"),
        "failover" => coloured("serves on after a failover", "good"),
        "writes_refused" => coloured("refuses writes", "critical"),
        "no_quorum" => coloured("elects no primary by itself", "critical"),
        "data_unavailable" => coloured("loses a shard", "critical"),
        other => other.to_owned(),
    };
    let mut lines =
        vec![format!("{} {outcome}", bold(name)), format!("  {}", text(&answer["why"]))];
    for promoted in list(&answer["promoted"]) {
        let candidates: Vec<&str> =
            texts(&promoted["candidates"]).into_iter().map(short_address).collect();
        lines.push(format!("  takes over: {}", listed(&candidates)));
    }
    let short = texts(&answer["memory"]["short"]);
    if !short.is_empty() {
        lines.push(format!("  has too little memory then: {}", listed(&short)));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loss_is_told_with_its_consequence() {
        let answer = json!({ "outcome": "failover", "why": "2 of 3 voters are left",
            "promoted": [{ "candidates": ["10.0.0.2:6379", "10.0.0.3:7001"] }], "memory": { "short": [] } });
        assert_eq!(
            without("orders", &answer),
            "orders serves on after a failover\n  2 of 3 voters are left\n  takes over: 10.0.0.2 and 10.0.0.3:7001"
        );
        let loss = json!({ "outcome": "no_quorum", "why": "zone a has 2 of 3 voters" });
        let general = in_general(
            "orders",
            &json!({ "survives": { "any_node": true },
            "node_pairs": { "total": 15, "survived": 9 }, "losses": [loss] }),
        );
        assert!(general.contains("9 of 15 pairs") && general.contains("zone a has 2"), "{general}");
    }
}
