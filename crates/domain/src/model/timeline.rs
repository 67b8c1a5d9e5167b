//! A timeline: an unbroken piece of one shard's replication stream in the archive.
//!
//! It goes on through failovers as long as the new primary continues it. A gap or a move of slots ends it. Any snapshot
//! whose position lies on it is a base from which it can be replayed. Times are those of arrival at Reeve, in
//! milliseconds since 1970.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::backup::{Position, Storage};
use super::id::{ShardId, TimelineId, TopologyId};
use super::slot::SlotSet;
use super::words::words;

/// How exact a time of arrival has to be.
pub const PRECISION_MS: i64 = 1000;
/// Landmarks of one kind within this time are one, such as the flushes of all shards.
pub const ONE_LANDMARK_MS: i64 = 60_000;
/// An application that flushes all the time must not let a timeline grow without bounds.
const MOST_ENTRIES: usize = 500;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    pub id: TimelineId,
    pub topology: TopologyId,
    pub shard: ShardId,
    /// Empty outside of clusters.
    pub slots: SlotSet,
    pub storage: Storage,
    /// The first offset that it has.
    pub start: u64,
    /// The replication ids that it has had before, each with its last offset.
    pub former_histories: Vec<Position>,
    /// Up to where it is complete.
    pub position: Position,
    /// Where its last segment ends. Nothing was written between that and `position`.
    pub archived: u64,
    /// How often an archiver has taken it over.
    pub session: u32,
    /// The times in which it has all writes, each with a time that is good to [`PRECISION_MS`].
    pub spans: Vec<Span>,
    pub landmarks: Vec<Landmark>,
    /// The names of the commands in it.
    pub commands: BTreeSet<String>,
    pub highest_database: u32,
    /// When anything last arrived, if only a ping.
    pub heard_at: i64,
    pub end: Option<TimelineEnd>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    pub from: i64,
    pub to: i64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineEnd {
    pub at: i64,
    /// Why writes are missing; `None` if it was ended on purpose.
    pub gap: Option<String>,
}

/// Something that people may want to go back before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Landmark {
    pub what: LandmarkKind,
    pub at: i64,
    /// The offset before it.
    pub offset: u64,
}

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum LandmarkKind {
    Flush,
    Failover,
    Restore,
}

words!(LandmarkKind);

/// What a segment has.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Recorded {
    pub writes: u64,
    /// The offset before the first.
    pub first_write: Option<u64>,
    pub landmarks: Vec<Landmark>,
    pub commands: BTreeSet<String>,
    pub highest_database: u32,
    pub moves_slots: bool,
    /// Where a restore of all keys begins.
    pub whole_restore: Option<Landmark>,
}

/// How far an archiver has come since it last told.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Advance {
    pub offset: u64,
    pub has_segment: bool,
    pub recorded: Recorded,
    pub now: i64,
    pub heard_at: i64,
    /// When it attached, and how far its source was then. What lies before that was written at some earlier time.
    pub attached_at: i64,
    pub source_offset: u64,
}

impl Timeline {
    #[must_use]
    pub fn begin(
        id: TimelineId,
        topology: TopologyId,
        (shard, slots): (ShardId, SlotSet),
        storage: Storage,
        position: Position,
    ) -> Self {
        Self {
            id,
            topology,
            shard,
            slots,
            storage,
            start: position.offset,
            former_histories: vec![],
            archived: position.offset,
            position,
            session: 0,
            spans: vec![],
            landmarks: vec![],
            commands: BTreeSet::new(),
            highest_database: 0,
            heard_at: 0,
            end: None,
        }
    }

    /// Whether it continues a snapshot at this position. It may not have come so far yet.
    #[must_use]
    pub fn has(&self, position: &Position) -> bool {
        let is_before =
            |end: &Position| end.history == position.history && position.offset <= end.offset;
        let goes_on = self.end.is_none() && self.position.history == position.history;
        position.offset >= self.start
            && (goes_on || self.former_histories.iter().chain([&self.position]).any(is_before))
    }

    /// The last time up to which it is known to be complete.
    #[must_use]
    pub fn until(&self) -> Option<i64> {
        self.spans.iter().rfind(|span| span.from <= span.to).map(|span| span.to)
    }

    /// A new primary has continued the stream under another id, from `fork` on.
    pub fn note_failover(&mut self, fork: Position, history: String) {
        let at = self.until().unwrap_or(self.heard_at);
        self.note_landmark(Landmark { what: LandmarkKind::Failover, at, offset: fork.offset });
        self.former_histories.push(fork);
        self.position.history = history;
    }

    pub fn advance(&mut self, advance: Advance) {
        let Advance { offset, recorded, now, attached_at, source_offset, .. } = advance;
        let is_late = recorded.first_write.is_some_and(|first| first < source_offset)
            && now - self.heard_at > PRECISION_MS;
        if let Some(last) = self
            .spans
            .last_mut()
            .filter(|last| is_late && last.from <= last.to && last.from < attached_at)
        {
            // The writes that were missed may be from any time since the stream was last heard.
            last.to = last.to.min(self.heard_at).max(last.from);
            self.spans.push(Span { from: i64::MAX, to: i64::MIN });
        }
        if offset >= source_offset {
            match self.spans.last_mut() {
                Some(last) if last.from > last.to => *last = Span { from: now, to: now },
                Some(last) => last.to = now,
                None => self.spans.push(Span { from: now, to: now }),
            }
            self.heard_at = advance.heard_at;
        }
        if self.spans.len() > MOST_ENTRIES {
            self.spans.remove(0);
        }
        self.position.offset = offset;
        if advance.has_segment {
            self.archived = offset;
        }
        recorded.landmarks.into_iter().for_each(|landmark| self.note_landmark(landmark));
        self.commands.extend(
            recorded.commands.into_iter().take(MOST_ENTRIES.saturating_sub(self.commands.len())),
        );
        self.highest_database = self.highest_database.max(recorded.highest_database);
    }

    fn note_landmark(&mut self, new: Landmark) {
        // A flush after a restore is a new accident, however soon it comes.
        let is_same = self
            .landmarks
            .last()
            .is_some_and(|last| last.what == new.what && new.at - last.at < ONE_LANDMARK_MS);
        self.landmarks.extend((!is_same).then_some(new));
        if self.landmarks.len() > MOST_ENTRIES {
            self.landmarks.remove(0);
        }
    }

    /// No state during a restore of all keys is worth having, and the one after it gets a backup of its own.
    pub fn end_before(&mut self, restore: Landmark) {
        self.end_at(restore.at - 1, None);
        self.landmarks.push(restore);
    }

    /// Ends it. Nothing that arrived after `at` can be restored from it.
    pub fn end_at(&mut self, at: i64, gap: Option<String>) {
        self.spans.retain(|span| span.from <= at);
        self.spans.iter_mut().for_each(|span| span.to = span.to.min(at));
        self.landmarks.retain(|landmark| landmark.at <= at);
        self.end = Some(TimelineEnd { at, gap });
    }
}
