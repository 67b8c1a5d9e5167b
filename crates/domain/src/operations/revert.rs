//! Revert: an older version becomes the wanted one again. There is no undo code: the planner
//! converges from the observed state, be it a live deployment or a half-finished dissolve. Slots
//! move back, and members that the older version did not have leave.
//!
//! Existing primaries are kept. A shard whose slots other shards serve is formed again. A primary
//! is chosen here only for an unserved shard, and only if every node that could hold its keys was
//! seen.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{
    dead_that_stay, departures, left_apart, unsuitable, what_is_left_behind, would_refuse_writes,
};
use super::node_fitness::{resets, unjudged};
use super::operation::{
    Amendment, Context, Operation, StartsFrom, about, invalid, nodes_unfit, refuse,
};
use super::replace_spec::settings_left;
use super::sentinels;
use crate::model::PlanKind;
use crate::model::text::count;
use crate::model::{
    Address, ClusterNodeId, FieldError, Layout, Mode, Refusal, Shard, SlotSet, Spec, Terms,
    Topology, UsersTerm, Warning,
};
use crate::observed::cluster;
use crate::observed::leavers::has_left_slots_behind;
use crate::observed::topology_state::lost_members;
use crate::observed::{Observation, Report, Role, ShardState};

const VERSION: &str = "/intent/version";

/// Make an older version the wanted one again. Slots move back with their keys, and members that
/// it did not have leave.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RevertIntent {
    /// The version to go back to, as `GET /v1/topologies/{name}/versions` lists it.
    #[schema(minimum = 1)]
    pub version: i32,
}

impl Operation for RevertIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn back_to(&self) -> Option<i32> {
        Some(self.version)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        let older = self.target(context)?;
        let (mut terms, errors) = departures(context, &rows(&older.layout), &older.spec, VERSION);
        refuse(errors, nodes_unfit)?;
        refuse(sentinels::unreachable_leavers(&now.spec, &older.spec, VERSION, seen), nodes_unfit)?;
        refuse(unfit_to_return(older, context), nodes_unfit)?;
        terms.unwatch = sentinels::leaving(&now.spec, &older.spec);
        terms.watched_as = sentinels::watched_as(&now.spec, &older.spec);
        terms.reverts_config =
            now.spec.settings() != older.spec.settings() || now.spec.users() != older.spec.users();
        if now.spec.users() != older.spec.users() {
            terms.users = UsersTerm::Align;
        }
        let mut orphans = ShardState::all(&older.layout, seen);
        orphans.retain(|s| {
            s.agreed_primary().is_none()
                && !terms.primary_changes.contains_key(&s.shard.id)
                && !has_only_lost_its_id(&s.shard, seen)
        });
        if !orphans.is_empty() && nothing_left(older, seen) {
            terms.kind = PlanKind::Form;
        }
        if older.spec.mode() == Mode::Cluster {
            orphans.retain(|shard| {
                let Some(node) = founder(shard, seen) else { return true };
                terms.first_primaries.insert(shard.shard.id, node);
                terms.resets.extend(resets(followers_of_ghosts(shard, seen), seen));
                false
            });
        }
        if terms.kind.is_forming() {
            terms.resets = resets(older.layout.members(), seen);
        }
        let mut errors: Vec<FieldError> =
            orphans.iter().flat_map(|shard| unknowable(shard, older, seen)).collect();
        for shard in &orphans {
            match heir(shard, older.spec.mode(), seen) {
                Ok(node) => {
                    terms.primaries.insert(shard.shard.id, node);
                }
                Err(why) => errors.push(FieldError::new(VERSION, why)),
            }
        }
        refuse(errors, nodes_unfit)?;
        let mut warnings = what_is_left_behind(context, &older.spec, &terms);
        match sentinels::new_watch_login(&now.spec, &older.spec, seen) {
            Ok(credential) => terms.watch_login = credential,
            Err(warning) => warnings.push(warning),
        }
        warnings.extend(settings_left(now.spec.settings(), older.spec.settings()));
        warnings.extend(changed_drains(&now.spec, &older.spec));
        // The reverted plan may have failed because a member died; do not wait for that member.
        if now.layout != Layout::Gone && orphans.is_empty() {
            let mut dead = dead_that_stay(&older.spec, &older.layout, now, seen);
            // A cluster still lists a node that died before it could be removed.
            let is_listed =
                |node: &Address| seen.gossip().any(|(_, p)| p.address.as_ref() == Some(node));
            dead.retain(|node| now.layout.members().contains(node) || is_listed(node));
            refuse(too_few_answer(older, context), nodes_unfit)?;
            refuse(silent_replacements(older, &terms, context), nodes_unfit)?;
            let (members, present) = (older.layout.members(), now.layout.members());
            // A node whose removal did not finish is still in its shard, so only blank nodes join.
            let is_blank = |node: &&Address| seen.report(node).is_some_and(Report::is_blank);
            terms.joining =
                members.difference(&present).copied().filter(is_blank).cloned().collect();
            warnings.extend(dead.iter().map(|node| left_apart(node, &now.layout)));
            leave_apart(dead, &older.layout, seen, &mut terms);
        }
        let (spec, layout) = (Some(older.spec.clone()), older.layout.clone());
        Ok(Amendment { spec, layout, terms, warnings })
    }
}

impl RevertIntent {
    fn target<'a>(&self, context: &Context<'a>) -> Result<&'a Topology, Refusal> {
        let (now, wanted) = (context.now, self.version);
        if wanted == now.version {
            let why = format!(
                "version {wanted} is the current one; to make the nodes agree with it, ask for repair"
            );
            return Err(invalid(VERSION, why));
        }
        let Some(older) = context.older.filter(|t| t.version == wanted && wanted >= 1) else {
            let why = format!(
                "there is no version {wanted}; name one that GET /v1/topologies/{}/versions lists",
                now.name
            );
            return Err(invalid(VERSION, why));
        };
        if older.layout == Layout::Gone {
            let why = format!("version {wanted} has no members; to get there, ask for dissolve");
            return Err(invalid(VERSION, why));
        }
        Ok(older)
    }
}

/// The version that a revert goes back to. If a password rotation has ended since, its credentials
/// are revoked, so it gets the current ones; likewise if they were corrected during a removal that is unfinished
/// (`has_leavers`). Nodes that have joined since keep their own logins, which Reeve needs to empty them.
/// `versions` are all of the topology's, newest first.
#[must_use]
pub fn older_version(number: i32, versions: &[&Topology], has_leavers: bool) -> Option<Topology> {
    let position = versions.iter().position(|topology| topology.version == number)?;
    let (now, older) = (&versions[0].spec, versions[position]);
    let ends_rotation = |pair: &[&Topology]| {
        let [later, earlier] = [0, 1].map(|i| &pair[i].spec.credentials().former);
        earlier.is_some() && earlier != later
    };
    let lists = |spec: &Spec, node: &Address| {
        spec.nodes().iter().chain(spec.sentinels()).any(|listed| listed.address == *node)
    };
    let then = older.spec.credentials();
    let mut names = then.clone();
    let corrects_logins = |pair: &[&Topology]| pair[0].spec.differs_only_in_logins(&pair[1].spec);
    // The version just before a correction is how that is undone.
    let is_corrected = has_leavers && versions[..position].windows(2).any(corrects_logins);
    if is_corrected || versions[..=position].windows(2).any(ends_rotation) {
        names = now.credentials().clone();
        // Nodes and Sentinels that have left took no part in that.
        names.nodes.retain(|node, _| lists(&older.spec, node));
        names.nodes.extend(then.nodes.clone().into_iter().filter(|(node, _)| !lists(now, node)));
        if now.mode() != older.spec.mode() {
            names.sentinel.clone_from(&then.sentinel);
        }
    }
    let has_joined = |node: &Address| lists(now, node) && !lists(&older.spec, node);
    names.nodes.extend(now.credentials().nodes.clone().into_iter().filter(|(n, _)| has_joined(n)));
    let tls = if is_corrected { now.tls() } else { older.spec.tls() };
    let spec = older.spec.clone().with_credentials(names).with_tls(tls.cloned());
    // Nobody goes back to a version in order to have fewer backups.
    let spec = spec.with_backup(now.backup().cloned()).with_source(now.source().cloned());
    Some(Topology { spec, ..older.clone() })
}

/// Warns of the nodes that are drained in only one of the two versions. No step shows that.
fn changed_drains(now: &Spec, older: &Spec) -> Vec<Warning> {
    let warning = |node: &Address| {
        let message = match (now.drained().contains(node), older.drained().contains(node)) {
            (true, false) => format!(
                "{node} is no longer drained in that version: drain it again if its maintenance goes on"
            ),
            (false, true) => format!(
                "{node} is drained in that version, but no primary is moved: undrain it, or drain it again before you stop it"
            ),
            _ => return None,
        };
        Some(Warning::new("drain_changes", message))
    };
    older.nodes().iter().filter_map(|node| warning(&node.address)).collect()
}

/// Checks former members like new nodes, if they are blank or used otherwise by now. Those whose removal did not
/// finish are still part of the deployment.
fn unfit_to_return(older: &Topology, context: &Context) -> Vec<FieldError> {
    let Context { now, seen, .. } = *context;
    let mut present = now.layout.members();
    present.extend(context.leavers.keys());
    let listed: BTreeSet<&Address> = present.union(&older.layout.members()).copied().collect();
    let has_left = |report: &Report, primary: Option<&Report>| {
        let link = &report.replication;
        let peers = || link.replicas.iter().map(|replica| &replica.address).chain(&link.primary);
        let is_linked = link.link_up || link.sync_in_progress || !link.replicas.is_empty();
        let is_elsewhere = is_linked
            && peers().any(|peer| !listed.contains(peer))
            && !peers().any(|peer| present.contains(peer));
        let has_other_data = report.keys > 0
            && !report.cluster_enabled
            && !peers().any(|peer| listed.contains(peer))
            && primary.is_some_and(|primary| primary.keys > 0 && !primary.shares(&link.replid));
        report.is_blank() || is_elsewhere || has_other_data
    };
    let mut whys = Vec::new();
    for (shard, _) in older.layout.shards() {
        let state = context.shards.iter().find(|state| state.shard.id == shard.id);
        let source = state.and_then(ShardState::agreed_primary).cloned();
        let primary = source.as_ref().and_then(|node| seen.report(node));
        let former = shard.members.iter().filter(|node| !present.contains(node));
        for node in former.filter(|node| seen.report(node).is_some_and(|it| has_left(it, primary)))
        {
            whys.extend(unsuitable(node, source.as_slice(), &listed, None, context));
        }
    }
    whys.into_iter().map(|why| FieldError::new(VERSION, why)).collect()
}

/// Former members that do not answer, and would take the place of nodes that work. The plan would wait for them in vain.
fn silent_replacements(older: &Topology, terms: &Terms, context: &Context) -> Vec<FieldError> {
    let Context { now, seen, .. } = *context;
    let works =
        |report: &Report| report.replication.link_up || (report.serves() && report.keys > 0);
    let Some(leaver) = terms.leavers.keys().find(|node| seen.report(node).is_some_and(works))
    else {
        return vec![];
    };
    let present = now.layout.members();
    let is_missing = |node: &&Address| !present.contains(node) && seen.report(node).is_none();
    let error = |node| {
        let why = format!(
            "that version has {node}, which does not answer, and lacks {leaver}: start {node} first, or change only what you want back (apply_settings, or a new spec)"
        );
        FieldError::new(VERSION, why)
    };
    older.layout.members().into_iter().filter(is_missing).map(error).collect()
}

/// Errors if too few nodes of the older version are reachable: replicas for writes, or Sentinels
/// for a failover.
fn too_few_answer(older: &Topology, context: &Context) -> Vec<FieldError> {
    let why = |(after, _): (&Shard, _)| {
        let before = context.shards.iter().find(|state| state.shard.id == after.id)?;
        would_refuse_writes(before, after, &older.spec, context.seen)
    };
    let whys = older.layout.shards().into_iter().filter_map(why);
    let whys =
        whys.chain(sentinels::would_lack_votes(&context.now.spec, &older.spec, context.seen));
    whys.map(|why| FieldError::new(VERSION, why)).collect()
}

/// Proceeds without the dead members. They do not count as replicas, so a leaver may be its shard's
/// last replica.
fn leave_apart(dead: BTreeSet<Address>, layout: &Layout, seen: &Observation, terms: &mut Terms) {
    for (shard, _) in layout.shards() {
        let living = shard.members.iter().filter(|node| !dead.contains(node)).count();
        let has_only_dead_replicas = living == 1 && shard.members.len() > 1;
        for (node, leaver) in &mut terms.leavers {
            if has_only_dead_replicas && leaver.shard == shard.id && seen.report(node).is_some() {
                leaver.unreplicated_shard = Some(shard.index);
            }
        }
    }
    if layout.single_shard().is_none() {
        terms
            .lost
            .extend(lost_members(layout, seen).into_iter().filter(|(node, _)| dead.contains(node)));
    }
    terms.apart.extend(dead);
}

/// Whether a shard still has keys, and its primary has restarted without its `nodes.conf`. The planner brings that node
/// back in as a repair would, and asks before any copy is dropped.
fn has_only_lost_its_id(shard: &Shard, seen: &Observation) -> bool {
    let was_primary = |node: &Address| {
        let mut former = seen.marks_on(node).filter_map(|mark| mark.what.identity());
        former.any(|id| has_left_slots_behind(node, id, seen))
    };
    let has_keys = |node: &Address| seen.report(node).is_some_and(|report| report.keys > 0);
    shard.members.iter().any(was_primary) && shard.members.iter().any(has_keys)
}

/// The first primary of a shard that is formed again while other shards serve its slots: a member
/// that is an empty primary. Replicas are ignored, since they still show their primary's old keys.
fn founder(state: &ShardState, seen: &Observation) -> Option<Address> {
    let members = &state.shard.members;
    let elsewhere = cluster::served_by(seen, |node| !members.contains(node));
    let serves = |m: &Address| seen.view(m).is_some_and(|v| !v.my_slots().is_empty());
    if !state.slots.difference(&elsewhere).is_empty() || members.iter().any(serves) {
        return None;
    }
    let is_primary = |m: &&Address| seen.report(m).is_some_and(|r| r.role == Role::Primary);
    let holds = |m: &Address| seen.report(m).is_some_and(|r| r.keys > 0);
    let mut primaries = members.iter().filter(is_primary);
    let first = primaries.next().filter(|first| !holds(first))?;
    (!primaries.any(holds)).then(|| first.clone())
}

/// Replicas of a removed primary. They are reset, since they would keep its node id alive.
fn followers_of_ghosts<'a>(state: &'a ShardState, seen: &Observation) -> Vec<&'a Address> {
    let ghosts = seen.former_cluster_ids();
    let follows_one = |node: &&Address| {
        let followed = seen.view(node).and_then(|view| view.me()?.primary.as_ref());
        followed.is_some_and(|id| ghosts.contains(id))
    };
    state.shard.members.iter().filter(follows_one).collect()
}

/// Errors for unreadable members of a shard without a primary, since they may hold its keys.
fn unknowable(state: &ShardState, older: &Topology, seen: &Observation) -> Vec<FieldError> {
    let why = |node: &Address| {
        let why = unjudged(node, older.spec.mode(), seen)?;
        let detail = format!(
            "{why}, and nobody else is seen to serve its shard: bring it back, since it may hold the shard's keys"
        );
        Some(about(node, &older.spec, detail))
    };
    state.shard.members.iter().filter_map(why).collect()
}

/// Whether all members are empty and no slot has an owner.
fn nothing_left(older: &Topology, seen: &Observation) -> bool {
    let members = older.layout.members();
    members.iter().all(|m| seen.report(m).is_some_and(|r| r.keys == 0))
        && owners(&SlotSet::all(), seen).is_empty()
}

/// Chooses the primary for a shard that has no agreed one.
fn heir(state: &ShardState, mode: Mode, seen: &Observation) -> Result<Address, String> {
    let (index, owners) = (state.shard.index, owners(&state.slots, seen));
    if let Some(owner) = owners.first() {
        // Keep a primary that the other nodes have left, if no node reports another owner.
        let serves_alone = |node: &&Address| {
            seen.view(node).is_some_and(|view| owners.iter().all(|id| view.my_id == **id))
        };
        return state.primary.settled().filter(serves_alone).cloned().ok_or_else(|| {
            format!(
                "shard {index} has no primary that the nodes agree on, but {} owns slots of it: wait until they agree",
                seen.by_cluster_id(owner).map_or_else(|| format!("node {owner}"), ToString::to_string)
            )
        });
    }
    let rank = |m: &&Address| {
        let report = seen.report(m);
        (report.map_or(0, |r| r.keys), report.is_some_and(|r| r.role == Role::Primary))
    };
    let fullest = state.shard.members.iter().rev().max_by_key(rank);
    let fullest = fullest.ok_or_else(|| format!("shard {index} has no members"))?;
    match seen.report(fullest).map_or(0, |r: &Report| r.keys) {
        // In a cluster the plan stops where keys would be dropped.
        keys if keys > 0 && mode != Mode::Cluster => Err(format!(
            "{fullest} holds {keys}, and nobody is primary: have it take over first (REPLICAOF NO ONE there, or failover with method force), then revert",
            keys = count(keys, "key")
        )),
        _ => Ok(fullest.clone()),
    }
}

/// The ids that own any of these slots in any node's view, except ids of nodes that were reset.
fn owners<'a>(slots: &SlotSet, seen: &'a Observation) -> BTreeSet<&'a ClusterNodeId> {
    let ghosts = seen.former_cluster_ids();
    let views = seen.views();
    let peers = views.flat_map(|v| &v.peers);
    let owns =
        peers.filter(|(id, p)| !p.slots.intersection(slots).is_empty() && !ghosts.contains(id));
    owns.map(|(id, _)| id).collect()
}
