//! Makes a node accept an old login again. The spec no longer names that credential, so it is
//! loaded here.

use super::commands::send_to;
use super::context::StepContext;
use crate::domain::model::fault::{Fault, UNREACHABLE};
use crate::domain::model::warning::Warning;
use crate::domain::steps::RestoreLogin;
use crate::domain::steps::action::Action;
use crate::domain::steps::command::Verb;
use crate::fleet::Target;

pub async fn execute(
    context: &StepContext<'_>,
    step: &RestoreLogin,
) -> Result<Option<Warning>, Fault> {
    let (engine, name) = (context.active.engine, &step.ended.credential);
    // The plan that revoked the login still holds its credential, even if that was deleted since.
    let rotation = context.active.plan.terms.kind.rotation();
    let is_its_own = rotation.is_some_and(|rotation| rotation.old.as_ref() == Some(name));
    let old = match context.logins.old.clone().filter(|_| is_its_own) {
        Some(old) => Some(old),
        None => engine.old_login(Some(name)).await.map_err(|error| {
            Fault::new(UNREACHABLE, format!("`{name}` cannot be opened: {error}"), &step.node)
        })?,
    };
    if old.is_none() && step.ended.user.is_none() {
        let message = format!(
            "the credential `{name}` was deleted, so its password did not come back: if somebody needs it, store it again and send rotate_credential to it"
        );
        return Ok(Some(Warning::new("old_password_unknown", message)));
    }
    let target = Target { replication: old, ..context.target(&step.node) };
    let verbs: Vec<Verb> = step.commands(context.seen).into_iter().map(|one| one.verb).collect();
    send_to(context, &target, &verbs).await?;
    Ok(None)
}
