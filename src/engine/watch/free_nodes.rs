//! Watches the registered nodes that no topology uses. Only the eldest instance does this, so that
//! each change is reported once.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;

use super::node_poller::NodePoller;
use crate::domain::model::event::NewEvent;
use crate::domain::model::node::Address;
use crate::domain::observed::nodes::health::{Health, HealthTracker};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::sighting::Sighting;
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::fleet::LookOptions;
use crate::store::nodes::NodeFilter;
use crate::store::{StoreError, within};

/// Generous, since a round reads the logins of all free nodes one by one.
const LOOK_WITHIN: Duration = Duration::from_mins(2);
/// What was seen is written at least this often.
const MAX_WRITE_INTERVAL: Duration = Duration::from_secs(5);

#[derive(Default)]
struct FreeNodes {
    health: HealthTracker,
    poller: NodePoller,
    seen: Observation,
    /// Events that the journal has not taken yet.
    unwritten: Vec<NewEvent>,
    written_at: Option<Instant>,
    /// The print and the health that were last written so that they survive a crash of the database.
    durable: Option<(String, BTreeMap<Address, Health>)>,
}

pub async fn run(engine: Arc<Engine>, stop: CancellationToken) {
    let (mut free_nodes, period) = (FreeNodes::default(), engine.watch_interval * 2);
    loop {
        let began = engine.clock.instant();
        if !engine.is_eldest() {
            free_nodes = FreeNodes::default();
        } else if let Err(error) = within(LOOK_WITHIN, free_nodes.look(&engine)).await {
            tracing::warn!(
                error = &error as &dyn std::error::Error,
                "free nodes cannot be watched"
            );
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = engine.clock.sleep(period.saturating_sub(engine.clock.since(began))) => {}
        }
    }
}

impl FreeNodes {
    async fn look(&mut self, engine: &Engine) -> Result<(), StoreError> {
        let filter = NodeFilter { unassigned: true, ..NodeFilter::default() };
        let mut targets = Vec::new();
        for node in engine.store.nodes(&filter, i64::MAX).await? {
            // Without its login a node would look broken, which it is not.
            let login = engine.login("credential", node.credential.as_deref()).await;
            let Ok(admin) = login else { continue };
            let Ok(tls) = engine.tls(node.tls.as_ref()).await else { continue };
            targets.push(Logins { admin, tls, ..Logins::default() }.target(&node.address));
            let before = node.sighting.unwrap_or(Sighting::Unknown);
            self.seen.nodes.entry(node.address.clone()).or_insert(before);
            self.health.resume(node.address, node.health);
        }
        let free: BTreeSet<Address> = targets.iter().map(|t| t.address.clone()).collect();
        self.seen.nodes.retain(|node, _| free.contains(node));
        self.health.retain(|node, _| free.contains(node));
        let options = Arc::new(LookOptions::default());
        self.poller.reuses_settings = true;
        let mut polled = self.poller.poll(engine, targets, &options, &self.seen).await;
        polled.retain(|node| free.contains(node));
        let answered = |node: &Address| polled.probes.get(node).is_some_and(|g| !g.late);
        let looked_at = polled.seen.nodes.iter().filter(|(node, _)| answered(node));
        self.unwritten.extend(self.health.note(looked_at));
        self.seen = polled.seen;
        let due = self.written_at.is_none_or(|at| engine.clock.since(at) >= MAX_WRITE_INTERVAL);
        if (due || !self.unwritten.is_empty()) && !free.is_empty() {
            let (seen, health) = (&self.seen.nodes, self.health.by_node());
            let now = Some((self.seen.service_print(), health.clone()));
            if now == self.durable && self.unwritten.is_empty() {
                engine.store.refresh_unassigned(seen).await?;
            } else {
                engine.store.record_unassigned(seen, health, &self.unwritten).await?;
                self.durable = now;
            }
            self.unwritten.clear();
            self.written_at = Some(engine.clock.instant());
        }
        Ok(())
    }
}
