//! A replica could not serve what its primary does: it is configured otherwise, has lost keys or writes, or holds foreign
//! data or none.

use crate::diagnosis::prelude::*;
use crate::observed::cluster::{is_disowned, unaware_voters};
use crate::observed::replicas::blank_replicas::{blank_successor, source_of_electable_stray};
use crate::observed::replicas::clocks::shifts_expiry;
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::replicas::divergence::{lacks_keys, skipped_writes};
use crate::observed::replicas::shortcomings::{falls_short, locks_clients_out};
use crate::observed::report::NO_FAILOVER;
use crate::observed::single_shard::fences::is_fenced;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let unfit = evidence.with_primary().flat_map(|(state, primary, leads)| {
        let blank = blank_successor(evidence.wanted, &state.shard, primary, evidence.seen);
        state.replicas.iter().filter_map(move |replica| {
            let node = &replica.address;
            // `split_brain` tells of a fence, which nobody is to lower.
            let report = evidence.seen.report(node).filter(|_| !is_fenced(node, evidence.seen))?;
            if let Some(other) =
                source_of_electable_stray(report, leads, evidence.wanted, evidence.seen)
            {
                return Some(foreign_copy(node, other, primary));
            }
            if blank == Some(node) {
                return Some(no_copy((node, report), (primary, leads)));
            }
            if report.replication.link_up && is_disowned(node, evidence.seen) {
                return Some(without_votes(node, primary, evidence.seen));
            }
            if !unaware_voters(node, evidence.seen).is_empty() {
                return Some(forgotten(node, primary));
            }
            let whys = [
                lacks_keys(report, leads),
                skipped_writes(report),
                shifts_expiry(report, leads),
                falls_short(report, leads),
            ];
            let why =
                whys.into_iter().flatten().reduce(|one, next| format!("{one}. It also {next}"))?;
            let remedy = remedy((node, report), (primary, leads), evidence.seen);
            Some(Finding {
                severity: Severity::Warning,
                title: format!("{node} could not take the place of {primary}"),
                detail: format!("{node} {why}"),
                evidence: json!({ "node": node, "primary": primary }),
                subject: Subject::node(node),
                remedy,
            })
        })
    });
    Some(unfit.collect())
}

fn foreign_copy(node: &Address, other: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} holds foreign data, and Sentinels may promote it"),
        detail: format!(
            "{node} replicates {other}, which is no node of this topology. If {primary} fails, that data may replace its own on all nodes"
        ),
        evidence: json!({ "node": node, "primary": primary, "follows": other }),
        subject: Subject::node(node),
        remedy: remedy![
            "If the server at {node} is yours, ask for repair, which has it sync from {primary} again." => ask("repair"),
            "If it belongs to another deployment by now, send SENTINEL RESET with the master_name to each Sentinel, DELETE this topology, which changes no node, and adopt it anew.",
        ],
    }
}

fn no_copy((node, report): (&Address, &Report), (primary, leads): (&Address, &Report)) -> Finding {
    /// The first sync of a replica that has just started is no reason to wake anybody.
    const USUAL_SYNC_SECONDS: u64 = 300;
    let is_overdue =
        report.uptime_seconds > USUAL_SYNC_SECONDS || !report.never_synced_since_start();
    let (bar, former) = match report.cluster_enabled {
        true => (format!("CONFIG SET {NO_FAILOVER} yes"), "no".to_owned()),
        false => (
            "CONFIG SET replica-priority 0".to_owned(),
            report.replication.priority.unwrap_or(100).to_string(),
        ),
    };
    Finding {
        severity: if is_overdue { Severity::Critical } else { Severity::Warning },
        title: format!("{node} lacks its primary's data, and may be promoted"),
        detail: format!(
            "{node} has not completed a sync, and holds {} where {primary} has {}. If {primary} fails or restarts now, {node} is promoted, and all other members drop their data to replicate it",
            count(report.keys, "key"),
            leads.keys
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "Do not restart {primary}. Bar {node} from elections, and set that back to {former} once it has synced." => send(node, bar),
            "If it does not sync by itself, the other findings say why.",
        ],
    }
}

fn without_votes(node: &Address, primary: &Address, seen: &Observation) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} could not take the place of {primary}"),
        detail: format!(
            "{node} replicates {primary}, but other primaries list it as a primary without slots, and would not vote for it when {primary} fails"
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "If this lasts longer than `cluster-node-timeout`, have it join anew, but only while {primary} is well. Make a backup of that first." => send(primary, "--rdb FILE"),
            "Then empty the replica." => empty([node], Some("CLUSTER RESET SOFT"), Some(primary), seen),
            "A repair has it sync from {primary} again, and succeeds once all such replicas have joined anew." => ask("repair"),
        ],
    }
}

fn forgotten(node: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("{node} could not take the place of {primary}"),
        detail: format!(
            "{node} is unknown to other primaries, as after CLUSTER FORGET, and would get too few votes when {primary} fails"
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "This plan introduces it again." => plan("repair"),
            "If it was to leave, remove it afterwards." => Means::Ask(json!({ "kind": "remove_replica", "node": node })),
        ],
    }
}

/// Fix wrong data before settings: a restart to fix a setting also resets the count of skipped
/// writes.
fn remedy(
    (node, report): (&Address, &Report),
    (primary, leads): (&Address, &Report),
    seen: &Observation,
) -> Remedy {
    let wipe = empty([node], None, Some(primary), seen);
    let copy_anew = remedy!["Have {node} take a full sync: stop it, delete its snapshot and its append-only file, and start it again." => wipe];
    let databases = report.databases().zip(leads.databases());
    let full_copy = if databases.is_some_and(|(has, needs)| has < needs) {
        let name = report.databases_setting();
        remedy![
            "Give {node} the `{name}` of {primary} in its config file. With its present files it would keep misplaced keys."
        ] + copy_anew
    } else if skipped_writes(report).is_some() {
        remedy![
            "The log of {node} names the commands, in lines with `== CRITICAL ==`. Give it the same `rename-command` lines, modules and `databases` as {primary}, and leave `replica-read-only` and `replica-ignore-maxmemory` at `yes`."
        ] + copy_anew
            + remedy!["If it has had a full sync already, or the commands failed at {primary} too, end this finding." => send(node, "CONFIG RESETSTAT")]
    } else if lacks_keys(report, leads).is_some() {
        copy_anew
            + remedy![
                "Leave `replica-read-only` and `replica-ignore-maxmemory` at `yes`, or it loses keys again."
            ]
    } else if shifts_expiry(report, leads).is_some() {
        return remedy![
            "Find out which clock is wrong." => send_each([node, primary], "TIME"),
            "Have its machine use NTP. If the clock of {primary} has to go forward, its keys expire that much earlier too.",
        ];
    } else {
        return remedy!["Configure {node} like {primary}: a failover may choose it as it is. A plan gives a setting to all nodes, and keeps it so; a repair gives them the users of the spec." => template("apply_settings", None)]
            .only_after(locks_clients_out(leads, report).then(|| remedy![
                "First see that clients can log in to {primary}: if it took over from {node}, it may be the one to correct."
            ]));
    };
    let (own, theirs) = (report.release(), leads.release());
    let too_old = cannot_load(node, primary, seen).map(|_| remedy![
        "{node} runs {own}, which lacks newer commands and cannot take a full sync from {primary}: start it only with {theirs} in what follows."
    ]);
    full_copy.only_after(too_old).only_after((!report.replication.link_up).then(|| remedy![
        "{node} is not connected, and may hold data that {primary} lacks: follow the other findings first, and keep a copy of its data (SAVE). Go on only if {primary} has all that counts."
    ]))
}
