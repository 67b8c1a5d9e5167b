//! `reeve backups`: what there is, and what is done with one of them.

use std::path::PathBuf;

use clap::Args;
use clap_complete::ArgValueCandidates;
use serde_json::{Value, json};

use super::files::{download, upload};
use super::progress::{contents, see_through};
use crate::cli::answers::{all, list, path, text};
use crate::cli::completion;
use crate::cli::failure::Failure;
use crate::cli::output::OutputArgs;
use crate::cli::server::ServerArgs;
use crate::cli::table::table;
use crate::cli::terminal::tell;
use crate::cli::words::time;

// Options and no verbs, since a topology may be named like one.
/// List backups and the times that can be restored; verify, fetch, bring or delete one
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve backups orders
  reeve backups --verify 01a203a3-faa5-7044-844c-286351a91d99
  reeve backups --download 01a203a3-faa5-7044-844c-286351a91d99 --to files
  reeve backups --upload dump.rdb")]
pub struct BackupsArgs {
    /// Only those of this topology, which may be deleted by now
    #[arg(group = "what", add = ArgValueCandidates::new(completion::topologies))]
    topology: Option<String>,

    /// Read this backup back again
    #[arg(long, group = "what", value_name = "ID")]
    verify: Option<String>,

    /// Delete this backup before it expires
    #[arg(long, group = "what", value_name = "ID")]
    delete: Option<String>,

    /// Fetch this backup as plain RDB files, or a salvage as commands
    #[arg(long, group = "what", value_name = "ID")]
    download: Option<String>,

    /// The folder for those files [default: this one]
    #[arg(long, requires = "download", value_name = "FOLDER")]
    to: Option<PathBuf>,

    /// Make a backup of RDB files: one, or one for each shard
    #[arg(long, group = "what", num_args = 1.., value_name = "FILE")]
    upload: Vec<PathBuf>,

    /// Where to keep those [default: local]
    #[arg(long, requires = "upload", value_name = "NAME")]
    repository: Option<String>,

    #[command(flatten)]
    output: OutputArgs,

    #[command(flatten)]
    server: ServerArgs,
}

impl BackupsArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.delete.is_none() && self.upload.is_empty()
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (client, format) = (self.server.connect()?, &self.output.output);
        if let Some(id) = &self.verify {
            let backup = see_through(
                &client,
                client.post(&path(&["backups", id, "verify"]), &json!({})).await?,
                "verifying",
            )
            .await?;
            return format.show(&backup, || format!("The backup is good: {}", contents(&backup)));
        }
        if let Some(id) = &self.delete {
            client.delete(&path(&["backups", id]), None).await?;
            return tell("The backup is deleted.");
        }
        if let Some(id) = &self.download {
            return download(&client, id, &self.to.unwrap_or_else(|| ".".into())).await;
        }
        if !self.upload.is_empty() {
            let backup = upload(&client, &self.upload, self.repository.as_deref()).await?;
            return format.show(&backup, || {
                format!(
                    "{}\n  restore it: reeve restore TOPOLOGY --backup {}",
                    contents(&backup),
                    text(&backup["id"])
                )
            });
        }
        let backups =
            all(&client, "/v1/backups", &[("topology", self.topology.as_deref())]).await?;
        let recovery = match &self.topology {
            Some(name) => client.get(&path(&["topologies", name, "recovery"])).await?,
            None => Value::Null,
        };
        format.show(&json!(backups), || {
            [vec![listed(&backups)], times(&recovery)].concat().join("\n")
        })
    }
}

fn listed(backups: &[Value]) -> String {
    if backups.is_empty() {
        return "There is no backup yet.\n  take one: reeve backup TOPOLOGY".to_owned();
    }
    let row = |backup: &Value| {
        let field = |name: &str| text(&backup[name]).to_owned();
        let state = match (text(&backup["state"]), backup["error"].as_str()) {
            (state, Some(why)) => format!("{state}: {why}"),
            ("succeeded", None) => contents(backup),
            (state, None) => state.to_owned(),
        };
        vec![
            time(&backup["taken_at"]),
            field("topology"),
            field("kind"),
            state,
            field("repository"),
            field("id"),
        ]
    };
    table(
        &["taken", "topology", "kind", "holds", "repository", "id"],
        &backups.iter().map(row).collect::<Vec<_>>(),
    )
}

fn times(recovery: &Value) -> Vec<String> {
    let windows = list(&recovery["windows"]).iter().map(|window| {
        format!("--at any time from {} to {}", time(&window["from"]), time(&window["to"]))
    });
    let points = list(&recovery["points"]).iter().map(|point| {
        format!(
            "--before {}  {}, {}",
            text(&point["id"]),
            time(&point["at"]),
            text(&point["detail"])
        )
    });
    let lines: Vec<String> = windows.chain(points).map(|line| format!("  {line}")).collect();
    (!lines.is_empty())
        .then(|| "`reeve restore` also takes".to_owned())
        .into_iter()
        .chain(lines)
        .collect()
}
