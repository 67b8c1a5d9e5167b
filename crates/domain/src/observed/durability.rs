//! How long a stored observation may stand in for newer ones. Those in between are shared with
//! other instances too, but are lost if the database crashes.

use std::time::Duration;

use super::ledger::key_counts::{are_any_missing, is_share_missing};
use super::observation::Observation;
use super::report::Report;

/// For nodes that take writes, and keep about the same number of keys.
const WHILE_WRITTEN_TO: Duration = Duration::from_secs(30);
const WHILE_IDLE: Duration = Duration::from_mins(30);

/// The age up to which `stored` tells a new keeper as much as `seen` would. Both have the same
/// [`Observation::service_print`].
#[must_use]
pub fn stands_in_for(stored: &Observation, seen: &Observation) -> Duration {
    if stored.marks != seen.marks || stored.ledger.only_copies != seen.ledger.only_copies {
        return Duration::ZERO;
    }
    let of_node = |node| match (stored.report(node), seen.report(node)) {
        (Some(then), Some(now)) => of_report(then, now),
        _ => Duration::ZERO,
    };
    seen.nodes.keys().map(of_node).min().unwrap_or_default()
}

fn of_report(then: &Report, now: &Report) -> Duration {
    let keys_differ = |by: fn(u64, u64) -> bool| by(then.keys, now.keys) || by(now.keys, then.keys);
    let (old, new) = (&then.replication, &now.replication);
    let is_same = then.settings == now.settings
        && then.started_beside == now.started_beside
        && old.replid == new.replid
        && old.foreign_source == new.foreign_source
        && old.damaged_replicas == new.damaged_replicas;
    let writes = |r: &Report| (r.statistics.unsaved_changes, r.persistence.last_save_at);
    if !is_same || keys_differ(is_share_missing) {
        Duration::ZERO
    } else if keys_differ(are_any_missing) || writes(then) != writes(now) {
        WHILE_WRITTEN_TO
    } else {
        WHILE_IDLE
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::planner::fixtures::{node, spec, world};

    #[test]
    fn the_more_has_changed_the_sooner_it_is_stored() {
        let stored = world(&spec(1, 0, vec![node(0, "a")]), 1000);
        let after = |change: fn(&mut Report)| {
            let mut seen = stored.clone();
            change(seen.report_mut(stored.nodes.keys().next().unwrap()).unwrap());
            stands_in_for(&stored, &seen)
        };
        assert_eq!(after(|report| report.replication.offset += 14), WHILE_IDLE);
        assert_eq!(after(|report| report.statistics.unsaved_changes += 1), WHILE_WRITTEN_TO);
        assert_eq!(after(|report| report.keys *= 2), Duration::ZERO);
    }
}
