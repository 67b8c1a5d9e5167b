//! The thread that follows one shard's stream. It only ever waits for the server and the spool, and leaves the repository
//! and the database to the [archiver](super::archiver).

use std::time::Duration;

use reeve_data::archive::{Repository, Sealed};
use reeve_data::connection::Nodes as _;
use reeve_data::segment::Recorder;
use reeve_data::tap::{Backlog, Follower, Reach};
use reeve_data::{DataError, Result};
use tokio::sync::{mpsc, watch};

use super::dialer::Dialer;
use crate::clock;
use crate::domain::model::backup::Position;
use crate::domain::model::timeline::Advance;
use crate::fleet::Target;

/// With the time to store it, a write is in the repository within a second.
const CUT_AFTER_MS: i64 = 800;
const CUT_AT_BYTES: usize = 8 << 20;
/// How often a shard without writes tells that it has none.
const IDLE_EVERY_MS: i64 = 5000;
const WAKE_EVERY: Duration = Duration::from_secs(1);
const TRY_AGAIN_AFTER: Duration = Duration::from_millis(250);

/// The node to follow, or why there is none.
pub(super) type Source = std::result::Result<Target, String>;

pub(super) enum News {
    /// The stream goes on from `from`. After a failover, that has the new history, and `fork` the end of the old one.
    Attached {
        from: Position,
        fork: Option<Position>,
    },
    Advanced(Advance, Option<Sealed>),
    /// What follows is another timeline.
    Gap(&'static str),
    /// The server begins to keep a stream with its first snapshot.
    AwaitsBase,
    Failed(String),
}

pub(super) struct TapReader {
    pub dialer: Dialer,
    pub repository: Repository,
    pub source: watch::Receiver<Source>,
    pub news: mpsc::UnboundedSender<News>,
    /// Up to where the stream was handed on; `None` before a timeline.
    pub position: Option<Position>,
    /// The newest snapshot, where a new timeline begins if the backlog reaches back to it.
    pub base: watch::Receiver<Option<Position>>,
}

fn now() -> i64 {
    clock::now().timestamp_millis()
}

impl TapReader {
    pub fn run(mut self) -> Result<()> {
        while !self.dialer.stop.is_cancelled() {
            let source = self.source.borrow_and_update().clone();
            if let Err(why) =
                source.and_then(|target| self.follow(target).map_err(|error| error.to_string()))
            {
                self.tell(News::Failed(why));
                std::thread::sleep(TRY_AGAIN_AFTER);
            }
        }
        Ok(())
    }

    fn tell(&self, news: News) {
        if self.news.send(news).is_err() {
            self.dialer.stop.cancel();
        }
    }

    /// Returns when another node is to be followed, or the same one anew.
    fn follow(&mut self, target: Target) -> Result<()> {
        let node = target.address.clone();
        self.dialer.targets = [(node.clone(), target)].into();
        let mut connection = self.dialer.connect(&node)?;
        let backlog = Backlog::of(&mut connection)?;
        match self.position.as_ref().map(|position| backlog.reach(position)) {
            Some(Reach::Gap(why)) => {
                self.position = None;
                self.tell(News::Gap(why));
            }
            Some(Reach::IsBehind) => {
                return Err(DataError::Unsupported(format!("{node} is behind the archive")));
            }
            Some(Reach::Reaches) | None => {}
        }
        let Some(end) = backlog.end() else {
            self.tell(News::AwaitsBase);
            std::thread::sleep(TRY_AGAIN_AFTER);
            return Ok(());
        };
        let base =
            self.base.borrow().clone().filter(|base| {
                base.history == end.history && backlog.reach(base) == Reach::Reaches
            });
        let from = self.position.clone().or(base).unwrap_or_else(|| end.clone());
        let mut recorder = Recorder::new(Follower::attach(connection, &backlog, &from)?);
        let fork = backlog.fork().filter(|_| from.history != end.history);
        let from =
            self.position.insert(Position { history: end.history, offset: from.offset }).clone();
        self.tell(News::Attached { from, fork });
        self.record(&mut recorder, end.offset)
    }

    fn record(&mut self, recorder: &mut Recorder, source_offset: u64) -> Result<()> {
        let attached_at = now();
        let (mut heard_at, mut cut_at, mut has_caught_up) = (attached_at, 0, false);
        loop {
            let segment = recorder.segment();
            let has_writes = !segment.bytes.is_empty();
            let is_urgent = !segment.recorded.landmarks.is_empty()
                || segment.recorded.whole_restore.is_some()
                || segment.bytes.len() >= CUT_AT_BYTES;
            let catches_up = !has_caught_up && recorder.offset() >= source_offset;
            let left = cut_at + if has_writes { CUT_AFTER_MS } else { IDLE_EVERY_MS } - now();
            let is_due = is_urgent || catches_up || !(1..=IDLE_EVERY_MS).contains(&left);
            let received = match (is_due, self.source.has_changed().unwrap_or(true)) {
                (false, false) => recorder
                    .receive(WAKE_EVERY.min(Duration::from_millis(left.unsigned_abs())), now)
                    .map(Some),
                (true, false) => Ok(Some(false)),
                (_, true) => Ok(None),
            };
            heard_at = if matches!(received, Ok(Some(true))) { now() } else { heard_at };
            if is_due || !matches!(received, Ok(Some(_))) {
                // A connection that has failed says nothing of the time since it was last heard.
                cut_at = if received.is_ok() { now() } else { heard_at.max(cut_at) };
                has_caught_up |= catches_up;
                self.hand_on(
                    recorder,
                    Advance {
                        now: cut_at,
                        heard_at,
                        attached_at,
                        source_offset,
                        ..Advance::default()
                    },
                )?;
            }
            if received?.is_none() {
                return Ok(());
            }
        }
    }

    fn hand_on(&mut self, recorder: &mut Recorder, times: Advance) -> Result<()> {
        let (offset, segment) = (recorder.offset(), recorder.cut());
        let sealed = (!segment.bytes.is_empty())
            .then(|| self.repository.seal(&segment.bytes))
            .transpose()?;
        self.position.iter_mut().for_each(|position| position.offset = offset);
        self.tell(News::Advanced(
            Advance { offset, has_segment: sealed.is_some(), recorded: segment.recorded, ..times },
            sealed,
        ));
        Ok(())
    }
}
