//! What the command line does while a change is unfinished: Ctrl-C, and the exit status of `apply`.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use reeve::servers::Signal;
use rustix::process::{Pid, kill_process};

use crate::support::person::{Person, REEVE};
use crate::support::world::World;

#[tokio::test(flavor = "multi_thread")]
async fn ctrl_c_between_two_topologies_of_a_file_leaves_the_second_alone() {
    let mut world = World::with_lone_nodes(2, &[]).await;
    let person = Person::of(&world);
    let (first, second) = (world.replication("first", 0..1), world.replication("second", 1..2));
    person.writes("both.yaml", &format!("{first}\n---\n{second}\n"));
    // The second preview waits for this node.
    world.nodes[1].signal(Signal::STOP).unwrap();
    let mut apply = person.command(REEVE);
    let apply = apply.args(["apply", "-f", "both.yaml", "--yes"]).stdout(Stdio::piped());
    let mut apply = apply.spawn().unwrap();
    let mut lines = BufReader::new(apply.stdout.take().unwrap()).lines();
    assert!(lines.any(|line| line.unwrap() == "second: new"));
    kill_process(Pid::from_child(&apply), Signal::INT).unwrap();
    let status = apply.wait().unwrap();
    world.nodes[1].signal(Signal::CONT).unwrap();
    assert_eq!(status.code(), Some(130));
    person.says("status first").ends(0);
    person.says("fix second --apply all --yes").ends(1).tells(&["not_found"]);
}

/// A lone primary, and a free node whose sync from it would take a minute.
async fn primary_with_slow_syncs() -> World {
    let world = World::with_lone_nodes(2, &[]).await;
    world.create(&world.replication("orders", 0..1)).await;
    world.ask(0, &["SET", "key", "value"]);
    assert_eq!(world.ask(0, &["CONFIG", "SET", "rdb-key-save-delay", "60000000"]), "OK");
    world
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_does_not_succeed_while_a_repair_is_finishing_its_change() {
    let world = primary_with_slow_syncs().await;
    let person = Person::of(&world);
    person.writes("orders.yaml", &world.replication("orders", 0..2).to_string());
    person.says("apply -f orders.yaml --yes --no-wait").ends(0);
    person.says("cancel orders").ends(0);
    person.says("watch orders").ends(4);
    person.says("repair orders --yes --no-wait").ends(0);
    person.says("apply -f orders.yaml --dry-run").ends(4).tells(&["not yet as the file says"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dry_run_of_a_retry_shows_what_the_nodes_need_now() {
    let world = primary_with_slow_syncs().await;
    let person = Person::of(&world);
    person.says("resume orders --dry-run").ends(1);
    let mut body = world.replication("orders", 0..2);
    body["spec"]["settings"] = serde_json::json!({ "hz": "20" });
    person.writes("orders.yaml", &body.to_string());
    person.says("apply -f orders.yaml --yes --no-wait").ends(0);
    let has_setting = async || match world.ask(0, &["CONFIG", "GET", "hz"]) {
        told if told.ends_with("20") => Ok(()),
        told => Err(told),
    };
    crate::support::until("that step is done", std::time::Duration::from_secs(30), has_setting)
        .await;
    person.says("cancel orders").ends(0);
    person.says("watch orders").ends(4);
    assert_eq!(world.ask(0, &["CONFIG", "SET", "hz", "10"]), "OK");
    person.says("retry orders --dry-run").ends(0).tells(&["Set hz to 20"]);
}
