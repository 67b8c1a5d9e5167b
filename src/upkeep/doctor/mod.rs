//! `reeve doctor`: what is wrong with an installation, and what to do about it. It changes nothing.
//!
//! Here the facts are found out; [`judge`] says what they mean, and [`report`] shows it.

mod judge;
pub mod report;

use std::error::Error;
use std::fs;
use std::io::ErrorKind;
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::Duration;

use rustix::process::{Resource, getrlimit};

use self::report::{Line, Report};
use crate::clock;
use crate::domain::webhooks::receiver::Allowed;
use crate::fleet::redis::AllowedRanges;
use crate::settings::{EMBEDDED_KEY_FILE, Flags, Settings, secret_keys};
use crate::sockets::certificate::Certificate;
use crate::store::examine::Examined;
use crate::store::instances::SeenInstance;
use crate::store::secret_key::SecretKeys;
use crate::store::{Store, StoreError};

/// How long a port of this machine may take to accept a connection.
const ANSWER_WITHIN: Duration = Duration::from_secs(1);

/// Examines the installation that `reeve serve` would belong to with these settings.
pub async fn examine(flags: Flags, config: Option<&Path>) -> Report {
    let mut report = Report::default();
    let settings = match Settings::resolve(flags, config) {
        Ok(settings) => settings,
        Err(error) => {
            report.add(Line::fault(
                "settings",
                error.to_string(),
                "correct it, then ask again with the options of `reeve serve`, such as --embedded",
            ));
            return report;
        }
    };
    report.extend(examine_settings(&settings, config));
    let mut database = match Examined::connect(&settings.database_url).await {
        Ok(database) => database,
        Err(error) => {
            report.add(judge::unreachable(&error, settings.embedded.as_deref()));
            report.extend(examine_machine(&settings, None));
            return report;
        }
    };
    let instances = match examine_database(&settings, &mut database, &mut report).await {
        Ok(instances) => Some(instances),
        Err(error) => {
            report.add(judge::unreadable(&error));
            None
        }
    };
    report.extend(examine_machine(&settings, instances.as_deref()));
    report
}

/// The settings that parse, but on which `reeve serve` would end, by name.
#[must_use]
pub fn wrong_settings(settings: &Settings) -> Vec<(&'static str, Box<dyn Error>)> {
    let ranges = settings.node_allow_cidrs.as_deref().map(AllowedRanges::parse);
    let receivers = settings.webhook_allow_cidrs.as_deref().map(Allowed::parse);
    let endpoints = settings.repository_allow_cidrs.as_deref().map(Allowed::parse);
    let tls = settings.discovery.as_ref().and_then(|discovery| discovery.tls.clone());
    let certificate = tls.map(|(certificate, key)| Certificate::read(certificate, key));
    let https = settings.tls.clone().map(|(certificate, key)| Certificate::read(certificate, key));
    let errors = [
        ("REEVE_TLS_CERT and REEVE_TLS_KEY", https.and_then(Result::err).map(Box::from)),
        ("REEVE_NODE_ALLOW_CIDRS", ranges.and_then(Result::err).map(Box::from)),
        ("REEVE_WEBHOOK_ALLOW_CIDRS", receivers.and_then(Result::err).map(Box::from)),
        ("REEVE_REPOSITORY_ALLOW_CIDRS", endpoints.and_then(Result::err).map(Box::from)),
        ("REEVE_DISCOVERY_TLS_CERT", certificate.and_then(Result::err).map(Box::from)),
        ("REEVE_LOG", tracing_subscriber::EnvFilter::try_new(&settings.log).err().map(Box::from)),
    ];
    errors.into_iter().filter_map(|(name, error)| Some((name, error?))).collect()
}

fn examine_settings(settings: &Settings, config: Option<&Path>) -> Vec<Line> {
    let wrong = wrong_settings(settings).into_iter();
    let mut lines: Vec<Line> =
        wrong.map(|(name, error)| judge::wrong_setting(name, &*error)).collect();
    let file = config.and_then(|path| {
        let (text, mode) = (fs::read_to_string(path).ok()?, fs::metadata(path).ok()?.mode());
        judge::open_file(&path.display().to_string(), &text, mode)
    });
    lines.extend(file);
    if lines.is_empty() {
        let from = config.map_or("the environment".to_owned(), |path| {
            format!("{} and the environment", path.display())
        });
        lines.push(Line::good("settings", format!("from {from}")));
    }
    lines
}

/// Returns the instances that work on the database.
async fn examine_database(
    settings: &Settings,
    database: &mut Examined,
    report: &mut Report,
) -> Result<Vec<SeenInstance>, StoreError> {
    let server = database.server().await?;
    report.extend(judge::server(&server, &database.place));
    report.add(judge::clocks(server.time, clock::now()));
    report.extend(database.long_transactions().await?.iter().map(judge::long_transaction));
    let schema = database.schema().await?;
    report.add(judge::schema(schema));
    // What follows is in tables that only a complete schema has.
    if schema.is_none_or(|schema| schema.missing > 0) {
        return Ok(vec![]);
    }
    let keys = SecretKeys::new(&settings.secret_keys).or_else(|| generated_key(settings));
    report.add(judge::key(keys.is_some(), database.secrets(keys.as_ref()).await?));
    report.extend(judge::growth(&database.tables().await?, &settings.retention));
    if !server.takes_writes {
        return Ok(vec![]);
    }
    let store = Store::new(
        &crate::store::hosts::writable_url(&settings.database_url).await,
        settings.lease_ttl,
    )?;
    let all = store.instances().await?;
    store.close().await;
    let alive = running(all);
    report.extend(judge::instances(&alive, env!("CARGO_PKG_VERSION")));
    let any_topology = database.contents().await?.topologies > 0;
    report.add(judge::watching(&database.unwatched().await?, !alive.is_empty(), any_topology));
    Ok(alive)
}

/// The instances with a recent heartbeat, except those of this machine that have ended since. The heartbeat of one
/// that was killed, or that came back with a backup, stays valid for some seconds.
fn running(mut all: Vec<SeenInstance>) -> Vec<SeenInstance> {
    let host = this_host();
    let is_closed = |listen: &str| {
        let tried = listen.parse().map(|at| TcpStream::connect_timeout(&at, ANSWER_WITHIN));
        matches!(tried, Ok(Err(error)) if error.kind() == ErrorKind::ConnectionRefused)
    };
    all.retain(|seen| seen.alive);
    let here = all.iter().filter(|seen| seen.instance.host == host);
    let starts: Vec<_> = here.map(|seen| (seen.instance.listen.clone(), seen.started_at)).collect();
    all.retain(|SeenInstance { instance, seen_at, .. }| {
        let is_replaced =
            starts.iter().any(|(at, start)| *at == instance.listen && start > seen_at);
        instance.host != host || !(is_replaced || is_closed(&instance.listen))
    });
    all
}

fn this_host() -> String {
    rustix::system::uname().nodename().to_string_lossy().into_owned()
}

/// The key that `serve --embedded` uses if none is set.
fn generated_key(settings: &Settings) -> Option<SecretKeys> {
    let text = fs::read_to_string(settings.embedded.as_ref()?.join(EMBEDDED_KEY_FILE)).ok()?;
    SecretKeys::new(&secret_keys(&text).ok()?)
}

/// Checks the open-file limit and the port. `known` lists the live instances, or is `None` if the
/// database could not be read.
fn examine_machine(settings: &Settings, known: Option<&[SeenInstance]>) -> Vec<Line> {
    let instances = known.unwrap_or_default();
    let host = this_host();
    let here = instances.iter().find(|seen| seen.instance.host == host);
    let running = here.and_then(|seen| files_of(seen.instance.pid));
    let own = getrlimit(Resource::Nofile).maximum.unwrap_or(u64::MAX);
    let listen = settings.listen;
    // Compare only ports: an instance on the wildcard address holds this address too.
    let port_of =
        |seen: &SeenInstance| Some(seen.instance.listen.parse::<SocketAddr>().ok()?.port());
    let is_ours =
        |seen: &&SeenInstance| seen.instance.host == host && port_of(seen) == Some(listen.port());
    let port = match instances.iter().find(is_ours) {
        Some(seen) => {
            Line::good("port", format!("an instance listens on {}", seen.instance.listen))
        }
        None => match try_port(listen) {
            Err(error) if known.is_none() && error.kind() == ErrorKind::AddrInUse => {
                Line::good("port", format!("{listen} is in use, perhaps by Reeve"))
            }
            tried => judge::port(listen, tried),
        },
    };
    vec![judge::files(running.unwrap_or(own), running.is_some()), port]
}

/// The open-file limit of a process, if this user can read it.
fn files_of(pid: u32) -> Option<u64> {
    let limits = fs::read_to_string(format!("/proc/{pid}/limits")).ok()?;
    let line = limits.lines().find_map(|line| line.strip_prefix("Max open files"))?;
    line.split_whitespace().next()?.parse().ok()
}

/// Listens for a moment, as the server would.
fn try_port(address: SocketAddr) -> std::io::Result<()> {
    TcpListener::bind(address).map(drop)
}
