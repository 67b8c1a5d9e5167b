//! `reeve restore` and `reeve clone`.

use std::path::PathBuf;

use chrono::{DateTime, Local, NaiveDateTime, NaiveTime, TimeDelta, Utc};
use clap::Args;
use clap_complete::ArgValueCandidates;
use serde_json::{Value, json};

use super::files::upload;
use super::names::{topology, topology_name};
use crate::cli::answers::text;
use crate::cli::change::{Change, ChangeArgs};
use crate::cli::completion;
use crate::cli::failure::Failure;
use crate::cli::terminal::note;
use crate::clock;
use crate::domain::model::moment;

/// Bring data back: from a backup, a time, or before a flush
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve restore orders --before flush
  reeve restore orders --at 14:02:55 --keys 'cart:*'   # the other keys keep serving
  reeve restore orders --backup 01a203a3-faa5-7044-844c-286351a91d99
  reeve restore orders --file dump.rdb")]
pub struct RestoreArgs {
    /// The topology that is written
    #[arg(value_name = "TOPOLOGY", value_parser = topology_name, add = ArgValueCandidates::new(completion::topologies))]
    name: String,

    /// The topology whose backups are used, if not its own
    #[arg(long, value_name = "TOPOLOGY")]
    from: Option<String>,

    /// This backup, as `reeve backups` lists it
    #[arg(long, group = "state", conflicts_with = "from", value_name = "ID")]
    backup: Option<String>,

    /// RDB files on this machine: one, or one for each shard
    #[arg(long, group = "state", conflicts_with = "from", num_args = 1..)]
    file: Vec<PathBuf>,

    #[command(flatten)]
    what: What,
}

/// Copy the data of one topology into another, from its backups
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  reeve backup orders && reeve clone orders staging\n  reeve clone orders staging --at -1h"
)]
pub struct CloneArgs {
    /// The topology whose backups are used
    #[arg(add = ArgValueCandidates::new(completion::topologies))]
    from: String,

    /// The topology that is written
    #[arg(add = ArgValueCandidates::new(completion::topologies))]
    to: String,

    #[command(flatten)]
    what: What,
}

#[derive(Debug, Args)]
struct What {
    /// The state at this time: 14:02:55 or '2027-01-31 14:02:55' in local time, 2027-01-31T14:02:55Z, or -10m
    #[arg(long, group = "state", value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    at: Option<DateTime<Utc>>,

    /// The state before the last `flush`, `failover` or `restore`, or before a point that `reeve backups` lists
    #[arg(long, group = "state", value_name = "POINT")]
    before: Option<String>,

    /// Only keys that match this pattern, while the others keep serving; may be repeated
    #[arg(long, value_name = "GLOB")]
    keys: Vec<String>,

    /// What becomes of keys that are there [default: discard; with --keys, replace]
    #[arg(long, value_parser = ["discard", "replace", "keep"])]
    existing: Option<String>,

    /// With `shifted`, each key gets the time to live that it had then [default: original]
    #[arg(long, value_parser = ["original", "shifted"])]
    expiries: Option<String>,

    #[command(flatten)]
    change: ChangeArgs,
}

/// Takes times as the command line prints them, too. A time of day means the last one that has passed.
fn time(text: &str) -> Result<DateTime<Utc>, &'static str> {
    let now = clock::now().with_timezone(&Local).naive_local();
    let of_day = text
        .parse::<NaiveTime>()
        .ok()
        .map(|time| now.date().and_time(time))
        .map(|at| if at > now { at - TimeDelta::days(1) } else { at });
    let with_date = ["%Y-%m-%d %H:%M:%S%.f", "%Y-%m-%d %H:%M"]
        .iter()
        .find_map(|format| NaiveDateTime::parse_from_str(&text.replacen('T', " ", 1), format).ok());
    match of_day.or(with_date) {
        Some(local) => local.and_local_timezone(Local).single().map(|at| at.to_utc()).ok_or("the clocks were changed then: write it with its offset, as in 2027-10-31T02:30:00+02:00"),
        None => moment::read(text, clock::now()).ok_or("write a time like 14:02:55, 2027-01-31T14:02:55Z or -10m"),
    }
}

impl What {
    async fn restore(
        self,
        name: &str,
        mut intent: Value,
        files: &[PathBuf],
    ) -> Result<(), Failure> {
        let client = self.change.server.connect()?;
        topology(&client, name).await?;
        if !files.is_empty() {
            intent["backup"] = upload(&client, files, None).await?["id"].take();
            note(&format!(
                "Reeve has the data now: --backup {} names it from here on.",
                text(&intent["backup"])
            ));
        }
        let keys = Some(self.keys).filter(|keys| !keys.is_empty());
        for (field, value) in [
            ("kind", json!("restore")),
            ("at", json!(self.at)),
            ("before", json!(self.before)),
            ("keys", json!(keys)),
            ("existing", json!(self.existing)),
            ("expiries", json!(self.expiries)),
        ] {
            intent[field] = value;
        }
        Change::intent(name, intent).carry_out(&client, &self.change).await
    }
}

impl RestoreArgs {
    pub async fn run(self) -> Result<(), Failure> {
        self.what
            .restore(&self.name, json!({ "from": self.from, "backup": self.backup }), &self.file)
            .await
    }
}

impl CloneArgs {
    pub async fn run(self) -> Result<(), Failure> {
        self.what.restore(&self.to, json!({ "from": self.from }), &[]).await
    }
}
