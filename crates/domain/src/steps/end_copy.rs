//! Stops copying, gracefully after the source's last write. Its executor runs for as long as that takes.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey};
use crate::backups::recovery::shown;
use crate::losses::PlannedLoss;
use crate::model::source::{EndTerm, Ending, FENCE, ScriptFence};
use crate::model::text::with_commas;
use crate::model::{Address, Hazard, HazardKind};
use crate::observed::marks::TookOverMark;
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
            Ending::Graceful { fences: true, is_by_scan, scripts, is_foreign, .. } => {
                let until = if is_by_scan {
                    "after a whole scan and a comparison"
                } else {
                    "a moment later"
                };
                let scripts = if scripts == ScriptFence::ByAcl {
                    " and its users lose EVAL and EVALSHA"
                } else {
                    ""
                };
                let restart = if is_foreign {
                    ". A restart of the source lifts that fence: keep applications from it"
                } else {
                    ""
                };
                let why = format!(
                    "{source} refuses writes from then on, since its `min-replicas-to-write` is raised by {FENCE}{scripts}. {name} takes them {until}{restart}"
                );
                harm("source_refuses_writes", HazardKind::Outage, why)
            }
            Ending::Graceful { .. } => {
                PlannedLoss::SourceStaysWritable { topology: name, source }.hazard(self.key())
            }
            Ending::Forced { is_whole: true, current_at } => {
                let current_at = current_at.map(shown);
                PlannedLoss::ForcedCutOver { topology: name, source, current_at }.hazard(self.key())
            }
            Ending::Forced { .. } => {
                PlannedLoss::IncompleteCopy { topology: name, source }.hazard(self.key())
            }
            Ending::Dissolved => return vec![],
        };
        let crossing = (!self.term.cross_slot.is_empty()).then(|| {
            let commands = with_commas(&self.term.cross_slot);
            harm("cross_slot", HazardKind::Outage, format!("applications have sent {commands} with keys of several slots, which {name} answers with CROSSSLOT"))
        });
        let scripts_write_on = matches!(
            self.term.ending,
            Ending::Graceful { fences: true, scripts: ScriptFence::Impossible, .. }
        );
        let of_scripts = scripts_write_on
            .then(|| PlannedLoss::ScriptsWriteOn { topology: name, source }.hazard(self.key()));
        [own].into_iter().chain(of_scripts).chain(crossing).collect()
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
