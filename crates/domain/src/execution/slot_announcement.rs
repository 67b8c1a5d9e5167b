//! The requests that make the target the owner of migrated slots.
//!
//! A server that takes an importing slot bumps its epoch and broadcasts all its slots. Sixty slots
//! mean sixty messages to every node, each causing a comparison of all slots: in a six-node test,
//! clients waited 8 ms each time. So the target takes the slots together, with one epoch and one
//! broadcast.
//!
//! There are exceptions. Valkey 8 and later settles open slots itself and has its replicas confirm
//! each change. A login may lack `MULTI`, and running only some of the commands is worse than
//! running none. And a node that loses all its slots in one broadcast to a node that had none
//! treats that node as its successor and becomes its replica.

use super::node_requests::{NodeRequest, SlotState};
use crate::model::ClusterNodeId;

#[must_use]
pub fn requests(slots: &[u16], target: &ClusterNodeId, together: bool) -> Vec<NodeRequest> {
    let own = |&slot: &u16| NodeRequest::SetSlot { slot, state: SlotState::Node(target.clone()) };
    if !together || slots.len() < 2 {
        return slots.iter().map(own).collect();
    }
    // Only taking a slot that is still importing triggers a broadcast, and only the last one will
    // be.
    vec![NodeRequest::TakeSlots { slots: slots.to_vec(), itself: target.clone() }]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_are_taken_together_where_that_is_possible() {
        let id = ClusterNodeId("a".repeat(40));
        let own = |slot| NodeRequest::SetSlot { slot, state: SlotState::Node(id.clone()) };
        let all = NodeRequest::TakeSlots { slots: vec![3, 4], itself: id.clone() };
        assert_eq!(requests(&[3, 4], &id, true), [all]);
        assert_eq!(requests(&[3], &id, true), [own(3)]);
        assert_eq!(requests(&[3, 4], &id, false), [own(3), own(4)]);
        assert_eq!(requests(&[], &id, true), []);
    }
}
