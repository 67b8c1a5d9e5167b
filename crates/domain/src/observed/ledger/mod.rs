//! The ledger: who holds a shard's data. One look cannot show that data is gone, so each look is folded into what the earlier
//! ones have left. Nothing outside this folder remembers data, or decides what a number of keys means.

pub mod data_copy;
pub mod emptied_primaries;
pub mod entries;
pub mod foreign_nodes;
pub mod former_identities;
pub mod key_counts;
pub mod only_copies;
pub mod retired_members;
pub mod vanished_keys;
