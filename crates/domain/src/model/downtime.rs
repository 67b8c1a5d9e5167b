//! How long writes were unavailable.

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// For how many milliseconds nobody took writes. Nobody looks at nodes all the time, so that this is
/// known only within bounds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Bounds)]
pub struct Downtime {
    pub at_least: u64,
    pub at_most: u64,
}

impl Downtime {
    /// Rounds `at_least` down and `at_most` up to whole milliseconds.
    #[must_use]
    pub fn new(at_least: TimeDelta, at_most: TimeDelta) -> Self {
        let ms = |time: TimeDelta| u64::try_from(time.num_milliseconds()).unwrap_or(0);
        let at_most = ms(at_most).saturating_add(1);
        Self { at_least: ms(at_least).min(at_most), at_most }
    }
}
