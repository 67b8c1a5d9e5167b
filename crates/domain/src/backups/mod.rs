//! What is decided about backups: when they are due and for how long they stay, which node is read and how, what can be
//! restored, and whether it fits. `reeve-data` moves the bytes.

pub mod fitness;
pub mod memory_limits;
mod ownership;
pub mod recovery;
pub mod retention;
pub mod schedule;
pub mod sources;
#[cfg(test)]
mod tests;
