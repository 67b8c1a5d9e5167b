//! Chooses the advice for a shard without a primary.
//!
//! The advice depends on whether the primary is alive. If it answers with an error, fix it rather
//! than force a failover: it may still be accepting writes. If it hangs, wait at first: it may
//! resume at any moment.

use chrono::TimeDelta;

use super::lost_primary::{gone_for_good, restart_or_replace, start_order};
use crate::Timestamp;
use crate::diagnosis::common::promotion::promotion;
use crate::diagnosis::prelude::*;
use crate::model::text::shell_word;
use crate::model::{Fault, Shard, Topology, WANTS_TLS};
use crate::observed::Silence;
use crate::observed::cluster::{identity_at, served};
use crate::observed::ledger::key_counts::are_most_missing;
use crate::observed::nodes::condition::Condition;
use crate::observed::replicas::candidates::{is_behind, with_newest_data};
use crate::observed::replicas::foreign_copies::is_foreign_copy;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::abandoned_switchover::{
    lost_successor, stepped_down_for, unread_sentinel,
};
use crate::observed::sentinels::instructions::SEND_FOREIGN_AWAY;
use crate::observed::shard_state::Incumbent;
use crate::observed::single_shard::new_addresses::holder_of_more;
use crate::observed::single_shard::{is_emptied, is_hand_over_stuck};
use crate::observed::topology_state::is_taken_over;
use crate::operations::successor::{advice_for_disowned_replicas, advice_for_forgotten_primary};

/// How long to wait for a hung primary. Slow commands have usually finished by then.
const HANGS_AT_MOST: TimeDelta = TimeDelta::seconds(30);

pub(super) fn choose(
    want: &Topology,
    state: &ShardState,
    seen: &Observation,
    now: Timestamp,
) -> Remedy {
    beside_foreign_node(state, seen)
        .or_else(|| follows_itself(want, seen))
        .or_else(|| stuck_failover(&state.shard, seen))
        .or_else(|| broken_off(want, &state.shard, seen))
        .or_else(|| start_replica_alone(want, state, seen))
        .unwrap_or_else(|| {
            let moved = SentinelGroup::of(want).and_then(|g| g.how_to_follow_moved_primary(seen));
            let save = stop_empty_members(want, &state.shard, seen)
                .or_else(|| save_silent_members(&state.shard, seen));
            by_condition(want, state, seen, now)
                .only_after(save)
                .only_after(send_foreign_away(want, seen))
                .only_after(moved.map(
                    |how| remedy!["{how}." => ask("accept_drift"), "Go on only if it is not."],
                ))
        })
}

/// Advice if another server has the primary's address. The usual advice would have a person restart that server.
fn beside_foreign_node(state: &ShardState, seen: &Observation) -> Option<Remedy> {
    let is_gone = |node: &&Address| matches!(Condition::of(node, seen), Condition::Gone(_));
    let node = state.led_last().filter(|node| seen.sighting(node).is_foreign()).filter(is_gone)?;
    let holders = state.shard.members.iter().filter(|member| {
        seen.report(member).is_some_and(|own| own.keys > 0) && !is_foreign_copy(member, seen)
    });
    let failover = with_newest_data(holders, seen).map(|to| {
        remedy!["Have {to} take over, which has the shard's keys. That leaves the server at {node} alone." => force(&to)]
    });
    Some(
        failover.unwrap_or_default()
            + remedy![
                "If the primary's files are left, you can instead free {node} and start it there again.",
                "If the data of the server at {node} is the one that counts, delete this topology, which changes no node, and adopt it anew.",
            ],
    )
}

/// A primary that was sent `FAILOVER` has stepped down, and refuses every other change of role until its successor
/// answers.
fn stuck_failover(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    shard.members.iter().find_map(|node| {
        let link = &seen.report(node).filter(|report| report.role == Role::Replica)?.replication;
        let to = link.primary.as_ref().filter(|_| link.failover.is_some())?;
        Some(remedy![
            "Make sure that {to} is not running as a primary, and stop it if it hangs: somebody sent FAILOVER to {node}, which has stepped down and waits for {to} to take over.",
            "Then have {node} take writes again, with all of its data." => send(node, "FAILOVER ABORT"),
        ])
    })
}

/// Advice if one of Reeve's graceful failovers stopped after the old primary had stepped down.
fn broken_off(want: &Topology, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let waits =
        |node: &&Address| is_hand_over_stuck(node, seen) || lost_successor(node, seen).is_some();
    let node =
        shard.members.iter().filter(waits).find(|node| stepped_down_for(node, seen).is_some())?;
    let group = SentinelGroup::of(want).filter(|_| is_hand_over_stuck(node, seen));
    if let Some(rival) = group.and_then(|group| group.cut_off_candidates(node, seen).pop_first()) {
        let successor = stepped_down_for(node, seen)?;
        return Some(
            remedy![
                "Mend the network first. {node} has stepped down in a failover that Reeve does not finish: {rival} does not answer, nor do most Sentinels, which may have made it primary."
            ] + promotion(
                &format!("If they are down, promote {successor}."),
                successor,
                want,
                seen,
            ),
        );
    }
    let unread = lost_successor(node, seen).and_then(|lost| unread_sentinel(lost, seen));
    let first = unread.map(|sentinel| remedy![
        "First bring {sentinel} back or end its process: it may have finished the failover.",
        "If its host is down, send SENTINEL RESET with the master_name to the other Sentinels, and at once promote {node}." => promote(node, seen),
    ]);
    Some(
        remedy![
            "Promote no other node by hand, since it may have older data: {node} has stepped down in a failover that broke off."
        ] + first
            + remedy!["Ask for a repair, which finishes or undoes that failover." => ask("repair")],
    )
}

/// Advice if the primary of a cluster came back without any of its files while all its replicas are down. They would copy
/// it at its old address.
fn start_replica_alone(want: &Topology, state: &ShardState, seen: &Observation) -> Option<Remedy> {
    let Incumbent { node, identity } = state.incumbent.as_ref()?;
    let has_new_id = identity_at(node, seen)? != identity.as_ref()?;
    let was_emptied = seen.marks_on(node).any(|mark| mark.what.emptied().is_some());
    let replicas: Vec<&Address> = state.shard.members.iter().filter(|m| *m != node).collect();
    let are_down = !replicas.is_empty() && replicas.iter().all(|m| seen.sighting(m).is_mute());
    let stop = if seen.report(node).is_some() { "stop it" } else { "keep it down" };
    (has_new_id && was_emptied && are_down && state.shard.members.contains(node)).then(|| {
        let replicas = names(replicas);
        remedy![
            "Copy the files of {replicas} first: {node} came back without its keys and its `nodes.conf`.",
            "If it was only started with another `dir` or without its volume, start it with the right one. Otherwise {stop}, since a replica that starts would replicate it.",
            "Then start {replicas}, and read this finding again.",
        ] + gone_for_good(want, &state.shard)
    })
}

/// Advice if `node` was restarted with less data than a replica of it has. Making it primary again
/// would have the replicas copy that.
fn came_back_with_less(want: &Topology, node: &Address, seen: &Observation) -> Option<Remedy> {
    let (shard, own) = (want.layout.single_shard()?, seen.report(node)?);
    let newest = with_newest_data(shard.members.iter().filter(|m| seen.follows(m, node)), seen)?;
    let theirs = seen.report(&newest).filter(|theirs| theirs.keys > 0 && is_behind(own, theirs))?;
    let (own, theirs) = (count(own.keys, "key"), count(theirs.keys, "key"));
    Some(
        remedy![
            "Do not make {node} primary again: it runs as a replica with {own}, and {newest} would give up its {theirs}, which may be newer.",
            "Correct the `replicaof` that {node} is started with.",
        ] + promotion(&format!("Go on with {newest}."), &newest, want, seen),
    )
}

/// A caution if the Sentinels have met those of another deployment.
fn send_foreign_away(want: &Topology, seen: &Observation) -> Option<Remedy> {
    let group = SentinelGroup::of(want)?;
    let why = group.describe_foreign(&group.of_another_deployment(seen)?);
    Some(remedy!["See to these Sentinels first: {why}.", "{SEND_FOREIGN_AWAY}"])
}

/// A caution if all reachable members are empty primaries: Sentinels may promote one, and
/// make the node with the data sync from it.
fn stop_empty_members(want: &Topology, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    SentinelGroup::of(want)?;
    let answering = || shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)));
    let all = names(answering().map(|(node, _)| node));
    let are_empty = answering().all(|(_, r)| r.role == Role::Primary && r.keys == 0 && !r.loading);
    (are_empty && (1..shard.members.len()).contains(&answering().count())).then(|| remedy![
        "First stop {all}, and copy the files of the nodes that are down: the Sentinels may promote an empty node, and have all others replicate it."
    ])
}

/// A caution if a member runs as primary without its keys while others are down.
fn save_silent_members(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let emptied = shard.members.iter().find(|node| is_emptied(node, seen))?;
    let is_down = |node: &&Address| seen.sighting(node).is_mute();
    let down = names(shard.members.iter().filter(is_down));
    (!down.is_empty()).then(|| remedy![
        "First copy the files of {down}, and follow the finding `emptied_primary`: {emptied} has lost its keys, and a replica that is started gives up its own to replicate it."
    ])
}

fn by_condition(want: &Topology, state: &ShardState, seen: &Observation, now: Timestamp) -> Remedy {
    if let Some(advice) = advice_for_forgotten_primary(&state.shard, seen) {
        return by_sentence(&advice);
    }
    let Some(node) = state.led_last() else {
        let refuses = |node: &&Address| matches!(Condition::of(node, seen), Condition::Refuses(_));
        if let Some(node) = state.shard.members.iter().find(refuses)
            && let Some(silence) = seen.sighting(node).silence()
        {
            let is_gone = |node: &&Address| matches!(Condition::of(node, seen), Condition::Gone(_));
            let Some(dead) = state.shard.members.iter().find(is_gone) else {
                return advice_for_error(node, silence);
            };
            let (error, cure) =
                (silence.answer(), Fault::new(&silence.code, &silence.message, node).recovery());
            return remedy![
                "Let Reeve read {node}, which answers with an error ({error}). {dead} is down, and may be the primary: Reeve can tell only then.",
                "{cure}",
            ];
        }
        let start = start_order(&state.shard, seen).unwrap_or_default()
            + remedy!["Start the nodes of the shard that are down, those with the data first."];
        let cut_off = reaches_nobody(seen).then(|| {
            remedy![
                "No node answers in time: see first whether it is Reeve's host that is cut off."
            ]
        });
        return start.only_after(cut_off) + gone_for_good(want, &state.shard);
    };
    if !state.shard.members.contains(node) && want.layout.members().contains(node) {
        if is_taken_over(state, seen) {
            return after_takeover(node, state, seen);
        }
        return remedy![
            "Empty no node: {node} leads this shard, and is listed in another one, so nodes may have each other's addresses since a restart.",
            "Where `CLUSTER NODES` shows `noaddr`, introduce the two (`CLUSTER MEET`).",
            "Then record the addresses." => ask("accept_drift"),
        ];
    }
    if !state.shard.members.contains(node) {
        if let Some(advice) =
            want.layout.single_shard().and_then(|shard| start_abandoned_primary(shard, node, seen))
        {
            return advice;
        }
        return remedy![
            "The members follow {node}, which is no node of this topology. Find out whose it is and who had them follow it, before anything else.",
            "If it is your primary at a new address, put that into the spec in place of the old one.",
        ] + start_only_holder(&state.shard, seen)
            + without_outsider(want, &state.shard, seen);
    }
    if let Some(away) = follows_outsider(want, node, &state.shard, seen) {
        return away;
    }
    if let Some(advice) = advice_for_disowned_replicas(&state.shard, node, seen) {
        return by_sentence(&advice);
    }
    let without_force = match Condition::of(node, seen) {
        Condition::Refuses(silence) => Some(advice_for_error(node, silence)),
        Condition::HeardByOthers(silence) if silence.timed_out => Some(
            remedy![
                "Other nodes hear from {node}. It needs no failover, unless it has restarted and loads an old snapshot: then force one before its replicas replicate that."
            ] + may_be_overloaded(node)
                + remedy![
                    "If it answers at once on its own machine, see what keeps Reeve's host from connecting to it."
                ],
        ),
        Condition::HeardByOthers(_) if node.has_name() => Some(remedy![
            "Other nodes hear from {node}, over links that they opened earlier. See whether its name still leads to that server, and point it back if not. It needs no failover.",
            "Otherwise see what keeps Reeve's host from connecting to it.",
        ]),
        Condition::HeardByOthers(_) => Some(remedy![
            "Other nodes hear from {node}: see what keeps Reeve's host from connecting to it. It needs no failover."
        ]),
        Condition::Loads(report) => {
            let left = report.persistence.loading_eta_seconds.unwrap_or(0);
            let wait =
                remedy!["Wait until {node} has loaded its data, for about {left} seconds more."];
            Some(wait.only_after(snapshot_may_be_old(node, report, &state.shard, seen)))
        }
        Condition::Hangs(silence) if silence.timed_out => advice_to_wait(node, silence, now)
            .or_else(|| {
                Some(
                    restart_or_replace(want, state, node, seen)
                        .only_after(Some(may_be_overloaded(node))),
                )
            }),
        Condition::Hangs(silence) => advice_to_wait(node, silence, now),
        Condition::Well(_) => dropped_its_slots(node, state, seen),
        Condition::Gone(_) | Condition::Unknown => None,
    };
    without_force.unwrap_or_else(|| restart_or_replace(want, state, node, seen))
}

/// Advice that refusals share, whose sentences are steps in order.
fn by_sentence(advice: &str) -> Remedy {
    Remedy::of(advice.split(". ").map(|sentence| (format!("{sentence}."), Means::ByHand)))
}

/// The advice if members follow an outside node that lacks most keys of their silent primary.
fn start_abandoned_primary(
    shard: &Shard,
    outsider: &Address,
    seen: &Observation,
) -> Option<Remedy> {
    let node = holder_of_more(shard, are_most_missing, seen)?;
    Some(remedy![
        "Start {node} again, and then ask for repair: it led last, and the members that follow {outsider} lack most of its keys. But if {outsider} is that primary at a new address and they are still replicating it, wait." => ask("repair"),
        "If the keys were deleted on purpose or are gone for good, delete the topology, which changes no node, and adopt it anew.",
    ])
}

/// The advice if the last primary is down, and all members that answer hold another server's data.
fn start_only_holder(shard: &Shard, seen: &Observation) -> Option<Remedy> {
    let has_led =
        |node: &&Address| seen.sighting(node).silence().is_some_and(|s| s.led_as.is_some());
    let mut answering = shard.members.iter().filter(|member| seen.report(member).is_some());
    let are_all_foreign = answering.all(|member| is_foreign_copy(member, seen));
    let node = shard.members.iter().find(has_led).filter(|_| are_all_foreign)?;
    Some(remedy![
        "If it is not, promote none of them: {node} led last, and they have no copy of its data.",
        "Start {node} again, and then ask for repair." => ask("repair"),
    ])
}

/// The way out if no member is in sync with the outside node that all of them follow.
fn without_outsider(want: &Topology, shard: &Shard, seen: &Observation) -> Option<Remedy> {
    want.layout.single_shard()?;
    let waits = |r: &Report| r.role == Role::Replica && !r.replication.link_up && !r.loading;
    let are_waiting = shard.members.iter().all(|node| seen.report(node).is_some_and(waits));
    // A tie goes to the first member, as in a failover.
    let newest = with_newest_data(shard.members.iter().rev(), seen).filter(|_| are_waiting)?;
    let when = format!(
        "None of them has a working link to it, but if it runs, they may replace their data with its own at any moment. If it is gone for good, or was never meant, go on with the data of {newest}."
    );
    Some(promotion(&when, &newest, want, seen))
}

/// Advice if a primary of a cluster has its keys and its replicas, but nobody owns its slots.
fn dropped_its_slots(node: &Address, state: &ShardState, seen: &Observation) -> Option<Remedy> {
    let report = seen.report(node).filter(|r| r.cluster_enabled && r.role == Role::Primary)?;
    let is_empty = |member: &Address| seen.report(member).is_some_and(|report| report.keys == 0);
    let has_all_keys = report.keys > 0 || state.shard.members.iter().all(is_empty);
    let is_intact = has_all_keys && !is_emptied(node, seen) && seen.view(node)?.peers.len() > 1;
    (is_intact && served(seen).intersection(&state.slots).is_empty()).then(|| remedy![
        "{node} runs, but has dropped its slots, as by CLUSTER DELSLOTS or FLUSHSLOTS: a repair gives them back. It needs no failover." => ask("repair")
    ])
}

/// Advice if nodes of other shards serve the slots while members of this one are down. `node` has
/// most of them.
fn after_takeover(node: &Address, state: &ShardState, seen: &Observation) -> Remedy {
    let copy = "Copy the files of the members that are down before you start them: they give up their keys.";
    match seen.report(node).zip(seen.view(node)).filter(|(_, view)| view.my_slots() == state.slots)
    {
        Some((Report { keys, .. }, _)) => {
            let keys = count(keys, "key");
            remedy![
                "{copy} {node} leads this shard with {keys}, and is listed in another one. If the cluster elected it before its first sync was complete, data is missing.",
                "Then record where it is." => ask("accept_drift"),
            ]
        }
        None => remedy![
            "Other shards serve these slots. {copy}",
            "If this shard was removed on purpose, send the spec without it and its nodes.",
            "If a plan that was to add this shard broke off, start its nodes and retry that plan, or revert it.",
            "Otherwise form the shard again on new nodes, while the old ones are down. After `redis-cli --cluster fix` the old keys are missing." => template("replace_shard", None),
        ],
    }
}

/// A caution if a primary loads a snapshot while a replica still has the data of its previous
/// run. Only the operator knows whether it saved when it stopped.
fn snapshot_may_be_old(
    node: &Address,
    report: &Report,
    shard: &Shard,
    seen: &Observation,
) -> Option<Remedy> {
    // While a server loads its append-only file, `INFO` says that it has none.
    report.settings.get("appendonly").filter(|appends| *appends == "no")?;
    let has_copy =
        |r: &Report| r.keys > 0 && !r.loading && r.replication.link_down_seconds.is_some();
    let waiting = shard
        .members
        .iter()
        .filter(|member| seen.follows(member, node) && seen.report(member).is_some_and(has_copy));
    let replica = with_newest_data(waiting, seen)?;
    Some(remedy![
        "Did {node} crash? Then the snapshot that it loads lacks the latest writes. If {replica} was in sync until the crash, it has them until the load ends: have it take over now." => Means::Ask(failover(&replica, "force", Some(shard.index)))
    ])
}

/// Advice if the old primary was made a replica of an outside node, whose data replaces its own.
fn follows_outsider(
    want: &Topology,
    node: &Address,
    shard: &Shard,
    seen: &Observation,
) -> Option<Remedy> {
    let report = seen.report(node).filter(|r| r.role == Role::Replica && !r.cluster_enabled)?;
    let other = report.replication.primary.as_ref().filter(|p| !shard.members.contains(p))?;
    let back = promote(node, seen);
    let anew = format!(
        "If {other} is to lead from now on, delete the topology here, which changes no node, and adopt it anew."
    );
    // A full sync would have cleared its former replication history.
    Some(if report.replication.link_up && report.replication.before.is_some() {
        remedy![
            "{node} seems to have handed over to {other}, which is no node of this topology: it follows that node and has kept its data. {anew}",
            "To go back, have it hand over again; REPLICAOF NO ONE on {node} would leave two primaries." => send(other, format!("FAILOVER TO {} {}", node.host(), node.port())),
        ]
    } else if report.replication.link_up {
        remedy![
            "Find out who made {node} follow {other}, which is no node of this topology: it has that node's data now in place of its own, and so have its replicas. If it has just restarted, look for a `replicaof` in its files, such as guard.conf.",
            "{anew}",
            "Otherwise have it take writes again, beside {other} and with that data; what only it had before is in backups alone." => back,
        ]
    } else if let Some(advice) = came_back_with_less(want, node, seen) {
        advice
    } else {
        remedy![
            "{node} was made to follow {other}, which is no node of this topology, and gives up its data for that node's as soon as it reaches it. This makes it primary again." => back
        ]
    })
}

/// A node follows itself if it is started with a `replicaof` that leads to it. Or Sentinels list a replica under two
/// addresses, promote it under one, and make it its own replica under the other. One that its guard holds, or that has
/// stepped down, needs a successor like any lost primary.
fn follows_itself(want: &Topology, seen: &Observation) -> Option<Remedy> {
    let group = SentinelGroup::of(want)?;
    let node = group.watches(seen).max_by_key(|watch| watch.epoch)?.primary_in(seen)?;
    let own = seen.report(node)?;
    let has_replicated = own.statistics.may_have_been_replica || own.statistics.full_syncs > 0;
    let is_guarded = !has_replicated && own.keys == 0;
    (seen.follows(node, node) && !is_guarded && !seen.has_deposed_mark(node)).then(|| {
        if let Some(advice) = came_back_with_less(want, node, seen) {
            return advice;
        }
        remedy![
            "The Sentinels name {node}, which follows itself. Remove the cause first, or this recurs: if it began with a restart, correct the `replicaof` that {node} is started with.",
            "Otherwise correct a `replica-announce-ip` or `replica-announce-port` that leads to {node}, and set `replica-announce-ip` on a replica that has the same port and connects from that IP, as behind a proxy or NAT.",
            "Have the Sentinels forget the replicas." => send_each(&group.sentinels, format!("SENTINEL RESET {}", shell_word(&group.name))),
            "At once promote {node}." => promote(node, seen),
            "Ask for a repair." => ask("repair"),
        ]
    })
}

/// What is wrong with a primary that answers with an error, and what to do.
fn advice_for_error(node: &Address, silence: &Silence) -> Remedy {
    let (Silence { code, message, .. }, answer) = (silence, silence.answer());
    if silence.is_full() {
        return remedy![
            "All client connections of {node} are in use: close some, or raise `maxclients` over a connection that is open. It needs no failover."
        ];
    }
    let lives = format!("{node} lives and answers with an error ({answer}).");
    match code.as_str() {
        "BUSY" => remedy![
            "End the script that blocks {node}; a function takes FUNCTION KILL." => send(node, "SCRIPT KILL"),
            "If that answers UNKILLABLE, the script has written and has to end by itself. Should it never do so, only a forced failover is left, which loses what no replica has.",
            "Right after such a failover, and not before, end the server with SHUTDOWN NOSAVE: a primary that restarts makes its replicas sync from its old files.",
        ],
        _ if silence.refuses_login() || [WANTS_TLS, "DENIED"].contains(&code.as_str()) => {
            remedy!["{lives} It needs no failover."]
                + Remedy::by_hand(Fault::new(code, message, node).recovery())
        }
        _ => remedy!["{lives} Mend what the error names. It needs no failover."],
    }
}

/// The advice to wait for a primary that hangs; `None` once it has hung for too long.
fn advice_to_wait(node: &Address, silence: &Silence, now: Timestamp) -> Option<Remedy> {
    let until = silence.since + HANGS_AT_MOST;
    let time = until.format("%H:%M:%S UTC");
    (now < until).then(|| remedy![
        "See what {node} does: it does not answer in time, and may go on at any moment. If it has crashed and is loading an old snapshot, force a failover before its replicas replicate that. Who could take over is named here if it has not answered by {time}."
    ])
}

/// A primary that needs seconds for each answer looks to Reeve like one that gives none.
fn may_be_overloaded(node: &Address) -> Remedy {
    remedy![
        "It may only be overloaded: if {node} answers SLOWLOG GET after some seconds, that and CLIENT LIST show by whom, and a successor would get the same load. Go on only if it does not answer at all."
    ]
}

/// Whether every node has timed out, which suggests that Reeve itself is cut off.
pub(super) fn reaches_nobody(seen: &Observation) -> bool {
    seen.nodes.values().all(|sighting| sighting.silence().is_some_and(|silence| silence.timed_out))
}
