//! What a request would do: its steps, and the hazards that need consent.

mod awakened_sentinels;
mod full_disks;
pub mod lockouts;
mod lost_fields;
pub mod old_keys;
pub mod overflows;
mod second_names;
mod warnings;

use std::collections::{BTreeMap, BTreeSet};

use super::model::hazard::{Accepted, Hazard, USER_GOES, USER_LOSES};
use super::model::node::Address;
use super::model::policy::Policy;
use super::model::refusal::{FieldError, Refusal};
use super::model::slot::SlotSet;
use super::model::slot_moves::Estimate;
use super::model::spec::Spec;
use super::model::terms::{Terms, UsersTerm};
use super::model::topology::{Layout, Topology};
use super::model::warning::Warning;
use super::observed::cluster::served;
use super::observed::leavers::target_of;
use super::observed::observation::Observation;
use super::observed::sentinels::SentinelGroup;
use super::operations::Intent;
use super::operations::command_rights::lacking;
use super::operations::operation::{Amendment, refuse, unfit};
use super::operations::user_fitness::unknown_rules;
use super::planner::{self, Forecast, ForecastStep, Goal, Question};
use super::steps::Step;
use super::steps::switch_over::REACH_MAJORITY_FIRST;

/// What a request would do.
#[derive(Debug, Clone, PartialEq)]
pub struct Preview {
    pub intent: Intent,
    pub from_version: i32,
    pub to_version: i32,
    pub fingerprint: String,
    pub prints: BTreeMap<Address, String>,
    pub layout: Layout,
    pub terms: Terms,
    pub hazards: Vec<Hazard>,
    /// The hazards that the request did not accept.
    pub lacking: Vec<Hazard>,
    pub warnings: Vec<Warning>,
    pub estimate: Estimate,
    pub steps: Vec<ForecastStep>,
}

impl Preview {
    /// Asks the planner which steps an amendment needs. `wanted` is the amended topology.
    pub fn of(
        wanted: &Topology,
        seen: &Observation,
        intent: Intent,
        from_version: i32,
        mut amendment: Amendment,
        accepted: &Accepted,
        policy: &Policy,
    ) -> Result<Self, Refusal> {
        // A retry starts from the terms of its predecessor, but asks for consent again.
        amendment.terms.discards.clear();
        let question = Question {
            want: &target_of(wanted, &amendment.terms, seen),
            seen,
            terms: &amendment.terms,
            policy,
            goal: Goal::Converge,
        };
        if amendment.terms.users == UsersTerm::Align {
            let is_sent = intent.new_spec().is_some() || matches!(intent, Intent::Create(_));
            let field = if is_sent { "/spec" } else { "/intent" };
            refuse(unknown_rules(&wanted.spec, field, seen), Refusal::Invalid)?;
        }
        let functions = planner::differing_functions(&question);
        let users = planner::user_changes(&question);
        let Forecast { steps, blockers, awaited, .. } = planner::forecast(&question);
        if !blockers.is_empty() {
            let errors = blockers
                .into_iter()
                .map(|b| FieldError::new("", format!("{}. {}", b.why, b.recovery)));
            return Err(Refusal::NodesUnfit { errors: errors.collect(), redis: None });
        }
        refuse_rival_switch_over(wanted, &amendment.terms, &steps, seen)?;
        let steps = match intent.leaves_nodes_alone() {
            true => planner::forecast(&Question { goal: Goal::WindDown, ..question }).steps,
            false => steps,
        };
        let errors = lacking(steps.iter().flat_map(|step| &step.commands), seen);
        if !errors.is_empty() {
            return Err(Refusal::NodesUnfit { errors, redis: None });
        }
        let slots = steps.iter().filter_map(|s| s.step.action().slots());
        let slots = slots.fold(SlotSet::empty(), |all, s| all.union(s)).count() as u64;
        // A change to an ACL user is the same on all nodes, so its hazard is accepted once.
        let mut told = BTreeSet::new();
        let is_new = |hazard: &Hazard| {
            let of_user = [USER_LOSES, USER_GOES].iter().any(|kind| hazard.id.starts_with(kind));
            !of_user || told.insert(hazard.id.clone())
        };
        let all = steps.iter().flat_map(|s| s.hazards.clone());
        let (exits, unasked_exits) = full_disks::exits(&amendment.terms, &steps, seen);
        let failed_starts = full_disks::failed_starts(&steps, &exits, seen);
        let mut hazards: Vec<Hazard> =
            all.filter(is_new).chain(exits).chain(failed_starts).collect();
        hazards.extend(lockouts::of_present_clients(&amendment.terms, &steps, seen));
        hazards.extend(second_names::hazard(wanted, &steps, seen));
        let mut warnings = amendment.warnings;
        warnings.extend(unasked_exits);
        warnings.extend(warnings::unknown_steps(&awaited).filter(|_| !intent.leaves_nodes_alone()));
        if let Some((elected, warning)) =
            awakened_sentinels::failover(wanted, &amendment.terms, &steps, seen)
        {
            hazards.extend(elected);
            warnings.push(warning);
        }
        warnings.extend(warnings::of_plan(wanted, &amendment.terms, &steps, seen));
        warnings.extend(functions.into_iter().chain(users));
        amendment.terms.note_discards(&hazards, seen);
        Ok(Self {
            intent,
            from_version,
            to_version: wanted.version,
            fingerprint: amendment.terms.fingerprint(seen),
            prints: seen.prints(),
            layout: amendment.layout,
            terms: amendment.terms,
            lacking: accepted.lacking(&hazards, policy.free_pause_ms),
            hazards,
            warnings,
            estimate: Estimate { slots: Some(slots), ..Estimate::default() },
            steps,
        })
    }

    /// Adds the harm that the keys of an urgent plan's moves do: they may be outdated, or not fit on their targets. A
    /// failover, or a plan that ends an outage, must not wait for consent, unless it would evict keys.
    pub fn add_harm_of_keys(
        &mut self,
        contents: &overflows::Contents<'_>,
        holders_without_migration: &BTreeSet<Address>,
        seen: &Observation,
        accepted: &Accepted,
        policy: &Policy,
    ) {
        let steps: Vec<&Step> = self.steps.iter().map(|forecast| &forecast.step).collect();
        let may_wait = self.terms.primary_changes.is_empty() && served(seen) == SlotSet::all();
        let (mut hazards, warnings) = overflows::of_moves(contents, may_wait, &steps, seen);
        if may_wait {
            hazards.extend(old_keys::hazards(
                holders_without_migration,
                &contents.arrived,
                &self.steps,
                seen,
            ));
        }
        self.lacking.extend(accepted.lacking(&hazards, policy.free_pause_ms));
        self.hazards.extend(hazards);
        self.warnings.extend(warnings);
    }

    /// Adds the fields of the spec `now` that a request for a new spec drops.
    pub fn add_lost_fields(&mut self, now: &Spec, accepted: &Accepted, policy: &Policy) {
        let Some(new) = self.intent.new_spec() else { return };
        let hazards = lost_fields::hazards(now, new);
        self.lacking.extend(accepted.lacking(&hazards, policy.free_pause_ms));
        self.hazards.extend(hazards);
    }

    /// The hazards that only a preview finds, so that a running plan would not pause for them.
    #[must_use]
    pub fn hazards_beside_steps(&self) -> Vec<Hazard> {
        let of_steps: Vec<Hazard> = self.steps.iter().flat_map(|s| s.hazards.clone()).collect();
        self.hazards.iter().filter(|hazard| !of_steps.contains(hazard)).cloned().collect()
    }
}

/// Refuses a graceful switchover from the minority's side of a partition. The step checks that too, but knows nothing of
/// the nodes that the plan removes or ignores as dead.
fn refuse_rival_switch_over(
    wanted: &Topology,
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Result<(), Refusal> {
    let why = steps.iter().find_map(|forecast| match &forecast.step {
        Step::SwitchOver(step) if !step.method.is_forced() && seen.report(&step.from)?.serves() => {
            let mut group = SentinelGroup::of(wanted)?;
            group.members.extend(terms.leavers.keys().chain(&terms.absent_leavers).cloned());
            group.may_have_elected_unseen(&step.from, seen)
        }
        _ => None,
    });
    why.map_or(Ok(()), |why| Err(unfit("", format!("{why}. {REACH_MAJORITY_FIRST}"))))
}
