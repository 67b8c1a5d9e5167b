//! Reads all keys of a shard, and writes them into the copy.

use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};
use std::io::BufWriter;

use super::shard::ShardCopy;
use crate::rdb::{Key, RdbReader, Record};
use crate::writer::values::Writer;
use crate::{DataError, Result, scan};

/// A set of keys that takes the same memory for any length of name.
#[derive(Default)]
pub(super) struct KeySet {
    hasher: RandomState,
    hashes: HashSet<u64>,
}

impl KeySet {
    pub fn insert(&mut self, database: u32, key: &[u8]) -> bool {
        self.hashes.insert(self.hasher.hash_one((database, key)))
    }

    pub fn contains(&self, database: u32, key: &[u8]) -> bool {
        self.hashes.contains(&self.hasher.hash_one((database, key)))
    }
}

impl ShardCopy<'_> {
    /// Has a snapshot that is made by `SCAN` and `DUMP` read while it is made.
    pub(super) fn with_scan<T>(
        &self,
        read: impl FnOnce(&mut RdbReader<'_>) -> Result<T>,
    ) -> Result<T> {
        let (mut connection, server) =
            (self.source.connect(&self.shard.primary)?, self.shard.server);
        let (source, sink) = std::io::pipe()?;
        std::thread::scope(|scope| {
            let scanning = scope.spawn(move || {
                scan::write_snapshot(&mut connection, server, &mut BufWriter::new(sink))
            });
            let outcome = RdbReader::new(Box::new(source), "the scan")
                .and_then(|mut reader| read(&mut reader));
            match scanning.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)) {
                // The pipe breaks when the reader has failed.
                Ok(()) | Err(DataError::Io(_)) => outcome,
                Err(cause) => Err(cause),
            }
        })
    }

    /// Whether a key is copied. If so, it gets the database that it has in the copy.
    pub(super) fn takes(&self, key: &mut Key) -> bool {
        let database = self.spec.database_for(key.database).filter(|_| self.wants(&key.name));
        database.map(|database| key.database = database).is_some()
    }

    /// Calls `written` with each key.
    pub(super) fn load(
        &self,
        reader: &mut RdbReader<'_>,
        writer: &mut Writer<'_>,
        mut written: impl FnMut(&Key),
    ) -> Result<()> {
        let mut key = Key::default();

        loop {
            match reader.next(&mut key)? {
                Record::Value(kind) => {
                    if self.takes(&mut key) {
                        writer.write(&key, kind, reader)?;
                        written(&key);
                    } else {
                        reader.skip(kind)?;
                    }
                }
                Record::Functions(code) if self.copies_functions => {
                    let load = [&b"FUNCTION"[..], b"LOAD", b"REPLACE", &code];
                    writer.pipelines.lanes.iter_mut().try_for_each(|lane| lane.push(0, &load))?;
                }
                Record::Functions(_) | Record::ModuleData => {}
                Record::End => return Ok(()),
            }
        }
    }
}
