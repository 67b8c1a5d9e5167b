//! Writes a backup, and the commands that follow it, into the primaries. Its executor runs for as long as that takes,
//! and begins anew after any failure.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait, seen_or_wait};
use super::command::ShownCommand;
use crate::model::restore::{Existing, RestoreTerm};
use crate::model::text::{count, grouped};
use crate::model::{Address, Hazard, HazardKind, SlotSet, WaitingFor, hazard};
use crate::observed::marks::RestoredMark;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadData {
    pub topology: String,
    pub term: RestoreTerm,
    /// With their slots; a shard that has no primary is left out.
    pub primaries: Vec<(Address, SlotSet)>,
    pub shards: usize,
    pub members: Vec<Address>,
    /// How many keys the topology holds; `None` if they are what an earlier attempt has left.
    pub held: Option<u64>,
}

impl LoadData {
    fn marks_of(&self, what: &MarkKind) -> Vec<Mark> {
        self.members.iter().map(|node| Mark { node: node.clone(), what: what.clone() }).collect()
    }

    fn done(&self) -> MarkKind {
        MarkKind::Restored(RestoredMark { asked_at: self.term.asked_at })
    }

    /// What the keys that are there lose, if anything. Applications fill a flushed topology again within moments.
    fn loss(&self) -> Option<String> {
        let held = self.held.filter(|held| *held > 0 || self.term.is_in_place)?;
        let (name, keys) =
            (&self.topology, format!("{} key{}", grouped(held), if held == 1 { "" } else { "s" }));
        Some(match (self.term.existing, self.term.is_whole()) {
            (Existing::Keep, _) => return None,
            (_, true) if self.term.keeps_clients_out => format!(
                "{name} loses its {keys}, and applications get NOPERM until the restore is complete"
            ),
            (_, true) => format!("{name} loses its {keys}"),
            (Existing::Discard, false) => {
                format!("of the {keys} of {name}, those that match are overwritten or deleted")
            }
            (Existing::Replace, false) => format!(
                "of the {keys} of {name}, those that are restored lose their present values"
            ),
        })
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
        self.primaries.iter().map(|(node, _)| node.clone()).collect()
    }

    fn key(&self) -> StepKey {
        "load_data".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let (term, name) = (&self.term, &self.topology);
        let lets_clients_in = term.is_whole() && !term.keeps_clients_out;
        let all = [
            (hazard::OVERWRITE, self.loss()),
            ("evict:", term.may_evict.then(|| format!("{name} may have to evict other keys to make room: raise `maxmemory` first"))),
            ("clients_stay:", lets_clients_in.then(|| "Reeve may not use ACL LIST and ACL SETUSER, so applications see a part of the keys meanwhile, and their writes may be overwritten: stop them first".to_owned())),
            ("functions:", term.has_foreign_functions.then(|| "the uploaded file has functions, which are code that the servers will run".to_owned())),
        ];
        all.into_iter()
            .filter_map(|(id, why)| {
                Some(self.hazard(format!("{id}{name}"), HazardKind::DataLoss, why?))
            })
            .collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        if seen.marks.iter().any(|mark| mark.what == self.done()) {
            return Ok(Readiness::Done);
        }
        if self.primaries.len() < self.shards {
            let (nodes, why) = (self.members.clone(), "a shard has no primary".to_owned());
            return Err(Obstacle::Waiting(Wait {
                reason: WaitingFor::Convergence,
                nodes,
                why,
                done: self.primaries.len(),
                total: self.shards,
            }));
        }
        self.primaries.iter().try_for_each(|(node, _)| seen_or_wait(node, seen).map(drop))?;
        Ok(Readiness::Ready)
    }

    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        let commands = match self.term.is_whole() {
            true => ["FLUSHALL SYNC", "RESTORE <each key> …"],
            false => {
                ["RESTORE reeve-restore:<each key> …", "RENAME reeve-restore:<each key> <each key>"]
            }
        };

        let of_node = |node: Address| {
            commands.map(|command| ShownCommand { node: node.clone(), command: command.to_owned() })
        };
        self.nodes().into_iter().flat_map(of_node).collect()
    }

    fn marks(&self, _seen: &Observation) -> Vec<Mark> {
        if self.term.is_whole() { self.marks_of(&MarkKind::Restoring) } else { vec![] }
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        self.marks_of(&self.done()).into_iter().take(1).collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks_of(&MarkKind::Restoring)
    }
}
