//! Decides from one observation whether a shard should fail over.
//!
//! A primary is dead if it refuses connections and its replicas have lost their links; Reeve then
//! waits `grace_seconds`. A primary that is only silent may be busy, frozen or partitioned, and
//! gets `silence_seconds`. One that answers with an error is alive. A witness other than the keeper
//! must confirm the death, and any witness that hears from the primary vetoes the failover. A primary
//! that has restarted as a replica counts as dead: the process that took writes has ended.

use chrono::TimeDelta;

use super::case::Case;
use super::case_file::{CaseFile, Says, Statement, Verdict};
use super::{evidence, successors};
use crate::Timestamp;
use crate::losses::emptied_primary::{is_rescue_automatic, is_to_be_rescued};
use crate::losses::foreign_primary::is_displaced;
use crate::model::spec::settings::{DEFAULT_MAX_LAG_SECONDS, MAX_LAG, MIN_REPLICAS};
use crate::model::{Address, FailoverMode, FailoverSpec, Layout, Mode, Spec, Topology};
use crate::observed::failovers::events::LostWrites;
use crate::observed::zones::{Zones, zone_of};

use crate::observed::nodes::condition::{Condition, wait_for_ping};
use crate::observed::{ClusterView, NODE_TIMEOUT_MS, Observation, Report, Why};

/// Margin on top of the lag limit: replicas acknowledge once a second, and their last
/// acknowledgement may be retransmitted several times before it arrives.
const LAG_IS_NOTICED: TimeDelta = TimeDelta::seconds(5);
/// Once a cluster agrees that a primary has failed, it elects a new one within this many node
/// timeouts plus a second: voters refuse to vote again for two timeouts.
const ELECTS_WITHIN_TIMEOUTS: i32 = 4;

#[derive(Debug, Clone, PartialEq)]
pub enum Judgement {
    /// The shard has a primary, or there is no known primary to replace.
    NoCase,
    /// It is too early to tell.
    TooEarly,
    /// Promote no replica.
    Refuse(CaseFile),
    /// Promote this replica by a forced failover.
    Promote(Address, CaseFile),
}

#[must_use]
pub fn judge(case: &Case<'_>) -> Judgement {
    let Case { wanted, shard, seen, now, .. } = *case;
    let Some(suspect) = shard.led_last().filter(|node| shard.shard.members.contains(node)) else {
        return Judgement::NoCase;
    };
    let failover = wanted.spec.failover();
    let silence = seconds(failover.silence_seconds().max(least_silence(case, suspect)));
    let (due, lives) = match Condition::of(suspect, seen) {
        Condition::Well(_) if case.runs_as_replica(suspect) => {
            (case.timeline.missing_since + seconds(failover.grace_seconds), false)
        }
        Condition::Well(_) if is_to_be_rescued(suspect, seen) => (now, true),
        Condition::Gone(_) if is_displaced(suspect, seen) => (now, true),
        Condition::Well(_) | Condition::Unknown => return Judgement::NoCase,
        Condition::Loads(_) | Condition::Refuses(_) | Condition::HeardByOthers(_) => {
            (case.timeline.missing_since + silence, true)
        }
        Condition::Gone(_) => (case.timeline.quiet_since + seconds(failover.grace_seconds), false),
        // With `min-replicas-to-write`, a primary stops accepting writes only some seconds after it last heard from its
        // replicas. Reeve waits out the default lag; a longer one would prolong every outage, and is for `silence_seconds`.
        Condition::Hangs(_) if min_replicas_in_spec(wanted) > 0 => (
            case.timeline.quiet_since
                + silence.max(seconds(DEFAULT_MAX_LAG_SECONDS) + LAG_IS_NOTICED),
            false,
        ),
        Condition::Hangs(_) => (case.timeline.quiet_since + silence, false),
    };
    let due = match wanted.layout {
        Layout::Cluster { .. } if !lives => due_in_cluster(case, suspect, due, failover),
        _ => due,
    };
    if now < due {
        return Judgement::TooEarly;
    }
    let evidence = statements(case, suspect);
    let candidates = successors::candidates(case, suspect);
    let file = |why: String| CaseFile {
        shard: shard.shard.id,
        suspect: suspect.clone(),
        since: case.timeline.missing_since,
        evidence: evidence.clone(),
        candidates: candidates.clone(),
        verdict: Verdict::Refused,
        why,
        possibly_lost: None,
    };
    if let Some(why) = objection(case, suspect, &evidence) {
        return Judgement::Refuse(file(why));
    }
    match successors::choose(&candidates, case, suspect) {
        Err(why) => Judgement::Refuse(file(why)),
        Ok(to) => {
            let fate = if case.runs_as_replica(suspect) {
                "has restarted as a replica"
            } else if is_to_be_rescued(suspect, seen) {
                "has restarted without its keys"
            } else if is_displaced(suspect, seen) {
                "is gone, another server has its address"
            } else {
                "is gone"
            };
            let mut file =
                file(format!("{suspect} {fate}, and {to} is the fittest of its replicas"));
            file.possibly_lost =
                lost(case, suspect, &to).filter(|_| !is_to_be_rescued(suspect, seen));
            let chosen = file.candidates.iter_mut().find(|candidate| candidate.node == to);
            if let Some(chosen) = chosen {
                chosen.why = Some("takes over".to_owned());
            }
            Judgement::Promote(to, file)
        }
    }
}

/// Whether Reeve carries out its decision to replace `suspect`, or only records it.
#[must_use]
pub fn acts_on(spec: &Spec, suspect: &Address, seen: &Observation) -> bool {
    spec.failover().mode == FailoverMode::Auto
        || (is_rescue_automatic(spec)
            && (is_to_be_rescued(suspect, seen) || is_displaced(suspect, seen)))
}

/// Whether Reeve replaces a dead primary without first leaving that to the nodes' own election.
#[must_use]
pub fn replaces_at_once(spec: &Spec) -> bool {
    let is_first = match spec.mode() {
        Mode::Replication => true,
        Mode::Cluster => spec.failover().assist == Some(true),
        Mode::Sentinel => false,
    };
    is_first && spec.failover().mode == FailoverMode::Auto
}

/// The earliest time at which Reeve may intervene in a cluster, which holds its own elections.
fn due_in_cluster(
    case: &Case<'_>,
    suspect: &Address,
    due: Timestamp,
    failover: &FailoverSpec,
) -> Timestamp {
    let seen = case.seen;
    let reports = || seen.nodes.keys().filter_map(|node| seen.report(node));
    let timeout = reports().map(Report::node_timeout_ms).max().unwrap_or(NODE_TIMEOUT_MS);
    // Some say "never" with a huge timeout, which would overflow the time.
    let timeout = TimeDelta::milliseconds(timeout.max(0)).min(TimeDelta::days(365));
    let has_failed = |view: &ClusterView| {
        view.peers.values().any(|peer| peer.address.as_ref() == Some(suspect) && peer.failed)
    };
    // Replicas start an election as soon as the cluster flags their primary as failed.
    let elects = reports().filter_map(|report| report.cluster.as_ref()).any(has_failed);
    if failover.assist == Some(true) && !elects {
        // `assist` skips the default grace. A longer one was chosen so that the primary can come back.
        return match Condition::of(suspect, seen) {
            Condition::Gone(_)
                if failover.grace_seconds <= FailoverSpec::default().grace_seconds =>
            {
                case.timeline.quiet_since
            }
            _ => due,
        };
    }
    // The cluster needs one more node timeout to detect the failure.
    let elected_by =
        case.timeline.quiet_since + timeout * (ELECTS_WITHIN_TIMEOUTS + 1) + TimeDelta::seconds(1);
    due.max(elected_by)
}

fn statements(case: &Case<'_>, suspect: &Address) -> Vec<Statement> {
    if is_to_be_rescued(suspect, case.seen) {
        return vec![evidence::of_emptying(case.me, case.now)];
    }
    let (keeper, testimonies) = match case.runs_as_replica(suspect) {
        // Other instances tell only that a node answers, and not in which role.
        true => (evidence::of_restart(case.me, case.now), &[][..]),
        // Nor do they tell whose server answers.
        false if case.seen.sighting(suspect).is_foreign() => {
            (evidence::of_keeper(case.me, suspect, case.seen, case.now), &[][..])
        }
        false => (evidence::of_keeper(case.me, suspect, case.seen, case.now), case.testimonies),
    };
    let others = testimonies.iter().map(Statement::from);
    let nodes = evidence::of_nodes(
        suspect,
        case.timeline.missing_since,
        case.last_alive(suspect),
        case.seen,
    );
    [keeper].into_iter().chain(others).chain(nodes).collect()
}

/// A reason not to fail over, regardless of the candidate.
fn objection(case: &Case<'_>, suspect: &Address, evidence: &[Statement]) -> Option<String> {
    let Case { wanted, zones, now, .. } = *case;
    if let Some(witness) = evidence.iter().find(|statement| statement.says == Says::Alive) {
        return Some(format!("{suspect} lives: {} {}", witness.by, witness.saw));
    }
    let in_maintenance =
        || format!("{suspect} is in maintenance: a person decides what becomes of it");
    // Its own report is proof, Sentinels see nothing wrong, and no cooldown is worth all of the data.
    let is_foreign =
        is_displaced(suspect, case.seen) && case.shard.why != Why::ClaimantHasOtherData;
    if is_to_be_rescued(suspect, case.seen) || is_foreign {
        return case.in_maintenance.then(in_maintenance);
    }
    if matches!(wanted.layout, Layout::Sentinel { .. }) {
        return Some("Sentinels watch it, and it is theirs to decide".to_owned());
    }
    if case.shard.why == Why::ClaimantHasOtherData {
        return Some(format!(
            "another member takes writes, with other data than {suspect} had: a person decides whose data counts"
        ));
    }
    if case.last_of(suspect).is_none() && case.returned.is_some_and(|own| own.keys > 0) {
        return Some(format!(
            "{suspect} has restarted with keys, and Reeve does not know how far behind its replicas were: a person decides whose data counts"
        ));
    }

    if case.in_maintenance {
        return Some(in_maintenance());
    }
    let own_zones = Zones::of(wanted, case.seen);
    // The silence of other topologies says nothing about one whose nodes all answer or refuse connections.
    if let Some(why) = zones.cut_off().filter(|_| own_zones.is_any_silent()) {
        return Some(why);
    }
    // The first statement is the keeper's own.
    if !evidence.iter().skip(1).any(|statement| statement.says == Says::Dead) {
        return Some(format!(
            "nobody confirms that {suspect} is gone: no other instance of Reeve, and none of its replicas"
        ));
    }
    let hangs = matches!(Condition::of(suspect, case.seen), Condition::Hangs(_));
    if hangs
        && zone_of(wanted, suspect).is_some_and(|zone| own_zones.is_one_side_silent(zone))
        && let Some(why) = why_it_may_take_writes(case, suspect)
    {
        return Some(format!(
            "all nodes of one of two zones are silent, so that {suspect} may live on the other side and take writes: {why}"
        ));
    }
    case.cooldown_until.filter(|until| *until > now).map(|_| {
        "Reeve had another node take over here a short while ago, and does not do so again within `failover.cooldown_seconds`"
            .to_owned()
    })
}

/// `None` if a partitioned primary must be refusing writes by now, for lack of replicas. Otherwise,
/// what the operator can do or what Reeve is waiting for.
fn why_it_may_take_writes(case: &Case<'_>, suspect: &Address) -> Option<String> {
    // Prefer the primary's last observed settings to those of the spec.
    let had = case.last_of(suspect).map(|last| &last.settings);
    let setting =
        |name: &str| had.and_then(|had| had.get(name)).or(case.wanted.spec.settings().get(name));
    let least = setting(MIN_REPLICAS).and_then(|least| least.parse().ok()).unwrap_or(0);
    let lag = setting(MAX_LAG).and_then(|lag| lag.parse().ok()).unwrap_or(DEFAULT_MAX_LAG_SECONDS);
    // Silent replicas may be on the primary's side of the partition.
    let with_it = case.shard.silent.iter().filter(|node| *node != suspect).count();
    let least = min_replicas_in_spec(case.wanted).min(least);
    if least <= with_it || lag == 0 {
        return Some(format!(
            "decide yourself, and put a node into a third zone, or set {MIN_REPLICAS} in `settings` to more than the replicas in its own zone, by which it stops by itself after {MAX_LAG} seconds (never with 0)"
        ));
    }
    let stops_after = seconds(lag) + LAG_IS_NOTICED;
    // Packet loss may be one-way, and a replica keeps acknowledging while its link is up.
    let may_be_heard = |node: &&Address| {
        case.seen.report(node).filter(|_| case.seen.follows(node, suspect)).is_some_and(|report| {
            let link = &report.replication;
            let is_recent = |down: u64| down < stops_after.num_seconds().unsigned_abs();
            link.link_up || link.link_down_seconds.is_some_and(is_recent)
        })
    };
    let heard = with_it + case.shard.shard.members.iter().filter(may_be_heard).count();
    (heard >= least || case.now - case.timeline.quiet_since < stops_after).then(|| {
        format!(
            "it has surely stopped {} seconds after its replicas have given up their links (`repl-timeout`), and Reeve waits for that",
            stops_after.num_seconds()
        )
    })
}

/// The spec's `min-replicas-to-write`. Whether a lag of 0 disables it depends on the primary's own settings.
fn min_replicas_in_spec(wanted: &Topology) -> usize {
    wanted.spec.settings().get(MIN_REPLICAS).and_then(|n| n.parse().ok()).unwrap_or(0)
}

/// The longest [`wait_for_ping`] in the shard. The suspect's own settings may be unknown.
fn least_silence(case: &Case<'_>, suspect: &Address) -> u32 {
    let own = case.last_of(suspect).map(|last| &last.settings);
    let replicas = case.shard.shard.members.iter().filter_map(|node| case.seen.report(node));
    let settings = replicas.map(|report| &report.settings).chain(own);
    settings.map(wait_for_ping).max().unwrap_or(0)
}

/// The suspect's writes that its successor lacks, judged by the last report of each.
fn lost(case: &Case<'_>, suspect: &Address, to: &Address) -> Option<LostWrites> {
    let last = case.last_of(suspect)?;
    let bytes = last.held.offset.saturating_sub(case.seen.report(to)?.replication.offset);
    let until = case.timeline.served_until.max(case.timeline.missing_since);
    let unseen = u64::try_from((until - last.at).num_milliseconds()).unwrap_or(0);
    // If the successor lacks writes from before that report, it is not known how far they go back.
    Some(LostWrites { bytes, seconds: if bytes > 0 { 0 } else { unseen.div_ceil(1000) } })
}

fn seconds(seconds: u32) -> TimeDelta {
    TimeDelta::seconds(seconds.into())
}
