//! A node's certificate, or the authority that signed it, expires soon. After that clients would not
//! trust the node.

use crate::Timestamp;
use crate::diagnosis::prelude::*;
use chrono::TimeDelta;

/// Automatic renewal happens earlier than this.
const SOON: TimeDelta = TimeDelta::days(21);
const VERY_SOON: TimeDelta = TimeDelta::days(7);

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let reports = evidence.seen.nodes.keys().filter_map(|node| {
        let report = evidence.seen.report(node)?;
        Some((node, report.observed_at, report.certificate_ends?))
    });
    let ending = reports.filter(|(_, now, ends)| *ends - *now < SOON);
    let finding = |(node, now, ends): (&Address, Timestamp, Timestamp)| {
        let left = ends - now;
        let (severity, state) = urgency(left);
        Finding {
            severity,
            title: format!("The certificate of {node} {state}"),
            detail: format!(
                "It has the end date {}. From then on nobody who checks it can connect",
                ends.format("%Y-%m-%d %H:%M UTC")
            ),
            evidence: json!({ "node": node, "ends_at": ends }),
            subject: Subject { node: Some(node.clone()), shard: None },
            remedy: remedy![
                "Put a new certificate and key on the node's machine.",
                "Have data nodes load them while they serve." => template("rotate_certificates", None),
                "A Sentinel needs a restart instead." => template("rolling_restart", None),
            ],
        }
    };
    Some(ending.map(finding).chain(of_authority(evidence)).collect())
}

/// The severity, and the end of the title, for a certificate with this much time left.
fn urgency(left: TimeDelta) -> (Severity, &'static str) {
    match left {
        left if left <= TimeDelta::zero() => (Severity::Critical, "has expired"),
        left if left < VERY_SOON => (Severity::Warning, "ends soon"),
        _ => (Severity::Info, "ends soon"),
    }
}

/// Reeve itself goes on trusting an expired authority, so no other finding tells of that outage.
fn of_authority(evidence: &Evidence<'_>) -> Option<Finding> {
    let reports = evidence.seen.reports();
    let ends = reports.filter_map(|(node, r)| Some((r.authority_ends?, node, r.observed_at)));
    let (ends, node, now) = ends.min().filter(|(ends, _, now)| *ends - *now < SOON)?;
    let (severity, title) = urgency(ends - now);
    Some(Finding {
        severity,
        title: format!("The authority of the nodes' certificates {title}"),
        detail: format!(
            "The authority that signed the certificate of {node} has the end date {}. From then on most clients cannot connect, nor can nodes that reconnect to each other",
            ends.format("%Y-%m-%d %H:%M UTC")
        ),
        evidence: json!({ "node": node, "ends_at": ends }),
        subject: Subject::default(),
        remedy: remedy![
            "Renew the authority's certificate with its key, and give it to the applications. Do not restart Reeve before the last step: nodes may refuse every new connection.",
            "Give it to the nodes, as `ca_file`; Sentinels need a restart. With another key, the nodes need new certificates too." => template("rotate_certificates", None),
            "Only then give it to Reeve (`tls.ca`, or the credential that `tls` names).",
        ],
    })
}
