//! The text of `INFO`: lines of `name:value` under headings.
//!
//! What is missing or odd reads as `None`, 0 or false: a node that says something strange is still
//! a node that answered.

use std::collections::BTreeMap;

use foldhash::{HashMap, HashMapExt};

use reeve_domain::model::backup::TAP_PORT;
use reeve_domain::model::node::{Address, Flavor, NodeKind, Version};
use reeve_domain::observed::report::NOBODY;
use reeve_domain::observed::report::{Attached, History, Memory, Persistence, Replication};
use reeve_domain::observed::role::Role;
use reeve_domain::observed::statistics::{DataFiles, FirstAof, Statistics};

/// Longer values are dropped, because values get stored. Those Reeve needs are much shorter.
const VALUE: usize = 1000;
/// A low estimate of the average line length, for sizing the map.
const LINE: usize = 24;
/// How many replicas of one node are read.
const REPLICAS: usize = 1000;

pub(super) struct Info<'a>(HashMap<&'a str, &'a str>);

impl<'a> Info<'a> {
    pub fn parse(text: &'a str) -> Self {
        let mut fields = HashMap::with_capacity((text.len() / LINE).min(REPLICAS));
        // One pass over the bytes: searching each of the short lines twice takes several times as long.
        let (mut start, mut colon) = (0, None);
        for (at, byte) in text.bytes().chain([b'\n']).enumerate() {
            if byte == b':' {
                colon.get_or_insert(at);
            } else if byte == b'\n' {
                let field =
                    colon.take().map(|colon| (&text[start..colon], text[colon + 1..at].trim_end()));
                fields.extend(field.filter(|(_, value)| value.len() <= VALUE));
                start = at + 1;
            }
        }
        Self(fields)
    }

    pub fn get(&self, name: &str) -> Option<&'a str> {
        self.0.get(name).copied()
    }

    pub fn text(&self, name: &str) -> String {
        self.get(name).unwrap_or_default().to_owned()
    }

    /// A number; `None` also for `-1`, which Redis writes where there is nothing to count.
    pub fn count(&self, name: &str) -> Option<u64> {
        self.get(name)?.parse().ok()
    }

    pub fn number(&self, name: &str) -> u64 {
        self.count(name).unwrap_or(0)
    }

    pub fn is(&self, name: &str, value: &str) -> bool {
        self.get(name) == Some(value)
    }

    /// Whether this is the `INFO` of a server that Reeve knows.
    pub fn is_credible(&self) -> bool {
        self.0.contains_key("redis_version") || self.0.contains_key("valkey_version")
    }

    /// Valkey always reports `redis_version:7.2.4`; its real version is in `valkey_version`.
    pub fn server(&self) -> (Flavor, Version) {
        match self.get("valkey_version") {
            Some(version) => (Flavor::Valkey, Version::parse(version)),
            None => {
                let valkey = self.is("server_name", "valkey");
                let flavor = if valkey { Flavor::Valkey } else { Flavor::Redis };
                (flavor, Version::parse(self.get("redis_version").unwrap_or_default()))
            }
        }
    }

    /// The mode is `redis_mode`, and since Valkey 9 `server_mode`.
    pub fn kind(&self) -> NodeKind {
        match self.get("redis_mode").or_else(|| self.get("server_mode")) {
            Some("sentinel") => NodeKind::Sentinel,
            Some(_) | None => NodeKind::Data,
        }
    }

    /// The role of a data node.
    pub fn role(&self) -> Role {
        if self.is("role", "slave") || self.is("role", "replica") {
            Role::Replica
        } else {
            Role::Primary
        }
    }

    /// The previous replication id and its offset. An all-zero id means there is none.
    pub fn history_before(&self) -> Option<History> {
        let replid = self.get("master_replid2").filter(|id| id.bytes().any(|b| b != b'0'))?;
        Some(History { replid: replid.to_owned(), offset: self.count("second_repl_offset")? })
    }

    /// The replicas that are connected: `slave0:ip=10.0.0.2,port=6379,state=online,offset=42,lag=1`.
    pub fn replicas(&self) -> Vec<Attached> {
        let numbered = |name: &str| {
            let digits = name.strip_prefix("slave").unwrap_or_default();
            !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit())
        };
        let attached = |line: &str| {
            let field = |name: &str| line.split(',').find_map(|part| part.strip_prefix(name));
            let number = |name: &str| field(name).and_then(|n| n.parse::<u64>().ok());
            let port = u16::try_from(number("port=")?).ok()?;
            Some(Attached {
                listed_as: None,
                address: address(field("ip=")?, port)?,
                state: field("state=")?.to_owned(),
                offset: number("offset=").unwrap_or(0),
                lag_seconds: number("lag=").unwrap_or(0),
            })
        };
        let lines = self.0.iter().filter(|(name, _)| numbered(name));
        let mut replicas: Vec<_> =
            lines.filter_map(|(_, line)| attached(line)).take(REPLICAS).collect();
        replicas.sort_by(|a, b| a.address.cmp(&b.address));
        replicas
    }

    /// How many of the replicas that the node counts are Reeve's own connections for backups.
    fn taps(&self) -> u64 {
        let is_tap =
            |line: &str| line.split(',').any(|part| part.strip_prefix("port=") == Some(TAP_PORT));
        self.0.iter().filter(|(name, line)| name.starts_with("slave") && is_tap(line)).count()
            as u64
    }

    /// Keys in all databases.
    pub fn keys(&self) -> u64 {
        self.keyspace("keys=").map(|(_, keys)| keys).fold(0, u64::saturating_add)
    }

    /// Each database with one of its numbers: `db0:keys=3,expires=0,avg_ttl=0` and so on.
    fn keyspace(&self, label: &str) -> impl Iterator<Item = (u32, u64)> {
        self.0.iter().filter_map(move |(name, value)| {
            let database = name.strip_prefix("db")?.parse().ok()?;
            let keys = value.split(',').find_map(|part| part.strip_prefix(label))?;
            Some((database, keys.parse().ok()?))
        })
    }

    /// The replication state. A replica reports its offset in a different field.
    pub fn replication(&self, role: Role) -> Replication {
        let written = self.number("master_repl_offset");
        let offset = match role {
            Role::Replica => self.count("slave_repl_offset").unwrap_or(written),
            Role::Primary | Role::Sentinel => written,
        };
        Replication {
            follows_itself: self.follows_nobody(),
            primary: self.primary(),
            link_up: self.is("master_link_status", "up"),
            sync_in_progress: self.is("master_sync_in_progress", "1"),
            last_io_seconds: self.count("master_last_io_seconds_ago"),
            link_down_seconds: self.count("master_link_down_since_seconds"),
            offset,
            replid: self.text("master_replid"),
            connected_replicas: self
                .number("connected_slaves")
                .saturating_sub(self.taps())
                .try_into()
                .unwrap_or(u32::MAX),
            before: self.history_before(),
            priority: self.count("slave_priority").and_then(|priority| priority.try_into().ok()),
            read_only: self.get("slave_read_only").map(|value| value == "1"),
            announced: self.get("replica_announced").map(|value| value == "1"),
            failover: self
                .get("master_failover_state")
                .filter(|state| *state != "no-failover")
                .map(str::to_owned),
            replicas: self.replicas(),
            past_offsets: vec![],
            foreign_source: None,
            damaged_replicas: vec![],
        }
    }

    pub fn memory(&self) -> Memory {
        Memory {
            used_bytes: self.number("used_memory"),
            max_bytes: self.number("maxmemory"),
            evicts: self.get("maxmemory_policy").is_some_and(|policy| policy != "noeviction"),
            evicts_all: self.text("maxmemory_policy").starts_with("allkeys"),
            uncounted_bytes: self.number("mem_not_counted_for_evict"),
            client_bytes: self.count("mem_clients_normal"),
            script_bytes: self.number("used_memory_scripts"),
            bus_bytes: self.number("mem_cluster_links"),
        }
    }

    pub fn persistence(&self) -> Persistence {
        Persistence {
            aof_enabled: self.is("aof_enabled", "1"),
            last_bgsave_ok: self.is("rdb_last_bgsave_status", "ok"),
            last_save_at: self.number("rdb_last_save_time"),
            loading_eta_seconds: self.count("loading_eta_seconds"),
        }
    }

    pub fn statistics(&self) -> Statistics {
        Statistics {
            commands: self.number("total_commands_processed"),
            max_clients: self.number("maxclients"),
            cluster_connections: self.number("cluster_connections"),
            rejected_connections: self.number("rejected_connections"),
            evicted_keys: self.number("evicted_keys"),
            full_syncs: self.number("sync_full"),
            errors: self.errors(),
            resident_bytes: self.number("used_memory_rss"),
            machine_bytes: self.number("total_system_memory"),
            backlog_bytes: self.number("repl_backlog_size"),
            good_replicas: self.count("min_slaves_good_slaves"),
            aof_write_ok: self.get("aof_last_write_status").map(|status| status == "ok"),
            clock_ms: self
                .get("server_time_usec")
                .and_then(|us| Some(us.parse::<i64>().ok()? / 1000)),
            slow_commands: vec![],
            slow_log_goes_on: false,
            held_clients: 0,
            client_writes: 0,
            own_commands: 0,
            change_sign: None,
            has_expiring_fields: self
                .keyspace("keys_with_volatile_items=")
                .any(|(_, keys)| keys > 0),
            flushes: None,
            users_in_use: [].into(),
            backlog_used_bytes: self.number("mem_replication_backlog"),
            lacks_backlog: self.is("repl_backlog_active", "0"),
            expired_keys: self
                .number("expired_keys")
                .saturating_add(self.number("rdb_last_load_keys_expired")),
            expired_fields: self
                .number("expired_subkeys")
                .saturating_add(self.number("expired_fields")),
            rejected_writes: self.number("unexpected_error_replies"),
            unsaved_changes: self.number("rdb_changes_since_last_save"),
            may_have_been_replica: self.count("total_net_repl_input_bytes") != Some(0),
            expiring_keys: self
                .keyspace("expires=")
                .map(|(_, keys)| keys)
                .fold(0, u64::saturating_add),
            hidden_keys: 0,
            hidden_keys_unknown: false,
            keys_by_database: self.keyspace("keys=").filter(|(_, keys)| *keys > 0).collect(),
            first_aof: self.first_aof(),
            aof_rewrite_failed: self.aof_rewrite_failed(),
            // Each is -1 while no such process runs.
            saving_for_seconds: self
                .count("rdb_current_bgsave_time_sec")
                .or_else(|| self.count("aof_current_rewrite_time_sec")),
            files: self.data_files(),
        }
    }

    fn data_files(&self) -> DataFiles {
        let sources = [
            "rdb_last_load_keys_loaded",
            "rdb_last_load_keys_expired",
            "total_net_repl_input_bytes",
        ];
        DataFiles {
            loaded_nothing: sources.iter().all(|name| self.count(name) == Some(0))
                && self.number("aof_base_size") == 0,
            aof_bytes: self.count("aof_current_size"),
        }
    }

    fn aof_rewrite_failed(&self) -> bool {
        self.get("aof_last_bgrewrite_status") == Some("err")
    }

    fn first_aof(&self) -> Option<FirstAof> {
        let is_due = ["aof_rewrite_in_progress", "aof_rewrite_scheduled"]
            .iter()
            .any(|name| self.number(name) > 0);
        let has_failed = self.aof_rewrite_failed();
        // The size is reported only while AOF is enabled.
        let is_new = self.count("aof_base_size").filter(|_| is_due)? == 0;
        // An ordinary rewrite that has failed is not scheduled again.
        let is_retried = has_failed && self.number("aof_rewrite_scheduled") > 0;
        Some(match (is_new, has_failed) {
            (true, true) => FirstAof::Failed,
            (true, false) => FirstAof::BeingWritten,
            (false, _) => FirstAof::Rewritten { is_retried },
        })
    }

    /// Error reply counts by code: `errorstat_OOM:count=3` and so on.
    fn errors(&self) -> BTreeMap<String, u64> {
        let counted = |(name, value): (&&str, &&str)| {
            let error = name.strip_prefix("errorstat_")?.to_owned();
            Some((error, value.strip_prefix("count=")?.parse().ok()?))
        };
        self.0.iter().filter_map(counted).collect()
    }

    /// How often a command has run: `cmdstat_set:calls=3,usec=…`. Commands that never ran are not listed.
    pub fn calls(&self, command: &str) -> u64 {
        let first = self.get(&format!("cmdstat_{command}")).and_then(|all| all.split(',').next());
        first.and_then(|first| first.strip_prefix("calls=")?.parse().ok()).unwrap_or(0)
    }

    /// The time that all commands have taken together.
    pub fn busy_microseconds(&self) -> u64 {
        let counts = self.0.iter().filter(|(name, _)| name.starts_with("cmdstat_"));
        let times = counts
            .filter_map(|(_, all)| all.split(',').find_map(|part| part.strip_prefix("usec=")));
        times.filter_map(|time| time.parse().ok()).fold(0, u64::saturating_add)
    }

    /// The commands that have been called.
    pub fn commands(&self) -> impl Iterator<Item = &'a str> {
        self.0.keys().filter_map(|name| name.strip_prefix("cmdstat_"))
    }

    /// How often each command failed: `cmdstat_set:calls=3,failed_calls=1` and so on.
    pub fn failed_calls(&self) -> impl Iterator<Item = (&'a str, u64)> {
        self.0.iter().filter_map(|(name, value)| {
            let failed = value.split(',').find_map(|part| part.strip_prefix("failed_calls="))?;
            Some((name.strip_prefix("cmdstat_")?, failed.parse().ok()?))
        })
    }

    /// A replica in a cluster has port 0 when it does not know that of its primary.
    fn follows_nobody(&self) -> bool {
        let told = self.get("master_host").zip(self.get("master_port"));
        told == NOBODY.split_once(' ') && !self.is("cluster_enabled", "1")
    }

    /// The primary that this node replicates from.
    pub fn primary(&self) -> Option<Address> {
        let port = self.count("master_port").and_then(|port| u16::try_from(port).ok())?;
        address(self.get("master_host")?, port)
    }
}

/// An address from a host and a port as servers write them: IPv6 without brackets, and an empty
/// host, `?` or port 0 for what they do not know.
pub(super) fn address(host: &str, port: u16) -> Option<Address> {
    let text =
        if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
    text.parse().ok()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::redis::tests::{REPLICA, VALKEY};

    #[test]
    fn a_replica_is_read() {
        let info = Info::parse(REPLICA);
        assert_eq!(info.server(), (Flavor::Redis, Version::new(7, 0, 15)));
        assert_eq!(info.kind(), NodeKind::Data);
        assert_eq!(info.keys(), 42);
        assert_eq!(info.primary().map(|a| a.to_string()).as_deref(), Some("[::1]:17110"));
        assert!(info.is("cluster_enabled", "1"));
    }

    #[test]
    fn who_is_connected_and_what_went_before_is_read() {
        let info = Info::parse(
            "role:master\nslave0:ip=127.0.0.1,port=7003,state=online,offset=42,lag=1\n\
             slave1:ip=::1,port=7002,state=wait_bgsave,offset=0,lag=0\nslaves:x\n\
             master_replid2:aa00\nsecond_repl_offset:43\n",
        );
        let shown: Vec<_> =
            info.replicas().iter().map(|r| (r.address.to_string(), r.offset)).collect();
        assert_eq!(shown, [("127.0.0.1:7003".to_owned(), 42), ("[::1]:7002".to_owned(), 0)]);
        let before = History { replid: "aa00".to_owned(), offset: 43 };
        assert_eq!((info.role(), info.history_before()), (Role::Primary, Some(before)));
        let none = Info::parse("master_replid2:0000\nsecond_repl_offset:-1\n");
        assert_eq!(none.history_before(), None);
    }

    #[test]
    fn what_it_counts_is_read() {
        let info = Info::parse(
            "maxclients:50\r\nsync_full:2\r\nmin_slaves_good_slaves:1\r\naof_last_write_status:err\r\n\
             errorstat_OOM:count=3\r\nerrorstat_ERR:count=x\r\n\
             rdb_current_bgsave_time_sec:-1\r\naof_current_rewrite_time_sec:700\r\n",
        );
        let counted = info.statistics();
        assert_eq!(counted.saving_for_seconds, Some(700));
        assert_eq!((counted.max_clients, counted.full_syncs, counted.evicted_keys), (50, 2, 0));
        assert_eq!((counted.good_replicas, counted.aof_write_ok), (Some(1), Some(false)));
        assert_eq!(counted.errors, [("OOM".to_owned(), 3)].into());
    }

    #[test]
    fn valkey_and_sentinel_are_told_apart() {
        assert_eq!(Info::parse(VALKEY).server(), (Flavor::Valkey, Version::new(9, 1, 2)));
        for mode in ["redis_mode", "server_mode"] {
            let text = format!("{mode}:sentinel\r\n");
            assert_eq!(Info::parse(&text).kind(), NodeKind::Sentinel);
        }
    }

    #[test]
    fn odd_values_read_as_nothing() {
        let info =
            Info::parse("master_last_io_seconds_ago:-1\nmaster_host:?\nmaster_port:0\ndb0:x");
        assert_eq!(info.count("master_last_io_seconds_ago"), None);
        assert_eq!((info.primary(), info.keys(), info.number("absent")), (None, 0, 0));
        assert!(!info.is_credible());
    }

    proptest! {
        #[test]
        fn no_text_trips_it(
            text in any::<String>(),
            at in 0..REPLICA.len(),
            junk in any::<char>(),
        ) {
            let mut mutated = REPLICA.to_owned();
            mutated.insert(at, junk);
            for text in [text, mutated, format!("db1:keys={}\ndb2:keys=9", u64::MAX)] {
                let info = Info::parse(&text);
                let _ = (info.server(), info.kind(), info.keys(), info.primary());
                let _ = (info.role(), info.replicas(), info.history_before(), info.statistics());
            }
        }
    }
}
