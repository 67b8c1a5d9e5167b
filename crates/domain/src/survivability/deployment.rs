//! The parts of a topology that matter for survivability: where its nodes are, which are primaries,
//! and who promotes a replica when a primary is lost.

use crate::model::spec::FailoverMode;
use crate::model::spec::settings::least_replicas;
use crate::model::{Address, Mode, Shard, ShardId, SlotSet, Spec, Topology};
use crate::observed::cluster::bus_links;
use crate::observed::cluster::gossip::tables;
use crate::observed::cluster::{is_disowned, is_isolated, unaware_voters};
use crate::observed::replicas::blank_replicas::blank_successor;
use crate::observed::replicas::takeover::unwritable;
use crate::observed::sentinels::{SentinelGroup, is_first_choice_locked, known_voters};
use crate::observed::shard_state::{ReplicaState, ReplicaStatus};
use crate::observed::{NodeTable, Observation, Peer, ShardState, Sighting};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Deployment {
    pub shards: Vec<DeployedShard>,
    pub electors: Electors,
}

/// A shard as it is now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeployedShard {
    pub id: ShardId,
    /// The number that people know it by. Removed shards leave gaps.
    pub index: u16,
    pub slots: SlotSet,
    /// Never empty, as in a layout.
    pub members: Vec<DeployedNode>,
    /// `None` if unknown; losing any member then counts as losing the primary.
    pub primary: Option<Address>,
    /// Whether the primary is already unreachable, and so cannot vote.
    pub is_primary_silent: bool,
    /// With fewer replicas the primary takes no writes (`min-replicas-to-write`).
    pub min_replicas_to_write: usize,
    /// Replicas that answer but do not replicate, and so do not count for `min_replicas_to_write`.
    pub cut_off: Vec<Address>,
    /// Members that cannot be promoted: they are configured not to be, reject the Sentinels, are
    /// not known to the voters as replicas or cut off from them, or are not replicating.
    pub barred: Vec<Address>,
    /// A replica without the data that would be elected. If there is one, all replicas count as barred.
    pub blank_successor: Option<Address>,
    /// Replicas that may be elected, and would refuse writes then.
    pub unwritable: Vec<Address>,
    /// Whether those are elected only if no other replica is left.
    pub prefers_writable: bool,
}

/// A data node or a Sentinel, and where it is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeployedNode {
    pub address: Address,
    pub zone: String,
    pub host: String,
}

/// Who promotes a replica when a primary is lost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Electors {
    /// A majority of the primaries that own slots.
    Primaries,
    /// Of `all` Sentinels, those in `answering` can vote; a failover takes `needed` votes.
    Sentinels { answering: Vec<DeployedNode>, all: usize, needed: usize },
    /// None of the nodes: a person, or Reeve where the spec asks for automatic failover.
    Nobody { is_automatic: bool },
}

impl DeployedShard {
    /// A shard of a cluster that has no slots has no vote and nothing to lose.
    pub(crate) fn has_anything_to_lose(&self, electors: &Electors) -> bool {
        *electors != Electors::Primaries || !self.slots.is_empty()
    }

    /// How many members could be elected.
    pub(crate) fn electable(&self) -> usize {
        self.members.iter().filter(|member| !self.barred.contains(&member.address)).count()
    }

    /// The primary, and the replicas that acknowledge its writes.
    pub(crate) fn replicating(&self) -> impl Iterator<Item = &DeployedNode> {
        self.members.iter().filter(|member| !self.cut_off.contains(&member.address))
    }

    /// The primary, if it is known and among `members`.
    pub(crate) fn known_primary(&self) -> Option<&Address> {
        self.primary.as_ref().filter(|p| self.members.iter().any(|m| m.address == **p))
    }
}

impl Deployment {
    /// The deployment after a failover of this shard.
    #[must_use]
    pub fn with_primary(mut self, shard: ShardId, primary: &Address) -> Self {
        for changed in self.shards.iter_mut().filter(|changed| changed.id == shard) {
            changed.primary = Some(primary.clone());
        }
        self
    }
}

/// The deployment of a topology, with the primaries that are seen. Without an observation any
/// member may be the primary.
#[must_use]
pub fn deployment(wanted: &Topology, seen: &Observation) -> Deployment {
    let places = wanted.places();
    let node = |address: &Address| {
        let place = places.get(address);
        DeployedNode {
            address: address.clone(),
            zone: place.map_or(String::new(), |p| p.zone.clone()),
            host: place.map_or(address.host().to_owned(), |p| p.machine().to_owned()),
        }
    };
    // A node that is silent now is no help in the next failure.
    let answers = |a: &&Address| !matches!(seen.sighting(a), Sighting::Silent(_));
    let members = |shard: &Shard| -> Vec<DeployedNode> {
        let answering: Vec<_> = shard.members.iter().filter(answers).map(node).collect();
        if answering.is_empty() { shard.members.iter().map(node).collect() } else { answering }
    };
    let min_replicas = least_replicas(&[wanted.spec.settings()]).unwrap_or(0) as usize;
    // Most nodes have identical node tables. Checking the distinct ones first usually avoids the
    // costly voter count.
    let tables = tables(seen.views());
    let is_forgotten = |node: &Address| {
        let id = seen.view(node).map(|view| &view.my_id);
        let lacks = |table: &NodeTable<Peer>| {
            table.len() > 1 && id.is_some_and(|id| !table.contains_key(id))
        };
        tables.iter().any(|(table, _)| lacks(table)) && !unaware_voters(node, seen).is_empty()
    };
    let has_broken_links = !bus_links::broken(seen).is_empty();
    let is_anyone_missed = seen.gossip().any(|(_, peer)| peer.is_missed());
    let shard = |(shard, slots): (&Shard, SlotSet)| {
        let state = ShardState::of(wanted.spec.mode(), shard, &slots, seen);
        let primary = state.primary.settled().cloned();
        let is_primary_silent = match primary.as_ref().or(state.led_last()) {
            Some(primary) => !answers(&primary),
            None => !shard.members.iter().any(|member| answers(&member)),
        };
        let observed = primary.as_ref().and_then(|node| seen.report(node)?.least_replicas());
        let min_replicas_to_write = observed.map_or(min_replicas, |least| least as usize);
        let (id, members) = (shard.id, members(shard));
        // If the primary is down, no replica has a link, yet they can still be elected.
        let has_primary = primary.is_some() && !is_primary_silent;
        let is_apart = |node: &Address| {
            let mut own = state.replicas.iter().filter(|replica| replica.address == *node);
            own.any(|r| {
                matches!(
                    r.state,
                    ReplicaState::Detached
                        | ReplicaState::LinkDown
                        | ReplicaState::Syncing
                        | ReplicaState::Loading
                )
            })
        };
        let group = SentinelGroup::of(wanted);
        let is_missed = |node: &Address| group.as_ref().is_some_and(|g| g.all_miss(node, seen));
        let blank = primary.as_ref().and_then(|node| blank_successor(wanted, shard, node, seen));
        let is_blocked = is_first_choice_locked(&shard.members, seen);
        let is_passed_over_by_reeve = |node: &Address| {
            seen.report(node).is_some_and(|r| r.replication.announced == Some(false))
        };
        // Sentinels learn of replicas only from the primary, but remember one that was chained later.
        let is_out_of_sight = |node: &Address| {
            let is_chained =
                |r: &ReplicaStatus| r.address == *node && r.state == ReplicaState::Chained;
            let is_known =
                |g: &SentinelGroup| g.sentinels.iter().any(|s| g.may_choose(s, node, seen));
            state.replicas.iter().any(is_chained) && !group.as_ref().is_some_and(is_known)
        };
        let is_barred = |node: &&Address| {
            seen.report(node)
                .is_some_and(|r| r.is_barred_from_elections() || r.sentinels_lack.is_some())
                || ((blank.is_some() || is_blocked) && primary.as_ref() != Some(*node))
                || (wanted.spec.mode() == Mode::Replication && is_passed_over_by_reeve(node))
                || is_out_of_sight(node)
                || is_forgotten(node)
                || is_disowned(node, seen)
                || (has_broken_links && bus_links::has_too_few_voters(node, seen))
                || (has_primary && is_anyone_missed && is_isolated(node, seen))
                || (has_primary && (is_apart(node) || is_missed(node)))
        };
        let barred: Vec<Address> = shard.members.iter().filter(is_barred).cloned().collect();
        let electable = shard.members.iter().filter(|node| !barred.contains(node));
        let leads = primary.as_ref().and_then(|node| seen.report(node));
        let (unwritable, prefers_writable) = unwritable(wanted.spec.mode(), electable, leads, seen);
        let cut_off = shard.members.iter().filter(|node| has_primary && is_apart(node));
        DeployedShard {
            id,
            index: shard.index,
            slots,
            members,
            primary,
            is_primary_silent,
            min_replicas_to_write,
            cut_off: cut_off.cloned().collect(),
            barred,
            blank_successor: blank.cloned(),
            unwritable,
            prefers_writable,
        }
    };
    let electors = match &wanted.spec {
        Spec::Cluster(_) => Electors::Primaries,
        Spec::Replication(spec) => {
            Electors::Nobody { is_automatic: spec.failover.mode == FailoverMode::Auto }
        }
        Spec::Sentinel(spec) => {
            let group = SentinelGroup::of(wanted).unwrap_or_default();
            let known = known_voters(&group.sentinels, seen);
            Electors::Sentinels {
                answering: group.voters(seen).into_iter().map(node).collect(),
                all: known,
                needed: spec.votes_needed(known),
            }
        }
    };
    Deployment { shards: wanted.layout.shards().into_iter().map(shard).collect(), electors }
}
