//! When a rule runs, and when its findings open and close.

use std::time::Duration;

/// Elections are normally over within this time.
pub(super) const OPENS_AFTER: Duration = Duration::from_secs(10);
/// A fault that recurs within this time stays one finding.
pub(super) const CLOSES_AFTER: Duration = Duration::from_secs(5);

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

/// Which outage keeps a rule from checking a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outage {
    /// The subject's shard has no primary that answers.
    OfItsShard,
    /// Nor does the subject's node answer.
    WithItsNode,
    OfAnyShard,
}

/// How one rule is applied.
#[derive(Debug, Clone, Copy)]
pub struct Conduct {
    pub during_plans: DuringPlans,
    /// How long a fault must show at every look before it is reported.
    pub opens_after: Duration,
    /// How long a fault must be absent from every look before its finding closes.
    pub closes_after: Duration,
    /// The outage during which a finding stays open. For faults that may explain it, or that matter for ending it.
    pub hidden_by: Option<Outage>,
    /// Whether a finding about a node stays open while that node does not answer. For faults that may have silenced it.
    pub outlasts_silence: bool,
    /// The node settings that the rule needs, besides those that are always read.
    pub settings: &'static [&'static str],
}

pub(super) const BETWEEN_PLANS: Conduct = Conduct {
    during_plans: DuringPlans::Rests,
    opens_after: OPENS_AFTER,
    closes_after: CLOSES_AFTER,
    hidden_by: None,
    outlasts_silence: false,
    settings: &[],
};
pub(super) const WHILE_IDLE: Conduct =
    Conduct { during_plans: DuringPlans::JudgesWhileIdle, ..BETWEEN_PLANS };
pub(super) const ALWAYS: Conduct = Conduct { during_plans: DuringPlans::Judges, ..BETWEEN_PLANS };

impl Conduct {
    pub(super) const fn opens_at_once(self) -> Self {
        self.opens_after(0)
    }

    pub(super) const fn opens_after(self, seconds: u64) -> Self {
        Self { opens_after: Duration::from_secs(seconds), ..self }
    }

    pub(super) const fn closes_after(self, seconds: u64) -> Self {
        Self { closes_after: Duration::from_secs(seconds), ..self }
    }

    pub(super) const fn hidden_by(self, outage: Outage) -> Self {
        Self { hidden_by: Some(outage), ..self }
    }

    pub(super) const fn outlasts_silence(self) -> Self {
        Self { outlasts_silence: true, ..self }
    }

    pub(super) const fn reads(self, settings: &'static [&'static str]) -> Self {
        Self { settings, ..self }
    }
}
