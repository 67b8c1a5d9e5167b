//! Measures how many questions for a primary Reeve answers while thousands listen, and how soon all of them hear of
//! another one. A real Sentinel is asked the same in the same run.

use std::time::{Duration, Instant};

use futures::future::{join_all, try_join_all};
use reeve::servers::{Redis, RedisOptions, free_port};
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::bench::{Bench, Error, percentile, tell};
use super::report;

const LISTENERS: usize = 5000;
/// Each asks its next question when it has the answer to the last one.
const ASKERS: usize = 64;
const MEASURED: Duration = Duration::from_secs(10);
const NAME: &str = "orders";
const WANTED_EACH_SECOND: usize = 20_000;

/// Whether as many questions were answered as are wanted.
pub async fn measure() -> Result<bool, Error> {
    let port = free_port()?;
    let listen = format!("127.0.0.1:{}", port.number());
    let bench = Bench::with(&[("REEVE_DISCOVERY_LISTEN", &listen)]).await?;
    let node = |n: usize| {
        let dir = bench.folder.join(&format!("node-{n}"));
        Redis::start(RedisOptions { dir, with_config_file: true, ..RedisOptions::default() })
    };
    let nodes = try_join_all((0..2).map(node)).await?;
    let specs: Vec<_> =
        nodes.iter().map(|n| json!({ "address": n.address(), "zone": "a" })).collect();
    let spec = json!({ "mode": "replication", "replicas": 1, "nodes": specs });
    let body = json!({ "name": NAME, "spec": spec });
    bench.carry_out("/v1/topologies", &body, Instant::now()).await?;

    let title = format!("{ASKERS} clients ask for their primary while {LISTENERS} listen");
    report::shown_section(&title, &["program", "answers a second", "p50", "p99"]);
    let login = format!("AUTH {}\r\n", bench.token());
    let (asked, mut listeners) = ask("reeve", port.number(), &login).await?;
    let begun = Instant::now();
    let plan = bench.plan(NAME, json!({ "kind": "failover" }));
    let hearing = listeners.iter_mut().map(|listener| async {
        let heard = hear(listener).await;
        heard.map(|_| begun.elapsed())
    });
    let (plan, heard) = tokio::join!(plan, join_all(hearing));
    plan?;
    let mut heard = heard.into_iter().collect::<Result<Vec<_>, _>>()?;
    heard.sort_unstable();
    println!(
        "  of a failover, the last one hears {:?} after the first",
        heard[LISTENERS - 1] - heard[0]
    );
    drop(listeners);

    let dir = bench.folder.join("sentinel");
    let sentinel = Redis::start(RedisOptions::sentinel(dir)).await?;
    let mut stream = TcpStream::connect(("127.0.0.1", sentinel.port())).await?;
    let watch = format!("SENTINEL MONITOR {NAME} 127.0.0.1 {} 1\r\n", nodes[0].port());
    stream.write_all(watch.as_bytes()).await?;
    hear(&mut stream).await?;
    ask("a Sentinel", sentinel.port(), "PING\r\n").await?;
    Ok(tell(asked >= WANTED_EACH_SECOND, "20,000 questions a second"))
}

/// Has everybody connect and ask; how many answers came each second, and those who listen.
async fn ask(name: &str, port: u16, greeting: &str) -> Result<(usize, Vec<TcpStream>), Error> {
    let mut listeners = Vec::with_capacity(LISTENERS);
    for _ in 0..LISTENERS / 100 {
        let subscribe = (0..100).map(|_| converse(port, greeting, "SUBSCRIBE +switch-master"));
        listeners.extend(try_join_all(subscribe).await?.into_iter().map(|(stream, _)| stream));
    }
    let question = format!("SENTINEL GET-MASTER-ADDR-BY-NAME {NAME}");
    let askers = try_join_all((0..ASKERS).map(|_| converse(port, greeting, &question))).await?;
    let until = Instant::now() + MEASURED;
    let asking = askers.into_iter().map(|(mut stream, answer)| {
        let (question, mut read) = (format!("{question}\r\n"), vec![0; answer]);
        tokio::spawn(async move {
            let mut times = Vec::new();
            while Instant::now() < until {
                let asked = Instant::now();
                stream.write_all(question.as_bytes()).await?;
                stream.read_exact(&mut read).await?;
                times.push(asked.elapsed());
            }
            Ok::<_, std::io::Error>(times)
        })
    });
    let mut times = Vec::new();
    for one in join_all(asking).await {
        times.extend(one??);
    }
    let each_second = times.len() / usize::try_from(MEASURED.as_secs())?;
    let mut part =
        |percent| format!("{:.1} ms", percentile(&mut times, percent).as_secs_f64() * 1e3);
    report::shown_row(&[name.to_owned(), each_second.to_string(), part(50), part(99)]);
    Ok((each_second, listeners))
}

/// Says something on a new connection; how long the answer was to what was said last.
async fn converse(port: u16, greeting: &str, words: &str) -> Result<(TcpStream, usize), Error> {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).await?;
    stream.set_nodelay(true)?;
    stream.write_all(greeting.as_bytes()).await?;
    hear(&mut stream).await?;
    stream.write_all(format!("{words}\r\n").as_bytes()).await?;
    let answer = hear(&mut stream).await?;
    match answer.first() {
        Some(b'*') => Ok((stream, answer.len())),
        _ => Err(String::from_utf8_lossy(&answer).into()),
    }
}

/// What the other side says next, which is short enough to come at once.
async fn hear(stream: &mut TcpStream) -> std::io::Result<Vec<u8>> {
    let mut heard = vec![0; 256];
    let length = stream.read(&mut heard).await?;
    heard.truncate(length);
    Ok(heard)
}
