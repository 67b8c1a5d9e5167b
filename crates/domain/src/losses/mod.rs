//! What a command that can discard data would cost. Steps only say what they do ([`Discard`]); whether that loses
//! anything is judged here, and worded last. No other module builds a hazard of the kind `data_loss`.

pub mod containment;
pub mod detached_replica;
mod discard;
pub mod emptied_primary;
pub mod foreign_primary;
mod fuller_replica;
mod loss;
mod planned;
pub mod replacement;
mod wording;

pub use self::discard::Discard;
pub use self::loss::Loss;
pub use self::planned::PlannedLoss;
