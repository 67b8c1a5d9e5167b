//! What an operation is, and what all of them share: what they are judged by, how they refuse, and how
//! requests name nodes and shards.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::domain::execution::key_survey::{Depth, Figures};
use crate::domain::model::terms::Leaver;
use crate::domain::model::{
    Address, EventType, FieldError, Layout, Mode, NodeKind, NodeSpec, Refusal, Shards, SlotSet,
    Spec, Terms, Topology, Warning,
};
use crate::domain::observed::{Observation, ShardState};

/// A request to change a topology. It says what is wanted afterwards; what has to be done about that on
/// nodes is the planner's matter. A simple one has only [`amend`](Self::amend) to say.
pub trait Operation {
    /// What it makes of the topology, or all that stands against it.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal>;

    /// From which state of the topology it may begin.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::Settled
    }

    /// Whether it may begin whatever the nodes do, and before a plan that is at work.
    fn is_urgent(&self) -> bool {
        self.starts_from() == StartsFrom::Emergency
    }

    /// Refuses what is impossible by itself, before any node is looked at.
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

    /// Nodes that it may take in, and of which only members know so far. They are looked at, too.
    fn strangers(&self, _now: &Topology, _seen: &Observation) -> BTreeSet<Address> {
        BTreeSet::new()
    }

    /// Whether the nodes that an unfinished plan was to take out count for it: they are looked at, too.
    fn counts_leavers(&self, _now: &Topology) -> bool {
        false
    }

    /// Whether it only tells by which logins the nodes are reached. Where these are wrong, nobody can look at
    /// the nodes, or bring a plan to its end.
    fn only_changes_logins(&self, _now: &Topology) -> bool {
        false
    }

    /// The spec that is wanted from now on, where the request has one: nodes are looked at with its logins.
    fn new_spec(&self) -> Option<&Spec> {
        None
    }

    /// The spec with whose logins the nodes are looked at, and whose settings are read.
    fn looked_at_by<'a>(&'a self, now: &'a Spec) -> Cow<'a, Spec> {
        Cow::Borrowed(self.new_spec().unwrap_or(now))
    }

    /// An event that somebody has to get by a webhook, since the plan waits for what they do about it.
    fn must_be_heard(&self) -> Option<EventType> {
        None
    }

    /// The version of the topology that it goes back to, if it does.
    fn back_to(&self) -> Option<i32> {
        None
    }

    /// The slots whose content decides what it amounts to, and how closely they have to be looked into.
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
    /// The same, unless it cannot be: the topology was never created to its end, is dissolved in part, or no
    /// plan leads to its current version.
    SettledIfPossible,
    /// Whatever the nodes do, also where the topology is to have no members any more: some come back.
    AnyState,
    /// Whatever the nodes do. Where a shard is not served it goes before a plan that is at work.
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

/// What an operation is judged by.
#[derive(Debug)]
pub struct Context<'a> {
    pub now: &'a Topology,
    /// A fresh look at the nodes of the topology, at those that come, and at those that have marks.
    pub seen: &'a Observation,
    /// The shards of the topology as they are seen, in its order.
    pub shards: Vec<ShardState>,
    /// The version that [`Operation::back_to`] names, if there is one.
    pub older: Option<&'a Topology>,
    /// The members of the last version that had some.
    pub former: BTreeSet<Address>,
    /// The credential that a rotation takes, or took, out of the spec.
    pub old_credential: Option<&'a str>,
    /// What lies in the slots that [`Operation::slots_to_survey`] names.
    pub figures: Figures,
    /// The nodes that an unfinished plan was to take out, and that still take part, where
    /// [`Operation::counts_leavers`].
    pub leavers: BTreeMap<Address, Leaver>,
    /// Whether it would go before an active or unfinished plan, whose work it has to leave alone.
    pub goes_first: bool,
}

impl<'a> Context<'a> {
    /// The context of an operation that asks for nothing beside a look.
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
            goes_first: false,
        }
    }

    #[must_use]
    pub fn is_cluster(&self) -> bool {
        self.now.spec.mode() == Mode::Cluster
    }
}

/// What an operation makes of the topology.
#[derive(Debug, Clone, PartialEq)]
pub struct Amendment {
    /// The new spec; none where it stays as it is.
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

    /// The same as what the operation brings in.
    #[must_use]
    pub fn newcomer(&self, kind: NodeKind, field: impl Into<String>) -> Newcomer {
        Newcomer { address: self.address().clone(), kind, field: field.into() }
    }
}

/// The request is wrong in one field.
pub fn invalid(field: impl Into<String>, why: impl Into<String>) -> Refusal {
    Refusal::Invalid(vec![FieldError::new(field, why)])
}

/// The same of an error that names its field.
#[must_use]
pub fn invalid_field(error: FieldError) -> Refusal {
    Refusal::Invalid(vec![error])
}

/// One thing about the nodes stands against the request.
pub fn unfit(field: impl Into<String>, why: impl Into<String>) -> Refusal {
    nodes_unfit(vec![FieldError::new(field, why)])
}

/// These things about the nodes stand against the request.
#[must_use]
pub fn nodes_unfit(errors: Vec<FieldError>) -> Refusal {
    Refusal::NodesUnfit { errors, redis: None }
}

/// Refuses with everything that is wrong at once, if anything is.
pub fn refuse(errors: Vec<FieldError>, how: fn(Vec<FieldError>) -> Refusal) -> Result<(), Refusal> {
    if errors.is_empty() { Ok(()) } else { Err(how(errors)) }
}

/// Refuses a spec that is wrong by itself.
pub fn refuse_invalid_spec(spec: &Spec) -> Result<(), Refusal> {
    let wrong = spec.validate().into_iter().map(|error| error.under("/spec"));
    refuse(wrong.collect(), Refusal::Invalid)
}

/// Refuses what no topology may get any more. What this one has already may stay.
pub fn refuse_new_faults(spec: &Spec, now: &Spec) -> Result<(), Refusal> {
    let wrong = spec.new_faults(Some(now)).into_iter().map(|error| error.under("/spec"));
    refuse(wrong.collect(), Refusal::Invalid)
}

/// Something wrong with a node that the topology's spec lists; the pointer leads there.
pub fn about(node: &Address, spec: &Spec, detail: impl std::fmt::Display) -> FieldError {
    FieldError::new(field_of(node, spec), format!("{node} {detail}"))
}

/// Where a spec lists a node.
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
            true => "a Sentinel of this topology, and no data node",
            false => "no member of this topology",
        };
        FieldError::new(field, format!("{node} is {what}; its members stand in `layout`"))
    })
}
