//! The two sets of ACL rules that anybody who covers a topology may give to an application.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::spec::Mode;

/// What an application's user may do, with all keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ApplicationAccess {
    ReadWrite,
    ReadOnly,
}

impl ApplicationAccess {
    #[must_use]
    pub fn rules(self, mode: Mode) -> String {
        // Whoever publishes on `__sentinel__:hello` can name a false primary.
        let channels = if mode == Mode::Sentinel { "&[^_]*" } else { "&*" };
        let commands = match self {
            Self::ReadWrite => "+@write +@pubsub +@scripting",
            Self::ReadOnly => "+subscribe +psubscribe +unsubscribe +punsubscribe",
        };
        format!(
            "~* {channels} +@read +@connection +@transaction {commands} -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info"
        )
    }

    /// The access that these rules stand for, if any.
    #[must_use]
    pub fn of(rules: &str) -> Option<Self> {
        let has_them = |access: &Self| {
            [Mode::Sentinel, Mode::Cluster].into_iter().any(|mode| access.rules(mode) == rules)
        };
        [Self::ReadWrite, Self::ReadOnly].into_iter().find(has_them)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::acl::privileges::needs_admin;
    use crate::model::acl::user::AclUser;

    #[test]
    fn neither_access_controls_a_node() {
        for access in [ApplicationAccess::ReadWrite, ApplicationAccess::ReadOnly] {
            for mode in [Mode::Sentinel, Mode::Replication] {
                let user = AclUser { credential: "app".to_owned(), rules: access.rules(mode) };
                assert_eq!((user.faults(), needs_admin(&user.read_rules())), (vec![], None));
                assert_eq!(ApplicationAccess::of(&user.rules), Some(access));
            }
        }
    }
}
