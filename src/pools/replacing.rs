//! Replaces members that stay dead with nodes of their pool.

use super::lending::Lending;
use crate::domain::diagnosis::Rule;
use crate::domain::model::{Accepted, hazard};
use crate::domain::operations::operation::NodeChoice;
use crate::domain::operations::{Intent, ReplaceNodeIntent};
use crate::domain::pools::{Demand, Holding, Pool, is_due_for_replacement};
use crate::engine::Engine;
use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::store::findings::FindingFilter;
use crate::store::pool_loans::DeadMember;

/// With these, the dead member may have data that its primary lacks.
const DOUBTS: [Rule; 3] = [Rule::EmptiedPrimary, Rule::LostData, Rule::SplitBrain];

/// Submits the plan if it is time for that. It accepts no loss.
pub(super) async fn replace_if_due(
    engine: &Engine,
    pool: &Pool,
    dead: &DeadMember,
) -> Result<(), RequestError> {
    let stored = engine.store.topology(&dead.topology).await?;
    let (wanted, seen) = (&stored.wanted, engine.last_seen_of(stored.wanted.id).await?);
    let (after, now) = (pool.replace_after(), engine.clock.now());
    if stored.active_plan.is_some()
        || !stored.created
        || !is_due_for_replacement(&dead.address, wanted, &seen, after, now)
        || !engine.store.may_replace_member().await?
    {
        return Ok(());
    }
    let topology = Some(wanted.name.clone());
    let open = FindingFilter { topology, open: Some(true), ..FindingFilter::default() };
    let open = engine.store.findings(&open, None, i64::MAX).await?;
    if open.iter().filter_map(|it| Rule::parse(&it.rule)).any(|rule| DOUBTS.contains(&rule)) {
        return Ok(());
    }

    let mut demand = Demand { count: 1, ..Demand::of(&wanted.spec) };
    demand.kept.retain(|node| node.address != dead.address);
    // It gets no more than it had, so no quota applies.
    let (size, labels) = (wanted.spec.size_in_bytes(), stored.labels.clone());
    let holding = Holding { topology: wanted.name.clone(), labels, size, nodes: 0 };
    let lending = Lending::new(engine, pool, demand, holding);
    let submitted = Box::pin(async {
        let login = wanted.spec.credentials().admin.as_deref().unwrap_or_default();
        let Some(new) = lending.take(login).await?.pop() else { return Ok(()) };
        // A pool gives out no node whose rewrite lacks consent.
        let accept = [hazard::rewrite(&new.address)].into();
        let (node, with) = (dead.address.clone(), NodeChoice::New(new));
        let reason = format!("{node} stays dead, and the pool `{}` has another node", pool.name);
        let options = PlanOptions {
            only_adds_users: true,
            accept,
            ..PlanOptions::accepting(&Accepted::default(), Some(reason))
        };
        let intent = Intent::ReplaceNode(ReplaceNodeIntent { node, with });
        engine.submit(&stored, &intent, &options, "reeve").await?;
        Ok(engine.store.hold_node(dead.node, "used", "it was replaced while it was dead").await?)
    })
    .await;
    lending.end().await;
    submitted
}
