//! The plans of a maintenance, and waiting for them. Their reason names the job, by which a later run finds them.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tokio::time::sleep;

use crate::cli::answers::{path, text, up_to};
use crate::cli::failure::{Failure, refused};
use crate::cli::follow::{needs_somebody, outcome};
use crate::cli::restarts::How;
use crate::client::Client;

const LOOK_EVERY: Duration = Duration::from_millis(500);

pub struct Plans<'a> {
    pub client: &'a Client,
    pub job: String,
    pub accepted: &'a [String],
    pub accepts_write_pauses: bool,
    pub patience: Duration,
}

pub fn restart(nodes: &[&str], how: How) -> Value {
    json!({ "kind": "rolling_restart", "how": how.word(), "nodes": nodes })
}

pub fn has_ended(plan: &Value) -> bool {
    !plan["finished_at"].is_null()
}

/// Fails if a plan has ended badly, or needs a person.
pub fn refuse_stopped(plan: &Value) -> Result<(), Failure> {
    if !has_ended(plan) && !needs_somebody(plan) {
        return Ok(());
    }
    let of_topology = |why: String| format!("{}: {why}", text(&plan["topology"]));
    outcome(plan.clone()).map(drop).map_err(|failure| match failure {
        Failure::Failed(why) => Failure::Failed(of_topology(why)),
        Failure::Stopped(why) => Failure::Stopped(of_topology(why)),
        Failure::Consent(why) => Failure::Consent(of_topology(why)),
        other => other,
    })
}

impl Plans<'_> {
    fn reason(&self, step: &str) -> String {
        format!("maintenance {}: {step}", self.job)
    }

    pub async fn topology(&self, name: &str) -> Result<Value, Failure> {
        Ok(self.client.get(&path(&["topologies", name])).await?)
    }

    pub async fn get(&self, id: &Value) -> Result<Value, Failure> {
        Ok(self.client.get(&path(&["plans", text(id)])).await?)
    }

    /// Resumes or cancels a plan. It may have moved on by itself meanwhile.
    pub async fn steer(&self, plan: &Value, verb: &str) -> Result<(), Failure> {
        match self.client.post(&path(&["plans", text(&plan["id"]), verb]), &json!({})).await {
            Err(error) if error.code() != Some("plan_state") => Err(error.into()),
            _ => Ok(()),
        }
    }

    pub async fn preview(&self, topology: &str, intent: &Value) -> Result<Value, Failure> {
        let route = path(&["topologies", topology, "plans", "preview"]);
        let preview = self.client.post(&route, &json!({ "intent": intent })).await;
        preview.map_err(|error| refused(topology, error))
    }

    pub async fn begin(
        &self,
        topology: &str,
        intent: &Value,
        step: &str,
    ) -> Result<Value, Failure> {
        let mut options = json!({ "accept": self.accepted, "reason": self.reason(step) });
        if self.accepts_write_pauses {
            options["accept_hazard"] = json!("write_pause");
        }
        let body = json!({ "intent": intent, "plan": options });
        let plan = self.client.submit(&path(&["topologies", topology, "plans"]), &body, None).await;
        plan.map_err(|error| refused(topology, error))
    }

    pub async fn carry_out(&self, topology: &str, intent: &Value) -> Result<(), Failure> {
        let mut plan = self.begin(topology, intent, text(&intent["kind"])).await?;
        let began = Instant::now();
        while !has_ended(&plan) {
            let why = format!("{topology}: plan {} has not ended", text(&plan["id"]));
            self.pause(began, &why).await?;
            plan = self.get(&plan["id"]).await?;
            refuse_stopped(&plan)?;
        }
        refuse_stopped(&plan)
    }

    /// The job's restart of a host in a topology, unless there is none or it came to nothing.
    pub async fn restart_of(&self, topology: &str, host: &str) -> Result<Option<Value>, Failure> {
        let reason = self.reason(host);
        let is_it = |plan: &Value| plan["reason"] == reason;
        let filter = [("topology", Some(topology)), ("kind", Some("rolling_restart"))];
        let newest = up_to(self.client, "/v1/plans", &filter, is_it).await?.pop().filter(is_it);
        Ok(newest.filter(|plan| !has_ended(plan) || plan["state"] == "succeeded"))
    }

    /// Waits until a topology has no active plan, and returns it.
    pub async fn idle(&self, name: &str) -> Result<Value, Failure> {
        self.topology_when(name, |status| status["active_plan"].is_null()).await
    }

    /// Waits until a topology has no active plan and all its nodes are well, and returns it.
    pub async fn steady(&self, name: &str) -> Result<Value, Failure> {
        self.topology_when(name, |it| it["active_plan"].is_null() && it["phase"] == "steady").await
    }

    async fn topology_when(&self, name: &str, is_so: fn(&Value) -> bool) -> Result<Value, Failure> {
        let began = Instant::now();
        loop {
            let topology = self.topology(name).await?;
            let status = &topology["status"];
            if is_so(status) {
                return Ok(topology);
            }
            if !status["active_plan"].is_null() {
                let plan = self.get(&status["active_plan"]).await?;
                if needs_somebody(&plan) {
                    refuse_stopped(&plan)?;
                }
            }
            let why = format!("{name} is {}: {}", text(&status["phase"]), text(&status["reason"]));
            self.pause(began, &why).await?;
        }
    }

    /// Pauses before the next look, or fails with `why` if the wait has taken too long.
    pub async fn pause(&self, began: Instant, why: &str) -> Result<(), Failure> {
        if began.elapsed() > self.patience {
            let seconds = self.patience.as_secs();
            return Err(Failure::Stopped(format!("after {seconds} seconds (--timeout), {why}")));
        }
        sleep(LOOK_EVERY).await;
        Ok(())
    }
}
