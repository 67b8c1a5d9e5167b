//! Applies one rule to given looks, mostly without the delays of [`super::rule_history`]. Every finding
//! that a test gets this way is held to the limits of a remedy.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Rule;
use super::finding::Finding;
use super::remedy::{MOST_COMMANDS, MOST_WORDS};
use super::rule::{Diagnosis, Evidence};
use super::rule_history::RuleHistory;
use crate::model::{Policy, Topology};
use crate::observed::{Observation, ShardState};

/// What a rule finds at one look, however long it has lasted, while no plan is active.
pub fn found(rule: Rule, wanted: &Topology, seen: &Observation) -> Option<Vec<Finding>> {
    found_while(false, rule, wanted, seen)
}

/// Like [`found`], with or without an active plan.
#[must_use]
pub fn found_while(
    plan_active: bool,
    rule: Rule,
    wanted: &Topology,
    seen: &Observation,
) -> Option<Vec<Finding>> {
    judge(&mut *rule.diagnosis(), plan_active, wanted, seen)
}

/// Like [`found`], at the last of several looks.
#[must_use]
pub fn found_after(rule: Rule, wanted: &Topology, looks: &[&Observation]) -> Option<Vec<Finding>> {
    let mut diagnosis = rule.diagnosis();
    looks.iter().fold(None, |_, seen| judge(&mut *diagnosis, false, wanted, seen))
}

/// What a rule finds at its next look.
pub fn judge(
    diagnosis: &mut dyn Diagnosis,
    plan_active: bool,
    wanted: &Topology,
    seen: &Observation,
) -> Option<Vec<Finding>> {
    judge_at(Duration::ZERO, diagnosis, plan_active, wanted, seen)
}

/// Like [`judge`], for rules that go by the time between looks.
pub fn judge_at(
    at: Duration,
    diagnosis: &mut dyn Diagnosis,
    plan_active: bool,
    wanted: &Topology,
    seen: &Observation,
) -> Option<Vec<Finding>> {
    with_evidence(at, plan_active, wanted, seen, |evidence| diagnosis.findings(evidence))
}

/// Which of the `open` findings are still open after a minute in which the nodes look like this.
#[must_use]
pub fn open_after(
    rule: Rule,
    open: Vec<Finding>,
    wanted: &Topology,
    seen: &Observation,
) -> Vec<Finding> {
    let mut history = RuleHistory::resume(rule, open);
    for at in [Duration::ZERO, Duration::from_mins(1)] {
        if let Some(found) =
            with_evidence(at, false, wanted, seen, |evidence| history.judge(evidence))
        {
            history.set_open(found);
        }
    }
    history.open().to_vec()
}

/// The first action has to be short as it is written: a `text` that is cut off does not count.
fn assert_short(finding: &Finding) {
    let remedy = &finding.remedy;
    let first = &remedy.actions.first().expect("a remedy has an action").text;
    for text in [first, &remedy.text] {
        assert!(text.split_whitespace().count() <= MOST_WORDS, "{text}");
    }
    let commands = remedy.in_full().matches("redis-cli -h").count();
    assert!(commands <= MOST_COMMANDS, "{remedy:#?}");
    assert!(remedy.actions.iter().all(|action| !action.text.contains("{\"kind\"")), "{remedy:#?}");
}

fn with_evidence(
    at: Duration,
    plan_active: bool,
    wanted: &Topology,
    seen: &Observation,
    judge: impl FnOnce(&Evidence<'_>) -> Option<Vec<Finding>>,
) -> Option<Vec<Finding>> {
    let found = judge(&Evidence {
        at,
        now: seen.reports().map(|(_, report)| report.observed_at).max().unwrap_or_default(),
        wanted,
        seen,
        shards: &ShardState::all(&wanted.layout, seen),
        leavers: &BTreeMap::new(),
        plan_active,
        plan_running: plan_active,
        policy: &Policy::default(),
        key_report: None,
        name_is_ambiguous: false,
        haproxy_is_outdated: false,
        free_in_low_pool: None,
        backups: None,
        copy: None,
    });
    found.iter().flatten().for_each(assert_short);
    found
}
