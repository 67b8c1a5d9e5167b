//! Drain: move primaries off a zone or node before maintenance. Members and data stay; the spec
//! records the drained nodes, so that they are avoided as primaries meanwhile.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::operation::{Amendment, Context, Operation, invalid, nodes_unfit};
use super::successor::of_drained;
use crate::model::PlanKind;
use crate::model::{Address, PrimaryChange, Refusal, ShardId, Spec, Terms, Topology, Warning};
use crate::observed::Observation;
use crate::survivability::{self, DeployedNode, Deployment, Electors, Failure, impact_of};

/// A zone or a node, one of them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DrainIntent {
    /// All nodes of the topology in this zone, spares too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 128)]
    pub zone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
}

impl Operation for DrainIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        named(self.zone.as_deref(), self.node.as_ref(), &now.spec).map(drop)
    }

    fn apart(&self, now: &Topology, _seen: &Observation) -> BTreeSet<Address> {
        named(self.zone.as_deref(), self.node.as_ref(), &now.spec).unwrap_or_default()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let named = named(self.zone.as_deref(), self.node.as_ref(), &now.spec)?;
        let drained: BTreeSet<Address> = now.spec.drained().union(&named).cloned().collect();
        let primary_changes =
            of_drained(context, &named, &drained, "/intent").map_err(nodes_unfit)?;
        // Maintenance on a zone affects its Sentinels too, also in zones that were drained before.
        let is_away = |zone: &str| {
            self.zone.is_some()
                && self::named(Some(zone), None, &now.spec)
                    .is_ok_and(|nodes| nodes.is_subset(&drained))
        };
        let sentinels = now.spec.sentinels().iter().filter(|n| is_away(&n.zone));
        let away = drained.iter().chain(sentinels.map(|n| &n.address)).cloned().collect();
        let warnings = while_away(now, &away, &primary_changes, context.seen);
        let terms = Terms { primary_changes, ..Terms::of(PlanKind::ChangePrimaries) };
        let spec = Some(now.spec.clone().with_drained(drained));
        Ok(Amendment { spec, layout: now.layout.clone(), terms, warnings })
    }
}

/// The members and spares that a request selects by zone or address.
pub fn named(
    zone: Option<&str>,
    node: Option<&Address>,
    spec: &Spec,
) -> Result<BTreeSet<Address>, Refusal> {
    match (zone, node) {
        (Some(zone), None) => {
            let there = spec.nodes().iter().filter(|n| n.zone == zone);
            let there: BTreeSet<Address> = there.map(|n| n.address.clone()).collect();
            if !there.is_empty() {
                return Ok(there);
            }
            if spec.sentinels().iter().any(|n| n.zone == zone) {
                let why = format!(
                    "zone `{zone}` has only Sentinels, so there is no primary to move: `reeve survives` shows whether the others suffice"
                );
                return Err(invalid("/intent/zone", why));
            }
            let zones: BTreeSet<&str> = spec.nodes().iter().map(|n| n.zone.as_str()).collect();
            let zones: Vec<&str> = zones.into_iter().collect();
            let why = format!(
                "no node of this topology is in zone `{zone}`; its zones are {}",
                zones.join(", ")
            );
            Err(invalid("/intent/zone", why))
        }
        (None, Some(node)) if spec.nodes().iter().any(|n| n.address == *node) => {
            Ok([node.clone()].into())
        }
        (None, Some(node)) => {
            let why = format!("{node} is no node of this topology; its nodes stand in `spec`");
            Err(invalid("/intent/node", why))
        }
        (None, None) | (Some(_), Some(_)) => {
            Err(invalid("/intent", "name either a `zone` or a `node`"))
        }
    }
}

fn deployment_after(
    wanted: &Topology,
    primary_changes: &BTreeMap<ShardId, PrimaryChange>,
    seen: &Observation,
) -> survivability::Deployment {
    let now = survivability::deployment(wanted, seen);
    primary_changes.iter().fold(now, |now, (shard, change)| now.with_primary(*shard, &change.to))
}

/// Warns of reduced redundancy while the `away` nodes are down, after the primary changes.
#[must_use]
pub fn while_away(
    wanted: &Topology,
    away: &BTreeSet<Address>,
    primary_changes: &BTreeMap<ShardId, PrimaryChange>,
    seen: &Observation,
) -> Vec<Warning> {
    let now = deployment_after(wanted, primary_changes, seen);
    let nodes = away.iter().cloned().collect();
    let gone = impact_of(&now, &Failure { nodes, ..Failure::default() });
    let mut warnings = Vec::new();
    if !gone.outcome.survived() {
        let message = format!("if all that is drained goes: {}", gone.why);
        warnings.push(Warning::new("drained_not_survived", message));
    }
    let outside = without(now, away);
    for (shard, _) in wanted.layout.shards() {
        let Some(left) = outside.shards.iter().find(|s| s.id == shard.id) else { continue };
        let replicating: Vec<&DeployedNode> = left.replicating().collect();
        let [last] = replicating.as_slice() else { continue };
        if shard.members.iter().any(|m| away.contains(m)) {
            let message = format!(
                "while the drained nodes are away, {} is the only working member of shard {}: nobody takes over from it",
                last.address, shard.index
            );
            warnings.push(Warning::new("no_replica_outside", message));
        }
    }
    let voters: &[DeployedNode] = match &outside.electors {
        Electors::Primaries => &[],
        Electors::Sentinels { answering, .. } => answering,
        // Without voters there is no majority to lose.
        Electors::Nobody { .. } => return warnings,
    };
    let parts = outside.shards.iter().flat_map(|s| &s.members).chain(voters);
    let zones: BTreeSet<&String> = parts.map(|part| &part.zone).collect();
    for zone in zones {
        let loss =
            impact_of(&outside, &Failure { zones: vec![zone.clone()], ..Failure::default() });
        if loss.voters_left < loss.voters_needed {
            let message =
                format!("while the drained nodes are away: if zone {zone} fails, {}", loss.why);
            warnings.push(Warning::new("no_majority_outside", message));
        }
    }
    warnings
}

/// Warns if, after the primary changes, losing one zone would leave a cluster too few primaries for
/// an election.
#[must_use]
pub fn crowding(
    wanted: &Topology,
    primary_changes: &BTreeMap<ShardId, PrimaryChange>,
    seen: &Observation,
) -> Option<Warning> {
    let now = deployment_after(wanted, primary_changes, seen);
    let zones: BTreeSet<&String> = wanted.spec.nodes().iter().map(|node| &node.zone).collect();
    zones.into_iter().find_map(|zone| {
        let loss = impact_of(&now, &Failure { zones: vec![zone.clone()], ..Failure::default() });
        (loss.voters_left < loss.voters_needed).then(|| {
            let message = format!("if zone {zone} fails then, {}", loss.why);
            Warning::new("primaries_together", message)
        })
    })
}

/// The deployment without these nodes. They still count toward the total of voters.
fn without(mut deployment: Deployment, away: &BTreeSet<Address>) -> Deployment {
    for shard in &mut deployment.shards {
        shard.members.retain(|m| !away.contains(&m.address));
    }
    deployment.shards.retain(|shard| !shard.members.is_empty());
    if let Electors::Sentinels { answering, .. } = &mut deployment.electors {
        answering.retain(|sentinel| !away.contains(&sentinel.address));
    }
    deployment
}
