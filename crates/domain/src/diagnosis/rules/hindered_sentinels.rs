//! The Sentinels run and know each other, but could not promote a replica: they cannot reach it,
//! are in TILT mode, lack ACL permissions, ask the wrong address for votes, or have met those of
//! another deployment.

use crate::diagnosis::prelude::*;
use crate::model::Spec;
use crate::model::text::shell_word;
use crate::observed::ReplicaState;
use crate::observed::access::rights::SentinelsLack;
use crate::observed::announcements::data_node_in_place_of;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::instructions::SEND_FOREIGN_AWAY;
use crate::observed::topology_state::is_unwatched;

const END_TILT: &str = "Find what holds the Sentinels in tilt up for two seconds: a busy CPU, a slow disk or DNS, or a clock that jumps. They act again 30 seconds after the last such stall.";
const LOG_IN_AGAIN: &str = "A Sentinel does not try a refused login again. Once the replica accepts it, or if the Sentinels only lack the login that the spec names, ask for repair, which disconnects that replica's clients.";

#[derive(Debug, Default)]
pub struct HinderedSentinels {
    /// What was found at the last look at which a Sentinel answered.
    found: Vec<Finding>,
}

impl Diagnosis for HinderedSentinels {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        // The stalls that keep Sentinels in TILT mode also keep them from answering, and must not start the delay anew.
        let is_stalled = |node| evidence.seen.sighting(node).silence().is_some_and(|s| s.timed_out);
        let sentinels = evidence.wanted.layout.sentinels();
        if evidence.seen.is_watched() || !sentinels.iter().any(is_stalled) {
            let votes = without_votes(evidence).or_else(|| votes_to_data_nodes(evidence));
            let votes = votes.or_else(|| cut_off_from_primary(evidence));
            let found = finding(evidence).into_iter().chain(votes);
            self.found = found.chain(mixed_with_others(evidence)).collect();
        }
        Some(self.found.clone())
    }

    fn resume(&mut self, found: &[Finding]) {
        self.found = found.to_vec();
    }
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let (state, ..) = evidence.with_primary().next()?;
    let online = state.replicas.iter().filter(|r| r.state == ReplicaState::Online);
    let eligible = online.filter_map(|r| Some((&r.address, seen.report(&r.address)?)));
    let eligible = eligible.filter(|(_, report)| !report.is_barred_from_elections());
    // Sentinels try the same replica again and again, so one that refuses them is enough.
    if let Some(lack) = eligible.clone().find_map(|(_, report)| report.sentinels_lack.as_ref()) {
        return Some(lacking_rights(evidence, state, lack));
    }
    // They do not show what they know of a hidden replica.
    let shown = eligible.filter(|(_, report)| report.replication.announced != Some(false));
    let replicas: Vec<&Address> = shown.map(|(node, _)| node).collect();
    if replicas.iter().any(|replica| group.best_to_lead(replica, seen).is_some()) {
        let announced = group.watches(seen).find_map(|watch| watch.unreachable_announcement(seen));
        let missed = replicas.iter().find(|replica| group.best_to_lead(replica, seen).is_none());
        let announced = announced.map(|announced| wrongly_announced(state, announced));
        return announced.or_else(|| Some(out_of_reach(state, missed?)));
    }
    // `misled_sentinels` has the cause.
    if group.sentinels.iter().any(|sentinel| group.stale_primary(sentinel, seen).is_some()) {
        return None;
    }
    let why = group.why_none_can_promote(replicas.first()?, seen)?;
    let now = match is_unwatched(&evidence.wanted.layout, seen) {
        true => " They hold the primary to be down too, so clients that ask them may find none.",
        false => "",
    };
    let views = group.sentinels.iter().filter_map(|node| seen.report(node)?.sentinel.as_ref());
    let tilted: Vec<bool> = views.map(|view| view.tilt).collect();
    Some(Finding {
        severity: Severity::Critical,
        title: "No Sentinel could promote a replica".to_owned(),
        detail: format!("{why}.{now} If the primary fails now, nobody takes over"),
        evidence: json!({ "replicas": replicas }),
        subject: Subject::shard(state.shard.id),
        remedy: match (tilted.contains(&true), tilted.contains(&false)) {
            (true, false) => remedy!["{END_TILT}"],
            (true, true) => remedy!["{END_TILT}"] + reach("each replica"),
            (false, _) => reach("each replica"),
        },
    })
}

fn reach(replica: &str) -> Remedy {
    remedy![
        "See that {replica} answers PING from the machines of the Sentinels, with their login: check `protected-mode`, `bind`, the password, TLS and the firewall.",
        "Sentinels use the address that `INFO replication` at the primary shows. If that is wrong, set `replica-announce-ip` on {replica}, and have it connect again (CLIENT KILL TYPE master).",
        "{LOG_IN_AGAIN}" => ask("repair"),
    ]
}

fn out_of_reach(state: &ShardState, replica: &Address) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("No Sentinel could promote {replica}"),
        detail: format!(
            "{replica} replicates its primary, but no Sentinel reaches it: if the primary and the other replicas fail, it does not take over"
        ),
        evidence: json!({ "replicas": [replica] }),
        subject: Subject::shard(state.shard.id),
        remedy: reach(&replica.to_string()),
    }
}

fn wrongly_announced(state: &ShardState, announced: &Address) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: "Replicas announce addresses that Sentinels do not reach".to_owned(),
        detail: format!(
            "The primary lists its replicas at addresses such as {announced}. The Sentinels remember the right ones, but one that is new or reset finds no replica"
        ),
        evidence: json!({ "announced": announced }),
        subject: Subject::shard(state.shard.id),
        remedy: Remedy::by_hand(
            "Correct `replica-announce-ip` and `replica-announce-port` on the replicas, and have them connect again (CLIENT KILL TYPE master).",
        ),
    }
}

fn lacking_rights(evidence: &Evidence<'_>, state: &ShardState, first: &SentinelsLack) -> Finding {
    let lacking = || {
        evidence
            .members()
            .filter_map(|(node, report)| Some((node, report.sentinels_lack.as_ref()?)))
    };
    let nodes: Vec<String> = lacking().map(|(node, _)| node.to_string()).collect();
    let commands: Vec<String> =
        first.commands.iter().map(|name| name.replace('|', " ").to_uppercase()).collect();
    Finding {
        severity: Severity::Critical,
        title: "Sentinels lack the rights to promote a replica".to_owned(),
        detail: format!(
            "Sentinels log in to {} as `{}`, who may not use {}. If the primary fails and they choose such a node, nobody takes over",
            list(&nodes),
            first.user,
            list(&commands)
        ),
        evidence: json!({ "nodes": nodes, "user": first.user, "commands": first.commands }),
        subject: Subject::shard(state.shard.id),
        remedy: remedy![
            "Grant the rights, and keep that with CONFIG REWRITE or ACL SAVE." => grant(&Vec::from_iter(lacking())),
            "If applications are that user too, give the Sentinels one of their own instead (SENTINEL SET with `auth-user` and `auth-pass`).",
        ],
    }
}

/// Sentinels that answer each other's pings, but deny `SENTINEL IS-MASTER-DOWN-BY-ADDR`. Reported
/// even while there is no primary, since it may be the cause.
fn without_votes(evidence: &Evidence<'_>) -> Option<Finding> {
    let Spec::Sentinel(spec) = &evidence.wanted.spec else { return None };
    let all = evidence.wanted.layout.sentinels();
    let lack = |node| Some((node, evidence.seen.report(node)?.sentinels_lack.as_ref()?));
    let lacking: Vec<_> = all.iter().filter_map(lack).collect();
    let (first, SentinelsLack { user, commands }) = *lacking.first()?;
    let nodes: Vec<String> = lacking.iter().map(|(node, _)| node.to_string()).collect();
    let (severity, then) =
        effect_of_missing_votes(spec.votes_needed(all.len()), all.len() - lacking.len());
    Some(Finding {
        severity,
        title: "Sentinels may not ask for each other's votes".to_owned(),
        detail: format!(
            "Other Sentinels log in to {} as `{user}`, who may not use SENTINEL IS-MASTER-DOWN-BY-ADDR: {then}",
            list(&nodes)
        ),
        evidence: json!({ "nodes": nodes, "user": user, "commands": commands }),
        subject: Subject::node(first),
        remedy: remedy![
            "Grant the right, and keep that with SENTINEL FLUSHCONFIG or ACL SAVE." => grant(&lacking),
        ],
    })
}

/// Sentinels that announce a data node's port, so that their peers ask that node for its vote.
fn votes_to_data_nodes(evidence: &Evidence<'_>) -> Option<Finding> {
    let Spec::Sentinel(spec) = &evidence.wanted.spec else { return None };
    let all = evidence.wanted.layout.sentinels();
    let misplaced = |sentinel| Some((sentinel, data_node_in_place_of(sentinel, evidence.seen)?));
    let misplaced: Vec<(&Address, &Address)> = all.iter().filter_map(misplaced).collect();
    let (first, _) = *misplaced.first()?;
    let (severity, then) =
        effect_of_missing_votes(spec.votes_needed(all.len()), all.len() - misplaced.len());
    let pairs: Vec<String> =
        misplaced.iter().map(|(sentinel, node)| format!("{sentinel} as {node}")).collect();
    Some(Finding {
        severity,
        title: "Sentinels announce the addresses of data nodes".to_owned(),
        detail: format!(
            "Their peers know {}, where pings are answered but no votes come from: {then}",
            list(&pairs)
        ),
        evidence: json!({ "nodes": misplaced.iter().map(|(sentinel, _)| sentinel).collect::<Vec<_>>() }),
        subject: Subject::node(first),
        remedy: Remedy::by_hand(
            "Give each of them its own port, with SENTINEL CONFIG SET announce-port, and correct that wherever its config file is generated. Check `announce-ip` too.",
        ),
    })
}

/// A Sentinel that misses a primary which others reach. Sentinels meet on the data nodes, so one that has never
/// reached it is unknown to them.
fn cut_off_from_primary(evidence: &Evidence<'_>) -> Option<Finding> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let primary = evidence.with_primary().next()?.0.primary.settled()?;
    let watches = group.sentinels.iter().filter_map(|s| Some((s, seen.watch(s, &group.name)?)));
    let (cut_off, others): (Vec<_>, Vec<_>) = watches
        .filter(|(_, watch)| watch.primary_in(seen) == Some(primary))
        .partition(|(_, watch)| watch.is_down());
    let (first, _) = *cut_off.first().filter(|_| !others.is_empty())?;
    let nodes: Vec<String> = cut_off.iter().map(|(node, _)| node.to_string()).collect();
    Some(Finding {
        severity: Severity::Warning,
        title: format!("Not all Sentinels reach {primary}"),
        detail: format!(
            "The primary serves, but is down in the view of {}. Clients that ask there may find no primary, and a failover may have to do without these votes",
            list(&nodes)
        ),
        evidence: json!({ "nodes": nodes }),
        subject: Subject::node(first),
        remedy: remedy![
            "From the machine of {first}, the data nodes have to answer PING: see to the firewall, and to its login, `tls-replication` and certificates.",
            "If it only lacks the login that the spec names, a repair gives it that." => ask("repair"),
        ],
    })
}

/// The Sentinels of another deployment count for the majority, but vote only on their own primary.
fn mixed_with_others(evidence: &Evidence<'_>) -> Option<Finding> {
    let group = SentinelGroup::of(evidence.wanted)?;
    let foreign = group.of_another_deployment(evidence.seen)?;
    Some(Finding {
        severity: Severity::Critical,
        title: "The Sentinels may have met those of another deployment".to_owned(),
        detail: format!(
            "{}. They also count for the majority, so that a failover may never be agreed on",
            group.describe_foreign(&foreign)
        ),
        evidence: json!({ "nodes": foreign }),
        subject: Subject::default(),
        remedy: remedy![
            "{SEND_FOREIGN_AWAY}",
            "Once they are gone, a repair has the others forget them." => ask("repair"),
        ],
    })
}

/// What it means that only `voters` Sentinels can be asked for their votes. One of the others may
/// still lead the failover, with its own vote.
fn effect_of_missing_votes(needed: usize, voters: usize) -> (Severity, &'static str) {
    match voters + 1 < needed {
        true => (Severity::Critical, "they cannot agree on a failover"),
        false => (Severity::Warning, "a failover has to do without these votes"),
    }
}

/// The command for the nodes that lack the same as the first. The finding names the others once that is done.
fn grant(lacking: &[(&Address, &SentinelsLack)]) -> Means {
    let Some((_, first)) = lacking.first() else { return Means::ByHand };
    let rules: Vec<String> = first.commands.iter().map(|name| format!("'+{name}'")).collect();
    let alike = lacking.iter().filter(|(_, lack)| lack == first).map(|(node, _)| *node);
    send_each(alike, format!("ACL SETUSER {} {}", shell_word(&first.user), rules.join(" ")))
}
