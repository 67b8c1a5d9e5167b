//! Derives the next steps, or all steps, from the wanted and the observed state.
//!
//! The planner does not know which operation it serves and keeps no state: the keeper calls it
//! again after each look. [`stages`] defines what is done in which order.

pub mod differences;
pub mod duration;
pub mod eased_limits;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixtures;
pub mod forecast;
pub mod next;
pub mod question;
pub mod read_settings;
mod server_times;
pub mod situation;
mod stages;
#[cfg(test)]
mod tests;

pub use self::differences::{Difference, DifferenceKind, differences, is_blocked};
pub use self::forecast::{Forecast, ForecastStep, forecast};
pub use self::next::{
    Next, ahead_of_record, changes_users, compares_functions, differing_functions, has_formed,
    last_marks, next, next_without, settled_marks, user_changes,
};
pub use self::question::{Goal, Question};
#[cfg(test)]
pub(crate) use self::tests::{made, made_cluster};
