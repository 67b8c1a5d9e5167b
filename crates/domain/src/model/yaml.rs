//! Parses hand-written YAML into the equivalent JSON value, and writes such a value as YAML.

use serde_json::{Map, Value};

/// The ratio of aliases to anchors says nothing: three zones may be named by a thousand nodes. Other limits bound what
/// aliases expand to.
fn options() -> serde_saphyr::Options {
    serde_saphyr::options! {
        strict_booleans: true,
        leading_zero_numbers_as_strings: true,
        budget: serde_saphyr::budget! { enforce_alias_anchor_ratio: false },
    }
}

/// Reads one document.
pub fn from_yaml(text: &str) -> Result<Value, String> {
    let mut value: Value =
        serde_saphyr::from_str_with_options(text, options()).map_err(|error| error.to_string())?;
    stringify_fields(&mut value);
    Ok(value)
}

/// Reads all documents of a file, which `---` separates; empty ones are left out.
pub fn documents(text: &str) -> Result<Vec<Value>, String> {
    let mut values: Vec<Value> = serde_saphyr::from_multiple_with_options(text, options())
        .map_err(|error| error.to_string())?;
    values.iter_mut().for_each(stringify_fields);
    Ok(values)
}

/// Quotes the whole numbers that JSON has for shards and settings. Any other number has lost how it was written.
pub fn quote_shards_and_settings(value: &mut Value) {
    let quote = |value: &mut Value| {
        if value.is_i64() || value.is_u64() {
            write_text(value);
        }
    };
    match value {
        Value::Array(items) => items.iter_mut().for_each(quote_shards_and_settings),
        Value::Object(fields) => {
            for (name, field) in fields {
                match (name.as_str(), field) {
                    ("settings", Value::Object(settings)) => settings.values_mut().for_each(quote),
                    ("shard" | "from" | "to", field) => quote(field),
                    (_, field) => quote_shards_and_settings(field),
                }
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Writes one document. Long lines are not folded, so that a command can be searched for and copied.
#[must_use]
pub(crate) fn to_yaml(value: &Value) -> String {
    let options = serde_saphyr::ser_options! {
        compact_list_indent: false,
        folded_wrap_chars: usize::MAX,
    };
    // JSON is YAML too.
    serde_saphyr::to_string_with_options(value, options).unwrap_or_else(|_| format!("{value}\n"))
}

/// Fields that are always strings, even if an unquoted value looks like another type.
const TEXTS: &str = "from host master_name name password reason server_name shard to username zone";
/// Objects whose values are all strings.
const STRING_MAPS: &str = "labels settings zones";

/// Converts the known string fields to strings, since YAML reads `zone: 1` as a number.
fn stringify_fields(value: &mut Value) {
    let is_one = |names: &str, name: &str| names.split(' ').any(|known| known == name);
    match value {
        Value::Array(items) => items.iter_mut().for_each(stringify_fields),
        Value::Object(fields) => {
            for (name, field) in fields {
                match field {
                    Value::Object(texts) if is_one(STRING_MAPS, name) => {
                        write_all(texts, name == "settings")
                    }
                    Value::Array(names) if name == "zones" || name == "hosts" => {
                        names.iter_mut().for_each(write_text);
                        names.iter_mut().for_each(stringify_fields);
                    }
                    field if is_one(TEXTS, name) => write_text(field),
                    field => stringify_fields(field),
                }
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn write_all(fields: &mut Map<String, Value>, are_settings: bool) {
    for value in fields.values_mut() {
        match value {
            // Servers accept only `yes` and `no`.
            Value::Bool(yes) if are_settings => *value = if *yes { "yes" } else { "no" }.into(),
            value => write_text(value),
        }
    }
}

fn write_text(value: &mut Value) {
    match value {
        Value::Number(number) => *value = Value::String(number.to_string()),
        Value::Bool(truth) => *value = Value::String(truth.to_string()),
        Value::Null | Value::String(_) | Value::Array(_) | Value::Object(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn yaml_is_read_as_it_is_meant() {
        let text = "\
name: orders   # a comment
spec:
  mode: replication
  replicas: 1
  nodes:
    - {address: '10.0.0.1:6379', zone: 01}
    - address: 10.0.0.2:6379
      zone: b
  settings:
    appendonly: yes
    activedefrag: true
    maxclients: 1000
    maxmemory: 2gb
    save: ''
";
        let read = from_yaml(text).unwrap();
        let spec = &read["spec"];
        assert_eq!((&read["name"], &spec["replicas"]), (&json!("orders"), &json!(1)));
        assert_eq!(spec["nodes"][0], json!({ "address": "10.0.0.1:6379", "zone": "01" }));
        assert_eq!(spec["nodes"][1]["address"], "10.0.0.2:6379");
        assert_eq!(
            spec["settings"],
            json!({ "appendonly": "yes", "activedefrag": "yes", "maxclients": "1000",
                    "maxmemory": "2gb", "save": "" })
        );
        assert_eq!(from_yaml("labels: {prod: true}").unwrap()["labels"]["prod"], "true");
        assert!(from_yaml("a: [1, 2").unwrap_err().contains("line"));
    }

    #[test]
    fn what_is_written_is_read_as_it_was() {
        // Docker and Kubernetes read YAML 1.1, where these are truths and numbers.
        for text in ["yes", "no", "on", "1.5", "010", "22:22"] {
            assert_ne!(to_yaml(&json!(text)).trim(), text);
        }
        let value = json!({
            "list": ["a: b", "", "#", 1, true, [], {}, ["nested"], "word ".repeat(40)],
            "pods": [{ "script": "first\n\n  second\n", "args": ["  tail  \nno end", "x\n\n"] }],
        });
        assert_eq!(from_yaml(&to_yaml(&value)), Ok(value));
    }

    #[test]
    fn a_file_may_have_several_documents() {
        let read = documents("# all of the shop\nname: 1\n---\nname: b\n---\n# nothing\n").unwrap();
        assert_eq!(read, [json!({ "name": "1" }), json!({ "name": "b" })]);
        assert_eq!(documents("# nothing\n"), Ok(vec![]));
        assert!(documents("name: a\n---\nname: [").unwrap_err().contains("line"));
    }

    #[test]
    fn text_that_grows_when_it_is_read_is_refused() {
        let bomb = "a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\n".to_owned()
            + "c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n"
            + "e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d]\nf: &f [*e,*e,*e,*e,*e,*e,*e,*e,*e]\n"
            + "g: [*f,*f,*f,*f,*f,*f,*f,*f,*f]\nh: [*f,*f,*f,*f,*f,*f,*f,*f,*f]\n";
        assert!(from_yaml(&bomb).is_err());
    }

    #[test]
    fn numbers_in_a_list_of_zones_are_names() {
        assert_eq!(from_yaml("zones: [1, b]").unwrap(), json!({ "zones": ["1", "b"] }));
    }

    #[test]
    fn many_aliases_of_few_anchors_are_read() {
        let zones = from_yaml(&format!("[&e east{}]", ", *e".repeat(999))).unwrap();
        assert_eq!(zones, json!(vec!["east"; 1000]));
    }
}
