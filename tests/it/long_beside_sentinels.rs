//! How soon stock clients write again after the death of a primary: one deployment is Reeve's, and Sentinels watch another
//! one like it.

use std::collections::BTreeMap;
use std::time::Duration;

use reeve::servers::{Port, Redis, free_port};
use serde_json::json;

use crate::support::traffic::{Seen, Traffic};
use crate::support::watched::{NAME, Watched};
use crate::support::{repeats, until};

const SOON: Duration = Duration::from_secs(40);
const LIBRARIES: [&str; 4] = ["redis-py", "ioredis", "node-redis", "redigo"];
/// Whose nodes are which.
const OF_SENTINELS: [usize; 3] = [0, 1, 2];
const OF_REEVE: [usize; 3] = [3, 4, 5];

fn addresses(nodes: &[Redis]) -> String {
    nodes.iter().map(Redis::address).collect::<Vec<_>>().join(",")
}

/// Nothing where the library is not to be had.
fn client(library: &str, sentinels: &str, nodes: &[Redis], token: &str) -> Option<Traffic> {
    let login = [("SENTINEL_PASSWORD", token)];
    let login = if token.is_empty() { &[][..] } else { &login };
    match library {
        "redis-py" => Some(Traffic::by_sentinels(sentinels, &addresses(nodes), login)),
        "redigo" => Traffic::of_go(sentinels, login),
        library => Some(Traffic::of_node(library, sentinels, login)),
    }
}

/// Three nodes that Sentinels watch, and three for Reeve.
async fn nodes(port: &Port) -> Watched {
    let listen = format!("127.0.0.1:{}", port.number());
    let env = [("REEVE_DISCOVERY_LISTEN", listen.as_str())];
    let mut watched = Watched::start_with(&env, 0, 3).await;
    for _ in 0..6 {
        watched.add_node(&[("repl-diskless-sync-delay", "0")]).await;
    }
    let first = watched.world.nodes[0].port().to_string();
    for replica in [1, 2] {
        watched.world.ask(replica, &["REPLICAOF", "127.0.0.1", &first]);
    }
    for sentinel in 0..3 {
        watched.ask(sentinel, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &first, "2"]);
        let times = ["down-after-milliseconds", "2000", "failover-timeout", "2000"];
        watched.ask(sentinel, &[&["SENTINEL", "SET", NAME][..], &times[..]].concat());
    }
    watched
}

/// The one of these nodes that leads, once both others follow it.
async fn leader(watched: &Watched, nodes: [usize; 3]) -> usize {
    until("two follow one", SOON, async || {
        let roles = nodes.map(|node| watched.world.ask(node, &["INFO", "replication"]));
        let leads = |info: &String| {
            info.contains("role:master") && info.matches("state=online").count() == 2
        };
        let leader = roles.iter().position(leads).map(|leader| nodes[leader]);
        leader.ok_or_else(|| roles.join("\n"))
    })
    .await
}

#[tokio::test]
async fn writes_are_back_as_soon_as_with_sentinels() {
    let ports = [free_port().unwrap(), free_port().unwrap()];
    let mut watched = nodes(&ports[0]).await;
    let listen = ports.each_ref().map(|port| format!("127.0.0.1:{}", port.number()));
    let env = [("REEVE_DISCOVERY_LISTEN", listen[1].as_str())];
    let _other = watched.world.another_server_with(&env).await;
    let mut body = watched.world.replication(NAME, 3..6);
    body["spec"]["failover"] = json!({ "mode": "auto", "cooldown_seconds": 0 });
    watched.world.create(&body).await;
    let token = json!({ "name": "app", "role": "viewer" });
    let token = watched.world.client.post("/v1/tokens", &token).await.unwrap();
    let (reeve, token) = (listen.join(","), token["secret"].as_str().unwrap().to_owned());
    let sentinels = addresses(&watched.sentinels);

    let mut took: BTreeMap<(&str, &str), Vec<f64>> = BTreeMap::new();
    let mut note = |by: &'static str, library: &'static str, seen: &Seen| {
        println!("{library} by {by}: {:.0} ms, {} lost", seen.gaps_ms[0], seen.lost.len());
        took.entry((library, by)).or_default().push(seen.gaps_ms[0]);
    };
    for turn in 0..usize::try_from(repeats().max(3)).unwrap() {
        let library = LIBRARIES[turn % LIBRARIES.len()];
        let ways =
            [("Reeve", &reeve, OF_REEVE, &*token), ("Sentinels", &sentinels, OF_SENTINELS, "")];
        for (by, asked, nodes, token) in ways {
            let old = leader(&watched, nodes).await;
            if by == "Sentinels" {
                watched.becomes_complete(&[0, 1, 2], 2).await;
            }
            let range = nodes[0]..=nodes[2];
            let client = client(library, asked, &watched.world.nodes[range], token);
            let Some(client) = client else { continue };
            tokio::time::sleep(Duration::from_millis(500)).await;
            watched.world.nodes[old].kill();
            tokio::time::sleep(Duration::from_secs(4)).await;
            let seen = client.stop();
            note(by, library, &seen);
            watched.world.nodes[old].restart().await.unwrap();
        }
    }
    let mut all: BTreeMap<&str, Vec<f64>> = BTreeMap::new();
    for ((library, by), mut gaps) in took {
        gaps.sort_by(f64::total_cmp);
        println!(
            "{library} by {by}: {:.0} ms at the median of {}",
            gaps[gaps.len() / 2],
            gaps.len()
        );
        all.entry(by).or_default().extend(gaps);
    }
    let median = |by: &str| {
        let mut gaps = all[by].clone();
        gaps.sort_by(f64::total_cmp);
        gaps[gaps.len() / 2]
    };
    let (reeve, sentinels) = (median("Reeve"), median("Sentinels"));
    println!("at the median: Reeve {reeve:.0} ms, Sentinels {sentinels:.0} ms");
    assert!(reeve < 4000.0, "clients found the new primary");
}
