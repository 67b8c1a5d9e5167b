//! Maintenance windows, such as `Sat 02:00-05:00 Europe/Berlin`.

use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, Datelike, Days, NaiveDate, NaiveDateTime, NaiveTime, TimeZone, Utc};
use chrono_tz::Tz;
use serde_with::{DeserializeFromStr, SerializeDisplay};

/// The names of the days, from Monday on.
const DAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const HOW: &str = "write it as `Sat 02:00-05:00 Europe/Berlin`, `Mon-Fri 22:00-04:00 UTC` or `02:00-05:00` for each day in UTC";

/// A time range on certain weekdays. It may extend past midnight.
#[derive(Debug, Clone, PartialEq, Eq, SerializeDisplay, DeserializeFromStr)]
pub struct Window {
    /// On which days it opens, from Monday on.
    days: [bool; 7],
    from: NaiveTime,
    to: NaiveTime,
    zone: Tz,
}

impl Window {
    #[must_use]
    pub fn is_open(&self, now: DateTime<Utc>) -> bool {
        let now = now.with_timezone(&self.zone).naive_local();
        let yesterday = now.date().checked_sub_days(Days::new(1));
        let opened = [Some(now.date()), yesterday].into_iter().flatten();
        opened.filter_map(|day| self.on(day)).any(|(from, to)| from <= now && now < to)
    }

    /// When it opens next, if it is not open.
    #[must_use]
    pub fn opens_at(&self, now: DateTime<Utc>) -> Option<DateTime<Utc>> {
        let today = now.with_timezone(&self.zone).date_naive();
        // Look more than a week ahead: today's window may already be over.
        let days = (0..=8).filter_map(|day| today.checked_add_days(Days::new(day)));
        let begins = days.filter_map(|day| self.on(day)).filter_map(|(from, _)| self.instant(from));
        begins.filter(|begin| *begin > now).min()
    }

    /// The start and end of the window that opens on `day`, if any.
    fn on(&self, day: NaiveDate) -> Option<(NaiveDateTime, NaiveDateTime)> {
        let weekday = usize::try_from(day.weekday().num_days_from_monday()).ok()?;
        let last = if self.to > self.from { day } else { day.checked_add_days(Days::new(1))? };
        self.days.get(weekday)?.then(|| (day.and_time(self.from), last.and_time(self.to)))
    }

    /// Converts local time to UTC. A time skipped by daylight saving is moved an hour later.
    fn instant(&self, local: NaiveDateTime) -> Option<DateTime<Utc>> {
        let later = local + chrono::TimeDelta::hours(1);
        let moment = self.zone.from_local_datetime(&local).earliest();
        moment.or_else(|| self.zone.from_local_datetime(&later).earliest()).map(|t| t.to_utc())
    }
}

/// Whether a change may be made now. Always true if there are no windows.
#[must_use]
pub fn any_is_open(windows: &[Window], now: DateTime<Utc>) -> bool {
    windows.is_empty() || windows.iter().any(|window| window.is_open(now))
}

impl FromStr for Window {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        // People and their editors write a dash in several ways, and put spaces around it.
        let text = text.replace(['–', '—'], "-").replace(" -", "-").replace("- ", "-");
        let mut words = text.split_whitespace().peekable();
        let days = match words.peek() {
            Some(word) if word.starts_with(|c: char| c.is_ascii_digit()) => [true; 7],
            Some(_) => days(words.next().unwrap_or_default())?,
            None => return Err(format!("a window is missing: {HOW}")),
        };
        let times = words.next().ok_or_else(|| format!("the hours are missing: {HOW}"))?;
        let (from, to) =
            times.split_once('-').ok_or_else(|| format!("`{times}` has no end: {HOW}"))?;
        if from == "24:00" {
            return Err(format!(
                "`{times}` begins when its day ends: write 00:00, and the next day"
            ));
        }
        let is_until_midnight = to == "24:00";
        let (from, to) = (time(from)?, time(to)?);
        if from == to && !is_until_midnight {
            return Err(format!("`{times}` begins when it ends: {HOW}"));
        }
        let zone = match words.next() {
            None => Tz::UTC,
            Some(name) => Tz::from_str_insensitive(name).map_err(|_| {
                format!("`{name}` is no time zone: name a place, such as Europe/Berlin, or UTC")
            })?,
        };
        match words.next() {
            Some(more) => Err(format!("`{more}` is too much: {HOW}")),
            None => Ok(Self { days, from, to, zone }),
        }
    }
}

fn time(text: &str) -> Result<NaiveTime, String> {
    // The end of a day is the beginning of the next.
    let text = if text == "24:00" { "00:00" } else { text };
    NaiveTime::parse_from_str(text, "%H:%M").map_err(|_| format!("`{text}` is no time: {HOW}"))
}

/// `Sat`, `Mon-Fri`, `Sat,Sun` or `daily`.
fn days(text: &str) -> Result<[bool; 7], String> {
    if ["daily", "every-day"].iter().any(|all| text.eq_ignore_ascii_case(all)) {
        return Ok([true; 7]);
    }
    let mut days = [false; 7];
    for part in text.split(',').filter(|part| !part.is_empty()) {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        let (first, last) = (day(first)?, day(last)?);
        // A range such as `Fri-Mon` wraps around the week.
        let length = (last + 7 - first) % 7;
        (0..=length).for_each(|n| days[(first + n) % 7] = true);
    }
    if days.contains(&true) { Ok(days) } else { Err(format!("`{text}` names no day: {HOW}")) }
}

fn day(text: &str) -> Result<usize, String> {
    const WHOLE: [&str; 7] =
        ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let text = text.trim_end_matches('.').to_lowercase();
    let named = WHOLE.iter().position(|whole| text.len() >= 3 && whole.starts_with(&text));
    named.ok_or_else(|| format!("`{text}` is no day of the week: {HOW}"))
}

impl fmt::Display for Window {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.days.iter().all(|day| *day) {
            let named = DAYS.iter().zip(self.days).filter(|(_, is_named)| *is_named);
            write!(f, "{} ", named.map(|(name, _)| *name).collect::<Vec<_>>().join(","))?;
        }
        if self.from == self.to {
            return write!(f, "00:00-24:00 {}", self.zone);
        }
        write!(f, "{}-{} {}", self.from.format("%H:%M"), self.to.format("%H:%M"), self.zone)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(text: &str) -> DateTime<Utc> {
        text.parse().unwrap()
    }

    #[test]
    fn it_is_read_as_people_write_it() {
        for (text, shown) in [
            ("Sat 02:00-05:00 Europe/Berlin", "Sat 02:00-05:00 Europe/Berlin"),
            ("saturday 2:00 – 5:00 europe/berlin", "Sat 02:00-05:00 Europe/Berlin"),
            ("Fri-Mon 22:00-24:00", "Mon,Fri,Sat,Sun 22:00-00:00 UTC"),
            ("sat,sun 00:00-06:00 utc", "Sat,Sun 00:00-06:00 UTC"),
            ("Sat 00:00-24:00", "Sat 00:00-24:00 UTC"),
            ("02:00-05:00", "02:00-05:00 UTC"),
            ("daily 02:00-05:00 America/New_York", "02:00-05:00 America/New_York"),
        ] {
            let window: Window = text.parse().unwrap();
            assert_eq!(window.to_string(), shown);
            assert_eq!(shown.parse::<Window>().unwrap(), window);
        }
    }

    #[test]
    fn a_slip_is_told_with_the_right_form() {
        for (text, told) in [
            ("", "is missing"),
            ("Sat", "the hours are missing"),
            ("Sat 02:00", "has no end"),
            ("Sat 02:00-02:00", "begins when it ends"),
            ("Sat 24:00-02:00", "the next day"),
            ("Sat 25:00-26:00", "is no time"),
            ("Caturday 02:00-05:00", "no day of the week"),
            ("Sat 02:00-05:00 Berlin/Europe", "no time zone"),
            ("Sat 02:00-05:00 UTC please", "too much"),
        ] {
            let error = text.parse::<Window>().unwrap_err();
            assert!(error.contains(told), "{text}: {error}");
        }
    }

    #[test]
    fn it_is_open_by_the_clock_of_its_zone() {
        let night: Window = "Sat 23:00-02:00 Europe/Berlin".parse().unwrap();
        // Berlin is an hour ahead of UTC in winter, and two in summer.
        for (now, open) in [
            ("2026-12-19T21:59:59Z", false),
            ("2026-12-19T22:00:00Z", true),
            ("2026-12-20T00:59:59Z", true),
            ("2026-12-20T01:00:00Z", false),
            ("2026-12-20T22:30:00Z", false),
            ("2026-07-18T21:00:00Z", true),
            ("2026-07-19T00:00:00Z", false),
        ] {
            assert_eq!(night.is_open(at(now)), open, "{now}");
        }
    }

    #[test]
    fn it_opens_again_in_a_week_at_the_latest() {
        let night: Window = "Sat 23:00-02:00 Europe/Berlin".parse().unwrap();
        assert_eq!(night.opens_at(at("2026-12-19T12:00:00Z")), Some(at("2026-12-19T22:00:00Z")));
        assert_eq!(night.opens_at(at("2026-12-19T23:00:00Z")), Some(at("2026-12-26T22:00:00Z")));
        // There is no half past two in the night in which clocks go forward.
        let early: Window = "Sun 02:30-04:00 Europe/Berlin".parse().unwrap();
        assert_eq!(early.opens_at(at("2026-03-28T12:00:00Z")), Some(at("2026-03-29T01:30:00Z")));
    }

    #[test]
    fn without_windows_it_is_always_time() {
        let now = at("2026-12-19T12:00:00Z");
        assert!(any_is_open(&[], now));
        assert!(!any_is_open(&["Sun 00:00-01:00".parse().unwrap()], now));
    }
}
