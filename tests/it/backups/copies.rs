//! What is saved before a plan gives it up.

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{QUICK_SYNC, SOON, restore};
use crate::support::assert_says;
use crate::support::orders::{PLANS, carry_out, phase, shards};
use crate::support::plans::{ends, id};
use crate::support::world::World;

async fn preview(world: &World, intent: &Value, plan: Value) -> Value {
    world.post(&format!("{PLANS}/preview"), &json!({ "intent": intent, "plan": plan })).await
}

#[tokio::test]
async fn dissolved_keys_come_back_from_their_safety_copy() {
    let world = World::with_replication(2, QUICK_SYNC).await;
    world.ask(shards(&world).await[0].0, &["MSET", "a", "1", "b", "2"]);
    for node in 0..2 {
        world.answers(node, &["DBSIZE"], "2", SOON).await;
    }
    let dissolve = json!({ "kind": "dissolve" });
    assert_says(
        &preview(&world, &dissolve, json!({ "safety_copy": false })).await["hazards"],
        "No copy is kept",
    );
    let shown = preview(&world, &dissolve, json!({})).await;
    assert_says(&shown["hazards"], "kept for 7 days");
    let plan = carry_out(
        &world,
        &json!({ "intent": dissolve, "plan": { "accept": shown["consent_needed"] } }),
    )
    .await;
    let copies = world.get("/v1/backups?topology=orders&kind=safety").await["items"].take();
    assert_eq!(
        (copies.as_array().unwrap().len(), &copies[0]["plan"], &copies[0]["keys"]),
        (1, &plan["id"], &json!(2)),
        "{copies:#}"
    );

    world.create(&world.replication("again", 0..2)).await;
    restore(&world, "again", json!({ "backup": copies[0]["id"] })).await;
    world.answers(1, &["GET", "b"], "2", SOON).await;
    world.client.delete(&format!("/v1/backups/{}", id(&copies[0])), None).await.unwrap();
    assert_eq!(world.get("/v1/backups").await["items"], json!([]));
}

#[tokio::test]
async fn nothing_is_emptied_if_its_promised_copy_fails() {
    let world = World::with_replication(1, QUICK_SYNC).await;
    world.ask(0, &["SET", "a", "1"]);
    let dissolve = json!({ "kind": "dissolve" });
    let accept = preview(&world, &dissolve, json!({})).await["consent_needed"].take();
    let plan = id(&world
        .post(PLANS, &json!({ "intent": dissolve, "plan": { "accept": accept, "start": false } }))
        .await);
    world.ask(0, &["ACL", "SETUSER", "default", "-psync", "-dump"]);

    world.post(&format!("/v1/plans/{plan}/start"), &json!({})).await;
    assert_eq!(ends(&world, &plan, "failed", SOON).await["error"]["code"], "no_safety_copy");
    assert_eq!(world.ask(0, &["GET", "a"]), "1");
}

#[tokio::test]
async fn the_last_writes_of_a_former_primary_are_salvaged() {
    let mut world = World::with_replication(2, QUICK_SYNC).await;
    let (old, replicas) = shards(&world).await.remove(0);
    world.ask(old, &["EVAL", "for n = 1, 1000 do redis.call('SET', n, n) end", "0"]);
    world.ask(old, &["SET", "shared", "1"]);
    world.answers(replicas[0], &["GET", "shared"], "1", SOON).await;
    tokio::time::sleep(SOON / 10).await;
    world.ask(replicas[0], &["CONFIG", "SET", "masteruser", "nobody"]);
    world.ask(replicas[0], &["CONFIG", "SET", "masterauth", "wrong"]);
    world.ask(old, &["CLIENT", "KILL", "TYPE", "replica"]);
    (0..3).for_each(|_| _ = world.ask(old, &["INCR", "unreplicated"]));

    world.nodes[old].signal(Signal::STOP).unwrap();
    phase(&world, "down").await;
    let force = json!({ "kind": "failover", "method": "force" });
    let accept = preview(&world, &force, json!({})).await["consent_needed"].take();
    carry_out(&world, &json!({ "intent": force, "plan": { "accept": accept } })).await;
    world.nodes[old].signal(Signal::CONT).unwrap();
    world.has_role(old, "slave", SOON).await;

    let salvage = world.first_of("/v1/backups?kind=salvage", SOON).await;
    let commands = world
        .client
        .send(reqwest::Method::GET, &format!("/v1/backups/{}/commands", id(&salvage)), None, None)
        .await
        .unwrap();
    assert_eq!(
        (String::from_utf8_lossy(&commands).matches("unreplicated").count(), &salvage["commands"]),
        (3, &json!(3))
    );
    world
        .shows("/v1/topologies/orders/incidents", SOON, |all| {
            all["items"].as_array().unwrap().iter().any(|one| one["lost"]["commands"] == 3)
        })
        .await;
}

#[tokio::test]
async fn guard_a_safety_copy_is_used_through_an_instance_with_another_disk() {
    let mut world = World::with_replication(1, QUICK_SYNC).await;
    // Random bytes do not compress, so the copy takes several chunks.
    let fill = "for key = 1, 100 do local bytes = {} for i = 1, 15000 do bytes[i] = struct.pack('I4', math.random(2^31 - 1)) end redis.call('SET', key, table.concat(bytes)) end";
    world.ask(0, &["EVAL", fill, "0"]);
    let digest = ["EVAL", "return redis.sha1hex(redis.call('GET', '100'))", "0"];
    let before = world.ask(0, &digest);
    let dissolve = json!({ "kind": "dissolve" });
    let consent = preview(&world, &dissolve, json!({})).await["consent_needed"].take();
    carry_out(&world, &json!({ "intent": dissolve, "plan": { "accept": consent } })).await;
    let copy = id(&world.first_of("/v1/backups?kind=safety", SOON).await);

    // The second instance takes the new topology while the first is stopped, and so has to do the restore.
    let second = world.another_server().await;
    world.client = crate::support::world::client_of(&second);
    world.server.kill9();
    world.create(&world.replication("again", 0..1)).await;
    world.server.restart().await.unwrap();
    let intent = json!({ "intent": { "kind": "restore", "backup": copy } });
    let previewed = async || world.client.post("/v1/topologies/again/plans/preview", &intent).await;
    crate::support::until_so("the first instance is back", SOON, previewed, Result::is_ok)
        .await
        .unwrap();
    restore(&world, "again", json!({ "backup": copy })).await;
    assert_eq!((world.ask(0, &["DBSIZE"]), world.ask(0, &digest)), ("100".to_owned(), before));

    world.client.delete(&format!("/v1/backups/{copy}"), None).await.unwrap();
    let files = super::archives::files_below(world.folder.path());
    assert!(!files.iter().any(|file| file.to_string_lossy().contains(&copy)), "{files:?}");
}
