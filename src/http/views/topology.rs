//! A topology, as answers show it: what is wanted of it, and how it is doing.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::Serialize;
use utoipa::ToSchema;

use super::backup::BackupStatus;
use super::source::SourceStatus;
use crate::domain::backups::recovery::Archive;
use crate::domain::diagnosis::finding::Severity;
use crate::domain::model::id::{InstanceId, PlanId, ShardId, TopologyId};
use crate::domain::model::node::{Address, Labels};
use crate::domain::model::slot::SlotSet;
use crate::domain::model::source::CopyStatus;
use crate::domain::model::spec::{Mode, Spec};
use crate::domain::model::topology::{Layout, Shard};
use crate::domain::observed::cut_over_fence::cut_over_to;
use crate::domain::observed::marks::copy_of;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::phase_reason::phase_reason;
use crate::domain::observed::service::{Extent, overall};
use crate::domain::observed::shard_state::{ShardState, ShardStatus};
use crate::domain::observed::sighting::Sighting;
use crate::domain::observed::topology_state::{self, Phase};
use crate::http::error::ApiError;
use crate::http::lookup::last_seen_of_each;
use crate::http::state::AppState;
use crate::store::findings::OpenFindings;
use crate::store::topologies::StoredTopology;

/// A topology: what is wanted (`spec`, `layout`) and how it is doing (`status`).
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Topology)]
pub struct TopologyView {
    id: TopologyId,
    name: String,
    version: i32,
    /// Counts changes that make no version, such as labels.
    revision: i32,
    spec: Spec,
    layout: LayoutView,
    #[schema(value_type = BTreeMap<String, String>)]
    labels: Labels,
    status: StatusView,
    created_at: DateTime<Utc>,
    updated_at: DateTime<Utc>,
}

/// Which node plays which part. Who is primary is not part of it: see `status`.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Layout)]
pub struct LayoutView {
    shards: Vec<LayoutShard>,
    sentinels: Vec<Address>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct LayoutShard {
    id: ShardId,
    index: u16,
    members: Vec<Address>,
    /// For example `0-5460`; empty in modes without slots.
    slots: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TopologyStatus)]
pub struct StatusView {
    phase: Phase,
    /// Since when it is in this phase; null where that is not known yet.
    since: Option<DateTime<Utc>>,
    /// Why, in one sentence; null while it is `steady`.
    reason: Option<String>,
    /// Whether clients can write; null where Reeve cannot tell. `some`: to some shards alone, or only those
    /// that are connected already.
    writes: Option<Extent>,
    /// Whether clients can read, from primaries or else from replicas; null where Reeve cannot tell.
    reads: Option<Extent>,
    /// When the nodes were last looked at; null before the first look.
    observed_at: Option<DateTime<Utc>>,
    active_plan: Option<PlanId>,
    /// The instance that watches it and carries out its plans; null while nobody does.
    keeper: Option<InstanceId>,
    shards: Vec<ShardStatus>,
    /// How many findings are open, without those that are muted.
    findings: FindingCounts,
    /// The same as `findings`.
    all_findings: FindingCounts,
    /// Absent while it has no backup.
    #[serde(skip_serializing_if = "Option::is_none")]
    backup: Option<BackupStatus>,
    /// Absent unless it is kept a copy of a source.
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<SourceStatus>,
    /// The topology that has taken over from this one, which refuses writes since. Absent otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    cut_over_to: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct FindingCounts {
    critical: i64,
    warning: i64,
    info: i64,
}

/// A topology at a glance.
#[derive(Debug, Serialize, ToSchema)]
pub struct Glance {
    name: String,
    mode: Mode,
    phase: Phase,
    since: Option<DateTime<Utc>>,
    /// Why it is in this phase; null while it is `steady`.
    reason: Option<String>,
    writes: Option<Extent>,
    /// How many it has.
    shards: usize,
    nodes: usize,
    findings: FindingCounts,
}

impl From<TopologyView> for Glance {
    fn from(view: TopologyView) -> Self {
        let TopologyView { name, spec, layout, status, .. } = view;
        let members = layout.shards.iter().map(|shard| shard.members.len());
        Self {
            name,
            mode: spec.mode(),
            phase: status.phase,
            since: status.since,
            reason: status.reason,
            writes: status.writes,
            shards: layout.shards.len(),
            nodes: members.sum::<usize>() + layout.sentinels.len(),
            findings: status.findings,
        }
    }
}

impl FindingCounts {
    fn of(open: &[OpenFindings]) -> Self {
        let of = |severity| {
            open.iter().find(|open| open.severity == severity).map_or(0, |open| open.count)
        };
        Self {
            critical: of(Severity::Critical),
            warning: of(Severity::Warning),
            info: of(Severity::Info),
        }
    }
}

impl From<&Layout> for LayoutView {
    fn from(layout: &Layout) -> Self {
        let shard = |(shard, slots): (&Shard, _)| LayoutShard {
            id: shard.id,
            index: shard.index,
            members: shard.members.clone(),
            slots: SlotSet::to_string(&slots),
        };
        Self {
            shards: layout.shards().into_iter().map(shard).collect(),
            sentinels: layout.sentinels().to_vec(),
        }
    }
}

/// What is known of some topologies beside what is stored with them.
struct Known {
    seen: BTreeMap<TopologyId, Observation>,
    outdated: Vec<TopologyId>,
    open: BTreeMap<TopologyId, Vec<OpenFindings>>,
    keepers: BTreeMap<TopologyId, InstanceId>,
    archives: BTreeMap<TopologyId, Archive>,
    copies: BTreeMap<TopologyId, CopyStatus>,
}

impl Known {
    async fn of(app: &AppState, topologies: &[TopologyId]) -> Result<Self, ApiError> {
        let seen = last_seen_of_each(app, topologies).await?;
        Ok(Self {
            outdated: app.engine.outdated(&seen).await?,
            seen,
            open: app.engine.store.count_findings(topologies).await?,
            keepers: app.engine.store.keepers_of(topologies).await?,
            archives: app.engine.store.archives(topologies, Some(1)).await?,
            copies: app.engine.store.copies(topologies).await?,
        })
    }
}

impl TopologyView {
    /// Adds to a stored topology what was last seen of it.
    pub async fn of(app: &AppState, stored: StoredTopology) -> Result<Self, ApiError> {
        let mut known = Known::of(app, &[stored.wanted.id]).await?;
        Ok(Self::new(stored, &mut known))
    }

    /// Like [`Self::of`], for a page of topologies.
    pub async fn of_each(
        app: &AppState,
        stored: Vec<StoredTopology>,
    ) -> Result<Vec<Self>, ApiError> {
        let ids: Vec<_> = stored.iter().map(|topology| topology.wanted.id).collect();
        let mut known = Known::of(app, &ids).await?;
        Ok(stored.into_iter().map(|topology| Self::new(topology, &mut known)).collect())
    }

    fn new(stored: StoredTopology, known: &mut Known) -> Self {
        let id = stored.wanted.id;
        let seen = known.seen.remove(&id).unwrap_or_default();
        let times = seen.nodes.values().filter_map(|s| match s {
            Sighting::Seen(report) => Some(report.observed_at),
            Sighting::Silent(silence) => Some(silence.since),
            Sighting::Unknown => None,
        });
        let observed_at = times.max();
        let stored_copy = known.copies.remove(&id);
        let copy = match copy_of(&seen.marks) {
            Some(copy) => stored_copy.map(|status| {
                if status.asked_at < copy.asked_at {
                    CopyStatus::new(copy.asked_at)
                } else {
                    status
                }
            }),
            None => stored_copy,
        };
        let cut_over_to = cut_over_to(&seen.marks).map(str::to_owned);
        let seen = if known.outdated.contains(&id) { Observation::default() } else { seen };
        let standing = stored.standing(&seen).into_owned();
        let shards = ShardState::all(&standing, &seen);
        let stage = stored.lifecycle();
        let wanted = stored.wanted;
        let open = known.open.remove(&id).unwrap_or_default();
        let phase = topology_state::phase(&standing, &shards, &seen, stage);
        let since = stored.last_phase.filter(|(last, _)| last == phase.as_str());
        let mut statuses = topology_state::for_clients(&standing, &shards, &seen, stage);
        let writes: Vec<_> = statuses.iter().map(|status| status.writes).collect();
        let reads: Vec<_> = statuses.iter().map(|status| status.reads).collect();
        // Clients pair these with the shards of the layout, which lacks one that is being removed.
        statuses.truncate(wanted.layout.shards().len());
        Self {
            id: wanted.id,
            version: wanted.version,
            revision: stored.revision,
            layout: LayoutView::from(&wanted.layout),
            labels: stored.labels,
            status: StatusView {
                phase,
                since: since.map(|(_, since)| since),
                reason: phase_reason(phase, &standing, &shards, &seen),
                writes: copy.as_ref().map_or(overall(&writes), |_| Some(Extent::None)),
                reads: copy.as_ref().map_or(overall(&reads), |_| Some(Extent::None)),
                observed_at,
                active_plan: stored.active_plan,
                keeper: known.keepers.remove(&id),
                shards: statuses,
                findings: FindingCounts::of(&open),
                all_findings: FindingCounts::of(&open),
                backup: known.archives.get(&id).map(BackupStatus::from),
                source: copy.map(SourceStatus::from),
                cut_over_to,
            },
            name: wanted.name,
            spec: wanted.spec.shown(),
            created_at: stored.created_at,
            updated_at: stored.updated_at,
        }
    }
}
