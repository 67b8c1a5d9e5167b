//! Webhooks: when a delivery is tried again, and which endpoints may be called.

pub mod delivery;
pub mod receiver;
