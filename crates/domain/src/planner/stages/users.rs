//! ACL users. They are not replicated, so each node gets them before it serves or replicates.
//!
//! The first node is a canary: if it rejects a rule, no other node has been touched. A plan that is
//! not about users adds what is missing and revokes nothing.

use std::collections::BTreeMap;

use crate::model::text::{count, list};
use crate::model::{AclUser, Address, Layout, UsersTerm, Warning};
use crate::observed::{Mark, MarkKind, Report, SeenUsers, ShownUsers, UserChange};
use crate::planner::situation::{Situation, Steps};
use crate::steps::Step;
use crate::steps::action::Action;
use crate::steps::give_user::GiveUser;
use crate::steps::remove_user::RemoveUser;

/// Applies the users to the first reachable member.
pub fn try_users_on_one(q: &Situation) -> Steps {
    let answers = |node: &&Address| q.seen.report(node).is_some_and(|report| !report.loading);
    let first = q.members().into_iter().find(answers);
    Ok(first.into_iter().flat_map(|node| given(q, node)).collect())
}

/// Applies the users to all members.
pub fn give_users(q: &Situation) -> Steps {
    Ok(q.members().into_iter().flat_map(|node| given(q, node)).collect())
}

/// The users that a node is to have.
fn given<'a>(q: &'a Situation, node: &'a Address) -> impl Iterator<Item = Step> + 'a {
    let seen = q.seen.report(node).and_then(|report| report.users.as_ref());
    let applies = !q.terms.keep_config.contains(node)
        && !q.seen.marks_on(node).any(|mark| {
            let fence = mark.what.cut_over_fence();
            mark.what.keys_taken().is_some() || fence.is_some_and(|it| !it.script_rights.is_empty())
        });
    q.want.spec.users().iter().filter(move |_| applies).filter_map(move |user| {
        let judged = shown(q, node).and_then(|users| users.wanted.get(user));
        let loses = judged.map(|judged| judged.change.loses.clone()).unwrap_or_default();
        // A user that cannot be compared only blocks plans that are about users.
        let is_judged = seen.is_none() || judged.is_some();
        if q.terms.users == UsersTerm::Add
            && (!is_judged || !loses.is_empty() || is_locked_out(q, node, user))
        {
            return None;
        }
        let is_used =
            judged.is_some_and(|judged| q.terms.reverts_config || judged.connections != Some(0));
        let takes = if is_used { loses } else { vec![] };
        Some(Step::GiveUser(GiveUser { node: node.clone(), user: user.clone(), takes }))
    })
}

/// Whether somebody has locked a user out of a node's shard, as after a leak of the password: it is switched off on a
/// member, and cannot log in to the primary. For a new shard, the other shards' members are checked instead.
fn is_locked_out(q: &Situation, node: &Address, user: &AclUser) -> bool {
    let is_old =
        |member: &&Address| !q.terms.kind.is_forming() && !q.terms.joining.contains(*member);
    let shards = q.shards.iter().filter(|shard| shard.wanted.members.contains(node));
    let mut peers: Vec<Address> =
        shards.flat_map(|shard| shard.members_and_leavers().to_vec()).collect();
    peers.retain(|peer| is_old(&peer));
    if peers.is_empty() {
        peers = q.members().into_iter().filter(is_old).cloned().collect();
    }
    let change = |peer: &Address| Some(&shown(q, peer)?.wanted.get(user)?.change);
    let admits = |peer: &Address| {
        q.seen.report(peer).is_some_and(Report::serves)
            && change(peer).is_some_and(|change| change.new.is_none() && !change.switches_on())
    };
    peers.iter().filter_map(change).any(UserChange::switches_on) && !peers.iter().any(admits)
}

fn shown<'a>(q: &Situation<'a>, node: &Address) -> Option<&'a ShownUsers> {
    match q.seen.report(node)?.users.as_ref()? {
        SeenUsers::Shown(users) => Some(users),
        SeenUsers::Hidden(_) => None,
    }
}

/// Removes users that Reeve created or changed, and that are no longer wanted. By now, this plan's leavers are
/// blank and have disconnected their clients.
pub fn remove_users(q: &Situation) -> Steps {
    let members = q.want.layout.members();
    let step = |mark: &Mark| {
        let (node, name) = (&mark.node, mark.what.user()?);
        let users = shown(q, node)?;
        let leaves = q.terms.leavers.contains_key(node) || q.want.layout == Layout::Gone;
        let is_wanted = members.contains(node) && users.is_wanted(name, q.want.spec.users());
        if !leaves && (is_wanted || q.terms.users == UsersTerm::Add) {
            return None;
        }
        let in_use = !leaves
            && users
                .given
                .get(name)
                .is_some_and(|clients| q.terms.reverts_config || *clients != Some(0));
        let (node, user) = (node.clone(), name.to_owned());
        Some(Step::RemoveUser(RemoveUser { node, user, in_use }))
    };
    let left = |mark: &&Mark| !q.terms.apart.contains(&mark.node);
    Ok(q.seen.marks.iter().filter(left).filter_map(step).collect())
}

/// Whether users are about to change, so a look has to re-read them and their connections.
#[must_use]
pub fn are_due(q: &Situation) -> bool {
    let leaves = |node: &Address| q.terms.leavers.contains_key(node);
    let steps = [give_users(q), remove_users(q)].into_iter().flatten().flatten();
    let mut steps = steps.filter(|step| !step.action().nodes().iter().any(leaves));
    steps.any(|step| !step.action().is_done(q.seen))
}

/// Whether a user that Reeve created on a node is gone and no longer wanted.
#[must_use]
pub fn is_gone(q: &Situation, node: &Address, name: &str) -> bool {
    // The node's file may still list the user, so a restart would bring it back.
    if q.seen.marks_on(node).any(|mark| mark.what == MarkKind::Unwritten) {
        return false;
    }
    let is_member = q.want.layout.members().contains(node);
    // The node has moved to another address, and its users with it.
    let identity = q.seen.sighting(node).silence().and_then(|silence| silence.identity.as_ref());
    if !is_member && identity.is_some_and(|id| q.seen.by_cluster_id(id).is_some()) {
        return true;
    }
    shown(q, node).is_some_and(|users| {
        let is_wanted = is_member && users.is_wanted(name, q.want.spec.users());
        !is_wanted && !users.given.contains_key(name)
    })
}

/// Describes the rights each user gains or loses, if the plan is about users. Nodes with the same
/// change share one warning.
#[must_use]
pub fn changes(q: &Situation) -> Vec<Warning> {
    if q.terms.users == UsersTerm::Add {
        return vec![];
    }
    let mut told: BTreeMap<String, Vec<Address>> = BTreeMap::new();
    for step in [give_users(q), remove_users(q)].into_iter().flatten().flatten() {
        let (node, text) = match step {
            Step::GiveUser(step) => {
                let judged = shown(q, &step.node).and_then(|users| users.wanted.get(&step.user));
                (step.node, judged.and_then(|judged| in_words(&step.user, &judged.change)))
            }
            Step::RemoveUser(step) if !step.is_done(q.seen) => {
                (step.node, Some(format!("the user `{}` goes, with all its rights", step.user)))
            }
            _ => continue,
        };
        if let Some(text) = text {
            told.entry(text).or_default().push(node);
        }
    }
    let all = q.members().len();
    let warning = |(text, nodes): (String, Vec<Address>)| {
        let place = match nodes.len() {
            some if some == all => "all nodes".to_owned(),
            1 => list(&nodes.iter().map(ToString::to_string).collect::<Vec<_>>()),
            some => count(some, "node"),
        };
        Warning::new("user_changes", format!("{text} (on {place})"))
    };
    told.into_iter().map(warning).collect()
}

fn in_words(user: &AclUser, change: &UserChange) -> Option<String> {
    let name = &user.credential;
    if let Some(rights) = &change.new {
        return Some(format!("the user of `{name}` is new, and may use {rights}"));
    }
    let gains = (!change.gains.is_empty()).then(|| format!("gains {}", change.gains.join("; ")));
    let loses = (!change.loses.is_empty()).then(|| format!("loses {}", change.loses.join("; ")));
    let both: Vec<String> = gains.into_iter().chain(loses).collect();
    (!both.is_empty()).then(|| format!("the user of `{name}` {}", both.join(", and ")))
}
