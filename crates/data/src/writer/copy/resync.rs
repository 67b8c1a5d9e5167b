//! Replaces the keys of a copy that may be the last one of its source's data.
//!
//! Nothing is changed unless the source continues what the copy has, and until the whole new snapshot has arrived. Then
//! keys are overwritten in place, so that the copy lacks none if Reeve dies half-way.

use std::cell::Cell;
use std::io::{self, Write};

use reeve_domain::sources::continuity::{Continuity, Lineage, StandbyShard, judge};

use super::positions::Applied;
use super::shard::ShardCopy;
use super::snapshots::KeySet;
use crate::connection::Connection;
use crate::rdb::{Key, RdbReader, Record, while_written};
use crate::spooled_queue::SpooledQueue;
use crate::writer::finish::delete_where;
use crate::writer::pipelines::Pipelines;
use crate::{DataError, Result, survey, tap};

/// More of a snapshot goes to the disk.
const IN_MEMORY: usize = 16 << 20;

/// A snapshot that has arrived whole and was read once.
pub(super) struct SpooledSnapshot {
    bytes: SpooledQueue,
    /// Those of its keys that are copied.
    pub keys: KeySet,
}

/// Passes bytes on, and keeps them.
struct Spooling<'a> {
    out: &'a mut dyn Write,
    kept: &'a mut SpooledQueue,
    /// Whether Reeve's own disk has failed, rather than the reader.
    has_failed: bool,
}

impl Write for Spooling<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.kept.push(bytes.to_vec()).inspect_err(|_| self.has_failed = true)?;
        self.out.write_all(bytes).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

impl SpooledSnapshot {
    pub fn read<T>(mut self, read: impl FnOnce(&mut RdbReader<'_>) -> Result<T>) -> Result<T> {
        let write = move |out: &mut dyn Write| {
            while let Some(piece) = self.bytes.pop()? {
                out.write_all(&piece)?;
            }
            Ok(())
        };
        while_written("the spooled snapshot", write, read)
    }
}

impl ShardCopy<'_> {
    /// How many keys the copy holds that came from this shard of the source. Those from before its first sync were given up
    /// when it was asked for.
    pub(super) fn keys_from_source(&self, applied: Option<&[Applied]>) -> Result<u64> {
        let held = Cell::new(0);
        if applied.is_some() || self.past.was_whole {
            delete_where(&mut Pipelines::open(self.target, self.nodes)?, "*", |_, key| {
                held.set(held.get() + u64::from(self.owns(key)));
                false
            })?;
        }
        Ok(held.get())
    }

    /// Fails if replacing the copy's `keys` could lose data, and leaves the reason in the progress.
    pub(super) fn refuse_loss(
        &self,
        keys: u64,
        applied: Option<&[Applied]>,
        source: Lineage,
    ) -> Result<()> {
        let exact = applied.into_iter().flatten().filter_map(Applied::position_of_last_write);
        let mut last_writes: Vec<_> = exact.collect();
        if last_writes.is_empty() {
            let own = self.progress.standing().last_write.clone();
            last_writes = own.map_or_else(|| self.past.last_writes.clone(), |write| vec![write]);
        }
        let standby = StandbyShard { keys, last_writes, saved: self.past.saved.clone() };
        let histories = [&self.past.other_shards[..], &[source]].concat();
        // Asked anew, since it may have restarted after it was surveyed.
        let keyspace = self.source.connect(&self.shard.primary)?.info("keyspace")?;
        let continuity = judge(&standby, &histories, survey::keys_in(&keyspace));
        let why = match &continuity {
            Continuity::Continued => return Ok(()),
            Continuity::Unproven(_) => "the source has another history".to_owned(),
            Continuity::Diverged(divergence) => divergence.words(),
        };
        self.progress.standing().objection = Some(continuity);
        Err(DataError::Unsupported(why))
    }

    /// Receives the snapshot that was begun on this connection.
    pub(super) fn spool(&self, mut connection: Connection) -> Result<SpooledSnapshot> {
        self.progress.standing().is_receiving = true;
        let name = format!("the snapshot of {}", connection.node);
        let mut bytes = SpooledQueue::new(IN_MEMORY, self.spool.clone());
        let receive = |out: &mut dyn Write| {
            let mut spooling = Spooling { out, kept: &mut bytes, has_failed: false };
            tap::read_snapshot(&mut connection, &mut spooling).map_err(|error| {
                match spooling.has_failed {
                    true => DataError::Unsupported(format!(
                        "Reeve's disk does not take the snapshot: {error}"
                    )),
                    false => error,
                }
            })
        };
        let keys = while_written(&name, receive, |reader| self.names_of_keys(reader))?;
        Ok(SpooledSnapshot { bytes, keys })
    }

    fn names_of_keys(&self, reader: &mut RdbReader<'_>) -> Result<KeySet> {
        let (mut key, mut keys) = (Key::default(), KeySet::default());
        loop {
            match reader.next(&mut key)? {
                Record::Value(kind) => {
                    if self.takes(&mut key) {
                        keys.insert(key.database, &key.name);
                    }
                    reader.skip(kind)?;
                }
                Record::Functions(_) | Record::ModuleData => {}
                Record::End => return Ok(keys),
            }
        }
    }
}
