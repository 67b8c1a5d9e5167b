//! A primary that is taken down for a drill.

use crate::model::{Address, DrillKind, Mode};
use crate::observed::replicas::takeover::{Voters, harm_of_takeover};
use crate::planner::question::Goal;
use crate::planner::situation::{Situation, Steps};
use crate::steps::Step;
use crate::steps::take_down::TakeDown;

/// Whether the plan is a drill that waits for an external job to kill this process.
#[must_use]
pub fn awaits_end(q: &Situation, node: &Address, run_id: &str) -> bool {
    let drill = q.terms.kind.drill().filter(|_| q.goal == Goal::Converge);
    drill.is_some_and(|drill| {
        drill.kind == DrillKind::Kill && drill.primary == *node && drill.run_id == run_id
    })
}

/// The only step of a drill.
pub fn take_down(q: &Situation) -> Steps {
    let Some(drill) = q.terms.kind.drill() else { return Ok(vec![]) };
    let of_drill = q.shards.iter().find(|shard| shard.wanted.id == drill.shard);
    let Some(shard) = of_drill else { return Ok(vec![]) };
    let places = q.want.places();
    let place = places.get(&drill.primary);
    let others = shard.wanted.members.iter().filter(|member| **member != drill.primary);
    Ok(vec![Step::TakeDown(TakeDown {
        node: drill.primary.clone(),
        run_id: drill.run_id.clone(),
        index: shard.wanted.index,
        seconds: drill.seconds,
        others: others.cloned().collect(),
        voters: Voters::of(q.want),
        harm: harm_of_takeover(q.want, shard.wanted, &drill.primary, q.seen),
        // In mode `replication`, Reeve demotes the node itself once no other plan is active.
        follows_by_itself: q.want.spec.mode() != Mode::Replication,
        host: place.map_or(drill.primary.host(), |place| place.machine()).to_owned(),
        zone: place.map(|place| place.zone.clone()).unwrap_or_default(),
    })])
}
