//! What the `data` of each type of event holds, in the journal and in what is sent to webhooks.
//!
//! Nothing in Reeve reads events by these types. The OpenAPI document is made from them, and tests
//! check with them that the journal holds what the document says.

use chrono::{DateTime, Utc};
use serde::Deserialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::backups::events::BackupData;
use crate::domain::diagnosis::finding::{Severity, Subject};
use crate::domain::diagnosis::remedy::Remedy;
use crate::domain::incidents::Salvaged;
use crate::domain::model::drill::Drill;
use crate::domain::model::event::EventType;
use crate::domain::model::id::{FindingId, NodeId, PlanId, RolloutId, ShardId, WebhookId};
use crate::domain::model::node::{Address, Labels};
use crate::domain::model::plan::{PlanError, WaitingFor};
use crate::domain::model::warning::Warning;
use crate::domain::observed::failovers::events::{
    FailoverCompleted, FailoverDetected, FailoverFailed, FailoverStarted, LostWrites,
};
use crate::domain::observed::ledger::vanished_keys::DataDeleted;
use crate::domain::webhooks::delivery::DisabledBecause;

macro_rules! event_data {
    ($($kind:ident: $data:ident;)*) => {
        /// The name of the schema of an event's data.
        #[must_use]
        pub fn name(kind: EventType) -> &'static str {
            match kind { $(EventType::$kind => stringify!($data),)* }
        }

        /// Checks that `data` matches its event's schema, with no extra fields.
        pub fn check(kind: EventType, data: &Value) -> Result<(), serde_json::Error> {
            match kind { $(EventType::$kind => $data::deserialize(data).map(|_| ()),)* }
        }
    };
}

event_data! {
    TopologyCreated: TopologyCreatedData;
    TopologyChanged: TopologyChangedData;
    TopologyDeleted: NoData;
    PlanProposed: PlanProposedData;
    PlanQueued: NoData;
    PlanStarted: NoData;
    PlanStepStarted: StepStartedData;
    PlanStepDone: StepDoneData;
    PlanStepFailed: StepFailedData;
    PlanPaused: PlanPausedData;
    PlanResumed: PlanResumedData;
    PlanSucceeded: PlanEndedData;
    PlanFailed: PlanEndedData;
    PlanCancelled: PlanEndedData;
    PlanSuperseded: PlanEndedData;
    PlanBigKeyMoved: BigKeyMovedData;
    NodeRegistered: NodeRegisteredData;
    NodeUp: NodeHealthData;
    NodeSuspect: NodeHealthData;
    NodeDown: NodeHealthData;
    NodeRecovered: NodeHealthData;
    NodeRemoved: NodeRegisteredData;
    NodeMoved: NodeMovedData;
    NodeRestartDue: NodeRestartDueData;
    NodeKillDue: NodeKillDueData;
    FailoverDetected: FailoverDetected;
    FailoverStarted: FailoverStarted;
    FailoverCompleted: FailoverCompleted;
    FailoverFailed: FailoverFailed;
    FailoverSuppressed: FailoverSuppressedData;
    PrimaryChanged: FailoverCompleted;
    SentinelSwitched: SentinelSwitchedData;
    FailoverWritesLost: WritesLostData;
    SplitBrainDetected: SplitBrainData;
    SplitBrainResolved: SplitBrainData;
    DataDeleted: DataDeleted;
    DataSalvaged: Salvaged;
    BackupRequested: BackupData;
    BackupSucceeded: BackupData;
    BackupFailed: BackupData;
    FindingOpened: FindingOpenedData;
    FindingClosed: FindingClosedData;
    FindingMuted: FindingMutedData;
    FindingUnmuted: FindingUnmutedData;
    DrillCompleted: Drill;
    SlotsUncovered: SlotsUncoveredData;
    SlotsCovered: NoData;
    RolloutStarted: RolloutData;
    RolloutPaused: RolloutData;
    RolloutResumed: RolloutData;
    RolloutWaveDone: RolloutData;
    RolloutSucceeded: RolloutData;
    RolloutCancelled: RolloutData;
    WebhookDisabled: WebhookDisabledData;
}

/// There is nothing more to say.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NoData {}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TopologyCreatedData {
    pub version: i32,
    pub mode: String,
    pub labels: Labels,
    /// True where it was running before.
    pub adopted: Option<bool>,
    /// The node from which it was found.
    pub seed: Option<Address>,
    pub warnings: Option<Vec<Warning>>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RolloutData {
    pub rollout: RolloutId,
    /// The kind of its intent.
    pub intent: String,
    /// The rollout that this one takes back; `intent` is then what is undone.
    pub reverts: Option<RolloutId>,
    /// The wave that is done.
    pub wave: Option<u32>,
    pub topologies_done: u64,
    pub topologies_total: u64,
    /// Why it stopped.
    pub why: Option<String>,
}

/// A new version, or other labels.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TopologyChangedData {
    pub version: i32,
    pub parent: Option<i32>,
    pub labels: Option<Labels>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanProposedData {
    /// The kind of its intent.
    pub intent: String,
    pub from_version: i32,
    pub to_version: i32,
    pub steps_total: u64,
    pub reason: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StepStartedData {
    /// Its key.
    pub step: String,
    pub kind: String,
    pub title: String,
    pub nodes: Vec<Address>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StepDoneData {
    /// Its key.
    pub step: String,
    pub kind: String,
    pub title: String,
    pub attempts: i32,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StepFailedData {
    /// Its key.
    pub step: String,
    pub kind: String,
    pub error: PlanError,
    pub attempt: Option<i32>,
    /// Whether the plan fails with it; else the step is tried again.
    #[serde(rename = "final")]
    pub last: bool,
    pub retry_in_ms: Option<u64>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanPausedData {
    pub waiting_for: Option<WaitingFor>,
    pub why: Option<String>,
    /// Marks that are still on nodes.
    pub marks_left: Option<u64>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanResumedData {
    /// The plan that went first and has ended.
    pub after: Option<PlanId>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanEndedData {
    pub error: Option<PlanError>,
    pub warnings: Option<Vec<Warning>>,
    /// Marks that are still on nodes.
    pub marks_left: Option<u64>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BigKeyMovedData {
    /// The key of its step.
    pub step: String,
    pub slot: u16,
    pub key: String,
    pub bytes: u64,
    pub expected_ms: u64,
    pub actual_ms: u64,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeRegisteredData {
    pub node: NodeId,
    pub address: Address,
    pub zone: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeMovedData {
    pub from: Address,
    pub to: Address,
}

/// Restart this node now. The plan goes on when another process answers there.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeRestartDueData {
    /// Its address.
    pub node: Address,
    /// The machine that it runs on.
    pub host: String,
    pub zone: String,
    /// Always `hook`: a plan that waits for a person sends no such event.
    pub how: String,
    /// What it runs now: `redis` or `valkey`, and which version.
    pub flavor: String,
    pub version: String,
    /// The process that is to be gone. Another one there was started since.
    pub run_id: String,
    /// What is to run there afterwards, where the plan is an upgrade.
    pub to: Option<ReleaseData>,
    /// What to put into its config file before it is started, where the plan is about settings.
    pub settings: Option<std::collections::BTreeMap<String, String>>,
}

/// Kill this process now: a drill waits for that.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeKillDueData {
    /// Its address.
    pub node: Address,
    /// The machine that it runs on.
    pub host: String,
    pub zone: String,
    /// What it runs: `redis` or `valkey`, and which version.
    pub flavor: String,
    pub version: String,
    /// The process that is to be gone, as `INFO` names it.
    pub run_id: String,
}

/// A server to install.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReleaseData {
    /// `redis` or `valkey`.
    pub flavor: String,
    /// As it was asked for. Where it has no patch (`7.2`), any will do.
    pub version: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeHealthData {
    /// Its address.
    pub node: Address,
    /// Since when it does not answer.
    pub since: Option<DateTime<Utc>>,
    /// What the last attempt met.
    pub code: Option<String>,
    pub message: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SentinelSwitchedData {
    pub sentinel: Address,
    pub old_primary: Address,
    pub new_primary: Address,
    /// The Sentinel's configuration epoch.
    pub epoch: u64,
    pub detected_at: DateTime<Utc>,
}

/// What was decided, as in `GET …/decisions`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FailoverSuppressedData {
    pub shard: ShardId,
    pub old_primary: Address,
    /// Since when it did not answer.
    pub since: DateTime<Utc>,
    #[schema(example = "would_act")]
    pub verdict: String,
    pub why: String,
    pub possibly_lost: Option<LostWrites>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WritesLostData {
    pub shard: ShardId,
    pub node: Address,
    pub successor: Address,
    pub replid: String,
    pub offset: u64,
    pub promoted_replid: String,
    pub promoted_offset: u64,
    pub keys: u64,
    /// Whether it was started again since it was primary.
    pub restarted: bool,
    pub possibly_lost: PossibleLoss,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PossibleLoss {
    /// Null where the histories cannot be compared.
    pub bytes: Option<u64>,
    pub seconds: Option<u64>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SplitBrainData {
    pub shard: ShardId,
    /// What speaks for each node that takes writes.
    #[schema(value_type = Vec<Object>)]
    pub claims: Vec<Value>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FindingOpenedData {
    pub finding: FindingId,
    /// The name of the rule, as in `GET /v1/findings`. New ones may be added.
    pub rule: String,
    pub severity: Severity,
    pub title: String,
    pub detail: String,
    #[schema(value_type = Object)]
    pub evidence: Value,
    pub subject: Subject,
    pub remedy: Remedy,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FindingClosedData {
    pub finding: FindingId,
    pub rule: String,
    pub severity: Severity,
    pub title: String,
    pub subject: Subject,
    /// True if it ended only because its topology was deleted; left out if not.
    pub topology_deleted: Option<bool>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FindingMutedData {
    pub finding: FindingId,
    pub rule: String,
    pub subject: Subject,
    pub until: DateTime<Utc>,
    pub reason: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FindingUnmutedData {
    pub finding: FindingId,
    pub rule: String,
    pub subject: Subject,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SlotsUncoveredData {
    /// The shards without a primary.
    pub shards: Vec<ShardId>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WebhookDisabledData {
    pub webhook: WebhookId,
    /// Scheme, host and port of its URL.
    pub endpoint: Option<String>,
    pub because: DisabledBecause,
    pub failing_since: DateTime<Utc>,
    /// How the last attempt failed.
    pub error: Option<String>,
}
