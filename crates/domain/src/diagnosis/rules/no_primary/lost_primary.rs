//! Advice for a shard whose last primary will not recover by itself: whether to restart it or
//! promote a replica, and what each choice loses. A sentence that is appended to others begins with
//! a space.

use crate::diagnosis::finding::{command, failover_to, how_to_promote};
use crate::model::text::{count, list};
use crate::model::{Address, ClusterNodeId, FailoverMethod, Layout, Shard, Topology};
use crate::observed::cluster::elections::votes;
use crate::observed::cluster::{has_lost_its_place, vanished_unnoticed};
use crate::observed::ledger::key_counts::are_many_missing;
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
use crate::observed::{Observation, Report, Role, ShardState};
use crate::operations::command_rights::OF_SENTINELS;
use crate::operations::successor;

/// For advice that races the Sentinels. Once they have promoted a node, clients write there.
const UNLESS_PROMOTED: &str = "But send ROLE to each data node before the first REPLICAOF: if one is primary by then, send no REPLICAOF and only ask for repair, or what clients have written there is lost.";

const COMPARE: &str =
    "Copy the files of all of them, and start the one with the newest data first.";

/// The whole advice. `node` is the member that was primary last.
pub(super) fn restart_or_replace(
    want: &Topology,
    state: &ShardState,
    node: &Address,
    seen: &Observation,
) -> String {
    if let Some(advice) = beside_outdated_claimant(want, &state.shard, node, seen) {
        return advice;
    }
    let first = all_wait(want, &state.shard, node, seen)
        .or_else(|| start_fuller_copy(want, &state.shard, seen))
        .or_else(|| keep_former_primary_down(want, node, seen));
    let advice = first.unwrap_or_else(|| by_force(want, state, node, seen));
    let passed_over = newer_but_barred(&state.shard, seen).unwrap_or_default();
    stop_bystander(state, seen).unwrap_or_default()
        + &outside_copy(&state.shard, node, seen).unwrap_or_default()
        + &passed_over
        + &advice
        + &guess_caveat(&state.shard, seen)
}

/// The whole advice if the only other copy is on a member that runs as a primary without the writes of `node`.
fn beside_outdated_claimant(
    want: &Topology,
    shard: &Shard,
    node: &Address,
    seen: &Observation,
) -> Option<String> {
    let (stale, _) = single_shard::outdated_claimant(shard, seen)
        .filter(|(stale, led)| *led == node && single_shard::deposition(stale, seen).is_none())?;
    let has_other_copy = |member: &Address| member != stale && has_keys(member, seen);
    let keys = seen.report(stale)?.keys;
    let is_down = |member: &&Address| *member != node && seen.report(member).is_none();
    let third = shard.members.iter().find(is_down).map(|third| {
        format!("start {third}, which may have those writes, and read this finding again. Only if that is gone too, ")
    });
    let lacks_sentinel = SentinelGroup::of(want).is_some() && !seen.is_watched();
    let sentinels =
        if lacks_sentinel { " Reeve names the new primary only once a Sentinel runs." } else { "" };
    (!shard.members.iter().any(has_other_copy)).then(|| {
        format!(
            "Copy the data files of {stale}, and bring {node} back: {stale} runs as a primary, but lacks what {node} has written since they were last in sync. If the data of {node} is gone for good, make sure that it does not run. Then {}go on with the {} of {stale}: {}.{sentinels}",
            third.unwrap_or_default(),
            count(keys, "key"),
            how_to_promote(stale, want, seen)
        )
    })
}

/// Advice to prepend if servers outside the topology copied `node` to the last, and no member that answers did. Ends
/// with a space.
fn outside_copy(shard: &Shard, node: &Address, seen: &Observation) -> Option<String> {
    let held = seen.sighting(node).silence()?.led_with.as_deref()?;
    let has_kept_up = |member: &Address| {
        let is_attached =
            held.replicas.contains(member) && how_far_behind(node, member, seen).is_none();
        let report = seen.report(member).filter(|report| report.keys > 0);
        report.is_some_and(|report| is_attached || report.replication.offset >= held.offset)
    };
    let outsiders = held.replicas.iter().filter(|replica| !seen.nodes.contains_key(replica));
    let outsiders: Vec<String> = outsiders.map(Address::to_string).collect();
    (!outsiders.is_empty() && !shard.members.iter().any(has_kept_up)).then(|| {
        format!(
            "Newer data than any member's may be on {}, which replicated {node} from outside the topology. Before you start or promote a node, send SAVE there and keep a copy of that snapshot. ",
            list(&outsiders)
        )
    })
}

/// Advice to prepend if every eligible replica is behind one with priority 0. Ends with a space.
fn newer_but_barred(shard: &Shard, seen: &Observation) -> Option<String> {
    let newest = with_newest_data(&shard.members, seen)?;
    let theirs =
        seen.report(&newest).filter(|report| report.has_priority_zero() && report.keys > 0)?;
    let eligible =
        || shard.members.iter().filter_map(|m| seen.report(m)).filter(|r| !r.has_priority_zero());
    (eligible().next().is_some() && eligible().all(|own| is_behind(own, theirs))).then(|| {
        format!(
            "{newest} has the newest data, and loses it when another replica takes over, since its own `replica-priority` is 0. To keep that data, send {} before you start any node or Sentinel, and read this finding again. Otherwise: ",
            command(&newest, "CONFIG SET replica-priority 1")
        )
    })
}

/// Advice to prepend if a member accepts writes on different data, since a failover would leave two
/// primaries. Ends with a space.
fn stop_bystander(state: &ShardState, seen: &Observation) -> Option<String> {
    let serves = |node: &&Address| seen.report(node).is_some_and(|r| r.serves() && r.keys > 0);
    let node = state
        .shard
        .members
        .iter()
        .find(serves)
        .filter(|_| state.why == Why::ClaimantHasOtherData)?;
    Some(format!("First stop {node}, which takes writes on other data. "))
}

/// Advice if replicas wait for a dead node that was already replaced as primary. Its successor does
/// that after a restart with its old `replicaof`, and would sync the older data.
fn replaced_already(
    want: &Topology,
    node: &Address,
    to: &Address,
    seen: &Observation,
) -> Option<String> {
    let silence = seen.sighting(node).silence()?;
    let was_replaced = (silence.led_with.is_some() && silence.led_as.is_none())
        || seen.marks_on(node).any(|mark| mark.what.deposed().is_some_and(|mark| mark.forced))
        || want.layout.single_shard().and_then(|shard| demoted_by_restart(shard, seen)) == Some(to);
    let report = seen.report(to).filter(|r| {
        was_replaced && !r.cluster_enabled && r.never_synced_since_start() && r.keys > 0
    })?;
    let how = how_to_promote(to, want, seen);
    Some(format!(
        "Do not start {node} yet: it was replaced as primary and lacks all that was written since, and {to} would copy it. {to} was started with an old `replicaof`, and holds the {} of its files. Unless those are older than that failover, or a member that is down has newer ones, {how}.",
        count(report.keys, "key")
    ))
}

/// Advice if the last primary is back as a replica with far fewer keys or from an old snapshot, and waits for a silent
/// member that had its data.
fn start_fuller_copy(want: &Topology, shard: &Shard, seen: &Observation) -> Option<String> {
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
    shard.members.iter().all(is_poorer).then(|| {
        format!(
            "Copy the files of {copy}, bring it back, and read this finding again: it was a replica with about all {} of {}, which has come back with {}{}. Promote no node before that. If the data of {copy} is gone for good, {}.",
            count(had, "key"),
            last.node,
            own.keys,
            if own.keys > 0 { " from older files" } else { "" },
            how_to_promote(&newest, want, seen)
        )
    })
}

/// Advice if replicas wait for a node that is down, although another one was the primary last and cannot take over now.
fn keep_former_primary_down(want: &Topology, node: &Address, seen: &Observation) -> Option<String> {
    let shard =
        want.layout.single_shard().filter(|shard| demoted_by_restart(shard, seen).is_none())?;
    let last = &last_primary::unreplaced(shard, seen).filter(|last| last.node != *node)?.node;
    let holder = with_newest_data(&shard.members, seen).filter(|holder| has_keys(holder, seen));
    let is_down = |member: &Address| {
        matches!(Condition::of(member, seen), Condition::Gone(_) | Condition::Hangs(_))
    };
    let third = shard.members.iter().find(|m| *m != node && *m != last && is_down(m));
    let otherwise = match (holder, third) {
        (Some(holder), _) => {
            format!("go on with the keys of {holder}: {}", how_to_promote(&holder, want, seen))
        }
        (None, Some(third)) => format!(
            "start {third}, which may have a copy, and read this finding again. Only if that is gone too, start {node}"
        ),
        (None, None) => format!("start {node} after all: what was written since it led is lost"),
    };
    let next = match Condition::of(last, seen) {
        Condition::Gone(_) | Condition::Hangs(_) => format!(
            "Copy the files of {last}, start it, and read this finding again. If {last} is gone for good, {otherwise}"
        ),
        Condition::Loads(_) => format!("Wait until {last} has loaded its data"),
        Condition::Well(report) if report.keys == 0 || report.never_synced_since_start() => {
            format!(
                "{last} has come back with {}. Unless you have newer files of it, {otherwise}",
                count(report.keys, "key")
            )
        }
        Condition::Refuses(silence) => format!(
            "{last} answers Reeve with an error ({}): mend that, and read this finding again",
            silence.answer()
        ),
        Condition::Well(_) | Condition::HeardByOthers(_) | Condition::Unknown => return None,
    };
    is_down(node).then(|| {
        format!(
            "Do not start {node} yet, unless somebody promoted it while Reeve was away: Reeve saw {last} as primary last, and nodes that wait for {node} would copy its older data. {next}."
        )
    })
}

/// Which of several members that are down has the newest data on disk. Begins with a space.
pub(super) fn start_order(shard: &Shard, seen: &Observation) -> Option<String> {
    let members = shard.members.iter().filter(|_| shard.members.len() > 1);
    let silent = members.filter_map(|node| Some((node, seen.sighting(node).silence()?)));
    let led = silent.filter(|(_, silence)| silence.led_as.is_some());
    let (node, silence) = led.max_by_key(|(_, silence)| silence.since)?;
    let named = seen.watches().max_by_key(|watch| watch.epoch).and_then(|w| w.primary_in(seen));
    Some(match named.filter(|named| *named != node) {
        Some(named) => format!(
            " Reeve saw {node} as primary last, but the Sentinels name {named}, which may have taken over since. {COMPARE}"
        ),
        None if silence.led_with.as_ref().is_some_and(|held| held.appended) => format!(
            " Reeve saw {node} as primary last, with an append-only file: if that is intact, start it first, and the others only when it answers with its keys. Otherwise one with older data may lead, and the writes since then are lost. But if somebody promoted another node while Reeve was not running, start that one first."
        ),
        None => format!(
            " Reeve saw {node} as primary last, but without an append-only file: it comes back with its last snapshot or empty, and its replicas would copy that. {COMPARE}"
        ),
    })
}

/// Whether the wanted topology lacks this shard, which still has slots.
fn is_being_removed(want: &Topology, shard: &Shard) -> bool {
    matches!(&want.layout, Layout::Cluster { shards } if shards.iter().all(|(wanted, _)| wanted.id != shard.id))
}

/// The plan that brings members back in that have lost their `nodes.conf`. A repair leaves out a shard that is being removed.
fn plan_to_rejoin(want: &Topology, shard: &Shard) -> &'static str {
    match is_being_removed(want, shard) {
        true => "a revert to the version that has this shard (remove it again afterwards)",
        false => "a repair",
    }
}

/// The last resort if the shard's nodes do not come back.
pub(super) fn gone_for_good(want: &Topology, shard: &Shard) -> &'static str {
    match &want.layout {
        Layout::Cluster { .. } if is_being_removed(want, shard) => {
            " This shard was being removed. If all of its nodes are gone for good, the intent `replace_shard` has new nodes serve the slots that had not moved, empty or from a backup. To give up those keys without new nodes, send CLUSTER FORGET with each old node's id to every node within a minute: the removal then ends by itself, or else ask for a repair. A node that is started again later drops its keys, so copy its files first."
        }
        Layout::Cluster { .. } => {
            " If they run at other addresses by now, name those in a new spec (PUT). If all of its nodes are gone for good, the intent `replace_shard` has new nodes serve its slots: empty, or with the keys of a backup if the first of them was started from one."
        }
        Layout::Replication { .. } | Layout::Sentinel { .. } => {
            " If they run at other addresses by now, have them follow the one with the newest data (REPLICAOF), have any Sentinels forget the old ones (SENTINEL REMOVE), and name the new ones in a new spec (PUT). If all of its nodes are gone for good, delete the topology and create it anew, from a backup if there is one."
        }
        Layout::Gone => "",
    }
}

/// A hint at the ACL permissions that Sentinels need to promote a replica, if one has returned `NOPERM` errors.
fn rights_of_sentinels(seen: &Observation) -> String {
    let has_refused = |report: &Report| {
        report.replication.primary.is_some() && report.statistics.errors.contains_key("NOPERM")
    };
    let Some((node, _)) = seen.reports().find(|(_, report)| has_refused(report)) else {
        return String::new();
    };
    // Sentinels send these in the same transaction as the promotion, which fails as a whole.
    let rights = OF_SENTINELS.iter().chain(&["client|kill", "config|rewrite"]);
    let rights = rights.map(|name| format!("+{name}")).collect::<Vec<_>>().join(" ");
    format!(
        " {node} has refused commands for want of rights: if `ACL LOG` there names the user of the Sentinels, that one needs {rights} and the channel &__sentinel__:hello on all nodes."
    )
}

/// What Sentinels need before they can be forced to promote this node.
fn before_forcing(want: &Topology, to: &Address, seen: &Observation) -> Option<String> {
    Some(format!(" {}.", SentinelGroup::of(want)?.how_to_prepare_late_failover(to, seen)?))
}

/// The fallback if Sentinels will not promote this node, since a forced failover also goes through
/// a Sentinel.
fn without_sentinels(want: &Topology, to: &Address, seen: &Observation) -> String {
    let Some(group) = SentinelGroup::of(want) else { return String::new() };
    let when = match group.why_none_can_promote(to, seen) {
        Some(why) => format!("{why}, so that failover cannot succeed now. Instead"),
        None if seen.report(to).is_some_and(Report::lacks_config) => format!(
            "But CONFIG is renamed on {to}, which keeps Reeve from that, and Sentinels that were not told the new name. Instead"
        ),
        None if seen.report(to).is_some_and(|r| r.unknown_commands.contains(&"SLAVEOF")) => format!(
            "SLAVEOF is renamed on {to}, so that works only if the Sentinels were told the new name (`config_renamed`). Otherwise"
        ),
        None => "Where they find no good replica (NOGOODSLAVE), or are stuck in a failover to one that has died".to_owned(),
    };
    format!(" {when}: {}.", group.how_to_promote(to, seen))
}

/// Advice that takes priority over a failover if the old primary is back as a replica, and all
/// members wait for each other.
fn all_wait(want: &Topology, shard: &Shard, node: &Address, seen: &Observation) -> Option<String> {
    single_shard::waits_for(node, want.layout.single_shard()?, seen)?;
    if let Some(loads) = shard.members.iter().find(|m| seen.report(m).is_some_and(|r| r.loading)) {
        return Some(format!("Wait until {loads} has loaded its data: it may have the newest."));
    }
    let group = SentinelGroup::of(want)?;
    if let Some(last) = demoted_by_restart(shard, seen) {
        return Some(format!(
            "{last} was the primary last, and has the newest data unless it was started from older or damaged files. The Sentinels may promote another node at any moment. To keep that data, {}. {UNLESS_PROMOTED}",
            group.how_to_promote(last, seen)
        ));
    }
    let newest = with_newest_data(&shard.members, seen)?;
    let theirs = seen.report(&newest).filter(|report| report.never_synced_since_start())?;
    let is_older = |m: &&Address| seen.report(m).is_some_and(|own| is_behind(own, theirs));
    let older = shard.members.iter().filter(|m| *m != node).find(is_older)?;
    Some(format!(
        "{newest} has newer data than {older}, which the Sentinels may promote at any moment. To keep it, {}. {UNLESS_PROMOTED}",
        group.how_to_promote(&newest, seen)
    ))
}

/// A caveat if offsets cannot confirm the choice of the successor; empty otherwise.
fn guess_caveat(shard: &Shard, seen: &Observation) -> String {
    if let Some(last) = demoted_by_restart(shard, seen) {
        let fuller = with_newest_data(&shard.members, seen).filter(|fuller| {
            seen.report(last).zip(seen.report(fuller)).is_some_and(|(own, its)| own.keys < its.keys)
        });
        let caveat = |fuller| {
            format!(
                " {fuller} holds more keys: take that one unless keys were deleted since it stopped."
            )
        };
        return fuller.map(caveat).unwrap_or_default();
    }
    let reports = || shard.members.iter().filter_map(|node| seen.report(node));
    let differ = |one: &Report| reports().any(|o| lack_offsets(one, o) && one.keys != o.keys);
    let has_loaded = |report: &Report| report.never_synced_since_start() && !report.loading;
    if reports().all(has_loaded) && reports().any(differ) {
        " These nodes were started from files that keep no offset, so Reeve goes by their numbers of keys: if another one ran for longer, take that one.".to_owned()
    } else {
        String::new()
    }
}

/// Explains the risk of restarting a dead primary whose replicas have its keys.
fn comes_back_with_less(node: &Address) -> String {
    format!(
        "Without an append-only file {node} comes back with its last snapshot or empty, and replicas that still wait for it copy that."
    )
}

/// What to do before restarting a dead primary anyway. Ends with a space.
fn save_first(node: &Address, holder: &Address, seen: &Observation) -> String {
    let (why, save) = (comes_back_with_less(node), command(holder, "SAVE"));
    if let Some(stale) = seen.report(holder).filter(|_| !has_current_copy(holder, node, seen)) {
        return format!(
            "{why} {holder} holds {}, which may be older than that snapshot: first send {save}, and keep a copy of both files. Give {node} the one of {holder} only if its own is missing, or was written before {holder} stopped copying. ",
            count(stale.keys, "key")
        );
    }
    format!(
        "{why} Unless it has that file, first send {save}, and copy that snapshot into the `dir` of {node}, in the place of its own (keep a copy of that): started with `appendonly no`, it loads all keys from that. "
    )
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
) -> Option<String> {
    seen.report(to).filter(|report| report.has_priority_zero())?;
    Some(format!(
        "{to} has the keys, and is never promoted because of its `replica-priority` 0. Send {}, then ask for {} unless it has taken over by then. {} So unless that file is there and intact, start it only afterwards.",
        command(to, "CONFIG SET replica-priority 100"),
        failover_to(to, "force", Some(shard.index)),
        comes_back_with_less(dead)
    ))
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
) -> Option<String> {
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
    (!holders.is_empty()).then(|| {
        format!(
            "{node} ({keys}) was primary last, with {} as replica, and they run without their nodes.conf. Copy their files. {keep}: send FLUSHALL and CLUSTER RESET HARD to the members that you do not keep, then ask for {}.",
            list(&holders),
            plan_to_rejoin(want, shard),
            keys = count(keys, "key")
        )
    })
}

/// Advice if a cluster node that is no member of the shard replicates its silent primary, as after a replica migration.
fn by_stray_replica(shard: &Shard, node: &Address, seen: &Observation) -> Option<String> {
    let is_stray = |other: &&Address| {
        !shard.members.contains(other) && seen.view(other).is_some() && seen.follows(other, node)
    };
    let strays = seen
        .nodes
        .keys()
        .filter(is_stray)
        .filter(|other| seen.report(other).is_some_and(|r| r.keys > 0));
    let stray = with_newest_data(strays, seen).filter(|_| seen.report(node).is_none())?;
    Some(format!(
        "{stray} is no member of this shard, but replicates {node} and has its keys. {}Start {node} again. If it is gone for good, and not just cut off, send {}; what {node} took last is lost. Once every shard has a primary, ask for accept_drift.",
        save_first(node, &stray, seen),
        command(&stray, "CLUSTER FAILOVER TAKEOVER")
    ))
}

/// Advice if no member can take over from `node`. `whys` has each member's reason.
fn without_successor(
    want: &Topology,
    shard: &Shard,
    node: &Address,
    whys: &[String],
    seen: &Observation,
) -> String {
    let why = match whys {
        [] => "it has no replica".to_owned(),
        whys => format!("nobody can take over, since {}", whys.join("; ")),
    };
    let takeover = single_shard::last_takeover(shard, seen);
    if let Some((old, _)) = takeover.filter(|(old, to)| *to == node && seen.report(old).is_some()) {
        return format!(
            "Start {node} again: it took over from {old}, which lacks all that was written since, and will follow it and lose what it takes meanwhile. If {node} is gone for good, ask for {}; what only {node} has is lost.",
            failover_to(old, "force", Some(shard.index))
        );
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
        let or_repair = match has_keys(node, seen) {
            true => format!(
                " If only that file is lost, and its keys are those of the shard, {} gives it its slots back.",
                plan_to_rejoin(want, shard)
            ),
            false => String::new(),
        };
        return format!(
            "{node} runs, but without its cluster configuration: see whether it was started with another `dir` or without its volume, and start it again with the right one.{or_repair}{}",
            gone_for_good(want, shard)
        );
    }
    let is_down = |member: &Address| member != node && seen.sighting(member).is_mute();
    // A replica that is down may have the only copy on disk.
    if holder.is_none()
        && shard.members.iter().any(is_down)
        && let Some(order) = why_not_start_first(node, shard, seen)
    {
        return format!(
            "Do not start {node} yet: {why}.{order} If that is a replica, keep {node} down and read this finding again.{}",
            gone_for_good(want, shard)
        );
    }
    let first = holder.map(|holder| save_first(node, &holder, seen)).unwrap_or_default();
    format!("{first}Start {node} again: {why}.{}", gone_for_good(want, shard))
}

/// Why a dead primary may come back with less than its replicas have on disk. Begins with a space.
fn why_not_start_first(node: &Address, shard: &Shard, seen: &Observation) -> Option<String> {
    let silence = seen.sighting(node).silence()?;
    match &silence.led_with {
        Some(held) => start_order(shard, seen).filter(|_| !held.appended),
        None => silence.reported_at.is_none().then(|| {
            let risk = comes_back_with_less(node);
            format!(" Reeve has not seen what it keeps on disk. {risk} {COMPARE}")
        }),
    }
}

/// Advice if the Sentinels will not promote `to` in the place of `node`.
fn by_overruling_sentinels(
    group: &SentinelGroup,
    node: &Address,
    to: &Address,
    seen: &Observation,
) -> String {
    let by_hand = format!("{}; all that only {node} has is lost", group.how_to_promote(to, seen));
    if seen.report(node).is_some() {
        return format!("Copy the data files of {node}. To go on with {to}, {by_hand}.");
    }
    format!(
        "Start {node} again only if it has an intact append-only file, or a snapshot that is newer than the data of {to}. {} Otherwise {by_hand}. Put `replicaof {} {}` into the file of {node} before it starts again, or it takes writes beside {to}.",
        comes_back_with_less(node),
        to.host(),
        to.port()
    )
}

/// Advice on the forced failover that restores a shard whose primary is gone.
fn by_force(want: &Topology, state: &ShardState, node: &Address, seen: &Observation) -> String {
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
    if let Some(group) = SentinelGroup::of(want)
        && let Some(why) = group.why_passed_over(&to, seen)
    {
        return format!("{to} {why}. {}", by_overruling_sentinels(&group, node, &to, seen));
    }
    let votes = seen.view(&to).map(|view| votes(view, seen));
    let votes = votes.filter(|(reached, needed)| reached < needed);
    let method = if votes.is_some() { "takeover" } else { "force" };
    let force = failover_to(&to, method, Some(shard.index));
    let of_old_primary = match Condition::of(node, seen) {
        Condition::Hangs(_) => format!(
            " {node} only hangs, as far as can be told: stop its process first, since it may wake up and take writes that are lost."
        ),
        Condition::Gone(_) if has_keys(&to, seen) && votes.is_none() => format!(
            " {} So unless that file is there and intact, start it only after a replica has taken over. The same holds for other members that are down.",
            comes_back_with_less(node)
        ),
        _ => String::new(),
    };
    let first = if has_keys(&to, seen) { save_first(node, &to, seen) } else { String::new() };
    let is_gone = matches!(Condition::of(node, seen), Condition::Gone(_));
    let restarted = seen.report(&to).filter(|report| {
        report.never_synced_since_start() && !single_shard::has_just_stepped_down(&to, node, seen)
    });
    if let Some(Report { keys, .. }) = restarted.filter(|_| is_gone) {
        return format!(
            "First copy the data files of {to}: it will copy whatever {node} starts with. Start {node} again if it has an intact append-only file, or snapshots that are newer: {to} has not reached it since its own start, and holds only the {keys} keys that its files had. A file that `redis-check-aof --fix` has cut short may have less than that. Otherwise make sure that it does not run, and ask for {force}; all else that {node} has is lost.{}",
            without_sentinels(want, &to, seen)
        );
    }
    if let Some(how) =
        SentinelGroup::of(want).and_then(|g| g.how_to_promote_while_all_are_down(&to, seen))
    {
        return format!("{how}.{of_old_primary}");
    }
    if let Some(name) =
        SentinelGroup::of(want).filter(|g| g.majority_lacks_name(seen)).map(|g| g.name)
    {
        return format!(
            "The Sentinels watch nothing by the name `{name}`, so none of them promotes a replica. Send {} and then CONFIG REWRITE; what the old primary took last is lost. Then ask for {{\"kind\": \"repair\"}}, which has them watch it.{of_old_primary}",
            command(&to, "REPLICAOF NO ONE")
        );
    }
    let text = match want.layout {
        Layout::Cluster { .. } => match votes {
            Some((reached, needed)) if seen.report(node).is_some() => format!(
                "No replica can be elected: {needed} primaries have to vote, and {to} reaches {reached}. {first}If the former files of {node} still exist, start it with those. Otherwise ask for {force}, and for a repair when every shard has a primary; what {to} lacks is lost."
            ),
            Some((reached, needed)) => format!(
                "No replica can be elected: {needed} primaries have to vote, and {to} reaches {reached}. {first}Start {node}. Start other primaries only as the finding of their shard says. If they are gone for good, and not just cut off, ask for {force}; what the old primary took last is lost."
            ),
            None if vanished_unnoticed(node, seen) => format!(
                "The cluster holds no election, since {node} was back under a new id before anybody missed it. Ask for {force}. Then {}; what {to} lacks is lost.",
                if is_being_removed(want, shard) { "retry the removal" } else { "ask for repair" }
            ),
            None => format!(
                "The cluster elects a replica by itself while a majority of its primaries answers. Where no replica was elected, ask for {force}; what the old primary took last is lost."
            ),
        },
        Layout::Sentinel { .. } => format!(
            "Sentinels promote a replica by themselves while their quorum and a majority of them answer: see that they run and watch this shard. Or ask for {force}; what the old primary took last is lost.{}{}{}",
            before_forcing(want, &to, seen).unwrap_or_default(),
            rights_of_sentinels(seen),
            without_sentinels(want, &to, seen)
        ),
        Layout::Replication { .. } | Layout::Gone if returned.is_some() => format!(
            "All that answer wait for each other. Ask for {force}: {to} led before, and has the newest data unless it was started from older or damaged files, or somebody promoted another node while Reeve was away.{}",
            before_sibling_is_back(&to, shard, seen).unwrap_or_default()
        ),
        Layout::Replication { .. } | Layout::Gone
            if seen.report(&to).is_some_and(|r| r.keys == 0) =>
        {
            format!(
                "Start the old primary again: {to} holds no keys. {force} has the shard begin empty, and the old primary lose its data when it comes back."
            )
        }
        Layout::Replication { .. } | Layout::Gone if waits => format!(
            "All that answer wait for each other, as when a primary restarts with an old `replicaof` in its config file. Ask for {force}: {to} has the newest data as far as Reeve can tell, and what only another node has is lost."
        ),
        Layout::Replication { .. } | Layout::Gone => {
            format!("Ask for {force}: {to} takes over, and what it had not copied yet is lost.")
        }
    };
    let too_small = seen.report(&to).and_then(exceeds_own_limit);
    let too_small = too_small.map(|why| format!("{to} {why} first. ")).unwrap_or_default();
    let by_hand = without_config(want, &to, seen).unwrap_or_default();
    far_behind(node, &to, seen).unwrap_or_default()
        + &too_small
        + &text
        + &by_hand
        + &of_old_primary
}

/// A warning if the restarted primary waits for a member that is silent. Begins with a space.
fn before_sibling_is_back(node: &Address, shard: &Shard, seen: &Observation) -> Option<String> {
    let sibling = single_shard::waits_for(node, shard, seen)?;
    seen.report(sibling).is_none().then(|| {
        format!(" Do that before {sibling} is back: {node} waits for it, and may give up its own data to copy it.")
    })
}

/// The way out in mode `replication` if no plan can promote `to`. Begins with a space.
fn without_config(want: &Topology, to: &Address, seen: &Observation) -> Option<String> {
    let is_replication = matches!(want.layout, Layout::Replication { .. });
    (is_replication && has_keys(to, seen) && seen.report(to)?.lacks_config()).then(|| {
        format!(
            " That plan is refused while CONFIG is renamed on {to}: send {} instead, and REPLICAOF {} {} to the other nodes, and correct `replicaof` in their files.",
            command(to, "REPLICAOF NO ONE"),
            to.host(),
            to.port()
        )
    })
}

/// Advice to prepend if the successor lacks much of what the silent primary had, as after a long
/// full sync. Ends with a space.
fn far_behind(node: &Address, to: &Address, seen: &Observation) -> Option<String> {
    let behind = how_far_behind(node, to, seen)?;
    Some(format!("{behind}. Bring {node} back if its data is intact. Otherwise: "))
}
