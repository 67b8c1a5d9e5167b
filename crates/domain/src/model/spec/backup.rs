//! The part of a spec that says how its data is backed up.

use chrono::{DateTime, TimeDelta, Utc};
use chrono_tz::Tz;
use croner::Cron;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::backup::LOCAL;
use crate::model::name::{NAME_RULE, is_name};
use crate::model::refusal::FieldError;
use crate::model::time_span::read_span;

/// Backups by a schedule. `{}` is enough: one each night into `local`, kept for two weeks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct BackupSpec {
    /// Only admins name another one than `local`.
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    pub repository: String,
    /// Five fields, as cron has them.
    #[schema(max_length = 200)]
    pub schedule: String,
    /// Of the schedule.
    #[schema(max_length = 100)]
    pub time_zone: String,
    /// For how long each backup is kept, such as `36h` or `14d`. The last good one stays in any case.
    #[schema(max_length = 20)]
    pub keep: String,
    /// Whether every write is archived too, so that any second since the oldest backup can be restored.
    pub continuous: bool,
}

impl Default for BackupSpec {
    fn default() -> Self {
        let [repository, schedule, time_zone, keep] =
            [LOCAL, "0 2 * * *", "UTC", "14d"].map(str::to_owned);
        Self { repository, schedule, time_zone, keep, continuous: false }
    }
}

impl BackupSpec {
    fn cron(&self) -> Option<Cron> {
        // Six fields would begin with seconds.
        Some(&self.schedule)
            .filter(|text| text.len() <= 200 && text.split_whitespace().count() <= 5)?
            .parse()
            .ok()
    }

    fn zone(&self) -> Option<Tz> {
        Tz::from_str_insensitive(&self.time_zone).ok()
    }

    /// The first scheduled time after this one.
    #[must_use]
    pub fn next_after(&self, time: DateTime<Utc>) -> Option<DateTime<Utc>> {
        Some(
            self.cron()?
                .find_next_occurrence(&time.with_timezone(&self.zone()?), false)
                .ok()?
                .to_utc(),
        )
    }

    #[must_use]
    pub fn kept_for(&self) -> TimeDelta {
        read_span(&self.keep).and_then(|span| TimeDelta::from_std(span).ok()).unwrap_or_default()
    }

    pub(super) fn faults(&self) -> Vec<FieldError> {
        let never_comes = self.cron().is_none()
            || (self.zone().is_some() && self.next_after(DateTime::UNIX_EPOCH).is_none());
        let all = [
            ("repository", !is_name(&self.repository), NAME_RULE),
            (
                "schedule",
                never_comes,
                "give minute, hour, day, month and weekday of a time that comes, as cron has them: `0 2 * * *` is each night at two",
            ),
            ("time_zone", self.zone().is_none(), "name a zone such as UTC or Europe/Berlin"),
            (
                "keep",
                self.kept_for() < TimeDelta::minutes(1),
                "give a minute or more, with a unit: 36h, 14d",
            ),
        ];
        all.into_iter()
            .filter(|(_, is_wrong, _)| *is_wrong)
            .map(|(field, _, why)| FieldError::new(format!("/backup/{field}"), why))
            .collect()
    }
}
