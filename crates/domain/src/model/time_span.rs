//! A span of time as people write it: `90s`, `10m`, `12h`, `365d`.

use std::str::FromStr;
use std::time::Duration;

/// Parses a number with a unit. `None` if it is malformed or too large.
#[must_use]
pub fn read_span(text: &str) -> Option<Duration> {
    let text = text.trim();
    let unit = text.chars().last()?;
    let number = u64::from_str(text.strip_suffix(unit)?.trim_end()).ok()?;
    let seconds = match unit.to_ascii_lowercase() {
        's' => 1,
        'm' => 60,
        'h' => 3600,
        'd' => 24 * 3600,
        _ => return None,
    };
    // Keeps date arithmetic in range, here and in the database.
    let longest = 100_000 * 24 * 3600;
    number.checked_mul(seconds).filter(|all| *all <= longest).map(Duration::from_secs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_are_read_as_people_write_them() {
        for (text, seconds) in
            [("90s", 90), ("10m", 600), (" 12h ", 43_200), ("365d", 31_536_000), ("1 D", 86_400)]
        {
            assert_eq!(read_span(text), Some(Duration::from_secs(seconds)), "{text}");
        }
        for text in ["", "d", "12", "-1d", "1.5d", "5y", "99999999999999999999d", "200000d", "1ö"]
        {
            assert_eq!(read_span(text), None, "{text}");
        }
    }
}
