//! Plans a change to an existing topology: reads its history, looks at the nodes, and stores the
//! plan. [`crate::domain::admission`] decides whether it may start.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use super::credential_check::{Misdirected, NamedNodes};
use super::draft::{Draft, PlanOptions};
use super::error::RequestError;
use super::limits::called;
use super::observe::{Newcomers, RequestObservation};
use super::past::Past;
use super::preview::THOROUGHLY;
use crate::clock;
use crate::domain::admission::{
    Precedence, Unsettled, check_moved_primary, complete_terms, consent_still_valid,
    correct_drift_warnings, forgotten_leavers, leave_dead_apart, logins_after_revert,
    refuse_emptying_strangers, refuse_if_back, refuse_losing_primaries, refuse_old_versions,
};
use crate::domain::execution::key_survey::Figures;
use crate::domain::model::access::Covered;
use crate::domain::model::id::PlanId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::{Mode, Spec};
use crate::domain::model::terms::{Moving, UsersTerm};
use crate::domain::model::topology::Topology;
use crate::domain::model::warning::Warning;
use crate::domain::observed::cluster;
use crate::domain::observed::leavers::still_here;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::single_shard::new_addresses;
use crate::domain::operations::Intent;
use crate::domain::operations::node_fitness::unknown_settings;
use crate::domain::operations::operation::{Amendment, Context, StartsFrom, refuse};
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::domain::stale_plans::why_proposal_is_outdated;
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
        options.agree_to(&draft.preview)?;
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
        let until = Instant::now() + AGREE_WITHIN;
        loop {
            match self.draft_plan(stored, intent, options).await {
                Err(RequestError::Refused(Refusal::NodesUnfit { .. }))
                    if stored.active_plan.is_some() && Instant::now() < until =>
                {
                    tokio::time::sleep(LOOK_AGAIN_AFTER).await;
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
        if let Err(refusal) = stored.candidate(intent).refuse_kind() {
            // The remedies that the refusal offers are unavailable while a plan is active.
            let waits = matches!(refusal, Refusal::Unsettled { .. }) && !options.supersede;
            let active = active.filter(|_| waits);
            return Err(active.map_or(refusal, |active| Refusal::PlanActive(active.id)).into());
        }
        // These checks do not depend on the nodes' state, so they come before the look.
        let now = &stored.wanted;
        let may_go_first =
            options.supersede || intent.is_urgent() || intent.only_changes_logins(now);
        if let Some(active) = active.as_ref().filter(|_| !may_go_first) {
            return Err(Refusal::PlanActive(active.id).into());
        }
        intent.refuse_impossible(now)?;
        self.require_webhook_for(intent.required_webhook_event(), &now.name).await?;
        let new: Vec<_> =
            intent.newcomers(now).into_iter().map(|new| (new.address, new.field)).collect();
        self.refuse_nodes_beyond(options.limits.as_ref(), &new.iter().cloned().collect()).await?;
        self.refuse_taken(&new, Some(&now.name), options.limits.as_ref()).await?;
        let mut past = self.past(stored, Some(intent)).await?;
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

    /// Refuses a new login that Sentinels could not read back from their config files. One that may be in use already
    /// only gets a warning: Reeve has to log in with it in order to rotate it.
    async fn check_sentinel_logins(
        &self,
        intent: &Intent,
        now: &Topology,
        new: &Spec,
    ) -> Result<Option<Warning>, RequestError> {
        if intent.is_urgent() {
            return Ok(None);
        }
        if !intent.only_changes_logins(now) && !matches!(intent, Intent::Revert(_)) {
            let field = if intent.new_spec().is_some() { "/spec/credentials" } else { "/intent" };
            self.refuse_unwritable_logins(new, Some(&now.spec), field).await?;
        }
        self.warn_of_unwritable_login(new).await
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
        let first = past.unfinished.as_ref().filter(|plan| plan.terms.forming);
        let Some(first) = first.filter(|_| change.keeps_placement(now)) else { return Ok(None) };
        intent.refuse_impossible(now)?;
        self.refuse_unfit_users(&change.spec, Some(&now.spec), "/spec").await?;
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
            terms: first.terms.clone(),
            warnings: vec![],
        };
        let preview = self
            .forecast_with_moves(&wanted, &seen, intent, now.version, amendment, options)
            .await?;
        Ok(Some(Draft { wanted, reshapes, preview, displaces: None, misdirected }))
    }

    /// Looks at the nodes that an intent is about. If the members name further nodes that it needs, a second look
    /// includes those.
    pub(super) async fn look_for(
        &self,
        intent: &Intent,
        now: &Topology,
        spec: &Spec,
        past: &Past,
        limits: Option<&Covered>,
    ) -> Result<RequestObservation, RequestError> {
        let new = || {
            let mut new = Newcomers::of(intent, now);
            new.all.extend(past.leavers.keys().map(|node| (node.clone(), String::new())));
            new
        };
        let looked =
            self.observe(now, spec, past.older.as_ref(), new(), past.rotation.as_ref()).await?;
        let strangers = intent.strangers(now, &looked.seen);
        if strangers.is_empty() {
            return Ok(looked);
        }
        let strangers: Vec<_> =
            strangers.into_iter().map(|node| (node, "/intent".to_owned())).collect();
        self.refuse_nodes_beyond(limits, &strangers.iter().cloned().collect()).await?;
        self.refuse_taken(&strangers, Some(&now.name), limits).await?;
        let mut all = new();
        all.all.extend(strangers);
        self.observe(now, spec, past.older.as_ref(), all, past.rotation.as_ref()).await
    }

    /// Applies the intent to the topology, given this look, and forecasts the steps.
    async fn amended(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        past: &Past,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<Draft, RequestError> {
        // A node that moved to another address is still the same node, if it was seen there.
        let mut moved = cluster::moved(stored.wanted.layout.members(), seen);
        moved.retain(|_, now| seen.report(now).is_some());
        moved.extend(past.renamed.clone());
        let now = &stored.wanted.renamed(&moved);
        if !intent.leaves_nodes_alone() {
            refuse_old_versions(now, seen)?;
        }
        let figures = match intent.slots_to_survey(now) {
            Some((slots, depth)) => {
                let logins = self.logins(&now.spec).await?;
                let latency = Moving::default().max_latency_ms;
                self.survey_slots(&slots, depth, latency, &logins, seen, THOROUGHLY).await
            }
            None => Figures::default(),
        };
        // An automatic plan must not complete a change that was cancelled or failed.
        let leaves_unfinished_alone = options.lease.is_some()
            && past.unfinished.as_ref().is_some_and(|plan| plan.from_version != plan.to_version);
        let mut amendment = intent.amend(&Context {
            leavers: still_here(&past.leavers, &stored.standing(seen)),
            all_leavers: past.leavers.clone(),
            older: past.older.as_ref(),
            former: past.former.clone(),
            old_credential: past.rotation.as_ref().and_then(|rotation| rotation.old.as_deref()),
            figures,
            goes_first: (stored.active_plan.is_some() && !options.supersede)
                || leaves_unfinished_alone,
            is_automatic: options.lease.is_some(),
            ..Context::new(now, seen)
        })?;
        if let Some(Spec::Sentinel(spec)) = &amendment.spec {
            self.refuse_sentinels_of_others(now, spec, options.limits.as_ref()).await?;
        }
        if let Some(rotation) = &amendment.terms.rotation {
            let describe = |name: &str| called(name, options.limits.as_ref());
            Box::pin(self.refuse_locking_others_out(now, rotation, seen, describe)).await?;
        }
        if !intent.is_urgent() {
            refuse_emptying_strangers(&amendment.terms, seen)?;
        }
        Box::pin(self.refuse_abandoning_keys(now, &amendment, seen)).await?;
        if intent.starts_from() == StartsFrom::Settled {
            leave_dead_apart(&mut amendment, now, seen);
        }
        // A revert may reset nodes that another topology has used since.
        let own: BTreeSet<&Address> = now.spec.nodes().iter().map(|node| &node.address).collect();
        let others = amendment.terms.resets.iter().filter(|(node, _)| !own.contains(node));
        self.refuse_resets_beyond(options.limits.as_ref(), others, &NamedNodes::new()).await?;
        let spec = amendment.spec.clone().unwrap_or_else(|| now.spec.clone());
        let field = if intent.new_spec().is_some() { "/spec" } else { "/intent" };
        self.refuse_unfit_users(&spec, Some(&stored.wanted.spec), field).await?;
        if options.only_adds_users {
            amendment.terms.users = UsersTerm::Add;
        }
        let reshapes = spec != stored.wanted.spec || amendment.layout != stored.wanted.layout;
        amendment.terms.moved = moved;
        complete_terms(&mut amendment, now, seen);
        let wanted = Topology {
            version: if reshapes { now.version + 1 } else { now.version },
            spec,
            layout: amendment.layout.clone(),
            ..now.clone()
        };
        let preview = self
            .forecast_with_moves(&wanted, seen, intent, now.version, amendment, options)
            .await?;
        let misdirected = Misdirected::default();
        Ok(Draft { wanted, reshapes, preview, displaces: None, misdirected })
    }

    /// Recomputes a stored plan whose inputs went stale while it waited for another to end. If it
    /// now has unaccepted hazards, it pauses on reaching them.
    ///
    /// Returns whether the plan was replaced. If `patient`, a refusal that may be due to a silent
    /// node yields `false` instead of an error, and the caller should retry.
    pub(crate) async fn redraft(
        &self,
        lease: LeaseToken,
        stored: &StoredTopology,
        plan: &Plan,
        patient: bool,
    ) -> Result<bool, RequestError> {
        let mut past = self.past(stored, Some(&plan.intent)).await?;
        let now = &stored.wanted;
        keep_new_addresses(&mut past, stored, plan);
        let by = plan.intent.spec_for_look(&now.spec);
        let seen = self.look_for(&plan.intent, now, &by, &past, None).await?.permitted()?;
        let options = PlanOptions { supersede: true, ..PlanOptions::of_stored(plan) };
        if let Some(why) = stored.candidate(&plan.intent).why_slots_forbid_failover(&seen) {
            return Err(Refusal::unsettled(vec![why]).into());
        }
        let overlooked = Box::pin(self.overlooked_leavers(stored, &plan.intent)).await?;
        let silent = seen.nodes.keys().any(|node| seen.report(node).is_none());
        let mut draft = match self.amended(stored, &plan.intent, &past, &seen, &options).await {
            Err(RequestError::Refused(_)) if silent && patient => return Ok(false),
            draft => draft?,
        };
        let forgotten = forgotten_leavers(&overlooked, &draft.wanted, &draft.preview.terms);
        draft.preview.warnings.extend(forgotten);
        let accepted = consent_still_valid(plan, &draft.preview.terms);
        let new = draft.as_new_plan(plan.id, &accepted, &options, &plan.requested_by);
        self.store.replace_queued_plan(lease, &new).await?;
        Ok(true)
    }

    /// Refuses to start a proposed plan that would be refused if it were requested now. Its
    /// fingerprint does not cover all that can have become unsafe since, such as a new replica of a
    /// node that is to be emptied. New hazards are no reason: the plan pauses for them.
    pub(super) async fn refuse_if_unsafe_now(
        &self,
        stored: &StoredTopology,
        plan: &Plan,
        mut past: Past,
        seen: &Observation,
        limits: Option<Covered>,
    ) -> Result<(), RequestError> {
        keep_new_addresses(&mut past, stored, plan);
        // A look by another spec reads other settings and logins, so it cannot show drift.
        let spec = &stored.wanted.spec;
        if *plan.intent.spec_for_look(spec) == *spec {
            self.drift_warnings(stored, &plan.intent, &past, seen).await?;
        }
        let options = PlanOptions { limits, ..PlanOptions::of_stored(plan) };
        let draft = self.amended(stored, &plan.intent, &past, seen, &options).await?;
        match why_proposal_is_outdated(plan, &draft.preview, seen) {
            Some(why) => Err(Refusal::unsettled(vec![FieldError::new("", why)]).into()),
            None => Ok(()),
        }
    }

    /// Warnings about drift that the plan repairs before its own change. Refuses drift that needs
    /// an operator's decision.
    async fn drift_warnings(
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
                let offers = self.offers(stored, past, seen).await?;
                Err(Refusal::Unsettled { differences, offers }.into())
            }
        }
    }
}

/// Outside of clusters, new addresses were matched with the members when the plan was submitted.
fn keep_new_addresses(past: &mut Past, stored: &StoredTopology, plan: &Plan) {
    if stored.wanted.spec.mode() != Mode::Cluster {
        past.renamed.clone_from(&plan.terms.moved);
    }
}
