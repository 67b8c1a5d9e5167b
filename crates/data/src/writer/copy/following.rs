//! Applies the stream of one shard, and records how far.

use std::time::{Duration, Instant};

use reeve_domain::model::backup::Position;
use reeve_domain::model::slot::key_slot;

use super::positions::Applied;
use super::shard::ShardCopy;
use crate::resp::{is, number, upper};
use crate::segment::Command;
use crate::stream::Stream;
use crate::writer::commands::words_of_each_key;
use crate::writer::journal::Journal;
use crate::writer::pipelines::Pipelines;
use crate::writer::replay::{Replay, refuse_unreplayable};
use crate::{DataError, Result};

/// A primary that gets no writes has to keep up with the backlog too.
const ALL_RECORD_EVERY: Duration = Duration::from_secs(1);

pub(super) struct Following<'r, 'w> {
    copy: &'r ShardCopy<'r>,
    replay: Replay<'r, 'w>,
    at: Applied,
    /// Where each primary stood at the beginning.
    began_at: Vec<u64>,
    is_in_transaction: bool,
    /// When all primaries last recorded their position, and which.
    all_recorded: (Instant, u64),
    evicted_keys: u64,
}

/// Has the keys of the shard copied anew, since they are not what the position says.
fn give_up(pipelines: &mut Pipelines<'_>, why: &str) -> Result<()> {
    pipelines.break_journals()?;
    Err(DataError::Unsupported(format!("{why}, so the keys are copied anew")))
}

pub(super) fn record(
    pipelines: &mut Pipelines<'_>,
    at: &Applied,
    is_due: impl Fn(&Journal) -> bool,
) -> Result<()> {
    let position =
        serde_json::to_string(at).map_err(|error| DataError::Unsupported(error.to_string()))?;
    pipelines.commit(&position, is_due)
}

impl<'r, 'w> Following<'r, 'w> {
    /// It begins `at` the earliest of the positions.
    pub fn new(
        copy: &'r ShardCopy<'r>,
        replay: Replay<'r, 'w>,
        at: Applied,
        began_at: Vec<u64>,
    ) -> Result<Self> {
        let evicted_keys = replay.writer.pipelines.evicted_beside_journals()?;
        let all_recorded = (Instant::now(), at.offset);
        Ok(Self {
            copy,
            replay,
            at,
            began_at,
            is_in_transaction: false,
            all_recorded,
            evicted_keys,
        })
    }

    /// Applies what arrives within this time, but nothing from the offset `until` on.
    pub fn apply(&mut self, stream: &mut Stream, within: Duration, until: u64) -> Result<()> {
        stream.read(within, until, |words, offset| {
            self.advance(offset, Journal::has_enough)?;
            self.run(words)
        })?;
        self.advance(stream.offset(), |_| true)
    }

    /// Notes that all before this offset is gathered, and applies that if any primary `has_enough`.
    fn advance(&mut self, offset: u64, has_enough: fn(&Journal) -> bool) -> Result<()> {
        let pipelines = &mut self.replay.writer.pipelines;
        let (mut is_broken, mut is_due) = (false, false);
        for (lane, began_at) in pipelines.lanes.iter_mut().zip(&self.began_at) {
            let Some(journal) = &mut lane.journal else { continue };
            journal.is_ahead = offset < *began_at;
            is_broken |= journal.is_broken();
            is_due |= has_enough(journal) && !self.is_in_transaction;
        }
        self.at.offset = offset;
        if is_broken {
            self.at.floor = self.at.floor.max(offset);
        } else if !is_due {
            return Ok(());
        }
        let (recorded_at, recorded) = self.all_recorded;
        let is_for_all =
            is_broken || (recorded != offset && recorded_at.elapsed() >= ALL_RECORD_EVERY);
        record(pipelines, &self.at, |journal| {
            !journal.is_ahead && (is_for_all || !journal.is_empty())
        })?;
        if is_for_all {
            self.all_recorded = (Instant::now(), offset);
            if pipelines.evicted_beside_journals()? > self.evicted_keys {
                return give_up(pipelines, "the copy has evicted keys for want of `maxmemory`");
            }
        }
        let mut standing = self.copy.progress.standing();
        standing.applied = Some(Position { history: self.at.history.clone(), offset });
        standing.last_write = self.at.position_of_last_write();
        Ok(())
    }

    fn run(&mut self, words: &[&[u8]]) -> Result<()> {
        let (name, copy) = (upper(words[0]), self.copy);
        match name.as_str() {
            "PING" | "REPLCONF" | "PUBLISH" | "SPUBLISH" | "SCRIPT" | "CLUSTER" => return Ok(()),
            "FUNCTION" if !copy.copies_functions => return Ok(()),
            "MULTI" | "EXEC" => {
                self.is_in_transaction = name == "MULTI";
                return Ok(());
            }
            "SELECT" => {
                self.at.database = words.get(1).and_then(|word| number(word)).unwrap_or(0);
                return Ok(());
            }
            _ => {}
        }
        let leaves_database =
            name == "MOVE" || (name == "COPY" && words.iter().skip(3).any(|word| is(word, "DB")));
        let is_plain = copy.spec.databases.is_none() && !copy.target.is_cluster;
        // SWAPDB would take the positions along.
        if name == "SWAPDB"
            || (leaves_database && !is_plain)
            || refuse_unreplayable(words, is_plain && copy.patterns.is_empty()).is_err()
        {
            return give_up(
                &mut self.replay.writer.pipelines,
                &format!("the source has run a {name} that cannot be replayed"),
            );
        }
        let is_for_all = matches!(name.as_str(), "FLUSHALL" | "FUNCTION");
        let Some(database) = copy.spec.database_for(self.at.database).or(is_for_all.then_some(0))
        else {
            return Ok(());
        };
        let may_cross = copy.target.is_cluster && copy.shard.slots.is_none();
        if !is_for_all && words.len() > 2 && (may_cross || !copy.patterns.is_empty()) {
            self.look_at_keys(&name, words, may_cross)?;
        }
        self.replay.database = database;
        self.at.last_write = Some(self.at.offset + 1);
        self.replay.run(Command { words, at: (copy.now)(), offset: self.at.offset })
    }

    fn look_at_keys(&mut self, name: &str, words: &[&[u8]], may_cross: bool) -> Result<()> {
        let positions = self.replay.table.keys(name, words)?;
        let wanted = || positions.iter().map(|at| words[*at]).filter(|key| self.copy.wants(key));
        if positions.len() < 2 {
            return Ok(());
        }
        if may_cross && wanted().any(|key| key_slot(key) != key_slot(words[positions[0]])) {
            self.copy.progress.standing().cross_slot.insert(name.to_owned());
        }
        if words_of_each_key(name).is_none() && (1..positions.len()).contains(&wanted().count()) {
            let why = format!("the source has run a {name} on keys of which only some are copied");
            return give_up(&mut self.replay.writer.pipelines, &why);
        }
        Ok(())
    }
}
