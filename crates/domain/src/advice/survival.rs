//! What the proposed topology does not survive, as warnings.

use std::collections::{BTreeMap, BTreeSet};

use super::architecture::Choice;
use super::request::{FailureDomain, Needs};
use super::topology::Proposal;
use crate::diagnosis::finding::Severity;
use crate::model::Mode;
use crate::observed::Observation;
use crate::survivability::{self, Deployment, Impact, Survivability};

/// The survivability of the topology as created. Adds warnings for failures that it would not
/// survive, initially or after failovers.
pub(crate) fn survival(needs: &Needs, choice: &mut Choice, proposal: &Proposal) -> Survivability {
    let mut deployment = survivability::deployment(&proposal.topology, &Observation::default());
    for shard in &mut deployment.shards {
        shard.primary = proposal.primaries.get(&shard.id).cloned();
    }
    let survived = survivability::survivability(&deployment);
    warn_of_losses(needs, choice, &after_failovers(deployment, &survived));
    if survived.survives.any_zone && may_crowd(proposal) {
        choice.warnings.add(
            "primaries_may_crowd",
            Severity::Info,
            "the loss of any zone is survived while the primaries are spread over the zones, as they are at first: where failovers have brought too many into one, the finding crowded_primaries says so and which shard to hand back",
        );
    }
    survived
}

/// Survivability after a failover: with a single shard, any member may then be the primary.
fn after_failovers(mut deployment: Deployment, now: &Survivability) -> Survivability {
    let [single] = deployment.shards.as_mut_slice() else { return now.clone() };
    single.primary = None;
    survivability::survivability(&deployment)
}

/// Whether failovers may bring so many primaries of a cluster into one zone that its loss leaves no
/// majority of them.
fn may_crowd(proposal: &Proposal) -> bool {
    let topology = &proposal.topology;
    let (shards, places) = (topology.layout.shards(), topology.places());
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (shard, _) in &shards {
        let zones = shard.members.iter().filter_map(|m| Some(places.get(m)?.zone.as_str()));
        for zone in zones.collect::<BTreeSet<_>>() {
            *counts.entry(zone).or_default() += 1;
        }
    }
    let needed = shards.len() / 2 + 1;
    shards.len() > 1 && counts.values().any(|there| shards.len() - there < needed)
}

/// Warns about each kind of failure that is not survived. Node and host loss are always critical;
/// zone loss only if the request requires surviving it.
fn warn_of_losses(needs: &Needs, choice: &mut Choice, survivability: &Survivability) {
    let survives = survivability.survives;
    let remedy = match choice.mode {
        Mode::Replication if needs.automatic == Some(true) => "spread the nodes over three zones",
        Mode::Replication => "take ha_mode sentinel to have a replica take over by itself",
        Mode::Sentinel => {
            "spread data nodes and Sentinels so that no domain has half of the Sentinels or all of the data: three zones with a data node and a Sentinel each"
        }
        Mode::Cluster => {
            "spread the nodes over three zones or more, each with the same number of them, and give each shard a replica"
        }
    };
    let kinds = [
        (FailureDomain::Node, "node", survives.any_node),
        (FailureDomain::Host, "host", survives.any_host),
        (FailureDomain::Zone, "zone", survives.any_zone),
    ];
    for (domain, word, survived) in kinds {
        let demanded = needs.survive.is_some_and(|wanted| wanted >= domain);
        // Where nobody replaces a primary, `failover_by_request` says so once.
        let is_by_request = choice.mode == Mode::Replication && needs.automatic != Some(true);
        if survived || (is_by_request && !demanded) {
            continue;
        }
        let of = |loss: &&Impact| match domain {
            FailureDomain::Node => !loss.lost.nodes.is_empty(),
            FailureDomain::Host => !loss.lost.hosts.is_empty(),
            FailureDomain::Zone => !loss.lost.zones.is_empty(),
        };
        let losses = survivability.losses.iter();
        let Some(loss) = losses.filter(of).find(|loss| !loss.outcome.survived()) else { continue };
        let severity = if demanded || domain != FailureDomain::Zone {
            Severity::Critical
        } else {
            Severity::Warning
        };
        let code = format!("{word}_loss_not_survived");
        choice.warnings.add(&code, severity, format!("{}: {remedy}", loss.why));
    }
}
