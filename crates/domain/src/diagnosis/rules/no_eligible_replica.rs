//! A shard has replicas, but all are configured never to be promoted.

use crate::diagnosis::prelude::*;
use crate::model::{FailoverMode, Spec};
use crate::observed::replicas::blank_replicas::{is_barred_by_plan, is_blank_replica};
use crate::observed::replicas::candidates::barring_setting;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let seen = evidence.seen;
    let lacking = evidence.with_primary().filter_map(|(state, _, leads)| {
        // A replica must not be promoted before it has the data, so it has to stay barred.
        let is_blank = |node| seen.report(node).is_some_and(|r| is_blank_replica(r, leads));
        let is_early = state.shard.members.iter().any(is_blank);
        Some((state, barring_setting(state.shard.members.iter(), seen).filter(|_| !is_early)?))
    });
    let (lacking, bars): (Vec<&ShardState>, Vec<_>) = lacking.unzip();
    let mut found = bars.first().map(|bar| finding(&lacking, *bar, evidence));
    if let Some(found) = &mut found
        && evidence.members().any(|(node, _)| is_barred_by_plan(node, seen))
    {
        found.remedy = remedy!["A plan that ended early has left that priority. A repair restores the former one." => plan("repair")];
    }
    Some(found.into_iter().collect())
}

fn finding(
    lacking: &[&ShardState],
    (setting, value): (&str, &str),
    evidence: &Evidence<'_>,
) -> Finding {
    let shards: Vec<String> = lacking.iter().map(|state| state.shard.index.to_string()).collect();
    let silent = names(lacking.iter().flat_map(|state| &state.silent));
    let spec = &evidence.wanted.spec;
    let is_manual =
        matches!(spec, Spec::Replication(_)) && spec.failover().mode != FailoverMode::Auto;
    // The others may be barred on purpose, as for backups, beside a replica that is down now.
    let (which, remedy) = if silent.is_empty() {
        let text = format!("This plan sets `{setting}` to {value} on all nodes.");
        ("", Remedy::by_setting(text, setting, value))
    } else {
        (
            " that answer",
            remedy![
                "Bring {silent} back.",
                "If another replica may take over meanwhile, set `{setting}` to {value} there."
            ],
        )
    };
    Finding {
        severity: if is_manual { Severity::Info } else { Severity::Warning },
        title: "No replica may take over".to_owned(),
        detail: format!(
            "By `{setting}` none of the replicas of shard {}{which} ever becomes primary: when the primary fails, the shard is down until a person acts",
            list(&shards)
        ),
        evidence: json!({ "shards": shards, "setting": setting }),
        subject: Subject::default(),
        remedy,
    }
}
