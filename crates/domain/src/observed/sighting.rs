//! What one look shows of one node: its report, or its silence and what is remembered from before that.

use super::contact::Contact;
use super::ledger::data_copy::DataCopy;
use super::report::Report;
use super::role::Role;
use super::sentinels::sentinel_report::SentinelView;
use crate::model::fault::{
    CERTIFICATE_EXPIRED, Fault, HAS_NO_PASSWORD, NO_REPLY, TLS_FAILED, UNREACHABLE, WANTS_TLS,
};
use crate::model::node::{Address, ClusterNodeId};
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// The message of a member that counts as unreachable because a foreign node answers at its address.
pub const FOREIGN_NODE: &str = "another server answers at this address, with other data";

/// Part of that message instead, if the foreign node is known to belong to another topology.
pub const OF_ANOTHER_TOPOLOGY: &str = "a member of another topology";

/// What is known of one node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "sight", rename_all = "snake_case")]
#[expect(clippy::large_enum_variant, reason = "there is one per node, so boxing would save little")]
pub enum Sighting {
    Seen(Box<Report>),
    Silent(Silence),
    Unknown,
}

impl Sighting {
    #[must_use]
    pub fn silence(&self) -> Option<&Silence> {
        match self {
            Self::Silent(silence) => Some(silence),
            Self::Seen(_) | Self::Unknown => None,
        }
    }

    /// Whether a server that is no member answers at the node's address.
    #[must_use]
    pub fn is_foreign(&self) -> bool {
        self.silence().is_some_and(Silence::is_foreign)
    }

    /// Whether the node does not answer, not even with an error.
    #[must_use]
    pub fn is_mute(&self) -> bool {
        self.silence().is_some_and(|silence| !silence.is_answer())
    }

    /// Whether the node is reachable but rejects Reeve's login or denies it permission.
    #[must_use]
    pub fn refuses_login(&self) -> bool {
        self.silence().is_some_and(Silence::refuses_login)
    }

    /// Whether the node runs, and Reeve's login or TLS options do not fit it. Clients may have the right ones.
    #[must_use]
    pub fn locks_reeve_out(&self) -> bool {
        self.refuses_login() || self.silence().is_some_and(Silence::is_about_tls)
    }
}

/// A node that was asked and did not say how it is.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Silence {
    pub since: DateTime<Utc>,
    /// What the last attempt met: an error's code and its words.
    pub code: String,
    pub message: String,
    /// Whether it did not answer in time, as a node that hangs.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub timed_out: bool,
    /// When it last said how it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reported_at: Option<DateTime<Utc>>,
    /// When it last showed that it may take writes all the same: by an error, or since others heard from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub served_at: Option<DateTime<Utc>>,
    /// The process that it was when it answered last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run_id: Option<String>,
    /// The cluster node that it was when it answered last. That one may live on at another address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity: Option<ClusterNodeId>,
    /// The other address at which its peers last saw that cluster node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved_to: Option<Address>,
    /// Where others reached it when it answered last: they go on calling it so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<Box<Contact>>,
    /// The replication id under which it took writes when it answered last; null if it was no primary with keys, or
    /// once another node has taken over from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub led_as: Option<String>,
    /// What it had when it answered last; null if it was no primary with keys.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub led_with: Option<Box<DataCopy>>,
    /// What it passed on to other replicas when it answered last; null if it was not in the middle of a chain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub relayed: Option<Box<Relayed>>,
    /// The data of a server outside its shard that it held when it answered last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub foreign_data: Option<Box<ForeignData>>,
    /// The data nodes that it listed when it answered last, if it is a Sentinel. Its file keeps them.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub listed: BTreeSet<Address>,
}

impl Silence {
    /// Whether nothing listens at the node's address.
    #[must_use]
    pub fn is_refused_connection(&self) -> bool {
        !self.is_answer() && self.message.to_lowercase().contains("connection refused")
    }

    /// Whether a server that is no member answers at the node's address.
    #[must_use]
    pub fn is_foreign(&self) -> bool {
        self.message == FOREIGN_NODE || self.message.contains(OF_ANOTHER_TOPOLOGY)
    }

    /// Whether a running node turns Reeve's login away.
    #[must_use]
    pub fn refuses_login(&self) -> bool {
        ["NOAUTH", "WRONGPASS", "NOPERM"].contains(&self.code.as_str())
            || self.message.contains(HAS_NO_PASSWORD)
    }

    /// The silence of a node that failed to answer at `now`. It keeps what was known of the node
    /// `before`, and the time since which it has been silent.
    #[must_use]
    pub fn after(before: &Sighting, fault: Fault, timed_out: bool, now: DateTime<Utc>) -> Self {
        let Fault { code, message, .. } = fault;
        let report = match before {
            Sighting::Silent(silence) => {
                return Self { code, message, timed_out, ..silence.clone() };
            }
            Sighting::Seen(report) => Some(&**report),
            Sighting::Unknown => None,
        };
        let view = report.and_then(|report| report.sentinel.as_ref());
        let led = report.filter(|report| report.role == Role::Primary && report.keys > 0);
        Self {
            since: now,
            code,
            message,
            timed_out,
            run_id: report.map(|report| report.run_id.clone()),
            identity: report.and_then(|report| Some(report.cluster.as_ref()?.my_id.clone())),
            moved_to: None,
            contact: report.and_then(|report| report.contact.clone()).map(Box::new),
            led_as: led.map(|report| report.replication.replid.clone()),
            led_with: led.map(|report| Box::new(DataCopy::of(report))),
            reported_at: report.map(|report| report.observed_at),
            served_at: None,
            relayed: report.and_then(Relayed::of).map(Box::new),
            foreign_data: report.and_then(ForeignData::of).map(Box::new),
            listed: view.into_iter().flat_map(SentinelView::data_nodes).cloned().collect(),
        }
    }

    /// A node about which nothing is known except that it has refused connections since `since`.
    #[cfg(any(test, feature = "fixtures"))]
    #[must_use]
    pub fn refused(since: DateTime<Utc>) -> Self {
        let (code, message) = (UNREACHABLE.to_owned(), "connection refused".to_owned());
        Self {
            since,
            code,
            message,
            timed_out: false,
            run_id: None,
            identity: None,
            moved_to: None,
            contact: None,
            led_as: None,
            led_with: None,
            relayed: None,
            foreign_data: None,
            reported_at: None,
            served_at: None,
            listed: BTreeSet::new(),
        }
    }

    /// Whether the node did answer, but with an error.
    #[must_use]
    pub fn is_answer(&self) -> bool {
        ![UNREACHABLE, NO_REPLY].contains(&self.code.as_str())
    }

    #[must_use]
    pub fn is_about_tls(&self) -> bool {
        [TLS_FAILED, WANTS_TLS].contains(&self.code.as_str())
    }

    /// Whether the process of `other` was already running when this node answered last.
    #[must_use]
    pub fn ran_beside(&self, other: &Report) -> bool {
        self.reported_at.is_some_and(|last| other.ran_at(last))
    }

    /// Whether the node's own certificate has expired, so that its clients and peers refuse it too.
    #[must_use]
    pub fn has_expired_certificate(&self) -> bool {
        self.code == TLS_FAILED && self.message.contains(CERTIFICATE_EXPIRED)
    }

    /// The error reply, verbatim if it came from the server.
    #[must_use]
    pub fn answer(&self) -> String {
        match self.code.as_str() {
            TLS_FAILED | WANTS_TLS => self.message.clone(),
            code => format!("{code} {}", self.message),
        }
    }

    /// Completes a sentence that begins with the node's address.
    #[must_use]
    pub fn described(&self) -> String {
        match self.is_answer() {
            true => format!("answers with an error ({})", self.answer()),
            false => format!("does not answer ({})", self.message),
        }
    }
}

/// The replication stream that a replica passed on to replicas of its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Relayed {
    /// The node that it followed.
    pub source: Address,
    pub replid: String,
}

impl Relayed {
    #[must_use]
    pub fn of(report: &Report) -> Option<Self> {
        let link = &report.replication;
        let relays =
            report.role == Role::Replica && !report.cluster_enabled && link.connected_replicas > 0;
        let source = link.primary.clone().filter(|_| relays)?;
        Some(Self { source, replid: link.replid.clone() })
    }
}

/// What a replica has copied from a server outside its shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ForeignData {
    pub source: Address,
    pub replid: String,
}

impl ForeignData {
    #[must_use]
    pub fn of(report: &Report) -> Option<Self> {
        let link = &report.replication;
        Some(Self { source: link.foreign_source.clone()?, replid: link.replid.clone() })
    }
}
