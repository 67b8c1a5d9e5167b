//! What an earlier plan or a sick node has left behind must not mislead the next steps.

use super::without_cluster::lead;
use super::*;
use crate::model::FailoverMethod;
use crate::operations::DissolveIntent;
use crate::steps::hold_writes::HoldWrites;
use crate::steps::primary_changes::deposed_mark;

/// The primary, and two of its replicas.
fn roles(want: &Topology, seen: &Observation) -> [Address; 3] {
    let primary = lead(want, seen);
    let mut replicas = want.layout.members().into_iter().filter(|node| **node != primary).cloned();
    [primary.clone(), replicas.next().unwrap(), replicas.next().unwrap()]
}

fn ready(want: &Topology, seen: &Observation) -> Vec<Step> {
    match next(&ask(want, seen, &Terms::default())) {
        Next::Act(steps) => steps,
        other => panic!("{other:?}"),
    }
}

fn kinds_until_done(want: &Topology, seen: &Observation) -> Vec<&'static str> {
    let plan = forecast(&ask(want, seen, &Terms::default()));
    plan.steps.iter().map(|step| step.step.kind()).collect()
}

#[test]
fn writes_count_as_paused_only_once_this_process_has_accepted_the_pause() {
    let (want, mut seen) = with_sentinels::made(2, 3);
    let node = lead(&want, &seen);
    let step = HoldWrites { node: node.clone(), during_election: false, deposes: None };
    seen.marks.extend(step.marks(&seen));
    assert!(!step.is_done(&seen), "the command may not have been sent");
    seen.marks.extend(step.marks_on_success(&seen));
    assert!(step.is_done(&seen));
    change(&mut seen, &node, |report| report.run_id = "restarted".to_owned());
    assert!(!step.is_done(&seen));
}

#[test]
fn a_switch_over_is_not_resumed_once_its_successor_follows_a_later_primary() {
    let (want, mut seen) = with_sentinels::made(3, 3);
    let [_, first, second] = roles(&want, &seen);
    let shard = want.layout.single_shard().unwrap().id;
    seen.marks.extend(deposed_mark(shard, &first, &second, FailoverMethod::Graceful, &seen));
    change(&mut seen, &first, |report| report.replication.primary = Some(second.clone()));
    let kinds = kinds_until_done(&want, &seen);
    assert!(!seen.marks.is_empty() && !kinds.contains(&"switch_over"), "{kinds:?}");
}

#[test]
fn a_replica_that_cannot_connect_does_not_hold_up_the_copy_of_another() {
    let (want, mut seen) = made(2, 3);
    let [_, cut_off, detached] = roles(&want, &seen);
    change(&mut seen, &detached, |report| {
        (report.role, report.keys) = (Role::Primary, 0);
        report.replication = Replication { replid: "own".to_owned(), ..Replication::default() };
    });
    let attaches = |step: &Step| matches!(step, Step::Follow(step) if step.node == detached);
    for down in [Some(60), None] {
        change(&mut seen, &cut_off, |report| {
            (report.replication.link_up, report.replication.link_down_seconds) = (false, down);
            report.uptime_seconds = 600;
        });
        assert!(ready(&want, &seen).iter().any(attaches), "{down:?}");
    }
}

#[test]
fn replicas_that_sentinels_watched_are_emptied_before_their_primary() {
    let (now, seen) = with_sentinels::made(3, 3);
    let amendment = amend(&DissolveIntent {}, &now, &seen).unwrap();
    let want = Topology { layout: amendment.layout, ..now.clone() };
    let plan = forecast(&ask(&want, &seen, &amendment.terms));
    let round_of = |node: &Address| {
        let resets = |step: &Step| matches!(step, Step::ResetNode(step) if step.node == *node);
        plan.steps.iter().find(|step| resets(&step.step)).unwrap().round
    };
    let [primary, first, second] = roles(&now, &seen).each_ref().map(round_of);
    assert!(first < primary && second < primary);
}
