//! Sums up how the shards of a copy stand.

use chrono::DateTime;

use super::workers::Worker;
use crate::clock;
use crate::domain::model::source::{CopyState, CopyStatus};
use crate::domain::sources::lag::Lag;

/// Keeps how far each worker has written, since the positions in the copy itself are lost when a full sync begins.
pub fn note_last_writes(status: &mut CopyStatus, workers: &[Worker]) {
    for worker in workers {
        let Some(position) = worker.standing().last_write else { continue };
        let slots = worker.shard.served();
        status.last_writes.retain(|(other, _)| *other != slots);
        status.last_writes.push((slots, position));
    }
}

/// `hindrance` is what keeps all workers from following.
pub fn update(
    status: &mut CopyStatus,
    lag: &mut Lag,
    workers: &[Worker],
    hindrance: Option<String>,
) {
    let (now, standings) = (clock::now(), workers.iter().map(Worker::standing).collect::<Vec<_>>());
    let all_follow = !workers.is_empty() && workers.iter().all(Worker::is_following);
    let is_copying = |worker: &Worker| {
        let standing = worker.standing();
        worker.is_running() && (standing.is_copying || standing.is_receiving)
    };
    status.error = status.divergence.clone().or(hindrance).or_else(|| {
        workers
            .iter()
            .filter(|worker| !worker.is_following() && !is_copying(worker))
            .find_map(|worker| worker.failure.clone())
    });
    status.is_whole =
        all_follow || (status.is_whole && !standings.iter().any(|standing| standing.is_copying));
    status.was_whole |= status.is_whole;
    if all_follow {
        status.last_writes.clear();
        status.saved.clear();
        status.lacks_safety_copy = false;
    }
    note_last_writes(status, workers);
    let state = match status.error {
        _ if status.divergence.is_some() => CopyState::Diverged,
        None if all_follow => CopyState::Following,
        None if !status.is_whole || workers.iter().any(is_copying) => CopyState::Copying,
        _ => CopyState::Interrupted,
    };
    if state == CopyState::Interrupted {
        status.error.get_or_insert_with(|| "it is connecting again".to_owned());
    }
    if std::mem::replace(&mut status.state, state) != state {
        status.since = now;
    }
    status.cross_slot.extend(standings.iter().flat_map(|standing| standing.cross_slot.clone()));
    if !workers.is_empty() {
        status.is_by_scan = standings.iter().any(|standing| standing.is_by_scan);
        status.source_keys =
            workers.iter().map(|worker| worker.shard.keys).fold(0, u64::saturating_add);
    }
    let applied: Vec<_> = standings.iter().map(|standing| standing.applied.clone()).collect();
    let behind = workers.iter().zip(&applied).filter_map(|(worker, applied)| {
        Some(worker.shard.end.offset.saturating_sub(applied.as_ref()?.offset))
    });
    status.lag_bytes = behind.fold(0, u64::saturating_add);
    let scanned_at = standings
        .iter()
        .map(|standing| standing.scanned_at)
        .min()
        .flatten()
        .and_then(DateTime::from_timestamp_millis);
    status.current_at =
        lag.reached(&applied).or(scanned_at).or(status.current_at).filter(|_| status.is_whole);
    let lacks_since = match state {
        CopyState::Following if !status.is_by_scan => lag.first_unreached().or(Some(now)),
        _ => status.current_at,
    };
    status.lag_seconds = lacks_since.map(|at| (now - at).as_seconds_f64().max(0.0));
}
