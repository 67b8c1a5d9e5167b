//! What is carried out, and from where.

use reeve::domain::model::credential::{Credential, CredentialRole};
use reeve::domain::model::id::PlanId;
use reeve::domain::model::node::Address;
use reeve::domain::model::plan::PlanState;
use reeve::domain::model::slot::{SlotSet, key_slot};
use reeve::domain::model::spec::{ClusterSpec, CredentialNames, NodeSpec, Spec};
use reeve::domain::operations::{self, Intent};
use serde_json::{Value, json};
use uuid::Uuid;

use super::case::Case;
use super::logins::LoginChange;
use crate::support::instance::{options, secret_keys, told};

/// The library of functions that all primaries have.
pub const COMMON: &str = "common";

/// The two passwords of [`Scenario::RotateCredential`].
pub const OLD: &str = "old";
pub const NEW: &str = "new";

/// The login with one of them.
pub fn credential(which: &str) -> Credential {
    Credential::new(None, which.to_owned())
}

/// What is carried out, and from where.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scenario {
    /// A cluster on blank nodes.
    Create,
    /// A cluster with keys goes.
    Dissolve,
    /// A dissolve that was cancelled when some nodes were blank is gone back from.
    Revert,
    /// A replica becomes the primary of its shard.
    Failover,
    /// A blank node becomes one more replica.
    AddReplica,
    /// A shard's only replica goes.
    RemoveReplica,
    /// A blank node comes in the place of a primary.
    ReplaceNode,
    /// The zone with most primaries is drained.
    Drain,
    /// Another spec: two blank nodes come in the place of a primary and of another shard's replica;
    /// outside of clusters one in the place of the primary.
    ReplaceSpec,
    /// Some slots with keys, and some without, go from one shard to another.
    Reshard,
    /// The same slots go back to where they were, since every shard is to have its share.
    Rebalance,
    /// Two blank nodes become one more shard, with a share of the slots.
    AddShard,
    /// A shard with few slots goes, and its nodes leave.
    RemoveShard,
    /// Two blank nodes come in the place of a shard whose members are gone for good.
    ReplaceShard,
    /// One Sentinel more watches.
    AddSentinel,
    /// A Sentinel stops watching, and the others forget it.
    RemoveSentinel,
    /// All nodes are started again, one after the other. They have no save points.
    RollingRestart,
    /// The same by a person, who installs a version with another format of data.
    Upgrade,
    /// The same by a person, who edits the config files of the data nodes.
    SettingsByRestart,
    /// All data nodes load other certificates.
    RotateCertificates,
    /// A primary hands over in a drill.
    Drill,
    /// A primary that another node took over from becomes primary again.
    MovePrimaries,
    /// The primary dies, and Reeve decides by itself that another node takes over.
    AutomaticFailover,
    /// All nodes get other settings, and keep them.
    ApplySettings,
    /// All nodes accept a second password, which everybody uses from then on.
    RotateCredential,
    /// The first password is taken away.
    EndPassword,
    /// Another change of logins.
    Login(LoginChange),
}

impl Scenario {
    pub fn moves_slots(self) -> bool {
        matches!(self, Self::Reshard | Self::Rebalance | Self::AddShard | Self::RemoveShard)
    }
}

/// What [`Scenario::ApplySettings`] asks for, and how a node shows it.
pub const SETTINGS: [(&str, &str, &str); 2] =
    [("timeout", "300", "300"), ("repl-backlog-size", "4mb", "4194304")];

fn read(intent: Value) -> Result<Intent, String> {
    serde_json::from_value(intent).map_err(told)
}

impl Case {
    pub fn spec(&self) -> Spec {
        if self.lone {
            return self.lone_spec();
        }
        Spec::Cluster(ClusterSpec {
            backup: None,
            pool: None,
            size: None,
            purpose: None,
            source: None,
            shards: 3,
            replicas_per_shard: 1,
            nodes: self.in_zones(&self.nodes),
            credentials: self.credentials(),
            tls: self.has_tls.then(Default::default),
            placement: Default::default(),
            settings: Default::default(),
            users: None,
            failover: Default::default(),
            overrides: Default::default(),
        })
    }

    /// These in the zones, in turn.
    pub fn in_zones(&self, nodes: &[Address]) -> Vec<NodeSpec> {
        let zoned = nodes.iter().zip(self.zones.iter().cycle());
        let node = |(address, zone): (&Address, &&str)| NodeSpec {
            address: address.clone(),
            zone: (*zone).to_owned(),
            host: None,
        };
        zoned.map(node).collect()
    }

    /// Brings the world to where the operation begins.
    pub async fn prepare(&mut self, scenario: Scenario) -> Result<(), String> {
        if scenario == Scenario::Create {
            return Ok(());
        }
        if scenario == Scenario::Drain {
            // Of three primaries two are in one of them.
            self.zones = &["a", "b"];
        }
        self.has_tls = scenario == Scenario::RotateCertificates;
        self.is_automatic = scenario == Scenario::AutomaticFailover;
        if matches!(scenario, Scenario::RotateCredential | Scenario::EndPassword) {
            self.demand_passwords(&credential(OLD)).await?;
        }
        if let Scenario::Login(change) = scenario {
            self.demand_passwords(&change.old()).await?;
        }
        self.create().await?;
        self.drive(None).await?;
        for i in 0..60 {
            let key = format!("key-{i}");
            if self.lone {
                self.layers.application.put_on(&self.first(true)?, &key)?;
            } else {
                self.layers.application.put(&key)?;
            }
        }
        if matches!(scenario, Scenario::AddShard | Scenario::RemoveShard) {
            self.load_functions();
        }
        self.sim.advance(5000);
        Box::pin(self.prepare_slots(scenario)).await?;
        if scenario == Scenario::MovePrimaries {
            self.submit(Scenario::Failover).await?;
            self.drive(None).await?;
            // A shard rests after a failover.
            self.sim.advance(70_000);
        }
        if scenario == Scenario::EndPassword {
            self.submit(Scenario::RotateCredential).await?;
            self.drive(None).await?;
            self.sim.advance(5000);
        }
        if let Scenario::Login(change) = scenario {
            Box::pin(self.prepare_logins(change)).await?;
        }
        if scenario == Scenario::ReplaceShard {
            self.lose_a_shard().await?;
        }
        if scenario == Scenario::Revert {
            self.submit(Scenario::Dissolve).await?;
            // Replicas go first, in one round; then the primaries would.
            let begun = self.sim.commands();
            while self.sim.commands() < begun + if self.lone { 1 } else { 3 } {
                self.turn().await?;
            }
            let plan = self.plan.ok_or("no plan")?;
            self.engine.cancel_plan(plan, "sweep").await.map_err(told)?;
            Box::pin(self.drive_until(None, PlanState::Cancelled)).await?;
        }
        Ok(())
    }

    /// All members of a shard die, and the others notice. What it had is lost.
    async fn lose_a_shard(&mut self) -> Result<(), String> {
        let stored = self.store.topology(&self.name).await.map_err(told)?;
        let shards = stored.wanted.layout.shards();
        let (shard, slots) = shards.get(1).ok_or("no such shard")?;
        self.layers.application.forget(slots);
        self.nodes.retain(|node| !shard.members.contains(node));
        shard.members.iter().for_each(|node| self.sim.kill(node));
        self.lost.extend(shard.members.iter().cloned());
        for _ in 0..40 {
            self.sim.advance(1000);
        }
        Ok(())
    }

    /// Each primary has a library that all have, and one that each has otherwise.
    fn load_functions(&self) {
        let is_primary = |n: &&Address| self.sim.inspect(n).is_some_and(|i| i.primary);
        for node in self.nodes.iter().filter(is_primary) {
            self.sim.load_functions(node, COMMON, "the same");
            self.sim.load_functions(node, "disputed", &node.to_string());
        }
    }

    /// Brings slots to where they are to move from.
    async fn prepare_slots(&mut self, scenario: Scenario) -> Result<(), String> {
        let steps = match scenario {
            Scenario::Rebalance => vec![self.moving(2, 0)],
            Scenario::RemoveShard => vec![self.adding(false), self.moving(0, 3)],
            Scenario::AddShard => {
                self.layers.application.turn_to(&SlotSet::all());
                return Ok(());
            }
            _ => return Ok(()),
        };
        for intent in steps {
            self.hand_in(&intent).await?;
            self.drive(None).await?;
            self.sim.advance(5000);
        }
        Ok(())
    }

    /// Some slots go from one shard to another: four with keys and four without, since each slot is
    /// several commands. They are what the application writes to.
    fn moving(&self, from: usize, to: usize) -> Intent {
        let share = SlotSet::shares(3).swap_remove(from);
        let keys = self.layers.application.keys();
        let with_keys: SlotSet = keys.iter().map(|key| key_slot(key.as_bytes())).collect();
        let full = share.intersection(&with_keys);
        let empty = share.difference(&with_keys);
        let slots: SlotSet = full.iter().take(4).chain(empty.iter().take(4)).collect();
        self.layers.application.turn_to(&slots);
        let (from, to, slots) = (from.to_string(), to.to_string(), Some(slots));
        let moves = vec![operations::reshard::SlotMove { from, to, slots, count: None }];
        Intent::Reshard(operations::ReshardIntent { moves, max_latency_ms: None })
    }

    fn adding(&self, rebalance: bool) -> Intent {
        let node = |(address, zone): (&Address, &str)| {
            let (address, zone) = (address.clone(), zone.to_owned());
            operations::operation::NodeChoice::New(NodeSpec { address, zone, host: None })
        };
        let nodes = [(&self.guest, "d"), (&self.second, "e")].map(node).to_vec();
        Intent::AddShard(operations::AddShardIntent { nodes, rebalance })
    }

    /// A node of a shard that gives slots, and one of a shard that gets them.
    pub async fn ends(&self, scenario: Scenario) -> Result<(Address, Address), String> {
        let stored = self.store.topology(&self.name).await.map_err(told)?;
        let shards = stored.wanted.layout.shards();
        let of = |index: usize| {
            let shard = shards.iter().find(|(shard, _)| usize::from(shard.index) == index);
            shard.map(|(shard, _)| shard.members[0].clone()).ok_or("no such shard")
        };
        Ok(match scenario {
            Scenario::Rebalance => (of(0)?, of(2)?),
            Scenario::AddShard => (of(0)?, self.guest.clone()),
            Scenario::RemoveShard => (self.guest.clone(), of(0)?),
            _ => (of(0)?, of(1)?),
        })
    }

    pub async fn submit(&mut self, scenario: Scenario) -> Result<(), String> {
        let intent = match scenario {
            Scenario::Create => return Err("a create is not submitted".to_owned()),
            Scenario::AutomaticFailover => return self.lose_the_primary().await,
            Scenario::Dissolve => Intent::Dissolve(Default::default()),
            Scenario::Revert => Intent::Revert(operations::RevertIntent { version: 1 }),
            Scenario::Failover => Intent::Failover(operations::FailoverIntent {
                shard: Some("0".to_owned()),
                ..Default::default()
            }),
            Scenario::AddReplica => Intent::AddReplica(operations::AddReplicaIntent {
                shard: None,
                node: Some(self.guest_choice()),
            }),
            Scenario::RemoveReplica => {
                let node = self.first(false)?;
                self.leavers.insert(node.clone());
                Intent::RemoveReplica(operations::RemoveReplicaIntent { node })
            }
            Scenario::ReplaceNode => {
                let node = self.first(true)?;
                self.leavers.insert(node.clone());
                let with = self.guest_choice();
                Intent::ReplaceNode(operations::ReplaceNodeIntent { node, with })
            }
            Scenario::Drain => {
                let primaries = |zone: &&&str| {
                    let leads = |n: &&Address| self.sim.inspect(n).is_some_and(|i| i.primary);
                    self.nodes.iter().filter(leads).filter(|n| self.zone(n) == **zone).count()
                };
                let zone = self.zones.iter().max_by_key(primaries).map(|z| (*z).to_owned());
                Intent::Drain(operations::DrainIntent { zone, node: None })
            }
            Scenario::RollingRestart => {
                let how = reeve::domain::model::plan_kind::RestartMethod::Shutdown;
                Intent::RollingRestart(operations::RollingRestartIntent { nodes: None, how })
            }
            Scenario::Upgrade => {
                read(json!({ "kind": "upgrade", "to": "7.2.5", "how": "wait_for_operator" }))?
            }
            Scenario::SettingsByRestart => read(json!({
                "kind": "apply_settings", "how": "wait_for_operator",
                "settings": { "tcp-backlog": "100", "timeout": "300" },
            }))?,
            Scenario::RotateCertificates => read(json!({
                "kind": "rotate_certificates", "cert_file": "new.crt", "key_file": "new.key",
            }))?,
            Scenario::Drill => read(json!({ "kind": "drill", "how": "hand_over" }))?,
            Scenario::MovePrimaries => Intent::MovePrimaries(Default::default()),
            Scenario::RotateCredential | Scenario::EndPassword => {
                let (role, to) = (CredentialRole::Admin, self.credential_name(NEW));
                Intent::RotateCredential(operations::RotateCredentialIntent {
                    role,
                    to,
                    watch_seconds: Some(1),
                })
            }
            Scenario::Login(change) => self.rotating(change),
            Scenario::ApplySettings => {
                let settings = SETTINGS.map(|(name, value, _)| (name.to_owned(), value.to_owned()));
                Intent::ApplySettings(operations::ApplySettingsIntent {
                    settings: settings.into(),
                    how: None,
                })
            }
            Scenario::ReplaceSpec if self.lone => self.replace_primary().await?,
            Scenario::ReplaceSpec => self.replace_two().await?,
            Scenario::Reshard => self.moving(0, 1),
            Scenario::Rebalance => Intent::Rebalance(operations::RebalanceIntent {
                threshold_percent: Some(0),
                ..Default::default()
            }),
            Scenario::AddShard => self.adding(true),
            Scenario::RemoveShard => {
                self.leavers = [self.guest.clone(), self.second.clone()].into();
                let (shard, primary) = (None, Some(self.guest.clone()));
                Intent::RemoveShard(operations::RemoveShardIntent { shard, primary })
            }
            Scenario::ReplaceShard => {
                let Intent::AddShard(operations::AddShardIntent { nodes, .. }) = self.adding(false)
                else {
                    return Err("no nodes".to_owned());
                };
                let shard = "1".to_owned();
                Intent::ReplaceShard(operations::ReplaceShardIntent { shard, with: nodes })
            }
            Scenario::AddSentinel => {
                let address = self.guest_sentinel.clone();
                let node = NodeSpec { address, zone: "d".to_owned(), host: None };
                let node = operations::operation::NodeChoice::New(node);
                Intent::AddSentinel(operations::AddSentinelIntent { node })
            }
            Scenario::RemoveSentinel => {
                let node = self.sentinels.first().cloned().ok_or("no Sentinel")?;
                Intent::RemoveSentinel(operations::RemoveSentinelIntent { node })
            }
        };
        self.hand_in(&intent).await
    }

    /// The primary dies. Returns when Reeve has decided what to do.
    async fn lose_the_primary(&mut self) -> Result<(), String> {
        let primary = self.first(true)?;
        // Its keeper has seen it alive.
        self.turn().await?;
        self.sim.save(&primary);
        self.sim.kill(&primary);
        self.returning = Some(primary);
        let decided = self.sim.now_ms() + 30_000;
        while self.sim.now_ms() < decided {
            self.turn().await?;
            let plan = sqlx::query_scalar("SELECT id FROM plans WHERE requested_by = 'reeve'");
            let plan: Option<Uuid> = plan.fetch_optional(self.store.pool()).await.map_err(told)?;
            if let Some(plan) = plan {
                self.plan = Some(PlanId(plan));
                return Ok(());
            }
        }
        Err("Reeve does nothing".to_owned())
    }

    /// Each node demands a password, which Reeve knows. It is to know another one, too.
    async fn demand_passwords(&mut self, old: &Credential) -> Result<(), String> {
        let keys = secret_keys().ok_or("no key")?;
        for (which, login) in [(OLD, old.clone()), (NEW, credential(NEW))] {
            let name = self.credential_name(which);
            let nonce = [u8::from(which == NEW); 12];
            let added = self.store.add_credential(&keys, &name, &login, None, nonce).await;
            added.map_err(told)?;
        }
        self.nodes.iter().chain(&self.sentinels).for_each(|node| self.sim.admit(node, old));
        self.has_passwords = true;
        Ok(())
    }

    pub fn credential_name(&self, which: &str) -> String {
        format!("{}-{which}", self.name)
    }

    /// The credentials that the spec names at first.
    pub fn credentials(&self) -> CredentialNames {
        let name = self.has_passwords.then(|| self.credential_name(OLD));
        let sentinel = name.clone().filter(|_| !self.sentinels.is_empty());
        CredentialNames {
            admin: name.clone(),
            replication: name,
            sentinel,
            ..CredentialNames::default()
        }
    }

    pub async fn hand_in(&mut self, intent: &Intent) -> Result<(), String> {
        let flushes = self.nodes.iter().map(|n| format!("flush:{n}"));
        let others = [
            "lost_shard:1".to_owned(),
            format!("user_goes:{OLD}"),
            format!("old_password:{}", self.credential_name(NEW)),
        ];
        let flushes = flushes.chain(others).collect();
        let stored = self.engine.store.topology(&self.name).await.unwrap();
        let submitted = self.engine.submit(&stored, intent, &options(flushes), "sweep").await;
        self.plan = Some(submitted.map_err(told)?.id);
        Ok(())
    }

    /// The zone of a node.
    pub fn zone(&self, node: &Address) -> String {
        let spec = self.spec();
        let found = spec.nodes().iter().find(|n| n.address == *node);
        found.map(|n| n.zone.clone()).unwrap_or_default()
    }

    pub async fn replace_two(&mut self) -> Result<Intent, String> {
        let stored = self.store.topology(&self.name).await.map_err(told)?;
        let primary = self.first(true)?;
        let shards = stored.wanted.layout.shards();
        let other = shards.iter().find(|(shard, _)| !shard.members.contains(&primary));
        let members = other.map(|(shard, _)| shard.members.clone()).ok_or("no other shard")?;
        let is_replica = |n: &&Address| self.sim.inspect(n).is_some_and(|i| !i.primary);
        let replica = members.iter().find(is_replica).cloned().ok_or("no replica")?;
        let Spec::Cluster(mut spec) = stored.wanted.spec else { return Err("no cluster".into()) };
        for (old, new) in [(&primary, &self.guest), (&replica, &self.second)] {
            for node in spec.nodes.iter_mut().filter(|n| n.address == *old) {
                node.address = new.clone();
            }
        }
        self.leavers = [primary, replica].into();
        let spec = Box::new(Spec::Cluster(spec));
        Ok(Intent::ReplaceSpec(operations::ReplaceSpecIntent { spec }))
    }

    pub fn guest_choice(&self) -> operations::operation::NodeChoice {
        let address = self.guest.clone();
        operations::operation::NodeChoice::New(NodeSpec {
            address,
            zone: "d".to_owned(),
            host: None,
        })
    }

    /// The first node that is a primary, or a replica.
    pub fn first(&self, primary: bool) -> Result<Address, String> {
        let is = |n: &&Address| self.sim.inspect(n).is_some_and(|i| i.primary == primary);
        self.nodes.iter().find(is).cloned().ok_or_else(|| "no such node".to_owned())
    }
}
