//! Passwords that Reeve makes for a topology.

use std::collections::BTreeSet;

use crate::domain::gate::Harmless;
use crate::domain::model::{Credential, NodeSpec, Refusal, Spec, network_of};
use crate::engine::Engine;
use crate::engine::requests::error::RequestError;
use crate::store::StoreError;

/// The random bytes of one credential.
#[derive(Clone, Copy)]
pub struct Randomness {
    pub name: [u8; 4],
    pub password: [u8; 24],
    pub nonce: [u8; 12],
}

impl Randomness {
    #[must_use]
    pub fn credential_name(&self, topology: &str, user: &str) -> String {
        format!("{topology:.32}-{user:.20}-{}", hex(&self.name))
    }

    #[must_use]
    pub fn password(&self) -> String {
        hex(&self.password)
    }
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Stores a login that goes with a topology.
pub async fn store(
    engine: &Engine,
    topology: &str,
    user: &str,
    random: &Randomness,
) -> Result<(), RequestError> {
    let keys = engine.secret_keys.as_ref().ok_or(RequestError::NoSecretKey)?;
    let name = random.credential_name(topology, user);
    let credential = Credential::new(Some(user.to_owned()), random.password());
    Ok(engine.store.add_generated(keys, &name, &credential, topology, random.nonce).await?)
}

/// Lets the passwords that were made for a topology go to the networks of these nodes too.
pub async fn allow_at(
    engine: &Engine,
    topology: &str,
    nodes: &[NodeSpec],
) -> Result<(), StoreError> {
    let mut networks = BTreeSet::new();
    for node in nodes {
        networks.extend(engine.fleet.addresses(&node.address).await.into_iter().map(network_of));
    }
    for name in engine.store.generated_for(topology).await? {
        let before = engine.store.credential_networks(&name).await?.and_then(|it| it.in_use);
        let all: BTreeSet<_> = networks.iter().chain(before.iter().flatten()).copied().collect();
        if before.as_ref() != Some(&all) {
            engine.store.keep_credential_networks(&name, before.as_ref(), &all).await?;
        }
    }
    Ok(())
}

/// Whether a node has a user of this name, whom a new one would lock out.
pub async fn is_on_a_node(engine: &Engine, spec: &Spec, user: &str) -> Result<bool, RequestError> {
    let logins = engine.logins(spec).await?;
    let has_it = async |node: &NodeSpec| {
        let connection = engine.fleet.open_client(&logins.target(&node.address)).await.ok()?;
        let users =
            connection.ask(Harmless::AclUsers.alone(), engine.commands_within).await.ok()?;
        users.into_iter().flatten().find(|name| name == user)
    };
    let asked: Vec<_> = spec.nodes().iter().map(has_it).collect();
    Ok(futures::future::join_all(asked).await.iter().any(Option::is_some))
}

pub(super) async fn delete_unused(engine: &Engine) -> Result<(), StoreError> {
    for name in engine.store.unused_generated().await? {
        match engine.store.delete_credential(&name).await {
            // Somebody has named it elsewhere.
            Err(StoreError::Refused(Refusal::InUse(_) | Refusal::NotFound { .. })) => {}
            deleted => deleted?,
        }
    }
    Ok(())
}
