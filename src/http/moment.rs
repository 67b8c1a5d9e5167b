//! A time as people write it in a query: `2026-12-22T04:00:00Z`, `2026-12-22`, or `-10m` for ten minutes ago.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Deserializer, de};

use crate::clock;
use crate::domain::model::moment::read;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Moment {
    pub at: DateTime<Utc>,
    /// Whether it was written as a time ago, so that the same text means a later time in a later request.
    pub is_relative: bool,
}

impl<'de> Deserialize<'de> for Moment {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let told = || {
            format!(
                "`{text}` is no time; write one like 2026-12-22T04:00:00Z, 2026-12-22 or -10m (s, m, h, d: so long ago)"
            )
        };
        let at = read(&text, clock::now()).ok_or_else(|| de::Error::custom(told()))?;
        Ok(Self { at, is_relative: text.trim().starts_with('-') })
    }
}
