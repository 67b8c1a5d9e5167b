//! A cache of recently parsed node tables of large clusters. Nodes that agree return the same table
//! except for line order and ping times, so it is parsed once rather than hundreds of times.

use std::collections::VecDeque;
use std::hash::{BuildHasher, Hash, Hasher};
use std::sync::{LazyLock, Mutex, PoisonError};

use foldhash::quality::RandomState;

use reeve_domain::observed::cluster::node_table::{LARGE_CLUSTER, NodeTable};
use reeve_domain::observed::cluster::view::Peer;

/// Cache size. A cluster has several different tables while gossip spreads a change.
const KEPT: usize = 32;
/// Positions in a line of the flags, and of the ping and pong times.
const FLAGS: usize = 2;
const PINGS: [usize; 2] = [4, 5];

/// The cached tables with their digests, newest first.
static KNOWN: Mutex<VecDeque<(u64, NodeTable<Peer>)>> = Mutex::new(VecDeque::new());

/// The table of a `CLUSTER NODES` reply, from the cache or else from `parse`.
pub(super) fn table(answer: &str, parse: impl FnOnce() -> NodeTable<Peer>) -> NodeTable<Peer> {
    if answer.lines().nth(LARGE_CLUSTER - 1).is_none() {
        return parse();
    }
    let digest = answer.lines().map(digest).fold(0, u64::wrapping_add);
    let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, table)) = known().iter().find(|(other, _)| *other == digest) {
        return table.clone();
    }
    let table = parse();
    let mut known = known();
    known.truncate(KEPT - 1);
    known.push_front((digest, table.clone()));
    table
}

/// Hashes a line without the parts that depend on which node was asked: `myself`, ping times and
/// open slots.
fn digest(line: &str) -> u64 {
    static SEED: LazyLock<RandomState> = LazyLock::new(RandomState::default);
    let mut hasher = SEED.build_hasher();
    for (place, word) in line.split_ascii_whitespace().enumerate() {
        if place == FLAGS {
            word.strip_prefix("myself,").unwrap_or(word).hash(&mut hasher);
        } else if !PINGS.contains(&place) && (place < FLAGS || !word.starts_with('[')) {
            word.hash(&mut hasher);
        }
    }
    hasher.finish()
}
