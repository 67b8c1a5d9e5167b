//! Saves the data that steps are about to discard. A copy counts only for the attempt that made it: after a pause or a
//! change of keeper, the nodes may hold more.

use std::collections::{BTreeMap, BTreeSet};

use crate::domain::gate::Permit;
use crate::domain::losses::emptied_primary::delays_full_syncs;
use crate::domain::model::fault::NO_SAFETY_COPY;
use crate::domain::model::text::with_commas;
use crate::domain::model::{Address, Fault, Topology, Waiting, WaitingFor, Warning};
use crate::domain::observed::{Observation, ShardState};
use crate::domain::safety_copies::{former_primaries, nodes_of};
use crate::domain::steps::Step;
use crate::engine::data_work::{CopyOrder, Nodes};
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::jobs::RunningJob;
use crate::engine::logins::Logins;
use crate::store::StoreError;

#[derive(Default)]
pub struct Copies {
    /// The nodes whose copy was made or given up, with their processes.
    settled: BTreeSet<(Address, String)>,
    running: Option<(BTreeSet<(Address, String)>, RunningJob)>,
}

pub enum Saved {
    /// The steps may begin.
    All,
    /// Another look comes first.
    NotYet,
    /// A copy that the preview has promised cannot be made.
    Failed(Fault),
}

impl Copies {
    pub async fn save(
        &mut self,
        active: ActivePlan<'_>,
        permits: &[Permit],
        (wanted, logins): (&Topology, &Logins),
        seen: &Observation,
    ) -> Result<Saved, StoreError> {
        let (terms, Some(data), Some(first)) =
            (&active.plan.terms, &active.engine.data, permits.first())
        else {
            return Ok(Saved::All);
        };
        let mut nodes: BTreeMap<_, _> =
            permits.iter().flat_map(|permit| former_primaries(permit.step(), seen)).collect();
        let lost = permits.iter().flat_map(|permit| {
            permit.hazards().iter().flat_map(|harm| nodes_of(permit.step(), harm, seen))
        });
        nodes.extend(lost.map(|node| (node, None)));
        let process = |node: &Address| {
            (
                node.clone(),
                seen.report(node).map(|report| report.run_id.clone()).unwrap_or_default(),
            )
        };
        let is_before_restore = matches!(first.step(), Step::LoadData(_) | Step::BeginCopy(_));
        nodes.retain(|node, _| !self.settled.contains(&process(node)));
        let is_emergency = || {
            active.plan.intent.is_urgent()
                && !nodes.keys().any(|node| {
                    terms.promised_copies.contains(node) || delays_full_syncs(node, seen)
                })
                && ShardState::all(&wanted.layout, seen)
                    .iter()
                    .any(|state| state.primary.settled().is_none() && state.rivals.is_empty())
        };
        if nodes.is_empty() || terms.declines_copies || active.is_winding_down() || is_emergency() {
            self.running = None;
            return Ok(Saved::All);
        }
        let processes: BTreeSet<_> = nodes.keys().map(process).collect();
        let (names, addresses): (_, Vec<Address>) =
            (with_commas(nodes.keys()), nodes.keys().cloned().collect());
        let is_promised = addresses.iter().any(|node| terms.promised_copies.contains(node))
            || (is_before_restore && !terms.promised_copies.is_empty());
        let job = match &mut self.running {
            Some((running, job)) if *running == processes => job,
            other => {
                let reason = format!("before: {}", first.step().action().title());
                let order = CopyOrder { plan: active.plan.id, nodes, is_before_restore, reason };
                let job = data.copy(
                    order,
                    Nodes::new(wanted, seen, |node| logins.target(node)),
                    active.lease,
                );
                &mut other.insert((processes.clone(), RunningJob::new(job, "bytes", active))).1
            }
        };
        let why = format!("the data of {names} is saved first");
        let Some(outcome) = job.wait(active, first.step().action().key(), Some(why.clone())).await
        else {
            active
                .set_waiting(Some(Waiting {
                    reason: WaitingFor::Sync,
                    why,
                    nodes: addresses,
                    until: None,
                }))
                .await?;
            return Ok(Saved::NotYet);
        };
        self.running = None;
        match outcome {
            Ok(_) => {}
            Err(fault) if is_promised => {
                let message = format!(
                    "the data of {names} could not be saved, so it was not touched: {}",
                    fault.message
                );
                return Ok(Saved::Failed(Fault {
                    code: NO_SAFETY_COPY.to_owned(),
                    message,
                    node: fault.node,
                }));
            }
            Err(fault) => {
                active
                    .warn(&Warning::new(
                        NO_SAFETY_COPY,
                        format!("no copy of {names} was kept: {}", fault.message),
                    ))
                    .await?
            }
        }
        self.settled.extend(processes);
        Ok(Saved::NotYet)
    }
}
