//! What steps that change a primary have in common: what they can cost, and the mark that they leave on
//! the old primary.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, new_mark, not_yet};
use crate::losses::{Discard, PlannedLoss};
use crate::model::{Address, FailoverMethod, Hazard, HazardKind, ShardId};
use crate::observed::ledger::data_copy::DataCopy;
use crate::observed::moved_names::copies_former_server;
use crate::observed::replicas::candidates::{LAG_AT_MOST, why_cannot_stand_in, why_never_promoted};
use crate::observed::single_shard::is_emptied;
use crate::observed::{DeposedMark, Mark, MarkKind, Observation, Report};

/// The hazard of a change of primary: a write pause or, if forced, the loss of unreplicated writes.
pub(crate) fn hazards(
    step: &dyn Action,
    from: &Address,
    method: FailoverMethod,
    why: String,
    expected_ms: Option<u64>,
) -> Vec<Hazard> {
    if method.is_forced() {
        return vec![PlannedLoss::ForcedFailover { from, how: why }.hazard(step.key())];
    }
    let (id, kind) = (format!("write_pause:{from}"), HazardKind::WritePause);
    vec![Hazard { id, kind, step: step.key(), why, expected_ms }]
}

/// What a change of primary can discard besides unreplicated writes. A graceful one waits for a successor that fits.
pub(crate) fn discards<'a>(
    from: &'a Address,
    to: &'a Address,
    method: FailoverMethod,
) -> Vec<Discard<'a>> {
    match method.is_forced() {
        true => {
            vec![Discard::Promote { node: to, from }, Discard::Depose { node: from, successor: to }]
        }
        false => vec![Discard::Demote { node: from }],
    }
}

/// What a successor lacks that its primary has, as far as that needs consent. That is mostly so in a rolling restart: a
/// node that starts from a fresh config file has lost what was set while it ran, and the primary is the last one to
/// have it. Each text is a whole sentence.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shortfalls {
    pub for_clients: Option<String>,
    pub on_disk: Option<String>,
}

impl Shortfalls {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Whether a hazard came from here. It may have been mended since, and a resumed plan asks again if not.
    #[must_use]
    pub fn gave_rise_to(hazard: &Hazard) -> bool {
        let kind = hazard.step.split(':').next().unwrap_or_default();
        ["fail_over", "hand_over", "switch_over"].contains(&kind)
            && ["outage:", "persistence:"].iter().any(|start| hazard.id.starts_with(start))
    }

    pub(crate) fn hazards(&self, step: &dyn Action, to: &Address) -> Vec<Hazard> {
        let all = [
            ("outage", HazardKind::Outage, &self.for_clients),
            ("persistence", HazardKind::RedundancyLoss, &self.on_disk),
        ];
        let hazard = |(id, kind, why): (&str, _, &Option<String>)| {
            Some(step.hazard(format!("{id}:{to}"), kind, why.clone()?))
        };
        all.into_iter().filter_map(hazard).collect()
    }
}

/// Waits until a replica could take over from its living primary after a short pause of writes.
pub(crate) fn await_fit_successor(
    (to, replica): (&Address, &Report),
    (from, primary): (&Address, &Report),
    seen: &Observation,
) -> Check {
    let lag = replica.bytes_behind(primary);
    if replica.replication.sync_in_progress || !replica.replication.link_up {
        not_yet(to, format!("{to} does not replicate from {from} yet"))
    } else if copies_former_server(to, from, seen) {
        not_yet(to, format!("{to} replicates another server than {from} leads to now"))
    } else if lag > LAG_AT_MOST {
        not_yet(to, format!("{to} is {lag} bytes behind {from}"))
    } else if let Some(why) =
        why_never_promoted(replica).or_else(|| why_cannot_stand_in(replica, primary))
    {
        not_yet(to, format!("{to} {why}"))
    } else {
        Ok(Readiness::Ready)
    }
}

/// Whether a mark on `from` names `to` as its successor.
pub(crate) fn is_deposed_by(from: &Address, to: &Address, seen: &Observation) -> bool {
    let mut deposed = seen.deposed_marks(from);
    deposed.any(|mark| mark.successor == *to)
}

/// The mark that `to` takes over from `from`, unless `from` already has it.
pub(crate) fn deposed_mark(
    shard: ShardId,
    from: &Address,
    to: &Address,
    method: FailoverMethod,
    seen: &Observation,
) -> Option<Mark> {
    // A graceful attempt's mark is not enough: it is dropped if the primary returns without having
    // stepped down.
    let needs_force = method.is_forced() && seen.report(from).is_none();
    let mut marks = seen.deposed_marks(from);
    if marks.any(|mark| mark.successor == *to && (mark.forced || !needs_force)) {
        return None;
    }
    let history = seen.report(to).map(|r| &r.replication);
    let before_silence = || seen.sighting(from).silence()?.led_with.as_deref().cloned();
    let held = seen.report(from).map(DataCopy::of).or_else(before_silence);
    let last_replid = held.as_ref().and_then(|held| held.replid.clone());
    let last_keys = held.as_ref().map(|held| held.keys);
    let replicas = held.into_iter().flat_map(|held| held.replicas);
    let mark = DeposedMark {
        shard,
        successor: to.clone(),
        run_id: seen.report(from).map(|r| r.run_id.clone()).unwrap_or_default(),
        replid: history.map(|h| h.replid.clone()).unwrap_or_default(),
        offset: history.map_or(0, |h| h.offset),
        last_run_id: before_silence().map(|held| held.run_id),
        last_seen_at: seen.sighting(from).silence().map(|it| it.reported_at.unwrap_or(it.since)),
        last_replid,
        last_keys,
        successor_keys: seen.report(to).map(|r| r.keys),
        successor_run_id: seen.report(to).map(|r| r.run_id.clone()),
        from_backup: false,
        served_alone: false,
        successor_emptied: false,
        forced: method.is_forced(),
        outside_replicas: replicas.filter(|node| !seen.nodes.contains_key(node)).collect(),
    };
    new_mark(from, MarkKind::Deposed(mark), seen)
}

/// Blocks a forced failover from an emptied primary if the successor has since synced from it: the
/// plan would succeed, and the data loss would no longer be reported.
pub(crate) fn refuse_empty_copy(from: &Address, to: &Address, seen: &Observation) -> Check {
    let reports = seen.report(from).zip(seen.report(to));
    let has_copied =
        reports.is_some_and(|(from, to)| from.replication.replid == to.replication.replid);
    if !(has_copied && is_emptied(from, seen)) {
        return Ok(Readiness::Ready);
    }
    blocked(
        to,
        "full_sync",
        format!("{to} has synced from {from}, which was started anew without its keys"),
        "Follow the finding emptied_primary: another replica may still have the keys, or a file. To change the primary all the same, use method graceful.",
    )
}
