//! Repair: bring the nodes back to the wanted topology. It also resets nodes that were removed
//! while unreachable and have returned, and finishes open slot migrations, including those that
//! Reeve did not start.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::left_apart;
use super::operation::{Amendment, Context, Operation, StartsFrom};
use crate::losses::Discard;
use crate::losses::containment::Containment;
use crate::losses::detached_replica::awaits_attaching;
use crate::losses::emptied_primary::replica_to_hold_back;
use crate::model::PlanKind;
use crate::model::text::count;
use crate::model::{
    Address, Leaver, Mode, Moving, NodeKind, Refusal, ShardId, Terms, Topology, UsersTerm, Warning,
};
use crate::observed::cluster::moved_nodes::moved_for_good;
use crate::observed::cluster::stranded_slots::StrandedSlots;
use crate::observed::cluster::swapped_addresses::layout_after_swap;
use crate::observed::leavers::{leading_leaver, leaver_leads, standing_layout, with_all_leavers};
use crate::observed::replicas::foreign_copies::copied_stranger;
use crate::observed::sentinels::{SentinelGroup, all_astray};
use crate::observed::single_shard::deposed_leader;
use crate::observed::single_shard::{has_served_alone, leader};
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, Role, ShardState, topology_state};

/// Make the topology as it is wanted once more: leftover marks, nodes that lost each other,
/// replicas that do not follow, slots that nobody owns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RepairIntent {}

impl Operation for RepairIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::Emergency
    }

    /// Only outside of clusters: in a cluster, a node that is not wanted blocks the plan.
    fn counts_leavers(&self, now: &Topology) -> bool {
        now.layout.single_shard().is_some()
    }

    /// Cluster members at new addresses, which are recorded if they answer there.
    fn strangers(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let moved = moved_for_good(&now.layout, seen).into_values();
        moved.filter(|node| !seen.nodes.contains_key(node)).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        if let Some(layout) = layout_after_swap(&now.layout, seen) {
            return self.after_swap(&Topology { layout, ..now.clone() }, seen);
        }
        let protection = || {
            let hold_back = replica_to_hold_back(now, seen).map(PlanKind::HoldBack);
            hold_back.or_else(|| Containment::due(now, seen).map(|_| PlanKind::Contain))
        };
        if let Some(kind) = context.is_automatic.then(protection).flatten() {
            let leavers = context.leavers.clone();
            let terms = Terms { leavers, unattended: true, ..Terms::of(kind) };
            return Ok(Amendment {
                spec: None,
                layout: now.layout.clone(),
                terms,
                warnings: vec![],
            });
        }
        if let Some(why) = switched_behind_sentinels(context) {
            return Err(Refusal::Unsupported(why));
        }
        let amendment = under_leaver(context).or_else(|| reattach_members_only(context));
        let mut amendment = amendment.unwrap_or_else(|| Self::of_everything(context));
        amendment.terms.unattended = context.is_automatic;
        Ok(sparing_foreign_copies(sparing_replicas_with_own_data(amendment, context), context))
    }
}

impl RepairIntent {
    /// The ordinary repair, which mends every difference.
    fn of_everything(context: &Context) -> Amendment {
        let Context { now, seen, .. } = *context;
        let moving = Moving { closes_foreign: true, ..Moving::default() };
        // Dead nodes do not block the repair of the rest.
        let mut apart = dead_nodes(&now.spec, &now.layout, seen);
        let stranded = StrandedSlots::all(&context.shards, seen).filter(|own| own.has_heir(seen));
        apart.extend(stranded.map(|own| own.dead.clone()));
        let mut warnings: Vec<Warning> =
            apart.iter().map(|node| left_apart(node, &context.now.layout)).collect();
        warnings
            .extend(context.shards.iter().filter_map(|state| loses_last_replica(state, now, seen)));
        // Ending an outage must not wait for consent to revoke an ACL user's rights.
        let users = match topology_state::is_uncovered(&context.shards, seen) {
            true => UsersTerm::Add,
            false => UsersTerm::Align,
        };
        let mut leavers = returned(now, seen);
        // One that was elected has to hand its shard back before it can leave.
        for (node, leaver) in &mut leavers {
            leaver.shard = shard_led_by(node, context).unwrap_or(leaver.shard);
        }
        // Slots that were migrating to a dead node go to its shard's current primary.
        let members = context.shards.iter().flat_map(|state| {
            state.shard.members.iter().map(|node| (node.clone(), state.shard.id))
        });
        let lost =
            members.filter(|(node, _)| context.is_cluster() && apart.contains(node)).collect();
        let keep_config = if context.is_automatic { not_deposed(context) } else { BTreeSet::new() };
        let sentinels = SentinelGroup::of(now).filter(|_| !context.is_automatic);
        let refusing_replicas =
            sentinels.map(|group| group.refusing_members(seen)).unwrap_or_default();
        let terms = Terms {
            leavers,
            moving,
            apart,
            lost,
            users,
            keep_config,
            refusing_replicas,
            ..Terms::default()
        };
        Amendment { spec: None, layout: now.layout.clone(), terms, warnings }
    }

    /// Repairs a cluster as it stands after a swap of addresses. Going back to the stored layout would move all keys of the
    /// shards concerned. Zones and hosts stay with the addresses.
    fn after_swap(&self, standing: &Topology, seen: &Observation) -> Result<Amendment, Refusal> {
        let mut amendment = self.amend(&Context::new(standing, seen))?;
        amendment.warnings.push(swapped_addresses());
        Ok(amendment)
    }
}

#[must_use]
pub fn swapped_addresses() -> Warning {
    Warning::new(
        "swapped_addresses",
        "nodes run at each other's addresses, and each stays in its shard with its keys. Reeve cannot tell which node had which address, so the spec may give one the zone, host or drain of another: check those afterwards, and that the shards are still spread (`reeve survives`)",
    )
}

/// Why a repair cannot help after a switch by hand, while all Sentinels still name the former primary. They list the new
/// one as a replica, so the plan would wait until they fail over, perhaps to a third node.
fn switched_behind_sentinels(context: &Context) -> Option<String> {
    let (group, seen) = (SentinelGroup::of(context.now)?, context.seen);
    let state = context.shards.first().filter(|_| !context.is_automatic)?;
    let (primary, members) = (state.primary.settled()?, &state.shard.members);
    let astray = all_astray(members, seen);
    let (_, former) = astray.first()?;
    let is_by_hand = !members.iter().any(|node| seen.has_deposed_mark(node))
        && astray.iter().all(|(_, named)| seen.follows(named, primary))
        && !seen.watches().any(|watch| watch.fails_over() || watch.is_misled(primary, seen));
    is_by_hand.then(|| {
        format!(
            "the Sentinels still name {former}, which follows {primary} now, and no plan overrules them. To keep {primary}, send {}, then ask for repair again",
            group.how_to_unwatch(seen)
        )
    })
}

/// The members that an automatic repair is not about. People may have changed them by hand during the outage.
fn not_deposed(context: &Context) -> BTreeSet<Address> {
    let members = context.now.layout.members().into_iter();
    let primaries = context.shards.iter().filter_map(|state| state.primary.settled());
    members.filter(|node| !context.seen.has_deposed_mark(node)).chain(primaries).cloned().collect()
}

/// The shard of a cluster whose members replicate from this node, which serves its slots.
fn shard_led_by(node: &Address, context: &Context) -> Option<ShardId> {
    let seen = context.seen;
    let slots = seen.view(node)?.my_slots();
    let follows = |member: &Address| seen.report(member).is_some_and(|r| seen.is_followed(node, r));
    let is_led = |state: &&ShardState| {
        !state.slots.intersection(&slots).is_empty() && state.shard.members.iter().any(follows)
    };
    context.shards.iter().find(is_led).map(|state| state.shard.id)
}

/// Overwriting a replica that has data of its own needs consent, which must not delay the demotion of a former primary that
/// takes writes. So such replicas are left to the next repair.
fn sparing_replicas_with_own_data(mut amendment: Amendment, context: &Context) -> Amendment {
    let seen = context.seen;
    let state = context.shards.first().filter(|_| !context.is_cluster());
    let state =
        state.filter(|state| context.is_automatic || deposed_leader(&state.shard, seen).is_some());
    let Some((state, primary)) = state.and_then(|s| Some((s, s.primary.settled()?))) else {
        return amendment;
    };
    let is_replica = |node: &&Address| seen.report(node).is_some_and(|r| r.role == Role::Replica);
    for node in state.shard.members.iter().filter(is_replica) {
        let overwrite = Discard::Overwrite { node, primary };
        let Some(loss) = overwrite.losses(seen).pop() else { continue };
        amendment.terms.apart.insert(node.clone());
        let why = format!(
            "{node} is left as it is, for a later repair. As a replica of {primary} it would lose data: it {}",
            loss.words(overwrite)
        );
        amendment.warnings.push(Warning::new("left_apart", why));
    }
    amendment
}

/// If a leaver is the primary, the repair only points the members at it. A person has to decide
/// whether it should still leave.
fn under_leaver(context: &Context) -> Option<Amendment> {
    let Context { now, seen, ref leavers, .. } = *context;
    let node = leading_leaver(
        leavers,
        &ShardState::all(&with_all_leavers(&now.layout, leavers, seen), seen),
    )?;
    let terms = Terms { leavers: leavers.clone(), ..Terms::of(PlanKind::ChangePrimaries) };
    let warnings = vec![Warning::new("leaver_leads", leaver_leads(&node))];
    Some(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
}

/// If a former primary returns during another plan, or is a leaver of an unfinished one, the repair
/// only points the members at the current primary. The user who stopped that plan does not want a
/// repair to finish it.
fn reattach_members_only(context: &Context) -> Option<Amendment> {
    let Context { now, seen, ref leavers, goes_first, .. } = *context;
    let standing = standing_layout(&now.layout, leavers, &BTreeMap::new(), seen);
    let shard = standing.single_shard()?;
    let detached_leaver = || {
        let (primary, _) = leader(shard, seen);
        leavers.keys().find(|node| {
            primary.settled().is_some_and(|primary| awaits_attaching(node, primary, seen))
        })
    };
    let back = deposed_leader(shard, seen).or_else(detached_leaver)?;
    // A removed node that is back with its own keys needs a person, and must not delay the
    // demotion.
    let needs_person = |node| seen.report(node).is_some_and(|r| r.serves() && r.keys > 0);
    let only_fences = context.is_automatic && has_served_alone(back, seen);
    if !goes_first
        && !only_fences
        && !leavers.contains_key(back)
        && !returned(now, seen).keys().any(needs_person)
    {
        return None;
    }
    let terms = Terms { leavers: leavers.clone(), ..Terms::of(PlanKind::ChangePrimaries) };
    Some(Amendment { spec: None, layout: now.layout.clone(), terms, warnings: vec![] })
}

/// The members with the keys of another deployment, each with the node that it replicates. Their addresses may belong to
/// other servers by now.
pub(super) fn foreign_copies<'a>(
    now: &'a Topology,
    seen: &'a Observation,
) -> Vec<(&'a Address, &'a Address)> {
    let members = now.layout.members().into_iter();
    members.filter_map(|node| Some((node, copied_stranger(node, seen)?))).collect()
}

/// Warns that a repair overwrites the [`foreign_copies`]. An automatic one leaves them alone, since nobody reads its
/// warnings first.
fn sparing_foreign_copies(mut amendment: Amendment, context: &Context) -> Amendment {
    let Context { now, seen, .. } = *context;
    for (node, followed) in foreign_copies(now, seen) {
        let what = format!("{node} is a replica of {followed}, which is no node of this topology");
        let warning = if context.is_automatic {
            amendment.terms.apart.insert(node.clone());
            Warning::new("left_apart", format!("{what}, and is left as it is"))
        } else {
            let message = format!(
                "{what}, and its copy of {} will be overwritten: if it belongs to that deployment now, first see that this address no longer leads to it, and then replace the member (replace_node) instead",
                count(seen.report(node).map_or(0, |report| report.keys), "key")
            );
            Warning::new("foreign_copy", message)
        };
        amendment.warnings.push(warning);
    }
    amendment
}

/// Warns of a shard whose only replicas are members of other shards, to which a repair returns them.
fn loses_last_replica(state: &ShardState, now: &Topology, seen: &Observation) -> Option<Warning> {
    let primary = state.primary.settled()?;
    let own = &state.shard.members;
    if own.iter().any(|member| member != primary && seen.report(member).is_some()) {
        return None;
    }
    let stray = now.layout.members().into_iter().find(|member| seen.follows(member, primary))?;
    let message = format!(
        "{stray} is a replica of {primary}, but a member of another shard. If it goes back there, {primary} has no replica: to keep it where it is, ask for accept_drift instead"
    );
    Some(Warning::new("no_replica", message))
}

/// Removed nodes that are back: non-members that have an identity mark and are not blank. In a
/// cluster they must also still know a member; outside of clusters they must not copy another deployment.
#[must_use]
pub fn returned(now: &Topology, seen: &Observation) -> BTreeMap<Address, Leaver> {
    let members = now.layout.members();
    let knows_members = |node: &Address| {
        let known = |id| seen.view(node).is_some_and(|view| view.peers.contains_key(id));
        members.iter().filter_map(|m| seen.view(m)).any(|member| known(&member.my_id))
    };
    let back = |node: &Address| {
        let report = seen.report(node).filter(|r| !r.is_blank())?;
        let is_ours = match now.spec.mode() {
            Mode::Cluster => knows_members(node),
            Mode::Replication | Mode::Sentinel => {
                !report.cluster_enabled
                    && report.kind == NodeKind::Data
                    && copied_stranger(node, seen).is_none()
            }
        };
        is_ours.then(|| (node.clone(), Leaver::of_no_shard(now.id, report.identity())))
    };
    let marked = seen.marks.iter().filter(|m| m.what.identity().is_some()).map(|m| &m.node);
    marked.filter(|node| !members.contains(node)).filter_map(back).collect()
}
