//! A `Question` plus the derived facts that all stages need: each shard's members, its current or
//! designated primary, and its leavers. Computed once per look.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::Deref;

use super::question::{Goal, Question};
use crate::losses::{Discard, Loss};
use crate::model::{Address, Layout, Leaver, Mode, PlanKind, PrimaryChange, Shard, SlotSet};
use crate::observed::cluster::is_still_assigned;
use crate::observed::cluster::votes::Votes;
use crate::observed::replicas::foreign_copies::{copied_stranger, is_foreign_copy};
use crate::observed::single_shard::replaced_by_sentinels::continuing_successor;
use crate::observed::single_shard::{another_server, deposition, has_served_alone};
use crate::observed::{Mark, Role, ShardState, sentinels};
use crate::steps::Step;
use crate::steps::action::Blocker;
use crate::steps::move_slots::MoveSlots;

/// A stage's result: its steps, including finished ones, or what blocks the plan.
pub type Steps = Result<Vec<Step>, Vec<Blocker>>;

/// The result of a stage that only checks: it has no steps, and stops the plan if it found a blocker.
pub fn stop_at(blocker: Option<Blocker>) -> Steps {
    blocker.map_or(Ok(vec![]), |blocker| Err(vec![blocker]))
}

#[derive(Debug)]
pub struct Situation<'a> {
    question: Question<'a>,
    pub shards: Vec<PlannedShard<'a>>,
    pub(super) cached: Cached,
}

/// The results of the functions of these names. They are costly in a large cluster, and several stages need them.
#[derive(Debug, Default)]
pub(super) struct Cached {
    pub moves: OnceCell<Vec<MoveSlots>>,
    pub slot_owners: OnceCell<Vec<Address>>,
    pub draining: OnceCell<BTreeSet<Address>>,
    pub claims: OnceCell<Vec<Step>>,
    pub has_formed: OnceCell<bool>,
    pub turn: OnceCell<Option<Address>>,
}

/// A shard as it is wanted, and as it is seen.
#[derive(Debug)]
pub struct PlannedShard<'a> {
    pub wanted: &'a Shard,
    pub slots: SlotSet,
    /// The observed shard, including its leavers: one of them may be the primary.
    pub state: ShardState,
    /// The current or designated primary.
    pub primary: Option<Address>,
}

impl<'a> Deref for Situation<'a> {
    type Target = Question<'a>;

    fn deref(&self) -> &Question<'a> {
        &self.question
    }
}

impl<'a> Situation<'a> {
    #[must_use]
    pub fn new(question: &Question<'a>) -> Self {
        let (shards, votes) = (question.want.layout.shards().into_iter(), Votes::of(question.seen));
        let shards = shards.map(|(shard, slots)| PlannedShard::new(shard, slots, question, &votes));
        Self { question: *question, shards: shards.collect(), cached: Cached::default() }
    }

    #[must_use]
    pub fn is_cluster(&self) -> bool {
        self.want.spec.mode() == Mode::Cluster
    }

    /// The only shard of a non-cluster topology.
    #[must_use]
    pub fn single_shard(&self) -> Option<&PlannedShard<'a>> {
        self.shards.first().filter(|_| !self.is_cluster())
    }

    /// The nodes the plan acts on: the members or, for a dissolved topology, the nodes to reset.
    #[must_use]
    pub fn participants(&self) -> BTreeSet<&'a Address> {
        match &self.question.want.layout {
            Layout::Cluster { .. } | Layout::Replication { .. } | Layout::Sentinel { .. } => {
                self.question.want.layout.members()
            }
            Layout::Gone => self.question.terms.resets.keys().collect(),
        }
    }

    /// All members, starting with the primaries named in the terms. Epochs are assigned and nodes
    /// introduced in this order.
    #[must_use]
    pub fn members(&self) -> Vec<&'a Address> {
        let shards = || self.shards.iter().map(|s| s.wanted);
        let named = |s: &'a Shard| {
            s.members.iter().find(|m| Some(*m) == self.question.terms.primaries.get(&s.id))
        };
        let primaries: BTreeSet<&Address> = shards().filter_map(named).collect();
        let rest = shards().flat_map(|s| &s.members).filter(|m| !primaries.contains(m));
        primaries.iter().copied().chain(rest).collect()
    }

    /// Nodes of the spec that belong to no shard. The cluster may still know them.
    #[must_use]
    pub fn spares(&self) -> BTreeSet<&'a Address> {
        match &self.question.want.layout {
            Layout::Cluster { .. } => self.question.want.spares(),
            Layout::Replication { .. } | Layout::Sentinel { .. } | Layout::Gone => BTreeSet::new(),
        }
    }

    /// The cluster leavers that are reachable and still have their old node id.
    pub fn reachable_cluster_leavers(
        &self,
    ) -> impl Iterator<Item = (&'a Address, &'a Leaver)> + use<'a> {
        let seen = self.question.seen;
        let here = move |(node, leaver): &(&Address, &Leaver)| {
            seen.view(node).is_some_and(|v| v.my_id == leaver.identity)
        };
        self.question.terms.leavers.iter().filter(here)
    }

    /// The marks to clean up now. A plan waits for its participants, but not for other nodes, nor
    /// in an emergency or while winding down. A later repair handles the marks it skips.
    pub fn reachable_marks(&self) -> impl Iterator<Item = &'a Mark> + use<'a> {
        let waits = self.goal == Goal::Converge && !self.terms.kind.only_changes_primaries();
        let (participants, seen) = (self.participants(), self.question.seen);
        seen.marks.iter().filter(move |mark| {
            (waits && participants.contains(&mark.node)) || seen.report(&mark.node).is_some()
        })
    }

    /// Whether the plan removes nodes or changes primaries.
    #[must_use]
    pub fn removes_or_fails_over(&self) -> bool {
        !self.terms.leavers.is_empty() || !self.terms.primary_changes.is_empty()
    }

    /// Whether a failover skips this node, because it now seems to belong to another deployment or has writes that a
    /// person has to decide on. Such a node must not hold up the failover.
    #[must_use]
    pub fn leaves_alone(&self, node: &Address) -> bool {
        let changes = &self.terms.primary_changes;
        if !self.terms.kind.only_changes_primaries() || changes.is_empty() {
            // Writes may arrive until the node is paused, so the request cannot have known.
            return self.terms.unattended && has_served_alone(node, self.seen);
        }
        let takes_part =
            || changes.values().any(|change| [&change.from, &change.to].contains(&node));
        // Under `min-replicas-to-write`, the successor may need this replica to take writes at all.
        let needs_replicas = |change: &PrimaryChange| {
            self.seen.report(&change.to).is_some_and(|to| to.statistics.good_replicas.is_some())
        };
        let copies_stranger = is_foreign_copy(node, self.seen)
            && copied_stranger(node, self.seen).is_some()
            && !changes.values().any(needs_replicas);
        let has_own_data = changes.values().any(|change| {
            let losses = Discard::Overwrite { node, primary: &change.to }.losses(self.seen);
            matches!(losses.as_slice(), [Loss::ForeignCopy { .. } | Loss::WrittenToReplica { .. }])
        });
        let is_disputed = has_served_alone(node, self.seen) || copies_stranger || has_own_data;
        another_server(node, self.seen).is_some() || (is_disputed && !takes_part())
    }

    /// Whether a replaced primary still accepts writes, and this plan has to stop that.
    #[must_use]
    pub fn is_deposed_primary(&self, node: &Address) -> bool {
        if self.terms.kind == PlanKind::Contain {
            return self.goal == Goal::Converge && continuing_successor(node, self.seen).is_some();
        }
        self.is_primary(node) && deposition(node, self.seen).is_some() && !self.leaves_alone(node)
    }

    /// Whether a node answers as a primary.
    #[must_use]
    pub fn is_primary(&self, node: &Address) -> bool {
        self.seen.report(node).is_some_and(|r| r.role == Role::Primary)
    }
}

impl<'a> PlannedShard<'a> {
    fn new(wanted: &'a Shard, slots: SlotSet, q: &Question<'a>, votes: &Votes<'_>) -> Self {
        // Outside cluster mode, a leaver is briefly a primary with data while it is being removed.
        let on_its_way_out = |(node, leaver): &(&Address, &Leaver)| {
            let alone = q.seen.report(node).is_some_and(|r| !r.cluster_enabled);
            alone && q.seen.marks_on(node).any(|m| m.what.identity() == Some(&leaver.identity))
        };
        let leavers = q.terms.leavers.iter().filter(|(_, leaver)| leaver.shard == wanted.id);
        let leavers = leavers.filter(|leaver| !on_its_way_out(leaver)).map(|(node, _)| node);
        let leavers = leavers.filter(|node| !wanted.members.contains(node));
        let members = wanted.members.iter().chain(leavers).cloned().collect();
        let shard = Shard { members, ..wanted.clone() };
        let state = ShardState::by(q.want.spec.mode(), &shard, &slots, votes);
        let mut planned = Self { wanted, slots, state, primary: None };
        planned.primary = planned.find_primary(q);
        planned
    }

    fn find_primary(&self, q: &Question) -> Option<Address> {
        match (q.terms.primaries.get(&self.wanted.id), q.terms.first_primaries.get(&self.wanted.id))
        {
            (Some(named), _) => self.elected_instead(named, q).or_else(|| Some(named.clone())),
            // Until a new shard serves slots, any of its nodes is an equally good primary.
            (None, Some(first)) if !self.serves(q) => Some(first.clone()),
            (None, _) => {
                let agreed = self.state.agreed_primary();
                let dropped = || self.primary_without_slots(q);
                agreed.or_else(dropped).or_else(|| self.primary_of_empty_shard(q)).cloned()
            }
        }
    }

    /// The primary that has dropped all of its slots (`CLUSTER DELSLOTS`, `FLUSHSLOTS`). Its peers
    /// are not told of that, and go on assigning them to it.
    fn primary_without_slots(&self, q: &Question) -> Option<&Address> {
        let has_dropped = |node: &&Address| {
            let lacks_slots = q.seen.view(node).is_some_and(|view| view.my_slots().is_empty());
            lacks_slots && is_still_assigned(node, &self.slots, q.seen)
        };
        self.wanted.members.iter().find(has_dropped)
    }

    /// The primary for a cluster shard whose members all came back empty and whose slots have no
    /// owner.
    fn primary_of_empty_shard(&self, q: &Question) -> Option<&Address> {
        let is_blank = |node: &Address| {
            let report = q.seen.report(node);
            report.is_some_and(|r| r.role == Role::Primary && r.keys == 0 && !r.loading)
        };
        let is_taken =
            || q.seen.gossip().any(|(_, p)| !p.slots.intersection(&self.slots).is_empty());
        let members = self.members_and_leavers();
        // A dead member that the plan skips may have the only copy.
        let begins = q.terms.apart.is_empty()
            && !self.slots.is_empty()
            && members.iter().all(is_blank)
            && !is_taken();
        self.wanted.members.first().filter(|_| begins)
    }

    /// The node that the cluster or the Sentinels have elected in place of a primary that the plan had just set up.
    /// The plan continues with the elected node.
    fn elected_instead(&self, named: &Address, q: &Question) -> Option<Address> {
        let other = self.state.agreed_primary().filter(|node| *node != named)?;
        let is_elected = match q.seen.view(other) {
            Some(view) => {
                !self.slots.is_empty() && self.slots.difference(&view.my_slots()).is_empty()
            }
            None => {
                q.terms.kind.is_forming()
                    && sentinels::named(&self.wanted.members, q.seen) == Some(other)
            }
        };
        (is_elected && !q.terms.resets.contains_key(other)).then(|| other.clone())
    }

    /// Whether some member serves slots.
    #[must_use]
    pub fn serves(&self, q: &Question) -> bool {
        let mut views = self.wanted.members.iter().filter_map(|m| q.seen.view(m));
        views.any(|v| !v.my_slots().is_empty())
    }

    #[must_use]
    pub fn members_and_leavers(&self) -> &[Address] {
        &self.state.shard.members
    }
}
