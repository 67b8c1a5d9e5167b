//! What a plan may do while an earlier one has yet to take nodes out.

use super::candidate::Candidate;
use crate::model::node::Address;
use crate::model::terms::Terms;
use crate::model::topology::{Layout, Topology};
use crate::model::warning::Warning;
use crate::observed::leavers::{
    leading_leaver, leaver_leads, leaver_takes_writes, rival_leaver, still_here,
};
use crate::observed::observation::Observation;
use crate::observed::shard_state::ShardState;
use crate::operations::Intent;

impl Candidate<'_> {
    /// Whether the plan ignores leavers: it would make the members replicate from one of themselves
    /// even if a leaver is their primary. A revert and `accept_drift` take the leaver back in. In a
    /// cluster a leaver blocks the plan as an unknown node, unless the plan only rotates passwords
    /// or certificates.
    #[must_use]
    pub fn overlooks_leavers(self) -> bool {
        let Self { wanted, intent, .. } = self;
        let rotates = matches!(intent, Intent::RotateCredential(_) | Intent::RotateCertificates(_));
        (wanted.layout.single_shard().is_some() || rotates)
            && !intent.counts_leavers(wanted)
            && !matches!(intent, Intent::Revert(_) | Intent::AcceptDrift(_))
    }

    /// Why a plan that overlooks leavers cannot proceed without one of them, if so.
    #[must_use]
    pub fn needed_leaver(self, standing: &Layout, seen: &Observation) -> Option<String> {
        // New certificates change no role, and may be what the unfinished plan needs.
        if matches!(self.intent, Intent::RotateCertificates(_)) {
            return None;
        }
        let leavers = self.leavers;
        let shards = ShardState::all(standing, seen);
        let leads = leading_leaver(leavers, &shards).as_ref().map(leaver_leads);
        let rivals = || rival_leaver(leavers, &shards).as_ref().map(leaver_takes_writes);
        let keeps_old_password = || {
            let node =
                still_here(leavers, standing).into_keys().find(|n| seen.report(n).is_some())?;
            matches!(self.intent, Intent::RotateCredential(_)).then(|| {
                format!("a plan that was to take {node} out is unfinished: finish or revert it before a password changes")
            })
        };
        leads.or_else(rivals).or_else(keeps_old_password)
    }
}

/// Warns of leavers that this plan skips: they get no new certificate, or Reeve stops managing them
/// once the plan has succeeded.
#[must_use]
pub fn forgotten_leavers(leavers: &[Address], wanted: &Topology, terms: &Terms) -> Vec<Warning> {
    if terms.kind.certificates().is_some() {
        let why =
            |node| format!("{node} is still to leave, and keeps its old certificate and authority");
        return leavers.iter().map(|node| Warning::new("not_renewed", why(node))).collect();
    }
    if !terms.kind.settles_members() {
        return vec![];
    }
    let members = wanted.layout.members();
    let is_forgotten =
        |node: &&Address| !members.contains(node) && !terms.leavers.contains_key(node);
    let warning = |node: &Address| {
        let message = format!(
            "a plan that was to take {node} out is unfinished, and after this plan the node stays as it is, with its data and outside the topology: finish or revert that plan first if the node is to leave or to stay"
        );
        Warning::new("leaver_forgotten", message)
    };
    leavers.iter().filter(is_forgotten).map(warning).collect()
}
