//! Change the nodes' password or user without downtime.
//!
//! It takes two identical requests. The first makes all nodes accept both passwords, and switches
//! every login that Reeve manages to the new one. Once the operator has updated the applications,
//! the second revokes the old one.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::operation::{Amendment, Context, Operation, StartsFrom, invalid, nodes_unfit, refuse};
use crate::model::PlanKind;
use crate::model::{
    Address, CredentialNames, CredentialRole, FieldError, Layout, Refusal, Rotation, Spec, Terms,
    Topology, Warning,
};
use crate::observed::replicas::blank_replicas::is_barred_by_plan;
use crate::observed::{MarkKind, Observation, OldLogin, OldUser, Report};
use crate::steps::action::silence;
use crate::steps::disable_old_user::UserOnNodes;

const ROLE: &str = "/intent/role";
const WATCH: &str = "/intent/watch_seconds";
const WATCH_SECONDS: u32 = 30;
const LONGEST_WATCH: u32 = 3600;

/// Give the nodes the password of another stored credential. At first they accept the old one, too. When all
/// applications have the new one, send the same again: then the old one ends, which needs your consent. Where the
/// new credential is of another user, the old user goes as soon as no application is connected as it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "role": "replication", "to": "orders-replication-2" }))]
pub struct RotateCredentialIntent {
    /// Which of the spec's credentials: `admin`, `replication` or `sentinel`. Where the first two are the same one, both
    /// change.
    #[schema(value_type = String, example = "replication")]
    pub role: CredentialRole,
    /// Name of the credential that takes its place.
    #[schema(min_length = 1, max_length = 100, example = "orders-replication-2")]
    pub to: String,
    /// For how long after its end the old login comes back if a client is refused; 30 when left out. With 0 it never
    /// does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 3600)]
    pub watch_seconds: Option<u32>,
}

impl Operation for RotateCredentialIntent {
    /// An interrupted rotation is continued by repeating the request.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if now.layout == Layout::Gone {
            let why = "the topology is dissolved and has no nodes to give a password to";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        if self.watch_seconds.is_some_and(|seconds| seconds > LONGEST_WATCH) {
            let why = format!(
                "no other plan runs during the watch: name at most {LONGEST_WATCH} seconds"
            );
            return Err(invalid(WATCH, why));
        }
        if self.role == CredentialRole::Sentinel && !now.layout.has_sentinels() {
            let why = "the topology has no Sentinels: name `admin` or `replication`";
            return Err(invalid(ROLE, why.to_owned()));
        }
        if self.present(now.spec.credentials()).is_none() {
            let how = match self.role == CredentialRole::Sentinel {
                true => {
                    "on the Sentinels yourself (SENTINEL CONFIG SET sentinel-pass PASSWORD on all, then ACL SETUSER default >PASSWORD and SENTINEL FLUSHCONFIG on each)"
                }
                false => {
                    "on the nodes yourself (`masterauth`, then `requirepass`, then CONFIG REWRITE)"
                }
            };
            let why = format!(
                "the spec names no {} credential that another one could take the place of. Set a first password {how}, store it as a credential, and name that in the spec",
                self.role.as_str()
            );
            return Err(invalid(ROLE, why));
        }
        Ok(())
    }

    fn spec_for_look<'a>(&'a self, now: &'a Spec) -> Cow<'a, Spec> {
        match self.present(now.credentials()).filter(|present| **present != self.to) {
            Some(present) => {
                let names =
                    now.credentials().rotated(self.role, present, &self.to, now.sentinels());
                Cow::Owned(now.clone().with_credentials(names))
            }
            None => Cow::Borrowed(now),
        }
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        let spec = self.spec_for_look(&now.spec).into_owned();
        let of_sentinels = self.role == CredentialRole::Sentinel;
        let nodes = self.concerned(now, spec.credentials());
        let judge = |(node, role): (&&Address, &CredentialRole)| {
            let report = seen.report(node).ok_or_else(|| silent(node, seen))?;
            if is_barred_by_plan(node, seen) {
                return Err(format!(
                    "{node} has a temporary replica-priority, so its config file cannot be written: have it sync and ask for repair, or remove it"
                ));
            }
            match of_sentinels {
                true => self.judge_sentinel(now, spec.credentials(), node, report),
                false => self.judge_data_node(now, spec.credentials(), node, *role, report),
            }
        };
        let judged: Vec<Result<bool, String>> = nodes.iter().map(judge).collect();
        let is_missing = |node: &&Address| !of_sentinels && seen.report(node).is_none();
        let missing =
            now.layout.sentinels().iter().filter(is_missing).map(|node| silent(node, seen));
        let errors = judged.iter().filter_map(|judged| judged.clone().err()).chain(missing);
        refuse(errors.map(|why| FieldError::new("/intent", why)).collect(), nodes_unfit)?;

        let is_new = spec.credentials() != now.spec.credentials();
        // Until its file has the new password, a node that restarts needs the old one, and so does Reeve.
        let is_unwritten =
            |node: &&Address| seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten);
        let repeats_first = spec.credentials().former.is_some() && nodes.keys().any(is_unwritten);
        let ends = !is_new && !repeats_first && judged.iter().all(|judged| *judged == Ok(true));
        let mut rotation = self.rotation();
        let old = Old::of(&nodes, seen);
        let mut warnings = Vec::new();
        if ends {
            warnings.extend(self.end(&mut rotation, &old, context));
            warnings.extend(shared_password(&old, &nodes, seen));
            refuse(unwatched(&rotation, &nodes, seen), nodes_unfit)?;
        } else {
            let is_untold = !of_sentinels && spec.credentials().admin.as_ref() != Some(&self.to);
            let also = match is_untold && now.layout.has_sentinels() {
                true => ", and any Sentinels that log in as that user (SENTINEL SET … auth-pass),",
                false => "",
            };
            let message = format!(
                "the old password stays valid: when all applications{also} have that of `{}`, send the same again",
                self.to
            );
            warnings.push(Warning::new("old_password_stays", message));
        }
        warnings.extend(old.warning(seen));
        let names = CredentialNames { former: None, ..spec.credentials().clone() };
        let spec = if ends { spec.with_credentials(names) } else { spec };
        Ok(Amendment {
            spec: (spec != now.spec).then_some(spec),
            layout: now.layout.clone(),
            terms: Terms::of(PlanKind::Rotate(rotation)),
            warnings,
        })
    }
}

/// The nodes that must accept the new credential, each with the credential's role there.
type Concerned<'a> = BTreeMap<&'a Address, CredentialRole>;

fn silent(node: &Address, seen: &Observation) -> String {
    format!(
        "{}, and would keep the old password: bring it back first, or remove it",
        silence(node, seen)
    )
}

/// What is left of the old credential on the nodes.
enum Old {
    /// A password of the same user.
    Password,
    /// Reeve does not have it any more, or no node accepts it. The user may have other passwords all the same.
    Unknown { others: bool },
    /// A different user, which can be removed.
    User(UserOnNodes),
    /// Another user, and why it stays.
    Needed(String),
}

impl Old {
    fn of(nodes: &Concerned, seen: &Observation) -> Self {
        let shown = || {
            nodes
                .iter()
                .filter_map(|(node, role)| Some((seen.report(node)?.passwords.as_ref()?, role)))
        };
        let logins = || shown().filter_map(|(all, role)| Some((all.old.as_deref()?, role)));
        let any = |is: fn(&OldLogin) -> bool| logins().any(|(old, _)| is(old));
        let Some((other, _)) = logins().find(|(old, role)| !old.roles.contains(*role)) else {
            let others =
                shown().any(|(all, role)| all.users.get(role).is_some_and(|user| user.others));
            return if any(|old| old.accepted) { Self::Password } else { Self::Unknown { others } };
        };
        let user = other.user.clone();
        let why = if any(|old| !old.roles.is_empty()) {
            "another of the spec's `credentials` is of that user"
        } else if any(|old| old.is_listed) {
            "it is among the spec's `users`"
        } else if any(|old| old.state == OldUser::Open) {
            "it needs no login, so no log would show who misses it"
        } else {
            return Self::User(UserOnNodes {
                user,
                nodes: nodes.keys().copied().cloned().collect(),
            });
        };
        Self::Needed(format!("the old user `{user}` stays as it is, with its passwords: {why}"))
    }

    fn warning(&self, seen: &Observation) -> Option<Warning> {
        match self {
            Self::User(old) => Some(Warning::new("old_user_in_use", old.in_use(seen)?.why)),
            Self::Needed(why) => Some(Warning::new("old_user_stays", why.clone())),
            Self::Password | Self::Unknown { .. } => None,
        }
    }
}

/// Warns that nothing is revoked, since every password of the user belongs to a credential that the
/// topology still names.
fn shared_password(old: &Old, nodes: &Concerned, seen: &Observation) -> Option<Warning> {
    let mut users = nodes
        .iter()
        .filter_map(|(node, role)| seen.report(node)?.passwords.as_ref()?.users.get(role));
    let why = "the old password stays valid, since another of the spec's `credentials` has it too: rotate that one as well";
    (matches!(old, Old::Password) && !users.any(|user| user.others))
        .then(|| Warning::new("old_password_stays", why.to_owned()))
}

/// Errors for nodes on which Reeve could not watch for refused logins after the revocation.
fn unwatched(rotation: &Rotation, nodes: &Concerned, seen: &Observation) -> Vec<FieldError> {
    let is_blind = |node: &&Address| {
        let old = seen.report(node).and_then(Report::old_login);
        rotation.watch_seconds > 0
            && old.is_none_or(|old| old.clients.is_none() || old.refused.is_none())
    };
    let error = |node| {
        let why = format!(
            "{node} does not show who is connected and who is refused: give Reeve's user +client|list and +acl|log there, with `acllog-max-len` above 0; or do without the watch (`watch_seconds: 0`)"
        );
        FieldError::new(WATCH, why)
    };
    nodes.keys().copied().filter(is_blind).map(error).collect()
}

impl RotateCredentialIntent {
    /// The credential that this rotation replaces, or that an earlier rotation to the same target
    /// replaced. `versions` are the credentials of all versions, newest first. The current `former`
    /// is not enough: it may belong to another role, and is gone after a revocation was undone.
    #[must_use]
    pub fn old_credential<'a>(
        &self,
        versions: impl IntoIterator<Item = &'a CredentialNames>,
    ) -> Option<&'a String> {
        let mut later: Option<&CredentialNames> = None;
        for names in versions {
            let name = self.present(names)?;
            if *name != self.to {
                return later
                    .is_none_or(|later| later.former.as_ref() == Some(name))
                    .then_some(name);
            }
            later = Some(names);
        }
        None
    }

    /// The terms of the first phase, which revokes nothing.
    #[must_use]
    pub fn rotation(&self) -> Rotation {
        let of_sentinels = self.role == CredentialRole::Sentinel;
        Rotation { credential: self.to.clone(), of_sentinels, ..Rotation::default() }
    }

    fn concerned<'a>(&self, now: &'a Topology, names: &CredentialNames) -> Concerned<'a> {
        if self.role == CredentialRole::Sentinel {
            return now.layout.sentinels().iter().map(|node| (node, self.role)).collect();
        }
        let all = now.layout.members().into_iter().chain(now.spares());
        all.filter_map(|node| Some((node, names.role_of(&self.to, node)?))).collect()
    }

    /// Makes `rotation` revoke the old password or user. Warns if that cannot be undone.
    fn end(&self, rotation: &mut Rotation, old: &Old, context: &Context) -> Option<Warning> {
        let seconds = self.watch_seconds.unwrap_or(WATCH_SECONDS);
        match old {
            Old::Needed(_) => return None,
            Old::Unknown { others } => {
                rotation.ends_others = true;
                let message = "Reeve does not have the passwords that end, so they do not come back if somebody is refused";
                return (*others && seconds > 0)
                    .then(|| Warning::new("old_password_unknown", message.to_owned()));
            }
            Old::Password => rotation.ends_others = true,
            Old::User(old) => rotation.ends_user = Some(old.user.clone()),
        }
        rotation.old = context.old_credential.map(str::to_owned);
        rotation.watch_seconds = seconds;
        None
    }

    /// Whether a data node accepts the new password and logs in with it; or why it cannot.
    fn judge_data_node(
        &self,
        now: &Topology,
        names: &CredentialNames,
        node: &Address,
        role: CredentialRole,
        report: &Report,
    ) -> Result<bool, String> {
        if names.replication.is_none() && report.has_replication_login {
            return Err(format!(
                "{node} has a `masterauth`, and would be refused by its primary when the old password ends. Reeve changes that only if the spec has `credentials.replication`: set it first, to the admin credential if that has the same password"
            ));
        }
        // A spare does not replicate yet.
        let logs_in =
            report.replication_login_as_wanted != Some(false) || now.spares().contains(node);
        Ok(self.is_changed_over(node, role, &names.roles_at(node), report)? && logs_in)
    }

    /// Like `judge_data_node`, for a Sentinel. It uses one login for all its peers, whichever
    /// deployment they watch.
    fn judge_sentinel(
        &self,
        now: &Topology,
        names: &CredentialNames,
        node: &Address,
        report: &Report,
    ) -> Result<bool, String> {
        if names.nodes.get(node).is_some_and(|own| *own != self.to) {
            return Err(format!(
                "{node} has a login of its own, but Sentinels need the same one for each other: take it out of `credentials.nodes` first"
            ));
        }
        for (name, peers) in report.passwords.iter().flat_map(|all| &all.peers) {
            if let Some(other) = peers.iter().find(|peer| !now.layout.sentinels().contains(*peer)) {
                return Err(format!(
                    "{node} watches `{name}` together with {other}, which is no Sentinel of this topology and would refuse the new password: add it, or have it forgotten if it is gone (SENTINEL RESET)"
                ));
            }
        }
        let logs_in = report.passwords.as_ref().is_some_and(|all| all.peer_login_as_wanted);
        Ok(self.is_changed_over(node, self.role, &[self.role], report)? && logs_in)
    }

    /// The name of the credential that currently has this role.
    #[must_use]
    pub fn present<'a>(&self, names: &'a CredentialNames) -> Option<&'a String> {
        match self.role {
            CredentialRole::Admin => names.admin.as_ref(),
            CredentialRole::Replication => names.replication.as_ref(),
            CredentialRole::Sentinel => names.sentinel.as_ref(),
        }
    }

    /// Whether a node accepts the new password already, and those of the topology's other credentials; or why it
    /// cannot.
    fn is_changed_over(
        &self,
        node: &Address,
        role: CredentialRole,
        roles: &[CredentialRole],
        report: &Report,
    ) -> Result<bool, String> {
        let passwords = report.passwords.as_ref();
        let Some(passwords) = passwords.filter(|all| all.users.contains_key(&role)) else {
            return Err(format!(
                "{node} has no user of `{}`, or does not let Reeve see it: create the user there with its rights, and allow ACL GETUSER",
                self.to
            ));
        };
        if let Some(rules) = passwords.lacks.get(&role) {
            return Err(format!(
                "on {node} the user of `{}` lacks `{}`: add that there with ACL SETUSER",
                self.to,
                rules.join(" ")
            ));
        }
        if report.has_config_file == Some(false) {
            return Err(format!(
                "{node} runs without a config file, and would know only the old password after a restart: start it with a file (redis-server /path/redis.conf)"
            ));
        }
        let accepts = |role| passwords.users.get(role).is_none_or(|user| user.accepted);
        Ok(roles.iter().all(accepts))
    }
}
