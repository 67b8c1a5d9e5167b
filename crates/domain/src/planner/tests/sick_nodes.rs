//! What is told of a shard whose primary is not well, and what is offered.

use chrono::TimeDelta;

use super::without_cluster::{address, lead, made, report};
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::finding::{Finding, Severity};
use crate::diagnosis::for_tests::{found, found_while};
use crate::model::terms::FailoverMethod;
use crate::observed::ledger::data_copy::DataCopy;
use crate::observed::marks::{Mark, MarkKind, RestartDueMark};
use crate::observed::report::{Attached, History};
use crate::observed::service::Extent;
use crate::observed::shard_state::ShardState;
use crate::observed::successors::choice::fittest;
use crate::observed::topology_state::{self, Phase};
use crate::operations::FailoverIntent;

/// Three nodes of which the primary has been silent since the epoch, as its replicas see it so many seconds
/// later.
fn silent_primary(
    code: &str,
    message: &str,
    timed_out: bool,
    after: i64,
) -> (Topology, Observation) {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let silence = Silence {
        code: code.to_owned(),
        message: message.to_owned(),
        timed_out,
        ..Silence::refused(chrono::DateTime::UNIX_EPOCH)
    };
    for n in (0..3).filter(|n| address(*n) != primary) {
        let replica = report(&mut seen, n);
        replica.observed_at += TimeDelta::seconds(after);
        (replica.replication.link_up, replica.replication.last_io_seconds) = (timed_out, None);
        replica.replication.link_down_seconds = (!timed_out).then_some(after.unsigned_abs());
    }
    seen.nodes.insert(primary, Sighting::Silent(silence));
    (want, seen)
}

fn told(want: &Topology, seen: &Observation) -> Finding {
    found(Rule::NoPrimary, want, seen).unwrap().remove(0)
}

fn phase(want: &Topology, seen: &Observation) -> (Phase, ShardState) {
    let mut shards = ShardState::all(&want.layout, seen);
    let stage =
        topology_state::Lifecycle { created: true, plan_active: false, plan_running: false };
    (topology_state::phase(&want.layout, &shards, seen, stage), shards.remove(0))
}

#[test]
fn a_save_that_takes_far_longer_than_its_data_needs_is_reported() {
    let (want, mut seen) = made(1, 2);
    for (seconds, gibibytes, findings) in [(300, 0, 0), (900, 0, 1), (3600, 50, 0), (20_000, 50, 1)]
    {
        let node = report(&mut seen, 0);
        node.statistics.saving_for_seconds = Some(seconds);
        (node.memory.used_bytes, node.persistence.last_bgsave_ok) = (gibibytes << 30, true);
        report(&mut seen, 1).persistence.last_bgsave_ok = true;
        let found = found(Rule::FailedPersistence, &want, &seen).unwrap();
        assert_eq!(found.len(), findings, "{seconds} s for {gibibytes} GiB: {found:?}");
    }
}

#[test]
fn a_replica_outside_the_topology_is_named_if_no_member_kept_up() {
    let (want, healthy) = made(2, 3);
    let primary = lead(&want, &healthy);
    let member = want.layout.members().into_iter().find(|node| **node != primary).unwrap().clone();
    for (attached, is_named) in
        [(vec![address(77)], true), (vec![address(77), member.clone()], false)]
    {
        let (_, mut seen) = silent_primary("unreachable", "connection refused", false, 60);
        seen.report_mut(&member).unwrap().keys = 5;
        let Some(Sighting::Silent(silence)) = seen.nodes.get_mut(&primary) else { unreachable!() };
        let held = DataCopy::of(healthy.report(&primary).unwrap());
        let held = DataCopy { keys: 5, offset: held.offset + 100, replicas: attached, ..held };
        silence.led_with = Some(Box::new(held));
        let advice = told(&want, &seen).remedy.in_full();
        assert_eq!(advice.contains(&format!("may be on {}", address(77))), is_named, "{advice}");
    }
}

#[test]
fn a_primary_that_answers_with_an_error_is_never_replaced_by_force() {
    let full = "max number of clients reached";
    for (code, message, phase_is, severity, writes) in [
        ("ERR", full, Phase::Degraded, Severity::Critical, Some(Extent::Some)),
        (
            "BUSY",
            "Redis is busy running a script",
            Phase::Down,
            Severity::Critical,
            Some(Extent::None),
        ),
        ("NOAUTH", "Authentication required.", Phase::Degraded, Severity::Warning, None),
        ("wants_tls", "it expects TLS on this port", Phase::Degraded, Severity::Warning, None),
    ] {
        let (want, seen) = silent_primary(code, message, false, 600);
        let finding = told(&want, &seen);
        assert_eq!(finding.severity, severity, "{code}");
        assert!(!finding.remedy.offers_intent(), "{code}: {finding:?}");
        let (now, shard) = phase(&want, &seen);
        assert_eq!((now, shard.service.writes), (phase_is, writes), "{code}");
        assert_eq!(shard.status().primary.is_some(), now == Phase::Degraded, "{code}");
    }
}

#[test]
fn one_that_hangs_is_waited_for_before_force_is_offered() {
    let text = |after| {
        let (want, seen) = silent_primary("unreachable", "no answer within 800 ms", true, after);
        assert_eq!(phase(&want, &seen).0, Phase::Down);
        told(&want, &seen).remedy.in_full()
    };
    let (early, late) = (text(10), text(31));
    assert!(!early.contains("\"kind\"") && early.contains("00:00:30 UTC"), "{early}");
    assert!(late.contains("\"method\": \"force\"") && late.contains("may wake up"), "{late}");
    assert!(late.starts_with("It may only be overloaded"), "{late}");
}

#[test]
fn the_finding_names_whom_a_failover_would_choose() {
    let (want, mut seen) = silent_primary("unreachable", "connection refused", false, 1);
    let force = FailoverIntent { method: FailoverMethod::Force, ..Default::default() };
    for n in 0..3 {
        // Whoever has more priority goes first, however much data it has.
        if seen.report(&address(n)).is_some() {
            report(&mut seen, n).replication.priority = Some(100 - u32::from(n));
            let chosen = amend(&force, &want, &seen).unwrap().terms.primary_changes;
            let to = chosen.into_values().next().unwrap().to;
            let text = told(&want, &seen).remedy.in_full();
            assert!(text.contains(&format!("\"to\": \"{to}\"")), "{to}: {text}");
            assert!(!text.contains("wake up"), "{text}");
        }
    }
}

#[test]
fn nobody_is_replaced_whom_others_hear_or_who_is_a_stranger() {
    let (want, seen) = silent_primary("unreachable", "connection refused", false, 60);
    let heard = |seconds, link_up| {
        let mut seen = seen.clone();
        for node in [0, 1, 2].map(address) {
            let Some(report) = seen.report_mut(&node) else { continue };
            let link = &mut report.replication;
            (link.link_up, link.last_io_seconds) = (link_up, Some(seconds));
        }
        (told(&want, &seen).remedy.in_full(), phase(&want, &seen).0)
    };
    let (text, phase) = heard(3, true);
    assert!(text.starts_with("Other nodes hear") && phase == Phase::Degraded, "{text}");
    // The link to a frozen primary stays up for a while.
    let (text, phase) = heard(59, true);
    assert!(text.contains("may wake up") && phase == Phase::Down, "{text}");
    assert!(!heard(59, false).0.contains("wake up"));
    let mut led_away = seen.clone();
    for n in (0..3).filter(|n| seen.report(&address(*n)).is_some()) {
        report(&mut led_away, n).replication.primary = Some(address(77));
    }
    let text = told(&want, &led_away).remedy.in_full();
    assert!(text.contains("no node of this topology") && !text.contains("\"kind\""), "{text}");
}

#[test]
fn a_primary_that_was_led_away_is_not_replaced_by_one_with_the_same_data() {
    let (want, mut seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let n = (0..3).find(|n| address(*n) == primary).unwrap();
    for (link_up, says) in [(true, "in backups alone"), (false, "makes it primary again")] {
        let led = report(&mut seen, n);
        (led.role, led.replication.primary) = (Role::Replica, Some(address(77)));
        led.replication.link_up = link_up;
        let text = told(&want, &seen).remedy.in_full();
        assert!(text.contains(says) && !text.contains("\"kind\""), "{text}");
    }
    let link = &mut report(&mut seen, n).replication;
    (link.link_up, link.before) = (true, Some(History { replid: "own".to_owned(), offset: 9 }));
    assert!(told(&want, &seen).remedy.in_full().contains("has kept its data"));
}

#[test]
fn slots_that_a_node_from_outside_serves_are_served() {
    let (want, mut seen) =
        super::dissolve::made(&spec(3, 0, (0..3).map(|n| node(n, "a")).collect()), 3);
    assert_eq!(phase(&want, &seen).0, Phase::Steady);
    let given: SlotSet = "0-9".parse().unwrap();
    let from = seen.nodes.keys().find(|a| seen.view(a).unwrap().my_slots().contains(0)).unwrap();
    let from = seen.view(from).unwrap().my_id.clone();
    let mut served_by = |failed: bool| {
        for node in (0..3).map(address) {
            let view = seen.view_mut(&node).unwrap();
            let owner = view.peers.get_mut(&from).unwrap();
            owner.slots = owner.slots.difference(&given);
            let outsider =
                Peer { address: Some(address(77)), slots: given.clone(), failed, ..owner.clone() };
            view.peers.insert(ClusterNodeId("outsider".to_owned()), outsider);
        }
        phase(&want, &seen).0
    };
    assert_eq!(served_by(false), Phase::Steady);
    assert_eq!(served_by(true), Phase::Down);
}

#[test]
fn refused_writes_are_seen_without_writing() {
    let (want, well) = made(1, 2);
    let primary = lead(&want, &well);
    let n = (0..2).find(|n| address(*n) == primary).unwrap();
    assert_eq!(phase(&want, &well).1.service.writes, Some(Extent::All));
    let with = |change: &dyn Fn(&mut Report)| {
        let mut seen = well.clone();
        change(report(&mut seen, n));
        let (now, shard) = phase(&want, &seen);
        let refused = shard.service.writes == Some(Extent::None);
        assert_eq!(refused, now == Phase::Degraded, "{shard:?}");
        assert_eq!(shard.service.reads, Some(Extent::All));
        shard.service.error
    };
    let set = |report: &mut Report, name: &str, value: &str| {
        report.settings.insert(name.to_owned(), value.to_owned());
    };
    let stops = |report: &mut Report| set(report, "stop-writes-on-bgsave-error", "yes");
    assert_eq!(with(&|r| stops(r)), None, "it saves nothing");
    let error = with(&|r| {
        stops(r);
        set(r, "save", "3600 1");
    });
    assert_eq!(error.as_deref(), Some("MISCONF"));
    let full = |evicts, expiring_keys| {
        with(&move |r| {
            (r.memory.used_bytes, r.memory.max_bytes, r.memory.evicts) = (2, 1, evicts);
            r.statistics.expiring_keys = expiring_keys;
        })
    };
    assert_eq!((full(false, 5).as_deref(), full(true, 5)), (Some("OOM"), None));
    assert_eq!(full(true, 0).as_deref(), Some("OOM"), "a volatile policy finds nothing to evict");
    let error = with(&|r| {
        set(r, "min-replicas-to-write", "1");
        r.statistics.good_replicas = Some(0);
    });
    assert_eq!(error.as_deref(), Some("NOREPLICAS"));
}

#[test]
fn a_primary_with_room_that_keeps_answering_oom_takes_some_writes() {
    let (want, mut seen) = made(1, 2);
    let primary = lead(&want, &seen);
    let n = (0..2).find(|n| address(*n) == primary).unwrap();
    for (used_bytes, writes) in [(200, Extent::Some), (990, Extent::None)] {
        let report = report(&mut seen, n);
        (report.memory.used_bytes, report.memory.max_bytes) = (used_bytes, 1000);
        report.recurring_errors.insert("OOM".to_owned(), report.observed_at);
        assert_eq!(phase(&want, &seen).1.service.writes, Some(writes));
    }
}

#[test]
fn one_replica_that_follows_another_node_does_not_hide_who_led() {
    let (want, seen) = silent_primary("unreachable", "connection refused", false, 20);
    let is_replica = |n: &u16| seen.report(&address(*n)).is_some();
    let (replicas, dead): (Vec<u16>, Vec<u16>) = (0..3).partition(is_replica);
    for other in [address(200), address(replicas[1])] {
        let mut seen = seen.clone();
        report(&mut seen, replicas[0]).replication.primary = Some(other);
        assert_eq!(phase(&want, &seen).1.led_last(), Some(&address(dead[0])));
    }
}

#[test]
fn nothing_is_handed_to_a_replica_that_would_drop_it() {
    let (want, mut seen) = made(1, 2);
    let replica = (0..2).find(|n| address(*n) != lead(&want, &seen)).unwrap();
    assert!(amend(&FailoverIntent::default(), &want, &seen).is_ok());
    let memory = &mut report(&mut seen, replica).memory;
    (memory.used_bytes, memory.max_bytes) = (30 << 20, 8 << 20);
    assert!(amend(&FailoverIntent::default(), &want, &seen).is_err());
    assert_eq!(found(Rule::UnfitReplica, &want, &seen).unwrap().len(), 1);
}

#[test]
fn replicas_that_keep_up_are_equals_in_a_graceful_failover_only() {
    let (want, mut seen) = made(2, 3);
    let (primary, members) = (lead(&want, &seen), [0, 1, 2].map(address));
    let (leading, replicas): (Vec<_>, Vec<_>) = (0..3).partition(|n| address(*n) == primary);
    let (first, second) = (replicas[0], replicas[1]);
    let leads = report(&mut seen, leading[0]);
    let (identity, state) = (leads.identity(), "online".to_owned());
    leads.replication.offset = 2000;
    leads.replication.replicas = vec![Attached {
        address: address(second),
        listed_as: None,
        state,
        offset: 1000,
        lag_seconds: 0,
    }];
    report(&mut seen, second).replication.offset = 2000;
    for (offset, method, chosen) in [
        (1900, FailoverMethod::Graceful, first),
        (900, FailoverMethod::Graceful, second),
        (1900, FailoverMethod::Force, second),
    ] {
        report(&mut seen, first).replication.offset = offset;
        assert_eq!(
            fittest(&members, None, &primary, &identity, method, &seen),
            Ok(address(chosen))
        );
    }
}

#[test]
fn a_node_that_stays_down_in_a_planned_restart_is_reported() {
    let findings_after = |seconds| {
        let (want, mut seen) = made(2, 3);
        let primary = lead(&want, &seen);
        let node = (0..3).map(address).find(|node| *node != primary).unwrap();
        let (_, outage) = silent_primary("unreachable", "connection refused", false, 0);
        seen.nodes.insert(node.clone(), outage.nodes[&primary].clone());
        seen.report_mut(&primary).unwrap().observed_at += TimeDelta::seconds(seconds);
        let what = MarkKind::RestartDue(RestartDueMark { run_id: String::new() });
        seen.marks.push(Mark { node, what });
        found_while(true, Rule::UnreachableNode, &want, &seen).unwrap()
    };
    assert!(findings_after(240).is_empty());
    assert!(findings_after(360)[0].remedy.in_full().contains("waits for the restart"));
}

#[test]
fn waiting_for_a_snapshot_to_load_is_advised_with_its_cost() {
    let advice = |appendonly: &str| {
        let (want, mut seen) = made(2, 3);
        let primary = lead(&want, &seen);
        for n in 0..3 {
            let node = report(&mut seen, n);
            (node.keys, node.loading) = (10, address(n) == primary);
            (node.replication.link_up, node.replication.link_down_seconds) = (false, Some(5));
            node.settings.insert("appendonly".to_owned(), appendonly.to_owned());
        }
        told(&want, &seen).remedy.in_full()
    };
    assert!(advice("no").contains("lacks the latest writes"), "{}", advice("no"));
    assert!(advice("yes").starts_with("Wait until"), "{}", advice("yes"));
}

#[test]
fn sentinels_in_tilt_do_not_vouch_for_a_frozen_primary() {
    let severity = |tilt| {
        let (want, mut seen) = super::with_sentinels::made(3, 3);
        let (other, outage) = silent_primary("no_reply", "timed out", true, 0);
        let silent = other.layout.members().into_iter().find(|node| outage.report(node).is_none());
        seen.nodes.insert(lead(&want, &seen), outage.nodes[silent.unwrap()].clone());
        for sentinel in want.layout.sentinels() {
            let report = seen.report_mut(sentinel).unwrap();
            report.observed_at += TimeDelta::seconds(60);
            report.sentinel.as_mut().unwrap().tilt = tilt;
        }
        told(&want, &seen).severity
    };
    assert_eq!((severity(false), severity(true)), (Severity::Warning, Severity::Critical));
}

#[test]
fn the_snapshot_of_a_dead_primary_is_not_replaced_with_that_of_a_stale_node() {
    let (want, mut seen) = super::moves::four();
    let shard = want.layout.shards()[0].0.clone();
    let is_primary = |node: &&Address| seen.report(node).unwrap().role == Role::Primary;
    let (primaries, replicas): (Vec<_>, Vec<_>) = shard.members.iter().partition(is_primary);
    let mut restarted = blank(replicas[0], 1_000_000);
    restarted.cluster.as_mut().unwrap().my_id = ClusterNodeId("new".to_owned());
    restarted.keys = 681;
    restarted.observed_at += TimeDelta::minutes(1);
    seen.nodes.insert(replicas[0].clone(), Sighting::Seen(Box::new(restarted)));
    super::drain::silence(&mut seen, primaries[0]);
    let advice = found(Rule::NoPrimary, &want, &seen).unwrap().remove(0).remedy.in_full();
    assert!(advice.contains("681 keys, which may be older than that snapshot"), "{advice}");
}
