//! A folder on another machine, whose objects can be listed, read and deleted by asking the process that has it.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use futures::future::BoxFuture;
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use object_store::path::Path;
use object_store::{
    CopyOptions, Error, GetOptions, GetResult, GetResultPayload, ListResult, MultipartUpload,
    ObjectMeta, ObjectStore, ObjectStoreExt, PutMultipartOptions, PutOptions, PutPayload,
    PutResult,
};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::place::Place;
use crate::DataError;

const CHUNK_BYTES: usize = 2 << 20;
const CHUNKS_IN_FLIGHT: usize = 4;

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FolderRequest {
    /// Answered with JSON: the names and sizes of the objects below a folder.
    List {
        folder: String,
    },
    /// Answered with JSON: the size, or null if there is no such object.
    Size {
        object: String,
    },
    Read {
        object: String,
        from: u64,
        to: u64,
    },
    Delete {
        object: String,
    },
}

/// Takes a request to the process that has the folder, and returns what [`Place::answer`] gave there.
pub trait FolderRelay: Send + Sync + 'static {
    fn send(&self, request: FolderRequest) -> BoxFuture<'_, Result<Vec<u8>, String>>;
}

impl Place {
    #[must_use]
    pub fn behind_relay(relay: impl FolderRelay) -> Self {
        Self { store: Arc::new(RemoteFolder(Arc::new(relay))), folder: None }
    }

    pub async fn answer(&self, request: FolderRequest) -> crate::Result<Vec<u8>> {
        let json = match request {
            FolderRequest::List { folder } => serde_json::to_vec(&self.list(&folder).await?),
            FolderRequest::Size { object } => match self.store.head(&object.into()).await {
                Err(Error::NotFound { .. }) => serde_json::to_vec(&None::<u64>),
                found => serde_json::to_vec(&found?.size),
            },
            FolderRequest::Read { object, from, to } => {
                return Ok(self.store.get_range(&object.into(), from..to).await?.into());
            }
            FolderRequest::Delete { object } => {
                return self.delete(vec![object]).await.map(|()| vec![]);
            }
        };
        json.map_err(|error| DataError::Repository(error.to_string()))
    }
}

#[derive(Clone)]
struct RemoteFolder(Arc<dyn FolderRelay>);

fn failure(why: impl ToString) -> Error {
    Error::Generic { store: "remote folder", source: why.to_string().into() }
}

fn unsupported<T>() -> object_store::Result<T> {
    Err(failure("only the instance that has the folder can do this"))
}

fn metadata(location: Path, size: u64) -> ObjectMeta {
    let last_modified = chrono::DateTime::UNIX_EPOCH;
    ObjectMeta { location, last_modified, size, e_tag: None, version: None }
}

impl RemoteFolder {
    async fn ask(self, request: FolderRequest) -> object_store::Result<Vec<u8>> {
        self.0.send(request).await.map_err(failure)
    }

    async fn ask_json<T: DeserializeOwned>(
        self,
        request: FolderRequest,
    ) -> object_store::Result<T> {
        serde_json::from_slice(&self.ask(request).await?).map_err(failure)
    }
}

impl fmt::Display for RemoteFolder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("the folder of another instance")
    }
}

impl fmt::Debug for RemoteFolder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

#[async_trait]
impl ObjectStore for RemoteFolder {
    async fn get_opts(
        &self,
        location: &Path,
        options: GetOptions,
    ) -> object_store::Result<GetResult> {
        if options.range.is_some() {
            return unsupported();
        }
        let (folder, object) = (self.clone(), location.to_string());
        let size: Option<u64> =
            self.clone().ask_json(FolderRequest::Size { object: object.clone() }).await?;
        let size = size.ok_or_else(|| Error::NotFound {
            path: object.clone(),
            source: "no such object".into(),
        })?;
        // Each chunk is a task of its own, so that it is collected while the reader is busy with an earlier one.
        let chunks = stream::iter((0..size).step_by(CHUNK_BYTES)).map(move |from| {
            let to = size.min(from.saturating_add(CHUNK_BYTES as u64));
            tokio::spawn(folder.clone().ask(FolderRequest::Read {
                object: object.clone(),
                from,
                to,
            }))
        });
        let chunks =
            chunks.buffered(CHUNKS_IN_FLIGHT).map(|task| Ok(task.map_err(failure)??.into()));
        Ok(GetResult {
            payload: GetResultPayload::Stream(chunks.boxed()),
            meta: metadata(location.clone(), size),
            range: 0..size,
            attributes: object_store::Attributes::default(),
            extensions: object_store::Extensions::default(),
        })
    }

    fn list(&self, prefix: Option<&Path>) -> BoxStream<'static, object_store::Result<ObjectMeta>> {
        let folder = prefix.map(ToString::to_string).unwrap_or_default();
        let objects = self.clone().ask_json::<Vec<(String, u64)>>(FolderRequest::List { folder });
        let each = |(name, size): (String, u64)| Ok::<_, Error>(metadata(name.into(), size));
        let all = stream::once(objects).map_ok(move |objects| stream::iter(objects).map(each));
        all.try_flatten().boxed()
    }

    fn delete_stream(
        &self,
        locations: BoxStream<'static, object_store::Result<Path>>,
    ) -> BoxStream<'static, object_store::Result<Path>> {
        let folder = self.clone();
        let deleted = locations.and_then(move |location| {
            let deleting =
                folder.clone().ask(FolderRequest::Delete { object: location.to_string() });
            async move { deleting.await.map(|_| location) }
        });
        deleted.boxed()
    }

    async fn put_opts(
        &self,
        _: &Path,
        _: PutPayload,
        _: PutOptions,
    ) -> object_store::Result<PutResult> {
        unsupported()
    }

    async fn put_multipart_opts(
        &self,
        _: &Path,
        _: PutMultipartOptions,
    ) -> object_store::Result<Box<dyn MultipartUpload>> {
        unsupported()
    }

    async fn list_with_delimiter(&self, _: Option<&Path>) -> object_store::Result<ListResult> {
        unsupported()
    }

    async fn copy_opts(&self, _: &Path, _: &Path, _: CopyOptions) -> object_store::Result<()> {
        unsupported()
    }
}
