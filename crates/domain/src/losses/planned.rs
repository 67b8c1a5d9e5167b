//! The losses that follow from what a step is to do, whatever the nodes hold when it runs.

use super::wording::{SAVE_FIRST, data_loss};
use crate::model::text::count;
use crate::model::{Address, Hazard, SlotSet, hazard};

/// A loss that a step names itself. Those that depend on a comparison of nodes are a [`Loss`](super::Loss).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlannedLoss<'a> {
    /// A node is flushed, and taken out of its cluster if it is in one.
    Flush { node: &'a Address, keys: u64, functions: bool, leaves_cluster: bool },
    /// A new setting makes a node drop keys or files. `effect` continues a sentence about the node.
    Setting { node: &'a Address, evicts: bool, effect: &'a str },
    /// A primary is replaced without its last writes. `how` says which writes those are.
    ForcedFailover { from: &'a Address, how: String },
    /// Sentinels are told to fail over although they may watch another deployment under this name.
    OtherDeployment { master_name: &'a str, evidence: String },
    /// Sentinels that cannot be reached may have promoted this node.
    UnreachableRival { rival: &'a Address },
    /// A node that restarted as a second primary is demoted.
    SecondPrimary { node: &'a Address, primary: &'a Address },
    /// A Sentinel would watch the same nodes under two names.
    WatchedTwice { sentinel: &'a Address, name: &'a str, new_name: &'a str, how_to_rename: &'a str },
    /// The slots of a shard that is gone are given to a new node.
    LostShard { index: u16, heir: &'a Address, members: String, restored_keys: Option<u64> },
    /// A replica takes the slots of its dead primary without an election.
    InheritedSlots { heir: &'a Address, dead: &'a Address, slots: &'a SlotSet },
    /// A node that has lost its cluster identity joins as a replica.
    JoinWithoutIdentity { node: &'a Address },
    /// A node joins although it claims the slots of another shard. `commands` would keep its keys.
    JoinWithLostClaim { node: &'a Address, commands: &'a str },
    /// Valkey's atomic migration meets keys outside database 0.
    MisplacedWrites { from: &'a Address, to: &'a Address },
    /// A move key by key meets keys outside database 0.
    DroppedWrites { from: &'a Address, to: &'a Address },
    /// The target of a move evicts keys. `lack` says how much room it lacks.
    FullTarget { node: &'a Address, lack: &'a str },
    /// Keys that may come from an old snapshot go back to the owners of their slots.
    OldKeys { holder: &'a Address, keys: u64 },
    /// Applications are let in after half a restore.
    HalfRestored { topology: &'a str },
    /// A cut-over cannot make its source refuse writes.
    SourceStaysWritable { topology: &'a str, source: &'a str },
    /// A cut-over cannot keep the scripts of its source from writing.
    ScriptsWriteOn { topology: &'a str, source: &'a str },
    /// A source that was cut over takes writes again.
    LiftedFence { topology: &'a str, successor: &'a str },
    /// A standby takes over without asking its source.
    ForcedCutOver { topology: &'a str, source: &'a str, current_at: Option<String> },
    /// A standby takes over in the middle of a full sync.
    IncompleteCopy { topology: &'a str, source: &'a str },
}

impl PlannedLoss<'_> {
    /// The hazard of this loss. `step` is the key of the step that causes it.
    #[must_use]
    pub fn hazard(&self, step: String) -> Hazard {
        data_loss(self.id(), step, self.why())
    }

    fn id(&self) -> String {
        match self {
            Self::Flush { node, .. } => hazard::flush(node),
            Self::Setting { node, evicts: true, .. } | Self::FullTarget { node, .. } => {
                hazard::evict(node)
            }
            Self::Setting { node, .. }
            | Self::JoinWithoutIdentity { node }
            | Self::JoinWithLostClaim { node, .. } => hazard::discard(node),
            Self::ForcedFailover { from: node, .. }
            | Self::UnreachableRival { rival: node }
            | Self::SecondPrimary { node, .. }
            | Self::InheritedSlots { dead: node, .. } => hazard::lost_writes(node),
            Self::OtherDeployment { master_name, .. } => format!("other_deployment:{master_name}"),
            Self::WatchedTwice { name, .. } => format!("watched_twice:{name}"),
            Self::LostShard { index, .. } => format!("lost_shard:{index}"),
            Self::MisplacedWrites { from, .. } | Self::DroppedWrites { from, .. } => {
                format!("misplaced_writes:{from}")
            }
            Self::OldKeys { holder, .. } => format!("old_keys:{holder}"),
            Self::HalfRestored { topology } => format!("{}{topology}", hazard::HALF_RESTORED),
            Self::SourceStaysWritable { topology, .. } | Self::ScriptsWriteOn { topology, .. } => {
                format!("source_stays_writable:{topology}")
            }
            Self::LiftedFence { topology, .. } => format!("lift_fence:{topology}"),
            Self::ForcedCutOver { topology, .. } => format!("lost_writes:{topology}"),
            Self::IncompleteCopy { topology, .. } => format!("incomplete_copy:{topology}"),
        }
    }

    fn why(&self) -> String {
        match self {
            Self::Flush { node, keys, functions, leaves_cluster } => {
                let functions = if *functions { ", its functions" } else { "" };
                let place = if *leaves_cluster { ", and its place in its cluster" } else { "" };
                format!("{node} loses its {}{functions}{place}", count(*keys, "key"))
            }
            Self::Setting { node, effect, .. } => format!("{node} {effect}"),
            Self::ForcedFailover { how, .. } => how.clone(),
            Self::OtherDeployment { evidence, .. } => evidence.clone(),
            Self::UnreachableRival { rival } => format!(
                "{rival} does not answer, nor do most Sentinels. If they are only cut off, they may have made it primary, and all that it has taken since can be lost"
            ),
            Self::SecondPrimary { node, primary } => format!(
                "{node} has come back as a second primary beside {primary}, since it was started without `replicaof`: what clients have written to it since is lost when it becomes a replica"
            ),
            Self::WatchedTwice { sentinel, name, new_name, how_to_rename } => format!(
                "{sentinel} watches these nodes as `{name}`, and is to watch them as `{new_name}` too: a failover then loses writes. Remove one of the names; to keep `{name}`, {how_to_rename}"
            ),
            Self::LostShard { index, heir, members, restored_keys } => {
                let how = restored_keys.map_or("empty".to_owned(), |keys| {
                    format!("with only the {} of its backup", count(keys, "key"))
                });
                format!(
                    "the keys of shard {index} are given up: {heir} serves its slots {how}. What {members} had on disk may be the only copy; copy those files before you start one of them again, since it may follow {heir} then and delete what it had"
                )
            }
            Self::InheritedSlots { heir, dead, slots } => format!(
                "{heir} serves slots {} with the keys that it got as a replica. Whatever only {dead} has is lost: copy its files before you start it again",
                slots.abridged()
            ),
            Self::JoinWithoutIdentity { node } => format!(
                "{node} runs without its nodes.conf or is another server, and may hold keys that the primary of its shard lacks. It drops them when it joins, {SAVE_FIRST}"
            ),
            Self::JoinWithLostClaim { node, commands } => format!(
                "{node} claims slots that a node of another shard serves, as after a start without its nodes.conf, and drops its keys of those when it joins. They are the only copy if the slots were moving there key by key; after a move of whole slots (Valkey 9, Redis 8.4), the source has them all. To keep them, first send it {commands}, and ask again"
            ),
            Self::MisplacedWrites { from, to } => format!(
                "{from} has keys outside database 0, and Valkey may put writes to slots that move into a wrong database, over the keys there: stop all writers before you accept this. Afterwards the replicas of {to} may do so with any write: have them take a full sync"
            ),
            Self::DroppedWrites { from, to } => format!(
                "{to} has keys outside database 0, so the slots move key by key. What clients write to {from} outside database 0 meanwhile may be lost: stop those writers before you accept this"
            ),
            Self::FullTarget { lack, .. } => {
                format!("{lack}: raise its maxmemory first, or it evicts keys")
            }
            Self::OldKeys { holder, keys } => format!(
                "{holder} has {} of other nodes' slots that no migration has brought since its start, so they may come from an old snapshot. Those that clients have deleted since come back. But if a move broke off before that start, they are the only copy: look at them first, as /docs/errors/keys_left_behind says",
                count(*keys, "key")
            ),
            Self::HalfRestored { topology } => format!(
                "the restore of {topology} is not complete: applications get a part of its keys, some of which may not expire for centuries. A new restore mends that"
            ),
            Self::SourceStaysWritable { topology, source } => format!(
                "Reeve may not have {source} refuse writes, and {topology} does not get later ones: stop its writers first"
            ),
            Self::ScriptsWriteOn { topology, source } => format!(
                "scripts on {source} ignore `min-replicas-to-write`, and Reeve may not use ACL LIST and ACL SETUSER there. {topology} does not get their later writes: stop their callers first"
            ),
            Self::LiftedFence { topology, successor } => format!(
                "{successor} has taken over from {topology}. Applications that still use {topology} can write to it again, and {successor} never gets those writes"
            ),
            Self::ForcedCutOver { topology, source, current_at } => {
                let when =
                    current_at.as_ref().map_or("lately".to_owned(), |at| format!("after {at}"));
                format!(
                    "{topology} may lack what was written to {source} {when}. That is not stopped from taking more writes: keep applications from it"
                )
            }
            Self::IncompleteCopy { topology, source } => format!(
                "{topology} has only a part of the keys of {source}, and applications get it as it is"
            ),
        }
    }
}
