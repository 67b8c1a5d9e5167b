//! The actions that can discard data, and what each would lose.

use super::fuller_replica;
use super::loss::Loss;
use crate::model::Address;
use crate::model::spec::settings::READ_ONLY;

use crate::observed::ledger::key_counts::{are_alike, are_any_missing};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::nodes::shared_files;
use crate::observed::replicas::candidates::{takes_own_writes, would_evict};
use crate::observed::replicas::divergence::{
    bytes_ahead_of_promoted, bytes_since_promotion, has_living_source, is_forked, surplus_keys,
};
use crate::observed::replicas::foreign_copies::copied_stranger;
use crate::observed::sentinels::abandoned_switchover::stepped_down_for;
use crate::observed::single_shard::fences::is_fenced;
use crate::observed::single_shard::replaced_by_sentinels::continuing_successor;
use crate::observed::single_shard::{is_emptied, is_given_up};
use crate::observed::{Observation, Report, Role};

/// Something that a step does to a node, and that can discard data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Discard<'a> {
    /// The node replicates from `primary`, and drops what that lacks.
    Overwrite { node: &'a Address, primary: &'a Address },
    /// A replica is emptied. Outside of clusters, `primary` is the node that keeps the shard's data.
    Empty { node: &'a Address, primary: Option<&'a Address> },
    /// A replica becomes primary without a comparison with `from`, which it replaces.
    Promote { node: &'a Address, from: &'a Address },
    /// A primary is made to follow `successor`, which is not compared with it.
    Depose { node: &'a Address, successor: &'a Address },
    /// A primary steps down while it has clients.
    Demote { node: &'a Address },
}

impl<'a> Discard<'a> {
    #[must_use]
    pub fn node(self) -> &'a Address {
        let (Self::Overwrite { node, .. }
        | Self::Empty { node, .. }
        | Self::Promote { node, .. }
        | Self::Depose { node, .. }
        | Self::Demote { node }) = self;
        node
    }

    /// What would be lost now. A node that does not answer gets no command, so it loses nothing yet.
    #[must_use]
    pub fn losses(self, seen: &Observation) -> Vec<Loss> {
        let Some(own) = seen.report(self.node()) else { return vec![] };
        let losses = match self {
            Self::Overwrite { node, primary } => [of_overwriting(node, own, primary, seen), None],
            Self::Empty { node, primary } => {
                [of_emptying(node, own, primary, seen), shared_snapshot(node, own, seen)]
            }
            Self::Promote { from, .. } => {
                [of_promoting(own, from, seen), fuller_replica::of_promoting(own, from, seen)]
            }
            // The consent to a forced failover covers what the shard's primary has.
            Self::Depose { .. } => [None, None],
            Self::Demote { .. } => [of_demoting(own), None],
        };
        losses.into_iter().flatten().collect()
    }
}

fn of_overwriting(
    node: &Address,
    own: &Report,
    primary: &Address,
    seen: &Observation,
) -> Option<Loss> {
    let theirs = seen.report(primary).filter(|_| own.keys > 0)?;
    // A graceful failover accepts no loss at all: the successor has to continue this node's history.
    if is_set_aside(own, theirs) && stepped_down_for(node, seen).is_some() {
        return Some(Loss::OnlyCopy { keys: own.keys });
    }
    // A guard makes a former primary a replica of itself at its next start, with the writes that were not given up.
    let has_own_writes =
        own.replication.follows_itself && seen.deposed_marks(node).any(|mark| mark.served_alone);
    if has_own_writes {
        return Some(Loss::OwnKeys { keys: own.keys });
    }
    if is_given_up(node, seen) {
        return None;
    }
    // The Sentinels are about to demote it anyway. Reeve saves its writes first, and the fence keeps that copy complete.
    if is_fenced(node, seen) && continuing_successor(node, seen) == Some(primary) {
        return None;
    }
    if own.role == Role::Primary {
        return Some(Loss::OwnKeys { keys: own.keys });
    }
    // While the link is up, its source has all of these keys.
    let foreign = foreign_copy(node, own, theirs, seen).filter(|_| !own.replication.link_up);
    // A partial sync leaves the node's own keys alone.
    let written = || written_to_replica(own, theirs).filter(|_| is_forked(own, theirs));
    foreign.or_else(|| lacked_by(primary, own, theirs, seen)).or_else(written)
}

fn of_emptying(
    node: &Address,
    own: &Report,
    primary: Option<&Address>,
    seen: &Observation,
) -> Option<Loss> {
    if own.keys == 0 {
        return None;
    }
    // A leaver is a primary only if the commands that empty it broke off half-way. Clients may have found it since.
    if own.role != Role::Replica {
        let bytes = bytes_since_promotion(own);
        return (!own.cluster_enabled && bytes > 0).then_some(Loss::Tail { bytes });
    }
    let only_copy = is_only_copy(node, seen).then_some(Loss::OnlyCopy { keys: own.keys });
    let Some((primary, theirs)) =
        primary.and_then(|primary| Some((primary, seen.report(primary)?)))
    else {
        return only_copy;
    };
    let is_in_sync = has_living_source(own, seen) && seen.is_followed(primary, own);
    foreign_copy(node, own, theirs, seen)
        .or(only_copy)
        .or_else(|| lacked_by(primary, own, theirs, seen).filter(|_| !is_in_sync))
        .or_else(|| written_to_replica(own, theirs))
        .or_else(|| loaded_foreign_files(own, theirs, seen))
}

/// A node that waits for a primary outside the topology, with files that nothing relates to the shard.
fn loaded_foreign_files(own: &Report, theirs: &Report, seen: &Observation) -> Option<Loss> {
    let link = &own.replication;
    let source = link.primary.as_ref().filter(|source| !seen.nodes.contains_key(source))?;
    let is_related = theirs.shares(&link.replid) || are_alike(own.keys, theirs.keys);
    (own.never_synced_since_start() && !own.cluster_enabled && !is_related)
        .then(|| Loss::ForeignCopy { keys: own.keys, source: source.clone() })
}

/// Whether a node follows itself with a history that the primary does not continue, whatever that has taken since.
fn is_set_aside(own: &Report, theirs: &Report) -> bool {
    let link = &own.replication;
    // A primary that restarts from an old snapshot names the same history. A promoted one may lack no more than a ping.
    let fork = theirs.replication.before.as_ref().filter(|fork| fork.replid == link.replid);
    let may_lack_writes =
        are_any_missing(own.keys, theirs.keys) || !theirs.statistics.may_have_been_replica;
    let has_left_early = fork.is_some_and(|fork| fork.offset <= link.offset) && may_lack_writes;
    link.follows_itself && (!theirs.shares(&link.replid) || has_left_early) && !own.is_cache()
}

/// What a replica has of the shard's data, and the primary that it is to rely on has not.
fn lacked_by(primary: &Address, own: &Report, theirs: &Report, seen: &Observation) -> Option<Loss> {
    let is_empty = theirs.keys == 0 || is_emptied(primary, seen);
    if (is_empty || is_set_aside(own, theirs)) && !own.shares(&theirs.replication.replid) {
        return Some(Loss::OnlyCopy { keys: own.keys });
    }
    let tail = bytes_ahead_of_promoted(own, theirs, seen).map(|bytes| Loss::Tail { bytes });
    tail.or_else(|| of_stray(own, theirs, seen).filter(|_| !seen.is_followed(primary, own)))
}

/// What a disconnected replica has that would stay where it is, since it does not follow the primary.
fn of_stray(own: &Report, theirs: &Report, seen: &Observation) -> Option<Loss> {
    let link = &own.replication;
    let mut failovers = seen.marks.iter().filter_map(|mark| mark.what.deposed());
    let is_given_up = failovers.any(|mark| mark.replid == link.replid);
    if has_living_source(own, seen) || is_given_up || own.is_cache() || !is_forked(own, theirs) {
        return None;
    }
    // It was promoted from the primary's history, and has written under a history of its own.
    let branch =
        link.before.as_ref().filter(|it| theirs.shares(&it.replid) && !theirs.shares(&link.replid));
    let bytes = branch.map_or(0, |it| link.offset.saturating_add(1).saturating_sub(it.offset));
    // Or it has more of a history that a primary of the shard has written.
    let mut lineage = seen.ledger.last_primary.iter().flat_map(|last| &last.lineage);
    let has_more = (theirs.shares(&link.replid) || lineage.any(|replid| *replid == link.replid))
        && are_any_missing(own.lasting_keys(), theirs.lasting_keys());
    has_more
        .then_some(Loss::OnlyCopy { keys: own.keys })
        .or((bytes > 0).then_some(Loss::Tail { bytes }))
}

/// Reeve knows a foreign copy if it saw it being made. Otherwise the replica looks like one whose own primary has restarted
/// at another address, except for its number of keys.
fn foreign_copy(node: &Address, own: &Report, theirs: &Report, seen: &Observation) -> Option<Loss> {
    let link = &own.replication;
    let unseen = || {
        let source = link.primary.as_ref().filter(|source| !seen.nodes.contains_key(source))?;
        let is_related = theirs.shares(&link.replid) || own.continues(theirs);
        let has_copied = link.link_down_seconds.is_some();
        (has_copied && !is_related && !are_alike(own.keys, theirs.keys)).then_some(source)
    };
    let known = copied_stranger(node, seen).or(link.foreign_source.as_ref());
    Some(Loss::ForeignCopy { keys: own.keys, source: known.or_else(unseen)?.clone() })
}

/// A replica that was made read-only again still has what was written to it.
fn written_to_replica(own: &Report, theirs: &Report) -> Option<Loss> {
    let surplus = surplus_keys(own, theirs);
    (surplus > 0 || takes_own_writes(own)).then_some(Loss::WrittenToReplica { surplus })
}

/// A node with save points writes an empty snapshot when it is flushed, and again when it stops.
fn shared_snapshot(node: &Address, own: &Report, seen: &Observation) -> Option<Loss> {
    let (owner, path) = shared_files::snapshot(node, seen)?;
    let has_keys = seen.report(owner).is_some_and(|theirs| theirs.keys > 0);
    (has_keys && own.saves_snapshots() != Some(false))
        .then(|| Loss::SharedSnapshot { owner: owner.clone(), path })
}

/// A cache may drop any key.
fn of_promoting(own: &Report, from: &Address, seen: &Observation) -> Option<Loss> {
    let held = seen.led_with(from);
    let is_cache = |old: &Report| old.memory.evicts_any_key() || (old.keys > 0 && old.is_cache());
    let was_cache = seen
        .report(from)
        .map(is_cache)
        .or(held.map(|held| held.cache))
        .unwrap_or_else(|| own.is_cache());
    let (held_bytes, limit) = (own.memory.counted_bytes(), own.memory.max_bytes);
    (would_evict(own) && !was_cache).then_some(Loss::Eviction { held_bytes, limit })
}

/// In a cluster, replicas redirect writers whatever their settings.
fn of_demoting(own: &Report) -> Option<Loss> {
    let stays_writable = own.settings.get(READ_ONLY).is_some_and(|value| value == "no");
    (own.role == Role::Primary && !own.cluster_enabled && stays_writable)
        .then_some(Loss::WrittenAfterDemotion)
}
