//! One shard as a look shows it: its primary and why, rival primaries, replicas and silent members.
//!
//! It is computed once per look and passed on, so that planning, requests, findings and the API
//! cannot judge the same shard differently. The modes differ only in how the primary is determined:
//! in a cluster by epochs and votes ([`cluster`]), otherwise by roles, Sentinel reports and Reeve's
//! own actions ([`single_shard`]).

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::cluster;
use super::cluster::view::ClusterView;
use super::cluster::votes::Votes;
use super::ledger::retired_members::is_retired;
use super::moved_names::copies_former_server;
use super::observation::Observation;
use super::primary::{Primary, Why};
use super::report::Report;
use super::role::Role;
use super::service::{Extent, ShardService};
use super::sighting::Sighting;
use super::single_shard::forgotten_roles;
use super::single_shard::{self, RivalPrimary};
use crate::model::id::ShardId;
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::model::spec::Mode;
use crate::model::topology::{Layout, Shard};

/// The observed state of one shard, as input for decisions.
#[derive(Debug, Clone, PartialEq)]
pub struct ShardState {
    /// The shard with the members that were asked about.
    pub shard: Shard,
    /// The slots that it is to serve; none outside of clusters.
    pub slots: SlotSet,
    /// The slots that its primary says it serves.
    pub served: SlotSet,
    pub primary: Primary,
    /// How the primary was determined, or why there is none.
    pub why: Why,
    /// Whether a plan may act on the primary. In a cluster a majority must confirm it, so that no
    /// replicas are attached to a node that is primary only in its own view.
    pub agreed: bool,
    /// The node that a successor would replace: the primary, even if it is dead.
    pub incumbent: Option<Incumbent>,
    /// Members that accept writes at the same time; empty if fewer than two do, and in clusters.
    pub rivals: Vec<RivalPrimary>,
    pub replicas: Vec<ReplicaStatus>,
    /// Members that do not answer.
    pub silent: Vec<Address>,
    /// Whether clients can write and read.
    pub service: ShardService,
}

/// A shard's primary, dead or alive.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Incumbent {
    pub node: Address,
    /// Its cluster id or run id; unknown for a dead node outside of clusters.
    pub identity: Option<ClusterNodeId>,
}

impl ShardState {
    /// All shards of a layout.
    #[must_use]
    pub fn all(layout: &Layout, seen: &Observation) -> Vec<Self> {
        let mode = layout.mode();
        let votes = &Votes::of(seen);
        layout.shards().iter().map(|(shard, slots)| Self::by(mode, shard, slots, votes)).collect()
    }

    /// One shard of a topology of that mode.
    #[must_use]
    pub fn of(mode: Mode, shard: &Shard, slots: &SlotSet, seen: &Observation) -> Self {
        Self::by(mode, shard, slots, &Votes::of(seen))
    }

    /// Like [`Self::of`], but reuses `votes` across shards.
    #[must_use]
    pub fn by(mode: Mode, shard: &Shard, slots: &SlotSet, votes: &Votes<'_>) -> Self {
        let seen = votes.seen;
        let (primary, why) = match mode {
            Mode::Cluster => cluster::leader(shard, slots, seen),
            Mode::Replication | Mode::Sentinel => single_shard::leader(shard, seen),
        };
        let (agreed, incumbent, rivals) = match (mode, &primary) {
            (Mode::Cluster, primary) => {
                let shown = |node| votes.show(node, slots);
                let missed = || owner(&slots.difference(&cluster::served(seen)), votes);
                // Slots that have yet to move in do not show who led a shard that has lost its primary.
                let led = (*primary == Primary::None).then(missed).flatten();
                (primary.settled().is_some_and(shown), led.or_else(|| owner(slots, votes)), vec![])
            }
            (Mode::Replication | Mode::Sentinel, primary) => {
                let node = single_shard::incumbent(shard, seen);
                let identity = |node: &Address| seen.report(node).map(Report::identity);
                let incumbent = node.map(|node| Incumbent { identity: identity(&node), node });
                (primary.settled().is_some(), incumbent, single_shard::rivals(shard, seen))
            }
        };
        let service = ShardService::of(shard, &primary, led_last(shard, &incumbent), votes);
        let leads = primary.settled().or(service.unseen_primary.as_ref());
        let replicas = shard.members.iter().filter(|m| Some(*m) != leads);
        let replicas = replicas.map(|m| replica_status(m, shard, leads, seen));
        let silent = shard.members.iter().filter(|m| seen.report(m).is_none());
        let served = primary.settled().and_then(|p| seen.view(p)).map(ClusterView::my_slots);
        Self {
            shard: shard.clone(),
            slots: slots.clone(),
            served: served.unwrap_or_default(),
            agreed,
            incumbent,
            rivals,
            replicas: replicas.collect(),
            silent: silent.cloned().collect(),
            primary,
            why,
            service,
        }
    }

    /// The shard's last primary, dead or alive. It is not necessarily a member.
    #[must_use]
    pub fn led_last(&self) -> Option<&Address> {
        led_last(&self.shard, &self.incumbent)
    }

    /// The primary that a plan may act on.
    #[must_use]
    pub fn agreed_primary(&self) -> Option<&Address> {
        self.primary.settled().filter(|_| self.agreed)
    }

    /// The node that clients should write to. `None` for a contested shard, unless all claimants
    /// but one merely lost their replica role in a restart, and `None` for a retired member.
    #[must_use]
    pub fn primary_for_clients(&self, seen: &Observation) -> Option<&Address> {
        match &self.primary {
            Primary::Settled(node) => Some(node).filter(|node| !is_retired(node, seen)),
            Primary::Contested(several) => forgotten_roles::led_before(several, seen),
            Primary::None => self.service.unseen_primary.as_ref(),
        }
    }

    /// The shard as the API shows it.
    #[must_use]
    pub fn status(&self) -> ShardStatus {
        let ShardService { writes, reads, error, reason, unseen_primary } = self.service.clone();
        ShardStatus {
            id: self.shard.id,
            primary: self.primary.settled().cloned().or(unseen_primary),
            replicas: self.replicas.clone(),
            slots: self.served.clone(),
            writes,
            reads,
            error,
            reason,
        }
    }
}

fn led_last<'a>(shard: &'a Shard, incumbent: &'a Option<Incumbent>) -> Option<&'a Address> {
    let only = || shard.members.first().filter(|_| shard.members.len() == 1);
    incumbent.as_ref().map(|incumbent| &incumbent.node).or_else(only)
}

/// The node of a cluster that most of the others show as the owner of these slots.
fn owner(slots: &SlotSet, votes: &Votes<'_>) -> Option<Incumbent> {
    let (id, seen) = (votes.owner(slots)?, votes.seen);
    // Peers lose the address of a node that restarted without its files.
    let marked = || seen.marks.iter().find(|mark| mark.what.identity() == Some(id));
    let node = votes.answering(id).or_else(|| cluster::address_of(id, seen));
    let node = node.or_else(|| Some(&marked()?.node))?.clone();
    Some(Incumbent { node, identity: Some(id.clone()) })
}

/// One shard as it is seen.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ShardStatus {
    pub id: ShardId,
    /// Null while there is none, or while several claim it.
    pub primary: Option<Address>,
    pub replicas: Vec<ReplicaStatus>,
    /// The slots that its primary says it serves.
    #[schema(value_type = String)]
    pub slots: SlotSet,
    /// Whether clients can write; null where Reeve cannot tell.
    #[serde(default)]
    pub writes: Option<Extent>,
    /// Whether clients can read, from the primary or else from replicas; null where Reeve cannot tell.
    #[serde(default)]
    pub reads: Option<Extent>,
    /// The first word of the error that clients get, such as `MISCONF`; null where they get none.
    #[serde(default)]
    pub error: Option<String>,
    /// What keeps clients from writing or reading, in one sentence; null where nothing does.
    #[serde(default)]
    pub reason: Option<String>,
}

/// One replica as it is seen.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReplicaStatus {
    pub address: Address,
    pub state: ReplicaState,
    /// Bytes that it has yet to take from its primary.
    pub lag_bytes: Option<u64>,
    /// Seconds since it last heard from its primary; null while the link is down. It also grows while an idle
    /// primary sends nothing.
    pub lag_seconds: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReplicaState {
    Online,
    /// It takes a full copy of its primary's data.
    Syncing,
    LinkDown,
    /// It is a replica of another replica, and gets the data by way of that.
    Chained,
    /// It is no replica of this shard's primary.
    Detached,
    Loading,
    Silent,
    Unknown,
}

fn replica_status(
    node: &Address,
    shard: &Shard,
    primary: Option<&Address>,
    seen: &Observation,
) -> ReplicaStatus {
    let (state, lag_bytes, lag_seconds) = match seen.sighting(node) {
        Sighting::Silent(_) => (ReplicaState::Silent, None, None),
        Sighting::Unknown => (ReplicaState::Unknown, None, None),
        Sighting::Seen(report) => {
            let state = replica_state(node, report, shard, primary, seen);
            // The offset of a detached node belongs to another stream.
            let leads =
                primary.and_then(|p| seen.report(p)).filter(|_| state != ReplicaState::Detached);
            (
                state,
                leads.map(|leads| report.bytes_behind(leads)),
                report.replication.last_io_seconds,
            )
        }
    };
    ReplicaStatus { address: node.clone(), state, lag_bytes, lag_seconds }
}

fn replica_state(
    node: &Address,
    report: &Report,
    shard: &Shard,
    primary: Option<&Address>,
    seen: &Observation,
) -> ReplicaState {
    if report.loading {
        ReplicaState::Loading
    } else if report.role != Role::Replica || primary.is_some_and(|p| !seen.is_followed(p, report))
    {
        let chained = single_shard::is_chained(report, shard, seen);
        if chained { ReplicaState::Chained } else { ReplicaState::Detached }
    } else if seen.takes_full_copy(report, primary) {
        ReplicaState::Syncing
    } else if primary.is_some_and(|primary| copies_former_server(node, primary, seen)) {
        ReplicaState::LinkDown
    } else if report.replication.link_up {
        ReplicaState::Online
    } else {
        ReplicaState::LinkDown
    }
}
