//! Sums up the keys of RDB files.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use reeve_domain::model::key_report::{BiggestKey, KeyReport, ShardUsage, TypeUsage};

use super::names::shown;
use super::prefixes::{Prefixes, Usage};
use super::sizes::{MemoryLayout, OTHER};
use super::slots::BySlot;
use crate::Result;
use crate::rdb::{Key, RdbReader, Record};

const BIGGEST: usize = 50;

#[derive(Default)]
pub struct Tally {
    /// The biggest first.
    biggest: Vec<BiggestKey>,
    prefixes: Prefixes,
    types: BTreeMap<&'static str, Usage>,
    shards: Vec<ShardUsage>,
}

impl Tally {
    /// Reads a whole file. Of `shard`, only what names it counts.
    pub fn of(
        reader: &mut RdbReader<'_>,
        layout: MemoryLayout,
        shard: ShardUsage,
        is_cluster: bool,
    ) -> Result<Self> {
        let (mut tally, mut slots, mut key) =
            (Self::default(), BySlot::new(is_cluster), Key::default());
        loop {
            let value = match reader.next(&mut key)? {
                Record::Value(kind) => layout.measure(reader, kind, &key)?,
                Record::Functions(_) | Record::ModuleData => continue,
                Record::End => break,
            };
            let usage = Usage {
                keys: 1,
                bytes: value.bytes,
                without_expiry: key.expires_at.is_none().into(),
            };
            tally.prefixes.add(&key.name, usage);
            tally.types.entry(value.kind).or_default().add(usage);
            let slot = slots.add(&key.name, value.bytes);
            if tally.biggest.get(BIGGEST - 1).is_none_or(|last| last.bytes < value.bytes) {
                tally.note_big(BiggestKey {
                    key: shown(&key.name),
                    kind: value.kind.to_owned(),
                    bytes: value.bytes,
                    elements: value.elements,
                    database: key.database,
                    shard: shard.index,
                    slot,
                });
            }
        }
        let Usage { keys, bytes, .. } = tally.prefixes.total();
        tally.shards.push(ShardUsage { keys, bytes, fullest_slot: slots.largest(), ..shard });
        Ok(tally)
    }

    fn note_big(&mut self, key: BiggestKey) {
        self.biggest.insert(self.biggest.partition_point(|other| other.bytes >= key.bytes), key);
        self.biggest.truncate(BIGGEST);
    }

    pub fn merge(&mut self, other: Self) {
        other.biggest.into_iter().for_each(|key| self.note_big(key));
        self.prefixes.merge(other.prefixes);
        other
            .types
            .into_iter()
            .for_each(|(kind, usage)| self.types.entry(kind).or_default().add(usage));
        self.shards.extend(other.shards);
    }

    pub fn fill_in(self, report: &mut KeyReport) {
        let total = self.prefixes.total();
        (report.keys, report.bytes, report.without_expiry) =
            (total.keys, total.bytes, total.without_expiry);
        (report.biggest, report.prefixes, report.shards) =
            (self.biggest, self.prefixes.listed(), self.shards);
        report.shards.sort_by_key(|shard| shard.index);
        report.blind_spots.extend(self.types.contains_key(OTHER).then(|| {
            "Values of the type `other`, such as those of modules, count with their size in a snapshot. They take more memory.".to_owned()
        }));
        let listed = |(kind, usage): (&str, Usage)| TypeUsage {
            kind: kind.to_owned(),
            keys: usage.keys,
            bytes: usage.bytes,
        };
        report.types = self.types.into_iter().map(listed).collect();
        report.types.sort_by_key(|usage| Reverse(usage.bytes));
    }
}
