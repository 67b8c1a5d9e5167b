//! One tenant after the other orders the two nodes of a pool, and gives them back or forgets them.

use serde_json::json;

use super::oracle::Keys;
use super::run::{Consents, Run};
use super::seeds;
use crate::pools::{make_pool, order};
use crate::sources::QUICK_SYNC;
use crate::support::plans::id;
use crate::support::world::{SHORT_LEASE, World};

const ACTS: usize = 12;
const PATH: &str = "/v1/topologies/orders";

async fn lost_keys(seed: u64, consents: Consents) -> Keys {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(2, QUICK_SYNC).await;
    world.store_password("pool", "word").await;
    world.tell(0..2, &["CONFIG", "SET", "requirepass", "word"]);
    make_pool(&world, json!({ "node_memory": "136mb", "credentials": { "admin": "pool" } })).await;
    let mut run = Run::new(world, seed, consents, &["--no-auth-warning", "--pass", "word"]);

    for _ in 0..ACTS {
        run.let_time_pass().await;
        if run.world.client.get(PATH).await.is_err() {
            order_anew(&mut run).await;
            continue;
        }
        run.write(0..2);
        match run.dice.below(12) {
            0 | 1 => run.crash_reeve().await,
            2 => println!("node 0 saves: {}", run.ask(0, &["SAVE"])),
            3 | 4 => run.follow_remedies("orders", 0..2).await,
            5 => {
                let etag = run.world.client.etag(PATH).await.unwrap();
                let answer = run.world.client.delete(PATH, etag.as_deref()).await;
                println!("orders is forgotten: {}", answer.is_ok());
            }
            _ => _ = run.attempt("orders", 0..2, json!({ "kind": "dissolve" })).await,
        }
    }
    run.lost_keys().await
}

async fn order_anew(run: &mut Run) {
    match run.world.client.create_topology(&order("orders", "64mb"), None).await {
        Ok(plan) => {
            println!("a new tenant has the nodes");
            assert_eq!(run.keys_of(0..2).await, Keys::new(), "a former tenant's keys are lent");
            run.see_to_its_end(&id(&plan)).await;
        }
        Err(error) => println!("an order is refused: {error}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_returns_to_a_pool_discard_no_key_that_nobody_gave_up() {
    for seed in seeds(1) {
        assert_eq!(lost_keys(seed, Consents::Sometimes).await, Keys::new(), "seed {seed}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_more_runs_discard_no_key_that_nobody_gave_up() {
    for seed in seeds(5).map(|seed| seed + 1000) {
        assert_eq!(lost_keys(seed, Consents::Sometimes).await, Keys::new(), "seed {seed}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_with_the_gate_open_the_oracle_sees_keys_discarded() {
    for seed in 0..5 {
        if !lost_keys(seed, Consents::AlwaysInSecret).await.is_empty() {
            return;
        }
    }
    panic!("no run failed");
}
