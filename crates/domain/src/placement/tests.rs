use std::collections::HashSet;

use proptest::prelude::*;

use super::*;
use crate::model::{
    ClusterOverrides, ClusterSpec, CredentialNames, FailoverSpec, NodeOverrides, PlacementSpec,
    ReplicationSpec, ShardOverride, Shards, Spread,
};

fn topology() -> TopologyId {
    TopologyId(uuid::Uuid::nil())
}

fn node(number: usize, zone: &str, host: &str) -> NodeSpec {
    let address = format!("{host}:{}", 7001 + number).parse().unwrap();
    NodeSpec { address, zone: zone.into(), host: None }
}

/// One node a letter, in the zone of that name, each on its own host.
fn zoned(zones: &str) -> Vec<NodeSpec> {
    zones.chars().enumerate().map(|(i, z)| node(i, &z.to_string(), &format!("h{i}"))).collect()
}

/// The same, all on one machine.
fn local(zones: &str) -> Vec<NodeSpec> {
    zones.chars().enumerate().map(|(i, z)| node(i, &z.to_string(), "127.0.0.1")).collect()
}

fn strict() -> PlacementSpec {
    PlacementSpec { strict: true, ..PlacementSpec::default() }
}

fn over(spread: &[Spread]) -> PlacementSpec {
    PlacementSpec { spread: spread.to_vec(), ..PlacementSpec::default() }
}

fn cluster(nodes: &[NodeSpec], shards: u16, replicas: u16, placement: PlacementSpec) -> Spec {
    Spec::Cluster(ClusterSpec {
        backup: None,
        pool: None,
        size: None,
        purpose: None,
        source: None,
        shards,
        replicas_per_shard: replicas,
        nodes: nodes.to_vec(),
        credentials: CredentialNames::default(),
        tls: None,
        placement,
        settings: Default::default(),
        users: None,
        failover: FailoverSpec::default(),
        overrides: ClusterOverrides::default(),
    })
}

fn attempt(
    nodes: &[NodeSpec],
    shards: u16,
    replicas: u16,
    placement: PlacementSpec,
) -> Result<Placed, Refusal> {
    place(topology(), &cluster(nodes, shards, replicas, placement), nodes, None)
}

fn placed(nodes: &[NodeSpec], shards: u16, replicas: u16) -> Placed {
    attempt(nodes, shards, replicas, PlacementSpec::default()).unwrap()
}

fn again(nodes: &[NodeSpec], shards: u16, replicas: u16, previous: &Placed) -> Placed {
    let spec = cluster(nodes, shards, replicas, PlacementSpec::default());
    place(topology(), &spec, nodes, Some(&previous.layout)).unwrap()
}

impl Placed {
    fn shards(&self) -> &Shards {
        let Layout::Cluster { shards } = &self.layout else { panic!("{:?}", self.layout) };
        shards
    }
}

/// The zones of each shard, its primary's first.
fn zones(nodes: &[NodeSpec], placed: &Placed) -> Vec<String> {
    let zone = |a: &Address| nodes.iter().find(|n| n.address == *a).unwrap().zone.clone();
    placed.shards().iter().map(|(s, _)| s.members.iter().map(zone).collect::<String>()).collect()
}

fn sorted(text: &str) -> String {
    let mut letters: Vec<char> = text.chars().collect();
    letters.sort_unstable();
    letters.into_iter().collect()
}

fn codes(placed: &Placed) -> Vec<&str> {
    placed.warnings.iter().map(|w| w.code.as_str()).collect()
}

fn primaries_by_zone(nodes: &[NodeSpec], placed: &Placed) -> BTreeMap<String, usize> {
    let mut count = BTreeMap::new();
    for primary in placed.primaries.values() {
        let node = nodes.iter().find(|n| n.address == *primary).unwrap();
        *count.entry(node.zone.clone()).or_default() += 1;
    }
    count
}

#[test]
fn six_nodes_in_three_zones() {
    for order in ["abcabc", "aabbcc", "cbaabc"] {
        let nodes = zoned(order);
        let placed = attempt(&nodes, 3, 1, strict()).unwrap();
        let zones = zones(&nodes, &placed);
        assert_eq!(sorted(&zones.iter().map(|z| &z[..1]).collect::<String>()), "abc");
        assert_eq!(sorted(&zones.iter().map(|z| &z[1..]).collect::<String>()), "abc");
        assert!(zones.iter().all(|z| z[..1] != z[1..]), "{zones:?}");
        assert!(placed.warnings.is_empty() && placed.spares.is_empty());
        let slots: Vec<_> = placed.shards().iter().map(|(_, slots)| slots.clone()).collect();
        assert_eq!(slots, SlotSet::shares(3));
        let indices: Vec<_> = placed.shards().iter().map(|(s, _)| s.index).collect();
        assert_eq!(indices, [0, 1, 2]);
    }
}

#[test]
fn nine_nodes_in_three_zones_give_every_shard_all_zones() {
    let nodes = zoned("aaabbbccc");
    let placed = attempt(&nodes, 3, 2, strict()).unwrap();
    let zones = zones(&nodes, &placed);
    assert!(zones.iter().all(|z| sorted(z) == "abc"), "{zones:?}");
    assert_eq!(sorted(&zones.iter().map(|z| &z[..1]).collect::<String>()), "abc");
}

#[test]
fn primaries_without_replicas() {
    let nodes = zoned("aabbcc");
    let placed = placed(&nodes[..], 3, 0);
    assert_eq!(sorted(&zones(&nodes, &placed).concat()), "abc");
    assert_eq!((placed.spares.len(), codes(&placed)), (3, vec!["spare_nodes"]));
}

#[test]
fn a_seventh_node_stays_spare() {
    let nodes = zoned("aaabbcc");
    let placed = placed(&nodes, 3, 1);
    let zones = zones(&nodes, &placed);
    assert_eq!(sorted(&zones.iter().map(|z| &z[..1]).collect::<String>()), "abc");
    assert!(zones.iter().all(|z| z[..1] != z[1..]), "{zones:?}");
    assert_eq!((placed.spares.len(), codes(&placed)), (1, vec!["spare_nodes"]));
    assert!(placed.warnings[0].message.contains(&placed.spares[0].to_string()));
}

#[test]
fn uneven_zones_give_what_they_can_and_say_what_they_lack() {
    let nodes = zoned("aaaabc");
    let placed = placed(&nodes, 3, 1);
    assert_eq!(primaries_by_zone(&nodes, &placed).into_values().collect::<Vec<_>>(), [1, 1, 1]);
    assert_eq!(codes(&placed), ["replica_shares_zone_with_primary"]);
    let message = &placed.warnings[0].message;
    assert!(
        message.ends_with("is in zone a like its primary h0:7001; add 1 node outside of zone a"),
        "{message}"
    );

    let Err(Refusal::Placement(errors)) = attempt(&nodes, 3, 1, strict()) else { panic!() };
    assert_eq!(errors.len(), 1);
    let at: usize = errors[0].pointer.strip_prefix("/spec/nodes/").unwrap().parse().unwrap();
    assert!((1..4).contains(&at) && errors[0].detail.contains(&nodes[at].address.to_string()));

    let cured = zoned("aaaabcb");
    assert_eq!(attempt(&cured, 3, 1, strict()).map(|p| p.spares.len()), Ok(1));
}

#[test]
fn two_zones_cannot_keep_a_majority() {
    let nodes = zoned("aaabbb");
    let placed = placed(&nodes, 3, 1);
    assert_eq!(codes(&placed), ["zone_holds_half_of_primaries"]);
    let message = &placed.warnings[0].message;
    assert!(message.contains("holds 2 of the 3 primaries"), "{message}");
    assert!(message.contains("add 1 or more nodes outside of zones a and b"), "{message}");
}

#[test]
fn one_machine_disturbs_no_zones_and_is_told_once() {
    let nodes = local("abcabc");
    let placed = placed(&nodes, 3, 1);
    assert_eq!(zones(&nodes, &placed).iter().map(|z| &z[..1]).collect::<String>(), "abc");
    assert!(zones(&nodes, &placed).iter().all(|z| z[..1] != z[1..]));
    assert_eq!(codes(&placed), ["single_host"]);
    assert_eq!(
        placed.warnings[0].message,
        "all 6 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, \
         or leave host out of placement.spread"
    );
    let zone_alone = over(&[Spread::Zone]);
    assert_eq!(attempt(&nodes, 3, 1, zone_alone).unwrap().warnings, []);
}

#[test]
fn many_cases_of_one_lack_are_one_warning() {
    let nodes: Vec<_> =
        (0..40).map(|i| node(i, ["a", "b"][usize::from(i == 39)], &format!("h{i}"))).collect();
    let placed = placed(&nodes, 20, 1);
    let shared =
        placed.warnings.iter().find(|w| w.code == "replica_shares_zone_with_primary").unwrap();
    assert!(
        shared.message.contains("; 16 more like these; add 19 nodes outside of zone a"),
        "{}",
        shared.message
    );
}

#[test]
fn hosts_are_spread_within_zones() {
    let pairs = [("a", "h1"), ("a", "h1"), ("a", "h2"), ("a", "h2"), ("a", "h3"), ("a", "h3")];
    let nodes: Vec<_> = pairs.iter().enumerate().map(|(i, (z, h))| node(i, z, h)).collect();
    assert_eq!(codes(&placed(&nodes, 3, 1)), ["single_zone"]);
}

#[test]
fn nothing_matters_when_spread_is_empty() {
    let nodes = zoned("aaaaaa");
    let placed = attempt(&nodes, 3, 1, PlacementSpec { spread: vec![], ..strict() }).unwrap();
    assert_eq!(placed.warnings, []);
}

#[test]
fn too_few_nodes_are_refused() {
    let nodes = zoned("abcab");
    let Err(Refusal::Invalid(errors)) = attempt(&nodes, 3, 1, PlacementSpec::default()) else {
        panic!()
    };
    assert_eq!(errors[0].pointer, "/spec/nodes");
    assert_eq!(
        errors[0].detail,
        "3 shards with 1 replica each need 6 nodes, 5 are given; add 1 or ask for fewer"
    );
    assert!(matches!(attempt(&nodes, 0, 1, PlacementSpec::default()), Err(Refusal::Invalid(_))));
}

#[test]
fn a_deviating_shard_stays_as_it_is_and_the_others_are_filled() {
    let nodes = zoned("abcabcabc");
    let before = placed(&nodes[..6], 3, 1);
    let id = before.shards().as_slice()[1].0.id;
    let mut spec = cluster(&nodes, 3, 1, PlacementSpec::default());
    if let Spec::Cluster(spec) = &mut spec {
        spec.overrides.shards = vec![ShardOverride { shard: id, replicas: 3 }];
    }
    let again =
        |nodes: &[NodeSpec], before: &Placed| place(topology(), &spec, nodes, Some(&before.layout));
    let after = again(&nodes, &before).unwrap();
    let sizes: Vec<_> = after.shards().iter().map(|(s, _)| s.members.len()).collect();
    assert_eq!(sizes, [2, 4, 2]);
    assert_eq!(after.spares.len(), 1);
    assert!(
        after.warnings.last().unwrap().message.starts_with("3 shards with 1 replica each (but for")
    );
    for ((old, _), (new, _)) in before.shards().iter().zip(after.shards()) {
        assert!(old.members.iter().all(|m| new.members.contains(m)));
    }
    assert_eq!(again(&nodes, &after).unwrap().layout, after.layout);
    let elsewhere = TopologyId(uuid::Uuid::from_u128(1));
    let refused = place(elsewhere, &spec, &nodes, None).unwrap_err();
    assert!(refused.to_string().contains("/spec/overrides/shards/0/shard"), "{refused}");
    let short = again(&nodes[..7], &before).unwrap_err().to_string();
    assert!(short.contains("need 8 nodes"), "{short}");
}

#[test]
fn a_lost_node_is_replaced_and_the_rest_stays() {
    let nodes = zoned("aabbccabc");
    let before = placed(&nodes[..6], 3, 1);
    let gone = before.primaries.values().next().unwrap();
    let left: Vec<_> = nodes.iter().filter(|n| n.address != *gone).cloned().collect();
    let after = again(&left, 3, 1, &before);
    for ((old, slots), (new, same)) in before.shards().iter().zip(after.shards()) {
        assert_eq!((old.id, old.index, slots), (new.id, new.index, same));
        assert!(old.members.iter().filter(|m| *m != gone).all(|m| new.members.contains(m)));
    }
    let first = after.shards().iter().next().unwrap();
    assert_eq!(
        first.0.members[0],
        before.shards().iter().next().unwrap().0.members[1],
        "it has the data"
    );
    assert!(zones(&left, &after).iter().all(|z| z[..1] != z[1..]));
}

#[test]
fn shards_come_and_go_and_the_others_keep_their_ids() {
    let nodes = zoned("abcabcabcd");
    let three = placed(&nodes[..6], 3, 1);
    let four = again(&nodes, 4, 1, &three);
    let ids = |p: &Placed| p.shards().iter().map(|(s, _)| s.id).collect::<Vec<_>>();
    assert_eq!(ids(&four)[..3], ids(&three));
    assert_eq!(ids(&four)[3], ShardId::derive(topology(), 3));
    for ((_, before), (_, after)) in three.shards().iter().zip(four.shards()) {
        assert!(after.difference(before).is_empty(), "they only give");
    }
    assert!(four.shards().iter().all(|(_, slots)| slots.count() == 4096));
    let back = again(&nodes, 3, 1, &four);
    assert_eq!(ids(&back), ids(&three));
    for ((_, before), (_, after)) in four.shards().iter().zip(back.shards()) {
        assert!(before.difference(after).is_empty(), "they only take");
    }
    let less = again(&nodes, 3, 0, &three);
    assert_eq!(less.primaries, three.primaries);
}

#[test]
fn an_order_that_somebody_else_gave_is_kept() {
    let nodes = zoned("abcabc");
    let members = |a: usize, b: usize| vec![nodes[a].address.clone(), nodes[b].address.clone()];
    let shard = |index: u16, members| Shard {
        id: ShardId::derive(topology(), 9 - u32::from(index)),
        index,
        members,
    };
    let slots: Vec<SlotSet> =
        ["0-99", "100-16000", "16001-16383"].iter().map(|s| s.parse().unwrap()).collect();
    let rows = [shard(0, members(5, 0)), shard(1, members(4, 1)), shard(2, members(2, 3))];
    let previous = Shards::new(rows.into_iter().zip(slots).collect()).unwrap();
    let previous = Layout::Cluster { shards: previous };
    let spec = cluster(&nodes, 3, 1, PlacementSpec::default());
    assert_eq!(place(topology(), &spec, &nodes, Some(&previous)).unwrap().layout, previous);
}

/// The spec of a cluster, for one shard with as many replicas.
fn single_shard(cluster: &Spec) -> Spec {
    let Spec::Cluster(cluster) = cluster.clone() else { panic!("{cluster:?}") };
    Spec::Replication(ReplicationSpec {
        backup: None,
        pool: None,
        size: None,
        purpose: None,
        source: None,
        replicas: cluster.replicas_per_shard,
        nodes: cluster.nodes,
        master_name: None,
        credentials: cluster.credentials,
        tls: cluster.tls,
        placement: cluster.placement,
        settings: cluster.settings,
        users: None,
        failover: cluster.failover,
        overrides: NodeOverrides::default(),
    })
}

#[test]
fn large_topologies_are_placed() {
    for (count, shards, replicas) in [(60, 20, 2), (60, 19, 2), (1000, 333, 2), (1000, 1, 999)] {
        for zones in [3, 7] {
            let zone = |i: usize| format!("z{}", (i * i + i / 3) % zones);
            let host = |i: usize| format!("h{}", i * 7 % (count / 2));
            let nodes: Vec<_> = (0..count).map(|i| node(i, &zone(i), &host(i))).collect();
            let placed = placed(&nodes, shards, replicas);
            assert_eq!(placed.primaries.len(), usize::from(shards));
        }
    }
}

/// Nodes in random zones and on random hosts, shards, and replicas.
fn fleet(most: usize) -> impl Strategy<Value = (Vec<NodeSpec>, u16, u16)> {
    fleet_of(1..=4, most)
}

fn fleet_of(
    shards: std::ops::RangeInclusive<u16>,
    most: usize,
) -> impl Strategy<Value = (Vec<NodeSpec>, u16, u16)> {
    (shards, 0..=3u16)
        .prop_filter("too many", move |(s, r)| usize::from(s * (r + 1)) <= most)
        .prop_flat_map(move |(s, r)| {
            let needed = usize::from(s * (r + 1));
            let nodes = prop::collection::vec((0..4usize, 0..6usize), needed..=most);
            nodes.prop_map(move |places| {
                let place = |(i, (z, h)): (usize, &(usize, usize))| {
                    node(i, &format!("z{z}"), &format!("h{h}"))
                };
                (places.iter().enumerate().map(place).collect(), s, r)
            })
        })
}

fn sizes(nodes: &[NodeSpec]) -> Vec<usize> {
    let mut sizes: BTreeMap<&str, usize> = BTreeMap::new();
    for node in nodes {
        *sizes.entry(&node.zone).or_default() += 1;
    }
    sizes.into_values().collect()
}

/// Whether some placement has neither a replica in its primary's zone nor half of the
/// primaries in one zone, by trying all of them.
fn possible(
    left: &mut Vec<usize>,
    held: &mut [usize],
    shards: usize,
    replicas: usize,
    cap: usize,
    known: &mut HashSet<(Vec<usize>, Vec<usize>)>,
) -> bool {
    fn replicas_from(
        zone: usize,
        home: usize,
        need: usize,
        left: &mut Vec<usize>,
        then: &mut dyn FnMut(&mut Vec<usize>) -> bool,
    ) -> bool {
        if need == 0 {
            return then(left);
        }
        (zone..left.len()).any(|z| {
            if z == home || left[z] == 0 {
                return false;
            }
            left[z] -= 1;
            let found = replicas_from(z, home, need - 1, left, then);
            left[z] += 1;
            found
        })
    }
    if held.iter().sum::<usize>() == shards {
        return true;
    }
    if !known.insert((left.clone(), held.to_vec())) {
        return false;
    }
    (0..left.len()).any(|home| {
        if left[home] == 0 || held[home] == cap {
            return false;
        }
        left[home] -= 1;
        held[home] += 1;
        let found = replicas_from(0, home, replicas, left, &mut |left| {
            possible(left, &mut held.to_vec(), shards, replicas, cap, known)
        });
        left[home] += 1;
        held[home] -= 1;
        found
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(192))]

    #[test]
    fn everybody_has_one_part((nodes, shards, replicas) in fleet(14)) {
        let placed = placed(&nodes, shards, replicas);
        prop_assert_eq!(placed.shards().len(), usize::from(shards));
        let mut all: Vec<&Address> = placed.spares.iter().collect();
        for (shard, _) in placed.shards() {
            prop_assert_eq!(shard.members.len(), usize::from(replicas) + 1);
            prop_assert_eq!(&placed.primaries[&shard.id], &shard.members[0]);
            prop_assert!(shard.members[1..].is_sorted());
            all.extend(&shard.members);
        }
        all.sort_unstable();
        let mut given: Vec<_> = nodes.iter().map(|n| &n.address).collect();
        given.sort_unstable();
        prop_assert_eq!(all, given);
    }

    #[test]
    fn a_single_shard_is_placed_like_one_of_a_cluster(
        (nodes, _, replicas) in fleet_of(1..=1, 9), gone in 0..9usize,
    ) {
        let of_cluster = cluster(&nodes, 1, replicas, PlacementSpec::default());
        let single = single_shard(&of_cluster);
        let here = nodes.iter().enumerate().filter(|(i, _)| *i != gone);
        let here: Vec<_> = here.map(|(_, node)| node.clone()).collect();
        let both = |nodes: &[NodeSpec], before: Option<&(Placed, Placed)>| {
            let (left, right) = (before.map(|b| &b.0.layout), before.map(|b| &b.1.layout));
            let one = place(topology(), &of_cluster, nodes, left);
            (one, place(topology(), &single, nodes, right))
        };
        let mut before = None;
        for nodes in [&nodes, &here] {
            match both(nodes, before.as_ref()) {
                (Ok(one), Ok(other)) => {
                    let shard = one.shards().as_slice()[0].0.clone();
                    prop_assert_eq!(&other.layout, &Layout::Replication { shard });
                    prop_assert_eq!(&one.primaries, &other.primaries);
                    prop_assert_eq!(&one.spares, &other.spares);
                    prop_assert_eq!(&one.warnings, &other.warnings);
                    before = Some((one, other));
                }
                (one, other) => prop_assert_eq!(one.err(), other.err()),
            }
        }
    }

    #[test]
    fn the_order_of_nodes_does_not_matter(
        ((nodes, shards, replicas), shuffled) in
            fleet(14).prop_flat_map(|f| (Just(f.clone()), Just(f.0).prop_shuffle()))
    ) {
        prop_assert_eq!(placed(&nodes, shards, replicas), placed(&shuffled, shards, replicas));
    }

    #[test]
    fn what_is_placed_stays((nodes, shards, replicas) in fleet(14)) {
        let before = placed(&nodes, shards, replicas);
        let after = again(&nodes, shards, replicas, &before);
        prop_assert_eq!(before.shards(), after.shards());
        prop_assert_eq!(before.primaries, after.primaries);
        prop_assert_eq!(before.spares, after.spares);
    }

    #[test]
    fn whoever_stays_stays_in_its_shard(
        (nodes, shards, replicas) in fleet(12),
        gone in prop::collection::vec(any::<bool>(), 12),
        (other_shards, other_replicas) in (1..=5u16, 0..=3u16),
    ) {
        let before = placed(&nodes, shards, replicas);
        let here = nodes.into_iter().zip(gone).filter(|(_, gone)| !gone);
        let mut left: Vec<_> = here.map(|(node, _)| node).collect();
        left.extend((20..40).map(|i| node(i, &format!("z{}", i % 3), &format!("g{i}"))));
        let after = again(&left, other_shards, other_replicas, &before);
        for (old, slots) in before.shards() {
            let Some((new, same)) = after.shards().iter().find(|(s, _)| s.id == old.id) else {
                continue;
            };
            let is_left = |m: &&Address| left.iter().any(|n| n.address == **m);
            let stays: Vec<_> = old.members.iter().filter(is_left).collect();
            let kept = stays.iter().filter(|m| new.members.contains(m)).count();
            prop_assert_eq!(kept, stays.len().min(usize::from(other_replicas) + 1));
            if let Some(first) = stays.first().filter(|m| ***m == old.members[0]) {
                prop_assert_eq!(&new.members[0], *first);
            }
            prop_assert!(stays.is_empty() || stays.contains(&&new.members[0]));
            prop_assert!(shards != other_shards || (slots, old.index) == (same, new.index));
        }
        let ids: Vec<_> = after.shards().iter().map(|(shard, _)| shard.id).collect();
        let kept = before.shards().iter().filter(|(shard, _)| ids.contains(&shard.id)).count();
        prop_assert_eq!(kept, usize::from(shards.min(other_shards)));
        let same = again(&left, other_shards, other_replicas, &after);
        prop_assert_eq!(same.shards(), after.shards());
    }

    /// With as many nodes in each zone, and no more members in a shard than there are zones.
    #[test]
    fn even_zones_lack_nothing(
        more in 0..3u16, replicas in 0..3u16, each in 1..5u16, hosts in 1..3u16,
    ) {
        let zones = (replicas + 1 + more).max(3);
        let shards = zones * each / (replicas + 1);
        let (cap, places) = (shards.saturating_sub(1) / 2, zones * each.min(hosts));
        if shards < 3 || zones * each.min(cap) < shards || places * cap < shards {
            return Ok(());
        }
        let host = |i: u16| format!("h{}", i % (zones * hosts));
        let domains = |i: u16| (format!("z{}", i % zones), host(i));
        let nodes: Vec<_> = (0..zones * each)
            .map(|i| (usize::from(i), domains(i)))
            .map(|(i, (zone, host))| node(i, &zone, &host))
            .collect();
        let placed = attempt(&nodes, shards, replicas, strict());
        prop_assert!(placed.is_ok(), "{:?}", placed);
    }

    #[test]
    fn no_zone_holds_half_where_the_nodes_can_give_that(
        (nodes, shards, replicas) in fleet_of(3..=4, 14)
    ) {
        let cap = usize::from((shards - 1) / 2);
        let room: usize = sizes(&nodes).iter().map(|&n| n.min(cap)).sum();
        let feasible = room >= usize::from(shards);
        let placed = placed(&nodes, shards, replicas);
        let most = primaries_by_zone(&nodes, &placed).into_values().max().unwrap();
        prop_assert_eq!(most <= cap, feasible);
        let told = ["zone_holds_half_of_primaries", "single_zone"];
        prop_assert_eq!(codes(&placed).iter().any(|code| told.contains(code)), !feasible);
    }

    #[test]
    fn members_are_in_different_zones_where_these_have_room(
        (nodes, shards, replicas) in fleet(9)
    ) {
        // Each zone may give each shard one member (Gale and Ryser).
        let room: usize = sizes(&nodes).iter().map(|&n| n.min(usize::from(shards))).sum();
        if room >= usize::from(shards * (replicas + 1)) {
            let placed = placed(&nodes, shards, replicas);
            let shared = ["replica_shares_zone_with_primary", "replicas_share_zone"];
            let told = codes(&placed).iter().any(|code| shared.contains(code));
            prop_assert!(!told, "{:?}", placed);
        }
    }

    #[test]
    fn zones_are_safe_where_any_placement_is((nodes, shards, replicas) in fleet(9)) {
        let cap = if shards < 3 { usize::MAX } else { usize::from((shards - 1) / 2) };
        let mut left = sizes(&nodes);
        let mut held = vec![0; left.len()];
        let (count, each) = (usize::from(shards), usize::from(replicas));
        let feasible = possible(&mut left, &mut held, count, each, cap, &mut HashSet::new());
        let placed = placed(&nodes, shards, replicas);
        let shared = codes(&placed).contains(&"replica_shares_zone_with_primary");
        let apart = !shared && (left.len() > 1 || replicas == 0);
        let most = primaries_by_zone(&nodes, &placed).into_values().max().unwrap();
        prop_assert_eq!(apart && most <= cap, feasible, "{:?}", placed);
    }
}
