//! What requests, keepers and watchers of one process share.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use super::audit::Audit;
use super::data_work::DataWork;
use super::database_restore::DatabaseRestore;
use super::events::journal_tail::JournalTail;
use super::events::notifications::Notifications;
use super::events::progress::ProgressFeed;
use super::events::stream_sessions::StreamSessions;
use super::events::webhooks::client::WebhookClient;
use super::flagged_topologies::FlaggedTopologies;
use super::history::History;
use super::leases::Leases;
use super::low_pools::LowPools;
use super::openid::OpenId;
use super::source_work::SourceWork;
use crate::clock::Clock;
use crate::domain::model::id::TopologyId;
use crate::domain::model::policy::Policy;
use crate::domain::model::retention::Retention;
use crate::domain::model::secret_key::SecretAccess;
use crate::domain::observed::observation::Observation;
use crate::fleet::Fleet;
use crate::store::instances::Instance;
use crate::store::secret_key::SecretKeys;
use crate::store::{Store, StoreError};

pub struct Engine {
    pub store: Store,
    pub fleet: Arc<dyn Fleet>,
    /// `None` where the nodes are simulated.
    pub data: Option<Arc<dyn DataWork>>,
    /// Set once the engine is there; never where the nodes are simulated.
    pub sources: OnceLock<Arc<dyn SourceWork>>,
    pub policy: Policy,
    pub clock: Arc<dyn Clock>,
    /// This process, as the others see it.
    pub me: Instance,
    /// The `source` of the events that webhooks get.
    pub event_source: String,
    /// Where links in messages lead, with no slash at its end.
    pub console_url: String,
    /// How often each topology is looked at while no plan is running.
    pub watch_interval: Duration,
    pub lease_ttl: Duration,
    /// How long the commands of one step may take. The lease is made to last that long before they
    /// are sent.
    pub commands_within: Duration,
    /// The encryption keys. Without them, secrets can be neither stored nor used.
    pub secret_keys: Option<SecretKeys>,
    /// Whether the keys could decrypt the stored secrets at the last check.
    pub(super) last_access: Mutex<SecretAccess>,
    pub webhook_client: WebhookClient,
    /// The provider by which people sign in to the console, if there is one.
    pub openid: Option<OpenId>,
    /// The leases that this process holds.
    pub leases: Leases,
    pub notifications: Notifications,
    pub progress: ProgressFeed,
    pub journal_tail: JournalTail,
    pub stream_sessions: Arc<StreamSessions>,
    pub database_restore: DatabaseRestore,
    /// Those that clients ask for in vain, since another topology has the same name for them.
    pub ambiguous_names: FlaggedTopologies,
    /// Those for which an HAProxy checks with an outdated file.
    pub outdated_haproxies: FlaggedTopologies,
    pub low_pools: LowPools,
    pub audit: Audit,
    pub history: History,
    /// How long historical data is kept.
    pub retention: Retention,
    /// Whether this is the longest-running instance, as of the last heartbeat. The eldest runs the
    /// tasks that only one instance should run.
    eldest: AtomicBool,
}

/// How the engine is to work.
pub struct Options {
    pub data: Option<Arc<dyn DataWork>>,
    pub me: Instance,
    pub policy: Policy,
    pub clock: Arc<dyn Clock>,
    /// The `source` of the events that webhooks get.
    pub event_source: String,
    /// Where links in messages lead, with no slash at its end.
    pub console_url: String,
    pub watch_interval: Duration,
    pub lease_ttl: Duration,
    pub commands_within: Duration,
    pub secret_keys: Option<SecretKeys>,
    pub webhook_client: WebhookClient,
    pub retention: Retention,
    pub openid: Option<OpenId>,
}

impl Engine {
    #[must_use]
    pub fn new(store: Store, fleet: Arc<dyn Fleet>, options: Options) -> Arc<Self> {
        Arc::new(Self {
            store,
            fleet,
            policy: options.policy,
            data: options.data,
            sources: OnceLock::new(),
            clock: options.clock,
            me: options.me,
            event_source: options.event_source,
            console_url: options.console_url,
            watch_interval: options.watch_interval,
            lease_ttl: options.lease_ttl,
            commands_within: options.commands_within,
            secret_keys: options.secret_keys,
            last_access: Mutex::default(),
            webhook_client: options.webhook_client,
            openid: options.openid,
            leases: Leases::default(),
            notifications: Notifications::default(),
            progress: ProgressFeed::default(),
            journal_tail: JournalTail::default(),
            stream_sessions: Arc::default(),
            database_restore: DatabaseRestore::default(),
            ambiguous_names: FlaggedTopologies::default(),
            outdated_haproxies: FlaggedTopologies::default(),
            low_pools: LowPools::default(),
            audit: Audit::default(),
            history: History::default(),
            retention: options.retention,
            eldest: AtomicBool::new(false),
        })
    }

    /// Whether the database has just been restored. If so, all plans and rollouts are paused now.
    pub async fn was_restored(&self) -> Result<bool, StoreError> {
        self.database_restore.notice(&self.store, self.store.newest_event().await?).await
    }

    /// What was last seen of a topology by this process, if it keeps it.
    #[must_use]
    pub fn last_seen(&self, topology: TopologyId) -> Option<Arc<Observation>> {
        self.leases.get(topology)?.last_seen()
    }

    /// Triggers an immediate look at a topology, or an attempt to take its lease if it is not held.
    pub fn wake_keeper(&self, topology: TopologyId) {
        self.leases.wake(topology);
    }

    pub fn is_eldest(&self) -> bool {
        self.eldest.load(Ordering::Relaxed)
    }

    /// Sleeps for one `period`, and for more until this instance is the eldest.
    pub async fn next_turn_as_eldest(&self, period: Duration) {
        loop {
            self.clock.sleep(period).await;
            if self.is_eldest() {
                return;
            }
        }
    }

    pub fn set_eldest(&self, eldest: bool) {
        self.eldest.store(eldest, Ordering::Relaxed);
    }
}
