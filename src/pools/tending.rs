//! The background work for pools and generated passwords.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::{StreamExt, TryStreamExt};
use tokio_util::sync::CancellationToken;

use super::{cleaning, passwords, replacing};
use crate::domain::model::Address;
use crate::domain::pools::{Pool, Standing};
use crate::engine::Engine;
use crate::store::{StoreError, within};

const ROUND_WITHIN: Duration = Duration::from_mins(5);
const CLEANED_AT_ONCE: usize = 4;
/// After a replacement was refused, since each attempt closes a node and cleans it again.
const REPLACE_AGAIN_AFTER: Duration = Duration::from_mins(1);

pub async fn run(engine: Arc<Engine>, stop: CancellationToken) {
    let mut refused_at = BTreeMap::new();
    let rounds = async {
        loop {
            engine.clock.sleep(engine.watch_interval * 2).await;
            if let Err(error) = within(ROUND_WITHIN, round(&engine, &mut refused_at)).await {
                tracing::warn!(error = &error as &dyn std::error::Error, "pools cannot be tended");
            }
        }
    };
    stop.run_until_cancelled(Box::pin(rounds)).await;
}

async fn round(
    engine: &Engine,
    refused_at: &mut BTreeMap<Address, Instant>,
) -> Result<(), StoreError> {
    let pools = engine.store.node_pools().await?;
    note_low(engine, &pools).await?;
    if !engine.is_eldest() {
        return Ok(());
    }
    if !pools.is_empty() {
        engine.store.give_pool_logins().await?;
        engine.store.note_returns().await?;
        let loans = engine.store.loans(None).await?;
        let cleanings: Vec<_> =
            loans.iter().map(|loan| cleaning::take_back(engine, loan)).collect();
        futures::stream::iter(cleanings)
            .buffer_unordered(CLEANED_AT_ONCE)
            .try_collect::<()>()
            .await?;
    }
    refused_at.retain(|_, at| engine.clock.since(*at) < REPLACE_AGAIN_AFTER);
    for pool in &pools {
        for dead in engine.store.dead_members(&pool.name).await? {
            if !refused_at.contains_key(&dead.address)
                && let Err(error) = Box::pin(replacing::replace_if_due(engine, pool, &dead)).await
            {
                tracing::warn!(
                    topology = dead.topology,
                    "{} is not replaced: {error}",
                    dead.address
                );
                refused_at.insert(dead.address, engine.clock.instant());
            }
        }
    }
    passwords::delete_unused(engine).await
}

/// Every instance does this, since any may keep the topology that reports it.
async fn note_low(engine: &Engine, pools: &[Pool]) -> Result<(), StoreError> {
    let mut low = BTreeMap::new();
    for pool in pools {
        let stock = engine.store.stock(pool).await?;
        let free = stock.iter().filter(|node| node.standing == Standing::Free).count();
        if free < pool.min_free() {
            let topology = engine.store.oldest_topology_of_pool(&pool.name).await?;
            low.extend(topology.map(|name| (name, free)));
        }
    }
    engine.low_pools.replace(low);
    Ok(())
}
