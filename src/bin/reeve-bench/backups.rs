//! Backups beside `redis-cli --rdb` and `zstd -1`, and restores beside `redis-cli --pipe` and `--cluster import`.

use std::io::Write as _;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};

use super::bench::{Bench, Error, connect, contestant, median, percentile, tell};
use super::report::{shown_row, shown_section};
use super::usage::{cpu_seconds, resident_bytes};

/// What each call of a script writes, for the numbers `n` that it is given. `word` is half random, as texts are.
pub const KINDS: [(&str, &str, u64); 6] = [
    ("small strings", "redis.call('SET', 'user:'..n, word(n, 1), 'EX', 86400 + n % 999)", 20_000),
    ("10 KiB values", "redis.call('SET', 'page:'..n, word(n, 128))", 500),
    (
        "hashes",
        "redis.call('HSET', 'cart:'..math.floor(n / 30), 'item:'..n, redis.sha1hex(n))",
        20_000,
    ),
    (
        "sorted sets",
        "redis.call('ZADD', 'rank:'..math.floor(n / 2000), n % 977 / 7, redis.sha1hex(n))",
        20_000,
    ),
    (
        "streams",
        "redis.call('XADD', 'log:'..math.floor(n / 5000), '*', 'level', n % 5, 'text', word(n, 2))",
        20_000,
    ),
    ("one list of 500 MB", "redis.call('RPUSH', 'queue', word(n, 12))", 5000),
];
const WORD: &str = "local function word(n, parts) local all = {} for i = 1, parts do all[i] = redis.sha1hex(n..':'..i)..' is the digest of one part of this value ' end return table.concat(all) end";
const IDLE_SHARDS: usize = 200;

pub async fn lone(bench: &Bench, name: &str, backup: Option<Value>) -> Result<Redis, Error> {
    let options = RedisOptions { dir: bench.folder.join(name), ..RedisOptions::default() };
    let node = Redis::start(
        options
            .with("repl-diskless-sync-delay", "0")
            .with("client-query-buffer-limit", "2gb")
            .with("proto-max-bulk-len", "2gb"),
    )
    .await?;
    let spec = json!({ "mode": "replication", "replicas": 0, "nodes": [{ "address": node.address(), "zone": "a" }], "backup": backup });
    bench
        .carry_out("/v1/topologies", &json!({ "name": name, "spec": spec }), Instant::now())
        .await?;
    Ok(node)
}

pub async fn ask<T: redis::FromRedisValue>(node: &Redis, words: &[&str]) -> Result<T, Error> {
    Ok(redis::cmd(words[0])
        .arg(&words[1..])
        .query_async(&mut connect(&node.address()).await?)
        .await?)
}

async fn fill(node: &Redis, kind: (&str, &str, u64), bytes: u64) -> Result<(), Error> {
    ask::<()>(node, &["FLUSHALL"]).await?;
    grow(node, kind, bytes).await
}

/// Writes until the node uses so much memory.
pub async fn grow(
    node: &Redis,
    (_, write, step): (&str, &str, u64),
    bytes: u64,
) -> Result<(), Error> {
    for first in (0..).map(|round| round * step) {
        if ask::<redis::InfoDict>(node, &["INFO", "memory"]).await?.get("used_memory")
            >= Some(bytes)
        {
            break;
        }
        ask::<()>(
            node,
            &["EVAL", &format!("{WORD} for n = {first}, {} do {write} end", first + step - 1), "0"],
        )
        .await?;
    }
    Ok(())
}

pub async fn shell(line: &str) -> Result<Duration, Error> {
    let (begun, output) = (Instant::now(), contestant("sh").args(["-ec", line]).output().await?);
    if output.status.success() {
        Ok(begun.elapsed())
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into())
    }
}

/// Does the work while a client reads. Also returns that client's p99, and the most memory that Reeve had meanwhile.
async fn beside_a_client<T>(
    bench: &Bench,
    node: &Redis,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<(T, Duration, u64), Error> {
    let (mut client, mut waits, mut memory) = (connect(&node.address()).await?, Vec::new(), 0);
    let reading = async {
        loop {
            let begun = Instant::now();
            redis::cmd("GET").arg("absent").exec_async(&mut client).await?;
            waits.push(begun.elapsed());
            memory = resident_bytes(bench.pid())?.max(memory);
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    };
    let done = tokio::select! { done = work => done, failed = reading => failed }?;
    Ok((done, percentile(&mut waits, 99), memory))
}

/// The backup, how long it took until its file was written, and how long with the read-back.
async fn back_up(bench: &Bench, name: &str) -> Result<(String, Duration, Duration), Error> {
    let begun = SystemTime::from(reeve::clock::now());
    let mut backup =
        bench.client.post(&format!("/v1/topologies/{name}/backups"), &json!({})).await?;
    let id = backup["id"].as_str().unwrap_or_default().to_owned();
    while backup["state"] == "running" {
        tokio::time::sleep(Duration::from_millis(50)).await;
        backup = bench.client.get(&format!("/v1/backups/{id}")).await?;
    }
    let whole = begun.elapsed()?;
    let files = std::fs::read_dir(bench.folder.join("reeve/data/backups/backups").join(&id))
        .map_err(|_| backup["error"].to_string())?;
    let shard = files
        .flatten()
        .find(|file| file.file_name().to_string_lossy().starts_with("shard"))
        .ok_or("no file")?;
    Ok((id, shard.metadata()?.modified()?.duration_since(begun)?, whole))
}

pub async fn prepare_restores(node: &Redis, file: &Path) -> Result<(), Error> {
    let (mut connection, mut cursor) = (connect(&node.address()).await?, 0u64);
    let mut out = std::io::BufWriter::new(std::fs::File::create(file)?);
    loop {
        let (next, keys): (u64, Vec<Vec<u8>>) = redis::cmd("SCAN")
            .arg(cursor)
            .arg("COUNT")
            .arg(1000)
            .query_async(&mut connection)
            .await?;
        let mut dumps = redis::pipe();
        for key in &keys {
            dumps.cmd("PTTL").arg(key).cmd("DUMP").arg(key);
        }
        let dumps: Vec<(i64, Vec<u8>)> =
            if keys.is_empty() { vec![] } else { dumps.query_async(&mut connection).await? };
        for (key, (left, dump)) in keys.iter().zip(dumps) {
            out.write_all(
                &redis::cmd("RESTORE").arg(key).arg(left.max(0)).arg(dump).get_packed_command(),
            )?;
        }
        if next == 0 {
            return Ok(out.flush()?);
        }
        cursor = next;
    }
}

async fn restore(bench: &Bench, name: &str, backup: &str) -> Result<Duration, Error> {
    let body = json!({ "intent": { "kind": "restore", "backup": backup }, "plan": { "safety_copy": false, "accept": [format!("overwrite:{name}")] } });
    bench.carry_out(&format!("/v1/topologies/{name}/plans"), &body, Instant::now()).await
}

pub fn seconds(time: Duration) -> String {
    format!("{:.2} s", time.as_secs_f64())
}

pub async fn measure(megabytes: u64, rounds: usize) -> Result<bool, Error> {
    let bench = Bench::start().await?;
    let (source, target) =
        (lone(&bench, "source", None).await?, lone(&bench, "target", None).await?);
    let (rdb, pipe) = (bench.folder.join("peer.rdb"), bench.folder.join("restores.resp"));
    let save =
        format!("redis-cli -p {} --rdb {1} && zstd -1 -qf {1}", source.port(), rdb.display());
    let load =
        format!("redis-cli -p {} --pipe --pipe-timeout 0 < {}", target.port(), pipe.display());
    let columns = [
        "data",
        "backup",
        "with read-back",
        "`--rdb` and `zstd -1`",
        "a client's p99: Reeve",
        "peer",
        "restore",
        "`--pipe`",
        "more memory",
    ];
    shown_section(&format!("Backups and restores of {megabytes} MB on one node"), &columns);
    let (idle, mut met) = (resident_bytes(bench.pid())?, [true; 4]);
    for (index, kind) in KINDS.into_iter().enumerate() {
        fill(&source, kind, if index == KINDS.len() - 1 { 500 } else { megabytes } << 20).await?;
        prepare_restores(&source, &pipe).await?;
        let (mut times, mut memory) = (Vec::new(), 0);
        for _ in 0..rounds {
            let (peer, peer_p99, _) = beside_a_client(&bench, &source, shell(&save)).await?;
            let ((id, written, whole), p99, in_backup) =
                beside_a_client(&bench, &source, back_up(&bench, "source")).await?;
            let (piped, ..) = beside_a_client(&bench, &source, shell(&load)).await?;
            ask::<()>(&target, &["FLUSHALL"]).await?;
            let (restored, _, in_restore) =
                beside_a_client(&bench, &source, restore(&bench, "target", &id)).await?;
            if ask::<u64>(&target, &["DBSIZE"]).await? != ask::<u64>(&source, &["DBSIZE"]).await? {
                return Err("the restore has other keys".into());
            }
            ask::<()>(&target, &["FLUSHALL"]).await?;
            bench.client.delete(&format!("/v1/backups/{id}"), None).await?;
            times.push([written, whole, peer, p99, peer_p99, restored, piped]);
            memory = memory.max(in_backup.max(in_restore).saturating_sub(idle));
        }
        let [written, whole, peer, p99, peer_p99, restored, piped] =
            std::array::from_fn(|column| median(times.iter().map(|round| round[column])));
        let milliseconds = |time: Duration| format!("{:.1} ms", time.as_secs_f64() * 1000.0);
        shown_row(&[
            kind.0.to_owned(),
            seconds(written),
            seconds(whole),
            seconds(peer),
            milliseconds(p99),
            milliseconds(peer_p99),
            seconds(restored),
            seconds(piped),
            format!("{} MB", memory >> 20),
        ]);
        let now =
            [written <= peer, p99 <= peer_p99, restored.mul_f64(0.8) <= piped, memory < 256 << 20];
        met = std::array::from_fn(|goal| met[goal] && now[goal]);
    }
    let goals = [
        "a backup is written as fast as by the peers",
        "a client's p99 is no worse than under them",
        "a restore has 0.8 of the speed of `--pipe`",
        "Reeve takes less than 256 MB more",
    ];
    let told: Vec<bool> = met.into_iter().zip(goals).map(|(met, goal)| tell(met, goal)).collect();
    Ok(into_a_cluster(&bench, &source).await? & told.into_iter().all(|met| met))
}

async fn into_a_cluster(bench: &Bench, source: &Redis) -> Result<bool, Error> {
    let mut nodes = Vec::new();
    for number in 0..3 {
        nodes.push(
            Redis::start(RedisOptions::cluster(bench.folder.join(&format!("wide-{number}"))))
                .await?,
        );
    }
    let specs: Vec<Value> =
        nodes.iter().map(|node| json!({ "address": node.address(), "zone": "a" })).collect();
    bench
        .carry_out(
            "/v1/topologies",
            &json!({ "name": "wide", "spec": { "mode": "cluster", "shards": 3, "nodes": specs } }),
            Instant::now(),
        )
        .await?;
    fill(source, KINDS[0], 30 << 20).await?;
    let imported = shell(&format!(
        "redis-cli --cluster import {} --cluster-from {} --cluster-copy >/dev/null",
        nodes[0].address(),
        source.address()
    ))
    .await?;
    let (id, _, saved) = back_up(bench, "source").await?;
    let restored = restore(bench, "wide", &id).await?;
    shown_section(
        "From one node into a cluster",
        &["keys", "backup", "restore", "`--cluster import`"],
    );
    shown_row(&[
        ask::<u64>(source, &["DBSIZE"]).await?.to_string(),
        seconds(saved),
        seconds(restored),
        seconds(imported),
    ]);
    Ok(tell(restored * 2 <= imported, "a restore is twice as fast as `--cluster import`"))
}

pub async fn continuous() -> Result<bool, Error> {
    let (bench, archived) = (Bench::start().await?, json!({ "continuous": true }));
    let busy = lone(&bench, "busy", Some(archived.clone())).await?;
    let windows = async |name: &str| {
        Ok::<_, Error>(
            bench.client.get(&format!("/v1/topologies/{name}/recovery")).await?["windows"].take(),
        )
    };
    let is_covered = async |name: &str| {
        let (begun, now) = (Instant::now(), reeve::clock::now());
        let reaches =
            |window: &Value| window["to"].as_str().and_then(|to| to.parse().ok()) >= Some(now);
        while !windows(name).await?.as_array().is_some_and(|all| all.iter().any(reaches))
            && begun.elapsed() < Duration::from_mins(5)
        {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        Ok::<_, Error>(begun.elapsed())
    };
    is_covered("busy").await?;
    let took = shell(&format!(
        "redis-benchmark -p {} -t set,incr,lpush,hset -n 2000000 -r 1000000 -P 16 -q",
        busy.port()
    ))
    .await?;
    ask::<()>(&busy, &["SET", "last", "write"]).await?;
    let (behind, unbroken) =
        (is_covered("busy").await?, windows("busy").await?.as_array().map(Vec::len) == Some(1));

    let cores = async || {
        let before = cpu_seconds(bench.pid())?;
        tokio::time::sleep(Duration::from_secs(20)).await;
        Ok::<_, Error>((cpu_seconds(bench.pid())? - before) / 20.0)
    };
    let (names, mut nodes): (Vec<String>, _) =
        ((0..IDLE_SHARDS).map(|number| format!("idle-{number}")).collect(), Vec::new());
    for name in &names {
        nodes.push(lone(&bench, name, None).await?);
    }
    let watching = cores().await?;
    for name in &names {
        let path = format!("/v1/topologies/{name}");
        let mut spec = bench.client.get(&path).await?["spec"].take();
        spec["backup"] = archived.clone();
        bench
            .client
            .put(&path, &json!({ "spec": spec }), bench.client.etag(&path).await?.as_deref())
            .await?;
    }
    for name in &names {
        while !windows(name).await?[0].is_object() {
            is_covered(name).await?;
        }
    }
    let more = cores().await? - watching;
    shown_section(
        "Continuous backups",
        &[
            "`redis-benchmark -P 16`",
            "its last write can be restored after",
            "200 idle shards, beyond watching",
        ],
    );
    shown_row(&[
        format!("{:.0} writes a second", 8e6 / took.as_secs_f64()),
        seconds(behind),
        format!("{more:.2} cores"),
    ]);
    Ok(tell(unbroken && behind < Duration::from_millis(1500), "the archive keeps up")
        & tell(more < 0.1, "200 idle shards cost less than 0.1 cores"))
}
