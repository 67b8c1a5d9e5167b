//! Non-cluster nodes that are removed while unreachable. No other node remembers them, and they
//! come back as primaries that accept writes from any client that still has their address. So each
//! keeps a mark, which makes Reeve keep looking at it.

use crate::model::node::{Address, ClusterNodeId};
use crate::model::spec::Mode;
use crate::model::topology::{Layout, Topology};
use crate::observed::marks::{IdentityMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// Marks for nodes that were silent in the previous look and are no longer in the topology.
#[must_use]
pub fn marks(before: &Observation, wanted: &Topology, seen: &Observation) -> Vec<Mark> {
    if wanted.spec.mode() == Mode::Cluster || wanted.layout == Layout::Gone {
        return vec![];
    }
    let listed = |node: &Address| {
        wanted.spec.nodes().iter().chain(wanted.spec.sentinels()).any(|n| n.address == *node)
    };
    let silent = before.nodes.iter().filter(|(_, sight)| matches!(sight, Sighting::Silent(_)));
    let gone = silent.map(|(node, _)| node).filter(|node| !listed(node));
    // A node that a plan removed cleanly has lost its identity mark, but its config file is still
    // to be written. So is that of a former primary that died too early, and comes back as a primary.
    let has_left = |node: &Address| {
        let has = |is: fn(&MarkKind) -> bool| seen.marks_on(node).any(|mark| is(&mark.what));
        let died_as_primary = seen.has_deposed_mark(node)
            || before.sighting(node).silence().is_some_and(|silence| silence.led_with.is_some());
        // A mark that has vanished since was deleted because another topology has taken the address.
        before.marks_on(node).any(|mark| mark.what.identity().is_some())
            || has(|what| what.identity().is_some())
            || (has(|what| *what == MarkKind::Unwritten) && !died_as_primary)
    };
    let unmarked = gone.filter(|node| !has_left(node));
    let what = || MarkKind::Identity(IdentityMark { id: ClusterNodeId::UNKNOWN });
    unmarked.map(|node| Mark { node: node.clone(), what: what() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::sighting::Silence;
    use crate::planner::made;

    #[test]
    fn a_mark_that_was_deleted_is_not_written_again() {
        let (wanted, seen) = made(1, 2);
        let mut before = seen.clone();
        let silence = Silence::refused(crate::Timestamp::UNIX_EPOCH);
        before.nodes.insert("10.9.9.9:6379".parse().unwrap(), Sighting::Silent(silence));
        before.marks = marks(&before, &wanted, &seen);
        assert_eq!(before.marks.len(), 1);
        assert_eq!(marks(&before, &wanted, &seen), vec![]);
    }
}
