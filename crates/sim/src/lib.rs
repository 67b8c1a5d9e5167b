//! A simulated fleet: servers that take the same commands as real ones and do with them what real
//! ones do, in virtual time, the same in every run of one seed; and faults on the way to them.
//!
//! It knows commands, not effects: no code here asks what a plan wants. The contract in
//! `tests/it/contract.rs` holds it and real servers to the same assertions, so that it cannot
//! promise what they do not keep.
//!
//! Time passes with every call and with [`SimFleet::advance`], and in no other way.

mod bus;
mod calls;
mod clients;
mod dice;
mod disk;
mod election;
mod exchange;
mod failover;
mod functions;
mod handover;
mod jobs;
mod journal;
mod keys;
mod migrate;
mod packet;
mod port;
mod report;
mod sentinel;
mod server;
mod settings;
mod slots;
mod statistics;
mod switching;
mod sync;
mod table;
mod users;
mod verbs;
mod watching;
mod world;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use reeve_domain::Timestamp;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::node::{Address, Flavor, Version};
use reeve_domain::model::plan_kind::Restarts;
use reeve_domain::steps::command::Verb;
use reeve_fleet::Target;
use tokio::sync::watch;

use self::world::{START, World};

pub use self::calls::{CallFault, CallOutcome, CallRecord, LookFault, Sent};
pub use self::disk::DiskFile;
pub use self::journal::{Copies, Dropping, Happening, JournalEntry, Writes};

/// The simulation, as one process that uses it sees it.
#[derive(Debug)]
pub struct SimFleet {
    world: Arc<Mutex<World>>,
    process: u64,
    deaths: watch::Sender<u64>,
}

/// What kind of server to add.
#[derive(Debug, Clone)]
pub struct SimOptions {
    pub flavor: Flavor,
    pub version: Version,
    pub cluster: bool,
    /// Whether it is a Sentinel, which keeps no data.
    pub sentinel: bool,
    /// Settings that its config file gives it.
    pub config: BTreeMap<String, String>,
    /// Whether it has a config file that it can rewrite.
    pub config_file: bool,
    /// Whether it comes back from every restart as a replica of itself, as with `guard.conf`.
    pub guarded: bool,
    /// For how long it has been running.
    pub uptime_ms: u64,
}

impl Default for SimOptions {
    fn default() -> Self {
        Self {
            flavor: Flavor::Redis,
            version: Version::new(7, 0, 15),
            cluster: true,
            sentinel: false,
            config: BTreeMap::new(),
            config_file: true,
            guarded: false,
            uptime_ms: 60_000,
        }
    }
}

impl SimOptions {
    #[must_use]
    pub fn of(flavor: Flavor, version: Version) -> Self {
        Self { flavor, version, ..Self::default() }
    }

    /// A Sentinel.
    #[must_use]
    pub fn watching(flavor: Flavor, version: Version) -> Self {
        Self { cluster: false, sentinel: true, ..Self::of(flavor, version) }
    }

    #[must_use]
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.config.insert(name.to_owned(), value.to_owned());
        self
    }
}

impl SimFleet {
    #[must_use]
    pub fn new(seed: u64) -> Arc<Self> {
        let mut world = World::new(seed);
        (world.calls.ms_per_call, world.calls.timeout_ms) = (5, 1000);
        Arc::new(Self::of(Arc::new(Mutex::new(world)), 0))
    }

    fn of(world: Arc<Mutex<World>>, process: u64) -> Self {
        Self { world, process, deaths: watch::Sender::new(0) }
    }

    /// The same servers as another process reaches them, over connections of its own.
    #[must_use]
    pub fn another_process(&self, process: u64) -> Arc<Self> {
        Arc::new(Self::of(self.world.clone(), process))
    }

    /// A copy of all as it is now, which goes on by itself, and by another seed.
    #[must_use]
    pub fn fork(&self, seed: u64) -> Arc<Self> {
        let mut world = self.lock().clone();
        world.dice = world.dice.fork(seed);
        world.servers.values_mut().for_each(|server| server.dice = server.dice.fork(seed));
        Arc::new(Self::of(Arc::new(Mutex::new(world)), self.process))
    }

    fn lock(&self) -> MutexGuard<'_, World> {
        self.world.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// How much virtual time a call takes, and how long one waits that gets no answer.
    pub fn set_timing(&self, ms_per_call: u64, timeout_ms: u64) {
        let mut world = self.lock();
        (world.calls.ms_per_call, world.calls.timeout_ms) = (ms_per_call, timeout_ms);
    }

    /// A blank server with an empty disk. One that had the address before is gone.
    pub fn add_node(&self, address: &Address, options: &SimOptions) {
        self.lock().add(address.clone(), options);
    }

    pub fn advance(&self, ms: u64) {
        self.lock().advance(ms);
    }

    /// Virtual time since the beginning.
    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.lock().elapsed()
    }

    /// The same as the servers' clocks show it.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        report::timestamp(self.lock().now)
    }

    /// Stops a node as `SIGSTOP` does: connections to it stay, and nothing answers.
    pub fn freeze(&self, node: &Address) {
        self.lock().freeze(node);
    }

    /// What was sent to it before runs first.
    pub fn thaw(&self, node: &Address) {
        self.lock().thaw(node);
    }

    /// Gives a node a password that it demands from now on, and writes it to its file.
    pub fn admit(&self, node: &Address, login: &Credential) {
        if let Some(server) = self.lock().servers.get_mut(node) {
            server.users.add(login);
            server.users.write();
        }
    }

    /// Whether a node accepts a login, now and after a start.
    pub fn accepts(&self, node: &Address, login: &Credential) -> bool {
        self.has_login(node, login) == [Some(true); 2]
    }

    /// Each of the two by itself; nothing where the node has no such user.
    pub fn has_login(&self, node: &Address, login: &Credential) -> [Option<bool>; 2] {
        self.lock().servers.get(node).map(|server| server.users.has(login)).unwrap_or_default()
    }

    /// The password with which a Sentinel logs in to the others.
    pub fn peer_password(&self, node: &Address) -> Option<String> {
        self.lock().servers.get(node)?.users.peer_password.clone()
    }

    /// An application logs in to a node again and again from now on.
    pub fn keep_logging_in(&self, node: &Address, login: Credential) {
        if let Some(server) = self.lock().servers.get_mut(node) {
            server.users.application = Some(login);
        }
    }

    /// Ends a node as a crash does.
    pub fn kill(&self, node: &Address) {
        self.lock().kill(node);
    }

    /// Ends a node as a crash does, if it still runs, and starts it from what its disk has.
    pub fn restart(&self, node: &Address) {
        self.lock().restart(node);
    }

    /// A command that somebody types, past all connections and their faults. Returns whether the node took it.
    pub fn by_hand(&self, target: &Target, verb: &Verb) -> bool {
        let world = &mut *self.lock();
        let server = world.servers.get_mut(&target.address).filter(|s| s.is_running());
        let is_taken = server.is_some_and(|s| s.execute(verb, target, world.now).is_ok());
        world.settle(&target.address);
        is_taken
    }

    /// `SAVE`.
    pub fn save(&self, node: &Address) {
        let world = &mut *self.lock();
        if let Some(server) = world.servers.get_mut(node) {
            server.save(world.now);
        }
    }

    /// Ends a node as a crash does, if it still runs, and removes one of its files.
    pub fn kill_and_remove(&self, node: &Address, file: DiskFile) {
        let mut world = self.lock();
        world.kill(node);
        if let Some(server) = world.servers.get_mut(node) {
            server.remove(file);
        }
    }

    /// Ends this process of a node, if it still runs, and has it started again as the plan wants it.
    pub fn reinstall(&self, node: &Address, run_id: &str, wanted: &Restarts) {
        let mut world = self.lock();
        let server = world.servers.get_mut(node).filter(|s| s.is_running() && s.run_id == run_id);
        let Some(server) = server else { return };
        wanted.settings.iter().for_each(|(name, value)| server.settings.edit(name, value));
        if let Some(to) = wanted.to {
            (server.flavor, server.version) = (to.flavor, to.version.first());
        }
        world.shut_down(node);
    }

    /// Orders a fault for the command with that index (see [`CallRecord::index`]); it happens once.
    pub fn fault_at(&self, index: u64, fault: CallFault) {
        self.lock().calls.faults.insert(index, fault);
    }

    /// The same for looks, which are counted by themselves.
    pub fn look_fault_at(&self, index: u64, fault: LookFault) {
        self.lock().calls.look_faults.insert(index, fault);
    }

    /// Lets a replica of the shard that a node is in take over, by force, just before the command with
    /// that index.
    pub fn take_over_at(&self, index: u64, member: &Address) {
        self.lock().calls.takeovers.insert(index, member.clone());
    }

    /// When the last failover that was ordered so was over, if there was one.
    #[must_use]
    pub fn taken_over_ms(&self) -> Option<u64> {
        let world = self.lock();
        world.calls.taken_over_at.map(|at| at - START)
    }

    /// Takes back the faults that were ordered and did not happen yet.
    pub fn no_more_faults(&self) {
        let mut world = self.lock();
        world.calls.faults.clear();
        world.calls.look_faults.clear();
        world.calls.takeovers.clear();
    }

    /// Every command that was sent, in order.
    #[must_use]
    pub fn calls(&self) -> Vec<CallRecord> {
        self.lock().calls.records.clone()
    }

    /// The command with that index, if it was sent.
    #[must_use]
    pub fn command(&self, index: u64) -> Option<CallRecord> {
        self.lock().calls.records.get(usize::try_from(index).ok()?).cloned()
    }

    /// How many commands were sent: the index of the next one.
    #[must_use]
    pub fn commands(&self) -> u64 {
        self.lock().calls.records.len() as u64
    }

    /// How many looks there were.
    #[must_use]
    pub fn looks(&self) -> u64 {
        self.lock().calls.looks
    }

    /// The nodes that any command was sent to.
    #[must_use]
    pub fn touched(&self) -> BTreeSet<Address> {
        self.lock().calls.records.iter().map(|record| record.node.clone()).collect()
    }

    /// Counts how often a fault ended this process. From then on its calls never resolve, until
    /// [`process_restart`](Self::process_restart).
    #[must_use]
    pub fn died(&self) -> watch::Receiver<u64> {
        self.deaths.subscribe()
    }

    /// This process ended, if it had not yet, and is there again: its connections are closed and
    /// what it had lost is forgotten; commands on their way still run.
    pub fn process_restart(&self) {
        let mut world = self.lock();
        world.calls.process_ended(self.process);
        world.calls.dead.remove(&self.process);
    }
}
