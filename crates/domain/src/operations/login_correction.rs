//! A new spec that differs only in its credentials or TLS options. Reeve can do little without the right logins, so such a plan goes
//! ahead of whatever else is wrong, and leaves that alone.

use std::collections::BTreeMap;

use super::operation::Context;
use super::repair::foreign_copies;
use crate::model::PlanKind;
use crate::model::text::all_of;
use crate::model::{Address, FieldError, Mode, Policy, Spec, Terms, Topology, Warning};
use crate::observed::leavers::target_of;
use crate::observed::{Primary, ReplicaState, ShardState};
use crate::planner::{Goal, Question, forecast};

/// Adjusts the terms of the plan, and returns its warnings. The members in `unread` may need yet another login, and are
/// skipped until the spec names that too.
pub(super) fn adjust(
    context: &Context,
    new: &Spec,
    unread: BTreeMap<Address, FieldError>,
    terms: &mut Terms,
) -> Vec<Warning> {
    let refused = |error: &FieldError| Warning::new("login_refused", error.detail.clone());
    // TLS options are Reeve's alone, so no node needs a change. The only nodes that they leave unread are dead.
    let is_only_tls = new.credentials() == context.now.spec.credentials();
    let mut warnings: Vec<Warning> =
        unread.values().filter(|_| !is_only_tls).map(refused).collect();
    terms.apart.extend(unread.into_keys());
    if is_only_tls {
        terms.apart.extend(strayed_replicas(context));
    } else {
        for (node, followed) in foreign_copies(context.now, context.seen) {
            warnings.push(left_with_stranger(node, followed));
            terms.apart.insert(node.clone());
        }
    }
    let first = split_brain_first(context)
        .or_else(|| outage_first(context).filter(|_| !is_only_tls))
        .or_else(|| removal_first(context));
    let first = first.or_else(|| {
        let blocked = obstacle_first(context, new, terms).filter(|_| !is_only_tls)?;
        terms.apart.extend(strayed_replicas(context));
        Some(blocked)
    });
    if first.is_some() || is_only_tls {
        terms.kind = PlanKind::ChangePrimaries;
        terms.leavers.clone_from(&context.leavers);
    }
    warnings.extend(first);
    warnings
}

/// A replica that has strayed may hold other data, which a repair warns of before it attaches it.
fn strayed_replicas<'a>(context: &'a Context) -> impl Iterator<Item = Address> + 'a {
    let replicas = context.shards.iter().flat_map(|shard| &shard.replicas);
    let strayed = replicas.filter(|replica| replica.state != ReplicaState::Online);
    strayed.map(|replica| replica.address.clone())
}

fn left_with_stranger(node: &Address, followed: &Address) -> Warning {
    let message = format!(
        "{node} is a replica of {followed}, which is no node of this topology, and is left as it is: follow the finding `drift` afterwards"
    );
    Warning::new("left_apart", message)
}

/// Warns that new logins are only recorded, since a primary is down. The failover needs those logins, and a plan that
/// waited for the primary would advise starting it, with data that may be gone.
fn outage_first(context: &Context) -> Option<Warning> {
    let lost = |shard: &ShardState| {
        let node = shard.led_last().filter(|node| context.seen.sighting(node).is_mute());
        node.cloned()
    };
    let node = context.shards.iter().find_map(lost)?;
    let message = format!(
        "the primary {node} does not answer, so this plan only records the logins: follow the finding `no_primary`, and then ask for repair"
    );
    Some(Warning::new("no_primary", message))
}

/// Warns that new logins are only recorded, since Reeve sees two primaries with them. The failover that ends the split
/// brain needs those logins, so they must not wait for it.
fn split_brain_first(context: &Context) -> Option<Warning> {
    let shard = context.shards.first().filter(|_| context.now.spec.mode() == Mode::Replication)?;
    let Primary::Contested(several) = &shard.primary else { return None };
    let names: Vec<String> = several.iter().map(Address::to_string).collect();
    let message = format!(
        "{} take writes, so this plan only records the logins: follow the finding `split_brain`, and then ask for repair",
        all_of(&names)
    );
    Some(Warning::new("two_primaries", message))
}

/// Warns that new logins are only recorded, since a removal is unfinished. That needs the logins, and its nodes may still
/// serve.
fn removal_first(context: &Context) -> Option<Warning> {
    let leaver = context.leavers.keys().next()?;
    let message = format!(
        "a plan that was to take {leaver} out is unfinished, so this plan only records the logins: resume, retry or revert that one next"
    );
    Some(Warning::new("removal_unfinished", message))
}

/// Warns that new logins are only recorded, since another fault would stop the plan. The cure for that needs the logins.
fn obstacle_first(context: &Context, new: &Spec, terms: &Terms) -> Option<Warning> {
    let seen = context.seen;
    let want = &target_of(&Topology { spec: new.clone(), ..context.now.clone() }, terms, seen);
    let question = Question { want, seen, terms, policy: &Policy::default(), goal: Goal::Converge };
    let blocker = forecast(&question).blockers.into_iter().next()?;
    let message = format!(
        "{}, so this plan only records the logins: see to that next, and end with a repair",
        blocker.why
    );
    Some(Warning::new("unsettled", message))
}
