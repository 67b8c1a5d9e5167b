//! RDB files on this machine: sent to Reeve, or fetched from it.

use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::pin::pin;

use futures::{StreamExt, TryStreamExt, stream};
use serde_json::Value;
use tokio_util::io::ReaderStream;

use super::progress::bar;
use crate::cli::answers::{list, number, path, text, with_query};
use crate::cli::failure::Failure;
use crate::cli::terminal::tell;
use crate::client::Client;

fn failed(file: &Path) -> impl Fn(std::io::Error) -> Failure {
    move |error| Failure::Failed(format!("{}: {error}", file.display()))
}

pub async fn upload(
    client: &Client,
    files: &[PathBuf],
    repository: Option<&str>,
) -> Result<Value, Failure> {
    let (mut readers, mut bytes) = (Vec::new(), 0);
    for file in files {
        let opened = tokio::fs::File::open(file).await.map_err(failed(file))?;
        bytes += opened.metadata().await.map_err(failed(file))?.len();
        readers.push(ReaderStream::with_capacity(opened, 256 << 10));
    }
    let bar = bar("sending", Some(bytes));
    let pieces =
        stream::iter(readers).flatten().inspect_ok(move |piece| bar.inc(piece.len() as u64));
    Ok(client
        .upload(
            &with_query("/v1/backups/uploads", &[("repository", repository)]),
            reqwest::Body::wrap_stream(pieces),
        )
        .await?)
}

/// No file is replaced, and none stays unless it is whole.
pub async fn download(client: &Client, id: &str, folder: &Path) -> Result<(), Failure> {
    let backup = client.get(&path(&["backups", id])).await?;
    let indexes = list(&backup["shards"]).iter().map(|shard| number(&shard["index"]).to_string());
    let mut files: Vec<_> = indexes
        .map(|index| {
            (path(&["backups", id, "shards", &index, "rdb"]), format!("shard-{index}.rdb"))
        })
        .collect();
    files.extend(
        backup["commands"]
            .is_u64()
            .then(|| (path(&["backups", id, "commands"]), "commands.aof".to_owned())),
    );
    if files.is_empty() {
        return Err(Failure::Failed(format!(
            "the backup has no files: its state is {}",
            text(&backup["state"])
        )));
    }
    std::fs::create_dir_all(folder).map_err(failed(folder))?;
    for (source, name) in files {
        let ((bytes, pieces), file) = (client.download(&source).await?, folder.join(&name));
        let mut out = std::fs::File::options()
            .write(true)
            .create_new(true)
            .mode(0o600)
            .open(&file)
            .map_err(failed(&file))?;
        let copying = async {
            let (bar, mut pieces) = (bar(&name, Some(bytes)), pin!(pieces));
            while let Some(piece) = pieces.try_next().await? {
                out.write_all(piece.as_ref()).map_err(failed(&file))?;
                bar.inc(piece.as_ref().len() as u64);
            }
            Ok::<_, Failure>(())
        };
        copying.await.inspect_err(|_| _ = std::fs::remove_file(&file))?;
        tell(&file.display().to_string())?;
    }
    Ok(())
}
