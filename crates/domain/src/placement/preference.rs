//! Which member of a shard the spec prefers as its primary.

use std::cmp::Reverse;

use crate::model::{Address, NodeSpec, Spec};

/// A shard's members, most preferred as primary first: by zone order, then weight, then layout
/// order (the layout already spreads its first members).
#[must_use]
pub fn by_preference<'a>(members: &'a [Address], spec: &Spec) -> Vec<&'a Address> {
    let Some(wanted) = &spec.placement().primaries else { return members.iter().collect() };
    let zone = |node: &Address| {
        let place: Option<&NodeSpec> = spec.nodes().iter().find(|known| known.address == *node);
        place.and_then(|place| wanted.zones.iter().position(|zone| *zone == place.zone))
    };
    let weight = |node: &Address| wanted.weights.get(node).copied().unwrap_or_default();
    let mut ordered: Vec<&Address> = members.iter().collect();
    ordered.sort_by_key(|node| (zone(node).unwrap_or(usize::MAX), Reverse(weight(node))));
    ordered
}
