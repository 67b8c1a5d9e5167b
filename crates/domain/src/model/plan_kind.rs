//! The kinds of plan. Many intents share one kind, and each kind has its own list of stages.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};

use super::drill::{DrillKind, DrillTerm};
use super::node::Address;
use super::release::Release;
use super::restore::RestoreTerm;

/// What a plan does to the nodes, with the data that only this kind needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
#[serde(tag = "name", content = "with", rename_all = "snake_case")]
pub enum PlanKind {
    /// Makes the nodes match the wanted topology.
    #[default]
    Converge,
    /// Does so with new and empty nodes, which may form with short timeouts. Once they have, it goes on as `Converge`.
    Form,
    /// Changes primaries and points replicas at them, and waits for nothing else.
    ChangePrimaries,
    /// Does so unless the old primary is back first. Reeve's own decisions rest on its absence.
    ReplaceGonePrimary,
    /// Keeps this replica from copying an emptied primary.
    HoldBack(Address),
    /// Stops a loss that the servers are about to cause by themselves, without promoting a node.
    Contain,
    Drill(DrillTerm),
    Restart(Restarts),
    /// Starts or finishes the rotation of a credential.
    Rotate(Rotation),
    LoadCertificates(Box<CertificateChange>),
    Restore(Box<RestoreTerm>),
    /// Ends a copy, and lets applications in.
    CutOver,
}

impl PlanKind {
    #[must_use]
    pub fn is_forming(&self) -> bool {
        *self == Self::Form
    }

    /// Whether the plan changes who follows whom, and nothing else.
    #[must_use]
    pub fn only_changes_primaries(&self) -> bool {
        matches!(
            self,
            Self::ChangePrimaries | Self::ReplaceGonePrimary | Self::HoldBack(_) | Self::Contain
        ) || self.drill().is_some_and(|drill| drill.kind == DrillKind::HandOver)
    }

    /// Whether a plan that succeeds ends with the wanted members, so that all other nodes are released. The database has a
    /// function of this name for its queries.
    #[must_use]
    pub fn settles_members(&self) -> bool {
        matches!(self, Self::Converge | Self::Form | Self::Restart(_) | Self::Rotate(_))
    }

    #[must_use]
    pub fn drill(&self) -> Option<&DrillTerm> {
        if let Self::Drill(drill) = self { Some(drill) } else { None }
    }

    #[must_use]
    pub fn restarts(&self) -> Option<&Restarts> {
        if let Self::Restart(restarts) = self { Some(restarts) } else { None }
    }

    #[must_use]
    pub fn rotation(&self) -> Option<&Rotation> {
        if let Self::Rotate(rotation) = self { Some(rotation) } else { None }
    }

    #[must_use]
    pub fn restore(&self) -> Option<&RestoreTerm> {
        if let Self::Restore(term) = self { Some(term) } else { None }
    }

    #[must_use]
    pub fn certificates(&self) -> Option<&CertificateChange> {
        if let Self::LoadCertificates(change) = self { Some(change) } else { None }
    }
}

/// Files for TLS that all members are to load.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CertificateChange {
    /// Distinguishes this change from earlier ones, which may have named the same files.
    pub asked_at: DateTime<Utc>,
    /// Paths by setting name; empty if the files were replaced in place.
    pub files: BTreeMap<String, String>,
    /// When each node's old certificate expires.
    pub former_ends: BTreeMap<Address, DateTime<Utc>>,
}

/// The replacement of one credential by another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
#[serde(default)]
pub struct Rotation {
    pub credential: String,
    /// Whether the credential is for Sentinels rather than data nodes.
    pub of_sentinels: bool,
    /// Whether to remove all other passwords of its user.
    pub ends_others: bool,
    /// The old user to disable, if the new credential has a different user.
    pub ends_user: Option<String>,
    /// The credential being revoked, if the plan must observe its use.
    pub old: Option<String>,
    /// For how long after revocation a rejected client causes the old login to be restored.
    pub watch_seconds: u32,
}

/// Who restarts a node. New methods may be added.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RestartMethod {
    /// A supervisor, after Reeve shuts the process down.
    Shutdown,
    /// An external job, triggered by a webhook.
    Hook,
    /// A person.
    WaitForOperator,
}

/// Nodes to restart, one at a time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restarts {
    pub how: RestartMethod,
    /// Each node with its run id before the restart.
    pub nodes: BTreeMap<Address, String>,
    /// The release that the nodes must run afterwards, if one is required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<Release>,
    /// Settings that they are to be started with.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, String>,
}
