//! Reeve's replication connections: one that takes a snapshot, and one that follows the stream.

use std::io::Write;
use std::time::{Duration, Instant};

use reeve_domain::gate::Harmless;
use reeve_domain::model::backup::{Position, TAP_PORT};
use reeve_domain::sources::continuity::Lineage;

use crate::Result;
use crate::connection::{Connection, Info, PATIENCE};
use crate::rdb::{RdbReader, while_written};
use crate::resp::number;

/// The length of the random mark that ends a snapshot of unknown size.
const MARK: usize = 40;
const ACKNOWLEDGE_EVERY: Duration = Duration::from_secs(1);

/// Fails if the login may not be a replica.
pub fn introduce(connection: &mut Connection) -> Result<()> {
    connection.ask(Harmless::ReplConf.with(&["listening-port", TAP_PORT]))?;
    connection.ask(Harmless::ReplConf.with(&["capa", "eof", "capa", "psync2"])).map(drop)
}

fn synchronize(connection: &mut Connection, history: &str, offset: &str) -> Result<String> {
    connection.push(Harmless::Psync.with(&[history, offset]));
    connection.send()?;
    let line = String::from_utf8_lossy(&connection.line()?).into_owned();
    line.strip_prefix('+')
        .map(str::to_owned)
        .ok_or_else(|| connection.refused(line.trim_start_matches('-')))
}

/// Has the server fork, and returns the position of its snapshot. [`read_snapshot`] has to follow.
pub fn begin_snapshot(connection: &mut Connection) -> Result<Position> {
    introduce(connection)?;
    connection.ask(Harmless::ReplConf.with(&["rdb-only", "1"]))?;
    // Valkey 9.1 sends an older format to a replica that tells no version, or gives up.
    let server = connection.info("server")?;
    if server.text("valkey_version") >= "8" {
        connection.ask(Harmless::ReplConf.with(&["version", server.text("valkey_version")]))?;
    }
    let answer = synchronize(connection, "?", "-1")?;
    let position = || {
        let (history, offset) = answer.strip_prefix("FULLRESYNC ")?.split_once(' ')?;
        Some(Position {
            history: history.chars().take(MARK).collect(),
            offset: offset.parse().ok()?,
        })
    };
    position().ok_or_else(|| connection.refused(&answer))
}

/// Asks for a full sync, and hangs up before the server forks. It has begun to keep its stream by then.
pub fn begin_backlog(mut connection: Connection, control: &mut Connection) -> Result<()> {
    introduce(&mut connection)?;
    connection.push(Harmless::Psync.with(&["?", "-1"]));
    connection.send()?;
    while Backlog::of(control)?.end().is_none() {
        let answer = connection.arrived(Duration::from_millis(1))?;
        if answer.is_some_and(|bytes| bytes.starts_with(b"-")) {
            connection.success()?;
        }
    }
    drop(connection);
    // The server is to have noticed that before its settings change.
    control.ask(Harmless::Ping.alone()).map(drop)
}

/// Copies the RDB file as it is.
pub fn read_snapshot(connection: &mut Connection, out: &mut dyn Write) -> Result<()> {
    let line = connection.line()?;
    let Some(mark) = line.strip_prefix(b"$EOF:").filter(|mark| mark.len() == MARK) else {
        let length = line
            .strip_prefix(b"$")
            .and_then(number)
            .ok_or_else(|| connection.lost("it sent no snapshot"))?;
        return connection.copy(length, |chunk| Ok(out.write_all(chunk)?));
    };
    let mut held = Vec::new();
    while held != mark {
        let Some(arrived) = connection.arrived(PATIENCE)? else {
            return Err(connection.lost("it fell silent"));
        };
        let count = arrived.len();
        held.extend_from_slice(arrived);
        connection.consume(count);
        let sure = held.len().saturating_sub(MARK);
        out.write_all(&held[..sure])?;
        held.drain(..sure);
    }
    Ok(())
}

/// Has the snapshot that was begun read while it arrives. The server's child lives for as long as that takes.
pub fn with_snapshot<T>(
    mut connection: Connection,
    read: impl FnOnce(&mut RdbReader<'_>) -> Result<T>,
) -> Result<T> {
    let name = format!("the snapshot of {}", connection.node);
    while_written(&name, move |out| read_snapshot(&mut connection, out), read)
}

/// Whether a server can send its stream from a position on.
#[derive(Debug, PartialEq, Eq)]
pub enum Reach {
    Reaches,
    /// It has not come so far yet.
    IsBehind,
    /// Never, for this reason.
    Gap(&'static str),
}

/// What a server says of its replication stream.
pub struct Backlog(pub(crate) Info);

impl Backlog {
    pub fn of(connection: &mut Connection) -> Result<Self> {
        connection.info("replication").map(Self)
    }

    /// `None` for a server that never had a replica, and so keeps no stream.
    #[must_use]
    pub fn end(&self) -> Option<Position> {
        let offset = self
            .0
            .number("master_repl_offset")
            .filter(|_| self.0.text("repl_backlog_active") == "1")?;
        Some(Position {
            history: self.0.text("master_replid").chars().take(MARK).collect(),
            offset,
        })
    }

    /// The last position of the history that it has left, if any.
    #[must_use]
    pub fn fork(&self) -> Option<Position> {
        let offset = self.0.number("second_repl_offset")?.checked_sub(1)?;
        Some(Position {
            history: self.0.text("master_replid2").chars().take(MARK).collect(),
            offset,
        })
    }

    #[must_use]
    pub fn lineage(&self) -> Lineage {
        Lineage {
            history: self.0.text("master_replid").chars().take(MARK).collect(),
            fork: self.fork(),
        }
    }

    /// Asked before `PSYNC`, since a server that refuses that begins a full sync.
    #[must_use]
    pub fn reach(&self, from: &Position) -> Reach {
        let Some(end) = self.end() else {
            return Reach::Gap("the server keeps no stream, as after a restart");
        };
        let is_before_fork = self
            .fork()
            .is_some_and(|fork| fork.history == from.history && from.offset <= fork.offset);
        if end.history != from.history && !is_before_fork {
            Reach::Gap(
                "the primary has another history, as after a restart or a failover that lost writes",
            )
        } else if self
            .0
            .number("repl_backlog_first_byte_offset")
            .is_none_or(|first| first > from.offset + 1)
        {
            Reach::Gap("more was written meanwhile than the backlog holds")
        } else if end.offset < from.offset {
            Reach::IsBehind
        } else {
            Reach::Reaches
        }
    }
}

/// A connection on which the stream arrives.
pub struct Follower {
    pub(crate) connection: Connection,
    /// The offset of the last byte that has arrived.
    pub received: u64,
    /// A primary would count a true acknowledgement for `WAIT`, and could choose the tap for `FAILOVER`. A replica
    /// only waits for it before it shuts down.
    tells_offset: bool,
    acknowledged_at: Option<Instant>,
    heard_at: Instant,
}

impl Follower {
    /// Call it only where the backlog [reaches](Backlog::reach).
    pub fn attach(mut connection: Connection, backlog: &Backlog, from: &Position) -> Result<Self> {
        introduce(&mut connection)?;
        let answer = synchronize(&mut connection, &from.history, &(from.offset + 1).to_string())?;
        let history = answer.strip_prefix("CONTINUE").map(str::trim);
        if history.is_none() || history != backlog.end().as_ref().map(|end| end.history.as_str()) {
            return Err(connection.lost("its stream has changed just now"));
        }
        let tells_offset = backlog.0.text("role") != "master";
        Ok(Self {
            connection,
            received: from.offset,
            tells_offset,
            acknowledged_at: None,
            heard_at: Instant::now(),
        })
    }

    /// Appends what arrives within this time, if anything does.
    pub fn receive(&mut self, out: &mut Vec<u8>, within: Duration) -> Result<bool> {
        if self.acknowledged_at.is_none_or(|at| at.elapsed() >= ACKNOWLEDGE_EVERY) {
            let offset = if self.tells_offset { self.received } else { 0 };
            self.connection.push(Harmless::ReplConf.with(&["ACK", &offset.to_string()]));
            self.connection.send()?;
            self.acknowledged_at = Some(Instant::now());
        }
        let Some(arrived) = self.connection.arrived(within)? else {
            // Primaries ping their replicas, every ten seconds by default.
            return if self.heard_at.elapsed() < PATIENCE {
                Ok(false)
            } else {
                Err(self.connection.lost("it fell silent"))
            };
        };
        let count = arrived.len();
        out.extend_from_slice(arrived);
        self.connection.consume(count);
        (self.received, self.heard_at) = (self.received + count as u64, Instant::now());
        Ok(true)
    }
}
