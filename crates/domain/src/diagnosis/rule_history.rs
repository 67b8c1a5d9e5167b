//! Tracks one diagnosis rule across looks, so that a finding opens only once it has persisted.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::Rule;
use super::conduct::{CLOSES_AFTER, DuringPlans};
use super::finding::{Finding, Severity, Subject};
use super::rule::{ChooseRemedy, Diagnosis, Evidence};
use crate::model::NewEvent;

/// A rule applied to one topology, with its reported findings.
#[derive(Debug)]
pub struct RuleHistory {
    pub rule: Rule,
    diagnosis: Box<dyn Diagnosis>,
    /// The findings that are open.
    open: Vec<Finding>,
    /// Subjects about to open (found, not open) or close (open, not found), and since when.
    pending_since: BTreeMap<Subject, Duration>,
    /// Whether a plan was active at the last look, or has started or stopped since.
    follows_plan: bool,
}

impl RuleHistory {
    /// Resumes from the open findings, whichever process reported them.
    #[must_use]
    pub fn resume(rule: Rule, open: Vec<Finding>) -> Self {
        let mut diagnosis = rule.diagnosis();
        diagnosis.resume(&open);
        Self { rule, diagnosis, open, pending_since: BTreeMap::new(), follows_plan: false }
    }

    /// Records that a plan starts or stops running. Delays go on for rules that see every look, or a series of short
    /// plans would put their findings off.
    pub fn note_plan_boundary(&mut self) {
        if !self.diagnosis.keeps_state_across_plan() {
            self.diagnosis = self.rule.diagnosis();
            self.diagnosis.resume(&self.open);
        }
        if self.during_plans() != DuringPlans::Judges {
            self.pending_since.clear();
        }
        self.follows_plan = true;
    }

    /// The findings that should be open after this look. `None` if the rule cannot tell, which
    /// keeps the open ones.
    pub fn judge(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let follows_plan = std::mem::replace(&mut self.follows_plan, evidence.plan_active);
        if evidence.plan_active && self.during_plans() == DuringPlans::Rests {
            // Findings that were about to open must start their delay over after the plan.
            self.pending_since.clear();
            self.diagnosis.resume(&self.open);
            return None;
        }
        let Some(mut found) = self.diagnosis.findings(evidence) else {
            self.pending_since.clear();
            return None;
        };
        let conduct = self.rule.conduct();
        for open in &self.open {
            let subject = &open.subject;
            if has(&found, subject) {
                continue;
            }
            if conduct.hidden_by.is_some_and(|outage| evidence.has(outage, subject)) {
                found.push(open.as_last_seen());
            } else if conduct.outlasts_silence && evidence.is_silent(subject) {
                found.push(open.as_before_silence());
            } else if evidence.is_stalled(subject) && !self.pending_since.contains_key(subject) {
                // A stall does not begin to close a finding, nor keep one open that was seen to be over.
                found.push(open.clone());
            }
        }
        self.pending_since.retain(|subject, _| {
            match (has(&found, subject), has(&self.open, subject)) {
                (true, true) => false,
                (true, false) | (false, true) => true,
                (false, false) => evidence.is_stalled(subject),
            }
        });
        let mut lasts = |subject: &Subject, time: Duration| {
            let since = *self.pending_since.entry(subject.clone()).or_insert(evidence.at);
            evidence.at.saturating_sub(since) >= time
        };
        let (open_delay, own_close_delay) = (conduct.opens_after, conduct.closes_after);
        // Close at once what a plan has just fixed, or it would be fixed again. Rules with their
        // own closing delay keep it.
        let is_mended = follows_plan && !evidence.plan_active && own_close_delay == CLOSES_AFTER;
        let close_delay = if is_mended { Duration::ZERO } else { own_close_delay };
        let over = self.open.iter().filter(|open| !has(&found, &open.subject));
        let mut now: Vec<Finding> =
            over.filter(|open| !lasts(&open.subject, close_delay)).cloned().collect();
        let open = &self.open;
        now.extend(
            found.into_iter().filter(|f| has(open, &f.subject) || lasts(&f.subject, open_delay)),
        );
        Some(now)
    }

    /// If one of the rules with `open` findings tells of this rule's cause, this one has no findings, and begins anew
    /// afterwards. Two remedies for one cause would compete.
    pub fn give_way(&mut self, open: &BTreeSet<Rule>) -> Option<Vec<Finding>> {
        self.rule.causes().iter().any(|cause| open.contains(cause)).then(|| {
            self.diagnosis = self.rule.diagnosis();
            self.pending_since.clear();
            vec![]
        })
    }

    /// Whether these findings differ from the open ones in subjects or severities.
    #[must_use]
    pub fn is_news(&self, found: &[Finding]) -> bool {
        let of = |all: &[Finding]| -> BTreeSet<(Subject, Severity)> {
            all.iter().map(|finding| (finding.subject.clone(), finding.severity)).collect()
        };
        of(found) != of(&self.open)
    }

    /// See [`Diagnosis::event`].
    #[must_use]
    pub fn events(&self, found: &[Finding]) -> Vec<NewEvent> {
        let is_new =
            |finding: &&Finding| self.open.iter().all(|open| open.evidence != finding.evidence);
        found.iter().filter(is_new).filter_map(|finding| self.diagnosis.event(finding)).collect()
    }

    /// The findings that are open.
    #[must_use]
    pub fn open(&self) -> &[Finding] {
        &self.open
    }

    /// Notes that these findings are open now.
    pub fn set_open(&mut self, found: Vec<Finding>) {
        // Reset the timers of findings that have just opened or closed.
        self.pending_since.retain(|subject, _| has(&found, subject) == has(&self.open, subject));
        self.open = found;
    }

    #[must_use]
    pub fn during_plans(&self) -> DuringPlans {
        self.rule.conduct().during_plans
    }

    /// See [`Diagnosis::remedy`].
    #[must_use]
    pub fn remedy(&self) -> Option<ChooseRemedy> {
        self.diagnosis.remedy()
    }
}

fn has(findings: &[Finding], subject: &Subject) -> bool {
    findings.iter().any(|finding| finding.subject == *subject)
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use uuid::Uuid;

    use super::*;
    use crate::diagnosis::remedy::Remedy;
    use crate::model::id::TopologyId;
    use crate::model::node::Address;
    use crate::model::policy::Policy;
    use crate::model::topology::{Layout, Topology};
    use crate::observed::marks::{Mark, MarkKind};
    use crate::observed::observation::Observation;
    use crate::observed::sighting::Sighting;

    /// Finds something at every node that it is shown; any mark keeps it from telling.
    #[derive(Debug)]
    struct EveryNode;

    impl Diagnosis for EveryNode {
        fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
            let finding = |node: &Address| Finding {
                severity: Severity::Info,
                title: String::new(),
                detail: String::new(),
                evidence: json!({}),
                subject: Subject { node: Some(node.clone()), shard: None },
                remedy: Remedy::default(),
            };
            let seen = evidence.seen;
            seen.marks.is_empty().then(|| seen.nodes.keys().map(finding).collect())
        }
    }

    struct Looks(RuleHistory);

    impl Looks {
        fn new() -> Self {
            let (rule, diagnosis) = (Rule::NoReplica, Box::new(EveryNode));
            Self(RuleHistory {
                rule,
                diagnosis,
                open: vec![],
                pending_since: BTreeMap::new(),
                follows_plan: false,
            })
        }

        /// How many findings are open after a look at so many nodes.
        fn look(&mut self, seconds: u64, nodes: u16, plan_active: bool, marked: bool) -> usize {
            let address = |n: u16| -> Address { format!("a:{}", n + 1).parse().unwrap() };
            let mark = || Mark { node: address(0), what: MarkKind::Unwritten };
            let seen = Observation {
                nodes: (0..nodes).map(|n| (address(n), Sighting::Unknown)).collect(),
                marks: marked.then(mark).into_iter().collect(),
                ..Observation::default()
            };
            let spec = json!({ "mode": "replication", "replicas": 0, "nodes": [] });
            let wanted = Topology {
                id: TopologyId(Uuid::nil()),
                name: "orders".to_owned(),
                version: 1,
                spec: serde_json::from_value(spec).unwrap(),
                layout: Layout::Gone,
            };
            let found = self.0.judge(&Evidence {
                at: Duration::from_secs(seconds),
                now: chrono::DateTime::UNIX_EPOCH,
                wanted: &wanted,
                seen: &seen,
                shards: &[],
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
            if let Some(found) = found {
                self.0.set_open(found);
            }
            self.0.open.len()
        }
    }

    #[test]
    fn what_lasts_is_told_and_what_flaps_is_one_finding() {
        let mut looks = Looks::new();
        assert_eq!(looks.look(0, 1, false, false), 0);
        assert_eq!(looks.look(9, 2, false, false), 0);
        assert_eq!(looks.look(10, 2, false, false), 1);
        assert_eq!(looks.look(18, 1, false, false), 1, "the other one was gone in between");
        assert_eq!(looks.look(19, 2, false, false), 1);
        assert_eq!(looks.look(29, 2, false, false), 2);
        assert_eq!(looks.look(30, 0, false, false), 2);
        assert_eq!(looks.look(34, 1, false, false), 2, "one is back, and the other one gone");
        assert_eq!(looks.look(35, 1, false, false), 1);
        assert_eq!(looks.look(36, 0, false, false), 1);
        assert_eq!(looks.look(41, 0, false, false), 0);
    }

    #[test]
    fn a_rule_gives_way_only_to_its_causes() {
        let mut drift = RuleHistory::resume(Rule::Drift, vec![]);
        assert_eq!(drift.give_way(&[Rule::NoReplica].into()), None);
        assert_eq!(drift.give_way(&[Rule::NoReplica, Rule::SplitBrain].into()), Some(vec![]));
    }

    #[test]
    fn what_a_plan_has_mended_is_over_at_once() {
        let mut looks = Looks::new();
        looks.look(0, 2, false, false);
        assert_eq!(looks.look(10, 2, false, false), 2);
        assert_eq!(looks.look(11, 2, true, false), 2);
        assert_eq!(looks.look(12, 1, false, false), 1);
        assert_eq!(
            looks.look(13, 0, false, false),
            1,
            "this one ended by itself, as far as is known"
        );
    }

    #[test]
    fn what_is_open_stays_while_nobody_can_tell_and_nothing_lasts_through_that() {
        let mut looks = Looks::new();
        looks.look(0, 1, false, false);
        assert_eq!(looks.look(10, 2, false, false), 1);
        for (at, plan_active, marked) in [(20, true, false), (40, false, true)] {
            assert_eq!(looks.look(at, 0, plan_active, marked), 1);
            assert_eq!(looks.look(at + 1, 2, false, false), 1, "the second one begins anew");
        }
        assert_eq!(looks.look(51, 2, false, false), 2);
    }
}
