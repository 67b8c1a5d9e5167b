//! Groups keys by the first parts of their names, up to where those begin to vary.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use reeve_domain::model::key_report::PrefixUsage;

use super::names::{LONGEST, shown};

const DEEPEST: usize = 3;
const MOST_FIRST_PARTS: usize = 500;
/// A later part with more values than this is an id or a name, and no kind of key.
const MOST_LATER_PARTS: usize = 24;
const LISTED: usize = 100;

#[derive(Debug, Default, Clone, Copy)]
pub(super) struct Usage {
    pub keys: u64,
    pub bytes: u64,
    pub without_expiry: u64,
}

impl Usage {
    pub fn add(&mut self, other: Self) {
        self.keys += other.keys;
        self.bytes += other.bytes;
        self.without_expiry += other.without_expiry;
    }
}

/// The keys that begin with one prefix.
#[derive(Debug, Default)]
pub(super) struct Prefixes {
    /// Those that count for no longer one.
    own: Usage,
    longer: BTreeMap<Vec<u8>, Self>,
    next_part_varies: bool,
}

impl Prefixes {
    pub fn add(&mut self, key: &[u8], usage: Usage) {
        let is_separator = |byte: &u8| matches!(byte, b':' | b'/' | b'|');
        let mut parts = key[..key.len().min(LONGEST)]
            .split_inclusive(is_separator)
            .filter(|part| part.last().is_some_and(is_separator))
            .take(DEEPEST);
        let Some(first) = parts.next() else { return self.own.add(usage) };
        // Ids in the first part would use up the room for prefixes. `v1:` and `s3:` are none.
        let digit =
            first.iter().position(u8::is_ascii_digit).filter(|at| first.len() > 3 || *at == 0);
        let starred = digit.map(|at| [&first[..at], b"*", &first[first.len() - 1..]].concat());
        let later = parts.take_while(|part| !part[0].is_ascii_digit());
        self.add_below(
            0,
            &mut [starred.as_deref().unwrap_or(first)].into_iter().chain(later),
            usage,
        );
    }

    fn add_below<'a>(
        &mut self,
        depth: usize,
        parts: &mut impl Iterator<Item = &'a [u8]>,
        usage: Usage,
    ) {
        let Some(part) = parts.next() else { return self.own.add(usage) };
        if let Some(longer) = self.longer.get_mut(part) {
            return longer.add_below(depth + 1, parts, usage);
        }
        match self.new_part(depth, part) {
            Some(longer) => longer.add_below(depth + 1, parts, usage),
            None => self.own.add(usage),
        }
    }

    /// `None` if there is no room for it.
    fn new_part(&mut self, depth: usize, part: &[u8]) -> Option<&mut Self> {
        if depth > 0 && self.longer.len() == MOST_LATER_PARTS {
            self.stop_dividing();
        }
        let has_room = !self.next_part_varies && self.longer.len() < MOST_FIRST_PARTS;
        has_room.then(|| self.longer.entry(part.to_vec()).or_default())
    }

    fn stop_dividing(&mut self) {
        *self = Self { own: self.total(), longer: BTreeMap::new(), next_part_varies: true };
    }

    pub fn total(&self) -> Usage {
        let mut total = self.own;
        self.longer.values().for_each(|longer| total.add(longer.total()));
        total
    }

    pub fn merge(&mut self, other: Self) {
        self.merge_below(0, other);
    }

    fn merge_below(&mut self, depth: usize, other: Self) {
        if other.next_part_varies {
            self.stop_dividing();
        }
        self.own.add(other.own);
        for (part, theirs) in other.longer {
            if let Some(ours) = self.longer.get_mut(&part) {
                ours.merge_below(depth + 1, theirs);
            } else if let Some(ours) = self.new_part(depth, &part) {
                *ours = theirs;
            } else {
                self.own.add(theirs.total());
            }
        }
    }

    fn collect(&self, prefix: &[u8], all: &mut Vec<(Vec<u8>, Usage)>) {
        for (part, longer) in &self.longer {
            let prefix = [prefix, part].concat();
            longer.collect(&prefix, all);
            all.push((prefix, longer.own));
        }
    }

    /// The largest first; the smallest are counted for the empty prefix.
    pub fn listed(&self) -> Vec<PrefixUsage> {
        let (mut all, mut rest) = (Vec::new(), self.own);
        self.collect(b"", &mut all);
        all.sort_by_key(|(_, usage)| Reverse(usage.bytes));
        all.drain(all.len().min(LISTED - 1)..).for_each(|(_, usage)| rest.add(usage));
        all.push((vec![], rest));
        all.sort_by_key(|(_, usage)| Reverse(usage.bytes));
        let listed = |(prefix, Usage { keys, bytes, without_expiry }): (Vec<u8>, Usage)| {
            PrefixUsage { prefix: shown(&prefix), keys, bytes, without_expiry }
        };
        all.into_iter().filter(|(_, usage)| usage.keys > 0).map(listed).collect()
    }
}
