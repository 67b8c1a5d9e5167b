//! Which defects a replica has as the successor of one primary.

use strum::IntoEnumIterator;

use super::defect::{Defect, Promotion};
use crate::model::node::{Address, ClusterNodeId};
use crate::observed::announcements::{borrowed, mistaken_for};
use crate::observed::cluster::{bus_links, is_disowned, primary_that_forgot};
use crate::observed::moved_names::copies_former_server;
use crate::observed::nodes::condition::DEFAULT_PING_GAP;
use crate::observed::observation::Observation;
use crate::observed::replicas::candidates::{
    LAG_AT_MOST, follows_another, has_older_files, takes_own_writes, why_never_promoted,
    would_evict, would_lose_keys,
};
use crate::observed::replicas::divergence::has_fewer_keys;
use crate::observed::replicas::shortcomings::{
    could_not_serve, locks_clients_out, refuses_replicas,
};
use crate::observed::report::Report;
use crate::observed::role::Role;

/// Links that broke within this many seconds of each other are assumed to share a cause.
const TOGETHER_SECONDS: u64 = 2;

/// A node that might take over from a primary.
#[derive(Debug, Clone, Copy)]
pub struct Successor<'a> {
    pub node: &'a Address,
    pub from: &'a Address,
    pub from_id: &'a ClusterNodeId,
    pub promotion: Promotion,
    pub seen: &'a Observation,
    /// The replicas that are fit to take over, this one included. Empty while that is being judged.
    pub rivals: &'a [&'a Report],
    /// The defects that no look shows: they follow from what was seen of the primary before it went.
    pub from_history: &'a [Defect],
}

impl<'a> Successor<'a> {
    #[must_use]
    pub fn new(
        node: &'a Address,
        (from, from_id): (&'a Address, &'a ClusterNodeId),
        promotion: Promotion,
        seen: &'a Observation,
    ) -> Self {
        Self { node, from, from_id, promotion, seen, rivals: &[], from_history: &[] }
    }

    /// The first defect that rules the promotion out.
    #[must_use]
    pub fn bar(&self) -> Option<Defect> {
        Defect::iter().find(|defect| defect.bars(self.promotion) && self.has(*defect))
    }

    /// What clients are used to: the primary or, since a dead one cannot be compared with, its replicas.
    pub(super) fn models(&self) -> impl Iterator<Item = &'a Report> {
        let primary = self.seen.report(self.from);
        primary.into_iter().chain(self.rivals.iter().copied().filter(move |_| primary.is_none()))
    }

    pub(super) fn has(&self, defect: Defect) -> bool {
        let Self { node, from, seen, rivals, .. } = *self;
        let Some(own) = seen.report(node) else { return defect == Defect::Unseen };
        let (link, primary) = (&own.replication, seen.report(from));
        match defect {
            Defect::Unseen => false,
            Defect::Loading => own.loading,
            Defect::FollowsAtOtherAddress => {
                !self.follows(own) && own.cluster.is_none() && seen.is_followed(from, own)
            }
            Defect::NoReplica => own.role != Role::Replica || !self.follows(own),
            Defect::TakesFullCopy => seen.takes_full_copy(own, Some(from)),
            Defect::NeverPromoted => why_never_promoted(own).is_some(),
            Defect::PrimaryUnseen => primary.is_none(),
            Defect::NoLink => !link.link_up,
            Defect::CopiesFormerServer => copies_former_server(node, from, seen),
            Defect::Lags => primary.is_some_and(|it| own.bytes_behind(it) > LAG_AT_MOST),
            Defect::AnnouncesBorrowedAddress => borrowed(seen).contains_key(node),
            Defect::MistakenForAnother => !mistaken_for(node, seen).is_empty(),
            Defect::CouldNotServe => self.models().any(|it| could_not_serve(own, it).is_some()),
            Defect::RefusesReplicas => {
                primary.is_some_and(|it| refuses_replicas(own, it).is_some())
            }
            Defect::WouldLoseKeys => primary.is_some_and(|it| would_lose_keys(own, it).is_some()),
            Defect::CutOffFromVoters => bus_links::why_not_promoted(node, seen).is_some(),
            Defect::Forgotten => {
                primary.is_some_and(Report::serves) && primary_that_forgot(node, seen).is_some()
            }
            Defect::BarredFromElections => own.is_barred_from_elections(),
            Defect::ForeignData => link.foreign_source.is_some(),
            Defect::Chained => follows_another(own, from),
            Defect::Empty
            | Defect::HasNotKeptKeys
            | Defect::NeverSynced
            | Defect::CutOffLongBefore
            | Defect::MinuteBehind
            | Defect::WouldEvictLastingKeys
            | Defect::LacksStoredKeys
            | Defect::LacksAppendedKeys
            | Defect::LacksOldWrites => self.from_history.contains(&defect),
            Defect::LacksKeysOfOthers => {
                let siblings = rivals.iter().copied().filter(|other| !takes_own_writes(other));
                siblings.clone().any(|other| has_older_files(own, other))
                    || siblings.chain(primary).any(|other| has_fewer_keys(own, other))
            }
            Defect::CutOffBeforeOthers => {
                let lost_link_first = rivals.iter().any(|other| {
                    seconds_without_link(own)
                        > seconds_without_link(other).saturating_add(TOGETHER_SECONDS)
                });
                rivals.iter().any(|other| link.offset < other.replication.offset)
                    && (lost_link_first || follows_another(own, from))
            }
            Defect::Unelectable => {
                is_disowned(node, seen) || bus_links::has_too_few_voters(node, seen)
            }
            Defect::WouldEvict => would_evict(own),
            Defect::Unfaithful => takes_own_writes(own) || own.skipped_writes() > 0,
            // Only a primary shows which users clients need.
            Defect::LocksClientsOut => {
                primary.is_some_and(|it| it.role == Role::Primary && locks_clients_out(own, it))
            }
            Defect::PersistsLess => self.models().any(|it| durability(own) < durability(it)),
        }
    }

    fn follows(&self, own: &Report) -> bool {
        match &own.cluster {
            Some(view) => view.me().and_then(|me| me.primary.as_ref()) == Some(self.from_id),
            None => {
                own.replication.primary.as_ref() == Some(self.from)
                    || (self.promotion != Promotion::Graceful
                        && self.seen.may_have_data_of(own, self.from))
            }
        }
    }
}

fn durability(node: &Report) -> (bool, bool) {
    (
        node.persistence.aof_enabled,
        node.persistence.aof_enabled || node.saves_snapshots() != Some(false),
    )
}

/// `u64::MAX` if it never had a link.
fn seconds_without_link(replica: &Report) -> u64 {
    let link = &replica.replication;
    // A link whose packets are dropped is shown as up for a minute more.
    // Rarer pings do not matter here, since replicas are only compared with each other.
    let gap = u64::from(DEFAULT_PING_GAP);
    let quiet = link.last_io_seconds.filter(|seconds| *seconds > gap);
    if link.link_up { quiet.unwrap_or(0) } else { link.link_down_seconds.unwrap_or(u64::MAX) }
}
