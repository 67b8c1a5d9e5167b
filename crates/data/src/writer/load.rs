//! A restore from its beginning to its end.

use std::collections::{BTreeMap, HashSet};
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};

use reeve_domain::model::key_pattern::KeyPatterns;
use reeve_domain::model::restore::{Existing, Stop};
use reeve_domain::model::slot::key_slot;
use reeve_domain::model::{Address, SlotSet, TimelineId};

use super::commands::{CommandTable, words_of_each_key};
use super::emptying::{empty, remove_staged_keys};
use super::expiries::Shift;
use super::names::Names;
use super::pipelines::{Pipelines, Target};
use super::related_keys::Relations;
use super::replay::Replay;
use super::values::Writer;
use crate::Result;
use crate::archive::{Repository, SegmentName};
use crate::connection::Nodes;
use crate::rdb::{Key, RdbReader, Record};
use crate::resp::upper;
use crate::segment::{self, Command};

/// How many shards are read at once. One thread feeds several servers.
const THREADS: usize = 4;

/// One shard of a backup.
pub struct Source {
    pub object: String,
    /// Keys of other slots are left out: they were leftovers that no client could reach.
    pub slots: Option<SlotSet>,
    pub stream: Option<SourceStream>,
}

/// The commands that follow a snapshot.
pub struct SourceStream {
    pub timeline: TimelineId,
    pub segments: Vec<SegmentName>,
    /// The offset of the snapshot.
    pub from: u64,
    pub stop: Stop,
}

pub struct Restore<'a> {
    pub repository: &'a Repository,
    pub sources: Vec<Source>,
    pub target: Target,
    pub nodes: &'a dyn Nodes,
    pub keys: KeyPatterns,
    pub existing: Existing,
    /// Milliseconds that are added to every expiry.
    pub shift: i64,
    /// The memory of a primary beyond which the restore fails, so that no key is evicted for it.
    pub memory_ceilings: BTreeMap<Address, u64>,
    /// Any number that no other attempt has.
    pub attempt: u32,
    /// Counts the keys of snapshots that were read.
    pub keys_read: &'a AtomicU64,
}

#[derive(Debug, Default)]
pub struct Outcome {
    pub evicted_keys: u64,
    /// Whether some replica has not confirmed all of it.
    pub is_unconfirmed: bool,
    /// Whether there are patterns, and the backup has no key for them.
    pub matches_no_key: bool,
}

impl Restore<'_> {
    fn names(&self) -> Names {
        Names {
            attempt: self.attempt,
            are_staged: !(self.keys.is_empty() && self.existing == Existing::Discard),
        }
    }

    fn writer(&self) -> Result<Writer<'_>> {
        let shift = Shift {
            holds_back: self.sources.iter().any(|source| source.stream.is_some()),
            lasting: self.shift,
        };
        let pipelines = Pipelines::open(&self.target, self.nodes)?;
        Ok(Writer {
            pipelines,
            names: self.names(),
            shift,
            holds_fields_back: false,
            payload: Vec::new(),
        })
    }

    pub fn run(&self) -> Result<Outcome> {
        // On connections of its own: a server may close one that is idle for as long as the shards take.
        let evicted_before = Pipelines::open(&self.target, self.nodes)?.evicted_keys()?;
        if self.names().are_staged {
            remove_staged_keys(&self.target, self.nodes)?;
        } else {
            empty(&self.target, self.nodes)?;
        }
        let has_match = AtomicBool::new(self.keys.is_empty());
        let (holds_fields_back, is_confirmed) = self.load_all(&has_match)?;
        let mut writer = Writer { holds_fields_back, ..self.writer()? };
        if writer.shift.holds_back {
            writer.release_expiries()?;
        }
        if writer.names.are_staged {
            writer.rename_staged(&self.keys, self.existing)?;
        }
        let is_unconfirmed = !(is_confirmed && writer.pipelines.settle()?);
        Ok(Outcome {
            evicted_keys: writer.pipelines.evicted_keys()?.saturating_sub(evicted_before),
            is_unconfirmed,
            matches_no_key: !has_match.into_inner(),
        })
    }

    /// Returns whether the expiry of any field was held back, and whether all replicas have kept up.
    fn load_all(&self, has_match: &AtomicBool) -> Result<(bool, bool)> {
        let next = AtomicUsize::new(0);
        let work = || {
            let mut writer = self.writer()?;
            for (lane, primary) in writer.pipelines.lanes.iter_mut().zip(&self.target.primaries) {
                lane.memory_ceiling = self.memory_ceilings.get(&primary.node).copied();
            }
            loop {
                let index = next.fetch_add(1, Ordering::Relaxed);
                let Some(source) = self.sources.get(index) else { break };
                self.load(source, index == 0, has_match, &mut writer)
                    .inspect_err(|_| next.store(self.sources.len(), Ordering::Relaxed))?;
            }
            Ok((writer.holds_fields_back, writer.pipelines.settle()?))
        };
        std::thread::scope(|scope| {
            let threads: Vec<_> =
                (0..THREADS.min(self.sources.len())).map(|_| scope.spawn(work)).collect();
            threads.into_iter().try_fold((false, true), |(any, all), thread| {
                let done: Result<(bool, bool)> =
                    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
                done.map(|(holds_fields_back, is_confirmed)| {
                    (any || holds_fields_back, all && is_confirmed)
                })
            })
        })
    }

    fn load(
        &self,
        source: &Source,
        is_first: bool,
        has_match: &AtomicBool,
        writer: &mut Writer<'_>,
    ) -> Result<()> {
        let related = self.related_keys(source)?;
        let is_own =
            |key: &[u8]| source.slots.as_ref().is_none_or(|slots| slots.contains(key_slot(key)));
        let wants = |key: &[u8]| {
            let is_wanted = is_own(key) && (self.keys.matches(key) || related.contains(key));
            // Written once, since all threads share it.
            if is_wanted && !has_match.load(Ordering::Relaxed) {
                has_match.store(true, Ordering::Relaxed);
            }
            is_wanted
        };
        let loads_functions = !writer.names.are_staged;
        let (mut reader, mut key) = (
            RdbReader::new(self.repository.open(&source.object)?, &source.object)?,
            Key::default(),
        );
        loop {
            match reader.next(&mut key)? {
                Record::Value(kind) => {
                    if wants(&key.name) {
                        writer.write(&key, kind, &mut reader)?
                    } else {
                        reader.skip(kind)?
                    }
                    self.keys_read.fetch_add(1, Ordering::Relaxed);
                }
                Record::Functions(code) if loads_functions => {
                    writer.pipelines.lanes.iter_mut().try_for_each(|lane| {
                        lane.push(0, &[&b"FUNCTION"[..], b"LOAD", b"REPLACE", &code])
                    })?;
                }
                Record::Functions(_) | Record::ModuleData => {}
                Record::End => break,
            }
        }
        let Some(stream) = &source.stream else { return Ok(()) };
        // The stream of a replica goes on without a SELECT.
        let database =
            reader.field("repl-stream-db").and_then(|text| text.parse().ok()).unwrap_or(0);
        let mut replay = Replay {
            writer,
            table: self.table()?,
            database,
            wants: &wants,
            replays_functions: loads_functions && is_first,
        };
        self.each_command(stream, |command| replay.run(command))
    }

    fn table(&self) -> Result<CommandTable> {
        self.nodes.connect(&self.target.primaries[0].node).map(CommandTable::new)
    }

    fn related_keys(&self, source: &Source) -> Result<HashSet<Vec<u8>>> {
        let Some(stream) = source.stream.as_ref().filter(|_| !self.keys.is_empty()) else {
            return Ok(HashSet::new());
        };
        let (mut table, mut relations) = (self.table()?, Relations::default());
        self.each_command(stream, |Command { words, .. }| {
            let name = upper(words[0]);
            if words.len() < 3 || words_of_each_key(&name).is_some() {
                return Ok(());
            }
            relations
                .note(&table.keys(&name, words)?.iter().map(|at| words[*at]).collect::<Vec<_>>())
        })?;
        Ok(relations.of(&self.keys))
    }

    fn each_command(
        &self,
        stream: &SourceStream,
        mut each: impl FnMut(Command<'_>) -> Result<()>,
    ) -> Result<()> {
        self.repository.read_segments(stream.timeline, &stream.segments, |bytes, file| {
            segment::read(bytes, file, |command| {
                let goes_on = stream.stop.is_after(command.at, command.offset);
                if goes_on && command.offset >= stream.from {
                    each(command)?;
                }
                Ok(goes_on)
            })
        })
    }
}
