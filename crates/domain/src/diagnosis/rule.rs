//! The trait that every diagnosis rule implements, and its input.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use super::conduct::{OPENS_AFTER, Outage};
use super::finding::{Finding, Subject};
use super::remedy::{Remedy, remedy};
use crate::Timestamp;
use crate::backups::schedule::BackupStanding;
use crate::model::NewEvent;
use crate::model::key_report::ReportedShards;
use crate::model::offer::Offer;
use crate::model::source::CopyStatus;
use crate::model::{Address, Leaver, Policy, Topology};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::{Observation, Report, ShardState};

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
    /// From the newest key report, if there is one.
    pub key_report: Option<&'a ReportedShards>,
    /// Whether clients ask for the primary and get no answer, because another topology has the same
    /// name.
    pub name_is_ambiguous: bool,
    /// Whether an HAProxy checks with a file that no longer fits the topology.
    pub haproxy_is_outdated: bool,
    /// How many free nodes its pool has, if that is low and this topology is to say so.
    pub free_in_low_pool: Option<usize>,
    /// `None` while that is not known, or the spec asks for no backups.
    pub backups: Option<&'a BackupStanding>,
    /// `None` while that is not known, or the topology is no copy of a source.
    pub copy: Option<&'a CopyStatus>,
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
        let holder = self.members().find(|(node, _)| is_only_copy(node, self.seen));
        finding.remedy = finding.remedy.only_after(holder.map(|(node, _)| remedy![
            "Do not correct the login yet: {node} may have the only copy of its keys, and drops them when it connects. Follow `emptied_primary` or `cut_off_replica` first."
        ]));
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

    /// Whether such an outage concerns the subject now.
    #[must_use]
    pub fn has(&self, outage: Outage, subject: &Subject) -> bool {
        let is_unseen = |node| self.seen.report(node).is_none();
        match outage {
            Outage::OfItsShard => self.is_in_outage(subject),
            Outage::WithItsNode => {
                self.is_in_outage(subject) && subject.node.as_ref().is_some_and(is_unseen)
            }
            Outage::OfAnyShard => self.with_primary().count() < self.shards.len(),
        }
    }
}

/// One diagnosis rule, applied to one topology.
pub trait Diagnosis: Send + Sync {
    /// What is wrong now, with one finding per subject. `None` if that cannot be determined, which
    /// keeps the previous findings.
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>>;

    /// Called when a plan starts or ends: whether the rule keeps its state. Most must not, since the plan may
    /// have cured or caused what they have counted.
    fn keeps_state_across_plan(&mut self) -> bool {
        false
    }

    /// Restores state from earlier findings, made in another process or before a plan. Needed only
    /// by rules that keep state between looks.
    fn resume(&mut self, _found: &[Finding]) {}

    /// An event of its own for a finding whose evidence is new, which no mute holds back.
    fn event(&self, _finding: &Finding) -> Option<NewEvent> {
        None
    }

    /// Chooses a remedy from the topology's current recovery offers. Those depend on past plans, so
    /// they are loaded only for rules that return `Some`.
    fn remedy(&self) -> Option<ChooseRemedy> {
        None
    }
}

/// A rule that remembers nothing is a function.
impl<F: Fn(&Evidence<'_>) -> Option<Vec<Finding>> + Send + Sync> Diagnosis for F {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        self(evidence)
    }
}

impl fmt::Debug for dyn Diagnosis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Diagnosis")
    }
}
