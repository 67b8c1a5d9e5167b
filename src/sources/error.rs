//! Why something about a copy did not work.

use reeve_data::DataError;

use crate::domain::model::text::shortened;
use crate::engine::logins::LoginError;
use crate::store::StoreError;

pub type Result<T> = std::result::Result<T, CopyError>;

#[derive(Debug, thiserror::Error)]
pub enum CopyError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    Data(#[from] DataError),
    #[error(transparent)]
    Login(#[from] LoginError),
    #[error("{0}")]
    Impossible(String),
}

pub fn impossible(why: impl Into<String>) -> CopyError {
    CopyError::Impossible(why.into())
}

impl CopyError {
    pub fn words(&self) -> String {
        shortened(&self.to_string().replace(char::is_control, " "), 600)
    }
}
