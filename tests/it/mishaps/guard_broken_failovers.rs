//! Graceful failovers whose successor turns out to be of no use after the old primary has stepped down.

use std::ops::Range;

use reeve::servers::Signal;
use serde_json::json;

use super::{SOON, advises, fill, fill_both, holds, pair, trio};
use crate::support::orders::{PLANS, phase, refused, shards};
use crate::support::plans::{ends, id, plan};
use crate::support::until;
use crate::support::watched::Watched;
use crate::support::world::World;

async fn takes_writes(world: &World, node: usize) {
    world.answers(node, &["SET", "after", "1"], "OK", SOON).await;
}

async fn has_role(world: &World, node: usize, role: &str) {
    world.has_role(node, role, SOON).await;
}

/// Has Sentinels promote with this command. One that does nothing keeps a switchover half-way.
fn promote_with(watched: &Watched, sentinels: Range<usize>, command: &str) {
    for sentinel in sentinels {
        let set = ["SENTINEL", "SET", "orders", "rename-command", "SLAVEOF", command];
        assert_eq!(watched.ask(sentinel, &set), "OK");
    }
}

#[tokio::test]
async fn a_successor_that_no_replica_can_connect_to_hands_back() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let successor = replicas[0];
    fill(&world, primary, 100, 10);
    // Keys that keep expiring must not put the successor ahead.
    let script = "for n = 1, 600 do redis.call('SET', 'e' .. n, 1, 'PX', n * 50) end";
    world.ask(primary, &["EVAL", script, "0"]);
    world.tell(0..3, &["CONFIG", "SET", "min-replicas-to-write", "1"]);
    // Others are sent to a port that is closed, as if behind a firewall.
    let closed = reeve::servers::free_port().unwrap();
    let announce = |port: u16| {
        let set = ["CONFIG", "SET", "replica-announce-port", &port.to_string()];
        assert_eq!(world.ask(successor, &set), "OK");
    };
    announce(closed.number());

    let intent = json!({ "kind": "failover", "to": world.nodes[successor].address() });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    let failed = ends(&world, &plan, "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "successor_unreachable", "{failed:#}");
    takes_writes(&world, primary).await;
    phase(&world, "steady").await;

    announce(0);
    let retried = world.client.post(&format!("/v1/plans/{plan}/retry"), &json!({})).await.unwrap();
    ends(&world, &id(&retried), "succeeded", SOON).await;
    assert_eq!(world.ask(successor, &["DEL", "k100", "after"]), "2");
}

#[tokio::test]
async fn a_successor_hands_back_even_if_reeve_was_killed_meanwhile() {
    let (mut world, primary, successor) = pair(&[("min-replicas-to-write", "1")]).await;
    takes_writes(&world, primary).await;
    let closed = reeve::servers::free_port().unwrap();
    let announce = ["CONFIG", "SET", "replica-announce-port", &closed.number().to_string()];
    assert_eq!(world.ask(successor, &announce), "OK");
    let body = json!({ "intent": { "kind": "failover" } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    has_role(&world, successor, "master").await;
    world.crash_server().await;
    let failed = ends(&world, &plan, "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "successor_unreachable", "{failed:#}");
    takes_writes(&world, primary).await;
}

#[tokio::test]
async fn under_sentinels_the_old_primary_leads_again_if_its_successor_dies() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let primary = watched.primaries()[0];
    let successor = 1 - primary;
    fill_both(&watched.world, primary, successor, 100, 10).await;
    promote_with(&watched, 0..3, "EXISTS");
    let body =
        json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "write_pause" } });
    let plan = id(&watched.world.client.post(PLANS, &body).await.unwrap());
    has_role(&watched.world, primary, "slave").await;
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    watched.world.nodes[successor].kill();
    takes_writes(&watched.world, primary).await;

    promote_with(&watched, 0..3, "SLAVEOF");
    watched.world.nodes[successor].restart().await.unwrap();
    ends(&watched.world, &plan, "succeeded", SOON).await;
    assert_eq!(watched.primaries(), [successor]);
    holds(&watched.world, successor, 101).await;
}

#[tokio::test]
async fn a_switchover_does_not_go_on_while_most_sentinels_may_have_elected_another_node() {
    let mut watched = Watched::created(3, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    let (successor, beyond) = ((primary + 1) % 3, (primary + 2) % 3);
    let addresses = [0, 1, 2].map(|node| world.nodes[node].address());
    let address = |node: usize| &addresses[node];
    promote_with(&watched, 0..3, "EXISTS");
    let intent = json!({ "kind": "failover", "to": address(successor) });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } });
    let switchover = id(&world.client.post(PLANS, &body).await.unwrap());
    has_role(world, primary, "slave").await;
    let near = until("a Sentinel leads the failover", SOON, async || {
        let leads = |n: usize| watched.ask(n, &["SENTINEL", "MASTERS"]).contains("in_progress");
        (0..3).position(leads).map(|leader| (leader + 1) % 3).ok_or_else(String::new)
    })
    .await;
    watched.world.nodes[beyond].signal(Signal::STOP).unwrap();
    for far in [(near + 1) % 3, (near + 2) % 3] {
        watched.sentinels[far].signal(Signal::STOP).unwrap();
    }
    promote_with(&watched, near..near + 1, "SLAVEOF");

    let world = &watched.world;
    until("the plan says why it waits", SOON, async || {
        let plan = plan(world, &switchover).await?.to_string();
        if plan.contains("may have made it primary") { Ok(()) } else { Err(plan) }
    })
    .await;
    advises(world, "no_primary", "Mend the network first").await;
    assert!(world.ask(successor, &["ROLE"]).starts_with("slave"));

    let intent = json!({ "kind": "failover", "method": "force", "to": address(successor) });
    let accept = [primary, beyond].map(|node| format!("lost_writes:{}", address(node)));
    let body = |accept: &[String]| json!({ "intent": intent, "plan": { "accept": accept, "supersede": true } });
    let problem = refused(world, &body(&accept[..1])).await;
    assert!(format!("{problem:?}").contains(&accept[1]), "{problem:?}");
    world.client.post(PLANS, &body(&accept)).await.unwrap();
    takes_writes(world, successor).await;
}
