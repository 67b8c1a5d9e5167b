//! Advice, warnings and estimates that a small change of the nodes turns into others.

use chrono::{DateTime, TimeDelta};

use super::with_sentinels::made as watched;
use super::without_cluster::lead;
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::for_tests::found;
use crate::observed::WatchedSentinel;
use crate::observed::sentinels::SentinelGroup;
use crate::planner::forecast::ForecastStep;
use crate::planner::server_times;
use crate::steps::command::Verb;
use crate::steps::reset_node::with_min_replicas_disabled;
use crate::steps::{AwaitChoice, Configure, Step};

fn told(rule: Rule, want: &Topology, seen: &Observation) -> String {
    let findings = found(rule, want, seen).unwrap_or_default().into_iter();
    let texts = findings.map(|it| format!("{}. {}. {}", it.title, it.detail, it.remedy.in_full()));
    texts.collect::<Vec<_>>().join("\n")
}

#[track_caller]
fn says(text: &str, words: &str, expected: bool) {
    assert_eq!(text.contains(words), expected, "{words}: {text}");
}

fn stop(seen: &mut Observation, node: &Address) {
    seen.nodes.insert(node.clone(), Sighting::Silent(Silence::refused(DateTime::UNIX_EPOCH)));
}

/// The primary and a replica.
fn pair(want: &Topology, seen: &Observation) -> (Address, Address) {
    let primary = lead(want, seen);
    let replica = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
    (primary, replica.clone())
}

/// Three shards with one replica each, and the first one's primary and replica.
fn cluster() -> (Topology, Observation, Address, Address) {
    let (want, seen) = made_cluster(&spec(3, 1, (0..6).map(|n| node(n, "a")).collect()), 5);
    let Layout::Cluster { shards } = &want.layout else { unreachable!() };
    let (shard, slots) = shards.iter().next().unwrap();
    let primary = agreed_primary(shard, slots, &seen).unwrap();
    let replica = shard.members.iter().find(|node| **node != primary).unwrap().clone();
    (want, seen, primary, replica)
}

#[test]
fn a_primary_that_follows_itself_has_its_file_corrected_unless_its_guard_holds_it() {
    for (keys, is_corrected) in [(3, true), (0, false)] {
        let (want, mut seen) = watched(2, 3);
        let primary = lead(&want, &seen);
        change(&mut seen, &primary, |r| {
            (r.role, r.keys, r.statistics.may_have_been_replica) = (Role::Replica, keys, false);
            (r.replication.primary, r.replication.follows_itself) = (Some(primary.clone()), true);
        });
        let advice = told(Rule::NoPrimary, &want, &seen).to_lowercase();
        says(&advice, "correct the `replicaof`", is_corrected);
    }
}

#[test]
fn only_an_empty_primary_is_to_be_stopped_while_the_node_with_the_data_is_down() {
    for (role, is_stopped) in [(Role::Primary, true), (Role::Replica, false)] {
        let (want, mut seen) = watched(2, 3);
        let (primary, replica) = pair(&want, &seen);
        let led_as = Some(seen.report(&primary).unwrap().replication.replid.clone());
        let silence = Silence { led_as, ..Silence::refused(DateTime::UNIX_EPOCH) };
        seen.nodes.insert(primary, Sighting::Silent(silence));
        change(&mut seen, &replica, |r| {
            (r.role, r.keys, r.replication.offset) = (role, 0, 0);
            r.replication.link_up = false;
            r.replication.primary.take_if(|_| role == Role::Primary);
        });
        says(&told(Rule::NoPrimary, &want, &seen), &format!("First stop {replica}"), is_stopped);
    }
}

#[test]
fn a_primary_whose_files_are_unknown_is_not_started_before_a_replica_that_is_down() {
    let (want, mut seen) = made(2, 3);
    let (primary, replica) = pair(&want, &seen);
    for node in want.layout.members() {
        change(&mut seen, node, |r| (r.keys, r.replication.link_up) = (0, false));
        change(&mut seen, node, |r| r.replication.priority = Some(0));
    }
    stop(&mut seen, &primary);
    stop(&mut seen, &replica);
    let advice = told(Rule::NoPrimary, &want, &seen);
    says(&advice, &format!("Do not start {primary} yet"), true);
    says(&advice, "Reeve has not seen what it keeps on disk", true);
    says(&advice, "name the new ones in a new spec", true);
}

#[test]
fn sentinels_differ_only_if_their_patience_does() {
    let (mut want, mut seen) = watched(2, 3);
    let Spec::Sentinel(spec) = &mut want.spec else { unreachable!() };
    spec.down_after_ms = None;
    says(&told(Rule::UnwiseSentinels, &want, &seen), "and another Sentinel after", false);
    seen.watch_mut(&want.layout.sentinels()[0], "m").unwrap().down_after_ms += 1;
    says(&told(Rule::UnwiseSentinels, &want, &seen), "and another Sentinel after", true);
}

#[test]
fn a_sentinel_that_names_a_replica_and_knows_no_primary_is_repaired() {
    let (want, mut seen) = watched(2, 3);
    let (primary, replica) = pair(&want, &seen);
    let run_id = seen.report(&replica).unwrap().run_id.clone();
    let stray = seen.watch_mut(&want.layout.sentinels()[0], "m").unwrap();
    (stray.primary, stray.run_id, stray.replicas) = (Some(replica), run_id, vec![]);
    let advice = told(Rule::MisledSentinels, &want, &seen);
    says(&advice, &format!("This plan has them watch {primary}"), true);
}

#[test]
fn to_forget_ghosts_is_advised_only_where_the_living_sentinels_are_a_majority() {
    for (all, living, is_enough) in [(5, 3, true), (5, 2, false), (3, 2, true)] {
        let (want, mut seen) = watched(2, all);
        let (answering, dead) = want.layout.sentinels().split_at(living);
        for sentinel in answering {
            let watch = seen.watch_mut(sentinel, "m").unwrap();
            (watch.quorum, watch.no_quorum) = (2, Some("NOQUORUM".to_owned()));
            let ghost = WatchedSentinel { address: None, down: true, quiet: true };
            watch.sentinels.insert("ghost".to_owned(), ghost);
        }
        for sentinel in dead {
            stop(&mut seen, sentinel);
        }
        let advice = told(Rule::SentinelsLackQuorum, &want, &seen);
        says(&advice, "this plan has them forget those", is_enough);
    }
}

#[test]
fn a_certificate_is_told_of_three_weeks_before_its_end() {
    for (days, is_told) in [(-1, true), (20, true), (22, false)] {
        let (want, mut seen) = made(1, 2);
        let primary = lead(&want, &seen);
        change(&mut seen, &primary, |r| {
            r.certificate_ends = Some(r.observed_at + TimeDelta::days(days));
        });
        says(&told(Rule::EndingCertificate, &want, &seen), &primary.to_string(), is_told);
    }
}

#[test]
fn a_sentinel_chooses_when_it_next_asks_the_replica() {
    let (want, mut seen) = watched(2, 3);
    let (sentinel, to) = (want.layout.sentinels()[0].clone(), pair(&want, &seen).1);
    seen.watch_mut(&sentinel, "m").unwrap().replicas[0].age_ms = 3000;
    let watchers = SentinelGroup::of(&want).unwrap();
    let step = Step::AwaitChoice(AwaitChoice { sentinel, to, watchers });
    let step = ForecastStep {
        key: step.action().key(),
        step,
        commands: vec![],
        hazards: vec![],
        round: 0,
    };
    let seconds = server_times::of_rounds(&[step], &seen)[&0];
    assert!((seconds - 7.0).abs() < 0.5, "{seconds}");
}

#[test]
fn a_demand_for_replicas_is_lifted_around_a_flush_and_put_back() {
    let (want, mut seen) = made(1, 2);
    let (primary, name) = (lead(&want, &seen), "min-replicas-to-write".to_owned());
    let set = |value: &str| Verb::ConfigSet { name: name.clone(), value: value.to_owned() };
    for (least, sent) in [("0", vec![]), ("2", vec![set("0"), set("2")])] {
        change(&mut seen, &primary, |r| drop(r.settings.insert(name.clone(), least.to_owned())));
        assert_eq!(with_min_replicas_disabled(&primary, &seen, []), sent);
    }
}

#[test]
fn a_harm_that_needs_no_consent_is_warned_of() {
    let (want, mut seen) = made(1, 2);
    let node = lead(&want, &seen);
    change(&mut seen, &node, |r| r.memory.used_bytes = 9_000_000);
    let settings = [("maxmemory".to_owned(), "1mb".to_owned())].into();
    let step = Configure {
        node,
        settings,
        login: false,
        harms: vec![],
        after_sync: false,
        after_aof_of: None,
    };
    assert_eq!(step.warnings(&seen).len(), 1);
}

#[test]
fn a_shard_that_came_back_blank_is_made_again_only_if_nobody_has_its_slots() {
    for (is_forgotten, claims) in [(true, true), (false, false)] {
        let (want, mut seen, primary, replica) = cluster();
        let ids = [&primary, &replica].map(|node| seen.view(node).unwrap().my_id.clone());
        for node in want.layout.members().into_iter().filter(|_| is_forgotten) {
            change(&mut seen, node, |r| {
                for id in &ids {
                    r.cluster.as_mut().unwrap().peers.remove(id);
                }
            });
        }
        for node in [primary, replica] {
            let mut report = blank(&node, 0);
            let view = report.cluster.as_mut().unwrap();
            let me = view.peers.remove(&view.my_id).unwrap();
            view.my_id = ClusterNodeId(format!("new {node}"));
            view.peers.insert(view.my_id.clone(), me);
            seen.nodes.insert(node, Sighting::Seen(Box::new(report)));
        }
        let terms = Terms::default();
        let situation = crate::planner::situation::Situation::new(&ask(&want, &seen, &terms));
        assert_eq!(situation.shards[0].primary.is_some(), claims);
    }
}

#[test]
fn a_primary_and_its_replica_are_no_rival_copies_when_the_cluster_has_dropped_their_slots() {
    let (want, mut seen, primary, _) = cluster();
    let id = seen.view(&primary).unwrap().my_id.clone();
    for node in want.layout.members() {
        change(&mut seen, node, |r| {
            r.cluster.as_mut().unwrap().peers.get_mut(&id).unwrap().slots = SlotSet::empty();
        });
    }
    let blockers = forecast(&ask(&want, &seen, &Terms::default())).blockers;
    assert!(blockers.iter().all(|it| !it.why.contains("lost their nodes.conf")), "{blockers:?}");
}

#[test]
fn an_elected_stranger_is_told_of_although_another_member_has_moved() {
    let (want, mut seen, primary, replica) = cluster();
    let is_elsewhere = |node: &&Address| {
        ![&primary, &replica].contains(node) && seen.report(node).unwrap().role == Role::Replica
    };
    let moved = want.layout.members().into_iter().find(is_elsewhere).unwrap().clone();
    let [old, moved_id] = [&primary, &moved].map(|node| seen.view(node).unwrap().my_id.clone());
    let (stranger, at) =
        (ClusterNodeId("e".repeat(40)), "10.9.9.9:7000".parse::<Address>().unwrap());
    for node in want.layout.members() {
        change(&mut seen, node, |r| {
            let peers = &mut r.cluster.as_mut().unwrap().peers;
            let elected =
                Peer { address: Some(at.clone()), epoch: 99, ..peers.get(&old).unwrap().clone() };
            let followers: Vec<_> = peers
                .iter()
                .filter(|(id, peer)| **id == old || peer.primary.as_ref() == Some(&old))
                .map(|(id, _)| id.clone())
                .collect();
            for id in followers {
                let peer = peers.get_mut(&id).unwrap();
                (peer.role, peer.primary, peer.slots) =
                    (Role::Replica, Some(stranger.clone()), SlotSet::empty());
            }
            peers.insert(stranger.clone(), elected);
            peers.get_mut(&moved_id).unwrap().address = "10.8.8.8:7000".parse().ok();
        });
    }
    for node in [&primary, &replica] {
        change(&mut seen, node, |r| {
            (r.role, r.replication.primary, r.replication.link_up) =
                (Role::Replica, Some(at.clone()), true);
        });
    }
    let silence = Silence { identity: Some(moved_id), ..Silence::refused(DateTime::UNIX_EPOCH) };
    seen.nodes.insert(moved, Sighting::Silent(silence));
    says(&told(Rule::NoPrimary, &want, &seen), &format!("The cluster has {at} as primary"), true);
}
