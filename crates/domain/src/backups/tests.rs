use chrono::TimeDelta;
use proptest::prelude::*;
use uuid::Uuid;

use super::recovery::{Archive, Wanted, time};
use super::retention::expired;
use super::schedule::is_due;
use crate::model::backup::*;
use crate::model::restore::Stop;
use crate::model::timeline::*;
use crate::model::{BackupId, BackupSpec, ShardId, SlotSet, TimelineId, TopologyId};

const HOUR: i64 = 3_600_000;

fn storage() -> Storage {
    Storage { repository: LOCAL.to_owned(), folder: None, is_foreign: false }
}

/// The stream has one byte for each millisecond.
fn position(at: i64) -> Position {
    Position { history: "h".to_owned(), offset: at.unsigned_abs() }
}

fn backup(at: i64, shards: u16) -> Backup {
    let shard = |index: u16| ShardBackup {
        index,
        shard: Some(ShardId(Uuid::from_u128(index.into()))),
        node: None,
        slots: None,
        version: String::new(),
        modules: [].into(),
        taken_at: time(at),
        position: Some(position(at)),
        object: String::new(),
        bytes: 0,
        stored_bytes: 0,
        memory_bytes: 0,
        contents: Contents::default(),
    };
    let id = BackupId(Uuid::from_u128(at.unsigned_abs().into()));
    let asked =
        Backup::asked(id, BackupKind::Scheduled, None, storage(), time(at), TimeDelta::hours(10));
    Backup { state: BackupState::Succeeded, shards: (0..shards).map(shard).collect(), ..asked }
}

fn step(now: i64, has_write: bool, attached_at: i64) -> Advance {
    let recorded = Recorded {
        first_write: has_write.then_some(attached_at.unsigned_abs().saturating_sub(1)),
        ..Recorded::default()
    };
    let (offset, source_offset) = (now.unsigned_abs(), attached_at.unsigned_abs());
    Advance {
        offset,
        has_segment: has_write,
        recorded,
        now,
        heard_at: now,
        attached_at,
        source_offset,
    }
}

fn timeline(shard: u128, from: i64, to: i64) -> Timeline {
    let (id, place) =
        (TimelineId(Uuid::from_u128(shard)), (ShardId(Uuid::from_u128(shard)), SlotSet::empty()));
    let mut timeline =
        Timeline::begin(id, TopologyId(Uuid::nil()), place, storage(), position(from));
    timeline.advance(step(from, false, from));
    timeline.advance(step(to, false, from));
    timeline
}

fn note(timeline: &mut Timeline, what: LandmarkKind, at: i64) {
    timeline.landmarks.push(Landmark { what, at, offset: at.unsigned_abs() });
}

#[test]
fn writes_that_were_caught_up_late_are_in_no_window() {
    for (was_written, windows) in
        [(true, vec![(2000, 9000), (20_100, 30_000)]), (false, vec![(2000, 30_000)])]
    {
        let mut timeline = timeline(0, 1000, 9000);
        timeline.advance(step(20_100, was_written, 20_000));
        timeline.advance(step(30_000, false, 20_000));
        let archive = Archive { backups: vec![backup(2000, 1)], timelines: vec![timeline] };
        assert_eq!(
            archive.windows().iter().map(|span| (span.from, span.to)).collect::<Vec<_>>(),
            windows
        );
        assert_eq!(archive.choose(Wanted::At(time(15_000))).is_err(), was_written);
    }
}

#[test]
fn the_flushes_of_several_shards_are_one_point_and_forbid_an_unnamed_restore() {
    let mut timelines =
        vec![timeline(0, 0, 90_000), timeline(1, 0, 90_000), timeline(2, 0, 90_000)];
    note(&mut timelines[0], LandmarkKind::Flush, 10_000);
    note(&mut timelines[1], LandmarkKind::Flush, 14_000);
    let archive = Archive { backups: vec![backup(1000, 3), backup(12_000, 3)], timelines };
    assert_eq!(archive.points().len(), 1);
    let chosen = archive.choose(Wanted::Before("flush")).unwrap();
    assert_eq!(chosen.backup.taken_at, time(1000));
    let stops: Vec<Stop> = chosen.replays.values().map(|(_, stop)| *stop).collect();
    assert_eq!(stops, [Stop::AtOffset(10_000), Stop::AtOffset(14_000), Stop::AtTime(11_000)]);
    assert!(archive.choose(Wanted::Newest).unwrap_err().detail.contains("flush-10000"));
}

#[test]
fn a_shard_without_the_point_keeps_the_writes_that_were_caught_up_late() {
    let mut timelines = vec![timeline(0, 0, 90_000), timeline(1, 0, 9000)];
    note(&mut timelines[0], LandmarkKind::Flush, 20_000);
    timelines[1].advance(step(23_000, true, 22_000));
    let archive = Archive { backups: vec![backup(1000, 2)], timelines };
    assert_eq!(
        archive.choose(Wanted::Before("flush")).unwrap().replays[&1].1,
        Stop::AtTime(23_000)
    );
}

#[test]
fn a_failover_lies_at_its_fork_however_far_the_archive_was() {
    let mut timeline = timeline(0, 0, 5000);
    timeline.note_failover(position(7000), "next".to_owned());
    timeline.advance(step(9000, true, 8000));
    let archive = Archive { backups: vec![backup(1000, 1)], timelines: vec![timeline] };
    assert_eq!(
        archive.choose(Wanted::Before("failover")).unwrap().replays[&0].1,
        Stop::AtOffset(7000)
    );
}

#[test]
fn a_flush_soon_after_a_restore_is_a_point_of_its_own() {
    let mut timelines = vec![timeline(0, 0, 90_000), timeline(1, 0, 90_000)];
    note(&mut timelines[0], LandmarkKind::Flush, 10_000);
    timelines.iter_mut().for_each(|timeline| note(timeline, LandmarkKind::Restore, 20_000));
    note(&mut timelines[1], LandmarkKind::Flush, 30_000);
    let archive = Archive { backups: vec![backup(1000, 2)], timelines };
    assert_eq!(
        archive.points().iter().map(|point| point.id()).collect::<Vec<_>>(),
        ["flush-10000", "restore-20000", "flush-30000"]
    );
}

#[test]
fn a_snapshot_of_a_history_that_was_given_up_is_no_base() {
    let mut timeline = timeline(0, 0, 5000);
    timeline.note_failover(position(5000), "next".to_owned());
    assert!(timeline.has(&position(5000)) && !timeline.has(&position(5001)));
    assert!(timeline.has(&Position { history: "next".to_owned(), offset: 6000 }));
}

#[test]
fn a_backup_is_due_by_the_schedule_for_a_base_and_ever_later_after_failures() {
    let spec = BackupSpec {
        continuous: true,
        time_zone: "Asia/Tokyo".to_owned(),
        ..BackupSpec::default()
    };
    let mut archive =
        Archive { backups: vec![backup(HOUR, 1)], timelines: vec![timeline(0, 0, 2 * HOUR)] };
    assert!(is_due(&spec, &Archive::default(), false, time(0)));
    assert!(
        !is_due(&spec, &archive, true, time(17 * HOUR - 1))
            && is_due(&spec, &archive, true, time(17 * HOUR))
    );
    archive.timelines[0].end_at(2 * HOUR, Some("a gap".to_owned()));
    assert!(
        is_due(&spec, &archive, true, time(2 * HOUR))
            && !is_due(&spec, &archive, false, time(2 * HOUR))
    );
    archive.backups.extend(
        [1, 2, 3].map(|n| Backup { state: BackupState::Failed, ..backup(2 * HOUR + n, 1) }),
    );
    assert!(
        !is_due(&spec, &archive, true, time(2 * HOUR + 59_000))
            && is_due(&spec, &archive, true, time(2 * HOUR + 61_000))
    );
}

proptest! {
    #[test]
    fn retention_keeps_the_last_good_backup_and_every_time_that_was_promised(hours in proptest::collection::btree_set(0..40i64, 1..8), now in 40..60i64, end in 0..60i64) {
        let backups = hours.iter().map(|hour| backup(hour * HOUR, 1)).collect();
        let before = Archive { backups, timelines: vec![timeline(0, 0, end.min(now) * HOUR)] };
        let gone: Vec<BackupId> = expired(&before, true, time(now * HOUR)).iter().map(|backup| backup.id).collect();
        let mut after = before.clone();
        after.backups.retain(|backup| !gone.contains(&backup.id));
        prop_assert_eq!(after.good().next(), before.good().next());
        prop_assert!(after.backups.iter().filter(|backup| backup.expires_at <= time(now * HOUR)).count() <= 2);
        for hour in now - 9..=now {
            let can = |archive: &Archive| archive.choose(Wanted::At(time(hour * HOUR))).is_ok();
            prop_assert_eq!(can(&after), can(&before));
        }
    }
}

#[test]
fn a_change_of_labels_divides_the_archive_between_its_owners() {
    use crate::model::access::Scope;
    use crate::model::node::Labels;
    use crate::model::ownership::LabelChange;

    let team = |name: &str| Labels::from([("team".to_owned(), name.to_owned())]);
    let backup_of = |name: &str, at| {
        let origin =
            Origin { id: TopologyId(Uuid::nil()), name: String::new(), labels: team(name) };
        Backup { origin: Some(origin), ..backup(at, 1) }
    };
    let backups = vec![backup_of("pay", 100), backup_of("shop", 300)];
    let archive = Archive { backups, timelines: vec![timeline(0, 0, 500)] };
    let windows = |name: &str, changes: &[LabelChange]| {
        let scope = Scope { labels: team(name), ..Scope::default() };
        archive.clone().owned_by(&scope, changes, Some(&team("shop"))).windows()
    };
    let change = [LabelChange { at: time(200), before: team("pay"), after: team("shop") }];
    assert_eq!(windows("pay", &change), [Span { from: 100, to: 199 }]);
    assert_eq!(windows("shop", &change), [Span { from: 300, to: 500 }]);
    assert_eq!(windows("pay", &[]), [], "the time of the change is unknown");
    assert_eq!(windows("shop", &[]), [Span { from: 300, to: 500 }]);
}
