//! What stands in the way of a maintenance, found out before anything is changed.

use std::collections::BTreeSet;

use serde_json::Value;

use super::plans::{Plans, restart};
use super::selection::Selection;
use crate::cli::answers::{list, text, texts};
use crate::cli::change::warnings;
use crate::cli::consent;
use crate::cli::failure::{Failure, accepting};
use crate::cli::restarts::How;
use crate::cli::terminal::tell;

/// Shows the warnings of all plans, and fails with everything that a topology would refuse or ask.
pub async fn refuse_unfit(
    selection: &Selection,
    topologies: &[Value],
    plans: &Plans<'_>,
    how: How,
) -> Result<(), Failure> {
    let (names, hosts) = (selection.topologies(), selection.hosts());
    let (mut obstacles, mut hazards) = (Vec::new(), Vec::new());
    for topology in topologies.iter().filter(|topology| names.contains(text(&topology["name"]))) {
        let name = text(&topology["name"]);
        if let Some(why) = obstacle(selection, topology) {
            obstacles.push(format!("  {name}: {why}"));
            continue;
        }
        let restarts = hosts.values().filter_map(|on| Some(restart(on.get(name)?, how)));
        let intents: Vec<Value> = selection.drains(topology).into_iter().chain(restarts).collect();
        let mut warned = BTreeSet::new();
        for intent in intents {
            match plans.preview(name, &intent).await {
                Ok(preview) => {
                    warned.extend(warnings(name, &preview, &[]).lines().map(str::to_owned));
                    hazards.extend(unaccepted(&preview, plans));
                }
                Err(failure) if failure.code().is_some() => {
                    obstacles.push(format!("  {name}: {}", failure.message().unwrap_or_default()));
                    break;
                }
                Err(failure) => return Err(failure),
            }
        }
        for warning in warned {
            tell(&format!("{name}: {warning}"))?;
        }
    }
    if !obstacles.is_empty() {
        return Err(Failure::Failed(format!(
            "nothing was changed, since some topologies are not ready:\n{}\n  to go on without one, add: --except TOPOLOGY",
            obstacles.join("\n")
        )));
    }
    hazards.sort_by(|one, other| text(&one["id"]).cmp(text(&other["id"])));
    hazards.dedup_by(|one, other| one["id"] == other["id"]);
    if hazards.is_empty() {
        return Ok(());
    }
    let by_id = hazards.iter().filter(|hazard| !is_write_pause(hazard));
    Err(Failure::Consent(format!(
        "nothing was changed, since this has to be accepted:\n{}\n  if you accept it, add:{}{}",
        consent::listed(&hazards),
        if hazards.iter().any(is_write_pause) { " --accept-write-pauses" } else { "" },
        accepting(by_id.map(|hazard| text(&hazard["id"])))
    )))
}

/// What the preview of no single plan would show.
fn obstacle(selection: &Selection, topology: &Value) -> Option<String> {
    let status = &topology["status"];
    if status["phase"] != "steady" {
        return Some(format!("it is {}: {}", text(&status["phase"]), text(&status["reason"])));
    }
    let nodes = selection.data_nodes(text(&topology["name"]));
    let is_inside = |shard: &&Value| texts(&shard["members"]).iter().all(|m| nodes.contains(m));
    let shard = list(&topology["layout"]["shards"]).iter().find(is_inside)?;
    Some(format!(
        "shard {} has no member outside of {} that could take over",
        shard["index"], selection.place
    ))
}

/// These are accepted as a kind: the pause of the way back has the id of a successor that is not chosen yet.
fn is_write_pause(hazard: &Value) -> bool {
    hazard["kind"] == "write_pause"
}

fn unaccepted(preview: &Value, plans: &Plans<'_>) -> Vec<Value> {
    let needed = texts(&preview["consent_needed"]);
    let is_accepted = |hazard: &Value| match is_write_pause(hazard) {
        true => plans.accepts_write_pauses,
        false => plans.accepted.iter().any(|id| id == text(&hazard["id"])),
    };
    let is_open = |hazard: &&Value| needed.contains(&text(&hazard["id"])) && !is_accepted(hazard);
    list(&preview["hazards"]).iter().filter(is_open).cloned().collect()
}
