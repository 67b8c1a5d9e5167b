//! Whether source and target can complete a slot move. If either cannot, the first slot stays open
//! and accepts no new keys until the cause is fixed.

use std::collections::BTreeSet;

use super::key_survey::Figures;
use super::slot_jobs;
use crate::model::spec::settings::{MAX_LAG, MIN_REPLICAS, NODE_TIMEOUT};
use crate::model::{Address, BigKey, size};
use crate::observed::access::rights::Rights;
use crate::observed::nodes::refused_writes::{
    RefusedWrites, cannot_save, lacks_replicas, out_of_memory,
};
use crate::observed::replicas::data_formats::cannot_take_keys;
use crate::observed::replicas::shortcomings::{lacks_hostname, too_few_databases};
use crate::observed::{Observation, Report, Role};
use crate::steps::Step;
use crate::steps::action::Action;
use crate::steps::configure::has_value;
use crate::steps::move_slots::{MoveMethod, MoveSlots, RIGHTS_TO_COPY, RIGHTS_TO_COPY_DIRECTLY};

/// Why nodes cannot send or receive these steps' slots. Each message starts with the node's
/// address.
#[must_use]
pub fn unfit_ends(figures: &Figures, steps: &[&Step], seen: &Observation) -> Vec<String> {
    let moves = || steps.iter().filter_map(|step| step.moves());
    let has_keys = |step: &&MoveSlots| {
        step.slots.iter().any(|slot| figures.keys.get(&slot).is_some_and(|keys| *keys > 0))
    };
    let ends: BTreeSet<&Address> =
        moves().flat_map(|step| [&step.from.address, &step.to.address]).collect();
    let unfit = |address: &Address| {
        let node = Node { address, report: seen.report(address)?, steps, seen };
        let into = || moves().filter(|step| step.to.address == *address);
        let bytes = into().flat_map(|step| {
            step.slots.iter().map(|slot| figures.bytes_at(slot, &step.from.address, seen))
        });
        if let Some(lack) = node.lacks_room(bytes.fold(0, u64::saturating_add)) {
            return Some(format!(
                "{lack}: raise its maxmemory and that of its replicas, or move less to it"
            ));
        }
        if let Some(why) = into().find_map(|step| node.lacks_databases(&step.from.address)) {
            return Some(why);
        }
        if let Some(why) = into().find_map(|step| node.refuses_job(step, has_keys(&step))) {
            return Some(why);
        }
        let mut with_keys = into().filter(has_keys);
        if let Some(why) = with_keys.find_map(|step| node.cannot_read(&step.from.address)) {
            return Some(why);
        }
        let nameless =
            |step: &MoveSlots| lacks_hostname(node.report, seen.report(&step.from.address)?);
        if let Some(why) = into().find_map(nameless) {
            return Some(format!("{address} {why}"));
        }
        let by_keys = moves().filter(|s| s.from.address == *address && s.how == MoveMethod::Keys);
        let mut big =
            by_keys.flat_map(|step| figures.big.iter().filter(|big| step.slots.contains(big.slot)));
        if let Some(why) = big.find_map(|big| node.would_seem_dead(big)) {
            return Some(why);
        }
        let takes_keys = into().any(|step| has_keys(&step));
        // `MIGRATE` is a write at the source too, since it deletes the keys there.
        let mut out_of = moves().filter(has_keys).filter(|step| step.from.address == *address);
        let gives_keys = out_of.any(|step| matches!(step.how, MoveMethod::Keys | MoveMethod::Copy));
        let RefusedWrites { error, why } =
            node.refusal(takes_keys).filter(|_| takes_keys || gives_keys)?;
        let way = if takes_keys { "to" } else { "from" };
        Some(format!(
            "{address} refuses writes ({error}), {why}: mend that before keys move {way} it"
        ))
    };
    ends.into_iter().filter_map(unfit).collect()
}

/// Whether every node says that Reeve's login may do what moving slots by copy takes, in either way.
#[must_use]
pub fn may_copy(seen: &Observation) -> bool {
    has_rights(RIGHTS_TO_COPY, seen) || has_rights(RIGHTS_TO_COPY_DIRECTLY, seen)
}

/// Whether the login suffices only to have the source send the copies.
#[must_use]
pub fn must_copy_directly(seen: &Observation) -> bool {
    !has_rights(RIGHTS_TO_COPY, seen) && has_rights(RIGHTS_TO_COPY_DIRECTLY, seen)
}

fn has_rights(names: &str, seen: &Observation) -> bool {
    let allows = |rights: &Rights| names.split(' ').all(|name| !rights.lacks.contains_key(name));
    seen.reports()
        .all(|(_, report)| report.cluster_enabled && report.rights.as_ref().is_some_and(allows))
}

/// Says so if this many more bytes do not fit on a node, with the limit that the steps give it.
#[must_use]
pub fn lacks_room(
    address: &Address,
    bytes: u64,
    steps: &[&Step],
    seen: &Observation,
) -> Option<String> {
    Node { address, report: seen.report(address)?, steps, seen }.lacks_room(bytes)
}

/// One end of a move, with the plan's steps: an earlier step may fix the node's problem.
struct Node<'a> {
    address: &'a Address,
    report: &'a Report,
    steps: &'a [&'a Step],
    seen: &'a Observation,
}

impl Node<'_> {
    fn lacks_room(&self, bytes: u64) -> Option<String> {
        let (address, memory) = (self.address, &self.report.memory);
        let limit = self.limit_for_moves();
        let room = room_below(limit, memory.used_bytes).filter(|room| bytes > *room)?;
        Some(format!(
            "{address} has room for {room} bytes (five sixths of what maxmemory leaves free), and {bytes} would move to it"
        ))
    }

    /// A node answers no pings while it migrates a key. Its replica would be elected, and stall on
    /// the same key.
    fn would_seem_dead(&self, big: &BigKey) -> Option<String> {
        let present = self.report.settings.get(NODE_TIMEOUT).map(String::as_str);
        let timeout: u64 = self.new_value(NODE_TIMEOUT).or(present)?.parse().ok()?;
        let (address, BigKey { key, slot, expected_ms, .. }) = (self.address, big);
        (*expected_ms > timeout && self.report.replication.connected_replicas > 0).then(|| {
            format!(
                "{address} would stand still for about {expected_ms} ms while key {key} of slot {slot} moves, and the cluster replaces it after {timeout} ms: raise `{NODE_TIMEOUT}` for the move (apply_settings), or split the key"
            )
        })
    }

    /// Its replicas get the keys in the source's format too, and silently skip what they cannot read.
    fn cannot_read(&self, source: &Address) -> Option<String> {
        self.seen.report(source).filter(|report| report.keys > 0)?;
        let replicas = self.report.replication.replicas.iter().map(|replica| &replica.address);
        let mut receivers = [self.address].into_iter().chain(replicas);
        let why = receivers.find_map(|node| cannot_take_keys(node, source, self.seen))?;
        Some(format!("{why}: bring it to that version before keys move there"))
    }

    fn refuses_job(&self, step: &MoveSlots, has_keys: bool) -> Option<String> {
        let from = &step.from.address;
        let changes_logins = self.steps.iter().any(|step| match step {
            Step::Configure(step) => step.node == *from,
            step => matches!(step, Step::AdmitPassword(_) | Step::GiveUser(_) | Step::TellLogin(_)),
        });
        let source =
            self.seen.report(from).filter(|_| step.how == MoveMethod::Atomic && !changes_logins)?;
        slot_jobs::refusal((from, source), (self.address, self.report), has_keys)
    }

    fn lacks_databases(&self, source: &Address) -> Option<String> {
        self.seen.report(source).filter(|report| report.statistics.uses_other_databases())?;
        too_few_databases(self.address, source, self.seen)
    }

    /// Why it would still refuse writes when the keys move. A full node can give keys away.
    fn refusal(&self, takes_keys: bool) -> Option<RefusedWrites> {
        let keeps = |names: &[&str]| names.iter().all(|name| self.new_value(name).is_none());
        let gets_replica = self.steps.iter().any(|step| {
            matches!(step, Step::Replicate(s) if s.primary == *self.address && !s.is_done(self.seen))
        });
        let full = out_of_memory(self.report)
            .filter(|_| takes_keys && keeps(&["maxmemory", "maxmemory-policy"]));
        let unsaved = cannot_save(self.report)
            .filter(|_| keeps(&["save", "stop-writes-on-bgsave-error", "appendonly"]));
        // A replica that the plan promotes first has no replicas yet, so check only primaries.
        let stays_alone = !gets_replica && self.report.role == Role::Primary;
        let alone =
            lacks_replicas(self.report).filter(|_| stays_alone && keeps(&[MIN_REPLICAS, MAX_LAG]));
        full.or(unsaved).or(alone)
    }

    /// The memory limit under which the node gets keys. A raised one that the plan spares is set back only after the moves.
    fn limit_for_moves(&self) -> u64 {
        let present = self.report.memory.max_bytes;
        let Some(new) = self.new_value("maxmemory").and_then(size::bytes) else { return present };
        let last_move = self.steps.iter().rposition(|step| step.moves().is_some());
        let is_set = |step: &&Step| matches!(step, Step::Configure(s) if s.node == *self.address);
        let comes_after = self.steps.iter().position(is_set) > last_move;
        if comes_after && present > new && new > 0 { present } else { new }
    }

    /// The value that the plan gives to a setting, if the node has another one now.
    fn new_value(&self, name: &str) -> Option<&str> {
        let value = self.steps.iter().find_map(|step| match step {
            Step::Configure(step) if step.node == *self.address => step.settings.get(name),
            _ => None,
        })?;
        (!has_value(self.report, name, value)).then_some(value.as_str())
    }
}

/// How many bytes of keys a plan may send to a node; `None` without a memory limit. Allows 20%
/// overhead, since a key needs more memory while it arrives.
#[must_use]
pub fn room_to_plan(node: &Address, seen: &Observation) -> Option<u64> {
    let memory = &seen.report(node)?.memory;
    room_below(memory.max_bytes, memory.used_bytes)
}

fn room_below(limit: u64, used: u64) -> Option<u64> {
    (limit > 0).then_some(limit.saturating_sub(used) / 6 * 5)
}
