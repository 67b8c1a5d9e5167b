//! A time as people write it: `2026-12-22T04:00:00Z`, `2026-12-22`, or `-10m` for ten minutes ago.

use std::str::FromStr;

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta, Utc};

use super::time_span::read_span;

#[must_use]
pub fn read(text: &str, now: DateTime<Utc>) -> Option<DateTime<Utc>> {
    let text = text.trim();
    if let Some(ago) = text.strip_prefix('-') {
        return now.checked_sub_signed(TimeDelta::from_std(read_span(ago)?).ok()?);
    }
    if let Ok(date) = NaiveDate::from_str(text) {
        return Some(date.and_time(NaiveTime::MIN).and_utc());
    }
    // In a query `+` stands for a space, unless it was written as `%2B`.
    let offset = text.rsplit_once(' ').filter(|(_, end)| end.len() == 5 && end.contains(':'));
    let with_offset = offset.filter(|(start, _)| start.contains(':'));
    let text = with_offset.map_or(text.to_owned(), |(start, end)| format!("{start}+{end}"));
    DateTime::parse_from_rfc3339(&text).ok().map(|time| time.to_utc())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_people_write_them() {
        let now: DateTime<Utc> = "2026-12-22T04:00:00Z".parse().unwrap();
        for (text, means) in [
            ("2026-12-22T04:00:00Z", "2026-12-22T04:00:00Z"),
            ("2026-12-22 04:00:00Z", "2026-12-22T04:00:00Z"),
            ("2026-12-22T05:00:00+01:00", "2026-12-22T04:00:00Z"),
            ("2026-12-22T05:00:00 01:00", "2026-12-22T04:00:00Z"),
            ("2026-12-21", "2026-12-21T00:00:00Z"),
            ("-90s", "2026-12-22T03:58:30Z"),
            ("-10m", "2026-12-22T03:50:00Z"),
            ("-2h", "2026-12-22T02:00:00Z"),
            ("-1d", "2026-12-21T04:00:00Z"),
        ] {
            assert_eq!(read(text, now), Some(means.parse().unwrap()), "{text}");
        }
        for text in ["", "-", "-m", "-5y", "-99999999999999999999d", "yesterday", "04:00", "-1ö"] {
            assert_eq!(read(text, now), None, "{text}");
        }
    }
}
