//! What would break if a topology became the copy of a source.

use std::collections::BTreeSet;

use crate::model::size::size;
use crate::model::source::{ShardFacts, SourceShard};
use crate::model::text::with_commas;
use crate::model::{Address, Mode, SlotSet, SourceSpec, Topology, Warning};
use crate::observed::Observation;

/// Modules that servers list although they are built in, and that have no values of their own or only rare ones.
const BUILT_IN: [&str; 2] = ["lua", "vectorset"];

/// Why the source must not be copied at all, if so: its first step would delete its keys.
#[must_use]
pub fn why_itself(shard: &SourceShard, wanted: &Topology, seen: &Observation) -> Option<String> {
    let is_shared = |node: &&Address| {
        shard.members().any(|theirs| theirs == *node)
            || seen
                .report(node)
                .is_some_and(|report| report.replication.replid == shard.end.history)
    };
    let node = wanted.layout.members().into_iter().find(is_shared)?;
    Some(format!("{node} is a node of the source too: a copy needs nodes of its own"))
}

/// The reasons to refuse, and the warnings.
#[must_use]
pub fn check(
    source: &SourceSpec,
    facts: &[ShardFacts],
    wanted: &Topology,
    seen: &Observation,
) -> (Vec<String>, Vec<Warning>) {
    let is_cluster = wanted.spec.mode() == Mode::Cluster;
    let mut misfits: BTreeSet<String> =
        facts.iter().filter_map(|one| why_itself(&one.shard, wanted, seen)).collect();
    let mut warnings = Vec::new();
    let databases = facts.iter().flat_map(|one| &one.shard.databases);
    for database in
        databases.filter(|database| is_cluster && source.database_for(**database) > Some(0))
    {
        misfits.insert(format!("the source has keys in database {database}, and a cluster has only database 0: choose one in `databases`"));
    }
    let is_whole = source.keys.is_empty() && source.databases.is_none();
    let modules: BTreeSet<&String> = facts
        .iter()
        .flat_map(|one| &one.modules)
        .filter(|name| !BUILT_IN.contains(&name.as_str()))
        .collect();
    let (mut lacking, mut overflows) = (BTreeSet::new(), Vec::new());
    for (shard, slots) in wanted.layout.shards() {
        let slots = if is_cluster { slots.clone() } else { SlotSet::all() };
        let share = |one: &ShardFacts| {
            let theirs = one.shard.served();
            (one.shard.bytes / theirs.count().max(1) as u64)
                .saturating_mul(theirs.intersection(&slots).count() as u64)
        };
        let bytes = facts.iter().map(share).fold(0, u64::saturating_add);
        for (node, report) in
            shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)))
        {
            lacking.extend(modules.iter().filter(|name| !report.modules.contains(**name)).copied());
            // A spec that names the limit has not set it yet.
            let (limit, is_changing) =
                (report.memory.max_bytes, wanted.spec.settings().contains_key("maxmemory"));
            if limit > 0 && bytes > limit {
                let why = format!(
                    "{node} would get about {}, and its `maxmemory` is {}",
                    size(bytes),
                    size(limit)
                );
                if is_whole && !is_changing {
                    _ = misfits.insert(format!("{why}: raise that first"))
                } else {
                    overflows.push(why)
                }
            }
            if facts.iter().any(|one| one.has_functions) && !report.capabilities().functions {
                misfits.insert(format!("the source has functions, which {node} is too old for"));
            }
        }
    }
    warnings.extend(
        overflows
            .first()
            .map(|why| Warning::new("may_not_fit", format!("with all keys of the source, {why}"))),
    );
    if !lacking.is_empty() {
        let why = format!(
            "this topology lacks the source's modules {}: the copy stops at the first key of theirs",
            with_commas(lacking)
        );
        warnings.push(Warning::new("may_not_fit", why));
    }
    let of_single = facts.iter().filter(|one| is_cluster && one.shard.slots.is_none());
    let commands: BTreeSet<&String> = of_single.flat_map(|one| &one.with_several_keys).collect();
    if !commands.is_empty() {
        let why = format!(
            "the source has run {}. A cluster answers CROSSSLOT unless all keys of one command or transaction share a hash tag, as {{user:1}}:cart and {{user:1}}:name do",
            with_commas(commands)
        );
        warnings.push(Warning::new("cross_slot", why));
    }
    if facts.iter().any(|one| !one.may_tap) {
        let why = "the source does not let Reeve replicate, so it is copied by SCAN, and nobody may write to it during the last pass";
        warnings.push(Warning::new("by_scan", why));
    } else if facts.iter().any(|one| !one.shard.server.syncs_diskless) {
        let why = "unless `repl-diskless-sync` is on there, the source writes its snapshot file for a full sync, also with persistence off";
        warnings.push(Warning::new("source_saves", why));
    }
    (misfits.into_iter().collect(), warnings)
}
