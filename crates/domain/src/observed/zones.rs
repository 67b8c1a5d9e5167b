//! Whether nodes are down, or Reeve is cut off from them. Only time-outs count: a refused connection is an answer.

use std::collections::BTreeMap;

use crate::model::{Address, Topology, UNKNOWN_ZONE};
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// The nodes of one topology, or of all that this instance looks at, by zone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Zones(BTreeMap<String, Zone>);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Zone {
    nodes: usize,
    silent: usize,
}

impl Zones {
    /// The nodes of one topology.
    #[must_use]
    pub fn of(wanted: &Topology, seen: &Observation) -> Self {
        Self::if_silent(wanted, seen, None)
    }

    /// The same, if `frozen` timed out too. Nodes that were not looked at are then assumed to answer.
    #[must_use]
    pub fn if_silent(wanted: &Topology, seen: &Observation, frozen: Option<&Address>) -> Self {
        let nodes = wanted.spec.nodes().iter().chain(wanted.spec.sentinels());
        Self::counted(nodes.filter_map(|node| {
            let is_silent = match seen.sighting(&node.address) {
                _ if frozen == Some(&node.address) => true,
                Sighting::Seen(_) => false,
                Sighting::Silent(silence) => silence.timed_out,
                Sighting::Unknown if frozen.is_some() => false,
                Sighting::Unknown => return None,
            };
            Some((&node.zone, is_silent))
        }))
    }

    /// Counts nodes, each given by its zone and whether it is silent.
    pub fn counted<'a>(nodes: impl Iterator<Item = (&'a String, bool)>) -> Self {
        let mut zones = Self::default();
        for (name, is_silent) in nodes {
            let zone = zones.0.entry(name.clone()).or_default();
            zone.nodes += 1;
            zone.silent += usize::from(is_silent);
        }
        zones
    }

    /// Adds the counts of another topology.
    #[must_use]
    pub fn and(mut self, other: &Self) -> Self {
        for (name, more) in &other.0 {
            let zone = self.0.entry(name.clone()).or_default();
            zone.nodes += more.nodes;
            zone.silent += more.silent;
        }
        self
    }

    #[must_use]
    pub fn is_any_silent(&self) -> bool {
        self.0.values().any(|zone| zone.silent > 0)
    }

    /// An objection if more than half of all nodes, in several zones, are silent at once. Zones
    /// fail independently, so Reeve's own network is the likely cause.
    #[must_use]
    pub fn cut_off(&self) -> Option<String> {
        let sum = |of: fn(&Zone) -> usize| self.0.values().map(of).sum::<usize>();
        let (nodes, silent) = (sum(|zone| zone.nodes), sum(|zone| zone.silent));
        let zones = self.0.values().filter(|zone| zone.silent > 0).count();
        (zones > 1 && silent * 2 > nodes).then(|| {
            "most nodes of all topologies together are silent, in several zones, so it is probably Reeve that is cut off".to_owned()
        })
    }

    /// Whether a whole zone is silent and fewer than two known zones answer, so that either side
    /// may be the one cut off. Use only the zones of one topology: others may name the same zones
    /// differently.
    #[must_use]
    pub fn is_one_side_silent(&self, zone: &str) -> bool {
        let answers =
            |(name, zone): &(&String, &Zone)| *name != UNKNOWN_ZONE && zone.silent < zone.nodes;
        self.0.get(zone).is_some_and(|zone| zone.silent == zone.nodes)
            && self.0.len() > 1
            && self.0.iter().filter(answers).count() < 2
    }
}

#[must_use]
pub fn zone_of<'a>(wanted: &'a Topology, node: &Address) -> Option<&'a str> {
    wanted.spec.nodes().iter().find(|n| n.address == *node).map(|n| n.zone.as_str())
}
