//! Clusters whose nodes share their tables, and are asked for them in turn.

use super::*;
use crate::observed::cluster::gossip::tables;
use crate::observed::cluster::table_turns::TableTurns;

fn cluster(shards: u16) -> (Topology, Observation) {
    let spec = spec(shards, 0, (0..shards).map(|n| node(n, "a")).collect());
    let blank = world(&spec, 0);
    let (want, terms) = draft(&spec, &blank, false);
    let made = forecast(&ask(&want, &blank, &terms)).world;
    (want, made)
}

fn calm(seen: &Observation) -> TableTurns {
    let mut turns = TableTurns::default();
    assert!(turns.spared(seen).is_empty());
    assert!((0..10).all(|_| turns.note(seen, seen)));
    turns
}

#[test]
fn each_node_of_a_large_cluster_has_its_turn_and_all_are_asked_when_one_differs() {
    let (_, seen) = cluster(70);
    assert_eq!(tables(seen.views()).len(), 1);
    let (mut turns, mut unasked) = (calm(&seen), seen.nodes.keys().collect::<BTreeSet<_>>());
    for _ in 0..5 {
        let spared = turns.spared(&seen);
        assert_eq!(spared.len(), 54);
        unasked = &unasked & &spared;
    }
    assert!(unasked.is_empty(), "{unasked:?}");
    let mut later = seen.clone();
    let (_, view) = later.views_mut().next().unwrap();
    view.peers.values_mut().last().unwrap().suspect = true;
    assert!(!turns.note(&seen, &later));
    assert!(turns.spared(&later).is_empty());
}

#[test]
fn a_small_cluster_is_always_asked_for_everything() {
    let (_, seen) = cluster(20);
    assert!(calm(&seen).spared(&seen).is_empty());
}

#[test]
fn a_node_that_shares_its_table_is_still_waited_for() {
    let (want, mut seen) = cluster(4);
    let terms = Terms::default();
    assert_eq!(next(&ask(&want, &seen, &terms)), Next::Converged);
    seen.views_mut().last().unwrap().1.state_ok = false;
    assert!(matches!(next(&ask(&want, &seen, &terms)), Next::Wait(_)));
}
