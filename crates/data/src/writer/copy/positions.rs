//! Where a copy stands. Each of its primaries has one hash for that, with a field for the slots of each shard of the source.

use reeve_domain::model::SlotSet;
use reeve_domain::model::backup::Position;
use reeve_domain::model::source::POSITION_PREFIX;
use serde::{Deserialize, Serialize};

use crate::Result;
use crate::connection::Nodes;
use crate::writer::journal::Journal;
use crate::writer::names::tag_of_slot;
use crate::writer::pipelines::{Pipelines, Primary, Target};

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Applied {
    /// Tells this copy from earlier ones.
    pub copy: String,
    /// Empty for a scan.
    pub history: String,
    pub offset: u64,
    /// The database that the stream has selected there.
    pub database: u32,
    /// The end of the last change that took all primaries. None may go on from before it.
    pub floor: u64,
    /// An offset within the last write. Pings move `offset` on too, and a source that lacks only those has lost nothing.
    pub last_write: Option<u64>,
}

impl Applied {
    /// `None` for a scan.
    pub fn position_of_last_write(&self) -> Option<Position> {
        let offset = self.last_write.unwrap_or(self.offset);
        (!self.history.is_empty()).then(|| Position { history: self.history.clone(), offset })
    }
}

fn key(primary: &Primary) -> Vec<u8> {
    format!("{POSITION_PREFIX}{{{}}}", tag_of_slot(primary.slots.iter().next().unwrap_or(0)))
        .into_bytes()
}

/// A position counts only while both ends have the same slots.
fn field(source: &SlotSet, primary: &Primary) -> String {
    format!("{source} in {}", primary.slots)
}

pub(super) fn read(stored: &[u8], copy: &str) -> Option<Applied> {
    serde_json::from_slice::<Applied>(stored).ok().filter(|applied| applied.copy == copy)
}

/// Gives each lane its journal.
pub(super) fn open_journals(pipelines: &mut Pipelines<'_>, source: &SlotSet) -> Result<()> {
    for (lane, primary) in pipelines.lanes.iter_mut().zip(&pipelines.target.primaries) {
        let (key, field) = (key(primary), field(source, primary));
        let stored = lane.settled(0)?.ask(&[b"HGET", &key[..], field.as_bytes()])?;
        lane.journal =
            Some(Journal::new(key, field, String::from_utf8_lossy(stored.bytes()).into_owned()));
    }
    Ok(())
}

/// Deletes the positions of shards that the source no longer has. They would be wrong if the slots moved back.
pub fn forget_other_positions(
    target: &Target,
    nodes: &dyn Nodes,
    shards: &[SlotSet],
) -> Result<()> {
    for primary in &target.primaries {
        let (mut connection, key) =
            (nodes.connect_with(&target.permit, &primary.node)?, key(primary));
        for stored in connection.ask(&[&b"HKEYS"[..], &key])?.items() {
            if shards.iter().all(|slots| field(slots, primary).as_bytes() != stored.bytes()) {
                connection.ask(&[&b"HDEL"[..], &key, stored.bytes()])?;
            }
        }
    }
    Ok(())
}

/// Whether all keys are at some position of this copy. It gives the replicas a second to get all that was written.
pub fn confirm_whole(target: &Target, nodes: &dyn Nodes, copy: &str) -> Result<bool> {
    for primary in &target.primaries {
        let (mut connection, key) =
            (nodes.connect_with(&target.permit, &primary.node)?, key(primary));
        let (all, own) =
            (connection.ask(&[&b"HGETALL"[..], &key])?, format!(" in {}", primary.slots));
        let slots = all.items().chunks_exact(2).filter_map(|pair| {
            read(pair[1].bytes(), copy)?;
            std::str::from_utf8(pair[0].bytes()).ok()?.strip_suffix(&own)?.parse::<SlotSet>().ok()
        });
        if slots.fold(SlotSet::empty(), |all, slots| all.union(&slots)) != SlotSet::all() {
            return Ok(false);
        }
        if primary.replicas > 0 {
            // `WAIT` is for the writes of its own connection.
            connection.ask(&[&b"HINCRBY"[..], &key, b"confirmed", b"1"])?;
            connection.ask(&["WAIT", &primary.replicas.to_string(), "1000"])?;
        }
    }
    Ok(true)
}
