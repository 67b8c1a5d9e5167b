//! A primary has no append-only file. After an automatic restart it is empty or back at its last
//! snapshot, and its replicas sync to that state.

use crate::diagnosis::prelude::*;

/// A cache has nothing that it must keep.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let has_snapshots = |report: &Report| report.saves_snapshots() != Some(false);
    // Losing the writes since the last snapshot surprises only users who rely on replicas.
    let is_at_risk = |(state, _, report): &(&ShardState, &Address, &Report)| {
        // While a server loads its append-only file, `INFO` says that it has none.
        !report.persistence.aof_enabled
            && !report.loading
            && !report.is_cache()
            && (!has_snapshots(report) || state.shard.members.len() > 1)
    };
    let at_risk = || evidence.with_primary().filter(is_at_risk);
    let all: Vec<&Address> = at_risk().map(|(_, primary, _)| primary).collect();
    let some_save = at_risk().any(|(.., report)| has_snapshots(report));
    // Whoever gives a replica an append-only file counts on it, and the primary's restart would overwrite it.
    let appends =
        |node: &Address| evidence.seen.report(node).is_some_and(|r| r.persistence.aof_enabled);
    let is_unexpected = at_risk().any(|(state, ..)| state.shard.members.iter().any(appends));
    let severity = if is_unexpected { Severity::Warning } else { Severity::Info };
    let lacks_file = at_risk().any(|(.., report)| report.has_config_file == Some(false));
    let found = || finding(&all, some_save, lacks_file, severity);
    Some((!all.is_empty()).then(found).into_iter().collect())
}

fn finding(
    primaries: &[&Address],
    some_save: bool,
    lacks_file: bool,
    severity: Severity,
) -> Finding {
    let (title, detail) = match some_save {
        true => (
            "A restart of a primary undoes writes, on its replicas too",
            "no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas replicate that",
        ),
        false => (
            "Primaries keep nothing on disk",
            "neither snapshots nor an append-only file are written. A primary that is restarted before a replica has taken over is empty, and the replicas replicate that",
        ),
    };
    let until_restart = match lacks_file {
        true => {
            "Also add `--appendonly yes` where the nodes are started, once the plan is done: they have no config file, so a restart would turn it off and ignore the file."
        }
        false => "If the nodes are started with `--appendonly no`, change that too.",
    };
    Finding {
        severity,
        title: title.to_owned(),
        detail: format!("On {} {detail}", names(primaries.iter().copied())),
        evidence: json!({ "primaries": primaries }),
        subject: Subject::default(),
        remedy: remedy![
            "This plan turns the append-only file on. {until_restart}" => Means::Plan(setting("appendonly", "yes")),
            "If the data may be lost, mute this.",
        ],
    }
}
