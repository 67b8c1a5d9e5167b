//! One file that the advice or a topology comes with.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::Address;

/// A file, and whose it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ConfigFile {
    /// A name of its own among all files, with a folder for each node; the first lines of the file
    /// say where it belongs on the machine.
    pub path: String,
    /// The node that reads it; null for a file that is for all of them.
    pub node: Option<Address>,
    pub content: String,
}
