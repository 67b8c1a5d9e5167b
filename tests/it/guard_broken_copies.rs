//! A move by copy breaks off at each of its batches of commands, or is meddled with before its switch.

use std::collections::BTreeMap;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use reeve::domain::execution::standstill::Standstill;
use reeve::domain::gate::Permit;
use reeve::domain::model::backup::Position;
use reeve::domain::model::slot_moves::LargeKeys;
use reeve::domain::model::{Address, Capabilities, SlotSet};
use reeve::domain::observed::{Observation, Sighting};
use reeve::domain::steps::SettleCopies;
use reeve::domain::steps::move_slots::End;
use reeve::fleet::redis::{AllowedRanges, RedisFleet, Timeouts};
use reeve::fleet::{Fleet, LookOptions, Target};
use reeve_data::connection::{Connection, Nodes};
use reeve_data::mover::{DirectTransfer, Keeper, Moved, SlotMove, settle};
use tokio::task::block_in_place;
use tokio_util::sync::CancellationToken;

use crate::moves::none_is_open;
use crate::moves_by_copy::{orders, tags};
use crate::support::orders::shards;
use crate::support::world::redis_cli;

struct Meddler<'a> {
    runtime: tokio::runtime::Handle,
    sends_left: Arc<AtomicI64>,
    before_switch: &'a (dyn Fn() + Sync),
}

/// A socket that breaks, like all others, once so many writes have been made.
struct Doomed(tokio::net::TcpStream, Arc<AtomicI64>);

impl tokio::io::AsyncRead for Doomed {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut tokio::io::ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(context, buffer)
    }
}

impl tokio::io::AsyncWrite for Doomed {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        if self.1.fetch_sub(1, Ordering::Relaxed) <= 0 {
            return Poll::Ready(Err(io::ErrorKind::BrokenPipe.into()));
        }
        Pin::new(&mut self.0).poll_write(context, bytes)
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }
}

impl Nodes for Meddler<'_> {
    fn connect(&self, node: &Address) -> reeve_data::Result<Connection> {
        let socket = self.runtime.block_on(tokio::net::TcpStream::connect(node.to_string()))?;
        socket.set_nodelay(true)?;
        let socket = Box::new(Doomed(socket, self.sends_left.clone()));
        Ok(Connection::new(
            node.clone(),
            socket,
            BTreeMap::new(),
            self.runtime.clone(),
            CancellationToken::new(),
        ))
    }
}

impl Keeper for Meddler<'_> {
    fn has_time(&self) -> bool {
        true
    }

    fn unobserved(&self, switch: &mut dyn FnMut() -> Moved) -> Moved {
        (self.before_switch)();
        switch()
    }

    fn note_keys_left(&self, _: u64) {}

    fn note_moved(&self, _: usize, _: u64) {}

    fn begin_backlog(&self, _: &mut Connection) -> reeve_data::Result<()> {
        unreachable!("a primary with a replica has one")
    }

    fn begin_snapshot(&self, _: &mut Connection) -> reeve_data::Result<Position> {
        unreachable!("no key is big")
    }
}

async fn look(nodes: [&Address; 2]) -> Observation {
    let fleet = RedisFleet::new(Timeouts::default(), AllowedRanges::default(), reeve::clock::now);
    let mut seen = Observation::default();
    for node in nodes {
        let target = Target {
            address: node.clone(),
            login: None,
            replication: None,
            users: Arc::default(),
            tls: None,
            fence: None,
        };
        let report = fleet.look(&target, &LookOptions::default()).await.unwrap();
        seen.nodes.insert(node.clone(), Sighting::Seen(Box::new(report)));
    }
    seen
}

#[tokio::test(flavor = "multi_thread")]
async fn a_copy_that_breaks_off_anywhere_leaves_each_key_once_and_current() {
    break_off_everywhere(false).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn so_does_a_copy_that_the_source_sends() {
    break_off_everywhere(true).await;
}

async fn break_off_everywhere(copies_directly: bool) {
    let mut world = orders(None, 1, &[("repl-diskless-sync-delay", "0")], 0).await;
    let all = shards(&world).await;
    world.server.kill9();
    let [one, other]: [Address; 2] =
        [0, 1].map(|shard| world.nodes[all[shard].0].address().parse().unwrap());
    let replica_of = |primary: &Address| -> Address {
        let shard = usize::from(*primary == other);
        world.nodes[all[shard].1[0]].address().parse().unwrap()
    };
    let (slots, tag): (SlotSet, _) = ((0..10).collect(), tags(10).next().unwrap());
    let [kept, changed, deleted] =
        ["kept", "changed", "deleted"].map(|name| format!("{{{tag}}}{name}"));
    let meddler = |sends: i64, before_switch| Meddler {
        runtime: tokio::runtime::Handle::current(),
        sends_left: Arc::new(AtomicI64::new(sends)),
        before_switch,
    };
    let ask = |words: &[&str]| {
        redis_cli(one.port(), &[&["-c"], words].concat())
            .lines()
            .last()
            .unwrap_or_default()
            .to_owned()
    };
    let (writes, flushed_port) = (AtomicI64::new(0), AtomicI64::new(0));
    let write = || {
        ask(&["INCR", &changed]);
        ask(&["DEL", &deleted]);
        writes.fetch_add(1, Ordering::Relaxed);
        if let port @ 1.. = flushed_port.swap(0, Ordering::Relaxed) {
            redis_cli(port.try_into().unwrap(), &["FLUSHALL"]);
        }
    };
    for sends in -1.. {
        writes.store(0, Ordering::Relaxed);
        assert_eq!(ask(&["MSET", &kept, "kept", &changed, "0", &deleted, "there"]), "OK");
        let seen = look([&one, &other]).await;
        let mut ends = [&one, &other]
            .map(|node| End { address: node.clone(), id: seen.view(node).unwrap().my_id.clone() });
        ends.sort_by_key(|end| !seen.view(&end.address).unwrap().my_slots().contains(0));
        let [source, target] = ends;
        // The first time nothing breaks, but the target is flushed.
        flushed_port
            .store(if sends < 0 { target.address.port().into() } else { 0 }, Ordering::Relaxed);
        let doomed = meddler(if sends < 0 { i64::MAX } else { sends }, &write);
        let permit = Permit::for_tests([&source.address, &target.address]);
        let order = SlotMove {
            nodes: &doomed,
            permit: permit.clone(),
            keeper: &doomed,
            source: source.clone(),
            target: target.clone(),
            slots: slots.clone(),
            target_server: Capabilities::oldest(),
            tapped: source.address.clone(),
            forks: None,
            source_replicas: vec![],
            target_replicas: vec![replica_of(&target.address)],
            direct: copies_directly.then(|| DirectTransfer {
                address: target.address.clone(),
                login: None,
                standstill: Standstill::of(15_000, false),
            }),
            max_latency_ms: 5,
            room: None,
            tolerates_evictions: false,
            moves_first_slot_alone: false,
            large: LargeKeys::default(),
            spool_folder: std::env::temp_dir(),
        };
        let moved = block_in_place(|| order.run());
        // A pause that nobody has ended.
        tokio::time::sleep(Duration::from_millis(400)).await;
        if moved.is_err() {
            let step = SettleCopies {
                from: Some(source),
                to: Some(target),
                awaited: vec![],
                slots: slots.clone(),
                has_new_target: false,
                deletes: true,
                copies_directly,
                marks: vec![],
            };
            let settlements = step.settlements(&look([&one, &other]).await);
            block_in_place(|| settle(&meddler(i64::MAX, &write), &permit, &settlements, &|_| {}))
                .unwrap();
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        let written = writes.load(Ordering::Relaxed);
        let values = [&kept, &changed, &deleted].map(|key| ask(&["GET", key]));
        assert_eq!(
            values,
            ["kept", &written.to_string(), if written > 0 { "" } else { "there" }],
            "after {sends}: {moved:?}"
        );
        let keys: i64 =
            (0..6).map(|node| world.ask(node, &["DBSIZE"]).parse::<i64>().unwrap()).sum();
        assert_eq!(keys, 2 * (3 - written), "after {sends}: {moved:?}");
        none_is_open(&world);
        if moved.is_ok() {
            assert!(sends > 30, "{sends}");
            break;
        }
    }
}
