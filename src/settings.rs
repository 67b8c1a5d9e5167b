//! Settings: flags, then `REEVE_*` variables, then a TOML file, then defaults.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::{Args, Command};
use form_urlencoded::byte_serialize;
use serde::Deserialize;
use url::{Host, Url};

use crate::domain::model::approval::ApprovalLabel;
use crate::domain::model::node::Address;
use crate::domain::model::openid::{OpenIdProvider, RoleRules};
use crate::domain::model::retention::{KeptFor, Retention};
use crate::domain::model::size;
use crate::domain::model::text::decoded;

/// Flags and variables of `reeve serve`; a setting that is given by neither comes from the file.
#[derive(Debug, Clone, Default, Args, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Flags {
    /// PostgreSQL, for example postgres://reeve:secret@127.0.0.1/reeve
    #[arg(long, env = "REEVE_DATABASE_URL", hide_env_values = true)]
    pub database_url: Option<String>,

    /// Start a private PostgreSQL for a machine that has no other, with its data in this folder
    /// [default: $XDG_DATA_HOME/reeve or ~/.local/share/reeve; for root /var/lib/reeve]
    #[arg(long, env = "REEVE_EMBEDDED", value_name = "FOLDER")]
    pub embedded: Option<Option<PathBuf>>,

    /// Where to listen [default: 127.0.0.1:7380]; port 0 picks a free one and prints it
    #[arg(long, env = "REEVE_LISTEN")]
    pub listen: Option<SocketAddr>,

    /// A certificate for that port, as a PEM file; it then accepts only HTTPS [default: none]
    #[arg(long, env = "REEVE_TLS_CERT")]
    pub tls_cert: Option<PathBuf>,
    /// The file with the key of that certificate, in PEM
    #[arg(long, env = "REEVE_TLS_KEY")]
    pub tls_key: Option<PathBuf>,
    /// The first admin's bearer token, at least 24 characters; one is made if there is none
    #[arg(long, env = "REEVE_ADMIN_TOKEN", hide_env_values = true)]
    pub admin_token: Option<String>,

    /// Where the first admin's token is written if one is made, for its owner alone to read
    /// [default: it is shown once on a terminal; otherwise admin-token in the folder for data]
    #[arg(long, env = "REEVE_ADMIN_TOKEN_FILE")]
    pub admin_token_file: Option<PathBuf>,

    /// A bearer token for /metrics that works without the database, at least 24 characters
    /// [default: none, they take an API token]
    #[arg(long, env = "REEVE_METRICS_TOKEN", hide_env_values = true)]
    pub metrics_token: Option<String>,

    /// Show /metrics, and so the names of topologies and nodes, without a token [default: false]
    #[arg(long, env = "REEVE_METRICS_OPEN")]
    pub metrics_open: Option<bool>,
    /// A label, such as `protected` or `tier=gold`: changes of topologies with it take two people [default: none]
    #[arg(long, env = "REEVE_APPROVAL_LABEL")]
    pub approval_label: Option<String>,

    /// 32 bytes in base64 that encrypt stored credentials; without it, none can be stored. To change
    /// the key, give several, separated by commas
    #[arg(long, env = "REEVE_SECRET_KEY", hide_env_values = true)]
    pub secret_key: Option<String>,
    /// Whether the installation made the secret key, so that nobody has a copy until `reeve secret-key` has shown it [default: false]
    #[arg(long, env = "REEVE_SECRET_KEY_GENERATED")]
    pub secret_key_generated: Option<bool>,

    /// Which log lines to show, for example info or reeve=debug,info
    #[arg(long, env = "REEVE_LOG")]
    pub log: Option<String>,

    /// pretty or json
    #[arg(long, env = "REEVE_LOG_FORMAT")]
    pub log_format: Option<LogFormat>,

    /// Where nodes may live: address ranges such as 10.0.0.0/8, with commas between them
    /// [default: anywhere but link-local addresses]
    #[arg(long, env = "REEVE_NODE_ALLOW_CIDRS")]
    pub node_allow_cidrs: Option<String>,

    /// Non-public address ranges that webhooks may be sent to, such as 10.0.0.0/8, with
    /// commas between them [default: none]
    #[arg(long, env = "REEVE_WEBHOOK_ALLOW_CIDRS")]
    pub webhook_allow_cidrs: Option<String>,

    /// The folder for the repository `local` and for backups on their way to others
    /// [default: the folder of --embedded, or else its default]
    #[arg(long, env = "REEVE_DATA_DIR", value_name = "FOLDER")]
    pub data_dir: Option<PathBuf>,

    /// How much those may take together; a fifth of the disk stays free in any case [default: 100gb]
    #[arg(long, env = "REEVE_LOCAL_BUDGET", value_name = "SIZE")]
    pub local_budget: Option<String>,

    /// The folder below which further repositories may lie [default: none]
    #[arg(long, env = "REEVE_REPOSITORY_DIR", value_name = "FOLDER")]
    pub repository_dir: Option<PathBuf>,

    /// Non-public address ranges in which S3 endpoints may be, with commas between them [default: none]
    #[arg(long, env = "REEVE_REPOSITORY_ALLOW_CIDRS")]
    pub repository_allow_cidrs: Option<String>,

    /// The `source` of events that webhooks get, a URI such as https://reeve.example/eu
    /// [default: /v1/events]
    #[arg(long, env = "REEVE_EVENT_SOURCE")]
    pub event_source: Option<String>,

    /// The address at which people reach the console, for links in Slack and PagerDuty [default: this instance's]
    #[arg(long, env = "REEVE_CONSOLE_URL")]
    pub console_url: Option<String>,

    /// Origins of other pages that may use the API from a browser, such as https://portal.example, with
    /// commas between them [default: none]
    #[arg(long, env = "REEVE_CORS_ORIGINS")]
    pub cors_origins: Option<String>,

    /// Where to answer clients that ask Sentinels for a primary, such as 0.0.0.0:26379
    /// [default: nowhere]
    #[arg(long, env = "REEVE_DISCOVERY_LISTEN")]
    pub discovery_listen: Option<SocketAddr>,

    /// Where clients reach that port, as host:port; the other instances name it to them
    /// [default: the address that it listens on, unless that is every address]
    #[arg(long, env = "REEVE_DISCOVERY_ANNOUNCE")]
    pub discovery_announce: Option<Address>,

    /// Topologies that clients may ask about without a token, separated by commas; * for all
    /// [default: none]
    #[arg(long, env = "REEVE_DISCOVERY_ANONYMOUS")]
    pub discovery_anonymous: Option<String>,

    /// This port's certificate, as a PEM file; it then accepts only TLS
    /// [default: none]
    #[arg(long, env = "REEVE_DISCOVERY_TLS_CERT")]
    pub discovery_tls_cert: Option<PathBuf>,

    /// The file with the key of that certificate, in PEM
    #[arg(long, env = "REEVE_DISCOVERY_TLS_KEY")]
    pub discovery_tls_key: Option<PathBuf>,

    /// The OpenID provider by which people sign in to the console, such as https://id.example
    /// [default: none, they need a token]
    #[arg(long, env = "REEVE_OIDC_ISSUER")]
    pub oidc_issuer: Option<String>,

    /// Reeve's client id at the provider
    #[arg(long, env = "REEVE_OIDC_CLIENT_ID")]
    pub oidc_client_id: Option<String>,

    /// The client secret, unless the client is public
    #[arg(long, env = "REEVE_OIDC_CLIENT_SECRET", hide_env_values = true)]
    pub oidc_client_secret: Option<String>,

    /// Which claim gives which role, such as groups=sre:operator or *:viewer, with commas between them
    #[arg(long, env = "REEVE_OIDC_ROLES")]
    pub oidc_roles: Option<RoleRules>,

    /// The scopes to ask the provider for [default: openid profile email groups, as far as it knows them]
    #[arg(long, env = "REEVE_OIDC_SCOPES")]
    pub oidc_scopes: Option<String>,

    /// How often the nodes of each topology are checked, in milliseconds [default: 1000]
    #[arg(long, env = "REEVE_WATCH_INTERVAL_MS")]
    pub watch_interval_ms: Option<u64>,

    /// How long a silent instance keeps its topologies before another takes them over, in milliseconds
    /// [default: 10000]
    #[arg(long, env = "REEVE_LEASE_TTL_MS")]
    pub lease_ttl_ms: Option<u64>,

    /// How often a failed command is sent again after its first attempt [default: 5]
    #[arg(long, env = "REEVE_MAX_RETRIES")]
    pub max_retries: Option<u32>,

    /// The first pause before a retry, in milliseconds; each further one is twice as long
    /// [default: 1000]
    #[arg(long, env = "REEVE_BACKOFF_BASE_MS")]
    pub backoff_base_ms: Option<u64>,

    /// How long a plan waits for nodes to answer or agree before it fails, in milliseconds
    /// [default: 60000]
    #[arg(long, env = "REEVE_WAIT_DEADLINE_MS")]
    pub wait_deadline_ms: Option<u64>,

    /// How long events are kept, such as 365d or 12h [default: forever]
    #[arg(long, env = "REEVE_KEEP_EVENTS")]
    pub keep_events: Option<KeptFor>,

    /// The same for incidents and their events [default: forever]
    #[arg(long, env = "REEVE_KEEP_INCIDENTS")]
    pub keep_incidents: Option<KeptFor>,

    /// The same for finished plans [default: forever]
    #[arg(long, env = "REEVE_KEEP_PLANS")]
    pub keep_plans: Option<KeptFor>,

    /// The same for closed findings [default: as long as their topology]
    #[arg(long, env = "REEVE_KEEP_FINDINGS")]
    pub keep_findings: Option<KeptFor>,

    /// The same for the audit log [default: forever]
    #[arg(long, env = "REEVE_KEEP_AUDIT")]
    pub keep_audit: Option<KeptFor>,

    /// The same for deliveries to webhooks [default: 14d]
    #[arg(long, env = "REEVE_KEEP_DELIVERIES")]
    pub keep_deliveries: Option<KeptFor>,

    /// The same for memory, keys and load of nodes over time [default: 400d]
    #[arg(long, env = "REEVE_KEEP_HISTORY")]
    pub keep_history: Option<KeptFor>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    Pretty,
    Json,
}

/// The discovery port, which speaks the Sentinel protocol.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Discovery {
    pub listen: SocketAddr,
    pub announce: Option<Address>,
    /// The topologies that clients may query without a token.
    pub anonymous: Vec<String>,
    /// The certificate file and its key file.
    pub tls: Option<(PathBuf, PathBuf)>,
}

/// The settings that the service runs with.
#[derive(Debug, Clone)]
pub struct Settings {
    pub database_url: String,
    /// The folder of the embedded PostgreSQL, if the service runs one.
    pub embedded: Option<PathBuf>,
    pub listen: SocketAddr,
    /// The certificate file and its key file.
    pub tls: Option<(PathBuf, PathBuf)>,
    pub admin_token: Option<String>,
    pub admin_token_file: Option<PathBuf>,
    pub metrics_token: Option<String>,
    pub metrics_open: bool,
    pub approval_label: Option<ApprovalLabel>,
    pub secret_keys: Vec<[u8; 32]>,
    pub is_secret_key_generated: bool,
    pub log: String,
    pub log_format: LogFormat,
    pub node_allow_cidrs: Option<String>,
    pub data_dir: PathBuf,
    pub local_budget: u64,
    pub repository_dir: Option<PathBuf>,
    pub repository_allow_cidrs: Option<String>,
    pub webhook_allow_cidrs: Option<String>,
    pub event_source: String,
    pub console_url: Option<String>,
    pub cors_origins: Vec<String>,
    pub discovery: Option<Discovery>,
    pub openid: Option<OpenIdProvider>,
    pub watch_interval: Duration,
    pub lease_ttl: Duration,
    pub max_retries: Option<u32>,
    pub backoff_base_ms: Option<u64>,
    pub wait_deadline_ms: Option<u64>,
    pub retention: Retention,
}

#[derive(Debug, thiserror::Error)]
pub enum SettingsError {
    #[error("REEVE_LOCAL_BUDGET is no size: write a number with mb or gb, such as 100gb")]
    BadBudget,
    #[error(
        "Reeve needs a PostgreSQL database. Name one, or have Reeve start one for this machine alone:
  reeve serve --database-url postgres://reeve:secret@127.0.0.1/reeve    (or set REEVE_DATABASE_URL), or
  reeve serve --embedded    (a service has `database_url` or `embedded` in its reeve.toml; backup and the like need the same)"
    )]
    NoDatabase,
    #[error(
        "both a database and an embedded one are set: take away REEVE_DATABASE_URL or REEVE_EMBEDDED (`database_url` or `embedded` in reeve.toml)"
    )]
    TwoDatabases,
    #[error("{0} has {1} characters; give at least 24, for example from `openssl rand -hex 24`")]
    ShortToken(&'static str, usize),
    #[error(
        "REEVE_SECRET_KEY is not 32 bytes in base64 (several have commas between them); make one with `openssl rand -base64 32`"
    )]
    BadKey,
    #[error("REEVE_APPROVAL_LABEL cannot be used: {0}")]
    BadLabel(String),
    #[error("REEVE_WATCH_INTERVAL_MS is {0}; give 50 to 60000")]
    BadInterval(u64),
    #[error("REEVE_LEASE_TTL_MS is {0}; give 1000 to 600000")]
    BadLease(u64),
    #[error("REEVE_BACKOFF_BASE_MS is {0}; give at most 60000")]
    BadBackoff(u64),
    #[error(
        "REEVE_EVENT_SOURCE is no URI; give one such as https://reeve.example/eu, or leave it out"
    )]
    BadSource,
    #[error(
        "REEVE_CONSOLE_URL is `{0}`; give an address such as https://reeve.example, with no login, query or fragment"
    )]
    BadConsoleUrl(String),
    #[error(
        "REEVE_CORS_ORIGINS has `{0}`; give origins such as https://portal.example, with commas between them and no path"
    )]
    BadOrigin(String),
    #[error(
        "REEVE_DISCOVERY_TLS_CERT and REEVE_DISCOVERY_TLS_KEY belong together: set both, or neither"
    )]
    HalfOfTls,
    #[error("REEVE_TLS_CERT and REEVE_TLS_KEY belong together: set both, or neither")]
    HalfOfHttps,
    #[error("{0} has no effect without REEVE_DISCOVERY_LISTEN: set that, too, or take it away")]
    NoDiscovery(&'static str),
    #[error(
        "REEVE_DISCOVERY_ANONYMOUS has `{0}`; give names of topologies with commas between them, or * for all"
    )]
    BadAnonymous(String),
    #[error(
        "REEVE_OIDC_ISSUER, REEVE_OIDC_CLIENT_ID and REEVE_OIDC_ROLES belong together: set {0} as well, or none of them"
    )]
    PartOfOpenId(&'static str),
    #[error(
        "REEVE_OIDC_ISSUER is `{0}`; give the provider's https:// address as its pages name it, such as https://id.example (http:// is for providers on this machine alone)"
    )]
    BadIssuer(String),
    #[error("the settings file {path} cannot be read")]
    File { path: PathBuf, source: std::io::Error },
    #[error("the settings file {}, line {line}: {why}", path.display())]
    Toml { path: PathBuf, line: usize, why: String },
}

impl Flags {
    /// The database URL and, for an embedded database, its folder.
    fn database(&self) -> Result<Option<(String, Option<PathBuf>)>, SettingsError> {
        match (&self.database_url, &self.embedded) {
            (Some(_), Some(_)) => Err(SettingsError::TwoDatabases),
            (Some(url), None) => Ok(Some((url.clone(), None))),
            (None, Some(folder)) => {
                let folder = folder.clone().unwrap_or_else(folder_for_data);
                Ok(Some((embedded_url(&folder), Some(folder))))
            }
            (None, None) => Ok(None),
        }
    }
}

/// The file in the folder of an embedded PostgreSQL that holds the generated secret key.
pub const EMBEDDED_KEY_FILE: &str = "secret-key";

/// The URL of the embedded PostgreSQL in `folder`. Access to the folder replaces a password.
#[must_use]
pub fn embedded_url(folder: &Path) -> String {
    let folder = std::path::absolute(folder).unwrap_or_else(|_| folder.to_owned()).join("postgres");
    let folder: String = byte_serialize(folder.as_os_str().as_encoded_bytes()).collect();
    format!("postgres://reeve@localhost:5432/postgres?host={folder}")
}

/// The default data folder: per user, or system-wide for root.
#[must_use]
pub fn folder_for_data() -> PathBuf {
    let set = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty());
    let home = || Some(PathBuf::from(set("HOME")?).join(".local/share"));
    let of_user = || set("XDG_DATA_HOME").map(PathBuf::from).or_else(home);
    let folder = if rustix::process::geteuid().is_root() { None } else { of_user() };
    folder.unwrap_or_else(|| "/var/lib".into()).join("reeve")
}

/// Keys of 32 bytes in base64, with commas between them.
pub fn secret_keys(text: &str) -> Result<Vec<[u8; 32]>, SettingsError> {
    let key = |text: &str| {
        let bytes = STANDARD.decode(text.trim()).map_err(|_| SettingsError::BadKey)?;
        bytes.try_into().map_err(|_| SettingsError::BadKey)
    };
    text.split(',').map(key).collect()
}

impl Settings {
    pub fn resolve(flags: Flags, file: Option<&Path>) -> Result<Self, SettingsError> {
        let file = file.map(read_file).transpose()?.unwrap_or_default();
        let database = flags.database()?.or(file.database()?);
        let discovery = discovery(&flags, &file)?;
        let admin_token = flags.admin_token.or(file.admin_token);
        let metrics_token = flags.metrics_token.or(file.metrics_token);
        let approval_label =
            flags.approval_label.or(file.approval_label).map(|label| label.parse());
        let tokens = [("REEVE_ADMIN_TOKEN", &admin_token), ("REEVE_METRICS_TOKEN", &metrics_token)];
        for (name, token) in tokens {
            if let Some(token) = token.as_ref().filter(|token| token.len() < 24) {
                return Err(SettingsError::ShortToken(name, token.len()));
            }
        }
        let (database_url, embedded) = database.ok_or(SettingsError::NoDatabase)?;
        let keys = flags.secret_key.or(file.secret_key);
        let interval = flags.watch_interval_ms.or(file.watch_interval_ms).unwrap_or(1000);
        if !(50..=60_000).contains(&interval) {
            return Err(SettingsError::BadInterval(interval));
        }
        let lease_ttl = flags.lease_ttl_ms.or(file.lease_ttl_ms).unwrap_or(10_000);
        if !(1000..=600_000).contains(&lease_ttl) {
            return Err(SettingsError::BadLease(lease_ttl));
        }
        let backoff_base_ms = flags.backoff_base_ms.or(file.backoff_base_ms);
        if let Some(base) = backoff_base_ms.filter(|ms| *ms > 60_000) {
            return Err(SettingsError::BadBackoff(base));
        }
        let event_source = flags.event_source.or(file.event_source);
        let event_source = event_source.unwrap_or_else(|| "/v1/events".to_owned());
        let odd = |c: char| c.is_whitespace() || c.is_control();
        if event_source.is_empty() || event_source.len() > 1000 || event_source.contains(odd) {
            return Err(SettingsError::BadSource);
        }
        let kept = |flag: Option<KeptFor>, file: Option<KeptFor>| Some(flag.or(file)?.0);
        let deliveries = kept(flags.keep_deliveries, file.keep_deliveries);
        let history = kept(flags.keep_history, file.keep_history);
        let retention = Retention {
            events: kept(flags.keep_events, file.keep_events),
            incidents: kept(flags.keep_incidents, file.keep_incidents),
            plans: kept(flags.keep_plans, file.keep_plans),
            findings: kept(flags.keep_findings, file.keep_findings),
            audit: kept(flags.keep_audit, file.keep_audit),
            deliveries: deliveries.unwrap_or(Retention::default().deliveries),
            history: history.unwrap_or(Retention::default().history),
        };
        let openid = openid_provider(
            flags.oidc_issuer.or(file.oidc_issuer),
            flags.oidc_client_id.or(file.oidc_client_id),
            flags.oidc_client_secret.or(file.oidc_client_secret),
            flags.oidc_roles.or(file.oidc_roles),
        )?;
        let tls = match (flags.tls_cert.or(file.tls_cert), flags.tls_key.or(file.tls_key)) {
            (Some(_), None) | (None, Some(_)) => return Err(SettingsError::HalfOfHttps),
            (certificate, key) => certificate.zip(key),
        };
        let scopes = flags.oidc_scopes.or(file.oidc_scopes);
        let openid = openid.map(|provider| OpenIdProvider { scopes, ..provider });
        let local_budget = flags
            .local_budget
            .or(file.local_budget)
            .map_or(Some(100 << 30), |text| size::bytes(&text));
        Ok(Self {
            data_dir: flags
                .data_dir
                .or(file.data_dir)
                .or(embedded.clone())
                .unwrap_or_else(folder_for_data),
            local_budget: local_budget.ok_or(SettingsError::BadBudget)?,
            repository_dir: flags.repository_dir.or(file.repository_dir),
            repository_allow_cidrs: flags.repository_allow_cidrs.or(file.repository_allow_cidrs),
            tls,
            openid,
            cors_origins: read_origins(
                &flags.cors_origins.or(file.cors_origins).unwrap_or_default(),
            )?,
            discovery,
            database_url,
            embedded,
            listen: flags.listen.or(file.listen).unwrap_or(([127, 0, 0, 1], 7380).into()),
            admin_token,
            admin_token_file: flags.admin_token_file.or(file.admin_token_file),
            metrics_token,
            metrics_open: flags.metrics_open.or(file.metrics_open).unwrap_or(false),
            approval_label: approval_label.transpose().map_err(SettingsError::BadLabel)?,
            secret_keys: keys.as_deref().map(secret_keys).transpose()?.unwrap_or_default(),
            is_secret_key_generated: flags
                .secret_key_generated
                .or(file.secret_key_generated)
                .unwrap_or(false),
            log: flags.log.or(file.log).unwrap_or_else(|| "info".to_owned()),
            log_format: flags.log_format.or(file.log_format).unwrap_or(LogFormat::Pretty),
            node_allow_cidrs: flags.node_allow_cidrs.or(file.node_allow_cidrs),
            webhook_allow_cidrs: flags.webhook_allow_cidrs.or(file.webhook_allow_cidrs),
            event_source,
            console_url: flags
                .console_url
                .or(file.console_url)
                .map(read_console_url)
                .transpose()?,
            watch_interval: Duration::from_millis(interval),
            lease_ttl: Duration::from_millis(lease_ttl),
            max_retries: flags.max_retries.or(file.max_retries),
            backoff_base_ms,
            wait_deadline_ms: flags.wait_deadline_ms.or(file.wait_deadline_ms),
            retention,
        })
    }
}

impl Settings {
    /// How long the commands of one step may take: well within a lease, so that a lease need not be
    /// stretched far for them, and a topology whose instance died is not left alone for longer.
    #[must_use]
    pub fn commands_within(&self) -> Duration {
        (self.lease_ttl / 2).clamp(Duration::from_secs(1), Duration::from_secs(10))
    }
}

/// The port for discovery, if there is to be one.
fn discovery(flags: &Flags, file: &Flags) -> Result<Option<Discovery>, SettingsError> {
    let announce = flags.discovery_announce.as_ref().or(file.discovery_announce.as_ref());
    let anonymous = flags.discovery_anonymous.as_ref().or(file.discovery_anonymous.as_ref());
    let cert = flags.discovery_tls_cert.as_ref().or(file.discovery_tls_cert.as_ref());
    let key = flags.discovery_tls_key.as_ref().or(file.discovery_tls_key.as_ref());
    let Some(listen) = flags.discovery_listen.or(file.discovery_listen) else {
        let others = [
            ("REEVE_DISCOVERY_ANNOUNCE", announce.is_some()),
            ("REEVE_DISCOVERY_ANONYMOUS", anonymous.is_some()),
            ("REEVE_DISCOVERY_TLS_CERT", cert.is_some()),
            ("REEVE_DISCOVERY_TLS_KEY", key.is_some()),
        ];
        let idle = others.into_iter().find(|(_, is_set)| *is_set);
        return idle.map_or(Ok(None), |(name, _)| Err(SettingsError::NoDiscovery(name)));
    };
    let tls = match (cert, key) {
        (Some(cert), Some(key)) => Some((cert.clone(), key.clone())),
        (None, None) => None,
        _ => return Err(SettingsError::HalfOfTls),
    };
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let name = |name: &str| match name == "*" || name.chars().all(plain) {
        true => Ok(name.to_owned()),
        false => Err(SettingsError::BadAnonymous(name.to_owned())),
    };
    let names = anonymous.map(String::as_str).unwrap_or_default().split(',').map(str::trim);
    let anonymous = names.filter(|one| !one.is_empty()).map(name).collect::<Result<_, _>>()?;
    Ok(Some(Discovery { listen, announce: announce.cloned(), anonymous, tls }))
}

fn openid_provider(
    issuer: Option<String>,
    client_id: Option<String>,
    client_secret: Option<String>,
    roles: Option<RoleRules>,
) -> Result<Option<OpenIdProvider>, SettingsError> {
    let given = [issuer.is_some(), client_id.is_some(), roles.is_some()];
    let (Some(issuer), Some(client_id), Some(roles)) = (issuer, client_id, roles) else {
        let names = ["REEVE_OIDC_ISSUER", "REEVE_OIDC_CLIENT_ID", "REEVE_OIDC_ROLES"];
        let missing = names.iter().zip(given).find(|(_, given)| !given);
        return match missing {
            Some((name, _)) if given.contains(&true) || client_secret.is_some() => {
                Err(SettingsError::PartOfOpenId(name))
            }
            _ => Ok(None),
        };
    };
    // The provider decides who is an admin, so its responses must be safe from tampering.
    let is_safe = |url: &Url| match url.host() {
        Some(Host::Domain(name)) => url.scheme() == "https" || name == "localhost",
        Some(Host::Ipv4(address)) => url.scheme() == "https" || address.is_loopback(),
        Some(Host::Ipv6(address)) => url.scheme() == "https" || address.is_loopback(),
        None => false,
    };
    if !Url::parse(&issuer).is_ok_and(|url| is_safe(&url)) {
        return Err(SettingsError::BadIssuer(issuer));
    }
    Ok(Some(OpenIdProvider { issuer, client_id, client_secret, roles, scopes: None }))
}

fn read_console_url(text: String) -> Result<String, SettingsError> {
    let is_plain = |url: &Url| {
        ["http", "https"].contains(&url.scheme())
            && url.as_str() == format!("{}{}", url.origin().ascii_serialization(), url.path())
    };
    let url = Url::parse(&text).ok().filter(is_plain).ok_or(SettingsError::BadConsoleUrl(text))?;
    Ok(url.as_str().trim_end_matches('/').to_owned())
}

/// Parses origins in the form that browsers send: no path and no default port.
fn read_origins(text: &str) -> Result<Vec<String>, SettingsError> {
    let origin = |text: &str| match Url::parse(text) {
        Ok(url) if url.origin().ascii_serialization() == text => Ok(text.to_owned()),
        _ => Err(SettingsError::BadOrigin(text.to_owned())),
    };
    text.split(',').map(str::trim).filter(|one| !one.is_empty()).map(origin).collect()
}

fn read_file(path: &Path) -> Result<Flags, SettingsError> {
    let unread = |source| SettingsError::File { path: path.to_owned(), source };
    let bytes = std::fs::read(path).map_err(unread)?;
    let text = decoded(&bytes)
        .map_err(|why| unread(std::io::Error::new(std::io::ErrorKind::InvalidData, why)))?;
    toml::from_str(&text).map_err(|error| {
        let (line, why) = told(&text, &error);
        SettingsError::Toml { path: path.to_owned(), line, why }
    })
}

/// The line of an error, and what is wrong there. The file holds secrets, so nothing of its text is
/// shown but names of settings.
fn told(text: &str, error: &toml::de::Error) -> (usize, String) {
    let at = error.span().map_or(0, |span| span.start.min(text.len()));
    let before = text.get(..at).unwrap_or_default();
    let line = before.matches('\n').count() + 1;
    // This message holds only names: the unknown setting and the valid ones.
    if error.message().starts_with("unknown field") {
        return (line, error.message().to_owned());
    }
    let named = text.lines().nth(line - 1).and_then(|line| Some(line.split_once('=')?.0.trim()));
    let settings = Flags::augment_args(Command::new("reeve"));
    let known = settings.get_arguments().find(|arg| Some(arg.get_id().as_str()) == named);
    let name = known.map_or_else(String::new, |arg| format!("`{}`: ", arg.get_id()));
    // The parser's message quotes the value first. Keep only what it expected.
    let why = match error.message().rsplit_once("expected ") {
        Some((_, expected)) => format!("expected {expected}"),
        None if error.message().starts_with("duplicate") => "it is there twice".to_owned(),
        None => "write `name = value`, and texts in double quotes".to_owned(),
    };
    (line, name + &why)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flags() -> Flags {
        Flags { database_url: Some("postgres://x".to_owned()), ..Flags::default() }
    }

    #[test]
    fn flags_win_over_the_file_and_the_file_over_defaults() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "listen = \"127.0.0.1:1\"\nwatch_interval_ms = 200\n").unwrap();
        let given = Flags { watch_interval_ms: Some(300), ..flags() };
        let settings = Settings::resolve(given, Some(file.path())).unwrap();
        assert_eq!(settings.listen.port(), 1);
        assert_eq!(settings.watch_interval, Duration::from_millis(300));
        assert_eq!(settings.retention, Retention::default());
        assert_eq!(Settings::resolve(flags(), None).unwrap().listen.port(), 7380);
    }

    #[test]
    fn the_file_may_be_saved_by_any_editor() {
        let text = "# Ä\r\nlisten = \"127.0.0.1:1\"\r\n";
        let utf16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
        for saved in
            [[b"\xEF\xBB\xBF", text.as_bytes()].concat(), [b"\xFF\xFE".to_vec(), utf16].concat()]
        {
            let file = tempfile::NamedTempFile::new().unwrap();
            std::fs::write(file.path(), saved).unwrap();
            assert_eq!(Settings::resolve(flags(), Some(file.path())).unwrap().listen.port(), 1);
        }
    }

    #[test]
    fn errors_of_the_file_show_nothing_of_its_text() {
        let told = |text: &str| {
            let file = tempfile::NamedTempFile::new().unwrap();
            std::fs::write(file.path(), text).unwrap();
            let error = Settings::resolve(flags(), Some(file.path())).unwrap_err();
            assert!(std::error::Error::source(&error).is_none(), "its cause is shown as well");
            let told = error.to_string();
            assert!(!told.contains("s3cret"), "{told}");
            told.split_once("line ").unwrap().1.to_owned()
        };
        assert!(told("\nadmin_token = s3cret\n").starts_with("2: `admin_token`: "));
        assert!(told("admin_token = \"s3cret\nlisten = 1").starts_with("1: `admin_token`: "));
        assert!(
            told("watch_interval_ms = \"s3cret\"").starts_with("1: `watch_interval_ms`: expected")
        );
        assert!(told("log_format = \"s3cret\"").contains("`json`"));
        assert!(told("listen = \"s3cret\"").starts_with("1: `listen`: "));
        assert!(told("admin_tokn = \"s3cret\"").contains("unknown field `admin_tokn`"));
        assert!(told("postgres://reeve:s3cret@db/reeve").starts_with("1: "));
        assert!(told("s3cret==").starts_with("1: "));
    }

    #[test]
    fn how_long_things_are_kept_is_read_from_flags_and_the_file() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "keep_events = \"90d\"\nkeep_plans = \"12h\"\n").unwrap();
        let given = Flags { keep_events: "30d".parse().ok(), ..flags() };
        let retention = Settings::resolve(given, Some(file.path())).unwrap().retention;
        let hours = |hours| Some(Duration::from_hours(hours));
        assert_eq!((retention.events, retention.plans), (hours(30 * 24), hours(12)));
        for wrong in ["365", "\"365\"", "\"6m\""] {
            std::fs::write(file.path(), format!("keep_events = {wrong}")).unwrap();
            let told = Settings::resolve(flags(), Some(file.path())).unwrap_err().to_string();
            assert!(told.contains("line 1: `keep_events`: expected a"), "{told}");
        }
    }

    #[test]
    fn the_database_is_named_or_embedded() {
        let embedded = |folder| Flags { embedded: Some(folder), ..Flags::default() };
        let folder = PathBuf::from("/srv/my reeve");
        let settings = Settings::resolve(embedded(Some(folder.clone())), None).unwrap();
        assert_eq!(settings.embedded, Some(folder));
        assert!(settings.database_url.ends_with("?host=%2Fsrv%2Fmy+reeve%2Fpostgres"));
        let usual = Settings::resolve(embedded(None), None).unwrap().embedded.unwrap();
        assert!(usual.ends_with("reeve"), "{}", usual.display());
        let refused = |flags| Settings::resolve(flags, None).unwrap_err().to_string();
        assert!(refused(Flags { embedded: Some(None), ..flags() }).contains("REEVE_EMBEDDED"));

        // What is said by a flag wins over the file.
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "embedded = \"/srv/reeve\"").unwrap();
        let settings = Settings::resolve(flags(), Some(file.path())).unwrap();
        assert_eq!((&*settings.database_url, settings.embedded), ("postgres://x", None));
        let nothing = refused(Flags::default());
        assert_eq!(nothing.lines().count(), 3, "{nothing}");
        assert!(nothing.contains("reeve serve --embedded"), "{nothing}");
    }

    #[test]
    fn discovery_is_off_until_it_has_an_address() {
        let of = |flags: Flags| Settings::resolve(flags, None).map(|settings| settings.discovery);
        assert_eq!(of(flags()).unwrap(), None);
        let listen = Some(([127, 0, 0, 1], 26379).into());
        let anonymous = Some("orders, carts,".to_owned());
        let given =
            Flags { discovery_listen: listen, discovery_anonymous: anonymous.clone(), ..flags() };
        let port = of(given.clone()).unwrap().unwrap();
        assert_eq!((port.anonymous, port.tls), (vec!["orders".into(), "carts".into()], None));
        let alone = of(Flags { discovery_anonymous: anonymous, ..flags() }).unwrap_err();
        assert!(alone.to_string().contains("REEVE_DISCOVERY_LISTEN"), "{alone}");
        let half = of(Flags { discovery_tls_cert: Some("a.crt".into()), ..given.clone() });
        assert!(half.unwrap_err().to_string().contains("REEVE_DISCOVERY_TLS_KEY"));
        let odd = of(Flags { discovery_anonymous: Some("shop_*".into()), ..given }).unwrap_err();
        assert!(odd.to_string().contains("`shop_*`"), "{odd}");
    }

    #[test]
    fn several_keys_have_commas_between_them() {
        let key = |byte| STANDARD.encode([byte; 32]);
        let given = Flags { secret_key: Some(format!("{}, {}", key(1), key(2))), ..flags() };
        assert_eq!(Settings::resolve(given, None).unwrap().secret_keys, [[1; 32], [2; 32]]);
        assert!(Settings::resolve(flags(), None).unwrap().secret_keys.is_empty());
    }

    #[test]
    fn nonsense_is_refused_with_what_to_do() {
        let refused = |flags| Settings::resolve(flags, None).unwrap_err().to_string();
        assert!(refused(Flags::default()).contains("REEVE_DATABASE_URL"));
        assert!(refused(Flags { admin_token: Some("short".into()), ..flags() }).contains("24"));
        let short = refused(Flags { metrics_token: Some("short".into()), ..flags() });
        assert!(short.contains("REEVE_METRICS_TOKEN"), "{short}");
        assert!(
            refused(Flags { secret_key: Some("c2hvcnQ=".into()), ..flags() }).contains("openssl")
        );
        assert!(refused(Flags { watch_interval_ms: Some(1), ..flags() }).contains("50"));
        let origins = |text: &str| Flags { cors_origins: Some(text.to_owned()), ..flags() };
        for odd in ["*", "portal.example", "https://portal.example/", "https://a.example, x"] {
            assert!(refused(origins(odd)).contains("REEVE_CORS_ORIGINS"), "{odd}");
        }
        let part = refused(Flags { oidc_client_id: Some("reeve".into()), ..flags() });
        assert!(part.contains("set REEVE_OIDC_ISSUER"), "{part}");
        let openid = |issuer: &str| Flags {
            oidc_issuer: Some(issuer.to_owned()),
            oidc_client_id: Some("reeve".to_owned()),
            oidc_roles: "*:viewer".parse().ok(),
            ..flags()
        };
        for odd in ["id.example", "http://id.example", "ftp://id.example", "file:///id"] {
            assert!(refused(openid(odd)).contains("https://"), "{odd}");
        }
        for fine in ["https://id.example/realms/ops", "http://localhost:8080", "http://[::1]"] {
            assert!(Settings::resolve(openid(fine), None).unwrap().openid.is_some(), "{fine}");
        }
        let two = Settings::resolve(origins("https://a.example, http://[::1]:8080"), None).unwrap();
        assert_eq!(two.cors_origins, ["https://a.example", "http://[::1]:8080"]);
    }
}
