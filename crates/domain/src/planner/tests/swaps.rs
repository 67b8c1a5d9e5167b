//! Cluster members that were restarted at each other's addresses.

use super::*;
use crate::observed::ShardState;
use crate::observed::cluster::swapped_addresses::layout_after_swap;

fn members_by_shard(layout: &Layout) -> Vec<BTreeSet<Address>> {
    layout.shards().iter().map(|(shard, _)| shard.members.iter().cloned().collect()).collect()
}

proptest! {
    #[test]
    fn shards_are_found_after_any_swap(
        places in Just(vec![0_usize, 1, 2, 3, 4, 5]).prop_shuffle(),
        is_dead_node_known: bool,
    ) {
        let nodes = (0..6).map(|n| node(n, "a")).collect();
        let (wanted, before) = super::dissolve::made(&spec(3, 1, nodes), 1);
        let old: Vec<Address> = wanted.layout.members().into_iter().cloned().collect();
        let new = places.iter().map(|place| old[*place].clone());
        let swaps: BTreeMap<Address, Address> = old.iter().cloned().zip(new).collect();
        let mut seen = before.clone();
        seen.nodes.extend(swaps.iter().map(|(old, new)| (new.clone(), before.nodes[old].clone())));
        let shards = ShardState::all(&wanted.layout, &before);
        let stays = |state: &ShardState| {
            state.shard.members.contains(&swaps[state.primary.settled().unwrap()])
        };
        let truth = members_by_shard(&wanted.layout.renamed(&swaps));
        let expected = (!shards.iter().all(stays)).then_some(truth);
        let found = |seen| layout_after_swap(&wanted.layout, seen).as_ref().map(members_by_shard);
        prop_assert_eq!(&found(&seen), &expected);

        let dead = &swaps[&shards[0].replicas[0].address];
        let id = seen.view(dead).unwrap().my_id.clone();
        let identity = Some(if is_dead_node_known { id } else { ClusterNodeId("gone".to_owned()) });
        let silence = Silence { identity, ..Silence::refused(chrono::DateTime::UNIX_EPOCH) };
        let mut without = seen.clone();
        without.nodes.insert(dead.clone(), Sighting::Silent(silence));
        let found = found(&without);
        prop_assert!(found == expected || (found.is_none() && !is_dead_node_known));
    }
}
