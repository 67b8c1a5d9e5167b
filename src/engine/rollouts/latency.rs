//! How long the nodes of topologies take to answer, as a client sees it.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use futures::future::join_all;

use crate::domain::gate::Harmless;
use crate::domain::model::id::TopologyId;
use crate::domain::observed::topology_state::dead_nodes;
use crate::domain::rollouts::latency::{SAMPLES, is_slow};
use crate::engine::logins::LoginError;
use crate::engine::shared::Engine;
use crate::fleet::{Fleet, FleetError, Target};
use crate::store::{STALLED_AFTER, StoreError, within};

/// The delay between pings to a node, so that one hiccup does not affect all samples.
const APART: Duration = Duration::from_millis(20);
/// How many nodes are asked at the same time. More would wait for each other.
const AT_ONCE: usize = 32;

/// Topologies with a member that is slower than the limit or cannot be measured, each with an
/// explanation. Stops after the first batch of nodes once any is found.
pub async fn slow_topologies(
    engine: &Engine,
    ids: &[TopologyId],
    limit: Duration,
) -> Result<BTreeMap<TopologyId, String>, StoreError> {
    let (mut slow, mut targets) = (BTreeMap::new(), Vec::new());
    let seen = within(STALLED_AFTER, engine.last_seen_of_each(ids)).await?;
    for id in ids {
        let Some(stored) = within(STALLED_AFTER, engine.store.topology_by_id(*id)).await? else {
            continue;
        };
        let (spec, layout) = (&stored.wanted.spec, &stored.wanted.layout);
        let dead = seen.get(id).map(|seen| dead_nodes(spec, layout, seen)).unwrap_or_default();
        match within(STALLED_AFTER, async { Ok(engine.logins(spec).await) }).await? {
            Ok(logins) => {
                let alive = layout.members().into_iter().filter(|node| !dead.contains(*node));
                targets.extend(alive.map(|node| (*id, logins.target(node))));
            }
            Err(LoginError::Store(error)) if error.is_outage() || error.is_busy() => {
                return Err(error);
            }
            Err(error) => _ = slow.insert(*id, format!("its latency cannot be measured: {error}")),
        }
    }
    for some in targets.chunks(AT_ONCE) {
        let asked = some.iter().map(|(_, target)| answers_slowly(&*engine.fleet, target, limit));
        for (answer, (id, target)) in join_all(asked).await.into_iter().zip(some) {
            let why = match answer {
                Ok(false) => continue,
                Ok(true) => {
                    format!("{} takes more than {} ms to answer", target.address, limit.as_millis())
                }
                Err(error) => format!("its latency cannot be measured: {error}"),
            };
            slow.insert(*id, why);
        }
        if !slow.is_empty() {
            break;
        }
    }
    Ok(slow)
}

async fn answers_slowly(
    fleet: &dyn Fleet,
    target: &Target,
    limit: Duration,
) -> Result<bool, FleetError> {
    let connection = fleet.open_client(target).await?;
    let mut samples = Vec::new();
    while samples.len() < SAMPLES && !is_slow(&samples, limit) {
        tokio::time::sleep(APART).await;
        let asked = Instant::now();
        connection.ask(Harmless::Ping.alone(), limit + Duration::from_secs(1)).await?;
        samples.push(asked.elapsed());
    }
    Ok(is_slow(&samples, limit))
}
