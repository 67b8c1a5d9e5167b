//! Webhooks: what is sent, when it is tried again, and which endpoints may be called.

pub mod delivery;
pub mod formats;
pub mod receiver;
pub mod urgency;
