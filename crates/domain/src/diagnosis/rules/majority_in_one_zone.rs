//! Nodes are spread over zones, yet losing one zone leaves too few voters for a failover, whichever
//! nodes are primary. `crowded_primaries` covers the cases that a failover would fix.

use std::collections::{BTreeMap, BTreeSet};

use super::crowded_primaries;
use crate::diagnosis::prelude::*;
use crate::model::spec::UNKNOWN_ZONE;
use crate::model::topology::Layout;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let layout = &evidence.wanted.layout;
    let (kind, voters): (_, Vec<&Address>) = match layout {
        Layout::Sentinel { sentinels, .. } => ("Sentinels", sentinels.iter().collect()),
        Layout::Cluster { .. } if crowded_primaries::findings(evidence)?.is_empty() => {
            // A primary without slots has no vote.
            let voters = evidence.with_primary().filter(|(.., report)| report.serves());
            ("primaries", voters.map(|(_, primary, _)| primary).collect())
        }
        Layout::Cluster { .. } | Layout::Replication { .. } | Layout::Gone => {
            return Some(vec![]);
        }
    };
    let places = evidence.wanted.places();
    let zone = |node: &Address| places.get(node).map(|place| place.zone.as_str());
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    voters.iter().filter_map(|node| zone(node)).for_each(|z| *counts.entry(z).or_default() += 1);
    let (all, needed) = (voters.len(), voters.len() / 2 + 1);
    let zones: BTreeSet<&String> = places.values().map(|place| &place.zone).collect();
    let crowded = counts.iter().find(|(_, count)| all - **count < needed);
    // Two voters have no majority without each other, wherever they are.
    let crowded = crowded.filter(|_| zones.len() > 1 && all > 2);
    Some(crowded.map(|(zone, count)| finding(kind, zone, *count, all)).into_iter().collect())
}

fn finding(kind: &str, zone: &str, count: usize, all: usize) -> Finding {
    let remedy = match kind {
        _ if zone == UNKNOWN_ZONE => remedy![
            "These nodes were adopted without a zone. Name their zones in a new spec, and spread them if needed, so that no zone has half of them."
        ],
        "Sentinels" => remedy![
            "Add a Sentinel in another zone." => template("add_sentinel", None),
            "Then take one out here, so that no zone has half of them." => template("remove_sentinel", None),
        ],
        _ => {
            remedy!["Put nodes of one more zone in the place of some here, so that no zone has half of them." => template("replace_node", None)]
        }
    };
    Finding {
        severity: Severity::Info,
        title: format!("Zone {zone} has half of the {kind} or more"),
        detail: format!(
            "{count} of {all} {kind} are in zone {zone}: when it fails, the others are no majority, and nobody takes over anywhere"
        ),
        evidence: json!({ "zone": zone, "there": count, "all": all }),
        subject: Subject::default(),
        remedy,
    }
}
