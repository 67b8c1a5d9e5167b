//! Checks that Reeve would replace the primary that a drill takes down in replication mode, which
//! has no elections.

use super::error::RequestError;
use crate::domain::decisions::drills::{Automation, why_nobody_is_promoted};
use crate::domain::model::drill::DrillKind;
use crate::domain::model::spec::Mode;
use crate::domain::model::terms::Terms;
use crate::domain::operations::operation::unfit;
use crate::domain::plan_record::Plan;
use crate::engine::shared::Engine;
use crate::store::topologies::StoredTopology;

impl Engine {
    /// Repeats [`Self::refuse_unattended`] for a paused drill that has yet to take its primary down.
    pub(super) async fn refuse_unattended_resume(&self, plan: &Plan) -> Result<(), RequestError> {
        let Some(drill) = plan.terms.kind.drill() else { return Ok(()) };
        let seen = self.last_seen_of(plan.topology_id).await?;
        let report = seen.report(&drill.primary);
        if !report.is_some_and(|report| report.serves() && report.run_id == drill.run_id) {
            return Ok(());
        }
        self.refuse_unattended(&self.store.topology(&plan.topology).await?, &plan.terms).await
    }

    /// Refuses a drill after which nobody would take over.
    pub(super) async fn refuse_unattended(
        &self,
        stored: &StoredTopology,
        terms: &Terms,
    ) -> Result<(), RequestError> {
        let spec = &stored.wanted.spec;
        let drill = terms.kind.drill().filter(|drill| drill.kind != DrillKind::HandOver);
        let Some(drill) = drill.filter(|_| spec.mode() == Mode::Replication) else {
            return Ok(());
        };
        let automation = Automation {
            mode: stored.failover_mode(),
            is_enabled: self.store.automation().await?.enabled,
            is_primary_in_maintenance: self.store.in_maintenance(&drill.primary).await?,
            since_acted: self.store.since_acted(stored.wanted.id, drill.shard).await?,
        };
        let seen = self.last_seen_of(stored.wanted.id).await?;
        match why_nobody_is_promoted(&stored.wanted, drill, automation, &seen) {
            Some(why) => {
                let why = format!("nobody would take over from {}: {why}", drill.primary);
                Err(unfit("/intent/how", why).into())
            }
            None => Ok(()),
        }
    }
}
