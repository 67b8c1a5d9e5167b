//! Previews, creates and controls rollouts: one change on many topologies. `engine/rollouts/`
//! advances them in the background.

use std::collections::{BTreeMap, BTreeSet};

use futures::{StreamExt, stream};

use super::draft::PlanOptions;
use super::error::RequestError;
use crate::clock;
use crate::domain::model::hazard::{Accepted, Hazard};
use crate::domain::model::id::{RolloutId, TopologyId};
use crate::domain::model::plan::{PlanState, WaitingFor};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::domain::rollouts::rollout::{
    Member, MemberState, NotNow, Rollout, RolloutState, Rules, why_not_for_rollout,
};
use crate::domain::rollouts::selection::{Selection, select};
use crate::domain::rollouts::waves::waves;
use crate::domain::rollouts::way_back::{remaining_revert, way_back};
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::rollouts::StoredRollout;
use crate::store::topologies::StoredTopology;

/// How many are previewed at the same time.
const PREVIEWS_AT_ONCE: usize = 8;

#[derive(Debug, Clone, PartialEq)]
pub struct NewRollout {
    pub selection: Selection,
    pub intent: Intent,
    pub rules: Rules,
    pub options: PlanOptions,
}

/// What a rollout would do to one topology.
#[derive(Debug)]
pub struct PreviewedMember {
    pub member: Member,
    pub outcome: Result<Preview, RequestError>,
}

impl Engine {
    /// What a rollout would do to each topology, in the order in which they come. Nothing is stored.
    pub async fn preview_rollout(
        &self,
        new: &NewRollout,
        may_see: impl Fn(TopologyId) -> bool,
    ) -> Result<Vec<PreviewedMember>, RequestError> {
        if let Some(why) = why_not_for_rollout(&new.intent) {
            return Err(Refusal::Invalid(vec![FieldError::new("/intent", why)]).into());
        }
        let known = self.store.known_topologies().await?;
        let known = known.into_iter().filter(|topology| may_see(topology.id)).collect();
        let selected = select(known, &new.selection)?;
        let waves = waves(&new.rules.waves, selected.len());
        let mut members = Vec::new();
        for (topology, wave) in selected.into_iter().zip(waves) {
            let stored = self.store.topology(&topology.name).await?;
            members.push(member(&stored, wave));
        }
        Ok(self.preview_members(members, &new.intent, &new.options).await)
    }

    async fn preview_members(
        &self,
        members: Vec<Member>,
        intent: &Intent,
        options: &PlanOptions,
    ) -> Vec<PreviewedMember> {
        let mut previews = Vec::new();
        for member in members {
            previews.push(self.preview_member(member, intent, options));
        }
        stream::iter(previews).buffered(PREVIEWS_AT_ONCE).collect().await
    }

    /// The intent that would restore a topology's current state. Computed when its turn comes.
    pub(crate) async fn way_back(
        &self,
        member: &Member,
        intent: &Intent,
        accepted: &Accepted,
    ) -> Result<Option<Intent>, RequestError> {
        let intent = member.intent.as_ref().unwrap_or(intent);
        let stored = self.topology_of_member(member).await?;
        let settings = match intent {
            // An earlier spec may not mention these settings, so reverting would not restore them.
            Intent::ApplySettings(_) | Intent::RotateCertificates(_) => {
                let options = PlanOptions {
                    only_adds_users: true,
                    // Another plan may end between this preview and the request.
                    supersede: true,
                    ..PlanOptions::accepting(accepted, None)
                };
                self.preview_plan(&member.name, intent, &options).await?.terms.former_settings
            }
            _ => BTreeMap::new(),
        };
        let seen = self.last_seen_of(member.topology).await?;
        Ok(way_back(&stored.wanted, intent, settings, &seen))
    }

    async fn preview_member(
        &self,
        member: Member,
        intent: &Intent,
        options: &PlanOptions,
    ) -> PreviewedMember {
        let intent = member.intent.as_ref().unwrap_or(intent);
        let outcome = match self.topology_of_member(&member).await {
            Ok(_) => self.preview_plan(&member.name, intent, options).await,
            Err(error) => Err(error),
        };
        PreviewedMember { member, outcome }
    }

    /// A member's topology. It is not found if its name now belongs to another one.
    pub(crate) async fn topology_of_member(
        &self,
        member: &Member,
    ) -> Result<StoredTopology, RequestError> {
        let stored = self.store.topology(&member.name).await?;
        if stored.wanted.id != member.topology {
            return Err(Refusal::NotFound { kind: "topology", name: member.name.clone() }.into());
        }
        Ok(stored)
    }

    /// Stores a rollout, which begins at once unless it is only proposed.
    pub async fn add_rollout(
        &self,
        new_id: Option<RolloutId>,
        new: NewRollout,
        may_see: impl Fn(TopologyId) -> bool,
        actor: &str,
    ) -> Result<StoredRollout, RequestError> {
        let previews = self.preview_rollout(&new, may_see).await?;
        self.store_rollout(new_id, new, previews, None, actor).await
    }

    async fn store_rollout(
        &self,
        new_id: Option<RolloutId>,
        new: NewRollout,
        previews: Vec<PreviewedMember>,
        reverts: Option<RolloutId>,
        actor: &str,
    ) -> Result<StoredRollout, RequestError> {
        let NewRollout { intent, rules, options, .. } = new;
        let accepted = options.accepted();
        let members =
            members_or_refusal(previews, &accepted, options.start, self.policy.free_pause_ms)?;
        let mut rollout = Rollout {
            id: new_id.unwrap_or_else(|| RolloutId(clock::new_id())),
            state: RolloutState::Proposed,
            is_cancelled: false,
            intent,
            rules,
            accepted,
            members,
            why: None,
            reverts,
            reason: options.reason,
            requested_by: actor.to_owned(),
            proposed_by: options.proposed_by,
            started_at: None,
            finished_at: None,
        };
        if options.start {
            // It was made just now, so it can be started.
            let _ = rollout.start(self.clock.now());
        }
        self.store.add_rollout(&rollout).await?;
        Ok(self.store.rollout(rollout.id).await?)
    }

    /// Previews a rollout's next actions: for all members while it is proposed, later for the
    /// failed members that would be retried.
    pub async fn preview_next(&self, id: RolloutId) -> Result<Vec<PreviewedMember>, RequestError> {
        let rollout = self.store.rollout(id).await?.rollout;
        let is_proposed = rollout.state == RolloutState::Proposed;
        let is_next = |member: &&Member| is_proposed || member.state == MemberState::Failed;
        let members = rollout.members.iter().filter(is_next).cloned();
        let options = PlanOptions::accepting(&rollout.accepted, None);
        let mut previews = Vec::new();
        for member in members {
            previews.push(self.preview_turn(member, &rollout.intent, &options));
        }
        Ok(stream::iter(previews).buffered(PREVIEWS_AT_ONCE).collect().await)
    }

    /// Previews a topology's next turn, which resumes its failed plan if possible.
    async fn preview_turn(
        &self,
        member: Member,
        intent: &Intent,
        options: &PlanOptions,
    ) -> PreviewedMember {
        let Some(failed) = member.plan.or(member.retries) else {
            return self.preview_member(member, intent, options).await;
        };
        match self.draft_retry(failed, &options.accept).await {
            Err(error) if error.leaves_nothing_to_retry() => {
                self.preview_member(member, intent, options).await
            }
            outcome => PreviewedMember { member, outcome: outcome.map(|retry| retry.preview) },
        }
    }

    /// Creates a rollout that undoes this one, in reverse order.
    pub async fn revert_rollout(
        &self,
        new_id: Option<RolloutId>,
        id: RolloutId,
        except: &[String],
        without_windows: bool,
        options: PlanOptions,
        actor: &str,
    ) -> Result<StoredRollout, RequestError> {
        let old = self.store.rollout(id).await?.rollout;
        if !old.state.is_final() {
            let why = match old.is_cancelled {
                true => {
                    "the rollout is cancelled, but its plans are still ending: ask again in some seconds"
                }
                false => {
                    "cancel the rollout first: what it has changed can be taken back when its plans have ended"
                }
            };
            return Err(Refusal::InUse(why.to_owned()).into());
        }
        let is_strange = |name: &String| old.members.iter().all(|member| member.name != *name);
        if let Some(number) = except.iter().position(is_strange) {
            let why = format!("`{}` is not in this rollout", except[number]);
            return Err(
                Refusal::Invalid(vec![FieldError::new(format!("/except/{number}"), why)]).into()
            );
        }
        let known = self.store.known_topologies().await?;
        // A topology that has been dissolved since cannot be reverted.
        let is_there = |member: &Member| known.iter().any(|t| t.id == member.topology);
        let was_changed = |member: &Member| member.plan.or(member.retries).is_some();
        let is_meant = |member: &Member| {
            was_changed(member) && is_there(member) && !except.contains(&member.name)
        };
        let changed: Vec<Member> = old.members.into_iter().rev().filter(is_meant).collect();
        let mut members = Vec::new();
        for member in changed {
            let now = self.store.topology(&member.name).await?.wanted.spec;
            let done = member.intent.as_ref().unwrap_or(&old.intent);
            let seen = self.last_seen_of(member.topology).await?;
            let intent = member.way_back.and_then(|back| remaining_revert(back, done, &now, &seen));
            if intent.is_some() {
                let Member { topology, name, wave, hosts, zones, .. } = member;
                members
                    .push(Member { intent, ..Member::waiting(topology, name, wave, hosts, zones) });
            }
        }
        if members.is_empty() {
            let why = format!(
                "nothing is to be taken back: `{}` changed nothing that has a former state, or others have changed that since. After a revocation or another rotation, only a new rotation brings a password back",
                old.intent.kind()
            );
            return Err(Refusal::Unsupported(why).into());
        }
        let waves = waves(&old.rules.waves, members.len());
        members.iter_mut().zip(waves).for_each(|(member, wave)| member.wave = wave);
        let previews = self.preview_members(members, &old.intent, &options).await;
        let mut rules = old.rules;
        if without_windows {
            rules.windows.clear();
        }
        let new =
            NewRollout { selection: Selection::default(), intent: old.intent, rules, options };
        self.store_rollout(new_id, new, previews, Some(id), actor).await
    }

    pub async fn start_rollout(
        &self,
        id: RolloutId,
        accept: &BTreeSet<String>,
        actor: &str,
    ) -> Result<StoredRollout, RequestError> {
        let proposed = self.store.rollout(id).await?.rollout;
        let mut accepted = proposed.accepted.clone();
        accepted.ids.extend(accept.iter().cloned());
        let options = PlanOptions::accepting(&accepted, None);
        if proposed.state == RolloutState::Proposed {
            let previews = self.preview_members(proposed.members, &proposed.intent, &options).await;
            members_or_refusal(previews, &accepted, true, self.policy.free_pause_ms)?;
        }
        self.steer_rollout(id, actor, |rollout| {
            rollout.accepted.ids.extend(accept.iter().cloned());
            rollout.start(self.clock.now())
        })
        .await
    }

    /// Refuses to resume a plan that its rollout would pause again. One that lacks consent may be given that.
    pub async fn refuse_held_by_rollout(&self, plan: &Plan) -> Result<(), RequestError> {
        if plan.state != PlanState::Paused || plan.waiting_for == Some(WaitingFor::Consent) {
            return Ok(());
        }
        let (open, now) = (self.store.open_rollouts().await?, self.clock.now());
        let why = open.iter().find_map(|stored| stored.rollout.why_cannot_resume(plan.id, now));
        why.map_or(Ok(()), |why| Err(Refusal::InUse(why).into()))
    }

    /// Applies `change` to a rollout, and retries on concurrent modification.
    pub async fn steer_rollout(
        &self,
        id: RolloutId,
        actor: &str,
        change: impl Fn(&mut Rollout) -> Result<(), NotNow>,
    ) -> Result<StoredRollout, RequestError> {
        loop {
            let before = self.store.rollout(id).await?;
            let mut after = before.rollout.clone();
            change(&mut after).map_err(|why| Refusal::InUse(why.to_string()))?;
            match self.store.change_rollout(&before, &after, actor).await {
                Err(StoreError::Changed(_)) => {}
                done => {
                    done?;
                    return Ok(self.store.rollout(id).await?);
                }
            }
        }
    }
}

fn member(stored: &StoredTopology, wave: u32) -> Member {
    let spec = &stored.wanted.spec;
    let nodes = || spec.nodes().iter().chain(spec.sentinels());
    let hosts = nodes().map(|node| node.machine().to_owned()).collect();
    let zones = nodes().map(|node| node.zone.clone()).collect();
    Member::waiting(stored.wanted.id, stored.wanted.name.clone(), wave, hosts, zones)
}

/// Checks the previews and returns the members. A topology with an active plan just waits its turn;
/// any other refusal rejects the whole rollout, so that it is not applied partially.
fn members_or_refusal(
    previews: Vec<PreviewedMember>,
    accepted: &Accepted,
    starts: bool,
    free_pause_ms: u64,
) -> Result<Vec<Member>, RequestError> {
    let (mut members, mut lacking, mut refused) = (Vec::new(), Vec::<Hazard>::new(), Vec::new());
    for PreviewedMember { member, outcome } in previews {
        match outcome {
            Ok(preview) => lacking.extend(accepted.lacking(&preview.hazards, free_pause_ms)),
            Err(RequestError::Refused(Refusal::PlanActive(_))) => {}
            Err(RequestError::Refused(why)) => {
                let why =
                    format!("{}: {why}; mend that, or leave it out with `except`", member.name);
                refused.push(FieldError::new("/select", why));
            }
            Err(error) => return Err(error),
        }
        members.push(member);
    }
    if !refused.is_empty() {
        return Err(Refusal::NodesUnfit { errors: refused, redis: None }.into());
    }
    if starts && !lacking.is_empty() {
        return Err(Refusal::ConsentRequired(lacking).into());
    }
    Ok(members)
}
