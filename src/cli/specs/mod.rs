//! Topologies as files that people keep in git: `get` writes them, `diff` compares them, `apply` carries them out.

mod apply;
mod differences;
mod files;
mod get;
mod schema;
mod taken_back;
mod texts;
mod written;

pub use self::apply::{ApplyArgs, DiffArgs};
pub use self::get::GetArgs;
pub use self::schema::SchemaArgs;

use serde_json::Value;

use super::failure::Failure;

/// A topology as the text of a file.
pub fn file_text(topology: &Value) -> Result<String, Failure> {
    written::yaml(&written::document(topology))
}
