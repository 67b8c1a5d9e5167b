//! The additional stages of a shard monitored by Sentinels.
//!
//! Sentinels start monitoring once the replicas are attached, and must have discovered the whole
//! deployment before anything else happens. A leaving Sentinel stops monitoring before the others
//! forget it, or it would announce itself again. All of them stop before a topology is dissolved,
//! or they would fail over during the teardown.
//!
//! The Sentinels decide which node is primary, so every change goes through one of them. They also
//! demote an old primary that returns, but late: Reeve fences it, and demotes it sooner where that is safe.

use std::collections::{BTreeMap, BTreeSet};

use super::blank_nodes::leave;
use super::primaries::pending_change;
use super::replicas::{self, final_waits};
use super::restarts::was_restarted;
use crate::model::spec::settings::PRIORITY;
use crate::model::{
    Address, FailoverMethod, FailoverMode, Layout, PrimaryChange, SentinelSpec, Spec,
};
use crate::observed::WatchedPrimary;
use crate::observed::announcements::mistaken_for;
use crate::observed::replicas::blank_replicas::{is_barred_for_sync, is_blank_replica};
use crate::observed::sentinels::abandoned_switchover::is_abandoned;
use crate::observed::sentinels::abandoned_switchover::stepped_down_for;
use crate::observed::sentinels::instructions::SEND_FOREIGN_AWAY;
use crate::observed::sentinels::is_listed_as_replica;
use crate::observed::sentinels::{Ghosts, SentinelGroup, promoted_stranger};
use crate::observed::single_shard::replaced_by_sentinels::continuing_successor;
use crate::observed::single_shard::{deposition, is_hand_over_stuck};
use crate::observed::{Report, Role};
use crate::planner::question::Goal;
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::Step;
use crate::steps::action::{Blocker, Readiness};
use crate::steps::await_choice::AwaitChoice;
use crate::steps::await_watch::AwaitWatch;
use crate::steps::follow::Follow;
use crate::steps::forget_ghosts::ForgetGhosts;
use crate::steps::reconnect_sentinels::ReconnectSentinels;
use crate::steps::set_temporary::SetTemporary;
use crate::steps::switch_over::{SwitchOver, pause_ms};
use crate::steps::take_back::TakeBack;
use crate::steps::unwatch::Unwatch;
use crate::steps::watch::Watch;

/// The successor's replica priority, and the temporary priority of replicas that would tie with it.
const FIRST: &str = "1";
const LATER: &str = "100";
/// The priority of a replica that Sentinels never promote.
const NEVER: &str = "0";

/// A node's temporary settings that steer the Sentinels' choice of the next primary: towards the
/// successor during a change of primary, and away from a replica that leaves or has no data yet.
#[must_use]
pub fn temporary(q: &Situation, node: &Address) -> BTreeMap<String, String> {
    if stays_barred(q, node) || awaits_first_copy(q, node) {
        return never_promoted();
    }
    let mut settings = BTreeMap::new();
    let Some((_, change)) = change(q).filter(|_| q.goal == Goal::Converge) else { return settings };
    // Sentinels rank by priority before offset. If the primary died now, they would promote a node
    // that has no data yet.
    let lacks_data =
        |r: &Report| r.loading || r.replication.sync_in_progress || r.never_synced_since_start();
    if !change.method.is_forced() && q.seen.report(&change.to).is_some_and(lacks_data) {
        return settings;
    }
    // Use the priority the node had before this plan changed it.
    let mut changed = q.seen.marks_on(node).filter_map(|mark| mark.what.setting());
    let original = changed.find(|setting| setting.name == PRIORITY).map(|s| &s.original);
    let own = original.or_else(|| q.seen.report(node)?.settings.get(PRIORITY)).map(String::as_str);
    if *node == change.to {
        // A successor that has come back from a restart with priority 0 is waited for.
        if own != Some(NEVER) || change.method.is_forced() {
            settings.insert(PRIORITY.to_owned(), FIRST.to_owned());
        }
    } else if *node != change.from && own == Some(FIRST) {
        settings.insert(PRIORITY.to_owned(), LATER.to_owned());
    }
    settings
}

fn never_promoted() -> BTreeMap<String, String> {
    [(PRIORITY.to_owned(), NEVER.to_owned())].into()
}

/// Whether [`bar_leavers`] has given a replica priority 0, and it still has to leave or be forgotten. If the primary
/// or a new member fails meanwhile, it gets its own priority back: it may be the only one that can
/// take over.
fn stays_barred(q: &Situation, node: &Address) -> bool {
    let primary = q.single_shard().and_then(|shard| shard.primary.as_ref());
    let is_barred = |report: &Report| {
        let is_forgotten = report.is_blank() && !is_listed_as_replica(node, q.seen);
        report.role == Role::Replica
            && report.settings.get(PRIORITY).is_some_and(|p| p == NEVER)
            && !is_forgotten
    };
    q.goal == Goal::Converge
        && spec(q).is_some()
        && !q.terms.kind.only_changes_primaries()
        && q.terms.leavers.contains_key(node)
        && q.seen.report(node).is_some_and(is_barred)
        && primary.is_some_and(|primary| q.is_primary(primary))
        && change(q).is_none()
        && new_members_have_data(q)
}

/// Whether a member has yet to get the data, so that Sentinels must not promote it. Once barred, it stays so until then,
/// even beyond the end of the plan. A cache is exempt: serving it empty is better than an outage.
fn awaits_first_copy(q: &Situation, node: &Address) -> bool {
    let (Some(watchers), Some(report)) = (watchers(q), q.seen.report(node)) else { return false };
    let primary = q.single_shard().and_then(|shard| shard.primary.as_ref());
    let leads = primary.and_then(|primary| q.seen.report(primary)).filter(|r| r.serves());
    let is_member = watchers.members.contains(node);
    // A node that has left waits for no copy.
    if !is_member && report.replication.follows_itself {
        return false;
    }
    let is_empty = report.keys == 0 && !report.replication.link_up;
    let lacks_data = is_empty || leads.is_some_and(|primary| is_blank_replica(report, primary));
    if is_barred_for_sync(node, q.seen) {
        // Without a primary to compare with, old files of its own are no reason to lift the bar.
        let may_be_old =
            leads.is_none_or(|primary| primary.loading) && report.never_synced_since_start();
        return is_empty || report.loading || (is_member && (lacks_data || may_be_old));
    }
    q.goal == Goal::Converge
        && !q.terms.kind.only_changes_primaries()
        && is_member
        && lacks_data
        && !report.loading
        && leads.is_some_and(|primary| primary.keys > 0 && !primary.is_cache())
        && watchers.watches(q.seen).next().is_some()
}

fn new_members_have_data(q: &Situation) -> bool {
    let has_data = |report: &Report| report.serves() || report.replication.link_up;
    let mut new = q.members().into_iter().filter(|node| q.terms.joining.contains(*node));
    new.all(|node| q.seen.report(node).is_some_and(has_data))
}

/// Keeps Sentinels from promoting the replicas that are ready to leave. They list such a node for
/// some seconds after it was emptied. If the primary failed then and they chose it, all other nodes
/// would copy its emptiness.
pub fn bar_leavers(q: &Situation) -> Steps {
    let watchers = answering(q).filter(|_| new_members_have_data(q));
    let Some(watchers) = watchers else { return Ok(vec![]) };
    let entries = || watchers.watches(q.seen).flat_map(|watch| &watch.replicas);
    let is_listed =
        |node: &Address| entries().any(|r| r.address_in(q.seen) == node && r.priority > 0);
    // Sentinels do not show a hidden replica, but may promote it.
    let is_eligible =
        |node: &Address, r: &Report| is_listed(node) || (r.is_hidden() && !r.has_priority_zero());
    let can_be_barred = |r: &Report| r.role == Role::Replica && r.settings.contains_key(PRIORITY);
    let is_ready = |step: &Step| matches!(step.action().check(q.seen), Ok(Readiness::Ready));
    let ready =
        leave(q)?.into_iter().filter(|step| matches!(step, Step::Leave(_)) && is_ready(step));
    let barred: BTreeSet<Address> = ready
        .flat_map(|step| step.action().nodes())
        .filter(|node| {
            q.seen.report(node).is_some_and(|r| can_be_barred(r) && is_eligible(node, r))
        })
        .collect();
    if barred.is_empty() {
        return Ok(vec![]);
    }
    let bar = |node: &Address| SetTemporary { node: node.clone(), settings: never_promoted() };
    let mut steps: Vec<Step> = barred.iter().map(bar).map(Step::SetTemporary).collect();
    steps.push(Step::AwaitWatch(AwaitWatch { barred, ..AwaitWatch::of(watchers) }));
    Ok(steps)
}

fn spec<'a>(q: &Situation<'a>) -> Option<&'a SentinelSpec> {
    match &q.want.spec {
        Spec::Sentinel(spec) => Some(spec),
        Spec::Cluster(_) | Spec::Replication(_) => None,
    }
}

fn watchers(q: &Situation) -> Option<SentinelGroup> {
    let (spec, shard) = (spec(q)?, q.single_shard()?);
    Some(SentinelGroup {
        name: spec.master_name.clone(),
        sentinels: q.want.layout.sentinels().to_vec(),
        members: shard.wanted.members.clone(),
        apart: q.terms.apart.iter().chain(q.terms.leavers.keys()).cloned().collect(),
    })
}

/// Like `watchers`, but without unreachable nodes, for changes that cannot wait for them.
fn answering(q: &Situation) -> Option<SentinelGroup> {
    let mut watchers = watchers(q)?;
    let answers = |node: &Address| q.seen.report(node).is_some();
    let gone = watchers.sentinels.iter().chain(&watchers.members).filter(|n| !answers(n));
    watchers.apart.extend(gone.cloned().collect::<Vec<_>>());
    watchers.sentinels.retain(answers);
    watchers.members.retain(answers);
    Some(watchers)
}

/// The change of primary that is still to be made.
fn change<'q, 'a>(q: &'q Situation<'a>) -> Option<(&'q PlannedShard<'a>, PrimaryChange)> {
    spec(q)?;
    let shard = q.single_shard()?;
    let change = pending_change(q, shard).filter(|change| !q.is_primary(&change.to))?;
    Some((shard, change))
}

/// Before a graceful change of primary, resets Sentinels that list a replica twice: they would make
/// the successor replicate from itself.
pub fn forget_doubles(q: &Situation) -> Steps {
    let is_graceful = change(q).is_some_and(|(_, change)| !change.method.is_forced());
    let Some(watchers) = answering(q).filter(|_| is_graceful) else { return Ok(vec![]) };
    let doubles = |sentinel: &Address| Ghosts {
        doubles: watchers.ghosts(sentinel, q.seen).doubles,
        ..Ghosts::default()
    };
    Ok(first_reset(&watchers, doubles).into_iter().collect())
}

pub fn switch_over(q: &Situation) -> Steps {
    let (Some(watchers), Some((shard, change))) = (watchers(q), change(q)) else {
        return Ok(vec![]);
    };
    let (from, to) = (change.from, change.to);
    let leader = match change.method {
        FailoverMethod::Graceful => watchers.best_to_lead(&to, q.seen),
        // There is no time to lose.
        FailoverMethod::Force | FailoverMethod::Takeover => {
            watchers.any_that_would_promote(&to, q.seen)
        }
    };
    let leader =
        leader.or_else(|| watchers.best_to_lead(&to, q.seen)).or(watchers.sentinels.first());
    let Some(sentinel) = leader.cloned() else { return Ok(vec![]) };
    let choice =
        AwaitChoice { sentinel: sentinel.clone(), to: to.clone(), watchers: watchers.clone() };
    let steps = [
        Step::AwaitChoice(choice),
        switch_over_step(q, shard, watchers, sentinel, (from, to), change.method),
    ];
    let undone = |step: &Step| !step.action().is_done(q.seen);
    Ok(steps.into_iter().find(undone).into_iter().collect())
}

fn switch_over_step(
    q: &Situation,
    shard: &PlannedShard,
    watchers: SentinelGroup,
    sentinel: Address,
    (from, to): (Address, Address),
    method: FailoverMethod,
) -> Step {
    let shortfalls = super::restarts::shortfalls(q, shard, &from, &to);
    let (shard, pause_ms) = (shard.wanted.id, pause_ms(watchers.down_after_ms(q.seen)));
    let foreign = watchers.of_another_deployment(q.seen).unwrap_or_default();
    let rivals = rivals(q, &from);
    Step::SwitchOver(SwitchOver {
        shard,
        sentinel,
        watchers,
        from,
        to,
        method,
        pause_ms,
        foreign,
        rivals,
        shortfalls,
    })
}

/// The replicas that silent Sentinels may have promoted in place of `primary`.
fn rivals(q: &Situation, primary: &Address) -> BTreeSet<Address> {
    watchers(q).map(|all| all.cut_off_candidates(primary, q.seen)).unwrap_or_default()
}

/// Resumes a switchover interrupted after the old primary stepped down, when no node accepts
/// writes. If the successor has failed, the old primary takes its role back.
pub fn resume_switch_over(q: &Situation) -> Steps {
    let (Some(shard), Some(watchers)) = (q.single_shard(), answering(q)) else {
        return Ok(vec![]);
    };
    let step = |from: &Address| {
        let mark = q.seen.marks_on(from).find_map(|m| m.what.deposed())?;
        let to = &mark.successor;
        if is_abandoned(from, q.seen) {
            let (node, successor, watchers) = (from.clone(), to.clone(), watchers.clone());
            return Some(Step::TakeBack(TakeBack { node, successor, watchers }));
        }
        // This step waits for a possible rival. That must hold up neither a forced failover, which asks for consent
        // instead, nor the end of a plan that gives way to one.
        let is_forced = change(q).is_some_and(|(_, change)| change.method.is_forced());
        if (is_forced || q.goal == Goal::WindDown) && !rivals(q, from).is_empty() {
            return None;
        }
        let leader =
            watchers.any_that_would_promote(to, q.seen).or(watchers.sentinels.first())?.clone();
        let (pair, graceful) = ((from.clone(), to.clone()), FailoverMethod::Graceful);
        let step = || switch_over_step(q, shard, watchers.clone(), leader, pair, graceful);
        (q.seen.has_yielded(from, to) && is_hand_over_stuck(from, q.seen)).then(step)
    };
    let marked: BTreeSet<&Address> = q.seen.marks.iter().map(|m| &m.node).collect();
    Ok(marked.into_iter().filter_map(step).collect())
}

/// Stops all monitoring of a topology being dissolved, so that no Sentinel fails it over.
pub fn unwatch_all(q: &Situation) -> Steps {
    if q.want.layout == Layout::Gone { unwatch(q) } else { Ok(vec![]) }
}

/// Makes leaving Sentinels stop monitoring. An unreachable one is skipped; if it returns still
/// monitoring, it counts as a stranger.
pub fn unwatch(q: &Situation) -> Steps {
    let of_spec = || spec(q).map(|spec| &spec.master_name);
    let Some(name) = q.terms.watched_as.as_ref().or_else(of_spec) else { return Ok(vec![]) };
    // No automatic failover remains afterwards, unless Reeve is configured to do it.
    let unwatched =
        q.terms.watched_as.is_some() && q.want.spec.failover().mode != FailoverMode::Auto;
    let answers = q.terms.unwatch.iter().filter(|s| q.seen.report(s).is_some());
    let last_watcher = q.terms.unwatch.iter().rfind(|s| q.seen.watch(s, name).is_some());
    let step = |sentinel: &Address| {
        let last = unwatched && last_watcher == Some(sentinel);
        let (sentinel, name) = (sentinel.clone(), name.clone());
        Step::Unwatch(Unwatch { sentinel, name, last })
    };
    Ok(answers.map(step).collect())
}

/// Blocks on nodes of other deployments, unexpected Sentinels, and duplicate Sentinel ids.
pub fn strangers(q: &Situation) -> Steps {
    let mut blockers = super::strangers::strangers(q).err().unwrap_or_default();
    if let Some(watchers) = watchers(q) {
        blockers.extend(strange_sentinels(q, &watchers));
        blockers.extend(same_id(q, &watchers));
    }
    if blockers.is_empty() { Ok(vec![]) } else { Err(blockers) }
}

/// Stops a graceful change of primary or a drill beside foreign Sentinels, which would follow it
/// with the nodes of their own deployment. A forced failover must stay possible, and needs
/// consent instead.
pub fn refuse_foreign(q: &Situation) -> Steps {
    let is_graceful = change(q).is_some_and(|(_, change)| !change.method.is_forced());
    let drill = q.terms.kind.drill().filter(|_| q.terms.primary_changes.is_empty());
    let is_due = is_graceful || drill.is_some_and(|drill| q.is_primary(&drill.primary));
    let Some(watchers) = watchers(q).filter(|_| is_due) else { return Ok(vec![]) };
    let Some(foreign) = watchers.of_another_deployment(q.seen) else { return Ok(vec![]) };
    // The topology's own Sentinels count as foreign once they name a primary outside of it.
    let are_own = foreign.iter().all(|sentinel| watchers.sentinels.contains(sentinel));
    if let Some(node) = promoted_stranger(&watchers.members, q.seen).filter(|_| are_own) {
        return Err(vec![Blocker {
            code: "stranger",
            node: Some(node.clone()),
            why: format!("the Sentinels have promoted {node}, which takes writes and is no member"),
            recovery: "Do not stop or empty it. Follow the finding `no_primary`, then ask for your change again.",
        }]);
    }
    let why = watchers.describe_foreign(&foreign);
    Err(vec![Blocker { code: "stranger_sentinel", node: None, why, recovery: SEND_FOREIGN_AWAY }])
}

fn strange_sentinels(q: &Situation, watchers: &SentinelGroup) -> Vec<Blocker> {
    let (mut blockers, mut told) = (Vec::new(), BTreeSet::new());
    for sentinel in &watchers.sentinels {
        for (id, address) in watchers.strangers(sentinel, q.seen) {
            if q.terms.unwatch.contains(&address) || !told.insert(id) {
                continue;
            }
            blockers.push(Blocker {
                code: "stranger_sentinel",
                node: Some(sentinel.clone()),
                why: format!(
                    "{sentinel} knows the Sentinel {address}, which is none of this topology and takes part in it"
                ),
                recovery: "If it names another primary (SENTINEL GET-MASTER-ADDR-BY-NAME), two deployments share one master name, and the next failover wipes one of them. If it is to go, send it SENTINEL REMOVE with the master_name, and the others forget it by a repair ten seconds later. If it is to stay, add it (accept_drift, or PUT with it among the sentinels). Afterwards, ask again for any change that this has stopped.",
            });
        }
    }
    blockers
}

fn same_id(q: &Situation, watchers: &SentinelGroup) -> Option<Blocker> {
    let (sentinel, twin) = watchers.with_same_id(q.seen)?;
    Some(Blocker {
        code: "sentinel_id_twice",
        node: Some(sentinel.clone()),
        why: format!("{sentinel} and {twin} have the same id"),
        recovery: "Stop one of them, take the line `sentinel myid` out of its sentinel.conf, and start it again. Then retry the plan.",
    })
}

/// Attaches replicas, and blocks on one that would get its primary demoted.
pub fn join(q: &Situation) -> Steps {
    match must_not_follow(q).first() {
        None => Ok(with_lost_watches(q, attach(q))),
        Some(node) => Err(vec![Blocker {
            code: "wrong_role",
            node: Some((*node).clone()),
            why: format!(
                "{node} announces the address of its primary, which the Sentinels would then tell to follow itself"
            ),
            recovery: "Correct its `replica-announce-ip` or `replica-announce-port`, then retry the plan.",
        }]),
    }
}

/// A replica's sync may never finish. So if only waits remain, this also restores monitoring on any Sentinel that has
/// lost it. Sentinels of a new deployment wait, so that they find all replicas at once.
fn with_lost_watches(q: &Situation, mut steps: Vec<Step>) -> Vec<Step> {
    let left = || steps.iter().map(Step::action).filter(|action| !action.is_done(q.seen));
    let only_waits = left().next().is_some() && left().all(|action| action.only_waits());
    let is_watched = watchers(q).is_some_and(|group| group.watches(q.seen).next().is_some());
    if only_waits && is_watched {
        let is_ready = |step: &Step| {
            matches!(step, Step::Watch(_)) && step.action().check(q.seen) == Ok(Readiness::Ready)
        };
        steps.extend(watch(q).unwrap_or_default().into_iter().filter(is_ready));
    }
    steps
}

/// Like `join`, but skips the nodes that it would wait for or block on. Used after a change of primary.
pub fn join_answering(q: &Situation) -> Steps {
    if leaves_outage_alone(q) {
        return Ok(vec![]);
    }
    let (mut steps, skipped) = (attach(q), must_not_follow(q));
    let takes_part = |node: &Address| q.seen.report(node).is_some() && !skipped.contains(&node);
    steps.retain(|step| step.action().nodes().iter().all(takes_part));
    Ok(steps)
}

/// Whether no primary answers and the plan promotes none, as one that only records logins. Nothing is worth waiting for
/// then.
fn leaves_outage_alone(q: &Situation) -> bool {
    let primary = q.single_shard().and_then(|shard| shard.primary.as_ref());
    q.terms.primary_changes.is_empty() && primary.is_none_or(|node| q.seen.report(node).is_none())
}

/// Demotes the former primaries whose history the Sentinels' choice continues.
pub fn demote_replaced(q: &Situation) -> Steps {
    let step = |node: &Address| {
        let primary = continuing_successor(node, q.seen)?.clone();
        Some(Step::Follow(Follow { node: node.clone(), primary }))
    };
    Ok(q.shards.iter().flat_map(PlannedShard::members_and_leavers).filter_map(step).collect())
}

/// Leaves it to the Sentinels to demote old primaries that they know.
fn attach(q: &Situation) -> Vec<Step> {
    let mut steps = replicas::follow_primaries(q);
    let waits = |node: &Address| is_left_to_sentinels(q, node) || awaits_naming(q, node);
    steps.retain(|step| !step.action().nodes().iter().any(waits));
    steps.extend(final_waits(q));
    steps
}

/// The members that announce the primary's address, and do not follow it yet. A deposed primary is demoted all the same,
/// since it would go on taking writes.
fn must_not_follow<'a>(q: &Situation<'a>) -> Vec<&'a Address> {
    let Some(shard) = q.single_shard() else { return vec![] };
    let Some(primary) = &shard.primary else { return vec![] };
    let mut nodes = mistaken_for(primary, q.seen);
    nodes.retain(|node| {
        shard.wanted.members.contains(node)
            && !q.seen.follows(node, primary)
            && !q.is_deposed_primary(node)
    });
    nodes
}

/// Whether a primary has stepped down, and the Sentinels still name it. Until then it keeps its data out of reach.
fn awaits_naming(q: &Situation, node: &Address) -> bool {
    let names_it = |watch: &WatchedPrimary| {
        watch.primary_in(q.seen) == Some(node) && watch.failover.as_deref() != Some("reconf_slaves")
    };
    q.seen.follows_itself(node)
        && stepped_down_for(node, q.seen).is_some()
        && q.seen.watches().any(WatchedPrimary::fails_over)
        && q.seen.watches().all(names_it)
}

fn is_left_to_sentinels(q: &Situation, node: &Address) -> bool {
    let Some(watchers) = watchers(q) else { return false };
    let known = |s: &Address| {
        let watch = q.seen.watch(s, &watchers.name);
        watch.is_some_and(|w| w.replicas.iter().any(|r| r.address_in(q.seen) == node))
    };
    q.is_primary(node) && deposition(node, q.seen).is_none() && watchers.sentinels.iter().any(known)
}

pub fn watch(q: &Situation) -> Steps {
    let (Some(spec), Some(watchers), Some(shard)) = (spec(q), watchers(q), q.single_shard()) else {
        return Ok(vec![]);
    };
    let Some(primary) = &shard.primary else { return Ok(vec![]) };
    let members = || shard.wanted.members.iter().chain(&watchers.apart);
    let step = |sentinel: &Address| {
        let now = q.seen.watch(sentinel, &watchers.name);
        let step = Watch {
            sentinel: sentinel.clone(),
            name: watchers.name.clone(),
            primary: primary.clone(),
            members: members().cloned().collect(),
            quorum: spec.effective_quorum(),
            options: spec.options(),
            login: spec.credentials.admin.is_some(),
            anew: now.is_some_and(|now| now.is_misled(primary, q.seen)),
            locked_out: false,
        };
        let locked_out = now.is_some_and(|now| step.is_locked_out(now, q.seen));
        Step::Watch(Watch { locked_out, ..step })
    };
    let mut steps: Vec<Step> = watchers.sentinels.iter().map(step).collect();
    // All Sentinels have to know the deployment before a node leaves or takes over. They have to forget a node
    // that left before one of them makes it a replica again.
    let is_pending = |step: &Step| !step.action().is_done(q.seen);
    let changes = change(q).is_some() || leave(q)?.iter().any(is_pending);
    // Removing a dead Sentinel loses no vote, and the others may lack a majority until they forget
    // it.
    if changes || q.terms.unwatch.iter().any(|sentinel| q.seen.report(sentinel).is_some()) {
        let known = SentinelGroup {
            apart: watchers.apart.iter().chain(&q.terms.unwatch).cloned().collect(),
            ..watchers
        };
        let reset = regain_majority(q, &known);
        let wait = AwaitWatch { early: true, allows_ghosts: true, ..AwaitWatch::of(known) };
        steps.push(reset.unwrap_or(Step::AwaitWatch(wait)));
    }
    Ok(steps)
}

/// Has the Sentinels try their login again at the replicas that a repair has found to refuse it, and at those that refuse
/// it after a restart by this plan. Such a node may have got its password only after the Sentinels had connected.
pub fn reconnect(q: &Situation) -> Steps {
    let mut replicas = watchers(q).map(|group| group.refusing_members(q.seen)).unwrap_or_default();
    replicas.retain(|node| was_restarted(q, node));
    replicas.extend(q.terms.refusing_replicas.difference(&q.terms.apart).cloned());
    Ok(replicas
        .into_iter()
        .map(|replica| Step::ReconnectSentinels(ReconnectSentinels { replica }))
        .collect())
}

/// Resets a Sentinel that has no majority while it counts Sentinels that are gone. Waiting would not help it.
fn regain_majority(q: &Situation, watchers: &SentinelGroup) -> Option<Step> {
    first_reset(watchers, |sentinel| {
        let watch = q.seen.watch(sentinel, &watchers.name);
        let is_outvoted = watch.is_some_and(|watch| watch.no_quorum.is_some());
        let gone = is_outvoted.then(|| watchers.ghosts(sentinel, q.seen).sentinels);
        Ghosts { sentinels: gone.unwrap_or_default(), ..Ghosts::default() }
    })
}

/// Resets the first Sentinel that has ghosts. One at a time, since a reset makes it forget all
/// replicas and Sentinels.
fn first_reset(watchers: &SentinelGroup, ghosts_of: impl Fn(&Address) -> Ghosts) -> Option<Step> {
    let mut all = watchers.sentinels.iter().map(|sentinel| (sentinel.clone(), ghosts_of(sentinel)));
    let (sentinel, ghosts) = all.find(|(_, ghosts)| !ghosts.is_empty())?;
    Some(Step::ForgetGhosts(ForgetGhosts { sentinel, watchers: watchers.clone(), ghosts }))
}

/// Sentinels forget nodes that are gone.
pub fn forget_ghosts(q: &Situation) -> Steps {
    let Some(watchers) = watchers(q) else { return Ok(vec![]) };
    // The leavers have left by now, so they may be forgotten too.
    let watchers = SentinelGroup { apart: q.terms.apart.clone(), ..watchers };
    Ok(first_reset(&watchers, |sentinel| watchers.ghosts(sentinel, q.seen)).into_iter().collect())
}

/// Has the Sentinels forget the members at whose addresses foreign nodes answer. They would make those their replicas, and
/// so overwrite them, some ten seconds later.
pub fn forget_foreign_nodes(q: &Situation) -> Steps {
    let Some(watchers) = answering(q) else { return Ok(vec![]) };
    let listed = |sentinel: &Address| {
        // After a reset, a Sentinel learns of replicas only from a primary that answers.
        let is_led =
            |watch: &&WatchedPrimary| watch.primary_in(q.seen).is_some_and(|it| q.is_primary(it));
        let watch = q.seen.watch(sentinel, &watchers.name).filter(is_led);
        let replicas = watch.into_iter().flat_map(|watch| &watch.replicas);
        let replicas = replicas.map(|replica| replica.address_in(q.seen));
        let foreign = replicas.filter(|node| q.seen.sighting(node).is_foreign());
        Ghosts { replicas: foreign.cloned().collect(), ..Ghosts::default() }
    };
    Ok(first_reset(&watchers, listed).into_iter().collect())
}

/// Has the Sentinels forget the nodes that a plan emptied before it was stopped. Otherwise they would make them replicas
/// again within seconds, and might promote one that is no member. This never holds up an emergency: it is left out
/// unless all nodes answer and the Sentinels are calm.
pub fn forget_emptied_leavers(q: &Situation) -> Steps {
    let is_calm = |watchers: &SentinelGroup| {
        let mut nodes = watchers.members.iter().chain(q.terms.leavers.keys());
        nodes.all(|node| q.seen.report(node).is_some())
            && watchers.members.iter().filter(|node| q.is_primary(node)).count() == 1
            && watchers.are_all_calm(q.seen)
    };
    let Some(watchers) = watchers(q).filter(is_calm) else { return Ok(vec![]) };
    let watchers = SentinelGroup { apart: q.terms.apart.clone(), ..watchers };
    let is_emptied_leaver = |node: &Address| {
        q.terms.leavers.contains_key(node) && q.seen.report(node).is_some_and(Report::is_blank)
    };
    let emptied = |sentinel: &Address| {
        let mut replicas = watchers.ghosts(sentinel, q.seen).replicas;
        replicas.retain(is_emptied_leaver);
        Ghosts { replicas, ..Ghosts::default() }
    };
    Ok(first_reset(&watchers, emptied).into_iter().collect())
}

/// Defers disconnecting a former primary's clients while a Sentinel still reports it as primary:
/// they would ask that Sentinel and come straight back. [`settle`] waits until none does.
#[must_use]
pub fn without_early_disconnects(q: &Situation, mut steps: Vec<Step>) -> Vec<Step> {
    let Some(watchers) = watchers(q) else { return steps };
    let is_named = |node: &Address| {
        watchers.watches(q.seen).any(|watch| watch.primary_in(q.seen) == Some(node))
    };
    steps.retain(
        |step| !matches!(step, Step::RewriteConfig(s) if s.drops_clients && is_named(&s.node)),
    );
    steps
}

/// The final wait. If too many Sentinels are dead, only restarts insist on a quorum: no plan can
/// bring it back, and `sentinels_lack_quorum` reports it.
pub fn settle(q: &Situation) -> Steps {
    let mut steps = final_waits(q);
    let watchers = watchers(q).map(|w| SentinelGroup { apart: q.terms.apart.clone(), ..w });
    let needed = spec(q).map_or(0, |spec| spec.votes_needed(spec.sentinels.len()));
    let without_quorum =
        q.want.layout.sentinels().len() < needed && q.terms.kind.restarts().is_none();
    let wait = |watchers| AwaitWatch { without_quorum, ..AwaitWatch::of(watchers) };
    steps.extend(watchers.map(wait).map(Step::AwaitWatch));
    Ok(steps)
}

/// Waits for the reachable Sentinels, unless they are too few to agree on a failover. A forced failover does not wait for
/// Sentinels that cannot agree either: that may be why it was needed, and it does not mend that.
pub fn settle_answering(q: &Situation) -> Steps {
    if leaves_outage_alone(q) {
        return Ok(vec![]);
    }
    let are_enough = |some: &SentinelGroup| {
        // The majority is counted over all Sentinels they know, including dead ones.
        let known = some.watches(q.seen).map(|watch| watch.sentinels.len() + 1).max().unwrap_or(0);
        spec(q).is_some_and(|spec| {
            some.sentinels.len() >= spec.votes_needed(known.max(spec.sentinels.len()))
        })
    };
    let is_forced = q.terms.primary_changes.values().any(|change| change.method.is_forced());
    let may_agree = |some: &SentinelGroup| !(is_forced && some.have_lost_touch(q.seen));
    // A plan that only changes primaries never starts monitoring, so it would wait forever for a
    // Sentinel that is not monitoring, as it would for a replica that it has left detached.
    let watching = |mut group: SentinelGroup| {
        let watches = |sentinel: &Address| q.seen.watch(sentinel, &group.name).is_some();
        let (watching, idle): (Vec<_>, Vec<_>) = group.sentinels.into_iter().partition(watches);
        let detached = must_not_follow(q);
        group.members.retain(|node| !detached.contains(&node));
        group.apart.extend(idle.into_iter().chain(detached.into_iter().cloned()));
        SentinelGroup { sentinels: watching, ..group }
    };
    let wait =
        |watchers| Step::AwaitWatch(AwaitWatch { allows_ghosts: true, ..AwaitWatch::of(watchers) });
    Ok(answering(q)
        .map(watching)
        .filter(are_enough)
        .filter(may_agree)
        .map(wait)
        .into_iter()
        .collect())
}
