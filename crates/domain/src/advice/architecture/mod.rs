//! Which architecture, and how many of what.

mod choice;
mod cluster;
mod common;
mod mode;
mod single_shard;

use super::request::Needs;
use crate::model::{Mode, Refusal};

pub(crate) use self::choice::Choice;
pub(crate) use self::mode::beyond_one_primary;

pub(crate) fn choose(needs: &Needs) -> Result<Choice, Refusal> {
    let (mode, rationale, warnings) = mode::mode(needs);
    let mut choice = Choice {
        mode,
        shards: 1,
        replicas: 0,
        sentinels: 0,
        sentinels_apart: false,
        rationale,
        warnings,
    };
    match mode {
        Mode::Cluster => cluster::size(&mut choice, needs)?,
        Mode::Replication | Mode::Sentinel => single_shard::size(&mut choice, needs)?,
    }
    common::warn(&mut choice, needs);
    Ok(choice)
}
