//! Applications that a plan would send to a node where they cannot log in. Servers do not replicate ACL users.

use std::collections::BTreeSet;

use crate::model::hazard::{Hazard, HazardKind, outage};
use crate::model::{Address, Terms};
use crate::observed::Observation;
use crate::observed::replicas::shortcomings::locks_out_present_clients;
use crate::operations::Intent;
use crate::planner::ForecastStep;
use crate::steps::Step;

/// Whether a request has to find out who is logged in, which is slow on a node with many clients. Forced failovers and repairs
/// must not wait for that, nor for consent, and the failovers of a rolling restart ask by themselves.
#[must_use]
pub fn depends_on_present_clients(intent: &Intent) -> bool {
    if let Intent::Failover(failover) = intent {
        return !failover.method.is_forced();
    }
    matches!(
        intent,
        Intent::Drill(_)
            | Intent::Drain(_)
            | Intent::Undrain(_)
            | Intent::MovePrimaries(_)
            | Intent::RemoveReplica(_)
            | Intent::ReplaceNode(_)
            | Intent::ReplaceSpec(_)
            | Intent::Revert(_)
            | Intent::Reshard(_)
            | Intent::Rebalance(_)
            | Intent::AddShard(_)
            | Intent::RemoveShard(_)
    )
}

/// A hazard for each node that gets the clients of a primary and lacks a user that one of them is logged in as. A user
/// that nobody is logged in as only gets a warning.
pub(super) fn of_present_clients(
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Vec<Hazard> {
    let coming = (!terms.kind.only_changes_primaries()).then_some(terms.users);
    let mut told = BTreeSet::new();
    let hazard = |forecast: &ForecastStep| {
        let (from, to) = redirection(&forecast.step, terms)?;
        let primary = seen.report(from).filter(|primary| primary.serves())?;
        let why = locks_out_present_clients(seen.report(to)?, primary, &from.to_string(), coming)?;
        let why = format!("{to} {why}. Such clients are connected now");
        Some(forecast.step.action().hazard(outage(to), HazardKind::Outage, why))
    };
    steps.iter().filter_map(hazard).filter(|hazard| told.insert(hazard.id.clone())).collect()
}

/// The primary whose clients a step sends elsewhere, and where to, unless it is forced.
fn redirection<'a>(step: &'a Step, terms: &Terms) -> Option<(&'a Address, &'a Address)> {
    let (from, to) = match step {
        Step::MoveSlots(step) => return Some((&step.from.address, &step.to.address)),
        Step::FailOver(step) => (&step.from, &step.to),
        Step::HandOver(step) => (&step.from, &step.to),
        Step::SwitchOver(step) => (&step.from, &step.to),
        _ => return None,
    };
    let mut asked_for = terms.primary_changes.values();
    asked_for.any(|change| change.to == *to && !change.method.is_forced()).then_some((from, to))
}
