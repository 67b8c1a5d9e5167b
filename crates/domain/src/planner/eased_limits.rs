//! Limits that were relaxed on the nodes by hand, typically in an emergency. Once a primary depends
//! on the new value, the spec's value would evict keys or refuse clients, so unrelated plans leave
//! it alone.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::spec::settings::{MAX_LAG, MIN_REPLICAS};
use crate::model::{Address, Shard, Spec, Terms, Topology, size};
use crate::observed::nodes::refused_writes;
use crate::observed::{Observation, Report};
use crate::steps::configure::{Harm, has_value};

/// The limits, grouped by the resource that they limit together.
const LIMITS: [&[&str]; 3] =
    [&["maxmemory", "maxmemory-policy"], &["maxclients"], &[MIN_REPLICAS, MAX_LAG]];

/// A setting that would be harmful to restore.
#[derive(Debug)]
pub struct EasedLimit {
    /// The value of each node that depends on it.
    values: BTreeMap<Address, String>,
    /// The value for a new shard, which may get keys of any other.
    fallback: String,
    pub why: String,
}

impl EasedLimit {
    fn new(fallback: String, why: String) -> Self {
        Self { values: BTreeMap::new(), fallback, why }
    }

    /// The value for a node that joins a shard with these members; `None` if the spec's value suits them. The members
    /// keep their own.
    #[must_use]
    pub fn value_beside(&self, peers: &[&Address]) -> Option<&String> {
        let own = peers.iter().find_map(|peer| self.values.get(*peer));
        own.or(peers.is_empty().then_some(&self.fallback))
    }
}

/// The limits that both specs have with the same value.
#[must_use]
pub fn unchanged_limits(before: &Spec, after: &Spec) -> BTreeSet<String> {
    let is_unchanged = |name: &&str| {
        before.settings().get(*name).is_some_and(|value| after.settings().get(*name) == Some(value))
    };
    LIMITS
        .concat()
        .into_iter()
        .chain(refused_writes::SETTINGS)
        .filter(is_unchanged)
        .map(str::to_owned)
        .collect()
}

/// The limits, by name, that a plan with these terms does not reset to the spec's value.
#[must_use]
pub fn eased_limits(
    want: &Topology,
    terms: &Terms,
    seen: &Observation,
) -> BTreeMap<String, EasedLimit> {
    // An `apply_settings` that names a limit asks for consent instead.
    let is_named =
        |name: &String| terms.former_settings.values().any(|named| named.contains_key(name));
    let unchanged = |names: &[&str]| {
        let mut wanted = want.spec.settings().clone();
        wanted.retain(|name, _| {
            names.contains(&name.as_str())
                && terms.unchanged_limits.contains(name)
                && !is_named(name)
        });
        wanted
    };
    let mut eased = for_failed_snapshots(&unchanged(&refused_writes::SETTINGS), want, terms, seen);
    for wanted in LIMITS.map(unchanged) {
        if wanted.is_empty() {
            continue;
        }
        let demanded = wanted.get(MIN_REPLICAS).and_then(|least| least.parse::<usize>().ok());
        let shards = want.layout.shards().into_iter().map(|(shard, _)| shard);
        let shards = shards
            .filter(|shard| demanded.is_none_or(|least| least > replicas(shard, terms, seen)));
        let leavers = terms.leavers.keys().filter(|node| demanded.is_none() && serves(node, seen));
        for node in shards.flat_map(|shard| present_or_next_primaries(shard, seen)).chain(leavers) {
            let Some(report) = seen.report(node).filter(|report| report.keys > 0) else { continue };
            let harm = Harm::as_primary(&wanted, report).pop().map(|harm| harm.words().to_owned());
            let Some(harm) = harm.or_else(|| needs_room(node, &wanted, want, seen)) else {
                continue;
            };
            for (name, in_spec) in wanted.iter().filter(|(n, v)| !has_value(report, n, v)) {
                let Some(value) = report.settings.get(name).cloned() else { continue };
                let why = format!(
                    "{name} is not set back to the spec's {in_spec}, because {node} {harm}: choose a value for all nodes with an apply_settings"
                );
                let limit =
                    eased.entry(name.clone()).or_insert(EasedLimit::new(value.clone(), why));
                limit.values.insert(node.clone(), value);
            }
        }
    }
    eased
}

/// Says so if a shard that has yet to get slots was given more memory than the spec allows, as a full target's advice
/// tells people to. Its replicas need that too, or they would evict keys after a failover. A spared limit stays as it is on
/// all nodes, so none may have less than the spec allows.
fn needs_room(
    primary: &Address,
    wanted: &BTreeMap<String, String>,
    want: &Topology,
    seen: &Observation,
) -> Option<String> {
    let in_spec = size::bytes(wanted.get("maxmemory")?).filter(|limit| *limit > 0)?;
    let limit =
        |node: &Address| Some(seen.report(node)?.memory.max_bytes).filter(|limit| *limit > 0);
    let raised = limit(primary).filter(|limit| *limit > in_spec && serves(primary, seen))?;
    let shards = want.layout.shards();
    let (shard, slots) = shards.iter().find(|(shard, _)| shard.members.contains(primary))?;
    let is_needed = !slots.difference(&seen.view(primary)?.my_slots()).is_empty()
        && shard.members.iter().filter_map(limit).all(|limit| limit >= raised)
        && want.layout.members().into_iter().filter_map(limit).all(|limit| limit >= in_spec);
    is_needed.then(|| "may need the room for the slots that it gets".to_owned())
}

/// The settings that let members go on after a failed snapshot. All members keep theirs, since one that makes no
/// snapshots does not show whether its disk is full too. New nodes get the spec's.
fn for_failed_snapshots(
    wanted: &BTreeMap<String, String>,
    want: &Topology,
    terms: &Terms,
    seen: &Observation,
) -> BTreeMap<String, EasedLimit> {
    let mut eased = BTreeMap::new();
    for node in want.layout.members().into_iter().filter(|node| !terms.joining.contains(*node)) {
        let would_stop = |report: &&Report| refused_writes::begins_to_stop(report, wanted);
        let Some(report) = seen.report(node).filter(would_stop) else { continue };
        for (name, in_spec) in wanted.iter().filter(|(n, v)| !has_value(report, n, v)) {
            let why = format!(
                "{name} is not set back to the spec's {in_spec}, because {node} {}: mend its disk, send it BGSAVE, and ask for repair",
                Harm::CannotSave.words()
            );
            eased.entry(name.clone()).or_insert(EasedLimit::new(in_spec.clone(), why));
        }
    }
    eased
}

fn serves(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(Report::serves)
}

/// The serving members, or all members if none serves, since one of them will.
fn present_or_next_primaries<'a>(shard: &'a Shard, seen: &Observation) -> Vec<&'a Address> {
    let is_led = shard.members.iter().any(|node| serves(node, seen));
    shard.members.iter().filter(|node| !is_led || serves(node, seen)).collect()
}

/// How many replicas a shard has, or gets within a moment: a plan connects all members that answer, but new and empty
/// ones need a full copy first, and one that cannot reach its running primary may never get through.
fn replicas(shard: &Shard, terms: &Terms, seen: &Observation) -> usize {
    let is_cut_off = |replica: &Report| {
        shard.members.iter().any(|node| serves(node, seen) && seen.is_followed(node, replica))
    };
    let counts = |node: &&Address| {
        seen.report(node).is_some_and(|r| {
            r.replication.link_up
                || (r.keys > 0
                    && !r.replication.sync_in_progress
                    && !terms.joining.contains(*node)
                    && !is_cut_off(r))
        })
    };
    shard.members.iter().filter(counts).count().saturating_sub(1)
}
