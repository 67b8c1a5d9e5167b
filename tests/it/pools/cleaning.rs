//! Nothing of a tenant's data reaches the next one.

use serde_json::json;

use super::{POOL, comes_to_have, dissolve, is_on_disk, make_pool, order, succeeded};
use crate::support::assert_says;
use crate::support::world::World;

const SECRET: &str = "4111-1111-1111-1111";

/// A pool of two nodes whose tenant has written a secret.
async fn used_pool(config: &[(&str, &str)]) -> World {
    let world = World::with_lone_nodes(2, &[super::QUICK_SYNC, config].concat()).await;
    world.store_password("pool", "word").await;
    world.tell(0..2, &["CONFIG", "SET", "requirepass", "word"]);
    let pool = json!({ "node_memory": "136mb", "credentials": { "admin": "pool" } });
    make_pool(&world, pool).await;
    succeeded(world.client.create_topology(&order("orders", "64mb"), Some(60)).await);
    for node in 0..2 {
        ask(&world, node, &["SET", "card", SECRET]);
    }
    for node in 0..2 {
        world
            .answers(
                node,
                &["--no-auth-warning", "--pass", "word", "GET", "card"],
                SECRET,
                super::SOON,
            )
            .await;
    }
    world
}

fn ask(world: &World, node: usize, words: &[&str]) -> String {
    world.ask(node, &[&["--no-auth-warning", "--pass", "word"], words].concat())
}

#[tokio::test]
async fn guard_a_free_node_has_neither_backlog_nor_files_of_its_tenant() {
    let world = used_pool(&[("rdbcompression", "no"), ("repl-backlog-ttl", "0")]).await;
    for node in 0..2 {
        ask(&world, node, &["SAVE"]);
    }
    assert!(world.nodes.iter().any(|node| is_on_disk(node.dir(), SECRET)));
    succeeded(dissolve(&world.client, "orders", Some(60)).await);
    comes_to_have(&world, 2, "free").await;
    for node in 0..2 {
        assert_says(&ask(&world, node, &["INFO", "replication"]), "repl_backlog_active:0");
        assert_eq!(
            ask(&world, node, &["CONFIG", "GET", "repl-backlog-ttl"]),
            "repl-backlog-ttl\n0"
        );
        assert!(!is_on_disk(world.nodes[node].dir(), SECRET));
    }
}

#[tokio::test]
async fn guard_a_node_that_cannot_be_cleaned_is_held() {
    let world = used_pool(&[]).await;
    ask(&world, 1, &["ACL", "SETUSER", "default", "-save"]);
    succeeded(dissolve(&world.client, "orders", Some(60)).await);
    comes_to_have(&world, 1, "held").await;
    assert_says(&world.get(POOL).await, "cannot be cleaned");
}
