//! The commands on slots that moving and settling share.

use std::time::{Duration, Instant};

use reeve_domain::gate::Permit;
use reeve_domain::model::fault::{ANOTHER_NODE, ROLE_CHANGED};
use reeve_domain::model::{Fault, SlotSet};
use reeve_domain::steps::move_slots::End;

use super::{Moved, migrating};
use crate::connection::{Nodes, PermittedConnection, Reply};

/// A server answers so many short commands in under a millisecond.
const AT_ONCE: usize = 400;
const DELETED_AT_ONCE: u64 = 500;

pub(super) fn connect(nodes: &dyn Nodes, permit: &Permit, end: &End) -> Moved<PermittedConnection> {
    let mut connection = nodes.connect_with(permit, &end.address)?;
    if connection.ask(&["CLUSTER", "MYID"])?.bytes() == end.id.0.as_bytes() {
        Ok(connection)
    } else {
        Err(Fault::new(ANOTHER_NODE, "another node answers at its address", &end.address))
    }
}

/// Adds `CLUSTER VERB slot REST…` for each slot.
pub(super) fn push_for_each(
    connection: &mut PermittedConnection,
    verb: &str,
    slots: &[u16],
    rest: &[&str],
) {
    let mut number = itoa::Buffer::new();
    for slot in slots {
        connection.push(&[&["CLUSTER", verb, number.format(*slot)], rest].concat());
    }
}

pub(super) fn ask_for_each(
    connection: &mut PermittedConnection,
    verb: &str,
    slots: &[u16],
    rest: &[&str],
) -> Moved<Vec<Reply>> {
    let mut replies = Vec::with_capacity(slots.len());
    for some in slots.chunks(AT_ONCE) {
        push_for_each(connection, verb, some, rest);
        connection.send()?;
        for _ in some {
            replies.push(connection.success()?);
        }
    }
    Ok(replies)
}

pub(super) fn set_slots(
    connection: &mut PermittedConnection,
    slots: &[u16],
    state: &[&str],
) -> Moved {
    ask_for_each(connection, "SETSLOT", slots, state).map(drop)
}

/// Adds more than a server reads at once, and returns how many commands that is. One that was frozen then notices that
/// the connection is gone, and never comes to what follows: taking slots would win it its shard back from a successor.
pub(super) fn push_padding(connection: &mut PermittedConnection) -> usize {
    const PINGS: usize = 24;
    (0..PINGS).for_each(|_| connection.push(&[&b"PING"[..], &[b' '; 2048]]));
    PINGS
}

/// A reader that is blocked on a stream gets an error if that is deleted before the server has come round to redirecting
/// it. It looks at five clients or more ten times a second, and at each once a second.
pub(super) fn await_blocked_readers(
    connection: &mut PermittedConnection,
    switched_at: Instant,
) -> Moved {
    let clients = connection.info("clients")?;
    if clients.number("blocked_clients") > Some(0)
        && !connection.info("commandstats")?.text("cmdstat_xreadgroup").is_empty()
    {
        let ticks = (clients.number("connected_clients").unwrap_or(u64::MAX) / 5 + 3).min(11);
        std::thread::sleep(
            Duration::from_millis(ticks * 100).saturating_sub(switched_at.elapsed()),
        );
    }
    Ok(())
}

/// Each slot with its number of keys.
pub(super) fn count_keys(
    connection: &mut PermittedConnection,
    slots: &[u16],
) -> Moved<Vec<(u16, u64)>> {
    let counts = ask_for_each(connection, "COUNTKEYSINSLOT", slots, &[])?;
    Ok(slots
        .iter()
        .copied()
        .zip(counts.iter().map(|count| count.number().unwrap_or(0).unsigned_abs()))
        .collect())
}

/// Deletes a node's keys of slots that `owner` serves, and leaves them stable. A node refuses to import its own slots, so
/// that this can never delete keys that it serves.
pub(super) fn erase(
    connection: &mut PermittedConnection,
    slots: &[u16],
    owner: &End,
    may_unlink: bool,
    deleted: &dyn Fn(u64),
) -> Moved {
    let mut held = count_keys(connection, slots)?;
    held.retain(|(_, keys)| *keys > 0);
    let opened: Vec<u16> = held.iter().map(|(slot, _)| *slot).collect();
    set_slots(connection, &opened, &["IMPORTING", &owner.id.0])?;
    while !held.is_empty() {
        let mut sum = 0;
        let fit = held.iter().take_while(|(_, keys)| {
            sum = keys.saturating_add(sum);
            sum <= DELETED_AT_ONCE
        });
        let some: Vec<u16> = held.iter().take(fit.count().max(1)).map(|(slot, _)| *slot).collect();
        let listed =
            ask_for_each(connection, "GETKEYSINSLOT", &some, &[&DELETED_AT_ONCE.to_string()])?;
        let lists = || listed.iter().map(Reply::items).filter(|keys| !keys.is_empty());
        if may_unlink {
            let refused = unlink(connection, lists())?;
            // A command on several keys is refused once one of them has expired.
            unlink(connection, refused.into_iter().flat_map(|keys| keys.chunks(1)))?;
        } else {
            migrating::expire(connection, lists().flatten().map(Reply::bytes))?;
        }
        deleted(lists().map(|keys| keys.len() as u64).sum());
        if lists().all(|keys| (keys.len() as u64) < DELETED_AT_ONCE) {
            held.drain(..some.len());
        }
    }
    set_slots(connection, &opened, &["STABLE"])
}

/// Returns the lists that are to be tried again.
fn unlink<'a>(
    connection: &mut PermittedConnection,
    lists: impl Iterator<Item = &'a [Reply]>,
) -> Moved<Vec<&'a [Reply]>> {
    let (lists, mut refused): (Vec<_>, _) = (lists.collect(), Vec::new());
    for keys in &lists {
        connection.push(&["ASKING"]);
        connection.push(
            &[&b"UNLINK"[..]].into_iter().chain(keys.iter().map(Reply::bytes)).collect::<Vec<_>>(),
        );
    }
    connection.send()?;
    for keys in lists {
        connection.success()?;
        match connection.reply()? {
            Reply::Error(message) if message.starts_with("TRYAGAIN") => refused.push(keys),
            Reply::Error(message) => return Err(connection.refused(&message).into()),
            _ => {}
        }
    }
    Ok(refused)
}

/// The epoch of a primary, if it serves all of these slots and gives none of them to anybody.
pub(super) fn epoch_as_owner(connection: &mut PermittedConnection, slots: &[u16]) -> Moved<u64> {
    let table = connection.ask(&["CLUSTER", "NODES"])?;
    let table = String::from_utf8_lossy(table.bytes());
    let mut lines = table.lines().map(|line| line.split(' ').collect::<Vec<_>>());
    let own = lines
        .find(|words| words.get(2).is_some_and(|flags| flags.starts_with("myself,master")))
        .unwrap_or_default();
    let (open, ranges): (Vec<&str>, Vec<&str>) =
        own.iter().skip(8).partition(|word| word.starts_with('['));
    let served: SlotSet = ranges.join(",").parse().unwrap_or_default();
    let given: SlotSet =
        open.iter().filter_map(|word| word[1..].split_once("->-")?.0.parse::<u16>().ok()).collect();
    let is_owner = slots.iter().all(|slot| served.contains(*slot) && !given.contains(*slot));
    let epoch = own.get(6).and_then(|epoch| epoch.parse().ok()).filter(|_| is_owner);
    epoch.ok_or_else(|| {
        Fault::new(ROLE_CHANGED, "it does not serve the slots any more", &connection.node)
    })
}

/// The slots that another node's answer to `CLUSTER NODES` ascribes to `owner`.
pub(super) fn slots_of(table: &Reply, owner: &End) -> SlotSet {
    let table = String::from_utf8_lossy(table.bytes());
    let line = table.lines().find(|line| line.starts_with(owner.id.0.as_str())).unwrap_or_default();
    line.split(' ').skip(8).collect::<Vec<_>>().join(",").parse().unwrap_or_default()
}
