//! The warnings of a failover: what it may lose or weaken. None of them refuses it.

use std::collections::BTreeSet;

use super::operation::Context;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::text::count;
use crate::model::{Address, Layout, PrimaryChange, ShardId, Terms, Topology, Warning};
use crate::observed::announcements::mistaken_for;
use crate::observed::ledger::key_counts::are_any_missing;
use crate::observed::nodes::condition::Condition;
use crate::observed::replicas::candidates::{has_loaded_more, has_older_files, how_far_behind};
use crate::observed::replicas::shortcomings::exceeds_own_limit;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::{Incumbent, Observation, Report, ShardState};
use crate::survivability::{self, Failure, impact_of};

/// Warns of each zone whose loss the deployment survives now, and would not with this primary.
pub(super) fn zones_not_survived(shard: ShardId, to: &Address, context: &Context) -> Vec<Warning> {
    let now = survivability::deployment(context.now, context.seen);
    let then = now.clone().with_primary(shard, to);
    let members = now.shards.iter().flat_map(|shard| &shard.members);
    let zones: BTreeSet<&String> = members.map(|member| &member.zone).collect();
    let impact = |deployment, zone: &String| {
        impact_of(deployment, &Failure { zones: vec![zone.clone()], ..Failure::default() })
    };
    let fatal = |deployment| {
        zones.iter().filter(|zone| !impact(deployment, zone).outcome.survived()).count()
    };
    // Compare counts: if no nodes hold elections, losing the primary's zone always counts.
    if fatal(&then) <= fatal(&now) {
        return vec![];
    }
    let warning = |zone: &&String| {
        let after = impact(&then, zone);
        let worse = impact(&now, zone).outcome.survived() && !after.outcome.survived();
        let message = format!(
            "with {to} as primary, the loss of zone {zone} is not survived any more: {}",
            after.why
        );
        worse.then(|| Warning::new("zone_not_survived", message))
    };
    zones.iter().filter_map(warning).collect()
}

/// Warns at the end of a plan if another node than the planned one has become primary.
#[must_use]
pub fn elected_another(terms: &Terms, layout: &Layout, seen: &Observation) -> Option<Warning> {
    let told = ShardState::all(layout, seen).into_iter().filter_map(|state| {
        let change = terms.primary_changes.get(&state.shard.id).filter(|_| terms.kind.only_changes_primaries())?;
        let now = state.agreed_primary().filter(|now| **now != change.to)?;
        Some(format!(
            "{now} is primary of shard {} now and {} is not: somebody else, or the nodes themselves, made it so while the plan was under way",
            state.shard.index, change.to
        ))
    });
    let told: Vec<String> = told.collect();
    (!told.is_empty()).then(|| Warning::new("elected_another", told.join("; ")))
}

/// Says how much data each successor holds and can keep. A replica whose primary died during its first full sync
/// may have none.
pub(super) fn successor_contents(terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let told = |change: &PrimaryChange| {
        let report = seen.report(&change.to)?;
        let message = format!(
            "{} holds {}, at replication offset {}: clients will find that, and nothing newer",
            change.to,
            count(report.keys, "key"),
            report.replication.offset
        );
        let code = if report.keys == 0 { "empty_copy" } else { "unconfirmed_copy" };
        Some(Warning::new(code, message))
    };
    let too_small = |PrimaryChange { to, .. }: &PrimaryChange| {
        let why = exceeds_own_limit(seen.report(to)?)?;
        Some(Warning::new("successor_too_small", format!("{to} {why}")))
    };
    let far_behind = |change: &PrimaryChange| {
        Some(Warning::new("successor_behind", how_far_behind(&change.from, &change.to, seen)?))
    };
    terms
        .primary_changes
        .values()
        .flat_map(|change| [told(change), far_behind(change), too_small(change)])
        .flatten()
        .collect()
}

/// Warns if the successor of a dead primary demands more replicas than are left.
pub(super) fn too_few_replicas(
    shard: &ShardState,
    to: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let least = seen.report(to)?.least_replicas()?;
    let others = shard.shard.members.iter().filter(|node| *node != to);
    let left = others.filter_map(|node| seen.report(node)).count();
    let message = format!(
        "{to} will refuse writes as primary, since its `{MIN_REPLICAS}` is {least} and it will have {left}: bring nodes back, or lower that with an apply_settings"
    );
    (left < usize::try_from(least).ok()?).then(|| Warning::new("too_few_replicas", message))
}

/// Warns if another member loaded more keys from disk than the successor, or holds more as a rival primary: it loses
/// them when it follows the successor.
pub(super) fn member_with_more_keys(
    shard: &ShardState,
    to: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let own = seen.report(to)?;
    let members = shard.shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)));
    let is_fuller_rival =
        |other: &Report| own.serves() && other.serves() && are_any_missing(other.keys, own.keys);
    let fuller = members.filter(|(_, other)| {
        has_loaded_more(other, own) || has_older_files(own, other) || is_fuller_rival(other)
    });
    let (node, other) = fuller.max_by_key(|(_, other)| other.keys)?;
    let message = format!(
        "{node} has {} more than {to}, and loses them",
        count(other.keys - own.keys, "key")
    );
    Some(Warning::new("successor_behind", message))
}

/// Warns if the successor replicates from a non-member, whose data will replace the members'.
pub(super) fn foreign_data(
    shard: &ShardState,
    to: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let link = &seen.report(to).filter(|report| !report.cluster_enabled)?.replication;
    let source =
        link.primary.as_ref().filter(|node| link.link_up && !shard.shard.members.contains(node))?;
    let message = format!(
        "{to} replicates {source}, which is no node of this topology, and holds that server's data: copy the files of members that are down before they start"
    );
    // A member may have a second address.
    let mut silences = shard.silent.iter().filter_map(|node| seen.sighting(node).silence());
    let is_member = silences.any(|silence| silence.led_as.as_ref() == Some(&link.replid));
    (shard.primary.settled().is_none() && !is_member).then(|| Warning::new("foreign_copy", message))
}

/// Warns if another member has more of the old primary's writes: it loses them when it follows the successor.
pub(super) fn replica_further_ahead(
    shard: &ShardState,
    from: &Incumbent,
    to: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let own = &seen.report(to)?.replication;
    // Replicas that are connected to a running primary differ only by when they were asked.
    if own.link_up && seen.report(&from.node).is_some() {
        return None;
    }
    let members = shard.shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)));
    let siblings = members.filter(|(_, r)| r.replication.replid == own.replid);
    let (node, report) = siblings.max_by_key(|(_, report)| report.replication.offset)?;
    let ahead = report.replication.offset.checked_sub(own.offset).filter(|bytes| *bytes > 0)?;
    let message = format!("{node} has {ahead} bytes of replication more than {to}, and loses them");
    Some(Warning::new("successor_behind", message))
}

/// Warns if the old primary may be alive and go on taking writes. In a cluster, its peers tell it of its successor.
pub(super) fn not_fenced(from: &Incumbent, context: &Context) -> Option<Warning> {
    let (node, condition) = (&from.node, Condition::of(&from.node, context.seen));
    let message = match condition {
        // A cluster node changes its role in the middle of the script, and its replication offset does not count those writes.
        Condition::Refuses(silence) if silence.code == "BUSY" && context.is_cluster() => format!(
            "{node} runs a script. If that ends, the node becomes a replica and keeps the script's writes unnoticed, so that a later failover to it changes data: end it with SHUTDOWN NOSAVE as soon as its successor has taken over, and start it again"
        ),
        Condition::Refuses(silence) => format!(
            "{node} lives and answers Reeve with an error ({}): what clients write there from now on is lost as well",
            silence.answer()
        ),
        Condition::HeardByOthers(_) => format!(
            "{node} lives, since other nodes hear from it: what clients write there from now on is lost as well"
        ),
        _ if context.is_cluster() || context.seen.report(node).is_some() => return None,
        Condition::Unknown => format!(
            "{node} is no node of this topology, so Reeve has not asked it and does not stop it: what clients write there from now on is lost as well"
        ),
        _ => format!(
            "{node} does not answer and cannot be told: should it live and be reached by clients, two nodes take writes until Reeve reaches it"
        ),
    };
    Some(Warning::new("not_fenced", message))
}

/// Warns if another node announces the successor's address to the Sentinels.
pub(super) fn announced_by_another(to: &Address, seen: &Observation) -> Option<Warning> {
    let other = *mistaken_for(to, seen).first()?;
    let message = format!(
        "{other} announces the address of {to}. Once it follows {to}, the Sentinels tell {to} to follow itself, and writes fail: correct its `replica-announce-ip` or `replica-announce-port` first"
    );
    Some(Warning::new("odd_announcement", message))
}

/// Warns of Sentinels that do not answer: they miss the failover, and go on sending clients to the old primary.
pub(super) fn silent_sentinels(
    now: &Topology,
    from: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let all = now.layout.sentinels();
    let silent = all.iter().filter(|sentinel| seen.report(sentinel).is_none());
    let silent: Vec<String> = silent.map(ToString::to_string).collect();
    if silent.is_empty() {
        return None;
    }
    if let Some(why) = SentinelGroup::of(now)?.may_have_elected_unseen(from, seen) {
        return Some(Warning::new(
            "sentinels_silent",
            format!("{why}: make sure first that they are down"),
        ));
    }
    let message = format!(
        "{} of {} Sentinels do not answer ({}): they name the old primary to clients until they are back, and the plan waits for those that are only slow; better mend them first",
        silent.len(),
        all.len(),
        silent.join(", ")
    );
    Some(Warning::new("sentinels_silent", message))
}

/// Warns that a forced failover will wait, since it goes through a Sentinel and none can promote the replica now.
pub(super) fn none_can_promote(
    now: &Topology,
    to: &Address,
    seen: &Observation,
) -> Option<Warning> {
    let why = SentinelGroup::of(now)?.why_none_can_promote(to, seen)?;
    let message = format!(
        "{why}, so the plan waits until that changes. The finding `no_primary` says how to do without them"
    );
    Some(Warning::new("sentinels_hindered", message))
}
