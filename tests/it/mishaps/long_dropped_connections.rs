//! Connections to the database that go silent in the middle of a query, as in its failover.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use crate::support::orders::shards;
use crate::support::receiver::{self, Receiver, subscribe, takes};
use crate::support::world::{World, client_of};

/// Which connections go silent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Dropped {
    All,
    AllButThatOfLeases,
    /// The first one that stores a plan.
    OneWithAPlan,
}

/// Forwards a connection. If it sends a query while `drops` is set, it stays open and gets no
/// answer ever again. The pool's own checks, which have a time limit, pass.
async fn forward(
    outside: TcpStream,
    to: String,
    which: Dropped,
    drops: Arc<AtomicBool>,
) -> std::io::Result<()> {
    let (mut from_reeve, mut to_reeve) = outside.into_split();
    let (mut from_database, mut to_database) = TcpStream::connect(to).await?.into_split();
    let silence = CancellationToken::new();
    let silenced = silence.clone();
    let answers = async move {
        // The database ends a transaction that stands still, but that does not reach Reeve either.
        if silenced.run_until_cancelled(copy(&mut from_database, &mut to_reeve)).await.is_none() {
            std::future::pending::<()>().await;
        }
    };
    let _answers = AbortOnDropHandle::new(tokio::spawn(answers));
    let (mut buffer, mut is_dropped, mut is_spared) = (vec![0; 64 * 1024], false, false);
    while let count @ 1.. = from_reeve.read(&mut buffer).await? {
        let sent = &buffer[..count];
        let has = |text: &str| sent.windows(text.len()).any(|part| part == text.as_bytes());
        is_spared |= which == Dropped::AllButThatOfLeases && has("INTO instances");
        is_dropped |= match which {
            Dropped::OneWithAPlan => {
                has("INSERT INTO plans") && drops.swap(false, Ordering::Relaxed)
            }
            Dropped::All | Dropped::AllButThatOfLeases => {
                drops.load(Ordering::Relaxed) && !is_spared && has("sqlx_s_")
            }
        };
        if is_dropped {
            silence.cancel();
        } else {
            to_database.write_all(sent).await?;
        }
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
async fn failovers_and_webhooks_go_on_after_queries_got_no_answer() {
    goes_on_after(Dropped::All).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_keeper_whose_query_gets_no_answer_gives_up_its_lease() {
    goes_on_after(Dropped::AllButThatOfLeases).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_rollout_goes_on_after_a_query_got_no_answer() {
    let (mut world, ..) = super::pair(&[]).await;
    let (drops, _forwarding) = restart_behind_proxy(&mut world, Dropped::OneWithAPlan).await;
    drops.store(true, Ordering::Relaxed);
    let intent = json!({ "kind": "apply_settings", "settings": { "maxmemory-samples": "7" } });
    let body = json!({ "select": { "topologies": ["orders"] }, "intent": intent });
    let rollout = world.client.post("/v1/rollouts", &body).await.unwrap();
    let path = format!("/v1/rollouts/{}", rollout["id"].as_str().unwrap());
    world.shows(&path, Duration::from_secs(150), |now| now["state"] == "succeeded").await;
    assert!(!drops.load(Ordering::Relaxed), "no connection was dropped");
}

/// Replaces the instance by one whose connections to the database go silent while the flag is set.
async fn restart_behind_proxy(
    world: &mut World,
    which: Dropped,
) -> (Arc<AtomicBool>, AbortOnDropHandle<()>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (direct, drops) = (world.postgres.address(), Arc::new(AtomicBool::new(false)));
    let url = world.postgres.url().replace(&direct, &listener.local_addr().unwrap().to_string());
    let switch = drops.clone();
    let forwarding = AbortOnDropHandle::new(tokio::spawn(async move {
        while let Ok((outside, _)) = listener.accept().await {
            tokio::spawn(forward(outside, direct.clone(), which, switch.clone()));
        }
    }));
    assert!(world.server.sigterm().await.unwrap().success());
    let server = world.another_server_with(&[("REEVE_DATABASE_URL", &url)]).await;
    world.client = client_of(&server);
    world.server = server;
    (drops, forwarding)
}

async fn goes_on_after(which: Dropped) {
    let mut world = receiver::world().await;
    let (drops, _forwarding) = restart_behind_proxy(&mut world, which).await;
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..2), "failover", failover).await;
    let primary = shards(&world).await[0].0;
    super::fill(&world, primary, 10, 1);
    super::is_seen_with(&world, 1 - primary, 10).await;
    let receiver = Receiver::start().await;
    subscribe(&world, &receiver, &["failover.completed"]).await;

    drops.store(true, Ordering::Relaxed);
    sleep(Duration::from_secs(8)).await;
    drops.store(false, Ordering::Relaxed);
    world.nodes[primary].kill();

    world.has_role(1 - primary, "master", Duration::from_secs(120)).await;
    takes(&receiver, 1, Duration::from_secs(30)).await;
}
