//! The cached database state of an idle topology. It is reused for several looks while the topology
//! is healthy, so that a thousand topologies do not cost thousands of queries a second.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::error::KeeperError;
use crate::domain::model::node::Address;
use crate::domain::observed::marks::{Mark, MarkKind, RewriteClearance};
use crate::domain::observed::observation::Observation;
use crate::engine::leases::Lease;
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::store::observations::ObservationRecord;
use crate::store::topologies::StoredTopology;

/// Writers send a notification, but it can be lost, so the cache also expires after this many looks
/// or this much time.
const SERVES_LOOKS: u32 = 5;
const SERVES_AT_MOST: Duration = Duration::from_secs(15);

pub struct Records {
    pub stored: StoredTopology,
    pub logins: Logins,
    pub marks: Vec<Mark>,
    /// Read only while a config file is outdated.
    pub rewrite_clearances: BTreeMap<Address, RewriteClearance>,
    read_at: Instant,
}

impl Records {
    /// Reads what belongs to a topology that was read just now.
    pub async fn read(
        engine: &Engine,
        lease: &Lease,
        stored: StoredTopology,
    ) -> Result<Self, KeeperError> {
        let read_at = engine.clock.instant();
        let logins = match engine.logins(&stored.wanted.spec).await {
            Ok(logins) => logins,
            Err(error) => {
                if error.is_lasting() {
                    forget_what_was_seen(engine, lease, &stored).await?;
                }
                return Err(error.into());
            }
        };
        let marks = engine.store.marks(lease.token.topology).await?;
        let rewrite_clearances = match marks.iter().any(|mark| mark.what == MarkKind::Unwritten) {
            true => engine.store.rewrite_clearances(lease.token.topology).await?,
            false => BTreeMap::new(),
        };
        Ok(Self { stored, logins, marks, rewrite_clearances, read_at })
    }

    /// Whether the records are fresh enough for another look.
    #[must_use]
    pub fn are_recent(&self, watch_interval: Duration, now: Instant) -> bool {
        now - self.read_at < SERVES_AT_MOST.min(watch_interval * SERVES_LOOKS)
    }
}

/// Stores an empty observation when the credentials can no longer be loaded, so that every instance
/// shows the nodes' state as unknown.
async fn forget_what_was_seen(
    engine: &Engine,
    lease: &Lease,
    stored: &StoredTopology,
) -> Result<(), KeeperError> {
    if lease.last_seen().is_some_and(|seen| seen.nodes.is_empty()) {
        return Ok(());
    }
    let nothing = Arc::<Observation>::default();
    let looked = ObservationRecord {
        seen: &nothing,
        phase: stored.phase(&nothing),
        health: &BTreeMap::new(),
        changed: true,
        marks: &[],
        events: &[],
    };
    engine.store.record_observation(lease.token, &looked).await?;
    lease.remember(nothing);
    Ok(())
}
