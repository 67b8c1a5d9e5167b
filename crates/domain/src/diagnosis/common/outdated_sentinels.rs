//! Advice that several rules share: Sentinels that are down may have missed a manual promotion or a
//! removal. When they restart, they make nodes copy the primary that their files name.

use std::collections::BTreeSet;

use super::promotion::replicaof_line;
use crate::diagnosis::prelude::*;
use crate::observed::aliases;
use crate::observed::sentinels::SentinelGroup;

/// Replaces the advice to start a Sentinel or the former primary, if that could undo a promotion.
pub fn before_restarts(evidence: &Evidence<'_>) -> Option<Remedy> {
    let (group, state, seen) =
        (SentinelGroup::of(evidence.wanted)?, evidence.shards.first()?, evidence.seen);
    let silence = |node: &Address| seen.sighting(node).silence().filter(|s| !s.is_answer());
    let down = group.sentinels.iter().filter(|sentinel| silence(sentinel).is_some());
    let down: Vec<String> = down.map(ToString::to_string).collect();
    let primary = state.primary.settled();
    if down.is_empty() || primary.is_some_and(|primary| group.has_elected(primary, seen)) {
        return None;
    }
    let (down, name) = (list(&down), &group.name);
    if !state.rivals.is_empty() {
        return Some(remedy![
            "Settle `split_brain` before the Sentinels that are down ({down}) start: they have all nodes replicate the one that their files name.",
            "Where that is not the node that you keep, first delete all lines about `{name}` from the file.",
        ]);
    }
    let primary = primary?;
    let mut silent = group.members.iter().filter_map(|node| Some((node, silence(node)?)));
    let (former, silence) = silent.find(|(_, silence)| silence.led_with.is_some())?;
    let choice = silence.led_as.as_ref().map(|_| remedy![
        "{primary} may never have replicated {former}, so copy the files of both, and decide whose data counts.",
        "To keep that of {former}, stop {primary} until {former} leads again. The next steps keep that of {primary}.",
    ]);
    let line = replicaof_line(primary);
    Some(
        choice.unwrap_or_default()
            + remedy![
                "Before {former} starts, put {line} into its file.",
                "Before the Sentinels that are down ({down}) start, read `sentinel monitor {name}` in their files: where it still names {former}, delete all lines about `{name}`, or {primary} loses all that was written since it took over.",
                "Then start them, send SENTINEL REMOVE {name} to any Sentinel that names {former}, and ask for repair." => ask("repair"),
            ],
    )
}

/// What to do before Sentinels that are down start, if they list nodes that have left since.
pub fn forget_former_members(evidence: &Evidence<'_>) -> Option<Remedy> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let silences = group.sentinels.iter().filter_map(|one| seen.sighting(one).silence());
    let listed =
        silences.filter(|silence| !silence.is_answer()).flat_map(|silence| &silence.listed);
    let members = &evidence.shards.first()?.shard.members;
    let is_member =
        |node: &Address| members.iter().any(|member| aliases::names(node, member, seen));
    let former: BTreeSet<&Address> = listed.filter(|node| !is_member(node)).collect();
    let (former, name) = (names(former), &group.name);
    (!former.is_empty()).then(|| remedy![
        "Edit the file of each Sentinel that is down before it starts: it may still list {former}, outside of this topology, and would erase the data of whatever runs there.",
        "Delete such `sentinel known-replica {name}` lines. If `sentinel monitor` names such a node, put the present primary there.",
    ])
}
