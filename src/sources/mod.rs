//! Keeps topologies copies of their sources, and ends that in a cut-over.
//!
//! A plan makes a topology a copy, by marks. From then on the instance that holds its lease has a [`copier`] beside its
//! keeper, which needs no plan. `reeve-data` moves the bytes on threads of their own.

mod access;
mod copier;
mod cut_over;
mod error;
mod fence;
mod keeping_out;
mod safeguard;
mod status;
mod supervisor;
mod workers;

pub use self::supervisor::start;
