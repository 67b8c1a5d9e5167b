//! Counters, delays and advice that several rules use.

pub mod growth;
pub mod hysteresis;
pub mod memory_limit;
pub mod moved_members;
pub mod outdated_sentinels;
pub mod promotion;
pub mod restoring;
