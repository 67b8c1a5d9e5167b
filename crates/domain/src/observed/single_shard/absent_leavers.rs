//! Non-cluster nodes that are removed while unreachable. No other node remembers them, and they
//! come back as primaries that accept writes from any client that still has their address. So each
//! keeps a mark, which makes Reeve keep looking at it.

use crate::model::node::{Address, ClusterNodeId};
use crate::model::spec::Mode;
use crate::model::terms::Terms;
use crate::model::topology::{Layout, Topology};
use crate::observed::marks::{IdentityMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::role::Role;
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
    unmarked.map(mark).collect()
}

/// Marks for the absent leavers of a running plan that answer again with data. They may have missed only the look of the
/// request, so that no keeper has seen them silent.
#[must_use]
pub fn marks_of_answering(terms: &Terms, seen: &Observation) -> Vec<Mark> {
    let needs_mark = |node: &&Address| {
        seen.report(node).is_some_and(|report| !report.is_blank())
            && !needs_no_watching(node, seen)
            && seen.marks_on(node).all(|mark| mark.what.identity().is_none())
    };
    terms.absent_leavers.iter().filter(needs_mark).map(mark).collect()
}

/// Whether a node that was removed while unreachable is back as a replica that is empty, or that its primary knows of. Any
/// other replica keeps a stale copy, and only its mark leads to it.
#[must_use]
pub fn needs_no_watching(node: &Address, seen: &Observation) -> bool {
    let Some(own) = seen.report(node).filter(|own| own.role == Role::Replica) else { return false };
    let mut listed = seen.reports().flat_map(|(_, report)| &report.replication.replicas);
    (own.keys == 0 && !own.loading)
        || own.replication.link_up
        || listed.any(|replica| replica.address == *node)
}

fn mark(node: &Address) -> Mark {
    let what = MarkKind::Identity(IdentityMark { id: ClusterNodeId::UNKNOWN });
    Mark { node: node.clone(), what }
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

    #[test]
    fn a_leaver_that_missed_only_the_request_is_marked_while_it_keeps_a_stale_copy() {
        let (_, mut seen) = made(1, 2);
        let (node, _) = seen.reports().find(|(_, report)| report.role == Role::Replica).unwrap();
        let (gone, mut report) =
            ("10.9.9.9:6379".parse::<Address>().unwrap(), seen.report(node).unwrap().clone());
        let terms = Terms { absent_leavers: [gone.clone()].into(), ..Terms::default() };
        for (keys, link_up, marks) in [(0, false, 0), (200, true, 0), (200, false, 1)] {
            (report.keys, report.replication.link_up) = (keys, link_up);
            seen.nodes.insert(gone.clone(), Sighting::Seen(Box::new(report.clone())));
            seen.marks = marks_of_answering(&terms, &seen);
            assert_eq!(seen.marks.len(), marks, "{keys} keys, link up: {link_up}");
        }
        assert_eq!(marks_of_answering(&terms, &seen), vec![]);
    }
}
