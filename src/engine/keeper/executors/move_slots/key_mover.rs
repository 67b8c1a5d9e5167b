//! Lists and measures the keys to be moved, on the source.

use std::collections::{BTreeMap, VecDeque};
use std::sync::OnceLock;
use std::time::Duration;

use futures::future::try_join_all;

use super::job::{Counters, Job, SHORT, TimeSlice};
use crate::domain::execution::node_requests::{
    CONFIRMATIONS, ConnectionPurpose, Key, NodeAnswer, NodeRequest,
};

use crate::domain::model::fault::Fault;
use crate::domain::model::slot_moves::{self, BigKey, KeyKind};
use crate::domain::steps::move_slots::LISTED_OF_A_SLOT;
use crate::engine::keeper::executors::node_client::NodeClient;

/// Keys measured per pipeline. The server answers all of them before serving other clients; this
/// number is small enough to fit between two batches of keys.
const MEASURED_AT_ONCE: usize = 128;
/// The retry count and delay when a node's replicas did not confirm a change (Valkey 8 and later).
const CONFIRMED_AGAIN: u32 = 10;
const CONFIRM_AGAIN_AFTER: Duration = Duration::from_millis(200);
/// A node answers within this time if no distant replica has to confirm.
const PROMPT: Duration = Duration::from_millis(5);

/// Moves keys from one node to another.
pub struct KeyMover<'a> {
    pub job: &'a Job<'a>,
    pub slice: &'a TimeSlice<'a>,
    pub counters: &'a Counters,
    /// Whether changes on the source wait for distant replicas, once one was timed.
    pub source_confirms_slowly: OnceLock<bool>,
    /// Whether changes on the target wait for distant replicas, once one was timed.
    pub target_confirms_slowly: OnceLock<bool>,
}

/// A key that is to move.
#[derive(Debug)]
pub struct MeasuredKey {
    pub key: Key,
    pub bytes: u64,
    /// For a big key, how long moving it is expected to stall the node.
    pub stall_ms: Option<u64>,
}

/// Keys of slots, as the source listed them.
pub type ListedKeys = Vec<(u16, Vec<Key>)>;

/// The listed but not yet migrated keys of each open slot. A slot with an empty queue must be
/// relisted, until the source returns no keys for it.
pub type KeyQueues = BTreeMap<u16, VecDeque<MeasuredKey>>;

impl MeasuredKey {
    pub fn as_big_key(&self, slot: u16) -> Option<BigKey> {
        let expected_ms = self.stall_ms?;
        Some(BigKey { slot, key: self.key.to_string(), bytes: self.bytes, expected_ms })
    }
}

impl KeyMover<'_> {
    /// Lists the first keys of each slot, `at_once` slots per pipeline.
    pub async fn list(&self, slots: &[u16], at_once: usize) -> Result<ListedKeys, Fault> {
        let list = |&slot: &u16| NodeRequest::ListKeys { slot, at_most: LISTED_OF_A_SLOT };
        let mut listed = ListedKeys::with_capacity(slots.len());
        for some in slots.chunks(at_once) {
            let requests: Vec<NodeRequest> = some.iter().map(list).collect();
            for (slot, answer) in some.iter().zip(self.ask(&self.job.source, &requests).await?) {
                listed.push((*slot, self.job.source.keys(answer)?));
            }
        }
        Ok(listed)
    }

    /// Finds out how large keys are, and for how long each of them would stall its node.
    pub async fn measure(&self, listed: ListedKeys) -> Result<Vec<(u16, Vec<MeasuredKey>)>, Fault> {
        let source = &self.job.source;
        let keys = listed.iter().flat_map(|(_, keys)| keys);
        let requests: Vec<NodeRequest> =
            keys.map(|key| NodeRequest::Size { key: key.clone() }).collect();
        let mut sizes = Vec::with_capacity(requests.len());
        for some in requests.chunks(MEASURED_AT_ONCE) {
            for answer in self.ask(source, some).await? {
                // A key that no longer exists has size 0.
                sizes.push(source.number(answer)?);
            }
        }
        let mut sizes = sizes.into_iter();
        let mut measured =
            |key| MeasuredKey { key, bytes: sizes.next().unwrap_or(0), stall_ms: None };
        let mut slots: Vec<(u16, Vec<MeasuredKey>)> = listed
            .into_iter()
            .map(|(slot, keys)| (slot, keys.into_iter().map(&mut measured).collect()))
            .collect();
        // The type of a key matters only where the key is large.
        let mut large: Vec<&mut MeasuredKey> = slots
            .iter_mut()
            .flat_map(|(_, keys)| keys)
            .filter(|key| slot_moves::may_be_big(key.bytes, self.job.max_latency_ms))
            .collect();
        let requests: Vec<NodeRequest> =
            large.iter().map(|large| NodeRequest::TypeOf { key: large.key.clone() }).collect();
        for (key, answer) in large.iter_mut().zip(self.ask(source, &requests).await?) {
            // The key may have gone since.
            if answer != NodeAnswer::Nothing {
                let kind = KeyKind::of(&source.text(answer)?);
                let stall = slot_moves::predicted_stall_ms(kind, key.bytes);
                let is_big = slot_moves::is_big(stall, self.job.max_latency_ms);
                key.stall_ms = is_big.then_some(stall);
            }
        }
        Ok(slots)
    }

    /// Whether a big key may stall its node for as long as it is expected to.
    pub fn may_move(&self, big: &BigKey) -> bool {
        let same = |b: &&BigKey| b.slot == big.slot && b.key == big.key;
        let accepted_ms = self.job.accepted.iter().find(same).map_or(0, |b| b.expected_ms);
        big.expected_ms <= slot_moves::allowed_stall_ms(accepted_ms, self.job.free_stall_ms)
    }

    /// Sends short requests. Error replies are returned among the answers.
    pub async fn ask(
        &self,
        node: &NodeClient<'_>,
        requests: &[NodeRequest],
    ) -> Result<Vec<NodeAnswer>, Fault> {
        if requests.is_empty() {
            return Ok(vec![]);
        }
        node.ask(ConnectionPurpose::Control, SHORT, requests).await
    }

    /// Like `ask`, for changes that replicas may have to confirm. A change that was not confirmed
    /// in time was not applied, and is resent.
    pub async fn ask_confirmed(
        &self,
        node: &NodeClient<'_>,
        requests: &[NodeRequest],
    ) -> Result<Vec<NodeAnswer>, Fault> {
        let is_unconfirmed = |answer: &NodeAnswer| matches!(answer, NodeAnswer::Refused { code, .. } if code == "NOREPLICAS");
        let mut answers = self.ask_side_by_side(node, requests).await?;
        for _ in 0..CONFIRMED_AGAIN {
            let unconfirmed: Vec<usize> = (0..answers.len())
                .filter(|&i| answers.get(i).is_some_and(is_unconfirmed))
                .collect();
            if unconfirmed.is_empty() {
                break;
            }
            node.clock.sleep(CONFIRM_AGAIN_AFTER).await;
            let again: Vec<NodeRequest> =
                unconfirmed.iter().filter_map(|&i| requests.get(i).cloned()).collect();
            for (i, answer) in unconfirmed.into_iter().zip(self.ask(node, &again).await?) {
                if let Some(place) = answers.get_mut(i) {
                    *place = answer;
                }
            }
        }
        Ok(answers)
    }

    /// With distant replicas each change costs a round trip, and a connection handles its changes
    /// serially. So the first change is timed and, if slow, the rest use several connections.
    async fn ask_side_by_side(
        &self,
        node: &NodeClient<'_>,
        requests: &[NodeRequest],
    ) -> Result<Vec<NodeAnswer>, Fault> {
        if requests.is_empty() {
            // There is nothing to time.
            return Ok(vec![]);
        }
        let confirms_slowly = self.confirms_slowly(node);
        let (first, others) = match confirms_slowly.get() {
            Some(_) => requests.split_at(0),
            None => requests.split_at(requests.len().min(1)),
        };
        let began = node.clock.instant();
        let mut answers = self.ask(node, first).await?;
        let took = node.clock.since(began);
        if !*confirms_slowly.get_or_init(|| took > PROMPT) || others.len() < 2 {
            answers.extend(self.ask(node, others).await?);
            return Ok(answers);
        }
        let share = others.len().div_ceil(CONFIRMATIONS);
        let asked = others
            .chunks(share)
            .zip(0..)
            .map(|(some, number)| node.ask(ConnectionPurpose::Confirmation(number), SHORT, some));
        for some in try_join_all(asked).await? {
            answers.extend(some);
        }
        Ok(answers)
    }

    fn confirms_slowly(&self, node: &NodeClient<'_>) -> &OnceLock<bool> {
        let of_source = node.identity == self.job.source.identity;
        if of_source { &self.source_confirms_slowly } else { &self.target_confirms_slowly }
    }
}
