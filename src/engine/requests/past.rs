//! Reads the earlier versions and plans of a topology, so far as a request depends on them.

use std::collections::{BTreeMap, BTreeSet};

use crate::domain::model::node::Address;
use crate::domain::model::plan::PlanState;
use crate::domain::model::plan_kind::Rotation;
use crate::domain::model::terms::Leaver;
use crate::domain::model::topology::{Layout, Topology};
use crate::domain::operations::Intent;
use crate::domain::operations::revert::older_version;
use crate::domain::plan_record::Plan;
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::topologies::{StoredTopology, StoredVersion};

/// The history that a new plan depends on.
pub(super) struct Past {
    /// The version that a revert names, if there is one.
    pub older: Option<Topology>,
    /// The members of the last version that had some.
    pub former: BTreeSet<Address>,
    /// The rotation of a credential that the intent asks for, if any.
    pub rotation: Option<Rotation>,
    /// The version to offer a revert to: the one before the current one, or the last one that had the nodes which are
    /// still to leave.
    pub parent: Option<i32>,
    /// The last plan, if it ended without success and could be tried again.
    pub unfinished: Option<Plan>,
    /// Maps old to new addresses, for members whose address a new spec changes.
    pub renamed: BTreeMap<Address, Address>,
    /// The nodes that an unfinished plan was to take out, if the intent counts them.
    pub leavers: BTreeMap<Address, Leaver>,
}

impl Engine {
    /// Whether a plan aims at the current version. An unfinished removal still does after a correction of the logins.
    pub(super) async fn is_still_wanted(
        &self,
        stored: &StoredTopology,
        plan: &Plan,
    ) -> Result<bool, StoreError> {
        let now = &stored.wanted;
        let removes = plan.terms.kind.settles_members()
            && plan.terms.leavers.keys().any(|node| stored.leavers.contains_key(node));
        if plan.topology_id != now.id || plan.to_version == now.version || !removes {
            return Ok(plan.topology_id == now.id && plan.to_version == now.version);
        }
        let own = self.store.version(now.id, &now.name, plan.to_version).await?;
        Ok(own.is_some_and(|StoredVersion { wanted, .. }| {
            wanted.layout == now.layout
                && (wanted.spec == now.spec || wanted.spec.differs_only_in_logins(&now.spec))
        }))
    }

    /// The parent of a version, unless that version only records what a cluster did by itself, such as leaving its
    /// addresses.
    async fn parent_to_offer(&self, version: Option<&StoredVersion>) -> Option<i32> {
        let version = version?;
        // A person's token may have Reeve's own name too.
        if version.author == "reeve" {
            let plan = self.store.plan(version.plan?).await.ok()?;
            return version.parent.filter(|_| !matches!(plan.intent, Intent::AcceptDrift(_)));
        }
        version.parent
    }

    pub(super) async fn past(
        &self,
        stored: &StoredTopology,
        intent: Option<&Intent>,
    ) -> Result<Past, StoreError> {
        let (id, name) = (stored.wanted.id, stored.wanted.name.as_str());
        // Versions are kept for ever, and most plans need the current one alone.
        let looks_back = |intent: &Intent| {
            intent.back_to().is_some() || matches!(intent, Intent::RotateCredential(_))
        };
        let needs_all = stored.wanted.layout == Layout::Gone || intent.is_some_and(looks_back);
        let (before, count) =
            if needs_all { (None, i64::MAX) } else { (Some(stored.wanted.version + 1), 1) };
        let versions = self.store.versions(id, name, before, count).await?;
        let of = |version| versions.iter().find(|v| v.wanted.version == version);
        let all: Vec<&Topology> = versions.iter().map(|v| &v.wanted).collect();
        let older = intent
            .and_then(|intent| older_version(intent.back_to()?, &all, !stored.leavers.is_empty()));
        let last_with_members = versions.iter().find(|v| v.wanted.layout != Layout::Gone);
        let members = |v: &StoredVersion| -> BTreeSet<Address> {
            v.wanted.layout.members().into_iter().cloned().collect()
        };
        // The plan that was to remove the leavers still counts as unfinished after a later
        // failover.
        let has_leavers = stored.active_plan.is_none() && !stored.leavers.is_empty();
        let last = self.store.last_ended_plan(id, has_leavers).await?;
        let is_unfinished = match &last {
            Some(plan) if plan.state != PlanState::Succeeded => {
                self.is_still_wanted(stored, plan).await?
            }
            Some(_) | None => false,
        };
        let credentials = versions.iter().map(|v| v.wanted.spec.credentials());
        let rotation = match intent {
            Some(Intent::RotateCredential(intent)) => Some(Rotation {
                old: intent.old_credential(credentials).cloned(),
                ..intent.rotation()
            }),
            _ => None,
        };
        Ok(Past {
            rotation,
            older,
            former: last_with_members.map(members).unwrap_or_default(),
            parent: match last.as_ref().filter(|_| has_leavers) {
                Some(plan) => Some(plan.from_version),
                None => self.parent_to_offer(of(stored.wanted.version)).await,
            },
            unfinished: last.filter(|_| is_unfinished),
            renamed: BTreeMap::new(),
            leavers: match intent.is_some_and(|intent| intent.counts_leavers(&stored.wanted)) {
                true => stored.leavers.clone(),
                false => BTreeMap::new(),
            },
        })
    }
}
