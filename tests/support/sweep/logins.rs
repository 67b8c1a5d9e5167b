//! Logins that end, that come back, and those of Sentinels.

use reeve::domain::model::credential::{Credential, CredentialRole};
use reeve::domain::model::plan::PlanState;
use reeve::domain::operations::{Intent, RotateCredentialIntent};
use reeve::domain::plan_record::Plan;

use super::case::Case;
use super::scenario::{NEW, OLD, credential};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoginChange {
    /// The new credential is of another user, and the old user goes.
    EndUser,
    /// The old password ends although an application needs it, and comes back.
    MissedPassword,
    /// Sentinels accept a second password, and use it among them.
    RotateSentinels,
    /// Their first one is taken away.
    EndSentinelPassword,
}

impl LoginChange {
    pub fn old(self) -> Credential {
        Credential::new((self == Self::EndUser).then(|| OLD.to_owned()), OLD.to_owned())
    }

    fn role(self) -> CredentialRole {
        match self {
            Self::EndUser | Self::MissedPassword => CredentialRole::Admin,
            Self::RotateSentinels | Self::EndSentinelPassword => CredentialRole::Sentinel,
        }
    }
}

impl Case {
    pub fn rotating(&self, change: LoginChange) -> Intent {
        let (role, to) = (change.role(), self.credential_name(NEW));
        Intent::RotateCredential(RotateCredentialIntent { role, to, watch_seconds: Some(1) })
    }

    pub async fn prepare_logins(&mut self, change: LoginChange) -> Result<(), String> {
        if change == LoginChange::EndUser {
            self.nodes.iter().for_each(|node| self.sim.admit(node, &credential(NEW)));
        }
        if change != LoginChange::RotateSentinels {
            self.hand_in(&self.rotating(change)).await?;
            self.drive(None).await?;
            self.sim.advance(5000);
        }
        if change == LoginChange::MissedPassword {
            self.sim.keep_logging_in(&self.first(true)?, change.old());
            self.ends_as = PlanState::Failed;
        }
        Ok(())
    }

    pub fn check_logins(&self, change: LoginChange, plan: &Plan) -> Result<(), String> {
        if let Some(error) = plan.error.as_ref().filter(|error| error.code != "old_login_in_use") {
            return Err(format!("it failed for another reason: {error:?}"));
        }
        let old = match change {
            LoginChange::EndUser => None,
            LoginChange::MissedPassword | LoginChange::RotateSentinels => Some(true),
            LoginChange::EndSentinelPassword => Some(false),
        };
        let of_sentinels = change.role() == CredentialRole::Sentinel;
        let (changed, others) = match of_sentinels {
            true => (&self.sentinels, &self.nodes),
            false => (&self.nodes, &self.sentinels),
        };
        for node in changed {
            let has = [change.old(), credential(NEW)].map(|one| self.sim.has_login(node, &one));
            let uses = self.sim.peer_password(node);
            if has != [[old; 2], [Some(true); 2]] || uses.as_deref() != of_sentinels.then_some(NEW)
            {
                return Err(format!("{node} accepts {has:?}, and logs in with {uses:?}"));
            }
        }
        match others.iter().find(|node| !self.sim.accepts(node, &change.old())) {
            Some(node) => Err(format!("{node} has lost its password")),
            None => Ok(()),
        }
    }
}
