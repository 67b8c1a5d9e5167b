//! Whether a plan may begin although the nodes are not as wanted. It either mends the drift along the way or leaves it, and its
//! warnings say so. What it must not do is finish, by surprise, what an earlier plan left undone. Recovery plans and
//! emergencies may begin from any state.

use super::candidate::Candidate;
use crate::model::node::Address;
use crate::model::policy::Policy;
use crate::model::refusal::FieldError;
use crate::model::terms::Terms;
use crate::model::topology::{Layout, Topology};
use crate::model::warning::Warning;
use crate::observed::cluster::slots_forgotten_in_failover;
use crate::observed::leavers::with_all_leavers;
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;
use crate::observed::topology_state::{dead_members, dead_nodes};
use crate::operations::operation::{Context, Operation, StartsFrom};
use crate::operations::{Intent, RepairIntent, sentinels};
use crate::planner::eased_limits::{eased_limits, unchanged_limits};
use crate::planner::{self, Difference, DifferenceKind};
use std::collections::BTreeSet;

/// Why a plan cannot begin from what is seen.
#[derive(Debug)]
pub struct Unsettled {
    pub differences: Vec<FieldError>,
    /// Whether another plan may settle the topology. None brings a silent node back.
    pub needs_a_plan: bool,
}

impl Candidate<'_> {
    /// Warnings for the drift that the plan fixes before its own work, or errors for the
    /// differences that a person has to decide on. `former` are the members of the last version
    /// that had any, and `unfinished` is whether the last plan stopped halfway.
    pub fn drift_warnings(
        self,
        former: &BTreeSet<Address>,
        unfinished: bool,
        seen: &Observation,
        policy: &Policy,
    ) -> Result<Vec<Warning>, Unsettled> {
        let Self { wanted, created, intent, .. } = self;
        let now = &sentinels::with_watching(wanted, &intent.newcomers(wanted), seen);
        let starts_from = intent.starts_from();
        // New settings may fix what stopped the last plan, so they are not refused. But applying
        // them also finishes that plan.
        let only_warns = unfinished
            && starts_from == StartsFrom::AnyState
            && matches!(intent, Intent::ApplySettings(_));
        match starts_from {
            StartsFrom::AnyState if only_warns => {}
            StartsFrom::AnyState | StartsFrom::Emergency => {
                let unsettled = |why| Err(Unsettled { differences: vec![why], needs_a_plan: true });
                return self.why_slots_forbid_failover(seen).map_or(Ok(vec![]), unsettled);
            }
            // A topology that was never fully created, or is partly dissolved, may be in any state.
            StartsFrom::SettledIfPossible if now.layout == Layout::Gone || !created => {
                return Ok(vec![]);
            }
            StartsFrom::Settled if corrects_logins(intent, now, seen) => return Ok(vec![]),
            StartsFrom::Nothing | StartsFrom::Settled | StartsFrom::SettledIfPossible => {}
        }
        let mut apart = intent.apart(now, seen);
        if starts_from == StartsFrom::Settled || only_warns {
            apart.extend(dead_nodes(&now.spec, &now.layout, seen));
        }
        // With these terms, ACL users gain missing rights; excess rights are left to plans about
        // users.
        let unchanged_limits = unchanged_limits(&now.spec, &now.spec);
        let terms = Terms { apart: apart.clone(), unchanged_limits, ..Terms::default() };
        let mut differences = planner::differences(now, former, &terms, seen, policy);
        if intent.new_spec().is_some_and(|new| new.users() != now.spec.users()) {
            differences.retain(|difference| !difference.is_about_users());
        }
        // Stale entries do not matter on Sentinels that will stop watching.
        if starts_from == StartsFrom::SettledIfPossible {
            differences.retain(|difference| !difference.is_about_ghosts());
        }
        // A shard whose members are all `apart` keeps them, so they would be reported as silent.
        differences.retain(|d| !apart.iter().any(|node| d.key == format!("node:{node}")));
        if only_warns {
            let drift = differences.iter().filter(|d| d.kind == DifferenceKind::Drift);
            return Ok(drift.map(finished_on_the_way).collect());
        }
        // Blockers are sought among all members. Without those that leave, a member at its new address would be taken
        // for a stranger.
        let blocked =
            !differences.is_empty() && planner::is_blocked(now, &Terms::default(), seen, policy);
        // If no plan can reach the wanted state, there is nothing to finish first.
        if differences.is_empty() || (starts_from == StartsFrom::SettledIfPossible && blocked) {
            return Ok(vec![]);
        }
        let is_judged = differences.iter().all(|d| d.kind != DifferenceKind::Unknown);
        // Finishing the resets of Sentinels surprises nobody, and they may be waiting for this very plan.
        let leaves_only_ghosts = differences.iter().all(Difference::is_about_ghosts);
        let goes_on = starts_from == StartsFrom::Settled && (!unfinished || leaves_only_ghosts);
        if goes_on && is_judged && !blocked {
            return Ok(differences.iter().map(mended_first).collect());
        }
        let needs_a_plan =
            unfinished || differences.iter().any(|d| d.kind != DifferenceKind::Unknown);
        let dead = dead_members(&now.layout, seen);
        let told = |Difference { key, why, .. }| {
            let advice = match dead.iter().any(|node| key == format!("node:{node}")) {
                true => ": start it, or take it out first (remove_replica)",
                false if key.starts_with("node:") && !needs_a_plan => {
                    ": wait for it, or follow the topology's findings"
                }
                false => "",
            };
            FieldError::new("", why + advice)
        };
        Err(Unsettled { differences: differences.into_iter().map(told).collect(), needs_a_plan })
    }

    /// Objects to a failover during a slot migration. A forced failover is exempt, since it cannot
    /// wait.
    #[must_use]
    pub fn why_slots_forbid_failover(self, seen: &Observation) -> Option<FieldError> {
        let failover = match self.intent {
            Intent::Failover(failover) => failover.clone(),
            Intent::Drill(drill) => drill.failover(self.wanted),
            _ => return None,
        };
        let layout = with_all_leavers(&self.wanted.layout, self.leavers, seen);
        let position = failover.position(&layout).ok().filter(|_| !failover.method.is_forced())?;
        let (shard, _) = layout.shards().into_iter().nth(position)?;
        shard.members.iter().find_map(|node| {
            let slot = slots_forgotten_in_failover(node, seen).into_iter().next()?;
            let why = format!(
                "slot {slot} is half-way at {node}, and after a failover clients would not find all its keys: have a repair finish that move first"
            );
            Some(FieldError::new("", why))
        })
    }
}

/// Whether a plan changes only logins, and may be what Reeve needs to read the nodes. New TLS options are that only while
/// the present ones lock Reeve out.
fn corrects_logins(intent: &Intent, now: &Topology, seen: &Observation) -> bool {
    let has_new_credentials =
        intent.new_spec().is_some_and(|new| new.credentials() != now.spec.credentials());
    intent.only_changes_logins(now)
        && (has_new_credentials || seen.nodes.values().any(Sighting::locks_reeve_out))
}

/// Whether a repair is worth offering: it is not blocked, and has more to do than to leave eased limits alone.
#[must_use]
pub fn repair_helps(now: &Topology, seen: &Observation, policy: &Policy) -> bool {
    let Ok(repair) = RepairIntent {}.amend(&Context::new(now, seen)) else { return false };
    let now = &Topology { layout: repair.layout, ..now.clone() };
    let terms = &Terms { unchanged_limits: unchanged_limits(&now.spec, &now.spec), ..repair.terms };
    let spares_all = !eased_limits(now, terms, seen).is_empty()
        && planner::differences(now, &BTreeSet::new(), terms, seen, policy).is_empty();
    !spares_all && !planner::is_blocked(now, terms, seen, policy)
}

const MENDED_FIRST: &str = "the nodes are not as wanted, and the plan mends that first";

/// Corrects the warnings about drift once the plan is known: one that only changes primaries mends none.
pub fn correct_drift_warnings(warnings: &mut [Warning], terms: &Terms) {
    const LEFT: &str = "the nodes are not as wanted, and the plan leaves that to a repair";
    for warning in warnings.iter_mut().filter(|_| terms.kind.only_changes_primaries()) {
        warning.message = warning.message.replacen(MENDED_FIRST, LEFT, 1);
    }
}

/// Warns that a plan does more than was asked for.
fn mended_first(difference: &Difference) -> Warning {
    let what = match difference.kind {
        DifferenceKind::Wait => "the plan waits for something that is on its way already",
        DifferenceKind::Unknown | DifferenceKind::Drift => MENDED_FIRST,
    };
    Warning::new("not_as_wanted", format!("{what}: {}", difference.why))
}

fn finished_on_the_way(difference: &Difference) -> Warning {
    let what = "the plan also does what an earlier one left undone (`revert` first, if that is not wanted)";
    Warning::new("not_as_wanted", format!("{what}: {}", difference.why))
}
