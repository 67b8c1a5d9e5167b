//! Stops copying, gracefully after the source's last write. Its executor runs for as long as that takes.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey};
use crate::observed::marks::TookOverMark;

use crate::backups::recovery::shown;
use crate::model::source::{EndTerm, Ending, FENCE};
use crate::model::text::with_commas;
use crate::model::{Address, Hazard, HazardKind};
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndCopy {
    pub topology: String,
    pub term: EndTerm,
    /// The marks that make the topology a copy.
    pub marks: Vec<Mark>,
}

impl Action for EndCopy {
    fn title(&self) -> String {
        let source = &self.term.source;
        match self.term.ending {
            Ending::Graceful { compares: true, .. } => {
                format!("Compare with {source}, and take its last writes")
            }
            Ending::Graceful { .. } => format!("Take the last writes of {source}"),
            Ending::Forced { .. } | Ending::Dissolved => format!("Stop copying {source}"),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        self.marks.iter().map(|mark| mark.node.clone()).collect()
    }

    fn key(&self) -> StepKey {
        "end_copy".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let (name, source) = (&self.topology, &self.term.source);
        let harm = |id: &str, kind, why| self.hazard(format!("{id}:{name}"), kind, why);
        let own = match self.term.ending {
            Ending::Graceful { fences: true, is_by_scan, .. } => {
                let until = if is_by_scan {
                    "after a whole scan and a comparison"
                } else {
                    "a moment later"
                };
                let why = format!(
                    "{source} refuses writes from then on, since its `min-replicas-to-write` is raised by {FENCE}. {name} takes them {until}"
                );
                harm("source_refuses_writes", HazardKind::Outage, why)
            }
            Ending::Graceful { .. } => {
                let why = format!(
                    "Reeve may not have {source} refuse writes, and {name} does not get later ones: stop its writers first"
                );
                harm("source_stays_writable", HazardKind::DataLoss, why)
            }
            Ending::Forced { is_whole: true, current_at } => {
                let when =
                    current_at.map_or("lately".to_owned(), |at| format!("after {}", shown(at)));
                let why = format!(
                    "{name} may lack what was written to {source} {when}. That is not stopped from taking more writes: keep applications from it"
                );
                harm("lost_writes", HazardKind::DataLoss, why)
            }
            Ending::Forced { .. } => harm(
                "incomplete_copy",
                HazardKind::DataLoss,
                format!(
                    "{name} has only a part of the keys of {source}, and applications get it as it is"
                ),
            ),
            Ending::Dissolved => return vec![],
        };
        let crossing = (!self.term.cross_slot.is_empty()).then(|| {
            let commands = with_commas(&self.term.cross_slot);
            harm("cross_slot", HazardKind::Outage, format!("applications have sent {commands} with keys of several slots, which {name} answers with CROSSSLOT"))
        });
        [own].into_iter().chain(crossing).collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        Ok(if self.marks.iter().any(|mark| seen.marks.contains(mark)) {
            Readiness::Ready
        } else {
            Readiness::Done
        })
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        let of_node = |mark: &Mark| {
            let took_over = mark.what.copy().and_then(|copy| {
                Some(MarkKind::TookOver(TookOverMark {
                    asked_at: copy.asked_at,
                    topology: copy.source.topology.clone()?,
                }))
            });
            let node = mark.node.clone();
            took_over
                .into_iter()
                .chain([MarkKind::ExpiriesHeld])
                .map(move |what| Mark { node: node.clone(), what })
        };
        self.marks
            .iter()
            .filter(|_| self.term.ending != Ending::Dissolved)
            .flat_map(of_node)
            .collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks.clone()
    }
}
