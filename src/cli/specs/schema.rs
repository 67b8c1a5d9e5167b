//! `reeve schema`: what an editor needs to check and complete files for `apply`.

use std::collections::BTreeSet;

use clap::Args;
use serde_json::{Map, Value, json};

use super::super::failure::Failure;
use super::super::terminal::print;

/// Print the JSON Schema of the files that `apply` reads
#[derive(Debug, Args)]
#[command(after_help = "\
Editors with the YAML language server take it from the first line of a file:
  reeve schema > reeve.schema.json
  # yaml-language-server: $schema=reeve.schema.json")]
pub struct SchemaArgs {}

/// Where the API document has its schemas, and where a JSON Schema has them.
const FROM: &str = "#/components/schemas/";
const TO: &str = "#/$defs/";

impl SchemaArgs {
    /// `document` is the OpenAPI document, which is generated from the code.
    pub fn run(&self, document: &str) -> Result<(), Failure> {
        let document = serde_json::from_str(document)
            .map_err(|error| Failure::Failed(format!("the API document is broken: {error}")))?;
        print(&format!("{:#}", schema(&document)))
    }
}

/// The schema of the body that creates a topology, without the options of its plan.
fn schema(document: &Value) -> Value {
    let schemas = &document["components"]["schemas"];
    let mut schema = schemas["CreateTopology"].clone();
    if let Some(properties) = schema["properties"].as_object_mut() {
        properties.remove("plan");
    }
    schema["$schema"] = json!("https://json-schema.org/draft/2020-12/schema");
    schema["title"] = json!("A topology of Reeve");
    let (mut needed, mut found) = (BTreeSet::new(), Map::new());
    refer(&mut schema, &mut needed);
    while let Some(name) = needed.pop_first() {
        if !found.contains_key(&name) {
            let mut definition = schemas[&name].clone();
            refer(&mut definition, &mut needed);
            found.insert(name, definition);
        }
    }
    schema["$defs"] = Value::Object(found);
    schema
}

/// Rewrites references to point into `$defs`, and collects their names in `needed`.
fn refer(value: &mut Value, needed: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            // `discriminator` is specific to OpenAPI.
            fields.remove("discriminator");
            fields.values_mut().for_each(|field| refer(field, needed));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| refer(item, needed)),
        Value::String(reference) => {
            if let Some(name) = reference.strip_prefix(FROM) {
                needed.insert(name.to_owned());
                *reference = format!("{TO}{name}");
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_schema_stands_alone() {
        let document = include_str!("../../../openapi/reeve.json");
        let schema = schema(&serde_json::from_str(document).unwrap());
        let text = schema.to_string();
        assert!(!text.contains(FROM) && !text.contains("discriminator"));
        for name in ["PoolOrder", "ClusterSpec", "NodeSpec", "TlsSpec"] {
            assert!(schema["$defs"][name].is_object(), "{name}");
        }
        assert!(schema["$defs"]["Plan"].is_null() && schema["properties"]["plan"].is_null());
        assert_eq!(schema["required"], json!(["name", "spec"]));
    }
}
