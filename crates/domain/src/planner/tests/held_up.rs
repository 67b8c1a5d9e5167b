//! What holds a move up, and what does not: the dead, replicas that fall behind, targets that are full.

use super::drain::after;
use super::drift::{differences, primaries};
use super::members::bury;
use super::moves::{four, from_to, removing};
use super::*;
use crate::observed::{MarkKind, OpenSlot};
use crate::steps::move_slots::MoveSlots;

fn moves_of(next: &Next) -> Vec<&MoveSlots> {
    match next {
        Next::Act(steps) => steps.iter().filter_map(Step::moves).collect(),
        Next::Converged | Next::Wait(_) | Next::Stuck(_) => vec![],
    }
}

fn replica_of(now: &Topology, shard: usize, seen: &Observation) -> Address {
    let leads = primaries(now, seen);
    let (shard, _) = now.layout.shards()[shard];
    shard.members.iter().find(|m| !leads.contains(m)).unwrap().clone()
}

#[test]
fn a_shard_goes_although_its_replica_is_dead() {
    let (now, mut seen) = four();
    let dead = replica_of(&now, 3, &seen);
    bury(&mut seen, &dead);
    let intent = removing(3);
    let apart = intent.apart(&now, &seen);
    assert_eq!(apart, [dead.clone()].into());
    let policy = Policy::default();
    assert_eq!(unsettled(&now, &BTreeSet::new(), &apart, &seen, &policy), vec![]);
    let amended = amend_by(&intent, &now, &Figures::default(), &seen).unwrap();
    let (want, terms) = after(&now, amended);
    assert!(terms.apart.is_empty(), "it is no member any more");
    let plan = forecast(&ask_with(&want, &seen, &terms, &policy));
    assert_eq!(plan.blockers, vec![]);
    for step in &plan.steps {
        let nodes = step.step.action().nodes();
        assert!(!nodes.contains(&dead), "{}", step.key);
    }
    assert_eq!(differences(&want, &plan.world), Vec::<String>::new());
    // Once it is back it may tell the others of who is gone.
    assert!(plan.world.marks.iter().all(|m| matches!(m.what, MarkKind::Identity(_))));
    assert!(plan.world.marks.iter().any(|m| m.node == dead));
    // One that is dead in another shard holds it up as before.
    let (now, mut seen) = four();
    let other = replica_of(&now, 0, &seen);
    bury(&mut seen, &other);
    assert!(removing(3).apart(&now, &seen).is_empty());
}

/// It was frozen, another one was elected, and it wakes up: their epochs decide who goes on. To move
/// slots from one to the other would take sides, and be refused besides: both hold their keys.
#[test]
fn a_primary_that_wakes_up_beside_its_heir_is_waited_for() {
    let (now, mut seen) = four();
    let (woken, heir) = (primaries(&now, &seen)[0].clone(), replica_of(&now, 0, &seen));
    let [old, new] = [&woken, &heir].map(|node| seen.view(node).unwrap().my_id.clone());
    let nodes: Vec<Address> = seen.nodes.keys().filter(|node| **node != woken).cloned().collect();
    for node in &nodes {
        change(&mut seen, node, |report| {
            let Some(view) = report.cluster.as_mut() else { return };
            let Some(theirs) = view.peers.get_mut(&old) else { return };
            let (slots, epoch) = (std::mem::take(&mut theirs.slots), theirs.epoch);
            let Some(peer) = view.peers.get_mut(&new) else { return };
            (peer.role, peer.primary) = (Role::Primary, None);
            (peer.slots, peer.epoch) = (slots, epoch + 10);
        });
    }
    change(&mut seen, &heir, |report| report.role = Role::Primary);
    for node in [&woken, &heir] {
        change(&mut seen, node, |report| report.keys = 7);
    }
    let (policy, terms) = (Policy::default(), Terms::default());
    let told = next(&ask_with(&now, &seen, &terms, &policy));
    assert!(matches!(told, Next::Wait(_)), "{told:?}");
    let plan = forecast(&ask_with(&now, &seen, &terms, &policy));
    assert!(plan.steps.iter().all(|s| s.step.moves().is_none()), "{:?}", plan.steps);
}

/// A primary that dies in the middle of a slot, at either end: its heir takes its place, and nobody
/// waits for it.
#[test]
fn slots_go_on_with_an_heir() {
    for dies in [0, 1] {
        let (now, mut seen) = four();
        let (want, mut terms) = after(&now, amend(&from_to(0, 1, 100), &now, &seen).unwrap());
        let leads = primaries(&now, &seen);
        let (dead, heir) = (leads[dies].clone(), replica_of(&now, dies, &seen));
        let before = next(&ask(&want, &seen, &terms));
        let step = moves_of(&before)[0].clone();
        let slot = step.slots.iter().next().unwrap();
        let open = |giving, other: &ClusterNodeId| OpenSlot { slot, giving, other: other.clone() };
        for (end, giving, other) in [(&step.from, true, &step.to), (&step.to, false, &step.from)] {
            change(&mut seen, &end.address, |r| {
                r.cluster.as_mut().unwrap().open.push(open(giving, &other.id));
            });
        }
        seen.marks = step.marks(&seen);
        elects(&mut seen, &dead, &heir);
        let shard = now.layout.shards()[dies].0.id;
        terms.apart = [dead.clone()].into();
        terms.lost = [(dead.clone(), shard)].into();
        let thinned = want.without(&terms.apart);
        let asked = ask(&thinned, &seen, &terms);
        let now_due = next(&asked);
        let moved = moves_of(&now_due);
        let ends = (&moved[0].from.address, &moved[0].to.address);
        let expected = if dies == 0 { (&heir, &leads[1]) } else { (&leads[0], &heir) };
        assert_eq!(ends, expected);
        assert_eq!(moved[0].slots.to_string(), slot.to_string(), "what is half-way goes first");
        let plan = forecast(&asked);
        assert_eq!(plan.blockers, vec![]);
        for step in &plan.steps {
            assert!(!step.step.action().nodes().contains(&dead), "{}", step.key);
        }
        // Given up, it closes what is open.
        let given_up = forecast(&Question { goal: Goal::WindDown, ..asked });
        let open = given_up.world.views();
        assert!(open.flat_map(|v| &v.open).next().is_none());
    }
}

/// A primary is dead, and one of its replicas serves its slots.
fn elects(seen: &mut Observation, dead: &Address, heir: &Address) {
    let (id, heir_id) =
        (seen.view(dead).unwrap().my_id.clone(), seen.view(heir).unwrap().my_id.clone());
    bury(seen, dead);
    let addresses: Vec<Address> =
        seen.nodes.keys().filter(|a| seen.view(a).is_some()).cloned().collect();
    let epoch =
        addresses.iter().filter_map(|a| seen.view(a)).map(|v| v.current_epoch).max().unwrap() + 1;
    for address in &addresses {
        change(seen, address, |r| {
            let view = r.cluster.as_mut().unwrap();
            view.current_epoch = epoch;
            let slots = std::mem::take(&mut view.peers.get_mut(&id).unwrap().slots);
            let peer = view.peers.get_mut(&heir_id).unwrap();
            (peer.role, peer.primary, peer.slots, peer.epoch) = (Role::Primary, None, slots, epoch);
        });
    }
    change(seen, heir, |r| {
        (r.role, r.replication.primary) = (Role::Primary, None);
        r.cluster.as_mut().unwrap().my_epoch = epoch;
    });
}

#[test]
fn a_pair_waits_for_its_target_and_others_go_on() {
    let (now, seen) = four();
    let mut intent = from_to(0, 1, 50);
    intent.moves.extend(from_to(2, 3, 50).moves);
    let (want, terms) = after(&now, amend(&intent, &now, &seen).unwrap());
    let leads = primaries(&now, &seen);
    let replica = replica_of(&now, 1, &seen);
    let due = |seen: &Observation| -> Vec<Address> {
        let next = next(&ask(&want, seen, &terms));
        moves_of(&next).iter().map(|m| m.to.address.clone()).collect()
    };
    assert_eq!(due(&seen), [leads[1].clone(), leads[3].clone()]);
    type Trouble = fn(&mut Report);
    let full = |evicts| Memory { used_bytes: 99, max_bytes: 100, evicts, ..Memory::default() };
    let troubles: [(&Address, Trouble, WaitingFor); 5] = [
        (&replica, |r| r.replication.link_up = false, WaitingFor::ReplicaLag),
        (&replica, |r| r.replication.sync_in_progress = true, WaitingFor::Sync),
        (&leads[1], |r| r.replication.offset += 1 << 26, WaitingFor::ReplicaLag),
        (
            &replica,
            |r| (r.replication.offset, r.replication.last_io_seconds) = (0, Some(16)),
            WaitingFor::ReplicaLag,
        ),
        (&leads[1], |r| (r.memory.used_bytes, r.memory.max_bytes) = (99, 100), WaitingFor::Memory),
    ];
    for (node, trouble, reason) in troubles {
        let mut seen = seen.clone();
        change(&mut seen, &leads[1], |r| r.replication.offset += 100);
        change(&mut seen, &replica, |r| r.replication.offset += 100);
        assert_eq!(due(&seen).len(), 2);
        change(&mut seen, node, trouble);
        assert_eq!(due(&seen), [leads[3].clone()], "{reason:?}");
        let forecast = forecast(&ask(&want, &seen, &terms));
        let held = forecast.steps.iter().filter_map(|s| s.step.moves());
        let held = held.filter(|m| m.to.address == leads[1]).map(|m| m.check(&seen)).next();
        let Some(Err(Obstacle::Waiting(wait))) = held else { panic!("{held:?}") };
        assert_eq!(
            (wait.reason, &wait.nodes),
            (
                reason,
                &vec![if reason == WaitingFor::Memory {
                    leads[1].clone()
                } else {
                    replica.clone()
                }]
            )
        );
        // What is half-way is brought to its end, unless the keys would lack a copy.
        let step = forecast
            .steps
            .iter()
            .filter_map(|s| s.step.moves())
            .find(|m| m.to.address == leads[1])
            .unwrap();
        let slot = step.slots.iter().next().unwrap();
        let open = OpenSlot { slot, giving: true, other: step.to.id.clone() };
        change(&mut seen, &step.from.address, |r| r.cluster.as_mut().unwrap().open.push(open));
        let one = MoveSlots { slots: [slot].into_iter().collect(), ..step.clone() };
        assert_eq!(
            (one.check(&seen).is_ok(), matches!(step.check(&seen), Err(Obstacle::Waiting(_)))),
            (reason == WaitingFor::Memory, true)
        );
    }
    // One that makes room by itself is never full.
    let mut seen = seen;
    change(&mut seen, &leads[1], |r| r.memory = full(true));
    assert_eq!(due(&seen).len(), 1, "none of its keys has a time to live");
    change(&mut seen, &leads[1], |r| r.statistics.expiring_keys = 1);
    assert_eq!(due(&seen).len(), 2);
    // Nor does a move wait for the epoch of a forgotten node that has come back.
    let former = node(99, "a").address;
    let mut report = blank(&former, 0);
    report.cluster.as_mut().unwrap().current_epoch = 9999;
    seen.nodes.insert(former, Sighting::Seen(Box::new(report)));
    assert_eq!(due(&seen).len(), 2);
}

#[test]
fn only_a_repair_moves_keys_to_a_target_whose_replica_has_died() {
    let (now, mut seen) = four();
    let (want, mut terms) = after(&now, amend(&from_to(0, 1, 50), &now, &seen).unwrap());
    let step = moves_of(&next(&ask(&want, &seen, &terms)))[0].clone();
    let (slot, replica) = (step.slots.iter().next().unwrap(), replica_of(&now, 1, &seen));
    seen.marks = step.marks(&seen);
    let open = OpenSlot { slot, giving: true, other: step.to.id.clone() };
    change(&mut seen, &step.from.address, |r| r.cluster.as_mut().unwrap().open.push(open));
    bury(&mut seen, &replica);
    terms.lost.insert(replica.clone(), now.layout.shards()[1].0.id);
    terms.apart.insert(replica.clone());
    let want = want.without(&terms.apart);

    let held_up = next(&ask(&want, &seen, &terms));
    let Next::Wait(waits) = held_up else { panic!("{held_up:?}") };
    assert_eq!((waits[0].1.reason, &waits[0].1.nodes), (WaitingFor::ReplicaLag, &vec![replica]));
    let wind_down = Question { goal: Goal::WindDown, ..ask(&want, &seen, &terms) };
    assert_eq!(next(&wind_down), Next::Converged);
    terms.moving.closes_foreign = true;
    assert_eq!(moves_of(&next(&ask(&want, &seen, &terms))).len(), 1);
}
