//! Walks through one value, whatever its encoding, and tells its elements.

use std::collections::HashMap;

use super::input::Input;
use super::kind::Kind;
use super::packed::{self, Item};
use crate::Result;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct StreamId(pub u64, pub u64);

impl std::fmt::Display for StreamId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}-{}", self.0, self.1)
    }
}

/// A part of a value. Times are milliseconds since 1970.
#[derive(Debug, Clone, Copy)]
pub enum Element<'a> {
    /// The next piece of a string.
    Bytes(&'a [u8]),
    /// The next element of a list.
    Listed(Item<'a>),
    Member(Item<'a>),
    Scored(Item<'a>, f64),
    Field {
        name: Item<'a>,
        value: Item<'a>,
        expires_at: Option<i64>,
    },
    /// An entry of a stream, with its fields and values in turn.
    Entry(StreamId, &'a [Item<'a>]),
    /// Follows the entries of a stream. `counters` are the entries ever added, and the greatest id that was deleted.
    StreamEnd {
        length: u64,
        last_id: StreamId,
        counters: Option<(u64, StreamId)>,
    },
    Group {
        name: &'a [u8],
        last_id: StreamId,
        entries_read: Option<u64>,
    },
    /// Of the last group.
    Consumer(&'a [u8]),
    /// Of the last group. An entry that was released has no consumer.
    Pending {
        id: StreamId,
        consumer: Option<&'a [u8]>,
        delivered_at: i64,
        deliveries: u64,
    },
    /// The bytes between these offsets came with this type of stream, and earlier types do without them.
    Addition {
        since: u8,
        from: u64,
        to: u64,
    },
}

pub(super) type Visitor<'v> = &'v mut dyn FnMut(Element<'_>) -> Result<()>;

/// The field names that hashes share in Redis 8.10, by the id of their template.
pub(super) type Templates = HashMap<u64, Vec<Vec<u8>>>;

pub(super) struct Walk<'w, 'i, 'v> {
    pub input: &'w mut Input<'i>,
    pub templates: &'w Templates,
    /// Without one, strings are passed over and not decoded.
    pub visitor: Option<Visitor<'v>>,
    /// See [`packed::listpack`].
    pub is_disputed: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Packing {
    Listpack,
    Ziplist,
    Intset,
    Zipmap,
}

/// Makes an element of some consecutive items; `None` if they make no sense.
type Shape = (usize, for<'a> fn(&[Item<'a>]) -> Option<Element<'a>>);

const LIST: Shape = (1, |items| Some(Element::Listed(items[0])));
const SET: Shape = (1, |items| Some(Element::Member(items[0])));
const SORTED_SET: Shape = (2, |items| Some(Element::Scored(items[0], items[1].score()?)));
const HASH: Shape = (2, |items| Some(field(items[0], items[1], None)));
const EXPIRING_HASH: Shape =
    (3, |items| Some(field(items[0], items[1], Some(items[2].integer()?))));

fn field<'a>(name: Item<'a>, value: Item<'a>, expires_at: Option<i64>) -> Element<'a> {
    Element::Field { name, value, expires_at: expires_at.filter(|at| *at > 0) }
}

impl Walk<'_, '_, '_> {
    pub fn value(&mut self, kind: Kind) -> Result<()> {
        let (mut one, mut other) = (Vec::new(), Vec::new());
        match kind {
            Kind::Redis(0) => match &mut self.visitor {
                Some(visit) => {
                    visit(Element::Bytes(&[]))?;
                    self.input.string_chunks(|chunk| visit(Element::Bytes(chunk)))
                }
                None => self.input.skip_string(),
            },
            Kind::Redis(byte @ (1 | 2)) => self.each(|walk| {
                let item = walk.item(&mut one)?;
                walk.tell(if byte == 1 { Element::Listed(item) } else { Element::Member(item) })
            }),
            Kind::Redis(byte @ (3 | 5)) => self.each(|walk| {
                let (member, score) = (walk.item(&mut one)?, walk.score(byte == 5)?);
                walk.tell(Element::Scored(member, score))
            }),
            Kind::Redis(byte @ (4 | 22 | 24)) => {
                // Expiries are stored as their distance from just before the earliest.
                let origin =
                    if byte == 24 { self.input.milliseconds()?.wrapping_sub(1) } else { 0 };
                self.each(|walk| {
                    let distance = if byte == 4 { 0 } else { walk.input.length()? };
                    let expires_at =
                        (distance > 0).then(|| origin.saturating_add_unsigned(distance));
                    let (name, value) = (walk.item(&mut one)?, walk.item(&mut other)?);
                    walk.tell(field(name, value, expires_at))
                })
            }
            Kind::Valkey(22) => self.each(|walk| {
                let (name, value) = (walk.item(&mut one)?, walk.item(&mut other)?);
                let expires_at = walk.input.milliseconds()?;
                walk.tell(field(name, value, Some(expires_at)))
            }),
            Kind::Redis(9) => self.packed(Packing::Zipmap, HASH),
            Kind::Redis(10) => self.packed(Packing::Ziplist, LIST),
            Kind::Redis(11) => self.packed(Packing::Intset, SET),
            Kind::Redis(12) => self.packed(Packing::Ziplist, SORTED_SET),
            Kind::Redis(13) => self.packed(Packing::Ziplist, HASH),
            Kind::Redis(14) => self.each(|walk| walk.packed(Packing::Ziplist, LIST)),
            Kind::Redis(16) => self.packed(Packing::Listpack, HASH),
            Kind::Redis(17) => self.packed(Packing::Listpack, SORTED_SET),
            Kind::Redis(18) => self.each(|walk| match walk.input.length()? {
                1 => walk.item(&mut one).and_then(|item| walk.tell(Element::Listed(item))),
                2 => walk.packed(Packing::Listpack, LIST),
                _ => Err(walk.input.damaged("a node of a list is of no known kind")),
            }),
            Kind::Redis(20) => self.packed(Packing::Listpack, SET),
            Kind::Redis(23) => self.packed(Packing::Listpack, EXPIRING_HASH),
            Kind::Redis(25) => self
                .input
                .milliseconds()
                .and_then(|_| self.packed(Packing::Listpack, EXPIRING_HASH)),
            Kind::Redis(byte @ 29..=32) => self.hash_by_template(byte),
            kind => self.opaque(kind),
        }
    }

    /// Passes over a value whose elements no commands could write.
    fn opaque(&mut self, kind: Kind) -> Result<()> {
        let after_length =
            |walk: &mut Self| walk.input.length().and_then(|_| walk.input.skip_string());
        match kind {
            Kind::Redis(7) => self.input.length().and_then(|_| skip_module_items(self.input)),
            Kind::Redis(28) => {
                let count = self.input.length()?;
                if self.input.length()? == 1 {
                    self.input.length()?;
                }
                (0..count).try_for_each(|_| match (self.input.length()?, self.input.length()?) {
                    (_, 0 | 3) => self.input.skip_string(),
                    (_, 1 | 2) => self.input.array::<8>().map(drop),
                    _ => Err(self.input.damaged("an element of an array is of no known kind")),
                })
            }
            Kind::Redis(33) => after_length(self),
            Kind::Redis(34) => self.input.milliseconds().and_then(|_| self.input.skip_string()),
            Kind::Redis(35) => self.input.milliseconds().and_then(|_| self.each(after_length)),
            Kind::Redis(36) => self.input.length().map(drop),
            Kind::Valkey(23) => self.each(|walk| {
                walk.input.skip_string()?;
                walk.each(|walk| walk.input.skip_string().and_then(|()| walk.input.skip_string()))
            }),
            kind => Err(self.input.unknown(format!("a value of type {}", kind.byte()))),
        }
    }

    /// Types 29 and 31 have their field names before the values; 30 and 32 name a template.
    fn hash_by_template(&mut self, byte: u8) -> Result<()> {
        let (mut bytes, mut own) = (Vec::new(), Vec::new());
        if byte % 2 == 1 && self.input.length()? == 0 {
            self.input.string(&mut bytes)?;
            own = self
                .unpack(&bytes, Packing::Listpack)?
                .iter()
                .map(|name| name.bytes().into_owned())
                .collect();
        } else if byte % 2 == 1 {
            own = read_strings(self.input)?;
        }
        let templates = self.templates;
        let template =
            |id: Option<u64>| if byte % 2 == 1 { Some(&own) } else { templates.get(&id?) };
        if byte >= 31 {
            let id = if byte == 32 { Some(self.input.length()?) } else { None };
            let names = template(id).ok_or_else(|| self.input.damaged("a hash has no template"))?;
            return names.iter().try_for_each(|name| {
                let value = self.item(&mut bytes)?;
                self.tell(field(Item::Text(name), value, None))
            });
        }
        self.input.string(&mut bytes)?;
        let items = self.unpack(&bytes, Packing::Listpack)?;
        let id = items.first().and_then(|id| id.integer()?.try_into().ok());
        let names = template(id).filter(|names| names.len() + 1 == items.len());
        let names = names.ok_or_else(|| self.input.damaged("a hash does not fit its template"))?;
        names
            .iter()
            .zip(&items[1..])
            .try_for_each(|(name, value)| self.tell(field(Item::Text(name), *value, None)))
    }

    /// Reads a count, and calls `one` so many times.
    pub fn each(&mut self, mut one: impl FnMut(&mut Self) -> Result<()>) -> Result<()> {
        (0..self.input.length()?).try_for_each(|_| one(self))
    }

    pub fn tell(&mut self, element: Element<'_>) -> Result<()> {
        self.visitor.as_mut().map_or(Ok(()), |visit| visit(element))
    }

    /// A string; empty if nobody listens.
    pub fn item<'b>(&mut self, buffer: &'b mut Vec<u8>) -> Result<Item<'b>> {
        if self.visitor.is_some() {
            self.input.string(buffer)?
        } else {
            self.input.skip_string()?
        }
        Ok(Item::Text(buffer))
    }

    fn score(&mut self, is_binary: bool) -> Result<f64> {
        let score = match if is_binary { None } else { Some(self.input.byte()?) } {
            None => Some(f64::from_le_bytes(self.input.array()?)),
            Some(253) => None,
            Some(254) => Some(f64::INFINITY),
            Some(255) => Some(f64::NEG_INFINITY),
            Some(length) => {
                let text = (0..length).map(|_| self.input.byte()).collect::<Result<Vec<_>>>()?;
                Item::Text(&text).score()
            }
        };
        score
            .filter(|score| !score.is_nan())
            .ok_or_else(|| self.input.damaged("a score is no number"))
    }

    pub fn unpack<'b>(&mut self, bytes: &'b [u8], packing: Packing) -> Result<Vec<Item<'b>>> {
        let items = match packing {
            Packing::Listpack => packed::listpack(bytes, &mut self.is_disputed),
            Packing::Ziplist => packed::ziplist(bytes),
            Packing::Intset => packed::intset(bytes),
            Packing::Zipmap => packed::zipmap(bytes),
        };
        items.ok_or_else(|| self.input.damaged("a packed collection is broken"))
    }

    fn packed(&mut self, packing: Packing, (width, element): Shape) -> Result<()> {
        if self.visitor.is_none() {
            return self.input.skip_string();
        }
        let mut bytes = Vec::new();
        self.input.string(&mut bytes)?;
        self.unpack(&bytes, packing)?.chunks(width).try_for_each(|items| {
            match Some(items).filter(|items| items.len() == width).and_then(element) {
                Some(element) => self.tell(element),
                None => Err(self.input.damaged("a packed collection has a broken element")),
            }
        })
    }
}

pub(super) fn read_strings(input: &mut Input<'_>) -> Result<Vec<Vec<u8>>> {
    let read = |input: &mut Input<'_>| {
        let mut string = Vec::new();
        input.string(&mut string).map(|()| string)
    };
    (0..input.length()?).map(|_| read(input)).collect()
}

/// Modules store their data as tagged items, up to a tag of zero.
pub(super) fn skip_module_items(input: &mut Input<'_>) -> Result<()> {
    loop {
        match input.length()? {
            0 => return Ok(()),
            1 | 2 => _ = input.length()?,
            3 => _ = input.array::<4>()?,
            4 => _ = input.array::<8>()?,
            5 => input.skip_string()?,
            _ => return Err(input.damaged("the data of a module has an item of no known kind")),
        }
    }
}
