//! One connection to each primary of the target, on which commands go out in batches while the last batch is answered.

use reeve_domain::gate::Permit;
use reeve_domain::model::size::size;
use reeve_domain::model::slot::{SLOTS, key_slot};
use reeve_domain::model::{Address, Capabilities, SlotSet};

use super::journal::Journal;
use crate::connection::{Info, Nodes, PermittedConnection, Reply};
use crate::{DataError, Result};

/// A batch keeps a server busy for about a millisecond.
const BATCH_BYTES: usize = 128 << 10;
const BATCH_COMMANDS: usize = 500;
/// A primary drops a replica for which it has buffered 64 MB for a minute.
const WAIT_FOR_REPLICAS_EVERY: usize = 16 << 20;
const WAIT_FOR_REPLICAS_MS: &str = "10000";

#[derive(Debug, Clone)]
pub struct Target {
    pub permit: Permit,
    pub primaries: Vec<Primary>,
    pub is_cluster: bool,
    /// Those of its oldest server.
    pub capabilities: Capabilities,
}

#[derive(Debug, Clone)]
pub struct Primary {
    pub node: Address,
    pub slots: SlotSet,
    /// How many replicas follow it.
    pub replicas: u32,
}

pub(super) struct Lane {
    connection: PermittedConnection,
    database: u32,
    unsent: usize,
    unanswered: usize,
    /// The bytes since the replicas last had everything.
    unconfirmed: usize,
    replicas: u32,
    /// Whether the slots are being imported, so that the node takes each command only after `ASKING`.
    pub asking: bool,
    /// For a copy. Commands are gathered in it, and any other use of the connection breaks it off.
    pub journal: Option<Journal>,
    /// If set, the server is asked for its memory after each batch, and the lane fails once that is beyond this.
    pub memory_ceiling: Option<u64>,
}

impl Lane {
    pub fn push<W: AsRef<[u8]>>(&mut self, database: u32, words: &[W]) -> Result<()> {
        if let Some(journal) = &mut self.journal {
            if journal.gather(&self.connection, database, words) {
                return Ok(());
            }
            journal.break_off(&mut self.connection)?;
        }
        self.select(database);
        if self.asking {
            self.connection.push(&["ASKING"]);
            self.unsent += 1;
        }
        self.connection.push(words);
        self.unsent += 1;
        if self.unsent >= BATCH_COMMANDS || self.connection.unsent_bytes() >= BATCH_BYTES {
            self.send()?;
        }
        if self.unconfirmed >= WAIT_FOR_REPLICAS_EVERY {
            self.wait_for_replicas()?;
        }
        Ok(())
    }

    fn select(&mut self, database: u32) {
        if std::mem::replace(&mut self.database, database) != database {
            self.connection.push(&["SELECT", &database.to_string()]);
            self.unsent += 1;
        }
    }

    /// Sends a batch, and checks the replies to the one before it.
    fn send(&mut self) -> Result<()> {
        self.unconfirmed += self.connection.unsent_bytes();
        if self.unsent > 0 {
            if self.memory_ceiling.is_some() {
                self.connection.push(&["INFO", "memory"]);
                self.unsent += 1;
            }
            self.connection.send()?;
        }
        let earlier = std::mem::replace(&mut self.unanswered, std::mem::take(&mut self.unsent));
        let last = (0..earlier).try_fold(None, |_, _| self.connection.success().map(Some))?;
        last.zip(self.memory_ceiling)
            .map_or(Ok(()), |(memory, ceiling)| self.check_memory(&Info::of(&memory), ceiling))
    }

    fn check_memory(&self, memory: &Info, ceiling: u64) -> Result<()> {
        let bytes = |name| memory.number(name).unwrap_or(0);
        if bytes("used_memory").saturating_sub(bytes("mem_not_counted_for_evict")) <= ceiling {
            return Ok(());
        }
        Err(DataError::Unsupported(format!(
            "{} has no room for the restored keys within {}, and would evict others: raise its `maxmemory`, or restore fewer keys",
            self.connection.node,
            size(ceiling)
        )))
    }

    /// The connection, with all commands answered and this database selected.
    pub fn settled(&mut self, database: u32) -> Result<&mut PermittedConnection> {
        if let Some(journal) = &mut self.journal {
            journal.break_off(&mut self.connection)?;
        }
        self.select(database);
        self.send()?;
        self.send()?;
        Ok(&mut self.connection)
    }

    /// Replicas that do not keep up are not waited for again.
    pub fn wait_for_replicas(&mut self) -> Result<()> {
        if self.replicas > 0 {
            let wanted = self.replicas.to_string();
            let confirmed = self
                .settled(self.database)?
                .ask(&["WAIT", &wanted, WAIT_FOR_REPLICAS_MS])?
                .number();
            self.replicas =
                self.replicas.min(confirmed.and_then(|count| count.try_into().ok()).unwrap_or(0));
        }
        self.unconfirmed = 0;
        Ok(())
    }

    /// Calls `each` for every database that has keys.
    pub fn in_each_database(
        &mut self,
        mut each: impl FnMut(&mut PermittedConnection, u32) -> Result<()>,
    ) -> Result<()> {
        let databases = self.settled(self.database)?.info("keyspace")?.databases();
        databases.into_iter().try_for_each(|database| each(self.settled(database)?, database))
    }
}

pub(super) struct Pipelines<'a> {
    pub target: &'a Target,
    pub lanes: Vec<Lane>,
    /// The lane of each slot; empty outside of clusters.
    owners: Vec<usize>,
}

impl<'a> Pipelines<'a> {
    pub fn open(target: &'a Target, nodes: &dyn Nodes) -> Result<Self> {
        let lane = |primary: &Primary| {
            let (connection, replicas) =
                (nodes.connect_with(&target.permit, &primary.node)?, primary.replicas);
            Ok(Lane {
                connection,
                database: 0,
                unsent: 0,
                unanswered: 0,
                unconfirmed: 0,
                replicas,
                asking: false,
                journal: None,
                memory_ceiling: None,
            })
        };
        let mut owners = vec![usize::MAX; if target.is_cluster { SLOTS.into() } else { 0 }];
        for (index, primary) in target.primaries.iter().enumerate().filter(|_| target.is_cluster) {
            primary.slots.iter().for_each(|slot| owners[usize::from(slot)] = index);
        }
        if target.primaries.is_empty() || owners.contains(&usize::MAX) {
            return Err(DataError::Unsupported("some slots have no primary".to_owned()));
        }
        Ok(Self {
            target,
            lanes: target.primaries.iter().map(lane).collect::<Result<_>>()?,
            owners,
        })
    }

    pub fn index_of(&self, key: &[u8]) -> usize {
        if self.owners.is_empty() { 0 } else { self.owners[usize::from(key_slot(key))] }
    }

    pub fn lane(&mut self, key: &[u8]) -> &mut Lane {
        let index = self.index_of(key);
        &mut self.lanes[index]
    }

    pub fn break_journals(&mut self) -> Result<()> {
        self.lanes.iter_mut().try_for_each(|lane| lane.settled(lane.database).map(drop))
    }

    /// Has the journals that are due applied, with this position.
    pub fn commit(&mut self, position: &str, is_due: impl Fn(&Journal) -> bool) -> Result<()> {
        for lane in self
            .lanes
            .iter_mut()
            .filter(|lane| lane.journal.as_ref().is_some_and(Journal::is_broken))
        {
            lane.settled(lane.database)?;
        }
        let mut sent = Vec::new();
        for Lane { journal, connection, .. } in &mut self.lanes {
            if let Some(journal) = journal.as_mut().filter(|journal| is_due(journal)) {
                journal.send(connection, position)?;
                sent.push(connection);
            }
        }
        sent.into_iter().try_for_each(|connection| connection.success().map(drop))
    }

    /// Like [`Self::evicted_keys`], for lanes that have nothing on its way.
    pub fn evicted_beside_journals(&mut self) -> Result<u64> {
        self.lanes.iter_mut().try_fold(0, |sum: u64, lane| {
            Ok(sum
                .saturating_add(lane.connection.info("stats")?.number("evicted_keys").unwrap_or(0)))
        })
    }

    /// Sends a command whose first argument is its key.
    pub fn push(&mut self, database: u32, words: &[&[u8]]) -> Result<()> {
        self.lane(words[1]).push(database, words)
    }

    /// Asks a command whose first argument is its key.
    pub fn ask(&mut self, database: u32, words: &[&[u8]]) -> Result<Reply> {
        self.lane(words[1]).settled(database)?.ask(words)
    }

    /// Returns when the primaries and their replicas have everything. `false` if some replica has not kept up.
    pub fn settle(&mut self) -> Result<bool> {
        for lane in &mut self.lanes {
            lane.settled(lane.database)?;
            lane.wait_for_replicas()?;
        }
        Ok(self
            .lanes
            .iter()
            .zip(&self.target.primaries)
            .all(|(lane, primary)| lane.replicas == primary.replicas))
    }

    pub fn evicted_keys(&mut self) -> Result<u64> {
        let evicted = |lane: &mut Lane| {
            Ok(lane.settled(lane.database)?.info("stats")?.number("evicted_keys").unwrap_or(0))
        };
        self.lanes
            .iter_mut()
            .map(evicted)
            .try_fold(0, |sum: u64, count: Result<u64>| Ok(sum.saturating_add(count?)))
    }
}
