//! A stored rollout and the actions that users can take on it.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::waves::WaveSize;
use super::window::{Window, any_is_open};
use crate::diagnosis::finding::Severity;
use crate::model::hazard::Accepted;
use crate::model::id::{PlanId, RolloutId, TokenId, TopologyId};
use crate::model::words::words;
use crate::operations::Intent;

/// One change on many topologies.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Rollout {
    pub id: RolloutId,
    pub state: RolloutState,
    /// Whether the rollout ends as soon as none of its plans is active.
    pub is_cancelled: bool,
    /// What is asked of each topology.
    pub intent: Intent,
    pub rules: Rules,
    pub accepted: Accepted,
    /// In execution order.
    pub members: Vec<Member>,
    /// Why the rollout is waiting or paused.
    pub why: Option<String>,
    /// The rollout that this one reverts.
    pub reverts: Option<RolloutId>,
    pub reason: Option<String>,
    /// The name of the token that asked for it.
    pub requested_by: String,
    /// The id of that token.
    pub proposed_by: Option<TokenId>,
    pub started_at: Option<DateTime<Utc>>,
    pub finished_at: Option<DateTime<Utc>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum RolloutState {
    Proposed,
    Running,
    Paused,
    Succeeded,
    Cancelled,
}

/// A rollout's pace and stop conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rules {
    pub waves: Vec<WaveSize>,
    /// How many topologies change at the same time.
    pub at_once: u32,
    /// How many of those may have nodes on the same machine.
    pub per_host: u32,
    /// How many of those may have nodes in the same zone; any number when left out.
    pub per_zone: Option<u32>,
    /// The pause after each wave.
    pub pause_seconds: u32,
    pub windows: Vec<Window>,
    pub stop_on: StopOn,
}

/// What stops a rollout, besides a failed plan.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StopOn {
    /// A new finding of this severity or a worse one on a topology that was changed.
    pub finding: Option<Severity>,
    /// A primary that took no writes for longer than this while it was changed.
    pub unavailable_ms: Option<u64>,
    /// A node of a changed topology responds more slowly than this.
    pub latency_ms: Option<u64>,
    /// An external job takes longer than this to restart a node; 15 minutes by default.
    pub hook_seconds: Option<u32>,
}

/// A topology in a rollout.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Member {
    pub topology: TopologyId,
    pub name: String,
    pub wave: u32,
    pub hosts: BTreeSet<String>,
    pub zones: BTreeSet<String>,
    /// Overrides the rollout's intent for this topology.
    pub intent: Option<Intent>,
    /// The intent that would revert the change.
    pub way_back: Option<Intent>,
    pub state: MemberState,
    /// The plan that changes it. Its id is chosen before the plan is stored, so that there is never a second one.
    pub plan: Option<PlanId>,
    /// The unsuccessful plan that the next one retries.
    pub retries: Option<PlanId>,
    /// Whether the rollout paused the plan, or is otherwise responsible for resuming it.
    pub is_held: bool,
    /// What it waits for, or why it failed.
    pub why: Option<String>,
    /// Since when the plan has been waiting for an external job to restart a node.
    pub waits_since: Option<DateTime<Utc>>,
    /// When the rollout last paused because of this topology. Trouble from before that has been reported.
    pub reported_at: Option<DateTime<Utc>>,
    pub began_at: Option<DateTime<Utc>>,
    pub ended_at: Option<DateTime<Utc>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum MemberState {
    Waiting,
    Running,
    Succeeded,
    Failed,
    /// Skipped by an operator, or in a revert that has nothing left to undo here.
    Skipped,
}

words!(RolloutState, MemberState);

impl RolloutState {
    #[must_use]
    pub fn is_final(self) -> bool {
        matches!(self, Self::Succeeded | Self::Cancelled)
    }
}

impl MemberState {
    #[must_use]
    pub fn is_over(self) -> bool {
        matches!(self, Self::Succeeded | Self::Skipped)
    }
}

impl Member {
    /// A topology whose turn has not come.
    #[must_use]
    pub fn waiting(
        topology: TopologyId,
        name: String,
        wave: u32,
        hosts: BTreeSet<String>,
        zones: BTreeSet<String>,
    ) -> Self {
        Self {
            topology,
            name,
            wave,
            hosts,
            zones,
            intent: None,
            way_back: None,
            state: MemberState::Waiting,
            plan: None,
            retries: None,
            is_held: false,
            why: None,
            waits_since: None,
            reported_at: None,
            began_at: None,
            ended_at: None,
        }
    }

    /// Whether this trouble stops the rollout. What was wrong before the topology's turn is no fault of the change.
    #[must_use]
    pub fn is_stopped_by(&self, trouble: &Trouble) -> bool {
        self.began_at < Some(trouble.began_at) && self.reported_at < Some(trouble.noticed_at)
    }
}

/// A finding or an outage that meets a rollout's stop conditions.
#[derive(Debug)]
pub struct Trouble {
    pub topology: TopologyId,
    pub began_at: DateTime<Utc>,
    /// A finding opens some seconds after its fault began.
    pub noticed_at: DateTime<Utc>,
    pub why: String,
}

/// A request that does not fit the state of the rollout.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NotNow {
    #[error("a rollout that is {} cannot be asked to {action}", .state.as_str())]
    State { state: RolloutState, action: &'static str },
    #[error("`{0}` is not in this rollout, or was changed already")]
    NotThere(String),
}

impl Rollout {
    /// The plans that were begun.
    #[must_use]
    pub fn plans(&self) -> Vec<PlanId> {
        self.members.iter().filter_map(|member| member.plan).collect()
    }

    #[must_use]
    pub fn has(&self, topology: TopologyId) -> bool {
        self.members.iter().any(|member| member.topology == topology)
    }

    /// The topologies that are being changed.
    pub fn at_work(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.state == MemberState::Running)
    }

    /// Why the rollout would pause this plan again at once if somebody resumed it, and what to do instead.
    #[must_use]
    pub fn why_cannot_resume(&self, plan: PlanId, now: DateTime<Utc>) -> Option<String> {
        let member = self.at_work().find(|m| m.plan == Some(plan) && !self.is_cancelled)?;
        let (id, name) = (self.id, &member.name);
        if self.state == RolloutState::Paused {
            return Some(format!(
                "the plan belongs to the rollout {id}, which is paused: resume that instead (reeve rollout resume {id})"
            ));
        }
        (!any_is_open(&self.rules.windows, now)).then(|| format!(
            "the plan belongs to the rollout {id}, and goes on when its window opens. To resume it now, take it out first (reeve rollout pause {id}, then reeve rollout resume {id} --skip {name})"
        ))
    }

    pub fn start(&mut self, now: DateTime<Utc>) -> Result<(), NotNow> {
        self.require(self.state == RolloutState::Proposed, "start")?;
        self.state = RolloutState::Running;
        self.started_at = Some(now);
        Ok(())
    }

    /// Starts no more plans; active ones pause at their next safe point.
    pub fn pause(&mut self, by: &str) -> Result<(), NotNow> {
        let may = matches!(self.state, RolloutState::Running | RolloutState::Paused);
        self.require(may && !self.is_cancelled, "pause")?;
        if self.state == RolloutState::Running {
            self.stop(format!("{by} paused it"));
        }
        Ok(())
    }

    /// Resumes the rollout and retries failed topologies, except those in `skip`.
    pub fn resume(
        &mut self,
        accept: &BTreeSet<String>,
        skip: &[String],
        now: DateTime<Utc>,
    ) -> Result<(), NotNow> {
        self.require(self.state == RolloutState::Paused && !self.is_cancelled, "resume")?;
        for name in skip {
            let is_meant = |m: &&mut Member| m.name == *name && !m.state.is_over();
            let member = self.members.iter_mut().find(is_meant);
            let member = member.ok_or_else(|| NotNow::NotThere(name.clone()))?;
            (member.state, member.ended_at) = (MemberState::Skipped, Some(now));
        }
        for member in &mut self.members {
            match member.state {
                MemberState::Failed => {
                    member.retries = member.plan.take().or(member.retries);
                    (member.state, member.why) = (MemberState::Waiting, None);
                }
                // The plan may be waiting for an operator, so resume it too.
                MemberState::Running => (member.is_held, member.waits_since) = (true, None),
                MemberState::Waiting | MemberState::Succeeded | MemberState::Skipped => {}
            }
        }
        self.accepted.ids.extend(accept.iter().cloned());
        (self.state, self.why) = (RolloutState::Running, None);
        Ok(())
    }

    /// Cancels the rollout without reverting anything. Active plans end at their next safe point.
    pub fn cancel(&mut self, now: DateTime<Utc>) -> Result<(), NotNow> {
        if self.is_cancelled {
            return Ok(());
        }
        self.require(!self.state.is_final(), "cancel")?;
        self.is_cancelled = true;
        if self.state == RolloutState::Proposed {
            (self.state, self.finished_at) = (RolloutState::Cancelled, Some(now));
        }
        Ok(())
    }

    /// Pauses the rollout until an operator resumes it, and records why.
    pub fn stop(&mut self, why: String) {
        (self.state, self.why) = (RolloutState::Paused, Some(why));
    }

    fn require(&self, may: bool, action: &'static str) -> Result<(), NotNow> {
        if may { Ok(()) } else { Err(NotNow::State { state: self.state, action }) }
    }
}

/// An error if the intent cannot be rolled out, because it concerns one topology's nodes or slots.
#[must_use]
pub fn why_not_for_rollout(intent: &Intent) -> Option<String> {
    let fits = match intent {
        Intent::ApplySettings(_)
        | Intent::RotateCredential(_)
        | Intent::RotateCertificates(_)
        | Intent::MovePrimaries(_)
        | Intent::Repair(_)
        | Intent::Rebalance(_) => true,
        Intent::RollingRestart(restart) => restart.nodes.is_none(),
        Intent::Upgrade(upgrade) => upgrade.nodes.is_none(),
        Intent::Drain(drain) => drain.node.is_none(),
        Intent::Undrain(undrain) => undrain.node.is_none(),
        Intent::Create(_)
        | Intent::Revert(_)
        | Intent::AcceptDrift(_)
        | Intent::Dissolve(_)
        | Intent::Failover(_)
        | Intent::AddReplica(_)
        | Intent::RemoveReplica(_)
        | Intent::ReplaceNode(_)
        | Intent::ReplaceSpec(_)
        | Intent::Reshard(_)
        | Intent::AddShard(_)
        | Intent::RemoveShard(_)
        | Intent::AddSentinel(_)
        | Intent::RemoveSentinel(_)
        | Intent::ReplaceShard(_)
        | Intent::Restore(_)
        | Intent::CutOver(_)
        | Intent::Drill(_) => false,
    };
    let why = "this is about one topology: a rollout takes `apply_settings`, `rolling_restart`, `upgrade`, `rotate_credential`, `rotate_certificates`, `move_primaries`, `rebalance`, `repair`, `drain` and `undrain`, and names no nodes";
    (!fits).then(|| why.to_owned())
}
