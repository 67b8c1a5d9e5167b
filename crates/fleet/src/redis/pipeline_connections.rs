//! The connections for pipelines: one to each node for each purpose, and several where changes wait for replicas.
//!
//! Like the sending connection, they belong to a lease. That one is checked before every batch;
//! these only when new or after being idle, since a slot migration sends a batch every millisecond.

use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::Instant;

use super::connection::Connection;
use super::timeouts::Timeouts;
use crate::Recipient;
use reeve_domain::execution::node_requests::{CONFIRMATIONS, ConnectionPurpose};
use reeve_domain::model::node::ClusterNodeId;

/// After this much idle time, a connection may have died unnoticed, or the node at its address may
/// have a different identity.
const CONFIRMED_FOR: Duration = Duration::from_secs(1);

/// An adoption sends one pipeline to each node. Keeping those connections would double the open files of a large fleet.
const CLOSED_AFTER: Duration = Duration::from_secs(10);

/// Boxed to keep an empty slot small, since most nodes never get a pipeline.
type Slot = Mutex<Option<Box<ConfirmedConnection>>>;

#[derive(Default)]
pub(super) struct PipelineConnections {
    control: Slot,
    confirmations: [Slot; CONFIRMATIONS],
    bulk: Slot,
}

/// A connection with no outstanding replies, and the cluster node id verified on it.
pub(super) struct ConfirmedConnection {
    pub connection: Connection,
    pub identity: ClusterNodeId,
    pub used: Instant,
}

impl PipelineConnections {
    /// Closes the connections that no batch has used for a while.
    pub fn close_idle(&self) {
        let slots = [&self.control, &self.bulk].into_iter();
        for slot in slots.chain(&self.confirmations) {
            if let Ok(mut slot) = slot.try_lock() {
                slot.take_if(|open| open.used.elapsed() >= CLOSED_AFTER);
            }
        }
    }

    pub fn of(&self, purpose: ConnectionPurpose) -> &Slot {
        match purpose {
            ConnectionPurpose::Control => &self.control,
            ConnectionPurpose::Confirmation(number) => {
                self.confirmations.get(usize::from(number)).unwrap_or(&self.control)
            }
            ConnectionPurpose::Bulk => &self.bulk,
        }
    }
}

impl ConfirmedConnection {
    /// Whether a batch for this recipient may go out on it.
    pub async fn serves(&self, recipient: &Recipient<'_>, times: &Timeouts) -> bool {
        if !self.connection.is_of(recipient.target) || self.identity != *recipient.identity {
            return false;
        }
        self.used.elapsed() < CONFIRMED_FOR || {
            let confirmed = self.connection.confirm(recipient.target, &self.identity.0, times.look);
            confirmed.await.is_ok()
        }
    }
}
