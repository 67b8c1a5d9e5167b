//! A primary has lost data and keeps serving: it restarted from old files, took over or copied old
//! data, had most of its keys deleted at once, or lost a slot before its keys had moved. Its replicas
//! follow within seconds, so only a comparison with the previous look shows it.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnosis::common::restoring::restore;
use crate::diagnosis::prelude::*;
use crate::model::size::size;
use crate::model::{ShardId, SlotSet};
use crate::observed::key_counts::are_many_missing;
use crate::observed::replicas::divergence::{
    BYTES_WITHOUT_WRITES, is_unexplained_loss, skipped_count,
};
use crate::observed::report::History;
use crate::observed::single_shard::is_emptied;
use crate::observed::statistics::DataFiles;
use crate::observed::{ClusterView, Primary, cluster};
use chrono::{DateTime, TimeDelta, Utc};

/// No later look shows whether somebody has dealt with the loss, so the finding closes after this time.
const STAYS_OPEN: TimeDelta = TimeDelta::minutes(10);
/// Applications delete fewer keys than this between two looks in their ordinary work.
const MASS_DELETION: u64 = 1000;
const REWRITE_OR_RESCUE: &str = "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again.";

#[derive(Debug, Default)]
pub struct LostData {
    primaries: BTreeMap<ShardId, Contents>,
    open: Vec<Finding>,
}

/// What a primary held at one look.
#[derive(Debug, Clone)]
struct Contents {
    node: Address,
    run_id: String,
    replid: String,
    offset: u64,
    /// Its replication id and offset from before it was promoted or restarted.
    former_history: Option<History>,
    /// The offset at which its snapshot ended, if it started from one and says so.
    loaded_offset: Option<u64>,
    files: DataFiles,
    unsaved_changes: u64,
    keys: u64,
    lasting_keys: u64,
    /// At most this many keys have expired, as a whole or field by field.
    expired_keys: u64,
    evicted_keys: u64,
    /// Writes of its primary that it could not carry out while it was a replica.
    skipped_writes: u64,
    is_cache: bool,
    /// `None` while slots move, which takes keys away too.
    slots: Option<SlotSet>,
    /// The slots that it is giving away in a move that is not Reeve's.
    giving: SlotSet,
    /// The slots that it serves, except those that Reeve moves.
    owned: SlotSet,
    /// Whether a plan was active, the server was moving or deleting slots by itself, or it has been silent since.
    was_busy: bool,
    /// Whether it has been kept for a second comparison.
    is_kept: bool,
    /// The lower number of keys without a TTL at this look and the one before. Nodes are not read at
    /// the same instant, so keys may arrive here one look before their source misses them.
    fewest_keys: u64,
    /// The nodes that may take over without anybody choosing them: the members, and all replicas that Sentinels know.
    candidates: Vec<Address>,
    /// Those of them that were silent, or had another replication history.
    without_copy: Vec<Address>,
}

#[derive(Debug, PartialEq, Eq)]
enum Loss {
    OldSnapshot,
    /// It restarted without any data, and has few keys to recreate, or has them again.
    StartedEmpty,
    FewerKeysAfterRestart,
    /// It restarted as a replica, and copied a replica that lacked so many bytes of its writes.
    CopiedOwnReplica(u64),
    /// It was made a replica of this server outside the topology, and has copied it.
    CopiedStranger(Address),
    FewerKeysAfterFailover,
    UnrelatedSuccessor,
    Deletion,
    DroppedWithSlots(SlotSet),
}

impl Diagnosis for LostData {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let open = evidence.seen.marks.iter().filter_map(|mark| mark.what.open_slots());
        let moving = open.fold(SlotSet::empty(), |all, mark| all.union(&mark.slots));
        self.primaries.retain(|id, _| evidence.shards.iter().any(|state| state.shard.id == *id));
        let overwritten = self.overwritten_by_replicas(evidence.seen);
        let replaced = self.overwritten_by_strangers(evidence.seen);
        for (shard, finding) in [self.dropped_with_slots(evidence), overwritten, replaced].concat()
        {
            self.primaries.remove(&shard);
            self.add(finding);
        }
        for state in evidence.shards {
            // Its keys can be compared with those that arrived elsewhere only at this look.
            if has_no_slots_left(state, evidence.seen) {
                self.primaries.remove(&state.shard.id);
            }
            let Some((node, report)) = self.primary_of(state, evidence.seen) else {
                if let Some(recalled) = Contents::of_silent_primary(state, evidence.seen) {
                    self.primaries.entry(state.shard.id).or_insert(recalled);
                }
                // Slots may move while the primary is silent, and the other nodes' counts go on.
                let before = self.primaries.get_mut(&state.shard.id);
                if let Some(before) = before.filter(|b| evidence.seen.report(&b.node).is_none()) {
                    before.was_busy = true;
                }
                continue;
            };
            if let Some(before) = self.primaries.get_mut(&state.shard.id)
                && before.awaits_new_owner(state, evidence.seen)
            {
                continue;
            }
            let mut now = Contents::of(node, report);
            now.slots = now.slots.filter(|own| own.intersection(&moving).is_empty());
            now.candidates = candidates(state, evidence.seen);
            let lacks_copy = |other: &&Address| !has_copy(other, report, evidence.seen);
            now.without_copy = now.candidates.iter().filter(lacks_copy).cloned().collect();
            now.was_busy |= evidence.plan_active;
            now.giving = now.giving.difference(&moving);
            now.owned = now.owned.difference(&moving);
            if let Some(before) = self.primaries.get(&state.shard.id) {
                now.fewest_keys = now.lasting_keys.min(before.lasting_keys);
            }
            let Some(before) = self.primaries.insert(state.shard.id, now.clone()) else { continue };
            // Somebody chose to go on with another node's data, as by `replace_shard`.
            if !before.candidates.contains(node) {
                continue;
            }
            let Some(loss) = loss(&before, &now) else { continue };
            // A successor that kept what the former primary had lost is the cure, not another loss.
            let had_lost = self.open.iter().any(|open| open.subject == Subject::node(&before.node));
            if loss == Loss::UnrelatedSuccessor && had_lost && now.keys > before.keys {
                continue;
            }
            // The rule `emptied_primary` reports a restart that lost most keys, until there are as many again.
            if matches!(loss, Loss::Deletion | Loss::StartedEmpty)
                || !is_emptied(node, evidence.seen)
            {
                self.add(finding(&loss, &before, node, report));
            }
        }
        let now = evidence.members().map(|(_, report)| report.observed_at).max()?;
        self.open.retain(|open| noticed_at(open).is_some_and(|at| now - at < STAYS_OPEN));
        Some(self.open.clone())
    }

    /// A failover plan must not hide what it lost.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }

    fn resume(&mut self, found: &[Finding]) {
        *self = Self { primaries: BTreeMap::new(), open: found.to_vec() };
    }
}

impl LostData {
    /// A node has one finding, so a further loss keeps the text of the first.
    fn add(&mut self, mut new: Finding) {
        const FIRST: &str = ". An earlier loss: ";
        for open in self.open.extract_if(.., |open| open.subject == new.subject) {
            let first = open.detail.rsplit(FIRST).next().unwrap_or_default();
            new.detail = format!("{}{FIRST}{first}", new.detail);
        }
        self.open.push(new);
    }

    /// The findings of primaries that restarted as replicas, and copied one of their own replicas before that had noticed
    /// the restart, as one that wakes from a freeze. The shard may have no primary for long afterwards.
    fn overwritten_by_replicas(&self, seen: &Observation) -> Vec<(ShardId, Finding)> {
        let overwritten = |(shard, before): (&ShardId, &Contents)| {
            let now = seen.report(&before.node).filter(|now| now.run_id != before.run_id)?;
            let link = &now.replication;
            let has_copied = now.role == Role::Replica && !now.never_synced_since_start();
            let missing = before.offset.saturating_sub(link.offset);
            let is_loss = has_copied
                && !now.loading
                && link.replid == before.replid
                && missing > BYTES_WITHOUT_WRITES;
            let loss = Loss::CopiedOwnReplica(missing);
            is_loss.then(|| (*shard, finding(&loss, before, &before.node, now)))
        };
        self.primaries.iter().filter_map(overwritten).collect()
    }

    /// The findings of primaries that have copied a server outside the topology, while no member kept their data. The
    /// number of keys may even grow.
    fn overwritten_by_strangers(&self, seen: &Observation) -> Vec<(ShardId, Finding)> {
        let overwritten = |(shard, before): (&ShardId, &Contents)| {
            let now = seen.report(&before.node).filter(|now| !now.cluster_enabled)?;
            let link = &now.replication;
            let stranger = link.primary.as_ref().filter(|node| !seen.nodes.contains_key(node))?;
            let is_loss = link.link_up
                && before.lasting_keys > 0
                && !seen.reports().any(|(_, any)| {
                    any.shares(&before.replid) || (any.shares(&link.replid) && any.serves())
                });
            let loss = Loss::CopiedStranger(stranger.clone());
            is_loss.then(|| (*shard, finding(&loss, before, &before.node, now)))
        };
        self.primaries.iter().filter_map(overwritten).collect()
    }

    /// The findings of shards that have lost keys with their slots. A primary deletes the keys of a slot as soon as
    /// another node claims it, and becomes that node's replica when it has no slot left.
    fn dropped_with_slots(&self, evidence: &Evidence<'_>) -> Vec<(ShardId, Finding)> {
        let known = || {
            evidence.shards.iter().filter_map(|state| {
                let before = self.primaries.get(&state.shard.id)?;
                let now = evidence.seen.report(&before.node)?;
                (before.run_id == now.run_id).then_some((state, before, now))
            })
        };
        let own_slots =
            |r: &Report| r.cluster.as_ref().map(ClusterView::my_slots).unwrap_or_default();
        // Keys that a plan or a server's own job moves may have arrived long before their slots.
        let was_calm = !evidence.plan_active && known().all(|(_, before, _)| !before.was_busy);
        let dropped = |(state, before, now): (&ShardState, &Contents, &Report)| {
            let at_risk = if was_calm { &before.owned } else { &before.giving };
            let given = at_risk.difference(&state.served);
            if given.is_empty() {
                return None;
            }
            let others = || known().filter(|(other, ..)| other.shard.id != state.shard.id);
            let taken =
                others().fold(SlotSet::empty(), |all, (.., has)| all.union(&own_slots(has)));
            let arrived = others().map(|(_, had, has)| {
                let evicted = has.statistics.evicted_keys.saturating_sub(had.evicted_keys);
                has.lasting_keys().saturating_add(evicted).saturating_sub(had.fewest_keys)
            });
            // Twice as many, since more may have arrived between the readings of the two nodes.
            let arrived = arrived.fold(0, u64::saturating_add).saturating_mul(2);
            let left = if now.role == Role::Primary { now.lasting_keys() } else { 0 };
            let is_loss = given.difference(&taken).is_empty()
                && are_many_missing(before.lasting_keys, left.saturating_add(arrived));
            let loss = Loss::DroppedWithSlots(given);
            is_loss.then(|| (state.shard.id, finding(&loss, before, &before.node, now)))
        };
        known().filter_map(dropped).collect()
    }

    /// The shard's primary. While there are rivals, this is the one that led before, so that its
    /// writes during the split count as lost if a rival wins.
    fn primary_of<'a>(
        &self,
        state: &'a ShardState,
        seen: &'a Observation,
    ) -> Option<(&'a Address, &'a Report)> {
        let node = match &state.primary {
            Primary::Settled(node) => node,
            Primary::Contested(rivals) => {
                let before = self.primaries.get(&state.shard.id)?;
                rivals.iter().find(|rival| **rival == before.node)?
            }
            Primary::None => return None,
        };
        Some((node, seen.report(node).filter(|report| !report.loading)?))
    }
}

impl Contents {
    fn of(node: &Address, report: &Report) -> Self {
        let view = report.cluster.as_ref();
        let has_jobs = view.is_some_and(|view| !view.jobs.is_empty() || view.trims);
        let slots = view.map_or(Some(SlotSet::empty()), |view| {
            (view.open.is_empty() && !has_jobs).then(|| view.my_slots())
        });
        let (before, statistics) = (report.replication.before.as_ref(), &report.statistics);
        let open = report.cluster.iter().flat_map(|view| &view.open);
        Self {
            node: node.clone(),
            run_id: report.run_id.clone(),
            replid: report.replication.replid.clone(),
            former_history: before.cloned(),
            offset: report.replication.offset,
            // The offset of a former history is that of the first byte that is no longer shared.
            loaded_offset: before
                .filter(|_| !report.persistence.aof_enabled)
                .map(|before| before.offset.saturating_sub(1)),
            files: statistics.files,
            unsaved_changes: report.statistics.unsaved_changes,
            keys: report.keys,
            lasting_keys: report.lasting_keys(),
            expired_keys: statistics.expired_keys.saturating_add(statistics.expired_fields),
            evicted_keys: statistics.evicted_keys,
            skipped_writes: skipped_count(report),
            is_cache: report.is_cache(),
            slots,
            giving: open.filter(|open| open.giving).map(|open| open.slot).collect(),
            owned: view.map(ClusterView::my_slots).unwrap_or_default(),
            was_busy: has_jobs,
            is_kept: false,
            fewest_keys: report.lasting_keys(),
            candidates: vec![],
            without_copy: vec![],
        }
    }

    /// What is stored of a primary that went silent before this Reeve process began. That shows a start without any data.
    /// Smaller losses cannot be told from keys that have expired or moved.
    fn of_silent_primary(state: &ShardState, seen: &Observation) -> Option<Self> {
        let members = state.shard.members.iter().filter(|node| !seen.has_deposed_mark(node));
        let mut led =
            members.filter_map(|m| Some((m, seen.sighting(m).silence()?.led_with.as_deref()?)));
        let (node, held) = led.next().filter(|_| led.next().is_none())?;
        Some(Self {
            node: node.clone(),
            run_id: held.run_id.clone(),
            replid: held.replid.clone()?,
            offset: held.offset,
            former_history: None,
            loaded_offset: None,
            files: held.files(),
            unsaved_changes: 0,
            keys: held.keys,
            lasting_keys: held.keys,
            expired_keys: 0,
            evicted_keys: 0,
            skipped_writes: 0,
            is_cache: held.transient,
            slots: None,
            giving: SlotSet::empty(),
            owned: SlotSet::empty(),
            was_busy: true,
            is_kept: false,
            fewest_keys: held.keys,
            candidates: candidates(state, seen),
            without_copy: vec![],
        })
    }

    /// Whether to keep this for one more look: the shard has lost slots, and their new owner may have been read just before
    /// it claimed them.
    fn awaits_new_owner(&mut self, state: &ShardState, seen: &Observation) -> bool {
        let given = self.owned.difference(&state.served);
        !given.is_empty()
            && !given.difference(&cluster::served(seen)).is_empty()
            && !std::mem::replace(&mut self.is_kept, true)
    }
}

fn candidates(state: &ShardState, seen: &Observation) -> Vec<Address> {
    let known = seen.watches().flat_map(|watch| &watch.replicas).map(|replica| &replica.address);
    let all: BTreeSet<&Address> = state.shard.members.iter().chain(known).collect();
    all.into_iter().cloned().collect()
}

/// Whether a node is known to hold the data of `primary`. Of a node outside the topology, only the primary's list of
/// replicas tells.
fn has_copy(node: &Address, primary: &Report, seen: &Observation) -> bool {
    if !seen.nodes.contains_key(node) {
        return primary.is_acknowledged_by(node);
    }
    seen.report(node).is_some_and(|report| report.shares(&primary.replication.replid))
}

/// Whether a cluster shard has no primary any more, since other shards serve all its slots.
fn has_no_slots_left(state: &ShardState, seen: &Observation) -> bool {
    state.primary == Primary::None
        && state.shard.members.iter().any(|node| seen.view(node).is_some())
        && state.slots.difference(&cluster::served(seen)).is_empty()
}

fn loss(before: &Contents, now: &Contents) -> Option<Loss> {
    let has_same_slots = before.slots.is_some() && before.slots == now.slots;
    let missing = before.lasting_keys.saturating_sub(now.lasting_keys);
    let lacks_many = has_same_slots && are_many_missing(before.lasting_keys, now.lasting_keys);
    // The failover's events report smaller losses.
    if before.node != now.node {
        let fork = now.former_history.as_ref().filter(|history| history.replid == before.replid);
        let had_all = fork.is_some_and(|fork| fork.offset > before.offset);
        let replicated = now.offset.saturating_sub(before.offset);
        let were_deleted = had_all && !is_unexplained_loss(missing, replicated, now.skipped_writes);
        if lacks_many && !were_deleted {
            return Some(Loss::FewerKeysAfterFailover);
        }
        // Lost updates and deletions do not show in the number of keys. A successor with far more
        // keys replaces a primary that was emptied.
        let is_unrelated = fork.is_none() && before.without_copy.contains(&now.node);
        let matters = has_same_slots && before.keys > now.keys / 2;
        return (is_unrelated && matters).then_some(Loss::UnrelatedSuccessor);
    }
    if before.run_id == now.run_id {
        let expired = now.expired_keys.saturating_sub(before.expired_keys);
        let evicted = now.evicted_keys.saturating_sub(before.evicted_keys);
        let deleted =
            before.keys.saturating_sub(now.keys).saturating_sub(expired).saturating_sub(evicted);
        let are_most = deleted >= MASS_DELETION.max(before.keys / 4 * 3);
        return (are_most && has_same_slots && !before.is_cache).then_some(Loss::Deletion);
    }
    let has_lasting_data = before.lasting_keys > 0 && !before.is_cache;
    let is_soon_refilled = !are_many_missing(before.keys, now.keys);
    if has_lasting_data && is_soon_refilled && now.files.are_lost_since(before.files) {
        return Some(Loss::StartedEmpty);
    }
    match now.loaded_offset {
        Some(loaded) if loaded >= before.offset => return None,
        Some(_) if before.unsaved_changes > 0 => return Some(Loss::OldSnapshot),
        // Pings advance the offset too, so it proves no write by itself.
        Some(_) | None => {}
    }
    lacks_many.then_some(Loss::FewerKeysAfterRestart)
}

fn noticed_at(finding: &Finding) -> Option<DateTime<Utc>> {
    finding.evidence["noticed_at"].as_str()?.parse().ok()
}

fn finding(loss: &Loss, before: &Contents, node: &Address, report: &Report) -> Finding {
    let may_be_restored = are_many_missing(report.keys, before.keys);
    let (title, cause) = match loss {
        Loss::OldSnapshot if may_be_restored => (
            format!("{node} went back to an older snapshot"),
            "it started from that snapshot, and lacks all changes since".to_owned(),
        ),
        Loss::OldSnapshot => (
            format!("{node} lost its latest writes in a restart"),
            format!(
                "it started from a snapshot, and {} changes were made after its own last one",
                before.unsaved_changes
            ),
        ),
        Loss::StartedEmpty => (
            format!("{node} lost all its data in a restart"),
            "it started empty, so its keys hold only what clients have written since".to_owned(),
        ),
        Loss::FewerKeysAfterRestart => (
            format!("{node} has fewer keys since a restart"),
            "it may have started from old or incomplete files".to_owned(),
        ),
        Loss::CopiedOwnReplica(bytes) => (
            format!("{node} lost its latest writes to a replica's older copy"),
            format!(
                "it restarted as a replica, and copied a node that lacked {} or more of its writes",
                size(*bytes)
            ),
        ),
        Loss::CopiedStranger(stranger) => (
            format!("The data of {node} was replaced with a copy of {stranger}"),
            format!("it was made a replica of {stranger}, which is no node of this topology"),
        ),
        Loss::FewerKeysAfterFailover => (
            format!("The new primary {node} has fewer keys than the former one"),
            format!("it may have taken over from {} with old or incomplete data", before.node),
        ),
        Loss::UnrelatedSuccessor => (
            format!("The new primary {node} may have older data than the former one"),
            format!(
                "it was not replicating from {}, and lacks any writes that were made there meanwhile",
                before.node
            ),
        ),
        Loss::Deletion => (
            format!("Most keys of {node} were deleted at once"),
            "a client may have sent FLUSHALL or FLUSHDB".to_owned(),
        ),
        Loss::DroppedWithSlots(slots) => (
            format!("{node} dropped keys that had not moved yet"),
            format!(
                "somebody assigned slots {slots} to another node without moving all their keys"
            ),
        ),
    };
    let former = &before.node;
    let remedy = match loss {
        Loss::OldSnapshot if may_be_restored => {
            remedy!["If you have restored a backup, nothing is wrong. If not: {REWRITE_OR_RESCUE}"]
        }
        Loss::StartedEmpty if report.persistence.aof_enabled => remedy![
            "{REWRITE_OR_RESCUE}",
            "If {node} was only started with another `dir` or without its volume, the data is still there.",
        ],
        Loss::OldSnapshot
        | Loss::StartedEmpty
        | Loss::FewerKeysAfterRestart
        | Loss::CopiedOwnReplica(_) => remedy!["{REWRITE_OR_RESCUE}"],
        Loss::FewerKeysAfterFailover | Loss::UnrelatedSuccessor => remedy![
            "Until it has synced, {former} or another replica may still have the data: copy its files before you start or connect it. Otherwise have the applications write it again."
        ],
        Loss::CopiedStranger(_) => remedy![
            "The copy has replaced its files too. {REWRITE_OR_RESCUE}",
            "If nobody intended this, find out who may send it REPLICAOF.",
        ],
        Loss::Deletion => after_deletion(node, report),
        Loss::DroppedWithSlots(_) => remedy![
            "Copy the data directories of {node} and its replicas now, before they save or sync, and the keys of the replicas (`redis-cli --rdb`): older servers do not pass this deletion on.",
            "Start a separate server from a backup, a snapshot that is older than the loss, or an append-only file that you cut off before the deletions.",
            "Write the missing keys from there to the cluster.",
        ],
    };
    let who = if before.node == *node { node.to_string() } else { "The shard".to_owned() };
    let (keys, copied) = match loss {
        // It shows its old keys until it has copied the new owner.
        Loss::DroppedWithSlots(_) if report.role == Role::Replica => (0, ""),
        Loss::DroppedWithSlots(_) => (report.keys, ""),
        _ => (report.keys, ". Connected replicas copy that"),
    };
    Finding {
        severity: Severity::Warning,
        title,
        detail: format!("{who} went from {} to {keys}: {cause}{copied}", count(before.keys, "key")),
        evidence: json!({
            "node": node, "keys_before": before.keys, "keys_after": keys,
            "noticed_at": report.observed_at,
        }),
        subject: Subject::node(node),
        remedy,
    }
}

fn after_deletion(node: &Address, report: &Report) -> Remedy {
    let source = match report.persistence.aof_enabled {
        true => {
            "Until it is rewritten, the append-only file has the keys: cut your copy off before the deletion, and start a separate server from it."
        }
        false => {
            "A snapshot has the keys only if it is older than the deletion, and FLUSHALL usually writes a new one: you may need a backup."
        }
    };
    remedy![
        "Unless this was intended, copy the data directories of {node} and its replicas now, before they save or stop." => send(node, "CONFIG GET dir"),
        "{source}",
    ] + restore("To go back to a backup", node, report.cluster_enabled)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contents(run_id: &str, keys: u64) -> Contents {
        Contents {
            node: "a:1".parse().unwrap(),
            run_id: run_id.to_owned(),
            replid: run_id.to_owned(),
            former_history: None,
            offset: 900,
            loaded_offset: None,
            files: DataFiles::default(),
            unsaved_changes: 7,
            keys,
            lasting_keys: keys,
            expired_keys: 0,
            evicted_keys: 0,
            skipped_writes: 0,
            is_cache: false,
            slots: Some(SlotSet::empty()),
            giving: SlotSet::empty(),
            owned: SlotSet::empty(),
            was_busy: false,
            is_kept: false,
            fewest_keys: keys,
            candidates: vec![],
            without_copy: vec![],
        }
    }

    #[test]
    fn a_restart_loses_only_what_its_files_lack() {
        let before = contents("old", 5000);
        let loaded = |offset| Contents { loaded_offset: Some(offset), ..contents("new", 4000) };
        assert_eq!(loss(&before, &loaded(899)), Some(Loss::OldSnapshot));
        assert_eq!(loss(&before, &loaded(900)), None, "it saved when it stopped");
        let idle = Contents { unsaved_changes: 0, ..before.clone() };
        assert_eq!(loss(&idle, &loaded(800)), Some(Loss::FewerKeysAfterRestart), "an older file");
        let whole = Contents { loaded_offset: Some(800), ..contents("new", 5000) };
        assert_eq!(loss(&idle, &whole), None, "only pings followed the snapshot");
        assert_eq!(loss(&before, &contents("new", 4000)), Some(Loss::FewerKeysAfterRestart));
        assert_eq!(loss(&before, &contents("new", 4900)), None);
        let files = DataFiles { loaded_nothing: true, aof_bytes: None };
        let refilled = Contents { files, ..contents("new", 2) };
        assert_eq!(loss(&contents("old", 2), &refilled), Some(Loss::StartedEmpty));
        let empty = Contents { files, ..contents("new", 0) };
        assert_eq!(loss(&contents("old", 2), &empty), Some(Loss::StartedEmpty));
    }

    #[test]
    fn a_successor_with_old_data_is_a_loss() {
        let before = contents("old", 5000);
        let successor = |keys| Contents { node: "b:1".parse().unwrap(), ..contents("new", keys) };
        assert_eq!(loss(&before, &successor(3000)), Some(Loss::FewerKeysAfterFailover));
        assert_eq!(loss(&before, &successor(4900)), None);
        let former_history = Some(History { replid: "old".to_owned(), offset: 901 });
        let in_sync = Contents { former_history, ..successor(3000) };
        assert_eq!(loss(&before, &in_sync), Some(Loss::FewerKeysAfterFailover));
        let after_deletions = Contents { offset: 50_000, ..in_sync };
        assert_eq!(loss(&before, &after_deletions), None);
        let unfaithful = Contents { skipped_writes: 1, ..after_deletions };
        assert_eq!(loss(&before, &unfaithful), Some(Loss::FewerKeysAfterFailover));
    }

    #[test]
    fn keys_that_expire_or_move_are_not_deleted() {
        let (before, few) = (contents("same", 5000), || contents("same", 30));
        assert_eq!(loss(&before, &few()), Some(Loss::Deletion));
        for now in [
            Contents { expired_keys: 4900, ..few() },
            Contents { slots: None, ..few() },
            Contents { slots: Some(SlotSet::all()), ..few() },
            Contents { evicted_keys: 4900, ..few() },
            contents("same", 2000),
        ] {
            assert_eq!(loss(&before, &now), None, "{now:?}");
        }
        assert_eq!(loss(&Contents { is_cache: true, ..before }, &few()), None);
    }
}
