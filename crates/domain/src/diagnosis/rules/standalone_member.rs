//! A member of a cluster runs without cluster mode, or as a cluster of its own. It redirects nobody, so clients that still
//! know its address write to it, and the cluster never gets those writes.

use crate::diagnosis::prelude::*;
use crate::model::Mode;
use crate::observed::cluster::is_cluster_of_its_own;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    if evidence.wanted.spec.mode() != Mode::Cluster {
        return Some(vec![]);
    }
    let alone = evidence.members().filter(|(_, r)| !r.cluster_enabled && !r.loading && r.serves());
    let alone = alone.map(|(node, report)| without_cluster_mode(node, report.keys));
    let apart = evidence.with_primary().flat_map(|(state, primary, _)| {
        let members = state.shard.members.iter();
        let apart = members.filter(|node| is_cluster_of_its_own(node, primary, evidence.seen));
        apart.map(|node| cluster_of_its_own(node, primary))
    });
    Some(alone.chain(apart).collect())
}

fn cluster_of_its_own(node: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{node} runs as a cluster of its own"),
        detail: format!(
            "{node} knows no other node, as after a start without its nodes.conf. It takes writes from clients that know its address, and the primary {primary} gets none of them"
        ),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "If the server at this address is still yours, save its keys." => send(node, "--rdb FILE"),
            "Then ask for repair, which has it drop them and follow {primary}." => ask("repair"),
        ],
    }
}

fn without_cluster_mode(node: &Address, keys: u64) -> Finding {
    Finding {
        severity: if keys > 0 { Severity::Critical } else { Severity::Warning },
        title: format!("{node} runs without cluster mode"),
        detail: format!(
            "{node} takes any write from clients that know its address, and the cluster gets none of them"
        ),
        evidence: json!({ "node": node, "keys": keys }),
        subject: Subject::node(node),
        remedy: remedy![
            "If the server at this address is still yours, stop it and copy its files: it loses what only it has when it follows a primary." => send(node, "SHUTDOWN SAVE"),
            "Then start it with `cluster-enabled yes` and its nodes.conf.",
        ],
    }
}
