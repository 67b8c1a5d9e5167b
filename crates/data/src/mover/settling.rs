//! Leaves each slot of a move that broke off with one owner, and with keys there alone.

use std::time::Instant;

use reeve_domain::gate::Permit;
use reeve_domain::model::Fault;
use reeve_domain::model::fault::REPLICA_LAG;
use reeve_domain::steps::settle_copies::Settlement;

use super::replicas::Replicas;
use super::{Moved, cluster};
use crate::connection::Nodes;

/// `deleted` is told of each batch of keys.
pub fn settle(
    nodes: &dyn Nodes,
    permit: &Permit,
    settlements: &[Settlement],
    deleted: &dyn Fn(u64),
) -> Moved {
    for Settlement { node, owner, erased, given, unaware, open, replicas, may_unlink } in
        settlements
    {
        let mut connection = cluster::connect(nodes, permit, node)?;
        let [erased, given, unaware, open] =
            [erased, given, unaware, open].map(|slots| slots.iter().collect::<Vec<u16>>());
        if let Some(owner) = owner {
            // The node refuses this if it has taken the slots after all.
            cluster::set_slots(&mut connection, &unaware, &["IMPORTING", &owner.id.0])?;
            let mut heir = cluster::connect(nodes, permit, owner)?;
            // Taking a slot that it imports makes it raise its epoch, and tell all nodes.
            cluster::set_slots(&mut heir, &given, &["IMPORTING", &node.id.0])?;
            for slots in given.chunks(100) {
                let count = cluster::push_padding(&mut heir) + slots.len();
                cluster::push_for_each(&mut heir, "SETSLOT", slots, &["NODE", &owner.id.0]);
                heir.send()?;
                (0..count).try_for_each(|_| heir.success().map(drop))?;
            }
            // A node hears nothing of a slot that it imports, and takes no command while it knows no living owner.
            cluster::set_slots(&mut connection, &unaware, &["NODE", &owner.id.0])?;
        }
        cluster::set_slots(&mut connection, &[unaware, open].concat(), &["STABLE"])?;
        let Some(owner) = owner.as_ref().filter(|_| !erased.is_empty()) else { continue };
        cluster::await_blocked_readers(&mut connection, Instant::now())?;
        cluster::erase(&mut connection, &erased, owner, *may_unlink, deleted)?;
        // A replica that is promoted later must not have the keys still.
        if !Replicas::new(nodes, replicas, !may_unlink).confirm(&mut connection, 1000)? {
            return Err(Fault::new(
                REPLICA_LAG,
                "a replica does not acknowledge that copies are deleted",
                &node.address,
            ));
        }
    }
    Ok(())
}
