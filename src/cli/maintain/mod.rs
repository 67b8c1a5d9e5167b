//! `reeve maintain`: restarts the hosts of a zone, or one host, under all topologies that have nodes there.
//!
//! The job is made of ordinary plans, and keeps nothing on this machine. What it has to put back is in the nodes'
//! [`notes`], and which hosts are done shows in the [`plans`]. So each run looks, and does what is missing.
//!
//! [`selection`] finds the nodes, [`checks`] says what stands in the way, and [`job`] has the steps.

mod checks;
mod job;
mod notes;
mod plans;
mod selection;

use std::time::Duration;

use clap::builder::NonEmptyStringValueParser;
use clap::{ArgGroup, Args};

use self::job::Job;
use self::notes::Notes;
use self::plans::Plans;
use self::selection::{Place, Selection};
use super::answers::all;
use super::failure::Failure;
use super::restarts::How;
use super::server::ServerArgs;
use super::terminal::{coloured, is_attended, note, tell};
use super::topology::exists;
use super::{interrupt, prompts};

const UNFINISHED: &str =
    "The maintenance is unfinished. The same command goes on with it; with --abort, it ends it.";

/// Restart the hosts of a zone in turn, under all topologies there
#[derive(Debug, Args)]
#[command(
    override_usage = "reeve maintain [OPTIONS] <--zone|--host> <--how|--run|--abort>",
    group(ArgGroup::new("place").required(true)),
    group(ArgGroup::new("way").required(true).multiple(true)),
    after_help = "\
Moves primaries away, has each host restarted while its nodes are silenced, waits until all is steady, and moves the
primaries back. If it is stopped, run it again.

Examples:
  reeve maintain --zone a --how wait-for-operator
  reeve maintain --zone a --run './patch-and-reboot \"$REEVE_HOST\"' --yes
  reeve maintain --host 10.0.0.1 --abort"
)]
pub struct MaintainArgs {
    /// All hosts of this zone
    #[arg(long, group = "place", value_parser = NonEmptyStringValueParser::new())]
    zone: Option<String>,
    /// This host, by its name in the specs or by its address
    #[arg(long, group = "place", value_parser = NonEmptyStringValueParser::new())]
    host: Option<String>,
    /// Who starts a node again
    #[arg(long, value_enum, group = "way")]
    how: Option<How>,
    /// A shell command that restarts the host in `$REEVE_HOST`, with the nodes in `$REEVE_NODES`
    #[arg(long, value_name = "COMMAND", group = "way", conflicts_with = "how")]
    run: Option<String>,
    /// End an unfinished maintenance: restart no more, and put back what it changed
    #[arg(long, group = "way", conflicts_with = "dry_run")]
    abort: bool,
    /// Leave this topology out, although its nodes go down with their host; may be repeated
    #[arg(long, value_name = "TOPOLOGY")]
    except: Vec<String>,
    /// How long to wait for a plan, for a host or for health. A person may take any time
    #[arg(long, value_name = "SECONDS", default_value_t = 1800)]
    timeout: u32,
    /// Show the hosts and what stands in the way, and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Do not ask whether to go on. What may be lost still has to be accepted by its id
    #[arg(short, long)]
    yes: bool,
    /// Accept a hazard by its id; may be repeated
    #[arg(long, value_name = "ID")]
    accept: Vec<String>,
    /// Accept that failovers pause or refuse writes for longer than 250 ms, as with Sentinels
    #[arg(long)]
    accept_write_pauses: bool,
    #[command(flatten)]
    server: ServerArgs,
}

impl MaintainArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let place = match &self.zone {
            Some(zone) => Place::Zone(zone.clone()),
            None => Place::Host(self.host.clone().unwrap_or_default()),
        };
        for name in &self.except {
            exists(&client, Some(name)).await?;
        }
        let topologies = all(&client, "/v1/topologies", &[]).await?;
        let selection = Selection::of(place, &topologies, &self.except)?;
        let notes = Notes::read(&client, &selection).await?;
        let plans = Plans {
            client: &client,
            job: notes.job().to_owned(),
            accepted: &self.accept,
            accepts_write_pauses: self.accept_write_pauses,
            patience: Duration::from_secs(self.timeout.into()),
        };
        let how = self.how.unwrap_or(How::WaitForOperator);
        let place = &selection.place;
        if self.abort && !notes.has_begun() {
            return tell(&format!("No maintenance of {place} is unfinished."));
        }
        tell(&selection.shown())?;
        match notes.has_begun() {
            true => tell("This maintenance has begun before.")?,
            false => checks::refuse_unfit(&selection, &topologies, &plans, how).await?,
        }
        if self.dry_run {
            return Ok(());
        }
        self.agree()?;
        let mut job = Job {
            selection: &selection,
            except: &self.except,
            notes,
            plans,
            how,
            command: self.run.as_deref(),
        };
        let work = async {
            match self.abort {
                true => job.abort().await,
                false => job.carry_out(&topologies).await,
            }
        };
        let ended = interrupt::or_else("Stopped.".to_owned(), Box::pin(work)).await;
        ended.inspect_err(|_| note(UNFINISHED))?;
        tell(&coloured("Done.", "good"))
    }

    fn agree(&self) -> Result<(), Failure> {
        if self.yes || (is_attended() && prompts::confirm("Go on?")?) {
            return Ok(());
        }
        let why = "nothing was changed: add --yes to go on without being asked";
        Err(Failure::Consent(why.to_owned()))
    }
}
