//! Pipelines: several requests go out in one batch, and each reply is parsed according to its
//! request.
//!
//! Hundreds of thousands of keys per second pass through here during a slot migration. So key names
//! are written once, and moved out of replies without copying.

use redis::{Pipeline, Value};
use tokio::time::{Instant, timeout};

use super::connection::Connection;
use super::errors::{ambiguous, unreachable};
use super::node::Node;
use super::nodes::Nodes;
use super::passed_on::OtherNodes;
use super::pipeline_answers::{answer, transaction_answer};
use super::pipeline_commands::{add_padding, add_transaction, command, migrate, take_slots};
use super::pipeline_connections::ConfirmedConnection;
use super::timeouts::Timeouts;
use crate::{FleetError, Recipient};
use reeve_domain::execution::node_requests::{NodeAnswer, NodeRequest};

/// A guard that records its connection as lost if dropped before all replies have arrived, whether
/// by time-out or cancellation.
struct PendingAnswers<'a> {
    node: &'a Node,
    connection: &'a Connection,
    complete: bool,
}

pub(super) async fn pipeline(
    nodes: &Nodes,
    node: &Node,
    recipient: &Recipient<'_>,
    requests: &[NodeRequest],
    times: &Timeouts,
) -> Result<Vec<NodeAnswer>, FleetError> {
    if requests.is_empty() {
        return Ok(Vec::new());
    }
    let mut batch = Pipeline::with_capacity(requests.len());
    if requests.iter().any(|request| request.must_not_run_late(recipient.identity)) {
        add_padding(&mut batch);
    }
    let padding = batch.len();
    let mut counts = Vec::with_capacity(requests.len());
    let others = OtherNodes { nodes, times };
    for request in requests {
        let before = batch.len();
        match request {
            NodeRequest::Migrate { to, keys, within_ms, replace } => {
                let to = others.receiver(to, recipient.target).await?;
                let login = to.login.as_deref();
                batch.add_command(migrate(&to.address, keys, *within_ms, *replace, login));
            }
            NodeRequest::Command(verb) => {
                let verb = others.judged(verb, recipient.target).await?.into_owned();
                batch.add_command(command(&NodeRequest::Command(verb), recipient.target));
            }
            NodeRequest::TakeSlots { slots, itself } => {
                add_transaction(&mut batch, take_slots(slots, itself))
            }
            NodeRequest::TryTransaction => add_transaction(&mut batch, []),
            request => {
                batch.add_command(command(request, recipient.target));
            }
        }
        counts.push(batch.len() - before);
    }
    let mut replies = exchange(node, recipient, &batch, times).await?.into_iter().skip(padding);
    let answers = requests.iter().zip(counts).map(|(request, count)| match request {
        NodeRequest::TakeSlots { .. } | NodeRequest::TryTransaction => {
            transaction_answer(request, replies.by_ref().take(count), recipient.target)
        }
        request => answer(request, replies.next().unwrap_or(Value::Nil), recipient.target),
    });
    Ok(answers.collect())
}

/// Sends a batch and reads all replies, provided the node has the expected identity. Batches with
/// the same purpose are sent one at a time.
async fn exchange(
    node: &Node,
    recipient: &Recipient<'_>,
    batch: &Pipeline,
    times: &Timeouts,
) -> Result<Vec<Value>, FleetError> {
    let slot = node.pipelines.of(recipient.purpose).lock();
    let Ok(mut slot) = timeout(recipient.within, slot).await else {
        return Err(unreachable(recipient.target, "an earlier batch still runs there"));
    };
    let mut open = match slot.take() {
        Some(open)
            if node.is_where_looks_go(&open.connection) && open.serves(recipient, times).await =>
        {
            open
        }
        _ => Box::new(open(node, recipient, times).await?),
    };
    let mut pending = PendingAnswers { node, connection: &open.connection, complete: false };
    let asked = open.connection.ask(batch, recipient.within).await;
    let replies = asked.map_err(|why| ambiguous(recipient.target, &why))?;
    pending.complete = true;
    drop(pending);
    open.used = Instant::now();
    *slot = Some(open);
    Ok(replies)
}

async fn open(
    node: &Node,
    recipient: &Recipient<'_>,
    times: &Timeouts,
) -> Result<ConfirmedConnection, FleetError> {
    let connection = node.open_fenced(recipient.target, times).await?;
    connection.confirm(recipient.target, &recipient.identity.0, times.look).await?;
    let identity = recipient.identity.clone();
    Ok(ConfirmedConnection { connection, identity, used: Instant::now() })
}

impl Drop for PendingAnswers<'_> {
    fn drop(&mut self) {
        if !self.complete {
            self.node.abandon(self.connection);
        }
    }
}
