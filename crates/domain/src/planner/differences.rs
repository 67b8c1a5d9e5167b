//! Human-readable differences between the nodes and the wanted state.

use std::collections::BTreeSet;

use super::forecast::forecast;
use super::question::{Goal, Question};
use crate::model::text::count;
use crate::model::{Address, Layout, Policy, Terms, Topology, WaitingFor};
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::replicas::blank_replicas::is_barred_for_sync;
use crate::observed::{Observation, Sighting};
use crate::steps::Step;
use crate::steps::action::{Blocker, Obstacle, Readiness, Wait};
use crate::steps::give_user::GIVE_USER;
use crate::steps::remove_user::REMOVE_USER;

/// One way in which the nodes are not as wanted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    pub kind: DifferenceKind,
    /// Identifies the difference across looks, even if the counts in `why` change.
    pub key: String,
    pub why: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DifferenceKind {
    /// A node cannot be judged: it is silent, or loads its data.
    Unknown,
    /// A change is in progress, and a plan would only wait for it.
    Wait,
    /// The nodes are not as wanted, and a plan would change that or be blocked by it.
    Drift,
}

impl Difference {
    /// Whether it is about the ACL users of a node.
    #[must_use]
    pub fn is_about_users(&self) -> bool {
        [GIVE_USER, REMOVE_USER].iter().any(|start| self.key.starts_with(start))
    }

    /// Whether it is about the settings of a node.
    #[must_use]
    pub fn is_about_settings(&self) -> bool {
        self.key.starts_with("configure")
    }

    /// Whether it is about entries that a Sentinel is to forget.
    #[must_use]
    pub fn is_about_ghosts(&self) -> bool {
        self.key.starts_with("forget_ghosts:")
    }
}

/// How the nodes differ from the wanted state: what a plan with these terms would do. Empty if the
/// topology is settled.
///
/// `former` are the members of the last version that had any. If the topology is dissolved, each of
/// them must be blank.
#[must_use]
pub fn differences(
    want: &Topology,
    former: &BTreeSet<Address>,
    terms: &Terms,
    seen: &Observation,
    policy: &Policy,
) -> Vec<Difference> {
    let want = &want.without(&terms.apart);
    let members: BTreeSet<&Address> = match &want.layout {
        Layout::Cluster { .. } | Layout::Replication { .. } | Layout::Sentinel { .. } => {
            want.layout.members()
        }
        Layout::Gone => former.iter().collect(),
    };
    let gone = want.layout == Layout::Gone;
    let of_node = |node: &&Address| {
        let (kind, why) = match seen.sighting(node) {
            Sighting::Silent(s) => (DifferenceKind::Unknown, format!("{node} {}", s.described())),
            Sighting::Unknown => (DifferenceKind::Unknown, format!("{node} was not seen yet")),
            Sighting::Seen(r) if gone && !r.is_blank() => {
                let keys = r.keys;
                let why = format!(
                    "{node} is to be blank, but holds {keys} or knows other nodes",
                    keys = count(keys, "key")
                );
                (DifferenceKind::Drift, why)
            }
            Sighting::Seen(r) if r.loading => {
                (DifferenceKind::Unknown, format!("{node} still loads its data"))
            }
            Sighting::Seen(_) => return None,
        };
        Some(Difference { kind, key: format!("node:{node}"), why })
    };
    let told = |wait: &Wait| wait.nodes.iter().all(|n| members.contains(n));
    let of_step = |step: &Step| {
        if is_precaution(step, seen) {
            return None;
        }
        let action = step.action();
        let (kind, why) = match action.check(seen) {
            // `of_node` already reports unreachable members.
            Err(Obstacle::Waiting(wait)) if wait.reason == WaitingFor::Node && told(&wait) => {
                return None;
            }
            Err(Obstacle::Waiting(wait)) => (DifferenceKind::Wait, wait.why),
            Ok(Readiness::Ready) | Err(Obstacle::Blocked(_)) => {
                (DifferenceKind::Drift, action.title())
            }
            // Done for now: only an earlier step of the forecast makes it necessary.
            Ok(Readiness::Done) => return None,
        };
        Some(Difference { kind, key: action.key(), why })
    };
    let of_blocker = |blocker: &Blocker| {
        let node = blocker.node.as_ref().map(|n| format!(":{n}")).unwrap_or_default();
        Difference {
            kind: DifferenceKind::Drift,
            key: format!("{}{node}", blocker.code),
            why: format!("{}. {}", blocker.why, without_retry(blocker.recovery)),
        }
    };
    let forecast = forecast(&Question { want, seen, terms, policy, goal: Goal::Converge });
    let nodes = members.iter().filter_map(of_node);
    let steps = forecast.steps.iter().filter_map(|s| of_step(&s.step));
    nodes.chain(steps).chain(forecast.blockers.iter().map(of_blocker)).collect()
}

/// Whether a step applies a temporary setting, or cleans up on a replica that must keep priority 0 until it has
/// synced. Neither shows a difference. Nor does a rewrite that awaits consent, which has a finding of its own.
fn is_precaution(step: &Step, seen: &Observation) -> bool {
    let tidies_up = matches!(step, Step::RestoreSettings(_) | Step::RewriteConfig(_));
    matches!(step, Step::SetTemporary(_))
        || matches!(step, Step::RewriteConfig(it) if rewrite_risk(&it.node, seen).is_some())
        || (tidies_up && step.action().nodes().iter().all(|node| is_barred_for_sync(node, seen)))
}

/// Whether a plan with these terms would hit a blocker before reaching the wanted state.
#[must_use]
pub fn is_blocked(want: &Topology, terms: &Terms, seen: &Observation, policy: &Policy) -> bool {
    let want = &want.without(&terms.apart);
    let asked = Question { want, seen, terms, policy, goal: Goal::Converge };
    !forecast(&asked).blockers.is_empty()
}

/// Strips "then retry the plan" from recovery advice: differences are also reported when there is
/// no plan to retry.
fn without_retry(recovery: &str) -> String {
    let endings = [". Then retry the plan.", ", then retry the plan.", "; then retry the plan."];
    let advice = endings.iter().find_map(|ending| recovery.strip_suffix(ending));
    advice.map_or_else(|| recovery.to_owned(), |advice| format!("{advice}."))
}
