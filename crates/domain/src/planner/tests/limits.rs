//! What is told of nodes at their limits, and of those that hide their settings.

use std::time::Duration;

use super::without_cluster::{lead, made};
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::finding::Severity;
use crate::diagnosis::for_tests::{found, found_after, judge_at};
use crate::observed::statistics::SlowCommand;

/// A primary with two replicas, and their addresses.
fn trio() -> (Topology, Observation, [Address; 3]) {
    let (want, seen) = made(2, 3);
    let primary = lead(&want, &seen);
    let mut replicas = seen.nodes.keys().filter(|node| **node != primary).cloned();
    let (first, second) = (replicas.next().unwrap(), replicas.next().unwrap());
    (want, seen, [primary, first, second])
}

#[test]
fn a_setting_that_cannot_be_read_is_not_taken_for_absent() {
    let (want, mut seen, nodes) = trio();
    for node in &nodes {
        let report = seen.report_mut(node).unwrap();
        (report.requires_login, report.has_replication_login) = (true, false);
        report.settings.clear();
        report.settings_error = Some("ERR unknown command 'CONFIG'".to_owned());
    }
    let [primary, replica, _] = &nodes;
    change(&mut seen, replica, |r| r.replication.link_up = false);
    assert_eq!(found(Rule::MissingReplicationLogin, &want, &seen), Some(vec![]));
    assert_eq!(found(Rule::CutOffReplica, &want, &seen).unwrap().len(), 1);

    let report = seen.report_mut(primary).unwrap();
    report.statistics.good_replicas = Some(1);
    report.recurring_errors.insert("NOREPLICAS".to_owned(), report.observed_at);
    let told = found(Rule::MinReplicasUnmet, &want, &seen).unwrap().remove(0);
    assert_eq!((told.severity, told.remedy.intent), (Severity::Critical, None));
}

#[test]
fn a_few_keys_with_a_time_to_live_do_not_make_room() {
    let (want, mut seen, [primary, ..]) = trio();
    let mut told = |expiring_keys| {
        let report = seen.report_mut(&primary).unwrap();
        (report.keys, report.statistics.expiring_keys) = (1000, expiring_keys);
        let memory = &mut report.memory;
        (memory.used_bytes, memory.max_bytes, memory.evicts) = (1 << 20, 1 << 20, true);
        found(Rule::FullMemory, &want, &seen).unwrap().pop().map(|finding| finding.severity)
    };
    assert_eq!(
        [0, 3, 500].map(&mut told),
        [Some(Severity::Critical), Some(Severity::Warning), None]
    );
}

#[test]
fn no_plan_raises_a_limit_of_clients_that_comes_from_the_limit_of_files() {
    let (want, mut seen, [primary, ..]) = trio();
    for (limit, has_plan) in [(4064, false), (4000, true)] {
        change(&mut seen, &primary, |r| {
            (r.statistics.max_clients, r.connected_clients) = (limit, 3990)
        });
        let remedy = found(Rule::ClientsNearLimit, &want, &seen).unwrap().remove(0).remedy;
        assert_eq!(remedy.intent.is_some(), has_plan);
        assert!(remedy.in_full().contains("LimitNOFILE"));
    }
}

#[test]
fn no_plan_lifts_the_bar_of_a_replica_while_the_other_one_is_down() {
    let (want, mut seen, [_, backup, dead]) = trio();
    change(&mut seen, &backup, |r| r.replication.priority = Some(0));
    seen.nodes
        .insert(dead.clone(), Sighting::Silent(Silence::refused(chrono::DateTime::UNIX_EPOCH)));
    let remedy = found(Rule::NoEligibleReplica, &want, &seen).unwrap().remove(0).remedy;
    assert_eq!(remedy.intent, None);
    assert!(remedy.in_full().starts_with(&format!("Bring {dead} back")), "{}", remedy.in_full());
}

#[test]
fn a_slow_command_is_remembered_until_the_log_is_reset() {
    let (want, reset, [primary, ..]) = trio();
    let (mut stalled, mut busy) = (reset.clone(), reset.clone());
    let report = stalled.report_mut(&primary).unwrap();
    report.statistics.slow_log_goes_on = true;
    report.statistics.slow_commands.push(SlowCommand {
        id: 4,
        at: report.observed_at.timestamp().unsigned_abs(),
        milliseconds: 1500,
        command: "KEYS".to_owned(),
        client: "10.0.0.9:5000".to_owned(),
    });
    change(&mut busy, &primary, |r| r.statistics.slow_log_goes_on = true);
    let told = found_after(Rule::SlowCommands, &want, &[&stalled, &stalled, &busy]).unwrap();
    assert!(told[0].detail.ends_with("ten minutes: 1"), "{}", told[0].detail);
    assert_eq!(found_after(Rule::SlowCommands, &want, &[&stalled, &busy, &reset]), Some(vec![]));
}

#[test]
fn no_application_is_blamed_for_deleting_a_key_that_has_moved() {
    let (want, mut seen, [primary, replica, _]) = trio();
    let mut log = |node: &Address, command: &str| {
        change(&mut seen, node, |report| {
            report.statistics.slow_commands.push(SlowCommand {
                id: 4,
                at: report.observed_at.timestamp().unsigned_abs(),
                milliseconds: 1500,
                command: command.to_owned(),
                client: "10.0.0.9:5000".to_owned(),
            });
        });
        found(Rule::SlowCommands, &want, &seen).unwrap().len()
    };
    assert_eq!(log(&replica, "DEL"), 1);
    assert_eq!(log(&primary, "MIGRATE"), 0);
    assert_eq!(log(&replica, "KEYS"), 1);
}

#[test]
fn a_client_that_writes_seldom_to_a_replica_is_noticed_without_a_break() {
    let (want, mut seen, [_, replica, _]) = trio();
    let mut rule = Rule::WritesToReplica.diagnosis();
    for second in 0..300 {
        let errors = &mut seen.report_mut(&replica).unwrap().statistics.errors;
        errors.insert("READONLY".to_owned(), second.min(200) / 30);
        let told = judge_at(Duration::from_secs(second), &mut *rule, false, &want, &seen).unwrap();
        if second >= 90 {
            assert_eq!(told.len(), usize::from(second < 240), "at second {second}");
        }
    }
}
