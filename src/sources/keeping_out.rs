//! Keeps applications from a member of a copy again after it has restarted, and so has its users back.

use reeve_data::connection::Nodes;

use super::access::ask_copy;
use super::error::Result;
use crate::backups::Dialer;
use crate::domain::gate::Permit;
use crate::domain::observed::marks::ClientsOutMark;
use crate::domain::observed::{Mark, MarkKind, Observation};
use crate::domain::steps::keep_clients_out::{blocked_clients, key_rules, with_key_rules};
use crate::engine::Engine;
use crate::engine::leases::Lease;

pub async fn after_restarts(
    engine: &Engine,
    lease: &Lease,
    dialer: &Dialer,
    permit: &Permit,
    marks: &[Mark],
    seen: &Observation,
) -> Result<()> {
    for mark in marks {
        let Some((taken, report)) = mark.what.keys_taken().zip(seen.report(&mark.node)) else {
            continue;
        };
        let mut closed = marks.iter().filter(|other| other.node == mark.node);
        if closed.any(|it| it.what.clients_out().is_some_and(|out| out.run_id == report.run_id)) {
            continue;
        }
        let (node, users) = (mark.node.clone(), taken.users.clone());
        let permit = permit.clone();
        ask_copy(dialer, move |dialer| {
            let mut connection = dialer.connect_with(&permit, &node)?;
            let lines = connection.ask(&["ACL", "LIST"])?;
            let rules = lines
                .items()
                .iter()
                .filter_map(|line| key_rules(&String::from_utf8_lossy(line.bytes())));
            // A user that the mark does not have would never get its keys back.
            for (user, had) in rules.filter(|(user, _)| users.contains_key(user)) {
                connection.ask(&with_key_rules(&user, &had, &[]))?;
            }
            let clients = connection.ask(&["CLIENT", "LIST", "TYPE", "normal"])?;
            blocked_clients(&String::from_utf8_lossy(clients.bytes()))
                .try_for_each(|id| connection.ask(&["CLIENT", "KILL", "ID", id]).map(drop))
        })
        .await?;
        let out = ClientsOutMark { run_id: report.run_id.clone(), was_open: false };
        let out = Mark { node: mark.node.clone(), what: MarkKind::ClientsOut(out) };
        engine.store.add_marks(lease.token, &[out]).await?;
        lease.note_outdated();
    }
    Ok(())
}
