//! Failovers that a plan sets off without asking for one. A primary that cannot save answers `PING` with an error, so
//! Sentinels replace it as soon as a plan lets them agree.

use crate::model::hazard::{Hazard, HazardKind, outage};
use crate::model::{Terms, Topology, Warning};
use crate::observed::Observation;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::replicas::shortcomings::fails_clients;
use crate::planner::ForecastStep;
use crate::steps::Step;

/// A warning of such a failover, and a hazard for each replica that would fail clients if it were elected.
pub(super) fn failover(
    wanted: &Topology,
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Option<(Vec<Hazard>, Warning)> {
    let shard = wanted.layout.single_shard().filter(|_| terms.primary_changes.is_empty())?;
    let mut steps = steps.iter().map(|forecast| &forecast.step);
    let step = steps.find(|step| matches!(step, Step::Watch(_) | Step::ForgetGhosts(_)))?;
    let members = || shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)));
    let (primary, leads) = members().find(|(_, report)| report.serves())?;
    let refusal = cannot_save(leads)?;
    let why = format!(
        "{primary} answers {}, {}, so the Sentinels fail over as soon as this plan lets them agree",
        refusal.error, refusal.why
    );
    let electable = members().filter(|(_, report)| {
        seen.is_followed(primary, report) && !report.is_barred_from_elections()
    });
    let hazards = electable.filter_map(|(node, report)| {
        let why = format!("{why}. They may elect {node}, which {}", fails_clients(report, leads)?);
        Some(step.action().hazard(outage(node), HazardKind::Outage, why))
    });
    let advice = format!("{why}: to avoid that, follow `failed_persistence` first");
    Some((hazards.collect(), Warning::new("sentinels_may_fail_over", advice)))
}
