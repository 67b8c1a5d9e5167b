//! A shard has no primary that answers properly. If the nodes elect another, this soon passes.
//!
//! This file detects and describes the fault. `advice.rs` chooses the advice, and `lost_primary.rs`
//! has the advice for a primary that has to be restarted or replaced.

mod advice;
mod lost_primary;

use self::advice::{choose, reaches_nobody};
use self::lost_primary::missing_votes;
use crate::Timestamp;
use crate::diagnosis::common::moved_members::record_move;
use crate::diagnosis::prelude::*;
use crate::model::{Shard, Topology};
use crate::observed::cluster::identity_at;
use crate::observed::cluster::moved_nodes::{has_displaced, moved_for_good, present_address};
use crate::observed::sentinels::{SentinelGroup, promoted_stranger};
use crate::observed::single_shard;
use crate::observed::topology_state::{gave_slots_away, is_slotless, is_taken_over};
use crate::observed::{Peer, Primary, Sighting, Why};

const NO_WRITES: &str = "nobody takes its writes";

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Evidence { wanted, seen, shards, .. } = evidence;
    let without = |state: &&ShardState| match &state.primary {
        Primary::Settled(primary) => seen.report(primary).is_none(),
        // Rival primaries are either transient or reported by `split_brain`.
        Primary::Contested(_) => false,
        Primary::None => !(evidence.plan_active && is_new(state, seen)),
    };
    let without = shards.iter().filter(without);
    Some(without.map(|state| finding(wanted, state, seen, evidence.now)).collect())
}

/// Whether a cluster shard is not formed yet: no member has slots or keys, or has lost them.
fn is_new(state: &ShardState, seen: &Observation) -> bool {
    let is_unused = |node: &Address| {
        let has_no_slots = seen.view(node).is_some_and(|view| view.my_slots().is_empty());
        has_no_slots
            && !single_shard::is_emptied(node, seen)
            && seen.report(node).is_some_and(|report| report.keys == 0)
    };
    state.shard.members.iter().all(is_unused)
}

/// A cluster node outside the topology that owns the shard's slots, and has a member as replica.
fn elected_stranger<'a>(state: &ShardState, seen: &'a Observation) -> Option<&'a Address> {
    state.shard.members.iter().find_map(|member| {
        let view = seen.report(member).filter(|r| r.replication.link_up)?.cluster.as_ref()?;
        let id = view.me()?.primary.as_ref()?;
        let peer = view.peers.get(id).filter(|peer| !peer.failed && peer.slots == state.slots)?;
        // A member that has moved to another address is no stranger.
        let is_another = |node| identity_at(node, seen).is_some_and(|own| own != id);
        let is_no_member = || state.shard.members.iter().all(is_another);
        peer.address.as_ref().filter(|node| !seen.nodes.contains_key(*node) && is_no_member())
    })
}

/// A node that was removed while it was dead, rejoined by itself (as on Valkey), and was elected.
fn elected_former_member<'a>(
    want: &Topology,
    state: &'a ShardState,
    seen: &Observation,
) -> Option<&'a Address> {
    let node = state.led_last().filter(|node| !want.layout.members().contains(node))?;
    let was_removed = seen.marks_on(node).any(|mark| mark.what.identity().is_some());
    (was_removed && seen.view(node)?.my_slots() == state.slots).then_some(node)
}

/// The live cluster node with exactly this shard's slots, if a member of the shard has left its address; and what to do.
fn owner_after_moves<'a>(
    want: &Topology,
    state: &ShardState,
    seen: &'a Observation,
) -> Option<(&'a Address, Remedy)> {
    // After a displacement, other nodes may answer at all addresses of this shard.
    let is_displaced = has_displaced(&moved_for_good(&want.layout, seen), seen);
    let others = want.layout.members().into_iter().filter(|_| is_displaced);
    let mut members = state.shard.members.iter().chain(others);
    let remedy = members.find_map(|node| record_move(node, &want.layout, seen))?;
    let has_slots = |peer: &Peer| !peer.slots.is_empty() && peer.slots == state.slots;
    let (id, _) = seen.gossip().find(|(_, peer)| has_slots(peer) && peer.linked && !peer.failed)?;
    let owner = present_address(id, seen).filter(|owner| !seen.sighting(owner).is_mute())?;
    Some((owner, remedy))
}

fn finding(want: &Topology, state: &ShardState, seen: &Observation, now: Timestamp) -> Finding {
    let shard = &state.shard;
    let members: Vec<String> = shard.members.iter().map(|m| describe_member(m, seen)).collect();
    let subject = Subject { node: None, shard: Some(shard.id) };
    let evidence = json!({ "shard": shard.id, "members": members });
    let named = promoted_stranger(&shard.members, seen).map(|node| (node, "The Sentinels name"));
    let elected = || {
        let is_stranger =
            |node: &&Address| moved_for_good(&want.layout, seen).values().all(|to| to != *node);
        elected_stranger(state, seen)
            .filter(is_stranger)
            .or_else(|| elected_former_member(want, state, seen))
            .map(|node| (node, "The cluster has"))
    };
    let finding = |severity, title, then: &str, remedy| {
        let detail = format!("{}; {then}", members.join("; "));
        Finding {
            severity,
            title,
            detail,
            evidence: evidence.clone(),
            subject: subject.clone(),
            remedy,
        }
    };
    let index = shard.index;
    if let Some((node, says)) = named.or_else(elected) {
        let remedy = remedy![
            "Do not stop or empty {node}: the members replicate whatever it holds. If it was no replica of this shard before, it may lack the data: check that, and keep the snapshots of the members.",
            "This plan makes it a member." => plan("accept_drift"),
            "A repair then gives it the settings and users of the spec. If it is to go, have a failover and remove it afterwards." => ask("repair"),
        ];
        let title = format!("{says} {node} as primary, which is no member");
        return finding(Severity::Critical, title, "Reeve does not look after it", remedy);
    }
    if let Some((node, remedy)) = owner_after_moves(want, state, seen) {
        let title = format!("Nodes run at other addresses, and {node} leads shard {index}");
        return finding(Severity::Critical, title, "clients may be served all the same", remedy);
    }
    // If nodes have only swapped addresses, there are still as many serving primaries as shards.
    let primaries = seen.reports().filter(|(_, report)| report.serves()).count();
    if gave_slots_away(shard, &state.slots, seen) && primaries < want.layout.shards().len() {
        let title = format!("Other shards serve the slots of shard {index}");
        let remedy = after_giving_slots_away(shard, primaries, seen);
        return finding(Severity::Warning, title, "clients are sent to those shards", remedy);
    }
    if is_slotless(state, seen) && !state.silent.is_empty() {
        let title = format!("Shard {index}, which has no slots, has no primary that answers");
        let remedy = remedy![
            "Start its nodes again.",
            "Or take the shard out." => Means::Template(json!({ "kind": "remove_shard", "shard": index.to_string() })),
        ];
        return finding(Severity::Warning, title, "other shards serve all clients", remedy);
    }
    let lacks_votes = |node: &Address| missing_votes(node, seen).is_some();
    let has_lost_majority = seen.nodes.keys().any(lacks_votes)
        && seen.nodes.keys().all(|node| lacks_votes(node) || seen.view(node).is_none());
    let last_move = last_known_move(want, seen);
    let unseen = state.service.unseen_primary.as_ref();
    let (title, then) = match unseen {
        Some(primary) => (
            format!("Reeve cannot ask {primary}, the primary of shard {}", shard.index),
            "it may take writes all the same",
        ),
        None => (
            match has_lost_majority {
                true => format!(
                    "The cluster has lost its majority, and shard {index} has no primary that answers"
                ),
                false => format!("Shard {index} has no primary that answers"),
            },
            match state.why {
                Why::ClaimantHasOtherData => {
                    "the node that takes writes has other data than the last primary"
                }
                _ if single_shard::deposed_leader(shard, seen).is_some() => {
                    "only a former primary takes writes, with old data"
                }
                _ if SentinelGroup::of(want).is_some_and(|g| g.named_outsider(seen).is_some()) => {
                    "the Sentinels send clients to a node that is no member"
                }
                _ if reaches_nobody(seen) || is_locked_out(shard, seen) || last_move.is_some() => {
                    "Reeve cannot tell whether clients are served"
                }
                _ if is_taken_over(state, seen) => "nodes outside of the shard serve its slots",
                _ => NO_WRITES,
            },
        ),
    };
    // Clients are served, as far as Reeve can tell.
    let harmless = unseen.is_some() && !state.service.is_limited();
    let severity = if harmless { Severity::Warning } else { Severity::Critical };
    let moved = last_move.map(|own| own + remedy!["If it is down there too, go on."]);
    let mut found =
        finding(severity, title, then, choose(want, state, seen, now).only_after(moved));
    if then == NO_WRITES {
        found.evidence["writes"] = json!("none");
    }
    found
}

/// What to do if no node answers, but one had moved before. The others may have followed it.
fn last_known_move(want: &Topology, seen: &Observation) -> Option<Remedy> {
    if seen.reports().next().is_some() {
        return None;
    }
    want.layout.members().into_iter().find_map(|node| record_move(node, &want.layout, seen))
}

/// The remedy for a shard whose slots other shards serve. `primaries` is how many of those are left.
fn after_giving_slots_away(shard: &Shard, primaries: usize, seen: &Observation) -> Remedy {
    let first = match primaries < 3 {
        true => remedy![
            "Bring the shard back: the primaries that are left are too few to replace one that fails."
        ],
        false => {
            remedy!["If somebody moved the slots on purpose, this plan drops the shard from the topology and changes no node." => plan("accept_drift")]
        }
    };
    // A replica that kept its keys would resume from an emptied primary, and go on serving the old values.
    first
        + remedy![
            "If a plan that was to add the shard broke off, retry or revert that one. If `lost_data` is open, follow that first.",
            "To form the shard again, empty all of its nodes." => empty(&shard.members, Some("CLUSTER RESET"), None, seen),
            "Then ask for repair." => ask("repair"),
        ]
}

/// Whether Reeve reads no member, although one that could be the primary is running.
fn is_locked_out(shard: &Shard, seen: &Observation) -> bool {
    shard.members.iter().all(|node| seen.report(node).is_none())
        && shard.members.iter().any(|node| seen.sighting(node).locks_reeve_out())
}

/// A human-readable summary of a member's state.
fn describe_member(node: &Address, seen: &Observation) -> String {
    let report = match seen.sighting(node) {
        Sighting::Silent(silence) if silence.is_answer() => {
            return format!("{node} answers with an error ({})", silence.answer());
        }
        Sighting::Silent(silence) => {
            return format!("{node} does not answer ({})", silence.message);
        }
        Sighting::Unknown => return format!("{node} was not seen yet"),
        Sighting::Seen(report) => report,
    };
    match (&report.role, &report.replication.primary) {
        _ if report.loading => format!("{node} loads its data"),
        (Role::Replica, Some(primary)) if report.replication.link_up => {
            format!("{node} follows {primary}")
        }
        (Role::Replica, Some(primary)) => {
            format!("{node} waits for {primary}, with {}", count(report.keys, "key"))
        }
        (Role::Replica, None) => format!("{node} is a replica of nobody"),
        _ if seen.marks_on(node).any(|mark| mark.what.identity().is_some()) => {
            format!(
                "{node} was started again without its `nodes.conf`, and is another node to the cluster"
            )
        }
        (Role::Primary, _) if !report.cluster_enabled => {
            let is_followed = seen.reports().any(|(_, other)| seen.is_followed(node, other));
            let alone = if is_followed { "" } else { " that no member follows" };
            format!("{node} is a primary{alone}, with {}", count(report.keys, "key"))
        }
        (Role::Primary | Role::Sentinel, _) => format!("{node} has no slots"),
    }
}
