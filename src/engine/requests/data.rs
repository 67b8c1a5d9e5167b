//! What a request needs to know of data: whether its backups can work, what it restores, and what is copied first.

use std::collections::BTreeSet;

use super::draft::PlanOptions;
use super::error::RequestError;
use crate::domain::backups::fitness::RestoreFacts;
use crate::domain::model::backup::LOCAL;
use crate::domain::model::{FieldError, Hazard, Refusal, Spec, Topology};
use crate::domain::observed::Observation;
use crate::domain::operations::Intent;
use crate::domain::preview::Preview;
use crate::domain::safety_copies;
use crate::engine::data_work::Nodes;
use crate::engine::shared::Engine;

impl Engine {
    async fn nodes(&self, wanted: &Topology, seen: &Observation) -> Result<Nodes, RequestError> {
        let logins = self.logins(&wanted.spec).await?;
        Ok(Nodes::new(wanted, seen, |node| logins.target(node)))
    }

    /// Refuses a change of `backup` that cannot work, or that would send data where only an admin may.
    pub(super) async fn refuse_unfit_backup(
        &self,
        new: &Spec,
        now: Option<&Spec>,
        options: &PlanOptions,
    ) -> Result<(), RequestError> {
        let before = now.and_then(Spec::backup);
        let Some((data, backup)) =
            self.data.as_ref().zip(new.backup()).filter(|(_, backup)| Some(*backup) != before)
        else {
            return Ok(());
        };
        if options.is_below_admin && backup.repository != before.map_or(LOCAL, |it| &it.repository)
        {
            return Err(Refusal::Forbidden(vec![FieldError::new(
                "/spec/backup/repository",
                "only an admin chooses a repository",
            )])
            .into());
        }
        Ok(data.check_spec(backup).await?)
    }

    pub(super) async fn restore_facts(
        &self,
        intent: &Intent,
        now: &Topology,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<Option<RestoreFacts>, RequestError> {
        let (Intent::Restore(restore), Some(data)) = (intent, &self.data) else { return Ok(None) };
        intent.refuse_impossible(now)?;
        Ok(Some(
            data.find_restorable(restore, &self.nodes(now, seen).await?, options.limits.as_ref())
                .await?,
        ))
    }

    /// Has each hazard that gives up data say whether a copy is kept, and holds the plan to that.
    pub(super) async fn promise_copies(
        &self,
        preview: &mut Preview,
        wanted: &Topology,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<(), RequestError> {
        let Some(data) = &self.data else { return Ok(()) };
        preview.terms.declines_copies |= options.declines_copies;
        preview.terms.promised_copies.clear();
        let of_steps = preview.steps.iter().flat_map(|step| {
            step.hazards
                .iter()
                .map(|harm| (harm.id.clone(), safety_copies::nodes_of(&step.step, harm, seen)))
        });
        let losses: Vec<_> = of_steps.filter(|(_, nodes)| !nodes.is_empty()).collect();
        if losses.is_empty() {
            return Ok(());
        }
        let all: Vec<_> = losses
            .iter()
            .flat_map(|(_, nodes)| nodes.clone())
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect();
        let is_declined = preview.terms.declines_copies;
        let obstacle = if is_declined {
            None
        } else {
            data.why_no_copy(&all, &self.nodes(wanted, seen).await?).await
        };
        if !is_declined && obstacle.is_none() {
            preview.terms.promised_copies.extend(all);
        }
        let promise = safety_copies::promise(is_declined, obstacle.as_deref());
        let of_steps = preview.steps.iter_mut().flat_map(|step| &mut step.hazards);
        let is_loss = |harm: &&mut Hazard| losses.iter().any(|(id, _)| *id == harm.id);
        for harm in
            preview.hazards.iter_mut().chain(&mut preview.lacking).chain(of_steps).filter(is_loss)
        {
            harm.why = format!("{}. {promise}", harm.why);
        }
        Ok(())
    }
}
