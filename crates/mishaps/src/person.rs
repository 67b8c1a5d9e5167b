//! The person at the API, who posts the intents of every remedy and accepts a loss only now and then.

use reeve::domain::diagnosis::finding::Severity;
use reeve::domain::model::{Accepted, Ceiling, Hazard, PlanId, PlanState, Refusal};
use reeve::domain::operations::Intent;
use reeve::domain::plan_record::Plan;
use serde_json::Value;

use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::run::Run;

/// How the person answers a hazard.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Consents {
    Sometimes,
    /// All are accepted, and the oracle is not told: to it, the gate is open.
    AlwaysInSecret,
}

#[derive(Clone)]
pub enum Request {
    Submit { intent: Intent, supersede: bool },
    Retry(PlanId),
    Resume(PlanId),
}

pub fn options(accepted: &[Hazard]) -> PlanOptions {
    let ids = accepted.iter().map(|hazard| hazard.id.clone()).collect();
    PlanOptions::accepting(&Accepted { ceiling: Ceiling::Outage, ids }, None)
}

impl Run<'_> {
    /// Sees to a paused plan, or else to the findings. Returns whether there was anything to do or to wait for.
    pub async fn attend(&mut self) -> bool {
        let states = self.store.plan_states();
        if let Some((id, state)) = states.into_iter().rfind(|(_, state)| !state.is_final()) {
            if state == PlanState::Paused && !self.ask("resume", Request::Resume(id)).await {
                self.cancel(id).await;
            }
            return true;
        }
        // A mere risk stays for the whole run, and its remedy would end the variety of the setups.
        let sees_risks = self.dice.percent(10);
        let mut advice = vec![];
        for (rule, finding) in self.store.open_findings() {
            if finding.severity != Severity::Info || sees_risks {
                let intents = finding.remedy.actions.into_iter().filter_map(|action| action.intent);
                advice.extend(intents.map(|intent| (rule, intent)));
            }
        }
        let has_advice = !advice.is_empty();
        while let Some((rule, intent)) = self.dice.any(&advice) {
            advice.retain(|(_, other)| *other != intent);
            self.tell(format!("the finding {} advises {intent}", rule.as_str()));
            if self.submit(intent, false).await {
                self.coverage.count("remedies", rule.as_str());
                break;
            }
        }
        has_advice
    }

    pub async fn cancel(&mut self, id: PlanId) {
        self.tell("the person cancels".to_owned());
        self.reeve.engine.cancel_plan(id, "person").await.expect("a plan that is active");
    }

    pub async fn submit(&mut self, intent: Value, supersede: bool) -> bool {
        let intent: Intent = serde_json::from_value(intent).expect("an intent");
        self.ask(intent.kind(), Request::Submit { intent, supersede }).await
    }

    /// Returns whether a plan goes on.
    pub async fn ask(&mut self, kind: &str, request: Request) -> bool {
        let (mut accepted, mut answer) = (vec![], self.send(&request, &[]).await);
        if let Err(RequestError::Refused(Refusal::ConsentRequired(hazards))) = &answer {
            let accepts = self.consents == Consents::AlwaysInSecret || self.dice.percent(50);
            let word = if accepts { "accepted" } else { "declined" };
            for Hazard { id, why, .. } in hazards {
                self.tell(format!("  {word}: {id} ({why})"));
                self.coverage.count(word, id.split(':').next().unwrap_or_default());
            }
            if !accepts {
                return false;
            }
            accepted.clone_from(hazards);
            answer = self.send(&request, &accepted).await;
        }
        self.catch_up();
        match &answer {
            Ok(plan) if self.consents == Consents::Sometimes => {
                let copies = self.sim.copies();
                accepted.iter().for_each(|h| self.oracle.note_accepted(plan.id, &h.id, &copies));
            }
            Ok(_) => {}
            Err(error) => {
                self.tell(format!("  {kind} is refused: {error}"));
                self.coverage.count("refused", kind);
            }
        }
        answer.is_ok()
    }

    async fn send(&self, request: &Request, accepted: &[Hazard]) -> Result<Plan, RequestError> {
        let (engine, options) = (&self.reeve.engine, options(accepted));
        match request {
            Request::Submit { intent, supersede } => {
                let stored = self.store.the_topology().expect("a topology");
                let options = PlanOptions { supersede: *supersede, ..options };
                Box::pin(engine.submit(&stored, intent, &options, "person")).await
            }
            Request::Retry(id) => {
                Box::pin(engine.retry_plan(None, *id, &options.accept, "person")).await
            }
            Request::Resume(id) => {
                Box::pin(engine.resume_plan(*id, &options.accept, "person")).await
            }
        }
    }
}
