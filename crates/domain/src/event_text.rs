//! One-sentence descriptions of events.

use serde_json::Value;

use crate::model::json_fields::{list, number, text};
use crate::model::size::size;
use crate::model::text::{count, counted, milliseconds};

/// The severity of an event type, which determines its colour.
#[must_use]
pub fn severity(kind: &str) -> &'static str {
    match kind {
        "node.down"
        | "plan.failed"
        | "failover.failed"
        | "failover.writes_lost"
        | "slots.uncovered"
        | "data.deleted"
        | "backup.failed"
        | "split_brain.detected" => "critical",
        "node.suspect"
        | "plan.paused"
        | "plan.step_failed"
        | "failover.detected"
        | "failover.started"
        | "failover.suppressed"
        | "finding.opened"
        | "rollout.paused"
        | "webhook.disabled" => "warning",
        "plan.succeeded"
        | "rollout.succeeded"
        | "backup.succeeded"
        | "failover.completed"
        | "slots.covered"
        | "node.recovered"
        | "split_brain.resolved"
        | "finding.closed" => "good",
        _ => "",
    }
}

/// Describes an event. Unknown types are shown as raw data.
#[must_use]
pub fn of(event: &Value) -> String {
    let data = &event["data"];
    let field = |name: &str| text(&data[name]);
    match text(&event["type"]) {
        "topology.created" if data["adopted"] == true => "taken over as it runs".to_owned(),
        "topology.created" => format!("created in mode {}", field("mode")),
        "topology.changed" if !data["labels"].is_null() => "it has other labels".to_owned(),
        "topology.changed" => format!("it has version {} now", data["version"]),
        "topology.deleted" => "deleted".to_owned(),
        "plan.proposed" => {
            let steps = counted(number(&data["steps_total"]), "step");
            format!("{}, {steps}{}", field("intent"), reason(data))
        }
        "plan.queued" | "plan.started" | "plan.resumed" => plan_or(event, ""),
        "slots.covered" => "each shard has a primary again".to_owned(),
        "plan.step_started" | "plan.step_done" => field("title").to_owned(),
        "plan.step_failed" => error(&data["error"]),
        "plan.paused" => match field("why") {
            "" => field("waiting_for").to_owned(),
            why => why.to_owned(),
        },
        "plan.succeeded" | "plan.failed" | "plan.cancelled" | "plan.superseded" => {
            plan_or(event, &error(&data["error"]))
        }
        "plan.big_key_moved" => format!(
            "{} in slot {} blocked its node for {} ms",
            field("key"),
            data["slot"],
            data["actual_ms"]
        ),
        "node.registered" | "node.removed" => field("address").to_owned(),
        "node.moved" => format!("{} is at {} now", field("from"), field("to")),
        "node.restart_due" => format!("{} is to be started again", field("node")),
        "node.kill_due" => format!("a drill waits until {} is killed", field("node")),
        "drill.completed" => drill_sentence(data),
        "node.up" | "node.recovered" => format!("{} answers", field("node")),
        "node.suspect" | "node.down" => {
            let why = field("message");
            let why = if why.is_empty() { String::new() } else { format!(": {why}") };
            format!("{} does not answer{why}", field("node"))
        }
        "failover.detected" => format!("the primary {} does not answer", field("old_primary")),
        "failover.started" => format!("another node takes over from {}", field("old_primary")),
        "failover.completed" | "primary.changed" => {
            format!(
                "{} took over from {}{}",
                field("new_primary"),
                field("old_primary"),
                pause(data)
            )
        }
        "failover.suppressed" if field("verdict") == "would_act" => {
            format!("with `failover.mode: auto` Reeve would have acted: {}", field("why"))
        }
        "failover.suppressed" => format!("Reeve promotes nobody: {}", field("why")),
        "failover.failed" if field("reason") == "primary_returned" => {
            let fewer = data["missing_keys"]
                .as_u64()
                .map(|keys| format!(" with {keys} fewer", keys = count(keys, "key")));
            let (node, fewer) = (field("old_primary"), fewer.unwrap_or_default());
            format!("{node} serves again{fewer}, and nobody took over")
        }
        "failover.failed" => format!("nobody took over from {}", field("old_primary")),
        "failover.writes_lost" => {
            let (node, successor) = (field("node"), field("successor"));
            match data["possibly_lost"]["bytes"].as_u64() {
                Some(0) => format!("{node} is back, and had no writes that {successor} lacks"),
                Some(bytes) => format!("{node} had writes that {successor} lacks: {}", size(bytes)),
                None => format!(
                    "{node} is back with another history, so nobody can tell whether it had writes that {successor} lacks"
                ),
            }
        }
        "sentinel.switched" => {
            format!("{} names {} as primary now", field("sentinel"), field("new_primary"))
        }
        "split_brain.detected" => "two nodes of a shard are primaries".to_owned(),
        "data.deleted" => format!(
            "{} went from {} keys to {} at once",
            field("node"),
            data["keys_before"],
            data["keys_after"]
        ),
        "data.salvaged" => format!(
            "{} of {} are kept in the backup {}",
            counted(number(&data["commands"]), "write"),
            field("node"),
            field("backup")
        ),
        "backup.requested" => format!("{} backup to {}", field("kind"), field("repository")),
        "backup.succeeded" => format!(
            "{} backup of {}: {}",
            field("kind"),
            counted(number(&data["keys"]), "key"),
            field("backup")
        ),
        "backup.failed" => format!("{} backup: {}", field("kind"), field("error")),
        "split_brain.resolved" => "one primary is left".to_owned(),
        "finding.opened" | "finding.closed" => field("title").to_owned(),
        "finding.muted" => {
            format!("{} until {}: {}", field("rule"), field("until"), field("reason"))
        }
        "finding.unmuted" => field("rule").to_owned(),
        "slots.uncovered" => match list(&data["shards"]).len() {
            1 => "1 shard has no primary".to_owned(),
            shards => format!("{shards} shards have no primary"),
        },
        "rollout.paused" => format!("a rollout stopped: {}", field("why")),
        "rollout.started" | "rollout.resumed" | "rollout.wave_done" | "rollout.succeeded"
        | "rollout.cancelled" => {
            let (done, total) = (&data["topologies_done"], &data["topologies_total"]);
            let revert = if data["reverts"].is_string() { "revert of " } else { "" };
            format!("{revert}{}, {done} of {total} topologies done", field("intent"))
        }
        "webhook.disabled" => format!("it gets no more events: {}", field("because")),
        _ => data.to_string(),
    }
}

/// What happened in a drill, in one sentence.
#[must_use]
pub fn drill_sentence(drill: &Value) -> String {
    let old = text(&drill["old_primary"]);
    let what = match text(&drill["kind"]) {
        "hand_over" => format!("{old} handed over"),
        "kill" => format!("{old} was to be killed"),
        "freeze" => format!("{old} was frozen"),
        kind => format!("{kind} of {old}"),
    };
    let came = match text(&drill["outcome"]) {
        "taken_over" => format!("{} took over", text(&drill["new_primary"])),
        "not_taken_over" => "nobody took over".to_owned(),
        "interrupted" => {
            "Reeve or its database ended in the middle, and nothing was measured".to_owned()
        }
        "cancelled" => "somebody cancelled it before another node took over".to_owned(),
        _ => "it is under way".to_owned(),
    };
    format!("{what}: {came}")
}

fn plan_or(event: &Value, told: &str) -> String {
    match (told, event["plan"].as_str()) {
        ("", Some(plan)) => format!("plan {plan}"),
        (told, _) => told.to_owned(),
    }
}

fn reason(data: &Value) -> String {
    data["reason"].as_str().map(|reason| format!(": {reason}")).unwrap_or_default()
}

fn error(error: &Value) -> String {
    let parts = [text(&error["message"]), text(&error["recovery"])];
    parts.iter().filter(|part| !part.is_empty()).copied().collect::<Vec<_>>().join(". ")
}

/// Describes the write downtime.
fn pause(data: &Value) -> String {
    let bounds = &data["unavailable_ms"];
    let shown = |field: &str| bounds[field].as_u64().map(milliseconds);
    match (shown("at_least"), shown("at_most")) {
        (Some(_), Some(most)) if bounds["at_least"] == 0 => {
            format!("; writes paused for at most {most}")
        }
        (Some(least), Some(most)) if least == most => format!("; writes paused for {most}"),
        (Some(least), Some(most)) => format!("; writes paused for {least} to {most}"),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::model::event::EventType;

    #[test]
    fn events_are_told_in_sentences() {
        let told =
            |kind: &str, data: Value| of(&json!({ "type": kind, "plan": "7", "data": data }));
        let bounds = json!({ "at_least": 40, "at_most": 60 });
        let failover =
            json!({ "old_primary": "h:1", "new_primary": "h:2", "unavailable_ms": bounds });
        assert_eq!(
            told("failover.completed", failover),
            "h:2 took over from h:1; writes paused for 40 ms to 60 ms"
        );
        assert_eq!(told("plan.succeeded", json!({ "error": null })), "plan 7");
        let error = json!({ "message": "h:1 is away", "recovery": "Start it" });
        assert_eq!(told("plan.failed", json!({ "error": error })), "h:1 is away. Start it");
        assert_eq!(
            told("node.down", json!({ "node": "h:1", "message": null })),
            "h:1 does not answer"
        );
        assert_eq!(told("node.painted", json!({ "node": "h:1" })), r#"{"node":"h:1"}"#);
    }

    #[test]
    fn every_type_of_event_has_its_sentence() {
        for kind in EventType::ALL.iter().map(|kind| kind.as_str()) {
            assert_ne!(
                of(&json!({ "type": kind, "data": { "odd": 1 } })),
                r#"{"odd":1}"#,
                "{kind}"
            );
        }
    }
}
