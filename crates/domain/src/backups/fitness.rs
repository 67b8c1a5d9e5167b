//! Whether what is to be restored fits the primaries that get it.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};

use super::recovery::Restorable;
use crate::model::backup::{Feature, ShardBackup};
use crate::model::restore::Stop;
use crate::model::size::size;
use crate::model::text::list;
use crate::model::{Address, SlotSet};
use crate::observed::Report;

/// A node of the target. Replicas have to read what their primary is given.
#[derive(Debug, Clone, Copy)]
pub struct Receiver<'a> {
    pub node: &'a Address,
    pub report: &'a Report,
    /// Those of its shard; empty outside of clusters.
    pub slots: &'a SlotSet,
}

/// What the archive and the target's servers say about a restore.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RestoreFacts {
    pub restorable: Restorable,
    pub asked_at: DateTime<Utc>,
    /// Those of the archived commands that the target does not have.
    pub unknown_commands: Vec<String>,
    pub may_change_users: bool,
}

impl Restorable {
    #[must_use]
    pub fn features(&self) -> BTreeSet<Feature> {
        self.backup
            .shards
            .iter()
            .flat_map(|shard| shard.contents.features.iter().copied())
            .collect()
    }

    #[must_use]
    pub fn commands(&self) -> BTreeSet<String> {
        self.replays.values().flat_map(|(timeline, _)| timeline.commands.iter().cloned()).collect()
    }

    /// Why a node cannot hold this data, whatever its size.
    #[must_use]
    pub fn misfits(&self, Receiver { node, report, .. }: Receiver<'_>) -> Vec<String> {
        let unfit: Vec<&str> = self
            .features()
            .into_iter()
            .filter(|it| !it.fits(report.capabilities()))
            .map(Feature::words)
            .collect();
        let mut all = Vec::new();
        all.extend((!unfit.is_empty()).then(|| {
            format!(
                "the backup has {}, which cannot be converted for {}",
                list(&unfit),
                report.release()
            )
        }));
        let shards = self.backup.shards.iter();
        let with_values =
            shards.clone().filter(|shard| shard.contents.features.contains(&Feature::ModuleValues));
        let lacking: BTreeSet<&String> = with_values
            .clone()
            .flat_map(|shard| shard.modules.difference(&report.modules))
            .collect();
        if !lacking.is_empty() || (with_values.count() > 0 && report.modules.is_empty()) {
            let which = if lacking.is_empty() {
                "modules".to_owned()
            } else {
                list(&Vec::from_iter(lacking))
            };
            all.push(format!(
                "the backup has values of modules, and {node} has not loaded {which}"
            ));
        }
        let of_streams = self.replays.values().map(|(timeline, _)| timeline.highest_database);
        let highest = shards
            .map(|shard| shard.contents.highest_database)
            .chain(of_streams)
            .max()
            .unwrap_or(0);
        if let Some(databases) = report
            .databases()
            .or(report.cluster_enabled.then_some(1))
            .filter(|count| *count <= highest)
        {
            all.push(format!(
                "the backup has keys in database {highest}, and the target has only {databases}"
            ));
        }
        all
    }

    /// The memory that a node needs for its share, if keys are spread evenly over slots.
    #[must_use]
    pub fn memory_for(&self, receiver: Receiver<'_>) -> u64 {
        let share = |slots: &SlotSet, bytes: u64| match receiver.slots.is_empty() {
            true => bytes,
            false => {
                bytes.saturating_mul(slots.intersection(receiver.slots).count() as u64)
                    / slots.count().max(1) as u64
            }
        };
        let shares = self.backup.shards.iter().map(|shard| {
            share(shard.slots.as_ref().unwrap_or(&SlotSet::all()), shard.memory_bytes)
        });
        shares.fold(0, u64::saturating_add)
    }

    /// How many bytes of commands follow the snapshots at most.
    #[must_use]
    pub fn replayed_bytes(&self) -> u64 {
        let of_shard = |shard: &ShardBackup| {
            let (timeline, stop) = self.replays.get(&shard.index)?;
            let end = if let Stop::AtOffset(end) = stop { *end } else { timeline.archived };
            Some(end.saturating_sub(shard.position.as_ref()?.offset))
        };
        self.backup.shards.iter().filter_map(of_shard).fold(0, u64::saturating_add)
    }

    /// Why its share may not fit beside `staying` bytes, if so.
    #[must_use]
    pub fn overflow(&self, receiver: Receiver<'_>, staying: u64) -> Option<String> {
        let Receiver { node, report, .. } = receiver;
        let needed = self.memory_for(receiver);
        let limits = [
            ("`maxmemory`", report.memory.max_bytes),
            ("machine's memory", report.statistics.machine_bytes),
        ];
        let (name, limit) = limits
            .into_iter()
            .find(|(_, limit)| *limit > 0 && needed.saturating_add(staying) > *limit)?;
        let beside =
            if staying > 0 { format!(" beside its {}", size(staying)) } else { String::new() };
        Some(format!(
            "{node} would get about {}{beside}, and its {name} is {}",
            size(needed),
            size(limit)
        ))
    }
}
