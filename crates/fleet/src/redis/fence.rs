//! Fencing on the node itself.
//!
//! Every sending connection is named after its lease, and a new lease holder kills the connections
//! of earlier holders. So a frozen earlier holder cannot send its next command when it resumes: its
//! connection is closed, and on reconnecting it sees the later holder.

use std::time::Duration;

use redis::Value;

use super::client_list::client_field;
use super::connection::Connection;
use super::errors::unreachable;
use super::value::text;
use crate::{FleetError, Target};
use reeve_domain::model::id::TopologyId;
use reeve_domain::model::lease::LeaseToken;

/// Names a connection after its lease and kills those of earlier holders. The name is set first, so
/// two holders that race cannot miss each other, and the later one wins.
///
/// If the login may not run `CLIENT SETNAME`, `LIST` and `KILL`, the lease in the database is the
/// only fence.
pub(super) async fn end_earlier_holders(
    connection: &Connection,
    target: &Target,
    lease: LeaseToken,
    within: Duration,
) -> Result<(), FleetError> {
    let mut who = redis::pipe();
    who.cmd("CLIENT").arg("SETNAME").arg(name(lease));
    who.cmd("CLIENT").arg("LIST").arg("TYPE").arg("normal");
    let failed = |why| unreachable(target, why);
    let replies = connection.ask(&who, within).await.map_err(failed)?;
    let Some(list) = replies.get(1).and_then(text) else { return Ok(()) };
    let (mut earlier, mut later) = (Vec::new(), false);
    for (id, token) in list.lines().filter_map(|line| holder(line, lease.topology)) {
        if token < lease.token {
            earlier.push(id);
        }
        later |= token > lease.token;
    }
    if later {
        return Err(FleetError::Rejected {
            node: target.address.clone(),
            code: "FENCED".to_owned(),
            message: "another instance has taken this topology over".to_owned(),
        });
    }
    if earlier.is_empty() {
        return Ok(());
    }
    let mut end = redis::pipe();
    for id in earlier {
        end.cmd("CLIENT").arg("KILL").arg("ID").arg(id);
    }
    let _: Vec<Value> = connection.ask(&end, within).await.map_err(failed)?;
    Ok(())
}

pub(super) fn name(lease: LeaseToken) -> String {
    format!("reeve:{}:{}", lease.topology, lease.token)
}

/// The client id and lease token from a `CLIENT LIST` line, if the client is named after this
/// topology's lease.
fn holder(line: &str, topology: TopologyId) -> Option<(&str, i64)> {
    let field = |name| client_field(line, name);
    let token = field("name=reeve:")?.strip_prefix(topology.to_string().as_str())?;
    Some((field("id=")?, token.strip_prefix(':')?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn holders_are_told_by_their_names() {
        let topology = TopologyId(uuid::Uuid::from_u128(7));
        let mine = name(LeaseToken { topology, token: 12 });
        let line = format!("id=5 addr=127.0.0.1:5 laddr=x fd=8 name={mine} age=1");
        assert_eq!(holder(&line, topology), Some(("5", 12)));
        let other = TopologyId(uuid::Uuid::from_u128(8));
        assert_eq!(holder(&line, other), None);
        assert_eq!(holder("id=5 addr=127.0.0.1:5 name= age=1", topology), None);
        assert_eq!(holder("id=5 name=reeve:nonsense", topology), None);
    }
}
