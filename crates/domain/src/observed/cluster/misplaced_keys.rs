//! Keys on a primary that does not own their slot, as after an abandoned migration. Clients cannot
//! reach them, and they reappear if the slot ever moves there.

use std::collections::BTreeMap;
use std::fmt;

use crate::model::text::count;
use crate::model::{Address, ClusterNodeId, Layout, SlotSet};
use crate::observed::cluster::view::{ClusterView, OpenSlot};
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;

/// The keys that `holder` has in slots that belong to `owner`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MisplacedKeys<'a> {
    pub holder: &'a Address,
    pub owner: &'a Address,
    pub owner_id: &'a ClusterNodeId,
    pub slots: SlotSet,
    pub keys: u64,
}

impl<'a> MisplacedKeys<'a> {
    /// The misplaced keys of the first owner found. `counts` is the holder's key count per slot.
    /// The `moving` slots are skipped, since both ends legitimately hold their keys.
    #[must_use]
    pub fn among(
        holder: &'a Address,
        counts: &BTreeMap<u16, u64>,
        moving: &SlotSet,
        seen: &'a Observation,
    ) -> Option<Self> {
        let held: SlotSet = counts.iter().filter(|(_, n)| **n > 0).map(|(slot, _)| *slot).collect();
        let own = seen.view(holder).filter(|view| !view.trims && !held.is_empty())?;
        let held = held.difference(&own.my_slots()).difference(moving);
        let mut primaries = seen.reports().filter(|(_, report)| report.role == Role::Primary);
        primaries.find_map(|(owner, report)| {
            let view = report.cluster.as_ref()?;
            let slots = view.my_slots().intersection(&held);
            let keys = slots.iter().filter_map(|slot| counts.get(&slot).copied());
            let keys = keys.fold(0, u64::saturating_add);
            (keys > 0).then_some(Self { holder, owner, owner_id: &view.my_id, slots, keys })
        })
    }

    /// Whether the layout gives all their slots to the holder's shard, so that a move to it is unfinished.
    #[must_use]
    pub fn are_wanted_there(&self, layout: &Layout) -> bool {
        layout.shards().iter().any(|(shard, slots)| {
            shard.members.contains(self.holder) && self.slots.difference(slots).is_empty()
        })
    }

    /// What a person can do about them, unless a move to the holder is unfinished.
    #[must_use]
    pub fn advice(&self) -> String {
        const RANGES: usize = 500;
        let again = match self.slots.ranges().len() > RANGES {
            true => " These are the first of the slots: the finding names the next ones then.",
            false => "",
        };
        let slots: Vec<String> =
            self.slots.ranges().iter().take(RANGES).map(|range| range.for_shell()).collect();
        let cli = format!("redis-cli -h {} -p {}", self.holder.host(), self.holder.port());
        format!(
            "`{cli} CLUSTER GETKEYSINSLOT {first} 100` names some. To give them back to clients, run `for slot in {slots}; do {cli} CLUSTER SETSLOT $slot IMPORTING {id}; done` and ask for repair, which waits a minute for other movers. Where {owner} has a key too, its value stays, but a key that clients have deleted since comes back.{again} If they are outdated, delete them as /docs/errors/keys_left_behind says",
            first = self.slots.iter().next().unwrap_or_default(),
            slots = slots.join(" "),
            id = self.owner_id,
            owner = self.owner,
        )
    }
}

impl fmt::Display for MisplacedKeys<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys = count(self.keys, "key");
        let noun = if self.slots.count() == 1 { "slot" } else { "slots" };
        let slots = self.slots.abridged();
        write!(f, "{} holds {keys} of the {noun} {slots}, which {} serves", self.holder, self.owner)
    }
}

/// Advice for misplaced keys whose slots the layout gives to their holder.
pub const FINISH_THE_MOVE: &str = "Finish the move: retry the plan that broke off, or else ask for a repair. A key that clients write meanwhile loses its earlier contents. If no move brought these keys there, they may be outdated: delete them as /docs/errors/keys_left_behind says";

/// How keys come to be misplaced.
pub const CAUSES: &str = "That comes of a move which broke off half-way, or of a start from a snapshot that is older than the last move";

/// Advice for a node that [`may_import_old_keys`].
pub const OLD_KEYS_FIRST: &str = "If it was started from a snapshot that is older than the last move, a repair brings back keys that clients have deleted since: delete them there first, as /docs/errors/keys_left_behind says";

/// Advice for misplaced keys whose slots the node does not report.
pub const FIND_HIDDEN: &str = "It deletes them if the server itself moves those slots to it. Save them first (BGSAVE, and copy the snapshot). Then find their slots and give them back to clients, or delete them, as /docs/errors/keys_left_behind says";

/// Describes a node's misplaced keys whose slots it does not report, if it has any.
#[must_use]
pub fn hidden(holder: &Address, report: &Report) -> Option<String> {
    let keys = Some(report.statistics.hidden_keys).filter(|keys| *keys > 0)?;
    Some(format!("{holder} holds {} of slots that it does not serve", count(keys, "key")))
}

/// The slots that a node shows as moving, or that Reeve may have left half-way.
#[must_use]
pub fn on_their_way(seen: &Observation) -> SlotSet {
    shown_as_moving(seen.views(), |_| true).union(&seen.slots_opened_by_reeve())
}

/// Whether a primary shows a slot as half-way that Reeve has not opened. Only a repair goes on from there.
#[must_use]
pub fn are_slots_open_by_others(seen: &Observation) -> bool {
    // Any plan closes what a former source without slots still shows as migrating.
    let views = views_of_primaries(seen).filter(|view| !view.my_slots().is_empty());
    let open = shown_as_moving(views, |_| true);
    !open.difference(&seen.slots_opened_by_reeve()).is_empty()
}

/// Whether a node imports slots that nobody gives it, and holds keys of them. A move that broke off leaves that, but
/// so does a start from a snapshot that is older than the last move.
#[must_use]
pub fn may_import_old_keys(report: &Report, seen: &Observation) -> bool {
    let (Some(view), Some(counts)) = (&report.cluster, &report.foreign_keys) else { return false };
    let imported = view.imported_slots();
    !imported.is_empty()
        && imported
            .difference(&served_by_both_ends(seen))
            .iter()
            .any(|slot| counts.get(&slot).is_some_and(|keys| *keys > 0))
}

/// The slots that a primary shows as moving, at either end.
#[must_use]
pub fn open_at_primaries(seen: &Observation) -> SlotSet {
    shown_as_moving(views_of_primaries(seen), |_| true)
}

/// The moving slots whose keys clients find at both ends. A replica that takes over from the source
/// does not know of the move (before Valkey 8), and sends nobody to the target.
#[must_use]
pub fn served_by_both_ends(seen: &Observation) -> SlotSet {
    shown_as_moving(views_of_primaries(seen), |open| open.giving)
}

fn views_of_primaries(seen: &Observation) -> impl Iterator<Item = &ClusterView> {
    let primaries = seen.reports().filter(|(_, report)| report.role == Role::Primary);
    primaries.filter_map(|(_, report)| report.cluster.as_ref())
}

/// The slots of atomic migrations, and the open slots that count.
fn shown_as_moving<'a>(
    views: impl Iterator<Item = &'a ClusterView>,
    counts: impl Fn(&OpenSlot) -> bool,
) -> SlotSet {
    views.fold(SlotSet::empty(), |all, view| {
        let open = view.open.iter().filter(|open| counts(open)).map(|open| open.slot).collect();
        view.jobs.iter().fold(all.union(&open), |all, job| all.union(&job.slots))
    })
}

/// The command, for a shell, by which a node gives up its claim to slots and keeps their keys.
#[must_use]
pub fn how_to_release(slots: &SlotSet) -> String {
    const RANGES: usize = 500;
    let words: Vec<String> = slots.ranges().iter().take(RANGES).map(|r| r.for_shell()).collect();
    let more = if slots.ranges().len() > RANGES { " (the first of the slots)" } else { "" };
    format!("`CLUSTER DELSLOTS {}`{more}", words.join(" "))
}
