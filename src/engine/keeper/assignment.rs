//! Which topologies this instance keeps: it renews its leases, takes free ones, and hands some over
//! when it has more than its share.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::keep;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::secret_key::SecretAccess;
use crate::engine::leases::Lease;
use crate::engine::shared::Engine;
use crate::store::instances::Heartbeat;
use crate::store::{STALLED_AFTER, StoreError, within};

/// Renewals per lease TTL, so that a lease outlives a failed renewal.
const RENEWALS_WITHIN_TTL: u32 = 3;
/// The longest renewal period, so that a free lease is taken soon.
const MAX_RENEWAL_INTERVAL: Duration = Duration::from_secs(1);
/// No renewal is skipped with less time left than this: a short lease needs all of its margin.
const LEAST_TIME_LEFT: Duration = Duration::from_secs(7);

/// Maintains this instance's leases until shutdown, then deregisters the instance.
pub async fn run(engine: Arc<Engine>, stop: CancellationToken, tasks: TaskTracker) {
    let period = (engine.lease_ttl / RENEWALS_WITHIN_TTL).min(MAX_RENEWAL_INTERVAL);
    while !stop.is_cancelled() {
        match within(STALLED_AFTER, renew_and_share(&engine)).await {
            Ok(taken) => {
                for lease in taken {
                    tasks.spawn(keep(engine.clone(), lease, stop.clone()));
                }
            }
            Err(error) => tracing::warn!(
                error = &error as &dyn std::error::Error,
                "leases cannot be looked after"
            ),
        }
        tokio::select! {
            () = stop.cancelled() => {}
            () = engine.leases.one_is_free() => {}
            () = tokio::time::sleep(period) => {}
        }
    }
    if let Err(error) = within(STALLED_AFTER, engine.store.remove_instance(engine.me.id)).await {
        tracing::warn!(error = &error as &dyn std::error::Error, "cannot say that it leaves");
    }
}

/// Sends a heartbeat, renews held leases, and takes or releases leases to match this instance's
/// share. Returns the newly taken leases.
async fn renew_and_share(engine: &Engine) -> Result<Vec<Arc<Lease>>, StoreError> {
    let beat = engine.store.heartbeat(&engine.me, engine.lease_ttl).await?;
    engine.database_restore.notice(&engine.store, beat.newest_event).await?;
    // Renew first: the check of the secret key fails for as long as that key is being rotated.
    renew(engine).await?;
    let access = engine.prove_secret_key().await?;
    engine.set_eldest(beat.eldest && access != SecretAccess::LeftToOthers);
    let left_to_others = match access {
        SecretAccess::Open => vec![],
        SecretAccess::LeftToOthers | SecretAccess::Shut => {
            engine.store.topologies_with_secrets().await?
        }
    };
    let unwatched = if access == SecretAccess::Shut { left_to_others.len() } else { 0 };
    metrics::gauge!("reeve_topologies_unwatched").set(unwatched as f64);
    // The secret key may have changed while this instance held these leases.
    for lease in left_to_others.iter().filter_map(|topology| engine.leases.get(*topology)) {
        lease.ended.cancel();
    }

    let mut mine = engine.leases.all();
    mine.retain(|lease| !lease.ended.is_cancelled());
    let share = share(&beat);
    let mut taken = Vec::new();
    if mine.len() > share {
        // Release idle leases first: a keeper that takes over a plan has to look at everything
        // again.
        mine.sort_by_key(|lease| !lease.is_busy());
        for lease in mine.drain(share..) {
            lease.ended.cancel();
        }
    } else if mine.len() < share {
        let asked = Instant::now();
        let at_most = i64::try_from(share - mine.len()).unwrap_or(i64::MAX);
        let (me, ttl) = (engine.me.id, engine.lease_ttl);
        for token in engine.store.take_leases(me, at_most, ttl, &left_to_others).await? {
            let lease = Arc::new(Lease::new(token, asked, engine.lease_ttl));
            engine.leases.add(&lease);
            taken.push(lease);
        }
    }
    engine.leases.count_nodes();
    metrics::gauge!("reeve_leases_held").set(engine.leases.all().len() as f64);
    Ok(taken)
}

async fn renew(engine: &Engine) -> Result<(), StoreError> {
    let mut mine = engine.leases.all();
    if mine.is_empty() {
        return Ok(());
    }
    // Each renewal writes to the WAL. Plans need their lease to outlast their commands.
    let enough = (engine.lease_ttl * 3 / 4).max(LEAST_TIME_LEFT);
    mine.retain(|lease| lease.is_busy() || !lease.lasts(enough));
    let asked = Instant::now();
    let tokens: Vec<LeaseToken> = mine.iter().map(|lease| lease.token).collect();
    let renewed = engine.store.renew_leases(engine.me.id, &tokens, engine.lease_ttl).await?;
    let renewed: HashSet<LeaseToken> = renewed.into_iter().collect();
    for lease in &mine {
        if renewed.contains(&lease.token) {
            lease.extended(asked, engine.lease_ttl);
        } else {
            tracing::warn!(topology = %lease.token.topology, "lost the lease");
            engine.leases.remove(lease);
        }
    }
    // The notification of a new plan may have been lost.
    let with_plans = engine.store.leased_with_plans(engine.me.id).await?;
    with_plans.iter().filter_map(|id| engine.leases.get(*id)).for_each(|l| l.note_outdated());
    Ok(())
}

/// How many topologies an instance may keep. Rounded up, so that no topology waits for an instance
/// that may be dead; but rounded down while some instance is below its share.
fn share(beat: &Heartbeat) -> usize {
    let instances = beat.instances.max(1);
    let least = beat.topologies / instances;
    let left_out = beat.poorest.is_some_and(|poorest| poorest < least);
    let most = (beat.topologies + instances - 1) / instances;
    usize::try_from(if left_out { least } else { most }).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_left_without_its_part() {
        let share = |topologies, instances, poorest| {
            share(&Heartbeat { instances, topologies, poorest, eldest: true, newest_event: 0 })
        };
        assert_eq!(share(4, 1, None), 4);
        assert_eq!(share(4, 2, Some(2)), 2);
        assert_eq!(share(5, 2, Some(2)), 3);
        assert_eq!(share(1, 2, Some(0)), 1);
        assert_eq!((share(4, 3, Some(0)), share(4, 3, Some(1))), (1, 2));
        assert_eq!(share(0, 3, Some(0)), 0);
    }
}
