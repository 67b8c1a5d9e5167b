//! What a difference between two numbers of keys means.

/// Whether so many keys are missing that ordinary work between two looks does not explain it.
#[must_use]
pub fn are_many_missing(had: u64, has: u64) -> bool {
    const MANY_KEYS: u64 = 100;
    had.saturating_sub(has) >= MANY_KEYS.max(had / 20)
}
