//! Detects primaries whose writes are paused. A look shows a pause only while a client is blocked,
//! and clients time out and reconnect, so several looks are combined.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::Timestamp;
use crate::model::node::Address;
use crate::observed::marks::{Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// The shortest pause that is reported. That of an ordinary failover is shorter.
const LASTS: TimeDelta = TimeDelta::seconds(6);
/// A pause ends with the first write, or when no blocked client has been seen for this long.
const OVER_AFTER: TimeDelta = TimeDelta::seconds(20);

/// The nodes that recently blocked a client and have accepted no write since.
#[derive(Debug, Default)]
pub struct Pauses(BTreeMap<Address, Pause>);

#[derive(Debug)]
struct Pause {
    since: Timestamp,
    last_held: Timestamp,
    /// The node's change counter. The replication offset would not do: pings advance it during a
    /// pause.
    changes: u64,
}

impl Pauses {
    /// Records one look, and sets `paused_since` in the report of each paused node. Pauses that a plan has made do not
    /// count.
    pub fn note(&mut self, seen: &mut Observation) {
        if seen.marks.iter().any(|mark| is_own_pause(mark, seen)) {
            return self.0.clear();
        }
        self.0.retain(|node, pause| {
            seen.report(node).is_some_and(|report| {
                report.statistics.unsaved_changes == pause.changes
                    && report.observed_at - pause.last_held <= OVER_AFTER
            })
        });
        for (node, sighting) in &mut seen.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            if report.statistics.held_clients > 0 || report.replication.failover.is_some() {
                let (now, changes) = (report.observed_at, report.statistics.unsaved_changes);
                let begun = Pause { since: now, last_held: now, changes };
                self.0.entry(node.clone()).or_insert(begun).last_held = now;
            }
            let lasting = self.0.get(node).filter(|pause| pause.last_held - pause.since >= LASTS);
            report.paused_since = lasting.map(|pause| pause.since);
        }
    }
}

fn is_own_pause(mark: &Mark, seen: &Observation) -> bool {
    let now = seen.report(&mark.node).map(|report| report.observed_at);
    matches!(&mark.what, MarkKind::Paused(paused) if now.is_some_and(|now| now < paused.until))
}
