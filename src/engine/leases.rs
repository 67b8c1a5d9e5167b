//! The leases held by this process. Only the holder of a topology's lease acts on the topology.
//!
//! Postgres decides who holds a lease. This is a conservative cache: [`Lease::lasts`] never reports
//! a lease as lasting longer than it does in the database.

use std::collections::HashMap;
use std::num::NonZero;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::domain::model::id::TopologyId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::zones::Zones;

/// How long the process may safely stall between checking a lease and acting on it.
const MARGIN: Duration = Duration::from_millis(200);

/// A pass that takes this much longer than its commands may is stuck.
const KEEPER_STALL_LIMIT: Duration = Duration::from_mins(1);

/// See [`Leases::are_many`].
const MANY: usize = 100;
/// The CPU time budgeted per node: about ten times the cost of a look.
const TIME_FOR_A_LOOK: Duration = Duration::from_micros(2400);

/// The lease of one topology.
#[derive(Debug)]
pub struct Lease {
    /// The proof of the lease: it goes with every write and with every command.
    pub token: LeaseToken,
    /// Cancelled when the lease is lost or is to be handed over. The keeper then exits after its
    /// current pass.
    pub ended: CancellationToken,
    /// Whether a plan is being executed.
    busy: AtomicBool,
    /// Whether the database may have something that the keeper has not read.
    outdated: AtomicBool,
    /// Until when the lease surely lasts. This clock goes on while the process is frozen.
    until: Mutex<Instant>,
    /// By when the keeper's current pass has to end.
    deadline: Mutex<Instant>,
    wake: Notify,
    last_seen: Mutex<Option<Arc<Observation>>>,
    /// How many nodes of the topology answer, by zone.
    zones: Mutex<Zones>,
}

impl Lease {
    /// A lease that was asked for at `asked` and granted for `ttl`.
    #[must_use]
    pub fn new(token: LeaseToken, asked: Instant, ttl: Duration) -> Self {
        Self {
            token,
            ended: CancellationToken::new(),
            busy: AtomicBool::new(false),
            outdated: AtomicBool::new(false),
            until: Mutex::new(asked + ttl),
            deadline: Mutex::new(asked),
            wake: Notify::new(),
            last_seen: Mutex::default(),
            zones: Mutex::default(),
        }
    }

    /// Whether the lease is guaranteed to last for another `time`.
    #[must_use]
    pub fn lasts(&self, time: Duration) -> bool {
        let until = *self.until.lock().unwrap_or_else(PoisonError::into_inner);
        !self.ended.is_cancelled() && Instant::now() + time + MARGIN < until
    }

    /// Records an extension by `time`, counted conservatively from the request at `asked`.
    pub fn extended(&self, asked: Instant, time: Duration) {
        let mut until = self.until.lock().unwrap_or_else(PoisonError::into_inner);
        *until = (*until).max(asked + time);
    }

    /// Notes that the keeper is making progress, and is about to send commands that may take `time`.
    pub fn note_progress(&self, time: Duration) {
        *self.deadline.lock().unwrap_or_else(PoisonError::into_inner) =
            Instant::now() + time + KEEPER_STALL_LIMIT;
    }

    /// Returns when the keeper has made no progress for too long, as when its connection to the
    /// database was dropped silently.
    pub async fn stalled(&self) {
        let deadline = || *self.deadline.lock().unwrap_or_else(PoisonError::into_inner);
        while Instant::now() < deadline() {
            tokio::time::sleep_until(deadline().into()).await;
        }
    }

    /// Wakes the keeper for an immediate look.
    pub fn wake(&self) {
        self.note_outdated();
        self.wake.notify_one();
    }

    /// Makes the keeper reload the topology before its next look.
    pub fn note_outdated(&self) {
        self.outdated.store(true, Ordering::SeqCst);
    }

    /// Whether a reload was requested since the last call.
    pub fn take_outdated(&self) -> bool {
        self.outdated.swap(false, Ordering::SeqCst)
    }

    /// Waits until `wake` is called.
    pub async fn woken(&self) {
        self.wake.notified().await;
    }

    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.busy.load(Ordering::Relaxed)
    }

    pub fn set_busy(&self, busy: bool) {
        self.busy.store(busy, Ordering::Relaxed);
    }

    /// What was last seen of the topology under this lease.
    #[must_use]
    pub fn last_seen(&self) -> Option<Arc<Observation>> {
        self.last_seen.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub fn note_zones(&self, zones: Zones) {
        *self.zones.lock().unwrap_or_else(PoisonError::into_inner) = zones;
    }

    pub fn remember(&self, seen: Arc<Observation>) {
        *self.last_seen.lock().unwrap_or_else(PoisonError::into_inner) = Some(seen);
    }
}

/// All leases that this process holds, by topology.
#[derive(Default)]
pub struct Leases {
    held: Mutex<HashMap<TopologyId, Arc<Lease>>>,
    /// How many nodes those topologies have.
    nodes: AtomicUsize,
    /// Woken when there may be a lease to take.
    free: Notify,
}

impl Leases {
    #[must_use]
    pub fn get(&self, topology: TopologyId) -> Option<Arc<Lease>> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).get(&topology).cloned()
    }

    #[must_use]
    pub fn all(&self) -> Vec<Arc<Lease>> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).values().cloned().collect()
    }

    /// Whether so many leases are held that rarely changing data is read and written less often.
    #[must_use]
    pub fn are_many(&self) -> bool {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).len() > MANY
    }

    /// Counts the nodes of all topologies, for [`Self::calm_interval`].
    pub fn count_nodes(&self) {
        let seen = self.all().into_iter().filter_map(|lease| lease.last_seen());
        self.nodes.store(seen.map(|seen| seen.nodes.len()).sum(), Ordering::Relaxed);
    }

    /// The look interval for healthy topologies: `wanted`, or longer if that would leave no time
    /// for requests, plans and unhealthy topologies.
    #[must_use]
    pub fn calm_interval(&self, wanted: Duration) -> Duration {
        static CORES: LazyLock<usize> =
            LazyLock::new(|| available_parallelism().map_or(1, NonZero::get));
        let nodes = if self.are_many() { self.nodes.load(Ordering::Relaxed) } else { 0 };
        wanted.max(TIME_FOR_A_LOOK * u32::try_from(nodes / *CORES).unwrap_or(u32::MAX))
    }

    /// The zones of all nodes that this process looks at.
    #[must_use]
    pub fn zones(&self) -> Zones {
        let all = self.all();
        let zones = all.iter().map(|l| l.zones.lock().unwrap_or_else(PoisonError::into_inner));
        zones.fold(Zones::default(), |all, zones| all.and(&zones))
    }

    /// Wakes the topology's keeper, or lease assignment if this process does not hold the lease.
    pub fn wake(&self, topology: TopologyId) {
        match self.get(topology) {
            Some(lease) => lease.wake(),
            None => self.free.notify_one(),
        }
    }

    pub fn note_all_outdated(&self) {
        self.all().iter().for_each(|lease| lease.note_outdated());
    }

    /// Returns when there may be a lease to take.
    pub async fn one_is_free(&self) {
        self.free.notified().await;
    }

    /// Adds a lease that was taken just now. It ends the keeper of an older lease of the same
    /// topology.
    pub fn add(&self, lease: &Arc<Lease>) {
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(older) = held.insert(lease.token.topology, lease.clone()) {
            older.ended.cancel();
        }
    }

    /// Ends the keeper of a lease and forgets the lease, unless a newer one took its place.
    pub fn remove(&self, lease: &Lease) {
        lease.ended.cancel();
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        if held.get(&lease.token.topology).is_some_and(|l| l.token == lease.token) {
            held.remove(&lease.token.topology);
        }
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;
    use crate::domain::observed::sighting::Sighting;

    #[test]
    fn only_an_instance_with_many_topologies_looks_less_often() {
        let (leases, wanted) = (Leases::default(), Duration::from_millis(50));
        let node = |port: u16| (format!("a:{port}").parse().unwrap(), Sighting::Unknown);
        let seen = Arc::new(Observation {
            nodes: (1..1000).map(node).collect(),
            ..Observation::default()
        });
        for n in 0..=MANY {
            assert_eq!(leases.calm_interval(wanted), wanted);
            let token = LeaseToken { topology: TopologyId(Uuid::from_u128(n as u128)), token: 1 };
            let lease = Arc::new(Lease::new(token, Instant::now(), wanted));
            lease.remember(seen.clone());
            leases.add(&lease);
            leases.count_nodes();
        }
        assert!(leases.calm_interval(wanted) > wanted);
    }
}
