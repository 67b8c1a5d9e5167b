//! `reeve maintain` over several topologies, with a test that restarts hosts as a person would.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use serde_json::{Value, json};

use crate::support::person::{Person, REEVE};
use crate::support::watched::Watched;
use crate::support::world::World;

/// `orders` on nodes 0 and 1, and `carts` on 2 and 3. Both primaries are in zone a, on the hosts given.
async fn two_topologies(hosts: [&str; 2]) -> World {
    let world = World::with_lone_nodes(4, &[("repl-diskless-sync-delay", "0")]).await;
    for (name, first, host) in [("orders", 0, hosts[0]), ("carts", 2, hosts[1])] {
        let nodes = json!([
            { "address": world.nodes[first].address(), "zone": "a", "host": host },
            { "address": world.nodes[first + 1].address(), "zone": "b", "host": "b1" },
        ]);
        let mut body = world.replication(name, first..first + 2);
        body["spec"]["placement"] = json!({ "primaries": { "zones": ["a"] } });
        world.create_with(body, "nodes", nodes).await;
        assert_eq!(world.ask(first, &["SET", "key", name]), "OK");
    }
    world
}

async fn registered(world: &World, node: usize) -> Value {
    let all = world.get("/v1/nodes").await;
    let is_it = |one: &&Value| one["address"] == world.nodes[node].address();
    all["items"].as_array().unwrap().iter().find(is_it).unwrap().clone()
}

/// What a maintenance has to put back.
async fn standing(world: &World) -> Value {
    let mut standing = Vec::new();
    for node in 0..4 {
        let node = registered(world, node).await;
        standing.push(json!([node["labels"], node["maintenance"]]));
    }
    for name in ["orders", "carts"] {
        let topology = world.get(&format!("/v1/topologies/{name}")).await;
        standing.push(json!([topology["spec"], topology["status"]["shards"][0]["primary"]]));
    }
    json!(standing)
}

/// Runs the command until it ends, and kills it after each line that is new. Returns the hosts that it had restarted.
async fn maintain_with_kills(world: &mut World, place: [&str; 2]) -> Vec<String> {
    let (person, mut known, mut restarted) = (Person::of(world), Vec::new(), Vec::new());
    loop {
        let mut command = person.command(REEVE);
        command.arg("maintain").args(place).args(["--how", "wait-for-operator", "--yes"]);
        let mut run = command.args(["--timeout", "60"]).stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(run.stdout.take().unwrap()).lines().map(Result::unwrap);
        let Some(line) = lines.find(|line| !known.contains(line)) else {
            panic!("it ended with {:?} after {known:#?}", run.wait());
        };
        let _ = (run.kill(), run.wait());
        if line == "Done." {
            return restarted;
        }
        if let Some((host, addresses)) = line.split_once(": restart it now, with ") {
            let is_named = |node: &usize| addresses.contains(&world.nodes[*node].address());
            let nodes: Vec<usize> = (0..4).filter(is_named).collect();
            for node in &nodes {
                assert!(world.ask(*node, &["ROLE"]).starts_with("slave"));
                assert_eq!(registered(world, *node).await["maintenance"], true);
            }
            world.kill_nodes(nodes.clone());
            world.restart_nodes(nodes).await;
            restarted.push(host.to_owned());
        }
        known.push(line);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_zone_is_restarted_host_by_host_although_the_command_is_killed_at_each_step() {
    let mut world = two_topologies(["a1", "a2"]).await;
    let node = format!("/v1/nodes/{}", registered(&world, 0).await["id"].as_str().unwrap());
    let own = json!({ "maintenance": true, "labels": { "rack": "7" } });
    world.client.patch(&node, &own, None).await.unwrap();
    let before = standing(&world).await;
    assert_eq!(maintain_with_kills(&mut world, ["--zone", "a"]).await, ["a1", "a2"]);
    assert_eq!(standing(&world).await, before);
    assert_eq!([0, 2].map(|node| world.ask(node, &["GET", "key"])), ["orders", "carts"]);
    let restarts = world.get("/v1/plans?kind=rolling_restart").await;
    assert_eq!(restarts["items"].as_array().unwrap().len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_host_of_two_topologies_is_restarted_once() {
    let mut world = two_topologies(["a1", "a1"]).await;
    let before = standing(&world).await;
    assert_eq!(maintain_with_kills(&mut world, ["--host", "a1"]).await, ["a1"]);
    assert_eq!(standing(&world).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn long_what_is_unfit_is_refused_and_what_fails_can_be_aborted() {
    let mut world = two_topologies(["a1", "a1"]).await;
    world.add_lone_nodes(1, &[]).await;
    let lone = json!([{ "address": world.nodes[4].address(), "zone": "a", "host": "a1" }]);
    world.create_with(world.replication("lone", 4..5), "nodes", lone).await;
    let (person, before) = (Person::of(&world), standing(&world).await);
    person.says("maintain --zone x --run true --yes").ends(1).tells(&["no topology has a node"]);
    person
        .says("maintain --zone a --run true --yes")
        .ends(1)
        .tells(&["lone: shard 0 has no member"]);
    person
        .says("maintain --zone a --except lone --how hook --yes")
        .ends(1)
        .tells(&["node.restart_due"]);
    person.says("maintain --zone a --except lone --run true").ends(3);
    assert_eq!(standing(&world).await, before);

    let failed = person.says("maintain --zone a --except lone --run false --yes");
    failed.ends(1).tells(&["the command for a1 failed", "--abort"]);
    person.says("maintain --zone b --run true --yes").ends(1).tells(&["zone a is unfinished"]);
    person.says("maintain --zone a --abort --yes").ends(0);
    assert_eq!(standing(&world).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn long_the_pauses_of_a_failover_with_sentinels_are_accepted_for_both_ways() {
    let watched = Watched::created(3, 3).await;
    let (world, person) = (&watched.world, Person::of(&watched.world));
    let primary = watched.primaries();
    let zone = world.node_specs()[primary[0]]["zone"].as_str().unwrap().to_owned();
    let line = format!("maintain --zone {zone} --yes");
    person.says(&format!("{line} --run false")).ends(3).tells(&["add: --accept-write-pauses"]);
    person.says(&format!("{line} --run false --accept-write-pauses")).ends(1).tells(&["draining"]);
    person.says(&format!("{line} --abort --accept-write-pauses")).ends(0);
    assert_eq!(watched.primaries(), primary);
}
