//! Where requests and findings meet the task that makes key reports.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::sync::Notify;

use crate::domain::model::TopologyId;
use crate::domain::model::key_report::{KeyReport, ReportedShards};

#[derive(Default)]
pub struct KeyReportDesk {
    /// Told when a report has been asked for.
    pub asked: Notify,
    newest: Mutex<BTreeMap<TopologyId, ReportedShards>>,
}

impl KeyReportDesk {
    pub(super) fn newest(&self) -> MutexGuard<'_, BTreeMap<TopologyId, ReportedShards>> {
        self.newest.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn remember(&self, topology: TopologyId, report: &KeyReport) {
        self.newest().extend(report.reported_shards().map(|shards| (topology, shards)));
    }
}
