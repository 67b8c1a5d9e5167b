//! Why a topology is in its phase, in one sentence for people.

use super::cluster;
use super::kept_out::is_closed_by_restore;
use super::observation::Observation;
use super::shard_state::{ReplicaState, ReplicaStatus, ShardState};
use super::sighting::Sighting;
use super::topology_state::{Phase, is_unwatched, misled_sentinel};
use crate::model::node::Address;
use crate::model::slot::SlotSet;
use crate::model::topology::Layout;

/// The most important reason; `None` if all is well.
#[must_use]
pub fn phase_reason(
    phase: Phase,
    layout: &Layout,
    shards: &[ShardState],
    seen: &Observation,
) -> Option<String> {
    match phase {
        Phase::Steady => None,
        Phase::Deleting => Some("It is being dissolved, so Reeve names no primary and replaces none. To keep what is left, revert to the version before.".to_owned()),
        Phase::Creating => Some("The plan that makes it has not succeeded yet.".to_owned()),
        Phase::Changing => Some("A plan is running or paused.".to_owned()),
        Phase::Unknown => Some(unseen(layout, seen)),
        Phase::Down if is_closed_by_restore(shards, seen) => Some("A restore is not complete, so applications are kept out.".to_owned()),
        Phase::Down | Phase::Degraded => {
            // Healthy shards answer `CLUSTERDOWN` because of another one, which is to be named.
            let is_cause =
                |state: &&ShardState| state.service.error.as_deref() != Some("CLUSTERDOWN");
            let of_service = || shards.iter().filter(is_cause).chain(shards).find_map(of_shard);
            // If every shard serves, slots without an owner are the cause, not a replica that is down besides.
            let lacks_slots = phase == Phase::Down
                && layout.single_shard().is_none()
                && cluster::served(seen) != SlotSet::all();
            let of_nodes = || of_node(layout, shards, seen).filter(|_| !lacks_slots);
            let reason = of_service().or_else(of_nodes);
            Some(
                reason.unwrap_or_else(|| "Some slots have no primary that serves them.".to_owned()),
            )
        }
    }
}

/// Why nothing is known of its nodes.
fn unseen(layout: &Layout, seen: &Observation) -> String {
    let nodes = layout.members().into_iter();
    let mut silences = nodes.filter_map(|node| Some((node, seen.sighting(node).silence()?)));
    match silences.find(|(_, silence)| silence.is_answer()) {
        Some((node, silence)) => format!("{node} answers with an error ({}).", silence.answer()),
        None if seen.nodes.is_empty() => {
            "Reeve has not looked at its nodes lately: see its log.".to_owned()
        }
        None => "None of its nodes has answered.".to_owned(),
    }
}

fn of_shard(state: &ShardState) -> Option<String> {
    let reason = state.service.reason.as_ref()?;
    Some(format!("Shard {}: {reason}.", state.shard.index))
}

fn of_node(layout: &Layout, shards: &[ShardState], seen: &Observation) -> Option<String> {
    let silent = |node: &Address| match seen.sighting(node) {
        Sighting::Seen(_) => None,
        Sighting::Silent(silence) => Some(format!("{node} {}.", silence.described())),
        Sighting::Unknown => Some(format!("{node} was not seen yet.")),
    };
    let mut nodes = layout.members().into_iter().chain(layout.sentinels());
    let replicas = || shards.iter().flat_map(|state| &state.replicas);
    let misled = || {
        let (sentinel, named) = misled_sentinel(shards, seen)?;
        Some(format!("The Sentinel {sentinel} sends clients to {named}, which is not the primary."))
    };
    let unwatched = || {
        is_unwatched(layout, seen)
            .then(|| "No Sentinel watches it and reaches its primary.".to_owned())
    };
    // What keeps clients from the primary comes before what only weakens the shard.
    misled()
        .or_else(unwatched)
        .or_else(|| nodes.find_map(silent))
        .or_else(|| replicas().find_map(of_replica))
}

fn of_replica(replica: &ReplicaStatus) -> Option<String> {
    let is = match replica.state {
        ReplicaState::Online | ReplicaState::Silent | ReplicaState::Unknown => return None,
        ReplicaState::Syncing => "takes a full sync of its primary's data",
        ReplicaState::LinkDown => "does not reach its primary",
        ReplicaState::Chained => "follows another replica",
        ReplicaState::Detached => "does not follow the primary of its shard",
        ReplicaState::Loading => "loads its data",
    };
    Some(format!("{} {is}.", replica.address))
}
