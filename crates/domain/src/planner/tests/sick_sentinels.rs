//! What is told of a deployment whose Sentinels are not well.

use chrono::DateTime;

use super::with_sentinels::made;
use super::without_cluster::lead;
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::for_tests::{found, found_after};
use crate::observed::ShardState;
use crate::observed::access::rights::SentinelsLack;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::service::Extent;
use crate::observed::single_shard::last_primary;
use crate::observed::topology_state::{Lifecycle, for_clients};
use crate::survivability::{Failure, Outcome, deployment, what_if_outcome};

fn writes(want: &Topology, seen: &Observation) -> Option<Extent> {
    let stage = Lifecycle { created: true, plan_active: false, plan_running: false };
    for_clients(&want.layout, &ShardState::all(&want.layout, seen), seen, stage)[0].writes
}

fn without_sentinels(want: &Topology, seen: &Observation, timed_out: bool) -> Observation {
    let silent = Sighting::Silent(Silence { timed_out, ..Silence::refused(DateTime::UNIX_EPOCH) });
    let mut seen = seen.clone();
    seen.nodes.extend(want.layout.sentinels().iter().map(|node| (node.clone(), silent.clone())));
    seen
}

#[test]
fn clients_cannot_all_write_while_no_sentinel_runs() {
    let (want, seen) = made(2, 3);
    assert_eq!(writes(&want, &without_sentinels(&want, &seen, false)), Some(Extent::Some));
    let cut_off = without_sentinels(&want, &seen, true);
    assert_eq!(writes(&want, &cut_off), Some(Extent::All), "clients may reach them");
}

#[test]
fn the_loss_of_the_primary_is_judged_by_the_replica_that_sentinels_would_choose() {
    let (want, mut seen) = made(3, 3);
    let primary = lead(&want, &seen);
    let mut replicas = want.layout.members().into_iter().filter(|node| **node != primary);
    let (ahead, preferred) = (replicas.next().unwrap(), replicas.next().unwrap());
    change(&mut seen, ahead, |r| (r.replication.priority, r.replication.offset) = (Some(100), 9));
    change(&mut seen, preferred, |r| {
        (r.replication.priority, r.replication.offset) = (Some(10), 1)
    });
    let failure = Failure { nodes: vec![primary.clone()], ..Failure::default() };
    let outcome = |seen: &Observation| what_if_outcome(&deployment(&want, seen), seen, &failure);
    assert_eq!(outcome(&seen).promoted[0].candidates[0], *preferred);

    let lack = SentinelsLack { user: "watch".to_owned(), commands: vec!["slaveof".to_owned()] };
    change(&mut seen, preferred, |r| r.sentinels_lack = Some(lack));
    assert_eq!(outcome(&seen).loss.outcome, Outcome::NoQuorum);
}

#[test]
fn a_chained_replica_that_no_sentinel_knows_cannot_take_over() {
    let (want, mut seen) = made(3, 3);
    let primary = lead(&want, &seen);
    let mut replicas = want.layout.members().into_iter().filter(|node| **node != primary);
    let (barred, chained) = (replicas.next().unwrap(), replicas.next().unwrap());
    change(&mut seen, barred, |r| r.replication.priority = Some(0));
    change(&mut seen, chained, |r| r.replication.primary = Some(barred.clone()));
    for sentinel in want.layout.sentinels() {
        seen.watch_mut(sentinel, "m").unwrap().replicas.retain(|r| r.address != *chained);
    }
    let failure = Failure { nodes: vec![primary], ..Failure::default() };
    let outcome = what_if_outcome(&deployment(&want, &seen), &seen, &failure).loss.outcome;
    assert_eq!(outcome, Outcome::NoQuorum);
}

#[test]
fn the_stalls_that_cause_tilt_do_not_hide_it() {
    let (want, mut tilted) = made(2, 3);
    for sentinel in want.layout.sentinels() {
        tilted.report_mut(sentinel).unwrap().sentinel.as_mut().unwrap().tilt = true;
    }
    for (timed_out, findings) in [(true, 1), (false, 0)] {
        let looks = [&tilted, &without_sentinels(&want, &tilted, timed_out)];
        assert_eq!(found_after(Rule::HinderedSentinels, &want, &looks).unwrap().len(), findings);
    }
}

#[test]
fn a_former_primary_with_a_sentinel_of_its_own_is_not_left_to_the_sentinels() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let former = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
    change(&mut seen, former, |r| (r.role, r.replication.primary) = (Role::Primary, None));
    for sentinel in want.layout.sentinels() {
        let watch = seen.watch_mut(sentinel, "m").unwrap();
        (watch.epoch, watch.replicas) = (1, vec![]);
    }
    let run_id = seen.report(former).unwrap().run_id.clone();
    let stray = seen.watch_mut(&want.layout.sentinels()[0], "m").unwrap();
    (stray.epoch, stray.primary, stray.run_id) = (0, Some(former.clone()), run_id);

    assert_eq!(writes(&want, &seen), Some(Extent::Some));
    let remedy = found(Rule::SplitBrain, &want, &seen).unwrap().remove(0).remedy.in_full();
    assert!(remedy.contains("will not settle this"), "{remedy}");
}

#[test]
fn a_second_primary_that_most_sentinels_list_as_a_replica_is_to_be_saved_at_once() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let rival = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
    change(&mut seen, rival, |r| (r.role, r.replication.primary) = (Role::Primary, None));
    let run_id = seen.report(rival).unwrap().run_id.clone();
    let stray = seen.watch_mut(&want.layout.sentinels()[0], "m").unwrap();
    (stray.primary, stray.run_id, stray.replicas) = (Some(rival.clone()), run_id, vec![]);

    let remedy = found(Rule::SplitBrain, &want, &seen).unwrap().remove(0).remedy.in_full();
    assert!(remedy.contains("within about ten seconds"), "{remedy}");
    assert!(!remedy.contains("do not settle"), "{remedy}");
}

#[test]
fn a_replica_that_started_first_after_an_outage_is_not_preferred_to_the_former_primary() {
    let (want, mut seen) = made(2, 3);
    let (shard, sentinels) = (want.layout.single_shard().unwrap(), want.layout.sentinels());
    let former = lead(&want, &seen);
    let first = shard.members.iter().find(|node| **node != former).unwrap();
    last_primary::note(shard, &seen.clone(), &mut seen);
    let healthy = seen.clone();
    // Each node starts as a primary, beside a Sentinel that knows only this node.
    let start = |seen: &mut Observation, node: &Address, sentinel: &Address| {
        let before = seen.clone();
        seen.nodes.extend([node, sentinel].map(|one| (one.clone(), healthy.nodes[one].clone())));
        change(seen, node, |own| {
            own.observed_at += chrono::TimeDelta::seconds(60);
            (own.role, own.uptime_seconds) = (Role::Primary, 1);
            own.run_id = format!("new process of {node}");
            own.replication = Replication { replid: node.to_string(), ..Replication::default() };
        });
        let watch = seen.watch_mut(sentinel, "m").unwrap();
        (watch.primary, watch.replicas) = (Some(node.clone()), vec![]);
        watch.run_id = format!("new process of {node}");
        last_primary::note(shard, &before, seen);
    };
    let down = Sighting::Silent(Silence::refused(DateTime::UNIX_EPOCH));
    seen.nodes.values_mut().for_each(|sighting| *sighting = down.clone());
    start(&mut seen, first, &sentinels[0]);
    assert_eq!(seen.ledger.last_primary.as_ref().unwrap().node, *first);
    start(&mut seen, &former, &sentinels[1]);

    let remedy = found(Rule::SplitBrain, &want, &seen).unwrap().remove(0).remedy.in_full();
    assert!(remedy.contains("each may have writes") && !remedy.contains("for example"), "{remedy}");
}

#[test]
fn advice_to_overrule_sentinels_says_that_their_scripts_are_lost() {
    let (want, mut seen) = made(2, 3);
    let group = SentinelGroup::of(&want).unwrap();
    assert!(!group.how_to_unwatch(&seen).contains("script"));
    seen.watch_mut(&group.sentinels[1], "m").unwrap().has_scripts = true;
    assert!(group.how_to_unwatch(&seen).contains("deletes their `…-script` lines"));
}

#[test]
fn a_sentinel_that_has_lost_the_name_does_not_count_towards_the_quorum() {
    let (want, mut seen) = made(2, 3);
    for (blank, sentinel) in want.layout.sentinels()[..2].iter().enumerate() {
        seen.report_mut(sentinel).unwrap().sentinel.as_mut().unwrap().watches.clear();
        let told = found(Rule::SentinelsLackQuorum, &want, &seen).unwrap();
        assert_eq!(told.len(), blank);
        assert!(told.iter().all(|finding| finding.remedy.intent.is_some()));
    }
}

#[test]
fn an_outside_replica_that_sentinels_do_not_show_is_not_called_harmless() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let replicas = &mut seen.report_mut(&primary).unwrap().replication.replicas;
    let mut outsider = replicas[0].clone();
    outsider.address = "backups.example:6400".parse().unwrap();
    replicas.push(outsider);
    let remedy = found(Rule::StrangeReplica, &want, &seen).unwrap().remove(0).remedy;
    assert!(remedy.in_full().contains("may still promote it"), "{}", remedy.in_full());
}

#[test]
fn a_replica_that_gets_no_copy_does_not_keep_a_sentinel_from_watching_again() {
    let (want, mut seen) = made(3, 3);
    let primary = lead(&want, &seen);
    let stuck = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
    change(&mut seen, stuck, |r| {
        (r.replication.link_up, r.replication.sync_in_progress) = (false, true)
    });
    change(&mut seen, &want.layout.sentinels()[0], |r| {
        r.sentinel.as_mut().unwrap().watches.clear()
    });
    let terms = Terms::default();
    let steps = forecast(&ask(&want, &seen, &terms)).steps;
    let at = |kind: &str| steps.iter().position(|step| step.step.kind() == kind).unwrap();
    assert!(at("watch") < at("await_sync"), "{steps:#?}");
}

#[test]
fn sentinels_that_would_agree_without_their_ghosts_are_offered_a_repair_while_one_is_down() {
    let (want, mut seen) = made(2, 3);
    let (dead, living) = want.layout.sentinels().split_first().unwrap();
    seen.nodes.insert(dead.clone(), Sighting::Silent(Silence::refused(DateTime::UNIX_EPOCH)));
    for sentinel in living {
        let watch = seen.watch_mut(sentinel, "m").unwrap();
        let mut ghost = watch.sentinels.values().next().unwrap().clone();
        (ghost.address, ghost.down) = ("10.9.9.9:26379".parse().ok(), true);
        watch.sentinels.insert("ghost".to_owned(), ghost);
        watch.no_quorum = Some("NOQUORUM 2 usable Sentinels".to_owned());
    }
    let remedy = found(Rule::SentinelsLackQuorum, &want, &seen).unwrap().remove(0).remedy;
    assert!(remedy.in_full().contains("this plan has them forget those"), "{remedy:?}");
}

#[test]
fn a_name_that_was_changed_by_hand_is_not_simply_added_again() {
    let (want, mut seen) = made(2, 3);
    let run_id = seen.report(&lead(&want, &seen)).unwrap().run_id.clone();
    for sentinel in want.layout.sentinels() {
        let view = seen.report_mut(sentinel).unwrap().sentinel.as_mut().unwrap();
        view.watches.clear();
        view.other_names.insert(run_id.clone(), "renamed".to_owned());
    }
    let remedy = found(Rule::SentinelsLackQuorum, &want, &seen).unwrap().remove(0).remedy;
    assert!(remedy.intent.is_none() && remedy.in_full().contains("adopt it anew"), "{remedy:?}");
}

#[test]
fn a_replica_in_protected_mode_is_opened_before_it_is_promoted_by_hand() {
    let (want, mut seen) = made(2, 3);
    let (group, primary) = (SentinelGroup::of(&want).unwrap(), lead(&want, &seen));
    let replica = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
    let report = seen.report_mut(replica).unwrap();
    report.settings.insert("protected-mode".into(), "yes".into());
    assert!(!group.how_to_promote(replica, &seen).contains("protected-mode"), "they reach it");
    for sentinel in want.layout.sentinels() {
        let view = seen.report_mut(sentinel).unwrap().sentinel.as_mut().unwrap();
        for known in view.watches.values_mut().flat_map(|watch| &mut watch.replicas) {
            known.flags.insert("s_down".into());
        }
    }
    assert!(group.how_to_promote(replica, &seen).starts_with("send CONFIG SET protected-mode no"));
}
