//! The section `webhooks` of the OpenAPI document: what is sent to webhooks for each type of event.

use serde_json::{Map, Value, json};
use utoipa::OpenApi;

use super::event_payloads as data;
use super::names::{SCHEMAS, pascal};
use crate::backups::events::BackupData;
use crate::domain::incidents::Salvaged;
use crate::domain::model::drill::{Drill, DrillMeasured};
use crate::domain::model::event::EventType;
use crate::domain::observed::failovers::events::{
    FailoverCompleted, FailoverDetected, FailoverFailed, FailoverStarted,
};
use crate::domain::observed::ledger::vanished_keys::DataDeleted;

#[derive(OpenApi)]
#[openapi(components(schemas(
    crate::domain::pools::PoolOrder,
    data::NoData,
    data::TopologyCreatedData,
    data::TopologyChangedData,
    data::PlanProposedData,
    data::StepStartedData,
    data::StepDoneData,
    data::StepFailedData,
    data::PlanPausedData,
    data::PlanResumedData,
    data::PlanEndedData,
    data::BigKeyMovedData,
    data::NodeRegisteredData,
    data::NodeMovedData,
    data::NodeHealthData,
    data::SentinelSwitchedData,
    data::WritesLostData,
    data::FailoverSuppressedData,
    data::NodeRestartDueData,
    data::NodeKillDueData,
    data::ReleaseData,
    data::PossibleLoss,
    data::SplitBrainData,
    data::FindingOpenedData,
    data::FindingClosedData,
    data::FindingMutedData,
    data::FindingUnmutedData,
    data::SlotsUncoveredData,
    data::RolloutData,
    data::WebhookDisabledData,
    FailoverDetected,
    FailoverStarted,
    FailoverCompleted,
    FailoverFailed,
    DataDeleted,
    Salvaged,
    BackupData,
    Drill,
    DrillMeasured,
)))]
struct Payloads;

/// Adds the section, and the schemas that it needs, to a document that has everything else.
pub fn add(document: &mut Value) {
    let payloads = serde_json::to_value(Payloads::openapi()).unwrap_or_default();
    let Some(schemas) = document.pointer_mut("/components/schemas").and_then(Value::as_object_mut)
    else {
        return;
    };
    for (name, shape) in payloads["components"]["schemas"].as_object().into_iter().flatten() {
        schemas.entry(name.clone()).or_insert_with(|| shape.clone());
    }
    let mut operations = Map::new();
    for kind in EventType::ALL {
        // Clients that were generated from the document know the schemas by these names.
        let name = format!("{}Letter", pascal(kind.as_str()));
        schemas.insert(name.clone(), message(*kind));
        operations.insert(kind.as_str().to_owned(), json!({ "post": operation(*kind, &name) }));
    }
    document["webhooks"] = operations.into();
}

/// The schema of what is sent: a CloudEvents 1.0 event in structured mode.
fn message(kind: EventType) -> Value {
    let text = json!({ "type": "string" });
    let data = json!({
        "type": "object",
        "description": "The event as the journal has it.",
        "required": ["id", "seq", "topology", "type", "at", "data", "plan", "actor"],
        "properties": {
            "id": { "type": "integer", "format": "int64" },
            "seq": { "type": ["integer", "null"], "format": "int64",
                     "description": "Gapless within a topology: sort by it." },
            "topology": { "type": ["string", "null"] },
            "type": { "type": "string", "enum": [kind.as_str()] },
            "at": { "type": "string", "format": "date-time" },
            "data": { "$ref": format!("{SCHEMAS}{}", data::name(kind)) },
            "plan": { "type": ["string", "null"], "format": "uuid" },
            "actor": { "type": ["string", "null"] },
        },
    });
    json!({
        "type": "object",
        "description": format!("`{}` as it is sent to webhooks (CloudEvents 1.0).", kind.as_str()),
        "required": ["specversion", "id", "source", "type", "time", "datacontenttype", "data"],
        "properties": {
            "specversion": { "type": "string", "enum": ["1.0"] },
            "id": { "type": "string", "description": "The same in each attempt, and in `webhook-id`." },
            "source": text,
            "type": { "type": "string", "enum": [kind.as_str()] },
            "time": { "type": "string", "format": "date-time" },
            "subject": { "type": "string", "description": "The topology, where the event is of one." },
            "datacontenttype": { "type": "string", "enum": ["application/json"] },
            "data": data,
        },
    })
}

fn operation(kind: EventType, schema: &str) -> Value {
    let header = |name: &str, text: &str| {
        json!({ "name": name, "in": "header", "required": true, "description": text,
                "schema": { "type": "string" } })
    };
    json!({
        "operationId": format!("on_{}", kind.as_str().replace('.', "_")),
        "tags": ["webhooks"],
        "summary": format!("{} happened.", kind.as_str()),
        "parameters": [
            header("webhook-id", "The same in each attempt."),
            header("webhook-timestamp", "When this attempt was made, in seconds since 1970."),
            header("webhook-signature", "Signatures by Standard Webhooks, with spaces between them."),
        ],
        "requestBody": {
            "required": true,
            "content": { "application/cloudevents+json": {
                "schema": { "$ref": format!("{SCHEMAS}{schema}") } } },
        },
        "responses": { "204": { "description": "It arrived. Any status from 200 to 299 says so." } },
    })
}
