//! Switches a shard's primary outside cluster mode. Writes are paused meanwhile, so commands go to
//! the two nodes back to back. In Sentinel mode, a Sentinel promotes the new primary.
//!
//! [`crate::domain::execution::hand_over`] decides each next action. After an interruption at any
//! point, the next pass resumes from the state of the nodes.

use std::time::{Duration, Instant};

use futures::future::{join, join_all};

use super::context::StepContext;
use super::node_client::NodeClient;
use crate::domain::execution::hand_over::{self, HandOverAction, Pair, Trial, WritePause};
use crate::domain::execution::node_requests::{
    ConnectionPurpose, NodeAnswer, NodeRequest, ReplicationInfo,
};
use crate::domain::model::fault::{Fault, SUCCESSOR_UNREACHABLE, TRY_AGAIN, UNREACHABLE};
use crate::domain::model::node::Address;
use crate::domain::model::terms::FailoverMethod;
use crate::domain::observed::role::Role;
use crate::domain::steps::command::Verb;
use crate::domain::steps::hand_over::{HandOver, PAUSE_MS};
use crate::domain::steps::switch_over::SwitchOver;

/// How long one answer may take.
const ANSWERS_WITHIN: Duration = Duration::from_millis(800);
/// The interval for polling the new primary's replication offset.
const ASK_AGAIN_AFTER: Duration = Duration::from_millis(1);

/// Hands the shard over. If the outcome is unknown, the next look settles it.
pub async fn execute(context: &StepContext<'_>, step: &HandOver) -> Result<(), Fault> {
    let Some(to) = context.client(&step.to) else { return Ok(()) };
    let from = context.client(&step.from);
    let pair = Pair { from: &step.from, to: &step.to, seen: context.seen };
    let others: Vec<NodeClient> = step.others.iter().filter_map(|n| context.client(n)).collect();
    match (step.method, &from) {
        (FailoverMethod::Graceful, Some(from)) => {
            let on_trial = step.needs_a_replica(context.seen);
            let nodes = Nodes { pair, from, to: &to, pause_ms: PAUSE_MS, sentinel: None, on_trial };
            without_loss(&nodes).await?;
            // Side by side, since a silent replica must not prolong the pause.
            let (stays, ()) =
                Box::pin(join(passes_trial(&nodes), repoint(&others, &step.to))).await;
            if !stays? {
                return Box::pin(hand_back(&nodes, &others)).await;
            }
        }
        (FailoverMethod::Graceful, None) => return Ok(()),
        (FailoverMethod::Force | FailoverMethod::Takeover, from) => {
            by_force(pair, from.as_ref(), &to).await?;
            repoint(&others, &step.to).await;
        }
    }
    save_roles(context, step).await;
    Ok(())
}

/// Has the nodes write their config files. Later steps do that again, and report what fails.
async fn save_roles(context: &StepContext<'_>, step: &HandOver) {
    let nodes = step.saves_roles_on(context.seen);
    let nodes: Vec<NodeClient> = nodes.iter().filter_map(|node| context.client(node)).collect();
    let saved = join_all(nodes.iter().map(|node| change(node, Verb::ConfigRewrite))).await;
    for fault in saved.into_iter().filter_map(Result::err) {
        tracing::debug!(?fault, "a node did not write its new role to its config file");
    }
}

/// Points replicas at their new primary. A later step or a repair repoints any that misses this.
async fn repoint(replicas: &[NodeClient<'_>], primary: &Address) {
    let follow = replicas.iter().map(|node| change(node, Verb::ReplicaOf(primary.clone())));
    for fault in join_all(follow).await.into_iter().filter_map(Result::err) {
        tracing::debug!(?fault, "a replica did not hear of its new primary");
    }
}

/// Whether the new primary stays. If it is on trial, its writes resume as soon as a replica connects.
async fn passes_trial(nodes: &Nodes<'_>) -> Result<bool, Fault> {
    if !nodes.on_trial {
        return Ok(true);
    }
    let began = nodes.to.clock.instant();
    loop {
        match hand_over::trial(&replication(nodes.to).await?, elapsed_ms(nodes, began)) {
            Trial::Passed => return change(nodes.to, Verb::Unpause).await.map(|()| true),
            Trial::Undecided => nodes.to.clock.sleep(ASK_AGAIN_AFTER).await,
            Trial::Failed => return Ok(false),
        }
    }
}

/// Undoes the hand-over, and fails the step.
async fn hand_back(nodes: &Nodes<'_>, others: &[NodeClient<'_>]) -> Result<(), Fault> {
    let Pair { from: old, to: new, seen } = nodes.pair;
    let pair = Pair { from: new, to: old, seen };
    without_loss(&Nodes { pair, from: nodes.to, to: nodes.from, on_trial: false, ..*nodes })
        .await?;
    repoint(others, old).await;
    let why = format!(
        "no replica could connect to {new}, which refuses writes without one (min-replicas-to-write), so {old} is primary again"
    );
    Err(Fault::new(SUCCESSOR_UNREACHABLE, why, new))
}

fn elapsed_ms(nodes: &Nodes<'_>, since: Instant) -> u64 {
    u64::try_from(nodes.to.clock.since(since).as_millis()).unwrap_or(u64::MAX)
}

/// Demotes the old primary and has a Sentinel promote the new one. A forced switch-over contacts
/// only the Sentinel.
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
            without_loss(&Nodes { pair, from: &from, to: &to, pause_ms, sentinel, on_trial: false })
                .await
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
    /// The maximum length of the write pause.
    pause_ms: u32,
    /// The Sentinel that promotes the new primary. Without one, Reeve promotes it directly.
    sentinel: Option<&'a Sentinel<'a>>,
    /// Whether the new primary may have to hand back, see [`HandOver::needs_a_replica`].
    on_trial: bool,
}

struct Sentinel<'a> {
    client: NodeClient<'a>,
    /// The name under which the Sentinel monitors the deployment.
    master_name: &'a str,
}

impl Sentinel<'_> {
    async fn fail_over(&self) -> Result<(), Fault> {
        change(&self.client, Verb::FailOverWatch(self.master_name.to_owned())).await
    }
}

/// Demotes the old primary only after the new one has fully caught up.
async fn without_loss(nodes: &Nodes<'_>) -> Result<(), Fault> {
    let mut paused = None;
    let done = change_roles(nodes, &mut paused).await;
    if paused.is_none() {
        return done;
    }
    // Release the paused writes, whether or not the roles changed.
    let released = change(nodes.from, Verb::Unpause).await;
    done.and(released)
}

/// Runs until the roles are swapped or cannot be. Sets `paused` to the start of the write pause and
/// the old primary's offset at that time.
async fn change_roles(nodes: &Nodes<'_>, paused: &mut Option<(Instant, u64)>) -> Result<(), Fault> {
    let &Nodes { pair, from, to, pause_ms, sentinel, on_trial } = nodes;
    // These requests also open the connections, so that connecting does not prolong the pause.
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
            waited_ms: elapsed_ms(nodes, since),
            length_ms: pause_ms.into(),
        });
        match hand_over::graceful(pair, &old, &new, pause) {
            HandOverAction::PauseWrites => {
                let since = nodes.to.clock.instant();
                *paused = Some((since, u64::MAX));
                old = change_and_look(from, Verb::PauseWrites { ms: pause_ms.into() }).await?;
                *paused = Some((since, old.replication.offset));
                new = replication(to).await?;
            }
            HandOverAction::AskAgain => {
                nodes.to.clock.sleep(ASK_AGAIN_AFTER).await;
                new = replication(to).await?;
            }
            HandOverAction::Demote => {
                let step_down = match sentinel {
                    Some(_) => Verb::ReplicaOfNobody,
                    None => Verb::ReplicaOf(pair.to.clone()),
                };
                old = change_and_look(from, step_down).await?;
            }
            HandOverAction::Promote => match sentinel {
                // No rollback: a Sentinel that did not reply may still have got the command.
                Some(sentinel) => return sentinel.fail_over().await,
                None => {
                    // Expiring keys would put it ahead of the old primary. Without the pause it may
                    // not be able to hand back, but it still has to take over.
                    if on_trial {
                        let _ = change(to, Verb::PauseWrites { ms: pause_ms.into() }).await;
                    }
                    new = promote(from, to).await?;
                }
            },
            HandOverAction::GiveBack => {
                change(from, Verb::ReplicaOfNone).await?;
                let why = format!("{} could not come as far as {}", pair.to, pair.from);
                return Err(Fault::new(TRY_AGAIN, why, pair.to));
            }
            HandOverAction::GiveUp(why) => return Err(Fault::new(TRY_AGAIN, why, pair.to)),
            HandOverAction::Done => return Ok(()),
        }
    }
}

async fn promote(from: &NodeClient<'_>, to: &NodeClient<'_>) -> Result<ReplicationInfo, Fault> {
    let promoted = change_and_look(to, Verb::ReplicaOfNone).await;
    if promoted.as_ref().is_err_and(|fault| fault.code == UNREACHABLE) {
        // The command certainly never reached the new primary, so promote the old one again.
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
            // An old primary that misses the command is replaced anyway; its mark records that.
            (HandOverAction::Demote, Some(from)) => {
                let told = change_and_look(from, Verb::ReplicaOf(pair.to.clone())).await;
                old = told.ok().filter(|old| old.role != Role::Primary);
                demoted = old.is_some();
            }
            (HandOverAction::Promote, Some(from)) if demoted => new = promote(from, to).await?,
            (HandOverAction::Promote, _) => new = change_and_look(to, Verb::ReplicaOfNone).await?,
            (HandOverAction::GiveUp(why), _) => return Err(Fault::new(TRY_AGAIN, why, pair.to)),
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

/// A node's role and replication offset.
async fn replication(node: &NodeClient<'_>) -> Result<ReplicationInfo, Fault> {
    node.ask_replication(ConnectionPurpose::Control, ANSWERS_WITHIN).await
}

async fn ping(node: &NodeClient<'_>) -> Result<(), Fault> {
    let [pong] = ask(node, [NodeRequest::Ping]).await?;
    node.done(pong)
}

async fn change(node: &NodeClient<'_>, verb: Verb) -> Result<(), Fault> {
    let [changed] = ask(node, [NodeRequest::Command(verb)]).await?;
    node.done(changed)
}

/// Sends a command, and reads the resulting replication state in the same pipeline.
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
