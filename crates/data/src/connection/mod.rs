//! A blocking connection to one server, over a socket that somebody else has opened and logged in.

mod permitted;

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Read};
use std::time::Duration;

use reeve_domain::gate::{Harmless, Permit, RawCommand};
use reeve_domain::model::Address;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::runtime::Handle;
use tokio_util::sync::CancellationToken;

pub use self::permitted::PermittedConnection;
use crate::resp::{number, push_header, push_word, upper};
use crate::{DataError, Result};

/// How long a server may be silent. Loading or deleting one large value keeps it busy for many seconds.
pub const PATIENCE: Duration = Duration::from_secs(60);
const LONGEST_LINE: u64 = 64 << 10;
/// The reply to `COMMAND INFO` nests deepest.
const DEEPEST_REPLY: usize = 16;

pub trait Socket: AsyncRead + AsyncWrite + Send + Unpin {}
impl<S: AsyncRead + AsyncWrite + Send + Unpin> Socket for S {}

/// Opens connections.
pub trait Nodes: Sync {
    fn connect(&self, node: &Address) -> Result<Connection>;

    /// Opens a connection that takes any command.
    fn connect_with(&self, permit: &Permit, node: &Address) -> Result<PermittedConnection> {
        PermittedConnection::new(self.connect(node)?, permit)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reply {
    Text(Vec<u8>),
    Number(i64),
    List(Vec<Reply>),
    Nil,
    Error(String),
}

impl Reply {
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        if let Self::Text(bytes) = self { bytes } else { &[] }
    }

    #[must_use]
    pub fn number(&self) -> Option<i64> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }

    #[must_use]
    pub fn items(&self) -> &[Self] {
        if let Self::List(items) = self { items } else { &[] }
    }

    /// An item of a list; nil if there is none.
    #[must_use]
    pub fn at(&self, index: usize) -> &Self {
        self.items().get(index).unwrap_or(&Self::Nil)
    }
}

/// The fields of an answer to `INFO`.
pub struct Info(String);

impl Info {
    pub(crate) fn of(reply: &Reply) -> Self {
        Self(String::from_utf8_lossy(reply.bytes()).into_owned())
    }

    #[must_use]
    pub fn text(&self, name: &str) -> &str {
        self.0
            .lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
            .unwrap_or_default()
    }

    #[must_use]
    pub fn number(&self, name: &str) -> Option<u64> {
        self.text(name).parse().ok()
    }

    /// The databases that have keys, by the section `keyspace`.
    #[must_use]
    pub fn databases(&self) -> Vec<u32> {
        self.0
            .lines()
            .filter_map(|line| line.strip_prefix("db")?.split_once(':')?.0.parse().ok())
            .collect()
    }
}

struct Blocking {
    socket: Box<dyn Socket>,
    runtime: Handle,
    stop: CancellationToken,
    patience: Duration,
}

fn wait<T>(
    runtime: &Handle,
    stop: &CancellationToken,
    patience: Duration,
    work: impl Future<Output = io::Result<T>>,
) -> io::Result<T> {
    // Before the runtime is touched, since that may be shutting down.
    if stop.is_cancelled() {
        return Err(io::Error::other("the work was stopped"));
    }
    runtime.block_on(async {
        match stop.run_until_cancelled(tokio::time::timeout(patience, work)).await {
            Some(done) => done.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())),
            None => Err(io::Error::other("the work was stopped")),
        }
    })
}

impl Read for Blocking {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        wait(&self.runtime, &self.stop, self.patience, self.socket.read(buffer))
    }
}

pub struct Connection {
    pub node: Address,
    incoming: BufReader<Blocking>,
    unsent: Vec<u8>,
    /// Whether a command was added whose permit is for other nodes. Nothing is sent any more then.
    lacks_permit: bool,
    /// The server's own names of commands, by their usual ones in upper case.
    pub(crate) renamed: BTreeMap<String, String>,
}

impl Connection {
    /// Every call fails once `stop` is cancelled.
    #[must_use]
    pub fn new(
        node: Address,
        socket: Box<dyn Socket>,
        renamed: BTreeMap<String, String>,
        runtime: Handle,
        stop: CancellationToken,
    ) -> Self {
        let socket = Blocking { socket, runtime, stop, patience: PATIENCE };
        Self {
            node,
            incoming: BufReader::with_capacity(128 << 10, socket),
            unsent: Vec::new(),
            lacks_permit: false,
            renamed,
        }
    }

    /// Adds a command to those that the next [`Self::send`] sends.
    pub fn push<W: AsRef<[u8]>>(&mut self, command: RawCommand<'_, W>) {
        self.lacks_permit |= !command.may_go_to(&self.node);
        self.encode(command, 0);
    }

    /// Leaves room for `more_words`, which the caller appends.
    fn encode<W: AsRef<[u8]>>(&mut self, command: RawCommand<'_, W>, more_words: usize) {
        let words = command.body();
        push_header(&mut self.unsent, b'*', words.count() + more_words);
        for (at, word) in words.iter().enumerate() {
            let renamed =
                (at == 0 && !self.renamed.is_empty()).then(|| self.renamed.get(&upper(word)));
            push_word(&mut self.unsent, renamed.flatten().map_or(word, String::as_bytes));
        }
    }

    pub(crate) fn unsent_bytes(&self) -> usize {
        self.unsent.len()
    }

    pub fn send(&mut self) -> Result<()> {
        if self.lacks_permit {
            return Err(self.without_permit());
        }
        if self.unsent.is_empty() {
            return Ok(());
        }
        let Blocking { socket, runtime, stop, .. } = self.incoming.get_mut();
        let sent = wait(runtime, stop, PATIENCE, async {
            socket.write_all(&self.unsent).await?;
            socket.flush().await
        });
        self.unsent.clear();
        self.unsent.shrink_to(1 << 20);
        sent.map_err(|error| self.lost(error))
    }

    /// Sends one command and returns its reply, which is no error.
    pub fn ask<W: AsRef<[u8]>>(&mut self, command: RawCommand<'_, W>) -> Result<Reply> {
        self.push(command);
        self.send()?;
        self.success()
    }

    pub fn info(&mut self, section: &str) -> Result<Info> {
        Ok(Info::of(&self.ask(Harmless::Info.with(&[section]))?))
    }

    /// The next reply, which is no error.
    pub fn success(&mut self) -> Result<Reply> {
        match self.reply()? {
            Reply::Error(message) => Err(self.refused(&message)),
            reply => Ok(reply),
        }
    }

    pub fn reply(&mut self) -> Result<Reply> {
        self.nested_reply(0)
    }

    /// The next reply, if it begins to arrive in time.
    pub(crate) fn reply_within(&mut self, within: Duration) -> Result<Reply> {
        if self.arrived(within)?.is_some() {
            self.reply()
        } else {
            Err(self.lost("it fell silent"))
        }
    }

    fn nested_reply(&mut self, depth: usize) -> Result<Reply> {
        // Nearly all replies to a restore.
        if self.incoming.buffer().starts_with(b"+OK\r\n") {
            self.incoming.consume(5);
            return Ok(Reply::Text(Vec::new()));
        }
        let line = self.line()?;
        let (sign, rest) = (line[0], &line[1..]);
        Ok(match (sign, number::<i64>(rest)) {
            (b'+', _) => Reply::Text(rest.to_vec()),
            (b'-', _) => Reply::Error(String::from_utf8_lossy(rest).into_owned()),
            (b':', Some(number)) => Reply::Number(number),
            (b'$' | b'*', Some(-1)) => Reply::Nil,
            (b'$', Some(length @ 0..)) => {
                let mut bytes = Vec::new();
                self.copy(length.unsigned_abs(), |chunk| {
                    bytes.extend_from_slice(chunk);
                    Ok(())
                })?;
                self.copy(2, |_| Ok(()))?;
                Reply::Text(bytes)
            }
            (b'*', Some(length @ 0..)) if depth < DEEPEST_REPLY => Reply::List(
                (0..length).map(|_| self.nested_reply(depth + 1)).collect::<Result<_>>()?,
            ),
            _ => return Err(self.lost("it does not speak the Redis protocol")),
        })
    }

    /// The next line that is not empty. A server sends empty ones while it prepares a snapshot.
    pub(crate) fn line(&mut self) -> Result<Vec<u8>> {
        loop {
            let mut line = Vec::new();
            let read = self.incoming.by_ref().take(LONGEST_LINE).read_until(b'\n', &mut line);
            read.map_err(|error| self.lost(error))?;
            if !line.ends_with(b"\n") {
                return Err(self.lost("it was closed"));
            }
            line.truncate(line.trim_ascii_end().len());
            if !line.is_empty() {
                return Ok(line);
            }
        }
    }

    /// Hands the next `length` bytes to `take`, in pieces.
    pub(crate) fn copy(
        &mut self,
        mut length: u64,
        mut take: impl FnMut(&[u8]) -> Result<()>,
    ) -> Result<()> {
        while length > 0 {
            let arrived = self.arrived(PATIENCE)?.ok_or(io::ErrorKind::TimedOut);
            let arrived = match arrived {
                Ok(arrived) => arrived,
                Err(silence) => return Err(self.lost(silence)),
            };
            let count = arrived.len().min(usize::try_from(length).unwrap_or(usize::MAX));
            take(&arrived[..count])?;
            self.incoming.consume(count);
            length -= count as u64;
        }
        Ok(())
    }

    /// The bytes that have arrived and are not consumed; `None` if none arrive in time.
    pub(crate) fn arrived(&mut self, within: Duration) -> Result<Option<&[u8]>> {
        self.incoming.get_mut().patience = within;
        let filled = self.incoming.fill_buf().map(<[u8]>::len);
        self.incoming.get_mut().patience = PATIENCE;
        match filled {
            Ok(0) => Err(self.lost("it was closed")),
            Ok(_) => Ok(Some(self.incoming.buffer())),
            Err(error) if error.kind() == io::ErrorKind::TimedOut => Ok(None),
            Err(error) => Err(self.lost(error)),
        }
    }

    pub(crate) fn consume(&mut self, count: usize) {
        self.incoming.consume(count);
    }

    fn without_permit(&self) -> DataError {
        DataError::Unsupported(format!("there is no permit to change {}", self.node))
    }

    pub(crate) fn lost(&self, why: impl ToString) -> DataError {
        DataError::Connection { node: self.node.clone(), why: why.to_string() }
    }

    /// Servers quote the arguments of some commands, which may be keys or values.
    pub(crate) fn refused(&self, message: &str) -> DataError {
        let quotes = [", with args beginning", " to access the '", "No such key '"];
        let end =
            quotes.iter().filter_map(|start| message.find(start)).min().unwrap_or(message.len());
        DataError::Refused {
            node: self.node.clone(),
            message: message[..end].chars().take(300).collect(),
        }
    }
}
