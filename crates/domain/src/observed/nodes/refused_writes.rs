//! Why a primary refuses writes. Reeve never attempts a write: it predicts the reply from the
//! server's settings and report, checking in the same order as the server.

use std::collections::BTreeMap;

use crate::model::spec::settings::enables_aof;
use crate::observed::report::Report;

/// The settings that the prediction needs.
pub const SETTINGS: [&str; 2] = ["save", "stop-writes-on-bgsave-error"];

/// The error that writing clients get, and why.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefusedWrites {
    /// The error's first word, such as `MISCONF`.
    pub error: String,
    /// Continues a sentence about the node.
    pub why: String,
}

impl RefusedWrites {
    /// What a primary with this report answers, if it refuses writes.
    #[must_use]
    pub fn by(report: &Report) -> Option<Self> {
        let foreseen = out_of_memory(report).or_else(|| cannot_save(report));
        foreseen.or_else(|| lacks_replicas(report)).or_else(|| {
            let error = report.recurring_errors.keys().next()?.clone();
            let why = "which its clients got repeatedly in the last ten seconds".to_owned();
            Some(Self { error, why })
        })
    }

    fn new(error: &str, why: String) -> Option<Self> {
        Some(Self { error: error.to_owned(), why })
    }
}

/// Whether a primary keeps answering `OOM` although its data leaves room. Large requests or bursts exceed the limit for a
/// moment then, and other writes succeed.
#[must_use]
pub fn refuses_only_peaks(report: &Report) -> bool {
    let memory = &report.memory;
    report.recurring_errors.keys().eq(["OOM"])
        && memory.counted_bytes() < memory.max_bytes / 10 * 9
        && cannot_save(report).or_else(|| lacks_replicas(report)).is_none()
}

#[must_use]
pub fn out_of_memory(report: &Report) -> Option<RefusedWrites> {
    let memory = &report.memory;
    let counted = memory.counted_bytes();
    if memory.max_bytes == 0 || report.can_evict() || counted <= memory.max_bytes {
        return None;
    }
    let why = format!(
        "since it uses {counted} bytes of memory, more than its `maxmemory` of {}, and may drop no keys",
        memory.max_bytes
    );
    RefusedWrites::new("OOM", why)
}

/// A replica that cannot save refuses writes once it is promoted. Some versions crash at the next replicated write.
#[must_use]
pub fn cannot_save(report: &Report) -> Option<RefusedWrites> {
    if stops_for_snapshot(report, &BTreeMap::new()) {
        return RefusedWrites::new("MISCONF", "since its last snapshot failed".to_owned());
    }
    let why = || "since it cannot write its append-only file".to_owned();
    report.fails_to_append().then(|| RefusedWrites::new("MISCONF", why())).flatten()
}

/// Whether a failed snapshot stops a node's writes, once `new` has replaced those of its settings.
fn stops_for_snapshot(report: &Report, new: &BTreeMap<String, String>) -> bool {
    let [schedule, stops] = SETTINGS.map(|name| new.get(name).or(report.settings.get(name)));
    !report.persistence.last_bgsave_ok
        && schedule.is_some_and(|schedule| !schedule.is_empty())
        && stops.is_some_and(|word| word.eq_ignore_ascii_case("yes"))
}

/// Whether `new` settings stop the writes of a node that ignores its failed snapshot so far. No setting lets it ignore a
/// failed append-only file, which goes to the same disk.
#[must_use]
pub fn begins_to_stop(report: &Report, new: &BTreeMap<String, String>) -> bool {
    let persistence = &report.persistence;
    let appends_in_vain =
        enables_aof(new) && !persistence.aof_enabled && !persistence.last_bgsave_ok;
    (stops_for_snapshot(report, new) || appends_in_vain)
        && !stops_for_snapshot(report, &BTreeMap::new())
}

#[must_use]
pub fn lacks_replicas(report: &Report) -> Option<RefusedWrites> {
    let least = u64::from(report.least_replicas()?);
    let good = report.statistics.good_replicas.filter(|good| *good < least)?;
    let why = format!(
        "since `min-replicas-to-write` is {least}, and the number of up-to-date replicas is {good}"
    );
    RefusedWrites::new("NOREPLICAS", why)
}
