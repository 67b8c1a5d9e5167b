//! Remove a Sentinel: it stops watching, and then the others forget it one at a time.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members};
use super::operation::{Amendment, Context, Operation, invalid};
use super::sentinels::sentinel_spec;
use crate::model::{Address, Refusal, SentinelSpec, Spec, Topology};
use crate::observed::Observation;
use crate::observed::topology_state::dead_nodes;

const NODE: &str = "/intent/node";

/// One Sentinel less: it stops watching, and then the others forget it one after the other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveSentinelIntent {
    pub node: Address,
}

impl RemoveSentinelIntent {
    /// The spec without the Sentinel, if enough remain for the quorum.
    fn removed(&self, now: &Topology) -> Result<SentinelSpec, Refusal> {
        let mut spec = sentinel_spec(now, "remove_sentinel")?.clone();
        let (node, before) = (&self.node, spec.sentinels.len());
        spec.sentinels.retain(|n| n.address != *node);
        let left = spec.sentinels.len();
        if left == before {
            let why =
                format!("{node} is no Sentinel of this topology; they stand in `spec.sentinels`");
            return Err(invalid(NODE, why));
        }
        if left == 0 {
            let why = format!("{node} is the only Sentinel: add another one first (add_sentinel)");
            return Err(invalid(NODE, why));
        }
        match spec.quorum {
            Some(quorum) if usize::from(quorum) > left => Err(invalid(
                NODE,
                format!(
                    "{left} Sentinels could never reach the quorum of {quorum}: lower `spec.quorum` first, or add another one"
                ),
            )),
            Some(_) | None => Ok(spec),
        }
    }
}

impl Operation for RemoveSentinelIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.removed(now).map(drop)
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let dead = dead_nodes(&now.spec, &now.layout, seen).into_iter();
        dead.chain([self.node.clone()]).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let spec = Spec::Sentinel(self.removed(context.now)?);
        let fields = FieldNames { newcomer: &|_| NODE.to_owned(), rest: NODE };
        change_members(context, spec, rows(&context.now.layout), &fields)
    }
}
