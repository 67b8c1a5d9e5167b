//! Two nodes of a non-cluster shard accept writes. In a cluster the higher epoch resolves that;
//! here no quorum prevents it, and a person has to decide which data to keep.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;

use super::emptied_primary::{choice_of_data, returned_with_data};
use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command, failover_to};
use crate::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::model::Address;
use crate::model::text::{count, list};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::nodes::refused_writes::{cannot_save, lacks_replicas};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;
use crate::observed::single_shard::fences::is_fenced;
use crate::observed::single_shard::last_primary::unreplaced;
use crate::observed::single_shard::{
    AnotherServer, RivalPrimary, another_server, deposition, has_served_alone, is_deposed_in_backup,
};
use crate::observed::{Observation, Report, ShardState};

#[derive(Debug, Default)]
pub struct SplitBrain;

impl Diagnosis for SplitBrain {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let shards = evidence.shards.iter();
        let group = SentinelGroup::of(evidence.wanted);
        Some(shards.filter_map(|shard| finding(shard, group.as_ref(), evidence.seen)).collect())
    }

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::Judges
    }

    /// Every moment costs writes.
    fn opens_after(&self) -> Duration {
        Duration::ZERO
    }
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
    let taken = rivals.iter().find_map(|rival| address_taken(&rival.node, seen));
    let are_listed = rivals.iter().all(|rival| is_listed(rival, state, seen));
    let returned = returned_with_data(shard, seen);
    let nodes = || rivals.iter().map(|rival| &rival.node);
    let restored = nodes().find(|node| is_deposed_in_backup(node, seen));
    let served_alone = nodes().find(|node| has_served_alone(node, seen));
    let (watched, demotion) = (group.is_some(), about_to_be_demoted(rivals, seen));
    let remove = group.map(|group| group.how_to_unwatch(seen)).unwrap_or_default();
    let mut remedy = match state.primary.settled() {
        _ if taken.is_some() && !watched => Remedy::by_hand(taken.unwrap_or_default()),
        Some(named) if watched && are_listed && is_being_replaced(named, seen) => {
            Remedy::by_hand(format!(
                "The Sentinels seem to be replacing {named}. Send no REPLICAOF yet, and read this finding again in a few seconds. If they go on naming {named}, their logs say why."
            ))
        }
        Some(named) if is_listed(fullest, state, seen) && has_far_more(fullest, named, seen) => {
            Remedy::by_hand(rescue(fullest, named, &remove))
        }
        Some(named) if is_listed(fullest, state, seen) && may_have_led(fullest, named, seen) => {
            Remedy::by_hand(format!(
                "{named} has been restarted, and numbers of keys do not tell which node has the newer data. If the Sentinels elected {named} after {node} had failed, leave this to them. But if {node} took over while {named} was down: {}",
                rescue(fullest, named, &remove),
                node = fullest.node
            ))
        }
        Some(named) if watched && are_listed => Remedy::by_hand(format!(
            "The Sentinels make the others replicas of {named} within about ten seconds of reaching them, and all that only those have is lost unless you save it first (`redis-cli --rdb`). `REPLICAOF {} {}` on each of the others ends that at once, but ask a Sentinel first whether it still names that node. If they do not act, see that they run and reach all nodes.",
            named.host(),
            named.port()
        )),
        Some(named) if watched => Remedy::by_hand(format!(
            "The Sentinels name {named}, but do not know all of these nodes, and will not settle this. {}Find out from the logs which one has led lately, since numbers of keys do not tell; what only the others have is lost, so back them up. Send {remove}, have the other nodes follow that one (REPLICAOF), and ask for repair.",
            demotion.unwrap_or_default()
        )),
        None if watched && are_listed && seen.watches().any(WatchedPrimary::fails_over) => {
            Remedy::by_hand(
                "The Sentinels are in the middle of a failover. Send no REPLICAOF yet, and read this finding again in a few seconds.",
            )
        }
        None if watched => {
            let (example, why) = likeliest(state, &fullest.node, seen);
            let example = for_example(example);
            let first = demotion.as_deref().unwrap_or("The Sentinels do not settle this. ");
            Remedy::by_hand(format!(
                "{first}{why}Decide which node has the data that counts{example}; what the others took meanwhile is lost. Send {remove}, have the other nodes follow that one (REPLICAOF), and ask for repair."
            ))
        }
        Some(successor) if returned.is_some() => {
            let former = returned.unwrap_or(&fullest.node);
            Remedy::by_hand(format!(
                "The shard has lost data that {former} had when it was replaced. Unless that data has been restored or was deleted on purpose, {former} has the last copy. {}",
                choice_of_data(former, successor)
            ))
        }
        Some(successor) if restored.is_some() => {
            let former = restored.unwrap_or(&fullest.node);
            Remedy::by_hand(format!(
                "{successor} had taken over from {former} when the backup was made that Reeve's database was restored from, but that may have changed since. {}",
                choice_of_data(former, successor)
            ))
        }
        Some(successor) if served_alone.is_some() => {
            let former = served_alone.unwrap_or(&fullest.node);
            Remedy::by_hand(format!(
                "{former} had been replaced, but ran again and took writes before Reeve could demote it, so it and {successor} each may have writes that the other lacks. {}{}",
                if is_fenced(former, seen) {
                    "Reeve has made it refuse further writes. "
                } else {
                    ""
                },
                choice_of_data(former, successor)
            ))
        }
        Some(successor) if were_deposed_for(successor, rivals, seen) => Remedy::by_plan(
            format!(
                "{successor} has taken over in a failover. This plan makes the former primary its replica, and what that took alone is lost. Reeve asks for it by itself, unless `failover.mode` is `off` or that node is in maintenance."
            ),
            json!({ "kind": "repair" }),
        ),
        Some(_) | None => Remedy::by_hand(decision(state, &fullest.node, seen)),
    };
    let is_to_follow = |node: &&Address| state.primary.settled() != Some(*node);
    let is_full = |own: &Report| !own.memory.evicts && own.memory.fills(own.memory.max_bytes);
    let full = nodes().filter(is_to_follow).find(|node| seen.report(node).is_some_and(is_full));
    if let Some(node) = full.filter(|_| watched) {
        remedy.text += &format!(
            " While {node} is over its `maxmemory`, it refuses the Sentinels' commands, though not your own REPLICAOF."
        );
    }
    let mut others = nodes().filter(is_to_follow);
    let unsaved = others.find(|node| seen.report(node).and_then(cannot_save).is_some());
    if let Some(node) = unsaved {
        remedy.text = format!(
            "{node} cannot save, and refuses writes for as long. Mend that first (see `failed_persistence`): as a replica it may crash at the first write. Then: {}",
            remedy.text
        );
    }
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

/// Sentinels still name the old primary briefly after promoting another node. A primary that cannot
/// save answers their `PING` with an error, so they consider it down.
fn is_being_replaced(named: &Address, seen: &Observation) -> bool {
    let mut watches = seen.watches().filter(|watch| watch.primary_in(seen) == Some(named));
    watches.any(|watch| watch.fails_over()) || seen.report(named).and_then(cannot_save).is_some()
}

/// Advice to prepend if a Sentinel names one rival and lists another as its replica. It demotes that one, whatever the
/// other Sentinels say. Ends with a space.
fn about_to_be_demoted(rivals: &[RivalPrimary], seen: &Observation) -> Option<String> {
    let is_rival = |node: &&Address| rivals.iter().any(|rival| rival.node == **node);
    let pairs =
        seen.watches().filter_map(|watch| Some((watch, watch.primary_in(seen).filter(is_rival)?)));
    let doomed = pairs.flat_map(|(watch, named)| {
        let replicas = watch.replicas.iter().map(|replica| replica.address_in(seen));
        replicas.filter(is_rival).filter(move |node| *node != named)
    });
    let doomed: BTreeSet<&Address> = doomed.collect();
    let names: Vec<String> = doomed.iter().map(ToString::to_string).collect();
    Some(format!(
        "Some Sentinels list {} as a replica, and make it one within about ten seconds, which drops its data. Back that up now ({}); SENTINEL REMOVE stops them. ",
        list(&names),
        command(doomed.first()?, "--rdb FILE")
    ))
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
    seen.report(node).is_some_and(|own| rival.keys / 2 > own.keys && !own.shares(&rival.replid))
}

/// Whether a rival was running before `node` started with another replication id and fewer keys.
fn may_have_led(rival: &RivalPrimary, node: &Address, seen: &Observation) -> bool {
    seen.report(node).zip(seen.report(&rival.node)).is_some_and(|(own, theirs)| {
        rival.keys > own.keys
            && theirs.uptime_seconds > own.uptime_seconds
            && !own.shares(&rival.replid)
    })
}

/// How to keep Sentinels from wiping the node that has the data.
fn rescue(fullest: &RivalPrimary, named: &Address, remove: &str) -> String {
    let RivalPrimary { node, keys, .. } = fullest;
    format!(
        "{node} holds {keys}, more than {named}, and loses them within about ten seconds, when the Sentinels make it a replica. If they count, stop it now and copy its files: {}. Then send {remove}, start it, have the other nodes follow it (REPLICAOF), and ask for repair; what only {named} has is lost.",
        command(node, "SHUTDOWN SAVE"),
        keys = count(keys, "key")
    )
}

/// Advice if a former primary's address now seems to belong to another deployment.
fn address_taken(node: &Address, seen: &Observation) -> Option<String> {
    let sign = match another_server(node, seen)? {
        AnotherServer::CopiedBy(replica) => {
            format!("{replica} copies it, which is no node of this topology")
        }
        AnotherServer::RanBeside => {
            "by its uptime it was running before the former primary failed".to_owned()
        }
        AnotherServer::HasUnknownData => {
            "nothing shows that its files are those of the former primary".to_owned()
        }
        AnotherServer::HasMoreKeys => "far more keys than the former primary had".to_owned(),
    };
    Some(format!(
        "The server at {node} has data of another history, and {sign}, so Reeve leaves it alone. If it is the former primary, which begins a new history when it starts from an append-only file or an old snapshot, ask for repair and accept the loss of its keys. If the address belongs to another deployment by now, DELETE this topology, which changes no node, and adopt it anew from its primary: to remove the node would empty it."
    ))
}

/// The rival whose data most likely counts, unless the evidence conflicts; and a sentence that says why, which ends with a
/// space. Offsets also count pings, messages and expired keys, and numbers of keys also fall.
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
            "{} has led last, but no failover put it in the place of {former}, so each may have writes that the other lacks. Back both up ({}). ",
            last.node,
            command(former, "--rdb FILE")
        );
        return (None, why);
    }
    if let Some((node, is_whole, why)) = led_last(state, seen) {
        return ((is_whole || node == fullest).then_some(node), format!("{why}; but {look}. "));
    }
    let origin = rivals.iter().find(|&one| others(one).all(|copy| parted_at(copy, one).is_some()));
    if let Some(origin @ RivalPrimary { node, .. }) = origin {
        // `second_repl_offset` is one past the last shared byte.
        if others(origin).all(|copy| Some(copy.offset) < parted_at(copy, origin)) {
            let why = format!(
                "{node} was the primary before, and no other node has taken a write so far. "
            );
            return (Some(node), why);
        }
        if node != fullest && others(origin).all(|copy| copy.offset < origin.offset) {
            let why = format!(
                "{node} was the primary before and is further ahead, but no node has more keys than {fullest}; neither proves newer data, so {look}. "
            );
            return (None, why);
        }
        if node == fullest
            && let Some(ahead) = others(origin).find(|copy| copy.offset > origin.offset)
        {
            let why = format!(
                "{} was promoted later and is further ahead, but no node has more keys than {node}; neither proves newer data, so {look}. ",
                ahead.node
            );
            return (None, why);
        }
    }
    (
        Some(fullest),
        format!("No node has more keys than {fullest}, but keys are deleted too: {look}. "),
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
        true => "has all that the others copied".to_owned(),
        false => format!("has writes that {} never got", list(&behind)),
    };
    Some((node, is_whole, format!("{node} was the last primary that Reeve saw, and {what}{doubt}")))
}

fn for_example(node: Option<&Address>) -> String {
    node.map(|node| format!(", for example {node}")).unwrap_or_default()
}

/// What a person has to decide, and how.
fn decision(state: &ShardState, fullest: &Address, seen: &Observation) -> String {
    let led = state.primary_for_clients(seen).filter(|_| state.primary.settled().is_none());
    let (example, why_that) = likeliest(state, fullest, seen);
    let to = led.or(example).unwrap_or(fullest);
    let others = state.rivals.iter().map(|rival| &rival.node).filter(|node| *node != to);
    let others: Vec<&Address> = others.collect();
    let why = led.map_or(why_that, |led| {
        let names: Vec<String> = others.iter().map(ToString::to_string).collect();
        format!(
            "A restart brought back {} as primary, as happens where a config file is missing or cannot be written. {led} has led meanwhile, and clients that ask Reeve stay with it. ",
            list(&names)
        )
    });
    let keys = |node: &Address| seen.report(node).map_or(0, |report| report.keys);
    let why = match led.is_some() && keys(to) < keys(fullest) {
        true => format!(
            "{why}But {fullest} holds more keys. If it took writes before its restart, {to} may never have copied them: back both up, and keep {fullest} instead if its data counts. To keep {to}: "
        ),
        false => why,
    };
    // A failover can decide between only two rivals.
    if others.len() > 1 {
        let follow = format!("REPLICAOF {} {}", to.host(), to.port());
        let commands: Vec<String> = others.iter().map(|node| command(node, &follow)).collect();
        return format!(
            "{why}Decide whose data counts, and have the others follow that node; what they took meanwhile is lost. For {to}: {}; then CONFIG REWRITE on all, so that a restart keeps the roles.",
            commands.join(", ")
        );
    }
    match led {
        Some(_) => format!(
            "{why}Ask for {}; all that only the other one has is lost, so back it up first if it was primary before its restart.",
            failover_to(to, "force", None)
        ),
        None => format!(
            "{why}Decide whose data counts, and ask for a failover with method force that names it in `to`{}; what the others took meanwhile is lost.",
            for_example(example)
        ),
    }
}

/// Whether a failover has already deposed every rival but `successor`.
fn were_deposed_for(successor: &Address, rivals: &[RivalPrimary], seen: &Observation) -> bool {
    rivals.iter().all(|rival| rival.node == *successor || deposition(&rival.node, seen).is_some())
}
