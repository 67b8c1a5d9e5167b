//! Rejects unknown names in a simulated failure. Otherwise every topology would survive the loss of
//! a misspelt zone.

use std::collections::BTreeSet;

use super::failure::Failure;
use crate::model::{FieldError, Topology};

/// An error for each unknown name, listing the valid ones.
#[must_use]
pub fn unknown_names(wanted: &Topology, fail: &Failure) -> Vec<FieldError> {
    let places = wanted.places();
    if *fail == Failure::default() {
        let why = "name what fails: `nodes`, `hosts` or `zones`";
        return vec![FieldError::new("/fail", why)];
    }
    let zones = places.values().map(|place| place.zone.clone()).collect();
    let hosts = places.values().map(|place| place.machine().to_owned()).collect();
    let nodes = places.keys().map(ToString::to_string).collect();
    let failing: Vec<String> = fail.nodes.iter().map(ToString::to_string).collect();
    let mut wrong = among("node", &failing, &nodes);
    wrong.extend(among("host", &fail.hosts, &hosts));
    wrong.extend(among("zone", &fail.zones, &zones));
    wrong
}

/// How many valid names an error lists; a topology may have a thousand nodes.
const NAMED: usize = 20;

fn among(kind: &str, names: &[String], known: &BTreeSet<String>) -> Vec<FieldError> {
    let unknown = names.iter().enumerate().filter(|(_, name)| !known.contains(*name));
    let wrong = unknown.map(|(i, name)| {
        let known: Vec<&str> = known.iter().map(String::as_str).take(NAMED).collect();
        let why = format!("the topology has no {kind} `{name}`; it has {}", known.join(", "));
        FieldError::new(format!("/fail/{kind}s/{i}"), why)
    });
    wrong.collect()
}
