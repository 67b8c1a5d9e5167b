//! Why data could not be read or written. No error has the name of a key, since errors end up in events.

use std::io;

use reeve_domain::model::Address;

pub type Result<T, E = DataError> = std::result::Result<T, E>;

#[derive(Debug, thiserror::Error)]
pub enum DataError {
    #[error("{file} is damaged at byte {offset}: {what}")]
    Damaged { file: String, offset: u64, what: String },
    /// A file has something of a later version. What follows it cannot be found.
    #[error("{file} has {what} at byte {offset}, which Reeve cannot read")]
    Unknown { file: String, offset: u64, what: String },
    /// A value is larger than its reader was willing to hold.
    #[error("a value is larger than {0} bytes, and cannot be sent in pieces")]
    TooLarge(usize),
    #[error("{0}")]
    Unsupported(String),
    #[error("{node} answered {message}")]
    Refused { node: Address, message: String },
    #[error("the connection to {node} failed: {why}")]
    Connection { node: Address, why: String },
    #[error("the repository has no {0}")]
    Missing(String),
    #[error("the repository failed: {0}")]
    Repository(String),
    #[error("{0}")]
    Io(#[from] io::Error),
}

impl DataError {
    /// Whether an archive itself is at fault, so that reading it again cannot help.
    #[must_use]
    pub fn is_damage(&self) -> bool {
        matches!(self, Self::Damaged { .. } | Self::Missing(_))
    }
}

impl From<object_store::Error> for DataError {
    fn from(error: object_store::Error) -> Self {
        match error {
            object_store::Error::NotFound { path, .. } => Self::Missing(path),
            error => Self::Repository(error.to_string()),
        }
    }
}
