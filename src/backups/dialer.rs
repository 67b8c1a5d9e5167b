//! Gives `reeve-data` its connections, by way of the fleet and its rules.

use std::collections::BTreeMap;
use std::sync::Arc;

use reeve_data::connection::{Connection, Nodes};
use reeve_data::{DataError, Result};
use sha2::{Digest, Sha256};
use tokio::runtime::Handle;
use tokio_util::sync::CancellationToken;

use super::shared::Backups;
use crate::domain::gate::Harmless;
use crate::domain::model::Address;
use crate::domain::model::restore::RESTORE_USER;
use crate::fleet::{Fleet, FleetError, Target};

#[derive(Clone)]
pub(crate) struct Dialer {
    pub fleet: Arc<dyn Fleet>,
    pub runtime: Handle,
    pub targets: BTreeMap<Address, Target>,
    pub stop: CancellationToken,
    /// A user and password to change to after the login.
    pub as_user: Option<(&'static str, String)>,
}

impl Dialer {
    pub fn new(
        backups: &Backups,
        targets: BTreeMap<Address, Target>,
        stop: CancellationToken,
    ) -> Self {
        Self {
            fleet: backups.options.fleet.clone(),
            runtime: Handle::current(),
            targets,
            stop,
            as_user: None,
        }
    }

    /// Makes a user with all rights on these nodes, and logs in as that from now on. Deleting it first closes the connections
    /// of any earlier attempt.
    pub fn become_own_user(&mut self, nodes: &[Address]) -> Result<()> {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        let mut random = [0; 16];
        getrandom::fill(&mut random).map_err(|error| DataError::Unsupported(error.to_string()))?;
        let password = hex(&random);
        let digest = format!("#{}", hex(&Sha256::digest(&password)));
        for node in nodes {
            let mut connection = self.connect(node)?;
            connection.ask(Harmless::DeleteRestoreUser.alone())?;
            connection.ask(Harmless::SetRestoreUser.with(&["on", &digest, "~*", "+@all"]))?;
        }
        self.as_user = Some((RESTORE_USER, password));
        Ok(())
    }
}

impl Nodes for Dialer {
    fn connect(&self, node: &Address) -> Result<Connection> {
        let lost = |why: String| DataError::Connection { node: node.clone(), why };
        let target = self
            .targets
            .get(node)
            .filter(|_| !self.stop.is_cancelled())
            .ok_or_else(|| lost("the work was stopped".to_owned()))?;
        let socket =
            self.runtime.block_on(self.fleet.open_stream(target)).map_err(|error| match error {
                FleetError::Rejected { node, code, message } => {
                    DataError::Refused { node, message: format!("{code} {message}") }
                }
                FleetError::Unreachable { message, .. } | FleetError::Ambiguous { message, .. } => {
                    lost(message)
                }
            })?;
        let renamed =
            target.login.as_ref().map(|login| login.commands().clone()).unwrap_or_default();
        let mut connection = Connection::new(
            node.clone(),
            Box::new(socket),
            renamed,
            self.runtime.clone(),
            self.stop.clone(),
        );
        if let Some((user, password)) = &self.as_user {
            connection.ask(Harmless::Auth.with(&[*user, password]))?;
        }
        Ok(connection)
    }
}
