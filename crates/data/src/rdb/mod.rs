//! The RDB format, as Redis 2.x to 8.12 and Valkey up to 9.2 write it.
//!
//! Input is not trusted. A length in it never decides an allocation: buffers grow only with bytes that have arrived.

mod digest;
pub(crate) mod encoding;
mod input;
mod inspect;
mod kind;
mod lzf;
mod packed;
mod piped;
mod reader;
mod stream;
#[cfg(test)]
mod tests;
mod value;

pub use self::digest::digests;
pub(crate) use self::digest::value_digest;
pub use self::inspect::{Inspection, inspect};
pub use self::kind::{Format, Kind};
pub use self::packed::Item;
pub(crate) use self::piped::while_written;
pub use self::reader::{Key, RdbReader, Record};
pub use self::value::{Element, StreamId};
