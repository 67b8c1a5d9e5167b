//! Makes an old primary lead again after its successor failed in a switchover.
//!
//! A look that waits for a frozen successor is a second old, and that node may have woken since. So
//! the Sentinels are read once more, and the commands follow back to back.

use futures::future::join_all;

use super::commands;
use super::context::StepContext;
use crate::domain::model::fault::Fault;
use crate::domain::observed::sighting::Sighting;
use crate::domain::steps::action::{Action, Readiness};
use crate::domain::steps::take_back::TakeBack;
use crate::fleet::LookOptions;

pub async fn execute(context: &StepContext<'_>, step: &TakeBack) -> Result<(), Fault> {
    let (fleet, sentinels) = (&context.active.engine.fleet, &step.watchers.sentinels);
    let options =
        LookOptions { master: Some(step.watchers.name.clone()), ..LookOptions::default() };
    let targets: Vec<_> =
        sentinels.iter().map(|sentinel| context.logins.target(sentinel)).collect();
    let reports = join_all(targets.iter().map(|target| fleet.look(target, &options))).await;
    let mut seen = context.seen.clone();
    for (sentinel, report) in sentinels.iter().zip(reports) {
        seen.nodes.insert(sentinel.clone(), Sighting::Seen(Box::new(report?)));
    }
    if step.check(&seen) == Ok(Readiness::Ready) {
        for command in step.commands(&seen) {
            commands::send(context, &command.node, &[command.verb]).await?;
        }
    }
    Ok(())
}
