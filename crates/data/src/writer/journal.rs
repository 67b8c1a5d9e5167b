//! Applies the commands for one primary together with the position that they lead to, so that none is lost or applied
//! twice. That takes a script: a transaction is for one slot only, and goes on after an error.

use crate::Result;
use crate::connection::PermittedConnection;
use crate::resp::{is, push_word, upper};

/// In place of a position, while the keys are at none.
pub(super) const BROKEN: &str = "broken";

/// Lua's stack holds 8,000 values.
const MOST_WORDS_OF_COMMAND: usize = 7000;
/// Redis 6.2 takes a million words in one command.
const MOST_WORDS: usize = 500_000;
const MOST_BYTES: usize = 32 << 20;
/// A script of this size keeps a server busy for a few milliseconds.
const ENOUGH_WORDS: usize = 5000;
const ENOUGH_BYTES: usize = 512 << 10;

const APPLY: &str = "
redis.call('SELECT', 0)
if (redis.call('HGET', KEYS[1], ARGV[1]) or '') ~= ARGV[2] then
  return redis.error_reply('ERR the position of the copy is not the expected one')
end
redis.call('HSET', KEYS[1], ARGV[1], 'broken')
local at, last = 4, #ARGV
while at <= last do
  local count = tonumber(ARGV[at])
  redis.call(unpack(ARGV, at + 1, at + count))
  at = at + count + 1
end
redis.call('SELECT', 0)
return redis.call('HSET', KEYS[1], ARGV[1], ARGV[3])";

pub(super) struct Journal {
    key: Vec<u8>,
    field: String,
    /// What the field holds. A former writer finds something else there, and so changes nothing.
    stored: String,
    /// Whether the primary has the present command already.
    pub is_ahead: bool,
    gathered: Vec<u8>,
    words: usize,
    database: u32,
}

impl Journal {
    pub fn new(key: Vec<u8>, field: String, stored: String) -> Self {
        Self { key, field, stored, is_ahead: false, gathered: Vec::new(), words: 0, database: 0 }
    }

    pub fn stored(&self) -> &str {
        &self.stored
    }

    pub fn is_broken(&self) -> bool {
        self.stored == BROKEN
    }

    pub fn is_empty(&self) -> bool {
        self.words == 0
    }

    pub fn has_enough(&self) -> bool {
        self.words >= ENOUGH_WORDS || self.gathered.len() >= ENOUGH_BYTES
    }

    /// `false` if the command has to be sent by itself.
    pub fn gather<W: AsRef<[u8]>>(
        &mut self,
        connection: &PermittedConnection,
        database: u32,
        words: &[W],
    ) -> bool {
        if self.is_ahead {
            return true;
        }
        if self.is_broken()
            || words.len() > MOST_WORDS_OF_COMMAND
            || self.words > MOST_WORDS
            || self.gathered.len() > MOST_BYTES
            || is(words[0].as_ref(), "FUNCTION")
        {
            return false;
        }
        if std::mem::replace(&mut self.database, database) != database {
            self.add(connection, &["SELECT", &database.to_string()]);
        }
        self.add(connection, words);
        true
    }

    fn add<W: AsRef<[u8]>>(&mut self, connection: &PermittedConnection, words: &[W]) {
        let name = words[0].as_ref();
        let renamed = (!connection.renamed.is_empty())
            .then(|| connection.renamed.get(&upper(name)))
            .flatten();
        push_word(&mut self.gathered, itoa::Buffer::new().format(words.len()).as_bytes());
        push_word(&mut self.gathered, renamed.map_or(name, String::as_bytes));
        words[1..].iter().for_each(|word| push_word(&mut self.gathered, word.as_ref()));
        self.words += words.len() + 1;
    }

    /// Sends what was gathered. The reply is still to be read.
    pub fn send(&mut self, connection: &mut PermittedConnection, position: &str) -> Result<()> {
        let head = [
            b"EVAL",
            APPLY.as_bytes(),
            b"1",
            &self.key,
            self.field.as_bytes(),
            self.stored.as_bytes(),
            position.as_bytes(),
        ];
        connection.push_with_encoded(&head, self.words, &self.gathered);
        self.gathered.clear();
        self.gathered.shrink_to(2 * ENOUGH_BYTES);
        (self.words, self.database) = (0, 0);
        position.clone_into(&mut self.stored);
        connection.send()
    }

    /// Comes before any command that goes by no script.
    pub fn break_off(&mut self, connection: &mut PermittedConnection) -> Result<()> {
        if self.is_broken() {
            return Ok(());
        }
        self.send(connection, BROKEN)?;
        connection.success().map(drop)
    }
}
