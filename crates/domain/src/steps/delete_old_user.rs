//! Deletes an old credential's user, after it was disabled and no client turned out to need it.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, new_mark};
use super::command::{Command, Verb};
use super::disable_old_user::UserOnNodes;
use crate::model::{Address, Hazard};
use crate::observed::{Mark, MarkKind, Observation, OldUser};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteOldUser {
    pub old: UserOnNodes,
}

impl Action for DeleteOldUser {
    fn title(&self) -> String {
        format!("Delete the user `{}`", self.old.user)
    }

    fn nodes(&self) -> Vec<Address> {
        self.old.nodes.clone()
    }

    fn key(&self) -> String {
        "delete_old_user".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why =
            format!("the user `{}` is deleted, with all its passwords and rights", self.old.user);
        vec![self.old.hazard(self, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        self.old.check(OldUser::Disabled, seen)
    }

    fn change(&self, world: &mut Observation) {
        self.old.change(OldUser::Disabled, OldUser::Missing, world);
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let delete = |node| Command::new(node, Verb::RemoveUser(self.old.user.clone()));
        self.old.with(OldUser::Disabled, seen).into_iter().map(delete).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let nodes = self.old.with(OldUser::Disabled, seen).into_iter();
        nodes.filter_map(|node| new_mark(node, MarkKind::Unwritten, seen)).collect()
    }
}
