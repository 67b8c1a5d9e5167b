//! Writes a value by ordinary commands, each of a bounded size. Every version has these.

use reeve_domain::model::Capabilities;

use super::expiries::Shift;
use super::pipelines::Lane;
use crate::Result;
use crate::rdb::{Element, StreamId};

const MOST_WORDS: usize = 1000;
const MOST_BYTES: usize = 256 << 10;
/// Holds the pending entries that had no consumer, since no command makes such ones.
const KEEPER_OF_RELEASED: &[u8] = b"reeve-released";

pub(super) struct Pieces<'a> {
    lane: &'a mut Lane,
    database: u32,
    key: &'a [u8],
    shift: Shift,
    target: Capabilities,
    /// The command that elements are being added to.
    words: Vec<Vec<u8>>,
    bytes: usize,
    group: Vec<u8>,
}

fn text(value: impl ToString) -> Vec<u8> {
    value.to_string().into_bytes()
}

impl<'a> Pieces<'a> {
    pub fn new(
        lane: &'a mut Lane,
        database: u32,
        key: &'a [u8],
        shift: Shift,
        target: Capabilities,
    ) -> Self {
        Self { lane, database, key, shift, target, words: Vec::new(), bytes: 0, group: Vec::new() }
    }

    pub fn add(&mut self, element: Element<'_>) -> Result<()> {
        let (key, group) = (self.key, self.group.clone());
        match element {
            Element::Bytes(bytes) => self.send(&[b"APPEND", key, bytes]),
            Element::Listed(item) => self.collect("RPUSH", [item.bytes().into_owned()]),
            Element::Member(member) => self.collect("SADD", [member.bytes().into_owned()]),
            Element::Scored(member, score) => {
                self.collect("ZADD", [text(format_args!("{score:e}")), member.bytes().into_owned()])
            }
            Element::Field { name, value, expires_at: None } => {
                self.collect("HSET", [name, value].map(|item| item.bytes().into_owned()))
            }
            Element::Field { name, value, expires_at: Some(at) } => {
                self.send(&[b"HSET", key, &name.bytes(), &value.bytes()])?;
                self.send(&[
                    b"HPEXPIREAT",
                    key,
                    &text(self.shift.written(at)),
                    b"FIELDS",
                    b"1",
                    &name.bytes(),
                ])
            }
            Element::Entry(id, pairs) => {
                self.words = vec![text("XADD"), key.to_vec(), text(id)];
                self.words.extend(pairs.iter().map(|item| item.bytes().into_owned()));
                self.send_collected()
            }
            Element::StreamEnd { length, last_id, counters } => {
                self.end_stream(length, last_id, counters)
            }
            Element::Group { name, last_id, entries_read } => {
                self.group = name.to_vec();
                self.words = vec![
                    text("XGROUP"),
                    text("CREATE"),
                    key.to_vec(),
                    name.to_vec(),
                    text(last_id),
                ];
                let read = entries_read.filter(|_| self.target.counts_stream_entries);
                self.words
                    .extend(read.into_iter().flat_map(|read| [text("ENTRIESREAD"), text(read)]));
                self.send_collected()
            }
            Element::Consumer(name) => {
                self.send(&[b"XGROUP", b"CREATECONSUMER", key, &group, name])
            }
            Element::Pending { id, consumer, delivered_at, deliveries } => self.send(&[
                b"XCLAIM",
                key,
                &group,
                consumer.unwrap_or(KEEPER_OF_RELEASED),
                b"0",
                &text(id),
                b"TIME",
                &text(delivered_at),
                b"RETRYCOUNT",
                &text(deliveries),
                b"JUSTID",
                b"FORCE",
            ]),
            Element::Addition { .. } => Ok(()),
        }
    }

    fn end_stream(
        &mut self,
        length: u64,
        last_id: StreamId,
        counters: Option<(u64, StreamId)>,
    ) -> Result<()> {
        // No command makes an empty stream but this one.
        if length == 0 {
            self.send(&[b"XADD", self.key, b"MAXLEN", b"0", b"0-1", b"", b""])?;
        }
        self.words = vec![text("XSETID"), self.key.to_vec(), text(last_id)];
        if let Some((added, deleted)) = counters.filter(|_| self.target.counts_stream_entries) {
            self.words.extend([
                text("ENTRIESADDED"),
                text(added),
                text("MAXDELETEDID"),
                text(deleted),
            ]);
        }
        self.send_collected()
    }

    fn send(&mut self, words: &[&[u8]]) -> Result<()> {
        self.lane.push(self.database, words)
    }

    fn collect<const N: usize>(&mut self, command: &str, words: [Vec<u8>; N]) -> Result<()> {
        if self.words.is_empty() {
            self.words.extend([text(command), self.key.to_vec()]);
        }
        self.bytes += words.iter().map(Vec::len).sum::<usize>();
        self.words.extend(words);
        if self.words.len() >= MOST_WORDS || self.bytes >= MOST_BYTES {
            self.send_collected()
        } else {
            Ok(())
        }
    }

    fn send_collected(&mut self) -> Result<()> {
        self.bytes = 0;
        self.lane.push(self.database, &std::mem::take(&mut self.words))
    }

    pub fn finish(mut self) -> Result<()> {
        if self.words.is_empty() { Ok(()) } else { self.send_collected() }
    }
}
