//! The warnings that a plan of any kind can get. Those of one kind alone are with its operation.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::spec::settings::{MIN_REPLICAS, READ_ONLY};
use crate::model::text::{count, list};
use crate::model::{Address, Layout, PrimaryChange, Shard, SlotSet, Terms, Topology, Warning};
use crate::observed::cluster::functions::missing_from;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::replicas::candidates::{barring_setting, takes_own_writes};
use crate::observed::replicas::clocks::shifts_expiry;
use crate::observed::replicas::data_formats::cannot_take_keys;
use crate::observed::replicas::divergence::{lacks_keys, skipped_writes};
use crate::observed::replicas::new_links::locked_out;
use crate::observed::replicas::shortcomings::{
    Coming, ITS_PRIMARY, could_not_hold, demands_fewer_replicas, differences, persists_less,
    refuses_replicas,
};
use crate::observed::single_shard::is_emptied;
use crate::observed::topology_state::dead_members;
use crate::observed::{MarkKind, Observation, Report};
use crate::operations::sentinels::{foreign_sentinels, leavers_stay_listed};
use crate::planner::ForecastStep;
use crate::planner::eased_limits::eased_limits;
use crate::steps::Step;
use crate::steps::leave::Leave;
use crate::steps::switch_over::SwitchOver;

/// All warnings about a plan with these terms and steps. `wanted` is the topology that it leads to.
pub(super) fn of_plan(
    wanted: &Topology,
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Vec<Warning> {
    let mut warnings = Vec::new();
    warnings.extend(foreign_sentinels(wanted, terms, seen));
    warnings.extend(leavers_stay_listed(wanted, terms, seen));
    warnings.extend(harmful_settings(steps, terms, seen));
    warnings.extend(refused_replication_login(steps, terms, seen));
    warnings.extend(locked_out_replicas(wanted, terms, steps, seen));
    warnings.extend(hidden_replication_login(wanted, steps, seen));
    // A plan that only changes primaries applies neither settings nor users.
    let mut coming = wanted.spec.settings().clone();
    coming.retain(|_, _| !terms.kind.only_changes_primaries());
    for (name, eased) in eased_limits(wanted, terms, seen) {
        warnings.extend(coming.remove(&name).map(|_| Warning::new("limit_spared", eased.why)));
    }
    let coming = Coming {
        settings: coming,
        users: (!terms.kind.only_changes_primaries()).then_some(terms.users),
    };
    warnings.extend(unlike_successors(&coming, terms, seen));
    warnings.extend(drained_successors(wanted, terms));
    warnings.extend(unlike_targets(&coming, steps, seen));
    warnings.extend(joins_during_rotation(wanted, terms, seen));
    warnings.extend(only_dead_replicas(wanted, terms, seen));
    warnings.extend(only_barred_replicas(&coming, wanted, terms, seen));
    warnings.extend(unfit_newcomers(&coming, steps, terms, seen));
    warnings.extend(slots_for_emptied(steps, seen));
    warnings.extend(super::old_keys::warning(steps, seen));
    warnings.extend(forgotten_sources(steps, seen));
    warnings.extend(round_trip(steps));
    warnings.extend(unwritten_files(steps, seen));

    warnings.extend(outdated_slot_maps(steps, seen));

    warnings.extend(outdated_guards(wanted, terms, seen));

    warnings.extend(outdated_watch_logins(wanted, steps));
    warnings.extend(unsaved_roles(terms, seen));
    warnings.extend(writable_successors(terms, seen));

    warnings.extend(needed_old_primaries(steps, seen));
    warnings
}

/// Warns that a preview is incomplete, since the plan has to wait for these nodes.
pub(super) fn unknown_steps(awaited: &BTreeSet<Address>) -> Option<Warning> {
    let nodes: Vec<String> = awaited.iter().map(ToString::to_string).collect();
    let message = format!(
        "the plan has to wait for {} to answer, to finish loading, or to be flagged as failed. Steps that cannot be shown yet may follow then, such as the rest of an unfinished move",
        list(&nodes)
    );
    (!nodes.is_empty()).then(|| Warning::new("steps_unknown", message))
}

/// Warns of nodes whose config files stay as they are, since `appendonly yes` must not get into them yet.
fn unwritten_files(steps: &[ForecastStep], seen: &Observation) -> Vec<Warning> {
    let is_left = |(node, report): &(&Address, &Report)| {
        let own =
            || steps.iter().map(|it| &it.step).filter(|step| step.action().nodes().contains(node));
        report.keys > 0
            && report.first_aof_failed()
            && (own().next().is_some()
                || seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten))
            && !own().any(|step| matches!(step, Step::RewriteConfig(_)))
    };
    let warning = |(node, _)| {
        let message = format!(
            "{node} fails to write its first append-only file, so its config file is not written, and a restart undoes changes to it: follow `failed_persistence`, and then ask for repair"
        );
        Warning::new("not_persisted", message)
    };
    seen.reports().filter(is_left).map(warning).collect()
}

/// Warns of drained nodes that become primaries, since somebody may be about to stop them.
fn drained_successors(wanted: &Topology, terms: &Terms) -> Vec<Warning> {
    let successors = terms.primary_changes.values().map(|change| &change.to);
    let warning = |to| {
        let message = format!("{to} is drained: undrain it, or have another replica take over");
        Warning::new("successor_drained", message)
    };
    successors.filter(|to| wanted.spec.drained().contains(to)).map(warning).collect()
}

/// Warns of the effect of the spec's limits on nodes that keep their keys.
fn harmful_settings(steps: &[ForecastStep], terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let of_step = |forecast: &ForecastStep| match &forecast.step {
        Step::Configure(step) if !terms.resets.contains_key(&step.node) => step.warnings(seen),
        _ => vec![],
    };
    steps.iter().flat_map(of_step).collect()
}

/// Warns if replicas get a new login that a primary refuses. Open links stay up, so nothing else
/// shows the mistake at once. It is not refused, since the primary may be changed next.
fn refused_replication_login(
    steps: &[ForecastStep],
    terms: &Terms,
    seen: &Observation,
) -> Option<Warning> {
    if !terms.new_replication_login || changes_users(steps) {
        return None;
    }
    let mut primaries = seen.reports().filter(|(_, r)| r.replication.connected_replicas > 0);
    let (node, refusal) =
        primaries.find_map(|(node, r)| Some((node, r.refuses_replication_login.as_ref()?)))?;
    let why = format!(
        "{node} {refusal}, so its replicas cannot reconnect with the new `credentials.replication`: check that credential, or use rotate_credential, which changes both ends"
    );
    Some(Warning::new("refused_replication_login", why))
}

/// Warns of replicas that the plan would wait for in vain, since their primary refuses their own login.
fn locked_out_replicas(
    wanted: &Topology,
    terms: &Terms,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Vec<Warning> {
    // A plan gives the nodes the login that the spec names.
    if wanted.spec.credentials().replication.is_some() || changes_users(steps) {
        return vec![];
    }
    let mut awaited: BTreeMap<&Address, &Address> = BTreeMap::new();
    for forecast in steps {
        match &forecast.step {
            Step::AwaitSync(step) => {
                awaited.insert(&step.node, &step.primary);
            }
            Step::Follow(step) => {
                awaited.insert(&step.node, &step.primary);
            }
            Step::AwaitAgreement(step) => {
                let staying = step.members.iter().filter(|node| !terms.joining.contains(*node));
                for node in staying {
                    let link = seen.report(node).map(|report| &report.replication);
                    if let Some(primary) = link.and_then(|link| link.primary.as_ref()) {
                        awaited.entry(node).or_insert(primary);
                    }
                }
            }
            _ => {}
        }
    }
    let warning = |(node, primary)| {
        let message = format!(
            "{node} cannot replicate: {}. This plan waits for it in vain and then fails, though its earlier steps stand: correct `masterauth` there or that user on {primary}, or name a credential in spec.credentials.replication (PUT)",
            locked_out(node, primary, seen)?
        );
        Some(Warning::new("refused_replication_login", message))
    };
    awaited.into_iter().filter_map(warning).collect()
}

/// Warns of new replicas that need a login to their primary, and do not show whether they have one.
fn hidden_replication_login(
    wanted: &Topology,
    steps: &[ForecastStep],
    seen: &Observation,
) -> Option<Warning> {
    let mut links = steps.iter().filter_map(|forecast| match &forecast.step {
        Step::Follow(step) => Some((&step.node, &step.primary)),
        Step::Replicate(step) => Some((&step.node, &step.primary)),
        _ => None,
    });
    let is_unknown = |(node, primary): &(&Address, &Address)| {
        seen.report(node)
            .is_some_and(|own| own.settings_error.is_some() && !own.replication.link_up)
            && seen.report(primary).is_some_and(|theirs| theirs.requires_login)
    };
    let (node, primary) =
        links.find(is_unknown).filter(|_| wanted.spec.credentials().replication.is_none())?;
    let message = format!(
        "{primary} demands a login, and {node} does not show its settings. Check that the new replicas have `masterauth` in their config files, or this plan waits for them in vain"
    );
    Some(Warning::new("unknown_replication_login", message))
}

fn changes_users(steps: &[ForecastStep]) -> bool {
    steps.iter().any(|it| matches!(it.step, Step::AdmitPassword(_) | Step::GiveUser(_)))
}

/// Warns of shards that lose a node and keep only dead replicas.
fn only_dead_replicas(wanted: &Topology, terms: &Terms, seen: &Observation) -> Vec<Warning> {
    if terms.leavers.is_empty() {
        return vec![];
    }
    let dead = dead_members(&wanted.layout, seen);
    let is_affected = |shard: &&Shard| {
        let living = shard.members.iter().filter(|member| !dead.contains(*member)).count();
        let has_leaver = terms.leavers.values().any(|leaver| leaver.shard == shard.id);
        has_leaver && living == 1 && shard.members.len() > 1
    };
    let warning = |shard: &Shard| {
        let why = format!(
            "the replicas that shard {} keeps are dead: when its primary fails, nobody takes over",
            shard.index
        );
        Warning::new("no_replica", why)
    };
    let shards = wanted.layout.shards().into_iter().map(|(shard, _)| shard);
    shards.filter(is_affected).map(warning).collect()
}

/// Warns of shards that lose a node and keep only replicas that are configured never to be promoted.
fn only_barred_replicas(
    coming: &Coming,
    wanted: &Topology,
    terms: &Terms,
    seen: &Observation,
) -> Vec<Warning> {
    let warning = |shard: &Shard| {
        terms.leavers.values().find(|leaver| leaver.shard == shard.id)?;
        let successor = terms.primary_changes.get(&shard.id).map(|change| &change.to);
        let others = || shard.members.iter().filter(|node| Some(*node) != successor);
        let gains_replica = others().any(|node| terms.joining.contains(node));
        let (setting, _) = barring_setting(others(), seen)?;
        let why = format!(
            "by `{setting}`, none of the replicas that shard {} keeps ever becomes primary: when its primary fails, nobody takes over",
            shard.index
        );
        (!gains_replica && !coming.settings.contains_key(setting))
            .then(|| Warning::new("no_eligible_replica", why))
    };
    let shards = wanted.layout.shards().into_iter().map(|(shard, _)| shard);
    shards.filter_map(warning).collect()
}

/// Warns of new replicas whose `maxmemory` is too small for the data that they will copy, or that keep less on disk than
/// their primary. They replicate all the same, and fail only when they are promoted.
fn unfit_newcomers(
    coming: &Coming,
    steps: &[ForecastStep],
    terms: &Terms,
    seen: &Observation,
) -> Vec<Warning> {
    let links = steps.iter().filter_map(|forecast| match &forecast.step {
        Step::Follow(step) => Some((&step.node, &step.primary)),
        Step::Replicate(step) => Some((&step.node, &step.primary)),
        _ => None,
    });
    let mut warnings = Vec::new();
    for (node, primary) in links.filter(|(node, _)| terms.joining.contains(*node)) {
        let Some((own, theirs)) = seen.report(node).zip(seen.report(primary)) else { continue };
        let too_small =
            could_not_hold(own, theirs).filter(|_| !coming.settings.contains_key("maxmemory"));
        warnings.extend(
            too_small.map(|why| Warning::new("replica_too_small", format!("{node} {why}"))),
        );
        // A successor is compared in full elsewhere.
        let takes_over = terms.primary_changes.values().any(|change| change.to == *node);
        let forgets =
            persists_less(own, theirs, ITS_PRIMARY, &coming.settings).filter(|_| !takes_over);
        warnings
            .extend(forgets.map(|why| Warning::new("replica_differs", format!("{node} {why}"))));
    }
    warnings
}

/// Primaries that came back without their keys, and are to serve their slots again.
fn slots_for_emptied(steps: &[ForecastStep], seen: &Observation) -> Vec<Warning> {
    let claims = steps.iter().filter(|forecast| matches!(forecast.step, Step::ClaimSlots(_)));
    let nodes = claims.flat_map(|forecast| forecast.step.action().nodes());
    let warning = |node| {
        let why = format!(
            "{node} was restarted without its keys, and will serve its slots empty: if its files still exist, start it with them instead"
        );
        Warning::new("empty_copy", why)
    };
    nodes.filter(|node| is_emptied(node, seen)).map(warning).collect()
}

/// Warns of half-moved slots that their target closes by forgetting the source, which has lost its `nodes.conf`. The move
/// cannot be finished first: the source would drop its keys if it met a node that still knows its old id.
fn forgotten_sources(steps: &[ForecastStep], seen: &Observation) -> Vec<Warning> {
    let warning = |(position, forecast): (usize, &ForecastStep)| {
        let Step::Forget(forget) = &forecast.step else { return None };
        let (node, report) = (&forget.node, seen.report(&forget.node).filter(|r| r.serves())?);
        let open = report.cluster.iter().flat_map(|view| &view.open);
        let open = open.filter(|open| !open.giving && forget.forgets(&open.other));
        let is_finished = |slot: &u16| {
            let moves = steps.iter().enumerate().filter_map(|(i, s)| Some((i, s.step.moves()?)));
            let mut moves = moves.filter(|(i, step)| *i < position || step.to.address == *node);
            moves.any(|(_, step)| step.slots.contains(*slot))
        };
        let slots: SlotSet = open.map(|open| open.slot).filter(|slot| !is_finished(slot)).collect();
        let message = format!(
            "slots {} were half-way to {node}, and this plan does not finish that move. The keys that had arrived stay there, perhaps out of clients' reach. If a replica has taken over from the source, retry the move first; otherwise follow the finding `misplaced_keys` if it opens",
            slots.abridged()
        );
        (!slots.is_empty()).then(|| Warning::new("keys_left_behind", message))
    };
    steps.iter().enumerate().filter_map(warning).collect()
}

/// Explains why slots move to a node and back again.
fn round_trip(steps: &[ForecastStep]) -> Option<Warning> {
    let mut moved: BTreeMap<(&Address, &Address), &SlotSet> = BTreeMap::new();
    steps.iter().filter_map(|forecast| forecast.step.moves()).find_map(|step| {
        let (from, to) = (&step.from.address, &step.to.address);
        moved.insert((from, to), &step.slots);
        moved.get(&(to, from)).filter(|there| !there.intersection(&step.slots).is_empty())?;
        let why = format!(
            "slots are half-way from {to} to {from}, and clients reach all their keys only in that direction. So that move is finished first, and then they go back to where the layout wants them"
        );
        Some(Warning::new("moved_back", why))
    })
}

/// Warns if a new primary takes writes only once the old one follows it. Without Sentinels, Reeve would switch back.
fn needed_old_primaries(steps: &[ForecastStep], seen: &Observation) -> Option<Warning> {
    steps.iter().find_map(|forecast| {
        let Step::SwitchOver(SwitchOver { from, to, .. }) = &forecast.step else { return None };
        let least = seen.report(to)?.least_replicas().filter(|least| *least > 0)?;
        let replicas = seen.report(from).filter(|old| old.serves())?.replication.connected_replicas;
        let why = format!(
            "{to} has `{MIN_REPLICAS}` {least}, and so refuses writes until {from} follows it. If a firewall or a certificate prevents that, writes stay refused until you act: check first that the machine of {from} reaches it"
        );
        (least >= replicas).then(|| Warning::new("old_primary_needed", why))
    })
}

/// Warns of nodes that get another role and have no config file to keep it in.
fn unsaved_roles(terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let nodes = terms.primary_changes.values().flat_map(|change| [&change.from, &change.to]);
    let nodes = nodes.filter(|node| !terms.leavers.contains_key(node));
    let warning = |node| {
        let why = format!(
            "{node} runs without a config file, so a restart gives it the role of its command line, which can lose writes: set or remove `--replicaof` there right after this plan"
        );
        Warning::new("role_not_persisted", why)
    };
    nodes
        .filter(|node| seen.report(node).is_some_and(Report::forgets_its_role))
        .map(warning)
        .collect()
}

/// Warns of successors that are writable replicas: what clients wrote there becomes part of the data.
fn writable_successors(terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let warning = |PrimaryChange { from, to, .. }: &PrimaryChange| {
        let report = seen.report(to).filter(|report| takes_own_writes(report))?;
        let theirs = seen.report(from).map(|old| format!(" where {from} holds {}", old.keys));
        let why = format!(
            "{to} has `{READ_ONLY}` no, and holds {}{}: what clients wrote there is served afterwards, and the other replicas lack it",
            count(report.keys, "key"),
            theirs.unwrap_or_default()
        );
        Some(Warning::new("successor_writable", why))
    };
    terms.primary_changes.values().filter_map(warning).collect()
}

/// Warns of cluster primaries that leave. Once they are reset, they redirect no client.
fn outdated_slot_maps(steps: &[ForecastStep], seen: &Observation) -> Vec<Warning> {
    let warning = |forecast: &ForecastStep| {
        let Step::Leave(Leave { node, .. }) = &forecast.step else { return None };
        seen.view(node).filter(|view| !view.my_slots().is_empty())?;
        let why = format!(
            "{node} answers CLUSTERDOWN once it has left, so stop it after this plan. A client that was idle meanwhile keeps failing there unless it refreshes its slot map periodically or on errors: restart such clients"
        );
        Some(Warning::new("outdated_slot_map", why))
    };
    steps.iter().filter_map(warning).collect()
}

/// Warns that dissolved nodes outside of clusters may still start as replicas of each other.
fn outdated_guards(wanted: &Topology, terms: &Terms, seen: &Observation) -> Option<Warning> {
    let is_lone = |node: &Address| seen.report(node).is_some_and(|report| !report.cluster_enabled);
    let why = "check the files of these nodes before you reuse them. One whose `--replicaof` or older guard.conf names another would replicate that at its next restart, and lose all keys that it has by then";
    (wanted.layout == Layout::Gone && terms.resets.len() > 1 && terms.resets.keys().all(is_lone))
        .then(|| Warning::new("outdated_guard", why.to_owned()))
}

/// Warns that a Sentinel does not start with a login for a name that it no longer watches. It removes such lines only from
/// its main file.
fn outdated_watch_logins(wanted: &Topology, steps: &[ForecastStep]) -> Option<Warning> {
    wanted.spec.credentials().admin.as_ref()?;
    let unwatches = steps.iter().filter_map(|forecast| match &forecast.step {
        Step::Unwatch(step) => Some(step),
        _ => None,
    });
    let name = &unwatches.clone().next()?.name;
    let sentinels: Vec<String> = unwatches.map(|step| step.sentinel.to_string()).collect();
    let why = format!(
        "if `sentinel auth-pass {name}` or `auth-user` is in a file that {} includes, such as secrets.conf, delete those lines after this plan: a Sentinel does not start again with them",
        list(&sentinels)
    );
    Some(Warning::new("outdated_watch_login", why))
}

/// Warns of differences between successors and their primaries, except in the `coming` settings,
/// which the plan applies.
fn unlike_successors(coming: &Coming, terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for PrimaryChange { from, to, .. } in terms.primary_changes.values() {
        let (Some(successor), Some(primary)) = (seen.report(to), seen.report(from)) else {
            continue;
        };
        let warning = |why| Warning::new("successor_differs", format!("{to} {why}"));
        warnings.extend(cannot_save(primary).map(|_| {
            let why = format!("{from} cannot write to its disk, and may crash as a replica: `min-replicas-to-write` has to be met without it");
            Warning::new("old_primary_may_crash", why)
        }));
        warnings.extend(skipped_writes(successor).map(warning));
        warnings.extend(lacks_keys(successor, primary).map(warning));
        warnings.extend(shifts_expiry(successor, primary).map(warning));
        let uses_tls = |node: &Report| node.contact.as_ref().is_some_and(|c| c.tls_replication);
        if uses_tls(successor) && !uses_tls(primary) && !terms.leavers.contains_key(from) {
            let why = format!(
                "{from} has `tls-replication` no, unlike {to}: as a replica it gets the data unencrypted. Set that to yes first"
            );
            warnings.push(Warning::new("old_primary_without_tls", why));
        }
        if !coming.settings.contains_key(MIN_REPLICAS) {
            warnings.extend(demands_fewer_replicas(successor, primary).map(warning));
        }
        warnings.extend(refuses_replicas(successor, primary).map(warning));
        warnings
            .extend(differences(successor, primary, ITS_PRIMARY, coming).into_iter().map(warning));
    }
    warnings
}

/// Warns of differences between the targets and sources of slot moves. Except for functions, each target is
/// compared with its first source.
fn unlike_targets(coming: &Coming, steps: &[ForecastStep], seen: &Observation) -> Vec<Warning> {
    let (mut compared, mut warnings) = (BTreeSet::new(), Vec::new());
    for forecast in steps {
        let Step::MoveSlots(step) = &forecast.step else { continue };
        let (from, to) = (&step.from.address, &step.to.address);
        let Some((target, source)) = seen.report(to).zip(seen.report(from)) else { continue };
        let warning = |why: &String| Warning::new("target_differs", format!("{to} {why}"));
        warnings.extend(lacks_libraries(target, source, from).iter().map(warning));
        if !compared.insert(to) {
            continue;
        }
        let mut whys = differences(target, source, &from.to_string(), coming);
        if let Some(why) = cannot_take_keys(from, to, seen) {
            whys.push(format!("could not give these slots back, since {why}: upgrade the other shards before you move any there"));
        }
        warnings.extend(whys.iter().map(warning));
    }
    warnings
}

/// Names the function libraries of a move's source that its target lacks. A target without slots is given them.
fn lacks_libraries(target: &Report, source: &Report, from: &Address) -> Option<String> {
    let (has, needs) = (target.libraries()?, source.libraries()?);
    let missing = missing_from(&needs, &[has]);
    (target.serves() && !missing.is_empty()).then(|| {
        format!(
            "lacks function libraries of {from}, or has other code for them ({}), so that FCALL fails or differs for the keys that it gets: load them there (FUNCTION LOAD REPLACE)",
            list(&missing)
        )
    })
}

/// Warns of logins that members accept during a password rotation and joining nodes do not. Joining
/// nodes get only the new password, and only for a user that they already have.
fn joins_during_rotation(wanted: &Topology, terms: &Terms, seen: &Observation) -> Vec<Warning> {
    let Some(former) = &wanted.spec.credentials().former else { return vec![] };
    let users = |node: &Address| Some(&seen.report(node)?.passwords.as_ref()?.users);
    let members = wanted.layout.members().into_iter();
    let of_members: Vec<_> =
        members.filter(|m| !terms.joining.contains(*m)).filter_map(users).flatten().collect();
    let warning = |node: &Address| {
        let (own, is_locked) = (users(node)?, seen.report(node)?.requires_login);
        let why = of_members.iter().find_map(|(role, theirs)| match own.get(role) {
            None => Some(format!("lacks the user of the credential for `{}`: create it there", role.as_str())),
            Some(own) => (is_locked && theirs.others && own.accepted && !own.others).then(|| {
                format!("refuses the old password (`{former}`), which clients may still use: add it there, or end the change first")
            }),
        })?;
        Some(Warning::new("rotation_unfinished", format!("{node} {why}")))
    };
    terms.joining.iter().filter_map(warning).collect()
}
