//! PostgreSQL on one data folder: prepares the data, starts the server, and waits until that is ready.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use rustix::process::Signal;
use tokio::time::{Instant as Moment, sleep};

use super::programs;
use super::user::{User, may_enter};
use crate::servers::error::{ServerError, tail};
use crate::servers::process::Process;

/// Crash recovery can take minutes on a slow disk, and starts over if interrupted.
const READY_WITHIN: Duration = Duration::from_mins(15);
/// How long to retry while a previous server's processes block the start.
const LEFT_OVER_FOR: Duration = Duration::from_secs(30);
const INIT_WITHIN: Duration = Duration::from_secs(120);
const POLL: Duration = Duration::from_millis(10);

/// What PostgreSQL logs if a server orphaned by a previous Reeve is still shutting down.
const LEFT_OVER: [&str; 2] =
    ["pre-existing shared memory block", "lock file \"postmaster.pid\" already exists"];

/// A server that can be restarted with its existing data.
#[derive(Debug)]
pub(super) struct Instance {
    programs: PathBuf,
    dir: PathBuf,
    /// The user to run as, if different from this process's.
    user: Option<User>,
    /// As `postgres -c` takes them.
    settings: Vec<String>,
    /// The variables of this process's environment that the server gets.
    inherited: Vec<&'static str>,
    process: Option<Process>,
}

impl Instance {
    /// Creates the folder if needed and restricts it to PostgreSQL's user. Starts nothing.
    pub(super) fn new(
        dir: &Path,
        programs: PathBuf,
        user: Option<User>,
    ) -> Result<Self, ServerError> {
        let what = || ServerError::io(format!("cannot use {}", dir.display()));
        fs::create_dir_all(dir).map_err(what())?;
        let dir = dir.canonicalize().map_err(what())?;
        fs::set_permissions(&dir, fs::Permissions::from_mode(0o700)).map_err(what())?;
        if let Some(user) = &user {
            chown(&dir, Some(user.uid), Some(user.gid)).map_err(what())?;
            may_enter(&dir, user)?;
        }
        Ok(Self { programs, dir, user, settings: vec![], inherited: vec!["PATH"], process: None })
    }

    pub(super) fn with(mut self, settings: &[&str]) -> Self {
        self.settings.extend(settings.iter().map(|&setting| setting.to_owned()));
        self
    }

    pub(super) fn inheriting(mut self, variable: &'static str) -> Self {
        self.inherited.push(variable);
        self
    }

    pub(super) fn dir(&self) -> &Path {
        &self.dir
    }

    pub(super) fn data(&self) -> PathBuf {
        self.dir.join("data")
    }

    /// Its version, such as `15.14`.
    pub(super) fn version(&self) -> String {
        programs::version(&self.programs).unwrap_or_default()
    }

    /// Its process id, while it runs.
    pub(super) fn pid(&self) -> Option<u32> {
        self.process.as_ref().map(Process::pid)
    }

    pub(super) fn is_running(&mut self) -> bool {
        self.process.as_mut().is_some_and(|process| process.ended().is_none())
    }

    /// Stops it in an orderly way; clients are cut off, nothing that was committed is lost.
    pub(super) async fn stop(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.end(Signal::INT, Duration::from_secs(10)).await;
        }
    }

    /// Simulates a crash with SIGKILL.
    pub(super) fn kill(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.kill();
        }
    }

    /// Runs `initdb` with the superuser `reeve`. The folder is renamed into place on success, so an
    /// interrupted run starts over.
    pub(super) async fn init(&self, arguments: &[&OsStr]) -> Result<(), ServerError> {
        let failed = || ServerError::io("cannot prepare PostgreSQL's data");
        let new = self.dir.join("data.new");
        if new.exists() {
            fs::remove_dir_all(&new).map_err(failed())?;
        }
        let mut command = self.command("initdb")?;
        command.arg("--pgdata").arg(&new).args(arguments);
        command.args(["--username=reeve", "--encoding=UTF8", "--no-locale"]);
        // An interrupted initdb may leak shared memory, so on drop give it a moment to finish.
        let mut initdb =
            Process::spawn(&mut command).map_err(failed())?.with_drop_signal(Signal::CONT);
        match initdb.wait(INIT_WITHIN).await {
            Some(status) if status.success() => fs::rename(&new, self.data()).map_err(failed()),
            ended => {
                let why =
                    ended.map_or("initdb took too long".to_owned(), |s| format!("initdb {s}"));
                Err(ServerError::start("PostgreSQL", why, &self.log()))
            }
        }
    }

    /// Starts the server with its existing data, stopping it first if needed.
    pub(super) async fn restart(&mut self) -> Result<(), ServerError> {
        self.stop().await;
        let began = Moment::now();
        loop {
            let mut process = self.spawn()?;
            while process.ended().is_none() && began.elapsed() < READY_WITHIN {
                if self.is_ready(process.pid()) {
                    self.process = Some(process);
                    return Ok(());
                }
                sleep(POLL).await;
            }
            let said = tail(&self.log(), 5);
            let left_over = LEFT_OVER.iter().any(|words| said.contains(words));
            if !left_over || began.elapsed() >= LEFT_OVER_FOR {
                let why = match process.ended() {
                    Some(status) => format!("it ended by itself ({status})"),
                    None => format!("it was not ready within {READY_WITHIN:?}"),
                };
                return Err(ServerError::start("PostgreSQL", why, &self.log()));
            }
            sleep(POLL * 10).await;
        }
    }

    fn spawn(&self) -> Result<Process, ServerError> {
        let mut command = self.command("postgres")?;
        command.arg("-D").arg(self.data());
        for setting in &self.settings {
            command.args(["-c", setting]);
        }
        let process = Process::spawn(&mut command);
        // SIGQUIT ends it at once, but without leaving its shared memory behind.
        process
            .map(|process| process.with_drop_signal(Signal::QUIT))
            .map_err(ServerError::io("cannot run PostgreSQL"))
    }

    /// A command for a PostgreSQL program, with next to nothing of this process's environment.
    fn command(&self, program: &str) -> Result<Command, ServerError> {
        let failed = || ServerError::io(format!("cannot write {}", self.log().display()));
        let log = File::options().append(true).create(true).open(self.log()).map_err(failed())?;
        let mut command = Command::new(self.programs.join(program));
        command.env_clear().env("LC_ALL", "C").env("TZ", "UTC").current_dir(&self.dir);
        command
            .envs(self.inherited.iter().filter_map(|name| Some((name, std::env::var_os(name)?))));
        command.stdin(Stdio::null());
        command.stdout(log.try_clone().map_err(failed())?).stderr(log);
        if let Some(user) = &self.user {
            // With another user's id, root's supplementary groups are dropped too.
            command.uid(user.uid).gid(user.gid);
        }
        Ok(command)
    }

    /// Checks the pid and status in `postmaster.pid`, as `pg_ctl` does.
    fn is_ready(&self, pid: u32) -> bool {
        let text = fs::read_to_string(self.data().join("postmaster.pid")).unwrap_or_default();
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        lines.first() == Some(&pid.to_string().as_str()) && lines.get(7) == Some(&"ready")
    }

    fn log(&self) -> PathBuf {
        self.dir.join("postgres.log")
    }
}
