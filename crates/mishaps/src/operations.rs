//! What the person asks for without being advised to.

use reeve::domain::model::{Mode, PlanState};
use serde_json::{Value, json};

use crate::person::Request;
use crate::run::Run;
use crate::setup::node_spec;

impl Run<'_> {
    pub async fn ask_for_an_operation(&mut self) {
        let last = self.store.plan_states().pop();
        match last {
            Some((id, state)) if !state.is_final() && self.dice.percent(30) => {
                self.cancel(id).await
            }
            Some((id, PlanState::Failed | PlanState::Cancelled)) if self.dice.percent(40) => {
                self.tell("the person retries".to_owned());
                self.ask("retry", Request::Retry(id)).await;
            }
            _ => {
                let Some(intent) = self.random_intent() else { return };
                let is_active = last.is_some_and(|(_, state)| !state.is_final());
                let supersede = is_active && self.dice.percent(50);
                self.tell(format!("the person asks for {intent}, superseding: {supersede}"));
                self.submit(intent, supersede).await;
            }
        }
    }

    fn random_intent(&mut self) -> Option<Value> {
        let wanted = self.store.the_topology()?.wanted;
        let members: Vec<_> = wanted.layout.members().into_iter().cloned().collect();
        let mut spares = self.setup.data_nodes();
        spares.retain(|node| !members.contains(node));
        let (member, copies) = (self.dice.any(&members)?, self.sim.copies());
        let replicas = members.iter().filter(|node| copies[*node].follows.is_some());
        let replica = self.dice.any(&replicas.collect::<Vec<_>>()).unwrap_or(&member);
        let spare = self.dice.any(&spares).map(|node| node_spec(&node));
        let is_cluster = self.setup.mode == Mode::Cluster;
        let shards = wanted.layout.shards();
        let shard = shards.iter().position(|(shard, _)| shard.members.contains(replica))?;
        let (shard, other_shard) = (shard.to_string(), ((shard + 1) % shards.len()).to_string());
        let forced = if is_cluster { self.dice.one_of(["force", "takeover"]) } else { "force" };
        let mut intent = match self.dice.below(if is_cluster { 19 } else { 15 }) {
            0 => json!({ "kind": "failover", "shard": shard }),
            1 => json!({ "kind": "failover", "shard": shard, "to": replica }),
            2 => json!({ "kind": "failover", "shard": shard, "method": forced }),
            3 => json!({ "kind": "failover", "shard": shard, "method": forced, "to": member }),
            4 | 5 => json!({ "kind": "add_replica", "shard": shard, "node": spare? }),
            6 => json!({ "kind": "remove_replica", "node": replica }),
            7 | 8 => json!({ "kind": "replace_node", "node": member, "with": spare? }),
            9 => json!({ "kind": "repair" }),
            10 => json!({ "kind": "accept_drift" }),
            11 => json!({ "kind": "revert", "version": (wanted.version - 1).max(1) }),
            12 => json!({ "kind": "rolling_restart", "how": "shutdown" }),
            13 => json!({ "kind": "drain", "node": member }),
            14 => {
                let (name, value) = self.dice.one_of([
                    ("appendonly", "yes"),
                    ("appendonly", "no"),
                    ("min-replicas-to-write", "1"),
                    ("repl-diskless-sync-delay", "0"),
                ]);
                json!({ "kind": "apply_settings", "settings": { name: value } })
            }
            15 | 16 => {
                let moves = [json!({ "from": shard, "to": other_shard, "count": 300 })];
                json!({ "kind": "reshard", "moves": moves })
            }
            17 => {
                json!({ "kind": "add_shard", "nodes": spares.iter().map(node_spec).collect::<Vec<_>>(), "rebalance": false })
            }
            _ => {
                json!({ "kind": "replace_shard", "shard": shard, "with": spares.iter().map(node_spec).collect::<Vec<_>>() })
            }
        };
        if !is_cluster {
            intent.as_object_mut()?.remove("shard");
        }
        Some(intent)
    }
}
