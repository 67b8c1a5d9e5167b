//! What incidents say of the keys that a forced failover has lost.

use serde_json::json;

use super::{SOON, holds, pair, told};
use crate::support::orders::{PLANS, TOPOLOGY, shards};
use crate::support::until;
use crate::support::world::World;

/// Leaves the replica with 200 keys, and waits until Reeve has seen the primary with 5200.
async fn leave_behind(world: &World, primary: usize, replica: usize) {
    // Keys with this tag belong to the first shard of a cluster.
    let script = "for n = 1, ARGV[1] do redis.call('SET', KEYS[1] .. n, 'x') end";
    let fill = |keys| world.ask(primary, &["EVAL", script, "1", "{b}", keys]);
    fill("200");
    holds(world, replica, 200).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    fill("5200");
    until("the keys are seen", SOON, async || {
        let seen = world.client.get(&format!("{TOPOLOGY}/observation")).await.unwrap();
        let report = &seen["nodes"][world.nodes[primary].address()];
        if report["keys"] == 5200 { Ok(()) } else { Err(report.to_string()) }
    })
    .await;
}

/// Forces the failover that the preview shows, and returns the keys that its event reports as missing.
async fn keys_lost_by_force(world: &World, replica: usize) -> u64 {
    let mut body = json!({ "intent": { "kind": "failover", "method": "force", "shard": "0" } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    assert_eq!(preview["successor"], world.nodes[replica].address());
    body["plan"] = json!({ "accept": preview["consent_needed"] });
    world.client.post(PLANS, &body).await.unwrap();
    let completed = told(world, "failover.completed").await;
    completed["data"]["missing_keys"].as_u64().unwrap_or_else(|| panic!("{completed:#}"))
}

#[tokio::test]
async fn a_loss_is_reported_although_reeve_restarted_during_the_outage() {
    let (mut world, primary, replica) = pair(&[]).await;
    leave_behind(&world, primary, replica).await;
    world.nodes[primary].kill();
    told(&world, "failover.detected").await;
    world.crash_server().await;
    assert_eq!(keys_lost_by_force(&world, replica).await, 5000);
}

#[tokio::test]
async fn a_loss_is_reported_if_the_old_primary_of_a_cluster_lives() {
    let world = World::with_cluster(6, 3, 1, &[("repl-diskless-sync-delay", "0")]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    leave_behind(&world, primary, replicas[0]).await;
    assert_eq!(keys_lost_by_force(&world, replicas[0]).await, 5000);
}
