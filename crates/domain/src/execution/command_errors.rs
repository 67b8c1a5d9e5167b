//! What it means for a step when a node answers one of its commands with an error: nothing, a warning, or failure.

use crate::model::fault::{Fault, RULES_REFUSED, Retry};
use crate::model::{Address, Terms, Warning};
use crate::steps::Step;

/// The error from `ACL SAVE` on a node that keeps its users in its config file.
pub const NO_ACL_FILE: &str = "not configured to use an ACL file";

/// How a step ends after this error. `Ok` means that the plan goes on.
pub fn outcome(step: &Step, fault: Fault, terms: &Terms) -> Result<Option<Warning>, Fault> {
    // A rotation needs the config file written: a node that restarts with an old password is locked out.
    let may_stay_unwritten = terms.kind.rotation().is_none();
    match unwritten_config(step, &fault).filter(|_| may_stay_unwritten) {
        None if !does_no_harm(step, &fault) => Err(with_context(step, fault, terms)),
        warning => Ok(warning),
    }
}

/// Adds what the server's message lacks. Of a failed `ACL SETUSER`, for example, it quotes only the rule that it rejects.
fn with_context(step: &Step, fault: Fault, terms: &Terms) -> Fault {
    let is_about_files = ["config file", "save the ACLs"].iter().any(|w| fault.message.contains(w));
    match step {
        _ if terms.kind.rotation().is_some() && is_about_files => {
            let message = format!(
                "{}. After a restart the node may not know the new password: make that file writable before it restarts, and retry",
                fault.message
            );
            Fault { message, ..fault }
        }
        Step::GiveUser(step) if fault.code == "ERR" => {
            let (user, said) = (&step.user, &fault.message);
            let why = format!(
                "{} refuses the rules of `{}` ({}): {said}",
                step.node, user.credential, user.rules
            );
            Fault::new(RULES_REFUSED, why, &step.node)
        }
        _ => fault,
    }
}

/// A node that cannot write its config file keeps the settings until it restarts. Nothing can be
/// done about that from here, so the step goes on with a warning.
#[must_use]
pub fn unwritten_config(step: &Step, fault: &Fault) -> Option<Warning> {
    let is_lasting = match step {
        Step::RewriteConfig(_) => {
            fault.retry() == Retry::Never && !fault.message.contains(NO_ACL_FILE)
        }
        // A Sentinel has made the change by the time that it tries to save it.
        Step::Watch(_) | Step::Unwatch(_) | Step::TellLogin(_) => {
            fault.message.contains("Failed to save config file")
        }
        _ => false,
    };
    let node = is_lasting.then(|| step.action().nodes().into_iter().next())??;
    let mut warning = not_persisted(&node, fault);
    if let Step::Unwatch(_) = step {
        warning.message = format!(
            "{node} cannot write its config file, and watches this deployment again after a restart: delete the lines about it from that file"
        );
    }
    Some(warning)
}

/// The warning for a node that has refused to write its config file.
#[must_use]
pub fn not_persisted(node: &Address, fault: &Fault) -> Warning {
    let message = format!(
        "{node} cannot write its config file ({}): its settings are lost when it restarts; put them where it is started",
        fault.message
    );
    Warning::new("not_persisted", message)
}

/// Whether a refusal only says that the step is not needed any more, or not in full. The next look
/// shows how things stand.
fn does_no_harm(step: &Step, fault: &Fault) -> bool {
    let says = |words: &str| fault.message.contains(words);
    match step {
        // Gossip may have withdrawn a node that the last look showed.
        Step::Replicate(_) => says("Unknown node"),
        // The nodes have elected a primary by themselves.
        Step::FailOver(_) => says("to a replica") || says("is down or failed"),
        // Somebody else has told the Sentinel already.
        Step::Watch(_) => says("Duplicate master name"),
        Step::Unwatch(_) => says("No such master"),
        // These steps disconnect clients last, and are complete even if the login may not do that.
        Step::Leave(_) | Step::ResetNode(_) if fault.code == "NOPERM" => says("'client"),
        // It was a replica at the last look, and has been elected since.
        Step::Leave(_) => says("master nodes containing keys"),
        // A cluster fails over without Reeve's pause, too, and every pause ends by itself.
        Step::HoldWrites(step) => step.during_election && fault.code == "NOPERM",
        Step::ReleaseWrites(_) => fault.code == "NOPERM",
        Step::RewriteConfig(_) => says(NO_ACL_FILE),
        Step::CancelSlotJobs(_) => says("No migrations ongoing"),
        // A node that does not know another one need not forget it.
        Step::Forget(_) => says("Unknown node"),
        _ => false,
    }
}
