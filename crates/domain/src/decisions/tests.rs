//! Whatever is seen, nobody is promoted beside a primary that somebody hears.

use chrono::TimeDelta;
use proptest::prelude::*;

use super::case::{Case, LastSeen};
use super::case_file::Verdict;
use super::drills::{Automation, why_nobody_is_promoted};
use super::evidence::{Sight, Testimony};
use super::judge::{Judgement, judge};
use super::timeline::Timeline;
use crate::Timestamp;
use crate::model::fault::{NO_REPLY, UNREACHABLE};
use crate::model::{Address, Downtime, DrillKind, DrillTerm, FailoverMode, Spec, Topology};
use crate::observed::zones::Zones;
use crate::observed::{DataCopy, Observation, Report, Role, ShardState, Sighting, Silence};
use crate::planner::{fixtures, made, made_cluster};

/// How a primary went missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fate {
    Killed,
    Frozen,
    Full,
}

/// A deployment of a primary and two replicas, each in a zone of its own, some seconds after its primary went missing.
struct Scene {
    wanted: Topology,
    seen: Observation,
    primary: Address,
    now: Timestamp,
    since: Timestamp,
    quiet_since: Timestamp,
    served_until: Timestamp,
    /// What the primary reported after its restart, if it is silent again.
    returned: Option<Report>,
    last: LastSeen,
    /// The nodes of other topologies.
    elsewhere: Zones,
}

impl Scene {
    fn after(fate: Fate, seconds: i64, links_up: bool) -> Self {
        Self::of(made(2, 3), fate, seconds, links_up)
    }

    /// The same in the first shard of a cluster, whose primary was killed.
    fn in_cluster(seconds: i64) -> Self {
        let nodes = (0..6).map(|n| fixtures::node(n, ["a", "b", "c"][usize::from(n) % 3]));
        let made = made_cluster(&fixtures::spec(3, 1, nodes.collect()), 10);
        let mut scene = Self::of(made, Fate::Killed, seconds, false);
        let dead = Some(scene.primary.clone());
        scene.seen.change_tables(
            |_| true,
            |peers| peers.values_mut().for_each(|peer| peer.linked = peer.address != dead),
        );
        scene
    }

    fn of(made: (Topology, Observation), fate: Fate, seconds: i64, links_up: bool) -> Self {
        let (wanted, mut seen) = made;
        let shard = wanted.layout.shards()[0].0;
        let primary = ShardState::all(&wanted.layout, &seen)[0].primary.settled().unwrap().clone();
        let since = seen.report(&primary).unwrap().observed_at;
        let now = since + TimeDelta::seconds(seconds);
        for node in shard.members.iter().filter(|node| **node != primary) {
            let report = seen.report_mut(node).unwrap();
            assert_eq!(report.role, Role::Replica);
            report.observed_at = now;
            report.replication.link_up = links_up;
            report.replication.link_down_seconds = (!links_up).then_some(seconds.unsigned_abs());
            report.replication.last_io_seconds =
                links_up.then_some(u64::try_from(seconds).unwrap() + 3);
        }
        let (code, timed_out) = match fate {
            Fate::Killed => (UNREACHABLE, false),
            Fate::Frozen => (NO_REPLY, true),
            Fate::Full => ("ERR", false),
        };
        let (code, message) = (code.to_owned(), "max number of clients reached".to_owned());
        let silence = Silence { code, message, timed_out, ..Silence::refused(since) };
        seen.nodes.insert(primary.clone(), Sighting::Silent(silence));
        let last = LastSeen {
            node: primary.clone(),
            at: since,
            held: DataCopy { keys: 10, ..DataCopy::default() },
            settings: [].into(),
            copies: [].into(),
        };
        for node in shard.members.iter().filter(|node| **node != primary) {
            seen.report_mut(node).unwrap().keys = 10;
        }
        Self {
            wanted,
            seen,
            primary,
            now,
            since,
            quiet_since: since,
            served_until: since,
            returned: None,
            last,
            elsewhere: Zones::default(),
        }
    }

    /// The primary was killed, and runs again with so many keys, as a replica of one of its replicas.
    fn after_restart(seconds: i64, keys: u64) -> Self {
        let mut scene = Self::after(Fate::Killed, seconds, false);
        let (sibling, report) = scene.seen.reports().next().unwrap();
        let mut own = report.clone();
        (own.keys, own.uptime_seconds) = (keys, seconds.unsigned_abs());
        own.replication.primary = Some(sibling.clone());
        own.replication.link_down_seconds = None;
        scene.seen.nodes.insert(scene.primary.clone(), Sighting::Seen(Box::new(own)));
        scene
    }

    fn with_failover(mut self, failover: serde_json::Value) -> Self {
        let mut spec = serde_json::to_value(&self.wanted.spec).unwrap();
        spec["failover"] = failover;
        self.wanted.spec = serde_json::from_value::<Spec>(spec).unwrap();
        self
    }

    fn judged(&self) -> Judgement {
        self.judged_by(&[], None)
    }

    /// The same with what other instances say, and until when nothing is to be done.
    fn judged_by(&self, testimonies: &[Testimony], cooldown_until: Option<Timestamp>) -> Judgement {
        let shards = ShardState::all(&self.wanted.layout, &self.seen);
        let zones = Zones::of(&self.wanted, &self.seen).and(&self.elsewhere);
        judge(&Case {
            now: self.now,
            me: "reeve h:1",
            wanted: &self.wanted,
            shard: &shards[0],
            seen: &self.seen,
            timeline: Timeline {
                missing_since: self.since,
                quiet_since: self.quiet_since,
                served_until: self.served_until,
            },
            returned: self.seen.report(&self.primary).or(self.returned.as_ref()),
            last: Some(&self.last),
            testimonies,
            zones: &zones,
            in_maintenance: false,
            cooldown_until,
        })
    }
}

fn refusal(judgement: &Judgement) -> &str {
    match judgement {
        Judgement::Refuse(file) if file.verdict == Verdict::Refused => &file.why,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_primary_that_has_restarted_as_a_replica_is_replaced_although_it_answers() {
    assert_eq!(Scene::after_restart(0, 0).judged(), Judgement::TooEarly);
    for (seconds, keys) in [(1, 0), (1, 11), (3600, 10)] {
        let scene = Scene::after_restart(seconds, keys);
        let other = Testimony { by: "reeve h:2".to_owned(), saw: Sight::Answer, at: scene.now };
        let Judgement::Promote(to, file) = scene.judged_by(&[other], None) else { panic!() };
        assert_ne!(to, scene.primary);
        assert!(file.why.contains("has restarted as a replica"), "{}", file.why);
    }
}

#[test]
fn a_primary_that_somebody_told_to_step_down_is_left_to_them() {
    let mut scene = Scene::after_restart(5, 10);
    scene.seen.report_mut(&scene.primary).unwrap().uptime_seconds = 600;
    assert_eq!(scene.judged(), Judgement::NoCase);
}

#[test]
fn a_restarted_primary_is_not_replaced_by_a_replica_that_lacks_much() {
    let mut scene = Scene::after_restart(2, 500);
    scene.seen.report_mut(&scene.primary).unwrap().persistence.aof_enabled = true;
    assert!(refusal(&scene.judged()).contains("lacks many of the keys"));
    let mut stopped_again = Scene::after(Fate::Killed, 2, false);
    stopped_again.returned = scene.seen.report(&scene.primary).cloned();
    assert!(refusal(&stopped_again.judged()).contains("lacks many of the keys"));
    let mut scene = Scene::after_restart(2, 0);
    scene.last.held.earlier_offset = Some(u64::MAX);
    assert!(refusal(&scene.judged()).contains("more than a minute behind"));
}

#[test]
fn a_restarted_primary_keeps_its_keys_unless_its_replicas_are_known_to_have_kept_up() {
    let mut unseen = Scene::after_restart(2, 10);
    unseen.last.node = "elsewhere:1".parse().unwrap();
    assert!(refusal(&unseen.judged()).contains("does not know how far behind"));
    // For half an hour it served its clients, and turned Reeve and its replicas away.
    let mut locked = Scene::after_restart(1800, 10);
    locked.served_until = locked.now - TimeDelta::seconds(2);
    let own = locked.seen.report_mut(&locked.primary).unwrap();
    own.uptime_seconds = 1;
    assert!(refusal(&locked.judged()).contains("nobody confirms"));
}

#[test]
fn empty_replicas_take_over_only_if_the_last_writes_emptied_them() {
    let mut scene = Scene::after(Fate::Killed, 1, false);
    let others: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
    for node in &others {
        let report = scene.seen.report_mut(node).unwrap();
        (report.keys, report.replication.offset) = (0, 200);
        report.replication.replid = "shared".to_owned();
    }
    let Some(Sighting::Silent(silence)) = scene.seen.nodes.get_mut(&scene.primary) else {
        panic!()
    };
    silence.led_as = Some("shared".to_owned());
    assert!(refusal(&scene.judged()).contains("holds no keys"));
    scene.last.copies.extend(others);
    assert!(matches!(scene.judged(), Judgement::Promote(..)));
}

#[test]
fn replicas_that_were_locked_out_with_reeve_do_not_take_over() {
    let mut scene = Scene::after(Fate::Killed, 90, false);
    assert!(matches!(scene.judged(), Judgement::Promote(..)));
    let Some(Sighting::Silent(silence)) = scene.seen.nodes.get_mut(&scene.primary) else {
        panic!()
    };
    silence.served_at = Some(scene.now - TimeDelta::seconds(2));
    let Judgement::Refuse(file) = scene.judged() else { panic!() };
    assert!(file.candidates.iter().all(|candidate| !candidate.eligible), "{file:?}");
}

#[test]
fn a_killed_primary_is_replaced_after_the_grace_time() {
    let scene = |seconds| Scene::after(Fate::Killed, seconds, false);
    assert_eq!(scene(0).judged(), Judgement::TooEarly);
    let Judgement::Promote(to, file) = scene(1).judged() else { panic!() };
    assert!(file.candidates.iter().any(|c| c.node == to && c.eligible));
    assert_eq!(file.evidence.len(), 3, "{file:?}");
    let patient = scene(4).with_failover(serde_json::json!({ "grace_seconds": 5 }));
    assert_eq!(patient.judged(), Judgement::TooEarly);
}

#[test]
fn a_cluster_is_assisted_at_once_unless_a_longer_grace_was_chosen() {
    let scene = |grace: u32| {
        let failover = serde_json::json!({ "assist": true, "grace_seconds": grace });
        Scene::in_cluster(0).with_failover(failover)
    };
    assert_ne!(scene(1).judged(), Judgement::TooEarly);
    assert_eq!(scene(30).judged(), Judgement::TooEarly);
}

#[test]
fn a_cluster_with_an_endless_node_timeout_is_waited_for() {
    let mut scene = Scene::in_cluster(3600);
    let node = scene.seen.reports().next().unwrap().0.clone();
    let settings = &mut scene.seen.report_mut(&node).unwrap().settings;
    settings.insert("cluster-node-timeout".to_owned(), i64::MAX.to_string());
    assert_eq!(scene.judged(), Judgement::TooEarly);
}

#[test]
fn a_silent_primary_is_waited_for_longer() {
    assert_eq!(Scene::after(Fate::Frozen, 14, true).judged(), Judgement::TooEarly);
    let judged = Scene::after(Fate::Frozen, 15, true).judged();
    assert!(matches!(judged, Judgement::Promote(..)), "{judged:?}");
}

#[test]
fn an_error_is_never_death() {
    let judged = Scene::after(Fate::Full, 3600, true).judged();
    assert!(refusal(&judged).contains("lives"), "{judged:?}");
}

#[test]
fn one_who_hears_it_is_enough() {
    let scene = Scene::after(Fate::Frozen, 60, false);
    let heard = [Testimony { by: "reeve h:2".to_owned(), saw: Sight::Answer, at: scene.now }];
    let judged = scene.judged_by(&heard, None);
    assert!(refusal(&judged).contains("reeve h:2"), "{judged:?}");
}

#[test]
fn nothing_is_done_twice_in_a_row_or_alone() {
    let scene = Scene::after(Fate::Killed, 60, false);
    let rests = scene.judged_by(&[], Some(scene.now + TimeDelta::seconds(9)));
    assert!(refusal(&rests).contains("cooldown"), "{rests:?}");
    let mut alone = Scene::after(Fate::Killed, 60, false);
    let members = alone.wanted.layout.single_shard().unwrap().members.clone();
    for node in members.iter().filter(|node| **node != alone.primary) {
        // It follows the suspect, and says nothing of it.
        alone.seen.report_mut(node).unwrap().replication.link_up = true;
        alone.seen.report_mut(node).unwrap().replication.last_io_seconds = None;
    }
    assert!(refusal(&alone.judged()).contains("nobody confirms"));
}

#[test]
fn reeve_alone_may_be_cut_off() {
    let mut scene = Scene::after(Fate::Frozen, 60, true);
    let members = &scene.wanted.layout.single_shard().unwrap().members;
    let other = members.iter().find(|node| **node != scene.primary).unwrap().clone();
    let silence = scene.seen.sighting(&scene.primary).silence().unwrap().clone();
    scene.seen.nodes.insert(other, Sighting::Silent(silence));
    assert!(refusal(&scene.judged()).contains("cut off"));
}

#[test]
fn silent_nodes_of_other_topologies_save_only_a_primary_that_is_silent_too() {
    let Scene { wanted, mut seen, primary, .. } = Scene::after(Fate::Frozen, 60, true);
    let silent = seen.sighting(&primary).clone();
    for node in wanted.layout.members() {
        seen.nodes.insert(node.clone(), silent.clone());
    }
    let elsewhere = Zones::of(&wanted, &seen).and(&Zones::of(&wanted, &seen));
    let frozen = Scene { elsewhere: elsewhere.clone(), ..Scene::after(Fate::Frozen, 60, true) };
    assert!(refusal(&frozen.judged()).contains("cut off"));
    let killed = Scene { elsewhere, ..Scene::after(Fate::Killed, 60, false) };
    assert!(matches!(killed.judged(), Judgement::Promote(..)));
}

#[test]
fn who_has_no_data_does_not_take_over() {
    let mut scene = Scene::after(Fate::Killed, 60, false);
    let members = scene.wanted.layout.single_shard().unwrap().members.clone();
    let replicas = || members.iter().filter(|node| **node != scene.last.node);
    let replicas: Vec<Address> = replicas().cloned().collect();
    // A first copy that broke off leaves all of them empty.
    for node in &replicas {
        scene.seen.report_mut(node).unwrap().keys = 0;
    }
    assert!(refusal(&scene.judged()).contains("holds no keys"));
    scene.last.held.keys = 0;
    assert!(matches!(scene.judged(), Judgement::Promote(..)), "there never were any");
    // Their links broke an hour before the primary did.
    scene.last.held.keys = 10;
    for node in &replicas {
        let report = scene.seen.report_mut(node).unwrap();
        (report.keys, report.replication.link_down_seconds) = (10, Some(3600));
    }
    assert!(refusal(&scene.judged()).contains("nobody confirms"));
    let other = Testimony { by: "reeve h:2".to_owned(), saw: Sight::Refusal, at: scene.now };
    assert!(refusal(&scene.judged_by(&[other], None)).contains("long before"));
}

#[test]
fn each_sign_of_life_gives_it_its_time_anew() {
    let mut scene = Scene::after(Fate::Frozen, 200, true);
    scene.quiet_since = scene.now - TimeDelta::seconds(2);
    assert_eq!(scene.judged(), Judgement::TooEarly);
}

/// The zone of the primary and one replica is silent for a minute. The other replica is in the only other zone.
fn half_is_silent(least_replicas: &str, links_up: bool) -> Scene {
    let mut scene = Scene::after(Fate::Frozen, 60, links_up);
    let members = scene.wanted.layout.single_shard().unwrap().members.clone();
    let beside = members.iter().find(|node| **node != scene.primary).unwrap().clone();
    let silence = scene.seen.sighting(&scene.primary).silence().unwrap().clone();
    scene.seen.nodes.insert(beside.clone(), Sighting::Silent(silence));
    let mut spec = serde_json::to_value(&scene.wanted.spec).unwrap();
    for node in spec["nodes"].as_array_mut().unwrap() {
        let address: Address = node["address"].as_str().unwrap().parse().unwrap();
        let away = address == scene.primary || address == beside;
        node["zone"] = serde_json::json!(if away { "a" } else { "b" });
    }
    spec["settings"] = serde_json::json!({ "min-replicas-to-write": least_replicas });
    scene.wanted.spec = serde_json::from_value::<Spec>(spec).unwrap();
    scene
}

#[test]
fn a_primary_that_is_cut_off_may_still_hear_a_replica_that_keeps_its_link() {
    assert!(refusal(&half_is_silent("2", true).judged()).contains("repl-timeout"));
    for (down_seconds, stops) in [(14, false), (15, true)] {
        let mut scene = half_is_silent("2", false);
        for sighting in scene.seen.nodes.values_mut() {
            if let Sighting::Seen(report) = sighting {
                report.replication.link_down_seconds = Some(down_seconds);
            }
        }
        assert_eq!(matches!(scene.judged(), Judgement::Promote(..)), stops, "{down_seconds}");
    }
}

#[test]
fn a_primary_beside_a_replica_of_its_own_does_not_stop_by_itself() {
    let scene = |least: &str| half_is_silent(least, false);
    assert!(refusal(&scene("1").judged()).contains("one of two zones"));
    assert!(matches!(scene("2").judged(), Judgement::Promote(..)));

    for (setting, had, stops) in [
        ("min-replicas-max-lag", "55", true),
        ("min-replicas-max-lag", "56", false),
        ("min-replicas-max-lag", "0", false),
        ("min-replicas-to-write", "0", false),
    ] {
        let mut scene = scene("2");
        scene.last.settings.insert(setting.to_owned(), had.to_owned());
        assert_eq!(matches!(scene.judged(), Judgement::Promote(..)), stops, "{setting} {had}");
    }
}

#[test]
fn a_third_zone_counts_only_if_it_is_known() {
    let scene = |zones: [&str; 2]| {
        let mut scene = Scene::after(Fate::Frozen, 60, true);
        let mut spec = serde_json::to_value(&scene.wanted.spec).unwrap();
        let nodes = spec["nodes"].as_array_mut().unwrap().iter_mut();
        let replicas = nodes.filter(|node| node["address"] != scene.primary.to_string());
        replicas.zip(zones).for_each(|(node, zone)| node["zone"] = serde_json::json!(zone));
        scene.wanted.spec = serde_json::from_value::<Spec>(spec).unwrap();
        scene
    };
    assert!(matches!(scene(["north", "south"]).judged(), Judgement::Promote(..)));
    for zones in [["north", "north"], ["north", "unknown"]] {
        assert!(refusal(&scene(zones).judged()).contains("one of two zones"), "{zones:?}");
    }
}

proptest! {
    #[test]
    fn a_witness_who_hears_the_primary_prevents_all(
        fate in prop_oneof![Just(Fate::Killed), Just(Fate::Frozen), Just(Fate::Full)],
        seconds in 0i64..1000,
        links_up: bool,
        heard: bool,
        sights in prop::collection::vec(0usize..3, 0..4),
    ) {
        let mut scene = Scene::after(fate, seconds, links_up);
        let members = scene.wanted.layout.single_shard().unwrap().members.clone();
        let witness = members.iter().find(|node| **node != scene.primary).unwrap();
        if heard && seconds > 3 {
            let link = &mut scene.seen.report_mut(witness).unwrap().replication;
            (link.link_up, link.last_io_seconds) = (true, Some(0));
        }
        let testimony = |sight: &usize| Testimony {
            by: "reeve h:2".to_owned(), saw: Sight::ALL[*sight], at: scene.now,
        };
        let testimonies: Vec<Testimony> = sights.iter().map(testimony).collect();
        let lives = fate == Fate::Full
            || (heard && seconds > 3)
            || testimonies.iter().any(|t| t.saw == Sight::Answer);
        let judged = scene.judged_by(&testimonies, None);
        prop_assert!(!(lives && matches!(judged, Judgement::Promote(..))), "{judged:?}");
    }
}

#[test]
fn a_replica_that_was_started_from_older_files_is_not_promoted() {
    let mut scene = Scene::after(Fate::Killed, 5, false);
    let replicas: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
    for node in &replicas {
        scene.seen.report_mut(node).unwrap().replication.link_down_seconds = None;
    }
    assert!(refusal(&scene.judged()).contains("its files may be old"));
}

#[test]
fn a_replica_that_was_cut_off_before_does_not_go_first_by_its_priority() {
    let mut scene = Scene::after(Fate::Killed, 2, false);
    let replicas: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
    for (node, (down, offset, priority)) in replicas.iter().zip([(32, 300, 10), (2, 900, 100)]) {
        let link = &mut scene.seen.report_mut(node).unwrap().replication;
        (link.link_down_seconds, link.offset, link.priority) = (Some(down), offset, Some(priority));
    }
    let Judgement::Promote(to, _) = scene.judged() else { panic!("{:?}", scene.judged()) };
    assert_eq!(to, replicas[1]);
}

#[test]
fn neither_does_one_whose_packets_were_dropped_or_that_has_lost_keys() {
    // Each: seconds since it heard of the primary over a link that is up, offset, keys.
    for (quiet, offset, keys) in [(Some(45), 300, 1000), (None, 900, 400)] {
        let mut scene = Scene::after(Fate::Frozen, 15, false);
        let replicas: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
        let whole = scene.seen.report_mut(&replicas[1]).unwrap();
        (whole.keys, whole.replication.offset) = (1000, 900);
        let favourite = scene.seen.report_mut(&replicas[0]).unwrap();
        favourite.keys = keys;
        let link = &mut favourite.replication;
        (link.link_up, link.last_io_seconds) = (quiet.is_some(), quiet);
        (link.offset, link.priority) = (offset, Some(10));
        let Judgement::Promote(to, _) = scene.judged() else { panic!("{:?}", scene.judged()) };
        assert_eq!(to, replicas[1]);
    }
}

#[test]
fn a_primary_that_pings_rarely_is_not_replaced_before_its_ping_is_overdue() {
    let judged = |fate, seconds, links_up| {
        let mut scene = Scene::after(fate, seconds, links_up);
        scene.last.settings.insert("repl-ping-replica-period".to_owned(), "30".to_owned());
        scene.judged()
    };
    assert_eq!(judged(Fate::Frozen, 29, true), Judgement::TooEarly);
    assert!(matches!(judged(Fate::Frozen, 35, true), Judgement::Promote(..)));
    assert!(matches!(judged(Fate::Killed, 1, false), Judgement::Promote(..)));
}

#[test]
fn a_replica_that_is_a_minute_behind_is_not_promoted_although_its_link_looks_fresh() {
    let judged = |behind: u64| {
        let mut scene = Scene::after(Fate::Killed, 5, false);
        let replica = scene.seen.reports().next().unwrap().1;
        let earlier_offset = Some(replica.replication.offset + behind);
        let held = DataCopy { earlier_offset, ..DataCopy::of(replica) };
        if let Some(Sighting::Silent(silence)) = scene.seen.nodes.get_mut(&scene.primary) {
            silence.led_with = Some(Box::new(held));
        }
        scene.judged()
    };
    assert!(matches!(judged(0), Judgement::Promote(..)));
    assert!(refusal(&judged(100_000)).contains("more than a minute behind"));
}

#[test]
fn a_replica_with_the_data_of_another_server_is_not_promoted_however_far_ahead_it_is() {
    let successor = |foreign: usize| {
        let mut scene = Scene::after(Fate::Killed, 5, false);
        let replicas: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
        scene.seen.report_mut(&replicas[0]).unwrap().replication.offset += 50_000;
        for node in &replicas[..foreign] {
            let link = &mut scene.seen.report_mut(node).unwrap().replication;
            link.foreign_source = "10.9.9.9:6379".parse().ok();
        }
        match scene.judged() {
            Judgement::Promote(to, _) => replicas.iter().position(|node| *node == to),
            _ => None,
        }
    };
    assert_eq!([0, 1, 2].map(successor), [Some(0), Some(1), None]);
}

#[test]
fn a_replica_that_has_lost_keys_comes_last_however_far_ahead_it_is() {
    let successor = |transient: bool, both: bool| {
        let mut scene = Scene::after(Fate::Killed, 5, false);
        let replicas: Vec<Address> = scene.seen.reports().map(|(node, _)| node.clone()).collect();
        let [ahead, behind] = [&replicas[0], &replicas[1]];
        let own = scene.seen.report_mut(behind).unwrap();
        own.keys = if both { 200 } else { 2000 };
        let held = DataCopy { keys: 2000, transient, ..DataCopy::of(own) };
        let own = scene.seen.report_mut(ahead).unwrap();
        own.keys = 200;
        own.replication.offset += 50_000;
        scene.last.held.keys = 2000;
        scene.last.held.damaged_replicas = replicas[..if both { 2 } else { 1 }].to_vec();
        if let Some(Sighting::Silent(silence)) = scene.seen.nodes.get_mut(&scene.primary) {
            silence.led_with = Some(Box::new(held));
        }
        match scene.judged() {
            Judgement::Promote(to, _) => replicas.iter().position(|node| *node == to),
            _ => None,
        }
    };
    assert_eq!([successor(false, false), successor(true, false)], [Some(1); 2]);
    assert_eq!(successor(true, true), Some(0), "the primary's data is gone anyway");
    assert_eq!(successor(false, true), None);
}

#[test]
fn a_decision_names_no_seconds_that_would_understate_the_loss() {
    let mut scene = Scene::after(Fate::Killed, 30, false);
    scene.last.at = scene.since - TimeDelta::seconds(1);
    let lost = |scene: &Scene| match scene.judged() {
        Judgement::Promote(_, file) => file.possibly_lost.map(|lost| (lost.bytes, lost.seconds)),
        other => panic!("{other:?}"),
    };
    assert_eq!(lost(&scene), Some((0, 1)));
    let newest = scene.seen.reports().map(|(_, report)| report.replication.offset).max().unwrap();
    scene.last.held.offset = newest + 10;
    assert_eq!(lost(&scene), Some((10, 0)));
}

#[test]
fn no_primary_is_frozen_while_only_one_other_zone_answers() {
    let Scene { wanted, seen: with_silence, primary: silent, .. } =
        Scene::after(Fate::Frozen, 1, true);
    let shard = wanted.layout.shards()[0].0;
    let drill = DrillTerm {
        kind: DrillKind::Freeze,
        shard: shard.id,
        primary: shard.members.iter().find(|node| **node != silent).unwrap().clone(),
        run_id: String::new(),
        seconds: None,
        foretold: Downtime { at_least: 0, at_most: 0 },
    };
    let automation = Automation {
        mode: FailoverMode::Auto,
        is_enabled: true,
        is_primary_in_maintenance: false,
        since_acted: None,
    };
    let why = why_nobody_is_promoted(&wanted, &drill, automation, &with_silence);
    assert!(why.unwrap().contains("alone in its zone"));
    assert_eq!(why_nobody_is_promoted(&wanted, &drill, automation, &made(2, 3).1), None);
}
