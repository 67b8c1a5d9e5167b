//! Looks once at all nodes of a topology, concurrently, so that a hanging node does not delay the
//! others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use futures::future::join_all;

use crate::domain::Timestamp;
use crate::domain::files;
use crate::domain::model::fault::Fault;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::model::spec::Spec;
use crate::domain::observed::aliases::{normalize_addresses, second_addresses};
use crate::domain::observed::failovers::look::Probe;
use crate::domain::observed::marks::Mark;
use crate::domain::observed::moved_names::LEADS_ELSEWHERE;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::sighting::{Sighting, Silence};
use crate::domain::planner::read_settings::settings_to_read;
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::fleet::{AskedUsers, Fleet, FleetError, LookOptions};

/// Which nodes are looked at, and how.
pub struct Look<'a> {
    pub nodes: BTreeSet<&'a Address>,
    pub options: LookOptions,
    pub logins: &'a Logins,
    /// Whether the addresses that peers report for a node are normalized to the one looked at.
    pub normalizes_addresses: bool,
    /// The previous observation, from which a still silent node keeps its `since` time.
    pub before: Option<&'a Observation>,
    /// Set if commands will be based on this look. A node then counts as seen only once it is
    /// fenced, so that no earlier command can still run and invalidate the look.
    pub fenced: Option<(LeaseToken, &'a FencedNodes)>,
}

/// What was seen, and when each node was asked and had answered.
pub struct TimedObservation {
    pub seen: Observation,
    pub probes: BTreeMap<Address, Probe>,
}

/// The nodes on which no earlier command can still run, whether sent by this process or under an
/// earlier lease.
#[derive(Debug, Default)]
pub struct FencedNodes(Mutex<BTreeSet<Address>>);

impl<'a> Look<'a> {
    /// A look at the nodes that a spec names and at those of `also`, with their functions.
    #[must_use]
    pub fn at_spec(spec: &'a Spec, also: &'a BTreeSet<Address>, logins: &'a Logins) -> Self {
        let options = LookOptions { client_writes: true, ..look_options(Some(spec), true) };
        let nodes = nodes_of(spec, also);
        Self { nodes, options, logins, normalizes_addresses: true, before: None, fenced: None }
    }

    /// A look at nodes without a known spec. The addresses they report for each other are kept.
    #[must_use]
    pub fn at_nodes(nodes: &'a BTreeSet<Address>, logins: &'a Logins) -> Self {
        let (nodes, options) = (nodes.iter().collect(), look_options(None, false));
        Self { nodes, options, logins, normalizes_addresses: false, before: None, fenced: None }
    }

    /// Queries all nodes. The caller has to add the marks.
    pub async fn take(&self, engine: &Engine) -> Observation {
        let fleet = &*engine.fleet;
        let looks = self.nodes.iter().map(|node| async move { self.at(fleet, node).await });
        let nodes = join_all(looks).await.into_iter().zip(&self.nodes).map(|(looked, node)| {
            let sighting = match looked {
                Ok(report) => Sighting::Seen(Box::new(report)),
                Err(error) => silent(
                    error,
                    self.before.map(|before| before.sighting(node)),
                    engine.clock.now(),
                ),
            };
            ((*node).clone(), sighting)
        });
        let mut seen = Observation { nodes: nodes.collect(), ..Observation::default() };
        if let Some(before) = self.before {
            seen.ledger.clone_from(&before.ledger);
        }
        if self.normalizes_addresses {
            normalize_addresses(&mut seen);
        }
        seen
    }

    async fn at(&self, fleet: &dyn Fleet, node: &Address) -> Result<Report, FleetError> {
        let mut target = self.logins.target(node);
        if let Some((lease, fenced)) = self.fenced {
            target.fence = Some(lease);
            if !fenced.contains(node) {
                fleet.fence(&target).await?;
                fenced.insert(node.clone());
            }
        }
        fleet.look(&target, &self.options).await
    }
}

impl TimedObservation {
    /// All nodes were asked at the same moment.
    #[must_use]
    pub fn asked_at(asked: Timestamp, now: Timestamp, seen: Observation) -> Self {
        let probe = |node| {
            let ended = seen.report(node).map_or(now, |report| report.observed_at);
            Probe { asked, ended, late: false }
        };
        let probes = seen.nodes.keys().map(|node| (node.clone(), probe(node))).collect();
        Self { seen, probes }
    }

    pub fn retain(&mut self, keep: impl Fn(&Address) -> bool) {
        self.seen.nodes.retain(|node, _| keep(node));
        self.probes.retain(|node, _| keep(node));
    }
}

impl FencedNodes {
    fn contains(&self, node: &Address) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).contains(node)
    }

    fn insert(&self, node: Address) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(node);
    }

    /// After a command whose outcome is not known: it may still run, so the node has to be fenced
    /// again.
    pub fn remove(&self, node: &Address) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).remove(node);
    }
}

/// Probes the cluster bus port of every node that answered. If Reeve's connections are forwarded, a
/// failure is inconclusive, since other nodes may still reach the port.
pub async fn check_bus_ports(fleet: &dyn Fleet, seen: &mut Observation) {
    let answering: Vec<Address> =
        seen.nodes.keys().filter(|node| seen.report(node).is_some()).cloned().collect();
    let probes = answering.iter().filter_map(|node| {
        let port = seen.view(node).and_then(|view| view.me()?.bus_port);
        let port = port.or(node.default_bus_port())?;
        Some(async move { (node, fleet.probe_port(node, port).await.is_ok()) })
    });
    let reachable: BTreeMap<&Address, bool> = join_all(probes).await.into_iter().collect();
    for (node, sighting) in &mut seen.nodes {
        if let Sighting::Seen(report) = sighting {
            let forwarded = report.contact.as_ref().is_some_and(|contact| contact.forwarded);
            report.bus_reachable = reachable.get(node).copied().filter(|open| *open || !forwarded);
        }
    }
}

/// The nodes that a spec names, and those of `also`.
#[must_use]
pub fn nodes_of<'a>(spec: &'a Spec, also: &'a BTreeSet<Address>) -> BTreeSet<&'a Address> {
    let named = spec.nodes().iter().chain(spec.sentinels()).map(|node| &node.address);
    named.chain(also).collect()
}

/// What a look at a topology reads beside the usual.
#[must_use]
pub fn look_options(spec: Option<&Spec>, libraries: bool) -> LookOptions {
    let mut settings = settings_to_read(spec);
    settings.extend(files::SETTINGS.map(str::to_owned));
    let master = match spec {
        Some(Spec::Sentinel(spec)) => Some(spec.master_name.clone()),
        Some(Spec::Cluster(_) | Spec::Replication(_)) | None => None,
    };
    let passwords = spec.is_some_and(|spec| spec.credentials().former.is_some());
    LookOptions { settings, master, libraries, passwords, ..LookOptions::default() }
}

/// What to query about ACL users; `None` if the spec has none and Reeve created none on any node.
#[must_use]
pub fn asked_users(spec: &Spec, marks: &[Mark], anew: bool) -> Option<AskedUsers> {
    let given: BTreeSet<String> =
        marks.iter().filter_map(|mark| mark.what.user()).map(str::to_owned).collect();
    (!given.is_empty() || !spec.users().is_empty()).then_some(AskedUsers { given, anew })
}

/// Counts [`second_addresses`] as silent, since the node that they stood for does not answer there.
pub fn silence_second_addresses(
    spec: &Spec,
    counts: impl Fn(&Address) -> bool,
    before: Option<&Observation>,
    seen: &mut Observation,
    now: Timestamp,
) {
    for (node, member) in second_addresses(spec, counts, before, seen) {
        silence_alias(node, &member.to_string(), before, seen, now);
    }
}

/// Counts a node as silent because its address leads to `other`, so that no plan sends commands there.
pub fn silence_alias(
    node: Address,
    other: &str,
    before: Option<&Observation>,
    seen: &mut Observation,
    now: Timestamp,
) {
    let message = format!("{LEADS_ELSEWHERE} {other} now");
    let error = FleetError::Unreachable { node: node.clone(), message, timed_out: false };
    let sighting = silent(error, before.map(|before| before.sighting(&node)), now);
    seen.nodes.insert(node, sighting);
}

/// The sighting of a node that did not answer. A node that was already silent keeps its `since`.
#[must_use]
pub fn silent(error: FleetError, before: Option<&Sighting>, now: Timestamp) -> Sighting {
    let timed_out = matches!(&error, FleetError::Unreachable { timed_out: true, .. });
    let before = before.unwrap_or(&Sighting::Unknown);
    Sighting::Silent(Silence::after(before, Fault::from(error), timed_out, now))
}
