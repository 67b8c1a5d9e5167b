//! Shards of a cluster that lose all their members at a bad moment.

use std::time::{Duration, Instant};

use reeve::domain::model::slot::{SlotSet, key_slot};
use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{SOON, advises, found, holds, is_seen_with, quick_cluster, restart_without, save};
use crate::moves::forbid_copies;
use crate::support::orders::{
    PLANS, TOPOLOGY, carry_out, delete, is_blank, is_refused, phase, refused, shards,
};
use crate::support::plans::{ends, id};
use crate::support::until;
use crate::support::world::World;

const QUICK: [(&str, &str); 1] = [("cluster-node-timeout", "1500")];
const WAITS_BRIEFLY: [(&str, &str); 1] = [("REEVE_WAIT_DEADLINE_MS", "15000")];

/// Writes keys to the first shard, one in each of many slots, and returns how many.
fn spread_keys(world: &World, primary: usize) -> usize {
    (0..200).for_each(|key| _ = world.ask(primary, &["SET", &format!("k{key}"), "x"]));
    world.ask(primary, &["DBSIZE"]).parse().unwrap()
}

/// Gives a primary 3000 keys for each of the tags 0 to 149 that it serves, and returns how many keys it has.
fn fill_by_tags(world: &World, primary: usize) -> usize {
    let script = "for n = 1, 3000 do redis.call('SET', KEYS[1] .. n, 'x') end";
    for tag in 0..150 {
        world.ask(primary, &["EVAL", script, "1", &format!("{{{tag}}}")]);
    }
    keys_at(world, [primary])
}

/// Starts a plan that moves slots away from `source`, and stops Reeve while a slot is half-way and the source has fewer
/// than `keys` keys. Returns the plan.
async fn freeze_in_mid_move(
    world: &mut World,
    intent: Value,
    source: usize,
    keys: usize,
) -> String {
    forbid_copies(world);
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    until("a slot is half-way", SOON, async || {
        let has_begun = keys_at(world, [source]) < keys;
        world.server.signal(Signal::STOP).unwrap();
        if has_begun && world.ask(source, &["CLUSTER", "NODES"]).contains("->-") {
            return Ok(());
        }
        world.server.signal(Signal::CONT).unwrap();
        Err(String::new())
    })
    .await;
    plan
}

/// Starts a plan that moves slots away from `source`, and kills these nodes while a slot is half-way.
async fn kill_in_mid_move(world: &mut World, intent: Value, source: usize, dying: &[usize]) {
    let keys = fill_by_tags(world, source);
    let plan = freeze_in_mid_move(world, intent, source, keys).await;
    dying.iter().for_each(|node| world.nodes[*node].kill());
    if !dying.contains(&source) {
        world.mentions(source, &["CLUSTER", "NODES"], ",fail ", SOON).await;
    }
    world.server.signal(Signal::CONT).unwrap();
    ends(world, &plan, "failed", SOON).await;
}

async fn replace(world: &mut World, shard: usize) {
    let first = world.nodes.len();
    world.add_nodes(2, &QUICK).await;
    replace_by(world, shard, first).await;
}

async fn replace_by(world: &World, shard: usize, first: usize) {
    let with = &world.node_specs()[first..];
    let intent = json!({ "kind": "replace_shard", "shard": shard.to_string(), "with": with });
    let plan = json!({ "accept": [format!("lost_shard:{shard}")] });
    carry_out(world, &json!({ "intent": intent, "plan": plan })).await;
    phase(world, "steady").await;
    world.check_cluster_of(first, &[]);
}

async fn impatient_cluster() -> World {
    let mut world = World::with(&WAITS_BRIEFLY).await;
    world.add_nodes(6, &QUICK).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    world
}

/// Loses one shard while slots move from the first to the second, and replaces it.
async fn replace_in_mid_move(lost: usize) {
    let mut world = impatient_cluster().await;
    let all = shards(&world).await;
    let moves = json!([{ "from": "0", "to": "1", "slots": "0-5000" }]);
    let intent = json!({ "kind": "reshard", "moves": moves });
    kill_in_mid_move(&mut world, intent, all[0].0, &[all[lost].0, all[lost].1[0]]).await;
    let living = || all.iter().map(|shard| shard.0).filter(|node| *node != all[lost].0);
    let keys = |world: &World, node| world.ask(node, &["DBSIZE"]).parse::<usize>().unwrap();
    let kept: usize = living().map(|node| keys(&world, node)).sum();
    replace(&mut world, lost).await;
    assert_eq!(living().chain([6]).map(|node| keys(&world, node)).sum::<usize>(), kept);
}

#[tokio::test]
async fn long_the_source_of_a_move_can_be_replaced() {
    replace_in_mid_move(0).await;
}

#[tokio::test]
async fn long_the_target_of_a_move_can_be_replaced() {
    replace_in_mid_move(1).await;
}

#[tokio::test]
async fn long_a_shard_can_be_replaced_whose_loss_has_stopped_a_move_between_others() {
    replace_in_mid_move(2).await;
}

#[tokio::test]
async fn long_a_new_shard_that_dies_while_it_gets_its_slots_is_to_be_started_or_replaced() {
    let mut world = impatient_cluster().await;
    world.add_nodes(2, &QUICK).await;
    let intent = json!({ "kind": "add_shard", "nodes": world.node_specs()[6..] });
    let source = shards(&world).await[0].0;
    kill_in_mid_move(&mut world, intent, source, &[6, 7]).await;
    advises(&world, "no_primary", "replace_shard").await;
    replace(&mut world, 3).await;
}

/// A cluster of four shards, of which the last is being removed when the shard `lost` dies. Returns all shards.
async fn lose_during_removal(world: &mut World, lost: usize) -> Vec<(usize, Vec<usize>)> {
    world.add_nodes(8, &QUICK).await;
    world.create(&world.cluster("orders", 4, 1)).await;
    let all = shards(world).await;
    let intent = json!({ "kind": "remove_shard", "shard": "3" });
    kill_in_mid_move(world, intent, all[3].0, &[all[lost].0, all[lost].1[0]]).await;
    all
}

#[tokio::test]
async fn long_replacing_a_shard_finishes_the_removal_that_its_loss_has_stopped() {
    let mut world = World::with(&WAITS_BRIEFLY).await;
    let all = lose_during_removal(&mut world, 1).await;
    replace(&mut world, 1).await;
    holds(&world, all[3].0, 0).await;
    assert_eq!(shards(&world).await.len(), 3);
}

#[tokio::test]
async fn long_a_shard_that_is_lost_while_it_is_being_removed_is_restored_from_a_backup() {
    let mut world = World::with(&WAITS_BRIEFLY).await;
    let all = lose_during_removal(&mut world, 3).await;
    advises(&world, "no_primary", "replace_shard").await;
    let keys = |world: &World, node| world.ask(node, &["DBSIZE"]).parse::<usize>().unwrap();
    let moved: usize = all[..3].iter().map(|shard| keys(&world, shard.0)).sum();

    // The backup is a node that has one key in the last slot, which moves last.
    world.add_nodes(2, &[QUICK[0], ("cluster-require-full-coverage", "no")]).await;
    let key = (0..).map(|n| format!("k{n}")).find(|key| key_slot(key.as_bytes()) == 16383).unwrap();
    assert_eq!(world.ask(8, &["CLUSTER", "ADDSLOTS", "16383"]), "OK");
    world.answers(8, &["SET", &key, "saved"], "OK", SOON).await;
    replace_by(&world, 3, 8).await;
    assert_eq!(world.ask(8, &["GET", &key]), "saved");

    carry_out(&world, &json!({ "intent": { "kind": "remove_shard", "shard": "3" } })).await;
    assert_eq!(all[..3].iter().map(|shard| keys(&world, shard.0)).sum::<usize>(), moved + 1);
}

fn keys_at(world: &World, nodes: impl IntoIterator<Item = usize>) -> usize {
    nodes.into_iter().map(|node| world.ask(node, &["DBSIZE"]).parse::<usize>().unwrap()).sum()
}

/// A cluster of four shards. While the last is being removed, its primary restarts with its keys and without its
/// `nodes.conf`. Returns all shards, how many keys there are, and the plan, which has failed.
async fn lose_id_during_removal(
    world: &mut World,
    replicas: u16,
) -> (Vec<(usize, Vec<usize>)>, usize, String) {
    world.add_nodes(4 * usize::from(replicas + 1), &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.cluster("orders", 4, replicas)).await;
    let all = shards(world).await;
    let source = all[3].0;
    let intent = json!({ "kind": "remove_shard", "shard": "3" });
    let keys = fill_by_tags(world, source);
    let plan = freeze_in_mid_move(world, intent, source, keys).await;
    save(world, source).await;
    for replica in &all[3].1 {
        holds(world, *replica, keys_at(world, [source])).await;
    }
    restart_without(world, &[source], &["nodes.conf"]).await;
    world.server.signal(Signal::CONT).unwrap();
    ends(world, &plan, "failed", SOON).await;
    (all, keys, plan)
}

#[tokio::test]
async fn guard_a_revert_keeps_the_keys_of_a_leaving_primary_that_has_lost_its_cluster_file() {
    let mut world = World::new().await;
    let (all, keys, _) = lose_id_during_removal(&mut world, 0).await;
    advises(&world, "no_primary", "a revert to the version that has this shard").await;
    is_refused(&world, &json!({ "intent": { "kind": "repair" } }), "Do not empty it").await;

    let revert = carry_out(&world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(revert["warnings"].to_string().contains("keys_left_behind"), "{revert:#}");
    assert_eq!(keys_at(&world, 0..4), keys);
    // The move may have stopped before a key of the open slot had arrived.
    if let Some(holder) = all[..3].iter().find(|shard| keys_at(&world, [shard.0]) > 0) {
        let finding = found(&world, "orders", "misplaced_keys").await;
        let slots: SlotSet = finding["evidence"]["slots"].as_str().unwrap().parse().unwrap();
        let owner = world.ask(all[3].0, &["CLUSTER", "MYID"]);
        for slot in slots.iter().map(|slot| slot.to_string()) {
            assert_eq!(
                world.ask(holder.0, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", &owner]),
                "OK"
            );
        }
        carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    }
    holds(&world, all[3].0, keys).await;
    phase(&world, "steady").await;
    carry_out(&world, &json!({ "intent": { "kind": "remove_shard", "shard": "3" } })).await;
    assert_eq!(keys_at(&world, all[..3].iter().map(|shard| shard.0)), keys);
}

#[tokio::test]
async fn guard_an_old_snapshot_of_a_leaving_primary_does_not_replace_the_keys_that_had_moved() {
    let mut world = World::with_cluster(4, 4, 0, &[]).await;
    let all = shards(&world).await;
    let source = all[3].0;
    let keys = fill_by_tags(&world, source);
    save(&world, source).await;
    let intent = json!({ "kind": "remove_shard", "shard": "3" });
    let plan = freeze_in_mid_move(&mut world, intent, source, keys - 20_000).await;
    let mut changed: Vec<String> = (0..150).map(|tag| format!("{{{tag}}}1")).collect();
    changed.retain(|key| {
        let is_taken = |node: usize| world.ask(node, &["SET", key, "new"]) == "OK";
        key_slot(key.as_bytes()) >= 12288 && all[..3].iter().any(|shard| is_taken(shard.0))
    });
    assert!(!changed.is_empty());
    restart_without(&mut world, &[source], &["nodes.conf"]).await;
    world.server.signal(Signal::CONT).unwrap();
    ends(&world, &plan, "failed", SOON).await;

    let accept = [format!("discard:{}", world.nodes[source].address())];
    let intent = json!({ "kind": "revert", "version": 1 });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    for key in &changed {
        assert_eq!(world.ask(source, &["GET", key]), "new", "{key}");
    }
}

#[tokio::test]
async fn guard_a_leaving_replica_does_not_make_an_old_snapshot_replace_the_keys_that_had_moved() {
    let mut world = World::with_cluster_nodes(4, &QUICK).await;
    let mut request = world.cluster("orders", 3, 0);
    request["spec"]["nodes"].as_array_mut().unwrap().truncate(3);
    world.create(&request).await;
    let all = shards(&world).await;
    let (owner, returned, replica) = (all[0].0, all[2].0, world.nodes[3].address());
    let node = json!({ "address": replica, "zone": "b" });
    carry_out(&world, &json!({ "intent": { "kind": "add_replica", "shard": "0", "node": node } }))
        .await;
    fill_by_tags(&world, returned);
    save(&world, returned).await;
    let moves = json!([{ "from": "2", "to": "0", "count": 1500 }]);
    carry_out(&world, &json!({ "intent": { "kind": "reshard", "moves": moves } })).await;
    let moved = keys_at(&world, [owner]);
    assert!(moved > 0);
    world.nodes[returned].kill();
    world.mentions(3, &["CLUSTER", "NODES"], ",fail ", SOON).await;
    restart_without(&mut world, &[returned], &["nodes.conf"]).await;
    // Nodes then tell each other of their slots less often.
    for node in 0..4 {
        world.ask(node, &["CONFIG", "SET", "cluster-node-timeout", "15000"]);
    }
    found(&world, "orders", "no_primary").await;

    let accept =
        [format!("discard:{}", world.nodes[returned].address()), "redundancy:shard-0".to_owned()];
    let intent = json!({ "kind": "remove_replica", "node": replica });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    assert_eq!(keys_at(&world, [owner]), moved);
}

#[tokio::test]
async fn long_a_removal_goes_on_with_the_replica_of_a_primary_that_has_lost_its_cluster_file() {
    let mut world = World::new().await;
    let (all, keys, plan) = lose_id_during_removal(&mut world, 1).await;
    advises(&world, "no_primary", "retry the removal").await;
    let [old, to] = [all[3].0, all[3].1[0]].map(|node| world.nodes[node].address());
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let accept = [format!("lost_writes:{old}")];
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;

    let retry = world.client.post(&format!("/v1/plans/{plan}/retry"), &json!({})).await.unwrap();
    ends(&world, &id(&retry), "succeeded", SOON).await;
    assert_eq!(keys_at(&world, all[..3].iter().map(|shard| shard.0)), keys);
}

#[tokio::test]
async fn long_a_removed_primary_that_comes_back_with_its_slots_is_reported() {
    let mut world = World::with(&WAITS_BRIEFLY).await;
    let all = lose_during_removal(&mut world, 3).await;
    let (primary, replica) = (all[3].0, all[3].1[0]);
    advises(&world, "no_primary", &format!("{} does not answer", world.nodes[replica].address()))
        .await;
    forget(&world, &all[3..], &all[..3]);
    tokio::time::sleep(Duration::from_secs(2)).await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;

    // With the highest epoch, it does not give way to the new owners of its slots.
    let file = world.nodes[primary].dir().join("nodes.conf");
    let with_high_epoch = |line: &str| {
        let mut words: Vec<&str> = line.split(' ').collect();
        if line.contains("myself") {
            words[6] = "9999";
        }
        words.join(" ") + "\n"
    };
    let table: String =
        std::fs::read_to_string(&file).unwrap().lines().map(with_high_epoch).collect();
    std::fs::write(file, table).unwrap();
    world.nodes[primary].restart().await.unwrap();
    advises(&world, "returned_node", "Do not introduce it").await;
}

#[tokio::test]
async fn long_a_removed_primary_that_comes_back_with_open_slots_is_made_blank() {
    let mut world = World::with(&WAITS_BRIEFLY).await;
    world.add_nodes(8, &[QUICK[0], ("cluster-allow-replica-migration", "no")]).await;
    world.create(&world.cluster("orders", 4, 1)).await;
    let all = shards(&world).await;
    let (leaver, target) = (all[3].0, world.ask(all[0].0, &["CLUSTER", "MYID"]));
    world.nodes[leaver].kill();
    world.has_role(all[3].1[0], "master", SOON).await;
    found(&world, "orders", "unreachable_node").await;
    carry_out(
        &world,
        &json!({ "intent": { "kind": "remove_shard", "shard": world.nodes[leaver].address() } }),
    )
    .await;

    // Its file is that of a source which died while its last slot was on the way.
    let file = world.nodes[leaver].dir().join("nodes.conf");
    let half_way = |line: &str| match line.contains("myself") {
        true => format!("{line} [16383->-{target}]\n"),
        false => format!("{line}\n"),
    };
    let table: String = std::fs::read_to_string(&file).unwrap().lines().map(half_way).collect();
    std::fs::write(file, table).unwrap();
    world.nodes[leaver].restart().await.unwrap();
    advises(&world, "returned_node", "repair").await;
    assert!(world.ask(leaver, &["CLUSTER", "NODES"]).contains("->-"));
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(is_blank(&world, leaver));
}

/// Has the living shards forget the dead ones.
fn forget(world: &World, dead: &[(usize, Vec<usize>)], living: &[(usize, Vec<usize>)]) {
    let nodes = |shards: &[(usize, Vec<usize>)]| -> Vec<usize> {
        shards.iter().flat_map(|(primary, replicas)| [*primary, replicas[0]]).collect()
    };
    let table = world.ask(living[0].0, &["CLUSTER", "NODES"]);
    for gone in nodes(dead) {
        let address = format!(" {}@", world.nodes[gone].address());
        // A plan may have had them forget a dead replica already.
        let Some(line) = table.lines().find(|line| line.contains(&address)) else { continue };
        world.tell(nodes(living), &["CLUSTER", "FORGET", &line[..40]]);
    }
}

#[tokio::test]
async fn long_two_lost_shards_of_three_are_replaced_as_the_refusal_says() {
    let mut world = impatient_cluster().await;
    let all = shards(&world).await;
    for (primary, replicas) in &all[1..] {
        world.nodes[*primary].kill();
        world.nodes[replicas[0]].kill();
    }
    world.add_nodes(2, &QUICK).await;
    phase(&world, "down").await;
    let intent = json!({ "kind": "replace_shard", "shard": "1", "with": world.node_specs()[6..] });
    let body = json!({ "intent": intent, "plan": { "accept": ["lost_shard:1"] } });
    is_refused(&world, &body, "CLUSTER FORGET").await;

    forget(&world, &all[1..], &all[..1]);
    let first = world.client.post(PLANS, &body).await.unwrap();
    assert!(first["warnings"].to_string().contains("another_shard_is_down"), "{first:#}");
    ends(&world, &id(&first), "failed", SOON).await;
    replace(&mut world, 2).await;
}

#[tokio::test]
async fn long_the_second_replacement_brings_in_the_nodes_of_a_first_that_waits_for_it() {
    let mut world = World::with_cluster_nodes(10, &QUICK).await;
    let settings = json!({ "maxmemory-policy": "allkeys-lru" });
    world.create_with(world.cluster("orders", 5, 1), "settings", settings).await;
    for (primary, replicas) in &shards(&world).await[3..] {
        world.nodes[*primary].kill();
        world.nodes[replicas[0]].kill();
    }
    world.add_nodes(4, &QUICK).await;
    found(&world, "orders", "no_primary").await;
    let request = |shard: usize, first: usize| {
        let with = &world.node_specs()[first..first + 2];
        json!({ "intent": { "kind": "replace_shard", "shard": shard.to_string(), "with": with },
            "plan": { "accept": ["lost_shard:3", "lost_shard:4"], "supersede": true } })
    };
    world.client.post(PLANS, &request(3, 10)).await.unwrap();
    tokio::time::sleep(Duration::from_secs(2)).await;
    carry_out(&world, &request(4, 12)).await;
    phase(&world, "steady").await;
    world.check_cluster_of(10, &[]);
}

#[tokio::test]
async fn long_a_shard_is_replaced_again_if_its_new_nodes_die_before_they_have_joined() {
    let mut world = impatient_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(1);
    world.kill_nodes([primary, replicas[0]]);
    world.add_nodes(2, &QUICK).await;
    found(&world, "orders", "no_primary").await;
    let intent = json!({ "kind": "replace_shard", "shard": "1", "with": world.node_specs()[6..] });
    let body = json!({ "intent": intent, "plan": { "accept": ["lost_shard:1"] } });
    let first = id(&world.client.post(PLANS, &body).await.unwrap());
    // The plan sets an epoch just before it introduces the node.
    let began = Instant::now();
    while world.ask(6, &["CLUSTER", "INFO"]).contains("cluster_my_epoch:0") {
        assert!(began.elapsed() < SOON, "the plan does not begin");
    }
    world.kill_nodes([6, 7]);
    ends(&world, &first, "failed", SOON).await;
    replace(&mut world, 1).await;
}

/// Both members of the first shard die, and the primary comes back without its files. Returns these two, and their keys.
async fn blank_primary_beside_dead_replica(world: &mut World) -> (usize, usize, usize) {
    let (primary, replicas) = shards(world).await.remove(0);
    let (replica, keys) = (replicas[0], spread_keys(world, primary));
    is_seen_with(world, replica, keys).await;
    save(world, replica).await;
    world.nodes[replica].kill();
    restart_without(world, &[primary], &["nodes.conf", "dump.rdb"]).await;
    advises(world, "no_primary", "Otherwise stop it").await;
    advises(world, "emptied_primary", "Follow the finding `no_primary`").await;
    world.nodes[primary].kill();
    advises(world, "no_primary", "Otherwise keep it down").await;
    (primary, replica, keys)
}

#[tokio::test]
async fn long_a_replica_that_was_down_takes_over_from_a_primary_that_came_back_blank() {
    let mut world = quick_cluster().await;
    let (primary, replica, keys) = blank_primary_beside_dead_replica(&mut world).await;
    world.nodes[replica].restart().await.unwrap();
    let to = world.nodes[replica].address();
    advises(&world, "no_primary", &format!("\"to\": \"{to}\"")).await;
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[primary].address())] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    world.nodes[primary].restart().await.unwrap();
    found(&world, "orders", "drift").await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(&world, primary, keys).await;
}

#[tokio::test]
async fn long_a_shard_whose_primary_came_back_blank_is_restored_from_a_backup() {
    let mut world = quick_cluster().await;
    let (_, replica, keys) = blank_primary_beside_dead_replica(&mut world).await;
    world.add_nodes(2, &QUICK).await;
    let [backup, own] = [replica, 6].map(|node| world.nodes[node].dir().join("dump.rdb"));
    std::fs::copy(backup, own).unwrap();
    restart_without(&mut world, &[6], &["nodes.conf"]).await;
    replace_by(&world, 0, 6).await;
    holds(&world, 7, keys).await;
}

#[tokio::test]
async fn guard_a_member_that_takes_writes_without_its_cluster_file_is_not_emptied_unasked() {
    let mut world =
        World::with_cluster(6, 3, 1, &[QUICK[0], ("cluster-require-full-coverage", "no")]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let keys = spread_keys(&world, primary);
    holds(&world, replicas[0], keys).await;
    save(&world, replicas[0]).await;
    restart_without(&mut world, &replicas, &["nodes.conf"]).await;
    advises(&world, "standalone_member", "save its keys").await;
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let hazard = format!("discard:{}", world.nodes[replicas[0]].address());
    assert!(format!("{problem:?}").contains(&hazard), "{problem:?}");
    let plan = json!({ "accept": [hazard] });
    carry_out(&world, &json!({ "intent": { "kind": "repair" }, "plan": plan })).await;
    phase(&world, "steady").await;
}

#[tokio::test]
async fn long_a_cluster_that_is_back_blank_at_new_addresses_begins_anew_with_consent() {
    let mut world = quick_cluster().await;
    let body = replacement_of_all(&mut world, &[]).await;
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    // Whichever shard a node with all slots is placed in, it does not fit.
    let slots: Vec<String> = (0..16384).map(|slot| slot.to_string()).collect();
    let words = ["CLUSTER", "ADDSLOTS"].into_iter().chain(slots.iter().map(String::as_str));
    assert_eq!(world.ask(6, &words.collect::<Vec<_>>()), "OK");
    world.answers(6, &["SET", "cart", "kept"], "OK", SOON).await;
    let problem = world.client.put(TOPOLOGY, &body, tag.as_deref()).await.unwrap_err();
    assert!(format!("{problem:?}").contains("do not empty it"), "{problem:?}");
    assert_eq!(world.ask(6, &["FLUSHALL"]), "OK");
    assert_eq!(world.ask(6, &["CLUSTER", "RESET", "HARD"]), "OK");
    give_up_all_shards(&world, body).await;
}

/// Kills the cluster, and returns the request that replaces all its nodes but those `kept` with six new ones.
async fn replacement_of_all(world: &mut World, kept: &[usize]) -> Value {
    let mut spec = world.cluster("orders", 3, 1)["spec"].to_string();
    world.nodes.iter_mut().for_each(reeve::servers::Redis::kill);
    found(world, "orders", "no_primary").await;
    world.add_nodes(6, &QUICK).await;
    for node in (0..6).filter(|node| !kept.contains(node)) {
        spec = spec.replace(&world.nodes[node].address(), &world.nodes[node + 6].address());
    }
    json!({ "spec": serde_json::from_str::<Value>(&spec).unwrap() })
}

/// Sends the request, which has to be refused until the loss of all shards is accepted.
async fn give_up_all_shards(world: &World, mut body: Value) {
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let problem = world.client.put(TOPOLOGY, &body, tag.as_deref()).await.unwrap_err();
    assert!(format!("{problem:?}").contains("lost_shard:2"), "{problem:?}");
    body["plan"] = json!({ "accept": ["lost_shard:0", "lost_shard:1", "lost_shard:2"] });
    let plan = world.client.put(TOPOLOGY, &body, tag.as_deref()).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    phase(world, "steady").await;
    assert_eq!(world.ask(11, &["-c", "SET", "cart", "full"]), "OK");
}

#[tokio::test]
async fn long_a_cluster_begins_anew_although_a_blank_node_has_an_old_address() {
    let mut world = quick_cluster().await;
    let body = replacement_of_all(&mut world, &[0]).await;
    restart_without(&mut world, &[0], &["nodes.conf"]).await;
    give_up_all_shards(&world, body).await;
}

#[tokio::test]
async fn long_a_revert_to_a_replaced_cluster_names_the_nodes_that_are_to_stay_down() {
    let mut world = quick_cluster().await;
    let body = replacement_of_all(&mut world, &[]).await;
    give_up_all_shards(&world, body).await;
    world.nodes[6..].iter_mut().for_each(reeve::servers::Redis::kill);
    for node in &mut world.nodes[..6] {
        node.restart().await.unwrap();
    }
    let revert = json!({ "intent": { "kind": "revert", "version": 1 } });
    let preview = until("the revert is possible", SOON, async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &revert).await;
        preview.map_err(|error| format!("{error:?}"))
    })
    .await;
    let mut warnings = preview["warnings"].as_array().unwrap().iter();
    let warning = warnings.find(|warning| warning["code"] == "old_cluster_remains").unwrap();
    let is_named = |node: &usize| warning.to_string().contains(&world.nodes[*node].address());
    assert_eq!((0..12).filter(is_named).collect::<Vec<_>>(), [6, 7, 8, 9, 10, 11], "{warning}");
}

#[tokio::test]
async fn long_a_replaced_cluster_that_runs_again_is_told_of_and_can_be_adopted() {
    let mut world = quick_cluster().await;
    assert_eq!(world.ask(0, &["-c", "SET", "cart", "old"]), "OK");
    for (primary, _) in shards(&world).await {
        save(&world, primary).await;
    }
    let body = replacement_of_all(&mut world, &[]).await;
    give_up_all_shards(&world, body).await;
    for node in &mut world.nodes[..6] {
        node.restart().await.unwrap();
    }
    advises(&world, "returned_node", "the cluster that this one replaced").await;

    delete(&world).await;
    let adoption = json!({ "name": "orders", "seeds": [world.nodes[0].address()] });
    until("it is adopted", SOON, async || {
        world.client.post("/v1/adoptions", &adoption).await.map_err(|error| format!("{error:?}"))
    })
    .await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&world, "steady").await;
    assert_eq!(world.ask(0, &["-c", "GET", "cart"]), "old");
}

#[tokio::test]
async fn long_a_shard_that_is_empty_by_consent_is_no_emptied_primary() {
    let mut world = impatient_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let script = "for n = 1, 500 do redis.call('SET', KEYS[1] .. n, 'x') end";
    world.ask(primary, &["EVAL", script, "1", "{b}"]);
    is_seen_with(&world, primary, 500).await;
    world.kill_nodes([replicas[0], primary]);
    found(&world, "orders", "no_primary").await;
    replace(&mut world, 0).await;
    assert_eq!(world.get("/v1/findings?rule=emptied_primary").await["items"], json!([]));
}
