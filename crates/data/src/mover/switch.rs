//! Gives copied slots to the target.
//!
//! The source gives them up first: a paused primary crashes if it hears from others that it has lost a slot with keys. Its
//! transaction returns its offset, and the target takes the slots only if nothing in them has changed up to there. So
//! the pause is for speed alone, and nothing is lost if it runs out.

use std::time::{Duration, Instant};

use reeve_domain::gate::Harmless;
use reeve_domain::model::Fault;
use reeve_domain::model::fault::{TARGET_FULL, TRY_AGAIN};

use super::changes::{Changes, offset_in};
use super::copying::Copier;
use super::{Moved, SlotMove, cluster};
use crate::DataError;
use crate::connection::{Info, PermittedConnection, Reply};

/// How long writes wait at most if Reeve dies, in each attempt. Later ones allow for distant nodes.
const PAUSES_MS: [u64; 3] = [250, 500, 1000];
/// So many changed keys are copied again in less than a millisecond.
const FEW_KEYS: usize = 50;
const CATCH_UP_ROUNDS: usize = 8;
/// The last writes are as safe as any: a primary does not wait for its replicas.
const LAST_WAIT_MS: u64 = 10;

/// What the target had dropped before the copy began.
#[derive(PartialEq, Eq)]
pub(super) struct Switch {
    evicted_keys: Option<u64>,
    flushes: [String; 2],
}

impl Switch {
    pub fn prepare(target: &mut PermittedConnection) -> Moved<Self> {
        let evicted_keys = target.info("stats")?.number("evicted_keys");
        let calls = target.info("commandstats")?;
        let flushes = ["cmdstat_flushall", "cmdstat_flushdb"]
            .map(|name| calls.text(name).split(',').take(1).collect());
        Ok(Self { evicted_keys, flushes })
    }

    fn check_target(&self, tolerates_evictions: bool, target: &mut PermittedConnection) -> Moved {
        let now = Self::prepare(target)?;
        if now.flushes != self.flushes {
            Err(Fault::new(TRY_AGAIN, "it was flushed while keys were copied to it", &target.node))
        } else if now.evicted_keys != self.evicted_keys && !tolerates_evictions {
            Err(Fault::new(
                TARGET_FULL,
                format!("{} has evicted keys while others were copied to it", target.node),
                &target.node,
            ))
        } else {
            Ok(())
        }
    }

    /// Returns the slots that were switched: those of `chunk` that were not put off.
    pub fn run(
        &self,
        order: &SlotMove<'_>,
        copier: &mut Copier<'_>,
        changes: &mut Changes<'_>,
        chunk: &[u16],
    ) -> Moved<Vec<u16>> {
        copier.are_changed = true;
        catch_up(copier, changes)?;
        copier.wait_for_replicas()?;
        if let Some(replayed) = &mut changes.replayed
            && !replayed.wait_for_replicas()?
        {
            return Err(copier.lagging_replica());
        }
        let mut switched = Vec::new();
        order.keeper.unobserved(&mut || {
            for pause_ms in PAUSES_MS {
                if let Some(slots) = self.attempt(order, copier, changes, chunk, pause_ms)? {
                    switched = slots;
                    return Ok(());
                }
                if let Some(replayed) = &mut changes.replayed {
                    replayed.lift_expiries()?;
                }
            }
            Err(Fault::new(
                TRY_AGAIN,
                "its keys change faster than they are copied",
                &order.source.address,
            ))
        })?;
        Ok(switched)
    }

    /// `None` if the pause has run out, and the source has kept the slots.
    fn attempt(
        &self,
        order: &SlotMove<'_>,
        copier: &mut Copier<'_>,
        changes: &mut Changes<'_>,
        chunk: &[u16],
        pause_ms: u64,
    ) -> Moved<Option<Vec<u16>>> {
        let remaining = |copier: &Copier<'_>| -> Vec<u16> {
            chunk.iter().copied().filter(|slot| !copier.put_off.contains(slot)).collect()
        };
        if remaining(copier).is_empty() {
            return Ok(Some(vec![]));
        }
        check_epochs(copier, chunk)?;
        catch_up(copier, changes)?;
        let paused_at = Instant::now();
        copier.source.ask(&["CLIENT", "PAUSE", &pause_ms.to_string(), "WRITE"])?;
        copier.pause_ms = Some(pause_ms);
        let mut while_paused = || -> Moved<Option<Vec<u16>>> {
            copy_changes(copier, changes)?;
            if let Some(replayed) = &mut changes.replayed {
                replayed.copy_expiries(&mut copier.source)?;
            }
            copier.do_replicas_confirm(LAST_WAIT_MS)?;
            // The next piece of an evicted key would make a fragment of it.
            self.check_target(
                order.tolerates_evictions && changes.replayed.is_none(),
                &mut copier.target,
            )?;
            let slots = remaining(copier);
            if paused_at.elapsed() >= Duration::from_millis(pause_ms) {
                return Ok(None);
            }
            Ok((slots.is_empty() || hand_over(order, copier, changes, &slots)?).then_some(slots))
        };
        let outcome = while_paused();
        copier.pause_ms = None;
        match outcome {
            Ok(switched) => {
                copier.source.ask(&["CLIENT", "UNPAUSE"]).map(|_| switched).map_err(Fault::from)
            }
            // The connection may be in the middle of a batch.
            Err(fault) => {
                let _ = order
                    .nodes
                    .connect(&order.source.address)
                    .and_then(|mut source| source.ask(Harmless::ClientUnpause.alone()));
                Err(fault)
            }
        }
    }
}

/// Returns how many keys were copied again.
fn copy_changes(copier: &mut Copier<'_>, changes: &mut Changes<'_>) -> Moved<usize> {
    changes.catch_up(&mut copier.source)?;
    if let Some(replayed) = &mut changes.replayed {
        replayed.settle()?;
        copier.skipped.retain(|key| replayed.has(key));
    }
    let count = changes.changed.len();
    copier.add_keys(changes.changed.drain());
    copier.finish()?;
    Ok(count)
}

fn catch_up(copier: &mut Copier<'_>, changes: &mut Changes<'_>) -> Moved {
    for _ in 0..CATCH_UP_ROUNDS {
        if copy_changes(copier, changes)? <= FEW_KEYS {
            break;
        }
    }
    Ok(())
}

/// With no higher epoch than the source's, the target would be told by others that the slots are not its own, and delete
/// their keys. It takes the highest that it knows with the slots, and no earlier: if it died with an epoch that it has not
/// announced, it could come back as its successor's equal.
fn check_epochs(copier: &mut Copier<'_>, slots: &[u16]) -> Moved {
    let of_source = Some(cluster::epoch_as_owner(&mut copier.source, slots)?);
    let state = Info::of(&copier.target.ask(&["CLUSTER", "INFO"])?);
    if state.number("cluster_current_epoch") >= of_source
        && state.number("cluster_my_epoch") != of_source
    {
        Ok(())
    } else {
        Err(Fault::new(TRY_AGAIN, "it does not know the cluster's epoch yet", &copier.target.node))
    }
}

/// Returns whether the target has taken the slots. Between the two transactions each end redirects to the other, so the
/// target's is queued first.
fn hand_over(
    order: &SlotMove<'_>,
    copier: &mut Copier<'_>,
    changes: &mut Changes<'_>,
    slots: &[u16],
) -> Moved<bool> {
    let Copier { source, target, .. } = copier;
    let owner = ["NODE", &order.target.id.0];
    let take = |target: &mut PermittedConnection| {
        // Only a slot that is still importing makes the target tell all nodes, which once is enough.
        cluster::push_for_each(target, "SETSLOT", &slots[1..], &["STABLE"]);
        cluster::push_for_each(target, "SETSLOT", &slots[1..], &owner);
        cluster::push_for_each(target, "SETSLOT", &slots[..1], &owner);
        2 * slots.len() - 1
    };
    let give = |source: &mut PermittedConnection| {
        source.push(&["INFO", "replication"]);
        // `SETSLOT` refuses to give away a slot with keys, but not one that has no owner.
        source.push(
            &["CLUSTER", "DELSLOTS"]
                .map(str::to_owned)
                .into_iter()
                .chain(slots.iter().map(u16::to_string))
                .collect::<Vec<_>>(),
        );
        cluster::push_for_each(source, "SETSLOT", slots, &owner);
        2 + slots.len()
    };
    let (taking, giving) = (Transaction::queue(target, &take)?, Transaction::queue(source, &give)?);
    let given = giving.commit(source, |_| 0)?;
    let at_switch = Info::of(given.first().unwrap_or(&Reply::Nil));
    changes.read_until(offset_in(&at_switch, source)?, source)?;
    let has_news = changes.replayed.as_ref().is_some_and(|replayed| replayed.has_news);
    if changes.changed.is_empty() && !has_news {
        return taking.commit(target, cluster::push_padding).map(|_| true);
    }
    taking.discard(target)?;
    cluster::set_slots(source, slots, &["NODE", &order.source.id.0])?;
    Ok(false)
}

/// Commands that run together. A node that is out of memory queues none, and gets them in one piece instead.
struct Transaction<'a> {
    push: &'a dyn Fn(&mut PermittedConnection) -> usize,
    is_queued: bool,
}

impl<'a> Transaction<'a> {
    fn queue(
        connection: &mut PermittedConnection,
        push: &'a dyn Fn(&mut PermittedConnection) -> usize,
    ) -> Moved<Self> {
        // Alone, since the commands would run at once if it were refused.
        connection.ask(&["MULTI"])?;
        let count = push(connection);
        connection.send()?;
        let mut is_queued = true;
        for _ in 0..count {
            match connection.reply()? {
                Reply::Error(message) if message.starts_with("OOM") => is_queued = false,
                Reply::Error(message) => return Err(connection.refused(&message).into()),
                _ => {}
            }
        }
        if !is_queued {
            abort(connection)?;
        }
        Ok(Self { push, is_queued })
    }

    fn commit(
        self,
        connection: &mut PermittedConnection,
        push_padding: fn(&mut PermittedConnection) -> usize,
    ) -> Moved<Vec<Reply>> {
        let padding = push_padding(connection);
        let count = if self.is_queued {
            connection.push(&["EXEC"]);
            1
        } else {
            (self.push)(connection)
        };
        connection.send()?;
        let mut all =
            (0..padding + count).map(|_| connection.reply()).collect::<crate::Result<Vec<_>>>()?;
        // The node has filled up since, so that it has dropped the transaction and run nothing.
        let is_full = |reply: &Reply| matches!(reply, Reply::Error(why) if why.contains("OOM "));
        if self.is_queued && all.iter().any(is_full) {
            return Self { is_queued: false, ..self }.commit(connection, push_padding);
        }
        let mut replies = all.split_off(padding);
        if let (true, [Reply::List(of_each)]) = (self.is_queued, &mut replies[..]) {
            replies = std::mem::take(of_each);
        }
        match replies.iter().find(|reply| matches!(reply, Reply::Error(_))) {
            Some(Reply::Error(message)) => Err(connection.refused(message).into()),
            _ => Ok(replies),
        }
    }

    fn discard(self, connection: &mut PermittedConnection) -> Moved {
        if self.is_queued {
            abort(connection)?;
        }
        Ok(())
    }
}

/// Ends a transaction without running it. A login may lack `DISCARD`, and a server also drops a transaction whose `EXEC` is
/// malformed.
fn abort(connection: &mut PermittedConnection) -> Moved {
    for arguments in [&["DISCARD"][..], &["EXEC", "abort"]] {
        match connection.ask(arguments) {
            Err(DataError::Refused { message, .. }) if message.starts_with("NOPERM") => {}
            Err(DataError::Refused { message, .. }) if message.starts_with("EXECABORT") => break,
            answer => return Ok(answer.map(drop)?),
        }
    }
    Ok(())
}
