//! From Redis 8.4 on, a node reports no keys for a slot that it neither owns nor imports. They still count in its total,
//! so their number is the difference between that and the keys of its own slots.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use redis::Value;

use super::info::Info;
use super::value::{field, text};
use reeve_domain::model::slot::SLOTS;
use reeve_domain::observed::cluster::view::ClusterView;
use reeve_domain::observed::report::Report;

/// Counting takes a server a few milliseconds.
const COUNT_EVERY: Duration = Duration::from_secs(60);

/// When one connection counted last, and the result.
#[derive(Default)]
pub(super) struct HiddenKeys(Mutex<Option<(Instant, u64)>>);

impl HiddenKeys {
    pub fn recent(&self) -> Option<u64> {
        let last = *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.filter(|(at, _)| at.elapsed() < COUNT_EVERY).map(|(_, keys)| keys)
    }

    /// Keeps a result. With `None`, the next look counts again.
    pub fn note(&self, keys: Option<u64>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) =
            keys.map(|keys| (Instant::now(), keys));
    }
}

/// Whether the node hides such keys, and no slot migration could account for them.
pub(super) fn can_count(report: &Report) -> bool {
    let is_still = |view: &ClusterView| view.open.is_empty() && view.jobs.is_empty() && !view.trims;
    report.may_hide_keys() && report.cluster.as_ref().is_some_and(is_still)
}

pub(super) fn questions() -> redis::Pipeline {
    let mut batch = redis::pipe();
    batch.cmd("INFO").arg("keyspace");
    batch.cmd("CLUSTER").arg("SLOT-STATS").arg("SLOTSRANGE").arg(0).arg(SLOTS - 1);
    batch.cmd("INFO").arg("keyspace");
    batch
}

/// The number of hidden keys. It is unknown if the node refused, or its total changed in between.
pub(super) fn count(answers: &[Value]) -> Option<u64> {
    let [before, Value::Array(slots), after] = answers else { return None };
    let total = |info: &Value| Some(Info::parse(&text(info)?).keys());
    let all = total(before).filter(|all| Some(*all) == total(after))?;
    slots.iter().try_fold(all, |left, slot| {
        match field(slot.as_sequence()?.get(1)?, "key-count")? {
            Value::Int(keys) => left.checked_sub(u64::try_from(*keys).ok()?),
            _ => None,
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_keys_are_those_that_no_own_slot_has() {
        let word = |text: &str| Value::BulkString(text.into());
        let info = |keys: u32| word(&format!("# Keyspace\r\ndb0:keys={keys},expires=0\r\n"));
        let slot = |keys| {
            Value::Array(vec![
                Value::Int(7),
                Value::Array(vec![word("key-count"), Value::Int(keys)]),
            ])
        };
        let between = |before, after| {
            count(&[info(before), Value::Array(vec![slot(2), slot(3)]), info(after)])
        };
        assert_eq!([between(5, 5), between(9, 9)], [Some(0), Some(4)]);
        assert_eq!([between(9, 8), between(4, 4)], [None, None]);
        assert_eq!(count(&[info(5), Value::Nil, info(5)]), None);
    }
}
