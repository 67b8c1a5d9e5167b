//! Plain clients behind an HAProxy that runs with the file that Reeve wrote.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::process::{Child, Command};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use reeve::servers::{Port, free_port};
use serde_json::{Value, json};

use crate::support::orders::{achieve, primary_and_two};
use crate::support::person::Person;
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{assert_says, until_so};

const SOON: Duration = Duration::from_secs(30);
const QUICK_SYNCS: [(&str, &str); 1] = [("repl-diskless-sync-delay", "0")];

struct Haproxy {
    folder: PathBuf,
    token: String,
    /// For writes, for reads and for its agent checks.
    ports: [Port; 3],
    /// The newest last.
    processes: Vec<Child>,
}

impl Haproxy {
    async fn start(world: &World) -> Self {
        let ports = std::iter::repeat_with(|| {
            let first = free_port().unwrap();
            let (second, third) = (first.number() + 1, first.number() + 2);
            Some([first, Port::claim(second)?, Port::claim(third)?])
        });
        let ports = ports.flatten().next().unwrap();
        let token = viewer_of(world, "orders").await;
        let folder = world.folder.path().to_owned();
        let mut haproxy = Self { folder, token, ports, processes: vec![] };
        haproxy.write_file(world).await;
        haproxy.run(&[]);
        haproxy
    }

    async fn write_file(&self, world: &World) {
        let line = format!("haproxy orders --port {}", self.ports[0].number());
        let print = async || Person::of(world).says(&line);
        let said = until_so("the port is announced", SOON, print, |said| said.status == 0).await;
        std::fs::write(self.folder.join("haproxy.cfg"), said.out).unwrap();
    }

    fn run(&mut self, arguments: &[String]) {
        let mut command = Command::new("setpriv");
        command.args(["--pdeathsig", "KILL", "/usr/sbin/haproxy", "-db", "-f", "haproxy.cfg"]);
        command.env("HAPROXY_RUN_DIR", &self.folder).env("REEVE_TOKEN", &self.token);
        self.processes.push(command.args(arguments).current_dir(&self.folder).spawn().unwrap());
    }

    /// As the manual says: with the state of the servers. Returns when the former process has ended.
    fn reload(&mut self) {
        let (mut socket, mut state) =
            (UnixStream::connect(self.folder.join("reeve.sock")).unwrap(), String::new());
        socket.write_all(b"show servers state\n").unwrap();
        socket.read_to_string(&mut state).unwrap();
        std::fs::write(self.folder.join("reeve.state"), state).unwrap();
        self.run(&["-sf".to_owned(), self.processes[0].id().to_string()]);
        self.processes.remove(0).wait().unwrap();
    }

    /// The node that a new client of the port for writes (0) or reads (1) reaches.
    fn reaches(&self, world: &World, port: usize) -> Option<usize> {
        let mut client = connect(self.ports[port].number())?;
        let port: u16 =
            redis::cmd("CONFIG").arg("GET").arg("port").query::<(String, u16)>(&mut client).ok()?.1;
        world.nodes.iter().position(|node| node.port() == port)
    }

    async fn comes_to_reach(&self, world: &World, port: usize, nodes: &[usize]) {
        let look = async || [(); 4].map(|()| self.reaches(world, port));
        let is_so =
            |all: &[Option<usize>; 4]| all.iter().all(|n| n.is_some_and(|n| nodes.contains(&n)));
        until_so(&format!("port {port} leads to {nodes:?}"), SOON, look, is_so).await;
    }
}

impl Drop for Haproxy {
    fn drop(&mut self) {
        for process in &mut self.processes {
            let _ = (process.kill(), process.wait());
        }
    }
}

fn connect(port: u16) -> Option<redis::Connection> {
    let client = redis::Client::open(("127.0.0.1", port)).unwrap();
    let connection = client.get_connection_with_timeout(SOON).ok()?;
    connection.set_read_timeout(Some(SOON)).unwrap();
    Some(connection)
}

/// A client that adds numbers to a set, and connects again only when its connection has ended.
struct Writer {
    stop: Arc<AtomicBool>,
    thread: std::thread::JoinHandle<(Vec<u64>, Duration)>,
}

impl Writer {
    fn start(haproxy: &Haproxy) -> Self {
        let (port, stop) = (haproxy.ports[0].number(), Arc::new(AtomicBool::new(false)));
        let stopped = stop.clone();
        let thread = std::thread::spawn(move || {
            let (mut acknowledged, mut gap, mut last) = (vec![], Duration::ZERO, Instant::now());
            let mut connection = None;
            for number in (0..).take_while(|_| !stopped.load(Ordering::Relaxed)) {
                std::thread::sleep(Duration::from_millis(2));
                connection = connection.or_else(|| connect(port));
                let Some(open) = &mut connection else { continue };
                match redis::cmd("SADD").arg("numbers").arg(number).exec(open) {
                    Ok(()) => {
                        acknowledged.push(number);
                        (gap, last) = (gap.max(last.elapsed()), Instant::now());
                    }
                    Err(error) if error.code().is_some() => {}
                    Err(_) => connection = None,
                }
            }
            (acknowledged, gap)
        });
        Self { stop, thread }
    }

    /// Goes on until a node has taken some more writes.
    async fn reaches(&self, world: &World, node: usize) {
        let count = async || world.ask(node, &["SCARD", "numbers"]).parse::<u64>().unwrap();
        let before = count().await;
        until_so("writes go on", SOON, count, |now| *now > before + 50).await;
    }

    /// What was acknowledged, and the longest time between two writes.
    fn stop(self) -> (Vec<u64>, Duration) {
        self.stop.store(true, Ordering::Relaxed);
        self.thread.join().unwrap()
    }
}

async fn viewer_of(world: &World, name: &str) -> String {
    let body = json!({ "name": name, "role": "viewer", "topologies": { "names": [name] } });
    world.post("/v1/tokens", &body).await["secret"].as_str().unwrap().to_owned()
}

/// `orders` on three nodes, and the discovery port.
async fn orders(failover: Value) -> (World, Port) {
    let port = free_port().unwrap();
    let listen = format!("127.0.0.1:{}", port.number());
    let mut world = World::with(&[("REEVE_DISCOVERY_LISTEN", &listen)]).await;
    world.add_lone_nodes(3, &QUICK_SYNCS).await;
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    (world, port)
}

fn check(port: &Port, words: &str) -> String {
    let mut stream = TcpStream::connect(("127.0.0.1", port.number())).unwrap();
    stream.write_all(format!("HAPROXY {words}\n").as_bytes()).unwrap();
    BufReader::new(stream).lines().next().unwrap().unwrap()
}

async fn fail_over(world: &World, to: usize) {
    achieve(world, json!({ "kind": "failover", "to": world.nodes[to].address() })).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_follow_the_primary_and_reads_go_to_replicas() {
    let (world, port) = orders(json!({ "mode": "off" })).await;
    let (primary, second, third) = primary_and_two(&world).await;
    let haproxy = Haproxy::start(&world).await;
    haproxy.comes_to_reach(&world, 0, &[primary]).await;
    haproxy.comes_to_reach(&world, 1, &[second, third]).await;
    let writer = Writer::start(&haproxy);
    writer.reaches(&world, primary).await;
    fail_over(&world, second).await;
    writer.reaches(&world, second).await;
    writer.stop();

    // Who may not see the topology learns nothing of it.
    let (node, stranger) = (world.nodes[second].address(), viewer_of(&world, "carts").await);
    assert_eq!(check(&port, &format!("orders write {node} {}", haproxy.token)), "up 100%");
    assert_eq!(
        check(&port, &format!("orders write {node} {stranger}")),
        check(&port, &format!("unknown write {node} {stranger}"))
    );
    for token in ["wrong", "''"] {
        assert!(check(&port, &format!("orders write {node} {token}")).starts_with('#'), "{token}");
    }
    Person::of(&world).says("haproxy orders --port 65534").ends(1).tells(&["65533"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn long_no_acknowledged_write_is_lost_in_fifty_failovers() {
    let (world, _port) = orders(json!({ "mode": "off" })).await;
    let (mut primary, ..) = primary_and_two(&world).await;
    let haproxy = Haproxy::start(&world).await;
    haproxy.comes_to_reach(&world, 0, &[primary]).await;
    let writer = Writer::start(&haproxy);
    for _ in 0..50 {
        primary = (primary + 1) % 3;
        fail_over(&world, primary).await;
        writer.reaches(&world, primary).await;
    }
    let (acknowledged, gap) = writer.stop();
    let mut node = connect(world.nodes[primary].port()).unwrap();
    let kept: std::collections::HashSet<u64> =
        redis::cmd("SMEMBERS").arg("numbers").query(&mut node).unwrap();
    let lost = acknowledged.iter().filter(|number| !kept.contains(number)).count();
    println!("{} acknowledged, {lost} lost, longest gap {gap:?}", acknowledged.len());
    assert_eq!(lost, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn long_writes_come_back_after_a_kill() {
    let (mut world, _port) = orders(json!({ "mode": "auto", "cooldown_seconds": 0 })).await;
    let haproxy = Haproxy::start(&world).await;
    for _ in 0..10 {
        let is_steady = |orders: &Value| orders["status"]["phase"] == "steady";
        world.shows("/v1/topologies/orders", SOON, is_steady).await;
        let (primary, second, third) = primary_and_two(&world).await;
        haproxy.comes_to_reach(&world, 0, &[primary]).await;
        let writer = Writer::start(&haproxy);
        writer.reaches(&world, primary).await;
        world.nodes[primary].kill();
        haproxy.comes_to_reach(&world, 0, &[second, third]).await;
        writer.reaches(&world, haproxy.reaches(&world, 0).unwrap()).await;
        println!("writes were back after {:?}", writer.stop().1);
        world.nodes[primary].restart().await.unwrap();
        world.has_role(primary, "slave", SOON).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_former_primary_gets_no_writes_even_without_reeve_and_over_a_reload() {
    let (mut world, _port) = orders(json!({ "mode": "auto" })).await;
    let (former, second, third) = primary_and_two(&world).await;
    let mut haproxy = Haproxy::start(&world).await;
    haproxy.comes_to_reach(&world, 0, &[former]).await;
    world.nodes[former].kill();
    haproxy.comes_to_reach(&world, 0, &[second, third]).await;
    let primary = haproxy.reaches(&world, 0).unwrap();
    // Nobody is left to demote it.
    world.server.kill9();
    world.nodes[former].restart().await.unwrap();
    world.tell([former], &["REPLICAOF", "NO", "ONE"]);
    let writer = Writer::start(&haproxy);
    for _ in 0..2 {
        for _ in 0..30 {
            assert_eq!(haproxy.reaches(&world, 0), Some(primary));
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        haproxy.reload();
        writer.reaches(&world, primary).await;
    }
    writer.stop();
    assert_eq!(world.ask(former, &["EXISTS", "numbers"]), "0");
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_finding_tells_of_a_file_that_lacks_a_member() {
    let (mut world, _port) = orders(json!({ "mode": "off" })).await;
    let mut haproxy = Haproxy::start(&world).await;
    world.add_lone_nodes(1, &QUICK_SYNCS).await;
    let (person, node) = (Person::of(&world), world.nodes[3].address());
    person.says(&format!("add-replica orders {node}=a --yes --accept rewrite:{node}")).ends(0);
    let (open, within) = ("/v1/findings?open=true&rule=outdated_haproxy", SOON * 2);
    assert_says(&world.first_of(open, within).await, "reeve haproxy orders");
    haproxy.write_file(&world).await;
    haproxy.reload();
    fail_over(&world, 3).await;
    haproxy.comes_to_reach(&world, 0, &[3]).await;
    world.shows(open, within, |findings| findings["items"] == json!([])).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_writes_follow_a_failover_by_sentinels() {
    let port = free_port().unwrap();
    let listen = format!("127.0.0.1:{}", port.number());
    let mut watched = Watched::start_with(&[("REEVE_DISCOVERY_LISTEN", &listen)], 3, 3).await;
    watched.create_with_down_after(1000).await;
    let (primary, second, third) = primary_and_two(&watched.world).await;
    let haproxy = Haproxy::start(&watched.world).await;
    haproxy.comes_to_reach(&watched.world, 0, &[primary]).await;
    watched.world.nodes[primary].kill();
    haproxy.comes_to_reach(&watched.world, 0, &[second, third]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_a_deleted_topology_gets_no_traffic() {
    let (world, _port) = orders(json!({ "mode": "off" })).await;
    let (primary, second, third) = primary_and_two(&world).await;
    let haproxy = Haproxy::start(&world).await;
    haproxy.comes_to_reach(&world, 0, &[primary]).await;
    haproxy.comes_to_reach(&world, 1, &[second, third]).await;
    crate::support::orders::delete(&world).await;
    let reached = async || [0, 1].map(|port| haproxy.reaches(&world, port));
    until_so("no node is reached", SOON, reached, |nodes| *nodes == [None, None]).await;
}
