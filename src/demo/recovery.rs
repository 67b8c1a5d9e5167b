//! Flushes the demo's cluster, and gets its keys back.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::error::DemoError;
use super::keys;
use super::screen::Screen;
use crate::client::Client;

const WITHIN: Duration = Duration::from_mins(1);

async fn until(
    client: &Client,
    path: &str,
    is_so: impl Fn(&Value) -> bool,
) -> Result<(), DemoError> {
    let begun = Instant::now();
    while !is_so(&client.get(path).await?) {
        if begun.elapsed() > WITHIN {
            return Err(DemoError::Keys("the writes are not being archived".to_owned()));
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}

pub(super) async fn flush_and_restore(
    client: &Client,
    name: &str,
    slots: &Value,
    count: usize,
    screen: &mut Screen,
) -> Result<(), DemoError> {
    let recovery = format!("/v1/topologies/{name}/recovery");
    until(client, &recovery, |recovery| recovery["windows"][0].is_object()).await?;
    let shards = keys::flush(slots).await?;
    screen.line("  FLUSHALL on all primaries: no key is left");
    let has_all = |recovery: &Value| {
        recovery["points"][0]["detail"]
            .as_str()
            .is_some_and(|detail| detail.contains(&format!(" {shards} shards")))
    };
    until(client, &recovery, has_all).await?;
    screen.line(&format!("  reeve restore {name} --before flush"));
    let body = json!({ "intent": { "kind": "restore", "before": "flush" }, "plan": { "accept": [format!("overwrite:{name}")] } });
    let plan = client.submit(&format!("/v1/topologies/{name}/plans"), &body, Some(60)).await?;
    if plan["state"] != "succeeded" {
        return Err(DemoError::Plan(format!(
            "to restore has not succeeded: {}",
            plan["error"]["message"]
        )));
    }
    keys::read(slots, count).await?;
    screen.line(&format!("  all {count} keys are back"));
    Ok(())
}
