//! Whether Reeve would replace the primary that a drill takes down in mode `replication`, which has no elections.

use std::time::Duration;

use crate::model::Topology;
use crate::model::drill::{DrillKind, DrillTerm};
use crate::model::spec::FailoverMode;
use crate::observed::Observation;
use crate::observed::zones::{Zones, zone_of};

/// What the database says about automatic failovers of the drill's shard.
#[derive(Debug, Clone, Copy)]
pub struct Automation {
    pub mode: FailoverMode,
    /// The switch for all topologies.
    pub is_enabled: bool,
    pub is_primary_in_maintenance: bool,
    /// The time since Reeve last had another node take over.
    pub since_acted: Option<Duration>,
}

/// Why Reeve would promote nobody.
#[must_use]
pub fn why_nobody_is_promoted(
    wanted: &Topology,
    drill: &DrillTerm,
    automation: Automation,
    seen: &Observation,
) -> Option<String> {
    let looks_cut_off = |zone| {
        let zones = Zones::if_silent(wanted, seen, Some(&drill.primary));
        drill.kind == DrillKind::Freeze && zones.is_one_side_silent(zone)
    };
    let why = if automation.mode != FailoverMode::Auto {
        "Reeve does so in mode replication, and only with `\"failover\": {\"mode\": \"auto\"}` in the spec. Rehearse a planned failover (`hand_over`) instead"
    } else if automation.is_primary_in_maintenance {
        "it is in maintenance, in which Reeve does not replace it"
    } else if zone_of(wanted, &drill.primary).is_some_and(looks_cut_off) {
        "it is alone in its zone and fewer than two others answer, so that nobody can tell in time whether it hangs or is cut off and takes writes: have a node answer in a third zone, or have it killed (`kill`)"
    } else if !automation.is_enabled {
        "automatic failovers are switched off (PUT /v1/automation)"
    } else {
        let cooldown = wanted.spec.failover().cooldown_seconds;
        let ago = automation.since_acted?.as_secs();
        return (ago < u64::from(cooldown)).then(|| format!(
            "Reeve had another node take over here {ago} s ago, and does not do so again within {cooldown} s (`failover.cooldown_seconds`)"
        ));
    };
    Some(why.to_owned())
}
