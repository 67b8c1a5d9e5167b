//! The data that a simulated server has on disk: when it is written, and what a start loads.

use std::collections::BTreeMap;

use reeve_domain::model::node::Version;

use super::keys::Keys;
use super::server::{Life, Server};
use super::table::{Ms, Table};

/// A file that a server reads when it starts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiskFile {
    Snapshot,
    AppendOnly,
    /// Without it the server starts from the one with which it was installed.
    Config,
    NodesConf,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Disk {
    snapshot: Option<Saved>,
    /// Brought up to date only when appending ends: until then it has what the memory has.
    append_only: Option<Saved>,
    /// Writes since the last snapshot.
    pub unsaved: u64,
    /// When that was made, or the process started.
    pub saved_at: Ms,
}

#[derive(Debug, Clone, Default)]
struct Saved {
    keys: Keys,
    libraries: BTreeMap<String, String>,
    /// The replication id and offset. Only a snapshot has them, and only of a server that replicated.
    position: Option<(String, u64)>,
}

impl Server {
    fn memory(&self) -> Saved {
        Saved { keys: self.keys.clone(), libraries: self.libraries.clone(), position: None }
    }

    /// `SAVE`.
    pub fn save(&mut self, now: Ms) {
        let position = self.sync.counts.then(|| (self.sync.replid.clone(), self.sync.offset));
        self.disk.snapshot = Some(Saved { position, ..self.memory() });
        (self.disk.unsaved, self.disk.saved_at) = (0, now);
    }

    /// Seconds and changes, in pairs.
    fn save_points(&self) -> Vec<u64> {
        let words = self.settings.get("save").unwrap_or_default().split(' ');
        words.filter_map(|word| word.parse().ok()).collect()
    }

    pub fn save_if_due(&mut self, now: Ms) {
        let Disk { unsaved, saved_at, .. } = self.disk;
        let is_due = |point: &[u64]| now - saved_at > point[0] * 1000 && unsaved >= point[1];
        if self.save_points().chunks_exact(2).any(is_due) {
            self.save(now);
        }
    }

    /// As `SHUTDOWN` and `FLUSHALL` do.
    pub fn save_if_it_has_save_points(&mut self, now: Ms) {
        if !self.save_points().is_empty() {
            self.save(now);
        }
    }

    /// Before the process ends or is told to append no more.
    pub fn close_append_only_file(&mut self) {
        if self.settings.is_on("appendonly") {
            self.disk.append_only = Some(self.memory());
        }
    }

    /// With `appendonly` the snapshot is not read, even if it is the only file.
    fn file_to_load(&self) -> Option<&Saved> {
        let appends = self.settings.is_on_by_file("appendonly");
        if appends { self.disk.append_only.as_ref() } else { self.disk.snapshot.as_ref() }
    }

    /// What a start would load.
    pub fn keys_in_files(&self) -> Option<&Keys> {
        let appends = self.life != Life::Down && self.settings.is_on("appendonly");
        if appends && self.settings.is_on_by_file("appendonly") {
            return Some(&self.keys);
        }
        self.file_to_load().map(|file| &file.keys)
    }

    pub fn load(&mut self, now: Ms) {
        let Saved { keys, libraries, position } = self.file_to_load().cloned().unwrap_or_default();
        (self.keys, self.libraries) = (keys, libraries);
        self.counters.loaded_keys = self.key_count();
        (self.disk.unsaved, self.disk.saved_at) = (0, now);
        let Some((replid, offset)) = position else { return };
        if self.is_replica() {
            self.sync.replid = replid;
        } else if self.is_from(Version::new(7, 0, 0), Version::new(7, 2, 0)) {
            // As if it had been promoted: replicas that are no further go on without a full copy.
            self.sync.before = Some((replid, offset));
        } else {
            return;
        }
        (self.sync.offset, self.sync.kept_from, self.sync.counts) = (offset, offset, true);
    }

    pub fn remove(&mut self, file: DiskFile) {
        match file {
            DiskFile::Snapshot => self.disk.snapshot = None,
            DiskFile::AppendOnly => self.disk.append_only = None,
            DiskFile::NodesConf => self.table = Table::new(self.dice.id(), self.dice.hex()),
            DiskFile::Config => {
                let installed =
                    Self::new(self.address.clone(), &self.installed, 0, self.dice.fork(0));
                (self.settings, self.users) = (installed.settings, installed.users);
                (self.follows_by_file, self.sentinel) = (None, installed.sentinel);
            }
        }
    }
}
