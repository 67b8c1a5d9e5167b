//! Backups, the archive of the stream, and restores, on real servers.

mod archives;
mod buckets;
pub mod contents;
mod copies;
mod keys;
mod lanes;
mod long_versions;
mod owners;
mod restores;
mod rollbacks;
mod times;

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::orders::TOPOLOGY;
use crate::support::plans::{ends, id};
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);
const QUICK_SYNC: &[(&str, &str)] =
    &[("repl-diskless-sync-delay", "0"), ("cluster-node-timeout", "2000")];
const KEY: (&str, &str) = ("REEVE_SECRET_KEY", "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=");
const RECOVERY: &str = "/v1/topologies/orders/recovery";

async fn try_backup(world: &World, name: &str, body: &Value) -> Value {
    world.client.submit(&format!("/v1/topologies/{name}/backups"), body, Some(60)).await.unwrap()
}

async fn back_up(world: &World, name: &str) -> Value {
    let backup = try_backup(world, name, &json!({})).await;
    assert_eq!(backup["state"], "succeeded", "{backup:#}");
    backup
}

/// Submits a restore with all of its hazards accepted.
async fn begin_restore(world: &World, name: &str, mut intent: Value) -> String {
    intent["kind"] = json!("restore");
    let plans = format!("/v1/topologies/{name}/plans");
    let preview = world.post(&format!("{plans}/preview"), &json!({ "intent": intent })).await;
    id(&world
        .post(&plans, &json!({ "intent": intent, "plan": { "accept": preview["consent_needed"] } }))
        .await)
}

async fn restore(world: &World, name: &str, intent: Value) -> Value {
    ends(world, &begin_restore(world, name, intent).await, "succeeded", SOON * 2).await
}

/// Has the stream of `orders` archived, and waits for its first window.
async fn archive_continuously(world: &World, backup: Value) {
    let (mut now, etag) = (world.get(TOPOLOGY).await, world.client.etag(TOPOLOGY).await.unwrap());
    now["spec"]["backup"] = backup;
    now["spec"]["backup"]["continuous"] = json!(true);
    let plan =
        world.client.put(TOPOLOGY, &json!({ "spec": now["spec"] }), etag.as_deref()).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    world.shows(RECOVERY, SOON, |recovery| recovery["windows"][0].is_object()).await;
}
