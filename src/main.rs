//! The command line: the server, and what is done beside it.

use std::io::{self, IsTerminal as _, Write as _};
use std::mem::ManuallyDrop;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use chrono::{DateTime, Utc};
use clap::error::ErrorKind;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use clap_complete::CompleteEnv;
use reeve::cli::{self, completion, failure};
use reeve::client::prepare_tls;
use reeve::settings::{Flags, Settings, SettingsError};
use reeve::store::Store;
use reeve::store::hosts::writable_url;
use reeve::store::secret_key::{SecretKey, SecretKeys};
use reeve::{app, demo, http, upkeep};

/// Each look allocates and frees many small values, which costs a third of the processor time with glibc's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The HTTP control plane for Redis high availability.
///
/// Start with `reeve demo`, which needs nothing but redis-server and PostgreSQL's binaries. To run
/// it for real: `reeve serve` with REEVE_DATABASE_URL set. To use a server that runs: `reeve login`.
#[derive(Debug, Parser)]
#[command(name = "reeve", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    #[command(flatten)]
    Online(Box<cli::Command>),
    /// Serve the API and keep the topologies
    Serve {
        #[command(flatten)]
        flags: Box<Flags>,
        /// A TOML file with settings, named as the flags are, with underscores
        #[arg(long, env = "REEVE_CONFIG")]
        config: Option<PathBuf>,
        /// Do not migrate the database first
        #[arg(long)]
        no_migrate: bool,
        /// Say whether the settings are complete, and end: with status 1 if they name no database, 255 if they are wrong
        #[arg(long)]
        check: bool,
    },
    /// Bring the database up to this version's schema
    Migrate(Database),
    /// Print the secret key, to keep it on another machine; backups cannot be opened without it
    #[command(after_help = "Example:\n  reeve secret-key --embedded")]
    SecretKey {
        #[command(flatten)]
        database: Database,
        /// The key, where the settings of the server do not have it
        #[arg(long, env = "REEVE_SECRET_KEY", hide_env_values = true)]
        secret_key: Option<String>,
    },
    /// Encrypt all stored secrets anew, with the first of the keys in REEVE_SECRET_KEY
    RotateSecretKey {
        #[command(flatten)]
        database: Database,
        /// The new key, then those that were in use, with commas between them
        #[arg(long, env = "REEVE_SECRET_KEY", hide_env_values = true)]
        secret_key: Option<String>,
        /// Go on although some secrets cannot be decrypted: they have to be stored again
        #[arg(long)]
        old_key_is_lost: bool,
    },
    /// Revoke all tokens that were made before a time, as after a restore of the database
    RevokeTokens {
        #[command(flatten)]
        database: Database,
        /// For example 2026-01-31T12:00:00Z
        #[arg(long)]
        before: DateTime<Utc>,
        /// Spare the tokens of viewers, with which applications ask for their primary
        #[arg(long)]
        keep_viewers: bool,
    },
    /// Make a new admin's token and print it, with access to the database alone
    NewAdmin(Database),
    /// Back Reeve's own database up, or restore it
    #[command(subcommand)]
    Database(DatabaseVerb),
    /// Find out what is wrong with an installation, with the settings of its server
    Doctor {
        #[command(flatten)]
        flags: Box<Flags>,
        /// The settings file of the server
        #[arg(long, env = "REEVE_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Print the OpenAPI document
    Openapi,
    /// Ask a server whether it is ready; for container health checks
    Health {
        /// The server's URL; no login is read, so that a health check asks its own server
        #[arg(long, env = "REEVE_URL", default_value = "http://127.0.0.1:7380")]
        url: String,
    },
    /// Show Reeve at work: a private PostgreSQL, seven Redis nodes, and a cluster of them
    Demo(demo::DemoArgs),
}

#[derive(Debug, Subcommand)]
enum DatabaseVerb {
    /// Write a backup of the database into a file
    Backup {
        #[command(flatten)]
        database: Database,
        /// Where to write it; a file that is there is replaced
        file: PathBuf,
    },
    /// Put a backup into an empty database
    Restore {
        #[command(flatten)]
        database: Database,
        /// What `reeve database backup` wrote
        file: PathBuf,
    },
}

/// Which database a command works on.
#[derive(Debug, Args)]
struct Database {
    /// PostgreSQL, for example postgres://reeve:secret@127.0.0.1/reeve
    #[arg(long, env = "REEVE_DATABASE_URL", hide_env_values = true)]
    database_url: Option<String>,
    /// The private PostgreSQL of `reeve serve --embedded`
    #[arg(long, env = "REEVE_EMBEDDED", value_name = "FOLDER")]
    embedded: Option<Option<PathBuf>>,
    /// The settings file of the server
    #[arg(long, env = "REEVE_CONFIG")]
    config: Option<PathBuf>,
}

impl Database {
    fn settings(self, secret_key: Option<String>) -> Result<Settings, SettingsError> {
        let Self { database_url, embedded, config } = self;
        let flags = Flags { database_url, embedded, secret_key, ..Flags::default() };
        Settings::resolve(flags, config.as_deref())
    }
}

impl Command {
    /// The settings file, if this command works on an installation and names no database itself.
    fn relies_on_settings(&self) -> Option<Option<&Path>> {
        let (url, embedded, config) = match self {
            Self::Doctor { flags, config } => (&flags.database_url, &flags.embedded, config),
            Self::Migrate(database)
            | Self::NewAdmin(database)
            | Self::SecretKey { database, .. }
            | Self::RotateSecretKey { database, .. }
            | Self::RevokeTokens { database, .. }
            | Self::Database(
                DatabaseVerb::Backup { database, .. } | DatabaseVerb::Restore { database, .. },
            ) => (&database.database_url, &database.embedded, &database.config),
            _ => return None,
        };
        (url.is_none() && embedded.is_none()).then_some(config.as_deref())
    }
}

/// The only status of an `ExecCondition` by which systemd counts the start as failed, and not as skipped.
const WRONG_SETTINGS: u8 = 255;

fn main() -> ExitCode {
    // A shell that completes a command line starts this program, too.
    CompleteEnv::with_factory(Cli::command).var(completion::VARIABLE).complete();
    let command = match program().try_get_matches().and_then(|it| Cli::from_arg_matches(&it)) {
        Ok(cli) => cli.command,
        Err(error) => return refuse(&error),
    };
    if let Some(Err(error)) = command.relies_on_settings().map(upkeep::packaged::run_as_service) {
        eprintln!("reeve: {error}");
        return ExitCode::FAILURE;
    }
    match tokio::runtime::Runtime::new() {
        // Threads that carry data may still be ending, and would panic at the timers of a runtime that is shut down.
        Ok(runtime) if matches!(command, Command::Serve { .. }) => {
            ManuallyDrop::new(runtime).block_on(run(command))
        }
        Ok(runtime) => runtime.block_on(run(command)),
        Err(error) => {
            eprintln!("reeve: no thread can be started: {error}");
            ExitCode::FAILURE
        }
    }
}

/// The whole command line; its help has the commands in groups.
fn program() -> clap::Command {
    let program = Cli::command();
    let overview = cli::overview(&program);
    program.after_help(overview).help_template(
        "{about-with-newline}\n{usage-heading} {usage}\n\n{after-help}\n`reeve COMMAND --help` has options and examples.\n",
    )
}

/// Shows what is wrong with the command line, or the help that was asked for.
fn refuse(error: &clap::Error) -> ExitCode {
    let word = std::env::args_os().nth(1).unwrap_or_default().to_string_lossy().into_owned();
    // Where nobody reads it, there is nobody to tell.
    let _ = match cli::instead_of(&word) {
        Some(advice) => writeln!(io::stderr(), "reeve: there is no command `{word}`: {advice}"),
        None => error.print(),
    };
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => ExitCode::SUCCESS,
        _ => {
            if word == "backup" || word == "restore" {
                cli::note(cli::OWN_DATABASE);
            }
            ExitCode::from(failure::USAGE)
        }
    }
}

async fn run(command: Command) -> ExitCode {
    let done: Result<(), Box<dyn std::error::Error>> = match command {
        Command::Online(command) => return online(*command).await,
        Command::Serve { flags, config, no_migrate, check } => {
            match Settings::resolve(*flags, config.as_deref()) {
                Ok(settings) if check => return check_settings(&settings),
                Ok(settings) => app::serve(settings, !no_migrate).await.map_err(Into::into),
                Err(error) if check && !matches!(error, SettingsError::NoDatabase) => {
                    eprintln!("reeve: {}", with_causes(&error));
                    return ExitCode::from(WRONG_SETTINGS);
                }
                Err(error) => Err(error.into()),
            }
        }
        Command::Migrate(database) => migrate(database).await,
        Command::SecretKey { database, secret_key } => show_secret_key(database, secret_key).await,
        Command::RotateSecretKey { database, secret_key, old_key_is_lost } => {
            rotate_secret_key(database, secret_key, old_key_is_lost).await
        }
        Command::RevokeTokens { database, before, keep_viewers } => {
            revoke_tokens(database, before, keep_viewers).await
        }
        Command::NewAdmin(database) => new_admin(database).await,
        Command::Database(DatabaseVerb::Backup { database, file }) => backup(database, &file).await,
        Command::Database(DatabaseVerb::Restore { database, file }) => {
            restore(database, &file).await
        }
        Command::Doctor { flags, config } => return doctor(*flags, config.as_deref()).await,
        Command::Openapi => say(&http::openapi::text()),
        Command::Health { url } => health(&url).await,
        Command::Demo(args) => demo::run(args).await.map_err(Into::into),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("reeve: {}", with_causes(&*error));
            ExitCode::FAILURE
        }
    }
}

fn check_settings(settings: &Settings) -> ExitCode {
    let wrong = upkeep::doctor::wrong_settings(settings);
    for (name, error) in &wrong {
        eprintln!("reeve: {name}: {}", with_causes(&**error));
    }
    if wrong.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(WRONG_SETTINGS) }
}

async fn online(command: cli::Command) -> ExitCode {
    let is_dry_run = std::env::args_os().any(|word| word == "--dry-run");
    let shown_by = command.changes_shown_by().filter(|_| !is_dry_run);
    let Err(failure) = command.run(http::openapi::text, program).await else {
        return ExitCode::SUCCESS;
    };
    let failure = match shown_by {
        Some(shown_by) => failure.of_change(shown_by),
        None => failure,
    };
    if let Some(message) = failure.message() {
        cli::note(&format!("reeve: {message}"));
    }
    ExitCode::from(failure.exit_status())
}

/// Writes what came of a command. Its work is done by then, so a reader that has seen enough is no failure.
fn say(text: &str) -> Result<(), Box<dyn std::error::Error>> {
    match writeln!(io::stdout(), "{text}") {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(format!("the output could not be written: {error}").into())
        }
        _ => Ok(()),
    }
}

async fn store(settings: &Settings) -> Result<Store, Box<dyn std::error::Error>> {
    Ok(Store::new(&writable_url(&settings.database_url).await, Duration::from_secs(30))?)
}

async fn migrate(database: Database) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(None)?;
    app::with_database(&settings, false, store(&settings).await?.migrate()).await??;
    say("the database is up to date")
}

async fn show_secret_key(
    database: Database,
    secret_key: Option<String>,
) -> Result<(), Box<dyn std::error::Error>> {
    let mut settings = database.settings(secret_key)?;
    if let Some(folder) = settings.embedded.as_ref().filter(|_| settings.secret_keys.is_empty()) {
        let file = folder.join(reeve::settings::EMBEDDED_KEY_FILE);
        let text = std::fs::read_to_string(&file).map_err(|error| {
            format!("{}: {error}. Run this as the server's user, with its folder", file.display())
        })?;
        settings.secret_keys = reeve::settings::secret_keys(&text)?;
    }
    let keys = SecretKeys::new(&settings.secret_keys)
        .ok_or("REEVE_SECRET_KEY is not set: run this with the settings of the server")?;
    // The key is printed first: it must be available while the database is not, and counts as fetched only once written.
    let texts: Vec<String> = keys.iter().map(SecretKey::passphrase).collect();
    writeln!(io::stdout(), "{}", texts.join(","))?;
    let store = store(&settings).await?;
    app::with_database(&settings, false, store.record_fetched_keys(&keys)).await??;
    cli::note(
        "Keep it on another machine. A new Reeve opens the backups with it as REEVE_SECRET_KEY.",
    );
    Ok(())
}

async fn rotate_secret_key(
    database: Database,
    secret_key: Option<String>,
    old_key_is_lost: bool,
) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(secret_key)?;
    let keys = SecretKeys::new(&settings.secret_keys)
        .ok_or("REEVE_SECRET_KEY is not set: give it the new key and the present one, with a comma between them")?;
    let store = store(&settings).await?;
    let rotation = store.rotate_secret_key(&keys, old_key_is_lost);
    let done = app::with_database(&settings, false, rotation).await??;
    let sealed = done.sealed;
    say(&format!(
        "{sealed} secrets are encrypted with the first key; keep the others for as long as you keep older backups"
    ))?;
    for lost in done.lost {
        say(&format!("{lost} is lost: store it again"))?;
    }
    Ok(())
}

async fn revoke_tokens(
    database: Database,
    before: DateTime<Utc>,
    keep_viewers: bool,
) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(None)?;
    let store = store(&settings).await?;
    let revoked =
        app::with_database(&settings, false, store.revoke_tokens(before, keep_viewers)).await??;
    let are = if revoked == 1 { "token is" } else { "tokens are" };
    say(&format!("{revoked} {are} revoked, for good. `reeve new-admin` makes a new admin's token"))
}

async fn new_admin(database: Database) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(None)?;
    say(&app::with_database(&settings, false, app::add_admin(&store(&settings).await?)).await??)
}

async fn backup(database: Database, file: &Path) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(None)?;
    let url = writable_url(&settings.database_url).await;
    let writing = upkeep::backup::write(&url, file);
    let written = app::with_database(&settings, false, writing).await??;
    say(&format!("{}, {written}", file.display()))
}

async fn restore(database: Database, file: &Path) -> Result<(), Box<dyn std::error::Error>> {
    let settings = database.settings(None)?;
    let url = writable_url(&settings.database_url).await;
    let reading = upkeep::restore::load(&url, file);
    let restored = app::with_database(&settings, true, reading).await??;
    say(&restored.to_string())
}

/// Fails where something does not work.
async fn doctor(flags: Flags, config: Option<&Path>) -> ExitCode {
    let examine = || Box::pin(upkeep::doctor::examine(flags.clone(), config));
    let report = match Settings::resolve(flags.clone(), config) {
        Ok(settings) => app::with_database(&settings, false, examine())
            .await
            .inspect_err(|error| {
                eprintln!("reeve: {}", with_causes(error));
            })
            .ok(),
        Err(_) => None,
    };
    // What is in the way is in the report, too.
    let report = match report {
        Some(report) => report,
        None => examine().await,
    };
    let terminal = io::stdout().is_terminal();
    let colours = terminal && std::env::var_os("NO_COLOR").is_none();
    if let Err(error) = say(report.text(terminal, colours).trim_end()) {
        eprintln!("reeve: {error}");
        return ExitCode::FAILURE;
    }
    if report.has_faults() { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

const HEALTH_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(10);

async fn health(url: &str) -> Result<(), Box<dyn std::error::Error>> {
    prepare_tls();
    // A health check asks its own server, and must end even if that hangs.
    let http = reqwest::Client::builder().no_proxy().timeout(HEALTH_TIMEOUT).build()?;
    let answer = http.get(format!("{}/readyz", url.trim_end_matches('/'))).send().await?;
    if answer.status().is_success() {
        return Ok(());
    }
    Err(format!("{url} answers {}", answer.status()).into())
}

/// An error with its causes. Some errors repeat the text of their cause, which is shown once.
fn with_causes(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        let words = error.to_string();
        if !text.contains(&words) {
            text = format!("{text}: {words}");
        }
        cause = error.source();
    }
    text
}
