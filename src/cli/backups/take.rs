//! `reeve backup`: one now, or from now on.

use clap::Args;
use clap_complete::ArgValueCandidates;
use serde_json::json;

use super::names::{topology, topology_name};
use super::progress::{contents, see_through};
use crate::cli::answers::{etag, path, text};
use crate::cli::change::{Change, ChangeArgs};
use crate::cli::completion;
use crate::cli::failure::Failure;

/// Back the data of a topology up, now or by a schedule
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve backup orders --reason 'before the release'
  reeve backup orders --schedule '0 2 * * *' --keep 30d   # changes the spec
  reeve backup orders --continuous                        # so does this")]
pub struct BackupArgs {
    /// The name of a topology
    #[arg(value_name = "TOPOLOGY", value_parser = topology_name, add = ArgValueCandidates::new(completion::topologies))]
    name: String,

    /// Where to keep it, if not where the spec says
    #[arg(long, value_name = "NAME")]
    repository: Option<String>,

    /// Have backups taken at these times, in the five fields of cron
    #[arg(long, value_name = "CRON")]
    schedule: Option<String>,

    /// The time zone of the schedule, such as Europe/Berlin
    #[arg(long, value_name = "ZONE")]
    time_zone: Option<String>,

    /// Have backups kept for so long, such as 36h or 14d
    #[arg(long, value_name = "TIME")]
    keep: Option<String>,

    /// Have every write archived, so that any second can be restored
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    continuous: Option<bool>,

    #[command(flatten)]
    change: ChangeArgs,
}

impl BackupArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let (client, change) = (self.change.server.connect()?, &self.change);
        let now = topology(&client, &self.name).await?;
        let lasting = [
            ("schedule", json!(self.schedule)),
            ("time_zone", json!(self.time_zone)),
            ("keep", json!(self.keep)),
            ("continuous", json!(self.continuous)),
        ];
        if lasting.iter().any(|(_, value)| !value.is_null()) {
            let mut spec = now["spec"].clone();
            for (field, value) in lasting
                .into_iter()
                .chain([("repository", json!(self.repository))])
                .filter(|(_, value)| !value.is_null())
            {
                spec["backup"][field] = value;
            }
            return Change::replace(&self.name, &spec, etag(&now)).carry_out(&client, change).await;
        }
        if change.dry_run || change.propose {
            return Err(Failure::Usage("one backup changes nothing, so it has no preview: leave --dry-run and --propose out".to_owned()));
        }
        let body = json!({ "repository": self.repository, "reason": change.reason });
        let backup = client.post(&path(&["topologies", &self.name, "backups"]), &body).await?;
        if change.no_wait {
            return change.output.output.show(&backup, || {
                format!(
                    "The backup {} has begun.\n  see it: reeve backups {}",
                    text(&backup["id"]),
                    self.name
                )
            });
        }
        let backup = see_through(&client, backup, "reading").await?;
        change.output.output.show(&backup, || {
            format!(
                "{}: {} in {}\n  restore it: reeve restore {0} --backup {}",
                self.name,
                contents(&backup),
                text(&backup["repository"]),
                text(&backup["id"])
            )
        })
    }
}
