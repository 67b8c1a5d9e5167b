//! The directory served to clients: each deployment's primary and replicas.
//!
//! Like Sentinel, Reeve keeps naming an unreachable primary until another node is promoted: clients
//! may reach a node that Reeve cannot. If several nodes claim to be primary, it names none.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use sha2::{Digest, Sha256};

use super::viewers::Viewer;
use crate::domain::files::haproxy_fingerprint;
use crate::domain::model::hex::hex;
use crate::domain::model::id::{InstanceId, TopologyId};
use crate::domain::model::node::{Address, Labels};
use crate::domain::observed::DataCopy;
use crate::domain::observed::for_clients::{
    is_offered_to_readers, is_orphaned, is_reeve_cut_off, stays_named,
};
use crate::domain::observed::marks::{MarkKind, TookOverMark, copy_of};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::primary::Primary;
use crate::domain::observed::report::Report;
use crate::domain::observed::role::Role;
use crate::domain::observed::shard_state::{ReplicaState, ReplicaStatus, ShardState};
use crate::engine::logins::Logins;
use crate::store::topologies::StoredTopology;

/// How long a node must be unusable before it is reported as down. Shorter outages are not
/// reported.
pub const DOWN_AFTER: Duration = Duration::from_secs(3);

/// How long the result of a direct role check on a primary stays valid.
const VOUCHED_FOR: Duration = Duration::from_secs(4);

/// One primary with its replicas.
#[derive(Debug, Clone)]
pub struct Deployment {
    pub topology: TopologyId,
    /// The topology's name and labels, which token scopes are matched against.
    pub name: String,
    pub labels: Labels,
    /// The name that clients ask for.
    pub master_name: String,
    /// The topology of which it is kept a copy.
    copy_of: Option<String>,
    /// The topology from which it has taken over in a cut-over.
    took_over_from: Option<TookOverMark>,
    /// `None` if the primary is unknown or contested.
    pub primary: Option<Server>,
    pub replicas: Vec<Replica>,
    /// The highest config epoch among the deployment's Sentinels; 0 if it has none.
    pub epoch: u64,
    /// What an HAProxy with a current file sends along.
    pub haproxy_fingerprint: String,
    /// The primary last reported to clients, and when it was last seen as primary.
    pub last: Option<(Address, Instant)>,
    /// How to query the members directly; `None` if that is not known.
    pub logins: Option<Arc<Logins>>,
    /// Whether no keeper has looked for long, as when PostgreSQL answers reads and fails writes,
    /// or since the database was restored.
    pub is_outdated: bool,
    /// What the primary held at the keeper's last look.
    held: Option<DataCopy>,
    /// When the primary was last queried directly, and whether it confirmed its role. Shared with
    /// earlier snapshots that name the same primary.
    answer: Arc<Mutex<Option<(Instant, bool)>>>,
}

/// A node as clients reach it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    /// Where Reeve reaches it.
    pub node: Address,
    pub address: Address,
    pub run_id: String,
    /// Since when it has been unusable.
    pub out_since: Option<Instant>,
    pub is_down: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Replica {
    pub server: Server,
    pub is_linked: bool,
    pub priority: u32,
    pub offset: u64,
}

/// Another Reeve instance with a discovery port.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sibling {
    /// 40 hex digits, like a Sentinel id.
    pub id: String,
    pub address: Address,
}

/// Derives a Sentinel-style id from an instance id.
#[must_use]
pub fn sentinel_id(instance: InstanceId) -> String {
    hex(&Sha256::digest(instance.0.as_bytes())[..20])
}

impl Deployment {
    /// Builds a topology's entry; `None` if clients do not ask for its primary, as in a cluster.
    /// `before` is its previous entry.
    #[must_use]
    pub fn of(
        stored: &StoredTopology,
        seen: &Observation,
        before: Option<&Self>,
        now: Instant,
    ) -> Option<Self> {
        let layout = stored.standing(seen);
        layout.single_shard()?;
        let spec = &stored.wanted.spec;
        let state = ShardState::all(&layout, seen).into_iter().next()?;
        let servers = Servers { seen, by_tls: spec.tls().is_some(), before, now };
        let replicas = state.status().replicas;
        let last = before.and_then(|before| before.last.clone());
        let (primary, last) = match state.primary_for_clients(seen) {
            Some(node) => {
                let server = servers.server(node, true);
                let last = Some((server.address.clone(), now));
                (Some(server), last)
            }
            None if matches!(state.primary, Primary::Contested(_)) => (None, last),
            None => {
                let led_lately = last.as_ref().is_some_and(|(_, at)| now - *at < DOWN_AFTER);
                let led = match before {
                    Some(before) => before.primary.as_ref().map(|server| &server.node),
                    // On startup, use the last known primary: clients given none would wait for a
                    // message.
                    None => state.led_last(),
                };
                let led = led.filter(|node| stays_named(node, led_lately, &state, seen));
                // A primary that was down already does not recover because its replicas fall silent too.
                let was_down = |node| servers.before(node).is_some_and(|server| server.is_down);
                let primary =
                    led.map(|node| servers.server(node, is_reeve_cut_off(seen) && !was_down(node)));
                let told = || Some((primary.as_ref()?.address.clone(), now));
                let last = last.or_else(told);
                (primary, last)
            }
        };
        let is_primary = |node: &Address| primary.as_ref().is_some_and(|led| led.node == *node);
        let replicas = replicas.into_iter().filter(|ReplicaStatus { address, .. }| {
            !is_primary(address) && is_offered_to_readers(address, &stored.leavers, seen)
        });
        let replicas = replicas.map(|replica| {
            let report = seen.report(&replica.address);
            Replica {
                server: servers.replica(&replica, &state),
                is_linked: replica.state == ReplicaState::Online,
                priority: report.and_then(|r| r.replication.priority).unwrap_or(100),
                offset: report.map_or(0, |r| r.replication.offset),
            }
        });
        let master_name = spec.master_name().unwrap_or(&stored.wanted.name);
        let watches = layout.sentinels().iter().filter_map(|node| seen.watch(node, master_name));
        let unchanged = before.filter(|b| b.primary.as_ref().is_some_and(|p| is_primary(&p.node)));
        Some(Self {
            topology: stored.wanted.id,
            name: stored.wanted.name.clone(),
            labels: stored.labels.clone(),
            master_name: master_name.to_owned(),
            copy_of: copy_of(&seen.marks)
                .map_or(spec.source(), |copy| Some(&copy.source))
                .and_then(|source| source.topology.clone()),
            took_over_from: seen.marks.iter().find_map(|mark| {
                if let MarkKind::TookOver(from) = &mark.what { Some(from.clone()) } else { None }
            }),
            replicas: replicas.collect(),
            epoch: watches.map(|watch| watch.epoch).max().unwrap_or(0),
            haproxy_fingerprint: haproxy_fingerprint(&stored.wanted),
            held: primary.as_ref().and_then(|led| seen.copy_at(&led.node)),
            primary,
            last,
            logins: None,
            is_outdated: false,
            answer: unchanged.map(|before| before.answer.clone()).unwrap_or_default(),
        })
    }

    /// A copy may have the master name of its source, and gets it in the cut-over.
    fn leaves_name_to(&self, other: &Self) -> bool {
        let is_copy_of = |one: &Self, source: &Self| one.copy_of.as_ref() == Some(&source.name);
        let took_over_at = |one: &Self, source: &Self| {
            one.took_over_from
                .as_ref()
                .filter(|from| from.topology == source.name)
                .map(|from| from.asked_at)
        };
        is_copy_of(self, other)
            || (took_over_at(other, self) > took_over_at(self, other) && !is_copy_of(other, self))
    }

    /// Whether a node is unusable but not yet reported as down.
    #[must_use]
    pub fn has_node_going_down(&self) -> bool {
        let replicas = self.replicas.iter().map(|replica| &replica.server);
        let mut servers = self.primary.iter().chain(replicas);
        servers.any(|server| server.out_since.is_some() && !server.is_down)
    }

    /// Whether a new report of the primary shows that it still has that role.
    #[must_use]
    pub fn is_confirmed_by(&self, report: &Report) -> bool {
        let was_retired = self.held.as_ref().is_some_and(|held| held.was_retired(report));
        report.role == Role::Primary && !report.loading && !was_retired
    }

    /// Whether a replica's new report shows that it was promoted. One that has merely restarted as a primary was not.
    #[must_use]
    pub fn is_taken_over_by(&self, replica: &Server, report: &Report) -> bool {
        let has_copied = report.statistics.may_have_been_replica
            && self.held.as_ref().is_some_and(|held| held.is_related_to(report));
        report.serves()
            && !report.loading
            && report.replication.before.is_some()
            && (report.run_id == replica.run_id || has_copied)
    }

    /// This deployment after one of its replicas has taken over.
    #[must_use]
    pub fn taken_over_by(&self, successor: &Server, report: &Report, now: Instant) -> Self {
        let mut replicas = self.replicas.clone();
        replicas.retain(|replica| replica.server.node != successor.node);
        replicas.extend(self.primary.clone().map(|former| Replica {
            server: Server { out_since: Some(now), is_down: true, ..former },
            is_linked: false,
            priority: 100,
            offset: 0,
        }));
        Self {
            primary: Some(Server {
                run_id: report.run_id.clone(),
                out_since: None,
                is_down: false,
                ..successor.clone()
            }),
            replicas,
            last: Some((successor.address.clone(), now)),
            held: Some(DataCopy::of(report)),
            answer: Arc::new(Mutex::new(Some((now, true)))),
            ..self.clone()
        }
    }

    /// Records whether the primary confirmed its role when queried directly.
    pub fn note_answer(&self, as_primary: bool) {
        *self.answer.lock().unwrap_or_else(PoisonError::into_inner) =
            Some((Instant::now(), as_primary));
    }

    /// Whether the primary confirmed its role; `None` if it was not queried recently.
    fn vouches_for_itself(&self) -> Option<bool> {
        let (at, as_primary) = (*self.answer.lock().unwrap_or_else(PoisonError::into_inner))?;
        (at.elapsed() < VOUCHED_FOR).then_some(as_primary)
    }
}

/// The context for building a `Server`.
struct Servers<'a> {
    seen: &'a Observation,
    by_tls: bool,
    before: Option<&'a Deployment>,
    now: Instant,
}

impl Servers<'_> {
    /// An orphaned replica that was not seen to be fit before may have much older data.
    fn replica(&self, status: &ReplicaStatus, state: &ShardState) -> Server {
        let node = &status.address;
        let was_fit = self.before(node).is_some_and(|server| !server.is_down);
        let goes_on = was_fit && is_orphaned(status, state, self.seen);
        self.server(node, status.state == ReplicaState::Online || goes_on)
    }

    fn before(&self, node: &Address) -> Option<&Server> {
        let before = self.before?;
        let replicas = before.replicas.iter().map(|replica| &replica.server);
        before.primary.iter().chain(replicas).find(|server| server.node == *node)
    }

    fn server(&self, node: &Address, is_of_use: bool) -> Server {
        let before = self.before(node);
        let out_since = (!is_of_use).then(|| match before {
            Some(server) => server.out_since.unwrap_or(self.now),
            // It was never reported as usable, so it is down at once.
            None => self.now.checked_sub(DOWN_AFTER).unwrap_or(self.now),
        });
        let is_down = out_since.is_some_and(|since| self.now - since >= DOWN_AFTER);
        match (self.seen.report(node), before) {
            // Only the node itself reports its client address, so keep the previous one.
            (None, Some(before)) => Server { out_since, is_down, ..before.clone() },
            (report, _) => Server {
                node: node.clone(),
                address: self.seen.client_address(node, self.by_tls),
                run_id: report.map(|report| report.run_id.clone()).unwrap_or_default(),
                out_since,
                is_down,
            },
        }
    }
}

/// All deployments, by the names that clients ask for.
#[derive(Debug, Default)]
pub struct Directory {
    by_master_name: BTreeMap<String, Vec<Arc<Deployment>>>,
    by_topology_name: BTreeMap<String, Arc<Deployment>>,
    pub siblings: Vec<Sibling>,
    /// `false` for the empty directory that stands in until the database has been read.
    is_loaded: bool,
}

impl Directory {
    #[must_use]
    pub fn new(deployments: impl Iterator<Item = Arc<Deployment>>, siblings: Vec<Sibling>) -> Self {
        let mut by_master_name: BTreeMap<String, Vec<_>> = BTreeMap::new();
        let mut by_topology_name = BTreeMap::new();
        for deployment in deployments {
            by_topology_name.insert(deployment.name.clone(), deployment.clone());
            by_master_name.entry(deployment.master_name.clone()).or_default().push(deployment);
        }
        for named in by_master_name.values_mut().filter(|named| named.len() > 1) {
            let all = named.clone();
            named.retain(|one| !all.iter().any(|other| one.leaves_name_to(other)));
        }
        Self { by_master_name, by_topology_name, siblings, is_loaded: true }
    }

    /// The deployments that have got their master name in a cut-over since `before`, each with the one that had it.
    pub fn handed_over<'a>(
        &'a self,
        before: &'a Self,
    ) -> impl Iterator<Item = (&'a Deployment, &'a Deployment)> {
        self.by_master_name.values().flatten().filter_map(|now| {
            let (source, named) =
                (now.took_over_from.as_ref()?, before.by_master_name.get(&now.master_name)?);
            Some((&**named.iter().find(|had| had.name == source.topology)?, &**now))
        })
    }

    pub fn deployments(&self) -> impl Iterator<Item = &Arc<Deployment>> {
        self.by_topology_name.values()
    }
}

/// The directory as one client sees it.
#[derive(Debug, Clone, Copy)]
pub struct View<'a> {
    pub directory: &'a Directory,
    pub viewer: &'a Viewer,
    /// Whether PostgreSQL was read recently. If not, the directory may be stale, and a primary is
    /// named only while it confirms its role directly.
    pub is_current: bool,
}

/// The result of looking up a master name.
#[derive(Debug)]
pub enum Found<'a> {
    One(&'a Deployment, &'a Server),
    Nobody,
    /// The name is ambiguous among the topologies that the client may see.
    Several(BTreeSet<TopologyId>),
}

impl<'a> View<'a> {
    #[must_use]
    pub fn find(&self, master_name: &str) -> Found<'a> {
        let named = self.directory.by_master_name.get(master_name);
        self.one_of(named.map(Vec::as_slice).unwrap_or_default())
    }

    /// The deployment of the topology with this name, if the client may see it.
    #[must_use]
    pub fn topology(&self, name: &str) -> Option<&'a Deployment> {
        let deployment = self.directory.by_topology_name.get(name)?;
        self.viewer.sees(name, &deployment.labels).then_some(&**deployment)
    }

    /// Whether a topology that [`Self::topology`] does not find is known to be deleted, or no longer the client's.
    /// A client without a token may merely have asked an instance that does not have the topology open.
    #[must_use]
    pub fn is_sure_of_absence(&self, name: &str) -> bool {
        let may_know =
            matches!(self.viewer, Viewer::Token(_)) || self.viewer.sees(name, &Labels::new());
        may_know && self.is_current && self.directory.is_loaded
    }

    /// Whether what the directory says of a deployment's primary is recent, or confirmed by that node.
    #[must_use]
    pub fn is_sure_of(&self, deployment: &Deployment) -> bool {
        (self.is_current && !deployment.is_outdated)
            || deployment.vouches_for_itself().unwrap_or(self.is_current)
    }

    /// All deployments that the client can resolve, with their primaries.
    pub fn all(self) -> impl Iterator<Item = (&'a Deployment, &'a Server)> {
        self.directory.by_master_name.values().filter_map(move |named| match self.one_of(named) {
            Found::One(deployment, primary) => Some((deployment, primary)),
            Found::Nobody | Found::Several(_) => None,
        })
    }

    /// The topologies whose master name is ambiguous for this client.
    #[must_use]
    pub fn ambiguous(&self) -> BTreeSet<TopologyId> {
        let all = self.directory.by_master_name.values().map(|named| self.one_of(named));
        let several = all.filter_map(|found| match found {
            Found::Several(topologies) => Some(topologies),
            Found::One(..) | Found::Nobody => None,
        });
        several.flatten().collect()
    }

    /// Whether this name resolves to this topology for the client, with or without a primary.
    #[must_use]
    pub fn resolves_to(&self, master_name: &str, topology: TopologyId) -> bool {
        let named = self.directory.by_master_name.get(master_name).into_iter().flatten();
        let mut visible = named.filter(|one| self.viewer.sees(&one.name, &one.labels));
        visible.next().is_some_and(|one| one.topology == topology) && visible.next().is_none()
    }

    fn one_of(&self, named: &'a [Arc<Deployment>]) -> Found<'a> {
        let mut visible = named.iter().filter(|one| self.viewer.sees(&one.name, &one.labels));
        match (visible.next(), visible.next()) {
            (None, _) => Found::Nobody,
            (Some(one), None) => {
                let primary = one.primary.as_ref().filter(|_| self.is_sure_of(one));
                primary.map_or(Found::Nobody, |primary| Found::One(one, primary))
            }
            (Some(first), Some(second)) => {
                let all = [first, second].into_iter().chain(visible);
                Found::Several(all.map(|deployment| deployment.topology).collect())
            }
        }
    }
}
