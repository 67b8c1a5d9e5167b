//! Which member of a shard the spec prefers as its primary.

use std::cmp::Reverse;

use crate::model::{Address, Spec};

/// A shard's members, most preferred as primary first: by zone order, then weight, then layout
/// order (the layout already spreads its first members).
#[must_use]
pub fn by_preference<'a>(members: &'a [Address], spec: &Spec) -> Vec<&'a Address> {
    let mut ordered: Vec<&Address> = members.iter().collect();
    ordered.sort_by_key(|node| Reverse(spec.preference_for(node)));
    ordered
}
