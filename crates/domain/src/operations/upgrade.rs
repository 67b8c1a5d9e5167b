//! Change the server version by a rolling restart. Replicas go first, since an old replica cannot
//! load what a newer primary writes.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::operation::{Amendment, Context, Operation, invalid, nodes_unfit, refuse};
use super::rolling_restart::{RollingRestartIntent, everybody, restarts};
use crate::model::PlanKind;
use crate::model::{
    Address, Capabilities, EventType, FieldError, Flavor, NamedRelease, NodeKind, Refusal, Release,
    RestartMethod, Restarts, Terms, Topology, Version, Warning,
};
use crate::observed::Report;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, ShardState};

/// Have nodes started again with another version of their server, which you install: one at a time, and each shard's
/// primary last, after another node has taken over from it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "to": "7.2.5", "how": "hook" }))]
pub struct UpgradeIntent {
    /// The version as `INFO` has it. Without its last part any patch will do: `7.2`. A name before it changes whose
    /// server it is: `valkey 8.0`.
    #[schema(value_type = String, example = "7.2.5")]
    pub to: NamedRelease,
    /// Whose server it is, `redis` or `valkey`, where `to` does not say so; whose the nodes run when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "valkey")]
    pub flavor: Option<Flavor>,
    /// Only these, Sentinels among them; all when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>, min_items = 1, max_items = 1000, example = json!(["10.0.0.1:6379"]))]
    pub nodes: Option<BTreeSet<Address>>,
    /// Who installs the version and starts the node with it: `hook`, your own job, which gets `node.restart_due` by a
    /// webhook; or `wait_for_operator`, a person.
    #[schema(value_type = String, example = "hook")]
    pub how: RestartMethod,
}

impl Operation for UpgradeIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if self.how == RestartMethod::Shutdown {
            let why = "what only starts a node again starts the version that it had: use `hook` or `wait_for_operator`";
            return Err(invalid("/intent/how", why));
        }
        if self.to.version.first() < Version::OLDEST {
            let why = "name a version from 6.2.0 on, such as 7.2.5, 7.2 or valkey 8.0";
            return Err(invalid("/intent/to", why));
        }
        if self.flavor.is_some() && self.to.flavor.is_some() && self.flavor != self.to.flavor {
            let why = format!("`to` says {}: leave `flavor` out, or name the same", self.to);
            return Err(invalid("/intent/flavor", why));
        }
        self.as_restart().refuse_impossible(now)
    }

    fn required_webhook_event(&self) -> Option<EventType> {
        self.as_restart().required_webhook_event()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let (now, seen) = (context.now, context.seen);
        self.refuse_impossible(now)?;
        let flavor = self.to.flavor.or(self.flavor).map_or_else(|| self.kept(now, seen), Ok)?;
        let to = Release { flavor, version: self.to.version };
        let dead = dead_nodes(&now.spec, &now.layout, seen);
        let named = self.nodes.clone();
        let mut nodes =
            named.unwrap_or_else(|| everybody(now).difference(&dead).cloned().collect());
        nodes.retain(|node| seen.report(node).is_none_or(|report| !report.runs(to)));
        let errors = context.shards.iter().flat_map(|shard| unreadable(shard, &nodes, to, seen));
        refuse(errors.map(|why| FieldError::new("/intent/to", why)).collect(), nodes_unfit)?;
        let (restarts, mut warnings) = restarts(&nodes, self.how, &dead, context)?;
        warnings.extend(
            [one_way, newer_files, protected_bus_port, unknown_version]
                .iter()
                .filter_map(|warn| warn(&nodes, to, seen)),
        );
        let restarts = Restarts { to: Some(to), ..restarts };
        let terms = Terms::of(PlanKind::Restart(restarts));
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }
}

impl UpgradeIntent {
    /// The flavor that the named nodes run now, or all members if none are named.
    fn kept(&self, now: &Topology, seen: &Observation) -> Result<Flavor, Refusal> {
        let members = || now.layout.members().into_iter().cloned().collect();
        let nodes: BTreeSet<Address> = self.nodes.clone().unwrap_or_else(members);
        let mut flavors = nodes.iter().filter_map(|node| Some(seen.report(node)?.flavor));
        let first = flavors.next().unwrap_or(Flavor::Redis);
        if flavors.any(|other| other != first) {
            let why = format!(
                "some nodes run Redis and some Valkey: write `redis {0}` or `valkey {0}`",
                self.to
            );
            return Err(invalid("/intent/to", why));
        }
        Ok(first)
    }

    fn as_restart(&self) -> RollingRestartIntent {
        RollingRestartIntent { nodes: self.nodes.clone(), how: self.how }
    }
}

/// Why nodes could not load their primary's data: the target version cannot load the current
/// primary's, or nodes left out cannot load the upgraded primary's.
fn unreadable(
    state: &ShardState,
    nodes: &BTreeSet<Address>,
    to: Release,
    seen: &Observation,
) -> Vec<String> {
    let members = &state.shard.members;
    let Some(primary) = state.agreed_primary() else { return vec![] };
    let Some(report) = seen.report(primary) else { return vec![] };
    let then = Capabilities::of(to.flavor, to.version.first());
    let is_touched = members.iter().any(|member| nodes.contains(member));
    if is_touched && !then.can_replicate_from(report.capabilities()) {
        let now = report.release();
        return vec![format!(
            "{to} cannot load what {primary} ({now}) writes: choose a version that can, or make a new topology with this one as its `source` (reeve import)"
        )];
    }
    let stays = |node: &&Address| nodes.contains(primary) && !nodes.contains(*node);
    let cannot = |node: &&Address| {
        seen.report(node).is_some_and(|r| !r.capabilities().can_replicate_from(then))
    };
    let why = |node| format!("{node} is not named, and could not follow a primary with {to}");
    members.iter().filter(stays).filter(cannot).map(why).collect()
}

/// Warns if the present version cannot read the files of the new one.
fn one_way(nodes: &BTreeSet<Address>, to: Release, seen: &Observation) -> Option<Warning> {
    let then = Capabilities::of(to.flavor, to.version.first());
    let mut reports = nodes.iter().filter_map(|node| seen.report(node));
    let old = reports.find(|report| {
        report.kind == NodeKind::Data && !report.capabilities().can_take_keys_from(then)
    })?;
    let message = format!(
        "there is a way back until the first node with {to} takes over as primary: {} cannot load what that writes, so move an upgraded replica's snapshot and append-only files away before it starts with the old version",
        old.release()
    );
    Some(Warning::new("one_way", message))
}

fn protected_bus_port(
    nodes: &BTreeSet<Address>,
    to: Release,
    seen: &Observation,
) -> Option<Warning> {
    let is_open = |own: &Report| {
        own.cluster_enabled
            && !own.capabilities().protects_bus_port
            && !own.contact.as_ref().is_some_and(|it| it.tls_cluster)
    };
    let has_open_bus = nodes.iter().filter_map(|node| seen.report(node)).any(is_open);
    let message = format!(
        "{to} does not start as a cluster node without `tls-cluster`, unless its config file has `cluster-bus-port-protected-mode no`: add that line as each node is upgraded, since earlier versions may refuse it, and keep strangers from the bus port"
    );
    (has_open_bus && Capabilities::of(to.flavor, to.version.first()).protects_bus_port)
        .then(|| Warning::new("protected_bus_port", message))
}

fn unknown_version(_: &BTreeSet<Address>, to: Release, _: &Observation) -> Option<Warning> {
    let message = format!(
        "{to} is newer than the versions that Reeve knows, so it assumes that no earlier one reads its data: try it on a replica first"
    );
    (!Capabilities::of(to.flavor, to.version.first()).is_known)
        .then(|| Warning::new("unknown_version", message))
}

/// Warns of a downgrade to a version that may not start with the nodes' current files.
fn newer_files(nodes: &BTreeSet<Address>, to: Release, seen: &Observation) -> Option<Warning> {
    let then = to.version.first();
    let mut reports = nodes.iter().filter_map(|node| seen.report(node));
    let new = reports.find(|r| (r.version.major, r.version.minor) > (then.major, then.minor))?;
    let message = format!(
        "{to} may not start with files that {} wrote: take settings and ACL rules (such as `alldbs`) that it does not know out of the config file, and move snapshots and append-only files of replicas away",
        new.release()
    );
    Some(Warning::new("newer_files", message))
}
