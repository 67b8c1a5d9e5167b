//! Cluster nodes redirect clients by host names, and some announce none, or that of another node. Clients are
//! then sent to the host `?`, or round in a circle.

use crate::diagnosis::prelude::*;
use crate::model::spec::settings::{ENDPOINT_TYPE, HOSTNAME};
use crate::observed::announcements::{self, is_nameless, redirects_by_name};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    if !evidence.members().any(|(_, report)| redirects_by_name(report)) {
        return Some(vec![]);
    }
    let mut found = namesakes(evidence);
    if found.is_empty() {
        found = swapped(evidence);
    }
    found.extend(nameless(evidence));
    Some(found)
}

fn nameless(evidence: &Evidence<'_>) -> Option<Finding> {
    let nameless = evidence.members().filter(|(_, report)| is_nameless(report));
    let nameless: Vec<String> = nameless.map(|(node, _)| node.to_string()).collect();
    let is_met = evidence.with_primary().any(|(.., report)| is_nameless(report));
    (!nameless.is_empty()).then(|| Finding {
        severity: if is_met { Severity::Critical } else { Severity::Warning },
        title: "Clients are redirected by host names that nodes do not have".to_owned(),
        detail: format!(
            "`{ENDPOINT_TYPE}` is `hostname`, and `{HOSTNAME}` is empty on {}: clients that are redirected there get `?` as the host",
            list(&nameless)
        ),
        evidence: json!({ "nodes": nameless }),
        subject: Subject::default(),
        remedy: remedy(),
    })
}

/// One finding for each host name and port that several nodes announce, if one of them is a
/// primary. Clients are redirected to primaries only.
fn namesakes(evidence: &Evidence<'_>) -> Vec<Finding> {
    let finding = |(endpoint, nodes): (String, Vec<(&Address, &Report)>)| {
        let (primary, _) = nodes.iter().find(|(_, report)| report.serves())?;
        let names: Vec<String> = nodes.iter().map(|(node, _)| node.to_string()).collect();
        let primaries = nodes.iter().filter(|(_, report)| report.serves()).count();
        Some(Finding {
            severity: if primaries > 1 { Severity::Critical } else { Severity::Warning },
            title: format!("Several nodes announce {endpoint}"),
            detail: format!(
                "{} have the same `{HOSTNAME}` and port. That leads to one of them at most, so clients cannot reach the slots of the others",
                list(&names)
            ),
            evidence: json!({ "nodes": names }),
            subject: Subject::node(primary),
            remedy: remedy(),
        })
    };
    announcements::namesakes(evidence.members()).into_iter().filter_map(finding).collect()
}

/// One finding for each primary that announces a name which leads to another member.
fn swapped(evidence: &Evidence<'_>) -> Vec<Finding> {
    let finding = |(_, node, report): (_, &Address, &Report)| {
        let other = announcements::announced_in_place_of(node, report, evidence.seen)?;
        Some(Finding {
            severity: Severity::Critical,
            title: format!("{node} announces the name of {other}"),
            detail: format!(
                "Clients that are redirected to its `{HOSTNAME}` reach another node. The names may have been swapped in DNS: then swap them back"
            ),
            evidence: json!({ "nodes": [node, other] }),
            subject: Subject::node(node),
            remedy: remedy(),
        })
    };
    evidence.with_primary().filter_map(finding).collect()
}

fn remedy() -> Remedy {
    remedy![
        "Give each of these nodes its own `{HOSTNAME}`.",
        "Or have clients redirected by IP addresses, as this plan does; clients that check names in certificates need host names." => Means::Plan(setting(ENDPOINT_TYPE, "ip")),
    ]
}
