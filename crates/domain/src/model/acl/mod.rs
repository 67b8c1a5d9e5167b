//! Redis and Valkey ACL rules: parsing, and which rules only an admin may grant.

pub mod privileges;
pub mod rules;
pub mod user;
