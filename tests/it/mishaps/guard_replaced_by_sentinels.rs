//! A primary that hangs, is replaced by the Sentinels, and wakes up as a primary.

use reeve::servers::Signal;

use super::{SOON, fill_in_sight, holds, is_released};
use crate::support::orders::TOPOLOGY;
use crate::support::watched::Watched;
use crate::support::{until_so, world::World};

/// A frozen primary with 500 keys, and the successor that Reeve has seen in its place.
async fn replaced() -> (Watched, usize, usize) {
    let mut watched = Watched::created(2, 3).await;
    let (old, world) = (watched.primaries()[0], &mut watched.world);
    fill_in_sight(world, old, 500, 1).await;
    holds(world, 1 - old, 500).await;
    world.nodes[old].signal(Signal::STOP).unwrap();
    let new = world.nodes[1 - old].address();
    world.shows(TOPOLOGY, SOON, |topology| topology["status"]["shards"][0]["primary"] == new).await;
    for sentinel in 0..3 {
        until_so("it is named", SOON, async || watched.named(sentinel), |named| *named == new)
            .await;
    }
    (watched, old, 1 - old)
}

/// Wakes the old primary, and writes to it until it refuses. Returns how many writes it has acknowledged, and its refusal.
async fn wake_and_write(world: &mut World, old: usize) -> (usize, String) {
    world.server.signal(Signal::STOP).unwrap();
    world.nodes[old].signal(Signal::CONT).unwrap();
    assert_eq!(world.ask(old, &["SET", "late:0", "x"]), "OK");
    world.server.signal(Signal::CONT).unwrap();
    for written in 1..1000 {
        let answer = world.ask(old, &["SET", &format!("late:{written}"), "x"]);
        if answer != "OK" {
            return (written, answer);
        }
        tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    }
    panic!("it goes on taking writes");
}

#[tokio::test]
async fn a_replaced_primary_is_fenced_salvaged_and_demoted() {
    let (mut watched, old, new) = replaced().await;
    let world = &mut watched.world;
    let (written, _) = wake_and_write(world, old).await;
    world.has_role(old, "slave", SOON).await;
    let path = "/v1/backups?kind=salvage";
    world
        .shows(path, SOON, |all| all["items"][0]["commands"].as_u64() >= Some(written as u64))
        .await;
    is_released(world, old).await;
    assert_eq!(world.ask(new, &["SET", "since", "x"]), "OK");
    holds(world, old, 501).await;
}

#[tokio::test]
async fn a_replaced_primary_is_saved_whole_and_not_demoted_for_a_successor_without_the_keys() {
    let (mut watched, old, new) = replaced().await;
    let world = &mut watched.world;
    assert_eq!(world.ask(new, &["FLUSHALL"]), "OK");
    let (written, _) = wake_and_write(world, old).await;
    let path = "/v1/backups?kind=safety";
    world
        .shows(path, SOON, |all| all["items"][0]["keys"].as_u64() >= Some(500 + written as u64))
        .await;
    // The Sentinels demote it in the end.
    world.has_role(old, "slave", SOON).await;
    is_released(world, old).await;
    let plans = world.get("/v1/plans?topology=orders").await;
    let repairs =
        plans["items"].as_array().unwrap().iter().filter(|plan| plan["intent"]["kind"] == "repair");
    for repair in repairs {
        let plan = world.get(&format!("/v1/plans/{}", repair["id"].as_str().unwrap())).await;
        assert!(!plan["steps"].to_string().contains("a replica of"), "{plan:#}");
    }
}
