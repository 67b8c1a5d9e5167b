//! Nodes: where a process is (address, zone, host) and what its server version can do.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize};
use serde_with::{DeserializeFromStr, SerializeDisplay};
use utoipa::ToSchema;

use super::text::is_line;

/// `host:port`, the name by which people, plans and hazards call a node. IPv6 literals stand in
/// brackets: `[::1]:7001`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
// Serialized as a string.
#[derive(SerializeDisplay, DeserializeFromStr)]
pub struct Address {
    host: Arc<str>,
    port: u16,
}

impl Address {
    /// `None` if `host` is neither a host name nor an IP address, or `port` is 0.
    #[must_use]
    pub fn new(host: &str, port: u16) -> Option<Self> {
        let host = if host.contains(':') { format!("[{host}]") } else { host.to_owned() };
        format!("{host}:{port}").parse().ok()
    }

    #[must_use]
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Whether the host is a name, and not an IP address.
    #[must_use]
    pub fn has_name(&self) -> bool {
        self.host().parse::<std::net::IpAddr>().is_err()
    }

    #[must_use]
    pub fn port(&self) -> u16 {
        self.port
    }

    /// This address with its host replaced by `ip`.
    #[must_use]
    pub fn with_ip(&self, ip: std::net::IpAddr) -> Self {
        Self { host: ip.to_string().into(), port: self.port }
    }

    /// The port of the cluster bus unless the node announces another one: client port + 10000.
    /// `None` when there is no such port.
    #[must_use]
    pub fn default_bus_port(&self) -> Option<u16> {
        self.port.checked_add(10_000)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.host.contains(':') {
            write!(f, "[{}]:{}", self.host, self.port)
        } else {
            write!(f, "{}:{}", self.host, self.port)
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("`{0}` is not an address; write it as host:port, for example 10.0.0.7:6379 or [::1]:6379")]
pub struct ParseAddressError(String);

/// Hides what stands before the `@` of a URL such as `redis://user:password@host:6379`.
fn without_login(text: &str) -> String {
    text.rsplit_once('@').map_or_else(|| text.to_owned(), |(_, place)| format!("…@{place}"))
}

impl FromStr for Address {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let bad = || ParseAddressError(without_login(text).chars().take(80).collect());
        let (host, port) = text.rsplit_once(':').ok_or_else(bad)?;
        let host = match host.strip_prefix('[').and_then(|h| h.strip_suffix(']')) {
            Some(v6) => {
                let parsed: std::net::Ipv6Addr = v6.parse().map_err(|_| bad())?;
                parsed.to_string()
            }
            None => {
                let word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
                if host.is_empty() || host.len() > 253 || !host.chars().all(word) {
                    return Err(bad());
                }
                host.to_ascii_lowercase()
            }
        };
        // `u16::from_str` would also take `+6379`.
        if !port.bytes().all(|b| b.is_ascii_digit()) {
            return Err(bad());
        }
        let port: u16 = port.parse().map_err(|_| bad())?;
        if port == 0 { Err(bad()) } else { Ok(Self { host: host.into(), port }) }
    }
}

/// The id that a node gave itself, 40 hex digits: a node of Redis Cluster for good (`CLUSTER MYID`),
/// another one for as long as its process runs (`run_id`).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(transparent)]
pub struct ClusterNodeId(pub String);

impl ClusterNodeId {
    /// Stands for a node that does not answer, and whose id nobody knows.
    pub const UNKNOWN: Self = Self(String::new());

    #[must_use]
    pub fn is_unknown(&self) -> bool {
        self.0.is_empty()
    }
}

impl fmt::Display for ClusterNodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

pub type Labels = BTreeMap<String, String>;

/// Maximum total size of one resource's labels, in bytes. They are included in every response and
/// event about it.
const LABELS: usize = 16 << 10;

/// Checks the size of new labels. Unchanged labels always pass.
#[must_use]
pub fn fault_of_labels(new: &Labels, before: &Labels) -> Option<String> {
    let size: usize = new.iter().map(|(name, value)| name.len() + value.len()).sum();
    (size > LABELS && new != before)
        .then(|| format!("labels have at most {LABELS} bytes together, and these have {size}"))
}

pub const ZONE_RULE: &str = "a zone is a name of 1 to 128 characters on one line; use one name for all nodes where there are no zones";
pub const HOST_RULE: &str =
    "a host is a name of 1 to 253 characters on one line; leave it out to use the address's";

/// Whether this is a valid zone name.
#[must_use]
pub fn is_zone(name: &str) -> bool {
    is_line(name, 128)
}

/// Whether this is a valid name for a machine.
#[must_use]
pub fn is_host(name: &str) -> bool {
    is_line(name, 253)
}

/// Who made the server.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Flavor {
    Redis,
    Valkey,
}

/// What kind of process a node is.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum NodeKind {
    Data,
    Sentinel,
}

/// A server's version, for example 7.0.15.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, SerializeDisplay)]
pub struct Version {
    pub major: u16,
    pub minor: u16,
    pub patch: u16,
}

impl Version {
    /// The oldest version whose commands Reeve knows.
    pub const OLDEST: Self = Self::new(6, 2, 0);

    #[must_use]
    pub const fn new(major: u16, minor: u16, patch: u16) -> Self {
        Self { major, minor, patch }
    }

    /// Parses `7.0.15`. Missing or invalid components count as 0.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut parts = text.split(['.', '-']).map(|p| p.parse().unwrap_or(0));
        let mut next = || parts.next().unwrap_or(0);
        Self { major: next(), minor: next(), patch: next() }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}

impl<'de> Deserialize<'de> for Version {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::parse(&String::deserialize(deserializer)?))
    }
}

/// Which side starts an atomic slot migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MovedBy {
    /// `CLUSTER MIGRATESLOTS` (Valkey 9.0).
    Source,
    /// `CLUSTER MIGRATION IMPORT` (Redis 8.4).
    Target,
}

/// The highest RDB version attributed to Redis; Valkey's own start at 80.
const MAX_REDIS_RDB_VERSION: u16 = 79;

/// What a server supports, derived from its flavor and version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Capabilities {
    /// `CLUSTER ADDSLOTSRANGE` (Redis 7.0, every Valkey); before, each slot is named.
    pub slot_ranges: bool,
    /// `CLUSTER SHARDS` (Redis 7.0, every Valkey).
    pub cluster_shards: bool,
    /// `FUNCTION LIST` (Redis 7.0, every Valkey).
    pub functions: bool,
    /// Which side starts an atomic slot migration; `None` if unsupported.
    pub atomic_slots: Option<MovedBy>,
    /// Whether the state of open slots is replicated, and both sides of a migration follow
    /// failovers (Valkey 8.0).
    pub tracks_open_slots: bool,
    /// Whether it immediately notifies all nodes when it becomes a replica (Valkey 8.0).
    pub announces_role: bool,
    /// Whether a replica may ask for votes again, and get them, right after an attempt (Valkey 8.1).
    pub votes_again_at_once: bool,
    /// Whether it passes `CLUSTER FORGET` on to all nodes for a minute (Redis 7.2, every Valkey).
    pub spreads_forget: bool,
    /// Whether it saves `nodes.conf` as a new file, and so exits if its disk is full (Redis 7.2, every Valkey).
    pub replaces_nodes_conf: bool,
    /// Whether `SENTINEL FAILOVER` has it count the primary's downtime anew, so that replicas seem to have lost their link
    /// long before (seen in Valkey 9.1, and assumed from 9.0 on).
    pub restarts_downtime: bool,
    /// Whether a Sentinel logs in anew when it is given a login (Redis 7.0, every Valkey).
    pub renews_login: bool,
    /// The RDB version that it writes, also in `MIGRATE` payloads.
    pub rdb_version: u16,
    /// The oldest RDB version that it can send in a full sync.
    pub oldest_copy: u16,
}

impl Capabilities {
    /// What every server can do.
    pub const OLDEST: Self = Self {
        slot_ranges: false,
        cluster_shards: false,
        functions: false,
        atomic_slots: None,
        tracks_open_slots: false,
        announces_role: false,
        votes_again_at_once: false,
        spreads_forget: false,
        replaces_nodes_conf: false,
        restarts_downtime: false,
        renews_login: false,
        rdb_version: 9,
        oldest_copy: 9,
    };

    #[must_use]
    pub fn of(flavor: Flavor, version: Version) -> Self {
        let from_7 = flavor == Flavor::Valkey || version >= Version::new(7, 0, 0);
        let from_7_2 = flavor == Flavor::Valkey || version >= Version::new(7, 2, 0);
        let rdb_version = match flavor {
            Flavor::Valkey if version.major >= 9 => 80,
            Flavor::Valkey => 11,
            Flavor::Redis if version < Version::new(7, 0, 0) => 9,
            Flavor::Redis if version < Version::new(7, 2, 0) => 10,
            Flavor::Redis if version < Version::new(7, 4, 0) => 11,
            Flavor::Redis if version < Version::new(8, 6, 0) => 12,
            Flavor::Redis if version < Version::new(8, 8, 0) => 13,
            Flavor::Redis if version < Version::new(8, 10, 0) => 14,
            // Assume that each later release writes a format that earlier ones cannot read.
            Flavor::Redis => {
                let later = version.major.saturating_sub(8).saturating_mul(10);
                later.saturating_add(10 + version.minor / 2).min(MAX_REDIS_RDB_VERSION)
            }
        };
        Self {
            slot_ranges: from_7,
            cluster_shards: from_7,
            functions: from_7,
            atomic_slots: match flavor {
                Flavor::Valkey if version.major >= 9 => Some(MovedBy::Source),
                Flavor::Redis if version >= Version::new(8, 4, 0) => Some(MovedBy::Target),
                Flavor::Valkey | Flavor::Redis => None,
            },
            tracks_open_slots: flavor == Flavor::Valkey && version.major >= 8,
            announces_role: flavor == Flavor::Valkey && version.major >= 8,
            votes_again_at_once: flavor == Flavor::Valkey && version >= Version::new(8, 1, 0),
            spreads_forget: from_7_2,
            replaces_nodes_conf: from_7_2,
            restarts_downtime: flavor == Flavor::Valkey && version.major >= 9,
            renews_login: from_7,
            rdb_version,
            oldest_copy: match flavor {
                // Negotiates the RDB version with its replicas.
                Flavor::Valkey if version >= Version::new(9, 1, 0) => 11,
                Flavor::Valkey | Flavor::Redis => rdb_version,
            },
        }
    }

    /// Whether this server can load a full sync from `primary`.
    #[must_use]
    pub fn can_replicate_from(self, primary: Self) -> bool {
        self.reads(primary.rdb_version) || self.reads(primary.oldest_copy)
    }

    /// Whether this server accepts keys that `source` sends with `MIGRATE`.
    #[must_use]
    pub fn can_take_keys_from(self, source: Self) -> bool {
        self.reads(source.rdb_version)
    }

    /// Whether this server can load an RDB version. Valkey rejects those that only Redis uses.
    fn reads(self, format: u16) -> bool {
        let foreign = self.rdb_version > MAX_REDIS_RDB_VERSION
            && (12..=MAX_REDIS_RDB_VERSION).contains(&format);
        format <= self.rdb_version && !foreign
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_read_and_write_alike() {
        for text in ["127.0.0.1:7001", "[::1]:7001", "redis-0.cache.svc:6379"] {
            assert_eq!(text.parse::<Address>().unwrap().to_string(), text);
        }
        assert_eq!("Redis-A:1".parse::<Address>().unwrap().to_string(), "redis-a:1");
        for text in ["", "a", ":1", "a:", "a:0", "a:65536", "::1:7001", "a b:1", "[x]:1", "a:+1"] {
            assert!(text.parse::<Address>().is_err(), "{text}");
        }
    }

    #[test]
    fn a_password_in_a_url_is_not_repeated() {
        let error = "redis://app:se@cret@cache:6379".parse::<Address>().unwrap_err().to_string();
        assert!(error.starts_with("`…@cache:6379` is not an address"), "{error}");
    }

    #[test]
    fn versions_that_cannot_be_read_do_not_panic() {
        assert_eq!(Version::parse("7.0.15"), Version::new(7, 0, 15));
        assert_eq!(Version::parse("9.1-rc1"), Version::new(9, 1, 0));
        assert_eq!(Version::parse("…"), Version::new(0, 0, 0));
    }

    #[test]
    fn a_replica_must_read_its_primarys_format() {
        let of = |flavor, major, minor| Capabilities::of(flavor, Version::new(major, minor, 0));
        assert!(of(Flavor::Redis, 7, 0).can_replicate_from(of(Flavor::Redis, 6, 2)));
        assert!(!of(Flavor::Redis, 6, 2).can_replicate_from(of(Flavor::Redis, 7, 0)));
        assert!(of(Flavor::Valkey, 9, 0).can_replicate_from(of(Flavor::Redis, 7, 2)));
        assert!(!of(Flavor::Valkey, 9, 0).can_replicate_from(of(Flavor::Redis, 7, 4)));
        assert!(!of(Flavor::Redis, 8, 4).can_replicate_from(of(Flavor::Redis, 8, 6)));
        assert!(!of(Flavor::Redis, 8, 10).can_replicate_from(of(Flavor::Redis, 9, 0)));
    }

    /// Replicas in rows, primaries in columns, as `tests/it/versions.rs` finds them on real servers: `R` where a copy
    /// arrives, `m` where keys do.
    #[test]
    fn copies_and_keys_arrive_where_they_were_seen_to() {
        let servers = [
            (Flavor::Redis, Version::new(6, 2, 14)),
            (Flavor::Redis, Version::new(7, 0, 15)),
            (Flavor::Redis, Version::new(8, 2, 3)),
            (Flavor::Valkey, Version::new(9, 0, 0)),
            (Flavor::Valkey, Version::new(9, 1, 2)),
        ];
        let seen = [
            ["Rm", "", "", "", ""],
            ["Rm", "Rm", "", "", ""],
            ["Rm", "Rm", "Rm", "", "R"],
            ["Rm", "Rm", "", "Rm", "Rm"],
            ["Rm", "Rm", "", "Rm", "Rm"],
        ];
        for (replica, row) in servers.iter().zip(seen) {
            for (primary, seen) in servers.iter().zip(row) {
                let [to, from] =
                    [replica, primary].map(|(flavor, v)| Capabilities::of(*flavor, *v));
                let copies = if to.can_replicate_from(from) { "R" } else { "" };
                let keys = if to.can_take_keys_from(from) { "m" } else { "" };
                assert_eq!(format!("{copies}{keys}"), seen, "{replica:?} {primary:?}");
            }
        }
    }
}
