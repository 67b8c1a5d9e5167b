//! Puts the fence of a cut-over back on a member that has restarted or joined.
//!
//! This takes no plan, since the node accepts writes that nobody will read for as long as it is open, and a plan may have to
//! wait for another.

use crate::domain::gate::{self, Permit};
use crate::domain::model::Topology;
use crate::domain::observed::cut_over_fence::{fence_commands, open_members};
use crate::domain::observed::{Mark, Observation};
use crate::engine::keeper::error::KeeperError;
use crate::engine::leases::Lease;
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::fleet::FleetError;

pub async fn hold(
    engine: &Engine,
    lease: &Lease,
    wanted: &Topology,
    logins: &Logins,
    seen: &Observation,
) -> Result<(), KeeperError> {
    let open = open_members(&wanted.layout, seen);
    if open.is_empty() {
        return Ok(());
    }
    let Some(permit) = gate::for_recorded_fence(seen) else { return Ok(()) };
    engine.store.add_marks(lease.token, &open).await?;
    lease.note_outdated();
    for mark in &open {
        if let Err(error) = raise(engine, lease, logins, &permit, mark).await {
            tracing::warn!(%error, "a source that was cut over takes writes, and cannot be fenced");
        }
    }
    Ok(())
}

async fn raise(
    engine: &Engine,
    lease: &Lease,
    logins: &Logins,
    permit: &Permit,
    mark: &Mark,
) -> Result<(), FleetError> {
    let Some((setting, fence)) = mark.what.setting().zip(mark.what.cut_over_fence()) else {
        return Ok(());
    };
    let connection =
        engine.fleet.open_client(&logins.fenced_target(&mark.node, lease.token)).await?;
    let original = setting.original.parse().unwrap_or(0);
    for words in fence_commands(true, original, &fence.script_rights) {
        connection.ask(permit.words(&words), engine.commands_within).await?;
    }
    Ok(())
}
