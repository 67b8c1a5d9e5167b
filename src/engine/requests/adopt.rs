//! Adopts a running deployment as a topology. Reeve only looks at its nodes and changes nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::StreamExt;
use futures::future::join_all;
use tokio::time::{Instant, timeout_at};

use super::credential_check::NamedNodes;
use super::error::RequestError;
use super::limits::called;
use super::nodes::of_node;
use crate::clock;
use crate::domain::diagnosis::checklist::CheckItem;
use crate::domain::execution::node_requests::{ConnectionPurpose, NodeAnswer, NodeRequest};
use crate::domain::gate::NodeCommand;
use crate::domain::model::access::Covered;
use crate::domain::model::credential_pairs::pairs_of_adoption;
use crate::domain::model::fault::TLS_FAILED;
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::{Address, Labels, NodeKind};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::{CredentialNames, TlsSpec};
use crate::domain::model::topology::Topology;
use crate::domain::model::warning::Warning;
use crate::domain::observed::aliases::call_unreachable_by_another;
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::sentinels::sentinel_messages::{self, HELLO};
use crate::domain::observed::sighting::Sighting;
use crate::domain::operations::adopt;
use crate::engine::logins::{LoginError, Logins};
use crate::engine::look::Look;
use crate::engine::shared::Engine;
use crate::fleet::Recipient;
use crate::store::StoreError;
use crate::store::nodes::NewNode;
use crate::store::topology_creation::NewAdoption;

/// Sentinels announce themselves each two seconds.
const ANNOUNCE_WITHIN: Duration = Duration::from_secs(3);

/// A running deployment to adopt.
#[derive(Debug, Clone, PartialEq)]
pub struct AdoptRequest {
    pub name: String,
    pub labels: Labels,
    pub seeds: Vec<Address>,
    pub credentials: CredentialNames,
    pub tls: Option<TlsSpec>,
    pub zones: BTreeMap<Address, String>,
    /// Whether the caller is no admin, so that naming a seed does not entitle it to credentials.
    pub is_below_admin: bool,
    /// What the caller is limited to.
    pub limits: Option<Covered>,
}

/// The topology that adopting a deployment would create.
#[derive(Debug)]
struct AdoptionDraft {
    wanted: Topology,
    /// What was seen of its nodes.
    seen: Observation,
    /// The first seed that answered.
    seed: Address,
    warnings: Vec<Warning>,
}

#[derive(Debug)]
pub struct AdoptionPreview {
    pub wanted: Topology,
    pub warnings: Vec<Warning>,
    pub checklist: Vec<CheckItem>,
}

impl Engine {
    /// Stores the deployment behind the seeds as a topology, unchanged. Returns any warnings.
    pub async fn adopt(
        &self,
        request: &AdoptRequest,
        actor: &str,
    ) -> Result<Vec<Warning>, RequestError> {
        let AdoptionDraft { wanted, seen, seed, warnings } = self.draft_adoption(request).await?;
        let added = self
            .store
            .adopt_topology(&NewAdoption {
                wanted: &wanted,
                labels: &request.labels,
                nodes: &NewNode::of_spec(&wanted.spec),
                seen: &seen,
                health: &health(&seen),
                seed: &seed,
                warnings: &warnings,
                actor,
            })
            .await;
        match added {
            // Another request has taken a node since it was checked.
            Err(StoreError::Refused(Refusal::NodeTaken(errors))) => {
                let at_seeds = |e: FieldError| FieldError::new("/seeds", e.detail);
                return Err(Refusal::NodeTaken(errors.into_iter().map(at_seeds).collect()).into());
            }
            added => added?,
        }
        self.wake_keeper(wanted.id);
        Ok(warnings)
    }

    /// What [`Engine::adopt`] would store, and the checklist of its nodes. Stores nothing.
    pub async fn preview_adoption(
        &self,
        request: &AdoptRequest,
    ) -> Result<AdoptionPreview, RequestError> {
        let AdoptionDraft { wanted, warnings, .. } = self.draft_adoption(request).await?;
        let checklist = self.checklist(&wanted).await?;
        Ok(AdoptionPreview { wanted, warnings, checklist })
    }

    /// Looks at the deployment and makes a topology of it, if it may be taken over.
    async fn draft_adoption(&self, request: &AdoptRequest) -> Result<AdoptionDraft, RequestError> {
        self.refuse_name(&request.name).await?;
        let logins = self.named_logins(&request.credentials, request.tls.as_ref()).await;
        let mut logins = logins.map_err(at_credentials)?;
        if request.is_below_admin {
            let seeds = named(&request.seeds, &request.seeds);
            let pairs = pairs_of_adoption(&request.credentials, &request.seeds);
            self.refuse_new_pairs(pairs, None, &seeds, "/credentials/nodes").await?;
        }
        let mut seeds = request.seeds.clone();
        let mut seen = self.discover_nodes(&seeds, Observation::default(), &mut logins).await?;
        if let Some((seed, announced)) = self.announced(&seeds, &seen, &logins).await {
            seeds.extend(announced.iter().cloned());
            seen = self.discover_nodes(&seeds, seen, &mut logins).await?;
            if !seen.nodes.keys().any(|a| seen.report(a).is_some_and(|r| r.sentinel.is_some())) {
                return Err(unreadable_seed(seed, &seeds[seed], &announced).into());
            }
        }
        call_unreachable_by_another(&mut seen);
        let id = TopologyId(clock::new_id());
        let adoption = adopt::adopt(
            &adopt::Request {
                topology: id,
                seeds: &seeds,
                zones: &request.zones,
                credentials: &request.credentials,
            },
            &seen,
        )?;
        let spec = adoption.spec.with_tls(request.tls.clone());
        let layout = adoption.layout;
        let wanted = Topology { id, name: request.name.clone(), version: 1, spec, layout };
        self.refuse_adopted(&wanted, request).await?;
        let seen = of_topology(&wanted, &seen);
        Ok(AdoptionDraft { wanted, seen, seed: adoption.seed, warnings: adoption.warnings })
    }

    /// Looks at the seeds and, transitively, at all nodes they know.
    async fn discover_nodes(
        &self,
        seeds: &[Address],
        mut seen: Observation,
        logins: &mut Logins,
    ) -> Result<Observation, RequestError> {
        loop {
            let next = adopt::unasked(seeds, &seen)?;
            if next.is_empty() {
                return Ok(seen);
            }
            let mut misdirected = self.check_logins(logins, &named(&next, seeds)).await?;
            seen.nodes.extend(Look::at_nodes(&next, logins).take(self).await.nodes);
            // A node that rejects the data nodes' login may be a Sentinel, with another or none.
            let refuses = |a: &&Address| match seen.sighting(a) {
                // A Sentinel may also use plaintext while the data nodes use TLS. It then rejects a handshake, or
                // waits for the end of what it takes for a line.
                Sighting::Silent(s) => {
                    s.code.chars().all(|c| c.is_ascii_uppercase())
                        || s.code == TLS_FAILED
                        || (s.timed_out && logins.sentinels_are_plain)
                }
                Sighting::Seen(_) | Sighting::Unknown => false,
            };
            let refuse: BTreeSet<Address> = next.iter().filter(refuses).cloned().collect();
            logins.sentinels.extend(refuse.iter().cloned());
            let as_sentinels = self.check_logins(logins, &named(&refuse, seeds)).await?;
            let mut again = Look::at_nodes(&refuse, logins).take(self).await.nodes;
            again.retain(|_, sighting| match sighting {
                Sighting::Seen(report) => report.sentinel.is_some(),
                Sighting::Silent(_) | Sighting::Unknown => false,
            });
            logins.sentinels.retain(|node| !refuse.contains(node) || again.contains_key(node));
            misdirected.0.retain(|node, _| !again.contains_key(node));
            misdirected.0.extend(as_sentinels.0.into_iter().filter(|(a, _)| again.contains_key(a)));
            seen.nodes.extend(again);
            // An unreachable node is not a credential problem.
            misdirected.0.retain(|node, _| seen.report(node).is_some() || refuse.contains(node));
            misdirected.refuse()?;
        }
    }

    /// Finds still unknown Sentinels by their hello messages on the data nodes, and returns them
    /// with the index of the seed. A Sentinel with a duplicate id is not listed by any of its
    /// peers.
    async fn announced(
        &self,
        seeds: &[Address],
        seen: &Observation,
        logins: &Logins,
    ) -> Option<(usize, BTreeSet<Address>)> {
        let report = |a: &Address| seen.report(a).filter(|r| !r.cluster_enabled);
        let seed = seeds.iter().position(|s| report(s).is_some())?;
        let known = seen.nodes.keys().filter(|a| report(a).is_some_and(|r| r.sentinel.is_some()));
        let known = known.count();
        // Sentinels that mistake a replica for the primary subscribe only on that replica.
        let mut most: Option<(&Address, usize)> = None;
        let nodes = seeds.iter().chain(seen.nodes.keys().filter(|node| !seeds.contains(node)));
        let nodes = nodes
            .filter_map(|node| Some((node, report(node).filter(|r| r.kind == NodeKind::Data)?)));
        let nodes: Vec<(&Address, &Report)> = nodes.collect();
        let mut counts = Vec::new();
        for (node, report) in &nodes {
            counts.push(self.listeners(node, report, logins));
        }
        for ((node, _), listeners) in nodes.iter().copied().zip(join_all(counts).await) {
            let unknown = if known > 0 || most.is_some() { known } else { usize::MAX };
            let listeners = listeners.unwrap_or(unknown);
            if most.is_none_or(|(_, most)| listeners > most) {
                most = Some((node, listeners));
            }
        }
        let (node, listeners) = most?;
        if listeners <= known {
            return None;
        }
        let mut published = self.fleet.subscribe(&logins.target(node), &[HELLO]).await.ok()?;
        let (until, mut announced) = (Instant::now() + ANNOUNCE_WITHIN, BTreeSet::new());
        while announced.len() < listeners
            && let Ok(Some(message)) = timeout_at(until, published.next()).await
        {
            announced.extend(sentinel_messages::announced(&message.text));
        }
        announced.retain(|sentinel| !seen.nodes.contains_key(sentinel));
        (!announced.is_empty()).then_some((seed, announced))
    }

    /// How many Sentinels subscribe to a data node's hello channel; `None` if the query fails.
    async fn listeners(&self, node: &Address, report: &Report, logins: &Logins) -> Option<usize> {
        let (target, identity) = (logins.target(node), report.identity());
        let (purpose, within) = (ConnectionPurpose::Control, ANNOUNCE_WITHIN);
        let recipient = Recipient { target: &target, purpose, identity: &identity, within };
        let count = NodeRequest::CountListeners { channel: HELLO.to_owned() };
        match self.fleet.pipeline(&recipient, NodeCommand::reading(&[count])?).await.as_deref() {
            Ok([NodeAnswer::Number(listeners)]) => usize::try_from(*listeners).ok(),
            Ok(_) | Err(_) => None,
        }
    }

    async fn refuse_adopted(
        &self,
        wanted: &Topology,
        request: &AdoptRequest,
    ) -> Result<(), RequestError> {
        let (seeds, limits) = (&request.seeds, request.limits.as_ref());
        let addresses: Vec<Address> =
            wanted.spec.nodes().iter().map(|n| n.address.clone()).collect();
        let all = named(&addresses, seeds);
        self.refuse_nodes_beyond(limits, &all).await?;

        let taken = self.store.nodes_taken(&addresses).await?;
        let error = |(address, topology): (Address, String)| {
            let seed = seeds.iter().position(|s| *s == address);
            let pointer = seed.map_or("/seeds".to_owned(), |i| format!("/seeds/{i}"));
            let topology = called(&topology, limits);
            let detail = format!(
                "{address} belongs to {topology}: use that, or delete it first (`reeve forget`), which leaves its nodes as they are"
            );
            FieldError::new(pointer, detail)
        };
        let mut errors: Vec<FieldError> = taken.into_iter().map(error).collect();
        // Errors about the request's own seeds come first.
        errors.sort_by_key(|e| e.pointer == "/seeds");
        if !errors.is_empty() {
            return Err(Refusal::NodeTaken(errors).into());
        }
        self.refuse_nodes_of_others(limits, &addresses, &all).await
    }
}

/// These nodes, each with the field of the request that leads to it.
fn named<'a>(nodes: impl IntoIterator<Item = &'a Address>, seeds: &[Address]) -> NamedNodes {
    let field = |node: &Address| match seeds.iter().position(|seed| seed == node) {
        Some(i) => format!("/seeds/{i}"),
        None => "/seeds".to_owned(),
    };
    nodes.into_iter().map(|node| (node.clone(), field(node))).collect()
}

fn unreadable_seed(i: usize, seed: &Address, sentinels: &BTreeSet<Address>) -> Refusal {
    let names: Vec<String> = sentinels.iter().map(ToString::to_string).collect();
    let why = format!(
        "{seed} is watched by Sentinels that cannot be read here ({}): open the way to them, or name their login in credentials.sentinel",
        names.join(", ")
    );
    Refusal::Invalid(vec![FieldError::new(format!("/seeds/{i}"), why)])
}

fn at_credentials(error: LoginError) -> RequestError {
    match error {
        LoginError::Missing { field, .. } => {
            let pointer = format!("/credentials/{field}");
            Refusal::Invalid(vec![FieldError::new(pointer, error.to_string())]).into()
        }
        LoginError::NoCertificates { .. }
        | LoginError::UnfitTls { .. }
        | LoginError::NoKey
        | LoginError::Store(_) => of_node(error),
    }
}

/// What was seen of the nodes by the addresses that they have in the spec.
fn of_topology(wanted: &Topology, seen: &Observation) -> Observation {
    let nodes = wanted.spec.nodes().iter().chain(wanted.spec.sentinels()).map(|n| &n.address);
    let nodes = nodes.map(|a| (a.clone(), seen.sighting(a).clone())).collect();
    Observation { nodes, ..Observation::default() }
}

/// The initial health of each node. Silent nodes stay unknown until the keeper judges them.
fn health(seen: &Observation) -> BTreeMap<Address, Health> {
    let of = |sighting: &Sighting| match sighting {
        Sighting::Seen(_) => Health::Up,
        Sighting::Silent(_) | Sighting::Unknown => Health::Unknown,
    };
    seen.nodes.iter().map(|(address, sighting)| (address.clone(), of(sighting))).collect()
}
