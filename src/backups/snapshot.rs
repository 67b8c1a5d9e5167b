//! Reads one node into the spool.

use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use chrono::{DateTime, Utc};
use reeve_data::archive::{Repository, Sealed};
use reeve_data::connection::{Connection, Nodes};
use reeve_data::{DataError, Result, scan, tap};

use super::dialer::Dialer;
use crate::clock;
use crate::domain::backups::sources::Method;
use crate::domain::model::backup::Position;
use crate::domain::model::{Address, Capabilities, LeaseToken};
use crate::domain::observed::{Mark, MarkKind, SettingMark};
use crate::engine::data_work::Meter;
use crate::store::Store;

const DISKLESS: &str = "repl-diskless-sync";
/// Without the first, a server writes over its own snapshot, even with persistence off. The second saves five seconds.
const WHILE_FORKING: [(&str, &str); 2] = [(DISKLESS, "yes"), ("repl-diskless-sync-delay", "0")];

pub(super) struct Reading {
    pub store: Store,
    pub lease: LeaseToken,
    pub dialer: Dialer,
    pub repository: Repository,
    pub meter: Arc<Meter>,
    pub node: Address,
    pub server: Capabilities,
}

pub(super) struct Snapshot {
    pub sealed: Sealed,
    pub position: Option<Position>,
    pub taken_at: DateTime<Utc>,
}

struct Metered<'a, W>(W, &'a Meter);

impl<W: Write> Write for Metered<'_, W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .write(bytes)
            .inspect(|written| _ = self.1.done.fetch_add(*written as u64, Ordering::Relaxed))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

impl Reading {
    /// Goes on to the next method if the server refuses one.
    pub fn read(&self, methods: &[Method]) -> Result<Snapshot> {
        let mut refusals = Vec::new();
        for method in methods {
            match self.read_by(*method) {
                Err(DataError::Refused { message, .. }) => refusals.push(message),
                read => return read,
            }
        }
        Err(DataError::Refused { node: self.node.clone(), message: refusals.join(", and then ") })
    }

    fn read_by(&self, method: Method) -> Result<Snapshot> {
        let mut connection = self.dialer.connect(&self.node)?;
        let mut out = Metered(self.repository.begin()?, &self.meter);
        let position = match method {
            Method::Tap => Some(self.fork(&mut connection)?),
            Method::Scan => None,
        };
        let taken_at = clock::now();
        match method {
            Method::Tap => tap::read_snapshot(&mut connection, &mut out)?,
            Method::Scan => scan::write_snapshot(&mut connection, self.server, &mut out)?,
        }
        Ok(Snapshot { sealed: out.0.finish()?, position, taken_at })
    }

    /// The settings are changed only until the server has forked.
    fn fork(&self, connection: &mut Connection) -> Result<Position> {
        tap::introduce(connection)?;
        // Its own stop would keep it from putting the settings back.
        let mut control =
            Dialer { stop: Default::default(), ..self.dialer.clone() }.connect(&self.node)?;
        let mut marks = Vec::new();
        for (name, wanted) in WHILE_FORKING {
            let original = match control.ask(&["CONFIG", "GET", name]) {
                // Since 7.0 a snapshot goes by no disk, unless somebody has said so.
                Err(DataError::Refused { .. }) if self.server.syncs_diskless => break,
                reply => String::from_utf8_lossy(reply?.at(1).bytes()).into_owned(),
            };
            let what = MarkKind::Setting(SettingMark {
                name: name.to_owned(),
                original: original.clone(),
            });
            marks.extend(
                (original != wanted)
                    .then(|| (Mark { node: self.node.clone(), what }, name, wanted, original)),
            );
        }
        if marks.is_empty() {
            return tap::begin_snapshot(connection);
        }
        let (runtime, all): (_, Vec<Mark>) =
            (&self.dialer.runtime, marks.iter().map(|(mark, ..)| mark.clone()).collect());
        let unmarked =
            |error| DataError::Unsupported(format!("a setting could not be marked: {error}"));
        runtime.block_on(self.store.add_marks(self.lease, &all)).map_err(unmarked)?;
        let (mut changed, mut forked) = (Vec::new(), Ok(()));
        for (_, name, wanted, original) in &marks {
            match control.ask(&["CONFIG", "SET", name, wanted]) {
                Err(refused @ DataError::Refused { .. }) if *name == DISKLESS => {
                    forked = Err(refused)
                }
                Err(DataError::Refused { .. }) => {}
                set => changed.push(set.map(|_| (name, original))?),
            }
        }
        let forked = forked.and_then(|()| tap::begin_snapshot(connection));
        changed.into_iter().try_for_each(|(name, original)| {
            control.ask(&["CONFIG", "SET", name, original]).map(drop)
        })?;
        // A mark that stays is settled by the next look.
        let _ = runtime.block_on(self.store.clear_marks(self.lease, &all));
        forked
    }
}
