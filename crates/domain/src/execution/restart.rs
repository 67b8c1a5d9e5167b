//! Whether a node that cannot write its config file may be restarted.

use super::command_errors::not_persisted;
use crate::model::fault::{Fault, ROLE_NOT_WRITTEN, WOULD_BE_EMPTIED};
use crate::model::{RestartMethod, Warning};
use crate::observed::Report;
use crate::steps::restart_node::{RestartNode, has_only_aof};

/// The warning with which the restart goes on after the rewrite has failed with `fault`, or why it must not.
///
/// A cluster node keeps its role in a file of its own. Any other node would come back in the role of its old config
/// file, so it is restarted only by a person or a job, who can start it with the right one.
pub fn unwritten_config(
    step: &RestartNode,
    report: &Report,
    fault: &Fault,
) -> Result<Warning, Fault> {
    let node = &step.node;
    if report.cluster_enabled && !report.serves() {
        return Ok(not_persisted(node, fault));
    }
    let why = format!("{node} cannot write its config file ({})", fault.message);
    let needs_aof = step.alone && has_only_aof(report);
    if needs_aof && step.spec_enables_aof {
        let why = format!("{why}, so it may start without reading its append-only file");
        return Err(Fault::new(WOULD_BE_EMPTIED, why, node));
    }
    if step.how == RestartMethod::Shutdown {
        return Err(Fault::new(ROLE_NOT_WRITTEN, why, node));
    }
    let also = if needs_aof { ", and with `appendonly yes`" } else { "" };
    let message = format!("{why}: start it with the role that it has now{also}");
    Ok(Warning::new("role_not_persisted", message))
}
