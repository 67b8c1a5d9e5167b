//! `reeve demo`: shows Reeve at work on this machine.
//!
//! It starts a PostgreSQL, seven Redis nodes and a Reeve server of its own, and has the server make
//! a cluster of the nodes. It does so over the REST API, as any client would.

mod create;
mod deployment;
mod error;
mod keys;
mod recovery;
mod report;
mod screen;

use std::path::PathBuf;

use serde_json::json;
use tokio::signal::unix::{Signal, SignalKind, signal};

use self::deployment::Deployment;
use self::screen::{Screen, seconds};
use crate::client::Client;
use crate::servers::Folder;

pub use self::error::DemoError;

const NAME: &str = "demo";
const KEYS: usize = 1000;

#[derive(Debug, Clone, clap::Args)]
pub struct DemoArgs {
    /// End when everything is shown, instead of staying up until Ctrl-C
    #[arg(long)]
    pub exit: bool,
    /// Leave the data folder behind
    #[arg(long)]
    pub keep: bool,
    /// The data folder, new or empty; a temporary one when left out
    #[arg(long, value_name = "PATH")]
    pub dir: Option<PathBuf>,
    /// The port of the REST API; another one is used when it is taken
    #[arg(long, value_name = "N", default_value_t = 7380)]
    pub port: u16,
}

/// Runs the demo. Every process it starts is stopped, however the demo ends.
pub async fn run(args: DemoArgs) -> Result<(), DemoError> {
    let mut signals = Signals::new()?;
    let mut screen = Screen::new();
    let mut folder = match &args.dir {
        Some(dir) => Folder::at(dir)?,
        None => Folder::fresh("reeve-demo")?,
    };
    if args.keep {
        folder.keep();
    }
    let mut deployment = Deployment::new(folder);
    let mut shown = tokio::select! {
        shown = show(&args, &mut deployment, &mut screen) => shown,
        () = signals.any() => Err(DemoError::Interrupted),
    };
    if shown.is_ok() && !args.exit {
        screen.heading("Everything stays up until you press Ctrl-C.");
        shown = tokio::select! {
            () = deployment.gone() => Err(DemoError::Gone),
            () = signals.any() => Ok(()),
        };
    }
    screen.clear();
    let failed = matches!(&shown, Err(error) if !matches!(error, DemoError::Interrupted));
    if let Some(log) = deployment.log().filter(|_| failed) {
        screen.heading("The end of the server's log:");
        screen.line(&log);
    }
    screen.heading("Stopping.");
    deployment.end().await;
    if args.keep {
        screen.line(&format!("The data stays in {}", deployment.folder().display()));
    }
    shown
}

async fn show(
    args: &DemoArgs,
    deployment: &mut Deployment,
    screen: &mut Screen,
) -> Result<(), DemoError> {
    screen.line("Starting, on this machine alone");
    deployment.start(args.port, screen).await?;
    let client = Client::new(&deployment.url()?, deployment.token()?)?;

    screen
        .heading("Creating the cluster: 3 shards with 1 replica each, on 6 of 7 nodes in 3 zones");
    let body = json!({
        "name": NAME,
        "spec": { "mode": "cluster", "shards": 3, "replicas_per_shard": 1, "nodes": deployment.nodes(), "backup": { "continuous": true } },
    });
    let took = create::create(&client, &body, screen).await?;
    screen.line(&format!("  {}  done", seconds(took)));

    let path = format!("/v1/topologies/{NAME}");
    screen.heading("Using it");
    let slots = client.get(&format!("{path}/slots")).await?;
    let (took, spread) = keys::write_and_read(&slots, KEYS).await?;
    let took = took.as_secs_f64();
    screen.line(&format!("  {KEYS} keys written and read again in {took:.2} s"));
    for (node, count) in spread {
        screen.line(&format!("  {count:>4} of them on {node}"));
    }

    let topology = report::steady(&client, &path).await?;
    screen.heading("What it looks like");
    for line in report::layout(&topology) {
        screen.line(&line);
    }
    let survivability = client.get(&format!("{path}/survivability")).await?;
    screen.heading("What it survives");
    for line in report::survivability(&survivability) {
        screen.line(&line);
    }
    screen.heading("Losing all keys, and getting them back");
    recovery::flush_and_restore(&client, NAME, &slots, KEYS, screen).await?;

    if args.exit {
        return Ok(());
    }
    screen.heading("Try it");
    let (primary, zone) = report::first_primary(&topology);
    for line in report::hints(client.base(), client.token(), &path, zone) {
        screen.line(&line);
    }
    let code = client.post("/v1/session-codes", &json!({})).await?;
    let kill = deployment.pid_of(primary).map(|pid| (primary, pid));
    screen.heading("Watch it in a browser");
    for line in report::console(client.base(), &code, kill) {
        screen.line(&line);
    }
    Ok(())
}

/// The signals that end a program in a terminal.
struct Signals([Signal; 3]);

impl Signals {
    fn new() -> Result<Self, DemoError> {
        let on = |kind| signal(kind).map_err(DemoError::Signals);
        let kinds = [SignalKind::interrupt(), SignalKind::terminate(), SignalKind::hangup()];
        let [interrupt, terminate, hangup] = kinds.map(on);
        Ok(Self([interrupt?, terminate?, hangup?]))
    }

    async fn any(&mut self) {
        let [interrupt, terminate, hangup] = &mut self.0;
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
            _ = hangup.recv() => {}
        }
    }
}
