//! The counters by which a simulated server shows where its data came from.

use reeve_domain::model::node::Version;
use reeve_domain::observed::statistics::{DataFiles, Statistics};
use reeve_fleet::LookOptions;

use super::server::Server;

/// What a key takes in an append-only file.
const APPENDED_BYTES: u64 = 130;

/// Since the start of the process.
#[derive(Debug, Clone, Default)]
pub(super) struct Counters {
    /// Also those that its primary sent.
    pub writes: u64,
    pub flushes: u64,
    pub has_synced: bool,
    pub loaded_keys: usize,
}

impl Server {
    pub fn statistics(&self, ask: &LookOptions) -> Statistics {
        let Counters { writes, flushes, has_synced, loaded_keys } = self.counters;
        let counts_writes = ask.client_writes && !self.clustered;
        let tells_origin = self.is_from(Version::new(7, 0, 0), Version::new(7, 2, 0));
        let keys = self.key_count() as u64;
        Statistics {
            client_writes: if counts_writes { writes } else { 0 },
            flushes: counts_writes.then_some(flushes),
            lacks_backlog: !self.sync.counts,
            unsaved_changes: self.disk.unsaved,
            may_have_been_replica: has_synced || !tells_origin,
            keys_by_database: (keys > 0).then_some((0, keys)).into_iter().collect(),
            files: DataFiles {
                loaded_nothing: tells_origin && loaded_keys == 0 && !has_synced,
                aof_bytes: self.settings.is_on("appendonly").then_some(keys * APPENDED_BYTES),
            },
            ..Statistics::default()
        }
    }
}
