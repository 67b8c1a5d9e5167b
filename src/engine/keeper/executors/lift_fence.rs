//! Gives ACL users back the commands for scripts that the fence of a cut-over took from them.

use super::context::StepContext;
use crate::domain::model::Fault;
use crate::domain::steps::LiftFence;

pub async fn execute(context: &StepContext<'_>, step: &LiftFence) -> Result<(), Fault> {
    let engine = context.active.engine;
    for (node, words) in step.acl_commands(context.seen) {
        let connection = engine.fleet.open_client(&context.target(node)).await?;
        connection.ask(context.permit.words(&words), engine.commands_within).await?;
    }
    Ok(())
}
