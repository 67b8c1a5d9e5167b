//! What to know before one follows the advice.

use serde::Serialize;
use utoipa::ToSchema;

use crate::diagnosis::finding::Severity;

/// Something to know before one follows the advice, with what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct AdviceWarning {
    /// For programs, for example `too_few_nodes`.
    pub code: String,
    pub severity: Severity,
    pub message: String,
}

/// The warnings of one piece of advice, in the order in which they came up.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Warnings(pub Vec<AdviceWarning>);

impl Warnings {
    pub(crate) fn add(&mut self, code: &str, severity: Severity, message: impl Into<String>) {
        self.0.push(AdviceWarning { code: code.to_owned(), severity, message: message.into() });
    }

    pub(crate) fn has(&self, code: &str) -> bool {
        self.0.iter().any(|warning| warning.code == code)
    }
}
