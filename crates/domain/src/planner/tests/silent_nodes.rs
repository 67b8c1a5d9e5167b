//! A stage that needs a silent or restarted node may have no step. That must not let harmful steps begin.

use super::all_modes::one_of_each;
use super::drain::{after, silence};
use super::drift::primaries;
use super::moves::{four, from_to, removing};
use super::*;
use crate::model::{DrillKind, FailoverMethod, RestartMethod};
use crate::observed::phase_reason::phase_reason;
use crate::observed::single_shard::deposition;
use crate::observed::topology_state::Phase;
use crate::observed::{History, OpenSlot, ShardState};
use crate::operations::{DrillIntent, FailoverIntent, RemoveReplicaIntent, RollingRestartIntent};
use crate::steps::leave::Leave;
use crate::steps::primary_changes::deposed_mark;

/// The steps that a plan takes until it has to wait.
fn steps_until_it_waits(want: &Topology, terms: &Terms, mut seen: Observation) -> Vec<Step> {
    let (policy, mut taken) = (Policy::default(), Vec::new());
    while let Next::Act(steps) = next(&ask_with(want, &seen, terms, &policy)) {
        for step in steps {
            step.action().effect(&mut seen);
            taken.push(step);
        }
        let settled = settled_marks(&ask_with(want, &seen, terms, &policy));
        seen.marks.retain(|mark| !settled.contains(mark));
        assert!(taken.len() < 200, "{taken:?}");
    }
    taken
}

/// Asserts that an operation stops and empties no node if these go silent after it was accepted.
fn spares_all(operation: &dyn Operation, now: &Topology, seen: &Observation, silent: &[Address]) {
    let (want, terms) = after(now, amend(operation, now, seen).unwrap());
    let mut seen = seen.clone();
    for node in silent {
        silence(&mut seen, node);
    }
    for step in steps_until_it_waits(&want, &terms, seen) {
        let harms = matches!(step, Step::Leave(_) | Step::RestartNode(_) | Step::TakeDown(_));
        assert!(!harms, "without {silent:?}: {step:?}");
    }
}

/// The primary of the first shard, and its replicas.
fn first_shard(now: &Topology, seen: &Observation) -> (Vec<Address>, Vec<Address>) {
    let members = now.layout.shards()[0].0.members.iter().cloned();
    members.partition(|node| seen.report(node).unwrap().role == Role::Primary)
}

#[test]
fn a_shard_keeps_its_replicas_while_either_end_of_a_move_is_silent() {
    let (now, seen) = four();
    for primary in primaries(&now, &seen) {
        spares_all(&removing(3), &now, &seen, &[primary]);
    }
}

#[test]
fn a_replica_is_neither_removed_nor_restarted_while_its_primary_is_silent() {
    for (now, mut seen) in one_of_each().into_iter().chain([made(1, 2)]) {
        let (primary, replicas) = first_shard(&now, &seen);
        for node in primary.iter().chain(&replicas) {
            change(&mut seen, node, |report| report.keys = 3);
        }
        let node = replicas[0].clone();
        let restart = RollingRestartIntent {
            nodes: Some([node.clone()].into()),
            how: RestartMethod::Shutdown,
        };
        spares_all(&restart, &now, &seen, &primary);
        spares_all(&RemoveReplicaIntent { node }, &now, &seen, &primary);
    }
}

#[test]
fn a_drill_spares_a_primary_whose_replicas_are_silent() {
    for (now, seen) in one_of_each() {
        let drill = DrillIntent { how: DrillKind::Freeze, shard: None, seconds: None };
        spares_all(&drill, &now, &seen, &first_shard(&now, &seen).1);
    }
}

#[test]
fn keys_that_are_half_way_to_a_silent_shard_are_not_left_behind() {
    let (now, mut seen) = four();
    let (want, mut terms) = after(&now, amend(&from_to(1, 2, 1), &now, &seen).unwrap());
    terms.moving.closes_foreign = true;
    let slot =
        want.layout.shards()[2].1.difference(&now.layout.shards()[2].1).iter().next().unwrap();
    let (leads, replica) = (primaries(&now, &seen), first_shard(&now, &seen).1.remove(0));
    let other = seen.view(&leads[0]).unwrap().my_id.clone();
    seen.view_mut(&leads[1]).unwrap().open.push(OpenSlot {
        slot,
        giving: true,
        other: other.clone(),
    });
    silence(&mut seen, &leads[0]);
    let steps = steps_until_it_waits(&want, &terms, seen.clone());
    assert!(steps.iter().all(|step| step.moves().is_none()), "{steps:?}");

    // A new shard has no slot yet, so its replica is never elected.
    change(&mut seen, &replica, |report| report.keys = 3);
    let view = seen.view_mut(&replica).unwrap();
    view.peers.get_mut(&other).unwrap().slots = SlotSet::empty();
    let leave = Leave {
        identity: view.my_id.clone(),
        node: replica,
        unreplicated_shard: None,
        primary: None,
    };
    assert!(matches!(leave.check(&seen), Err(Obstacle::Waiting(_))));
    seen.view_mut(&leave.node).unwrap().peers.get_mut(&other).unwrap().failed = true;
    assert!(matches!(leave.check(&seen), Err(Obstacle::Blocked(_))));
}

#[test]
fn a_primary_does_not_copy_a_successor_that_restarted_before_it_was_promoted() {
    let (now, mut seen) = made(1, 2);
    let (want, terms) = after(&now, amend(&FailoverIntent::default(), &now, &seen).unwrap());
    let Next::Act(steps) = next(&ask(&want, &seen, &terms)) else { panic!() };
    let [Step::HandOver(step)] = steps.as_slice() else { panic!("{steps:?}") };
    let marks = step.marks(&seen);
    seen.marks.extend(marks);
    let marked = seen;
    let Replication { replid, offset, .. } = marked.report(&step.to).unwrap().replication.clone();
    let snapshot = History { replid, offset: offset + 1 };
    let unchanged: fn(&mut Report) = |_| ();
    let long_alone: fn(&mut Report) = |report| report.replication.replid = "later".to_owned();
    let restarted: fn(&mut Report) = |report| report.run_id = "later".to_owned();
    for (keys, before, primary) in [
        (0, None, unchanged),
        (2, None, unchanged),
        (2, Some(snapshot), unchanged),
        (2, None, long_alone),
        (0, None, restarted),
    ] {
        let mut seen = marked.clone();
        change(&mut seen, &step.from, primary);
        change(&mut seen, &step.to, |report| {
            (report.role, report.keys, report.run_id) = (Role::Primary, keys, "another".to_owned());
            let (replid, before) = ("its own".to_owned(), before.clone());
            report.replication = Replication { replid, before, ..Replication::default() };
        });
        let steps = steps_until_it_waits(&want, &terms, seen.clone());
        assert!(
            !steps.iter().any(|s| matches!(s, Step::Follow(s) if s.node == step.from)),
            "{steps:?}"
        );
        assert!(!step.is_done(&seen));
    }
}

#[test]
fn a_replica_is_not_restarted_whose_primary_is_back_as_an_empty_replica() {
    let (now, mut seen) = made(1, 2);
    let restart = RollingRestartIntent { nodes: None, how: RestartMethod::Shutdown };
    let (want, terms) = after(&now, amend(&restart, &now, &seen).unwrap());
    let (primary, mut replicas) = first_shard(&now, &seen);
    change(&mut seen, &replicas[0], |report| {
        (report.replication.link_up, report.replication.link_down_seconds) = (false, Some(1));
    });
    change(&mut seen, &primary[0], |report| {
        (report.role, report.keys, report.run_id) = (Role::Replica, 0, "another".to_owned());
        report.replication = Replication { primary: replicas.pop(), ..Replication::default() };
    });
    assert_eq!(steps_until_it_waits(&want, &terms, seen), vec![]);
}

#[test]
fn a_forced_failover_after_a_graceful_attempt_is_remembered() {
    let (now, mut seen) = made(1, 2);
    let (primary, replicas) = first_shard(&now, &seen);
    let (shard, old, new) = (now.layout.shards()[0].0.id, &primary[0], &replicas[0]);
    seen.marks.extend(deposed_mark(shard, old, new, FailoverMethod::Graceful, &seen));
    let mut cut_off = seen.clone();
    cut_off.nodes.remove(old);
    seen.marks.extend(deposed_mark(shard, old, new, FailoverMethod::Force, &cut_off));
    change(&mut seen, new, |report| {
        (report.role, report.replication) = (Role::Primary, Replication::default());
    });
    assert!(deposition(old, &seen).is_some_and(|mark| mark.forced));
}

#[test]
fn a_forced_failover_stops_when_its_successor_has_restarted_with_less() {
    for (now, mut seen) in one_of_each() {
        let (primary, replicas) = first_shard(&now, &seen);
        for node in primary.iter().chain(&replicas) {
            change(&mut seen, node, |r| (r.keys, r.replication.offset) = (5, 500));
        }
        let (shard, method) = (Some("0".to_owned()), FailoverMethod::Force);
        let failover = FailoverIntent { shard, method, ..FailoverIntent::default() };
        let (want, terms) = after(&now, amend(&failover, &now, &seen).unwrap());
        let successor = &terms.primary_changes.values().next().unwrap().to;
        let has_sibling = replicas.len() > 1;
        for (keys, offset, stops) in [(0, 0, true), (2, 200, has_sibling), (5, 500, false)] {
            change(&mut seen, successor, |r| {
                (r.keys, r.replication.offset, r.run_id) = (keys, offset, "another".to_owned());
                r.replication.link_up = false;
            });
            let next = next(&ask(&want, &seen, &terms));
            assert_eq!(format!("{next:?}").contains("would_be_emptied"), stops, "{next:?}");
        }
    }
}

#[test]
fn a_dead_replica_is_not_blamed_for_slots_without_an_owner() {
    let (now, mut seen) = four();
    let (primary, replicas) = first_shard(&now, &seen);
    change(&mut seen, &primary[0], |report| {
        let view = report.cluster.as_mut().unwrap();
        let me = view.peers.get_mut(&view.my_id.clone()).unwrap();
        me.slots = me.slots.difference(&"7".parse().unwrap());
    });
    silence(&mut seen, &replicas[0]);
    let reason =
        phase_reason(Phase::Down, &now.layout, &ShardState::all(&now.layout, &seen), &seen);
    assert_eq!(reason.unwrap(), "Some slots have no primary that serves them.");
}
