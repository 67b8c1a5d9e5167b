//! Move each primary to where the spec prefers it, for example after maintenance. The failovers are
//! graceful and run one at a time, so no write is lost. The topology does not change.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::drain::crowding;
use super::operation::{Amendment, Context, Operation, nodes_unfit};
use super::successor::{identity, known_leader, primary_change, successor_newer, why_no_hand_over};
use crate::model::PlanKind;
use crate::model::{Address, FailoverMethod, FieldError, PrimaryChange, Refusal, Terms, Warning};
use crate::observed::ShardState;
use crate::observed::successors::choice::why_cannot_take_over;
use crate::placement::preference::by_preference;

/// Make that node the primary of each shard which `placement.primaries` prefers; without that, the first of its
/// members in `layout`. Where all is so already, nothing happens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
pub struct MovePrimariesIntent {}

impl Operation for MovePrimariesIntent {
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let (now, seen) = (context.now, context.seen);
        let mut terms = Terms::of(PlanKind::ChangePrimaries);
        let (mut warnings, mut errors) = (Vec::new(), Vec::new());
        // A cluster shard without slots has nothing to hand over.
        let serves = |shard: &&ShardState| !context.is_cluster() || !shard.slots.is_empty();
        for shard in context.shards.iter().filter(serves) {
            match preferred(shard, context, &mut warnings) {
                Ok(None) => {}
                Ok(Some(change)) => {
                    let from = super::successor::incumbent(&change.from, seen);
                    warnings.extend(successor_newer(&from, &change.to, seen));
                    terms.primary_changes.insert(shard.shard.id, change);
                }
                Err(why) => errors.push(FieldError::new("/intent", why)),
            }
        }
        if !errors.is_empty() {
            return Err(nodes_unfit(errors));
        }
        if context.is_cluster() && !terms.primary_changes.is_empty() {
            warnings.extend(crowding(now, &terms.primary_changes, seen));
        }
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }
}

/// The failover to the shard's most preferred eligible node, unless that is already primary.
fn preferred(
    shard: &ShardState,
    context: &Context,
    warnings: &mut Vec<Warning>,
) -> Result<Option<PrimaryChange>, String> {
    let (spec, seen, method) = (&context.now.spec, context.seen, FailoverMethod::Graceful);
    let from = known_leader(shard, seen)?;
    let drained: &BTreeSet<Address> = spec.drained();
    let ordered = by_preference(&shard.shard.members, spec);
    for to in ordered.into_iter().filter(|node| !drained.contains(*node)) {
        if *to == from.node {
            return Ok(None);
        }
        if let Some(why) = why_cannot_take_over(to, &from.node, &identity(&from), method, seen) {
            let message = format!(
                "{to} is preferred as primary of shard {} and cannot take over: it {why}",
                shard.shard.index
            );
            warnings.push(Warning::new("preferred_unfit", message));
            continue;
        }
        return match why_no_hand_over(shard, &from, to, spec, seen) {
            Some(why) => Err(why),
            None => Ok(Some(primary_change(&from, to.clone(), method, seen))),
        };
    }
    Ok(None)
}
