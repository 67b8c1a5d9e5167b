//! What all comparisons share: a Reeve server with a PostgreSQL of its own, and how results are
//! shown.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Stdio;
use std::time::{Duration, Instant};

use futures::StreamExt;
use redis::aio::MultiplexedConnection;
use redis::{AsyncConnectionConfig, RedisResult};
use reeve::client::Client;
use reeve::servers::{Folder, Postgres, Server, ServerOptions};
use serde_json::{Value, json};
use tokio::process::Command;

use super::report;

pub type Error = Box<dyn std::error::Error>;

/// The priority of Reeve and redis-cli (`nice`). In production they run on another machine than the
/// nodes, so here they must not take processor time from the nodes.
const NICENESS: u8 = 10;

/// Connects to a node. The library's own limit of half a second for an answer is too short on a slow machine.
pub async fn connect(node: &str) -> RedisResult<MultiplexedConnection> {
    let config = AsyncConnectionConfig::new().set_response_timeout(Some(Duration::from_mins(1)));
    let client = redis::Client::open(format!("redis://{node}/"))?;
    client.get_multiplexed_async_connection_with_config(&config).await
}

pub struct Bench {
    pub client: Client,
    // Dropped in this order.
    server: Server,
    options: ServerOptions,
    pub postgres: Postgres,
    pub folder: Folder,
    /// Of the programs that are compared.
    pub versions: String,
}

impl Bench {
    pub async fn start() -> Result<Self, Error> {
        Self::with(&[]).await
    }

    /// The same with more settings, by the names of their variables.
    pub async fn with(env: &[(&str, &str)]) -> Result<Self, Error> {
        let folder = Folder::fresh("reeve-bench")?;
        let postgres = Postgres::start(&folder.join("postgres")).await?;
        let options = ServerOptions::new(reeve_binary()?, folder.join("reeve"), postgres.url())?;
        let options = ServerOptions { niceness: NICENESS, ..options };
        let options = env.iter().fold(options, |all, (name, value)| all.with(name, value));
        let server = Server::start(options.clone()).await?;
        let client = Client::new(&server.url(), server.token())?;
        let versions =
            format!("{}, {}", version("redis-server").await?, version("redis-cli").await?);
        Ok(Self { client, server, options, postgres, folder, versions })
    }

    /// Starts another instance on the same database.
    pub async fn second_instance(&self) -> Result<Server, Error> {
        let dir = self.folder.join("second");
        Ok(Server::start(ServerOptions { dir, ..self.options.clone() }).await?)
    }

    pub fn address(&self) -> SocketAddr {
        self.server.address()
    }

    /// The process id of the Reeve server.
    pub fn pid(&self) -> u32 {
        self.server.pid()
    }

    /// The admin's token.
    pub fn token(&self) -> &str {
        self.server.token()
    }

    /// Has a plan made and carried out. Returns how long that took since `begun`.
    pub async fn carry_out(
        &self,
        path: &str,
        body: &Value,
        begun: Instant,
    ) -> Result<Duration, Error> {
        self.await_end(&self.client.submit(path, body, None).await?, begun).await
    }

    pub async fn await_end(&self, plan: &Value, begun: Instant) -> Result<Duration, Error> {
        let id = plan["id"].as_str().unwrap_or_default();
        let mut events = self.client.events(&format!("/v1/plans/{id}/stream"), None);
        while let Some(event) = events.next().await {
            let event = event?;
            match event.event.as_str() {
                "plan.succeeded" => return Ok(begun.elapsed()),
                "plan.failed" | "plan.cancelled" | "plan.paused" => return Err(event.data.into()),
                _ => {}
            }
        }
        Err("the plan's stream has no end".into())
    }

    /// The same on a topology that exists.
    pub async fn plan(&self, topology: &str, intent: Value) -> Result<Duration, Error> {
        let path = format!("/v1/topologies/{topology}/plans");
        self.carry_out(&path, &json!({ "intent": intent }), Instant::now()).await
    }

    /// Deletes a topology and its nodes, so that Reeve does not watch them while others are
    /// measured.
    pub async fn forget(&self, topology: &str) -> Result<(), Error> {
        let path = format!("/v1/topologies/{topology}");
        let tag = self.client.etag(&path).await?;
        self.client.delete(&path, tag.as_deref()).await?;
        let registered = self.client.get("/v1/nodes?limit=200").await?;
        for node in registered["items"].as_array().into_iter().flatten() {
            let id = node["id"].as_str().unwrap_or_default();
            self.client.delete(&format!("/v1/nodes/{id}"), None).await?;
        }
        Ok(())
    }
}

/// The command of another program, with the same priority as Reeve's server.
pub fn contestant(program: &str) -> Command {
    let mut command = Command::new("nice");
    command.args(["-n", &NICENESS.to_string(), program]).stdin(Stdio::null()).kill_on_drop(true);
    command
}

/// Shows whether a target is met.
pub fn tell(met: bool, what: &str) -> bool {
    println!("  {}: {what}", if met { "met" } else { "MISSED" });
    report::goal(met, what);
    met
}

/// The median; zero where there are no times.
pub fn median(times: impl IntoIterator<Item = Duration>) -> Duration {
    let mut times: Vec<Duration> = times.into_iter().collect();
    times.sort_unstable();
    let middle = |i: usize| times.get(i).copied().unwrap_or_default();
    (middle(times.len().saturating_sub(1) / 2) + middle(times.len() / 2)) / 2
}

/// The time that so many of a hundred did not exceed.
pub fn percentile(times: &mut [Duration], percent: usize) -> Duration {
    times.sort_unstable();
    times.get(times.len().saturating_sub(1) * percent / 100).copied().unwrap_or_default()
}

/// The server's program, which is built beside this one.
fn reeve_binary() -> Result<PathBuf, Error> {
    let beside = std::env::current_exe()?.with_file_name("reeve");
    if beside.is_file() {
        return Ok(beside);
    }
    Err(format!("there is no {}; build it with: cargo build --release --bins", beside.display())
        .into())
}

async fn version(program: &str) -> Result<String, Error> {
    let asked = Command::new(program).arg("--version").output().await;
    let said = asked.map_err(|error| format!("cannot run {program}: {error}"))?.stdout;
    let said = String::from_utf8_lossy(&said).into_owned();
    let number = said.split_whitespace().find_map(|word| {
        let word = word.strip_prefix("v=").unwrap_or(word);
        word.starts_with(|c: char| c.is_ascii_digit()).then_some(word)
    });
    Ok(format!("{program} {}", number.unwrap_or("of unknown version")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_median_is_in_the_middle() {
        let seconds = |all: &[u64]| median(all.iter().map(|s| Duration::from_secs(*s)));
        assert_eq!(seconds(&[5, 1, 3]), Duration::from_secs(3));
        assert_eq!(seconds(&[5, 1]), Duration::from_secs(3));
        assert_eq!(seconds(&[]), Duration::ZERO);
    }
}
