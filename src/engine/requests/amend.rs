//! Applies an intent to a topology and forecasts the steps. New plans and stored ones that are checked again share this.

use std::collections::BTreeSet;

use super::credential_check::{Misdirected, NamedNodes};
use super::draft::{Draft, PlanOptions};
use super::error::RequestError;
use super::limits::called;
use super::past::Past;
use super::preview::THOROUGHLY;
use crate::domain::admission::{
    complete_terms, leave_dead_apart, refuse_emptying_strangers, refuse_old_versions,
};
use crate::domain::execution::key_survey::Figures;
use crate::domain::model::node::Address;
use crate::domain::model::spec::Spec;
use crate::domain::model::terms::{Moving, UsersTerm};
use crate::domain::model::topology::Topology;
use crate::domain::observed::cluster::moved_nodes::{self, after_moves, has_displaced};
use crate::domain::observed::is_half_restored;
use crate::domain::observed::leavers::still_here;
use crate::domain::observed::observation::Observation;
use crate::domain::operations::Intent;
use crate::domain::operations::operation::{Context, StartsFrom};
use crate::domain::operations::repair::swapped_addresses;
use crate::domain::pools::refuse_foreign_change;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

impl Engine {
    /// Applies the intent to the topology, given this look, and forecasts the steps.
    pub(super) async fn amended(
        &self,
        stored: &StoredTopology,
        intent: &Intent,
        past: &Past,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<Draft, RequestError> {
        // A node that moved to another address is still the same node, if it was seen there.
        let mut moved = moved_nodes::moved(&stored.wanted.layout, seen);
        moved.retain(|_, now| seen.report(now).is_some());
        moved.extend(past.renamed.clone());
        let now = &after_moves(&stored.wanted, &moved, seen);
        if !intent.leaves_nodes_alone() {
            refuse_old_versions(now, seen)?;
        }
        let figures = match intent.slots_to_survey(now) {
            Some((slots, depth)) => {
                let logins = self.logins(&now.spec).await?;
                let latency = Moving::default().max_latency_ms;
                self.survey_slots(&slots, depth, latency, &logins, seen, THOROUGHLY).await
            }
            None => Figures::default(),
        };
        // An automatic plan must not complete a change that was cancelled or failed.
        let leaves_unfinished_alone = options.lease.is_some()
            && past.unfinished.as_ref().is_some_and(|plan| plan.from_version != plan.to_version);
        let restore = Box::pin(self.restore_facts(intent, now, seen, options)).await?;
        let mut amendment = intent.amend(&Context {
            leavers: still_here(&past.leavers, &stored.standing(seen)),
            all_leavers: past.leavers.clone(),
            older: past.older.as_ref(),
            former: past.former.clone(),
            old_credential: past.rotation.as_ref().and_then(|rotation| rotation.old.as_deref()),
            figures,
            goes_first: (stored.active_plan.is_some() && !options.supersede)
                || leaves_unfinished_alone,
            is_automatic: options.lease.is_some(),
            restore: restore.as_ref(),
            ..Context::new(now, seen)
        })?;
        if let Some(Spec::Sentinel(spec)) = &amendment.spec {
            self.refuse_sentinels_of_others(now, spec, options.limits.as_ref()).await?;
        }
        if let Some(rotation) = amendment.terms.kind.rotation() {
            let describe = |name: &str| called(name, options.limits.as_ref());
            Box::pin(self.refuse_locking_others_out(now, rotation, seen, describe)).await?;
        }
        if !intent.is_urgent() {
            refuse_emptying_strangers(&amendment.terms, seen)?;
        }
        Box::pin(self.refuse_abandoning_keys(now, &amendment, seen)).await?;
        if intent.starts_from() == StartsFrom::Settled {
            leave_dead_apart(&mut amendment, now, seen);
        }
        // A revert may reset nodes that another topology has used since.
        let own: BTreeSet<&Address> = now.spec.nodes().iter().map(|node| &node.address).collect();
        let others = amendment.terms.resets.iter().filter(|(node, _)| !own.contains(node));
        self.refuse_resets_beyond(options.limits.as_ref(), others, &NamedNodes::new()).await?;
        let spec = amendment.spec.clone().unwrap_or_else(|| now.spec.clone());
        let field = if intent.new_spec().is_some() { "/spec" } else { "/intent" };
        refuse_foreign_change(&stored.wanted.spec, &spec, intent)?;
        self.refuse_unfit_users(&spec, Some(&stored.wanted.spec), field).await?;
        self.refuse_unfit_backup(&spec, Some(&stored.wanted.spec), options).await?;
        Box::pin(self.add_copy_term(intent, now, &mut amendment, seen, options)).await?;
        amendment.terms.gives_restore_up = matches!(intent, Intent::Repair(_))
            && options.lease.is_none()
            && is_half_restored(&seen.marks);
        if options.only_adds_users {
            amendment.terms.users = UsersTerm::Add;
        }
        let reshapes = spec != stored.wanted.spec || amendment.layout != stored.wanted.layout;
        if has_displaced(&moved, seen) {
            amendment.warnings.push(swapped_addresses());
        }
        amendment.terms.moved = moved;
        complete_terms(&mut amendment, now, seen);
        let wanted = Topology {
            version: if reshapes { now.version + 1 } else { now.version },
            spec,
            layout: amendment.layout.clone(),
            ..now.clone()
        };
        let mut preview = self
            .forecast_with_moves(&wanted, seen, intent, now.version, amendment, options)
            .await?;
        preview.add_lost_fields(&stored.wanted.spec, &options.accepted(), &self.policy);
        let misdirected = Misdirected::default();
        Ok(Draft { wanted, reshapes, preview, displaces: None, misdirected })
    }
}
