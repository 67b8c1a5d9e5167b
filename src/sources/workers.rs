//! The thread that copies one shard of a source, started again after each failure.

use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{Sender, channel};
use std::time::{Duration, Instant};

use reeve_data::writer::Target;
use reeve_data::writer::copy::{CompareOrder, Past, Progress, ShardCopy, Standing, keep_copy};
use tokio::task::JoinHandle;
use tokio_util::sync::DropGuard;

use super::access::SourceNodes;
use super::error::CopyError;
use crate::backups::{Dialer, on_thread};
use crate::clock;
use crate::domain::model::key_pattern::KeyPatterns;
use crate::domain::model::source::SourceShard;
use crate::domain::observed::marks::CopyMark;

/// A worker that is stopped between two commands leaves its keys at a position.
const ENDS_WITHIN: Duration = Duration::from_secs(2);
/// More than this is applied before a worker turns to another node, whose backlog may not have it.
const FEW_BYTES: u64 = 64 << 10;
const LONGEST_REST: Duration = Duration::from_mins(5);

/// What all workers of a copy write to.
pub struct Destination {
    pub copy: CopyMark,
    pub target: Target,
    /// Logs in as the user that may write.
    pub dialer: Dialer,
}

struct Running {
    orders: Sender<CompareOrder>,
    task: JoinHandle<reeve_data::Result<()>>,
    stop: DropGuard,
    began: Instant,
}

pub struct Worker {
    pub shard: SourceShard,
    pub progress: Arc<Progress>,
    /// Why the last attempt ended. It stays until another follows.
    pub failure: Option<String>,
    running: Option<Running>,
    rests_until: Instant,
    /// How long it rested after the last full sync that came to nothing. Each one forks a server.
    rest: Duration,
}

impl Worker {
    pub fn new(shard: SourceShard) -> Self {
        Self {
            shard,
            progress: Arc::default(),
            failure: None,
            running: None,
            rests_until: Instant::now(),
            rest: Duration::ZERO,
        }
    }

    pub fn standing(&self) -> Standing {
        self.progress.standing().clone()
    }

    pub fn is_running(&self) -> bool {
        self.running.as_ref().is_some_and(|running| !running.task.is_finished())
    }

    pub fn is_following(&self) -> bool {
        let standing = self.progress.standing();
        self.is_running()
            && (standing.applied.is_some() || standing.scanned_at.is_some())
            && !standing.is_copying
    }

    pub fn order(&self, order: CompareOrder) {
        // An order that nobody takes is dropped, which its sender notices.

        if let Some(running) = &self.running {
            let _ = running.orders.send(order);
        }
    }

    pub async fn stop(&mut self) {
        let was_following = self.is_following();
        let Some(Running { orders, mut task, stop, .. }) = self.running.take() else { return };
        drop(orders);
        if !was_following || tokio::time::timeout(ENDS_WITHIN, &mut task).await.is_err() {
            drop(stop);
            let _ = task.await;
        }
    }

    pub async fn note_failure(&mut self) {
        if self.is_following() {
            self.failure = None;
        }
        let Some(Running { task, began, .. }) =
            self.running.take_if(|running| running.task.is_finished())
        else {
            return;
        };
        let failure =
            task.await.ok().and_then(Result::err).map(|error| CopyError::from(error).words());
        if failure != self.failure {
            tracing::info!(primary = %self.shard.primary, error = failure, "the copy of a source is interrupted");
        }
        self.failure = failure;
        let was_in_vain = self.standing().has_synced && began.elapsed() < LONGEST_REST;
        self.rest = if was_in_vain {
            (self.rest * 2 + Duration::from_secs(1)).min(LONGEST_REST)
        } else {
            self.rest / 2
        };
        self.rests_until = Instant::now() + if was_in_vain { self.rest } else { Duration::ZERO };
    }

    /// Has it run on the shard as that is now.
    pub async fn keep_running(
        &mut self,
        shard: &SourceShard,
        source: &SourceNodes,
        to: &Arc<Destination>,
        past: Past,
        spool: &Path,
    ) {
        let is_cut_off = self
            .standing()
            .tapped
            .is_some_and(|tapped| shard.members().all(|node| *node != tapped));
        if shard.primary != self.shard.primary || is_cut_off {
            if self.is_running() && self.standing().unapplied > FEW_BYTES {
                return;
            }
            self.stop().await;
        }
        self.shard = shard.clone();
        if self.running.is_some() || Instant::now() < self.rests_until {
            return;
        }
        self.progress = Arc::default();
        let (stop, (orders, received)) = (to.dialer.stop.child_token(), channel());
        let (mut source, nodes) =
            (source.clone(), Dialer { stop: stop.clone(), ..to.dialer.clone() });
        source.stop = stop.clone();
        let (to, shard, progress, spool) =
            (to.clone(), shard.clone(), self.progress.clone(), spool.to_owned());
        let task = tokio::spawn(on_thread(move || {
            let copy = ShardCopy {
                copy: &to.copy.id(),
                spec: &to.copy.source,
                patterns: KeyPatterns(to.copy.source.keys.clone()),
                shard: &shard,
                source: &source,
                target: &to.target,
                nodes: &nodes,
                copies_functions: to.copy.copies_functions,
                past: &past,
                spool,
                now: || clock::now().timestamp_millis(),
                progress: &progress,
            };
            keep_copy(&copy, &received)
        }));
        self.running =
            Some(Running { orders, task, stop: stop.drop_guard(), began: Instant::now() });
    }
}
