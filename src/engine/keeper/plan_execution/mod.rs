//! Carrying out a plan, pass by pass, until it ends or pauses.
//!
//! Every pass is the same: look at the nodes, ask the planner for the next steps, record them,
//! execute them. It does not matter how far an earlier pass got, or which instance ran it. A
//! stopping plan runs the same loop with another goal: undoing its temporary changes on nodes.
//!
//! - [`outdated`]: pauses a plan that no longer matches the nodes.
//! - [`steps`]: the steps that are begun, carried out and waited for.
//! - [`retries`]: how often a step was tried, and when it is tried again.
//! - [`patience`]: how long to wait for nodes.
//! - [`consent`]: hazards that nobody accepted.
//! - [`copies`]: what is saved before a step discards it.
//! - [`restore_check`]: whether a backup can be read, before it replaces anything.
//! - [`lost_keys`]: whether a move has lost keys with its target.
//! - [`progress`]: progress reports for waiting steps.
//! - [`plan_errors`]: why a plan failed, and what to do.

pub mod consent;
mod copies;
mod erasure;
mod lost_keys;
pub mod outdated;
pub mod patience;
pub mod plan_errors;
pub mod progress;
mod restore_check;
pub mod retries;
pub mod steps;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use self::steps::{NodeAccess, STALE_AFTER, Steps};
use super::active_plan::ActivePlan;
use super::error::KeeperError;
use super::reactions::cut_over_fence;
use super::rehearsal::Rehearsal;
use crate::domain::admission::why_stale;
use crate::domain::execution::refused_settings::{is_refusal_of_setting, without_refused};
use crate::domain::model::PlanKind;
use crate::domain::model::Spec;
use crate::domain::model::id::{PlanId, ShardId};
use crate::domain::model::node::Address;
use crate::domain::model::plan::{PlanState, Requested, StepState};
use crate::domain::model::terms::Terms;
use crate::domain::model::topology::Topology;
use crate::domain::observed::leavers::target_of;
use crate::domain::observed::marks::has_former_primary;
use crate::domain::observed::nodes::shared_files;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::topology_state;
use crate::domain::operations::{failover_warnings, members};
use crate::domain::plan_record::Plan;
use crate::domain::plan_waits::{
    awaits_marked_node, awaits_old_primary, deadline_for_login, deadline_without_primary,
};
use crate::domain::planner::{self, Goal, Next, Question};
use crate::domain::steps::Step;
use crate::engine::leases::Lease;
use crate::engine::look::{
    FencedNodes, Look, TimedObservation, asked_users, look_options, nodes_of,
};
use crate::engine::shared::Engine;
use crate::engine::watch::changes::ChangeTracker;
use crate::store::StoreError;
use crate::store::steps::StepChanges;
use crate::store::topologies::StoredTopology;

/// The running plan's state between passes. None of it has to survive a restart.
pub struct PlanExecution {
    pub plan: PlanId,
    lease: Arc<Lease>,
    /// The topology at the plan's target version.
    stored: StoredTopology,
    /// The topology's newest version, which a preempting plan may have created.
    newest: StoredTopology,
    /// The wanted topology without the members that the plan ignores.
    target: Topology,
    /// The members before the plan.
    former_members: BTreeSet<Address>,
    access: NodeAccess,
    /// Steps recorded as never started. If the first look already shows their effect, the database
    /// is older than the nodes.
    pending_at_take_up: Vec<Step>,
    steps: Steps,
    taken_up: Instant,
    /// The emptied nodes that this process has erased before they became members.
    erased: BTreeSet<Address>,
}

/// What is to be done now.
struct Planned {
    /// The plan's terms, as far as they still hold.
    terms: Terms,
    /// What the look shows to be over: steps that are done, and marks that nothing needs any more.
    found: StepChanges,
    next: Next,
}

impl PlanExecution {
    /// Loads the state needed to start or resume a plan.
    pub async fn take_up(
        engine: &Engine,
        lease: Arc<Lease>,
        mut stored: StoredTopology,
        plan: &Plan,
    ) -> Result<Self, KeeperError> {
        let (id, name) = (stored.wanted.id, stored.wanted.name.clone());
        // The plan may have been stored after the topology was read, and have brought other credentials.
        if stored.wanted.version < plan.to_version
            && let Some(newer) = engine.store.topology_by_id(id).await?
        {
            stored = newer;
        }
        let newest = stored.clone();
        // A displaced plan may target an older version than the current one.
        if stored.wanted.version != plan.to_version
            && let Some(own) = engine.store.version(id, &name, plan.to_version).await?
        {
            // The logins of the nodes may have changed since.
            let spec = own.wanted.spec.clone().with_logins_of(&stored.wanted.spec);
            stored.wanted = Topology { spec, ..own.wanted };
        }
        let from = engine.store.version(id, &name, plan.from_version).await?;
        let former = from.iter().flat_map(|version| version.wanted.layout.members()).cloned();
        let logins = engine.logins(&stored.wanted.spec).await?;
        let mut logins = logins.with_sentinels(&plan.terms.unwatch);
        let old = plan.terms.kind.rotation().and_then(|rotation| rotation.old.as_deref());
        logins.old = engine.old_login(old).await?;
        let records = engine.store.steps(plan.id, 0, i64::MAX).await?;
        let pending = records.iter().filter(|record| record.state == StepState::Pending);
        Ok(Self {
            plan: plan.id,
            lease,
            target: stored.wanted.without(&plan.terms.apart),
            former_members: former.collect(),
            access: NodeAccess { logins, fenced: FencedNodes::default() },
            pending_at_take_up: pending.map(|record| record.step.clone()).collect(),
            steps: Steps::resume(&records, engine.clock.clone()),
            taken_up: engine.clock.instant(),
            erased: BTreeSet::new(),
            stored,
            newest,
        })
    }

    /// The topology in its newest version. A failover that is submitted against an older one is refused.
    #[must_use]
    pub fn topology(&self) -> &StoredTopology {
        &self.newest
    }

    /// One pass; returns how long to pause until the next. `plan` was read just now.
    pub async fn pass(
        &mut self,
        engine: &Engine,
        changes: &mut ChangeTracker,
        rehearsal: &mut Option<Rehearsal>,
        plan: &Plan,
    ) -> Result<Duration, KeeperError> {
        let lease = self.lease.clone();
        let active = ActivePlan { engine, lease: &lease, plan };
        if active.is_winding_down() {
            self.steps.stop_jobs();
        }
        let (mut seen, looked_at) = self.look(active, changes).await?;
        if let Some(why) = why_stale(plan, &std::mem::take(&mut self.pending_at_take_up), &seen) {
            outdated::pause(active, why).await?;
            return Ok(Duration::ZERO);
        }
        if plan.state == PlanState::Queued && plan.stop_requested.is_none() {
            active.start().await?;
            return Ok(Duration::ZERO);
        }
        let (topology, logins) = (&self.stored.wanted, &self.access.logins);
        Box::pin(cut_over_fence::hold(engine, &lease, &self.target, logins, &seen)).await?;
        if !Rehearsal::ensure(rehearsal, active, topology, logins).await? {
            return Ok(Duration::ZERO);
        }
        if !active.is_winding_down()
            && let Some(error) = Box::pin(self.steps.lost_keys(active, &self.access, &seen)).await
        {
            self.steps.fail(active, None, error).await?;
            return Ok(Duration::ZERO);
        }
        let Planned { terms, found, next } = self.plan_next(active, &mut seen);
        match next {
            Next::Act(_) if engine.clock.since(looked_at) > STALE_AFTER => {
                active.record(&found).await?;
                Ok(Duration::ZERO)
            }
            Next::Act(steps) => {
                let (logins, layout) = (&self.access.logins, &self.stored.wanted.layout);
                let erasing = erasure::erase_reset_members(
                    active,
                    logins,
                    layout,
                    &steps,
                    &seen,
                    &mut self.erased,
                );
                if Box::pin(erasing).await? {
                    active.record(&found).await?;
                    return Ok(Duration::ZERO);
                }
                self.steps.act(active, &self.access, &self.stored.wanted, &seen, steps, found).await
            }
            Next::Wait(waits) => {
                let at_most = deadline_without_primary(&self.target, plan, &seen)
                    .or_else(|| deadline_for_login(&waits, &seen));
                let pause = self.steps.wait(active, waits, found, at_most).await?;
                let lists_clients = self.access.logins.old.is_some();
                Ok(if lists_clients { patience::CLIENTS_POLL } else { pause })
            }
            Next::Stuck(blockers) => {
                active.record(&found).await?;
                self.steps.fail(active, None, plan_errors::blocked(&blockers)).await?;
                Ok(Duration::ZERO)
            }
            Next::Converged => {
                active.record(&found).await?;
                if terms.kind == PlanKind::Contain {
                    let saved =
                        self.steps.save_fenced(active, &self.access, &self.stored.wanted, &seen);
                    if !Box::pin(saved).await? {
                        return Ok(Duration::ZERO);
                    }
                }
                if self.awaits_nodes(active, changes, &terms, &seen) {
                    return Ok(patience::LONGEST_POLL);
                }
                if plan.stop_requested != Some(Requested::Pause) || plan.error.is_some() {
                    Rehearsal::end(rehearsal, active, &self.stored.wanted, &seen).await?;
                }
                changes.write_news(engine, &lease, &self.stored).await?;
                self.end(active, &terms, &seen).await?;
                Ok(Duration::ZERO)
            }
        }
    }

    /// Looks at all nodes that the plan is about, and records what changed. Also returns when it looked.
    async fn look(
        &mut self,
        active: ActivePlan<'_>,
        changes: &mut ChangeTracker,
    ) -> Result<(Observation, Instant), KeeperError> {
        let ActivePlan { engine, lease, plan } = active;
        let marks = engine.store.marks(plan.topology_id).await?;
        let rewrite_clearances = engine.store.rewrite_clearances(plan.topology_id).await?;
        let marked = marks.iter().map(|m| &m.node);
        let others = plan.terms.others().chain(&plan.terms.absent_leavers);
        let mut also: BTreeSet<Address> = others.chain(marked).cloned().collect();
        let bystanders = self.leavers_of_others(&also, changes);
        also.extend(bystanders.iter().cloned());
        let before = changes.last_seen().cloned();
        let (want, terms, policy) = (&self.target, &plan.terms, &engine.policy);
        let ask = |seen| Question { want, seen, terms, policy, goal: Goal::Converge };
        let libraries =
            before.as_deref().is_some_and(|seen| planner::compares_functions(&ask(seen)));
        let spec = &self.stored.wanted.spec;
        let mut options = look_options(Some(spec), libraries);
        options
            .settings
            .extend(terms.kind.restarts().into_iter().flat_map(|r| r.settings.keys().cloned()));
        options.client_writes = has_former_primary(&marks) || !terms.resets.is_empty();
        if !terms.leavers.is_empty() {
            options.settings.extend(shared_files::SETTINGS.map(str::to_owned));
        }
        options.settings.extend(erasure::marked_settings(&marks));
        options.movers = terms.moving.closes_foreign;
        options.passwords |=
            terms.kind.rotation().is_some() || marks.iter().any(|m| m.what.login_ended().is_some());
        options.old_login.clone_from(&self.access.logins.old);
        options.users = asked_users(spec, &marks, false);
        if let Some(users) = &mut options.users {
            // An observation from before this process started has no ACL users.
            users.anew = before
                .as_deref()
                .is_none_or(|seen| !seen.shows_users() || planner::changes_users(&ask(seen)));
        }
        let look = Look {
            nodes: nodes_of(spec, &also),
            options,
            logins: &self.access.logins,
            normalizes_addresses: true,
            before: before.as_deref(),
            fenced: Some((lease.token, &self.access.fenced)),
        };
        let asked = engine.clock.now();
        let mut seen = look.take(engine).await;
        let looked_at = engine.clock.instant();
        // Fence restarted or silent nodes again: an earlier lease holder may already have connected
        // to the new process.
        let before = before.as_deref();
        let run_id = |node: &Address| Some(&before?.report(node)?.run_id);
        let is_another = |node: &&Address| match seen.report(node) {
            Some(report) => run_id(node).is_some_and(|before| *before != report.run_id),
            None => true,
        };
        seen.nodes.keys().filter(is_another).for_each(|node| self.access.fenced.remove(node));
        (seen.marks, seen.rewrite_clearances) = (marks, rewrite_clearances);
        let timed = TimedObservation::asked_at(asked, engine.clock.now(), seen);
        let noted = changes.note(engine, lease, &self.stored, Some(plan), timed).await?;
        let mut seen = Arc::unwrap_or_clone(noted);
        seen.nodes.retain(|node, _| !bystanders.contains(node));
        Ok((seen, looked_at))
    }

    /// Live leavers of earlier plans that this plan does not involve. One of them may be the
    /// primary, so findings and clients need them in the look.
    fn leavers_of_others(
        &self,
        own: &BTreeSet<Address>,
        changes: &ChangeTracker,
    ) -> BTreeSet<Address> {
        let named = self.stored.wanted.spec.nodes();
        let is_own =
            |node: &Address| own.contains(node) || named.iter().any(|n| n.address == *node);
        let leavers = self.stored.leavers.keys();
        leavers
            .filter(|node| !is_own(node) && !changes.health().is_long_silent(node))
            .cloned()
            .collect()
    }

    /// Asks the planner what to do next, after dropping finished steps and settled marks.
    fn plan_next(&mut self, active: ActivePlan<'_>, seen: &mut Observation) -> Planned {
        let (plan, at_work) = (active.plan, active.engine.clock.since(self.taken_up));
        let policy = &plan.policy(&active.engine.policy, &self.target.layout, at_work);
        let mut lost = plan.terms.lost.clone();
        lost.extend(self.lost_members(seen));
        let mut terms = Terms {
            apart: plan.terms.apart.iter().chain(lost.keys()).cloned().collect(),
            lost,
            ..plan.terms.clone()
        };
        terms.moving.copying = self.steps.copying();
        if let PlanKind::Restore(restore) = &mut terms.kind {
            restore.is_given_up = plan.error.is_some()
                || matches!(plan.stop_requested, Some(Requested::Cancel | Requested::Supersede));
        }
        if terms.kind.is_forming() && self.steps.formed {
            terms.kind = PlanKind::Converge;
        }
        self.steps.finished_resets.drop_from(&mut terms, seen);
        let goal = match active.is_winding_down() || plan.intent.leaves_nodes_alone() {
            true => Goal::WindDown,
            false => Goal::Converge,
        };
        let want = &target_of(&self.target, &terms, seen);
        let asked = Question { want, seen, terms: &terms, policy, goal };
        let (mut marks_cleared, formed) =
            (planner::settled_marks(&asked), planner::has_formed(&asked));
        seen.marks.retain(|mark| !marks_cleared.contains(mark));
        let done = self.steps.take_done(seen, formed);
        let asked = Question { want, seen, terms: &terms, policy, goal };
        let next = self.steps.next(&asked);
        if next == Next::Converged {
            marks_cleared.extend(planner::last_marks(&asked));
        }
        Planned {
            found: StepChanges { done, marks_cleared, ..StepChanges::default() },
            next,
            terms,
        }
    }

    /// Members from before the plan that have died and whose roles other nodes took over. Slot
    /// moves continue without them.
    fn lost_members(&self, seen: &Observation) -> BTreeMap<Address, ShardId> {
        if !self.steps.moves_slots {
            return BTreeMap::new();
        }
        let mut lost = topology_state::lost_members(&self.target.layout, seen);
        lost.retain(|node, _| self.former_members.contains(node));
        lost
    }

    /// Whether an otherwise finished plan should wait for nodes that just went silent.
    fn awaits_nodes(
        &self,
        active: ActivePlan<'_>,
        changes: &ChangeTracker,
        terms: &Terms,
        seen: &Observation,
    ) -> bool {
        let unchanged_for = self.steps.patience.unchanged_for();
        let is_urgent = (terms.kind.only_changes_primaries() && !active.is_winding_down())
            || deadline_without_primary(&self.target, active.plan, seen).is_some();
        (!is_urgent && awaits_marked_node(changes.health(), seen))
            || awaits_old_primary(&self.target, terms, seen, unchanged_for)
    }

    /// Nothing is left to do: the plan ends, with warnings about nodes that it went on without.
    async fn end(
        &self,
        active: ActivePlan<'_>,
        terms: &Terms,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        for node in terms.lost.keys() {
            active.warn(&members::left_apart(node, &self.stored.wanted.layout)).await?;
        }
        if !active.is_winding_down() {
            for node in terms.unreached(seen) {
                active.warn(&members::unreached(node)).await?;
            }
            for sentinel in terms.unwatch.iter().filter(|node| seen.report(node).is_none()) {
                active.warn(&members::unreached_sentinel(sentinel)).await?;
            }
            let (logins, layout) = (&self.access.logins, &self.stored.wanted.layout);
            Box::pin(erasure::erase_departed_nodes(active, logins, layout, terms, seen)).await?;
        }
        let layout = &target_of(&self.target, terms, seen).layout;
        let corrected_spec = self.without_refused_settings(active, seen).await?;
        active.end(failover_warnings::elected_another(terms, layout, seen), corrected_spec).await
    }

    async fn without_refused_settings(
        &self,
        active: ActivePlan<'_>,
        seen: &Observation,
    ) -> Result<Option<Spec>, StoreError> {
        let (plan, wanted) = (active.plan, &self.stored.wanted);
        let Some(error) = plan.error.as_ref().filter(|error| is_refusal_of_setting(error)) else {
            return Ok(None);
        };
        let before =
            active.engine.store.version(wanted.id, &wanted.name, plan.from_version).await?;
        Ok(before
            .and_then(|before| without_refused(&wanted.spec, &before.wanted.spec, error, seen)))
    }
}
