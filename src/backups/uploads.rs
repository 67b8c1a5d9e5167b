//! Makes a backup of RDB files that somebody brings.

use std::io::{self, Read};

use reeve_data::DataError;
use reeve_data::archive::{Repository, Sealed, folder_of_backup};
use reeve_data::rdb::{RdbReader, inspect};
use tokio::io::AsyncRead;
use tokio_util::io::SyncIoBridge;

use super::checking::read_back;
use super::error::Result;
use super::shared::{Backups, on_thread};
use crate::domain::model::backup::{Backup, ShardBackup};
use crate::domain::model::{FieldError, Refusal};

/// A cluster has at most so many shards.
const MOST_FILES: usize = 1000;

struct File {
    sealed: Sealed,
    version: String,
    memory_bytes: Option<u64>,
}

/// The files follow each other, and each ends by itself. Their ends are known only when all is parsed.
fn split(repository: &Repository, mut body: impl Read) -> reeve_data::Result<Vec<File>> {
    let mut all = repository.begin()?;
    io::copy(&mut body, &mut all)?;
    let all = all.finish()?;
    let (mut reader, mut found) =
        (RdbReader::new(repository.open_sealed(&all)?, "the upload")?, Vec::new());
    loop {
        let end = inspect(&mut reader)?.end;
        let valkey = reader.field("valkey-ver").map(|version| format!("Valkey {version}"));
        let version =
            valkey.or(reader.field("redis-ver").map(|version| format!("Redis {version}")));
        found.push((
            end,
            version.unwrap_or_default().replace(char::is_control, ""),
            reader.field("used-mem").and_then(|bytes| bytes.parse().ok()),
        ));
        if !reader.begin_next_file()? {
            break;
        }
        if found.len() == MOST_FILES {
            return Err(DataError::Damaged {
                file: "the upload".to_owned(),
                offset: end,
                what: format!("it has more than {MOST_FILES} files"),
            });
        }
    }
    if let [(_, version, memory_bytes)] = &found[..] {
        return Ok(vec![File {
            sealed: all,
            version: version.clone(),
            memory_bytes: *memory_bytes,
        }]);
    }
    let (mut source, mut start) = (repository.open_sealed(&all)?, 0);
    let one = |(end, version, memory_bytes)| {
        let mut file = repository.begin()?;
        io::copy(&mut source.by_ref().take(end - std::mem::replace(&mut start, end)), &mut file)?;
        Ok(File { sealed: file.finish()?, version, memory_bytes })
    };
    found.into_iter().map(one).collect()
}

impl Backups {
    /// Nothing is stored unless all files are sound.
    pub async fn upload(
        &self,
        mut backup: Backup,
        body: impl AsyncRead + Unpin + Send + 'static,
    ) -> Result<Backup> {
        let (repository, body) =
            (self.open(&backup.storage.repository).await?, SyncIoBridge::new(body));
        let for_thread = repository.clone();
        let files = match on_thread(move || split(&for_thread, body)).await {
            Err(damage @ DataError::Damaged { .. }) => {
                let why = format!(
                    "{damage}. Send RDB files as a server writes them, one after the other, and not compressed"
                );
                return Err(Refusal::Invalid(vec![FieldError::new("", why)]).into());
            }
            files => files?,
        };
        self.store().add_backup(&backup, Some(self.options.me), None).await?;
        let keeping = async {
            for (index, File { sealed, version, memory_bytes }) in (0..).zip(files) {
                let object = format!("{}/shard-{index}.rdb.zst.age", folder_of_backup(backup.id));
                repository.publish(&sealed, &object).await?;
                backup.shards.push(ShardBackup {
                    contents: read_back(&repository, &object, sealed.bytes).await?,
                    index,
                    shard: None,
                    node: None,
                    slots: None,
                    version,
                    modules: [].into(),
                    taken_at: backup.taken_at,
                    position: None,
                    object,
                    bytes: sealed.bytes,
                    stored_bytes: sealed.stored_bytes,
                    memory_bytes: memory_bytes.unwrap_or(sealed.bytes),
                });
            }
            Ok(())
        };
        let outcome = keeping.await;
        self.finish(backup, outcome).await
    }
}
