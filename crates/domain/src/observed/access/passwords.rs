//! Which passwords a node accepts for the users in a topology's credentials. Neither passwords nor
//! their hashes are kept.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};

pub use super::login_refusal::LoginRefusal;
use super::user_logins::UserLogin;
use crate::model::{Address, CredentialRole};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Passwords {
    /// By credential role. An entry is missing if the node has no such user, or does not show it.
    pub users: BTreeMap<CredentialRole, UserPasswords>,
    /// Whether the node keeps its users in a file of their own (`aclfile`).
    pub own_file: bool,
    /// The ACL rules that a user needs for its role but lacks, such as `on`.
    pub lacks: BTreeMap<CredentialRole, Vec<&'static str>>,
    /// The users of the credentials, by name.
    pub logins: BTreeMap<String, UserLogin>,
    /// Whether a Sentinel logs in to the others with the credential that Reeve has for it.
    pub peer_login_as_wanted: bool,
    /// A Sentinel's peers, for each deployment that it monitors; empty unless its own password is
    /// to change.
    pub peers: BTreeMap<String, Vec<Address>>,
    /// The login being retired, if the look asked for it.
    pub old: Option<Box<OldLogin>>,
}

/// The passwords of one user, compared with the one that a credential has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UserPasswords {
    /// Whether the credential's password is accepted.
    pub accepted: bool,
    /// Whether other passwords are accepted.
    pub others: bool,
}

/// What a node reports about a credential that has been replaced.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct OldLogin {
    pub user: String,
    pub state: OldUser,
    /// Whether its password is among those of the user.
    pub accepted: bool,
    /// The roles for which the current credentials still use this user.
    pub roles: BTreeSet<CredentialRole>,
    /// Whether the user is among the spec's `users`.
    pub is_listed: bool,
    /// `None` if the node does not list its clients.
    pub clients: Option<Clients>,
    /// Refused logins as this user; `None` if the node does not show them or keeps no ACL log.
    pub refused: Option<Vec<RefusedLogin>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum OldUser {
    #[default]
    Missing,
    Disabled,
    Enabled,
    /// It is `default` and has no password, so clients use it without a login.
    Open,
}

/// The clients of a node, other than Reeve.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Clients {
    /// The IP addresses of all clients, regardless of user.
    pub hosts: BTreeSet<String>,
    /// Applications connected as the old user, by IP address and name. Excludes replicas and
    /// Sentinels, which keep their connections even when they know the new login.
    pub of_old_user: BTreeSet<String>,
}

/// An entry of `ACL LOG`. A node merges refusals of one user that follow each other within a minute, and keeps the last.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefusedLogin {
    pub host: String,
    pub at: DateTime<Utc>,
}
