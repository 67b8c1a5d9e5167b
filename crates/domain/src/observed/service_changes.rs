//! Changes between looks that affect clients, other than failovers: split brain, Sentinels naming a
//! new primary, and uncovered slots.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::json;

use super::marks::Mark;
use super::observation::Observation;
use super::shard_state::ShardState;
use super::single_shard::{self, RivalPrimary};
use super::topology_state;
use crate::Timestamp;
use crate::model::event::{Event, EventType, NewEvent};
use crate::model::id::ShardId;
use crate::model::node::Address;
use crate::model::spec::Spec;
use crate::model::topology::{Layout, Shard, Topology};

#[derive(Debug, Default)]
pub struct ServiceChanges {
    /// Whether every slot had a primary; `None` before the first look.
    covered: Option<bool>,
    /// The shards that had no primary in the last look.
    without_primary: Vec<ShardId>,
    /// The shards that events have named since slots were last covered.
    announced: Vec<ShardId>,
    /// The primary that each Sentinel names to clients.
    named_by_sentinels: BTreeMap<Address, Address>,
    /// The primaries of a split brain, as of the last conclusive look.
    rivals: Vec<RivalPrimary>,
}

impl ServiceChanges {
    /// Records one look, and returns events for what changed.
    pub fn note(
        &mut self,
        wanted: &Topology,
        shards: &[ShardState],
        seen: &Observation,
        plan_active: bool,
        now: Timestamp,
    ) -> Vec<NewEvent> {
        let mut events = Vec::new();
        if let Some(shard) = wanted.layout.single_shard() {
            events.extend(self.compare_rivals(shard, seen));
        }
        events.extend(self.compare_sentinels(wanted, seen, now));
        events.extend(self.compare_coverage(wanted, shards, seen, plan_active));
        events.into_iter().map(|e| e.by("reeve")).collect()
    }

    /// Restores the split-brain state from its last event. A look cannot show it while one of the
    /// rivals is silent.
    pub fn resume_split_brain(&mut self, last: &Event) {
        if last.kind == EventType::SplitBrainDetected.as_str()
            && let Ok(rivals) = serde_json::from_value(last.data["claims"].clone())
        {
            self.rivals = rivals;
        }
    }

    /// Restores uncovered slots from the last event about them. During a plan, one look does not show them.
    pub fn resume_coverage(&mut self, last: &Event) {
        if last.kind == EventType::SlotsUncovered.as_str() {
            self.covered = Some(false);
            self.without_primary = Vec::deserialize(&last.data["shards"]).unwrap_or_default();
            self.announced.clone_from(&self.without_primary);
        }
    }

    /// Whether a node was ever seen to name the primary to clients.
    #[must_use]
    pub fn is_sentinel(&self, node: &Address) -> bool {
        self.named_by_sentinels.contains_key(node)
    }

    /// An event if a shard lost its primary, or all slots are covered again.
    fn compare_coverage(
        &mut self,
        wanted: &Topology,
        shards: &[ShardState],
        seen: &Observation,
        plan_active: bool,
    ) -> Option<NewEvent> {
        // During a planned failover, the shard briefly has no primary.
        let handed_over = |shard: ShardId| {
            let hold = |m: &Mark| m.what.hold().is_some_and(|c| c.shard == shard && !c.elected);
            plan_active && seen.marks.iter().any(hold)
        };
        let mut without_primary = topology_state::without_primary(shards, seen);
        without_primary.retain(|shard| !handed_over(*shard));
        // Nodes are not polled at the same instant, so a look can miss migrating slots at both
        // source and target. The next look finds them at the target.
        let before = std::mem::replace(&mut self.without_primary, without_primary.clone());
        without_primary.retain(|shard| !plan_active || before.contains(shard));
        // A restarted primary briefly refuses writes, although it has its slots.
        let serves = |shard: &ShardState| {
            let view = shard.primary.settled().and_then(|primary| seen.view(primary));
            shard.served.is_empty() || view.is_none_or(|view| view.state_ok)
        };
        let was_covered = self.covered == Some(true);
        let covered = without_primary.is_empty() && (was_covered || shards.iter().all(serves));
        let before = self.covered.replace(covered);
        if !matches!(wanted.layout, Layout::Cluster { .. }) {
            return None;
        }
        let was_covered = before?;
        if covered {
            self.announced.clear();
            return (!was_covered).then(|| NewEvent::new(EventType::SlotsCovered, json!({})));
        }
        // An outage that was never announced, as that of a cluster which is being created, cannot spread.
        let has_spread = !self.announced.is_empty()
            && without_primary.iter().any(|shard| !self.announced.contains(shard));
        (was_covered || has_spread).then(|| {
            self.announced.extend(&without_primary);
            NewEvent::new(EventType::SlotsUncovered, json!({ "shards": without_primary }))
        })
    }

    /// An event for each Sentinel that names a different primary than before.
    fn compare_sentinels(
        &mut self,
        wanted: &Topology,
        seen: &Observation,
        at: Timestamp,
    ) -> Vec<NewEvent> {
        let Spec::Sentinel(spec) = &wanted.spec else { return vec![] };
        let mut events = Vec::new();
        for sentinel in wanted.layout.sentinels() {
            let Some(watch) = seen.watch(sentinel, &spec.master_name) else { continue };
            let Some(now) = watch.primary_in(seen) else { continue };
            let before = self.named_by_sentinels.insert(sentinel.clone(), now.clone());
            if let Some(before) = before.filter(|before| before != now) {
                events.push(NewEvent::new(
                    EventType::SentinelSwitched,
                    json!({ "sentinel": sentinel, "old_primary": before, "new_primary": now,
                            "epoch": watch.epoch, "detected_at": at }),
                ));
            }
        }
        events
    }

    /// Reports a split brain at the first look that shows it. Reports it resolved once at most one
    /// rival accepts writes, and each of them answers or has been removed from the shard.
    fn compare_rivals(&mut self, shard: &Shard, seen: &Observation) -> Option<NewEvent> {
        let now = single_shard::rivals(shard, seen);
        let unseen = self
            .rivals
            .iter()
            .any(|claim| shard.members.contains(&claim.node) && seen.report(&claim.node).is_none());
        // The closing event has the rivals as they were last, which shows what the loser took meanwhile.
        for known in &mut self.rivals {
            if let Some(rival) = now.iter().find(|rival| rival.run_id == known.run_id) {
                *known = RivalPrimary { writes: rival.writes.or(known.writes), ..rival.clone() };
            }
        }
        if now.is_empty() == self.rivals.is_empty() || (now.is_empty() && unseen) {
            return None;
        }
        let before = std::mem::replace(&mut self.rivals, now);
        let (kind, claims) = if before.is_empty() {
            (EventType::SplitBrainDetected, &self.rivals)
        } else {
            (EventType::SplitBrainResolved, &before)
        };
        Some(NewEvent::new(kind, json!({ "shard": shard.id, "claims": claims })))
    }
}
