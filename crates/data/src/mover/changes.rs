//! Which keys have changed at the source since they were copied.

use std::collections::HashSet;
use std::time::{Duration, Instant};

use reeve_domain::model::Fault;
use reeve_domain::model::backup::Position;
use reeve_domain::model::fault::{REPLICA_LAG, ROLE_CHANGED};
use reeve_domain::model::slot::{SLOTS, key_slot};

use super::large_keys::Replayed;
use super::{Moved, SlotMove};
use crate::DataError;
use crate::connection::{Connection, Info};
use crate::resp::upper;
use crate::stream::Stream;
use crate::tap::{Backlog, Follower};
use crate::writer::CommandTable;

/// How long the stream may be silent although the source is ahead of it.
const ARRIVES_WITHIN: Duration = Duration::from_secs(2);

pub(super) struct Changes<'a> {
    stream: Stream,
    table: CommandTable,
    /// Whether each slot's keys may have been read already.
    is_watched: Vec<bool>,
    pub changed: HashSet<Vec<u8>>,
    pub replayed: Option<Replayed<'a>>,
    pub began_at: Position,
}

/// The offset of a primary, by its `INFO replication`.
pub(super) fn offset_in(info: &Info, source: &Connection) -> Moved<u64> {
    let offset = info.number("master_repl_offset").filter(|_| info.text("role") == "master");
    offset.ok_or_else(|| Fault::new(ROLE_CHANGED, "it is a replica now", &source.node))
}

impl Changes<'_> {
    /// Follows the stream from now on.
    pub fn follow(order: &SlotMove<'_>, source: &mut Connection) -> Moved<Self> {
        let mut own = Backlog::of(source)?.end();
        if own.is_none() {
            order.keeper.begin_backlog(source)?;
            own = Backlog::of(source)?.end();
        }
        let mut tap = order.nodes.connect(&order.tapped)?;
        let backlog = Backlog::of(&mut tap)?;
        let began_at =
            backlog.end().filter(|end| own.is_some_and(|own| own.history == end.history));
        let began_at = began_at.ok_or_else(|| {
            Fault::new(ROLE_CHANGED, "it does not have the source's stream", &order.tapped)
        })?;
        Ok(Self {
            stream: Stream::begin(
                Follower::attach(tap, &backlog, &began_at)?,
                order.spool_folder.clone(),
            )?,
            table: CommandTable::new(order.nodes.connect(&order.source.address)?),
            is_watched: vec![false; SLOTS.into()],
            changed: HashSet::new(),
            replayed: None,
            began_at,
        })
    }

    /// Call it before any key of the slot is read.
    pub fn watch(&mut self, slot: u16) {
        self.is_watched[usize::from(slot)] = true;
    }

    pub fn forget_slots(&mut self) {
        self.is_watched.fill(false);
        self.changed.clear();
    }

    /// Notes all that the source has done up to now.
    pub fn catch_up(&mut self, source: &mut Connection) -> Moved {
        let info = source.info("replication")?;
        self.read_until(offset_in(&info, source)?, source)
    }

    pub fn read_until(&mut self, offset: u64, source: &Connection) -> Moved {
        let Self { stream, table, is_watched, changed, replayed, .. } = self;
        let mut note = |words: &[&[u8]], at: u64| {
            let name = upper(words[0]);
            if ["FLUSHALL", "FLUSHDB", "EVAL", "EVALSHA"].contains(&name.as_str()) {
                return Err(DataError::Unsupported(format!(
                    "the source has replicated {name}, which may have changed any key"
                )));
            }
            let mut keys: Vec<&[u8]> = match table.keys(&name, words) {
                // Without the right to `COMMAND GETKEYS`, any argument may be a key. Copying one too many does no harm.
                Err(DataError::Refused { message, .. }) if message.starts_with("NOPERM") => {
                    words[1..].to_vec()
                }
                positions => positions?.into_iter().map(|at| words[at]).collect(),
            };
            keys.retain(|key| is_watched[usize::from(key_slot(key))]);
            if let Some(replayed) = replayed {
                replayed.note(&name, words, &keys, at)?;
                keys.retain(|key| !replayed.has(key));
            }
            changed.extend(keys.into_iter().map(<[u8]>::to_vec));
            Ok(())
        };
        let mut heard_at = Instant::now();
        while stream.offset() < offset {
            if stream.read(ARRIVES_WITHIN, offset, &mut note)? {
                heard_at = Instant::now();
            } else if heard_at.elapsed() >= ARRIVES_WITHIN {
                return Err(Fault::new(
                    REPLICA_LAG,
                    "its replication stream does not arrive",
                    &source.node,
                ));
            }
        }
        Ok(())
    }
}
