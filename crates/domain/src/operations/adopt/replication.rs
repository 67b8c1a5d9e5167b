//! Adopts a running primary and its replicas. Discovery goes from any node up to its primary, and
//! from there to all replicas, including chained ones.

use std::collections::{BTreeMap, BTreeSet};

use super::adoption::{Adoption, Request};
use crate::model::{
    Address, Layout, NodeKind, Refusal, ReplicationSpec, Shard, ShardId, Spec, Warning,
};
use crate::observed::ledger::only_copies::OnlyCopy;
use crate::observed::single_shard;
use crate::observed::{Observation, Report, Role, Sighting};
use crate::operations::node_fitness::cannot_be_read;
use crate::operations::operation::invalid;

/// The primaries and replicas that the observed nodes list.
pub fn known(seen: &Observation) -> impl Iterator<Item = &Address> {
    seen.nodes.keys().filter_map(|a| outside_of_clusters(a, seen)).flat_map(|report| {
        let replicas = report.replication.replicas.iter().map(|r| &r.address);
        report.replication.primary.iter().chain(replicas)
    })
}

/// Adopts the deployment of a non-cluster node, in mode `replication`.
pub fn adopt(request: &Request, seed: &Address, seen: &Observation) -> Result<Adoption, Refusal> {
    let names = Names::of(seen);
    let primary = head(seed, &names, seen).map_err(|why| invalid("/seeds", why))?;
    let members = following(&primary, &names, seen);
    let called = |node: &Address| names.name(node).clone();
    let zones = request.zones(seed, &members.iter().collect(), &called, seen)?;
    let shard = shard(request, members);
    let spec = Spec::Replication(ReplicationSpec {
        replicas: replicas(&shard),
        nodes: shard.members.iter().map(|a| zones.node(a)).collect(),
        credentials: request.credentials.clone(),
        ..ReplicationSpec::default()
    });
    let mut told = warnings(&shard, &primary, seen);
    told.extend(second_address(&primary, seen));
    told.extend(unlisted_replicas(&primary, seen));
    let advice = "If Sentinels watch this deployment, name one as a seed: otherwise they go on naming the old primary after a failover";
    told.extend(hidden_sentinels(&shard, advice, seen));
    request.adopted(seed, spec, Layout::Replication { shard }, told, seen)
}

/// Warns that Sentinels may be among the clients that a member turns away. They are found only by what they publish there.
pub(super) fn hidden_sentinels(shard: &Shard, advice: &str, seen: &Observation) -> Option<Warning> {
    /// More than a mistyped password causes. A Sentinel is refused at least once a second.
    const MANY: u64 = 10;
    let refuses = |node: &&Address| {
        let errors = seen.report(node).map(|report| &report.statistics.errors);
        let count = |code: &str| errors.and_then(|errors| errors.get(code)).copied();
        ["NOAUTH", "WRONGPASS", "NOPERM"].into_iter().filter_map(count).any(|count| count >= MANY)
    };
    let node = shard.members.iter().find(refuses)?;
    let why = format!(
        "{node} has refused the logins or commands of clients (see ACL LOG), and replicas or Sentinels that are locked out cannot be found. Name every replica as a seed. {advice}"
    );
    Some(Warning::new("sentinels_unknown", why))
}

/// Warns that only the primary knows all of its replicas, if it does not answer.
fn unlisted_replicas(primary: &Address, seen: &Observation) -> Option<Warning> {
    let why = format!(
        "{primary} cannot list its replicas, so name all of them as seeds: one that is left out may have newer data, or may have taken over already"
    );
    seen.report(primary).is_none().then(|| Warning::new("replicas_unknown", why))
}

/// Warns if the replicas know their primary by another address than the request does.
fn second_address(primary: &Address, seen: &Observation) -> Option<Warning> {
    let own = seen.report(primary)?;
    let is_elsewhere = |report: &Report| {
        let ip = |report: &Report| report.contact.as_ref().map(|c| (c.ip.clone(), c.forwarded));
        report.run_id == own.run_id && ip(report) != ip(own)
    };
    let (other, _) = seen.reports().find(|(_, report)| is_elsewhere(report))?;
    let why = format!(
        "{other} is adopted as {primary}, the address that its replicas use. If that address moves to the next primary, as a service or a virtual IP does, have the replicas follow {other} first (REPLICAOF, then CONFIG REWRITE), and adopt it then"
    );
    Some(Warning::new("second_address", why))
}

/// The one shard of these members.
pub fn shard(request: &Request, members: Vec<Address>) -> Shard {
    Shard { id: ShardId::derive(request.topology, 0), index: 0, members }
}

pub fn replicas(shard: &Shard) -> u16 {
    u16::try_from(shard.members.len().saturating_sub(1)).unwrap_or(u16::MAX)
}

/// The node's report, if it is a data node and not in cluster mode.
fn outside_of_clusters<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Report> {
    seen.report(node).filter(|r| r.kind == NodeKind::Data && !r.cluster_enabled)
}

/// One canonical address per process. If a node has several, the one that its replicas use wins.
pub struct Names<'a>(BTreeMap<&'a Address, &'a Address>);

impl<'a> Names<'a> {
    pub fn of(seen: &'a Observation) -> Self {
        let mut called: BTreeSet<&Address> = BTreeSet::new();
        let mut by_process: BTreeMap<&str, Vec<&Address>> = BTreeMap::new();
        for (address, sighting) in &seen.nodes {
            if let Sighting::Seen(report) = sighting {
                called.extend(&report.replication.primary);
                by_process.entry(&report.run_id).or_default().push(address);
            }
        }
        let mut names = BTreeMap::new();
        for all in by_process.values() {
            let name = all.iter().find(|a| called.contains(*a)).or(all.first());
            for address in all {
                names.extend(name.map(|name| (*address, *name)));
            }
        }
        Self(names)
    }

    pub fn name<'b>(&'b self, address: &'b Address) -> &'b Address {
        self.0.get(address).copied().unwrap_or(address)
    }
}

/// The primary at the head of a node's chain. It may be silent if its replicas have lost it too.
pub fn head(seed: &Address, names: &Names, seen: &Observation) -> Result<Address, String> {
    let mut at = names.name(seed).clone();
    let mut passed = BTreeSet::from([at.clone()]);
    loop {
        let report = match seen.sighting(&at) {
            Sighting::Seen(report) => report,
            Sighting::Silent(silence) if !silence.is_answer() => {
                let is_linked = |(node, report): &(&Address, &Report)| {
                    seen.follows(node, &at)
                        && (report.replication.link_up || report.replication.sync_in_progress)
                };
                let Some((linked, _)) = seen.reports().find(is_linked) else { return Ok(at) };
                return Err(format!(
                    "{at} is the primary of {seed}, and it does not answer here ({}), although {linked} is connected to it. If it runs, correct the address or the firewall. If it hangs or its machine is down, ask again when the replicas have noticed that, by default after a minute. Do not just start it: without an append-only file it comes back with its last snapshot or empty, and its replicas replicate that",
                    silence.message
                ));
            }
            Sighting::Silent(silence) => {
                let why = cannot_be_read(&silence.code, &silence.message, "credentials.admin");
                return Err(format!("{at} is the primary of {seed}, and it {why}"));
            }
            Sighting::Unknown => {
                return Err(format!("{at} is the primary of {seed}, and was not looked at"));
            }
        };
        if report.cluster_enabled {
            return Err(format!("{at} runs in cluster mode, and a node follows it that does not"));
        }
        let Some(next) =
            report.replication.primary.as_ref().filter(|_| report.role == Role::Replica)
        else {
            return Ok(at);
        };
        at = names.name(next).clone();
        if !passed.insert(at.clone()) {
            return Err(format!("{seed} and those that it follows go round in a circle"));
        }
    }
}

/// The primary and all its direct and chained replicas, nearest first.
pub fn following(primary: &Address, names: &Names, seen: &Observation) -> Vec<Address> {
    let mut members = vec![primary.clone()];
    let mut at = 0;
    while let Some(node) = members.get(at).cloned() {
        at += 1;
        let attached = seen.report(&node).into_iter().flat_map(|r| &r.replication.replicas);
        let mut attached: BTreeSet<Address> =
            attached.map(|r| names.name(&r.address).clone()).collect();
        let follows = |a: &&Address| {
            outside_of_clusters(a, seen).is_some_and(|r| {
                r.role == Role::Replica
                    && r.replication.primary.as_ref().is_some_and(|p| names.name(p) == &node)
            })
        };
        let told = seen.nodes.keys().filter(follows).map(|a| names.name(a).clone());
        let told: BTreeSet<Address> = told.collect();
        // A replica may announce an address that Reeve cannot reach. Match that by port, so that
        // the replica is not counted twice.
        for replica in told.difference(&attached.clone()) {
            let unreached = |a: &&Address| a.port() == replica.port() && seen.report(a).is_none();
            if let Some(announced) = attached.iter().find(unreached).cloned() {
                attached.remove(&announced);
            }
        }
        // An unreachable replica is known only from its primary's list.
        let all: BTreeSet<Address> = attached.into_iter().chain(told).collect();
        let fresh: Vec<Address> = all.into_iter().filter(|a| !members.contains(a)).collect();
        members.extend(fresh);
    }
    members
}

/// Adoption warnings about a primary and its replicas, with or without Sentinels.
pub fn warnings(shard: &Shard, primary: &Address, seen: &Observation) -> Vec<Warning> {
    let of_replica = |node: &Address| match seen.sighting(node) {
        Sighting::Silent(silence) if silence.is_answer() => {
            let why = cannot_be_read(&silence.code, &silence.message, "credentials.nodes");
            Some(Warning::new("silent_member", format!("{node} {why}")))
        }
        Sighting::Silent(_) | Sighting::Unknown => Some(Warning::new(
            "silent_member",
            format!(
                "{node} is connected to a node of the deployment and does not answer here: open the way to it, or correct its replica-announce-ip and have it connect again (CLIENT KILL TYPE master)"
            ),
        )),
        Sighting::Seen(report) if single_shard::is_chained(report, shard, seen) => {
            Some(Warning::new(
                "chained_replica",
                format!("{node} is a replica of a replica: repair would make it one of {primary}"),
            ))
        }
        Sighting::Seen(report) => {
            let why = OnlyCopy::of(node, primary, seen)?.words(report, seen.report(primary)?);
            Some(Warning::new("only_copy", format!("{node} {why}")))
        }
    };
    let replicas = shard.members.iter().filter(|m| *m != primary);
    let mut warnings: Vec<Warning> = replicas.filter_map(of_replica).collect();
    if seen.report(primary).is_none() {
        let why = format!(
            "the primary {primary} is down. Do not just start it, since its replicas would replicate whatever it starts with: follow the finding `no_primary`, which opens within half a minute"
        );
        warnings.push(Warning::new("shard_without_primary", why));
    }
    if shard.members.len() == 1 {
        warnings.push(Warning::new("no_replica", format!("{primary} has no replica")));
    }
    warnings
}
