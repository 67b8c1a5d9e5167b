//! What a difference between two numbers of keys means.

const MANY_KEYS: u64 = 100;

/// Whether so many keys are missing that ordinary work between two looks does not explain it.
#[must_use]
pub fn are_many_missing(had: u64, has: u64) -> bool {
    had.saturating_sub(has) >= MANY_KEYS.max(had / 20)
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
