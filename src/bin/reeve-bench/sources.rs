//! An import beside `redis-cli --pipe`, its lag under writes, and how long a cut-over refuses them.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::time::{Duration, Instant};

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};
use tokio::time::{interval, sleep};

use super::backups::{KINDS, ask, grow, lone, prepare_restores, seconds, shell};
use super::bench::{Bench, Error, connect, median, percentile, tell};
use super::link;
use super::report::{self, shown_row, shown_section};

const TOPOLOGY: &str = "/v1/topologies/copy";
const SMALL_KEYS: u64 = 5_000_000;
const WRITES_EACH_MS: u64 = 50;
const FOLLOWED_FOR: Duration = Duration::from_secs(10);

async fn source(bench: &Bench, name: &str) -> Result<Redis, Error> {
    let options = RedisOptions { dir: bench.folder.join(name), ..RedisOptions::default() };
    Ok(Redis::start(options.with("repl-diskless-sync-delay", "0")).await?)
}

async fn accepting_all(bench: &Bench, intent: Value) -> Result<Duration, Error> {
    let plans = format!("{TOPOLOGY}/plans");
    let preview =
        bench.client.post(&format!("{plans}/preview"), &json!({ "intent": intent })).await?;
    let body = json!({ "intent": intent, "plan": { "accept": preview["consent_needed"], "safety_copy": false } });
    bench.carry_out(&plans, &body, Instant::now()).await
}

/// Returns when the copy has as many keys as the source.
async fn import(
    bench: &Bench,
    source: &Redis,
    seed: &str,
    copy: &Redis,
) -> Result<Duration, Error> {
    let mut spec = bench.client.get(TOPOLOGY).await?["spec"].take();
    spec["source"] = json!({ "seeds": [seed] });
    let (keys, mut asked) =
        (ask::<u64>(source, &["DBSIZE"]).await?, connect(&copy.address()).await?);
    let (etag, begun) = (bench.client.etag(TOPOLOGY).await?, Instant::now());
    let plan = bench.client.put(TOPOLOGY, &json!({ "spec": spec }), etag.as_deref()).await?;
    bench.await_end(&plan, begun).await?;
    // The copy has one more, with its position.
    while redis::cmd("DBSIZE").query_async::<u64>(&mut asked).await? <= keys {
        if begun.elapsed() > Duration::from_mins(5) {
            return Err(format!(
                "the copy is not whole: {}",
                bench.client.get(TOPOLOGY).await?["status"]["source"]
            )
            .into());
        }
        sleep(Duration::from_millis(20)).await;
    }
    let took = begun.elapsed();
    while bench.client.get(TOPOLOGY).await?["status"]["source"]["state"] != "following" {
        sleep(Duration::from_millis(100)).await;
    }
    Ok(took)
}

async fn end_copy(bench: &Bench, copy: &Redis) -> Result<(), Error> {
    accepting_all(bench, json!({ "kind": "cut_over", "method": "force" })).await?;
    ask(copy, &["FLUSHALL"]).await
}

async fn first_copy(
    bench: &Bench,
    (what, source): (&str, Redis),
    copy: &Redis,
    rounds: usize,
) -> Result<bool, Error> {
    let (prepared, mut ours, mut theirs) = (bench.folder.join("restores"), Vec::new(), Vec::new());
    prepare_restores(&source, &prepared).await?;
    for _ in 0..rounds {
        ours.push(import(bench, &source, &source.address(), copy).await?);
        end_copy(bench, copy).await?;
        theirs.push(
            shell(&format!(
                "redis-cli -p {} --pipe --pipe-timeout 0 < {}",
                copy.port(),
                prepared.display()
            ))
            .await?,
        );
        ask::<()>(copy, &["FLUSHALL"]).await?;
    }
    let (ours, theirs) = (median(ours), median(theirs));
    let ratio = theirs.as_secs_f64() / ours.as_secs_f64();
    shown_section(
        &format!("Import of {what}"),
        &["Reeve, from the request on", "`redis-cli --pipe` of prepared commands"],
    );
    shown_row(&[seconds(ours), seconds(theirs)]);
    report::ratio(&format!("import of {what}"), "redis-cli --pipe", ratio);
    Ok(tell(ratio >= 0.8, &format!("{ratio:.2} of the speed of `--pipe`, 0.8 wanted")))
}

/// Each write makes a new key, so the copy's number of keys says which have arrived.
async fn lags(source: &Redis, copy: &Redis) -> Result<Vec<Duration>, Error> {
    let (mut writer, mut reader) =
        (connect(&source.address()).await?, connect(&copy.address()).await?);
    let before: u64 = ask(copy, &["DBSIZE"]).await?;
    let (written, is_over) = (RefCell::new(VecDeque::new()), Cell::new(false));
    let writing = async {
        let mut ticks = interval(Duration::from_millis(1));
        for batch in 1..=u64::try_from(FOLLOWED_FOR.as_millis())? {
            ticks.tick().await;
            let mut writes = redis::pipe();
            (0..WRITES_EACH_MS).for_each(|n| {
                _ = writes.set(format!("live:{batch}:{n}"), &[b'x'; 100][..]).ignore()
            });
            writes.exec_async(&mut writer).await?;
            written.borrow_mut().push_back((before + batch * WRITES_EACH_MS, Instant::now()));
        }
        is_over.set(true);
        Ok::<_, Error>(())
    };
    let reading = async {
        let mut lags = Vec::new();
        while !(is_over.get() && written.borrow().is_empty()) {
            let keys: u64 = redis::cmd("DBSIZE").query_async(&mut reader).await?;
            lags.extend(
                std::iter::from_fn(|| {
                    written.borrow_mut().pop_front_if(|(count, _)| *count <= keys)
                })
                .map(|(_, at)| at.elapsed()),
            );
            sleep(Duration::from_millis(2)).await;
        }
        Ok::<_, Error>(lags)
    };
    Ok(tokio::time::timeout(FOLLOWED_FOR * 6, futures::future::try_join(writing, reading))
        .await??
        .1)
}

/// The longest time in which neither end takes a write.
async fn cut_over(bench: &Bench, source: &Redis, copy: &Redis) -> Result<Duration, Error> {
    let mut ends = [connect(&source.address()).await?, connect(&copy.address()).await?];
    let (mut longest, mut taken_at, is_over) = (Duration::ZERO, Instant::now(), Cell::new(false));
    let writing = async {
        while !is_over.get() {
            for end in &mut ends {
                if redis::cmd("INCR").arg("turns").exec_async(end).await.is_ok() {
                    (longest, taken_at) = (longest.max(taken_at.elapsed()), Instant::now());
                }
            }
            sleep(Duration::from_millis(2)).await;
        }
    };
    let cutting = async {
        accepting_all(bench, json!({ "kind": "cut_over" })).await.map(|_| is_over.set(true))
    };
    futures::future::try_join(cutting, async {
        writing.await;
        Ok(())
    })
    .await?;
    Ok(longest.max(taken_at.elapsed()))
}

pub async fn measure(megabytes: u64, rounds: usize) -> Result<bool, Error> {
    let bench = Bench::start().await?;
    let (copy, mut all_met) = (lone(&bench, "copy", None).await?, true);
    let small = source(&bench, "small").await?;
    for first in (0..SMALL_KEYS).step_by(20_000) {
        let script = format!(
            "for n = {first}, {} do redis.call('SET', 'user:'..n, redis.sha1hex(n)) end",
            first + 19_999
        );
        ask::<()>(&small, &["EVAL", &script, "0"]).await?;
    }
    all_met &= first_copy(&bench, ("5,000,000 small keys", small), &copy, rounds).await?;
    let mixed = source(&bench, "mixed").await?;
    for (kind, fifths) in KINDS.into_iter().zip(1..=5) {
        grow(&mixed, kind, megabytes * fifths * 200_000).await?;
    }
    all_met &=
        first_copy(&bench, (&format!("{megabytes} MB of mixed types"), mixed), &copy, rounds)
            .await?;

    shown_section(
        "A copy follows 50,000 writes a second, and takes over",
        &["round trip to the source", "lag, p50", "p99", "writes refused at the cut-over"],
    );
    let mut goals = Vec::new();
    for (round_trip_ms, wanted_ms) in [(0, 100), (30, 200)] {
        let live = source(&bench, &format!("live-{round_trip_ms}")).await?;
        link::open(live.port(), Duration::from_millis(round_trip_ms))?;
        let seed = if round_trip_ms > 0 {
            format!("{}:{}", link::FAR, live.port())
        } else {
            live.address()
        };
        import(&bench, &live, &seed, &copy).await?;
        let mut lags = lags(&live, &copy).await?;
        let (usual, worst, gap) = (
            percentile(&mut lags, 50),
            percentile(&mut lags, 99),
            cut_over(&bench, &live, &copy).await?,
        );
        shown_row(
            &[Duration::from_millis(round_trip_ms), usual, worst, gap]
                .map(|time| format!("{} ms", time.as_millis())),
        );
        goals.push((
            worst.as_millis() < wanted_ms,
            format!("at {round_trip_ms} ms, the lag's p99 is under {wanted_ms} ms"),
        ));
        goals.push((
            gap < Duration::from_secs(1),
            format!("at {round_trip_ms} ms, writes are refused for under 1 s"),
        ));
        ask::<()>(&copy, &["FLUSHALL"]).await?;
    }
    Ok(goals.iter().fold(all_met, |all, (met, goal)| tell(*met, goal) && all))
}
