//! Some nodes require a login, and some have no `masterauth`. Replication breaks at the next
//! failover, if not before.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let closed = evidence.members().find(|(_, report)| report.requires_login);
    let lacking = || evidence.members().filter(|(_, report)| report.lacks_replication_login());
    // If the spec names a login, a node without it is drift. Without replicas none is needed.
    let is_named = evidence.wanted.spec.credentials().replication.is_some();
    let has_replicas = evidence.shards.iter().any(|state| state.shard.members.len() > 1);
    let (Some((closed, _)), false, true) = (closed, is_named, has_replicas) else {
        return Some(vec![]);
    };
    let nodes: Vec<&Address> = lacking().map(|(node, _)| node).collect();
    let cut_off = lacking().any(|(_, r)| r.role == Role::Replica && !r.replication.link_up);
    let found = || evidence.sparing_only_copy(finding(closed, &nodes, cut_off));
    Some((!nodes.is_empty()).then(found).into_iter().collect())
}

fn finding(closed: &Address, nodes: &[&Address], cut_off: bool) -> Finding {
    Finding {
        severity: if cut_off { Severity::Warning } else { Severity::Info },
        title: "Nodes lack the login to follow a primary".to_owned(),
        detail: format!(
            "Nodes such as {closed} demand a login, and `masterauth` is missing on {}: without it a node cannot replicate them, at the latest after a failover or a restart",
            names(nodes.iter().copied())
        ),
        evidence: json!({ "demands_login": closed, "without_login": nodes }),
        subject: Subject::default(),
        remedy: remedy![
            "Store the login as a credential, and name that in `spec.credentials.replication`: Reeve sets it everywhere.",
            "Or set it by hand, and send CONFIG REWRITE afterwards." => send_each(nodes.iter().copied(), "CONFIG SET masterauth PASSWORD"),
        ],
    }
}
