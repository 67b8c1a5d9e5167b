//! Copies and deletes keys for a login that may use `MIGRATE` and `RESTORE-ASKING`, but neither `DUMP` nor `UNLINK`.

use std::sync::Arc;

use reeve_domain::execution::standstill::Standstill;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::fault::UNREACHABLE;
use reeve_domain::model::slot::key_slot;
use reeve_domain::model::{Address, Fault};

use super::Moved;
use crate::DataError;
use crate::connection::{PermittedConnection, Reply};
use crate::rdb::Format;
use crate::rdb::encoding::push_footer;

/// The RDB version of Redis 6.2, which all later servers read.
const OLDEST_FORMAT: Format = Format(9);
const RELAYED_ERROR: &str = "ERR Target instance replied with error: ";

/// How the source hands keys to the target by itself.
pub struct DirectTransfer {
    /// The target as the source reaches it, and the login to use there.
    pub address: Address,
    pub login: Option<Arc<Credential>>,
    pub standstill: Standstill,
}

impl DirectTransfer {
    /// Has the source send copies of keys that the target lacks. They never replace a key: a frozen source may run the
    /// command on waking, when the target serves the slot and has newer values.
    ///
    /// `MIGRATE` counts as a write. So a pause of `pause_ms` is lifted and renewed in the same pipeline, in which the
    /// server runs no other client's commands.
    pub(super) fn copy(
        &self,
        source: &mut PermittedConnection,
        target: &Address,
        keys: &mut [Vec<u8>],
        pause_ms: Option<u64>,
    ) -> Moved {
        keys.sort_by_cached_key(|key| key_slot(key));
        let by_slot: Vec<_> =
            keys.chunk_by(|one, other| key_slot(one) == key_slot(other)).collect();
        for batch in by_slot.chunks(self.standstill.slots_at_once()) {
            let mut count = batch.len();
            if pause_ms.is_some() {
                source.push(&["CLIENT", "UNPAUSE"]);
                count += 2;
            }
            for keys in batch {
                self.push_migrate(source, keys, self.standstill.each_ms(batch.len()));
            }
            if let Some(pause_ms) = pause_ms {
                source.push(&["CLIENT", "PAUSE", &pause_ms.to_string(), "WRITE"]);
            }
            source.send()?;
            // All replies are read first, so that the caller's `UNPAUSE` comes after this `PAUSE`.
            let replies = (0..count).map(|_| source.reply()).collect::<crate::Result<Vec<_>>>()?;
            for reply in replies {
                if let Reply::Error(message) = reply {
                    return Err(failure(source, target, &message));
                }
            }
        }
        Ok(())
    }

    fn push_migrate(&self, source: &mut PermittedConnection, keys: &[Vec<u8>], timeout_ms: u64) {
        let (port, timeout) = (self.address.port().to_string(), timeout_ms.to_string());
        let mut words = vec!["MIGRATE", self.address.host(), &port, "", "0", &timeout, "COPY"];
        if let Some(login) = &self.login {
            match &login.username {
                Some(user) => words.extend(["AUTH2", user.as_str(), login.reveal()]),
                None => words.extend(["AUTH", login.reveal()]),
            }
        }
        words.push("KEYS");
        let arguments = words.into_iter().map(str::as_bytes).chain(keys.iter().map(Vec::as_slice));
        source.push(&arguments.collect::<Vec<_>>());
    }
}

fn failure(source: &PermittedConnection, target: &Address, message: &str) -> Fault {
    if let Some(message) = message.strip_prefix(RELAYED_ERROR) {
        DataError::Refused { node: target.clone(), message: message.to_owned() }.into()
    } else if message.starts_with("IOERR") {
        let why = format!(
            "{} cannot hand keys over to it, for which it connects to its data port: {message}",
            source.node
        );
        Fault::new(UNREACHABLE, why, target)
    } else {
        source.refused(message).into()
    }
}

/// Deletes keys of slots that the node imports, by replacing each with a value that has expired already.
pub(super) fn expire<'a>(
    connection: &mut PermittedConnection,
    keys: impl IntoIterator<Item = &'a [u8]>,
) -> Moved {
    // The type and the length of an empty string.
    let mut empty = vec![0, 0];
    push_footer(&mut empty, OLDEST_FORMAT);
    let mut count = 0;
    for key in keys {
        connection.push(&[&b"RESTORE-ASKING"[..], key, b"1", &empty, b"REPLACE", b"ABSTTL"]);
        count += 1;
    }
    connection.send()?;
    Ok((0..count).try_for_each(|_| connection.success().map(drop))?)
}
