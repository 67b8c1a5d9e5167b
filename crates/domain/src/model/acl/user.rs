//! An ACL user in a spec. Its name and password come from a stored credential, so the spec contains
//! no secret.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::rules::AclRule;
use crate::model::refusal::FieldError;

/// Maximum length of one user's rules, in bytes.
const LONGEST: usize = 8 << 10;

/// An ACL user that all data nodes are to have.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AclUser {
    /// Name of the stored credential whose user name and password it has.
    #[schema(min_length = 1, max_length = 100, example = "orders-app")]
    pub credential: String,
    /// What it may do: rules of Redis' ACLs, without `on` and passwords.
    #[schema(
        min_length = 1,
        max_length = 8192,
        example = "~orders:* &orders:* +@read +@write +@connection +@transaction +@pubsub +@scripting -@dangerous +info +cluster|slots +cluster|shards +cluster|nodes"
    )]
    pub rules: String,
}

impl AclUser {
    /// The rules that parse. In a validated spec, all do.
    #[must_use]
    pub fn read_rules(&self) -> Vec<AclRule> {
        self.rules.split_whitespace().filter_map(|rule| AclRule::parse(rule).ok()).collect()
    }

    /// Validates this user in isolation.
    #[must_use]
    pub fn faults(&self) -> Vec<FieldError> {
        let (name, rules) = (&self.credential, &self.rules);
        let mut wrong = Vec::new();
        if name.is_empty() || name.len() > 100 {
            let why = "name a stored credential (POST /v1/credentials)";
            wrong.push(FieldError::new("/credential", why));
        }
        let why = if rules.trim().is_empty() {
            Some("say what the user may do, for example ~orders:* +@read".to_owned())
        } else if rules.len() > LONGEST {
            Some(format!("rules have at most {LONGEST} bytes, and these have {}", rules.len()))
        } else {
            AclRule::parse_all(rules).err().map(|wrong| wrong.join("; "))
        };
        wrong.extend(why.map(|why| FieldError::new("/rules", why)));
        wrong
    }
}
