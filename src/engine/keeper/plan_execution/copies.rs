//! Saves the data that steps are about to discard. A copy counts only for the attempt that made it: after a pause or a
//! change of keeper, the nodes may hold more.

use std::collections::{BTreeMap, BTreeSet};

use crate::clock;
use crate::domain::gate::PermittedStep;
use crate::domain::losses::emptied_primary::delays_full_syncs;
use crate::domain::model::backup::Position;
use crate::domain::model::fault::NO_SAFETY_COPY;
use crate::domain::model::text::with_commas;
use crate::domain::model::{
    Address, BackupId, Fault, PlanKind, Topology, Waiting, WaitingFor, Warning,
};
use crate::domain::observed::{Mark, MarkKind, Observation, ShardState};
use crate::domain::safety_copies::{former_primaries, left_to_sentinels, nodes_of};
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;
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
    /// The id of the copy that was begun last, unless that has failed.
    latest: Option<BackupId>,
}

pub enum Saved {
    /// The steps may begin.
    All,
    /// Another look comes first.
    NotYet,
    /// A copy that the preview has promised cannot be made.
    Failed(Fault),
}

/// What a copy is made for.
struct Occasion {
    /// The step that waits for it.
    step: StepKey,
    reason: String,
    is_before_restore: bool,
}

impl Copies {
    /// Has the mark of a restore name the copy from which it can be rolled back.
    #[must_use]
    pub fn named_in(&self, mut mark: Mark) -> Mark {
        if let MarkKind::Restoring(restoring) = &mut mark.what {
            restoring.safety_copy = self.latest.filter(|_| !restoring.staged);
        }
        mark
    }

    /// Saves what these steps discard.
    pub async fn save(
        &mut self,
        active: ActivePlan<'_>,
        permits: &[PermittedStep],
        access: (&Topology, &Logins),
        seen: &Observation,
    ) -> Result<Saved, StoreError> {
        let Some(first) = permits.first().map(PermittedStep::step) else { return Ok(Saved::All) };
        let mut nodes: BTreeMap<_, _> =
            permits.iter().flat_map(|permit| former_primaries(permit.step(), seen)).collect();
        let lost = permits.iter().flat_map(|permit| {
            permit.hazards().iter().flat_map(|harm| nodes_of(permit.step(), harm, seen))
        });
        nodes.extend(lost.map(|node| (node, None)));
        let occasion = Occasion {
            step: first.action().key(),
            reason: format!("before: {}", first.action().title()),
            is_before_restore: matches!(first, Step::LoadData(_) | Step::BeginCopy(_)),
        };
        self.save_nodes(active, nodes, occasion, access, seen).await
    }

    /// Saves the former primaries that the plan has fenced, and leaves to the Sentinels to demote.
    pub async fn save_fenced(
        &mut self,
        active: ActivePlan<'_>,
        access: (&Topology, &Logins),
        seen: &Observation,
    ) -> Result<Saved, StoreError> {
        let nodes = left_to_sentinels(seen);
        let Some(first) = nodes.first() else { return Ok(Saved::All) };
        let occasion = Occasion {
            step: format!("set_temporary:{first}"),
            reason: format!("before: the Sentinels make {} a replica", with_commas(&nodes)),
            is_before_restore: false,
        };
        let nodes = nodes.into_iter().map(|node| (node, None)).collect();
        self.save_nodes(active, nodes, occasion, access, seen).await
    }

    async fn save_nodes(
        &mut self,
        active: ActivePlan<'_>,
        mut nodes: BTreeMap<Address, Option<Position>>,
        Occasion { step, reason, is_before_restore }: Occasion,
        (wanted, logins): (&Topology, &Logins),
        seen: &Observation,
    ) -> Result<Saved, StoreError> {
        let (terms, Some(data)) = (&active.plan.terms, &active.engine.data) else {
            return Ok(Saved::All);
        };
        let process = |node: &Address| {
            (
                node.clone(),
                seen.report(node).map(|report| report.run_id.clone()).unwrap_or_default(),
            )
        };
        // A rollback needs all shards in one copy, so one new primary has all of them copied again.
        if !is_before_restore || nodes.keys().all(|node| self.settled.contains(&process(node))) {
            nodes.retain(|node, _| !self.settled.contains(&process(node)));
        }
        let is_emergency = || {
            active.plan.intent.is_urgent()
                && terms.kind != PlanKind::Contain
                && !nodes.keys().any(|node| {
                    terms.promised_copies.contains(node) || delays_full_syncs(node, seen)
                })
                && ShardState::all(&wanted.layout, seen)
                    .iter()
                    .any(|state| state.primary.settled().is_none() && state.rivals.is_empty())
        };
        if nodes.is_empty() || terms.declines_copies || active.is_winding_down() || is_emergency() {
            if self.running.take().is_some() {
                self.latest = None;
            }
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
                let id = *self.latest.insert(BackupId(clock::new_id()));
                let order =
                    CopyOrder { id, plan: Some(active.plan.id), nodes, is_before_restore, reason };
                let job = data.copy(
                    order,
                    Nodes::new(wanted, seen, |node| logins.target(node)),
                    active.lease,
                );
                &mut other.insert((processes.clone(), RunningJob::new(job, "bytes", active))).1
            }
        };
        let why = format!("the data of {names} is saved first");
        let Some(outcome) = job.wait(active, step, Some(why.clone())).await else {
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
        self.latest = self.latest.filter(|_| outcome.is_ok());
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
