//! Restart nodes one at a time while the deployment keeps serving: Sentinels, replicas, and each
//! primary after it has handed over.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::would_refuse_writes;
use super::operation::{Amendment, Context, Operation, invalid, nodes_unfit, refuse};
use super::successor::{identity, incumbent, why_no_hand_over};
use crate::model::PlanKind;
use crate::model::{
    Address, EventType, FailoverMethod, FieldError, Layout, Refusal, RestartMethod, Restarts,
    Shard, Spec, Terms, Topology, Warning,
};
use crate::observed::replicas::divergence::skipped_writes;
use crate::observed::sentinels::known_voters;
use crate::observed::successors::choice::why_cannot_take_over;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, ShardState};
use crate::steps::restart_node::{has_only_aof, would_be_emptied, would_lose_only_copy};

const NODES: &str = "/intent/nodes";

/// Have nodes started again, one at a time and only while all others are well: Sentinels, replicas, and each primary
/// after another node has taken over from it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "how": "wait_for_operator" }))]
pub struct RollingRestartIntent {
    /// Only these, Sentinels among them; all when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>, min_items = 1, max_items = 1000, example = json!(["10.0.0.1:6379"]))]
    pub nodes: Option<BTreeSet<Address>>,
    /// Who starts them, since Reeve does not. `shutdown`: something does it by itself when the process has ended, as
    /// systemd does. `hook`: your own job, which gets `node.restart_due` by a webhook. `wait_for_operator`: a person;
    /// the plan says whose turn it is.
    #[schema(value_type = String, example = "shutdown")]
    pub how: RestartMethod,
}

impl Operation for RollingRestartIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if now.layout == Layout::Gone {
            let why = "the topology is dissolved and has no nodes to restart";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        let Some(named) = &self.nodes else { return Ok(()) };
        if named.is_empty() {
            return Err(invalid(NODES, "name at least one node, or leave this out for all"));
        }
        let all = everybody(now);
        let strange = named.iter().filter(|node| !all.contains(node));
        let error = |node: &Address| {
            let why = format!("{node} is neither a member nor a Sentinel: `layout` lists those");
            FieldError::new(NODES, why)
        };
        refuse(strange.map(error).collect(), Refusal::Invalid)
    }

    fn required_webhook_event(&self) -> Option<EventType> {
        (self.how == RestartMethod::Hook).then_some(EventType::NodeRestartDue)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        self.refuse_impossible(now)?;
        let dead = dead_nodes(&now.spec, &now.layout, context.seen);
        let named = self.nodes.clone();
        let nodes = named.unwrap_or_else(|| everybody(now).difference(&dead).cloned().collect());
        let (restarts, warnings) = restarts(&nodes, self.how, &dead, context)?;
        let terms = Terms::of(PlanKind::Restart(restarts));
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }
}

/// The members and the Sentinels.
#[must_use]
pub fn everybody(now: &Topology) -> BTreeSet<Address> {
    now.layout.members().into_iter().chain(now.layout.sentinels()).cloned().collect()
}

/// The terms for restarting these nodes, or all reasons to refuse.
pub fn restarts(
    nodes: &BTreeSet<Address>,
    how: RestartMethod,
    dead: &BTreeSet<Address>,
    context: &Context,
) -> Result<(Restarts, Vec<Warning>), Refusal> {
    let seen = context.seen;
    let (mut processes, mut errors, mut warnings) = (BTreeMap::new(), vec![], vec![]);
    for node in nodes {
        let Some(report) = seen.report(node) else {
            errors.push(format!("{node} does not answer: bring it back first, or leave it out"));
            continue;
        };
        errors.extend(would_lose_only_copy(node, seen));
        errors.extend(skipped_writes(report).map(|why| {
            format!("{node} {why}. A restart would hide that: follow its finding `unfit_replica` first. If it has had a full sync since, or restarts without data files, send it CONFIG RESETSTAT and ask again")
        }));
        processes.insert(node.clone(), report.run_id.clone());
        let has_users = report.user_names.as_ref().is_some_and(|names| names.len() > 1);
        if report.has_config_file == Some(false) && has_users && context.now.spec.users().is_empty()
        {
            let message = format!(
                "{node} runs without a config file: ACL users that are neither in its command line nor in an `aclfile` are gone after the restart"
            );
            warnings.push(Warning::new("not_persisted", message));
        }
        if report.forgets_its_role() {
            let why = format!(
                "{node} runs without a config file that could keep its role, and would come back as a second primary"
            );
            match how {
                RestartMethod::Shutdown => errors.push(format!(
                    "{why}: start it with a file (redis-server /path/redis.conf), or restart it yourself with `replicaof` (how: wait_for_operator)"
                )),
                RestartMethod::Hook | RestartMethod::WaitForOperator => {
                    let message = format!("{why}: start it with `replicaof`");
                    warnings.push(Warning::new("role_not_persisted", message));
                }
            }
        }
    }
    for shard in &context.shards {
        warnings.extend(drained_successor(shard, nodes, dead, context.now));
        match of_shard(shard, nodes, dead, context) {
            Ok(warning) => warnings.extend(warning),
            Err(why) => errors.push(why),
        }
    }
    errors.extend(too_few_sentinels(nodes, dead, context.now, context.seen));
    let errors: Vec<_> = errors.into_iter().map(|why| FieldError::new("/intent", why)).collect();
    refuse(errors, nodes_unfit)?;
    Ok((Restarts { how, nodes: processes, to: None, settings: BTreeMap::new() }, warnings))
}

/// Warns if only drained nodes can take over from a primary that restarts.
fn drained_successor(
    state: &ShardState,
    nodes: &BTreeSet<Address>,
    dead: &BTreeSet<Address>,
    now: &Topology,
) -> Option<Warning> {
    let primary = state.agreed_primary().filter(|primary| nodes.contains(primary))?;
    let others = || state.shard.members.iter().filter(|m| *m != primary && !dead.contains(m));
    let are_drained = others().next().is_some() && others().all(|m| now.spec.drained().contains(m));
    let message =
        format!("a drained node takes over from {primary}: drain it again before you stop it");
    are_drained.then(|| Warning::new("successor_drained", message))
}

/// Why no Sentinel can be spared: another one is dead, and the rest could not fail over.
fn too_few_sentinels(
    nodes: &BTreeSet<Address>,
    dead: &BTreeSet<Address>,
    now: &Topology,
    seen: &Observation,
) -> Option<String> {
    let Spec::Sentinel(spec) = &now.spec else { return None };
    let all = now.layout.sentinels();
    let (gone, living): (Vec<_>, Vec<_>) = all.iter().partition(|one| dead.contains(*one));
    let (gone, due) = (gone.first()?, living.iter().find(|one| nodes.contains(**one))?);
    (living.len() <= spec.votes_needed(known_voters(all, seen))).then(|| {
        format!("{gone} is dead, so the Sentinels could not fail over while {due} restarts: bring the dead one back or replace it first")
    })
}

/// Checks the restarts for one shard: whether a replica can take over from its primary, and what
/// redundancy it lacks meanwhile.
fn of_shard(
    state: &ShardState,
    nodes: &BTreeSet<Address>,
    dead: &BTreeSet<Address>,
    context: &Context,
) -> Result<Option<Warning>, String> {
    let (shard, seen, index) = (&state.shard, context.seen, state.shard.index);
    let Some(primary) = state.agreed_primary() else { return Ok(None) };
    let Some(report) = seen.report(primary).filter(|report| report.serves()) else {
        return Ok(None);
    };
    let others: Vec<&Address> =
        shard.members.iter().filter(|node| *node != primary && !dead.contains(*node)).collect();
    if nodes.contains(primary) && others.is_empty() {
        return match (would_be_emptied(report), report.has_config_file) {
            (true, _) => Err(format!(
                "{primary} is all that shard {index} has, keeps nothing on disk, and would come back without its keys: add a replica first, or turn on its append-only file (apply_settings)"
            )),
            (false, Some(false)) if has_only_aof(report) => Err(format!(
                "{primary} is all that shard {index} has, runs without a config file, and may not read its append-only file when it is started again: add a replica first, or have it write snapshots as well (apply_settings with \"save\": \"3600 1\")"
            )),
            (false, _)
                if report.keys > 0
                    && !report.persistence.aof_enabled
                    && !report.persistence.last_bgsave_ok =>
            {
                Err(format!(
                    "{primary} is all that shard {index} has, and its last snapshot failed, so it would come back with older keys: follow its finding `failed_persistence`, or add a replica first"
                ))
            }
            (false, _) => Ok(None),
        };
    }
    let touched = shard.members.iter().any(|member| nodes.contains(member));
    if touched && let Some(replica) = others.first() {
        let members = shard.members.iter().filter(|node| node != replica).cloned().collect();
        let meanwhile = Shard { members, ..shard.clone() };
        if let Some(why) = would_refuse_writes(state, &meanwhile, &context.now.spec, seen) {
            return Err(format!("while a node is started again, {why}"));
        }
    }
    if nodes.contains(primary) {
        let (from, method) = (incumbent(primary, seen), FailoverMethod::Graceful);
        let lacks = |to: &Address| {
            why_cannot_take_over(to, primary, &identity(&from), method, seen)
                .map(|why| format!("{to} {why}"))
                .or_else(|| why_no_hand_over(state, &from, to, &context.now.spec, seen))
        };
        let lacking: Vec<Option<String>> = others.iter().map(|to| lacks(to)).collect();
        if lacking.iter().all(Option::is_some) {
            let whys: Vec<String> = lacking.into_iter().flatten().collect();
            return Err(format!(
                "nobody can take over from {primary}, the primary of shard {index}: {}",
                whys.join("; ")
            ));
        }
    }
    Ok((touched && others.len() == 1).then(|| {
        let message = format!(
            "while a node of shard {index} is started again, the shard has one node: nobody takes over if that fails"
        );
        Warning::new("no_replica_meanwhile", message)
    }))
}
