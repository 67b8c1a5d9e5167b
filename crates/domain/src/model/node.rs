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
}
