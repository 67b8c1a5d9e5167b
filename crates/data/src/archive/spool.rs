//! Objects on their way into a repository. They are written to disk first, compressed and encrypted, so that a slow
//! repository never slows the server that sends them.

use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use age::stream::StreamWriter;
use reeve_domain::model::size::size;
use tempfile::NamedTempFile;

use super::keys::Keys;
use super::place::make_folder;
use crate::Result;

/// The fastest that still compresses text well.
const ZSTD_LEVEL: i32 = 1;
const CHECK_DISK_EVERY: u64 = 8 << 20;
/// A file of another process that has not been written for so long was left by one that died.
const ABANDONED_AFTER: Duration = Duration::from_hours(1);

/// How many bytes some folders may hold together.
#[derive(Debug)]
pub struct Budget {
    limit: u64,
    /// Of files in spools.
    spooled: AtomicU64,
    /// Of objects in repositories.
    stored: AtomicU64,
}

impl Budget {
    #[must_use]
    pub fn new(limit: u64) -> Arc<Self> {
        Arc::new(Self { limit, spooled: AtomicU64::new(0), stored: AtomicU64::new(0) })
    }

    pub fn set_stored(&self, bytes: u64) {
        self.stored.store(bytes, Ordering::Relaxed);
    }

    fn left(&self) -> u64 {
        self.limit.saturating_sub(
            self.spooled.load(Ordering::Relaxed) + self.stored.load(Ordering::Relaxed),
        )
    }
}

#[derive(Clone)]
pub struct Spool {
    folder: PathBuf,
    /// Begins the names of this process's files.
    owner: String,
    budget: Arc<Budget>,
}

/// What may be written to a folder's disk. A fifth stays free, since PostgreSQL may live there.
fn room_on_disk(folder: &Path) -> io::Result<u64> {
    let disk = rustix::fs::statvfs(folder)?;
    let usable = disk.f_blocks.saturating_sub(disk.f_bfree) + disk.f_bavail;
    Ok(disk.f_bavail.saturating_sub(usable / 5).saturating_mul(disk.f_frsize))
}

impl Spool {
    pub fn new(folder: PathBuf, owner: String, budget: Arc<Budget>) -> Result<Self> {
        make_folder(&folder)?;
        Ok(Self { folder, owner, budget })
    }

    /// How many more bytes it takes.
    #[must_use]
    pub fn room(&self) -> u64 {
        self.budget.left().min(room_on_disk(&self.folder).unwrap_or(0))
    }

    pub fn remove_abandoned_files(&self) -> Result<()> {
        for entry in std::fs::read_dir(&self.folder)? {
            let entry = entry?;
            let is_own = entry.file_name().as_encoded_bytes().starts_with(self.owner.as_bytes());
            if !is_own
                && entry.metadata()?.modified()?.elapsed().is_ok_and(|age| age > ABANDONED_AFTER)
            {
                std::fs::remove_file(entry.path())?;
            }
        }
        Ok(())
    }

    pub(super) fn begin(&self, keys: &Keys) -> Result<Sealer> {
        let file = NamedTempFile::with_prefix_in(&self.owner, &self.folder)?;
        let charge = Charge { budget: self.budget.clone(), bytes: 0 };
        let file = SpoolFile { file, charge, check_disk_at: 0 };
        let mut encoder = zstd::Encoder::new(
            keys.encrypting(BufWriter::with_capacity(256 << 10, file))?,
            ZSTD_LEVEL,
        )?;
        encoder.include_checksum(true)?;
        Ok(Sealer { encoder, bytes: 0 })
    }
}

/// Bytes that count for a budget as long as this lives.
struct Charge {
    budget: Arc<Budget>,
    bytes: u64,
}

impl Drop for Charge {
    fn drop(&mut self) {
        self.budget.spooled.fetch_sub(self.bytes, Ordering::Relaxed);
    }
}

struct SpoolFile {
    file: NamedTempFile,
    charge: Charge,
    check_disk_at: u64,
}

impl Write for SpoolFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let full = |why: String| io::Error::new(io::ErrorKind::StorageFull, why);
        let budget = &self.charge.budget;
        if budget.left() < bytes.len() as u64 {
            return Err(full(format!(
                "the {} of REEVE_LOCAL_BUDGET are used up",
                size(budget.limit)
            )));
        }
        if self.charge.bytes >= self.check_disk_at {
            self.check_disk_at = self.charge.bytes + CHECK_DISK_EVERY;
            if room_on_disk(self.file.path())? == 0 {
                let folder = self.file.path().parent().unwrap_or(Path::new("/")).display();
                return Err(full(format!(
                    "the disk of {folder} is full: Reeve leaves a fifth of it free"
                )));
            }
        }
        let written = self.file.write(bytes)?;
        budget.spooled.fetch_add(written as u64, Ordering::Relaxed);
        self.charge.bytes += written as u64;
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

/// An object that is being written.
pub struct Sealer {
    encoder: zstd::Encoder<'static, StreamWriter<BufWriter<SpoolFile>>>,
    bytes: u64,
}

impl Write for Sealer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.encoder.write(bytes).inspect(|written| self.bytes += *written as u64)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.encoder.flush()
    }
}

impl Sealer {
    pub fn finish(self) -> Result<Sealed> {
        let file = self
            .encoder
            .finish()?
            .finish()?
            .into_inner()
            .map_err(io::IntoInnerError::into_error)?;
        let SpoolFile { file, charge, .. } = file;
        Ok(Sealed {
            path: file.into_temp_path(),
            bytes: self.bytes,
            stored_bytes: charge.bytes,
            charge,
        })
    }
}

/// A complete object in the spool, from which it is deleted when this is dropped.
pub struct Sealed {
    pub(super) path: tempfile::TempPath,
    pub bytes: u64,
    pub stored_bytes: u64,
    charge: Charge,
}

impl Sealed {
    /// Moves it into a repository on the same disk, so that it is there after a loss of power.
    pub(super) fn move_to(path: &Path, root: &Path, to: &Path) -> Result<()> {
        std::fs::File::open(path)?.sync_all()?;
        let folders: Vec<&Path> =
            to.ancestors().skip(1).take_while(|folder| folder.starts_with(root)).collect();
        let new = folders.iter().take_while(|folder| !folder.exists()).count();
        folders.first().map_or(Ok(()), |folder| make_folder(folder))?;
        std::fs::rename(path, to)?;
        Ok(folders
            .iter()
            .take(new + 1)
            .try_for_each(|folder| std::fs::File::open(folder)?.sync_all())?)
    }

    pub(super) fn count_as_stored(&self) {
        self.charge.budget.stored.fetch_add(self.stored_bytes, Ordering::Relaxed);
    }
}
