//! Data from each version into each other.

use std::path::PathBuf;

use serde_json::{Value, json};

use super::contents::{contents, write_every_type};
use super::{QUICK_SYNC, back_up, restore};
use crate::support::orders::problem_of;
use crate::support::world::World;
use crate::support::{assert_says, from_conda};

fn redis(package: &str) -> Option<PathBuf> {
    Some(from_conda(package, "redis-server"))
}

fn valkey() -> Option<PathBuf> {
    Some(from_conda("valkey-server", "valkey-server"))
}

/// `has_expiring_fields` says for each server whether it has `HEXPIRE`.
async fn from_each_into_each(servers: &[(Option<PathBuf>, bool)]) {
    let (mut world, mut sources) = (World::new().await, Vec::<(Value, _, bool)>::new());
    for (node, (server, has_expiring_fields)) in servers.iter().enumerate() {
        world.add_lone_nodes_of(server.clone(), 1, QUICK_SYNC, true).await;
        let name = format!("on-{node}");
        world.create(&world.replication(&name, node..node + 1)).await;
        write_every_type(world.nodes[node].port(), "");
        sources.push((back_up(&world, &name).await["id"].take(), contents(&world, [node]), false));
        if *has_expiring_fields {
            for hash in ["small:hash", "large:hash"] {
                assert_eq!(
                    world.ask(node, &["HPEXPIREAT", hash, "4102444700000", "FIELDS", "1", "w1x"]),
                    "1"
                );
            }
            sources.push((
                back_up(&world, &name).await["id"].take(),
                contents(&world, [node]),
                true,
            ));
        }
    }
    for (node, (_, has_expiring_fields)) in servers.iter().enumerate() {
        for (backup, written, needs_expiring_fields) in &sources {
            if *needs_expiring_fields && !has_expiring_fields {
                let refusal = problem_of(
                    &world,
                    &format!("/v1/topologies/on-{node}/plans"),
                    &json!({ "intent": { "kind": "restore", "backup": backup } }),
                )
                .await;
                assert_says(&refusal.errors[0].detail, "hash fields with an expiry");
                continue;
            }
            restore(&world, &format!("on-{node}"), json!({ "backup": backup })).await;
            assert_eq!(contents(&world, [node]), *written, "{backup} into {node}");
            for hash in ["small:hash", "large:hash"].into_iter().filter(|_| *needs_expiring_fields)
            {
                assert_eq!(
                    world.ask(node, &["HPEXPIRETIME", hash, "FIELDS", "2", "w1x", "w2xx"]),
                    "4102444700000\n-1"
                );
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn data_goes_between_the_newest_servers_and_debians() {
    from_each_into_each(&[(None, false), (redis("redis-server"), true), (valkey(), true)]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn data_goes_between_all_five_versions() {
    from_each_into_each(&[
        (redis("redis-6.2"), false),
        (None, false),
        (redis("redis-7.4"), true),
        (redis("redis-server"), true),
        (valkey(), true),
    ])
    .await;
}
