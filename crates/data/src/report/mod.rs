//! What is in the keys: their sizes from an RDB file, and their writes from the stream. Memory does not grow with the
//! number of keys.

mod names;
mod prefixes;
mod sizes;
mod slots;
mod tally;
mod writes;

pub use self::sizes::MemoryLayout;
pub use self::tally::Tally;
pub use self::writes::Writes;
