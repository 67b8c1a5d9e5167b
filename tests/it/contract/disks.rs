//! What a node finds on its disk when it starts again.

use reeve::domain::model::node::Version;
use reeve::domain::observed::report::Report;
use reeve::domain::observed::role::Role;
use reeve::domain::steps::command::Verb;
use reeve_sim::DiskFile;

use super::bench::{Bench, World};
use super::lone::{follows, formed, level};
use super::single::set;

async fn restarted(bench: &mut Bench, node: usize, without: &[DiskFile]) -> Report {
    bench.restart_without(node, without).await;
    bench.until(node, "it has loaded", |report| !report.loading).await
}

async fn shut_down(bench: &Bench, node: usize) {
    // It may end before it answers.
    let _ = bench.try_send(node, &[Verb::Shutdown]).await;
    while bench.try_look(node).await.is_ok() {
        bench.pass(25).await;
    }
}

/// `SAVE` writes one. With save points time, `SHUTDOWN` and `FLUSHALL` do too.
pub async fn snapshots(world: World) {
    let mut bench = world.start_lone(1).await;
    bench.put(0, "saved").unwrap();
    bench.save(0).await;
    bench.put(0, "lost").unwrap();
    shut_down(&bench, 0).await;
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 1);

    bench.send(0, &[set("save", "3600 1"), Verb::ConfigRewrite]).await;
    bench.put(0, "lost").unwrap();
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 1);
    bench.put(0, "saved at the end").unwrap();
    shut_down(&bench, 0).await;
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 2);
    bench.send(0, &[Verb::FlushAll]).await;
    let started = restarted(&mut bench, 0, &[]).await;
    assert_eq!(started.keys, 0);

    bench.put(0, "saved in time").unwrap();
    bench.send(0, &[set("save", "1 1")]).await;
    bench
        .until(0, "it saves", |r| r.persistence.last_save_at > started.persistence.last_save_at)
        .await;
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 1);
    assert_eq!(restarted(&mut bench, 0, &[DiskFile::Snapshot]).await.keys, 0);
}

/// One has every write for as long as it is on, and whoever is to have one reads no snapshot.
pub async fn append_only_files(world: World) {
    let mut bench = world.start_lone(1).await;
    bench.put(0, "saved").unwrap();
    bench.save(0).await;
    bench.begin_appending(0).await;
    bench.put(0, "appended").unwrap();
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 2);
    bench.send(0, &[set("appendonly", "no")]).await;
    bench.put(0, "lost").unwrap();
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 2);
    assert_eq!(restarted(&mut bench, 0, &[DiskFile::AppendOnly]).await.keys, 0);
}

/// A full copy leaves a snapshot on the replica, and a snapshot knows its place in the history.
pub async fn histories_in_snapshots(world: World) {
    let mut bench = formed(world, 2).await;
    bench.send(1, &[Verb::ConfigRewrite]).await;
    bench.put(0, "second").unwrap();
    level(&bench, 2).await;
    let before = bench.look(0).await.replication;
    bench.save(0).await;
    bench.kill(0);
    let replica = restarted(&mut bench, 1, &[]).await;
    assert_eq!((replica.keys, &replica.replication.replid), (1, &before.replid));
    assert!(replica.replication.offset < before.offset);
    bench.kill(1);

    let primary = restarted(&mut bench, 0, &[]).await;
    assert_eq!(primary.keys, 2);
    assert_ne!(primary.replication.replid, before.replid);
    let remembers = bench.world.version >= Version::new(7, 0, 0);
    assert_eq!(primary.replication.offset >= before.offset, remembers);
    let history = primary.replication.before.map(|history| history.replid);
    assert_eq!(history, remembers.then_some(before.replid));
}

/// A replica that loses its config file leads, with its data; another server at its address has none.
pub async fn lost_config_files(world: World) {
    let mut bench = formed(world, 2).await;
    bench.send(1, &[set("maxmemory", "100mb"), Verb::ConfigRewrite]).await;
    let back = restarted(&mut bench, 1, &[DiskFile::Config]).await;
    assert_eq!((back.role, back.keys, back.memory.max_bytes), (Role::Primary, 1, 0));
    bench.send(1, &[Verb::ReplicaOf(bench.address(0))]).await;
    follows(&bench, 1, 0).await;
    bench.save(0).await;
    bench.replace_lone(0).await;
    assert_eq!(restarted(&mut bench, 0, &[]).await.keys, 0);
    bench.until(1, "it copies the other server", |r| r.keys == 0 && r.replication.link_up).await;
}
