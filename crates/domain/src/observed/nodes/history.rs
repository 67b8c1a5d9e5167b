//! Node metrics over time: a few values per node and minute. Older values are downsampled.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Timestamp;
use crate::model::node::{Address, NodeKind};
use crate::observed::observation::Observation;
use crate::observed::report::Report;

/// The shortest step.
pub const STEP_SECONDS: i64 = 60;
/// A new stretch begins on each half hour. That divides a day evenly, so no stretch crosses the
/// boundary of a downsampling span.
const STRETCH_SECONDS: i64 = 30 * 60;
const DAY_SECONDS: i64 = 24 * 60 * 60;

/// Plans look many times a second, and one pipeline between two such looks is no rate.
const SHORTEST_RATE_MS: u64 = 900;

/// A downsampling rule: values older than `after` are kept in longer steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Thinning {
    pub after: Duration,
    pub step_seconds: i64,
    /// The time span that is merged into one stretch.
    pub span_seconds: i64,
}

pub const THINNINGS: [Thinning; 2] = [
    Thinning {
        after: Duration::from_hours(2 * 24),
        step_seconds: 10 * STEP_SECONDS,
        span_seconds: DAY_SECONDS,
    },
    Thinning {
        after: Duration::from_hours(14 * 24),
        step_seconds: 120 * STEP_SECONDS,
        span_seconds: 10 * DAY_SECONDS,
    },
];

/// What is told of a node, one number a step: the highest in it, or null where nothing is known.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[schema(as = NodeSeries)]
pub struct Series {
    /// Memory that its data and their management take.
    pub memory_bytes: Vec<Option<u64>>,
    pub keys: Vec<Option<u64>>,
    /// Commands that it carried out between two looks, without those of Reeve's looks.
    pub operations_per_second: Vec<Option<u64>>,
    /// Bytes that a replica had yet to take from its primary.
    pub lag_bytes: Vec<Option<u64>>,
    pub clients: Vec<Option<u64>>,
}

impl Series {
    fn lists(&self) -> [&Vec<Option<u64>>; 5] {
        let Self { memory_bytes, keys, operations_per_second, lag_bytes, clients } = self;
        [memory_bytes, keys, operations_per_second, lag_bytes, clients]
    }

    fn lists_mut(&mut self) -> [&mut Vec<Option<u64>>; 5] {
        let Self { memory_bytes, keys, operations_per_second, lag_bytes, clients } = self;
        [memory_bytes, keys, operations_per_second, lag_bytes, clients]
    }

    fn grow(&mut self, steps: usize) {
        for list in self.lists_mut() {
            list.resize(list.len().max(steps), None);
        }
    }
}

/// The metrics of all nodes of a topology, at equal intervals.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Stretch {
    /// Unix time in seconds, a multiple of the step.
    pub begins_at: i64,
    pub step_seconds: i64,
    pub nodes: BTreeMap<Address, Series>,
}

impl Stretch {
    #[must_use]
    pub fn ends_at(&self) -> i64 {
        let steps = self.nodes.values().map(|series| series.keys.len()).max().unwrap_or_default();
        self.begins_at + i64::try_from(steps).unwrap_or_default() * self.step_seconds
    }

    /// Resamples stretches into `steps` steps from `begins_at`, keeping the maximum of each. Values
    /// outside that range are dropped.
    #[must_use]
    pub fn gathered(all: &[Self], begins_at: i64, step_seconds: i64, steps: usize) -> Self {
        let mut nodes: BTreeMap<Address, Series> = BTreeMap::new();
        for stretch in all {
            let place = |index: usize| {
                let at = stretch.begins_at + i64::try_from(index).ok()? * stretch.step_seconds;
                let place = (at - begins_at).div_euclid(step_seconds);
                usize::try_from(place).ok().filter(|place| *place < steps)
            };
            for (node, series) in &stretch.nodes {
                let into = nodes.entry(node.clone()).or_default();
                into.grow(steps);
                for (from, into) in series.lists().into_iter().zip(into.lists_mut()) {
                    for (index, value) in from.iter().enumerate() {
                        if let Some(place) = place(index) {
                            into[place] = into[place].max(*value);
                        }
                    }
                }
            }
        }
        nodes
            .retain(|_, series| series.lists().iter().any(|list| list.iter().any(Option::is_some)));
        Self { begins_at, step_seconds, nodes }
    }
}

/// A timestamped reading of a node's commands: all of them, and Reeve's own.
type Counted = (Timestamp, u64, u64);

/// The recording in progress for one topology.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Recording {
    pub stretch: Stretch,
    /// Each node's counter when its rate was last taken.
    counted: BTreeMap<Address, Counted>,
}

impl Recording {
    /// Begins a stretch, after `before` if there was one.
    #[must_use]
    pub fn begin(now: Timestamp, before: Option<&Self>) -> Self {
        let begins_at = now.timestamp().div_euclid(STEP_SECONDS) * STEP_SECONDS;
        let mut counted = before.map(|before| before.counted.clone()).unwrap_or_default();
        // Drop old readings: another instance may have kept the topology meanwhile.
        counted.retain(|_, (at, ..)| (now - *at).num_seconds() < 2 * STEP_SECONDS);
        let stretch = Stretch { begins_at, step_seconds: STEP_SECONDS, nodes: BTreeMap::new() };
        Self { stretch, counted }
    }

    /// Whether what is seen now belongs to this stretch.
    #[must_use]
    pub fn goes_on(&self, now: Timestamp) -> bool {
        let part = |seconds: i64| seconds.div_euclid(STRETCH_SECONDS);
        part(now.timestamp()) == part(self.stretch.begins_at)
            && now.timestamp() >= self.stretch.begins_at
    }

    /// Notes what a look showed.
    pub fn note(&mut self, now: Timestamp, seen: &Observation) {
        let step = (now.timestamp() - self.stretch.begins_at).div_euclid(STEP_SECONDS);
        let Ok(step) = usize::try_from(step) else { return };
        for node in seen.nodes.keys() {
            let Some(report) = seen.report(node).filter(|report| report.kind == NodeKind::Data)
            else {
                continue;
            };
            let operations = self.rate(node, report);
            let series = self.stretch.nodes.entry(node.clone()).or_default();
            series.grow(step + 1);
            let raise = |list: &mut Vec<Option<u64>>, value| list[step] = list[step].max(value);
            raise(&mut series.memory_bytes, Some(report.memory.used_bytes));
            raise(&mut series.keys, Some(report.keys));
            raise(&mut series.clients, Some(report.connected_clients));
            raise(&mut series.lag_bytes, lag(report, seen));
            raise(&mut series.operations_per_second, operations);
        }
    }

    /// How many commands a second the node has carried out since its rate was last taken.
    fn rate(&mut self, node: &Address, report: &Report) -> Option<u64> {
        let now = (report.observed_at, report.statistics.commands, report.statistics.own_commands);
        let (since, before, own_before) = *self.counted.entry(node.clone()).or_insert(now);
        let milliseconds = u64::try_from((now.0 - since).num_milliseconds()).ok()?;
        if milliseconds < SHORTEST_RATE_MS {
            return None;
        }
        self.counted.insert(node.clone(), now);
        // A restart resets the counter.
        let commands = now.1.checked_sub(before)?.saturating_sub(now.2.saturating_sub(own_before));
        commands.saturating_mul(1000).checked_div(milliseconds)
    }
}

fn lag(report: &Report, seen: &Observation) -> Option<u64> {
    let primary = seen.report(report.replication.primary.as_ref()?)?;
    Some(report.bytes_behind(primary))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::sighting::Sighting;

    fn at(seconds: i64) -> Timestamp {
        chrono::DateTime::from_timestamp(seconds, 0).unwrap()
    }

    fn node() -> Address {
        "10.0.0.1:6379".parse().unwrap()
    }

    fn seen(seconds: i64, memory: u64, commands: u64) -> Observation {
        let report = serde_json::json!({
            "sight": "seen", "observed_at": at(seconds), "kind": "data", "flavor": "redis", "version": "7.2.0",
            "run_id": "a", "uptime_seconds": 1, "loading": false, "role": "primary",
            "replication": { "primary": null, "link_up": false, "sync_in_progress": false, "last_io_seconds": null,
                             "offset": 0, "replid": "", "connected_replicas": 0 },
            "memory": { "used_bytes": memory, "max_bytes": 0 },
            "persistence": { "aof_enabled": false, "last_bgsave_ok": true, "last_save_at": 0 },
            "statistics": { "commands": commands }, "keys": 7, "functions": false, "cluster_enabled": false,
            "cluster": null, "settings": {}, "has_replication_login": false, "replication_login_as_wanted": null,
            "requires_login": false,
        });
        let sighting: Sighting = serde_json::from_value(report).unwrap();
        Observation { nodes: BTreeMap::from([(node(), sighting)]), ..Observation::default() }
    }

    #[test]
    fn a_minute_has_its_highest_numbers() {
        let mut recording = Recording::begin(at(6005), None);
        for (seconds, memory, commands) in [
            (6005, 10, 1000),
            (6035, 30, 1300),
            (6055, 20, 6000),
            (6065, 5, 6100),
            (6115, 5, 12_000),
            // It was started again.
            (6130, 5, 10),
            (6140, 5, 60),
        ] {
            recording.note(at(seconds), &seen(seconds, memory, commands));
        }
        let Stretch { begins_at, nodes, .. } = &recording.stretch;
        assert_eq!(*begins_at, 6000);
        let series = &nodes[&node()];
        assert_eq!(series.memory_bytes, [Some(30), Some(5), Some(5)]);
        assert_eq!(series.operations_per_second, [Some(235), Some(118), Some(5)]);
        assert_eq!(series.lag_bytes, [None; 3]);
        assert!(recording.goes_on(at(7199)) && !recording.goes_on(at(7200)));
        let next = Recording::begin(at(7201), Some(&recording));
        assert_eq!((next.stretch.begins_at, next.counted.len()), (7200, 0));
        let next = Recording::begin(at(6200), Some(&recording));
        assert_eq!(next.counted, recording.counted);
    }

    #[test]
    fn the_commands_of_looks_are_no_operations() {
        let mut recording = Recording::begin(at(6000), None);
        for second in 0..3 {
            let mut look = seen(6000 + second, 1, 12 * second as u64);
            look.report_mut(&node()).unwrap().statistics.own_commands = 12 * second as u64;
            recording.note(at(6000 + second), &look);
        }
        assert_eq!(recording.stretch.nodes[&node()].operations_per_second, [Some(0)]);
    }

    #[test]
    fn longer_steps_keep_the_highest_and_leave_gaps_open() {
        let stretch = |begins_at, step_seconds, keys: &[Option<u64>]| {
            let series = Series { keys: keys.to_vec(), ..Series::default() };
            Stretch { begins_at, step_seconds, nodes: BTreeMap::from([(node(), series)]) }
        };
        let all = [
            stretch(0, 600, &[Some(9), Some(8)]),
            stretch(1200, 60, &[Some(1), None, Some(5), Some(2)]),
            stretch(3000, 60, &[Some(3)]),
            stretch(90_000, 60, &[Some(99)]),
        ];
        let gathered = Stretch::gathered(&all, 600, 600, 5);
        let keys = &gathered.nodes[&node()].keys;
        assert_eq!(*keys, [Some(8), Some(5), None, None, Some(3)]);
        assert_eq!(gathered.nodes[&node()].clients, [None; 5]);
        assert!(Stretch::gathered(&all, 1_000_000, 600, 5).nodes.is_empty());
    }

    #[test]
    fn what_is_thinned_as_one_is_whole_stretches() {
        for Thinning { step_seconds, span_seconds, after } in THINNINGS {
            assert_eq!(span_seconds % STRETCH_SECONDS, 0);
            assert_eq!(span_seconds % step_seconds, 0);
            assert!(after.as_secs() > 0 && span_seconds % DAY_SECONDS == 0);
        }
    }
}
