//! Tables of large clusters that were read lately. Nodes that agree list the same but for the order and their pings, so
//! each table is parsed once, and not once for each of hundreds of nodes.

use std::collections::VecDeque;
use std::hash::{BuildHasher, Hash, Hasher};
use std::sync::{LazyLock, Mutex, PoisonError};

use foldhash::quality::RandomState;

use crate::domain::observed::node_table::{LARGE_CLUSTER, NodeTable};
use crate::domain::observed::report::Peer;

/// So many tables are kept. While news spreads, a cluster has several.
const KEPT: usize = 32;
/// The words of a line that have its flags, and when the node was pinged and has answered.
const FLAGS: usize = 2;
const PINGS: [usize; 2] = [4, 5];

/// With their digests, the latest first.
static KNOWN: Mutex<VecDeque<(u64, NodeTable<Peer>)>> = Mutex::new(VecDeque::new());

/// The table in an answer to `CLUSTER NODES`: one that is known, or else what `parse` makes.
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

/// Of what all nodes that agree have in a line: not who is asked, its pings or its open slots.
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
