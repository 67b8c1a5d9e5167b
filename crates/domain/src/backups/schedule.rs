//! When a backup is due, and how a topology's backups are doing.

use chrono::{DateTime, TimeDelta, Utc};

use super::recovery::{Archive, time};
use crate::model::BackupSpec;
use crate::model::backup::{Backup, BackupKind, BackupState};

const FIRST_PAUSE: TimeDelta = TimeDelta::seconds(15);
const LONGEST_PAUSE: TimeDelta = TimeDelta::hours(1);
/// So many bases within [`LONGEST_PAUSE`] follow each other at once: a reshard may need one, and then a restart.
const PROMPT_BASES: usize = 3;

/// A stream that begins with a backup is attached within this time after it.
const ATTACHED_WITHIN: TimeDelta = TimeDelta::seconds(2);

/// What the rules of diagnosis know of a topology's backups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct BackupStanding {
    pub newest_at: Option<DateTime<Utc>>,
    /// Since when the next one has been due.
    pub due_since: Option<DateTime<Utc>>,
    /// Why the last attempt failed, if none has succeeded since.
    pub last_error: Option<String>,
    /// The newest time that continuous archiving can restore.
    pub archived_until: Option<DateTime<Utc>>,
    /// What keeps the stream from being archived now.
    pub archive_error: Option<String>,
    /// When the stream last had a gap, and why.
    pub last_gap: Option<(DateTime<Utc>, String)>,
    /// Whether the backups lie elsewhere, and only Reeve's machine has a key that opens them.
    pub depends_on_unsaved_key: bool,
}

/// The attempts that have failed since the last success, the newest first.
fn failures(archive: &Archive) -> Vec<&Backup> {
    let since = archive.good().next().map(|backup| backup.taken_at);
    let has_failed = |it: &&Backup| {
        it.is_regular() && it.state == BackupState::Failed && Some(it.taken_at) > since
    };
    let mut failed: Vec<&Backup> = archive.backups.iter().filter(has_failed).collect();
    failed.sort_by_key(|backup| std::cmp::Reverse(backup.taken_at));
    failed
}

/// When the schedule wants the next backup. The first is due at once.
fn scheduled_at(spec: &BackupSpec, archive: &Archive) -> DateTime<Utc> {
    let newest = archive.good().find(|backup| backup.storage.repository == spec.repository);
    newest.map_or(DateTime::UNIX_EPOCH, |backup| {
        spec.next_after(backup.taken_at).unwrap_or(DateTime::<Utc>::MAX_UTC)
    })
}

/// Whether some backup is a base for all the timelines that go on.
fn has_base(archive: &Archive) -> bool {
    archive
        .good()
        .filter_map(|backup| archive.continued(backup))
        .any(|shards| shards.iter().all(|(_, timeline)| timeline.end.is_none()))
}

/// Whether to begin a backup now. `can_be_base` is whether the stream would continue it. Failures and gaps that repeat
/// are answered ever more slowly, since each backup forks a server.
#[must_use]
pub fn is_due(spec: &BackupSpec, archive: &Archive, can_be_base: bool, now: DateTime<Utc>) -> bool {
    let pause = |repeats: usize| (FIRST_PAUSE * (1 << repeats.min(10))).min(LONGEST_PAUSE);
    let ended = |backup: &Backup| backup.finished_at.unwrap_or(backup.taken_at);
    let failed = failures(archive);
    let is_running = archive
        .backups
        .iter()
        .any(|backup| backup.is_regular() && backup.state == BackupState::Running);
    if is_running || failed.first().is_some_and(|last| now < ended(last) + pause(failed.len() - 1))
    {
        return false;
    }
    let recent: Vec<&Backup> = archive
        .good()
        .filter(|it| it.kind == BackupKind::Scheduled && now - it.taken_at < LONGEST_PAUSE * 2)
        .collect();
    let rests =
        recent.len() >= PROMPT_BASES && now < ended(recent[0]) + pause(recent.len() - PROMPT_BASES);
    let rests = rests || recent.first().is_some_and(|last| now < ended(last) + ATTACHED_WITHIN);
    now >= scheduled_at(spec, archive)
        || (spec.continuous && can_be_base && !has_base(archive) && !rests)
}

/// `since` is when the spec began to ask for backups, at the latest.
#[must_use]
pub fn standing(spec: &BackupSpec, archive: &Archive, since: DateTime<Utc>) -> BackupStanding {
    let gaps = archive.timelines.iter().filter_map(|timeline| {
        let end = timeline.end.as_ref()?;
        Some((time(end.at), end.gap.clone()?))
    });
    let due_at = scheduled_at(spec, archive);
    BackupStanding {
        newest_at: archive.good().next().map(|backup| backup.taken_at),
        due_since: Some(if due_at == DateTime::UNIX_EPOCH { since } else { due_at }),
        last_error: failures(archive).first().and_then(|backup| backup.error.clone()),
        archived_until: archive.windows().last().map(|span| time(span.to)),
        archive_error: None,
        depends_on_unsaved_key: false,
        last_gap: gaps.max(),
    }
}
