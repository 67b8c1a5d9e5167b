//! Membership changes: their terms, refusals and warnings.
//!
//! Adding or removing a replica, shard or Sentinel, and replacing a node, all come down to a spec
//! and shards with different members, plus terms that say which nodes leave and which take over.

use std::collections::{BTreeMap, BTreeSet};

use super::layouts::{Row, layout_of, reshaped};
use super::node_fitness::{lacks_for, listed_twice, newest, remains, replication_login, unusable};
use super::operation::{
    Amendment, Context, NodeChoice, invalid_field, nodes_unfit, refuse, refuse_invalid_spec,
    refuse_new_faults, shard_with,
};
use super::sentinels;
use super::successor;
use crate::model::spec::UNKNOWN_ZONE;
use crate::model::spec::settings::{MIN_REPLICAS, least_replicas};
use crate::model::text::{count, list};
use crate::model::{
    Address, ClusterNodeId, FieldError, Layout, Leaver, Mode, NodeSpec, Refusal, Shard, Spec,
    Terms, Topology, Warning,
};
use crate::observed::cluster::is_idle;
use crate::observed::replicas::data_formats::cannot_load;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, Report, ShardState};
use crate::observed::{cluster, topology_state};

const RESTORE_BY_ADOPTION: &str = "holds keys, which may be this cluster's: do not empty it. To restore a whole cluster, keep a copy of the spec, delete the topology, which changes no node, and adopt one restored node of each shard as seeds";

/// The request fields that errors point to: one per joining node, and one for everything else.
pub struct FieldNames<'a> {
    pub newcomer: &'a dyn Fn(&Address) -> String,
    pub rest: &'a str,
}

/// Amends the topology to these shards, whose nodes `spec` lists; or refuses with all reasons.
pub fn change_members(
    context: &Context,
    spec: Spec,
    rows: Vec<Row>,
    fields: &FieldNames,
) -> Result<Amendment, Refusal> {
    let spec = reshaped(spec, &rows);
    refuse_invalid_spec(&spec)?;
    refuse_new_faults(&spec, &context.now.spec)?;
    let (mut terms, errors) = terms(context, &spec, &rows, fields);
    refuse(errors, nodes_unfit)?;
    let mut warnings = redundancy_warnings(context.now, &spec, &rows);
    warnings.extend(sentinels::unwise(Some(&context.now.spec), &spec));
    refuse_if_strict(&spec, &warnings, fields.rest)?;
    let layout = layout_of(&spec, rows, fields.rest).map_err(invalid_field)?;
    // Several dead nodes can be replaced one plan at a time.
    terms.apart = dead_that_stay(&spec, &layout, context.now, context.seen);
    warnings.extend(terms.apart.iter().map(|node| left_apart(node, &context.now.layout)));
    warnings.extend(what_is_left_behind(context, &spec, &terms));
    Ok(Amendment { spec: Some(spec), layout, terms, warnings })
}

/// The terms for reaching these shards and the spec's Sentinels, and all reasons to refuse.
#[must_use]
pub fn terms(
    context: &Context,
    spec: &Spec,
    rows: &[Row],
    fields: &FieldNames,
) -> (Terms, Vec<FieldError>) {
    let Context { now, seen, .. } = *context;
    let (mut terms, mut errors) = departures(context, rows, spec, fields.rest);
    terms.unwatch = sentinels::leaving(&now.spec, spec);
    terms.watched_as = sentinels::watched_as(&now.spec, spec);
    terms.leavers.extend(leaving_spares(context, spec));
    let members = now.layout.members();
    let listed = members.iter().copied().chain(rows.iter().flat_map(|(s, _)| &s.members)).collect();
    for (shard, _) in rows {
        let before = context.shards.iter().find(|s| s.shard.id == shard.id);
        let sources: Vec<Address> = match before {
            Some(before) => {
                successor::leader(before, seen).map(|from| from.node).into_iter().collect()
            }
            // A new shard gets slots from all others, and its first member becomes its primary.
            None => {
                let first = shard.members.first();
                terms.first_primaries.extend(first.map(|first| (shard.id, first.clone())));
                newest(members.iter().copied(), seen).into_iter().chain(first).cloned().collect()
            }
        };
        let refuses = before.and_then(|before| would_refuse_writes(before, shard, spec, seen));
        errors.extend(refuses.map(|why| FieldError::new(fields.rest, why)));
        for node in shard.members.iter().filter(|m| !members.contains(m)) {
            terms.joining.insert(node.clone());
            let field = (fields.newcomer)(node);
            let begins_anew = terms.primaries.get(&shard.id) == Some(node);
            let lost = before.filter(|_| begins_anew);
            let whys = unsuitable(node, &sources, &listed, lost, context);
            errors.extend(whys.into_iter().map(|why| FieldError::new(field.clone(), why)));
        }
    }
    errors.extend(sentinels::unfit(Some(&now.spec), spec, fields.newcomer, seen));
    errors.extend(
        sentinels::would_lack_votes(&now.spec, spec, seen)
            .map(|why| FieldError::new(fields.rest, why)),
    );
    errors.extend(listed_twice(spec.nodes(), seen));
    errors.extend(replication_login(spec, seen));
    (terms, errors)
}

/// Terms that name the leavers and the successors of leaving primaries, given the shards `after`
/// the change; and all reasons to refuse.
#[must_use]
pub fn departures(
    context: &Context,
    after: &[Row],
    spec: &Spec,
    field: &str,
) -> (Terms, Vec<FieldError>) {
    let (mut terms, mut errors) = (Terms::default(), Vec::new());
    let stay: BTreeSet<&Address> = after.iter().flat_map(|(shard, _)| &shard.members).collect();
    let is_all_lost = replaces_whole_cluster(context, &stay);
    for before in &context.shards {
        let shard = &before.shard;
        let after = after.iter().find(|(s, _)| s.id == shard.id).map(|(s, _)| s);
        let alone = after.is_some_and(|after| after.members.len() == 1);
        let unreplicated_shard = (alone && shard.members.len() > 1).then_some(shard.index);
        for node in shard.members.iter().filter(|m| !stay.contains(m)) {
            match identity_of_leaver(node, &stay, context) {
                Ok(Some(identity)) => {
                    // Removing a dead replica loses no redundancy.
                    let unreplicated_shard = unreplicated_shard
                        .filter(|_| !cluster::has_failed(&identity, context.seen));
                    let removed_shard = after.is_none().then_some(shard.index);
                    let leaver =
                        Leaver { shard: shard.id, identity, unreplicated_shard, removed_shard };
                    terms.leavers.insert(node.clone(), leaver);
                }
                Ok(None) if context.seen.report(node).is_none() => {
                    terms.absent_leavers.insert(node.clone());
                }
                Ok(None) => {}
                Err(why) => errors.push(FieldError::new(field, why)),
            }
        }
        if after.is_none() {
            let lost = last_libraries(before, &stay, context.seen);
            errors.extend(lost.map(|why| FieldError::new(field, why)));
        }
        // If the whole shard is lost, its first new member becomes primary, empty or from a backup.
        let is_replaced = |after: &Shard| {
            !after.members.iter().any(|m| shard.members.contains(m))
                && context.is_cluster()
                && cluster::is_lost(shard, context.seen)
        };
        let new = after.filter(|after| is_all_lost || is_replaced(after));
        if let Some(first) = new.and_then(|after| after.members.first()) {
            terms.primaries.insert(shard.id, first.clone());
            continue;
        }
        match successor::of_leaver(before, after, spec, context.seen) {
            Ok(change) => terms.primary_changes.extend(change.map(|change| (shard.id, change))),
            Err(why) => errors.push(FieldError::new(field, why)),
        }
    }
    (terms, errors)
}

/// Whether no node of the cluster is left that could confirm a loss. Blank nodes may have got some of its addresses.
fn is_cluster_gone(context: &Context) -> bool {
    let (members, seen) = (context.now.layout.members(), context.seen);
    let is_mute = |node: &&Address| seen.sighting(node).is_mute();
    let is_blank = |node: &&Address| seen.report(node).is_some_and(Report::is_blank);
    context.is_cluster()
        && members.iter().any(is_mute)
        && members.iter().all(|node| is_mute(node) || is_blank(node))
}

/// Whether the cluster is gone, and none of its silent members is among those that `stay`.
fn replaces_whole_cluster(context: &Context, stay: &BTreeSet<&Address>) -> bool {
    let members = context.now.layout.members();
    is_cluster_gone(context)
        && members.intersection(stay).all(|node| context.seen.report(node).is_some())
}

/// Objects to removing a shard whose primary has a function library that no remaining node has. Libraries do not move
/// with slots, and the nodes that leave are emptied. Other code under the same name only gets a warning.
fn last_libraries(
    shard: &ShardState,
    stay: &BTreeSet<&Address>,
    seen: &Observation,
) -> Option<String> {
    let primary = shard.primary.settled()?;
    let own = seen.report(primary)?.libraries()?;
    let others: Vec<_> = stay.iter().filter_map(|node| seen.report(node)?.libraries()).collect();
    let is_last = |name: &&String| others.iter().all(|all| !all.contains_key(*name));
    let last: Vec<&String> = own.keys().filter(is_last).collect();
    (!last.is_empty()).then(|| {
        format!(
            "only shard {} has these function libraries, which would be lost with it: {}. Load them on the other primaries (FUNCTION LIST WITHCODE, FUNCTION LOAD), or delete them on {primary} (FUNCTION DELETE)",
            shard.shard.index,
            list(&last)
        )
    })
}

/// Cluster spares that the new spec drops and that the members still know.
fn leaving_spares(context: &Context, spec: &Spec) -> BTreeMap<Address, Leaver> {
    let Context { now, seen, .. } = *context;
    let views = || now.layout.members().into_iter().filter_map(|member| seen.view(member));
    let listed = |node: &Address| spec.nodes().iter().any(|n| n.address == *node);
    let spares = now.spares().into_iter().filter(|node| context.is_cluster() && !listed(node));
    let leaver = |node: &Address| {
        let identity = cluster::identity_at(node, seen)?.clone();
        let leaver = Leaver::of_no_shard(now.id, identity);
        let is_known = views().any(|view| view.peers.contains_key(&leaver.identity));
        is_known.then(|| (node.clone(), leaver))
    };
    spares.filter_map(leaver).collect()
}

/// The identity of a leaving member; `None` if there is nothing left to remove.
fn identity_of_leaver(
    node: &Address,
    stay: &BTreeSet<&Address>,
    context: &Context,
) -> Result<Option<ClusterNodeId>, String> {
    let report = context.seen.report(node);
    if report.is_some_and(Report::is_blank) {
        return Ok(None);
    }
    if !context.is_cluster() {
        // The other nodes keep no record of a dead one, so there is nothing to remove.
        return Ok(report.map(Report::identity));
    }
    // The remaining members show whether it is still in the cluster, unless all are new and have no
    // peers yet.
    let views = stay.iter().filter_map(|member| context.seen.view(member));
    let mut views = views.filter(|view| view.peers.len() > 1).peekable();
    let all_are_new = views.peek().is_none();
    let id = cluster::listed_identity(node, context.seen);
    // One that is dead may have been forgotten by hand.
    let is_lost =
        |shard: &Shard| shard.members.contains(node) && cluster::is_lost(shard, context.seen);
    let is_dead = topology_state::dead_members(&context.now.layout, context.seen).contains(node)
        || context.shards.iter().any(|state| is_lost(&state.shard));
    match id.filter(|id| all_are_new || is_dead || views.any(|view| view.peers.contains_key(*id))) {
        Some(id) => Ok(Some(id.clone())),
        None => Err(format!(
            "none of the members that stay knows who {node} is in the cluster: bring it back, or accept what is seen (accept_drift)"
        )),
    }
}

/// How many replicas a primary will need to accept writes, once it has the spec's settings.
pub(super) fn demanded_replicas(
    primary: Option<&Address>,
    spec: &Spec,
    seen: &Observation,
) -> Option<usize> {
    let mut layers = vec![spec.settings()];
    layers.extend(primary.and_then(|node| seen.report(node)).map(|report| &report.settings));
    least_replicas(&layers).map(|least| least as usize)
}

/// The reason to refuse if a shard would fall below its primary's `min-replicas-to-write`.
pub fn would_refuse_writes(
    before: &ShardState,
    after: &Shard,
    spec: &Spec,
    seen: &Observation,
) -> Option<String> {
    let demanded = demanded_replicas(before.primary.settled(), spec, seen)?;
    let replicas = |shard: &Shard| {
        let answering = shard.members.iter().filter(|node| seen.report(node).is_some());
        answering.count().saturating_sub(1)
    };
    let (now, left) = (replicas(&before.shard), replicas(after));
    (left < demanded && demanded <= now).then(|| {
        let index = after.index;
        format!(
            "shard {index} would take no writes any more: its primary demands {demanded} replicas ({MIN_REPLICAS}), and {left} would be left; lower that first, with {{\"kind\": \"apply_settings\", \"settings\": {{\"{MIN_REPLICAS}\": \"{left}\"}}}}"
        )
    })
}

/// Why a node cannot join a shard that gets its data from `sources`. `lost` is set if the node is
/// to be primary of a shard that has lost all its members.
pub(super) fn unsuitable(
    node: &Address,
    sources: &[Address],
    listed: &BTreeSet<&Address>,
    lost: Option<&ShardState>,
    context: &Context,
) -> Vec<String> {
    let seen = context.seen;
    let process = |node: &Address| seen.report(node).map(|report| &report.run_id);
    let is_same = |member: &&Address| *member != node && process(member) == process(node);
    if let Some(member) = process(node).and(context.now.layout.members().into_iter().find(is_same))
    {
        return vec![format!(
            "{node} is the same server as the member {member}: do not empty it, and go on naming it {member}"
        )];
    }
    // A node that already replicates from the source, or idles in its cluster, need not be blank.
    let is_there = |source: &Address| seen.follows(node, source) || is_idle(node, source, seen);
    let mut whys = vec![];
    if !sources.first().is_some_and(is_there) {
        whys = unusable(node, listed, context.now.spec.mode(), seen);
        if whys.is_empty() {
            let has_keys = seen.report(node).is_some_and(|report| report.keys > 0);
            let why = match lost.filter(|_| has_keys) {
                Some(lost) => {
                    let slots = cluster::wanted_or_owned(&lost.shard, &lost.slots, seen);
                    cluster::unfit_backup(node, &slots, seen)
                }
                None => may_have_moved(node, context)
                    .or_else(|| copies_through_replica(node, sources.first()?, seen))
                    .or_else(|| remains(node, seen)),
            };
            // Placement does not know which shard a backup is of.
            let is_backup = has_keys && is_cluster_gone(context);
            whys.extend(
                why.map(|why| if is_backup { RESTORE_BY_ADOPTION.to_owned() } else { why }),
            );
        }
    }
    let whys = whys.into_iter().map(|why| format!("{node} {why}"));
    let unread = sources.iter().filter_map(|source| cannot_load(node, source, seen));
    let unread = unread.map(|why| format!("{why}: use the same version or a newer one"));
    let lacking = sources.iter().flat_map(|source| lacks_for(node, source, seen));
    whys.chain(unread).chain(lacking).collect()
}

/// Advice for a new node that replicates from a replica of `source`, as its `guard.conf` may make it do.
fn copies_through_replica(node: &Address, source: &Address, seen: &Observation) -> Option<String> {
    let report = seen.report(node).filter(|report| !report.cluster_enabled)?;
    let through =
        report.replication.primary.as_ref().filter(|other| seen.follows(other, source))?;
    Some(format!(
        "replicates this shard through {through} already: send it REPLICAOF {} {}, and ask again",
        source.host(),
        source.port()
    ))
}

/// Advice for a new node that holds keys while the deployment has no primary. It may be that
/// primary at a new address, so the advice must not be to empty it. In a cluster its node id
/// settles the question.
fn may_have_moved(node: &Address, context: &Context) -> Option<String> {
    let keys = context.seen.report(node)?.keys;
    let is_led = context.shards.iter().any(|shard| shard.primary.settled().is_some());
    (keys > 0 && !is_led && !context.is_cluster()).then(|| {
        format!(
            "holds {keys}, which may be this deployment's: do not empty it. If nodes run at new addresses, have the others follow the one with the newest data (REPLICAOF), and send the spec with the new addresses (PUT) once they have synced from it; or delete the topology, which changes no node, and adopt it anew",
            keys = count(keys, "key")
        )
    })
}

/// Warns of changed shards that end up without a replica, in one zone or on one host.
fn redundancy_warnings(now: &Topology, spec: &Spec, rows: &[Row]) -> Vec<Warning> {
    let places: BTreeMap<&Address, &NodeSpec> =
        spec.nodes().iter().map(|n| (&n.address, n)).collect();
    let before = now.layout.shards();
    let mut warnings = Vec::new();
    let mut warn = |code: &str, message: String| {
        warnings.push(Warning::new(code, message));
    };
    for (shard, _) in rows {
        let (index, members) = (shard.index, &shard.members);
        let old = before.iter().find(|(old, _)| old.id == shard.id).map(|(old, _)| &old.members);
        if old == Some(members) {
            continue;
        }
        if members.len() == 1 {
            if old.is_none_or(|old| old.len() > 1) {
                warn("no_replica", format!("shard {index} has no replica then"));
            }
            continue;
        }
        let places = || members.iter().filter_map(|m| places.get(m));
        let zones: BTreeSet<&str> = places().map(|n| n.zone.as_str()).collect();
        let machines: BTreeSet<&str> = places().map(|n| n.machine()).collect();
        for (code, place, domains) in [
            ("shard_in_one_zone", "in one zone", zones),
            ("shard_on_one_host", "on one host", machines),
        ] {
            if domains.len() == 1 {
                let lost = match domains.contains(UNKNOWN_ZONE) {
                    true => "unless you name their zones, Reeve has to assume that",
                    false => "the shard is lost with it",
                };
                warn(code, format!("all members of shard {index} are {place}: {lost}"));
            }
        }
    }
    warnings
}

/// Turns warnings into a refusal if placement is strict.
pub fn refuse_if_strict(spec: &Spec, warnings: &[Warning], field: &str) -> Result<(), Refusal> {
    let told = warnings.iter().filter(|_| spec.placement().strict);
    let told = told.map(|w| FieldError::new(field, w.message.clone()));
    refuse(told.collect(), Refusal::Placement)
}

/// The dead nodes of a new layout. Only a primary shows which replicas are dead, and the present one
/// may be missing from that layout.
#[must_use]
pub fn dead_that_stay(
    spec: &Spec,
    layout: &Layout,
    now: &Topology,
    seen: &Observation,
) -> BTreeSet<Address> {
    let members = layout.members();
    let mut dead = topology_state::dead_members(&now.layout, seen);
    dead.retain(|node| members.contains(node));
    dead.extend(dead_nodes(spec, layout, seen));
    dead
}

/// Warns that a dead node remains in the topology.
#[must_use]
pub fn left_apart(node: &Address, layout: &Layout) -> Warning {
    let next = match layout.sentinels().contains(node) {
        true => {
            "take it out (remove_sentinel) once another Sentinel is there (add_sentinel); if most are dead, replace them all in one new spec (PUT)"
        }
        false => "replace it (replace_node) or take it out (remove_replica)",
    };
    Warning::new("left_apart", format!("{node} is dead and left as it is: next, {next}"))
}

/// Warns that a leaver was unreachable at the end of the plan.
#[must_use]
pub fn unreached(node: &Address) -> Warning {
    Warning::new(
        "leaver_unreached",
        format!(
            "{node} did not answer at the end: it was taken out without having been made blank, and stays out; if it comes back, the finding `returned_node` says what to do"
        ),
    )
}

/// Warns of a Sentinel that was to stop watching, and is silent at the end of the plan.
#[must_use]
pub fn unreached_sentinel(sentinel: &Address) -> Warning {
    let message = format!(
        "the Sentinel {sentinel} did not answer at the end, and may still watch and reconfigure these nodes: if it comes back, send it SENTINEL REMOVE with the master_name"
    );
    Warning::new("leaver_unreached", message)
}

/// Warns of the clients and files that depend on nodes, Sentinels or a name that the `new` spec lacks.
#[must_use]
pub fn what_is_left_behind(context: &Context, new: &Spec, terms: &Terms) -> Vec<Warning> {
    let Context { now, seen, .. } = *context;
    let mut warnings: Vec<_> = clients_of_leavers(now, terms).collect();

    warnings.extend(terms.absent_leavers.iter().filter_map(|node| goes_on_copying(node, seen)));
    if is_cluster_gone(context) && !terms.primaries.is_empty() {
        warnings.extend(untold_members(context, new));
    }
    warnings.extend(sentinels::clients_of_sentinels(&now.spec, new, seen));
    warnings.extend(sentinels::scripts_left_out(&now.spec, new, seen));
    let [before, after] = [&now.spec, new].map(|spec| spec.master_name().unwrap_or(&now.name));
    if before != after {
        let message = format!(
            "the name for discovery becomes `{after}`, so clients that ask for `{before}` find no primary: set `master_name` to keep it"
        );
        warnings.push(Warning::new("master_name_changes", message));
    }
    warnings
}

/// Warns of the silent members that a cluster is formed without. They are named, since in a revert the older nodes are
/// those that stay.
fn untold_members(context: &Context, new: &Spec) -> Option<Warning> {
    let mut untold = context.now.layout.members();
    untold.retain(|node| {
        context.seen.report(node).is_none() && new.nodes().iter().all(|kept| kept.address != **node)
    });
    let names: Vec<String> = untold.iter().map(ToString::to_string).collect();
    let message = format!(
        "the nodes that leave do not answer, and are not told of this: {}. If they are only cut off or start again, they run as a second cluster that takes writes: make sure that they stay down",
        list(&names)
    );
    (!names.is_empty()).then(|| Warning::new("old_cluster_remains", message))
}

/// Warns of a replica that is removed like a dead one, although it is connected to its primary.
fn goes_on_copying(node: &Address, seen: &Observation) -> Option<Warning> {
    let lists = |report: &Report| report.replication.replicas.iter().any(|r| r.address == *node);
    let (primary, _) = seen.reports().find(|(_, report)| lists(report))?;
    let message = format!(
        "Reeve cannot read {node}, but it is still connected to {primary}: it is not emptied, and may go on replicating all data until you stop it"
    );
    Some(Warning::new("leaver_unreached", message))
}

/// Warns that clients may keep using removed nodes. Only for mode `replication`, where clients
/// use address lists; Sentinels and clusters redirect them.
fn clients_of_leavers<'a>(
    now: &Topology,
    terms: &'a Terms,
) -> impl Iterator<Item = Warning> + use<'a> {
    let listed = now.spec.mode() == Mode::Replication;
    let told = |node: &Address| {
        Warning::new(
            "clients_of_leaver",
            format!(
                "{node} ends as a blank server that refuses writes, and has no keys for whoever still reads there: have clients ask GET …/endpoints, or take it out of their lists first"
            ),
        )
    };
    terms.leavers.keys().filter(move |_| listed).map(told)
}

/// The node that a request chooses to become a member.
pub fn chosen(choice: &NodeChoice, field: &str, now: &Topology) -> Result<NodeSpec, FieldError> {
    let address = choice.address();
    if let Ok(i) = shard_with(address, field, &now.layout) {
        let index = now.layout.shards()[i].0.index;
        let why = format!(
            "{address} is a member of shard {index} already: name another node, or free this one with remove_replica first"
        );
        return Err(FieldError::new(field, why));
    }
    let named = now.spec.nodes().iter().find(|n| n.address == *address);
    match (choice, named) {
        (NodeChoice::New(node), _) | (NodeChoice::Spare(_), Some(node)) => Ok(node.clone()),
        (NodeChoice::Spare(_), None) => {
            let why = format!(
                "{address} is no spare node of this topology, so it needs a zone: {{\"address\": \"{address}\", \"zone\": \"…\"}}"
            );
            Err(FieldError::new(field, why))
        }
    }
}

/// The spec with this node added, replacing any entry for the same address.
#[must_use]
pub fn with_node(spec: Spec, node: &NodeSpec) -> Spec {
    let others = spec.nodes().iter().filter(|n| n.address != node.address);
    let nodes = others.chain([node]).cloned().collect();
    with_nodes(spec, nodes)
}

#[must_use]
pub fn without_node(spec: Spec, node: &Address) -> Spec {
    let nodes = spec.nodes().iter().filter(|n| n.address != *node).cloned().collect();
    with_nodes(spec, nodes)
}

fn with_nodes(spec: Spec, nodes: Vec<NodeSpec>) -> Spec {
    let replicas = spec.single_shard_replicas().unwrap_or(0);
    spec.with_nodes(nodes, replicas)
}
