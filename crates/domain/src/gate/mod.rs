//! The gate before everything that can destroy data.
//!
//! Every connection to a node takes only a [`NodeCommand`]. One that is not known to be [`Harmless`] can be built only
//! from a [`Permit`], and permits are made only in this module, from a consent.

mod harmless;
mod node_command;
mod permit;
mod steps;
mod without_steps;

pub use self::harmless::Harmless;
pub use self::node_command::{NodeCommand, RawCommand, Words};
pub use self::permit::Permit;
pub use self::steps::{PermittedStep, hazards, pass};
pub use self::without_steps::{
    for_abandoned_fence, for_departed_node, for_drill, for_free_node, for_recorded_fence,
    for_reset_member, for_returned_node, for_standby,
};
