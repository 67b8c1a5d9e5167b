//! Pieces of the replication stream, as they are archived.
//!
//! A segment has the stream's writes as they arrived. A line `#MILLISECONDS OFFSET` gives the time of arrival and the
//! offset of the commands after it. Pings and published messages are left out, and no segment ends within a transaction.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::time::Duration;

use reeve_domain::model::backup::STAGING_PREFIX;
use reeve_domain::model::timeline::{Landmark, LandmarkKind, Recorded};

use crate::resp::{is, number, push_command, read_command, upper};
use crate::tap::Follower;
use crate::{DataError, Result};

const NO_WRITES: [&str; 5] = ["PING", "PUBLISH", "SPUBLISH", "REPLCONF", "SCRIPT"];
/// What arrives only while slots move.
const SIGNS_OF_A_MOVE: [&str; 3] = ["RESTORE-ASKING", "CLUSTER", "TRIMSLOTS"];
/// A node that lies must not fill the database with names.
const MOST_NAMES: usize = 500;

#[derive(Debug, Default)]
pub struct Segment {
    pub bytes: Vec<u8>,
    pub recorded: Recorded,
}

/// Cuts what a [`Follower`] receives into segments.
pub struct Recorder {
    follower: Follower,
    /// The usual names of renamed commands, by the server's in upper case.
    usual_names: BTreeMap<String, String>,
    /// What has arrived and is no complete command or transaction yet.
    unread: Vec<u8>,
    /// The bytes of `unread` that are known to be complete commands of an open transaction.
    in_transaction: usize,
    /// The offset before `unread`.
    offset: u64,
    /// The time and offset that the next command has, unless a line says otherwise.
    implied: Option<(i64, u64)>,
    /// Whether the last write was of Reeve's own restore of some keys.
    is_restoring: bool,
    last_name: Vec<u8>,
    segment: Segment,
}

impl Recorder {
    #[must_use]
    pub fn new(follower: Follower) -> Self {
        let renamed = follower.connection.renamed.iter();
        Self {
            usual_names: renamed
                .map(|(usual, own)| (own.to_ascii_uppercase(), usual.clone()))
                .collect(),
            offset: follower.received,
            follower,
            unread: Vec::new(),
            in_transaction: 0,
            implied: None,
            is_restoring: false,
            last_name: Vec::new(),
            segment: Segment::default(),
        }
    }

    /// The offset up to which the stream is in segments.
    #[must_use]
    pub fn offset(&self) -> u64 {
        self.offset
    }

    #[must_use]
    pub fn segment(&self) -> &Segment {
        &self.segment
    }

    pub fn cut(&mut self) -> Segment {
        self.implied = None;
        self.last_name.clear();
        std::mem::take(&mut self.segment)
    }

    /// Waits for more of the stream, and returns whether any came. `now` is in milliseconds since 1970.
    pub fn receive(&mut self, within: Duration, now: impl FnOnce() -> i64) -> Result<bool> {
        if !self.follower.receive(&mut self.unread, within)? {
            return Ok(false);
        }
        let (mut unread, now) = (std::mem::take(&mut self.unread), now());
        let (mut start, mut at, mut words) = (0, self.in_transaction, Vec::new());
        let malformed = |_| {
            DataError::Unsupported(
                "the replication stream has something that is no command".to_owned(),
            )
        };
        while let Some(length) = read_command(&unread[at..], &mut words).map_err(malformed)? {
            let (is_first, name) = (at == start, self.usual_name(words[0]));
            at += length;
            if is_first && !is(name, "MULTI") {
                self.record(&words, &unread[start..at], self.offset, now);
            } else if is(name, "EXEC") {
                let first = self.offset;
                while let Some(length) =
                    read_command(&unread[start..at], &mut words).map_err(malformed)?
                {
                    self.record(&words, &unread[start..start + length], first, now);
                    start += length;
                }
            } else {
                continue;
            }
            start = at;
        }
        self.in_transaction = at - start;
        unread.drain(..start);
        if unread.is_empty() {
            unread.shrink_to(1 << 20);
        }
        self.unread = unread;
        Ok(true)
    }

    fn usual_name<'a>(&'a self, name: &'a [u8]) -> &'a [u8] {
        let usual = (!self.usual_names.is_empty()).then(|| self.usual_names.get(&upper(name)));
        usual.flatten().map_or(name, String::as_bytes)
    }

    /// `first` is the offset before the command's transaction.
    fn record(&mut self, words: &[&[u8]], bytes: &[u8], first: u64, now: i64) {
        let offset = self.offset;
        self.offset += bytes.len() as u64;
        let renamed =
            Some(self.usual_name(words[0])).filter(|usual| *usual != words[0]).map(<[u8]>::to_vec);
        let name = renamed.as_deref().unwrap_or(words[0]);
        if NO_WRITES.iter().any(|other| is(name, other)) {
            return;
        }
        let Segment { bytes: out, recorded } = &mut self.segment;
        if self.implied != Some((now, offset)) {
            let _ = write!(out, "#{now} {offset}\r\n");
        }
        match &renamed {
            Some(usual) => push_command(out, &[&[&usual[..]], &words[1..]].concat()),
            None => out.extend_from_slice(bytes),
        }
        self.implied = renamed.is_none().then_some((now, self.offset));
        recorded.highest_database =
            named_databases(name, words).fold(recorded.highest_database, u32::max);
        if is(name, "SELECT") {
            return;
        }
        if is(name, "MULTI") || is(name, "EXEC") {
            return;
        }
        recorded.writes += 1;
        recorded.first_write.get_or_insert(offset);
        if name != self.last_name {
            name.clone_into(&mut self.last_name);
            recorded.moves_slots |= SIGNS_OF_A_MOVE.iter().any(|other| is(name, other));
            note_name(&mut recorded.commands, name);
        }
        let is_of_restore =
            words.get(1).is_some_and(|key| key.starts_with(STAGING_PREFIX.as_bytes()));
        if is_of_restore
            && is(name, "SET")
            && matches!(words, [_, sign, b""] if sign.ends_with(b":"))
        {
            recorded.whole_restore.get_or_insert(Landmark {
                what: LandmarkKind::Restore,
                at: now,
                offset: first,
            });
        }
        let what = match std::mem::replace(&mut self.is_restoring, is_of_restore) {
            _ if recorded.whole_restore.is_some() => return,
            false if is_of_restore => LandmarkKind::Restore,
            _ if is(name, "FLUSHALL") || is(name, "FLUSHDB") => LandmarkKind::Flush,
            _ => return,
        };
        if recorded.landmarks.iter().all(|earlier| earlier.what != what) {
            recorded.landmarks.push(Landmark { what, at: now, offset: first });
        }
    }
}

fn named_databases<'a>(name: &[u8], words: &'a [&'a [u8]]) -> impl Iterator<Item = u32> + use<'a> {
    let from = match name {
        _ if is(name, "SELECT") || is(name, "SWAPDB") => 1,
        _ if is(name, "MOVE") => 2,
        _ if is(name, "COPY") => 3,
        _ => words.len(),
    };
    words.iter().skip(from).filter_map(|word| number(word))
}

fn note_name(names: &mut BTreeSet<String>, name: &[u8]) {
    if names.len() < MOST_NAMES && name.len() < 64 && name.iter().all(u8::is_ascii_graphic) {
        names.insert(upper(name));
    }
}

/// One archived command.
pub struct Command<'a> {
    pub words: &'a [&'a [u8]],
    /// When it arrived, in milliseconds since 1970.
    pub at: i64,
    /// The offset before it.
    pub offset: u64,
}

/// Calls `each` with the commands of a segment, as long as that returns `true`. Returns whether it did to the end.
pub fn read(
    segment: &[u8],
    file: &str,
    mut each: impl FnMut(Command<'_>) -> Result<bool>,
) -> Result<bool> {
    let (mut rest, mut words, mut place) = (segment, Vec::new(), None);
    while !rest.is_empty() {
        let offset = (segment.len() - rest.len()) as u64;
        let damaged = || DataError::Damaged {
            file: file.to_owned(),
            offset,
            what: "this is no command".to_owned(),
        };
        if let Some(line) = rest.strip_prefix(b"#") {
            let end = line.iter().position(|byte| *byte == b'\n').ok_or_else(damaged)?;
            let mut numbers = line[..end].trim_ascii_end().split(|byte| *byte == b' ');
            place =
                numbers.next().and_then(number::<i64>).zip(numbers.next().and_then(number::<u64>));
            rest = &line[end + 1..];
            continue;
        }
        let length = read_command(rest, &mut words).ok().flatten().ok_or_else(damaged)?;
        let (at, offset) = place.ok_or_else(damaged)?;
        if !each(Command { words: &words, at, offset })? {
            return Ok(false);
        }
        (place, rest) = (Some((at, offset.saturating_add(length as u64))), &rest[length..]);
    }
    Ok(true)
}
