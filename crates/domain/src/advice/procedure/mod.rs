//! What happens when a primary fails, what a person does, and how to practise it, with the
//! addresses and times of one topology.

mod automatic;
mod example;
mod manual;
mod rehearsal;

use serde::Serialize;
use utoipa::ToSchema;

use self::example::Example;
use super::request::Needs;
use super::topology::Proposal;

pub use self::automatic::{Automatic, AutomaticStep};
pub use self::example::{ApiCall, ProcedureTask};

/// What happens by itself, and what people do.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct FailoverProcedure {
    /// What each shell needs once, before any of the commands.
    pub preparation: Vec<ProcedureTask>,
    pub automatic: Automatic,
    pub manual: Vec<ProcedureTask>,
    pub verification: Vec<ProcedureTask>,
    pub rehearsal: Vec<ProcedureTask>,
    /// How to get the primary back to where it was.
    pub going_back: Vec<ProcedureTask>,
}

pub(crate) fn procedure(needs: &Needs, proposal: &Proposal) -> FailoverProcedure {
    let example = Example::of(needs, proposal);
    FailoverProcedure {
        preparation: example.preparation(),
        automatic: example.automatic(),
        manual: example.manual(),
        verification: example.verification(),
        rehearsal: example.rehearsal(),
        going_back: example.going_back(),
    }
}
