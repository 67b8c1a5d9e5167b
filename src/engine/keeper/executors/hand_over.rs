//! Hands a shard over to another primary outside of clusters. Writes wait meanwhile, so the two
//! nodes are told one thing after the other as fast as they answer. Where Sentinels watch, one of
//! them is told to promote the new primary.
//!
//! What is to be done next is decided in [`crate::domain::execution::hand_over`]. If this breaks
//! off anywhere in between, whoever looks next goes on from what the nodes show.

use std::time::{Duration, Instant};

use futures::future::join_all;

use super::context::StepContext;
use super::node_client::NodeClient;
use crate::domain::execution::hand_over::{self, HandOverAction, Pair, WritePause};
use crate::domain::execution::node_requests::{
    ConnectionPurpose, NodeAnswer, NodeRequest, ReplicationInfo,
};
use crate::domain::model::fault::{Fault, UNREACHABLE};
use crate::domain::model::terms::FailoverMethod;
use crate::domain::observed::report::Role;
use crate::domain::steps::command::Verb;
use crate::domain::steps::hand_over::{HandOver, PAUSE_MS};
use crate::domain::steps::switch_over::SwitchOver;

/// How long one answer may take.
const ANSWERS_WITHIN: Duration = Duration::from_millis(800);
/// Between two questions how far the new primary is.
const ASK_AGAIN_AFTER: Duration = Duration::from_millis(1);
/// The code of a fault that passes: it could not be done just then.
const GIVEN_UP: &str = "TRYAGAIN";

/// Hands the shard over, or says why not. Where it is not known whether it failed, the next look
/// tells.
pub async fn execute(context: &StepContext<'_>, step: &HandOver) -> Result<(), Fault> {
    let Some(to) = context.client(&step.to) else { return Ok(()) };
    let from = context.client(&step.from);
    let pair = Pair { from: &step.from, to: &step.to, seen: context.seen };
    match (step.method, &from) {
        (FailoverMethod::Graceful, Some(from)) => {
            without_loss(&Nodes { pair, from, to: &to, pause_ms: PAUSE_MS, sentinel: None })
                .await?;
        }
        (FailoverMethod::Graceful, None) => return Ok(()),
        (FailoverMethod::Force | FailoverMethod::Takeover, from) => {
            by_force(pair, from.as_ref(), &to).await?;
        }
    }
    // A replica that does not hear it now is told by a later step.
    let others: Vec<NodeClient> = step.others.iter().filter_map(|n| context.client(n)).collect();
    let follow = others.iter().map(|node| change(node, Verb::ReplicaOf(step.to.clone())));
    for fault in join_all(follow).await.into_iter().filter_map(Result::err) {
        tracing::debug!(?fault, "a replica did not hear of its new primary");
    }
    Ok(())
}

/// Has the old primary let go and a Sentinel promote the new one, or says why not. By force, nobody
/// but the Sentinel is asked.
pub async fn execute_by_sentinel(
    context: &StepContext<'_>,
    step: &SwitchOver,
) -> Result<(), Fault> {
    if step.is_left_to_reeve(context.seen) {
        let Some(to) = context.client(&step.to) else { return Ok(()) };
        return change(&to, Verb::ReplicaOfNone).await;
    }
    let Some(client) = context.client(&step.sentinel) else { return Ok(()) };
    let sentinel = Sentinel { client, master_name: &step.watchers.name };
    let pair = Pair { from: &step.from, to: &step.to, seen: context.seen };
    match (step.method, context.client(&step.from), context.client(&step.to)) {
        (FailoverMethod::Graceful, Some(from), Some(to)) => {
            let (pause_ms, sentinel) = (step.pause_ms, Some(&sentinel));
            without_loss(&Nodes { pair, from: &from, to: &to, pause_ms, sentinel }).await
        }
        (FailoverMethod::Graceful, _, _) => Ok(()),
        (FailoverMethod::Force | FailoverMethod::Takeover, _, _) => sentinel.fail_over().await,
    }
}

/// The nodes that take part in a hand-over in which nothing is lost.
struct Nodes<'a> {
    pair: Pair<'a>,
    from: &'a NodeClient<'a>,
    to: &'a NodeClient<'a>,
    /// How long writes wait at most.
    pause_ms: u32,
    /// Who promotes the new primary. Where no Sentinel watches, the new primary is told itself.
    sentinel: Option<&'a Sentinel<'a>>,
}

struct Sentinel<'a> {
    client: NodeClient<'a>,
    /// What it calls the deployment.
    master_name: &'a str,
}

impl Sentinel<'_> {
    async fn fail_over(&self) -> Result<(), Fault> {
        change(&self.client, Verb::FailOverWatch(self.master_name.to_owned())).await
    }
}

/// The old primary lets go only when the new one has all that it has.
async fn without_loss(nodes: &Nodes<'_>) -> Result<(), Fault> {
    let mut paused = None;
    let done = change_roles(nodes, &mut paused).await;
    if paused.is_none() {
        return done;
    }
    // The writes that waited are answered now, whichever node they are at.
    let released = change(nodes.from, Verb::Unpause).await;
    done.and(released)
}

/// Goes on until the roles are changed or cannot be. `paused` is since when writes wait, and how
/// far the old primary was then.
async fn change_roles(nodes: &Nodes<'_>, paused: &mut Option<(Instant, u64)>) -> Result<(), Fault> {
    let &Nodes { pair, from, to, pause_ms, sentinel } = nodes;
    // The first requests also open the connections, which must not take time while writes wait.
    let connect_to_sentinel = async {
        match sentinel {
            Some(sentinel) => ping(&sentinel.client).await,
            None => Ok(()),
        }
    };
    let (mut old, mut new, ()) =
        tokio::try_join!(replication(from), replication(to), connect_to_sentinel)?;
    loop {
        let pause = paused.map(|(since, offset)| WritePause {
            offset,
            waited_ms: u64::try_from(since.elapsed().as_millis()).unwrap_or(u64::MAX),
            length_ms: pause_ms.into(),
        });
        match hand_over::graceful(pair, &old, &new, pause) {
            HandOverAction::PauseWrites => {
                let since = Instant::now();
                *paused = Some((since, u64::MAX));
                old = change_and_look(from, Verb::PauseWrites { ms: pause_ms.into() }).await?;
                *paused = Some((since, old.replication.offset));
                new = replication(to).await?;
            }
            HandOverAction::AskAgain => {
                tokio::time::sleep(ASK_AGAIN_AFTER).await;
                new = replication(to).await?;
            }
            HandOverAction::Demote => {
                old = change_and_look(from, Verb::ReplicaOf(pair.to.clone())).await?
            }
            HandOverAction::Promote => match sentinel {
                // A Sentinel that did not answer may have heard it all the same: nothing is taken
                // back.
                Some(sentinel) => return sentinel.fail_over().await,
                None => new = promote(from, to).await?,
            },
            HandOverAction::GiveBack => {
                change(from, Verb::ReplicaOfNone).await?;
                let why = format!("{} could not come as far as {}", pair.to, pair.from);
                return Err(Fault::new(GIVEN_UP, why, pair.to));
            }
            HandOverAction::GiveUp(why) => return Err(Fault::new(GIVEN_UP, why, pair.to)),
            HandOverAction::Done => return Ok(()),
        }
    }
}

async fn promote(from: &NodeClient<'_>, to: &NodeClient<'_>) -> Result<ReplicationInfo, Fault> {
    let promoted = change_and_look(to, Verb::ReplicaOfNone).await;
    if promoted.as_ref().is_err_and(|fault| fault.code == UNREACHABLE) {
        // The new primary was surely never told, so the old one may go on.
        change(from, Verb::ReplicaOfNone).await?;
    }
    promoted
}

/// Makes a replica primary whether or not the old primary takes part.
async fn by_force(
    pair: Pair<'_>,
    from: Option<&NodeClient<'_>>,
    to: &NodeClient<'_>,
) -> Result<(), Fault> {
    let mut old = match from {
        Some(from) => replication(from).await.ok(),
        None => None,
    };
    let mut new = replication(to).await?;
    let mut demoted = false;
    loop {
        match (hand_over::forced(pair, old.as_ref(), &new), from) {
            // An old primary that does not hear it is deposed all the same; its mark tells.
            (HandOverAction::Demote, Some(from)) => {
                let told = change_and_look(from, Verb::ReplicaOf(pair.to.clone())).await;
                old = told.ok().filter(|old| old.role != Role::Primary);
                demoted = old.is_some();
            }
            (HandOverAction::Promote, Some(from)) if demoted => new = promote(from, to).await?,
            (HandOverAction::Promote, _) => new = change_and_look(to, Verb::ReplicaOfNone).await?,
            (HandOverAction::GiveUp(why), _) => return Err(Fault::new(GIVEN_UP, why, pair.to)),
            (HandOverAction::Done, _) => return Ok(()),
            (
                HandOverAction::Demote
                | HandOverAction::PauseWrites
                | HandOverAction::AskAgain
                | HandOverAction::GiveBack,
                _,
            ) => old = None,
        }
    }
}

/// A node's role, and how far it has come.
async fn replication(node: &NodeClient<'_>) -> Result<ReplicationInfo, Fault> {
    let [info] = ask(node, [NodeRequest::ReplicationInfo]).await?;
    node.replication(info)
}

async fn ping(node: &NodeClient<'_>) -> Result<(), Fault> {
    let [pong] = ask(node, [NodeRequest::Ping]).await?;
    node.done(pong)
}

async fn change(node: &NodeClient<'_>, verb: Verb) -> Result<(), Fault> {
    let [changed] = ask(node, [NodeRequest::Command(verb)]).await?;
    node.done(changed)
}

/// Changes a node, and asks in the same batch how it stands then.
async fn change_and_look(node: &NodeClient<'_>, verb: Verb) -> Result<ReplicationInfo, Fault> {
    let requests = [NodeRequest::Command(verb), NodeRequest::ReplicationInfo];
    let [changed, info] = ask(node, requests).await?;
    node.done(changed)?;
    node.replication(info)
}

async fn ask<const N: usize>(
    node: &NodeClient<'_>,
    requests: [NodeRequest; N],
) -> Result<[NodeAnswer; N], Fault> {
    let answers = node.ask(ConnectionPurpose::Control, ANSWERS_WITHIN, &requests).await?;
    <[NodeAnswer; N]>::try_from(answers).map_err(|answers| {
        let why = format!("{} answers to {N} requests", answers.len());
        Fault::new("unexpected_reply", why, node.address())
    })
}
