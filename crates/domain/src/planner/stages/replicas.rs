//! Introduces cluster nodes to each other and attaches replicas. In a live deployment a full sync
//! costs a fork and a transfer of all data, so full syncs run one at a time.

use std::collections::{BTreeMap, BTreeSet};

use super::restarts::is_to_restart;
use super::rival_claims::lost_claims;
use super::slots::moves;
use crate::losses::detached_replica::awaits_attaching;
use crate::losses::emptied_primary::has_kept_keys;
use crate::losses::foreign_primary::endangered_replicas;
use crate::model::PlanKind;
use crate::model::{Address, Leaver};
use crate::observed::Report;
use crate::observed::cluster::{is_alone_with_more, is_cluster_of_its_own, lent};
use crate::observed::{ClusterView, Mark, MarkKind, Role};
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::HoldBack;
use crate::steps::Step;
use crate::steps::action::{Action, Readiness};
use crate::steps::await_agreement::AwaitAgreement;
use crate::steps::await_sync::AwaitSync;
use crate::steps::follow::Follow;
use crate::steps::meet::Meet;
use crate::steps::replicate::{Replicate, seeks_old_address};

/// Introduces nodes, and attaches each replica as soon as possible. No node leaves, is promoted or
/// starts serving before the replicas are in sync.
pub fn join(q: &Situation) -> Steps {
    let mut steps = introductions(q);
    steps.extend(follow_primaries(q));
    steps.extend(await_majority(q));
    // While members or slots change, the views of a cluster differ all the time.
    if !q.is_cluster() || (!q.removes_or_fails_over() && moves(q).is_empty()) {
        steps.extend(final_waits(q));
    }
    Ok(steps)
}

/// Many new nodes may outnumber the old ones before they have heard who serves which slots. No primary has a majority
/// then, and gets no replicas. Later stages must not take that for the end of the joining.
fn await_majority(q: &Situation) -> Vec<Step> {
    let mut steps = Vec::new();
    for shard in q.shards.iter().filter(|shard| q.is_cluster() && shard.primary.is_none()) {
        let Some(primary) = shard.state.primary.settled() else { continue };
        let joining = shard.wanted.members.iter().filter(|node| q.terms.joining.contains(*node));
        let wait = |node: &Address| AwaitSync { node: node.clone(), primary: primary.clone() };
        steps.extend(joining.filter(|node| *node != primary).map(wait).map(Step::AwaitSync));
    }
    steps
}

/// Like `join`, but skips unreachable nodes. Used after a change of primary.
pub fn join_answering(q: &Situation) -> Steps {
    let mut steps = join(q)?;
    steps.retain(|step| step.action().nodes().iter().all(|n| q.seen.report(n).is_some()));
    // A repair that only reattaches members may preempt another plan, and no failover can preempt
    // the repair, so it must not wait for a full sync.
    if q.terms.primary_changes.is_empty() {
        steps.retain(|step| !step.action().only_waits());
    }
    Ok(steps)
}

/// Holds a replica back, unless its sync has come first.
pub fn hold_back(q: &Situation) -> Steps {
    let PlanKind::HoldBack(node) = &q.terms.kind else { return Ok(vec![]) };
    let primary = q.single_shard().and_then(|shard| shard.primary.as_ref());
    let has_keys = primary.is_some_and(|primary| has_kept_keys(node, primary, q.seen));
    Ok(has_keys.then(|| Step::HoldBack(HoldBack { node: node.clone() })).into_iter().collect())
}

/// Parks the replicas that are about to sync from a foreign node. They can still be promoted.
pub fn park_endangered(q: &Situation) -> Steps {
    let replicas = q.single_shard().map(|shard| endangered_replicas(&shard.state.shard, q.seen));
    let park = |node: &Address| Step::HoldBack(HoldBack { node: node.clone() });
    Ok(replicas.into_iter().flatten().map(park).collect())
}

/// The final wait: until all cluster nodes agree, or all replicas are in sync.
pub fn settle(q: &Situation) -> Steps {
    Ok(final_waits(q))
}

fn introductions(q: &Situation) -> Vec<Step> {
    if !q.is_cluster() {
        return vec![];
    }
    // Leavers are introduced too, since they still have data to hand over, except one that was
    // forgotten while dead and has returned.
    let views = || q.want.layout.members().into_iter().filter_map(|m| q.seen.view(m));
    // If all members are new and know no slot owner, the leavers are the cluster.
    let are_all_new = views().all(|v| v.peers.values().all(|peer| peer.slots.is_empty()));
    let known = |leaver: &Leaver| {
        are_all_new || views().any(|view| view.peers.contains_key(&leaver.identity))
    };
    let leavers =
        q.reachable_cluster_leavers().filter(|(_, leaver)| known(leaver)).map(|(node, _)| node);
    let members = q.members();
    let all: Vec<&Address> = members.iter().copied().chain(leavers).collect();
    let ids: Vec<_> = all.iter().map(|node| q.seen.view(node).map(|view| &view.my_id)).collect();
    let mut last_strangers = BTreeMap::new();
    let meet = |(i, node): (usize, &&Address)| {
        // Skip a node that knows all later nodes: its step would be done already, and would list
        // hundreds of nodes in a large cluster.
        if let Some(view) = q.seen.view(node) {
            let is_stranger =
                |(id, at): (&Option<_>, &&Address)| !id.is_some_and(|id| view.finds(id, at));
            let find = || ids.iter().zip(&all).rposition(is_stranger);
            let last = *last_strangers.entry(view.peers.id()).or_insert_with(find);
            last.filter(|last| *last > i)?;
        }
        // A node learns its new IP only from an incoming MEET. No member precedes the first, so the second one meets it.
        let has_moved =
            |view: &ClusterView| ids[0].is_some_and(|id| view.knows(id) && !view.finds(id, all[0]));
        let first = (i == 1 && q.seen.view(node).is_some_and(has_moved)).then_some(&all[0]);
        let others: Vec<Address> = all[i + 1..].iter().chain(first).map(|a| (*a).clone()).collect();
        (!others.is_empty()).then(|| Step::Meet(Meet::new(node, others)))
    };
    let mut steps: Vec<Step> = members.iter().enumerate().filter_map(meet).collect();
    if all.len() == members.len() {
        steps.extend(left_alone(q, &members));
    }
    if steps.is_empty() && !q.terms.kind.is_forming() {
        return meet_forgotten(q, &members);
    }
    // Any introduction can make a lone member join, so the first one that runs asks for the consent of all.
    let is_ready = |step: &Step| step.action().check(q.seen) == Ok(Readiness::Ready);
    let is_open = |step: &Step| !step.action().is_done(q.seen);
    let first = steps.iter().position(is_ready).or_else(|| steps.iter().position(is_open));
    if let Some(Step::Meet(first)) = first.and_then(|first| steps.get_mut(first)) {
        first.discards = lone_holders(q);
        first.lost_claims = lost_claims(q);
    }
    steps
}

/// The members that may lose the only copy of keys by joining the cluster.
fn lone_holders(q: &Situation) -> Vec<Address> {
    let led = q.shards.iter().filter_map(|shard| Some((shard, shard.primary.as_ref()?)));
    let holders = led.flat_map(|(shard, primary)| {
        shard.wanted.members.iter().filter(move |node| {
            is_alone_with_more(node, primary, q.seen)
                || is_cluster_of_its_own(node, primary, q.seen)
        })
    });
    holders.cloned().collect()
}

/// `CLUSTER FORGET` is one-sided: the forgotten member still knows the others, so it is they who
/// have to meet it, whatever their order.
fn meet_forgotten(q: &Situation, members: &[&Address]) -> Vec<Step> {
    // Nodes that are only joining are still completing their handshakes.
    let has_part = |report: &Report| report.serves() || report.replication.primary.is_some();
    let established = members.iter().filter(|node| {
        !q.terms.joining.contains(**node) && q.seen.report(node).is_some_and(has_part)
    });
    let established: Vec<_> =
        established.filter_map(|node| Some((*node, q.seen.view(node)?))).collect();
    // Most nodes share one table, which is searched once.
    let mut missing_in = BTreeMap::new();
    let mut steps = Vec::new();
    for (node, view) in &established {
        let others: &Vec<Address> = missing_in.entry(view.peers.id()).or_insert_with(|| {
            let unknown = established.iter().filter(|(_, other)| !view.knows(&other.my_id));
            unknown.map(|(other, _)| (*other).clone()).collect()
        });
        if !others.is_empty() && !view.shaking_hands() {
            steps.push(Step::Meet(Meet::new(node, others.clone())));
        }
    }
    steps
}

/// The last member sends no `MEET`: all others meet it. If it stalls before completing its side of
/// the handshakes, it drops them, and knows no node although all know it. Gossip never repairs
/// that.
fn left_alone(q: &Situation, members: &[&Address]) -> Option<Step> {
    let (node, others) = members.split_last()?;
    let view = q.seen.view(node).filter(|view| view.peers.len() == 1)?;
    let knows_it = |other: &&&Address| q.seen.view(other).is_some_and(|v| v.knows(&view.my_id));
    let other = others.iter().find(knows_it)?;
    Some(Step::Meet(Meet::new(node, vec![(*other).clone()])))
}

/// Makes all other members of each shard replicate from its primary.
#[must_use]
pub fn follow_primaries(q: &Situation) -> Vec<Step> {
    let mut copying = FullCopies::seen(q);
    let mut steps = Vec::new();
    // A node that was cut off from an election may still serve slots, and gives those away first.
    let gives_slots = |node: &Address| moves(q).iter().any(|step| step.from.address == *node);
    let led = q.shards.iter().filter_map(|shard| Some((shard.wanted, shard.primary.as_ref()?)));
    let lent = match q.is_cluster() && !q.terms.kind.is_forming() {
        true => lent(&led.collect::<Vec<_>>(), q.seen),
        false => BTreeSet::new(),
    };
    let is_due =
        |node: &&Address| !gives_slots(node) && !lent.contains(*node) && !q.leaves_alone(node);
    for shard in &q.shards {
        let Some(primary) = &shard.primary else { continue };
        // Until the plan that removes it resumes, a deposed leaver must neither accept writes nor fall behind.
        let is_left_detached = |node: &&Address| {
            let is_emptied = || q.seen.report(node).is_some_and(Report::is_blank);
            q.terms.kind.only_changes_primaries()
                && q.terms.leavers.contains_key(node)
                && (q.is_deposed_primary(node)
                    || (awaits_attaching(node, primary, q.seen) && !is_emptied()))
        };
        let leavers = shard.members_and_leavers().iter().filter(is_left_detached);
        let replicas = shard.wanted.members.iter().chain(leavers);
        let replicas = replicas.filter(|m| *m != primary).filter(is_due);
        for node in replicas {
            let step = follow(q, node, primary);
            let done = step.action().is_done(q.seen);
            // A node that shares the replication history needs only a partial resync. A former or
            // rival primary cannot wait its turn, since it accepts writes until it is demoted.
            let is_rival = matches!(&step, Step::Follow(s) if s.ends_rival(q.seen));
            if q.terms.kind.is_forming()
                || q.is_deposed_primary(node)
                || is_rival
                || done
                || !q.policy.awaits_full_copies
                || shares_history(q, node, primary)
                || copying.try_start(q, node, primary)
            {
                steps.push(step);
            }
            if q.is_cluster() && !q.terms.kind.is_forming() && awaits_data(q, shard, primary) {
                let (node, primary) = (node.clone(), primary.clone());
                steps.push(Step::AwaitSync(AwaitSync { node, primary }));
            }
        }
    }
    steps
}

fn follow(q: &Situation, node: &Address, primary: &Address) -> Step {
    let (node, primary) = (node.clone(), primary.clone());
    if q.is_cluster() {
        let step = Replicate { node, primary, tells: vec![] };
        return Step::Replicate(Replicate { tells: to_be_told(q, &step), ..step });
    }
    Step::Follow(Follow { node, primary })
}

/// The members to notify at once that a node became a replica. Leavers are excluded: one that is
/// reset during the handshake would join as a new node. A forming cluster gossips fast enough.
fn to_be_told(q: &Situation, step: &Replicate) -> Vec<Address> {
    let announces = q.seen.report(&step.node).is_none_or(|r| r.capabilities().announces_role);
    if q.terms.kind.is_forming() || announces || step.is_done(q.seen) {
        return vec![];
    }
    let others = q.members().into_iter().filter(|member| **member != step.node);
    others.filter(|member| q.seen.view(member).is_some()).cloned().collect()
}

/// Whether later stages need this shard's replicas in sync. If slots move to a primary that already
/// serves, the move itself waits for its replicas.
fn awaits_data(q: &Situation, shard: &PlannedShard, primary: &Address) -> bool {
    let gets_slots = moves(q).iter().any(|step| step.to.address == *primary);
    if gets_slots && shard.serves(q) {
        let leaves = q.terms.leavers.values().any(|leaver| leaver.shard == shard.wanted.id);
        return leaves || q.terms.primary_changes.contains_key(&shard.wanted.id);
    }
    q.removes_or_fails_over() || gets_slots
}

fn shares_history(q: &Situation, node: &Address, primary: &Address) -> bool {
    let (Some(own), Some(theirs)) = (q.seen.report(node), q.seen.report(primary)) else {
        return false;
    };
    own.role == Role::Replica && theirs.shares(&own.replication.replid)
}

#[must_use]
pub fn final_waits(q: &Situation) -> Vec<Step> {
    if q.is_cluster() {
        let members = q.members();
        return if members.is_empty() { vec![] } else { vec![agreement(q, &members)] };
    }
    let Some(shard) = q.single_shard() else { return vec![] };
    // If no member is primary, wait for the old primary's replicas.
    let led = || shard.state.incumbent.as_ref().map(|incumbent| &incumbent.node);
    let primary = shard.primary.as_ref().or_else(led).or(shard.wanted.members.first());
    let Some(primary) = primary else { return vec![] };
    let replicas = shard.wanted.members.iter().filter(|m| !q.terms.cut_off.contains(*m));
    let replicas = replicas.filter(|m| *m != primary && !is_to_restart(q, m) && !q.leaves_alone(m));
    let step = |node: &Address| AwaitSync { node: node.clone(), primary: primary.clone() };
    replicas.map(|node| Step::AwaitSync(step(node))).collect()
}

fn agreement(q: &Situation, members: &[&Address]) -> Step {
    // A node that an earlier plan had begun to take out is left for a repair: this plan would wait for it in vain.
    let is_left_over = |mark: &&Mark| {
        let id = q.seen.view(&mark.node).map(|view| &view.my_id);
        let is_due =
            q.terms.leavers.contains_key(&mark.node) || q.terms.resets.contains_key(&mark.node);
        id.is_some() && id == mark.what.identity() && !is_due
    };
    let left_over = q.seen.marks.iter().filter(is_left_over).map(|mark| &mark.node);
    let apart = q.terms.apart.iter().chain(left_over);
    // Do not wait for a disconnected replica that restarts next, unless a recent failover explains the missing link.
    let needs_restart = |node: &&Address| {
        q.seen.report(node).is_some_and(|r| r.role == Role::Replica && !r.replication.link_up)
            && is_to_restart(q, node)
            && q.seen.marks.iter().all(|mark| mark.what.hold().is_none())
    };
    let (stuck, members): (Vec<&Address>, Vec<&Address>) =
        members.iter().copied().partition(needs_restart);
    let apart = apart.filter(|node| !members.contains(node)).chain(stuck).cloned().collect();
    let members = members.into_iter().cloned().collect();
    let spares = q.spares().into_iter().cloned().collect();
    Step::AwaitAgreement(AwaitAgreement { members, apart, spares })
}

/// Whether a replica has had no link for a while, and its primary is preparing a copy for nobody.
fn cannot_connect(q: &Situation, node: &Address, primary: &Address) -> bool {
    /// A replica tries to connect once a second.
    const CONNECTS_WITHIN_SECONDS: u64 = 10;
    let Some((own, theirs)) = q.seen.report(node).zip(q.seen.report(primary)) else { return false };
    let is_newly_attached = q.terms.joining.contains(node)
        || q.seen.marks_on(node).any(|mark| mark.what == MarkKind::Unwritten);
    // One that has not connected since its start reports no downtime.
    let seconds = own.replication.link_down_seconds.unwrap_or(own.uptime_seconds);
    !is_newly_attached
        && seconds > CONNECTS_WITHIN_SECONDS
        && theirs.replication.replicas.iter().all(|other| other.state == "online")
}

/// Full syncs in progress: at most one per primary and per machine.
struct FullCopies<'a> {
    primaries: BTreeSet<Address>,
    machines: BTreeSet<&'a str>,
    machine_of: BTreeMap<&'a Address, &'a str>,
}

impl<'a> FullCopies<'a> {
    fn seen(q: &Situation<'a>) -> Self {
        let places = q.want.places();
        let machine_of = places.into_iter().map(|(a, place)| (a, place.machine())).collect();
        let mut copies = Self { primaries: BTreeSet::new(), machines: BTreeSet::new(), machine_of };
        for (node, report) in q.seen.reports() {
            if report.role == Role::Replica && report.replication.sync_in_progress {
                copies.note(node, report.replication.primary.as_ref());
            }
        }
        // A member that already points at its primary is about to sync. Do not count one that
        // follows a dead node, cannot connect, or is cut off and being replaced: it would forever
        // block the sync that fixes this.
        for shard in &q.shards {
            let Some(primary) = &shard.primary else { continue };
            let is_about_to_copy = |node: &&Address| {
                let report = q.seen.report(node).filter(|report| !report.replication.link_up);
                report.is_some_and(|report| {
                    q.seen.is_followed(primary, report)
                        && !seeks_old_address(report, primary, q.seen)
                        && !cannot_connect(q, node, primary)
                })
            };
            for node in shard.wanted.members.iter().filter(is_about_to_copy) {
                copies.note(node, Some(primary));
            }
        }
        copies
    }

    fn note(&mut self, node: &Address, primary: Option<&Address>) {
        self.primaries.extend(primary.cloned());
        self.machines.extend(self.machine_of.get(node));
        self.machines.extend(primary.and_then(|p| self.machine_of.get(p)));
    }

    /// Whether another full sync may start; if so, records it.
    fn try_start(&mut self, q: &Situation, node: &Address, primary: &Address) -> bool {
        let machine = |a: &Address| self.machine_of.get(a).copied();
        let busy = self.primaries.contains(primary)
            || [node, primary].into_iter().filter_map(machine).any(|m| self.machines.contains(m));
        if !busy && q.seen.report(node).is_some() {
            self.note(node, Some(primary));
        }
        !busy
    }
}
