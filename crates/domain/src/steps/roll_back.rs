//! Undoes a restore that did not get to its end. It discards only what the restore has written, so it has no hazard.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey};
use super::command::ShownCommand;
use super::load_data::Destination;
use crate::model::Address;
use crate::observed::kept_out::WayBack;
use crate::observed::{Mark, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RollBack {
    pub way_back: WayBack,
    pub destination: Destination,
    /// The marks of the restore.
    pub marks: Vec<Mark>,
}

impl Action for RollBack {
    fn title(&self) -> String {
        match self.way_back {
            WayBack::RemoveStagedKeys => "Delete the keys that the restore has staged".to_owned(),
            WayBack::Empty => "Delete what the restore has written".to_owned(),
            WayBack::LoadSafetyCopy(id) => {
                format!("Put the former keys back from the safety copy {id}")
            }
        }
    }

    fn nodes(&self) -> Vec<Address> {
        self.destination.primary_addresses()
    }

    fn key(&self) -> StepKey {
        "roll_back".to_owned()
    }

    fn check(&self, seen: &Observation) -> Check {
        if self.marks.iter().all(|mark| !seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        self.destination.check(seen)
    }

    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        self.destination.shown(match self.way_back {
            WayBack::RemoveStagedKeys => &["UNLINK reeve-restore:<each key>"],
            WayBack::Empty => &["FLUSHALL SYNC"],
            WayBack::LoadSafetyCopy(_) => &["FLUSHALL SYNC", "RESTORE <each key> …"],
        })
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks.clone()
    }
}
