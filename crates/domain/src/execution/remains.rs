//! What an emptied node still has of its data. A flush leaves the replication backlog, from which `PSYNC` serves the
//! former writes, and it leaves the snapshot file unless the node saves on a schedule.

use std::collections::BTreeMap;

use crate::model::Address;
use crate::observed::nodes::shared_files;
use crate::observed::{Observation, Report, Sighting};

/// A primary without replicas frees its backlog after this many seconds. No command does so at once.
pub const BACKLOG_TTL: &str = "repl-backlog-ttl";
pub const BACKLOG_SIZE: &str = "repl-backlog-size";

/// A node's answer to `INFO everything`.
#[derive(Debug, Clone, Default)]
pub struct Remains(BTreeMap<String, String>);

impl Remains {
    #[must_use]
    pub fn from_info(info: &str) -> Self {
        let fields = info.lines().filter_map(|line| line.trim_end().split_once(':'));
        Self(fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
    }

    fn text(&self, field: &str) -> &str {
        self.0.get(field).map_or("", String::as_str)
    }

    fn is_positive(&self, field: &str) -> bool {
        self.text(field).parse::<u64>().is_ok_and(|number| number > 0)
    }

    #[must_use]
    pub fn is_of_process(&self, run_id: &str) -> bool {
        self.text("run_id") == run_id
    }

    #[must_use]
    pub fn has_backlog(&self) -> bool {
        self.is_positive("repl_backlog_active")
    }

    /// The offset of the newest write in the backlog.
    #[must_use]
    pub fn replication_offset(&self) -> u64 {
        self.text("master_repl_offset").parse().unwrap_or(u64::MAX)
    }

    #[must_use]
    pub fn has_backlog_up_to(&self, offset: u64) -> bool {
        let first = self.text("repl_backlog_first_byte_offset").parse().unwrap_or(0);
        self.has_backlog() && first <= offset
    }

    #[must_use]
    pub fn has_scripts(&self) -> bool {
        self.is_positive("number_of_cached_scripts")
    }

    /// Whether this process writes the snapshot file that it names, or has done so. Several servers may name one file,
    /// so nothing less shows that the file is its own.
    #[must_use]
    pub fn has_written_snapshot(&self, settings: &BTreeMap<String, String>) -> bool {
        let was_called =
            |field| !self.text(field).is_empty() && !self.text(field).starts_with("calls=0,");
        let was_replica = self.text("role") == "slave" || self.is_positive("second_repl_offset");
        let syncs_through_file =
            settings.get("repl-diskless-load").is_some_and(|it| it == "disabled");
        let forks_to_file = settings.get("repl-diskless-sync").is_some_and(|it| it == "no");
        settings.get("save").is_some_and(|schedule| !schedule.is_empty())
            || was_called("cmdstat_save")
            || was_called("cmdstat_bgsave")
            || self.is_positive("rdb_saves")
            || (was_replica && syncs_through_file)
            || (self.is_positive("sync_full") && forks_to_file)
    }

    /// Whether it has loaded keys at its start or in a sync. Servers before 7.0 do not say.
    #[must_use]
    pub fn has_loaded_snapshot(&self) -> bool {
        self.is_positive("rdb_last_load_keys_loaded")
    }

    /// Switching the append-only file off leaves it as it was.
    #[must_use]
    pub fn has_written_aof(&self) -> bool {
        self.is_positive("aof_enabled")
            || self.text("aof_last_rewrite_time_sec").parse::<u64>().is_ok()
    }

    /// Whether a child process is writing a data file, or is about to.
    #[must_use]
    pub fn is_writing_files(&self) -> bool {
        let signs = ["aof_rewrite_in_progress", "aof_rewrite_scheduled", "rdb_bgsave_in_progress"];
        signs.iter().any(|sign| self.is_positive(sign))
    }

    #[must_use]
    pub fn has_failed_to_rewrite_aof(&self) -> bool {
        self.text("aof_last_bgrewrite_status") == "err"
    }
}

/// The data files that a node shares with another known server, each with that server's address. Rewriting such a file
/// would destroy that server's data.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SharedFiles {
    pub snapshot: Option<Address>,
    pub append_only_file: Option<Address>,
}

impl SharedFiles {
    /// `settings` are the node's present ones. A blank neighbour has nothing to lose.
    #[must_use]
    pub fn of(
        node: &Address,
        report: &Report,
        settings: BTreeMap<String, String>,
        mut neighbours: Observation,
    ) -> Self {
        neighbours.nodes.retain(|_, it| matches!(it, Sighting::Seen(other) if !other.is_blank()));
        let own = Report { settings, ..report.clone() };
        neighbours.nodes.insert(node.clone(), Sighting::Seen(Box::new(own)));
        let address = |(other, _): (&Address, String)| other.clone();
        Self {
            snapshot: shared_files::snapshot(node, &neighbours).map(address),
            append_only_file: shared_files::append_only_file(node, &neighbours).map(address),
        }
    }
}
