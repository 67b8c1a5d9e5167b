//! Following a plan until it ends or pauses.

use std::time::Duration;

use futures::StreamExt;
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::answers::{list, path, text};
use super::consent;
use super::failure::{Failure, accepting};
use super::interrupt;
use super::keys::{self, Keys};
use super::messages::typed;
use super::steps::Steps;
use super::terminal::{self, note};
use crate::client::Client;
use crate::domain::model::event::EventType;
use crate::domain::model::hazard::{Accepted, Hazard};

/// How often to poll what the plan is waiting for.
const LOOK_EVERY: Duration = Duration::from_secs(2);

/// Follows a plan to its end, prompting for consent if needed and the terminal is interactive.
/// Returns the plan if it succeeded, otherwise a failure that says what to do next.
pub async fn see_through(client: &Client, id: &str, shown: bool) -> Result<Value, Failure> {
    loop {
        let advice = format!(
            "The plan goes on.\n  follow it: reeve watch {id}\n  stop it:   reeve cancel {id}"
        );
        let plan = interrupt::or_else(advice, until_it_rests(client, id, shown)).await?;
        let waits_for_consent = plan["state"] == "paused" && plan["waiting_for"] == "consent";
        if !waits_for_consent || !terminal::is_attended() {
            return outcome(plan);
        }
        let accepted = consent::ask(&unaccepted(&plan))?;
        client.post(&path(&["plans", id, "resume"]), &json!({ "accept": accepted })).await?;
    }
}

/// Follows a plan until it ends, or pauses until somebody does something.
async fn until_it_rests(client: &Client, id: &str, shown: bool) -> Result<Value, Failure> {
    let plan_path = path(&["plans", id]);
    let mut steps = Steps::new(shown);
    let plan = client.get(&plan_path).await?;
    if plan["state"] == "proposed" {
        note(&format!("The plan is only proposed. It waits for: reeve start {id}"));
    }
    steps.begin(&plan);
    let mut keys = if shown { Keys::listen() } else { None };
    if keys.is_some() {
        note("p pauses the plan; Ctrl-C leaves it running.");
    }
    let mut events = client.events(&path(&["plans", id, "stream"]), None);
    let mut looks = tokio::time::interval(LOOK_EVERY);
    loop {
        tokio::select! {
            _ = looks.tick(), if shown => {
                // Errors are ignored here, since the stream reports a lasting failure.
                if let Ok(plan) = client.get(&plan_path).await {
                    steps.wait(&plan);
                }
            }
            event = events.next() => {
                let Some(event) = event else { return Ok(client.get(&plan_path).await?) };
                let event = event?.json();
                steps.show(&event)?;
                let kind = text(&event["type"]);
                // The stream replays earlier pauses, so check the current state.
                if kind == "plan.paused" || is_last(kind) {
                    let plan = client.get(&plan_path).await?;
                    if is_last(kind) || needs_somebody(&plan) {
                        return Ok(plan);
                    }
                }
            }
            key = keys::next(&mut keys) => {
                if key == b'p'
                    && let Err(error) = client.post(&path(&["plans", id, "pause"]), &json!({})).await
                {
                    note(&format!("The plan was not paused: {error}"));
                }
            }
        }
    }
}

fn is_last(event: &str) -> bool {
    EventType::parse(event).is_some_and(EventType::ends_plan)
}

/// Whether a plan is paused and needs an operator. A preempted plan resumes by itself.
#[must_use]
pub fn needs_somebody(plan: &Value) -> bool {
    plan["state"] == "paused" && plan["waiting_for"] != "preempted"
}

/// The plan's hazards that were accepted neither by id nor by a ceiling.
fn unaccepted(plan: &Value) -> Vec<Value> {
    let accepted = Accepted::deserialize(&plan["accepted"]).unwrap_or_default();
    let open =
        |hazard: &&Value| !Hazard::deserialize(*hazard).is_ok_and(|h| accepted.covers(&h, 0));
    list(&plan["hazards"]).iter().filter(open).cloned().collect()
}

/// Maps a plan's state to the command's result.
pub fn outcome(plan: Value) -> Result<Value, Failure> {
    let id = text(&plan["id"]);
    let error = &plan["error"];
    let why = [text(&error["message"]), text(&error["recovery"])];
    let why = why.iter().filter(|part| !part.is_empty()).copied().collect::<Vec<_>>().join(". ");
    let why = typed(text(&plan["topology"]), &why);
    match text(&plan["state"]) {
        "failed" => Err(Failure::Failed(format!(
            "the plan failed: {why}\n  when that is mended: reeve retry {id}"
        ))),
        state @ ("cancelled" | "superseded") => Err(Failure::Stopped(format!(
            "the plan was {state}; what it did stays done\n  go on with it: reeve retry {id}"
        ))),
        "paused" if plan["waiting_for"] == "consent" => {
            let open = unaccepted(&plan);
            let accept = accepting(open.iter().map(|hazard| text(&hazard["id"])));
            Err(Failure::Consent(format!(
                "the plan waits for consent:\n{}\n  let it go on: reeve resume {id}{accept}",
                consent::listed(&open)
            )))
        }
        "paused" => Err(Failure::Stopped(format!(
            "the plan is paused{}\n  let it go on: reeve resume {id}\n  end it:       reeve cancel {id}",
            match text(&plan["waiting"]["why"]) {
                "" => String::new(),
                why => format!(": {why}"),
            }
        ))),
        _ => Ok(plan),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ends(plan: Value) -> (u8, String) {
        let failure = outcome(plan).unwrap_err();
        (failure.exit_status(), failure.to_string())
    }

    #[test]
    fn each_end_has_its_exit_status_and_a_next_step() {
        assert!(outcome(json!({ "state": "succeeded" })).is_ok());
        let error = json!({ "message": "h:1 is away", "recovery": "Start it" });
        let (status, told) = ends(json!({ "id": "7", "state": "failed", "error": error }));
        assert_eq!(status, 1);
        assert!(told.contains("h:1 is away. Start it") && told.contains("reeve retry 7"), "{told}");
        assert_eq!(ends(json!({ "id": "7", "state": "cancelled" })).0, 4);
        let (status, told) =
            ends(json!({ "id": "7", "state": "paused", "waiting_for": "operator" }));
        assert_eq!(status, 4);
        assert!(told.contains("reeve resume 7"), "{told}");
        let hazards = json!([
            { "id": "flush:h:1", "kind": "data_loss", "step": "", "why": "it loses 3 keys" },
            { "id": "a", "kind": "data_loss", "step": "", "why": "" },
            { "id": "b", "kind": "outage", "step": "", "why": "" },
        ]);
        let (status, told) = ends(json!({ "id": "7", "state": "paused", "waiting_for": "consent",
            "hazards": hazards, "accepted": { "ceiling": "outage", "ids": ["a"] } }));
        assert_eq!(status, 3);
        assert!(told.contains("it loses 3 keys"), "{told}");
        assert!(told.ends_with("reeve resume 7 --accept flush:h:1"), "{told}");
    }
}
