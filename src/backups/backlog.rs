//! Sizes the replication backlog of a topology's members for a minute of writes, while its stream is archived.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};

use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::domain::backups::sources::larger_backlog;
use crate::domain::gate::Harmless;
use crate::domain::model::{Address, Spec};
use crate::domain::observed::{BacklogMark, Mark, MarkKind, Observation, ShardState};
use crate::engine::leases::Lease;
use crate::engine::logins::Logins;

const SETTING: &str = "repl-backlog-size";
const MEASURED_OVER_SECONDS: i64 = 2;

/// When each primary was at which offset.
#[derive(Default)]
pub(super) struct WriteRates(BTreeMap<Address, (DateTime<Utc>, u64)>);

impl WriteRates {
    /// The members whose backlog should grow, with its present and its new size. A spec that names the setting decides.
    pub fn too_small(
        &mut self,
        spec: &Spec,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Vec<(Address, u64, u64)> {
        let mut all = Vec::new();
        for state in shards.iter().filter(|_| !spec.settings().contains_key(SETTING)) {
            let Some((primary, report)) =
                state.primary.settled().and_then(|node| Some((node, seen.report(node)?)))
            else {
                continue;
            };
            let now = (report.observed_at, report.replication.offset);
            let before = self.0.entry(primary.clone()).or_insert(now);
            let seconds = (now.0 - before.0).num_seconds();
            if seconds < MEASURED_OVER_SECONDS {
                continue;
            }
            let rate =
                now.1.saturating_sub(std::mem::replace(before, now).1) / seconds.unsigned_abs();
            let members =
                state.shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)));
            all.extend(members.filter_map(|(node, it)| {
                Some((node.clone(), it.statistics.backlog_bytes, larger_backlog(it, rate)?))
            }));
        }
        all
    }
}

impl Backups {
    async fn set_backlog(&self, node: &Address, bytes: u64, logins: &Logins) -> Result<()> {
        let setting = async {
            self.options
                .fleet
                .open_client(&logins.target(node))
                .await?
                .ask(Harmless::SetBacklogSize.with(&[bytes.to_string()]), Duration::from_secs(2))
                .await
        };
        setting.await.map(drop).map_err(|error| BackupError::Impossible(error.to_string()))
    }

    pub(super) async fn grow_backlog(
        &self,
        lease: &Lease,
        logins: &Logins,
        (node, original, bytes): (Address, u64, u64),
    ) -> Result<()> {
        self.store()
            .add_marks(
                lease.token,
                &[Mark { node: node.clone(), what: MarkKind::Backlog(BacklogMark { original }) }],
            )
            .await?;
        self.set_backlog(&node, bytes, logins).await
    }

    /// Gives the nodes their own sizes back, unless the spec names one by now.
    pub(super) async fn reset_backlogs(
        &self,
        lease: &Lease,
        logins: &Logins,
        spec: &Spec,
    ) -> Result<()> {
        for mark in self.store().marks(lease.token.topology).await? {
            let MarkKind::Backlog(BacklogMark { original }) = mark.what else { continue };
            if !spec.settings().contains_key(SETTING) {
                self.set_backlog(&mark.node, original, logins).await?;
            }
            self.store().clear_marks(lease.token, &[mark]).await?;
            lease.note_outdated();
        }
        Ok(())
    }
}
