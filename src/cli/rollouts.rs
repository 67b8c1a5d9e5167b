//! One change on many topologies: `reeve rollout`.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use futures::StreamExt;
use serde_json::{Map, Value, json};

use super::answers::{list, number, path, text, with_query};
use super::certificates::CertificateFiles;
use super::change::{ChangeArgs, agree};
use super::consent;
use super::failure::Failure;
use super::interrupt;
use super::output::OutputArgs;
use super::pairs::{object, pair};
use super::prompts;
use super::restarts::How;
use super::server::ServerArgs;
use super::table::table;
use super::terminal::{coloured, is_attended, note, print, tell};
use super::whole_topology::NewSettings;
use super::words::time;
use crate::client::Client;
use crate::domain::model::text::{count, shortened};

/// Change many topologies in waves, and stop where something goes wrong
#[derive(Debug, Args)]
#[command(after_help = "\
Without a command it lists the rollouts. ID may be left out for the newest one;
pause then takes the newest one that runs.

Examples:
  reeve rollout set maxmemory-policy=allkeys-lru --label team=shop
  reeve rollout upgrade 7.2.5 --how hook --all --waves 1,10%,rest --window 'Sat 02:00-05:00 Europe/Berlin'
  reeve rollout rolling-restart --how shutdown --topology canary --label team=shop --dry-run
  reeve rollout resume --skip orders")]
pub struct RolloutArgs {
    #[command(subcommand)]
    verb: Option<Verb>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Subcommand)]
enum Verb {
    /// Give all nodes other settings
    Set {
        #[command(flatten)]
        settings: NewSettings,
        #[command(flatten)]
        many: Many,
    },
    /// Restart all nodes while they serve
    RollingRestart {
        /// Who starts a node again
        #[arg(long, value_enum)]
        how: How,
        #[command(flatten)]
        many: Many,
    },
    /// Have all nodes run another version
    Upgrade {
        /// The version, as INFO has it
        version: String,
        /// Whose server it is, where that changes
        #[arg(long, value_parser = ["redis", "valkey"])]
        flavor: Option<String>,
        /// Who installs it and starts a node again
        #[arg(long, value_parser = How::changing())]
        how: How,
        #[command(flatten)]
        many: Many,
    },
    /// Have nodes load renewed certificates
    RotateCertificates {
        #[command(flatten)]
        files: CertificateFiles,
        #[command(flatten)]
        many: Many,
    },
    /// Give the nodes another password
    RotateCredential {
        /// Which credential of the specs, such as admin
        role: String,
        /// The stored credential that takes its place
        #[arg(long, value_name = "NAME")]
        to: String,
        #[command(flatten)]
        many: Many,
    },
    /// Move primaries away from a zone, for work on it
    Drain {
        #[arg(long)]
        zone: String,
        #[command(flatten)]
        many: Many,
    },
    /// Allow the nodes of a zone to be primary again
    Undrain {
        #[arg(long)]
        zone: String,
        #[command(flatten)]
        many: Many,
    },
    /// Move primaries back to where the specs prefer them
    MovePrimaries {
        #[command(flatten)]
        many: Many,
    },
    /// Even out the shards of clusters
    Rebalance {
        /// What is to be even
        #[arg(long, value_parser = ["slots", "keys", "bytes"], default_value = "slots")]
        by: String,
        #[command(flatten)]
        many: Many,
    },
    /// Make the nodes as is wanted of them
    Repair {
        #[command(flatten)]
        many: Many,
    },
    /// Follow a rollout until it ends or stops
    Watch { id: Option<String> },
    /// Start a rollout that was only proposed
    Start {
        id: Option<String>,
        /// Accept a hazard by its id; may be repeated
        #[arg(long, value_name = "ID")]
        accept: Vec<String>,
        /// Do not ask whether to go on
        #[arg(short, long)]
        yes: bool,
    },
    /// Begin nothing more, and pause what is at work
    Pause { id: Option<String> },
    /// Go on, and try again what failed
    Resume {
        id: Option<String>,
        /// Leave this topology out from now on; may be repeated
        #[arg(long, value_name = "TOPOLOGY")]
        skip: Vec<String>,
        /// Accept a hazard by its id; may be repeated
        #[arg(long, value_name = "ID")]
        accept: Vec<String>,
    },
    /// End it; what was changed stays so
    Cancel { id: Option<String> },
    /// Take back what a rollout changed that is over
    Revert {
        id: Option<String>,
        /// Leave this topology as it is; may be repeated
        #[arg(long, value_name = "TOPOLOGY")]
        except: Vec<String>,
        /// Accept a hazard by its id; may be repeated
        #[arg(long, value_name = "ID")]
        accept: Vec<String>,
        /// Go back now, also outside of the rollout's windows
        #[arg(long)]
        without_windows: bool,
        /// Only propose it, for somebody else to start
        #[arg(long)]
        propose: bool,
        /// Do not ask whether to go on
        #[arg(short, long)]
        yes: bool,
    },
}

/// Which topologies, and how fast.
#[derive(Debug, Args)]
struct Many {
    /// All topologies
    #[arg(long)]
    all: bool,
    /// Topologies with this label; with several, those that have all of them
    #[arg(short, long, value_name = "NAME=VALUE", value_parser = pair)]
    label: Vec<(String, String)>,
    /// This topology, which comes before those with the labels; may be repeated
    #[arg(long, value_name = "TOPOLOGY")]
    topology: Vec<String>,
    /// Not this topology; may be repeated
    #[arg(long, value_name = "TOPOLOGY")]
    except: Vec<String>,
    /// How many change first, and how many after them
    #[arg(long, value_name = "SIZES", value_delimiter = ',', default_value = "1,10%,rest")]
    waves: Vec<String>,
    /// How many change at the same time
    #[arg(long, value_name = "NUMBER", default_value_t = 5)]
    at_once: u32,
    /// How many of those may have nodes on the same machine
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    per_host: u32,
    /// How many of those may have nodes in the same zone
    #[arg(long, value_name = "NUMBER")]
    per_zone: Option<u32>,
    /// How long to rest after a wave
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    pause_seconds: u32,
    /// Work only within these hours, for example 'Sat 02:00-05:00 Europe/Berlin'; may be repeated
    #[arg(long, value_name = "HOURS")]
    window: Vec<String>,
    /// Stop on a new finding from this severity on
    #[arg(long, value_parser = ["critical", "warning", "info", "none"], default_value = "critical")]
    stop_on: String,
    /// Stop when a primary took no writes for longer than this
    #[arg(long, value_name = "MS")]
    stop_on_unavailable_ms: Option<u64>,
    /// Stop when a changed node takes longer than this to answer
    #[arg(long, value_name = "MS")]
    stop_on_latency_ms: Option<u64>,
    /// Stop when your job takes longer than this for a node
    #[arg(long, value_name = "SECONDS")]
    stop_on_hook_seconds: Option<u32>,
    #[command(flatten)]
    change: ChangeArgs,
}

impl Many {
    fn body(&self, intent: &Value, accepted: &[String]) -> Value {
        let mut plan = json!({ "accept": accepted, "start": !self.change.propose });
        if let Some(reason) = &self.change.reason {
            plan["reason"] = json!(reason);
        }
        json!({
            "select": { "all": self.all, "labels": object(&self.label), "topologies": self.topology,
                        "except": self.except },
            "intent": intent, "waves": self.waves,
            "limits": { "at_once": self.at_once, "per_host": self.per_host, "per_zone": self.per_zone },
            "pause_seconds": self.pause_seconds, "windows": self.window,
            "stop_on": { "finding": self.stop_on, "unavailable_ms": self.stop_on_unavailable_ms,
                         "latency_ms": self.stop_on_latency_ms, "hook_seconds": self.stop_on_hook_seconds },
            "plan": plan,
        })
    }

    /// Previews the rollout, gets consent, then submits and follows it.
    async fn carry_out(self, intent: Value) -> Result<(), Failure> {
        let change = &self.change;
        if change.supersede {
            let why =
                "a rollout waits until a topology's other plan has ended; leave --supersede out";
            return Err(Failure::Usage(why.to_owned()));
        }
        let (client, format) = (change.server.connect()?, &change.output.output);
        let body = self.body(&intent, &change.accept);
        let preview = client.post("/v1/rollouts/preview", &body).await?;
        if change.dry_run {
            format.show(&preview, || shown(&preview))?;
            let refuses = |one: &Value| one["refused"].is_string() && one["awaits_plan"].is_null();
            if list(&preview["topologies"]).iter().any(refuses) {
                let why = "it would not start: mend the topologies that refuse, or leave them out with --except";
                return Err(Failure::Failed(why.to_owned()));
            }
            return Ok(());
        }
        if format.is_table() {
            tell(&shown(&preview))?;
        } else if !change.yes && is_attended() {
            note(&shown(&preview));
        }
        let accepted = agree(&as_one(&preview), change)?;
        let mut body = self.body(&intent, &accepted);
        // Labels may select more topologies by now than the preview showed.
        let names: Vec<_> = list(&preview["topologies"]).iter().map(|t| &t["topology"]).collect();
        body["select"] = json!({ "topologies": names });
        let rollout = client.post("/v1/rollouts", &body).await?;
        if change.propose {
            return format.show(&rollout, || proposed(&rollout));
        }
        if change.no_wait {
            let id = text(&rollout["id"]);
            return format.show(&rollout, || {
                format!("The rollout has begun.\n  follow it: reeve rollout watch {id}")
            });
        }
        follow(&client, text(&rollout["id"]), &change.output).await
    }
}

fn proposed(rollout: &Value) -> String {
    let id = text(&rollout["id"]);
    format!(
        "It is proposed, and nothing was changed.\n  start it, or have somebody else do so: reeve rollout start {id}"
    )
}

/// Merges the hazards of all topologies into the shape of a plan preview.
fn as_one(preview: &Value) -> Value {
    let topologies = list(&preview["topologies"]).iter();
    let hazards: Vec<&Value> = topologies.flat_map(|t| list(&t["hazards"])).collect();
    json!({ "hazards": hazards, "consent_needed": preview["consent_needed"] })
}

fn shown(preview: &Value) -> String {
    let row = |topology: &Value| {
        let what = match topology["refused"].as_str() {
            Some(_) if topology["awaits_plan"].is_string() => {
                format!("waits for plan {}", text(&topology["awaits_plan"]))
            }
            Some(why) => coloured(why, "warning"),
            None => match number(&topology["steps"]) {
                0 => "no node is changed".to_owned(),
                steps => count(steps, "step"),
            },
        };
        vec![topology["wave"].to_string(), text(&topology["topology"]).to_owned(), what]
    };
    let rows: Vec<_> = list(&preview["topologies"]).iter().map(row).collect();
    let all = as_one(preview);
    let hazards = list(&all["hazards"]);
    let mut lines = vec![table(&["wave", "topology", "what is done"], &rows)];
    // Group by message, since many topologies have the same warning.
    let mut warned: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for topology in list(&preview["topologies"]) {
        for warning in list(&topology["warnings"]) {
            warned.entry(text(&warning["message"])).or_default().push(text(&topology["topology"]));
        }
    }
    for (message, names) in warned {
        lines.push(format!("{}: {}: {message}", coloured("warning", "warning"), names.join(", ")));
    }
    if !hazards.is_empty() {
        lines.push(format!("What it may harm:\n{}", consent::listed(hazards)));
    }
    lines.join("\n")
}

async fn follow(client: &Client, id: &str, output: &OutputArgs) -> Result<(), Failure> {
    let advice = format!(
        "The rollout goes on.\n  follow it: reeve rollout watch {id}\n  stop it:   reeve rollout pause {id}"
    );
    interrupt::or_else(advice, show_progress(client, id, output)).await
}

/// Prints each topology's progress until the rollout ends or pauses.
async fn show_progress(client: &Client, id: &str, output: &OutputArgs) -> Result<(), Failure> {
    let mut messages = client.events(&path(&["rollouts", id, "stream"]), None);
    let mut told = Map::new();
    let mut last_why = Value::Null;
    loop {
        let rollout = match messages.next().await {
            Some(message) => message?.json(),
            None => client.get(&path(&["rollouts", id])).await?,
        };
        if output.output.is_table() {
            for topology in list(&rollout["topologies"]) {
                let (name, state) = (text(&topology["topology"]), &topology["state"]);
                // For a running plan, `why` is what it waits for, such as a node's restart.
                let why =
                    topology["why"].as_str().filter(|_| *state != "waiting" && *state != "skipped");
                let now = json!([state, why]);
                let is_known = |was: &Value| *was == now || (why.is_none() && was[0] == *state);
                if *state != "waiting" && !told.get(name).is_some_and(is_known) {
                    let why = why.map(|why| format!(": {why}")).unwrap_or_default();
                    tell(&format!(
                        "wave {}  {name}  {}{why}",
                        topology["wave"],
                        state_word(state)
                    ))?;
                    told.insert(name.to_owned(), now);
                }
            }
            if rollout["state"] == "running"
                && !rollout["why"].is_null()
                && rollout["why"] != last_why
            {
                note(text(&rollout["why"]));
            }
            last_why.clone_from(&rollout["why"]);
        }
        match text(&rollout["state"]) {
            "succeeded" => {
                return output.output.show(&rollout, || done(&rollout));
            }
            "cancelled" => {
                return Err(Failure::Stopped(format!(
                    "the rollout was cancelled; what it changed stays so\n  take it back: reeve rollout revert {id}"
                )));
            }
            "paused" => {
                return Err(Failure::Stopped(format!(
                    "the rollout stopped: {}\n  go on:          reeve rollout resume {id}\n  leave one out:  reeve rollout resume {id} --skip TOPOLOGY\n  end it:         reeve rollout cancel {id}",
                    text(&rollout["why"])
                )));
            }
            _ => {}
        }
    }
}

/// A skipped topology may be left with a paused plan, which blocks other changes.
fn done(rollout: &Value) -> String {
    let skipped = list(&rollout["topologies"]).iter().filter(|t| t["state"] == "skipped");
    let lines = skipped.map(|t| format!("  skipped, see: reeve status {}", text(&t["topology"])));
    [coloured("Done.", "good")].into_iter().chain(lines).collect::<Vec<_>>().join("\n")
}

fn state_word(state: &Value) -> String {
    match text(state) {
        "succeeded" => coloured("done", "good"),
        "failed" => coloured("failed", "critical"),
        other => other.to_owned(),
    }
}

impl RolloutArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        matches!(self.verb, None | Some(Verb::Watch { .. }))
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (id, verb, body) = match self.verb {
            None => return listed(&self.server.connect()?, &self.output).await,
            Some(Verb::Set { settings, many }) => return many.carry_out(settings.intent()).await,
            Some(Verb::RotateCertificates { files, many }) => {
                return many.carry_out(files.intent()).await;
            }
            Some(Verb::RotateCredential { to, role, many }) => {
                let intent = json!({ "kind": "rotate_credential", "role": role, "to": to });
                return many.carry_out(intent).await;
            }
            Some(Verb::RollingRestart { how, many }) => {
                return many
                    .carry_out(json!({ "kind": "rolling_restart", "how": how.word() }))
                    .await;
            }
            Some(Verb::Upgrade { version, flavor, how, many }) => {
                let mut intent = json!({ "kind": "upgrade", "to": version, "how": how.word() });
                if let Some(flavor) = flavor {
                    intent["flavor"] = json!(flavor);
                }
                return many.carry_out(intent).await;
            }
            Some(Verb::Drain { zone, many }) => {
                return many.carry_out(json!({ "kind": "drain", "zone": zone })).await;
            }
            Some(Verb::Undrain { zone, many }) => {
                return many.carry_out(json!({ "kind": "undrain", "zone": zone })).await;
            }
            Some(Verb::MovePrimaries { many }) => {
                return many.carry_out(json!({ "kind": "move_primaries" })).await;
            }
            Some(Verb::Rebalance { by, many }) => {
                return many.carry_out(json!({ "kind": "rebalance", "by": by })).await;
            }
            Some(Verb::Repair { many }) => {
                return many.carry_out(json!({ "kind": "repair" })).await;
            }
            Some(Verb::Watch { id }) => (id, "watch", json!({})),
            Some(Verb::Start { id, accept, yes }) => {
                let id = agreed(&self.server.connect()?, id, "start", yes).await?;
                (Some(id), "start", json!({ "accept": accept }))
            }
            Some(Verb::Pause { id }) => (id, "pause", json!({})),
            Some(Verb::Resume { id, skip, accept }) => {
                (id, "resume", json!({ "skip": skip, "accept": accept }))
            }
            Some(Verb::Cancel { id }) => (id, "cancel", json!({})),
            Some(Verb::Revert { id, except, accept, without_windows, propose, yes }) => {
                let id = agreed(&self.server.connect()?, id, "revert", yes || propose).await?;
                let plan = json!({ "accept": accept, "start": !propose });
                (
                    Some(id),
                    "revert",
                    json!({ "except": except, "without_windows": without_windows, "plan": plan }),
                )
            }
        };
        let client = self.server.connect()?;
        let id = named_or_newest(&client, id, verb).await?;
        if verb == "watch" {
            return follow(&client, &id, &self.output).await;
        }
        let rollout = client.post(&path(&["rollouts", &id, verb]), &body).await?;
        match verb {
            "pause" => self.output.output.show(&rollout, || {
                format!("Nothing more begins, and plans at work pause at their next safe points.\n  let it go on: reeve rollout resume {id}")
            }),
            "cancel" => self.output.output.show(&rollout, || {
                "It ends when the plans at work have reached a safe point. What was changed stays so.".to_owned()
            }),
            _ if rollout["state"] == "proposed" => {
                self.output.output.show(&rollout, || proposed(&rollout))
            }
            _ => follow(&client, text(&rollout["id"]), &self.output).await,
        }
    }
}

/// Shows which rollout is to be started or reverted, and asks. Returns its id.
async fn agreed(
    client: &Client,
    id: Option<String>,
    verb: &str,
    yes: bool,
) -> Result<String, Failure> {
    let id = named_or_newest(client, id, verb).await?;
    let rollout = client.get(&path(&["rollouts", &id])).await?;
    let (by, at) = (text(&rollout["requested_by"]), time(&rollout["created_at"]));
    note(&format!("to {verb}: {}, asked for by {by}, {at}", what(&rollout)));
    if verb == "start" && rollout["state"] == "proposed" {
        note(&shown(&client.post(&path(&["rollouts", &id, "preview"]), &json!({})).await?));
    }
    if yes || (is_attended() && prompts::confirm("Go on?")?) {
        return Ok(id);
    }
    Err(Failure::Consent(format!("nothing was changed: add --yes to {verb} the rollout")))
}

/// A rollout's change, with its settings or target. A revert keeps the intent of what it undoes.
fn what(rollout: &Value) -> String {
    let intent = &rollout["intent"];
    let revert = rollout["reverts"].is_string().then_some("revert of");
    let named = ["kind", "zone", "to"].into_iter().filter_map(|field| intent[field].as_str());
    let settings = intent["settings"].as_object().into_iter().flatten();
    let settings = settings.map(|(name, value)| format!("{name}={}", text(value)));
    revert.into_iter().chain(named).map(str::to_owned).chain(settings).collect::<Vec<_>>().join(" ")
}

/// The given id, or that of the newest rollout. `pause` prefers a running one; `cancel` refuses if only an older
/// one is running; `revert` refuses a revert, since it would bring the change back.
async fn named_or_newest(
    client: &Client,
    id: Option<String>,
    verb: &str,
) -> Result<String, Failure> {
    if let Some(id) = id {
        return Ok(id);
    }
    let rollouts = client.get(&with_query("/v1/rollouts", &[("limit", Some("200"))])).await?;
    let (all, stops) = (list(&rollouts["items"]), matches!(verb, "pause" | "cancel"));
    let running = all.iter().find(|rollout| stops && rollout["state"] == "running");
    if verb == "cancel" && running.is_some() && running != all.first() {
        let why =
            "an older rollout still runs: name the one to cancel, as `reeve rollout` lists them";
        return Err(Failure::Usage(why.to_owned()));
    }
    if let Some(undo) = all.first().filter(|r| verb == "revert" && r["reverts"].is_string()) {
        return Err(Failure::Usage(format!(
            "the newest rollout is a revert already ({})\n  take back what it has left: reeve rollout revert {}\n  make the change again:      reeve rollout revert {}",
            text(&undo["state"]),
            text(&undo["reverts"]),
            text(&undo["id"])
        )));
    }
    let id = running.or(all.first()).and_then(|rollout| rollout["id"].as_str());
    id.map(str::to_owned).ok_or_else(|| Failure::Failed("there is no rollout yet".to_owned()))
}

async fn listed(client: &Client, output: &OutputArgs) -> Result<(), Failure> {
    let rollouts = client.get("/v1/rollouts").await?;
    if let Some(data) = output.output.data(&rollouts["items"])? {
        return print(&data);
    }
    let row = |rollout: &Value| {
        let topologies = list(&rollout["topologies"]);
        let with = |state: &str| topologies.iter().filter(|one| one["state"] == state).count();
        let skipped = match with("skipped") {
            0 => String::new(),
            skipped => format!(", {skipped} skipped"),
        };
        vec![
            time(&rollout["created_at"]),
            shortened(&what(rollout), 50),
            text(&rollout["state"]).to_owned(),
            format!("{} of {}{skipped}", with("succeeded"), topologies.len()),
            text(&rollout["requested_by"]).to_owned(),
            text(&rollout["id"]).to_owned(),
            text(&rollout["why"]).to_owned(),
        ]
    };
    let rows: Vec<_> = list(&rollouts["items"]).iter().map(row).collect();
    if rows.is_empty() {
        return tell("There was no rollout yet.\n  begin one: reeve rollout --help");
    }
    tell(&table(&["time", "intent", "state", "done", "by", "id", "why"], &rows))
}
