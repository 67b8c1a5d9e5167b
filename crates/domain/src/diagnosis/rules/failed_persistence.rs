//! A node cannot write its data to disk. By default a primary refuses writes then.

use crate::diagnosis::prelude::*;
use crate::observed::nodes::refused_writes::cannot_save;

const STOPS: &str = "stop-writes-on-bgsave-error";
/// A save counts as hung after this long, plus the time that its data would take on a very slow disk.
const SAVES_WITHIN_SECONDS: u64 = 600;
const SLOW_DISK_BYTES_PER_SECOND: u64 = 5 << 20;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let finding = |(node, report): (&Address, &Report)| match report.fails_to_persist() {
        true => Some(finding(node, report, evidence)),
        false => endless_save(node, report).or_else(|| failed_rewrite(node, report)),
    };
    Some(evidence.members().filter_map(finding).collect())
}

/// A caution if replicas of this node cannot save either. From Redis 7 on, such a replica
/// crashes on the first write that it receives.
fn replicas_first(primary: &Address, evidence: &Evidence<'_>) -> Option<Remedy> {
    let failing = evidence.members().filter(|(_, report)| {
        evidence.seen.is_followed(primary, report) && cannot_save(report).is_some()
    });
    let failing = names(failing.map(|(node, _)| node));
    (!failing.is_empty()).then(|| remedy![
        "Whatever you do, do it on {failing} first: a replica that cannot save either may crash as soon as {primary} takes a write."
    ])
}

/// A caution for a replica that waits for a full copy. Once its disk is mended, that copy succeeds before any
/// snapshot does, and the next write ends the replica.
fn before_full_copy(node: &Address, report: &Report) -> Option<Remedy> {
    let awaits_copy = report.role == Role::Replica && !report.replication.link_up;
    (awaits_copy && !report.persistence.last_bgsave_ok && cannot_save(report).is_some()).then(|| remedy![
        "First lift `{STOPS}`, and set that back at the end: otherwise this replica may crash as soon as it has synced from its primary." => send(node, format!("CONFIG SET {STOPS} no"))
    ])
}

/// No write is lost by a failed rewrite, but the append-only file grows until the disk is full.
fn failed_rewrite(node: &Address, report: &Report) -> Option<Finding> {
    report.fails_to_rewrite().then(|| {
        let title = format!("{node} cannot rewrite its append-only file");
        let detail = "The last rewrite failed. Writes are still appended, so the file grows until the disk is full";
        let remedy = remedy![
            "Mend what the node's log names, usually a lack of disk space or of memory to fork.",
            "Then have it try again." => send(node, "BGREWRITEAOF"),
        ];
        warning(node, report, title, detail, remedy)
    })
}

/// A child process that hangs, as on a dead network disk, is no error to the server, but no other save can begin.
fn endless_save(node: &Address, report: &Report) -> Option<Finding> {
    let limit = SAVES_WITHIN_SECONDS + report.memory.used_bytes / SLOW_DISK_BYTES_PER_SECOND;
    report.statistics.saving_for_seconds.filter(|seconds| *seconds > limit)?;
    let title = format!("{node} does not finish saving its data");
    let detail = "A background save has run far longer than its data should take. Until it ends, the node starts no other snapshot, no rewrite of its append-only file, and no full sync for a replica";
    let remedy = remedy![
        "Do not restart the node before it has saved. See whether `current_save_keys_processed` grows: then the disk or a replica's link is only slow." => send(node, "INFO persistence"),
        "Otherwise mend the disk, and end the child process that the log names (`started by pid`) with `kill -USR1`: any other signal counts as a failed save, after which the node may refuse writes.",
    ];
    Some(warning(node, report, title, detail, remedy))
}

/// A finding about a node that still takes writes.
fn warning(
    node: &Address,
    report: &Report,
    title: String,
    detail: &str,
    remedy: Remedy,
) -> Finding {
    Finding {
        severity: Severity::Warning,
        title,
        detail: detail.to_owned(),
        evidence: json!({
            "node": node, "last_save_at": report.persistence.last_save_at, "refuses_writes": false,
        }),
        subject: Subject::node(node),
        remedy,
    }
}

/// What a failover would do for a primary that refuses writes.
fn failover_advice(primary: &Address, evidence: &Evidence<'_>) -> Remedy {
    const FAILOVER: &str = "If that takes long, a failover to a replica with a sound disk brings writes back at once. This node may then crash as a replica, so `min-replicas-to-write` has to be met without it.";
    let at_risk = || {
        let others = evidence.members().filter(|(node, _)| *node != primary);
        others.filter(|(_, report)| report.may_exit_on_cluster_change())
    };
    let names = names(at_risk().map(|(node, _)| node));
    match at_risk().map(|(_, report)| report.capabilities().replaces_nodes_conf).max() {
        None => remedy!["{FAILOVER}"],
        Some(false) => remedy![
            "{FAILOVER} First see that `nodes.conf` is writable on {names}: a node that cannot open it exits."
        ],
        Some(true) => remedy![
            "Start no failover before there is room on {names} too: a node that cannot save `nodes.conf` exits."
        ],
    }
}

/// How to have a primary take writes without saving them.
fn last_resort(node: &Address, report: &Report) -> Remedy {
    let (name, until) = match report.fails_to_append() {
        true => ("appendonly", "before any plan or restart"),
        false => (STOPS, "afterwards"),
    };
    let both_fail = report.fails_to_append() && !report.persistence.last_bgsave_ok;
    let also = if both_fail { format!(", with `{STOPS}` no too") } else { String::new() };
    remedy!["As a last resort, have it take writes that it cannot save{also}; set that back {until}." => send(node, format!("CONFIG SET {name} no"))]
}

fn finding(node: &Address, report: &Report, evidence: &Evidence<'_>) -> Finding {
    let first = before_full_copy(node, report).or_else(|| replicas_first(node, evidence));
    // If `CONFIG` is renamed, only the errors returned to clients show this.
    let stops = cannot_save(report).is_some() || report.recurring_errors.contains_key("MISCONF");
    let refuses = report.role == Role::Primary && stops;
    let aof_fails = report.fails_to_append() || report.first_aof_failed();
    let what = if aof_fails { "append-only file" } else { "snapshot" };
    let has_sound_aof =
        report.persistence.aof_enabled && !aof_fails && report.statistics.first_aof.is_none();
    let then = match refuses {
        true => "it refuses writes (MISCONF)",
        false if has_sound_aof => "its append-only file still gets all writes",
        false => "after a restart it has old data, or none",
    };
    let exits = match report.may_exit_on_cluster_change() {
        true => format!(". If {}, it exits at the next change to the cluster", report.exits_if()),
        false => String::new(),
    };
    let has_replicas = report.replication.connected_replicas > 0;
    let meanwhile = (refuses && has_replicas).then(|| failover_advice(node, evidence));
    // A server whose first append-only file has failed under load never clears the error.
    let end = match report.fails_to_append() {
        true => {
            remedy!["If it does not go on by itself within a minute, send this, and then the same with `yes`." => send(node, "CONFIG SET appendonly no")]
        }
        false if report.first_aof_failed() => {
            let also = if report.persistence.last_bgsave_ok {
                ""
            } else {
                ", and with BGSAVE after that a snapshot"
            };
            remedy!["Then write the file{also}. Keep `appendonly yes` out of its config file until then." => send(node, "BGREWRITEAOF")]
        }
        false => {
            remedy!["Then write a new snapshot: all is well when that succeeds." => send(node, "BGSAVE")]
        }
    };
    let restart = match report.role {
        Role::Primary if !has_sound_aof => {
            " Do not restart it before: it would lose what it could not save, and so would its replicas."
        }
        Role::Primary | Role::Replica | Role::Sentinel => "",
    };
    Finding {
        severity: if refuses { Severity::Critical } else { Severity::Warning },
        title: format!("{node} cannot write its {what}"),
        detail: format!("The last attempt of {node} to write its {what} failed: {then}{exits}"),
        evidence: json!({
            "node": node, "last_save_at": report.persistence.last_save_at, "refuses_writes": refuses,
        }),
        subject: Subject::node(node),
        remedy: remedy![
            "Make room in its data folder, or mend the rights there; its log names any other cause.{restart}" => send(node, "CONFIG GET dir"),
        ].only_after(first)
            + end
            + meanwhile
            + refuses.then(|| last_resort(node, report)),
    }
}
