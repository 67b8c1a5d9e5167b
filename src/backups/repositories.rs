//! Opens repositories, and keeps their keys in them.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::path::{Component, Path, PathBuf};
use std::sync::PoisonError;
use std::time::Duration;

use reeve_data::DataError;
use reeve_data::archive::{Bucket, Budget, Keys, Place, Repository, Spool, is_recipient};
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use tokio::runtime::Handle;
use url::Url;
use uuid::Uuid;

use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::clock;
use crate::domain::model::backup::{LOCAL, LocalFolder, Storage};
use crate::domain::model::{FieldError, Refusal};
use crate::domain::webhooks::receiver::Allowed;
use crate::engine::system_tls;
use crate::store::repositories::{RepositorySecrets, RepositorySettings};
use crate::store::secret_key::SecretKeys;

const KEYS: &str = "keys";
const MOST_RECIPIENTS: usize = 20;

fn invalid(field: &str, why: impl Into<String>) -> BackupError {
    Refusal::Invalid(vec![FieldError::new(field, why)]).into()
}

/// The rule is that of webhooks, with a setting of its own.
fn for_repositories(why: &str) -> String {
    why.replace("REEVE_WEBHOOK_", "REEVE_REPOSITORY_").replace("a webhook", "an endpoint")
}

/// Lets a name resolve only to addresses that may be called.
struct AllowedAddresses(Allowed);

impl Resolve for AllowedAddresses {
    fn resolve(&self, name: Name) -> Resolving {
        let allowed = self.0.clone();
        Box::pin(async move {
            let found: Vec<SocketAddr> =
                tokio::net::lookup_host((name.as_str(), 0)).await?.collect();
            found
                .iter()
                .try_for_each(|one| allowed.address(one.ip()))
                .map_err(|why| for_repositories(&why))?;
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

impl Backups {
    pub(super) fn secret_keys(&self) -> Result<&SecretKeys> {
        self.options.secret_keys.as_ref().ok_or(BackupError::NoSecretKey)
    }

    /// Whether the secret key was generated here, and no person has a copy.
    async fn is_secret_key_unsaved(&self) -> Result<bool> {
        Ok(self.options.is_secret_key_generated
            && !self.store().is_sealing_key_fetched(self.secret_keys()?).await?)
    }

    /// Whether what is written to a repository elsewhere would become unreadable with the loss of this machine.
    pub(super) async fn depends_on_unsaved_key(&self, repository: &str) -> Result<bool> {
        if repository == LOCAL || !self.is_secret_key_unsaved().await? {
            return Ok(false);
        }
        let all = self.store().repositories().await?;
        Ok(all.iter().any(|it| it.name == repository && it.settings.recipients.is_empty()))
    }

    #[must_use]
    pub fn local_path(&self) -> PathBuf {
        self.options.data_dir.join("backups")
    }

    /// The id that a file in `local` has, and that other instances find there too if they share the folder.
    pub(super) async fn probe_local_folder(&self) -> Result<Uuid> {
        let folder = match self.local_folder.get() {
            Some(known) => *known,
            None => {
                Place::in_folder(&self.local_path())?;
                let found = read_or_make_id(&self.local_path().join("folder-id"))
                    .map_err(DataError::from)?;
                *self.local_folder.get_or_init(|| found)
            }
        };
        self.store().note_local_folder(self.options.me, folder).await?;
        Ok(folder)
    }

    /// Where this instance puts what goes into a repository.
    pub async fn storage(&self, repository: &str) -> Result<Storage> {
        self.open(repository).await?;
        let folder = self.local_folder.get().filter(|_| repository == LOCAL);
        Ok(Storage {
            is_foreign: false,
            repository: repository.to_owned(),
            folder: folder.map(|id| LocalFolder { id: *id, host: self.options.host.clone() }),
        })
    }

    pub(super) async fn refuse_unshared(&self, repository: &str) -> Result<()> {
        let folders =
            if repository == LOCAL { self.store().local_folders().await? } else { vec![] };
        match folders.iter().find(|(folder, _)| Some(folder) != self.local_folder.get()) {
            Some((_, host)) => Err(BackupError::Impossible(format!(
                "the instance on {host} has another folder `local`: give all instances one REEVE_DATA_DIR on a shared disk, or name another repository"
            ))),
            None => Ok(()),
        }
    }

    /// The folder of another instance is only read and deleted from.
    pub(super) async fn open_storage(&self, storage: &Storage) -> Result<Repository> {
        let repository = self.open(&storage.repository).await?;
        match storage.folder.as_ref().filter(|folder| Some(&folder.id) != self.local_folder.get()) {
            Some(folder) => Ok(repository.at(self.remote_place(folder).await?)),
            None => Ok(repository),
        }
    }

    /// `local` is made when it is first needed.
    pub(super) async fn open(&self, name: &str) -> Result<Repository> {
        let keys = self.secret_keys()?;
        let mut stored = self.store().repository(keys, name).await?;
        if stored.is_none() && name == LOCAL {
            self.save(name, &RepositorySettings::default(), RepositorySecrets::default(), false)
                .await?;
            stored = self.store().repository(keys, name).await?;
        }
        let stored = stored
            .ok_or_else(|| Refusal::NotFound { kind: "repository", name: name.to_owned() })?;
        let opened = || self.opened.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, repository)) = opened().get(name).filter(|(before, _)| *before == stored) {
            return Ok(repository.clone());
        }
        let (place, keys) = (
            self.place(name, &stored.0, &stored.1)?,
            Keys::new(&stored.1.identities, &stored.0.recipients)?,
        );
        if name == LOCAL {
            self.probe_local_folder().await?;
            self.keep_key_file(&place, &stored.1).await?;
            self.measure_local(&place).await?;
        }
        let (folder, budget) = match place.folder() {
            Some(folder) => (
                folder.join(".spool"),
                if name == LOCAL { self.budget.clone() } else { Budget::new(u64::MAX) },
            ),
            None => (self.options.data_dir.join("spool"), self.budget.clone()),
        };
        let repository = Repository::new(
            place,
            Spool::new(folder, self.options.me.to_string(), budget)?,
            keys,
            Handle::current(),
        );
        opened().insert(name.to_owned(), (stored, repository.clone()));
        Ok(repository)
    }

    pub(super) async fn measure_local(&self, place: &Place) -> Result<()> {
        let mut bytes = 0;
        for folder in [reeve_data::archive::BACKUPS, reeve_data::archive::STREAMS] {
            bytes += place.list(folder).await?.iter().map(|(_, size)| size).sum::<u64>();
        }
        self.budget.set_stored(bytes);
        Ok(())
    }

    /// Tries a repository and stores it. One that has the name already is replaced only with `replaces`, and keeps its keys.
    pub async fn save_repository(
        &self,
        name: &str,
        settings: &RepositorySettings,
        secret_access_key: Option<String>,
        replaces: bool,
    ) -> Result<()> {
        if settings.recipients.len() > MOST_RECIPIENTS
            || !settings.recipients.iter().all(|one| is_recipient(one))
        {
            return Err(invalid(
                "/recipients",
                format!("give up to {MOST_RECIPIENTS} public keys of age, which begin with age1"),
            ));
        }
        let stored = self.store().repository(self.secret_keys()?, name).await?;
        let had_no_recipient = stored.as_ref().is_some_and(|it| it.0.recipients.is_empty());
        let secrets = match (stored, replaces) {
            _ if name == LOCAL => return Err(Refusal::NameTaken(name.to_owned()).into()),
            (Some(_), false) => return Err(Refusal::NameTaken(name.to_owned()).into()),
            (None, true) => {
                return Err(Refusal::NotFound { kind: "repository", name: name.to_owned() }.into());
            }
            (Some((before, _)), true) if before.url != settings.url => {
                return Err(invalid(
                    "/url",
                    "its backups lie at the present one: add another repository",
                ));
            }
            (before, _) => RepositorySecrets {
                secret_access_key,
                ..before.map(|(_, secrets)| secrets).unwrap_or_default()
            },
        };
        if settings.recipients.is_empty()
            && !had_no_recipient
            && self.is_secret_key_unsaved().await?
        {
            return Err(invalid(
                "/recipients",
                "only this machine has the secret key, so nobody could open these backups after its loss: run `reeve secret-key` on it (with sudo for the package, or with the server's --embedded) and keep the key elsewhere, or name a recipient",
            ));
        }
        if self.save(name, settings, secrets, replaces).await? {
            Ok(())
        } else {
            Err(Refusal::NameTaken(name.to_owned()).into())
        }
    }

    /// Takes in the keys that the repository has under any of Reeve's secret keys, or else makes one.
    pub(super) async fn save(
        &self,
        name: &str,
        settings: &RepositorySettings,
        mut secrets: RepositorySecrets,
        replaces: bool,
    ) -> Result<bool> {
        let (keys, place) = (self.secret_keys()?, self.place(name, settings, &secrets)?);
        place.probe(&format!("probes/{}", clock::new_id())).await?;
        for (file, _) in place.list(KEYS).await? {
            let wrapped = place.get(&file).await?;
            let Some(mut found) =
                keys.iter().find_map(|key| Keys::unwrapped(&wrapped, &key.passphrase()))
            else {
                continue;
            };
            found.retain(|identity| !secrets.identities.contains(identity));
            secrets.identities.extend(found);
            if secrets.key_file.is_empty() {
                secrets.key_file = file;
            }
        }
        if secrets.identities.is_empty() {
            (secrets.identities, secrets.key_file) =
                (vec![Keys::new_identity()], format!("{KEYS}/{}.age", clock::new_id()));
        }
        self.keep_key_file(&place, &secrets).await?;
        let mut nonce = [0; 12];
        getrandom::fill(&mut nonce).map_err(|error| BackupError::Impossible(error.to_string()))?;
        Ok(self.store().save_repository(keys, name, (settings, &secrets), nonce, replaces).await?)
    }

    /// Sees that the repository's keys are in it, under the secret key that seals now.
    pub(super) async fn keep_key_file(
        &self,
        place: &Place,
        secrets: &RepositorySecrets,
    ) -> Result<()> {
        let passphrase = self.store().sealing_passphrase(self.secret_keys()?).await?;
        let found = match place.get(&secrets.key_file).await {
            Err(DataError::Missing(_)) => None,
            read => Keys::unwrapped(&read?, &passphrase),
        };
        if found
            .is_none_or(|found| !secrets.identities.iter().all(|identity| found.contains(identity)))
        {
            place.put(&secrets.key_file, Keys::wrap(&secrets.identities, &passphrase)?).await?;
        }
        Ok(())
    }

    fn place(
        &self,
        name: &str,
        settings: &RepositorySettings,
        secrets: &RepositorySecrets,
    ) -> Result<Place> {
        if name == LOCAL {
            return Ok(Place::in_folder(&self.local_path())?);
        }
        let form = || invalid("/url", "give s3://BUCKET/PREFIX or file:///FOLDER");
        let url = Url::parse(&settings.url)
            .ok()
            .filter(|url| {
                url.username().is_empty() && url.password().is_none() && url.query().is_none()
            })
            .ok_or_else(form)?;
        match (url.scheme(), url.host_str()) {
            ("file", None) => Ok(Place::in_folder(
                &self.permitted_folder(&url.to_file_path().map_err(|()| form())?)?,
            )?),
            ("s3", Some(bucket))
                if bucket.chars().all(|c| c.is_ascii_alphanumeric() || ".-_".contains(c)) =>
            {
                let endpoint = settings.endpoint.as_deref();
                endpoint
                    .map(|url| self.options.allowed.url(url))
                    .transpose()
                    .map_err(|why| invalid("/endpoint", for_repositories(&why)))?;
                if settings.region.as_ref().is_some_and(|region| {
                    !region.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
                }) {
                    return Err(invalid("/region", "a region looks like eu-central-1"));
                }
                let access_key =
                    settings.access_key_id.as_deref().zip(secrets.secret_access_key.as_deref());
                let (prefix, region) = (url.path().trim_matches('/'), settings.region.as_deref());
                Ok(Place::in_bucket(Bucket {
                    name: bucket,
                    prefix,
                    endpoint,
                    region,
                    access_key,
                    client: self.http_client()?,
                })?)
            }
            _ => Err(form()),
        }
    }

    fn permitted_folder(&self, folder: &Path) -> Result<PathBuf> {
        let is_plain = folder
            .components()
            .all(|part| matches!(part, Component::RootDir | Component::Normal(_)));
        match &self.options.repository_dir {
            Some(root) if is_plain && folder.starts_with(root) => Ok(folder.to_owned()),
            Some(root) => Err(invalid("/url", format!("name a folder below {}", root.display()))),
            None => {
                Err(invalid("/url", "folders lie below REEVE_REPOSITORY_DIR, and that is not set"))
            }
        }
    }

    fn http_client(&self) -> Result<reqwest::Client> {
        let failed = |error: &dyn std::error::Error| BackupError::Impossible(error.to_string());
        let builder = reqwest::Client::builder()
            .tls_backend_preconfigured(system_tls::client_config().map_err(|error| failed(&error))?)
            .dns_resolver(AllowedAddresses(self.options.allowed.clone()))
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .connect_timeout(Duration::from_secs(5))
            // Long enough to send one part of an upload over a slow line.
            .read_timeout(Duration::from_secs(60));
        builder.build().map_err(|error| failed(&error))
    }
}

/// The link makes a complete file appear, and only for the first of several instances.
fn read_or_make_id(file: &Path) -> io::Result<Uuid> {
    if !file.exists() {
        let id = clock::new_id().to_string();
        let draft = file.with_extension(&id);
        std::fs::write(&draft, id)?;
        std::fs::File::open(&draft)?.sync_all()?;
        let linked = std::fs::hard_link(&draft, file);
        std::fs::remove_file(draft)?;
        linked.or_else(|error| {
            if error.kind() == ErrorKind::AlreadyExists { Ok(()) } else { Err(error) }
        })?;
    }
    std::fs::read_to_string(file)?.trim().parse().map_err(io::Error::other)
}
