//! Sentinels that would watch the same nodes under two names, as after a rename by hand. Each name has failovers of its own,
//! which depose the primary of the other.

use crate::model::{Hazard, HazardKind, Topology};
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
        let why = format!(
            "{sentinel} watches these nodes as `{name}`, and is to watch them as `{}` too: a failover then loses writes. Remove one of the names; to keep `{name}`, {HOW_TO_RENAME}",
            group.name
        );
        Some(forecast.step.action().hazard(format!("watched_twice:{name}"), HazardKind::DataLoss, why))
    })
}
