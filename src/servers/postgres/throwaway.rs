//! A private, disposable PostgreSQL that runs without fsync.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
use std::path::Path;
use std::process::Command;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use ring::{digest, hmac};

use super::instance::Instance;
use super::{programs, user};
use crate::servers::error::ServerError;
use crate::servers::port::{Port, free_port};
use crate::servers::system::random_hex;

const PASSWORD_FILE: &str = "plain-password";

/// A server that can be restarted with its existing data.
#[derive(Debug)]
pub struct Postgres {
    instance: Instance,
    port: Port,
    password: String,
}

impl Postgres {
    /// Makes a database cluster in `dir`, which is made if it is not there, and starts it.
    pub async fn start(dir: &Path) -> Result<Self, ServerError> {
        let mut postgres = Self::new(dir, random_hex(16)?)?;
        postgres.init().await?;
        postgres.restart().await?;
        Ok(postgres)
    }

    /// Starts a server in `dir` on a copy of the data of the one that was stopped in `original`.
    pub async fn start_copy_of(original: &Path, dir: &Path) -> Result<Self, ServerError> {
        let password = fs::read_to_string(original.join(PASSWORD_FILE))
            .map_err(ServerError::io("cannot copy PostgreSQL's data"))?;
        let mut postgres = Self::new(dir, password)?;
        // Copies live for seconds, and these would only wake up in them.
        postgres.instance = postgres.instance.with(&[
            "autovacuum=off",
            "max_logical_replication_workers=0",
            "bgwriter_delay=10s",
        ]);
        copy(&original.join("data"), &postgres.instance.data())?;
        postgres.restart().await?;
        Ok(postgres)
    }

    fn new(dir: &Path, password: String) -> Result<Self, ServerError> {
        let port = free_port()?;
        let instance = Instance::new(dir, programs::newest()?, user::stand_in()?)?.with(&[
            &format!("port={}", port.number()),
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "max_connections=200",
            "fsync=off",
            "full_page_writes=off",
            // The default counts segments, and so would be small too.
            "max_wal_size=1GB",
        ]);
        // Tests preload the clock by which PostgreSQL has to agree with them.
        Ok(Self { instance: instance.inheriting("LD_PRELOAD"), port, password })
    }

    /// For `REEVE_DATABASE_URL`: the superuser, on the database `postgres`.
    #[must_use]
    pub fn url(&self) -> String {
        self.url_of("postgres")
    }

    /// Like `url`, for another database, which need not exist yet.
    #[must_use]
    pub fn url_of(&self, database: &str) -> String {
        format!("postgres://reeve:{}@{}/{database}", self.password, self.address())
    }

    #[must_use]
    pub fn address(&self) -> String {
        format!("127.0.0.1:{}", self.port.number())
    }

    /// Its version, such as `15.14`.
    #[must_use]
    pub fn version(&self) -> String {
        self.instance.version()
    }

    /// Its process id, while it runs.
    #[must_use]
    pub fn pid(&self) -> Option<u32> {
        self.instance.pid()
    }

    /// Stops it in an orderly way; clients are cut off, nothing that was committed is lost.
    pub async fn stop(&mut self) {
        self.instance.stop().await;
    }

    /// Simulates a crash with SIGKILL.
    pub fn kill(&mut self) {
        self.instance.kill();
    }

    /// Restarts the server with the same data and port, stopping it first if needed.
    pub async fn restart(&mut self) -> Result<(), ServerError> {
        self.instance.restart().await
    }

    async fn init(&self) -> Result<(), ServerError> {
        let failed = || ServerError::io("cannot prepare PostgreSQL's data");
        let (dir, secret) = (self.instance.dir(), self.instance.dir().join("password"));
        // Only the server's user may enter the folder.
        fs::write(dir.join(PASSWORD_FILE), &self.password).map_err(failed())?;
        fs::write(&secret, scram_secret(&self.password)).map_err(failed())?;
        fs::set_permissions(&secret, fs::Permissions::from_mode(0o600)).map_err(failed())?;
        let owner = fs::metadata(dir).map_err(failed())?;
        chown(&secret, Some(owner.uid()), Some(owner.gid())).map_err(failed())?;
        // Small WAL segments make the data folder quick to copy.
        let arguments = ["--auth=scram-sha-256", "--no-sync", "--wal-segsize=1", "--pwfile"];
        let arguments = arguments.map(OsStr::new);
        let arguments = arguments.into_iter().chain([secret.as_os_str()]);
        let ended = self.instance.init(&arguments.collect::<Vec<_>>()).await;
        let _ = fs::remove_file(&secret);
        ended
    }
}

/// A password as PostgreSQL stores it (RFC 5803), hashed once instead of 4096 times. A random
/// password of 128 bits gains nothing from stretching, which every connection would pay for.
fn scram_secret(password: &str) -> String {
    const SALT: &[u8] = b"throwaway";
    let sign = |key: &[u8], text: &[u8]| hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), text);
    let salted = sign(password.as_bytes(), &[SALT, &1u32.to_be_bytes()].concat());
    let stored_key = digest::digest(&digest::SHA256, sign(salted.as_ref(), b"Client Key").as_ref());
    let server_key = sign(salted.as_ref(), b"Server Key");
    let [salt, stored_key, server_key] =
        [SALT, stored_key.as_ref(), server_key.as_ref()].map(|bytes| BASE64_STANDARD.encode(bytes));
    format!("SCRAM-SHA-256$1:{salt}${stored_key}:{server_key}")
}

/// Copies a folder with the owners and rights of all that is in it.
fn copy(from: &Path, to: &Path) -> Result<(), ServerError> {
    let failed = || ServerError::io(format!("cannot copy {}", from.display()));
    let status = Command::new("cp").arg("-a").args([from, to]).status().map_err(failed())?;
    let why = || std::io::Error::other(format!("cp {status}"));
    if status.success() { Ok(()) } else { Err(why()).map_err(failed()) }
}

#[cfg(test)]
mod tests {
    use sqlx::{Connection, PgConnection};

    use super::*;
    use crate::servers::folder::Folder;

    #[tokio::test]
    async fn what_is_committed_survives_a_stop_and_a_crash() {
        let folder = Folder::fresh("reeve-test").unwrap();
        let mut postgres = Postgres::start(&folder.join("postgres")).await.unwrap();
        let url = postgres.url();
        let mut db = PgConnection::connect(&url).await.unwrap();
        sqlx::query("CREATE TABLE t AS SELECT 1 AS n").execute(&mut db).await.unwrap();
        for crash in [false, true] {
            if crash {
                postgres.kill();
            } else {
                postgres.stop().await;
            }
            assert!(PgConnection::connect(&url).await.is_err());
            postgres.restart().await.unwrap();
            let mut db = PgConnection::connect(&url).await.unwrap();
            sqlx::query("INSERT INTO t SELECT max(n) + 1 FROM t").execute(&mut db).await.unwrap();
        }
        let mut db = PgConnection::connect(&url).await.unwrap();
        let n: i32 = sqlx::query_scalar("SELECT max(n) FROM t").fetch_one(&mut db).await.unwrap();
        assert_eq!(n, 3);
        drop(postgres);
        assert!(PgConnection::connect(&url).await.is_err());
    }
}
