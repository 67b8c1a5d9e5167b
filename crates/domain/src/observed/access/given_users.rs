//! ACL users that already match the spec but have no mark: the node's address changed, or they
//! existed before the spec named them. Once they are marked, Reeve is responsible for removing
//! them.

use super::users::SeenUsers;
use crate::model::topology::Topology;
use crate::observed::marks::{Mark, MarkKind, UserMark};
use crate::observed::observation::Observation;

/// The user marks that members are missing.
#[must_use]
pub fn marks(wanted: &Topology, seen: &Observation) -> Vec<Mark> {
    let mut marks = Vec::new();
    for node in wanted.layout.members() {
        let Some(SeenUsers::Shown(users)) = seen.report(node).and_then(|r| r.users.as_ref()) else {
            continue;
        };
        let given = wanted.spec.users().iter().filter_map(|user| users.wanted.get(user));
        let given = given.filter(|judged| judged.change.is_none());
        let what = given.map(|judged| MarkKind::User(UserMark { user: judged.name.clone() }));
        marks.extend(what.map(|what| Mark { node: node.clone(), what }));
    }
    marks.retain(|mark| !seen.marks.contains(mark));
    marks
}
