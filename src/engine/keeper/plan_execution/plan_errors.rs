//! The errors of failed plans: code, message and recovery advice.

use crate::domain::model::fault::{
    ANOTHER_NODE, CERTIFICATE_REFUSED, CREDENTIAL_NOT_ALLOWED, CUT_OVER_FAILED, Fault,
    KEYS_LEFT_BEHIND, MEND_THE_REPLICA, NO_REPLY, NO_SAFETY_COPY, NOBODY_TOOK_OVER, REPLICA_LAG,
    RESTORE_FAILED, ROLE_CHANGED, ROLE_NOT_WRITTEN, RULES_REFUSED, SLOT_JOB_FAILED,
    SUCCESSOR_UNREACHABLE, TAKE_OVER_NEXT_TIME, TARGET_FULL, TLS_FAILED, UNREACHABLE, WANTS_TLS,
    WOULD_BE_EMPTIED,
};
use crate::domain::model::plan::{PlanError, WaitingFor};
use crate::domain::model::terms::Terms;
use crate::domain::steps::Step;
use crate::domain::steps::action::{Blocker, Wait};
use crate::domain::steps::await_agreement::NO_REPLICATION_LINK;

/// A command that failed.
pub fn failed(fault: &Fault) -> PlanError {
    let is_reeve_code = matches!(
        fault.code.as_str(),
        UNREACHABLE
            | NO_REPLY
            | ANOTHER_NODE
            | TARGET_FULL
            | REPLICA_LAG
            | CREDENTIAL_NOT_ALLOWED
            | ROLE_CHANGED
            | ROLE_NOT_WRITTEN
            | WOULD_BE_EMPTIED
            | RULES_REFUSED
            | KEYS_LEFT_BEHIND
            | SLOT_JOB_FAILED
            | SUCCESSOR_UNREACHABLE
            | TLS_FAILED
            | CERTIFICATE_REFUSED
            | WANTS_TLS
            | NOBODY_TOOK_OVER
            | NO_SAFETY_COPY
            | RESTORE_FAILED
            | CUT_OVER_FAILED
            | "no_effect"
    );
    let (code, message) = match is_reeve_code {
        true => (fault.code.clone(), fault.message.clone()),
        false => (
            fault.reference().unwrap_or("rejected").to_owned(),
            format!("{} {}", fault.code, fault.message),
        ),
    };
    PlanError { code, message, node: fault.node.clone(), recovery: fault.recovery().to_owned() }
}

/// Commands that were accepted but had no visible effect.
pub fn no_effect(step: &Step) -> Fault {
    let node = step.action().nodes().into_iter().next();
    let cause = match step {
        Step::Watch(_) => {
            ": see that this Sentinel can connect and log in to the primary (firewall, `tls-replication`, certificates), and that its user may use the channel `__sentinel__:hello` (`ACL LOG`)"
        }
        Step::Meet(_) => {
            ": see that the nodes reach each other's cluster bus port. After a CLUSTER FORGET, they refuse that node for a minute"
        }
        Step::FailOver(_) => {
            ": the replica was not elected. Its log says why (`Currently unable to failover`, `Manual failover timed out`), as do those of the other primaries (`Failover auth denied`)"
        }
        _ => "",
    };
    Fault {
        code: "no_effect".to_owned(),
        message: format!(
            "the node took the commands of “{}”, but does not show their effect{cause}",
            step.action().title()
        ),
        node,
    }
}

/// A step whose effect does not last.
pub fn undone(step: &Step) -> PlanError {
    PlanError {
        code: "no_effect".to_owned(),
        message: format!("“{}” was done, but its effect did not last", step.action().title()),
        node: step.action().nodes().into_iter().next(),
        recovery: "The node's log shows what undoes it: restarts (often for lack of memory), a Sentinel, an election or a configuration tool. Stop that, then retry the plan if it is still wanted.".to_owned(),
    }
}

/// Steps that cannot proceed without intervention.
pub fn blocked(blockers: &[Blocker]) -> PlanError {
    let whys: Vec<_> = blockers.iter().map(|b| b.why.as_str()).collect();
    let first = blockers.first();
    PlanError {
        code: first.map_or("blocked", |b| b.code).to_owned(),
        message: whys.join("; "),
        node: first.and_then(|b| b.node.clone()),
        recovery: first.map_or("", |b| b.recovery).to_owned(),
    }
}

/// A wait that took too long.
pub fn timed_out(step: &Step, wait: &Wait, terms: &Terms) -> PlanError {
    let awaits_replica = wait.reason == WaitingFor::Convergence
        && (matches!(step, Step::AwaitSync(_) | Step::HandOver(_))
            || wait.why.contains(NO_REPLICATION_LINK));
    let (code, recovery) = match wait.reason {
        WaitingFor::Node if matches!(step, Step::TakeDown(_)) => {
            (NOBODY_TOOK_OVER, TAKE_OVER_NEXT_TIME)
        }
        WaitingFor::Node if wait.nodes.iter().any(|node| terms.leavers.contains_key(node)) => (
            UNREACHABLE,
            "That node is to leave. Outside of clusters, a retry goes on without it once another node is primary. Otherwise bring it back, then retry the plan.",
        ),
        WaitingFor::Node => (
            UNREACHABLE,
            "Bring the node back, then retry the plan. If it was a primary, follow the finding `no_primary` first: its replicas replicate whatever it starts with.",
        ),
        WaitingFor::Memory => (
            TARGET_FULL,
            "Raise the node's maxmemory, or delete keys there; then retry the plan. What has moved stays.",
        ),
        WaitingFor::ReplicaLag => (REPLICA_LAG, MEND_THE_REPLICA),
        WaitingFor::Convergence
            if matches!(
                step,
                Step::AwaitWatch(_)
                    | Step::AwaitChoice(_)
                    | Step::ForgetGhosts(_)
                    | Step::SwitchOver(_)
            ) =>
        {
            (
                "convergence_timeout",
                "See that the Sentinels reach each other and all data nodes, may log in there, and are not in tilt (SENTINEL REPLICAS, SENTINEL SENTINELS, INFO); then retry the plan.",
            )
        }
        WaitingFor::Convergence if awaits_replica => (
            "convergence_timeout",
            "The replica's log shows why it does not follow. Where that says WRONGPASS or NOAUTH, send the spec with the right login in spec.credentials.replication, which takes the place of this plan. Otherwise see that it reaches its primary and keeps up, then retry the plan.",
        ),
        WaitingFor::Operator
        | WaitingFor::Consent
        | WaitingFor::Convergence
        | WaitingFor::Retry
        | WaitingFor::Hold
        | WaitingFor::Sync
        | WaitingFor::Preempted
        | WaitingFor::Stale => (
            "convergence_timeout",
            "See that every node reaches every other on its cluster bus port (`cluster-port`, or the client port + 10000), then retry the plan.",
        ),
    };
    let may_have_failed_over = !terms.primary_changes.is_empty() || terms.kind.restarts().is_some();
    let caution = match awaits_replica && may_have_failed_over {
        true => {
            "The steps that are done stand, also a change of primary. With min-replicas-to-write, that primary refuses writes until replicas follow it; a failover with method force goes back. "
        }
        false => "",
    };
    PlanError {
        code: code.to_owned(),
        message: wait.why.clone(),
        node: wait.nodes.first().cloned(),
        recovery: format!("{caution}{recovery}"),
    }
}
