//! Findings that rest on counts from look to look stay open across plans and restarts of Reeve.

use std::time::Duration;

use super::without_cluster::{lead, made};
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::checklist::{Verdict, checklist};
use crate::diagnosis::finding::{Finding, Severity};
use crate::diagnosis::for_tests::{found, found_after, judge, judge_at, open_after};

/// What another process finds at its first look.
fn resumed(rule: Rule, open: &[Finding], want: &Topology, seen: &Observation) -> Vec<Finding> {
    let mut diagnosis = rule.diagnosis();
    diagnosis.resume(open);
    judge(&mut *diagnosis, false, want, seen).unwrap()
}

#[test]
fn only_a_plan_that_changes_the_limit_ends_a_finding_about_memory() {
    for rule in [Rule::FullMemory, Rule::EvictedKeys] {
        let (want, mut seen) = made(1, 2);
        let primary = lead(&want, &seen);
        let mut diagnosis = rule.diagnosis();
        for (count, limit, findings) in [(0, 1000, 0), (9, 1000, 1), (9, 1000, 1), (12, 2000, 0)] {
            let report = seen.report_mut(&primary).unwrap();
            (report.memory.max_bytes, report.memory.used_bytes) = (limit, 500);
            (report.persistence.aof_enabled, report.statistics.evicted_keys) = (true, count);
            report.statistics.errors.insert("OOM".into(), count);
            assert_eq!(
                judge(&mut *diagnosis, false, &want, &seen).unwrap().len(),
                findings,
                "{rule:?}"
            );
            assert!(diagnosis.keeps_state_across_plan());
        }
    }
}

#[test]
fn a_restarting_node_is_reported_until_it_has_run_for_a_while() {
    let (want, mut seen) = made(1, 2);
    let node = lead(&want, &seen);
    let looks = ["a", "b", "c", "d"].map(|run_id| {
        let report = seen.report_mut(&node).unwrap();
        (report.run_id, report.uptime_seconds) = (run_id.to_owned(), 2);
        seen.clone()
    });
    let open = found_after(Rule::RestartingNode, &want, &looks.each_ref()).unwrap();
    assert_eq!(open.len(), 1);
    assert_eq!(resumed(Rule::RestartingNode, &open, &want, &seen), open);
    seen.report_mut(&node).unwrap().uptime_seconds = 20;
    assert_eq!(resumed(Rule::RestartingNode, &open, &want, &seen), []);
}

#[test]
fn a_series_of_full_syncs_goes_on_until_the_replica_is_online() {
    let (want, healthy) = made(1, 2);
    let primary = lead(&want, &healthy);
    let replica = want.layout.members().into_iter().find(|node| **node != primary).unwrap().clone();
    let looks = [1, 5].map(|full_syncs| {
        let mut seen = healthy.clone();
        seen.report_mut(&replica).unwrap().replication.link_up = false;
        seen.report_mut(&primary).unwrap().statistics.full_syncs = full_syncs;
        seen
    });
    let open = found_after(Rule::EndlessFullCopies, &want, &looks.each_ref()).unwrap();
    assert_eq!(open.len(), 1);
    assert_eq!(resumed(Rule::EndlessFullCopies, &open, &want, &looks[1]), open);
    assert_eq!(resumed(Rule::EndlessFullCopies, &open, &want, &healthy), []);
}

#[test]
fn a_nearly_full_node_stays_critical_between_bursts() {
    let (want, mut seen) = made(1, 2);
    let primary = lead(&want, &seen);
    let mut rule = Rule::FullMemory.diagnosis();
    let severities = [(0, 0), (1, 5), (20, 5), (400, 5)].map(|(seconds, errors)| {
        let report = seen.report_mut(&primary).unwrap();
        (report.memory.max_bytes, report.memory.used_bytes) = (1000, 930);
        report.statistics.errors.insert("OOM".into(), errors);
        judge_at(Duration::from_secs(seconds), &mut *rule, false, &want, &seen).unwrap()[0].severity
    });
    let (warning, critical) = (Severity::Warning, Severity::Critical);
    assert_eq!(severities, [warning, critical, critical, warning]);
}

#[test]
fn evicting_only_keys_that_expire_is_no_fault() {
    let (want, mut before) = made(1, 2);
    let primary = lead(&want, &before);
    for (evicts_all, severity) in [(true, Severity::Warning), (false, Severity::Info)] {
        let report = before.report_mut(&primary).unwrap();
        (report.memory.evicts, report.memory.evicts_all) = (true, evicts_all);
        report.persistence.aof_enabled = true;
        let mut after = before.clone();
        after.report_mut(&primary).unwrap().statistics.evicted_keys = 9;
        let open = found_after(Rule::EvictedKeys, &want, &[&before, &after]).unwrap();
        assert_eq!(open[0].severity, severity);
    }
}

#[test]
fn a_finding_stays_open_when_its_fault_takes_effect() {
    let (want, mut healthy) = made(1, 2);
    let primary = lead(&want, &healthy);
    let replica = want.layout.members().into_iter().find(|node| **node != primary).unwrap().clone();
    for node in [&primary, &replica] {
        healthy.report_mut(node).unwrap().persistence.last_bgsave_ok = true;
    }
    let mut sick = healthy.clone();
    let report = sick.report_mut(&replica).unwrap();
    (report.persistence.last_bgsave_ok, report.replication.priority) = (false, Some(0));
    report.certificate_ends = Some(report.observed_at);
    for (rule, dies) in [
        (Rule::FailedPersistence, &replica),
        (Rule::EndingCertificate, &replica),
        (Rule::NoEligibleReplica, &primary),
    ] {
        let open = found(rule, &want, &sick).unwrap();
        let mut seen = sick.clone();
        super::drain::silence(&mut seen, dies);
        let kept = open_after(rule, open, &want, &seen);
        assert!(kept.len() == 1 && kept[0].detail.starts_with("As last seen"), "{kept:#?}");
        assert_eq!(open_after(rule, kept, &want, &healthy), []);
    }
}

#[test]
fn the_checklist_fails_a_second_primary() {
    let (want, mut seen) = made(1, 2);
    let verdict = |seen: &Observation| {
        checklist(&want, seen).into_iter().find(|item| item.id == "replication").unwrap().verdict
    };
    assert_eq!(verdict(&seen), Verdict::Pass);
    for node in want.layout.members() {
        seen.report_mut(node).unwrap().role = Role::Primary;
    }
    assert_eq!(verdict(&seen), Verdict::Fail);
}

#[test]
fn the_advice_to_persist_covers_nodes_without_a_config_file() {
    for has_file in [true, false] {
        let (want, mut seen) = made(1, 2);
        let report = seen.report_mut(&lead(&want, &seen)).unwrap();
        (report.persistence.aof_enabled, report.has_config_file) = (false, Some(has_file));
        let open = found_after(Rule::NoPersistence, &want, &[&seen]).unwrap();
        assert_eq!(open[0].remedy.in_full().contains("--appendonly yes"), !has_file);
    }
}
