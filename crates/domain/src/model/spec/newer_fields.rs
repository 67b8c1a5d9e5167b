//! Spec fields added after the first release. Clients generated from that release's OpenAPI
//! document drop them when they send a spec back, so an omitted field keeps its current value; null
//! clears it.

use serde_json::Value;

use crate::model::spec::Spec;

/// Nested fields as `(parent, field)`. The parents exist in the first release.
const NEWER: [(&str, &str); 9] = [
    ("credentials", "nodes"),
    ("credentials", "former"),
    ("placement", "primaries"),
    ("tls", "credential"),
    ("tls", "server_name"),
    ("tls", "verify"),
    ("tls", "sentinels"),
    ("failover", "silence_seconds"),
    ("failover", "assist"),
];

/// Top-level fields, each with the modes that have it.
const NEWER_OF_SPEC: [(&[&str], &str); 2] =
    [(&["replication"], "master_name"), (&["cluster", "replication", "sentinel"], "users")];

/// Copies the newer fields that `sent` omits from the current spec.
pub fn keep(sent: &mut Value, now: &Spec) {
    fill(sent, &serde_json::to_value(now).unwrap_or_default(), |_, value| value.clone());
}

/// Explicitly clears the newer fields that `sent` omits, as applying a file requires. Keeps
/// `credentials.former`, which only a rotation clears.
pub fn take_away(sent: &mut Value, now: &Value) {
    fill(sent, now, |field, value| match field {
        "former" => value.clone(),
        "nodes" => serde_json::json!({}),
        _ => Value::Null,
    });
}

/// Sets each newer field that is in `now` but not in `sent` to `make(name, current value)`.
fn fill(sent: &mut Value, now: &Value, make: fn(&str, &Value) -> Value) {
    for (modes, field) in NEWER_OF_SPEC {
        let has_it = modes.iter().any(|mode| sent["mode"] == *mode);
        let value = now.get(field).filter(|_| has_it);
        if let (Value::Object(sent), Some(value)) = (&mut *sent, value) {
            sent.entry(field).or_insert_with(|| make(field, value));
        }
    }
    for (parent, field) in NEWER {
        let Some(Value::Object(sent)) = sent.get_mut(parent) else { continue };
        if let Some(value) = now.get(parent).and_then(|parent| parent.get(field)) {
            sent.entry(field).or_insert_with(|| make(field, value));
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_spec_that_takes_every_newer_field_away_can_be_read() {
        let mut file = json!({ "mode": "replication", "replicas": 0, "nodes": [],
            "credentials": {}, "placement": {}, "tls": {}, "failover": {} });
        let mut now = json!({ "master_name": "x", "users": "x" });
        for (parent, field) in NEWER {
            now[parent][field] = json!("x");
        }
        take_away(&mut file, &now);
        let spec: Spec = serde_json::from_value(file).unwrap();
        assert_eq!(spec.credentials().former.as_deref(), Some("x"));
    }

    #[test]
    fn the_name_for_clients_stays_unless_it_is_taken_away() {
        let spec = |name: Value| {
            let mut spec = json!({ "mode": "replication", "replicas": 0, "nodes": [] });
            spec["master_name"] = name;
            spec
        };
        let now: Spec = serde_json::from_value(spec("mymaster".into())).unwrap();
        let mut dropped = spec(Value::Null);
        dropped.as_object_mut().unwrap().remove("master_name");
        for (mut sent, kept) in [
            (dropped, spec("mymaster".into())),
            (spec(Value::Null), spec(Value::Null)),
            (spec("orders".into()), spec("orders".into())),
            (Value::Null, Value::Null),
        ] {
            keep(&mut sent, &now);
            assert_eq!(sent, kept);
        }
    }

    #[test]
    fn what_an_older_client_drops_stays() {
        let spec =
            |tls: Value| json!({ "mode": "replication", "replicas": 0, "nodes": [], "tls": tls });
        let now: Spec =
            serde_json::from_value(spec(json!({ "credential": "a", "verify": "ca" }))).unwrap();
        for (sent, kept) in [
            (json!({ "ca": null }), json!({ "ca": null, "credential": "a", "verify": "ca" })),
            (json!({ "credential": null }), json!({ "credential": null, "verify": "ca" })),
            (json!({ "credential": "b" }), json!({ "credential": "b", "verify": "ca" })),
            (Value::Null, Value::Null),
        ] {
            let mut body = spec(sent);
            keep(&mut body, &now);
            assert_eq!(body, spec(kept));
        }
    }
}
