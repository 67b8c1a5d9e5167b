//! Keys that are spread evenly over certain slots.

use std::collections::BTreeMap;
use std::sync::Arc;

use redis::{Cmd, Value};
use reeve::domain::model::slot::{SlotSet, key_slot};

use super::bench::{Error, connect};

/// How many keys are sent to a node in one batch.
const BATCH: usize = 100;
/// Of a set or a hash.
const MEMBERS: usize = 1000;

/// What each key holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Content {
    /// The keys are never written.
    Nothing,
    /// So many bytes.
    Text(usize),
    Set,
    Hash,
}

#[derive(Clone)]
pub struct Keys {
    /// For each slot a hash tag that leads there.
    tags: Arc<Vec<(u16, String)>>,
    pub count: usize,
    content: Content,
}

impl Keys {
    pub fn new(slots: &SlotSet, count: usize, content: Content) -> Self {
        let mut tags = BTreeMap::new();
        for tag in (0u32..).map(|n| n.to_string()) {
            let slot = key_slot(tag.as_bytes());
            if slots.contains(slot) {
                tags.entry(slot).or_insert(tag);
                if tags.len() == slots.count() {
                    break;
                }
            }
        }
        Self { tags: Arc::new(tags.into_iter().collect()), count, content }
    }

    /// The key number `n` and its slot. Keys beyond the count were never written.
    pub fn get(&self, n: usize) -> (u16, String) {
        let (slot, tag) = &self.tags[n % self.tags.len()];
        (*slot, format!("{{{tag}}}:{}", n / self.tags.len()))
    }

    /// A command that reads a key, with the answer that it has to get.
    pub fn reading(&self, key: &str) -> (Cmd, Value) {
        match self.content {
            Content::Nothing => (Cmd::get(key), Value::Nil),
            Content::Text(bytes) => (Cmd::get(key), Value::BulkString(vec![b'x'; bytes])),
            Content::Set => (Cmd::scard(key), Value::Int(MEMBERS as i64)),
            Content::Hash => (Cmd::hlen(key), Value::Int(MEMBERS as i64)),
        }
    }

    /// A command that writes a key, or so many of its members, with the answer where they were there before.
    pub fn writing(&self, key: &str, members: usize) -> (Cmd, Value) {
        let members = (0..members).map(|n| format!("member:{n}"));
        match self.content {
            Content::Nothing => self.reading(key),
            Content::Text(bytes) => (Cmd::set(key, vec![b'x'; bytes]), Value::Okay),
            Content::Set => (Cmd::sadd(key, members.collect::<Vec<_>>()), Value::Int(0)),
            Content::Hash => {
                let fields: Vec<_> = members.map(|field| (field, "value")).collect();
                (redis::cmd("HSET").arg(key).arg(fields).to_owned(), Value::Int(0))
            }
        }
    }

    /// Writes them all, each to the node that serves its slot.
    pub async fn write(&self, owners: &BTreeMap<String, SlotSet>) -> Result<(), Error> {
        if self.content == Content::Nothing {
            return Ok(());
        }
        let written = owners.iter().map(|(node, slots)| async move {
            let mut connection = connect(node).await?;
            let mine = (0..self.count).map(|n| self.get(n)).filter(|(s, _)| slots.contains(*s));
            let mine: Vec<String> = mine.map(|(_, key)| key).collect();
            for some in mine.chunks(BATCH) {
                let mut pipe = redis::pipe();
                for key in some {
                    pipe.add_command(self.writing(key, MEMBERS).0).ignore();
                }
                pipe.query_async::<Value>(&mut connection).await?;
            }
            Ok::<_, Error>(())
        });
        futures::future::try_join_all(written).await?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_lie_evenly_where_they_should() {
        let keys = Keys::new(&"5-7,16383".parse().unwrap(), 8, Content::Nothing);
        let mut per_slot = BTreeMap::<u16, usize>::new();
        for n in 0..keys.count {
            let (slot, key) = keys.get(n);
            assert_eq!(key_slot(key.as_bytes()), slot);
            *per_slot.entry(slot).or_default() += 1;
        }
        assert_eq!(per_slot, [(5, 2), (6, 2), (7, 2), (16383, 2)].into());
    }
}
