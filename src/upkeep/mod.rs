//! Maintenance commands for the installation: `reeve database backup`, `reeve database restore` and `reeve doctor`.

pub mod backup;
pub mod doctor;
pub mod packaged;
mod postgres_client;
pub mod restore;
