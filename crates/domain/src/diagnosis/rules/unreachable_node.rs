//! A replica or a Sentinel is unreachable. The deployment works, but may not survive the next
//! failure. `no_primary` reports an unreachable primary until another node has taken over.

use crate::diagnosis::common::moved_members::record_move;
use crate::diagnosis::common::outdated_sentinels::{before_restarts, forget_former_members};
use crate::diagnosis::common::promotion::{replicaof_line, unwatch};
use crate::diagnosis::prelude::*;
use crate::model::fault::Fault;
use crate::model::spec::Mode;
use crate::observed::cluster::is_idle;
use crate::observed::leavers::with_all_leavers;
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::marks::MarkKind;
use crate::observed::moved_names::leads_to_another_topology;
use crate::observed::replicas::divergence::{BYTES_WITHOUT_WRITES, has_lost_many};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;
use crate::observed::shard_state::ReplicaState;
use crate::observed::sighting::Silence;
use crate::observed::single_shard::is_emptied;
use crate::observed::topology_state::dead_nodes;
use crate::operations::node_fitness::cannot_be_read;
use chrono::TimeDelta;

/// How long a node may be down for a planned restart before it is reported. A plan waits for a person or
/// a job without a deadline, so nothing else would raise an alert.
const RESTARTS_WITHIN: TimeDelta = TimeDelta::minutes(5);

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let silence = |node| {
        let silence = evidence.seen.sighting(node).silence()?;
        let is_overdue = evidence.now - silence.since > RESTARTS_WITHIN;
        (is_overdue || !is_being_restarted(evidence, node)).then_some(silence)
    };
    let replicas = evidence.with_primary().flat_map(|(state, ..)| {
        let missing = state.silent.iter();
        missing.filter_map(move |node| {
            let silence = silence(node)?;
            Some(match silence.is_foreign() {
                true => lost_address(node, silence),
                false => replica(evidence, state, node, silence),
            })
        })
    });
    let sentinels = evidence.wanted.layout.sentinels().iter();
    let sentinels = sentinels.filter_map(|n| Some(sentinel(evidence, n, silence(n)?)));
    Some(replicas.chain(sentinels).collect())
}

fn is_being_restarted(evidence: &Evidence<'_>, node: &Address) -> bool {
    let mut marks = evidence.seen.marks_on(node);
    evidence.plan_active && marks.any(|mark| matches!(mark.what, MarkKind::RestartDue(_)))
}

fn finding(node: &Address, silence: &Silence, rest: &str, remedy: Remedy) -> Finding {
    let Silence { code, message, since, .. } = silence;
    let why = cannot_be_read(code, message, "the topology's credentials");
    Finding {
        severity: Severity::Warning,
        title: match silence.is_answer() {
            true => format!("{node} answers with an error"),
            false => format!("{node} does not answer"),
        },
        detail: format!("{node} {why}. {rest}"),
        evidence: json!({ "node": node, "since": since, "code": code, "message": message }),
        subject: Subject::node(node),
        remedy,
    }
}

/// The usual advice, to start the node, would have the operator restart a server of another topology.
fn lost_address(node: &Address, silence: &Silence) -> Finding {
    let remedy =
        remedy!["Leave the server at {node} alone. Give the address back to this topology's node."]
            + give_up(node, "Or", Means::Ask);
    let (whose, remedy) = match leads_to_another_topology(silence) {
        true => ("a server of another topology", remedy),
        false => (
            "another server",
            remedy
                + remedy![
                    "If it is this topology's node after all, and its keys may go, make it a replica of the primary by hand."
                ],
        ),
    };
    Finding {
        title: format!("{node} leads to {whose}"),
        detail: format!("Reeve does not use {node}: {}", silence.message),
        ..finding(node, silence, "", remedy)
    }
}

/// The actions that replace a member or take it out. `when` begins the sentence.
fn give_up(node: &Address, when: &str, removal: fn(serde_json::Value) -> Means) -> Remedy {
    remedy![
        "{when} put another node in its place." => template("replace_node", Some(node)),
        "Or take it out." => removal(json!({ "kind": "remove_replica", "node": node })),
    ]
}

fn replica(
    evidence: &Evidence<'_>,
    state: &ShardState,
    node: &Address,
    silence: &Silence,
) -> Finding {
    let Evidence { wanted, seen, .. } = evidence;
    let own = state.replicas.iter().filter(|r| r.state == ReplicaState::Online).count();
    // Replica migration moves another shard's replica to a shard that has none left.
    let lent = evidence.members().filter(|(other, report)| {
        !state.shard.members.contains(other)
            && report.replication.link_up
            && state.primary.settled().is_some_and(|primary| seen.is_followed(primary, report))
    });
    let left = own + lent.count();
    let index = state.shard.index;
    let rest = match left {
        _ if still_replicates(state, node, silence, seen) => {
            format!("The primary of shard {index} says that it still replicates")
        }
        0 => format!(
            "Shard {index} has no replica that follows its primary now: should that fail too, nobody takes over"
        ),
        left => format!("Shard {index} has {} left", count(left, "replica")),
    };
    let advice = bring_back(evidence, state, node, silence);
    let advice = keep_from_leading(evidence, state, node, silence).unwrap_or_default() + advice;
    let mut finding = finding(node, silence, &rest, advice);
    if let Some(remedy) = record_move(node, &wanted.layout, seen) {
        finding.remedy = remedy;
    } else if let Some(why) = data_at_stake(state, node, silence, seen) {
        if let Some(primary) = never_copied(state, silence, seen) {
            finding.severity = Severity::Critical;
            finding.title =
                format!("{node} does not answer, and {primary} may lead with other data");
        }
        finding.remedy =
            remedy!["Copy the files in the data directory of {node} before it runs again: {why}."]
                + finding.remedy;
    }
    finding
}

fn bring_back(
    evidence: &Evidence<'_>,
    state: &ShardState,
    node: &Address,
    silence: &Silence,
) -> Remedy {
    let Evidence { wanted, seen, leavers, .. } = evidence;
    let start = match silence.timed_out {
        true => {
            remedy!["See whether {node} hangs or is cut off, and start it again if it has ended."]
        }
        false => remedy!["Start {node} again."],
    };
    let is_dead = || {
        dead_nodes(&wanted.spec, &with_all_leavers(&wanted.layout, *leavers, seen), seen)
            .contains(node)
    };
    if silence.is_answer() {
        let_reeve_in(node, silence)
    } else if let Some(primary) =
        state.primary.settled().filter(|primary| is_emptied(primary, seen))
    {
        remedy![
            "Copy the files in the data directory of {node} before you start it: {primary} has lost its keys, and {node} would give up its own to follow it."
        ]
    } else if let Some(caution) = silence.led_with.as_ref().and_then(|_| before_restarts(evidence))
    {
        caution + give_up(node, "If it is gone for good,", Means::Ask)
    } else if leavers.contains_key(node) {
        remedy![
            "A plan was to take {node} out: if that broke off, retry it. Start the node again only if it is to stay, and revert that plan."
        ]
    } else if is_named_by_sentinels(evidence, state, node) {
        let first =
            if is_being_restarted(evidence, node) { " Cancel its restart first." } else { "" };
        remedy!["Do not start {node} yet: Sentinels take it for the primary, and would send clients to its old data. This plan sets them right.{first}" => plan("repair")]
    } else if let Some(caution) = overruled_by_sentinels(evidence, state, node) {
        caution
    } else if is_being_restarted(evidence, node) {
        remedy![
            "A plan waits for the restart of {node}: read the node's log, and start it.",
            "If it is gone for good, cancel the plan, and replace the node." => template("replace_node", Some(node)),
        ]
    } else if !is_dead() {
        remedy![
            "See whether {node} runs, and start it again if not: other nodes may still reach it. A plan that replaces it is offered here once they have noticed, too."
        ]
    } else if let Some(spare) = spare(evidence) {
        let replace = json!({ "kind": "replace_node", "node": node, "with": spare });
        start
            + remedy!["If it is gone for good, this plan puts the spare node {spare} in its place." => Means::Plan(replace)]
    } else if wanted.spec.pool().is_some() {
        start
            + remedy![
                "With `failover.mode: auto`, its pool replaces it after the pool's `replace_after`. Otherwise take it out, and then raise the replicas in the spec again." => Means::Ask(json!({ "kind": "remove_replica", "node": node }))
            ]
    } else {
        start + give_up(node, "If it is gone for good,", Means::Plan)
    }
}

fn let_reeve_in(node: &Address, silence: &Silence) -> Remedy {
    let cure = Fault::new(&silence.code, &silence.message, node).recovery();
    remedy!["It lives: mend what keeps Reeve out. {cure}"]
}

/// Why the files of a silent member may have data that it gives up when it is back.
fn data_at_stake(
    state: &ShardState,
    node: &Address,
    silence: &Silence,
    seen: &Observation,
) -> Option<String> {
    // The advice beside an emptied primary begins with the same step.
    if state.primary.settled().is_some_and(|primary| is_emptied(primary, seen)) {
        return None;
    }
    Some(if let Some(primary) = never_copied(state, silence, seen) {
        format!(
            "it was primary when it answered last, {primary} may never have replicated from it, and it gives up what only it has"
        )
    } else if let Some(bytes) = left_behind(state, silence, seen) {
        format!(
            "as primary it had at least {bytes} bytes of replication that its successor never got, and it gives those writes up"
        )
    } else if let Some(evicted) = evicted_by_successor(state, silence, seen) {
        format!(
            "its successor has evicted {} since it started, and {node} gives up those that it still has",
            count(evicted, "key")
        )
    } else if let Some((had, has)) = fewer_keys(state, silence, seen) {
        format!(
            "as primary it had {}, and its successor has {has}. Unless the others were deleted since, it has the only copy and gives that up",
            count(had, "key")
        )
    } else {
        let primary = restarted_since(state, silence, seen)?;
        format!(
            "{primary} has restarted without an append-only file since, and may lack writes that {node} has and gives up"
        )
    })
}

/// The primary, if it has started without an append-only file since a member went silent.
fn restarted_since<'a>(
    state: &'a ShardState,
    silence: &Silence,
    seen: &Observation,
) -> Option<&'a Address> {
    let primary = state.primary.settled()?;
    let report = seen.report(primary)?;
    let silent_for = u64::try_from((report.observed_at - silence.since).num_seconds()).ok()?;
    let has_own_snapshot =
        !report.persistence.aof_enabled && !report.statistics.may_have_been_replica;
    (has_own_snapshot
        && !report.is_cache()
        && !silence.is_answer()
        && report.uptime_seconds <= silent_for)
        .then_some(primary)
}

/// How many keys the successor of an unreachable primary has evicted, if they are many and were meant to be kept. New
/// writes soon hide that in its number of keys.
fn evicted_by_successor(state: &ShardState, silence: &Silence, seen: &Observation) -> Option<u64> {
    let (held, successor) = (silence.led_with.as_ref()?, seen.report(state.primary.settled()?)?);
    let evicted = successor.statistics.evicted_keys;
    let are_many = are_many_missing(held.keys, held.keys.saturating_sub(evicted));
    (are_many && successor.persistence.aof_enabled && !silence.is_answer()).then_some(evicted)
}

/// The keys that an unreachable former primary had and that its successor has, if many are missing.
fn fewer_keys(state: &ShardState, silence: &Silence, seen: &Observation) -> Option<(u64, u64)> {
    let (held, successor) = (silence.led_with.as_ref()?, seen.report(state.primary.settled()?)?);
    // After a restart of the successor, its offset no longer tells what has expired since.
    let branch = successor.replication.before.as_ref()?;
    let is_comparable = !silence.is_answer() && held.replid.as_ref() == Some(&branch.replid);
    let has_lost = is_comparable && has_lost_many(successor, held);
    has_lost.then_some((held.keys, successor.keys))
}

/// By how many bytes an unreachable former primary's last seen offset exceeds the offset at which
/// its successor was promoted.
fn left_behind(state: &ShardState, silence: &Silence, seen: &Observation) -> Option<u64> {
    let branch = seen.report(state.primary.settled()?)?.replication.before.as_ref()?;
    let held =
        silence.led_with.as_ref().filter(|held| held.replid.as_ref() == Some(&branch.replid))?;
    let ahead = held.offset.checked_sub(branch.offset)?;
    (!silence.is_answer() && ahead > BYTES_WITHOUT_WRITES).then_some(ahead)
}

/// Whether a node that answers Reeve with an error has just acknowledged its primary's writes.
fn still_replicates(
    state: &ShardState,
    node: &Address,
    silence: &Silence,
    seen: &Observation,
) -> bool {
    let primary = state.primary.settled().and_then(|primary| seen.report(primary));
    silence.is_answer() && primary.is_some_and(|primary| primary.is_acknowledged_by(node))
}

/// The current primary, if it does not share the replication id of an unreachable former primary.
/// It may be an even earlier primary that came back, or a replica that had different data.
fn never_copied<'a>(
    state: &'a ShardState,
    silence: &Silence,
    seen: &Observation,
) -> Option<&'a Address> {
    let (primary, led_as) = (state.primary.settled()?, silence.led_as.as_ref()?);
    let is_apart = !seen.report(primary)?.shares(led_as);
    (is_apart && !silence.is_answer()).then_some(primary)
}

/// Advice if the Sentinels wait for this node while a replica that somebody promoted by hand takes writes.
fn overruled_by_sentinels(
    evidence: &Evidence<'_>,
    state: &ShardState,
    node: &Address,
) -> Option<Remedy> {
    let (group, primary, seen) =
        (SentinelGroup::of(evidence.wanted)?, state.primary.settled()?, evidence.seen);
    let is_named = group.watches(seen).any(|watch| watch.primary_in(seen) == Some(node));
    (is_named && !group.has_elected(primary, seen)).then(|| {
        remedy![
            "Do not start {node} before you know whether clients have written to {primary} as a primary: the Sentinels wait for {node}, and would have {primary} replicate it.",
            "If none have, start {node}, which has the newer data.",
        ] + unwatch(&format!("To keep the data of {primary} instead, first have the Sentinels forget {node}."), &group, seen)
            + remedy!["Then ask for repair." => ask("repair")]
    })
}

/// A caution if this node was the primary, and no Sentinel keeps clients away from it. Even where Reeve demotes
/// it, what it takes until then is lost.
fn keep_from_leading(
    evidence: &Evidence<'_>,
    state: &ShardState,
    node: &Address,
    silence: &Silence,
) -> Option<Remedy> {
    let primary = state.primary.settled().filter(|primary| !is_emptied(primary, evidence.seen))?;
    let seen = evidence.seen;
    let has_forgotten_it = |group: SentinelGroup| {
        let knows = |watch: &WatchedPrimary| {
            watch.primary_in(seen) == Some(node)
                || watch.replicas.iter().any(|r| r.address_in(seen) == node)
        };
        before_restarts(evidence).is_none() && !group.watches(seen).any(knows)
    };
    let would_lead = evidence.wanted.spec.mode() != Mode::Cluster
        && SentinelGroup::of(evidence.wanted).is_none_or(has_forgotten_it)
        && silence.led_with.is_some()
        && !silence.is_answer();
    let line = replicaof_line(primary);
    would_lead.then(|| remedy![
        "{node} would come back as a second primary: if {primary} is to go on, put {line} into the file of {node} before it starts."
    ])
}

fn is_named_by_sentinels(evidence: &Evidence<'_>, state: &ShardState, node: &Address) -> bool {
    let group = SentinelGroup::of(evidence.wanted);
    group.zip(state.primary.settled()).is_some_and(|(group, primary)| {
        group.misled(primary, evidence.seen).iter().any(|(_, named)| *named == node)
    })
}

/// A spare node that could become a member now.
fn spare<'a>(evidence: &Evidence<'a>) -> Option<&'a Address> {
    let (wanted, seen) = (evidence.wanted, evidence.seen);
    let is_free = |node: &&Address| {
        let blank = seen.report(node).is_some_and(Report::is_blank);
        blank || evidence.members().any(|(member, _)| is_idle(node, member, seen))
    };
    let spares = wanted.spares().into_iter().filter(|node| !wanted.spec.drained().contains(*node));
    spares.into_iter().find(is_free)
}

fn sentinel(evidence: &Evidence<'_>, node: &Address, silence: &Silence) -> Finding {
    let all = evidence.wanted.layout.sentinels();
    let answering = all.iter().filter(|sentinel| evidence.seen.report(sentinel).is_some()).count();
    let replace = match answering * 2 >= all.len() {
        true => remedy![
            "If {node} is gone for good, add another Sentinel." => template("add_sentinel", None),
            "Once that is there, take {node} out." => Means::Ask(json!({ "kind": "remove_sentinel", "node": node })),
        ],
        false => remedy![
            "If {node} is gone for good, swap all dead Sentinels for new ones in one new spec."
        ],
    };
    let remedy = match silence.code.as_str() {
        "NOAUTH" | "WRONGPASS" => remedy![
            "It lives, and demands a login. See that all Sentinels have it for each other (SENTINEL CONFIG SET sentinel-pass, and sentinel-user for a user of its own).",
            "Then store it as a credential, and name that in spec.credentials.sentinel.",
        ],
        _ if silence.is_answer() => let_reeve_in(node, silence),
        _ => {
            forget_former_members(evidence).unwrap_or_default()
                + before_restarts(evidence).unwrap_or_else(|| remedy!["Start {node} again."])
                + replace
        }
    };
    let rest = if answering > 0 {
        "The other Sentinels have to agree on a failover without it"
    } else {
        "No other Sentinel answers either"
    };
    finding(node, silence, rest, remedy)
}
