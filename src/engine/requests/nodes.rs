//! Registers single nodes, and changes what is registered.

use super::error::RequestError;
use crate::domain::model::Address;
use crate::domain::model::id::NodeId;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::sighting::Sighting;
use crate::engine::logins::{LoginError, Logins};
use crate::engine::look::silent;
use crate::engine::shared::Engine;
use crate::fleet::LookOptions;
use crate::store::nodes::{NewNode, Node, NodeChange};

impl Engine {
    /// Registers a node and looks at it once. A node that does not answer is registered all the
    /// same: it may be started later, and its health says how it is.
    pub async fn register_node(&self, node: &NewNode, actor: &str) -> Result<Node, RequestError> {
        if let Some(credential) = &node.credential {
            self.refuse_misdirected(&node.address, credential).await?;
        }
        let admin = self.login("credential", node.credential.as_deref()).await?;
        let tls = self.tls(node.tls.as_ref()).await.map_err(of_node)?;
        let target = Logins { admin, tls, ..Logins::default() }.target(&node.address);
        let (health, sighting) = match self.fleet.look(&target, &LookOptions::default()).await {
            Ok(report) => (Health::Up, Sighting::Seen(Box::new(report))),
            Err(error) => (Health::Unknown, silent(error, None, self.clock.now())),
        };
        let kind = match &sighting {
            Sighting::Seen(report) => report.kind,
            Sighting::Silent(_) | Sighting::Unknown => node.kind,
        };
        let node = NewNode { kind, ..node.clone() };
        let id = self.store.register_node(&node, actor).await?;
        let seen = [(node.address.clone(), sighting)].into();
        self.store.record_unassigned(&seen, &[(node.address, health)].into(), &[]).await?;
        Ok(self.store.node(id).await?)
    }

    /// Refuses to register a node with a credential on the word of somebody who is no admin.
    pub async fn refuse_unvouched_node(
        &self,
        node: &Address,
        credential: &str,
    ) -> Result<(), RequestError> {
        let pair = (node.clone(), credential.to_owned());
        self.refuse_new_pairs([pair].into(), None, &[].into(), "/credential").await
    }

    /// Updates a node's registration.
    pub async fn change_node(&self, id: NodeId, change: &NodeChange) -> Result<Node, RequestError> {
        if let Some(Some(credential)) = &change.credential {
            let node = self.store.node(id).await?;
            self.refuse_misdirected(&node.address, credential).await?;
        }
        if let Some(tls) = &change.tls {
            self.tls(tls.as_ref()).await.map_err(of_node)?;
        }
        Ok(self.store.change_node(id, change).await?)
    }
}

/// Converts the error for a request that has `tls` at the top level rather than under `/spec`.
pub(super) fn of_node(error: LoginError) -> RequestError {
    match error.into() {
        RequestError::Refused(Refusal::Invalid(errors)) => {
            let of_node = |error: FieldError| FieldError {
                pointer: error.pointer.trim_start_matches("/spec").to_owned(),
                ..error
            };
            Refusal::Invalid(errors.into_iter().map(of_node).collect()).into()
        }
        error => error,
    }
}
