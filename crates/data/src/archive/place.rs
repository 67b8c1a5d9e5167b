//! Where a repository is: in a folder or in a bucket.

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt};
use object_store::aws::AmazonS3Builder;
use object_store::client::{HttpClient, HttpConnector};
use object_store::local::LocalFileSystem;
use object_store::prefix::PrefixStore;
use object_store::{ClientOptions, ObjectStore, ObjectStoreExt, RetryConfig};

use crate::{DataError, Result};

/// Callers try again by themselves, and have to be able to tell meanwhile what is wrong.
const GIVE_UP_AFTER: Duration = Duration::from_secs(10);

pub struct Bucket<'a> {
    pub name: &'a str,
    pub prefix: &'a str,
    pub endpoint: Option<&'a str>,
    pub region: Option<&'a str>,
    /// An access key's id and secret. Without them, the environment and the cloud's metadata service are asked.
    pub access_key: Option<(&'a str, &'a str)>,
    /// It decides which addresses are called.
    pub client: reqwest::Client,
}

/// Stores objects as they are.
#[derive(Clone)]
pub struct Place {
    pub(super) store: Arc<dyn ObjectStore>,
    pub(super) folder: Option<PathBuf>,
}

#[derive(Debug)]
struct GivenClient(reqwest::Client);

impl HttpConnector for GivenClient {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.0.clone()))
    }
}

pub(super) fn make_folder(folder: &Path) -> Result<()> {
    let made = DirBuilder::new().recursive(true).mode(0o700).create(folder);
    made.map_err(|error| DataError::Repository(format!("{}: {error}", folder.display())))
}

impl Place {
    pub fn in_folder(folder: &Path) -> Result<Self> {
        make_folder(folder)?;
        let store =
            LocalFileSystem::new_with_prefix(folder)?.with_fsync(true).with_automatic_cleanup(true);
        Ok(Self { store: Arc::new(store), folder: Some(folder.to_owned()) })
    }

    pub fn in_bucket(bucket: Bucket<'_>) -> Result<Self> {
        let mut builder = match bucket.access_key {
            Some((id, secret)) => {
                AmazonS3Builder::new().with_access_key_id(id).with_secret_access_key(secret)
            }
            None => AmazonS3Builder::from_env(),
        };
        if let Some(endpoint) = bucket.endpoint {
            builder = builder.with_endpoint(endpoint).with_allow_http(true);
        }
        if let Some(region) = bucket.region {
            builder = builder.with_region(region);
        }
        let store = builder
            .with_bucket_name(bucket.name)
            .with_retry(RetryConfig {
                max_retries: 3,
                retry_timeout: GIVE_UP_AFTER,
                ..RetryConfig::default()
            })
            .with_http_connector(GivenClient(bucket.client))
            .build()?;
        Ok(Self { store: Arc::new(PrefixStore::new(store, bucket.prefix)), folder: None })
    }

    #[must_use]
    pub fn folder(&self) -> Option<&Path> {
        self.folder.as_deref()
    }

    pub async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<()> {
        Ok(self.store.put(&name.into(), bytes.into()).await.map(drop)?)
    }

    pub async fn get(&self, name: &str) -> Result<Vec<u8>> {
        Ok(self.store.get(&name.into()).await?.bytes().await?.into())
    }

    /// The names and sizes of all objects below a folder.
    pub async fn list(&self, folder: &str) -> Result<Vec<(String, u64)>> {
        let all = self.store.list(Some(&folder.into()));
        Ok(all.map_ok(|object| (object.location.to_string(), object.size)).try_collect().await?)
    }

    /// The folders right below one.
    pub async fn folders(&self, folder: &str) -> Result<Vec<String>> {
        let found = self.store.list_with_delimiter(Some(&folder.into())).await?;
        Ok(found.common_prefixes.iter().map(ToString::to_string).collect())
    }

    pub async fn delete(&self, names: Vec<String>) -> Result<()> {
        let names = futures::stream::iter(names).map(|name| Ok(name.into())).boxed();
        let mut deleted = self.store.delete_stream(names);
        while let Some(one) = deleted.next().await {
            match one.map_err(DataError::from) {
                Ok(_) | Err(DataError::Missing(_)) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Writes, lists, reads and deletes an object below this folder.
    pub async fn probe(&self, folder: &str) -> Result<()> {
        let name = format!("{folder}/probe");
        self.put(&name, name.clone().into()).await?;
        let is_kept =
            self.get(&name).await? == name.as_bytes() && self.list(folder).await?.len() == 1;
        self.delete(vec![name]).await?;
        if is_kept {
            Ok(())
        } else {
            Err(DataError::Repository("it does not give back what was written".to_owned()))
        }
    }
}
