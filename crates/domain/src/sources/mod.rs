//! Copies of a source: whether one fits, and how far it lags.

pub mod continuity;
pub mod fitness;
pub mod lag;
