//! What was seen of a topology's nodes at one time, and the marks that Reeve left on them.
//!
//! Sight is three-valued: a node that does not answer is `Silent`, one that was never asked is
//! `Unknown`; neither says that the node is gone.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::cluster::view::{ClusterView, Peer};
use super::contact::Contact;
use super::ledger::data_copy::DataCopy;
use super::ledger::entries::Ledger;
use super::marks::{DeposedMark, Mark, RewriteClearance};
use super::report::{Replication, Report};
use super::role::Role;
use super::sentinels::sentinel_report::WatchedPrimary;
use super::sighting::{Sighting, Silence};
use crate::model::SlotSet;
use crate::model::node::{Address, ClusterNodeId, NodeKind};

/// Everything that the planner may know of the world.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Default, ToSchema)]
pub struct Observation {
    /// By address.
    pub nodes: BTreeMap<Address, Sighting>,
    pub marks: Vec<Mark>,
    /// Read from the database, like the marks.
    #[serde(skip)]
    pub rewrite_clearances: BTreeMap<Address, RewriteClearance>,
    /// The nodes whose reports come from a restored database, so that plans may have run since.
    #[serde(skip)]
    pub from_backup: BTreeSet<Address>,
    #[serde(skip)]
    pub ledger: Ledger,
}

impl Observation {
    #[must_use]
    pub fn sighting(&self, node: &Address) -> &Sighting {
        self.nodes.get(node).unwrap_or(&Sighting::Unknown)
    }

    /// What the node said, if it answered.
    #[must_use]
    pub fn report(&self, node: &Address) -> Option<&Report> {
        match self.sighting(node) {
            Sighting::Seen(report) => Some(report),
            Sighting::Silent(_) | Sighting::Unknown => None,
        }
    }

    /// What a node holds, if it answered and has loaded its data.
    #[must_use]
    pub fn copy_at(&self, node: &Address) -> Option<DataCopy> {
        let report = self.report(node).filter(|report| !report.loading)?;
        Some(DataCopy { from_backup: self.from_backup.contains(node), ..DataCopy::of(report) })
    }

    /// What a silent node held when it answered last, if it was a primary with keys.
    #[must_use]
    pub fn led_with(&self, node: &Address) -> Option<&DataCopy> {
        self.sighting(node).silence()?.led_with.as_deref()
    }

    /// Whether all reachable data nodes reported their ACL users. Users are not stored, so an
    /// observation from before this process started has none.
    #[must_use]
    pub fn shows_users(&self) -> bool {
        let reports = self.nodes.keys().filter_map(|node| self.report(node));
        reports.filter(|report| report.kind == NodeKind::Data).all(|report| report.users.is_some())
    }

    /// Clears `led_as` of silent primaries that have been replaced. Servers remember only one
    /// previous replication id, so a later look may no longer show the succession.
    pub fn note_successors(&mut self) {
        let is_succeeded = |silence: &Silence| {
            let led_as = silence.led_as.as_ref();
            led_as.is_some_and(|id| {
                self.reports().any(|(_, r)| r.role == Role::Primary && r.shares(id))
            })
        };
        let silent =
            self.nodes.iter().filter(|(_, sighting)| sighting.silence().is_some_and(is_succeeded));
        for node in silent.map(|(node, _)| node.clone()).collect::<Vec<_>>() {
            if let Some(Sighting::Silent(silence)) = self.nodes.get_mut(&node) {
                silence.led_as = None;
            }
        }
    }

    /// How others reach a node, as it said when it answered last.
    #[must_use]
    pub fn contact(&self, node: &Address) -> Option<&Contact> {
        match self.sighting(node) {
            Sighting::Seen(report) => report.contact.as_ref(),
            Sighting::Silent(silence) => silence.contact.as_deref(),
            Sighting::Unknown => None,
        }
    }

    pub fn report_mut(&mut self, node: &Address) -> Option<&mut Report> {
        match self.nodes.get_mut(node)? {
            Sighting::Seen(report) => Some(report),
            Sighting::Silent(_) | Sighting::Unknown => None,
        }
    }

    /// The address at which clients reach a node: the one Reeve uses, unless the node reports
    /// another.
    #[must_use]
    pub fn client_address(&self, node: &Address, by_tls: bool) -> Address {
        let Some(contact) = self.contact(node) else { return node.clone() };
        let process = |node: &Address| self.report(node).map(|report| &report.run_id);
        // A forwarder, such as a virtual address, may lead to this very node by now.
        let is_direct = |other: &Address| self.contact(other).is_some_and(|c| !c.forwarded);
        contact.safe_address_for(node, by_tls, |other| {
            is_direct(other) && process(other) != process(node)
        })
    }

    /// The node's view of the cluster, if it answered and has one.
    #[must_use]
    pub fn view(&self, node: &Address) -> Option<&ClusterView> {
        self.report(node)?.cluster.as_ref()
    }

    /// The nodes that answered, with what they said.
    pub fn reports(&self) -> impl Iterator<Item = (&Address, &Report)> + Clone {
        self.nodes.iter().filter_map(|(node, sighting)| match sighting {
            Sighting::Seen(report) => Some((node, &**report)),
            Sighting::Silent(_) | Sighting::Unknown => None,
        })
    }

    /// The views of all cluster nodes that answered.
    pub fn views(&self) -> impl Iterator<Item = &ClusterView> + Clone {
        self.reports().filter_map(|(_, report)| report.cluster.as_ref())
    }

    pub fn view_mut(&mut self, node: &Address) -> Option<&mut ClusterView> {
        self.report_mut(node)?.cluster.as_mut()
    }

    /// What a Sentinel knows of the deployment of that name, if it answered and watches it.
    #[must_use]
    pub fn watch(&self, sentinel: &Address, name: &str) -> Option<&WatchedPrimary> {
        self.report(sentinel)?.sentinel.as_ref()?.watches.get(name)
    }

    /// The monitored primaries of all reachable Sentinels, under any master name.
    pub fn watches(&self) -> impl Iterator<Item = &WatchedPrimary> {
        let views = self.reports().filter_map(|(_, report)| report.sentinel.as_ref());
        views.flat_map(|view| view.watches.values())
    }

    /// Whether a Sentinel answers. If none does, Reeve judges the shard as if it had none.
    #[must_use]
    pub fn hears_sentinel(&self) -> bool {
        self.reports().any(|(_, report)| report.role == Role::Sentinel)
    }

    /// Whether a Sentinel answers, and monitors a primary.
    #[must_use]
    pub fn is_watched(&self) -> bool {
        self.watches().next().is_some()
    }

    pub fn watch_mut(&mut self, sentinel: &Address, name: &str) -> Option<&mut WatchedPrimary> {
        self.report_mut(sentinel)?.sentinel.as_mut()?.watches.get_mut(name)
    }

    /// The node whose data a replica has: the one that it follows, or the primary behind silent replicas of a chain.
    #[must_use]
    pub fn source_of<'a>(&'a self, replica: &'a Report) -> Option<&'a Address> {
        let link = &replica.replication;
        let behind = |node: &&'a Address| {
            let relayed = self.sighting(node).silence()?.relayed.as_ref()?;
            let may_lead = self.nodes.contains_key(&relayed.source)
                && self.report(&relayed.source).is_none_or(|report| report.role == Role::Primary);
            // Had the silent node been promoted since, its replicas would have another replication
            // id.
            (may_lead && relayed.replid == link.replid).then_some(&relayed.source)
        };
        // Replicas may follow each other in a circle.
        std::iter::successors(link.primary.as_ref(), behind).take(self.nodes.len()).last()
    }

    /// Whether a replica can stand in for `primary` without a link: it has copied that one, or follows nobody else.
    #[must_use]
    pub fn may_have_data_of(&self, replica: &Report, primary: &Address) -> bool {
        replica.replication.follows_itself || self.source_of(replica) == Some(primary)
    }

    /// Whether a node answered and is a replica of `primary`.
    #[must_use]
    pub fn follows(&self, node: &Address, primary: &Address) -> bool {
        self.report(node).is_some_and(|report| self.is_followed(primary, report))
    }

    /// Whether a node answered and is a replica of itself.
    #[must_use]
    pub fn follows_itself(&self, node: &Address) -> bool {
        self.report(node).is_some_and(|report| report.replication.follows_itself)
    }

    /// Whether a former primary has let go of its role: it follows its successor, or itself until that one leads.
    #[must_use]
    pub fn has_yielded(&self, node: &Address, successor: &Address) -> bool {
        self.follows(node, successor) || self.follows_itself(node)
    }

    /// Whether the reporting node is a replica of `primary`. In a cluster this compares node ids,
    /// since each peer may know a node by a different address.
    #[must_use]
    pub fn is_followed(&self, primary: &Address, report: &Report) -> bool {
        report.role == Role::Replica
            && match (&report.cluster, self.view(primary)) {
                (Some(view), Some(theirs)) => {
                    view.me().and_then(|me| me.primary.as_ref()) == Some(&theirs.my_id)
                }
                (None, _) | (_, None) => {
                    report.replication.primary.as_ref() == Some(primary)
                        || self.is_followed_elsewhere(primary, &report.replication)
                }
            }
    }

    /// Whether a replica follows `primary` at an address unknown to Reeve: its link is up, and both
    /// report the same replication id.
    fn is_followed_elsewhere(&self, primary: &Address, link: &Replication) -> bool {
        let is_known = |node: &Address| self.nodes.contains_key(node);
        let theirs = self.report(primary).filter(|report| report.role == Role::Primary);
        link.link_up
            && !link.replid.is_empty()
            && link.primary.as_ref().is_some_and(|followed| !is_known(followed))
            && theirs.is_some_and(|report| report.replication.replid == link.replid)
    }

    /// The address of the node that has this cluster id, among those that answered.
    #[must_use]
    pub fn by_cluster_id(&self, id: &ClusterNodeId) -> Option<&Address> {
        let has_id = |report: &Report| report.cluster.as_ref().is_some_and(|v| v.my_id == *id);
        self.reports().find(|(_, report)| has_id(report)).map(|(node, _)| node)
    }

    /// Whether a replica is in a full sync. A replica that its primary rejects also reports one at
    /// each attempt, but is not among the primary's connected replicas. Those are counted rather
    /// than matched, since they may be listed under other addresses.
    #[must_use]
    pub fn takes_full_copy(&self, replica: &Report, primary: Option<&Address>) -> bool {
        let is_turned_away = |primary: &Address| {
            let is_linked = |r: &Report| r.replication.link_up && self.is_followed(primary, r);
            let linked = self.reports().filter(|(_, other)| is_linked(other)).count();
            self.report(primary)
                .is_some_and(|p| p.replication.connected_replicas as usize <= linked)
        };
        replica.replication.sync_in_progress
            && (replica.loading || !primary.is_some_and(is_turned_away))
    }

    /// The former ids of nodes that were reset and now report a new id. Nodes that were not seen
    /// are skipped: they may still have the old id.
    #[must_use]
    pub fn former_cluster_ids(&self) -> BTreeSet<&ClusterNodeId> {
        let former = self.marks.iter().filter_map(|mark| {
            let was = mark.what.identity()?;
            (self.view(&mark.node)?.my_id != *was).then_some(was)
        });
        former.collect()
    }

    /// The spares in this cluster view that are idle: neither they nor their primary serve slots.
    /// An unreachable spare is recognized by its address in gossip.
    #[must_use]
    pub fn idle_in<'a>(
        &self,
        view: &'a ClusterView,
        spares: &BTreeSet<&Address>,
    ) -> BTreeSet<&'a ClusterNodeId> {
        if spares.is_empty() {
            return BTreeSet::new();
        }
        let ids: BTreeSet<&ClusterNodeId> =
            spares.iter().filter_map(|a| self.view(a)).map(|v| &v.my_id).collect();
        let at_spare = |peer: &Peer| peer.address.as_ref().is_some_and(|a| spares.contains(a));
        let is_spare = |(id, peer): &(&ClusterNodeId, &Peer)| ids.contains(id) || at_spare(peer);
        let serves = |peer: &Peer| peer.role != Role::Primary || !peer.slots.is_empty();
        let is_idle = |view: &ClusterView, peer: &Peer| match &peer.primary {
            // The replica of an idle primary is idle too.
            Some(primary) => view.peers.get(primary).is_some_and(|primary| !serves(primary)),
            None => !serves(peer),
        };
        let idle = |(id, peer): &(&ClusterNodeId, &Peer)| {
            // A node that has not met a replica's primary yet lists it without one. The replica knows.
            let lacks_primary = peer.role != Role::Primary && peer.primary.is_none();
            let own = lacks_primary.then(|| self.view(self.by_cluster_id(id)?)).flatten();
            is_idle(view, peer)
                || own.is_some_and(|own| own.me().is_some_and(|me| is_idle(own, me)))
        };
        view.peers.iter().filter(is_spare).filter(idle).map(|(id, _)| id).collect()
    }

    /// Whether one of Reeve's failovers has marked the node as replaced, or as about to be.
    #[must_use]
    pub fn has_deposed_mark(&self, node: &Address) -> bool {
        self.marks_on(node).any(|mark| mark.what.deposed().is_some())
    }

    /// The marks of the failovers in which this node was replaced.
    pub fn deposed_marks<'a>(&'a self, node: &'a Address) -> impl Iterator<Item = &'a DeposedMark> {
        self.marks_on(node).filter_map(|mark| mark.what.deposed())
    }

    pub fn marks_on<'a>(&'a self, node: &'a Address) -> impl Iterator<Item = &'a Mark> {
        self.marks.iter().filter(move |m| m.node == *node)
    }

    /// The slots that Reeve may have left half-way, according to its marks.
    #[must_use]
    pub fn slots_opened_by_reeve(&self) -> SlotSet {
        let marked = self.marks.iter().filter_map(|mark| mark.what.open_slots());
        marked.fold(SlotSet::empty(), |all, mark| all.union(&mark.slots))
    }

    /// Those of them whose keys are copied, and so are all at their owner.
    #[must_use]
    pub fn slots_copied_by_reeve(&self) -> SlotSet {
        let marked = |copied: bool| {
            let marks = self.marks.iter().filter_map(|mark| mark.what.open_slots());
            marks
                .filter(|mark| mark.copied == copied)
                .fold(SlotSet::empty(), |all, mark| all.union(&mark.slots))
        };
        marked(true).difference(&marked(false))
    }

    /// Whether a node may run with a setting that Reeve has yet to restore, and that must not get into its config file.
    #[must_use]
    pub fn has_temporary_setting(&self, node: &Address) -> bool {
        let now = |name: &String| self.report(node)?.settings.get(name);
        let mut marked = self.marks_on(node).filter_map(|mark| mark.what.setting());
        // The fence of a cut-over is meant to last, and does no harm in a config file.
        marked.any(|it| it.cut_over.is_none() && now(&it.name) != Some(&it.original))
    }
}
