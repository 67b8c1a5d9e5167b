//! Advice for a shard whose last primary will not recover by itself: whether to restart it or
//! promote a replica, and what each choice loses.

use crate::diagnosis::common::promotion::{
    overrule_sentinels, promote_by_hand, promotion, replicaof_line,
};
use crate::diagnosis::prelude::*;
use crate::model::{ClusterNodeId, FailoverMethod, Layout, Shard, Topology};
use crate::observed::cluster::elections::votes;
use crate::observed::cluster::{has_lost_its_place, vanished_unnoticed};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::ledger::key_counts::{are_any_missing, are_equal};
use crate::observed::nodes::condition::Condition;
use crate::observed::primary::Why;
use crate::observed::replicas::candidates::{
    how_far_behind, is_behind, lack_offsets, with_newest_data,
};
use crate::observed::replicas::foreign_copies::is_foreign_copy;
use crate::observed::replicas::shortcomings::exceeds_own_limit;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::single_shard;
use crate::observed::single_shard::last_primary::{self, demoted_by_restart};
use crate::observed::successors::choice::best;
use crate::operations::command_rights::OF_SENTINELS;
use crate::operations::successor;

/// For advice that races the Sentinels. Once they have promoted a node, clients write there.
const UNLESS_PROMOTED: &str = "Send ROLE to each data node right before the first REPLICAOF: if one is primary by then, send no REPLICAOF and only ask for repair, or what clients have written there is lost.";

const COMPARE: &str =
    "Copy the files of all of them, and start the one with the newest data first.";

/// The whole advice. `node` is the member that was primary last.
pub(super) fn restart_or_replace(
    want: &Topology,
    state: &ShardState,
    node: &Address,
    seen: &Observation,
) -> Remedy {
    let shard = &state.shard;
    if let Some(advice) = beside_outdated_claimant(want, shard, node, seen) {
        return advice;
    }
    let advice = all_wait(want, shard, node, seen)
        .or_else(|| start_fuller_copy(want, shard, seen))
        .or_else(|| keep_former_primary_down(want, node, seen))
        .unwrap_or_else(|| by_force(want, state, node, seen));
    advice
        .only_after(newer_but_barred(shard, seen))
        .only_after(outside_copy(shard, node, seen))
        .only_after(stop_bystander(state, seen))
        + guess_caveat(shard, seen)
}

/// The whole advice if the only other copy is on a member that runs as a primary without the writes of `node`.
fn beside_outdated_claimant(
    want: &Topology,
    shard: &Shard,
    node: &Address,
    seen: &Observation,
) -> Option<Remedy> {
    let (stale, _) = single_shard::outdated_claimant(shard, seen)
        .filter(|(stale, led)| *led == node && single_shard::deposition(stale, seen).is_none())?;
    let has_other_copy = |member: &Address| member != stale && has_keys(member, seen);
    let keys = count(seen.report(stale)?.keys, "key");
    let is_down = |member: &&Address| *member != node && seen.report(member).is_none();
    let third = shard.members.iter().find(is_down).map(|third| remedy![
        "If the data of {node} is gone for good, start {third}, which may have those writes, and read this finding again. Go on only if that is gone too."
    ]);
    let lacks_sentinel = SentinelGroup::of(want).is_some() && !seen.is_watched();
    let when = format!(
        "If the data of {node} is gone for good, make sure that it does not run, and go on with the {keys} of {stale}."
    );
    (!shard.members.iter().any(has_other_copy)).then(|| {
        remedy!["Copy the data files of {stale}, and bring {node} back: {stale} runs as a primary, but lacks what {node} has written since they were last in sync."]
            + third
            + promotion(&when, stale, want, seen)
            + lacks_sentinel.then(|| remedy!["Start a Sentinel: only then Reeve names the new primary."])
    })
}

/// A caution if servers outside the topology copied `node` to the last, and no member that answers did.
fn outside_copy(shard: &Shard, node: &Address, seen: &Observation) -> Option<Remedy> {
    let held = seen.sighting(node).silence()?.led_with.as_deref()?;
    let has_kept_up = |member: &Address| {
        let is_attached =
            held.replicas.contains(member) && how_far_behind(node, member, seen).is_none();
        let report = seen.report(member).filter(|report| report.keys > 0);
        report.is_some_and(|report| is_attached || report.replication.offset >= held.offset)
    };
    let outsiders = held.replicas.iter().filter(|replica| !seen.nodes.contains_key(replica));
    let outsiders = names(outsiders);
    (!outsiders.is_empty() && !shard.members.iter().any(has_kept_up)).then(|| remedy![
        "Newer data than any member's may be on {outsiders}, which replicated {node} from outside the topology. Before you start or promote a node, send SAVE there and keep a copy of that snapshot."
    ])
}

/// A caution if every eligible replica is behind one with priority 0.
fn newer_but_barred(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let newest = with_newest_data(&shard.members, seen)?;
    let theirs =
        seen.report(&newest).filter(|report| report.has_priority_zero() && report.keys > 0)?;
    let eligible =
        || shard.members.iter().filter_map(|m| seen.report(m)).filter(|r| !r.has_priority_zero());
    (eligible().next().is_some() && eligible().all(|own| is_behind(own, theirs))).then(|| remedy![
        "{newest} has the newest data, and loses it when another replica takes over, since its own `replica-priority` is 0. To keep that data, send it CONFIG SET replica-priority 1 before you start any node or Sentinel, and read this finding again."
    ])
}

/// A caution if a member accepts writes on different data, since a failover would leave two
/// primaries.
fn stop_bystander(state: &ShardState, seen: &Observation) -> Option<Remedy> {
    let serves = |node: &&Address| seen.report(node).is_some_and(|r| r.serves() && r.keys > 0);
    let node = state
        .shard
        .members
        .iter()
        .find(serves)
        .filter(|_| state.why == Why::ClaimantHasOtherData)?;
    Some(remedy!["First stop {node}, which takes writes on other data."])
}

/// Advice if replicas wait for a dead node that was already replaced as primary. Its successor does
/// that after a restart with its old `replicaof`, and would sync the older data.
fn replaced_already(
    want: &Topology,
    node: &Address,
    to: &Address,
    seen: &Observation,
) -> Option<Remedy> {
    let silence = seen.sighting(node).silence()?;
    let was_replaced = (silence.led_with.is_some() && silence.led_as.is_none())
        || seen.marks_on(node).any(|mark| mark.what.deposed().is_some_and(|mark| mark.forced))
        || want.layout.single_shard().and_then(|shard| demoted_by_restart(shard, seen)) == Some(to);
    let report = seen.report(to).filter(|r| {
        was_replaced && !r.cluster_enabled && r.never_synced_since_start() && r.keys > 0
    })?;
    let keys = count(report.keys, "key");
    let when = format!(
        "{to} was started with an old `replicaof`, and holds the {keys} of its files. Promote it, unless those are older than that failover, or a member that is down has newer ones."
    );
    Some(
        remedy![
            "Do not start {node} yet: it was replaced as primary and lacks all that was written since, and {to} would replicate it."
        ] + promotion(&when, to, want, seen),
    )
}

/// Advice if the last primary is back as a replica with far fewer keys or from an old snapshot, and waits for a silent
/// member that had its data.
fn start_fuller_copy(want: &Topology, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let is_replication = matches!(want.layout, Layout::Replication { .. });
    let last = last_primary::unreplaced(shard, seen).filter(|_| is_replication)?;
    let own =
        seen.report(&last.node).filter(|own| own.never_synced_since_start() && !own.loading)?;
    let had = *last.keys.get(&last.node)?;
    let lacks_many = |keys: u64| are_many_missing(had, keys);
    let had_them = |member: &&Address| {
        seen.sighting(member).is_mute()
            && !last.outdated.contains(*member)
            && last.keys.get(*member).is_some_and(|keys| !lacks_many(*keys))
    };
    let copy = single_shard::waits_for(&last.node, shard, seen).filter(had_them)?;
    let newest = with_newest_data(&shard.members, seen)?;
    let ran_to_the_end = (seen.sighting(copy).silence()?.reported_at)
        .is_some_and(|reported| (last.seen_at - reported).num_minutes() < 1);
    let has_old_snapshot =
        !own.persistence.aof_enabled && own.replication.offset < last.offset && ran_to_the_end;
    let is_poorer = |member: &Address| {
        (*member == last.node && has_old_snapshot)
            || seen.report(member).is_none_or(|report| lacks_many(report.keys))
    };
    let (had, node, has) = (count(had, "key"), &last.node, own.keys);
    let files = if has > 0 { " from older files" } else { "" };
    let when = format!("If the data of {copy} is gone for good, go on with {newest}.");
    shard.members.iter().all(is_poorer).then(|| {
        remedy!["Copy the files of {copy}, bring it back, and read this finding again: it was a replica with about all {had} of {node}, which has come back with {has}{files}. Promote no node before that."]
            + promotion(&when, &newest, want, seen)
    })
}

/// Advice if replicas wait for a node that is down, although another one was the primary last and cannot take over now.
fn keep_former_primary_down(want: &Topology, node: &Address, seen: &Observation) -> Option<Remedy> {
    let shard =
        want.layout.single_shard().filter(|shard| demoted_by_restart(shard, seen).is_none())?;
    let last = &last_primary::unreplaced(shard, seen).filter(|last| last.node != *node)?.node;
    let holder = with_newest_data(&shard.members, seen).filter(|holder| has_keys(holder, seen));
    let is_down = |member: &Address| {
        matches!(Condition::of(member, seen), Condition::Gone(_) | Condition::Hangs(_))
    };
    let third = shard.members.iter().find(|m| *m != node && *m != last && is_down(m));
    let otherwise = |when: String| match (&holder, third) {
        (Some(holder), _) => {
            promotion(&format!("{when}, go on with the keys of {holder}."), holder, want, seen)
        }
        (None, Some(third)) => remedy![
            "{when}, start {third}, which may have a copy, and read this finding again. Only if that is gone too, start {node}."
        ],
        (None, None) => {
            remedy!["{when}, start {node} after all: what was written since it led is lost."]
        }
    };
    let next = match Condition::of(last, seen) {
        Condition::Gone(_) | Condition::Hangs(_) => {
            remedy!["Copy the files of {last}, start it, and read this finding again."]
                + otherwise(format!("If {last} is gone for good"))
        }
        Condition::Loads(_) => remedy!["Wait until {last} has loaded its data."],
        Condition::Well(report) if report.keys == 0 || report.never_synced_since_start() => {
            let keys = count(report.keys, "key");
            otherwise(format!(
                "{last} has come back with {keys}. Unless you have newer files of it"
            ))
        }
        Condition::Refuses(silence) => {
            let error = silence.answer();
            remedy![
                "{last} answers Reeve with an error ({error}): mend that, and read this finding again."
            ]
        }
        Condition::Well(_) | Condition::HeardByOthers(_) | Condition::Unknown => return None,
    };
    is_down(node).then(|| {
        remedy!["Do not start {node} yet, unless somebody promoted it while Reeve was away: Reeve saw {last} as primary last, and nodes that wait for {node} would replicate its older data."]
            + next
    })
}

/// Which of several members that are down has the newest data on disk.
pub(super) fn start_order(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let members = shard.members.iter().filter(|_| shard.members.len() > 1);
    let silent = members.filter_map(|node| Some((node, seen.sighting(node).silence()?)));
    let led = silent.filter(|(_, silence)| silence.led_as.is_some());
    let (node, silence) = led.max_by_key(|(_, silence)| silence.since)?;
    let named = seen.watches().max_by_key(|watch| watch.epoch).and_then(|w| w.primary_in(seen));
    Some(match named.filter(|named| *named != node) {
        Some(named) => remedy![
            "{COMPARE} Reeve saw {node} as primary last, but the Sentinels name {named}, which may have taken over since."
        ],
        None if silence.led_with.as_ref().is_some_and(|held| held.appended) => remedy![
            "Reeve saw {node} as primary last, with an append-only file: if that is intact, start it first, and the others only when it answers with its keys, or one with older data may lead. But if somebody promoted another node while Reeve was not running, start that one first."
        ],
        None => remedy![
            "{COMPARE} Reeve saw {node} as primary last, but without an append-only file: it comes back with its last snapshot or empty, and its replicas would replicate that."
        ],
    })
}

/// Whether the wanted topology lacks this shard, which still has slots.
fn is_being_removed(want: &Topology, shard: &Shard) -> bool {
    matches!(&want.layout, Layout::Cluster { shards } if shards.iter().all(|(wanted, _)| wanted.id != shard.id))
}

/// The plan that brings members back in that have lost their `nodes.conf`. A repair leaves out a shard that is being removed.
fn rejoin(when: &str, want: &Topology, shard: &Shard) -> Remedy {
    match is_being_removed(want, shard) {
        true => {
            remedy!["{when} ask for a revert to the version that has this shard, and remove it again afterwards." => template("revert", None)]
        }
        false => remedy!["{when} ask for a repair, which gives the slots back." => ask("repair")],
    }
}

/// The last resort if the shard's nodes do not come back.
pub(super) fn gone_for_good(want: &Topology, shard: &Shard) -> Remedy {
    let replace =
        Means::Template(json!({ "kind": "replace_shard", "shard": shard.index.to_string() }));
    match &want.layout {
        Layout::Cluster { .. } if is_being_removed(want, shard) => remedy![
            "This shard was being removed. If all of its nodes are gone for good, have new nodes serve the slots that had not moved, empty or from a backup." => replace,
            "To give up those keys without new nodes, send CLUSTER FORGET with each old node's id to every node within a minute. A node that is started later drops its keys, so copy its files first.",
        ],
        Layout::Cluster { .. } => remedy![
            "If the nodes run at other addresses by now, name those in a new spec.",
            "If all of them are gone for good, have new nodes serve the slots, empty or from a backup." => replace,
        ],
        Layout::Replication { .. } | Layout::Sentinel { .. } | Layout::Gone => remedy![
            "If the nodes run at other addresses by now, name the new ones in a new spec; if all are gone for good, create the topology anew. The manual has the steps."
        ],
    }
}

/// A hint at the ACL permissions that Sentinels need to promote a replica, if one has returned `NOPERM` errors.
fn rights_of_sentinels(seen: &Observation) -> Option<Remedy> {
    let has_refused = |report: &Report| {
        report.replication.primary.is_some() && report.statistics.errors.contains_key("NOPERM")
    };
    let (node, _) = seen.reports().find(|(_, report)| has_refused(report))?;
    // Sentinels send these in the same transaction as the promotion, which fails as a whole.
    let rights = OF_SENTINELS.iter().chain(&["client|kill", "config|rewrite"]);
    let rights = rights.map(|name| format!("+{name}")).collect::<Vec<_>>().join(" ");
    Some(remedy![
        "{node} has refused commands for want of rights: if `ACL LOG` there names the user of the Sentinels, give that one {rights} and the channel &__sentinel__:hello on all nodes."
    ])
}

/// The fallback if Sentinels may be unable to promote this node, since a forced failover also goes through one.
fn without_sentinels(want: &Topology, to: &Address, seen: &Observation) -> Option<Remedy> {
    let (group, own) = (SentinelGroup::of(want)?, seen.report(to)?);
    let when = match group.why_none_can_promote(to, seen) {
        Some(why) => {
            format!("{why}, so that failover cannot succeed now. Promote {to} by hand instead.")
        }
        None if own.lacks_config() => format!(
            "But CONFIG is renamed on {to}, which keeps Reeve from that, and Sentinels that were not told the new name. Promote it by hand instead."
        ),
        None if own.unknown_commands.contains(&"SLAVEOF") => format!(
            "SLAVEOF is renamed on {to}, so that works only if the Sentinels were told the new name (`config_renamed`). Otherwise promote it by hand."
        ),
        None => {
            return Some(remedy![
                "If they find no good replica (NOGOODSLAVE), or are stuck in a failover, promote {to} by hand as the manual says."
            ]);
        }
    };
    Some(promotion(&when, to, want, seen))
}

/// Advice that takes priority over a failover if the old primary is back as a replica, and all
/// members wait for each other.
fn all_wait(want: &Topology, shard: &Shard, node: &Address, seen: &Observation) -> Option<Remedy> {
    single_shard::waits_for(node, want.layout.single_shard()?, seen)?;
    if let Some(loads) = shard.members.iter().find(|m| seen.report(m).is_some_and(|r| r.loading)) {
        return Some(remedy!["Wait until {loads} has loaded its data: it may have the newest."]);
    }
    let group = SentinelGroup::of(want)?;
    let race = |why: String, to: &Address| {
        Some(remedy!["{why}", "{UNLESS_PROMOTED}"] + overrule_sentinels(&group, to, seen))
    };
    if let Some(last) = demoted_by_restart(shard, seen) {
        return race(
            format!(
                "Promote {last} by hand, before the Sentinels promote another node: it was the primary last, and has the newest data unless it was started from older or damaged files."
            ),
            last,
        );
    }
    let newest = with_newest_data(&shard.members, seen)?;
    let theirs = seen.report(&newest).filter(|report| report.never_synced_since_start())?;
    let is_older = |m: &&Address| seen.report(m).is_some_and(|own| is_behind(own, theirs));
    let older = shard.members.iter().filter(|m| *m != node).find(is_older)?;
    race(
        format!(
            "Promote {newest} by hand: it has newer data than {older}, which the Sentinels may promote at any moment."
        ),
        &newest,
    )
}

/// A caveat if offsets cannot confirm the choice of the successor.
fn guess_caveat(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    if let Some(last) = demoted_by_restart(shard, seen) {
        let fuller = with_newest_data(&shard.members, seen).filter(|fuller| {
            seen.report(last)
                .zip(seen.report(fuller))
                .is_some_and(|(own, its)| are_any_missing(its.keys, own.keys))
        });
        return fuller.map(|fuller| {
            remedy![
                "{fuller} holds more keys: take that one unless keys were deleted since it stopped."
            ]
        });
    }
    let reports = || shard.members.iter().filter_map(|node| seen.report(node));
    let differ =
        |one: &Report| reports().any(|o| lack_offsets(one, o) && !are_equal(one.keys, o.keys));
    let has_loaded = |report: &Report| report.never_synced_since_start() && !report.loading;
    (reports().all(has_loaded) && reports().any(differ)).then(|| remedy![
        "These nodes were started from files that keep no offset, so Reeve goes by their numbers of keys: if another one ran for longer, take that one."
    ])
}

/// Explains the risk of restarting a dead primary whose replicas have its keys.
fn comes_back_with_less(node: &Address) -> String {
    format!(
        "Without an append-only file {node} comes back with its last snapshot or empty, and replicas that still wait for it replicate that."
    )
}

/// What to do before restarting a dead primary anyway.
fn save_first(node: &Address, holder: &Address, seen: &Observation) -> Remedy {
    let (why, save) = (comes_back_with_less(node), send(holder, "SAVE"));
    if let Some(stale) = seen.report(holder).filter(|_| !has_current_copy(holder, node, seen)) {
        let keys = count(stale.keys, "key");
        return remedy![
            "{why} {holder} holds {keys}, which may be older than that snapshot: first save them, and keep a copy of both files." => save,
            "Give {node} the snapshot of {holder} only if its own is missing, or was written before {holder} stopped replicating.",
        ];
    }
    remedy![
        "{why} Unless it has that file, first save the keys of {holder}." => save,
        "Copy that snapshot into the `dir` of {node}, and keep a copy of the one that is there: started with `appendonly no`, it loads all keys from that.",
    ]
}

/// Whether `holder` copied `primary` until that went away, so that no snapshot of the primary has much more.
fn has_current_copy(holder: &Address, primary: &Address, seen: &Observation) -> bool {
    let has_copied =
        |report: &Report| report.role == Role::Replica && !report.never_synced_since_start();
    seen.report(holder).is_some_and(has_copied) && how_far_behind(primary, holder, seen).is_none()
}

/// Advice if the replica with the keys cannot be promoted because of its priority.
fn by_raised_priority(
    shard: &Shard,
    dead: &Address,
    to: &Address,
    seen: &Observation,
) -> Option<Remedy> {
    seen.report(to).filter(|report| report.has_priority_zero())?;
    let risk = comes_back_with_less(dead);
    Some(remedy![
        "{to} has the keys, and is never promoted because of its `replica-priority` 0: raise that." => send(to, "CONFIG SET replica-priority 100"),
        "Unless it has taken over by then, force a failover." => Means::Ask(failover(to, "force", Some(shard.index))),
        "{risk} So unless that file is there and intact, start it only afterwards.",
    ])
}

/// Whether a member holds keys of its own shard.
fn has_keys(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|report| report.keys > 0) && !is_foreign_copy(node, seen)
}

/// Advice if the last primary and a former replica with keys both run without their `nodes.conf`.
fn without_cluster_files(
    want: &Topology,
    shard: &Shard,
    node: &Address,
    seen: &Observation,
) -> Option<Remedy> {
    let keys = seen.report(node).filter(|_| has_lost_its_place(node, seen))?.keys;
    let others = shard.members.iter().filter(|m| *m != node && has_lost_its_place(m, seen));
    let holders = others.filter(|m| has_keys(m, seen));
    let holders: Vec<String> = holders
        .filter_map(|m| Some(format!("{m} ({})", count(seen.report(m)?.keys, "key"))))
        .collect();
    let keep = match keys {
        0 => format!("{node} is empty, so keep the replica with the newest data"),
        _ => format!("Keep the data of {node} unless it came back from an older snapshot"),
    };
    let (keys, holders) = (count(keys, "key"), list(&holders));
    (!holders.is_empty()).then(|| {
        remedy![
            "Copy the files of all members: {node} ({keys}) was primary last, with {holders} as replica, and they run without their nodes.conf.",
            "{keep}: send FLUSHALL and CLUSTER RESET HARD to the members that you do not keep, which lose their keys.",
        ] + rejoin("Then", want, shard)
    })
}

/// Advice if a cluster node that is no member of the shard replicates its silent primary, as after a replica migration.
fn by_stray_replica(shard: &Shard, node: &Address, seen: &Observation) -> Option<Remedy> {
    let is_stray = |other: &&Address| {
        !shard.members.contains(other) && seen.view(other).is_some() && seen.follows(other, node)
    };
    let strays = seen
        .nodes
        .keys()
        .filter(is_stray)
        .filter(|other| seen.report(other).is_some_and(|r| r.keys > 0));
    let stray = with_newest_data(strays, seen).filter(|_| seen.report(node).is_none())?;
    Some(
        remedy![
            "Keep {stray} running: it is no member of this shard, but replicates {node} and has its keys."
        ] + save_first(node, &stray, seen)
            + remedy![
                "Start {node} again.",
                "If it is gone for good, and not just cut off, promote {stray}; what {node} took last is lost." => promote(&stray, seen),
                "Once every shard has a primary, record where the replicas are." => ask("accept_drift"),
            ],
    )
}

/// Advice if no member can take over from `node`. `whys` has each member's reason.
fn without_successor(
    want: &Topology,
    shard: &Shard,
    node: &Address,
    whys: &[String],
    seen: &Observation,
) -> Remedy {
    // The reasons of many replicas are too long for the first action.
    let reasons = (!whys.is_empty()).then(|| {
        Remedy::by_hand(format!(
            "Or mend what keeps the replicas from taking over: {}.",
            list(whys)
        ))
    });
    let why = if whys.is_empty() { "it has no replica" } else { "nobody can take over" };
    let takeover = single_shard::last_takeover(shard, seen);
    if let Some((old, _)) = takeover.filter(|(old, to)| *to == node && seen.report(old).is_some()) {
        return remedy![
            "Start {node} again: it took over from {old}, which lacks all that was written since, and will follow it and lose what it takes meanwhile.",
            "If {node} is gone for good, go on with {old}; what only {node} has is lost." => Means::Ask(failover(old, "force", Some(shard.index))),
        ];
    }
    let holder = with_newest_data(&shard.members, seen)
        .filter(|other| other != node && has_keys(other, seen));
    if let Some(text) = holder.as_ref().and_then(|to| by_raised_priority(shard, node, to, seen)) {
        return text;
    }
    let in_cluster = without_cluster_files(want, shard, node, seen);
    if let Some(text) = in_cluster.or_else(|| by_stray_replica(shard, node, seen)) {
        return text;
    }
    if holder.is_none() && seen.view(node).is_some_and(|view| view.peers.len() <= 1) {
        let when = "If only that file is lost, and its keys are those of the shard,";
        return remedy![
            "{node} runs, but without its cluster configuration: see whether it was started with another `dir` or without its volume, and start it again with the right one."
        ] + has_keys(node, seen).then(|| rejoin(when, want, shard))
            + gone_for_good(want, shard);
    }
    let is_down = |member: &Address| member != node && seen.sighting(member).is_mute();
    // A replica that is down may have the only copy on disk.
    if holder.is_none()
        && shard.members.iter().any(is_down)
        && let Some(order) = why_not_start_first(node, shard, seen)
    {
        return remedy![
            "Do not start {node} yet: {why}, and a replica that is down may have more data."
        ] + order
            + remedy!["If that is a replica, keep {node} down and read this finding again."]
            + reasons
            + gone_for_good(want, shard);
    }
    let first = holder.map(|holder| save_first(node, &holder, seen)).unwrap_or_default();
    first + remedy!["Start {node} again: {why}."] + reasons + gone_for_good(want, shard)
}

/// Why a dead primary may come back with less than its replicas have on disk.
fn why_not_start_first(node: &Address, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let silence = seen.sighting(node).silence()?;
    match &silence.led_with {
        Some(held) => start_order(shard, seen).filter(|_| !held.appended),
        None => silence.reported_at.is_none().then(|| {
            let risk = comes_back_with_less(node);
            remedy!["{COMPARE} Reeve has not seen what it keeps on disk. {risk}"]
        }),
    }
}

/// Advice if the Sentinels will not promote `to` in the place of `node`.
fn by_overruling_sentinels(
    group: &SentinelGroup,
    node: &Address,
    to: &Address,
    seen: &Observation,
) -> Remedy {
    let by_hand = overrule_sentinels(group, to, seen);
    if seen.report(node).is_some() {
        return remedy![
            "Copy the data files of {node}. To go on with {to}, and lose all that only {node} has, promote it by hand."
        ] + by_hand;
    }
    let (risk, line) = (comes_back_with_less(node), replicaof_line(to));
    remedy![
        "Start {node} again only if it has an intact append-only file, or a snapshot that is newer than the data of {to}. {risk}",
        "Otherwise promote {to} by hand; all that only {node} has is lost.",
    ] + by_hand
        + remedy![
            "Put {line} into the file of {node} before it starts again, or it takes writes beside {to}."
        ]
}

/// Advice on the forced failover that restores a shard whose primary is gone.
fn by_force(want: &Topology, state: &ShardState, node: &Address, seen: &Observation) -> Remedy {
    let shard = &state.shard;
    // In mode `replication`, the old primary may be one of the replicas that wait for each other.
    let waits = matches!(want.layout, Layout::Replication { .. })
        && single_shard::waits_for(node, shard, seen).is_some();
    let returned = successor::returned(shard, seen).filter(|_| waits);
    let demoted = demoted_by_restart(shard, seen).filter(|demoted| *demoted != node);
    let found = match returned.as_ref().or(demoted) {
        Some(node) => Ok(node.clone()),
        None if waits => with_newest_data(&shard.members, seen).ok_or_else(Vec::new),
        // The replica that a failover without `to` would choose.
        None => {
            let identity = state.incumbent.as_ref().and_then(|from| from.identity.clone());
            let identity = identity.unwrap_or(ClusterNodeId::UNKNOWN);
            best(&shard.members, &want.spec, node, &identity, FailoverMethod::Force, seen)
        }
    };
    let to = match found {
        Ok(to) => to,
        Err(whys) => return without_successor(want, shard, node, &whys, seen),
    };
    if let Some(advice) = replaced_already(want, node, &to, seen) {
        return advice;
    }
    let group = SentinelGroup::of(want);
    if let Some(group) = &group
        && let Some(why) = group.why_passed_over(&to, seen)
    {
        return remedy!["Do not wait for the Sentinels: {to} {why}."]
            + by_overruling_sentinels(group, node, &to, seen);
    }
    let votes = missing_votes(&to, seen);
    let intent =
        failover(&to, if votes.is_some() { "takeover" } else { "force" }, Some(shard.index));
    let force = Means::Ask(intent.clone());
    let is_gone = matches!(Condition::of(node, seen), Condition::Gone(_));
    let restarted = seen.report(&to).filter(|report| {
        report.never_synced_since_start() && !single_shard::has_just_stepped_down(&to, node, seen)
    });
    if let Some(Report { keys, .. }) = restarted.filter(|_| is_gone) {
        return remedy![
            "First copy the data files of {to}: it will replicate whatever {node} starts with.",
            "Start {node} again if it has an intact append-only file, or snapshots that are newer: {to} has not reached it since its own start, and holds only the {keys} keys that its files had. A file that `redis-check-aof --fix` has cut short may have less.",
            "Otherwise make sure that it does not run, and force a failover; all else that {node} has is lost." => force,
        ] + without_sentinels(want, &to, seen);
    }
    let hangs = matches!(Condition::of(node, seen), Condition::Hangs(_)).then(|| remedy![
        "Stop the process of {node} first: it only hangs, as far as Reeve can see, and may wake up and take writes that are lost."
    ]);
    let risk = comes_back_with_less(node);
    let start_later = (is_gone && has_keys(&to, seen) && votes.is_none()).then(|| remedy![
        "{risk} So unless that file is there and intact, start it only after a replica has taken over. The same holds for other members that are down."
    ]);
    if let Some(by_hand) = group.as_ref().and_then(|group| unwatched(group, &to, seen)) {
        return by_hand.only_after(hangs) + start_later;
    }
    // A shard that had no keys when its primary answered last has none to wait for.
    let silence = seen.sighting(node).silence();
    let was_empty = silence.is_some_and(|s| s.reported_at.is_some() && s.led_with.is_none())
        && seen
            .ledger
            .last_primary
            .iter()
            .flat_map(|last| last.keys.values())
            .all(|keys| *keys == 0);
    let advice = match (&group, &want.layout) {
        (Some(group), _) => {
            remedy![
                "See that the Sentinels run and watch this shard: they promote a replica by themselves while their quorum and a majority of them answer."
            ] + rights_of_sentinels(seen)
                + group.how_to_prepare_late_failover(&to, seen).map(|how| remedy!["{how}."])
                + remedy!["Or force a failover to {to}; what the old primary took last is lost." => force]
                + without_sentinels(want, &to, seen)
        }
        (None, Layout::Cluster { .. }) => in_cluster(want, shard, (node, &to), force, seen),
        _ if returned.is_some() => {
            remedy!["All that answer wait for each other. Force a failover: {to} led before, and has the newest data unless it was started from older or damaged files, or somebody promoted another node while Reeve was away." => force]
                + before_sibling_is_back(&to, shard, seen)
        }
        _ if !was_empty && seen.report(&to).is_some_and(|r| r.keys == 0) => remedy![
            "Start the old primary again: {to} holds no keys.",
            "A forced failover has the shard begin empty, and the old primary lose its data when it comes back." => force,
        ],
        _ if waits => remedy![
            "All that answer wait for each other. Force a failover: {to} has the newest data as far as Reeve can tell, and what only another node has is lost." => force
        ],
        _ => {
            remedy!["Force a failover: {to} takes over, and what it had not replicated yet is lost." => Means::Plan(intent)]
        }
    };
    let too_small = seen.report(&to).and_then(exceeds_own_limit);
    let behind = how_far_behind(node, &to, seen);
    (advice + without_config(want, &to, seen) + start_later)
        .only_after(hangs)
        .only_after(too_small.map(|why| remedy!["{to} {why} first."]))
        .only_after(behind.map(|behind| {
            remedy!["Bring {node} back if its data is intact, and go on only otherwise: {behind}."]
        }))
}

/// How many primaries of its cluster a node reaches, and how many have to vote, if those are more.
pub(super) fn missing_votes(node: &Address, seen: &Observation) -> Option<(usize, usize)> {
    Some(votes(seen.view(node)?, seen)).filter(|(reached, needed)| reached < needed)
}

/// Advice if a cluster has not elected `to` in the place of `node`.
fn in_cluster(
    want: &Topology,
    shard: &Shard,
    (node, to): (&Address, &Address),
    force: Means,
    seen: &Observation,
) -> Remedy {
    let Some((reached, needed)) = missing_votes(to, seen) else {
        if !vanished_unnoticed(node, seen) {
            return remedy!["The cluster elects a replica by itself while a majority of its primaries answers. Where no replica was elected, force a failover; what the old primary took last is lost." => force];
        }
        return remedy!["Force a failover: the cluster holds no election, since {node} was back under a new id before anybody missed it. What {to} lacks is lost." => force]
            + match is_being_removed(want, shard) {
                true => remedy!["Then retry the removal."],
                false => remedy!["Then ask for repair." => ask("repair")],
            };
    };
    let then = match seen.report(node) {
        Some(_) => remedy![
            "If the former files of {node} still exist, start it with those.",
            "Otherwise have {to} take over without votes; what it lacks is lost." => force,
            "Ask for a repair when every shard has a primary." => ask("repair"),
        ],
        None => remedy![
            "Start {node}. Start other primaries only as the finding of their shard says.",
            "If they are gone for good, and not just cut off, have {to} take over without votes; what the old primary took last is lost." => force,
        ],
    };
    remedy![
        "Bring the majority back, but start no primary before you have read the next steps. No replica can be elected: {needed} primaries have to vote, and {to} reaches {reached}."
    ] + has_keys(to, seen).then(|| save_first(node, to, seen))
        + then
}

/// Advice if no Sentinel runs, or most do not know the name. Every failover goes through one.
fn unwatched(group: &SentinelGroup, to: &Address, seen: &Observation) -> Option<Remedy> {
    let (name, line) = (&group.name, replicaof_line(to));
    if group.sentinels.iter().all(|one| matches!(Condition::of(one, seen), Condition::Gone(_))) {
        return Some(
            remedy![
                "No Sentinel runs, and every failover goes through one: start them.",
                "Only if you cannot, promote {to} by hand; what it lacks is lost.",
            ] + promote_by_hand(&group.members, to, seen)
                + remedy![
                    "Put {line} into the files of nodes that are down.",
                    "Delete all lines about `{name}` from the Sentinels' files before they start, or they may depose {to}. Then ask for repair." => ask("repair"),
                ],
        );
    }
    group.majority_lacks_name(seen).then(|| remedy![
        "The Sentinels watch nothing by the name `{name}`, so promote {to} yourself, and then send it CONFIG REWRITE; what the old primary took last is lost." => promote(to, seen),
        "Have the Sentinels watch it, with a repair." => ask("repair"),
    ])
}

/// A warning if the restarted primary waits for a member that is silent.
fn before_sibling_is_back(node: &Address, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let sibling = single_shard::waits_for(node, shard, seen)?;
    seen.report(sibling).is_none().then(|| {
        remedy!["Do that before {sibling} is back: {node} waits for it, and may give up its own data to replicate it."]
    })
}

/// The way out in mode `replication` if no plan can promote `to`.
fn without_config(want: &Topology, to: &Address, seen: &Observation) -> Option<Remedy> {
    let is_replication = matches!(want.layout, Layout::Replication { .. });
    (is_replication && has_keys(to, seen) && seen.report(to)?.lacks_config()).then(|| {
        remedy!["That plan is refused while CONFIG is renamed on {to}: promote it by hand instead, and correct `replicaof` in the nodes' files."]
            + promote_by_hand(want.layout.members(), to, seen)
    })
}
