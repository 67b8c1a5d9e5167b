//! `reeve pools`, and `reeve create` and `reeve resize`, which order from them.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use super::answers::{etag, list, number, path, text};
use super::change::{Change, ChangeArgs};
use super::failure::Failure;
use super::files;
use super::output::OutputArgs;
use super::pairs::{object, pair};
use super::server::ServerArgs;
use super::table::table;
use super::terminal::tell;
use super::words::counted;
use crate::client::{Client, ClientError};
use crate::domain::model::size::size;
use crate::domain::model::yaml::from_yaml;
use crate::domain::pools::overlay;

/// Manage the pools of nodes that topologies are ordered from
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve pools
  reeve pools add shared --node-memory 8gb --quota-label team --quota-size 20gb
  reeve pools add-nodes shared -f nodes.yaml      # - {address: 10.0.0.1:6379, zone: a}")]
pub struct PoolsArgs {
    #[command(subcommand)]
    verb: Option<Verb>,

    #[command(flatten)]
    output: OutputArgs,

    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Subcommand)]
enum Verb {
    /// Show one by zone, with the nodes that it cannot give out
    Show { name: String },
    /// Make a pool of the nodes with the label pool=NAME
    Add(Definition),
    /// Change what the options name
    Change(Definition),
    /// Register running, blank nodes for one
    AddNodes {
        name: String,
        /// A list of nodes in YAML or JSON, each with address and zone
        #[arg(short, long)]
        file: PathBuf,
    },
    /// Empty a held node without keeping a copy, and let it back in
    Release { name: String, address: String },
    /// Forget one; its nodes stay registered
    Forget { name: String },
}

#[derive(Debug, Args)]
struct Definition {
    name: String,
    /// The memory that each node has, such as 8gb
    #[arg(long, value_name = "SIZE")]
    node_memory: Option<String>,
    /// The stored login of the nodes, if they have a password
    #[arg(long, value_name = "NAME")]
    credential: Option<String>,
    /// The label of topologies that tells users apart
    #[arg(long, value_name = "LABEL")]
    quota_label: Option<String>,
    /// How much each user may have in all
    #[arg(long, value_name = "SIZE")]
    quota_size: Option<String>,
    /// How long a member is dead before it is replaced, such as 10m
    #[arg(long, value_name = "TIME")]
    replace_after: Option<String>,
    /// With fewer free nodes, it is reported as low
    #[arg(long, value_name = "NUMBER")]
    min_free: Option<u16>,
    /// Consent to CONFIG REWRITE on nodes with modules or ACL users
    #[arg(long)]
    accept_rewrite: bool,
    /// Another ACL user that its free nodes have; may be repeated
    #[arg(long = "user", value_name = "NAME")]
    users: Vec<String>,
}

impl Definition {
    fn laid_over(&self, mut pool: Value) -> Value {
        let has_quota = self.quota_label.is_some() || self.quota_size.is_some();
        let given = json!({
            "name": self.name, "node_memory": self.node_memory, "replace_after": self.replace_after, "min_free": self.min_free,
            "accept_rewrite": self.accept_rewrite.then_some(true),
            "users": (!self.users.is_empty()).then_some(&self.users),
            "credentials": self.credential.as_ref().map(|name| json!({ "admin": name })),
            "quota": has_quota.then(|| json!({ "label": self.quota_label, "size": self.quota_size })),
        });
        overlay(&mut pool, &given);
        if let Some(fields) = pool.as_object_mut() {
            fields.retain(|name, _| {
                !["largest_free_bytes", "low", "zones", "unavailable"].contains(&&**name)
            });
        }
        pool
    }
}

const COUNTS: [&str; 5] = ["free", "used", "returning", "held", "unfit"];

fn counts(zones: &[Value]) -> [String; 5] {
    COUNTS.map(|name| zones.iter().map(|zone| number(&zone[name])).sum::<u64>().to_string())
}

fn listed(pools: &[Value]) -> String {
    let row = |pool: &Value| {
        let largest = size(number(&pool["largest_free_bytes"]));
        [&[text(&pool["name"]).to_owned()][..], &counts(list(&pool["zones"])), &[largest]].concat()
    };
    let header = [&["pool"][..], &COUNTS, &["largest free"]].concat();
    table(&header, &pools.iter().map(row).collect::<Vec<_>>())
}

fn shown(pool: &Value) -> String {
    let row = |zone: &Value| {
        [&[text(&zone["zone"]).to_owned()][..], &counts(std::slice::from_ref(zone))].concat()
    };
    let rows: Vec<_> = list(&pool["zones"]).iter().map(row).collect();
    if rows.is_empty() {
        let name = text(&pool["name"]);
        return format!(
            "{name} has no nodes yet\n  add some: reeve pools add-nodes {name} -f FILE"
        );
    }
    let line = |node: &Value| {
        let state = if node["held"] == true { "held" } else { "unfit" };
        format!("\n{} is {state}: {}", text(&node["address"]), text(&node["why"]))
    };
    let unavailable: String = list(&pool["unavailable"]).iter().map(line).collect();
    table(&[&["zone"][..], &COUNTS].concat(), &rows) + &unavailable
}

/// Returns how many were registered, and the addresses that were known before.
async fn add_nodes(
    client: &Client,
    pool: &Value,
    file: &str,
) -> Result<(u64, Vec<String>), Failure> {
    let nodes =
        from_yaml(file).map_err(|why| Failure::Usage(format!("the file cannot be read: {why}")))?;
    if !nodes.as_array().is_some_and(|all| all.iter().all(Value::is_object)) {
        let form = "write one line for each node: - {address: 10.0.0.1:6379, zone: a}";
        return Err(Failure::Usage(form.to_owned()));
    }
    let (mut added, mut known) = (0, Vec::new());
    for node in list(&nodes) {
        let mut body =
            json!({ "credential": pool["credentials"]["admin"], "tls": pool["defaults"]["tls"] });
        overlay(&mut body, node);
        overlay(&mut body, &json!({ "labels": pool["labels"] }));
        match client.post("/v1/nodes", &body).await {
            Ok(_) => added += 1,
            Err(ClientError::Problem(problem)) if problem.code.as_deref() == Some("name_taken") => {
                known.push(text(&node["address"]).to_owned());
            }
            Err(error) => {
                let why = Failure::Client(error).message().unwrap_or_default();
                return Err(Failure::Failed(format!("{node}: {why}")));
            }
        }
    }
    Ok((added, known))
}

impl PoolsArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        matches!(self.verb, None | Some(Verb::Show { .. }))
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (client, format) = (self.server.connect()?, &self.output.output);
        let of = |name: &str| path(&["pools", name]);
        let pool = match self.verb {
            None => {
                let all = client.get("/v1/pools").await?["items"].take();
                return format.show(&all, || listed(list(&all)));
            }
            Some(Verb::Show { name }) => client.get(&of(&name)).await?,
            Some(Verb::Add(new)) => {
                client
                    .post("/v1/pools", &new.laid_over(json!({ "labels": { "pool": new.name } })))
                    .await?
            }
            Some(Verb::Change(new)) => {
                let path = of(&new.name);
                client.put(&path, &new.laid_over(client.get(&path).await?), None).await?
            }
            Some(Verb::AddNodes { name, file }) => {
                let pool = client.get(&of(&name)).await?;
                let (added, known) = add_nodes(&client, &pool, &files::read(&file)?).await?;
                if format.is_table() {
                    tell(&format!("{} registered", counted(added, "node")))?;
                    if !known.is_empty() {
                        tell(&format!("Known before, and left as they are: {}", known.join(", ")))?;
                    }
                }
                client.get(&of(&name)).await?
            }
            Some(Verb::Release { name, address }) => {
                client
                    .post(&path(&["pools", &name, "release"]), &json!({ "address": address }))
                    .await?
            }
            Some(Verb::Forget { name }) => {
                client.delete(&of(&name), None).await?;
                return tell(&format!("{name} is forgotten"));
            }
        };
        format.show(&pool, || shown(&pool))
    }
}

/// Order a topology by size from a pool
#[derive(Debug, Args)]
#[command(after_help = "\
To name the nodes yourself: `reeve apply -f FILE`.

Example:
  reeve create carts --pool shared --size 2gb --purpose cache --label team=shop")]
pub struct CreateArgs {
    name: String,
    /// The pool that gives the nodes
    #[arg(long)]
    pool: String,
    /// The memory for data, such as 2gb
    #[arg(long)]
    size: String,
    /// A store keeps its keys on disk; a cache evicts them
    #[arg(long, value_parser = ["store", "cache"])]
    purpose: Option<String>,
    /// Left out: replication if one node has room
    #[arg(long, value_parser = ["replication", "cluster"])]
    mode: Option<String>,
    /// How many replicas each shard has; 1 when left out
    #[arg(long, value_name = "NUMBER")]
    replicas: Option<u16>,
    /// A label of the topology; may be repeated
    #[arg(long, value_name = "NAME=VALUE", value_parser = pair)]
    label: Vec<(String, String)>,

    #[command(flatten)]
    change: ChangeArgs,
}

impl CreateArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let spec = json!({
            "pool": self.pool, "size": self.size, "purpose": self.purpose, "mode": self.mode, "replicas": self.replicas,
        });
        let body = json!({ "name": self.name, "labels": object(&self.label), "spec": spec });
        Change::create(&self.name, body)
            .carry_out(&self.change.server.connect()?, &self.change)
            .await
    }
}

/// Change the size of a topology from a pool
#[derive(Debug, Args)]
#[command(after_help = "Example:\n  reeve resize carts 4gb")]
pub struct ResizeArgs {
    topology: String,
    /// The memory for data, such as 4gb
    size: String,

    #[command(flatten)]
    change: ChangeArgs,
}

impl ResizeArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let (client, name) = (self.change.server.connect()?, &self.topology);
        let now = client.get(&path(&["topologies", name])).await?;
        let Some(pool) = now["spec"]["pool"].as_str() else {
            return Err(Failure::Failed(format!(
                "{name} is from no pool: change `maxmemory` with `reeve set`"
            )));
        };
        let spec = json!({ "pool": pool, "size": self.size });
        Change::replace(name, &spec, etag(&now)).carry_out(&client, &self.change).await
    }
}
