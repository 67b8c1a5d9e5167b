//! A replica could not serve what its primary does: it is configured otherwise, has lost keys or writes, or holds foreign
//! data or none.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::node::Address;
use crate::model::text::count;
use crate::observed::cluster::{is_disowned, unaware_voters};
use crate::observed::replicas::blank_replicas::{blank_successor, source_of_electable_stray};
use crate::observed::replicas::clocks::shifts_expiry;
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::replicas::divergence::{lacks_keys, skipped_writes};
use crate::observed::replicas::shortcomings::{falls_short, locks_clients_out};
use crate::observed::report::{NO_FAILOVER, Report};
use crate::observed::single_shard::fences::is_fenced;

#[derive(Debug, Default)]
pub struct UnfitReplica;

impl Diagnosis for UnfitReplica {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let unfit = evidence.with_primary().flat_map(|(state, primary, leads)| {
            let blank = blank_successor(evidence.wanted, &state.shard, primary, evidence.seen);
            state.replicas.iter().filter_map(move |replica| {
                let node = &replica.address;
                // `split_brain` tells of a fence, which nobody is to lower.
                let report =
                    evidence.seen.report(node).filter(|_| !is_fenced(node, evidence.seen))?;
                if let Some(other) =
                    source_of_electable_stray(report, leads, evidence.wanted, evidence.seen)
                {
                    return Some(foreign_copy(node, other, primary));
                }
                if blank == Some(node) {
                    return Some(no_copy((node, report), (primary, leads)));
                }
                if report.replication.link_up && is_disowned(node, evidence.seen) {
                    return Some(without_votes(node, primary));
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
                let why = whys
                    .into_iter()
                    .flatten()
                    .reduce(|one, next| format!("{one}. It also {next}"))?;
                let is_too_old = cannot_load(node, primary, evidence.seen).is_some();
                let remedy = remedy((node, report), (primary, leads), is_too_old);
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

    fn is_hidden_by_outage(&self, subject: &Subject, evidence: &Evidence<'_>) -> bool {
        evidence.is_in_outage(subject)
    }
}

fn foreign_copy(node: &Address, other: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} holds foreign data, and Sentinels may promote it"),
        detail: format!(
            "{node} copies {other}, which is no node of this topology. If {primary} fails, that data may replace its own on all nodes"
        ),
        evidence: json!({ "node": node, "primary": primary, "follows": other }),
        subject: Subject::node(node),
        remedy: Remedy::by_hand(format!(
            "If the server at {node} is yours, ask for repair, which has it copy {primary} again. If it belongs to another deployment by now, send SENTINEL RESET with the master_name to each Sentinel, DELETE this topology, which changes no node, and adopt it anew."
        )),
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
            "{node} has not completed a sync, and holds {} where {primary} has {}. If {primary} fails or restarts now, {node} is promoted, and all other members drop their data to copy it",
            count(report.keys, "key"),
            leads.keys
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: Remedy::by_hand(format!(
            "Do not restart {primary}. Send {}, and set it back to {former} once {node} has synced. If it does not sync by itself, the other findings say why.",
            command(node, &bar)
        )),
    }
}

fn without_votes(node: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} could not take the place of {primary}"),
        detail: format!(
            "{node} replicates {primary}, but other primaries list it as a primary without slots, and would not vote for it when {primary} fails"
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: Remedy::by_hand(format!(
            "If this lasts longer than `cluster-node-timeout`, have it join anew, but only while {primary} is well. Make a backup of that, then send {}, which empties the replica. A repair has it copy {primary} again, and succeeds once all such replicas have joined anew. Valkey gets into this state when a node joins with its primary's `shard-id` in its nodes.conf.",
            command(node, "CLUSTER RESET SOFT")
        )),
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
        remedy: Remedy::by_plan(
            "This plan introduces it again. If it was to leave, remove it afterwards (remove_replica).",
            json!({ "kind": "repair" }),
        ),
    }
}

/// Fix wrong data before settings: a restart to fix a setting also resets the count of skipped
/// writes. A replica that `is_too_old` cannot load a full copy from its primary.
fn remedy(
    (node, report): (&Address, &Report),
    (primary, leads): (&Address, &Report),
    is_too_old: bool,
) -> Remedy {
    let databases = report.databases().zip(leads.databases());
    let full_copy = if databases.is_some_and(|(has, needs)| has < needs) {
        Remedy::by_hand(format!(
            "Stop {node}, give it the `{}` of {primary}, delete its snapshot and its append-only file, and start it again. With those files it would keep misplaced keys.",
            report.databases_setting()
        ))
    } else if skipped_writes(report).is_some() {
        accept_all_commands(node, primary)
    } else if lacks_keys(report, leads).is_some() {
        copy_anew(node)
    } else if shifts_expiry(report, leads).is_some() {
        return synchronize_clocks(node, primary);
    } else {
        return configure_alike(node, primary, locks_clients_out(leads, report));
    };
    let full_copy = match is_too_old {
        true => Remedy::by_hand(format!(
            "{node} runs {}, which lacks newer commands and can load no full copy from {primary}: start it only with {} in what follows. {}",
            report.release(),
            leads.release(),
            full_copy.text
        )),
        false => full_copy,
    };
    if report.replication.link_up {
        return full_copy;
    }
    Remedy::by_hand(format!(
        "{node} is not connected, and may hold data that {primary} lacks: follow the other findings first, and keep a copy of its data (SAVE). Only if {primary} has all that counts: {}",
        full_copy.text
    ))
}

fn copy_anew(node: &Address) -> Remedy {
    Remedy::by_hand(format!(
        "Have {node} take a full copy: stop it, delete its snapshot and its append-only file, and start it again. Replicas lose keys where `replica-read-only` or `replica-ignore-maxmemory` is `no`."
    ))
}

fn accept_all_commands(node: &Address, primary: &Address) -> Remedy {
    Remedy::by_hand(format!(
        "The log of {node} names the commands, in lines with `== CRITICAL ==`. Give it the same `rename-command` lines, modules and `databases` as {primary}, and leave `replica-read-only` and `replica-ignore-maxmemory` at `yes`; DEL and UNLINK must keep their names, since expired keys are replicated with those. Then have it take a full copy: stop it, delete its snapshot and its append-only file, and start it again. If it has had such a copy already, or the commands failed at {primary} too, {} ends this finding.",
        command(node, "CONFIG RESETSTAT")
    ))
}

fn synchronize_clocks(node: &Address, primary: &Address) -> Remedy {
    Remedy::by_hand(format!(
        "Find out which clock is wrong, with {} and {}, and have its machine use NTP. If the clock of {primary} has to go forward, its keys expire that much earlier too.",
        command(node, "TIME"),
        command(primary, "TIME")
    ))
}

/// `admits_others` is whether the replica lets clients in that its primary would refuse.
fn configure_alike(node: &Address, primary: &Address, admits_others: bool) -> Remedy {
    let caution = admits_others.then(|| {
        format!(
            "First see that clients can log in to {primary}: if it took over from {node}, it may be the one to correct. Otherwise: "
        )
    });
    let caution = caution.unwrap_or_default();
    Remedy::by_hand(format!(
        "{caution}Configure {node} like {primary}: a failover may choose it as it is. apply_settings gives a setting to all nodes, and keeps it so; repair gives them the users of the spec."
    ))
}
