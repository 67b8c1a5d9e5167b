//! Keys that a shard's primary had at one look, and lacks at the next: it restarted from old files, took over or copied old
//! data, had most of them deleted at once, or lost a slot before its keys had moved.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::data_copy::DataCopy;
use super::key_counts::{are_any_missing, are_many_missing, are_most_missing, is_mass_deletion};
use crate::model::{Address, ShardId, SlotSet};
use crate::observed::cluster::{self, view::ClusterView};
use crate::observed::observation::Observation;
use crate::observed::primary::Primary;
use crate::observed::replicas::divergence::{BYTES_WITHOUT_WRITES, is_unexplained_loss};
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::shard_state::ShardState;
use crate::observed::single_shard::is_emptied;

/// The primary of each shard at the previous comparison.
#[derive(Debug, Default)]
pub struct VanishedKeys(BTreeMap<ShardId, Contents>);

/// A primary's copy, with what tells a loss from a move of slots or a chosen successor.
#[derive(Debug, Clone)]
pub struct Contents {
    pub node: Address,
    pub copy: DataCopy,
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

/// How keys were lost.
#[derive(Debug, PartialEq, Eq)]
pub enum Loss {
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

/// One loss: what the shard's primary had, and the node that lacks it now.
#[derive(Debug)]
pub struct Vanished<'a> {
    pub loss: Loss,
    pub before: Contents,
    pub node: Address,
    pub report: &'a Report,
}

/// What `data.deleted` says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DataDeleted {
    pub shard: ShardId,
    pub node: Address,
    pub keys_before: u64,
    pub keys_after: u64,
    /// The first look that missed the keys.
    pub noticed_at: DateTime<Utc>,
}

impl VanishedKeys {
    /// Compares a look with the previous one. `had_lost` tells whether a node is known to have lost keys lately.
    pub fn note<'a>(
        &mut self,
        shards: &'a [ShardState],
        seen: &'a Observation,
        plan_active: bool,
        had_lost: impl Fn(&Address) -> bool,
    ) -> Vec<Vanished<'a>> {
        self.0.retain(|id, _| shards.iter().any(|state| state.shard.id == *id));
        let (mut all, moving) = (Vec::new(), seen.slots_opened_by_reeve());
        let overwritten =
            self.0.iter().filter_map(|(shard, before)| Some((*shard, before.overwritten(seen)?)));
        let mut losses = self.dropped_with_slots(shards, seen, plan_active);
        losses.extend(overwritten);
        for (shard, loss) in losses {
            let Some(before) = self.0.remove(&shard) else { continue };
            let node = before.node.clone();
            all.extend(seen.report(&node).map(|report| Vanished { loss, before, node, report }));
        }
        for state in shards {
            let Some((node, report)) = self.primary_to_compare(state, seen) else { continue };
            let mut now = Contents::of(node, report, &moving, candidates(state, seen), seen);
            now.was_busy |= plan_active;
            if let Some(before) = self.0.get(&state.shard.id) {
                now.fewest_keys = now.fewest_keys.min(before.copy.lasting_keys());
            }
            // Otherwise somebody chose to go on with another node's data, as by `replace_shard`.
            let before = self.0.insert(state.shard.id, now.clone());
            let Some(before) = before.filter(|it| it.candidates.contains(node)) else { continue };
            let Some(loss) = loss(&before, &now) else { continue };
            // A successor that kept what the former primary had lost is the cure, not another loss.
            let is_cure = loss == Loss::UnrelatedSuccessor
                && had_lost(&before.node)
                && are_any_missing(now.copy.keys, before.copy.keys);
            // A restart that lost most keys has its mark, until there are as many again.
            let is_marked =
                !matches!(loss, Loss::Deletion | Loss::StartedEmpty) && is_emptied(node, seen);
            if !is_cure && !is_marked {
                all.push(Vanished { loss, before, node: node.clone(), report });
            }
        }
        all
    }

    /// The shard's primary, unless the comparison has to wait. While there are rivals, this is the one that led before, so
    /// that its writes during the split count as lost if a rival wins.
    fn primary_to_compare<'a>(
        &mut self,
        state: &'a ShardState,
        seen: &'a Observation,
    ) -> Option<(&'a Address, &'a Report)> {
        let shard = state.shard.id;
        // Its keys can be compared with those that arrived elsewhere only at this look.
        if has_no_slots_left(state, seen) {
            self.0.remove(&shard);
        }
        let node = match &state.primary {
            Primary::Settled(node) => Some(node),
            Primary::Contested(rivals) => {
                rivals.iter().find(|rival| self.0.get(&shard).is_some_and(|it| it.node == **rival))
            }
            Primary::None => None,
        };
        let report = node.and_then(|node| seen.report(node)).filter(|report| !report.loading);
        if report.is_some() {
            let waits = self.0.get_mut(&shard).is_some_and(|it| it.awaits_new_owner(state, seen));
            return node.zip(report).filter(|_| !waits);
        }
        if let Some(recalled) = Contents::of_silent_primary(state, seen) {
            self.0.entry(shard).or_insert(recalled);
        }
        // Slots may move while the primary is silent, and the other nodes' counts go on.
        if let Some(before) = self.0.get_mut(&shard).filter(|it| seen.report(&it.node).is_none()) {
            before.was_busy = true;
        }
        None
    }

    /// The shards that have lost keys with their slots. A primary deletes the keys of a slot as soon as another node claims
    /// it, and becomes that node's replica when it has no slot left.
    fn dropped_with_slots(
        &self,
        shards: &[ShardState],
        seen: &Observation,
        plan_active: bool,
    ) -> Vec<(ShardId, Loss)> {
        let known = || {
            shards.iter().filter_map(|state| {
                let before = self.0.get(&state.shard.id)?;
                let now = seen.report(&before.node)?;
                (before.copy.run_id == now.run_id).then_some((state, before, now))
            })
        };
        let own_slots =
            |r: &Report| r.cluster.as_ref().map(ClusterView::my_slots).unwrap_or_default();
        // Keys that a plan or a server's own job moves may have arrived long before their slots.
        let was_calm = !plan_active && known().all(|(_, before, _)| !before.was_busy);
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
                let evicted =
                    has.statistics.evicted_keys.saturating_sub(had.copy.since_start.evicted_keys);
                has.lasting_keys().saturating_add(evicted).saturating_sub(had.fewest_keys)
            });
            // Twice as many, since more may have arrived between the readings of the two nodes.
            let arrived = arrived.fold(0, u64::saturating_add).saturating_mul(2);
            let left = if now.role == Role::Primary { now.lasting_keys() } else { 0 };
            let is_loss = given.difference(&taken).is_empty()
                && are_many_missing(before.copy.lasting_keys(), left.saturating_add(arrived));

            is_loss.then_some((state.shard.id, Loss::DroppedWithSlots(given)))
        };
        known().filter_map(dropped).collect()
    }
}

impl Contents {
    /// A copy whose slots are not known, so that only a start without any data shows.
    fn without_slots(node: &Address, copy: DataCopy, candidates: Vec<Address>) -> Self {
        Self {
            node: node.clone(),
            fewest_keys: copy.lasting_keys(),
            copy,
            slots: None,
            giving: SlotSet::empty(),
            owned: SlotSet::empty(),
            was_busy: true,
            is_kept: false,
            candidates,
            without_copy: vec![],
        }
    }

    fn of(
        node: &Address,
        report: &Report,
        moving: &SlotSet,
        candidates: Vec<Address>,
        seen: &Observation,
    ) -> Self {
        let view = report.cluster.as_ref();
        let has_jobs = view.is_some_and(|view| !view.jobs.is_empty() || view.trims);
        let own = view.map(ClusterView::my_slots).unwrap_or_default();
        let mut open = view.into_iter().flat_map(|view| &view.open).peekable();
        let is_calm = !has_jobs && open.peek().is_none() && own.intersection(moving).is_empty();
        let giving: SlotSet = open.filter(|open| open.giving).map(|open| open.slot).collect();
        let lacks_copy = |other: &&Address| !has_copy(other, report, seen);
        Self {
            giving: giving.difference(moving),
            owned: own.difference(moving),
            slots: is_calm.then_some(own),
            was_busy: has_jobs,
            without_copy: candidates.iter().filter(lacks_copy).cloned().collect(),
            ..Self::without_slots(node, DataCopy::of(report), candidates)
        }
    }

    /// What is stored of a primary that went silent before this keeper began.
    fn of_silent_primary(state: &ShardState, seen: &Observation) -> Option<Self> {
        let members = state.shard.members.iter().filter(|node| !seen.has_deposed_mark(node));
        let mut led = members.filter_map(|node| Some((node, seen.led_with(node)?)));
        let (node, held) = led.next().filter(|_| led.next().is_none())?;
        Some(Self::without_slots(node, held.clone(), candidates(state, seen)))
    }

    /// Whether this primary has become a replica, and copied other data. The shard may have no primary for long afterwards,
    /// and the number of keys may even grow.
    fn overwritten(&self, seen: &Observation) -> Option<Loss> {
        let (had, now) = (&self.copy, seen.report(&self.node)?);
        let link = &now.replication;
        // Its own replica had not noticed the restart yet, as one that wakes from a freeze.
        let missing = had.offset.saturating_sub(link.offset);
        let has_copied =
            now.role == Role::Replica && !now.never_synced_since_start() && !now.loading;
        if now.run_id != had.run_id
            && has_copied
            && had.is_of(&link.replid)
            && missing > BYTES_WITHOUT_WRITES
        {
            return Some(Loss::CopiedOwnReplica(missing));
        }
        let stranger = link.primary.as_ref().filter(|node| !seen.nodes.contains_key(node))?;
        let has_data =
            |any: &Report| had.is_related_to(any) || (any.shares(&link.replid) && any.serves());
        let is_loss = !now.cluster_enabled
            && link.link_up
            && had.lasting_keys() > 0
            && !seen.reports().any(|(_, any)| has_data(any));
        is_loss.then(|| Loss::CopiedStranger(stranger.clone()))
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
    let (had, has) = (&before.copy, &now.copy);
    let (then, since) = (&had.since_start, &has.since_start);
    let has_same_slots = before.slots.is_some() && before.slots == now.slots;
    let lacks_many = has_same_slots && are_many_missing(had.lasting_keys(), has.lasting_keys());
    // The failover's events report smaller losses.
    if before.node != now.node {
        let fork = since.former_history.as_ref().filter(|history| had.is_of(&history.replid));
        let had_all = fork.is_some_and(|fork| fork.offset > had.offset);
        let missing = had.lasting_keys().saturating_sub(has.lasting_keys());
        let replicated = has.offset.saturating_sub(had.offset);
        let were_deleted =
            had_all && !is_unexplained_loss(missing, replicated, since.skipped_writes);
        if lacks_many && !were_deleted {
            return Some(Loss::FewerKeysAfterFailover);
        }
        // Lost updates and deletions do not show in the number of keys. A successor with far more
        // keys replaces a primary that was emptied.
        let is_unrelated = fork.is_none() && before.without_copy.contains(&now.node);
        let matters = has_same_slots && had.keys > 0 && !are_most_missing(has.keys, had.keys);
        return (is_unrelated && matters).then_some(Loss::UnrelatedSuccessor);
    }
    if had.run_id == has.run_id {
        // A key also expires field by field.
        let explained = [
            since.expired_keys.saturating_sub(then.expired_keys),
            since.expired_fields.saturating_sub(then.expired_fields),
            since.evicted_keys.saturating_sub(then.evicted_keys),
        ];
        let deleted =
            explained.into_iter().fold(had.keys.saturating_sub(has.keys), u64::saturating_sub);
        return (is_mass_deletion(had.keys, deleted) && has_same_slots && !had.cache)
            .then_some(Loss::Deletion);
    }
    let is_soon_refilled = !are_many_missing(had.keys, has.keys);
    if is_soon_refilled && had.is_lost_by_files_of(has) {
        return Some(Loss::StartedEmpty);
    }
    // The offset of a former history is that of the first byte that is no longer shared.
    match since.former_history.as_ref().filter(|_| !has.appended) {
        Some(snapshot) if snapshot.offset > had.offset => return None,
        Some(_) if then.unsaved_changes > 0 => return Some(Loss::OldSnapshot),
        // Pings advance the offset too, so it proves no write by itself.
        Some(_) | None => {}
    }
    lacks_many.then_some(Loss::FewerKeysAfterRestart)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::report::History;

    fn contents(run_id: &str, keys: u64, change: impl Fn(&mut Contents)) -> Contents {
        let (run_id, replid) = (run_id.to_owned(), Some(run_id.to_owned()));
        let copy = DataCopy { run_id, replid, keys, offset: 900, ..DataCopy::default() };
        let mut contents = Contents::without_slots(&"a:1".parse().unwrap(), copy, vec![]);
        (contents.slots, contents.copy.since_start.unsaved_changes) = (Some(SlotSet::empty()), 7);
        change(&mut contents);
        contents
    }

    fn plain(run_id: &str, keys: u64) -> Contents {
        contents(run_id, keys, |_| ())
    }

    fn continued(keys: u64, offset: u64) -> Contents {
        let history = History { replid: "old".to_owned(), offset: offset + 1 };
        contents("new", keys, |it| it.copy.since_start.former_history = Some(history.clone()))
    }

    #[test]
    fn a_restart_loses_only_what_its_files_lack() {
        let before = plain("old", 5000);
        assert_eq!(loss(&before, &continued(4000, 899)), Some(Loss::OldSnapshot));
        assert_eq!(loss(&before, &continued(4000, 900)), None, "it saved when it stopped");
        let idle = contents("old", 5000, |it| it.copy.since_start.unsaved_changes = 0);
        assert_eq!(loss(&idle, &continued(4000, 800)), Some(Loss::FewerKeysAfterRestart));
        assert_eq!(loss(&idle, &continued(5000, 800)), None, "only pings followed the snapshot");
        assert_eq!(loss(&before, &plain("new", 4000)), Some(Loss::FewerKeysAfterRestart));
        assert_eq!(loss(&before, &plain("new", 4900)), None);
        for keys in [0, 2] {
            let blank = contents("new", keys, |it| it.copy.since_start.loaded_nothing = true);
            assert_eq!(loss(&plain("old", 2), &blank), Some(Loss::StartedEmpty));
        }
    }

    #[test]
    fn a_successor_with_old_data_is_a_loss() {
        let before = contents("old", 5000, |it| it.node = "b:1".parse().unwrap());
        assert_eq!(loss(&before, &plain("new", 3000)), Some(Loss::FewerKeysAfterFailover));
        assert_eq!(loss(&before, &plain("new", 4900)), None);
        let mut in_sync = continued(3000, 900);
        assert_eq!(loss(&before, &in_sync), Some(Loss::FewerKeysAfterFailover));
        in_sync.copy.offset = 50_000;
        assert_eq!(loss(&before, &in_sync), None, "they were deleted");
        in_sync.copy.since_start.skipped_writes = 1;
        assert_eq!(loss(&before, &in_sync), Some(Loss::FewerKeysAfterFailover));
    }

    #[test]
    fn keys_that_expire_or_move_are_not_deleted() {
        let before = plain("same", 5000);
        assert_eq!(loss(&before, &plain("same", 30)), Some(Loss::Deletion));
        for now in [
            contents("same", 30, |it| it.copy.since_start.expired_keys = 4900),
            contents("same", 30, |it| it.slots = None),
            contents("same", 30, |it| it.slots = Some(SlotSet::all())),
            contents("same", 30, |it| it.copy.since_start.evicted_keys = 4900),
            plain("same", 2000),
        ] {
            assert_eq!(loss(&before, &now), None, "{now:?}");
        }
        let cache = contents("same", 5000, |it| it.copy.cache = true);
        assert_eq!(loss(&cache, &plain("same", 30)), None);
    }
}
