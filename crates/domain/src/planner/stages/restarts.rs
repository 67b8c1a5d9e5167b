//! Rolling restarts: one node at a time, and only while all others are up and in sync, so a restart
//! never leaves a shard or zone two nodes short.
//!
//! The order is Sentinels, replicas, primaries. A primary hands over first and restarts as a
//! replica: otherwise, if it came back empty, its replicas would sync from it.

use crate::model::spec::settings::enables_aof;
use crate::model::{Address, FailoverMethod, NodeKind, PrimaryChange, Restarts};
use crate::observed::cluster::is_disowned;
use crate::observed::cluster::odd_announcement;
use crate::observed::replicas::candidates::graceful_change;
use crate::observed::replicas::divergence::skipped_writes;
use crate::observed::replicas::new_links::could_not_follow;
use crate::observed::replicas::shortcomings::{
    ITS_PRIMARY, announces_otherwise, fails_clients, persists_less,
};
use crate::observed::sentinels::is_listed_as_replica;
use crate::observed::single_shard::is_emptied;
use crate::observed::successors::choice::why_cannot_take_over;
use crate::observed::{DeposedMark, MarkKind, Report};
use crate::placement::preference::by_preference;
use crate::planner::situation::{PlannedShard, Situation, Steps, stop_at};
use crate::steps::Step;
use crate::steps::action::Blocker;
use crate::steps::action::Readiness;
use crate::steps::await_return::AwaitReturn;
use crate::steps::await_sync::AwaitSync;
use crate::steps::fail_over::is_under_way;
use crate::steps::hold_writes::{HoldWrites, SecondPrimary};
use crate::steps::primary_changes::{Shortfalls, deposed_mark, is_deposed_by};
use crate::steps::restart_node::{RestartNode, is_as_wanted};

/// Whether a node still has to restart: it has its old run id.
#[must_use]
pub fn is_due(q: &Situation, node: &Address) -> bool {
    let old = q.terms.kind.restarts().and_then(|restarts| restarts.nodes.get(node));
    old.is_some_and(|old| q.seen.report(node).is_some_and(|report| report.run_id == *old))
}

/// Whether a node has had its turn, and runs again.
#[must_use]
pub fn was_restarted(q: &Situation, node: &Address) -> bool {
    let old = q.terms.kind.restarts().and_then(|restarts| restarts.nodes.get(node));
    old.is_some_and(|old| q.seen.report(node).is_some_and(|report| report.run_id != *old))
}

/// The node to restart next.
fn turn<'q>(q: &'q Situation) -> Option<&'q Address> {
    q.cached.turn.get_or_init(|| find_turn(q).cloned()).as_ref()
}

fn find_turn<'a>(q: &Situation<'a>) -> Option<&'a Address> {
    q.terms.kind.restarts()?;
    let members = q.shards.iter().flat_map(|shard| &shard.wanted.members);
    let due = q.want.layout.sentinels().iter().chain(members).filter(|node| is_due(q, node));
    // A node whose restart was already requested stays first. A replica without a link precedes
    // other replicas, since it may need the restart to sync.
    due.min_by_key(|node| {
        let was_asked_for =
            q.seen.marks_on(node).any(|mark| matches!(mark.what, MarkKind::RestartDue(_)));
        let report = q.seen.report(node);
        let is_data = report.is_some_and(|report| report.kind == NodeKind::Data);
        let is_linked = report.is_some_and(|report| report.replication.link_up);
        // One that cannot load what its newer primary sends goes even before the Sentinels, whose turns wait for its sync.
        let primary = report.and_then(|r| q.seen.report(r.replication.primary.as_ref()?));
        let is_too_old = report.zip(primary).is_some_and(|(own, theirs)| {
            !is_linked && !own.capabilities().can_replicate_from(theirs.capabilities())
        });
        (!was_asked_for, !is_too_old, is_data, report.is_some_and(Report::serves), is_linked)
    })
}

/// Whether this replica restarts next, in which case the plan does not wait for it to sync.
#[must_use]
pub fn is_to_restart(q: &Situation, replica: &Address) -> bool {
    turn(q) == Some(replica) && !q.seen.report(replica).is_some_and(Report::serves)
}

/// The failover away from a primary that is next to restart.
#[must_use]
pub fn successor(q: &Situation, shard: &PlannedShard, from: &Address) -> Option<PrimaryChange> {
    let has_others = shard.wanted.members.iter().any(|member| member != from);
    if turn(q) != Some(from) || !has_others || !q.seen.report(from).is_some_and(Report::serves) {
        return None;
    }
    heir(q, shard, from)
}

/// Picks the most preferred fit replica as successor, the same one at every look. Nodes with
/// [`shortfalls`] rank lower, then drained and barred ones, and nodes that still have to restart lowest.
fn heir(q: &Situation, shard: &PlannedShard, from: &Address) -> Option<PrimaryChange> {
    let report = q.seen.report(from)?;
    let (identity, method) = (report.identity(), FailoverMethod::Graceful);
    let drained = q.want.spec.drained();
    let all = by_preference(&shard.wanted.members, &q.want.spec).into_iter();
    let others: Vec<&Address> = all.filter(|node| *node != from).collect();
    let is_fit =
        |node: &&&Address| why_cannot_take_over(node, from, &identity, method, q.seen).is_none();
    let fit = others.iter().filter(is_fit);
    let heir = fit.min_by_key(|node| {
        let lacks_something = !shortfalls(q, shard, from, node).is_empty();
        let is_unfit = skipped(q, node).is_some()
            || is_disowned(node, q.seen)
            || could_not_follow(from, node, shard.wanted, &q.want.spec, q.seen).is_some();
        let is_barred = q.seen.report(node).is_some_and(Report::is_barred_from_elections);
        (is_unfit, is_due(q, node), drained.contains(**node) || is_barred, lacks_something)
    });
    // If no replica is fit yet, wait for the first.
    let to = (*heir.or(others.first())?).clone();
    graceful_change(from, to, q.seen)
}

/// What `to` lacks and needs consent for, mostly if it takes over because `from` restarts. A failover that has begun has
/// to end.
#[must_use]
pub fn shortfalls(q: &Situation, shard: &PlannedShard, from: &Address, to: &Address) -> Shortfalls {
    let has_begun = is_deposed_by(from, to, q.seen) || is_under_way(shard.wanted.id, to, q.seen);
    let reports = q.seen.report(to).zip(q.seen.report(from).filter(|from| from.serves()));
    let Some((successor, primary)) = reports.filter(|_| !has_begun) else {
        return Shortfalls::default();
    };
    let sentence = |why| format!("{to} is to take over from {from}, and {why}");
    // Every client of the shard would be sent there, so any plan asks.
    let misleads = odd_announcement(to, q.seen)
        .and_then(|_| announces_otherwise(successor, primary, ITS_PRIMARY));
    if !is_due(q, from) {
        return Shortfalls { for_clients: misleads.map(sentence), on_disk: None };
    }
    Shortfalls {
        for_clients: misleads.or_else(|| fails_clients(successor, primary)).map(sentence),
        on_disk: persists_less(successor, primary, ITS_PRIMARY, q.want.spec.settings())
            .map(sentence),
    }
}

fn skipped(q: &Situation, node: &Address) -> Option<String> {
    q.seen.report(node).and_then(skipped_writes)
}

/// Stops before a primary hands over to a replica that has skipped writes, as one may that came back
/// without a module. Only the primary has them, and it is to restart next.
pub fn refuse_skipping_successor(q: &Situation) -> Steps {
    let blocker = |shard: &PlannedShard| {
        let PrimaryChange { from, to, .. } = successor(q, shard, shard.primary.as_ref()?)?;
        Some(Blocker {
            code: "would_be_emptied",
            why: format!("{to} is to take over from {from}, and {}", skipped(q, &to)?),
            node: Some(to),
            recovery: "Follow its finding `unfit_replica`, then ask for the remaining restarts.",
        })
    };
    stop_at(q.shards.iter().find_map(blocker))
}

/// Stops the writes of a replica that has come back as a second primary, as one does whose config file is made from a
/// template at each start. They stay paused until a later stage demotes it like any former primary.
pub fn depose_second_primary(q: &Situation) -> Steps {
    let (Some(restarts), Some(shard)) = (q.terms.kind.restarts(), q.single_shard()) else {
        return Ok(vec![]);
    };
    let step = |(node, old_run_id): (&Address, &String)| {
        let deposes = match q.is_deposed_primary(node) {
            true => None,
            false => Some(as_second_primary(q, shard, node, old_run_id)?),
        };
        Some(Step::HoldWrites(HoldWrites { node: node.clone(), during_election: false, deposes }))
    };
    let is_back =
        |node: &Address| !is_due(q, node) && q.seen.report(node).is_some_and(Report::serves);
    Ok(restarts.nodes.iter().filter(|(node, _)| is_back(node)).filter_map(step).collect())
}

/// How to depose a restarted node, if another one has clearly led meanwhile.
fn as_second_primary(
    q: &Situation,
    shard: &PlannedShard,
    node: &Address,
    old_run_id: &str,
) -> Option<SecondPrimary> {
    let own = q.seen.report(node).filter(|report| report.forgot_replica_role)?;
    let has_led = |r: &Report| r.serves() && own.started_beside.as_ref() == Some(&r.run_id);
    let (primary, _) = q.seen.reports().find(|(other, r)| *other != node && has_led(r))?;
    let is_clear = !q.seen.has_deposed_mark(node)
        && !is_emptied(primary, q.seen)
        && shard.primary.as_ref() != Some(node)
        && q.seen.watches().all(|watch| !watch.fails_over());
    let mark = deposed_mark(shard.wanted.id, node, primary, FailoverMethod::Graceful, q.seen)?;
    // Record the run id from before the restart: that process was the replica.
    let mark = DeposedMark { run_id: old_run_id.to_owned(), ..mark.what.deposed()?.clone() };
    // Sentinels would discard its writes too, only later.
    let needs_consent = !is_listed_as_replica(node, q.seen);
    // An empty node that no Sentinel lists is left to `join`, which needs no consent.
    let is_left_to_join = needs_consent && own.keys == 0;
    (is_clear && !is_left_to_join).then_some(SecondPrimary { mark, needs_consent })
}

/// Steps for nodes that are unreachable, loading, or back with the wrong version or settings.
pub fn await_return(q: &Situation) -> Steps {
    let Some(restarts) = q.terms.kind.restarts() else { return Ok(vec![]) };
    let Restarts { how, nodes, to, settings } = restarts;
    let is_back = |node: &Address| {
        let report = q.seen.report(node).filter(|report| !report.loading);
        report.is_some_and(|r| is_as_wanted(r, restarts) || is_due(q, node))
    };
    let away = nodes.keys().filter(|node| !is_back(node));
    let step = |node: &Address| AwaitReturn {
        node: node.clone(),
        how: *how,
        to: *to,
        settings: settings.clone(),
    };
    Ok(away.map(|node| Step::AwaitReturn(step(node))).collect())
}

/// Waits until all replicas are in sync, except the one that restarts next.
pub fn in_sync(q: &Situation) -> Steps {
    let led = q.shards.iter().filter_map(|shard| Some((shard, shard.primary.as_ref()?)));
    let steps = led.flat_map(|(shard, primary)| {
        let replicas = shard.wanted.members.iter();
        let replicas =
            replicas.filter(move |member| *member != primary && !is_to_restart(q, member));
        replicas.map(move |node| {
            Step::AwaitSync(AwaitSync { node: node.clone(), primary: primary.clone() })
        })
    });
    Ok(steps.collect())
}

/// Restarts the next node.
pub fn restart(q: &Situation) -> Steps {
    turn(q).map_or(Ok(vec![]), |node| restart_of(q, node))
}

/// The restarts that follow this one with no other step in between. A replica of a cluster comes back as it was, so
/// a forecast need not go through all stages for each of hundreds.
#[must_use]
pub fn replicas_after(q: &Situation, first: &RestartNode) -> Vec<Step> {
    let is_linked =
        |node: &Address| q.seen.report(node).is_some_and(|r| r.replication.link_up && !r.serves());
    // Most marks end or come to matter with a restart.
    let is_marked = q.seen.marks.iter().any(|mark| mark.what.user().is_none());
    if !q.is_cluster() || is_marked || !is_linked(&first.node) {
        return vec![];
    }
    let members = q.shards.iter().flat_map(|shard| &shard.wanted.members);
    let due = members.filter(|node| **node != first.node && is_due(q, node) && is_linked(node));
    let is_ready = |step: &Step| {
        matches!(step, Step::RestartNode(_)) && step.action().check(q.seen) == Ok(Readiness::Ready)
    };
    due.map_while(|node| restart_of(q, node).ok()?.pop().filter(is_ready)).collect()
}

fn restart_of(q: &Situation, node: &Address) -> Steps {
    let Some(restarts) = q.terms.kind.restarts() else { return Ok(vec![]) };
    if let Some(emptied) = restarts.nodes.keys().find(|n| !is_due(q, n) && is_emptied(n, q.seen)) {
        return Err(vec![Blocker {
            code: "would_be_emptied",
            node: Some(emptied.clone()),
            why: format!("{emptied} has come back without its keys, and so might {node}"),
            recovery: "Follow its finding `emptied_primary`, and find out why it did not load them. Then ask for the remaining restarts.",
        }]);
    }
    // While its primary is silent, no earlier stage has anything to wait for, and the node may have the only copy.
    let shard = q.shards.iter().find(|shard| shard.wanted.members.contains(node));
    let is_away = |member: &&Address| q.seen.report(member).is_none_or(|report| report.loading);
    if let Some(away) = shard.and_then(|shard| shard.wanted.members.iter().find(is_away)) {
        let (node, how) = (away.clone(), restarts.how);
        return Ok(vec![Step::AwaitReturn(AwaitReturn {
            node,
            how,
            to: None,
            settings: [].into(),
        })]);
    }
    if shard.is_some_and(|shard| !shard.wanted.members.iter().any(|member| q.is_primary(member))) {
        return Err(vec![Blocker {
            code: "would_be_emptied",
            node: Some(node.clone()),
            why: format!("the shard has no primary, and nobody else may have the keys of {node}"),
            recovery: "See that the shard has one primary, as its findings say; then retry the plan.",
        }]);
    }
    let places = q.want.places();
    let place = places.get(node);
    let is_alone = |shard: &PlannedShard| shard.wanted.members.as_slice() == [node.clone()];
    let leads = q.seen.report(node).is_some_and(Report::serves);
    let unwatched = q.single_shard().filter(|_| !q.want.layout.has_sentinels());
    Ok(vec![Step::RestartNode(RestartNode {
        spec_enables_aof: enables_aof(q.want.spec.settings()),
        node: node.clone(),
        run_id: restarts.nodes.get(node).cloned().unwrap_or_default(),
        how: restarts.how,
        host: place.map_or(node.host(), |place| place.machine()).to_owned(),
        zone: place.map(|place| place.zone.clone()).unwrap_or_default(),
        alone: leads && q.shards.iter().any(is_alone),
        to: restarts.to,
        settings: restarts.settings.clone(),
        demoted_in: unwatched.map(|shard| shard.wanted.id),
    })])
}
