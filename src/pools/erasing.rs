//! Erases what a flush leaves of a tenant's data: the replication backlog, and the files that a restart would load.

use std::time::Duration;

use super::session::{NodeError, Session};
use crate::domain::execution::remains::{BACKLOG_TTL, Remains, SharedFiles};
use crate::domain::model::Address;
use crate::domain::pools::Baseline;
use crate::engine::Engine;

const POLL_EVERY: Duration = Duration::from_millis(50);
const MOST_POLLS: usize = 200;

async fn remains(session: &Session) -> Result<Remains, NodeError> {
    Ok(Remains::from_info(&session.ask(&["INFO"]).await?.concat()))
}

/// `why_not` is the reason for holding the node if it does not get there.
async fn wait_until(
    engine: &Engine,
    session: &Session,
    is_done: impl Fn(&Remains) -> bool,
    why_not: &str,
) -> Result<Remains, NodeError> {
    for _ in 0..MOST_POLLS {
        let remains = remains(session).await?;
        if is_done(&remains) {
            return Ok(remains);
        }
        engine.clock.sleep(POLL_EVERY).await;
    }
    Err(NodeError::Suspect(why_not.to_owned()))
}

/// The node has to be a primary without replicas. The loan's baseline records the setting that this changes.
pub(super) async fn erase_backlog(
    engine: &Engine,
    session: &Session,
    baseline: &Baseline,
) -> Result<(), NodeError> {
    if !remains(session).await?.has_backlog() {
        return Ok(());
    }
    session.ask(&["CONFIG", "SET", BACKLOG_TTL, "1"]).await?;
    let why_not = "its replication backlog still has former writes: stop whatever replicates it, or restart it";
    let erased = wait_until(engine, session, |remains| !remains.has_backlog(), why_not).await;
    if let Some(original) = baseline.settings.get(BACKLOG_TTL) {
        session.ask(&["CONFIG", "SET", BACKLOG_TTL, original]).await?;
    }
    erased.map(drop)
}

/// Overwrites the data files that the node's present settings name.
pub(super) async fn erase_files(
    engine: &Engine,
    session: &Session,
    node: &Address,
) -> Result<(), NodeError> {
    let (report, settings) = (session.report(engine).await?, session.settings().await?);
    let neighbours = engine.store.observation_of_neighbours(node).await?;
    let shared = SharedFiles::of(node, &report, settings, neighbours);
    if let Some(other) = shared.snapshot.or(shared.append_only_file) {
        return Err(NodeError::Suspect(format!(
            "its data files cannot be emptied, since {other} names the same: give it a `dir` of its own"
        )));
    }
    let is_idle = |remains: &Remains| !remains.is_writing_files();
    let why_not = "it does not finish rewriting its files";
    wait_until(engine, session, is_idle, why_not).await?;
    // The tenant may have switched the append-only file off, which leaves it as it was.
    session.ask(&["BGREWRITEAOF"]).await?;
    if wait_until(engine, session, is_idle, why_not).await?.has_failed_to_rewrite_aof() {
        return Err(NodeError::Suspect("it fails to rewrite its append-only file".to_owned()));
    }
    // A full sync leaves a snapshot even where none is configured.
    session.ask(&["SAVE"]).await?;
    Ok(())
}
