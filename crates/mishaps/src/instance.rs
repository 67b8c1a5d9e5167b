//! One process of Reeve: the engine, and a keeper that takes its turns when it is told to.

use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use futures::FutureExt;
use reeve::domain::model::retention::Retention;
use reeve::domain::model::{InstanceId, LeaseToken, Policy};
use reeve::domain::webhooks::receiver::Allowed;
use reeve_sim::SimFleet;

use crate::clock::{self, SimulatedClock};
use crate::engine::events::webhooks::client::WebhookClient;
use crate::engine::keeper::Keeper;
use crate::engine::keeper::error::KeeperError;
use crate::engine::leases::Lease;
use crate::engine::{Engine, Options};
use crate::store::{Store, StoreError, instances};

/// Leases go by the machine's time, and no run lasts that long.
const LEASE_TTL: Duration = Duration::from_hours(24);

pub struct Instance {
    pub engine: Arc<Engine>,
    sim: Arc<SimFleet>,
    lease: Arc<Lease>,
    keeper: Keeper,
}

pub fn engine(store: &Store, sim: &Arc<SimFleet>) -> Arc<Engine> {
    // Making one reads the machine's certificates.
    static WEBHOOK_CLIENT: LazyLock<WebhookClient> =
        LazyLock::new(|| WebhookClient::new(Allowed::default()).expect("a client"));
    let me = instances::Instance {
        id: InstanceId(clock::new_id()),
        host: "simulated".to_owned(),
        pid: 1,
        listen: "-".to_owned(),
        version: "-".to_owned(),
        secret_keys: vec![],
    };
    let options = Options {
        me,
        policy: Policy { wait_deadline_ms: 15_000, max_retries: 2, ..Policy::default() },
        clock: Arc::new(SimulatedClock(sim.clone())),
        event_source: "/v1/events".to_owned(),
        console_url: "http://127.0.0.1".to_owned(),
        watch_interval: Duration::from_secs(1),
        lease_ttl: LEASE_TTL,
        commands_within: Duration::from_secs(1),
        secret_keys: None,
        webhook_client: WEBHOOK_CLIENT.clone(),
        retention: Retention::default(),
        openid: None,
        data: None,
    };
    Engine::new(store.clone(), sim.clone(), options)
}

impl Instance {
    /// It knows nothing but what is stored.
    pub fn start(store: &Store, sim: &Arc<SimFleet>) -> Self {
        sim.process_restart();
        let engine = engine(store, sim);
        let topology = store.the_topology().expect("a topology").wanted.id;
        let token = LeaseToken { topology, token: sim.now().timestamp_millis() };
        let lease = Arc::new(Lease::new(token, Instant::now(), LEASE_TTL));
        engine.leases.add(&lease);
        let keeper = Keeper::new(engine.clone(), lease.clone());
        Self { engine, sim: sim.clone(), lease, keeper }
    }

    /// One pass of the keeper. Returns its pause, or nothing if a fault has ended the process.
    pub async fn pass(&mut self) -> Option<Duration> {
        let mut died = self.sim.died();
        self.lease.woken().now_or_never();
        let passed = tokio::select! {
            biased;
            passed = Box::pin(self.keeper.reconcile()) => passed,
            _ = died.changed() => return None,
        };
        let is_woken = self.lease.woken().now_or_never().is_some();
        match passed {
            Ok(Some(pause)) if !is_woken => Some(pause),
            Ok(_) | Err(KeeperError::Store(StoreError::Changed(_))) => Some(Duration::ZERO),
            Err(error) => panic!("a pass failed: {error:?}"),
        }
    }
}
