//! A cluster that Reeve has created.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use futures::future::try_join_all;
use reeve::domain::model::slot::SlotSet;
use reeve::servers::{Redis, RedisOptions, free_port};
use serde_json::{Value, json};

use super::bench::{Bench, Error};
use super::certificate::Certificate;
use super::judge::{Judge, Member};
use super::link;

pub const NAME: &str = "measured";

/// How the servers differ from the usual ones.
#[derive(Default)]
pub struct Servers {
    pub program: Option<PathBuf>,
    /// Of each primary.
    pub replicas: usize,
    /// Whether they have a port for TLS, which all but the judge and the client use.
    pub tls: bool,
    /// Whether they are behind a [`link`].
    pub distant: bool,
}

pub struct Cluster<'a> {
    pub bench: &'a Bench,
    pub judge: Judge,
    /// The primaries come first.
    nodes: Vec<Redis>,
    shards: usize,
    /// Where the programs that move slots reach each node: at its port for TLS, if it has one.
    reached_at: BTreeMap<String, String>,
    certificate: Option<Certificate>,
}

impl<'a> Cluster<'a> {
    /// Starts the nodes and has Reeve create the cluster.
    pub async fn create(bench: &'a Bench, shards: usize, servers: &Servers) -> Result<Self, Error> {
        let dir = bench.folder.join(NAME);
        let certificate = if servers.tls { Some(Certificate::make(&dir).await?) } else { None };
        let start = |n: usize| {
            let cluster = RedisOptions::cluster(dir.join(n.to_string()));
            let options = RedisOptions { binary: servers.program.clone(), ..cluster };
            // Otherwise a primary that gives its last slot away becomes a replica at once.
            let options = options.with("cluster-allow-replica-migration", "no");
            start(options, certificate.as_ref(), servers.distant)
        };
        let started = try_join_all((0..shards * (servers.replicas + 1)).map(start)).await?;
        let reached_at: BTreeMap<String, String> =
            started.iter().map(|(node, at)| (node.address(), at.clone())).collect();
        let nodes: Vec<Redis> = started.into_iter().map(|(node, _)| node).collect();
        let judge = Judge::new(&nodes).await?;
        let spec: Vec<Value> =
            reached_at.values().map(|at| json!({"address": at, "zone": "a"})).collect();
        let authority = certificate.as_ref().map(|c| json!({ "ca": c.authority }));
        let body = json!({"name": NAME, "spec": { "mode": "cluster", "shards": shards,
            "replicas_per_shard": servers.replicas, "nodes": spec, "tls": authority }});
        bench.carry_out("/v1/topologies", &body, std::time::Instant::now()).await?;
        let mut cluster = Self { bench, judge, nodes, shards, reached_at, certificate };
        let owners = cluster.owners().await?;
        let lowest = |node: &Redis| owners.get(&node.address()).and_then(|s| s.iter().next());
        cluster.nodes.sort_by_key(|node| lowest(node).unwrap_or(u16::MAX));
        Ok(cluster)
    }

    /// What all nodes agree on, once it is so.
    pub async fn members(
        &mut self,
        fits: impl Fn(&[Member]) -> bool,
    ) -> Result<Vec<Member>, Error> {
        self.judge.members(fits).await
    }

    /// Which node serves what.
    pub async fn owners(&mut self) -> Result<BTreeMap<String, SlotSet>, Error> {
        let members = self.members(|_| true).await?;
        Ok(members.into_iter().map(|m| (m.address.clone(), m.slots())).collect())
    }

    /// Of the primaries, in the order of the slots that they had at first.
    pub fn addresses(&self) -> Vec<String> {
        self.nodes.iter().take(self.shards).map(Redis::address).collect()
    }

    /// Where programs reach the node that has this address for the judge.
    pub fn reached_at(&self, address: &str) -> String {
        self.reached_at.get(address).cloned().unwrap_or_else(|| address.to_owned())
    }

    /// What `redis-cli` needs to reach the nodes.
    pub fn cli_options(&self) -> Vec<String> {
        let tls = |c: &Certificate| vec!["--tls".into(), "--cacert".into(), c.authority_file()];
        self.certificate.as_ref().map(tls).unwrap_or_default()
    }

    /// Has Reeve accept what another program has made of the cluster.
    pub async fn accept(&self) -> Result<(), Error> {
        self.bench.plan(NAME, json!({"kind": "accept_drift"})).await?;
        Ok(())
    }

    pub async fn forget(self) -> Result<(), Error> {
        self.bench.forget(NAME).await?;
        drop(self.nodes);
        Ok(std::fs::remove_dir_all(self.bench.folder.join(NAME))?)
    }
}

/// Starts a node, and says where programs reach it.
async fn start(
    options: RedisOptions,
    certificate: Option<&Certificate>,
    distant: bool,
) -> Result<(Redis, String), Error> {
    if distant {
        let node = Redis::start(options.with("cluster-announce-ip", link::FAR)).await?;
        let port = node.port();
        link::open(port, Duration::from_millis(1))?;
        link::open(port + 10_000, Duration::from_millis(1))?;
        return Ok((node, format!("{}:{port}", link::FAR)));
    }
    let Some(certificate) = certificate else {
        let node = Redis::start(options).await?;
        let address = node.address();
        return Ok((node, address));
    };
    let port = free_port()?;
    let options = options.with("tls-port", &port.number().to_string());
    let lines = certificate.config();
    let options = lines.iter().fold(options, |options, (name, value)| options.with(name, value));
    Ok((Redis::start(options).await?, format!("127.0.0.1:{}", port.number())))
}
