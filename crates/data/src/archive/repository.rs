//! A repository: a place whose objects are compressed and encrypted.

use std::io::{self, Read, Write};
use std::sync::Arc;

use futures::TryStreamExt;
use object_store::{GetResultPayload, ObjectStoreExt, WriteMultipart};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::io::AsyncReadExt;
use tokio::runtime::Handle;
use tokio_util::io::{StreamReader, SyncIoBridge};

use super::MANIFEST;
use super::keys::Keys;
use super::place::Place;
use super::spool::{Sealed, Sealer, Spool};
use crate::{DataError, Result};

const SMALLEST_PART: u64 = 8 << 20;
/// S3 takes 10,000 parts.
const MOST_PARTS: u64 = 9000;
const PARTS_IN_FLIGHT: usize = 3;
/// The version of the layout and of manifests.
const FORMAT: u32 = 1;

#[derive(Clone)]
pub struct Repository {
    pub place: Place,
    pub spool: Spool,
    keys: Arc<Keys>,
    pub(super) runtime: Handle,
}

#[derive(Serialize, serde::Deserialize)]
struct Manifest<T> {
    format: u32,
    content: T,
}

impl Repository {
    /// The spool of a folder has to be on the same file system.
    #[must_use]
    pub fn new(place: Place, spool: Spool, keys: Keys, runtime: Handle) -> Self {
        Self { place, spool, keys: Arc::new(keys), runtime }
    }

    /// The repository with the same keys in another place.
    #[must_use]
    pub fn at(self, place: Place) -> Self {
        Self { place, ..self }
    }

    pub fn begin(&self) -> Result<Sealer> {
        self.spool.begin(&self.keys)
    }

    pub fn seal(&self, bytes: &[u8]) -> Result<Sealed> {
        let mut sealer = self.begin()?;
        sealer.write_all(bytes)?;
        sealer.finish()
    }

    /// Puts an object into the repository. After a failure it can be tried again.
    pub async fn publish(&self, sealed: &Sealed, name: &str) -> Result<()> {
        if let Some(root) = self.place.folder.clone() {
            let (from, to) = (sealed.path.to_path_buf(), root.join(name));
            tokio::task::spawn_blocking(move || Sealed::move_to(&from, &root, &to))
                .await
                .map_err(io::Error::other)??;
            sealed.count_as_stored();
            return Ok(());
        }
        if sealed.stored_bytes <= SMALLEST_PART {
            return self.place.put(name, tokio::fs::read(&sealed.path).await?).await;
        }
        let part = usize::try_from(SMALLEST_PART.max(sealed.stored_bytes / MOST_PARTS))
            .map_err(io::Error::other)?;
        let mut upload = WriteMultipart::new_with_chunk_size(
            self.place.store.put_multipart(&name.into()).await?,
            part,
        );
        let (mut file, mut buffer) = (tokio::fs::File::open(&sealed.path).await?, vec![0; 1 << 20]);
        loop {
            if let Err(error) = upload.wait_for_capacity(PARTS_IN_FLIGHT).await {
                let _ = upload.abort().await;
                return Err(error.into());
            }
            match file.read(&mut buffer).await? {
                0 => return Ok(upload.finish().await.map(drop)?),
                count => upload.write(&buffer[..count]),
            }
        }
    }

    /// Reads an object. This blocks.
    pub fn open(&self, name: &str) -> Result<Box<dyn Read + Send>> {
        let source: Box<dyn Read + Send> =
            match self.runtime.block_on(self.place.store.get(&name.into()))?.payload {
                GetResultPayload::File(file, _) => Box::new(file),
                GetResultPayload::Stream(stream) => {
                    let stream = stream.map_err(|error| io::Error::other(DataError::from(error)));
                    Box::new(SyncIoBridge::new_with_handle(
                        StreamReader::new(stream),
                        self.runtime.clone(),
                    ))
                }
            };
        self.unsealing(source, name)
    }

    /// Reads an object that is still in the spool.
    pub fn open_sealed(&self, sealed: &Sealed) -> Result<Box<dyn Read + Send>> {
        self.unsealing(std::fs::File::open(&sealed.path)?, "the spool")
    }

    fn unsealing<'a>(
        &self,
        source: impl Read + Send + 'a,
        name: &str,
    ) -> Result<Box<dyn Read + Send + 'a>> {
        Ok(Box::new(zstd::Decoder::new(self.keys.decrypting(source, name)?)?))
    }

    pub(super) fn unsealed(&self, stored: &[u8], name: &str) -> Result<Vec<u8>> {
        let mut bytes = Vec::new();
        match self.unsealing(stored, name)?.read_to_end(&mut bytes) {
            Ok(_) => Ok(bytes),
            Err(error) => Err(DataError::Damaged {
                file: name.to_owned(),
                offset: bytes.len() as u64,
                what: error.to_string(),
            }),
        }
    }

    pub async fn write_manifest(
        &self,
        folder: &str,
        content: &(impl Serialize + Sync),
    ) -> Result<()> {
        let json = serde_json::to_vec_pretty(&Manifest { format: FORMAT, content })
            .map_err(io::Error::other)?;
        let sealed = self.seal(&json)?;
        self.publish(&sealed, &format!("{folder}/{MANIFEST}")).await
    }

    pub async fn read_manifest<T: DeserializeOwned>(&self, folder: &str) -> Result<T> {
        let name = format!("{folder}/{MANIFEST}");
        match serde_json::from_slice(&self.unsealed(&self.place.get(&name).await?, &name)?) {
            Ok(Manifest { format: FORMAT, content }) => Ok(content),
            _ => {
                Err(DataError::Unknown { file: name, offset: 0, what: "a later format".to_owned() })
            }
        }
    }

    /// The manifest goes first, so that nothing that is half deleted is ever taken in again.
    pub async fn delete_folder(&self, folder: &str) -> Result<()> {
        self.place.delete(vec![format!("{folder}/{MANIFEST}")]).await?;
        let rest = self.place.list(folder).await?;
        self.place.delete(rest.into_iter().map(|(name, _)| name).collect()).await
    }
}
