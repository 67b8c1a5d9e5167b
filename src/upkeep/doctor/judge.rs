//! What the facts about an installation mean, and what to do about them.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::path::Path;

use chrono::{DateTime, Utc};

use super::report::Line;
use crate::domain::model::retention::Retention;
use crate::domain::model::secret_key::SecretKeyState;
use crate::domain::model::size::size;
use crate::domain::model::text::grouped;
use crate::store::StoreError;
use crate::store::examine::{LongTransaction, ServerFacts, StoredSecrets, TableSize};
use crate::store::instances::SeenInstance;
use crate::store::migrations::Schema;

const START: &str = "start `reeve serve` (with the package: `systemctl start reeve`)";
/// The oldest PostgreSQL that Reeve works with.
const OLDEST_SERVER: u32 = 13;
/// How many connections an instance uses at most.
const CONNECTIONS: i64 = 17;
/// The clock skew that causes a warning, in seconds. Webhook receivers reject signatures that are
/// five minutes old.
const CLOCKS_APART: i64 = 10;
/// A lower open-file limit causes a warning. An instance gives half of its limit to clients.
const FEW_FILES: u64 = 4096;
/// Above this row count, a retention setting is recommended.
const MANY_ROWS: i64 = 10_000_000;
/// Secrets that a settings file may have, beside a password in the database's URL.
const SECRETS: [&str; 4] = ["secret_key", "admin_token", "metrics_token", "oidc_client_secret"];

pub fn wrong_setting(name: &str, error: &dyn std::error::Error) -> Line {
    Line::fault(
        "settings",
        format!("{name}: {error}"),
        "correct it: `reeve serve` does not start so",
    )
}

/// Whether others may read the secrets in a settings file.
pub fn open_file(path: &str, text: &str, mode: u32) -> Option<Line> {
    let is_secret = |(name, value): &(&str, &str)| match *name {
        "database_url" => has_password(value),
        name => SECRETS.contains(&name),
    };
    let pairs = text.lines().filter_map(|line| line.split_once('='));
    let mut pairs = pairs.map(|(name, value)| (name.trim(), value));
    let (secret, _) = pairs.find(is_secret).filter(|_| mode & 0o004 != 0)?;
    let text = format!("every user of this machine can read {path}, which has `{secret}`");
    // The service has to go on reading it.
    let next = format!(
        "give it to the group of Reeve's user, and close it: chgrp reeve {path} && chmod 640 {path}"
    );
    Some(Line::warning("settings", text, next))
}

fn has_password(url: &str) -> bool {
    let login = url.split_once("://").and_then(|(_, rest)| rest.split_once('@'));
    login.is_some_and(|(login, _)| login.contains(':')) || url.contains("password=")
}

/// `private` is the folder of the embedded PostgreSQL, if one is used.
pub fn unreachable(error: &StoreError, private: Option<&Path>) -> Line {
    let state = error.sqlstate();
    let said = cause(error);
    let is_about_tls =
        ["TLS", "SSL", "certificate", "no encryption"].iter().any(|word| said.contains(word));
    let next = match state.as_deref() {
        _ if is_about_tls => {
            "check `sslmode` and `sslrootcert` in REEVE_DATABASE_URL, and the server's pg_hba.conf"
        }
        Some("28000") if said.contains("does not exist") => {
            "create that user (`createuser`), or name another one in REEVE_DATABASE_URL"
        }
        Some("28P01" | "28000") => "correct the user and the password in REEVE_DATABASE_URL",
        Some("3D000") => {
            "create the database (`createdb`), or correct its name in REEVE_DATABASE_URL"
        }
        Some("53300") => "raise max_connections of PostgreSQL, or end what takes them",
        _ if private.is_some() => {
            "install PostgreSQL if it is missing, and start Reeve, which makes its private one; only its user and root may ask that"
        }
        _ => {
            "start PostgreSQL, or correct its address in REEVE_DATABASE_URL (`database_url` in a settings file)"
        }
    };
    let text = match private {
        Some(folder) => format!("the private PostgreSQL in {}: {said}", folder.display()),
        None => said,
    };
    Line::fault("database", text, next)
}

/// The connection succeeded, but a later query failed.
pub fn unreadable(error: &StoreError) -> Line {
    let next = "see the log of PostgreSQL; the rest of the database was not examined";
    Line::fault("database", cause(error), next)
}

/// The root cause of an error. The outer errors say only that the database failed.
fn cause(error: &dyn std::error::Error) -> String {
    let text = error.source().map_or_else(|| error.to_string(), cause);
    // The line is one of PostgreSQL's source code.
    match text.rsplit_once(" at line ") {
        Some((said, line)) if line.parse::<u32>().is_ok() => said.to_owned(),
        _ => text,
    }
}

pub fn server(server: &ServerFacts, place: &str) -> Vec<Line> {
    let mut lines = Vec::new();
    let (version, database) = (&server.version, &server.database);
    if server.major < OLDEST_SERVER {
        let next = format!("upgrade it to version {OLDEST_SERVER} or later");
        lines.push(Line::fault("database", format!("PostgreSQL {version} is too old"), next));
    }
    if !server.takes_writes {
        let text = format!("{database} at {place} takes no writes: it is a replica, or read-only");
        lines.push(Line::fault("database", text, "name the primary in REEVE_DATABASE_URL"));
    }
    if server.encoding != "UTF8" {
        let text = format!("{database} has the encoding {}", server.encoding);
        let next = "make another database with `createdb --encoding UTF8 --template template0`";
        lines.push(Line::fault("database", text, next));
    }
    let left = i64::from(server.max_connections) - server.connections;
    if left < CONNECTIONS {
        let text = format!(
            "{} of {} connections are in use, and an instance takes up to {CONNECTIONS}",
            server.connections, server.max_connections
        );
        lines.push(Line::warning("database", text, "raise max_connections of PostgreSQL"));
    }
    if lines.is_empty() {
        let took = server.took.as_secs_f64() * 1000.0;
        let text = format!("PostgreSQL {version} at {place} answers in {took:.1} ms");
        lines.push(Line::good("database", text));
    }
    lines
}

pub fn clocks(database: DateTime<Utc>, machine: DateTime<Utc>) -> Line {
    let apart = (machine - database).num_seconds();
    if apart.abs() < CLOCKS_APART {
        return Line::good("clocks", "this machine and the database agree");
    }
    let side = if apart > 0 { "ahead of" } else { "behind" };
    let text = format!("this machine is {} seconds {side} the database", apart.abs());
    Line::warning("clocks", text, "have both set by NTP (`timedatectl set-ntp true`)")
}

pub fn long_transaction(long: &LongTransaction) -> Line {
    let LongTransaction { pid, client, hours } = long;
    let text = format!(
        "a transaction of {client} has been open for {hours} hours; it holds up upgrades, and the room of what is deleted"
    );
    Line::warning("database", text, format!("SELECT pg_terminate_backend({pid})"))
}

pub fn schema(schema: Option<Schema>) -> Line {
    let next = "run `reeve migrate`, or start `reeve serve`, which does so first";
    match schema {
        None => Line::warning("schema", "the database has no tables of Reeve yet", next),
        Some(Schema { missing: 1, .. }) => Line::fault("schema", "1 migration is missing", next),
        Some(Schema { missing, .. }) if missing > 0 => {
            Line::fault("schema", format!("{missing} migrations are missing"), next)
        }
        Some(Schema { unknown, .. }) if unknown > 0 => {
            let text = format!("a later release has applied {unknown} migrations");
            Line::warning("schema", text, "install that release here, too")
        }
        Some(Schema { applied, .. }) => {
            Line::good("schema", format!("all {applied} migrations are there"))
        }
    }
}

pub fn key(is_set: bool, secrets: StoredSecrets) -> Line {
    let StoredSecrets { stored, opened } = secrets;
    let next =
        "set REEVE_SECRET_KEY to the key that the other instances have, or had before a restore";
    match (is_set, stored) {
        (true, 0) => {
            Line::good("key", "REEVE_SECRET_KEY is set, and nothing is stored with it yet")
        }
        (true, 1) if opened == 1 => Line::good("key", "REEVE_SECRET_KEY opens the stored secret"),
        (true, _) if opened == stored => {
            Line::good("key", format!("REEVE_SECRET_KEY opens all {stored} stored secrets"))
        }
        (true, _) => {
            let text = format!("REEVE_SECRET_KEY opens {opened} of {stored} stored secrets");
            Line::fault("key", text, next)
        }
        (false, 0) => Line::warning(
            "key",
            "REEVE_SECRET_KEY is not set: passwords of nodes and webhooks cannot be stored",
            "REEVE_SECRET_KEY=$(openssl rand -base64 32), and keep it",
        ),
        (false, _) => {
            let text = format!("REEVE_SECRET_KEY is not set, and {stored} secrets are stored");
            Line::fault("key", text, next)
        }
    }
}

pub fn growth(tables: &[TableSize], kept: &Retention) -> Vec<Line> {
    let mut lines = Vec::new();
    let settings = [
        ("events", "REEVE_KEEP_EVENTS", kept.events.is_some()),
        ("steps", "REEVE_KEEP_PLANS", kept.plans.is_some()),
        ("plans", "REEVE_KEEP_PLANS", kept.plans.is_some()),
        ("findings", "REEVE_KEEP_FINDINGS", kept.findings.is_some()),
        ("audit", "REEVE_KEEP_AUDIT", kept.audit.is_some()),
    ];
    for table in tables {
        let of = settings.iter().find(|(name, ..)| *name == table.name);
        if let Some((_, setting, false)) = of.filter(|_| table.rows > MANY_ROWS) {
            let (rows, size) =
                (grouped(table.rows.unsigned_abs()), size(table.bytes.unsigned_abs()));
            let text = format!("{} has {rows} rows ({size}), and all of them are kept", table.name);
            lines.push(Line::warning("growth", text, format!("{setting}=365d keeps a year")));
        }
        if table.dead_rows > table.rows.max(100_000) {
            let text = format!(
                "{} has {} deleted rows whose room is not free yet",
                table.name,
                grouped(table.dead_rows.unsigned_abs())
            );
            let next = format!("see that autovacuum is on, or run VACUUM {}", table.name);
            lines.push(Line::warning("growth", text, next));
        }
    }
    if lines.is_empty() {
        let largest = tables.iter().take(3).map(|table| {
            format!(
                "{} {} ({} rows)",
                table.name,
                size(table.bytes.unsigned_abs()),
                grouped(table.rows.unsigned_abs())
            )
        });
        let largest: Vec<String> = largest.collect();
        lines.push(Line::good("growth", format!("the largest tables: {}", largest.join(", "))));
    }
    lines
}

pub fn instances(alive: &[SeenInstance], release: &str) -> Vec<Line> {
    let mut lines = Vec::new();
    for seen in alive {
        let (instance, host) = (&seen.instance, &seen.instance.host);
        let name = format!("the instance at {} on {host}", instance.listen);
        if instance.version != release {
            let text = format!("{name} is of release {}, and this is {release}", instance.version);
            lines.push(Line::warning("instances", text, "upgrade them all, one after the other"));
        }
        if matches!(seen.secret_key, Some(SecretKeyState::Wrong | SecretKeyState::Missing)) {
            let text = format!("{name} has not the right REEVE_SECRET_KEY");
            lines.push(Line::fault("instances", text, "give all instances the same key"));
        }
    }
    if lines.is_empty() && !alive.is_empty() {
        let count = alive.len();
        let text = if count == 1 { "1 runs".to_owned() } else { format!("{count} run") };
        lines.push(Line::good("instances", format!("{text}, of release {release}")));
    }
    lines
}

pub fn watching(unwatched: &[String], any_runs: bool, any_topology: bool) -> Line {
    let names = unwatched.iter().take(3).cloned().collect::<Vec<_>>().join(", ");
    let more = if unwatched.len() > 3 {
        format!(" and {} more", unwatched.len() - 3)
    } else {
        String::new()
    };
    match (unwatched.is_empty(), any_runs) {
        (true, true) => Line::good("watching", "all topologies were looked at within a minute"),
        (true, false) if any_topology => {
            let text = "no instance runs, so nobody looks after the topologies";
            Line::fault("watching", text, START)
        }
        (true, false) => Line::good("watching", "no instance runs, and no topology needs one"),
        (false, true) => {
            let text = format!("nobody has looked at {names}{more} for a minute");
            Line::fault("watching", text, "see the logs of the instances for `a pass failed`")
        }
        (false, false) => {
            let text = format!("no instance runs, so nobody looks after {names}{more}");
            Line::fault("watching", text, START)
        }
    }
}

pub fn files(limit: u64, of_instance: bool) -> Line {
    let whose = if of_instance { "the instance on this machine" } else { "a process started here" };
    if limit >= FEW_FILES {
        let limit =
            if i64::try_from(limit).is_ok() { grouped(limit) } else { "any number of".to_owned() };
        return Line::good("files", format!("{whose} may open {limit} files"));
    }
    let text = format!("{whose} may open {limit} files, so {} clients may connect", limit / 2);
    Line::warning("files", text, "LimitNOFILE=32768 in systemd's unit, or `ulimit -n 32768`")
}

pub fn port(address: SocketAddr, tried: io::Result<()>) -> Line {
    match tried.map_err(|error| error.kind()) {
        Ok(()) => Line::good("port", format!("{address} is free")),
        Err(ErrorKind::AddrInUse) => {
            let next = format!(
                "`ss -ltnp 'sport = :{}'` shows which; or choose another port with REEVE_LISTEN",
                address.port()
            );
            Line::fault("port", format!("another program listens on {address}"), next)
        }
        Err(ErrorKind::AddrNotAvailable) => {
            let text = format!("this machine has no address {}", address.ip());
            Line::fault("port", text, "correct REEVE_LISTEN; 0.0.0.0 stands for all addresses")
        }
        Err(ErrorKind::PermissionDenied) => {
            let text = format!("this user may not listen on port {}", address.port());
            Line::fault("port", text, "choose a port from 1024 on with REEVE_LISTEN")
        }
        Err(kind) => Line::fault("port", format!("{address}: {kind}"), "correct REEVE_LISTEN"),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use chrono::TimeDelta;

    use super::*;
    use crate::upkeep::doctor::report::Verdict::{Fault, Good, Warning};

    #[test]
    fn each_trouble_of_the_database_is_told() {
        let well = ServerFacts {
            version: "15.14".into(),
            major: 15,
            database: "reeve".into(),
            encoding: "UTF8".into(),
            takes_writes: true,
            max_connections: 100,
            connections: 20,
            time: DateTime::default(),
            took: Duration::from_millis(1),
        };
        let told = |facts: &ServerFacts| {
            server(facts, "db:5432").iter().map(|line| line.verdict).collect::<Vec<_>>()
        };
        assert_eq!(told(&well), [Good]);
        assert_eq!(told(&ServerFacts { major: 12, ..well.clone() }), [Fault]);
        assert_eq!(told(&ServerFacts { takes_writes: false, ..well.clone() }), [Fault]);
        assert_eq!(told(&ServerFacts { encoding: "SQL_ASCII".into(), ..well.clone() }), [Fault]);
        assert_eq!(told(&ServerFacts { connections: 90, ..well }), [Warning]);
    }

    #[test]
    fn a_key_is_proven_by_what_it_opens() {
        let verdict =
            |is_set, stored, opened| key(is_set, StoredSecrets { stored, opened }).verdict;
        assert_eq!((verdict(true, 0, 0), verdict(true, 3, 3)), (Good, Good));
        assert_eq!((verdict(true, 3, 2), verdict(false, 3, 0)), (Fault, Fault));
        assert_eq!(verdict(false, 0, 0), Warning);
    }

    #[test]
    fn clocks_that_are_apart_are_told_with_their_side() {
        let now = DateTime::default();
        assert_eq!(clocks(now, now + TimeDelta::seconds(3)).verdict, Good);
        assert!(clocks(now, now - TimeDelta::seconds(60)).text.contains("60 seconds behind"));
    }

    #[test]
    fn only_what_is_kept_for_good_is_told_to_grow() {
        let (name, bytes) = ("events".to_owned(), 3 << 30);
        let events = TableSize { name, bytes, rows: 12_000_000, dead_rows: 0 };
        let table = [events];
        let lines = growth(&table, &Retention::default());
        assert!(lines[0].text.contains("12,000,000 rows (3.0 GB)"), "{}", lines[0].text);
        assert_eq!(lines[0].next.as_deref(), Some("REEVE_KEEP_EVENTS=365d keeps a year"));
        let kept = Retention { events: Some(Duration::from_hours(1)), ..Retention::default() };
        assert_eq!(growth(&table, &kept)[0].verdict, Good);
    }

    #[test]
    fn a_file_with_secrets_is_not_for_everybody() {
        let text = "listen = \"127.0.0.1:1\"\nsecret_key = \"x\"\n";
        assert!(open_file("/etc/reeve.toml", text, 0o100_644).is_some());
        assert_eq!(open_file("/etc/reeve.toml", text, 0o100_640), None);
        assert!(
            open_file("/etc/reeve.toml", "database_url = \"postgres://u:p@h/db\"", 0o100_644)
                .is_some()
        );
        for harmless in [
            "log = \"info\"",
            "database_url = \"postgres://u@h:5432/db\"",
            "admin_token_file = \"/var/lib/reeve/admin-token\"",
        ] {
            assert_eq!(open_file("/etc/reeve.toml", harmless, 0o100_644), None);
        }
    }

    #[test]
    fn topologies_need_an_instance_from_the_first_second() {
        assert_eq!(watching(&[], false, true).verdict, Fault);
        assert_eq!(watching(&[], false, false).verdict, Good);
        assert_eq!(watching(&[], true, true).verdict, Good);
    }
}
