//! What requests and keepers need of copies and their sources. `src/sources` does it; simulated servers do without.

use futures::future::BoxFuture;

use super::data_work::{Job, Nodes};
use super::leases::Lease;
use crate::domain::gate::PermittedStep;
use crate::domain::model::source::{CopyStatus, ShardFacts};
use crate::domain::model::{SourceSpec, TopologyId};
use crate::domain::observed::marks::CopyMark;

pub trait SourceWork: Send + Sync {
    /// What the source says of itself, or why it cannot be asked.
    fn facts<'a>(
        &'a self,
        source: &'a SourceSpec,
    ) -> BoxFuture<'a, Result<Vec<ShardFacts>, String>>;

    /// How a copy stands, whichever instance keeps it.
    fn stored_status<'a>(
        &'a self,
        topology: TopologyId,
        copy: &'a CopyMark,
    ) -> BoxFuture<'a, Result<CopyStatus, String>>;

    /// Whether a topology is kept a copy of the one with this name.
    fn is_copied<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<bool, String>>;

    /// How a copy stands that this instance keeps.
    fn status(&self, topology: TopologyId) -> Option<CopyStatus>;

    /// Carries out one of the steps that end a copy.
    fn begin(&self, step: PermittedStep, nodes: Nodes, lease: &Lease) -> Job;
}
