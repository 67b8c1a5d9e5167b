//! The passwords, users and rights that nodes have.

pub mod given_users;
pub mod login_refusal;
pub mod passwords;
pub mod rights;
pub mod user_logins;
pub mod user_rights;
pub mod users;
