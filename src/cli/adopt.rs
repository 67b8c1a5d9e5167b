//! `reeve adopt`: takes over a deployment that already runs, and changes nothing on it.

use std::path::PathBuf;

use clap::Args;
use serde_json::{Map, Value, json};

use super::answers::{list, text};
use super::failure::Failure;
use super::files::read;
use super::output::OutputArgs;
use super::pairs::{object, pair};
use super::prompts;
use super::server::ServerArgs;
use super::table::table;
use super::terminal::{self, coloured, tell};
use crate::domain::diagnosis::checklist::NOT_ASKED;
use crate::domain::model::text::list as listed;

/// Take over a deployment that already runs, as it is
#[derive(Debug, Args)]
#[command(after_help = "\
One node leads to all others. What Reeve finds is shown first.

Examples:
  reeve adopt orders 10.0.0.1:6379
  reeve adopt orders 10.0.0.1:6379 --admin orders-admin
  reeve adopt orders 10.0.0.1:6380 --tls --tls-ca ca.crt
  reeve adopt orders 10.0.0.1:6379 --zone 10.0.0.1:6379=a --zone 10.0.0.2:6379=b")]
pub struct AdoptArgs {
    /// The name that it gets
    #[arg(value_name = "TOPOLOGY")]
    name: String,
    /// Nodes of it; one that answers is enough
    #[arg(required = true, value_name = "HOST:PORT")]
    seeds: Vec<String>,
    /// The zone of a node; may be repeated
    #[arg(long, value_name = "HOST:PORT=ZONE", value_parser = pair)]
    zone: Vec<(String, String)>,
    /// A label; may be repeated
    #[arg(short, long, value_name = "NAME=VALUE", value_parser = pair)]
    label: Vec<(String, String)>,
    /// The stored credential with which Reeve logs in to the nodes
    #[arg(long, value_name = "CREDENTIAL")]
    admin: Option<String>,
    /// The one with which replicas log in to their primary
    #[arg(long, value_name = "CREDENTIAL")]
    replication: Option<String>,
    /// The one with which Reeve logs in to Sentinels
    #[arg(long, value_name = "CREDENTIAL")]
    sentinel: Option<String>,
    #[command(flatten)]
    tls: TlsArgs,
    /// Show what it would be, and store nothing
    #[arg(long)]
    dry_run: bool,
    /// Do not ask
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

/// How the nodes speak TLS.
#[derive(Debug, Args)]
pub struct TlsArgs {
    /// The nodes speak TLS on these ports; the system's authorities are trusted
    #[arg(long)]
    tls: bool,
    /// The certificates that may have signed those of the nodes, in PEM
    #[arg(long, value_name = "FILE")]
    tls_ca: Option<PathBuf>,
    /// The stored certificate that Reeve shows to nodes
    #[arg(long, value_name = "CREDENTIAL")]
    tls_credential: Option<String>,
    /// The name that the nodes' certificates have
    #[arg(long, value_name = "NAME")]
    tls_server_name: Option<String>,
    /// `full`, or `ca` for certificates that do not name the node
    #[arg(long, value_name = "PART")]
    tls_verify: Option<String>,
}

impl TlsArgs {
    /// The request's `tls` field; `None` if no TLS option was given.
    pub fn spec(&self) -> Result<Option<Value>, Failure> {
        let ca = self.tls_ca.as_deref().map(read).transpose()?;
        let fields = [
            ("ca", ca.as_ref()),
            ("credential", self.tls_credential.as_ref()),
            ("server_name", self.tls_server_name.as_ref()),
            ("verify", self.tls_verify.as_ref()),
        ];
        let given = fields.into_iter().filter_map(|(name, value)| Some((name, value?)));
        let tls: Map<String, Value> =
            given.map(|(name, value)| (name.to_owned(), json!(value))).collect();
        Ok((self.tls || !tls.is_empty()).then_some(Value::Object(tls)))
    }
}

impl AdoptArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let mut body = json!({
            "name": self.name, "seeds": self.seeds, "zones": object(&self.zone), "labels": object(&self.label),
            "credentials": { "admin": self.admin, "replication": self.replication, "sentinel": self.sentinel },
        });
        if let Some(tls) = self.tls.spec()? {
            body["tls"] = tls;
        }
        let format = &self.output.output;
        let preview = client.post("/v1/adoptions/preview", &body).await?;
        if self.dry_run {
            return format.show(&preview, || shown(&preview));
        }
        if format.is_table() {
            tell(&shown(&preview))?;
        } else if !self.yes && terminal::is_attended() {
            terminal::note(&shown(&preview));
        }
        let agreed = self.yes || (terminal::is_attended() && prompts::confirm("Take it over?")?);
        if !agreed {
            return Err(Failure::Consent(
                "nothing was stored: add --yes to take it over".to_owned(),
            ));
        }
        let adopted = client.post("/v1/adoptions", &body).await?;
        let next = || format!("{0} is taken over.\n  look at it: reeve status {0}", self.name);
        format.show(&adopted, next)
    }
}

/// Formats the preview: shards, warnings, and checks that did not pass.
fn shown(preview: &Value) -> String {
    let row = |shard: &Value| {
        let members: Vec<&str> = list(&shard["members"]).iter().map(text).collect();
        vec![shard["index"].to_string(), text(&shard["slots"]).replace(',', ", "), listed(&members)]
    };
    let rows: Vec<_> = list(&preview["layout"]["shards"]).iter().map(row).collect();
    let mode = match text(&preview["spec"]["mode"]) {
        "replication" => "replication (if Sentinels watch it, name one as a seed)",
        mode => mode,
    };
    let mut lines = vec![format!("mode: {mode}"), table(&["shard", "slots", "members"], &rows)];
    for warning in list(&preview["warnings"]) {
        lines.push(format!("{}: {}", coloured("warning", "warning"), text(&warning["message"])));
    }
    for item in list(&preview["checklist"]) {
        // Report an unreachable node once, not under every check.
        let is_told = |seen: &&Value| seen["verdict"] != "pass" && seen["saw"] != NOT_ASKED;
        let told: Vec<&Value> = list(&item["evidence"]).iter().filter(is_told).collect();
        if told.is_empty() {
            continue;
        }
        // A title states what should be so, and would read as a fact without the quotes.
        let verdict = match text(&item["verdict"]) {
            "fail" => coloured("not met", "critical"),
            _ => coloured("not known", "info"),
        };
        lines.push(format!("{verdict}: \"{}\"", text(&item["title"])));
        let line = |seen: &&Value| format!("  {}: {}", text(&seen["node"]), text(&seen["saw"]));
        lines.extend(told.iter().map(line));
    }
    lines.join("\n")
}
