//! A node would refuse the replication login that the topology names or, if it names none, the one that its siblings
//! have. That shows only when a replica connects to it: after a failover, a restart or a broken link.

use crate::diagnosis::prelude::*;
use crate::model::text::shell_word;
use crate::observed::access::passwords::LoginRefusal;

const KEEP: &str = "and keep that with CONFIG REWRITE or ACL SAVE.";

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let credential = evidence.wanted.spec.credentials().replication.as_deref();
    let has_replicas = evidence.shards.iter().any(|state| state.shard.members.len() > 1);
    let Some(credential) = credential.filter(|_| has_replicas) else {
        let found = outdated_logins(evidence).map(|found| evidence.sparing_only_copy(found));
        return Some(found.into_iter().collect());
    };
    let refusing = evidence.members().filter_map(|(node, report)| {
        let refusal = report.refuses_replication_login.as_ref()?;
        Some(evidence.sparing_only_copy(finding(node, report.role, credential, refusal)))
    });
    Some(refusing.collect())
}

/// One finding for all nodes whose own `masterauth` a sibling would refuse, since a changed password
/// usually leaves it outdated on all of them.
fn outdated_logins(evidence: &Evidence<'_>) -> Option<Finding> {
    let refusal = |node: &Address, other: &Address| {
        let own = evidence.seen.report(node).filter(|_| node != other)?;
        let may_lead = |r: &&Report| r.role == Role::Primary || !r.is_barred_from_elections();
        evidence.seen.report(other).filter(may_lead)?.refusal_of_replica(own)
    };
    let mut refused: Vec<(&Address, &Address, LoginRefusal)> = Vec::new();
    for members in evidence.shards.iter().map(|state| &state.shard.members) {
        refused.extend(members.iter().filter_map(|node| {
            members.iter().find_map(|other| Some((node, other, refusal(node, other)?)))
        }));
    }
    let (node, other, why) = refused.first()?;
    let nodes: Vec<String> = refused.iter().map(|(node, ..)| node.to_string()).collect();
    let grant = match why {
        LoginRefusal::Lacks(user, rules) => Some(remedy![
            "If this is the right user, grant the rights on every node that lacks them, {KEEP}" => set_user(other, user, &rules.join(" "))
        ]),
        LoginRefusal::NoUser(_) | LoginRefusal::OtherPassword(_) | LoginRefusal::NoPassword => None,
    };
    Some(Finding {
        severity: Severity::Warning,
        title: "Nodes have a replication login that their siblings refuse".to_owned(),
        detail: format!(
            "The replication login of {node} does not fit {other}, which {why}. {} could not replicate after a failover, a restart or a broken link",
            list(&nodes)
        ),
        evidence: json!({ "nodes": nodes, "refused_by": other }),
        subject: Subject::default(),
        remedy: remedy![
            "Store the login that all nodes accept as a credential, and name that in `spec.credentials.replication`: Reeve sets it everywhere.",
            "Or correct it by hand (`masteruser` too for an ACL user; '' if the nodes have no password), and keep that with CONFIG REWRITE." => send_each(refused.iter().map(|(node, ..)| *node), "CONFIG SET masterauth PASSWORD"),
        ].only_after(grant),
    })
}

fn set_user(node: &Address, user: &str, rules: &str) -> Means {
    send(node, format!("ACL SETUSER {} {rules}", shell_word(user)))
}

fn finding(node: &Address, role: Role, credential: &str, refusal: &LoginRefusal) -> Finding {
    let harm = match role {
        Role::Primary => "a replica that connects is turned away, also after a broken link",
        Role::Replica | Role::Sentinel => "if it takes over, no replica can sync from it",
    };
    let cure = match refusal {
        LoginRefusal::NoUser(user) => set_user(node, user, "on '>PASSWORD' +psync +replconf +ping"),
        LoginRefusal::Lacks(user, rules) => set_user(node, user, &rules.join(" ")),
        LoginRefusal::OtherPassword(user) => set_user(node, user, "'>PASSWORD'"),
        LoginRefusal::NoPassword => send(node, "CONFIG SET requirepass PASSWORD"),
    };
    Finding {
        severity: Severity::Warning,
        title: format!("{node} refuses the login of replicas"),
        detail: format!("Replicas log in with `{credential}`, but {node} {refusal}: {harm}"),
        evidence: json!({ "node": node, "credential": credential }),
        subject: Subject::node(node),
        remedy: remedy![
            "Have it accept the login that its siblings accept, {KEEP}" => cure,
            "If the credential is wrong rather than the node, name the right one in `spec.credentials.replication`.",
        ],
    }
}
