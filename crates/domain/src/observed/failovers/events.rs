//! The journal events of a failover, from `failover.detected` to `failover.completed` or
//! `failover.failed`.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;
use uuid::Uuid;

pub use crate::model::downtime::Downtime;
use crate::model::event::EventType;
use crate::model::id::{InstanceId, PlanId, ShardId};
use crate::model::node::Address;
use crate::model::words::words;

/// One event of a failover.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum FailoverEvent {
    Detected(FailoverDetected),
    Started(FailoverStarted),
    Completed(FailoverCompleted),
    Failed(FailoverFailed),
}

impl FailoverEvent {
    /// The plan that caused the failover.
    #[must_use]
    pub fn plan(&self) -> Option<PlanId> {
        match self {
            Self::Started(started) => started.plan,
            Self::Completed(completed) => completed.plan,
            Self::Detected(_) | Self::Failed(_) => None,
        }
    }

    #[must_use]
    pub fn shard(&self) -> ShardId {
        match self {
            Self::Detected(detected) => detected.shard,
            Self::Started(started) => started.shard,
            Self::Completed(completed) => completed.shard,
            Self::Failed(failed) => failed.shard,
        }
    }

    #[must_use]
    pub fn kind(&self) -> EventType {
        match self {
            Self::Detected(_) => EventType::FailoverDetected,
            Self::Started(_) => EventType::FailoverStarted,
            Self::Completed(_) => EventType::FailoverCompleted,
            Self::Failed(_) => EventType::FailoverFailed,
        }
    }
}

/// What `failover.detected` says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FailoverDetected {
    /// The same in all events of this failover.
    pub failover: Uuid,
    pub shard: ShardId,
    pub old_primary: Address,
    pub detected_at: DateTime<Utc>,
    /// Which instance noticed.
    pub detected_by: InstanceId,
    /// When the old primary last answered.
    pub last_seen_at: Option<DateTime<Utc>>,
    /// The failover that ended with `no_successor`, if this one only tells how that outage ends. Nothing new has failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<Uuid>,
}

/// What `failover.started` says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FailoverStarted {
    pub failover: Uuid,
    pub shard: ShardId,
    pub old_primary: Address,
    pub cause: FailoverCause,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanId>,
    pub detected_at: DateTime<Utc>,
    pub detected_by: InstanceId,
    pub started_at: DateTime<Utc>,
}

/// What `failover.completed` says, and `primary.changed`, which comes with it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FailoverCompleted {
    pub failover: Uuid,
    pub shard: ShardId,
    pub old_primary: Address,
    pub new_primary: Address,
    pub cause: FailoverCause,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanId>,
    /// Whether Reeve decided on that plan by itself, because the primary was gone; left out if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub automatic: bool,
    pub detected_at: DateTime<Utc>,
    pub detected_by: InstanceId,
    pub completed_at: DateTime<Utc>,
    /// For how long nobody took writes; left out where nobody can tell.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unavailable_ms: Option<Downtime>,
    /// What the old primary may have taken and the new one not; left out where nothing is known of it, and
    /// where the old one handed over, which loses nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub possibly_lost: Option<LostWrites>,
    /// How many keys fewer the new primary has than the old one had, where it was not seen to copy that one, or
    /// lacks many although it did. A flush just before the failure counts too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing_keys: Option<u64>,
}

/// What `failover.failed` says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FailoverFailed {
    pub failover: Uuid,
    pub shard: ShardId,
    pub old_primary: Address,
    pub reason: FailureReason,
    pub detected_at: DateTime<Utc>,
    pub failed_at: DateTime<Utc>,
    /// For how long nobody took writes until the old primary did again; left out where it does not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unavailable_ms: Option<Downtime>,
    /// How many keys fewer the old primary has than when it last answered, where it was started anew:
    /// empty, or from an older dump.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing_keys: Option<u64>,
}

/// Why the primary of a shard became another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[schema(as = Cause)]
pub enum FailoverCause {
    /// The old primary failed, and no plan replaced it: the nodes or their Sentinels did, or a person.
    Election,
    /// A plan of Reeve's.
    Planned,
    /// Somebody else did it while the old primary was well.
    External,
}

words!(FailoverCause, FailureReason);

/// Why nobody took over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[schema(as = NotTaken)]
pub enum FailureReason {
    /// The old primary serves again.
    PrimaryReturned,
    /// There is still no primary.
    NoSuccessor,
    /// The node that a plan had named did not become primary.
    GivenUp,
}

/// What the old primary may have taken and the new one not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LostWrites {
    /// Of the replication stream, as far as it was seen: by how much the new primary was behind when each was
    /// last asked.
    pub bytes: u64,
    /// How long the old primary took writes that the new one may lack: from when that certainly had all of them
    /// until the old one was gone. So what came after the last look counts too, which nobody saw. 0 with
    /// `bytes` above 0 means that the time is not known.
    pub seconds: u64,
}
