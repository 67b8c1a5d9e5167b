//! A primary of a cluster holds keys of slots that another one serves: clients are told that they do not exist.

use crate::diagnosis::prelude::*;
use crate::observed::cluster::misplaced_keys::{self, FINISH_THE_MOVE};

const DELETE: &str = "delete them as /docs/errors/keys_left_behind says.";

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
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

fn finding(misplaced: &misplaced_keys::MisplacedKeys, evidence: &Evidence<'_>) -> Finding {
    let misplaced_keys::MisplacedKeys { holder, owner, slots, keys, .. } = misplaced;
    let (severity, remedy) = if misplaced.are_wanted_there(&evidence.wanted.layout) {
        // A shard that is still to leave blocks a repair.
        let repair = if evidence.leavers.is_empty() { plan("repair") } else { Means::ByHand };
        (
            Severity::Critical,
            remedy![
                "{FINISH_THE_MOVE}." => repair
            ],
        )
    } else {
        (Severity::Warning, give_back(misplaced))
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
        remedy: remedy![
            "Save the keys first, and copy the snapshot: {holder} deletes them if the server itself moves those slots to it." => send(holder, "BGSAVE"),
            "Then find their slots and give them back to clients, or {DELETE}",
        ],
    })
}

fn give_back(misplaced: &misplaced_keys::MisplacedKeys) -> Remedy {
    const RANGES: usize = 500;
    let misplaced_keys::MisplacedKeys { holder, owner, owner_id, slots, .. } = misplaced;
    let first = slots.iter().next().unwrap_or_default();
    let ranges: Vec<String> = slots.ranges().iter().take(RANGES).map(|r| r.for_shell()).collect();
    let import = format!(
        "for slot in {}; do redis-cli -h {} -p {} CLUSTER SETSLOT $slot IMPORTING {owner_id}; done",
        ranges.join(" "),
        holder.host(),
        holder.port()
    );
    let more = slots.ranges().len() > RANGES;
    remedy![
        "Look at some of the keys. If they are outdated, {DELETE}" => send(holder, format!("CLUSTER GETKEYSINSLOT {first} 100")),
        "To give them back to clients, open their slots. Where {owner} has a key too, its value stays, but a key that clients have deleted since comes back." => Means::Shell(import),
        "Then ask for repair, which waits a minute for other movers." => ask("repair"),
    ] + more
        .then(|| remedy!["These are the first of the slots: the finding names the next ones then."])
}
