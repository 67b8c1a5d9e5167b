//! One connection to a node that no keeper looks after.
//!
//! It is never opened anew. Whoever changes a node connects first and confirms the loan then, and whoever gets the node
//! next ends all connections. So a process that was frozen in between cannot touch the next tenant.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::domain::gate::{Harmless, Permit, RawCommand};
use crate::domain::model::{Address, TlsSpec};
use crate::domain::observed::Report;
use crate::domain::pools::Baseline;
use crate::engine::Engine;
use crate::engine::logins::{LoginError, Logins};
use crate::fleet::{ClientConnection, FleetError, LookOptions, Target};
use crate::store::StoreError;

const ANSWERS_WITHIN: Duration = Duration::from_secs(10);

#[derive(Debug, thiserror::Error)]
pub(super) enum NodeError {
    #[error(transparent)]
    Fleet(#[from] FleetError),
    #[error(transparent)]
    Login(#[from] LoginError),
    #[error(transparent)]
    Store(#[from] StoreError),
    /// Something that an admin has to look at.
    #[error("{0}")]
    Suspect(String),
    #[error("{0}: an admin checks that, and sets `accept_rewrite` on the pool")]
    NoConsent(String),
}

/// A session begins as one that can only read. What it reads decides whether it gets a permit.
pub(super) struct Session<Right = Permit> {
    target: Target,
    connection: Box<dyn ClientConnection>,
    right: Right,
}

pub(super) struct ReadOnly;

impl Session<ReadOnly> {
    pub(super) async fn open(
        engine: &Engine,
        node: &Address,
        login: Option<&str>,
        tls: Option<&TlsSpec>,
    ) -> Result<Self, NodeError> {
        let (admin, tls) = (engine.login("credential", login).await?, engine.tls(tls).await?);
        let target = Logins { admin, tls, ..Logins::default() }.target(node);
        Ok(Self { connection: engine.fleet.open_client(&target).await?, target, right: ReadOnly })
    }

    pub(super) fn under(self, permit: Permit) -> Session {
        Session { target: self.target, connection: self.connection, right: permit }
    }
}

impl<Right> Session<Right> {
    async fn send(&self, command: RawCommand<'_, String>) -> Result<Vec<String>, FleetError> {
        let answer = self.connection.ask(command, ANSWERS_WITHIN).await?;
        Ok(answer.into_iter().map(Option::unwrap_or_default).collect())
    }

    pub(super) async fn report(&self, engine: &Engine) -> Result<Report, FleetError> {
        let options = LookOptions::default();
        match engine.fleet.look(&self.target, &options).await {
            // The connection for looks may be one of those that were just ended.
            Err(_) => engine.fleet.look(&self.target, &options).await,
            report => report,
        }
    }

    pub(super) async fn settings(&self) -> Result<BTreeMap<String, String>, FleetError> {
        let mut words = self.send(Harmless::ConfigGet.with(&["*".to_owned()])).await?.into_iter();
        Ok(std::iter::from_fn(|| words.next().zip(words.next())).collect())
    }

    pub(super) async fn baseline(&self) -> Result<Baseline, FleetError> {
        Ok(Baseline::of(self.settings().await?, &self.send(Harmless::AclList.alone()).await?))
    }
}

impl Session {
    pub(super) async fn ask(&self, words: &[&str]) -> Result<Vec<String>, FleetError> {
        let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        self.send(self.right.words(&words)).await
    }

    pub(super) async fn end_other_connections(&self) -> Result<(), FleetError> {
        for kind in ["normal", "pubsub", "replica"] {
            self.ask(&["CLIENT", "KILL", "TYPE", kind]).await?;
        }
        Ok(())
    }

    /// Writes settings and users to the node's files, if it has any.
    pub(super) async fn persist(&self, baseline: &Baseline) -> Result<(), FleetError> {
        if baseline.settings.get("aclfile").is_some_and(|file| !file.is_empty()) {
            self.ask(&["ACL", "SAVE"]).await?;
        }
        match self.ask(&["CONFIG", "REWRITE"]).await {
            Err(FleetError::Rejected { message, .. }) if message.contains("without a config") => {
                Ok(())
            }
            written => written.map(drop),
        }
    }
}
