//! The number, placement or configuration of the Sentinels tolerates fewer failures than it could.

use crate::diagnosis::prelude::*;
use crate::model::Warning;
use crate::model::spec::{SentinelSpec, Spec};
use crate::observed::sentinels::SentinelGroup;
use crate::operations::sentinels::{HALF_IN_ONE_ZONE, concerns};

/// `majority_in_one_zone` reports the zone concern.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Spec::Sentinel(spec) = &evidence.wanted.spec else { return Some(vec![]) };
    let mut concerns = concerns(spec);
    concerns.retain(|concern| concern.code != HALF_IN_ONE_ZONE);
    concerns.extend(uneven_patience(spec, evidence));
    concerns.extend(haste(evidence));
    let short_timeout = short_failover_timeout(evidence);
    let severity = if short_timeout.is_some() { Severity::Warning } else { Severity::Info };
    concerns.extend(short_timeout);
    let told: Vec<&str> = concerns.iter().map(|concern| concern.message.as_str()).collect();
    let finding = || Finding {
        severity,
        title: "The Sentinels could survive more".to_owned(),
        detail: told.join("; "),
        evidence: json!({ "concerns": concerns }),
        subject: Subject::default(),
        remedy: remedy![
            "Have three Sentinels or more, an odd number, each on a machine of its own." => template("add_sentinel", None),
            "Leave `quorum` out of the spec, and name a `down_after_ms` of 2000 or more and a `failover_timeout_ms` of 10000 or more there.",
        ],
    };
    Some((!told.is_empty()).then(finding).into_iter().collect())
}

/// A failover may have to wait for the longest `down-after-milliseconds`. If the spec sets that
/// value, a deviation is drift instead.
fn uneven_patience(spec: &SentinelSpec, evidence: &Evidence<'_>) -> Option<Warning> {
    let sentinels = evidence.wanted.layout.sentinels().iter();
    let times = sentinels.filter_map(|sentinel| {
        Some((evidence.seen.watch(sentinel, &spec.master_name)?.down_after_ms, sentinel))
    });
    let ((least, _), (most, sentinel)) = (times.clone().min()?, times.max()?);
    let message = format!(
        "{sentinel} takes a primary for dead after {most} ms and another Sentinel after {least} ms, so that a failover may take the longer time"
    );
    (spec.down_after_ms.is_none() && least < most)
        .then(|| Warning::new("sentinels_differ", message))
}

/// A Sentinel that learns of a new primary may wait a whole ping period before pinging it. If that
/// reaches `down-after-milliseconds`, the other Sentinels' down votes on the old primary count
/// against the new one.
fn haste(evidence: &Evidence<'_>) -> Option<Warning> {
    /// A ping each second, from a timer that runs ten times a second.
    const PING_PERIOD_MS: u64 = 1100;
    let least = SentinelGroup::of(evidence.wanted)?.down_after_ms(evidence.seen)?;
    let message = format!(
        "a Sentinel takes a primary for dead after {least} ms, which is no longer than it waits between two pings: right after a failover it may depose the new primary too, and writes to that one are lost"
    );
    (least <= PING_PERIOD_MS).then(|| Warning::new("hasty_sentinels", message))
}

/// A Sentinel learns that its promotion worked from the replica's next `INFO`, which it asks for
/// once a second. If it gives up before that, it promotes another replica too.
fn short_failover_timeout(evidence: &Evidence<'_>) -> Option<Warning> {
    const LEAST_MS: u64 = 2000;
    let group = SentinelGroup::of(evidence.wanted)?;
    let least = group.watches(evidence.seen).map(|watch| watch.failover_timeout_ms).min()?;
    let message = format!(
        "a Sentinel gives up a failover after {least} ms (`failover-timeout` is in milliseconds), too soon to see that it worked: several replicas may be promoted, and writes to all but one are lost"
    );
    (least < LEAST_MS).then(|| Warning::new("short_failover_timeout", message))
}
