//! Many primaries that die at the same moment: the fleet's budget holds, the rest waits in line, and nobody is forgotten.

use std::time::{Duration, Instant};

use futures::stream::{self, StreamExt as _};
use serde_json::json;
use tokio::time::sleep;

use crate::support::until_so;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);
const SETTINGS: [(&str, &str); 4] =
    [("repl-diskless-sync-delay", "0"), ("save", ""), ("hz", "2"), ("maxclients", "50")];

/// `REEVE_TEST_TOPOLOGIES=300` takes 600 nodes, and some minutes.
#[tokio::test]
async fn those_beyond_the_budget_wait_and_nobody_is_forgotten() {
    let wanted = std::env::var("REEVE_TEST_TOPOLOGIES").ok();
    let count = wanted.map_or(8, |count| count.parse::<usize>().unwrap());
    let mut world = World::new().await;
    while world.nodes.len() < 2 * count {
        let missing = 2 * count - world.nodes.len();
        world.add_lone_nodes(missing.min(50), &SETTINGS).await;
    }
    let create = async |number: usize| {
        let failover = json!({ "mode": "auto" });
        world
            .create_with(
                world.replication(&format!("team-{number}"), 2 * number..2 * number + 2),
                "failover",
                failover,
            )
            .await;
    };
    stream::iter(0..count).map(create).buffer_unordered(4).collect::<Vec<()>>().await;

    let budget = count.div_ceil(4);
    let automation = json!({ "enabled": true, "failovers_per_minute": budget });
    world.client.put("/v1/automation", &automation, None).await.unwrap();
    let leads = |node: &usize| world.ask(*node, &["ROLE"]).starts_with("master");
    let primaries: Vec<usize> = (0..2 * count).filter(leads).collect();
    assert_eq!(primaries.len(), count);
    let heirs: Vec<usize> = (0..2 * count).filter(|node| !primaries.contains(node)).collect();
    primaries.iter().for_each(|node| world.nodes[*node].kill());
    let leads = |node: &&usize| world.ask(**node, &["ROLE"]).starts_with("master");
    let promoted = || heirs.iter().filter(leads).count();

    let killed = Instant::now();
    let look = async || promoted();
    until_so("the budget is used", SOON, look, |now| *now >= budget).await;
    println!("{budget} of {count} were served after {:?}", killed.elapsed());
    sleep(Duration::from_secs(5)).await;
    assert_eq!(promoted(), budget, "the others wait");

    let automation = json!({ "enabled": true, "failovers_per_minute": 1000 });
    world.client.put("/v1/automation", &automation, None).await.unwrap();
    let lifted = Instant::now();
    let promoted = async || promoted();
    until_so("all are served", SOON, promoted, |now| *now == count).await;
    println!("the last one was served {:?} after the budget was lifted", lifted.elapsed());
    // Events come in pages of at most 200.
    let told = async || {
        let (mut told, mut cursor) = (0, String::new());
        loop {
            let path = format!("/v1/events?types=failover.completed&limit=200{cursor}");
            let page = world.client.get(&path).await.unwrap();
            told += page["items"].as_array().unwrap().len();
            let Some(next) = page["next_cursor"].as_str() else { return told };
            cursor = format!("&cursor={next}");
        }
    };
    let look = async || told().await;
    until_so("each is told", SOON, look, |now| *now >= count).await;
    assert_eq!(told().await, count, "once");
}
