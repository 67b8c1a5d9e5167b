//! Every shard has a primary, yet some primaries report the cluster as down: they cannot reach a
//! slot's owner, or most other primaries. Or nodes redirect clients to an owner whose address they
//! have lost, or to the former target of a move. `no_primary` and `unassigned_slots` report the simpler causes.

use crate::diagnosis::prelude::*;
use crate::observed::cluster::served;
use crate::observed::cluster::stranded_slots::StrandedSlots;
use crate::observed::topology_state::is_uncovered;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    if is_uncovered(evidence.shards, evidence.seen) {
        let failed = replaced_primary(evidence).or_else(|| failed_outsider(evidence));
        return Some(failed.into_iter().collect());
    }
    let down = evidence
        .with_primary()
        .filter(|(_, _, report)| report.cluster.as_ref().is_some_and(|view| !view.state_ok));
    let down: Vec<String> = down.map(|(_, primary, _)| primary.to_string()).collect();
    let down = (!down.is_empty()).then(|| finding(&down));
    Some(down.or_else(|| misdirected(evidence)).into_iter().collect())
}

/// A shard has failed over, but its dead primary still owns some slots.
fn replaced_primary(evidence: &Evidence<'_>) -> Option<Finding> {
    let stranded = StrandedSlots::all(evidence.shards, evidence.seen).next()?;
    let StrandedSlots { dead, primary, slots } = &stranded;
    let remedy = match stranded.has_heir(evidence.seen) {
        true => remedy![
            "Check that {primary} has replicated the keys of these slots (CLUSTER COUNTKEYSINSLOT). If not, start {dead} again with its files.",
            "Otherwise this plan has {primary} serve the slots; whatever only {dead} has is lost." => plan("repair"),
        ],
        false => remedy![
            "Start {dead} again with its files: {primary} serves fewer slots, and may lack the keys.",
            "Then ask for repair." => ask("repair"),
        ],
    };
    Some(Finding {
        severity: Severity::Critical,
        title: format!("{dead} owns slots and has failed"),
        detail: format!("{primary} leads its shard now, but nobody serves its slots {slots}"),
        evidence: json!({ "node": dead, "slots": slots.to_string() }),
        subject: Subject::default(),
        remedy,
    })
}

/// A node outside the topology owns slots and has failed. No other rule reports that, since every
/// shard has a primary.
fn failed_outsider(evidence: &Evidence<'_>) -> Option<Finding> {
    let Evidence { seen, shards, .. } = *evidence;
    if evidence.with_primary().count() < shards.len() {
        return None;
    }
    let served = served(seen);
    let (node, slots) = seen.gossip().filter(|(_, peer)| peer.failed).find_map(|(_, peer)| {
        let node = peer.address.as_ref().filter(|node| !seen.nodes.contains_key(*node))?;
        Some((node, peer.slots.difference(&served))).filter(|(_, slots)| !slots.is_empty())
    })?;
    Some(Finding {
        severity: Severity::Critical,
        title: format!("{node} owns slots and has failed"),
        detail: format!(
            "{node} is no member of this topology, and nobody serves its slots {slots}"
        ),
        evidence: json!({ "node": node, "slots": slots.to_string() }),
        subject: Subject::default(),
        remedy: remedy![
            "Start {node} again with its files, or promote its replica (CLUSTER FAILOVER FORCE), which loses what that had not replicated.",
            "Then take it into the topology." => ask("accept_drift"),
            "If its keys are lost for good, send CLUSTER FORGET with its id to every node within a minute, and ask for a repair." => ask("repair"),
        ],
    })
}

/// A shard's primary is up, but redirects lead clients nowhere: `MOVED` without an address, or `ASK` to a node that is dead
/// or a replica.
fn misdirected(evidence: &Evidence<'_>) -> Option<Finding> {
    let repair = |text: &str| remedy!["{text}" => plan("repair")];
    let lacks_address =
        evidence.with_primary().find(|(state, ..)| state.service.error.as_deref() == Some("MOVED"));
    let is_stuck = || evidence.with_primary().find(|(state, ..)| state.service.has_stuck_slot());
    let (state, primary, _) = lacks_address.or_else(is_stuck)?;
    let index = state.shard.index;
    let (title, remedy) = if state.service.has_stuck_slot() {
        let remedy = match evidence.plan_active {
            true => Remedy::by_hand(
                "Resume the paused plan if it moves these slots. Otherwise end it, and ask for a repair.",
            ),
            false => repair(
                "A repair closes the slot, together with the successor of that node, which has the moved keys.",
            ),
        };
        (format!("A slot of shard {index} is stuck half-way"), remedy)
    } else {
        let remedy = repair(
            "A repair has the nodes forget ids that are gone, and introduces them to each other. Meanwhile they may answer CLUSTERDOWN for a few seconds.",
        );
        (format!("Clients are not sent to the primary of shard {index}"), remedy)
    };
    Some(Finding {
        severity: Severity::Critical,
        title,
        detail: state.service.reason.clone()?,
        evidence: json!({ "primaries": [primary] }),
        subject: Subject::default(),
        remedy,
    })
}

fn finding(primaries: &[String]) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: "Primaries say that the cluster is down".to_owned(),
        detail: format!(
            "Clients get CLUSTERDOWN from {}, although every shard has a primary that answers",
            list(primaries)
        ),
        evidence: json!({ "primaries": primaries }),
        subject: Subject::default(),
        remedy: remedy![
            "A repair closes slots that are half-way, and introduces nodes that have lost each other." => plan("repair"),
            "If it has nothing to do, mend the network between the nodes.",
        ],
    }
}
