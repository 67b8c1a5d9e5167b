//! Local search for a better layout: members and spares swap places until the score stops improving
//! or the budget runs out. The budget depends only on the number of nodes.

use super::nodes::Nodes;
use super::score::{RunningScore, Score, ideal};
use super::shard_drafts::{Shape, ShardDraft};

/// Improves the assignment of nodes to `shards`. A shard is a list of nodes, its primary first.
pub(super) fn improved(
    nodes: &Nodes,
    shape: &Shape,
    drafts: &[ShardDraft],
    shards: Vec<Vec<usize>>,
) -> Vec<Vec<usize>> {
    let mut search = Search::new(nodes, shape, drafts, shards);
    search.improve(ideal(nodes, shape, drafts));
    (0..drafts.len()).map(|shard| search.shard(shard).to_vec()).collect()
}

/// A layout flattened into one list, so that exchanging nodes is a swap: each shard's members,
/// primary first, followed by the spares.
struct Search<'a> {
    nodes: &'a Nodes<'a>,
    drafts: &'a [ShardDraft],
    /// The node at each place.
    node_at: Vec<usize>,
    /// The shard of each place; for spares, one past the last shard.
    shard_at: Vec<usize>,
    /// The first place of each shard, and of the spare nodes.
    starts: Vec<usize>,
    /// The shard that a node has to stay in.
    home: Vec<Option<usize>>,
    score: RunningScore<'a>,
    /// The cost of an attempted exchange, per place involved.
    cost: usize,
    /// The remaining budget.
    effort: usize,
}

impl<'a> Search<'a> {
    fn new(
        nodes: &'a Nodes<'a>,
        shape: &Shape,
        drafts: &'a [ShardDraft],
        shards: Vec<Vec<usize>>,
    ) -> Self {
        let mut score = RunningScore::new(nodes, shape);
        let mut home = vec![None; nodes.len()];
        let mut is_spare = vec![true; nodes.len()];
        let (mut node_at, mut shard_at, mut starts) = (vec![], vec![], vec![0]);
        for (number, (shard, draft)) in shards.into_iter().zip(drafts).enumerate() {
            draft.staying.iter().for_each(|node| home[*node] = Some(number));
            shard.iter().for_each(|node| is_spare[*node] = false);
            score.add(&shard);
            node_at.extend(shard);
            shard_at.resize(node_at.len(), number);
            starts.push(node_at.len());
        }
        node_at.extend((0..nodes.len()).filter(|node| is_spare[*node]));
        shard_at.resize(node_at.len(), drafts.len());
        let (cost, effort) = (shape.members, 8_000 + 300 * nodes.len());
        Self { nodes, drafts, node_at, shard_at, starts, home, score, cost, effort }
    }

    fn shard(&self, shard: usize) -> &[usize] {
        &self.node_at[self.starts[shard]..self.starts[shard + 1]]
    }

    /// How many places belong to shards; those after them are the spare nodes'.
    fn members(&self) -> usize {
        self.starts[self.drafts.len()]
    }

    fn is_primary(&self, place: usize) -> bool {
        place < self.members() && self.starts[self.shard_at[place]] == place
    }

    /// First swaps only replicas of unsafe shards, leaving primaries in place; then any two nodes;
    /// and when no swap helps, rotates three.
    fn improve(&mut self, ideal: Option<Score>) {
        while Some(self.score.get()) != ideal && self.exchange_replicas() {}
        while Some(self.score.get()) != ideal
            && (self.exchange_two() || self.exchange_three(true) || self.exchange_three(false))
        {
        }
    }

    /// Whether one round over the replicas of unsafe shards improved anything.
    fn exchange_replicas(&mut self) -> bool {
        let mut improved = false;
        for x in 0..self.members() {
            if !self.is_primary(x) && self.is_unsafe(self.shard_at[x]) {
                for y in 0..self.node_at.len() {
                    improved |= !self.is_primary(y) && self.try_exchange(&[x, y]);
                }
            }
        }
        improved
    }

    /// Whether one round over all pairs improved anything.
    fn exchange_two(&mut self) -> bool {
        let mut improved = false;
        for x in 0..self.members() {
            for y in x + 1..self.node_at.len() {
                improved |= self.try_exchange(&[x, y]);
            }
        }
        improved
    }

    /// Whether rotating three nodes improved the score. With `of_unsafe`, one of them must be in an
    /// unsafe shard.
    fn exchange_three(&mut self, of_unsafe: bool) -> bool {
        for x in 0..self.members() {
            if of_unsafe && !self.is_unsafe(self.shard_at[x]) {
                continue;
            }
            for y in (0..self.node_at.len()).filter(|y| *y != x) {
                // A rotation with two spares is equivalent to a swap.
                let others = if y < self.members() { self.node_at.len() } else { self.members() };
                if self.effort == 0 || !self.may_move(self.node_at[y], x) {
                    continue;
                }
                for z in (0..others).filter(|z| *z != x && *z != y) {
                    if self.try_exchange(&[x, y, z]) {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Whether members of a shard share more domains than they have to.
    fn is_unsafe(&mut self, shard: usize) -> bool {
        let (start, end) = (self.starts[shard], self.starts[shard + 1]);
        self.score.shares_needlessly(&self.node_at[start..end])
    }

    /// Rotates the nodes at `places` left by one, if all may move and the score improves.
    fn try_exchange<const N: usize>(&mut self, places: &[usize; N]) -> bool {
        for (i, &place) in places.iter().enumerate() {
            let (node, next) = (self.node_at[place], self.node_at[places[(i + 1) % N]]);
            let mut levels = self.nodes.levels.iter();
            // If two nodes share all domains, a smaller exchange has the same effect.
            if levels.all(|level| level.domain_of[node] == level.domain_of[next])
                || !self.may_move(next, place)
            {
                return false;
            }
        }
        let shard = self.shard_at[places[0]];
        let in_one_shard =
            places.iter().all(|p| !self.is_primary(*p) && self.shard_at[*p] == shard);
        if self.effort == 0 || in_one_shard {
            return false;
        }
        self.effort = self.effort.saturating_sub(self.cost * N);
        let mut shards = [None; N];
        for (i, &place) in places.iter().enumerate().filter(|(_, place)| **place < self.members()) {
            if !shards.contains(&Some(self.shard_at[place])) {
                shards[i] = Some(self.shard_at[place]);
            }
        }
        let before = self.score.get();
        self.change(&shards, |all| places.windows(2).for_each(|pair| all.swap(pair[0], pair[1])));
        let better = self.score.get() < before;
        if !better {
            let back = places.windows(2).rev();
            self.change(&shards, |all| back.for_each(|pair| all.swap(pair[0], pair[1])));
        }
        better
    }

    /// Changes members of these shards, and the score with them.
    fn change(&mut self, shards: &[Option<usize>], how: impl FnOnce(&mut [usize])) {
        for &shard in shards.iter().flatten() {
            self.score.remove(&self.node_at[self.starts[shard]..self.starts[shard + 1]]);
        }
        how(&mut self.node_at);
        for &shard in shards.iter().flatten() {
            self.score.add(&self.node_at[self.starts[shard]..self.starts[shard + 1]]);
        }
    }

    /// Whether a node may move to a place. A member stays in its shard, and a shard that has
    /// members gets no new node as primary, since that has no data.
    fn may_move(&self, node: usize, place: usize) -> bool {
        let shard = self.shard_at[place];
        let at_home = self.home[node] == Some(shard);
        if !at_home && self.home[node].is_some() {
            return false;
        }
        if !self.is_primary(place) {
            return true;
        }
        let draft = &self.drafts[shard];
        !draft.keeps_primary && (draft.staying.is_empty() || at_home)
    }
}
