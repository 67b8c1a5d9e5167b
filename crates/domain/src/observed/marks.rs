//! Marks: what Reeve has to undo on a node, or to remember about it. A change is marked before its command is sent.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::id::{BackupId, ShardId};
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::model::{SourceSpec, Spec};

/// What Reeve left on a node and must take away again; committed before the command that leaves it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct Mark {
    pub node: Address,
    pub what: MarkKind,
}

/// Says that a node's config file may be rewritten: that was accepted, or could do no harm.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RewriteClearance {
    /// The process at that time. What it has gained since came by commands, and so is in no file.
    pub run_id: String,
    /// The modules and users that a rewrite would name then; `None` if an earlier release rewrote the file, and did not note them.
    pub lines: Option<BTreeSet<String>>,
}

/// Whether the topology has only a part of the keys of a restore.
#[must_use]
pub fn is_half_restored(marks: &[Mark]) -> bool {
    marks.iter().any(|mark| mark.what.restoring().is_some_and(|restoring| !restoring.staged))
}

/// Whether a primary was replaced, and may come back to take writes of its own.
#[must_use]
pub fn has_former_primary(marks: &[Mark]) -> bool {
    marks.iter().any(|mark| mark.what.deposed().is_some())
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(tag = "mark", rename_all = "snake_case")]
pub enum MarkKind {
    /// A setting that is changed for a while.
    Setting(SettingMark),
    /// Lasting settings that were set but perhaps not yet written to the config file.
    Unwritten,
    /// A cluster identity that was taken from this node by a reset, or that is to be; others may
    /// still know it.
    Identity(IdentityMark),
    /// This node was told to take its shard over, or did so by itself. Until some time has passed the
    /// shard is left to rest: an election too soon after another is refused, or worse.
    Hold(HoldMark),
    /// Slots that may be half-way from one node to another, since Reeve moves them.
    OpenSlots(OpenSlotsMark),
    /// Writes to this node may wait, since it was told to let them.
    Paused(PausedMark),
    /// Another node was told to take over from this one, which may not know it yet.
    Deposed(DeposedMark),
    /// This primary was started anew without the keys that it had: nobody is to follow it unasked.
    Emptied(EmptiedMark),
    /// Somebody was told to start this node again, or to end its process.
    RestartDue(RestartDueMark),
    /// This node has loaded its certificates, and was trusted afterwards.
    CertificatesLoaded(CertificatesLoadedMark),
    /// Reeve gave this node an ACL user, which it has to take away when nobody wants it there any more.
    User(UserMark),
    /// This Sentinel was told what to log in to the data nodes with, which it does not show.
    LoginTold(LoginToldMark),
    /// This node may refuse an old login, which it has to accept again unless that is seen to harm nobody.
    LoginEnded(LoginEndedMark),
    /// This replica has disconnected its clients, so that the Sentinels log in again.
    Reconnected,
    /// A restore has begun to write, and is not complete.
    Restoring(RestoringMark),
    /// This restore is complete.
    Restored(RestoredMark),
    /// The ACL users of this node may have lost their keys for a restore.
    KeysTaken(KeysTakenMark),
    /// This process refuses the keys to all but Reeve.
    ClientsOut(ClientsOutMark),
    /// The replication backlog was enlarged for continuous backups.
    Backlog(BacklogMark),
    /// The topology is kept a copy of a source, for which its keys may be deleted.
    Copy(CopyMark),
    /// The topology was a copy, and some of its keys may still have expiries that are held back.
    ExpiriesHeld,
    /// The topology has taken over from another one, and so gets its clients if both have the same master name.
    TookOver(TookOverMark),
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct SettingMark {
    pub name: String,
    /// The value that it had before.
    pub original: String,
    /// Set if the setting fences the source of a cut-over. It then stays until a person has it lifted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cut_over: Option<CutOverFence>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct CutOverFence {
    /// The topology that has taken over.
    pub to: String,
    /// The commands for scripts that each ACL user has lost, on servers whose scripts ignore the setting.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub script_rights: BTreeMap<String, Vec<String>>,
}

impl SettingMark {
    #[must_use]
    pub fn new(name: String, original: String) -> Self {
        Self { name, original, cut_over: None }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct IdentityMark {
    pub id: ClusterNodeId,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct HoldMark {
    pub shard: ShardId,
    pub until: DateTime<Utc>,
    /// Whether the nodes elected it by themselves: then only plans that are not urgent wait.
    #[serde(default)]
    pub elected: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct OpenSlotsMark {
    #[schema(value_type = String)]
    pub slots: SlotSet,
    pub from: ClusterNodeId,
    pub to: ClusterNodeId,
    /// Whether the keys are copied, so that a slot's owner has them all, and those at the other end are to be deleted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub copied: bool,
    /// Whether the servers migrate the slots atomically to this node, whose replicas have yet to confirm the keys.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unconfirmed: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct PausedMark {
    /// When it ends by itself.
    pub until: DateTime<Utc>,
    /// The process that has accepted the pause. Without it, the command may not have been sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paused_run_id: Option<String>,
}

impl PausedMark {
    /// Whether the pause may be that of this process. A restart ends a pause.
    #[must_use]
    pub fn is_for(&self, run_id: &str) -> bool {
        self.paused_run_id.as_ref().is_none_or(|id| id == run_id)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct DeposedMark {
    pub shard: ShardId,
    pub successor: Address,
    /// The process that is deposed.
    pub run_id: String,
    /// The history that both shared, and how far the successor had it.
    pub replid: String,
    pub offset: u64,
    /// Whether it was not asked.
    pub forced: bool,
    /// Servers outside the topology that copied it, such as a backup. They connect again when it comes back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outside_replicas: Vec<Address>,
    /// The process that was seen last, where the node did not answer and `run_id` is therefore empty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_run_id: Option<String>,
    /// When the node answered last or, if it never did, was first missed; null if it answered at the failover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_seen_at: Option<DateTime<Utc>>,
    /// The node's own replication id when it was seen last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_replid: Option<String>,
    /// How many keys the node had when it was seen last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_keys: Option<u64>,
    /// How many keys the successor had when it took over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor_keys: Option<u64>,
    /// The successor's process when it took over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor_run_id: Option<String>,
    /// Whether the mark comes from a restored database. The node may have led again since, so its data is not given up unasked.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_backup: bool,
    /// Whether the node has taken writes since that are not given up unasked: in a new process, while the shard had
    /// no other primary, or far more than its last ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub served_alone: bool,
    /// Whether a later primary has lost its data, so that this node may have the last copy. That is not given up unasked.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub successor_emptied: bool,
}

impl DeposedMark {
    /// The run id of the process that was replaced; empty if Reeve has never seen it.
    #[must_use]
    pub fn replaced_run_id(&self) -> &str {
        self.last_run_id.as_ref().unwrap_or(&self.run_id)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct EmptiedMark {
    /// The process that has nothing.
    pub run_id: String,
    /// What the process before it had.
    pub keys: u64,
    pub offset: u64,
    /// Whether that process wrote an append-only file.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub appended: bool,
    /// Whether the node was detached and emptied without a restart, as a member is that gets removed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub retired: bool,
    /// Whether Reeve has kept a replica from copying this process.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub held_back: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct CertificatesLoadedMark {
    /// Which change that was for.
    pub asked_at: DateTime<Utc>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct RestartDueMark {
    /// The process that is to be gone.
    pub run_id: String,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct LoginToldMark {
    pub credential: String,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct UserMark {
    /// Its name on the node.
    pub user: String,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct LoginEndedMark {
    /// The old credential.
    pub credential: String,
    /// The user that was disabled; nothing where only a password ended.
    pub user: Option<String>,
    pub since: DateTime<Utc>,
    /// The IP addresses that were connected then.
    pub hosts: BTreeSet<String>,
}

#[derive(
    Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
#[schema(as = MarkKindRestoring)]
pub struct RestoringMark {
    /// Whether the restore writes under staging names, so that the topology still has all of its own keys.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub staged: bool,
    /// Whether the topology had neither keys nor functions before.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub was_empty: bool,
    /// The backup that has all that the topology held before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub safety_copy: Option<BackupId>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct RestoredMark {
    /// Which restore that was.
    pub asked_at: DateTime<Utc>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct KeysTakenMark {
    /// The patterns and selectors that each user had.
    pub users: BTreeMap<String, Vec<String>>,
    /// The replication id of the node at that time.
    pub replid: String,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct ClientsOutMark {
    pub run_id: String,
    /// Whether this process served as a primary in the middle of a restore before it was closed, as after a restart.
    /// Applications may have written to it then.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub was_open: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct BacklogMark {
    /// The size that it had before, in bytes.
    pub original: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct CopyMark {
    /// Tells this copy from others.
    pub asked_at: DateTime<Utc>,
    /// The spec lacks it from the moment at which a cut-over is asked for.
    pub source: Box<SourceSpec>,
    pub copies_functions: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct TookOverMark {
    /// When its copy was asked for. Of two that have taken over from each other, the later counts.
    pub asked_at: DateTime<Utc>,
    pub topology: String,
}

impl CopyMark {
    #[must_use]
    pub fn id(&self) -> String {
        self.asked_at.timestamp_micros().to_string()
    }

    /// Its source, with the logins that the spec has for that by now.
    #[must_use]
    pub fn source_by<'a>(&'a self, spec: &'a Spec) -> &'a SourceSpec {
        spec.source().filter(|source| source.is_same_as(&self.source)).unwrap_or(&self.source)
    }
}

/// What the topology with these marks is kept a copy of. Not the spec decides that, but the plan that got consent.
#[must_use]
pub fn copy_of(marks: &[Mark]) -> Option<&CopyMark> {
    marks.iter().filter_map(|mark| mark.what.copy()).max()
}

/// The marks that stay when all is as wanted. In a copy, those that keep applications out are among them.
#[must_use]
pub fn is_lasting_among(marks: &[Mark], mark: &Mark) -> bool {
    mark.what.is_lasting() || (mark.what.is_of_running_restore() && copy_of(marks).is_some())
}

impl MarkKind {
    #[must_use]
    pub fn copy(&self) -> Option<&CopyMark> {
        let Self::Copy(copy) = self else { return None };
        Some(copy)
    }

    /// Whether the mark stays as long as the topology wants what it records. Such a mark never
    /// makes a plan wait for a node.
    #[must_use]
    pub fn is_lasting(&self) -> bool {
        matches!(
            self,
            Self::User(_)
                | Self::Restored(_)
                | Self::Backlog(_)
                | Self::Copy(_)
                | Self::TookOver(_)
        ) || self.cut_over_fence().is_some()
    }

    #[must_use]
    pub fn cut_over_fence(&self) -> Option<&CutOverFence> {
        self.setting()?.cut_over.as_ref()
    }

    /// Whether a restore leaves this only until applications are let in again.
    #[must_use]
    pub fn is_of_running_restore(&self) -> bool {
        matches!(self, Self::KeysTaken(_) | Self::ClientsOut(_))
            || self.restoring().is_some_and(|restoring| !restoring.staged)
    }

    #[must_use]
    pub fn restoring(&self) -> Option<&RestoringMark> {
        let Self::Restoring(restoring) = self else { return None };
        Some(restoring)
    }

    #[must_use]
    pub fn clients_out(&self) -> Option<&ClientsOutMark> {
        let Self::ClientsOut(out) = self else { return None };
        Some(out)
    }

    #[must_use]
    pub fn keys_taken(&self) -> Option<&KeysTakenMark> {
        let Self::KeysTaken(taken) = self else { return None };
        Some(taken)
    }

    /// Whether the mark records something that an ended plan should have undone. A shard's hold after a failover
    /// outlives the plan, and a record that a request was sent needs no undoing.
    #[must_use]
    pub fn is_leftover(&self) -> bool {
        !self.is_lasting()
            && !matches!(
                self,
                Self::Hold(_)
                    | Self::RestartDue(_)
                    | Self::CertificatesLoaded(_)
                    | Self::Reconnected
            )
    }

    /// The name of the user that the node was given, if the mark is about one.
    #[must_use]
    pub fn user(&self) -> Option<&str> {
        let Self::User(given) = self else { return None };
        Some(&given.user)
    }

    /// The revoked login that may have to be restored, if the mark is about one.
    #[must_use]
    pub fn login_ended(&self) -> Option<&LoginEndedMark> {
        let Self::LoginEnded(ended) = self else { return None };
        Some(ended)
    }

    /// Who took over from the node, if the mark is about that.
    #[must_use]
    pub fn deposed(&self) -> Option<&DeposedMark> {
        let Self::Deposed(deposed) = self else { return None };
        Some(deposed)
    }

    /// What a primary held before it restarted empty, if the mark is about that.
    #[must_use]
    pub fn emptied(&self) -> Option<&EmptiedMark> {
        let Self::Emptied(emptied) = self else { return None };
        Some(emptied)
    }

    /// The setting that is changed for a while, if the mark is about one.
    #[must_use]
    pub fn setting(&self) -> Option<&SettingMark> {
        let Self::Setting(setting) = self else { return None };
        Some(setting)
    }

    /// The shard's failover hold, if the mark is about one.
    #[must_use]
    pub fn hold(&self) -> Option<&HoldMark> {
        let Self::Hold(hold) = self else { return None };
        Some(hold)
    }

    /// The slots that may be half-way, if the mark is about some.
    #[must_use]
    pub fn open_slots(&self) -> Option<&OpenSlotsMark> {
        let Self::OpenSlots(open) = self else { return None };
        Some(open)
    }

    /// The cluster node id that all nodes must forget, if the mark is about one.
    #[must_use]
    pub fn identity(&self) -> Option<&ClusterNodeId> {
        let Self::Identity(was) = self else { return None };
        Some(&was.id)
    }
}
