//! Reloads one node's certificates, and checks with new connections that it is still trusted. If
//! not, restores its previous files over the connection that is still open.

use std::time::Duration;

use super::commands::send;
use super::context::StepContext;
use crate::domain::model::fault::{CERTIFICATE_REFUSED, Fault, NO_REPLY, TLS_FAILED};
use crate::domain::model::node::Address;
use crate::domain::model::warning::Warning;
use crate::domain::observed::report::Report;
use crate::domain::steps::command::Verb;
use crate::domain::steps::load_certificates::{
    LoadCertificates, REFUSED_BY_BUS, is_refused_by_bus, link_to_try,
};
use crate::fleet::LookOptions;

/// How long a replica may take to reconnect. One that needs a full sync usually gets no reply for
/// five seconds.
pub const LINKED_WITHIN: Duration = Duration::from_secs(8);
const LOOK_EVERY: Duration = Duration::from_millis(50);

pub async fn execute(
    context: &StepContext<'_>,
    step: &LoadCertificates,
) -> Result<Option<Warning>, Fault> {
    let node = &step.node;
    let Some(report) = context.seen.report(node) else { return Ok(None) };
    match send(context, node, &[step.load(report)]).await {
        Err(Fault { code, message, .. }) if code == "ERR" => {
            let why = format!(
                "{node} cannot load the files, and goes on as it was; its log says why ({message})"
            );
            return Err(Fault::new(CERTIFICATE_REFUSED, why, node));
        }
        sent => sent?,
    }
    let fault = match verify(context, node, report).await {
        Ok(report) => return Ok(step.not_renewed(&report)),
        Err(fault) => fault,
    };
    let outcome = match step.way_back() {
        None => "It keeps the new files, since it has no others".to_owned(),
        Some(back) => match send(context, node, &[back]).await {
            Ok(()) => "It has its former files back".to_owned(),
            // The command may still run. The caller must know that before sending anything else.
            Err(lost) if lost.code == NO_REPLY => return Err(lost),
            Err(refused) => format!("It did not take its former files back ({})", refused.message),
        },
    };
    if fault.code != TLS_FAILED {
        return Err(fault);
    }
    let why = format!("{node} fails with the new files: {}. {outcome}", fault.message);
    Err(Fault::new(CERTIFICATE_REFUSED, why, node))
}

/// Checks that Reeve, the cluster bus and replication can reconnect, and returns the node's new report.
async fn verify(
    context: &StepContext<'_>,
    node: &Address,
    before: &Report,
) -> Result<Report, Fault> {
    let anew = LookOptions { reconnect: true, ..LookOptions::default() };
    let report = context.active.engine.fleet.look(&context.target(node), &anew).await?;
    // Also if only the authorities change: a server reloads all its files then.
    if is_refused_by_bus(before, report.contact.as_ref()) {
        return Err(Fault::new(TLS_FAILED, format!("its certificate {REFUSED_BY_BUS}"), node));
    }
    if let Some(replica) = link_to_try(node, context.seen) {
        connect_anew(context, replica).await?;
    }
    Ok(report)
}

async fn connect_anew(context: &StepContext<'_>, replica: &Address) -> Result<(), Fault> {
    send(context, replica, &[Verb::DropPrimaryLink]).await?;
    let (target, usual) = (context.target(replica), LookOptions::default());
    let clock = &context.active.engine.clock;
    let until = clock.instant() + LINKED_WITHIN;
    loop {
        let link = context.active.engine.fleet.look(&target, &usual).await?.replication;
        if link.link_up || link.sync_in_progress {
            return Ok(());
        }
        if clock.instant() > until {
            let why = format!(
                "{replica} does not connect to its primary again: have all nodes trust the authorities of both (`ca_file`), and use certificates that also allow `clientAuth`"
            );
            return Err(Fault::new(TLS_FAILED, why, replica));
        }
        clock.sleep(LOOK_EVERY).await;
    }
}
