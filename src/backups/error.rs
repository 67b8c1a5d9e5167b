//! Why something about a backup did not work.

use reeve_data::DataError;

use crate::domain::model::Refusal;
use crate::domain::model::text::shortened;
use crate::engine::logins::LoginError;
use crate::store::StoreError;

pub type Result<T> = std::result::Result<T, BackupError>;

#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    Data(#[from] DataError),
    #[error(transparent)]
    Refused(#[from] Refusal),
    #[error(transparent)]
    Login(#[from] LoginError),
    #[error("backups are encrypted, and REEVE_SECRET_KEY is not set")]
    NoSecretKey,
    #[error("{0}")]
    Impossible(String),
}

impl BackupError {
    /// A bucket may answer with a whole page.
    #[must_use]
    pub fn words(&self) -> String {
        shortened(&self.to_string().replace(char::is_control, " "), 600)
    }

    #[must_use]
    pub fn into_refusal(self) -> Refusal {
        match self {
            Self::Refused(refusal) | Self::Store(StoreError::Refused(refusal)) => refusal,
            other => Refusal::Repository(other.words()),
        }
    }
}
