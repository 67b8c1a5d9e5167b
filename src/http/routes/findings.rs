//! Findings: what was diagnosed about a topology or about all, with the evidence and what mends it.

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use chrono::{DateTime, TimeDelta, Utc};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::clock;
use crate::domain::diagnosis::Rule;
use crate::domain::diagnosis::finding::{Severity, Subject};
use crate::domain::diagnosis::remedy::Remedy;
use crate::domain::model::id::FindingId;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Body, Path, Query, long_reason};
use crate::http::lookup::find_topology;
use crate::http::pagination::{Page, bad_cursor};
use crate::http::state::AppState;
use crate::store::findings::{FindingFilter, StoredFinding};

/// How far ahead a mute may end.
const MUTED_AT_MOST: TimeDelta = TimeDelta::days(366);

/// One diagnosed fault or risk.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Finding)]
pub struct FindingView {
    id: FindingId,
    /// What it was diagnosed by, such as `unreachable_node`. New rules may be added.
    rule: String,
    severity: Severity,
    title: String,
    detail: String,
    /// What it was told from; its shape goes with the rule. Of `drift`: `differences`, each with a
    /// `key` and a `detail`.
    #[schema(value_type = Object)]
    evidence: Value,
    subject: Subject,
    remedy: Remedy,
    opened_at: DateTime<Utc>,
    last_seen_at: DateTime<Utc>,
    /// Null while it is open.
    closed_at: Option<DateTime<Utc>>,
    /// Until when it is not to be told; null where it is.
    muted_until: Option<DateTime<Utc>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct FindingList {
    items: Vec<FindingView>,
    next_cursor: Option<String>,
}

/// A finding with its topology.
#[derive(Debug, Serialize, ToSchema)]
pub struct FleetFinding {
    /// The topology's name.
    topology: String,
    /// Why it is muted; null where it is not.
    mute_reason: Option<String>,
    #[serde(flatten)]
    finding: FindingView,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct FleetFindingList {
    items: Vec<FleetFinding>,
    next_cursor: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListFindings {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListFleetFindings {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
    /// Name of a topology.
    topology: Option<String>,
    #[param(inline)]
    severity: Option<Severity>,
    /// Name of a rule.
    #[param(example = "unreachable_node")]
    rule: Option<String>,
    /// Whether it is open; both where this is left out.
    open: Option<bool>,
}

/// A mute holds for all findings of the same rule about the same thing, also for those to come.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MuteFinding {
    /// At most a year ahead.
    until: DateTime<Utc>,
    #[schema(min_length = 1, max_length = 1000)]
    reason: String,
}

impl From<StoredFinding> for FleetFinding {
    fn from(stored: StoredFinding) -> Self {
        let finding = stored.finding;
        let (muted_until, mute_reason) = stored.mute.map(|mute| (mute.until, mute.reason)).unzip();
        let finding = FindingView {
            id: stored.id,
            remedy: finding.remedy.with_page(Rule::page(&stored.rule)),
            rule: stored.rule,
            severity: finding.severity,
            title: finding.title,
            detail: finding.detail,
            evidence: finding.evidence,
            subject: finding.subject,
            opened_at: stored.opened_at,
            last_seen_at: stored.last_seen_at,
            closed_at: stored.closed_at,
            muted_until,
        };
        Self { topology: stored.topology, mute_reason, finding }
    }
}

impl From<StoredFinding> for FindingView {
    fn from(stored: StoredFinding) -> Self {
        FleetFinding::from(stored).finding
    }
}

/// A page of findings: those that are open first, the newest first.
async fn page<T: From<StoredFinding>>(
    app: &AppState,
    filter: &FindingFilter,
    (limit, cursor): (Option<i64>, Option<String>),
) -> Result<(Vec<T>, Option<String>), ApiError> {
    let page = Page::read(limit, cursor.as_deref())?;
    let after = page.after.as_deref().map(read_key).transpose()?;
    let mut items = app.engine.store.findings(filter, after, page.fetch()).await?;
    let next_cursor = page.cut(&mut items, key);
    Ok((items.into_iter().map(T::from).collect(), next_cursor))
}

/// Findings of a topology: those that are open first, the newest first.
///
/// Most faults are told when they have lasted for ten seconds.
#[utoipa::path(get, path = "/v1/topologies/{name}/findings", operation_id = "list_findings", tag = "topologies",
    params(("name" = String, Path), ListFindings),
    responses((status = 200, description = "A page of findings.", body = FindingList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<ListFindings>,
) -> Result<Json<FindingList>, ApiError> {
    find_topology(&app, &caller, &name).await?;
    let filter = FindingFilter { topology: Some(name), ..FindingFilter::default() };
    let (items, next_cursor) = page(&app, &filter, (query.limit, query.cursor)).await?;
    Ok(Json(FindingList { items, next_cursor }))
}

/// Findings of all topologies: those that are open first, the newest first.
///
/// Most faults are told when they have lasted for ten seconds; `status.phase` of a topology changes at once.
#[utoipa::path(get, path = "/v1/findings", operation_id = "list_fleet_findings", tag = "topologies",
    params(ListFleetFindings),
    responses((status = 200, description = "A page of findings.", body = FleetFindingList)))]
pub async fn list_fleet(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListFleetFindings>,
) -> Result<Json<FleetFindingList>, ApiError> {
    let rule = |name: String| {
        Rule::parse(&name).ok_or_else(|| {
            let all: Vec<&str> = Rule::ALL.iter().map(|rule| rule.as_str()).collect();
            let why = format!("there is no rule `{name}`; rule is one of {}", all.join(", "));
            ApiError::new("invalid_parameter", why)
        })
    };
    let filter = FindingFilter {
        topology: query.topology,
        visible: caller.visible_topologies(),
        rule: query.rule.map(rule).transpose()?,
        severity: query.severity,
        open: query.open,
        id: None,
    };
    let (items, next_cursor) = page(&app, &filter, (query.limit, query.cursor)).await?;
    Ok(Json(FleetFindingList { items, next_cursor }))
}

/// Has nobody told of what a finding is about, until some time. It stays in the lists, and is told when the
/// time is over and it is still there.
#[utoipa::path(post, path = "/v1/topologies/{name}/findings/{id}/mute", operation_id = "mute_finding", tag = "topologies",
    params(("name" = String, Path), ("id" = Uuid, Path)), request_body = MuteFinding,
    responses((status = 200, description = "The finding.", body = FleetFinding)))]
pub async fn mute(
    State(app): State<AppState>,
    caller: Caller,
    Path((name, id)): Path<(String, Uuid)>,
    Body(body): Body<MuteFinding>,
) -> Result<Json<FleetFinding>, ApiError> {
    let mut wrong = Vec::new();
    let now = clock::now();
    if body.until <= now || body.until > now + MUTED_AT_MOST {
        wrong.push(FieldError::new("/until", "a mute ends in the future, at most a year ahead"));
    }
    if body.reason.trim().is_empty() {
        wrong.push(FieldError::new("/reason", "say why it is muted"));
    }
    wrong.extend(long_reason("/reason", &body.reason));
    if !wrong.is_empty() {
        return Err(Refusal::Invalid(wrong).into());
    }
    let topology = find_topology(&app, &caller, &name).await?.wanted.id;
    let (store, id) = (&app.engine.store, FindingId(id));
    store.mute(topology, id, body.until, &body.reason, caller.name()).await?;
    Ok(Json(store.finding(&name, id).await?.into()))
}

/// Ends the mute of what a finding is about, if there is one.
#[utoipa::path(delete, path = "/v1/topologies/{name}/findings/{id}/mute", operation_id = "unmute_finding", tag = "topologies",
    params(("name" = String, Path), ("id" = Uuid, Path)),
    responses((status = 204, description = "It is reported again.")))]
pub async fn unmute(
    State(app): State<AppState>,
    caller: Caller,
    Path((name, id)): Path<(String, Uuid)>,
) -> Result<StatusCode, ApiError> {
    let topology = find_topology(&app, &caller, &name).await?.wanted.id;
    let (store, id) = (&app.engine.store, FindingId(id));
    store.finding(&name, id).await?;
    store.unmute(topology, id, caller.name()).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn key(finding: &StoredFinding) -> String {
    let state = if finding.closed_at.is_some() { "closed" } else { "open" };
    format!("{state} {}", finding.id)
}

fn read_key(key: &str) -> Result<(bool, FindingId), ApiError> {
    let (state, id) = key.split_once(' ').ok_or_else(bad_cursor)?;
    let id = FindingId(id.parse::<Uuid>().map_err(|_| bad_cursor())?);
    match state {
        "open" => Ok((false, id)),
        "closed" => Ok((true, id)),
        _ => Err(bad_cursor()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_no_page_gave_is_refused() {
        let id = "01a203a3-faa5-7044-844c-286351a91d99";
        let read = |key: &str| read_key(key).ok().map(|(closed, id)| (closed, id.to_string()));
        assert_eq!(read(&format!("closed {id}")), Some((true, id.to_owned())));
        assert_eq!(read(&format!("open {id}")), Some((false, id.to_owned())));
        for key in ["", id, "open", "open x", "ajar 01a203a3-faa5-7044-844c-286351a91d99"] {
            assert_eq!(read(key), None, "{key}");
        }
    }
}
