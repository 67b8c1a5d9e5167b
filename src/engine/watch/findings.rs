//! Runs the diagnosis rules on each look, and stores their findings.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use crate::domain::diagnosis::Rule;
use crate::domain::diagnosis::conduct::DuringPlans;
use crate::domain::diagnosis::finding::{Finding, Severity, Subject};
use crate::domain::diagnosis::rule::Evidence;
use crate::domain::diagnosis::rule_history::RuleHistory;
use crate::domain::model::lease::LeaseToken;
use crate::domain::observed::observation::Observation;
use crate::engine::shared::Engine;
use crate::engine::watch::gauges;
use crate::store::StoreError;
use crate::store::findings::FindingFilter;
use crate::store::topologies::StoredTopology;

/// Findings that are open are written this often at least, so that their figures and `last_seen_at` are up to date.
const MAX_WRITE_INTERVAL: Duration = Duration::from_secs(3);
/// The refresh interval for mere risks (`Severity::Info`) whose text is unchanged. Most topologies have some for years.
const MAX_WRITE_INTERVAL_OF_RISKS: Duration = Duration::from_mins(1);

/// Warnings that say the same are written this often. Until then only their mutes are read, which writes no WAL.
const MAX_WRITE_INTERVAL_OF_SAME_WARNINGS: Duration = Duration::from_mins(1);

/// The state of all rules for one topology.
#[derive(Debug)]
pub struct Diagnostics {
    began: Instant,
    /// Each rule, with the time when its findings were last written or, while it cannot judge, its mutes last read.
    rules: Vec<(RuleHistory, Instant)>,
    /// What was muted when each rule's findings were last read or written.
    muted: BTreeMap<Rule, BTreeSet<Subject>>,
    /// When this keeper has last stored each rule's findings.
    stored_at: BTreeMap<Rule, Instant>,
    /// Whether the latest look was that of a running plan.
    in_running_plan: bool,
}

impl Diagnostics {
    /// Loads the open findings, whichever instance reported them.
    pub async fn resume(engine: &Engine, topology: &str) -> Result<Self, StoreError> {
        let mut open: BTreeMap<Rule, Vec<_>> = BTreeMap::new();
        let mut muted: BTreeMap<Rule, BTreeSet<_>> = BTreeMap::new();
        let topology = Some(topology.to_owned());
        let filter = FindingFilter { topology, open: Some(true), ..FindingFilter::default() };
        for stored in engine.store.findings(&filter, None, i64::MAX).await? {
            let Some(rule) = Rule::parse(&stored.rule) else { continue };
            if stored.mute.is_some() {
                muted.entry(rule).or_default().insert(stored.finding.subject.clone());
            }
            open.entry(rule).or_default().push(stored.finding);
        }
        let now = engine.clock.instant();
        let resume = |rule: &Rule| {
            let findings = open.remove(rule).unwrap_or_default();
            (RuleHistory::resume(*rule, findings), now)
        };
        let rules = Rule::ALL.iter().map(resume).collect();
        Ok(Self { began: now, rules, muted, stored_at: BTreeMap::new(), in_running_plan: false })
    }

    /// See [`RuleHistory::note_plan_boundary`].
    pub fn note_plan_boundary(&mut self) {
        self.rules.iter_mut().for_each(|(history, _)| history.note_plan_boundary());
    }

    /// Runs all rules on a look that was taken while no plan ran.
    pub async fn note(
        &mut self,
        engine: &Engine,
        held: LeaseToken,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        if std::mem::take(&mut self.in_running_plan) {
            self.note_plan_boundary();
        }
        self.run_rules(engine, held, stored, seen).await
    }

    /// Runs the rules that can judge the look of a running plan. The findings of the others stay unchanged.
    pub async fn note_during_plan(
        &mut self,
        engine: &Engine,
        held: LeaseToken,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        self.in_running_plan = true;
        self.run_rules(engine, held, stored, seen).await
    }

    /// Stores the findings that changed or are due for a refresh.
    async fn run_rules(
        &mut self,
        engine: &Engine,
        held: LeaseToken,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        // While a topology is created, nothing is as wanted yet.
        if !stored.created {
            return Ok(());
        }
        let key_report =
            engine.data.as_ref().and_then(|data| data.reported_shards(stored.wanted.id));
        let backups = engine.data.as_ref().and_then(|data| data.standing(stored.wanted.id));
        let copy = engine.sources.get().and_then(|sources| sources.status(stored.wanted.id));
        let evidence = Evidence {
            at: engine.clock.since(self.began),
            now: engine.clock.now(),
            wanted: &stored.wanted,
            seen,
            shards: &stored.shards(seen),
            leavers: &stored.leavers,
            plan_active: stored.active_plan.is_some(),
            plan_running: stored.plan_running,
            policy: &engine.policy,
            key_report: key_report.as_ref(),
            name_is_ambiguous: engine.ambiguous_names.has(stored.wanted.id),
            haproxy_is_outdated: engine.outdated_haproxies.has(stored.wanted.id),
            free_in_low_pool: engine.low_pools.free_nodes(&stored.wanted.name),
            backups: backups.as_ref(),
            copy: copy.as_ref(),
        };
        let mut with_findings = BTreeSet::new();
        for (history, written) in &mut self.rules {
            let topology = &stored.wanted.name;
            let muted = self.muted.entry(history.rule).or_default();
            // Nothing has changed yet: this only keeps the gauges from expiring.
            gauges::show_findings(topology, history.rule, history.open(), history.open(), muted);
            let age = engine.clock.since(*written);
            let rests = self.in_running_plan && history.during_plans() != DuringPlans::Judges;
            let found = history.give_way(&with_findings);
            let found = found.or_else(|| (!rests).then(|| history.judge(&evidence)).flatten());
            if !found.as_deref().unwrap_or(history.open()).is_empty() {
                with_findings.insert(history.rule);
            }
            let Some(mut found) = found else {
                // A mute has to reach the gauges even while a plan waits for hours.
                if is_due(history.open(), history.open(), age) {
                    *muted = engine
                        .store
                        .muted_subjects(held.topology, history.rule, history.open())
                        .await?;
                    *written = engine.clock.instant();
                }
                continue;
            };
            if !history.is_news(&found) && !is_due(&found, history.open(), age) {
                continue;
            }
            if let Some(remedy) = history.remedy().filter(|_| !found.is_empty()) {
                let offers = engine.offers(stored, seen).await?;
                found.iter_mut().for_each(|finding| finding.remedy = remedy(&offers, &evidence));
            }
            let is_recent =
                |at: &Instant| engine.clock.since(*at) < MAX_WRITE_INTERVAL_OF_SAME_WARNINGS;
            let is_stored = self.stored_at.get(&history.rule).is_some_and(is_recent)
                && found == history.open()
                && found.iter().all(|finding| finding.severity != Severity::Critical)
                && engine.store.muted_subjects(held.topology, history.rule, &found).await?
                    == *muted;
            if is_stored {
                *written = engine.clock.instant();
                continue;
            }
            *muted = engine
                .store
                .record_findings(held, history.rule, &found, history.events(&found))
                .await?;
            gauges::show_findings(topology, history.rule, history.open(), &found, muted);
            history.set_open(found);
            self.stored_at.insert(history.rule, engine.clock.instant());
            *written = engine.clock.instant();
        }
        Ok(())
    }
}

/// Whether `found` is to be written, where `stored` was written `age` ago.
fn is_due(found: &[Finding], stored: &[Finding], age: Duration) -> bool {
    let is_known_risk = |finding: &Finding| {
        let says_the_same =
            |old: &Finding| old.detail == finding.detail && old.remedy == finding.remedy;
        finding.severity == Severity::Info && stored.iter().any(says_the_same)
    };
    found.iter().any(|finding| match is_known_risk(finding) {
        true => age >= MAX_WRITE_INTERVAL_OF_RISKS,
        false => age >= MAX_WRITE_INTERVAL,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::diagnosis::remedy::Remedy;

    #[test]
    fn a_risk_is_written_soon_only_if_it_says_something_new() {
        let risk = |remedy: &str| Finding {
            severity: Severity::Info,
            title: String::new(),
            detail: String::new(),
            evidence: serde_json::json!({}),
            subject: Subject::default(),
            remedy: Remedy::by_hand(remedy),
        };
        let stored = [risk("Give each 2 MB.")];
        assert!(!is_due(&stored, &stored, MAX_WRITE_INTERVAL));
        assert!(is_due(&stored, &stored, MAX_WRITE_INTERVAL_OF_RISKS));
        assert!(is_due(&[risk("Give each 4 MB.")], &stored, MAX_WRITE_INTERVAL));
    }
}
