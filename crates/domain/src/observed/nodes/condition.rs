//! Whether a node is alive, judged by its own answer and by the links of other nodes to it.
//!
//! An error is an answer: a node that is full, busy or refuses a login is alive. A silent node may
//! hang, or be unreachable only from Reeve. The reports of other nodes lag: a replica's link to a
//! frozen primary stays up for up to `repl-timeout`, and a cluster suspects a node only after the
//! node timeout.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::Timestamp;
use crate::model::node::Address;
use crate::model::spec::settings::PING_PERIOD;
use crate::observed::cluster::identity_at;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::{Sighting, Silence};

/// The server default of `repl-ping-replica-period`.
const DEFAULT_PING_SECONDS: u32 = 10;
/// How late a ping may be.
const PING_MARGIN_SECONDS: u32 = 2;
pub const DEFAULT_PING_GAP: u32 = DEFAULT_PING_SECONDS + PING_MARGIN_SECONDS;
/// How long it may take until a look shows that a replica has received a ping.
const PING_IS_NOTICED_SECONDS: u32 = 5;
/// The possible error of times that are reported in whole seconds.
const ROUNDING: TimeDelta = TimeDelta::seconds(1);

/// For how many seconds a healthy but idle primary with these settings may send its replicas
/// nothing. If only a replica's settings are known, its primary is assumed to have the same.
#[must_use]
pub fn max_ping_gap(settings: &BTreeMap<String, String>) -> u32 {
    slow_ping_period(settings).unwrap_or(DEFAULT_PING_SECONDS).saturating_add(PING_MARGIN_SECONDS)
}

/// Replicas can vouch for an idle primary only after its next ping. If pings are rarer than by
/// default, this is how many seconds it takes until a look shows one; otherwise 0.
#[must_use]
pub fn wait_for_ping(settings: &BTreeMap<String, String>) -> u32 {
    slow_ping_period(settings).map_or(0, |period| period.saturating_add(PING_IS_NOTICED_SECONDS))
}

fn slow_ping_period(settings: &BTreeMap<String, String>) -> Option<u32> {
    settings.get(PING_PERIOD)?.parse().ok().filter(|period| *period > DEFAULT_PING_SECONDS)
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Condition<'a> {
    Well(&'a Report),
    /// It answers, but serves no clients until it has loaded its data.
    Loads(&'a Report),
    /// It answers Reeve with an error.
    Refuses(&'a Silence),
    /// It does not answer Reeve, but other nodes still hear from it.
    HeardByOthers(&'a Silence),
    /// It times out, or other nodes may still be connected to it: it may resume at any moment.
    Hangs(&'a Silence),
    /// Nothing listens at its address, and nobody is connected to it.
    Gone(&'a Silence),
    /// It was not polled.
    Unknown,
}

impl<'a> Condition<'a> {
    #[must_use]
    pub fn of(node: &Address, seen: &'a Observation) -> Self {
        let silence = match seen.sighting(node) {
            Sighting::Seen(report) if report.loading => return Self::Loads(report),
            Sighting::Seen(report) => return Self::Well(report),
            Sighting::Silent(silence) if silence.is_answer() => return Self::Refuses(silence),
            Sighting::Silent(silence) => silence,
            Sighting::Unknown => return Self::Unknown,
        };
        let links = seen.nodes.keys().filter(|other| *other != node).filter_map(|other| {
            let report = seen.report(other)?;
            link(report, node, silence.since, seen)
        });
        match links.max() {
            Some(Link::Used) => Self::HeardByOthers(silence),
            Some(Link::Open) => Self::Hangs(silence),
            Some(Link::Lost) | None if silence.timed_out => Self::Hangs(silence),
            Some(Link::Lost) | None => Self::Gone(silence),
        }
    }

    /// Whether the node is alive, even if it serves no clients.
    #[must_use]
    pub fn shows_sign_of_life(&self) -> bool {
        matches!(self, Self::Well(_) | Self::Loads(_)) || self.lives_unseen()
    }

    /// Whether the node is alive although Reeve has no report from it.
    #[must_use]
    pub fn lives_unseen(&self) -> bool {
        matches!(self, Self::Refuses(_) | Self::HeardByOthers(_))
    }

    /// Whether the node may be taking writes although Reeve has no report from it.
    #[must_use]
    pub fn may_serve_unseen(&self) -> bool {
        match self {
            Self::Refuses(silence) => !matches!(silence.code.as_str(), "BUSY" | "LOADING"),
            _ => self.lives_unseen(),
        }
    }
}

/// Whether a silent node has sent something to a replica since it fell silent. Unlike the word of cluster peers and
/// Sentinels, who are slow to suspect a frozen node, that shows that it lives.
#[must_use]
pub fn is_heard_by_replica(node: &Address, seen: &Observation) -> bool {
    seen.sighting(node).silence().is_some_and(|silence| {
        let hears = |report| as_replica(report, node, silence.since, seen) == Some(Link::Used);
        seen.reports().map(|(_, report)| report).any(hears)
    })
}

/// Records in its silence that a node may still be taking writes.
pub fn note_unseen_service(seen: &mut Observation, now: Timestamp) {
    let serves = |node: &&Address| Condition::of(node, seen).may_serve_unseen();
    for node in seen.nodes.keys().filter(serves).cloned().collect::<Vec<_>>() {
        if let Some(Sighting::Silent(silence)) = seen.nodes.get_mut(&node) {
            silence.served_at = Some(now);
        }
    }
}

/// The state of another node's link to a silent node, weakest sign of life first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Link {
    Lost,
    /// Reported as up, which may be stale.
    Open,
    /// It has carried traffic since the node went silent.
    Used,
}

/// The link from the reporting node to the silent `node`; `None` unless it is that node's replica,
/// cluster peer or Sentinel.
#[must_use]
pub fn link(
    report: &Report,
    node: &Address,
    silent_since: Timestamp,
    seen: &Observation,
) -> Option<Link> {
    let lasts_longer_than = |ms: i64| {
        let ms = TimeDelta::try_milliseconds(ms).unwrap_or(TimeDelta::MAX);
        report.observed_at - silent_since - ROUNDING > ms
    };
    let id = identity_at(node, seen);
    let peer = id.and_then(|id| report.cluster.as_ref()?.peers.get(id));
    let as_peer = peer.map(|peer| match peer.linked && !peer.suspect && !peer.failed {
        true if lasts_longer_than(report.node_timeout_ms()) => Link::Used,
        true => Link::Open,
        false => Link::Lost,
    });
    let watches = report.sentinel.iter().flat_map(|view| view.watches.values());
    // Sentinels take any server at that address for the node.
    let is_foreign = seen.sighting(node).is_foreign();
    let mut watches = watches.filter(|watch| !is_foreign && watch.primary_in(seen) == Some(node));
    let as_sentinel = watches.next().map(|watch| {
        let patience = watch.down_after_ms.try_into().unwrap_or(i64::MAX);
        match watch.is_down() || watch.has("disconnected") {
            false if lasts_longer_than(patience) => Link::Used,
            false => Link::Open,
            true => Link::Lost,
        }
    });
    // A Sentinel in TILT mode flags nobody as down, so it cannot vouch for a node.
    let is_in_tilt = report.sentinel.as_ref().is_some_and(|view| view.tilt);
    let as_sentinel = as_sentinel.map(|link| if is_in_tilt { link.min(Link::Open) } else { link });
    as_replica(report, node, silent_since, seen).max(as_peer).max(as_sentinel)
}

fn as_replica(
    report: &Report,
    node: &Address,
    silent_since: Timestamp,
    seen: &Observation,
) -> Option<Link> {
    let link = &report.replication;
    let follows = match &report.cluster {
        Some(view) => view.me()?.primary.as_ref() == identity_at(node, seen),
        None => link.primary.as_ref() == Some(node),
    };
    if report.role != Role::Replica || !follows {
        return None;
    }
    // The replica's link may go to the foreign node, unless it still has the history of the member.
    if seen.sighting(node).is_foreign() {
        let led_with = seen.led_with(node);
        if !link.link_up || !led_with.is_some_and(|held| held.is_of(&link.replid)) {
            return Some(Link::Lost);
        }
    }
    let heard_at = |ago: u64| {
        let ago = TimeDelta::try_seconds(ago.try_into().ok()?)?;
        Some(report.observed_at - ago - ROUNDING)
    };
    let lately =
        link.last_io_seconds.filter(|ago| *ago <= u64::from(max_ping_gap(&report.settings)));
    Some(match lately.and_then(heard_at) {
        Some(at) if link.link_up && at > silent_since => Link::Used,
        _ if link.link_up || link.sync_in_progress => Link::Open,
        _ => Link::Lost,
    })
}
