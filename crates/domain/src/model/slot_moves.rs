//! Estimates for live slot migration: how much there is to move, how long a key blocks its node,
//! and which keys are big enough to move alone. `engine/keeper/executors/move_slots` does the
//! moving.

use super::slot::{SlotSet, key_slot};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use utoipa::ToSchema;

/// How many keys of a slot a server lists in a millisecond.
pub const LISTED_PER_MS: u64 = 3000;

/// A key whose move stalls its node for longer than any batch may: it is moved last, and alone.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct BigKey {
    pub slot: u16,
    /// Its name, with bytes that are no printable ASCII as `\xNN`.
    pub key: String,
    /// What `MEMORY USAGE` says.
    pub bytes: u64,
    /// How long the node that gives it away is expected to stand still, in milliseconds.
    pub expected_ms: u64,
}

/// The big keys that a move by copy has found, each with its bytes and the stall that `DUMP` would cause.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LargeKeys {
    found: BTreeMap<Vec<u8>, (u64, u64)>,
    given_up: Vec<BigKey>,
}

impl LargeKeys {
    pub fn note(&mut self, name: Vec<u8>, bytes: u64, stall_ms: u64) {
        self.found.insert(name, (bytes, stall_ms));
    }

    #[must_use]
    pub fn count(&self) -> usize {
        self.found.len()
    }

    #[must_use]
    pub fn slots(&self) -> SlotSet {
        self.found.keys().map(|name| key_slot(name)).collect()
    }

    #[must_use]
    pub fn names_in(&self, slots: &SlotSet) -> BTreeSet<Vec<u8>> {
        self.found.keys().filter(|name| slots.contains(key_slot(name))).cloned().collect()
    }

    /// Notes that some cannot go in pieces, so that their slots have to move key by key.
    pub fn give_up(&mut self, which: impl Fn(&[u8]) -> bool) {
        for (name, (bytes, expected_ms)) in self.found.extract_if(.., |name, _| which(name)) {
            self.given_up.push(BigKey {
                slot: key_slot(&name),
                key: printable(&name),
                bytes,
                expected_ms,
            });
        }
    }

    pub fn take_given_up(&mut self) -> Vec<BigKey> {
        std::mem::take(&mut self.given_up)
    }
}

/// A key's name, with bytes that are no printable ASCII as `\xNN`.
#[must_use]
pub fn printable(name: &[u8]) -> String {
    let shown = |&byte: &u8| match byte {
        b'\\' => "\\\\".to_owned(),
        b' '..=b'~' => char::from(byte).to_string(),
        _ => format!("\\x{byte:02x}"),
    };
    name.iter().map(shown).collect()
}

/// What a plan is expected to take and move; null where that is not known.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct Estimate {
    /// For moving the slots; what comes before and after it is not counted.
    pub seconds: Option<f64>,
    /// Slots that move, or that are given to nodes for the first time.
    pub slots: Option<u64>,
    /// Keys in slots that move.
    pub keys: Option<u64>,
    /// Memory that these keys take, from a sample.
    pub bytes: Option<u64>,
    /// For the whole plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<PlanDuration>,
}

/// How long a plan is expected to take from its start to its end, in seconds. Time in which it waits for people is
/// not counted.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, ToSchema)]
pub struct PlanDuration {
    pub expected: f64,
    /// Nine of ten plans end between this and `at_most`.
    pub at_least: f64,
    pub at_most: f64,
    /// What follows from the steps alone, before it was corrected by what the last plans of the same kind took.
    pub uncorrected: f64,
}

/// A key's type, as far as it affects migration time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyKind {
    /// A string, copied as one block.
    Text,
    /// Many elements, each serialized and loaded separately.
    Collection,
}

impl KeyKind {
    /// From the reply to `TYPE`.
    #[must_use]
    pub fn of(name: &str) -> Self {
        if name == "string" { Self::Text } else { Self::Collection }
    }
}

/// How long migrating a key is expected to block its node, in milliseconds.
#[must_use]
pub fn predicted_stall_ms(kind: KeyKind, bytes: u64) -> u64 {
    let per_megabyte = match kind {
        KeyKind::Text => 2,
        KeyKind::Collection => 30,
    };
    bytes.saturating_mul(per_megabyte).div_ceil(1_000_000)
}

/// Whether a key blocks too long to be batched. Such a key is announced and moved alone.
#[must_use]
pub fn is_big(stall_ms: u64, max_latency_ms: u64) -> bool {
    stall_ms > max_latency_ms.saturating_mul(4)
}

/// Whether a key of this size could be big, so that its `TYPE` must be checked.
#[must_use]
pub fn may_be_big(bytes: u64, max_latency_ms: u64) -> bool {
    is_big(predicted_stall_ms(KeyKind::Collection, bytes), max_latency_ms)
}

/// The longest stall for a key that was announced with `accepted_ms`; it may have grown a little since. A stall of
/// `free_ms` needs no consent.
#[must_use]
pub fn allowed_stall_ms(accepted_ms: u64, free_ms: u64) -> u64 {
    free_ms.max(accepted_ms.saturating_mul(3) / 2)
}
