//! Completes a failover when the old primary comes back: the node has to be held, compared with its
//! successor, and made a replica of it.
//!
//! This also covers a primary that was demoted without a successor being promoted. Both are part of
//! an already accepted failover, so Reeve submits an ordinary repair automatically, unless the
//! failover mode is `off` or the node follows no other while in maintenance.
//! A node that an unfinished removal has detached is attached in every mode.
//!
//! The same repair attaches a member that follows itself, holds back a replica of an emptied primary, and
//! carries out a [`Containment`].

use std::time::{Duration, Instant};

use crate::domain::decisions::former_primary;
use crate::domain::losses::containment::Containment;
use crate::domain::losses::emptied_primary::replica_to_hold_back;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::model::spec::FailoverMode;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::single_shard::fences::needs_fence_under_sentinels;
use crate::domain::operations::{Intent, RepairIntent};
use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

/// The delay before resubmitting a repair that was refused or failed.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(10);

#[derive(Debug, Default)]
pub struct FormerPrimaryRepair {
    /// When a repair was last submitted, and with which reason. One for another reason does not wait.
    asked: Option<(Instant, String)>,
}

impl FormerPrimaryRepair {
    /// Submits a repair if a replaced primary is back.
    pub async fn note(
        &mut self,
        engine: &Engine,
        lease: LeaseToken,
        stored: &StoredTopology,
        seen: &Observation,
    ) {
        let Some((node, reason)) = occasion(stored, seen) else { return };
        let is_repeated = |(at, earlier): &(Instant, String)| {
            *earlier == reason && engine.clock.since(*at) < ASK_AGAIN_AFTER
        };
        if self.asked.as_ref().is_some_and(is_repeated) {
            return;
        }
        self.asked = Some((engine.clock.instant(), reason.clone()));
        // An operator may have started the node to rescue data that only it has. A database error
        // counts as maintenance, since no plan could start anyway.
        let is_apart = seen.report(&node).is_some_and(Report::serves) || seen.follows_itself(&node);
        let is_harmless =
            Containment::due(&stored.wanted, seen).is_some_and(|(_, due)| !due.stops_writes());
        if is_apart && !is_harmless && engine.store.in_maintenance(&node).await.unwrap_or(true) {
            return;
        }

        let options = PlanOptions::by_keeper(lease, reason);
        let intent = Intent::Repair(RepairIntent {});
        match Box::pin(engine.submit(stored, &intent, &options, "reeve")).await {
            Ok(plan) => tracing::info!(plan = %plan.id, %node, "a repair begins unasked"),
            // Another plan is active, or an operator has to decide.
            Err(RequestError::Refused(why)) => {
                tracing::warn!(%node, why = why.to_string(), "a node needs a repair, which did not begin");
            }
            Err(error) => {
                tracing::warn!(%node, error = &error as &dyn std::error::Error, "a node needs a repair, which did not begin");
            }
        }
    }
}

/// The node that needs a repair, and why.
fn occasion(stored: &StoredTopology, seen: &Observation) -> Option<(Address, String)> {
    if let Some(node) = replica_to_hold_back(&stored.wanted, seen).filter(|_| stored.created) {
        let reason = format!("{node} has the keys that its primary has lost in a restart");
        return Some((node, reason));
    }
    if let Some((node, due)) = Containment::due(&stored.wanted, seen).filter(|_| stored.created) {
        return Some((node.clone(), due.reason(node)));
    }
    let node = returned_primary(stored, seen)?;
    let reason = match seen.follows_itself(&node) && !seen.has_deposed_mark(&node) {
        true => format!("{node} runs as a replica without a primary"),
        false => format!("{node} is back, and another node has taken over from it"),
    };
    Some((node, reason))
}

/// The former primary to repair, if Reeve may do so automatically.
fn returned_primary(stored: &StoredTopology, seen: &Observation) -> Option<Address> {
    let standing = stored.standing(seen);
    let shard = standing.single_shard().filter(|_| stored.created)?;
    let node = former_primary::to_demote(shard, seen, stored.active_plan.is_some())?;
    let is_left_to_sentinels = standing.has_sentinels()
        && !seen.has_deposed_mark(node)
        && needs_fence_under_sentinels(node, shard, seen);
    if is_left_to_sentinels {
        return None;
    }
    // What a plan of Reeve's left detached is no matter of failover, and Sentinels would promote it with old data.
    let is_left_by_plan = stored.leavers.contains_key(node) && seen.follows_itself(node);
    let acts = stored.wanted.spec.failover().mode != FailoverMode::Off || is_left_by_plan;
    acts.then(|| node.clone())
}
