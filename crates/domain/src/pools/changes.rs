//! How a topology from a pool may change.

use super::choice::Demand;
use super::order::{
    MOST_REPLICAS, read_size, setting, settings_for, shards_within, share, too_many_replicas,
};
use crate::model::size::{bytes, size};
use crate::model::{MAX_NODES, Mode, Refusal, Spec};
use crate::operations::Intent;
use crate::operations::operation::invalid;

const MAXMEMORY: &str = "maxmemory";

impl Demand {
    /// The nodes that a spec from a pool lacks.
    #[must_use]
    pub fn of(spec: &Spec) -> Self {
        let needed = match spec {
            Spec::Cluster(cluster) => cluster.needed(),
            _ => usize::from(spec.single_shard_replicas().unwrap_or(0)) + 1,
        };
        Self {
            count: needed.saturating_sub(spec.nodes().len()),
            is_cluster: spec.mode() == Mode::Cluster,
            maxmemory: maxmemory(spec),
            kept: spec.nodes().to_vec(),
        }
    }
}

fn maxmemory(spec: &Spec) -> u64 {
    spec.settings().get(MAXMEMORY).and_then(|value| bytes(value)).unwrap_or(0)
}

fn shape(spec: &Spec) -> (usize, u16) {
    match spec {
        Spec::Cluster(cluster) => (cluster.shards.into(), cluster.replicas_per_shard),
        _ => (1, spec.single_shard_replicas().unwrap_or(0)),
    }
}

/// The spec that was sent, with the shards and settings that follow from its size and purpose. `room` is the capacity
/// of the smallest node that the topology has.
pub fn changed(now: &Spec, mut new: Spec, room: u64) -> Result<Spec, Refusal> {
    if new.nodes().len() != now.nodes().len()
        || new.nodes().iter().any(|n| !now.nodes().contains(n))
    {
        return Err(invalid(
            "/spec/nodes",
            "the pool chooses the nodes: leave them as they are, or out",
        ));
    }
    let ((had_shards, had_replicas), (mut shards, replicas)) = (shape(now), shape(&new));
    if replicas > had_replicas.max(MOST_REPLICAS) {
        return Err(too_many_replicas());
    }
    if shards > had_shards {
        return Err(invalid(
            "/spec/shards",
            "raise `size`: a cluster gets the shards that it needs for that",
        ));
    }
    if shards < had_shards || replicas < had_replicas {
        return Err(invalid("/spec", "give nodes back with `remove_shard` or `remove_replica`"));
    }
    let mut settings = new.settings().clone();
    let purpose = new.purpose().unwrap_or_default();
    if purpose != now.purpose().unwrap_or_default() {
        settings.extend(settings_for(purpose));
    }
    let (before, wanted) = (now.size_in_bytes(), read_size(new.size().unwrap_or_default())?);
    if wanted != before {
        if let Spec::Cluster(cluster) = &mut new {
            shards = shards.max(shards_within(wanted, room)).min(MAX_NODES);
            cluster.shards = u16::try_from(shards).unwrap_or(u16::MAX);
        }
        let each = share(wanted, shards);
        if each > room {
            return Err(Refusal::PoolExhausted(format!(
                "its nodes hold at most {} each. For more, order another topology with this one as its `source`, and cut over",
                size(room)
            )));
        }
        // New shards relieve the others only after the setting is in force.
        let each = if shards > had_shards { each.max(maxmemory(now)) } else { each };
        settings.insert(MAXMEMORY.to_owned(), setting(each));
    }
    Ok(new.with_settings(settings))
}

/// Refuses a plan that changes what a pool decides.
pub fn refuse_foreign_change(now: &Spec, new: &Spec, intent: &Intent) -> Result<(), Refusal> {
    let at = |field: &str| match intent.new_spec() {
        Some(_) => format!("/spec/{field}"),
        None => "/intent".to_owned(),
    };
    let is_resized = now.size_in_bytes() != new.size_in_bytes();
    if now.pool() != new.pool() {
        let why = "a topology neither joins nor leaves a pool: make another with this one as its `source`";
        Err(invalid(at("pool"), why))
    } else if now.pool().is_none() {
        Ok(())
    } else if now.credentials() != new.credentials() || now.tls() != new.tls() {
        Err(invalid(at("credentials"), "the pool decides how Reeve logs in to its nodes"))
    } else if is_resized && intent.new_spec().is_none() {
        Err(invalid(at("size"), "that version has another size: change `size` in the spec first"))
    } else if !is_resized && maxmemory(now) != maxmemory(new) {
        Err(invalid(at("settings/maxmemory"), "this follows from `size`: change that instead"))
    } else {
        Ok(())
    }
}
