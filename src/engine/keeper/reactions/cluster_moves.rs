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

/// How long changes must persist: a restarted container may soon be back where it was.
const LASTS: Duration = Duration::from_secs(8);
/// The bounds of the wait before a refused request is repeated, which grows with the age of the changes.
const FIRST_PAUSE: Duration = Duration::from_secs(2);
const LAST_PAUSE: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
pub struct ClusterMoves {
    /// When unrecorded changes were first and last seen. Neither further changes nor short gaps restart the clock, since
    /// a rolling restart has both.
    seen: Option<(Instant, Instant)>,
    asked_at: Option<Instant>,
}

impl ClusterMoves {
    /// Notes that changes are seen `now`, and says whether to ask for recording them.
    fn is_due(&mut self, now: Instant) -> bool {
        let since =
            self.seen.filter(|(_, last)| now - *last < LASTS).map_or(now, |(first, _)| first);
        self.seen = Some((since, now));
        let pause = ((now - since) / 4).clamp(FIRST_PAUSE, LAST_PAUSE);
        let is_due = now - since >= LASTS && self.asked_at.is_none_or(|at| now - at >= pause);
        if is_due {
            self.asked_at = Some(now);
        }
        is_due
    }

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
        let Some(what) = done.flatten().filter(|_| self.is_due(engine.clock.instant())) else {
            return;
        };
        let (intent, name) = (Intent::AcceptDrift(AcceptDriftIntent {}), &stored.wanted.name);
        let options =
            PlanOptions::by_keeper(lease, format!("the cluster did this by itself: {what}"));
        match engine.submit(stored, &intent, &options, "reeve").await {
            Ok(plan) => {
                *self = Self::default();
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_are_due_despite_short_gaps_and_asked_for_less_and_less_often() {
        let (mut moves, began) = (ClusterMoves::default(), Instant::now());
        let mut is_due = |second: &u64| moves.is_due(began + Duration::from_secs(*second));
        let due: Vec<u64> = [0, 20, 25].into_iter().chain(28..45).filter(&mut is_due).collect();
        assert_eq!(due, [28, 31, 35, 40]);
    }
}
