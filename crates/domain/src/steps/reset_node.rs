//! Makes one node blank: it loses its keys and leaves its cluster. Applies only to a node named in
//! the plan's terms, and only while it still matches the state recorded there.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use crate::losses::PlannedLoss;
use crate::model::hazard;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::text::count;
use crate::model::{Address, ClusterNodeId, Hazard, HazardKind, ResetTerm, SlotSet};
use crate::observed::{
    ClusterView, IdentityMark, Mark, MarkKind, Observation, Peer, Role, SettingMark, Sighting,
};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResetNode {
    pub node: Address,
    /// The node's identity and contents when their loss was accepted.
    pub term: ResetTerm,
}

/// The commands that empty a node outside of clusters. A replica becomes a primary first, and clients must
/// not write to it then. So all commands go out at once, and the last one disconnects the clients, which
/// then look for the real primary.
pub(crate) fn empty_commands(
    node: &Address,
    identity: &ClusterNodeId,
    then: Option<Verb>,
    seen: &Observation,
) -> Vec<Command> {
    let report = seen.report(node);
    let detach = report.is_none_or(|report| report.role != Role::Primary);
    let functions = report.is_some_and(|report| report.functions);
    let verbs = detach.then_some(Verb::ReplicaOfNone).into_iter().chain([Verb::FlushAll]);
    let verbs = verbs.chain(functions.then_some(Verb::FlushFunctions));
    let verbs = with_min_replicas_disabled(node, seen, verbs)
        .into_iter()
        .chain(then)
        .chain([Verb::DropClients]);
    confirmed(node, Some(identity), verbs)
}

/// The commands that take a node out of its cluster. A primary refuses the reset while it has keys,
/// and keeps its functions, so both are flushed first (keys only if `flushes`). A replica refuses
/// flushes, and loses its data in the reset.
pub(crate) fn reset_commands(
    node: &Address,
    identity: &ClusterNodeId,
    flushes: bool,
    seen: &Observation,
) -> Vec<Command> {
    let primary = seen.report(node).filter(|report| report.role == Role::Primary);
    let functions = primary.is_some_and(|report| report.functions);
    let keys = primary.is_some() && flushes;
    let writes = keys.then_some(Verb::FlushAll).into_iter();
    let writes = writes.chain(functions.then_some(Verb::FlushFunctions));
    let writes =
        if keys || functions { with_min_replicas_disabled(node, seen, writes) } else { vec![] };
    confirmed(node, Some(identity), writes.into_iter().chain([Verb::ResetHard]))
}

/// Whether a cluster node would reload its keys after a reset and a restart. A replica's reset only
/// clears memory, so its files must be emptied once it is no longer a replica.
#[must_use]
pub fn keeps_keys_in_files(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|report| {
        let snapshots = report.saves_snapshots() == Some(true);
        let has_files = report.persistence.aof_enabled || snapshots;
        report.cluster_enabled && report.role == Role::Replica && report.keys > 0 && has_files
    })
}

/// A node's [`MIN_REPLICAS`], if it forbids writes without replicas.
fn least_replicas(node: &Address, seen: &Observation) -> Option<String> {
    let value = seen.report(node)?.settings.get(MIN_REPLICAS)?;
    (value != "0").then(|| value.clone())
}

/// Disables [`MIN_REPLICAS`] around these commands, so the node accepts them without replicas.
#[must_use]
pub fn with_min_replicas_disabled(
    node: &Address,
    seen: &Observation,
    verbs: impl IntoIterator<Item = Verb>,
) -> Vec<Verb> {
    let set = |value: &str| {
        let name = MIN_REPLICAS.to_owned();
        Verb::ConfigSet { name, value: value.to_owned() }
    };
    let value = least_replicas(node, seen);
    let (off, on) = (value.as_ref().map(|_| set("0")), value.as_deref().map(set));
    off.into_iter().chain(verbs).chain(on).collect()
}

/// The mark by which [`MIN_REPLICAS`] is restored, should the connection break in between.
pub(crate) fn least_replicas_mark(node: &Address, seen: &Observation) -> Option<Mark> {
    let name = MIN_REPLICAS.to_owned();
    let marked = |m: &Mark| m.what.setting().is_some_and(|setting| setting.name == name);
    let original = least_replicas(node, seen).filter(|_| !seen.marks_on(node).any(marked))?;
    Some(Mark { node: node.clone(), what: MarkKind::Setting(SettingMark::new(name, original)) })
}

/// What a node shows after `CLUSTER RESET HARD`.
pub(crate) fn blank_out(node: &Address, world: &mut Observation) {
    let Some(report) = world.report_mut(node) else { return };
    report.keys = 0;
    (report.functions, report.libraries) = (false, None);
    report.role = Role::Primary;
    (report.replication.primary, report.replication.follows_itself) = (None, false);
    report.replication.replicas.clear();
    if !report.cluster_enabled {
        report.replication.link_up = false;
        for sighting in world.nodes.values_mut() {
            if let Sighting::Seen(other) = sighting {
                other.replication.replicas.retain(|attached| attached.address != *node);
            }
        }
        return;
    }
    let id = ClusterNodeId(format!("(new id of {})", node));
    let me = Peer {
        address: Some(node.clone()),
        bus_port: None,
        role: Role::Primary,
        primary: None,
        epoch: 0,
        linked: true,
        suspect: false,
        failed: false,
        handshake: false,
        slots: SlotSet::empty(),
    };
    report.cluster = Some(ClusterView {
        my_id: id.clone(),
        state_ok: false,
        my_epoch: 0,
        current_epoch: 0,
        peers: [(id, me)].into(),
        open: vec![],
        health: [].into(),
        jobs: vec![],
        trims: false,
        movers: vec![],
        moved_by_others_at: None,
    });
}

impl Action for ResetNode {
    fn title(&self) -> String {
        match (self.term.is_lone(), self.hazards().is_empty()) {
            (true, true) => format!("Detach {}, which holds nothing", self.node),
            (true, false) => format!("Empty {}", self.node),
            (false, _) => format!("Empty {} and reset its cluster identity", self.node),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        if self.term.keys > 0 || self.term.functions {
            let ResetTerm { keys, functions, .. } = self.term;
            let leaves_cluster = !self.term.is_lone();
            let loss = PlannedLoss::Flush { node: &self.node, keys, functions, leaves_cluster };
            vec![loss.hazard(self.key())]
        } else if self.term.serves {
            let what = if self.term.is_lone() { "clients" } else { "slots" };
            let why =
                format!("nobody serves the {what} of {} any more; it holds no keys", self.node);
            vec![self.hazard(hazard::outage(&self.node), HazardKind::Outage, why)]
        } else {
            vec![]
        }
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let done = match &report.cluster {
            Some(view) => view.my_id != self.term.identity,
            None => report.is_blank_primary(),
        };
        if done {
            Ok(Readiness::Done)
        } else if self.term.is_exceeded_by(report) {
            blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} was restarted or written to: it holds {}, and the loss of {} was accepted",
                    self.node,
                    count(report.keys, "key"),
                    self.term.keys
                ),
                "See that nobody writes to the node any more, and look at what it holds now. Then ask for the same again with fresh consent: dissolve once more, or delete the topology and create it anew. If a deployment that was to be dissolved is still needed, revert to the version before at once: until then it may not fail over.",
            )
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        blank_out(&self.node, world);
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if self.term.is_lone() {
            return empty_commands(&self.node, &self.term.identity, None, seen);
        }
        reset_commands(&self.node, &self.term.identity, true, seen)
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let what = match self.term.is_lone() {
            true => MarkKind::Unwritten,
            false => MarkKind::Identity(IdentityMark { id: self.term.identity.clone() }),
        };
        let setting = least_replicas_mark(&self.node, seen);
        new_mark(&self.node, what, seen).into_iter().chain(setting).collect()
    }
}
