//! Walks through a stream. Its five types differ only in fields that were added.

use std::collections::BTreeMap;

use super::packed::Item;
use super::value::{Element, Packing, StreamId, Walk};
use crate::Result;

const DELETED: i64 = 1;
const SAME_FIELDS: i64 = 2;

fn raw_id(bytes: [u8; 16]) -> StreamId {
    let both = u128::from_be_bytes(bytes);
    StreamId((both >> 64) as u64, both as u64)
}

/// The live entries of one node, each with its fields and values in turn; `None` if the node is broken.
fn entries<'a>(first: StreamId, items: &[Item<'a>]) -> Option<Vec<(StreamId, Vec<Item<'a>>)>> {
    let mut rest = items;
    let integer = |rest: &mut &[Item<'_>]| rest.split_off_first()?.integer();
    let count = |rest: &mut &[Item<'_>]| usize::try_from(integer(rest)?).ok();
    let (live, _deleted, fields) = (count(&mut rest)?, count(&mut rest)?, count(&mut rest)?);
    let shared = rest.split_off(..fields)?;
    integer(&mut rest)?;
    let mut all = Vec::new();
    while !rest.is_empty() {
        let flags = integer(&mut rest)?;
        let id = StreamId(
            first.0.wrapping_add_signed(integer(&mut rest)?),
            first.1.wrapping_add_signed(integer(&mut rest)?),
        );
        let pairs = if flags & SAME_FIELDS == 0 {
            let fields = count(&mut rest)?;
            rest.split_off(..fields.checked_mul(2)?)?.to_vec()
        } else {
            shared
                .iter()
                .zip(rest.split_off(..shared.len())?)
                .flat_map(|(name, value)| [*name, *value])
                .collect()
        };
        integer(&mut rest)?;
        all.extend((flags & DELETED == 0).then_some((id, pairs)));
    }
    (all.len() == live).then_some(all)
}

impl Walk<'_, '_, '_> {
    pub fn stream(&mut self, kind: u8) -> Result<()> {
        self.each(Self::stream_node)?;
        let (length, last_id) = (self.input.length()?, self.id()?);
        let counters = self.addition(19, kind, |walk| {
            let (_first, greatest_deleted) = (walk.id()?, walk.id()?);
            Ok((walk.input.length()?, greatest_deleted))
        })?;
        self.tell(Element::StreamEnd { length, last_id, counters })?;
        self.each(|walk| walk.group(kind))?;
        // What makes the additions of producers idempotent, for some minutes.
        self.addition(26, kind, |walk| {
            let _duration_and_limit = walk.id()?;
            walk.each(|walk| {
                walk.input.skip_string()?;
                walk.each(|walk| walk.input.skip_string().and_then(|()| walk.id().map(drop)))
            })?;
            walk.id()
        })?;
        Ok(())
    }

    fn id(&mut self) -> Result<StreamId> {
        Ok(StreamId(self.input.length()?, self.input.length()?))
    }

    fn addition<T>(
        &mut self,
        since: u8,
        kind: u8,
        read: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<Option<T>> {
        if kind < since {
            return Ok(None);
        }
        let (from, value) = (self.input.offset(), read(self)?);
        self.tell(Element::Addition { since, from, to: self.input.offset() })?;
        Ok(Some(value))
    }

    fn stream_node(&mut self) -> Result<()> {
        let (mut first, mut bytes) = (Vec::new(), Vec::new());
        self.item(&mut first)?;
        self.item(&mut bytes)?;
        if self.visitor.is_none() {
            return Ok(());
        }
        let items = self.unpack(&bytes, Packing::Listpack)?;
        let entries = first.try_into().ok().and_then(|first| entries(raw_id(first), &items));
        let entries = entries.ok_or_else(|| self.input.damaged("a node of a stream is broken"))?;
        entries.iter().try_for_each(|(id, pairs)| self.tell(Element::Entry(*id, pairs)))
    }

    fn group(&mut self, kind: u8) -> Result<()> {
        let (mut name, mut pending) = (Vec::new(), BTreeMap::new());
        self.item(&mut name)?;
        let last_id = self.id()?;
        let entries_read =
            self.addition(19, kind, |walk| walk.input.length())?.filter(|read| *read != u64::MAX);
        self.tell(Element::Group { name: &name, last_id, entries_read })?;
        self.each(|walk| {
            pending.insert(
                raw_id(walk.input.array()?),
                (walk.input.milliseconds()?, walk.input.length()?),
            );
            Ok(())
        })?;
        let mut tell_pending = |walk: &mut Self, consumer: Option<&[u8]>| {
            let id = raw_id(walk.input.array()?);
            match pending.remove(&id) {
                Some((delivered_at, deliveries)) => {
                    walk.tell(Element::Pending { id, consumer, delivered_at, deliveries })
                }
                None => Err(walk.input.damaged("a consumer has an entry that is not pending")),
            }
        };
        self.each(|walk| {
            walk.item(&mut name)?;
            let _seen_at = walk.input.milliseconds()?;
            walk.addition(21, kind, |walk| walk.input.milliseconds())?;
            walk.tell(Element::Consumer(&name))?;
            walk.each(|walk| tell_pending(walk, Some(&name)))
        })?;
        self.addition(27, kind, |walk| walk.each(|walk| tell_pending(walk, None)))?;
        if pending.is_empty() {
            Ok(())
        } else {
            Err(self.input.damaged("a pending entry has no consumer"))
        }
    }
}
