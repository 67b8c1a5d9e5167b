//! Warnings about ambiguities in an adopted cluster, and how they were resolved.

use std::collections::{BTreeMap, BTreeSet};

use super::membership::Membership;
use super::owners::Parts;
use crate::model::text::with_commas;
use crate::model::{SlotSet, Warning};
use crate::observed::{Observation, Role};
use crate::operations::layouts::Row;

/// The input that warnings are derived from.
pub(crate) struct Facts<'a> {
    pub membership: &'a Membership<'a>,
    pub parts: &'a Parts<'a>,
    pub shards: &'a [Row],
    /// Unassigned slots, by the index of the shard that they were given to.
    pub given: &'a BTreeMap<usize, SlotSet>,
    pub seen: &'a Observation,
}

pub(crate) fn warnings(facts: &Facts) -> Vec<Warning> {
    let silent =
        facts.membership.known_nodes.iter().filter(|p| p.answer.is_none()).map(|known_node| {
            let message = format!(
                "{} does not answer, and was taken for what the others say of it",
                known_node.address
            );
            Warning::new("node_silent", message)
        });
    let mut all: Vec<Warning> = silent.collect();
    all.extend(acquaintance(facts));
    all.extend(slots(facts));
    all.extend(parts(facts));
    all.extend(lone_primaries(facts.shards));
    all
}

/// Warns of shards without a replica beside shards that have one. Adoption records that as wanted, so it is no drift.
fn lone_primaries(shards: &[Row]) -> impl Iterator<Item = Warning> {
    let has_replicas = shards.iter().any(|(shard, _)| shard.members.len() > 1);
    let lone = shards.iter().filter(move |(shard, _)| has_replicas && shard.members.len() == 1);
    lone.map(|(shard, _)| {
        let message = format!(
            "shard {} has no replica, unlike others, and no repair gives it one: ask for add_replica",
            shard.index
        );
        Warning::new("no_replica", message)
    })
}

/// Warns of inconsistencies in which nodes know each other.
fn acquaintance(facts: &Facts) -> Vec<Warning> {
    let Facts { membership, seen, .. } = facts;
    let mut all = Vec::new();
    for id in &membership.nameless {
        all.push(Warning::new(
            "node_without_address",
            format!("nodes know {id}, but no address of it: it was left out; if it is gone, CLUSTER FORGET it on every node"),
        ));
    }
    for address in &membership.outsiders {
        all.push(Warning::new(
            "node_outside",
            format!("nodes know {address}, which answers and knows none of them: it was left out; if it is not to come back, CLUSTER FORGET it on every node"),
        ));
    }
    for (id, address) in &membership.ghosts {
        all.push(Warning::new(
            "node_replaced",
            format!("nodes still know {id} at {address}, where another node is now: it was left out; CLUSTER FORGET it on every node"),
        ));
    }
    for known_node in membership.known_nodes.iter().filter(|p| p.answer.is_none()) {
        if let Some(now) = seen.view(known_node.address).map(|v| &v.my_id) {
            all.push(Warning::new(
                "node_replaced",
                format!(
                    "nodes know {} as {}, but it is {now} by now and none of them knows that: it was taken for what it was",
                    known_node.address, known_node.id
                ),
            ));
        }
    }
    for address in &membership.greeting {
        all.push(Warning::new(
            "node_in_handshake",
            format!("{address} was introduced to a node and is not known yet: it was left out"),
        ));
    }
    all
}

/// Warns of slots that are unassigned, contested, migrating or without a reachable primary.
fn slots(facts: &Facts) -> Vec<Warning> {
    let mut all = Vec::new();
    for (i, slots) in facts.given {
        all.push(Warning::new(
            "slots_uncovered",
            format!(
                "nobody serves slots {}: they were given to shard {i}, and a repair would assign them to its primary", slots.abridged()
            ),
        ));
    }
    for (node, slots) in &facts.parts.overruled {
        all.push(Warning::new(
            "slots_contested",
            format!("{node} claims slots {slots}, which others claim with a higher epoch: they count for those"),
        ));
    }
    for known_node in &facts.membership.known_nodes {
        let open = known_node.answer.map(|(_, v)| v.open.as_slice()).unwrap_or_default();
        if !open.is_empty() {
            all.push(Warning::new(
                "slots_open",
                format!(
                    "{} has slots half-way to or from other nodes ({}): they count for whoever owns them now",
                    known_node.address,
                    with_commas(open.iter().map(|o| o.slot).collect::<BTreeSet<_>>())
                ),
            ));
        }
    }
    for (owner, (shard, slots)) in facts.parts.owners.iter().zip(facts.shards) {
        if !owner.answers {
            all.push(Warning::new(
                "shard_without_primary",
                format!(
                    "shard {} has no primary that answers: {} is the last that was known, and slots {slots} stay with its shard",
                    shard.index, owner.node
                ),
            ));
        }
    }
    all
}

/// Warns of nodes whose shard is unclear.
fn parts(facts: &Facts) -> Vec<Warning> {
    let mut all = Vec::new();
    for known_node in &facts.parts.idle {
        let address = known_node.address;
        let keys = known_node.answer.map_or(0, |(report, _)| report.keys);
        let message = match known_node.answer.map(|(report, _)| report.role) {
            Some(Role::Replica) => format!(
                "{address} follows nobody who serves slots: it is a spare in the spec, though the cluster has it for a replica; make it a primary's replica (CLUSTER REPLICATE) or take it out of the cluster"
            ),
            Some(Role::Primary | Role::Sentinel) | None if keys > 0 => format!(
                "{address} is a primary without slots and holds {keys} keys that nobody can reach: it is a spare in the spec"
            ),
            Some(Role::Primary | Role::Sentinel) | None => {
                format!("{address} is a primary without slots and keys: it is a spare in the spec")
            }
        };
        all.push(Warning::new("primary_without_slots", message));
    }
    for (node, home) in &facts.parts.lost {
        let message = match home {
            Some(primary) => format!(
                "{node} does not answer, serves no slots and follows nobody who does: it was counted to the shard of {primary}, which lacks a member"
            ),
            None => format!(
                "{node} does not answer, serves no slots and follows nobody who does: it is a spare in the spec"
            ),
        };
        all.push(Warning::new("part_unknown", message));
    }
    all
}
