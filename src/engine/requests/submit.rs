//! Plans a change to an existing topology: reads its history, looks at the nodes, and stores the
//! plan. [`crate::domain::admission`] decides whether it may start.

use std::time::Duration;

use super::draft::{Draft, PlanOptions};
use super::error::RequestError;
use super::observe::{RequestObservation, only_in};
use super::past::Past;
use crate::clock;
use crate::domain::admission::{
    Precedence, Unsettled, check_moved_primary, correct_drift_warnings, forgotten_leavers,
    logins_after_revert, refuse_if_back, refuse_losing_primaries,
};
use crate::domain::model::id::PlanId;
use crate::domain::model::refusal::Refusal;
use crate::domain::model::topology::Topology;
use crate::domain::model::warning::Warning;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::single_shard::new_addresses;
use crate::domain::operations::Intent;
use crate::domain::operations::node_fitness::unknown_settings;
use crate::domain::operations::operation::{Amendment, refuse};
use crate::domain::plan_record::Plan;
use crate::domain::pools::refuse_foreign_change;
use crate::domain::preview::Preview;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

/// How long nodes may disagree during an active plan before a new plan is refused because of it.
const AGREE_WITHIN: Duration = Duration::from_secs(3);
const LOOK_AGAIN_AFTER: Duration = Duration::from_millis(250);

impl Engine {
    /// What an intent would do to a topology that exists.
    pub async fn preview_plan(
        &self,
        name: &str,
        intent: &Intent,
        options: &PlanOptions,
    ) -> Result<Preview, RequestError> {
        let stored = self.store.topology(name).await?;
        let thorough = PlanOptions { thorough: true, ..options.clone() };
        Ok(self.draft_plan(&stored, intent, &thorough).await?.into_preview())
    }

    /// Stores a plan for an intent. Refused if the topology's version has changed since `stored`
    /// was read.
    pub async fn submit(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        options: &PlanOptions,
        actor: &str,
    ) -> Result<Plan, RequestError> {
        let draft = self.draft_patiently(stored, intent, options).await?.permitted()?;
        options.refuse_if_stale_or_unaccepted(&draft.preview)?;
        let id = options.id.unwrap_or_else(|| PlanId(clock::new_id()));
        let accepted = options.accepted();
        self.store.add_plan(&draft.as_new_plan(id, &accepted, options, actor)).await?;
        self.wake_keeper(stored.wanted.id);
        self.stored_plan(id).await
    }

    /// Drafts a plan. While another plan is active the nodes may disagree for a moment, as during a failover, so a
    /// refusal for unfit nodes is retried briefly.
    async fn draft_patiently(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        options: &PlanOptions,
    ) -> Result<Draft, RequestError> {
        let until = self.clock.instant() + AGREE_WITHIN;
        loop {
            match self.draft_plan(stored, intent, options).await {
                Err(RequestError::Refused(Refusal::NodesUnfit { .. }))
                    if stored.active_plan.is_some() && self.clock.instant() < until =>
                {
                    self.clock.sleep(LOOK_AGAIN_AFTER).await;
                }
                draft => return draft,
            }
        }
    }

    async fn draft_plan(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        options: &PlanOptions,
    ) -> Result<Draft, RequestError> {
        // This comes first, since a rollout tolerates the refusal for an active plan and later acts without a caller.
        if options.is_below_admin {
            Box::pin(self.refuse_new_pairs_of_change(stored, intent)).await?;
        }
        let active = match stored.active_plan {
            Some(id) => Some(self.store.plan(id).await?),
            None => None,
        };
        if !stored.created
            && active.is_none()
            && let Some(draft) = self.corrected_creation(stored, intent, options).await?
        {
            return Ok(draft);
        }
        stored.candidate(intent).refuse_unseen(active.as_ref(), options.supersede)?;
        let now = &stored.wanted;
        self.require_webhook_for(intent.required_webhook_event(), &now.name).await?;
        let new: Vec<_> =
            intent.newcomers(now).into_iter().map(|new| (new.address, new.field)).collect();
        self.refuse_nodes_beyond(options.limits.as_ref(), &new.iter().cloned().collect()).await?;
        self.refuse_taken(&new, Some(&now.name), options.limits.as_ref()).await?;
        let mut past = self.past(stored, Some(intent)).await?;
        // A revert brings back the nodes of an older version.
        let returning = past.older.as_ref().map(|older| only_in(&older.spec, &now.spec));
        let returning = returning.unwrap_or_default();
        self.refuse_nodes_beyond(options.limits.as_ref(), &returning).await?;
        // A preempting plan leaves the removal of nodes to the plan that it interrupts.
        let overlooked = match active.is_none() || options.supersede {
            true => Box::pin(self.overlooked_leavers(stored, intent)).await?,
            false => vec![],
        };
        let limits = options.limits.as_ref();
        let look = |spec| self.look_for(intent, now, spec, &past, limits);
        let RequestObservation { mut seen, mut misdirected } = look(&now.spec).await?;
        if let Some(decision) = &options.decision {
            refuse_if_back(&decision.suspect, &stored.standing(&seen), &seen)?;
        }
        // A proposed plan displaces nothing, and is refused while another plan is active.
        let displaces = if options.start {
            let claim = Precedence {
                supersedes: options.supersede,
                is_decided: options.decision.is_some(),
            };
            let shards = stored.shards(&seen);
            let displaces =
                |active| stored.candidate(intent).displaces(active, claim, &shards, &seen);
            active.as_ref().map(displaces).transpose()?
        } else if let Some(active) = &active {
            return Err(Refusal::PlanActive(active.id).into());
        } else {
            None
        };
        let mut warnings = match displaces {
            None => self.drift_warnings(stored, intent, &past, &seen).await?,
            Some(_) => vec![],
        };
        Box::pin(self.refuse_outdated_login(stored, intent, &past, &seen, options)).await?;
        // A new spec may name other logins, and other settings that are to be read.
        let by = intent.spec_for_look(&now.spec);
        let mut lost_primaries = Ok(());
        if *by != now.spec {
            let before = seen;
            RequestObservation { seen, misdirected } = look(&by).await?;
            past.renamed = new_addresses::renamed(now, &by, &before, &seen);
            warnings.extend(check_moved_primary(now, &past.renamed, &before, &seen)?);
            if intent.only_changes_logins(now) {
                lost_primaries = refuse_losing_primaries(
                    &stored.shards(&before),
                    &before,
                    &seen,
                    "/spec/credentials",
                );
            }
            let mut unknown = unknown_settings(&by, Some(&now.spec), &seen);
            if intent.new_spec().is_none() {
                for error in &mut unknown {
                    error.pointer = error.pointer.replacen("/spec", "/intent", 1);
                }
            }
            refuse(unknown, Refusal::Invalid)?;
        }
        let draft = self.amended(stored, intent, &past, &seen, options).await;
        // If no node takes the login, the amendment's refusal says more.
        let draft = draft.and_then(|draft| Ok(lost_primaries.map(|()| draft)?));
        let mut draft = draft.map_err(|error| misdirected.instead_of(error))?;
        self.refuse_unattended(stored, &draft.preview.terms).await?;
        warnings
            .extend(Box::pin(self.check_sentinel_logins(intent, now, &draft.wanted.spec)).await?);
        correct_drift_warnings(&mut warnings, &draft.preview.terms);
        draft.preview.warnings.extend(warnings);
        let forgotten = forgotten_leavers(&overlooked, &draft.wanted, &draft.preview.terms);
        draft.preview.warnings.extend(forgotten);
        Ok(Draft { displaces, misdirected, ..draft })
    }

    /// Refuses a revert to a login or TLS options that a primary no longer accepts.
    async fn refuse_outdated_login(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        past: &Past,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<(), RequestError> {
        let now = &stored.wanted;
        let Some(older) = &past.older else { return Ok(()) };
        let spec = now.spec.clone().with_credentials(logins_after_revert(now, older));
        let spec = spec.with_tls(older.spec.tls().cloned());
        if spec == now.spec {
            return Ok(());
        }
        let after = self.look_for(intent, now, &spec, past, options.limits.as_ref()).await?;
        Ok(refuse_losing_primaries(&stored.shards(seen), seen, &after.seen, "/intent/version")?)
    }

    /// Redrafts a failed creation with a corrected spec, provided that every node keeps its place.
    async fn corrected_creation(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        options: &PlanOptions,
    ) -> Result<Option<Draft>, RequestError> {
        let now = &stored.wanted;
        let Intent::ReplaceSpec(change) = intent else { return Ok(None) };
        let past = self.past(stored, None).await?;
        let first = past.unfinished.as_ref().filter(|plan| plan.terms.kind.is_forming());
        let Some(first) = first.filter(|_| change.keeps_placement(now)) else { return Ok(None) };
        intent.refuse_impossible(now)?;
        refuse_foreign_change(&now.spec, &change.spec, intent)?;
        self.refuse_unfit_users(&change.spec, Some(&now.spec), "/spec").await?;
        self.refuse_unfit_backup(&change.spec, Some(&now.spec), options).await?;
        self.refuse_forbidden_source(&change.spec, Some(&now.spec), options).await?;
        self.refuse_unwritable_logins(&change.spec, Some(&now.spec), "/spec/credentials").await?;
        let limits = options.limits.as_ref();
        let looked = self.look_for(intent, now, &change.spec, &past, limits).await?;
        let RequestObservation { seen, misdirected } = looked;
        refuse(unknown_settings(&change.spec, Some(&now.spec), &seen), Refusal::Invalid)?;
        let spec = (*change.spec).clone();
        let reshapes = spec != now.spec;
        let version = if reshapes { now.version + 1 } else { now.version };
        let wanted = Topology { version, spec: spec.clone(), ..now.clone() };
        let amendment = Amendment {
            spec: Some(spec),
            layout: now.layout.clone(),
            terms: self.terms_left_of(first, &seen).await?,
            warnings: vec![],
        };
        let mut preview = self
            .forecast_with_moves(&wanted, &seen, intent, now.version, amendment, options)
            .await?;
        preview.add_lost_fields(&now.spec, &options.accepted(), &self.policy);
        Ok(Some(Draft { wanted, reshapes, preview, displaces: None, misdirected }))
    }

    /// Warnings about drift that the plan repairs before its own change. Refuses drift that needs
    /// an operator's decision.
    pub(super) async fn drift_warnings(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        past: &Past,
        seen: &Observation,
    ) -> Result<Vec<Warning>, RequestError> {
        let (former, unfinished) = (&past.former, past.unfinished.is_some());
        match stored.candidate(intent).drift_warnings(former, unfinished, seen, &self.policy) {
            Ok(warnings) => Ok(warnings),
            Err(Unsettled { differences, needs_a_plan: false }) => {
                Err(Refusal::unsettled(differences).into())
            }
            Err(Unsettled { differences, needs_a_plan: true }) => {
                let offers = self.offers_given(stored, past, seen).await?;
                Err(Refusal::Unsettled { differences, offers }.into())
            }
        }
    }
}
