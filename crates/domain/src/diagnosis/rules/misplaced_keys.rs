//! A primary of a cluster holds keys of slots that another one serves: clients are told that they do not exist.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::Address;
use crate::observed::Report;
use crate::observed::cluster::misplaced_keys;

#[derive(Debug, Default)]
pub struct MisplacedKeys;

impl Diagnosis for MisplacedKeys {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let primaries = || evidence.with_primary().filter(|(.., report)| report.cluster_enabled);
        let moving = misplaced_keys::served_by_both_ends(evidence.seen);
        let misplaced = primaries().filter_map(|(_, node, report)| {
            let counts = report.foreign_keys.as_ref()?;
            misplaced_keys::MisplacedKeys::among(node, counts, &moving, evidence.seen)
        });
        let hidden = primaries().filter_map(|(_, node, report)| of_hidden(node, report));
        let found: Vec<Finding> =
            misplaced.map(|keys| finding(&keys, evidence)).chain(hidden).collect();
        let all_counted = primaries().all(|(.., report)| report.foreign_keys.is_some());
        (all_counted || !found.is_empty()).then_some(found)
    }
}

fn finding(misplaced: &misplaced_keys::MisplacedKeys, evidence: &Evidence<'_>) -> Finding {
    let misplaced_keys::MisplacedKeys { holder, owner, slots, keys, .. } = misplaced;
    let (severity, remedy) = if misplaced.are_wanted_there(&evidence.wanted.layout) {
        // A shard that is still to leave blocks a repair.
        let intent = evidence.leavers.is_empty().then(|| json!({ "kind": "repair" }));
        let text = format!("{}.", misplaced_keys::FINISH_THE_MOVE);
        (Severity::Critical, Remedy { text, intent })
    } else {
        (Severity::Warning, Remedy::by_hand(format!("{}.", misplaced.advice())))
    };
    Finding {
        severity,
        title: format!("{holder} holds keys that no client reaches"),
        detail: format!("{misplaced}. {}", misplaced_keys::CAUSES),
        evidence: json!({ "node": holder, "owner": owner, "slots": slots, "keys": keys }),
        subject: Subject::node(holder),
        remedy,
    }
}

fn of_hidden(holder: &Address, report: &Report) -> Option<Finding> {
    let is_named = report.foreign_keys.as_ref().is_some_and(|slots| !slots.is_empty());
    let hidden = misplaced_keys::hidden(holder, report).filter(|_| !is_named)?;
    Some(Finding {
        severity: Severity::Warning,
        title: format!("{holder} holds keys that no client reaches"),
        detail: format!("{hidden}. {}", misplaced_keys::CAUSES),
        evidence: json!({ "node": holder, "keys": report.statistics.hidden_keys }),
        subject: Subject::node(holder),
        remedy: Remedy::by_hand(format!("{}.", misplaced_keys::FIND_HIDDEN)),
    })
}
