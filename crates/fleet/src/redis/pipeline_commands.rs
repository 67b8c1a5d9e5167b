//! Translates pipeline requests into commands.

use redis::{Cmd, Pipeline};

use crate::Target;
use reeve_domain::execution::node_requests::{Key, NodeRequest, SlotState};
use reeve_domain::model::capabilities::Capabilities;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::node::{Address, ClusterNodeId};

/// Adds more bytes of harmless commands than a server reads at once (16 to 40 KiB). It then has to
/// reply before it reads what follows. If Reeve has given up and reset the connection meanwhile, that
/// reply fails, and the server drops the rest of the batch.
pub(super) fn add_padding(batch: &mut Pipeline) {
    // Several small commands, since a server enlarges its buffer for a large one.
    for _ in 0..12 {
        batch.cmd("PING").arg(&[b'.'; 4096][..]);
    }
}

/// Adds commands wrapped in `MULTI` and `EXEC`.
pub(super) fn add_transaction(batch: &mut Pipeline, commands: impl IntoIterator<Item = String>) {
    let (first, last) = (["MULTI".to_owned()], ["EXEC".to_owned()]);
    for command in first.into_iter().chain(commands).chain(last) {
        let mut words = Cmd::new();
        for word in command.split(' ') {
            words.arg(word);
        }
        batch.add_command(words);
    }
}

/// The commands that make a node claim the slots it was importing, under a higher epoch. Claiming
/// an importing slot triggers a broadcast to all nodes. So every slot but the last is set `STABLE`
/// first and claimed silently; the broadcast for the last one announces them all.
pub(super) fn take_slots(slots: &[u16], itself: &ClusterNodeId) -> impl Iterator<Item = String> {
    let last = slots.last();
    let quietly = slots.iter().filter(move |slot| Some(*slot) != last);
    let quietly = quietly.flat_map(move |slot| {
        [format!("CLUSTER SETSLOT {slot} STABLE"), format!("CLUSTER SETSLOT {slot} NODE {itself}")]
    });
    let claims =
        quietly.chain(last.map(move |slot| format!("CLUSTER SETSLOT {slot} NODE {itself}")));
    ["CLUSTER BUMPEPOCH".to_owned()].into_iter().chain(claims)
}

pub(super) fn command(request: &NodeRequest, target: &Target) -> Cmd {
    let mut words = Cmd::new();
    match request {
        NodeRequest::SetSlot { slot, state } => {
            words.arg("CLUSTER").arg("SETSLOT").arg(slot);
            match state {
                SlotState::Importing(from) => words.arg("IMPORTING").arg(&from.0),
                SlotState::Migrating(to) => words.arg("MIGRATING").arg(&to.0),
                SlotState::Node(owner) => words.arg("NODE").arg(&owner.0),
                SlotState::Stable => words.arg("STABLE"),
            }
        }
        // These consist of several commands, see `add_transaction`.
        NodeRequest::TakeSlots { .. } | NodeRequest::TryTransaction => words.arg("EXEC"),
        NodeRequest::CountKeys { slot } => words.arg("CLUSTER").arg("COUNTKEYSINSLOT").arg(slot),
        NodeRequest::ListKeys { slot, at_most } => {
            words.arg("CLUSTER").arg("GETKEYSINSLOT").arg(slot).arg(at_most)
        }
        NodeRequest::Size { key } => {
            // Sent for every migrated key, so preallocate.
            words = Cmd::with_capacity(3, "MEMORYUSAGE".len() + key.0.len());
            words.arg("MEMORY").arg("USAGE").arg(&key.0[..])
        }
        NodeRequest::TypeOf { key } => words.arg("TYPE").arg(&key.0[..]),
        NodeRequest::Migrate { to, keys, within_ms, replace } => {
            words = migrate(to, keys, *within_ms, *replace, target.login.as_deref());
            &mut words
        }
        NodeRequest::CountMigratedIn => words.arg("INFO").arg("commandstats"),
        NodeRequest::Ping => words.arg("PING"),
        NodeRequest::CountListeners { channel } => words.arg("PUBSUB").arg("NUMSUB").arg(channel),
        NodeRequest::DumpFunctions => words.arg("FUNCTION").arg("DUMP"),
        NodeRequest::RestoreFunctions(dump) => {
            words.arg("FUNCTION").arg("RESTORE").arg(&dump[..]).arg("REPLACE")
        }
        NodeRequest::DeleteLibrary(name) => words.arg("FUNCTION").arg("DELETE").arg(name),
        NodeRequest::MigrateSlots { slots, to } => {
            words.arg("CLUSTER").arg("MIGRATESLOTS").arg("SLOTSRANGE");
            for range in slots.ranges() {
                words.arg(range.first()).arg(range.last());
            }
            words.arg("NODE").arg(&to.0)
        }
        NodeRequest::SlotJobs => words.arg("CLUSTER").arg("GETSLOTMIGRATIONS"),
        NodeRequest::CancelSlotJobs => words.arg("CLUSTER").arg("CANCELSLOTMIGRATIONS"),
        NodeRequest::ImportSlots { slots } => {
            words.arg("CLUSTER").arg("MIGRATION").arg("IMPORT");
            for range in slots.ranges() {
                words.arg(range.first()).arg(range.last());
            }
            &mut words
        }
        NodeRequest::Imports => words.arg("CLUSTER").arg("MIGRATION").arg("STATUS").arg("ALL"),
        NodeRequest::CancelImport { name } => {
            words.arg("CLUSTER").arg("MIGRATION").arg("CANCEL").arg("ID").arg(name)
        }
        NodeRequest::ReplicationInfo => words.arg("INFO").arg("replication"),
        // Every version understands these commands in the same form.
        NodeRequest::Command(verb) => words.arg(verb.words(Capabilities::oldest())),
    };
    words
}

/// Builds `MIGRATE`. The source node uses Reeve's login for the destination.
pub(super) fn migrate(
    to: &Address,
    keys: &[Key],
    within_ms: u64,
    replace: bool,
    login: Option<&Credential>,
) -> Cmd {
    let mut words = Cmd::with_capacity(keys.len() + 11, keys.iter().map(|key| key.0.len()).sum());
    words.arg("MIGRATE").arg(to.host()).arg(to.port()).arg("").arg(0).arg(within_ms);
    if replace {
        words.arg("REPLACE");
    }
    if let Some(login) = login {
        match &login.username {
            Some(user) => words.arg("AUTH2").arg(user).arg(login.reveal()),
            None => words.arg("AUTH").arg(login.reveal()),
        };
    }
    words.arg("KEYS");
    for key in keys {
        words.arg(&key.0[..]);
    }
    words
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    fn target(login: Option<(Option<&str>, &str)>) -> Target {
        let login = login.map(|(user, password)| {
            Arc::new(Credential::new(user.map(str::to_owned), password.to_owned()))
        });
        let address = "127.0.0.1:7001".parse().unwrap();
        Target { address, login, replication: None, users: Arc::default(), tls: None, fence: None }
    }

    fn said(request: &NodeRequest, target: &Target) -> String {
        let words = command(request, target);
        let words = words.args_iter().map(|word| match word {
            redis::Arg::Simple(b"") => "\"\"".to_owned(),
            redis::Arg::Simple(word) => Key(word.to_vec()).to_string(),
            _ => "cursor".to_owned(),
        });
        words.collect::<Vec<_>>().join(" ")
    }

    fn key(name: &[u8]) -> Key {
        Key(name.to_vec())
    }

    #[test]
    fn sayings_become_commands() {
        let id = || ClusterNodeId("ab".repeat(20));
        let slots = || "0-10,20".parse().unwrap();
        let state = |state| NodeRequest::SetSlot { slot: 5, state };
        for (request, words) in [
            (state(SlotState::Importing(id())), "CLUSTER SETSLOT 5 IMPORTING ID"),
            (state(SlotState::Migrating(id())), "CLUSTER SETSLOT 5 MIGRATING ID"),
            (state(SlotState::Node(id())), "CLUSTER SETSLOT 5 NODE ID"),
            (state(SlotState::Stable), "CLUSTER SETSLOT 5 STABLE"),
            (NodeRequest::CountKeys { slot: 5 }, "CLUSTER COUNTKEYSINSLOT 5"),
            (NodeRequest::ListKeys { slot: 5, at_most: 9 }, "CLUSTER GETKEYSINSLOT 5 9"),
            (NodeRequest::Size { key: key(b"a\xff") }, r"MEMORY USAGE a\xff"),
            (NodeRequest::TypeOf { key: key(b"a") }, "TYPE a"),
            (NodeRequest::Ping, "PING"),
            (NodeRequest::DumpFunctions, "FUNCTION DUMP"),
            (NodeRequest::RestoreFunctions(b"x\0".to_vec()), r"FUNCTION RESTORE x\x00 REPLACE"),
            (NodeRequest::DeleteLibrary("l".to_owned()), "FUNCTION DELETE l"),
            (
                NodeRequest::MigrateSlots { slots: slots(), to: id() },
                "CLUSTER MIGRATESLOTS SLOTSRANGE 0 10 20 20 NODE ID",
            ),
            (NodeRequest::SlotJobs, "CLUSTER GETSLOTMIGRATIONS"),
            (NodeRequest::CancelSlotJobs, "CLUSTER CANCELSLOTMIGRATIONS"),
            (NodeRequest::ImportSlots { slots: slots() }, "CLUSTER MIGRATION IMPORT 0 10 20 20"),
            (NodeRequest::Imports, "CLUSTER MIGRATION STATUS ALL"),
        ] {
            assert_eq!(said(&request, &target(None)), words.replace("ID", &id().0));
        }
        let cancel = NodeRequest::CancelImport { name: "x".to_owned() };
        assert_eq!(said(&cancel, &target(None)), "CLUSTER MIGRATION CANCEL ID x");
    }

    #[test]
    fn a_node_that_gives_keys_logs_in_as_reeve_does() {
        let request = NodeRequest::Migrate {
            to: "[::1]:7002".parse().unwrap(),
            keys: vec![key(b"a"), key(b"\0b")],
            within_ms: 900,
            replace: true,
        };
        for (login, auth) in [
            (None, ""),
            (Some((None, "pw")), "AUTH pw "),
            (Some((Some("bob"), "pw")), "AUTH2 bob pw "),
        ] {
            let words = format!(r#"MIGRATE ::1 7002 "" 0 900 REPLACE {auth}KEYS a \x00b"#);
            assert_eq!(said(&request, &target(login)), words);
        }
    }
}
