//! The inputs, time slice and results of a slot move.

use std::collections::BTreeSet;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use super::replicas::TargetReplicas;
use crate::clock::Clock;

use crate::domain::execution::standstill::Standstill;
use crate::domain::model::node::Address;
use crate::domain::model::slot::SlotSet;
use crate::domain::model::slot_moves::BigKey;
use crate::engine::keeper::executors::node_client::NodeClient;
use crate::engine::leases::Lease;

/// The timeout for short requests. Valkey waits up to 2 s for its replicas to confirm a slot state.
pub const SHORT: Duration = Duration::from_secs(4);

/// How long slots move between two looks. This matches how often a topology is watched.
pub const SLICE: Duration = Duration::from_secs(1);

/// How far a move may overrun its time slice to finish work in progress.
pub const GRACE: Duration = Duration::from_millis(250);

/// The slots to move, and the nodes between which they move.
pub struct Job<'a> {
    pub source: NodeClient<'a>,
    pub target: NodeClient<'a>,
    pub target_replicas: TargetReplicas<'a>,
    /// Where the source reaches the target, which may be another address than the one that Reeve
    /// uses.
    pub target_seen_by_source: Address,
    /// The other primaries. They are told of each slot that has moved, so that they need not wait
    /// for gossip.
    pub others: Vec<NodeClient<'a>>,
    pub slots: SlotSet,
    /// Whether the source has no other slots.
    pub empties_source: bool,
    /// Slots that are half-way already.
    pub open: BTreeSet<u16>,
    /// Slots that the target does not know are owned by the source.
    pub unknown_to_target: BTreeSet<u16>,
    /// Slots that the source already attributes to the target, but that no node serves.
    pub given_away: SlotSet,
    /// How long clients may wait because of the move, big keys excepted.
    pub max_latency_ms: u64,
    /// How long the source may block on an unresponsive target.
    pub standstill: Standstill,
    /// Big keys that were accepted, each with the stall that is expected of it.
    pub accepted: &'a [BigKey],
    /// The longest stall that needs no consent.
    pub free_stall_ms: u64,
    /// How long a server's own migration may wait before it sends its first key.
    pub wait_deadline_ms: u64,
    /// Whether the source has its replicas confirm each state of a slot.
    pub source_asks_replicas: bool,
    /// Whether the target has its replicas confirm each state of a slot.
    pub target_asks_replicas: bool,
    /// Whether the target may take several slots with one announcement, as far as can be seen.
    pub announces_together: bool,
    /// How many bytes the target should take before it is looked at again.
    pub room: Option<u64>,
}

impl Job<'_> {
    /// The slots that were half-way when the source took over from another node.
    pub fn inherited(&self) -> impl Iterator<Item = u16> {
        self.open.intersection(&self.unknown_to_target).copied()
    }
}

/// Until when a move may go on before everything is looked at again.
pub struct TimeSlice<'a> {
    pub lease: &'a Lease,
    pub clock: &'a dyn Clock,
    /// Set by [`Self::start`].
    pub until: OnceLock<Instant>,
    /// Stops every move at its next safe point.
    pub halt: &'a AtomicBool,
}

impl TimeSlice<'_> {
    /// Starts the clock if it is not running yet. Listing and measuring the first keys is excluded:
    /// over a high-latency link it takes longer than a whole slice, so no key would ever move.
    pub fn start(&self) {
        self.until.get_or_init(|| self.clock.instant() + SLICE);
    }

    fn has_time(&self, grace: Duration) -> bool {
        self.until.get().is_none_or(|until| self.clock.instant() < *until + grace)
    }

    /// Whether new work that takes up to `within` may start.
    #[must_use]
    pub fn may_begin(&self, within: Duration) -> bool {
        let in_time = !self.halt.load(Ordering::Relaxed) && self.has_time(Duration::ZERO);
        in_time && self.lease.lasts(within)
    }

    /// Whether work in progress may continue. The grace period avoids leaving slots half-moved.
    #[must_use]
    pub fn may_finish(&self, within: Duration) -> bool {
        self.has_time(GRACE) && self.lease.lasts(within)
    }
}

/// Counts what has moved in one time slice, for concurrent progress reports.
#[derive(Debug, Default)]
pub struct Counters {
    pub slots: AtomicU64,
    pub keys: AtomicU64,
    /// Keys that are still to move, as far as they were counted.
    pub keys_left: AtomicU64,
    pub bytes: AtomicU64,
    /// Whether keys were overwritten at the target.
    pub replaced: AtomicBool,
}

/// What became of big keys.
#[derive(Debug, Default)]
pub struct BigKeys {
    pub moved: Vec<MovedBigKey>,
    /// Nobody accepted these, so their slots stayed where they are.
    pub unaccepted: Vec<BigKey>,
}

/// A big key that has moved, and how long that took.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MovedBigKey {
    pub key: BigKey,
    pub actual_ms: u64,
}
