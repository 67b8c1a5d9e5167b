//! The topology, its versions and its nodes.

use std::borrow::Cow;

use reeve::domain::model::{Address, Labels, NodeId, NodeKind, PlanState, Topology, TopologyId};
use reeve::domain::observed::leavers::with_former_places;
use reeve::domain::observed::observation::Observation;

use super::nodes::{Node, NodeFilter};
use super::plan_queries::PlanRow;
use super::topologies::{StoredTopology, StoredVersion};
use super::topology_creation::NewTopology;
use super::{Store, StoreError};

impl Store {
    pub async fn create_topology(&self, new: &NewTopology<'_>) -> Result<(), StoreError> {
        let (mut tables, now) = (self.tables(), self.sim.now());
        tables.versions.push(StoredVersion {
            wanted: new.wanted.clone(),
            parent: None,
            plan: Some(new.plan.id),
            author: new.actor.to_owned(),
            created_at: now,
        });
        tables.plans.push(PlanRow::new(new.plan, now));
        Ok(())
    }

    pub fn the_topology(&self) -> Option<StoredTopology> {
        let tables = self.tables();
        let StoredVersion { wanted, created_at, .. } = tables.versions.last()?;
        let plans = || tables.plans.iter();
        let settles =
            |row: &&PlanRow| row.plan.state == PlanState::Succeeded && row.settles_members();
        let settled_at = plans().rfind(settles).and_then(|row| row.plan.finished_at);
        let has_left_leavers = |row: &PlanRow| {
            row.plan.state != PlanState::Succeeded
                && row.plan.finished_at > settled_at
                && !row.plan.terms.leavers.is_empty()
                && tables.had_effect(&row.plan)
        };
        let unsettled = plans().filter(|row| row.is_active() || has_left_leavers(row));
        let terms = unsettled.map(|row| &row.plan.terms);
        let leavers = terms.clone().flat_map(|terms| terms.leavers.clone());
        let active = || plans().filter(|row| row.is_active()).map(|row| &row.plan);
        Some(StoredTopology {
            wanted: wanted.clone(),
            labels: Labels::new(),
            revision: 1,
            created: tables.created,
            active_plan: active().max_by_key(|plan| plan.displaces.is_some()).map(|plan| plan.id),
            plan_running: active().any(|plan| plan.state != PlanState::Paused),
            leavers: leavers.filter(|(node, _)| !wanted.layout.members().contains(node)).collect(),
            primary_changes: terms.flat_map(|terms| terms.primary_changes.clone()).collect(),
            last_phase: None,
            created_at: *created_at,
            updated_at: *created_at,
        })
    }

    pub async fn topology(&self, name: &str) -> Result<StoredTopology, StoreError> {
        let unknown =
            || reeve::domain::model::Refusal::NotFound { kind: "topology", name: name.to_owned() };
        Ok(self.the_topology().ok_or_else(unknown)?)
    }

    pub async fn topology_by_id(
        &self,
        _: TopologyId,
    ) -> Result<Option<StoredTopology>, StoreError> {
        Ok(self.the_topology())
    }

    pub async fn standing_topology(
        &self,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<Topology, StoreError> {
        let Cow::Owned(layout) = stored.standing(seen) else { return Ok(stored.wanted.clone()) };
        let tables = self.tables();
        let earlier = tables.versions.iter().rev().flat_map(|version| version.wanted.spec.nodes());
        Ok(with_former_places(&stored.wanted, layout, &earlier.collect::<Vec<_>>()))
    }

    pub async fn version(
        &self,
        _: TopologyId,
        _: &str,
        version: i32,
    ) -> Result<Option<StoredVersion>, StoreError> {
        Ok(self.tables().versions.iter().find(|v| v.wanted.version == version).cloned())
    }

    pub async fn versions(
        &self,
        _: TopologyId,
        _: &str,
        before: Option<i32>,
        limit: i64,
    ) -> Result<Vec<StoredVersion>, StoreError> {
        let is_older = |v: &&StoredVersion| before.is_none_or(|before| v.wanted.version < before);
        let limit = usize::try_from(limit).unwrap_or(usize::MAX);
        Ok(self.tables().versions.iter().rev().filter(is_older).take(limit).cloned().collect())
    }

    /// The engine reads no more than their health.
    pub async fn nodes(&self, _: &NodeFilter, _: i64) -> Result<Vec<Node>, StoreError> {
        let created_at = self.sim.now();
        let node = |(address, health): (&Address, &_)| Node {
            id: NodeId(uuid::Uuid::nil()),
            address: address.clone(),
            zone: String::new(),
            host: None,
            labels: Labels::new(),
            credential: None,
            tls: None,
            kind: NodeKind::Data,
            maintenance: false,
            health: *health,
            sighting: None,
            observed_at: None,
            created_at,
            topologies: vec![],
        };
        Ok(self.tables().health.iter().map(node).collect())
    }

    pub async fn in_maintenance(&self, _: &Address) -> Result<bool, StoreError> {
        Ok(false)
    }

    pub async fn nodes_taken(&self, _: &[Address]) -> Result<Vec<(Address, String)>, StoreError> {
        Ok(vec![])
    }

    pub async fn other_owner_of(
        &self,
        _: &str,
        _: TopologyId,
    ) -> Result<Option<String>, StoreError> {
        Ok(None)
    }

    pub async fn watched_by(
        &self,
        _: &[Address],
        _: &str,
        _: TopologyId,
    ) -> Result<Vec<(Address, String)>, StoreError> {
        Ok(vec![])
    }
}
