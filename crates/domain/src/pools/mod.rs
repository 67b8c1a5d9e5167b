//! Pools: registered nodes from which topologies are filled by size.

mod baseline;
mod changes;
mod choice;
mod order;
mod pool;
mod quota;
mod replacement;
#[cfg(test)]
mod tests;

pub use self::baseline::Baseline;
pub use self::changes::{changed, refuse_foreign_change};
pub use self::choice::{Demand, PoolNode, Standing, choose};
pub use self::order::{PoolOrder, overlay};
pub use self::pool::Pool;
pub use self::quota::{Holding, Quota};
pub use self::replacement::is_due_for_replacement;
