//! The commands of a replication stream. A thread of its own empties the socket, since a server drops a replica that
//! reads slowly.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use crate::resp::{read_command, upper};
use crate::spooled_queue::SpooledQueue;
use crate::tap::Follower;
use crate::{DataError, Result};

const KEPT_IN_MEMORY: usize = 32 << 20;
/// How soon the connection is closed once nobody reads the stream.
const CHECKS_READER_EVERY: Duration = Duration::from_millis(50);

pub struct Stream {
    shared: Arc<Shared>,
    /// The usual names of renamed commands, by the server's in upper case.
    usual_names: BTreeMap<String, String>,
    unread: Vec<u8>,
    /// Whether `unread` may have a whole command.
    has_more: bool,
    offset: u64,
}

struct Shared {
    arrived: Mutex<Arrived>,
    has_news: Condvar,
}

struct Arrived {
    queue: SpooledQueue,
    received: u64,
    /// Why nothing follows the queue.
    failure: Option<DataError>,
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, Arrived> {
        self.arrived.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn drain(mut follower: Follower, reader: &Weak<Shared>) {
    loop {
        let mut bytes = Vec::new();
        let received = follower.receive(&mut bytes, CHECKS_READER_EVERY);
        let Some(shared) = reader.upgrade() else { return };
        let mut arrived = shared.lock();
        arrived.received = follower.received;
        arrived.failure = match received {
            Ok(false) => continue,
            Ok(true) => arrived.queue.push(bytes).err().map(DataError::from),
            Err(error) => Some(error),
        };
        shared.has_news.notify_one();
        if arrived.failure.is_some() {
            return;
        }
    }
}

impl Stream {
    /// What is not read in time waits in `spool_folder`.
    pub fn begin(follower: Follower, spool_folder: PathBuf) -> Result<Self> {
        let (offset, queue) = (follower.received, SpooledQueue::new(KEPT_IN_MEMORY, spool_folder));
        let arrived = Mutex::new(Arrived { queue, received: offset, failure: None });
        let shared = Arc::new(Shared { arrived, has_news: Condvar::new() });
        let renamed = follower.connection.renamed.iter();
        let usual_names =
            renamed.map(|(usual, own)| (own.to_ascii_uppercase(), usual.clone())).collect();
        let reader = Arc::downgrade(&shared);
        std::thread::Builder::new()
            .name("tap".to_owned())
            .spawn(move || drain(follower, &reader))?;
        Ok(Self { shared, usual_names, unread: Vec::new(), has_more: false, offset })
    }

    /// The offset after the last command that was read.
    #[must_use]
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// The offset of the last byte that has arrived.
    #[must_use]
    pub fn received(&self) -> u64 {
        self.shared.lock().received
    }

    /// Waits `within` at most for more of the stream, and calls `each` with the words of its commands and the offset
    /// before each, but with none that begins at `until` or later. Returns whether anything has come. The stream's
    /// failure is told once, after all that came before it.
    pub fn read(
        &mut self,
        within: Duration,
        until: u64,
        mut each: impl FnMut(&[&[u8]], u64) -> Result<()>,
    ) -> Result<bool> {
        if self.offset >= until || !(self.has_more || self.take_piece(within)?) {
            return Ok(false);
        }
        let malformed = |_| {
            DataError::Unsupported(
                "the replication stream has something that is no command".to_owned(),
            )
        };
        let (mut at, mut words) = (0, Vec::new());
        while self.offset < until
            && let Some(length) = read_command(&self.unread[at..], &mut words).map_err(malformed)?
        {
            if !self.usual_names.is_empty()
                && let Some(usual) = self.usual_names.get(&upper(words[0]))
            {
                words[0] = usual.as_bytes();
            }
            each(&words, self.offset)?;
            (at, self.offset) = (at + length, self.offset + length as u64);
        }
        self.unread.drain(..at);
        self.has_more = self.offset >= until && !self.unread.is_empty();
        if self.unread.is_empty() {
            self.unread.shrink_to(1 << 20);
        }
        Ok(true)
    }

    fn take_piece(&mut self, within: Duration) -> Result<bool> {
        let is_idle = |arrived: &mut Arrived| arrived.queue.is_empty() && arrived.failure.is_none();
        let waited = self.shared.has_news.wait_timeout_while(self.shared.lock(), within, is_idle);
        let (mut arrived, _) = waited.unwrap_or_else(PoisonError::into_inner);
        let Some(piece) = arrived.queue.pop()? else {
            return arrived.failure.take().map_or(Ok(false), Err);
        };
        self.unread.extend_from_slice(&piece);
        Ok(true)
    }
}
