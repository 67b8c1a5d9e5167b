//! Deletes all keys of a node. Many servers rename `FLUSHALL` to prevent accidents; on those, each
//! database is flushed separately.

use redis::{Pipeline, Value};

use super::node::Node;
use super::renamed;
use super::timeouts::Timeouts;
use super::value::text;
use crate::{FleetError, Target};

/// The commands that delete all keys of one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Flush {
    Everything,
    /// `FLUSHDB`, in each of these databases.
    Databases(Vec<u32>),
}

impl Flush {
    /// Asks the node which flush commands it has. Fails if it has neither, and then no other
    /// command of the change may be sent to it.
    pub async fn of(node: &Node, target: &Target, times: &Timeouts) -> Result<Self, FleetError> {
        let mut asked = redis::pipe();
        let names =
            ["FLUSHALL", "FLUSHDB"].map(|usual| renamed::name(usual, target.login.as_deref()));
        asked.cmd("COMMAND").arg("INFO").arg(&names[..]);
        asked.cmd("INFO").arg("keyspace");
        let answers = node.send(target, None, &[], &asked, times).await?;
        let [commands, keyspace] = answers.as_slice() else { return Ok(Self::Everything) };
        match commands {
            Value::Array(known) if known.first().is_some_and(is_missing) => {}
            // `FLUSHALL` exists, or `COMMAND INFO` was denied.
            _ => return Ok(Self::Everything),
        }
        let has_flushdb =
            |known: &[Value]| known.get(1).is_some_and(|command| !is_missing(command));
        match commands {
            Value::Array(known) if has_flushdb(known) => Ok(Self::Databases(databases(keyspace))),
            _ => Err(FleetError::Rejected {
                node: target.address.clone(),
                code: "no_flush".to_owned(),
                message: "the node knows neither FLUSHALL nor FLUSHDB, and has to be emptied; nothing was changed on it: take `rename-command` for one of them out of its configuration and restart it".to_owned(),
            }),
        }
    }

    /// Uses `ASYNC`, so that freeing the memory does not block the node.
    pub fn add_to(&self, batch: &mut Pipeline) {
        let Self::Databases(databases) = self else {
            batch.cmd("FLUSHALL").arg("ASYNC");
            return;
        };
        for database in databases {
            batch.cmd("SELECT").arg(*database).cmd("FLUSHDB").arg("ASYNC");
        }
        // Later commands on this connection expect database 0.
        batch.cmd("SELECT").arg(0);
    }
}

/// Whether a `COMMAND INFO` entry stands for an unknown command.
fn is_missing(command: &Value) -> bool {
    match command {
        Value::Nil => true,
        Value::Array(parts) => parts.is_empty(),
        _ => false,
    }
}

/// The databases that have keys.
fn databases(keyspace: &Value) -> Vec<u32> {
    let text = text(keyspace).unwrap_or_default();
    let number = |line: &str| line.strip_prefix("db")?.split_once(':')?.0.parse().ok();
    text.lines().filter_map(number).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn databases_are_emptied_where_not_all_can_be_at_once() {
        let keyspace = "# Keyspace\r\ndb0:keys=3,expires=0,avg_ttl=0\r\ndb12:keys=1,expires=0\r\n";
        let found = databases(&Value::BulkString(keyspace.into()));
        assert_eq!(found, [0, 12]);
        let sent = |flush: Flush| {
            let mut batch = redis::pipe();
            flush.add_to(&mut batch);
            let packed = String::from_utf8(batch.get_packed_pipeline()).unwrap();
            let words =
                packed.split("\r\n").filter(|w| !w.is_empty() && !w.starts_with(['*', '$']));
            words.collect::<Vec<_>>().join(" ")
        };
        assert_eq!(sent(Flush::Everything), "FLUSHALL ASYNC");
        let each = sent(Flush::Databases(found));
        assert_eq!(each, "SELECT 0 FLUSHDB ASYNC SELECT 12 FLUSHDB ASYNC SELECT 0");
    }
}
