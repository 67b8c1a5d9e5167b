//! Chooses the successor of a primary that leaves its shard, is drained or hands over.

use std::collections::{BTreeMap, BTreeSet};

use super::operation::Context;
use crate::model::node::Flavor;
use crate::model::spec::settings::PRIORITY;
use crate::model::text::count;
use crate::model::{
    Address, ClusterNodeId, FailoverMethod, FieldError, PrimaryChange, Shard, ShardId, Spec,
    Warning,
};
use crate::observed::cluster;
use crate::observed::cluster::elections::votes;
use crate::observed::nodes::condition::Condition;
use crate::observed::replicas::candidates::{expected, with_newest_data};
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::replicas::new_links::{could_not_follow, could_not_stay_linked, followable};
use crate::observed::role::Role;
use crate::observed::single_shard::last_primary::{self, demoted_by_restart};
use crate::observed::single_shard::{self, still_leads};
use crate::observed::successors::choice::{best, fittest};
use crate::observed::{Incumbent, Observation, Report, ShardState};
use crate::steps::fail_over::still_answers;

/// The primary of a shard, even if it is dead.
#[must_use]
pub fn leader(shard: &ShardState, seen: &Observation) -> Option<Incumbent> {
    match shard.agreed_primary() {
        Some(node) => Some(incumbent(node, seen)),
        None => shard.incumbent.clone(),
    }
}

/// Like `leader`, with an explanation if the primary is unknown.
pub fn known_leader(shard: &ShardState, seen: &Observation) -> Result<Incumbent, String> {
    leader(shard, seen).ok_or_else(|| {
        if let Some(advice) = advice_for_forgotten_primary(&shard.shard, seen) {
            return advice;
        }
        format!(
            "the nodes that answer do not agree on who serves shard {}: wait until they do, or bring more of them back",
            shard.shard.index
        )
    })
}

/// Advice for when no failover can work, because the cluster has forgotten a shard's dead primary.
#[must_use]
pub fn advice_for_forgotten_primary(shard: &Shard, seen: &Observation) -> Option<String> {
    let orphans = shard.members.iter().filter(|m| cluster::follows_forgotten_primary(m, seen));
    let heir = with_newest_data(orphans, seen)?;
    let report = seen.report(&heir).filter(|report| !report.replication.link_up)?;
    let (old, keys) = (report.replication.primary.as_ref()?, report.keys);
    let first = match keys == 0 || report.never_synced_since_start() {
        true => format!(
            "Start it if it has an append-only file or the newer snapshot, and introduce it to them again (CLUSTER MEET): {heir} may lack that data. Only if it is gone for good,"
        ),
        false => {
            "Make sure that it does not run, and copy its files if they exist. Then".to_owned()
        }
    };
    Some(format!(
        "Other primaries have forgotten {old} (CLUSTER FORGET), and vote for none of its replicas. {first} send CLUSTER FAILOVER TAKEOVER to {heir}, which holds {keys}; what only {old} has is lost",
        keys = count(keys, "key")
    ))
}

/// Advice for when no replica of a dead primary can be elected, because the voters do not list it
/// as one.
#[must_use]
pub fn advice_for_disowned_replicas(
    shard: &Shard,
    old: &Address,
    seen: &Observation,
) -> Option<String> {
    let replicas = || shard.members.iter().filter(|node| seen.report(node).is_some());
    let is_dead = matches!(Condition::of(old, seen), Condition::Gone(_));
    let heir = with_newest_data(replicas(), seen)
        .filter(|_| is_dead && replicas().all(|node| cluster::is_disowned(node, seen)))?;
    let keys = seen.report(&heir)?.keys;
    Some(format!(
        "Other primaries list {heir} as a primary without slots, and do not vote for it. Start {old} again if it has an intact append-only file. Otherwise make sure that it does not run, and send CLUSTER FAILOVER TAKEOVER to {heir}, which holds {keys}; what only {old} has is lost",
        keys = count(keys, "key")
    ))
}

/// Describes a node as the outgoing primary.
#[must_use]
pub fn incumbent(node: &Address, seen: &Observation) -> Incumbent {
    Incumbent { node: node.clone(), identity: seen.report(node).map(Report::identity) }
}

/// The outgoing primary's identity; empty if unknown, as for a dead node outside of clusters.
#[must_use]
pub fn identity(from: &Incumbent) -> ClusterNodeId {
    from.identity.clone().unwrap_or(ClusterNodeId::UNKNOWN)
}

#[must_use]
pub fn primary_change(
    from: &Incumbent,
    to: Address,
    method: FailoverMethod,
    seen: &Observation,
) -> PrimaryChange {
    let from_id = identity(from);
    let slots = cluster::slots_of(&from_id, seen);
    let expected_ms = expected(method, &from.node, &to, seen);
    let to_run_id = seen.report(&to).filter(|_| method.is_forced()).map(|r| r.run_id.clone());
    PrimaryChange { from: from.node.clone(), from_id, slots, to, to_run_id, method, expected_ms }
}

/// The successor of a primary that leaves its shard: an existing replica, unless it is drained or
/// full, otherwise a joining node. `after` is the shard without the leavers, and `spec` is the new spec.
/// If the whole shard is removed, no successor is needed, since its slots move first.
pub fn of_leaver(
    before: &ShardState,
    after: Option<&Shard>,
    spec: &Spec,
    seen: &Observation,
) -> Result<Option<PrimaryChange>, String> {
    let (old, index) = (&before.shard.members, before.shard.index);
    let stays = |node: &Address| after.is_some_and(|after| after.members.contains(node));
    let leaves = |from: &Incumbent| old.contains(&from.node) && !stays(&from.node);
    if let Some(node) = silent_primaries(before, seen).find(|node| !stays(node)) {
        return Err(format!(
            "{node} does not answer, and has the keys of shard {index}, which would go on empty: start it again. If it runs at another address, have the members follow it there (REPLICAOF), and name that in a new spec. If it is gone for good, delete the topology and create it anew, from a backup if there is one"
        ));
    }
    let Some(from) = leader(before, seen).filter(leaves) else { return Ok(None) };
    let is_cluster = seen.views().next().is_some();
    if is_cluster && old.iter().all(|node| seen.sighting(node).is_mute()) {
        return Err(format!(
            "all nodes of shard {index} are gone: start one of them again; or, if they are lost for good, put new nodes in the place of all at once ({{\"kind\": \"replace_shard\", \"shard\": \"{index}\", \"with\": […]}})"
        ));
    }
    if seen.report(&from.node).is_none() {
        return Err(format!(
            "{} serves shard {index} and does not answer: have a replica take over first (failover with method force)",
            from.node
        ));
    }
    let Some(after) = after else { return Ok(None) };
    let (method, drained) = (FailoverMethod::Graceful, spec.drained());
    let (stay, mut come): (Vec<Address>, Vec<Address>) =
        after.members.iter().cloned().partition(|node| old.contains(node));
    come.retain(|new| seen.report(new).is_none_or(|report| may_lead(report, spec)));
    let best_of = |nodes: &[Address]| best(nodes, spec, &from.node, &identity(&from), method, seen);
    let heir = best_of(&followable(&stay, after, spec, seen)).or_else(|_| best_of(&stay)).ok();
    let is_better = |new: &&Address| {
        let is_worse = |heir: &Address| drained.contains(heir) || relieves(new, heir, seen);
        !drained.contains(new) && seen.report(new).is_some() && heir.as_ref().is_some_and(is_worse)
    };
    let heir = come.iter().find(is_better).cloned().or(heir);
    let heir = heir.or_else(|| come.into_iter().min_by_key(|node| drained.contains(node)));
    let Some(to) = heir else {
        let barred = after
            .members
            .iter()
            .find(|node| seen.report(node).is_some_and(|report| !may_lead(report, spec)));
        let hint = barred.map(|node| format!(": raise `{PRIORITY} 0` on {node} if it is to lead"));
        return Err(format!(
            "{} is the primary of shard {index} and nobody else of it can take over{}",
            from.node,
            hint.unwrap_or_default()
        ));
    };
    // A new node gets its users when it joins.
    match could_not_stay_linked(&to, after, spec, seen).filter(|_| stay.contains(&to)) {
        Some(why) => Err(why),
        None => Ok(Some(primary_change(&from, to, method, seen))),
    }
}

/// The silent primary of a shard outside of clusters, if no replica shows that it leads. One that has ended does not
/// count if it was a cache or kept nothing on disk.
fn silent_primaries<'a>(
    shard: &'a ShardState,
    seen: &'a Observation,
) -> impl Iterator<Item = &'a Address> {
    let is_led_by_nobody = leader(shard, seen).is_none();
    let may_have_keys = move |node: &&Address| match Condition::of(node, seen) {
        Condition::Gone(silence) => !silence.led_with.as_ref().is_some_and(|held| held.transient),
        _ => true,
    };
    let is_in_cluster = move |node| cluster::identity_at(node, seen).is_some();
    let members = shard.shard.members.iter().filter(may_have_keys);
    members.filter(move |node| is_led_by_nobody && still_leads(node, seen) && !is_in_cluster(node))
}

/// The old primary, if all members wait for each other. Reeve's own record counts for more than the nodes' `replicaof`.
#[must_use]
pub fn returned(shard: &Shard, seen: &Observation) -> Option<Address> {
    demoted_by_restart(shard, seen).cloned().or_else(|| {
        let last = last_primary::unreplaced(shard, seen);
        let is_last = |node: &Address| last.is_none_or(|last| last.node == *node);
        single_shard::primary_restarted_as_replica(shard, seen).filter(is_last)
    })
}

/// Whether a node may be promoted once it has the spec's settings. `INFO` shows the priority of replicas only.
fn may_lead(report: &Report, spec: &Spec) -> bool {
    let priority = spec.settings().get(PRIORITY).or(report.settings.get(PRIORITY));
    report.cluster_enabled || priority.is_none_or(|priority| priority != "0")
}

/// Whether a replica is so full that it would soon refuse writes as primary, and a new node has more room.
fn relieves(new: &Address, replica: &Address, seen: &Observation) -> bool {
    let Some((new, replica)) = seen.report(new).zip(seen.report(replica)) else { return false };
    let (room, limit) = (new.memory.max_bytes, replica.memory.max_bytes);
    !replica.can_evict() && replica.memory.fills(limit) && (room == 0 || room > limit)
}

/// A successor outside `away` for each `drained` primary; or an error for each shard that has none.
pub fn of_drained(
    context: &Context,
    drained: &BTreeSet<Address>,
    away: &BTreeSet<Address>,
    field: &str,
) -> Result<BTreeMap<ShardId, PrimaryChange>, Vec<FieldError>> {
    let (mut primary_changes, mut errors) = (BTreeMap::new(), Vec::new());
    for shard in &context.shards {
        // A cluster shard without slots has nothing to hand over.
        let idle = context.is_cluster() && shard.slots.is_empty();
        if idle || !shard.shard.members.iter().any(|m| drained.contains(m)) {
            continue;
        }
        let heir = match known_leader(shard, context.seen) {
            Ok(from) if !drained.contains(&from.node) => continue,
            Ok(from) => heir_outside(shard, &from, away, context),
            Err(why) => Err(why),
        };
        match heir {
            Ok(change) => {
                primary_changes.insert(shard.shard.id, change);
            }
            Err(why) => errors.push(FieldError::new(field, why)),
        }
    }
    if errors.is_empty() { Ok(primary_changes) } else { Err(errors) }
}

fn heir_outside(
    shard: &ShardState,
    from: &Incumbent,
    away: &BTreeSet<Address>,
    context: &Context,
) -> Result<PrimaryChange, String> {
    let (method, index) = (FailoverMethod::Graceful, shard.shard.index);
    let members = shard.shard.members.iter();
    let outside: Vec<Address> = members.filter(|m| !away.contains(m)).cloned().collect();
    let spec = Some(&context.now.spec);
    let heir = fittest(&outside, spec, &from.node, &identity(from), method, context.seen);
    let to = heir.map_err(|whys| {
        if whys.is_empty() {
            format!(
                "shard {index} has no replica outside of what is drained that could take over from {}: add one in another zone first ({{\"kind\": \"add_replica\", \"shard\": \"{index}\", \"node\": …}})",
                from.node
            )
        } else {
            format!(
                "shard {index}, which {} serves, has nobody to take over: {}",
                from.node,
                whys.join("; ")
            )
        }
    })?;
    match why_no_hand_over(shard, from, &to, &context.now.spec, context.seen) {
        Some(why) => Err(why),
        None => Ok(primary_change(from, to, method, context.seen)),
    }
}

/// Why a graceful failover to a fit replica would fail: it lacks votes, or the others could not follow it.
#[must_use]
pub fn why_no_hand_over(
    shard: &ShardState,
    from: &Incumbent,
    to: &Address,
    spec: &Spec,
    seen: &Observation,
) -> Option<String> {
    lacks_votes(shard, from, to, FailoverMethod::Graceful, seen)
        .or_else(|| could_not_follow(&from.node, to, &shard.shard, spec, seen))
}

/// Why the failover method does not suit the number of cluster primaries that can vote, if so.
#[must_use]
pub fn lacks_votes(
    shard: &ShardState,
    from: &Incumbent,
    to: &Address,
    method: FailoverMethod,
    seen: &Observation,
) -> Option<String> {
    let (reached, needed) = votes(seen.view(to)?, seen);
    let index = shard.shard.index;
    if reached >= needed && cluster::is_disowned(to, seen) {
        let by_hand = advice_for_disowned_replicas(&shard.shard, &from.node, seen);
        return by_hand.or_else(|| Some(format!(
            "other primaries do not list {to} as a replica, and would not vote for it: if it has just joined, try again in some seconds; otherwise name another replica, or follow its finding `unfit_replica`"
        )));
    }
    match method {
        FailoverMethod::Graceful | FailoverMethod::Force if reached < needed => Some(format!(
            "{needed} primaries have to vote for the new primary of shard {index}, and {to} reaches {reached}: bring primaries back, or ask for method takeover, which asks nobody"
        )),
        FailoverMethod::Takeover if reached >= needed => Some(format!(
            "{to} reaches {reached} primaries, a majority: ask for method force, by which they vote"
        )),
        FailoverMethod::Takeover if still_answers(&from.node, &identity(from), seen) => {
            Some(format!(
                "{} answers, so that two nodes would take writes for shard {index}: stop it first",
                from.node
            ))
        }
        FailoverMethod::Graceful | FailoverMethod::Force | FailoverMethod::Takeover => None,
    }
}

/// Objects if a cluster shard's primary has no slots, since the failover would only time out.
/// Valkey 8 and later may try.
#[must_use]
pub fn lacks_slots(shard: &ShardState, from: &Incumbent, seen: &Observation) -> Option<String> {
    let report = seen.report(&from.node)?;
    let may_elect = report.flavor == Flavor::Valkey && report.version.major >= 8;
    (report.cluster.as_ref()?.my_slots().is_empty() && report.role == Role::Primary && !may_elect).then(|| {
        format!(
            "shard {} serves no slots yet, and its nodes hold no election without any: ask for repair first, which moves them there",
            shard.shard.index
        )
    })
}

/// Warns that the old primary can replicate from its newer successor only until it needs a full
/// sync. This is normal in an upgrade: replicas first, the primary last.
#[must_use]
pub fn successor_newer(from: &Incumbent, to: &Address, seen: &Observation) -> Option<Warning> {
    let why = cannot_load(&from.node, to, seen)?;
    let message = format!(
        "{why}: it follows {to} until it needs a full sync, so bring it to that version next"
    );
    Some(Warning::new("successor_newer", message))
}
