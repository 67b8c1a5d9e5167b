//! Data nodes that turn a Sentinel away. A Sentinel shows only that they keep answering its pings with errors.

use super::sentinel_report::WatchedPrimary;
use crate::model::Address;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::role::Role;

/// A Sentinel tries to connect once a second.
const CONNECTS_WITHIN_MS: u64 = 3000;

/// Whether the primary refuses the Sentinel. One that gets no answer at all is cut off, or has yet to connect.
#[must_use]
pub fn is_refused_by_primary(watch: &WatchedPrimary, seen: &Observation) -> bool {
    is_lasting(watch.refused_ms, watch)
        && (watch.is_down() || watch.has("disconnected"))
        && watch.primary_in(seen).is_some_and(|node| is_well(node, Role::Primary, seen))
}

/// The replicas that refuse a Sentinel which the primary accepts.
pub fn refusing_replicas<'a>(
    watch: &'a WatchedPrimary,
    seen: &'a Observation,
) -> impl Iterator<Item = &'a Address> {
    let refusing = watch
        .replicas
        .iter()
        .filter(|replica| watch.refused_ms == 0 && is_lasting(replica.refused_ms, watch));
    refusing
        .map(|replica| replica.address_in(seen))
        .filter(|node| is_well(node, Role::Replica, seen))
}

fn is_lasting(refused_ms: u64, watch: &WatchedPrimary) -> bool {
    refused_ms > 0 && refused_ms >= watch.down_after_ms.min(CONNECTS_WITHIN_MS)
}

/// Whether a node has no other reason than a login to answer pings with errors.
fn is_well(node: &Address, role: Role, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|report| {
        report.role == role
            && !report.loading
            && report.uptime_seconds.saturating_mul(1000) >= CONNECTS_WITHIN_MS
            && cannot_save(report).is_none()
    })
}
