//! What nearly every rule is written with.

pub(super) use serde_json::json;

pub(super) use super::finding::{Finding, Severity, Subject};
pub(super) use super::means::*;
pub(super) use super::remedy::{Remedy, remedy};
pub(super) use super::rule::{Diagnosis, Evidence};
pub(super) use crate::model::Address;
pub(super) use crate::model::text::{count, list};
pub(super) use crate::observed::{Observation, Report, Role, ShardState};
