//! Background tasks, and the translation of requests into plans.
//!
//! A request on its way from the route to the node:
//!
//! 1. [`requests`] looks at the nodes, works out a plan, and stores it, or refuses with nothing
//!    changed.
//! 2. [`keeper`] has one task for each topology, on the instance that holds the topology's lease.
//!    The task finds the stored plan, looks at the nodes, asks the planner which steps are ready,
//!    carries those out, and looks again until nothing is left.
//! 3. [`look`] reads the nodes for both, and [`watch`] reports changes: a node that went silent, a
//!    failover, a finding. While no plan is running, a keeper only watches.
//! 4. [`events`] hands on what was written to the journal: to open streams and to webhooks.
//! 5. [`audit`] records who asked for what, and [`retention`] deletes expired rows.
//! 6. [`rollouts`] applies one change to many topologies in turn.
//! 7. [`openid`] signs users in through an identity provider.
//!
//! [`shared::Engine`] is their shared state. Each layer uses only those below it, with [`start`] on
//! top. Nothing in memory is authoritative: a restarted process reads Postgres, looks at the nodes,
//! and continues.

pub mod audit;
mod credential_networks;
pub mod data_work;
pub mod database_restore;
pub mod events;
pub mod flagged_topologies;
mod history;
pub mod keeper;
mod last_seen;
pub mod leases;
pub mod logins;
pub mod look;
pub mod low_pools;
pub mod openid;
pub mod requests;
mod retention;
pub mod rollouts;
mod secret_access;
pub mod shared;
pub mod source_work;
pub mod system_tls;
pub mod watch;

use std::sync::Arc;

use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub use self::shared::{Engine, Options};
pub use crate::fleet::redis::check_tls_material;

/// Starts everything that works in the background. `tasks` is done when all of it has stopped.
pub fn start(engine: &Arc<Engine>, stop: &CancellationToken, tasks: &TaskTracker) {
    let (e, s, t) = (engine.clone(), stop.clone(), tasks.clone());
    tasks.spawn(async move {
        let testify = |topology, node| {
            t.spawn(watch::witness::testify(e.clone(), topology, node));
        };
        e.notifications.listen(&e.store, &e.leases, testify, &s).await;
    });
    let (e, s) = (engine.clone(), stop.clone());
    tasks.spawn(async move {
        e.journal_tail.run(&e.store, &e.notifications, &e.database_restore, &s).await;
    });
    let (e, s) = (engine.clone(), stop.clone());
    tasks.spawn(async move { e.stream_sessions.run(&e.store, &s).await });
    tasks.spawn(events::webhooks::run(engine.clone(), stop.clone()));
    tasks.spawn(events::webhooks::measure_backlogs(engine.clone(), stop.clone()));
    tasks.spawn(retention::run(engine.clone(), stop.clone()));
    tasks.spawn(rollouts::run(engine.clone(), stop.clone()));
    let (e, s) = (engine.clone(), stop.clone());
    tasks.spawn(async move { e.audit.run(&e.store, &s).await });
    let (e, s) = (engine.clone(), stop.clone());
    tasks.spawn(async move { e.history.run(&e.store, &s).await });
    tasks.spawn(watch::free_nodes::run(engine.clone(), stop.clone()));
    tasks.spawn(keeper::assignment::run(engine.clone(), stop.clone(), tasks.clone()));
}
