//! Digests of an observation, by which a plan can tell that the nodes have changed since it was made.

use super::nodes::refused_writes::{cannot_save, lacks_replicas};
use super::observation::Observation;
use super::report::Report;
use super::role::Role;
use super::sighting::Sighting;
use crate::model::hex::hex;
use crate::model::node::Address;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// The print of a node that does not answer.
pub const SILENT: &str = "silent";

impl Observation {
    /// A digest of what a plan's safety depends on: each node's run id, role, primary and whether it has keys; in a
    /// cluster also its id, epoch, slots and known peers. Offsets and times are left out.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        self.fingerprint_with(std::iter::empty())
    }

    /// The same with a number for some of the nodes.
    pub(super) fn fingerprint_with(
        &self,
        amounts: impl Iterator<Item = (Address, usize)>,
    ) -> String {
        let mut hash = Sha256::new();
        amounts.for_each(|(node, amount)| hash.update(format!("{node}#{amount}\n")));
        let mut known = BTreeMap::new();
        for (address, print) in self.prints() {
            hash.update(format!("{address}|{print}|"));
            if let Some(view) = self.view(&address) {
                let peers = known.entry(view.peers.id()).or_insert_with(|| {
                    let ids = view.peers.keys().map(|p| p.0.as_str()).collect::<Vec<_>>().join(",");
                    if view.peers.is_large() { hex(&Sha256::digest(ids)) } else { ids }
                });
                hash.update(format!("{}|{peers}", view.my_epoch));
            }
            hash.update("\n");
        }
        hex(&hash.finalize())
    }

    /// A digest of what the past has to show: the fingerprint, and all that decides whether a node serves or copies.
    #[must_use]
    pub fn service_print(&self) -> String {
        let mut hash = Sha256::new_with_prefix(self.fingerprint());
        for sighting in self.nodes.values() {
            match sighting {
                Sighting::Seen(report) => {
                    let link = &report.replication;
                    hash.update(
                        [
                            link.link_up,
                            link.sync_in_progress,
                            report.loading,
                            report.cluster.as_ref().is_some_and(|view| view.state_ok),
                            cannot_save(report).is_some(),
                            lacks_replicas(report).is_some(),
                        ]
                        .map(u8::from),
                    );
                }
                Sighting::Silent(silence) => hash.update(&silence.code),
                Sighting::Unknown => {}
            }
        }
        hex(&hash.finalize())
    }

    /// Each node's part of the fingerprint, to check whether that node has changed. Omits what
    /// gossip changes by itself: epochs and known peers.
    #[must_use]
    pub fn prints(&self) -> BTreeMap<Address, String> {
        self.nodes.iter().map(|(address, sighting)| (address.clone(), sighting.print())).collect()
    }
}

impl Sighting {
    /// All silent nodes have the same print.
    fn print(&self) -> String {
        match self {
            Self::Seen(report) => report.print(report.keys > 0),
            Self::Silent(_) => SILENT.to_owned(),
            Self::Unknown => "unknown".to_owned(),
        }
    }
}

impl Report {
    fn print(&self, has_keys: bool) -> String {
        let mut hash = Sha256::new();
        let replication = &self.replication.primary;
        hash.update(format!("{}|{:?}|{replication:?}|", self.run_id, self.role));
        hash.update(format!("keys:{has_keys}|"));
        if let Some(view) = &self.cluster {
            hash.update(format!("{}|{}|", view.my_id, view.my_slots()));
        }
        if let Some(view) = &self.sentinel {
            let watches: Vec<_> = view.watches.keys().map(String::as_str).collect();
            hash.update(format!("{}|{}|", view.my_id, watches.join(",")));
        }
        hex(&hash.finalize()[..8])
    }

    /// Whether the node still matches this print. If it is in service, clients may have written its
    /// first key or deleted its last one since, which does not count as a change.
    #[must_use]
    pub fn is_still(&self, print: &str) -> bool {
        let has_keys = self.keys > 0;
        let has_slots = self.cluster.as_ref().is_some_and(|view| !view.my_slots().is_empty());
        let serves =
            has_slots || self.role == Role::Replica || !self.replication.replicas.is_empty();
        self.print(has_keys) == print || (serves && self.print(!has_keys) == print)
    }
}
