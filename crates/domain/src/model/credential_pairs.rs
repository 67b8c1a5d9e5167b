//! Which credential goes to which node. Whoever runs a node learns the passwords that it is sent, so a pair that did
//! not exist before needs an admin.

use std::collections::BTreeSet;

use super::node::{Address, NodeKind};
use super::spec::{CredentialNames, Spec};

/// Nodes, each with the name of a credential that it is sent.
pub type CredentialPairs = BTreeSet<(Address, String)>;

/// The pairs of a spec's own nodes.
#[must_use]
pub fn pairs_of(spec: &Spec) -> CredentialPairs {
    pairs_at(spec, nodes_of(spec))
}

pub fn nodes_of(spec: &Spec) -> impl Iterator<Item = (&Address, NodeKind)> {
    let data_nodes = spec.nodes().iter().map(|node| (&node.address, NodeKind::Data));
    data_nodes.chain(spec.sentinels().iter().map(|node| (&node.address, NodeKind::Sentinel)))
}

/// What these nodes are sent under the logins and users of a spec.
pub fn pairs_at<'a>(
    spec: &Spec,
    nodes: impl IntoIterator<Item = (&'a Address, NodeKind)>,
) -> CredentialPairs {
    let (names, mut pairs) = (spec.credentials(), CredentialPairs::new());
    for (node, kind) in nodes {
        // Sentinels are given `admin`, with which they log in to data nodes.
        let mut sent = vec![names.admin.as_ref(), names.nodes.get(node), names.former.as_ref()];
        match kind {
            NodeKind::Sentinel => sent.push(names.sentinel.as_ref()),
            NodeKind::Data => {
                sent.push(names.replication.as_ref());
                sent.extend(spec.users().iter().map(|user| Some(&user.credential)));
            }
        }
        pairs.extend(sent.into_iter().flatten().map(|name| (node.clone(), name.clone())));
    }
    pairs
}

/// The pairs of an adoption. A seed decides which other nodes Reeve finds and in which roles, so it can get at every
/// login that is not bound to one address.
#[must_use]
pub fn pairs_of_adoption(names: &CredentialNames, seeds: &[Address]) -> CredentialPairs {
    let shared = [&names.admin, &names.replication, &names.sentinel, &names.former];
    let of_seeds = seeds.iter().flat_map(|seed| {
        shared.into_iter().flatten().map(move |name| (seed.clone(), name.clone()))
    });
    of_seeds.chain(names.nodes.clone()).collect()
}

/// The pairs by which a node joins a topology, if it is trusted to: the credentials that the members have already.
#[must_use]
pub fn pairs_of_joining(present: &Spec, node: &Address, kind: NodeKind) -> CredentialPairs {
    let in_use: BTreeSet<String> = pairs_of(present).into_iter().map(|(_, name)| name).collect();
    let mut pairs = pairs_at(present, [(node, kind)]);
    pairs.retain(|(_, name)| in_use.contains(name));
    pairs
}

/// The logins of a topology that mark a node as trusted to join it: an admin has registered the node with one of them.
pub fn logins_that_admit(present: &Spec, kind: NodeKind) -> impl Iterator<Item = &String> {
    let names = present.credentials();
    let of_sentinels = names.sentinel.as_ref().filter(|_| kind == NodeKind::Sentinel);
    let is_in_use = !present.sentinels().is_empty();
    let of_data_nodes = names.admin.as_ref().or(names.replication.as_ref());
    of_data_nodes.into_iter().chain(of_sentinels.filter(|_| is_in_use))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn names(pairs: CredentialPairs) -> Vec<String> {
        pairs.into_iter().map(|(_, name)| name).collect()
    }

    #[test]
    fn a_credential_that_no_member_gets_is_not_passed_on_to_a_new_node() {
        let spec: Spec = serde_json::from_value(json!({
            "mode": "replication", "replicas": 0, "nodes": [{ "address": "10.0.0.1:6379", "zone": "a" }],
            "credentials": { "admin": "own", "replication": "replica", "sentinel": "foreign" },
        }))
        .unwrap();
        let node: Address = "10.0.0.2:6379".parse().unwrap();
        assert_eq!(names(pairs_of(&spec)), ["own", "replica"]);
        assert_eq!(names(pairs_at(&spec, [(&node, NodeKind::Sentinel)])), ["foreign", "own"]);
        assert_eq!(names(pairs_of_joining(&spec, &node, NodeKind::Sentinel)), ["own"]);
        assert_eq!(logins_that_admit(&spec, NodeKind::Sentinel).collect::<Vec<_>>(), ["own"]);
    }
}
