//! How much each user of a pool may have.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::size::{bytes, size};
use crate::model::{FieldError, Labels, Refusal};

/// Limits for all topologies together that have the same value of a label.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Quota {
    /// The label that tells users apart. Every order has to have it.
    #[schema(example = "team")]
    pub label: String,
    /// The sum of their sizes, such as `20gb`.
    #[serde(default)]
    pub size: Option<String>,
    #[serde(default)]
    #[schema(maximum = 65535)]
    pub topologies: Option<u16>,
    #[serde(default)]
    #[schema(maximum = 65535)]
    pub nodes: Option<u16>,
}

/// What one topology has of a pool, or asks for in all.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Holding {
    pub topology: String,
    pub labels: Labels,
    pub size: u64,
    pub nodes: usize,
}

impl Quota {
    /// Refuses what takes its user beyond a limit. Whoever is beyond it already may keep what they have, and shrink.
    pub fn refuse_beyond(&self, held: &[Holding], wanted: &Holding) -> Result<(), Refusal> {
        let label = &self.label;
        let before = held.iter().find(|one| one.topology == wanted.topology);
        if before.is_some_and(|it| wanted.size <= it.size && wanted.nodes <= it.nodes) {
            return Ok(());
        }
        let user = before.and_then(|it| it.labels.get(label)).or_else(|| wanted.labels.get(label));
        let Some(user) = user else {
            let why = format!("the pool has a quota by the label `{label}`: give the topology one");
            return Err(Refusal::Invalid(vec![FieldError::new("/labels", why)]));
        };
        let is_other =
            |it: &&Holding| it.topology != wanted.topology && it.labels.get(label) == Some(user);
        let all: Vec<&Holding> = held.iter().filter(is_other).chain([wanted]).collect();
        let total = all.iter().map(|it| it.size).fold(0, u64::saturating_add);
        let of_size = self.size.as_deref().and_then(bytes).filter(|most| total > *most);
        let of_count = |most: Option<u16>, then: usize, what: &str| {
            let most = most.filter(|most| then > usize::from(*most))?;
            Some((format!("{then} {what}"), most.to_string()))
        };
        let beyond = of_size
            .map(|most| (size(total), size(most)))
            .or_else(|| of_count(self.topologies, all.len(), "topologies"))
            .or_else(|| of_count(self.nodes, all.iter().map(|it| it.nodes).sum(), "nodes"));
        let Some((then, most)) = beyond else { return Ok(()) };
        Err(Refusal::QuotaExceeded(format!(
            "{label}={user} would have {then} of this pool, and may have {most}"
        )))
    }
}
