//! Whether a plan goes before the active one.

use super::candidate::Candidate;
use crate::losses::containment::Containment;
use crate::losses::emptied_primary::can_be_undone;
use crate::model::node::Address;
use crate::model::plan::{Displacement, Displaces, PlanState};
use crate::model::refusal::Refusal;
use crate::observed::leavers::with_all_leavers;
use crate::observed::observation::Observation;
use crate::observed::shard_state::ShardState;
use crate::observed::single_shard::deposed_leader;
use crate::observed::topology_state::{self};
use crate::operations::Intent;
use crate::plan_record::Plan;

/// A new plan's claims to precedence over an active one.
#[derive(Debug, Clone, Copy)]
pub struct Precedence {
    /// Whether the request asks to supersede the active plan.
    pub supersedes: bool,
    /// Whether the plan carries out an automatic decision of Reeve.
    pub is_decided: bool,
}

impl Candidate<'_> {
    /// Whether a shard has no primary and this plan is meant to restore it. `shards` include the
    /// leavers.
    #[must_use]
    pub fn is_emergency(self, shards: &[ShardState], seen: &Observation) -> bool {
        let layout = with_all_leavers(&self.wanted.layout, self.leavers, seen);
        if let Intent::Failover(failover) = self.intent
            && let Some(meant) = failover.position(&layout).ok().and_then(|at| shards.get(at))
            && meant.led_last().is_some_and(|node| can_be_undone(node, seen))
        {
            return failover.method.is_forced();
        }
        // One shard being down does not justify replacing the primary of another.
        if let Intent::Failover(failover) = self.intent
            && let Some(meant) = failover.position(&layout).ok().and_then(|at| shards.get(at))
            && meant.agreed_primary().is_some_and(|node| seen.report(node).is_some())
            && !topology_state::without_primary(shards, seen).contains(&meant.shard.id)
        {
            return false;
        }
        self.intent.is_urgent() && topology_state::is_uncovered(shards, seen)
    }

    /// How the plan displaces the active one, if it may. `shards` include the leavers.
    pub fn displaces(
        self,
        active: &Plan,
        precedence: Precedence,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Result<Displaces, Refusal> {
        let Self { wanted, intent, .. } = self;
        // A plan that is already part of a displacement, on either side, cannot be displaced.
        if active.displaces.is_some() || active.displaced_by.is_some() {
            return Err(Refusal::PlanActive(active.id));
        }
        let displaces = |by| Ok(Displaces { plan: active.id, by });
        if precedence.supersedes {
            return displaces(Displacement::Supersede);
        }
        // A repair or a paused failover must not block the replacement of a dead primary.
        let waits = matches!(active.intent, Intent::Repair(_)) || active.state == PlanState::Paused;
        let is_forced = matches!(intent, Intent::Failover(asked) if asked.method.is_forced());
        let gives_way =
            !active.intent.is_urgent() || ((precedence.is_decided || is_forced) && waits);
        let is_down = gives_way && self.is_emergency(shards, seen);
        // Nor may a paused plan block the demotion of a former primary.
        let rival = shards.iter().find_map(|state| deposed_leader(&state.shard, seen));
        let contains = matches!(intent, Intent::Repair(_))
            && Containment::due(wanted, seen).is_some_and(|(_, due)| due.is_urgent());
        let has_rival =
            (rival.is_some() || contains) && (gives_way || active.state == PlanState::Paused);
        let emergency = intent.is_urgent() && (is_down || has_rival);
        // The active plan is stuck on nodes that refuse the login, which this plan corrects.
        let refuses = |node: &Address| seen.sighting(node).locks_reeve_out();
        let awaits_login =
            intent.only_changes_logins(wanted) && wanted.layout.members().into_iter().any(refuses);
        if emergency || awaits_login {
            displaces(Displacement::Preempt)
        } else {
            Err(Refusal::PlanActive(active.id))
        }
    }
}
