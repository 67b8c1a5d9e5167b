//! A primary restarted without its keys, as happens without persistence. A replica that still has
//! them must be promoted before it syncs from the empty primary.

use std::collections::BTreeMap;

use crate::diagnosis::common::restoring::restore;
use crate::diagnosis::prelude::*;
use crate::model::Shard;
use crate::observed::cluster::{is_alone_with_more, slots_of};
use crate::observed::ledger::emptied_primaries::snapshot_owner;
use crate::observed::ledger::key_counts::are_any_missing;
use crate::observed::ledger::only_copies::{has_never_copied, is_only_copy};
use crate::observed::moved_names::hears_former_server;
use crate::observed::replicas::candidates::with_newest_data;
use crate::observed::replicas::divergence::is_forked;
use crate::observed::replicas::foreign_copies::is_foreign_copy;
use crate::observed::single_shard::outlasts_emptied_successor;
use crate::observed::{EmptiedMark, Mark};

/// A single look cannot show the loss, so this relies on the mark set when the node came back.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Evidence { shards, seen, .. } = evidence;
    Some(shards.iter().flat_map(|state| in_shard(state, seen)).collect())
}

fn in_shard(state: &ShardState, seen: &Observation) -> Vec<Finding> {
    let shard = &state.shard;
    let returned = returned_with_data(shard, seen);
    // If another member is a primary with data, the emptied node only has to become its replica; no
    // failover is needed. A former primary, however, does not lead by itself.
    let is_alone = |mark: &&Mark| {
        let leads = |r: &Report| r.role == Role::Primary && r.keys > 0;
        let others = shard.members.iter().filter(|member| **member != mark.node);
        let others = others.filter(|other| !is_alone_with_more(other, &mark.node, seen));
        match returned {
            Some(returned) => mark.node != *returned,
            None => !others.filter_map(|other| seen.report(other)).any(leads),
        }
    };
    let marks = seen.marks.iter().filter(|mark| shard.members.contains(&mark.node));
    // After a failover to a replica that had copied the emptiness, a backup belongs on that one: the former primary would
    // be made to copy it.
    let successor = state.primary.settled().filter(|_| returned.is_none());
    let emptied = marks.filter(is_alone).filter_map(|m| {
        let mark = m.what.emptied()?;
        let stays = mark.retired || seen.report(&m.node).is_some_and(Report::serves);
        Some((successor.filter(|_| !stays).unwrap_or(&m.node), mark))
    });
    let emptied: BTreeMap<&Address, &EmptiedMark> = emptied.collect();
    let finding = |(node, mark): (&Address, &EmptiedMark)| match mark.retired {
        true => retired(shard, node, mark),
        false => finding(shard, node, mark, seen),
    };
    emptied.into_iter().map(finding).collect()
}

fn retired(shard: &Shard, node: &Address, mark: &EmptiedMark) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} looks as if it was removed from this deployment"),
        detail: format!(
            "Without a restart it has left replication and lost its {}, as happens if it was replaced after the backup that Reeve's database was restored from. Reeve sends no clients there",
            count(mark.keys, "key")
        ),
        evidence: json!({
            "node": node, "run_id": mark.run_id, "keys_before": mark.keys,
            "offset_before": mark.offset, "nodes_with_keys": [],
        }),
        subject: Subject { node: Some(node.clone()), shard: Some(shard.id) },
        remedy: remedy![
            "Delete the topology without touching its nodes (`reeve forget`), and adopt its present primary. Do the same if that is {node} after all.",
        ],
    }
}

/// A former primary that Reeve does not demote, since it has data that its emptied successor has lost.
pub(super) fn returned_with_data<'a>(shard: &'a Shard, seen: &Observation) -> Option<&'a Address> {
    shard.members.iter().find(|member| outlasts_emptied_successor(member, seen))
}

pub(super) fn choice_of_data(returned: &Address, emptied: &Address) -> Remedy {
    remedy![
        "Decide whose data counts, that of {returned} or that of {emptied}; Reeve does not.",
        "To go on with the keys of {returned}, and lose what {emptied} has taken since, force a failover." => force(returned),
        "To give them up, ask for repair and accept discard:{returned}." => ask("repair"),
    ]
}

/// Promotes the replica that has the keys, and names what that costs if the emptied primary has keys again.
fn take_over(holder: &Address, node: &Address, seen: &Observation) -> Remedy {
    let first = format!("Have {holder} take over before it syncs from {node}.");
    let Some(own) = seen.report(node).filter(|own| own.keys > 0) else {
        return remedy!["{first}" => force(holder)];
    };
    let keys = count(own.keys, "key");
    remedy![
        "{first} That loses the {keys} that {node} has now." => force(holder),
        "To keep those instead, save the keys of {holder} before it connects." => send(holder, "--rdb FILE"),
    ]
}

fn finding(shard: &Shard, node: &Address, mark: &EmptiedMark, seen: &Observation) -> Finding {
    let copied = |r: &Report| {
        // One that has restarted since its copy no longer shows it.
        let may_have = |p: &Report| {
            !p.shares(&r.replication.replid)
                && !has_never_copied(r, p)
                && !are_any_missing(r.keys, p.keys)
        };
        seen.report(node).is_some_and(|p| !is_forked(r, p) || may_have(p))
    };
    let has_old_keys = |member: &&Address| {
        let replica = seen.report(member).filter(|r| r.role == Role::Replica && r.keys > 0);
        replica.is_some_and(|r| !copied(r) || is_only_copy(member, seen))
            && !is_foreign_copy(member, seen)
    };
    let full: Vec<&Address> = shard.members.iter().filter(has_old_keys).collect();
    let newest = with_newest_data(full.iter().copied(), seen);
    let alone = shard.members.iter().find(|member| is_alone_with_more(member, node, seen));
    let (still, remedy) = match (returned_with_data(shard, seen), newest, alone) {
        (Some(returned), ..) => (
            format!("the former primary {returned} is back with data from before"),
            choice_of_data(returned, node),
        ),
        (None, Some(newest), _) => {
            (format!("{newest} still holds keys"), take_over(&newest, node, seen))
        }
        (None, None, Some(alone)) => (
            format!("{alone} runs outside of the cluster with more"),
            remedy![
                "Save the keys of {alone}, and write those that are missing to the cluster." => send(alone, "--rdb FILE"),
                "Only then ask for repair, which empties it." => ask("repair"),
            ],
        ),
        (None, None, None) => (
            match shard
                .members
                .iter()
                .find(|member| *member != node && seen.report(member).is_none())
            {
                Some(silent) => format!(
                    "{silent} does not answer, and its files may have them until it is started"
                ),
                None => "no replica has them any more".to_owned(),
            },
            await_replica(node, shard, seen).unwrap_or_else(|| restore_from_files(node, seen)),
        ),
    };
    let is_left = |member| hears_former_server(member, node, seen);
    let remedy = remedy.only_after(shard.members.iter().any(is_left).then(|| remedy![
        "Its name may have moved while the former server still runs: follow the finding `moved_name` if that is open."
    ]));
    let cause = snapshot_owner(node, shard, seen).map(|owner| {
        format!(
            ". It was started from the snapshot of {owner}, of another shard: give each server a `dir` and a `dbfilename` of its own"
        )
    });
    Finding {
        severity: Severity::Critical,
        title: format!("{node} is primary without the {} keys that its shard had", mark.keys),
        detail: format!(
            "{node} was restarted or promoted with none, or few, of the {} keys that the primary before had at offset {}; {still}{}",
            mark.keys,
            mark.offset,
            cause.unwrap_or_default()
        ),
        evidence: json!({
            "node": node, "run_id": mark.run_id, "keys_before": mark.keys,
            "offset_before": mark.offset, "nodes_with_keys": full,
        }),
        subject: Subject { node: Some(node.clone()), shard: Some(shard.id) },
        remedy,
    }
}

/// Advice if the cluster still waits for the former id of `node`, so that a replica which is down can take over.
fn await_replica(node: &Address, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let mut former = seen.marks_on(node).filter_map(|mark| mark.what.identity());
    let mut replicas = shard.members.iter().filter(|member| *member != node).peekable();
    let is_awaited = former.any(|id| !slots_of(id, seen).is_empty())
        && replicas.peek().is_some()
        && replicas.all(|member| seen.sighting(member).is_mute());
    is_awaited.then(|| {
        remedy!["Follow the finding `no_primary`. Start no replica while {node} runs without its keys: it would replicate that."]
    })
}

/// Advice if no running node has the keys.
fn restore_from_files(node: &Address, seen: &Observation) -> Remedy {
    let identity = seen.view(node).map(|view| match view.my_slots().is_empty() {
        false => remedy!["Keep the `nodes.conf` that each node has now."],
        true => remedy![
            "{node} needs its former `nodes.conf` too, and a repair afterwards. If that file is lost, follow `no_primary` before you stop any node, and restore to the new primary instead."
        ],
    });
    remedy![
        "Copy the files in the data directories of all nodes of the shard to another place first: a server that saves or stops writes over them." => send(node, "CONFIG GET dir"),
        "If {node} was only started with another `dir` or without its volume, the data is still there: copy that too. If the keys are not needed, mute this.",
    ] + identity
        + restore(
            "To restore it from those files or the last whole snapshot",
            node,
            seen.view(node).is_some(),
        )
}
