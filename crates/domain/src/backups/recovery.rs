//! Which states of a topology can be restored, and from what.

use std::collections::BTreeMap;

use chrono::{DateTime, SecondsFormat, Utc};

use crate::model::backup::{Backup, ShardBackup};
use crate::model::restore::{Replay, Stop};
use crate::model::timeline::{
    Landmark, LandmarkKind, ONE_LANDMARK_MS, PRECISION_MS, Span, Timeline,
};
use crate::model::{FieldError, TimelineId};

/// The backups and timelines of one topology.
#[derive(Debug, Clone, Default)]
pub struct Archive {
    pub backups: Vec<Backup>,
    pub timelines: Vec<Timeline>,
}

/// Landmarks of one kind that several shards had at about the same time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Point {
    pub what: LandmarkKind,
    /// That of the first.
    pub at: i64,
    /// Where each of those shards has it.
    pub offsets: BTreeMap<TimelineId, u64>,
}

/// What a request asks to be restored.
#[derive(Debug, Clone, Copy)]
pub enum Wanted<'a> {
    Newest,
    At(DateTime<Utc>),
    Before(&'a str),
}

/// A backup, and what is replayed on it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Restorable {
    pub backup: Backup,
    /// By the index of the backup's shards.
    pub replays: BTreeMap<u16, (Timeline, Stop)>,
    pub state_of: DateTime<Utc>,
    pub point: Option<LandmarkKind>,
}

#[must_use]
pub fn time(milliseconds: i64) -> DateTime<Utc> {
    DateTime::from_timestamp_millis(milliseconds).unwrap_or_default()
}

#[must_use]
pub fn shown(time: DateTime<Utc>) -> String {
    time.to_rfc3339_opts(SecondsFormat::Secs, true)
}

impl Point {
    #[must_use]
    pub fn id(&self) -> String {
        format!("{}-{}", self.what.as_str(), self.at)
    }
}

impl Restorable {
    #[must_use]
    pub fn of_backup(backup: Backup) -> Self {
        Self { state_of: backup.taken_at, backup, replays: BTreeMap::new(), point: None }
    }

    #[must_use]
    pub fn replays(&self) -> BTreeMap<u16, Replay> {
        self.replays
            .iter()
            .map(|(index, (timeline, stop))| {
                (*index, Replay { timeline: timeline.id, stop: *stop })
            })
            .collect()
    }
}

fn intersection(these: &[Span], those: &[Span]) -> Vec<Span> {
    let pairs = these.iter().flat_map(|one| {
        those
            .iter()
            .map(move |other| Span { from: one.from.max(other.from), to: one.to.min(other.to) })
    });
    pairs.filter(|span| span.from <= span.to).collect()
}

impl Archive {
    /// The good backups, the newest first.
    pub fn good(&self) -> impl Iterator<Item = &Backup> {
        let mut good: Vec<&Backup> =
            self.backups.iter().filter(|backup| backup.is_good()).collect();
        good.sort_by_key(|backup| std::cmp::Reverse(backup.taken_at));
        good.into_iter()
    }

    /// Each shard of a backup with the timeline that continues it; `None` unless all have one.
    #[must_use]
    pub fn continued<'a>(
        &'a self,
        backup: &'a Backup,
    ) -> Option<Vec<(&'a ShardBackup, &'a Timeline)>> {
        let of_shard = |shard: &'a ShardBackup| {
            let (position, slots) =
                (shard.position.as_ref()?, shard.slots.clone().unwrap_or_default());
            let continues = |it: &&Timeline| {
                Some(it.shard) == shard.shard
                    && it.slots == slots
                    && it.storage.repository == backup.storage.repository
                    && it.has(position)
            };
            // After a move of slots, a timeline that has ended may still have the offset.
            Some((
                shard,
                self.timelines.iter().filter(continues).max_by_key(|timeline| timeline.id)?,
            ))
        };
        backup.shards.iter().map(of_shard).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
    }

    /// The times that can be restored from one backup.
    #[must_use]
    pub fn windows_of(&self, backup: &Backup) -> Vec<Span> {
        let Some(shards) = self.continued(backup) else { return vec![] };
        let since = vec![Span { from: backup.taken_at.timestamp_millis(), to: i64::MAX }];
        shards.iter().fold(since, |common, (_, timeline)| intersection(&common, &timeline.spans))
    }

    /// All times that can be restored, the earliest first.
    #[must_use]
    pub fn windows(&self) -> Vec<Span> {
        let mut all: Vec<Span> = self.good().flat_map(|backup| self.windows_of(backup)).collect();
        all.sort_by_key(|span| span.from);
        all.dedup_by(|later, earlier| {
            let overlaps = later.from <= earlier.to;
            earlier.to = if overlaps { earlier.to.max(later.to) } else { earlier.to };
            overlaps
        });
        all
    }

    /// The points before which a state can be restored, the earliest first.
    #[must_use]
    pub fn points(&self) -> Vec<Point> {
        let mut points = self.all_points();
        points.retain(|point| self.before(point).is_some());
        points
    }

    fn all_points(&self) -> Vec<Point> {
        let mut all: Vec<(Landmark, TimelineId)> = self
            .timelines
            .iter()
            .flat_map(|it| it.landmarks.iter().map(|landmark| (*landmark, it.id)))
            .collect();
        all.sort_by_key(|(landmark, _)| landmark.at);
        let mut points: Vec<Point> = Vec::new();
        for (Landmark { what, at, offset }, timeline) in all {
            let recent =
                points.iter_mut().rev().take_while(|point| at - point.at < ONE_LANDMARK_MS);
            // What comes after a restore is a new event.
            let mut recent = recent
                .take_while(|point| point.what == what || point.what != LandmarkKind::Restore);
            match recent
                .find(|point| point.what == what)
                .filter(|point| !point.offsets.contains_key(&timeline))
            {
                Some(point) => _ = point.offsets.insert(timeline, offset),
                None => points.push(Point { what, at, offsets: [(timeline, offset)].into() }),
            }
        }
        points
    }

    /// Each shard that has the point stops at its own offset, which is exact even where it was caught up late.
    fn before(&self, point: &Point) -> Option<Restorable> {
        self.good().find_map(|backup| {
            let stop = |(shard, timeline): (&ShardBackup, &Timeline)| {
                let stop = match point.offsets.get(&timeline.id) {
                    Some(offset) => (shard.position.as_ref()?.offset..=timeline.position.offset)
                        .contains(offset)
                        .then_some(Stop::AtOffset(*offset))?,
                    // All that was written before the point has arrived a moment later or, if it was caught up late, when the next span begins.
                    None => {
                        let at = point.at + PRECISION_MS;
                        let span = timeline.spans.iter().find(|span| span.to >= at)?;
                        (shard.taken_at.timestamp_millis() <= point.at)
                            .then_some(Stop::AtTime(at.max(span.from)))?
                    }
                };
                Some((shard.index, (timeline.clone(), stop)))
            };
            let replays = self.continued(backup)?.into_iter().map(stop).collect::<Option<_>>()?;
            Some(Restorable {
                backup: backup.clone(),
                replays,
                state_of: time(point.at),
                point: Some(point.what),
            })
        })
    }

    fn at(&self, at: i64) -> Option<Restorable> {
        let backup = self.good().find(|backup| {
            self.windows_of(backup).iter().any(|span| (span.from..=span.to).contains(&at))
        })?;
        let replays = self
            .continued(backup)?
            .into_iter()
            .map(|(shard, timeline)| (shard.index, (timeline.clone(), Stop::AtTime(at))));
        Some(Restorable {
            backup: backup.clone(),
            replays: replays.collect(),
            state_of: time(at),
            point: None,
        })
    }

    /// The newest time whose state can be restored.
    #[must_use]
    pub fn restorable_until(&self) -> Option<DateTime<Utc>> {
        let newest = self.good().next().map(|backup| backup.taken_at);
        newest.max(self.windows().last().map(|span| time(span.to)))
    }

    /// A point by its id, or the newest of a kind by the name of that.
    fn point(&self, name: &str) -> Option<Point> {
        self.all_points()
            .into_iter()
            .rfind(|point| point.id() == name || point.what.as_str() == name)
    }

    /// The time that a request asks for, if it names one or a point.
    #[must_use]
    pub fn time_of(&self, wanted: Wanted<'_>) -> Option<DateTime<Utc>> {
        match wanted {
            Wanted::Newest => None,
            Wanted::At(at) => Some(at),
            Wanted::Before(name) => self.point(name).map(|point| time(point.at)),
        }
    }

    pub fn choose(&self, wanted: Wanted<'_>) -> Result<Restorable, FieldError> {
        let Some(newest) = self.good().next() else {
            return Err(FieldError::new(
                "/intent",
                "the topology has no backup that has succeeded; a safety copy has to be named as `backup`",
            ));
        };
        match wanted {
            Wanted::At(at) => self
                .at(at.timestamp_millis())
                .ok_or_else(|| FieldError::new("/intent/at", self.what_else(at))),
            Wanted::Before(name) => match self.point(name) {
                Some(point) => self.before(&point).ok_or_else(|| {
                    FieldError::new("/intent/before", self.what_else(time(point.at)))
                }),
                None if self.timelines.is_empty() => Err(FieldError::new(
                    "/intent/before",
                    format!(
                        "only `backup.continuous` records points: name a backup instead, such as {} of {}",
                        newest.id,
                        shown(newest.taken_at)
                    ),
                )),
                None => Err(FieldError::new(
                    "/intent/before",
                    "the archive has no such point; GET …/recovery lists those that it has",
                )),
            },
            Wanted::Newest => {
                if let Some(flush) =
                    self.points().iter().rfind(|point| point.what == LandmarkKind::Flush)
                {
                    let why = format!(
                        "the topology was flushed at {}, so its newest state may be the accident: name `before` ({}), `at` or `backup`",
                        shown(time(flush.at)),
                        flush.id()
                    );
                    return Err(FieldError::new("/intent", why));
                }
                let streamed = self
                    .windows()
                    .last()
                    .filter(|span| time(span.to) > newest.taken_at)
                    .and_then(|span| self.at(span.to));
                Ok(streamed.unwrap_or_else(|| Restorable::of_backup(newest.clone())))
            }
        }
    }

    /// Names the nearest state that can be restored, an earlier one if there is any.
    fn what_else(&self, at: DateTime<Utc>) -> String {
        let backup = self.good().find(|backup| backup.taken_at <= at);
        let streamed = self.windows().into_iter().map(|span| time(span.to)).rfind(|end| *end <= at);
        let nearest = match (backup, streamed) {
            (backup, Some(end)) if backup.is_none_or(|backup| backup.taken_at < end) => format!(
                "the nearest earlier time is {}",
                end.to_rfc3339_opts(SecondsFormat::Millis, true)
            ),
            (Some(backup), _) => format!(
                "the nearest earlier state is the backup {} of {}",
                backup.id,
                shown(backup.taken_at)
            ),
            (None, _) => self.good().last().map_or_else(
                || "it has no backup".to_owned(),
                |first| {
                    format!(
                        "its earliest state is the backup {} of {}",
                        first.id,
                        shown(first.taken_at)
                    )
                },
            ),
        };
        format!("the archive does not cover {}: {nearest}", shown(at))
    }
}
