//! Members of a cluster in use come and go, and shards fail over: at every point each slot is served,
//! and no shard has fewer copies than it had or is to have.

use std::collections::BTreeSet;

use proptest::sample::Index;

use super::dissolve::made;
use super::*;
use crate::diagnosis::Rule;
use crate::diagnosis::for_tests::found;
use crate::model::Shard;
use crate::observed::MarkKind;

use crate::operations::operation::NodeChoice;
use crate::operations::{AddReplicaIntent, FailoverIntent, RemoveReplicaIntent, ReplaceNodeIntent};

/// How many members of a shard have its data, one that is still to leave counted.
fn copies(shard: &Shard, terms: &Terms, world: &Observation) -> usize {
    let of_shard = terms.leavers.iter().filter(|(_, l)| l.shard == shard.id);
    let leavers = of_shard.filter(|(a, l)| world.view(a).is_some_and(|v| v.my_id == l.identity));
    let people = shard.members.iter().chain(leavers.map(|(node, _)| node));
    let serves = |r: &Report| r.cluster.as_ref().is_some_and(|v| !v.my_slots().is_empty());
    let has = |a: &&Address| {
        world
            .report(a)
            .is_some_and(|r| serves(r) || (r.role == Role::Replica && r.replication.link_up))
    };
    people.filter(has).count()
}

pub(crate) fn amended(now: &Topology, amendment: &Amendment) -> Topology {
    let spec = amendment.spec.clone().unwrap_or_else(|| now.spec.clone());
    let layout = amendment.layout.clone();
    Topology { version: now.version + 1, spec, layout, ..now.clone() }
}

fn asked(
    kind: u8,
    one: &Address,
    now: &Topology,
    seen: &Observation,
    new: &NodeSpec,
) -> Result<Amendment, Refusal> {
    let with = NodeChoice::New(new.clone());
    match kind {
        0 => {
            let node = Some(with);
            amend(&AddReplicaIntent { shard: None, node }, now, seen)
        }
        1 => amend(&RemoveReplicaIntent { node: one.clone() }, now, seen),
        2 => {
            let node = one.clone();
            amend(&ReplaceNodeIntent { node, with }, now, seen)
        }
        _ => {
            let intent = FailoverIntent { node: Some(one.clone()), ..Default::default() };
            amend(&intent, now, seen)
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn nothing_is_given_up_before_it_is_had_elsewhere(
        spec in specs(), one in any::<Index>(), kind in 0u8..4, keys in 0u64..2,
    ) {
        let (now, mut seen) = made(&spec, keys);
        let new = node(200, "z");
        let sighting = Sighting::Seen(Box::new(blank(&new.address, 0)));
        seen.nodes.insert(new.address.clone(), sighting);
        let all: Vec<Address> = now.layout.members().into_iter().cloned().collect();
        let one = one.get(&all);
        let Ok(amendment) = asked(kind, one, &now, &seen, &new) else { return Ok(()) };
        let (want, terms, policy) = (amended(&now, &amendment), &amendment.terms, Policy::default());
        let before = seen.clone();
        let plan = forecast(&ask_with(&want, &seen, terms, &policy));
        prop_assert_eq!(&plan.blockers, &vec![]);
        for step in &plan.steps {
            step.step.action().effect(&mut seen);
            prop_assert_eq!(owned(&seen), SlotSet::all(), "{}", step.key);
            for (shard, _) in want.layout.shards() {
                let had = now.layout.shards();
                let had = had.iter().find(|(s, _)| s.id == shard.id).unwrap();
                let least = copies(had.0, terms, &before).min(shard.members.len());
                prop_assert!(copies(shard, terms, &seen) >= least, "{}", step.key);
            }
            // Whoever dies here and starts again finds its way.
            let rest = forecast(&ask_with(&want, &seen, terms, &policy));
            prop_assert_eq!(&rest.blockers, &vec![]);
            let left = unsettled(&want, &BTreeSet::new(), &BTreeSet::new(), &rest.world, &policy);
            prop_assert!(left.is_empty(), "after {}: {:?}", step.key, left);
        }
        // Who left is blank, who came follows, and only the rest of a shard may be marked.
        for node in terms.leavers.keys() {
            prop_assert!(plan.world.report(node).unwrap().is_blank());
        }
        prop_assert!(plan.world.marks.iter().all(|m| matches!(m.what, MarkKind::Hold(_))));
        for (shard, slots) in want.layout.shards() {
            let primary = agreed_primary(shard, &slots, &plan.world).unwrap();
            if let Some(change) = terms.primary_changes.get(&shard.id) {
                prop_assert_eq!(primary, change.to.clone());
            }
        }
    }
}

#[test]
fn a_new_replica_tells_the_members_of_its_role_and_nobody_who_leaves() {
    let (now, mut seen) = made(&spec(3, 1, (0..6).map(|n| node(n, "a")).collect()), 1);
    let new = node(200, "z");
    seen.nodes.insert(new.address.clone(), Sighting::Seen(Box::new(blank(&new.address, 0))));
    let mut members = now.layout.members().into_iter();
    let leaves = members.find(|m| seen.report(m).unwrap().role == Role::Replica).unwrap();
    let amendment = asked(2, leaves, &now, &seen, &new).unwrap();
    let want = amended(&now, &amendment);
    let plan = forecast(&ask(&want, &seen, &amendment.terms));
    let step = plan.steps.iter().find(|step| step.step.kind() == "replicate").unwrap();
    let (first, others) = step.commands.split_first().unwrap();
    assert!(first.command.starts_with("CLUSTER REPLICATE"), "{first:?}");
    let stay = now.layout.members().into_iter().filter(|member| *member != leaves);
    let meet = |member: &Address| format!("CLUSTER MEET {} {}", member.host(), member.port());
    let sent: BTreeSet<String> = others.iter().map(|shown| shown.command.clone()).collect();
    assert_eq!(sent, stay.map(meet).collect());
}

/// Whoever is dead shows so with all others.
pub(crate) fn bury(seen: &mut Observation, node: &Address) {
    let id = seen.view(node).unwrap().my_id.clone();
    super::drain::silence(seen, node);
    let others: Vec<Address> = seen
        .nodes
        .keys()
        .filter(|a| seen.view(a).is_some_and(|v| v.peers.contains_key(&id)))
        .cloned()
        .collect();
    for other in &others {
        change(seen, other, |r| {
            r.cluster.as_mut().unwrap().peers.get_mut(&id).unwrap().failed = true;
        });
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    /// Two dead replicas are replaced one after the other, and neither is waited for.
    #[test]
    fn the_dead_are_replaced_one_by_one(
        spec in specs(), keys in 0u64..2, first in any::<Index>(), second in any::<Index>(),
    ) {
        let (mut now, mut seen) = made(&spec, keys);
        let leading = super::drift::primaries(&now, &seen);
        let replicas = now.layout.members().into_iter().filter(|m| !leading.contains(m));
        let mut replicas: Vec<Address> = replicas.cloned().collect();
        prop_assume!(replicas.len() > 1);
        let first = replicas.remove(first.index(replicas.len()));
        let second = second.get(&replicas).clone();
        bury(&mut seen, &first);
        bury(&mut seen, &second);
        let policy = Policy::default();
        for (n, dead, left) in [(200, &first, Some(&second)), (201, &second, None)] {
            let new = node(n, "z");
            let sighting = Sighting::Seen(Box::new(blank(&new.address, 0)));
            seen.nodes.insert(new.address.clone(), sighting);
            let intent = ReplaceNodeIntent { node: dead.clone(), with: NodeChoice::New(new) };
            let apart = intent.apart(&now, &seen);
            let left_apart: BTreeSet<Address> = left.cloned().into_iter().collect();
            prop_assert_eq!(unsettled(&now, &BTreeSet::new(), &apart, &seen, &policy), vec![]);
            let amendment = amend(&intent, &now, &seen).unwrap();
            prop_assert_eq!(&amendment.terms.apart, &left_apart);
            let want = amended(&now, &amendment);
            let thinned = want.without(&left_apart);
            let plan = forecast(&ask_with(&thinned, &seen, &amendment.terms, &policy));
            prop_assert_eq!(&plan.blockers, &vec![]);
            for step in &plan.steps {
                let nodes = step.step.action().nodes();
                prop_assert!(nodes.iter().all(|n| seen.report(n).is_some()), "{}", step.key);
            }
            // Once it is back it may tell the others of who was replaced meanwhile.
            let forgotten = |m: &Mark| m.node == *dead && m.what.identity().is_some();
            prop_assert!(plan.world.marks.iter().any(forgotten));
            (now, seen) = (want, plan.world);
        }
        prop_assert_eq!(super::drift::differences(&now, &seen), Vec::<String>::new());
    }
}

/// A primary that only does not answer is no reason to give another one a greater epoch.
#[test]
fn an_epoch_is_bumped_past_the_dead_alone() {
    let (now, mut seen) = made(&spec(3, 1, (0..6).map(|n| node(n, "a")).collect()), 3);
    let shards = now.layout.shards();
    let (shard, slots) = &shards[0];
    let primary = agreed_primary(shard, slots, &seen).unwrap();
    let other = shard.members.iter().find(|m| **m != primary).unwrap();
    let (id, mine) = (seen.view(other).unwrap().my_id.clone(), seen.view(&primary).unwrap());
    let (my_id, epoch) = (mine.my_id.clone(), mine.my_epoch);
    // All but the primary itself show the other one in its place.
    let addresses: Vec<Address> = seen.nodes.keys().filter(|a| **a != primary).cloned().collect();
    let show = |seen: &mut Observation, failed: bool| {
        for address in &addresses {
            change(seen, address, |r| {
                let peers = &mut r.cluster.as_mut().unwrap().peers;
                let taken = std::mem::take(&mut peers.get_mut(&my_id).unwrap().slots);
                let peer = peers.get_mut(&id).unwrap();
                peer.slots = peer.slots.union(&taken);
                (peer.role, peer.primary, peer.epoch, peer.failed) =
                    (Role::Primary, None, epoch + 3, failed);
            });
        }
    };
    show(&mut seen, false);
    let silence = Silence::refused(chrono::DateTime::UNIX_EPOCH);
    seen.nodes.insert(other.clone(), Sighting::Silent(silence));
    let terms = Terms::default();
    let bumps = |seen: &Observation| {
        let question = ask(&now, seen, &terms);
        stages::primaries::raise_epochs(&situation::Situation::new(&question)).unwrap().len()
    };
    assert_eq!(bumps(&seen), 0);
    let addresses: Vec<Address> =
        addresses.iter().filter(|a| seen.report(a).is_some()).cloned().collect();
    for address in &addresses {
        change(&mut seen, address, |r| {
            r.cluster.as_mut().unwrap().peers.get_mut(&id).unwrap().failed = true;
        });
    }
    assert_eq!(bumps(&seen), 1);
}

#[test]
fn the_memory_of_a_node_that_is_down_is_kept_for_it() {
    let on_one_host = |n| NodeSpec { host: Some("one".to_owned()), ..node(n, "a") };
    let (now, mut seen) = made(&spec(3, 0, (0..3).map(on_one_host).collect()), 1);
    for member in now.layout.members() {
        change(&mut seen, member, |report| report.statistics.machine_bytes = 1000 << 20);
    }
    let remedy =
        |seen: &_| found(Rule::UnlimitedMemory, &now, seen).unwrap().remove(0).remedy.in_full();
    assert!(remedy(&seen).contains("each 200 MiB"), "{}", remedy(&seen));
    *seen.nodes.values_mut().next().unwrap() = Sighting::Unknown;
    assert!(remedy(&seen).contains("each 200 MiB"), "{}", remedy(&seen));
}

#[test]
fn a_node_that_all_know_and_that_knows_nobody_is_introduced_again() {
    let (now, seen) = made(&spec(3, 1, (0..6).map(|n| node(n, "a")).collect()), 0);
    let terms = Terms::default();
    for member in now.layout.members() {
        let mut seen = seen.clone();
        let view = seen.view_mut(member).unwrap();
        let id = view.my_id.clone();
        view.peers.retain(|other, _| *other == id);
        let steps = forecast(&ask(&now, &seen, &terms)).steps;
        assert_eq!(steps.first().map(|step| step.step.kind()), Some("meet"), "{member}");
    }
}
