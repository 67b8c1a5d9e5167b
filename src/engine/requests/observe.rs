//! The look at a topology's nodes that a request is answered from.

use std::collections::BTreeSet;

use super::credential_check::{Misdirected, NamedNodes};
use super::error::RequestError;
use super::past::Past;
use crate::domain::model::access::Covered;
use crate::domain::model::node::{Address, NodeKind};
use crate::domain::model::plan_kind::Rotation;
use crate::domain::model::spec::{Mode, Spec};
use crate::domain::model::topology::Topology;
use crate::domain::observed::ledger::foreign_nodes;
use crate::domain::observed::moved_names::keep_others_members_silent;
use crate::domain::observed::nodes::shared_files;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::replicas::foreign_copies;
use crate::domain::operations::Intent;
use crate::domain::operations::operation::{StartsFrom, field_of};
use crate::domain::preview::lockouts::depends_on_present_clients;
use crate::engine::look::{Look, asked_users, check_bus_ports, silence_second_addresses};
use crate::engine::shared::Engine;

/// If all members have moved, Reeve remembers some of the new addresses, and the nodes there name the rest.
const FURTHER_LOOKS: usize = 2;

/// The nodes that an intent brings in.
#[derive(Debug, Default)]
pub struct Newcomers {
    pub all: NamedNodes,
    pub sentinels: BTreeSet<Address>,
}

/// What was seen for a request, and which nodes were looked at without the login that they should have.
pub struct RequestObservation {
    pub seen: Observation,
    pub misdirected: Misdirected,
}

impl RequestObservation {
    /// The observation, or a refusal if a credential had to be withheld from a node.
    pub fn permitted(self) -> Result<Observation, RequestError> {
        self.misdirected.refuse()?;
        Ok(self.seen)
    }
}

impl Newcomers {
    #[must_use]
    pub fn of(intent: &Intent, now: &Topology) -> Self {
        let new = intent.newcomers(now);
        let sentinels = new.iter().filter(|new| new.kind == NodeKind::Sentinel);
        let sentinels = sentinels.map(|new| new.address.clone()).collect();
        Self { all: new.into_iter().map(|new| (new.address, new.field)).collect(), sentinels }
    }
}

impl Engine {
    /// Looks at the nodes that an intent is about. If the members name further nodes that it needs, further looks
    /// include those.
    pub(super) async fn look_for(
        &self,
        intent: &Intent,
        now: &Topology,
        spec: &Spec,
        past: &Past,
        limits: Option<&Covered>,
    ) -> Result<RequestObservation, RequestError> {
        let (older, rotation) = (past.older.as_ref(), past.rotation.as_ref());
        let look = |strangers: &BTreeSet<Address>| {
            let mut new = Newcomers::of(intent, now);
            new.all.extend(past.leavers.keys().map(|node| (node.clone(), String::new())));
            new.all.extend(strangers.iter().map(|node| (node.clone(), "/intent".to_owned())));
            self.observe(now, spec, older, new, rotation, Some(intent))
        };
        let mut strangers = BTreeSet::new();
        let mut looked = look(&strangers).await?;
        for _ in 0..FURTHER_LOOKS {
            let more = intent.strangers(now, &looked.seen);
            if more.is_empty() {
                break;
            }
            let named: Vec<_> = more.iter().map(|n| (n.clone(), "/intent".to_owned())).collect();
            let permitted = async {
                self.refuse_nodes_beyond(limits, &named.iter().cloned().collect()).await?;
                self.refuse_taken(&named, Some(&now.name), limits).await
            };
            match permitted.await {
                // An emergency may have nothing to do with those nodes.
                Err(RequestError::Refused(_)) if intent.starts_from() == StartsFrom::Emergency => {
                    break;
                }
                other => other?,
            }
            strangers.extend(more);
            looked = look(&strangers).await?;
        }
        Ok(looked)
    }

    /// Looks at the nodes of the topology and of its `other` version, at newcomers (including bus
    /// ports), and at marked nodes. `spec` determines the logins and which settings are read. For a
    /// `rotation`, also finds the clients that need the old login.
    pub(super) async fn observe(
        &self,
        now: &Topology,
        spec: &Spec,
        other: Option<&Topology>,
        newcomers: Newcomers,
        rotation: Option<&Rotation>,
        intent: Option<&Intent>,
    ) -> Result<RequestObservation, RequestError> {
        let specs = || other.into_iter().chain([now]).map(|topology| &topology.spec);
        let sentinels = || specs().flat_map(Spec::sentinels).map(|node| &node.address);
        let mut logins = self.logins(spec).await?;
        // A revert uses the older version's ACL users.
        let wanted = other.map_or(spec, |other| &other.spec);
        logins.users = self.acl_users(wanted.users()).await?;
        let mut logins = logins.with_sentinels(sentinels().chain(&newcomers.sentinels));
        let marks = self.store.marks(now.id).await?;
        let members = specs().flat_map(Spec::nodes).map(|node| &node.address).chain(sentinels());
        let marked = marks.iter().map(|mark| &mark.node);
        let joins_cluster = !newcomers.all.is_empty() && now.spec.mode() == Mode::Cluster;
        let others = new_to_credentials(&now.spec, spec, other, &newcomers);
        let misdirected = self.check_logins(&mut logins, &others).await?;
        let also = newcomers.all.keys().chain(members).chain(marked).cloned().collect();
        // The previous observation supplies the identity of silent nodes.
        let before = self.store.observation(now.id, None).await?.map(|(_, seen)| seen);
        let mut look = Look { before: before.as_ref(), ..Look::at_spec(spec, &also, &logins) };
        (look.options.rights, look.options.passwords) = (true, true);
        look.options.users_in_use = intent.is_some_and(depends_on_present_clients);
        if let Some(rotation) = rotation {
            look.options.old_login = Box::pin(self.old_login(rotation.old.as_deref())).await?;
        }
        // A Sentinel has one password for all that it watches.
        let own_name = look.options.master.take_if(|_| rotation.is_some_and(|r| r.of_sentinels));
        look.options.users = asked_users(wanted, &marks, true);
        // Drills need to know whether a node lets itself be frozen.
        look.options.settings.insert("enable-debug-command".to_owned());
        look.options.settings.extend(shared_files::SETTINGS.map(str::to_owned));
        let mut seen = look.take(self).await;
        if let Some(before) = &before {
            keep_others_members_silent(before, &mut seen);
            foreign_nodes::mask(now.spec.mode(), before, &mut seen, self.clock.now());
        }
        if let Some(name) = own_name {
            sentinels().for_each(|node| note_peers(&mut seen, node, &name));
        }
        if joins_cluster {
            check_bus_ports(&*self.fleet, &mut seen).await;
        }
        // Other addresses may be new names that the request gives to members.
        let was_removed = |node: &Address| {
            marks.iter().any(|mark| mark.node == *node && mark.what.identity().is_some())
                && !newcomers.all.contains_key(node)
        };
        silence_second_addresses(
            &now.spec,
            was_removed,
            before.as_ref(),
            &mut seen,
            self.clock.now(),
        );
        seen.marks = marks;
        seen.rewrite_clearances = self.store.rewrite_clearances(now.id).await?;
        if let Some(before) = &before {
            foreign_copies::note(&now.layout, before, &mut seen);
        }
        Ok(RequestObservation { seen, misdirected })
    }
}

/// Drops the other deployments that a Sentinel monitors, keeping only the peers it logs in to.
/// Plans compare this look with later ones, which show only the topology's own deployment.
fn note_peers(seen: &mut Observation, sentinel: &Address, own_name: &str) {
    let Some(report) = seen.report_mut(sentinel) else { return };
    let (Some(view), Some(passwords)) = (&mut report.sentinel, &mut report.passwords) else {
        return;
    };
    for (name, watch) in &view.watches {
        let peers = watch.sentinels.values().filter_map(|peer| peer.address.clone());
        passwords.peers.insert(name.clone(), peers.collect());
    }
    view.watches.retain(|name, _| name == own_name);
}

/// The nodes that did not have the credentials of `spec` so far, each with the field that names it.
fn new_to_credentials(
    now: &Spec,
    spec: &Spec,
    other: Option<&Topology>,
    newcomers: &Newcomers,
) -> NamedNodes {
    let of_older = other.into_iter().flat_map(|other| addresses(&other.spec));
    let mut named: NamedNodes = of_older.map(|node| (node.clone(), "/intent".to_owned())).collect();
    named.extend(named_by(spec));
    named.extend(newcomers.all.clone());
    let same_users = |other: &Spec| other.users() == now.users();
    if now.credentials() == spec.credentials()
        && same_users(spec)
        && other.is_none_or(|other| same_users(&other.spec))
    {
        addresses(now).for_each(|known| _ = named.remove(known));
    }
    named
}

fn addresses(spec: &Spec) -> impl Iterator<Item = &Address> {
    spec.nodes().iter().chain(spec.sentinels()).map(|node| &node.address)
}

/// The nodes that an older version has and the current one lacks.
pub(super) fn only_in(older: &Spec, now: &Spec) -> NamedNodes {
    let current: BTreeSet<&Address> = addresses(now).collect();
    let gone = addresses(older).filter(|node| !current.contains(node));
    gone.map(|node| (node.clone(), "/intent/version".to_owned())).collect()
}

/// All nodes of a spec, each with the place where it is listed.
pub fn named_by(spec: &Spec) -> NamedNodes {
    addresses(spec).map(|node| (node.clone(), field_of(node, spec))).collect()
}
