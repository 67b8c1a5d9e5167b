//! Two nodes of a non-cluster shard accept writes. In a cluster the higher epoch resolves that;
//! here no quorum prevents it, and a person has to decide which data to keep.

use std::collections::BTreeSet;

use super::emptied_primary::{choice_of_data, returned_with_data};
use crate::diagnosis::common::promotion::unwatch;
use crate::diagnosis::prelude::*;
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::ledger::key_counts::{are_any_missing, are_most_missing};
use crate::observed::nodes::refused_writes::{cannot_save, lacks_replicas};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;
use crate::observed::single_shard::fences::is_fenced;
use crate::observed::single_shard::last_primary::unreplaced;
use crate::observed::single_shard::{
    AnotherServer, RivalPrimary, another_server, deposition, has_served_alone, is_deposed_in_backup,
};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let shards = evidence.shards.iter();
    let group = SentinelGroup::of(evidence.wanted);
    Some(shards.filter_map(|shard| finding(shard, group.as_ref(), evidence.seen)).collect())
}

fn finding(
    state: &ShardState,
    group: Option<&SentinelGroup>,
    seen: &Observation,
) -> Option<Finding> {
    let ShardState { shard, rivals, .. } = state;
    // Prefer the rival with the most data over one that came back empty.
    let fullest = rivals.iter().max_by_key(|rival| {
        let report = seen.report(&rival.node);
        let is_old =
            seen.ledger.last_primary.as_ref().is_some_and(|last| last.is_ahead_of(&rival.node));
        report.map(|r| (r.keys, !is_old, r.replication.replicas.len(), r.replication.offset))
    })?;
    let names: Vec<String> = rivals.iter().map(|rival| rival.node.to_string()).collect();
    let details: Vec<String> = rivals.iter().map(RivalPrimary::to_string).collect();
    let nodes = || rivals.iter().map(|rival| &rival.node);
    let mut remedy = match group {
        Some(group) => under_sentinels(group, state, fullest, seen),
        None => without_sentinels(state, &fullest.node, seen),
    };
    let is_to_follow = |node: &&Address| state.primary.settled() != Some(*node);
    let is_full = |own: &Report| !own.memory.evicts && own.memory.fills(own.memory.max_bytes);
    let full = nodes().filter(is_to_follow).find(|node| seen.report(node).is_some_and(is_full));
    remedy = remedy + full.filter(|_| group.is_some()).map(|node| remedy![
        "While {node} is over its `maxmemory`, it refuses the Sentinels' commands, though not your own REPLICAOF."
    ]);
    let mut others = nodes().filter(is_to_follow);
    let unsaved = others.find(|node| seen.report(node).and_then(cannot_save).is_some());
    remedy = remedy.only_after(unsaved.map(|node| remedy![
        "{node} cannot save, and refuses writes for as long. Mend that first (see `failed_persistence`): as a replica it may crash at the first write."
    ]));
    let refuses_writes = |node| seen.report(node).and_then(lacks_replicas).is_some();
    let do_all_write = unsaved.is_none() && !nodes().any(refuses_writes);
    let what = if do_all_write { "take writes" } else { "are primaries" };
    Some(Finding {
        severity: Severity::Critical,
        title: format!("{} {what} at the same time", names.join(" and ")),
        detail: details.join("; "),
        evidence: json!({ "claims": rivals }),
        subject: Subject { node: None, shard: Some(shard.id) },
        remedy,
    })
}

fn under_sentinels(
    group: &SentinelGroup,
    state: &ShardState,
    fullest: &RivalPrimary,
    seen: &Observation,
) -> Remedy {
    let (rivals, node) = (&state.rivals, &fullest.node);
    let are_listed = rivals.iter().all(|rival| is_listed(rival, state, seen));
    let overrule = || {
        unwatch("Have the Sentinels forget the primary.", group, seen)
            + remedy![
                "Have the other nodes follow the one that you keep (REPLICAOF); what only they have is lost.",
                "Ask for repair." => ask("repair"),
            ]
    };
    // Keeps the Sentinels from wiping the node that has the data.
    let rescue = |named: &Address| {
        let keys = count(fullest.keys, "key");
        remedy![
            "{node} holds {keys}, more than {named}, and loses them within about ten seconds, when the Sentinels make it a replica. If they count, stop it now and copy its files." => send(node, "SHUTDOWN SAVE")
        ] + unwatch("Then have the Sentinels forget the primary.", group, seen)
            + remedy![
                "Start {node}, and have the other nodes follow it (REPLICAOF); what only {named} has is lost.",
                "Ask for repair." => ask("repair"),
            ]
    };
    let demotion = about_to_be_demoted(rivals, seen);
    match state.primary.settled() {
        Some(named) if are_listed && is_being_replaced(named, seen) => remedy![
            "The Sentinels seem to be replacing {named}. Send no REPLICAOF yet, and read this finding again in a few seconds. If they go on naming {named}, their logs say why."
        ],
        Some(named) if is_listed(fullest, state, seen) && has_far_more(fullest, named, seen) => {
            rescue(named)
        }
        Some(named) if is_listed(fullest, state, seen) && may_have_led(fullest, named, seen) => {
            remedy![
                "{named} has been restarted, and numbers of keys do not tell which node has the newer data. If the Sentinels elected {named} after {node} had failed, leave this to them. But if {node} took over while {named} was down, take the next steps."
            ] + rescue(named)
        }
        Some(named) if are_listed => {
            let others = || rivals.iter().map(|rival| &rival.node).filter(|other| *other != named);
            let save = others().next().map_or(Means::ByHand, |first| send(first, "--rdb FILE"));
            remedy![
                "The Sentinels make the others replicas of {named} within about ten seconds of reaching them, and all that only those have is lost unless you save it first." => save,
                "To end this at once, have the others follow it, but ask a Sentinel first whether it still names that node." => follow(others(), named, seen),
                "If the Sentinels do not act, see that they run and reach all nodes.",
            ]
        }
        Some(named) => {
            demotion.unwrap_or_default()
                + remedy![
                    "The Sentinels name {named}, but do not know all of these nodes, and will not settle this. Back the nodes up, and find out from the logs which one has led lately, since numbers of keys do not tell."
                ]
                + overrule()
        }
        None if are_listed && seen.watches().any(WatchedPrimary::fails_over) => remedy![
            "The Sentinels are in the middle of a failover. Send no REPLICAOF yet, and read this finding again in a few seconds."
        ],
        None => {
            let (example, why) = likeliest(state, node, seen);
            let example = for_example(example);
            demotion.unwrap_or_else(|| {
                remedy!["The Sentinels do not settle this, so you have to choose a node."]
            }) + remedy!["Decide which node has the data that counts{example}. {why}"]
                + overrule()
        }
    }
}

fn without_sentinels(state: &ShardState, fullest: &Address, seen: &Observation) -> Remedy {
    let nodes = || state.rivals.iter().map(|rival| &rival.node);
    if let Some(taken) = nodes().find_map(|node| address_taken(node, seen)) {
        return taken;
    }
    let Some(successor) = state.primary.settled() else { return decision(state, fullest, seen) };
    let (former, why) = if let Some(former) = returned_with_data(&state.shard, seen) {
        (
            former,
            remedy![
                "Leave {former} as it is: the shard has lost data that it had when it was replaced. Unless that data has been restored or was deleted on purpose, {former} has the last copy."
            ],
        )
    } else if let Some(former) = nodes().find(|node| is_deposed_in_backup(node, seen)) {
        (
            former,
            remedy![
                "Find out which node leads: {successor} had taken over from {former} when the backup was made that Reeve's database was restored from, but that may have changed since."
            ],
        )
    } else if let Some(former) = nodes().find(|node| has_served_alone(node, seen)) {
        let fence =
            if is_fenced(former, seen) { " Reeve has made it refuse further writes." } else { "" };
        (
            former,
            remedy![
                "Save the keys of {former}: it had been replaced, but ran again and took writes before Reeve could demote it, so it and {successor} each may have writes that the other lacks.{fence}" => send(former, "--rdb FILE")
            ],
        )
    } else if were_deposed_for(successor, &state.rivals, seen) {
        return remedy![
            "{successor} has taken over in a failover. This plan makes the former primary its replica, and what that took alone is lost. Reeve asks for it by itself, unless `failover.mode` is `off` or that node is in maintenance." => plan("repair")
        ];
    } else {
        return decision(state, fullest, seen);
    };
    why + choice_of_data(former, successor)
}

/// Sentinels still name the old primary briefly after promoting another node. A primary that cannot
/// save answers their `PING` with an error, so they consider it down.
fn is_being_replaced(named: &Address, seen: &Observation) -> bool {
    let mut watches = seen.watches().filter(|watch| watch.primary_in(seen) == Some(named));
    watches.any(|watch| watch.fails_over()) || seen.report(named).and_then(cannot_save).is_some()
}

/// A caution if a Sentinel names one rival and lists another as its replica. It demotes that one, whatever the
/// other Sentinels say.
fn about_to_be_demoted(rivals: &[RivalPrimary], seen: &Observation) -> Option<Remedy> {
    let is_rival = |node: &&Address| rivals.iter().any(|rival| rival.node == **node);
    let pairs =
        seen.watches().filter_map(|watch| Some((watch, watch.primary_in(seen).filter(is_rival)?)));
    let doomed = pairs.flat_map(|(watch, named)| {
        let replicas = watch.replicas.iter().map(|replica| replica.address_in(seen));
        replicas.filter(is_rival).filter(move |node| *node != named)
    });
    let doomed: BTreeSet<&Address> = doomed.collect();
    let (save, doomed) = (send(doomed.first()?, "--rdb FILE"), names(doomed));
    Some(remedy![
        "Some Sentinels list {doomed} as a replica, and make it one within about ten seconds, which drops its data. Back that up now; SENTINEL REMOVE stops them." => save
    ])
}

/// Whether any Sentinel knows this rival. After starting from old files, Sentinels may name a
/// former primary and never learn of its successor. One that knows only the rival will not demote it.
fn is_listed(rival: &RivalPrimary, state: &ShardState, seen: &Observation) -> bool {
    seen.watches().any(|watch| {
        let knows = |node: &Address| {
            let replicas = watch.replicas.iter().map(|replica| replica.address_in(seen));
            replicas.chain(watch.primary_in(seen)).any(|known| known == node)
        };
        knows(&rival.node) && state.primary.settled().is_none_or(knows)
    })
}

/// Whether a rival has more than twice the keys of `node`, which does not share its replication id.
fn has_far_more(rival: &RivalPrimary, node: &Address, seen: &Observation) -> bool {
    seen.report(node)
        .is_some_and(|own| are_most_missing(rival.keys, own.keys) && !own.shares(&rival.replid))
}

/// Whether a rival was running before `node` started with another replication id and fewer keys.
fn may_have_led(rival: &RivalPrimary, node: &Address, seen: &Observation) -> bool {
    seen.report(node).zip(seen.report(&rival.node)).is_some_and(|(own, theirs)| {
        are_any_missing(rival.keys, own.keys)
            && theirs.uptime_seconds > own.uptime_seconds
            && !own.shares(&rival.replid)
    })
}

/// Advice if a former primary's address now seems to belong to another deployment.
fn address_taken(node: &Address, seen: &Observation) -> Option<Remedy> {
    let sign = match another_server(node, seen)? {
        AnotherServer::CopiedBy(replica) => {
            format!("{replica} replicates it, which is no node of this topology")
        }
        AnotherServer::RanBeside => {
            "by its uptime it was running before the former primary failed".to_owned()
        }
        AnotherServer::HasUnknownData => {
            "nothing shows that its files are those of the former primary".to_owned()
        }
        AnotherServer::HasMoreKeys => "far more keys than the former primary had".to_owned(),
    };
    Some(remedy![
        "Find out whose server runs at {node}: it has data of another history, and {sign}, so Reeve leaves it alone.",
        "If it is the former primary, ask for repair and accept the loss of its keys." => ask("repair"),
        "If the address belongs to another deployment by now, DELETE this topology, which changes no node, and adopt it anew from its primary: to remove the node would empty it.",
    ])
}

/// The rival whose data most likely counts, unless the evidence conflicts; and a sentence that says why.
/// Offsets also count pings, messages and expired keys, and numbers of keys also fall.
fn likeliest<'a>(
    state: &'a ShardState,
    fullest: &'a Address,
    seen: &Observation,
) -> (Option<&'a Address>, String) {
    let rivals = &state.rivals;
    let others = |one: &'a RivalPrimary| rivals.iter().filter(move |other| other.node != one.node);
    let parted_at = |copy: &RivalPrimary, origin: &RivalPrimary| {
        copy.before.as_ref().filter(|it| it.replid == origin.replid).map(|it| it.offset)
    };
    let look = "see first where clients write (`CLIENT LIST`)";
    let is_rival = |node: &&Address| rivals.iter().any(|rival| rival.node == **node);
    if let Some(last) = seen.ledger.last_primary.as_ref().filter(|last| is_rival(&&last.node))
        && let Some(former) = last.displaced.as_ref().filter(is_rival)
    {
        let why = format!(
            "{} has led last, but no failover put it in the place of {former}, so each may have writes that the other lacks. Back both up.",
            last.node
        );
        return (None, why);
    }
    if let Some((node, is_whole, why)) = led_last(state, seen) {
        return ((is_whole || node == fullest).then_some(node), format!("{why}; but {look}."));
    }
    let origin = rivals.iter().find(|&one| others(one).all(|copy| parted_at(copy, one).is_some()));
    if let Some(origin @ RivalPrimary { node, .. }) = origin {
        // `second_repl_offset` is one past the last shared byte.
        if others(origin).all(|copy| Some(copy.offset) < parted_at(copy, origin)) {
            let why = format!(
                "{node} was the primary before, and no other node has taken a write so far."
            );
            return (Some(node), why);
        }
        if node != fullest && others(origin).all(|copy| copy.offset < origin.offset) {
            let why = format!(
                "{node} was the primary before and is further ahead, but no node has more keys than {fullest}; neither proves newer data, so {look}."
            );
            return (None, why);
        }
        if node == fullest
            && let Some(ahead) = others(origin).find(|copy| copy.offset > origin.offset)
        {
            let why = format!(
                "{} was promoted later and is further ahead, but no node has more keys than {node}; neither proves newer data, so {look}.",
                ahead.node
            );
            return (None, why);
        }
    }
    (
        Some(fullest),
        format!("No node has more keys than {fullest}, but keys are deleted too: {look}."),
    )
}

/// The last primary, if every other rival lacks its writes or is a primary only by a restart; whether it has kept its data;
/// and the reason in words.
fn led_last<'a>(state: &'a ShardState, seen: &Observation) -> Option<(&'a Address, bool, String)> {
    let last = seen.ledger.last_primary.as_ref()?;
    let nodes = || state.rivals.iter().map(|rival| &rival.node);
    let node = nodes().find(|node| **node == last.node)?;
    let own = seen.report(node)?;
    let (behind, rest): (Vec<_>, Vec<_>) =
        nodes().filter(|other| *other != node).partition(|other| last.is_ahead_of(other));
    let has_only_restarted = |other: &&Address| {
        seen.report(other).is_some_and(|theirs| {
            // Uptimes are whole seconds.
            theirs.started_at().is_some_and(|started| (last.seen_at - started).num_seconds() < 2)
                && !theirs.statistics.may_have_been_replica
                && theirs.replication.connected_replicas == 0
                && !are_many_missing(theirs.keys, own.keys)
        })
    };
    let still_counts = || unreplaced(&state.shard, seen).is_some();
    if !rest.iter().all(|other| has_only_restarted(other) && still_counts()) {
        return None;
    }
    let had = last.keys.get(node).copied().unwrap_or(0);
    let is_whole = own.persistence.aof_enabled && own.keys > 0 && !are_many_missing(had, own.keys);
    let doubt = if is_whole { "" } else { ", unless it was restarted from older files" };
    let behind: Vec<String> = behind.iter().map(ToString::to_string).collect();
    let what = match behind.is_empty() {
        true => "has all that the others replicated".to_owned(),
        false => format!("has writes that {} never got", list(&behind)),
    };
    Some((node, is_whole, format!("{node} was the last primary that Reeve saw, and {what}{doubt}")))
}

fn for_example(node: Option<&Address>) -> String {
    node.map(|node| format!(", for example {node}")).unwrap_or_default()
}

/// What a person has to decide, and how.
fn decision(state: &ShardState, fullest: &Address, seen: &Observation) -> Remedy {
    let led = state.primary_for_clients(seen).filter(|_| state.primary.settled().is_none());
    let (example, why_that) = likeliest(state, fullest, seen);
    let to = led.or(example).unwrap_or(fullest);
    let others = state.rivals.iter().map(|rival| &rival.node).filter(|node| *node != to);
    let others: Vec<&Address> = others.collect();
    let keys = |node: &Address| seen.report(node).map_or(0, |report| report.keys);
    let (example, returned) = (for_example(example), names(others.iter().copied()));
    let why = match led {
        Some(_) => remedy![
            "Back {returned} up if it was primary before its restart, which brought it back as one. {to} has led meanwhile, and clients that ask Reeve stay with it."
        ] + (keys(to) < keys(fullest)).then(|| remedy![
            "But {fullest} holds more keys. If it took writes before its restart, {to} may never have replicated them: back both up, and keep {fullest} instead if its data counts."
        ]),
        None => remedy!["Decide whose data counts{example}; what the others took meanwhile is lost.", "{why_that}"],
    };
    why + match others.len() {
        // A failover can decide between only two rivals.
        2.. => remedy![
            "To keep {to}, have the others follow it." => follow(others, to, seen),
            "Send CONFIG REWRITE to all, so that a restart keeps the roles.",
        ],
        _ if led.is_some() || !example.is_empty() => remedy![
            "To keep {to}, force a failover to it; all that only {returned} has is lost." => force(to)
        ],
        _ => {
            remedy!["Force a failover to the node that you keep." => Means::Template(json!({ "kind": "failover", "method": "force" }))]
        }
    }
}

/// Whether a failover has already deposed every rival but `successor`.
fn were_deposed_for(successor: &Address, rivals: &[RivalPrimary], seen: &Observation) -> bool {
    rivals.iter().all(|rival| rival.node == *successor || deposition(&rival.node, seen).is_some())
}
