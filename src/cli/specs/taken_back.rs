//! Detects changes made by others since the last `apply` that an outdated file would revert, such
//! as a replaced node or a drained zone.
//!
//! Every version of a topology is kept, and `apply` tags its plans in their reason, so the versions
//! since its last plan show who changed what. A value in the file is outdated if one of those
//! versions had it and a later one changed it, or if it is a number that goes against their changes.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde_json::Value;

use super::super::answers::{path, text, up_to};
use super::super::words::time;
use super::differences::{Difference, Place, flat};
use super::written::whole;
use crate::client::{Client, ClientError};
use crate::domain::model::size;

type FlatSpec = BTreeMap<Place, Value>;

/// The prefix of the reason in every plan that `apply` creates.
pub const REASON: &str = "reeve apply";

/// A difference that would revert a change, and the version that made that change.
#[derive(Debug, Clone, PartialEq)]
pub struct TakenBack {
    pub difference: Difference,
    pub version: Value,
}

impl TakenBack {
    /// The edit to the file that keeps the change:
    /// `+ nodes: {address: h:7, zone: c}   # version 4 by night-shift, 04:31:07`.
    #[must_use]
    pub fn line_for_file(&self) -> String {
        let version = &self.version;
        format!(
            "  {}   # version {} by {}, {}",
            self.difference.reversed().line(),
            version["version"],
            text(&version["author"]),
            time(&version["created_at"])
        )
    }
}

/// The versions since `apply` last made one, the oldest first; all of them if it never did.
pub async fn versions_since(client: &Client, topology: &Value) -> Result<Vec<Value>, ClientError> {
    let made_at = |of: &Value| text(&of["created_at"]).parse::<DateTime<Utc>>().ok();
    // Another topology may have had this name before.
    let is_of_another = |plan: &Value| made_at(plan) < made_at(topology);
    // A proposal that nobody started has made no version, and another plan may have taken its number.
    let has_begun = |plan: &Value| !plan["started_at"].is_null() || plan["state"] == "queued";
    let is_applied = |plan: &Value| text(&plan["reason"]).starts_with(REASON) && has_begun(plan);
    let is_last = |plan: &Value| is_applied(plan) || is_of_another(plan);
    let topology = text(&topology["name"]);
    let plans = up_to(client, "/v1/plans", &[("topology", Some(topology))], is_last).await?;
    let applied = plans.last().filter(|plan| is_applied(plan) && !is_of_another(plan));
    let first = applied.and_then(|plan| plan["to_version"].as_u64()).unwrap_or(1);
    let versions = path(&["topologies", topology, "versions"]);
    let is_first = |version: &Value| version["version"].as_u64() <= Some(first);
    let mut versions = up_to(client, &versions, &[], is_first).await?;
    // Reeve takes refused settings out again: that version replaces the one that failed, and is nobody's change.
    versions.dedup_by(|failed, next| {
        next["author"] == "reeve" && next["spec"]["settings"] != failed["spec"]["settings"]
    });
    versions.reverse();
    Ok(versions)
}

/// The differences that would restore a value from an earlier one of `versions`.
#[must_use]
pub fn taken_back(differences: &[Difference], versions: &[Value]) -> Vec<TakenBack> {
    let specs: Vec<_> = versions.iter().map(|version| flat(&whole(&version["spec"]))).collect();
    let brought = |difference: &Difference| {
        let had_it = |spec: &FlatSpec| spec.get(&difference.place) == difference.wanted.as_ref();
        let last =
            specs.iter().rposition(had_it).or_else(|| partly_restored(difference, &specs))?;
        Some(TakenBack { difference: difference.clone(), version: versions.get(last + 1)?.clone() })
    };
    differences.iter().filter_map(brought).collect()
}

/// The position of the last spec with another number in this place, if the file lowers what has been raised or
/// added, or raises what has been lowered: by the last change, or by all together.
fn partly_restored(difference: &Difference, specs: &[FlatSpec]) -> Option<usize> {
    let number = |value: Option<&Value>| value?.as_u64().or_else(|| size::bytes(value?.as_str()?));
    let (place, now) = (&difference.place, difference.now.as_ref());
    let last = specs.iter().rposition(|spec| spec.get(place) != now)?;
    let (now, wanted) = (number(now)?, number(difference.wanted.as_ref())?);
    let goes_back_to =
        |spec: &FlatSpec| wanted.cmp(&now) == number(spec.get(place)).unwrap_or(0).cmp(&now);
    (wanted != now && (goes_back_to(&specs[0]) || goes_back_to(&specs[last]))).then_some(last)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::differences::differences;
    use super::*;

    fn spec(nodes: [u8; 2], memory: &str) -> Value {
        let nodes = nodes.map(|n| json!({ "address": format!("h:{n}"), "zone": "a" }));
        json!({ "mode": "replication", "replicas": 1, "nodes": nodes, "settings": { "maxmemory": memory } })
    }

    fn found(versions: &[Value], file: &Value) -> Vec<String> {
        let number = |(index, spec): (usize, &Value)| json!({ "version": index + 1, "author": "night-shift", "spec": whole(spec) });
        let versions: Vec<Value> = versions.iter().enumerate().map(number).collect();
        let now = &versions.last().unwrap()["spec"];
        let taken = taken_back(&differences(now, &whole(file)), &versions);
        taken.iter().map(|taken| taken.line_for_file().trim().to_owned()).collect()
    }

    #[test]
    fn a_node_that_was_replaced_at_night_is_not_taken_back() {
        let versions = [spec([1, 2], "1gb"), spec([1, 3], "1gb")];
        let lines = found(&versions, &spec([1, 2], "2gb"));
        assert_eq!(lines.len(), 2, "{lines:?}");
        assert!(lines[0].starts_with("- nodes: {address: h:2, zone: a}"), "{lines:?}");
        assert!(lines[1].starts_with("+ nodes: {address: h:3, zone: a}"), "{lines:?}");
        assert!(lines[1].contains("# version 2 by night-shift"), "{lines:?}");
    }

    #[test]
    fn a_limit_that_was_raised_at_night_is_not_lowered_part_of_the_way() {
        let versions = [spec([1, 2], "500mb"), spec([1, 2], "8gb")];
        assert_eq!(found(&versions, &spec([1, 2], "1gb")).len(), 1);
        assert!(found(&versions, &spec([1, 2], "10gb")).is_empty());
        let versions = [spec([1, 2], "500mb"), spec([1, 2], "9gb"), spec([1, 2], "8gb")];
        assert_eq!(found(&versions, &spec([1, 2], "1gb")).len(), 1);
        let mut unlimited = spec([1, 2], "");
        unlimited["settings"] = json!({});
        assert_eq!(found(&[unlimited, spec([1, 2], "8gb")], &spec([1, 2], "1gb")).len(), 1);
    }

    #[test]
    fn what_is_new_in_the_file_takes_nothing_back() {
        let versions = [spec([1, 2], "1gb"), spec([1, 3], "1gb")];
        assert!(found(&versions, &spec([1, 3], "2gb")).is_empty());
        // Since the last time, nobody else changed anything: whoever goes back to an old value means it.
        assert!(found(&versions[1..], &spec([1, 2], "1gb")).is_empty());
    }
}
