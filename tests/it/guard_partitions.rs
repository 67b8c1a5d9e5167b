//! Automatic failovers in a network that breaks: nobody is promoted beside a primary that lives, as far as anybody can
//! tell. Each cut is silent: nothing is refused, and nothing arrives.

use std::net::IpAddr;
use std::time::Duration;

use reeve::servers::{Server, free_port};
use serde_json::{Value, json};
use tokio::time::sleep;
use tokio_util::task::AbortOnDropHandle;

use crate::sources::{carry_out_accepting, catches_up};
use crate::support::forwarder::distant;
use crate::support::hosts::{ALL, HERE, Host, within_own_network};
use crate::support::orders::{PLANS, TOPOLOGY, shards};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(60);
/// Longer than a primary may be silent, and than its replicas wait to hear from it.
const LONG: Duration = Duration::from_secs(15);

/// A deployment of three nodes, each on a host of its own, and two instances of Reeve, one of them here.
struct Scene {
    hosts: Vec<Host>,
    other: Host,
    _instance: Server,
    _database: AbortOnDropHandle<()>,
    world: World,
}

impl Scene {
    async fn with_zones(zones: [&str; 3]) -> Self {
        let mut world = World::with(&[("REEVE_NODE_ALLOW_CIDRS", ALL)]).await;
        let mut hosts = Vec::new();
        for number in 0..3 {
            let host = Host::start(number).await;
            let config = [("repl-diskless-sync-delay", "0")];
            world.nodes.push(host.redis(world.folder.path(), &config).await);
            hosts.push(host);
        }
        let other = Host::start(3).await;
        let port = free_port().unwrap();
        let url = world.postgres.url();
        let there = url.rsplit_once(':').unwrap().1.split_once('/').unwrap().0.parse().unwrap();
        let database = distant((HERE, &port), there, Duration::ZERO).await;
        let url = url.replace(&world.postgres.address(), &format!("{HERE}:{}", port.number()));
        let program = other.program(world.folder.path(), env!("CARGO_BIN_EXE_reeve"));
        let instance = world.another_server_of(program, &[("REEVE_DATABASE_URL", &url)]).await;

        let mut body = world.replication("orders", 0..3);
        for (number, zone) in zones.iter().enumerate() {
            body["spec"]["nodes"][number]["zone"] = json!(zone);
        }
        body["spec"]["placement"] = json!({ "primaries": { "zones": ["a"] } });
        body["spec"]["settings"] = json!({ "min-replicas-to-write": "1" });
        body["spec"]["failover"] =
            json!({ "mode": "auto", "silence_seconds": 6, "cooldown_seconds": 0 });
        world.create(&body).await;
        Self { hosts, other, _instance: instance, _database: database, world }
    }

    fn ask(&self, node: usize, command: &str) -> String {
        self.hosts[node].ask(&self.world.nodes[node], command)
    }

    /// The node that leads, by its own word; there is one.
    fn primary(&self) -> usize {
        let leads = |node: &usize| self.ask(*node, "ROLE").starts_with("master");
        let leaders: Vec<usize> = (0..3).filter(leads).collect();
        assert_eq!(leaders.len(), 1, "{leaders:?}");
        leaders[0]
    }

    fn replicas(&self) -> Vec<usize> {
        let primary = self.primary();
        (0..3).filter(|node| *node != primary).collect()
    }

    async fn newest_decision(&self) -> Value {
        let all = self.world.client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
        all["items"][0].clone()
    }

    async fn refused(&self, why: &str) {
        let newest = async || self.newest_decision().await;
        until_so(why, SOON, newest, |now| {
            now["verdict"] == "refused"
                && now["why"].as_str().is_some_and(|told| told.contains(why))
        })
        .await;
    }

    async fn steady(&self) {
        let status = async || self.world.get(TOPOLOGY).await["status"].clone();
        until_so("all is well", SOON, status, |now| now["phase"] == "steady").await;
    }

    /// Cuts some nodes off from somebody for a while, in which the primary has to stay.
    async fn nobody_is_promoted(&self, what: &str, cut: &[(usize, IpAddr)]) {
        println!("{what}");
        let primary = self.primary();
        cut.iter().for_each(|(node, other)| self.hosts[*node].cut(*other));
        sleep(LONG).await;
        assert_eq!(self.primary(), primary, "{what}");
        cut.iter().for_each(|(node, other)| self.hosts[*node].mend(*other));
        self.steady().await;
        assert_eq!(self.primary(), primary, "{what}");
        assert_ne!(self.newest_decision().await["verdict"], "acted", "{what}");
    }

    /// The first two nodes hear each other, and nobody else.
    fn cut_zone(&self, then: fn(&Host, IpAddr)) {
        for other in [HERE, self.other.ip, self.hosts[2].ip] {
            self.hosts[..2].iter().for_each(|host| then(host, other));
        }
    }

    /// Waits until another node takes writes. From then on the old one must take none.
    async fn succeeded(&self, old: usize) -> usize {
        let new = until("another node takes writes", SOON, async || {
            let takes = |node: &usize| self.ask(*node, "SET probe x") == "OK";
            (0..3).filter(|node| *node != old).find(takes).ok_or_else(String::new)
        })
        .await;
        let answer = self.ask(old, "SET probe y");
        assert!(answer.starts_with("NOREPLICAS"), "two take writes: {answer}");
        new
    }
}

#[tokio::test]
async fn who_is_cut_off_is_not_dead() {
    if !within_own_network("guard_partitions::who_is_cut_off_is_not_dead") {
        return;
    }
    let scene = Scene::with_zones(["a", "b", "c"]).await;
    let (old, other) = (scene.primary(), scene.other.ip);
    let to_replicas: Vec<_> = scene.replicas().iter().map(|n| (old, scene.hosts[*n].ip)).collect();
    let from_all = |ip| (0..3).map(move |node| (node, ip));
    let all_from_both: Vec<_> = from_all(HERE).chain(from_all(other)).collect();

    scene.nobody_is_promoted("one instance does not hear the primary", &[(old, HERE)]).await;
    scene.nobody_is_promoted("the other one does not", &[(old, other)]).await;
    scene.nobody_is_promoted("no instance does", &[(old, HERE), (old, other)]).await;
    scene.refused("lives: ").await;
    scene.nobody_is_promoted("its replicas do not", &to_replicas).await;
    scene
        .nobody_is_promoted("one instance hears nobody", &from_all(HERE).collect::<Vec<_>>())
        .await;
    scene.nobody_is_promoted("nobody is heard by any instance", &all_from_both).await;

    println!("the link of the primary goes up and down");
    for _ in 0..5 {
        scene.hosts[old].unplug();
        sleep(Duration::from_secs(3)).await;
        scene.hosts[old].plug_in();
        sleep(Duration::from_secs(2)).await;
    }
    scene.steady().await;
    assert_eq!(scene.primary(), old);

    println!("the primary hears nobody at all");
    scene.hosts[old].unplug();
    let new = scene.succeeded(old).await;
    scene.hosts[old].plug_in();
    scene.steady().await;
    assert_eq!(scene.primary(), new, "the old one follows");
}

#[tokio::test]
async fn half_of_a_deployment_may_live_on_the_other_side() {
    if !within_own_network("guard_partitions::half_of_a_deployment_may_live_on_the_other_side") {
        return;
    }
    let scene = Scene::with_zones(["a", "a", "b"]).await;
    let old = scene.primary();
    assert!(old < 2, "zone a has most nodes");
    scene.cut_zone(Host::cut);
    scene.refused("one of two zones").await;
    assert!(scene.ask(old, "SET probe x") == "OK", "it has a replica beside it");
    scene.cut_zone(Host::mend);
    scene.steady().await;
    // Its link counts as up long before the lost packets are sent again.
    until("the replica has caught up", SOON, async || match scene.ask(2, "GET probe").as_str() {
        "x" => Ok(()),
        other => Err(other.to_owned()),
    })
    .await;

    // With two replicas to hear from, it stops by itself when it is on the smaller side.
    let client = &scene.world.client;
    let mut spec = client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["settings"]["min-replicas-to-write"] = json!("2");
    // What the third node sends still arrives, so that Reeve waits until it has given up its link.
    spec["settings"]["repl-timeout"] = json!("15");
    let tag = client.etag(TOPOLOGY).await.unwrap();
    let plan = client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&scene.world, &id(&plan), "succeeded", SOON).await;
    scene.cut_zone(Host::cut);
    until("the other zone leads", SOON, async || {
        let role = scene.ask(2, "ROLE");
        let leads = role.starts_with("master");
        if leads { Ok(()) } else { Err(scene.newest_decision().await.to_string()) }
    })
    .await;
    let (answer, links) = (scene.ask(old, "SET probe y"), scene.ask(old, "INFO replication"));
    let decisions = client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
    assert!(answer.starts_with("NOREPLICAS"), "two take writes: {answer}\n{links}\n{decisions}");
    scene.cut_zone(Host::mend);
    scene.steady().await;
    assert_eq!(scene.primary(), 2);
}

/// The servers pause writes for five seconds, and the old primary hears of its successor only after eight.
#[tokio::test]
async fn a_slow_failover_in_a_cluster_loses_no_write() {
    if within_own_network("guard_partitions::a_slow_failover_in_a_cluster_loses_no_write") {
        fail_over_slowly(false).await;
    }
}

#[tokio::test]
async fn neither_does_a_slow_failover_that_is_cancelled() {
    if within_own_network("guard_partitions::neither_does_a_slow_failover_that_is_cancelled") {
        fail_over_slowly(true).await;
    }
}

async fn fail_over_slowly(is_cancelled: bool) {
    let mut world = World::with(&[("REEVE_NODE_ALLOW_CIDRS", ALL)]).await;
    let mut hosts = Vec::new();
    for number in 0..6 {
        let host = Host::start(number).await;
        world.nodes.push(host.redis(world.folder.path(), &[("cluster-enabled", "yes")]).await);
        hosts.push(host);
    }
    world.create(&world.cluster("orders", 3, 1)).await;
    let ask = |node: usize, command: &str| hosts[node].ask(&world.nodes[node], command);
    let shards = shards(&world).await;
    let (old, new, voters) = (shards[0].0, shards[0].1[0], [shards[1].0, shards[2].0]);
    let others = || (0..6).filter(|node| *node != old).map(|node| hosts[node].ip);
    let epoch = || {
        let info = ask(new, "CLUSTER INFO");
        info.lines().find(|line| line.starts_with("cluster_current_epoch")).unwrap().to_owned()
    };
    assert_eq!(ask(old, "SET b before"), "OK");

    let before = epoch();
    voters.iter().for_each(|voter| hosts[new].cut(hosts[*voter].ip));
    let body = json!({ "intent": { "kind": "failover", "shard": "0" } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    until(
        "the election begins",
        SOON,
        async || {
            if epoch() == before { Err(String::new()) } else { Ok(()) }
        },
    )
    .await;
    others().for_each(|other| hosts[old].cut(other));
    voters.iter().for_each(|voter| hosts[new].mend(hosts[*voter].ip));
    if is_cancelled {
        world.client.post(&format!("/v1/plans/{plan}/cancel"), &json!({})).await.unwrap();
    }

    let answer = std::thread::scope(|scope| {
        let write = scope.spawn(|| ask(old, "SET b after"));
        std::thread::sleep(Duration::from_secs(8));
        assert!(ask(new, "ROLE").starts_with("master"));
        others().for_each(|other| hosts[old].mend(other));
        write.join().unwrap()
    });
    assert!(answer.contains("MOVED"), "the old primary answered {answer}");
    ends(&world, &plan, if is_cancelled { "cancelled" } else { "succeeded" }, SOON).await;
    assert_eq!(ask(new, "GET b"), "before");
    let topology = world.client.get(TOPOLOGY).await.unwrap();
    assert!(!topology["status"].to_string().contains("\"paused\""), "{topology:#}");
}

#[tokio::test]
async fn one_broken_link_of_the_bus_is_told_and_no_failover_needs_it() {
    if !within_own_network(
        "guard_partitions::one_broken_link_of_the_bus_is_told_and_no_failover_needs_it",
    ) {
        return;
    }
    let mut world = World::with(&[("REEVE_NODE_ALLOW_CIDRS", ALL)]).await;
    let mut hosts = Vec::new();
    for number in 0..6 {
        let host = Host::start(number).await;
        let config = [("cluster-enabled", "yes"), ("cluster-node-timeout", "3000")];
        world.nodes.push(host.redis(world.folder.path(), &config).await);
        hosts.push(host);
    }
    world.create(&world.cluster("orders", 3, 1)).await;
    let shards = shards(&world).await;
    let (replica, voter) = (shards[0].1[0], shards[1].0);
    hosts[replica].cut(hosts[voter].ip);
    let open = async |count: usize| {
        until("the findings", SOON, async || {
            let found = world.get("/v1/findings?open=true&rule=broken_bus_link").await;
            let found = found["items"].as_array().unwrap().clone();
            if found.len() == count { Ok(found) } else { Err(format!("{found:?}")) }
        })
        .await
    };
    let unelectable = &open(1).await[0]["evidence"]["unelectable"];
    assert_eq!(*unelectable, json!([world.nodes[replica].address()]));
    let judged = world.client.get(&format!("{TOPOLOGY}/survivability")).await.unwrap();
    assert_eq!(judged["survives"]["any_node"], false);
    let failover = json!({ "intent": { "kind": "failover", "shard": "0" } });
    let why = format!("{:?}", world.client.post(PLANS, &failover).await.unwrap_err());
    assert!(why.contains("on the cluster bus"), "{why}");

    hosts[replica].mend(hosts[voter].ip);
    open(0).await;
    let plan = id(&world.client.post(PLANS, &failover).await.unwrap());
    ends(&world, &plan, "succeeded", SOON).await;
}

/// Reeve and its PostgreSQL are in neither of the two regions.
#[tokio::test(flavor = "multi_thread")]
async fn a_standby_takes_over_from_a_region_that_is_cut_off_which_follows_on_its_return() {
    if !within_own_network(
        "guard_partitions::a_standby_takes_over_from_a_region_that_is_cut_off_which_follows_on_its_return",
    ) {
        return;
    }
    let mut world = World::with(&[("REEVE_NODE_ALLOW_CIDRS", ALL)]).await;
    let regions = [Host::start(0).await, Host::start(1).await];
    for (region, name) in regions.iter().zip(["east", "west"]) {
        world
            .nodes
            .push(region.redis(world.folder.path(), &[("repl-diskless-sync-delay", "0")]).await);
        world.create(&world.replication(name, world.nodes.len() - 1..world.nodes.len())).await;
    }
    let (ask, person) = (
        |region: usize, command: &str| regions[region].ask(&world.nodes[region], command),
        Person::of(&world),
    );
    person.says("import west --from east --yes").ends(0);
    assert_eq!(ask(0, "INCRBY orders 50"), "50");
    catches_up(&world, "west").await;

    regions[0].unplug();
    let first_loss = reeve::clock::now();
    assert_eq!(ask(0, "INCRBY orders 7"), "57");
    world
        .shows("/v1/findings?open=true", 2 * SOON, |open| open.to_string().contains("lagging_copy"))
        .await;
    let told = world.get("/v1/topologies/west").await["status"]["source"]["current_at"].take();
    assert!(
        told.as_str().unwrap().parse::<chrono::DateTime<chrono::Utc>>().unwrap() <= first_loss,
        "{told}"
    );
    person.says("cutover west --force --yes").ends(3).tells(&["lost_writes:west"]);
    person.says("cutover west --force --yes --accept lost_writes:west").ends(0);
    assert_eq!(ask(1, "INCR orders"), "51");

    regions[0].plug_in();
    world.shows("/v1/topologies/east", SOON, |east| east["status"]["phase"] == "steady").await;
    person.says("import east --from west --yes --accept overwrite:east").ends(0);
    assert!(ask(0, "INCR orders").starts_with("NOPERM"));
    assert_eq!(ask(1, "INCR orders"), "52");
    catches_up(&world, "east").await;
    carry_out_accepting(&world, "east", json!({ "kind": "cut_over", "reverse": true })).await;
    assert_eq!(ask(0, "INCR orders"), "53");
    assert_eq!(world.get("/v1/backups?topology=east&kind=safety").await["items"][0]["keys"], 1);
}
