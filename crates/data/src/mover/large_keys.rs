//! Keys that `DUMP` would take too long for: they are written in pieces from a snapshot, and their commands are replayed.
//!
//! They get their expiry only at the switch, so that a late renewal still finds them. A key whose command cannot be
//! replayed alone counts as changed from then on, like any small one.

use std::collections::{BTreeSet, HashSet};

use reeve_domain::gate::Harmless;
use reeve_domain::model::backup::Position;
use reeve_domain::model::fault::REPLICA_LAG;
use reeve_domain::model::{Address, Fault};

use super::{Moved, SlotMove};
use crate::connection::Connection;
use crate::rdb::{Key, Record};
use crate::resp::is;
use crate::writer::{Importer, Target, sets_expiry};
use crate::{Result, tap};

const OF_EXPIRY_ALONE: [&str; 6] =
    ["EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT", "PERSIST", "GETEX"];

pub(super) struct Replayed<'a> {
    importer: Importer<'a>,
    keys: HashSet<Vec<u8>>,
    /// The offset of the snapshot.
    from: u64,
    /// Whether any of the keys has changed since their expiries were copied.
    pub has_news: bool,
}

impl<'a> Replayed<'a> {
    pub fn load(
        order: &SlotMove<'_>,
        forks: &Address,
        followed_from: &Position,
        target: &'a Target,
        names: &BTreeSet<Vec<u8>>,
    ) -> Moved<Self> {
        let mut connection = order.nodes.connect(forks)?;
        let position = order.keeper.begin_snapshot(&mut connection)?;
        if position.history != followed_from.history || position.offset < followed_from.offset {
            return Err(Fault::new(REPLICA_LAG, "its snapshot is older than the move", forks));
        }
        let (mut importer, mut keys) = (Importer::open(target, order.nodes)?, HashSet::new());
        tap::with_snapshot(connection, |reader| {
            let mut key = Key::default();
            loop {
                match reader.next(&mut key)? {
                    // A field that was renewed meanwhile would expire before its renewal is replayed.
                    Record::Value(kind)
                        if names.contains(&key.name) && !kind.has_expiring_fields() =>
                    {
                        key.expires_at = None;
                        importer.write(&key, kind, reader)?;
                        keys.insert(key.name.clone());
                    }
                    Record::Value(kind) => reader.skip(kind)?,
                    Record::Functions(_) | Record::ModuleData => {}
                    Record::End => return Ok(()),
                }
            }
        })?;
        Ok(Self { importer, keys, from: position.offset, has_news: true })
    }

    pub fn has(&self, key: &[u8]) -> bool {
        self.keys.contains(key)
    }

    /// Replays what a command does to the large ones among its `keys`. `name` is in upper case.
    pub fn note(&mut self, name: &str, words: &[&[u8]], keys: &[&[u8]], offset: u64) -> Result<()> {
        let own: Vec<&[u8]> = keys.iter().copied().filter(|key| self.has(key)).collect();
        if offset < self.from || own.is_empty() {
            return Ok(());
        }
        self.has_news = true;
        let is_one_key = keys.iter().all(|key| *key == own[0]);
        match (name, words) {
            _ if OF_EXPIRY_ALONE.contains(&name) => Ok(()),
            _ if is_one_key && !name.starts_with("RESTORE") && !sets_expiry(name, words) => {
                self.importer.push(words)
            }
            ("SMOVE", [_, from, to, member]) => {
                let ends = [(&b"SREM"[..], *from), (b"SADD", *to)].into_iter();
                ends.filter(|(_, key)| own.contains(key))
                    .try_for_each(|(verb, key)| self.importer.push(&[verb, key, member]))
            }
            ("LMOVE" | "RPOPLPUSH", [_, from, to, sides @ ..]) if !self.has(to) => {
                let is_left = sides.first().is_some_and(|side| is(side, "LEFT"));
                self.importer.push(&[if is_left { b"LPOP" } else { b"RPOP" }, from])
            }
            (_, [_, stored, ..]) if name.ends_with("STORE") && !self.has(stored) => Ok(()),
            _ => own.into_iter().try_for_each(|key| {
                self.keys.remove(key);
                self.importer.push(&[b"UNLINK", key])
            }),
        }
    }

    pub fn settle(&mut self) -> Result<()> {
        self.importer.settle()
    }

    pub fn wait_for_replicas(&mut self) -> Result<bool> {
        self.importer.wait_for_replicas()
    }

    pub fn copy_expiries(&mut self, source: &mut Connection) -> Result<()> {
        self.keys.iter().for_each(|key| source.push(Harmless::TimeToLive.with(&[key])));
        source.send()?;
        for key in &self.keys {
            match source.success()?.number().unwrap_or(-1) {
                -1 => self.importer.push(&[b"PERSIST", key])?,
                lives_ms => {
                    self.importer.push(&[b"PEXPIRE", key, lives_ms.to_string().as_bytes()])?
                }
            }
        }
        self.has_news = false;
        self.settle()
    }

    /// After a switch that did not happen.
    pub fn lift_expiries(&mut self) -> Result<()> {
        self.keys.iter().try_for_each(|key| self.importer.push(&[b"PERSIST", key]))?;
        self.settle()
    }
}
