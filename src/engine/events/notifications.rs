//! Listening to Postgres, which says when something was written to the journal or a topology is to
//! be looked at.
//!
//! A notification is only a hint and carries no event: the woken task reads the journal itself. A
//! lost one costs a second, since the journal's readers also poll that often.

use std::time::Duration;

use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;
use crate::engine::leases::Leases;
use crate::store::notifications::Notification;
use crate::store::{Store, StoreError};

#[derive(Default)]
pub struct Notifications {
    /// Counts how often the journal may have grown.
    journal: watch::Sender<u64>,
}

impl Notifications {
    /// Changes whenever there may be something new in the journal.
    #[must_use]
    pub fn follow_journal(&self) -> watch::Receiver<u64> {
        self.journal.subscribe()
    }

    /// Listens until shutdown. `testify` probes a node on behalf of another instance.
    pub async fn listen(
        &self,
        store: &Store,
        leases: &Leases,
        testify: impl Fn(TopologyId, Address),
        stop: &CancellationToken,
    ) {
        while !stop.is_cancelled() {
            let ended = tokio::select! {
                () = stop.cancelled() => return,
                ended = self.listen_once(store, leases, &testify) => ended,
            };
            let Err(error) = ended;
            tracing::warn!(
                error = &error as &dyn std::error::Error,
                "lost the database's notifications"
            );
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }

    async fn listen_once(
        &self,
        store: &Store,
        leases: &Leases,
        testify: &impl Fn(TopologyId, Address),
    ) -> Result<std::convert::Infallible, StoreError> {
        let mut listener = store.listen().await?;
        // Catch up on anything written while not listening.
        let mut notification = Notification::Missed;
        loop {
            match notification {
                Notification::Journal => self.journal_changed(),
                Notification::Keeper(topology) => leases.wake(topology),
                Notification::AllKeepers => leases.note_all_outdated(),
                Notification::Witness(topology, node) => testify(topology, node),
                Notification::Missed => {
                    self.journal_changed();
                    leases.note_all_outdated();
                }
            }
            notification = listener.next().await?;
        }
    }

    fn journal_changed(&self) {
        self.journal.send_modify(|count| *count = count.wrapping_add(1));
    }
}
