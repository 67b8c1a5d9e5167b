//! The Sentinels name different primaries: clients that ask different ones write to different nodes. After
//! a failover they differ for a moment.

use crate::diagnosis::prelude::*;
use crate::model::Spec;
use crate::observed::WatchedPrimary;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    Some(finding(evidence).into_iter().collect())
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let Evidence { wanted, seen, .. } = evidence;
    let Spec::Sentinel(spec) = &wanted.spec else { return None };
    let shard = &evidence.single_shard()?.shard;
    let sentinels = wanted.layout.sentinels().iter();
    let watches: Vec<(&Address, &WatchedPrimary)> =
        sentinels.filter_map(|s| Some((s, seen.watch(s, &spec.master_name)?))).collect();
    let mut named = watches.iter().map(|(_, watch)| watch.primary_in(seen));
    let first = named.next()?;
    if named.all(|primary| primary == first) {
        return None;
    }
    let detail = |(sentinel, watch): &(&Address, &WatchedPrimary)| {
        let primary = watch.primary_in(seen).map_or("nobody".to_owned(), ToString::to_string);
        format!("{sentinel} names {primary} at epoch {}", watch.epoch)
    };
    let details: Vec<String> = watches.iter().map(detail).collect();
    let sentinels = watches.iter().map(|(sentinel, watch)| {
        let primary = watch.primary_in(seen);
        let report = primary.and_then(|p| seen.report(p));
        json!({
            "sentinel": sentinel, "primary": primary, "epoch": watch.epoch,
            "role": report.map(|r| r.role), "offset": report.map(|r| r.replication.offset),
            "replid": report.map(|r| &r.replication.replid),
            "connected_clients": report.map(|r| r.connected_clients),
        })
    });
    Some(Finding {
        severity: Severity::Critical,
        title: "The Sentinels name different primaries".to_owned(),
        detail: details.join("; "),
        evidence: json!({ "sentinels": sentinels.collect::<Vec<_>>() }),
        subject: Subject { node: None, shard: Some(shard.id) },
        remedy: remedy![
            "See that the Sentinels reach the data nodes and each other: the one with the greatest epoch is right, and the others learn of it there.",
            "Where their epochs are the same, follow `misled_sentinels` or `split_brain` if one is open.",
            "Otherwise send SENTINEL REMOVE with the master_name to the Sentinel that is wrong, and ask for repair." => ask("repair"),
        ],
    })
}
