//! Puts the service together from its settings, and runs it.

use std::fs::{self, File};
use std::io::IsTerminal;
use std::io::Write as _;
use std::net::SocketAddr;
use std::os::unix::fs::OpenOptionsExt as _;
use std::os::unix::net::UnixDatagram;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::backups::{self, Backups};
use crate::domain::model::access::Role;
use crate::domain::model::id::{InstanceId, TokenId};
use crate::domain::model::policy::Policy;
use crate::domain::webhooks::receiver::{Allowed, ParseAllowedError};
use crate::engine::events::webhooks::client::WebhookClient;
use crate::engine::openid::OpenId;
use crate::engine::{self, Engine, Options};
use crate::fleet::metered::Metered;
use crate::fleet::redis::{AllowedRanges, ParseRangesError, RedisFleet, Timeouts};
use crate::http::auth::digest;
use crate::http::state::AppState;
use crate::servers::{Embedded, ServerError};
use crate::settings::{self, Settings, SettingsError};
use crate::sockets::certificate::{Certificate, CertificateError};
use crate::sockets::connections::{Connections, Limits};
use crate::store::instances::Instance;
use crate::store::secret_key::SecretKeys;
use crate::store::tokens::Token;
use crate::store::{Store, StoreError};
use crate::telemetry::{self, TelemetryError};
use crate::{clock, discovery, http, shutdown, sockets};

/// How long the start waits for a database that does not answer.
const DATABASE_WITHIN: Duration = Duration::from_secs(20);

#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    #[error(transparent)]
    Telemetry(#[from] TelemetryError),
    #[error(transparent)]
    Embedded(#[from] ServerError),
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error("the database (REEVE_DATABASE_URL, or the private one) cannot be used: {0}")]
    Store(#[from] StoreError),
    #[error("cannot listen on {address}: {source}; choose another with REEVE_LISTEN")]
    Listen { address: SocketAddr, source: std::io::Error },
    #[error("cannot listen on {address}: {source}; choose another with REEVE_DISCOVERY_LISTEN")]
    ListenForDiscovery { address: SocketAddr, source: std::io::Error },
    #[error("REEVE_DISCOVERY_TLS_CERT and REEVE_DISCOVERY_TLS_KEY: {0}")]
    Certificate(#[from] CertificateError),
    #[error("REEVE_TLS_CERT and REEVE_TLS_KEY: {0}")]
    Https(CertificateError),
    #[error("REEVE_NODE_ALLOW_CIDRS: {0}")]
    Reach(#[from] ParseRangesError),
    #[error("REEVE_WEBHOOK_ALLOW_CIDRS: {0}")]
    Receivers(#[from] ParseAllowedError),
    #[error("REEVE_REPOSITORY_ALLOW_CIDRS: {0}")]
    Endpoints(ParseAllowedError),
    #[error("TLS cannot be set up")]
    Tls(#[from] tokio_rustls::rustls::Error),
    #[error("the machine gives no random numbers")]
    NoRandomness,
    #[error("the first admin's token cannot be written to {}: {source}; name another file with REEVE_ADMIN_TOKEN_FILE", path.display())]
    TokenFile { path: PathBuf, source: std::io::Error },
    #[error("serving failed")]
    Io(#[from] std::io::Error),
}

/// Runs the service until it is told to stop, with its own PostgreSQL if it is to have one.
pub async fn serve(mut settings: Settings, migrate: bool) -> Result<(), ServeError> {
    telemetry::init_logs(&settings.log, settings.log_format)?;
    let Some(folder) = &settings.embedded else { return serve_on(settings, migrate).await };
    let mut postgres = Embedded::start(folder).await?;
    if settings.secret_keys.is_empty() {
        settings.secret_keys = settings::secret_keys(&postgres.secret_key()?)?;
        settings.is_secret_key_generated = true;
    }
    let served = tokio::select! {
        served = serve_on(settings, migrate) => served,
        () = postgres.keep_running() => Ok(()),
    };
    postgres.stop().await;
    served
}

/// Runs `work`, which needs the database, outside the service. An embedded PostgreSQL that is not
/// running is started for the duration: on its existing data, or on new data if `may_create`.
pub async fn with_database<T>(
    settings: &Settings,
    may_create: bool,
    work: impl Future<Output = T>,
) -> Result<T, ServerError> {
    let folder =
        settings.embedded.as_ref().filter(|folder| may_create || Embedded::has_data(folder));
    let Some(folder) = folder else { return Ok(work.await) };
    match Embedded::start(folder).await {
        Ok(postgres) => {
            let done = work.await;
            postgres.stop().await;
            Ok(done)
        }
        Err(ServerError::InUse(_)) => Ok(work.await),
        Err(error) => Err(error),
    }
}

async fn serve_on(settings: Settings, migrate: bool) -> Result<(), ServeError> {
    let metrics = telemetry::init_metrics()?;
    let certificate =
        settings.tls.clone().map(|(certificate, key)| Certificate::read(certificate, key));
    let certificate = certificate.transpose().map_err(ServeError::Https)?;
    if settings.openid.as_ref().is_some_and(|provider| provider.ignores_wildcard()) {
        tracing::warn!(
            "the rule `*` of REEVE_OIDC_ROLES is ignored, since anybody can have an account at this issuer: name a claim, such as hd=example.com"
        );
    }
    let store = Store::new(&settings.database_url, settings.lease_ttl)?;
    store.reach(DATABASE_WITHIN).await?;
    if migrate {
        store.migrate().await?;
    }
    prepare(&store, &settings).await?;

    let listener = sockets::listen(settings.listen)
        .map_err(|source| ServeError::Listen { address: settings.listen, source })?;
    let address = listener.local_addr()?;
    let (stop, tasks) = (CancellationToken::new(), TaskTracker::new());
    let (engine, backups) = new_engine(&settings, store.clone(), address, &stop)?;
    engine.prove_secret_key().await?;
    crate::sources::start(&engine, settings.data_dir.join("spool"), &stop, &tasks);
    engine::start(&engine, &stop, &tasks);
    backups::start(&backups, &engine, &tasks);
    tasks.spawn(crate::pools::run(engine.clone(), stop.clone()));
    tokio::spawn(store.clone().follow_writable_host(stop.clone()));
    tasks.spawn(maintain_metrics(metrics.clone(), stop.clone()));
    tokio::spawn(shutdown::on_signal(stop.clone()));

    let metrics_token = settings.metrics_token.map(|token| digest(&token).into());
    let app = AppState {
        backups,
        engine: engine.clone(),
        metrics,
        metrics_token,
        metrics_open: settings.metrics_open,
        discovery_speaks_tls: settings.discovery.as_ref().is_some_and(|port| port.tls.is_some()),
        approval_label: settings.approval_label.map(Arc::new),
        stop: stop.clone(),
        tasks: tasks.clone(),
    };
    let mut files = raise_limit_of_files();
    if let Some(discovery) = settings.discovery {
        // Discovery has many clients, which must not crowd out API clients.
        let limits = Limits::of_files(files / 4 * 3);
        let is_open = !discovery.anonymous.is_empty();
        let connections = Connections::new(if is_open { limits.open_to_all() } else { limits });
        files /= 4;
        start_discovery(&engine, discovery, connections, &stop, &tasks)?;
    }
    let connections = Connections::new(Limits::of_files(files));
    let service = http::cors::allow(http::router(app), &settings.cors_origins);
    let scheme = if certificate.is_some() { "https" } else { "http" };
    let serving = http::server::serve(listener, certificate, service, connections, stop.clone());
    let serving = tokio::spawn(serving);
    tracing::info!("listening on {scheme}://{address}");
    tell_systemd();
    stop.cancelled().await;
    // Requests and plans are given time to come to a safe point. What takes longer is broken off.
    tasks.close();
    let rest = async { tokio::join!(serving, tasks.wait()) };
    if tokio::time::timeout(shutdown::TIMEOUT, rest).await.is_err() {
        tracing::warn!("some work did not end in time");
    }
    // By now the last requests were answered, or given up.
    engine.audit.write_the_rest(&store).await;
    // Closing waits for connections that are in use; by now that is not worth much time.
    let _ = tokio::time::timeout(Duration::from_millis(500), store.close()).await;
    tracing::info!("stopped");
    Ok(())
}

/// Starts the discovery port, which reports primaries in the Sentinel protocol.
fn start_discovery(
    engine: &Arc<Engine>,
    settings: settings::Discovery,
    connections: Arc<Connections>,
    stop: &CancellationToken,
    tasks: &TaskTracker,
) -> Result<(), ServeError> {
    let settings::Discovery { listen, announce, anonymous, tls } = settings;
    let certificate = tls.map(|(certificate, key)| Certificate::read(certificate, key));
    let options = discovery::Options { announce, anonymous, certificate: certificate.transpose()? };
    let listener = sockets::listen(listen)
        .map_err(|source| ServeError::ListenForDiscovery { address: listen, source })?;
    tracing::info!("answering as Sentinels do on {}", listener.local_addr()?);
    Ok(discovery::start(engine, listener, connections, options, stop, tasks)?)
}

fn new_engine(
    settings: &Settings,
    store: Store,
    listen: SocketAddr,
    stop: &CancellationToken,
) -> Result<(Arc<Engine>, Backups), ServeError> {
    let defaults = Policy::default();
    let policy = Policy {
        max_retries: settings.max_retries.unwrap_or(defaults.max_retries),
        backoff_base_ms: settings.backoff_base_ms.unwrap_or(defaults.backoff_base_ms),
        wait_deadline_ms: settings.wait_deadline_ms.unwrap_or(defaults.wait_deadline_ms),
        ..defaults
    };
    let reach = settings.node_allow_cidrs.as_deref().map(AllowedRanges::parse).transpose()?;
    let receivers = settings.webhook_allow_cidrs.as_deref().map(Allowed::parse).transpose()?;
    let timeouts = Timeouts { send: settings.commands_within(), ..Timeouts::default() };
    let redis = RedisFleet::new(timeouts, reach.unwrap_or_default(), clock::now);
    let secret_keys = SecretKeys::new(&settings.secret_keys);
    let me = Instance {
        id: InstanceId(clock::new_id()),
        host: hostname(),
        pid: std::process::id(),
        listen: listen.to_string(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        secret_keys: secret_keys.as_ref().map(SecretKeys::ids).unwrap_or_default(),
    };
    let fleet = Arc::new(Metered::new(redis));
    let endpoints = settings
        .repository_allow_cidrs
        .as_deref()
        .map(Allowed::parse)
        .transpose()
        .map_err(ServeError::Endpoints)?;
    let backups = Backups::new(backups::Options {
        store: store.clone(),
        fleet: fleet.clone(),
        secret_keys: secret_keys.clone(),
        is_secret_key_generated: settings.is_secret_key_generated,
        me: me.id,
        host: me.host.clone(),
        data_dir: settings.data_dir.clone(),
        budget: settings.local_budget,
        repository_dir: settings.repository_dir.clone(),
        allowed: endpoints.unwrap_or_default(),
        stop: stop.clone(),
    });
    let console_url = settings.console_url.clone().unwrap_or_else(|| {
        let scheme = if settings.tls.is_some() { "https" } else { "http" };
        match listen.ip().is_unspecified() {
            true => format!("{scheme}://{}:{}", me.host, listen.port()),
            false => format!("{scheme}://{listen}"),
        }
    });
    let options = Options {
        console_url,
        data: Some(Arc::new(backups.clone())),
        me,
        policy,
        clock: Arc::new(clock::MachineClock),
        event_source: settings.event_source.clone(),
        watch_interval: settings.watch_interval,
        lease_ttl: settings.lease_ttl,
        commands_within: settings.commands_within(),
        secret_keys,
        webhook_client: WebhookClient::new(receivers.unwrap_or_default())?,
        retention: settings.retention,
        openid: settings.openid.clone().map(OpenId::new).transpose()?,
    };
    Ok((Engine::new(store, fleet, options), backups))
}

/// Raises the open-file limit to the hard limit and returns the limit in effect. Each connection
/// needs a file descriptor.
fn raise_limit_of_files() -> u64 {
    let limit = getrlimit(Resource::Nofile);
    if let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit }) {
        tracing::debug!(error = &error as &dyn std::error::Error, "the limit of open files stays");
    }
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

fn hostname() -> String {
    rustix::system::uname().nodename().to_string_lossy().into_owned()
}

/// Keeps the memory of histograms bounded. The gauge of streams is touched as well, since a gauge
/// that nobody touches is forgotten, and this one may stay the same for long.
async fn maintain_metrics(
    metrics: metrics_exporter_prometheus::PrometheusHandle,
    stop: CancellationToken,
) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(Duration::from_secs(5)) => {
                metrics::gauge!("reeve_streams").increment(0.0);
                metrics.run_upkeep();
            }
        }
    }
}

/// Writes what the database must hold before serving begins. Retries on outages, since the database
/// may be slow on a busy machine.
async fn prepare(store: &Store, settings: &Settings) -> Result<(), ServeError> {
    let began = Instant::now();
    loop {
        let written = async {
            if store.finish_restore().await?.is_some() {
                tracing::warn!(
                    "`reeve database restore` was interrupted. If `reeve ls` shows the topologies of the backup, it is finished now: revoke the old tokens, and review the paused plans. Otherwise restore again into an empty database"
                );
            }
            ensure_admin(store, settings).await?;
            Ok(store.introduce_rules().await?)
        };
        match written.await {
            Err(ServeError::Store(error))
                if error.is_outage() && began.elapsed() < DATABASE_WITHIN =>
            {
                tracing::warn!("the database does not answer in time: {error}");
            }
            done => return done,
        }
    }
}

/// Makes sure that there is a token for an admin: the one from the settings, or else a new one.
async fn ensure_admin(store: &Store, settings: &Settings) -> Result<(), ServeError> {
    let token = admin_token("settings");
    if let Some(given) = &settings.admin_token {
        // The token that the setting had before is revoked.
        if !store.replace_settings_token(&token, &digest(given)).await? {
            tracing::warn!(
                "REEVE_ADMIN_TOKEN was revoked, and stays so: set another, or run `reeve new-admin`"
            );
        }
        return Ok(());
    }
    let secret = new_admin_secret()?;
    if !store.add_first_admin(&token, &digest(&secret)).await? {
        return Ok(());
    }
    let told = tell_first_token(&secret, settings);
    if told.is_err() {
        // Nobody received the token. Delete it, so that the next start creates another.
        store.delete_token(token.id).await?;
    }
    told
}

/// Makes another admin's token, for whoever has access to the database. Returns its secret.
pub async fn add_admin(store: &Store) -> Result<String, ServeError> {
    let secret = new_admin_secret()?;
    store.add_token(&admin_token("reeve new-admin"), &digest(&secret)).await?;
    Ok(secret)
}

fn admin_token(created_by: &str) -> Token {
    Token {
        id: TokenId(clock::new_id()),
        name: "admin".to_owned(),
        role: Role::Admin,
        scope: None,
        created_by: created_by.to_owned(),
        created_at: clock::now(),
        expires_at: None,
    }
}

fn new_admin_secret() -> Result<String, ServeError> {
    let mut bytes = [0u8; 24];
    getrandom::fill(&mut bytes).map_err(|_| ServeError::NoRandomness)?;
    let hex: String = bytes.iter().map(|b| format!("{b:02x}")).collect();
    Ok(format!("reeve_admin_{hex}"))
}

/// Shows the first admin's token on a terminal, or writes it to a file. Any other output may end in a log.
fn tell_first_token(secret: &str, settings: &Settings) -> Result<(), ServeError> {
    if settings.admin_token_file.is_none() && std::io::stderr().is_terminal() {
        eprintln!("The first admin's token, shown this once: {secret}");
        return Ok(());
    }
    let folder = settings.embedded.clone().unwrap_or_else(settings::folder_for_data);
    let path = settings.admin_token_file.clone().unwrap_or_else(|| folder.join("admin-token"));
    let write = || {
        path.parent().map(fs::create_dir_all).transpose()?;
        // An existing file may be readable by other users.
        match fs::remove_file(&path) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let mut file = File::options().write(true).create_new(true).mode(0o600).open(&path)?;
        writeln!(file, "{secret}")
    };
    write().map_err(|source| ServeError::TokenFile { path: path.clone(), source })?;
    eprintln!("The first admin's token is in {}", path.display());
    Ok(())
}

/// Notifies systemd of readiness (`Type=notify`), so that the service is usable as soon as
/// `systemctl start` returns.
fn tell_systemd() {
    let Some(path) = std::env::var_os("NOTIFY_SOCKET") else { return };
    let told = UnixDatagram::unbound().and_then(|socket| socket.send_to(b"READY=1", path));
    if let Err(error) = told {
        tracing::warn!(%error, "systemd cannot be told that Reeve is ready");
    }
}
