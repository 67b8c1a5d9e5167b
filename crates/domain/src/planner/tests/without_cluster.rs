//! The same for topologies with one lone shard.

use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::for_tests::found;
use crate::model::hazard::Accepted;
use crate::model::{FailoverMethod, Refusal};
use crate::observed::single_shard;
use crate::observed::topology_state::{self, Phase};
use crate::observed::{
    EmptiedMark, History, IdentityMark, Mark, MarkKind, Primary, ReplicaState, ShardState,
};
use crate::operations::operation::NodeChoice;
use crate::operations::{
    AcceptDriftIntent, AddReplicaIntent, DissolveIntent, DrainIntent, FailoverIntent, Intent,
    RemoveReplicaIntent, RepairIntent, ReplaceNodeIntent,
};
use crate::planner::fixtures::just_deposed;
use crate::preview::Preview;
use crate::steps::leave::Leave;
use crate::steps::primary_changes::deposed_mark;

fn lone(replicas: u16, count: u16) -> Spec {
    let nodes: Vec<NodeSpec> = (0..count).map(|n| node(n, &format!("z{n}"))).collect();
    serde_json::from_value(serde_json::json!({
        "mode": "replication", "replicas": replicas, "nodes": nodes,
    }))
    .unwrap()
}

pub(super) fn address(n: u16) -> Address {
    node(n, "").address
}

fn lone_world(count: u16, keys: u64) -> Observation {
    let sight = |n: u16| {
        let alone = blank(&address(n), keys);
        let replication = Replication { replid: format!("history of {n}"), ..Default::default() };
        let alone = Report { cluster_enabled: false, cluster: None, replication, ..alone };
        (address(n), Sighting::Seen(Box::new(alone)))
    };
    Observation { nodes: (0..count).map(sight).collect(), ..Observation::default() }
}

pub(super) fn report(world: &mut Observation, n: u16) -> &mut Report {
    match world.nodes.get_mut(&address(n)) {
        Some(Sighting::Seen(report)) => report,
        other => panic!("{other:?}"),
    }
}

/// A made topology, and the world in which it is.
pub(crate) fn made(replicas: u16, count: u16) -> (Topology, Observation) {
    let spec = lone(replicas, count);
    let seen = lone_world(count, 0);
    let (want, terms) = draft(&spec, &seen, false);
    let mut world = fold(&want, &seen, &terms);
    let primary = lead(&want, &world);
    for n in 0..count {
        if address(n) == primary || report(&mut world, n).role == Role::Replica {
            report(&mut world, n).keys = 9;
        }
    }
    (want, world)
}

pub(super) fn lead(want: &Topology, seen: &Observation) -> Address {
    match single_shard::leader(want.layout.single_shard().unwrap(), seen).0 {
        Primary::Settled(node) => node,
        other => panic!("{other:?}"),
    }
}

/// The world after a plan, which must leave nothing to do and no mark.
fn fold(want: &Topology, seen: &Observation, terms: &Terms) -> Observation {
    let plan = forecast(&ask(want, seen, terms));
    assert_eq!(plan.blockers, vec![]);
    assert_eq!(plan.world.marks, vec![]);
    assert_eq!(next(&ask(want, &plan.world, terms)), Next::Converged);
    let again = forecast(&ask(want, &plan.world, &Terms::default()));
    assert_eq!(again.steps, vec![], "it needs no repair");
    plan.world
}

fn kinds(want: &Topology, seen: &Observation, terms: &Terms) -> Vec<&'static str> {
    forecast(&ask(want, seen, terms)).steps.iter().map(|s| s.step.kind()).collect()
}

fn amended(now: &Topology, amendment: Amendment) -> (Topology, Terms) {
    let spec = amendment.spec.unwrap_or_else(|| now.spec.clone());
    let want = Topology { spec, layout: amendment.layout, ..now.clone() };
    (want.without(&amendment.terms.apart), amendment.terms)
}

#[test]
fn a_create_makes_one_primary_and_replicas() {
    for (replicas, count) in [(0, 1), (1, 2), (2, 3), (4, 6)] {
        let spec = lone(replicas, count);
        let seen = lone_world(count, 0);
        let (want, terms) = draft(&spec, &seen, false);
        let world = fold(&want, &seen, &terms);
        let primary = lead(&want, &world);
        assert_eq!(terms.primaries.values().next(), Some(&primary));
        let shards = ShardState::all(&want.layout, &world);
        let life = crate::observed::topology_state::Lifecycle {
            created: true,
            plan_active: false,
            plan_running: false,
        };
        assert_eq!(topology_state::phase(&want.layout, &shards, &world, life), Phase::Steady);
    }
}

/// Nodes as they boot from Reeve's files: each follows a sibling, which follows in turn.
fn guarded(count: u16) -> Observation {
    let mut world = lone_world(count, 0);
    for n in 0..count {
        let sibling = address(if n == 0 { 1 } else { 0 });
        let report = report(&mut world, n);
        report.role = Role::Replica;
        report.replication.primary = Some(sibling);
    }
    world
}

#[test]
fn nodes_that_wait_as_replicas_of_each_other_are_blank_and_one_is_detached() {
    for (replicas, count) in [(1, 2), (2, 3), (4, 6)] {
        let (spec, seen) = (lone(replicas, count), guarded(count));
        let (want, terms) = draft(&spec, &seen, false);
        assert_eq!(
            terms.resets.keys().collect::<Vec<_>>(),
            terms.primaries.values().collect::<Vec<_>>()
        );
        let plan = forecast(&ask(&want, &seen, &terms));
        assert_eq!(plan.hazards(), vec![], "nothing is lost");
        let world = fold(&want, &seen, &terms);
        assert_eq!(terms.primaries.values().next(), Some(&lead(&want, &world)));
    }
    let refused = |seen: &Observation| match create(&lone(2, 3), false, seen) {
        Err(Refusal::NodesUnfit { errors, .. }) => errors.len(),
        other => panic!("{other:?}"),
    };
    // One that leads has a deployment, also where it is empty just now.
    let mut led = guarded(3);
    report(&mut led, 0).role = Role::Primary;
    report(&mut led, 0).replication.primary = None;
    assert_eq!(refused(&led), 2);
    // Whoever is followed and holds something, or is not named here, is somebody's.
    let mut holds = guarded(3);
    report(&mut holds, 1).keys = 1;
    assert_eq!(refused(&holds), 2, "it, and the one that follows it");
    let mut elsewhere = guarded(3);
    report(&mut elsewhere, 2).replication.primary = Some(address(9));
    assert_eq!(refused(&elsewhere), 1);
    let mut fed = guarded(3);
    report(&mut fed, 2).replication.link_up = true;
    assert_eq!(refused(&fed), 1);
}

#[test]
fn nodes_that_hold_something_are_refused_or_emptied_by_name() {
    let (spec, seen) = (lone(1, 2), lone_world(2, 5));
    let refused = create(&spec, false, &seen);
    assert!(matches!(refused, Err(Refusal::NodesUnfit { errors, .. }) if errors.len() == 2));
    let (want, terms) = draft(&spec, &seen, true);
    let plan = forecast(&ask(&want, &seen, &terms));
    let ids: Vec<String> = plan.hazards().into_iter().map(|h| h.id).collect();
    assert_eq!(ids, ["flush:10.0.0.1:7000", "flush:10.0.0.2:7000"]);
    fold(&want, &seen, &terms);
    // A node of a cluster is no such node.
    let wrong = create(&spec, true, &world(&spec, 0));
    assert!(matches!(wrong, Err(Refusal::NodesUnfit { .. })));
}

#[test]
fn a_failover_hands_over_and_the_others_follow() {
    let (want, seen) = made(2, 3);
    let before = lead(&want, &seen);
    let amendment = amend(&FailoverIntent::default(), &want, &seen).unwrap();
    let (want, terms) = amended(&want, amendment);
    let steps = kinds(&want, &seen, &terms);
    assert_eq!(steps[0], "hand_over", "{steps:?}");
    assert!(steps.contains(&"release_writes") && steps.contains(&"rewrite_config"), "{steps:?}");
    let after = fold(&want, &seen, &terms);
    assert_ne!(lead(&want, &after), before);
}

#[test]
fn a_hand_over_that_was_left_half_way_goes_first_whatever_the_plan() {
    let (want, mut seen) = made(2, 3);
    let from = lead(&want, &seen);
    let to =
        want.layout.single_shard().unwrap().members.iter().find(|m| **m != from).unwrap().clone();
    if let Some(Sighting::Seen(report)) = seen.nodes.get_mut(&from) {
        report.role = Role::Replica;
        report.replication.primary = Some(to.clone());
    }
    let deposed =
        just_deposed(want.layout.single_shard().unwrap().id, to.clone(), from.to_string());
    seen.marks.push(Mark { node: from.clone(), what: MarkKind::Deposed(deposed) });
    assert!(matches!(
        single_shard::leader(want.layout.single_shard().unwrap(), &seen).0,
        Primary::None
    ));
    let (terms, policy) = (Terms::default(), Policy::default());
    for goal in [Goal::Converge, Goal::WindDown] {
        let asked = Question { want: &want, seen: &seen, terms: &terms, policy: &policy, goal };
        let Next::Act(steps) = next(&asked) else { panic!("{goal:?}: {:?}", next(&asked)) };
        assert_eq!(steps[0].action().key(), format!("hand_over:{to}"), "{goal:?}");
    }
}

#[test]
fn an_old_primary_that_is_back_is_held_and_follows_with_a_receipt() {
    let (want, mut seen) = made(2, 3);
    let from = lead(&want, &seen);
    let silence = Silence::refused(chrono::DateTime::UNIX_EPOCH);
    let back = seen.nodes.insert(from.clone(), Sighting::Silent(silence)).unwrap();
    let force = FailoverIntent { method: FailoverMethod::Force, ..Default::default() };
    let amendment = amend(&force, &want, &seen).unwrap();
    let (want, terms) = amended(&want, amendment);
    let plan = forecast(&ask(&want, &seen, &terms));
    assert_eq!(plan.hazards()[0].id, format!("lost_writes:{from}"));
    let mut world = plan.world;
    assert!(world.marks.iter().any(|m| m.what.deposed().is_some()), "{:?}", world.marks);
    // It comes back with more than the new one got.
    world.nodes.insert(from.clone(), back);
    let returned = world.report_mut(&from).unwrap();
    (returned.keys, returned.replication.offset) = (10, returned.replication.offset + 1000);
    let to = lead(&want, &world);
    assert_ne!(to, from);
    assert_eq!(single_shard::rivals(want.layout.single_shard().unwrap(), &world).len(), 2);
    let repair = amend(&RepairIntent {}, &want, &world).unwrap();
    let steps = forecast(&ask(&want, &world, &repair.terms)).steps;
    let kinds: Vec<_> = steps.iter().map(|s| s.step.kind()).collect();
    assert_eq!(kinds[..2], ["hold_writes", "follow"], "{kinds:?}");
    assert!(steps.iter().all(|s| s.step.action().hazards().is_empty()), "it was accepted before");
    let told = steps[1].step.action().start_events(&world);
    assert_eq!(told[0].kind.as_str(), "failover.writes_lost");
    fold(&want, &world, &repair.terms);
    // A setting that servers refuse comes after that.
    let spec = want.spec.clone().with_settings([("hz".to_owned(), "-5".to_owned())].into());
    let kinds = self::kinds(&Topology { spec, ..want }, &world, &repair.terms);
    assert_eq!(kinds[..2], ["hold_writes", "follow"], "{kinds:?}");
    assert!(kinds.contains(&"configure"), "{kinds:?}");
}

#[test]
fn two_primaries_wait_for_a_person() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let rival = (0..3).find(|n| address(*n) != primary).unwrap();
    let alone = report(&mut seen, rival);
    (alone.role, alone.replication.primary) = (Role::Primary, None);
    let repair = amend(&RepairIntent {}, &want, &seen).unwrap();
    let plan = forecast(&ask(&want, &seen, &repair.terms));
    assert_eq!(plan.blockers[0].code, "two_primaries");
    let graceful = amend(&FailoverIntent::default(), &want, &seen);
    assert!(matches!(graceful, Err(Refusal::NodesUnfit { .. })));
    let decided = FailoverIntent {
        to: Some(primary.clone()),
        method: FailoverMethod::Force,
        ..Default::default()
    };
    let (want, terms) = amended(&want, amend(&decided, &want, &seen).unwrap());
    let plan = forecast(&ask(&want, &seen, &terms));
    assert_eq!(plan.hazards()[0].id, format!("lost_writes:{}", address(rival)));
    assert_eq!(lead(&want, &fold(&want, &seen, &terms)), primary);
}

#[test]
fn a_report_from_before_a_failover_shows_no_second_primary() {
    let (want, mut seen) = made(1, 2);
    let old = lead(&want, &seen);
    let (old, new) = if old == address(0) { (0, 1) } else { (1, 0) };
    let before = History { replid: "first".to_owned(), offset: 1001 };
    let successor = report(&mut seen, new);
    (successor.role, successor.replication.primary) = (Role::Primary, None);
    successor.replication.before = Some(before);
    let shard = want.layout.single_shard().unwrap();
    for (offset, both) in [(1000, true), (1200, true), (999, false)] {
        let replication = &mut report(&mut seen, old).replication;
        (replication.replid, replication.offset) = ("first".to_owned(), offset);
        assert_eq!(single_shard::rivals(shard, &seen).len(), if both { 2 } else { 0 });
    }
    assert_eq!(lead(&want, &seen), address(new));
}

#[test]
fn findings_name_the_node_with_the_data() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let back = (0..3).find(|n| address(*n) != primary).unwrap();
    let alone = report(&mut seen, back);
    (alone.role, alone.keys, alone.replication.primary) = (Role::Primary, 0, None);
    let mark = EmptiedMark {
        run_id: alone.run_id.clone(),
        keys: 9,
        offset: 5,
        appended: false,
        retired: false,
        held_back: false,
    };
    seen.marks.push(Mark { node: address(back), what: MarkKind::Emptied(mark) });
    // One that came back with nothing beside a primary with the data is not to be replaced.
    let found = |rule, seen: &Observation| found(rule, &want, seen).unwrap();
    assert_eq!(found(Rule::SplitBrain, &seen), vec![]);
    assert_eq!(found(Rule::EmptiedPrimary, &seen), vec![]);
    report(&mut seen, back).keys = 1;
    assert_eq!(found(Rule::EmptiedPrimary, &seen), vec![]);
    let split = found(Rule::SplitBrain, &seen);
    assert!(split[0].remedy.in_full().contains(&format!("for example {primary};")), "{split:?}");
    // With nobody else it is.
    report(&mut seen, back).keys = 0;
    for n in 0..3 {
        if n != back {
            let other = report(&mut seen, n);
            (other.role, other.replication.primary) = (Role::Replica, Some(address(back)));
        }
    }
    assert_eq!(found(Rule::SplitBrain, &seen), vec![]);
    assert_eq!(found(Rule::EmptiedPrimary, &seen).len(), 1);
}

#[test]
fn a_node_that_follows_unasked_is_told() {
    let (want, mut seen) = made(1, 2);
    assert_eq!(found(Rule::StrangeReplica, &want, &seen), Some(vec![]));
    let primary = lead(&want, &seen);
    let n = (0..2).find(|n| address(*n) == primary).unwrap();
    let mut attached = report(&mut seen, n).replication.replicas[0].clone();
    attached.address = address(77);
    report(&mut seen, n).replication.replicas.push(attached);
    let found = found(Rule::StrangeReplica, &want, &seen).unwrap();
    assert_eq!((found.len(), found[0].subject.node.clone()), (1, Some(address(77))));
}

#[test]
fn a_node_that_follows_a_replica_unasked_is_told() {
    let (want, mut seen) = made(1, 2);
    let n = (0..2).find(|n| address(*n) == lead(&want, &seen)).unwrap();
    let mut attached = report(&mut seen, n).replication.replicas[0].clone();
    attached.address = address(77);
    report(&mut seen, 1 - n).replication.replicas.push(attached);
    let found = found(Rule::StrangeReplica, &want, &seen).unwrap();
    assert_eq!(found.len(), 1);
    assert!(found[0].title.starts_with(&format!("{} follows {}", address(77), address(1 - n))));
}

#[test]
fn a_node_that_cannot_keep_its_role_takes_over_last_and_with_a_warning() {
    let (now, mut seen) = made(2, 3);
    let first = successor(&now, &seen);
    change(&mut seen, &first, |r| r.has_config_file = Some(false));
    let second = successor(&now, &seen);
    assert_ne!(second, first);
    assert!(!failover_warns("role_not_persisted", &now, &seen));
    for node in [second, lead(&now, &seen)] {
        let mut seen = seen.clone();
        change(&mut seen, &node, |r| r.has_config_file = Some(false));
        assert!(failover_warns("role_not_persisted", &now, &seen), "{node}");
    }
}

#[test]
fn a_shard_without_a_primary_is_a_finding_that_says_who_is_there() {
    let (want, mut seen) = made(1, 2);
    assert_eq!(found(Rule::NoPrimary, &want, &seen), Some(vec![]));
    for n in 0..2 {
        let waits = report(&mut seen, n);
        (waits.role, waits.replication.link_up) = (Role::Replica, false);
        waits.replication.primary = Some(address(1 - n));
        waits.replication.replicas.clear();
        waits.replication.offset = u64::from(n);
    }
    let found = found(Rule::NoPrimary, &want, &seen).unwrap();
    assert_eq!(found.len(), 1);
    assert!(
        found[0].detail.contains(&format!("{} waits for {}", address(0), address(1))),
        "{found:?}"
    );
    assert!(
        found[0].remedy.in_full().contains(&format!("\"to\": \"{}\"", address(1))),
        "{found:?}"
    );
}

#[test]
fn nobody_follows_an_emptied_primary_without_consent() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let n = (0..3).find(|n| address(*n) == primary).unwrap();
    let anew = report(&mut seen, n);
    (anew.keys, anew.run_id, anew.replication.offset) = (0, "anew".to_owned(), 0);
    anew.replication.replid = "another history".to_owned();
    anew.replication.before = None::<History>;
    let mark = EmptiedMark {
        run_id: "anew".to_owned(),
        keys: 9,
        offset: 70,
        appended: false,
        retired: false,
        held_back: false,
    };
    seen.marks.push(Mark { node: primary.clone(), what: MarkKind::Emptied(mark) });
    // Its replicas were pointed elsewhere in time.
    for other in (0..3).filter(|o| *o != n) {
        report(&mut seen, other).replication.primary = Some(address(9));
        report(&mut seen, other).replication.link_up = false;
    }
    let repair = amend(&RepairIntent {}, &want, &seen).unwrap();
    let plan = forecast(&ask(&want, &seen, &repair.terms));
    let ids: Vec<String> = plan.hazards().into_iter().map(|h| h.id).collect();
    let discard = |o: &u16| format!("discard:{}", address(*o));
    let expected: Vec<String> = (0..3).filter(|o| *o != n).map(|o| discard(&o)).collect();
    let stuck = plan.blockers.iter().any(|b| b.code == "stranger");
    assert!(ids == expected || stuck, "{ids:?} {:?}", plan.blockers);
}

#[test]
fn the_last_replica_may_leave_if_a_lag_of_zero_disables_the_demand_for_replicas() {
    let (now, mut seen) = made(1, 2);
    let primary = lead(&now, &seen);
    let node = [0, 1].map(address).into_iter().find(|node| *node != primary).unwrap();
    for (lag, may_leave) in [("10", false), ("0", true)] {
        let settings = [("min-replicas-to-write", "1"), ("min-replicas-max-lag", lag)];
        change(&mut seen, &primary, |r| {
            r.settings.extend(settings.map(|(name, value)| (name.to_owned(), value.to_owned())));
        });
        let removal = amend(&RemoveReplicaIntent { node: node.clone() }, &now, &seen);
        assert_eq!(removal.is_ok(), may_leave, "{removal:?}");
    }
}

#[test]
fn members_come_and_go() {
    let (now, seen) = made(1, 4);
    let primary = lead(&now, &seen);
    let spare = now.spares().into_iter().next().unwrap().clone();
    let add = AddReplicaIntent { node: Some(NodeChoice::Spare(spare.clone())), shard: None };
    let (want, terms) = amended(&now, amend(&add, &now, &seen).unwrap());
    let more = fold(&want, &seen, &terms);
    assert_eq!(want.spec.single_shard_replicas(), Some(2));
    let remove = RemoveReplicaIntent { node: spare.clone() };
    let (less, terms) = amended(&want, amend(&remove, &want, &more).unwrap());
    let after = fold(&less, &more, &terms);
    assert!(after.report(&spare).unwrap().is_blank());
    let gone = RemoveReplicaIntent { node: primary.clone() };
    assert!(amend(&gone, &want, &more).is_err());
    // Another node in the primary's place: it copies, takes over, and the old one is blank.
    let other = now.spares().into_iter().find(|s| **s != spare).unwrap().clone();
    let replace = ReplaceNodeIntent { node: primary.clone(), with: NodeChoice::Spare(other) };
    let (want, terms) = amended(&want, amend(&replace, &want, &more).unwrap());
    let after = fold(&want, &more, &terms);
    assert!(after.report(&primary).unwrap().is_blank());
    assert_ne!(lead(&want, &after), primary);
}

#[test]
fn a_zone_is_drained_and_all_is_dissolved() {
    let (now, seen) = made(2, 3);
    let primary = lead(&now, &seen);
    let drain = DrainIntent { zone: None, node: Some(primary.clone()) };
    let (want, terms) = amended(&now, amend(&drain, &now, &seen).unwrap());
    let after = fold(&want, &seen, &terms);
    assert_ne!(lead(&want, &after), primary);
    assert!(want.spec.drained().contains(&primary));
    let gone = amend(&DissolveIntent {}, &want, &after).unwrap();
    let (want, terms) = amended(&want, gone);
    let plan = forecast(&ask(&want, &after, &terms));
    assert_eq!(plan.blockers, vec![]);
    assert!(plan.world.nodes.keys().all(|a| plan.world.report(a).unwrap().is_blank()));
    assert_eq!(plan.world.marks, vec![]);
}

#[test]
fn who_wants_replicas_to_write_is_emptied_without_them_and_wants_them_again() {
    let (now, mut seen) = made(1, 2);
    for n in 0..2 {
        let guard = ("min-replicas-to-write".to_owned(), "1".to_owned());
        report(&mut seen, n).settings.extend([guard]);
    }
    let gone = amend(&DissolveIntent {}, &now, &seen).unwrap();
    let (want, terms) = amended(&now, gone);
    let plan = forecast(&ask(&want, &seen, &terms));
    assert_eq!(plan.blockers, vec![]);
    let emptied = plan.steps.iter().find(|s| s.step.kind() == "reset_node").unwrap();
    let commands: Vec<&str> = emptied.commands.iter().map(|c| &*c.command).collect();
    let at = |words: &str| commands.iter().position(|c| c.starts_with(words)).unwrap();
    let (off, on) = ("CONFIG SET min-replicas-to-write 0", "CONFIG SET min-replicas-to-write 1");
    assert!(at(off) < at("FLUSHALL") && at("FLUSHALL") < at(on), "{commands:?}");
    assert_eq!(plan.world.marks, vec![]);
    // Broken off in the middle, it is put back.
    let node = emptied.step.action().nodes()[0].clone();
    seen.marks.extend(emptied.step.action().marks(&seen));
    let Some(Sighting::Seen(halted)) = seen.nodes.get_mut(&node) else { panic!() };
    halted.settings.insert("min-replicas-to-write".to_owned(), "0".to_owned());
    let plan = forecast(&ask(&want, &seen, &terms));
    assert_eq!(plan.steps[0].step.kind(), "restore_settings");
    assert_eq!((plan.blockers, plan.world.marks), (vec![], vec![]));
}

#[test]
fn a_chain_is_drift_and_flattened_by_a_repair() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let mut others = (0..3).filter(|n| address(*n) != primary);
    let (parent, child) = (others.next().unwrap(), others.next().unwrap());
    report(&mut seen, child).replication.primary = Some(address(parent));
    let shard = want.layout.single_shard().unwrap();
    let status = ShardState::of(want.spec.mode(), shard, &SlotSet::empty(), &seen);
    let state = status.replicas.iter().find(|r| r.address == address(child)).unwrap().state;
    assert_eq!(state, ReplicaState::Chained);
    assert!(amend(&AcceptDriftIntent {}, &want, &seen).is_err());
    let repair = amend(&RepairIntent {}, &want, &seen).unwrap();
    assert_eq!(kinds(&want, &seen, &repair.terms)[0], "follow");
    fold(&want, &seen, &repair.terms);
}

fn warnings(intent: &dyn Operation, now: &Topology, seen: &Observation) -> Vec<String> {
    let warnings = amend(intent, now, seen).unwrap().warnings;
    warnings.into_iter().map(|warning| warning.code.to_string()).collect()
}

fn successor(now: &Topology, seen: &Observation) -> Address {
    let changes = amend(&FailoverIntent::default(), now, seen).unwrap().terms.primary_changes;
    changes.into_values().next().unwrap().to
}

fn failover_warns(code: &str, now: &Topology, seen: &Observation) -> bool {
    let amendment = amend(&FailoverIntent::default(), now, seen).unwrap();
    let intent = Intent::Failover(FailoverIntent::default());
    let (accepted, policy) = (Accepted::default(), Policy::default());
    let preview = Preview::of(now, seen, intent, now.version, amendment, &accepted, &policy);
    preview.unwrap().warnings.iter().any(|warning| warning.code == code)
}

#[test]
fn a_preview_that_ends_at_a_silent_node_says_that_more_may_follow() {
    let (now, mut seen) = made(2, 3);
    let warns = |seen: &Observation| {
        let (layout, terms) = (now.layout.clone(), Terms::default());
        let amendment = Amendment { spec: None, layout, terms, warnings: vec![] };
        let (intent, policy) = (Intent::Repair(RepairIntent {}), Policy::default());
        let preview = Preview::of(&now, seen, intent, 1, amendment, &Accepted::default(), &policy);
        preview.unwrap().warnings.iter().any(|warning| warning.code == "steps_unknown")
    };
    assert!(!warns(&seen));
    let replica = successor(&now, &seen);
    seen.nodes.remove(&replica);
    assert!(warns(&seen));
}

#[test]
fn a_replica_with_writes_of_its_own_takes_over_last_and_with_a_warning() {
    let (now, mut seen) = made(2, 3);
    let first = successor(&now, &seen);
    change(&mut seen, &first, |r| r.replication.read_only = Some(false));
    let second = successor(&now, &seen);
    assert_ne!(second, first);
    assert!(!failover_warns("successor_writable", &now, &seen));
    change(&mut seen, &second, |r| r.replication.read_only = Some(false));
    assert!(failover_warns("successor_writable", &now, &seen));
}

#[test]
fn a_repair_warns_before_it_overwrites_the_copy_of_another_deployment() {
    let (now, mut seen) = made(1, 2);
    let replica = [0, 1].map(address).into_iter().find(|node| *node != lead(&now, &seen)).unwrap();
    change(&mut seen, &replica, |r| r.replication.primary = Some(address(9)));
    assert!(warnings(&RepairIntent {}, &now, &seen).is_empty(), "it is ours by another name");
    change(&mut seen, &replica, |r| "another history".clone_into(&mut r.replication.replid));
    assert_eq!(warnings(&RepairIntent {}, &now, &seen), ["foreign_copy"]);
}

#[test]
fn consent_to_discard_the_keys_of_a_node_does_not_cover_its_next_process() {
    let (now, mut seen) = made(2, 3);
    let rival = [0, 1].map(address).into_iter().find(|node| *node != lead(&now, &seen)).unwrap();
    // It was promoted by mistake, and has no replica.
    change(&mut seen, &rival, |r| {
        (r.role, r.replication.primary) = (Role::Primary, None);
        "another history".clone_into(&mut r.replication.replid);
    });
    let primary =
        now.layout.members().into_iter().find(|node| {
            **node != rival && seen.report(node).is_some_and(|r| r.role == Role::Primary)
        });
    let primaries = [(now.layout.single_shard().unwrap().id, primary.unwrap().clone())].into();
    let policy = Policy::default();
    let preview = |terms: Terms, seen: &Observation| {
        let amendment =
            Amendment { spec: None, layout: now.layout.clone(), terms, warnings: vec![] };
        let intent = Intent::Repair(RepairIntent {});
        Preview::of(&now, seen, intent, 1, amendment, &Accepted::default(), &policy).unwrap()
    };
    let first = preview(Terms { primaries, ..Terms::default() }, &seen);
    assert_eq!(first.lacking[0].id, format!("discard:{rival}"));
    assert_eq!(forecast(&ask_with(&now, &seen, &first.terms, &policy)).blockers, vec![]);

    change(&mut seen, &rival, |r| "another process".clone_into(&mut r.run_id));
    let blockers = forecast(&ask_with(&now, &seen, &first.terms, &policy)).blockers;
    assert_eq!((blockers[0].code, &blockers[0].node), ("node_has_keys", &Some(rival.clone())));
    let retry = preview(first.terms, &seen);
    assert_eq!(retry.lacking[0].id, format!("discard:{rival}"));
    assert_eq!(forecast(&ask_with(&now, &seen, &retry.terms, &policy)).blockers, vec![]);
}

#[test]
fn an_old_primary_that_was_promoted_again_unseen_leads_although_its_successor_is_down() {
    promote_old_primary_again("");
    promote_old_primary_again(", restarted");
}

fn promote_old_primary_again(run_id_suffix: &str) {
    let (want, mut seen) = made(2, 3);
    let old = lead(&want, &seen);
    let back = seen.nodes[&old].clone();
    let fault = crate::model::Fault::new("unreachable", "connection refused", &old);
    let silence = Silence::after(&back, fault, false, chrono::DateTime::UNIX_EPOCH);
    seen.nodes.insert(old.clone(), Sighting::Silent(silence));
    let force = FailoverIntent { method: FailoverMethod::Force, ..Default::default() };
    let (want, terms) = amended(&want, amend(&force, &want, &seen).unwrap());
    let mut world = forecast(&ask(&want, &seen, &terms)).world;
    let successor = lead(&want, &world);
    let replid = world.report(&successor).unwrap().replication.replid.clone();
    super::drain::silence(&mut world, &successor);
    world.nodes.insert(old.clone(), back);
    change(&mut world, &old, |report| report.run_id.push_str(run_id_suffix));
    assert!(single_shard::is_given_up(&old, &world), "it has only come back");

    change(&mut world, &old, |report| {
        report.statistics.may_have_been_replica = true;
        report.replication.replid = "promoted again".to_owned();
        report.replication.before = Some(crate::observed::History { replid, offset: 1 });
    });
    let third = (0..3).map(address).find(|node| ![&old, &successor].contains(&node)).unwrap();
    change(&mut world, &third, |report| report.replication.primary = Some(old.clone()));
    assert!(!single_shard::is_given_up(&old, &world));
    assert_eq!(lead(&want, &world), old);
}

/// A replica that is to be started again has a mark that it follows, and then its primary dies.
#[test]
fn a_node_that_takes_over_from_its_own_successor_is_not_deposed() {
    let (want, mut seen) = made(1, 2);
    let old = lead(&want, &seen);
    let new = (0..2).map(address).find(|node| *node != old).unwrap();
    let shard = want.layout.single_shard().unwrap().id;
    let follows = deposed_mark(shard, &new, &old, FailoverMethod::Graceful, &seen).unwrap();
    seen.marks.push(follows.clone());
    let back = seen.nodes[&old].clone();
    super::drain::silence(&mut seen, &old);
    let force = FailoverIntent { method: FailoverMethod::Force, ..Default::default() };
    let (want, terms) = amended(&want, amend(&force, &want, &seen).unwrap());
    let mut world = forecast(&ask(&want, &seen, &terms)).world;
    assert!(!world.marks.contains(&follows), "{:?}", world.marks);
    world.nodes.insert(old, back);
    assert_eq!(lead(&want, &world), new);
}

#[test]
fn another_process_at_the_address_of_a_leaver_keeps_its_keys() {
    let (node, mut seen) = (address(0), lone_world(1, 3000));
    let identity = report(&mut seen, 0).identity();
    let what = MarkKind::Identity(IdentityMark { id: identity.clone() });
    seen.marks.push(Mark { node: node.clone(), what });
    let leave = Leave { node, identity, unreplicated_shard: None, primary: None };
    assert_eq!(leave.check(&seen), Ok(Readiness::Ready));
    report(&mut seen, 0).run_id = "started since".to_owned();
    assert!(format!("{:?}", leave.check(&seen)).contains("node_has_keys"));
}

#[test]
fn a_former_primary_that_is_removed_before_its_role_was_written_is_still_looked_for() {
    use crate::observed::single_shard::absent_leavers;
    use crate::observed::{Mark, MarkKind, Sighting, Silence};
    let (want, mut seen) = made(1, 2);
    let (gone, shard) = (address(7), want.layout.shards()[0].0.id);
    let primary = lead(&want, &seen);
    let deposed = deposed_mark(shard, &gone, &primary, FailoverMethod::Graceful, &seen).unwrap();
    let silence = serde_json::json!({ "since": "2026-01-01T00:00:00Z", "code": "unreachable", "message": "" });
    seen.nodes.insert(gone.clone(), Sighting::Silent(serde_json::from_value(silence).unwrap()));
    seen.marks = vec![Mark { node: gone, what: MarkKind::Unwritten }];
    assert_eq!(absent_leavers::marks(&seen, &want, &seen), []);

    // A failover of Sentinels leaves no mark.
    let mut elected = seen.clone();
    let fault = crate::model::Fault::new("unreachable", "", &primary);
    let silence =
        Silence::after(seen.sighting(&primary), fault, false, chrono::DateTime::UNIX_EPOCH);
    elected.nodes.insert(address(7), Sighting::Silent(silence));
    assert_eq!(absent_leavers::marks(&elected, &want, &elected).len(), 1);

    seen.marks.push(deposed);
    assert_eq!(absent_leavers::marks(&seen, &want, &seen).len(), 1);
}
