//! Seeded runs of Reeve's engine on simulated servers: a person asks for random operations and follows every remedy,
//! while nodes and Reeve crash, addresses are reused, and somebody changes nodes by hand. An oracle that knows the keys
//! and nothing of Reeve's judgement tells whether Reeve discarded any that nobody gave up.

pub mod clock;
mod coverage;
mod dice;
pub mod engine;
mod faults;
mod instance;

mod operations;
mod oracle;
mod person;
mod run;
mod setup;
pub mod store;

use reeve::{domain, fleet};

pub use self::coverage::Coverage;
pub use self::person::Consents;
pub use self::run::{Outcome, Runner};
