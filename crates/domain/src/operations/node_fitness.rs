//! Checks whether nodes can be members. All problems of all nodes are found at once, before
//! anything is changed.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::fault::HAS_NO_PASSWORD;
use crate::model::spec::settings::is_secret;
use crate::model::spec::settings::with_similar_name;
use crate::model::text::count;
use crate::model::{
    Address, CREDENTIAL_NOT_ALLOWED, ClusterNodeId, Fault, FieldError, Flavor, Mode, NodeKind,
    NodeSpec, ResetTerm, Spec, TLS_FAILED, Version, WANTS_TLS, Warning,
};
use crate::observed::replicas::shortcomings::{lacks_hostname, tls_mismatch, too_few_databases};
use crate::observed::{ClusterView, Observation, Report, Role, Sighting};

/// Why a member cannot be judged, if it cannot; continues a sentence that begins with its address.
#[must_use]
pub fn unjudged(node: &Address, mode: Mode, seen: &Observation) -> Option<String> {
    match seen.sighting(node) {
        Sighting::Seen(report) if report.loading => Some("still loads its data".to_owned()),
        Sighting::Seen(report) => match (mode, &report.cluster) {
            (Mode::Cluster, None) => Some("does not run in cluster mode".to_owned()),
            (Mode::Replication | Mode::Sentinel, _) if report.cluster_enabled => {
                Some("runs in cluster mode".to_owned())
            }
            _ => None,
        },
        Sighting::Silent(silence) => Some(silence.described()),
        Sighting::Unknown => Some("was not looked at".to_owned()),
    }
}

/// Why Reeve cannot read a node, and what to do. `login` is the request field for the credential.
#[must_use]
pub fn cannot_be_read(code: &str, message: &str, login: &str) -> String {
    match code {
        "NOAUTH" => {
            format!("demands a login: store it with POST /v1/credentials and name it in {login}")
        }
        "WRONGPASS" => {
            format!("refuses the login ({message}): correct the credential that {login} names")
        }
        "NOPERM" => format!(
            "does not let this user look ({message}): give the ACL user the rights that the documentation lists"
        ),
        WANTS_TLS => "speaks TLS: give `tls`, for example {\"ca\": \"-----BEGIN CERTIFICATE-----…\"}, or name its port without TLS".to_owned(),
        TLS_FAILED => format!("and Reeve do not agree on TLS: {message}"),
        CREDENTIAL_NOT_ALLOWED => format!("is not logged in to: {message}"),
        "unreachable" | "no_reply" => {
            format!("does not answer ({message}): start it, or correct the address or the firewall")
        }
        _ if message.contains(HAS_NO_PASSWORD) => format!("has no password, and refuses the login: give it that password, or leave {login} out"),
        _ => format!("answers with an error ({code} {message}): mend it on the node"),
    }
}

/// The first error that a node itself answered with, for the problem's `redis` member.
pub fn first_fault<'a>(
    mut nodes: impl Iterator<Item = &'a Address>,
    seen: &Observation,
) -> Option<Fault> {
    nodes.find_map(|node| match seen.sighting(node) {
        Sighting::Silent(s) if s.code.chars().all(|c| c.is_ascii_uppercase()) => {
            Some(Fault::new(&s.code, s.message.clone(), node))
        }
        Sighting::Silent(_) | Sighting::Seen(_) | Sighting::Unknown => None,
    })
}

/// The error for a node older than Reeve supports; continues a sentence that begins with its
/// address.
#[must_use]
pub fn too_old(node: &Address, seen: &Observation) -> Option<String> {
    let report = seen.report(node).filter(|report| report.version < Version::OLDEST)?;
    Some(format!(
        "runs {:?} {}, and Reeve changes only versions from 6.2 on: upgrade it first",
        report.flavor, report.version
    ))
}

/// Why a node cannot be used, regardless of its data; each entry continues a sentence that begins
/// with its address. `listed` are the nodes that it is allowed to know.
#[must_use]
pub fn unusable(
    node: &Address,
    listed: &BTreeSet<&Address>,
    mode: Mode,
    seen: &Observation,
) -> Vec<String> {
    let report = match seen.sighting(node) {
        Sighting::Unknown => return vec!["was not looked at; try again".to_owned()],
        Sighting::Silent(s) => {
            return vec![cannot_be_read(&s.code, &s.message, "spec.credentials.admin")];
        }
        Sighting::Seen(report) => report,
    };
    if report.kind == NodeKind::Sentinel {
        return vec!["is a Sentinel; name data nodes here".to_owned()];
    }
    if let Some(why) = too_old(node, seen) {
        return vec![why];
    }
    // A loading node reports little else.
    if report.loading {
        return vec!["still loads its data: try again when it is done".to_owned()];
    }
    let others = match (mode, report.cluster.as_ref().filter(|_| report.cluster_enabled)) {
        (Mode::Cluster, Some(view)) => {
            let no_bus = "does not take connections on its cluster bus port (its port + 10000 unless announced otherwise): open it in the firewall, from every node and from Reeve";
            let no_bus = (report.bus_reachable == Some(false)).then(|| no_bus.to_owned());
            no_bus.into_iter().chain(in_another_cluster(view, listed, seen)).collect()
        }
        (Mode::Cluster, None) => {
            return vec![
                "does not run in cluster mode: start it with cluster-enabled yes".to_owned(),
            ];
        }
        (Mode::Replication | Mode::Sentinel, _) if report.cluster_enabled => {
            return vec!["runs in cluster mode: start it with cluster-enabled no".to_owned()];
        }
        (Mode::Replication | Mode::Sentinel, _) => in_another_deployment(report, listed),
    };
    others.into_iter().chain(tls_conflict(node, report, listed, seen)).collect()
}

/// Describes a TLS mismatch with another listed node, in replication or on the cluster bus.
fn tls_conflict(
    node: &Address,
    report: &Report,
    listed: &BTreeSet<&Address>,
    seen: &Observation,
) -> Option<String> {
    let bus_differs = |other: &Address| {
        let (own, theirs) = (report.contact.as_ref()?, seen.report(other)?.contact.as_ref()?);
        (report.cluster_enabled && own.tls_cluster != theirs.tls_cluster)
            .then(|| format!("and {other} differ in `tls-cluster`, and could not talk to each other: give all nodes the same"))
    };
    let mut others = listed.iter().filter(|other| **other != node);
    others.find_map(|other| tls_mismatch(node, other, seen).or_else(|| bus_differs(other)))
}

/// Objects if a node knows unlisted peers: resetting it would harm their cluster.
fn in_another_cluster(
    view: &ClusterView,
    listed: &BTreeSet<&Address>,
    seen: &Observation,
) -> Vec<String> {
    let ids: BTreeSet<&ClusterNodeId> =
        listed.iter().filter_map(|a| seen.view(a)).map(|v| &v.my_id).collect();
    let foreign = view.peers.iter().filter(|(id, p)| !ids.contains(id) && !p.handshake);
    let names: Vec<String> = foreign
        .map(|(id, p)| p.address.as_ref().map_or(id.to_string(), Address::to_string))
        .collect();
    let told = names.first().map(|first| {
        format!(
            "belongs to another cluster (it knows {} nodes that are not listed here, such as {first}): take it out of that cluster first, or adopt the whole cluster",
            names.len()
        )
    });
    told.into_iter().collect()
}

fn in_another_deployment(report: &Report, listed: &BTreeSet<&Address>) -> Vec<String> {
    let link = &report.replication;
    let known = link.replicas.iter().map(|r| &r.address).chain(&link.primary);
    let foreign: Vec<String> =
        known.filter(|a| !listed.contains(a)).map(ToString::to_string).collect();
    if foreign.is_empty() {
        return vec![];
    }
    vec![format!(
        "replicates with nodes that are not listed here ({}): detach it there first (REPLICAOF NO ONE), or adopt the whole deployment",
        foreign.join(", ")
    )]
}

/// Leftover data or state that must be cleared before a node can become a member.
#[must_use]
pub fn remains(node: &Address, seen: &Observation) -> Option<String> {
    let report = seen.report(node).filter(|r| !r.is_blank())?;
    Some(if report.keys > 0 {
        let is_used = report.cluster.as_ref().is_some_and(|view| !view.my_slots().is_empty());
        let commands = [
            (report.role == Role::Replica && !report.cluster_enabled, "REPLICAOF NO ONE"),
            (report.least_replicas() > Some(0), "CONFIG SET min-replicas-to-write 0"),
            (true, "FLUSHALL"),
            (is_used, "CLUSTER RESET HARD"),
        ];
        let needed = commands.into_iter().filter_map(|(is_needed, text)| is_needed.then_some(text));
        let how = needed.collect::<Vec<_>>().join(", then ");
        format!("holds {}: if nobody needs them, empty it ({how})", count(report.keys, "key"))
    } else if report.cluster.is_some() {
        "carries remains of an earlier cluster (known nodes, slots, an epoch or functions): CLUSTER RESET HARD it".to_owned()
    } else if report.role == Role::Replica {
        "is a replica already: detach it (REPLICAOF NO ONE), or adopt the deployment".to_owned()
    } else {
        "holds functions or has replicas: empty it (FUNCTION FLUSH) and detach them".to_owned()
    })
}

/// Nodes that are listed twice under different names, or were started from one copied nodes.conf.
#[must_use]
pub fn listed_twice(nodes: &[NodeSpec], seen: &Observation) -> Vec<FieldError> {
    let (mut processes, mut ids) = (BTreeMap::new(), BTreeMap::new());
    let mut errors = Vec::new();
    for (i, NodeSpec { address, .. }) in nodes.iter().enumerate() {
        let Some(report) = seen.report(address) else { continue };
        let same_process = processes.insert(&report.run_id, address);
        let same_id = report.cluster.as_ref().and_then(|view| ids.insert(&view.my_id, address));
        let why = match (same_process, same_id) {
            (Some(other), _) => format!("is the same process as {other}: name it once"),
            (None, Some(other)) => format!(
                "has the same cluster id as {other}, since its nodes.conf was copied: delete its nodes.conf and restart it"
            ),
            (None, None) => continue,
        };
        errors
            .push(FieldError::new(format!("/spec/nodes/{i}/address"), format!("{address} {why}")));
    }
    errors
}

/// Where clients must log in, replicas must too.
#[must_use]
pub fn replication_login(spec: &Spec, seen: &Observation) -> Option<FieldError> {
    let reports = || spec.nodes().iter().filter_map(|n| Some((n, seen.report(&n.address)?)));
    let closed = reports().any(|(_, r)| r.requires_login);
    let (without, _) = reports().find(|(_, r)| r.lacks_replication_login())?;
    let has_replicas = match spec {
        Spec::Cluster(spec) => spec.needed() > usize::from(spec.shards),
        Spec::Replication(_) | Spec::Sentinel(_) => spec.single_shard_replicas() > Some(0),
    };
    (closed && has_replicas && spec.credentials().replication.is_none()).then(|| {
        FieldError::new(
            "/spec/credentials/replication",
            format!(
                "nodes demand a login, but {} has no masterauth to log in to its primary with: set it there, or name a stored credential in this field of the spec, which Reeve sets on every node",
                without.address
            ),
        )
    })
}

/// Settings that are new in `spec` and unknown to some node. Nodes that show no settings are
/// skipped.
#[must_use]
pub fn unknown_settings(spec: &Spec, had: Option<&Spec>, seen: &Observation) -> Vec<FieldError> {
    let is_new = |name: &&String| had.is_none_or(|had| !had.settings().contains_key(*name));
    let new = spec.settings().keys().filter(is_new).filter(|name| !is_secret(name));
    let lacking = |name: &String| {
        let reports = spec.nodes().iter().filter_map(|n| Some((n, seen.report(&n.address)?)));
        let mut lack = reports.filter(|(_, report)| {
            report.settings_error.is_none()
                && !report.settings.is_empty()
                && !report.settings.contains_key(name)
        });
        let (node, report) = lack.next()?;
        let cure = with_similar_name(name)
            .map_or_else(|| "correct its name".to_owned(), |meant| format!("write {meant}"));
        let why = format!(
            "{} (version {}) knows no such setting: {cure}, or leave it out",
            node.address, report.version
        );
        Some(FieldError::new(format!("/spec/settings/{name}"), why))
    };
    new.filter_map(lacking).collect()
}

/// From this version on, `MODULE LIST` includes `lua`.
const VALKEY_WITH_LUA_APART: Version = Version::new(9, 1, 0);

/// What a node lacks to hold the data of another one; each entry is a sentence.
#[must_use]
pub fn lacks_for(node: &Address, source: &Address, seen: &Observation) -> Vec<String> {
    let (Some(report), Some(theirs)) = (seen.report(node), seen.report(source)) else {
        return vec![];
    };
    // The Lua engine is a module in newer Valkey versions, and built in everywhere else.
    let has_scripts = report.flavor != Flavor::Valkey || report.version < VALKEY_WITH_LUA_APART;
    let missing = theirs.modules.difference(&report.modules).map(String::as_str);
    let missing: Vec<&str> = missing.filter(|name| *name != "lua" || !has_scripts).collect();
    let modules = (!missing.is_empty()).then(|| {
        format!("{node} has not loaded the modules {}, which {source} has: load them (`loadmodule` in its configuration) and restart it", missing.join(", "))
    });
    let hostname = lacks_hostname(report, theirs).map(|why| format!("{node} {why}"));
    modules.into_iter().chain(too_few_databases(node, source, seen)).chain(hostname).collect()
}

/// The node with the newest RDB format. A server that can load its data can load that of all.
pub fn newest<'a>(
    nodes: impl Iterator<Item = &'a Address>,
    seen: &Observation,
) -> Option<&'a Address> {
    let format = |node: &&Address| seen.report(node).map(|r| r.capabilities().rdb_version);
    nodes.filter(|node| seen.report(node).is_some()).max_by_key(format)
}

/// Warns if the nodes run different versions.
#[must_use]
pub fn mixed_versions(nodes: &[NodeSpec], seen: &Observation) -> Option<Warning> {
    let reports = nodes.iter().filter_map(|n| seen.report(&n.address));
    let versions: BTreeSet<String> =
        reports.map(|r| format!("{:?} {}", r.flavor, r.version)).collect();
    let all = || versions.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
    (versions.len() > 1).then(|| {
        Warning::new(
            "mixed_versions",
            format!("the nodes run different versions ({}); bring them to one version", all()),
        )
    })
}

/// Terms to empty these nodes, as they are now; blank ones need none.
pub fn resets<'a>(
    nodes: impl IntoIterator<Item = &'a Address>,
    seen: &Observation,
) -> BTreeMap<Address, ResetTerm> {
    let reset = |node: &'a Address| {
        let report = seen.report(node).filter(|r| !r.is_blank_primary())?;
        Some((node.clone(), ResetTerm::of(report)?))
    };
    nodes.into_iter().filter_map(reset).collect()
}
