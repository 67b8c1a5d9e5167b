//! What an emptied node still has of its data. A flush leaves the replication backlog, from which `PSYNC` serves the
//! former writes, and it leaves the snapshot file unless the node saves on a schedule.

use std::collections::BTreeMap;

use crate::model::Address;
use crate::observed::nodes::shared_files;
use crate::observed::{Observation, Report, Sighting};

/// A primary without replicas frees its backlog after this many seconds. No command does so at once.
pub const BACKLOG_TTL: &str = "repl-backlog-ttl";

/// A node's answer to `INFO everything`.
#[derive(Debug, Clone)]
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
    pub fn has_backlog(&self) -> bool {
        self.is_positive("repl_backlog_active")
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
