//! Stores findings and their events.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};
use sqlx::{PgExecutor, Postgres, Transaction};
use uuid::Uuid;

use crate::clock::new_id;
use crate::domain::diagnosis::Rule;
use crate::domain::diagnosis::finding::{Finding, Subject};
use crate::domain::diagnosis::telling::{Telling, Told};
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::TopologyId;
use crate::domain::model::lease::LeaseToken;
use crate::store::columns::{parse_json, parse_word, to_interval, to_json};
use crate::store::{Store, StoreError, journal, leases};

/// For this long after an upgrade adds a rule, its findings are listed without events. By then
/// every topology has had a look, so later findings are really new.
const INTRODUCTION: Duration = Duration::from_mins(2);

impl Store {
    /// Records when each rule first became available.
    pub async fn introduce_rules(&self) -> Result<(), StoreError> {
        let names: Vec<String> = Rule::ALL.iter().map(|rule| rule.as_str().to_owned()).collect();
        sqlx::query!(
            "INSERT INTO rules (rule) SELECT unnest($1::text[]) ON CONFLICT DO NOTHING",
            &names
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Syncs a rule's open findings with `now`: opens new ones, updates known ones and closes the
    /// rest, with their events, which follow `events`. Returns the muted subjects.
    pub async fn record_findings(
        &self,
        lease: LeaseToken,
        rule: Rule,
        now: &[Finding],
        mut events: Vec<NewEvent>,
    ) -> Result<BTreeSet<Subject>, StoreError> {
        let topology = lease.topology.0;
        let mut tx = self.pool.begin().await?;
        // The topology's row is the first to be locked, see locks.rs.
        let introduced = sqlx::query_scalar!(
            "SELECT EXISTS (SELECT 1 FROM rules r WHERE r.rule = $2 AND t.created_at < r.since
                        AND clock_timestamp() < r.since + $3::interval) AS \"introduced!\"
             FROM topologies t WHERE t.id = $1 FOR NO KEY UPDATE OF t",
            topology,
            rule.as_str(),
            to_interval(INTRODUCTION)
        )
        .fetch_optional(&mut *tx)
        .await?;
        let Some(is_in_grace_period) = introduced else { return Ok(BTreeSet::new()) };
        events.extend(end_outgrown_mutes(&mut tx, topology, rule, now).await?);
        let muted = muted(&mut *tx, topology, rule, now).await?;
        let telling = Telling { is_in_grace_period, muted };
        let mut open = Vec::new();
        for finding in now {
            let (id, opened) = record_finding(&mut tx, topology, rule, &telling, finding).await?;
            open.push(id);
            events.extend(opened);
        }
        events.extend(close_others(&mut tx, topology, rule, &open).await?);
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(lease.topology), &events).await?;
        tx.commit().await?;
        Ok(telling.muted)
    }

    /// The subjects for which a rule is muted now.
    pub async fn muted_subjects(
        &self,
        topology: TopologyId,
        rule: Rule,
        open: &[Finding],
    ) -> Result<BTreeSet<Subject>, StoreError> {
        muted(&self.pool, topology.0, rule, open).await
    }
}

/// The subjects that somebody has muted, and those of `open` that the maintenance of their node explains.
async fn muted(
    database: impl PgExecutor<'_>,
    topology: Uuid,
    rule: Rule,
    open: &[Finding],
) -> Result<BTreeSet<Subject>, StoreError> {
    let excusable: Vec<&Subject> = open
        .iter()
        .filter(|finding| rule.is_excused_by_maintenance(finding))
        .map(|finding| &finding.subject)
        .collect();
    let subjects = sqlx::query_scalar!(
        "SELECT subject AS \"subject!\" FROM mutes WHERE topology_id = $1 AND rule = $2 AND until > clock_timestamp()
         UNION SELECT s FROM jsonb_array_elements($3) s JOIN nodes n ON n.address = s->>'node' WHERE n.maintenance",
        topology,
        rule.as_str(),
        to_json(&excusable)?
    );
    let subjects = subjects.fetch_all(database).await?;
    subjects.into_iter().map(|subject| parse_json("mutes", "subject", subject)).collect()
}

/// Ends the mutes of findings that have a difference which they lacked when they were muted, and has those announced anew.
async fn end_outgrown_mutes(
    tx: &mut Transaction<'_, Postgres>,
    topology: Uuid,
    rule: Rule,
    now: &[Finding],
) -> Result<Vec<NewEvent>, StoreError> {
    let mut events = Vec::new();
    for finding in now.iter().filter(|finding| finding.evidence["differences"].is_array()) {
        let ended = sqlx::query_scalar!(
            "WITH ended AS (
                 DELETE FROM mutes WHERE topology_id = $1 AND rule = $2 AND subject = $3 AND until > clock_timestamp()
                   AND NOT covers @> jsonb_path_query_array($4, '$.differences[*].key')
                 RETURNING finding_id),
             due AS (
                 UPDATE findings SET told = CASE told WHEN 'told' THEN 'worse' ELSE told END
                 WHERE topology_id = $1 AND rule = $2 AND subject = $3 AND closed_at IS NULL AND EXISTS (SELECT 1 FROM ended))
             SELECT finding_id FROM ended",
            topology,
            rule.as_str(),
            to_json(&finding.subject)?,
            finding.evidence
        );
        if let Some(id) = ended.fetch_optional(&mut **tx).await? {
            let data = json!({ "finding": id, "rule": rule, "subject": finding.subject });
            events.push(NewEvent::new(EventType::FindingUnmuted, data).by("reeve"));
        }
    }
    Ok(events)
}

/// Opens a finding, or updates it if already open. Returns its id, and an event if it is new, has
/// got worse, or is no longer muted.
async fn record_finding(
    tx: &mut Transaction<'_, Postgres>,
    topology: Uuid,
    rule: Rule,
    telling: &Telling,
    finding: &Finding,
) -> Result<(Uuid, Option<NewEvent>), StoreError> {
    let subject = to_json(&finding.subject)?;
    let known = sqlx::query!(
        "SELECT id, severity, told FROM findings
         WHERE topology_id = $1 AND rule = $2 AND subject = $3 AND closed_at IS NULL FOR NO KEY UPDATE",
        topology,
        rule.as_str(),
        subject
    )
    .fetch_optional(&mut **tx)
    .await?;
    if let Some(known) = known {
        let severity = parse_word("findings", "severity", known.severity)?;
        let before = parse_word("findings", "told", known.told)?;
        let (told, is_news) = telling.of_open(finding, severity, before);
        sqlx::query!(
            "UPDATE findings SET severity = $2, title = $3, detail = $4, evidence = $5, remedy = $6, told = $7,
                    last_seen_at = clock_timestamp()
             WHERE id = $1",
            known.id,
            finding.severity.as_str(),
            finding.title,
            finding.detail,
            finding.evidence,
            to_json(&finding.remedy)?,
            told.as_str()
        )
        .execute(&mut **tx)
        .await?;
        return Ok((known.id, is_news.then(|| opened(rule, known.id, finding))));
    }
    let (id, told) = (new_id(), telling.of_new(finding));
    sqlx::query!(
        "INSERT INTO findings (id, topology_id, rule, subject, severity, title, detail, evidence, remedy, told)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)",
        id,
        topology,
        rule.as_str(),
        subject,
        finding.severity.as_str(),
        finding.title,
        finding.detail,
        finding.evidence,
        to_json(&finding.remedy)?,
        told.as_str()
    )
    .execute(&mut **tx)
    .await?;
    Ok((id, (told == Told::Told).then(|| opened(rule, id, finding))))
}

/// Closes all findings of a topology, so that nobody who was paged waits for their end. Returns the events.
pub async fn close_all(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
) -> Result<Vec<NewEvent>, StoreError> {
    let rules = sqlx::query_scalar!(
        "SELECT DISTINCT rule FROM findings WHERE topology_id = $1 AND closed_at IS NULL ORDER BY rule",
        topology.0
    );
    let mut events = Vec::new();
    for rule in rules.fetch_all(&mut **tx).await? {
        // A newer version may have rules that this one does not know.
        if let Ok(rule) = parse_word("findings", "rule", rule) {
            events.extend(close_others(tx, topology.0, rule, &[]).await?);
        }
    }
    for event in &mut events {
        event.data["topology_deleted"] = json!(true);
    }
    Ok(events)
}

/// Closes a rule's findings that are not in `open`. Returns events for those whose opening was
/// announced.
async fn close_others(
    tx: &mut Transaction<'_, Postgres>,
    topology: Uuid,
    rule: Rule,
    open: &[Uuid],
) -> Result<Vec<NewEvent>, StoreError> {
    let closed = sqlx::query!(
        "UPDATE findings SET closed_at = clock_timestamp()
         WHERE topology_id = $1 AND rule = $2 AND closed_at IS NULL AND id <> ALL($3)
         RETURNING id, severity, title, subject, told",
        topology,
        rule.as_str(),
        open
    );
    let was_told = |told: &str| {
        parse_word("findings", "told", told.to_owned()).is_ok_and(Told::is_known_outside)
    };
    let closed = closed.fetch_all(&mut **tx).await?.into_iter().filter(|f| was_told(&f.told));
    let event = |id: Uuid, severity: String, title: String, subject: Value| {
        let data = json!({
            "finding": id, "rule": rule, "severity": severity, "title": title, "subject": subject,
        });
        NewEvent::new(EventType::FindingClosed, data).by("reeve")
    };
    Ok(closed.map(|f| event(f.id, f.severity, f.title, f.subject)).collect())
}

fn opened(rule: Rule, id: Uuid, finding: &Finding) -> NewEvent {
    let data = json!({
        "finding": id, "rule": rule, "severity": finding.severity,
        "title": finding.title, "detail": finding.detail, "evidence": finding.evidence,
        "subject": finding.subject, "remedy": finding.remedy.clone().with_page(Rule::page(rule.as_str())),
    });
    NewEvent::new(EventType::FindingOpened, data).by("reeve")
}
