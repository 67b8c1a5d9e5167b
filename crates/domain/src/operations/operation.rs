//! The `Operation` trait, and what all operations share: their context, helpers for refusals, and
//! how requests name nodes and shards.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::backups::fitness::RestoreFacts;
use crate::execution::key_survey::{Depth, Figures};
use crate::model::terms::Leaver;
use crate::model::{
    Address, EventType, FieldError, Layout, Mode, NodeKind, NodeSpec, Refusal, Shards, SlotSet,
    Spec, Terms, Topology, Warning,
};
use crate::observed::{Observation, ShardState};

/// A request to change a topology. It states the wanted result; the planner decides what to do on
/// nodes. A simple operation implements only [`amend`](Self::amend).
pub trait Operation {
    /// How the topology changes, or all reasons to refuse.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal>;

    /// From which state of the topology it may begin.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::Settled
    }

    /// Whether it may begin in any state of the nodes, and preempt an active plan.
    fn is_urgent(&self) -> bool {
        self.starts_from() == StartsFrom::Emergency
    }

    /// Refuses requests that are invalid regardless of the nodes' state. Runs before any look.
    fn refuse_impossible(&self, _now: &Topology) -> Result<(), Refusal> {
        Ok(())
    }

    /// The nodes that it brings into the topology.
    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        vec![]
    }

    /// Nodes whose state does not matter to it, such as those that it takes out: it may begin although
    /// they are not as wanted.
    fn apart(&self, _now: &Topology, _seen: &Observation) -> BTreeSet<Address> {
        BTreeSet::new()
    }

    /// Nodes that it may take in, and that so far only the members know. The look includes them.
    fn strangers(&self, _now: &Topology, _seen: &Observation) -> BTreeSet<Address> {
        BTreeSet::new()
    }

    /// Whether it takes the leavers of unfinished plans into account. If so, the look includes
    /// them.
    fn counts_leavers(&self, _now: &Topology) -> bool {
        false
    }

    /// Whether it changes only the credentials or TLS options used to reach the nodes. While those are wrong,
    /// Reeve can neither look at the nodes nor finish a plan.
    fn only_changes_logins(&self, _now: &Topology) -> bool {
        false
    }

    /// The new spec, if the request has one. The look uses its credentials.
    fn new_spec(&self) -> Option<&Spec> {
        None
    }

    /// The spec that determines which credentials the look uses and which settings it reads.
    fn spec_for_look<'a>(&'a self, now: &'a Spec) -> Cow<'a, Spec> {
        Cow::Borrowed(self.new_spec().unwrap_or(now))
    }

    /// An event type that a webhook must subscribe to, because the plan waits for the receiver to
    /// act.
    fn required_webhook_event(&self) -> Option<EventType> {
        None
    }

    /// The version of the topology that it goes back to, if it does.
    fn back_to(&self) -> Option<i32> {
        None
    }

    /// The slots whose contents affect the result, and in how much detail to survey them.
    fn slots_to_survey(&self, _now: &Topology) -> Option<(SlotSet, Depth)> {
        None
    }
}

/// From which state of a topology an operation may begin.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StartsFrom {
    /// No topology is there yet: it is stored together with its first plan.
    Nothing,
    /// The nodes are as the current version wants them. So no plan finishes by surprise what an earlier
    /// one left undone.
    Settled,
    /// Like `Settled`, unless that is impossible: the topology was never fully created, is partly
    /// dissolved, or no plan can reach its current version.
    SettledIfPossible,
    /// Any state of the nodes, even of a topology being dissolved, since members may be restored.
    AnyState,
    /// Any state of the nodes. If a shard is not served, it preempts the active plan.
    Emergency,
}

/// A node that an operation brings into the topology.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Newcomer {
    pub address: Address,
    pub kind: NodeKind,
    /// The field of the request that names it.
    pub field: String,
}

/// The input to an operation.
#[derive(Debug)]
pub struct Context<'a> {
    pub now: &'a Topology,
    /// A fresh look at the topology's nodes, the newcomers, and nodes that have marks.
    pub seen: &'a Observation,
    /// The observed shards, in layout order.
    pub shards: Vec<ShardState>,
    /// The version that [`Operation::back_to`] names, if there is one.
    pub older: Option<&'a Topology>,
    /// The members of the last version that had some.
    pub former: BTreeSet<Address>,
    /// The credential that a rotation takes, or took, out of the spec.
    pub old_credential: Option<&'a str>,
    /// Key counts and sizes of the slots that [`Operation::slots_to_survey`] names.
    pub figures: Figures,
    /// Leavers of unfinished plans that are still in the deployment. Filled only if
    /// [`Operation::counts_leavers`].
    pub leavers: BTreeMap<Address, Leaver>,
    /// All leavers of those plans, also the dead and departed ones.
    pub all_leavers: BTreeMap<Address, Leaver>,
    /// Whether the operation runs ahead of an active or unfinished plan, whose work it must leave
    /// alone.
    pub goes_first: bool,
    /// Whether Reeve asks for the plan by itself, so that nobody sees its preview.
    pub is_automatic: bool,
    /// What the archive has for a restore.
    pub restore: Option<&'a RestoreFacts>,
}

impl<'a> Context<'a> {
    /// The context for an operation that needs only a look.
    #[must_use]
    pub fn new(now: &'a Topology, seen: &'a Observation) -> Self {
        Self {
            now,
            seen,
            shards: ShardState::all(&now.layout, seen),
            older: None,
            former: BTreeSet::new(),
            old_credential: None,
            figures: Figures::default(),
            leavers: BTreeMap::new(),
            all_leavers: BTreeMap::new(),
            goes_first: false,
            is_automatic: false,
            restore: None,
        }
    }

    #[must_use]
    pub fn is_cluster(&self) -> bool {
        self.now.spec.mode() == Mode::Cluster
    }
}

/// How an operation changes the topology.
#[derive(Debug, Clone, PartialEq)]
pub struct Amendment {
    /// The new spec; `None` if unchanged.
    pub spec: Option<Spec>,
    pub layout: Layout,
    pub terms: Terms,
    pub warnings: Vec<Warning>,
}

/// A node that is new to the topology, or the address of one of its spare nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(
    untagged,
    expecting = "name a node as {\"address\": \"HOST:PORT\", \"zone\": \"a\"}, or a spare of the topology by its address alone"
)]
pub enum NodeChoice {
    Spare(Address),
    New(NodeSpec),
}

impl NodeChoice {
    #[must_use]
    pub fn address(&self) -> &Address {
        match self {
            Self::Spare(address) => address,
            Self::New(node) => &node.address,
        }
    }

    #[must_use]
    pub fn newcomer(&self, kind: NodeKind, field: impl Into<String>) -> Newcomer {
        Newcomer { address: self.address().clone(), kind, field: field.into() }
    }
}

/// The request is wrong in one field.
pub fn invalid(field: impl Into<String>, why: impl Into<String>) -> Refusal {
    Refusal::Invalid(vec![FieldError::new(field, why)])
}

/// Like `invalid`, for an existing `FieldError`.
#[must_use]
pub fn invalid_field(error: FieldError) -> Refusal {
    Refusal::Invalid(vec![error])
}

/// A refusal for one problem with the nodes.
pub fn unfit(field: impl Into<String>, why: impl Into<String>) -> Refusal {
    nodes_unfit(vec![FieldError::new(field, why)])
}

/// A refusal for these problems with the nodes.
#[must_use]
pub fn nodes_unfit(errors: Vec<FieldError>) -> Refusal {
    Refusal::NodesUnfit { errors, redis: None }
}

/// Refuses with everything that is wrong at once, if anything is.
pub fn refuse(
    mut errors: Vec<FieldError>,
    how: fn(Vec<FieldError>) -> Refusal,
) -> Result<(), Refusal> {
    errors.dedup();
    if errors.is_empty() { Ok(()) } else { Err(how(errors)) }
}

/// Refuses a spec that fails validation.
pub fn refuse_invalid_spec(spec: &Spec) -> Result<(), Refusal> {
    let wrong = spec.validate().into_iter().map(|error| error.under("/spec"));
    refuse(wrong.collect(), Refusal::Invalid)
}

/// Refuses values that are no longer allowed in specs, unless the current spec already has them.
pub fn refuse_new_faults(spec: &Spec, now: &Spec) -> Result<(), Refusal> {
    let wrong = spec.new_faults(Some(now)).into_iter().map(|error| error.under("/spec"));
    refuse(wrong.collect(), Refusal::Invalid)
}

/// An error about a node, pointing at its entry in the spec.
pub fn about(node: &Address, spec: &Spec, detail: impl std::fmt::Display) -> FieldError {
    FieldError::new(field_of(node, spec), format!("{node} {detail}"))
}

/// The JSON pointer to a node's entry in the spec.
#[must_use]
pub fn field_of(node: &Address, spec: &Spec) -> String {
    let lists = [("nodes", spec.nodes()), ("sentinels", spec.sentinels())];
    let at = lists.into_iter().find_map(|(list, nodes)| {
        let i = nodes.iter().position(|n| n.address == *node)?;
        Some(format!("/spec/{list}/{i}/address"))
    });
    at.unwrap_or_else(|| "/spec/nodes".to_owned())
}

/// The shards of a topology that is a cluster, for operations that only clusters have.
pub fn cluster_shards<'a>(now: &'a Topology, operation: &str) -> Result<&'a Shards, Refusal> {
    match &now.layout {
        Layout::Cluster { shards } => Ok(shards),
        Layout::Replication { .. } | Layout::Sentinel { .. } | Layout::Gone => {
            Err(Refusal::Unsupported(format!(
                "{operation} is for topologies of mode cluster that have members"
            )))
        }
    }
}

/// The position of the shard that a request names by its id or its index.
pub fn shard_named(name: &str, field: &str, layout: &Layout) -> Result<usize, FieldError> {
    let shards = layout.shards();
    let named = shards
        .iter()
        .position(|(shard, _)| shard.id.0.to_string() == name || shard.index.to_string() == name);
    named.ok_or_else(|| {
        let all: Vec<String> = shards.iter().map(|(s, _)| s.index.to_string()).collect();
        let why = format!(
            "there is no shard `{name}`; name one by its id or by its index, of which there are {}",
            all.join(", ")
        );
        FieldError::new(field, why)
    })
}

/// The position of the shard that a node is a member of.
pub fn shard_with(node: &Address, field: &str, layout: &Layout) -> Result<usize, FieldError> {
    let shards = layout.shards();
    let with = shards.iter().position(|(shard, _)| shard.members.contains(node));
    with.ok_or_else(|| {
        let what = match layout.sentinels().contains(node) {
            true => "a Sentinel, and no data node: use add_sentinel and remove_sentinel for those",
            false => "no member of this topology",
        };
        FieldError::new(field, format!("{node} is {what}"))
    })
}
