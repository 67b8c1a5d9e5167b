//! Let drained nodes become primary again. No primary is moved.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::drain::named;
use super::operation::{Amendment, Context, Operation, unfit};
use crate::model::PlanKind;
use crate::model::{Address, Refusal, Terms, Topology};
use crate::observed::Observation;

/// A zone or a node, one of them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UndrainIntent {
    /// All nodes in this zone that are drained.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 128)]
    pub zone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
}

impl Operation for UndrainIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        named(self.zone.as_deref(), self.node.as_ref(), &now.spec).map(drop)
    }

    fn apart(&self, now: &Topology, _seen: &Observation) -> BTreeSet<Address> {
        named(self.zone.as_deref(), self.node.as_ref(), &now.spec).unwrap_or_default()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let back = named(self.zone.as_deref(), self.node.as_ref(), &now.spec)?;
        let drained = now.spec.drained();
        if drained.is_disjoint(&back) {
            let zone = self.zone.as_deref().unwrap_or_default();
            let (field, why) = match &self.node {
                Some(node) => ("/intent/node", format!("{node} is not drained")),
                None => ("/intent/zone", format!("no node in zone `{zone}` is drained")),
            };
            let why = format!("{why}; what is drained stands in `spec.overrides.drained`");
            return Err(unfit(field, why));
        }
        let drained = drained.difference(&back).cloned().collect();
        let spec = Some(now.spec.clone().with_drained(drained));
        let terms = Terms::of(PlanKind::ChangePrimaries);
        Ok(Amendment { spec, layout: now.layout.clone(), terms, warnings: vec![] })
    }
}
