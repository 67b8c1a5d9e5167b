//! Notifications through Postgres (`NOTIFY`). They only signal that there is something to read, and
//! can get lost, so listeners also poll the tables.

use std::time::Duration;

use sqlx::postgres::PgListener;
use sqlx::{Acquire, Connection, PgExecutor, Postgres, Transaction};
use tokio::time::timeout;
use uuid::Uuid;

use super::{STALLED_AFTER, Store, StoreError, within};
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;

/// Wakes journal readers and webhook delivery.
const JOURNAL_CHANNEL: &str = "reeve_events";
/// Wakes the keeper of the topology whose id it carries, on whichever instance that is.
pub(super) const KEEPER_CHANNEL: &str = "reeve_bells";
/// Sent instead of a topology id: all keepers must reread the database before their next look.
const ALL_KEEPERS: &str = "all";
/// Asks all instances to look at a node. The payload is the topology id and the node's address.
pub(super) const WITNESS_CHANNEL: &str = "reeve_witnesses";
/// A connection that only listens would never notice that it was dropped silently.
const PING_AFTER: Duration = Duration::from_secs(10);

/// What a listener is told.
#[derive(Debug)]
pub enum Notification {
    /// The journal may have grown.
    Journal,
    /// This topology is to be looked at.
    Keeper(TopologyId),
    /// All keepers must reread the database.
    AllKeepers,
    /// Another instance asks whether this node answers.
    Witness(TopologyId, Address),
    /// The connection was made anew, so anything may have been missed.
    Missed,
}

/// A connection that listens on all channels.
pub struct Listener(PgListener);

impl Store {
    /// A new listener, in a pool of its own: a dropped listener keeps its place in the pool until
    /// the database answers, which over a dead connection it never does.
    pub async fn listen(&self) -> Result<Listener, StoreError> {
        let options = (*self.pool.connect_options()).clone();
        let pool = self.pool.options().clone().max_connections(1).connect_lazy_with(options);
        let mut listener = PgListener::connect_with(&pool).await?;
        // Reconnecting inside `try_recv` would not survive its time-out.
        listener.eager_reconnect(false);
        let channels = [JOURNAL_CHANNEL, KEEPER_CHANNEL, WITNESS_CHANNEL];
        within(STALLED_AFTER, async { Ok(listener.listen_all(channels).await?) }).await?;
        Ok(Listener(listener))
    }
}

impl Listener {
    /// Waits for the next notification. Fails if the database does not answer.
    pub async fn next(&mut self) -> Result<Notification, StoreError> {
        loop {
            let Ok(received) = timeout(PING_AFTER, self.0.try_recv()).await else {
                self.ping().await?;
                continue;
            };
            let Some(received) = received? else {
                // The connection was lost. The ping makes another one.
                self.ping().await?;
                return Ok(Notification::Missed);
            };
            if let Some(notification) = parse(received.channel(), received.payload()) {
                return Ok(notification);
            }
        }
    }

    async fn ping(&mut self) -> Result<(), StoreError> {
        within(STALLED_AFTER, async { Ok(self.0.acquire().await?.ping().await?) }).await
    }
}

fn parse(channel: &str, payload: &str) -> Option<Notification> {
    let topology = |id: &str| id.parse::<Uuid>().ok().map(TopologyId::from);
    match channel {
        WITNESS_CHANNEL => {
            let (id, node) = payload.split_once(' ')?;
            Some(Notification::Witness(topology(id)?, node.parse().ok()?))
        }
        KEEPER_CHANNEL if payload == ALL_KEEPERS => Some(Notification::AllKeepers),
        KEEPER_CHANNEL => {
            Some(topology(payload).map_or(Notification::Journal, Notification::Keeper))
        }
        _ => Some(Notification::Journal),
    }
}

/// Wakes journal readers and webhook delivery on commit.
pub(super) async fn wake_journal_readers(
    tx: &mut Transaction<'_, Postgres>,
) -> Result<(), StoreError> {
    sqlx::query!("SELECT pg_notify($1, '') AS \"sent: ()\"", JOURNAL_CHANNEL)
        .fetch_one(&mut **tx)
        .await?;
    Ok(())
}

/// Wakes a topology's keeper for an immediate look, on commit.
pub(super) async fn wake_keeper(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
) -> Result<(), StoreError> {
    tell_keepers(&mut **tx, &topology.to_string()).await
}

/// Makes all keepers reload their cached state, after a credential changed or marks were deleted.
pub(super) async fn invalidate_keeper_caches(
    database: impl PgExecutor<'_>,
) -> Result<(), StoreError> {
    tell_keepers(database, ALL_KEEPERS).await
}

async fn tell_keepers(database: impl PgExecutor<'_>, which: &str) -> Result<(), StoreError> {
    sqlx::query!("SELECT pg_notify($1, $2) AS \"sent: ()\"", KEEPER_CHANNEL, which)
        .fetch_one(database)
        .await?;
    Ok(())
}
