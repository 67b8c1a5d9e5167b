//! The processes that work on this database, and their heartbeats.

use std::time::Duration;

use chrono::{DateTime, Utc};

use super::columns::to_interval;
use super::notifications::KEEPER_CHANNEL;
use super::{Store, StoreError};
use crate::domain::model::id::InstanceId;
use crate::domain::model::secret_key::SecretKeyState;

/// A process that works on this database.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Instance {
    pub id: InstanceId,
    pub host: String,
    pub pid: u32,
    pub listen: String,
    pub version: String,
    /// The ids of its keys.
    pub secret_keys: Vec<String>,
}

/// An instance as the others see it, with what it holds.
#[derive(Debug, Clone, PartialEq)]
pub struct SeenInstance {
    pub instance: Instance,
    pub started_at: DateTime<Utc>,
    pub seen_at: DateTime<Utc>,
    /// Whether its last heartbeat is within the lease TTL.
    pub alive: bool,
    /// `None` if no secret is stored.
    pub secret_key: Option<SecretKeyState>,
    pub holds: Vec<HeldTopology>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HeldTopology {
    pub name: String,
    pub token: i64,
    pub expires_at: DateTime<Utc>,
}

/// The result of a heartbeat, from which an instance decides how many leases to take. An instance
/// that can decrypt the stored secrets does not count those that cannot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heartbeat {
    /// How many instances are alive, this one among them.
    pub instances: i64,
    pub topologies: i64,
    /// The fewest leases held by any other instance with a recent heartbeat; `None` if there is
    /// none.
    pub poorest: Option<i64>,
    /// Whether this is the oldest live instance.
    pub eldest: bool,
    /// The newest event id that was handed out.
    pub newest_event: i64,
}

impl Store {
    /// Notes that this instance lives, and forgets instances that have been gone for a day.
    pub async fn heartbeat(&self, me: &Instance, ttl: Duration) -> Result<Heartbeat, StoreError> {
        let pid = i32::try_from(me.pid).unwrap_or(i32::MAX);
        let row = sqlx::query!(
            "WITH me AS (
                 INSERT INTO instances (id, host, pid, listen, version, expires_at, key_ids)
                 VALUES ($1, $2, $3, $4, $5, clock_timestamp() + $6, $7)
                 ON CONFLICT (id) DO UPDATE SET seen_at = clock_timestamp(),
                     expires_at = clock_timestamp() + $6),
             gone AS (
                 DELETE FROM instances WHERE expires_at < clock_timestamp() - interval '1 day'),
             others AS (
                 SELECT i.id, i.seen_at, i.expires_at FROM instances i LEFT JOIN sealing_key s ON true
                 WHERE i.id <> $1 AND (s.key_id IS NULL OR s.key_id = ANY(i.key_ids) OR s.key_id <> ALL($7)))
             SELECT 1 + (SELECT count(*) FROM others WHERE expires_at > clock_timestamp()) AS \"instances!\",
                    (SELECT count(*) FROM leases) AS \"topologies!\",
                    (SELECT min((SELECT count(*) FROM leases l WHERE l.holder = i.id
                                 AND l.expires_at > clock_timestamp()))
                     FROM others i WHERE i.seen_at > clock_timestamp() - $6 / 2) AS poorest,
                    NOT EXISTS (SELECT 1 FROM others
                                WHERE id < $1 AND expires_at > clock_timestamp()) AS \"eldest!\",
                    (SELECT last_value FROM event_ids) AS \"newest_event!\"",
            me.id.0,
            me.host,
            pid,
            me.listen,
            me.version,
            to_interval(ttl),
            &me.secret_keys
        )
        .fetch_one(&self.lease_pool)
        .await?;
        Ok(Heartbeat {
            instances: row.instances,
            topologies: row.topologies,
            poorest: row.poorest,
            eldest: row.eldest,
            newest_event: row.newest_event,
        })
    }

    /// Deregisters an instance on shutdown, and notifies the others so that they take its
    /// topologies.
    pub async fn remove_instance(&self, me: InstanceId) -> Result<(), StoreError> {
        sqlx::query!(
            "WITH gone AS (DELETE FROM instances WHERE id = $1)
             SELECT pg_notify($2, $1::text) AS \"sent: ()\"",
            me.0,
            KEEPER_CHANNEL
        )
        .fetch_one(&self.lease_pool)
        .await?;
        Ok(())
    }

    /// All instances with their leases, ordered by start time.
    pub async fn instances(&self) -> Result<Vec<SeenInstance>, StoreError> {
        let rows = sqlx::query!(
            "SELECT id, host, pid, listen, version, started_at, seen_at, key_ids,
                    expires_at > clock_timestamp() AS \"alive!\"
             FROM instances ORDER BY started_at, id"
        )
        .fetch_all(&self.pool)
        .await?;
        let sealed = sqlx::query!(
            "SELECT (SELECT key_id FROM sealing_key) AS key,
                    EXISTS (SELECT 1 FROM credentials) OR EXISTS (SELECT 1 FROM webhooks) OR EXISTS (SELECT 1 FROM repositories) AS \"any!\""
        )
        .fetch_one(&self.pool)
        .await?;
        let state = |keys: &[String]| SecretKeyState::of(keys, sealed.key.as_deref(), sealed.any);
        let leases = sqlx::query!(
            "SELECT l.holder AS \"holder!\", t.name, l.token, l.expires_at
             FROM leases l JOIN topologies t ON t.id = l.topology_id
             WHERE l.holder IS NOT NULL AND l.expires_at > clock_timestamp() ORDER BY t.name"
        )
        .fetch_all(&self.pool)
        .await?;
        let mut seen: Vec<SeenInstance> = rows
            .into_iter()
            .map(|r| SeenInstance {
                secret_key: state(&r.key_ids),
                instance: Instance {
                    id: InstanceId(r.id),
                    host: r.host,
                    pid: u32::try_from(r.pid).unwrap_or_default(),
                    listen: r.listen,
                    version: r.version,
                    secret_keys: r.key_ids,
                },
                started_at: r.started_at,
                seen_at: r.seen_at,
                alive: r.alive,
                holds: vec![],
            })
            .collect();
        for lease in leases {
            let of = seen.iter_mut().find(|i| i.instance.id.0 == lease.holder);
            if let Some(of) = of {
                let (name, token, expires_at) = (lease.name, lease.token, lease.expires_at);
                of.holds.push(HeldTopology { name, token, expires_at });
            }
        }
        Ok(seen)
    }
}
