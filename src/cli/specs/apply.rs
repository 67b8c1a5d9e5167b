//! `reeve apply` and `reeve diff`: from files to topologies, and what would change.

use clap::Args;
use serde_json::{Value, json};

use super::super::answers::{etag, list, path, text, with_query};
use super::super::change::{Change, ChangeArgs, report};
use super::super::consent;
use super::super::failure::Failure;
use super::super::output::OutputArgs;
use super::super::prompts;
use super::super::server::ServerArgs;
use super::super::terminal::{self, bold, coloured, note, tell};
use super::differences::{Difference, differences};
use super::files::{FileArgs, Wanted};
use super::taken_back::{self, TakenBack, taken_back};
use super::written::whole;
use crate::client::{Client, ClientError};
use crate::domain::model::spec::Spec;
use crate::domain::model::text::count;
use crate::domain::pools::overlay;

/// Create or change topologies as files say
#[derive(Debug, Args)]
#[command(after_help = "\
The difference, the steps and each hazard are shown first. What others changed since `apply` last ran is not \
taken back, unless --overwrite insists. A topology without a file stays as it is.

Examples:
  reeve apply -f orders.yaml
  reeve apply -f topologies/ --yes          # a folder, in a pipeline
  reeve get orders > orders.yaml            # a file to begin with")]
pub struct ApplyArgs {
    #[command(flatten)]
    files: FileArgs,
    /// Take back what others changed since `apply` last ran
    #[arg(long)]
    overwrite: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

/// Show what `apply` would change; exit status 2 if anything
#[derive(Debug, Args)]
#[command(after_help = "\
Example:
  reeve diff -f topologies/ || echo \"exit status $?\"")]
pub struct DiffArgs {
    #[command(flatten)]
    files: FileArgs,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

/// A topology from a file, compared with the one on the server.
struct Compared {
    wanted: Wanted,
    /// `None` if the topology does not exist yet.
    now: Option<Value>,
    differences: Vec<Difference>,
    taken_back: Vec<TakenBack>,
    /// How the nodes differ from the stored spec.
    drift: Vec<String>,
}

/// Rejects a spec that does not parse, since all its defaults would show as differences. A server
/// preview decides: the server names the bad field, and may know fields that this client does not.
async fn refuse_unreadable(client: &Client, wanted: &Wanted, exists: bool) -> Result<(), Failure> {
    let Err(unread) = serde_json::from_value::<Spec>(wanted.spec.clone()) else { return Ok(()) };
    let (name, spec) = (wanted.name.as_str(), &wanted.spec);
    let (preview, body) = if exists {
        let intent = json!({ "kind": "replace_spec", "spec": spec });
        (path(&["topologies", name, "plans", "preview"]), json!({ "intent": intent }))
    } else {
        (path(&["topologies", "preview"]), json!({ "name": name, "spec": spec }))
    };
    let why = match client.post(&preview, &body).await {
        Ok(_) => return Ok(()),
        // A viewer may not preview all.
        Err(ClientError::Problem(problem)) if problem.status == 403 => format!("spec: {unread}"),
        // The spec parsed; the server objects only to the state of the nodes.
        Err(ClientError::Problem(problem)) if problem.status == 409 => return Ok(()),
        Err(error) => Failure::Client(error).message().unwrap_or_default(),
    };
    Err(Failure::Failed(format!("{name}: {why}")))
}

async fn compare(client: &Client, mut wanted: Wanted) -> Result<Compared, Failure> {
    let now = match client.get(&path(&["topologies", &wanted.name])).await {
        Ok(now) => now,
        Err(ClientError::Problem(problem)) if problem.status == 404 => {
            refuse_unreadable(client, &wanted, false).await?;
            return Ok(Compared {
                wanted,
                now: None,
                differences: vec![],
                taken_back: vec![],
                drift: vec![],
            });
        }
        Err(error) => return Err(error.into()),
    };
    keep_what_is_no_part_of_files(&mut wanted, &now);
    refuse_unreadable(client, &wanted, true).await?;
    let with_labels = |spec: &Value, labels: &Value| {
        let mut all = whole(spec);
        all["labels"] = labels.clone();
        // Only a rotation changes this, whatever a file says.
        if let Some(former) = all.pointer_mut("/credentials/former") {
            former.take();
        }
        all
    };
    let labels = wanted.labels.as_ref().unwrap_or(&now["labels"]);
    let differences =
        differences(&with_labels(&now["spec"], &now["labels"]), &with_labels(&wanted.spec, labels));
    let drift = drift(client, &wanted.name).await?;
    let mut compared = Compared { wanted, now: None, differences, taken_back: vec![], drift };
    if compared.changes_spec() {
        let mut versions = taken_back::versions_since(client, &now).await?;
        // A later number is that of another topology, or of one from before a restore of the database.
        let exported =
            compared.wanted.exported_version.filter(|at| Some(*at) <= now["version"].as_u64());
        versions.retain(|version| version["version"].as_u64() >= exported);
        let of_spec: Vec<_> =
            compared.differences.iter().filter(|d| !is_label(d)).cloned().collect();
        compared.taken_back = taken_back(&of_spec, &versions);
    }
    compared.now = Some(now);
    Ok(compared)
}

/// Adds the labels that others have given to a topology, and its drained nodes. A label that is null in the file goes.
fn keep_what_is_no_part_of_files(wanted: &mut Wanted, now: &Value) {
    if let Some(labels) = wanted.labels.as_mut().and_then(Value::as_object_mut) {
        for (name, value) in now["labels"].as_object().into_iter().flatten() {
            labels.entry(name).or_insert_with(|| value.clone());
        }
        labels.retain(|_, value| !value.is_null());
    }
    let spec = &mut wanted.spec;
    // An order from a pool says only what its owner chooses.
    if spec["pool"].is_string() && spec["nodes"].is_null() {
        let mut whole = now["spec"].clone();
        if whole["mode"] == "cluster"
            && let Some(fields) = spec.as_object_mut()
        {
            let replicas = fields.remove("replicas");
            fields.extend(replicas.map(|replicas| ("replicas_per_shard".to_owned(), replicas)));
        }
        overlay(&mut whole, spec);
        *spec = whole;
    }
    let stays = |node: &&Value| list(&spec["nodes"]).iter().any(|kept| kept["address"] == **node);
    let drained = list(&now["spec"]["overrides"]["drained"]).iter().filter(stays);
    let drained: Vec<Value> = drained.cloned().collect();
    let overrides = &spec["overrides"];
    if !drained.is_empty()
        && (overrides.is_null()
            || overrides.as_object().is_some_and(|own| !own.contains_key("drained")))
    {
        spec["overrides"]["drained"] = drained.into();
    }
}

/// How the nodes differ from the stored spec, as far as Reeve has found.
async fn drift(client: &Client, name: &str) -> Result<Vec<String>, Failure> {
    let open = [("topology", Some(name)), ("rule", Some("drift")), ("open", Some("true"))];
    let findings = client.get(&with_query(&path(&["findings"]), &open)).await?;
    Ok(list(&findings["items"]).iter().map(|finding| text(&finding["detail"]).to_owned()).collect())
}

async fn has_repair_steps(client: &Client, name: &str) -> bool {
    let repair = json!({ "intent": { "kind": "repair" } });
    let preview = client.post(&path(&["topologies", name, "plans", "preview"]), &repair).await;
    preview.is_ok_and(|preview| !list(&preview["steps"]).is_empty())
}

/// Whether a change was refused because an earlier plan is unfinished.
fn offers_retry(failure: &Failure) -> bool {
    let Failure::Client(ClientError::Problem(problem)) = failure else { return false };
    problem.offers.iter().any(|offer| offer.offer == "retry")
}

/// The plan that created the current version, if it did not succeed and no retry or repair has since.
async fn unfinished_plan(client: &Client, now: &Value) -> Result<Option<Value>, Failure> {
    let name = text(&now["name"]);
    let version = path(&["topologies", name, "versions", &now["version"].to_string()]);
    let version = client.get(&version).await?;
    let Some(id) = version["plan"].as_str() else { return Ok(None) };
    let plan = match client.get(&path(&["plans", id])).await {
        // Old plans are deleted.
        Err(ClientError::Problem(problem)) if problem.status == 404 => return Ok(None),
        plan => plan?,
    };
    if plan["state"] == "succeeded" {
        return Ok(None);
    }
    let query = [("topology", Some(name)), ("state", Some("succeeded")), ("limit", Some("200"))];
    let succeeded = client.get(&with_query("/v1/plans", &query)).await?;
    let finishes = |later: &Value| later["to_version"] == now["version"] && realises_spec(later);
    Ok(Some(plan).filter(|_| !list(&succeeded["items"]).iter().any(finishes)))
}

/// Whether a plan brings the nodes in line with the spec that it leads to.
fn realises_spec(plan: &Value) -> bool {
    plan["from_version"] != plan["to_version"]
        || matches!(text(&plan["intent"]["kind"]), "repair" | "replace_spec")
}

fn not_yet(name: &str, state: &Value, command: &str) -> Failure {
    let is = if state == "failed" { "has" } else { "is" };
    Failure::Stopped(format!(
        "the nodes of {name} are not yet as the file says, since its plan {is} {}: reeve {command}",
        text(state)
    ))
}

fn is_label(difference: &Difference) -> bool {
    difference.place.first().is_some_and(|name| name == "labels")
}

impl Compared {
    fn changes_spec(&self) -> bool {
        self.differences.iter().any(|difference| !is_label(difference))
    }

    fn changes_labels(&self) -> bool {
        self.differences.iter().any(is_label)
    }

    fn is_as_wanted(&self) -> bool {
        self.now.is_some() && self.differences.is_empty() && self.drift.is_empty()
    }

    fn shown(&self) -> String {
        let name = bold(&self.wanted.name);
        if self.now.is_none() {
            return format!("{name}: new");
        }
        let drift = self.drift.iter().map(|why| coloured(&format!("  ! {why}"), "warning"));
        if self.is_as_wanted() {
            return format!("{name}: as in the file");
        }
        let lines = self.differences.iter().map(|difference| {
            let colour = match (&difference.now, &difference.wanted) {
                (None, _) => "good",
                (_, None) => "critical",
                _ => "warning",
            };
            coloured(&difference.line(), colour)
        });
        let title =
            format!("{name}: {}", count(self.differences.len() + self.drift.len(), "difference"));
        let mut shown: Vec<String> = [title].into_iter().chain(lines).chain(drift).collect();
        if !self.taken_back.is_empty() {
            shown.push(self.told_of_others());
        }
        shown.join("\n")
    }

    /// What others changed, with the lines that the file lacks.
    fn told_of_others(&self) -> String {
        let lines: Vec<String> = self.taken_back.iter().map(TakenBack::line_for_file).collect();
        format!(
            "  The file of {} lacks what others changed since the last change by `apply`. To keep that, change the file:\n{}",
            self.wanted.name,
            lines.join("\n")
        )
    }

    fn data(&self) -> Value {
        let difference =
            |d: &Difference| json!({ "place": d.place, "now": d.now, "wanted": d.wanted });
        json!({
            "name": self.wanted.name,
            "exists": self.now.is_some(),
            "drift": self.drift,
            "differences": self.differences.iter().map(difference).collect::<Vec<_>>(),
        })
    }
}

/// The hazards of applying a file, or a line on why they are not known. Fails for a new topology that `apply` would refuse.
async fn foresee(
    client: &Client,
    compared: &Compared,
) -> Result<(Vec<Value>, Option<String>), Failure> {
    let Wanted { name, spec, .. } = &compared.wanted;
    let (preview, body) = match &compared.now {
        None => (path(&["topologies", "preview"]), creation(&compared.wanted)),
        Some(_) if !compared.changes_spec() && compared.drift.is_empty() => {
            return Ok((vec![], None));
        }
        Some(_) => (
            path(&["topologies", name, "plans", "preview"]),
            json!({ "intent": { "kind": "replace_spec", "spec": spec } }),
        ),
    };
    match client.post(&preview, &body).await {
        Ok(preview) => Ok((list(&preview["hazards"]).to_vec(), None)),
        // The state of an existing topology may be another by the time of `apply`.
        Err(ClientError::Problem(problem))
            if problem.status == 403 || (problem.status == 409 && compared.now.is_some()) =>
        {
            Ok((
                vec![],
                Some(format!(
                    "  Its hazards are not known: {}",
                    problem.detail.as_deref().unwrap_or_default()
                )),
            ))
        }
        Err(error) => Err(Failure::Failed(format!(
            "{name}: {}",
            Failure::Client(error).message().unwrap_or_default()
        ))),
    }
}

/// The request that creates a topology.
fn creation(wanted: &Wanted) -> Value {
    let mut labels = wanted.labels.clone().unwrap_or_else(|| json!({}));
    if let Some(labels) = labels.as_object_mut() {
        labels.retain(|_, value| !value.is_null());
    }
    json!({ "name": wanted.name, "labels": labels, "spec": wanted.spec, "reset_nodes": wanted.reset_nodes })
}

impl DiffArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let mut all = Vec::new();
        for wanted in self.files.read()? {
            all.push(compare(&client, wanted).await?);
        }
        let (mut data, mut shown) = (Vec::new(), Vec::new());
        for compared in &all {
            let (hazards, remark) = foresee(&client, compared).await?;
            let harm = (!hazards.is_empty())
                .then(|| format!("What it may harm:\n{}", consent::listed(&hazards)));
            shown.extend([compared.shown()].into_iter().chain(harm).chain(remark));
            let mut of_one = compared.data();
            of_one["hazards"] = hazards.into();
            data.push(of_one);
        }
        self.output.output.show(&data.into(), || shown.join("\n"))?;
        if all.iter().all(Compared::is_as_wanted) { Ok(()) } else { Err(Failure::Differs) }
    }
}

impl ApplyArgs {
    pub async fn run(mut self) -> Result<(), Failure> {
        let client = self.change.server.connect()?;
        let why = self.change.reason.take().map(|reason| format!(": {reason}"));
        self.change.reason = Some(format!("{}{}", taken_back::REASON, why.unwrap_or_default()));
        // Compare all files before changing anything, so that a refusal here does not leave a
        // folder half applied.
        let mut all = Vec::new();
        for wanted in self.files.read()? {
            all.push(compare(&client, wanted).await?);
        }
        let of_others: Vec<String> =
            all.iter().filter(|c| !c.taken_back.is_empty()).map(Compared::told_of_others).collect();
        if !of_others.is_empty() && !self.overwrite {
            return Err(Failure::Consent(format!(
                "nothing was changed.\n{}\n  To take it back all the same, add: --overwrite",
                of_others.join("\n")
            )));
        }
        let mut done = Vec::new();
        for compared in all {
            let changed = (!compared.is_as_wanted()).then(|| compared.wanted.name.clone());
            self.carry_out(&client, compared).await.map_err(|failure| failure.after(&done))?;
            done.extend(changed);
        }
        Ok(())
    }

    async fn carry_out(&self, client: &Client, compared: Compared) -> Result<(), Failure> {
        if self.change.output.output.is_table() {
            tell(&compared.shown())?;
        }
        let Some(now) = &compared.now else {
            return Change::create(&compared.wanted.name, creation(&compared.wanted))
                .carry_out(client, &self.change)
                .await;
        };
        if !compared.changes_labels() || self.change.dry_run {
            return self.change_spec(client, &compared, now).await;
        }
        if !compared.changes_spec() {
            let labelled = self.label(client, &compared.wanted, now).await?;
            return self.change_spec(client, &compared, &labelled).await;
        }
        // Labels control access and approval, so change them only once the spec change can no
        // longer be refused.
        self.change_spec(client, &compared, now).await?;
        self.label(client, &compared.wanted, now).await.map(drop)
    }

    async fn change_spec(
        &self,
        client: &Client,
        compared: &Compared,
        now: &Value,
    ) -> Result<(), Failure> {
        let name = &compared.wanted.name;
        let change = Change::replace(name, &compared.wanted.spec, etag(now));
        if compared.changes_spec() {
            return change.carry_out(client, &self.change).await;
        }
        // The last plan may have ended halfway: then the nodes are not yet as the file says.
        let status = &now["status"];
        let unfinished = unfinished_plan(client, now).await?;
        if let Some(id) = status["active_plan"].as_str() {
            let plan = client.get(&path(&["plans", id])).await?;
            let ChangeArgs { dry_run, no_wait, output, .. } = &self.change;
            return match text(&plan["state"]) {
                _ if plan["from_version"] == plan["to_version"] && unfinished.is_none() => Ok(()),
                // Such as a failover, which leaves the unfinished change as it is.
                _ if !realises_spec(&plan) => Err(Failure::Stopped(format!(
                    "the last change of {name} is unfinished, and another plan is active: apply again after `reeve watch {name}`"
                ))),
                "paused" => Err(not_yet(name, &plan["state"], &format!("resume {name}"))),
                _ if *dry_run => Err(not_yet(name, &plan["state"], &format!("watch {name}"))),
                _ => report(client, &plan, &[], *no_wait, &output.output).await,
            };
        }
        // A proposed topology has its spec already.
        if let Some(plan) = unfinished.as_ref().filter(|plan| plan["state"] == "proposed") {
            let start = format!("start {}", text(&plan["id"]));
            return match self.change.propose {
                true => self
                    .change
                    .output
                    .output
                    .show(plan, || format!("  It is proposed already: reeve {start}")),
                false => Err(not_yet(name, &plan["state"], &start)),
            };
        }
        let preview = change.preview(client, &self.change).await;
        let has_steps = preview.as_ref().is_ok_and(|preview| !list(&preview["steps"]).is_empty());
        // The phase does not reflect settings and users.
        let is_steady = status["phase"] == "steady";
        match (preview, unfinished) {
            (Err(failure), Some(_)) if offers_retry(&failure) => Err(failure),
            (Ok(preview), _) if has_steps => change.go_on(client, &self.change, &preview).await,
            (_, Some(plan)) if !is_steady && plan["state"] == "failed" => {
                Err(not_yet(name, &plan["state"], &format!("status {name}")))
            }
            // Only a repair takes rights away. The finding outlasts its cause by a moment.
            _ if !compared.drift.is_empty() && has_repair_steps(client, name).await => {
                Err(Failure::Stopped(format!(
                    "the nodes of {name} differ from the spec in a way that `apply` does not mend: reeve repair {name}"
                )))
            }
            _ if is_steady => Ok(()),
            // The problem is unrelated to the file.
            _ => {
                let phase = text(&status["phase"]);
                let told = format!("  It is {phase}, which no file mends: reeve status {name}");
                if self.change.output.output.is_table() {
                    return tell(&told);
                }
                note(&told);
                Ok(())
            }
        }
    }

    /// Updates the labels, which needs no plan. Fails if they have changed since they were `shown`.
    /// Returns the updated topology.
    async fn label(
        &self,
        client: &Client,
        wanted: &Wanted,
        shown: &Value,
    ) -> Result<Value, Failure> {
        let name = &wanted.name;
        if self.change.propose {
            note(
                "Labels cannot be proposed, and stay as they are: apply the file without --propose.",
            );
            return Ok(shown.clone());
        }
        let question = format!("Give {name} these labels?");
        let agreed = self.change.yes || (terminal::is_attended() && prompts::confirm(&question)?);
        if !agreed {
            let why = "its labels were not changed: add --yes to go on";
            return Err(Failure::Consent(why.to_owned()));
        }
        let topology = path(&["topologies", name]);
        let now = client.get(&topology).await?;
        if now["labels"] != shown["labels"] {
            let why = format!(
                "somebody has changed the labels of {name} meanwhile: apply the file again"
            );
            return Err(Failure::Failed(why));
        }
        Ok(client.patch(&topology, &json!({ "labels": wanted.labels }), Some(&etag(&now))).await?)
    }
}
