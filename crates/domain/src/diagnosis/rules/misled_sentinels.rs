//! Sentinels name a replica or a dead node as primary, for example after starting from old config
//! files. If they do not know the real primary, this never resolves by itself.

use crate::diagnosis::common::outdated_sentinels::before_restarts;
use crate::diagnosis::common::promotion::unwatch;
use crate::diagnosis::prelude::*;
use crate::observed::sentinels::{SentinelGroup, all_astray};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    Some(finding(evidence).into_iter().collect())
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let (state, primary, _) = evidence.with_primary().next()?;
    let stale = |sentinel| Some((sentinel, group.stale_primary(sentinel, seen)?));
    let stale: Vec<(&Address, &Address)> = group.sentinels.iter().filter_map(stale).collect();
    let (misled, remedy) = match group.misled(primary, seen) {
        _ if !stale.is_empty() => (stale, at_new_addresses(&group.name, primary)),
        unaware if unaware.is_empty() => {
            let astray = all_astray(&state.shard.members, seen);
            let remedy = by_hand(&group, primary, dead_node(&astray, seen), seen);
            (astray, remedy)
        }
        unaware => {
            let remedy = by_repair(primary, dead_node(&unaware, seen));
            (unaware, remedy)
        }
    };
    let remedy = before_restarts(evidence).map_or(remedy, |caution| {
        let name = &group.name;
        caution + remedy![
            "If they stay down, send SENTINEL REMOVE {name} to the others and ask for repair now: it has those watch {primary}, and then fails at the first one that is down. Bring that one back only after you have seen to its file." => ask("repair")
        ]
    });
    let told: Vec<String> = misled.iter().map(|(s, node)| format!("{s} names {node}")).collect();
    let sentinels: Vec<_> = misled.iter().map(|(sentinel, _)| sentinel).collect();
    (!misled.is_empty()).then(|| Finding {
        severity: Severity::Critical,
        title: format!("Sentinels send clients to another node than the primary {primary}"),
        detail: format!("{}: clients that ask there cannot write", list(&told)),
        evidence: json!({ "primary": primary, "sentinels": sentinels }),
        subject: Subject::shard(state.shard.id),
        remedy,
    })
}

/// The first node that a Sentinel names although it does not answer.
fn dead_node<'a>(named: &[(&Address, &'a Address)], seen: &Observation) -> Option<&'a Address> {
    named.iter().map(|(_, node)| *node).find(|node| seen.report(node).is_none())
}

fn by_repair(primary: &Address, dead: Option<&Address>) -> Remedy {
    let warning = dead.map(|node| {
        remedy!["Do not start {node} before the next step: clients would be sent to its old data."]
    });
    warning.unwrap_or_default() + remedy!["This plan has them watch {primary}." => plan("repair")]
}

/// Reeve cannot tell former addresses of its nodes from those of another deployment that is down.
fn at_new_addresses(name: &str, primary: &Address) -> Remedy {
    remedy![
        "They know no member, and all that they watch is down. If those are former addresses of these nodes, send SENTINEL REMOVE {name} to each of these Sentinels.",
        "Then have them watch {primary}." => ask("repair"),
    ]
}

/// These Sentinels list the primary as a replica, so they may be right: no plan overrules them.
fn by_hand(
    group: &SentinelGroup,
    primary: &Address,
    dead: Option<&Address>,
    seen: &Observation,
) -> Remedy {
    let first = match dead {
        Some(dead) => remedy![
            "Copy the files of {dead} first: the Sentinels may promote {primary} at any moment, and {dead} then loses its data when it starts. Until then, starting {dead} makes {primary} lose its own."
        ],
        None => remedy![
            "They fail over by themselves about 20 seconds after their `down-after-milliseconds`, perhaps to another node. The next steps keep {primary}, and end this at once."
        ],
    };
    let other = dead.map(|dead| remedy![
        "Only to go on with the data of {dead}, start it, and have the other nodes follow it (REPLICAOF); what only {primary} has is lost."
    ]);
    first
        + unwatch("Have the Sentinels forget the primary.", group, seen)
        + other
        + remedy!["Ask for repair." => ask("repair")]
}
