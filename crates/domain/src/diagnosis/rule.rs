//! The trait that every diagnosis rule implements, and its input.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use super::finding::{Finding, Remedy, Subject};
use crate::Timestamp;
use crate::model::offer::Offer;
use crate::model::{Address, Leaver, Policy, Topology};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::{Observation, Report, ShardState};

/// Elections are normally over within this time.
const OPENS_AFTER: Duration = Duration::from_secs(10);
/// A fault that recurs within this time stays one finding.
pub(super) const CLOSES_AFTER: Duration = Duration::from_secs(5);

/// Makes a remedy of a topology's recovery offers.
pub type ChooseRemedy = fn(&[Offer], &Evidence<'_>) -> Remedy;

/// A rule's input at one look.
#[derive(Debug, Clone, Copy)]
pub struct Evidence<'a> {
    /// The time of the look; monotonic for one rule on one topology.
    pub at: Duration,
    /// The same by the clock that reports and silences go by.
    pub now: Timestamp,
    pub wanted: &'a Topology,
    pub seen: &'a Observation,
    /// The observed shards, including leavers, since a leaver may be primary.
    pub shards: &'a [ShardState],
    /// Nodes that a plan has yet to remove.
    pub leavers: &'a BTreeMap<Address, Leaver>,
    /// Whether a plan is active, so that the nodes may be half-way.
    pub plan_active: bool,
    /// Whether that plan is not paused.
    pub plan_running: bool,
    pub policy: &'a Policy,
    /// Whether clients ask for the primary and get no answer, because another topology has the same
    /// name.
    pub name_is_ambiguous: bool,
}

impl<'a> Evidence<'a> {
    /// The only shard of a topology outside of clusters.
    #[must_use]
    pub fn single_shard(&self) -> Option<&'a ShardState> {
        self.shards.first().filter(|_| self.wanted.layout.single_shard().is_some())
    }

    /// The members that are reachable and not loading, with their reports. Includes leavers.
    pub fn members(&self) -> impl Iterator<Item = (&'a Address, &'a Report)> + use<'a> {
        let seen = self.seen;
        let members = self.shards.iter().flat_map(|state| &state.shard.members);
        let members = members.collect::<BTreeSet<_>>().into_iter();
        let members = members.filter_map(move |node| Some((node, seen.report(node)?)));
        members.filter(|(_, report)| !report.loading)
    }

    /// Prepends a caution to a remedy that fixes the replication login, if only the failing login
    /// keeps a replica from dropping the last copy of the data.
    #[must_use]
    pub fn sparing_only_copy(&self, mut finding: Finding) -> Finding {
        if let Some((node, _)) = self.members().find(|(node, _)| is_only_copy(node, self.seen)) {
            finding.remedy = Remedy::by_hand(format!(
                "Do not correct the login yet: {node} may have the only copy of its keys, and drops them when it connects. Follow `emptied_primary` or `cut_off_replica` first. Afterwards: {}",
                finding.remedy.text
            ));
        }
        finding
    }

    /// The shards with a reachable primary, each with the primary's address and report.
    pub fn with_primary(
        &self,
    ) -> impl Iterator<Item = (&'a ShardState, &'a Address, &'a Report)> + use<'a> {
        let seen = self.seen;
        self.shards.iter().filter_map(move |state| {
            let primary = state.primary.settled()?;
            Some((state, primary, seen.report(primary)?))
        })
    }

    /// Whether the subject's shard has no reachable primary.
    #[must_use]
    pub fn is_in_outage(&self, subject: &Subject) -> bool {
        let has_it = |state: &&ShardState| {
            subject.shard == Some(state.shard.id)
                || subject.node.as_ref().is_some_and(|node| state.shard.members.contains(node))
        };
        let own = self.shards.iter().find(has_it);
        own.is_some_and(|own| self.with_primary().all(|(state, ..)| state.shard.id != own.shard.id))
    }

    /// Whether the subject is a member or Sentinel that does not answer.
    #[must_use]
    pub fn is_silent(&self, subject: &Subject) -> bool {
        let layout = &self.wanted.layout;
        subject.node.as_ref().is_some_and(|node| {
            self.seen.sighting(node).silence().is_some()
                && (layout.members().contains(node) || layout.sentinels().contains(node))
        })
    }

    /// Whether the subject is a node that has only just begun to hang. One that stalls again and again is never reported
    /// as unreachable, so its stalls must not hide its other faults.
    #[must_use]
    pub fn is_stalled(&self, subject: &Subject) -> bool {
        let silence = subject.node.as_ref().and_then(|node| self.seen.sighting(node).silence());
        silence.is_some_and(|silence| {
            silence.timed_out
                && (self.now - silence.since).to_std().unwrap_or_default() < OPENS_AFTER
        })
    }

    /// Whether the subject is a node that does not answer, in a shard whose primary does not either.
    #[must_use]
    pub fn is_silent_in_outage(&self, subject: &Subject) -> bool {
        self.is_in_outage(subject)
            && subject.node.as_ref().is_some_and(|node| self.seen.report(node).is_none())
    }
}

/// Whether a rule runs while a plan is active. While it does not, its findings stay unchanged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DuringPlans {
    /// Does not run: it checks the layout or configuration, and a plan's intermediate state is not
    /// a fault.
    Rests,
    /// Runs only while the plan is paused or not started, since it needs more than a running plan
    /// reads from nodes.
    JudgesWhileIdle,
    /// Always runs: it needs only reachability, roles and whether writes are accepted. A running
    /// plan may wait hours for a person.
    Judges,
}

/// One diagnosis rule, applied to one topology.
pub trait Diagnosis: fmt::Debug + Send + Sync {
    /// What is wrong now, with one finding per subject. `None` if that cannot be determined, which
    /// keeps the previous findings.
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>>;

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::Rests
    }

    /// Whether an outage keeps the rule from checking an open finding, which then stays open. For faults that may explain
    /// the outage, or that matter for ending it.
    fn is_hidden_by_outage(&self, _subject: &Subject, _evidence: &Evidence<'_>) -> bool {
        false
    }

    /// Whether a finding about a node stays open while that node does not answer. For faults that may have silenced it.
    fn outlasts_silence(&self) -> bool {
        false
    }

    /// Called when a plan starts or ends: whether the rule keeps its state. Most must not, since the plan may
    /// have cured or caused what they have counted.
    fn keeps_state_across_plan(&mut self) -> bool {
        false
    }

    /// How long a fault must show at every look before it is reported.
    fn opens_after(&self) -> Duration {
        OPENS_AFTER
    }

    /// How long a fault must be absent from every look before its finding closes.
    fn closes_after(&self) -> Duration {
        CLOSES_AFTER
    }

    /// The node settings that the rule needs, besides those that are always read.
    fn settings(&self) -> &'static [&'static str] {
        &[]
    }

    /// Restores state from earlier findings, made in another process or before a plan. Needed only
    /// by rules that keep state between looks.
    fn resume(&mut self, _found: &[Finding]) {}

    /// Chooses a remedy from the topology's current recovery offers. Those depend on past plans, so
    /// they are loaded only for rules that return `Some`.
    fn remedy(&self) -> Option<ChooseRemedy> {
        None
    }
}
