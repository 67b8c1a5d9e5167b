//! Waits until the replicas of a primary have its writes.

use std::time::{Duration, Instant};

use reeve_domain::gate::Harmless;
use reeve_domain::model::Address;

use super::Moved;
use crate::connection::{Connection, Info, Nodes};

const POLL: Duration = Duration::from_micros(500);

pub(super) struct Replicas<'a> {
    nodes: &'a dyn Nodes,
    addresses: &'a [Address],
    /// Whether each replica is asked for its offset. `WAIT` needs a right, and covers only the writes of its own connection.
    asks_each: bool,
    connections: Vec<Connection>,
}

impl<'a> Replicas<'a> {
    pub fn new(nodes: &'a dyn Nodes, addresses: &'a [Address], asks_each: bool) -> Self {
        Self { nodes, addresses, asks_each, connections: Vec::new() }
    }

    /// Returns whether all have caught up in time.
    pub fn confirm(&mut self, primary: &mut Connection, within_ms: u64) -> Moved<bool> {
        let wanted = self.addresses.len();
        if wanted == 0 {
            return Ok(true);
        }
        if !self.asks_each {
            let confirmed =
                primary.ask(Harmless::Wait.with(&[wanted.to_string(), within_ms.to_string()]))?;
            return Ok(confirmed.number() >= i64::try_from(wanted).ok());
        }
        let written = primary.info("replication")?;
        let deadline = Instant::now() + Duration::from_millis(within_ms);
        Ok(self.reach_offset(&written, deadline).unwrap_or_else(|_| {
            // A late reply would be taken for that to the next question.
            self.connections.clear();
            false
        }))
    }

    fn reach_offset(&mut self, written: &Info, deadline: Instant) -> crate::Result<bool> {
        for address in self.addresses.iter().skip(self.connections.len()) {
            self.connections.push(self.nodes.connect(address)?);
        }
        let has_all = |own: &Info| {
            own.text("master_replid") == written.text("master_replid")
                && own.number("master_repl_offset") >= written.number("master_repl_offset")
        };
        for replica in &mut self.connections {
            loop {
                replica.push(Harmless::Info.with(&["replication"]));
                replica.send()?;
                let left = deadline.saturating_duration_since(Instant::now());
                if has_all(&Info::of(&replica.reply_within(left.max(POLL))?)) {
                    break;
                } else if Instant::now() >= deadline {
                    return Ok(false);
                }
                std::thread::sleep(POLL);
            }
        }
        Ok(true)
    }
}
