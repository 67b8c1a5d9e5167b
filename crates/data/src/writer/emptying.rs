//! Removes what is in the way of a restore, or what one has left.

use reeve_domain::model::backup::STAGING_PREFIX;

use super::finish::delete_where;
use super::names::{Names, is_staged};
use super::pipelines::{Pipelines, Target};
use crate::connection::Nodes;
use crate::{DataError, Result};

/// Deletes the keys that restores have staged, and no others.
pub fn remove_staged_keys(target: &Target, nodes: &dyn Nodes) -> Result<()> {
    let mut pipelines = Pipelines::open(target, nodes)?;
    delete_where(&mut pipelines, &format!("{STAGING_PREFIX}*"), |_, name| is_staged(name))
}

/// Deletes all keys and functions.
pub fn empty(target: &Target, nodes: &dyn Nodes) -> Result<()> {
    let (mut pipelines, mut lacks_flush) = (Pipelines::open(target, nodes)?, false);
    for (lane, primary) in pipelines.lanes.iter_mut().zip(&target.primaries) {
        let connection = lane.settled(0)?;
        // By this key, an archive of the target tells a restore from an accident. A full server refuses it.
        let slot = primary.slots.iter().next().unwrap_or(0);
        let sign = Names { attempt: 0, are_staged: true }.in_slot(slot, b"");
        connection.push(&[&b"SET"[..], &sign, b""]);
        // In the foreground, so that the memory is free before new keys count against the limit.
        connection.push(&["FLUSHALL", "SYNC"]);
        connection.send()?;
        connection.reply()?;
        match connection.success() {
            Err(DataError::Refused { message, .. }) if message.contains("unknown command") => {
                lacks_flush = true
            }
            flushed => drop(flushed?),
        }
        if target.capabilities.functions {
            connection.ask(&["FUNCTION", "FLUSH"])?;
        }
    }
    if lacks_flush { delete_where(&mut pipelines, "*", |_, _| true) } else { Ok(()) }
}
