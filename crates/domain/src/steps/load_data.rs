//! Writes a backup, and the commands that follow it, into the primaries. Its executor runs for as long as that takes,
//! and begins anew after any failure.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait, seen_or_wait};
use super::command::ShownCommand;
use crate::losses::replacement::{self, HeldData};
use crate::model::restore::RestoreTerm;
use crate::model::text::count;
use crate::model::{Address, Hazard, SlotSet, WaitingFor};
use crate::observed::marks::{RestoredMark, RestoringMark};
use crate::observed::{Mark, MarkKind, Observation};

/// The nodes that a restore, or its rollback, writes to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Destination {
    /// With their slots; a shard that has no primary is left out.
    pub primaries: Vec<(Address, SlotSet)>,
    pub shards: usize,
    pub members: Vec<Address>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadData {
    pub topology: String,
    pub term: RestoreTerm,
    #[serde(flatten)]
    pub destination: Destination,
    /// How many keys the topology holds; `None` if they are what an earlier attempt has left.
    pub held: Option<u64>,
    #[serde(default)]
    pub holds_functions: bool,
    /// For each primary that could evict keys: the memory beyond which the restore fails instead.
    #[serde(default)]
    pub memory_ceilings: BTreeMap<Address, u64>,
}

fn mark_of_completion(term: &RestoreTerm) -> MarkKind {
    MarkKind::Restored(RestoredMark { asked_at: term.asked_at })
}

#[must_use]
pub fn is_restored(term: &RestoreTerm, seen: &Observation) -> bool {
    seen.marks.iter().any(|mark| mark.what == mark_of_completion(term))
}

impl Destination {
    #[must_use]
    pub fn primary_addresses(&self) -> Vec<Address> {
        self.primaries.iter().map(|(node, _)| node.clone()).collect()
    }

    /// Ready when every shard has a primary that answers.
    pub(super) fn check(&self, seen: &Observation) -> Check {
        if self.primaries.len() < self.shards {
            return Err(Obstacle::Waiting(Wait {
                reason: WaitingFor::Convergence,
                nodes: self.members.clone(),
                why: "a shard has no primary".to_owned(),
                done: self.primaries.len(),
                total: self.shards,
            }));
        }
        self.primaries.iter().try_for_each(|(node, _)| seen_or_wait(node, seen).map(drop))?;
        Ok(Readiness::Ready)
    }

    /// The same commands for each primary.
    pub(super) fn shown(&self, commands: &[&str]) -> Vec<ShownCommand> {
        let of_node = |node: Address| {
            let shown = move |command: &&str| ShownCommand {
                node: node.clone(),
                command: (*command).into(),
            };
            commands.iter().map(shown)
        };
        self.primary_addresses().into_iter().flat_map(of_node).collect()
    }

    fn marks_of(&self, what: &MarkKind) -> Vec<Mark> {
        self.members.iter().map(|node| Mark { node: node.clone(), what: what.clone() }).collect()
    }
}

impl LoadData {
    /// Whoever makes the safety copy adds its id.
    fn restoring(&self) -> MarkKind {
        let staged = !self.term.is_whole();
        let was_empty = !staged && self.held == Some(0) && !self.holds_functions;
        MarkKind::Restoring(RestoringMark { staged, was_empty, safety_copy: None })
    }
}

impl Action for LoadData {
    fn title(&self) -> String {
        let which = match self.term.keys.0.len() {
            0 => String::new(),
            patterns => format!("the keys that match {} from ", count(patterns, "pattern")),
        };
        format!("Restore {which}{}", self.term.described)
    }

    fn nodes(&self) -> Vec<Address> {
        self.destination.primary_addresses()
    }

    fn key(&self) -> StepKey {
        "load_data".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let held = self.held.map(|keys| HeldData { keys, has_functions: self.holds_functions });
        replacement::of_restore(&self.topology, &self.term, held, &self.key())
    }

    fn check(&self, seen: &Observation) -> Check {
        if is_restored(&self.term, seen) {
            return Ok(Readiness::Done);
        }
        self.destination.check(seen)
    }

    fn change(&self, world: &mut Observation) {
        world.marks.retain(|mark| mark.what.restoring().is_none());
    }

    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        self.destination.shown(match self.term.is_whole() {
            true => &["FLUSHALL SYNC", "RESTORE <each key> …"],
            false => &[
                "RESTORE reeve-restore:<each key> …",
                "RENAME reeve-restore:<each key> <each key>",
            ],
        })
    }

    fn marks(&self, _seen: &Observation) -> Vec<Mark> {
        self.destination.marks_of(&self.restoring())
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        self.destination.marks_of(&mark_of_completion(&self.term)).into_iter().take(1).collect()
    }

    /// Any restore deletes the keys that an earlier one has staged.
    fn clears(&self) -> Vec<Mark> {
        let staged =
            MarkKind::Restoring(RestoringMark { staged: true, ..RestoringMark::default() });
        [self.restoring(), staged].iter().flat_map(|what| self.destination.marks_of(what)).collect()
    }
}
