//! Adopts a deployment that Sentinels watch. Discovery goes from any Sentinel to the others, to the
//! primary that they name, and to its replicas.

use std::collections::{BTreeMap, BTreeSet};

use super::adoption::{Adoption, Request};
use super::replication::{self, Names, following, replicas};
use crate::model::text::{count, list, with_commas};
use crate::model::{Address, Layout, Refusal, SentinelSpec, Spec, Warning};
use crate::observed::replicas::candidates::{has_loaded_more, with_newest_data};
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::renamed_commands::RenamedCommands;
use crate::observed::{Observation, Role, Sighting, WatchedPrimary};
use crate::operations::node_fitness::cannot_be_read;
use crate::operations::operation::invalid;
use crate::operations::sentinels::{agreed, concerns};

/// The nodes and Sentinels that the observed Sentinels list for the seeds' deployment.
pub fn known<'a>(seeds: &[Address], seen: &'a Observation) -> Vec<&'a Address> {
    let Ok(Some(name)) = meant(seeds, seen) else { return vec![] };
    let watches = seen.nodes.keys().filter_map(|a| seen.watch(a, &name));
    let known = watches.flat_map(|w| {
        let replicas = w.replicas.iter().map(|r| &r.address);
        let others = w.sentinels.values().filter_map(|o| o.address.as_ref());
        w.primary.iter().chain(replicas).chain(others)
    });
    known.collect()
}

/// The master name that the seeds identify: the only one that the first Sentinel among them
/// watches, or the one that has another seed among its nodes. `None` if no seed is a Sentinel.
pub fn meant(seeds: &[Address], seen: &Observation) -> Result<Option<String>, Refusal> {
    let sentinel = |(i, s)| Some((i, s, seen.report(s)?.sentinel.as_ref()?));
    let Some((i, sentinel, view)) = seeds.iter().enumerate().find_map(sentinel) else {
        return Ok(None);
    };
    let refuse = |why: String| Err(invalid(format!("/seeds/{i}"), why));
    let names: Vec<&str> = view.watches.keys().map(String::as_str).collect();
    match names.as_slice() {
        [] => return refuse(format!("{sentinel} watches nobody: name one that does")),
        [only] => return Ok(Some((*only).to_owned())),
        [..] => {}
    }
    let has_seed = |w: &WatchedPrimary| {
        let replicas = w.replicas.iter().map(|r| r.address_in(seen));
        w.primary_in(seen).into_iter().chain(replicas).any(|a| seeds.contains(a))
    };
    let mut by_seed = view.watches.iter().filter(|(_, w)| has_seed(w)).map(|(name, _)| name);
    match (by_seed.next(), by_seed.next()) {
        (Some(only), None) => Ok(Some(only.clone())),
        _ => refuse(format!(
            "{sentinel} watches several deployments: name a data node of the one that is meant among the seeds, too"
        )),
    }
}

/// Adopts the deployment with this master name.
pub fn adopt(request: &Request, name: &str, seen: &Observation) -> Result<Adoption, Refusal> {
    refuse_other_names(name, request.seeds, seen)?;
    let sentinels = Sentinels::of(name, seen);
    let names = Names::of(seen);
    let watches: Vec<&WatchedPrimary> =
        sentinels.watching.iter().filter_map(|a| seen.watch(a, name)).collect();
    let primary = &primary(name, &sentinels, &watches, &names, seen)
        .map_err(|why| invalid("/seeds", format!("the Sentinels of `{name}` {why}")))?;
    let mut members = following(names.name(primary), &names, seen);
    // Include replicas that the Sentinels reach, but that are not following the primary right now.
    for replica in watches.iter().flat_map(|w| &w.replicas).filter(|r| !r.is_down()) {
        let at = names.name(replica.address_in(seen));
        if !members.contains(at) && seen.report(at).is_some_and(|r| r.role == Role::Replica) {
            members.push(at.clone());
        }
    }
    let all: BTreeSet<&Address> = members.iter().chain(&sentinels.all).collect();
    let called = |node: &Address| {
        if all.contains(node) { node.clone() } else { names.name(node).clone() }
    };
    let seed = request.seeds.iter().find(|s| seen.report(s).is_some());
    let seed = seed.or(request.seeds.first()).unwrap_or(primary);
    let zones = request.zones(seed, &all, &called, seen)?;
    let count = sentinels.all.len();
    // A quorum that is disputed, or above the number of Sentinels, is left out of the spec and shows
    // as drift. Plans then set the majority.
    let is_special = |quorum: usize| quorum != count / 2 + 1 && quorum <= count;
    let quorum = agreed(&watches, |w| u64::from(w.quorum)).and_then(|q| u16::try_from(q).ok());
    let quorum = quorum.filter(|q| is_special(usize::from(*q)));
    let option = |of: Figure| agreed(&watches, of).and_then(|v| u32::try_from(v).ok());
    let shard = replication::shard(request, members.clone());
    let spec = SentinelSpec {
        replicas: replicas(&shard),
        nodes: members.iter().map(|a| zones.node(a)).collect(),
        master_name: name.to_owned(),
        quorum,
        sentinels: sentinels.all.iter().map(|a| zones.node(a)).collect(),
        down_after_ms: option(|w| w.down_after_ms),
        failover_timeout_ms: option(|w| w.failover_timeout_ms),
        parallel_syncs: option(|w| w.parallel_syncs).and_then(|v| u16::try_from(v).ok()),
        credentials: request.credentials.clone(),
        ..SentinelSpec::default()
    };
    let mut told = concerns(&spec);
    told.extend(sentinels.warnings(&watches));
    told.extend(dissenters(name, &sentinels, primary, &names, seen));
    told.extend(cut_off(name, &sentinels, seen));
    told.extend(replicas_left_out(&watches, &members, &names, seen));
    told.extend(config_renamed(&members, seen));
    // Deployments have an odd number of Sentinels, and more than one. Any other number suggests that one is missing.
    if count == 1 || count.is_multiple_of(2) {
        let advice = "If there are more Sentinels than were found, name them as seeds too";
        told.extend(replication::hidden_sentinels(&shard, advice, seen));
    }
    told.extend(replication::warnings(&shard, names.name(primary), seen));
    let layout = Layout::Sentinel { shard, sentinels: sentinels.all.clone() };
    request.adopted(seed, Spec::Sentinel(spec), layout, told, seen)
}

/// Refuses seeds that are Sentinels and lack this master name. They include those that announce themselves on the data nodes.
fn refuse_other_names(name: &str, seeds: &[Address], seen: &Observation) -> Result<(), Refusal> {
    let other = |sentinel: &Address| {
        let watches = &seen.report(sentinel)?.sentinel.as_ref()?.watches;
        let names = match watches.is_empty() {
            true => "nothing".to_owned(),
            false => format!("`{}`", with_commas(watches.keys())),
        };
        (!watches.contains_key(name)).then(|| format!("{sentinel} watches {names}"))
    };
    let others: Vec<String> = seeds.iter().filter_map(other).collect();
    if others.is_empty() {
        return Ok(());
    }
    let watches = seen.nodes.keys().filter_map(|sentinel| seen.watch(sentinel, name));
    let primaries: BTreeSet<&Address> = watches.filter_map(|w| w.primary_in(seen)).collect();
    let views = seeds.iter().filter_map(|seed| seen.report(seed)?.sentinel.as_ref());
    let is_watched_twice = views.flat_map(|view| &view.watches).any(|(other, watch)| {
        other != name && watch.primary_in(seen).is_some_and(|node| primaries.contains(node))
    });
    let advice = match is_watched_twice {
        true => {
            "These nodes are watched under two names, and the groups would undo each other's failovers: keep the name that clients ask for, and send SENTINEL REMOVE with the other to the Sentinels that have it"
        }
        false => "Name only Sentinels of this deployment",
    };
    let why = format!("some Sentinels watch `{name}`, but {}. {advice}", list(&others));
    Err(invalid("/seeds", why))
}

/// The deployment's primary, dead or alive; or why the Sentinels' answers do not identify one.
fn primary(
    name: &str,
    sentinels: &Sentinels,
    watches: &[&WatchedPrimary],
    names: &Names,
    seen: &Observation,
) -> Result<Address, String> {
    let watchers = SentinelGroup {
        name: name.to_owned(),
        sentinels: sentinels.watching.clone(),
        members: vec![],
        apart: BTreeSet::new(),
    };
    if let Some((primary, epoch)) = watchers.believed(seen) {
        return match tied_with(primary, epoch, watches, names, seen) {
            None => Ok(primary.clone()),
            Some(other) => Err(format!(
                "name {primary} and {other} as primary in equal numbers, and both take writes: send SENTINEL REMOVE {name} to the Sentinels that name the wrong one"
            )),
        };
    }
    let votes = |own: &WatchedPrimary| watches.iter().filter(|w| w.primary == own.primary).count();
    let newest = watches.iter().max_by_key(|w| (w.epoch, votes(w)));
    let Some((newest, named)) = newest.and_then(|w| Some((w, w.primary_in(seen)?))) else {
        return Err("name nobody as primary: wait for their failover".to_owned());
    };
    match seen.sighting(named) {
        Sighting::Silent(silence) if !silence.is_answer() && newest.is_down() => {
            let roles = newest.replicas.iter().filter_map(|r| seen.report(r.address_in(seen)));
            let is_replaced = roles.into_iter().any(|report| report.role == Role::Primary);
            if is_replaced || following(named, names, seen).len() == 1 {
                if let Some(why) = unread_replica(newest, seen).filter(|_| !is_replaced) {
                    return Err(format!("name {named} as primary, which is down, and {why}"));
                }
                return Err(format!(
                    "name {named} as primary, which is down, and replicas do not wait for it: wait for their failover. If another node leads already, send each Sentinel SENTINEL REMOVE {name}, and SENTINEL MONITOR for that node. Do not start {named} before: clients would be sent to its old data"
                ));
            }
            // The finding `no_primary` says how to go on without losing the data of the replicas.
            Ok(named.clone())
        }
        Sighting::Silent(silence) if !silence.is_answer() => Err(format!(
            "name {named} as primary, which does not answer here ({}): if it runs, correct the address or the firewall; if it has just died, wait for their failover",
            silence.message
        )),
        Sighting::Silent(silence) => {
            let why = cannot_be_read(&silence.code, &silence.message, "credentials.admin");
            Err(format!("name {named} as primary, which {why}"))
        }
        // Sentinels that name a replica, and do not know its primary, never correct themselves.
        Sighting::Seen(_) | Sighting::Unknown => {
            let head = replication::head(named, names, seen).ok();
            head.filter(|head| newest.is_misled(head, seen)).ok_or_else(|| {
                let how = how_to_promote(name, newest, seen).unwrap_or_default();
                format!("name {named} as primary, which does not answer here as one: wait for their failover{how}")
            })
        }
    }
}

/// Why Reeve cannot tell whether the replicas wait for their dead primary. Continues a sentence.
fn unread_replica(watch: &WatchedPrimary, seen: &Observation) -> Option<String> {
    let replicas = || watch.replicas.iter().map(|replica| replica.address_in(seen));
    let mut silent = replicas().filter_map(|node| Some((node, seen.sighting(node).silence()?)));
    if let Some((node, silence)) = silent.clone().find(|(_, silence)| silence.is_answer()) {
        let why = cannot_be_read(&silence.code, &silence.message, "credentials.admin");
        return Some(format!("its replica {node} {why}"));
    }
    let (node, silence) = silent.next().filter(|_| replicas().all(|r| seen.report(r).is_none()))?;
    Some(format!(
        "no replica answers here ({node}: {}): if they run, correct the address or the firewall. Otherwise copy the files of all nodes, and start the one with the newest data first",
        silence.message
    ))
}

/// What to do if all data nodes are replicas, and the Sentinels find none to promote. Continues a
/// sentence.
fn how_to_promote(name: &str, watch: &WatchedPrimary, seen: &Observation) -> Option<String> {
    let replicas = watch.replicas.iter().map(|replica| replica.address_in(seen));
    let nodes: Vec<&Address> = watch.primary_in(seen).into_iter().chain(replicas).collect();
    let mut keys = Vec::new();
    for node in &nodes {
        keys.push(match seen.report(node) {
            Some(report) if report.role == Role::Primary => return None,
            Some(report) => format!("{node} holds {}", count(report.keys, "key")),
            None => format!("{node} does not answer"),
        });
    }
    let is_clear = |heir: &Address| {
        let own = seen.report(heir).filter(|own| own.keys > 0);
        let mut all = nodes.iter().map(|node| seen.report(node));
        own.is_some_and(|own| all.all(|other| other.is_some_and(|r| !has_loaded_more(r, own))))
    };
    let choice = match with_newest_data(nodes.iter().copied(), seen).filter(is_clear) {
        Some(heir) => format!("{heir} has the newest data"),
        None => "Reeve cannot tell which has the newest data, so compare them".to_owned(),
    };
    Some(format!(
        ". No node takes writes ({}); {choice}. If this lasts for a minute, promote that one. First SAVE each node and copy its files, and copy each Sentinel's config file, which alone shows `auth-pass` and `rename-command`. Send each Sentinel SENTINEL REMOVE {name}; send REPLICAOF NO ONE to the chosen node, and have the others follow it (REPLICAOF), each followed by CONFIG REWRITE. Then have each Sentinel watch it (SENTINEL MONITOR {name} IP PORT {}) with the settings of its file (SENTINEL SET), and adopt again",
        keys.join(", "),
        watch.quorum
    ))
}

/// Another node that takes writes, and that as many Sentinels name with the same epoch.
fn tied_with<'a>(
    primary: &Address,
    epoch: u64,
    watches: &[&'a WatchedPrimary],
    names: &Names,
    seen: &'a Observation,
) -> Option<&'a Address> {
    let equals = watches.iter().filter(|w| w.epoch == epoch && !w.fails_over());
    let named: Vec<&Address> = equals.filter_map(|w| w.primary_in(seen)).collect();
    let is_same = |one: &Address, other: &Address| names.name(one) == names.name(other);
    let votes = |node: &Address| named.iter().filter(|other| is_same(node, other)).count();
    let leads = |node: &Address| seen.report(node).is_some_and(|r| r.role == Role::Primary);
    let mut others = named.iter().copied().filter(|node| !is_same(node, primary));
    others.find(|node| leads(node) && votes(node) >= votes(primary))
}

/// Nodes that Sentinels list as replicas, and that do not become members.
fn replicas_left_out(
    watches: &[&WatchedPrimary],
    members: &[Address],
    names: &Names,
    seen: &Observation,
) -> Vec<Warning> {
    let down = watches.iter().flat_map(|watch| &watch.replicas).filter(|replica| replica.is_down());
    let down: BTreeSet<&Address> =
        down.map(|replica| names.name(replica.address_in(seen))).collect();
    let warning = |node: &Address| {
        let why = format!(
            "the Sentinels list the replica {node}, which is down and is left out. If it is to come back, start it before you adopt, or add it afterwards (add_replica): they may promote it also while it is no member"
        );
        Warning::new("ghost_replica", why)
    };
    down.into_iter().filter(|node| !members.contains(node)).map(warning).collect()
}

/// Sentinels that send clients to another node than the primary.
fn dissenters(
    name: &str,
    sentinels: &Sentinels,
    primary: &Address,
    names: &Names,
    seen: &Observation,
) -> Vec<Warning> {
    let warning = |sentinel: &Address| {
        let named = seen.watch(sentinel, name)?.primary_in(seen)?;
        let why = format!(
            "{sentinel} sends clients to {named}, and not to the primary {primary}: see whether {named} has writes that you need"
        );
        (names.name(named) != names.name(primary)).then(|| Warning::new("sentinels_differ", why))
    };
    sentinels.watching.iter().filter_map(warning).collect()
}

/// Warns of Sentinels that do not reach the primary. The finding comes only after 40 seconds.
fn cut_off(name: &str, sentinels: &Sentinels, seen: &Observation) -> Vec<Warning> {
    let warning = |sentinel: &Address| {
        let why = seen.watch(sentinel, name)?.why_cut_off(seen)?;
        Some(Warning::new("sentinel_cut_off", format!("{sentinel} {why}")))
    };
    sentinels.watching.iter().filter_map(warning).collect()
}

/// Warns that Sentinels cannot promote a replica, because commands that they send are renamed.
fn config_renamed(members: &[Address], seen: &Observation) -> Option<Warning> {
    let reports = members.iter().filter_map(|node| Some((node, seen.report(node)?)));
    let why = format!(
        "{}: no failover works, unless each Sentinel was told the other name (rename-command). ACLs keep applications from commands as well",
        RenamedCommands::on(reports)?
    );
    Some(Warning::new("config_renamed", why))
}

/// Reads one option of a watch, to compare it across Sentinels.
type Figure = fn(&WatchedPrimary) -> u64;

/// The Sentinels of a deployment, each under one address.
struct Sentinels {
    watching: Vec<Address>,
    /// `watching` and `silent` together.
    all: Vec<Address>,
    /// Adopted Sentinels that Reeve cannot read, with the reason.
    silent: Vec<(Address, String)>,
    gone: Vec<Address>,
    /// Two that have the same id.
    twins: Option<(Address, Address)>,
}

impl Sentinels {
    fn of(name: &str, seen: &Observation) -> Self {
        // A process may be known by several addresses, and several processes may have one id.
        let mut by_process: BTreeMap<(&String, &String), Address> = BTreeMap::new();
        for address in seen.nodes.keys().filter(|a| seen.watch(a, name).is_some()) {
            if let Some(report) = seen.report(address)
                && let Some(view) = &report.sentinel
            {
                let process = (&view.my_id, &report.run_id);
                by_process.entry(process).or_insert_with(|| address.clone());
            }
        }
        let ids: BTreeSet<&String> = by_process.keys().map(|(id, _)| *id).collect();
        let mut neighbours = by_process.iter().zip(by_process.iter().skip(1));
        let twins = neighbours.find(|((one, _), (next, _))| one.0 == next.0);
        let twins = twins.map(|((_, one), (_, next))| (one.clone(), next.clone()));
        let mut watching: Vec<Address> = by_process.values().cloned().collect();
        watching.sort();
        let watches = watching.iter().filter_map(|a| seen.watch(a, name));
        let mut known: BTreeMap<&Address, bool> = BTreeMap::new();
        for (id, other) in watches.flat_map(|w| &w.sentinels) {
            if let Some(address) = other.address.as_ref().filter(|_| !ids.contains(id)) {
                *known.entry(address).or_default() |= !other.down;
            }
        }
        let of = |lives: bool| -> Vec<Address> {
            known.iter().filter(|(_, l)| **l == lives).map(|(a, _)| (*a).clone()).collect()
        };
        let (mut unheard, mut gone) = (of(true), of(false));
        // If the quorum needs the dead Sentinels, treat them as missing rather than as stale
        // entries.
        let quorum = watching.iter().filter_map(|a| seen.watch(a, name)).map(|w| w.quorum).max();
        if quorum.is_some_and(|quorum| usize::from(quorum) > watching.len() + unheard.len()) {
            unheard.append(&mut gone);
        }
        let mut all: Vec<Address> = watching.iter().chain(&unheard).cloned().collect();
        all.sort();
        let silent = unheard.into_iter().map(|sentinel| {
            let why = match seen.sighting(&sentinel) {
                Sighting::Silent(s) => cannot_be_read(&s.code, &s.message, "credentials.sentinel"),
                Sighting::Seen(_) | Sighting::Unknown => "does not answer here".to_owned(),
            };
            (sentinel, why)
        });
        let silent = silent.collect();
        Self { watching, all, silent, gone, twins }
    }

    fn warnings(&self, watches: &[&WatchedPrimary]) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if let Some((one, other)) = &self.twins {
            warnings.push(Warning::new(
                "sentinel_id_twice",
                format!("{one} and {other} have the same id, since one's sentinel.conf was copied: each takes the other for itself, and they agree on no failover. Take the line `sentinel myid` out of the copies and restart those"),
            ));
        }
        if let Some(watch) = watches.iter().find(|w| usize::from(w.quorum) > self.all.len()) {
            warnings.push(Warning::new(
                "sentinels_missing",
                format!("the quorum is {}, but Reeve found only {} of the Sentinels: one that cannot log in to the primary is unknown to the others, so name each as a seed. Otherwise the next plan lowers the quorum, and failovers do not reach those left out", watch.quorum, self.all.len()),
            ));
        }
        for (sentinel, why) in &self.silent {
            warnings.push(Warning::new(
                "silent_sentinel",
                format!("{sentinel} watches, too, and {why}"),
            ));
        }
        for sentinel in &self.gone {
            warnings.push(Warning::new(
                "ghost_sentinel",
                format!("the others still count the Sentinel {sentinel}, which is gone and is left out: start it again and add it (add_sentinel), or have them forget it by a repair"),
            ));
        }
        let options: [(&str, &str, Figure); 4] = [
            ("quorum", "quorum", |w| u64::from(w.quorum)),
            ("down-after-milliseconds", "down_after_ms", |w| w.down_after_ms),
            ("failover-timeout", "failover_timeout_ms", |w| w.failover_timeout_ms),
            ("parallel-syncs", "parallel_syncs", |w| w.parallel_syncs),
        ];
        for (name, field, _) in options.into_iter().filter(|(.., of)| agreed(watches, of).is_none())
        {
            warnings.push(Warning::new(
                "sentinels_differ",
                format!("the Sentinels do not agree on {name}: name `{field}` in the spec, and all get that value"),
            ));
        }
        warnings
    }
}
