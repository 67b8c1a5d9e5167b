//! All nodes that Reeve talks to, by their addresses.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use chrono::{DateTime, TimeDelta, Utc};

use super::allowed_ranges::AllowedRanges;
use super::node::Node;
use reeve_domain::model::node::Address;

/// A node unused for this long is evicted, with its connections.
const FORGOTTEN_AFTER: TimeDelta = TimeDelta::minutes(10);
/// Limits the sweeps for unused nodes and connections, since each visits thousands of nodes.
const SWEPT_AT_MOST_EVERY: TimeDelta = TimeDelta::seconds(5);

pub(super) struct Nodes {
    pub allowed: Arc<AllowedRanges>,
    pub clock: fn() -> DateTime<Utc>,
    known: Mutex<HashMap<Address, Arc<Node>>>,
    swept_at: Mutex<DateTime<Utc>>,
}

impl Nodes {
    pub fn new(allowed: AllowedRanges, clock: fn() -> DateTime<Utc>) -> Self {
        Self {
            allowed: Arc::new(allowed),
            clock,
            known: Mutex::default(),
            swept_at: Mutex::default(),
        }
    }

    pub fn get(&self, address: &Address) -> Arc<Node> {
        let now = (self.clock)();
        let mut nodes = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        let known = nodes.get(address).inspect(|node| node.touch(now)).cloned();
        let mut swept_at = self.swept_at.lock().unwrap_or_else(PoisonError::into_inner);
        if (now - *swept_at).abs() >= SWEPT_AT_MOST_EVERY {
            nodes.retain(|_, node| now - node.used() < FORGOTTEN_AFTER);
            nodes.values().for_each(|node| node.pipelines.close_idle());
            *swept_at = now;
        }
        if let Some(node) = known {
            return node;
        }
        let node = Arc::new(Node::new(now, self.allowed.clone()));
        nodes.insert(address.clone(), node.clone());
        node
    }
}
