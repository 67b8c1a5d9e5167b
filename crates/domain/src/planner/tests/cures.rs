//! Sickness does not block its cure: what is gone is replaced, what a cluster does by itself stays, and no plan
//! makes it worse.

use std::collections::BTreeSet;

use super::dissolve::made;
use super::drift::{differences, primaries};
use super::members::{amended, bury};
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::for_tests::found;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::{FailoverMethod, Shard};

use crate::observed::cluster::moved_nodes::moved;
use crate::observed::cluster::{REPLICA_MIGRATION, is_lost};
use crate::observed::ledger::entries::Ledger;
use crate::operations::operation::NodeChoice;
use crate::operations::{
    FailoverIntent, RemoveReplicaIntent, RepairIntent, ReplaceShardIntent, ReplaceSpecIntent,
};

fn three(replicas: u16) -> (Topology, Observation) {
    made(&spec(3, replicas, (0..3 * (replicas + 1)).map(|n| node(n, "a")).collect()), 3)
}

fn shard(now: &Topology, index: usize) -> Shard {
    now.layout.shards()[index].0.clone()
}

#[test]
fn without_a_majority_the_failover_that_is_offered_asks_nobody() {
    let (now, mut seen) = three(1);
    let leads = primaries(&now, &seen);
    // A primary that may only hang is waited for at first.
    change(&mut seen, &leads[2], |r| r.observed_at += chrono::TimeDelta::minutes(1));
    for (dead, method) in leads.iter().zip(["force", "takeover"]) {
        bury(&mut seen, dead);
        let finding = found(Rule::NoPrimary, &now, &seen).unwrap().remove(0);
        assert_eq!(finding.title.contains("lost its majority"), method == "takeover");
        let told = finding.remedy.in_full();
        assert!(told.contains(&format!("\"method\": \"{method}\"")), "{told}");
    }
}

#[test]
fn a_shard_of_which_nothing_is_left_begins_anew() {
    let (now, mut seen) = three(1);
    let gone = shard(&now, 1);
    let with: Vec<NodeSpec> = [200, 201].map(|n| node(n, "z")).to_vec();
    for new in &with {
        let sighting = Sighting::Seen(Box::new(blank(&new.address, 0)));
        seen.nodes.insert(new.address.clone(), sighting);
    }
    let choices = with.iter().cloned().map(NodeChoice::New).collect();
    let intent = ReplaceShardIntent { shard: "1".to_owned(), with: choices };
    bury(&mut seen, &gone.members[0]);
    assert!(!is_lost(&gone, &seen) && amend(&intent, &now, &seen).is_err(), "one is left");
    bury(&mut seen, &gone.members[1]);
    assert!(is_lost(&gone, &seen));

    // A new spec that names others in their place amounts to the same.
    let Spec::Cluster(mut new) = now.spec.clone() else { unreachable!() };
    new.nodes.retain(|node| !gone.members.contains(&node.address));
    new.nodes.extend(with.clone());
    let put = ReplaceSpecIntent { spec: Box::new(Spec::Cluster(new)) };
    for operation in [&intent as &dyn Operation, &put] {
        let amendment = amend(operation, &now, &seen).unwrap();
        let want = amended(&now, &amendment);
        let plan = forecast(&ask(&want, &seen, &amendment.terms));
        assert_eq!(plan.blockers, vec![]);
        let hazards: Vec<String> = plan.hazards().into_iter().map(|hazard| hazard.id).collect();
        assert_eq!(hazards, ["lost_shard:1"]);
        assert_eq!(owned(&plan.world), SlotSet::all());
        let end = next(&ask(&want, &plan.world, &amendment.terms));
        assert_eq!(end, Next::Converged, "the forecast has all steps");
        // Whoever dies on the way and starts again finds its way.
        let mut world = seen.clone();
        for step in &plan.steps {
            step.step.action().effect(&mut world);
            let rest = forecast(&ask(&want, &world, &amendment.terms));
            assert_eq!(rest.blockers, vec![], "{}", step.key);
            assert_eq!(owned(&rest.world), SlotSet::all(), "{}", step.key);
        }
    }
}

#[test]
fn a_dead_replica_that_was_forgotten_by_hand_can_leave() {
    let (now, mut seen) = three(2);
    let leads = primaries(&now, &seen);
    let node = shard(&now, 0).members.into_iter().find(|m| !leads.contains(m)).unwrap();
    let id = seen.view(&node).unwrap().my_id.clone();
    super::drain::silence(&mut seen, &node);
    if let Some(Sighting::Silent(silence)) = seen.nodes.get_mut(&node) {
        silence.identity = Some(id.clone());
    }
    seen.change_tables(|_| true, |peers| peers.retain(|known, _| *known != id));
    let amendment = amend(&RemoveReplicaIntent { node }, &now, &seen).unwrap();
    let want = amended(&now, &amendment);
    assert_eq!(forecast(&ask(&want, &seen, &amendment.terms)).blockers, vec![]);
}

#[test]
fn a_replica_that_the_cluster_lent_stays_where_it_helps() {
    let (now, mut seen) = three(2);
    let leads = primaries(&now, &seen);
    let leads = |shard: &Shard| shard.members.iter().find(|m| leads.contains(m)).unwrap().clone();
    let (poor, rich) = (shard(&now, 0), shard(&now, 1));
    let (helped, own) = (leads(&poor), leads(&rich));
    let replicas = |shard: &Shard, primary: &Address| -> Vec<Address> {
        shard.members.iter().filter(|m| *m != primary).cloned().collect()
    };
    for dead in replicas(&poor, &helped) {
        bury(&mut seen, &dead);
    }
    let lent = replicas(&rich, &own).remove(0);
    let (id, lent_id) =
        (seen.view(&helped).unwrap().my_id.clone(), seen.view(&lent).unwrap().my_id.clone());
    let all: Vec<Address> =
        seen.nodes.keys().filter(|a| seen.report(a).is_some()).cloned().collect();
    let move_to = |seen: &mut Observation, primary: &ClusterNodeId, at: &Address| {
        for node in &all {
            change(seen, node, |report| {
                let peers = &mut report.cluster.as_mut().unwrap().peers;
                peers.get_mut(&lent_id).unwrap().primary = Some(primary.clone());
            });
        }
        change(seen, &lent, |report| report.replication.primary = Some(at.clone()));
    };
    move_to(&mut seen, &id, &helped);
    let dead: BTreeSet<Address> = replicas(&poor, &helped).into_iter().collect();
    let terms = Terms { apart: dead.clone(), ..Terms::default() };
    let want = now.without(&dead);
    let steps = |seen: &Observation| {
        let plan = forecast(&ask(&want, seen, &terms));
        plan.steps.into_iter().map(|step| step.key).collect::<Vec<_>>()
    };
    assert_eq!(steps(&seen), Vec::<String>::new());
    // Somebody told the servers not to do that, so that it was somebody else who did.
    change(&mut seen, &lent, |report| {
        report.settings.insert(REPLICA_MIGRATION.to_owned(), "no".to_owned());
    });
    assert!(steps(&seen).iter().any(|key| key.contains(&lent.to_string())));
}

#[test]
fn a_primary_without_its_files_is_told_as_emptied() {
    let (now, mut seen) = three(1);
    let primary = primaries(&now, &seen).remove(0);
    let mut known = Ledger::default();
    let mut note = |seen: &Observation| {
        known.note_copies(&now.layout, &crate::observed::ShardState::all(&now.layout, seen), seen)
    };
    assert_eq!(note(&seen), vec![]);
    let reborn = Report { run_id: "reborn".to_owned(), ..blank(&primary, 0) };
    seen.nodes.insert(primary.clone(), Sighting::Seen(Box::new(reborn)));
    seen.marks = note(&seen);
    assert_eq!(found(Rule::EmptiedPrimary, &now, &seen).unwrap().len(), 1);
    assert_eq!(note(&seen), vec![], "it is marked once");
}

#[test]
fn a_node_without_its_files_joins_again() {
    let (now, well) = three(1);
    let leads = primaries(&now, &well);
    let members = shard(&now, 1).members;
    let primary = members.iter().find(|m| leads.contains(m)).unwrap();
    for node in members.iter().filter(|m| *m != primary).chain([primary]) {
        let mut seen = well.clone();
        let was = seen.view(node).unwrap().my_id.clone();
        let id = ClusterNodeId("reborn".to_owned());
        let mut reborn = blank(node, 0);
        let view = reborn.cluster.as_mut().unwrap();
        let me = view.peers.remove(&view.my_id).unwrap();
        // From a snapshot it takes the slots of its keys.
        let slots = well.view(node).unwrap().my_slots().iter().take(3).collect();
        (view.my_id, view.peers) = (id.clone(), [(id, Peer { slots, ..me })].into());
        seen.nodes.insert(node.clone(), Sighting::Seen(Box::new(reborn)));
        for other in now.layout.members().into_iter().filter(|other| *other != node) {
            let view = seen.view_mut(other).unwrap();
            view.peers.get_mut(&was).unwrap().address = None;
        }
        let mut known = Ledger::default();
        assert_eq!(known.note_identities(now.layout.members(), &well), vec![]);
        seen.marks = known.note_identities(now.layout.members(), &seen);
        assert_eq!(seen.marks.len(), 1);

        if node == primary {
            // Its replica is the one that has the data.
            let told = found(Rule::NoPrimary, &now, &seen).unwrap().remove(0).remedy.in_full();
            let heir = members.iter().find(|m| *m != primary).unwrap();
            assert!(told.contains(&format!("\"to\": \"{heir}\"")), "{told}");
            let (to, method) = (Some(heir.clone()), FailoverMethod::Force);
            let force =
                FailoverIntent { shard: Some("1".into()), to, method, ..Default::default() };
            let amendment = amend(&force, &now, &seen).unwrap();
            let plan = forecast(&ask(&now, &seen, &amendment.terms));
            let keys: Vec<&str> = plan.steps.iter().map(|step| step.key.as_str()).collect();
            assert!(keys.len() == 1 && keys[0].contains("fail_over"), "{keys:?}");
            continue;
        }
        let repair = amend(&RepairIntent {}, &now, &seen).unwrap();
        let plan = forecast(&ask(&now, &seen, &repair.terms));
        assert_eq!(plan.blockers, vec![]);
        let knows = |a: &&Address| plan.world.view(a).unwrap().peers.contains_key(&was);
        assert_eq!(now.layout.members().into_iter().find(knows), None);
        assert!(plan.world.follows(node, primary));
    }
}

#[test]
fn nodes_that_lost_each_other_are_introduced_again() {
    let (now, well) = three(1);
    let leads = primaries(&now, &well);
    for address in [None, "10.7.7.7:7000".parse::<Address>().ok()] {
        let mut seen = well.clone();
        for (node, other) in [(&leads[0], &leads[1]), (&leads[1], &leads[0])] {
            let id = seen.view(other).unwrap().my_id.clone();
            let peer = seen.view_mut(node).unwrap().peers.get_mut(&id).unwrap();
            (peer.address, peer.linked) = (address.clone(), false);
        }
        let repair = amend(&RepairIntent {}, &now, &seen).unwrap();
        let plan = forecast(&ask(&now, &seen, &repair.terms));
        assert!(plan.steps.iter().any(|step| matches!(step.step, Step::Meet(_))));
        assert_eq!(differences(&now, &plan.world), Vec::<String>::new());
    }
}

#[test]
fn a_node_at_another_address_is_the_same_node() {
    let (now, mut seen) = three(1);
    let old = shard(&now, 0).members[1].clone();
    let new: Address = "10.7.7.7:7000".parse().unwrap();
    let mut report = seen.report(&old).unwrap().clone();
    let id = report.cluster.as_ref().unwrap().my_id.clone();
    super::drain::silence(&mut seen, &old);
    if let Some(Sighting::Silent(silence)) = seen.nodes.get_mut(&old) {
        silence.identity = Some(id.clone());
    }
    assert_eq!(moved(&now.layout, &seen), BTreeMap::new());
    let others: Vec<Address> = seen.nodes.keys().filter(|a| **a != old).cloned().collect();
    for node in &others {
        change(&mut seen, node, |report| {
            let peers = &mut report.cluster.as_mut().unwrap().peers;
            peers.get_mut(&id).unwrap().address = Some(new.clone());
        });
    }
    assert_eq!(moved(&now.layout, &seen), [(old.clone(), new.clone())].into());
    let me = report.cluster.as_mut().unwrap().peers.get_mut(&id).unwrap();
    me.address = Some(new.clone());
    seen.nodes.insert(new.clone(), Sighting::Seen(Box::new(report)));
    let mut with_login = now.clone();
    let mut credentials = now.spec.credentials().clone();
    credentials.nodes.insert(old.clone(), "own".to_owned());
    with_login.spec = with_login.spec.with_credentials(credentials);
    let logins = with_login.renamed(&moved(&now.layout, &seen)).spec.credentials().nodes.clone();
    assert_eq!(logins, [(new.clone(), "own".to_owned())].into());
    let renamed = now.renamed(&moved(&now.layout, &seen));
    assert!(renamed.layout.members().contains(&new) && !renamed.layout.members().contains(&old));
    assert!(renamed.spec.nodes().iter().any(|node| node.address == new));
    seen.nodes.remove(&old);
    assert_eq!(differences(&renamed, &seen), Vec::<String>::new());
}

#[test]
fn a_slot_on_its_way_to_a_dead_node_goes_to_the_primary_of_that_shard() {
    let (now, mut seen) = three(1);
    let leads = primaries(&now, &seen);
    let dead = shard(&now, 1).members.into_iter().find(|m| !leads.contains(m)).unwrap();
    let other = seen.view(&dead).unwrap().my_id.clone();
    bury(&mut seen, &dead);
    let source = seen.view_mut(&leads[0]).unwrap();
    let slot = source.my_slots().iter().next().unwrap();
    source.open.push(crate::observed::OpenSlot { slot, giving: true, other });
    let repair = amend(&RepairIntent {}, &now, &seen).unwrap();
    let want = now.without(&repair.terms.apart);
    let plan = forecast(&ask(&want, &seen, &repair.terms));
    assert_eq!(plan.blockers, vec![]);
    assert_eq!(plan.world.view(&leads[0]).unwrap().open, vec![]);
}

#[test]
fn a_replaced_source_that_returns_with_its_slots_open_does_not_stop_the_plan() {
    let (now, mut seen) = three(1);
    let leads = primaries(&now, &seen);
    let source = shard(&now, 0).members.into_iter().find(|m| !leads.contains(m)).unwrap();
    let target = seen.view(&leads[1]).unwrap();
    let (slot, other) = (target.my_slots().iter().next().unwrap(), target.my_id.clone());
    change(&mut seen, &source, |report| {
        (report.role, report.replication.primary, report.keys) = (Role::Primary, None, 0);
        let view = report.cluster.as_mut().unwrap();
        view.open.push(crate::observed::OpenSlot { slot, giving: true, other });
        let me = view.peers.get_mut(&view.my_id).unwrap();
        (me.role, me.primary) = (Role::Primary, None);
    });
    let plan = forecast(&ask(&now, &seen, &Terms::default()));
    assert_eq!(plan.blockers, vec![]);
    assert_eq!(plan.world.view(&source).unwrap().open, vec![]);
}

#[test]
fn a_replica_that_writes_need_does_not_leave() {
    let (now, mut seen) = three(2);
    let leads = primaries(&now, &seen);
    for node in &leads {
        change(&mut seen, node, |report| {
            report.settings.insert(MIN_REPLICAS.to_owned(), "2".to_owned());
        });
    }
    let node = shard(&now, 0).members.into_iter().find(|m| !leads.contains(m)).unwrap();
    let refused = amend(&RemoveReplicaIntent { node }, &now, &seen).unwrap_err();
    assert!(refused.to_string().contains(MIN_REPLICAS), "{refused}");
}

/// Nodes are not all looked at in the same moment.
#[test]
fn slots_that_change_hands_during_a_look_are_waited_for() {
    let (mut now, mut seen) = three(0);
    let mut rows: Vec<(Shard, SlotSet)> =
        now.layout.shards().into_iter().map(|(shard, slots)| (shard.clone(), slots)).collect();
    let moved: SlotSet = rows[0].1.iter().take(1).collect();
    rows[0].1 = rows[0].1.difference(&moved);
    rows[1].1 = rows[1].1.union(&moved);
    now.layout = Layout::of(&now.spec, rows).unwrap();
    // The first one had given it away already, and the second one did not have it yet.
    let from = shard(&now, 0).members[0].clone();
    change(&mut seen, &from, |report| {
        let view = report.cluster.as_mut().unwrap();
        let me = view.peers.get_mut(&view.my_id).unwrap();
        me.slots = me.slots.difference(&moved);
    });
    let terms = Terms::default();
    let next = next(&ask(&now, &seen, &terms));
    assert!(matches!(next, Next::Wait(_)), "{next:?}");
}

#[test]
fn a_cluster_of_one_node_at_the_address_of_a_replica_joins_only_with_consent() {
    let (now, mut seen) = three(1);
    let leads = primaries(&now, &seen);
    let node = shard(&now, 0).members.into_iter().find(|m| !leads.contains(m)).unwrap();
    leads.iter().for_each(|primary| change(&mut seen, primary, |report| report.keys = 100));
    bury(&mut seen, &node);
    let mut other = blank(&node, 99);
    let view = other.cluster.as_mut().unwrap();
    view.peers.get_mut(&view.my_id).unwrap().slots = SlotSet::all();
    other.keys = 5;
    seen.nodes.insert(node.clone(), Sighting::Seen(Box::new(other)));
    let amendment = amend(&RepairIntent {}, &now, &seen).unwrap();
    let plan = forecast(&ask(&now, &seen, &amendment.terms));
    let asks = plan.hazards().iter().any(|hazard| hazard.id == format!("discard:{node}"));
    assert!(asks, "{:#?} {:#?}", plan.blockers, plan.steps);
}

#[test]
fn a_primary_that_has_moved_since_its_last_report_is_no_clone() {
    let (now, mut seen) = made(&super::drift::six(), 3);
    let replica = now.layout.shards()[0].0.members[1].clone();
    let link = &mut seen.report_mut(&replica).unwrap().replication;
    (link.primary, link.replid) = ("10.9.9.9:6379".parse().ok(), "another history".to_owned());
    assert_eq!(found(Rule::ClonedNode, &now, &seen).unwrap().len(), 1);
    seen.report_mut(&replica).unwrap().observed_at += chrono::TimeDelta::seconds(1);
    assert_eq!(found(Rule::ClonedNode, &now, &seen), Some(vec![]));
}
