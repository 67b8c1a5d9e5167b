//! Estimates what `MEMORY USAGE key SAMPLES 0` says of a value in an RDB file, whose type tells its encoding. The
//! constants were measured on 64-bit servers with jemalloc and their default settings.

use crate::Result;
use crate::rdb::{Element, Item, Key, Kind, RdbReader, StreamId};

const OBJECT: u64 = 16;
const DICTIONARY_ENTRY: u64 = 24;
const EMPTY_LISTPACK: u64 = 7;
const LIST_NODE: u64 = 8192;
const STREAM_NODE: u64 = 4096;
const ENTRIES_OF_STREAM_NODE: u64 = 100;

/// The generations of servers that keep the same data in different amounts of memory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemoryLayout {
    Redis6,
    /// Every list is a chain of nodes.
    Redis70,
    /// Up to Redis 8.0 and Valkey 8.0.
    Redis72,
    /// The name is part of the value's object.
    Redis82,
    /// So it is here, and collections have hash tables with buckets.
    Valkey81,
    /// Longer strings are part of the object too.
    Valkey91,
}

pub(super) struct Measured {
    pub kind: &'static str,
    pub bytes: u64,
    pub elements: u64,
}

/// The type of values that are measured by their size in the file.
pub(super) const OTHER: &str = "other";

/// Rounds up to a size class of jemalloc.
fn allocated(bytes: u64) -> u64 {
    bytes.next_multiple_of((bytes.next_power_of_two() / 8).max(8))
}

/// A string with its header.
fn dynamic_string(length: u64) -> u64 {
    length
        + match length {
            0..32 => 2,
            32..256 => 4,
            256..65_536 => 6,
            _ => 10,
        }
}

fn integer(text: &[u8]) -> Option<i64> {
    let text = Some(text)
        .filter(|text| text.len() <= 20 && text.last().is_some_and(u8::is_ascii_digit))?;
    crate::resp::number(text)
        .filter(|number| itoa::Buffer::new().format(*number).as_bytes() == text)
}

fn length(item: Item<'_>) -> u64 {
    match item {
        Item::Text(text) => text.len() as u64,
        Item::Number(number) => itoa::Buffer::new().format(number).len() as u64,
    }
}

/// An entry of a listpack.
fn packed(item: Item<'_>) -> u64 {
    match item {
        Item::Number(0..128) => 2,
        Item::Number(-4096..4096) => 3,
        Item::Number(number) => [4, 5, 6, 10][integer_width(number, &[16, 24, 32])],
        Item::Text(text) if text.len() < 64 => text.len() as u64 + 2,
        Item::Text(text) => text.len() as u64 + 4,
    }
}

/// How many of these numbers of bits are too few for it.
fn integer_width(number: i64, bits: &[u32]) -> usize {
    bits.iter().filter(|bits| number.unsigned_abs() >> (**bits - 1) > 0).count()
}

fn packed_score(score: f64) -> u64 {
    if score.fract() == 0.0 {
        packed(Item::Number(score as i64))
    } else {
        score.to_string().len().min(24) as u64 + 2
    }
}

/// What a value's elements come to, in either encoding.
#[derive(Default)]
struct Sums {
    kind: Option<&'static str>,
    elements: u64,
    /// In a listpack; of a stream, in its last node.
    packed: u64,
    /// With an allocation each; of a stream, all but its last node.
    apart: u64,
    is_integer: bool,
    widest_integer: usize,
    /// The first id of a stream's last node, and how many entries that has.
    stream_node: (StreamId, u64),
}

impl MemoryLayout {
    /// Of a release such as `Valkey 9.1.0`.
    #[must_use]
    pub fn of(release: &str) -> Self {
        let (flavor, version) = release.split_once(' ').unwrap_or_default();
        let mut numbers = version.split('.').map(|number| number.parse::<u32>().ok());
        match (flavor, numbers.next().flatten().zip(numbers.next().flatten())) {
            ("Valkey", Some(version)) if version >= (9, 1) => Self::Valkey91,
            ("Valkey", Some(version)) if version >= (8, 1) => Self::Valkey81,
            ("Redis", Some(version)) if version >= (8, 2) => Self::Redis82,
            ("Redis", Some((..7, _))) => Self::Redis6,
            ("Redis", Some((7, 0))) => Self::Redis70,
            _ => Self::Redis72,
        }
    }

    fn has_buckets(self) -> bool {
        matches!(self, Self::Valkey81 | Self::Valkey91)
    }

    fn embeds_names(self) -> bool {
        self.has_buckets() || self == Self::Redis82
    }

    /// Some versions count a listpack's bytes, and not its allocation.
    fn listpack(self, entries: u64) -> u64 {
        let bytes = EMPTY_LISTPACK + entries;
        if matches!(self, Self::Redis6 | Self::Redis82) { bytes } else { allocated(bytes) }
    }

    fn table(self, entries: u64) -> u64 {
        if self.has_buckets() {
            80 + entries.div_ceil(7).next_power_of_two() * 64 + entries * 2
        } else {
            56 + entries.max(4).next_power_of_two() * 8 + entries * DICTIONARY_ENTRY
        }
    }

    /// The share of a stream's trees that falls to each node, and to each pending entry.
    fn stream_trees(self) -> (u64, u64) {
        match self {
            Self::Redis82 => (60, 215),
            Self::Valkey81 | Self::Valkey91 => (60, 125),
            _ => (600, 1030),
        }
    }

    /// Reads the value that follows.
    pub(super) fn measure(
        self,
        reader: &mut RdbReader<'_>,
        kind: Kind,
        key: &Key,
    ) -> Result<Measured> {
        let (mut sums, start) = (Sums::default(), reader.offset());
        reader.decode(kind, &mut |element| {
            self.add(&mut sums, element);
            Ok(())
        })?;
        let name = dynamic_string(key.name.len() as u64);
        let (object, beside) = if self.embeds_names() {
            (OBJECT + 1 + name + if key.expires_at.is_some() { 8 } else { 0 }, 0)
        } else {
            (OBJECT, DICTIONARY_ENTRY + allocated(name))
        };
        let bytes = match sums.kind {
            Some("string") => self.string(object, &sums),
            Some(_) => allocated(object) + self.collection(kind, &sums),
            None => allocated(object) + reader.offset() - start,
        };
        Ok(Measured {
            kind: sums.kind.unwrap_or(OTHER),
            bytes: beside + bytes,
            elements: sums.elements,
        })
    }

    fn string(self, object: u64, sums: &Sums) -> u64 {
        let together = object + sums.elements + 4;
        match self {
            _ if sums.is_integer => allocated(object),
            Self::Valkey91 if together - 8 <= 128 => allocated(together - 8).max(32),
            _ if together <= 64 => allocated(together),
            _ => allocated(object) + allocated(dynamic_string(sums.elements)),
        }
    }

    fn collection(self, kind: Kind, sums: &Sums) -> u64 {
        match kind {
            Kind::Redis(1 | 10 | 14 | 18) => {
                let (full, rest) = (sums.packed / LIST_NODE, sums.packed % LIST_NODE);
                let is_chain = full > 0 || matches!(self, Self::Redis6 | Self::Redis70);
                full * LIST_NODE + self.listpack(rest) + if is_chain { 80 + full * 40 } else { 0 }
            }
            Kind::Redis(11) => allocated(8 + sums.elements * (2 << sums.widest_integer)),
            // The head of a skip list has all levels.
            Kind::Redis(3 | 5) => 680 + self.table(sums.elements) + sums.apart,
            Kind::Redis(2 | 4 | 22 | 24) | Kind::Valkey(_) => {
                self.table(sums.elements) + sums.apart
            }
            _ if kind.is_stream() => {
                let reserves = !matches!(self, Self::Redis6 | Self::Redis82) && sums.elements > 0;
                let last = self.listpack(sums.packed).max(if reserves { STREAM_NODE } else { 0 });
                sums.apart + last + self.stream_trees().0.max(200)
            }
            _ => self.listpack(sums.packed),
        }
    }

    fn add(self, sums: &mut Sums, element: Element<'_>) {
        let string = |item| dynamic_string(length(item));
        let (kind, in_listpack, apart) = match element {
            Element::Bytes(bytes) => {
                sums.is_integer = sums.elements == 0 && integer(bytes).is_some();
                (sums.kind, sums.elements) = (Some("string"), sums.elements + bytes.len() as u64);
                return;
            }
            Element::Listed(item) => ("list", packed(item), 0),
            Element::Member(item) => {
                if let Item::Number(number) = item {
                    sums.widest_integer = sums.widest_integer.max(integer_width(number, &[16, 32]));
                }
                ("set", packed(item), allocated(string(item)))
            }
            Element::Scored(item, score) => {
                let node = if self.embeds_names() { 40 } else { 48 };
                ("zset", packed(item) + packed_score(score), node + allocated(string(item)))
            }
            Element::Field { name, value, .. } if self.embeds_names() => {
                ("hash", packed(name) + packed(value), allocated(string(name) + string(value)))
            }
            Element::Field { name, value, .. } => (
                "hash",
                packed(name) + packed(value),
                allocated(string(name)) + allocated(string(value)),
            ),
            Element::Entry(id, pairs) => return self.add_entry(sums, id, pairs),
            Element::StreamEnd { .. } => return sums.kind = Some("stream"),
            Element::Pending { .. } => return sums.apart += self.stream_trees().1,
            Element::Group { .. } | Element::Consumer(_) => {
                return sums.apart += self.stream_trees().0.max(100);
            }
            Element::Addition { .. } => return,
        };
        sums.kind = Some(kind);
        sums.elements += 1;
        sums.packed += in_listpack;
        sums.apart += apart;
    }

    /// Fills nodes as the server does. Entries are taken to have the fields of their node's first.
    fn add_entry(self, sums: &mut Sums, id: StreamId, pairs: &[Item<'_>]) {
        let every_other =
            |skipped| pairs.iter().skip(skipped).step_by(2).copied().map(packed).sum::<u64>();
        let (values, entries) = (every_other(1), sums.stream_node.1);
        if entries > 0 && (entries == ENTRIES_OF_STREAM_NODE || sums.packed + values >= STREAM_NODE)
        {
            sums.apart += self.listpack(sums.packed) + self.stream_trees().0;
            sums.stream_node.1 = 0;
        }
        if sums.stream_node.1 == 0 {
            (sums.stream_node.0, sums.packed) = (id, 8 + every_other(0));
        }
        let first = sums.stream_node.0;
        let distance = |now: u64, then| packed(Item::Number(now.wrapping_sub(then).cast_signed()));
        sums.packed += 4 + distance(id.0, first.0) + distance(id.1, first.1) + values;
        sums.stream_node.1 += 1;
        sums.elements += 1;
    }
}
