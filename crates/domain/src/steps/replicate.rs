//! Makes one node of a cluster the replica of another, as soon as it knows that one.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, not_yet, seen_in_cluster};
use super::command::{Command, Verb};
use super::meet;
use crate::model::text::count;
use crate::model::{Address, SlotSet};
use crate::observed::cluster::{majority_shows, served};
use crate::observed::{Observation, Report, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replicate {
    pub node: Address,
    pub primary: Address,
    /// The members to notify of the new role with another `MEET`. Gossip takes up to half the node
    /// timeout.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tells: Vec<Address>,
}

impl Replicate {
    /// Whether a replica would drop keys that no other reachable node has.
    fn holds_an_only_copy(&self, report: &Report, primary: &Report, seen: &Observation) -> bool {
        let mine = report.cluster.as_ref().and_then(|v| v.me()).and_then(|me| me.primary.as_ref());
        let orphaned = mine.is_none_or(|id| seen.by_cluster_id(id).is_none());
        report.role == Role::Replica && report.keys > 0 && primary.keys == 0 && orphaned
    }

    /// The slots that nobody serves, and whose keys this replica has from their silent owner.
    fn unserved_slots(report: &Report, seen: &Observation) -> Option<SlotSet> {
        let view = report.cluster.as_ref().filter(|_| report.keys > 0)?;
        let followed = view.me()?.primary.as_ref().filter(|id| seen.by_cluster_id(id).is_none())?;
        let slots = view.peers.get(followed)?.slots.difference(&served(seen));
        (!slots.is_empty()).then_some(slots)
    }
}

/// Whether a replica still connects to its primary's old address. If Redis 7.0 learns the new one
/// by gossip, it keeps using the old one until the next `CLUSTER REPLICATE`.
#[must_use]
pub fn seeks_old_address(replica: &Report, primary: &Address, seen: &Observation) -> bool {
    let link = &replica.replication;
    let known = || {
        let peer = replica.cluster.as_ref()?.peers.get(&seen.view(primary)?.my_id)?;
        peer.address.as_ref().filter(|_| peer.linked)
    };
    let sought = link.primary.as_ref().filter(|_| !link.link_up && !link.sync_in_progress);
    let Some((sought, known)) = sought.and_then(|sought| Some((sought, known()?))) else {
        return false;
    };
    // With TLS a node has two ports.
    let ports = seen.contact(primary).into_iter();
    let mut ports =
        ports.flat_map(|contact| [false, true].map(|tls| contact.address_for(primary, tls).port()));
    let is_its_port = sought.port() == known.port() || ports.any(|port| port == sought.port());
    sought != primary && !(sought.host() == known.host() && is_its_port)
}

impl Action for Replicate {
    fn title(&self) -> String {
        format!("Make {} a replica of {}", self.node, self.primary)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let (report, view) = seen_in_cluster(&self.node, seen)?;
        let (primary, theirs) = seen_in_cluster(&self.primary, seen)?;
        if view.me().and_then(|me| me.primary.as_ref()) == Some(&theirs.my_id) {
            let is_lost =
                primary.role == Role::Primary && seeks_old_address(report, &self.primary, seen);
            Ok(if is_lost { Readiness::Ready } else { Readiness::Done })
        } else if !view.knows(&theirs.my_id) {
            let why = format!("{} has not heard of {} yet", self.node, self.primary);
            not_yet(&self.node, why)
        } else if !view.my_slots().intersection(&theirs.my_slots()).is_empty() {
            // A primary that came back after another one was elected in its place. If it has the smaller
            // epoch, it becomes a replica by itself.
            let why = format!(
                "{} and {} both say that they serve the same slots; the greater epoch decides",
                self.node, self.primary
            );
            not_yet(&self.node, why)
        } else if report.role == Role::Primary
            && majority_shows(&self.node, &view.my_slots(), seen)
            && view.peers.len() > 1
        {
            blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} serves slots {} of the cluster, which becoming a replica would destroy",
                    self.node,
                    view.my_slots()
                ),
                "Do not empty it: clients use its keys. Where nodes have each other's addresses or places, ask for accept_drift.",
            )
        } else if report.role == Role::Primary && (report.keys > 0 || !view.my_slots().is_empty()) {
            blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} holds keys or slots, which becoming a replica would destroy",
                    self.node
                ),
                "Choose another node. Or, if this one serves no slots, save its keys (BGSAVE, and copy the snapshot) and empty it.",
            )
        } else if self.holds_an_only_copy(report, primary, seen) {
            blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} holds {} of a primary that is gone, and {} holds none",
                    self.node,
                    count(report.keys, "key"),
                    self.primary
                ),
                "Where the keys are needed, make the node a primary (CLUSTER FAILOVER TAKEOVER); else empty it. Then ask for the plan again.",
            )
        } else if let Some(slots) = Self::unserved_slots(report, seen) {
            blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} may have the only copy of slots {slots}, whose primary does not answer, and would drop it as a replica of {}",
                    self.node, self.primary
                ),
                "See first that these slots have a primary, as the finding no_primary says. Then ask for the plan again.",
            )
        } else if primary.role != Role::Primary {
            blocked(
                &self.primary,
                "wrong_role",
                format!("{} is no primary, and a replica of a replica is never made", self.primary),
                "A failover happened in the middle of the plan. Fail back to the node (CLUSTER FAILOVER) and retry the plan, or delete the topology and create it anew.",
            )
        } else if view.peers.get(&theirs.my_id).is_some_and(|peer| peer.role == Role::Replica) {
            let why = format!("{} has not heard yet that {} is primary", self.node, self.primary);
            not_yet(&self.node, why)
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        let Some(theirs) = world.view(&self.primary) else { return };
        let primary_id = theirs.my_id.clone();
        let theirs = world.report(&self.primary).map(|r| (r.functions, r.libraries.clone()));
        let copied = world.report(&self.primary).map(|r| (r.keys, r.replication.offset));
        let Some(report) = world.report_mut(&self.node) else { return };
        report.role = Role::Replica;
        (report.functions, report.libraries) = theirs.unwrap_or_default();
        report.replication.primary = Some(self.primary.clone());
        report.replication.link_up = true;
        (report.keys, report.replication.offset) = copied.unwrap_or_default();
        let Some(view) = &mut report.cluster else { return };
        if let Some(me) = view.peers.get_mut(&view.my_id) {
            me.role = Role::Replica;
            me.primary = Some(primary_id);
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let Some(theirs) = seen.view(&self.primary) else { return vec![] };
        let replicate = Command::new(&self.node, Verb::Replicate(theirs.my_id.clone()));
        let rights = seen.report(&self.node).and_then(|report| report.rights.as_ref());
        let may_meet = rights.is_none_or(|rights| !rights.lacks.contains_key("cluster|meet"));
        let told = self
            .tells
            .iter()
            .filter(|_| may_meet)
            .map(|other| meet::command(&self.node, other, seen));
        [replicate].into_iter().chain(told).collect()
    }
}
