//! What holds for operations whatever the mode: the same is asked of a cluster, of a primary with replicas,
//! and of one that Sentinels watch.

use super::drain::after;
use super::*;
use crate::observed::ShardState;
use crate::operations::operation::NodeChoice;
use crate::operations::{
    DrainIntent, FailoverIntent, RemoveReplicaIntent, RepairIntent, ReplaceNodeIntent, RevertIntent,
};

/// One topology in use of each mode, whose shards have two replicas.
pub(crate) fn one_of_each() -> [(Topology, Observation); 3] {
    let nodes = (0..9).map(|n| node(n, ["a", "b", "c"][usize::from(n % 3)])).collect();
    [
        super::dissolve::made(&spec(3, 2, nodes), 3),
        super::without_cluster::made(2, 3),
        super::with_sentinels::made(3, 3),
    ]
}

/// The primary and the replicas of the first shard.
fn first_shard(now: &Topology, seen: &Observation) -> (Address, Vec<Address>) {
    let state = ShardState::all(&now.layout, seen).swap_remove(0);
    let primary = state.agreed_primary().unwrap().clone();
    (primary, state.replicas.into_iter().map(|r| r.address).collect())
}

fn failover(to: &Address) -> FailoverIntent {
    FailoverIntent { to: Some(to.clone()), ..Default::default() }
}

fn codes(amendment: &Amendment) -> Vec<&str> {
    amendment.warnings.iter().map(|w| w.code.as_str()).collect()
}

#[test]
fn a_primary_that_could_not_log_in_to_its_successor_does_not_hand_over() {
    for (now, mut seen) in one_of_each() {
        let (primary, replicas) = first_shard(&now, &seen);
        for node in &replicas {
            change(&mut seen, node, |r| (r.requires_login, r.has_replication_login) = (true, true));
        }
        let drain = DrainIntent { zone: None, node: Some(primary.clone()) };
        let handovers: [&dyn Operation; 2] = [&failover(&replicas[0]), &drain];
        for operation in handovers {
            let refused = amend(operation, &now, &seen).unwrap_err().to_string();
            assert!(refused.contains("has no masterauth"), "{refused}");
        }
        change(&mut seen, &primary, |r| r.has_replication_login = true);
        assert!(handovers.iter().all(|operation| amend(*operation, &now, &seen).is_ok()));
    }
}

/// This is how a deployment is upgraded without a pause.
#[test]
fn a_replica_of_a_newer_version_may_take_over_and_that_is_told() {
    for (now, mut seen) in one_of_each() {
        let (_, replicas) = first_shard(&now, &seen);
        change(&mut seen, &replicas[0], |r| r.version = Version::new(7, 4, 0));
        let newer = amend(&failover(&replicas[0]), &now, &seen).unwrap();
        assert!(codes(&newer).contains(&"successor_newer"));
        let alike = amend(&failover(&replicas[1]), &now, &seen).unwrap();
        assert!(!codes(&alike).contains(&"successor_newer"));
    }
}

#[test]
fn what_is_dead_does_not_keep_the_rest_from_being_mended() {
    for (now, mut seen) in one_of_each() {
        let (primary, replicas) = first_shard(&now, &seen);
        if seen.view(&replicas[0]).is_some() {
            super::members::bury(&mut seen, &replicas[0]);
        } else {
            super::drain::silence(&mut seen, &replicas[0]);
            change(&mut seen, &primary, |r| {
                r.replication.replicas.retain(|replica| replica.address != replicas[0]);
            });
        }
        let repair = amend(&RepairIntent {}, &now, &seen).unwrap();
        assert_eq!(repair.terms.apart, [replicas[0].clone()].into());
        assert_eq!(codes(&repair), ["left_apart"]);
        let want = now.without(&repair.terms.apart);
        let plan = forecast(&ask(&want, &seen, &repair.terms));
        assert_eq!(plan.blockers, vec![]);
        let waits = |s: &ForecastStep| s.step.action().nodes().contains(&replicas[0]);
        assert!(!plan.steps.iter().any(waits), "{:?}", plan.steps);
    }
}

#[test]
fn a_shard_that_loses_its_last_replica_is_a_hazard_whoever_leaves() {
    for (now, seen) in one_of_each() {
        let (_, replicas) = first_shard(&now, &seen);
        let remove = RemoveReplicaIntent { node: replicas[0].clone() };
        let (fewer, terms) = after(&now, amend(&remove, &now, &seen).unwrap());
        assert!(terms.leavers.values().all(|leaver| leaver.unreplicated_shard.is_none()));
        let seen = forecast(&ask(&fewer, &seen, &terms)).world;
        let remove = RemoveReplicaIntent { node: replicas[1].clone() };
        let (alone, terms) = after(&fewer, amend(&remove, &fewer, &seen).unwrap());
        assert!(terms.leavers.values().all(|leaver| leaver.unreplicated_shard == Some(0)));
        // To put another node in the place of one that is alone loses nothing.
        let mut seen = forecast(&ask(&alone, &seen, &terms)).world;
        let (primary, _) = first_shard(&alone, &seen);
        seen.nodes.insert(replicas[0].clone(), seen.sighting(&replicas[0]).clone());
        let with = NodeChoice::New(NodeSpec { address: replicas[0].clone(), ..node(0, "a") });
        let replace = ReplaceNodeIntent { node: primary, with };
        let terms = amend(&replace, &alone, &seen).unwrap().terms;
        assert_eq!((terms.leavers.len(), terms.primary_changes.len()), (1, 1));
        assert!(terms.leavers.values().all(|leaver| leaver.unreplicated_shard.is_none()));
    }
}

/// The node that an older version did not have leads by now.
#[test]
fn on_the_way_back_a_primary_that_leaves_hands_over() {
    for (older, seen) in one_of_each() {
        let (_, replicas) = first_shard(&older, &seen);
        let mut seen = seen;
        let new = node(150, "a");
        let mut blank = seen.report(&replicas[0]).unwrap().clone();
        match blank.cluster {
            Some(_) => blank = super::blank(&new.address, 0),
            None => {
                (blank.role, blank.keys, blank.run_id) = (Role::Primary, 0, "new".to_owned());
                blank.replication = Replication::default();
            }
        }
        seen.nodes.insert(new.address.clone(), Sighting::Seen(Box::new(blank)));
        let with = NodeChoice::New(new.clone());
        let replace = ReplaceNodeIntent { node: replicas[0].clone(), with };
        let policy = Policy::default();
        let (now, terms) = after(&older, amend(&replace, &older, &seen).unwrap());
        let seen = forecast(&ask_with(&now, &seen, &terms, &policy)).world;
        let terms = amend(&failover(&new.address), &now, &seen).unwrap().terms;
        let mut seen = forecast(&ask_with(&now, &seen, &terms, &policy)).world;
        seen.marks.clear();
        assert_eq!(first_shard(&now, &seen).0, new.address);

        let revert = RevertIntent { version: older.version };
        let context = Context { older: Some(&older), ..Context::new(&now, &seen) };
        let (back, terms) = after(&now, revert.amend(&context).unwrap());
        let primary_changes: Vec<&Address> =
            terms.primary_changes.values().map(|change| &change.from).collect();
        assert_eq!(
            (primary_changes, terms.first_primaries.len(), terms.kind.is_forming()),
            (vec![&new.address], 0, false)
        );
        let plan = forecast(&ask_with(&back, &seen, &terms, &policy));
        assert_eq!(plan.blockers, vec![]);
        assert!(plan.world.report(&new.address).unwrap().is_blank());
        let none = BTreeSet::new();
        assert_eq!(unsettled(&back, &none, &none, &plan.world, &policy), vec![]);
    }
}
