//! One change applied to many topologies in waves: their order, when to wait, and when to stop.

pub mod advance;
pub mod answer;
pub mod events;
pub mod latency;
pub mod rollout;
pub mod selection;
pub mod waves;
pub mod way_back;
pub mod window;

#[cfg(test)]
mod tests;
