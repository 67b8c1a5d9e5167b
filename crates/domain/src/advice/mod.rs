//! Advice: turns a team's requirements into a recommended architecture, its rationale, and the
//! files to run it.
//!
//! It reuses the rest of the domain: the layout comes from [`placement`](super::placement), the
//! failure analysis from [`survivability`](super::survivability), and the files from
//! [`files`](super::files). The topology is a spec that can be posted unchanged. Sizing relies on
//! [`Assumptions`], which the request can override and the response shows.

mod alternatives;
mod architecture;
mod assumptions;
mod procedure;
mod request;
mod sizing;
mod survival;
#[cfg(test)]
mod tests;
mod timing;
mod topology;
mod warnings;

use serde::Serialize;
use utoipa::ToSchema;

use self::architecture::choose;
use self::request::Needs;
use self::survival::survival;
use self::topology::{Proposal, propose};
use super::files::{self, ConfigFile, Resources, compose, kubernetes, systemd};
use super::model::id::ShardId;
use super::model::node::Address;
use super::model::refusal::Refusal;
use super::model::slot::SlotSet;
use super::model::spec::{Mode, Spec};
use super::model::topology::Shard;
use super::model::{Capabilities, FieldError};
use super::survivability::Survivability;

pub use self::alternatives::Alternative;
pub use self::assumptions::Assumptions;
pub use self::procedure::{ApiCall, Automatic, AutomaticStep, FailoverProcedure, ProcedureTask};
pub use self::request::{AdviceRequest, AdviceZones, FailureDomain, ScaleRequirement};
pub use self::sizing::{Figure, Sizing};
pub use self::timing::MillisecondBounds;
pub use self::warnings::AdviceWarning;

/// What to run, why, and everything to run it.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct Advice {
    pub recommended_architecture: Mode,
    pub rationale: Vec<String>,
    pub alternatives: Vec<Alternative>,
    /// To be sent to `POST /v1/topologies` as it is.
    pub topology: AdvisedTopology,
    /// Who plays which part in it.
    pub layout: Vec<AdvisedShard>,
    pub sizing: Sizing,
    /// All that the sizing took for granted, whether it was given or not.
    pub assumptions: Assumptions,
    pub config_files: Vec<ConfigFile>,
    pub failover_procedure: FailoverProcedure,
    pub survivability: Survivability,
    /// The worst first.
    pub warnings: Vec<AdviceWarning>,
}

/// The body of `POST /v1/topologies`.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct AdvisedTopology {
    pub name: String,
    pub spec: Spec,
}

/// A shard, its first member the one that begins as primary.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct AdvisedShard {
    pub id: ShardId,
    pub index: u16,
    pub members: Vec<AdvisedMember>,
    /// For example `0-5460`; empty in modes without slots.
    pub slots: String,
}

#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct AdvisedMember {
    pub address: Address,
    pub zone: String,
    pub primary: bool,
}

/// Computes the advice, or refuses an invalid or unsatisfiable request.
pub fn advise(request: &AdviceRequest) -> Result<Advice, Refusal> {
    let needs = request.needs()?;
    let mut choice = choose(&needs)?;
    let sizing =
        sizing::sizing(&needs, choice.mode, choice.shards, choice.replicas, choice.sentinels);
    let proposal = propose(&needs, &mut choice, &sizing)?;
    let sizing = Sizing { sentinels: proposal.topology.spec.sentinels().len(), ..sizing };
    let survivability = survival(&needs, &mut choice, &proposal);
    let alternatives = alternatives::alternatives(&needs, &choice);
    if files::are_open_to_strangers(&proposal.topology.spec) && !request.without_password {
        let why = "without `admin`, whoever reaches a node may do anything there: name a credential, leave `credentials` out, or say `without_password: true`";
        return Err(Refusal::Invalid(vec![FieldError::new("/credentials", why)]));
    }
    let mut warnings = choice.warnings.0;
    warnings.sort_by_key(|warning| warning.severity);
    Ok(Advice {
        recommended_architecture: choice.mode,
        rationale: choice.rationale,
        alternatives,
        layout: layout(&proposal),
        config_files: config_files(&needs, &proposal, &sizing),
        failover_procedure: procedure::procedure(&needs, &proposal),
        topology: AdvisedTopology { name: needs.name.clone(), spec: proposal.topology.spec },
        sizing,
        assumptions: needs.assume,
        survivability,
        warnings,
    })
}

fn layout(proposal: &Proposal) -> Vec<AdvisedShard> {
    let places = proposal.topology.places();
    let shard = |(shard, slots): (&Shard, SlotSet)| AdvisedShard {
        id: shard.id,
        index: shard.index,
        slots: slots.to_string(),
        members: shard
            .members
            .iter()
            .map(|address| AdvisedMember {
                address: address.clone(),
                zone: places.get(address).map(|p| p.zone.clone()).unwrap_or_default(),
                primary: proposal.primaries.get(&shard.id) == Some(address),
            })
            .collect(),
    };
    proposal.topology.layout.shards().into_iter().map(shard).collect()
}

fn config_files(needs: &Needs, proposal: &Proposal, sizing: &Sizing) -> Vec<ConfigFile> {
    let software = &needs.software;
    let topology =
        &files::for_server(&proposal.topology, Capabilities::of(software.flavor, software.version));
    let mut all = files::files(topology, &proposal.primaries);
    let resources = Resources {
        memory_mb: (sizing.memory_per_node_gb * 1024.0) as u64,
        disk_gb: sizing.disk_per_node_gb,
        restart_seconds: timing::restart_seconds(topology.spec.mode(), &needs.assume),
    };
    let has_sentinels = !topology.spec.sentinels().is_empty();
    all.extend(systemd(software, has_sentinels, resources.restart_seconds));
    all.push(compose(topology, software, resources));
    let (manifests, spec) = kubernetes(topology, software, resources);
    all.push(manifests);
    if let Some(spec) = spec {
        let body = AdvisedTopology { name: topology.name.clone(), spec };
        let content = serde_json::to_string_pretty(&body).unwrap_or_default() + "\n";
        all.push(ConfigFile { path: "kubernetes-topology.json".to_owned(), node: None, content });
    }
    all
}
