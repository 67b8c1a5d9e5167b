//! `orders` on node 0 has the standby `spare` on node 1, until a cut-over.

use serde_json::{Value, json};

use super::oracle::Keys;
use super::run::{Consents, Run};
use super::seeds;
use crate::sources::{QUICK_SYNC, catches_up};
use crate::support::plans::id;
use crate::support::world::{SHORT_LEASE, World};

const NAMES: [&str; 2] = ["orders", "spare"];
const ACTS: usize = 14;

async fn lost_keys(seed: u64, consents: Consents) -> Keys {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(2, QUICK_SYNC).await;
    world.create(&world.replication("orders", 0..1)).await;
    let mut run = Run::new(world, seed, consents, &[]);
    run.write(0..1);
    let backup =
        run.world.client.submit("/v1/topologies/orders/backups", &json!({}), Some(60)).await;
    let backup = backup.unwrap()["id"].take();
    let standby = run.world.replication("spare", 1..2);
    run.world.create_with(standby, "source", json!({ "topology": "orders" })).await;
    catches_up(&run.world, "spare").await;

    // The node that applications use.
    let mut active = 0;
    for _ in 0..ACTS {
        run.write(active..active + 1);
        run.let_time_pass().await;
        let node = usize::from(run.dice.below(3) == 0);
        match run.dice.below(12) {
            0 => println!("node {node} saves: {}", run.ask(node, &["SAVE"])),
            1 | 2 => run.crash_node(node, &[1 - node]).await,
            3 => run.crash_reeve().await,
            4 | 5 => {
                restore(&mut run, active, json!({ "kind": "restore", "backup": backup })).await
            }
            6 => {
                let some = json!({ "kind": "restore", "backup": backup, "keys": ["key:*"], "existing": "keep" });
                restore(&mut run, active, some).await;
            }
            7 | 8 => import_again(&mut run).await,
            9 => active = active.max(usize::from(cut_over(&mut run).await)),
            _ => run.follow_remedies(NAMES[node], node..2).await,
        }
    }
    run.lost_keys().await
}

/// A standby follows a restore of its source, so what is given up there is given up on both nodes.
async fn restore(run: &mut Run, node: usize, intent: Value) {
    run.attempt(NAMES[node], node..2, intent).await;
}

/// What a person does about a standby that has stopped.
async fn import_again(run: &mut Run) {
    let path = "/v1/topologies/spare";
    let mut body = json!({ "spec": run.world.get(path).await["spec"] });
    let etag = run.world.client.etag(path).await.unwrap();
    body["plan"] = run.decide(&json!(["overwrite:spare"]), 1..2).await;
    println!("spare is imported again: {}", body["plan"]);
    match run.world.client.put(path, &body, etag.as_deref()).await {
        Ok(plan) => _ = run.see_to_its_end(&id(&plan)).await,
        Err(error) => println!("refused: {error}"),
    }
}

async fn cut_over(run: &mut Run) -> bool {
    let mut intent = json!({ "kind": "cut_over" });
    if run.dice.below(2) == 0 {
        intent["method"] = json!("force");
    }
    // A cut-over empties no node, whatever is accepted.
    run.attempt("spare", 0..0, intent).await;
    run.world.get("/v1/topologies/spare").await["spec"]["source"].is_null()
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_restores_standbys_and_cut_overs_discard_no_key_that_nobody_gave_up() {
    for seed in seeds(2) {
        assert_eq!(lost_keys(seed, Consents::Sometimes).await, Keys::new(), "seed {seed}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_more_runs_discard_no_key_that_nobody_gave_up() {
    for seed in seeds(10).map(|seed| seed + 1000) {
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
