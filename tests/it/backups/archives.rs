//! What lies in a repository: encrypted, checked, limited, and deleted in time.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{QUICK_SYNC, SOON, back_up, begin_restore, try_backup};
use crate::mishaps::found;
use crate::support::assert_says;
use crate::support::orders::{PLANS, TOPOLOGY, problem_of, shards};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::world::World;

pub fn files_below(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    entries.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}

fn file_of(world: &World, backup: &Value) -> Option<PathBuf> {
    let is_it = |path: &PathBuf| path.to_string_lossy().contains(&format!("{}/shard-", id(backup)));
    files_below(&world.folder.join("reeve/data")).into_iter().find(is_it)
}

#[tokio::test]
async fn a_backup_from_a_replica_has_all_that_was_written_before_it() {
    let world = World::with_replication(2, QUICK_SYNC).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world.ask(replicas[0], &["CLIENT", "PAUSE", "2000", "WRITE"]);
    world.ask(primary, &["MSET", "a", "1", "b", "2"]);
    assert_eq!(back_up(&world, "orders").await["keys"], 2);
}

#[tokio::test]
async fn damage_is_told_and_touches_no_key() {
    let world = World::with_replication(1, QUICK_SYNC).await;
    world.ask(0, &["SET", "a-secret-name", "1"]);
    let [flipped, cut] = [back_up(&world, "orders").await, back_up(&world, "orders").await];
    for file in files_below(&world.folder.join("reeve/data")) {
        assert!(!String::from_utf8_lossy(&fs::read(file).unwrap()).contains("a-secret-name"));
    }
    let mut bytes = fs::read(file_of(&world, &flipped).unwrap()).unwrap();
    fs::write(file_of(&world, &cut).unwrap(), &bytes[..bytes.len() - 9]).unwrap();
    *bytes.iter_mut().nth_back(20).unwrap() ^= 1;
    fs::write(file_of(&world, &flipped).unwrap(), bytes).unwrap();

    let refusal =
        problem_of(&world, PLANS, &json!({ "intent": { "kind": "restore", "backup": cut["id"] } }))
            .await;
    assert_says(&refusal.detail.unwrap(), "shard-0");
    let plan = begin_restore(&world, "orders", json!({ "backup": flipped["id"] })).await;
    assert_eq!(ends(&world, &plan, "failed", SOON).await["error"]["code"], "restore_failed");
    assert_eq!(world.ask(0, &["GET", "a-secret-name"]), "1");
    for backup in [flipped, cut] {
        let checked = world
            .client
            .submit(&format!("/v1/backups/{}/verify", id(&backup)), &json!({}), Some(60))
            .await
            .unwrap();
        assert_eq!(checked["state"], "failed");
        assert_says(&checked["error"], "shard-0");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_full_repository_is_told_and_a_missing_backup_is_a_risk() {
    let mut world = World::with(&[("REEVE_LOCAL_BUDGET", "100kb")]).await;
    world.add_lone_nodes(1, &[("appendonly", "yes")]).await;
    world.create(&world.replication("orders", 0..1)).await;
    world.ask(0, &["EVAL", "for n = 1, 20000 do redis.call('SET', redis.sha1hex(n), n) end", "0"]);
    found(&world, "orders", "no_backup").await;
    let person = Person::of(&world);
    person.says("backup orders --schedule never --yes").ends(1).tells(&["0 2 * * *"]);
    person.says("backup orders --keep 3d --yes").ends(0);
    assert_says(&found(&world, "orders", "overdue_backup").await["detail"], "REEVE_LOCAL_BUDGET");
    let preview =
        world.post(&format!("{PLANS}/preview"), &json!({ "intent": { "kind": "dissolve" } })).await;
    assert_says(&preview["hazards"], "No copy can be kept");
    assert_eq!(world.get(TOPOLOGY).await["status"]["phase"], "steady");
    assert_eq!(
        world.ask(0, &["CONFIG", "GET", "repl-diskless-sync-delay"]),
        "repl-diskless-sync-delay\n5"
    );
    assert_says(&world.metrics().await, r#"reeve_backups_total{kind="scheduled",state="failed"}"#);
}

#[tokio::test]
async fn guard_old_backups_go_and_the_last_good_one_stays() {
    let world = World::with_lone_nodes(1, QUICK_SYNC).await;
    world.create_with(world.replication("orders", 0..1), "backup", json!({ "keep": "1m" })).await;
    let first = world.first_of("/v1/backups?kind=scheduled&state=succeeded", SOON).await;
    let last = back_up(&world, "orders").await;
    world.shows("/v1/backups", SOON * 3, |all| all["items"].as_array().unwrap().len() == 1).await;
    tokio::time::sleep(SOON * 2).await;
    assert_eq!(world.get("/v1/backups").await["items"][0]["id"], last["id"]);
    assert!(file_of(&world, &first).is_none() && file_of(&world, &last).is_some());
}

#[tokio::test]
async fn guard_a_scan_by_another_reeve_deletes_nothing() {
    let folder = reeve::servers::Folder::fresh("reeve-repository").unwrap();
    let root = folder.join("mounts");
    let settings = [("REEVE_REPOSITORY_DIR", root.to_str().unwrap()), super::KEY];
    let (mut first, second) = (World::with(&settings).await, World::with(&settings).await);
    let repository = json!({ "name": "share", "url": format!("file://{}", root.display()) });
    first.post("/v1/repositories", &repository).await;
    first.add_lone_nodes(1, QUICK_SYNC).await;
    first
        .create_with(
            first.replication("orders", 0..1),
            "backup",
            json!({ "keep": "1m", "repository": "share" }),
        )
        .await;
    first.first_of("/v1/backups?state=succeeded", SOON).await;
    first.server.kill9();
    second.post("/v1/repositories", &repository).await;
    assert_eq!(second.post("/v1/repositories/share/scan", &json!({})).await["backups"], 1);
    tokio::time::sleep(SOON * 3).await;
    assert!(files_below(&root).iter().any(|file| file.to_string_lossy().contains("shard-0")));
}

#[tokio::test]
async fn instances_with_two_folders_take_no_schedule_into_local() {
    let mut world = World::with_replication(1, QUICK_SYNC).await;
    assert!(try_backup(&world, "orders", &json!({})).await["host"].is_string());
    let _other = world.another_server().await;
    let mut spec = world.get(TOPOLOGY).await["spec"].take();
    spec["backup"] = json!({});
    let body = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
    let preview = async || {
        world
            .client
            .post(&format!("{PLANS}/preview"), &body)
            .await
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default()
    };
    crate::support::until_so("it is refused", SOON, preview, |why| {
        why.contains("another folder `local`")
    })
    .await;
}
