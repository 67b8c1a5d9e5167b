//! Nodes that still work although they cannot write their files, and that a plan may end for good. A cluster node saves
//! each change to its cluster in `nodes.conf`, and exits if it cannot. A node that is restarted may not start again.

use crate::model::hazard::{Hazard, HazardKind};
use crate::model::{Address, NodeKind, SlotSet, Terms, Warning};
use crate::observed::cluster::served;
use crate::observed::{Observation, Report};
use crate::planner::ForecastStep;
use crate::steps::Step;
use crate::steps::action::Action;

/// A hazard for each such node. A forced failover, and any plan while slots are unserved, only warns: ending an outage
/// must not wait for consent.
pub(super) fn exits(
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> (Vec<Hazard>, Vec<Warning>) {
    let Some(first) =
        steps.iter().map(|forecast| &forecast.step).find(|step| changes_cluster(step))
    else {
        return (vec![], vec![]);
    };
    // Handing over, or leaving as a replica, is how such a node is relieved. Another shard's election may come first.
    let is_relieved = |node: &Address, report: &Report| {
        let hands_over = terms.primary_changes.values().any(|change| change.from == *node);
        (hands_over && terms.kind.only_changes_primaries() && terms.primary_changes.len() == 1)
            || (terms.leavers.contains_key(node) && !report.serves())
    };
    let takes_part = |node: &Address| {
        terms.joining.contains(node) || seen.view(node).is_some_and(|view| view.peers.len() > 1)
    };
    let at_risk = seen.reports().filter(|(node, report)| {
        report.may_exit_on_cluster_change() && takes_part(node) && !is_relieved(node, report)
    });
    let hazards = at_risk.map(|(node, report)| {
        let why = format!(
            "{node} cannot write its data. If {}, it exits when this plan changes the cluster, and loses what it has not saved: mend that first (finding `failed_persistence`)",
            report.exits_if()
        );
        first.action().hazard(format!("full_disk:{node}"), HazardKind::Outage, why)
    });
    let is_forced = terms.primary_changes.values().any(|change| change.method.is_forced());
    match is_forced || served(seen) != SlotSet::all() {
        true => (vec![], hazards.map(|hazard| Warning::new("full_disk", hazard.why)).collect()),
        false => (hazards.collect(), vec![]),
    }
}

/// A hazard for each node that is restarted while it cannot write its files, unless [`exits`] has one for it.
pub(super) fn failed_starts(
    steps: &[ForecastStep],
    exits: &[Hazard],
    seen: &Observation,
) -> Vec<Hazard> {
    let hazard = |forecast: &ForecastStep| {
        let Step::RestartNode(step) = &forecast.step else { return None };
        let (node, id) = (&step.node, format!("full_disk:{}", step.node));
        let report = seen.report(node).filter(|report| report.kind == NodeKind::Data)?;
        if !report.fails_to_persist() && !report.fails_to_rewrite() {
            return None;
        }
        let why = format!(
            "{node} cannot write its data, so it may fail to start or to replicate its primary after a restart: mend that first (finding `failed_persistence`)"
        );
        exits.iter().all(|other| other.id != id).then(|| step.hazard(id, HazardKind::Outage, why))
    };
    steps.iter().filter_map(hazard).collect()
}

fn changes_cluster(step: &Step) -> bool {
    matches!(
        step,
        Step::Meet(_)
            | Step::Replicate(_)
            | Step::FailOver(_)
            | Step::BumpEpoch(_)
            | Step::ClaimSlots(_)
            | Step::InheritSlots(_)
            | Step::MoveSlots(_)
            | Step::Forget(_)
            | Step::Leave(_)
            | Step::RestartNode(_)
            | Step::TakeDown(_)
    )
}
