//! Replicas keep starting full syncs, which never complete or are soon needed again. Usually the primary's replica output
//! buffer is too small for the writes during a sync, or for one big value, so it drops the connection.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::diagnosis::prelude::*;
use crate::model::size::bytes;
use crate::model::spec::settings::{DEFAULT_REPLICA_BUFFER_MB, OUTPUT_LIMITS};
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::shard_state::ReplicaState;

/// A series ends after this long without a sync in progress. A single sync may take any time.
const QUIET: Duration = Duration::from_secs(30);
/// How many full syncs in a row are too many for one replica. A restart alone causes one.
const MANY: u64 = 3;
/// Syncs that complete count as endless only if the last one began this recently.
const RECENT: Duration = Duration::from_secs(10);

#[derive(Debug, Default)]
pub struct EndlessFullCopies {
    series: BTreeMap<Address, Series>,
    /// The findings that were open before a plan, or in another process.
    resumed: Vec<Finding>,
}

/// An unbroken series of full syncs from one primary.
#[derive(Debug)]
struct Series {
    run_id: String,
    limits: String,
    /// The primary's full sync count and replication offset before the series.
    copies_before: u64,
    offset_before: u64,
    begun: u64,
    /// When a sync was last in progress, or else when counting began.
    active_at: Duration,
}

impl Series {
    fn begin(primary: &Report, at: Duration) -> Self {
        Self {
            run_id: primary.run_id.clone(),
            limits: limits(primary).to_owned(),
            copies_before: primary.statistics.full_syncs,
            offset_before: primary.replication.offset,
            begun: 0,
            active_at: at,
        }
    }

    /// Continues the series of an open finding, unless the primary has restarted since.
    fn resume(open: &Finding, primary: &Report, at: Duration) -> Option<Self> {
        let (begun, written): (u64, u64) =
            (open.fact("copies_begun")?, open.fact("written_bytes")?);
        Some(Self {
            run_id: primary.run_id.clone(),
            limits: open.fact(OUTPUT_LIMITS)?,
            copies_before: primary.statistics.full_syncs.checked_sub(begun)?,
            offset_before: primary.replication.offset.checked_sub(written)?,
            begun,
            active_at: at,
        })
    }

    /// Records a look. Syncs that failed under different buffer limits no longer count.
    fn note(&mut self, state: &ShardState, primary: &Report, at: Duration) {
        let begun = primary.statistics.full_syncs.saturating_sub(self.copies_before);
        let is_same = self.run_id == primary.run_id && self.limits == limits(primary);
        if begun == 0 || !is_same || at.saturating_sub(self.active_at) > QUIET {
            *self = Self::begin(primary, at);
            return;
        }
        let mut states = state.replicas.iter().map(|replica| replica.state);
        let is_taken = states.any(|s| matches!(s, ReplicaState::Syncing | ReplicaState::Loading));
        let is_sent = primary.replication.replicas.iter().any(|replica| replica.state != "online");
        if is_taken || is_sent || begun > self.begun {
            self.active_at = at;
        }
        self.begun = begun;
    }

    /// How many syncs each affected replica has begun, if that is too many.
    fn too_many_each(
        &self,
        state: &ShardState,
        waiting: usize,
        primary: &Report,
        at: Duration,
    ) -> Option<u64> {
        let replicas = state.replicas.len() as u64;
        // Each of the other replicas may account for one successful sync.
        let failed = self.begun.saturating_sub(replicas - waiting as u64);
        if let Some(each) = failed.checked_div(waiting as u64) {
            return (each >= MANY).then_some(each);
        }
        // A quick sync is over before a look sees it. Backups count as full syncs too, so the writes have to explain them.
        let each = self.begun.checked_div(replicas).filter(|each| *each >= 2 * MANY)?;
        let written = primary.replication.offset.saturating_sub(self.offset_before);
        let overflows = written / each >= limit_of_replicas(&self.limits)? / 2;
        let are_online = state.replicas.iter().all(|r| r.state == ReplicaState::Online);
        (overflows && are_online && at.saturating_sub(self.active_at) <= RECENT).then_some(each)
    }
}

impl Diagnosis for EndlessFullCopies {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        use ReplicaState::{LinkDown, Loading, Syncing};
        let mut findings = Vec::new();
        for (state, primary, report) in evidence.with_primary() {
            let waiting =
                state.replicas.iter().filter(|r| matches!(r.state, LinkDown | Syncing | Loading));
            let waiting: Vec<&Address> = waiting.map(|replica| &replica.address).collect();
            let series = self.series.entry(primary.clone()).or_insert_with(|| {
                // A plan may have replaced the replicas that failed.
                let is_same = |open: &&Finding| {
                    let failed: Vec<Address> = open.fact("replicas").unwrap_or_default();
                    open.subject == Subject::node(primary)
                        && failed.iter().any(|r| waiting.contains(&r))
                };
                let open = self.resumed.iter().find(is_same);
                open.and_then(|open| Series::resume(open, report, evidence.at))
                    .unwrap_or_else(|| Series::begin(report, evidence.at))
            });
            series.note(state, report, evidence.at);
            if let Some(attempts) = series.too_many_each(state, waiting.len(), report, evidence.at)
            {
                let written = report.replication.offset.saturating_sub(series.offset_before);
                let unread = waiting.iter().find_map(|r| cannot_load(r, primary, evidence.seen));
                let remedy = match unread {
                    Some(why) => remedy!["{why}: bring it to that version."],
                    None => remedy(evidence, primary, report, written / (attempts - 1)),
                };
                findings.push(finding(primary, series, &waiting, written, remedy));
            }
        }
        Some(findings)
    }

    fn resume(&mut self, found: &[Finding]) {
        self.resumed = found.to_vec();
    }
}

/// `written` is how many bytes clients write during one attempt, on average.
fn remedy(evidence: &Evidence<'_>, primary: &Address, report: &Report, written: u64) -> Remedy {
    let Some(limit) = limit_of_replicas(limits(report)).filter(|limit| written >= limit / 2) else {
        if !report.persistence.last_bgsave_ok {
            return remedy![
                "{primary} cannot write a snapshot, which a full sync may need: follow its finding `failed_persistence`.",
            ];
        }
        let buffer = match report.settings_error {
            Some(_) => format!(
                "Reeve cannot read `{OUTPUT_LIMITS}`, the usual cause: if the log of {primary} speaks of output buffer limits, raise the one for replicas. Otherwise look"
            ),
            None => "The buffer is not the cause. Look".to_owned(),
        };
        return remedy![
            "{buffer} at the logs of {primary} and of the replicas: as a rule these have no room or no rights on their disks for the snapshot, or cannot load it.",
        ];
    };
    // Twice the dataset size usually holds all writes made during a sync.
    let enough = (u64::from(DEFAULT_REPLICA_BUFFER_MB) << 20)
        .max(limit.max(report.memory.used_bytes).saturating_mul(2));
    let raised = format!("replica {enough} {enough} 60");
    let give = format!(
        "If its machine can spare up to {} MiB during a full sync, give {primary} a greater `{OUTPUT_LIMITS}` for replicas",
        enough >> 20
    );
    if !evidence.plan_active {
        Remedy::by_setting(format!("{give}: this plan does."), OUTPUT_LIMITS, raised)
    } else if evidence.wanted.spec.settings().contains_key(OUTPUT_LIMITS)
        // No plan configures a primary that is being replaced.
        && !evidence.leavers.contains_key(primary)
    {
        remedy![
            "{give}, such as `{raised}`. The active plan keeps the one in the spec, so supersede it." => Means::Ask(setting(OUTPUT_LIMITS, &raised)),
        ]
    } else {
        let set = send(primary, format!("CONFIG SET {OUTPUT_LIMITS} \"{raised}\""));
        remedy![
            "{give}, so that the active plan can go on." => set,
            "Afterwards give it to all nodes." => Means::Ask(setting(OUTPUT_LIMITS, &raised)),
        ]
    }
}

fn finding(
    primary: &Address,
    series: &Series,
    waiting: &[&Address],
    written: u64,
    remedy: Remedy,
) -> Finding {
    let Series { begun, limits, .. } = series;
    let buffer = match limits.is_empty() {
        true => String::new(),
        false => format!(". Its `{OUTPUT_LIMITS}` is `{limits}`"),
    };
    let outcome = match waiting.is_empty() {
        true => "although the replicas complete them",
        false => "and the shard still has a replica less",
    };
    Finding {
        severity: Severity::Warning,
        title: format!("Copies of {primary} are begun again and again"),
        detail: format!(
            "{begun} full syncs were begun in a row, {outcome}. Each costs {primary} a fork and all its data on the network{buffer}"
        ),
        evidence: json!({
            "primary": primary, "replicas": waiting, "copies_begun": begun,
            "written_bytes": written, OUTPUT_LIMITS: limits,
        }),
        subject: Subject::node(primary),
        remedy,
    }
}

fn limits(report: &Report) -> &str {
    report.settings.get(OUTPUT_LIMITS).map(String::as_str).unwrap_or_default()
}

/// The smaller of the hard and soft limits for replicas, in bytes; `None` if unlimited.
fn limit_of_replicas(limits: &str) -> Option<u64> {
    let words: Vec<&str> = limits.split_whitespace().collect();
    let replicas = words.chunks_exact(4).find(|c| matches!(c[0], "slave" | "replica"))?;
    replicas[1..3].iter().filter_map(|limit| bytes(limit)).filter(|limit| *limit > 0).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_is_read() {
        let limits = "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60";
        assert_eq!(limit_of_replicas(limits), Some(67_108_864));
        assert_eq!(limit_of_replicas("normal 0 0 0 replica 1048576 0 0"), Some(1 << 20));
        assert_eq!(limit_of_replicas("slave 0 0 0"), None);
        assert_eq!(limit_of_replicas(""), None);
    }
}
