//! Refuses changes that would harm another topology which the same Sentinels watch.

use std::collections::BTreeSet;

use super::error::RequestError;
use super::limits::called;
use crate::domain::model::access::Covered;
use crate::domain::model::node::Address;
use crate::domain::model::plan_kind::Rotation;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::{NodeSpec, SentinelSpec};
use crate::domain::model::topology::Topology;
use crate::domain::observed::observation::Observation;
use crate::domain::operations::operation::{nodes_unfit, refuse};
use crate::engine::shared::Engine;

impl Engine {
    /// Refuses new Sentinels that watch another topology by the same name: the two would become one.
    pub(super) async fn refuse_sentinels_of_others(
        &self,
        now: &Topology,
        spec: &SentinelSpec,
        limits: Option<&Covered>,
    ) -> Result<(), RequestError> {
        let known =
            |node: &&NodeSpec| now.spec.sentinels().iter().any(|s| s.address == node.address);
        let new = spec.sentinels.iter().filter(|node| !known(node)).map(|node| &node.address);
        let new: Vec<Address> = new.cloned().collect();
        if new.is_empty() {
            return Ok(());
        }
        let other = self.store.watched_by(&new, &spec.master_name, now.id).await?;
        let why = |(node, other): (Address, String)| {
            let other = called(&other, limits);
            let why = format!(
                "the Sentinel {node} watches {other} by the same name `{}`: have one of the two watched by another name, or the Sentinels of both would mistake each other's primary",
                spec.master_name
            );
            FieldError::new("/spec/sentinels", why)
        };
        Ok(refuse(other.into_iter().map(why).collect(), Refusal::NodeTaken)?)
    }

    /// Refuses to revoke a Sentinel login while another topology with the same Sentinels does not
    /// use the new one. `describe` gives what the caller may know of that topology's name.
    pub(super) async fn refuse_locking_others_out(
        &self,
        now: &Topology,
        rotation: &Rotation,
        seen: &Observation,
        describe: impl Fn(&str) -> String,
    ) -> Result<(), RequestError> {
        if !(rotation.of_sentinels && (rotation.ends_others || rotation.ends_user.is_some())) {
            return Ok(());
        }
        let sentinels: Vec<Address> =
            now.spec.sentinels().iter().map(|node| node.address.clone()).collect();
        let shown = sentinels.iter().filter_map(|node| seen.report(node)?.passwords.as_ref());
        let names: BTreeSet<&String> = shown.flat_map(|all| all.peers.keys()).collect();
        let mut others = BTreeSet::new();
        for name in names {
            let found = self.store.watched_by(&sentinels, name, now.id).await?;
            others.extend(found.into_iter().map(|(_, topology)| topology));
        }
        let (to, mut errors) = (&rotation.credential, Vec::new());
        for other in others {
            let theirs = self.store.topology(&other).await?.wanted;
            let plan = self.store.oldest_active_plan(theirs.id).await?;
            let other = describe(&other);
            // The other plan may have to restore the user that this plan would delete.
            if rotation.ends_user.is_some()
                && plan.is_some_and(|plan| plan.terms.kind.rotation().is_some())
            {
                let why = format!(
                    "{other} has the same Sentinels, and changes a login now: wait until its plan has ended"
                );
                errors.push(FieldError::new("/intent", why));
            }
            if theirs.spec.credentials().sentinel.as_ref() != Some(to) {
                let why = format!(
                    "{other} has another credential for the same Sentinels, and could be locked out: send rotate_credential to `{to}` for it first"
                );
                errors.push(FieldError::new("/intent", why));
            }
        }
        Ok(refuse(errors, nodes_unfit)?)
    }
}
