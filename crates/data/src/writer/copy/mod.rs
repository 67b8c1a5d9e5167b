//! Keeps a deployment a copy of another one, each shard of the source on a thread of its own.
//!
//! Each primary of the copy has a [position](positions) in the stream of each shard, which changes atomically with its
//! keys. Where the positions do not allow going on exactly, the keys of that shard are copied anew.

mod comparison;
mod following;
mod positions;
mod release;
mod resync;
mod shard;
mod snapshots;
mod worker;

pub use self::positions::{confirm_whole, forget_other_positions};
pub use self::release::release_expiries;
pub use self::shard::{CompareOrder, Past, Progress, ShardCopy, Standing};
pub use self::worker::keep_copy;
