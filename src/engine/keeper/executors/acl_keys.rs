//! Takes the keys from a node's ACL users for a restore, and gives them back.

use std::collections::BTreeMap;

use super::context::StepContext;
use crate::domain::model::fault::TRY_AGAIN;
use crate::domain::model::restore::RESTORE_USER;
use crate::domain::model::{Address, Fault};
use crate::domain::observed::{KeysTakenMark, Mark, MarkKind};
use crate::domain::steps::keep_clients_out::{blocked_clients, key_rules, with_key_rules};
use crate::domain::steps::{KeepClientsOut, LetClientsIn};
use crate::fleet::ClientConnection;
use crate::store::steps::StepChanges;

struct Users<'a> {
    context: &'a StepContext<'a>,
    connection: Box<dyn ClientConnection>,
    /// The rules that give keys to each.
    rules: BTreeMap<String, Vec<String>>,
}

impl<'a> Users<'a> {
    async fn of(context: &'a StepContext<'a>, node: &Address) -> Result<Self, Fault> {
        let connection = context.active.engine.fleet.open_client(&context.target(node)).await?;
        let mut users = Self { context, connection, rules: BTreeMap::new() };
        let lines = users.ask(&["ACL".to_owned(), "LIST".to_owned()]).await?;
        users.rules = lines
            .iter()
            .flatten()
            .filter_map(|line| key_rules(line))
            .filter(|(name, _)| name != RESTORE_USER)
            .collect();
        Ok(users)
    }

    async fn ask(&self, words: &[String]) -> Result<Vec<Option<String>>, Fault> {
        Ok(self
            .connection
            .ask(self.context.permit.words(words), self.context.active.engine.commands_within)
            .await?)
    }
}

/// Of several marks the first stays, since a later one may find the users restricted already.
pub async fn take(
    context: &StepContext<'_>,
    KeepClientsOut { node }: &KeepClientsOut,
) -> Result<(), Fault> {
    let mut users = Users::of(context, node).await?;
    users.rules.retain(|_, rules| !rules.is_empty());
    let replid = context
        .seen
        .report(node)
        .map(|report| report.replication.replid.clone())
        .unwrap_or_default();
    let mark = Mark {
        node: node.clone(),
        what: MarkKind::KeysTaken(KeysTakenMark { users: users.rules.clone(), replid }),
    };
    let marked = context.seen.marks_on(node).find_map(|mark| mark.what.keys_taken());
    let recorded = context
        .active
        .record(&StepChanges { marks_set: vec![mark], ..StepChanges::default() })
        .await;
    recorded.map_err(|error| Fault::new(TRY_AGAIN, error.to_string(), node))?;
    // A user that the mark does not have would never get its keys back.
    for (user, had) in users
        .rules
        .iter()
        .filter(|(user, _)| marked.is_none_or(|mark| mark.users.contains_key(*user)))
    {
        users.ask(&with_key_rules(user, had, &[])).await?;
    }
    // A client that waits in BLPOP is served without another look at its rights.
    let clients = users.ask(&["CLIENT", "LIST", "TYPE", "normal"].map(str::to_owned)).await?;
    for id in clients.iter().flatten().flat_map(|list| blocked_clients(list)) {
        users.ask(&["CLIENT", "KILL", "ID", id].map(str::to_owned)).await?;
    }
    Ok(())
}

pub async fn give_back(context: &StepContext<'_>, step: &LetClientsIn) -> Result<(), Fault> {
    let Some(taken) = step.taken() else { return Ok(()) };
    let users = Users::of(context, &step.node).await?;
    // A user that was deleted or given keys meanwhile stays as it is.
    for (user, had) in
        taken.users.iter().filter(|(user, _)| users.rules.get(*user).is_some_and(Vec::is_empty))
    {
        users.ask(&with_key_rules(user, had, had)).await?;
    }
    users.ask(&["ACL", "DELUSER", RESTORE_USER].map(str::to_owned)).await.map(drop)
}
