//! An instance with more than a hundred topologies reads less of those that are well, and misses nothing by that.

use std::time::Duration;

use futures::stream::{self, StreamExt as _};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::support::until;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);
const MANY: usize = 101;

async fn report(world: &World, node: usize) -> Value {
    let seen = world.client.get(&format!("/v1/topologies/team-{node}/observation")).await.unwrap();
    seen["nodes"][world.nodes[node].address()].clone()
}

async fn shows_priority(world: &World, node: usize, wanted: &str) {
    until("the setting shows", SOON, async || {
        let report = report(world, node).await;
        let shown = &report["settings"]["replica-priority"];
        if shown == wanted { Ok(()) } else { Err(report.to_string()) }
    })
    .await;
}

/// How often a node was sent a command.
fn calls(world: &World, node: usize, command: &str) -> u64 {
    let all = world.ask(node, &["INFO", "commandstats"]);
    let line = all.lines().find_map(|line| line.strip_prefix(&format!("cmdstat_{command}:calls=")));
    line.map_or(0, |line| line.split(',').next().unwrap().parse().unwrap())
}

#[tokio::test]
async fn settings_are_read_less_often_and_their_changes_still_show() {
    let mut world = World::with(&[("REEVE_WATCH_INTERVAL_MS", "1000")]).await;
    while world.nodes.len() < MANY {
        let missing = MANY - world.nodes.len();
        world.add_lone_nodes(missing.min(25), &[("hz", "2"), ("maxclients", "50")]).await;
    }
    let adopt = async |node: usize| {
        let body =
            json!({ "name": format!("team-{node}"), "seeds": [world.nodes[node].address()] });
        world.client.post("/v1/adoptions", &body).await.unwrap();
    };
    stream::iter(0..MANY).map(adopt).buffer_unordered(4).collect::<Vec<()>>().await;
    shows_priority(&world, 0, "100").await;

    until("most looks ask for no settings", SOON, async || {
        world.ask(0, &["CONFIG", "RESETSTAT"]);
        for _ in 0..20 {
            assert_eq!(report(&world, 0).await["settings"]["replica-priority"], "100");
            sleep(Duration::from_millis(500)).await;
        }
        // The default user is asked for with the settings.
        let (looks, whole) = (calls(&world, 0, "info"), calls(&world, 0, "acl|getuser"));
        if whole > 0 && whole * 2 < looks { Ok(()) } else { Err(format!("{whole} of {looks}")) }
    })
    .await;

    assert_eq!(world.ask(0, &["CONFIG", "SET", "replica-priority", "7"]), "OK");
    shows_priority(&world, 0, "7").await;
    // Another process never shows the settings of the one before.
    let before = report(&world, 0).await["run_id"].clone();
    world.crash_node(0).await;
    let after = until("it is seen again", SOON, async || {
        let report = report(&world, 0).await;
        let is_new = report["run_id"].is_string() && report["run_id"] != before;
        if is_new { Ok(report) } else { Err(report.to_string()) }
    })
    .await;
    assert_eq!(after["settings"]["replica-priority"], "100");
}
