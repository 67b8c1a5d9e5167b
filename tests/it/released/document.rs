//! Clients that were generated from the released OpenAPI document keep working: its names stay, nothing more is
//! required of them, nothing less is promised to them, and its closed enums get no new values.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use serde_json::{Value, json};

use super::DOCUMENT;
use crate::openapi::repository;

/// How the lines begin that tell of a break which the changelog has, or of a plan of a new kind.
const EXCEPTED: &[&str] = &[
    "Intent may be",
    "Rule may be anything",
    "get /v1/topologies/{name}/findings.rules is gone",
    "post finding.detected is gone",
    "post finding.resolved is gone",
    "MarkKind may be BacklogMark",
    "MarkKind may be CertificatesLoadedMark",
    "MarkKind may be ClientsOutMark",
    "MarkKind may be CopyMark",
    "MarkKind may be TookOverMark",
    "MarkKind may be MarkKindExpiriesHeld",
    "MarkKind may be KeysTakenMark",
    "MarkKind may be MarkKindRestoring",
    "MarkKind may be RestoredMark",
    "MarkKind may be LoginEndedMark",
    "MarkKind may be LoginToldMark",
    "MarkKind may be MarkKindReconnected",
    "MarkKind may be RestartDueMark",
    "MarkKind may be UserMark",
];

struct Comparison<'a> {
    released: &'a Value,
    present: &'a Value,
    /// The named schemas that were compared, and whether as something that clients write.
    compared: BTreeSet<(&'a str, bool)>,
    broken: BTreeSet<String>,
}

/// Each promise of the released document that the present one breaks, as a line.
fn broken(released: &Value, present: &Value) -> BTreeSet<String> {
    let mut it = Comparison { released, present, compared: [].into(), broken: [].into() };
    for (section, by_client) in [("paths", true), ("webhooks", false)] {
        for (path, methods) in object(&released[section]) {
            for (method, old) in object(methods) {
                let (at, new) = (format!("{method} {path}"), &present[section][path][method]);
                if it.stays(&at, new) {
                    it.operation(&at, old, new, by_client);
                }
            }
        }
    }
    it.broken
}

impl<'a> Comparison<'a> {
    fn stays(&mut self, at: &str, now: &Value) -> bool {
        self.broken.extend(now.is_null().then(|| format!("{at} is gone")));
        !now.is_null()
    }

    fn operation(&mut self, at: &str, old: &'a Value, new: &'a Value, by_client: bool) {
        let [was, is] = [old, new].map(|operation| {
            let all = list(&operation["parameters"]).iter();
            let all = all.map(|p| (p["name"].as_str().unwrap(), &p["schema"], &p["required"]));
            all.map(|(name, schema, required)| (name, (schema, required == true))).collect()
        });
        self.fields(at, &was, &is, by_client);
        self.content(at, &old["requestBody"], &new["requestBody"], by_client);
        for (status, old) in object(&old["responses"]) {
            self.content(&format!("{at} {status}"), old, &new["responses"][status], !by_client);
        }
    }

    fn content(&mut self, at: &str, old: &'a Value, new: &'a Value, by_client: bool) {
        for (kind, old) in object(&resolved(self.released, old)["content"]) {
            let new = &resolved(self.present, new)["content"][kind];
            if self.stays(&format!("{at} {kind}"), new) {
                self.schema(at, &old["schema"], &new["schema"], by_client);
            }
        }
    }

    fn fields(&mut self, at: &str, was: &Fields<'a>, is: &Fields<'a>, by_client: bool) {
        for (name, (old, _)) in was {
            let (at, new) = (format!("{at}.{name}"), is.get(name).map_or(&Value::Null, |f| f.0));
            if self.stays(&at, new) {
                self.schema(&at, old, new, by_client);
            }
        }
        let (reader, writer) = if by_client { (is, was) } else { (was, is) };
        for (name, (_, required)) in reader {
            if *required && !writer.get(name).is_some_and(|field| field.1) {
                self.broken.insert(format!("{at}.{name} is required, and may be missing"));
            }
        }
    }

    fn schema(&mut self, at: &str, old: &'a Value, new: &'a Value, by_client: bool) {
        if name(old).is_some_and(|name| !self.compared.insert((name, by_client))) {
            return;
        }
        let at = name(old).unwrap_or(at);
        let (old, new) = (resolved(self.released, old), resolved(self.present, new));
        self.fields(at, &fields(self.released, old), &fields(self.present, new), by_client);
        let (reader, writer) = if by_client { (new, old) } else { (old, new) };
        for keyword in ["type", "enum", "oneOf"].into_iter().filter(|k| !reader[k].is_null()) {
            let known: Vec<String> = list(&reader[keyword]).iter().map(choice).collect();
            let anything = writer[keyword].is_null().then(|| "anything".to_owned());
            let written = list(&writer[keyword]).iter().map(choice).chain(anything);
            let unknown = written.filter(|choice| !known.contains(choice));
            self.broken.extend(unknown.map(|it| format!("{at} may be {it}, which is unknown")));
        }
        for old in list(&old["oneOf"]) {
            if let Some(new) = list(&new["oneOf"]).iter().find(|new| choice(new) == choice(old)) {
                self.schema(at, old, new, by_client);
            }
        }
        for inner in ["items", "additionalProperties"].into_iter().filter(|k| old[k].is_object()) {
            self.schema(&format!("{at}[]"), &old[inner], &new[inner], by_client);
        }
    }
}

/// By name: the schema, and whether it is required.
type Fields<'a> = BTreeMap<&'a str, (&'a Value, bool)>;

fn fields<'a>(document: &'a Value, schema: &'a Value) -> Fields<'a> {
    let required = |name: &str| list(&schema["required"]).iter().any(|it| it == name);
    let own = object(&schema["properties"]).map(|(name, it)| (&**name, (it, required(name))));
    let parts = list(&schema["allOf"]).iter().map(|part| resolved(document, part));
    own.chain(parts.flat_map(|part| fields(document, part))).collect()
}

/// What tells one of several choices from the others.
fn choice(value: &Value) -> String {
    let word = name(value).or(value.as_str()).or(value["type"].as_str());
    word.map_or_else(|| value.to_string(), ToOwned::to_owned)
}

fn object(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// A single value counts as a list of one.
fn list(value: &Value) -> &[Value] {
    match value {
        Value::Array(all) => all,
        Value::Null => &[],
        one => std::slice::from_ref(one),
    }
}

fn name(value: &Value) -> Option<&str> {
    value["$ref"].as_str()?.rsplit('/').next()
}

fn resolved<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    let path = value["$ref"].as_str().and_then(|path| path.strip_prefix('#'));
    path.and_then(|path| document.pointer(path)).unwrap_or(value)
}

fn read(path: &str) -> Value {
    serde_json::from_slice(&fs::read(repository().join(path)).unwrap()).unwrap()
}

#[test]
fn generated_clients_still_fit() {
    let mut broken = broken(&read(DOCUMENT), &read("openapi/reeve.json"));
    broken.retain(|line| !EXCEPTED.iter().any(|start| line.starts_with(start)));
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn a_broken_promise_is_found_and_an_addition_is_none() {
    let released = read(DOCUMENT);
    for (schema, part, value, told) in [
        ("Plan/properties", "reason", json!(null), Some("Plan.reason is gone")),
        ("Plan/properties/topology", "type", json!("integer"), Some("Plan.topology may be")),
        ("Plan", "required", json!([]), Some("Plan.id is required")),
        ("CreateToken", "required", json!(["expires_at"]), Some("CreateToken.expires_at is req")),
        ("Phase", "enum", json!(["odd"]), Some("Phase may be odd")),
        ("Ceiling", "enum", json!(["none"]), Some("Ceiling may be outage")),
        ("Plan/properties", "newer", json!({ "type": "string" }), None),
        ("CreateToken/properties", "newer", json!({ "type": "string" }), None),
    ] {
        let mut present = released.clone();
        present.pointer_mut(&format!("/components/schemas/{schema}")).unwrap()[part] = value;
        let broken = broken(&released, &present);
        let is_told = |told| broken.iter().any(|line| line.starts_with(told));
        assert!(told.map_or(broken.is_empty(), is_told), "{schema} {part}: {broken:#?}");
    }
}
