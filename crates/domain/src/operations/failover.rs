//! Failover: a replica becomes the primary of its shard. The wanted topology does not change, since
//! the primary is observed, not configured; only this plan's terms name one.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::failover_warnings::{
    announced_by_another, foreign_data, member_with_more_keys, none_can_promote, not_fenced,
    replica_further_ahead, silent_sentinels, successor_contents, too_few_replicas,
    zones_not_survived,
};
use super::operation::{
    Amendment, Context, Operation, StartsFrom, invalid, invalid_field, shard_named, shard_with,
    unfit,
};
use super::successor::{
    self, identity, incumbent, known_leader, lacks_slots, lacks_votes, primary_change,
    successor_newer,
};
use crate::model::PlanKind;
use crate::model::text::all_of;
use crate::model::{Address, FailoverMethod, Layout, Refusal, Terms, Topology, Warning};
use crate::observed::announcements::mistaken_for;
use crate::observed::leavers::with_all_leavers;
use crate::observed::replicas::new_links::could_not_follow;
use crate::observed::sentinels::{SentinelGroup, promoted_stranger};
use crate::observed::single_shard;
use crate::observed::successors::choice::{best, why_cannot_take_over};
use crate::observed::{Incumbent, Primary, Report, Role, ShardState, Why};

/// Which shard, and how. One of `shard`, `node` and `to` is enough to tell the shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FailoverIntent {
    /// The shard's id, or its index from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 36)]
    pub shard: Option<String>,
    /// A node of the shard, such as its primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
    /// The replica that is to take over; the best one when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<Address>,
    #[serde(default)]
    pub method: FailoverMethod,
}

impl Operation for FailoverIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::Emergency
    }

    /// A node that is still to leave counts as a member: it may be the primary, or the only one that has its data.
    fn counts_leavers(&self, _now: &Topology) -> bool {
        true
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let layout = with_all_leavers(&context.now.layout, &context.leavers, context.seen);
        let standing = Topology { layout, ..context.now.clone() };
        let mut amendment = self.among_members(&Context::new(&standing, context.seen))?;
        amendment.layout = context.now.layout.clone();
        amendment.terms.leavers = context.leavers.clone();
        if context.is_automatic && self.method.is_forced() {
            amendment.terms.kind = PlanKind::ReplaceGonePrimary;
        }
        Ok(amendment)
    }
}

/// Why a shard has nothing to fail over, if the primary of another one has taken its slots. That one would be deposed.
fn leads_another_shard(node: &Address, shard: &ShardState, context: &Context) -> Option<String> {
    let own = context.seen.view(node)?.my_slots();
    let other = context.shards.iter().find(|other| {
        other.shard.id != shard.shard.id
            && other.shard.members.contains(node)
            && !other.slots.intersection(&own).is_empty()
    })?;
    Some(format!(
        "the slots of shard {} are served by {node}, the primary of shard {}, which a failover would replace: follow the finding `no_primary`",
        shard.shard.index, other.shard.index
    ))
}

impl FailoverIntent {
    fn among_members(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        let shard = &context.shards[self.position(&now.layout)?];
        let (from, to) = if context.is_cluster() {
            let from = known_leader(shard, seen).map_err(|why| unfit("/intent", why))?;
            if let Some(why) = leads_another_shard(&from.node, shard, context) {
                return Err(unfit("/intent", why));
            }
            (from, self.to.clone())
        } else {
            self.old_and_new_outside_clusters(shard, context)?
        };
        let to = self.successor(shard, &from, to, context)?;
        if let Some(why) = lacks_votes(shard, &from, &to, self.method, seen) {
            return Err(unfit("/intent/method", why));
        }
        if let Some(why) = lacks_slots(shard, &from, seen).filter(|_| !self.method.is_forced()) {
            return Err(unfit("/intent", why));
        }
        if let Some(why) =
            SentinelGroup::of(now).and_then(|g| g.how_to_promote_while_all_are_down(&to, seen))
        {
            let unnoticed = single_shard::missed_primary(&to, seen).map(
                |_| ". It runs as a primary already, so Reeve names it only once a Sentinel runs",
            );
            return Err(unfit("/intent", why + unnoticed.unwrap_or_default()));
        }
        let mut warnings = Vec::new();
        let primary_changes =
            [(shard.shard.id, primary_change(&from, to.clone(), self.method, seen))].into();
        let terms = Terms { primary_changes, ..Terms::of(PlanKind::ChangePrimaries) };
        match self.method {
            FailoverMethod::Graceful => {
                if let Some(why) =
                    could_not_follow(&from.node, &to, &shard.shard, &context.now.spec, seen)
                {
                    return Err(unfit("/intent", why));
                }
                warnings.extend(successor_newer(&from, &to, seen));
                warnings.extend(zones_not_survived(shard.shard.id, &to, context));
            }
            FailoverMethod::Force | FailoverMethod::Takeover => {
                if let Some(group) = SentinelGroup::of(now)
                    && let Some(why) = group
                        .why_passed_over(&to, seen)
                        .or_else(|| group.mistakes_for_primary(&to, seen))
                {
                    let how = group.how_to_promote(&to, seen);
                    let why = format!("{to} {why}. If it is to lead all the same, {how}");
                    return Err(unfit("/intent", why));
                }
                if let Some(why) =
                    SentinelGroup::of(now).and_then(|g| g.how_to_prepare_late_failover(&to, seen))
                {
                    return Err(unfit("/intent", why));
                }
                // Other such nodes are left detached, but the old primary has to follow.
                if mistaken_for(&to, seen).contains(&&from.node) {
                    let why = format!(
                        "{} announces the address of {to}, which the Sentinels would tell to follow itself: correct its `replica-announce-ip` or `replica-announce-port` first, or name another replica",
                        from.node
                    );
                    return Err(unfit("/intent", why));
                }
                warnings.extend(successor_contents(&terms, seen));
                let fuller = member_with_more_keys(shard, &to, seen);
                warnings.extend(fuller.or_else(|| replica_further_ahead(shard, &from, &to, seen)));
                warnings.extend(too_few_replicas(shard, &to, seen));
                warnings.extend(foreign_data(shard, &to, seen));
                warnings.extend(announced_by_another(&to, seen));
                warnings.extend(not_fenced(&from, context));
                warnings.extend(none_can_promote(now, &to, seen));
                let stuck = could_not_follow(&from.node, &to, &shard.shard, &now.spec, seen);
                warnings.extend(stuck.map(|why| Warning::new("cannot_follow", why)));
            }
        }
        warnings.extend(silent_sentinels(now, &from.node, seen));
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }

    /// The position in the layout of the requested shard.
    pub fn position(&self, layout: &Layout) -> Result<usize, Refusal> {
        let mut named = Vec::new();
        if let Some(name) = &self.shard {
            named.push(shard_named(name, "/intent/shard", layout).map_err(invalid_field)?);
        }
        for (field, node) in [("/intent/node", &self.node), ("/intent/to", &self.to)] {
            if let Some(node) = node {
                named.push(shard_with(node, field, layout).map_err(invalid_field)?);
            }
        }
        match named.as_slice() {
            [] if layout.shards().len() == 1 => Ok(0),
            [] => Err(invalid(
                "/intent",
                "name the shard: by its id or index (`shard`), or by one of its nodes (`node` or `to`)",
            )),
            [first, others @ ..] if others.iter().all(|other| other == first) => Ok(*first),
            [..] => Err(invalid("/intent", "`shard`, `node` and `to` name different shards")),
        }
    }

    /// The old primary and, where it is already clear, the new one. Outside of clusters no election decides between two
    /// nodes that both take writes, or between replicas that wait for each other, so a person has to name one.
    fn old_and_new_outside_clusters(
        &self,
        shard: &ShardState,
        context: &Context,
    ) -> Result<(Incumbent, Option<Address>), Refusal> {
        let seen = context.seen;
        if self.method == FailoverMethod::Takeover {
            let why = "takeover does without the votes of a cluster's primaries, and this is no cluster: ask for method force";
            return Err(invalid("/intent/method", why));
        }
        // Reeve cannot pause a node outside the topology, which would go on taking writes.
        if let Some(node) = promoted_stranger(&shard.shard.members, seen) {
            let why = format!(
                "the Sentinels have promoted {node}, which takes writes and is no member: ask for accept_drift first, and then for a graceful failover"
            );
            return Err(unfit("/intent", why));
        }
        if let Some(node) = single_shard::locked_primary(&shard.shard, seen)
            && self.to.as_ref().and_then(|to| seen.report(to)).is_some_and(Report::serves)
        {
            let why = format!(
                "the primary {node} refuses Reeve's login, so that it cannot be made to step down: name its login in `credentials.admin`, or stop it if its data does not count"
            );
            return Err(unfit("/intent", why));
        }
        let forced = self.method == FailoverMethod::Force;
        if let Primary::Contested(several) = &shard.primary {
            return match (&self.to, several.as_slice()) {
                (Some(to), [a, b]) if forced && (to == a || to == b) => {
                    let other = if to == a { b } else { a };
                    Ok((incumbent(other, seen), Some(to.clone())))
                }
                _ => {
                    let names: Vec<String> = several.iter().map(ToString::to_string).collect();
                    let how = match several.len() {
                        2 => "ask for method force and name in `to` the one that is to go on",
                        _ => {
                            "a failover decides between two, so first have the others follow the one that is to go on (REPLICAOF)"
                        }
                    };
                    let why = format!(
                        "{} take writes: {how}; what the others took meanwhile is lost",
                        all_of(&names)
                    );
                    Err(unfit("/intent", why))
                }
            };
        }
        let from = known_leader(shard, seen).map_err(|why| unfit("/intent", why))?;
        // Sentinels choose for themselves.
        let decides = forced && !context.now.layout.has_sentinels();
        let waits_for = single_shard::waits_for(&from.node, &shard.shard, seen);
        let Some(other) = waits_for.filter(|_| decides) else { return Ok((from, self.to.clone())) };
        match &self.to {
            None if successor::returned(&shard.shard, seen).as_ref() != Some(&from.node) => {
                Err(unfit(
                    "/intent/to",
                    "all that answer wait for each other, and Reeve cannot see who has the newest data: name in `to` the one that is to go on",
                ))
            }
            Some(to) if *to != from.node => {
                let followed = single_shard::waits_for(to, &shard.shard, seen);
                Ok((followed.map_or(from, |node| incumbent(node, seen)), self.to.clone()))
            }
            // The former primary is promoted again.
            Some(_) | None => Ok((incumbent(other, seen), Some(from.node))),
        }
    }

    /// The replica to promote: the named one, which must be eligible, or the best if none is named.
    fn successor(
        &self,
        shard: &ShardState,
        from: &Incumbent,
        to: Option<Address>,
        context: &Context,
    ) -> Result<Address, Refusal> {
        let (seen, index, from_id) = (context.seen, shard.shard.index, identity(from));
        let Some(to) = to else {
            let (members, spec) = (&shard.shard.members, &context.now.spec);
            let best = best(members, spec, &from.node, &from_id, self.method, seen);
            return best.map_err(|whys| {
                let why = match whys.is_empty() {
                    true => {
                        format!("shard {index} has no replica that could take over: add one first")
                    }
                    false => {
                        format!("no replica of shard {index} can take over: {}", whys.join("; "))
                    }
                };
                unfit("/intent", why)
            });
        };
        // A rival that already accepts writes can continue as the only primary.
        let takes_writes = !context.is_cluster()
            && self.method == FailoverMethod::Force
            && seen.report(&to).is_some_and(|r| r.role == Role::Primary && !r.loading);
        // Sentinels promote only replicas, and becoming a replica would cost this node its data.
        if takes_writes
            && to != from.node
            && shard.why == Why::NamedBySentinels
            && let Some(group) = SentinelGroup::of(context.now)
        {
            let remove = group.how_to_unwatch(seen);
            let why = format!(
                "{to} takes writes beside {}, which the Sentinels name, and would lose its data before they promote it. To keep it, send {remove}, have the other nodes follow {to} (REPLICAOF), and ask for repair",
                from.node
            );
            return Err(unfit("/intent/to", why));
        }
        let why = if to == from.node && seen.report(&to).is_some_and(|r| r.role == Role::Replica) {
            Some(format!(
                "was the primary of shard {index}, and runs as a replica now: follow the finding `no_primary`"
            ))
        } else if to == from.node {
            Some(format!("is the primary of shard {index} already"))
        } else {
            why_cannot_take_over(&to, &from.node, &from_id, self.method, seen)
                .filter(|_| !takes_writes)
        };
        why.map_or(Ok(to.clone()), |why| Err(unfit("/intent/to", format!("{to} {why}"))))
    }
}
