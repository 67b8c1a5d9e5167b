//! Ends the fence of a source that was cut over. Its marks become those of an ordinary temporary setting, which the next
//! step puts back.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey};
use super::command::ShownCommand;
use crate::losses::PlannedLoss;
use crate::model::{Address, Hazard};
use crate::observed::cut_over_fence::{cut_over_to, fence_commands};
use crate::observed::{Mark, MarkKind, Observation, SettingMark};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiftFence {
    pub topology: String,
    pub marks: Vec<Mark>,
    /// Whether applications can write to the topology afterwards.
    pub lets_writers_in: bool,
}

impl LiftFence {
    /// The commands that let ACL users run scripts again, for the nodes that answer. The others get their users from their
    /// files when they start.
    #[must_use]
    pub fn acl_commands(&self, seen: &Observation) -> Vec<(&Address, Vec<String>)> {
        let mut all = Vec::new();
        for Mark { node, what } in self.marks.iter().filter(|it| seen.report(&it.node).is_some()) {
            let commands =
                what.cut_over_fence().map(|it| fence_commands(false, 0, &it.script_rights));
            all.extend(commands.into_iter().flatten().map(|words| (node, words)));
        }
        all
    }
}

impl Action for LiftFence {
    fn title(&self) -> String {
        "Lift the fence of the cut-over".to_owned()
    }

    fn nodes(&self) -> Vec<Address> {
        self.marks.iter().map(|mark| mark.node.clone()).collect()
    }

    fn key(&self) -> StepKey {
        "lift_fence".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let loss = |successor| PlannedLoss::LiftedFence { topology: &self.topology, successor };
        let successor = cut_over_to(&self.marks).filter(|_| self.lets_writers_in);
        successor.map(|successor| loss(successor).hazard(self.key())).into_iter().collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        let is_fenced = self.marks.iter().any(|mark| seen.marks.contains(mark));
        Ok(if is_fenced { Readiness::Ready } else { Readiness::Done })
    }

    fn shown(&self, seen: &Observation) -> Vec<ShownCommand> {
        let shown = |(node, words): (&Address, Vec<String>)| ShownCommand {
            node: node.clone(),
            command: words.join(" "),
        };
        self.acl_commands(seen).into_iter().map(shown).collect()
    }

    /// A failover may have written the fence into config files, so those are rewritten as well.
    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        let of_node = |mark: &Mark| {
            let setting = SettingMark { cut_over: None, ..mark.what.setting()?.clone() };
            let kinds = [MarkKind::Setting(setting), MarkKind::Unwritten];
            Some(kinds.map(|what| Mark { node: mark.node.clone(), what }))
        };
        self.marks.iter().filter_map(of_node).flatten().collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks.clone()
    }
}
