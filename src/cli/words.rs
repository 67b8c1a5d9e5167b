//! Numbers, sizes and times as people read them.

use chrono::{DateTime, Local, TimeDelta, Utc};
use serde_json::Value;

use super::terminal::coloured;
use crate::clock;
pub use crate::domain::model::text::{counted, milliseconds, seconds};

/// Formats an API timestamp in local time, omitting the date within 20 hours of now.
#[must_use]
pub fn time(value: &Value) -> String {
    let Some(time) = value.as_str().and_then(|text| text.parse::<DateTime<Utc>>().ok()) else {
        return String::new();
    };
    let is_recent = (clock::now() - time).abs() < TimeDelta::hours(20);
    let format = if is_recent { "%H:%M:%S" } else { "%Y-%m-%d %H:%M:%S" };
    time.with_timezone(&Local).format(format).to_string()
}

/// An address without the default port.
#[must_use]
pub fn short_address(address: &str) -> &str {
    address.strip_suffix(":6379").unwrap_or(address)
}

/// A coloured phase name, in capitals if it needs attention.
#[must_use]
pub fn phase_word(phase: &str) -> String {
    match phase {
        "steady" => coloured("steady", "good"),
        "down" | "unknown" => coloured(&phase.to_uppercase(), "critical"),
        "degraded" => coloured("DEGRADED", "warning"),
        other => coloured(other, "info"),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::domain::model::text::grouped;

    #[test]
    fn numbers_are_readable() {
        assert_eq!([0, 999, 1000, 498_113].map(grouped), ["0", "999", "1,000", "498,113"]);
        assert_eq!([1, 1000].map(|n| counted(n, "key")), ["1 key", "1,000 keys"]);
        assert_eq!([40, 1200].map(milliseconds), ["40 ms", "1.2 s"]);
        assert_eq!([0.42, 12.3, 200.0, 9000.0].map(seconds), ["0.4 s", "12 s", "3 min", "2 h"]);
    }

    #[test]
    fn an_old_time_has_its_date() {
        assert_eq!(time(&json!(clock::now().to_rfc3339())).len(), 8);
        assert_eq!(time(&json!("2020-01-31T12:00:00Z")).len(), 19);
        assert_eq!(time(&json!(null)), "");
    }
}
