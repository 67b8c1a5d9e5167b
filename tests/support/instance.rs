//! An instance of Reeve within the test: the engine, and a keeper that the test has take its turns.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use reeve::clock::{self, Clock, MachineClock};
use reeve::domain::Timestamp;
use reeve::domain::model::hazard::Ceiling;
use reeve::domain::model::id::InstanceId;
use reeve::domain::model::policy::Policy;
use reeve::domain::model::retention::Retention;
use reeve::domain::webhooks::receiver::Allowed;
use reeve::engine::events::webhooks::client::WebhookClient;
use reeve::engine::keeper::Keeper;
use reeve::engine::leases::Lease;
use reeve::engine::requests::draft::PlanOptions;
use reeve::engine::{Engine, Options};
use reeve::fleet::Fleet;
use reeve::store::Store;
use reeve::store::instances::Instance;
use reeve::store::secret_key::SecretKeys;

use reeve_sim::{SimFleet, SimOptions};

/// A lease that no case outlives; who dies has it expire.
pub const TTL: Duration = Duration::from_secs(600);

pub async fn keeper(engine: &Arc<Engine>, store: &Store) -> Result<Keeper, String> {
    let taken = store.take_leases(engine.me.id, 1, TTL, &[]).await.map_err(told)?;
    let held = *taken.first().ok_or("no lease to take")?;
    let lease = Arc::new(Lease::new(held, Instant::now(), TTL));
    Ok(Keeper::new(engine.clone(), lease))
}

/// An error with what caused it.
pub fn told(error: impl std::error::Error) -> String {
    let mut told = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        let _ = write!(told, ": {error}");
        cause = error.source();
    }
    told
}

/// A shard rests for four times the node timeout after a failover, and every poll of that is a turn.
pub fn options_of_nodes(cluster: bool) -> SimOptions {
    let options = SimOptions { cluster, ..SimOptions::default() };
    options.with("cluster-node-timeout", "5000")
}

/// The time of simulated servers. Whoever sleeps makes it pass, so only one task at a time may.
#[derive(Debug)]
struct SimulatedClock(Arc<SimFleet>);

impl Clock for SimulatedClock {
    fn now(&self) -> Timestamp {
        self.0.now()
    }

    fn instant(&self) -> Instant {
        static BEGINNING: LazyLock<Instant> = LazyLock::new(Instant::now);
        *BEGINNING + Duration::from_millis(self.0.now_ms())
    }

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.0.advance(time.as_micros().div_ceil(1000) as u64);
            tokio::task::yield_now().await;
        })
    }

    fn jitter(&self) -> f64 {
        0.5
    }
}

/// With which the passwords of nodes are sealed.
pub fn secret_keys() -> Option<SecretKeys> {
    SecretKeys::new(&[[7; 32]])
}

/// For real servers: it tries again at once.
pub fn engine(store: &Store, fleet: Arc<dyn Fleet>) -> Arc<Engine> {
    let policy = Policy { backoff_base_ms: 1, ..Policy::default() };
    engine_with(store, fleet, Arc::new(MachineClock), policy)
}

/// In the time of the simulated servers that `fleet` leads to. The database keeps its own.
pub fn simulated_engine(
    store: &Store,
    fleet: Arc<dyn Fleet>,
    sim: &Arc<SimFleet>,
    policy: Policy,
) -> Arc<Engine> {
    engine_with(store, fleet, Arc::new(SimulatedClock(sim.clone())), policy)
}

fn engine_with(
    store: &Store,
    fleet: Arc<dyn Fleet>,
    clock: Arc<dyn Clock>,
    policy: Policy,
) -> Arc<Engine> {
    // Making one reads the machine's certificates.
    static WEBHOOK_CLIENT: LazyLock<WebhookClient> =
        LazyLock::new(|| WebhookClient::new(Allowed::default()).unwrap());
    let me = Instance {
        id: InstanceId(clock::new_id()),
        host: "sweep".to_owned(),
        pid: 1,
        listen: "-".to_owned(),
        version: "-".to_owned(),
        secret_keys: vec![],
    };
    let options = Options {
        me,
        policy,
        clock,
        event_source: "/v1/events".to_owned(),
        console_url: "http://127.0.0.1".to_owned(),
        watch_interval: Duration::from_millis(250),
        lease_ttl: TTL,
        commands_within: Duration::from_secs(1),
        secret_keys: secret_keys(),
        webhook_client: WEBHOOK_CLIENT.clone(),
        retention: Retention::default(),
        openid: None,
        data: None,
    };
    Engine::new(store.clone(), fleet, options)
}

pub fn options(accept: BTreeSet<String>) -> PlanOptions {
    PlanOptions {
        id: None,
        start: true,
        accept_hazard: Ceiling::Outage,
        accept,
        expect_fingerprint: None,
        expect_version: None,
        supersede: false,
        thorough: false,
        reason: None,
        only_adds_users: false,
        declines_copies: false,
        proposed_by: None,
        is_below_admin: false,
        limits: None,
        decision: None,
        lease: None,
    }
}

pub fn ensure(holds: bool, what: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(what()) }
}
