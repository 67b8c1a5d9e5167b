//! Which shard serves which slots.

use axum::Json;
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::model::id::ShardId;
use crate::domain::model::node::Address;
use crate::domain::model::slot::SlotSet;
use crate::domain::model::topology::Layout;
use crate::domain::observed::cluster::view::OpenSlot;
use crate::domain::observed::marks::Mark;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::shard_state::{ShardState, ShardStatus};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;

/// Who serves which slots, as the primaries themselves say.
#[derive(Debug, Serialize, ToSchema)]
pub struct Slots {
    /// How many of the 16384 slots are served.
    assigned: usize,
    /// Those that nobody serves, for example `0-99,200`.
    uncovered: String,
    /// Slots that are half-way between two nodes.
    open: Vec<OpenSlotView>,
    shards: Vec<ShardSlots>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OpenSlotMove)]
pub struct OpenSlotView {
    slot: u16,
    from: Option<Address>,
    to: Option<Address>,
    /// Whether Reeve opened it.
    ours: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ShardSlots {
    id: ShardId,
    primary: Option<Address>,
    slots: String,
    count: usize,
    /// Keys on the primary, in all its slots; null while it was not seen.
    keys: Option<u64>,
    /// Memory that the primary uses, in bytes, its own overhead included; null while it was not
    /// seen.
    bytes: Option<u64>,
}

/// Who serves which slots, from what was last seen.
#[utoipa::path(get, path = "/v1/topologies/{name}/slots", operation_id = "get_slots", tag = "topologies",
    params(("name" = String, Path)), responses((status = 200, description = "The slots.", body = Slots)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<Slots>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let seen = last_seen(&app, stored.wanted.id).await?;
    let shards = stored.shards(&seen);
    let statuses: Vec<ShardStatus> = shards.iter().map(ShardState::status).collect();
    let served = statuses.iter().fold(SlotSet::empty(), |all, s| all.union(&s.slots));
    let shards = statuses.into_iter().map(|s| {
        let report = s.primary.as_ref().and_then(|p| seen.report(p));
        ShardSlots {
            id: s.id,
            count: s.slots.count(),
            slots: s.slots.to_string(),
            keys: report.map(|r| r.keys),
            bytes: report.map(|r| r.memory.used_bytes),
            primary: s.primary,
        }
    });
    let cluster = matches!(stored.wanted.layout, Layout::Cluster { .. });
    let uncovered = if cluster { served.complement() } else { SlotSet::empty() };
    Ok(Json(Slots {
        assigned: served.count(),
        uncovered: uncovered.to_string(),
        open: open_slots(&seen),
        shards: shards.collect(),
    }))
}

/// The open slots. Both nodes of a migration report the slot, but it is listed once.
fn open_slots(seen: &Observation) -> Vec<OpenSlotView> {
    let ours = |slot| {
        let opened = |mark: &Mark| mark.what.open_slots().is_some_and(|o| o.slots.contains(slot));
        seen.marks.iter().any(opened)
    };
    let of_node = |address: &Address| {
        let opens = seen.view(address).map(|v| v.open.as_slice()).unwrap_or_default();
        let view = |o: &OpenSlot| {
            let other = seen.by_cluster_id(&o.other).cloned();
            let me = Some(address.clone());
            let (from, to) = if o.giving { (me, other) } else { (other, me) };
            OpenSlotView { slot: o.slot, from, to, ours: ours(o.slot) }
        };
        opens.iter().map(view).collect::<Vec<_>>()
    };
    let mut open: Vec<_> = seen.nodes.keys().flat_map(of_node).collect();
    open.sort_by(|a, b| (a.slot, &a.from, &a.to).cmp(&(b.slot, &b.from, &b.to)));
    open.dedup_by(|a, b| a.slot == b.slot && a.from == b.from && a.to == b.to);
    open
}
