//! Applies a token's limits to a request: which nodes it may use or empty, and what it may learn
//! about other topologies.

use super::credential_check::NamedNodes;
use super::error::RequestError;
use crate::domain::model::access::Covered;
use crate::domain::model::node::Address;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::terms::ResetTerm;
use crate::engine::shared::Engine;
use crate::store::access::FormerTopology;

impl Engine {
    /// Refuses nodes outside the token's address ranges, if it has any.
    pub(super) async fn refuse_nodes_beyond(
        &self,
        limits: Option<&Covered>,
        nodes: &NamedNodes,
    ) -> Result<(), RequestError> {
        let Some(scope) = limits.map(|l| &l.scope).filter(|s| !s.nodes.is_empty()) else {
            return Ok(());
        };
        let mut errors = Vec::new();
        for (node, field) in nodes {
            if !scope.permits_node(&self.fleet.addresses(node).await) {
                let why = format!(
                    "{node} is outside of the address ranges that this token is limited to"
                );
                errors.push(FieldError::new(field, why));
            }
        }
        forbid(errors)
    }

    /// Refuses to take over nodes unless they are the token's own: they belonged last to a topology that it covers, or are in
    /// the address ranges that its limits state.
    pub(super) async fn refuse_nodes_of_others(
        &self,
        limits: Option<&Covered>,
        nodes: &[Address],
        named: &NamedNodes,
    ) -> Result<(), RequestError> {
        let Some(limits) = limits else { return Ok(()) };
        let error = |node: Address| {
            let why = format!(
                "{node} did not belong last to a topology that this token covers: let a token without limits adopt it, or state its range in this one's `nodes`"
            );
            FieldError::new(named.get(&node).map_or("/seeds", String::as_str), why)
        };
        forbid(self.nodes_of_others(limits, nodes.to_vec()).await?.into_iter().map(error).collect())
    }

    async fn nodes_of_others(
        &self,
        limits: &Covered,
        nodes: Vec<Address>,
    ) -> Result<Vec<Address>, RequestError> {
        let (former, mut others) = (self.store.former_topologies(&nodes).await?, Vec::new());
        for node in nodes {
            let was_its_own =
                former.iter().any(|(address, last)| *address == node && was_covered(last, limits));
            if !was_its_own && !limits.scope.owns_node(&self.fleet.addresses(&node).await) {
                others.push(node);
            }
        }
        Ok(others)
    }

    /// Refuses to empty nodes that hold something, unless they are the token's own: they belonged last to a
    /// topology that it covers, or are in the address ranges that its limits state.
    pub(super) async fn refuse_resets_beyond(
        &self,
        limits: Option<&Covered>,
        resets: impl Iterator<Item = (&Address, &ResetTerm)> + Send,
        named: &NamedNodes,
    ) -> Result<(), RequestError> {
        let Some(limits) = limits else { return Ok(()) };
        let loses = resets.filter(|(_, term)| term.keys > 0 || term.functions);
        let nodes: Vec<Address> = loses.map(|(node, _)| node.clone()).collect();
        let error = |node: Address| {
            let why = format!(
                "{node} holds data and did not belong to a topology that this token covers: empty it yourself, or let a token without limits have it emptied"
            );
            FieldError::new(named.get(&node).map_or("/intent", String::as_str), why)
        };
        forbid(self.nodes_of_others(limits, nodes).await?.into_iter().map(error).collect())
    }
}

/// Whether a token covered the topology that a node belonged to last.
fn was_covered(last: &FormerTopology, limits: &Covered) -> bool {
    let labels = last.last_labels.as_ref();
    limits.has_owned(last.id) || labels.is_some_and(|labels| limits.scope.covers_labels(labels))
}

fn forbid(errors: Vec<FieldError>) -> Result<(), RequestError> {
    if errors.is_empty() { Ok(()) } else { Err(Refusal::Forbidden(errors).into()) }
}

/// Describes a conflicting topology, hiding its name if the caller may not see it.
#[must_use]
pub fn called(topology: &str, limits: Option<&Covered>) -> String {
    match limits {
        Some(limits) if !limits.covers_name(topology) => "another topology".to_owned(),
        Some(_) | None => format!("the topology `{topology}`"),
    }
}
