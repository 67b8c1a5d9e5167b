//! The penalty score by which layouts are compared.

use super::nodes::{Level, Nodes, PerLevel, int};
use super::shard_drafts::{Shape, ShardDraft};

/// The smaller the better. The fields are compared in their order: no gain in a later one makes up
/// for a loss in an earlier one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Score {
    pub dangers: PerLevel<Dangers>,
    /// How unevenly the domains share the primaries: the sum of the squares of their shares.
    pub uneven_primaries: PerLevel<i64>,
    /// How unevenly the domains that are left share the load after the loss of any one of them.
    pub uneven_load_after_loss: PerLevel<i64>,
}

/// Placements that make the loss of one domain worse.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Dangers {
    /// Primaries beyond [`Level::most_primaries`].
    pub excess_primaries: i64,
    /// Replicas in the domain of their primary.
    pub replicas_with_primary: i64,
    /// Pairs of replicas of one shard in one domain.
    pub replicas_together: i64,
}

/// A layout's score, updated incrementally because recomputing it after each change is too slow. A
/// shard is given as its members, the primary first.
pub(super) struct RunningScore<'a> {
    levels: &'a [Level<'a>],
    /// How many replicas a shard without an override has.
    replicas: i64,
    counts: Vec<Counts>,
    score: Score,
}

/// What the score depends on, on one level.
struct Counts {
    /// The primaries in each domain.
    primaries: Vec<i64>,
    /// The replicas in each domain whose primary is in another one.
    away: Vec<i64>,
    /// `away` split by the primary's domain, at index `primary_domain * domains + replica_domain`.
    away_from: Vec<i32>,
    /// Scratch space for [`Counts::shared`]; all zero between calls.
    scratch: Vec<i64>,
}

impl<'a> RunningScore<'a> {
    /// The score of an empty layout.
    pub(super) fn new(nodes: &'a Nodes, shape: &Shape) -> Self {
        let counts = |level: &Level| {
            let domains = level.names.len();
            let none = || vec![0; domains];
            let away_from = vec![0; domains * domains];
            Counts { primaries: none(), away: none(), away_from, scratch: none() }
        };
        Self {
            levels: &nodes.levels,
            replicas: int(shape.members - 1),
            counts: nodes.levels.iter().map(counts).collect(),
            score: Score::default(),
        }
    }

    pub(super) fn get(&self) -> Score {
        self.score
    }

    pub(super) fn add(&mut self, shard: &[usize]) {
        self.count(shard, 1);
    }

    pub(super) fn remove(&mut self, shard: &[usize]) {
        self.count(shard, -1);
    }

    /// Adds what a shard contributes to the score, or takes it away (`sign` -1).
    fn count(&mut self, shard: &[usize], sign: i64) {
        let [primary, replicas @ ..] = shard else { return };
        let each = self.replicas;
        for (l, (level, counts)) in self.levels.iter().zip(&mut self.counts).enumerate() {
            let (with_primary, together) = counts.shared(&level.domain_of, shard);
            let domains = level.names.len();
            let home = level.domain_of[*primary];
            let (before, after) = (counts.primaries[home], counts.primaries[home] + sign);
            counts.primaries[home] = after;

            let dangers = &mut self.score.dangers[l];
            dangers.excess_primaries += level.excess(after) - level.excess(before);
            dangers.replicas_with_primary += sign * with_primary;
            dangers.replicas_together += sign * together;
            self.score.uneven_primaries[l] += after * after - before * before;

            // Let each shard have r replicas. When domain z is lost, domain y serves its own p(y)
            // primaries and takes over a share of z's, which is away_from(z, y) / r. In units of
            // 1 / r that is r·p(y) + away_from(z, y). The squares of it, summed over all z ≠ y, are
            // Σ away_from² + 2r · Σ p(y)·away(y), but for terms that depend on the p(y) alone.
            let load = &mut self.score.uneven_load_after_loss[l];
            *load += 2 * each * sign * counts.away[home];
            for replica in replicas {
                let domain = level.domain_of[*replica];
                if domain != home {
                    let flow = &mut counts.away_from[home * domains + domain];
                    *load += sign * (2 * i64::from(*flow) + sign);
                    *load += sign * 2 * each * counts.primaries[domain];
                    *flow += if sign > 0 { 1 } else { -1 };
                    counts.away[domain] += sign;
                }
            }
        }
    }

    /// Whether a shard's members share domains more than its size makes unavoidable.
    pub(super) fn shares_needlessly(&mut self, shard: &[usize]) -> bool {
        self.levels.iter().zip(&mut self.counts).any(|(level, counts)| {
            let least = least_shared(shard.len() - 1, level.names.len());
            counts.shared(&level.domain_of, shard) > least
        })
    }
}

impl Counts {
    /// How many replicas are in the domain of their primary, and how many pairs of them are in one
    /// domain.
    fn shared(&mut self, domain_of: &[usize], shard: &[usize]) -> (i64, i64) {
        let [primary, replicas @ ..] = shard else { return (0, 0) };
        let (mut with_primary, mut together) = (0, 0);
        for replica in replicas {
            let domain = domain_of[*replica];
            with_primary += i64::from(domain == domain_of[*primary]);
            together += self.scratch[domain];
            self.scratch[domain] += 1;
        }
        for replica in replicas {
            self.scratch[domain_of[*replica]] = 0;
        }
        (with_primary, together)
    }
}

/// A lower bound on the score, at which the search can stop; evenly distributed nodes reach it.
/// `None` if shards have overrides: most of such a layout is kept, so the search is short anyway.
pub(super) fn ideal(nodes: &Nodes, shape: &Shape, drafts: &[ShardDraft]) -> Option<Score> {
    if drafts.iter().any(|draft| draft.size != shape.members) {
        return None;
    }
    let (shards, replicas) = (int(shape.shards), int(shape.members - 1));
    let mut score = Score::default();
    for (l, level) in nodes.levels.iter().enumerate() {
        let domains = int(level.names.len());
        let room: i64 = level.sizes.iter().map(|&size| size.min(level.most_primaries)).sum();
        let (with_primary, together) = least_shared(shape.members - 1, level.names.len());
        score.dangers[l] = Dangers {
            excess_primaries: (shards - room).max(0),
            replicas_with_primary: shards * with_primary,
            replicas_together: shards * together,
        };
        score.uneven_primaries[l] = even_squares(shards, domains);
        if domains > 1 {
            let away = shards * replicas;
            score.uneven_load_after_loss[l] = even_squares(away, domains * (domains - 1))
                + 2 * replicas * away * (shards / domains);
        }
    }
    Some(score)
}

/// The minimum of [`Counts::shared`] for these numbers of replicas and domains.
fn least_shared(replicas: usize, domains: usize) -> (i64, i64) {
    let replicas = int(replicas);
    match int(domains) {
        ..=1 => (replicas, replicas * (replicas - 1) / 2),
        domains => (0, (even_squares(replicas, domains - 1) - replicas) / 2),
    }
}

/// The sum of the squares of `parts` numbers that are as even as can be and sum up to `total`.
fn even_squares(total: i64, parts: i64) -> i64 {
    let (each, over) = (total / parts, total % parts);
    parts * each * each + over * (2 * each + 1)
}
