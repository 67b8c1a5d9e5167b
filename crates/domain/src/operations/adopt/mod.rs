//! Adopt: a running deployment becomes a topology as it is. Nothing changes on nodes, so it need
//! not be healthy; ambiguities are reported as warnings.

mod adoption;
mod cluster;
mod membership;
mod owners;
mod replication;
mod restored_shards;
mod sentinel;
mod warnings;

use std::collections::BTreeSet;

use super::node_fitness::{cannot_be_read, first_fault};
use super::operation::invalid;
use crate::model::{Address, ClusterNodeId, FieldError, MAX_NODES, NodeKind, Refusal};
use crate::observed::{Observation, Sighting};

pub use self::adoption::{Adoption, Request};

/// The addresses discovered so far that still need a look before `adopt` can be called: first the
/// seeds, then the nodes that they know, and so on.
pub fn unasked(seeds: &[Address], seen: &Observation) -> Result<BTreeSet<Address>, Refusal> {
    let ids: BTreeSet<&ClusterNodeId> =
        seeds.iter().filter_map(|s| seen.view(s)).map(|v| &v.my_id).collect();
    let known = ids.into_iter().flat_map(|id| membership::known(id, seen));
    let known = known.chain(replication::known(seen)).chain(sentinel::known(seeds, seen));
    let known = seeds.iter().chain(known).filter(|a| !seen.nodes.contains_key(*a));
    let unasked: BTreeSet<Address> = known.cloned().collect();
    // A node may be known by two addresses.
    if seen.nodes.len() + unasked.len() > 2 * MAX_NODES {
        return Err(cluster::too_many());
    }
    Ok(unasked)
}

/// The seen deployment as spec and layout. `seen` holds a look at every address that [`unasked`] named.
pub fn adopt(request: &Request, seen: &Observation) -> Result<Adoption, Refusal> {
    if let Some(name) = sentinel::meant(request.seeds, seen)? {
        return sentinel::adopt(request, &name, seen);
    }
    match seed(request, seen)? {
        Seed::Cluster(seed, id) => cluster::adopt(request, seed, id, seen),
        Seed::Alone(seed) => replication::adopt(request, seed, seen),
    }
}

/// The first seed that answers.
enum Seed<'a> {
    Cluster(&'a Address, &'a ClusterNodeId),
    /// A node that is not in cluster mode.
    Alone(&'a Address),
}

fn seed<'a>(request: &Request<'a>, seen: &'a Observation) -> Result<Seed<'a>, Refusal> {
    let (mut first, mut silent): (Option<Seed>, _) = (None, Vec::new());
    for (i, seed) in request.seeds.iter().enumerate() {
        let mut unread = |detail: String| {
            silent.push(FieldError::new(format!("/seeds/{i}"), format!("{seed} {detail}")));
        };
        let found = match seen.sighting(seed) {
            Sighting::Unknown => {
                unread("was not looked at; try again".to_owned());
                continue;
            }
            Sighting::Silent(s) => {
                let login = "credentials.admin (credentials.sentinel where it is a Sentinel)";
                unread(cannot_be_read(&s.code, &s.message, login));
                continue;
            }
            Sighting::Seen(report) if report.kind == NodeKind::Sentinel => {
                return Err(Refusal::Unsupported(format!(
                    "{seed} is a Sentinel and does not say whom it watches: give the ACL user the rights that the documentation lists, or name data nodes"
                )));
            }
            Sighting::Seen(report) if report.loading => {
                unread("still loads its data: try again when it is done".to_owned());
                continue;
            }
            Sighting::Seen(report) => match &report.cluster {
                Some(view) => Seed::Cluster(seed, &view.my_id),
                None if report.cluster_enabled => {
                    unread("does not let this user see the cluster: give the ACL user the rights that the documentation lists".to_owned());
                    continue;
                }
                None => Seed::Alone(seed),
            },
        };
        match (&first, &found) {
            (None, _) => first = Some(found),
            (Some(Seed::Cluster(..)), Seed::Cluster(..))
            | (Some(Seed::Alone(_)), Seed::Alone(_)) => {}
            (Some(_), _) => {
                let why = format!(
                    "{seed} is of another kind than the seeds before it, of which one runs in cluster mode and one does not: name seeds of one deployment"
                );
                return Err(invalid(format!("/seeds/{i}"), why));
            }
        }
    }
    let redis = first_fault(request.seeds.iter(), seen);
    first.ok_or(Refusal::NodesUnfit { errors: silent, redis })
}
