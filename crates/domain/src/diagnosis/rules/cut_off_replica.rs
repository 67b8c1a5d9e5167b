//! A replica is reachable, but its link to the primary is down, so its data goes stale.

use crate::diagnosis::common::promotion::promotion;
use crate::diagnosis::prelude::*;
use crate::observed::ledger::only_copies::{OnlyCopy, is_only_copy};
use crate::observed::replicas::candidates::with_newest_data;
use crate::observed::replicas::divergence::bytes_since_fork;
use crate::observed::replicas::shortcomings::tls_mismatch;
use crate::observed::report::Attached;
use crate::observed::shard_state::ReplicaState;
use crate::observed::single_shard::is_emptied;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let cut_off = evidence.with_primary().flat_map(|(state, primary, leads)| {
        let replicas = state.replicas.iter().filter(|r| r.state == ReplicaState::LinkDown);
        replicas.filter_map(move |replica| {
            let node = &replica.address;
            // `moved_name` reports a replica whose link is up, but to another server.
            let report = evidence.seen.report(node).filter(|r| !r.replication.link_up)?;
            // If Reeve saw the primary lose its keys, `emptied_primary` gives the advice.
            if is_emptied(primary, evidence.seen) && is_only_copy(node, evidence.seen) {
                return None;
            }
            if let Some(why) =
                OnlyCopy::of(node, primary, evidence.seen).map(|it| it.words(report, leads))
            {
                return only_copy(evidence, state, node, primary, &why);
            }
            let waits = |r: &Attached| r.address == *node && r.state == "wait_bgsave";
            if leads.replication.replicas.iter().any(waits) {
                return Some(awaits_snapshot(node, primary));
            }
            // `missing_replication_login` and `refused_replication_login` report login
            // failures.
            let is_refused = leads.refuses_replication_login.is_some()
                && report.replication_login_as_wanted == Some(true);
            let lacks_login =
                is_refused || (leads.requires_login && report.lacks_replication_login());
            let login = (report.has_replication_login || leads.requires_login)
                .then_some(leads.requires_login);
            let by_tls = report.contact.as_ref().is_some_and(|contact| contact.tls_replication);
            let contact = leads.contact.as_ref().filter(|_| leads.cluster_enabled);
            let at = contact.map_or(primary.clone(), |c| c.address_for(primary, by_tls));
            let mut found = finding(node, report.replication.offset, primary, &at, login);
            let cause = tls_cause(node, primary, evidence.seen);
            let cause = cause.or_else(|| announced_cause(node, primary, evidence.seen));
            found.remedy = found.remedy.only_after(cause);
            (!lacks_login).then_some(found)
        })
    });
    Some(cut_off.collect())
}

/// What to do, if the primary announces another address. A failover sends the other nodes there.
fn announced_cause(node: &Address, primary: &Address, seen: &Observation) -> Option<Remedy> {
    let contact = seen.report(primary).filter(|r| !r.cluster_enabled)?.contact.as_ref()?;
    let announced = contact.address_for(primary, contact.tls_replication);
    (contact.announced_host.is_some() && announced != *primary).then(|| remedy![
        "{primary} announces {announced}, and {node} may connect there (ROLE shows it). If that is wrong, correct `replica-announce-ip` on {primary}.",
        "Then point {node} at the primary, and send it CONFIG REWRITE." => follow([node], primary, seen),
    ])
}

/// What to do, if the replica's `tls-replication` is or was wrong.
fn tls_cause(node: &Address, primary: &Address, seen: &Observation) -> Option<Remedy> {
    const RESTART: &str = "Send it CONFIG REWRITE and restart it: until then it may keep the wrong port of its primary.";
    let report = seen.report(node)?;
    match tls_mismatch(node, primary, seen) {
        Some(why) if report.cluster_enabled => {
            Some(remedy!["{node} {why}, unless a proxy ends TLS. {RESTART}"])
        }
        Some(why) => Some(remedy!["{node} {why}, unless a proxy ends TLS."]),
        None if !report.cluster_enabled => {
            let theirs = seen.report(primary)?.contact.as_ref()?;
            let (plain, tls) = theirs.port.zip(theirs.tls_port)?;
            let by_tls = report.contact.as_ref()?.tls_replication;
            let (word, right, wrong) =
                if by_tls { ("yes", tls, plain) } else { ("no", plain, tls) };
            Some(remedy![
                "With `tls-replication {word}`, {node} has to connect to port {right}: if its `master_port` is {wrong}, change that setting back, or send REPLICAOF with the other port."
            ])
        }
        None => {
            let has_tls = report.contact.as_ref()?.tls_port.is_some();
            let seeks_nobody = report.cluster_enabled && report.replication.primary.is_none();
            (has_tls && seeks_nobody).then(|| remedy!["{node} has no port to connect to (`master_port:0`), as after a change of `tls-replication`. {RESTART}"])
        }
    }
}

/// The finding for a replica that may hold the only copy of the data. If there are several, every
/// remedy names the one with the newest data.
fn only_copy(
    evidence: &Evidence<'_>,
    state: &ShardState,
    node: &Address,
    primary: &Address,
    why: &str,
) -> Option<Finding> {
    let seen = evidence.seen;
    let leads = seen.report(primary)?;
    let holds = |member: &&Address| is_only_copy(member, seen);
    let newest = with_newest_data(state.shard.members.iter().filter(holds), seen)?;
    let holder = seen.report(&newest)?;
    let (own, theirs) = (count(holder.keys, "key"), leads.keys);
    let since = bytes_since_fork(holder, leads).map(|(own, theirs)| {
        format!(
            " Since they parted, the one has had {own} bytes of replication and the other {theirs}."
        )
    });
    let since = since.unwrap_or_default();
    let when =
        format!("To go on with {newest}, promote it; what {primary} took meanwhile is lost.");
    Some(Finding {
        severity: Severity::Critical,
        title: format!(
            "{node} has no connection to its primary, and may have data that this lacks"
        ),
        detail: format!("{node} {why}"),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "Do not mend the connection yet: only the data of one node can stay. {newest} has {own}, expired ones included, and {primary} has {theirs}.{since}",
            "First save the keys of {newest}: send it SAVE, and copy its snapshot.",
            "To go on with {primary}, see in the log of {node} why it does not connect, and mend that.",
        ] + promotion(&when, &newest, evidence.wanted, seen),
    })
}

fn awaits_snapshot(node: &Address, primary: &Address) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("{node} waits for a snapshot of its primary"),
        detail: format!("{node} is connected to {primary}, which has not sent it its data yet"),
        evidence: json!({ "node": node, "primary": primary }),
        subject: Subject::node(node),
        remedy: remedy![
            "Wait: a large snapshot takes its time. If this lasts, read the log of {primary}, which may be unable to fork.",
            "If it begins again and again, read the log of {node}, and the finding `endless_full_copies`.",
        ],
    }
}

/// `at` is the address that the replica is given for its primary. `login` is `None` if the replica
/// has no replication login, otherwise whether the primary requires one.
fn finding(
    node: &Address,
    offset: u64,
    primary: &Address,
    at: &Address,
    login: Option<bool>,
) -> Finding {
    let announced = (at != primary).then(|| remedy![
        "Other nodes and clients are sent to {at} for {primary}: if that is wrong, correct `cluster-announce-ip` and `cluster-announce-port` there."
    ]);
    let login = login.map(|is_demanded| match is_demanded {
        true => remedy![
            "It logs in with `masteruser` and `masterauth`, which may be refused, or lack `+psync +replconf +ping`: correct them (CONFIG SET, then CONFIG REWRITE), or name a credential in `spec.credentials.replication`."
        ],
        false => remedy![
            "It logs in with `masterauth`, and {primary} demands no login and may refuse it: take it away, and keep that with CONFIG REWRITE. If it logs in as a `masteruser`, give that `+psync +replconf +ping` instead." => send(node, "CONFIG SET masterauth \"\"")
        ],
    });
    Finding {
        severity: Severity::Warning,
        title: format!("{node} has no connection to its primary"),
        detail: format!(
            "{node} is to replicate {primary} and does not reach it, or is refused: what is written now is not replicated there"
        ),
        evidence: json!({ "node": node, "primary": primary, "offset": offset }),
        subject: Subject::node(node),
        remedy: announced.unwrap_or_default()
            + login
            + remedy![
                "Try from the machine of {node} whether its primary answers, and open the way if not." => send(at, "PING"),
                "Read the logs of both nodes, which say what it met.",
            ],
    }
}
