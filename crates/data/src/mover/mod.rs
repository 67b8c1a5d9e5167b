//! Moves slots by copy and switch. The source stays whole while the keys of some slots are copied; then the slots change
//! owner under a short pause of writes, and the source's keys are deleted.
//!
//! Keys are listed and dumped, and the replication stream tells which of them to dump again. Keys that are too large for
//! `DUMP` come from a snapshot in pieces, and their commands are replayed. A move can break off anywhere: [`settle`] then
//! removes whatever copy is not the owner's.

mod changes;
mod chunks;
mod cluster;
mod copying;
mod large_keys;
mod migrating;
mod replicas;
mod settling;
mod switch;

use std::path::PathBuf;

use reeve_domain::gate::Permit;
use reeve_domain::model::backup::Position;
use reeve_domain::model::fault::{NO_REPLY, TARGET_FULL, TRY_AGAIN};
use reeve_domain::model::slot_moves::LargeKeys;
use reeve_domain::model::{Address, Capabilities, Fault, SlotSet};
use reeve_domain::steps::move_slots::End;

pub use self::migrating::DirectTransfer;
pub use self::settling::settle;
use crate::DataError;
use crate::connection::{Connection, Nodes};

pub type Moved<T = ()> = Result<T, Fault>;

pub struct SlotMove<'a> {
    pub nodes: &'a dyn Nodes,
    pub permit: Permit,
    pub keeper: &'a dyn Keeper,
    pub source: End,
    pub target: End,
    pub slots: SlotSet,
    /// What the target and its replicas can read.
    pub target_server: Capabilities,
    /// The node whose stream is followed: the source, or a replica of it.
    pub tapped: Address,
    /// The node that may fork for a snapshot, if any has the memory.
    pub forks: Option<Address>,
    pub source_replicas: Vec<Address>,
    /// The replicas that have to have the keys before a switch.
    pub target_replicas: Vec<Address>,
    /// Set if Reeve's login may not read keys, so that the source has to send them.
    pub direct: Option<DirectTransfer>,
    pub max_latency_ms: u64,
    /// How many bytes the target should take, if it has a limit.
    pub room: Option<u64>,
    /// Whether the source evicts keys too, so that one that the target evicts is no loss.
    pub tolerates_evictions: bool,
    /// A node that loses all of its slots at once to one that had none takes that for its successor.
    pub moves_first_slot_alone: bool,
    pub large: LargeKeys,
    pub spool_folder: PathBuf,
}

/// Who has a move done.
pub trait Keeper: Sync {
    /// Whether more slots may be begun.
    fn has_time(&self) -> bool;

    /// Runs a switch while nobody looks at the nodes, who would see slots without an owner.
    fn unobserved(&self, switch: &mut dyn FnMut() -> Moved) -> Moved;

    fn note_keys_left(&self, keys: u64);

    fn note_moved(&self, slots: usize, keys: u64);

    fn begin_backlog(&self, control: &mut Connection) -> crate::Result<()>;

    fn begin_snapshot(&self, connection: &mut Connection) -> crate::Result<Position>;
}

impl From<DataError> for Fault {
    fn from(error: DataError) -> Self {
        match error {
            DataError::Refused { node, message } => {
                match message.split_once(' ').unwrap_or((&message, "")) {
                    ("OOM", why) => {
                        Self::new(TARGET_FULL, format!("{node} takes no more keys: {why}"), &node)
                    }
                    (code, rest) => Self::of_refusal(code, rest.to_owned(), &node),
                }
            }
            DataError::Connection { node, why } => Self::new(NO_REPLY, why, &node),
            other => Self { code: TRY_AGAIN.to_owned(), message: other.to_string(), node: None },
        }
    }
}
