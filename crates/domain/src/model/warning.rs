//! Non-blocking warnings about a request or a plan.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Something that is not wrong but should be known.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Warning {
    /// For programs, for example `replica_shares_zone_with_primary`.
    pub code: String,
    pub message: String,
}

impl Warning {
    pub fn new(code: &str, message: impl Into<String>) -> Self {
        Self { code: code.to_owned(), message: message.into() }
    }
}
