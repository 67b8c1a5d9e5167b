//! Lets every instance use what another has in its folder `local`, such as a safety copy.
//!
//! Instances need not be able to reach each other, but all reach PostgreSQL. So requests and answers pass through a table.

use std::time::{Duration, Instant};

use futures::FutureExt;
use futures::future::{BoxFuture, try_join_all};
use reeve_data::archive::{FolderRelay, FolderRequest, Place};
use serde_json::{Value, json};
use uuid::Uuid;

use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::clock;
use crate::domain::model::backup::LocalFolder;
use crate::store::{Store, StoreError, within};

const ANSWERS_WITHIN: Duration = Duration::from_secs(30);
const POLL_WHILE_IDLE: Duration = Duration::from_secs(1);
const POLL_WHILE_BUSY: Duration = Duration::from_millis(20);
/// One request is usually followed by more.
const BUSY_FOR: Duration = Duration::from_secs(5);

struct DatabaseRelay {
    store: Store,
    folder: LocalFolder,
}

impl DatabaseRelay {
    async fn exchange(
        &self,
        request: FolderRequest,
    ) -> std::result::Result<std::result::Result<Vec<u8>, String>, StoreError> {
        let id = clock::new_id();
        self.store.add_folder_request(id, self.folder.id, &json!(request)).await?;
        loop {
            tokio::time::sleep(POLL_WHILE_BUSY).await;
            if let Some(outcome) = self.store.take_folder_answer(id).await? {
                return Ok(outcome);
            }
        }
    }
}

impl FolderRelay for DatabaseRelay {
    fn send(&self, request: FolderRequest) -> BoxFuture<'_, std::result::Result<Vec<u8>, String>> {
        async move {
            let host = &self.folder.host;
            let answered = tokio::time::timeout(ANSWERS_WITHIN, self.exchange(request)).await;
            let answered =
                answered.map_err(|_| format!("the instance on {host} does not answer"))?;
            answered.map_err(|error| error.to_string())?
        }
        .boxed()
    }
}

impl Backups {
    /// The folder of another instance, if that runs.
    pub(super) async fn remote_place(&self, folder: &LocalFolder) -> Result<Place> {
        if self.store().local_folders().await?.iter().all(|(id, _)| *id != folder.id) {
            return Err(BackupError::Impossible(format!(
                "it lies in `local` of the instance on {}, which does not run: start an instance with that REEVE_DATA_DIR",
                folder.host
            )));
        }
        Ok(Place::behind_relay(DatabaseRelay {
            store: self.store().clone(),
            folder: folder.clone(),
        }))
    }

    /// Answers the requests of other instances for this one's folder, from when it has one.
    pub(super) async fn serve_local_folder(self) {
        let mut asked_at = None::<Instant>;
        loop {
            let is_busy = asked_at.is_some_and(|at| at.elapsed() < BUSY_FOR);
            tokio::time::sleep(if is_busy { POLL_WHILE_BUSY } else { POLL_WHILE_IDLE }).await;
            let Some(folder) = self.local_folder.get() else { continue };
            match within(ANSWERS_WITHIN, self.answer_requests(*folder)).await {
                Ok(0) => {}
                Ok(_) => asked_at = Some(Instant::now()),
                Err(error) => tracing::debug!(%error, "requests for the folder `local` wait"),
            }
        }
    }

    /// Returns how many there were.
    async fn answer_requests(&self, folder: Uuid) -> std::result::Result<usize, StoreError> {
        let mut answers = Vec::new();
        for (id, request) in self.store().open_folder_requests(folder).await? {
            answers.push(async move {
                let outcome = self.answer(request).await.map_err(|error| error.words());
                self.store().answer_folder_request(id, &outcome).await
            });
        }
        Ok(try_join_all(answers).await?.len())
    }

    async fn answer(&self, request: Value) -> Result<Vec<u8>> {
        let request: FolderRequest = serde_json::from_value(request)
            .map_err(|error| BackupError::Impossible(error.to_string()))?;
        let frees_room = matches!(request, FolderRequest::Delete { .. });
        let place = Place::in_folder(&self.local_path())?;
        let answer = place.answer(request).await?;
        if frees_room {
            self.measure_local(&place).await?;
        }
        Ok(answer)
    }
}
