//! Bounds the memory that answers of nodes take before they are read.
//!
//! A node may send an endless reply, or announce more than it ever sends. So input is charged at
//! its eventual size in memory, as soon as its length is announced. Each connection has a small
//! allowance; the excess comes from one shared budget, so many such nodes cost no more than one.

use std::io;
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use super::tls;

/// The allowance per connection: about the size of a look's replies in a cluster of 1000 nodes.
const EACH: usize = 2 << 20;
/// The shared budget beyond the allowances. It fits a `CLIENT LIST` of 80,000 clients.
const ALL: usize = 32 << 20;
/// Memory overhead per value.
const VALUE: usize = 64;
/// The longest line: a status, an error or a number.
const LINE: usize = 64 << 10;

const TOO_LONG: &str = "its answer is too long";
pub(super) const NO_REDIS: &str = "it does not speak Redis' protocol";

/// How much of the shared budget is in use.
static SHARED: AtomicUsize = AtomicUsize::new(0);

/// Accounts for the input of one connection that has not been consumed yet.
#[derive(Debug, Default)]
pub(super) struct Unread {
    bytes: AtomicUsize,
    refused: OnceLock<&'static str>,
    /// A TLS error after the handshake, which is when a server rejects a client certificate.
    tls_fault: OnceLock<String>,
}

impl Unread {
    /// Releases everything charged so far: it was consumed, or is no longer awaited.
    pub fn taken(&self) {
        let bytes = self.bytes.swap(0, Ordering::Relaxed);
        SHARED.fetch_sub(bytes.saturating_sub(EACH), Ordering::Relaxed);
    }

    /// Why the input was rejected, if that ended the connection.
    pub fn refused(&self) -> Option<&'static str> {
        self.refused.get().copied()
    }

    /// The TLS error seen while reading, such as a rejected client certificate.
    pub fn tls_fault(&self) -> Option<&str> {
        self.tls_fault.get().map(String::as_str)
    }

    fn add(&self, bytes: usize) -> Result<(), &'static str> {
        if bytes > EACH + ALL {
            return Err(TOO_LONG);
        }
        let before = self.bytes.fetch_add(bytes, Ordering::Relaxed);
        let more = (before + bytes).saturating_sub(EACH) - before.saturating_sub(EACH);
        let shared = SHARED.fetch_add(more, Ordering::Relaxed) + more;
        if more > 0 && shared > ALL { Err(TOO_LONG) } else { Ok(()) }
    }
}

impl Drop for Unread {
    fn drop(&mut self) {
        self.taken();
    }
}

/// A connection to a node that fails when more arrives than there is room for.
pub(super) struct BoundedReplies<S> {
    stream: S,
    unread: Arc<Unread>,
    scanner: Scanner,
}

impl<S> BoundedReplies<S> {
    pub fn new(stream: S, unread: Arc<Unread>) -> Self {
        Self { stream, unread, scanner: Scanner::default() }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for BoundedReplies<S> {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        let before = buffer.filled().len();
        let read = Pin::new(&mut this.stream).poll_read(context, buffer);
        if let Poll::Ready(Err(error)) = &read
            && let Some(why) = tls::fault(error)
        {
            let _ = this.unread.tls_fault.set(why);
        }
        let arrived = buffer.filled().get(before..).unwrap_or_default();
        match this.scanner.size(arrived).and_then(|size| this.unread.add(size)) {
            Ok(()) => read,
            Err(why) => {
                let _ = this.unread.refused.set(why);
                Poll::Ready(Err(io::Error::new(io::ErrorKind::ConnectionAborted, why)))
            }
        }
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for BoundedReplies<S> {
    fn poll_write(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.get_mut().stream).poll_write(context, bytes)
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().stream).poll_flush(context)
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().stream).poll_shutdown(context)
    }
}

/// Parses just enough RESP2 to track lengths.
#[derive(Debug, Default)]
struct Scanner {
    /// The current, incomplete line.
    line: Line,
    /// Remaining bytes of the current bulk string, including its CRLF.
    string: usize,
    /// How many values of lists are still to come. They were counted when they were announced.
    listed: usize,
}

#[derive(Debug, Default)]
struct Line {
    kind: Option<u8>,
    number: usize,
    negative: bool,
    length: usize,
    last: u8,
}

impl Scanner {
    /// The memory needed for these bytes and for the data they announce.
    fn size(&mut self, mut bytes: &[u8]) -> Result<usize, &'static str> {
        let mut size = 0_usize;
        while !bytes.is_empty() {
            if self.string > 0 {
                let skipped = self.string.min(bytes.len());
                self.string -= skipped;
                bytes = bytes.get(skipped..).unwrap_or_default();
                continue;
            }
            let end = bytes.iter().position(|byte| *byte == b'\n').map_or(bytes.len(), |n| n + 1);
            let (line, rest) = bytes.split_at(end);
            bytes = rest;
            if self.line.add(line)? {
                let line = std::mem::take(&mut self.line);
                let itself = if self.listed == 0 { VALUE } else { 0 };
                size = size.saturating_add(itself).saturating_add(line.size());
                self.listed = self.listed.saturating_sub(1).saturating_add(line.listed());
                self.string = line.string();
            }
        }
        Ok(size)
    }
}

impl Line {
    /// Adds bytes, of which only the last can be a line feed, and says whether the line is complete.
    fn add(&mut self, bytes: &[u8]) -> Result<bool, &'static str> {
        let mut rest = bytes;
        if self.kind.is_none()
            && let Some((kind, others)) = bytes.split_first()
        {
            if !matches!(kind, b'+' | b'-' | b':' | b'$' | b'*') {
                return Err(NO_REDIS);
            }
            (self.kind, rest) = (Some(*kind), others);
        }
        self.length += bytes.len();
        if self.length > LINE {
            return Err(TOO_LONG);
        }
        if matches!(self.kind, Some(b'$' | b'*')) {
            for byte in rest {
                self.negative |= *byte == b'-';
                if byte.is_ascii_digit() {
                    let digit = usize::from(byte - b'0');
                    self.number = self.number.saturating_mul(10).saturating_add(digit);
                }
            }
        }
        let (before, last) = match bytes {
            [.., before, last] => (*before, *last),
            [last] => (self.last, *last),
            [] => return Ok(false),
        };
        self.last = last;
        Ok((before, last) == (b'\r', b'\n'))
    }

    /// The size in bytes of the line, or of the data it announces.
    fn size(&self) -> usize {
        match self.kind {
            Some(b'$') if self.negative => 0,
            Some(b'$') => self.number,
            Some(b'*') => self.listed().saturating_mul(VALUE),
            _ => self.length,
        }
    }

    fn listed(&self) -> usize {
        if self.kind == Some(b'*') && !self.negative { self.number } else { 0 }
    }

    /// The length of the bulk string that follows, including its CRLF.
    fn string(&self) -> usize {
        match self.kind {
            Some(b'$') if !self.negative => self.number.saturating_add(2),
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn size(text: &[u8]) -> Result<usize, &'static str> {
        Scanner::default().size(text)
    }

    #[test]
    fn what_is_announced_counts_at_once() {
        assert_eq!(size(b"$1000\r\n"), Ok(1000 + VALUE));
        assert_eq!(size(b"*1000\r\n"), Ok(1001 * VALUE));
        assert!(size(b"*99999999999999999999999\r\n").unwrap() > EACH + ALL);
        assert_eq!(size(b"$-1\r\n*-1\r\n"), Ok(2 * VALUE));
        assert_eq!(size(b"HTTP/1.1 400 Bad Request\r\n"), Err(NO_REDIS));
        assert_eq!(size(&[b'+'; LINE + 1]), Err(TOO_LONG));
    }

    #[test]
    fn it_does_not_matter_how_the_bytes_are_cut() {
        let reply = b"*3\r\n$5\r\n$9\r\n\n\r\n:17\r\n-ERR a\nb\r\n+OK\r\n$0\r\n\r\n+OK\r\n";
        let whole = size(reply).unwrap();
        assert_eq!(whole, 7 * VALUE + 5 + "-ERR a\nb\r\n:17\r\n+OK\r\n+OK\r\n".len());
        for cut in 0..reply.len() {
            let (first, second) = reply.split_at(cut);
            let mut scanner = Scanner::default();
            let parts = scanner.size(first).unwrap() + scanner.size(second).unwrap();
            assert_eq!(parts, whole, "cut at {cut}");
        }
        let mut scanner = Scanner::default();
        let single: usize = reply.chunks(1).map(|byte| scanner.size(byte).unwrap()).sum();
        assert_eq!(single, whole);
    }

    #[test]
    fn all_connections_share_what_is_more_than_their_own() {
        let unread: Vec<Unread> = (0..10).map(|_| Unread::default()).collect();
        for connection in &unread {
            assert_eq!(connection.add(EACH), Ok(()));
        }
        assert_eq!(unread[0].add(ALL), Ok(()));
        assert_eq!(unread[1].add(1), Err(TOO_LONG));
        unread[0].taken();
        assert_eq!(unread[1].add(1), Ok(()));
        drop(unread);
        assert_eq!(SHARED.load(Ordering::Relaxed), 0);
    }
}
