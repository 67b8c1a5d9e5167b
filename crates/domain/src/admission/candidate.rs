//! A request for a plan, and whether it fits the stage of its topology.

use crate::model::node::Address;
use crate::model::refusal::{FieldError, Refusal};
use crate::model::terms::Leaver;
use crate::model::topology::{Layout, Topology};
use crate::operations::Intent;
use crate::operations::operation::StartsFrom;
use crate::plan_record::Plan;
use std::collections::BTreeMap;

/// An intent on a topology that exists.
#[derive(Debug, Clone, Copy)]
pub struct Candidate<'a> {
    pub wanted: &'a Topology,
    /// Whether the plan that creates the topology has succeeded.
    pub created: bool,
    /// The nodes that unfinished plans were meant to remove.
    pub leavers: &'a BTreeMap<Address, Leaver>,
    pub intent: &'a Intent,
}

impl Candidate<'_> {
    /// Refuses what needs no look at the nodes: an intent that does not fit the topology, or cannot go before its `active`
    /// plan.
    pub fn refuse_unseen(self, active: Option<&Plan>, supersedes: bool) -> Result<(), Refusal> {
        let Self { wanted, intent, .. } = self;
        let awaited = active.filter(|_| !supersedes).map(|plan| Refusal::PlanActive(plan.id));
        let may_go_first = intent.is_urgent() || intent.only_changes_logins(wanted);
        match (self.refuse_kind(), awaited) {
            // The remedies that this refusal offers are unavailable while a plan is active.
            (Err(Refusal::Unsettled { .. }), Some(awaited)) => Err(awaited),
            (Err(refusal), _) => Err(refusal),
            (Ok(()), Some(awaited)) if !may_go_first => Err(awaited),
            (Ok(()), _) => intent.refuse_impossible(wanted),
        }
    }

    /// Refuses kinds of intent that do not fit the topology's lifecycle stage.
    fn refuse_kind(self) -> Result<(), Refusal> {
        let Self { wanted, created, intent, .. } = self;
        // An older version, or the observed state, may bring members back.
        let brings_back = match intent.starts_from() {
            StartsFrom::Nothing => return Err(not_here()),
            StartsFrom::SettledIfPossible => return Ok(()),
            StartsFrom::AnyState => true,
            StartsFrom::Settled | StartsFrom::Emergency => false,
        };
        let name = &wanted.name;
        let why = if !created {
            format!(
                "`{name}` was never created to its end; PUT its spec with what was wrong corrected, retry its create plan, or dissolve it. If that plan is only proposed, start or cancel it"
            )
        } else if wanted.layout == Layout::Gone && !brings_back {
            format!("`{name}` is to be dissolved; retry that plan, or revert to an earlier version")
        } else {
            return Ok(());
        };
        Err(Refusal::unsettled(vec![FieldError::new("/intent/kind", why)]))
    }
}

fn not_here() -> Refusal {
    Refusal::Invalid(vec![FieldError::new(
        "/intent/kind",
        "a topology is created by POST /v1/topologies; name another kind here",
    )])
}
