//! Selects and orders the topologies of a rollout.

use std::collections::BTreeMap;

use crate::model::access::KnownTopology;
use crate::model::node::Labels;
use crate::model::refusal::{FieldError, Refusal};

/// How many topologies a rollout has at most.
const TOPOLOGIES_AT_MOST: usize = 1000;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    /// Selects every topology.
    pub all: bool,
    /// Selects topologies that have all of these labels.
    pub labels: Labels,
    /// Also selects these, by name. They go first, in this order.
    pub topologies: Vec<String>,
    /// Excludes these, by name.
    pub except: Vec<String>,
}

impl Selection {
    #[must_use]
    pub fn covers(&self, topology: &KnownTopology) -> bool {
        let has = |(name, value): (&String, &String)| topology.labels.get(name) == Some(value);
        let is_labelled = !self.labels.is_empty() && self.labels.iter().all(has);
        let is_meant = self.all || is_labelled || self.topologies.contains(&topology.name);
        is_meant && !self.except.contains(&topology.name)
    }
}

/// The selected topologies, in execution order.
pub fn select(
    known: Vec<KnownTopology>,
    selection: &Selection,
) -> Result<Vec<KnownTopology>, Refusal> {
    let Selection { all, labels, topologies, except } = selection;
    let invalid = |field: &str, why: String| Refusal::Invalid(vec![FieldError::new(field, why)]);
    if !all && labels.is_empty() && topologies.is_empty() {
        let why =
            "say which topologies are meant: by `labels`, by their names in `topologies`, or `all`";
        return Err(invalid("/select", why.to_owned()));
    }
    let mut known: BTreeMap<String, KnownTopology> =
        known.into_iter().map(|topology| (topology.name.clone(), topology)).collect();
    for (field, names) in [("topologies", topologies), ("except", except)] {
        let unknown = names.iter().enumerate().find(|(_, name)| !known.contains_key(*name));
        if let Some((number, name)) = unknown {
            let why = format!("there is no topology `{name}`");
            return Err(invalid(&format!("/select/{field}/{number}"), why));
        }
    }
    known.retain(|_, topology| selection.covers(topology));
    let named: Vec<_> = topologies.iter().filter_map(|name| known.remove(name)).collect();
    let selected: Vec<_> = named.into_iter().chain(known.into_values()).collect();
    match selected.len() {
        0 => Err(invalid("/select", "no topology is like that".to_owned())),
        1..=TOPOLOGIES_AT_MOST => Ok(selected),
        many => {
            let why = format!(
                "a rollout has at most {TOPOLOGIES_AT_MOST} topologies, and these are {many}"
            );
            Err(invalid("/select", why))
        }
    }
}
