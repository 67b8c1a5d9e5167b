//! Has slots copied and switched for a keeper.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures::FutureExt;
use reeve_data::connection::Connection;
use reeve_data::mover::{self, DirectTransfer, Keeper, Moved, SlotMove};

use super::dialer::Dialer;
use super::shared::{Backups, on_thread};
use super::tapping::Tapping;
use crate::domain::backups::sources::{Method, may_be_tapped, methods};
use crate::domain::execution::standstill::Standstill;
use crate::domain::gate::Permit;
use crate::domain::model::backup::Position;
use crate::domain::model::fault::TRY_AGAIN;
use crate::domain::model::slot_moves::LargeKeys;
use crate::domain::model::{Address, Fault, LeaseToken};
use crate::domain::observed::Report;
use crate::domain::steps::action::capabilities;
use crate::domain::steps::move_slots::MoveSlots;
use crate::domain::steps::settle_copies::Settlement;
use crate::domain::steps::target_pressure::room;
use crate::engine::data_work::{Nodes, SlotCopy, SlotTurn};
use crate::engine::leases::Lease;

struct Attended {
    backups: Backups,
    lease: LeaseToken,
    dialer: Dialer,
    nodes: Nodes,
    turn: Arc<SlotTurn>,
}

impl Attended {
    fn tapping<'a>(&'a self, node: &'a Address) -> Tapping<'a> {
        let server = capabilities(node, &self.nodes.seen);
        Tapping {
            store: self.backups.store(),
            lease: self.lease,
            dialer: &self.dialer,
            node,
            server,
        }
    }

    fn direct_transfer(&self, step: &MoveSlots) -> Moved<DirectTransfer> {
        let (seen, source) = (&self.nodes.seen, &step.from.address);
        let Dialer { fleet, runtime, targets, .. } = &self.dialer;
        let target = targets.get(source);
        let target = target.ok_or_else(|| Fault::new(TRY_AGAIN, "it was not polled", source))?;
        let receiver = runtime.block_on(fleet.migration_receiver(target, &step.to.address))?;
        let node_timeout_ms = seen.report(source).map_or(0, Report::node_timeout_ms);
        let tls = seen.contact(source).is_some_and(|contact| contact.tls_cluster);
        let standstill = Standstill::of(node_timeout_ms, tls);
        Ok(DirectTransfer { address: receiver.address, login: receiver.login, standstill })
    }

    fn move_slots(&self, step: MoveSlots, permit: Permit, large: LargeKeys) -> Moved<LargeKeys> {
        let (seen, source) = (&*self.nodes.seen, &step.from.address);
        let replicas = step.from.linked_replicas(seen);
        let may_fork =
            |node: &&Address| methods(node, &self.nodes.wanted, seen).contains(&Method::Tap);
        // Writing a key in pieces takes rights that the login lacks if the source has to send the copies.
        let forks = replicas
            .iter()
            .chain([source])
            .find(may_fork)
            .filter(|_| !step.copies_directly)
            .cloned();
        // The source's own stream keeps the pause shortest. A snapshot has to be no older than the stream's beginning.
        let needs_snapshot = step.slots.difference(&large.slots()).is_empty();
        let tapped = [source]
            .into_iter()
            .chain(&replicas)
            .find(|node| seen.report(node).is_some_and(may_be_tapped));
        let tapped = forks.as_ref().filter(|_| needs_snapshot).or(tapped).cloned();
        let receivers =
            step.replicas.iter().chain([&step.to.address]).map(|node| capabilities(node, seen));
        SlotMove {
            nodes: &self.dialer,
            permit,
            keeper: self,
            slots: step.slots.clone(),
            target_server: receivers
                .min_by_key(|server| server.rdb_version)
                .unwrap_or_else(|| capabilities(source, seen)),
            tapped: tapped.ok_or_else(|| {
                Fault::new(TRY_AGAIN, "none of its replicas is linked to it", source)
            })?,
            forks,
            source_replicas: replicas,
            target_replicas: step.replicas.iter().cloned().collect(),
            direct: step.copies_directly.then(|| self.direct_transfer(&step)).transpose()?,
            max_latency_ms: step.max_latency_ms,
            room: seen.report(&step.to.address).and_then(room),
            tolerates_evictions: seen
                .report(source)
                .is_some_and(|report| report.memory.evicts_at_limit()),
            moves_first_slot_alone: !step.together(seen),
            large,
            spool_folder: self.backups.options.data_dir.join("spool"),
            source: step.from.clone(),
            target: step.to.clone(),
        }
        .run()
    }
}

impl Keeper for Attended {
    fn has_time(&self) -> bool {
        !self.turn.is_over.load(Ordering::Relaxed)
    }

    fn unobserved(&self, switch: &mut dyn FnMut() -> Moved) -> Moved {
        let Dialer { runtime, stop, .. } = &self.dialer;
        // Once the work is stopped, the first command fails.
        let _held = (!stop.is_cancelled())
            .then(|| runtime.block_on(stop.run_until_cancelled(self.turn.nodes.lock())));
        switch()
    }

    fn note_keys_left(&self, keys: u64) {
        self.turn.keys_left.store(keys, Ordering::Relaxed);
    }

    fn note_moved(&self, slots: usize, keys: u64) {
        self.turn.slots.fetch_add(slots as u64, Ordering::Relaxed);
        self.turn.keys.fetch_add(keys, Ordering::Relaxed);
        self.note_keys_left(self.turn.keys_left.load(Ordering::Relaxed).saturating_sub(keys));
    }

    fn begin_backlog(&self, control: &mut Connection) -> reeve_data::Result<()> {
        self.tapping(&control.node.clone()).begin_backlog(control)
    }

    fn begin_snapshot(&self, connection: &mut Connection) -> reeve_data::Result<Position> {
        self.tapping(&connection.node.clone()).fork(connection)
    }
}

impl Backups {
    fn attend(
        &self,
        nodes: Nodes,
        lease: &Lease,
        work: impl FnOnce(&Attended) -> Moved<LargeKeys> + Send + 'static,
    ) -> SlotCopy {
        let (stop, turn) = (lease.ended.child_token(), Arc::<SlotTurn>::default());
        let dialer = Dialer::new(self, nodes.targets.clone(), stop.clone());
        let attended = Attended {
            backups: self.clone(),
            lease: lease.token,
            dialer,
            nodes,
            turn: turn.clone(),
        };
        let outcome = on_thread(move || Ok(work(&attended)))
            .map(|outcome| outcome.map_err(Fault::from).flatten());
        SlotCopy { stop: stop.drop_guard(), outcome: tokio::spawn(outcome), turn }
    }

    pub(super) fn begin_slot_copy(
        &self,
        step: MoveSlots,
        permit: Permit,
        large: LargeKeys,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy {
        self.attend(nodes, lease, |attended| attended.move_slots(step, permit, large))
    }

    pub(super) fn begin_settling(
        &self,
        settlements: Vec<Settlement>,
        permit: Permit,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy {
        self.attend(nodes, lease, move |attended| {
            mover::settle(&attended.dialer, &permit, &settlements, &|keys| {
                attended.note_moved(0, keys)
            })
            .map(|()| LargeKeys::default())
        })
    }
}
