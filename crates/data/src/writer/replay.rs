//! Replays the archived commands of one shard.

use std::borrow::Cow;

use reeve_domain::model::slot::key_slot;

use super::commands::{CommandTable, words_of_each_key};
use super::expiries::shifted;
use super::finish::delete_where;
use super::names::is_staged;
use super::values::Writer;
use crate::rdb::encoding::FOOTER;
use crate::rdb::{Format, Key, Kind, RdbReader};
use crate::resp::{is, number, upper};
use crate::segment::Command;
use crate::{DataError, Result};

pub(super) struct Replay<'r, 'w> {
    pub writer: &'r mut Writer<'w>,
    pub table: CommandTable,
    pub database: u32,
    /// Whether a key is restored, or needed for one that is.
    pub wants: &'r dyn Fn(&[u8]) -> bool,
    /// The libraries of all shards are loaded, but only one shard deletes any: a second time would fail.
    pub replays_functions: bool,
}

fn unsupported(why: &str) -> DataError {
    DataError::Unsupported(format!(
        "the archive has {why}: restore to an earlier time, or all keys into a topology of the same mode"
    ))
}

/// Refuses a command that would not do again what it did. `is_plain` is whether all keys go to one node under their own names.
pub fn refuse_unreplayable(words: &[&[u8]], is_plain: bool) -> Result<()> {
    let is_any = |names: &[&str]| names.iter().any(|name| is(words[0], name));
    if is_any(&["EVAL", "EVALSHA"]) {
        let why = "the archive has a script instead of its writes, as under `lua-replicate-commands no`: restore to an earlier time";
        return Err(DataError::Unsupported(why.to_owned()));
    }
    Err(unsupported(if is_any(&["TRIMSLOTS", "SFLUSH"]) {
        "a deletion of whole slots"
    } else if !is_plain && is_any(&["SWAPDB"]) {
        "a SWAPDB"
    } else if !is_plain
        && is_any(&["SORT"])
        && words.iter().skip(2).any(|word| word.contains(&b'*'))
    {
        "a SORT by other keys"
    } else {
        return Ok(());
    }))
}

impl Replay<'_, '_> {
    pub fn run(&mut self, Command { words, at, .. }: Command<'_>) -> Result<()> {
        let (name, is_whole) = (upper(words[0]), !self.writer.names.are_staged);
        refuse_unreplayable(words, is_whole && !self.writer.pipelines.target.is_cluster)?;
        match name.as_str() {
            "SELECT" => self.database = words.get(1).and_then(|word| number(word)).unwrap_or(0),
            // No client sees the keys yet.
            "MULTI" | "EXEC" => {}
            "FLUSHALL" => self.flush(None)?,
            "FLUSHDB" => self.flush(Some(self.database))?,
            "SWAPDB" => self.writer.pipelines.lanes[0].push(self.database, words)?,
            "FUNCTION" if is_whole && words.get(1).is_some_and(|verb| is(verb, "LOAD")) => {
                let load = [&b"FUNCTION"[..], b"LOAD", b"REPLACE", words[words.len() - 1]];
                self.writer.pipelines.lanes.iter_mut().try_for_each(|lane| lane.push(0, &load))?;
            }
            "FUNCTION" if self.replays_functions => {
                self.writer.pipelines.lanes.iter_mut().try_for_each(|lane| lane.push(0, words))?
            }
            "FUNCTION" | "CLUSTER" => {}

            "RESTORE" | "RESTORE-ASKING" => self.restore(words, at)?,
            name => match shifted(name, words, at, self.writer.shift) {
                Some(changed) => {
                    self.writer.holds_fields_back |= name.starts_with('H');
                    self.write(
                        &upper(&changed[0]),
                        &changed.iter().map(Vec::as_slice).collect::<Vec<_>>(),
                    )?;
                }
                None => self.write(name, words)?,
            },
        }
        Ok(())
    }

    fn write(&mut self, name: &str, words: &[&[u8]]) -> Result<()> {
        if let Some(width) = words_of_each_key(name).filter(|width| words.len() > width + 1) {
            return words[1..]
                .chunks_exact(width)
                .try_for_each(|own| self.write(name, &[&words[..1], own].concat()));
        }
        let positions = self.table.keys(name, words)?;
        if !positions.iter().any(|at| (self.wants)(words[*at])) {
            return Ok(());
        }
        let names = self.writer.names;
        let staged: Vec<Cow<'_, [u8]>> = positions.iter().map(|at| names.of(words[*at])).collect();
        let mut words: Vec<&[u8]> = words.to_vec();
        positions.iter().zip(&staged).for_each(|(at, name)| words[*at] = name);
        if self.writer.pipelines.target.is_cluster
            && staged[1..].iter().any(|name| key_slot(name) != key_slot(&staged[0]))
        {
            return self.writer.run_across_slots(self.database, &words, &positions);
        }
        self.writer.pipelines.lane(&staged[0]).push(self.database, &words)
    }

    /// Its payload may need a conversion, like any value of a snapshot.
    fn restore(&mut self, words: &[&[u8]], arrived_at: i64) -> Result<()> {
        let [_, name, time, payload, options @ ..] = words else {
            return Err(unsupported("a broken RESTORE"));
        };
        let Some(([kind, value @ ..], footer)) = payload.split_last_chunk::<FOOTER>() else {
            return Err(unsupported("a broken RESTORE"));
        };
        if !(self.wants)(name) {
            return Ok(());
        }
        let origin = if options.iter().any(|option| is(option, "ABSTTL")) { 0 } else { arrived_at };
        let expires_at =
            number::<i64>(time).filter(|time| *time > 0).map(|time| time.saturating_add(origin));
        let format = Format(u16::from_le_bytes([footer[0], footer[1]]));
        let mut reader = RdbReader::of_value(Box::new(value), "the payload of a RESTORE", format);
        self.writer.write(
            &Key { database: self.database, name: name.to_vec(), expires_at },
            Kind::of(*kind, format),
            &mut reader,
        )
    }

    /// Deletes only what was written for this shard: the target may have other shards' keys, or its own.
    fn flush(&mut self, only: Option<u32>) -> Result<()> {
        let (names, wants) = (self.writer.names, self.wants);
        // Other shards may have stand-ins there just now.
        let is_own =
            |name: &[u8]| names.key_of(name).is_some_and(|key| wants(key) && !is_staged(key));
        delete_where(&mut self.writer.pipelines, &names.pattern(), |database, name| {
            only.is_none_or(|only| only == database) && is_own(name)
        })
    }
}
