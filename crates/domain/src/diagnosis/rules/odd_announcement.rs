//! A node gives out an address that is not its own, for example from a copy of another node's
//! configuration. Clients and replicas are sent there. In a cluster, a foreign address is also suspect if
//! the peers announce their own or fail there: this rule then reports primaries, and `unfit_replica` replicas.
//! Sentinels do the same harm if they watch the primary at 127.0.0.1.

use crate::diagnosis::common::promotion::unwatch;
use crate::diagnosis::prelude::*;
use crate::model::text::shell_word;
use crate::observed::announcements::{self, Borrowed};
use crate::observed::cluster::{is_unreached, odd_announcement};
use crate::observed::sentinels::SentinelGroup;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let (seen, borrowed) = (evidence.seen, announcements::borrowed(evidence.seen));
    let odd = evidence.members().filter_map(|(node, report)| match borrowed.get(node) {
        Some(borrowed) => Some(of_another(node, report, borrowed, evidence)),
        None => outdated(node, report, seen)
            .or_else(|| unlike_others(node, report, seen))
            .or_else(|| unreached_by_sentinels(node, report, evidence)),
    });
    // A member that announces its primary's address has a finding of its own.
    let unknown = own_replica(evidence).filter(|_| borrowed.is_empty());
    Some(odd.chain(unknown.or_else(|| loopback_sentinels(evidence))).collect())
}

fn own_replica(evidence: &Evidence<'_>) -> Option<Finding> {
    let (state, primary, report) = evidence.with_primary().next()?;
    let is_watched = evidence.wanted.layout.has_sentinels();
    (is_watched && announcements::is_own_replica(primary, report)).then(|| Finding {
        severity: Severity::Critical,
        title: format!("A replica announces the address of its primary {primary}"),
        detail: format!(
            "The Sentinels take {primary} for its own replica, and will tell it to follow itself. It takes no writes then"
        ),
        evidence: json!({ "primary": primary }),
        subject: Subject::shard(state.shard.id),
        remedy: remedy![
            "See where the replicas connect from." => send(primary, "CLIENT LIST TYPE replica"),
            "Set or correct `replica-announce-ip` or `replica-announce-port` there, and restart that replica.",
        ] + reset_sentinels(evidence),
    })
}

fn loopback_sentinels(evidence: &Evidence<'_>) -> Option<Finding> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let (state, primary, _) = evidence.with_primary().next()?;
    let told = |one| announcements::loopback_primary(seen.watch(one, &group.name)?, seen);
    let address = group.sentinels.iter().find_map(told)?;
    let sentinels = group.sentinels.iter().filter(|one| told(one).is_some());
    let sentinels: Vec<String> = sentinels.map(ToString::to_string).collect();
    let name = &group.name;
    Some(Finding {
        severity: Severity::Warning,
        title: format!("Sentinels give clients {address} as the address of {primary}"),
        detail: format!(
            "Clients on other machines that ask {} connect to themselves, and not to the primary",
            list(&sentinels)
        ),
        evidence: json!({ "primary": primary, "sentinels": sentinels }),
        subject: Subject::shard(state.shard.id),
        remedy: remedy![
            "If all clients run on that machine, mute this. If these Sentinels have `…-script` or `rename-command` lines, which the next step drops, stop each in turn and correct `sentinel monitor` in its file instead.",
            "Send SENTINEL REMOVE {name} to these Sentinels, and ask for repair at once: it has them watch {primary}." => ask("repair"),
        ],
    })
}

fn of_another(
    node: &Address,
    report: &Report,
    borrowed: &Borrowed,
    evidence: &Evidence<'_>,
) -> Finding {
    let Borrowed { address, other } = borrowed;
    let whose = match address == *other {
        true => "which is another node".to_owned(),
        false => format!("as {other} does"),
    };
    let misleads_sentinels = evidence.wanted.layout.has_sentinels()
        && address == *other
        && evidence.seen.follows(node, other);
    let (severity, effect) = match report.serves() {
        true => (Severity::Critical, "its clients and replicas may be sent there"),
        false if misleads_sentinels => (
            Severity::Critical,
            "the Sentinels take that primary for its own replica, and will tell it to follow itself",
        ),
        false => {
            (Severity::Warning, "after a failover to it, clients and replicas would be sent there")
        }
    };
    let detail = format!("{node} announces {address}, {whose}: {effect}");
    let remedy = correct_settings(node, report)
        + (!report.cluster_enabled && !report.serves()).then(|| reconnect(node))
        + reset_sentinels(evidence).filter(|_| misleads_sentinels);
    finding(node, severity, detail, remedy)
}

/// A replica announces its address only when it connects to its primary.
fn reconnect(replica: &Address) -> Remedy {
    remedy!["Then have it connect again." => send(replica, "CLIENT KILL TYPE master")]
}

fn reset_sentinels(evidence: &Evidence<'_>) -> Option<Remedy> {
    let group = SentinelGroup::of(evidence.wanted)?;
    let reset = format!("SENTINEL RESET {}", shell_word(&group.name));
    Some(
        remedy!["After that, have the Sentinels forget the replicas." => send_each(&group.sentinels, reset)],
    )
}

fn outdated(node: &Address, report: &Report, seen: &Observation) -> Option<Finding> {
    let (old, peer) = announcements::outdated(node, seen)?;
    let ip = &report.contact.as_ref()?.ip;
    let bus_port = seen.view(node)?.me()?.bus_port?;
    let detail = format!(
        "{node} gives {old} as its own address, as after a move: clients that ask it for the slots (CLUSTER SLOTS) connect there, and fail unless that leads to it too"
    );
    let remedy = remedy![
        "Have it met: a node learns its IP that way." => send(peer, format!("CLUSTER MEET {ip} {} {bus_port}", node.port())),
        "If both addresses lead to it, mute this finding.",
    ];
    Some(finding(node, Severity::Warning, detail, remedy))
}

fn unlike_others(node: &Address, report: &Report, seen: &Observation) -> Option<Finding> {
    let announced = report.serves().then(|| odd_announcement(node, seen))??;
    let (severity, effect) = match is_unreached(node, seen) {
        true => (Severity::Critical, "and the other nodes do not reach it there"),
        false => (Severity::Warning, "and fail unless that leads to it"),
    };
    let detail =
        format!("{node} announces {announced}: its clients are redirected there, {effect}");
    let remedy = correct_settings(node, report)
        + remedy!["If that address does lead to it, mute this finding."];
    Some(finding(node, severity, detail, remedy))
}

fn unreached_by_sentinels(
    node: &Address,
    report: &Report,
    evidence: &Evidence<'_>,
) -> Option<Finding> {
    let group = SentinelGroup::of(evidence.wanted)?;
    let announced = group.unreached_announcement(node, evidence.seen)?;
    let (effect, next) = match report.serves() {
        true => (
            "clients that ask them are sent there too",
            unwatch("Then have the Sentinels forget the primary.", &group, evidence.seen)
                + remedy!["Ask for repair." => ask("repair")],
        ),
        false => ("they cannot promote it", reconnect(node)),
    };
    let detail =
        format!("{node} announces {announced}, where the Sentinels do not reach it: {effect}");
    let remedy = remedy![
        "If that address is right, check the firewall and the Sentinels' login, and go no further."
    ] + correct_settings(node, report)
        + next;
    Some(finding(node, severity(report), detail, remedy))
}

fn severity(report: &Report) -> Severity {
    if report.serves() { Severity::Critical } else { Severity::Warning }
}

fn correct_settings(node: &Address, report: &Report) -> Remedy {
    let has_client_address = report.contact.as_ref().is_some_and(|c| c.client_address.is_some());
    let settings = match report.cluster_enabled {
        true if has_client_address => {
            "`cluster-announce-client-*` or the other `cluster-announce-*`"
        }
        true => "`cluster-announce-ip`, `cluster-announce-port` or `cluster-announce-tls-port`",
        false => "`replica-announce-ip` or `replica-announce-port`",
    };
    remedy!["Correct {settings} on {node} (CONFIG SET, then CONFIG REWRITE)."]
}

fn finding(node: &Address, severity: Severity, detail: String, remedy: Remedy) -> Finding {
    Finding {
        severity,
        title: format!("{node} announces an address that is not its own"),
        detail,
        evidence: json!({ "node": node }),
        subject: Subject::node(node),
        remedy,
    }
}
