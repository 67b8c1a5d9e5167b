//! Nodes that are started again, and primaries that go back to where they are preferred.

use proptest::sample::Index;

use super::all_modes::one_of_each;
use super::dissolve::made;
use super::drain::after;
use super::drift::primaries;
use super::*;
use crate::model::PlanKind;
use crate::model::{NamedRelease, RestartMethod, Restarts};
use crate::observed::ShardState;
use crate::operations::rolling_restart::everybody;
use crate::operations::{FailoverIntent, MovePrimariesIntent, RollingRestartIntent, UpgradeIntent};
use crate::placement::preference::by_preference;

fn restart(how: RestartMethod) -> RollingRestartIntent {
    RollingRestartIntent { nodes: None, how }
}

/// The nodes that are started again, in their order. None of them serves clients as a primary just then, and everybody
/// else is well.
fn restarted(now: &Topology, terms: &Terms, seen: &Observation) -> (Vec<Address>, Observation) {
    let policy = Policy::default();
    let plan = forecast(&ask_with(now, seen, terms, &policy));
    assert_eq!(plan.blockers, vec![]);
    let (mut order, mut world) = (Vec::new(), seen.clone());
    for step in &plan.steps {
        if let Step::RestartNode(step) = &step.step {
            assert!(!world.report(&step.node).unwrap().serves(), "{} serves", step.node);
            let left = unsettled(now, &BTreeSet::new(), &BTreeSet::new(), &world, &policy);
            assert_eq!(left, vec![], "before {}", step.node);
            order.push(step.node.clone());
        }
        step.step.action().effect(&mut world);
    }
    assert_eq!(next(&ask_with(now, &plan.world, terms, &policy)), Next::Converged);
    (order, plan.world)
}

#[test]
fn all_are_started_again_and_no_primary_as_one() {
    for (now, seen) in one_of_each() {
        for how in [RestartMethod::Shutdown, RestartMethod::Hook, RestartMethod::WaitForOperator] {
            let amended = amend(&restart(how), &now, &seen).unwrap();
            let (now, terms) = after(&now, amended);
            let (order, world) = restarted(&now, &terms, &seen);
            assert_eq!(order.iter().cloned().collect::<BTreeSet<_>>(), everybody(&now));
            assert_eq!(order.len(), everybody(&now).len(), "each once");
            let sentinels = now.layout.sentinels();
            assert!(order[..sentinels.len()].iter().all(|node| sentinels.contains(node)));
            let led = |seen| -> Vec<_> {
                let all = ShardState::all(&now.layout, seen);
                all.iter().map(|shard| shard.agreed_primary().cloned()).collect()
            };
            assert!(led(&seen).iter().zip(led(&world)).all(|(old, new)| *old != new));
            // Those that were primary come last.
            let last = &order[order.len() - led(&seen).len()..];
            assert!(led(&seen).iter().flatten().all(|node| last.contains(node)));
        }
    }
}

#[test]
fn who_was_told_is_waited_for_and_told_once() {
    for (now, mut seen) in one_of_each() {
        let amended = amend(&restart(RestartMethod::WaitForOperator), &now, &seen).unwrap();
        let (now, terms) = after(&now, amended);
        let Next::Act(steps) = next(&ask(&now, &seen, &terms)) else { panic!() };
        let [Step::RestartNode(step)] = steps.as_slice() else { panic!("{steps:?}") };
        seen.marks.push(step.due_mark());
        let Next::Wait(waits) = next(&ask(&now, &seen, &terms)) else { panic!() };
        assert_eq!(waits[0].1.reason, WaitingFor::Operator);
        assert!(waits[0].1.why.contains(&format!("the turn of {}", step.node)), "{waits:?}");
        // While it is away nobody else is stopped.
        let mut away = seen.clone();
        super::drain::silence(&mut away, &step.node);
        let Next::Wait(waits) = next(&ask(&now, &away, &terms)) else { panic!() };
        assert_eq!(waits[0].0.kind(), "await_return");
        // The mark goes with the process, and with the plan.
        assert_eq!(settled_marks(&ask(&now, &seen, &terms)), vec![]);
        assert_eq!(settled_marks(&ask(&now, &seen, &Terms::default())), seen.marks);
        change(&mut seen, &step.node, |r| r.run_id = "another".to_owned());
        assert_eq!(settled_marks(&ask(&now, &seen, &terms)), seen.marks);
    }
}

#[test]
fn a_node_that_would_forget_what_it_is_is_not_shut_down() {
    for (now, mut seen) in one_of_each() {
        let replica = ShardState::all(&now.layout, &seen)[0].replicas[0].address.clone();
        change(&mut seen, &replica, |r| r.has_config_file = Some(false));
        let refused = amend(&restart(RestartMethod::Shutdown), &now, &seen);
        if seen.view(&replica).is_some() {
            assert!(refused.is_ok(), "a cluster node keeps its role in nodes.conf");
            continue;
        }
        assert!(refused.unwrap_err().to_string().contains("without a config file"));
        let told = amend(&restart(RestartMethod::WaitForOperator), &now, &seen).unwrap().warnings;
        assert!(told.iter().any(|w| w.code == "role_not_persisted"), "{told:?}");
        let others = everybody(&now).into_iter().filter(|node| *node != replica).collect();
        let intent = RollingRestartIntent { nodes: Some(others), how: RestartMethod::Shutdown };
        assert!(amend(&intent, &now, &seen).is_ok());
    }
}

#[test]
fn whoever_is_alone_is_started_again_only_with_data_on_its_disk() {
    let (now, mut seen) = super::without_cluster::made(0, 1);
    let node = now.layout.members().into_iter().next().unwrap().clone();
    let intent = restart(RestartMethod::Shutdown);
    let refused = amend(&intent, &now, &seen).unwrap_err().to_string();
    assert!(refused.contains("without its keys"), "{refused}");
    change(&mut seen, &node, |r| r.persistence.aof_enabled = true);
    let (now, terms) = after(&now, amend(&intent, &now, &seen).unwrap());
    let plan = forecast(&ask(&now, &seen, &terms));
    let ids: Vec<String> = plan.hazards().into_iter().map(|h| h.id).collect();
    assert_eq!(ids, [format!("outage:{node}")]);
    // Somebody turned it off meanwhile.
    change(&mut seen, &node, |r| r.persistence.aof_enabled = false);
    let plan = forecast(&ask(&now, &seen, &terms));
    assert_eq!(plan.blockers[0].code, "would_be_emptied");
}

#[test]
fn what_is_named_must_be_there() {
    let (now, seen) = super::without_cluster::made(1, 2);
    let refused = |nodes: &[&str]| {
        let nodes = Some(nodes.iter().map(|node| node.parse().unwrap()).collect());
        let intent = RollingRestartIntent { nodes, how: RestartMethod::Shutdown };
        amend(&intent, &now, &seen).unwrap_err().to_string()
    };
    assert!(refused(&[]).contains("at least one node"));
    assert!(refused(&["10.9.9.9:1"]).contains("neither a member nor a Sentinel"));
}

/// The same topology where all nodes run this version.
fn running(seen: &Observation, flavor: Flavor, version: &str) -> Observation {
    let mut seen = seen.clone();
    let nodes: Vec<Address> = seen.nodes.keys().cloned().collect();
    for node in &nodes {
        change(&mut seen, node, |r| (r.flavor, r.version) = (flavor, Version::parse(version)));
    }
    seen
}

fn upgrade(flavor: Flavor, to: &str) -> UpgradeIntent {
    let (to, how) = (NamedRelease::parse(to), RestartMethod::Hook);
    UpgradeIntent { to, flavor: Some(flavor), nodes: None, how }
}

#[test]
fn nobody_follows_a_primary_whose_data_it_cannot_load() {
    for (now, seen) in one_of_each() {
        let seen = running(&seen, Flavor::Redis, "7.0.15");
        let amended = amend(&upgrade(Flavor::Valkey, "8.0.1"), &now, &seen).unwrap();
        assert!(amended.warnings.iter().any(|w| w.code == "one_way"), "{:?}", amended.warnings);
        let (now, terms) = after(&now, amended);
        let (order, world) = restarted(&now, &terms, &seen);
        assert_eq!(order.len(), everybody(&now).len());
        let is_new = |node: &Address| world.report(node).unwrap().flavor == Flavor::Valkey;
        assert!(everybody(&now).iter().all(is_new));
        // Whoever has it already is left alone.
        let patched = running(&world, Flavor::Valkey, "8.0.3");
        for (to, world) in [("8.0.1", &world), ("8.0", &patched), ("valkey 8.0", &patched)] {
            let again = amend(&upgrade(Flavor::Valkey, to), &now, world).unwrap();
            let (now, terms) = after(&now, again);
            assert_eq!(restarted(&now, &terms, world).0, Vec::<Address>::new(), "{to}");
        }
    }
}

#[test]
fn a_bare_version_keeps_the_flavor_of_the_members() {
    for (now, seen) in one_of_each() {
        let mut seen = running(&seen, Flavor::Valkey, "8.0.1");
        let members = now.layout.members();
        for node in &members {
            change(&mut seen, node, |r| {
                (r.flavor, r.version) = (Flavor::Redis, Version::new(7, 0, 15))
            });
        }
        let bare = UpgradeIntent { flavor: None, ..upgrade(Flavor::Redis, "7.2") };
        let to = amend(&bare, &now, &seen).unwrap().terms.kind.restarts().unwrap().to.unwrap();
        assert_eq!(to.flavor, Flavor::Redis);
        change(&mut seen, members.iter().next_back().unwrap(), |r| r.flavor = Flavor::Valkey);
        assert!(amend(&bare, &now, &seen).unwrap_err().to_string().contains("`valkey 7.2`"));
    }
}

#[test]
fn what_cannot_load_the_data_is_refused() {
    for (now, seen) in one_of_each() {
        for (has, flavor, to) in
            [("7.4.1", Flavor::Valkey, "8.0.1"), ("7.2.5", Flavor::Redis, "7.0.15")]
        {
            let seen = running(&seen, Flavor::Redis, has);
            let refused = amend(&upgrade(flavor, to), &now, &seen).unwrap_err().to_string();
            assert!(refused.contains("cannot load what"), "{refused}");
        }
        // An old replica that stays could not follow.
        let seen = running(&seen, Flavor::Redis, "7.0.15");
        let stays = ShardState::all(&now.layout, &seen)[0].replicas[0].address.clone();
        let others = everybody(&now).into_iter().filter(|node| *node != stays).collect();
        let some = UpgradeIntent { nodes: Some(others), ..upgrade(Flavor::Redis, "7.2.5") };
        let refused = amend(&some, &now, &seen).unwrap_err().to_string();
        assert!(refused.contains("could not follow a primary with Redis 7.2.5"), "{refused}");
    }
}

#[test]
fn who_comes_back_with_the_old_version_stops_the_plan() {
    for (now, seen) in one_of_each() {
        let mut seen = running(&seen, Flavor::Redis, "7.0.15");
        let (now, terms) =
            after(&now, amend(&upgrade(Flavor::Redis, "7.2.5"), &now, &seen).unwrap());
        let Next::Act(steps) = next(&ask(&now, &seen, &terms)) else { panic!() };
        let [Step::RestartNode(step)] = steps.as_slice() else { panic!("{steps:?}") };
        change(&mut seen, &step.node, |r| r.run_id = "another".to_owned());
        let Next::Stuck(blockers) = next(&ask(&now, &seen, &terms)) else { panic!() };
        assert_eq!(blockers[0].code, "another_version");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    /// Whatever the nodes do by themselves in between, nobody is started again twice, and never as a primary.
    #[test]
    fn failovers_on_the_way_change_the_order_and_nothing_else(
        spec in specs(), elections in prop::collection::vec((any::<Index>(), any::<Index>()), 0..6),
    ) {
        let Spec::Cluster(cluster) = &spec else { unreachable!() };
        prop_assume!(cluster.replicas_per_shard > 0);
        let (now, mut seen) = made(&spec, 5);
        let nodes: BTreeMap<Address, String> = everybody(&now).into_iter()
            .map(|node| (node.clone(), seen.report(&node).unwrap().run_id.clone())).collect();
        let terms = Terms {
            kind: PlanKind::Restart(Restarts {
                how: RestartMethod::Shutdown,
                nodes: nodes.clone(),
                to: None,
                settings: BTreeMap::new(),
            }),
            ..Terms::default()
        };
        let mut elections = elections.into_iter();
        let mut ended = Vec::new();
        for _ in 0..nodes.len() * 6 {
            let steps = match next(&ask(&now, &seen, &terms)) {
                Next::Converged => break,
                Next::Act(steps) => steps,
                Next::Wait(waits) => waits.into_iter().map(|(step, _)| step).collect(),
                Next::Stuck(blockers) => return Err(TestCaseError::fail(format!("{blockers:?}"))),
            };
            for step in steps {
                if let Step::RestartNode(step) = &step {
                    prop_assert!(!seen.report(&step.node).unwrap().serves());
                    ended.push(step.node.clone());
                    if let Some((shard, _)) = elections.next() {
                        elect(&now, &mut seen, shard);
                    }
                }
                step.action().effect(&mut seen);
            }
            // What rests after a change of primary is over by the next look.
            seen.marks.retain(|mark| mark.what.hold().is_none());
        }
        prop_assert_eq!(next(&ask(&now, &seen, &terms)), Next::Converged);
        prop_assert_eq!(ended.len(), nodes.len());
        prop_assert!(nodes.iter().all(|(node, old)| seen.report(node).unwrap().run_id != *old));
    }

    #[test]
    fn primaries_go_where_they_are_preferred_and_stay_there(
        spec in specs(), zone in 0usize..4, moved in prop::collection::vec(any::<Index>(), 0..6),
    ) {
        let Spec::Cluster(mut cluster) = spec else { unreachable!() };
        let zones: BTreeSet<String> = cluster.nodes.iter().map(|n| n.zone.clone()).collect();
        let preferred = zones.iter().nth(zone).cloned();
        cluster.placement.primaries = preferred.map(|zone| serde_json::from_value(
            serde_json::json!({ "zones": [zone], "weights": { "10.0.0.3:7000": 7 } })).unwrap());
        let spec = Spec::Cluster(cluster);
        let (now, mut seen) = made(&spec, 5);
        let amended = amend(&MovePrimariesIntent {}, &now, &seen).unwrap();
        prop_assert_eq!(amended.terms.primary_changes.len(), 0, "they begin there");
        for shard in moved {
            elect(&now, &mut seen, shard);
        }
        let (want, terms) = after(&now, amend(&MovePrimariesIntent {}, &now, &seen).unwrap());
        prop_assert_eq!(&want, &now);
        let plan = forecast(&ask(&want, &seen, &terms));
        prop_assert_eq!(&plan.blockers, &vec![]);
        for (led, (shard, _)) in primaries(&want, &plan.world).iter().zip(want.layout.shards()) {
            prop_assert_eq!(led, by_preference(&shard.members, &want.spec)[0]);
        }
        let again = amend(&MovePrimariesIntent {}, &want, &plan.world).unwrap();
        prop_assert_eq!(again.terms.primary_changes.len(), 0);
    }
}

/// Another node of a shard takes over, if there is one.
fn elect(now: &Topology, seen: &mut Observation, shard: Index) {
    let shards = now.layout.shards();
    let intent = FailoverIntent {
        shard: Some(shard.get(&shards).0.index.to_string()),
        ..FailoverIntent::default()
    };
    if let Ok(amended) = amend(&intent, now, seen) {
        *seen = forecast(&ask(now, seen, &amended.terms)).world;
        seen.marks.clear();
    }
}

#[test]
fn whoever_cannot_lead_is_passed_over() {
    for (mut now, mut seen) in one_of_each() {
        let state = ShardState::all(&now.layout, &seen).swap_remove(0);
        let (primary, replica) = (state.agreed_primary().unwrap(), &state.replicas[0].address);
        let weights = serde_json::json!({ "weights": { (replica.to_string()): 2, (primary.to_string()): 1 } });
        let mut spec = serde_json::to_value(&now.spec).unwrap();
        spec["placement"]["primaries"] = weights;
        now.spec = serde_json::from_value(spec).unwrap();
        let changes = |now: &Topology, seen: &Observation| {
            let amended = amend(&MovePrimariesIntent {}, now, seen).unwrap();
            let codes: Vec<String> = amended.warnings.into_iter().map(|w| w.code).collect();
            let to = amended.terms.primary_changes.get(&state.shard.id).map(|c| c.to.clone());
            (to, codes.contains(&"preferred_unfit".to_owned()))
        };
        assert_eq!(changes(&now, &seen), (Some(replica.clone()), false));
        let drained = Topology {
            spec: now.spec.clone().with_drained([replica.clone()].into()),
            ..now.clone()
        };
        assert_eq!(changes(&drained, &seen), (None, false));
        change(&mut seen, replica, |r| r.replication.link_up = false);
        assert_eq!(changes(&now, &seen), (None, true));
    }
}

#[test]
fn a_restarting_primary_hands_over_to_a_replica_that_it_can_follow() {
    for (now, well) in one_of_each() {
        let state = ShardState::all(&now.layout, &well).swap_remove(0);
        let primary = state.agreed_primary().unwrap();
        let intent = RollingRestartIntent {
            nodes: Some([primary.clone()].into()),
            how: RestartMethod::Shutdown,
        };
        for locked in state.replicas.iter().map(|replica| &replica.address) {
            let mut seen = well.clone();
            change(&mut seen, locked, |report| report.requires_login = true);
            let terms = amend(&intent, &now, &seen).unwrap().terms;
            let (_, world) = restarted(&now, &terms, &seen);
            assert!(!world.report(locked).unwrap().serves(), "{locked} has taken over");
        }
    }
}

#[test]
fn a_primary_does_not_hand_over_to_a_replica_that_has_got_priority_zero_meanwhile() {
    for (now, mut seen) in one_of_each() {
        let Some(shard) = now.layout.single_shard() else { continue };
        let primary = ShardState::all(&now.layout, &seen)[0].agreed_primary().unwrap().clone();
        let nodes = Some([primary.clone()].into());
        let intent = RollingRestartIntent { nodes, how: RestartMethod::Hook };
        let terms = amend(&intent, &now, &seen).unwrap().terms;
        for replica in shard.members.iter().filter(|node| **node != primary) {
            change(&mut seen, replica, |report| {
                report.replication.priority = Some(0);
                report.settings.insert("replica-priority".to_owned(), "0".to_owned());
            });
        }
        let next = next(&ask(&now, &seen, &terms));
        assert!(matches!(next, Next::Wait(_)), "{next:?}");
    }
}

#[test]
fn an_upgrade_warns_of_what_differs_in_the_new_version() {
    for (now, seen) in one_of_each() {
        let warnings = |flavor, from, to| {
            let amended = amend(&upgrade(flavor, to), &now, &running(&seen, flavor, from));
            amended.unwrap().warnings.into_iter().map(|warning| warning.code).collect::<Vec<_>>()
        };
        let has =
            |flavor, from, to, code: &str| warnings(flavor, from, to).iter().any(|c| c == code);
        assert!(has(Flavor::Valkey, "8.1.4", "9.1.0", "one_way"));
        assert!(has(Flavor::Valkey, "9.1.0", "9.2.0", "one_way"));
        assert!(!has(Flavor::Valkey, "9.1.0", "9.2.0", "unknown_version"));
        assert!(has(Flavor::Valkey, "9.2.0", "11.0.0", "unknown_version"));
        let is_cluster = now.spec.mode() == crate::model::Mode::Cluster;
        assert_eq!(has(Flavor::Redis, "8.8.0", "8.12.0", "protected_bus_port"), is_cluster);
    }
}
