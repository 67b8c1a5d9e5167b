//! `reeve keys`: what is in the keys of a topology.

use std::time::Duration;

use clap::Args;
use serde_json::{Value, json};

use super::answers::{list, number, path, text, texts};
use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::table::table;
use super::terminal::bold;
use super::topology::TopologyArg;
use super::words::{counted, time};
use crate::client::Client;
use crate::domain::model::size::size;
use crate::domain::model::text::grouped;

const ASK_EVERY: Duration = Duration::from_millis(100);
const BAR: u64 = 20;

/// Show the biggest and hottest keys, and the memory by prefix
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve keys orders                # reads a replica of each shard, and watches writes for 5 s
  reeve keys orders --backup ID    # touches no node
  reeve keys orders --last --top 50")]
pub struct KeysArgs {
    #[command(flatten)]
    topology: TopologyArg,

    /// Read this backup instead of the nodes
    #[arg(long, value_name = "ID", conflicts_with = "seconds")]
    backup: Option<String>,

    /// For how long to watch the load [default: 5]
    #[arg(long)]
    seconds: Option<u32>,

    /// Show the newest report again, and make none
    #[arg(long, conflicts_with_all = ["backup", "seconds"])]
    last: bool,

    /// How many rows of each table to show
    #[arg(long, value_name = "N", default_value_t = 10)]
    top: usize,

    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl KeysArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let (client, name) = (self.server.connect()?, &self.topology.topology);
        let reports = path(&["topologies", name, "key-reports"]);
        let report = if self.last {
            client.get(&format!("{reports}?limit=1")).await?["items"][0].clone()
        } else {
            client
                .post(&reports, &json!({ "backup": self.backup, "seconds": self.seconds }))
                .await?
        };
        if report.is_null() {
            return Err(Failure::Failed(format!(
                "there is no report yet. Make one: reeve keys {name}"
            )));
        }
        let report = see_through(&client, report).await?;
        self.output.output.show(&report, || shown(&report, self.top))
    }
}

/// A report goes on while Reeve is away, so this does too.
async fn see_through(client: &Client, mut report: Value) -> Result<Value, Failure> {
    let spinner = indicatif::ProgressBar::new_spinner()
        .with_message("reading the keys")
        .with_finish(indicatif::ProgressFinish::AndClear);
    let path = path(&["key-reports", text(&report["id"])]);
    while report["state"] == "running" {
        spinner.tick();
        tokio::time::sleep(ASK_EVERY).await;
        match client.get(&path).await {
            Err(error) if error.is_temporary() => tokio::time::sleep(ASK_EVERY * 10).await,
            read => report = read?,
        }
    }
    match report["error"].as_str() {
        Some(why) => Err(Failure::Failed(format!("the keys could not be read: {why}"))),
        None => Ok(report),
    }
}

fn cell(row: &Value, column: &str, all_bytes: u64) -> String {
    let slot = |share: &Value| format!("{} ({} %)", share["slot"], share["percent"]);
    let rate = |rate: &Value| {
        rate.as_f64().map(|rate| {
            if rate < 10.0 { format!("{rate:.1}") } else { grouped(rate.round() as u64) }
        })
    };
    match column {
        "prefix" if row["prefix"] == "" => "(others)".to_owned(),
        "memory" => size(number(&row["bytes"])),
        "share" => {
            let part =
                |whole: u64| (number(&row["bytes"]) * whole + all_bytes / 2) / all_bytes.max(1);
            format!("{:>3} % {}", part(100), "█".repeat(part(BAR) as usize))
        }
        "keys" | "elements" => grouped(number(&row[column])),
        "no expiry" => grouped(number(&row["without_expiry"])),
        "biggest" | "hottest" => match number(&row["database"]) {
            0 => text(&row["key"]).to_owned(),
            database => format!("{} (db {database})", text(&row["key"])),
        },
        "writes/s" => rate(&row["per_second"]).unwrap_or_default(),
        "commands/s" => rate(&row["ops_per_second"]).unwrap_or_default(),
        "fullest slot" if row["fullest_slot"].is_object() => slot(&row["fullest_slot"]),
        "busiest slot" if row["busiest_slot"].is_object() => slot(&row["busiest_slot"]),
        "shard" if row["index"].is_number() => row["index"].to_string(),
        "shard" if row["slot"].is_null() => String::new(),
        _ if row[column].is_number() => row[column].to_string(),
        _ => text(&row[column]).to_owned(),
    }
}

fn shown(report: &Value, top: usize) -> String {
    let bytes = number(&report["bytes"]);
    let part = |field: &str, most: usize, columns: &[&str]| {
        let rows = || list(&report[field]).iter().take(most);
        let is_filled = |column: &&str| rows().any(|row| !cell(row, column, bytes).is_empty());
        let columns: Vec<&str> = columns.iter().copied().filter(is_filled).collect();
        let cells = |row| columns.iter().map(|column| cell(row, column, bytes)).collect();
        (!columns.is_empty()).then(|| table(&columns, &rows().map(cells).collect::<Vec<_>>()))
    };
    let head = format!(
        "{}: {} in {}, {} without expiry ({})",
        bold(text(&report["topology"])),
        counted(number(&report["keys"]), "key"),
        size(bytes),
        grouped(number(&report["without_expiry"])),
        report["backup"]
            .as_str()
            .map_or_else(|| time(&report["created_at"]), |id| format!("backup {id}")),
    );
    let parts = [
        Some(head),
        part("prefixes", top, &["prefix", "keys", "no expiry", "memory", "share"]),
        part("types", usize::MAX, &["type", "keys", "memory"]),
        part("biggest", top, &["biggest", "type", "memory", "elements", "shard", "slot"]),
        part("hottest", top, &["hottest", "writes/s", "shard", "slot"]),
        part(
            "shards",
            usize::MAX,
            &["shard", "node", "keys", "memory", "commands/s", "fullest slot", "busiest slot"],
        ),
        Some(texts(&report["blind_spots"]).join("\n")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join("\n\n")
}
