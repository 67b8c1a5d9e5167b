//! S3, as MinIO speaks it.

use std::fs;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use chrono::Utc;
use reeve::servers::{Folder, Port, free_port};
use serde_json::{Value, json};

use super::archives::files_below;
use super::lanes::{Writers, assert_state_between};
use super::{KEY, QUICK_SYNC, RECOVERY, SOON, archive_continuously, restore, try_backup};
use crate::mishaps::found;
use crate::support::orders::{TOPOLOGY, problem_of};
use crate::support::world::World;
use crate::support::{assert_says, from_conda, until};

const LOOPBACK: (&str, &str) = ("REEVE_REPOSITORY_ALLOW_CIDRS", "127.0.0.0/8");

struct Minio {
    folder: Folder,
    ports: [Port; 2],
    process: Option<Child>,
}

impl Minio {
    async fn new() -> Self {
        let mut minio = Self {
            folder: Folder::fresh("reeve-minio").unwrap(),
            ports: [(); 2].map(|()| free_port().unwrap()),
            process: None,
        };
        fs::create_dir_all(minio.folder.join("data/backups")).unwrap();
        minio.start().await;
        minio
    }

    async fn start(&mut self) {
        let [address, console] =
            self.ports.each_ref().map(|port| format!("127.0.0.1:{}", port.number()));
        let mut command = Command::new(from_conda("minio-server", "minio"));
        command
            .args(["server", "--address", &address, "--console-address", &console])
            .arg(self.folder.join("data"));
        command.envs([
            ("MINIO_ROOT_USER", "reeve"),
            ("MINIO_ROOT_PASSWORD", "a-long-secret"),
            ("MINIO_UPDATE", "off"),
            ("MINIO_BROWSER", "off"),
            ("MINIO_CI_CD", "1"),
        ]);
        self.process = Some(
            command
                .env("HOME", self.folder.join("home"))
                .stdout(Stdio::null())
                .stderr(Stdio::null())
                .spawn()
                .unwrap(),
        );
        reeve::client::prepare_tls();
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        let ask = async || {
            client
                .get(format!("http://{address}/minio/health/cluster"))
                .send()
                .await?
                .error_for_status()
        };
        until("MinIO is ready", SOON, async || ask().await.map_err(|error| error.to_string()))
            .await;
    }

    fn stop(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.kill().unwrap();
            process.wait().unwrap();
        }
    }

    fn repository(&self) -> Value {
        let endpoint = format!("http://127.0.0.1:{}", self.ports[0].number());
        json!({ "name": "offsite", "url": "s3://backups/redis", "endpoint": endpoint, "access_key_id": "reeve", "secret_access_key": "a-long-secret" })
    }
}

impl Drop for Minio {
    fn drop(&mut self) {
        self.stop();
    }
}

async fn archiving_into(minio: &Minio) -> World {
    let mut world = World::with(&[KEY, LOOPBACK]).await;
    world.add_lone_nodes(1, QUICK_SYNC).await;
    world.create(&world.replication("orders", 0..1)).await;
    assert!(
        !world
            .post("/v1/repositories", &minio.repository())
            .await
            .to_string()
            .contains("a-long-secret")
    );
    archive_continuously(&world, json!({ "repository": "offsite" })).await;
    world
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_reeve_gets_the_data_back_from_the_bucket_and_the_key() {
    let minio = Minio::new().await;
    let mut old = archiving_into(&minio).await;
    let writers = Writers::start(&[old.nodes[0].port()]);
    tokio::time::sleep(Duration::from_secs(1)).await;
    let (lanes, stopped_at) = (writers.stop(), reeve::clock::now());
    let has_all = |recovery: &Value| {
        recovery["windows"][0]["to"].as_str().unwrap().parse::<chrono::DateTime<Utc>>().unwrap()
            >= stopped_at
    };
    old.shows(RECOVERY, SOON, has_all).await;
    old.server.kill9();

    let mut new = World::with(&[KEY, LOOPBACK]).await;
    new.add_lone_nodes(1, &[]).await;
    new.create(&new.replication("again", 0..1)).await;
    let mut wrong = minio.repository();
    wrong["secret_access_key"] = json!("another-secret");
    assert_eq!(
        problem_of(&new, "/v1/repositories", &wrong).await.code.unwrap(),
        "repository_failed"
    );
    new.post("/v1/repositories", &minio.repository()).await;
    assert_eq!(
        new.post("/v1/repositories/offsite/scan", &json!({})).await,
        json!({ "backups": 1, "timelines": 1, "unreadable": 0 })
    );
    restore(&new, "again", json!({ "from": "orders" })).await;
    assert_state_between(&[new.nodes[0].port()], &lanes, stopped_at, stopped_at);
}

#[tokio::test(flavor = "multi_thread")]
async fn long_ten_minutes_without_the_bucket_are_told_and_lose_nothing() {
    let mut minio = Minio::new().await;
    let world = archiving_into(&minio).await;
    let writers = Writers::start(&[world.nodes[0].port()]);
    minio.stop();
    assert_eq!(try_backup(&world, "orders", &json!({})).await["state"], "failed");
    tokio::time::sleep(Duration::from_mins(5)).await;
    let meanwhile = reeve::clock::now();
    assert_eq!(
        found(&world, "orders", "archive_gap").await["title"],
        "Writes are not being archived"
    );
    tokio::time::sleep(Duration::from_mins(5)).await;
    assert_eq!(world.get("/v1/events?types=node.suspect,node.down").await["items"], json!([]));
    minio.start().await;
    let lanes = writers.stop();
    let is_past = |until: &Value| {
        until.as_str().unwrap().parse::<chrono::DateTime<Utc>>().unwrap() > meanwhile
    };
    world.shows(RECOVERY, SOON * 3, |recovery| is_past(&recovery["windows"][0]["to"])).await;
    assert_eq!(world.get(TOPOLOGY).await["status"]["phase"], "steady");
    restore(&world, "orders", json!({ "at": meanwhile })).await;
    assert_state_between(
        &[world.nodes[0].port()],
        &lanes,
        meanwhile - chrono::TimeDelta::seconds(1),
        meanwhile,
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn age_and_zstd_open_a_backup_without_reeve() {
    let folder = Folder::fresh("reeve-repository").unwrap();
    let shell = |line: &str| {
        let path = format!(
            "{}:{}",
            from_conda("age", "age").parent().unwrap().display(),
            std::env::var("PATH").unwrap()
        );
        let output = Command::new("sh")
            .args(["-ec", line])
            .env("PATH", path)
            .current_dir(folder.join("."))
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    let recipient = shell("age-keygen -o mine.key 2>/dev/null; age-keygen -y mine.key");
    let root = folder.join("mounts");
    let mut world = World::with(&[("REEVE_REPOSITORY_DIR", root.to_str().unwrap())]).await;
    world.add_lone_nodes(1, QUICK_SYNC).await;
    world.create(&world.replication("orders", 0..1)).await;
    world.ask(0, &["MSET", "a", "1", "b", "2"]);
    let outside = problem_of(
        &world,
        "/v1/repositories",
        &json!({ "name": "share", "url": format!("file://{}", folder.join("other").display()) }),
    )
    .await;
    assert_says(&outside.errors[0].detail, "name a folder below");
    world.post("/v1/repositories", &json!({ "name": "share", "url": format!("file://{}/one", root.display()), "recipients": [recipient.trim()] })).await;
    assert_eq!(
        try_backup(&world, "orders", &json!({ "repository": "share" })).await["state"],
        "succeeded"
    );
    let file = files_below(&root)
        .into_iter()
        .find(|file| file.to_string_lossy().ends_with(".rdb.zst.age"))
        .unwrap();
    assert_says(
        &shell(&format!(
            "age -d -i mine.key {} | zstd -d > dump.rdb; redis-check-rdb dump.rdb",
            file.display()
        )),
        "2 keys read",
    );
}
