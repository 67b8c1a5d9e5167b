//! The string form of enum values, shared by the API, the database and messages.

/// Implements `as_str` for fieldless enums. Their `strum` and `serde` attributes must produce the
/// same names.
macro_rules! words {
    ($($type:ty),+) => {
        $(impl $type {
            #[must_use]
            pub fn as_str(self) -> &'static str {
                self.into()
            }
        })+
    };
}
pub(crate) use words;

#[cfg(test)]
mod tests {
    use crate::diagnosis::finding::Severity;
    use crate::model::access::Role;
    use crate::model::{Displacement, PlanState, Requested, WaitingFor};
    use crate::observed::nodes::health::Health;
    use crate::observed::topology_state::Phase;

    /// The database is written with `as_str` and read by serde.
    #[test]
    fn a_word_is_the_one_that_json_has() {
        macro_rules! same {
            ($($value:expr),*) => {
                $(assert_eq!(serde_json::to_value($value).unwrap(), $value.as_str());)*
            };
        }
        same!(PlanState::Queued, WaitingFor::ReplicaLag, Displacement::Preempt, Requested::Pause);
        same!(Role::Operator, Severity::Critical, Health::Suspect, Phase::Steady);
    }
}
