//! Errors that clients get repeatedly, detected from the growth of a server's error counters.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::Timestamp;
use crate::model::node::Address;
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// The errors with which a primary refuses writes.
const REFUSED_WRITES: [&str; 3] = ["OOM", "MISCONF", "NOREPLICAS"];
/// What a server in protected mode answers to clients of other machines. It counts them only as rejected connections.
const DENIED: &str = "DENIED";
/// Reeve's own connections do not show that if it runs on the same machine.
const ONLY_LOCAL_CLIENTS: &str = "protected mode turns away clients of other machines";
/// An error is recurring once its counter has grown in `LOOKS` looks spanning at least `LASTS`: a
/// single refused write is not a fault.
const LOOKS: u32 = 3;
const LASTS: TimeDelta = TimeDelta::seconds(3);
/// An error stops recurring once its counter has not grown for this long.
const OVER_AFTER: TimeDelta = TimeDelta::seconds(10);

/// The counters of all nodes from look to look.
#[derive(Debug, Default)]
pub struct RecurringErrors(BTreeMap<Address, Counters>);

#[derive(Debug, Default)]
struct Counters {
    run_id: String,
    counted: BTreeMap<&'static str, u64>,
    growing: BTreeMap<&'static str, Growth>,
}

#[derive(Debug)]
struct Growth {
    since: Timestamp,
    last: Timestamp,
    looks: u32,
}

impl RecurringErrors {
    /// Records one look, and sets `recurring_errors` in each node's report, and `connect_error` if it keeps denying clients.
    pub fn note(&mut self, seen: &mut Observation) {
        self.0.retain(|node, _| seen.nodes.contains_key(node));
        for (node, sighting) in &mut seen.nodes {
            if let Sighting::Seen(report) = sighting {
                let counters = self.0.entry(node.clone()).or_default();
                let mut errors = report.statistics.errors.clone();
                errors.insert(DENIED.to_owned(), report.statistics.rejected_connections);
                // Clients beyond `maxclients` are counted as rejected connections too.
                if report.is_near_max_clients() {
                    counters.growing.remove(DENIED);
                }
                let mut recurring = counters.note(&report.run_id, report.observed_at, &errors);
                if recurring.remove(DENIED).is_some() && report.is_in_protected_mode() {
                    report.connect_error.get_or_insert_with(|| ONLY_LOCAL_CLIENTS.to_owned());
                }
                report.recurring_errors = recurring;
            }
        }
    }
}

impl Counters {
    /// Returns what recurs, and since when.
    fn note(
        &mut self,
        run_id: &str,
        at: Timestamp,
        counts: &BTreeMap<String, u64>,
    ) -> BTreeMap<String, Timestamp> {
        if self.run_id != run_id {
            *self = Self { run_id: run_id.to_owned(), ..Self::default() };
        }
        for error in REFUSED_WRITES.into_iter().chain([DENIED]) {
            let now = counts.get(error).copied().unwrap_or(0);
            let before = self.counted.insert(error, now);
            if before.is_some_and(|before| before < now) {
                let begun = Growth { since: at, last: at, looks: 0 };
                let growth = self.growing.entry(error).or_insert(begun);
                (growth.last, growth.looks) = (at, growth.looks + 1);
            }
        }
        self.growing.retain(|_, growth| at - growth.last <= OVER_AFTER);
        let recurs = |growth: &Growth| growth.looks >= LOOKS && growth.last - growth.since >= LASTS;
        let recurring = self.growing.iter().filter(|(_, growth)| recurs(growth));
        recurring.map(|(error, growth)| ((*error).to_owned(), growth.since)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_that_protected_mode_keeps_turning_away_count_as_failing_connections() {
        for (mode, clients, fails) in [("yes", 1, true), ("no", 1, false), ("yes", 40, false)] {
            let (_, mut seen) = crate::planner::made(0, 1);
            let node = seen.nodes.keys().next().unwrap().clone();
            let mut errors = RecurringErrors::default();
            for _ in 0..5 {
                let report = seen.report_mut(&node).unwrap();
                report.settings.insert("protected-mode".to_owned(), mode.to_owned());
                report.observed_at += TimeDelta::seconds(1);
                report.statistics.rejected_connections += 3;
                (report.connected_clients, report.statistics.max_clients) = (clients, 40);
                errors.note(&mut seen);
            }
            let report = seen.report(&node).unwrap();
            assert_eq!(report.connect_error.is_some(), fails, "{mode} {clients}");
            assert_eq!(report.recurring_errors, BTreeMap::new());
        }
    }

    /// What recurs after looks at these seconds, each with the count of refused writes then.
    fn recurring(looks: &[(i64, u64)]) -> Vec<(String, i64)> {
        let mut counters = Counters::default();
        let mut last = BTreeMap::new();
        for (second, count) in looks {
            let at = Timestamp::UNIX_EPOCH + TimeDelta::seconds(*second);
            last = counters.note("a run", at, &[("OOM".to_owned(), *count)].into());
        }
        last.into_iter().map(|(error, since)| (error, since.timestamp())).collect()
    }

    #[test]
    fn one_refused_write_changes_nothing() {
        assert_eq!(recurring(&[(0, 5), (1, 6), (2, 6), (9, 6)]), []);
        assert_eq!(recurring(&[(0, 5), (1, 6), (2, 7), (3, 8)]), [], "it has to last");
        let goes_on = [(0, 5), (1, 6), (2, 7), (3, 7), (4, 9)];
        assert_eq!(recurring(&goes_on), [("OOM".to_owned(), 1)]);
        assert_eq!(recurring(&[&goes_on[..], &[(14, 9)]].concat()).len(), 1);
        assert_eq!(recurring(&[&goes_on[..], &[(15, 9)]].concat()), [], "it is over");
    }
}
