//! Whether a plan may run: when it is asked for, when it begins, and when a keeper takes it up. An operation refuses only what
//! is particular to it, and the [gate](crate::gate) then judges each step.

mod automatic_plans;
mod candidate;
mod drift;
mod leavers;
mod precedence;
mod refusals;
mod staleness;
mod terms;

pub use self::automatic_plans::*;
pub use self::candidate::*;
pub use self::drift::*;
pub use self::leavers::*;
pub use self::precedence::*;
pub use self::refusals::*;
pub use self::staleness::*;
pub use self::terms::*;
