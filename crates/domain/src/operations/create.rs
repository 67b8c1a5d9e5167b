//! Create: a new deployment on nodes that are blank or may be reset.
//!
//! Non-cluster nodes started from Reeve's config files count as blank, though each starts as a
//! replica of a sibling ([`files`](crate::files)): there is no primary to accept writes
//! until one is promoted.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::{demanded_replicas, refuse_if_strict};
use super::node_fitness::{
    first_fault, lacks_for, listed_twice, mixed_versions, newest, remains, replication_login,
    resets, unusable,
};
use super::operation::{Amendment, Context, Operation, StartsFrom, about, field_of};
use super::sentinels;
use crate::model::PlanKind;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::{
    Address, FieldError, Layout, Refusal, ResetTerm, Spec, Terms, UsersTerm, Warning,
};
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::{Observation, Report, Role};
use crate::placement;

/// Make a new topology on its nodes (`POST /v1/topologies`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateIntent {
    /// Whether nodes that hold keys or remains of a cluster may be emptied.
    #[serde(default)]
    pub reset_nodes: bool,
}

impl Operation for CreateIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::Nothing
    }

    /// Gives a topology that has a spec and no members yet its first layout.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let (spec, seen) = (&context.now.spec, context.seen);
        let placed = placement::place(context.now.id, spec, spec.nodes(), None)?;
        let unwise = sentinels::unwise(None, spec);
        refuse_if_strict(spec, &unwise, "/spec/sentinels")?;
        let nodes = || spec.nodes().iter().map(|n| &n.address);
        let errors = self.lacking(spec, seen);
        if !errors.is_empty() {
            return Err(Refusal::NodesUnfit { errors, redis: first_fault(nodes(), seen) });
        }
        let mut emptied = resets(nodes().filter(|_| self.reset_nodes), seen);
        // A user who reuses these nodes knows that this ends their earlier deployment.
        emptied.values_mut().for_each(|term| term.serves = false);
        for first in placed.primaries.values() {
            let report = seen.report(first).filter(|r| waits_for_a_primary(r, seen));
            let detached = report.and_then(ResetTerm::of);
            emptied.extend(detached.map(|term| (first.clone(), term)));
        }
        let mut warnings = placed.warnings;
        warnings.extend(unwise);
        warnings.extend(mixed_versions(spec.nodes(), seen));
        warnings.extend(zones_alike(spec));
        warnings.extend(without_replicas(spec));
        warnings.extend(
            placed
                .primaries
                .values()
                .find_map(|node| demands_more_replicas(node, &placed.layout, spec, seen)),
        );
        let (primaries, resets) = (placed.primaries, emptied);
        let users = UsersTerm::Align;
        let terms = Terms { primaries, resets, users, ..Terms::of(PlanKind::Form) };
        Ok(Amendment { spec: None, layout: placed.layout, terms, warnings })
    }
}

impl CreateIntent {
    /// Every reason why the spec's nodes cannot form a deployment.
    fn lacking(&self, spec: &Spec, seen: &Observation) -> Vec<FieldError> {
        let nodes = || spec.nodes().iter().map(|n| &n.address);
        let listed: BTreeSet<&Address> = nodes().collect();
        let mut errors = Vec::new();
        for node in nodes() {
            let mut whys = unusable(node, &listed, spec.mode(), seen);
            let waits = seen.report(node).is_some_and(|r| waits_for_a_primary(r, seen));
            if whys.is_empty() && !self.reset_nodes && !waits {
                whys.extend(remains(node, seen).map(|why| {
                    format!("{why}; or set reset_nodes beside the spec, and accept the hazard flush:{node} if it holds data. To keep a deployment as it is, adopt it instead")
                }));
            }
            errors.extend(whys.into_iter().map(|why| about(node, spec, why)));
        }
        errors.extend(listed_twice(spec.nodes(), seen));
        errors.extend(replication_login(spec, seen));
        errors.extend(sentinels::unfit(None, spec, &|node| field_of(node, spec), seen));
        // Any member may become primary of its shard, so each must load what any other writes.
        for node in nodes() {
            let lacks = nodes().find_map(|other| lacks_for(node, other, seen).into_iter().next());
            errors.extend(lacks.map(|why| FieldError::new(field_of(node, spec), why)));
        }
        let newest = newest(nodes(), seen);
        let unread = nodes().filter_map(|node| Some((node, cannot_load(node, newest?, seen)?)));
        errors.extend(unread.map(|(node, why)| {
            FieldError::new(field_of(node, spec), format!("{why}: use one version for all nodes"))
        }));
        errors
    }
}

/// Warns of zone names that differ only in case or whitespace, and likely mean the same zone.
fn zones_alike(spec: &Spec) -> Option<Warning> {
    let mut zones: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for node in spec.nodes().iter().chain(spec.sentinels()) {
        let letters: String = node.zone.split_whitespace().collect();
        zones.entry(letters.to_lowercase()).or_default().insert(&node.zone);
    }
    let alike = zones.into_values().find(|names| names.len() > 1)?;
    let names: Vec<String> = alike.iter().map(|name| format!("`{name}`")).collect();
    Some(Warning::new(
        "zones_alike",
        format!("{} count as different zones: write one name for one zone", names.join(" and ")),
    ))
}

fn without_replicas(spec: &Spec) -> Option<Warning> {
    let (field, replicas) = match spec {
        Spec::Cluster(spec) => ("replicas_per_shard", spec.replicas_per_shard),
        Spec::Replication(spec) => ("replicas", spec.replicas),
        Spec::Sentinel(spec) => ("replicas", spec.replicas),
    };
    (replicas == 0).then(|| {
        Warning::new(
            "no_replica",
            format!("the loss of any node is the loss of its data: ask for {field} 1 or more, or add replicas later (add_replica)"),
        )
    })
}

/// Warns of a primary that will refuse all writes, as when it kept a setting from an earlier deployment.
fn demands_more_replicas(
    primary: &Address,
    layout: &Layout,
    spec: &Spec,
    seen: &Observation,
) -> Option<Warning> {
    let demanded = demanded_replicas(Some(primary), spec, seen)?;
    let (shard, _) =
        layout.shards().into_iter().find(|(shard, _)| shard.members.contains(primary))?;
    let why = format!(
        "{primary} has `{MIN_REPLICAS}` {demanded}, and gets fewer replicas, so it will refuse all writes: lower that in `spec.settings`"
    );
    (demanded >= shard.members.len()).then(|| Warning::new("min_replicas_unmet", why))
}

/// Whether a non-cluster node is an empty, disconnected replica of another such replica.
fn waits_for_a_primary(report: &Report, seen: &Observation) -> bool {
    let waits = |r: &Report| {
        !r.cluster_enabled
            && r.role == Role::Replica
            && r.keys == 0
            && !r.functions
            && r.replication.replicas.is_empty()
            && !r.replication.link_up
    };
    let followed = report.replication.primary.as_ref().and_then(|p| seen.report(p));
    waits(report) && followed.is_some_and(waits)
}
