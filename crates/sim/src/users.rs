//! The users of a simulated server with their passwords: who may log in, now and after a start.

use std::collections::{BTreeMap, BTreeSet};

use reeve_domain::Timestamp;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::node::NodeKind;
use reeve_domain::observed::access::passwords::{
    Clients, OldLogin, OldUser, Passwords, RefusedLogin, UserPasswords,
};
use reeve_fleet::Target;

use super::verbs::Refusal;

/// Where the application connects from.
const HOST: &str = "10.9.9.9";

#[derive(Debug, Clone, Default)]
struct User {
    passwords: BTreeSet<String>,
    disabled: bool,
}

impl User {
    fn accepts(&self, password: &str) -> bool {
        !self.disabled && self.passwords.contains(password)
    }
}

/// The passwords of each user. Without any user everybody may log in.
#[derive(Debug, Clone, Default)]
pub(super) struct Users {
    now: BTreeMap<String, User>,
    /// What the server would start with again.
    file: BTreeMap<String, User>,
    /// The password with which a Sentinel logs in to the others. It writes that to its file by itself.
    pub peer_password: Option<String>,
    /// What an application logs in with again and again.
    pub application: Option<Credential>,
}

impl Users {
    fn accepts(&self, user: &str, password: &str) -> bool {
        self.now.is_empty() || self.now.get(user).is_some_and(|user| user.accepts(password))
    }

    /// A login with a credential, or with the one in whose place it came. Whoever names none looks from outside of the
    /// simulation.
    pub fn log_in(&self, login: Option<&Credential>) -> Result<(), Refusal> {
        let Some(login) = login else { return Ok(()) };
        let mut tried = [Some(login), login.former()].into_iter().flatten();
        match tried.any(|one| self.accepts(one.user(), one.reveal())) {
            true => Ok(()),
            false => Err(Refusal::new("WRONGPASS", "invalid username-password pair")),
        }
    }

    /// Whether a replica with these settings can log in here.
    pub fn admits_replica(&self, user: &str, password: &str) -> bool {
        let user = if user.is_empty() { Credential::DEFAULT_USER } else { user };
        self.accepts(user, password)
    }

    pub fn add(&mut self, login: &Credential) {
        let all = self.now.entry(login.user().to_owned()).or_default();
        all.passwords.insert(login.reveal().to_owned());
    }

    /// Leaves the user of a credential with the passwords that the topology's credentials have.
    pub fn end_others(&mut self, login: &Credential, target: &Target, kind: NodeKind) {
        self.now.entry(login.user().to_owned()).or_default().passwords = ours(login, target, kind);
    }

    pub fn disable(&mut self, user: &str, disabled: bool) {
        self.now.entry(user.to_owned()).or_default().disabled = disabled;
    }

    pub fn remove(&mut self, user: &str) {
        self.now.remove(user);
    }

    /// Whether it accepts a login now, and whether it would after a start; nothing where it has no such user.
    pub fn has(&self, login: &Credential) -> [Option<bool>; 2] {
        [&self.now, &self.file].map(|users| Some(users.get(login.user())?.accepts(login.reveal())))
    }

    pub fn write(&mut self) {
        self.file.clone_from(&self.now);
    }

    pub fn reload(&mut self) {
        self.now.clone_from(&self.file);
    }

    /// What a look shows of those that the credentials name.
    pub fn shown(
        &self,
        target: &Target,
        kind: NodeKind,
        old: Option<&Credential>,
        now: Timestamp,
    ) -> Passwords {
        let user = |(role, login): (_, &Credential)| {
            let all = &self.now.get(login.user())?.passwords;
            let others = !all.is_subset(&ours(login, target, kind));
            Some((role, UserPasswords { accepted: all.contains(login.reveal()), others }))
        };
        let login = target.login.as_deref().map(Credential::reveal);
        Passwords {
            users: target.accepted(kind).into_iter().filter_map(user).collect(),
            peer_login_as_wanted: self.peer_password.as_deref() == login,
            old: old.map(|old| Box::new(self.old_login(old, target, kind, now))),
            ..Passwords::default()
        }
    }

    fn old_login(
        &self,
        old: &Credential,
        target: &Target,
        kind: NodeKind,
        now: Timestamp,
    ) -> OldLogin {
        let user = self.now.get(old.user());
        let same = target.accepted(kind).into_iter().filter(|(_, one)| one.user() == old.user());
        let refused = self.application.iter().filter(|one| self.log_in(Some(one)).is_err());
        OldLogin {
            user: old.user().to_owned(),
            state: match user {
                None => OldUser::Missing,
                Some(user) if user.disabled => OldUser::Disabled,
                Some(_) => OldUser::Enabled,
            },
            accepted: user.is_some_and(|user| user.passwords.contains(old.reveal())),
            roles: same.map(|(role, _)| role).collect(),
            is_listed: false,
            clients: Some(Clients { hosts: [HOST.to_owned()].into(), ..Clients::default() }),
            refused: Some(
                refused.map(|_| RefusedLogin { host: HOST.to_owned(), at: now }).collect(),
            ),
        }
    }
}

/// The passwords that the topology has for the user of a credential.
fn ours(login: &Credential, target: &Target, kind: NodeKind) -> BTreeSet<String> {
    let same = target.accepted(kind).into_iter().filter(|(_, one)| one.user() == login.user());
    same.map(|(_, one)| one.reveal().to_owned()).collect()
}
