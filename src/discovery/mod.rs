//! Discovery: a port that answers clients as Sentinels do, for deployments that have Sentinels and for those that have
//! none. A client that is configured for Sentinels works unchanged when their addresses are replaced by those of Reeve's
//! instances.
//!
//! - [`follower`] keeps the [`directory`] up to date: each deployment's primary, whichever instance
//!   keeps it. All answers come from there, so a query puts no load on other processes.
//! - [`primaries`] are queried directly while PostgreSQL is unavailable.
//! - [`viewers`]: who may see what.
//! - [`connection`] serves one client: it parses [`requests`], gets [`answers`] from a [`session`],
//!   and writes [`replies`]. Clients with [`subscriptions`] receive [`news`].
//! - [`haproxy`] answers the checks of an HAProxy, on the same port.
//!
//! Nothing here changes a node or the wanted state.

mod answers;
mod connection;
mod directory;
mod follower;
mod haproxy;
mod known;
mod news;
mod primaries;
mod replies;
pub mod requests;
mod session;
mod subscriptions;
#[cfg(test)]
mod tests;

mod viewers;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::net::TcpListener;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use self::connection::Client;
use self::directory::sentinel_id;
use self::known::Known;
use self::session::Me;
use crate::domain::model::node::Address;
use crate::engine::Engine;
use crate::sockets::accept;
use crate::sockets::certificate::Certificate;
use crate::sockets::connections::Connections;

/// How often to check for timed-out connections.
const CHECK_EVERY: Duration = Duration::from_secs(1);
/// How long clients are held on startup while the directory loads.
const READY_WITHIN: Duration = Duration::from_secs(5);

/// The settings of the discovery port.
#[derive(Debug)]
pub struct Options {
    /// The address at which clients reach the port, if configured.
    pub announce: Option<Address>,
    /// The topologies visible to clients without a token.
    pub anonymous: Vec<String>,
    /// The server certificate; `None` disables TLS.
    pub certificate: Option<Certificate>,
}

/// Spawns the discovery tasks, which run until shutdown.
pub fn start(
    engine: &Arc<Engine>,
    listener: TcpListener,
    connections: Arc<Connections>,
    options: Options,
    stop: &CancellationToken,
    tasks: &TaskTracker,
) -> std::io::Result<()> {
    let address = listener.local_addr()?;
    let Options { announce, anonymous, certificate } = options;
    let announce = announce.or_else(|| reachable(address));
    let me = Me { id: sentinel_id(engine.me.id), port: address.port() };
    let known = Arc::new(Known::new(engine.clone(), me, anonymous));
    tasks.spawn(follower::run(known.clone(), announce, stop.clone()));
    tasks.spawn(primaries::run(known.clone(), stop.clone()));
    tasks.spawn(take_clients(listener, connections, known, certificate, stop.clone()));
    Ok(())
}

async fn take_clients(
    listener: TcpListener,
    connections: Arc<Connections>,
    known: Arc<Known>,
    certificate: Option<Certificate>,
    stop: CancellationToken,
) {
    // Without a database the directory never loads, so do not hold clients any longer.
    let _ = timeout(READY_WITHIN, known.ready()).await;
    let (mut checked, mut number) = (Instant::now(), 0);
    loop {
        let next = tokio::select! {
            () = stop.cancelled() => return,
            next = accept(&listener) => Some(next),
            () = sleep(CHECK_EVERY) => None,
        };
        if checked.elapsed() >= CHECK_EVERY {
            connections.close_overdue(Instant::now());
            // Idle gauges are dropped, and this one may not change for a long time.
            metrics::gauge!("reeve_discovery_clients").increment(0.0);
            checked = Instant::now();
        }
        let Some((stream, from)) = next else { continue };
        number += 1;
        let client = Client {
            number,
            connection: Arc::new(connections.admit(from.ip(), Instant::now())),
            known: known.clone(),
        };
        let (acceptor, stop) = (certificate.as_ref().map(Certificate::acceptor), stop.clone());
        // Nothing is lost when a client is cut off: it asks the next instance.
        tokio::spawn(async move {
            let _ = stop.run_until_cancelled(client.serve(stream, acceptor)).await;
        });
    }
}

/// The listen address as an address for clients, unless it is a wildcard.
fn reachable(listen: SocketAddr) -> Option<Address> {
    let ip = listen.ip();
    (!ip.is_unspecified()).then(|| Address::new(&ip.to_string(), listen.port())).flatten()
}
