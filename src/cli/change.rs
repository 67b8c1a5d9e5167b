//! The flow shared by all changes: show a preview, get consent, follow the plan.

use clap::Args;
use serde_json::{Value, json};

use super::answers::{list, number, path, text, texts};
use super::failure::{Failure, accepting, refused};
use super::follow::see_through;
use super::messages::typed;
use super::output::{Format, OutputArgs};
use super::server::ServerArgs;
use super::terminal::{self, bold, coloured, note, tell};
use super::words::{counted, seconds};
use super::{consent, previewed_steps, prompts};
use crate::client::{Client, ClientError};
use crate::domain::model::size::size;
use crate::domain::model::text::count;

/// The maximum number of previews, if the nodes keep changing before the plan is submitted.
const PREVIEWS: usize = 3;

#[derive(Debug, Clone, Args)]
pub struct ChangeArgs {
    /// Show the steps and hazards, and change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Do not ask whether to go on. What may be lost still has to be accepted by its id
    #[arg(short, long)]
    pub yes: bool,
    /// Accept a hazard by its id, as the preview shows it; may be repeated
    #[arg(long, value_name = "ID")]
    pub accept: Vec<String>,
    /// Wait until the plan has ended, as is done anyway
    #[arg(long, overrides_with = "no_wait")]
    pub wait: bool,
    /// End as soon as the plan is stored
    #[arg(long)]
    pub no_wait: bool,
    /// Only propose it, for somebody else to start
    #[arg(long)]
    pub propose: bool,
    /// Take the place of the plan that is active
    #[arg(long)]
    pub supersede: bool,
    /// Give up data without saving a copy of it first
    #[arg(long)]
    pub no_safety_copy: bool,

    /// A text for the record
    #[arg(long, value_name = "TEXT")]
    pub reason: Option<String>,
    #[command(flatten)]
    pub output: OutputArgs,
    #[command(flatten)]
    pub server: ServerArgs,
}

/// A change that the API can preview and then carry out by a plan.
#[derive(Debug, Clone)]
pub struct Change {
    topology: String,
    preview_path: String,
    preview_body: Value,
    path: String,
    body: Value,
    /// The ETag that the change is based on, if it replaces the whole spec.
    if_match: Option<String>,
}

impl Change {
    /// Asks for one of the intents of `POST /v1/topologies/{name}/plans`.
    #[must_use]
    pub fn intent(topology: &str, intent: Value) -> Self {
        let body = json!({ "intent": intent });
        Self {
            topology: topology.to_owned(),
            preview_path: path(&["topologies", topology, "plans", "preview"]),
            preview_body: body.clone(),
            path: path(&["topologies", topology, "plans"]),
            body,
            if_match: None,
        }
    }

    /// Makes a new topology.
    #[must_use]
    pub fn create(topology: &str, body: Value) -> Self {
        Self {
            topology: topology.to_owned(),
            preview_path: path(&["topologies", "preview"]),
            preview_body: body.clone(),
            path: path(&["topologies"]),
            body,
            if_match: None,
        }
    }

    /// Replaces a topology's spec, unless it has changed since `etag` was read.
    #[must_use]
    pub fn replace(topology: &str, spec: &Value, etag: String) -> Self {
        let intent = json!({ "kind": "replace_spec", "spec": spec });
        Self {
            path: path(&["topologies", topology]),
            body: json!({ "spec": spec }),
            if_match: Some(etag),
            ..Self::intent(topology, intent)
        }
    }

    pub async fn preview(&self, client: &Client, args: &ChangeArgs) -> Result<Value, Failure> {
        let mut body = self.preview_body.clone();
        body["plan"] = options(args, &args.accept);
        client.post(&self.preview_path, &body).await.map_err(|error| refused(&self.topology, error))
    }

    /// Previews the change, gets consent and follows the plan. Starts over if the nodes have
    /// changed since the preview.
    pub async fn carry_out(&self, client: &Client, args: &ChangeArgs) -> Result<(), Failure> {
        for _ in 1..PREVIEWS {
            let preview = self.preview(client, args).await?;
            match self.go_on(client, args, &preview).await {
                Err(failure) if failure.code() == Some("stale_fingerprint") => {
                    note("The nodes or the spec have changed meanwhile, so here is a new preview.");
                }
                ended => return ended,
            }
        }
        let preview = self.preview(client, args).await?;
        self.go_on(client, args, &preview).await
    }

    /// Carries out what the preview shows.
    pub async fn go_on(
        &self,
        client: &Client,
        args: &ChangeArgs,
        preview: &Value,
    ) -> Result<(), Failure> {
        let format = &args.output.output;
        let nothing = changes_nothing(preview);
        if args.dry_run || nothing {
            return format.show(preview, || match nothing {
                true => format!(
                    "{}{}: nothing to do",
                    warnings(&self.topology, preview, &[]),
                    self.topology
                ),
                false => shown(&self.topology, preview, format),
            });
        }
        if format.is_table() {
            tell(&shown(&self.topology, preview, format))?;
        } else if !args.yes && terminal::is_attended() {
            note(&shown(&self.topology, preview, format));
        }
        let accepted = agree(preview, args)?;
        let mut body = self.body.clone();
        body["plan"] = options(args, &accepted);
        body["plan"]["expect_fingerprint"] = preview["fingerprint"].clone();
        body["plan"]["expect_version"] = preview["from_version"].clone();
        // The person has agreed to this successor, and the fingerprint does not cover which replica is the fittest.
        if let Some(successor) = preview.get("successor").filter(|_| !args.yes) {
            body["intent"]["to"] = successor.clone();
        }
        let plan =
            self.submit(client, &body).await.map_err(|error| refused(&self.topology, error))?;
        if args.propose {
            return format.show(&plan, || {
                let id = text(&plan["id"]);
                format!("It is proposed, and nothing was changed.\n  start it, or have somebody else do so: reeve start {id}")
            });
        }
        report(client, &plan, list(&plan["warnings"]), args.no_wait, format).await
    }

    async fn submit(&self, client: &Client, body: &Value) -> Result<Value, ClientError> {
        match &self.if_match {
            Some(etag) => client.put(&self.path, body, Some(etag)).await,
            None => client.submit(&self.path, body, None).await,
        }
    }
}

/// Follows a plan, unless `no_wait` is set, and prints the result with the warnings that were not
/// `shown` yet.
pub async fn report(
    client: &Client,
    plan: &Value,
    shown: &[Value],
    no_wait: bool,
    format: &Format,
) -> Result<(), Failure> {
    let (id, topology) = (text(&plan["id"]), text(&plan["topology"]));
    if no_wait {
        let begun = format!("The plan has begun.\n  follow it: reeve watch {id}");
        return format.show(plan, || warnings(topology, plan, shown) + &begun);
    }
    let plan = match see_through(client, id, format.is_table()).await {
        // A topology goes when that has succeeded, and a token that covered it by its labels sees its plans no more.
        Err(Failure::Client(ClientError::Problem(problem)))
            if problem.status == 404 && plan["intent"]["kind"] == "dissolve" =>
        {
            json!({ "id": id, "topology": topology, "intent": plan["intent"], "state": "succeeded" })
        }
        ended => ended?,
    };
    format.show(&plan, || warnings(topology, &plan, shown) + &coloured("Done.", "good"))
}

/// A line for each warning of a plan or preview that was not `shown` yet.
#[must_use]
pub fn warnings(topology: &str, plan: &Value, shown: &[Value]) -> String {
    let new = list(&plan["warnings"]).iter().filter(|warning| !shown.contains(warning));
    new.map(|warning| warned(topology, warning) + "\n").collect()
}

fn warned(topology: &str, warning: &Value) -> String {
    format!("{}: {}", coloured("warning", "warning"), typed(topology, text(&warning["message"])))
}

fn options(args: &ChangeArgs, accepted: &[String]) -> Value {
    let mut options = json!({ "accept": accepted, "supersede": args.supersede });
    if args.propose {
        options["start"] = json!(false);
    }
    if args.no_safety_copy {
        options["safety_copy"] = json!(false);
    }
    if let Some(reason) = &args.reason {
        options["reason"] = json!(reason);
    }
    options
}

/// Whether a plan would neither touch a node nor make another version.
fn changes_nothing(preview: &Value) -> bool {
    list(&preview["steps"]).is_empty() && preview["from_version"] == preview["to_version"]
}

/// The ids of the hazards accepted with `--accept` or at a prompt.
pub fn agree(preview: &Value, args: &ChangeArgs) -> Result<Vec<String>, Failure> {
    let needed = texts(&preview["consent_needed"]);
    let is_open = |id: &str| needed.contains(&id) && !args.accept.iter().any(|known| known == id);
    let hazards = list(&preview["hazards"]).iter();
    let open: Vec<Value> = hazards.filter(|h| is_open(text(&h["id"]))).cloned().collect();
    if open.is_empty() && args.yes {
        return Ok(args.accept.clone());
    }
    if args.yes || !terminal::is_attended() {
        return Err(Failure::Consent(how_to_agree(&open, args.output.output.is_table())));
    }
    if open.is_empty() && !prompts::confirm("Go on?")? {
        return Err(Failure::Consent("Nothing was changed.".to_owned()));
    }
    Ok([args.accept.clone(), consent::ask(&open)?].concat())
}

/// Explains which options give consent. Lists the hazards unless they were already `shown`.
fn how_to_agree(open: &[Value], shown: bool) -> String {
    if open.is_empty() {
        return "nothing was changed: add --yes to go on without being asked".to_owned();
    }
    let accept = accepting(open.iter().map(|hazard| text(&hazard["id"])));
    let what = match shown {
        true => "what it may harm has to be accepted".to_owned(),
        false => format!("this has to be accepted:\n{}", consent::listed(open)),
    };
    format!("nothing was changed, since {what}\n  if you accept it, add: --yes{accept}")
}

/// Formats a preview for display.
#[must_use]
pub fn shown(topology: &str, preview: &Value, format: &Format) -> String {
    let steps = list(&preview["steps"]);
    let title = match steps.len() {
        0 if preview["intent"]["kind"] == "dissolve" => {
            "no node is changed; the topology is deleted".to_owned()
        }
        0 => "no node is changed; what is wanted becomes another version".to_owned(),
        steps => match preview["estimate"]["duration"]["expected"].as_f64() {
            Some(time) if time < 1.0 => format!("{}, less than a second", count(steps, "step")),
            Some(time) => format!("{}, about {}", count(steps, "step"), seconds(time)),
            None => count(steps, "step"),
        },
    };
    let mut lines = vec![format!("{}: {title}", bold(topology))];
    lines.extend(previewed_steps::lines(preview, format));
    lines.extend(estimate(&preview["estimate"]));
    lines.extend(list(&preview["warnings"]).iter().map(|warning| warned(topology, warning)));
    let hazards = list(&preview["hazards"]);
    if !hazards.is_empty() {
        lines.push(format!("What it may harm:\n{}", consent::listed(hazards)));
    }
    lines.join("\n")
}

/// How much data moves and how long that takes; `None` if no slots move.
fn estimate(estimate: &Value) -> Option<String> {
    let slots = estimate["slots"].as_u64().filter(|slots| *slots > 0)?;
    let (keys, bytes) = (number(&estimate["keys"]), number(&estimate["bytes"]));
    if estimate["keys"].is_null() {
        return Some(format!("Gives {} a new owner", counted(slots, "slot")));
    }
    let time = match estimate["seconds"].as_f64().unwrap_or(0.0) {
        time if time < 1.0 => "less than a second".to_owned(),
        time => format!("about {}", seconds(time)),
    };
    Some(format!(
        "Moves {} with {} ({}), in {time}",
        counted(slots, "slot"),
        counted(keys, "key"),
        size(bytes)
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_preview_is_told_in_a_few_lines() {
        let step = |n: usize| json!({ "title": format!("Step {n}"), "commands": [{ "node": "h:1", "command": "PING" }] });
        let preview = json!({
            "steps": (1..=22).map(step).collect::<Vec<_>>(),
            "estimate": { "slots": 4096, "keys": 500_000, "bytes": 3 << 20, "seconds": 8.0 },
            "warnings": [{ "message": "one zone" }],
            "hazards": [{ "id": "write_pause:h:1", "why": "writes wait", "kind": "write_pause" }],
        });
        let told = shown("orders", &preview, &Format::Table);
        for part in [
            "orders: 22 steps",
            "  - Step 1 (and 21 more like it)",
            "4,096 slots with 500,000 keys",
            "one zone",
            "write_pause:h:1: writes wait",
        ] {
            assert!(told.contains(part), "{part} in {told}");
        }
        assert!(!told.contains("PING"));
        assert!(shown("orders", &preview, &Format::Wide).contains("h:1  PING"));
    }

    #[test]
    fn who_has_to_agree_is_told_how() {
        assert!(how_to_agree(&[], true).contains("--yes"));
        let hazard = json!({ "id": "flush:h:1", "kind": "data_loss", "why": "it loses 3 keys" });
        let told = how_to_agree(&[hazard], false);
        assert!(told.contains("it loses 3 keys"), "{told}");
        assert!(told.ends_with("--yes --accept flush:h:1"), "{told}");
    }

    #[test]
    fn a_new_version_is_a_change_without_steps() {
        let preview = |to: u8| json!({ "steps": [], "from_version": 1, "to_version": to });
        assert!(changes_nothing(&preview(1)) && !changes_nothing(&preview(2)));
    }
}
