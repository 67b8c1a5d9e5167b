//! Which marks can be deleted: what they record is gone from the nodes, and nothing needs them.

use super::drills;
use super::restarts::is_due;
use super::settings::TemporarySettings;
use super::slots::moves;
use super::users;
use crate::model::Layout;
use crate::model::PlanKind;
use crate::model::terms::Copying;
use crate::model::{Address, ClusterNodeId, Mode};
use crate::observed::cluster::{identity_at, is_heard, slots_of};
use crate::observed::leavers::has_left;
use crate::observed::ledger::key_counts::are_any_missing;
use crate::observed::single_shard::absent_leavers::needs_no_watching;
use crate::observed::single_shard::{deposition, never_stepped_down, was_promoted_again};
use crate::observed::{ClusterView, DeposedMark, Mark, MarkKind, OpenSlotsMark, Report, Role};
use crate::planner::question::Goal;
use crate::planner::situation::{PlannedShard, Situation};
use crate::steps::move_slots::{MoveSlots, unconfirmed_arrivals};

#[must_use]
pub fn settled_marks(q: &Situation, needed: &TemporarySettings) -> Vec<Mark> {
    let latest = q.seen.reports().map(|(_, report)| report.observed_at).max();
    let passed = |time| latest.is_some_and(|latest| latest >= time);
    let settled = |mark: &&Mark| {
        let (node, report) = (&mark.node, q.seen.report(&mark.node));
        match &mark.what {
            // Only the step that lifts this fence ends it. A restart does not.
            MarkKind::Setting(s) if s.cut_over.is_some() => false,
            MarkKind::Setting(s) => {
                let now = report.and_then(|r| r.settings.get(&s.name));
                // Sentinels make a node rewrite its config file, temporary value included. Until
                // Reeve rewrites the file, a restart brings that value back.
                let may_come_back = q.want.spec.mode() == Mode::Sentinel
                    && q.seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten);
                let is_needed = needed.for_node(node).contains_key(&s.name);
                !is_needed && now == Some(&s.original) && !may_come_back
            }
            // A node cannot show whether its config file is up to date: the step that writes it clears this.
            MarkKind::Unwritten => false,
            MarkKind::Paused(paused) => passed(paused.until),
            MarkKind::Hold(hold) => passed(hold.until),
            MarkKind::Deposed(deposed) => deposed_settled(q, node, deposed),
            MarkKind::Emptied(emptied) => report.is_some_and(|r| {
                // A shard that is back to its old key count was refilled. With open slots, the
                // count may include other shards' keys.
                let filled = !are_any_missing(emptied.keys, r.keys)
                    && r.cluster.as_ref().is_none_or(|view| view.open.is_empty())
                    && !may_have_older_copy(q, node, &r.replication.replid);
                let is_attached =
                    r.role != Role::Primary && !(emptied.retired && r.replication.follows_itself);
                r.run_id != emptied.run_id || is_attached || filled
            }),
            MarkKind::Identity(was) if q.is_cluster() => identity_settled(q, node, &was.id),
            MarkKind::Identity(was) => {
                let stays = q.want.layout.members().contains(node)
                    && !q.terms.resets.contains_key(node)
                    && !q.terms.leavers.contains_key(node);
                // A node removed while dead may come back empty and accept writes.
                let was_dead = was.id.is_unknown();
                // Unless it was only briefly unreachable, and this plan emptied it after all.
                let shard = q.terms.leavers.get(node).map(|leaver| leaver.shard);
                let has_left_in_order =
                    q.shards.iter().any(|planned| Some(planned.wanted.id) == shard)
                        && q.seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten);
                let over = |r: &Report| match was_dead && !has_left_in_order {
                    true => needs_no_watching(node, q.seen),
                    false => r.is_blank() || (is_of_leaver(q, mark) && has_left(r, &was.id)),
                };
                report.is_some_and(over) || (q.goal == Goal::Converge && stays)
            }
            MarkKind::OpenSlots(open) if open.copied => copies_settled(q, node, open),
            MarkKind::OpenSlots(open) => {
                open_slots_settled(q, node, open)
                    && unconfirmed_arrivals(q.seen).all(|(other, _)| other != *mark)
            }
            MarkKind::CertificatesLoaded(loaded) => {
                let change = q.terms.kind.certificates().filter(|_| q.goal == Goal::Converge);
                change.is_none_or(|change| change.asked_at != loaded.asked_at)
            }
            // The next plan requests the restart again.
            MarkKind::RestartDue(due) => {
                let restarts = q.terms.kind.restarts().filter(|_| q.goal == Goal::Converge);
                let wanted = restarts.is_some_and(|all| all.nodes.get(node) == Some(&due.run_id))
                    || drills::awaits_end(q, node, &due.run_id);
                !wanted || report.is_some_and(|r| r.run_id != due.run_id)
            }
            MarkKind::User(given) => users::is_gone(q, node, &given.user),
            // Normally cleared by `RestoreLogin`, or by `WatchLogins` if no client needed the
            // login.
            MarkKind::LoginEnded(_) => {
                let mut all = q.want.spec.nodes().iter().chain(q.want.spec.sentinels());
                !all.any(|one| one.address == *node)
            }
            MarkKind::Reconnected => {
                let is_due =
                    q.terms.refusing_replicas.contains(node) || q.terms.kind.restarts().is_some();
                q.goal != Goal::Converge || !is_due
            }
            MarkKind::Restored(done)
                if q.terms.kind.restore().is_some_and(|term| term.asked_at != done.asked_at) =>
            {
                true
            }
            MarkKind::ExpiriesHeld => {
                q.want.layout == Layout::Gone
                    || q.want.spec.nodes().iter().all(|one| one.address != *node)
            }
            // The steps of a restore clear these, and the care for backups the last.
            MarkKind::Restoring(_)
            | MarkKind::Restored(_)
            | MarkKind::KeysTaken(_)
            | MarkKind::ClientsOut(_)
            | MarkKind::Copy(_)
            | MarkKind::TookOver(_)
            | MarkKind::Backlog(_) => q.want.spec.nodes().iter().all(|one| one.address != *node),
            MarkKind::LoginTold(told) => {
                super::passwords::new_credential(q) != Some(&told.credential)
            }
        }
    };
    q.seen.marks.iter().filter(settled).cloned().collect()
}

/// Whether this is the identity mark of a non-cluster leaver that this plan has begun to empty.
#[must_use]
pub fn is_of_leaver(q: &Situation, mark: &Mark) -> bool {
    let leaver = q.terms.leavers.get(&mark.node).filter(|leaver| !leaver.identity.is_unknown());
    q.goal == Goal::Converge
        && !q.is_cluster()
        && !q.terms.kind.only_changes_primaries()
        && leaver.is_some_and(|leaver| mark.what.identity() == Some(&leaver.identity))
}

/// Whether a deposed mark is obsolete: for example, the node is now a replica, it stays primary
/// because the failover never happened, or it has left the topology.
fn deposed_settled(q: &Situation, node: &Address, deposed: &DeposedMark) -> bool {
    let report = q.seen.report(node);
    let followed = report.and_then(|r| r.replication.primary.as_ref());
    // A restart would restore the role in its config file.
    let written = !q.seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten);
    let awaits_restart =
        is_due(q, node) && q.seen.marks_on(node).any(|m| matches!(m.what, MarkKind::RestartDue(_)));
    let follows =
        followed.is_some_and(|primary| q.is_primary(primary)) && written && !awaits_restart;
    let successor = q.seen.report(&deposed.successor).map(|r| r.role);
    let is_called_off = q.terms.kind == PlanKind::ReplaceGonePrimary && q.goal == Goal::WindDown;
    let is_to_yield = q.terms.primary_changes.values().any(|change| change.from == *node);
    let given_up = q.is_primary(node)
        && successor == Some(Role::Replica)
        && deposition(node, q.seen).is_none()
        && (is_called_off || !is_to_yield)
        && !is_due(q, node);
    let leaves = q.terms.leavers.contains_key(node) || q.terms.absent_leavers.contains(node);
    let left = !leaves || report.is_some_and(Report::is_blank);
    // A dead member that the plan skips is still ours, and may come back as a primary.
    let is_ours = q.want.layout.members().contains(node) || q.terms.apart.contains(node);
    let gone = !is_ours && left;
    // While the successor is still a replica, the same failover may be tried again.
    let is_outdated = successor != Some(Role::Replica) && was_promoted_again(node, deposed, q.seen);
    let broke_off = never_stepped_down(node, deposed, q.seen);
    follows || given_up || broke_off || gone || is_outdated || has_taken_over(q, node, deposed)
}

/// Whether a node has since been promoted over its own successor. With both marks, each would count
/// as deposed by the other.
fn has_taken_over(q: &Situation, node: &Address, deposed: &DeposedMark) -> bool {
    let mut theirs = q.seen.deposed_marks(&deposed.successor);
    let was_promoted = |report: &Report| {
        let before = report.replication.before.as_ref();
        report.role == Role::Primary
            && report.run_id == deposed.run_id
            && before.is_some_and(|before| before.replid == deposed.replid)
    };
    // A node that came back as a primary shows no promotion. Instead, the successor's mark has the
    // replication id it was chosen with.
    let was_chosen = |report: &Report, theirs: &DeposedMark| {
        report.role == Role::Primary
            && report.replication.replid == theirs.replid
            && q.seen
                .report(&deposed.successor)
                .is_none_or(|other| other.replication.replid != deposed.replid)
    };
    let back = theirs.find(|mark| mark.successor == *node).zip(q.seen.report(node));
    back.is_some_and(|(theirs, report)| was_promoted(report) || was_chosen(report, theirs))
}

/// No look shows the keys that a copy has left, so it takes the word of its keeper, or an end that is gone for good.
fn copies_settled(q: &Situation, node: &Address, mark: &OpenSlotsMark) -> bool {
    let is_forgotten =
        |id| q.seen.views().next().is_some() && !q.seen.views().any(|view| view.knows(id));
    let is_resting = q.terms.moving.copying.get(&(mark.from.clone(), mark.to.clone()))
        == Some(&Copying::Resting);
    (is_resting || is_forgotten(&mark.from) || is_forgotten(&mark.to))
        && open_slots_settled(q, node, mark)
}

/// Whether none of the marked slots is migrating on the node or still has to move.
fn open_slots_settled(q: &Situation, node: &Address, mark: &OpenSlotsMark) -> bool {
    let open = |v: &ClusterView| {
        v.open.iter().any(|o| mark.slots.contains(o.slot))
            || v.jobs.iter().any(|job| !job.slots.intersection(&mark.slots).is_empty())
    };
    let needed = |step: &MoveSlots| !step.slots.intersection(&mark.slots).is_empty();
    // No move is planned while one end has no primary, or leaves by a plan that has ended.
    let has_arrived = |shard: &PlannedShard| {
        let view = shard.primary.as_ref().and_then(|primary| q.seen.view(primary));
        let served = view.map(ClusterView::my_slots).unwrap_or_default();
        shard.slots.intersection(&mark.slots).difference(&served).is_empty()
    };
    // A node that was replaced closes its slots when it comes back as a replica.
    let was_replaced = || {
        let id = identity_at(node, q.seen);
        id.is_none_or(|id| !is_heard(id, q.seen) && slots_of(id, q.seen).is_empty())
            && q.seen.sighting(node).silence().is_some()
            && q.seen.views().next().is_some()
            && !q.seen.views().any(open)
    };
    q.seen.view(node).map_or_else(was_replaced, |v| !open(v))
        && q.shards.iter().all(has_arrived)
        && !moves(q).iter().any(needed)
}

/// Whether no node can still know the cluster id that a reset was to remove, or the reset was
/// abandoned.
fn identity_settled(q: &Situation, node: &Address, id: &ClusterNodeId) -> bool {
    if q.seen.view(node).is_some_and(|v| v.my_id == *id) {
        let wanted = q.terms.resets.get(node).is_some_and(|term| term.identity == *id)
            || q.terms.leavers.get(node).is_some_and(|leaver| leaver.identity == *id)
            || !q.want.layout.members().contains(node);
        // A command that is not yet known to have failed may still run while a plan winds down.
        return q.goal == Goal::Converge && !wanted;
    }
    let knows = |a: &Address| q.seen.view(a).is_some_and(|v| v.peers.contains_key(id));
    let marked = q.seen.marks.iter().map(|m| &m.node).filter(|n| q.seen.nodes.contains_key(*n));
    // A node that the plan skips may still know the id, and gossip it when it returns.
    let asked = q.participants().into_iter().chain(&q.terms.apart).chain(marked).chain([node]);
    asked.into_iter().all(|a| q.seen.report(a).is_some()) && !q.seen.nodes.keys().any(knows)
}

/// Whether any data node of a primary's shard is unreachable, loading, or holds keys under another replication id.
fn may_have_older_copy(q: &Situation, primary: &Address, replid: &str) -> bool {
    let sentinels = q.want.layout.sentinels();
    let is_in_shard = |node: &&Address| {
        let mut shards = q.shards.iter().map(PlannedShard::members_and_leavers);
        !q.is_cluster() || shards.any(|nodes| nodes.contains(primary) && nodes.contains(node))
    };
    let nodes = q.seen.nodes.keys().filter(is_in_shard).chain(&q.terms.apart);
    nodes.filter(|node| !sentinels.contains(node)).any(|node| {
        let report = q.seen.report(node);
        report.is_none_or(|r| r.loading || (r.keys > 0 && r.replication.replid != replid))
    })
}
