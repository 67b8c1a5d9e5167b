//! The steps of a maintenance. Each looks first, and leaves out what an earlier run has done.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use serde_json::{Value, json};
use tokio::process::Command;
use tokio::time::timeout;

use super::notes::Notes;
use super::plans::{Plans, has_ended, refuse_stopped, restart};
use super::selection::{Selection, is_drained, is_primary};
use crate::cli::answers::{all, text};
use crate::cli::failure::Failure;
use crate::cli::restarts::How;
use crate::cli::terminal::{note, tell};

/// At so many looks in a row a host has to be due. One that has just come back looks due until its plans notice.
const DUE_LOOKS: u8 = 4;

/// The nodes that each topology has on one host.
type OnHost<'a> = BTreeMap<&'a str, Vec<&'a str>>;

pub struct Job<'a> {
    pub selection: &'a Selection,
    pub except: &'a [String],
    pub notes: Notes<'a>,
    pub plans: Plans<'a>,
    pub how: How,
    /// What restarts a host in the place of a person.
    pub command: Option<&'a str>,
}

impl Job<'_> {
    pub async fn carry_out(&mut self, topologies: &[Value]) -> Result<(), Failure> {
        let hosts = self.selection.hosts();
        let restarts = self.restarts().await?;
        let succeeded = restarts.iter().filter(|plan| has_ended(plan)).count();
        // Notes are missing at the end too, where a run was stopped while it removed them.
        if succeeded < hosts.values().map(BTreeMap::len).sum() {
            self.notes.write(self.selection, topologies).await?;
            let is_busy =
                |name: &str| restarts.iter().any(|p| !has_ended(p) && p["topology"] == name);
            for name in self.selection.topologies().into_iter().filter(|name| !is_busy(name)) {
                self.drain(name).await?;
            }
        }
        for (host, nodes) in &hosts {
            self.restart_host(host, nodes).await?;
        }
        for name in self.selection.topologies() {
            self.undrain(name).await?;
            self.move_back(name).await?;
        }
        self.notes.remove().await
    }

    pub async fn abort(&self) -> Result<(), Failure> {
        for plan in self.restarts().await?.iter().filter(|plan| !has_ended(plan)) {
            self.plans.steer(plan, "cancel").await?;
            let (began, why) = (Instant::now(), format!("plan {} has not ended", plan["id"]));
            while !has_ended(&self.plans.get(&plan["id"]).await?) {
                self.plans.pause(began, &why).await?;
            }
        }
        for node in &self.selection.nodes {
            self.notes.silence(&node.address, false).await?;
        }
        for name in self.selection.topologies() {
            self.undrain(name).await?;
            match self.plans.idle(name).await?["status"]["phase"] == "steady" {
                true => self.move_back(name).await?,
                false => {
                    note(&format!("{name} is not steady, so its primaries stay where they are."))
                }
            }
        }
        self.notes.remove().await
    }

    /// The job's restarts that are active or have succeeded.
    async fn restarts(&self) -> Result<Vec<Value>, Failure> {
        let mut restarts = Vec::new();
        for (host, nodes) in self.selection.hosts() {
            for name in nodes.keys() {
                restarts.extend(self.plans.restart_of(name, host).await?);
            }
        }
        Ok(restarts)
    }

    async fn drain(&self, name: &str) -> Result<(), Failure> {
        let drains = self.selection.drains(&self.plans.idle(name).await?);
        if !drains.is_empty() {
            tell(&format!("{name}: draining {}", self.selection.place))?;
        }
        for intent in drains {
            self.plans.carry_out(name, &intent).await?;
        }
        Ok(())
    }

    async fn restart_host(&self, host: &str, nodes: &OnHost<'_>) -> Result<(), Failure> {
        let (mut restarts, mut missing) = (Vec::new(), Vec::new());
        for name in nodes.keys() {
            match self.plans.restart_of(name, host).await? {
                Some(plan) => restarts.push(plan),
                None => missing.push(*name),
            }
        }
        // An election may have brought a primary back since the first drain.
        for name in &missing {
            self.plans.steady(name).await?;
            self.drain(name).await?;
        }
        // Only now, since a primary in maintenance is not replaced if it dies.
        if !missing.is_empty() || !restarts.iter().all(has_ended) {
            self.silence(host, true).await?;
        }
        for (name, nodes) in nodes.iter().filter(|(name, _)| missing.contains(name)) {
            tell(&format!("{name}: restarting {}", nodes.join(", ")))?;
            restarts.push(self.plans.begin(name, &restart(nodes, self.how), host).await?);
        }
        self.see_through(host, nodes, restarts).await?;
        for name in nodes.keys() {
            // After an earlier run, a later host's restart may be waiting in the same topology.
            if !self.is_restarting(name).await? {
                self.plans.steady(name).await?;
            }
        }
        self.silence(host, false).await?;
        tell(&format!("{host}: restarted"))
    }

    async fn is_restarting(&self, name: &str) -> Result<bool, Failure> {
        let active = &self.plans.topology(name).await?["status"]["active_plan"];
        Ok(!active.is_null()
            && text(&self.plans.get(active).await?["reason"]).contains(&self.plans.job))
    }

    async fn silence(&self, host: &str, is_silent: bool) -> Result<(), Failure> {
        for node in self.selection.nodes.iter().filter(|node| node.host == host) {
            self.notes.silence(&node.address, is_silent).await?;
        }
        Ok(())
    }

    /// Follows the restarts of one host to their end. When all wait for the operator, that is the host's turn.
    async fn see_through(
        &self,
        host: &str,
        nodes: &OnHost<'_>,
        mut restarts: Vec<Value>,
    ) -> Result<(), Failure> {
        let (mut began, mut due_looks, mut was_called) = (Instant::now(), 0, false);
        loop {
            let mut active = Vec::new();
            for plan in &restarts {
                let plan = self.plans.get(&plan["id"]).await?;
                // A host takes all its nodes down at once. A plan that expects them in turn pauses if that lasts.
                if plan["state"] != "paused" || plan["waiting_for"] != "node" {
                    refuse_stopped(&plan)?;
                } else if self.are_up(nodes).await? {
                    self.plans.steer(&plan, "resume").await?;
                }
                active.extend(Some(plan).filter(|plan| !has_ended(plan)));
            }
            restarts = active;
            let Some(first) = restarts.first() else { return Ok(()) };
            let wait_for_person = restarts.iter().all(|plan| {
                plan["intent"]["how"] == How::WaitForOperator.word()
                    && plan["waiting"]["for"] == "operator"
            });
            let is_due = !was_called && wait_for_person && self.may_go_down(nodes).await?;
            due_looks = if is_due { due_looks + 1 } else { 0 };
            if due_looks == DUE_LOOKS {
                self.refuse_newcomers(host, nodes).await?;
                self.call(host, nodes).await?;
                was_called = true;
            }
            if due_looks == DUE_LOOKS || (was_called && self.command.is_none()) {
                began = Instant::now();
            }
            let (name, why) = (text(&first["topology"]), text(&first["waiting"]["why"]));
            self.plans.pause(began, &format!("{host} is not done in {name}. {why}")).await?;
        }
    }

    async fn are_up(&self, nodes: &OnHost<'_>) -> Result<bool, Failure> {
        for node in nodes.values().flatten() {
            if !self.notes.is_up(node).await? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Whether a host has no primary, and is not in the middle of its restart.
    async fn may_go_down(&self, nodes: &OnHost<'_>) -> Result<bool, Failure> {
        for (name, nodes) in nodes {
            let topology = self.plans.topology(name).await?;
            if nodes.iter().any(|node| is_primary(&topology, node)) {
                return Ok(false);
            }
        }
        self.are_up(nodes).await
    }

    /// An order or a replacement may have put a node on the host since the job began, and nothing has drained that.
    async fn refuse_newcomers(&self, host: &str, nodes: &OnHost<'_>) -> Result<(), Failure> {
        let topologies = all(self.plans.client, "/v1/topologies", &[]).await?;
        let now = Selection::of(self.selection.place.clone(), &topologies, self.except)?;
        if now.hosts().get(host).is_none_or(|there| there == nodes) {
            return Ok(());
        }
        Err(Failure::Failed(format!(
            "the nodes on {host} have changed, so it was not restarted: end this with --abort, and begin anew"
        )))
    }

    /// Runs the command for a host, or asks the person.
    async fn call(&self, host: &str, nodes: &OnHost<'_>) -> Result<(), Failure> {
        let nodes: BTreeSet<&str> = nodes.values().flatten().copied().collect();
        let nodes = nodes.into_iter().collect::<Vec<_>>().join(" ");
        let Some(command) = self.command else {
            return tell(&format!("{host}: restart it now, with {nodes}"));
        };
        tell(&format!("{host}: running the command"))?;
        let mut shell = Command::new("sh");
        shell.args(["-c", command]).env("REEVE_HOST", host).env("REEVE_NODES", nodes);
        let why = match timeout(self.plans.patience, shell.kill_on_drop(true).status()).await {
            Ok(Ok(status)) if status.success() => return Ok(()),
            Ok(Ok(status)) => format!("failed ({status})"),
            Ok(Err(error)) => format!("could not be started: {error}"),
            Err(_) => "took longer than --timeout".to_owned(),
        };
        Err(Failure::Failed(format!("the command for {host} {why}")))
    }

    async fn undrain(&self, name: &str) -> Result<(), Failure> {
        let topology = self.plans.idle(name).await?;
        for node in self.selection.data_nodes(name) {
            if self.notes.of(node).is_some_and(|n| !n.was_drained) && is_drained(&topology, node) {
                self.plans.carry_out(name, &json!({ "kind": "undrain", "node": node })).await?;
            }
        }
        Ok(())
    }

    /// Makes those nodes primary that were. `move_primaries` would also move those that the job has not touched.
    async fn move_back(&self, name: &str) -> Result<(), Failure> {
        for node in self.selection.data_nodes(name) {
            if self.notes.of(node).is_some_and(|note| note.was_primary && !note.was_drained)
                && !is_primary(&self.plans.steady(name).await?, node)
            {
                tell(&format!("{name}: moving the primary back to {node}"))?;
                self.plans.carry_out(name, &json!({ "kind": "failover", "to": node })).await?;
            }
        }
        Ok(())
    }
}
