//! How much a per-node counter grew recently. A restart resets a server's counters.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::model::node::Address;
use crate::observed::report::Report;

/// One counter of many nodes, from look to look.
#[derive(Debug, Default)]
pub struct Growth(BTreeMap<Address, Counter>);

#[derive(Debug)]
struct Counter {
    run_id: String,
    value: u64,
    /// When it was seen to have grown, and by how much.
    grown: Vec<(Duration, u64)>,
}

impl Growth {
    /// Records a node's counter at a look. Returns its growth during the last `within`.
    pub fn note(
        &mut self,
        (node, report): (&Address, &Report),
        value: u64,
        at: Duration,
        within: Duration,
    ) -> u64 {
        let known = self.0.get_mut(node).filter(|counter| counter.run_id == report.run_id);
        let Some(counter) = known else {
            let run_id = report.run_id.clone();
            self.0.insert(node.clone(), Counter { run_id, value, grown: vec![] });
            return 0;
        };
        if value > counter.value {
            counter.grown.push((at, value - counter.value));
        }
        counter.value = value;
        counter.grown.retain(|(then, _)| at.saturating_sub(*then) < within);
        counter.grown.iter().map(|(_, by)| by).sum()
    }

    /// When a node's counter was seen to grow and by how much, the latest first.
    pub fn steps(&self, node: &Address) -> impl Iterator<Item = (Duration, u64)> {
        self.0.get(node).into_iter().flat_map(|counter| counter.grown.iter().rev().copied())
    }

    pub fn forget(&mut self, node: &Address) {
        self.0.remove(node);
    }
}
