//! Waits for the target's replicas to have the keys that were sent.
//!
//! Their offsets are read directly. `WAIT` covers only the writes of its own connection, and the keys come over the source's.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;

use crate::domain::execution::acknowledgement::{has_acknowledged, is_due};
use crate::domain::execution::node_requests::{ConnectionPurpose, Key};
use crate::domain::model::fault::{Fault, REPLICA_LAG};
use crate::domain::observed::Replication;
use crate::engine::keeper::executors::node_client::NodeClient;

/// A replica that needs longer ends the time slice, and the next look shows what is wrong with it.
const ACKNOWLEDGES_WITHIN: Duration = Duration::from_secs(1);

/// The target may be busy with the batch in flight.
const TARGET_ANSWERS_WITHIN: Duration = Duration::from_secs(4);

pub struct TargetReplicas<'a> {
    replicas: Vec<NodeClient<'a>>,
    /// How many batches the source has answered.
    answered: AtomicU64,
    unacknowledged: Mutex<Vec<SentBatch>>,
}

struct SentBatch {
    /// How many batches were answered before it.
    number: u64,
    keys: Vec<Key>,
    bytes: u64,
}

impl<'a> TargetReplicas<'a> {
    pub fn new(replicas: Vec<NodeClient<'a>>) -> Self {
        Self { replicas, answered: AtomicU64::new(0), unacknowledged: Mutex::default() }
    }

    /// Returns whether the earlier batches have to be acknowledged while this one is in flight.
    pub fn note_sending<'k>(&self, keys: impl Iterator<Item = &'k Key>, bytes: u64) -> bool {
        if self.replicas.is_empty() {
            return false;
        }
        let mut sent = self.lock();
        let earlier_keys = sent.iter().map(|batch| batch.keys.len()).sum();
        let earlier_bytes = sent.iter().map(|batch| batch.bytes).fold(0, u64::saturating_add);
        let number = self.answered.load(Ordering::Relaxed);
        sent.push(SentBatch { number, keys: keys.cloned().collect(), bytes });
        is_due(earlier_keys, earlier_bytes)
    }

    pub fn note_answered(&self) {
        self.answered.fetch_add(1, Ordering::Relaxed);
    }

    pub fn take_unacknowledged(&self) -> Vec<Key> {
        self.lock().drain(..).flat_map(|batch| batch.keys).collect()
    }

    /// Whether a key that a replica may lack was sent.
    pub fn may_lack_keys(&self) -> bool {
        !self.lock().is_empty()
    }

    /// Waits until the replicas have all that the target has now.
    pub async fn catch_up(
        &self,
        target: &NodeClient<'_>,
        purpose: ConnectionPurpose,
    ) -> Result<(), Fault> {
        if self.replicas.is_empty() {
            return Ok(());
        }
        let answered = self.answered.load(Ordering::Relaxed);
        let written = target.ask_replication(purpose, TARGET_ANSWERS_WITHIN).await?.replication;
        let waits = self.replicas.iter().map(|replica| acknowledges(replica, &written, purpose));
        if let Some((_, late)) = join_all(waits).await.iter().zip(&self.replicas).find(|it| !it.0) {
            let (late, target) = (late.address(), target.address());
            let why = format!("{late} does not acknowledge the keys that move to {target}");
            return Err(Fault::new(REPLICA_LAG, why, late));
        }
        self.lock().retain(|batch| batch.number >= answered);
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, Vec<SentBatch>> {
        self.unacknowledged.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn acknowledges(
    replica: &NodeClient<'_>,
    written: &Replication,
    purpose: ConnectionPurpose,
) -> bool {
    let began = replica.clock.instant();
    let mut pause = Duration::ZERO;
    while let Ok(info) = replica.ask_replication(purpose, ACKNOWLEDGES_WITHIN).await {
        if has_acknowledged(&info.replication, written) {
            return true;
        } else if replica.clock.since(began) > ACKNOWLEDGES_WITHIN {
            break;
        }
        // A near replica is behind by less than a timer can wait, so it is asked again at once.
        if pause >= Duration::from_millis(1) {
            replica.clock.sleep(pause).await;
        }
        pause = (pause * 2).clamp(Duration::from_micros(125), Duration::from_millis(16));
    }
    false
}
