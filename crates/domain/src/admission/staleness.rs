//! Whether the nodes still match what a plan assumes. If not, the plan pauses until a person has
//! checked, rather than act on outdated state.

use crate::model::node::Address;
use crate::model::plan::{PlanState, WaitingFor};
use crate::model::terms::PrimaryChange;
use crate::model::topology::Layout;
use crate::model::warning::Warning;
use crate::observed::fingerprint::SILENT;
use crate::observed::observation::Observation;
use crate::observed::replicas::candidates::is_behind;
use crate::observed::successors::choice::fittest;
use crate::observed::{Report, Role};
use crate::operations::Intent;
use crate::plan_record::Plan;
use crate::planner;
use crate::preview::Preview;
use crate::steps::Step;
use crate::steps::configure::HARMFUL_SETTING;

/// The code of the warning on plans that were active in a backup which has been restored.
pub const DATABASE_RESTORED: &str = "database_restored";

/// The code of the warning on a plan that paused because it is stale. A person who resumes the plan has seen
/// either warning, so the plan does not pause for this again.
pub const WORLD_AHEAD: &str = "world_ahead";

/// The codes of the warnings that a promotion would lose data or serve clients worse.
const UNFIT_SUCCESSOR: [&str; 4] =
    ["successor_differs", "successor_behind", "successor_too_small", "successor_writable"];

/// Why the plan must not go on, if that is so. `pending_at_take_up` are steps that were never begun, as far as
/// the database knows.
#[must_use]
pub fn why_stale(plan: &Plan, pending_at_take_up: &[Step], seen: &Observation) -> Option<String> {
    let is_known = |w: &Warning| w.code == WORLD_AHEAD || w.code == DATABASE_RESTORED;
    if plan.is_winding_down() || plan.warnings.iter().any(is_known) {
        return None;
    }
    if plan.state == PlanState::Queued {
        return changed_nodes(plan, seen);
    }
    // An unreachable node gets steps for everything it might lack, so these may have been done from
    // the start.
    let awaited = plan.waiting.iter().filter(|waiting| waiting.reason == WaitingFor::Node);
    let was_seen = |node: &Address| {
        plan.prints.get(node).is_none_or(|print| print != SILENT)
            && !awaited.clone().any(|waiting| waiting.nodes.contains(node))
    };
    let mut pending = pending_at_take_up.to_vec();
    pending.retain(|step| step.action().nodes().iter().all(was_seen));
    let ahead = planner::ahead_of_record(&pending, seen);
    let first = ahead.first()?;
    Some(format!(
        "{} of its steps are done although the database says that they were never begun, such as {first}: the database may have been restored from a backup that is older than the nodes, or somebody else is at work",
        ahead.len()
    ))
}

/// Why a proposed plan must not start, given the preview of the same request `now`: another replica has become the
/// better successor, or nobody was warned of a harm for which the plan would not pause.
#[must_use]
pub fn why_proposal_is_outdated(plan: &Plan, now: &Preview, seen: &Observation) -> Option<String> {
    let overtaken = plan.terms.primary_changes.iter().find_map(|(shard, planned)| {
        let PrimaryChange { from, from_id, to, method, .. } = planned;
        let other = &now.terms.primary_changes.get(shard).filter(|new| new.to != *to)?.to;
        // A tie goes to the first.
        let better = fittest(&[to.clone(), other.clone()], None, from, from_id, *method, seen);
        (better.as_ref() != Ok(to)).then(|| format!("{other} is a better successor than {to}"))
    });
    let is_known = |new: &Warning| {
        plan.warnings
            .iter()
            .any(|old| without_counts(&old.message).eq(without_counts(&new.message)))
    };
    let is_harm =
        |w: &&Warning| w.code == HARMFUL_SETTING || UNFIT_SUCCESSOR.contains(&w.code.as_str());
    let unknown = now
        .warnings
        .iter()
        .filter(is_harm)
        .find(|new| !is_known(new))
        .map(|new| new.message.clone());
    let why = overtaken.or(unknown)?;
    Some(format!("since this plan was proposed, {why}. Cancel the plan, and ask again"))
}

/// Why a plan that did not succeed has left nothing to go on with. It `had_effect` if it began or made a version.
#[must_use]
pub fn why_nothing_to_retry(
    plan: &Plan,
    is_created: bool,
    had_effect: bool,
) -> Option<&'static str> {
    match plan.intent {
        Intent::Create(_) if is_created => {
            Some("the topology has been created since that plan; ask for what is wanted now")
        }
        Intent::Drill(_) => Some("a drill is not retried; ask for a new one"),
        // A retry that never began still stands for the plan that it was to finish.
        _ if !had_effect && plan.retry_of.is_none() => {
            Some("that plan never began and changed nothing; send its request again")
        }
        _ => None,
    }
}

/// Why a forced failover must not be tried again: another replica now has newer data than the one
/// that it chose and has not promoted yet.
#[must_use]
pub fn why_retry_is_outdated(plan: &Plan, layout: &Layout, seen: &Observation) -> Option<String> {
    layout.shards().into_iter().find_map(|(shard, _)| {
        let PrimaryChange { from, from_id, to, method, .. } =
            plan.terms.primary_changes.get(&shard.id).filter(|change| change.method.is_forced())?;
        let chosen = seen.report(to).filter(|report| report.role == Role::Replica)?;
        let better = fittest(&shard.members, None, from, from_id, *method, seen).ok()?;
        // While the primary is heard, offsets differ by when each was read.
        let is_older = !chosen.replication.link_up && is_behind(chosen, seen.report(&better)?);
        is_older.then(|| {
            format!("{better} now has newer data than {to}, which this plan chose: ask for a new failover")
        })
    })
}

/// The warnings about its successor that a plan passes on to its retry.
pub fn warnings_of_successor(plan: &Plan) -> impl Iterator<Item = &Warning> {
    plan.warnings.iter().filter(|warning| UNFIT_SUCCESSOR.contains(&warning.code.as_str()))
}

/// The words of a message but its numbers, which change all the time.
fn without_counts(message: &str) -> impl Iterator<Item = &str> {
    let is_count = |word: &str| word.trim_end_matches([',', ':', '.']).parse::<u64>().is_ok();
    message.split(' ').filter(move |word| !is_count(word))
}

/// Names the nodes that have changed since the plan was made. Emergencies, and plans that displace
/// another, begin anyway. So does `accept_drift`, which only records the observed state, and an automatic plan
/// that may lose no data: nobody has relied on its preview, and the gate judges each step as the nodes are then.
fn changed_nodes(plan: &Plan, seen: &Observation) -> Option<String> {
    let only_accepts = matches!(plan.intent, Intent::AcceptDrift(_));
    let may_lose_data = plan.hazards.iter().any(|hazard| hazard.loses_data());
    if only_accepts
        || (plan.is_automatic && !may_lose_data)
        || plan.intent.is_urgent()
        || plan.displaces.is_some()
    {
        return None;
    }
    // If the plan gives a primary a new address, its replicas' prints still have the old one.
    let only_renames_primary = |report: &Report, print: &str| {
        let mut moved = plan.terms.moved.iter();
        moved.find(|(_, new)| report.replication.primary.as_ref() == Some(*new)).is_some_and(
            |(old, _)| {
                let mut before = report.clone();
                before.replication.primary = Some(old.clone());
                before.is_still(print)
            },
        )
    };
    // Sentinels demote a returned primary by themselves, as every plan would.
    let was_demoted = |report: &Report, print: &str| {
        let leads = |node: &&Address| seen.report(node).is_some_and(Report::serves);
        let mut named = seen.watches().filter_map(|watch| watch.primary_in(seen)).filter(leads);
        // It may have been empty until it synced.
        let was_primary = |keys| {
            let mut before = Report { role: Role::Primary, keys, ..report.clone() };
            before.replication.primary = None;
            before.is_still(print)
        };
        named.any(|primary| seen.is_followed(primary, report))
            && (was_primary(report.keys) || was_primary(0))
    };
    let is_changed = |(node, print): &(&Address, &String)| {
        // A node that does not answer now is waited for by the steps that need it.
        seen.report(node).is_some_and(|report| {
            !report.is_still(print)
                && !only_renames_primary(report, print)
                && !was_demoted(report, print)
        })
    };
    let changed = plan.prints.iter().filter(is_changed);
    let changed: Vec<String> = changed.map(|(node, _)| node.to_string()).collect();
    match changed.as_slice() {
        [] => None,
        [one] => Some(format!("{one} is no longer as when this plan was made")),
        several => Some(format!("{} are no longer as when this plan was made", several.join(", "))),
    }
}
