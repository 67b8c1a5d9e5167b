//! How long Reeve keeps old records.

use std::str::FromStr;
use std::time::Duration;

use serde::Deserialize;

use super::time_span::read_span;

/// The minimum retention. Less is probably a mistake, such as `6m` for six months.
const SHORTEST: Duration = Duration::from_hours(1);
/// Short, since deliveries are only a log of attempts.
const DELIVERIES: Duration = Duration::from_hours(14 * 24);
/// Long enough to see a deployment's growth and compare with the same season last year.
const HISTORY: Duration = Duration::from_hours(400 * 24);

/// A retention period in the settings, such as `365d` or `12h`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct KeptFor(pub Duration);

impl FromStr for KeptFor {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        read_span(text)
            .filter(|span| *span >= SHORTEST)
            .map(Self)
            // The settings loader shows the text after `expected`.
            .ok_or_else(|| "expected a time such as 365d or 12h, at least 1h".to_owned())
    }
}

impl TryFrom<String> for KeptFor {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

/// How long each kind of record is kept after it ends; `None` means forever.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    pub events: Option<Duration>,
    /// The events from which incidents are assembled.
    pub incidents: Option<Duration>,
    pub plans: Option<Duration>,
    pub findings: Option<Duration>,
    pub audit: Option<Duration>,
    pub deliveries: Duration,
    /// Node metrics over time.
    pub history: Duration,
}

impl Default for Retention {
    fn default() -> Self {
        Self {
            events: None,
            incidents: None,
            plans: None,
            findings: None,
            audit: None,
            deliveries: DELIVERIES,
            history: HISTORY,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_that_is_too_short_is_a_slip() {
        assert_eq!("365d".parse(), Ok(KeptFor(Duration::from_hours(365 * 24))));
        assert_eq!("1h".parse(), Ok(KeptFor(SHORTEST)));
        for text in ["6m", "59m", "365", "0d", "for ever"] {
            assert!(text.parse::<KeptFor>().unwrap_err().contains("365d"), "{text}");
        }
    }
}
