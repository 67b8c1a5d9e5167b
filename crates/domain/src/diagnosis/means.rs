//! How an action of a remedy is carried out. A command that can discard data is built here alone, and is judged by
//! [`Discard::losses`] like a step of a plan.

use serde_json::{Value, json};

use crate::losses::Discard;
use crate::model::Address;
use crate::model::text::{count, list};
use crate::observed::{Observation, Role};

/// Commands that [`send`] does not take, since it knows nothing of what they lose.
const DISCARDING: [&str; 6] = [
    "REPLICAOF",
    "FLUSH",
    "CLUSTER RESET",
    "CLUSTER REPLICATE",
    "CLUSTER FAILOVER",
    "SHUTDOWN NOSAVE",
];

/// How an action is carried out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Means {
    /// Only a person can do it.
    ByHand,
    /// A line for a shell, which discards nothing.
    Shell(String),
    /// Something that no gate stands before, with what it would lose on each node.
    Discarding { command: Option<String>, losses: Vec<(Address, String)> },
    /// The plan that mends the finding, which programs may post.
    Plan(Value),
    /// A plan that is right only after the actions before it, or after a person's decision.
    Ask(Value),
    /// An intent that lacks what only a person knows, such as the address of a new node.
    Template(Value),
}

impl Means {
    /// A sentence on what this loses, if anything.
    pub(super) fn warning(&self) -> Option<String> {
        let Self::Discarding { losses, .. } = self else { return None };
        let ((node, loss), rest) = losses.split_first()?;
        let others = rest.iter().map(|(other, _)| other).filter(|other| *other != node);
        Some(match names(others).as_str() {
            "" => format!("{node} {loss}."),
            others => format!("{node} {loss}. Data is at stake on {others} too."),
        })
    }
}

/// `a, b and c`, cut off if they are many.
pub fn names<'a>(nodes: impl IntoIterator<Item = &'a Address>) -> String {
    list(&nodes.into_iter().map(Address::to_string).collect::<Vec<_>>())
}

/// One line that sends a command to all of these nodes; `None` if there are none.
fn redis_cli(nodes: &[&Address], words: &str) -> Option<String> {
    match nodes {
        [] => None,
        [node] => Some(format!("redis-cli -h {} -p {} {words}", node.host(), node.port())),
        nodes => {
            let all: Vec<_> = nodes.iter().map(|n| format!("{}:{}", n.host(), n.port())).collect();
            let each = format!("redis-cli -h ${{n%:*}} -p ${{n##*:}} {words}");
            Some(format!("for n in {}; do {each}; done", all.join(" ")))
        }
    }
}

/// A harmless command to one node.
pub fn send(node: &Address, words: impl AsRef<str>) -> Means {
    send_each([node], words)
}

/// A harmless command to several nodes.
pub fn send_each<'a>(
    nodes: impl IntoIterator<Item = &'a Address>,
    words: impl AsRef<str>,
) -> Means {
    let words = words.as_ref();
    debug_assert!(!DISCARDING.iter().any(|verb| words.starts_with(verb)), "{words} can discard");
    redis_cli(&Vec::from_iter(nodes), words).map_or(Means::ByHand, Means::Shell)
}

fn losses(discard: Discard<'_>, seen: &Observation) -> Vec<(Address, String)> {
    let worded = discard.losses(seen).into_iter().map(|loss| loss.words(discard));
    worded.map(|loss| (discard.node().clone(), loss)).collect()
}

/// `REPLICAOF`: the nodes copy `primary`.
pub fn follow<'a>(
    nodes: impl IntoIterator<Item = &'a Address>,
    primary: &Address,
    seen: &Observation,
) -> Means {
    let nodes = Vec::from_iter(nodes);
    let lost = nodes.iter().flat_map(|node| losses(Discard::Overwrite { node, primary }, seen));
    let words = format!("REPLICAOF {} {}", primary.host(), primary.port());
    Means::Discarding { command: redis_cli(&nodes, &words), losses: lost.collect() }
}

/// A replica becomes primary without a comparison with the node that it follows.
#[must_use]
pub fn promote(node: &Address, seen: &Observation) -> Means {
    let from = seen.report(node).and_then(|own| own.replication.primary.as_ref()).unwrap_or(node);
    let in_cluster = seen.view(node).is_some();
    let words = if in_cluster { "CLUSTER FAILOVER TAKEOVER" } else { "REPLICAOF NO ONE" };
    let losses = losses(Discard::Promote { node, from }, seen);
    Means::Discarding { command: redis_cli(&[node], words), losses }
}

/// The nodes lose all their keys: by the command `words`, or else by a restart without their files. `primary` is the node
/// that keeps the shard's data.
pub fn empty<'a>(
    nodes: impl IntoIterator<Item = &'a Address>,
    words: Option<&str>,
    primary: Option<&Address>,
    seen: &Observation,
) -> Means {
    let nodes = Vec::from_iter(nodes);
    let lost = nodes.iter().flat_map(|node| {
        // `Discard::Empty` judges replicas. Nobody is known to have the keys of a primary.
        match seen.report(node).filter(|own| own.role == Role::Primary && own.keys > 0) {
            Some(own) => {
                let keys = count(own.keys, "key");
                let loss = format!("holds {keys}; they are lost unless you save them first");
                vec![((*node).clone(), loss)]
            }
            None => losses(Discard::Empty { node, primary }, seen),
        }
    });
    let command = words.and_then(|words| redis_cli(&nodes, words));
    Means::Discarding { command, losses: lost.collect() }
}

/// The [plan](Means::Plan) of an intent that has no fields.
#[must_use]
pub fn plan(kind: &str) -> Means {
    Means::Plan(json!({ "kind": kind }))
}

/// A [later](Means::Ask) intent that has no fields.
#[must_use]
pub fn ask(kind: &str) -> Means {
    Means::Ask(json!({ "kind": kind }))
}

/// The [template](Means::Template) of an intent, and the node that it is about.
#[must_use]
pub fn template(kind: &str, node: Option<&Address>) -> Means {
    Means::Template(match node {
        Some(node) => json!({ "kind": kind, "node": node }),
        None => json!({ "kind": kind }),
    })
}

/// The intent that gives all nodes another value of a setting.
pub fn setting(name: &str, value: impl ToString) -> Value {
    json!({ "kind": "apply_settings", "settings": { name: value.to_string() } })
}

/// The intent of a failover. Its plan asks for consent to what it loses.
#[must_use]
pub fn failover(to: &Address, method: &str, shard: Option<u16>) -> Value {
    match shard {
        Some(index) => {
            json!({ "kind": "failover", "shard": index.to_string(), "method": method, "to": to })
        }
        None => json!({ "kind": "failover", "method": method, "to": to }),
    }
}

/// A forced failover outside of clusters, which a person decides on.
#[must_use]
pub fn force(to: &Address) -> Means {
    Means::Ask(failover(to, "force", None))
}
