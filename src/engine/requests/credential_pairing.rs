//! Lets only an admin pair a credential with a node that did not have it, unless the credential has stated ranges.
//!
//! The networks of `credential_check` are too coarse for that: a mistyped address, or a server that an operator
//! runs, is usually in the right network. These checks come before the first connection, since a preview logs in too.

use std::collections::BTreeSet;

use super::credential_check::NamedNodes;
use super::error::RequestError;
use super::observe::named_by;
use crate::domain::admission::logins_after_revert;
use crate::domain::model::credential_pairs::{
    CredentialPairs, logins_that_admit, nodes_of, pairs_at, pairs_of, pairs_of_joining,
};
use crate::domain::model::{Address, CredentialNames, FieldError, NodeKind, Refusal, Spec};
use crate::domain::operations::Intent;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

impl Engine {
    pub(super) async fn refuse_new_pairs_of_creation(
        &self,
        spec: &Spec,
    ) -> Result<(), RequestError> {
        // An admin has chosen the nodes of a pool and their logins, but not the users.
        let pairs = match spec.pool() {
            Some(_) => pairs_of(&spec.clone().with_credentials(CredentialNames::default())),
            None => pairs_of(spec),
        };
        self.refuse_new_pairs(pairs, None, &named_by(spec), "/spec").await
    }

    pub(super) async fn refuse_new_pairs_of_change(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
    ) -> Result<(), RequestError> {
        let (now, present) = (&stored.wanted, &stored.wanted.spec);
        let (spec, newcomers) = (intent.spec_for_look(present), intent.newcomers(now));
        let mut joining: Vec<(&Address, NodeKind)> =
            newcomers.iter().map(|new| (&new.address, new.kind)).collect();
        let mut existing = pairs_of(present);

        // A login that is being replaced is only tried on nodes of the topology that had it.
        let mut names = spec.credentials().clone();
        names.former.take_if(|former| existing.iter().any(|(_, name)| name == former));
        // Departing members are logged in to with the new spec's credentials too.
        let nodes = nodes_of(&spec).chain(nodes_of(present)).chain(joining.iter().copied());
        let mut pairs = pairs_at(&spec.as_ref().clone().with_credentials(names), nodes);

        let older = match intent.back_to() {
            Some(_) => self.past(stored, Some(intent)).await?.older,
            None => None,
        };
        if let Some(older) = &older {
            let logins = CredentialNames { former: None, ..logins_after_revert(now, older) };
            let reverted = older.spec.clone().with_credentials(logins);
            pairs.extend(pairs_at(present, nodes_of(&older.spec)));
            pairs.extend(pairs_at(&reverted, nodes_of(&older.spec).chain(nodes_of(present))));
            existing.extend(pairs_of(&older.spec));
            joining.extend(nodes_of(&older.spec));
        }

        if pairs.is_subset(&existing) {
            return Ok(());
        }
        let addresses = joining.iter().map(|(node, _)| *node).collect();
        let mut known = self.store.credential_pairs(&addresses).await?;
        known.extend(existing.iter().cloned());
        for (node, kind) in joining {
            let mut logins: Vec<String> = logins_that_admit(present, kind).cloned().collect();
            logins.retain(|login| known.contains(&(node.clone(), login.clone())));
            // Anybody can register a node with a login that has ranges, so that proves no trust.
            if present.pool().is_some()
                || !self.store.credentials_needing_admin(&logins, None).await?.is_empty()
            {
                existing.extend(pairs_of_joining(present, node, kind));
            }
        }

        pairs.retain(|pair| !existing.contains(pair));
        let fields = newcomers.iter().map(|new| (new.address.clone(), new.field.clone())).collect();
        let field = if intent.new_spec().is_some() { "/spec" } else { "/intent" };
        self.refuse_new_pairs(pairs, Some(&now.name), &fields, field).await
    }

    /// Refuses the pairs that exist nowhere yet. An error points to the node's entry in `fields`, or else to `field`.
    pub(super) async fn refuse_new_pairs(
        &self,
        mut pairs: CredentialPairs,
        topology: Option<&str>,
        fields: &NamedNodes,
        field: &str,
    ) -> Result<(), RequestError> {
        if pairs.is_empty() {
            return Ok(());
        }
        let names: Vec<String> = pairs.iter().map(|(_, name)| name.clone()).collect();
        let guarded = self.store.credentials_needing_admin(&names, topology).await?;
        let nodes: BTreeSet<&Address> = pairs.iter().map(|(node, _)| node).collect();
        let existing = self.store.credential_pairs(&nodes).await?;
        pairs.retain(|pair| guarded.contains(&pair.1) && !existing.contains(pair));
        let error = |(node, name): (Address, String)| {
            let why = format!(
                "the credential `{name}` may not be sent to {node}, since no admin has named that node for it. An admin sends this request, or registers a new node with POST /v1/nodes {{\"address\": \"{node}\", \"zone\": …, \"credential\": \"{name}\"}}, or allows whole ranges: reeve credentials allow {name} RANGE"
            );
            FieldError::new(fields.get(&node).map_or(field, String::as_str), why)
        };
        let errors: Vec<FieldError> = pairs.into_iter().map(error).collect();
        if errors.is_empty() { Ok(()) } else { Err(Refusal::CredentialNotAllowed(errors).into()) }
    }
}
