//! What all work on backups in one process shares.

use std::collections::HashMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock};

use reeve_data::DataError;
use reeve_data::archive::{Budget, Repository};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::key_report_desk::KeyReportDesk;
use crate::domain::backups::schedule::BackupStanding;
use crate::domain::model::{InstanceId, TopologyId};
use crate::domain::webhooks::receiver::Allowed;
use crate::fleet::Fleet;
use crate::store::Store;
use crate::store::repositories::{RepositorySecrets, RepositorySettings};
use crate::store::secret_key::SecretKeys;

pub struct Options {
    pub store: Store,
    pub fleet: Arc<dyn Fleet>,
    pub secret_keys: Option<SecretKeys>,
    /// Whether Reeve or its package made the secret key, rather than a person.
    pub is_secret_key_generated: bool,
    pub me: InstanceId,
    pub host: String,
    /// It has the repository `local` and the spool.
    pub data_dir: PathBuf,
    /// How many bytes those two may take together.
    pub budget: u64,
    /// The folder below which other repositories may lie.
    pub repository_dir: Option<PathBuf>,
    /// The addresses that are not public, and that endpoints may have.
    pub allowed: Allowed,
    pub stop: CancellationToken,
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Backups(Arc<Shared>);

type OpenedFrom = (RepositorySettings, RepositorySecrets);

pub struct Shared {
    pub(super) options: Options,
    pub(super) budget: Arc<Budget>,
    pub(super) local_folder: OnceLock<Uuid>,
    pub key_reports: KeyReportDesk,
    /// Each with what it was opened from.
    pub(super) opened: Mutex<HashMap<String, (OpenedFrom, Repository)>>,
    pub(super) standings: Mutex<HashMap<TopologyId, BackupStanding>>,
}

impl Backups {
    #[must_use]
    pub fn new(options: Options) -> Self {
        let budget = Budget::new(options.budget);
        Self(Arc::new(Shared {
            options,
            budget,
            local_folder: OnceLock::new(),
            key_reports: KeyReportDesk::default(),
            opened: Mutex::default(),
            standings: Mutex::default(),
        }))
    }

    pub(super) fn store(&self) -> &Store {
        &self.options.store
    }
}

impl std::ops::Deref for Backups {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        &self.0
    }
}

/// Runs blocking work. Not in tokio's pool, which a thousand streams would fill, so that no host name was resolved.
pub(crate) fn on_thread<T: Send + 'static>(
    work: impl FnOnce() -> reeve_data::Result<T> + Send + 'static,
) -> impl Future<Output = reeve_data::Result<T>> {
    let (done, outcome) = tokio::sync::oneshot::channel();
    let started = std::thread::Builder::new()
        .name("data".to_owned())
        .spawn(move || done.send(work()).is_ok());
    async move {
        started?;
        outcome.await.unwrap_or_else(|_| {
            Err(DataError::Unsupported("the failure is in Reeve; its log says more".to_owned()))
        })
    }
}
