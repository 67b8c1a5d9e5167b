//! What every step answers: whether it is done, ready, waiting or blocked, what it would change, and the commands that do it.

use super::command::{Command, ShownCommand};
use crate::losses::Discard;
use crate::model::{
    Address, Capabilities, Flavor, Hazard, HazardKind, NewEvent, SlotSet, Version, WaitingFor,
};
use crate::observed::nodes::condition::Condition;
use crate::observed::{ClusterView, Mark, MarkKind, Observation, Report, Sighting};

/// What a step is called within its plan; the same step has the same key in every re-plan.
pub type StepKey = String;

/// A step's status or what holds it up, judged only from the observation.
pub type Check = Result<Readiness, Obstacle>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Readiness {
    Done,
    Ready,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Obstacle {
    Waiting(Wait),
    Blocked(Blocker),
}

/// A condition that a step waits for. Waiting uses up no attempt, but has a deadline.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wait {
    pub reason: WaitingFor,
    pub nodes: Vec<Address>,
    pub why: String,
    /// Progress: `done` of `total` nodes.
    pub done: usize,
    pub total: usize,
}

/// Why a step can never go on unless somebody acts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Blocker {
    pub code: &'static str,
    pub node: Option<Address>,
    pub why: String,
    pub recovery: &'static str,
}

/// The kind of a step; implemented by the `steps!` macro.
pub trait Kind {
    /// As the API shows it and as it is stored.
    fn kind(&self) -> &'static str;
}

/// One implementation per step.
pub trait Action: Kind {
    /// A human-readable line.
    fn title(&self) -> String;

    /// The nodes that it sends commands to, or waits for.
    fn nodes(&self) -> Vec<Address>;

    /// Defaults to the kind and the first node, which suits steps that occur once per node.
    fn key(&self) -> StepKey {
        let node = self.nodes().first().map(|node| format!(":{node}"));
        format!("{}{}", self.kind(), node.unwrap_or_default())
    }

    /// The harm that follows from the step alone. `gate::hazards` adds what its discards would lose.
    fn hazards(&self) -> Vec<Hazard> {
        Vec::new()
    }

    /// What it does that can discard data.
    fn discards(&self) -> Vec<Discard<'_>> {
        Vec::new()
    }

    /// The nodes that it has Sentinels send `CONFIG REWRITE`, unless a later step of its plan sends that too.
    fn rewritten_by_sentinels(&self, _seen: &Observation) -> Vec<Address> {
        Vec::new()
    }

    /// Builds a hazard of this step that has no expected duration: it lasts until someone acts.
    fn hazard(&self, id: String, kind: HazardKind, why: String) -> Hazard {
        Hazard { id, kind, step: self.key(), why, expected_ms: None }
    }

    /// Whether the step is done, ready, waiting or blocked. Asked before and after execution, on resume, and in previews.
    fn check(&self, seen: &Observation) -> Check;

    fn is_done(&self, seen: &Observation) -> bool {
        self.check(seen) == Ok(Readiness::Done)
    }

    /// The slots that the step assigns or moves.
    fn slots(&self) -> Option<&SlotSet> {
        None
    }

    /// Whether the step only waits and sends nothing.
    fn only_waits(&self) -> bool {
        false
    }

    /// Whether only this step's commands can cause its effect. Not all steps qualify: gossip also
    /// introduces nodes, nodes hold their own elections, and clients load functions.
    fn needs_our_command(&self) -> bool {
        false
    }

    /// Simulates the step's effect on the nodes. A no-op if only marks record the effect.
    fn change(&self, _world: &mut Observation) {}

    /// Simulates the whole step: `change`, plus the marks that it sets and clears.
    fn effect(&self, world: &mut Observation) {
        let (left, cleared) = ([self.marks(world), self.marks_on_success(world)], self.clears());
        world.marks.extend(left.into_iter().flatten());
        self.change(world);
        world.marks.retain(|mark| !cleared.contains(mark));
    }

    /// Commands that have to succeed on all nodes before any node gets its [`Self::commands`].
    fn first_commands(&self, _seen: &Observation) -> Vec<Command> {
        Vec::new()
    }

    /// The commands to send, given the observation. Empty if the step only waits, or if its
    /// executor determines them as it runs.
    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        Vec::new()
    }

    /// Commands that follow when the others have succeeded. The step is complete even if a node refuses them.
    fn optional_commands(&self, _seen: &Observation) -> Vec<Command> {
        Vec::new()
    }

    /// The commands for display, in the syntax of each node's version.
    fn shown(&self, seen: &Observation) -> Vec<ShownCommand> {
        let commands = self.first_commands(seen).into_iter().chain(self.commands(seen));
        let commands = commands.chain(self.optional_commands(seen));
        commands.map(|c| c.shown(capabilities(&c.node, seen))).collect()
    }

    /// The events to record when the step first starts.
    fn start_events(&self, _seen: &Observation) -> Vec<NewEvent> {
        Vec::new()
    }

    /// The marks to commit before the first command.
    fn marks(&self, _seen: &Observation) -> Vec<Mark> {
        Vec::new()
    }

    /// Marks deleted on success, for effects that the node cannot report.
    fn clears(&self) -> Vec<Mark> {
        Vec::new()
    }

    /// Marks set on success, for effects that the node cannot report.
    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        Vec::new()
    }
}

impl Wait {
    /// Waits for nodes that do not answer.
    #[must_use]
    pub fn for_nodes(nodes: Vec<Address>, seen: &Observation) -> Self {
        let words: Vec<_> = nodes.iter().map(|n| silence(n, seen)).collect();
        let total = nodes.len();
        // Loading a dataset can take arbitrarily long.
        let loads = nodes.iter().all(|n| seen.report(n).is_some_and(|r| r.loading));
        let reason = if loads { WaitingFor::Sync } else { WaitingFor::Node };
        Self { reason, nodes, why: words.join("; "), done: 0, total }
    }

    #[must_use]
    pub fn for_node(node: &Address, reason: WaitingFor, why: String) -> Self {
        Self { reason, nodes: vec![node.clone()], why, done: 0, total: 1 }
    }
}

/// The result for a step that waits for a node to converge.
pub fn not_yet(node: &Address, why: String) -> Check {
    Err(Obstacle::Waiting(Wait::for_node(node, WaitingFor::Convergence, why)))
}

/// The answer of a step that cannot go on unless somebody acts on a node.
pub fn blocked(
    node: &Address,
    code: &'static str,
    why: impl Into<String>,
    recovery: &'static str,
) -> Check {
    let (node, why) = (Some(node.clone()), why.into());
    Err(Obstacle::Blocked(Blocker { code, node, why, recovery }))
}

/// The capabilities of a node's version, or of the oldest version if the node was not seen.
pub fn capabilities(node: &Address, seen: &Observation) -> Capabilities {
    let oldest = Capabilities::of(Flavor::Redis, Version::new(6, 2, 0));
    seen.report(node).map_or(oldest, Report::capabilities)
}

pub fn silence(node: &Address, seen: &Observation) -> String {
    match seen.sighting(node) {
        Sighting::Silent(s) if would_empty_replicas(node, seen) => format!(
            "{node} {}. Do not start it before a replica has taken over: it was the primary and has no append-only file, so its replicas would replicate what little it comes back with",
            s.described()
        ),
        Sighting::Silent(s) => format!("{node} {}", s.described()),
        Sighting::Seen(report) if report.loading => format!("{node} loads its data"),
        Sighting::Seen(_) | Sighting::Unknown => format!("{node} was not seen yet"),
    }
}

/// Whether a primary has ended without an append-only file, while a replica with keys still waits for it.
fn would_empty_replicas(node: &Address, seen: &Observation) -> bool {
    let Condition::Gone(silence) = Condition::of(node, seen) else { return false };
    silence.led_with.as_ref().is_some_and(|held| !held.appended)
        && seen.reports().any(|(other, report)| report.keys > 0 && seen.follows(other, node))
}

/// The mark, unless the node has it already.
pub(crate) fn new_mark(node: &Address, what: MarkKind, seen: &Observation) -> Option<Mark> {
    let mark = Mark { node: node.clone(), what };
    (!seen.marks.contains(&mark)).then_some(mark)
}

/// The node's report, or a wait if it is unreachable or loading.
pub fn seen_or_wait<'a>(node: &Address, seen: &'a Observation) -> Result<&'a Report, Obstacle> {
    let report = seen.report(node).filter(|r| !r.loading);
    report.ok_or_else(|| Obstacle::Waiting(Wait::for_nodes(vec![node.clone()], seen)))
}

/// Like `seen_or_wait`, plus the node's cluster view. Blocks if cluster mode is off.
pub fn seen_in_cluster<'a>(
    node: &Address,
    seen: &'a Observation,
) -> Result<(&'a Report, &'a ClusterView), Obstacle> {
    let report = seen_or_wait(node, seen)?;
    let view = report.cluster.as_ref().ok_or_else(|| {
        Obstacle::Blocked(Blocker {
            code: "not_cluster_enabled",
            node: Some(node.clone()),
            why: format!("{node} does not run in cluster mode"),
            recovery: "Copy its files if clients have written to it, and start it with cluster-enabled yes. Then retry the plan.",
        })
    })?;
    Ok((report, view))
}
