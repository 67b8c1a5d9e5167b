//! Checks on a topology's Sentinels: whether they can watch it, whether their setup is risky, and
//! which of them are observed.

use std::collections::{BTreeMap, BTreeSet};

use super::node_fitness::cannot_be_read;
use super::operation::Newcomer;
use crate::model::spec::UNKNOWN_ZONE;
use crate::model::text::list;
use crate::model::{
    Address, FieldError, Layout, NodeKind, NodeSpec, Refusal, SentinelSpec, Shard, Spec, Terms,
    Topology, Warning,
};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::instructions::{HOW_TO_RENAME, SEND_FOREIGN_AWAY};
use crate::observed::{Observation, Report, Sighting, WatchedPrimary};

/// The code of the warning that one zone has half of the Sentinels.
pub const HALF_IN_ONE_ZONE: &str = "zone_holds_half_of_sentinels";

/// The spec of a topology that Sentinels watch, for operations that only such a topology has.
pub fn sentinel_spec<'a>(now: &'a Topology, operation: &str) -> Result<&'a SentinelSpec, Refusal> {
    match (&now.spec, &now.layout) {
        (Spec::Sentinel(spec), Layout::Sentinel { .. }) => Ok(spec),
        (Spec::Sentinel(_) | Spec::Replication(_) | Spec::Cluster(_), _) => {
            let why = format!("{operation} is for topologies of mode sentinel that have members");
            Err(Refusal::Unsupported(why))
        }
    }
}

/// The topology plus those of the request's new Sentinels that already watch it, so that they do
/// not count as drift.
#[must_use]
pub fn with_watching(now: &Topology, newcomers: &[Newcomer], seen: &Observation) -> Topology {
    let mut now = now.clone();
    if let (Spec::Sentinel(spec), Layout::Sentinel { sentinels, .. }) =
        (&mut now.spec, &mut now.layout)
    {
        let new = newcomers.iter().filter(|new| new.kind == NodeKind::Sentinel);
        let watch = |new: &&Newcomer| seen.watch(&new.address, &spec.master_name).is_some();
        let new: Vec<Address> = new.filter(watch).map(|new| new.address.clone()).collect();
        spec.sentinels.extend(new.iter().map(|a| NodeSpec::new(a.clone(), String::new())));
        sentinels.extend(new);
    }
    now
}

/// The Sentinels that `old` lists and `new` does not.
#[must_use]
pub fn leaving(old: &Spec, new: &Spec) -> BTreeSet<Address> {
    let old = old.sentinels().iter().map(|n| &n.address);
    old.filter(|a| !is_listed(a, new)).cloned().collect()
}

/// The old master name, if the topology changes from mode `sentinel` to `replication`.
#[must_use]
pub fn watched_as(old: &Spec, new: &Spec) -> Option<String> {
    match (old, new) {
        (Spec::Sentinel(old), Spec::Replication(_)) => Some(old.master_name.clone()),
        _ => None,
    }
}

/// Warns of Sentinels outside the topology if the plan changes the primary. Where they would
/// surely do harm, the planner blocks the change.
#[must_use]
pub fn foreign_sentinels(now: &Topology, terms: &Terms, seen: &Observation) -> Option<Warning> {
    let changes_primary = terms.kind.only_changes_primaries() && !terms.primary_changes.is_empty();
    let group =
        SentinelGroup::of(now).filter(|_| changes_primary || terms.kind.drill().is_some())?;
    let foreign = group.foreign(seen);
    (!foreign.is_empty()).then(|| {
        let moved = group.how_to_follow_moved_primary(seen).map(|how| how + ". If it is not: ");
        let why = format!(
            "{}{}. {SEND_FOREIGN_AWAY}",
            moved.unwrap_or_default(),
            group.describe_foreign(&foreign)
        );
        Warning::new("foreign_sentinels", why)
    })
}

/// Warns that accepting what is seen may take in the Sentinels of another deployment.
#[must_use]
pub fn takes_in_foreign(now: &Topology, seen: &Observation) -> Option<Warning> {
    let group = SentinelGroup::of(now)?;
    let why = group.describe_foreign(&group.of_another_deployment(seen)?);
    Some(Warning::new("foreign_sentinels", format!("{why}. {SEND_FOREIGN_AWAY}")))
}

/// Warns that Sentinels which do not answer cannot be made to forget the nodes that leave.
#[must_use]
pub fn leavers_stay_listed(
    wanted: &Topology,
    terms: &Terms,
    seen: &Observation,
) -> Option<Warning> {
    let group = SentinelGroup::of(wanted)?;
    let silent = group.sentinels.iter().filter(|one| seen.sighting(one).silence().is_some());
    let silent: Vec<String> = silent.map(ToString::to_string).collect();
    let leavers: Vec<String> = terms.leavers.keys().map(ToString::to_string).collect();
    (!silent.is_empty() && !leavers.is_empty() && !terms.kind.only_changes_primaries()).then(|| {
        let why = format!(
            "Sentinels that do not answer ({}) go on listing {}: when they are back, they make whatever runs there a replica again, and so erase its data. Edit their files before they start: delete such `sentinel known-replica {}` lines, and if `sentinel monitor` names such a node, put the present primary there",
            list(&silent),
            list(&leavers),
            group.name
        );
        Warning::new("leaver_stays_listed", why)
    })
}

/// The credentials that a change from `old` to `new` may hand to Sentinels, by role. They are told their own login only
/// when it changes.
#[must_use]
pub fn logins_to_be_told<'a>(
    old: Option<&Spec>,
    new: &'a Spec,
) -> [(&'static str, Option<&'a str>); 2] {
    let names = new.credentials();
    let before = old.filter(|old| matches!(old, Spec::Sentinel(_))).map(Spec::credentials);
    let admin = names.admin.as_deref().filter(|_| before.is_none_or(|b| b.admin != names.admin));
    let own =
        names.sentinel.as_deref().filter(|_| before.is_some_and(|b| b.sentinel != names.sentinel));
    [("admin", admin), ("sentinel", own)]
}

/// The new admin credential, if the Sentinels need it too. They do not show their login, so that is
/// certain only if the data nodes have a single usable user; otherwise the result is a warning.
pub fn new_watch_login(
    old: &Spec,
    new: &Spec,
    seen: &Observation,
) -> Result<Option<String>, Warning> {
    let (Spec::Sentinel(old), Spec::Sentinel(new)) = (old, new) else { return Ok(None) };
    let admin = &new.credentials.admin;
    if admin.is_none() || *admin == old.credentials.admin {
        return Ok(None);
    }
    let has_one_user = |report: &Report| {
        // The user `default` cannot be deleted, only switched off.
        let is_default_off = report.default_user.as_ref().is_some_and(|user| !user.is_enabled);
        report.user_names.as_ref().is_some_and(|all| all.len() == 1 + usize::from(is_default_off))
    };
    let mut reports = new.nodes.iter().filter_map(|node| seen.report(&node.address));
    if new.credentials.nodes.is_empty() && reports.all(has_one_user) {
        return Ok(admin.clone());
    }
    let message = format!(
        "the Sentinels keep the login that they have for the data nodes. If that has changed, send each of them SENTINEL SET {} auth-pass PASSWORD, with `auth-user USER` appended unless the user is `default`, or they are locked out at their next connection",
        new.master_name
    );
    Err(Warning::new("sentinels_keep_login", message))
}

/// Why a topology cannot drop its Sentinels: an unreachable one cannot be told to stop watching,
/// and would promote a replica later.
#[must_use]
pub fn unreachable_leavers(
    old: &Spec,
    new: &Spec,
    pointer: &str,
    seen: &Observation,
) -> Vec<FieldError> {
    if watched_as(old, new).is_none() {
        return vec![];
    }
    let silent = leaving(old, new).into_iter().filter(|sentinel| seen.report(sentinel).is_none());
    let why = |sentinel: Address| {
        format!(
            "the Sentinel {sentinel} does not answer, so that it cannot be told to stop watching: start it, or take it out first ({{\"kind\": \"remove_sentinel\", \"node\": \"{sentinel}\"}})"
        )
    };
    silent.map(|sentinel| FieldError::new(pointer, why(sentinel))).collect()
}

/// Why the Sentinels could not agree on a failover after some have come or gone, if so.
#[must_use]
pub fn would_lack_votes(old: &Spec, new: &Spec, seen: &Observation) -> Option<String> {
    let Spec::Sentinel(spec) = new else { return None };
    let all = spec.sentinels.len();
    let changes = all != old.sentinels().len() || !leaving(old, new).is_empty();
    let stay = spec.sentinels.iter().map(|node| &node.address).filter(|node| is_listed(node, old));
    let silent: Vec<String> =
        stay.filter(|node| seen.report(node).is_none()).map(Address::to_string).collect();
    let (left, needed) = (all - silent.len(), spec.votes_needed(all));
    (changes && !silent.is_empty() && left < needed).then(|| {
        format!(
            "only {left} of {all} Sentinels would answer, and a failover takes {needed}: start {}, or replace all that are gone at once, by a new spec (PUT)",
            list(&silent)
        )
    })
}

/// Warns of clients still connected to the Sentinels when the topology leaves mode `sentinel`.
#[must_use]
pub fn clients_of_sentinels(old: &Spec, new: &Spec, seen: &Observation) -> Option<Warning> {
    let name = watched_as(old, new)?;
    // Reeve itself, and the other Sentinels with two connections each.
    let own = old.sentinels().len() as u64 * 2;
    let asked = old.sentinels().iter().filter_map(|sentinel| {
        let clients = seen.report(&sentinel.address)?.connected_clients.saturating_sub(own);
        (clients > 0).then(|| format!("{} ({clients})", sentinel.address))
    });
    let asked: Vec<String> = asked.collect();
    (!asked.is_empty()).then(|| {
        Warning::new(
            "clients_of_sentinels",
            format!(
                "clients are connected to Sentinels that will not know `{name}` any more: {}; have them ask Reeve first, by REEVE_DISCOVERY_LISTEN or GET …/endpoints",
                asked.join(", ")
            ),
        )
    })
}

/// Warns if a failover may no longer run the Sentinels' scripts, which often move a virtual IP. Scripts can be set only in
/// a Sentinel's config file, and the leader of a failover runs its own.
#[must_use]
pub fn scripts_left_out(old: &Spec, new: &Spec, seen: &Observation) -> Option<Warning> {
    let Spec::Sentinel(SentinelSpec { master_name: name, sentinels, .. }) = old else {
        return None;
    };
    let has_scripts = |one: &Address| seen.watch(one, name).is_some_and(|watch| watch.has_scripts);
    let with = sentinels.iter().map(|n| &n.address).find(|one| has_scripts(one))?;
    let after = || new.sentinels().iter().map(|n| &n.address);
    let joining = after().filter(|one| !is_listed(one, old) && !has_scripts(one));
    let joining: Vec<String> = joining.map(Address::to_string).collect();
    let then = match (after().any(has_scripts), joining.is_empty()) {
        (true, true) => return None,
        (true, false) => format!(
            "a failover that a new Sentinel leads does not: add the same lines to the file of {} afterwards, and restart it",
            list(&joining)
        ),
        (false, _) => "no failover runs them after this plan: add the same lines to the files of the Sentinels that remain, and restart those one by one, or use a webhook".to_owned(),
    };
    let message = format!("{with} runs scripts for `{name}`, and {then}");
    Some(Warning::new("scripts_left_out", message))
}

fn is_listed(sentinel: &Address, spec: &Spec) -> bool {
    spec.sentinels().iter().any(|n| n.address == *sentinel)
}

/// Rejects a change of `master_name`, since clients find the primary by it.
#[must_use]
pub fn renamed(old: &Spec, new: &Spec) -> Option<FieldError> {
    let (Spec::Sentinel(old), Spec::Sentinel(new)) = (old, new) else { return None };
    (old.master_name != new.master_name).then(|| {
        let why = format!(
            "clients ask Sentinels for `{}`: the name stays as it is while the topology is there. To change it, {HOW_TO_RENAME}",
            old.master_name
        );
        FieldError::new("/spec/master_name", why)
    })
}

/// Why the Sentinels of a new spec cannot watch its data nodes. Those in `old` already do, and are
/// checked only for duplicate ids.
#[must_use]
pub fn unfit(
    old: Option<&Spec>,
    new: &Spec,
    field: &dyn Fn(&Address) -> String,
    seen: &Observation,
) -> Vec<FieldError> {
    let Spec::Sentinel(spec) = new else { return vec![] };
    let mut ids: BTreeMap<&str, &Address> = BTreeMap::new();
    let mut errors = Vec::new();
    for address in spec.sentinels.iter().map(|n| &n.address) {
        let mut wrong = |why: String| {
            errors.push(FieldError::new(field(address), format!("{address} {why}")));
        };
        let view = seen.report(address).and_then(|r| r.sentinel.as_ref());
        if let Some(twin) = view.and_then(|v| ids.insert(&v.my_id, address)) {
            wrong(format!(
                "has the same id as the Sentinel {twin}: it is the same process, or its sentinel.conf was copied; take the line `sentinel myid` out of it and restart it"
            ));
        }
        if !old.is_some_and(|old| is_listed(address, old))
            && let Some(why) = lack(spec, seen.sighting(address), seen)
        {
            wrong(why);
        }
    }
    errors
}

/// Continues a sentence that begins with the Sentinel's address.
fn lack(spec: &SentinelSpec, sighting: &Sighting, seen: &Observation) -> Option<String> {
    let report = match sighting {
        Sighting::Unknown => return Some("was not looked at; try again".to_owned()),
        Sighting::Silent(s) => {
            return Some(cannot_be_read(&s.code, &s.message, "spec.credentials.sentinel"));
        }
        Sighting::Seen(report) => report,
    };
    let Some(view) = &report.sentinel else {
        return Some("is no Sentinel: start it with --sentinel, or name it under nodes".to_owned());
    };
    let primary = view.watches.get(&spec.master_name)?.primary_in(seen);
    let ours = primary.is_some_and(|p| spec.nodes.iter().any(|n| n.address == *p));
    (!ours).then(|| {
        format!(
            "watches another deployment under the name `{0}`: choose another master_name, or send it SENTINEL REMOVE {0}",
            spec.master_name
        )
    })
}

/// Warnings about a new spec's Sentinels. They are not repeated if the Sentinels and quorum are the
/// same as in `old`.
#[must_use]
pub fn unwise(old: Option<&Spec>, new: &Spec) -> Vec<Warning> {
    match (old, new) {
        (Some(Spec::Sentinel(old)), Spec::Sentinel(new))
            if old.sentinels == new.sentinels && old.quorum == new.quorum =>
        {
            vec![]
        }
        (_, Spec::Sentinel(new)) => concerns(new),
        (_, Spec::Replication(_) | Spec::Cluster(_)) => vec![],
    }
}

/// Warnings about the number, quorum and placement of a spec's Sentinels.
#[must_use]
pub fn concerns(spec: &SentinelSpec) -> Vec<Warning> {
    let count = spec.sentinels.len();
    let (majority, quorum) = (count / 2 + 1, usize::from(spec.effective_quorum()));
    let mut warnings = Vec::new();
    let mut warn = |code: &str, message: String| {
        warnings.push(Warning::new(code, message));
    };
    if count < 3 {
        warn(
            "few_sentinels",
            format!(
                "with {count} Sentinels none may fail: a failover takes {majority} of them; have 3 or more"
            ),
        );
    } else if count.is_multiple_of(2) {
        warn(
            "even_sentinels",
            format!(
                "{count} Sentinels survive no more failures than {} would: a failover takes {majority} of them",
                count - 1
            ),
        );
    }
    if quorum != majority {
        let why = if quorum < majority {
            "so few may believe that the primary is down while the majority, which has to agree to a failover, sees it well"
        } else {
            "so many must believe that the primary is down that fewer failures are survived"
        };
        warn(
            "unusual_quorum",
            format!(
                "the quorum is {quorum} of {count} Sentinels, and the majority is {majority}: {why}"
            ),
        );
    }
    let machines = count_by(spec, NodeSpec::machine);
    // All Sentinels on one machine is a test setup, for which the zone warning is enough.
    for (machine, on) in machines.iter().filter(|(_, on)| **on > 1 && machines.len() > 1) {
        warn(
            "colocated_sentinels",
            format!("{on} Sentinels are on the host {machine}: they fail together"),
        );
    }
    for (zone, on) in count_by(spec, |n| n.zone.as_str()) {
        if count - on < spec.votes_needed(count) && count >= 3 {
            let why = match zone == UNKNOWN_ZONE {
                true => format!(
                    "{on} of the {count} Sentinels have no known zone: if they share one, its loss prevents a failover"
                ),
                false => format!(
                    "zone {zone} holds {on} of the {count} Sentinels: without it the others cannot agree to a failover"
                ),
            };
            warn(HALF_IN_ONE_ZONE, why);
        }
    }
    warnings
}

fn count_by<'a>(
    spec: &'a SentinelSpec,
    place: impl Fn(&'a NodeSpec) -> &'a str,
) -> BTreeMap<&'a str, usize> {
    let mut counts = BTreeMap::new();
    for node in &spec.sentinels {
        *counts.entry(place(node)).or_default() += 1;
    }
    counts
}

/// The spec with the observed Sentinels and options, on which all Sentinels must agree. Newly
/// discovered Sentinels get the zone `unknown_zone`.
pub fn as_seen(
    mut spec: SentinelSpec,
    shard: Option<&Shard>,
    unknown_zone: &str,
    seen: &Observation,
) -> Result<SentinelSpec, Vec<FieldError>> {
    let Some(shard) = shard else { return Ok(spec) };
    let known = SentinelGroup::named_in(&spec, shard);
    let dead = known.dead(seen);
    let mut errors = Vec::new();
    let (mut stay, mut come) = (Vec::new(), BTreeSet::new());
    for (i, node) in spec.sentinels.iter().enumerate() {
        match seen.report(&node.address) {
            // Dead Sentinels stay in the spec.
            None if dead.contains(&node.address) => stay.push(node.clone()),
            None => errors.push(FieldError::new(
                format!("/spec/sentinels/{i}/address"),
                format!("{} does not answer", node.address),
            )),
            Some(_) if seen.watch(&node.address, &spec.master_name).is_some() => {
                stay.push(node.clone());
                come.extend(known.strangers(&node.address, seen).into_values());
            }
            Some(_) => {}
        }
    }
    if stay.iter().all(|node| dead.contains(&node.address)) {
        errors.push(FieldError::new("/spec/sentinels", "no Sentinel watches the topology"));
    }
    let new = |address| NodeSpec { address, zone: unknown_zone.to_owned(), host: None };
    stay.extend(come.into_iter().map(new));
    spec.sentinels = stay;
    let watches: Vec<&WatchedPrimary> = known.watches(seen).collect();
    if let Err(option) = take_options(&mut spec, &watches) {
        let why = format!("the Sentinels do not agree on {option}");
        errors.push(FieldError::new("/spec/sentinels", why));
    }
    if errors.is_empty() { Ok(spec) } else { Err(errors) }
}

/// Copies the observed quorum, and the other options that the spec sets, into the spec. Fails with
/// the first option on which the Sentinels disagree.
fn take_options(spec: &mut SentinelSpec, watches: &[&WatchedPrimary]) -> Result<(), &'static str> {
    let quorum = agreed(watches, |w| u64::from(w.quorum)).ok_or("quorum")?;
    let majority = spec.sentinels.len() / 2 + 1;
    spec.quorum = u16::try_from(quorum).ok().filter(|q| usize::from(*q) != majority);
    if spec.down_after_ms.is_some() {
        let seen = agreed(watches, |w| w.down_after_ms).ok_or("down-after-milliseconds")?;
        spec.down_after_ms = u32::try_from(seen).ok();
    }
    if spec.failover_timeout_ms.is_some() {
        let seen = agreed(watches, |w| w.failover_timeout_ms).ok_or("failover-timeout")?;
        spec.failover_timeout_ms = u32::try_from(seen).ok();
    }
    if spec.parallel_syncs.is_some() {
        let seen = agreed(watches, |w| w.parallel_syncs).ok_or("parallel-syncs")?;
        spec.parallel_syncs = u16::try_from(seen).ok();
    }
    Ok(())
}

/// The value that all watches share, if they agree.
pub fn agreed(watches: &[&WatchedPrimary], of: impl Fn(&WatchedPrimary) -> u64) -> Option<u64> {
    let first = of(watches.first()?);
    watches.iter().all(|w| of(w) == first).then_some(first)
}
