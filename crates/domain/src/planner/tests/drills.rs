//! Failovers that are rehearsed.

use super::all_modes::one_of_each;
use super::drain::{after, silence};
use super::*;
use crate::model::{DrillKind, NOBODY_TOOK_OVER};
use crate::observed::ShardState;
use crate::observed::report::NO_FAILOVER;
use crate::operations::DrillIntent;

fn drill(how: DrillKind) -> DrillIntent {
    DrillIntent { how, shard: None, seconds: None }
}

#[test]
fn a_primary_is_taken_down_until_another_one_leads() {
    for (now, seen) in one_of_each() {
        for how in [DrillKind::Kill, DrillKind::Freeze] {
            let (now, terms) = after(&now, amend(&drill(how), &now, &seen).unwrap());
            let next = |seen: &Observation| next(&ask(&now, seen, &terms));
            let Next::Act(steps) = next(&seen) else { panic!("{how:?}") };
            let [Step::TakeDown(step)] = steps.as_slice() else { panic!("{steps:?}") };
            assert_eq!(step.hazards()[0].id, format!("lost_writes:{}", step.node));

            let mut told = seen.clone();
            told.marks.push(step.due_mark());
            if how == DrillKind::Kill {
                let Next::Wait(waits) = next(&told) else { panic!() };
                assert_eq!(waits[0].1.reason, WaitingFor::Operator);
                assert_eq!(settled_marks(&ask(&now, &told, &terms)), vec![]);
            }
            let mut down = seen.clone();
            silence(&mut down, &step.node);
            assert!(matches!(next(&down), Next::Wait(_)));

            let mut back = seen.clone();
            change(&mut back, &step.node, |r| r.run_id = "another".to_owned());
            let Next::Stuck(blockers) = next(&back) else { panic!() };
            assert_eq!(blockers[0].code, NOBODY_TOOK_OVER);
        }
    }
}

#[test]
fn a_freeze_is_long_enough_and_allowed() {
    for (now, mut seen) in one_of_each() {
        let refused = |seconds, seen: &Observation| {
            let intent = DrillIntent { seconds: Some(seconds), ..drill(DrillKind::Freeze) };
            amend(&intent, &now, seen).unwrap_err().to_string()
        };
        assert!(refused(1, &seen).contains("nobody takes over from a primary that is silent"));
        assert!(refused(51, &seen).contains("from 1 to 50"));
        let primary = ShardState::all(&now.layout, &seen)[0].agreed_primary().unwrap().clone();
        change(&mut seen, &primary, |r| {
            r.settings.insert("enable-debug-command".to_owned(), "no".to_owned());
        });
        assert!(refused(40, &seen).contains("does not let itself be frozen"));
        let planned = amend(&drill(DrillKind::HandOver), &now, &seen).unwrap().terms;
        assert!(planned.kind.only_changes_primaries() && planned.kind.drill().is_some());
    }
}

#[test]
fn a_primary_is_not_taken_down_while_its_replicas_are_barred_from_elections() {
    for (now, mut seen) in one_of_each() {
        let admitted = amend(&drill(DrillKind::Kill), &now, &seen).unwrap();
        for replica in &ShardState::all(&now.layout, &seen)[0].replicas {
            change(&mut seen, &replica.address, |r| {
                r.replication.priority = Some(0);
                r.settings.insert(NO_FAILOVER.to_owned(), "yes".to_owned());
            });
        }
        assert!(amend(&drill(DrillKind::Kill), &now, &seen).is_err());
        let ((now, terms), policy) = (after(&now, admitted), Policy::default());
        let next = next(&ask_with(&now, &seen, &terms, &policy));
        assert!(format!("{next:?}").contains("barred from elections"), "{next:?}");
    }
}

#[test]
fn a_primary_is_not_taken_down_while_the_sentinels_could_not_replace_it() {
    let watched = one_of_each().into_iter().find(|(now, _)| now.layout.has_sentinels());
    let (now, well) = watched.unwrap();
    let refusal = |seen: &Observation| amend(&drill(DrillKind::Kill), &now, seen).unwrap_err();
    let faults: [fn(&mut Report); 2] = [
        |r| r.sentinel.as_mut().unwrap().watches.clear(),
        |r| r.sentinel.as_mut().unwrap().tilt = true,
    ];
    for fault in faults {
        let mut seen = well.clone();
        for sentinel in &now.layout.sentinels()[1..] {
            change(&mut seen, sentinel, fault);
        }
        let refusal = refusal(&seen).to_string();
        assert!(refusal.contains("1 of 3 answer and could vote"), "{refusal}");
    }
}

#[test]
fn a_primary_is_not_taken_down_if_its_successor_would_refuse_writes() {
    for (now, mut seen) in one_of_each() {
        let admitted = amend(&drill(DrillKind::Kill), &now, &seen).unwrap();
        let replicas = ShardState::all(&now.layout, &seen).swap_remove(0).replicas;
        for node in &now.layout.shards()[0].0.members {
            change(&mut seen, node, |r| {
                r.settings.insert("min-replicas-to-write".to_owned(), replicas.len().to_string());
            });
        }
        let refusal = amend(&drill(DrillKind::Kill), &now, &seen).unwrap_err().to_string();
        assert!(refusal.contains("would refuse writes until"), "{refusal}");
        let ((now, terms), policy) = (after(&now, admitted), Policy::default());
        let next = next(&ask_with(&now, &seen, &terms, &policy));
        assert!(format!("{next:?}").contains("would refuse writes until"), "{next:?}");
    }
}

#[test]
fn a_primary_is_not_taken_down_if_a_replica_without_room_may_be_elected() {
    for (now, mut seen) in one_of_each() {
        let admitted = amend(&drill(DrillKind::Kill), &now, &seen).unwrap();
        for replica in &ShardState::all(&now.layout, &seen)[0].replicas {
            change(&mut seen, &replica.address, |r| {
                (r.memory.used_bytes, r.memory.max_bytes) = (64 << 20, 1 << 20);
            });
        }
        let ((now, terms), policy) = (after(&now, admitted), Policy::default());
        let next = next(&ask_with(&now, &seen, &terms, &policy));
        assert!(format!("{next:?}").contains("would refuse writes then"), "{next:?}");
    }
}
