//! Writes a topology as a readable file, with defaults omitted and the name first.

use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::{Map, Value, json};
use serde_saphyr::FlowMap;

use super::super::failure::Failure;
use crate::domain::model::spec::Spec;

/// The fields that are written first, in this order; the others follow alphabetically.
const FIRST: [&str; 12] = [
    "name",
    "labels",
    "spec",
    "mode",
    "master_name",
    "shards",
    "replicas_per_shard",
    "replicas",
    "address",
    "zone",
    "host",
    "nodes",
];

/// The body by which a topology could be created, as `apply` reads it.
#[must_use]
pub fn document(topology: &Value) -> Value {
    let mut spec = topology["spec"].clone();
    // What somebody on call does to nodes is no part of a file.
    if let Some(overrides) = spec.get_mut("overrides").and_then(Value::as_object_mut) {
        overrides.remove("drained");
    }
    let mut document = json!({ "name": topology["name"], "spec": short(&spec) });
    if topology["labels"].as_object().is_some_and(|labels| !labels.is_empty()) {
        document["labels"] = topology["labels"].clone();
    }
    document
}

/// As YAML, with each node on a line of its own.
pub fn yaml(document: &Value) -> Result<String, Failure> {
    serde_saphyr::to_string(&Ordered(document)).map_err(|error| Failure::Failed(error.to_string()))
}

/// A spec with all defaults filled in, for comparison. One that does not parse is returned
/// unchanged, for the server to validate.
#[must_use]
pub fn whole(spec: &Value) -> Value {
    let read = serde_json::from_value::<Spec>(spec.clone());
    read.ok().and_then(|spec| serde_json::to_value(spec).ok()).unwrap_or_else(|| spec.clone())
}

/// A spec without nulls and without top-level fields that equal their defaults.
fn short(spec: &Value) -> Value {
    let all = whole(spec);
    let mut short = without_nulls(spec);
    let names: Vec<String> = short.as_object().into_iter().flat_map(Map::keys).cloned().collect();
    for name in names {
        let mut shorter = short.clone();
        if let Some(fields) = shorter.as_object_mut() {
            fields.remove(&name);
        }
        if serde_json::from_value::<Spec>(shorter.clone()).is_ok() && whole(&shorter) == all {
            short = shorter;
        }
    }
    short
}

fn without_nulls(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.iter().filter(|(_, value)| !value.is_null());
            Value::Object(
                fields.map(|(name, value)| (name.clone(), without_nulls(value))).collect(),
            )
        }
        Value::Array(items) => items.iter().map(without_nulls).collect(),
        other => other.clone(),
    }
}

/// A value whose objects are written in the order in which people read them.
struct Ordered<'a>(&'a Value);

impl Serialize for Ordered<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Value::Array(items) => serializer.collect_seq(items.iter().map(Item)),
            Value::Object(fields) => {
                let place = |name: &str| FIRST.iter().position(|first| *first == name);
                let mut fields: Vec<_> = fields.iter().collect();
                fields.sort_by_key(|(name, _)| place(name).unwrap_or(FIRST.len()));
                let mut map = serializer.serialize_map(Some(fields.len()))?;
                for (name, value) in fields {
                    map.serialize_entry(name, &Ordered(value))?;
                }
                map.end()
            }
            other => other.serialize(serializer),
        }
    }
}

/// An item of a list; nodes are short enough for one line.
struct Item<'a>(&'a Value);

impl Serialize for Item<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Value::Object(_) => FlowMap(Ordered(self.0)).serialize(serializer),
            other => Ordered(other).serialize(serializer),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::model::yaml::from_yaml;

    fn topology() -> Value {
        let node =
            |n: u8, zone: &str| json!({ "address": format!("10.0.0.{n}:6379"), "zone": zone });
        let spec = json!({ "mode": "cluster", "shards": 3, "nodes": [node(1, "a"), node(2, "b"), node(3, "1")],
            "settings": { "appendonly": "yes" }, "credentials": { "admin": "orders" } });
        json!({ "name": "orders", "labels": { "team": "shop" }, "version": 3, "spec": whole(&spec) })
    }

    #[test]
    fn a_file_has_what_was_chosen_and_nothing_else() {
        let written = yaml(&document(&topology())).unwrap();
        let wanted = "\
name: orders
labels:
  team: shop
spec:
  mode: cluster
  shards: 3
  nodes:
  - {address: 10.0.0.1:6379, zone: a}
";
        assert!(written.starts_with(wanted), "{written}");
        assert!(written.contains("    admin: orders\n"), "{written}");
        for left_out in ["placement", "failover", "replicas_per_shard", "null", "version"] {
            assert!(!written.contains(left_out), "{left_out} in {written}");
        }
    }

    #[test]
    fn what_is_written_reads_as_the_same() {
        let topology = topology();
        let read = from_yaml(&yaml(&document(&topology)).unwrap()).unwrap();
        assert_eq!(whole(&read["spec"]), topology["spec"]);
        assert_eq!((&read["name"], &read["labels"]), (&topology["name"], &topology["labels"]));
    }
}
