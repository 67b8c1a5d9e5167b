//! Queries primaries directly while PostgreSQL is unavailable or has only a stale observation.
//! Another node may have been promoted meanwhile, so a node is named only while it confirms it is
//! primary; without PostgreSQL, a replica that was promoted takes its place.

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::join_all;
use futures::{StreamExt as _, stream};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::directory::{Deployment, Directory, Server};
use super::known::Known;

use crate::fleet::LookOptions;

/// Checks start before the directory counts as stale, so clients do not notice a database outage.
const DOUBTED_AFTER: Duration = Duration::from_secs(2);
const ASK_EVERY: Duration = Duration::from_millis(500);
/// How many primaries are queried concurrently.
const AT_ONCE: usize = 512;
/// The longest pause between two rounds, so that each confirmation stays fresh.
const ASK_AT_LEAST_EVERY: Duration = Duration::from_secs(1);

pub async fn run(known: Arc<Known>, stop: CancellationToken) {
    let asking = async {
        loop {
            let began = Instant::now();
            ask_doubted(&known, &known.directory()).await;
            // Pause longer after a slow round, so that checks do not run back to back.
            sleep(began.elapsed().clamp(ASK_EVERY, ASK_AT_LEAST_EVERY)).await;
        }
    };
    let _: Option<()> = stop.run_until_cancelled(asking).await;
}

/// Queries the primaries about which the directory may be wrong.
pub async fn ask_doubted(known: &Known, directory: &Directory) {
    let is_away = known.unread_for() >= DOUBTED_AFTER;
    let mut doubted: Vec<_> = directory.deployments().collect();
    doubted.retain(|one| is_away || (one.is_outdated && one.logins.is_some()));
    stream::iter(doubted).for_each_concurrent(AT_ONCE, |one| ask(known, one, is_away)).await;
}

async fn ask(known: &Known, deployment: &Deployment, is_away: bool) {
    let report = async |server: &Server| {
        let target = deployment.logins.as_ref()?.target(&server.node);
        known.engine.fleet.look(&target, &LookOptions::default()).await.ok()
    };
    let leads = match &deployment.primary {
        Some(primary) => {
            report(primary).await.is_some_and(|report| deployment.is_confirmed_by(&report))
        }
        None => false,
    };
    deployment.note_answer(leads);
    if leads || !is_away {
        return;
    }
    let replicas: Vec<&Server> =
        deployment.replicas.iter().map(|replica| &replica.server).collect();
    let mut asked = Vec::new();
    for replica in &replicas {
        asked.push(report(replica));
    }
    let reports = join_all(asked).await;
    let answered = replicas
        .iter()
        .zip(&reports)
        .filter_map(|(replica, report)| Some((*replica, report.as_ref()?)));
    let promoted: Vec<_> =
        answered.filter(|(replica, report)| deployment.is_taken_over_by(replica, report)).collect();
    if let [(successor, report)] = promoted[..] {
        known.replace(deployment, deployment.taken_over_by(successor, report, Instant::now()));
    }
}
