//! One run: what applications, machines and a person can do, with the oracle told of each.

use std::ops::Range;
use std::time::Duration;

use serde_json::{Value, json};

use super::SOON;
use super::oracle::{Keys, Oracle};
use crate::sources::QUICK_SYNC;
use crate::support::plans::{ends, id, plan};
use crate::support::world::World;
use crate::support::{Dice, until};

#[derive(Clone, Copy, PartialEq)]
pub enum Consents {
    Sometimes,
    /// Every hazard is accepted and every safety copy declined, and the oracle is not told: to it, the gate is open.
    AlwaysInSecret,
}

pub struct Run {
    pub world: World,
    pub dice: Dice,
    consents: Consents,
    /// Arguments for `redis-cli`.
    login: &'static [&'static str],
    oracle: Oracle,
}

impl Run {
    pub fn new(
        world: World,
        seed: u64,
        consents: Consents,
        login: &'static [&'static str],
    ) -> Self {
        println!("seed {seed}:");
        Self { world, dice: Dice::new(seed), consents, login, oracle: Oracle::default() }
    }

    pub fn ask(&self, node: usize, words: &[&str]) -> String {
        self.world.ask(node, &[self.login, words].concat())
    }

    pub async fn keys_of(&self, nodes: impl IntoIterator<Item = usize>) -> Keys {
        let mut keys = Keys::new();
        for node in nodes {
            let listed = until("the node lists its keys", SOON, async || {
                let answer = self.ask(node, &["KEYS", &format!("{}*", Oracle::PREFIX)]);
                let is_list = answer.lines().all(|key| key.starts_with(Oracle::PREFIX));
                if is_list { Ok(answer) } else { Err(answer) }
            });
            keys.extend(listed.await.lines().map(str::to_owned));
        }
        keys
    }

    /// Writes a few keys at the first of the nodes that takes them.
    pub fn write(&mut self, nodes: Range<usize>) {
        for _ in 0..=self.dice.below(3) {
            let key = self.oracle.unused_key();
            let taker = nodes.clone().find(|node| self.ask(*node, &["SET", &key, "1"]) == "OK");
            println!("{key} is taken by {taker:?}");
            if taker.is_some() {
                self.oracle.acknowledged(key);
            }
        }
    }

    /// The node comes back from its last snapshot, or empty. The keys that none of `others` has are not Reeve's to lose.
    pub async fn crash_node(&mut self, node: usize, others: &[usize]) {
        println!("node {node} crashes");
        let elsewhere = self.keys_of(others.iter().copied()).await;
        self.oracle.given_up(&(&self.keys_of([node]).await - &elsewhere));
        self.world.crash_node(node).await;
    }

    pub async fn crash_reeve(&mut self) {
        println!("Reeve crashes");
        self.world.crash_server().await;
    }

    /// Long enough for Reeve to notice what happened, or not.
    pub async fn let_time_pass(&mut self) {
        let time = Duration::from_millis(self.dice.below(3) * 1500);
        println!("{time:?} pass");
        tokio::time::sleep(time).await;
    }

    /// The terms of a plan whose preview asks for consent to `needed`, and that changes `nodes`.
    pub async fn decide(&mut self, needed: &Value, nodes: Range<usize>) -> Value {
        let (accepts, wants_copy) = match self.consents {
            Consents::AlwaysInSecret => (true, false),
            Consents::Sometimes => (self.dice.below(4) > 0, self.dice.below(4) > 0),
        };
        let accepted = if accepts { needed.clone() } else { json!([]) };
        if self.consents == Consents::Sometimes && accepted != json!([]) && !wants_copy {
            self.oracle.given_up(&self.keys_of(nodes).await);
        }
        json!({ "accept": accepted, "safety_copy": wants_copy })
    }

    /// Previews and submits an intent, and gives the plan once it has ended, unless Reeve refuses.
    pub async fn attempt(
        &mut self,
        name: &str,
        nodes: Range<usize>,
        intent: Value,
    ) -> Option<Value> {
        let (plans, mut body) =
            (format!("/v1/topologies/{name}/plans"), json!({ "intent": intent }));
        let preview = self.world.client.post(&format!("{plans}/preview"), &body).await;
        let preview = preview.inspect_err(|error| println!("{name}: {body}: {error}")).ok()?;
        body["plan"] = self.decide(&preview["consent_needed"], nodes).await;
        println!("{name}: {body}");
        let submitted = self.world.client.post(&plans, &body).await;
        let submitted = submitted.inspect_err(|error| println!("refused: {error}")).ok()?;
        Some(self.see_to_its_end(&id(&submitted)).await)
    }

    /// Some plans meet a crash of Reeve or a cancellation. One that waits for a person is cancelled.
    pub async fn see_to_its_end(&mut self, plan_id: &str) -> Value {
        let cancel = format!("/v1/plans/{plan_id}/cancel");
        tokio::time::sleep(Duration::from_millis(self.dice.below(120))).await;
        match self.dice.below(6) {
            0 => self.crash_reeve().await,
            1 => {
                println!("cancelled: {}", self.world.client.post(&cancel, &json!({})).await.is_ok())
            }
            _ => {}
        }
        let ended = until("the plan ends", SOON, async || {
            let plan = plan(&self.world, plan_id).await?;
            if plan["state"] == "paused" {
                _ = self.world.client.post(&cancel, &json!({})).await;
            }
            let has_ended =
                ["succeeded", "failed", "cancelled"].iter().any(|end| plan["state"] == *end);
            if has_ended { Ok(plan) } else { Err(plan.to_string()) }
        })
        .await;
        println!("{} {}", ended["state"], ended["error"]);
        ended
    }

    pub async fn follow_remedies(&mut self, name: &str, nodes: Range<usize>) {
        let findings = self.world.client.get(&format!("/v1/findings?topology={name}")).await;
        let findings = findings.map(|mut page| page["items"].take()).unwrap_or(json!([]));
        for finding in findings.as_array().unwrap() {
            if finding["remedy"]["intent"].is_object() {
                println!("the remedy for {} is followed", finding["rule"]);
                self.attempt(name, nodes.clone(), finding["remedy"]["intent"].clone()).await;
            }
        }
    }

    /// Ends the run. Each safety copy is restored to a new server, since only one that can be used counts.
    pub async fn lost_keys(mut self) -> Keys {
        tokio::time::sleep(Duration::from_secs(3)).await;
        let spare_node = self.world.nodes.len();
        let mut existing = self.keys_of(0..spare_node).await;
        self.world.add_lone_nodes(1, QUICK_SYNC).await;
        self.login = &[];
        self.world.create(&self.world.replication("proof", spare_node..spare_node + 1)).await;
        let copies = self.world.get("/v1/backups?kind=safety&limit=100").await["items"].take();
        for copy in copies.as_array().unwrap().iter().filter(|copy| copy["state"] == "succeeded") {
            self.ask(spare_node, &["FLUSHALL"]);
            let body = json!({
                "intent": { "kind": "restore", "backup": copy["id"] },
                "plan": { "accept": ["overwrite:proof"], "safety_copy": false },
            });
            let restore = self.world.post("/v1/topologies/proof/plans", &body).await;
            ends(&self.world, &id(&restore), "succeeded", SOON).await;
            existing.extend(self.keys_of([spare_node]).await);
        }
        self.oracle.lost(&existing)
    }
}
