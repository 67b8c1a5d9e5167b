//! Sentinels that would watch the same nodes under two names, as after a rename by hand. Each name has failovers of its own,
//! which depose the primary of the other.

use crate::losses::PlannedLoss;
use crate::model::{Hazard, Topology};
use crate::observed::Observation;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::instructions::HOW_TO_RENAME;
use crate::planner::ForecastStep;
use crate::steps::Step;

pub(super) fn hazard(
    wanted: &Topology,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Option<Hazard> {
    let group = SentinelGroup::of(wanted)?;
    let others = group.other_names(seen);
    steps.iter().find_map(|forecast| {
        let Step::Watch(watch) = &forecast.step else { return None };
        let (sentinel, name) = others.iter().find(|(sentinel, _)| **sentinel == watch.sentinel)?;
        // One that has both names already is a finding.
        if seen.watch(sentinel, &group.name).is_some() {
            return None;
        }
        let (new_name, how_to_rename) = (&group.name, HOW_TO_RENAME);
        let loss = PlannedLoss::WatchedTwice { sentinel, name, new_name, how_to_rename };
        Some(loss.hazard(forecast.step.action().key()))
    })
}
