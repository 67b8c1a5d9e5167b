//! `reeve import`, `reeve compare` and `reeve cutover`.

use std::collections::BTreeMap;
use std::time::Duration;

use clap::Args;
use clap_complete::ArgValueCandidates;
use indicatif::{ProgressBar, ProgressFinish};
use serde_json::{Value, json};

use super::adopt::TlsArgs;
use super::answers::{etag, list, number, path, text};
use super::change::{Change, ChangeArgs};
use super::completion;
use super::failure::Failure;
use super::output::OutputArgs;
use super::pairs::pair;
use super::server::ServerArgs;
use super::terminal::tell;
use super::words::{counted, seconds, time};
use crate::client::Client;

const ASK_EVERY: Duration = Duration::from_millis(250);
/// An interruption that lasts this many answers ends the waiting.
const PATIENCE: u32 = 120;

/// Keep a topology a copy of another deployment, to move in or as a standby
#[derive(Debug, Args)]
#[command(after_help = "\
Applications are kept from the copy until `reeve cutover`.

Examples:
  reeve import orders --from redis://10.0.0.1:6379
  reeve import orders --from 10.0.0.1:26379 --master-name mymaster --credential old-admin
  reeve import orders-west --from orders --keys 'cart:*'")]
pub struct ImportArgs {
    /// The topology that becomes the copy
    #[arg(value_name = "TOPOLOGY", add = ArgValueCandidates::new(completion::topologies))]
    name: String,
    /// Another topology, or a node as HOST:PORT, redis://HOST:PORT or rediss://HOST:PORT; nodes may be repeated
    #[arg(long, required = true, value_name = "SOURCE")]
    from: Vec<String>,
    /// The name under which the nodes, if they are Sentinels, watch the primary
    #[arg(long, value_name = "NAME")]
    master_name: Option<String>,
    /// The stored credential with which Reeve logs in to the source
    #[arg(long, value_name = "CREDENTIAL")]
    credential: Option<String>,
    /// The one with which it logs in to its Sentinels
    #[arg(long, value_name = "CREDENTIAL")]
    sentinel_credential: Option<String>,
    #[command(flatten)]
    tls: TlsArgs,
    /// Only keys that match this pattern; may be repeated
    #[arg(long, value_name = "GLOB")]
    keys: Vec<String>,
    /// Only this database, and the one that it becomes; may be repeated
    #[arg(long, value_name = "FROM=TO", value_parser = pair)]
    database: Vec<(String, String)>,
    #[command(flatten)]
    change: ChangeArgs,
}

/// Compare all keys of a copy with its source
#[derive(Debug, Args)]
#[command(after_help = "It ends with 1 if any key differs.\n\nExamples:\n  reeve compare orders")]
pub struct CompareArgs {
    #[arg(value_name = "TOPOLOGY", add = ArgValueCandidates::new(completion::topologies))]
    name: String,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

/// Let a copy take over from its source
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve cutover orders
  reeve cutover orders-west --reverse   # the source follows in turn
  reeve cutover orders-west --force     # the source is gone")]
pub struct CutoverArgs {
    /// The copy
    #[arg(value_name = "TOPOLOGY", add = ArgValueCandidates::new(completion::topologies))]
    name: String,
    /// Do not ask the source, and lose what the copy lacks
    #[arg(long, conflicts_with_all = ["reverse", "skip_comparison"])]
    force: bool,
    /// Make the source, which has to be a topology, a copy in turn
    #[arg(long)]
    reverse: bool,
    /// Do not compare all keys first
    #[arg(long)]
    skip_comparison: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

/// How a copy stands, from `status.source`; `None` for a topology that is none.
pub fn standing(source: &Value) -> Option<String> {
    let keys = counted(number(&source["keys"]), "key");
    Some(match source["state"].as_str()? {
        "copying" => format!("a copy in a full sync: {keys} of {}", number(&source["source_keys"])),
        "following" => {
            let how = if source["method"] == "scan" { " by scans" } else { "" };
            format!(
                "a copy that follows its source{how}: {keys}, lag {}",
                seconds(source["lag_seconds"].as_f64().unwrap_or(0.0))
            )
        }
        "diverged" => {
            format!("a copy that has diverged, and keeps its {keys}: {}", text(&source["error"]))
        }
        _ if source["current_at"].is_string() => format!(
            "a copy that has the writes until {}: {}",
            time(&source["current_at"]),
            text(&source["error"])
        ),
        _ => format!("a copy that is not complete: {}", text(&source["error"])),
    })
}

/// What has taken over from a topology; `None` unless it was the source of a cut-over.
pub fn successor(topology: &Value) -> Option<String> {
    let successor = topology["status"]["cut_over_to"].as_str()?;
    Some(format!("{successor} has taken over, so this one refuses writes"))
}

/// Goes on while Reeve is away, as the work does.
async fn read_again(client: &Client, path: &str) -> Result<Value, Failure> {
    loop {
        tokio::time::sleep(ASK_EVERY).await;
        match client.get(path).await {
            Err(error) if error.is_temporary() => {}
            read => return Ok(read?),
        }
    }
}

fn spinner() -> ProgressBar {
    ProgressBar::new_spinner().with_finish(ProgressFinish::AndClear)
}

impl ImportArgs {
    fn source(&self) -> Result<Value, Failure> {
        let mut source =
            json!({ "keys": self.keys, "master_name": self.master_name, "tls": self.tls.spec()? });
        if !self.database.is_empty() {
            source["databases"] = json!(self.database.iter().cloned().collect::<BTreeMap<_, _>>());
        }
        if self.credential.is_some() || self.sentinel_credential.is_some() {
            source["credentials"] =
                json!({ "admin": self.credential, "sentinel": self.sentinel_credential });
        }
        if let [name] = &self.from[..]
            && !name.contains(':')
        {
            source["topology"] = json!(name);
            return Ok(source);
        }
        let mut seeds = Vec::new();
        for from in &self.from {
            let (scheme, node) = from.split_once("://").unwrap_or(("redis", from));
            let node = node.trim_end_matches('/');
            if node.contains(['@', '/', '?']) || !["redis", "rediss"].contains(&scheme) {
                let why = "write a node as redis://HOST:PORT. Store a password with `reeve credentials` and name it with --credential; choose a database with --database";
                return Err(Failure::Failed(why.to_owned()));
            }
            if scheme == "rediss" && source["tls"].is_null() {
                source["tls"] = json!({});
            }
            seeds.push(if node.contains(':') { node.to_owned() } else { format!("{node}:6379") });
        }
        source["seeds"] = json!(seeds);
        Ok(source)
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (source, client, path) =
            (self.source()?, self.change.server.connect()?, path(&["topologies", &self.name]));
        let mut topology = client.get(&path).await?;
        topology["spec"]["source"] = source;
        Change::replace(&self.name, &topology["spec"], etag(&topology))
            .carry_out(&client, &self.change)
            .await?;
        if self.change.dry_run || self.change.no_wait || self.change.propose {
            return Ok(());
        }
        let (bar, mut interruptions) = (spinner(), 0);
        loop {
            let source = read_again(&client, &path).await?["status"]["source"].take();
            let told = standing(&source).map(|words| format!("{} is {words}", self.name));
            let told = told.unwrap_or_else(|| format!("{} is no copy", self.name));
            if source["state"] == "following" {
                drop(bar);
                let how = if source["method"] == "scan" { " by scans" } else { "" };
                let next = format!(
                    "{0} follows its source{how}\n  let it take over: reeve cutover {0}",
                    self.name
                );
                return if self.change.output.output.is_table() { tell(&next) } else { Ok(()) };
            }
            interruptions += u32::from(source["state"] != "copying");
            if interruptions > PATIENCE {
                return Err(Failure::Failed(format!(
                    "{told}. Reeve keeps trying: reeve status {}",
                    self.name
                )));
            }
            bar.set_message(told);
        }
    }
}

impl CompareArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let mut found =
            client.post(&path(&["topologies", &self.name, "comparisons"]), &json!({})).await?;
        let (bar, path) =
            (spinner().with_message("comparing"), path(&["comparisons", text(&found["id"])]));
        while found["state"] == "running" {
            bar.tick();
            found = read_again(&client, &path).await?;
        }
        drop(bar);
        if let Some(why) = found["error"].as_str() {
            return Err(Failure::Failed(format!("nothing was compared: {why}")));
        }
        self.output.output.show(&found, || {
            let counts = ["equal", "missing", "surplus", "different"]
                .map(|what| format!("{} {what}", number(&found[what])));
            let examples = list(&found["examples"])
                .iter()
                .map(|one| format!("\n  {}: {}", text(&one["what"]), text(&one["key"])));
            format!(
                "{}: {}{}",
                counted(number(&found["keys"]), "key"),
                counts.join(", "),
                examples.collect::<String>()
            )
        })?;
        if list(&found["examples"]).is_empty() {
            Ok(())
        } else {
            Err(Failure::Failed(format!("{} differs from its source", self.name)))
        }
    }
}

impl CutoverArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let method = if self.force { "force" } else { "graceful" };
        let intent = json!({ "kind": "cut_over", "method": method, "reverse": self.reverse, "skip_comparison": self.skip_comparison });
        Change::intent(&self.name, intent)
            .carry_out(&self.change.server.connect()?, &self.change)
            .await
    }
}
