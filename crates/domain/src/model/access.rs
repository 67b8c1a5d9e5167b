//! Who may do what: roles, and what a token is limited to.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use chrono::{DateTime, Utc};
use ipnet::IpNet;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use super::event::{Event, is_of_type};
use super::id::TopologyId;
use super::node::Labels;
use super::words::words;

/// What a token may do; each role may all that the ones before it may.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    ToSchema,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Reads.
    Viewer,
    /// Also makes and steers plans.
    Operator,
    /// Also tokens and credentials.
    Admin,
}

words!(Role);

/// The topologies that a token is limited to: those that are named, and those that carry all of
/// the labels.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Scope {
    #[serde(default)]
    pub names: Vec<String>,
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// Address ranges. Where there are some, the token puts only nodes of these ranges into topologies,
    /// and may have them emptied, whoever used them before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, example = json!(["10.7.0.0/16"]))]
    pub nodes: Vec<IpNet>,
}

/// An existing topology, with the fields that a token's scope is matched against.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KnownTopology {
    pub id: TopologyId,
    pub name: String,
    pub labels: Labels,
}

/// What a scoped token currently covers. Topologies are identified by id, since names can be
/// reused.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Covered {
    pub scope: Scope,
    /// The topologies that exist, by name.
    pub topologies: BTreeMap<String, TopologyId>,
    /// For each name in the scope that is not in use, the last topology with that name, and when it was deleted.
    /// Its history stays readable, but not its data.
    pub former: BTreeMap<TopologyId, DateTime<Utc>>,
    pub token_created_at: DateTime<Utc>,
    /// The id of the newest event when this was computed. Later events are also covered if their
    /// topology's name is in the scope.
    pub newest_event: i64,
}

impl Scope {
    #[must_use]
    pub fn covers(&self, name: &str, labels: &Labels) -> bool {
        self.names.iter().any(|n| n == name) || self.covers_labels(labels)
    }

    #[must_use]
    pub fn covers_labels(&self, labels: &Labels) -> bool {
        !self.labels.is_empty()
            && self.labels.iter().all(|(k, v)| labels.get(k).is_some_and(|l| l == v))
    }

    /// The topologies that are covered by their labels alone.
    #[must_use]
    pub fn labelled(&self, known: &[KnownTopology]) -> BTreeSet<TopologyId> {
        let labelled =
            |t: &&KnownTopology| !self.names.contains(&t.name) && self.covers_labels(&t.labels);
        known.iter().filter(labelled).map(|t| t.id).collect()
    }

    /// Whether a node with these addresses may be put into topologies.
    #[must_use]
    pub fn permits_node(&self, ips: &[IpAddr]) -> bool {
        self.nodes.is_empty() || self.owns_node(ips)
    }

    /// Whether all addresses of a node are within the scope's explicit ranges.
    #[must_use]
    pub fn owns_node(&self, ips: &[IpAddr]) -> bool {
        let within =
            |ip: &IpAddr| self.nodes.iter().any(|range| range.contains(&ip.to_canonical()));
        !ips.is_empty() && ips.iter().all(within)
    }
}

impl Covered {
    #[must_use]
    pub fn covers(&self, topology: TopologyId) -> bool {
        self.former.contains_key(&topology) || self.topologies.values().any(|id| *id == topology)
    }

    /// Whether the token covers the topology, or did so by name until that was deleted. A token that was made later
    /// is meant for the next topology of that name.
    #[must_use]
    pub fn has_owned(&self, topology: TopologyId) -> bool {
        let deleted_at = self.former.get(&topology);
        deleted_at.map_or_else(|| self.covers(topology), |at| self.token_created_at < *at)
    }

    /// The existing topologies that the scope names. All their data is the token's, whatever labels they have had.
    pub fn named(&self) -> impl Iterator<Item = TopologyId> {
        self.scope.names.iter().filter_map(|name| self.topologies.get(name)).copied()
    }

    /// Whether the token may see this name: it belongs to a covered topology or is listed in the
    /// scope.
    #[must_use]
    pub fn covers_name(&self, name: &str) -> bool {
        self.topologies.contains_key(name) || self.scope.names.iter().any(|n| n == name)
    }

    #[must_use]
    pub fn covers_event(&self, event: &Event) -> bool {
        let is_later = event.id > self.newest_event;
        event.topology_id.is_some_and(|id| self.covers(id))
            || (is_later && event.topology.as_ref().is_some_and(|t| self.scope.names.contains(t)))
    }

    /// Whether this event gives a topology labels by which the token gains or loses it.
    #[must_use]
    pub fn is_outdated_by(&self, event: &Event) -> bool {
        let (Some(id), Some(name)) = (event.topology_id, &event.topology) else { return false };
        let may_change = event.id > self.newest_event
            && is_of_type(&event.kind, "topology.*")
            && !self.scope.names.contains(name);
        let labels = || Labels::deserialize(event.data.get("labels")?).ok();
        may_change && labels().is_some_and(|now| self.scope.covers_labels(&now) != self.covers(id))
    }

    pub fn ids(&self) -> impl Iterator<Item = TopologyId> {
        self.topologies.values().chain(self.former.keys()).copied()
    }

    /// The topologies that are covered by their labels alone.
    #[must_use]
    pub fn labelled(&self) -> BTreeSet<TopologyId> {
        let named = |name: &String| self.scope.names.contains(name);
        self.topologies.iter().filter(|(name, _)| !named(name)).map(|(_, id)| *id).collect()
    }

    /// The names that any covered topology has or had.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        self.topologies.keys().chain(&self.scope.names).cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_empty_scope_covers_nothing() {
        let labels: Labels = [("team".to_owned(), "shop".to_owned())].into();
        assert!(!Scope::default().covers("orders", &labels));
        assert!(
            Scope { names: vec!["orders".into()], ..Scope::default() }.covers("orders", &labels)
        );
        let by_label = Scope { labels: labels.clone(), ..Scope::default() };
        assert!(by_label.covers("orders", &labels));
        assert!(!by_label.covers("orders", &Labels::new()));
    }

    #[test]
    fn roles_are_ordered() {
        assert!(Role::Viewer < Role::Operator && Role::Operator < Role::Admin);
    }

    #[test]
    fn nodes_are_limited_where_ranges_are_stated() {
        let ips = |ips: &[&str]| ips.iter().map(|ip| ip.parse().unwrap()).collect::<Vec<IpAddr>>();
        let open = Scope::default();
        assert!(open.permits_node(&ips(&["10.9.0.1"])) && !open.owns_node(&ips(&["10.9.0.1"])));
        let limited = Scope { nodes: vec!["10.7.0.0/16".parse().unwrap()], ..Scope::default() };
        for (node, may) in [
            (&["10.7.0.1"][..], true),
            (&["::ffff:10.7.0.1"], true),
            (&["10.9.0.1"], false),
            (&["10.7.0.1", "10.9.0.1"], false),
            (&[], false),
        ] {
            assert_eq!(limited.permits_node(&ips(node)), may, "{node:?}");
        }
    }
}
