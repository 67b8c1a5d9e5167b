//! Whether clients can write to and read from a shard, and which error they get if not.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::cluster::view::Peer;
use super::cluster::votes::Votes;
use super::cluster::{is_unreached, odd_announcement};
use super::cut_over_fence::is_fenced_by_cut_over;
use super::nodes::condition::Condition;
use super::nodes::refused_writes::{RefusedWrites, refuses_only_peaks};
use super::observation::Observation;
use super::primary::Primary;
use super::report::Report;
use super::role::Role;
use super::sentinels::promoted_stranger;
use super::sighting::Silence;
use crate::model::node::Address;
use crate::model::text::all_of;
use crate::model::topology::Shard;

/// How many of the writes, or of the reads, are served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Extent {
    All,
    Some,
    None,
}

/// A shard's availability to clients.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ShardService {
    /// `None` if Reeve cannot tell.
    pub writes: Option<Extent>,
    /// Like `writes`, for reads from the primary or else from replicas.
    pub reads: Option<Extent>,
    /// The first word of the error that clients get.
    pub error: Option<String>,
    /// What limits the service, in one sentence.
    pub reason: Option<String>,
    /// The primary, if it is alive but Reeve has no report from it.
    pub unseen_primary: Option<Address>,
}

impl ShardService {
    /// `incumbent` is the shard's last primary, used if no current one is seen.
    #[must_use]
    pub fn of(
        shard: &Shard,
        primary: &Primary,
        incumbent: Option<&Address>,
        votes: &Votes<'_>,
    ) -> Self {
        let seen = votes.seen;
        let node = match primary {
            Primary::Settled(node) => Some(node),
            Primary::Contested(several) => {
                let names: Vec<String> = several.iter().map(Address::to_string).collect();
                let reason = format!("{} say that they are its primary", all_of(&names));
                return Self { reason: Some(reason), ..Self::default() };
            }
            Primary::None => incumbent.filter(|node| shard.members.contains(node)),
        };
        if *primary == Primary::None
            && let Some(node) = promoted_stranger(&shard.members, seen)
        {
            let reason = format!("the Sentinels name {node} as primary, which is no member");
            let reads =
                shard.members.iter().filter_map(|node| seen.report(node)).any(answers_reads);
            return Self {
                reason: Some(reason),
                reads: reads.then_some(Extent::All),
                ..Self::default()
            };
        }
        let may_serve_unread = |node: &Address| {
            let silence = seen.sighting(node).silence().filter(|silence| silence.is_answer());
            silence.is_some_and(|silence| silence.serves_clients().is_none())
        };
        let service = match node {
            Some(node) if votes.lack_addresses() => {
                Self::of_primary(node, Condition::of(node, seen)).unless_unfindable(node, votes)
            }
            Some(node) => {
                Self::of_primary(node, Condition::of(node, seen)).unless_misannounced(node, seen)
            }
            // There has been no look yet.
            None if seen.nodes.is_empty() => Self::default(),
            None if shard.members.iter().all(may_serve_unread) => Self {
                reason: Some("all members answer Reeve with an error".to_owned()),
                ..Self::default()
            },
            None => Self::nobody("none of the members that answer is its primary".to_owned()),
        };
        let service = match node {
            // Nothing is wrong with it, so no event or alert is due. Its status says who has taken over.
            Some(node)
                if service.error.as_deref() == Some("NOREPLICAS")
                    && is_fenced_by_cut_over(node, seen) =>
            {
                Self { writes: Some(Extent::All), reads: service.reads, ..Self::default() }
            }
            Some(node) => service.unless_asking_in_vain(node, seen),
            None => service,
        };
        let replicas = || shard.members.iter().filter(|member| Some(*member) != node);
        let from_replicas = || replicas().filter_map(|node| seen.report(node)).any(answers_reads);
        match service.reads {
            Some(Extent::All) => service,
            // Its replicas lack the keys that have moved, too.
            _ if service.has_stuck_slot() => service,
            _ if from_replicas() => Self { reads: Some(Extent::All), ..service },
            _ => service,
        }
    }

    fn of_primary(node: &Address, condition: Condition<'_>) -> Self {
        match condition {
            Condition::Well(report) => Self::of_report(node, report),
            Condition::Loads(report) => {
                let left = report.persistence.loading_eta_seconds;
                let left = left.map(|left| format!(", for about {left} s more"));
                let reason = format!("{node} loads its data{}", left.unwrap_or_default());
                Self { error: Some("LOADING".to_owned()), ..Self::nobody(reason) }
            }
            Condition::Refuses(silence) => {
                let extent = silence.serves_clients();
                let reason = format!("{node} answers Reeve with an error ({})", silence.answer());
                Self {
                    writes: extent,
                    reads: extent,
                    error: extent.map(|_| silence.code.clone()),
                    reason: Some(reason),
                    unseen_primary: (extent != Some(Extent::None)).then(|| node.clone()),
                }
            }
            Condition::HeardByOthers(silence) if silence.is_foreign() => {
                Self::nobody(format!("{node} does not answer ({})", silence.message))
            }
            Condition::HeardByOthers(silence) => Self {
                reason: Some(format!(
                    "{node} does not answer Reeve ({}), and other nodes hear from it",
                    silence.message
                )),
                unseen_primary: Some(node.clone()),
                ..Self::default()
            },
            Condition::Hangs(silence) | Condition::Gone(silence) => {
                Self::nobody(format!("{node} does not answer ({})", silence.message))
            }
            Condition::Unknown => Self::default(),
        }
    }

    fn of_report(node: &Address, report: &Report) -> Self {
        let all = Some(Extent::All);
        let refused =
            |error: &str, reason| Self { error: Some(error.to_owned()), ..Self::nobody(reason) };
        if report.role != Role::Primary {
            return refused("READONLY", format!("{node} led it and is a replica now"));
        }
        if report.cluster.as_ref().is_some_and(|view| !view.state_ok) {
            return refused("CLUSTERDOWN", format!("{node} says that the cluster is down"));
        }
        let refusal = RefusedWrites::by(report);
        if report.paused_since.is_some() && (refusal.is_none() || refuses_only_peaks(report)) {
            return Self { reads: all, ..Self::nobody(format!("writes to {node} are paused")) };
        }
        match refusal {
            Some(RefusedWrites { error, why }) if refuses_only_peaks(report) => {
                let reason = format!("{node} refuses some writes ({error}), {why}");
                Self { writes: Some(Extent::Some), reads: all, ..refused(&error, reason) }
            }
            Some(RefusedWrites { error, why }) => {
                let reason = format!("{node} refuses writes ({error}), {why}");
                Self { reads: all, ..refused(&error, reason) }
            }
            None => {
                let error = report.connect_error.as_ref();
                let reason = error.map(|error| format!("new connections to {node} fail ({error})"));
                let extent = if reason.is_some() { Some(Extent::Some) } else { all };
                Self { writes: extent, reads: extent, reason, ..Self::default() }
            }
        }
    }

    /// A node redirects clients to `:0` if it has lost the address of their primary, or assigns its
    /// slots to an id that is gone.
    fn unless_unfindable(self, node: &Address, votes: &Votes<'_>) -> Self {
        let seen = votes.seen;
        let Some(view) = seen.view(node) else { return self };
        let slots = view.my_slots().intersection(votes.unaddressed_slots());
        let is_lost = |peer: &Peer| peer.address.is_none() && !peer.linked;
        let has_its_slots = |peer: &Peer| !peer.slots.intersection(&slots).is_empty();
        let misleads = |(other, report): &(&Address, &Report)| {
            let Some(peers) = report.cluster.as_ref().map(|view| &view.peers) else { return false };
            let has_other_owner =
                || !slots.is_empty() && peers.values().any(|p| is_lost(p) && has_its_slots(p));
            *other != node && (peers.get(&view.my_id).is_some_and(is_lost) || has_other_owner())
        };
        match seen.reports().find(misleads) {
            Some((other, _)) if self.writes == Some(Extent::All) => Self {
                writes: Some(Extent::Some),
                error: Some("MOVED".to_owned()),
                reason: Some(format!(
                    "{other} has lost the address of {node}, and sends its clients nowhere"
                )),
                ..self
            },
            Some(_) | None => self,
        }
    }

    /// A primary that moves a slot sends clients to the target for every key that it lacks. Before Valkey 8 it goes on
    /// doing so after the target has been replaced.
    fn unless_asking_in_vain(self, node: &Address, seen: &Observation) -> Self {
        let Some(view) = seen.view(node).filter(|_| self.writes == Some(Extent::All)) else {
            return self;
        };
        let is_replaced = |id| match seen.by_cluster_id(id).and_then(|other| seen.report(other)) {
            Some(report) => report.role == Role::Replica,
            None => view.peers.get(id).is_some_and(|peer| peer.failed),
        };
        let mut stuck = view.open.iter().filter(|open| open.giving && is_replaced(&open.other));
        let Some(open) = stuck.find(|open| view.my_slots().contains(open.slot)) else {
            return self;
        };
        Self {
            writes: Some(Extent::Some),
            reads: Some(Extent::Some),
            error: Some("ASK".to_owned()),
            reason: Some(format!(
                "{node} was moving slot {} to a node that is no primary any more, and still sends clients there for moved and new keys",
                open.slot
            )),
            ..self
        }
    }

    /// Clients are redirected to a primary's announced address even if no node can reach it there.
    fn unless_misannounced(self, node: &Address, seen: &Observation) -> Self {
        match odd_announcement(node, seen).filter(|_| is_unreached(node, seen)) {
            Some(announced) if self.writes == Some(Extent::All) => Self {
                writes: Some(Extent::Some),
                reason: Some(format!(
                    "{node} announces {announced}, where other nodes do not reach it"
                )),
                ..self
            },
            Some(_) | None => self,
        }
    }

    fn nobody(reason: String) -> Self {
        let none = Some(Extent::None);
        Self { writes: none, reads: none, reason: Some(reason), ..Self::default() }
    }

    /// Whether clients are sent to a node that was to get a slot, and is no primary any more.
    #[must_use]
    pub fn has_stuck_slot(&self) -> bool {
        self.error.as_deref() == Some("ASK")
    }

    /// Whether it is known that clients are refused.
    #[must_use]
    pub fn is_limited(&self) -> bool {
        matches!(self.writes, Some(Extent::Some | Extent::None))
    }
}

impl Silence {
    /// How far a server that gives Reeve this error still serves its clients, if known.
    fn serves_clients(&self) -> Option<Extent> {
        match self.code.as_str() {
            "BUSY" | "LOADING" => Some(Extent::None),
            // Clients that are already connected are still served.
            _ if self.is_full() => Some(Extent::Some),
            _ => None,
        }
    }

    /// Whether all its client connections are in use.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.message.contains("max number of clients")
    }
}

fn answers_reads(report: &Report) -> bool {
    report.role == Role::Replica
        && !report.loading
        && report.replication.link_up
        && report.cluster.as_ref().is_none_or(|view| view.state_ok)
}

/// Combines the extents of all shards.
#[must_use]
pub fn overall(shards: &[Option<Extent>]) -> Option<Extent> {
    let has = |extent| shards.contains(&Some(extent));
    match shards {
        [] => None,
        [first, others @ ..] if others.iter().all(|other| other == first) => *first,
        _ if has(Extent::Some) || (has(Extent::All) && has(Extent::None)) => Some(Extent::Some),
        _ => None,
    }
}
