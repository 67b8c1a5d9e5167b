//! A client for Reeve's API: HTTP with a token, JSON, and resumable event streams. The command line
//! and the demo reach the server only through it.

mod api;
mod error;
mod events;
mod files;
pub mod sse;

pub use self::api::{Client, prepare_tls};
pub use self::error::{
    ClientError, FieldProblem, HazardProblem, OfferProblem, Problem, RedisProblem,
};
pub use self::sse::SseEvent;
