//! Findings: opened once, kept up to date, closed when they are not seen any more.

mod mutes;
pub(super) mod recording;

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde_json::Value;
use uuid::Uuid;

use super::columns::{parse_json, parse_word, uuids};
use super::{Store, StoreError};
use crate::domain::diagnosis::Rule;
use crate::domain::diagnosis::finding::{Finding, Severity};
use crate::domain::model::id::{FindingId, TopologyId};

/// A finding, and when it was opened, seen last and closed.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredFinding {
    pub id: FindingId,
    /// The name of its topology.
    pub topology: String,
    /// A closed finding may be of a rule that no longer exists.
    pub rule: String,
    pub finding: Finding,
    pub opened_at: DateTime<Utc>,
    pub last_seen_at: DateTime<Utc>,
    pub closed_at: Option<DateTime<Utc>>,
    pub mute: Option<Mute>,
}

/// Until when a finding is muted, and why.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mute {
    pub until: DateTime<Utc>,
    pub reason: String,
}

/// Which findings to read. Unset fields match everything.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FindingFilter {
    pub topology: Option<String>,
    /// The topologies the reader may see; `None` for all.
    pub visible: Option<Vec<String>>,
    pub rule: Option<Rule>,
    pub severity: Option<Severity>,
    pub open: Option<bool>,
    pub id: Option<FindingId>,
}

/// How many findings of a topology are open and not muted, by severity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OpenFindings {
    pub severity: Severity,
    pub count: i64,
}

struct FindingRow {
    id: Uuid,
    topology: String,
    rule: String,
    severity: String,
    title: String,
    detail: String,
    evidence: Value,
    subject: Value,
    remedy: Value,
    opened_at: DateTime<Utc>,
    last_seen_at: DateTime<Utc>,
    closed_at: Option<DateTime<Utc>>,
    muted_until: Option<DateTime<Utc>>,
    mute_reason: Option<String>,
}

impl TryFrom<FindingRow> for StoredFinding {
    type Error = StoreError;

    fn try_from(row: FindingRow) -> Result<Self, StoreError> {
        let mute = row.muted_until.zip(row.mute_reason);
        Ok(Self {
            id: FindingId(row.id),
            topology: row.topology,
            rule: row.rule,
            finding: Finding {
                severity: parse_word("findings", "severity", row.severity)?,
                title: row.title,
                detail: row.detail,
                evidence: row.evidence,
                subject: parse_json("findings", "subject", row.subject)?,
                remedy: parse_json("findings", "remedy", row.remedy)?,
            },
            opened_at: row.opened_at,
            last_seen_at: row.last_seen_at,
            closed_at: row.closed_at,
            mute: mute.map(|(until, reason)| Mute { until, reason }),
        })
    }
}

impl Store {
    /// At most `limit` findings: open before closed, each group newest first. The page begins after
    /// `(closed, id)`.
    pub async fn findings(
        &self,
        filter: &FindingFilter,
        after: Option<(bool, FindingId)>,
        limit: i64,
    ) -> Result<Vec<StoredFinding>, StoreError> {
        let named: Option<Vec<String>> = match (&filter.topology, &filter.visible) {
            (Some(name), Some(visible)) if !visible.contains(name) => Some(vec![]),
            (Some(name), _) => Some(vec![name.clone()]),
            (None, visible) => visible.clone(),
        };
        // Open findings are few, however many are closed. Postgres can only exploit that if the
        // condition is literal in the query.
        macro_rules! read {
            ($topologies:literal, $which:literal, $filter:literal) => {
                sqlx::query_as!(
                    FindingRow,
                    "SELECT f.id AS \"id!\", t.name AS topology, f.rule AS \"rule!\", f.severity AS \"severity!\",
                            f.title AS \"title!\", f.detail AS \"detail!\", f.evidence AS \"evidence!\",
                            f.subject AS \"subject!\", f.remedy AS \"remedy!\", f.opened_at AS \"opened_at!\",
                            f.last_seen_at AS \"last_seen_at!\", f.closed_at,
                            m.until AS \"muted_until?\", m.reason AS \"mute_reason?\"
                     FROM " + $topologies + " CROSS JOIN LATERAL (
                         (SELECT * FROM findings
                          WHERE closed_at IS NULL AND " + $which + " AND " + $filter + "
                            AND $4::bool IS DISTINCT FROM false AND $6::bool IS DISTINCT FROM true
                            AND ($6 IS NULL OR id < $7) ORDER BY id DESC LIMIT $8)
                         UNION ALL
                         (SELECT * FROM findings
                          WHERE closed_at IS NOT NULL AND " + $which + " AND " + $filter + "
                            AND $4::bool IS DISTINCT FROM true
                            AND ($6::bool IS DISTINCT FROM true OR id < $7) ORDER BY id DESC LIMIT $8)) f
                     JOIN topologies t ON t.id = f.topology_id
                     LEFT JOIN mutes m ON m.topology_id = f.topology_id AND m.rule = f.rule
                         AND m.subject = f.subject AND m.until > clock_timestamp()
                     WHERE ($1::text[] IS NULL OR t.name = ANY($1))
                     ORDER BY f.closed_at IS NOT NULL, f.id DESC LIMIT $8",
                    named.as_deref(),
                    filter.rule.map(Rule::as_str),
                    filter.severity.map(Severity::as_str),
                    filter.open,
                    filter.id.map(|id| id.0),
                    after.map(|(closed, _)| closed),
                    after.map(|(_, id)| id.0),
                    limit
                )
                .fetch_all(&self.pool)
                .await?
            };
            ($topologies:literal, $which:literal) => {
                read!(
                    $topologies,
                    $which,
                    "($2::text IS NULL OR rule = $2) AND ($3::text IS NULL OR severity = $3) AND ($5::uuid IS NULL OR id = $5)"
                )
            };
        }
        let rows = if named.is_some() {
            read!("(SELECT id FROM topologies WHERE name = ANY($1)) AS n", "topology_id = n.id")
        } else {
            read!("(SELECT 1) AS once", "true")
        };
        rows.into_iter().map(StoredFinding::try_from).collect()
    }

    /// How many findings of each topology are open and not muted.
    pub async fn count_findings(
        &self,
        topologies: &[TopologyId],
    ) -> Result<BTreeMap<TopologyId, Vec<OpenFindings>>, StoreError> {
        let rows = sqlx::query!(
            "SELECT topology_id, severity, count(*) AS \"count!\" FROM findings f
             WHERE topology_id = ANY($1) AND closed_at IS NULL
               AND NOT EXISTS (SELECT 1 FROM mutes m WHERE m.topology_id = f.topology_id
                   AND m.rule = f.rule AND m.subject = f.subject AND m.until > clock_timestamp())
             GROUP BY topology_id, severity",
            &uuids(topologies)
        );
        let mut open: BTreeMap<TopologyId, Vec<OpenFindings>> = BTreeMap::new();
        for row in rows.fetch_all(&self.pool).await? {
            open.entry(TopologyId(row.topology_id)).or_default().push(OpenFindings {
                severity: parse_word("findings", "severity", row.severity)?,
                count: row.count,
            });
        }
        Ok(open)
    }
}
