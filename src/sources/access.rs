//! How the two ends of a copy are reached.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use reeve_data::connection::{Connection, Nodes};
use reeve_data::survey;
use reeve_data::writer::{Primary, Target};
use tokio::runtime::Handle;
use tokio_util::sync::CancellationToken;

use super::error::{Result, impossible};
use crate::backups::{Dialer, on_thread};
use crate::domain::gate::Permit;
use crate::domain::model::source::SourceShard;
use crate::domain::model::{Address, Capabilities, Mode, SourceSpec, Topology};
use crate::domain::observed::marks::copy_of;
use crate::domain::observed::{Observation, ShardState};
use crate::engine::Engine;
use crate::engine::logins::Logins;
use crate::fleet::{self, Fleet};

pub const ANSWERS_WITHIN: Duration = Duration::from_secs(5);
/// Those of Reeve and its database, at most.
const CLOCKS_DIFFER_BY: TimeDelta = TimeDelta::minutes(1);
const MOST_SEEDS_TRIED: usize = 6;

/// Reaches any node of a source.
#[derive(Clone)]
pub struct SourceNodes {
    fleet: Arc<dyn Fleet>,
    runtime: Handle,
    logins: Arc<Logins>,
    pub stop: CancellationToken,
}

impl Nodes for SourceNodes {
    fn connect(&self, node: &Address) -> reeve_data::Result<Connection> {
        let targets = BTreeMap::from([(node.clone(), self.logins.target(node))]);
        Dialer {
            fleet: self.fleet.clone(),
            runtime: self.runtime.clone(),
            targets,
            stop: self.stop.clone(),
            as_user: None,
        }
        .connect(node)
    }
}

impl SourceNodes {
    /// Runs brief blocking work, and stops it if it is not brief.
    pub async fn ask<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> reeve_data::Result<T> + Send + 'static,
    ) -> Result<T> {
        let nodes = Self { stop: CancellationToken::new(), ..self.clone() };
        let _stops = nodes.stop.clone().drop_guard();
        let asking = tokio::time::timeout(ANSWERS_WITHIN, on_thread(move || work(&nodes)));
        Ok(asking.await.map_err(|_| impossible("the source does not answer"))??)
    }
}

/// What a source consisted of when it was asked.
#[derive(Clone)]
pub struct Surveyed {
    pub asked_at: DateTime<Utc>,
    pub shards: Vec<SourceShard>,
    pub nodes: SourceNodes,
}

async fn seeds_of_topology(
    engine: &Engine,
    name: &str,
    named_at: DateTime<Utc>,
) -> Result<(Logins, Vec<Address>)> {
    let stored = engine.store.topology(name).await?;
    if stored.created_at > named_at + CLOCKS_DIFFER_BY {
        return Err(impossible(format!(
            "the source was deleted, and `{name}` is another topology"
        )));
    }
    let seen = engine.last_seen_of(stored.wanted.id).await?;
    if copy_of(&engine.store.marks(stored.wanted.id).await?).is_some() {
        return Err(impossible(format!("`{name}` is a copy itself")));
    }
    let mut primaries: Vec<Address> =
        stored.shards(&seen).iter().filter_map(|state| state.primary.settled().cloned()).collect();
    primaries.sort_by_key(|node| seen.report(node).is_none());
    Ok((engine.logins(&stored.wanted.spec).await?, primaries))
}

/// `named_at` is when the source was named. `known` are its shards at an earlier time, which are asked if no seed answers.
pub async fn survey_source(
    engine: &Engine,
    source: &SourceSpec,
    named_at: DateTime<Utc>,
    known: &[SourceShard],
) -> Result<Surveyed> {
    let (logins, mut seeds) = match &source.topology {
        Some(name) => seeds_of_topology(engine, name, named_at).await?,
        None => (engine.logins_of_seeds(source).await?, source.seeds.clone()),
    };
    if source.topology.is_none() && source.master_name.is_none() {
        let others = known
            .iter()
            .rev()
            .flat_map(SourceShard::members)
            .filter(|node| !source.seeds.contains(node));
        seeds.extend(others.take(MOST_SEEDS_TRIED).cloned());
    }
    let nodes = SourceNodes {
        fleet: engine.fleet.clone(),
        runtime: Handle::current(),
        logins: Arc::new(logins),
        stop: CancellationToken::new(),
    };
    let mut first_failure = None;
    for seed in seeds.into_iter().take(2 * MOST_SEEDS_TRIED) {
        let (asked_at, master_name) = (crate::clock::now(), source.master_name.clone());
        match nodes.ask(move |nodes| survey::shards(nodes, &seed, master_name.as_deref())).await {
            Ok(shards) => return Ok(Surveyed { asked_at, shards, nodes }),
            Err(error) => _ = first_failure.get_or_insert(error),
        }
    }
    Err(first_failure.unwrap_or_else(|| impossible("the source has no primary")))
}

pub fn dialer(
    engine: &Engine,
    targets: BTreeMap<Address, fleet::Target>,
    stop: CancellationToken,
) -> Dialer {
    Dialer { fleet: engine.fleet.clone(), runtime: Handle::current(), targets, stop, as_user: None }
}

/// Like [`SourceNodes::ask`], for the nodes of the copy.
pub async fn ask_copy<T: Send + 'static>(
    dialer: &Dialer,
    work: impl FnOnce(Dialer) -> reeve_data::Result<T> + Send + 'static,
) -> Result<T> {
    let dialer = Dialer { stop: dialer.stop.child_token(), ..dialer.clone() };
    let _stops = dialer.stop.clone().drop_guard();
    let asking = tokio::time::timeout(2 * ANSWERS_WITHIN, on_thread(move || work(dialer)));
    Ok(asking.await.map_err(|_| impossible("a node of the copy does not answer"))??)
}

/// The primaries of the copy, as they are written to.
pub fn target_of(permit: &Permit, wanted: &Topology, seen: &Observation) -> Result<Target> {
    let members =
        || wanted.layout.members().into_iter().filter_map(|node| Some((node, seen.report(node)?)));
    let primary = |state: &ShardState| {
        let node = state
            .primary
            .settled()
            .filter(|node| seen.report(node).is_some_and(|report| !report.loading));
        let node = node.ok_or_else(|| {
            impossible(format!("shard {} of the copy has no primary", state.shard.index))
        })?;
        let replicas = members()
            .filter(|(other, report)| report.replication.link_up && seen.follows(other, node))
            .count();
        Ok(Primary {
            node: node.clone(),
            slots: state.served.clone(),
            replicas: replicas.try_into().unwrap_or(u32::MAX),
        })
    };
    Ok(Target {
        permit: permit.clone(),
        primaries: ShardState::all(&wanted.layout, seen)
            .iter()
            .map(primary)
            .collect::<Result<_>>()?,
        is_cluster: wanted.spec.mode() == Mode::Cluster,
        capabilities: members()
            .map(|(_, report)| report.capabilities())
            .min_by_key(|it| it.rdb_version)
            .unwrap_or_else(Capabilities::oldest),
    })
}

pub fn primaries(target: &Target) -> Vec<Address> {
    target.primaries.iter().map(|primary| primary.node.clone()).collect()
}
