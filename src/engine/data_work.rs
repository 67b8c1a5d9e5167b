//! What requests and keepers have done with the data itself. `src/backups` does it; simulated servers do without.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64};

use futures::future::BoxFuture;
use tokio::task::JoinHandle;
use tokio_util::sync::DropGuard;

use super::leases::Lease;
use crate::domain::backups::fitness::RestoreFacts;
use crate::domain::backups::schedule::BackupStanding;
use crate::domain::gate::Permit;
use crate::domain::model::access::Covered;
use crate::domain::model::backup::Position;
use crate::domain::model::key_report::ReportedShards;
use crate::domain::model::restore::RestoreTerm;
use crate::domain::model::slot_moves::LargeKeys;
use crate::domain::model::{
    Address, BackupId, BackupSpec, Fault, PlanId, Refusal, Topology, TopologyId, Warning,
};
use crate::domain::observed::Observation;
use crate::domain::operations::RestoreIntent;
use crate::domain::steps::move_slots::MoveSlots;
use crate::domain::steps::settle_copies::Settlement;
use crate::domain::steps::{LoadData, RollBack};
use crate::fleet::Target;

pub trait DataWork: Send + Sync {
    /// Refuses what cannot work, such as a repository that does not exist.
    fn check_spec<'a>(&'a self, backup: &'a BackupSpec) -> BoxFuture<'a, Result<(), Refusal>>;

    fn find_restorable<'a>(
        &'a self,
        intent: &'a RestoreIntent,
        nodes: &'a Nodes,
        limits: Option<&'a Covered>,
    ) -> BoxFuture<'a, Result<RestoreFacts, Refusal>>;

    /// What the newest key report says of the shards.
    fn reported_shards(&self, topology: TopologyId) -> Option<ReportedShards>;

    /// Why these nodes cannot be copied, if so.
    fn why_no_copy<'a>(
        &'a self,
        of: &'a [Address],
        nodes: &'a Nodes,
    ) -> BoxFuture<'a, Option<String>>;

    fn copy(&self, order: CopyOrder, nodes: Nodes, lease: &Lease) -> Job;

    /// Reads all that a restore is to write.
    fn check(&self, term: RestoreTerm, is_cluster: bool, lease: &Lease) -> Job;

    fn load(&self, step: LoadData, permit: Permit, nodes: Nodes, lease: &Lease) -> Job;

    fn roll_back(&self, step: RollBack, permit: Permit, nodes: Nodes, lease: &Lease) -> Job;

    /// Moves slots by copy and switch, until its turn is over.
    fn copy_slots(
        &self,
        step: MoveSlots,
        permit: Permit,
        large: LargeKeys,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy;

    fn settle_copies(
        &self,
        settlements: Vec<Settlement>,
        permit: Permit,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy;

    /// `None` until the archive of a topology with backups has been read.
    fn standing(&self, topology: TopologyId) -> Option<BackupStanding>;
}

/// A topology, a look at it, and how its nodes are reached.
#[derive(Clone)]
pub struct Nodes {
    pub wanted: Topology,
    pub seen: Arc<Observation>,
    pub targets: BTreeMap<Address, Target>,
}

/// What is saved before it is discarded.
pub struct CopyOrder {
    /// The id that the safety copy gets.
    pub id: BackupId,
    /// `None` for a standby, which is copied anew without a plan.
    pub plan: Option<PlanId>,
    /// Each with the position after which its commands are all that it has of its own, if there is one.
    pub nodes: BTreeMap<Address, Option<Position>>,
    /// Whether these are all primaries, and applications are kept from their keys.
    pub is_before_restore: bool,
    pub reason: String,
}

/// Work that goes on beside a keeper's looks, and is stopped when this is dropped.
pub struct Job {
    pub outcome: JoinHandle<Result<Option<Warning>, Fault>>,
    pub meter: Arc<Meter>,
    pub stop: DropGuard,
}

#[derive(Debug, Default)]
pub struct Meter {
    pub done: AtomicU64,
    pub total: AtomicU64,
}

/// Work on the keys of slots, which is stopped when this is dropped.
pub struct SlotCopy {
    pub stop: DropGuard,
    pub outcome: JoinHandle<Result<LargeKeys, Fault>>,
    pub turn: Arc<SlotTurn>,
}

#[derive(Debug, Default)]
pub struct SlotTurn {
    pub is_over: AtomicBool,
    /// Held by whoever looks at the nodes or switches slots, so that no look shows a slot without an owner.
    pub nodes: Arc<tokio::sync::Mutex<()>>,
    pub slots: AtomicU64,
    pub keys: AtomicU64,
    pub keys_left: AtomicU64,
}

impl Nodes {
    pub fn new(wanted: &Topology, seen: &Observation, target: impl Fn(&Address) -> Target) -> Self {
        let targets = seen.nodes.keys().map(|node| (node.clone(), target(node))).collect();
        Self { wanted: wanted.clone(), seen: Arc::new(seen.clone()), targets }
    }
}
