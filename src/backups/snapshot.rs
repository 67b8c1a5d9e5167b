//! Reads one node into the spool.

use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use reeve_data::archive::{Repository, Sealed};
use reeve_data::connection::Nodes;
use reeve_data::{DataError, Result, scan, tap};

use super::dialer::Dialer;
use super::tapping::Tapping;
use crate::clock;
use crate::domain::backups::sources::Method;
use crate::domain::model::backup::Position;
use crate::domain::model::{Address, Capabilities, LeaseToken};

use crate::engine::data_work::Meter;
use crate::store::Store;

const CATCHES_UP_WITHIN: Duration = Duration::from_mins(1);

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
    /// Waits until the node has all that its primary has now, so that no write from before the backup is missing in it. A
    /// primary that is gone, or has another history, has nothing to wait for.
    pub fn catch_up_with(&self, primary: &Address) -> Result<()> {
        let theirs = self.dialer.connect(primary).and_then(|mut it| tap::Backlog::of(&mut it));
        let Some(end) = theirs.ok().and_then(|backlog| backlog.end()) else { return Ok(()) };
        let (mut replica, began) = (self.dialer.connect(&self.node)?, Instant::now());
        while tap::Backlog::of(&mut replica)?.reach(&end) == tap::Reach::IsBehind {
            if began.elapsed() > CATCHES_UP_WITHIN {
                let why = format!("{} lags over a minute behind {primary}", self.node);
                return Err(DataError::Unsupported(why));
            }
            std::thread::sleep(Duration::from_millis(5));
        }
        Ok(())
    }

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

    fn tapping(&self) -> Tapping<'_> {
        let Self { store, lease, dialer, node, server, .. } = self;
        Tapping { store, lease: *lease, dialer, node, server: *server }
    }

    fn read_by(&self, method: Method) -> Result<Snapshot> {
        let mut connection = self.dialer.connect(&self.node)?;
        let mut out = Metered(self.repository.begin()?, &self.meter);
        let position = match method {
            Method::Tap => Some(self.tapping().fork(&mut connection)?),
            Method::Scan => None,
        };
        let taken_at = clock::now();
        match method {
            Method::Tap => tap::read_snapshot(&mut connection, &mut out)?,
            Method::Scan => scan::write_snapshot(&mut connection, self.server, &mut out)?,
        }
        Ok(Snapshot { sealed: out.0.finish()?, position, taken_at })
    }
}
