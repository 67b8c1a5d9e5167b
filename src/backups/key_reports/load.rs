//! Watches the load of all shards for the same few seconds: writes in their streams, all commands in the keeper's looks.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use reeve_data::DataError;
use reeve_data::connection::Nodes as _;
use reeve_data::report::Writes;
use reeve_data::stream::Stream;
use reeve_data::tap::{Backlog, Follower};

use crate::backups::dialer::Dialer;
use crate::backups::error::BackupError;
use crate::backups::shared::{Backups, on_thread};
use crate::domain::backups::sources::may_be_tapped;
use crate::domain::model::Address;
use crate::domain::model::key_report::KeyReport;
use crate::domain::observed::{Observation, Report};
use crate::engine::leases::Lease;

const HOTTEST: usize = 20;

pub(super) struct Watched {
    index: u16,
    /// `None` where Reeve must not follow the stream.
    node: Option<Address>,
    primary: Address,
}

impl Watched {
    pub fn new(index: u16, node: &Address, own: &Report, primary: &Address) -> Self {
        Self { index, node: may_be_tapped(own).then(|| node.clone()), primary: primary.clone() }
    }
}

fn follow(dialer: &Dialer, node: Option<Address>, spool: PathBuf) -> reeve_data::Result<Stream> {
    let impossible = |why: &str| DataError::Unsupported(why.to_owned());
    let node = node.ok_or_else(|| {
        impossible(
            "it has no replica, and its primary would count Reeve for `min-replicas-to-write`",
        )
    })?;
    let mut connection = dialer.connect(&node)?;
    let backlog = Backlog::of(&mut connection)?;
    let end = backlog.end().ok_or_else(|| impossible("its server keeps no replication stream"))?;
    Stream::begin(Follower::attach(connection, &backlog, &end)?, spool)
}

fn commands_per_second(node: &Address, before: &Observation, after: &Observation) -> Option<f64> {
    let (before, after) = (before.report(node)?, after.report(node)?);
    let commands = after.statistics.commands.checked_sub(before.statistics.commands)?;
    let seconds = (after.observed_at - before.observed_at).as_seconds_f64();
    (seconds > 0.0 && before.run_id == after.run_id).then(|| (commands as f64 / seconds).round())
}

/// The next look; the last one if none comes.
async fn fresh_look(lease: &Lease) -> Option<Arc<Observation>> {
    let last = lease.last_seen()?;
    lease.wake();
    for _ in 0..100 {
        tokio::time::sleep(Duration::from_millis(20)).await;
        if let Some(now) = lease.last_seen().filter(|now| !Arc::ptr_eq(now, &last)) {
            return Some(now);
        }
    }
    Some(last)
}

/// A stream that cannot be followed is a blind spot of the report, and does not fail it.
pub(super) async fn watch(
    backups: &Backups,
    lease: &Lease,
    dialer: &Dialer,
    shards: Vec<Watched>,
    is_cluster: bool,
    report: &mut KeyReport,
) {
    if report.seconds == 0 {
        return report
            .blind_spots
            .push("The load was not watched, so there are no hot keys.".to_owned());
    }
    let (time, before) = (Duration::from_secs(report.seconds.into()), fresh_look(lease).await);
    let mut watches = Vec::new();
    for shard in &shards {
        let (dialer, node, spool, index) = (
            dialer.clone(),
            shard.node.clone(),
            backups.options.data_dir.join("spool"),
            shard.index,
        );
        watches.push(on_thread(move || {
            let writes = Writes::watch(follow(&dialer, node, spool)?, time, is_cluster)?;
            Ok((writes.hottest(index, HOTTEST), writes.busiest_slot()))
        }));
    }
    let (writes, ()) = tokio::join!(futures::future::join_all(watches), tokio::time::sleep(time));
    let looks = before.zip(fresh_look(lease).await);
    for (shard, writes) in shards.iter().zip(writes) {
        let Some(usage) = report.shards.iter_mut().find(|usage| usage.index == shard.index) else {
            continue;
        };
        usage.ops_per_second = looks
            .as_ref()
            .and_then(|(before, after)| commands_per_second(&shard.primary, before, after));
        match writes {
            Ok((hottest, slot)) => {
                report.hottest.extend(hottest);
                usage.busiest_slot = slot;
            }
            Err(error) => report.blind_spots.push(format!(
                "The writes of shard {} are not seen: {}",
                shard.index,
                BackupError::from(error).words()
            )),
        }
    }
    report.hottest.sort_by(|one, other| other.per_second.total_cmp(&one.per_second));
    report.hottest.truncate(HOTTEST);
    report.blind_spots.push("Reads are not seen by key, since they are not replicated. They count in the load of each shard.".to_owned());
}
