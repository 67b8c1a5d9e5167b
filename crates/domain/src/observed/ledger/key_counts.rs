//! What a difference between two numbers of keys means. Redis cannot prove what a node holds, so all of this is a heuristic.

const MANY_KEYS: u64 = 100;

/// Whether nothing shows that keys have come or gone.
#[must_use]
pub fn are_equal(one: u64, other: u64) -> bool {
    one == other
}

/// Whether a key or more is missing. That means something only where neither side takes writes, or beside other evidence.
#[must_use]
pub fn are_any_missing(had: u64, has: u64) -> bool {
    has < had
}

/// Whether over a twentieth is missing, however few keys that is.
#[must_use]
pub fn is_share_missing(had: u64, has: u64) -> bool {
    had.saturating_sub(has) > had / 20
}

/// Whether so many keys are missing that ordinary work between two looks does not explain it.
#[must_use]
pub fn are_many_missing(had: u64, has: u64) -> bool {
    had.saturating_sub(has) >= MANY_KEYS.max(had / 20)
}

/// Whether over half is missing.
#[must_use]
pub fn are_most_missing(had: u64, has: u64) -> bool {
    has.saturating_mul(2) < had
}

/// Whether no more is left than clients write soon after a flush: under a tenth.
#[must_use]
pub fn are_nearly_all_missing(had: u64, has: u64) -> bool {
    has.saturating_mul(10) < had
}

/// Whether a source has so much less than its copy that it may have lost its data.
#[must_use]
pub fn looks_emptied(copied: u64, has: u64) -> bool {
    are_nearly_all_missing(copied, has)
        || (are_most_missing(copied, has) && are_many_missing(copied, has))
}

/// Whether more keys were deleted between two looks than applications do in their ordinary work.
#[must_use]
pub fn is_mass_deletion(had: u64, deleted: u64) -> bool {
    deleted >= (10 * MANY_KEYS).max(had / 4 * 3)
}

/// Whether a node has grown by more than it can between two looks, even as a small queue in a burst.
#[must_use]
pub fn has_outgrown(had: u64, has: u64) -> bool {
    are_most_missing(has, had.saturating_add(5 * MANY_KEYS))
}

/// Whether two numbers may be those of the same data, read a moment apart.
#[must_use]
pub fn are_alike(one: u64, other: u64) -> bool {
    !are_many_missing(one, other) && !are_many_missing(other, one)
}

/// A rough measure of an amount of data, for consent. It is 0 below a hundred keys, and rises with each further quarter.
#[must_use]
pub fn magnitude(keys: u64) -> usize {
    let bounds = std::iter::successors(Some(MANY_KEYS), |bound| bound.checked_add(bound / 4));
    bounds.take_while(|bound| *bound <= keys).count()
}
