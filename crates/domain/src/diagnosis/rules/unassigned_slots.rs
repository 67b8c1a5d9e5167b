//! Slots of a cluster belong to nobody, as after `CLUSTER DELSLOTS`: their keys can be neither read nor
//! written, and by default the whole cluster stops.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;
use crate::model::Shard;
use crate::model::node::ClusterNodeId;
use crate::model::slot::SlotSet;
use crate::model::topology::Layout;
use crate::observed::cluster::gossip::tables;
use crate::observed::cluster::is_lost;
use crate::observed::{ClusterView, Primary};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Layout::Cluster { .. } = evidence.wanted.layout else { return Some(vec![]) };
    let views = evidence.members().filter_map(|(_, report)| report.cluster.as_ref());
    let views: BTreeMap<&ClusterNodeId, &ClusterView> =
        views.map(|view| (&view.my_id, view)).collect();
    if views.is_empty() {
        return None;
    }
    // A dead node keeps its slots as long as its peers say so. For a reachable node, its own
    // view counts.
    let silent = tables(views.values().copied()).into_iter().flat_map(|(table, _)| table);
    let silent = silent.filter(|(id, _)| !views.contains_key(id)).map(|(_, peer)| &peer.slots);
    let owned = silent.fold(SlotSet::empty(), |all, slots| all.union(slots));
    let owned = views.values().fold(owned, |all, view| all.union(&view.my_slots()));
    let missing = SlotSet::all().difference(&owned);
    Some(
        (!missing.is_empty())
            .then(|| finding(&missing, remedy(&missing, evidence)))
            .into_iter()
            .collect(),
    )
}

fn remedy(missing: &SlotSet, evidence: &Evidence<'_>) -> Remedy {
    let mut owners = evidence.shards.iter().filter(|s| !s.slots.intersection(missing).is_empty());
    if owners.clone().any(|state| has_lone_rivals(state, evidence.seen)) {
        return Remedy::by_hand(
            "Several nodes of a shard have lost their nodes.conf, and each has a copy of its keys. The finding `drift` says how to choose one; only then can a repair give the slots back.",
        );
    }
    match owners.find(|state| is_lost(&state.shard, evidence.seen)) {
        Some(ShardState { shard: Shard { index, .. }, .. }) => remedy![
            "All nodes of shard {index} are down, and the cluster has forgotten its primary. Start that one with its files, and introduce it to the others (CLUSTER MEET).",
            "If the nodes are gone for good, have new ones serve the slots." => Means::Template(json!({ "kind": "replace_shard", "shard": index.to_string() })),
        ],
        None => {
            remedy!["A repair gives them back to the shards that are to have them." => plan("repair")]
        }
    }
}

/// Whether several members claim a shard, and know no other node.
fn has_lone_rivals(state: &ShardState, seen: &Observation) -> bool {
    let is_alone = |node| seen.view(node).is_some_and(|view| view.peers.len() <= 1);
    matches!(&state.primary, Primary::Contested(rivals) if rivals.iter().all(is_alone))
}

fn finding(missing: &SlotSet, remedy: Remedy) -> Finding {
    let count = missing.count();
    Finding {
        severity: Severity::Critical,
        title: match count {
            1 => "1 slot belongs to no node".to_owned(),
            count => format!("{count} slots belong to no node"),
        },
        detail: format!(
            "The slots {} are served by nobody, so that their keys can be neither read nor written",
            missing.abridged()
        ),
        evidence: json!({ "slots": missing.to_string(), "count": count }),
        subject: Subject::default(),
        remedy,
    }
}
