//! How to promote a node although the others do not agree on a primary, outside of clusters.

use crate::diagnosis::prelude::*;
use crate::model::Topology;
use crate::model::text::shell_word;
use crate::observed::sentinels::SentinelGroup;

/// The actions that promote `to`. `when` is a sentence that says when that is right, and what it loses.
pub fn promotion(when: &str, to: &Address, wanted: &Topology, seen: &Observation) -> Remedy {
    match SentinelGroup::of(wanted) {
        Some(group) => Remedy::by_hand(when) + overrule_sentinels(&group, to, seen),
        None => remedy!["{when}" => force(to)],
    }
}

/// The actions that promote `to` if the Sentinels will not, and so no plan can.
pub fn overrule_sentinels(group: &SentinelGroup, to: &Address, seen: &Observation) -> Remedy {
    let is_locked = seen.report(to).is_some_and(Report::is_in_protected_mode)
        && group.why_none_can_promote(to, seen).is_some();
    let first = match group.unreached_announcement(to, seen) {
        Some(address) => remedy![
            "See that the Sentinels reach {to} at {address}, which it announces, or correct `replica-announce-ip` or `replica-announce-port` there."
        ],
        None if is_locked => remedy![
            "If its network is safe, send CONFIG SET protected-mode no to {to}, which refuses other machines. Go on only unless the Sentinels promote it then."
        ],
        None => Remedy::default(),
    };
    first
        + unwatch("Cancel any active plan, and have the Sentinels forget the primary.", group, seen)
        + promote_by_hand(&group.members, to, seen)
        + remedy!["Have the Sentinels watch it, with a repair." => ask("repair")]
}

/// The commands that make `to` the primary of all `members` that answer.
pub fn promote_by_hand<'a>(
    members: impl IntoIterator<Item = &'a Address>,
    to: &Address,
    seen: &Observation,
) -> Remedy {
    let others = members.into_iter().filter(|node| *node != to && seen.report(node).is_some());
    remedy![
        "Promote {to}." => promote(to, seen),
        "Have the other nodes follow it, and send CONFIG REWRITE to all data nodes." => follow(others, to, seen),
    ]
}

/// The actions that have all Sentinels forget the primary, which `text` introduces. They forget their epoch too, so one
/// that misses this wins over them when it is back.
pub fn unwatch(text: &str, group: &SentinelGroup, seen: &Observation) -> Remedy {
    let name = &group.name;
    let (answering, silent): (Vec<_>, Vec<_>) =
        group.sentinels.iter().partition(|sentinel| seen.report(sentinel).is_some());
    let scripts = group.watches(seen).any(|watch| watch.has_scripts).then(|| remedy![
        "Copy the `…-script` lines of each `sentinel.conf`, which the next step deletes. Do by hand what the scripts would do, and put the lines back at the end, stopping one Sentinel at a time."
    ]);
    let silent = Some(names(silent)).filter(|all| !all.is_empty()).map(|silent| remedy![
        "Keep {silent} stopped, also across a reboot, until you have deleted all lines about `{name}` from `sentinel.conf` there: such a Sentinel can bring the old primary back, and all writes since are lost."
    ]);
    let remove = send_each(answering, format!("SENTINEL REMOVE {}", shell_word(name)));
    scripts.unwrap_or_default() + remedy!["{text}" => remove] + silent
}

/// The line of a config file that has a node start as a replica of `primary`.
pub fn replicaof_line(primary: &Address) -> String {
    format!("`replicaof {} {}`", primary.host(), primary.port())
}
