//! Looks into slots that are to move: how many keys they hold, how large these are, and which are
//! big.
//!
//! The nodes that have the slots now are asked in short batches, so that their clients do not wait.
//! A node that cannot be asked makes a warning; an operation that needs its answers refuses by
//! itself.

use std::time::{Duration, Instant};

use futures::future::join_all;

use super::draft::PlanOptions;
use super::error::RequestError;
use crate::domain::execution::key_survey::{Depth, Figures, Survey};
use crate::domain::execution::node_requests::ConnectionPurpose;
use crate::domain::model::node::{Address, ClusterNodeId};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::slot::SlotSet;
use crate::domain::model::topology::Topology;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Role;
use crate::domain::operations::Intent;
use crate::domain::operations::operation::Amendment;
use crate::domain::planner::duration::foretell;
use crate::domain::preview::Preview;
use crate::domain::steps::move_slots::{MoveMethod, MoveSlots};
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::fleet::{Recipient, Target};

/// How long each node is asked about its keys for a preview.
pub const THOROUGHLY: Duration = Duration::from_secs(2);
/// The same for a plan that is to begin. A key that is found to be big only when it moves waits for
/// consent then.
const BRIEFLY: Duration = Duration::from_millis(150);
/// The same where servers move slots as a whole. No key is too big for that, so only the amount
/// matters, which shows from a few keys.
const AT_A_GLANCE: Duration = Duration::from_millis(50);
/// How long one batch of answers may take.
const ANSWERS_WITHIN: Duration = Duration::from_secs(2);

impl Engine {
    /// The forecast of an amendment, with what lies in the slots that move by it.
    pub(super) async fn forecast_with_moves(
        &self,
        wanted: &Topology,
        seen: &Observation,
        intent: &Intent,
        from_version: i32,
        mut amendment: Amendment,
        options: &PlanOptions,
    ) -> Result<Preview, RequestError> {
        let forecast = |amendment| {
            let (intent, accepted) = (intent.clone(), options.accepted());
            Preview::of(wanted, seen, intent, from_version, amendment, &accepted, &self.policy)
        };
        let first = forecast(amendment.clone())?;
        let moves: Vec<&MoveSlots> = first.steps.iter().filter_map(|s| s.step.moves()).collect();
        if moves.is_empty() {
            return self.with_duration(wanted, first, seen).await;
        }
        let slots = moves.iter().fold(SlotSet::empty(), |all, step| all.union(&step.slots));
        let logins = self.logins(&wanted.spec).await?;
        let latency = amendment.terms.moving.max_latency_ms;
        let whole = moves.iter().all(|step| step.how != MoveMethod::Keys);
        let within = match (options.thorough, whole) {
            (true, _) => THOROUGHLY,
            (false, true) => AT_A_GLANCE,
            (false, false) => BRIEFLY,
        };
        let figures = self.survey_slots(&slots, Depth::Sizes, latency, &logins, seen, within).await;
        // Slots that are half-way have to be closed, whatever room there is.
        let overfull = if intent.is_urgent() { vec![] } else { figures.overfull(&moves, seen) };
        if !overfull.is_empty() {
            let errors = overfull.into_iter().map(|why| FieldError::new("/intent", why)).collect();
            return Err(Refusal::NodesUnfit { errors, redis: None }.into());
        }
        let estimate = figures.estimate(&moves);
        amendment.warnings.extend(figures.warnings(&moves));
        amendment.terms.moving.big = figures.big;
        self.with_duration(wanted, Preview { estimate, ..forecast(amendment)? }, seen).await
    }

    /// The preview with how long its plan is expected to take.
    pub(super) async fn with_duration(
        &self,
        wanted: &Topology,
        mut preview: Preview,
        seen: &Observation,
    ) -> Result<Preview, RequestError> {
        let past = self.store.past_plans(wanted.id, preview.intent.kind()).await?;
        let moving = preview.estimate.seconds;
        let duration = foretell(&preview.steps, moving, seen, &past);
        preview.estimate.duration = Some(duration);
        Ok(preview)
    }

    /// What lies in these slots, as far as the nodes that have them tell in time.
    pub(super) async fn survey_slots(
        &self,
        slots: &SlotSet,
        depth: Depth,
        max_latency_ms: u64,
        logins: &Logins,
        seen: &Observation,
        within: Duration,
    ) -> Figures {
        let ask = |node: &Address| {
            let view = seen.view(node)?;
            let primary = seen.report(node).is_some_and(|r| r.role == Role::Primary);
            let own = view.my_slots().intersection(slots);
            let (target, identity) = (logins.target(node), view.my_id.clone());
            let survey = Survey::new(&own, depth, max_latency_ms);
            (primary && !own.is_empty()).then(|| self.survey_node(target, identity, survey, within))
        };
        let asked = join_all(seen.nodes.keys().filter_map(ask)).await;
        asked.into_iter().fold(Figures::default(), Figures::and)
    }

    async fn survey_node(
        &self,
        target: Target,
        identity: ClusterNodeId,
        mut survey: Survey,
        within: Duration,
    ) -> Figures {
        let until = Instant::now() + within;
        let (purpose, within) = (ConnectionPurpose::Control, ANSWERS_WITHIN);
        let recipient = Recipient { target: &target, purpose, identity: &identity, within };
        // Counting the keys is quick, and wanted in full.
        while !survey.has_counted() || Instant::now() < until {
            let requests = survey.next_requests();
            if requests.is_empty() {
                break;
            }
            let heard = match self.fleet.pipeline(&recipient, &requests).await {
                Ok(answers) => survey.take_answers(answers),
                Err(error) => Err(error.to_string()),
            };
            if let Err(why) = heard {
                let failures = vec![format!("{}: {why}", target.address)];
                return Figures { failures, ..survey.figures() };
            }
        }
        let figures = survey.figures();
        self.surveyed_slots.remember(identity, figures.without_big_keys.clone());
        figures
    }
}
