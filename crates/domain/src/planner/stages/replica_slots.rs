//! Slots that are left open on replicas.

use crate::planner::situation::{Situation, Steps};
use crate::steps::move_slots::End;
use crate::steps::{CloseReplicaSlots, Step};

/// Only a repair closes them, like the slots that others have left open on primaries.
pub fn close(q: &Situation) -> Steps {
    let mut steps = Vec::new();
    for shard in q.shards.iter().filter(|_| q.terms.moving.closes_foreign) {
        let Some(address) = &shard.primary else { continue };
        let passes_on = q.seen.report(address).is_some_and(|r| r.capabilities().tracks_open_slots);
        let Some(view) = q.seen.view(address).filter(|_| passes_on) else { continue };
        let all = shard.wanted.members.iter().map(|replica| CloseReplicaSlots {
            primary: End { address: address.clone(), id: view.my_id.clone() },
            replica: replica.clone(),
        });
        steps
            .extend(all.filter(|step| !step.slots(q.seen).is_empty()).map(Step::CloseReplicaSlots));
    }
    Ok(steps)
}
