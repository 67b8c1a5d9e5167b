//! Plans for a large cluster, worked out without any node. The benchmark of single functions has them too.

use std::error::Error;

use reeve::domain::model::refusal::Refusal;
use reeve::domain::model::{Accepted, Layout, Policy, Terms, Topology, TopologyId};
use reeve::domain::observed::{Observation, Role};
use reeve::domain::operations::operation::{Context, Operation};
use reeve::domain::operations::{CreateIntent, Intent};
use reeve::domain::planner::fixtures::{node, spec, world};
use reeve::domain::planner::{Forecast, ForecastStep, Goal, Question, forecast};
use reeve::domain::preview::Preview;
use serde_json::json;

const REPLICAS: u16 = 3;

/// What is planned, and the work of planning it.
pub type LargePlan = (&'static str, Box<dyn Fn() -> Result<Vec<ForecastStep>, Refusal>>);

pub fn all(nodes: u16) -> Result<Vec<LargePlan>, Box<dyn Error>> {
    let shards = nodes / (REPLICAS + 1);
    let nodes = (0..shards * (REPLICAS + 1)).map(|n| node(n, &format!("z{}", n % 3)));
    let spec = spec(shards, REPLICAS, nodes.collect());
    let blank = world(&spec, 0);
    let (id, name) = (TopologyId(uuid::Uuid::from_u128(7)), "large".to_owned());
    let nothing = Topology { id, name, version: 0, spec, layout: Layout::Gone };
    let created = CreateIntent { reset_nodes: false }.amend(&Context::new(&nothing, &blank))?;
    let (want, terms) = (Topology { version: 1, layout: created.layout, ..nothing }, created.terms);
    let mut made = steps(&want, &blank, &terms).world;
    for node in want.layout.members() {
        made.report_mut(node).ok_or("a node is missing")?.keys = 1000;
    }
    let is_replica = |node: &&_| made.report(node).is_some_and(|r| r.role == Role::Replica);
    let replica = want.layout.members().into_iter().find(is_replica).cloned();
    let mut all: Vec<LargePlan> = Vec::new();
    for intent in [
        json!({ "kind": "repair" }),
        json!({ "kind": "failover", "shard": "0" }),
        json!({ "kind": "reshard", "moves": [{ "from": "0", "to": "1", "count": 100 }] }),
        json!({ "kind": "remove_replica", "node": replica }),
        json!({ "kind": "remove_shard", "shard": "0" }),
        json!({ "kind": "rebalance", "weights": { "0": 2 } }),
        json!({ "kind": "apply_settings", "settings": { "maxmemory": "2gb" } }),
        json!({ "kind": "drain", "zone": "z0" }),
        json!({ "kind": "rolling_restart", "how": "wait_for_operator" }),
    ] {
        let (intent, now, seen): (Intent, _, _) =
            (serde_json::from_value(intent)?, want.clone(), made.clone());
        all.push((intent.kind(), Box::new(move || change(&now, &seen, &intent))));
    }
    all.push(("create", Box::new(move || Ok(steps(&want, &blank, &terms).steps))));
    Ok(all)
}

/// All that a preview computes for an intent.
fn change(
    now: &Topology,
    seen: &Observation,
    intent: &Intent,
) -> Result<Vec<ForecastStep>, Refusal> {
    let amendment = intent.amend(&Context::new(now, seen))?;
    let spec = amendment.spec.clone().unwrap_or_else(|| now.spec.clone());
    let want = Topology { spec, layout: amendment.layout.clone(), ..now.clone() };
    let (accepted, policy) = (Accepted::default(), Policy::default());
    Ok(Preview::of(&want, seen, intent.clone(), now.version, amendment, &accepted, &policy)?.steps)
}

fn steps(want: &Topology, seen: &Observation, terms: &Terms) -> Forecast {
    forecast(&Question { want, seen, terms, policy: &Policy::default(), goal: Goal::Converge })
}
