//! The programs that move slots.

use std::time::{Duration, Instant};

use reeve::domain::model::slot::SlotSet;
use serde_json::json;
use tokio::time::sleep;

use super::bench::{Error, connect, contestant};
use super::cluster::{Cluster, NAME};

/// How often a server is asked about a job of its own.
const POLL: Duration = Duration::from_millis(5);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mover {
    Reeve,
    /// Reeve with a `max_latency_ms` of 2 instead of 5.
    Gentle,
    /// `redis-cli --cluster`, with `--cluster-pipeline` where it is given.
    Cli {
        pipeline: Option<u32>,
    },
    /// `CLUSTER MIGRATESLOTS` (Valkey 9) and nothing around it.
    Bare,
}

/// A node that gives or takes slots.
#[derive(Debug, Clone)]
pub struct End {
    pub id: String,
    pub address: String,
}

impl Mover {
    pub fn name(self) -> String {
        match self {
            Self::Reeve => "reeve".to_owned(),
            Self::Gentle => "reeve, max_latency_ms 2".to_owned(),
            Self::Cli { pipeline: None } => "redis-cli".to_owned(),
            Self::Cli { pipeline: Some(n) } => format!("redis-cli, pipeline {n}"),
            Self::Bare => "bare commands".to_owned(),
        }
    }

    /// Moves slots, which must be the lowest ones of the source. Returns how long it took until the
    /// program said that it was done.
    pub async fn reshard(
        self,
        cluster: &Cluster<'_>,
        from: &End,
        to: &End,
        slots: &SlotSet,
    ) -> Result<Duration, Error> {
        match self {
            Self::Reeve | Self::Gentle => {
                let moves = json!([{"from": from.address, "to": to.address, "slots": slots}]);
                let mut intent = json!({"kind": "reshard", "moves": moves});
                if self == Self::Gentle {
                    intent["max_latency_ms"] = json!(2);
                }
                cluster.bench.plan(NAME, intent).await
            }
            Self::Cli { pipeline } => {
                let count = slots.count().to_string();
                let words = ["reshard", &from.address, "--cluster-from", &from.id, "--cluster-to"];
                let more = [&to.id, "--cluster-slots", &count, "--cluster-yes"];
                redis_cli(cluster, &[&words[..], &more[..]].concat(), pipeline).await
            }
            Self::Bare => migrate(from, to, slots).await,
        }
    }

    /// Gives all primaries equal shares.
    pub async fn rebalance(self, cluster: &Cluster<'_>) -> Result<Duration, Error> {
        match self {
            Self::Reeve => cluster.bench.plan(NAME, json!({"kind": "rebalance"})).await,
            Self::Cli { pipeline } => {
                let nodes = cluster.addresses();
                let first = nodes.first().ok_or("a cluster without nodes")?;
                let first = cluster.reached_at(first);
                let words = ["rebalance", &first, "--cluster-use-empty-masters"];
                redis_cli(cluster, &words, pipeline).await
            }
            Self::Gentle | Self::Bare => Err("it is not compared so".into()),
        }
    }
}

async fn redis_cli(
    cluster: &Cluster<'_>,
    words: &[&str],
    pipeline: Option<u32>,
) -> Result<Duration, Error> {
    let mut command = contestant("redis-cli");
    command.args(cluster.cli_options()).arg("--cluster").args(words);
    if let Some(pipeline) = pipeline {
        command.args(["--cluster-pipeline", &pipeline.to_string()]);
    }
    let begun = Instant::now();
    let output = command.output().await?;
    if output.status.success() {
        return Ok(begun.elapsed());
    }
    let said = String::from_utf8_lossy(&output.stdout);
    let last: Vec<&str> = said.lines().rev().take(5).collect();
    Err(format!("redis-cli {words:?}: {last:?}").into())
}

async fn migrate(from: &End, to: &End, slots: &SlotSet) -> Result<Duration, Error> {
    let mut source = connect(&from.address).await?;
    let mut command = redis::cmd("CLUSTER");
    command.arg("MIGRATESLOTS").arg("SLOTSRANGE");
    for range in slots.ranges() {
        command.arg(range.first()).arg(range.last());
    }
    let begun = Instant::now();
    command.arg("NODE").arg(&to.id).query_async::<()>(&mut source).await?;
    loop {
        let jobs: Vec<redis::Value> =
            redis::cmd("CLUSTER").arg("GETSLOTMIGRATIONS").query_async(&mut source).await?;
        // The newest comes first.
        let newest = jobs.into_iter().next().ok_or("the job is not there")?;
        let newest: Vec<(String, redis::Value)> = redis::from_redis_value(newest)?;
        let state = newest.into_iter().find(|(name, _)| name == "state").map(|(_, state)| state);
        let state: String = redis::from_redis_value(state.ok_or("a job without a state")?)?;
        match state.as_str() {
            "success" => return Ok(begun.elapsed()),
            "failed" | "cancelled" => return Err(format!("the job has {state}").into()),
            _ => sleep(POLL).await,
        }
    }
}
