//! Surveys slots that may move: key counts, sizes and big keys. A survey yields requests and
//! evaluates the replies; the caller may stop at any time. Batches are small, so that no server
//! stalls.

use std::collections::{BTreeMap, VecDeque};

use super::node_requests::{Key, NodeAnswer, NodeRequest};
use crate::backups::sources::{Method, methods};
use crate::model::Topology;
use crate::model::text::count;
use crate::model::{
    Address, BigKey, Estimate, KeyKind, SlotSet, Warning, is_big, predicted_stall_ms,
};
use crate::observed::Observation;
use crate::steps::move_slots::{MoveMethod, MoveSlots};

const COUNTED_AT_ONCE: usize = 1024;
const LISTED_AT_ONCE: u64 = 2000;
const SIZED_AT_ONCE: usize = 1000;
/// The most keys listed per slot. More would stall the server.
const LISTED_OF_A_SLOT: u64 = 5000;
/// The most keys measured per server.
const SIZED_AT_MOST: u64 = 200_000;

/// Keys per second that a pair of nodes migrates while serving clients.
const KEYS_PER_SECOND: f64 = 100_000.0;
const BYTES_PER_SECOND: f64 = 200e6;
const SECONDS_PER_SLOT: f64 = 0.0001;
/// Clients usually give up on `TRYAGAIN` within this time.
const RETRIED_FOR_SECONDS: f64 = 1.0;

/// What is known about the contents of slots.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Figures {
    /// Keys in each slot that was counted.
    pub keys: BTreeMap<u16, u64>,
    /// Bytes in each counted slot. Unmeasured keys are assumed to be of average size.
    pub bytes: BTreeMap<u16, u64>,
    pub big: Vec<BigKey>,
    /// How many keys were measured.
    pub looked_at: u64,
    /// Why some keys could not be measured.
    pub failures: Vec<String>,
}

/// How closely slots are looked at.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Depth {
    Counts,
    Sizes,
}

/// The survey of some slots of one node.
#[derive(Debug)]
pub struct Survey {
    depth: Depth,
    max_latency_ms: u64,
    uncounted: VecDeque<u16>,
    unlisted: VecDeque<u16>,
    unsized_keys: VecDeque<(u16, Key)>,
    untyped: VecDeque<(u16, Key, u64)>,
    asked: Asked,
    keys: BTreeMap<u16, u64>,
    /// Per slot: the number of measured keys and their total bytes.
    sized: BTreeMap<u16, (u64, u64)>,
    big: Vec<BigKey>,
    listed: u64,
}

/// The requests that the next replies belong to.
#[derive(Debug)]
enum Asked {
    Nothing,
    Counts(Vec<u16>),
    Lists(Vec<u16>),
    Sizes(Vec<(u16, Key)>),
    Types(Vec<(u16, Key, u64)>),
}

impl Survey {
    #[must_use]
    pub fn new(slots: &SlotSet, depth: Depth, max_latency_ms: u64) -> Self {
        Self {
            depth,
            max_latency_ms,
            uncounted: slots.iter().collect(),
            unlisted: VecDeque::new(),
            unsized_keys: VecDeque::new(),
            untyped: VecDeque::new(),
            asked: Asked::Nothing,
            keys: BTreeMap::new(),
            sized: BTreeMap::new(),
            big: vec![],
            listed: 0,
        }
    }

    /// Whether the number of keys in each slot is known.
    #[must_use]
    pub fn has_counted(&self) -> bool {
        self.uncounted.is_empty()
    }

    /// What to ask next; nothing when all is known.
    pub fn next_requests(&mut self) -> Vec<NodeRequest> {
        if !self.uncounted.is_empty() {
            let slots = first(&mut self.uncounted, COUNTED_AT_ONCE);
            let requests =
                slots.iter().map(|slot| NodeRequest::CountKeys { slot: *slot }).collect();
            self.asked = Asked::Counts(slots);
            return requests;
        }
        if !self.untyped.is_empty() {
            let keys = first(&mut self.untyped, SIZED_AT_ONCE);
            let requests = keys.iter().map(|(_, key, _)| NodeRequest::TypeOf { key: key.clone() });
            let requests = requests.collect();
            self.asked = Asked::Types(keys);
            return requests;
        }
        if !self.unsized_keys.is_empty() {
            let keys = first(&mut self.unsized_keys, SIZED_AT_ONCE);
            let requests =
                keys.iter().map(|(_, key)| NodeRequest::Size { key: key.clone() }).collect();
            self.asked = Asked::Sizes(keys);
            return requests;
        }
        let (mut slots, mut requests, mut names) = (vec![], vec![], 0);
        while names < LISTED_AT_ONCE && self.listed < SIZED_AT_MOST {
            let Some(slot) = self.unlisted.pop_front() else { break };
            let count = self.keys.get(&slot).copied().unwrap_or(0).min(LISTED_OF_A_SLOT);
            let at_most = u32::try_from(count.min(SIZED_AT_MOST - self.listed)).unwrap_or(0);
            names += count;
            self.listed += u64::from(at_most);
            slots.push(slot);
            requests.push(NodeRequest::ListKeys { slot, at_most });
        }
        self.asked = Asked::Lists(slots);
        requests
    }

    /// Records the replies. After an error there is no point in continuing.
    pub fn take_answers(&mut self, answers: Vec<NodeAnswer>) -> Result<(), String> {
        let refused = answers.iter().find_map(|answer| match answer {
            NodeAnswer::Refused { code, message } => Some(format!("{code} {message}")),
            NodeAnswer::Done
            | NodeAnswer::Nothing
            | NodeAnswer::Number(_)
            | NodeAnswer::Keys(_)
            | NodeAnswer::Text(_)
            | NodeAnswer::Bytes(_)
            | NodeAnswer::Jobs(_)
            | NodeAnswer::ReplicationInfo(_) => None,
        });
        match std::mem::replace(&mut self.asked, Asked::Nothing) {
            Asked::Nothing => {}
            Asked::Counts(slots) => self.count(slots, answers),
            Asked::Lists(slots) => {
                for (slot, answer) in slots.into_iter().zip(answers) {
                    let keys = if let NodeAnswer::Keys(keys) = answer { keys } else { vec![] };
                    self.unsized_keys.extend(keys.into_iter().map(|key| (slot, key)));
                }
            }
            Asked::Sizes(keys) => {
                for ((slot, key), answer) in keys.into_iter().zip(answers) {
                    let NodeAnswer::Number(bytes) = answer else { continue };
                    let (count, sum) = self.sized.entry(slot).or_default();
                    *count += 1;
                    *sum = sum.saturating_add(bytes);
                    // The type matters only if it could make this a big key.
                    let worst = predicted_stall_ms(KeyKind::Collection, bytes);
                    if is_big(worst, self.max_latency_ms) {
                        self.untyped.push_back((slot, key, bytes));
                    }
                }
            }
            Asked::Types(keys) => {
                for ((slot, key, bytes), answer) in keys.into_iter().zip(answers) {
                    let NodeAnswer::Text(name) = answer else { continue };
                    let expected_ms = predicted_stall_ms(KeyKind::of(&name), bytes);
                    if is_big(expected_ms, self.max_latency_ms) {
                        self.big.push(BigKey { slot, key: key.to_string(), bytes, expected_ms });
                    }
                }
            }
        }
        refused.map_or(Ok(()), Err)
    }

    fn count(&mut self, slots: Vec<u16>, answers: Vec<NodeAnswer>) {
        for (slot, answer) in slots.into_iter().zip(answers) {
            let NodeAnswer::Number(count) = answer else { continue };
            self.keys.insert(slot, count);
            if count > 0 && self.depth == Depth::Sizes {
                self.unlisted.push_back(slot);
            }
        }
    }

    /// What is known by now.
    #[must_use]
    pub fn figures(self) -> Figures {
        let looked_at: u64 = self.sized.values().map(|(count, _)| count).sum();
        let sum = self.sized.values().fold(0u64, |sum, (_, bytes)| sum.saturating_add(*bytes));
        let mean = |count: u64| {
            u64::try_from(u128::from(sum) * u128::from(count) / u128::from(looked_at.max(1)))
        };
        let bytes = |(slot, count): (&u16, &u64)| {
            let (sized, bytes) = self.sized.get(slot).copied().unwrap_or_default();
            let others = mean(count.saturating_sub(sized)).unwrap_or(u64::MAX);
            (*slot, bytes.saturating_add(others))
        };
        let known = looked_at > 0 || self.keys.values().all(|count| *count == 0);
        let bytes = if known { self.keys.iter().map(bytes).collect() } else { BTreeMap::new() };
        Figures { keys: self.keys, bytes, big: self.big, looked_at, failures: vec![] }
    }
}

fn first<T>(queue: &mut VecDeque<T>, count: usize) -> Vec<T> {
    queue.drain(..count.min(queue.len())).collect()
}

impl Figures {
    /// Merges the figures of two disjoint sets of slots.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        self.keys.extend(other.keys);
        self.bytes.extend(other.bytes);
        self.big.extend(other.big);

        self.looked_at += other.looked_at;
        self.failures.extend(other.failures);
        self
    }

    /// The size and likely duration of these moves. Moves with no node in common run concurrently,
    /// others sequentially.
    #[must_use]
    pub fn estimate(&self, moves: &[&MoveSlots]) -> Estimate {
        let slots = moves.iter().fold(SlotSet::empty(), |all, step| all.union(&step.slots));
        let sum = |of: &BTreeMap<u16, u64>| -> Option<u64> {
            slots.iter().map(|slot| of.get(&slot).copied()).sum()
        };
        let mut busy: BTreeMap<&Address, f64> = BTreeMap::new();
        for step in moves {
            let seconds: f64 = step.slots.iter().map(|slot| self.seconds(slot)).sum();
            for end in [&step.from, &step.to] {
                *busy.entry(&end.address).or_default() += seconds;
            }
        }
        let keys = sum(&self.keys);
        let seconds = keys.map(|_| busy.into_values().fold(0.0, f64::max));
        Estimate {
            seconds,
            slots: Some(slots.count() as u64),
            keys,
            bytes: sum(&self.bytes),
            duration: None,
        }
    }

    #[expect(clippy::cast_precision_loss, reason = "an estimate")]
    fn seconds(&self, slot: u16) -> f64 {
        let stalls = self.big.iter().filter(|b| b.slot == slot).map(|b| b.expected_ms);
        let stalls = stalls.sum::<u64>() as f64 / 1000.0;
        let of = |figures: &BTreeMap<u16, u64>| figures.get(&slot).copied().unwrap_or(0);
        let big: u64 = self.big.iter().filter(|b| b.slot == slot).map(|b| b.bytes).sum();
        let copying = of(&self.bytes).saturating_sub(big) as f64 / BYTES_PER_SECOND;
        SECONDS_PER_SLOT + of(&self.keys) as f64 / KEYS_PER_SECOND + copying + stalls
    }

    /// The big keys that these moves would send whole. A copy sends them in pieces if a node has the memory for a snapshot.
    #[must_use]
    pub fn stalling_keys(
        &self,
        moves: &[&MoveSlots],
        wanted: &Topology,
        seen: &Observation,
    ) -> Vec<BigKey> {
        let forks = |node: &Address| methods(node, wanted, seen).contains(&Method::Tap);
        let sends_whole = |step: &MoveSlots| {
            step.how != MoveMethod::Copy
                || step.copies_directly
                || !(forks(&step.from.address) || step.from.linked_replicas(seen).iter().any(forks))
        };
        self.big
            .iter()
            .filter(|key| {
                moves.iter().any(|step| step.slots.contains(key.slot) && sends_whole(step))
            })
            .cloned()
            .collect()
    }

    /// Warns if the survey of these moves failed or is incomplete.
    #[must_use]
    pub fn warnings(&self, moves: &[&MoveSlots]) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if moves.iter().any(|step| step.how == MoveMethod::Copy) {
            let message = "slots change owner up to 256 at a time, while the source's writes wait for some milliseconds. If Reeve dies just then, those slots are unavailable until it or another instance goes on; no key is lost";
            warnings.push(Warning::new("slots_switch", message));
        }
        if moves.iter().all(|step| step.how == MoveMethod::Copy) {
            return warnings;
        }
        if !self.failures.is_empty() {
            let message = format!(
                "what is in the slots that move is not known in full, so big keys among them may hold their node up unannounced: {}",
                self.failures.join("; ")
            );
            warnings.push(Warning::new("survey_failed", message));
        }
        // A slot may move twice, but is surveyed once.
        let slots = moves.iter().fold(SlotSet::empty(), |all, step| all.union(&step.slots));
        let keys: u64 = slots.iter().filter_map(|slot| self.keys.get(&slot)).sum();
        if self.looked_at < keys {
            let message = format!(
                "{} of the {keys} keys that move were looked at: big ones among the others hold their node up unannounced",
                self.looked_at
            );
            warnings.push(Warning::new("big_keys_unsurveyed", message));
        }
        warnings.extend(self.crowded_slot(moves));
        warnings
    }

    /// Warns of the slot that stays half-moved longest, if that outlasts the usual retries of clients.
    fn crowded_slot(&self, moves: &[&MoveSlots]) -> Option<Warning> {
        let by_keys = moves.iter().filter(|step| step.how == MoveMethod::Keys);
        let slots = by_keys.flat_map(|step| step.slots.iter());
        let crowded = slots.filter_map(|slot| {
            let keys = self.keys.get(&slot).filter(|keys| **keys > 1)?;
            Some((self.seconds(slot), *keys, slot))
        });
        let (seconds, keys, slot) = crowded.max_by(|one, other| one.0.total_cmp(&other.0))?;
        let message = format!(
            "slot {slot} has {} and takes about {seconds:.0} s to move, longer on busy nodes. Meanwhile its commands, transactions and scripts with several keys fail with TRYAGAIN, unless all of their keys exist and are on one node",
            count(keys, "key")
        );
        (seconds >= RETRIED_FOR_SECONDS).then(|| Warning::new("crowded_slot", message))
    }

    /// The bytes of a slot: as surveyed, or its even share of what its node uses.
    #[must_use]
    pub fn bytes_at(&self, slot: u16, node: &Address, seen: &Observation) -> u64 {
        let even = || {
            let report = seen.report(node)?;
            let slots = report.cluster.as_ref()?.my_slots().count() as u64;
            Some(report.memory.used_bytes / slots.max(1))
        };
        self.bytes.get(&slot).copied().or_else(even).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A server with keys of some sizes in its slots.
    fn answer(request: &NodeRequest, keys: &BTreeMap<u16, Vec<(&str, u64)>>) -> NodeAnswer {
        let of = |slot: &u16| keys.get(slot).cloned().unwrap_or_default();
        let name = |key: &str| Key(key.as_bytes().to_vec());
        match request {
            NodeRequest::CountKeys { slot } => NodeAnswer::Number(of(slot).len() as u64),
            NodeRequest::ListKeys { slot, at_most } => {
                let keys = of(slot).into_iter().take(*at_most as usize);
                NodeAnswer::Keys(keys.map(|(key, _)| name(key)).collect())
            }
            NodeRequest::Size { key } => {
                let mut all = keys.values().flatten();
                all.find(|(k, _)| name(k) == *key)
                    .map_or(NodeAnswer::Nothing, |(_, b)| NodeAnswer::Number(*b))
            }
            NodeRequest::TypeOf { key } => {
                let text = key.to_string().starts_with("text");
                NodeAnswer::Text(if text { "string" } else { "hash" }.to_owned())
            }
            other => panic!("{other:?}"),
        }
    }

    fn surveyed(keys: &BTreeMap<u16, Vec<(&str, u64)>>, rounds: usize) -> Figures {
        let mut survey = Survey::new(&SlotSet::all(), Depth::Sizes, 5);
        for _ in 0..rounds {
            let requests = survey.next_requests();
            assert!(requests.len() <= COUNTED_AT_ONCE);
            if requests.is_empty() {
                break;
            }
            survey.take_answers(requests.iter().map(|s| answer(s, keys)).collect()).unwrap();
        }
        survey.figures()
    }

    #[test]
    fn big_keys_are_found_and_all_is_counted() {
        let keys = BTreeMap::from([
            (7, vec![("hash:1", 1_000_000), ("text:1", 1_000_000), ("small", 100)]),
            (9000, vec![("text:2", 20_000_000)]),
        ]);
        let found = surveyed(&keys, usize::MAX);
        assert_eq!(
            (found.keys[&7], found.keys[&9000], found.keys[&8], found.looked_at),
            (3, 1, 0, 4)
        );
        assert_eq!((found.bytes[&7], found.bytes[&9000]), (2_000_100, 20_000_000));
        let big: Vec<_> =
            found.big.iter().map(|b| (b.slot, b.key.as_str(), b.expected_ms)).collect();
        assert_eq!(big, [(7, "hash:1", 30), (9000, "text:2", 40)]);
    }

    #[test]
    fn what_was_not_reached_is_taken_to_be_like_the_rest() {
        let keys = BTreeMap::from([(1, vec![("a", 10), ("b", 30)]), (2, vec![("c", 1), ("d", 1)])]);
        // Sixteen rounds count, one lists, one sizes.
        assert_eq!(surveyed(&keys, 18).looked_at, 4);
        let counted = surveyed(&keys, 16);
        assert_eq!((counted.keys[&1], counted.bytes.len()), (2, 0), "of no size is nothing known");
        let mut survey = Survey::new(&"1-2".parse().unwrap(), Depth::Sizes, 5);
        let counts = survey.next_requests();
        survey.take_answers(counts.iter().map(|s| answer(s, &keys)).collect()).unwrap();
        let lists = survey.next_requests();
        let NodeAnswer::Keys(one) = answer(&lists[0], &keys) else { panic!() };
        survey.take_answers(vec![NodeAnswer::Keys(one), NodeAnswer::Keys(vec![])]).unwrap();
        let sizes = survey.next_requests();
        survey.take_answers(sizes.iter().map(|s| answer(s, &keys)).collect()).unwrap();
        assert_eq!(survey.figures().bytes, [(1, 40), (2, 40)].into());
    }

    #[test]
    fn a_refusal_ends_it_with_what_is_known() {
        let mut survey = Survey::new(&"1-2".parse().unwrap(), Depth::Sizes, 5);
        survey.next_requests();
        let refused = NodeAnswer::Refused { code: "NOPERM".to_owned(), message: "no".to_owned() };
        let heard = survey.take_answers(vec![NodeAnswer::Number(0), refused]);
        assert_eq!(heard, Err("NOPERM no".to_owned()));
        assert_eq!(survey.figures().keys, [(1, 0)].into());
    }
}
