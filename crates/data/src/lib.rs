//! The data of Redis and Valkey: reading it from servers, keeping it in an archive, and writing it back. This crate
//! knows servers, not topologies.
//!
//! ```text
//! tap, scan ──► RDB file, segments of the stream ──► archive ──► rdb, segment ──► writer ──► nodes
//! ```
//!
//! Reading and writing block, so that they run on threads of their own and never make a look late. Memory does not grow
//! with a shard or a collection.

pub mod archive;
pub mod connection;
mod error;
pub mod fence;
pub mod mover;
pub mod rdb;
pub mod report;
mod resp;
pub mod scan;
pub mod segment;
mod spooled_queue;
pub mod stream;
pub mod survey;
pub mod tap;
pub mod writer;

pub use self::error::{DataError, Result};
