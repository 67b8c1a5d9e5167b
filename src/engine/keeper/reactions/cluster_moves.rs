//! Submits an `accept_drift` when a change that a cluster made by itself has lasted.

use std::time::{Duration, Instant};

use crate::domain::decisions::cluster_moves::done_by_cluster;
use crate::domain::model::lease::LeaseToken;
use crate::domain::observed::observation::Observation;
use crate::domain::operations::{AcceptDriftIntent, Intent};
use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

/// How long the change must persist: a restarted container may soon be back where it was.
const LASTS: Duration = Duration::from_secs(8);
/// The wait before a refused request is repeated.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
pub struct ClusterMoves {
    /// The cluster's change, and when it was first seen.
    seen_since: Option<(String, Instant)>,
    asked_at: Option<Instant>,
}

impl ClusterMoves {
    /// Accepts what the cluster did, unless there is other drift.
    pub async fn note(
        &mut self,
        engine: &Engine,
        lease: LeaseToken,
        stored: &StoredTopology,
        seen: &Observation,
    ) {
        let is_idle = stored.created && stored.active_plan.is_none();
        let done = is_idle.then(|| done_by_cluster(&stored.wanted, seen, &engine.policy));
        let Some(what) = done.flatten() else {
            self.seen_since = None;
            return;
        };
        let since = match &self.seen_since {
            Some((before, since)) if *before == what => *since,
            _ => self.seen_since.insert((what.clone(), Instant::now())).1,
        };
        let asked_lately = self.asked_at.is_some_and(|at| at.elapsed() < ASK_AGAIN_AFTER);
        if since.elapsed() < LASTS || asked_lately {
            return;
        }
        self.asked_at = Some(Instant::now());
        let (intent, name) = (Intent::AcceptDrift(AcceptDriftIntent {}), &stored.wanted.name);
        let options =
            PlanOptions::by_keeper(lease, format!("the cluster did this by itself: {what}"));
        match engine.submit(stored, &intent, &options, "reeve").await {
            Ok(plan) => {
                tracing::info!(plan = %plan.id, topology = name, what, "the cluster's own change is recorded")
            }
            // Another plan is active, or an operator has to decide.
            Err(RequestError::Refused(why)) => {
                tracing::warn!(
                    topology = name,
                    what,
                    why = why.to_string(),
                    "the cluster's own change is not recorded"
                );
            }
            Err(error) => {
                tracing::warn!(
                    topology = name,
                    what,
                    error = &error as &dyn std::error::Error,
                    "the cluster's own change is not recorded"
                );
            }
        }
    }
}
