//! Checks that the nodes know every name in the rules of ACL users. Otherwise a node would reject a
//! rule halfway through the plan.

use crate::model::text::list;
use crate::model::{Address, FieldError, Spec};
use crate::observed::{Observation, SeenUsers};

/// Rules that name what a node does not know, with the node and its version.
#[must_use]
pub fn unknown_rules(spec: &Spec, field: &str, seen: &Observation) -> Vec<FieldError> {
    let unknown = |node: &Address, user| {
        let report = seen.report(node)?;
        let Some(SeenUsers::Shown(users)) = &report.users else { return None };
        let unknown = users.wanted.get(user).map(|judged| &judged.unknown)?;
        (!unknown.is_empty())
            .then(|| format!("{node} (version {}) does not know {}", report.version, list(unknown)))
    };
    let error = |(i, user)| {
        let mut nodes = spec.nodes().iter().map(|node| &node.address);
        let why = nodes.find_map(|node| unknown(node, user))?;
        let why = format!("{why}: correct the name, or leave it out until all nodes know it");
        Some(FieldError::new(format!("{field}/users/{i}/rules"), why))
    };
    spec.users().iter().enumerate().filter_map(error).collect()
}
