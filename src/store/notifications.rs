//! Notifications through Postgres (`NOTIFY`). They only say that there is something to read, and
//! one may get lost: whoever listens reads the tables, and now and then without a notification,
//! too.

use sqlx::{PgExecutor, Postgres, Transaction};

use super::StoreError;
use crate::domain::model::id::TopologyId;

/// Wakes all that follow the journal or deliver its events.
pub const JOURNAL_CHANNEL: &str = "reeve_events";
/// Wakes the keeper of the topology whose id it carries, on whichever instance that is.
pub const KEEPER_CHANNEL: &str = "reeve_bells";
/// In place of an id: all keepers are to read the database before their next look.
pub const ALL_KEEPERS: &str = "all";
/// Asks all instances to look at a node: the id of its topology, and its address.
pub const WITNESS_CHANNEL: &str = "reeve_witnesses";

/// Wakes all that follow the journal or deliver its events, when the transaction is committed.
pub(super) async fn wake_journal_readers(
    tx: &mut Transaction<'_, Postgres>,
) -> Result<(), StoreError> {
    sqlx::query!("SELECT pg_notify($1, '') AS \"sent: ()\"", JOURNAL_CHANNEL)
        .fetch_one(&mut **tx)
        .await?;
    Ok(())
}

/// Has the keeper of a topology look at it at once, when the transaction is committed.
pub(super) async fn wake_keeper(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
) -> Result<(), StoreError> {
    tell_keepers(&mut **tx, &topology.to_string()).await
}

/// Has all keepers read again what they rest on: a credential has changed, or marks were taken from them.
pub(super) async fn outdate_keepers(database: impl PgExecutor<'_>) -> Result<(), StoreError> {
    tell_keepers(database, ALL_KEEPERS).await
}

async fn tell_keepers(database: impl PgExecutor<'_>, which: &str) -> Result<(), StoreError> {
    sqlx::query!("SELECT pg_notify($1, $2) AS \"sent: ()\"", KEEPER_CHANNEL, which)
        .fetch_one(database)
        .await?;
    Ok(())
}
