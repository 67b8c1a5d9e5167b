//! A connection whose node is covered by a permit, so that it takes any command.

use std::borrow::{Borrow, BorrowMut};
use std::ops::{Deref, DerefMut};

use reeve_domain::gate::Permit;

use super::{Connection, Reply};
use crate::Result;

/// The permit is checked once, since millions of commands follow. A connection cannot outlive its server's process.
pub struct PermittedConnection {
    connection: Connection,
    permit: Permit,
}

impl PermittedConnection {
    /// Fails if the server is not the process whose data was judged for the permit.
    pub(super) fn new(mut connection: Connection, permit: &Permit) -> Result<Self> {
        if !permit.covers(&connection.node) {
            return Err(connection.without_permit());
        }
        if let Some(run_id) = permit.run_id_of(&connection.node)
            && connection.info("server")?.text("run_id") != run_id
        {
            return Err(connection.lost("another process answers at its address"));
        }
        Ok(Self { connection, permit: permit.clone() })
    }

    /// Adds a command to those that the next [`Connection::send`] sends.
    pub fn push<W: AsRef<[u8]>>(&mut self, words: &[W]) {
        self.connection.encode(self.permit.words(words), 0);
    }

    /// Like [`Self::push`], with `count` more words that are encoded already.
    pub(crate) fn push_with_encoded(&mut self, words: &[&[u8]], count: usize, encoded: &[u8]) {
        self.connection.encode(self.permit.words(words), count);
        self.connection.unsent.extend_from_slice(encoded);
    }

    /// Sends one command and returns its reply, which is no error.
    pub fn ask<W: AsRef<[u8]>>(&mut self, words: &[W]) -> Result<Reply> {
        self.connection.ask(self.permit.words(words))
    }
}

impl Deref for PermittedConnection {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        &self.connection
    }
}

impl DerefMut for PermittedConnection {
    fn deref_mut(&mut self) -> &mut Connection {
        &mut self.connection
    }
}

impl Borrow<Connection> for PermittedConnection {
    fn borrow(&self) -> &Connection {
        &self.connection
    }
}

impl BorrowMut<Connection> for PermittedConnection {
    fn borrow_mut(&mut self) -> &mut Connection {
        &mut self.connection
    }
}
