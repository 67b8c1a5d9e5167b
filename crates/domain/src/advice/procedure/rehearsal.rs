//! How to practise a failover.

use serde_json::json;

use super::example::{Example, ProcedureTask, seconds};
use crate::advice::timing::{self, MillisecondBounds};
use crate::model::{Address, Mode};

impl Example<'_> {
    pub(super) fn rehearsal(&self) -> Vec<ProcedureTask> {
        let unit = |signal: &str| {
            let node = self.primary?;
            Some(format!("ssh {} systemctl kill -s {signal} redis@{}", node.host(), node.port()))
        };
        let expected = match self.automatic().unavailable {
            Some(MillisecondBounds { at_least_ms, at_most_ms }) => format!(
                "expect writes to fail for {} to {} s",
                seconds(at_least_ms),
                seconds(at_most_ms)
            ),
            None if self.replica.is_none() => "nothing takes over: it has to come back".to_owned(),
            None => "nothing takes over until you ask for a failover with method force".to_owned(),
        };
        let mut tasks = vec![ProcedureTask {
            text: "Ask first what would happen, with no node touched".to_owned(),
            api: self.post("/what-if", json!({ "fail": { "zones": [self.zone] } })),
            command: None,
        }];
        let then = match self.replica {
            Some(_) => "see that it becomes a replica",
            None => "see that all slots are served again",
        };
        tasks.extend(self.replica.map(|replica| {
            ProcedureTask {
                text:
                    "Hand over and back under load: no acknowledged write may be missing afterwards"
                        .to_owned(),
                api: self.failover(Some(replica), "graceful"),
                command: None,
            }
        }));
        tasks.extend([
            ProcedureTask { text: self.killed(&expected), api: None, command: unit("KILL") },
            ProcedureTask {
                text: format!(
                    "Freeze the primary, as a stuck disk would; {expected}. Then let it go on (CONT) and {then}"
                ),
                api: None,
                command: unit("STOP"),
            },
        ]);
        if let Some(zone) = self.zone {
            tasks.push(ProcedureTask {
                text: format!(
                    "{}Stop everything in zone {zone} at once, what-if shows what comes of it; start it again afterwards (the same with start)",
                    match self.replica {
                        Some(_) => format!("Hand back first, so that zone {zone} has the primary again. "),
                        None => String::new(),
                    }
                ),
                api: self.post("/what-if", json!({ "fail": { "zones": [zone] } })),
                command: Some(self.zone_units(zone, "stop")),
            });
        }
        tasks
    }

    /// Describes what happens when the primary is killed and restarted.
    pub(super) fn killed(&self, expected: &str) -> String {
        let assume = &self.needs.assume;
        let down = timing::restart_seconds(self.mode, assume);
        if self.mode == Mode::Cluster && assume.persistence {
            // Twice the restart delay, since the server also has to start and load its data.
            let misses = if assume.node_timeout_ms >= (down * 2000) as f64 {
                "before the others miss it: it goes on as primary when it has loaded its data, and nothing fails over"
            } else if self.replica.is_none() {
                "about when the others miss it: it goes on as primary when it has loaded its data"
            } else {
                "about when the others miss it: it goes on as primary, or finds that a replica was elected and follows it"
            };
            return format!("Kill the primary; systemd starts it again {down} s later, {misses}");
        }
        format!(
            "Kill the primary; systemd starts it again {down} s later, as a replica; {expected}"
        )
    }

    /// A shell command that stops or starts every process in a zone.
    pub(super) fn zone_units(&self, zone: &str, verb: &str) -> String {
        let sentinels: Vec<&Address> = self.topology.layout.sentinels().iter().collect();
        let places = self.topology.places();
        let there = places.iter().filter(|(_, place)| place.zone == zone);
        let commands = there.map(|(node, _)| {
            let unit = if sentinels.contains(node) { "redis-sentinel" } else { "redis" };
            format!("ssh {} systemctl {verb} {unit}@{}", node.host(), node.port())
        });
        commands.collect::<Vec<_>>().join(" & ")
    }
}
