//! Puts one shard's stream into the repository, segment by segment, and records each in the timeline once it is there.

use std::time::{Duration, Instant};

use reeve_data::archive::{Repository, Sealed, SegmentName, folder_of_timeline};
use tokio::sync::{mpsc, watch};

use super::error::Result;
use super::shared::Backups;
use super::tap_reader::News;
use crate::clock;
use crate::domain::model::backup::Storage;
use crate::domain::model::timeline::{Advance, Timeline};
use crate::domain::model::{LeaseToken, ShardId, SlotSet, TimelineId};

const TRY_AGAIN_AFTER: Duration = Duration::from_secs(1);
/// A scan finds the segments that follow a manifest by itself.
const MANIFEST_EVERY: Duration = Duration::from_mins(5);

/// How an archiver is doing.
#[derive(Debug, Clone, Default)]
pub(super) struct Status {
    /// As the database has it.
    pub timeline: Option<Timeline>,
    pub awaits_base: bool,
    /// Whether its timeline has ended at a restore of all keys.
    pub has_met_restore: bool,
    pub error: Option<String>,
}

pub(super) struct Archiver {
    pub backups: Backups,
    pub lease: LeaseToken,
    pub repository: Repository,
    pub storage: Storage,
    pub shard: (ShardId, SlotSet),
    pub timeline: Option<Timeline>,
    pub status: watch::Sender<Status>,
    /// What the manifest in the repository says apart from the end, and when it was written.
    pub manifest: Option<(Outline, Instant)>,
}

pub(super) type Outline = (usize, Option<i64>, Option<i64>, usize, u32);

fn outline(timeline: &Timeline) -> Outline {
    let (span, landmark) = (
        timeline.spans.last().map(|span| span.from),
        timeline.landmarks.last().map(|landmark| landmark.at),
    );
    (
        timeline.former_histories.len(),
        span,
        landmark,
        timeline.commands.len(),
        timeline.highest_database,
    )
}

impl Archiver {
    /// Returns when slots begin to move, or a restore of all keys does. It may be dropped at any point, since the next one begins at what is recorded.
    pub async fn run(mut self, mut news: mpsc::UnboundedReceiver<News>) {
        if let Some(timeline) = &mut self.timeline {
            timeline.session += 1;
            self.record().await;
        }
        while let Some(next) = news.recv().await {
            match next {
                News::Attached { from, fork } => match (&mut self.timeline, fork) {
                    (Some(timeline), Some(fork)) => timeline.note_failover(fork, from.history),
                    (Some(_), None) => {}
                    (none, _) => {
                        *none = Some(Timeline::begin(
                            TimelineId(clock::new_id()),
                            self.lease.topology,
                            self.shard.clone(),
                            self.storage.clone(),
                            from,
                        ))
                    }
                },
                News::Advanced(advance, _) if advance.recorded.moves_slots => {
                    return self.end(None).await;
                }
                News::Advanced(advance, sealed) => {
                    let has_met_restore = advance.recorded.whole_restore.is_some();
                    self.advance(advance, sealed).await;
                    if has_met_restore {
                        return self.status.send_modify(|status| status.has_met_restore = true);
                    }
                }
                News::Gap(why) => self.end(Some(why.to_owned())).await,
                News::AwaitsBase => self.status.send_modify(|status| status.awaits_base = true),
                News::Failed(why) => self.status.send_modify(|status| status.error = Some(why)),
            }
        }
    }

    async fn advance(&mut self, advance: Advance, sealed: Option<Sealed>) {
        let Some(timeline) = &mut self.timeline else { return };
        if let Some(sealed) = sealed {
            let name = SegmentName {
                from: timeline.archived,
                to: advance.offset,
                session: timeline.session,
            }
            .within(timeline.id);
            while let Err(error) = self.repository.publish(&sealed, &name).await {
                fail(&self.status, &error.into()).await;
            }
        }
        let restore = advance.recorded.whole_restore;
        timeline.advance(advance);
        restore.into_iter().for_each(|restore| timeline.end_before(restore));
        self.record().await;
    }

    async fn end(&mut self, gap: Option<String>) {
        let Some(timeline) = &mut self.timeline else { return };
        // Writes may be missing from the time at which the stream was last heard.
        let at = timeline.until().map_or(timeline.heard_at, |until| {
            if gap.is_some() { until.min(timeline.heard_at) } else { until }
        });
        timeline.end_at(at, gap);
        self.record().await;
        (self.timeline, self.manifest) = (None, None);
    }

    async fn record(&mut self) {
        while let Err(error) = self.try_to_record().await {
            fail(&self.status, &error).await;
        }
        self.status.send_replace(Status {
            timeline: self.timeline.clone(),
            awaits_base: false,
            has_met_restore: false,
            error: None,
        });
    }

    async fn try_to_record(&mut self) -> Result<()> {
        let Some(timeline) = &self.timeline else { return Ok(()) };
        self.backups.store().save_timeline(self.lease, timeline).await?;
        let is_current = self.manifest.is_some_and(|(written, at)| {
            written == outline(timeline) && at.elapsed() < MANIFEST_EVERY
        });
        if !is_current || timeline.end.is_some() {
            self.repository.write_manifest(&folder_of_timeline(timeline.id), timeline).await?;
            self.manifest = Some((outline(timeline), Instant::now()));
        }
        Ok(())
    }
}

async fn fail(status: &watch::Sender<Status>, error: &super::error::BackupError) {
    status.send_modify(|status| status.error = Some(error.words()));
    tokio::time::sleep(TRY_AGAIN_AFTER).await;
}
