//! Why a node would not let another one log in.

use std::fmt;

/// Why a node would refuse a login, with the name of its user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LoginRefusal {
    NoUser(String),
    OtherPassword(String),
    /// The ACL rules that the user needs but lacks.
    Lacks(String, Vec<&'static str>),
    /// The login has only a password, which a server that requires none rejects with an error.
    NoPassword,
}

/// Continues a sentence that begins with the node.
impl fmt::Display for LoginRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoUser(user) => write!(f, "has no user `{user}`"),
            Self::OtherPassword(user) => write!(f, "has another password for the user `{user}`"),
            Self::Lacks(user, rules) => {
                write!(f, "lacks `{}` for the user `{user}`", rules.join(" "))
            }
            Self::NoPassword => f.write_str("has no password, and refuses whoever sends one"),
        }
    }
}
