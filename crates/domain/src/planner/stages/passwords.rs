//! Rotates a password without refusing any login along the way.
//!
//! First every node accepts both passwords and persists that. Only then do nodes and Sentinels log
//! in with the new one, and persist that too, so a node that restarts midway can still
//! authenticate. The old password is revoked last, and only on request.
//!
//! The revocation is provisional at first. If a client is refused, the plan fails and restores the
//! old password as it winds down.

use std::collections::BTreeMap;

use crate::model::credential::Credential;
use crate::model::{Address, CredentialRole, Rotation, Spec};
use crate::observed::Mark;
use crate::planner::question::Goal;
use crate::planner::situation::{Situation, Steps};
use crate::steps::action::Blocker;
use crate::steps::disable_old_user::UserOnNodes;
use crate::steps::{
    AdmitPassword, DeleteOldUser, DisableOldUser, EndPasswords, RestoreLogin, SetPeerLogin, Step,
    TellLogin, WatchLogins,
};

/// The members and spares. Only a rotation waits for a silent spare, which would otherwise keep the old password.
fn everybody<'a>(q: &Situation<'a>) -> impl Iterator<Item = &'a Address> + use<'a> {
    let (seen, names) = (q.seen, q.want.spec.credentials());
    let rotation = q.terms.kind.rotation().filter(|r| q.goal == Goal::Converge && !r.of_sentinels);
    let counts = move |node: &&Address| {
        seen.report(node).is_some()
            || rotation.is_some_and(|r| names.role_of(&r.credential, node).is_some())
    };
    q.members().into_iter().chain(q.want.spares().into_iter().filter(counts))
}

/// Makes every node accept the current credentials, during a rotation or while the spec lists a
/// former credential.
pub fn admit(q: &Situation) -> Steps {
    if q.want.spec.credentials().former.is_none() && q.terms.kind.rotation().is_none() {
        return Ok(vec![]);
    }
    let names = q.want.spec.credentials();
    let steps = everybody(q).flat_map(|node| {
        let step = |role| Step::AdmitPassword(AdmitPassword { node: node.clone(), role });
        names.roles_at(node).into_iter().map(step)
    });
    Ok(steps.collect())
}

/// Persists the newly accepted passwords before anything relies on them.
pub fn persist_passwords(q: &Situation) -> Steps {
    match q.want.spec.credentials().former {
        Some(_) => super::settings::rewrite_members(q),
        None => Ok(vec![]),
    }
}

/// The credential that this plan introduces, by a rotation or by a new spec.
#[must_use]
pub fn new_credential<'q>(q: &'q Situation) -> Option<&'q String> {
    let rotated = q.terms.kind.rotation().map(|rotation| &rotation.credential);
    rotated.or(q.terms.watch_login.as_ref()).filter(|_| q.goal == Goal::Converge)
}

/// Gives the Sentinels the new admin credential: they use Reeve's login for the data nodes.
pub fn tell_watchers(q: &Situation) -> Steps {
    let (Some(credential), Spec::Sentinel(spec)) = (new_credential(q), &q.want.spec) else {
        return Ok(vec![]);
    };
    if q.want.spec.credentials().admin.as_ref() != Some(credential) {
        return Ok(vec![]);
    }
    let step = |sentinel: &Address| {
        let (sentinel, name) = (sentinel.clone(), spec.master_name.clone());
        Step::TellLogin(TellLogin { sentinel, name, credential: credential.clone() })
    };
    Ok(q.want.layout.sentinels().iter().map(step).collect())
}

/// Every Sentinel accepts the new password of Sentinels.
pub fn admit_peers(q: &Situation) -> Steps {
    let role = CredentialRole::Sentinel;
    let step = |node: &Address| Step::AdmitPassword(AdmitPassword { node: node.clone(), role });
    Ok(q.want.layout.sentinels().iter().map(step).collect())
}

/// Makes the Sentinels log in to each other with the new password.
pub fn tell_peers(q: &Situation) -> Steps {
    let step = |node: &Address| Step::SetPeerLogin(SetPeerLogin { sentinel: node.clone() });
    Ok(q.want.layout.sentinels().iter().map(step).collect())
}

/// The nodes that accept the new credential, each with the credential's role there.
fn concerned(q: &Situation, rotation: &Rotation) -> BTreeMap<Address, CredentialRole> {
    if rotation.of_sentinels {
        let sentinels = q.want.layout.sentinels().iter();
        return sentinels.map(|node| (node.clone(), CredentialRole::Sentinel)).collect();
    }
    let names = q.want.spec.credentials();
    let user = |node: &Address| Some((node.clone(), names.role_of(&rotation.credential, node)?));
    everybody(q).filter_map(user).collect()
}

fn old_user(q: &Situation) -> Option<UserOnNodes> {
    let rotation = q.terms.kind.rotation()?;
    let user = rotation.ends_user.clone()?;
    Some(UserOnNodes { user, nodes: concerned(q, rotation).into_keys().collect() })
}

/// Revokes the old password or disables the old user, if requested.
pub fn end_old(q: &Situation) -> Steps {
    let Some(rotation) = q.terms.kind.rotation() else { return Ok(vec![]) };
    let nodes = concerned(q, rotation);
    let is_unseen =
        |node: &Address| q.seen.report(node).is_some_and(|r| !r.loading && r.old_login().is_none());
    if let Some(old) = rotation.old.as_ref().filter(|_| nodes.keys().any(is_unseen)) {
        return Err(vec![Blocker {
            code: "credential_missing",
            node: None,
            why: format!("the credential `{old}` was deleted, or the nodes hide its user"),
            recovery: "Store it again with POST /v1/credentials, then retry the plan.",
        }]);
    }
    let watched = rotation.old.clone().filter(|_| rotation.watch_seconds > 0);
    if let Some(old) = old_user(q) {
        return Ok(vec![Step::DisableOldUser(DisableOldUser { old, watched })]);
    }
    // Sentinels are told only the admin login, but adopted ones may use the other.
    let tests_sentinels = watched.is_some()
        && !rotation.of_sentinels
        && q.want.layout.has_sentinels()
        && q.want.spec.credentials().admin.as_ref() != Some(&rotation.credential);
    let step =
        EndPasswords { credential: rotation.credential.clone(), nodes, watched, tests_sentinels };
    Ok(rotation.ends_others.then_some(Step::EndPasswords(step)).into_iter().collect())
}

/// This plan's step that watches for refused logins, if any.
fn watch(q: &Situation) -> Option<WatchLogins> {
    let rotation = q.terms.kind.rotation().filter(|_| q.goal == Goal::Converge)?;
    let credential = rotation.old.clone().filter(|_| rotation.watch_seconds > 0)?;
    let is_its =
        |mark: &&Mark| mark.what.login_ended().is_some_and(|ended| ended.credential == credential);
    let ended = q.seen.marks.iter().filter(is_its).cloned().collect();
    Some(WatchLogins { credential, seconds: rotation.watch_seconds, ended })
}

/// Restores revoked logins that no plan is watching any more. A watch must fail as soon as a client
/// is refused, so this stage precedes all that may wait for a node.
pub fn restore_logins(q: &Situation) -> Steps {
    let watch = watch(q);
    if let Some(missed) = watch.as_ref().and_then(|watch| watch.missed(q.seen)) {
        return Err(vec![missed]);
    }
    let step = |mark: &Mark| {
        let ended = mark.what.login_ended()?;
        let is_watched = watch.as_ref().is_some_and(|watch| watch.credential == ended.credential);
        let is_due = !is_watched && q.seen.report(&mark.node).is_some_and(|r| !r.loading);
        is_due.then(|| {
            Step::RestoreLogin(RestoreLogin { node: mark.node.clone(), ended: ended.clone() })
        })
    };
    Ok(q.seen.marks.iter().filter_map(step).collect())
}

/// Watches for clients that still need the revoked login.
pub fn watch_logins(q: &Situation) -> Steps {
    Ok(watch(q).map(Step::WatchLogins).into_iter().collect())
}

/// Deletes the old user. `default` cannot be deleted, and stays disabled.
pub fn delete_old_user(q: &Situation) -> Steps {
    let old = old_user(q).filter(|old| old.user != Credential::DEFAULT_USER);
    Ok(old.map(|old| Step::DeleteOldUser(DeleteOldUser { old })).into_iter().collect())
}
