//! A greedy initial layout, which the search then improves. A shard is a list of nodes, its primary
//! first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::nodes::{Level, Nodes, PerLevel, int};
use super::shard_drafts::{Shape, ShardDraft};

/// The shards with all their members. Nodes that are in none of them are spare.
pub(super) fn first_layout(nodes: &Nodes, shape: &Shape, drafts: &[ShardDraft]) -> Vec<Vec<usize>> {
    let mut is_free = vec![true; nodes.len()];
    for node in drafts.iter().flat_map(|draft| &draft.staying) {
        is_free[*node] = false;
    }
    let mut shards = with_primaries(nodes, shape, drafts, &mut is_free);
    add_replicas(nodes, drafts, &mut shards, &mut is_free);
    shards
}

fn free_nodes(is_free: &[bool]) -> impl Iterator<Item = usize> {
    is_free.iter().enumerate().filter(|(_, is_free)| **is_free).map(|(node, _)| node)
}

/// What it costs to have one more primary on a node, compared field by field.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct PrimaryCost {
    /// The increase in the domain's excess primaries, and in replicas that cannot be placed outside
    /// it.
    dangers: PerLevel<(i64, i64)>,
    primaries_there: PerLevel<i64>,
    free_nodes_there: PerLevel<Reverse<i64>>,
}

/// The primaries that were chosen so far, and the nodes that are free, by domain.
struct Primaries<'a> {
    nodes: &'a Nodes<'a>,
    shards: i64,
    replicas: i64,
    chosen: Vec<Vec<i64>>,
    free: Vec<Vec<i64>>,
}

impl Primaries<'_> {
    fn cost(&self, node: usize) -> PrimaryCost {
        let mut cost = PrimaryCost::default();
        for (l, level) in self.nodes.levels.iter().enumerate() {
            let domain = level.domain_of[node];
            let primaries = self.chosen[l][domain];
            let dangers = |p: i64| (level.excess(p), self.must_share(level.sizes[domain], p));
            let (before, after) = (dangers(primaries), dangers(primaries + 1));
            cost.dangers[l] = (after.0 - before.0, after.1 - before.1);
            cost.primaries_there[l] = primaries;
            cost.free_nodes_there[l] = Reverse(self.free[l][domain]);
        }
        cost
    }

    /// How many replicas are forced into their primary's domain if that domain holds `primaries`.
    ///
    /// Outside a domain of `size` nodes there are `nodes - size` places, of which the other
    /// primaries take `shards - primaries`. The result is how far the rest falls short of
    /// `replicas * primaries`. If it is 0, all replicas can be placed, by Hall's theorem.
    fn must_share(&self, size: i64, primaries: i64) -> i64 {
        if self.replicas == 0 {
            return 0;
        }
        ((self.replicas - 1) * primaries + self.shards + size - int(self.nodes.len())).max(0)
    }

    fn cheapest(&self, candidates: impl Iterator<Item = usize>) -> Option<usize> {
        candidates.min_by_key(|&node| (self.cost(node), node))
    }

    fn add(&mut self, node: usize) {
        for (level, chosen) in self.nodes.levels.iter().zip(&mut self.chosen) {
            chosen[level.domain_of[node]] += 1;
        }
    }

    fn add_free(&mut self, node: usize) {
        self.add(node);
        for (level, free) in self.nodes.levels.iter().zip(&mut self.free) {
            free[level.domain_of[node]] -= 1;
        }
    }
}

/// Every shard with its primary and the members that stay.
fn with_primaries(
    nodes: &Nodes,
    shape: &Shape,
    drafts: &[ShardDraft],
    is_free: &mut [bool],
) -> Vec<Vec<usize>> {
    let mut primaries = Primaries {
        nodes,
        shards: int(shape.shards),
        replicas: int(shape.members - 1),
        chosen: nodes.levels.iter().map(|level| vec![0; level.names.len()]).collect(),
        free: nodes.levels.iter().map(|level| level.count(free_nodes(is_free))).collect(),
    };
    let stays = |draft: &ShardDraft| draft.staying.first().copied().filter(|_| draft.keeps_primary);
    let mut chosen: Vec<Option<usize>> = drafts.iter().map(stays).collect();
    for node in chosen.iter().flatten() {
        primaries.add(*node);
    }
    // If the primary is gone, choose a remaining replica: a new node has no data.
    for (draft, chosen) in drafts.iter().zip(&mut chosen).filter(|(_, chosen)| chosen.is_none()) {
        *chosen = primaries.cheapest(draft.staying.iter().copied());
        if let Some(node) = *chosen {
            primaries.add(node);
        }
    }
    // New primaries are chosen together and given to the shards in address order.
    let mut new = BTreeSet::new();
    for _ in chosen.iter().filter(|chosen| chosen.is_none()) {
        let Some(node) = primaries.cheapest(free_nodes(is_free)) else { break };
        is_free[node] = false;
        primaries.add_free(node);
        new.insert(node);
    }
    let mut new = new.into_iter();
    let shard = |(draft, chosen): (&ShardDraft, Option<usize>)| -> Vec<usize> {
        let primary = chosen.or_else(|| new.next());
        let others = draft.staying.iter().copied().filter(|node| Some(*node) != primary);
        primary.into_iter().chain(others).collect()
    };
    drafts.iter().zip(chosen).map(shard).collect()
}

/// What it costs to have a node as replica of a shard, compared field by field.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct ReplicaCost {
    /// Whether the shard's primary is in the node's domain, and how many of its replicas are.
    shares: PerLevel<(bool, i64)>,
    free_nodes_there: PerLevel<Reverse<i64>>,
    /// How many replicas in the node's domain have their primary in the same domain as this
    /// shard's.
    same_way: PerLevel<i64>,
}

/// The replicas that were chosen so far, and the nodes that are free.
struct Replicas<'a> {
    nodes: &'a Nodes<'a>,
    /// Replica counts, indexed by level, primary's domain and replica's domain.
    chosen: Vec<Vec<Vec<i64>>>,
    /// Free node counts, indexed by level and domain.
    free: Vec<Vec<i64>>,
}

impl Replicas<'_> {
    /// The one of these nodes that costs least as the next replica of a shard.
    fn cheapest(&self, shard: &[usize], free: impl Iterator<Item = usize>) -> Option<usize> {
        let levels = &self.nodes.levels;
        let of_shard = |level: &Level| level.count(shard[1..].iter().copied());
        let of_shard: Vec<Vec<i64>> = levels.iter().map(of_shard).collect();
        let cost = |node: usize| {
            let mut cost = ReplicaCost::default();
            for (l, level) in levels.iter().enumerate() {
                let (home, domain) = (level.domain_of[shard[0]], level.domain_of[node]);
                cost.shares[l] = (domain == home, of_shard[l][domain]);
                cost.free_nodes_there[l] = Reverse(self.free[l][domain]);
                cost.same_way[l] = self.chosen[l][home][domain];
            }
            cost
        };
        free.min_by_key(|&node| (cost(node), node))
    }

    fn add(&mut self, primary: usize, replica: usize) {
        for (level, chosen) in self.nodes.levels.iter().zip(&mut self.chosen) {
            chosen[level.domain_of[primary]][level.domain_of[replica]] += 1;
        }
    }
}

/// Adds replicas round-robin until all shards are full or no node is free.
fn add_replicas(
    nodes: &Nodes,
    drafts: &[ShardDraft],
    shards: &mut [Vec<usize>],
    is_free: &mut [bool],
) {
    let none = |level: &Level| vec![vec![0; level.names.len()]; level.names.len()];
    let mut replicas = Replicas {
        nodes,
        chosen: nodes.levels.iter().map(none).collect(),
        free: nodes.levels.iter().map(|level| level.count(free_nodes(is_free))).collect(),
    };
    for shard in shards.iter() {
        shard[1..].iter().for_each(|replica| replicas.add(shard[0], *replica));
    }
    let largest = drafts.iter().map(|draft| draft.size).max().unwrap_or(0);
    for filled in 1..largest {
        let sized = shards.iter_mut().zip(drafts);
        let lacking = sized.filter(|(shard, draft)| shard.len() == filled && filled < draft.size);
        for (shard, _) in lacking {
            let Some(node) = replicas.cheapest(shard, free_nodes(is_free)) else { return };
            is_free[node] = false;
            replicas.add(shard[0], node);
            for (level, free) in nodes.levels.iter().zip(&mut replicas.free) {
                free[level.domain_of[node]] -= 1;
            }
            shard.push(node);
        }
    }
}
