//! What the adapter promises of conversing with real nodes while slots move.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::slice;
use std::sync::Arc;
use std::time::{Duration, Instant};

use reeve::domain::execution::node_requests::{
    ConnectionPurpose, JobState, Key, NodeAnswer, NodeRequest, SlotJob, SlotState,
};
use reeve::domain::gate::NodeCommand;
use reeve::domain::model::credential::Credential;
use reeve::domain::model::id::TopologyId;
use reeve::domain::model::lease::LeaseToken;
use reeve::domain::model::node::{Address, ClusterNodeId};
use reeve::fleet::{Fleet, FleetError, Recipient, Target};

use crate::contract::bench::{Bench, World};
use crate::contract::cluster::joined;
use crate::fleet::deafened;
use crate::support::world::redis_cli;
use crate::support::{until, until_so};

const HALVES: [&str; 2] = ["0-8191", "8192-16383"];

/// Two nodes, each with half of the slots, and their identities.
struct Pair {
    bench: Bench,
    ids: Vec<ClusterNodeId>,
}

impl Pair {
    async fn of(world: World) -> Self {
        let bench = joined(world, &HALVES).await;
        let ids = vec![bench.id(0).await, bench.id(1).await];
        for node in 0..2 {
            bench.until_view(node, "serves", |view| view.state_ok).await;
        }
        Self { bench, ids }
    }

    async fn say(&self, node: usize, requests: &[NodeRequest]) -> Vec<NodeAnswer> {
        self.ask(&self.bench.target(node), node, ConnectionPurpose::Control, requests)
            .await
            .unwrap()
    }

    /// One request, one answer.
    async fn one(&self, node: usize, request: NodeRequest) -> NodeAnswer {
        self.say(node, &[request]).await.remove(0)
    }

    async fn ask(
        &self,
        target: &Target,
        node: usize,
        purpose: ConnectionPurpose,
        requests: &[NodeRequest],
    ) -> Result<Vec<NodeAnswer>, FleetError> {
        pipeline(self.bench.fleet(), target, &self.ids[node], purpose, requests).await
    }

    fn migrate(&self, keys: &[Key]) -> NodeRequest {
        NodeRequest::Migrate {
            to: self.bench.address(1),
            keys: keys.to_vec(),
            within_ms: 5000,
            replace: true,
        }
    }

    fn set(&self, slot: u16, state: fn(ClusterNodeId) -> SlotState, node: usize) -> NodeRequest {
        NodeRequest::SetSlot { slot, state: state(self.ids[node].clone()) }
    }

    /// Says something to a node past the fleet.
    fn cli(&self, node: usize, words: &[&str]) -> String {
        redis_cli(self.bench.address(node).port(), words)
    }
}

const WITHIN: Duration = Duration::from_secs(5);

async fn pipeline(
    fleet: &dyn Fleet,
    target: &Target,
    identity: &ClusterNodeId,
    purpose: ConnectionPurpose,
    requests: &[NodeRequest],
) -> Result<Vec<NodeAnswer>, FleetError> {
    fleet
        .pipeline(
            &Recipient { target, purpose, identity, within: WITHIN },
            NodeCommand::by_hand(requests),
        )
        .await
}

/// A bulk of any bytes to a node, past the fleet; the first line of the answer, and the bulk in it.
fn raw(node: &Address, words: &[&[u8]]) -> (String, Vec<u8>) {
    let mut stream = TcpStream::connect((node.host(), node.port())).unwrap();
    let mut packed = format!("*{}\r\n", words.len()).into_bytes();
    for word in words {
        packed.extend(format!("${}\r\n", word.len()).bytes());
        packed.extend(*word);
        packed.extend(b"\r\n");
    }
    stream.write_all(&packed).unwrap();
    let (mut reader, mut line) = (BufReader::new(stream), String::new());
    reader.read_line(&mut line).unwrap();
    let length = line.strip_prefix('$').and_then(|length| length.trim().parse().ok());
    let mut bulk = vec![0; length.unwrap_or(0)];
    reader.read_exact(&mut bulk).unwrap();
    (line.trim().to_owned(), bulk)
}

/// Of slot 0, like all keys here.
fn key(name: &[u8]) -> Key {
    Key([b"{06S}", name].concat())
}

fn words(answer: &NodeAnswer) -> String {
    match answer {
        NodeAnswer::Refused { code, message } => format!("{code} {message}"),
        other => format!("{other:?}"),
    }
}

async fn a_slot_moves(world: World) {
    let pair = Pair::of(world).await;
    let (source, target) = (pair.bench.address(0), pair.bench.address(1));
    let binary = key(b"\0\xff\r\n$5");
    let large: Vec<u8> = (0..1 << 20).map(|n: u32| n.to_le_bytes()[0]).collect();
    let value = |n: usize| if n == 0 { large.as_slice() } else { b"value" };
    let mut keys = vec![binary.clone()];
    keys.extend((1..300).map(|n| key(n.to_string().as_bytes())));
    for (n, key) in keys.iter().enumerate() {
        assert_eq!(raw(&source, &[b"SET", &key.0, value(n)]).0, "+OK");
    }

    let set = |state, node| pair.set(0, state, node);
    assert_eq!(pair.one(1, set(SlotState::Importing, 0)).await, NodeAnswer::Done);
    let gone = key(b"gone");
    let list = NodeRequest::ListKeys { slot: 0, at_most: 1000 };
    let opened = [
        set(SlotState::Migrating, 1),
        list.clone(),
        NodeRequest::CountKeys { slot: 0 },
        NodeRequest::Size { key: gone.clone() },
        NodeRequest::TypeOf { key: gone.clone() },
        pair.migrate(slice::from_ref(&gone)),
        NodeRequest::TypeOf { key: binary.clone() },
        NodeRequest::Size { key: binary.clone() },
    ];
    let mut answers = pair.say(0, &opened).await;
    let Some(NodeAnswer::Number(size)) = answers.pop() else { panic!("{answers:?}") };
    assert!((1 << 20..3 << 20).contains(&size), "{size}");
    let NodeAnswer::Keys(listed) = answers.remove(1) else { panic!("{answers:?}") };
    let sorted = |keys: &[Key]| keys.iter().cloned().collect::<BTreeSet<_>>();
    assert_eq!(sorted(&listed), sorted(&keys));
    let nothing = || NodeAnswer::Nothing;
    let text = NodeAnswer::Text("string".to_owned());
    let expected =
        [NodeAnswer::Done, NodeAnswer::Number(300), nothing(), nothing(), nothing(), text];
    assert_eq!(answers, expected);

    let all = [pair.migrate(&[listed, vec![gone]].concat()), list];
    let moved = pair.ask(&pair.bench.target(0), 0, ConnectionPurpose::Bulk, &all).await.unwrap();
    assert_eq!(moved, [NodeAnswer::Done, NodeAnswer::Keys(Vec::new())]);
    assert_eq!(pair.one(1, set(SlotState::Node, 1)).await, NodeAnswer::Done);
    assert_eq!(pair.one(0, set(SlotState::Node, 1)).await, NodeAnswer::Done);
    for (n, key) in keys.iter().enumerate() {
        assert!(raw(&target, &[b"GET", &key.0]).1 == value(n), "{key}");
    }
    let view = pair.bench.view(0).await;
    assert!(view.open.is_empty() && !view.my_slots().contains(0), "{view:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_slot_moves_on_redis_7_0() {
    a_slot_moves(World::redis_7_0()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_slot_moves_on_redis_6_2() {
    a_slot_moves(World::redis_6_2()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_slot_moves_on_valkey_9() {
    a_slot_moves(World::valkey_9()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refusals_stand_among_the_answers() {
    let pair = Pair::of(World::redis_7_0()).await;
    assert!(pair.say(0, &[]).await.is_empty());
    pair.bench.put(0, key(b"x").to_string().as_str()).unwrap();
    let nobody = ClusterNodeId("0".repeat(40));
    let batch = [
        NodeRequest::CountKeys { slot: 0 },
        pair.set(0, SlotState::Importing, 1),
        NodeRequest::Ping,
        pair.set(9000, SlotState::Migrating, 1),
        NodeRequest::SetSlot { slot: 0, state: SlotState::Node(nobody) },
        pair.set(0, SlotState::Node, 1),
        NodeRequest::RestoreFunctions(b"nonsense".to_vec()),
        NodeRequest::SlotJobs,
        pair.migrate(&[key(b"x")]),
        NodeRequest::CountKeys { slot: 0 },
    ];
    let answers = pair.say(0, &batch).await;
    let expected = [
        "Number(1)",
        "ERR I'm already the owner of hash slot 0",
        "Done",
        "ERR I'm not the owner of hash slot 9000",
        "ERR Unknown node",
        "ERR Can't assign hashslot 0 to a different node while I still hold keys",
        "ERR DUMP payload version or checksum are wrong",
        "ERR unknown subcommand 'GETSLOTMIGRATIONS'",
        "ERR Target instance replied with error: MOVED 0 127.0.0.1:",
        "Number(1)",
    ];
    assert_eq!(answers.len(), expected.len());
    for (answer, expected) in answers.iter().zip(expected) {
        assert!(words(answer).starts_with(expected), "{answer:?} is not {expected}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn only_whoever_is_meant_hears_anything() {
    let pair = Pair::of(World::redis_7_0()).await;
    let target = pair.bench.target(0);
    let stable = [pair.set(5, SlotState::Migrating, 1)];
    let code = |outcome| match outcome {
        Err(FleetError::Rejected { code, .. }) => code,
        other => format!("{other:?}"),
    };
    for _ in 0..2 {
        assert_eq!(
            code(pair.ask(&target, 1, ConnectionPurpose::Control, &stable).await),
            "another_node"
        );
    }
    assert!(pair.bench.view(0).await.open.is_empty());
    pair.ask(&target, 0, ConnectionPurpose::Control, &stable).await.unwrap();
    assert_eq!(pair.bench.view(0).await.open.len(), 1);
    assert_eq!(
        code(pair.ask(&target, 1, ConnectionPurpose::Control, &stable).await),
        "another_node"
    );

    // Whoever was quiet for a while is asked again.
    pair.ask(&target, 0, ConnectionPurpose::Control, &[NodeRequest::Ping]).await.unwrap();
    pair.cli(0, &["CLUSTER", "RESET", "HARD"]);
    tokio::time::sleep(Duration::from_millis(1100)).await;
    assert_eq!(
        code(pair.ask(&target, 0, ConnectionPurpose::Control, &[NodeRequest::Ping]).await),
        "another_node"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_connection_that_died_while_idle_costs_nothing() {
    let mut pair = Pair::of(World::redis_7_0()).await;
    assert_eq!(pair.one(0, NodeRequest::Ping).await, NodeAnswer::Done);
    tokio::time::sleep(Duration::from_millis(1100)).await;
    pair.bench.restart(0, true).await;
    assert_eq!(pair.one(0, NodeRequest::Ping).await, NodeAnswer::Done);
}

fn held(bench: &Bench, address: &str) -> Target {
    let fence = LeaseToken { topology: TopologyId(uuid::Uuid::from_u128(0x17)), token: 1 };
    Target { address: address.parse().unwrap(), fence: Some(fence), ..bench.target(0) }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_frozen_node_leaves_its_answers_unsure() {
    let mut pair = Pair::of(World::redis_7_0()).await;
    let target = held(&pair.bench, &pair.bench.address(0).to_string());
    for purpose in [ConnectionPurpose::Control, ConnectionPurpose::Confirmation(0)] {
        pair.ask(&target, 0, purpose, &[NodeRequest::Ping]).await.unwrap();
    }
    pair.bench.freeze(0);
    let within = Duration::from_millis(300);
    let recipient = Recipient {
        target: &target,
        purpose: ConnectionPurpose::Control,
        identity: &pair.ids[0],
        within,
    };
    let began = Instant::now();
    let unsure =
        pair.bench.fleet().pipeline(&recipient, NodeCommand::by_hand(&[NodeRequest::Ping])).await;
    assert!(matches!(unsure, Err(FleetError::Ambiguous { .. })), "{unsure:?}");
    assert!(began.elapsed() < Duration::from_millis(600), "{:?}", began.elapsed());
    for purpose in [ConnectionPurpose::Control, ConnectionPurpose::Bulk] {
        let began = Instant::now();
        let recipient = Recipient { purpose, ..recipient };
        let unsent = pair
            .bench
            .fleet()
            .pipeline(&recipient, NodeCommand::by_hand(&[NodeRequest::Ping]))
            .await;
        assert!(matches!(unsent, Err(FleetError::Unreachable { .. })), "{unsent:?}");
        assert!(began.elapsed() < Duration::from_millis(1500), "{:?}", began.elapsed());
    }
    pair.bench.thaw(0);
    pair.bench.fleet().fence(&target).await.unwrap();
    for purpose in
        [ConnectionPurpose::Control, ConnectionPurpose::Bulk, ConnectionPurpose::Confirmation(0)]
    {
        pair.ask(&target, 0, purpose, &[NodeRequest::Ping]).await.unwrap();
    }
    let clients = async || pair.cli(0, &["CLIENT", "LIST"]).matches("name=reeve:").count();
    until_so("only what is used is left", Duration::from_secs(5), clients, |now| *now == 4).await;
}

async fn what_must_not_run_late_is_dropped(world: World) {
    let mut pair = Pair::of(world).await;
    let name = key(b"a");
    raw(&pair.bench.address(0), &[b"SET", &name.0, b"old"]);
    let importing = [0, 1].map(|slot| pair.set(slot, SlotState::Importing, 0));
    assert_eq!(pair.say(1, &importing).await, [NodeAnswer::Done, NodeAnswer::Done]);
    let together = NodeRequest::TakeSlots { slots: vec![0, 1], itself: pair.ids[1].clone() };
    for (node, late) in
        [(1, together), (1, pair.set(1, SlotState::Node, 1)), (0, pair.migrate(&[name]))]
    {
        // An earlier claim has enlarged the server's buffer for this connection.
        let owned = pair.set([100, 9000][node], SlotState::Node, node);
        assert_eq!(pair.one(node, owned).await, NodeAnswer::Done);
        pair.bench.freeze(node);
        let recipient = Recipient {
            target: &pair.bench.target(node),
            purpose: ConnectionPurpose::Control,
            identity: &pair.ids[node],
            within: Duration::from_millis(200),
        };
        let unsure = pair
            .bench
            .fleet()
            .pipeline(&recipient, NodeCommand::by_hand(slice::from_ref(&late)))
            .await;
        assert!(matches!(unsure, Err(FleetError::Ambiguous { .. })), "{unsure:?}");
        pair.bench.thaw(node);
        tokio::time::sleep(Duration::from_millis(200)).await;
        assert_eq!(pair.cli(1, &["CLUSTER", "NODES"]).matches("-<-").count(), 2, "{late:?}");
        assert_eq!(pair.cli(1, &["DBSIZE"]), "0", "{late:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_wakes_up_claims_no_slots_and_overwrites_no_keys() {
    for world in [World::redis_6_2(), World::redis_7_0(), World::valkey_9()] {
        what_must_not_run_late_is_dropped(world).await;
    }
}

const DEAF: NodeRequest = NodeRequest::CountKeys { slot: 4711 };

fn deaf(pair: &Pair) -> Target {
    held(&pair.bench, &deafened(pair.bench.address(0).port(), b"4711").to_string())
}

#[tokio::test(flavor = "multi_thread")]
async fn after_a_fence_no_lost_batch_runs_any_more() {
    let pair = Pair::of(World::redis_7_0()).await;
    let target = deaf(&pair);
    let clients = || {
        let list = pair.cli(0, &["CLIENT", "LIST"]);
        let ours = list.lines().filter(|line| line.contains("name=reeve:"));
        ours.filter_map(|line| Some(line.split(' ').next()?.to_owned())).collect::<BTreeSet<_>>()
    };
    let within = Duration::from_millis(200);
    let recipient =
        |purpose| Recipient { target: &target, purpose, identity: &pair.ids[0], within };
    let fleet = pair.bench.fleet();
    fleet.fence(&target).await.unwrap();
    // One batch is late, nobody waits any more for another.
    let (late, forsaken) = (
        recipient(ConnectionPurpose::Control),
        Recipient { within: WITHIN, ..recipient(ConnectionPurpose::Bulk) },
    );
    for recipient in [&late, &forsaken, &recipient(ConnectionPurpose::Confirmation(0))] {
        fleet.pipeline(recipient, NodeCommand::by_hand(&[NodeRequest::Ping])).await.unwrap();
    }
    let before = clients();
    assert_eq!(before.len(), 4);
    let unsure = fleet.pipeline(&late, NodeCommand::by_hand(&[DEAF])).await;
    assert!(matches!(unsure, Err(FleetError::Ambiguous { .. })), "{unsure:?}");
    let dropped =
        tokio::time::timeout(within, fleet.pipeline(&forsaken, NodeCommand::by_hand(&[DEAF])))
            .await;
    dropped.unwrap_err();
    assert_eq!(clients(), before);
    fleet.fence(&target).await.unwrap();
    let after = clients();
    assert_eq!((after.len(), after.intersection(&before).count()), (2, 1), "{before:?} {after:?}");
    fleet
        .pipeline(
            &recipient(ConnectionPurpose::Confirmation(0)),
            NodeCommand::by_hand(&[NodeRequest::Ping]),
        )
        .await
        .unwrap();
    assert_eq!(clients(), after, "a connection that lost nothing goes on");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_lane_waits_for_another() {
    let pair = Pair::of(World::redis_7_0()).await;
    let target = deaf(&pair);
    let bulk = async {
        let began = Instant::now();
        let within = Duration::from_secs(2);
        let recipient = Recipient {
            target: &target,
            purpose: ConnectionPurpose::Bulk,
            identity: &pair.ids[0],
            within,
        };
        let unsure = pair.bench.fleet().pipeline(&recipient, NodeCommand::by_hand(&[DEAF])).await;
        assert!(matches!(unsure, Err(FleetError::Ambiguous { .. })), "{unsure:?}");
        assert!(began.elapsed() >= within);
    };
    let others = async {
        tokio::time::sleep(Duration::from_millis(300)).await;
        let began = Instant::now();
        for purpose in [ConnectionPurpose::Control, ConnectionPurpose::Confirmation(0)] {
            pair.ask(&target, 0, purpose, &[NodeRequest::Ping]).await.unwrap();
        }
        pair.bench.fleet().look(&target, &Default::default()).await.unwrap();
        pair.bench.fleet().send(&target, NodeCommand::by_hand(&[])).await.unwrap();
        pair.bench.fleet().fence(&target).await.unwrap();
        assert!(began.elapsed() < Duration::from_secs(1), "{:?}", began.elapsed());
    };
    tokio::join!(bulk, others);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_key_is_handed_over_with_the_topologys_login() {
    let pair = Pair::of(World::redis_7_0()).await;
    for node in 0..2 {
        pair.cli(node, &["ACL", "SETUSER", "mover", "on", ">pass word", "+@all", "~*", "&*"]);
        pair.cli(node, &["ACL", "SETUSER", "default", "-restore-asking"]);
    }
    pair.bench.put(0, key(b"x").to_string().as_str()).unwrap();
    let login = |password: &str| {
        let login = Credential::new(Some("mover".to_owned()), password.to_owned());
        Target { login: Some(Arc::new(login)), ..pair.bench.target(0) }
    };
    let batch = [pair.set(0, SlotState::Migrating, 1), pair.migrate(&[key(b"x")])];
    pair.one(1, pair.set(0, SlotState::Importing, 0)).await;
    let without = pair.say(0, &batch).await;
    assert!(words(&without[1]).contains("replied with error: NOPERM"), "{without:?}");
    let wrong = pair.ask(&login("wrong"), 0, ConnectionPurpose::Control, &batch).await;
    assert!(
        matches!(&wrong, Err(FleetError::Rejected { code, .. }) if code == "WRONGPASS"),
        "{wrong:?}"
    );
    let moved = pair.ask(&login("pass word"), 0, ConnectionPurpose::Control, &batch).await.unwrap();
    assert_eq!(moved, [NodeAnswer::Done, NodeAnswer::Done]);
}

#[tokio::test(flavor = "multi_thread")]
async fn functions_are_copied() {
    let pair = Pair::of(World::redis_7_0()).await;
    let library = "#!lua name=mine\nredis.register_function('f', function() return 1 end)";
    assert_eq!(pair.cli(0, &["FUNCTION", "LOAD", library]), "mine");
    let NodeAnswer::Bytes(dump) = pair.one(0, NodeRequest::DumpFunctions).await else { panic!() };
    for _ in 0..2 {
        assert_eq!(
            pair.one(1, NodeRequest::RestoreFunctions(dump.clone())).await,
            NodeAnswer::Done
        );
    }
    assert!(pair.cli(1, &["FUNCTION", "LIST"]).contains("mine"));
    // One that has none says so in its own way, and it may be restored all the same.
    pair.cli(0, &["FUNCTION", "FLUSH"]);
    let NodeAnswer::Bytes(none) = pair.one(0, NodeRequest::DumpFunctions).await else { panic!() };
    assert_eq!(pair.one(1, NodeRequest::RestoreFunctions(none)).await, NodeAnswer::Done);
    assert!(pair.cli(1, &["FUNCTION", "LIST"]).contains("mine"));
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_valkey_9_moves_slots_by_itself() {
    let mut pair = Pair::of(World::valkey_9()).await;
    for n in 0..50 {
        pair.bench.put(0, key(format!("{n}").as_bytes()).to_string().as_str()).unwrap();
    }
    let jobs = async |node| match pair.one(node, NodeRequest::SlotJobs).await {
        NodeAnswer::Jobs(jobs) => jobs,
        other => panic!("{other:?}"),
    };
    let start = |slots: &str| NodeRequest::MigrateSlots {
        slots: slots.parse().unwrap(),
        to: pair.ids[1].clone(),
    };
    assert_eq!(jobs(0).await, []);
    assert_eq!(pair.one(0, start("0-10,20")).await, NodeAnswer::Done);
    let finished = |job: &SlotJob| job.state == JobState::Succeeded;
    until("the job is done", Duration::from_secs(10), async || {
        let both = (jobs(0).await, jobs(1).await);
        let done = both.0.iter().chain(&both.1).all(finished);
        if done { Ok(()) } else { Err(format!("{both:?}")) }
    })
    .await;
    let (given, taken) = (jobs(0).await.remove(0), jobs(1).await.remove(0));
    assert!(given.giving && given.other.as_ref() == Some(&pair.ids[1]), "{given:?}");
    assert!(!taken.giving && taken.other.as_ref() == Some(&pair.ids[0]), "{taken:?}");
    assert_eq!(given.name, taken.name, "one job, seen from both sides");
    assert_eq!(given.slots.to_string(), taken.slots.to_string(), "one job, seen from both sides");
    assert_eq!(pair.one(1, NodeRequest::CountKeys { slot: 0 }).await, NodeAnswer::Number(50));

    let refused = pair.one(0, start("0-10")).await;
    assert_eq!(words(&refused), "ERR Slots are not served by this node.");
    let begun = start("30-40");
    let again = start("40-41");
    pair.bench.freeze(1);
    assert_eq!(pair.one(0, begun).await, NodeAnswer::Done);
    let jobs = pair.say(0, &[NodeRequest::SlotJobs, again, NodeRequest::CancelSlotJobs]).await;
    let NodeAnswer::Jobs(running) = &jobs[0] else { panic!("{jobs:?}") };
    assert!(running.iter().any(|job| job.state == JobState::Running), "{running:?}");
    assert_eq!(words(&jobs[1]), "ERR I am already migrating slot 40.");
    assert_eq!(jobs[2], NodeAnswer::Done);
    pair.bench.thaw(1);
    let after = pair.say(0, &[NodeRequest::SlotJobs, NodeRequest::CancelSlotJobs]).await;
    let NodeAnswer::Jobs(ended) = &after[0] else { panic!("{after:?}") };
    let cancelled = ended.iter().filter(|job| job.state == JobState::Cancelled);
    assert_eq!(cancelled.map(|job| job.slots.to_string()).collect::<Vec<_>>(), ["30-40"]);
    assert_eq!(words(&after[1]), "ERR No migrations ongoing");
}
