//! The connections for pipelines: one to each node for each purpose, and several where changes wait for replicas.
//!
//! They belong to a lease, as the one for sending does. What is checked for that before each batch
//! is checked here only where a connection is new or was idle for a while, since a batch goes out
//! each millisecond while slots move.

use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::Instant;

use super::connection::Connection;
use super::timeouts::Timeouts;
use crate::domain::execution::node_requests::{CONFIRMATIONS, ConnectionPurpose, LANES};
use crate::domain::model::node::ClusterNodeId;
use crate::fleet::Recipient;

/// After this long without a batch, a connection may have died unnoticed, or the node at its
/// address may have become another one.
const CONFIRMED_FOR: Duration = Duration::from_secs(1);

/// Most nodes never get a pipeline, so an empty slot is small.
type Slot = Mutex<Option<Box<ConfirmedConnection>>>;

#[derive(Default)]
pub(super) struct PipelineConnections {
    control: Slot,
    confirmations: [Slot; CONFIRMATIONS],
    bulk: [Slot; LANES as usize],
    probe: Slot,
}

/// A connection on which no answer is missing, and the cluster node that answered there.
pub(super) struct ConfirmedConnection {
    pub connection: Connection,
    pub identity: ClusterNodeId,
    pub used: Instant,
}

impl PipelineConnections {
    pub fn of(&self, purpose: ConnectionPurpose) -> &Slot {
        match purpose {
            ConnectionPurpose::Control => &self.control,
            ConnectionPurpose::Confirmation(number) => {
                self.confirmations.get(usize::from(number)).unwrap_or(&self.control)
            }
            ConnectionPurpose::Bulk(lane) => {
                self.bulk.get(usize::from(lane)).unwrap_or(&self.control)
            }
            ConnectionPurpose::Probe => &self.probe,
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
