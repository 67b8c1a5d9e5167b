//! What each shard loses in a failure, and whether replicas are then promoted.
//!
//! Thousands of failures are simulated, so a deployment is prepared once and each failure costs
//! time only in proportion to the nodes lost.

use std::collections::BTreeMap;

use super::deployment::{DeployedNode, DeployedShard, Deployment, Electors};
use crate::observed::zones::Zones;

/// A deployment prepared for simulating failures. Nodes and shards are identified by their index in
/// `nodes` and `shards`.
pub(crate) struct Prepared<'a> {
    pub shards: &'a [DeployedShard],
    pub electors: &'a Electors,
    /// The members of all shards, then the Sentinels.
    pub nodes: Vec<PreparedNode<'a>>,
    /// The number of voters, reachable or not.
    pub voters: usize,
    /// How many of them can vote now.
    voters_answering: usize,
}

pub(crate) struct PreparedNode<'a> {
    pub node: &'a DeployedNode,
    /// `None` for a Sentinel.
    member: Option<Member>,
}

/// What a shard loses with one of its members.
struct Member {
    shard: usize,
    /// How many members the shard has, this one included.
    shard_size: usize,
    /// How many of them are the primary or replicate from it.
    shard_replicating: usize,
    is_replicating: bool,
    min_replicas_to_write: usize,
    /// How many of the shard's members are electable.
    shard_electable: usize,
    is_electable: bool,
    /// How many of the electable ones would refuse writes as primary.
    shard_unwritable: usize,
    is_unwritable: bool,
    prefers_writable: bool,
    /// Whether the shard has anything to lose.
    counts: bool,
    /// Whether this is the primary, or may be.
    is_primary: bool,
    /// Whether a vote is lost as well.
    votes: bool,
}

/// What a failure does. Each shard that it hits and that has anything to lose is in one of the
/// first three lists.
pub(crate) struct Damage {
    /// Shards without any member left.
    pub emptied: Vec<usize>,
    /// Shards that have members left, but have lost their primary.
    pub without_primary: Vec<usize>,
    /// Shards that have lost nothing but replicas.
    pub fewer_replicas: Vec<usize>,
    /// Shards that have or get a primary, but one that refuses writes because it has too few
    /// replicas.
    pub refusing_writes: Vec<usize>,
    /// Shards in `without_primary` in which a replica may take over that would refuse writes.
    pub with_unwritable: Vec<usize>,
    /// Shards in `without_primary` that have no electable member left.
    pub without_candidate: Vec<usize>,
    pub voters_left: usize,
    /// Whether enough voters remain for the promotions needed.
    pub can_promote: bool,
}

impl<'a> Prepared<'a> {
    pub(crate) fn new(deployment: &'a Deployment) -> Self {
        let Deployment { shards, electors } = deployment;
        let mut nodes = Vec::new();
        for (index, shard) in shards.iter().enumerate() {
            let primary = shard.known_primary();
            nodes.extend(shard.members.iter().map(|node| {
                let is_primary = primary.is_none_or(|primary| *primary == node.address);
                let member = Member {
                    shard: index,
                    shard_size: shard.members.len(),
                    shard_replicating: shard.replicating().count(),
                    is_replicating: !shard.cut_off.contains(&node.address),
                    min_replicas_to_write: shard.min_replicas_to_write,
                    shard_electable: shard.electable(),
                    is_electable: !shard.barred.contains(&node.address),
                    shard_unwritable: shard.unwritable.len(),
                    is_unwritable: shard.unwritable.contains(&node.address),
                    prefers_writable: shard.prefers_writable,
                    counts: shard.has_anything_to_lose(electors),
                    is_primary,
                    votes: is_primary && !shard.is_primary_silent,
                };
                PreparedNode { node, member: Some(member) }
            }));
        }
        let (voters, voters_answering) = match electors {
            Electors::Primaries => {
                let all = shards.iter().filter(|s| s.has_anything_to_lose(electors));
                (all.clone().count(), all.filter(|s| !s.is_primary_silent).count())
            }
            Electors::Sentinels { answering, all, .. } => {
                nodes.extend(answering.iter().map(|node| PreparedNode { node, member: None }));
                (*all, answering.len())
            }
            Electors::Nobody { .. } => (0, 0),
        };
        Self { shards, electors, nodes, voters, voters_answering }
    }

    /// How many votes a promotion takes.
    pub(crate) fn voters_needed(&self) -> usize {
        match self.electors {
            Electors::Nobody { is_automatic: true } => 0,
            Electors::Primaries => self.voters / 2 + 1,
            Electors::Sentinels { needed, .. } => *needed,
            Electors::Nobody { is_automatic: false } => 1,
        }
    }

    /// The shards that have something to lose and already have no reachable primary.
    pub(crate) fn down_already(&self) -> Vec<usize> {
        let shards = self.shards.iter().enumerate();
        shards
            .filter(|(_, s)| s.is_primary_silent && s.has_anything_to_lose(self.electors))
            .map(|(index, _)| index)
            .collect()
    }

    /// The nodes by host or by zone.
    pub(crate) fn domains(
        &self,
        of: impl Fn(&'a DeployedNode) -> &'a String,
    ) -> BTreeMap<&'a String, Vec<usize>> {
        let mut domains: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (i, prepared) in self.nodes.iter().enumerate() {
            domains.entry(of(prepared.node)).or_default().push(i);
        }
        domains
    }

    pub(crate) fn slots(&self, shards: &[usize]) -> usize {
        shards.iter().map(|&shard| self.shards[shard].slots.count()).sum()
    }

    /// What the loss of these nodes does.
    pub(crate) fn damage(&self, lost: &[usize]) -> Damage {
        /// What one shard loses.
        #[derive(Default)]
        struct Loss {
            members: usize,
            replicating: usize,
            electable: usize,
            unwritable: usize,
            primary: bool,
        }
        let mut losses: BTreeMap<usize, Loss> = BTreeMap::new();
        let mut sentinels = 0;
        for prepared in lost.iter().map(|&i| &self.nodes[i]) {
            match &prepared.member {
                None => sentinels += 1,
                Some(member) if member.counts => {
                    let loss = losses.entry(member.shard).or_default();
                    loss.members += 1;
                    loss.replicating += usize::from(member.is_replicating);
                    loss.electable += usize::from(member.is_electable);
                    loss.unwritable += usize::from(member.is_unwritable);
                    loss.primary |= member.is_primary;
                }
                Some(_) => {}
            }
        }
        let (mut emptied, mut without_primary, mut fewer_replicas) = (vec![], vec![], vec![]);
        let (mut refusing_writes, mut without_candidate) = (vec![], vec![]);
        let mut with_unwritable = vec![];
        for (shard, loss) in losses {
            let DeployedShard { members, min_replicas_to_write, prefers_writable, .. } =
                &self.shards[shard];
            let replicating = self.shards[shard].replicating().count() - loss.replicating;
            if loss.members == members.len() {
                emptied.push(shard);
                continue;
            }
            let list = if loss.primary { &mut without_primary } else { &mut fewer_replicas };
            list.push(shard);
            let electable = self.shards[shard].electable() - loss.electable;
            let unwritable = self.shards[shard].unwritable.len() - loss.unwritable;
            if loss.primary && electable == 0 {
                without_candidate.push(shard);
            } else if refuses_writes(replicating, *min_replicas_to_write) {
                refusing_writes.push(shard);
            } else if loss.primary && may_elect_unwritable(unwritable, electable, *prefers_writable)
            {
                with_unwritable.push(shard);
            }
        }
        // A shard that is emptied has lost its vote like one that lost its primary.
        let primaries = emptied.iter().chain(&without_primary);
        let votes = primaries.filter(|&&shard| !self.shards[shard].is_primary_silent).count();
        let voters_left = self.voters_left(votes, sentinels);
        let can_promote = self.can_promote(without_primary.len(), voters_left)
            && (without_primary.is_empty()
                || !self.may_be_cut_off_from(lost.iter().map(|&at| self.nodes[at].node)));
        // A failover by Reeve or by request does not bring the missing replicas back.
        if !can_promote && !matches!(self.electors, Electors::Nobody { .. }) {
            refusing_writes.retain(|shard| !without_primary.contains(shard));
            with_unwritable.clear();
        }
        Damage {
            emptied,
            without_primary,
            fewer_replicas,
            refusing_writes,
            with_unwritable,
            without_candidate,
            voters_left,
            can_promote,
        }
    }

    /// Whether the deployment survives losing both nodes. Equivalent to [`Self::damage`] but
    /// without allocating, since a thousand nodes form half a million pairs.
    pub(crate) fn survives_pair(&self, a: &PreparedNode, b: &PreparedNode) -> bool {
        let primaries = |m: Option<&Member>| usize::from(m.is_some_and(|m| m.is_primary));
        let votes = |m: Option<&Member>| usize::from(m.is_some_and(|m| m.votes));
        let [a_member, b_member] = [a, b].map(|n| n.member.as_ref().filter(|m| m.counts));
        let in_one_shard = matches!((a_member, b_member), (Some(a), Some(b)) if a.shard == b.shard);
        // A shard with too few members left takes no writes, or is gone.
        let too_few = |m: Option<&Member>, other: Option<&Member>| {
            let lost = || [m, other].into_iter().flatten();
            m.is_some_and(|m| {
                let replicating = m.shard_replicating - lost().filter(|m| m.is_replicating).count();
                m.shard_size == lost().count()
                    || refuses_writes(replicating, m.min_replicas_to_write)
            })
        };
        // No replica can be elected, or one that would refuse writes may be.
        let lacks_successor = |m: Option<&Member>, other: Option<&Member>| {
            let other = other.filter(|_| in_one_shard);
            let lost =
                |is: fn(&&Member) -> bool| [m, other].into_iter().flatten().filter(is).count();
            m.filter(|m| m.is_primary).is_some_and(|m| {
                let electable = m.shard_electable - lost(|m| m.is_electable);
                let unwritable = m.shard_unwritable - lost(|m| m.is_unwritable);
                electable == 0 || may_elect_unwritable(unwritable, electable, m.prefers_writable)
            })
        };
        if lacks_successor(a_member, b_member) || lacks_successor(b_member, a_member) {
            return false;
        }
        let (too_few, without_primary, votes) = if in_one_shard {
            (
                too_few(a_member, b_member),
                primaries(a_member).max(primaries(b_member)),
                votes(a_member).max(votes(b_member)),
            )
        } else {
            (
                too_few(a_member, None) || too_few(b_member, None),
                primaries(a_member) + primaries(b_member),
                votes(a_member) + votes(b_member),
            )
        };
        let sentinels = usize::from(a.member.is_none()) + usize::from(b.member.is_none());
        !too_few
            && self.can_promote(without_primary, self.voters_left(votes, sentinels))
            && (without_primary == 0 || !self.may_be_cut_off_from([a.node, b.node].into_iter()))
    }

    /// Whether Reeve would promote nobody if these nodes fell silent, since it could be the one that is cut off.
    fn may_be_cut_off_from<'n>(
        &self,
        lost: impl Iterator<Item = &'n DeployedNode> + Clone,
    ) -> bool {
        if *self.electors != (Electors::Nobody { is_automatic: true }) {
            return false;
        }
        let is_lost = |node: &DeployedNode| lost.clone().any(|other| other.address == node.address);
        let zones = Zones::counted(self.nodes.iter().map(|it| (&it.node.zone, is_lost(it.node))));
        let mut primaries = self
            .nodes
            .iter()
            .filter(|it| it.member.as_ref().is_some_and(|member| member.is_primary));
        primaries.any(|it| is_lost(it.node) && zones.is_one_side_silent(&it.node.zone))
    }

    /// The number of voters left after losing this many voting primaries and Sentinels.
    fn voters_left(&self, primaries: usize, sentinels: usize) -> usize {
        match self.electors {
            Electors::Primaries => self.voters_answering.saturating_sub(primaries),
            Electors::Sentinels { .. } => self.voters_answering.saturating_sub(sentinels),
            Electors::Nobody { .. } => 0,
        }
    }

    /// Whether enough voters remain to replace the lost primaries. A cluster without a majority is
    /// down even if it needs no promotion.
    fn can_promote(&self, without_primary: usize, voters_left: usize) -> bool {
        let takes_votes = *self.electors == Electors::Primaries || without_primary > 0;
        !takes_votes || voters_left >= self.voters_needed()
    }
}

/// Whether a shard refuses writes with so many replicating members, its primary included.
fn refuses_writes(replicating: usize, min_replicas_to_write: usize) -> bool {
    replicating.saturating_sub(1) < min_replicas_to_write
}

/// Whether one of the `unwritable` replicas among the `electable` ones that are left may take over.
fn may_elect_unwritable(unwritable: usize, electable: usize, prefers_writable: bool) -> bool {
    unwritable > 0 && (!prefers_writable || unwritable == electable)
}
