//! Backups elsewhere can be opened after the loss of Reeve's machine.

use reeve::servers::Folder;
use serde_json::json;

use super::{KEY, QUICK_SYNC, SOON, restore};
use crate::mishaps::found;
use crate::support::assert_says;
use crate::support::world::World;
use crate::upkeep::reeve;

#[tokio::test]
async fn guard_a_generated_key_is_fetched_before_backups_depend_on_it() {
    let folder = Folder::fresh("reeve-repository").unwrap();
    let root = folder.join("mounts");
    let mounts = ("REEVE_REPOSITORY_DIR", root.to_str().unwrap());
    let mut first = World::with(&[mounts, KEY, ("REEVE_SECRET_KEY_GENERATED", "true")]).await;
    let repository = json!({ "name": "share", "url": format!("file://{}", root.display()) });
    let refusal = first.client.post("/v1/repositories", &repository).await.unwrap_err();
    assert_says(&format!("{refusal:?}"), "reeve secret-key");

    // A repository from before the key counted as generated goes on, with a finding.
    let mut earlier = first.another_server_with(&[("REEVE_SECRET_KEY_GENERATED", "false")]).await;
    let client = crate::support::world::client_of(&earlier);
    client.post("/v1/repositories", &repository).await.unwrap();
    earlier.kill9();
    first.add_lone_nodes(1, QUICK_SYNC).await;
    let mut body = first.replication("orders", 0..1);
    body["spec"]["backup"] = json!({ "repository": "share" });
    first.create(&body).await;
    found(&first, "orders", "unsaved_secret_key").await;

    let url = first.postgres.url();
    let (is_done, said) = reeve(&["secret-key"], &[("REEVE_DATABASE_URL", &url), KEY]);
    assert!(is_done, "{said}");
    let open = "/v1/findings?open=true&rule=unsaved_secret_key";
    first.shows(open, SOON * 2, |findings| findings["items"] == json!([])).await;
    let another = json!({ "name": "other", "url": format!("file://{}/other", root.display()) });
    first.post("/v1/repositories", &another).await;
    first.ask(0, &["SET", "a", "1"]);
    let backup = super::back_up(&first, "orders").await;
    first.server.kill9();

    let mut second = World::with(&[mounts, (KEY.0, said.lines().next().unwrap())]).await;
    second.post("/v1/repositories", &repository).await;
    second.post("/v1/repositories/share/scan", &json!({})).await;
    second.add_lone_nodes(1, QUICK_SYNC).await;
    second.create(&second.replication("again", 0..1)).await;
    restore(&second, "again", json!({ "backup": backup["id"] })).await;
    assert_eq!(second.ask(0, &["GET", "a"]), "1");
}
