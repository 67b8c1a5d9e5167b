//! Idle nodes are asked little and cost next to no WAL, and every change still shows at once.

use std::path::PathBuf;
use std::time::Duration;

use serde_json::Value;
use sqlx::{Connection as _, PgConnection};
use tokio::time::sleep;

use crate::support::from_conda;
use crate::support::orders::phase;
use crate::support::world::World;

const SEEN: &str = "/v1/topologies/orders/observation";
/// Far less than the time after which everything is read anyway.
const SOON: Duration = Duration::from_secs(20);

/// The looks that a node has got, and all its commands but those of replication.
fn looks_and_commands(world: &World) -> (u64, u64) {
    let counts = world.ask(0, &["INFO", "commandstats"]);
    let calls = |line: &str| line.split_once(":calls=")?.1.split(',').next()?.parse::<u64>().ok();
    let of = |start: &str| {
        counts.lines().filter(|line| line.starts_with(start)).filter_map(calls).sum::<u64>()
    };
    (of("cmdstat_info"), of("cmdstat_") - of("cmdstat_replconf"))
}

async fn is_asked_little_until_it_changes(world: &World, at_most_a_look: u64) {
    phase(world, "steady").await;
    sleep(Duration::from_secs(3)).await;
    let before = looks_and_commands(world);
    sleep(Duration::from_secs(10)).await;
    let after = looks_and_commands(world);
    let (looks, commands) = (after.0 - before.0, after.1 - before.1);
    assert!(looks > 1 && commands <= looks * at_most_a_look + 2, "{commands} in {looks} looks");

    let node = world.nodes[0].address();
    world.tell([0], &["CONFIG", "SET", "replica-priority", "7"]);
    world
        .shows(SEEN, SOON, |seen| seen["nodes"][&node]["settings"]["replica-priority"] == "7")
        .await;
}

async fn pair_of(server: Option<PathBuf>) -> World {
    let mut world = World::new().await;
    world.add_lone_nodes_of(server, 2, &[("repl-diskless-sync-delay", "0")], true).await;
    world.create(&world.replication("orders", 0..2)).await;
    world
}

#[tokio::test]
async fn an_idle_node_gets_one_command_a_look() {
    is_asked_little_until_it_changes(&pair_of(None).await, 1).await;
}

#[tokio::test]
async fn long_redis_6_2_counts_its_own_questions_and_is_asked_as_little() {
    let server = from_conda("redis-6.2", "redis-server");
    is_asked_little_until_it_changes(&pair_of(Some(server)).await, 1).await;
}

#[tokio::test]
async fn long_valkey_9_gets_four_commands_a_look_in_a_cluster() {
    let mut world = World::new().await;
    world.add_nodes_of(Some(from_conda("valkey-server", "valkey-server")), 3, &[]).await;
    world.create(&world.cluster("orders", 3, 0)).await;
    is_asked_little_until_it_changes(&world, 4).await;
}

#[tokio::test]
async fn long_an_unchanged_observation_stays_fresh_without_being_recorded() {
    let world = pair_of(None).await;
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let mut recorded = async || -> Value {
        sqlx::query_scalar("SELECT observation FROM topologies")
            .fetch_one(&mut database)
            .await
            .unwrap()
    };
    let node = world.nodes[0].address();
    phase(&world, "steady").await;
    sleep(Duration::from_secs(12)).await;
    let before = recorded().await;
    for (path, time) in [
        (SEEN, format!("/nodes/{node}/observed_at")),
        ("/v1/nodes", "/items/0/report/observed_at".to_owned()),
    ] {
        let first = world.get(path).await.pointer(&time).cloned().unwrap();
        world.shows(path, SOON, |now| now.pointer(&time) != Some(&first)).await;
    }
    assert_eq!(recorded().await, before);

    // This is what a crash of PostgreSQL leaves.
    let emptied = sqlx::query("TRUNCATE latest_observations, latest_sightings");
    emptied.execute(&mut database).await.unwrap();
    assert_eq!(world.get(SEEN).await["nodes"][&node]["run_id"], before["nodes"][&node]["run_id"]);
}
