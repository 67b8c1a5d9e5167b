//! What plans ask consent for, by what their steps would lose.

use super::without_cluster::{address, lead, report};
use super::*;
use crate::gate;
use crate::losses::{Discard, Loss};
use crate::model::ClusterNodeId;
use crate::model::{Accepted, FailoverMethod, Fault, ShownLoss};
use crate::observed::ShardState;
use crate::observed::ledger::foreign_nodes;
use crate::observed::ledger::key_counts::magnitude;
use crate::observed::report::History;
use crate::observed::sighting::Silence;
use crate::observed::successors::assessment::Successor;
use crate::observed::successors::defect::{Defect, Promotion};
use crate::observed::trackers::enter_copies;
use crate::operations::{DissolveIntent, FailoverIntent, RemoveReplicaIntent, RepairIntent};

/// A primary with two replicas and 1000 keys, and the numbers of the primary and of one replica.
fn filled() -> (Topology, Observation, u16, u16) {
    let (want, mut seen) = made(2, 3);
    (0..3).for_each(|n| report(&mut seen, n).keys = 1000);
    let primary = (0..3).find(|n| address(*n) == lead(&want, &seen)).unwrap();
    (want, seen, primary, (primary + 1) % 3)
}

fn plan(operation: &dyn Operation, now: &Topology, seen: &Observation) -> Forecast {
    let Amendment { spec, layout, terms, .. } = amend(operation, now, seen).unwrap();
    let want = Topology { spec: spec.unwrap_or(now.spec.clone()), layout, ..now.clone() };
    let plan = forecast(&ask(&want.without(&terms.apart), seen, &terms));
    assert_eq!(plan.blockers, vec![]);
    plan
}

/// The hazards that no ceiling covers.
fn asked(operation: &dyn Operation, now: &Topology, seen: &Observation) -> Vec<String> {
    let hazards = plan(operation, now, seen).hazards().into_iter();
    hazards.filter(|hazard| hazard.needs_its_id()).map(|hazard| hazard.id).collect()
}

fn id(kind: &str, node: u16) -> String {
    format!("{kind}:{}", address(node))
}

fn removal(node: u16) -> RemoveReplicaIntent {
    serde_json::from_value(serde_json::json!({ "node": address(node) })).unwrap()
}

fn failover(to: u16, method: FailoverMethod) -> FailoverIntent {
    FailoverIntent { to: Some(address(to)), method, ..FailoverIntent::default() }
}

fn kill(seen: &mut Observation, node: u16) {
    let before = seen.sighting(&address(node));
    let fault = Fault::new(crate::model::UNREACHABLE, "refused", &address(node));
    let silence = Silence::after(before, fault, false, chrono::DateTime::UNIX_EPOCH);
    seen.nodes.insert(address(node), Sighting::Silent(silence));
}

/// Makes a replica hold the keys of a server that is gone, unseen by Reeve.
fn estrange(seen: &mut Observation, replica: u16, keys: u64) {
    let own = report(seen, replica);
    (own.keys, own.replication.replid) = (keys, "another history".to_owned());
    (own.replication.primary, own.replication.link_up) = (Some(address(9)), false);
    own.replication.link_down_seconds = Some(5);
}

#[test]
fn ordinary_work_on_a_healthy_deployment_loses_nothing() {
    let (want, seen, _, replica) = filled();
    let graceful = failover(replica, FailoverMethod::Graceful);
    for operation in [&removal(replica) as &dyn Operation, &graceful, &RepairIntent {}] {
        assert_eq!(asked(operation, &want, &seen), [""; 0]);
    }
}

#[test]
fn a_replica_with_keys_of_its_own_leaves_only_by_consent() {
    for (read_only, keys) in [(false, 1000), (false, 1500), (true, 1001)] {
        let (want, mut seen, _, replica) = filled();
        let own = report(&mut seen, replica);
        (own.replication.read_only, own.keys) = (Some(read_only), keys);
        assert_eq!(asked(&removal(replica), &want, &seen), [id("discard", replica)]);
    }
}

#[test]
fn a_copy_of_a_server_that_is_gone_is_overwritten_only_by_consent_and_holds_up_no_failover() {
    for keys in [10, 3000] {
        let (want, mut seen, primary, replica) = filled();
        estrange(&mut seen, replica, keys);
        assert_eq!(asked(&RepairIntent {}, &want, &seen), [id("discard", replica)]);
        assert_eq!(asked(&removal(replica), &want, &seen), [id("discard", replica)]);

        let graceful = failover(3 - primary - replica, FailoverMethod::Graceful);
        let plan = plan(&graceful, &want, &seen);
        assert_eq!(plan.world.report(&address(replica)).unwrap().keys, keys);
        assert!(plan.hazards().iter().all(|hazard| !hazard.needs_its_id()));
    }
}

#[test]
fn a_successor_that_would_evict_needs_consent_unless_the_primary_was_a_cache() {
    for was_cache in [false, true] {
        let (want, mut seen, primary, replica) = filled();
        let evicting = |max_bytes| Memory {
            used_bytes: 100 << 20,
            max_bytes,
            evicts: true,
            evicts_all: true,
            ..Memory::default()
        };
        report(&mut seen, replica).memory = evicting(10 << 20);
        if was_cache {
            report(&mut seen, primary).memory = evicting(100 << 20);
        }
        kill(&mut seen, primary);
        let asked = asked(&failover(replica, FailoverMethod::Force), &want, &seen);
        assert_eq!(asked.contains(&id("evict", replica)), !was_cache, "{asked:?}");
    }
}

#[test]
fn a_primary_that_would_stay_writable_steps_down_only_by_consent() {
    let (want, mut seen, primary, replica) = filled();
    let writable = ("replica-read-only".to_owned(), "no".to_owned());
    report(&mut seen, primary).settings.extend([writable]);
    let graceful = failover(replica, FailoverMethod::Graceful);
    assert_eq!(asked(&graceful, &want, &seen), [id("lost_writes", primary)]);
}

#[test]
fn the_gate_lets_a_loss_pass_only_by_its_id() {
    let (want, mut seen, _, replica) = filled();
    estrange(&mut seen, replica, 3000);
    let Next::Act(steps) = next(&ask(&want, &seen, &Terms::default())) else { panic!() };
    let pass = |ids: &[String]| {
        let ids = ids.iter().cloned().collect();
        let accepted = Accepted { ceiling: crate::model::Ceiling::Outage, ids };
        gate::pass(steps.clone(), &seen, &accepted, &Policy::default()).is_ok()
    };
    assert!(!pass(&[]) && !pass(&[id("flush", replica)]));
    assert!(pass(&[id("discard", replica)]));
}

#[test]
fn a_consent_to_a_flush_is_used_up_by_a_flush() {
    let (want, mut seen) = made(0, 1);
    report(&mut seen, 0).statistics.flushes = Some(3);
    let Amendment { layout, terms, .. } = amend(&DissolveIntent {}, &want, &seen).unwrap();
    let gone = Topology { layout, ..want };
    assert!(matches!(next(&ask(&gone, &seen, &terms)), Next::Act(_)));
    report(&mut seen, 0).statistics.flushes = Some(4);
    assert!(matches!(next(&ask(&gone, &seen, &terms)), Next::Stuck(_)));
}

#[test]
fn the_fingerprint_of_a_plan_changes_with_how_much_it_discards() {
    let (want, mut seen, ..) = filled();
    let terms = amend(&DissolveIntent {}, &want, &seen).unwrap().terms;
    let [discarding, harmless] = [terms.fingerprint(&seen), Terms::default().fingerprint(&seen)];
    report(&mut seen, 0).keys = 1001;
    assert_eq!(terms.fingerprint(&seen), discarding);
    report(&mut seen, 0).keys = 1300;
    assert_ne!(terms.fingerprint(&seen), discarding);
    assert_eq!(Terms::default().fingerprint(&seen), harmless);
}

#[test]
fn a_consent_to_discard_holds_for_one_process_and_about_as_many_keys() {
    let shown = |run_id: &str, keys| ShownLoss { run_id: run_id.to_owned(), keys };
    let then = shown("a", Some(1000));
    assert!(then.covers(&shown("a", Some(1050))) && then.covers(&shown("a", Some(0))));
    assert!(!then.covers(&shown("a", Some(1200))) && !then.covers(&shown("b", Some(1000))));
    assert!(shown("a", None).covers(&shown("a", Some(1200))));
}

proptest! {
    #[test]
    fn a_quarter_more_keys_always_have_another_magnitude(keys in 100..u64::MAX / 4) {
        prop_assert!(magnitude(keys + keys / 4 + 1) > magnitude(keys));
    }
}

#[test]
fn a_node_that_follows_itself_does_not_copy_a_primary_that_started_from_an_old_snapshot() {
    for (fork, keys, is_lost) in [(101, 9, false), (87, 9, false), (1, 0, true), (1, 3, true)] {
        let (want, mut seen) = made(1, 2);
        let primary = super::without_cluster::lead(&want, &seen);
        let node = want.layout.members().into_iter().find(|node| **node != primary).unwrap();
        change(&mut seen, node, |r| {
            (r.replication.primary, r.replication.follows_itself) = (Some(node.clone()), true);
            (r.replication.replid, r.replication.offset) = ("old".to_owned(), 100);
            r.replication.link_up = false;
        });
        change(&mut seen, &primary, |r| {
            let before = History { replid: "old".to_owned(), offset: fork };
            (r.keys, r.replication.before) = (keys, Some(before));
            r.statistics.may_have_been_replica = !is_lost;
        });
        let losses = Discard::Overwrite { node, primary: &primary }.losses(&seen);
        assert_eq!(losses.contains(&Loss::OnlyCopy { keys: 9 }), is_lost, "{fork}: {losses:?}");
    }
}

#[test]
fn the_ledger_keeps_what_a_primary_had_while_it_loads() {
    let (want, mut seen, primary, _) = filled();
    let enter = |seen: &mut Observation| {
        enter_copies(&want.layout, &ShardState::all(&want.layout, seen), seen)
    };
    assert_eq!(enter(&mut seen), vec![]);
    let own = report(&mut seen, primary);
    (own.run_id, own.loading, own.keys) = ("restarted".to_owned(), true, 0);
    assert_eq!(enter(&mut seen), vec![]);
    // Another keeper goes on from what is stored.
    seen.ledger = serde_json::from_value(serde_json::json!(seen.ledger)).unwrap();
    let own = report(&mut seen, primary);
    (own.loading, own.keys) = (false, 30);
    let marks = enter(&mut seen);
    assert_eq!(
        marks.iter().map(|mark| mark.what.emptied().unwrap().keys).collect::<Vec<_>>(),
        [1000]
    );
}

#[test]
fn each_promotion_is_barred_by_its_own_defects() {
    use Promotion::{Automatic, Forced, Graceful};
    let bars = |change: fn(&mut Report)| {
        let (_, mut seen, primary, replica) = filled();
        change(report(&mut seen, replica));
        let (node, from, id) = (address(replica), address(primary), ClusterNodeId::UNKNOWN);
        [Graceful, Forced, Automatic].map(|promotion| {
            let it = Successor::new(&node, (&from, &id), promotion, &seen);
            assert_eq!(it.bar().is_some(), it.why_barred().is_some());
            it.bar()
        })
    };
    assert_eq!(bars(|_| ()), [None; 3]);
    assert_eq!(bars(|own| own.loading = true), [Some(Defect::Loading); 3]);
    assert_eq!(bars(|own| own.replication.link_up = false), [Some(Defect::NoLink), None, None]);
    assert_eq!(bars(|own| own.keys = 10), [Some(Defect::WouldLoseKeys), None, None]);
    let foreign = bars(|own| own.replication.foreign_source = Some(address(9)));
    assert_eq!(foreign, [None, None, Some(Defect::ForeignData)]);
    assert_eq!(bars(|own| own.replication.read_only = Some(false)), [None; 3]);
}

#[test]
fn a_server_that_ran_beside_the_primary_is_not_its_restart() {
    for (uptime_seconds, keys, is_foreign) in [(0, 5, false), (600, 5, true), (600, 990, true)] {
        let (want, mut seen, primary, replica) = filled();
        enter_copies(&want.layout, &ShardState::all(&want.layout, &seen), &mut seen);
        let before = seen.clone();
        let own = report(&mut seen, primary);
        (own.run_id, own.keys, own.uptime_seconds) = ("another".to_owned(), keys, uptime_seconds);
        own.statistics.files.loaded_nothing = true;
        (own.replication.replid, own.replication.replicas) = ("its own".to_owned(), vec![]);
        for other in (0..3).filter(|n| *n != primary) {
            let link = &mut report(&mut seen, other).replication;
            (link.link_up, link.link_down_seconds) = (false, Some(1));
        }
        let now = report(&mut seen, primary).observed_at;
        foreign_nodes::mask(want.spec.mode(), &before, &mut seen, now);
        assert_eq!(seen.sighting(&address(primary)).is_foreign(), is_foreign);
        let plan = plan(&failover(replica, FailoverMethod::Force), &want, &seen);
        let mut commands = plan.steps.iter().flat_map(|step| &step.commands);
        assert_eq!(commands.all(|command| command.node != address(primary)), is_foreign);
    }
}

#[test]
fn a_replica_that_has_written_since_it_left_the_primary_is_not_overwritten_unasked() {
    for (written, expected) in [(0, 0), (70, 1)] {
        let (want, mut seen, primary, replica) = filled();
        let shared = report(&mut seen, primary).replication.clone();
        let link = &mut report(&mut seen, replica).replication;
        let offset = shared.offset + 1;
        link.before = Some(History { replid: shared.replid, offset });
        (link.replid, link.offset) = ("its own".to_owned(), shared.offset + written);
        (link.primary, link.link_up, link.follows_itself) = (Some(address(replica)), false, true);
        assert_eq!(asked(&RepairIntent {}, &want, &seen), vec![id("discard", replica); expected]);
    }
}

#[test]
fn a_single_write_that_a_promoted_node_never_got_is_a_loss_and_pings_are_none() {
    for (ahead, losses) in [(28, vec![]), (45, vec![Loss::Tail { bytes: 45 }])] {
        let (_, mut seen, promoted, replica) = filled();
        let theirs = &mut report(&mut seen, promoted).replication;
        theirs.replid = "new".to_owned();
        theirs.before = Some(History { replid: "old".to_owned(), offset: 1001 });
        let own = &mut report(&mut seen, replica).replication;
        (own.replid, own.offset, own.link_up) = ("old".to_owned(), 1000 + ahead, false);
        let (node, primary) = (&address(replica), &address(promoted));
        assert_eq!(Discard::Overwrite { node, primary }.losses(&seen), losses);
    }
}

#[test]
fn consent_to_the_last_writes_does_not_cover_what_another_replica_has_long_had() {
    // The successor's keys, for how long its link has been down, and whether that loses more than the last writes.
    for (keys, down_seconds, is_loss) in [(999, 2, false), (999, 30, true), (200, 2, true)] {
        let (want, mut seen, primary, successor) = filled();
        let other = 3 - primary - successor;
        let since = report(&mut seen, primary).observed_at;
        seen.nodes.insert(address(primary), Sighting::Silent(Silence::refused(since)));
        for (node, keys, down, offset) in
            [(other, 1000, 2, 9000), (successor, keys, down_seconds, 8900)]
        {
            let own = report(&mut seen, node);
            (own.keys, own.replication.offset) = (keys, offset);
            (own.replication.link_up, own.replication.link_down_seconds) = (false, Some(down));
        }
        let to_emptier = asked(&failover(successor, FailoverMethod::Force), &want, &seen);
        assert_eq!(to_emptier.contains(&id("discard", other)), is_loss, "{to_emptier:?}");
        let to_fuller = asked(&failover(other, FailoverMethod::Force), &want, &seen);
        assert_eq!(to_fuller, [id("lost_writes", primary)]);
    }
}
