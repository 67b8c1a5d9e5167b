//! What is to be copied of one shard, and how far that is.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

use reeve_domain::model::backup::Position;
use reeve_domain::model::key_pattern::KeyPatterns;
use reeve_domain::model::slot::key_slot;
use reeve_domain::model::source::{Differences, POSITION_PREFIX, SourceShard};
use reeve_domain::model::{Address, SourceSpec};
use reeve_domain::sources::continuity::{Continuity, Lineage};
use tokio::sync::oneshot;

use crate::connection::Nodes;
use crate::writer::expiries::Shift;
use crate::writer::names::is_staged;
use crate::writer::pipelines::Target;

/// A copy holds expiries back for as long as it is one, since Reeve may be away at any time.
pub(super) const SHIFT: Shift = Shift { holds_back: true, lasting: 0 };

pub struct ShardCopy<'a> {
    /// Tells this copy from earlier ones.
    pub copy: &'a str,
    pub spec: &'a SourceSpec,
    pub patterns: KeyPatterns,
    pub shard: &'a SourceShard,
    pub source: &'a dyn Nodes,
    pub target: &'a Target,
    pub nodes: &'a dyn Nodes,
    pub copies_functions: bool,
    pub past: &'a Past,
    pub spool: PathBuf,
    /// The time in milliseconds since 1970.
    pub now: fn() -> i64,
    pub progress: &'a Progress,
}

/// What is known of the copy's keys from earlier attempts, and of the whole source.
#[derive(Debug, Clone, Default)]
pub struct Past {
    /// Whether the copy was whole at any time.
    pub was_whole: bool,
    /// The newest writes to this shard's slots. They count where the copy's own positions are broken.
    pub last_writes: Vec<Position>,
    /// The positions up to which a safety copy has its data.
    pub saved: Vec<Position>,
    /// The histories of the source's other shards, which may have had this one's slots.
    pub other_shards: Vec<Lineage>,
}

#[derive(Debug, Default)]
pub struct Progress {
    standing: Mutex<Standing>,
}

#[derive(Debug, Clone, Default)]
pub struct Standing {
    /// The node whose stream is read.
    pub tapped: Option<Address>,
    /// Whether the keys are at no position, since they are being copied anew.
    pub is_copying: bool,
    /// Whether a snapshot is on its way. The keys stay as they are until all of it is there.
    pub is_receiving: bool,
    /// Where the newest write that the copy has stood in the stream.
    pub last_write: Option<Position>,
    /// Why the keys were not replaced, if they were not.
    pub objection: Option<Continuity>,
    /// Whether a full sync was asked for.
    pub has_synced: bool,
    pub is_by_scan: bool,
    /// How far the stream is applied.
    pub applied: Option<Position>,
    /// How many bytes of it have arrived and wait.
    pub unapplied: u64,
    /// When the last complete scan began.
    pub scanned_at: Option<i64>,
    /// The commands that had keys in several slots.
    pub cross_slot: BTreeSet<String>,
}

/// Asks for a comparison. A copy by scan makes another pass first.
pub type CompareOrder = oneshot::Sender<Differences>;

impl Progress {
    pub fn standing(&self) -> MutexGuard<'_, Standing> {
        self.standing.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ShardCopy<'_> {
    /// Whether a key of the copy is this shard's to write.
    pub(super) fn owns(&self, key: &[u8]) -> bool {
        !key.starts_with(POSITION_PREFIX.as_bytes())
            && self.shard.slots.as_ref().is_none_or(|slots| slots.contains(key_slot(key)))
    }

    pub(super) fn wants(&self, key: &[u8]) -> bool {
        self.owns(key) && !is_staged(key) && self.patterns.matches(key)
    }
}
