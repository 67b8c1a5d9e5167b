//! `reeve database backup`: the whole database in one file.

use std::ffi::OsString;
use std::fmt::{self, Display, Formatter};
use std::fs::{self, File};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use super::postgres_client::{Client, ClientError};
use crate::domain::model::size::size;
use crate::store::StoreError;
use crate::store::examine::{Contents, Examined};

#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    #[error("the database (REEVE_DATABASE_URL, or the private one) cannot be used: {0}")]
    Store(#[from] StoreError),
    #[error("the database {0} has no tables of Reeve: there is nothing to keep")]
    NotOurs(String),
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("{} cannot be written: {source}{}", path.display(), advice_on(source))]
    File { path: PathBuf, source: std::io::Error },
}

fn advice_on(error: &std::io::Error) -> &'static str {
    match error.kind() {
        std::io::ErrorKind::PermissionDenied => {
            ". Name a folder that Reeve's user may write to, such as /var/tmp: the package runs this command as the service's user, also for root"
        }
        _ => "",
    }
}

/// A summary of a written backup.
#[derive(Debug)]
pub struct Backup {
    pub bytes: u64,
    pub contents: Contents,
}

impl Display for Backup {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Contents { newest_event, newest_at, .. } = &self.contents;
        write!(f, "{}: {}", size(self.bytes), self.contents.topologies())?;
        if let Some(at) = newest_at {
            write!(f, ", and all events up to {newest_event} ({})", at.format("%F %T UTC"))?;
        }
        write!(
            f,
            "\nREEVE_SECRET_KEY is not in it. Keep it elsewhere: without it, the stored passwords are lost."
        )
    }
}

/// Writes a backup that only its owner can read. A file of that name is replaced when the new one is complete.
pub async fn write(url: &str, file: &Path) -> Result<Backup, BackupError> {
    let failed = |source| BackupError::File { path: file.to_owned(), source };
    // The finished backup is renamed to `file`, which would replace a pipe or a device.
    if fs::metadata(file).is_ok_and(|found| !found.is_file())
        || file.parent() == Some(Path::new("/dev"))
    {
        return Err(failed(std::io::Error::other(
            "it is no regular file; name one, such as reeve.dump",
        )));
    }
    let mut database = Examined::connect(url).await?;
    let server = database.server().await?;
    if database.schema().await?.is_none() {
        return Err(BackupError::NotOurs(server.database));
    }
    let client = Client::find("pg_dump", url, server.major)?;
    let contents = database.contents().await?;
    let part = with_ending(file, ".part");
    // An interrupted backup may have left this file.
    let _ = fs::remove_file(&part);
    let written = File::options().write(true).create_new(true).mode(0o600).open(&part);
    let written = written.map_err(failed)?;
    let output = written.try_clone().map_err(failed)?;
    let arguments = ["--format=custom", "--no-owner", "--no-privileges"];
    let done = client.run(&arguments, output.into()).await.map_err(BackupError::from);
    let done = done.and_then(|_| written.sync_all().map_err(failed));
    if let Err(error) = done.and_then(|()| fs::rename(&part, file).map_err(failed)) {
        let _ = fs::remove_file(&part);
        return Err(error);
    }
    let bytes = written.metadata().map_err(failed)?.len();
    Ok(Backup { bytes, contents })
}

fn with_ending(file: &Path, ending: &str) -> PathBuf {
    let mut name = OsString::from(file);
    name.push(ending);
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_a_regular_file_is_replaced() {
        let error = write("no database is asked", &std::env::temp_dir()).await.unwrap_err();
        assert!(error.to_string().contains("no regular file"), "{error}");
    }
}
