//! Incidents: the events of one failover, outage or split brain, combined into one record with a
//! beginning and an end.

use std::collections::BTreeMap;

use chrono::{DateTime, TimeDelta, Utc};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::decisions::case_file::Verdict;
use super::model::BackupId;
use super::model::event::{Event, EventType, is_of_type};
use super::model::id::ShardId;
use super::model::node::Address;
use super::model::text::count;
use super::observed::failovers::events::{
    Downtime, FailoverCause, FailoverCompleted, FailoverDetected, FailoverFailed, FailoverStarted,
    FailureReason,
};
use super::observed::ledger::vanished_keys::DataDeleted;
use super::observed::replicas::divergence::BYTES_WITHOUT_WRITES;
use super::observed::single_shard::RivalPrimary;

/// Patterns of the event types that incidents are built from.
pub const TYPES: [&str; 5] =
    ["failover.*", "split_brain.*", "slots.*", "data.*", "topology.deleted"];

/// The causes of incidents that are no change of primary.
const OUTAGE: &str = "outage";
const SPLIT_BRAIN: &str = "split_brain";
const DELETION: &str = "deletion";

/// Shards that are flushed within this time are one incident.
const ONE_DELETION: TimeDelta = TimeDelta::minutes(1);
/// While Reeve watches, the bounds of a downtime are a look or two apart.
const WATCHED_WITHIN_MS: u64 = 5000;

const TWO_PRIMARIES: &str = "two nodes acted as primary";
const ONE_PRIMARY: &str = "one primary is left";

/// The full names of the event types that match `TYPES`.
#[must_use]
pub fn event_types() -> Vec<String> {
    let is_one = |kind: &&str| TYPES.iter().any(|family| is_of_type(kind, family));
    EventType::ALL.iter().map(|kind| kind.as_str()).filter(is_one).map(str::to_owned).collect()
}

/// One failover, outage, split brain or mass deletion.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
#[schema(as = IncidentParts)]
pub struct Incident {
    /// The id of its first event.
    pub id: i64,
    pub topology: String,
    pub shards: Vec<ShardId>,
    /// `planned` (a plan replaced the primary), `election` (a failed one was replaced), `external` (or a healthy one),
    /// `outage` (nobody served), `split_brain` (two primaries took writes), `deletion` (most keys were deleted at once), or null while it is not known.
    pub cause: Option<String>,
    /// Whether Reeve decided on the failover by itself; left out if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub automatic: bool,
    /// Whether Reeve did not watch. It then happened at some time between `began_at` and `ended_at`; left out if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unwatched: bool,
    pub began_at: DateTime<Utc>,
    /// Null while it lasts.
    pub ended_at: Option<DateTime<Utc>>,
    /// For how long nobody took writes; null where nobody can tell.
    pub unavailable_ms: Option<Downtime>,
    pub lost: Option<Losses>,
    pub old_primary: Option<Address>,
    pub new_primary: Option<Address>,
    /// What happened, in order.
    pub what_happened: Vec<Happening>,
    /// Whether the old primary was seen to fail, which it is not in a graceful failover.
    #[serde(skip)]
    has_failed: bool,
}

/// What is lost, as far as it is known.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, ToSchema)]
pub struct Losses {
    /// Of the replication stream.
    pub bytes: Option<u64>,
    /// For how long writes were taken that may be lost.
    pub seconds: Option<u64>,
    pub keys: Option<u64>,
    /// The exact number of writes, where they were salvaged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commands: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Happening {
    pub at: DateTime<Utc>,
    pub text: String,
    /// The event that tells of it.
    pub event: i64,
}

/// The shards that an event concerns; several event types have these fields.
#[derive(Deserialize)]
struct Place {
    shard: Option<ShardId>,
    #[serde(default)]
    shards: Vec<ShardId>,
}

/// The fields of a failover's first event that show when the old primary last served.
#[derive(Deserialize)]
struct Beginning {
    shard: ShardId,
    last_seen_at: Option<DateTime<Utc>>,
    started_at: Option<DateTime<Utc>>,
    detected_at: DateTime<Utc>,
}

/// The relevant fields of `failover.writes_lost`.
#[derive(Deserialize)]
struct WritesLost {
    shard: ShardId,
    node: Address,
    keys: u64,
    possibly_lost: UniqueWrites,
}

/// Data that only the former primary has.
#[derive(Deserialize)]
struct UniqueWrites {
    bytes: Option<u64>,
}

/// The relevant fields of `failover.suppressed`.
#[derive(Deserialize)]
struct Suppressed {
    shard: ShardId,
    verdict: Verdict,
    why: String,
}

/// Builds incidents from events in journal order. Returns the newest incident first.
#[must_use]
pub fn incidents(events: &[Event]) -> Vec<Incident> {
    let mut all: BTreeMap<String, Incident> = BTreeMap::new();
    for event in events {
        note(&mut all, event);
    }
    // Primaries that fail together have a failover each, and the outage of their slots tells nothing more.
    let is_echo = |one: &&Incident| {
        let has_failover = |shard| all.values().any(|other| one.is_during(other, shard));
        one.old_primary.is_none()
            && one.cause.as_deref() == Some(OUTAGE)
            && !one.shards.is_empty()
            && one.shards.iter().all(has_failover)
    };
    let mut all: Vec<Incident> = all.values().filter(|one| !is_echo(one)).cloned().collect();
    all.sort_by_key(|incident| std::cmp::Reverse(incident.id));
    all
}

fn note(all: &mut BTreeMap<String, Incident>, event: &Event) {
    let topology = event.topology.clone().unwrap_or_default();
    let failover = event.data.get("failover").and_then(Value::as_str);
    let of = |kind: &str| format!("{topology}|{kind}|{}", event.id);
    match EventType::parse(&event.kind) {
        Some(EventType::FailoverDetected) => {
            let Some(said) = read::<FailoverDetected>(event) else { return };
            let text =
                format!("Reeve noticed that {} had stopped serving as primary", said.old_primary);
            let incident = entry(all, failover, event, text);
            // The end of a long outage is announced as a failover of its own, but nothing new was noticed.
            if std::mem::replace(&mut incident.has_failed, true) {
                incident.what_happened.pop();
            }
            incident.shards = vec![said.shard];
            incident.began_at =
                said.last_seen_at.unwrap_or(said.detected_at.min(incident.began_at));
            incident.old_primary = Some(said.old_primary);
        }
        Some(EventType::FailoverStarted) => {
            let Some(said) = read::<FailoverStarted>(event) else { return };
            let text = format!("another node was to take over from {}", said.old_primary);
            let incident = entry(all, failover, event, text);
            incident.shards = vec![said.shard];
            incident.began_at = incident.began_at.min(said.started_at);
            (incident.cause, incident.old_primary) =
                (Some(said.cause.as_str().to_owned()), Some(said.old_primary));
        }
        Some(EventType::FailoverCompleted) => {
            let Some(said) = read::<FailoverCompleted>(event) else { return };
            let text = format!("{} took over from {}", said.new_primary, said.old_primary);
            let incident = entry(all, failover, event, text);
            incident.shards = vec![said.shard];
            (incident.cause, incident.automatic) =
                (Some(said.cause.as_str().to_owned()), said.automatic);
            (incident.ended_at, incident.unavailable_ms) =
                (Some(said.completed_at), said.unavailable_ms);
            incident.cover_downtime();
            if let Some(told) = said.possibly_lost.filter(|told| told.bytes > 0 || told.seconds > 0)
            {
                let lost = incident.lost.get_or_insert_default();
                lost.bytes = lost.bytes.max(Some(told.bytes));
                lost.seconds = lost.seconds.max(Some(told.seconds).filter(|seconds| *seconds > 0));
            }
            if let Some(keys) = said.missing_keys {
                incident.lost.get_or_insert_default().keys = Some(keys);
            }
            (incident.old_primary, incident.new_primary) =
                (Some(said.old_primary), Some(said.new_primary));
        }
        Some(EventType::FailoverFailed) => {
            let Some(said) = read::<FailoverFailed>(event) else { return };
            let text = match (said.missing_keys, said.reason) {
                (Some(keys), _) => {
                    format!(
                        "{} serves again, with {keys} fewer",
                        said.old_primary,
                        keys = count(keys, "key")
                    )
                }
                (None, FailureReason::NoSuccessor) => {
                    format!("nobody took over from {}", said.old_primary)
                }
                (None, FailureReason::GivenUp) => {
                    format!("the failover from {} was given up", said.old_primary)
                }
                (None, FailureReason::PrimaryReturned) => {
                    format!("{} serves again, and nobody took over", said.old_primary)
                }
            };
            let incident = entry(all, failover, event, text);
            incident.shards = vec![said.shard];
            let is_called_off = said.reason == FailureReason::GivenUp
                && !incident.has_failed
                && said.unavailable_ms.is_none()
                && incident.cause.as_deref() == Some(FailoverCause::Planned.as_str());
            if !is_called_off {
                incident.cause = Some(OUTAGE.to_owned());
            }
            // The outage lasts as long as no node serves the shard.
            incident.ended_at =
                (said.reason != FailureReason::NoSuccessor).then_some(said.failed_at);
            incident.unavailable_ms = said.unavailable_ms;
            incident.cover_downtime();
            if let Some(keys) = said.missing_keys.filter(|keys| *keys > 0) {
                incident.lost.get_or_insert_default().keys = Some(keys);
            }
            incident.old_primary = Some(said.old_primary);
        }
        Some(EventType::FailoverSuppressed) => {
            let Some(said) = read::<Suppressed>(event) else { return };
            let of_shard = |incident: &&mut Incident| {
                incident.topology == topology
                    && incident.shards.contains(&said.shard)
                    && incident.ended_at.is_none()
            };
            let latest = all.values_mut().filter(of_shard).max_by_key(|incident| incident.id);
            let text = match said.verdict {
                Verdict::WouldAct => {
                    format!("with `failover.mode: auto` Reeve would have acted: {}", said.why)
                }
                Verdict::Acted | Verdict::Refused => format!("Reeve promoted nobody: {}", said.why),
            };
            latest.into_iter().for_each(|incident| incident.add(event, text.clone()));
        }
        Some(EventType::FailoverWritesLost) => {
            let Some(said) = read::<WritesLost>(event) else { return };
            came_back(all, &said, event);
        }
        Some(EventType::SplitBrainDetected) => {
            begin(all, of("split"), event, SPLIT_BRAIN, TWO_PRIMARIES);
        }
        Some(EventType::SplitBrainResolved) => end_split_brain(all, event),
        Some(EventType::SlotsUncovered) => {
            begin(all, of("outage"), event, OUTAGE, "a shard had no primary");
        }
        Some(EventType::SlotsCovered) => {
            end(all, Some(OUTAGE), event, "all shards have a primary");
        }
        Some(EventType::DataDeleted) => note_deletion(all, of("deletion"), event),
        Some(EventType::DataSalvaged) => note_salvage(all, event),
        Some(EventType::TopologyDeleted) => {
            end(all, None, event, "the topology was deleted, so Reeve did not see how this ended");
        }
        Some(_) | None => {}
    }
}

/// What `data.salvaged` says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Salvaged {
    /// The former primary.
    pub node: Address,
    /// How many writes it had that its successor lacks.
    pub commands: u64,
    pub backup: BackupId,
}

fn note_salvage(all: &mut BTreeMap<String, Incident>, event: &Event) {
    let Some(Salvaged { node, commands, backup }) = read(event) else { return };
    let is_its = |it: &&mut Incident| {
        event.topology.as_ref() == Some(&it.topology) && it.old_primary.as_ref() == Some(&node)
    };
    let Some(incident) = all.values_mut().filter(is_its).max_by_key(|it| it.id) else { return };
    incident.lost.get_or_insert_default().commands = Some(commands);
    incident.add(
        event,
        format!(
            "{node} had {} that nobody else has, which the backup {backup} keeps",
            count(commands, "write")
        ),
    );
}

fn note_deletion(all: &mut BTreeMap<String, Incident>, key: String, event: &Event) {
    let Some(said) = read::<DataDeleted>(event) else { return };
    let goes_on = |(_, other): &(&String, &Incident)| {
        other.cause.as_deref() == Some(DELETION)
            && event.topology.as_ref() == Some(&other.topology)
            && said.noticed_at - other.began_at < ONE_DELETION
    };
    let key = all.iter().find(goes_on).map_or(key, |(key, _)| key.clone());
    let incident = all.entry(key).or_insert_with(|| Incident::begin(event));
    incident.cause = Some(DELETION.to_owned());
    incident.began_at = incident.began_at.min(said.noticed_at);
    incident.ended_at = Some(said.noticed_at.max(incident.began_at));
    if !incident.shards.contains(&said.shard) {
        incident.shards.push(said.shard);
    }
    let keys = incident.lost.get_or_insert_default().keys.get_or_insert(0);
    *keys = keys.saturating_add(said.keys_before.saturating_sub(said.keys_after));
    let before = count(said.keys_before, "key");
    incident.add(event, format!("{} went from {before} to {} at once", said.node, said.keys_after));
}

/// Records what data a former primary came back with.
fn came_back(all: &mut BTreeMap<String, Incident>, said: &WritesLost, event: &Event) {
    let WritesLost { node, keys, possibly_lost: UniqueWrites { bytes }, .. } = said;
    // Format 2 has this event for nodes that had nothing of their own, too.
    let has_nothing = bytes.map_or(*keys == 0, |bytes| bytes == 0);
    let of_shard = |incident: &Incident| {
        event.topology.as_ref() == Some(&incident.topology) && incident.shards.contains(&said.shard)
    };
    if has_nothing {
        let latest =
            all.values().filter(|incident| of_shard(incident)).map(|incident| incident.id).max();
        all.retain(|_, incident| {
            Some(incident.id) != latest || incident.cause.as_deref() != Some(SPLIT_BRAIN)
        });
    }
    let Some(incident) =
        all.values_mut().filter(|incident| of_shard(incident)).max_by_key(|incident| incident.id)
    else {
        return;
    };

    let text = match bytes {
        Some(0) => format!("{node} came back with nothing that the others lack"),
        None if has_nothing => format!("{node} came back without keys"),
        Some(bytes) => {
            let lost = incident.lost.get_or_insert_default();
            lost.bytes = lost.bytes.max(Some(*bytes));
            format!("{node} had taken writes that nobody else has")
        }
        None => format!(
            "{node} came back with {keys}, and nobody can tell whether the others have all of them",
            keys = count(keys, "key")
        ),
    };
    incident.add(event, text);
}

/// Adds the event to its failover's incident, creating that if needed. A failover that follows one
/// which found no successor in time continues that outage.
fn entry<'a>(
    all: &'a mut BTreeMap<String, Incident>,
    failover: Option<&str>,
    event: &Event,
    text: String,
) -> &'a mut Incident {
    let key = failover.unwrap_or_default().to_owned();
    if !all.contains_key(&key)
        && let Some(outage) = take_outage(all, event)
    {
        all.insert(key.clone(), outage);
    }
    let incident = all.entry(key).or_insert_with(|| Incident::begin(event));
    incident.add(event, text);
    incident
}

/// Removes and returns the outage that this first event of a failover continues. If the event shows that the primary
/// has served since an open outage, its return went unnoticed, and the outage is closed at that time instead.
fn take_outage(all: &mut BTreeMap<String, Incident>, event: &Event) -> Option<Incident> {
    let Beginning { shard, last_seen_at, started_at, detected_at } = read(event)?;
    let served_at = last_seen_at.or(started_at);
    // Slots may be seen to be covered again before the end of the failover is reported.
    let has_just_ended = |outage: &Incident, ended: DateTime<Utc>| {
        served_at.unwrap_or(detected_at) < outage.began_at + (ended - outage.began_at) / 2
    };
    let outages = all.iter_mut().filter(|(_, incident)| {
        incident.ended_at.is_none_or(|ended| has_just_ended(incident, ended))
            // Slots are seen to be uncovered a few looks before the primary counts as down.
            && (incident.old_primary.is_some() || incident.shards.len() == 1)
            && incident.cause.as_deref() == Some(OUTAGE)
            && event.topology.as_ref() == Some(&incident.topology)
            && incident.shards.contains(&shard)
    });
    let (key, outage) = outages.max_by_key(|(_, outage)| outage.id)?;
    let given_up_at = outage.what_happened.last()?.at;
    outage.ended_at = served_at.filter(|served_at| *served_at > given_up_at);
    let key = outage.ended_at.is_none().then(|| key.clone())?;
    all.remove(&key)
}

/// Opens an incident that has one opening and one closing event. For shards that already have an open
/// incident, such as a failover, the event is added there instead.
fn begin(
    all: &mut BTreeMap<String, Incident>,
    key: String,
    event: &Event,
    cause: &str,
    text: &str,
) {
    let place: Option<Place> = read(event);
    let shards = place.map_or(vec![], |p| p.shards.into_iter().chain(p.shard).collect::<Vec<_>>());
    let mut others = shards.clone();
    let is_open = |incident: &&mut Incident| {
        event.topology.as_ref() == Some(&incident.topology) && incident.ended_at.is_none()
    };
    for incident in all.values_mut().filter(is_open) {
        if incident.shards.iter().any(|shard| others.contains(shard)) {
            // An outage that spreads is announced again, with the shards that were down already.
            if cause != OUTAGE || incident.what_happened.iter().all(|told| told.text != text) {
                incident.add(event, text.to_owned());
            }
            others.retain(|shard| !incident.shards.contains(shard));
        }
    }
    if shards.is_empty() || !others.is_empty() {
        let mut incident = Incident::begin(event);
        (incident.shards, incident.cause) = (others, Some(cause.to_owned()));
        incident.add(event, text.to_owned());
        all.insert(key, incident);
    }
}

/// Ends the topology's open incidents that have this cause, or all of them.
fn end(all: &mut BTreeMap<String, Incident>, cause: Option<&str>, event: &Event, text: &str) {
    for incident in all.values_mut() {
        let is_meant = event.topology.as_ref() == Some(&incident.topology)
            && incident.ended_at.is_none()
            && (cause.is_none() || incident.cause.as_deref() == cause);
        if is_meant {
            incident.ended_at = Some(event.at);
            incident.add(event, text.to_owned());
        }
    }
}

/// Ends a split brain and records for how long two nodes took writes. It may be an incident of its
/// own, or have begun within a failover or an outage.
fn end_split_brain(all: &mut BTreeMap<String, Incident>, event: &Event) {
    end(all, Some(SPLIT_BRAIN), event, ONE_PRIMARY);
    let of_topology =
        |incident: &&mut Incident| event.topology.as_ref() == Some(&incident.topology);
    let began = |incident: &Incident| {
        let earlier = incident.what_happened.iter().filter(|told| told.event != event.id);
        let last =
            earlier.rev().find(|told| [TWO_PRIMARIES, ONE_PRIMARY].contains(&&*told.text))?;
        (last.text == TWO_PRIMARIES).then_some(last.at)
    };
    let splits = all.values_mut().filter(of_topology);
    let splits = splits.filter_map(|incident| Some((began(incident)?, incident)));
    let Some((began_at, split)) = splits.max_by_key(|(began_at, _)| *began_at) else { return };
    let rivals = Vec::<RivalPrimary>::deserialize(&event.data["claims"]).unwrap_or_default();
    // A second primary that took no write has harmed nobody, and must not hide the failover before it.
    if matches!(&rivals[..], [one, other] if one.was_idle_beside(other) || other.was_idle_beside(one))
    {
        let is_of_this_split = |told: &Happening| {
            told.at >= began_at && [TWO_PRIMARIES, ONE_PRIMARY].contains(&&*told.text)
        };
        split.what_happened.retain(|told| !is_of_this_split(told));
        return all.retain(|_, incident| !incident.what_happened.is_empty());
    }
    if split.what_happened.last().is_none_or(|told| told.event != event.id) {
        split.add(event, ONE_PRIMARY.to_owned());
    }
    // The split brain began up to one look before it was detected.
    let lasted = u64::try_from((event.at - began_at).num_milliseconds()).unwrap_or(0);
    let lost = split.lost.get_or_insert_default();
    lost.seconds = lost.seconds.max(Some(lasted.div_ceil(1000) + 1));
    // A failover during the split brain shows as the newest incident, and has the same losses.
    let (id, lost) = (split.id, *lost);
    for later in all.values_mut().filter(of_topology).filter(|other| other.id > id) {
        let own = later.lost.get_or_insert(lost);
        own.seconds = own.seconds.max(lost.seconds);
    }
    let failovers = all.values_mut().filter(of_topology).filter(|one| one.new_primary.is_some());
    if let Some(failover) = failovers.max_by_key(|failover| failover.id) {
        add_late_writes(failover, &rivals, lost.seconds.unwrap_or(1));
    }
}

/// Adds what a failover's old primary took in the `seconds` for which it ran beside the new one.
fn add_late_writes(failover: &mut Incident, rivals: &[RivalPrimary], seconds: u64) {
    let rival = |node: Option<&Address>| rivals.iter().find(|rival| Some(&rival.node) == node);
    let (old, new) = (rival(failover.old_primary.as_ref()), rival(failover.new_primary.as_ref()));
    let Some((old, new)) = old.zip(new) else { return };
    let fork = new.before.as_ref().filter(|fork| fork.replid == old.replid);
    let bytes = fork.map_or(0, |fork| old.offset.saturating_sub(fork.offset));
    if bytes > BYTES_WITHOUT_WRITES.saturating_mul(seconds) {
        let lost = failover.lost.get_or_insert_default();
        lost.bytes = lost.bytes.max(Some(bytes));
        lost.seconds = lost.seconds.max(Some(seconds));
        lost.keys = lost.keys.max(old.keys.checked_sub(new.keys).filter(|keys| *keys > 0));
    }
}

fn read<T: DeserializeOwned>(event: &Event) -> Option<T> {
    T::deserialize(&event.data).ok()
}

impl Incident {
    /// Whether this one began during `failover`, and that is one of `shard`.
    fn is_during(&self, failover: &Self, shard: &ShardId) -> bool {
        failover.old_primary.is_some()
            && failover.topology == self.topology
            && failover.shards.contains(shard)
            && failover.began_at <= self.began_at
            && failover.ended_at.is_none_or(|ended| ended >= self.began_at)
    }

    /// Backdates the start to cover the downtime. If all nodes were unreachable, or Reeve did not run, the first event is
    /// written only when a node answers again.
    fn cover_downtime(&mut self) {
        let Some((ended, Downtime { at_least, at_most })) = self.ended_at.zip(self.unavailable_ms)
        else {
            return;
        };
        self.unwatched = at_most.saturating_sub(at_least) > WATCHED_WITHIN_MS;
        let lasted = i64::try_from(if self.unwatched { at_most } else { at_least }).ok();
        let began = lasted
            .and_then(TimeDelta::try_milliseconds)
            .and_then(|lasted| ended.checked_sub_signed(lasted));
        self.began_at = began.map_or(self.began_at, |began| began.min(self.began_at));
    }

    fn begin(event: &Event) -> Self {
        Self {
            id: event.id,
            topology: event.topology.clone().unwrap_or_default(),
            shards: vec![],
            cause: None,
            automatic: false,
            unwatched: false,
            began_at: event.at,
            ended_at: None,
            unavailable_ms: None,
            lost: None,
            old_primary: None,
            new_primary: None,
            what_happened: vec![],
            has_failed: false,
        }
    }

    fn add(&mut self, event: &Event, text: String) {
        self.what_happened.push(Happening { at: event.at, text, event: event.id });
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use uuid::Uuid;

    use super::*;

    const TIME: &str = "2026-01-01T00:00:00Z";

    fn event(id: i64, kind: &str, data: Value) -> Event {
        let at = TIME.parse().unwrap();
        let topology = Some("shop".to_owned());
        let (seq, topology_id, plan, actor) = (None, None, None, None);
        Event { id, seq, topology, topology_id, kind: kind.to_owned(), at, data, plan, actor }
    }

    fn failover(shard: u128, more: Value) -> Value {
        let mut data = json!({
            "failover": Uuid::from_u128(shard + 7), "shard": Uuid::from_u128(shard),
            "old_primary": "a:1", "detected_at": TIME, "detected_by": Uuid::nil(),
        });
        data.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        data
    }

    #[test]
    fn an_outage_ends_with_its_topology_and_takes_in_nothing_of_a_namesake() {
        let told = incidents(&[
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "topology.deleted", json!({})),
            event(3, "split_brain.detected", json!({ "shard": Uuid::from_u128(1) })),
        ]);
        let ends: Vec<_> = told.iter().map(|one| (one.id, one.ended_at.is_some())).collect();
        assert_eq!(ends, [(3, false), (1, true)]);
    }

    #[test]
    fn the_events_of_a_failover_are_one_incident() {
        let done = json!({ "new_primary": "b:1", "cause": "election", "completed_at": TIME,
            "unavailable_ms": { "at_least": 1, "at_most": 9 },
            "possibly_lost": { "bytes": 5, "seconds": 1 } });
        let uncovered = |shard| json!({ "shards": [Uuid::from_u128(shard)] });
        let events = [
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "slots.uncovered", uncovered(1)),
            event(3, "failover.completed", failover(1, done)),
            event(4, "slots.covered", json!({})),
            event(5, "slots.uncovered", uncovered(2)),
        ];
        let told = incidents(&events);
        let [outage, failover] = told.as_slice() else { panic!("{told:?}") };
        assert_eq!((failover.id, failover.what_happened.len()), (1, 3));
        assert_eq!(failover.cause.as_deref(), Some("election"));
        assert_eq!(failover.new_primary, Some("b:1".parse().unwrap()));
        assert_eq!(failover.lost.and_then(|lost| lost.bytes), Some(5));
        assert!(failover.ended_at.is_some());
        assert_eq!(
            (outage.id, outage.cause.as_deref(), outage.ended_at),
            (5, Some("outage"), None)
        );
        let over = [&events[..], &[event(6, "slots.covered", json!({}))]].concat();
        assert!(incidents(&over)[0].ended_at.is_some());
    }

    #[test]
    fn a_primary_that_comes_back_with_nothing_does_not_hide_the_failover() {
        let done = json!({ "new_primary": "b:1", "cause": "planned", "completed_at": TIME });
        let shard = json!({ "shard": Uuid::from_u128(1) });
        let told = |keys: u64, bytes: Option<u64>| {
            let had = json!({ "shard": Uuid::from_u128(1), "node": "a:1", "keys": keys,
                "possibly_lost": { "bytes": bytes } });
            incidents(&[
                event(1, "failover.completed", failover(1, done.clone())),
                event(2, "split_brain.detected", shard.clone()),
                event(3, "split_brain.resolved", shard.clone()),
                event(4, "failover.writes_lost", had),
            ])
        };
        assert_eq!((told(0, None).len(), told(5, Some(0)).len()), (1, 1));
        let lost = Losses { commands: None, bytes: Some(70), seconds: Some(1), keys: None };
        assert_eq!(told(5, Some(70))[0].lost, Some(lost));
    }

    #[test]
    fn a_failover_loses_all_that_its_old_primary_took_until_it_was_demoted() {
        let done = json!({ "new_primary": "b:1", "cause": "external", "completed_at": TIME, "missing_keys": 7 });
        let lost = |offset: u64| {
            let split = json!({ "shard": Uuid::from_u128(1), "claims": [
                { "node": "a:1", "run_id": "a", "replid": "old", "offset": offset, "keys": 900, "connected_clients": 1 },
                { "node": "b:1", "run_id": "b", "replid": "new", "offset": 1000, "keys": 100, "connected_clients": 1,
                  "before": { "replid": "old", "offset": 1000 } },
            ] });
            let told = incidents(&[
                event(1, "split_brain.detected", split.clone()),
                event(2, "failover.completed", failover(1, done.clone())),
                event(3, "split_brain.resolved", split),
            ]);
            told[0].lost.map(|lost| (lost.keys, lost.bytes))
        };
        assert_eq!(lost(51_000), Some((Some(800), Some(50_000))));
        assert_eq!(lost(1100), Some((Some(7), None)), "pings are no writes");
    }

    #[test]
    fn a_split_brain_within_a_failover_counts_for_its_losses() {
        let shard = json!({ "shard": Uuid::from_u128(1) });
        let done = json!({ "new_primary": "b:1", "cause": "external", "completed_at": TIME });
        let mut resolved = event(3, "split_brain.resolved", shard.clone());
        resolved.at += TimeDelta::seconds(9);
        let told = incidents(&[
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "split_brain.detected", shard),
            resolved,
            event(4, "failover.completed", failover(1, done)),
        ]);
        let [incident] = told.as_slice() else { panic!("{told:?}") };
        assert_eq!(incident.what_happened.len(), 4);
        assert_eq!(incident.lost.and_then(|lost| lost.seconds), Some(10));
    }

    #[test]
    fn an_outage_ends_with_a_late_successor_or_with_its_primary() {
        let failed = |reason| failover(1, json!({ "reason": reason, "failed_at": TIME }));
        let outage = [
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "failover.failed", failed("no_successor")),
        ];
        assert_eq!(incidents(&outage)[0].ended_at, None);
        let done = json!({ "failover": Uuid::from_u128(99), "new_primary": "b:1", "cause": "planned",
            "completed_at": TIME });
        for end in [
            event(3, "failover.completed", failover(1, done)),
            event(3, "failover.failed", failed("primary_returned")),
        ] {
            let told = incidents(&[&outage[..], &[end]].concat());
            let [incident] = told.as_slice() else { panic!("{told:?}") };
            assert_eq!((incident.id, incident.what_happened.len()), (1, 3));
            assert!(incident.ended_at.is_some());
        }
        let own_id = json!({ "failover": Uuid::from_u128(99), "reason": "primary_returned", "failed_at": TIME });
        let late = |id, kind| event(id, kind, failover(1, own_id.clone()));
        let told = incidents(
            &[&outage[..], &[late(3, "failover.detected"), late(4, "failover.failed")]].concat(),
        );
        assert!(told.len() == 1 && told[0].ended_at.is_some(), "{told:?}");
        let later = failover(
            1,
            json!({ "failover": Uuid::from_u128(99), "cause": "planned",
            "started_at": "2026-02-01T00:00:00Z" }),
        );
        let told = incidents(&[&outage[..], &[event(3, "failover.started", later)]].concat());
        assert!(told.len() == 2 && told[1].ended_at.is_some(), "it has served since: {told:?}");
        let given_up = incidents(&[event(1, "failover.failed", failed("given_up"))]);
        assert!(given_up[0].ended_at.is_some());
    }

    fn after(seconds: i64, event: Event) -> Event {
        Event { at: event.at + TimeDelta::seconds(seconds), ..event }
    }

    #[test]
    fn a_long_outage_is_one_incident_though_its_slots_are_covered_first() {
        let end = |reason, at| json!({ "reason": reason, "failed_at": at });
        let late = |mut data: Value| {
            data["failover"] = json!(Uuid::from_u128(99));
            failover(1, data)
        };
        let mut events = vec![
            event(1, "failover.detected", failover(1, json!({}))),
            after(
                70,
                event(
                    2,
                    "failover.failed",
                    failover(1, end("no_successor", "2026-01-01T00:01:10Z")),
                ),
            ),
            after(80, event(3, "slots.covered", json!({}))),
            after(82, event(4, "failover.detected", late(json!({})))),
            after(
                82,
                event(5, "failover.failed", late(end("primary_returned", "2026-01-01T00:01:22Z"))),
            ),
        ];
        let told = incidents(&events);
        let [outage] = told.as_slice() else { panic!("{told:?}") };
        assert_eq!(outage.what_happened.iter().map(|h| h.event).collect::<Vec<_>>(), [1, 2, 3, 5]);
        // A primary that fails again at once begins another one.
        let again =
            json!({ "failover": Uuid::from_u128(98), "last_seen_at": "2026-01-01T00:01:21Z" });
        events.push(after(86, event(6, "failover.detected", failover(1, again))));
        assert_eq!(incidents(&events).len(), 2);
    }

    #[test]
    fn a_graceful_failover_that_is_given_up_is_no_outage() {
        let started = json!({ "cause": "planned", "started_at": TIME });
        let events = [
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "failover.started", failover(1, started)),
            event(
                3,
                "failover.failed",
                failover(1, json!({ "reason": "given_up", "failed_at": TIME })),
            ),
        ];
        assert_eq!(incidents(&events)[0].cause.as_deref(), Some("outage"));
        assert_eq!(incidents(&events[1..])[0].cause.as_deref(), Some("planned"));
        let mut restarted = events[2].clone();
        restarted.data["unavailable_ms"] = json!({ "at_least": 25_000, "at_most": 27_000 });
        assert_eq!(incidents(&[events[1].clone(), restarted])[0].cause.as_deref(), Some("outage"));
    }

    #[test]
    fn primaries_that_fail_together_have_one_incident_each() {
        let shards = json!({ "shards": [Uuid::from_u128(1), Uuid::from_u128(2)] });
        let events = [
            event(1, "slots.uncovered", shards),
            event(2, "failover.detected", failover(1, json!({}))),
            event(3, "failover.detected", failover(2, json!({}))),
        ];
        let ids = |events| incidents(events).iter().map(|one| one.id).collect::<Vec<_>>();
        assert_eq!(ids(&events), [3, 2]);
        assert_eq!(ids(&events[..2]), [2, 1], "a shard without a replica has no failover");
    }

    #[test]
    fn a_shard_that_fails_during_the_failover_of_another_has_its_own_outage() {
        let shards = json!({ "shards": [Uuid::from_u128(1), Uuid::from_u128(2)] });
        let done = json!({ "new_primary": "b:1", "cause": "election", "completed_at": TIME });
        let told = incidents(&[
            event(1, "failover.detected", failover(1, json!({}))),
            event(2, "slots.uncovered", shards),
            event(3, "failover.completed", failover(1, done)),
        ]);
        let [outage, failover] = told.as_slice() else { panic!("{told:?}") };
        assert_eq!(outage.shards, [ShardId(Uuid::from_u128(2))]);
        assert_eq!((outage.ended_at.is_some(), failover.ended_at.is_some()), (false, true));
    }

    #[test]
    fn what_cannot_be_read_is_left_out() {
        let odd = [event(1, "failover.completed", json!({ "x": 1 })), event(2, "other", json!(3))];
        assert_eq!(incidents(&odd), vec![]);
    }
}
