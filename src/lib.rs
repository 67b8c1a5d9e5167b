//! Reeve keeps Redis (and Valkey) deployments in the shape that their owners asked for.
//! `ARCHITECTURE.md` is the map.

pub use {reeve_domain as domain, reeve_fleet as fleet};

pub mod app;
pub mod backups;
pub mod cli;
pub mod client;
pub mod clock;
pub mod demo;
pub mod discovery;
pub mod engine;
pub mod http;
pub mod pools;
pub mod servers;
pub mod settings;
pub mod shutdown;
pub mod sockets;
pub mod sources;
pub mod store;
pub mod telemetry;
pub mod upkeep;
