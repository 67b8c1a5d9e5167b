//! What handlers share.

use std::sync::Arc;

use metrics_exporter_prometheus::PrometheusHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::backups::Backups;
use crate::domain::model::approval::ApprovalLabel;
use crate::engine::Engine;

/// The state of the service, as handlers and middleware get it.
#[derive(Clone)]
pub struct AppState {
    pub engine: Arc<Engine>,
    pub backups: Backups,
    pub metrics: PrometheusHandle,
    /// The digest of the token that is for `/metrics` alone.
    pub metrics_token: Option<Arc<[u8]>>,
    /// Whether `/metrics` needs no token.
    pub metrics_open: bool,
    /// Whether the discovery port speaks TLS.
    pub discovery_speaks_tls: bool,
    /// Changes of topologies with this label take two people.
    pub approval_label: Option<Arc<ApprovalLabel>>,
    /// Is cancelled when the process is to stop, and ends streams then.
    pub stop: CancellationToken,
    /// Requests that are carried out to their end even if their client hangs up. The process waits
    /// for them before it stops.
    pub tasks: TaskTracker,
}
