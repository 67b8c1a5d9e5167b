//! Tracks when each node of a shard was seen to accept writes, to derive bounds on the downtime and
//! on the writes possibly lost.

use chrono::TimeDelta;

use super::events::{Downtime, LostWrites};
use super::look::{LookResult, Probe};
use super::takeover_marks::may_hold_writes;
use crate::Timestamp;
use crate::model::id::ShardId;
use crate::model::node::Address;
use crate::model::slot::SlotSet;
use crate::observed::cluster::view::ClusterView;
use crate::observed::ledger::data_copy::DataCopy;
use crate::observed::ledger::key_counts::are_most_missing;
use crate::observed::nodes::refused_writes::lacks_replicas;
use crate::observed::replicas::divergence::has_lost_many;
use crate::observed::report::{History, PastOffset, Report};
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;

/// How much slower than its previous reply a server may answer.
const SLACK: TimeDelta = TimeDelta::milliseconds(10);
/// A pending reply counts as missed after twice the previous response time plus this margin.
const LATE: TimeDelta = TimeDelta::milliseconds(100);
/// A restart that takes this long is an outage even if it costs no keys.
const LONG_OUTAGE: TimeDelta = TimeDelta::seconds(5);

/// Whether a node accepts writes, according to its own report.
pub(super) fn takes_writes(report: &Report) -> bool {
    let in_cluster = |view: &ClusterView| view.state_ok && !view.my_slots().is_empty();
    report.role == Role::Primary
        && !report.loading
        && report.cluster.as_ref().is_none_or(in_cluster)
}

/// Whether a new primary has ended the outage. One that lacks the replicas that `min-replicas-to-write` demands has not.
pub(super) fn ends_outage(report: &Report) -> bool {
    takes_writes(report) && lacks_replicas(report).is_none()
}

/// Tracks a shard member as a possible new primary.
#[derive(Debug, Default)]
pub(super) struct MemberWrites {
    /// When it was first seen to accept writes again; `None` while it does not.
    pub takes_writes_since: Option<Timestamp>,
    /// Its last answer while it did not accept writes.
    idle: Option<IdleAnswer>,
    /// The process that gave these answers.
    run_id: String,
    /// The replication id under which it last accepted writes. Each promotion creates a new one.
    replid: String,
}

#[derive(Debug)]
struct IdleAnswer {
    asked: Timestamp,
    had: ReplicationOffset,
    /// When it last heard from its primary, if it ever reported that.
    heard_of_primary: Option<Timestamp>,
}

/// An offset with its replication id. Offsets under different ids are not comparable.
#[derive(Debug, PartialEq, Eq)]
struct ReplicationOffset {
    replid: String,
    offset: u64,
}

impl ReplicationOffset {
    fn of(report: &Report) -> Self {
        let link = &report.replication;
        Self { replid: link.replid.clone(), offset: link.offset }
    }
}

impl MemberWrites {
    pub fn note(&mut self, probe: Probe, report: &Report) {
        if self.run_id != report.run_id {
            *self = Self { run_id: report.run_id.clone(), ..Self::default() };
        }
        if takes_writes(report) {
            // It may have been demoted and promoted again between two looks.
            if self.replid != report.replication.replid {
                self.replid.clone_from(&report.replication.replid);
                self.takes_writes_since = None;
            }
            if ends_outage(report) {
                self.takes_writes_since.get_or_insert(probe.ended);
            } else if let (None, Some(idle)) = (self.takes_writes_since, &mut self.idle) {
                idle.asked = probe.asked;
            }
            return;
        }
        self.takes_writes_since = None;
        let ago = report.replication.last_io_seconds;
        let ago = ago.and_then(|s| TimeDelta::try_seconds(i64::try_from(s).ok()?));
        // A replica stops reporting this once its link is down, so keep the previous value.
        let before = self.idle.as_ref().and_then(|idle| idle.heard_of_primary);
        let heard_of_primary = ago.map(|ago| probe.asked - ago).or(before);
        let had = ReplicationOffset::of(report);
        self.idle = Some(IdleAnswer { asked: probe.asked, had, heard_of_primary });
    }
}

/// The primary of a shard: what it said when it last took writes, and whether it still does.
#[derive(Debug)]
pub(super) struct PrimaryWrites {
    pub address: Address,
    /// `None` if it was never seen to accept writes.
    last: Option<LastWrites>,
    pub now: Service,
}

/// Whether a primary takes writes.
#[derive(Debug, Clone, Copy)]
pub(super) enum Service {
    /// It accepts writes; `returned` is set if it has recovered from an outage.
    Up {
        returned: Option<Return>,
    },
    Down(Outage),
}

/// How a primary came back by itself.
#[derive(Debug, Clone, Copy)]
pub(super) struct Return {
    pub downtime: Downtime,
    /// Whether it was missed for some looks and has restarted, so that it was not just out of Reeve's reach.
    pub was_long_down: bool,
    /// How many keys it lost, if it restarted.
    pub missing_keys: Option<u64>,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Outage {
    /// The latest time at which the outage can have begun.
    pub since: Timestamp,
    /// The last poll that found the primary not accepting writes.
    asked: Timestamp,
    /// Whether it was unreachable or restarted, rather than only reporting that it does not serve.
    pub silent: bool,
    /// Whether it was seen without slots in a cluster that serves all of them.
    is_idle: bool,
}

/// A primary's last answer while it took writes.
#[derive(Debug)]
struct LastWrites {
    asked: Timestamp,
    /// How long the answer took.
    took: TimeDelta,
    /// `None` if only the time is known, from another Reeve process.
    state: Option<DataCopy>,
    /// Its slots in a cluster; empty if they are not known.
    slots: SlotSet,
}

impl LastWrites {
    /// Whether slots have begun to leave since, and may have taken the keys that are missing `now`. Keys are spread
    /// unevenly, so half of the remaining slots' share is enough.
    fn has_given_keys_away(&self, keys: u64, now: &Report) -> bool {
        let Some(view) = now.cluster.as_ref().filter(|view| view.peers.len() > 1) else {
            return false;
        };
        let leaving: SlotSet = view.open.iter().filter(|o| o.giving).map(|o| o.slot).collect();
        let kept = self.slots.intersection(&view.my_slots()).difference(&leaving).count() as u64;
        let had = self.slots.count() as u64;
        kept < had && !are_most_missing(keys.saturating_mul(kept) / had, now.keys)
    }

    fn new(asked: Timestamp, took: TimeDelta, report: &Report) -> Self {
        let slots = report.cluster.as_ref().map(ClusterView::my_slots).unwrap_or_default();
        Self { asked, took, state: Some(DataCopy::of(report)), slots }
    }

    /// Until when a replica that has `copied` so far had all writes, if that is known. It `heard` from the primary until
    /// then, but what a lagging or frozen replica hears was written earlier.
    fn complete_until(&self, copied: u64, heard: Timestamp) -> Option<Timestamp> {
        let state = self.state.as_ref()?;
        // A stored copy has no uptime, but its newest sample is only seconds older than it.
        let uptime = state
            .since_start
            .uptime_seconds
            .max(state.past_offsets.last().map_or(0, |last| last.uptime_seconds));
        let time = |sample: &PastOffset| {
            let age = uptime.saturating_sub(sample.uptime_seconds);
            self.asked.checked_sub_signed(TimeDelta::try_seconds(age.try_into().ok()?)?)
        };
        let heard = heard.min(self.asked);
        let was_behind =
            |sample: &PastOffset| sample.offset > copied && time(sample).is_some_and(|t| t < heard);
        match state.past_offsets.iter().position(was_behind) {
            Some(first) => time(state.past_offsets[..first].last()?),
            None => Some(heard),
        }
    }
}

impl PrimaryWrites {
    /// A primary that has not been seen to accept writes yet.
    pub fn new(address: Address) -> Self {
        Self { address, last: None, now: Service::Up { returned: None } }
    }

    /// A primary that accepted writes at the time of this report.
    pub fn seen(address: Address, asked: Timestamp, report: &Report) -> Self {
        let last = LastWrites::new(asked, TimeDelta::zero(), report);
        Self { last: Some(last), ..Self::new(address) }
    }

    /// A primary that last accepted writes while another Reeve process looked. If it is silent, its sighting has what
    /// it held then.
    pub fn seen_earlier(address: Address, asked: Option<Timestamp>, sighting: &Sighting) -> Self {
        let silence = sighting.silence().filter(|silence| silence.led_as.is_some());
        let state = silence.and_then(|silence| silence.led_with.as_deref().cloned());
        let asked = asked.or_else(|| silence?.reported_at);
        let last = asked.map(|asked| LastWrites {
            asked,
            took: TimeDelta::zero(),
            state,
            slots: SlotSet::empty(),
        });
        Self { last, ..Self::new(address) }
    }

    /// Notes an outage that another Reeve process has detected.
    pub fn resume_outage(&mut self, since: Timestamp) {
        self.note_down(since, since, true);
    }

    /// The current outage, if it does not accept writes.
    pub fn outage(&self) -> Option<Outage> {
        match self.now {
            Service::Up { .. } => None,
            Service::Down(outage) => Some(outage),
        }
    }

    /// What it held when it last took writes.
    fn held(&self) -> Option<&DataCopy> {
        self.last.as_ref()?.state.as_ref()
    }

    /// The outage from which it has come back by itself.
    pub fn past_downtime(&self) -> Option<Downtime> {
        match self.now {
            Service::Up { returned } => returned.map(|back| back.downtime),
            Service::Down(_) => None,
        }
    }

    pub fn is_silent(&self) -> bool {
        self.outage().is_some_and(|outage| outage.silent)
    }

    /// Whether it is back from a restart that cost keys or took long, and this has not been reported yet.
    pub fn has_costly_restart(&self) -> bool {
        matches!(self.now, Service::Up { returned: Some(r) } if r.was_long_down || r.missing_keys.is_some())
    }

    /// How many fewer keys `other` has than this primary last had, if any.
    pub fn keys_missing_in(&self, other: &Report) -> Option<u64> {
        let had = self.held()?.keys;
        had.checked_sub(other.keys).filter(|keys| *keys > 0)
    }

    /// Whether `successor` lacks many keys that this primary was seen with.
    pub fn had_many_more_keys_than(&self, successor: &Report) -> bool {
        self.held().is_some_and(|state| has_lost_many(successor, state))
    }

    /// Whether `successor` lacks writes that this primary was seen with: it stopped copying earlier,
    /// or never did.
    pub fn has_more_than(&self, successor: &Report) -> bool {
        let state = self.held();
        let link = &successor.replication;
        state.is_some_and(|had| {
            let has_all =
                |before: &History| had.is_of(&before.replid) && before.offset >= had.offset;
            !had.is_of(&link.replid) && !link.before.as_ref().is_some_and(has_all)
        })
    }

    /// The last poll that found it accepting writes.
    pub fn last_seen_at(&self) -> Option<Timestamp> {
        self.last.as_ref().map(|last| last.asked)
    }

    /// Records the result of a poll; `report` is `None` if there was no answer.
    pub fn note(
        &mut self,
        shard: ShardId,
        probe: Probe,
        report: Option<&Report>,
        look: &LookResult<'_>,
    ) {
        match report {
            Some(report) if takes_writes(report) => self.note_up(shard, probe, report, look),
            Some(report) => {
                self.note_down(probe.ended, probe.asked, self.has_restarted(report));
                if let Service::Down(outage) = &mut self.now {
                    let has_no_slots =
                        |view: &ClusterView| view.state_ok && view.my_slots().is_empty();
                    outage.is_idle |= report.cluster.as_ref().is_some_and(has_no_slots);
                }
            }
            None => {
                let took = self.last.as_ref().map_or(TimeDelta::zero(), |last| last.took);
                if probe.late && probe.ended - probe.asked < took * 2 + LATE {
                    return;
                }
                // A healthy node would have answered by this time.
                self.note_down(probe.ended.min(probe.asked + took + SLACK), probe.asked, true);
            }
        }
    }

    /// Records that it lives, although Reeve cannot reach it. What looked like an outage may have been none. Whether
    /// it takes writes is not known, so the bounds of a later outage still begin at its last answer.
    pub fn note_heard(&mut self) {
        self.now = Service::Up { returned: None };
    }

    /// Detects a restart between two looks, which implies an outage that no look saw.
    pub fn has_restarted(&self, report: &Report) -> bool {
        self.held().is_some_and(|state| state.run_id != report.run_id)
    }

    fn note_up(&mut self, shard: ShardId, probe: Probe, report: &Report, look: &LookResult<'_>) {
        if self.outage().is_none() && self.has_restarted(report) {
            self.note_down(probe.asked, probe.asked, true);
        }
        if let Service::Down(outage) = self.now {
            let returned = self.last.as_ref().map(|last| {
                let at_least = (outage.asked - outage.since).max(TimeDelta::zero());
                let before = last.state.as_ref().filter(|state| state.run_id != report.run_id);
                let was_long_down = before.is_some() && at_least >= LONG_OUTAGE && !outage.is_idle;
                // Keys that have moved are not lost, and nobody has counted them.
                let before = before.filter(|state| !last.has_given_keys_away(state.keys, report));
                let fewer = before.and_then(|had| {
                    had.keys.checked_sub(had.kept_after_restart(&DataCopy::of(report)))
                });
                Return {
                    downtime: Downtime::new(at_least, probe.ended - last.asked),
                    was_long_down,
                    missing_keys: fewer.filter(|keys| *keys > 0),
                }
            });
            self.now = Service::Up { returned };
        }
        let held =
            report.statistics.held_clients > 0 || may_hold_writes(shard, &self.address, look.seen);
        let asked = self.last_seen_at().filter(|_| held).unwrap_or(probe.asked);
        self.last = Some(LastWrites::new(asked, probe.ended - probe.asked, report));
    }

    fn note_down(&mut self, since: Timestamp, asked: Timestamp, silent: bool) {
        self.now = Service::Down(match self.now {
            Service::Up { .. } => Outage { since, asked, silent, is_idle: false },
            // A primary that was silent still counts as failed if it comes back as a replica.
            Service::Down(outage) => Outage { asked, silent: silent || outage.silent, ..outage },
        });
    }

    /// Bounds on the time without a writable primary. At least: from the old primary's first failed
    /// poll to the successor's last poll without writes. At most: from the old primary's last good
    /// poll to the successor's first.
    pub fn downtime(&self, successor: &MemberWrites) -> Option<Downtime> {
        let (up_again, last) = (successor.takes_writes_since?, self.last.as_ref()?);
        let down = self.outage().map_or(up_again, |outage| outage.since);
        let still_down = successor.idle.as_ref().map_or(down, |idle| idle.asked);
        Some(Downtime::new(still_down - down, up_again - last.asked))
    }

    /// The writes that this primary may have accepted and the successor lacks; `None` if unknown. `promoted` is the
    /// successor's report as the primary.
    pub fn lost_writes(&self, successor: &MemberWrites, promoted: &Report) -> Option<LostWrites> {
        let last = self.last.as_ref()?;
        let had = last.state.as_ref()?;
        let (replid, copied) = match &successor.idle {
            Some(idle) => (&idle.had.replid, idle.had.offset),
            // Another Reeve process saw it as a replica. Its former history ends before the first byte that is not shared.
            None => {
                let before = promoted.replication.before.as_ref()?;
                (&before.replid, before.offset.saturating_sub(1))
            }
        };
        if !had.is_of(replid) {
            return None;
        }
        let bytes = had.offset.saturating_sub(copied);
        // The successor had all writes up to this time. Writes after the last look are unknown.
        let heard = successor.idle.as_ref().and_then(|idle| idle.heard_of_primary);
        let complete_until = match heard.and_then(|heard| last.complete_until(copied, heard)) {
            _ if bytes == 0 => last.asked,
            Some(until) => until,
            None => return Some(LostWrites { bytes, seconds: 0 }),
        };
        let gone_since = self.outage().map_or(last.asked, |outage| outage.since);
        let unsure = (gone_since - complete_until).num_milliseconds();
        Some(LostWrites { bytes, seconds: u64::try_from(unsure).unwrap_or(0).div_ceil(1000) })
    }
}
