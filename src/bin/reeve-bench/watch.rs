//! Measures what it takes to watch a large fleet and a large cluster, and how old the picture of them is.

use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use futures::future::try_join_all;
use futures::{StreamExt, TryStreamExt, stream};
use reeve::servers::{Redis, RedisOptions};
use serde_json::json;
use tokio::process::Command;
use tokio::time::{sleep, timeout};

use super::bench::{Bench, Error, connect, median, percentile, tell};
use super::report;
use super::stand_ins::StandIns;
use super::usage::{cpu_seconds, cpu_seconds_with_children, resident_bytes};

/// Nodes of each topology of the fleet.
const EACH: usize = 10;
/// Topologies of real servers. More would take the processors from Reeve.
const REAL: usize = 10;
/// Simulated topologies in one process.
const TOGETHER: usize = 330;
/// Until then a large cluster is asked for all of its tables.
const SETTLED_AFTER: Duration = Duration::from_secs(40);
const ADOPTED_WITHIN: Duration = Duration::from_mins(10);
/// The longest period in which Reeve does something for every idle node.
const MEASURED: Duration = Duration::from_mins(2);
const TOLD_WITHIN: Duration = Duration::from_secs(3);
const COSTS: [&str; 7] = [
    "nodes",
    "cores",
    "cores of PostgreSQL",
    "WAL a minute for each node",
    "memory",
    "age in `GET /v1/nodes`, p50",
    "p99",
];

/// Two instances watch so many nodes.
pub async fn fleet(nodes: usize) -> Result<bool, Error> {
    let bench = Bench::start().await?;
    let second = bench.second_instance().await?;
    let model = real_node(&bench, "model", None).await?;
    let (mut seeds, mut processes, mut real) = (vec![], vec![], vec![]);
    let simulated = (nodes / EACH).saturating_sub(REAL);
    for first in (0..simulated).step_by(TOGETHER) {
        let (port, shards) = (model.port(), TOGETHER.min(simulated - first));
        let some =
            StandIns { port, first: first * EACH, shards, shard_size: EACH, is_cluster: false };
        processes.push(some.start().await?);
        seeds.extend(some.primaries());
    }
    for topology in 0..REAL {
        let primary = real_node(&bench, &topology.to_string(), None).await?;
        let names: Vec<String> = (1..EACH).map(|n| format!("{topology}-{n}")).collect();
        let replicas = names.iter().map(|name| real_node(&bench, name, Some(&primary)));
        real.extend(try_join_all(replicas).await?);
        seeds.push(primary.address());
        real.push(primary);
    }
    let adoptions = seeds.iter().enumerate().map(|(n, seed)| adopt(&bench, n, seed));
    let adopted = stream::iter(adoptions).buffer_unordered(4).try_collect::<()>();
    timeout(ADOPTED_WITHIN, adopted).await.map_err(|_| "the fleet is not adopted in time")??;
    let title = format!(
        "Two instances watch {} topologies; {} nodes are real, the others simulated at the wire",
        seeds.len(),
        real.len()
    );
    report::shown_section(&title, &COSTS);
    let (before, begun) = (commands(&real).await?, Instant::now());
    let costs = costs(&bench, &[bench.pid(), second.pid()]).await?;
    report::shown_row(&costs.row);
    let after = commands(&real).await?;
    let most = after.iter().zip(before).map(|(after, before)| after - before).max();
    let rate = most.unwrap_or(0) as f64 / begun.elapsed().as_secs_f64();
    let (cores, wal) = (costs.cores + costs.database_cores, costs.wal_bytes);
    let is_cheap =
        tell(rate <= 5.0, &format!("a node gets {rate:.1} commands a second, at most 5 wanted"))
            & tell(
                wal <= 2000.0,
                &format!("a node costs {wal:.0} bytes of WAL a minute, at most 2000 wanted"),
            )
            & tell(cores < 0.6, &format!("{cores:.2} cores with PostgreSQL, under 0.6 wanted"));
    let mut told = vec![];
    for replica in real.iter_mut().step_by(EACH) {
        told.push(death_told(&bench, replica).await?);
    }
    let (usual, longest) = (percentile(&mut told, 50), percentile(&mut told, 100));
    let what = format!(
        "a killed node is reported after {:.1} s at the median and {:.1} s at most, within 3 wanted",
        usual.as_secs_f64(),
        longest.as_secs_f64()
    );
    Ok(tell(longest <= TOLD_WITHIN, &what) && is_cheap)
}

/// One instance watches one cluster, and then one of four times the size.
pub async fn large_cluster() -> Result<bool, Error> {
    let columns = [&COSTS[..], &["preview of a reshard, with its look"]].concat();
    report::shown_section("One instance watches one cluster, simulated at the wire", &columns);
    let mut cores = vec![];
    for shards in [31, 125] {
        let bench = Bench::start().await?;
        let model = Redis::start(RedisOptions::cluster(bench.folder.join("model"))).await?;
        let nodes =
            StandIns { port: model.port(), first: 0, shards, shard_size: 4, is_cluster: true };
        let _process = nodes.start().await?;
        adopt(&bench, 0, &nodes.address(0)).await?;
        let Costs { cores: used, mut row, .. } = costs(&bench, &[bench.pid()]).await?;
        let moves = json!([{ "from": "0", "to": "1", "count": 10 }]);
        let reshard = json!({ "intent": { "kind": "reshard", "moves": moves } });
        let mut previews = vec![];
        for _ in 0..3 {
            let begun = Instant::now();
            bench.client.post("/v1/topologies/watched-0/plans/preview", &reshard).await?;
            previews.push(begun.elapsed());
        }
        row.push(format!("{:.2} s", median(previews).as_secs_f64()));
        report::shown_row(&row);
        cores.push(used);
    }
    let growth = cores[1] / cores[0];
    let what = format!("4 times the nodes cost {growth:.1} times as much, at most 8 wanted");
    Ok(tell(growth <= 8.0, &what))
}

async fn real_node(bench: &Bench, name: &str, primary: Option<&Redis>) -> Result<Redis, Error> {
    let dir = bench.folder.join(name);
    let mut options = RedisOptions { dir, with_config_file: true, ..RedisOptions::default() };
    if let Some(primary) = primary {
        options = options.with("replicaof", &format!("127.0.0.1 {}", primary.port()));
    }
    Ok(Redis::start(options.with("repl-diskless-sync-delay", "0")).await?)
}

async fn adopt(bench: &Bench, number: usize, seed: &str) -> Result<(), Error> {
    let adoption = json!({ "name": format!("watched-{number}"), "seeds": [seed] });
    bench.client.post("/v1/adoptions", &adoption).await?;
    Ok(())
}

struct Costs {
    cores: f64,
    database_cores: f64,
    /// For each node and minute.
    wal_bytes: f64,
    /// The columns of [`COSTS`].
    row: Vec<String>,
}

/// What these processes and their database use together.
async fn costs(bench: &Bench, pids: &[u32]) -> Result<Costs, Error> {
    sleep(SETTLED_AFTER).await;
    let postgres = bench.postgres.pid().ok_or("PostgreSQL does not run")?;
    let used = async || -> Result<[f64; 3], Error> {
        let wal = written_wal(bench).await?;
        let reeve = pids.iter().map(|pid| cpu_seconds(*pid)).sum::<Result<f64, Error>>()?;
        Ok([reeve, cpu_seconds_with_children(postgres)?, wal])
    };
    let before = used().await?;
    sleep(MEASURED).await;
    let after = used().await?;
    let [cores, database_cores, wal] =
        [0, 1, 2].map(|n| (after[n] - before[n]) / MEASURED.as_secs_f64());
    let memory = pids.iter().map(|pid| resident_bytes(*pid)).sum::<Result<u64, Error>>()?;
    let mut ages = ages(bench).await?;
    let wal_bytes = wal * 60.0 / ages.len() as f64;
    let mut row = vec![
        ages.len().to_string(),
        format!("{cores:.2}"),
        format!("{database_cores:.2}"),
        format!("{:.1} KB", wal_bytes / 1000.0),
        format!("{} MB", memory / 1_000_000),
    ];
    row.extend([50, 99].map(|part| format!("{:.1} s", percentile(&mut ages, part).as_secs_f64())));
    Ok(Costs { cores, database_cores, wal_bytes, row })
}

/// The bytes of WAL that PostgreSQL has produced so far.
async fn written_wal(bench: &Bench) -> Result<f64, Error> {
    let question = "SELECT pg_current_wal_insert_lsn() - '0/0'";
    let said =
        Command::new("psql").args(["-XAtc", question, &bench.postgres.url()]).output().await?;
    Ok(String::from_utf8(said.stdout)?.trim().parse()?)
}

/// How many commands each server has run, apart from those of replication.
async fn commands(servers: &[Redis]) -> Result<Vec<u64>, Error> {
    let mut all = vec![];
    for server in servers {
        let mut connection = connect(&server.address()).await?;
        let counts: String =
            redis::cmd("INFO").arg("commandstats").query_async(&mut connection).await?;
        let lines = counts.lines().filter(|line| !line.starts_with("cmdstat_replconf"));
        let calls =
            |line: &str| line.split_once(":calls=")?.1.split(',').next()?.parse::<u64>().ok();
        all.push(lines.filter_map(calls).sum());
    }
    Ok(all)
}

/// How old what Reeve shows of each node is.
async fn ages(bench: &Bench) -> Result<Vec<Duration>, Error> {
    let (mut ages, mut cursor) = (vec![], String::new());
    loop {
        let page = bench.client.get(&format!("/v1/nodes?limit=200{cursor}")).await?;
        let now = reeve::clock::now();
        for node in page["items"].as_array().into_iter().flatten() {
            let at = node["report"]["observed_at"].as_str();
            let at: DateTime<Utc> = at.ok_or_else(|| format!("not seen: {node}"))?.parse()?;
            ages.push((now - at).to_std().unwrap_or_default());
        }
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return Ok(ages),
        }
    }
}

/// Kills a server; how long after that it was told to be suspect.
async fn death_told(bench: &Bench, server: &mut Redis) -> Result<Duration, Error> {
    let mut events = bench.client.events("/v1/events/stream?types=node.suspect,node.down", None);
    // The stream opens when it is first read, and has to be open before anything happens.
    let _ = timeout(Duration::from_millis(300), events.next()).await;
    server.kill();
    let killed = Instant::now();
    while let Some(event) = timeout(TOLD_WITHIN * 10, events.next()).await? {
        if event?.data.contains(&server.address()) {
            return Ok(killed.elapsed());
        }
    }
    Err("the stream of events ended".into())
}
