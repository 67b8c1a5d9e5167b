//! What differs between the versions of Redis and Valkey.

use super::node::{Flavor, Version};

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
    /// Whether a primary that starts from a snapshot tells the replication history of that (Redis 7.0, every Valkey).
    pub snapshot_names_history: bool,
    /// `PEXPIRETIME` (Redis 7.0, every Valkey).
    pub tells_expiry_time: bool,
    /// Whether a stream counts the entries that were added and read (Redis 7.0, every Valkey).
    pub counts_stream_entries: bool,
    /// Whether a full sync goes by no disk unless it is configured to (Redis 7.0, every Valkey).
    pub syncs_diskless: bool,
    /// Whether a cluster node starts only with `tls-cluster`, or with its bus port declared open (Redis 8.12).
    pub protects_bus_port: bool,
    /// Whether an atomic slot migration keeps writes in their databases (Valkey 9.1.3).
    pub moves_keep_databases: bool,
    /// Whether Reeve knows this version. A later one is assumed to write a format of its own.
    pub is_known: bool,
    /// The RDB version that it writes, also in `MIGRATE` payloads.
    pub rdb_version: u16,
    /// The oldest RDB version that it can send in a full sync.
    pub oldest_copy: u16,
}

/// The RDB version that each release began to write. The last of a flavor is the newest release that Reeve knows.
const RDB_VERSIONS: [(Flavor, (u16, u16), u16); 11] = [
    (Flavor::Redis, (0, 0), 9),
    (Flavor::Redis, (7, 0), 10),
    (Flavor::Redis, (7, 2), 11),
    (Flavor::Redis, (7, 4), 12),
    (Flavor::Redis, (8, 6), 13),
    (Flavor::Redis, (8, 8), 14),
    (Flavor::Redis, (8, 10), 15),
    (Flavor::Redis, (8, 12), 17),
    (Flavor::Valkey, (0, 0), 11),
    (Flavor::Valkey, (9, 0), 80),
    (Flavor::Valkey, (9, 2), 81),
];

/// The RDB version of a release, and whether that is known.
fn rdb_version(flavor: Flavor, version: Version) -> (u16, bool) {
    let rows = || {
        RDB_VERSIONS
            .into_iter()
            .filter(|(of, ..)| *of == flavor)
            .map(|(_, since, format)| (since, format))
    };
    let release = (version.major, version.minor);
    let format =
        rows().take_while(|(since, _)| *since <= release).last().map_or(0, |(_, format)| format);
    let Some((newest, _)) = rows().next_back().filter(|(newest, _)| *newest < release) else {
        return (format, true);
    };
    let later = (version.major - newest.0)
        .saturating_mul(20)
        .saturating_add(version.minor)
        .saturating_sub(newest.1);
    let most = if flavor == Flavor::Redis { MAX_REDIS_RDB_VERSION } else { u16::MAX };
    (format.saturating_add(later.max(1)).min(most), false)
}

impl Capabilities {
    #[must_use]
    pub fn oldest() -> Self {
        Self::of(Flavor::Redis, Version::OLDEST)
    }

    #[must_use]
    pub fn of(flavor: Flavor, version: Version) -> Self {
        let redis =
            |major, minor| flavor == Flavor::Redis && version >= Version::new(major, minor, 0);
        let valkey = |major, minor, patch| {
            flavor == Flavor::Valkey && version >= Version::new(major, minor, patch)
        };
        let (from_7, from_7_2) = (redis(7, 0) || valkey(0, 0, 0), redis(7, 2) || valkey(0, 0, 0));
        let (rdb_version, is_known) = rdb_version(flavor, version);
        Self {
            slot_ranges: from_7,
            cluster_shards: from_7,
            functions: from_7,
            atomic_slots: valkey(9, 0, 0)
                .then_some(MovedBy::Source)
                .or(redis(8, 4).then_some(MovedBy::Target)),
            tracks_open_slots: valkey(8, 0, 0),
            announces_role: valkey(8, 0, 0),
            votes_again_at_once: valkey(8, 1, 0),
            spreads_forget: from_7_2,
            replaces_nodes_conf: from_7_2,
            restarts_downtime: valkey(9, 0, 0),
            renews_login: from_7,
            snapshot_names_history: from_7,
            tells_expiry_time: from_7,
            counts_stream_entries: from_7,
            syncs_diskless: from_7,
            protects_bus_port: redis(8, 12),
            moves_keep_databases: valkey(9, 1, 3),
            is_known,
            rdb_version,
            // Valkey 9.1 negotiates the format with its replicas.
            oldest_copy: if valkey(9, 1, 0) && is_known { 11 } else { rdb_version },
        }
    }

    /// The same server while a field of a hash has an expiry, for which the format of Valkey 8 has no place.
    #[must_use]
    pub fn with_expiring_fields(self) -> Self {
        Self {
            oldest_copy: self.oldest_copy.max(self.rdb_version.min(MAX_REDIS_RDB_VERSION + 1)),
            ..self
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
    fn formats_follow_the_version_and_the_data() {
        let of = |flavor, major, minor| Capabilities::of(flavor, Version::new(major, minor, 0));
        let (redis, valkey) = (of(Flavor::Redis, 8, 8), of(Flavor::Valkey, 9, 1));
        assert!(
            redis.can_replicate_from(valkey)
                && !redis.can_replicate_from(valkey.with_expiring_fields())
        );
        assert!(valkey.can_replicate_from(of(Flavor::Valkey, 9, 2).with_expiring_fields()));
        assert!(!valkey.can_take_keys_from(of(Flavor::Valkey, 9, 2)));
        assert_eq!(of(Flavor::Redis, 8, 12).rdb_version, 17);
        for (flavor, newest, next) in [
            (Flavor::Redis, (8, 12), (8, 14)),
            (Flavor::Redis, (8, 12), (9, 0)),
            (Flavor::Valkey, (9, 2), (10, 0)),
        ] {
            let (newest, next) = (of(flavor, newest.0, newest.1), of(flavor, next.0, next.1));
            assert!(newest.is_known && !next.is_known);
            assert!(next.can_replicate_from(newest) && !newest.can_replicate_from(next));
        }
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
