//! What happened to keys, and where their copies were at that moment. It records and does not judge.

use std::collections::{BTreeMap, BTreeSet};

use reeve_domain::model::node::Address;
use reeve_domain::steps::command::Verb;

use super::SimFleet;
use super::keys::Keys;
use super::server::{Life, Server};
use super::world::World;

/// Keys, each by the number of the write that made it.
pub type Writes = BTreeSet<u64>;

#[derive(Debug, Clone)]
pub struct JournalEntry {
    pub at_ms: u64,
    pub node: Address,
    pub what: Happening,
    /// All data nodes just afterwards.
    pub copies: BTreeMap<Address, Copies>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Happening {
    /// It carried out a command that concerns its role or data, and that was not typed by hand.
    Command(Verb),
    /// It was a replica of this node, and is a primary now.
    Promoted {
        from: Address,
    },
    /// It was a primary, and is a replica now, without a restart.
    Demoted,
    Started,
    FullSyncBegun,
    /// These keys left its memory. Every sync is told, also one that drops nothing.
    Dropped {
        keys: Writes,
        by: Dropping,
    },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Dropping {
    Sync {
        from: Address,
    },
    /// `FLUSHALL` or `CLUSTER RESET`.
    Emptying,
    /// It has migrated them, or their slots went to another node.
    SlotMove,
    /// `SHUTDOWN`. A crash is not told: whoever caused it knows.
    Shutdown,
}

/// What one server has.
#[derive(Debug, Clone)]
pub struct Copies {
    pub is_alive: bool,
    pub is_frozen: bool,
    /// Counts the processes at this address.
    pub start: u64,
    pub follows: Option<Address>,
    pub follows_by_file: Option<Address>,
    /// Of a dead server, what it had when it died.
    pub memory: Writes,
    /// What a start would load.
    pub files: Writes,
    /// All that it has or once had.
    pub ever: Writes,
}

/// What a server keeps for the journal.
#[derive(Debug, Clone, Default)]
pub(super) struct Notes {
    untold: Vec<Happening>,
    followed: Option<Address>,
    was_primary: bool,
    ever: Writes,
}

pub(super) fn writes_of(keys: &Keys) -> Writes {
    keys.values().flat_map(BTreeMap::values).map(|value| value.number).collect()
}

impl SimFleet {
    /// From now on.
    pub fn keep_journal(&self) {
        let mut world = self.lock();
        world.servers.values_mut().for_each(|server| server.notes.untold.clear());
        world.journal = Some(vec![]);
    }

    /// The entries since the last call.
    #[must_use]
    pub fn take_journal(&self) -> Vec<JournalEntry> {
        self.lock().journal.as_mut().map(std::mem::take).unwrap_or_default()
    }

    #[must_use]
    pub fn copies(&self) -> BTreeMap<Address, Copies> {
        self.lock().copies()
    }
}

impl Server {
    /// Makes a change that may take keys from the memory.
    pub fn dropping(&mut self, by: Dropping, change: impl FnOnce(&mut Keys)) {
        let before = writes_of(&self.keys);
        change(&mut self.keys);
        let keys = &before - &writes_of(&self.keys);
        self.notes.ever.extend(before);
        if !keys.is_empty() || matches!(by, Dropping::Sync { .. }) {
            self.notes.untold.push(Happening::Dropped { keys, by });
        }
    }

    pub fn note_shutdown(&mut self) {
        let keys = writes_of(&self.keys);
        self.notes.untold.push(Happening::Dropped { keys, by: Dropping::Shutdown });
    }

    pub fn note_full_sync(&mut self) {
        self.notes.untold.push(Happening::FullSyncBegun);
    }

    /// Before the new process loads its files.
    pub fn note_start(&mut self) {
        self.notes.ever.extend(writes_of(&self.keys));
        (self.notes.followed, self.notes.was_primary) = (None, false);
        self.notes.untold.push(Happening::Started);
    }

    fn note_role(&mut self) {
        if self.notes.was_primary && self.is_replica() {
            self.notes.untold.push(Happening::Demoted);
        }
        self.notes.was_primary = !self.is_replica();
        if self.is_replica() {
            self.notes.followed = self.upstream().or(self.notes.followed.take());
        } else if let Some(from) = self.notes.followed.take() {
            self.notes.untold.push(Happening::Promoted { from });
        }
    }
}

impl World {
    pub fn note_command(&mut self, node: &Address, verb: &Verb) {
        let concerns_data = matches!(
            verb,
            Verb::ReplicaOf(_)
                | Verb::ReplicaOfNone
                | Verb::ReplicaOfNobody
                | Verb::Replicate(_)
                | Verb::Failover(_)
                | Verb::FailOverWatch(_)
                | Verb::FlushAll
                | Verb::ResetHard
        );
        if let Some(server) = self.servers.get_mut(node).filter(|_| concerns_data) {
            server.notes.untold.insert(0, Happening::Command(verb.clone()));
        }
    }

    /// Enters what happened to a server, and then what that did to others.
    pub fn write_journal(&mut self, first: Option<&Address>) {
        if self.journal.is_none() {
            return;
        }
        let mut untold = vec![];
        for (node, server) in &mut self.servers {
            server.note_role();
            untold.extend(server.notes.untold.drain(..).map(|what| (node.clone(), what)));
        }
        untold.sort_by_key(|(node, _)| Some(node) != first);
        for (node, what) in untold {
            let entry = JournalEntry { at_ms: self.elapsed(), node, what, copies: self.copies() };
            self.journal.get_or_insert_default().push(entry);
        }
    }

    fn copies(&self) -> BTreeMap<Address, Copies> {
        let copies = |server: &Server| {
            let memory = writes_of(&server.keys);
            Copies {
                is_alive: server.life != Life::Down,
                is_frozen: server.life == Life::Frozen,
                start: server.start,
                follows: server.upstream().or_else(|| server.notes.followed.clone()),
                follows_by_file: server.follows_by_file.clone(),
                files: server.keys_in_files().map(writes_of).unwrap_or_default(),
                ever: &server.notes.ever | &memory,
                memory,
            }
        };
        let data_nodes = self.servers.iter().filter(|(_, server)| server.sentinel.is_none());
        data_nodes.map(|(node, server)| (node.clone(), copies(server))).collect()
    }
}
