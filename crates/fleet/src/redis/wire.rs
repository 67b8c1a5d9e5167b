//! Commands and replies on one socket. Callers do the I/O themselves: a dedicated task would have
//! to be woken twice per batch, leaving the server idle meanwhile.
//!
//! Calls may be concurrent, as when topologies share a Sentinel, and none waits for another's round
//! trip before sending. A call may be cancelled at any point: the next caller finishes its I/O.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::io;
use std::pin::Pin;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::task::{Poll, ready};

use redis::Value;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, ReadBuf, ReadHalf, WriteHalf};
use tokio::sync::oneshot;

use super::replies::{Malformed, Replies};

/// Minimum buffer space reserved for each read.
const READ: usize = 16 << 10;

pub(super) struct Wire<S> {
    writer: tokio::sync::Mutex<Writer<S>>,
    reader: tokio::sync::Mutex<Reader<S>>,
    /// The batches that have no replies yet, in the order in which they are sent.
    asked: Mutex<VecDeque<Asked>>,
}

struct Asked {
    commands: usize,
    replies: oneshot::Sender<Vec<Value>>,
}

struct Writer<S> {
    stream: WriteHalf<S>,
    unsent: Vec<u8>,
}

struct Reader<S> {
    stream: ReadHalf<S>,
    replies: Replies,
    /// The replies received so far for the oldest pending batch.
    batch: Vec<Value>,
    /// Nothing is read after an error, since bytes may be missing.
    failed: Option<io::ErrorKind>,
}

impl<S: AsyncRead + AsyncWrite> Wire<S> {
    pub fn new(stream: S) -> Self {
        let (reads, writes) = tokio::io::split(stream);
        let writer = Writer { stream: writes, unsent: Vec::new() };
        let (replies, batch) = Default::default();
        let reader = Reader { stream: reads, replies, batch, failed: None };
        Self { writer: writer.into(), reader: reader.into(), asked: Mutex::default() }
    }

    /// Sends `packed`, which holds `commands` commands, and reads their replies.
    pub async fn ask(&self, packed: Vec<u8>, commands: usize) -> io::Result<Vec<Value>> {
        let (replies, mut mine) = oneshot::channel();
        let mut writer = self.writer.lock().await;
        self.asked().push_back(Asked { commands, replies });
        // If the write fails, the read soon will too, and may first yield the server's reason.
        let _ = writer.send(packed).await;
        drop(writer);
        let mut reader = tokio::select! {
            biased;
            Ok(replies) = &mut mine => return Ok(replies),
            reader = self.reader.lock() => reader,
        };
        loop {
            if let Ok(replies) = mine.try_recv() {
                return Ok(replies);
            }
            self.answer_first(&mut reader).await?;
        }
    }

    /// Returns when the idle socket is closed, or has something to read. It never delays a call, and
    /// may miss what happens after one.
    pub async fn closed(&self) {
        poll_fn(|context| {
            let Ok(mut reader) = self.reader.try_lock() else { return Poll::Pending };
            if !self.asked().is_empty() {
                return Poll::Pending;
            }
            let mut byte = [0];
            let mut read = ReadBuf::new(&mut byte);
            // After an error, the next call finds the socket closed.
            let _ = ready!(Pin::new(&mut reader.stream).poll_read(context, &mut read));
            // A call may have begun meanwhile.
            reader.replies.bytes.extend_from_slice(read.filled());
            Poll::Ready(())
        })
        .await;
    }

    /// Reads the replies to the oldest pending batch, and delivers them if its caller still waits.
    async fn answer_first(&self, reader: &mut Reader<S>) -> io::Result<()> {
        let commands = self.asked().front().ok_or(io::ErrorKind::UnexpectedEof)?.commands;
        while reader.batch.len() < commands {
            let reply = reader.receive().await;
            let reply = reply.inspect_err(|error| reader.failed = Some(error.kind()))?;
            reader.batch.push(reply);
        }
        let mut asked = self.asked();
        if let Some(first) = asked.pop_front() {
            let _ = first.replies.send(std::mem::take(&mut reader.batch));
        }
        if asked.is_empty() {
            // Free the buffer: thousands of connections sit idle between looks.
            reader.replies = Replies::default();
        }
        Ok(())
    }

    fn asked(&self) -> MutexGuard<'_, VecDeque<Asked>> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<S: AsyncWrite> Writer<S> {
    async fn send(&mut self, packed: Vec<u8>) -> io::Result<()> {
        self.unsent.extend(packed);
        while !self.unsent.is_empty() {
            match self.stream.write(&self.unsent).await? {
                0 => return Err(io::ErrorKind::BrokenPipe.into()),
                written => drop(self.unsent.drain(..written)),
            }
        }
        self.unsent = Vec::new();
        self.stream.flush().await
    }
}

impl<S: AsyncRead> Reader<S> {
    async fn receive(&mut self) -> io::Result<Value> {
        if let Some(failed) = self.failed {
            return Err(failed.into());
        }
        loop {
            match self.replies.next_reply() {
                Ok(Some(reply)) => return Ok(reply),
                Ok(None) => self.replies.bytes.reserve(READ),
                Err(Malformed) => return Err(io::ErrorKind::InvalidData.into()),
            }
            if self.stream.read_buf(&mut self.replies.bytes).await? == 0 {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use tokio::io::{DuplexStream, duplex};

    use super::*;

    /// Says nothing before it has heard all of this.
    async fn serve(server: &mut DuplexStream, hears: &[u8], says: &[u8]) {
        let mut heard = vec![0; hears.len()];
        server.read_exact(&mut heard).await.unwrap();
        assert_eq!(heard, hears);
        server.write_all(says).await.unwrap();
    }

    #[tokio::test]
    async fn nobody_gets_the_replies_to_somebody_who_gave_up() {
        let (ours, mut server) = duplex(4);
        let wire = Wire::new(ours);
        assert!(wire.ask(b"one two ".to_vec(), 2).now_or_never().is_none());
        let serves = serve(&mut server, b"one two three", b":1\r\n:2\r\n:3\r\n");
        let (replies, ()) = tokio::join!(wire.ask(b"three".to_vec(), 1), serves);
        assert_eq!(replies.unwrap(), [Value::Int(3)]);
        drop(server);
        assert!(wire.ask(b"four".to_vec(), 1).await.is_err());
    }

    #[tokio::test]
    async fn nobody_waits_for_the_round_trip_of_another() {
        let (ours, mut server) = duplex(64);
        let wire = Wire::new(ours);
        let serves = serve(&mut server, b"one two", b":1\r\n:2\r\n");
        let (first, second, ()) = tokio::join!(
            biased;
            wire.ask(b"one ".to_vec(), 1),
            wire.ask(b"two".to_vec(), 1),
            serves
        );
        assert_eq!([first.unwrap(), second.unwrap()], [[Value::Int(1)], [Value::Int(2)]]);
    }

    #[tokio::test]
    async fn nothing_is_believed_after_nonsense() {
        let (ours, mut server) = duplex(64);
        let wire = Wire::new(ours);
        server.write_all(b"what\r\n:1\r\n:2\r\n").await.unwrap();
        for _ in 0..2 {
            let error = wire.ask(b"one".to_vec(), 1).await.unwrap_err();
            assert_eq!(error.kind(), io::ErrorKind::InvalidData);
        }
    }
}
