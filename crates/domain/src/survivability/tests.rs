use std::collections::BTreeSet;

use proptest::prelude::*;

use super::*;
use crate::model::{Address, ShardId, SlotSet, TopologyId};
use crate::observed::Observation;

fn of_cluster(shards: &[DeployedShard]) -> Deployment {
    Deployment { shards: shards.to_vec(), electors: Electors::Primaries }
}

fn survivability(shards: &[DeployedShard]) -> Survivability {
    super::survivability(&of_cluster(shards))
}

fn impact_of(shards: &[DeployedShard], fail: &Failure) -> Impact {
    super::impact_of(&of_cluster(shards), fail)
}

/// Shards of members `zone` + number on a host of its own each; the first is the primary.
fn cluster(shards: &[&[&str]]) -> Vec<DeployedShard> {
    let shares = SlotSet::shares(shards.len());
    let shard = |(i, (members, slots)): (usize, (&&[&str], SlotSet))| {
        let members: Vec<DeployedNode> = members.iter().map(|name| node(name)).collect();
        let id = ShardId::derive(TopologyId(uuid::Uuid::nil()), u32::try_from(i).unwrap());
        let primary = Some(members[0].address.clone());
        DeployedShard {
            id,
            index: u16::try_from(i).unwrap(),
            slots,
            primary,
            members,
            is_primary_silent: false,
            min_replicas_to_write: 0,
            cut_off: vec![],
            barred: vec![],
            blank_successor: None,
            unwritable: vec![],
            prefers_writable: false,
        }
    };
    shards.iter().zip(shares).enumerate().map(shard).collect()
}

fn nodes(names: &[&str]) -> Failure {
    let nodes = names.iter().map(|n| format!("{n}:6379").parse().unwrap()).collect();
    Failure { nodes, ..Failure::default() }
}

#[test]
fn six_nodes_in_three_zones_survive_any_single_loss_but_not_every_pair() {
    let shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    let all = survivability(&shards);
    assert_eq!(all.survives, Survives { any_node: true, any_host: true, any_zone: true });
    // Of the 15 pairs, 3 are whole shards and 3 are two primaries.
    assert_eq!(all.node_pairs, NodePairs { total: 15, survived: 9 });
    assert_eq!(all.losses.len(), 6 + 6 + 3);

    let shard = impact_of(&shards, &nodes(&["a1", "b2"]));
    assert_eq!(shard.outcome, Outcome::DataUnavailable);
    assert_eq!((shard.slots_lost, shard.voters_left), (5461, 2));
    assert_eq!(shard.shards_lost, [shards[0].id]);

    let primaries = impact_of(&shards, &nodes(&["a1", "b1"]));
    assert_eq!(primaries.outcome, Outcome::NoQuorum);
    assert_eq!((primaries.voters_left, primaries.voters_needed), (1, 2));
    assert_eq!(primaries.shards_lost, [shards[0].id, shards[1].id]);
    assert_eq!(
        primaries.why,
        "nodes a1:6379 and b1:6379 hold the primaries of shards 0 and 1; 1 of 3 voters is left \
         and 2 are needed, so no replica is promoted and the whole cluster goes down"
    );

    let replicas = impact_of(&shards, &nodes(&["b2", "c2"]));
    assert_eq!((replicas.outcome, replicas.slots_lost), (Outcome::Intact, 0));
    let zone = impact_of(&shards, &Failure { zones: vec!["a".into()], ..Failure::default() });
    assert_eq!(zone.outcome, Outcome::Failover);
    assert_eq!(
        zone.why,
        "zone a holds the primary of shard 0; 2 of 3 voters are left and 2 are needed, so a \
         replica takes over"
    );
    assert!(all.losses.contains(&zone));
}

#[test]
fn a_zone_with_most_primaries_takes_the_cluster_down() {
    let shards = cluster(&[&["a1", "b1"], &["a2", "b2"], &["b3", "a3"]]);
    let all = survivability(&shards);
    assert_eq!(all.survives, Survives { any_node: true, any_host: true, any_zone: false });
    let outcomes: Vec<_> = all.losses[12..].iter().map(|l| (l.outcome, l.voters_left)).collect();
    assert_eq!(outcomes, [(Outcome::NoQuorum, 1), (Outcome::Failover, 2)]);
}

#[test]
fn without_replicas_no_node_is_survived() {
    let all = survivability(&cluster(&[&["a1"], &["b1"], &["c1"]]));
    assert_eq!(all.survives, Survives { any_node: false, any_host: false, any_zone: false });
    assert_eq!(all.node_pairs, NodePairs { total: 3, survived: 0 });
    assert!(all.losses.iter().all(|l| l.outcome == Outcome::DataUnavailable && l.voters_left == 2));
}

#[test]
fn while_the_primary_is_unknown_any_member_may_be_it() {
    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards[0].primary = None;
    let loss = impact_of(&shards, &nodes(&["b2", "b1"]));
    assert_eq!((loss.outcome, loss.voters_left), (Outcome::NoQuorum, 1));
    assert!(loss.why.contains("may hold the primaries of shards 0 and 1"), "{}", loss.why);
    assert_eq!(impact_of(&shards, &nodes(&["b2"])).outcome, Outcome::Failover);
}

#[test]
fn a_shard_without_slots_neither_votes_nor_counts() {
    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    let mut empty = cluster(&[&["a9"]]).remove(0);
    empty.slots = SlotSet::empty();
    shards.push(empty);
    let loss = impact_of(&shards, &nodes(&["a9"]));
    assert_eq!((loss.outcome, loss.voters_left, loss.voters_needed), (Outcome::Intact, 3, 2));
}

#[test]
fn a_primary_that_is_silent_now_has_no_vote_in_what_comes_next() {
    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards[0].is_primary_silent = true;
    let loss = impact_of(&shards, &nodes(&["b1"]));
    assert_eq!((loss.outcome, loss.voters_left, loss.voters_needed), (Outcome::NoQuorum, 1, 2));
    // Its own replica is no further loss of a vote.
    let loss = impact_of(&shards, &nodes(&["a1"]));
    assert_eq!((loss.outcome, loss.voters_left), (Outcome::Failover, 2));
    assert!(loss.why.ends_with("but no primary of shard 0 answers even now"), "{}", loss.why);
    shards[1].is_primary_silent = true;
    let loss = impact_of(&shards, &nodes(&["a2"]));
    assert_eq!((loss.outcome, loss.voters_left), (Outcome::NoQuorum, 1));
    assert!(
        loss.why
            .contains("1 of 3 voters is left and 2 are needed, so the whole cluster stays down"),
        "{}",
        loss.why
    );
}

#[test]
fn the_json_is_that_of_the_contract() {
    let shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    let json = serde_json::to_value(survivability(&shards)).unwrap();
    assert_eq!(
        json["survives"],
        serde_json::json!({"any_node": true, "any_host": true, "any_zone": true})
    );
    assert_eq!(json["node_pairs"], serde_json::json!({"total": 15, "survived": 9}));
    let keys: Vec<_> = json["losses"][0].as_object().unwrap().keys().cloned().collect();
    let mut wanted =
        ["lost", "outcome", "shards_lost", "slots_lost", "voters_left", "voters_needed", "why"];
    wanted.sort_unstable();
    assert_eq!(keys.into_iter().collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>(), wanted);
    assert_eq!(json["losses"][0]["outcome"], "failover");
    assert_eq!(
        json["losses"][0]["lost"],
        serde_json::json!({"nodes": ["a1:6379"], "hosts": [], "zones": []})
    );
    let fail: Failure = serde_json::from_str(r#"{"zones": ["a"]}"#).unwrap();
    assert_eq!(fail.zones, ["a"]);
}

#[test]
fn all_pairs_of_a_thousand_nodes_are_tried() {
    let names: Vec<[String; 2]> = (0..500)
        .map(|i| {
            [format!("{}{i}", ["a", "b", "c"][i % 3]), format!("{}{i}r", ["b", "c", "a"][i % 3])]
        })
        .collect();
    let rows: Vec<Vec<&str>> =
        names.iter().map(|r| r.iter().map(String::as_str).collect()).collect();
    let shards = cluster(&rows.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let all = survivability(&shards);
    assert_eq!(all.node_pairs, NodePairs { total: 499_500, survived: 499_000 });
    assert!(all.survives.any_zone);
}

/// Members as (zone, host), whether the primary is known, whether the shard owns slots.
type Sketch = Vec<(Vec<(u8, u8)>, bool, bool)>;

fn drawn(sketch: &Sketch) -> Vec<DeployedShard> {
    let mut number = 0;
    let shares = SlotSet::shares(sketch.len());
    let mut shards = Vec::new();
    for (i, ((places, known, owns), share)) in sketch.iter().zip(shares).enumerate() {
        let members: Vec<DeployedNode> = places
            .iter()
            .map(|(zone, host)| {
                number += 1;
                let address = format!("n{number}:1").parse().unwrap();
                DeployedNode { address, zone: format!("z{zone}"), host: format!("h{host}") }
            })
            .collect();
        shards.push(DeployedShard {
            id: ShardId::derive(TopologyId(uuid::Uuid::nil()), u32::try_from(i).unwrap()),
            index: u16::try_from(i).unwrap(),
            slots: if *owns { share } else { SlotSet::empty() },
            primary: known.then(|| members[members.len() / 2].address.clone()),
            members,
            is_primary_silent: false,
            min_replicas_to_write: 0,
            cut_off: vec![],
            barred: vec![],
            blank_successor: None,
            unwritable: vec![],
            prefers_writable: false,
        });
    }
    shards
}

/// The same in sets, from the definition.
fn naive(
    shards: &[DeployedShard],
    gone: &BTreeSet<&Address>,
) -> (Outcome, Vec<ShardId>, usize, usize) {
    let owners: Vec<&DeployedShard> = shards.iter().filter(|s| !s.slots.is_empty()).collect();
    let left = |s: &DeployedShard| s.members.iter().filter(|m| !gone.contains(&m.address)).count();
    let loses_primary = |s: &DeployedShard| match &s.primary {
        Some(primary) => gone.contains(primary),
        None => s.members.iter().any(|m| gone.contains(&m.address)),
    };
    let voters = owners.iter().filter(|s| !loses_primary(s)).count();
    let quorum = 2 * voters > owners.len();
    let outcome = if owners.iter().any(|s| left(s) == 0) {
        Outcome::DataUnavailable
    } else if !quorum {
        Outcome::NoQuorum
    } else if owners.iter().any(|s| loses_primary(s)) {
        Outcome::Failover
    } else {
        Outcome::Intact
    };
    let lost = owners.iter().filter(|s| left(s) == 0 || (loses_primary(s) && !quorum));
    let slots = lost.clone().map(|s| s.slots.count()).sum();
    (outcome, lost.map(|s| s.id).collect(), slots, voters)
}

fn sketch() -> impl Strategy<Value = Sketch> {
    let members = prop::collection::vec((0..4u8, 0..5u8), 1..5);
    prop::collection::vec((members, prop::bool::weighted(0.8), prop::bool::weighted(0.9)), 1..6)
}

proptest! {
    #[test]
fn  every_outcome_is_that_of_plain_sets(
        sketch in sketch(),
        zones in prop::collection::btree_set(0..5u8, 0..3),
        hosts in prop::collection::btree_set(0..6u8, 0..3),
        nodes in prop::collection::btree_set(0..14usize, 0..4),
    ) {
        let shards = drawn(&sketch);
        let all_nodes: Vec<&DeployedNode> = shards.iter().flat_map(|s| &s.members).collect();
        let fail = Failure {
            zones: zones.iter().map(|z| format!("z{z}")).collect(),
            hosts: hosts.iter().map(|h| format!("h{h}")).collect(),
            nodes: nodes
                .iter()
                .filter_map(|&n| all_nodes.get(n))
                .map(|n| n.address.clone())
                .collect(),
        };
        let hit = |n: &DeployedNode| {
            fail.zones.contains(&n.zone)
                || fail.hosts.contains(&n.host)
                || fail.nodes.contains(&n.address)
        };
        let gone = all_nodes.iter().filter(|n| hit(n)).map(|n| &n.address).collect();
        let loss = impact_of(&shards, &fail);
        let (outcome, shards, slots, voters) = naive(&shards, &gone);
        prop_assert_eq!(loss.outcome, outcome);
        prop_assert_eq!((loss.slots_lost, loss.voters_left), (slots, voters));
        prop_assert_eq!(loss.shards_lost, shards);
    }

    #[test]
fn  the_summary_is_that_of_all_its_losses(sketch in sketch()) {
        let shards = drawn(&sketch);
        let all = survivability(&shards);
        let all_nodes: Vec<&DeployedNode> = shards.iter().flat_map(|s| &s.members).collect();
        let mut pairs = NodePairs { total: 0, survived: 0 };
        for (i, a) in all_nodes.iter().enumerate() {
            for b in &all_nodes[i + 1..] {
                pairs.total += 1;
                let gone = [&a.address, &b.address].into();
                pairs.survived += usize::from(naive(&shards, &gone).0.survived());
            }
        }
        prop_assert_eq!(all.node_pairs, pairs);
        let hosts: BTreeSet<_> = all_nodes.iter().map(|n| &n.host).collect();
        let zones: BTreeSet<_> = all_nodes.iter().map(|n| &n.zone).collect();
        prop_assert_eq!(all.losses.len(), all_nodes.len() + hosts.len() + zones.len());
        for loss in &all.losses {
            prop_assert_eq!(loss, &impact_of(&shards, &loss.lost));
        }
        let survived = |of: fn(&Failure) -> bool| {
            all.losses.iter().filter(|l| of(&l.lost)).all(|l| l.outcome.survived())
        };
        let survives = Survives {
            any_node: survived(|l| !l.nodes.is_empty()),
            any_host: survived(|l| !l.hosts.is_empty()),
            any_zone: survived(|l| !l.zones.is_empty()),
        };
        prop_assert_eq!(all.survives, survives);
    }
}

fn node(name: &str) -> DeployedNode {
    DeployedNode {
        address: format!("{name}:6379").parse().unwrap(),
        zone: name[..1].to_owned(),
        host: format!("host-{name}"),
    }
}

/// One shard of these members, the first of them primary.
fn one_shard(members: &[&str], electors: Electors) -> Deployment {
    let mut shards = cluster(&[members]);
    shards[0].slots = SlotSet::empty();
    Deployment { shards, electors }
}

fn watched_by(sentinels: &[&str], needed: usize) -> Electors {
    let answering: Vec<DeployedNode> = sentinels.iter().map(|s| node(s)).collect();
    Electors::Sentinels { all: answering.len(), answering, needed }
}

#[test]
fn three_zones_with_a_sentinel_each_survive_any_zone() {
    let deployment = one_shard(&["a1", "b1", "c1"], watched_by(&["a9", "b9", "c9"], 2));
    let all = super::survivability(&deployment);
    assert_eq!(all.survives, Survives { any_node: true, any_host: true, any_zone: true });
    // Of the 15 pairs none takes all data, and the 3 pairs of Sentinels leave the primary alone.
    assert_eq!(all.node_pairs, NodePairs { total: 15, survived: 15 });
    assert_eq!(all.losses.len(), 6 + 6 + 3);
    let zone =
        super::impact_of(&deployment, &Failure { zones: vec!["a".into()], ..Failure::default() });
    assert_eq!((zone.outcome, zone.voters_left, zone.voters_needed), (Outcome::Failover, 2, 2));
    assert_eq!(
        zone.why,
        "zone a holds the primary; 2 of 3 Sentinels are left and 2 are needed, so a replica takes over"
    );
    let sentinels = super::impact_of(&deployment, &nodes(&["b9", "c9"]));
    assert_eq!(sentinels.outcome, Outcome::Intact);
    assert!(sentinels.why.ends_with("so the next loss of a primary goes unanswered"));
    let most = super::impact_of(&deployment, &nodes(&["a1", "b9", "c9"]));
    assert_eq!(most.outcome, Outcome::NoQuorum);
    assert_eq!(most.shards_lost, [deployment.shards[0].id]);
}

/// The guard against writes that are lost with a primary that was cut off costs something: a
/// promoted replica without replicas takes none.
#[test]
fn a_primary_without_the_replicas_that_it_is_to_have_refuses_writes() {
    let mut deployment = one_shard(&["a1", "b1", "c1"], watched_by(&["a9", "b9", "c9"], 2));
    deployment.shards[0].min_replicas_to_write = 1;
    let all = super::survivability(&deployment);
    assert_eq!(all.survives, Survives { any_node: true, any_host: true, any_zone: true });
    assert_eq!(all.node_pairs, NodePairs { total: 15, survived: 12 });
    let loss = super::impact_of(&deployment, &nodes(&["a1", "b1"]));
    assert_eq!((loss.outcome, loss.shards_lost), (Outcome::WritesRefused, vec![]));
    assert_eq!(
        loss.why,
        "nodes a1:6379 and b1:6379 hold the primary; 3 of 3 Sentinels are left and 2 are needed, so a \
         replica takes over; the primary then has fewer replicas than min-replicas-to-write asks for, \
         so writes are refused until one is back"
    );
    let unanswered = super::impact_of(&deployment, &nodes(&["a1", "b1", "b9", "c9"]));
    assert_eq!(unanswered.outcome, Outcome::NoQuorum);
    assert!(!unanswered.why.contains("min-replicas"), "{}", unanswered.why);

    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards.iter_mut().for_each(|shard| shard.min_replicas_to_write = 1);
    let zone = impact_of(&shards, &Failure { zones: vec!["a".into()], ..Failure::default() });
    assert_eq!(zone.outcome, Outcome::WritesRefused);
    assert!(zone.why.contains("shards 0 and 2 then have fewer"), "{}", zone.why);
}

#[test]
fn a_zone_with_most_sentinels_goes_unanswered() {
    let deployment = one_shard(&["a1", "b1"], watched_by(&["a8", "a9", "b9"], 2));
    let all = super::survivability(&deployment);
    assert_eq!(all.survives, Survives { any_node: true, any_host: true, any_zone: false });
    // A quorum of all Sentinels needs all of them.
    let deployment = one_shard(&["a1", "b1"], watched_by(&["a8", "a9", "b9"], 3));
    let loss = super::impact_of(&deployment, &nodes(&["a1", "b9"]));
    assert_eq!((loss.outcome, loss.voters_left), (Outcome::NoQuorum, 2));
}

#[test]
fn nothing_promotes_by_itself_in_replication_mode() {
    let deployment = one_shard(&["a1", "b1", "c1"], Electors::Nobody { is_automatic: false });
    let all = super::survivability(&deployment);
    let outcomes: Vec<_> = all.losses[..3].iter().map(|l| l.outcome).collect();
    assert_eq!(outcomes, [Outcome::NoQuorum, Outcome::Intact, Outcome::Intact]);
    assert_eq!(all.node_pairs, NodePairs { total: 3, survived: 1 });
    let all = super::impact_of(&deployment, &nodes(&["a1", "b1", "c1"]));
    assert_eq!(all.outcome, Outcome::DataUnavailable);
}

#[test]
fn a_thousand_nodes_and_sentinels_are_imagined() {
    let names: Vec<String> = (0..1000).map(|i| format!("{}{i}", ["a", "b", "c"][i % 3])).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let deployment = one_shard(&names[..500], watched_by(&names[500..], 251));
    let seen = Observation::default();
    let fail = Failure { zones: vec!["a".into()], ..nodes(&["b1"]) };
    let outcome = what_if_outcome(&deployment, &seen, &fail);
    assert_eq!(outcome.loss.outcome, Outcome::Failover);
    assert_eq!(outcome.promoted[0].candidates.len(), outcome.survivors.len());
    assert_eq!(outcome.memory.maxmemory_bytes, None);
}

proptest! {
    /// The modes with one shard, against the definition in plain sets.
    #[test]
fn  one_shard_and_its_sentinels_are_those_of_plain_sets(
        members in prop::collection::vec(0..3u8, 1..5),
        sentinels in prop::collection::vec(0..3u8, 0..5),
        known in prop::bool::ANY,
        quorum in 0..5usize,
        least in 0..3usize,
        is_last_cut_off: bool,
        gone in prop::collection::btree_set(0..10usize, 0..4),
    ) {
        let zone = |z: &u8| ["a", "b", "c"][usize::from(*z)];
        let name = |(i, z): (usize, &u8)| format!("{}{i}", zone(z));
        let data: Vec<String> = members.iter().enumerate().map(name).collect();
        let watch: Vec<String> =
            sentinels.iter().enumerate().map(|(i, z)| format!("{}s{i}", zone(z))).collect();
        let needed = quorum.max(watch.len() / 2 + 1);
        let data: Vec<&str> = data.iter().map(String::as_str).collect();
        let watch: Vec<&str> = watch.iter().map(String::as_str).collect();
        let mut deployment = one_shard(&data, watched_by(&watch, needed));
        if !known {
            deployment.shards[0].primary = None;
        }
        deployment.shards[0].min_replicas_to_write = least;
        let cut_off = data.last().filter(|_| is_last_cut_off && data.len() > 1);
        deployment.shards[0].cut_off.extend(cut_off.map(|name| node(name).address));
        let all: Vec<&str> = data.iter().chain(&watch).copied().collect();
        let lost: BTreeSet<&str> = gone.iter().filter_map(|&i| all.get(i)).copied().collect();
        let loss = super::impact_of(&deployment, &nodes(&lost.iter().copied().collect::<Vec<_>>()));
        let left = data.iter().filter(|n| !lost.contains(*n)).count();
        let replicating = data.iter().filter(|n| !lost.contains(*n) && Some(*n) != cut_off).count();
        let voters = watch.iter().filter(|n| !lost.contains(*n)).count();
        let loses_primary =
            if known { lost.contains(data[0]) } else { data.iter().any(|n| lost.contains(n)) };
        let outcome = match (left, loses_primary, voters >= needed) {
            (0, ..) => Outcome::DataUnavailable,
            (_, true, false) => Outcome::NoQuorum,
            (left, ..) if left < data.len() && replicating.saturating_sub(1) < least => Outcome::WritesRefused,
            (_, true, true) => Outcome::Failover,
            (_, false, _) => Outcome::Intact,
        };
        prop_assert_eq!((loss.outcome, loss.voters_left), (outcome, voters));
        let pairs = super::survivability(&deployment).node_pairs;
        let mut survived = 0;
        for (i, a) in all.iter().enumerate() {
            for b in &all[i + 1..] {
                survived += usize::from(super::impact_of(&deployment, &nodes(&[a, b])).outcome.survived());
            }
        }
        prop_assert_eq!(pairs.survived, survived);
    }
}

#[test]
fn replicas_that_are_never_elected_help_nobody() {
    let mut watched = one_shard(&["a1", "b1", "c1"], watched_by(&["a9", "b9", "c9"], 2));
    watched.shards[0].barred = vec![node("c1").address];
    assert_eq!(super::impact_of(&watched, &nodes(&["a1"])).outcome, Outcome::Failover);
    let both = super::impact_of(&watched, &nodes(&["a1", "b1"]));
    assert_eq!((both.outcome, both.shards_lost.len()), (Outcome::NoQuorum, 1));
    assert!(both.why.contains("`replica-priority` 0"), "{}", both.why);
    assert_eq!(super::survivability(&watched).node_pairs, NodePairs { total: 15, survived: 14 });

    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards[1].barred = vec![node("c2").address];
    let cluster = Deployment { shards, electors: Electors::Primaries };
    assert!(!super::survivability(&cluster).survives.any_node);
    assert_eq!(super::impact_of(&cluster, &nodes(&["a1"])).outcome, Outcome::Failover);
    let lost = super::impact_of(&cluster, &nodes(&["b1"]));
    assert_eq!(lost.shards_lost, [cluster.shards[1].id]);
    assert!(lost.why.contains("in shard 1 have `cluster-replica-no-failover`"), "{}", lost.why);
}

#[test]
fn shards_keep_their_numbers_after_a_removal() {
    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards[2].index = 5;
    let why = impact_of(&shards, &nodes(&["c1"])).why;
    assert!(why.contains("the primary of shard 5"), "{why}");
}

#[test]
fn no_pair_is_survived_while_a_shard_is_down() {
    let mut shards = cluster(&[&["a1", "b2"], &["b1", "c2"], &["c1", "a2"]]);
    shards[0].is_primary_silent = true;
    assert_eq!(survivability(&shards).node_pairs, NodePairs { total: 15, survived: 0 });
}

#[test]
fn a_primary_is_not_expendable_while_a_replica_that_refuses_writes_may_take_over() {
    let mut shards = cluster(&[&["a1", "b2", "c3"], &["b1", "c2"], &["c1", "a2"]]);
    let healthy = survivability(&shards).node_pairs.survived;
    shards[0].unwritable = vec![node("b2").address];
    let loss = impact_of(&shards, &nodes(&["a1"]));
    assert_eq!(loss.outcome, Outcome::WritesRefused);
    assert!(loss.why.contains("in shard 0 a replica may take over that is full"), "{}", loss.why);
    assert_eq!(impact_of(&shards, &nodes(&["a1", "b2"])).outcome, Outcome::Failover);
    assert_eq!(impact_of(&shards, &nodes(&["c3"])).outcome, Outcome::Intact);
    // It is no longer survived together with one of the three other replicas.
    assert_eq!(survivability(&shards).node_pairs.survived, healthy - 3);

    shards[0].prefers_writable = true;
    assert_eq!(impact_of(&shards, &nodes(&["a1"])).outcome, Outcome::Failover);
    assert_eq!(impact_of(&shards, &nodes(&["a1", "c3"])).outcome, Outcome::WritesRefused);
    assert_eq!(survivability(&shards).node_pairs.survived, healthy - 1);
}

#[test]
fn reeve_replaces_a_primary_unless_it_may_be_cut_off_itself() {
    let outcome = |members: &[&str], lost| {
        super::impact_of(&one_shard(members, Electors::Nobody { is_automatic: true }), &nodes(lost))
            .outcome
    };
    assert_eq!(outcome(&["a1", "b1", "c1"], &["a1"]), Outcome::Failover);
    assert_eq!(outcome(&["a1", "a2"], &["a1"]), Outcome::Failover);
    assert_eq!(outcome(&["a1", "b1"], &["a1"]), Outcome::NoQuorum);
}
