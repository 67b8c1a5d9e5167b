//! Compares a snapshot of one shard with the copy, by the digests of decoded values.

use reeve_domain::model::source::Differences;

use super::shard::{SHIFT, ShardCopy};
use super::snapshots::KeySet;
use crate::connection::Reply;
use crate::rdb::encoding::FOOTER;
use crate::rdb::{Format, Key, Kind, RdbReader, Record, value_digest};
use crate::scan::{Expiries, batches};
use crate::writer::pipelines::Pipelines;
use crate::{DataError, Result};

const BATCH: usize = 200;
/// Before 7.0 a server tells and replicates expiries only as the time that is left.
const INEXACT_BY_MS: u64 = 60_000;

struct Expected {
    name: Vec<u8>,
    expires_at: Option<i64>,
    digest: u128,
}

fn digest_of_dump(payload: &[u8]) -> Result<u128> {
    let Some(([kind, value @ ..], footer)) = payload.split_last_chunk::<FOOTER>() else {
        return Err(DataError::Unsupported("the copy answers DUMP without a value".to_owned()));
    };
    let format = Format(u16::from_le_bytes([footer[0], footer[1]]));
    let mut reader = RdbReader::of_value(Box::new(value), "a value of the copy", format);
    value_digest(&mut reader, Kind::of(*kind, format), |at| at)
}

impl ShardCopy<'_> {
    /// Nothing may be applied meanwhile.
    pub(super) fn compare(&self, reader: &mut RdbReader<'_>) -> Result<Differences> {
        let (mut pipelines, mut found) =
            (Pipelines::open(self.target, self.nodes)?, Differences::default());
        let (mut key, mut theirs, mut batch, mut database) =
            (Key::default(), KeySet::default(), Vec::new(), 0);
        loop {
            let kind = match reader.next(&mut key)? {
                Record::Value(kind) => kind,
                Record::Functions(_) | Record::ModuleData => continue,
                Record::End => break,
            };
            if !self.takes(&mut key) {
                reader.skip(kind)?;
                continue;
            }
            if key.database != database || batch.len() >= BATCH {
                self.check(&mut pipelines, database, std::mem::take(&mut batch), &mut found)?;
                database = key.database;
            }
            theirs.insert(database, &key.name);
            let digest = value_digest(reader, kind, |at| SHIFT.written(at))?;
            batch.push(Expected {
                name: key.name.clone(),
                expires_at: key.expires_at.map(|at| SHIFT.written(at)),
                digest,
            });
        }
        self.check(&mut pipelines, database, batch, &mut found)?;
        self.find_surplus(&mut pipelines, &mut theirs, &mut found)?;
        Ok(found)
    }

    fn check(
        &self,
        pipelines: &mut Pipelines<'_>,
        database: u32,
        batch: Vec<Expected>,
        found: &mut Differences,
    ) -> Result<()> {
        let is_exact =
            self.shard.server.tells_expiry_time && self.target.capabilities.tells_expiry_time;
        let mut by_lane: Vec<Vec<Expected>> = pipelines.lanes.iter().map(|_| Vec::new()).collect();
        batch.into_iter().for_each(|one| by_lane[pipelines.index_of(&one.name)].push(one));
        for (lane, keys) in
            pipelines.lanes.iter_mut().zip(by_lane).filter(|(_, keys)| !keys.is_empty())
        {
            let connection = lane.settled(database)?;
            let expiries = Expiries::of(connection, self.target.capabilities)?;
            for one in &keys {
                expiries.push_question(connection, &one.name);
                connection.push(&[&b"DUMP"[..], &one.name]);
            }
            connection.send()?;
            for one in keys {
                let expires_alike = match (expiries.read_answer(connection)?, one.expires_at) {
                    (Some(own), Some(theirs)) if !is_exact => own.abs_diff(theirs) <= INEXACT_BY_MS,
                    (own, theirs) => own == theirs,
                };
                match connection.success()? {
                    Reply::Text(dump) if expires_alike && digest_of_dump(&dump)? == one.digest => {
                        found.note_equal()
                    }
                    Reply::Text(_) => found.note_different(database, &one.name),
                    _ => found.note_missing(database, &one.name),
                }
            }
        }
        Ok(())
    }

    fn find_surplus(
        &self,
        pipelines: &mut Pipelines<'_>,
        theirs: &mut KeySet,
        found: &mut Differences,
    ) -> Result<()> {
        let is_by_scan = self.progress.standing().is_by_scan;
        pipelines.lanes.iter_mut().try_for_each(|lane| {
            lane.in_each_database(|connection, database| {
                batches(connection, &[b"COUNT", b"1000"], |connection, mut keys| {
                    keys.retain(|key| self.owns(key) && theirs.insert(database, key));
                    let expiries = Expiries::of(connection, self.target.capabilities)?;
                    keys.iter().for_each(|key| expiries.push_question(connection, key));
                    connection.send()?;
                    for key in keys {
                        let expires_at =
                            expiries.read_answer(connection)?.and_then(|at| SHIFT.released(at));
                        // A scan does not see keys that have expired since the pass before it.
                        if !(is_by_scan && expires_at.is_some_and(|at| at <= (self.now)())) {
                            found.note_surplus(database, &key);
                        }
                    }
                    Ok(())
                })
            })
        })
    }
}
