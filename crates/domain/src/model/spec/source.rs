//! The deployment of which a topology is kept a copy.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::logins::{CredentialNames, TlsSpec};
use crate::model::name::{NAME_RULE, is_name};
use crate::model::node::Address;
use crate::model::refusal::FieldError;

const MOST: usize = 1000;

/// The deployment of which a topology is kept a copy until a `cut_over`. Applications are kept from its keys meanwhile.
#[derive(
    Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Default, ToSchema,
)]
#[serde(deny_unknown_fields)]
pub struct SourceSpec {
    /// Another topology. Give this or `seeds`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    pub topology: Option<String>,
    /// Nodes of a deployment that Reeve does not manage, or with `master_name` its Sentinels. Only admins set them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    pub seeds: Vec<Address>,
    /// The name under which the seeds watch the primary, if they are Sentinels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 128)]
    pub master_name: Option<String>,
    /// What Reeve logs in to the seeds' deployment with: `admin`, and `sentinel`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credentials: Option<CredentialNames>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tls: Option<TlsSpec>,
    /// Patterns as in `SCAN`. Only keys that match one are copied; all when left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    pub keys: Vec<String>,
    /// The databases that are copied, each with the one that it becomes, as in `{"2": "0"}`; all when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub databases: Option<BTreeMap<String, String>>,
}

impl SourceSpec {
    /// As a sentence names it.
    #[must_use]
    pub fn described(&self) -> String {
        let name = self.topology.as_ref().or(self.master_name.as_ref()).cloned();
        name.or_else(|| self.seeds.first().map(Address::to_string)).unwrap_or_default()
    }

    /// Whether both give the same keys, whatever the logins.
    #[must_use]
    pub fn is_same_as(&self, other: &Self) -> bool {
        *self
            == Self {
                credentials: self.credentials.clone(),
                tls: self.tls.clone(),
                ..other.clone()
            }
    }

    /// What a database of the source becomes; `None` if it is not copied.
    #[must_use]
    pub fn database_for(&self, database: u32) -> Option<u32> {
        self.databases
            .as_ref()
            .map_or(Some(database), |all| all.get(&database.to_string())?.parse().ok())
    }

    pub(super) fn faults(&self) -> Vec<FieldError> {
        let is_number =
            |text: &String| text.parse::<u16>().is_ok_and(|number| number.to_string() == *text);
        let are_distinct_numbers = |all: &BTreeMap<String, String>| {
            !all.is_empty()
                && all.keys().chain(all.values()).all(is_number)
                && all.values().collect::<BTreeSet<_>>().len() == all.len()
        };
        let has_logins =
            self.credentials.is_some() || self.tls.is_some() || self.master_name.is_some();
        let faults = [
            (
                self.topology.is_some() != self.seeds.is_empty(),
                "",
                "give either `topology` or `seeds`",
            ),
            (self.topology.as_ref().is_some_and(|name| !is_name(name)), "/topology", NAME_RULE),
            (
                self.topology.is_some() && has_logins,
                "",
                "a topology is reached as its own spec says: leave `credentials`, `tls` and `master_name` out",
            ),
            (self.seeds.len() > MOST, "/seeds", "give 1000 seeds at most"),
            (
                self.keys.len() > MOST
                    || self.keys.iter().any(|one| !(1..=MOST).contains(&one.len())),
                "/keys",
                "give up to 1000 patterns of 1 to 1000 bytes",
            ),
            (
                self.databases.as_ref().is_some_and(|all| !are_distinct_numbers(all)),
                "/databases",
                "give each database that is copied one of its own, as in {\"2\": \"0\"}",
            ),
        ];
        faults
            .into_iter()
            .filter(|(is_wrong, ..)| *is_wrong)
            .map(|(_, field, why)| FieldError::new(format!("/source{field}"), why))
            .collect()
    }
}
