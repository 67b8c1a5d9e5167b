//! Validation of server settings. Settings that a topology already has stay allowed; secret values
//! are masked.

use std::collections::BTreeMap;

use super::Spec;
use super::validation::reserved_setting;
use crate::model::node::{Flavor, Version};
use crate::model::refusal::FieldError;
use crate::model::size::bytes;

/// The setting by which a primary refuses writes while it has too few replicas.
pub const MIN_REPLICAS: &str = "min-replicas-to-write";
/// The maximum seconds since a replica's last ack for it to count towards [`MIN_REPLICAS`]; 0
/// disables the requirement.
pub const MAX_LAG: &str = "min-replicas-max-lag";
/// The server's default for [`MAX_LAG`].
pub const DEFAULT_MAX_LAG_SECONDS: u32 = 10;
/// How much output a node buffers for a client or replica that is not reading.
pub const OUTPUT_LIMITS: &str = "client-output-buffer-limit";
/// The server's default for a replica's output buffer, in MiB. Reeve never suggests less.
pub const DEFAULT_REPLICA_BUFFER_MB: u32 = 256;
/// How long a primary waits for more replicas before it starts a diskless full sync.
pub const COPY_DELAY: &str = "repl-diskless-sync-delay";
/// Sentinels promote the replica with the lowest non-zero value first.
pub const PRIORITY: &str = "replica-priority";
/// With `no`, Sentinels hide a replica from clients.
pub const ANNOUNCED: &str = "replica-announced";
/// Whether a node refuses writes while it is a replica.
pub const READ_ONLY: &str = "replica-read-only";
/// After how many silent seconds a replication link is closed.
pub const LINK_TIMEOUT: &str = "repl-timeout";
/// How often a primary pings its replicas, in seconds.
pub const PING_PERIOD: &str = "repl-ping-replica-period";
/// Whether an append-only file begins with a snapshot.
pub const AOF_PREAMBLE: &str = "aof-use-rdb-preamble";
/// Whether a cluster redirects clients by IP address or by host name.
pub const ENDPOINT_TYPE: &str = "cluster-preferred-endpoint-type";
/// The host name to which clients are redirected.
pub const HOSTNAME: &str = "cluster-announce-hostname";
/// For how many milliseconds a cluster node may be silent before another suspects it.
pub const NODE_TIMEOUT: &str = "cluster-node-timeout";
/// A `cluster-node-timeout` below this is shorter than the interval at which nodes ping each other.
pub const LEAST_NODE_TIMEOUT_MS: u64 = 100;
/// Whether TLS clients have to show a certificate: `yes`, `optional` or `no`.
pub const AUTH_CLIENTS: &str = "tls-auth-clients";
/// The certificate that a node shows to other nodes, if it is not the one for its clients.
pub const CLIENT_CERT_FILE: &str = "tls-client-cert-file";

/// The longest value of a setting, in bytes.
const LONGEST: usize = 8 << 10;
/// Minimum length for fuzzy matching; shorter names resemble too many others.
const LONG_NAME: usize = 8;
const TYPING_ERRORS: usize = 2;
/// What is shown instead of a secret.
const HIDDEN: &str = "***";

/// Sizes in bytes.
const SIZES: &str = "active-defrag-ignore-bytes auto-aof-rewrite-min-size client-query-buffer-limit
    cluster-link-sendbuf-limit hash-max-listpack-value hll-sparse-max-bytes maxmemory proto-max-bulk-len
    repl-backlog-size stream-node-max-bytes zset-max-listpack-value";
/// `yes` or `no`.
const SWITCHES: &str = "activedefrag activerehashing aof-load-truncated aof-rewrite-incremental-fsync
    aof-timestamp-enabled aof-use-rdb-preamble appendonly cluster-allow-pubsubshard-when-down
    cluster-allow-reads-when-down cluster-allow-replica-migration cluster-replica-no-failover
    cluster-require-full-coverage crash-log-enabled crash-memcheck-enabled disable-thp dynamic-hz
    jemalloc-bg-thread latency-tracking lazyfree-lazy-eviction lazyfree-lazy-expire
    lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush no-appendfsync-on-rewrite
    protected-mode rdb-del-sync-files rdb-save-incremental-fsync rdbchecksum rdbcompression
    repl-disable-tcp-nodelay repl-diskless-sync replica-announced replica-ignore-maxmemory
    replica-lazy-flush replica-read-only replica-serve-stale-data set-proc-title
    stop-writes-on-bgsave-error tls-cluster tls-prefer-server-ciphers tls-replication
    tls-session-caching";
/// One of a few words.
const CHOICES: [(&str, &str); 4] = [
    ("appendfsync", "always everysec no"),
    ("loglevel", "debug verbose notice warning nothing"),
    (
        "maxmemory-policy",
        "noeviction allkeys-lru allkeys-lfu allkeys-random allkeys-lrm volatile-lru volatile-lfu volatile-lrm
            volatile-random volatile-ttl",
    ),
    ("repl-diskless-load", "disabled on-empty-db swapdb"),
];
/// All other kinds of values.
const OTHERS: &str = "acl-pubsub-default client-output-buffer-limit cluster-preferred-endpoint-type
    latency-tracking-info-percentiles maxmemory-clients notify-keyspace-events oom-score-adj save";
/// Whole numbers, which take no unit.
const NUMBERS: &str = "acllog-max-len active-defrag-cycle-max active-defrag-cycle-min
    active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper
    active-expire-effort auto-aof-rewrite-percentage busy-reply-threshold
    cluster-migration-barrier cluster-node-timeout databases tcp-backlog
    cluster-replica-validity-factor hash-max-listpack-entries hz io-threads latency-monitor-threshold
    lfu-decay-time lfu-log-factor list-compress-depth list-max-listpack-size maxclients
    maxmemory-eviction-tenacity maxmemory-samples min-replicas-max-lag
    min-replicas-to-write repl-backlog-ttl
    repl-diskless-sync-delay repl-diskless-sync-max-replicas repl-ping-replica-period repl-timeout
    replica-priority set-max-intset-entries shutdown-timeout slowlog-log-slower-than
    slowlog-max-len stream-node-max-entries tcp-keepalive timeout
    tracking-table-max-keys zset-max-listpack-entries";

/// Settings that are read only at startup and can be the same on all nodes. File names are
/// excluded.
const AT_START: &str = "always-show-logo aof-rewrite-cpulist bgsave-cpulist bio-cpulist cluster-databases daemonize databases
    disable-thp io-threads io-threads-do-reads rdbchecksum server-cpulist set-proc-title socket-mark-id
    supervised syslog-enabled syslog-facility syslog-ident tcp-backlog unixsocketgroup unixsocketperm";

/// Whether changing a setting requires a restart.
#[must_use]
pub fn takes_restart(name: &str, flavor: Flavor, version: Version) -> bool {
    let is_live = name == "io-threads" && flavor == Flavor::Valkey && version.major >= 9;
    !is_live && AT_START.split_whitespace().any(|known| known == name)
}

/// How many replicas a primary needs to accept writes, if these settings say so. Earlier layers override later ones.
#[must_use]
pub fn least_replicas(layers: &[&BTreeMap<String, String>]) -> Option<u32> {
    let setting = |name: &str| layers.iter().find_map(|layer| layer.get(name));
    let least = setting(MIN_REPLICAS)?.parse().ok()?;
    Some(if setting(MAX_LAG).is_some_and(|lag| lag == "0") { 0 } else { least })
}

/// Whether the value of a setting is a secret. Such a setting is neither read from nodes nor shown.
#[must_use]
pub fn is_secret(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    // A `user` directive includes the password.
    name == "user"
        || ["pass", "auth"].iter().any(|end| name.ends_with(end))
        || ["password", "secret"].iter().any(|part| name.contains(part))
}

/// Whether a setting takes one of a few keywords, which servers match case-insensitively.
#[must_use]
pub fn takes_words(name: &str) -> bool {
    SWITCHES.split_whitespace().any(|known| known == name)
        || CHOICES.iter().any(|(known, _)| *known == name)
}

/// The value as it may be shown.
#[must_use]
pub fn shown_value<'a>(name: &str, value: &'a str) -> &'a str {
    if is_secret(name) { HIDDEN } else { value }
}

impl Spec {
    /// Validates new and changed settings. Pointers are relative to the spec.
    #[must_use]
    pub(super) fn refused_settings(&self, had: Option<&Self>) -> Vec<FieldError> {
        let had = had.map(Self::settings);
        let new = self.settings().iter();
        let new = new.filter(|(name, value)| had.and_then(|had| had.get(*name)) != Some(*value));
        let error = |(name, value): (&String, &String)| {
            Some(FieldError::new(format!("/settings/{name}"), fault(name, value)?))
        };
        new.filter_map(error).collect()
    }

    /// Masks secret settings, for display.
    #[must_use]
    pub fn shown(self) -> Self {
        let shown =
            |(name, value): (&String, &String)| (name.clone(), shown_value(name, value).to_owned());
        let settings: BTreeMap<_, _> = self.settings().iter().map(shown).collect();
        self.with_settings(settings)
    }

    /// Replaces masked secrets with their values in `earlier`.
    #[must_use]
    pub fn with_secrets_of(self, earlier: &Self) -> Self {
        let mut settings = self.settings().clone();
        for (name, value) in
            settings.iter_mut().filter(|(name, value)| is_secret(name) && *value == HIDDEN)
        {
            if let Some(secret) = earlier.settings().get(name) {
                value.clone_from(secret);
            }
        }
        self.with_settings(settings)
    }
}

/// Why a topology may not get a setting, and what to do instead.
fn fault(name: &str, value: &str) -> Option<String> {
    // `Spec::validate` already reports reserved settings.
    if reserved_setting(name).is_some() {
        return None;
    }
    const CODE: [&str; 6] = [
        "include",
        "loadmodule",
        "rename-command",
        "enable-debug-command",
        "enable-module-command",
        "enable-protected-configs",
    ];
    if CODE.contains(&name) {
        return Some("this loads code or lets clients do so: set it in the configuration file on each node, and leave it out here".to_owned());
    }
    if name == "cluster-port" || name.contains("-announce-") {
        return Some("this differs from node to node, and settings are for all alike: set it in the configuration file on each node, and leave it out here".to_owned());
    }
    if ["quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs"].contains(&name) {
        return Some("this is a setting of Sentinels, and these are for data nodes: change `quorum`, `down_after_ms`, `failover_timeout_ms` or `parallel_syncs` in the spec (PUT)".to_owned());
    }
    if is_secret(name) {
        return Some("settings are stored unencrypted and shown, so they hold no secrets: set it in the configuration file on each node, and leave it out here".to_owned());
    }
    if value.contains(char::is_control) || value.len() > LONGEST {
        return Some(format!("a value is one line of text of at most {LONGEST} bytes"));
    }
    let meant = with_same_letters(name).filter(|meant| *meant != name);
    meant
        .map(|meant| format!("there is no such setting; write {meant}"))
        .or_else(|| mistyped(name, value))
}

fn known_names() -> impl Iterator<Item = &'static str> {
    let all = [SIZES, SWITCHES, NUMBERS, OTHERS].into_iter().flat_map(str::split_whitespace);
    all.chain(CHOICES.iter().map(|(name, _)| *name))
}

/// The known setting that differs from `name` in hyphens at most.
fn with_same_letters(name: &str) -> Option<&'static str> {
    let letters = |name: &str| name.replace(['-', '_'], "").to_ascii_lowercase();
    known_names().find(|known| letters(known) == letters(name))
}

/// A known setting that differs from `name` in a letter or two. So do real ones, so only a server can say that `name` is wrong.
#[must_use]
pub fn with_similar_name(name: &str) -> Option<&'static str> {
    let is_like = |known: &&str| (1..=TYPING_ERRORS).contains(&strsim::osa_distance(known, name));
    known_names().find(is_like).filter(|_| name.len() >= LONG_NAME)
}

/// An error for a clearly invalid value, with a suggestion if possible.
fn mistyped(name: &str, value: &str) -> Option<String> {
    let is = |names: &str| names.split_whitespace().any(|known| known == name);
    if is(SIZES) && bytes(value).is_none() {
        let meant: String = value.split_whitespace().collect::<String>().to_ascii_lowercase();
        let meant = if bytes(&meant).is_some() { &meant } else { "2gb" };
        return Some(format!(
            "`{value}` is no size: write bytes, or a number with kb, mb or gb and no space, such as {meant}"
        ));
    }
    if name == "notify-keyspace-events" && value.contains('A') && value.contains('n') {
        let meant = value.replace('A', "g$lshzxet");
        return Some(format!(
            "beside A, servers neither show n nor write it to their config file: write {meant}"
        ));
    }
    let said = value.trim().to_ascii_lowercase();
    if is(SWITCHES) {
        let meant = match said.as_str() {
            "true" | "on" | "1" | "enabled" => "yes",
            "false" | "off" | "0" | "disabled" => "no",
            // Newer servers take further words, as in `rdbcompression lz4`.
            _ => return None,
        };
        return Some(format!("`{value}` is neither yes nor no: write {meant}"));
    }
    // Servers refuse a plus sign and leading zeros too.
    let is_integer = value.parse::<i128>().is_ok_and(|number| number.to_string() == value);
    if is(NUMBERS) && !is_integer {
        return Some(format!("`{value}` is no whole number: write digits alone, without a unit"));
    }
    let choices = CHOICES.iter().find(|(known, _)| *known == name)?.1;
    let is_like = |choice: &&str| {
        let has_much = choice.len() >= LONG_NAME && said.contains(*choice);
        choice.contains(&said) || has_much || strsim::osa_distance(choice, &said) == 1
    };
    let meant: Vec<&str> = choices.split_whitespace().filter(is_like).collect();
    // A value that resembles no known choice may be valid on newer servers.
    let is_one = choices.split_whitespace().any(|choice| choice == said);
    (!is_one && !meant.is_empty())
        .then(|| format!("`{value}` is none of the values; write {}", meant.join(" or ")))
}

/// Whether these settings switch the append-only file on.
#[must_use]
pub fn enables_aof(settings: &BTreeMap<String, String>) -> bool {
    settings.get("appendonly").is_some_and(|value| value.eq_ignore_ascii_case("yes"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_meant_is_told() {
        let told = |name, value| fault(name, value).unwrap_or_default();
        assert!(told("maxmemory", "2 GB").ends_with("such as 2gb"));
        assert!(told("maxmemory", "lots").contains("kb, mb or gb"));
        assert!(told("max-memory", "2gb").ends_with("write maxmemory"));
        assert_eq!(with_similar_name("maxmemroy"), Some("maxmemory"));
        assert_eq!(fault("set-max-listpack-entries", "64"), None);
        assert!(told("replica-announce-ip", "10.0.0.1").contains("on each node"));
        assert!(told("maxmemory-policy", "LRU").ends_with("write allkeys-lru or volatile-lru"));
        assert!(told("maxmemory-policy", "allkeys-lur").contains("write allkeys-lru"));
        assert!(told("appendfsync", "everysecond").ends_with("write everysec"));
        assert!(told("appendonly", "true").ends_with("write yes"));
        assert_eq!(fault("rdbcompression", "lz4"), None);
        for value in ["ten", "30s", "5m", "1.5", "1,000", "+5", "007", ""] {
            assert!(told("timeout", value).ends_with("without a unit"), "{value}");
        }
        assert!(told("down-after-milliseconds", "3000").contains("down_after_ms"));
        assert!(told("loadmodule", "/x.so").contains("on each node"));
        assert!(told("tls-key-file-pass", "x").contains("no secrets"));
        assert!(told("save", "900 1\nloadmodule x").contains("one line"));
    }

    #[test]
    fn what_servers_take_is_let_through() {
        for (name, value) in [
            ("maxmemory", "2GB"),
            ("maxmemory", "0"),
            ("maxmemory-policy", "AllKeys-LRU"),
            ("maxmemory-policy", "allkeys-lrm"),
            ("appendonly", "YES"),
            ("save", ""),
            ("slowlog-log-slower-than", "-1"),
            ("stream-node-max-bytes", "8kb"),
            ("masteruser", "x"),
            ("a-setting-of-later-servers", "1 GB"),
            ("replica-announced", "no"),
        ] {
            assert_eq!(fault(name, value), None, "{name} {value}");
        }
    }
}
