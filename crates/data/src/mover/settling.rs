//! Leaves each slot of a move that broke off with one owner, and with keys there alone.

use reeve_domain::model::Fault;
use reeve_domain::model::fault::REPLICA_LAG;
use reeve_domain::steps::settle_copies::Settlement;

use super::{Moved, cluster};
use crate::connection::Nodes;

/// `deleted` is told of each batch of keys.
pub fn settle(nodes: &dyn Nodes, settlements: &[Settlement], deleted: &dyn Fn(u64)) -> Moved {
    for Settlement { node, owner, slots, given, unaware, open, replicas } in settlements {
        let mut connection = cluster::connect(nodes, node)?;
        let [slots, given, unaware, open] =
            [slots, given, unaware, open].map(|slots| slots.iter().collect::<Vec<u16>>());
        if let Some(owner) = owner {
            // The node refuses this if it has taken the slots after all. The owner raises its epoch, and tells all.
            cluster::set_slots(&mut connection, &given, &["IMPORTING", &owner.id.0])?;
            let mut heir = cluster::connect(nodes, owner)?;
            cluster::set_slots(&mut heir, &given, &["IMPORTING", &node.id.0])?;
            cluster::set_slots(&mut heir, &given, &["NODE", &owner.id.0])?;
            // A node hears nothing of a slot that it imports, and takes no command while it knows no living owner.
            cluster::set_slots(&mut connection, &unaware, &["IMPORTING", &owner.id.0])?;
            cluster::set_slots(&mut connection, &unaware, &["NODE", &owner.id.0])?;
            cluster::erase(&mut connection, &slots, owner, deleted)?;
 // A replica that is promoted later must not have the keys still.
 if *replicas > 0 && connection.ask(&["WAIT", &replicas.to_string(), "1000"])?.number() < i64::try_from(*replicas).ok() {
    return Err(Fault::new(REPLICA_LAG, "a replica does not acknowledge that copies are deleted", &node.address));
 }
        }
        cluster::set_slots(&mut connection, &[given, unaware, open].concat(), &["STABLE"])?;
    }
    Ok(())
}
