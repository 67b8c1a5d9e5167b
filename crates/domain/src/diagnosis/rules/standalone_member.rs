//! A member of a cluster runs without cluster mode, or as a cluster of its own. It redirects nobody, so clients that still
//! know its address write to it, and the cluster never gets those writes.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::model::{Address, Mode};
use crate::observed::cluster::is_cluster_of_its_own;

#[derive(Debug, Default)]
pub struct StandaloneMember;

impl Diagnosis for StandaloneMember {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        if evidence.wanted.spec.mode() != Mode::Cluster {
            return Some(vec![]);
        }
        let alone =
            evidence.members().filter(|(_, r)| !r.cluster_enabled && !r.loading && r.serves());
        let alone = alone.map(|(node, report)| without_cluster_mode(node, report.keys));
        let apart = evidence.with_primary().flat_map(|(state, primary, _)| {
            let members = state.shard.members.iter();
            let apart = members.filter(|node| is_cluster_of_its_own(node, primary, evidence.seen));
            apart.map(|node| cluster_of_its_own(node, primary))
        });
        Some(alone.chain(apart).collect())
    }

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::Judges
    }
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
        remedy: Remedy::by_hand(format!(
            "If the server at this address is still yours, save its keys with {}. Then ask for repair, which has it drop them and follow {primary}.",
            command(node, "--rdb FILE")
        )),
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
        remedy: Remedy::by_hand(format!(
            "If the server at this address is still yours, stop it with {}, and copy its files: it loses what only it has when it follows a primary. Then start it with `cluster-enabled yes` and its nodes.conf.",
            command(node, "SHUTDOWN SAVE")
        )),
    }
}
