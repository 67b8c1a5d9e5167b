//! Diagnosis: named rules derive findings from the wanted and observed state. Pure; `engine/watch`
//! runs all rules at each look, and stores what they find.

pub mod checklist;
mod common;
pub mod conduct;
pub mod finding;
#[cfg(test)]
pub mod for_tests;
pub mod means;
mod prelude;
pub mod remedy;
pub mod rule;
pub mod rule_history;
mod rules;
pub mod telling;

pub use self::rules::{Rule, settings};
