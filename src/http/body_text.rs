//! Bodies as people save and type them: with a byte-order mark, in UTF-16 as some editors of Windows write it, or as
//! YAML.

use axum::http::{HeaderMap, header};
use serde_json::Value;

use crate::domain::model::text::decoded;
use crate::domain::model::yaml::{from_yaml, quote_shards_and_settings};

/// How a body is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Notation {
    Json,
    Yaml,
}

impl Notation {
    /// Reads `Content-Type`. Returns `None` if it is neither JSON nor YAML.
    #[must_use]
    pub fn of(headers: &HeaderMap) -> Option<Self> {
        let kind = headers.get(header::CONTENT_TYPE)?.to_str().ok()?;
        let essence = kind.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
        match essence.as_str() {
            "application/yaml" | "application/x-yaml" | "text/yaml" | "text/x-yaml" => {
                Some(Self::Yaml)
            }
            essence if essence == "application/json" || essence.ends_with("+json") => {
                Some(Self::Json)
            }
            essence if essence.ends_with("+yaml") => Some(Self::Yaml),
            _ => None,
        }
    }

    /// Reads a body. An error says where it cannot be read.
    pub fn read(self, bytes: &[u8]) -> Result<Value, String> {
        let text = decoded(bytes)?;
        match self {
            Self::Json => {
                let mut value = serde_json::from_str(&text).map_err(|error| error.to_string())?;
                quote_shards_and_settings(&mut value);
                Ok(value)
            }
            Self::Yaml => from_yaml(&text),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn bodies_are_read_as_editors_save_them() {
        let text = "{\"zone\": \"Zürich\"}";
        let units = |to: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to).collect::<Vec<u8>>();
        for bytes in [
            text.as_bytes().to_vec(),
            [b"\xEF\xBB\xBF", text.as_bytes()].concat(),
            [b"\xFF\xFE".to_vec(), units(u16::to_le_bytes)].concat(),
            [b"\xFE\xFF".to_vec(), units(u16::to_be_bytes)].concat(),
        ] {
            assert_eq!(Notation::Json.read(&bytes), Ok(json!({ "zone": "Zürich" })));
        }
        let latin = Notation::Json.read(b"{\"zone\": \"Z\xFCrich\"}").unwrap_err();
        assert!(latin.contains("byte 11") && latin.contains("save it as UTF-8"), "{latin}");
    }

    #[test]
    fn yaml_is_a_notation_too() {
        let read = Notation::Yaml.read(b"zone: 1   # a comment");
        assert_eq!(read, Ok(json!({ "zone": "1" })));
        assert!(Notation::Yaml.read(b"a: [1, 2").unwrap_err().contains("line"));
    }
}
