//! One shard of two, looked at once a second and then more often.

use std::collections::BTreeMap;

use chrono::{DateTime, TimeDelta};
use uuid::Uuid;

use super::events::{FailoverCause, FailoverCompleted, FailoverEvent, FailureReason, LostWrites};
use super::look::Probe;
use super::*;
use crate::Timestamp;
use crate::model::fault::{Fault, UNREACHABLE};
use crate::model::id::{InstanceId, PlanId, TopologyId};
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::model::topology::{Shard, Shards};
use crate::observed::cluster::view::{ClusterView, OpenSlot, Peer};
use crate::observed::marks::{DeposedMark, HoldMark, Mark, MarkKind};
use crate::observed::report::{History, PastOffset, Replication, Report};
use crate::observed::role::Role;
use crate::observed::sighting::{Sighting, Silence};
use crate::planner::fixtures::{blank, just_deposed};

fn address(n: u16) -> Address {
    format!("10.0.0.{n}:7000").parse().unwrap()
}

fn shard() -> ShardId {
    ShardId::derive(TopologyId(Uuid::nil()), 0)
}

fn at(ms: i64) -> Timestamp {
    DateTime::UNIX_EPOCH + TimeDelta::milliseconds(ms)
}

/// How many keys each node holds.
const KEYS: u64 = 10;

/// What a node says of itself and of its only peer.
fn report(n: u16, role: Role, offset: u64, peer_failed: bool) -> Sighting {
    let id = |n: u16| ClusterNodeId(format!("{n:040}"));
    let peer = |n: u16, role, failed| Peer {
        address: Some(address(n)),
        bus_port: None,
        role,
        primary: None,
        epoch: 1,
        linked: true,
        suspect: false,
        failed,
        handshake: false,
        slots: if role == Role::Primary { SlotSet::all() } else { SlotSet::empty() },
    };
    let other = if role == Role::Primary { Role::Replica } else { Role::Primary };
    Sighting::Seen(Box::new(Report {
        observed_at: at(0),
        run_id: n.to_string(),
        role,
        replication: Replication {
            replid: "same".to_owned(),
            offset,
            last_io_seconds: (role == Role::Replica).then_some(1),
            ..Replication::default()
        },
        cluster: Some(ClusterView {
            my_id: id(n),
            state_ok: true,
            my_epoch: 1,
            current_epoch: 1,
            peers: [(id(n), peer(n, role, false)), (id(3 - n), peer(3 - n, other, peer_failed))]
                .into(),
            open: vec![],
            health: [].into(),
            jobs: vec![],
            trims: false,
            movers: vec![],
            moved_by_others_at: None,
        }),
        settings: BTreeMap::new(),
        bus_reachable: None,
        ..blank(&address(n), KEYS)
    }))
}

fn silent() -> Sighting {
    Sighting::Silent(Silence::refused(at(0)))
}

struct Case {
    failovers: Failovers,
    layout: Layout,
    marks: Vec<Mark>,
    down: bool,
    /// Whether the answer of node 1 is still pending after half a second.
    late: bool,
    plan: Option<PlanId>,
}

impl Case {
    /// Node 1 is primary, node 2 its replica.
    fn new() -> Self {
        let members = vec![address(1), address(2)];
        let shards = vec![(Shard { id: shard(), index: 0, members }, SlotSet::all())];
        let layout = Layout::Cluster { shards: Shards::new(shards).unwrap() };
        let (failovers, marks) = Default::default();
        let mut case = Self { failovers, layout, marks, down: false, late: false, plan: None };
        let well =
            case.look(0, report(1, Role::Primary, 100, false), report(2, Role::Replica, 90, false));
        assert_eq!(well, []);
        case
    }

    /// A look that asks at this time; answers take 5 ms.
    fn look(&mut self, ms: i64, one: Sighting, two: Sighting) -> Vec<FailoverEvent> {
        let seen = Observation {
            nodes: [(address(1), one), (address(2), two)].into(),
            marks: self.marks.clone(),
            ..Observation::default()
        };
        let probe = Probe { asked: at(ms), ended: at(ms + 5), late: false };
        let first =
            if self.late { Probe { asked: at(ms - 500), late: true, ..probe } } else { probe };
        self.failovers.note(&LookResult {
            now: at(ms + 5),
            by: InstanceId(Uuid::nil()),
            layout: &self.layout,
            seen: &seen,
            probes: &[(address(1), first), (address(2), probe)].into(),
            down: &|_| self.down,
            plan: self.plan,
            is_automatic: false,
            is_forced: false,
        })
    }
}

fn kinds(told: &[FailoverEvent]) -> Vec<&'static str> {
    told.iter().map(|t| t.kind().as_str()).collect()
}

fn completed(told: &[FailoverEvent]) -> FailoverCompleted {
    let done = |t: &FailoverEvent| match t {
        FailoverEvent::Completed(done) => Some(done.clone()),
        FailoverEvent::Detected(_) | FailoverEvent::Started(_) | FailoverEvent::Failed(_) => None,
    };
    told.iter().find_map(done).unwrap()
}

#[test]
fn a_primary_that_its_replica_hears_has_no_outage() {
    let mut case = Case::new();
    let replica = |ms| {
        let Sighting::Seen(mut report) = report(2, Role::Replica, 90, false) else { panic!() };
        (report.observed_at, report.cluster) = (at(ms), None);
        (report.replication.primary, report.replication.link_up) = (Some(address(1)), true);
        Sighting::Seen(report)
    };
    case.down = true;
    assert_eq!(kinds(&case.look(1000, silent(), replica(1000))), ["failover.detected"]);
    let told = case.look(3000, silent(), replica(3000));
    let [FailoverEvent::Failed(failed)] = told.as_slice() else { panic!("{told:?}") };
    assert_eq!((failed.reason, failed.unavailable_ms), (FailureReason::PrimaryReturned, None));
    assert_eq!(case.look(90_000, silent(), replica(90_000)), []);
    let told = case.look(91_000, silent(), report(2, Role::Replica, 90, false));
    let [FailoverEvent::Detected(missed)] = told.as_slice() else { panic!("{told:?}") };
    assert_eq!(missed.last_seen_at, Some(at(0)), "only its own answer shows that it took writes");
}

#[test]
fn an_election_is_told_step_by_step_with_bounds_and_loss() {
    let mut case = Case::new();
    let replica = |failed| report(2, Role::Replica, 90, failed);
    assert_eq!(case.look(1000, silent(), replica(false)), []);
    assert!(case.failovers.awaits_successor(shard()));
    case.down = true;
    assert_eq!(kinds(&case.look(1250, silent(), replica(false))), ["failover.detected"]);
    assert_eq!(kinds(&case.look(1500, silent(), replica(true))), ["failover.started"]);
    assert_eq!(case.look(3000, silent(), replica(true)), []);
    let told = case.look(3100, silent(), report(2, Role::Primary, 95, true));
    assert_eq!(kinds(&told), ["failover.completed"]);
    let done = completed(&told);
    assert_eq!(done.cause, FailoverCause::Election);
    assert_eq!(&done.old_primary, &address(1));
    assert_eq!(&done.new_primary, &address(2));
    // Asked at 0 it was there, and it was gone when its silence was noticed at 1005; its successor said
    // at 3000 that it did not serve, and at 3105 that it did.
    let bounds = done.unavailable_ms.unwrap();
    assert_eq!((bounds.at_least, bounds.at_most), (3000 - 1005, 3105 + 1));
    // Of 100 bytes, which the old one had at 0, the new one had 90. What came until 1005 nobody saw.
    assert_eq!(done.possibly_lost, Some(LostWrites { bytes: 10, seconds: 2 }));
    assert!(!case.failovers.awaits_successor(shard()));
    assert_eq!(case.look(4000, silent(), report(2, Role::Primary, 99, true)), []);
    // And when the old one comes back as a replica, that is no news.
    let (back, there) = (report(1, Role::Replica, 99, false), report(2, Role::Primary, 99, false));
    assert_eq!(case.look(5000, back, there), []);
}

#[test]
fn what_is_seen_late_is_told_all_at_once() {
    let mut case = Case::new();
    let told = case.look(1000, silent(), report(2, Role::Primary, 100, true));
    assert_eq!(kinds(&told), ["failover.detected", "failover.started", "failover.completed"]);
    // It had last heard of the old one a second before 0, and that was gone at 1005.
    assert_eq!(completed(&told).possibly_lost, Some(LostWrites { bytes: 10, seconds: 3 }));
}

#[test]
fn a_lagging_successor_lacks_older_writes_than_its_link_suggests() {
    // The primary has written 100 bytes in each of its 40 seconds, and was watched for the last 30.
    for (copied, seconds) in [(1200, 31), (3200, 11), (500, 0)] {
        let mut case = Case::new();
        let Sighting::Seen(mut own) = report(1, Role::Primary, 4000, false) else { panic!() };
        let sample = |second| PastOffset { uptime_seconds: second, offset: second * 100 };
        own.replication.past_offsets = (10..=40).step_by(5).map(sample).collect();
        own.uptime_seconds = 40;
        case.look(1000, Sighting::Seen(own), report(2, Role::Replica, copied, false));
        let told = case.look(1500, silent(), report(2, Role::Primary, copied, true));
        let lost = LostWrites { bytes: 4000 - copied, seconds };
        assert_eq!(completed(&told).possibly_lost, Some(lost));
    }
}

#[test]
fn keys_that_moved_away_before_a_restart_are_not_lost() {
    for (gives, keys, missing_keys) in [(false, 6, Some(4)), (true, 6, None), (true, 1, Some(9))] {
        let mut case = Case::new();
        let replica = || report(2, Role::Replica, 100, false);
        case.down = true;
        case.look(1000, silent(), replica());
        let Sighting::Seen(mut own) = report(1, Role::Primary, 0, false) else { panic!() };
        (own.run_id, own.keys) = ("another".to_owned(), keys);
        let view = own.cluster.as_mut().unwrap();
        view.open.extend(gives.then(|| OpenSlot {
            slot: 7,
            giving: true,
            other: view.my_id.clone(),
        }));
        let told = case.look(2000, Sighting::Seen(own), replica());
        let Some(FailoverEvent::Failed(failed)) = told.last() else { panic!("{told:?}") };
        assert_eq!(failed.missing_keys, missing_keys);
    }
}

#[test]
fn writes_that_no_look_saw_may_be_lost_too() {
    let mut case = Case::new();
    assert_eq!(
        case.look(1000, report(1, Role::Primary, 100, false), report(2, Role::Replica, 100, false)),
        []
    );
    let told = case.look(1500, silent(), report(2, Role::Primary, 100, true));
    // At 1000 both had the same, and the old one was gone half a second later.
    assert_eq!(completed(&told).possibly_lost, Some(LostWrites { bytes: 0, seconds: 1 }));
}

#[test]
fn a_primary_that_returns_ends_it() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, false);
    case.down = true;
    assert_eq!(kinds(&case.look(1000, silent(), replica())), ["failover.detected"]);
    let mut anew = report(1, Role::Primary, 100, false);
    if let Sighting::Seen(report) = &mut anew {
        (report.run_id, report.keys) = ("anew".to_owned(), 3);
    }
    let told = case.look(2000, anew.clone(), replica());
    assert_eq!(kinds(&told), ["failover.failed"]);
    let FailoverEvent::Failed(failed) = &told[0] else { panic!("{told:?}") };
    assert_eq!(failed.reason, FailureReason::PrimaryReturned);
    let away = failed.unavailable_ms.unwrap();
    assert!(away.at_least <= 1000 && away.at_most >= 1000, "{away:?}");
    assert_eq!(failed.missing_keys, Some(KEYS - 3));
    assert_eq!(case.look(3000, anew, replica()), []);
}

/// Another process at the place of a node, which takes writes and has three keys.
fn started_anew(n: u16) -> Sighting {
    let mut anew = report(n, Role::Primary, 0, false);
    if let Sighting::Seen(report) = &mut anew {
        (report.run_id, report.keys) = ("anew".to_owned(), 3);
    }
    anew
}

#[test]
fn a_restart_between_two_looks_is_told_where_it_costs_keys() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, false);
    let told = case.look(1000, started_anew(1), replica());
    let [FailoverEvent::Detected(_), FailoverEvent::Failed(failed)] = told.as_slice() else {
        panic!("{told:?}")
    };
    assert_eq!(failed.missing_keys, Some(KEYS - 3));
    assert_eq!(case.look(2000, started_anew(1), replica()), []);
}

#[test]
fn a_former_primary_that_leads_again_is_judged_by_its_new_process() {
    let mut case = Case::new();
    case.look(1000, silent(), report(2, Role::Primary, 100, true));
    case.look(2000, silent(), silent());
    let done = completed(&case.look(15_000, started_anew(1), silent()));
    assert!(done.unavailable_ms.unwrap().at_most >= 13_000, "{done:?}");
    assert_eq!(done.missing_keys, Some(KEYS - 3));
}

#[test]
fn a_primary_that_was_replaced_and_restarted_between_two_looks_has_been_down() {
    let mut case = Case::new();
    case.layout = Layout::Replication { shard: case.layout.shards()[0].0.clone() };
    let (mut restarted, mut elected) = (started_anew(1), report(2, Role::Primary, 100, false));
    for (sighting, keys) in [(&mut restarted, 0), (&mut elected, KEYS)] {
        let Sighting::Seen(report) = sighting else { unreachable!() };
        (report.cluster_enabled, report.cluster, report.keys) = (false, None, keys);
    }
    let done = completed(&case.look(40_000, restarted, elected));
    assert_eq!(done.cause, FailoverCause::Election);
    assert!(done.unavailable_ms.unwrap().at_most >= 40_000, "{done:?}");
}

#[test]
fn who_hears_nobody_tells_of_no_failover() {
    let mut case = Case::new();
    case.down = true;
    assert_eq!(case.look(1000, silent(), silent()), []);
    let (one, two) = (report(1, Role::Primary, 100, false), report(2, Role::Replica, 90, false));
    assert_eq!(case.look(2000, one, two), []);
}

#[test]
fn an_outage_of_all_nodes_is_told_when_the_primary_has_started_anew() {
    let mut case = Case::new();
    case.down = true;
    for ms in [1000, 30_000] {
        assert_eq!(case.look(ms, silent(), silent()), []);
    }
    let mut whole = started_anew(1);
    let Sighting::Seen(back) = &mut whole else { unreachable!() };
    back.keys = KEYS;
    let told = case.look(31_000, whole, silent());
    let [FailoverEvent::Detected(_), FailoverEvent::Failed(failed)] = told.as_slice() else {
        panic!("{told:?}")
    };
    assert!(failed.missing_keys.is_none() && failed.unavailable_ms.unwrap().at_least > 28_000);
}

#[test]
fn the_time_in_which_a_restarted_primary_had_no_slots_is_no_outage() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, false);
    let mut serving = started_anew(1);
    let Sighting::Seen(back) = &mut serving else { unreachable!() };
    back.keys = KEYS;
    let mut idle = back.clone();
    let view = idle.cluster.as_mut().unwrap();
    view.peers.values_mut().for_each(|peer| peer.slots = SlotSet::empty());
    for ms in [1000, 30_000] {
        assert_eq!(case.look(ms, Sighting::Seen(idle.clone()), replica()), []);
    }
    assert_eq!(case.look(31_000, serving, replica()), []);
}

#[test]
fn that_nobody_takes_over_is_told_once_and_a_late_successor_is_a_failover_of_its_own() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, true);
    case.down = true;
    assert_eq!(
        kinds(&case.look(1000, silent(), replica())),
        ["failover.detected", "failover.started"]
    );
    let told: Vec<FailoverEvent> =
        (2..200).flat_map(|second| case.look(second * 1000, silent(), replica())).collect();
    assert_eq!(kinds(&told), ["failover.failed"]);
    assert!(
        !case.failovers.awaits_successor(shard()),
        "it is no longer looked at many times a second"
    );
    let told = case.look(300_000, silent(), report(2, Role::Primary, 90, true));
    assert_eq!(kinds(&told), ["failover.detected", "failover.started", "failover.completed"]);
}

#[test]
fn the_return_of_a_primary_is_told_also_after_nobody_took_over_in_time() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, true);
    case.down = true;
    let told: Vec<FailoverEvent> =
        (1..100).flat_map(|second| case.look(second * 1000, silent(), replica())).collect();
    let Some(FailoverEvent::Failed(first)) = told.last() else { panic!("{told:?}") };
    case.down = false;
    let back = || (report(1, Role::Primary, 100, false), report(2, Role::Replica, 100, false));
    let told = case.look(100_000, back().0, back().1);
    let [FailoverEvent::Detected(detected), FailoverEvent::Failed(failed)] = told.as_slice() else {
        panic!("{told:?}")
    };
    assert!(detected.failover == failed.failover && failed.failover != first.failover);
    assert!(failed.unavailable_ms.is_some_and(|ms| ms.at_least > 90_000), "{failed:?}");
    assert_eq!(case.look(101_000, back().0, back().1), []);
}

#[test]
fn a_plan_and_another_hand_are_told_apart() {
    let mut case = Case::new();
    let hold = HoldMark { shard: shard(), until: at(60_000), elected: false };
    case.marks = vec![Mark { node: address(2), what: MarkKind::Hold(hold) }];
    case.plan = Some(PlanId(Uuid::nil()));
    let (one, two) = (|role| report(1, role, 100, false), |role| report(2, role, 100, false));
    assert_eq!(
        kinds(&case.look(100, one(Role::Primary), two(Role::Replica))),
        ["failover.started"]
    );
    assert_eq!(case.look(200, one(Role::Primary), two(Role::Replica)), []);
    let told = case.look(300, one(Role::Replica), two(Role::Primary));
    assert_eq!(kinds(&told), ["failover.completed"]);
    let done = completed(&told);
    assert_eq!((done.cause, done.plan), (FailoverCause::Planned, case.plan));
    assert_eq!(done.possibly_lost, None);
    assert_eq!(done.unavailable_ms.map(|b| b.at_least), Some(0));
    // While the shard rests, somebody else takes it back.
    case.plan = None;
    let told = case.look(1000, one(Role::Primary), two(Role::Replica));
    assert_eq!(kinds(&told), ["failover.started", "failover.completed"]);
    assert_eq!(completed(&told).cause, FailoverCause::External);
    assert_eq!(case.look(2000, one(Role::Primary), two(Role::Replica)), []);
}

/// Started again from a file that has it follow a sibling, and nobody has taken its place.
#[test]
fn a_primary_that_comes_back_as_a_replica_is_missing() {
    let mut case = Case::new();
    let replica = |n| report(n, Role::Replica, 90, false);
    assert_eq!(case.look(1000, replica(1), replica(2)), []);
    assert_eq!(case.look(3000, replica(1), replica(2)), []);
    assert_eq!(kinds(&case.look(5000, replica(1), replica(2))), ["failover.detected"]);
    let told: Vec<FailoverEvent> =
        (6..100).flat_map(|second| case.look(second * 1000, replica(1), replica(2))).collect();
    assert_eq!(kinds(&told), ["failover.failed"]);
    // While a plan is at work it is the plan's doing.
    let mut case = Case::new();
    case.plan = Some(PlanId(Uuid::nil()));
    let told: Vec<FailoverEvent> =
        (1..9).flat_map(|second| case.look(second * 1000, replica(1), replica(2))).collect();
    assert_eq!(told, []);
}

#[test]
fn a_forced_hand_over_is_the_plan_s() {
    let mut case = Case::new();
    case.down = true;
    let replica = || report(2, Role::Replica, 90, false);
    assert_eq!(kinds(&case.look(1000, silent(), replica())), ["failover.detected"]);
    let deposed = DeposedMark {
        offset: 90,
        forced: true,
        ..just_deposed(shard(), address(2), String::new())
    };
    case.marks = vec![Mark { node: address(1), what: MarkKind::Deposed(deposed) }];
    case.plan = Some(PlanId(Uuid::nil()));
    let done = completed(&case.look(2000, silent(), report(2, Role::Primary, 90, false)));
    assert_eq!((done.cause, done.plan), (FailoverCause::Planned, case.plan));
}

/// Clients wait from when a plan has writes held back, although the primary still says that it is one.
#[test]
fn the_pause_of_a_plan_is_counted() {
    let mut case = Case::new();
    let (one, two) = (|role| report(1, role, 100, false), |role| report(2, role, 100, false));
    let hold = HoldMark { shard: shard(), until: at(60_000), elected: false };
    case.marks = vec![Mark { node: address(2), what: MarkKind::Hold(hold) }];
    case.plan = Some(PlanId(Uuid::nil()));
    case.look(20, one(Role::Primary), two(Role::Replica));
    case.look(40, one(Role::Primary), two(Role::Replica));
    let done = completed(&case.look(60, one(Role::Replica), two(Role::Primary)));
    assert!(done.unavailable_ms.unwrap().at_most >= 60, "{done:?}");
    assert!(done.detected_at <= done.completed_at, "{done:?}");
}

/// A process that died when no node led, in the middle of a plan's change: its successor knows by the
/// plan who did before.
#[test]
fn a_change_that_a_plan_was_at_is_told_by_whoever_goes_on() {
    let mut case = Case::new();
    let replica = |n| report(n, Role::Replica, 90, true);
    let nodes = [1, 2].map(|n| (address(n), replica(n)));
    let seen = Observation { nodes: nodes.into(), ..Observation::default() };
    let change = PrimaryChange {
        from: address(1),
        from_id: ClusterNodeId("a".repeat(40)),
        slots: SlotSet::all(),
        to: address(2),
        to_run_id: None,
        method: crate::model::terms::FailoverMethod::Graceful,
        expected_ms: None,
    };
    case.failovers = Failovers::resume(&case.layout, &[(shard(), change)].into(), &seen, &[]);
    case.plan = Some(PlanId(Uuid::nil()));
    let hold = HoldMark { shard: shard(), until: at(60_000), elected: false };
    case.marks = vec![Mark { node: address(2), what: MarkKind::Hold(hold) }];
    let told = case.look(1000, replica(1), report(2, Role::Primary, 90, true));
    assert_eq!(kinds(&told), ["failover.started", "failover.completed"]);
    assert_eq!(completed(&told).cause, FailoverCause::Planned);
}

/// The same of one that died after its last look had shown that the primary is gone, and before anything was told.
#[test]
fn a_death_that_nobody_told_of_is_told_by_whoever_goes_on() {
    let mut case = Case::new();
    let nodes = [(address(1), silent()), (address(2), report(2, Role::Replica, 90, false))];
    let seen = Observation { nodes: nodes.into(), ..Observation::default() };
    case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &[]);
    let told = case.look(1000, silent(), report(2, Role::Primary, 90, true));
    let all = ["failover.detected", "failover.started", "failover.completed"];
    assert_eq!(kinds(&told), all);
    assert_eq!(completed(&told).old_primary, address(1));
}

#[test]
fn what_was_under_way_goes_on_in_another_process() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, true);
    case.down = true;
    let told = case.look(1000, silent(), replica());
    let seen = Observation {
        nodes: [(address(1), silent()), (address(2), replica())].into(),
        marks: vec![],
        ..Observation::default()
    };
    case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &told[1..]);
    assert_eq!(case.look(2000, silent(), replica()), []);
    let told = case.look(3000, silent(), report(2, Role::Primary, 90, true));
    assert_eq!(kinds(&told), ["failover.completed"]);
}

#[test]
fn the_end_of_a_long_outage_is_told_by_another_process() {
    let mut case = Case::new();
    let replica = || report(2, Role::Replica, 90, true);
    let back = || report(1, Role::Primary, 100, false);
    case.down = true;
    let told: Vec<FailoverEvent> =
        (1..100).flat_map(|second| case.look(second * 1000, silent(), replica())).collect();
    let nodes = [(address(1), silent()), (address(2), replica())].into();
    let seen = Observation { nodes, ..Observation::default() };
    case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &told);
    assert_eq!(case.look(100_000, silent(), replica()), [], "it has been told already");
    case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &told);
    let Sighting::Silent(mut busy) = silent() else { unreachable!() };
    "BUSY".clone_into(&mut busy.code);
    assert!(busy.is_answer());
    assert_eq!(case.look(100_500, Sighting::Silent(busy), replica()), [], "an error is no return");
    case.down = false;
    let ended = case.look(101_000, back(), report(2, Role::Replica, 100, false));
    let [FailoverEvent::Detected(_), FailoverEvent::Failed(failed)] = ended.as_slice() else {
        panic!("{ended:?}")
    };
    assert_eq!(failed.reason, super::events::FailureReason::PrimaryReturned);
}

/// What the successor said before it took writes tells nothing of when the old primary last did.
#[test]
fn a_downtime_is_counted_from_its_beginning_by_whoever_sees_its_end() {
    let mut case = Case::new();
    case.down = true;
    let told = case.look(1000, silent(), report(2, Role::Replica, 90, false));
    assert_eq!(kinds(&told), ["failover.detected"]);
    let mut elected = report(2, Role::Primary, 90, true);
    if let Sighting::Seen(report) = &mut elected {
        report.observed_at = at(1200);
        report.cluster.as_mut().unwrap().state_ok = false;
    }
    assert_eq!(case.look(1200, silent(), elected.clone()), []);
    let nodes = [(address(1), silent()), (address(2), elected)];
    let seen = Observation { nodes: nodes.into(), ..Observation::default() };
    case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &told);
    let told = case.look(1500, silent(), report(2, Role::Primary, 90, true));
    assert_eq!(kinds(&told), ["failover.started", "failover.completed"]);
    assert_eq!(completed(&told).unavailable_ms.unwrap().at_most, 1505 + 1);
}

#[test]
fn a_rival_has_not_taken_over_before_the_primary_fell_silent() {
    let mut case = Case::new();
    let primary = |n| report(n, Role::Primary, 100, false);
    for ms in [1000, 60_000] {
        assert_eq!(case.look(ms, primary(1), primary(2)), []);
    }
    let done = completed(&case.look(61_000, silent(), report(2, Role::Primary, 100, true)));
    assert!(done.detected_at >= at(60_000), "{done:?}");
}

#[test]
fn a_plan_is_not_blamed_for_what_others_do_while_it_runs() {
    for (run_id, cause) in [("1", FailoverCause::External), ("restarted", FailoverCause::Election)]
    {
        let mut case = Case::new();
        case.plan = Some(PlanId(Uuid::nil()));
        let Sighting::Seen(mut old) = report(1, Role::Replica, 90, false) else { panic!() };
        old.run_id = run_id.to_owned();
        let new = report(2, Role::Primary, 90, false);
        let done = completed(&case.look(30_000, Sighting::Seen(old), new));
        assert_eq!((done.cause, done.plan), (cause, None));
    }
}

#[test]
fn the_restart_of_a_single_node_is_not_reported_when_it_gets_a_replica() {
    let mut case = Case::new();
    let pair = case.layout.clone();
    let shard = Shard { members: vec![address(1)], ..pair.shards()[0].0.clone() };
    case.layout = Layout::Replication { shard };
    assert_eq!(case.look(1000, started_anew(1), silent()), []);
    case.layout = pair;
    assert_eq!(case.look(2000, started_anew(1), report(2, Role::Replica, 0, false)), []);
}

#[test]
fn the_failover_of_a_shard_that_is_removed_is_given_up() {
    // Before and after the time within which a successor is expected.
    for ms in [2000, 100_000] {
        let mut case = Case::new();
        let replica = || report(2, Role::Replica, 90, false);
        case.down = true;
        case.look(1000, silent(), replica());
        case.look(ms, silent(), replica());
        case.layout = Layout::Gone;
        let told = case.look(ms + 1000, silent(), replica());
        let [FailoverEvent::Failed(failed)] = told.as_slice() else { panic!("{told:?}") };
        assert_eq!(failed.reason, FailureReason::GivenUp);
        assert_eq!(case.look(ms + 2000, silent(), replica()), []);
    }
}

#[test]
fn a_slow_first_answer_to_a_new_process_is_no_failure() {
    let before = || report(1, Role::Primary, 100, false);
    let promoted = || report(2, Role::Primary, 100, false);
    for (then, cause) in [
        (report(1, Role::Replica, 100, false), FailoverCause::External),
        (silent(), FailoverCause::Election),
    ] {
        let mut case = Case::new();
        let nodes = [(address(1), before()), (address(2), report(2, Role::Replica, 90, false))];
        let seen = Observation { nodes: nodes.into(), ..Observation::default() };
        case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &[]);
        case.late = true;
        assert_eq!(case.look(1000, before(), promoted()), []);
        case.late = false;
        assert_eq!(completed(&case.look(1500, then, promoted())).cause, cause);
    }
}

#[test]
fn a_loss_is_told_by_a_process_that_never_saw_the_successor_copy() {
    for sees_it_as_replica in [true, false] {
        let mut case = Case::new();
        let before = report(1, Role::Primary, 100, false);
        let fault = Fault::new(UNREACHABLE, "connection refused", &address(1));
        let gone = Sighting::Silent(Silence::after(&before, fault, false, at(1000)));
        let (mut replica, mut promoted) =
            (report(2, Role::Replica, 90, true), report(2, Role::Primary, 90, true));
        let (Sighting::Seen(idle), Sighting::Seen(leads)) = (&mut replica, &mut promoted) else {
            panic!()
        };
        idle.replication.last_io_seconds = None;
        let replid = idle.replication.replid.clone();
        leads.replication.before = Some(History { replid, offset: 91 });
        case.down = true;
        let told = case.look(1000, gone.clone(), replica.clone());
        let nodes = [(address(1), gone.clone()), (address(2), replica.clone())].into();
        let seen = Observation { nodes, ..Observation::default() };
        case.failovers = Failovers::resume(&case.layout, &BTreeMap::new(), &seen, &told[1..]);
        if sees_it_as_replica {
            assert_eq!(case.look(2000, gone.clone(), replica), []);
        }
        let told = case.look(3000, gone, promoted);
        assert_eq!(completed(&told).possibly_lost, Some(LostWrites { bytes: 10, seconds: 0 }));
    }
}

#[test]
fn an_outage_lasts_while_the_successor_lacks_the_replicas_that_it_demands() {
    let promoted = |good_replicas| {
        let Sighting::Seen(mut own) = report(2, Role::Primary, 100, true) else { panic!() };
        own.settings.insert("min-replicas-to-write".to_owned(), "1".to_owned());
        own.statistics.good_replicas = Some(good_replicas);
        Sighting::Seen(own)
    };
    for (good_replicas, at_most) in [(1, Some(5006)), (0, None)] {
        let mut case = Case::new();
        let former = || report(1, Role::Replica, 100, false);
        case.down = true;
        case.look(500, silent(), report(2, Role::Replica, 100, false));
        assert_eq!(case.look(1000, former(), promoted(0)), []);
        let told = completed(&case.look(5000, former(), promoted(good_replicas)));
        assert_eq!(told.unavailable_ms.map(|downtime| downtime.at_most), at_most);
        assert!(told.possibly_lost.is_some());
    }
}

#[test]
fn the_end_of_a_long_outage_names_the_failover_that_it_continues() {
    let primary = |node| report(node, Role::Primary, 100, false);
    let replica = || report(2, Role::Replica, 90, false);
    let detected = |told: &[FailoverEvent]| match told.first() {
        Some(FailoverEvent::Detected(detected)) => detected.clone(),
        _ => panic!("{told:?}"),
    };
    for (one, two) in [(primary(1), replica()), (silent(), primary(2))] {
        let mut case = Case::new();
        case.down = true;
        let first = detected(&case.look(1000, silent(), replica()));
        assert_eq!(kinds(&case.look(80_000, silent(), replica())), ["failover.failed"]);
        let late = detected(&case.look(90_000, one, two));
        assert_eq!((first.continues, late.continues), (None, Some(first.failover)));
    }
}
